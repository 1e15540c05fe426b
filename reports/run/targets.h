/* reports/run/targets.h: what the owner of a cluster asks for, against what a run came to. */
#ifndef CS_REPORT_TARGETS_H
#define CS_REPORT_TARGETS_H

#include "reports/run/spread.h"
#include "vocabulary/failure_types.h"

enum cs_target_kind {
    CS_TARGET_OUTAGE, /* how long a single outage may last */
    CS_TARGET_DATA    /* how much may be lost: the time whose data it is */
};

struct cs_target {
    const char *subject; /* "client/Log in" */
    const char *name;    /* "Log in"; "Log in, storage failure"; "Recording, data loss" */
    enum cs_target_kind kind;
    enum cs_failure_type after; /* only outages after such a failure; CS_AFTER_OTHER: all that have
                                 * no target of their own */
    cs_time limit;              /* microseconds; 1: no outage or loss at all */
    cs_time longest;            /* outage of the run, or most data lost; CS_TIME_MAX: all data */
    /* That of the oracle, from all repetitions; and that of the run itself.
     * CS_VERDICT_NOT_EXERCISED: the run had no failure of that type. */
    enum cs_verdict verdict, of_run;
    bool is_accepted; /* it is missed, as the scenario expects */
    bool is_partial;  /* `longest` is of live video that only some cameras lacked */
    size_t misses;    /* so many of the repetitions missed it */
    bool lasts;       /* the outage goes on at the end of the run: it is missed by more than that */
    size_t met, runs; /* so many of the repetitions met it; 0 of 0: there were none */
};

struct cs_targets {
    /* Missed ones (in any repetition) first, the one that is missed by most before all; those that
     * were not tested last. */
    struct cs_target *list;
    size_t count, missed, undecided, untested;
    bool is_cut_short;             /* one is undecided because the run ends during an outage */
    size_t expectations, failures; /* of the judgement: those that the targets are, and so many of
                                    * them that failed */
};

/* The arena is the story's. */
const struct cs_targets *cs_targets_find(const struct cs_report *report);

/* The row of such a target says nothing about outages. False for NULL. */
static inline bool cs_target_is_untested(const struct cs_target *target)
{
    return target != nullptr && target->verdict == CS_VERDICT_NOT_EXERCISED;
}

/* Whether some repetitions meet it, and others miss it. */
static inline bool cs_target_varies(const struct cs_target *target)
{
    return target->met > 0 && target->met < target->runs;
}

/* Whether both are for the same service on different servers: "Recording, Recording Server REC1" is
 * one of several. People ask for such targets once, and count them once. */
bool cs_target_is_alike(const struct cs_target *one, const struct cs_target *other);

/* Whether it is untested while another like it is tested, as for a control room that is lost. */
bool cs_target_is_exempt(const struct cs_targets *targets, const struct cs_target *target);

/* How many people have asked for, of those that were tested; with this verdict, or CS_VERDICTS. */
size_t cs_targets_asked(const struct cs_targets *targets, enum cs_verdict verdict);

/* The target for the outages of a subject; of several a missed one, else that of its longest
 * outage. NULL when it has none. */
const struct cs_target *cs_targets_of(const struct cs_targets *targets, const char *subject);

/* "5 min", "0 s" */
const char *cs_target_limit(const struct cs_report *report, const struct cs_target *target);

/* "2 min 48 s", "all data", "unknown"; "" when it was not tested. */
const char *cs_target_found(const struct cs_report *report, const struct cs_target *target);

/* Why an expectation or target is undecided, if there is more to say than that the run was short:
 * "the last backup of … is not known …"; else NULL. */
const char *cs_targets_unknown(const struct cs_report *report);

/* The verdict of all repetitions: "Met", "Missed in 77 of 100 runs", "Undecided", "Not tested";
 * without repetitions "Missed by 48 s". */
const char *cs_target_verdict(const struct cs_report *report, const struct cs_target *target);

/* The same of a missed one, as a sentence without its full stop: "Log in misses its target of 2 min
 * in 77 of 100 runs". "In all 100 runs" is said only if it `counts_runs`. */
const char *cs_target_missed(const struct cs_report *report, const struct cs_target *target,
                             const char *name, bool counts_runs);

/* What follows the service in the target's name: ", server failure", ", data loss"; or "". */
const char *cs_target_qualifier(const struct cs_target *target);

/* "1 of 4 targets missed", "All 4 targets met", of those that were tested; "" when none was. */
const char *cs_targets_text(const struct cs_report *report, const struct cs_targets *targets);

#endif
