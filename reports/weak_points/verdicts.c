/* The verdicts on outage limits by type of failure: in words, and as tables. */
#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "language/numbers.h"
#include "language/tasks.h"
#include "reports/weak_points/layout.h"

enum { MOST_COLUMNS = 3 }; /* of subjects in one table */

/* ---- Words ---- */

/* The row that has the failure; NULL: none. */
static const struct cs_weak_row *row_with(const struct cs_weak_summary *summary,
                                          const struct cs_weak_failure *failure)
{
    for (size_t i = 0; i < summary->points->in_list[CS_WEAK_SINGLE]; i++) {
        for (size_t k = 0; k < summary->rows[i].finding->n_failures; k++) {
            if (summary->rows[i].finding->failures[k] == failure) {
                return &summary->rows[i];
            }
        }
    }
    return nullptr;
}

const char *cs_weak_bounded(const struct cs_weak_words *words,
                            const struct cs_failure_verdict *verdict, const char *outage)
{
    if (verdict->lasts && verdict->fate != CS_DATA_INTACT) {
        return CS_WEAK_SAY(words,
                           verdict->fate == CS_DATA_WORST ? CS_T_WEAK_NO_BACKUP_LEFT
                                                          : CS_T_WEAK_WITH_RESTORE,
                           {"span", cs_weak_span(words, verdict->at_most)});
    }
    if (verdict->lasts && verdict->result == CS_TARGET_MET && verdict->at_most == 0) {
        outage = words->language->texts[CS_T_NO_OUTAGE]; /* people act before it begins */
    } else if (verdict->lasts && (verdict->result == CS_TARGET_MET || verdict->tasks != 0)) {
        const bool is_manual = verdict->tasks != 0 && verdict->recovery == CS_RECOVERY_MANUAL;
        outage = CS_WEAK_SAY(words, is_manual ? CS_T_UP_TO : CS_T_WEAK_AT_MOST, {"outage", outage},
                             {"span", cs_weak_span(words, verdict->at_most)});
    }
    return cs_say_with_tasks(words->arena, words->language, outage, verdict->tasks);
}

const char *cs_weak_verdict(const struct cs_weak_words *words,
                            const struct cs_failure_verdict *verdict, const char *outage)
{
    const enum cs_fixed_text text = verdict->result == CS_TARGET_MISSED ? CS_T_WEAK_IS_MISSED
                                    : verdict->open_size != nullptr     ? CS_T_WEAK_IS_OPEN
                                    : verdict->is_narrow                ? CS_T_WEAK_IS_NARROW
                                    : verdict->result == CS_TARGET_MET  ? CS_T_WEAK_IS_MET
                                    : verdict->limit > 0                ? CS_T_WEAK_IS_UNTESTED
                                                                        : CS_T_WEAK_IS_NOT_JUDGED;
    if (verdict->result == CS_TARGET_MET && verdict->takes_control_room) {
        outage = CS_WEAK_SAY(words, CS_T_WEAK_ELSEWHERE, {"outage", outage});
    }
    return CS_WEAK_SAY(words, text, {"outage", outage});
}

static struct cs_weak_judgement judgement_of(const struct cs_weak_summary *summary,
                                             const struct cs_failure_verdict *verdict)
{
    const struct cs_weak_words *words = &summary->words;
    struct cs_weak_judgement it = {
        .verdict = verdict,
        .outage = words->language
                      ->texts[verdict->is_always_out ? CS_T_WEAK_NEVER_WORKS : CS_T_NO_OUTAGE]};
    if (verdict->outage != nullptr) {
        it.outage = cs_weak_bounded(words, verdict, cs_weak_worst(words, verdict->outage));
        it.row = row_with(summary, verdict->failure);
        it.replay = cs_weak_outage_replay(summary, verdict->failure, verdict->outage);
    }
    if (verdict->misses > 0) {
        it.frequency = cs_weak_frequency(words, verdict->misses);
        const struct cs_weak_service *service = verdict->outage->service;
        if (service->subject->n_services > 1) {
            it.frequency = CS_WEAK_SAY(words,
                                       service->subject->is_uneven ? CS_T_WEAK_WORST_MACHINE
                                                                   : CS_T_WEAK_PER_MACHINE,
                                       {"frequency", it.frequency}, {"machine", service->machine});
        }
    }
    it.text = cs_weak_verdict(words, verdict, it.outage);
    return it;
}

static void judge(const struct cs_weak_summary *summary, struct cs_weak_judged *judged)
{
    bool is_uniform = true;
    /* "Other" comes last. */
    for (size_t i = 1; i <= CS_AFTER_MAINTENANCE; i++) {
        const struct cs_failure_verdict *verdict =
            &judged->subject->verdicts[i % CS_AFTER_MAINTENANCE];
        if (verdict->n_failures > 0) {
            judged->types[judged->n_types++] = judgement_of(summary, verdict);
            is_uniform = is_uniform && (verdict->limit == 0 || judged->limit == 0 ||
                                        verdict->limit == judged->limit);
            judged->limit = verdict->limit > 0 ? verdict->limit : judged->limit;
            judged->missed = judged->missed || verdict->result == CS_TARGET_MISSED;
        }
    }
    judged->limit = is_uniform ? judged->limit : 0;
}

void cs_weak_select_verdicts(struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    summary->judged = CS_NEW_ARRAY(summary->words.arena, struct cs_weak_judged,
                                   points->n_subjects + 1);
    for (size_t i = 0; i < points->n_subjects; i++) {
        if (points->subjects[i].has_limit) {
            struct cs_weak_judged *judged = &summary->judged[summary->n_judged++];
            judged->subject = &points->subjects[i];
            judge(summary, judged);
        }
    }
}

/* ---- The overview: a column for each target ---- */

static enum cs_ink ink_of(const struct cs_weak_judgement *judgement)
{
    static const enum cs_ink inks[CS_TARGET_RESULTS] = {[CS_TARGET_NONE] = CS_INK_FAINT,
                                                        [CS_TARGET_MET] = CS_INK_GOOD,
                                                        [CS_TARGET_MISSED] = CS_INK_BAD,
                                                        [CS_TARGET_UNDECIDED] = CS_INK_DOUBT};
    return inks[judgement->verdict->result];
}

static const char *with_limit(const struct cs_weak_words *words, const char *text, cs_time limit)
{
    return limit == 0 ? text
                      : CS_WEAK_SAY(words, CS_T_WEAK_WITH_LIMIT, {"text", text},
                                    {"span", cs_weak_span(words, limit)});
}

/* Those that are missed have precedence; the order stays. */
static size_t choose_columns(const struct cs_weak_summary *summary,
                             const struct cs_weak_judged **chosen)
{
    size_t missed = 0, count = 0;
    for (size_t i = 0; i < summary->n_judged; i++) {
        missed += summary->judged[i].missed;
    }
    for (size_t i = 0; i < summary->n_judged && count < MOST_COLUMNS; i++) {
        if (summary->judged[i].missed || count + missed < MOST_COLUMNS) {
            chosen[count++] = &summary->judged[i];
        }
        missed -= summary->judged[i].missed;
    }
    return count;
}

/* "Other" needs a line only if it interrupts something. */
static bool is_harmless_rest(const struct cs_weak_judged *const *chosen, size_t count, size_t place)
{
    bool is_harmless = true;
    for (size_t k = 0; k < count; k++) {
        const struct cs_failure_verdict *verdict = chosen[k]->types[place].verdict;
        is_harmless = is_harmless && verdict->type == CS_AFTER_OTHER && verdict->outage == nullptr;
    }
    return is_harmless;
}

void cs_weak_add_verdicts(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_words *words = &layout->summary->words;
    const struct cs_weak_judged *chosen[MOST_COLUMNS];
    struct cs_column columns[1 + MOST_COLUMNS] = {
        {cs_doc_fixed(document, CS_T_WEAK_WORST_AFTER), CS_ALIGN_START, 0}};
    size_t count = choose_columns(layout->summary, chosen);
    if (count == 0) {
        return;
    }
    for (size_t k = 0; k < count; k++) {
        columns[1 + k] = (struct cs_column){
            with_limit(words, chosen[k]->subject->name, chosen[k]->limit), CS_ALIGN_START, 1};
    }
    cs_doc_table(document, nullptr, columns, 1 + count);
    for (size_t t = 0; t < chosen[0]->n_types; t++) {
        bool has_limit = false;
        for (size_t k = 0; k < count; k++) {
            has_limit = has_limit || chosen[k]->types[t].verdict->limit > 0;
        }
        if (!has_limit || is_harmless_rest(chosen, count, t)) {
            continue;
        }
        cs_doc_add(document, cs_failure_types[chosen[0]->types[t].verdict->type].label,
                   CS_INK_PLAIN, 0);
        for (size_t k = 0; k < count; k++) {
            const struct cs_weak_judgement *it = &chosen[k]->types[t];
            const char *text = with_limit(words, it->text,
                                          chosen[k]->limit > 0 ? 0 : it->verdict->limit);
            if (it->frequency != nullptr && count == 1) {
                text = CS_WEAK_SAY(words, CS_T_WEAK_HOW_OFTEN, {"text", text},
                                   {"frequency", it->frequency});
            }
            cs_doc_add(document, it->verdict->limit > 0 ? text : "", ink_of(it), 0);
        }
    }
    if (!cs_doc_drop_if_empty(document) && count < layout->summary->n_judged) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_WEAK_SAY(words, CS_T_WEAK_MORE_TARGETS,
                                {"count", cs_doc_number(document, count)},
                                {"all", cs_doc_number(document, layout->summary->n_judged)}));
    }
}

/* ---- In full: a table for each target ---- */

/* With the number of its row, if the reader has that. */
static const char *say_worst(const struct cs_weak_layout *layout,
                             const struct cs_weak_judgement *it)
{
    if (it->row == nullptr) {
        return "";
    }
    const char *title = it->verdict->failure->title;
    return it->row->is_shown || layout->paper != nullptr || cs_has_appendix(layout->document->cover)
               ? CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_IN_ROW, {"title", title},
                             {"number", it->row->number})
               : title;
}

void cs_weak_add_all_verdicts(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_weak_words *words = &summary->words;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TYPE), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_WEAK_WORST_FAILURE), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_WEAK_OUTAGE), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_WEAK_HOW_OFTEN_MISSED), CS_ALIGN_START, 3}};
    if (summary->n_judged == 0) {
        return;
    }
    cs_doc_section(document, "verdicts", CS_T_WEAK_VERDICTS);
    for (const struct cs_weak_judged *judged = summary->judged;
         judged < summary->judged + summary->n_judged; judged++) {
        cs_doc_heading(document, with_limit(words, judged->subject->name, judged->limit));
        cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !judged->missed);
        for (const struct cs_weak_judgement *it = judged->types;
             it < judged->types + judged->n_types; it++) {
            if (is_harmless_rest(&judged, 1, (size_t)(it - judged->types))) {
                continue;
            }
            const char *unrated = it->verdict->failure != nullptr &&
                                          it->verdict->result == CS_TARGET_MISSED
                                      ? cs_doc_fixed(document, it->verdict->failure->per_year > 0
                                                                   ? CS_T_WEAK_REPAIRED_IN_TIME
                                                                   : CS_T_WEAK_NO_RATE)
                                      : "";
            cs_doc_add(document, cs_failure_types[it->verdict->type].label, CS_INK_PLAIN, 0);
            cs_doc_add(document, say_worst(layout, it), CS_INK_PLAIN, 0);
            cs_doc_add(document,
                       with_limit(words, it->text, judged->limit > 0 ? 0 : it->verdict->limit),
                       ink_of(it), 0);
            if (judged->missed) {
                cs_doc_add(document, it->frequency != nullptr ? it->frequency : unrated,
                           CS_INK_PLAIN, 0);
            }
        }
    }
}
