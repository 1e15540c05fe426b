/* The verdicts on a design's targets as rows, and the table of any such rows. */
#include "reports/assessment/results.h"
#include "reports/campaigns/periods.h"

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/suite.h"
#include "language/names.h"
#include "reports/assessment/summary.h"
#include "reports/weak_points/summary.h"
#include "sim/base/json_writer.h"

/* ---- Better or worse ---- */

static int gravity_of(enum cs_target_result result)
{
    return result == CS_TARGET_MISSED ? 2 : result == CS_TARGET_UNDECIDED;
}

bool cs_is_longer_cell(const struct cs_result_cell *one, const struct cs_result_cell *other)
{
    return one->length != other->length
               ? one->length > other->length
               : other->bound != 0 && (one->bound == 0 || one->bound > other->bound);
}

static bool is_notably_less(double one, double other, double least)
{
    return other - one >= least && other - one >= other / 10;
}

static bool is_better(const struct cs_result_cell *one, const struct cs_result_cell *other)
{
    const double least = 20.0 * CS_SECOND;
    if (gravity_of(one->result) != gravity_of(other->result)) {
        return gravity_of(one->result) < gravity_of(other->result);
    }
    if (one->is_undone != other->is_undone) {
        return other->is_undone;
    }
    return is_notably_less((double)one->length, (double)other->length, least) ||
           (!is_notably_less((double)other->length, (double)one->length, least) &&
            one->per_year > 0 && is_notably_less(one->per_year, other->per_year, 0));
}

enum cs_result_change cs_result_change_of(const struct cs_result_row *row)
{
    const struct cs_result_cell *before = &row->cells[CS_BEFORE], *after = &row->cells[CS_AFTER];
    return after->figure == nullptr    ? CS_RESULT_SAME
           : before->figure == nullptr ? CS_RESULT_NEW
           : is_better(after, before)  ? CS_RESULT_BETTER
           : is_better(before, after)  ? CS_RESULT_WORSE
                                       : CS_RESULT_SAME;
}

/* ---- The rows of limits ---- */

static const char *service_of(const struct cs_document *words,
                              const struct cs_judged_designs *designs,
                              const struct cs_judged_limit *limit)
{
    const struct cs_subject *subject = &designs->subjects[limit->subject];
    return subject->n_services == 1
               ? cs_service_name(words->arena, words->cover->language, subject->services[0])
               : subject->short_name;
}

static struct cs_result_cell cell_of(const struct cs_document *words,
                                     const struct cs_judged_limit *limit,
                                     const struct cs_failure_verdict *it)
{
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    const bool is_missed = it->result == CS_TARGET_MISSED;
    const bool has_rate = is_missed && it->misses > 0 && !it->loses_recordings;
    return (struct cs_result_cell){
        .figure = it->result == CS_TARGET_NONE ? nullptr
                  : it->result == CS_TARGET_UNDECIDED && it->value == 0 && !it->lasts
                      ? cs_doc_fixed(words, CS_T_RESULTS_UNKNOWN)
                      : cs_say_worst(words, limit, it),
        .note = has_rate        ? cs_weak_frequency(&weak, it->misses)
                : it->is_narrow ? cs_doc_fixed(words, CS_T_RESULTS_NARROWLY)
                                : nullptr,
        .result = it->result,
        .is_accepted = is_missed && limit->accepted != nullptr,
        .length = !it->lasts  ? it->value
                  : is_missed ? CS_TIME_MAX
                              : it->at_most,
        .bound = it->lasts && it->recovery <= CS_RECOVERY_MANUAL ? it->value : 0,
        .per_year = has_rate ? it->misses : 0};
}

static bool has_types(const struct cs_judged_designs *designs, size_t limit)
{
    return designs->target_limits[limit].kind == CS_LIMIT_OUTAGE &&
           (designs->limit_verdicts[CS_BEFORE][limit].result != CS_TARGET_NONE ||
            designs->limit_verdicts[CS_AFTER][limit].result != CS_TARGET_NONE);
}

static const char *say_worst_case(const struct cs_document *words, const char *const worst[CS_BOTH],
                                  bool names_both, enum cs_fixed_text changed)
{
    const char *first = worst[worst[CS_BEFORE] == nullptr];
    const char *text = first == nullptr ? ""
                                        : CS_SAID(words, CS_T_RESULTS_WORST, {"failure", first});
    return names_both && worst[CS_AFTER] != nullptr && !cs_same_text(first, worst[CS_AFTER])
               ? cs_join(words, text, " ", CS_SAID(words, changed, {"failure", worst[CS_AFTER]}))
               : text;
}

static struct cs_result_row limit_row(const struct cs_document *words,
                                      const struct cs_judged_designs *designs, size_t place,
                                      enum cs_fixed_text changed)
{
    const struct cs_judged_limit *limit = &designs->target_limits[place];
    struct cs_result_row row = {
        .title = CS_SAID(words, CS_T_ASSESS_TYPES_OF,
                         {"name", cs_doc_sentence(words, service_of(words, designs, limit))},
                         {"target", cs_say_target_limit(words, limit)}),
        .target_limit = limit};
    const bool has_period = limit->rule.period != CS_LONG_RUN;
    const char *worst[CS_BOTH] = {};
    for (int side = 0; side < CS_BOTH; side++) {
        const struct cs_limit_verdict *it = &designs->limit_verdicts[side][place];
        row.cells[side] = cell_of(words, limit, &it->all);
        worst[side] = it->all.worst;
        if (limit->kind == CS_LIMIT_AVAILABILITY && it->result != CS_TARGET_NONE) {
            row.cells[side] = (struct cs_result_cell){
                .figure = has_period ? cs_say_missed_share(words, limit->rule, &it->missed_periods)
                                     : cs_say_downtime(words, &it->value),
                .note = cs_is_probably_missed(it) ? cs_doc_fixed(words, CS_T_RESULTS_UNLIKELY)
                        : !has_period && it->missed_periods.value > 0
                            ? cs_say_missed_periods(words, limit->rule, &it->missed_periods)
                            : nullptr,
                .result = cs_verdict_on(it),
                .is_accepted = it->result == CS_TARGET_MISSED && limit->accepted != nullptr,
                .length = (cs_time)it->judged_us};
        }
    }
    row.happens = has_period ? CS_SAID(words, CS_T_RESULTS_PERIODS,
                                       {"period", cs_period_name(limit->rule.period)},
                                       {"share", cs_say_tolerated(words->arena, limit->rule)})
                  : limit->kind == CS_LIMIT_AVAILABILITY
                      ? cs_doc_fixed(words, CS_T_RESULTS_YEARLY)
                      : say_worst_case(words, worst, row.cells[CS_AFTER].result == CS_TARGET_MISSED,
                                       changed);
    return row;
}

/* The cell of the limit that does worst after the type, with all services that miss. */
static struct cs_result_cell type_cell(const struct cs_document *words,
                                       const struct cs_judged_designs *designs, int side,
                                       enum cs_failure_type type, const char **worst)
{
    struct cs_result_cell cell = {};
    const char *own = nullptr;
    const char **missing = CS_NEW_ARRAY(words->arena, const char *, designs->n_target_limits + 1);
    size_t n_missing = 0, first = designs->n_target_limits;
    bool has_several = false, is_accepted = true;
    for (size_t g = 0; g < designs->n_target_limits; g++) {
        const struct cs_judged_limit *limit = &designs->target_limits[g];
        const struct cs_failure_verdict *verdict = &designs->limit_verdicts[side][g].after[type];
        if (!has_types(designs, g)) {
            continue;
        }
        first = first == designs->n_target_limits ? g : first;
        has_several |= limit->subject != designs->target_limits[first].subject;
        const struct cs_result_cell it = cell_of(words, limit, verdict);
        const char *name = service_of(words, designs, limit);
        if (it.result == CS_TARGET_MISSED && !cs_is_one_of(name, missing, n_missing)) {
            missing[n_missing++] = name;
        }
        is_accepted &= it.result != CS_TARGET_MISSED || it.is_accepted;
        const int graver = gravity_of(it.result) - gravity_of(cell.result);
        if (it.figure != nullptr &&
            (cell.figure == nullptr || graver > 0 ||
             (graver == 0 && (cs_is_longer_cell(&it, &cell) ||
                              (!cs_is_longer_cell(&cell, &it) && it.per_year > cell.per_year))))) {
            cell = it;
            own = it.length > 0 ? name : nullptr;
            *worst = verdict->worst;
        }
    }
    cell.is_accepted = n_missing > 0 && is_accepted;
    cell.services = !has_several    ? nullptr
                    : n_missing > 0 ? cs_say_series(words, missing, n_missing, CS_T_AND_LAST)
                                    : own;
    return cell;
}

static struct cs_result_row type_row(const struct cs_document *words,
                                     const struct cs_judged_designs *designs,
                                     enum cs_failure_type type, enum cs_fixed_text changed)
{
    const char *title = cs_failure_type_title(type), *worst[CS_BOTH] = {};
    struct cs_result_row row = {
        .title = title == nullptr ? cs_doc_fixed(words, CS_T_RESULTS_OTHER_TYPES)
                                  : cs_doc_sentence(words, type == CS_AFTER_MAINTENANCE
                                                               ? title
                                                               : cs_plural_of(words->arena, title)),
        .type = title == nullptr ? "other" : cs_failure_types[type].wire};
    for (int side = 0; side < CS_BOTH; side++) {
        row.cells[side] = type_cell(words, designs, side, type, &worst[side]);
    }
    row.happens = say_worst_case(words, worst, row.cells[CS_AFTER].result == CS_TARGET_MISSED,
                                 changed);
    return row;
}

struct cs_result_rows cs_limit_rows_of(const struct cs_document *words,
                                       const struct cs_judged_designs *designs,
                                       enum cs_fixed_text changed)
{
    struct cs_result_rows rows = {};
    for (size_t g = 0; g < designs->n_target_limits; g++) {
        if (!has_types(designs, g)) {
            const struct cs_result_row row = limit_row(words, designs, g, changed);
            CS_APPEND(words->arena, rows.list, rows.count) = row;
        }
    }
    for (int place = 1; place <= CS_AFTER_TYPES; place++) { /* what is miscellaneous comes last */
        const struct cs_result_row row = type_row(
            words, designs, (enum cs_failure_type)(place % CS_AFTER_TYPES), changed);
        if (row.cells[CS_BEFORE].figure != nullptr || row.cells[CS_AFTER].figure != nullptr) {
            CS_APPEND(words->arena, rows.list, rows.count) = row;
        }
    }
    return rows;
}

/* ---- The table ---- */

static void add_cell(struct cs_document *document, const struct cs_result_cell *cell,
                     enum cs_result_change change, bool names_change)
{
    static const enum cs_fixed_text changes[] = {[CS_RESULT_BETTER] = CS_T_RESULTS_BETTER,
                                                 [CS_RESULT_WORSE] = CS_T_RESULTS_WORSE,
                                                 [CS_RESULT_NEW] = CS_T_RESULTS_NEW};
    static const char *const marks[CS_TARGET_RESULTS] = {
        [CS_TARGET_MET] = "✓", [CS_TARGET_MISSED] = "✕", [CS_TARGET_UNDECIDED] = "?"};
    const bool is_plain = cell->result == CS_TARGET_MET || cell->result == CS_TARGET_NONE;
    const enum cs_ink ink = !is_plain                    ? cs_limit_ink(cell->result)
                            : change == CS_RESULT_BETTER ? CS_INK_GOOD
                                                         : CS_INK_PLAIN;
    if (cell->whole != nullptr || cell->figure == nullptr) {
        cs_doc_add(document,
                   cell->whole != nullptr ? cell->whole : cs_doc_fixed(document, CS_T_NOT_TESTED),
                   cell->whole != nullptr ? ink : CS_INK_FAINT, 0);
        cs_doc_set_marked(document);
        return;
    }
    /* A screen has no room for how often it happens. */
    const char *notes[] = {
        cell->services == nullptr ? nullptr
                                  : CS_SAID(document, CS_T_RESULTS_OF, {"name", cell->services}),
        document->is_screen && cell->per_year > 0 ? nullptr : cell->note,
        cell->is_accepted ? cs_doc_fixed(document, CS_T_RESULTS_ACCEPTED) : nullptr,
        change == CS_RESULT_WORSE || (names_change && change != CS_RESULT_SAME)
            ? cs_doc_fixed(document, changes[change])
            : nullptr};
    const char *note = nullptr;
    for (size_t i = 0; i < CS_LEN(notes); i++) {
        note = cs_join(document, note, ", ", notes[i]);
    }
    note = note == nullptr ? nullptr : cs_arena_printf(document->arena, "(%s)", note);
    const char *text = cell->result == CS_TARGET_NONE ? cell->figure
                       : document->is_screen
                           ? cs_say_result(document, cell->result, cell->figure)
                           : cs_join(document, marks[cell->result], CS_BOUND_BLANK, cell->figure);
    cs_doc_add(document, document->is_screen ? cs_join(document, text, " ", note) : text, ink, 0);
    cs_doc_set_marked(document);
    cs_doc_set_more(document, document->is_screen ? nullptr : note);
}

void cs_doc_results(struct cs_document *document, struct cs_result_table table,
                    struct cs_result_rows rows)
{
    const int sides = table.sides[CS_AFTER] == nullptr ? 1 : CS_BOTH;
    struct cs_column columns[2 + CS_BOTH] = {{table.first, CS_ALIGN_START, 5}};
    size_t count = 1;
    if (table.has_happens) {
        columns[count++] = (struct cs_column){cs_doc_fixed(document, CS_T_SUITE_HAPPENS),
                                              CS_ALIGN_START, document->is_screen ? 6 : 10};
    }
    for (int side = 0; side < sides; side++) {
        columns[count++] = (struct cs_column){table.sides[side], CS_ALIGN_START, 5};
    }
    cs_doc_table(document, nullptr, columns, count);
    for (const struct cs_result_row *row = rows.list; row < rows.list + rows.count; row++) {
        cs_doc_add(document, cs_join(document, row->number, " ", row->title),
                   document->is_screen ? CS_INK_PLAIN : CS_INK_BOLD, 0);
        if (table.has_happens) {
            cs_tell_cell(document, row->happens);
        }
        for (int side = 0; side < sides; side++) {
            add_cell(document, &row->cells[side],
                     side == CS_AFTER ? cs_result_change_of(row) : CS_RESULT_SAME,
                     table.names_changes);
        }
    }
}

static void put_cell(struct cs_text *out, const char *name, const struct cs_result_cell *cell)
{
    cs_json_begin(out, name, cell->figure == nullptr ? "null" : "{");
    if (cell->figure != nullptr) {
        cs_json_text(out, "result", cs_target_word(cell->result));
        cs_json_text(out, "text", cell->figure);
        cs_json_flag(out, "ongoing", cell->length == CS_TIME_MAX);
        cs_json_integer(out, "value_us", cell->length == CS_TIME_MAX ? 0 : cell->length);
        cs_json_text(out, "services", cell->services);
        cs_json_text(out, "note", cell->note);
        cs_json_flag(out, "accepted", cell->is_accepted);
        cs_text_puts(out, "}");
    }
}

void cs_results_json(struct cs_text *out, const char *name, struct cs_result_rows rows, int sides)
{
    static const char *const changes[] = {"same", "better", "worse", "new"};
    cs_json_begin(out, name, "[");
    for (const struct cs_result_row *row = rows.list; row < rows.list + rows.count; row++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "title", row->title);
        cs_json_text(out, "test", row->test);
        cs_json_text(out, "type", row->type);
        cs_json_text(out, "happens", row->happens);
        put_cell(out, "before", &row->cells[CS_BEFORE]);
        put_cell(out, "after", sides > 1 ? &row->cells[CS_AFTER] : &(struct cs_result_cell){});
        cs_json_text(out, "change", sides > 1 ? changes[cs_result_change_of(row)] : nullptr);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}
