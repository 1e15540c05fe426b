/* What the outage that the summary explains rests on: numbers that nobody documents, and the
 * documents for the rest. */
#include <stdlib.h>
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/infrastructure.h"
#include "language/english/pair.h"
#include "language/english/records.h"
#include "language/english/report.h"
#include "reports/run/pages.h"
#include "reports/run/sources.h"
#include "vocabulary/software.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* The phases of the longest outage, and how much of it is whose number. */
struct basis {
    const struct cs_served *worst; /* NULL: nothing was interrupted, or it lasts */
    const struct cs_outage *outage;
    const struct cs_phases *phases;
    cs_time assumed, chosen, documented, measured;
};

static cs_time to_second(cs_time at)
{
    return (at + CS_SECOND / 2) / CS_SECOND * CS_SECOND;
}

/* The moments are rounded and then subtracted, so that all lengths add up to the outage's. */
static cs_time length_of(const struct basis *basis, const struct cs_phase *phase)
{
    return phase->parallel ? 0
                           : to_second(phase->to - basis->outage->from) -
                                 to_second(phase->from - basis->outage->from);
}

static bool is_assumed(const struct cs_phase *phase)
{
    return !phase->is_chosen && strstr(phase->basis, "(assumed") != nullptr;
}

/* The summary's outage; if that lasts, the longest one of the most important service that is back.
 */
static struct basis outage_of(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    bool lasts = summary->outage != nullptr && summary->outage->lasts;
    for (size_t i = 0; lasts && i < services->interrupted; i++) {
        const struct cs_served *served = services->list[i].served;
        if (served->n_outages > 0 && !cs_doc_is_still_out(served)) {
            return (struct basis){.worst = served, .outage = cs_doc_longest(served)};
        }
    }
    return (struct basis){.worst = services->lead, .outage = summary->outage};
}

static struct basis basis_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    struct basis basis = outage_of(summary);
    if (basis.outage == nullptr || basis.outage->lasts) {
        basis.worst = nullptr;
        return basis;
    }
    basis.phases = cs_phases_find(report->story, basis.worst, basis.outage);
    for (size_t i = 0; i < basis.phases->count; i++) {
        const struct cs_phase *phase = &basis.phases->list[i];
        cs_time *sum = phase->is_chosen              ? &basis.chosen
                       : is_assumed(phase)           ? &basis.assumed
                       : cs_phase_is_measured(phase) ? &basis.measured
                                                     : &basis.documented;
        *sum += length_of(&basis, phase);
    }
    return basis;
}

cs_time cs_doc_chosen(const struct cs_summary *summary)
{
    const struct basis basis = basis_of(summary);
    bool is_most = basis.chosen > basis.assumed + basis.documented + basis.measured;
    return is_most && basis.outage == summary->outage ? basis.chosen : 0;
}

static const char *outage_text(const struct cs_document *document, const struct basis *basis)
{
    return FILLED(
        document, basis->worst->n_outages > 1 ? CS_T_LEAD_OUTAGE_LONGEST : CS_T_LEAD_OUTAGE,
        {"name", cs_without_vendor(document->arena,
                                   cs_service_name(document->arena, document->cover->language,
                                                   basis->worst->told->id))},
        {"span", cs_doc_minutes(document->arena, basis->outage->to - basis->outage->from)});
}

static const struct cs_phase *longest_assumed(const struct basis *basis)
{
    const struct cs_phase *longest = nullptr;
    for (size_t i = 0; basis->worst != nullptr && i < basis->phases->count; i++) {
        const struct cs_phase *it = &basis->phases->list[i];
        if (is_assumed(it) &&
            (longest == nullptr || length_of(basis, it) > length_of(basis, longest))) {
            longest = it;
        }
    }
    return longest;
}

struct cs_outage_basis cs_outage_basis_of(const struct cs_summary *summary)
{
    const struct basis basis = basis_of(summary);
    const struct cs_phase *longest = longest_assumed(&basis);
    return (struct cs_outage_basis){
        basis.worst,      basis.worst == nullptr ? nullptr : basis.outage,
        basis.assumed,    basis.chosen,
        basis.documented, basis.measured,
        longest,          longest == nullptr ? 0 : length_of(&basis, longest)};
}

/* ---- Ranges ---- */

/* "500ms", "1m" as a time; -1 when it is none. */
static cs_time time_of(const char *text)
{
    static const struct {
        const char *unit;
        cs_time length;
    } units[] = {{"ms", CS_SECOND / 1000}, {"us", 1},
                 {"s", CS_SECOND},         {"m", 60 * CS_SECOND},
                 {"h", 3600 * CS_SECOND},  {"d", 86400 * CS_SECOND}};
    char *end = nullptr;
    double number = strtod(text, &end);
    for (size_t i = 0; i < CS_LEN(units) && end > text; i++) {
        size_t length = strlen(units[i].unit);
        if (strncmp(end, units[i].unit, length) == 0 && strchr(",) ", end[length]) != nullptr) {
            return (cs_time)(number * (double)units[i].length);
        }
    }
    return -1;
}

/* Its basis is such as "StartTime triangular(30s, 1m, 2m) (assumed …)". The parts of an assumed
 * mixture are in rising order. */
const char *cs_phase_range(const struct cs_report *report, const struct cs_phase *phase)
{
    const char *basis = phase->basis;
    static const char *const kinds[] = {"triangular(", "uniform("};
    for (size_t i = 0; i < CS_LEN(kinds); i++) {
        const char *from = strstr(basis, kinds[i]);
        const char *last = strstr(basis, "mixture(") == nullptr ? nullptr : strstr(basis, "))");
        const char *end = from == nullptr ? nullptr : last != nullptr ? last : strchr(from, ')');
        const char *to = end;
        while (to != nullptr && to > from && to[-1] != ' ') {
            to--;
        }
        if (to == nullptr || to == from) {
            continue;
        }
        cs_time least = time_of(from + strlen(kinds[i]));
        cs_time most = time_of(to);
        if (least >= 0 && most >= 0) {
            return CS_FILLED(report->story->arena, report->story->language, CS_T_FIRST_TO_LAST,
                             {"first", cs_doc_span(report, least)},
                             {"last", cs_doc_span(report, most)});
        }
    }
    return nullptr;
}

/* ---- How to measure it ---- */

static enum cs_fixed_text measure_of(const struct cs_phase *phase)
{
    static const struct {
        const char *phase;
        enum cs_fixed_text text;
    } ways[] = {
        {"start", CS_T_MEASURE_START},
        {"reconnect", CS_T_MEASURE_RECONNECT},
        {"takeover", CS_T_MEASURE_RECONNECT},
        {"disk online", CS_T_MEASURE_CLUSTER_LOG},
        {"address online", CS_T_MEASURE_CLUSTER_LOG},
        {"name online", CS_T_MEASURE_CLUSTER_LOG},
        {"coming online", CS_T_MEASURE_CLUSTER_LOG},
        {"going offline", CS_T_MEASURE_CLUSTER_LOG},
        {"SQL Server start", CS_T_MEASURE_SQL_LOG},
        {"analysis", CS_T_MEASURE_SQL_LOG},
        {"redo", CS_T_MEASURE_SQL_LOG},
        {"undo", CS_T_MEASURE_SQL_LOG},
        {"backup", CS_T_MEASURE_BACKUP},
        {"restore", CS_T_MEASURE_BACKUP},
        {"boot", CS_T_MEASURE_BOOT},
        {"shutdown", CS_T_MEASURE_BOOT},
        {"crash dump", CS_T_MEASURE_BOOT},
        {"service start", CS_T_MEASURE_BOOT},
        {"hypervisor restart", CS_T_MEASURE_VM_RESTART},
        {"mirror switch", CS_T_MEASURE_MIRROR},
        {"monitoring", CS_T_MEASURE_MONITORING},
        {"operator response", CS_T_MEASURE_RESPONSE},
    };
    for (size_t i = 0; i < CS_LEN(ways) && !phase->is_chosen; i++) {
        if (strcmp(ways[i].phase, phase->name) == 0) {
            return ways[i].text;
        }
    }
    return phase->is_chosen ? CS_T_MEASURE_PEOPLE : CS_T_MEASURE_TEST;
}

static void add_row(struct cs_document *document, const char *part, cs_time span, const char *range,
                    const char *measure)
{
    cs_doc_add(document, part, CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_doc_minutes(document->arena, span), CS_INK_BOLD, 0);
    cs_doc_add(document, range == nullptr ? "" : range, CS_INK_PLAIN, 0);
    cs_doc_add(document, measure, CS_INK_PLAIN, 0);
}

const char *cs_doc_phase_text(const struct cs_document *document, const struct cs_phase *phase)
{
    if (!phase->is_chosen && phase->label == cs_doc_fixed(document, CS_T_PHASE_BY_HAND)) {
        return cs_without_vendor(document->arena, phase->text); /* it says who does what */
    }
    /* What follows a semicolon has times of the trace. */
    const char *text = cs_arena_printf(document->arena, "%s: %.*s", phase->label,
                                       (int)strcspn(phase->text, ";"), phase->text);
    const char *type = strrchr(text, '('); /* "X (Generic Service)" */
    if (phase->is_chosen) {
        struct cs_text what = {0};
        cs_action_words(document->report->story, phase->ended_by, &what);
        text = FILLED(document, CS_T_UNTIL_ACTION, {"what", what.bytes});
        cs_text_free(&what);
    } else if (type != nullptr && type > text && type[-1] == ' ' && strchr(type, ')') != nullptr) {
        const char *rest = strchr(type, ')') + 1;
        text = cs_arena_printf(document->arena, "%.*s%s", (int)(type - 1 - text), text, rest);
    }
    /* "SQL Server start: SQL Server" */
    const char *rest = phase->is_chosen ? "" : text + strlen(phase->label) + strlen(": ");
    return rest[0] != '\0' && strncmp(phase->label, rest, strlen(rest)) == 0
               ? phase->label
               : cs_without_vendor(document->arena, text);
}

void cs_doc_largest_assumption(struct cs_document *document, const struct cs_summary *summary)
{
    enum { LEAST_SHARE = 4 }; /* a quarter of the outage */
    const struct basis basis = basis_of(summary);
    const struct cs_phase *largest = longest_assumed(&basis);
    if (largest != nullptr && length_of(&basis, largest) > 0 &&
        LEAST_SHARE * length_of(&basis, largest) >= basis.outage->to - basis.outage->from) {
        const char *range = cs_phase_range(document->report, largest);
        cs_doc_text(
            document, CS_INK_PLAIN,
            FILLED(document, CS_T_FIRST_MEASURE, {"text", cs_doc_phase_text(document, largest)},
                   {"span", range != nullptr
                                ? range
                                : cs_doc_span(document->report, length_of(&basis, largest))}));
    }
}

/* The longest parts that are assumed or chosen; the others in one row. */
static void add_parts(struct cs_document *document, const struct basis *basis)
{
    const size_t most = 4;
    bool *told = CS_NEW_ARRAY(document->arena, bool, basis->phases->count + 1);
    cs_time rest = basis->assumed + basis->chosen;
    for (size_t row = 0; row < most; row++) {
        size_t next = basis->phases->count;
        for (size_t i = 0; i < basis->phases->count; i++) {
            const struct cs_phase *phase = &basis->phases->list[i];
            bool is_due = !told[i] && (phase->is_chosen || is_assumed(phase)) &&
                          length_of(basis, phase) > 0;
            if (is_due &&
                (next == basis->phases->count ||
                 length_of(basis, phase) > length_of(basis, &basis->phases->list[next]))) {
                next = i;
            }
        }
        if (next == basis->phases->count) {
            break;
        }
        const struct cs_phase *phase = &basis->phases->list[next];
        told[next] = true;
        rest -= length_of(basis, phase);
        add_row(document, cs_doc_sentence(document, cs_doc_phase_text(document, phase)),
                length_of(basis, phase), cs_phase_range(document->report, phase),
                cs_doc_fixed(document, measure_of(phase)));
    }
    if (rest > 0) {
        add_row(document, cs_doc_fixed(document, CS_T_LEAD_OTHER_PARTS), rest, "", "");
    }
}

void cs_doc_main_assumptions(struct cs_document *document, const struct cs_summary *summary)
{
    const struct basis basis = basis_of(summary);
    if (basis.worst == nullptr) {
        if (summary->outage != nullptr && !document->report->story->is_real) {
            cs_doc_section(document, "matters", CS_T_LEAD_ASSUMPTIONS);
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_APPENDIX_LASTING));
        }
        return;
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_LEAD_PART), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_FIRST_OWN), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_LEAD_ASSUMED_RANGE), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_LEAD_MEASURE), CS_ALIGN_START, 1}};
    cs_doc_section(document, "matters", CS_T_LEAD_ASSUMPTIONS);
    if (basis.assumed + basis.chosen == 0) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_MATTERS_NONE));
        return;
    }
    cs_doc_set_more(document, outage_text(document, &basis));
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    add_parts(document, &basis);
    if (basis.measured > 0) {
        add_row(document, cs_doc_fixed(document, CS_T_MEASURED), basis.measured, "",
                cs_doc_fixed(document, CS_T_LEAD_NO_MEASURE));
    }
    if (basis.documented > 0) {
        add_row(document, cs_doc_fixed(document, CS_T_LEAD_DOCUMENTED_PARTS), basis.documented, "",
                cs_doc_fixed(document, CS_T_LEAD_LOOK_UP));
    }
}

/* ---- Sources ---- */

enum { GUIDE_PAGES = 100, MOST_SOURCES = 3 /* the full report has all */ };

/* Marks the pages that a source names: "guide, pages 7, 18; X45", "GUIDE p.5, p.7; X18". */
static void find_pages(const char *source, bool *pages)
{
    const char *at = strstr(source, "GUIDE p.");
    at = at == nullptr ? strstr(source, "guide, page") : at;
    bool in_list = false;
    while (at != nullptr && *at != '\0' && *at != ';') {
        char *end = nullptr;
        if (in_list && *at >= '0' && *at <= '9') {
            unsigned long page = strtoul(at, &end, 10);
            pages[page < GUIDE_PAGES ? page : 0] = true;
            at = end + strspn(end, ", ");
        } else {
            in_list = strncmp(at, " page", 5) == 0 || strncmp(at, "p.", 2) == 0;
            at += in_list ? strspn(at, " pages.") : 1;
        }
    }
}

/* Milestone's guide, with the pages behind the rules that applied and the events of the run.
 * NULL: the run has no XProtect. */
static const char *guide_text(const struct cs_document *document)
{
    const struct cs_judgement *judgement = document->report->judgement;
    const struct cs_trace *trace = document->report->story->trace;
    bool pages[GUIDE_PAGES] = {false};
    if (!cs_doc_has_people(document->report)) {
        return nullptr;
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        if (judgement->rules[i].exercised > 0 && judgement->rules[i].rule->source != nullptr) {
            find_pages(judgement->rules[i].rule->source, pages);
        }
    }
    for (size_t i = 0; i < trace->count; i++) {
        if (trace->records[i].t_us > 0 && trace->records[i].rule != nullptr) {
            find_pages(trace->records[i].rule, pages);
        }
    }
    struct cs_text list = {0};
    size_t count = 0;
    for (size_t page = 1; page < GUIDE_PAGES; page++) {
        if (pages[page]) {
            cs_text_printf(&list, "%s%zu", count++ == 0 ? "" : ", ", page);
        }
    }
    const char *guide = cs_doc_fixed(document, CS_T_LEAD_GUIDE);
    return count == 0 ? guide
                      : FILLED(document, count == 1 ? CS_T_LEAD_PAGE : CS_T_LEAD_PAGES,
                               {"title", guide}, {"pages", cs_text_keep(document->arena, &list)});
}

/* The pages of Microsoft's on which the documented parts of the outage rest. */
static const struct cs_sources *outage_sources(const struct cs_document *document,
                                               const struct cs_summary *summary)
{
    const struct basis basis = basis_of(summary);
    struct cs_sources *sources = CS_NEW(document->arena, struct cs_sources);
    for (size_t i = 0; basis.worst != nullptr && i < basis.phases->count; i++) {
        cs_sources_find(document->arena, basis.phases->list[i].basis, sources);
    }
    return sources;
}

void cs_doc_main_sources(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_sources *sources = outage_sources(document, summary);
    const char *guide = guide_text(document);
    if (guide == nullptr && sources->count == 0) {
        return;
    }
    cs_doc_section(document, "sources", CS_T_SOURCES);
    cs_doc_list(document);
    if (document->report->story->pair != nullptr) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_MIRRORED_SOURCE), CS_INK_PLAIN, 0);
    }
    if (guide != nullptr) {
        cs_doc_add(document, guide, CS_INK_PLAIN, 0);
    }
    for (size_t i = 0; i < sources->count && i < MOST_SOURCES; i++) {
        cs_doc_add(document, FILLED(document, CS_T_LEAD_SOURCE, {"title", sources->list[i].title}),
                   CS_INK_PLAIN, 0);
        cs_doc_set_link(document, sources->list[i].address);
    }
}
