#include "reports/run/screen.h"

#include "language/english/advice.h"
#include "language/english/appendix.h"
#include "language/english/first.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "reports/run/advice.h"
#include "reports/run/lead/page.h"
#include "reports/run/pages.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* ---- The verdict ---- */

static void add_count(const struct cs_document *document, struct cs_text *out, size_t count,
                      size_t total, enum cs_fixed_text text)
{
    if (count > 0) {
        cs_text_puts(out, out->length == 0 ? "" : ", ");
        CS_FILL(out, document->cover->language, text, {"count", cs_doc_number(document, count)},
                {"total", cs_doc_number(document, total)});
    }
}

static const char *failure_text(const struct cs_document *document,
                                const struct cs_summary *summary)
{
    const struct cs_judgement *judgement = document->report->judgement;
    const struct cs_targets *targets = summary->services.targets;
    const struct cs_score failed = cs_doc_score(judgement, CS_VERDICT_FAIL);
    size_t total = judgement->expectation_count - targets->expectations;
    size_t rules = failed.documented + failed.always;
    struct cs_text what = {0};
    cs_text_puts(&what, summary->missed);
    add_count(document, &what, failed.expectations - targets->failures, total,
              CS_T_FIRST_FAILED_EXPECTATIONS);
    add_count(document, &what, rules, 0, CS_T_FIRST_FAILED_RULES);
    add_count(document, &what, judgement->no_effect_count, 0, CS_T_FIRST_FAILED_ACTIONS);
    return FILLED(document, CS_T_FIRST_FAILED, {"what", cs_text_keep(document->arena, &what)});
}

const char *cs_first_verdict(const struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_judgement *judgement = document->report->judgement;
    const struct cs_targets *targets = summary->services.targets;
    if (judgement->exit_status == 1) {
        return failure_text(document, summary);
    }
    if (judgement->exit_status > 1) {
        const char *why = cs_targets_unknown(document->report);
        return why != nullptr
                   ? FILLED(document, CS_T_FIRST_UNDECIDED_WHY, {"why", why})
                   : cs_doc_fixed(document, targets->is_cut_short ? CS_T_FIRST_CUT_SHORT
                                                                  : CS_T_FIRST_UNDECIDED);
    }
    const size_t count = judgement->expectation_count - targets->expectations;
    return count == 0
               ? nullptr
               : FILLED(document, CS_T_FIRST_PASSED, {"count", cs_doc_number(document, count)});
}

static void say_verdict(struct cs_document *document, const struct cs_summary *summary)
{
    int status = document->report->judgement->exit_status;
    if (summary->loss != nullptr) {
        cs_doc_text(document, CS_INK_BAD, summary->loss);
    }
    if (status == 1) {
        cs_doc_text(document, CS_INK_BAD, cs_first_verdict(document, summary));
        cs_doc_failures(document, "- ");
    } else if (summary->missed[0] != '\0') {
        cs_doc_text(document, CS_INK_BAD,
                    FILLED(document, CS_T_FIRST_ACCEPTED, {"text", summary->missed}));
    }
    if (status > 1) {
        cs_doc_text(document, CS_INK_DOUBT, cs_first_verdict(document, summary));
    }
    if (status == 0 && summary->missed[0] == '\0' && summary->problem != nullptr) {
        cs_doc_text(document, CS_INK_DOUBT,
                    FILLED(document, CS_T_SENTENCE, {"text", summary->problem}));
    }
    cs_doc_text(document, summary->tone == CS_INK_GOOD ? CS_INK_GOOD : CS_INK_BOLD, summary->lead);
    if (summary->explanation[0] != '\0') {
        cs_doc_text(document, CS_INK_PLAIN, summary->explanation);
    }
}

/* The most frequent outcome but the run's own, unless the table of targets has it. */
static void say_other_end(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_spread *spread = document->report->spread;
    for (size_t i = 0; i < summary->services.targets->count; i++) {
        if (cs_target_varies(&summary->services.targets->list[i])) {
            return;
        }
    }
    for (size_t i = 0; spread != nullptr && i < spread->n_ends; i++) {
        if (cs_spread_differs(spread, &spread->ends[i])) {
            cs_doc_text(document, CS_INK_DOUBT, cs_doc_spread_other(document, &spread->ends[i]));
            return;
        }
    }
}

/* ---- The end ---- */

/* The recommendation to measure what decides about a target; NULL: there is none. */
static const struct cs_advice *to_measure(const struct cs_advice_list *advice)
{
    for (size_t i = 0; advice != nullptr && i < advice->count; i++) {
        if (advice->list[i].kind == CS_ADVICE_MEASURE) {
            return &advice->list[i];
        }
    }
    return nullptr;
}

/* The best change that needs no purchase, if the first one does. */
static void say_free_advice(struct cs_document *document, const struct cs_advice_list *advice)
{
    const struct cs_advice *it = cs_free_advice(advice);
    if (it != nullptr) {
        cs_doc_text(
            document, CS_INK_PLAIN,
            FILLED(document, CS_T_ADVICE_FIRST_FREE, {"title", it->title},
                   {"span", cs_doc_span(document->report, it->before - it->after)},
                   {"name", cs_service_name(document->arena, document->report->story->language,
                                            it->service)}));
    }
}

/* The recommendation that saves most, whether it is enough and what it makes worse; and what to
 * measure. */
static void say_advice(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_advice_list *advice = document->report->advice;
    if (advice == nullptr || advice->count == 0) {
        if (advice != nullptr && cs_summary_has_harm(summary) && cs_doc_chosen(summary) == 0) {
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, cs_doc_no_advice(summary)));
        }
        return;
    }
    const struct cs_advice *measure = to_measure(advice);
    const char *cost = cs_advice_cost(document->arena, document->cover->language, advice->list);
    if (advice->list[0].saved > 0) {
        struct cs_advice best = advice->list[0];
        const size_t missed = best.missed;
        const char *span = cs_doc_span(document->report, best.before - best.after);
        if (best.lasted) { /* the run cut the outage short */
            span = FILLED(document, CS_T_ADVICE_OR_MORE, {"span", span});
        }
        best.effect = FILLED(
            document, best.is_of_slower_run ? CS_T_ADVICE_FIRST_SLOWER : CS_T_ADVICE_FIRST,
            {"title", best.title}, {"cost", cost}, {"span", span},
            {"name",
             cs_service_name(document->arena, document->report->story->language, best.service)});
        if (best.saves_data) {
            best.effect = FILLED(document, CS_T_ADVICE_SAVES_DATA, {"text", best.effect});
        }
        const char *text = cs_doc_advice_effect(document, &best, missed);
        text = missed > 0 ? text : FILLED(document, CS_T_SENTENCE, {"text", text});
        text = best.unhelped == nullptr
                   ? text
                   : cs_arena_printf(document->arena, "%s %s", text, best.unhelped);
        cs_doc_text(document, CS_INK_PLAIN,
                    !cs_has_side_effects(&best)
                        ? text
                        : cs_arena_printf(document->arena, "%s %s", text, best.side_effects->text));
        say_free_advice(document, advice);
    } else if (advice->list[0].kind == CS_ADVICE_PROCEDURE) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document, CS_T_PROCEDURE_FIRST, {"title", advice->list[0].title},
                           {"effect", advice->list[0].effect}));
        if (summary->course.occasion.configuring != CS_CONFIGURING_PAUSED) {
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_TALE_NO_PAUSE));
        }
    } else if (advice->list[0].kind == CS_ADVICE_NOT_SIMULATED) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document,
                           advice->list[0].is_assessed ? CS_T_ADVICE_FIRST_ASSESSED
                                                       : CS_T_ADVICE_FIRST_UNTRIED,
                           {"title", advice->list[0].title}, {"cost", cost}));
    }
    if (measure != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document, CS_T_ADVICE_FIRST_MEASURE, {"title", measure->title}));
    }
}

static void say_score(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_report *report = document->report;
    const struct cs_targets *targets = summary->services.targets;
    size_t count = report->judgement->expectation_count - targets->expectations;
    bool passed = report->judgement->exit_status == 0;
    bool untested = targets->untested == targets->count;
    if (targets->count > 0 && targets->missed == 0 && (passed || untested)) {
        cs_doc_text(document, untested ? CS_INK_DOUBT : CS_INK_GOOD,
                    FILLED(document, CS_T_SENTENCE, {"text", summary->verdict}));
    }
    if (passed && report->story->is_real) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_FIRST_REAL_PASSED));
    }
    if (passed && count > 0) {
        cs_doc_text(document, summary->tone == CS_INK_GOOD ? CS_INK_GOOD : CS_INK_PLAIN,
                    cs_first_verdict(document, summary));
    }
}

/* A gap, if `document` has grown beyond `count` blocks. */
static void end_paragraph(struct cs_document *document, size_t *count)
{
    if (document->count > *count) {
        cs_doc_gap(document);
    }
    *count = document->count;
}

void cs_first_print(struct cs_paper *paper, const struct cs_report *report, enum cs_first_part part)
{
    const struct cs_summary *summary = cs_summary_make(report);
    struct cs_document document = {
        .arena = report->story->arena, .cover = report->cover, .report = report};
    bool all = part == CS_FIRST_ALL;
    const char *title = cs_doc_title(report);
    size_t count = 0;
    if (all) {
        cs_doc_text(&document, CS_INK_BOLD, title == nullptr ? report->story->begin->what : title);
    }
    say_verdict(&document, summary);
    end_paragraph(&document, &count);
    size_t steps = 0;
    for (size_t i = 0; i < summary->events.count; i++) {
        steps += !summary->events.list[i].is_minor;
    }
    if (all && steps > 1) { /* the explanation has a single one */
        cs_doc_key_events(&document, summary, false);
        end_paragraph(&document, &count);
    }
    cs_doc_services(&document, summary, paper->width);
    say_other_end(&document, summary);
    cs_doc_cautions(&document, summary, true);
    end_paragraph(&document, &count);
    say_score(&document, summary);
    if (all) {
        say_advice(&document, summary);
        if (summary->delays.count == 0 && to_measure(report->advice) == nullptr) {
            cs_doc_largest_assumption(&document, summary);
        }
        cs_doc_text(&document, CS_INK_FAINT, cs_doc_fixed(&document, CS_T_FIRST_MORE));
    }
    cs_screen_print(paper, &document);
}
