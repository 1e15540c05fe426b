/* study/architectures/choice.h: chooses among architectures, and finds how sure that is.
 * docs/architectures.md has the rules. */
#ifndef CS_STUDY_ARCHITECTURES_CHOICE_H
#define CS_STUDY_ARCHITECTURES_CHOICE_H

#include "study/architectures/result.h"
#include "study/evaluation/chances.h"

/* Each architecture, and the present one without its optional parts. */
enum { CS_CONTENDERS = CS_ARCHITECTURES + 1 };

/* An architecture with its price and standings, and its plausible cases. */
struct cs_contender {
    struct cs_architecture *architecture;
    struct cs_design_cases cases; /* with the free settings that its equals have */
    const struct cs_campaign_service
        *service; /* among them: by which the architectures are compared */
};

/* Whether any limit depends mainly on the architecture, and not on the recording servers. */
bool cs_has_deciding_limit(const struct cs_judged_limits *limits);

enum { CS_FAULT_UNDECIDED = 1, CS_FAULT_MISSED = 2 };

/* How well a design does for the targets. */
struct cs_architecture_score {
    int faults;      /* the sum over all limits */
    bool is_settled; /* it meets a deciding limit, and has no fault in any */
};

struct cs_architecture_score cs_score_of(const struct cs_judged_limits *limits,
                                         const struct cs_limit_verdict *verdicts);

/* Whether a design with the verdicts `own` ranks below one with `other` if it has as many faults,
 * whatever their downtimes and prices: it misses a deciding limit, and more types of failure make
 * it miss its limits. */
bool cs_misses_more_types(const struct cs_judged_limits *limits, const struct cs_limit_verdict *own,
                          const struct cs_limit_verdict *other);

/* Sets the choice, its reason and the input to measure in `result`, and the chance of each
 * architecture. There is at least one contender. */
void cs_architectures_choose(struct cs_arena *arena, const struct cs_contender *contenders,
                             size_t count, struct cs_architectures *result);

#endif
