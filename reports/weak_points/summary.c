/* Selects the summary of weak points: the verdict, the first rows of each list, what to change. */
#include "reports/weak_points/summary.h"

#include <string.h>

#include "reports/language/numbers.h"
#include "reports/story/folders.h"

/* The summary has the first row of each list, and more while their table stays within so many
 * lines at 80 columns. A comparison needs that room for its own rows. */
enum { TABLE_LINES = 9, TITLE_COLUMNS = 36, OUTAGE_COLUMNS = 24 };
enum { MOST_DIFFERENCES = 3, MOST_NAMED = 4, MOST_LEFT_OUT = 3 };

static const char *fixed(const struct cs_weak_summary *summary, enum cs_fixed_text text)
{
    return summary->words.language->texts[text];
}

static const char *whole(const struct cs_weak_summary *summary, uint64_t number)
{
    return cs_say_whole(summary->words.arena, number);
}

bool cs_weak_is_judged(const struct cs_weak_failure *failure)
{
    return !failure->planned && failure->stands_for > 0;
}

/* ---- Lists ---- */

static struct cs_weak_list list_new(const struct cs_weak_summary *summary, const char *id,
                                    enum cs_fixed_text title, size_t room)
{
    return (struct cs_weak_list){
        .id = id,
        .title = fixed(summary, title),
        .rows = CS_NEW_ARRAY(summary->words.arena, const struct cs_weak_row *, room + 1)};
}

static void list_end(const struct cs_weak_summary *summary, struct cs_weak_list *list, size_t most,
                     enum cs_fixed_text if_empty)
{
    list->n_shown = list->count < most ? list->count : most;
    list->extent = whole(summary, list->count);
    if (list->count == 0) {
        list->extent = fixed(summary, if_empty);
    } else if (list->n_shown < list->count) {
        list->extent = CS_WEAK_SAY(&summary->words, CS_T_WEAK_SOME_OF,
                                   {"count", whole(summary, list->n_shown)}, {"all", list->extent});
    }
}

static size_t lines_of(const struct cs_weak_row *row)
{
    size_t title = (cs_paper_columns(row->label) + TITLE_COLUMNS - 1) / TITLE_COLUMNS;
    size_t outage = (cs_paper_columns(row->brief) + OUTAGE_COLUMNS - 1) / OUTAGE_COLUMNS;
    return title > outage ? title : outage;
}

static void choose_shown(const struct cs_weak_summary *summary, size_t shown[CS_WEAK_KINDS])
{
    static const enum cs_weak_kind turns[] = {
        CS_WEAK_SINGLE, CS_WEAK_PAIR,   CS_WEAK_LATENT, CS_WEAK_SINGLE, CS_WEAK_SINGLE,
        CS_WEAK_PAIR,   CS_WEAK_LATENT, CS_WEAK_SINGLE, CS_WEAK_SINGLE, CS_WEAK_PAIR};
    size_t room = summary->points->against == NULL ? TABLE_LINES : 0;
    size_t lines = 0;
    for (size_t i = 0; i < CS_LEN(turns); i++) {
        const struct cs_weak_list *list = &summary->lists[turns[i]];
        size_t *count = &shown[turns[i]];
        if (*count < list->count && (*count == 0 || lines + lines_of(list->rows[*count]) <= room)) {
            lines += lines_of(list->rows[(*count)++]);
        }
    }
}

static void select_lists(struct cs_weak_summary *summary)
{
    static const enum cs_fixed_text texts[CS_WEAK_KINDS][2] = {
        {CS_T_WEAK_SINGLES, CS_T_WEAK_SINGLES_ARE},
        {CS_T_WEAK_PAIRS, CS_T_WEAK_PAIRS_ARE},
        {CS_T_WEAK_LATENTS, CS_T_WEAK_LATENTS_ARE}};
    const struct cs_weak_points *points = summary->points;
    enum cs_fixed_text no_pairs = points->is_partial ? CS_T_WEAK_NONE_YET : CS_T_WEAK_NONE;
    size_t shown[CS_WEAK_KINDS] = {0};
    no_pairs = points->is_single_only ? CS_T_WEAK_NOT_SIMULATED : no_pairs;
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        struct cs_weak_list *list = &summary->lists[kind];
        *list = list_new(summary, cs_weak_kind_names[kind], texts[kind][0], points->n_findings);
        list->meaning = fixed(summary, texts[kind][1]);
        for (size_t i = 0; i < points->n_findings; i++) {
            if (points->findings[i].kind == kind) {
                list->rows[list->count++] = &summary->rows[i];
            }
        }
    }
    choose_shown(summary, shown);
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        list_end(summary, &summary->lists[kind], shown[kind],
                 kind == CS_WEAK_SINGLE ? CS_T_WEAK_NONE : no_pairs);
    }
}

/* ---- Against an earlier design ---- */

static const char *say_count(const struct cs_weak_summary *summary, size_t count,
                             const enum cs_fixed_text texts[3])
{
    return CS_WEAK_SAY(&summary->words, texts[count < 2 ? count : 2],
                       {"count", whole(summary, count)});
}

static void select_differences(struct cs_weak_summary *summary)
{
    static const enum cs_fixed_text are_gone[] = {CS_T_WEAK_ARE_GONE_NONE, CS_T_WEAK_ARE_GONE_ONE,
                                                  CS_T_WEAK_ARE_GONE};
    static const enum cs_fixed_text are_new[] = {CS_T_WEAK_ARE_NEW_NONE, CS_T_WEAK_ARE_NEW_ONE,
                                                 CS_T_WEAK_ARE_NEW};
    const struct cs_weak_points *points = summary->points, *earlier = points->against;
    struct cs_weak_list *added = &summary->added, *gone = &summary->gone;
    *added = list_new(summary, "new", CS_T_WEAK_NEW, points->n_findings);
    *gone = list_new(summary, "gone", CS_T_WEAK_GONE, earlier->n_findings);
    for (size_t i = 0; i < points->n_findings; i++) {
        if (points->findings[i].is_new) {
            added->rows[added->count++] = &summary->rows[i];
        }
    }
    for (size_t i = 0; i < earlier->n_findings; i++) {
        if (earlier->findings[i].is_gone) {
            struct cs_weak_row *row = CS_NEW(summary->words.arena, struct cs_weak_row);
            *row = cs_weak_row_make(&summary->words, earlier, summary->report->against_options,
                                    &earlier->findings[i]);
            row->number = ""; /* --show would take it for one of this design */
            gone->rows[gone->count++] = row;
        }
    }
    list_end(summary, added, MOST_DIFFERENCES, CS_T_WEAK_NONE);
    list_end(summary, gone, MOST_DIFFERENCES, CS_T_WEAK_NONE);
    summary->against = CS_WEAK_SAY(&summary->words,
                                   added->count + gone->count > 0 ? CS_T_WEAK_AGAINST
                                                                  : CS_T_WEAK_AGAINST_SAME,
                                   {"design", cs_file_name(earlier->file)},
                                   {"gone", say_count(summary, gone->count, are_gone)},
                                   {"new", say_count(summary, added->count, are_new)});
}

/* ---- What to change ---- */

static bool is_same_change(const struct cs_advice *a, const struct cs_advice *b)
{
    return a != NULL && strcmp(a->title, b->title) == 0 && strcmp(a->option, b->option) == 0;
}

static void add_change(struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    if (row->advice == NULL || summary->n_changes == CS_WEAK_MOST_CHANGES) {
        return;
    }
    for (size_t i = 0; i < summary->n_changes; i++) {
        if (is_same_change(summary->changes[i].advice, row->advice)) {
            return;
        }
    }
    const struct cs_weak_words *words = &summary->words;
    const char **numbers = CS_NEW_ARRAY(words->arena, const char *, summary->points->n_findings);
    size_t count = 0;
    numbers[count++] = row->number; /* the effect is that on the first */
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        if (&summary->rows[i] != row && is_same_change(summary->rows[i].advice, row->advice)) {
            numbers[count++] = summary->rows[i].number;
        }
    }
    const char *list = cs_weak_join(words, numbers, count, MOST_NAMED, ", ");
    summary->changes[summary->n_changes++] = (struct cs_weak_change){
        row->advice, row, list,
        CS_WEAK_SAY(words, CS_T_WEAK_CHANGE_FOR, {"numbers", list}, {"title", row->advice->title})};
}

/* Single failures are far more frequent than pairs, so they get all places but the last. */
static void select_changes(struct cs_weak_summary *summary)
{
    const struct cs_weak_list *singles = &summary->lists[CS_WEAK_SINGLE];
    bool were_tried = false;
    for (size_t i = 0; i < singles->n_shown && summary->n_changes + 1 < CS_WEAK_MOST_CHANGES; i++) {
        add_change(summary, singles->rows[i]);
    }
    for (size_t place = 0; place < TABLE_LINES; place++) {
        for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
            const struct cs_weak_list *list = &summary->lists[kind];
            if (place < list->n_shown) {
                were_tried = were_tried || list->rows[place]->finding->advice != NULL;
                add_change(summary, list->rows[place]);
            }
        }
    }
    if (were_tried && summary->n_changes == 0) {
        summary->no_changes = fixed(summary, CS_T_WEAK_NO_CHANGES);
    }
}

/* ---- The verdict ---- */

static void select_headline(struct cs_weak_summary *summary)
{
    const struct cs_weak_words *words = &summary->words;
    summary->headline = fixed(summary, CS_T_WEAK_NO_SINGLE);
    if (summary->points->n_findings == 0) {
        bool has_all = !summary->points->is_partial && !summary->points->is_single_only;
        summary->sentence = has_all ? fixed(summary, CS_T_WEAK_NO_FINDING) : "";
        return;
    }
    const struct cs_weak_finding *worst = summary->rows[0].finding;
    summary->sentence = cs_arena_printf(words->arena, "%s %s", summary->rows[0].impact,
                                        worst->reason);
    if (worst->kind == CS_WEAK_SINGLE) {
        summary->headline = CS_WEAK_SAY(words, CS_T_WEAK_WORST_SINGLE, {"title", worst->title});
        return;
    }
    const char *lead = CS_WEAK_SAY(
        words, worst->kind == CS_WEAK_PAIR ? CS_T_WEAK_WORST_PAIR : CS_T_WEAK_WORST_LATENT,
        {"title", worst->title});
    summary->sentence = cs_arena_printf(words->arena, "%s %s", lead, summary->sentence);
}

static void select_targets(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    size_t judged = points->simulated.failures + points->simulated.represented;
    const char **numbers = CS_NEW_ARRAY(summary->words.arena, const char *, points->n_findings + 1);
    size_t count = 0;
    for (size_t i = 0; i < points->n_findings; i++) {
        if (points->findings[i].missed) {
            numbers[count++] = summary->rows[i].number;
        }
    }
    enum cs_fixed_text text = CS_T_WEAK_NO_TARGETS;
    if (points->n_missed > 0) {
        summary->verdict = CS_WEAK_TARGETS_MISSED;
        text = CS_T_WEAK_TARGETS_MISSED;
    } else if (points->n_targets > 0) {
        summary->verdict = CS_WEAK_TARGETS_MET;
        text = CS_T_WEAK_TARGETS_MET;
    }
    summary->targets = CS_WEAK_SAY(
        &summary->words, text, {"count", whole(summary, points->n_missed)},
        {"all", whole(summary, judged)},
        {"numbers", cs_weak_join(&summary->words, numbers, count, MOST_NAMED, ", ")});
}

static void select_always_out(struct cs_weak_summary *summary)
{
    const struct cs_weak_words *words = &summary->words;
    const struct cs_weak_points *points = summary->points;
    const char **names = CS_NEW_ARRAY(words->arena, const char *, points->n_services + 1);
    size_t count = 0;
    for (size_t i = 0; i < points->n_services; i++) {
        if (points->services[i].is_always_out) {
            names[count++] = points->services[i].name;
        }
    }
    if (count > 0) {
        summary->always_out = CS_WEAK_SAY(
            words, CS_T_WEAK_ALWAYS_OUT,
            {"list", cs_weak_join(words, names, count, MOST_NAMED, "; ")});
    }
}

static void select_basis(struct cs_weak_summary *summary)
{
    const struct cs_weak_words *words = &summary->words;
    const struct cs_weak_points *points = summary->points;
    size_t represented = points->simulated.represented;
    enum cs_fixed_text text = represented > 0 ? CS_T_WEAK_SIMULATED_CLASS : CS_T_WEAK_SIMULATED;
    summary->basis = CS_WEAK_SAY(words, points->is_single_only ? CS_T_WEAK_SIMULATED_SINGLE : text,
                                 {"all", whole(summary, points->simulated.failures + represented)},
                                 {"failures", whole(summary, points->simulated.failures)},
                                 {"pairs", whole(summary, points->simulated.pairs)});
    if (points->n_left_out > 0) {
        summary->left_out = CS_WEAK_SAY(
            words, CS_T_WEAK_LEFT_OUT,
            {"list",
             cs_weak_join(words, points->left_out, points->n_left_out, points->n_left_out, "; ")});
    }
    summary->left_out_brief = summary->left_out;
    if (points->n_left_out > MOST_LEFT_OUT + 1) {
        summary->left_out_brief = CS_WEAK_SAY(
            words, CS_T_WEAK_LEFT_OUT_SOME,
            {"list", cs_weak_join(words, points->left_out, MOST_LEFT_OUT, MOST_LEFT_OUT, "; ")},
            {"count", whole(summary, points->n_left_out - MOST_LEFT_OUT)});
    }
    if (points->is_partial) {
        summary->partial = CS_WEAK_SAY(words, CS_T_WEAK_PARTIAL,
                                       {"count", whole(summary, points->simulated.pairs)},
                                       {"all", whole(summary, points->simulated.all_pairs)});
    }
}

static const char *title_of(const struct cs_weak_summary *summary)
{
    const struct cs_cover *cover = summary->report->cover;
    const struct cs_weak_points *points = summary->points;
    const char *design = points->title != NULL ? points->title : cs_file_name(points->file);
    const char *title = cover != NULL && cover->title != NULL
                            ? cover->title
                            : CS_WEAK_SAY(&summary->words, CS_T_WEAK_TITLE, {"design", design});
    return points->is_partial
               ? CS_WEAK_SAY(&summary->words, CS_T_WEAK_PARTIAL_TITLE, {"title", title})
               : title;
}

const struct cs_weak_summary *cs_weak_summary_make(struct cs_arena *arena,
                                                   const struct cs_weak_report *report)
{
    const struct cs_weak_points *points = report->points;
    struct cs_weak_summary *summary = CS_NEW(arena, struct cs_weak_summary);
    summary->words = (struct cs_weak_words){arena, report->cover == NULL ? cs_language_find("en")
                                                                         : report->cover->language};
    summary->report = report;
    summary->points = points;
    summary->title = title_of(summary);
    summary->rows = CS_NEW_ARRAY(arena, struct cs_weak_row, points->n_findings + 1);
    for (size_t i = 0; i < points->n_findings; i++) {
        summary->rows[i] = cs_weak_row_make(&summary->words, points, report->options,
                                            &points->findings[i]);
    }
    select_lists(summary);
    if (points->against != NULL) {
        select_differences(summary);
    }
    select_changes(summary);
    select_basis(summary);
    select_targets(summary);
    select_always_out(summary);
    select_headline(summary);
    return summary;
}
