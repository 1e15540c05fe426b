/* oracle/rules/video_ledger.h: the sizes of servers and links, and the video on each standby, as
 * they follow from the rates that a trace tells. A rule's memory must be a struct cs_video_ledger.
 * Rates are bits a second, and amounts bits. */
#ifndef CS_ORACLE_VIDEO_LEDGER_H
#define CS_ORACLE_VIDEO_LEDGER_H

#include "oracle/rules/rule.h"

/* Of a component. The pointer to one is valid until another is asked for. */
struct cs_sized_server {
    double cameras, camera_rate, share; /* of a recording server */
    double disk, intake, merge_rate;    /* of a standby; 0: unlimited, or unknown */
    /* Of a standby: the takeover that the trace last told of. */
    int recorder;
    bool is_on, lacks_storage;
    double taken;
    cs_time since;
};

/* The video of one recording server on one standby. */
struct cs_video_account {
    int standby, recorder;
    double bits, slack;           /* slack: what the rounding of times and rates can explain */
    double written, merged, lost; /* a second */
    bool is_cut_off;              /* from the cameras */
    double second;                /* the bits of one second of this video */
};

struct cs_video_ledger {
    struct cs_cells servers, accounts;
    int n_accounts;
    struct cs_cells bandwidths; /* double, by part of the infrastructure */
    bool has_rates, has_bandwidth;
    bool tells_amounts; /* traces from before 2.1.0 don't */
    cs_time since;
    uint64_t seq; /* for the rule's own use */
};

#define CS_LEDGER_KINDS                                                                            \
    (CS_SEES(SET) | CS_SEES(LINK) | CS_SEES(NOTE) | CS_SEES(FAULT) | CS_SEES(REPAIR))

struct cs_sized_server *cs_sized_server_of(struct cs_case *of, int component);
struct cs_video_account *cs_video_account_at(struct cs_case *of, int place);

/* Brings the amounts up to the time of the record. Returns the account that it is about, as it was
 * before it; nullptr: none. The pointer is valid until the next call. */
struct cs_video_account *cs_video_before(struct cs_case *of, const struct cs_record *record);

/* Takes the record in. `account` is the result of cs_video_before. */
void cs_video_follow(struct cs_case *of, const struct cs_record *record,
                     struct cs_video_account *account);

/* The sum of a standby's accounts. */
struct cs_video_account cs_video_on(struct cs_case *of, int standby);

#endif
