/* oracle/expect_private.h: an expectation while it is judged, for the files expect*.c. */
#ifndef CS_ORACLE_EXPECT_PRIVATE_H
#define CS_ORACLE_EXPECT_PRIVATE_H

#include "oracle/expect.h"
#include "oracle/targets.h"

enum cs_expect_form {
    WITHIN,
    AT,
    ALWAYS,
    NEVER,
    AT_END,
    EVENT_EXACTLY,
    EVENT_AT_LEAST,
    EVENT_AT_MOST,
    OUTAGE_AT_MOST,
    OUTAGE_AT_LEAST,
    TARGET_OUTAGE,
    TARGET_LOSS,
    VERDICT,
    PROPERTY,
    LOSS_AT_MOST,
    LOSS_AT_LEAST,
    FAILOVERS_EXACTLY,
    FAILOVERS_AT_LEAST,
    FAILOVERS_AT_MOST,
    MISSED,
    FORMS
};

/* The form with this name in traces; FORMS: there is none. */
enum cs_expect_form cs_expect_form_named(const char *name);

/* What keeps a service from working, as the trace has last said. */
struct cs_told_blockers {
    bool is_recorded;  /* the trace names them … */
    unsigned types;    /* … with 1 << t for the type of each cause … */
    uint64_t earliest; /* … of which this is the first */
};

/* Whether the subject of a target is unavailable at this instant, since which record, and why. */
struct cs_lack {
    bool is_out;
    uint64_t seq;
    struct cs_told_blockers blockers;
};

/* The present outage of a target's subject, and how much of it counts for the target. */
struct cs_outage_count {
    bool is_out;
    bool is_exempt;            /* the outage began with the loss of one of several control rooms */
    uint64_t began;            /* the record */
    enum cs_failure_type root; /* of the failure behind that */
    cs_time length;            /* that has counted until `since` */
    cs_time since;             /* -1: it doesn't count now */
    /* Without blockers: the time of a later fault that the limit is for, or 0. */
    cs_time unexamined_from;
};

/* Whether the cameras of a recording server give live video. */
struct cs_recorder_video {
    bool is_dark;
    uint64_t since_seq;
    struct cs_told_blockers blockers;
};

struct cs_expect {
    const struct cs_record *record;
    enum cs_expect_form form;
    bool counting; /* its start has come */
    bool decided;
    cs_time start;
    uint64_t start_seq; /* of the action that it counts from */
    const char *state;  /* of the subject, in words */
    cs_time since;
    uint64_t state_seq;
    struct cs_ow_ref who;
    bool about_work;
    const char *owner;  /* the last node of a role whose failovers are counted */
    bool is_old_claim;  /* the cluster has reported the expected state since before the action */
    int64_t count;      /* events, failovers, or microseconds of outage so far */
    cs_time out_since;  /* -1 = works */
    int64_t longest;    /* single outage, or data lost at once, microseconds */
    bool held;          /* it was so at the last instant */
    bool before;        /* it was so before the action, which has not changed that yet */
    cs_time reached;    /* since when it has been so, or as many events were logged; -1: never */
    cs_time left;       /* when the action first changed what was so before */
    bool is_over;       /* the time in which it is expected */
    int64_t id;         /* of events */
    const char *at_end; /* of that time: the state, and since when; -1: unknown */
    cs_time at_end_since;
    cs_time limit;        /* of the time in which events count; CS_NEVER */
    bool must_come;       /* … and in which they are expected */
    int64_t later;        /* events after that time */
    const char *actual;   /* the state when it was decided */
    bool is_true;         /* it was not only what the cluster believed */
    cs_time actual_since; /* -1: unknown */
    struct cs_told_blockers blockers;
    struct cs_outage_count outage;
    /* Without blockers, an outage went on after a later fault for longer than the limit. */
    bool is_overlap_unknown;
    /* Of a target for live video: the outages of each recording, by client; and the note since
     * which some recording servers are out of the operator's reach, or 0. */
    struct cs_outage_count *cameras;
    uint64_t unreached_seq;
    const struct cs_record *full; /* the note since which a standby overwrites its video; NULL */
    cs_time overwritten, overwritten_now; /* video lost that way: before that note, and in all */
    const struct cs_record *destroyed; /* the video of a standby, which a gap may continue; NULL */
    uint64_t longest_seq;              /* the record with which the longest outage began */
    unsigned loss_after;      /* "DataLossAfter": 1 << t for each type of failure; 0: all */
    struct cs_lost_data lost; /* of a database */
    struct cs_expect_verdict *verdict;
    int rule; /* whose verdict it is about; -1: none */
    int next; /* the next expectation about the same subject */
};

/* What the whole run had, as the verdicts on all its targets need it. */
struct cs_happened {
    unsigned failure_types; /* 1 << t for each */
    bool misuses_configurator;
    const struct cs_record **missed; /* actions that did not take place */
    size_t n_missed;
};

struct cs_expects {
    struct cs_observed *world;
    struct cs_expect *all; /* that are judged */
    size_t count;
    struct cs_expect_verdict *verdicts; /* also of the others */
    size_t n_verdicts;
    struct cs_map *by_subject, *by_action;
    bool *meant;   /* resources that are meant to be online */
    bool *needed;  /* resources without which their role is unavailable */
    bool *stopped; /* by resource: somebody took it offline, and it has not been Online since */
    size_t room;   /* of these three */
    struct cs_recorder_video *recorders; /* by client; NULL without a target for live video */
    int n_recorders;
    bool storage_stops_video; /* ShutdownOnStorageFailure */
    bool meant_ready;
    bool spares_texts;
    bool is_mute;           /* nobody reads any text of the verdicts */
    struct cs_awake *awake; /* NULL: each expectation is looked at after each instant */
    bool is_sleepless;      /* `awake` stays NULL */
    bool has_events;        /* some expectation counts events */
    struct cs_happened happened;
    uint64_t last_seq;
    unsigned failed_types; /* 1 << t for the type of each fault of this instant */
    uint64_t database_seq; /* the last record of this instant that may have stopped a database */
    uint64_t acted_seq;    /* of the last action, and the resource that it was about; -1: none */
    int acted_on;
};

void cs_expect_decide(struct cs_expects *expects, struct cs_expect *it, bool kept, uint64_t seq,
                      cs_time t_us, const char *actual);

/* The instant is over for one expectation; `next` as in cs_expects_settle. */
void cs_expect_settle(struct cs_expects *expects, struct cs_expect *it, cs_time next);

/* Whether that does nothing, because only the end of the run decides it. */
static inline bool cs_expect_is_of_end(const struct cs_expect *it)
{
    return it->form == AT_END || it->form == VERDICT || it->form == PROPERTY ||
           it->form >= FAILOVERS_EXACTLY;
}

/* The expectations that an instant can affect: begins with all of them; adds one; adds those that
 * a record concerns; and settles them. The subjects of the expectations must be known. */
struct cs_awake *cs_awake_new(const struct cs_expects *expects);
void cs_awake_add(struct cs_expects *expects, const struct cs_expect *it);
void cs_awake_see(struct cs_expects *expects, const struct cs_record *record);
void cs_awake_settle(struct cs_expects *expects, cs_time next);

/* Until when the state is expected; CS_NEVER: for the whole run. */
static inline cs_time cs_expect_deadline(const struct cs_expect *it)
{
    return it->record->has_value ? it->start + it->record->value : CS_NEVER;
}

static inline bool cs_expect_is_loss(const struct cs_expect *it)
{
    return it->form == TARGET_LOSS || it->form == LOSS_AT_MOST || it->form == LOSS_AT_LEAST;
}

/* Whether the design accepts a miss of the target, which is a record in a whole trace. */
bool cs_expect_is_accepted(const struct cs_record *target);

/* Whether `record` is a limit of this form (TARGET_OUTAGE or TARGET_LOSS) that `missed` may accept.
 * That may name a family of services, such as "client/Recording". It accepts limits of one form:
 * the one that it names, or else those for outages, or if none of these is missed, for data loss.
 */
bool cs_expect_is_limit_of(enum cs_expect_form form, const struct cs_record *record,
                           const struct cs_record *missed);

/* Decides the expectations that a target is missed, from the verdicts on its limits. */
void cs_accept_misses(struct cs_arena *arena, struct cs_judgement *judgement);

/* Adds the time since the last instant to an outage, and to the target's `longest`. */
void cs_expect_count_outage(struct cs_expects *expects, struct cs_expect *it,
                            struct cs_outage_count *count, struct cs_lack lack);

/* A target for live video: whether it is one; prepares it; follows the recording servers; and
 * counts the outages of their cameras, after those of the `service` itself. */
bool cs_expect_is_of_video(const struct cs_expects *expects, const struct cs_expect *it);
void cs_expect_list_cameras(struct cs_expects *expects, struct cs_expect *it);
void cs_expect_see_cameras(struct cs_expects *expects, const struct cs_record *record);
void cs_expect_count_cameras(struct cs_expects *expects, struct cs_expect *it,
                             struct cs_lack service);

/* Whether a role lacks the resource; whether something works; whether the expected state holds. */
bool cs_expect_lacks(const struct cs_expects *expects, int resource);
bool cs_expect_works(const struct cs_expects *expects, struct cs_ow_ref who);
/* Whether it works for its users, as targets ask: a role also needs its databases, and the
 * resources that somebody has stopped. */
bool cs_expect_serves(const struct cs_expects *expects, struct cs_ow_ref who);
/* The role itself, or that of a database; -1: none. */
int cs_expect_role(const struct cs_observed *world, struct cs_ow_ref who);
/* Whether it is a role without resources, which can't have an outage. */
bool cs_expect_is_empty(const struct cs_observed *world, struct cs_ow_ref who);
/* Whether the users of its role miss the resource, whether or not it is meant to be online. */
bool cs_expect_is_missed(const struct cs_expects *expects, int resource);
/* By resource: whether its role is unavailable without it, by the properties as they are now. */
bool *cs_expect_needed(const struct cs_observed *world);
bool cs_expect_holds(const struct cs_expects *expects, const struct cs_expect *it);

/* The state as a text: "Online on node/A". Where the cluster does not know better: "reported as
 * Online on node/A (no power since 00:10:00)". Sets is_true. */
const char *cs_expect_actual(const struct cs_expects *expects, struct cs_expect *it);

/* A state within a time: an instant is over; the run is over. */
void cs_expect_settle_within(struct cs_expects *expects, struct cs_expect *it, cs_time next);
void cs_expect_finish_within(struct cs_expects *expects, struct cs_expect *it);

/* Decides whether a property had its value when the run began. */
void cs_expect_finish_property(struct cs_expects *expects, struct cs_expect *it);

/* A number of events: reads the time limit, counts an event, and decides. */
void cs_expect_read_event(struct cs_expect *it);
void cs_expect_see_event(struct cs_expects *expects, struct cs_expect *it,
                         const struct cs_record *record);
void cs_expect_settle_events(struct cs_expects *expects, struct cs_expect *it, cs_time next);
void cs_expect_finish_events(struct cs_expects *expects, struct cs_expect *it);

/* A number of failovers: sees a change of the role's owner, and decides. */
void cs_expect_see_owner(struct cs_expects *expects, struct cs_expect *it,
                         const struct cs_record *record);
void cs_expect_finish_failovers(struct cs_expects *expects, struct cs_expect *it);

/* The first note by which the run's actions break the expectation after the end of the run
 * (CS_NOTE_PENDING); NULL: there is none. */
const struct cs_record *cs_expect_pending(const struct cs_expects *expects,
                                          const struct cs_expect *it);

/* Whether this is the one of the subject's outage limits that applies after such a failure. */
bool cs_expect_limits(const struct cs_expects *expects, const struct cs_expect *it,
                      enum cs_failure_type type);

/* What the cluster has not noticed of the subject's node: " (no power since 00:10:00)"; else "". */
const char *cs_expect_unnoticed(const struct cs_expects *expects, const struct cs_expect *it);

/* Sums up the finished run. The result is the world's arena's. */
struct cs_happened cs_expect_happened(const struct cs_observed *world);

/* Takes back a pass that proves nothing, or adds a warning to it. The run is over. */
void cs_expect_review(const struct cs_expects *expects, struct cs_expect *it);

/* A time of the run, without milliseconds that are 0. */
const char *cs_expect_clock(const struct cs_expects *expects, cs_time t_us);

/* How texts name a state or verdict, where the trace and JSON keep another word. */
const char *cs_expect_word(const char *state);

/* What is expected; and, of one that did not come true or is undecided, what happened instead. */
const char *cs_expect_wanted(const struct cs_expects *expects, const struct cs_expect *it);
const char *cs_expect_sentence(const struct cs_expects *expects, const struct cs_expect *it);

#endif
