/* reports/story/explain.h: why something happened: the records from the root to it. */
#ifndef CS_EXPLAIN_H
#define CS_EXPLAIN_H

#include "language/paper.h"
#include "oracle/verdict.h"
#include "reports/story/story.h"

/* The record that `event` means: a seq ("118"), the last time that something came into a state
 * ("group/SQL=Failed"; of a component any of its copies), or what decided an expectation or rule
 * (its id). What a trace calls "working" may also be called "available", and the type before a name
 * may be left out ("SQL=Failed") where that is clear. NULL when there is none: then `why` has one
 * sentence. */
const struct cs_record *cs_explain_find(const struct cs_story *story,
                                        const struct cs_judgement *judgement, const char *event,
                                        struct cs_text *why);

/* The number of the record that explains the verdict on an expectation best: the one that decided
 * it, unless that is part of the initial state; then the change that came too late, or else the
 * last change before the decision. 0: none. */
uint64_t cs_explain_decisive(const struct cs_story *story, const struct cs_expect_verdict *verdict);

/* The records that explain one, oldest first: its causes back to the root and, where a budget was
 * spent, what spent it. Sets *chain, in the story's arena; returns how many. */
size_t cs_explain_chain(const struct cs_story *story, const struct cs_record *record,
                        const struct cs_record ***chain);

/* What explains a record besides its cause. Of a refused budget: each allowed use of it, back to
 * the one that opened the period. Nothing for all else. */
typedef void cs_explain_take(void *argument, const struct cs_record *record);
void cs_explain_uses(const struct cs_story *story, const struct cs_record *record,
                     cs_explain_take *take, void *argument);

/* Of a state Failed: the budgets that were refused later in the same instant. One of them left the
 * thing Failed when its cause is among what explains the state. Nothing for all else. */
void cs_explain_refusals(const struct cs_story *story, const struct cs_record *record,
                         cs_explain_take *take, void *argument);

/* The verdict on an expectation or rule, by its id: "Expectation e3 is not met: expected …; it was
 * …"; NULL when `event` is something else. */
const char *cs_explain_verdict(const struct cs_story *story, const struct cs_judgement *judgement,
                               const char *event);

/* The chain of causes of `record`, oldest first, one row each. An imported trace has none: see
 * explain_logged.h. */
void cs_explain_text(struct cs_paper *paper, const struct cs_story *story,
                     const struct cs_record *record);

/* The same as a JSON object and a newline. */
void cs_explain_json(struct cs_text *out, const struct cs_story *story,
                     const struct cs_record *record);

#endif
