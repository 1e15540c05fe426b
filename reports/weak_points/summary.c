/* Selects the summary of weak points: the verdict, the first rows of each list, what to change. */
#include "reports/weak_points/summary.h"
#include "sim/base/caseless.h"

#include <stdlib.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/weak_points.h"
#include "language/folders.h"
#include "language/numbers.h"
#include "language/split_words.h"
#include "reports/run/advice.h"

/* The summary has three single failures and the first row of the other lists, and more while their
 * table stays within so many lines at 80 columns. A comparison needs that room for its own rows. */
enum { MOST_LINES = 9, TITLE_COLUMNS = 33, OUTAGE_COLUMNS = 28 };
enum { MOST_DIFFERENCES = 3, MOST_NAMED = 4 };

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
        .rows = CS_NEW_ARRAY(summary->words.arena, const struct cs_weak_row *, room + 1),
        .shown = CS_NEW_ARRAY(summary->words.arena, const struct cs_weak_row *, room + 1)};
}

static void list_end(const struct cs_weak_summary *summary, struct cs_weak_list *list,
                     enum cs_fixed_text if_empty)
{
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
    size_t lines = 0;
    for (size_t i = 0; i < row->n_merged; i++) {
        size_t outage = (cs_paper_columns(row->merged[i].brief) + OUTAGE_COLUMNS - 1) /
                        OUTAGE_COLUMNS;
        lines += i == 0 && title > outage ? title : outage;
    }
    return lines;
}

static bool is_same_change(const struct cs_advice *a, const struct cs_advice *b)
{
    return a != nullptr && strcmp(a->title, b->title) == 0 && strcmp(a->option, b->option) == 0;
}

/* Returns the lines that this adds. */
static size_t show(struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    size_t lines = row->is_shown ? 0 : lines_of(row);
    summary->rows[row - summary->rows].is_shown = true;
    return lines;
}

/* The first row of each flaw, however low it ranks. */
static size_t show_flaws(struct cs_weak_summary *summary)
{
    size_t lines = 0;
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        const struct cs_weak_row *row = &summary->rows[i];
        bool is_new = row->is_flaw && summary->n_flaws < CS_WEAK_MOST_FLAWS;
        for (size_t k = 0; is_new && k < summary->n_flaws; k++) {
            is_new = !is_same_change(summary->changes[k].advice, row->advice);
        }
        if (is_new) {
            struct cs_weak_list *list = &summary->lists[row->finding->kind];
            summary->changes[summary->n_flaws++] = (struct cs_weak_change){.advice = row->advice,
                                                                           .row = row};
            list->shown[list->n_shown++] = row;
            lines += show(summary, row);
        }
    }
    return lines;
}

/* The first single failure with a rate or a miss that is mainly about each of the first targets. */
static size_t show_subjects(struct cs_weak_summary *summary)
{
    const struct cs_weak_list *list = &summary->lists[CS_WEAK_SINGLE];
    size_t lines = 0;
    for (size_t k = 0; k < summary->points->n_subjects && k < MOST_NAMED; k++) {
        const struct cs_weak_subject *subject = &summary->points->subjects[k];
        for (size_t i = 0; subject->is_asked && i < list->count; i++) {
            const struct cs_weak_finding *finding = list->rows[i]->finding;
            if (finding->outages->service->subject == subject &&
                (finding->missed || list->rows[i]->period != nullptr) &&
                strcmp(finding->cause, "site-power") != 0) { /* which is about everything */
                lines += show(summary, list->rows[i]);
                break;
            }
        }
    }
    return lines;
}

static bool is_miss(const struct cs_weak_finding *finding)
{
    return finding->missed;
}

bool cs_weak_stops_recording(const struct cs_weak_finding *finding)
{
    /* That nothing is recorded without power or network is news only as the main outage. */
    const bool is_plain = strcmp(finding->cause, "site-power") == 0 ||
                          strcmp(finding->cause, "shared-network") == 0;
    const size_t count = is_plain ? 1 : finding->n_outages;
    bool stops = false;
    for (const struct cs_weak_outage *it = finding->outages; it < finding->outages + count; it++) {
        stops = stops || (it->service->rank == CS_SERVICE_RECORDING && it->lasts);
    }
    return stops && finding->downtime_per_year > 0;
}

/* The first single failure of a sort, however low it ranks. */
static size_t show_first(struct cs_weak_summary *summary,
                         bool (*is)(const struct cs_weak_finding *))
{
    const struct cs_weak_list *list = &summary->lists[CS_WEAK_SINGLE];
    for (size_t i = 0; i < list->count; i++) {
        if (is(list->rows[i]->finding)) {
            return show(summary, list->rows[i]);
        }
    }
    return 0;
}

static bool has_failure(const struct cs_weak_finding *finding, const char *title)
{
    for (size_t i = 0; finding->kind == CS_WEAK_SINGLE && i < finding->n_failures; i++) {
        if (cs_same_text(finding->failures[i]->title, title)) {
            return true;
        }
    }
    return false;
}

/* The row of the outage that loses most, if that is too much; NULL. Lost backups have no rows. */
static const struct cs_weak_row *row_of_loss(const struct cs_weak_summary *summary,
                                             const struct cs_weak_loss *loss)
{
    const struct cs_weak_points *points = summary->points;
    for (size_t i = 0; loss->is_missed && loss->unstored != nullptr && i < points->n_findings;
         i++) {
        if (has_failure(&points->findings[i], loss->failure)) {
            return &summary->rows[i];
        }
    }
    return nullptr;
}

static size_t show_losses(struct cs_weak_summary *summary)
{
    size_t lines = 0;
    for (size_t k = 0; k < summary->points->n_losses && k < MOST_NAMED; k++) {
        const struct cs_weak_row *row = row_of_loss(summary, &summary->points->losses[k]);
        lines += row == nullptr ? 0 : show(summary, row);
    }
    return lines;
}

static void choose_shown(struct cs_weak_summary *summary, size_t room)
{
    static const enum cs_weak_kind turns[] = {
        CS_WEAK_SINGLE, CS_WEAK_SINGLE, CS_WEAK_SINGLE, CS_WEAK_PAIR,   CS_WEAK_LATENT,
        CS_WEAK_SINGLE, CS_WEAK_PAIR,   CS_WEAK_SINGLE, CS_WEAK_LATENT, CS_WEAK_PAIR};
    enum { ALWAYS = 5 }; /* the first turns */
    size_t next[CS_WEAK_KINDS] = {0};
    size_t lines = show_flaws(summary);
    lines += show_subjects(summary);
    lines += show_first(summary, is_miss);
    lines += show_losses(summary);
    lines += show_first(summary, cs_weak_stops_recording);
    for (size_t i = 0; i < CS_LEN(turns); i++) {
        const struct cs_weak_list *list = &summary->lists[turns[i]];
        const struct cs_weak_row *row = list->rows[next[turns[i]]]; /* NULL after the last */
        if (row != nullptr && (i < ALWAYS || row->is_shown || lines + lines_of(row) <= room)) {
            lines += show(summary, row);
            next[turns[i]]++;
        }
    }
}

/* Adds the rows that are shown behind the flaws, which the list has already. */
static void list_shown(struct cs_weak_list *list)
{
    const size_t flaws = list->n_shown;
    for (size_t i = 0; i < list->count; i++) {
        bool is_new = list->rows[i]->is_shown;
        for (size_t k = 0; k < flaws; k++) {
            is_new = is_new && list->shown[k] != list->rows[i];
        }
        if (is_new) {
            list->shown[list->n_shown++] = list->rows[i];
        }
    }
}

/* The numbers of the rows that the summary shows, or else of the first: "1, 3 and others". */
static const char *say_numbers(const struct cs_weak_summary *summary,
                               const struct cs_weak_row *const *rows, size_t count)
{
    const struct cs_weak_words *words = &summary->words;
    const char **numbers = CS_NEW_ARRAY(words->arena, const char *, count + 1);
    size_t named = 0;
    for (size_t i = 0; i < count && named < MOST_NAMED; i++) {
        if (rows[i]->is_shown) {
            numbers[named++] = rows[i]->number;
        }
    }
    if (named == 0 && count > 0) {
        numbers[named++] = rows[0]->number;
    }
    const char *list = cs_weak_join(words, numbers, named, named, ", ");
    return named == count ? list
                          : CS_WEAK_SAY(words, CS_T_WEAK_AMONG_OTHERS, {"list", list},
                                        {"count", whole(summary, count - named)});
}

static void select_lists(struct cs_weak_summary *summary)
{
    static const enum cs_fixed_text texts[CS_WEAK_KINDS][2] = {
        {CS_T_WEAK_SINGLES, CS_T_WEAK_SINGLES_ARE},
        {CS_T_WEAK_PAIRS, CS_T_WEAK_PAIRS_ARE},
        {CS_T_WEAK_LATENTS, CS_T_WEAK_LATENTS_ARE}};
    const struct cs_weak_points *points = summary->points;
    enum cs_fixed_text no_pairs = points->is_partial ? CS_T_WEAK_NONE_YET : CS_T_NONE;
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
    choose_shown(summary, points->against == nullptr ? MOST_LINES : 0);
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        list_shown(&summary->lists[kind]);
        list_end(summary, &summary->lists[kind], kind == CS_WEAK_SINGLE ? CS_T_NONE : no_pairs);
    }
}

/* ---- Against an earlier design ---- */

static const char *say_differences(const struct cs_weak_summary *summary)
{
    static const enum cs_fixed_text are[][2] = {{CS_T_WEAK_ARE_GONE_NONE, CS_T_WEAK_ARE_GONE},
                                                {CS_T_WEAK_ARE_NEW_NONE, CS_T_WEAK_ARE_NEW},
                                                {CS_T_NONE, CS_T_WEAK_ARE_WORSE},
                                                {CS_T_NONE, CS_T_WEAK_ARE_BETTER}};
    const size_t counts[] = {summary->gone.count, summary->added.count, summary->worse.count,
                             summary->better.count};
    const char *parts[CS_LEN(counts)];
    size_t n_parts = 0, all = 0;
    for (size_t i = 0; i < CS_LEN(counts); i++) {
        all += counts[i];
        if (counts[i] > 0 || are[i][0] != CS_T_NONE) {
            parts[n_parts++] = CS_WEAK_SAY(&summary->words, are[i][counts[i] > 0],
                                           {"count", whole(summary, counts[i])});
        }
    }
    return CS_WEAK_SAY(&summary->words, all > 0 ? CS_T_WEAK_AGAINST : CS_T_WEAK_AGAINST_SAME,
                       {"design", cs_file_name(summary->points->against->file)},
                       {"list", cs_weak_join(&summary->words, parts, n_parts, n_parts, ", ")});
}

static void select_differences(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points, *earlier = points->against;
    struct cs_weak_list *gone = &summary->gone;
    summary->added = list_new(summary, "new", CS_T_NEW, points->n_findings);
    summary->worse = list_new(summary, "worse", CS_T_WEAK_WORSE, points->n_findings);
    summary->better = list_new(summary, "better", CS_T_WEAK_BETTER, points->n_findings);
    *gone = list_new(summary, "gone", CS_T_WEAK_GONE, earlier->n_findings);
    for (size_t i = 0; i < points->n_findings; i++) {
        const struct cs_weak_finding *finding = &points->findings[i];
        struct cs_weak_list *list = finding->is_worse ? &summary->worse : &summary->better;
        list = finding->is_new ? &summary->added : list;
        if (finding->is_new || finding->is_worse || finding->is_better) {
            summary->rows[i].is_shown |= list->count < MOST_DIFFERENCES;
            list->rows[list->count++] = &summary->rows[i];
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
    struct cs_weak_list *const lists[] = {&summary->added, &summary->worse, &summary->better, gone};
    for (size_t i = 0; i < CS_LEN(lists); i++) {
        lists[i]->shown = lists[i]->rows;
        lists[i]->n_shown = lists[i]->count < MOST_DIFFERENCES ? lists[i]->count : MOST_DIFFERENCES;
        list_end(summary, lists[i], CS_T_NONE);
    }
    summary->against = say_differences(summary);
}

/* ---- What to change ---- */

/* Flaws leave a place for the largest weak point. */
static size_t most_changes(const struct cs_weak_summary *summary)
{
    return summary->n_flaws < CS_WEAK_MOST_CHANGES ? CS_WEAK_MOST_CHANGES : summary->n_flaws + 1;
}

/* Whether the row costs less than a hundredth of what the largest does, or has no rate while its
 * remedy is an untested purchase. */
static bool is_negligible(const struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    const double least_share = 0.01;
    const struct cs_weak_finding *finding = row->finding;
    double largest = 0.0;
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        double downtime = summary->points->findings[i].downtime_per_year;
        largest = downtime > largest ? downtime : largest;
    }
    if (row->period == nullptr && row->advice != nullptr && row->advice->is_assessed) {
        return !finding->missed && row->advice->purchases > 0;
    }
    return row->downtime != nullptr && !finding->missed && !finding->defeats_domains &&
           finding->downtime_per_year < least_share * largest;
}

/* The recommendation for a flaw names the setting, if it is a single one. */
static const char *say_change(const struct cs_weak_words *words, const struct cs_weak_row *row)
{
    const struct cs_advice *advice = row->advice;
    const char *title = advice->title;
    if (row->is_flaw && advice->n_changes == 1) {
        const char *path = cs_arena_text(words->arena, advice->changes[0],
                                         strcspn(advice->changes[0], "="));
        const char *dot = strrchr(path, '.');
        if (dot != nullptr && strchr(dot, ']') == nullptr && strstr(title, dot + 1) == nullptr) {
            title = CS_WEAK_SAY(words, CS_T_WEAK_BY_SETTING, {"title", title}, {"name", dot + 1});
        }
    }
    return title;
}

static void add_change(struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    if (row->advice == nullptr || summary->n_changes == most_changes(summary)) {
        return;
    }
    for (size_t i = 0; i < summary->n_changes; i++) {
        if (is_same_change(summary->changes[i].advice, row->advice)) {
            return;
        }
    }
    const struct cs_weak_words *words = &summary->words;
    const struct cs_weak_row **rows = CS_NEW_ARRAY(words->arena, const struct cs_weak_row *,
                                                   summary->points->n_findings);
    size_t count = 0;
    rows[count++] = row; /* the effect is that on the first */
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        if (&summary->rows[i] != row && is_same_change(summary->rows[i].advice, row->advice)) {
            rows[count++] = &summary->rows[i];
        }
    }
    const char *list = say_numbers(summary, rows, count);
    const char *what = say_change(words, row);
    summary->changes[summary->n_changes++] = (struct cs_weak_change){
        row->advice, row, what, list,
        CS_WEAK_SAY(
            words, CS_T_WEAK_CHANGE_FOR, {"numbers", list},
            {"title", cs_advice_with_cost(words->arena, words->language, what, row->advice)})};
}

/* Whether the row's untried remedy is already given for another part. */
static bool repeats_remedy(const struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    bool repeats = false;
    for (size_t i = 0; row->advice != nullptr && i < summary->n_changes; i++) {
        repeats |= row->advice->kind == CS_ADVICE_NOT_SIMULATED &&
                   cs_same_text(row->advice->removes, summary->changes[i].advice->removes);
    }
    return repeats;
}

static bool can_wait(const struct cs_weak_summary *summary, const struct cs_weak_row *row)
{
    return repeats_remedy(summary, row) || is_negligible(summary, row);
}

/* The rows of the summary, each list in turn. Nothing is bought for one that can wait. */
static void add_changes_in_turn(struct cs_weak_summary *summary, bool also_waiting)
{
    for (size_t place = 0; place < summary->points->n_findings; place++) {
        for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
            const struct cs_weak_list *list = &summary->lists[kind];
            const struct cs_weak_row *row = place < list->n_shown ? list->shown[place] : nullptr;
            if (row != nullptr && row->advice != nullptr &&
                (!can_wait(summary, row) || (also_waiting && row->advice->purchases == 0))) {
                add_change(summary, row);
            }
        }
    }
}

/* Flaws come first, then missed targets. Single failures are far more frequent than pairs, so they
 * get all other places but the last. */
static void select_changes(struct cs_weak_summary *summary)
{
    const struct cs_weak_list *singles = &summary->lists[CS_WEAK_SINGLE];
    for (size_t i = 0; i < summary->n_flaws; i++) {
        add_change(summary, summary->changes[i].row);
    }
    for (size_t i = 0; i < singles->n_shown; i++) {
        if (singles->shown[i]->finding->missed && !repeats_remedy(summary, singles->shown[i])) {
            add_change(summary, singles->shown[i]);
        }
    }
    size_t most = most_changes(summary) - (summary->n_flaws == 0);
    for (size_t i = 0; i < singles->n_shown && summary->n_changes < most; i++) {
        if (!can_wait(summary, singles->shown[i])) {
            add_change(summary, singles->shown[i]);
        }
    }
    add_changes_in_turn(summary, false);
    add_changes_in_turn(summary, true);
    const struct cs_weak_row **rows = CS_NEW_ARRAY(summary->words.arena, const struct cs_weak_row *,
                                                   summary->points->n_findings + 1);
    size_t count = 0;
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        const struct cs_weak_row *row = rows[count] = &summary->rows[i];
        count += row->is_shown && row->finding->advice != nullptr && row->advice == nullptr &&
                 (row->finding->missed || summary->n_changes == 0);
    }
    if (count > 0) {
        summary->no_changes = CS_WEAK_SAY(&summary->words, CS_T_WEAK_NO_CHANGES,
                                          {"numbers", say_numbers(summary, rows, count)});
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
                                        summary->rows[0].reason);
    if (worst->kind == CS_WEAK_SINGLE) {
        summary->headline = CS_WEAK_SAY(words,
                                        worst->steps->failure->is_common_cause
                                            ? CS_T_WEAK_WORST_COMMON
                                            : CS_T_WEAK_WORST_SINGLE,
                                        {"title", summary->rows[0].label});
        return;
    }
    const char *lead = CS_WEAK_SAY(
        words, worst->kind == CS_WEAK_PAIR ? CS_T_WEAK_WORST_PAIR : CS_T_WEAK_WORST_LATENT,
        {"title", worst->title});
    summary->sentence = cs_arena_printf(words->arena, "%s %s", lead, summary->sentence);
}

static const char *say_unstored(const struct cs_weak_words *words, const struct cs_weak_loss *loss)
{
    return CS_WEAK_SAY(
        words,
        loss->lasts       ? CS_T_WEAK_UNSTORED_LASTS
        : loss->is_missed ? CS_T_WEAK_UNSTORED_MISSED
        : loss->most > 0  ? CS_T_WEAK_UNSTORED_MET
                          : CS_T_WEAK_UNSTORED_NONE,
        {"name", loss->is_missed ? loss->worst_server : loss->name},
        {"data", loss->unstored != nullptr && !cs_same_name(loss->unstored, loss->name)
                     ? loss->unstored
                     : words->language->texts[CS_T_WEAK_DATA]},
        {"failure", loss->failure == nullptr ? "" : loss->failure},
        {"after",
         loss->after != nullptr ? loss->after : words->language->texts[CS_T_WEAK_ANY_FAILURE]},
        {"span", loss->lasts ? "" : cs_weak_span(words, loss->most)},
        {"limit", cs_weak_span(words, loss->limit > 1 ? loss->limit : 0)});
}

const char *cs_weak_say_loss(const struct cs_weak_words *words, const struct cs_weak_loss *loss)
{
    if (loss->loses_recordings) {
        const char *const *texts = words->language->texts;
        return loss->has_gap ? cs_arena_printf(words->arena, "%s %s", say_unstored(words, loss),
                                               texts[CS_T_RECORDINGS_LOST])
                             : texts[CS_T_WEAK_RECORDINGS_LOST];
    }
    if (loss->unstored != nullptr || !loss->is_missed) {
        return say_unstored(words, loss);
    }
    return CS_WEAK_SAY(
        words, loss->most == CS_TIME_MAX ? CS_T_WEAK_LOSS_ALL : CS_T_WEAK_LOSS_MISSED,
        {"name", loss->name}, {"failure", loss->failure}, {"span", cs_weak_span(words, loss->most)},
        {"limit", cs_weak_span(words, loss->limit < CS_MS ? 0 : loss->limit)});
}

static const char *with_row(const struct cs_weak_summary *summary, const char *text,
                            const struct cs_weak_loss *loss)
{
    const struct cs_weak_row *row = row_of_loss(summary, loss);
    return row == nullptr ? text
                          : CS_WEAK_SAY(&summary->words, CS_T_WEAK_LOSS_ROWS, {"text", text},
                                        {"numbers", row->number});
}

/* Adds the target for data loss that is missed by most, or else the first. */
static void select_loss(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    const struct cs_weak_loss *worst = points->losses;
    for (size_t i = 1; i < points->n_losses; i++) {
        const struct cs_weak_loss *loss = &points->losses[i];
        const bool is_worse = loss->is_missed != worst->is_missed
                                  ? loss->is_missed
                                  : loss->most - loss->limit > worst->most - worst->limit;
        worst = is_worse ? loss : worst;
    }
    const char *said = with_row(summary, cs_weak_say_loss(&summary->words, worst), worst);
    /* No backup is more frequent than every minute, so a shorter loss is that of a replica. */
    if (worst->is_missed && worst->unstored == nullptr && worst->most != CS_TIME_MAX &&
        worst->most > CS_MINUTE && points->backups != nullptr) {
        said = cs_arena_printf(summary->words.arena, "%s %s.", said, points->backups);
    }
    if (worst->premise != nullptr) {
        said = cs_arena_printf(summary->words.arena, "%s %s", said, worst->premise);
    }
    summary->targets = points->n_missed + points->n_targets == 0
                           ? said
                           : cs_arena_printf(summary->words.arena, "%s %s", summary->targets, said);
}

static void select_targets(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    size_t judged = points->simulated.failures + points->simulated.represented;
    const struct cs_weak_row **rows = CS_NEW_ARRAY(summary->words.arena, const struct cs_weak_row *,
                                                   points->n_findings + 1);
    size_t count = 0;
    for (size_t i = 0; i < points->n_findings; i++) {
        if (points->findings[i].missed) {
            rows[count++] = &summary->rows[i];
        }
    }
    size_t unchecked = points->n_unchecked;
    enum cs_fixed_text text = CS_T_WEAK_NO_TARGETS;
    if (points->n_missed > 0) {
        text = CS_T_WEAK_TARGETS_MISSED;
    } else if (points->n_targets > 0) {
        text = unchecked + points->n_losses + points->n_undecided > 0 ? CS_T_WEAK_TARGETS_MET_BUT
                                                                      : CS_T_WEAK_TARGETS_MET;
    }
    summary->targets = CS_WEAK_SAY(
        &summary->words, text, {"count", whole(summary, points->n_missed)},
        {"all", whole(summary, judged)}, {"numbers", say_numbers(summary, rows, count)});
    if (points->n_losses > 0) {
        select_loss(summary);
    }
    if (points->n_undecided > 0) {
        const char *open = CS_WEAK_SAY(
            &summary->words, CS_T_WEAK_LOSS_UNDECIDED, {"why", points->why_undecided},
            {"list", cs_weak_join(&summary->words, points->undecided, points->n_undecided,
                                  MOST_NAMED, ", ")});
        summary->targets = points->n_targets + points->n_losses == 0
                               ? open
                               : cs_arena_printf(summary->words.arena, "%s %s", summary->targets,
                                                 open);
    }
    if (unchecked > 0) {
        summary->targets = CS_WEAK_SAY(
            &summary->words,
            points->verdict == CS_TARGET_NONE ? CS_T_WEAK_NO_TARGETS_BUT : CS_T_WEAK_UNCHECKED,
            {"verdict", summary->targets},
            {"list",
             cs_weak_join(&summary->words, points->unchecked, unchecked, MOST_NAMED, "; ")});
    }
}

const char *cs_weak_say_data_at_risk(const struct cs_weak_words *words,
                                     const struct cs_data_at_risk *risk)
{
    const char *const *texts = words->language->texts;
    const bool is_all = risk->most == CS_TIME_MAX;
    const char *split = cs_say_split(words->language, risk->splits);
    if (risk->disaster != nullptr && !is_all) {
        const char *text = CS_WEAK_SAY(words, CS_T_WEAK_DISASTER, {"failure", risk->disaster});
        return split == nullptr ? text : cs_arena_printf(words->arena, "%s %s", text, split);
    }
    if (risk->most == 0 || risk->is_unknown) {
        return nullptr;
    }
    return split != nullptr
               ? split
               : CS_WEAK_SAY(
                     words, CS_T_WEAK_DATA_AT_RISK, {"failure", risk->title},
                     {"data", is_all ? texts[CS_T_ALL_DATA]
                                     : CS_WEAK_SAY(words, CS_T_ARCHITECTURES_CHANGES_OF,
                                                   {"span", cs_weak_span(words, risk->most)})});
}

/* A target for data loss has said it already. */
static void select_data_at_risk(struct cs_weak_summary *summary)
{
    for (size_t i = 0; i < summary->points->n_losses; i++) {
        if (summary->points->losses[i].unstored == nullptr) {
            return;
        }
    }
    summary->data_at_risk = cs_weak_say_data_at_risk(&summary->words,
                                                     &summary->points->data_at_risk);
}

const char *cs_weak_say_common(const struct cs_weak_words *words, const char *name,
                               const struct cs_common_excess *common)
{
    return common->count == 0
               ? nullptr
               : CS_WEAK_SAY(
                     words,
                     common->per_year > 0 ? CS_T_WEAK_COMMON_CAUSE : CS_T_WEAK_COMMON_UNRATED,
                     {"name", name}, {"title", common->title},
                     {"count", cs_say_whole(words->arena, common->count)},
                     {"frequency",
                      common->per_year > 0 ? cs_weak_frequency(words, common->per_year) : ""});
}

static void add_common(struct cs_common_excess *sum, const struct cs_common_excess *more)
{
    sum->title = sum->count == 0 || more->most > sum->most ? more->title : sum->title;
    sum->most = more->most > sum->most ? more->most : sum->most;
    sum->per_year += more->per_year;
    sum->count += more->count;
}

/* Of the first subject whose limit a common cause exceeds. */
static void select_common_causes(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    for (size_t i = 0; summary->common_causes == nullptr && i < points->n_subjects; i++) {
        struct cs_common_excess sum = {0};
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            add_common(&sum, &points->subjects[i].verdicts[type].common);
        }
        summary->common_causes = cs_weak_say_common(&summary->words, points->subjects[i].short_name,
                                                    &sum);
    }
    for (size_t i = 0; summary->common_causes == nullptr && i < points->n_losses; i++) {
        summary->common_causes = cs_weak_say_common(&summary->words, points->losses[i].name,
                                                    &points->losses[i].common);
    }
}

static void select_errors(struct cs_weak_summary *summary)
{
    size_t count = summary->report->n_errors;
    if (count > 0) {
        summary->fails_check = CS_WEAK_SAY(&summary->words, CS_T_WEAK_FAILS_CHECK,
                                           {"count", whole(summary, count)},
                                           {"error", summary->report->first_error});
    }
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
    summary->basis = CS_WEAK_SAY(
        words, points->is_single_only ? CS_T_WEAK_SIMULATED_SINGLE : CS_T_WEAK_SIMULATED,
        {"all", whole(summary, points->simulated.failures + represented)},
        {"pairs", whole(summary, points->simulated.pairs)});
    if (points->n_left_out > 0) {
        summary->left_out = CS_WEAK_SAY(
            words, CS_T_WEAK_LEFT_OUT,
            {"list",
             cs_weak_join(words, points->left_out, points->n_left_out, points->n_left_out, "; ")});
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
    const char *design = points->title != nullptr ? points->title : cs_file_name(points->file);
    const char *title = cover != nullptr && cover->title != nullptr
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
    summary->words = (struct cs_weak_words){
        arena, report->cover == nullptr ? cs_language_find("en") : report->cover->language};
    const struct cs_story *calm = report->points->calm;
    if (calm != nullptr && calm->pair != nullptr) {
        summary->words.language = cs_story_language(calm, summary->words.language);
    }
    summary->report = report;
    summary->points = points;
    summary->title = title_of(summary);
    summary->rows = CS_NEW_ARRAY(arena, struct cs_weak_row, points->n_findings + 1);
    for (size_t i = 0; i < points->n_findings; i++) {
        summary->rows[i] = cs_weak_row_make(&summary->words, points, report->options,
                                            &points->findings[i]);
    }
    cs_weak_select_verdicts(summary);
    select_lists(summary);
    if (points->against != nullptr) {
        select_differences(summary);
    }
    select_changes(summary);
    select_basis(summary);
    select_targets(summary);
    select_common_causes(summary);
    select_data_at_risk(summary);
    select_always_out(summary);
    select_errors(summary);
    select_headline(summary);
    return summary;
}

static int by_rank(const void *a, const void *b)
{
    const struct cs_weak_row *const *first = a, *const *second = b;
    return (*first > *second) - (*first < *second);
}

const struct cs_weak_summary *cs_weak_summary_for_page(struct cs_arena *arena,
                                                       const struct cs_weak_report *report)
{
    const struct cs_weak_summary *summary = cs_weak_summary_make(arena, report);
    for (const struct cs_weak_list *it = summary->lists; it < summary->lists + CS_WEAK_KINDS;
         it++) {
        qsort((void *)it->shown, it->n_shown, sizeof(const struct cs_weak_row *), by_rank);
    }
    return summary;
}
