/* The changes between the two designs, and the misses that remain after them. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/suite.h"
#include "language/names.h"
#include "reports/failover/report.h"
#include "reports/run/lead/lead.h"
#include "reports/weak_points/summary.h"

enum { MOST_DIFFERENCES = 9, MOST_KINDS = 5 }; /* that the overview names */
enum { FEW_STEPS = 7 }; /* a longer plan has room only for its actions and their costs */

/* ---- The plan ---- */

/* A setting costs only its drawback, so that stands beside it. */
static bool shows_drawback(const struct cs_overview *overview, size_t step)
{
    const struct cs_price *price = &overview->plan->assessment->steps[step].price;
    return price->purchases == 0 && price->work == 0 &&
           overview->plan->assessment->n_steps <= FEW_STEPS;
}

static void add_plan(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_assessment_summary *plan = overview->plan;
    const bool is_long = plan->assessment->n_steps > FEW_STEPS;
    const struct cs_column cost = {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0};
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_ACTION), CS_ALIGN_START, 7},
        is_long
            ? cost
            : (struct cs_column){cs_doc_fixed(document, CS_T_ASSESS_PROTECTS), CS_ALIGN_START, 2},
        cost};
    cs_doc_section(document, "recommendations", CS_T_SUITE_RECOMMEND);
    if (plan->assessment->after.combination->price.text != nullptr) {
        cs_doc_set_more(document,
                        CS_SAID(document, CS_T_SUITE_IN_ALL, {"price", plan->total.cost}));
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - is_long);
    for (size_t i = 0; i < plan->assessment->n_steps; i++) {
        const struct cs_change_row *row = &plan->steps[i];
        cs_doc_add(document, row->title,
                   document->is_screen || is_long ? CS_INK_PLAIN : CS_INK_BOLD, 0);
        if (shows_drawback(overview, i) && row->effect[0] != '\0') {
            cs_doc_set_more(document, cs_arena_printf(document->arena, "(%s)", row->effect));
        }
        if (!is_long) {
            cs_tell_cell(document, row->against);
        }
        cs_tell_cell(document, row->cost);
    }
    if (overview->target_limits.count == 0) { /* no row shows what they gain */
        cs_doc_text(document, CS_INK_PLAIN, plan->headline);
    }
}

static void add_drawbacks(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_ACTION), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_EFFECT), CS_ALIGN_START, 3}};
    cs_doc_section(document, "effects", CS_T_SUITE_EFFECTS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < overview->plan->assessment->n_steps; i++) {
        const struct cs_change_row *row = &overview->plan->steps[i];
        struct cs_text text = {};
        cs_say_sentence(&text, row->reason);
        cs_say_sentence(&text, row->effect);
        cs_tell_cell(document, row->title);
        cs_tell_cell(document, cs_text_keep(document->arena, &text));
    }
    cs_tell_optional(document, CS_INK_PLAIN, overview->plan->harm);
}

/* ---- Differences from an earlier design ---- */

static const char *say_difference(const struct cs_document *words,
                                  const struct cs_campaign_setting *it)
{
    const struct cs_campaign_setting_value *before = &it->values[CS_BEFORE],
                                           *after = &it->values[CS_AFTER];
    const char *values[CS_BOTH] = {cs_say_setting(words, before), cs_say_setting(words, after)};
    const enum cs_fixed_text text = before->form == CS_SETTING_ABSENT
                                        ? (after->form == CS_SETTING_OBJECT ? CS_T_SUITE_IS_ADDED
                                           : after->form == CS_SETTING_LIST ? CS_T_SUITE_ARE_ADDED
                                                                            : CS_T_SUITE_IS_SET)
                                    : after->form == CS_SETTING_ABSENT
                                        ? (before->form == CS_SETTING_OBJECT ? CS_T_SUITE_IS_REMOVED
                                           : before->form == CS_SETTING_LIST
                                               ? CS_T_SUITE_ARE_REMOVED
                                               : CS_T_SUITE_IS_UNSET)
                                        : CS_T_SUITE_IS_CHANGED;
    return CS_SAID(words, text, {"before", values[CS_BEFORE]}, {"after", values[CS_AFTER]});
}

static void add_differences(struct cs_document *document, const struct cs_campaign_settings *all,
                            size_t most)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_PART), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SUITE_CHANGE), CS_ALIGN_START, 3}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < all->count && i < most; i++) {
        cs_tell_cell(document, all->list[i].title);
        cs_tell_cell(document, say_difference(document, &all->list[i]));
    }
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_SUITE_NO_DIFFERENCE));
    } else if (all->count > most) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document,
                            most == MOST_DIFFERENCES && !document->cover->is_short
                                ? CS_T_SUITE_MORE_CHANGES
                                : CS_T_SIZE_MORE_SETTINGS,
                            {"count", cs_doc_number(document, all->count - most)}));
    }
}

void cs_failover_changes(const struct cs_overview *overview)
{
    const struct cs_campaign_settings *differences = overview->report->differences;
    if (differences != nullptr) {
        cs_doc_section(overview->document, "changes", CS_T_SUITE_CHANGED);
        add_differences(overview->document, differences,
                        overview->document->is_screen ? CS_DOC_MOST_LINES : MOST_DIFFERENCES);
    } else if (overview->sides > 1) {
        add_plan(overview);
    }
}

size_t cs_failover_change_lines(const struct cs_overview *overview)
{
    enum { NARROW = 70, WIDE = 110 }; /* letters on a line of the first column */
    const struct cs_campaign_settings *differences = overview->report->differences;
    if (differences != nullptr) {
        return differences->count < MOST_DIFFERENCES ? differences->count : MOST_DIFFERENCES + 1;
    }
    const size_t steps = overview->sides > 1 ? overview->plan->assessment->n_steps : 0;
    size_t lines = 0;
    for (size_t i = 0; i < steps; i++) {
        const struct cs_change_row *row = &overview->plan->steps[i];
        lines += 1 +
                 (strlen(row->title) + (shows_drawback(overview, i) ? strlen(row->effect) : 0)) /
                     (steps > FEW_STEPS ? WIDE : NARROW);
    }
    return lines;
}

void cs_failover_all_changes(const struct cs_overview *overview)
{
    const struct cs_campaign_settings *differences = overview->report->differences;
    if (differences == nullptr && overview->sides > 1) {
        add_drawbacks(overview);
    } else if (differences != nullptr && differences->count > MOST_DIFFERENCES) {
        cs_doc_section(overview->document, "all-changes", CS_T_SUITE_ALL_CHANGED);
        add_differences(overview->document, differences, CS_DOC_MOST_LINES);
    }
}

/* ---- What remains ---- */

/* "faulty update" for "Faulty update (IIS)". */
static const char *kind_of(struct cs_arena *arena, const char *title)
{
    const char *end = strstr(title, " (");
    return cs_title_in_sentence(
        arena, end == nullptr ? title : cs_arena_text(arena, title, (size_t)(end - title)));
}

/* The kinds of the failures that miss a limit, each once. NULL: none does. */
static const char *say_kinds(const struct cs_overview *overview, bool accepted)
{
    const struct cs_document *words = overview->document;
    const struct cs_judged_designs *judged = overview->report->judged;
    const char **kinds = nullptr;
    size_t count = 0;
    for (size_t g = 0; judged != nullptr && g < judged->n_target_limits; g++) {
        const struct cs_limit_verdict *it = &judged->limit_verdicts[CS_AFTER][g];
        for (size_t i = 0;
             (judged->target_limits[g].accepted != nullptr) == accepted && i < it->n_missed_by;
             i++) {
            const char *kind = kind_of(words->arena, it->missed_by[i]);
            if (!cs_is_one_of(kind, kinds, count)) {
                CS_APPEND(words->arena, kinds, count) = kind;
            }
        }
    }
    if (count > MOST_KINDS + 1) {
        kinds[MOST_KINDS] = CS_SAID(words, CS_T_SUITE_MORE_KINDS,
                                    {"count", cs_doc_number(words, count - MOST_KINDS)});
        count = MOST_KINDS + 1;
    }
    return cs_say_series(words, kinds, count, CS_T_AND_LAST);
}

static const char *say_tests_left(const struct cs_overview *overview)
{
    const struct cs_document *words = overview->document;
    bool *missed = CS_NEW_ARRAY(words->arena, bool, overview->tests.count + 1);
    size_t count = 0;
    for (size_t i = 0; i < overview->tests.count; i++) {
        const struct cs_result_cell *cell = &overview->tests.list[i].cells[overview->sides - 1];
        missed[i + 1] = cell->result == CS_TARGET_MISSED && !cell->is_accepted;
        count += missed[i + 1];
    }
    return count == 0 ? nullptr
                      : CS_SAID(words, CS_T_SUITE_TESTS_LEFT,
                                {"tests", cs_tests_named(words, missed, overview->tests.count)},
                                {"count", cs_doc_number(words, count)});
}

/* A main test may have a long outage that no target covers. NULL: none has. */
static const char *say_unjudged(const struct cs_overview *overview)
{
    const struct cs_document *words = overview->document;
    const struct cs_result_cell *longest = nullptr;
    const struct cs_reported_test *test = nullptr;
    for (size_t i = 0; overview->target_limits.count > 0 && i < overview->tests.count; i++) {
        const struct cs_result_cell *cell = &overview->tests.list[i].cells[overview->sides - 1];
        if (overview->report->runs[i]->is_main && cell->result == CS_TARGET_NONE &&
            cell->length < CS_TIME_MAX &&
            cell->length > (longest == nullptr ? 0 : longest->length)) {
            longest = cell;
            test = overview->report->runs[i];
        }
    }
    return test == nullptr
               ? nullptr
               : CS_SAID(words, CS_T_SUITE_UNJUDGED, {"tests", cs_test_named(words, test)},
                         {"span", longest->figure});
}

static void say_accepted(const struct cs_overview *overview, struct cs_text *out)
{
    const struct cs_judged_designs *judged = overview->report->judged;
    const char **reasons = nullptr;
    size_t count = 0;
    for (size_t g = 0; judged != nullptr && g < judged->n_target_limits; g++) {
        const char *reason = judged->target_limits[g].accepted;
        if (reason != nullptr && judged->limit_verdicts[CS_AFTER][g].result == CS_TARGET_MISSED) {
            reason = CS_SAID(overview->document, CS_T_SUITE_QUOTED, {"text", reason});
            if (!cs_is_one_of(reason, reasons, count)) {
                CS_APPEND(overview->document->arena, reasons, count) = reason;
            }
        }
    }
    const char *kinds = say_kinds(overview, true);
    if (kinds != nullptr) {
        cs_say_sentence(out,
                        CS_SAID(overview->document, CS_T_SUITE_KINDS_ACCEPTED, {"names", kinds}));
    }
    if (count > 0) {
        cs_say_sentence(out, CS_SAID(overview->document, CS_T_SUITE_REASONS,
                                     {"count", cs_doc_number(overview->document, count)},
                                     {"names", cs_say_series(overview->document, reasons, count,
                                                             CS_T_AND_LAST)}));
    }
}

/* Of the limits for availability that stay missed. */
static void say_causes(const struct cs_overview *overview, struct cs_text *out)
{
    const struct cs_judged_designs *judged = overview->report->judged;
    for (size_t g = 0; overview->plan != nullptr && g < judged->n_target_limits; g++) {
        if (judged->target_limits[g].kind == CS_LIMIT_AVAILABILITY &&
            !cs_is_likely_met(&judged->limit_verdicts[CS_AFTER][g])) {
            cs_say_sentence(out,
                            cs_say_causes_left(overview->plan, judged->target_limits[g].subject));
        }
    }
}

/* Why the plan goes no further. */
static void say_why_left(const struct cs_overview *overview, struct cs_text *out)
{
    const struct cs_document *words = overview->document;
    const struct cs_assessment_summary *plan = overview->plan;
    const struct cs_combination *unlimited = plan->assessment->unlimited.combination;
    const char *held_back = cs_say_held_back(plan);
    if (unlimited == nullptr) {
        cs_say_sentence(out,
                        held_back != nullptr ? held_back : cs_doc_fixed(words, CS_T_SUITE_NO_CURE));
    } else {
        cs_say_sentence(out, CS_SAID(words, CS_T_SUITE_WITH_MORE_MONEY,
                                     {"budget", cs_say_amount(words, plan->assessment->budget)},
                                     {"cost", cs_say_price(words, &unlimited->price)}));
    }
    cs_say_sentence(out, plan->excluded);
}

void cs_failover_remains(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const char *kinds = say_kinds(overview, false);
    struct cs_text text = {};
    if (kinds != nullptr) {
        cs_say_sentence(&text, CS_SAID(document, CS_T_SUITE_KINDS_LEFT, {"names", kinds}));
    }
    cs_say_sentence(&text,
                    overview->report->judged == nullptr ? nullptr : say_tests_left(overview));
    say_causes(overview, &text);
    if (text.length > 0 && overview->plan != nullptr) {
        say_why_left(overview, &text);
    }
    say_accepted(overview, &text);
    cs_say_sentence(&text, overview->plan == nullptr ? nullptr : overview->plan->operators);
    for (const struct cs_result_row *row = overview->target_limits.list;
         row < overview->target_limits.list + overview->target_limits.count; row++) {
        if (row->cells[overview->sides - 1].result == CS_TARGET_UNDECIDED) {
            cs_say_sentence(&text, CS_SAID(document, CS_T_SUITE_IS_OPEN, {"title", row->title}));
        }
    }
    cs_say_sentence(&text, cs_limits_only_some_types(overview)
                               ? cs_doc_fixed(document, CS_T_SUITE_OTHER_TYPES)
                               : nullptr);
    cs_say_sentence(&text, say_unjudged(overview));
    if (text.length > 0) {
        cs_doc_section(document, "remains", CS_T_SUITE_REMAINS);
        cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
    }
}
