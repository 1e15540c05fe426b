/* study/architectures/choice.h: chooses among architectures, and finds the assumed values that
 * could reverse the choice. docs/architectures.md has the rules. */
#ifndef CS_STUDY_ARCHITECTURES_CHOICE_H
#define CS_STUDY_ARCHITECTURES_CHOICE_H

#include "study/architectures/result.h"
#include "study/assess/goals.h"

/* A way with its price and standings, and what these come from. */
struct cs_contender {
    struct cs_way *way;
    const struct cs_design *design;
    const struct cs_sizing *sizing;
};

/* Whether the goal depends mainly on the architecture, and not on the recording servers. */
bool cs_goal_decides(const struct cs_goals *goals, size_t goal);

/* Sets the choice, its reason and the close calls of `result`, and the causes of each way. There is
 * at least one contender. Texts are the arena's. */
void cs_ways_choose(struct cs_arena *arena, const struct cs_goals *goals,
                    const struct cs_contender *contenders, size_t count,
                    struct cs_architectures *result);

/* An assumed value with which the way would miss a further goal, as words after "measure"; NULL. */
const char *cs_way_weakest_assumption(struct cs_arena *arena, const struct cs_goals *goals,
                                      const struct cs_contender *contender);

#endif
