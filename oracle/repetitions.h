/* oracle/repetitions.h: the verdict on the targets of a run, from all its repetitions. */
#ifndef CS_ORACLE_REPETITIONS_H
#define CS_ORACLE_REPETITIONS_H

#include "oracle/verdict.h"
#include "sim/base/arena.h"
#include "sim/trace/trace.h"

/* The verdicts of each repetition of one run. */
struct cs_repeated;

/* Room for `count` repetitions of the run that `first` judges. The result is the arena's. */
struct cs_repeated *cs_repeated_new(struct cs_arena *arena, const struct cs_judgement *first,
                                    size_t count);

/* Notes the verdicts of one repetition. Several threads may do so for different numbers; nothing of
 * `judgement` is kept. */
void cs_repeated_take(struct cs_repeated *repeated, size_t number,
                      const struct cs_judgement *judgement);

/* Decides each target of `first` by that run and its first `count` repetitions, and with them the
 * exit status: a target is met only if all of them meet it. Other expectations stay as the run
 * itself has decided them. New texts are the arena's. */
void cs_oracle_judge_repetitions(struct cs_arena *arena, struct cs_judgement *first,
                                 const struct cs_repeated *repeated, size_t count);

/* The trace to save: `trace` itself, or a copy in the arena with a note for each target that only
 * the repetitions miss or leave undecided. */
const struct cs_trace *cs_oracle_note_repetitions(struct cs_arena *arena,
                                                  const struct cs_trace *trace,
                                                  const struct cs_judgement *judgement);

/* Applies such notes to the judgement of a saved trace. The caller concludes it. */
void cs_oracle_read_repetitions(struct cs_arena *arena, const struct cs_trace *trace,
                                struct cs_judgement *judgement);

/* For a run that is only one more sample: it may meet a target that the scenario expects to be
 * missed. */
void cs_oracle_allow_met_targets(struct cs_judgement *judgement);

#endif
