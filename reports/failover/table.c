/* The rows that the overview has room for: the main tests, each miss, and one for all the rest. */
#include <stdlib.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/report.h"
#include "language/english/suite.h"
#include "language/names.h"
#include "reports/failover/report.h"

/* Lines that the first sentences, the results and the changes have together on a page of A4 and of
 * Letter. */
enum { LINES = 36, LETTER_LINES = 31 };

/* What shares a row, if its verdicts are the same, so that the overview fits its page. */
enum folding { FOLD_NOTHING, FOLD_TYPES, FOLD_TESTS_TOO };

static bool is_judged(const struct cs_result_cell *cell)
{
    return cell->result != CS_TARGET_NONE;
}

/* Makes `sum` the worse of the two. */
static void fold(struct cs_result_cell *sum, const struct cs_result_cell *cell)
{
    const bool misses = cell->result == CS_TARGET_MISSED, missed = sum->result == CS_TARGET_MISSED;
    const bool is_accepted = (!missed || sum->is_accepted) && (!misses || cell->is_accepted);
    if (cell->figure != nullptr &&
        (sum->figure == nullptr || (misses != missed ? misses : cs_is_longer_cell(cell, sum)))) {
        *sum = *cell;
        sum->note = cell->per_year > 0 ? nullptr : cell->note;
        sum->per_year = 0;
    }
    sum->is_accepted = (misses || missed) && is_accepted;
}

static void fold_row(struct cs_result_row *sum, const struct cs_result_row *row)
{
    for (int side = 0; side < CS_BOTH; side++) {
        fold(&sum->cells[side], &row->cells[side]);
    }
}

static void as_upper_bound(const struct cs_document *words, struct cs_result_row *row)
{
    for (int side = 0; side < CS_BOTH; side++) {
        struct cs_result_cell *it = &row->cells[side];
        if (it->figure != nullptr && it->length > 0 && it->length < CS_TIME_MAX) {
            it->figure = CS_SAID(words, CS_T_SUITE_UP_TO,
                                 {"span", cs_say_span(words->arena, (double)it->length)});
        }
    }
}

/* Without targets, a test is notable if somebody has to act in it. */
static bool is_shown(const struct cs_overview *overview, size_t place)
{
    const struct cs_result_row *row = &overview->tests.list[place];
    return cs_is_notable_row(overview, row) ||
           (overview->target_limits.count == 0 && !is_judged(&row->cells[overview->present]) &&
            cs_needs_help(overview->report->runs[place]->summary));
}

static bool has_same_verdicts(const struct cs_result_row *one, const struct cs_result_row *other)
{
    bool has = cs_result_change_of(one) == cs_result_change_of(other) &&
               (one->cells[CS_AFTER].length == CS_TIME_MAX) ==
                   (other->cells[CS_AFTER].length == CS_TIME_MAX);
    for (int side = 0; side < CS_BOTH; side++) {
        has &= one->cells[side].result == other->cells[side].result &&
               one->cells[side].is_accepted == other->cells[side].is_accepted;
    }
    return has;
}

/* One row for those from `first` on that have its verdicts. They are marked in `taken`. */
static struct cs_result_row shared_row(const struct cs_overview *overview,
                                       struct cs_result_rows rows, size_t first, bool *taken)
{
    const struct cs_document *words = overview->document;
    bool *numbers = CS_NEW_ARRAY(words->arena, bool, overview->tests.count + 1);
    struct cs_result_row sum = {.type = rows.list[first].type};
    struct cs_short_list titles = {};
    const char **kinds = CS_NEW_ARRAY(words->arena, const char *, rows.count);
    bool differs[CS_BOTH] = {};
    for (size_t i = first; i < rows.count; i++) {
        const struct cs_result_row *row = &rows.list[i];
        if (!has_same_verdicts(row, &rows.list[first])) {
            continue;
        }
        taken[i] = true;
        numbers[row->number == nullptr ? 0 : strtoul(row->number, nullptr, 10)] = true;
        const char *noun = strstr(row->title, " failures");
        kinds[titles.count] = cs_title_in_sentence(
            words->arena,
            noun == nullptr ? row->title
                            : cs_arena_text(words->arena, row->title, (size_t)(noun - row->title)));
        if (i == first || cs_is_longer_cell(&row->cells[CS_BEFORE], &sum.cells[CS_BEFORE])) {
            sum.happens = row->happens; /* it names the worst case */
        }
        fold_row(&sum, row);
        cs_short_list_add(words, &titles, row->title);
        for (int side = 0; side < CS_BOTH; side++) {
            const char *own = row->cells[side].services,
                       *other = rows.list[first].cells[side].services;
            differs[side] |= row->cells[side].result == CS_TARGET_MISSED &&
                             strcmp(own == nullptr ? "" : own, other == nullptr ? "" : other) != 0;
        }
    }
    for (int side = 0; side < CS_BOTH; side++) {
        if (differs[side]) {
            sum.cells[side].services = cs_doc_fixed(words, CS_T_SUITE_SEVERAL_SERVICES);
        }
    }
    if (sum.type != nullptr) {
        sum.title = cs_doc_sentence(
            words, CS_SAID(words, CS_T_SUITE_TYPES,
                           {"names", cs_say_series(words, kinds, titles.count, CS_T_AND_LAST)}));
    } else {
        sum.title = cs_doc_sentence(words, cs_tests_named(words, numbers, overview->tests.count));
        sum.happens = CS_SAID(words, CS_T_SENTENCE, {"text", cs_short_list_text(words, &titles)});
    }
    as_upper_bound(words, &sum);
    return titles.count == 1 ? rows.list[first] : sum;
}

static void add_rows(const struct cs_overview *overview, struct cs_result_rows rows, bool shares,
                     struct cs_result_rows *out)
{
    struct cs_arena *arena = overview->document->arena;
    bool *taken = CS_NEW_ARRAY(arena, bool, rows.count + 1);
    for (size_t i = 0; i < rows.count; i++) {
        if (!taken[i]) {
            const struct cs_result_row row = shares ? shared_row(overview, rows, i, taken)
                                                    : rows.list[i];
            CS_APPEND(arena, out->list, out->count) = row;
        }
    }
}

/* The rows by how they are shown. */
struct choice {
    struct cs_result_rows main, tests, target_limits, types;
    struct cs_result_row rest; /* its title is NULL if there is none */
};

static struct choice sort_rows(const struct cs_overview *overview)
{
    const struct cs_document *words = overview->document;
    struct choice it = {};
    bool has_targets = overview->target_limits.count >
                       0; /* so that the rest is that of the judged rows */
    for (size_t i = 0; i < overview->tests.count; i++) {
        has_targets |= is_judged(&overview->tests.list[i].cells[overview->present]);
    }
    for (size_t i = 0; i < overview->tests.count; i++) {
        const struct cs_result_row *row = &overview->tests.list[i];
        struct cs_result_rows *kind = overview->report->runs[i]->is_main ? &it.main : &it.tests;
        if (kind == &it.main || is_shown(overview, i)) {
            CS_APPEND(words->arena, kind->list, kind->count) = *row;
        } else if (is_judged(&row->cells[overview->present]) || !has_targets) {
            fold_row(&it.rest, row);
            it.rest.title = cs_doc_fixed(words, CS_T_SUITE_OTHER_TESTS);
        }
    }
    for (size_t i = 0; i < overview->target_limits.count; i++) {
        const struct cs_result_row *row = &overview->target_limits.list[i];
        struct cs_result_rows *kind = row->target_limit != nullptr ? &it.target_limits : &it.types;
        if (kind == &it.target_limits || cs_is_notable_row(overview, row)) {
            CS_APPEND(words->arena, kind->list, kind->count) = *row;
        } else {
            fold_row(&it.rest, row);
            it.rest.title = cs_doc_fixed(words, CS_T_SUITE_OTHER_FAILURES_ROW);
        }
    }
    if (it.rest.title != nullptr && cs_limits_only_some_types(overview)) {
        it.rest.title = cs_doc_fixed(words, CS_T_SUITE_OTHERS_WITH_TARGET);
    }
    const bool is_met = it.rest.cells[overview->present].result == CS_TARGET_MET;
    it.rest.happens = is_met ? cs_doc_fixed(words, CS_T_SUITE_REST_MEETS) : "";
    as_upper_bound(words, &it.rest);
    return it;
}

static size_t lines_of(struct cs_result_rows rows)
{
    enum { TITLE = 25, HAPPENS = 52, FIGURE = 22 }; /* letters on a line */
    size_t sum = 0;
    for (const struct cs_result_row *row = rows.list; row < rows.list + rows.count; row++) {
        size_t lines = 1 + (strlen(row->title) > TITLE);
        for (const struct cs_result_cell *it = row->cells; it < row->cells + CS_BOTH; it++) {
            const size_t own = 1 + (it->figure == nullptr ? 0 : strlen(it->figure) / FIGURE) +
                               (it->services != nullptr) +
                               (it->note != nullptr || it->is_accepted ||
                                (it > row->cells && cs_result_change_of(row) == CS_RESULT_WORSE));
            lines = own > lines ? own : lines;
        }
        const size_t story = 1 + strlen(row->happens) / HAPPENS;
        sum += story > lines ? story : lines;
    }
    return sum;
}

static bool fits(const struct cs_overview *overview, struct cs_result_rows rows)
{
    enum { LETTERS = 100 }; /* on a line of the sentences below the headline */
    const char *sentence = cs_failover_headline(overview).sentence;
    return lines_of(rows) + cs_failover_change_lines(overview) +
               (sentence == nullptr ? 0 : strlen(sentence) / LETTERS) <=
           (overview->document->cover->is_letter ? LETTER_LINES : LINES);
}

static struct cs_result_rows choose_rows(const struct cs_overview *overview)
{
    const struct cs_document *words = overview->document;
    struct choice choice = sort_rows(overview);
    for (enum folding folding = FOLD_NOTHING;; folding++) {
        struct cs_result_rows rows = {};
        add_rows(overview, choice.main, false, &rows);
        add_rows(overview, choice.tests, folding >= FOLD_TESTS_TOO, &rows);
        add_rows(overview, choice.target_limits, false, &rows);
        add_rows(overview, choice.types, folding >= FOLD_TYPES, &rows);
        add_rows(overview, (struct cs_result_rows){&choice.rest, choice.rest.title != nullptr},
                 false, &rows);
        if (words->is_screen || folding == FOLD_TESTS_TOO || fits(overview, rows)) {
            return rows;
        }
    }
}

/* Where the tests have no design in common, their reviews still judge each. */
static void add_reviewed_targets(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_failover_report *report = overview->report;
    static const enum cs_target_result results[CS_OUTCOMES] = {
        [CS_OUTCOME_PASSED] = CS_TARGET_MET,
        [CS_OUTCOME_FAILED] = CS_TARGET_MISSED,
        [CS_OUTCOME_UNDECIDED] = CS_TARGET_UNDECIDED};
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SUITE_FINDING), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 0}};
    cs_doc_section(document, "targets", CS_T_SUITE_TARGETS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < report->count; i++) {
        const struct cs_suite_case *it = report->tests[i].result;
        const enum cs_target_result result = it->n_accepted > 0 ? CS_TARGET_MISSED
                                                                : results[it->outcome];
        if (it->is_target) {
            cs_doc_add(document, it->title, CS_INK_BOLD, 0);
            cs_tell_cell(document, it->finding);
            cs_doc_add(document, cs_say_result(document, result, nullptr), cs_limit_ink(result), 0);
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

bool cs_failover_results(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_result_rows rows = choose_rows(overview);
    bool has_types = false;
    for (size_t i = 0; i < rows.count; i++) {
        has_types |= rows.list[i].type != nullptr;
    }
    if (rows.count > 0) {
        cs_doc_section(document, "results", CS_T_SUITE_RESULTS);
        cs_doc_set_more(document,
                        overview->service[0] == '\0'
                            ? nullptr
                            : CS_SAID(document,
                                      has_types ? CS_T_SUITE_FIGURES_BOTH : CS_T_SUITE_FIGURES,
                                      {"name", overview->service}));
        cs_doc_results(document, cs_table_for(overview), rows);
    }
    if (overview->report->judged == nullptr) {
        add_reviewed_targets(overview);
    }
    return fits(overview, rows);
}
