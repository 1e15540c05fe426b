/* The failures of one or several designs. Those of a kind with the same values share a row. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "reports/campaigns/summary/page.h"

#define OF " of "

struct kind {
    const struct cs_campaign_process *first;
    const char *name; /* its identifier in designs, "ServerHardware" */
    const char **parts;
    size_t n_parts;
    const char *designs; /* the labels of those that have it */
    size_t n_designs, last_design;
    size_t order; /* in the designs */
    double share; /* the most that one such failure has of the downtime of a service */
};

struct kinds {
    struct kind *list;
    size_t count;
};

/* ---- Where values are from ---- */

/* "assumed: one server in ten breaks down in a year" */
static const char *say_provenance(const struct cs_document *document, const char *provenance,
                                  const char *source)
{
    static const char ours[] = "ours: "; /* which goes without saying of what is assumed */
    const char *word = provenance == nullptr ? "" : provenance;
    if (source == nullptr || source[0] == '\0') {
        return word;
    }
    if (strncmp(source, "--", 2) == 0) { /* an option: where in it is for messages */
        size_t length = 2 + strspn(source + 2, "abcdefghijklmnopqrstuvwxyz");
        return cs_arena_printf(document->arena, "%s (%.*s)", word, (int)length, source);
    }
    bool skips = cs_campaign_is_assumed(provenance) && strncmp(source, ours, strlen(ours)) == 0;
    return cs_arena_printf(document->arena, "%s%s%s", word, word[0] == '\0' ? "" : ": ",
                           source + (skips ? strlen(ours) : 0));
}

void cs_tell_origin(struct cs_document *document, const struct cs_campaign_process *process,
                    bool sources)
{
    const char *text = say_provenance(document, process->provenance,
                                      sources ? process->source : nullptr);
    if (process->repair_provenance != nullptr &&
        (!cs_same_text(process->provenance, process->repair_provenance) ||
         (sources && process->repair_source != nullptr &&
          !cs_same_text(process->repair_source, process->source)))) {
        text = CS_SAID(document, sources ? CS_T_SIZE_ORIGINS : CS_T_SIZE_ORIGINS_BRIEFLY,
                       {"often", text},
                       {"long", say_provenance(document, process->repair_provenance,
                                               sources ? process->repair_source : nullptr)});
    }
    cs_tell_cell(document, text);
}

/* ---- Rows ---- */

static bool is_of(const struct kind *kind, const char *failure)
{
    const size_t length = strlen(kind->name);
    return strncmp(kind->name, failure, length) == 0 &&
           (failure[length] == '\0' || strncmp(failure + length, OF, strlen(OF)) == 0);
}

static bool has_values(const struct kind *kind, const struct cs_campaign_process *process)
{
    const struct cs_campaign_process *first = kind->first;
    return cs_same_text(first->every, process->every) &&
           cs_same_text(first->repair, process->repair) &&
           cs_same_text(first->provenance, process->provenance) &&
           cs_same_text(first->repair_provenance, process->repair_provenance);
}

static struct kind *kind_of(struct cs_arena *arena, struct kinds *kinds, size_t room,
                            const struct cs_campaign_process *process)
{
    struct kind *it = kinds->list;
    while (it < kinds->list + kinds->count &&
           !(is_of(it, process->name) && has_values(it, process))) {
        it++;
    }
    if (it == kinds->list + kinds->count) {
        const char *of = strstr(process->name, OF);
        *it = (struct kind){.first = process,
                            .order = kinds->count++,
                            .name = of == nullptr ? process->name
                                                  : cs_arena_text(arena, process->name,
                                                                  (size_t)(of - process->name)),
                            .parts = CS_NEW_ARRAY(arena, const char *, room)};
    }
    return it;
}

/* Whoever reads the table should check the first rows first. */
static void weigh(struct kind *kind, const struct cs_campaign_result *result)
{
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        for (size_t k = 0; it->kind == result->services->kind && k < it->n_causes; k++) {
            if (it->budget_us > 0 && is_of(kind, it->causes[k].name)) {
                kind->share = fmax(kind->share,
                                   (double)it->causes[k].downtime_us / (double)it->budget_us);
            }
        }
    }
}

static int by_share(const void *a, const void *b)
{
    const struct kind *one = a, *other = b;
    return one->share != other->share ? (one->share > other->share ? -1 : 1)
                                      : (one->order > other->order) - (one->order < other->order);
}

static struct kinds find_kinds(const struct cs_document *words, struct cs_rated_designs designs)
{
    size_t room = 1, most = 1;
    for (size_t d = 0; d < designs.count; d++) {
        room += designs.list[d]->n_processes;
        most = most > designs.list[d]->n_processes ? most : designs.list[d]->n_processes;
    }
    struct kinds kinds = {CS_NEW_ARRAY(words->arena, struct kind, room), 0};
    for (size_t d = 0; d < designs.count; d++) {
        const struct cs_campaign_result *result = designs.list[d];
        for (const struct cs_campaign_process *process = result->processes;
             process < result->processes + result->n_processes; process++) {
            struct kind *it = cs_has_rate(process) ? kind_of(words->arena, &kinds, most, process)
                                                   : nullptr;
            if (it != nullptr && (it->n_designs == 0 || it->last_design != d)) {
                it->n_designs++;
                it->last_design = d;
                it->designs = cs_join(words, it->designs, ", ",
                                      designs.labels == nullptr ? nullptr : designs.labels[d]);
                weigh(it, result);
            }
            if (it != nullptr && it->n_designs == 1 && process->target != nullptr) {
                it->parts[it->n_parts++] = process->target;
            }
        }
    }
    qsort(kinds.list, kinds.count, sizeof *kinds.list, by_share);
    return kinds;
}

/* A family with several rows is told apart by the designs that have each, else by its parts. */
static const char *say_kind(const struct cs_document *words, const struct kinds *kinds,
                            const struct kind *kind, size_t n_designs)
{
    const char *designs = kind->n_designs < n_designs ? kind->designs : nullptr;
    bool needs_parts = false;
    for (const struct kind *it = kinds->list; it < kinds->list + kinds->count; it++) {
        const bool meets = it->last_design == kind->last_design || it->n_designs == n_designs;
        needs_parts |= it != kind && kind->n_parts > 0 && meets &&
                       cs_same_text(it->first->family, kind->first->family);
    }
    const char *detail = cs_join(
        words, needs_parts ? cs_say_parts(words, kind->parts, kind->n_parts) : nullptr, "; ",
        designs);
    const char *title = cs_doc_sentence(words, kind->first->kind_title);
    return detail == nullptr
               ? title
               : CS_SAID(words, CS_T_ARCHITECTURES_WITH, {"text", title}, {"detail", detail});
}

/* ---- Tables ---- */

static void tell_values(struct cs_document *document, const struct kinds *kinds, size_t n_designs)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_ASSESS_EVERY), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SIZE_REPAIR), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 0}};
    bool has_given = false;
    for (const struct kind *it = kinds->list; it < kinds->list + kinds->count; it++) {
        has_given |= !cs_campaign_is_assumed(it->first->provenance) ||
                     (it->first->repair != nullptr &&
                      !cs_campaign_is_assumed(it->first->repair_provenance));
    }
    cs_doc_text(document, CS_INK_FAINT,
                cs_doc_fixed(document, has_given ? CS_T_SIZE_CHECK_VALUES : CS_T_SIZE_ALL_ASSUMED));
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_given);
    for (const struct kind *it = kinds->list; it < kinds->list + kinds->count; it++) {
        cs_tell_cell(document, say_kind(document, kinds, it, n_designs));
        cs_tell_cell(document, cs_say_parameter(document, it->first->every));
        cs_tell_cell(document, it->first->repair == nullptr
                                   ? cs_doc_fixed(document, CS_T_SIZE_BY_ITSELF)
                                   : cs_say_parameter(document, it->first->repair));
        if (has_given) {
            cs_tell_origin(document, it->first, false);
        }
    }
}

/* By identifier, which whoever changes a value needs. */
static void tell_sources(struct cs_document *document, const struct kinds *kinds)
{
    cs_doc_gap(document);
    cs_doc_facts(document);
    for (const struct kind *it = kinds->list; it < kinds->list + kinds->count; it++) {
        const struct kind *same = kinds->list;
        while (strcmp(same->name, it->name) != 0 ||
               !cs_same_text(same->first->source, it->first->source)) {
            same++;
        }
        if (same == it) {
            cs_doc_add(document, it->name, CS_INK_FAINT, 0);
            cs_tell_origin(document, it->first, true);
        }
    }
}

/* What is assumed of takeovers and operators, if that is the same in all designs. */
static void tell_people(struct cs_document *document, struct cs_rated_designs designs, bool sources)
{
    const struct cs_campaign_result *first = designs.list[0];
    bool same = first->reaction != nullptr;
    for (size_t d = 1; d < designs.count; d++) {
        same = same && cs_same_text(designs.list[d]->reaction, first->reaction) &&
               designs.list[d]->takeover_failure == first->takeover_failure;
    }
    if (!same) {
        return;
    }
    const char *failed = cs_arena_printf(document->arena, "%g %%", 100 * first->takeover_failure);
    cs_doc_text(
        document, CS_INK_PLAIN,
        cs_join(document,
                CS_SAID(document,
                        first->takeover_failure > 0 ? CS_T_SIZE_TAKEOVERS_FAIL
                                                    : CS_T_SIZE_TAKEOVERS_WORK,
                        {"share", failed}),
                " ",
                CS_SAID(document,
                        strcmp(first->reaction, "never") == 0 ? CS_T_SIZE_NO_OPERATOR
                                                              : CS_T_SIZE_OPERATOR,
                        {"span", cs_say_parameter(document, first->reaction)},
                        {"source", say_provenance(document, first->reaction_provenance,
                                                  sources ? first->reaction_source : nullptr)})));
}

void cs_tell_failures(struct cs_document *document, struct cs_rated_designs designs, bool is_brief)
{
    const struct kinds kinds = find_kinds(document, designs);
    if (kinds.count == 0) {
        cs_doc_text(document, CS_INK_DOUBT, cs_doc_fixed(document, CS_T_SIZE_PROCESSES_NONE));
        return;
    }
    tell_values(document, &kinds, designs.count);
    tell_people(document, designs, !is_brief);
    if (!is_brief) {
        tell_sources(document, &kinds);
    }
}

void cs_tell_failure_sections(struct cs_document *document, struct cs_rated_designs designs,
                              const struct cs_campaign_wish *wish)
{
    cs_doc_section(document, "failures", CS_T_SIZE_PROCESSES);
    cs_tell_failures(document, designs, cs_is_for_customer(wish));
    cs_tell_left_out(document, designs.list, designs.count, cs_is_for_customer(wish));
}
