/* models/xprotect/runs.h: the state of databases, components, clients and certificates in a run.
 * Part of state.h. */
#ifndef CS_XPROTECT_RUNS_H
#define CS_XPROTECT_RUNS_H

#include "sim/base/random.h"

/* Where an address leads, as in struct cs_address. */
struct cs_endpoint {
    int16_t resource, node, computer;
    int16_t is_virtual; /* as wide as the others: endpoints are compared as bytes */
};

enum cs_content : uint8_t { CS_CONTENT_CONFIGURATION, CS_CONTENT_NEW, CS_CONTENT_NOTHING };

struct cs_database_run {
    uint8_t state; /* enum cs_database_states */
    enum cs_content content;
    bool damaged;
    bool awaits_restore; /* a failure has destroyed it: models/actions/restores.h */
    bool half_restored;  /* a restore began and has not ended */
    bool dirty;          /* was not closed with a checkpoint: redo and undo are due */
    bool closing;        /* the instance is being stopped in order: a checkpoint is being taken */
    bool log_full;       /* it refuses writes, as it does on a full disk */
    bool log_is_held;    /* full, because a secondary replica lacks it (error 9002) */
    bool lacks_secondaries; /* fewer are synchronized than required (error 988) */
    bool refuses_access;    /* as the trace last told: see cs_database_refusal */
    int16_t own_disk;       /* cs_database_own_disk + 1 */
    uint8_t stalled;        /* the trigger of the phase that was broken off; CS_DB_TRIGGERS: none */
    enum cs_content backup_content; /* of the last backup that somebody made */
    uint8_t restored_content;       /* the same, of the backup that is being restored */
    int64_t log_kb;                 /* that the next recovery must redo */
    cs_time left;                   /* of the phase that was broken off */
    cs_time opened_at;
    cs_time damaged_at;
    cs_time renewed_at;       /* when a new database took its place, -1: never */
    cs_time lost;             /* what was written since the backup that is being restored */
    cs_time checkpoint_phase; /* an instant of a checkpoint */
    cs_time backup_phase;     /* an instant of a backup of its own accord */
    cs_time backed_up;        /* when somebody's last backup was complete, -1: never */
    struct cs_stream recovery;
};

enum { CS_RAPID_FAIL_CRASHES = 5 }; /* rapidFailProtectionMaxCrashes of IIS (X95) */

/* A copy of a component: on one node or computer (struct cs_copy). */
struct cs_copy_run {
    uint8_t state;             /* enum cs_component_states */
    bool by_windows;           /* the Service Control Manager runs it, not the cluster */
    bool stopped;              /* a person stopped it: Windows starts it again only when it boots */
    bool is_started_by_repair; /* and by nobody since: a Start-Service is needless, not wrong */
    bool removing;             /* is being uninstalled: removed once it has stopped */
    bool was_down;             /* its machine was, as last looked at */
    bool has_needs;            /* as last looked at */
    bool away;                 /* of a recording server's first copy: none of its copies answers */
    bool is_configured;        /* it has reached the Management Server since its start */
    bool is_announced; /* of a standby that records: clients have been given its address (X106) */
    int32_t partner;   /* of that first copy: its standby; of a standby: that copy; CS_NONE */
    cs_time away_since;
    cs_time crashes[CS_RAPID_FAIL_CRASHES - 1]; /* of what IIS hosts: the last ones, a ring */
    uint32_t n_crashes;                         /* since its pool was last stopped */
    int32_t held_by; /* an action that stopped it and will start it: its number + 1; 0: none */
    struct cs_endpoint manager; /* its address of the Management Server */
    struct cs_stream start, reconnect;
};

/* By copy, if the design has bit rates: what a standby carries (models/xprotect/capacity.h). */
struct cs_load_run {
    bool records;
    int32_t recorder;   /* the component that it records for, or did last */
    int32_t left_out;   /* cameras that it can't take; 0 unless it records */
    double overwritten; /* bytes, since it was last empty */
    double peak;        /* bytes that this takeover has needed so far, with those */
    uint64_t cause;     /* of the takeover */
};

/* The video of one recording server on one standby. Amounts are bytes. */
struct cs_holding {
    int32_t standby, recorder; /* a copy, and a component */
    bool is_merging;           /* the recording server has returned */
    bool is_cut_off;           /* the standby has taken over, but gets no video */
    double bytes;              /* at `ledger_since` */
    double second_bytes;       /* of one second of this video */
    double write_rate, loss_rate, next_loss_rate;
    int64_t merge_rate; /* bits a second */
};

struct cs_client_run {
    uint8_t lacks;     /* as last emitted; 0: nothing, it works */
    int32_t unreached; /* of video: recording servers that record out of reach, as last emitted */
};

/* The external identity provider's certificate on one node. */
struct cs_certificate_run {
    bool installed, trusted, permitted, configured, expired;
    uint8_t shown; /* its standing as last emitted */
    bool readable; /* whether the external provider's data is, as last emitted */
    cs_time recycle_phase;
};

#endif
