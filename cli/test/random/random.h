/* cli/test/random/random.h: the result of many random scenarios, and its output. */
#ifndef CS_CLI_RANDOM_H
#define CS_CLI_RANDOM_H

#include "cli/test/random/probes.h"
#include "cli/test/random/trial.h"
#include "language/paper.h"

enum { CS_RANDOM_KINDS = 512, CS_PROBED_FROM = 10000, CS_CUT_FROM = 1000 };

/* All failures of one kind. */
struct cs_random_kind {
    struct cs_violation first;
    uint64_t seed;                     /* of the first */
    uint64_t count;                    /* scenarios */
    const char *kept;                  /* the file that shows it; NULL */
    uint64_t permute;                  /* of the kept one, 0: the usual order */
    int actions_before, actions_after; /* of the kept one, when it was shrunk; else 0 */
};

struct cs_random_result {
    uint64_t first_seed, asked, tried, failed; /* scenarios */
    uint64_t lazy_events, eager_events, permuted_events;
    cs_time simulated; /* by the lazy runs */
    uint64_t dropped;  /* failures that are not listed: their scenario has too many */
    uint64_t cut;      /* scenarios whose eager run was only partly compared */
    bool lazily, strict, interrupted;
    bool unwritten; /* an output file could not be written */
    struct cs_random_kind kinds[CS_RANDOM_KINDS];
    size_t n_kinds;
    uint64_t probes[CS_PROBES]; /* how often each was reached */
    const uint64_t *row_uses;   /* of the machines' tables: cs_model_row */
    size_t n_rows;
};

/* A run of at least CS_PROBED_FROM scenarios must reach every probe; one of pairs alone, theirs. */
size_t cs_random_unreached(const struct cs_random_result *result);

/* How many scenarios may violate an excepted rule before the run fails. */
uint64_t cs_random_limit(const struct cs_random_result *result,
                         const struct cs_exception *exception);

/* Whether more than 1 % of at least CS_CUT_FROM eager runs were only partly compared: too little
 * was compared to call the test passed. */
bool cs_random_too_many_cut(const struct cs_random_result *result);

/* 0, 1 or 130. */
int cs_random_status(const struct cs_random_result *result);

/* The command that repeats one scenario. */
void cs_random_replay(struct cs_text *out, uint64_t seed, bool strict);

/* Whether only --strict makes it a failure. */
bool cs_random_is_strict(const struct cs_violation *failure);

/* Whether an excepted rule was violated more often than its limit allows. */
bool cs_random_is_exceeded(const struct cs_random_result *result,
                           const struct cs_random_kind *kind);

/* Whether the same failure also occurs in the usual order of simultaneous events. */
bool cs_random_is_known(const struct cs_random_result *result, const struct cs_random_kind *kind);

/* How many transitions of the state machines no scenario took. */
size_t cs_random_untaken(const struct cs_random_result *result);

/* Adds the command that repeats a failure from the file that --keep wrote. */
void cs_random_rerun(struct cs_text *out, const struct cs_random_kind *kind);

/* " (simultaneous events in another order)", or "". */
const char *cs_random_order(const struct cs_violation *failure);

/* The failure as a sentence, with the order of simultaneous events. */
const char *cs_random_sentence(struct cs_arena *arena, const struct cs_violation *failure);

/* The verdict: "FAILED: 3 of 300 random scenarios (seeds 1 to 300)". */
void cs_random_answer(struct cs_text *out, const struct cs_random_result *result);

/* A failure of one scenario. */
void cs_random_failure_text(struct cs_paper *paper, uint64_t seed,
                            const struct cs_violation *failure);
void cs_random_failure_json(struct cs_text *out, uint64_t seed, const struct cs_violation *failure);

/* The first screen: the verdict, the five most frequent failures and a command. `details` is the
 * command that prints everything. */
void cs_random_screen(struct cs_paper *paper, struct cs_arena *arena,
                      const struct cs_random_result *result, const char *details);

/* The whole result, with how often each situation occurred; `brief`: only the verdict. */
void cs_random_text(struct cs_paper *paper, const struct cs_random_result *result, bool brief);
void cs_random_json(struct cs_text *out, const struct cs_random_result *result);

#endif
