/* The parts of a summary as blocks of a document: the same on a terminal and in reports. */
#include <string.h>

#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "reports/run/pages.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* ---- Services and targets ---- */

/* Targets limit single outages. With them, FIGURE and RANGE are those of the longest outage, and
 * TOTAL adds the downtime; without, they are those of the downtime, and LONGEST adds that outage.
 */
enum column { NAME, TARGET, FIGURE, LONGEST, RANGE, TOTAL, RESULT, COLUMNS };

static const char *cell_of(const struct cs_document *document, const struct cs_summary *summary,
                           const struct cs_summary_row *row, enum column column)
{
    const struct cs_report *report = document->report;
    const struct cs_target *target = row->target;
    bool is_judged = summary->services.targets->count > 0;
    bool is_partial = row->served != nullptr && row->served->n_outages == 0 &&
                      row->served->partial != nullptr;
    switch (column) {
    case NAME:
        return row->name;
    case TARGET:
        return target == nullptr ? "" : cs_target_limit(report, target);
    case FIGURE:
        return is_judged ? cs_summary_longest(report, row) : cs_summary_figure(report, row);
    case LONGEST:
        return cs_row_is_loss(row) ? "" : cs_doc_span(report, row->longest);
    case RANGE:
        return row->spread == nullptr || is_partial ? ""
               : is_judged                          ? cs_doc_longest_range(report, row->spread)
                                                    : cs_doc_range(report, row->spread);
    case TOTAL:
        return row->served == nullptr || cs_row_is_loss(row) ||
                       (target != nullptr && target->kind == CS_TARGET_DATA)
                   ? ""
                   : cs_doc_downtime(report, row->served);
    case RESULT:
    case COLUMNS:
        break;
    }
    return target == nullptr ? "" : cs_target_verdict(report, target);
}

static enum cs_ink ink_of(const struct cs_summary_row *row, enum column column)
{
    static const enum cs_ink inks[CS_VERDICTS] = {[CS_VERDICT_PASS] = CS_INK_GOOD,
                                                  [CS_VERDICT_FAIL] = CS_INK_BAD,
                                                  [CS_VERDICT_NOT_EXERCISED] = CS_INK_FAINT,
                                                  [CS_VERDICT_UNDECIDED] = CS_INK_DOUBT};
    if (column == FIGURE) {
        const bool is_of_data = row->target != nullptr && row->target->kind == CS_TARGET_DATA;
        return cs_row_is_loss(row) ||
                       (!is_of_data && row->served != nullptr && cs_doc_is_still_out(row->served))
                   ? CS_INK_BAD
                   : CS_INK_BOLD;
    }
    return column == RESULT && row->target != nullptr ? inks[row->target->verdict] : CS_INK_PLAIN;
}

static bool has_several_outages(const struct cs_summary_services *services)
{
    for (size_t i = 0; i < services->n_main; i++) {
        if (cs_has_further_outages(services->rows[i].served)) {
            return true;
        }
    }
    return false;
}

static const char *title_of(const struct cs_document *document, const struct cs_summary *summary,
                            enum column column, bool is_page)
{
    static const enum cs_fixed_text titles[COLUMNS] = {
        CS_T_SERVICE,     CS_T_TARGET, CS_T_FIRST_OWN, CS_T_LONGEST,
        CS_T_FIRST_RANGE, CS_T_TOTAL,  CS_T_RESULT};
    const struct cs_spread *spread = document->report->spread;
    if (column == RANGE && spread != nullptr && cs_spread_tail(spread) == 0) {
        return FILLED(document, CS_T_LEAD_RANGE_ALL,
                      {"count", cs_doc_number(document, spread->count)});
    }
    if (column == RANGE && is_page) {
        return cs_doc_fixed(document, CS_T_LEAD_RANGE);
    }
    if (column == FIGURE && summary->services.targets->count > 0 &&
        has_several_outages(&summary->services)) {
        return cs_doc_fixed(document, CS_T_FIRST_LONGEST);
    }
    if (column == FIGURE && is_page) {
        return cs_doc_fixed(document, has_several_outages(&summary->services) ? CS_T_PAGE_DOWNTIME
                                                                              : CS_T_PAGE_OUTAGE);
    }
    bool of_roles = column == NAME && summary->services.kind == CS_SERVED_ROLE;
    return cs_doc_fixed(document, of_roles ? CS_T_ROLE : titles[column]);
}

/* The columns that the table takes on a terminal if no cell is wrapped. */
static unsigned width_of(const struct cs_document *document, const struct cs_summary *summary,
                         const bool *shown)
{
    enum { GAP = 2 };
    unsigned total = 0;
    for (enum column column = NAME; column < COLUMNS; column++) {
        unsigned widest = cs_paper_columns(title_of(document, summary, column, false));
        for (size_t i = 0; shown[column] && i < summary->services.n_main; i++) {
            unsigned own = cs_paper_columns(
                cell_of(document, summary, &summary->services.rows[i], column));
            widest = own > widest ? own : widest;
        }
        total += shown[column] ? widest + GAP : 0;
    }
    return total;
}

/* The record that began its longest outage, to which a page leads; 0: none. */
static uint64_t record_of(const struct cs_summary_row *row)
{
    const struct cs_record *began = row->served == nullptr || row->served->n_outages == 0
                                        ? nullptr
                                        : cs_doc_longest(row->served)->began;
    return began == nullptr ? 0 : began->seq;
}

static void add_table(struct cs_document *document, const struct cs_summary *summary,
                      unsigned width)
{
    const struct cs_summary_services *services = &summary->services;
    bool targets = services->targets->count > 0;
    bool several = has_several_outages(services);
    bool shown[COLUMNS] = {[NAME] = true,
                           [TARGET] = targets,
                           [FIGURE] = true,
                           [LONGEST] = several && !targets && width == 0,

                           [TOTAL] = several && targets,
                           [RESULT] = targets};
    for (size_t i = 0; i < services->n_main; i++) {
        shown[RANGE] |= services->rows[i].spread != nullptr;
    }
    if (targets && width > 0 && width_of(document, summary, shown) > width) {
        shown[RANGE] = false; /* the results say what the repetitions came to */
    }
    struct cs_column columns[COLUMNS];
    size_t count = 0;
    for (enum column column = NAME; column < COLUMNS; column++) {
        bool is_text = column == NAME || column == RESULT || (column == RANGE && width > 0);
        if (shown[column]) {
            const char *title = title_of(document, summary, column, width == 0);
            columns[count++] = (struct cs_column){title, is_text ? CS_ALIGN_START : CS_ALIGN_END,
                                                  column == NAME ||
                                                      (column == RESULT && width > 0)};
        }
    }
    cs_doc_table(document, nullptr, columns, count);
    for (size_t i = 0; i < services->n_main; i++) {
        for (enum column column = NAME, place = 0; column < COLUMNS; column++) {
            const char *text = shown[column]
                                   ? cell_of(document, summary, &services->rows[i], column)
                                   : nullptr;
            if (text == nullptr) {
                continue;
            }
            const struct cs_column *own = &columns[place++];
            /* On a terminal, cells as wide as their title keep that on one line. */
            int least = width == 0 || own->weight > 0 ? 0 : (int)strlen(own->title);
            cs_doc_add(document,
                       cs_arena_printf(document->arena, "%*s",
                                       own->align == CS_ALIGN_END ? least : -least, text),
                       ink_of(&services->rows[i], column),
                       column == NAME ? record_of(&services->rows[i]) : 0);
        }
    }
}

/* The longest outage of all repetitions, for the first service that misses its target. */
static void add_worst(struct cs_document *document, const struct cs_summary_services *services)
{
    const struct cs_spread *spread = document->report->spread;
    for (const struct cs_summary_row *it = services->rows; it < services->rows + services->n_main;
         it++) {
        if (it->spread == nullptr || it->target == nullptr ||
            it->target->verdict != CS_VERDICT_FAIL || it->target->kind != CS_TARGET_OUTAGE) {
            continue;
        }
        const struct cs_spread_time worst = cs_spread_longest(document->arena, spread,
                                                              it->spread)[spread->count - 1];
        if (worst.out > it->target->limit && !it->target->lasts) {
            cs_doc_text(document, CS_INK_PLAIN,
                        FILLED(document, worst.lasts ? CS_T_LEAD_WORST_LASTS : CS_T_LEAD_WORST_RUN,
                               {"runs", cs_doc_number(document, spread->count)},
                               {"name", cs_service_name(document->arena, document->cover->language,
                                                        it->spread->id)},
                               {"span", cs_doc_span(document->report, worst.out)}));
        }
        return;
    }
}

void cs_doc_services(struct cs_document *document, const struct cs_summary *summary, unsigned width)
{
    const struct cs_summary_services *services = &summary->services;
    if (services->n_main > 0) {
        add_table(document, summary, width);
        add_worst(document, services);
    }
    if (services->others[0] != '\0') {
        cs_doc_text(document, width == 0 ? CS_INK_FAINT : CS_INK_PLAIN, services->others);
    }
    if (services->lead != nullptr && services->unaffected[0] != '\0') {
        cs_doc_text(document, width == 0 ? CS_INK_FAINT : CS_INK_GOOD,
                    FILLED(document, CS_T_FIRST_UNAFFECTED, {"names", services->unaffected}));
    }
}

/* ---- Key events ---- */

void cs_doc_key_events(struct cs_document *document, const struct cs_summary *summary, bool all)
{
    cs_doc_steps(document);
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        if (event->is_minor && !all) {
            continue;
        }
        cs_doc_add(document, cs_summary_clock(summary->report->story, summary->zero, event->at),
                   CS_INK_PLAIN, 0);
        bool is_return = event->kind == CS_EVENT_RECOVERY || event->kind == CS_EVENT_ALL_BACK;
        cs_doc_add(document, event->text, CS_INK_PLAIN,
                   event->records[is_return ? event->count - 1 : 0]->seq);
        const char *more = all ? event->detail : event->repetitions;
        cs_doc_set_more(document, more[0] == '\0' ? nullptr : more);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- What the reader must know besides ---- */

void cs_doc_failures(struct cs_document *document, const char *mark)
{
    enum { MOST = 5 };
    cs_doc_list(document);
    cs_doc_add_failures(document, mark[0] != '\0' || document->cover->is_full);
    struct cs_block *list = &document->blocks[document->count - 1];
    size_t all = list->n_words;
    list->n_words = all > MOST ? MOST : all;
    for (size_t i = 0; i < list->n_words && mark[0] != '\0'; i++) {
        list->words[i].text = cs_arena_printf(document->arena, "%s%s", mark, list->words[i].text);
        list->words[i].ink = CS_INK_PLAIN;
    }
    if (all > MOST) {
        cs_doc_add(document,
                   FILLED(document, mark[0] == '\0' ? CS_T_AND_MORE : CS_T_FIRST_MORE_FAILURES,
                          {"count", cs_doc_number(document, all - MOST)}),
                   CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

void cs_doc_cautions(struct cs_document *document, const struct cs_summary *summary,
                     bool is_terminal)
{
    cs_doc_list(document);
    for (size_t i = 0; i < summary->notices.count; i++) {
        const struct cs_statement *notice = &summary->notices.list[i];
        if (is_terminal || !notice->is_assumption) {
            cs_doc_add(document, notice->text, CS_INK_DOUBT, notice->seq);
        }
    }
    if (summary->risks.count > 0 && !is_terminal) {
        (void)cs_doc_drop_if_empty(document);
        cs_doc_heading(document, cs_doc_fixed(document, CS_T_LEAD_RISKS));
        cs_doc_list(document);
    }
    for (size_t i = 0; i < summary->risks.count; i++) {
        const char *text = summary->risks.list[i].text;
        cs_doc_add(document, is_terminal ? FILLED(document, CS_T_LEAD_RISK, {"text", text}) : text,
                   CS_INK_DOUBT, summary->risks.list[i].seq);
    }
    (void)cs_doc_drop_if_empty(document);
}
