/* oracle/oracle.h: judges a trace by the documents, knowing nothing of the models. */
#ifndef CS_ORACLE_H
#define CS_ORACLE_H

#include "oracle/scope.h"
#include "oracle/verdict.h"
#include "sim/base/text.h"
#include "sim/trace/trace.h"

/* Judges `trace` by every rule and by the expectations that it carries. The result and its texts
 * live in `arena` and refer to `trace`. Never fails; a trace that says too little exercises
 * nothing. A cluster has at most 64 nodes; what concerns further ones is not judged. The trace of a
 * real cluster can have gaps: see gaps.h. */
struct cs_judgement *cs_oracle_judge(struct cs_arena *arena, const struct cs_trace *trace);

/* The same, but slower: each rule sees all states, also those that it says it doesn't need (`wakes`
 * in rules/rule.h), and each expectation sees all instants. For tests of those shortcuts. */
struct cs_judgement *cs_oracle_judge_awake(struct cs_arena *arena, const struct cs_trace *trace);

/* An oracle that has judged the head that many traces share: records at time 0, among them all
 * expectations and none of an action or fault. `head` must outlive it. For one thread at a time. */
struct cs_oracle;
struct cs_oracle *cs_oracle_new(const struct cs_trace *head, enum cs_judging scope);
void cs_oracle_free(struct cs_oracle *oracle); /* NULL is allowed */

/* The same as cs_oracle_judge, and quicker if the trace begins with that head and has no further
 * expectations, as cs_trace_continue makes it. The text `expected` of an expectation that is met
 * may be empty. The result lives until the oracle is used again. */
const struct cs_judgement *cs_oracle_judge_rest(struct cs_oracle *oracle,
                                                const struct cs_trace *trace);

/* A copy in the arena that refers to `trace`, whose records are numbered as those that were judged.
 */
struct cs_judgement *cs_judgement_copy(struct cs_arena *arena, const struct cs_judgement *judgement,
                                       const struct cs_trace *trace);

/* The number of rules, and the rule `index` of them (0 …), NULL past the end; static. */
size_t cs_oracle_rule_count(void);
const struct cs_rule *cs_oracle_rule(size_t index);

/* Adds docs/reference/rules.md: every rule, in Markdown. */
void cs_oracle_document(struct cs_text *out);

/* Makes each target that was not tested undecided, and the exit status 4 if it was 0. */
void cs_oracle_require_targets(struct cs_judgement *judgement);

#endif
