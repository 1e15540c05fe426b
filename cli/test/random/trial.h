/* cli/test/random/trial.h: differential test of one scenario: run in ways that must give the same
 * result.
 *
 * Every rule of the oracle must pass and every expectation must be met, with simultaneous events in
 * the usual order and in another one. A run that executes every heartbeat, poll and renewal must
 * have the same trace as one that computes them. */
#ifndef CS_TRIAL_H
#define CS_TRIAL_H

#include "sim/trace/trace.h"

enum { CS_TRIAL_FAILURES = 32, CS_FAILURE_WHAT = 48, CS_FAILURE_SENTENCE = 512 };

/* Two failures are of the same kind when `what` and `permuted` are the same. */
struct cs_violation {
    char what[CS_FAILURE_WHAT]; /* a rule, or one of the texts below */
    bool permuted;              /* with simultaneous events in another order */
    bool excepted; /* a rule of cli/test/random/exceptions.def: counted, but not as a failure */
    char sentence[CS_FAILURE_SENTENCE];
};

extern const char CS_FAILURE_LOADER[];      /* the scenario cannot be loaded */
extern const char CS_FAILURE_EXPECTATION[]; /* an expectation is not met, or undecided */
extern const char CS_FAILURE_NODE[];        /* after recovery, a node is not Up again */
extern const char CS_FAILURE_ROLE[];        /* after recovery, a role is not Online again */
extern const char CS_FAILURE_EAGER[];       /* the eager run has another trace */
extern const char CS_FAILURE_CIRCLE[];      /* an endless sequence of events at one instant */

struct cs_trial_options {
    bool strict;                     /* no exceptions */
    bool lazily;                     /* without the eager run, which takes most of the time */
    uint64_t permute;                /* the other order (cs_run_options); 0: none is tried */
    const struct cs_violation *only; /* NULL: all; else runs and judges only what this kind takes */
    uint64_t *row_uses;              /* NULL, or counters of the tables' rows */
    uint64_t *probes;                /* NULL, or CS_PROBES counters (cli/test/random/probes.h) */
};

struct cs_random_trial {
    struct cs_violation failures[CS_TRIAL_FAILURES]; /* the first ones; each kind once */
    size_t n_failures;
    size_t dropped; /* failures that did not fit */
    uint64_t lazy_events, eager_events, permuted_events;
    cs_time simulated; /* by the lazy run */
    bool cut; /* the eager run was so long that only its beginning was compared, or any was too long
               */
};

/* Tries the scenario whose JSON text is given; it must hold its design. */
void cs_trial_run(const char *text, size_t length, const struct cs_trial_options *options,
                  struct cs_random_trial *trial);

/* A rule whose violation does not fail a random scenario. */
struct cs_exception {
    const char *rule;
    uint32_t most; /* scenarios of 10000 that may violate it before the run fails */
    const char *why;
};

/* The exception from this rule; NULL when there is none. */
const struct cs_exception *cs_trial_exception(const char *rule);

/* What stands for a rule's name in the exception that is for all rules without one of their own. */
extern const char CS_EXCEPTION_REST[];

/* All of them; the one for the rest comes last, and after it one without a rule. */
const struct cs_exception *cs_trial_exceptions(void);

/* Whether it failed: not merely by what is excepted. */
bool cs_trial_failed(const struct cs_random_trial *trial);

/* The failure of this kind; NULL when there is none. */
const struct cs_violation *cs_trial_find(const struct cs_random_trial *trial, const char *what,
                                         bool permuted);

#endif
