/* study/advice/side_effects.h: which single failures a change of a design makes worse. Every
 * failure of the changed design's catalogue is simulated without a trace, in both designs. */
#ifndef CS_STUDY_ADVICE_SIDE_EFFECTS_H
#define CS_STUDY_ADVICE_SIDE_EFFECTS_H

#include "scenarios/src/reader/source.h"
#include "study/advice/result.h"
#include "study/batch.h"
#include "study/faults/catalogue.h"

/* How long the time after a failure is observed: longer than restarts and failovers take. */
#define CS_SIDE_EFFECT_WATCH (30 * CS_MINUTE)

/* Changed designs that wait to be compared with one baseline. */
struct cs_side_effect_tests;

/* The baseline is the scenario's design with its seed and date; its actions are ignored. Nothing is
 * simulated yet. The tests and their results are the arena's. */
struct cs_side_effect_tests *cs_side_effect_tests_new(struct cs_arena *arena,
                                                      const struct cs_scenario *scenario);

/* Adds a changed design, unless it is there. The result is empty until cs_side_effects_find. */
const struct cs_side_effects *cs_side_effects_ask(struct cs_side_effect_tests *tests,
                                                  const struct cs_design *changed);

/* The same for the source's design with changes that are possible. It is loaded only while it is
 * tested; source and changes must live until then. */
const struct cs_side_effects *cs_side_effects_ask_about(struct cs_side_effect_tests *tests,
                                                        const struct cs_source *source,
                                                        struct cs_changes changes);

/* Fills all results; call it once. False when the user interrupted it. */
[[nodiscard]] bool cs_side_effects_find(struct cs_side_effect_tests *tests,
                                        const struct cs_workers *workers);

#endif
