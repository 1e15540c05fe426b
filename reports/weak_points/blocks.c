/* What --details and reports both have: a finding in full, missed targets, the method. */
#include <inttypes.h>
#include <string.h>

#include "language/english/advice.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/weak_points.h"
#include "language/folders.h"
#include "language/numbers.h"
#include "language/screen.h"
#include "reports/weak_points/layout.h"

struct cs_weak_layout cs_weak_layout_new(const struct cs_weak_summary *summary,
                                         const struct cs_paper *paper)
{
    struct cs_arena *arena = summary->words.arena;
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    struct cs_cover *plain = CS_NEW(arena, struct cs_cover);
    plain->language = summary->words.language;
    document->arena = arena;
    document->cover = summary->report->cover != nullptr ? summary->report->cover : plain;
    document->title = paper == nullptr ? summary->title : nullptr;
    return (struct cs_weak_layout){document, summary, paper};
}

void cs_weak_add_text(const struct cs_weak_layout *layout, enum cs_ink ink, const char *text)
{
    if (text != nullptr && text[0] != '\0') {
        cs_doc_text(layout->document, ink, text);
    }
}

void cs_weak_add_verdict(const struct cs_weak_layout *layout)
{
    static const enum cs_ink inks[] = {[CS_TARGET_NONE] = CS_INK_PLAIN,
                                       [CS_TARGET_MET] = CS_INK_GOOD,
                                       [CS_TARGET_MISSED] = CS_INK_BAD,
                                       [CS_TARGET_UNDECIDED] = CS_INK_DOUBT};
    cs_weak_add_text(layout, CS_INK_BAD,
                     layout->paper == nullptr ? layout->summary->fails_check : nullptr);
    cs_weak_add_text(layout, CS_INK_BAD, layout->summary->always_out);
    cs_doc_text(layout->document, inks[layout->summary->points->verdict], layout->summary->targets);
    cs_weak_add_text(layout, CS_INK_DOUBT, layout->summary->common_causes);
    cs_weak_add_text(layout, CS_INK_DOUBT, layout->summary->data_at_risk);
}

static void add_command(const struct cs_weak_layout *layout, const char *command)
{
    struct cs_arena *arena = layout->document->arena;
    struct cs_text typed = {0};
    if (layout->paper == nullptr) {
        cs_doc_command(layout->document, cs_command_without_folders(arena, command));
        return;
    }
    cs_screen_as_typed(&typed, layout->paper, command);
    cs_doc_command(layout->document, cs_text_keep(arena, &typed));
}

/* ---- A finding ---- */

struct fact {
    enum cs_fixed_text label;
    const char *text; /* NULL or "": there is none */
};

/* A table on a terminal. Reports have a paragraph below `lead`, which takes half the pages. */
static void add_facts(const struct cs_weak_layout *layout, const char *lead,
                      const struct fact *facts, size_t count)
{
    struct cs_document *document = layout->document;
    struct cs_text rest = {0};
    for (size_t i = 0; i < count; i++) {
        const char *text = facts[i].text;
        if (layout->paper != nullptr) {
            cs_doc_fact(document, facts[i].label, text);
        } else if (text != nullptr && text[0] != '\0') {
            size_t length = strlen(text);
            cs_text_puts(&rest, rest.length == 0 ? "" : " ");
            CS_FILL(
                &rest, document->cover->language, CS_T_WEAK_FACT,
                {"label", cs_doc_fixed(document, facts[i].label)},
                {"text", cs_arena_text(document->arena, text, length - (text[length - 1] == '.'))});
        }
    }
    if (layout->paper == nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, lead);
        cs_weak_add_text(layout, CS_INK_FAINT, rest.bytes);
    }
    cs_text_free(&rest);
}

static const char *say_frequency(const struct cs_weak_words *words, const struct cs_weak_row *row)
{
    double outages = row->finding->outages_per_year;
    return cs_weak_is_sometimes(row->finding)
               ? CS_WEAK_SAY(words, CS_T_WEAK_ONLY_SOME, {"frequency", row->frequency},
                             {"often", cs_weak_frequency(words, outages)})
               : row->frequency;
}

static void add_effects(const struct cs_weak_layout *layout, const struct cs_weak_row *row)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_words *words = &layout->summary->words;
    const char *outages = cs_weak_join(words, row->services, row->n_services, row->n_services,
                                       ". ");
    enum cs_fixed_text yearly = row->finding->n_steps == 2 ? CS_T_WEAK_YEARLY_BOTH
                                                           : CS_T_WEAK_YEARLY;
    yearly = row->downtime == nullptr ? CS_T_WEAK_YEARLY_ENDLESS : yearly;
    const struct cs_placement *placement = row->finding->placement;
    const struct fact facts[] = {
        {CS_T_WEAK_UNAVAILABLE,
         layout->paper == nullptr && row->rescue == nullptr ? outages : nullptr},
        {CS_T_WHEN, placement == nullptr ? nullptr : placement->condition},
        {CS_T_WEAK_COMPARED, row->alone},
        {CS_T_WEAK_TIMING, row->timing},
        {CS_T_WEAK_ENDS, row->ending},
        {CS_T_TARGET, row->target},
        {CS_T_WEAK_FREQUENCY,
         CS_WEAK_SAY(words, row->frequency == nullptr ? CS_T_WEAK_YEARLY_UNKNOWN : yearly,
                     {"frequency", say_frequency(words, row)}, {"span", row->downtime})},
        {CS_T_WEAK_INCLUDES, row->includes}};

    if (layout->paper != nullptr) {
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_WEAK_REASON, row->finding->reason);
        cs_doc_fact(document, CS_T_WEAK_WORST, row->finding->n_steps == 1 ? row->brief : nullptr);
        for (size_t i = 0; row->rescue == nullptr && i < row->n_services; i++) {
            cs_doc_add(document, i == 0 ? cs_doc_fixed(document, CS_T_WEAK_IN_REPLAY) : "",
                       CS_INK_FAINT, 0);
            cs_doc_add(document, row->services[i], CS_INK_PLAIN, 0);
        }
    }
    add_facts(layout, cs_arena_printf(words->arena, "%s %s", row->impact, row->finding->reason),
              facts, CS_LEN(facts));
}

static void add_advice(const struct cs_weak_layout *layout, const struct cs_weak_row *row)
{
    struct cs_document *document = layout->document;
    const char *forbidden = row->finding->forbidden;
    const struct cs_advice none = {
        .title = forbidden == nullptr ? cs_doc_fixed(document, CS_T_WEAK_NO_CHANGE)
                                      : CS_WEAK_SAY(&layout->summary->words,
                                                    CS_T_WEAK_ONLY_FORBIDDEN, {"list", forbidden}),
        .option = ""};
    const struct cs_advice *advice = row->advice != nullptr ? row->advice : &none;
    const struct fact facts[] = {
        {CS_T_ADVICE_EFFECT, advice->effect},
        {CS_T_PRICE, advice->price},
        {CS_T_WEAK_SIDE_EFFECTS, cs_weak_side_effects(advice)},
        {CS_T_ADVICE_DRAWBACK, advice->drawback},
        {CS_T_WEAK_ALSO, row->alert == nullptr ? nullptr : row->alert->title}};
    if (layout->paper != nullptr) {
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_WEAK_CHANGE, advice->title);
    }
    add_facts(layout,
              CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_FACT,
                          {"label", cs_doc_fixed(document, CS_T_WEAK_CHANGE)},
                          {"text", advice->title}),
              facts, CS_LEN(facts));
    cs_doc_advice_option(document, advice);
}

void cs_weak_add_finding(const struct cs_weak_layout *layout, const struct cs_weak_row *row)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_finding *finding = row->finding;
    cs_doc_heading(document, row->number[0] == '\0'
                                 ? row->label
                                 : CS_WEAK_SAY(&layout->summary->words, CS_T_NUMBERED,
                                               {"number", row->number}, {"title", row->label}));
    if (finding->is_new || finding->is_worse || finding->is_better) {
        enum cs_fixed_text change = finding->is_worse ? CS_T_WEAK_IS_WORSE : CS_T_WEAK_IS_BETTER;
        cs_doc_set_more(document,
                        cs_doc_fixed(document, finding->is_new ? CS_T_WEAK_IS_NEW : change));
    }
    add_effects(layout, row);
    add_command(layout, row->rescue != nullptr ? row->rescue : row->replay);
    for (size_t i = 1; i < row->n_lines; i++) {
        const struct cs_weak_line *line = &row->lines[i];
        if (line->is_named && line->missed && strcmp(line->replay, row->replay) != 0) {
            cs_doc_text(document, CS_INK_FAINT,
                        CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_WORST_FOR,
                                    {"service", line->service}));
            add_command(layout, line->replay);
        }
    }
    if (finding->advice != nullptr) {
        add_advice(layout, row);
    }
}

/* ---- Targets ---- */

static void add_miss(const struct cs_weak_layout *layout, const struct cs_weak_failure *failure)
{
    const struct cs_weak_words *words = &layout->summary->words;
    const struct cs_weak_outage *first = nullptr;
    size_t count = 0;
    for (size_t place = 0; place < failure->n_outages; place++) {
        const struct cs_weak_outage *it = &failure->outages[place];
        const struct cs_weak_outage *same = failure->outages;
        while (same < it && (!same->missed || same->service->subject != it->service->subject)) {
            same++;
        }
        if (it->missed && same == it && count++ == 0) {
            first = it;
        }
    }
    if (first == nullptr) {
        return;
    }
    const char *name = cs_weak_affected(words, first->service, first->servers);
    cs_doc_add(layout->document, cs_weak_failure_label(words, failure), CS_INK_PLAIN, 0);
    cs_doc_add(layout->document,
               count == 1 ? name
                          : CS_WEAK_SAY(words, CS_T_LIST_AND_MORE, {"list", name},
                                        {"count", cs_say_whole(words->arena, count - 1)}),
               CS_INK_PLAIN, 0);
    cs_doc_add(layout->document, cs_weak_worst(words, first), CS_INK_BOLD, 0);
    cs_doc_add(layout->document, cs_weak_span(words, first->limit), CS_INK_PLAIN, 0);
}

void cs_weak_add_missed(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_points *points = layout->summary->points;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_WEAK_OUTAGE), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_WEAK_ALLOWED), CS_ALIGN_END, 0}};
    if (points->n_missed == 0) {
        return;
    }
    cs_doc_section(document, "targets", CS_T_WEAK_MISSED_TARGETS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < points->n_failures; i++) {
        if (cs_weak_is_judged(&points->failures[i])) {
            add_miss(layout, &points->failures[i]);
        }
    }
}

/* ---- The method ---- */

void cs_weak_add_method(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_weak_words *words = &summary->words;
    const struct cs_weak_points *points = summary->points;
    struct cs_arena *arena = words->arena;
    bool is_for_specialists = layout->paper != nullptr || document->cover->is_full;
    const char *const items[] = {
        summary->partial,
        CS_WEAK_SAY(words,
                    points->is_single_only ? CS_T_WEAK_METHOD_SINGLE : CS_T_WEAK_METHOD_PAIRS,
                    {"count", cs_say_whole(arena, points->simulated.failures)},
                    {"pairs", cs_say_whole(arena, points->simulated.pairs)},
                    {"runs", cs_say_whole(arena, points->simulated.runs)}),
        points->simulated.skips_nodes && !points->is_single_only
            ? cs_doc_fixed(document, CS_T_WEAK_METHOD_NODES)
            : nullptr,
        points->simulated.represented == 0
            ? nullptr
            : CS_WEAK_SAY(words, CS_T_WEAK_METHOD_CLASS,
                          {"count", cs_say_whole(arena, points->simulated.represented)}),
        points->simulated.placed == 0 ? nullptr
                                      : summary->words.language->texts[CS_T_WEAK_METHOD_PLACEMENTS],
        is_for_specialists ? cs_doc_fixed(document, CS_T_WEAK_METHOD_ROWS) : nullptr,
        is_for_specialists ? cs_doc_fixed(document, CS_T_WEAK_METHOD_RANK) : nullptr,
        layout->paper != nullptr ? points->operators : nullptr,
        cs_doc_fixed(document, CS_T_WEAK_METHOD_RATES),
        is_for_specialists ? cs_doc_fixed(document, CS_T_WEAK_METHOD_REPLAY) : nullptr,
        cs_doc_fixed(document, CS_T_WEAK_METHOD_SEED),
        is_for_specialists ? CS_WEAK_SAY(words, CS_T_WEAK_METHOD_SEED_IS,
                                         {"seed", cs_arena_printf(arena, "%" PRIu64, points->seed)})
                           : nullptr,
        points->n_targets == 0 ? nullptr : cs_doc_fixed(document, CS_T_WEAK_METHOD_TARGETS),
        layout->paper != nullptr ? summary->left_out : nullptr}; /* a report has it on page one */
    cs_doc_section(document, "method", CS_T_WEAK_METHOD);
    cs_doc_list(document);
    for (size_t i = 0; i < CS_LEN(items); i++) {
        if (items[i] != nullptr) {
            cs_doc_add(document, items[i], CS_INK_PLAIN, 0);
        }
    }
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_WEAK_REPEAT));
    add_command(layout, summary->report->command);
}
