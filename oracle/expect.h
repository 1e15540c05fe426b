/* oracle/expect.h: the scenario's own expectations. */
#ifndef CS_ORACLE_EXPECT_H
#define CS_ORACLE_EXPECT_H

#include "oracle/scope.h"
#include "oracle/verdict.h"
#include "oracle/observed/cluster.h"

struct cs_expects;

/* Collects the expectations of the world's trace. `judgement` names its rules already. */
struct cs_expects *cs_expects_new(struct cs_observed *world, const struct cs_judgement *judgement,
                                  enum cs_judging scope);

/* Leaves the text `expected` of those that are met empty. */
void cs_expects_spare_texts(struct cs_expects *expects);

/* Looks at each expectation after each instant, also if no record concerns it. */
void cs_expects_keep_awake(struct cs_expects *expects);

/* Whether an expectation is about the verdict of the rule with this number. */
bool cs_expects_name_rule(const struct cs_expects *expects, size_t rule);

/* Sees a record after the world has. */
void cs_expects_see(struct cs_expects *expects, const struct cs_record *record);

/* The instant `now` of the world is over; the next thing happens at `next` (CS_NEVER: nothing
 * can happen any more; the world's `now`: the run was cut off). */
void cs_expects_settle(struct cs_expects *expects, cs_time next);

/* The run is over and the rules have their verdicts: decides what is left. Marks the failures
 * of rules that are expected. */
void cs_expects_finish(struct cs_expects *expects, struct cs_judgement *judgement);

/* Whether a subject in this state works: "Up", "Online", "working" and the like. */
bool cs_expect_is_good(const char *state);

#endif
