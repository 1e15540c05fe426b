/* Findings and their recommendations as tables. A terminal has fewer columns. */
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "language/english/weak_points.h"
#include "reports/weak_points/layout.h"

enum column { NUMBER, TITLE, OUTAGE, PERIOD, DOWNTIME, COLUMNS };

static bool has_column(const struct cs_weak_layout *layout, size_t column)
{
    return layout->paper == nullptr || column != PERIOD;
}

static void begin_table(const struct cs_weak_layout *layout, const char *caption)
{
    static const enum cs_fixed_text titles[COLUMNS] = {CS_T_NUMBER_COLUMN, CS_T_FAILURE,
                                                       CS_T_WEAK_OUTAGE, CS_T_FRONT_ONCE_IN,
                                                       CS_T_DOWNTIME_PER_YEAR};
    static const unsigned weights[COLUMNS] = {[TITLE] = 8, [OUTAGE] = 7};
    struct cs_column columns[COLUMNS];
    size_t count = 0;
    for (size_t i = 0; i < COLUMNS; i++) {
        if (has_column(layout, i)) {
            /* On a terminal the titles share a line with that of the first list. */
            columns[count++] = (struct cs_column){
                layout->paper == nullptr ? cs_doc_fixed(layout->document, titles[i]) : "",
                weights[i] > 0 || (i == NUMBER && layout->paper == nullptr) ? CS_ALIGN_START
                                                                            : CS_ALIGN_END,
                weights[i]};
        }
    }
    cs_doc_table(layout->document, caption, columns, count);
}

static void add_line(const struct cs_weak_layout *layout, const struct cs_weak_row *row,
                     const struct cs_weak_line *line)
{
    bool is_first = line == row->merged;
    enum cs_fixed_text unknown = row->period == nullptr ? CS_T_WEAK_NO_RATE : CS_T_IS_UNKNOWN;
    const char *const cells[COLUMNS] = {
        is_first ? row->number : "", is_first ? row->label : "",
        line->missed && layout->paper == nullptr
            ? CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_MARK_MISSED, {"outage", line->brief})
            : line->brief,
        is_first && row->period != nullptr ? row->period : "",
        line->downtime != nullptr ? line->downtime : cs_doc_fixed(layout->document, unknown)};
    for (size_t i = 0; i < COLUMNS; i++) {
        if (has_column(layout, i)) {
            bool is_red = i == OUTAGE && line->missed && layout->paper != nullptr;
            cs_doc_add(layout->document, cells[i], is_red ? CS_INK_BAD : CS_INK_PLAIN, 0);
        }
    }
}

static void add_row(const struct cs_weak_layout *layout, const struct cs_weak_row *row)
{
    for (size_t i = 0; i < row->n_merged; i++) {
        add_line(layout, row, &row->merged[i]);
    }
}

/* Lists share a table, so that their columns line up. Each begins with a row for its title. */
static void add_lists(const struct cs_weak_layout *layout, const struct cs_weak_list *const *lists,
                      size_t count)
{
    struct cs_document *document = layout->document;
    bool needs_titles = layout->paper != nullptr;
    begin_table(layout, nullptr);
    for (size_t i = 0; i < count; i++) {
        const struct cs_weak_list *list = lists[i];
        bool has_titles = needs_titles && list->count > 0;
        const char *const cells[COLUMNS] = {
            "",
            CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_LIST_TITLE, {"title", list->title},
                        {"count", list->extent}),
            has_titles ? cs_doc_fixed(document, CS_T_WEAK_OUTAGE) : "", "",
            has_titles ? cs_doc_fixed(document, CS_T_PER_YEAR) : ""};
        needs_titles = needs_titles && !has_titles;
        for (size_t k = 0; k < COLUMNS; k++) {
            if (has_column(layout, k)) {
                cs_doc_add(document, cells[k], cells[k][0] == '\0' ? CS_INK_PLAIN : CS_INK_BOLD, 0);
            }
        }
        for (size_t k = 0; k < list->n_shown; k++) {
            add_row(layout, list->shown[k]);
        }
    }
}

void cs_weak_add_first_rows(const struct cs_weak_layout *layout)
{
    const struct cs_weak_list *all = layout->summary->lists;
    const struct cs_weak_list *const lists[] = {&all[CS_WEAK_SINGLE], &all[CS_WEAK_PAIR],
                                                &all[CS_WEAK_LATENT]};
    bool only_singles = layout->paper == nullptr && layout->summary->points->is_single_only;
    add_lists(layout, lists, only_singles ? 1 : CS_LEN(lists));
}

void cs_weak_add_differences(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_weak_list *lists[] = {&summary->added, &summary->worse, &summary->gone,
                                          &summary->better};
    size_t count = 0;
    for (size_t i = 0; i < CS_LEN(lists); i++) {
        if (lists[i]->count > 0) {
            lists[count++] = lists[i];
        }
    }
    if (count > 0) {
        add_lists(layout, lists, count);
    }
}

void cs_weak_add_table(const struct cs_weak_layout *layout, const struct cs_weak_list *list,
                       const char *caption)
{
    begin_table(layout, caption);
    for (size_t i = 0; i < list->count; i++) {
        add_row(layout, list->rows[i]);
    }
}

/* A screen has no column for the effect, so the change is followed by what speaks against it. */
static const char *say_briefly(const struct cs_weak_words *words,
                               const struct cs_weak_change *change)
{
    const struct cs_advice *it = change->advice;
    const char *const *texts = words->language->texts;
    const char *worse = it->kind == CS_ADVICE_NOT_SIMULATED ? texts[CS_T_WEAK_NOT_TRIED]
                        : cs_has_side_effects(it)           ? it->side_effects->text
                                                            : nullptr;
    const char *text = change->what;
    if (worse != nullptr) {
        text = cs_arena_printf(words->arena, "%s. %s", text, worse);
    }
    return it->worst == nullptr || !it->worst->missed
               ? text
               : cs_arena_printf(words->arena, "%s%s %s", text, worse == nullptr ? "." : "",
                                 texts[CS_T_WEAK_STAYS_MISSED]);
}

void cs_weak_add_changes(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_WEAK_HELPS), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_WEAK_CHANGE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_EFFECT), CS_ALIGN_START, 5}};
    cs_doc_section(document, "advice", CS_T_RECOMMENDATIONS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - document->is_screen);
    for (size_t i = 0; i < summary->n_changes; i++) {
        const struct cs_weak_change *change = &summary->changes[i];
        const struct cs_advice *it = change->advice;
        cs_doc_add(document, change->numbers, CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   document->is_screen ? say_briefly(&summary->words, change) : change->what,
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_advice_cost(document->arena, summary->words.language, it),
                   CS_INK_PLAIN, 0);
        if (!document->is_screen) {
            cs_doc_add(document,
                       cs_arena_printf(document->arena, "%s. %s", it->effect,
                                       cs_advice_drawbacks(document->arena, it)),
                       CS_INK_PLAIN, 0);
        }
    }
    cs_doc_drop_titled_if_empty(document);
    cs_weak_add_text(layout, CS_INK_PLAIN, summary->no_changes);
}
