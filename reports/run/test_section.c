/* The first section of the appendix: what was tested, what came of it, and how that was verified.
 */
#include <string.h>

#include "language/english/brief.h"
#include "language/english/first.h"
#include "language/english/report.h"
#include "outcome/importance.h"
#include "reports/run/clock.h"
#include "reports/run/spread.h"
#include "reports/run/summary.h"

/* ---- What was tested ---- */

/* "0:00, 3:00 and 2 more:" */
static void add_times(const struct cs_document *document, const struct cs_told_action *told_action,
                      size_t most, struct cs_text *out)
{
    const struct cs_report *report = document->report;
    size_t times = told_action->count < most ? told_action->count : most;
    for (size_t i = 0; i < times; i++) {
        cs_text_puts(out, i == 0 ? "" : ", ");
        cs_text_puts(out, cs_doc_time(document, told_action->times[i]->t_us));
    }
    if (told_action->count > times) {
        const struct cs_hole hole = {
            "count", cs_arena_printf(report->story->arena, "%zu", told_action->count - times)};
        cs_text_puts(out, " ");
        cs_fill(out, report->cover->language, CS_T_TIMES_MORE, &hole, 1);
    }
}

/* With its number, by which the tables and pictures call it, and the command that does it. */
static void add_action(struct cs_document *document, const struct cs_told_action *told_action)
{
    struct cs_text text = {0};
    cs_text_printf(&text, "(%zu) ", cs_doc_action_number(document, told_action->times[0]));
    add_times(document, told_action, CS_MOST_TIMES, &text);
    cs_doc_add(document, text.bytes, CS_INK_FAINT, 0);
    text.length = 0;
    cs_action_words_alone(document->report->story, told_action->times[0], &text);
    cs_story_command(document->report->story, told_action->times[0], &text);
    cs_doc_add(document, text.bytes, CS_INK_PLAIN, told_action->times[0]->seq);
    cs_text_free(&text);
}

size_t cs_doc_action_number(const struct cs_document *document, const struct cs_record *root)
{
    return cs_action_number(document->report->story, document->actions, root);
}

static void what_was_tested(struct cs_document *document)
{
    const struct cs_told_actions *actions = document->actions;
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_TESTED));
    cs_doc_facts(document);
    for (size_t i = 0; i < actions->count; i++) {
        add_action(document, &actions->list[i]);
    }
    if (actions->left_out > 0) {
        cs_doc_add(document, "", CS_INK_FAINT, 0);
        cs_doc_add(document,
                   CS_FILLED(document->arena, document->report->cover->language, CS_T_AND_MORE,
                             {"count", cs_doc_number(document, actions->left_out)}),
                   CS_INK_FAINT, 0);
    }
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_TESTED_NOTHING));
    }
}

/* What the summary is of: what people use; in a cluster of which the trace tells nothing of that,
 * the roles. */
static bool is_of_interest(const struct cs_served *served, enum cs_served_kind kind)
{
    return served->kind == kind && served->known && !served->told->is_core_group;
}

bool cs_doc_is_still_out(const struct cs_served *served)
{
    return cs_served_is_down(served);
}

static const char *notices_of(const struct cs_report *report, enum cs_notice_kind kind)
{
    return cs_notices_text(report->story, report->notices, kind);
}

static const char *sentence_of(const struct cs_document *document, const char *text)
{
    return CS_FILLED(document->arena, document->report->cover->language, CS_T_SENTENCE,
                     {"text", cs_clock_translate(document->clock, text)});
}

static void what_is_worth_knowing(struct cs_document *document)
{
    const struct cs_notices *found = document->report->notices;
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_TO_KNOW));
    cs_doc_list(document);
    for (size_t i = 0; i < found->count; i++) {
        const struct cs_notice *notice = &found->list[i];
        cs_doc_add(document, sentence_of(document, notice->text), CS_INK_BAD, notice->seq);
    }
    cs_doc_drop_titled_if_empty(document);
}

/* ---- The answer itself ---- */

static void add_count(struct cs_document *document, size_t count, enum cs_fixed_text words,
                      const char *verdict, enum cs_ink ink)
{
    if (count > 0) {
        cs_doc_add(
            document,
            CS_FILLED(
                document->arena, document->report->cover->language, words,
                {"count", cs_doc_number(document, count)}, {"verdict", verdict},
                {"total", cs_doc_number(document, document->report->judgement->expectation_count)}),
            ink, 0);
    }
}

/* `met` is said of expectations and of what is documented, `passed` of checks. */
static void add_tally(struct cs_document *document, enum cs_verdict verdict, enum cs_fixed_text met,
                      enum cs_fixed_text passed, enum cs_ink ink)
{
    const char *word = cs_doc_fixed(document, met);
    struct cs_score found = cs_doc_score(document->report->judgement, verdict);
    add_count(document, found.expectations, CS_T_TALLY_EXPECTATIONS, word, ink);
    add_count(document, found.documented,
              found.documented == 1 ? CS_T_TALLY_RULE : CS_T_TALLY_RULES, word, ink);
    add_count(document, found.always, found.always == 1 ? CS_T_TALLY_ALWAYS_ONE : CS_T_TALLY_ALWAYS,
              cs_doc_fixed(document, passed), ink);
}

/* What did not hold, in its own words: nobody should have to look for it. */
static bool is_told_failure(const struct cs_rule_verdict *verdict)
{
    return verdict->verdict == CS_VERDICT_FAIL && !verdict->fail_expected &&
           verdict->sentence != nullptr;
}

/* Several rules can fail for one reason, in the same words. */
static bool is_repetition(const struct cs_judgement *judgement, size_t rule)
{
    for (size_t i = 0; i < rule; i++) {
        if (is_told_failure(&judgement->rules[i]) &&
            cs_same_text(judgement->rules[i].sentence, judgement->rules[rule].sentence)) {
            return true;
        }
    }
    return false;
}

/* The table of targets has a row for outages, and for what recording servers did not store. */
static bool has_row(const struct cs_record *expect)
{
    return expect != nullptr &&
           (strcmp(expect->what, "target-outage") == 0 ||
            (strcmp(expect->what, "target-data-loss") == 0 && expect->to != nullptr));
}

void cs_doc_add_failures(struct cs_document *document, bool with_expectations)
{
    const struct cs_judgement *judgement = document->report->judgement;
    for (size_t i = 0; with_expectations && i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (verdict->verdict == CS_VERDICT_FAIL && verdict->sentence != nullptr &&
            !has_row(verdict->expect)) {
            const char *sentence = cs_doc_without_types(document, verdict->sentence);
            cs_doc_add(document, cs_doc_sentence(document, sentence), CS_INK_BAD, verdict->seq);
        }
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        const struct cs_record *record = judgement->no_effects[i].record;
        struct cs_text idle = {0};
        struct cs_text action = {0};
        cs_story_idle(document->report->story, record, &idle);
        cs_story_who(document->report->story, record->subject, &action);
        cs_doc_add(document,
                   CS_FILLED(document->arena, document->cover->language, CS_T_FIRST_IDLE,
                             {"text", cs_text_keep(document->arena, &idle)},
                             {"action", cs_text_keep(document->arena, &action)}),
                   CS_INK_BAD, record->seq);
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *verdict = &judgement->rules[i];
        if (is_told_failure(verdict) && !is_repetition(judgement, i)) {
            cs_doc_add(document, cs_doc_without_types(document, verdict->sentence), CS_INK_BAD,
                       verdict->failed_seq);
        }
    }
    cs_doc_translate_times(document, document->count - 1);
}

static void by_the_documents(struct cs_document *document)
{
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_BY_THE_DOCUMENTS));
    cs_doc_list(document);
    cs_doc_add_failures(document, true);
    add_tally(document, CS_VERDICT_FAIL, CS_T_DID_NOT_HOLD, CS_T_FAILED, CS_INK_BAD);
    add_tally(document, CS_VERDICT_UNDECIDED, CS_T_WERE_UNDECIDED, CS_T_WERE_UNDECIDED,
              CS_INK_DOUBT);
    add_tally(document, CS_VERDICT_PASS, CS_T_HELD, CS_T_PASSED, CS_INK_GOOD);
    (void)cs_doc_drop_if_empty(document);
}

/* What the answer is about is still out: however right that is, somebody has to know. */
static bool is_still_out(const struct cs_report *report)
{
    enum cs_served_kind kind = cs_doc_has_people(report) ? CS_SERVED_CLIENT : CS_SERVED_ROLE;
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (is_of_interest(served, kind) && cs_doc_is_still_out(cs_served_used(served))) {
            return true;
        }
    }
    return false;
}

struct cs_answer cs_doc_answer_of(const struct cs_report *report)
{
    const struct cs_judgement *judgement = report->judgement;
    if (judgement->exit_status == 0) {
        return notices_of(report, CS_NOTICE_UNDONE) != nullptr
                   ? (struct cs_answer){CS_T_ANSWER_PASS_UNDONE, CS_INK_DOUBT}
               : is_still_out(report) ? (struct cs_answer){CS_T_ANSWER_PASS_OUT, CS_INK_DOUBT}
               : notices_of(report, CS_NOTICE_NO_COMMAND) != nullptr
                   ? (struct cs_answer){CS_T_ANSWER_PASS_NO_COMMAND, CS_INK_DOUBT}
                   : (struct cs_answer){CS_T_ANSWER_PASS, CS_INK_GOOD};
    }
    if (judgement->exit_status != 1) {
        return (struct cs_answer){CS_T_ANSWER_UNDECIDED, CS_INK_DOUBT};
    }
    struct cs_score failed = cs_doc_score(judgement, CS_VERDICT_FAIL);
    bool documented = failed.documented + failed.always == 0;
    bool expected = failed.expectations == 0 && judgement->no_effect_count == 0;
    enum cs_fixed_text text = documented ? CS_T_ANSWER_FAIL_EXPECTED
                              : expected ? CS_T_ANSWER_FAIL_DOCUMENTED
                                         : CS_T_ANSWER_FAIL;
    return (struct cs_answer){text, CS_INK_BAD};
}

const char *cs_doc_answer_text(const struct cs_document *document, struct cs_answer answer)
{
    return CS_FILLED(document->arena, document->report->cover->language, CS_T_SENTENCE,
                     {"text", cs_doc_sentence(document, cs_doc_fixed(document, answer.text))});
}

void cs_doc_test_section(struct cs_document *document)
{
    cs_doc_section(document, "test", CS_T_TEST_AND_RESULT);
    what_was_tested(document);
    by_the_documents(document);
    what_is_worth_knowing(document);
    cs_doc_spread(document);
}
