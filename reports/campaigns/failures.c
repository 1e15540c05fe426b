/* The failures of a design. Those that differ only in what they affect share one row. */
#include <string.h>

#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/tell.h"

/* A failure and all others with the same numbers: "server hardware failure" of "Cluster1,
 * Cluster2". */
struct kind {
    const struct cs_sizing_process *first;
    const char *name; /* its identifier in designs, "ServerHardware" */
    struct cs_text of;
    const char **parts; /* the same, one by one */
    size_t n_parts;
    double strikes;
};

#define OF " of "

/* The length of the identifier of its kind. */
static size_t name_length(const struct cs_sizing_process *process)
{
    const char *of = strstr(process->name, OF);
    return of == NULL ? strlen(process->name) : (size_t)(of - process->name);
}

/* "server hardware failure (ServerHardware)": whoever wants to change it needs the identifier. */
static const char *title_of(const struct cs_document *document, const struct kind *kind)
{
    const char *title = kind->first->kind_title;
    return strcmp(title, kind->name) == 0
               ? kind->name
               : cs_arena_printf(document->arena, "%s (%s)", title, kind->name);
}

static bool is_kind(const struct kind *kind, const struct cs_sizing_process *process)
{
    const struct cs_sizing_process *first = kind->first;
    size_t length = name_length(process);
    return strlen(kind->name) == length && strncmp(kind->name, process->name, length) == 0 &&
           cs_same_text(first->every, process->every) &&
           cs_same_text(first->repair, process->repair) &&
           cs_same_text(first->provenance, process->provenance) &&
           cs_same_text(first->source, process->source) &&
           cs_same_text(first->repair_provenance, process->repair_provenance) &&
           cs_same_text(first->repair_source, process->repair_source);
}

static struct kind *find_kinds(struct cs_arena *arena, const struct cs_sizing *sizing,
                               size_t *count)
{
    struct kind *kinds = CS_NEW_ARRAY(arena, struct kind, sizing->n_processes + 1);
    *count = 0;
    for (size_t i = 0; i < sizing->n_processes; i++) {
        const struct cs_sizing_process *process = &sizing->processes[i];
        size_t length = name_length(process);
        size_t at = 0;
        while (at < *count && !is_kind(&kinds[at], process)) {
            at++;
        }
        if (at == *count) {
            kinds[(*count)++] = (struct kind){
                .first = process,
                .name = cs_arena_text(arena, process->name, length),
                .parts = CS_NEW_ARRAY(arena, const char *, sizing->n_processes - i)};
        }
        kinds[at].strikes += process->strikes;
        if (process->name[length] != '\0') {
            kinds[at].parts[kinds[at].n_parts++] = process->name + length + strlen(OF);
            cs_text_printf(&kinds[at].of, "%s%s", kinds[at].of.length == 0 ? "" : ", ",
                           process->name + length + strlen(OF));
        }
    }
    return kinds;
}

static const char *names_of(const struct kind *kind)
{
    return kind->of.bytes == NULL ? "" : kind->of.bytes;
}

const char *cs_say_provenance(const struct cs_document *document, const char *provenance,
                              const char *source)
{
    static const char ours[] = "ours: "; /* which goes without saying of what is assumed */
    const char *word = provenance == NULL ? "" : provenance;
    if (source == NULL || source[0] == '\0') {
        return word;
    }
    if (strncmp(source, "--", 2) == 0) { /* an option: where in it is for messages */
        size_t length = 2 + strspn(source + 2, "abcdefghijklmnopqrstuvwxyz");
        return cs_arena_printf(document->arena, "%s (%.*s)", word, (int)length, source);
    }
    bool skips = cs_sizing_is_assumed(provenance) && strncmp(source, ours, strlen(ours)) == 0;
    return cs_arena_printf(document->arena, "%s%s%s", word, word[0] == '\0' ? "" : ": ",
                           source + (skips ? strlen(ours) : 0));
}

const char *cs_say_origin(const struct cs_document *document,
                          const struct cs_sizing_process *process, bool sources)
{
    const char *often = cs_say_provenance(document, process->provenance,
                                          sources ? process->source : NULL);
    if (process->repair_provenance == NULL ||
        (cs_same_text(process->provenance, process->repair_provenance) &&
         (process->repair_source == NULL || !sources ||
          cs_same_text(process->repair_source, process->source)))) {
        return often;
    }
    const char *lasts = cs_say_provenance(document, process->repair_provenance,
                                          sources ? process->repair_source : NULL);
    return CS_SAID(document, sources ? CS_T_SIZE_ORIGINS : CS_T_SIZE_ORIGINS_BRIEFLY,
                   {"often", often}, {"long", lasts});
}

void cs_tell_origin(struct cs_document *document, const struct cs_sizing_process *process,
                    bool sources)
{
    bool assumed = cs_sizing_is_assumed(process->provenance) ||
                   cs_sizing_is_assumed(process->repair_provenance);
    cs_doc_add(document, cs_say_origin(document, process, sources),
               assumed ? CS_INK_DOUBT : CS_INK_PLAIN, 0);
}

static const char *repair_of(const struct cs_document *document, const struct kind *kind)
{
    return kind->first->repair == NULL ? cs_doc_fixed(document, CS_T_SIZE_BY_ITSELF)
                                       : kind->first->repair;
}

/* In plain words, and without the sources. */
static void tell_plainly(struct cs_document *document, const struct kind *kinds, size_t count)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_FAILURE), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_OF), CS_ALIGN_START, 6},
        {cs_doc_fixed(document, CS_T_ASSESS_EVERY), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_REPAIR), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 0}};
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (const struct kind *it = kinds; it < kinds + count; it++) {
        if (cs_has_rate(it->first)) {
            cs_tell_cell(document, cs_doc_sentence(document, it->first->kind_title));
            cs_tell_cell(document, cs_say_parts(document, it->parts, it->n_parts));
            cs_tell_cell(document, cs_say_parameter(document, it->first->every));
            cs_tell_cell(document, it->first->repair == NULL
                                       ? repair_of(document, it)
                                       : cs_say_parameter(document, it->first->repair));
            cs_tell_cell(document, cs_say_origin(document, it->first, false));
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

static const char *say_often(const struct cs_document *document, double strikes)
{
    bool rare = strikes > 0 && strikes < 0.0095;
    return rare ? CS_SAID(document, CS_T_SIZE_ONCE_IN,
                          {"count", cs_say_count(document->arena, 1 / strikes)})
                : CS_SAID(document, CS_T_SIZE_A_YEAR,
                          {"count", cs_say_count(document->arena, strikes)});
}

static void tell_facts(struct cs_document *document, const struct kind *kinds, size_t count)
{
    cs_doc_facts(document);
    for (size_t i = 0; i < count; i++) {
        const struct cs_sizing_process *process = kinds[i].first;
        const struct cs_hole holes[] = {{"of", names_of(&kinds[i])},
                                        {"often", say_often(document, kinds[i].strikes)},
                                        {"every", process->every},
                                        {"repair", process->repair},
                                        {"source", cs_say_origin(document, process, true)}};
        if (cs_has_rate(kinds[i].first)) {
            const char *numbers = cs_filled(document->arena, document->cover->language,
                                            process->repair == NULL ? CS_T_SIZE_FAILS_BRIEFLY
                                                                    : CS_T_SIZE_FAILS,
                                            holes, CS_LEN(holes));
            cs_doc_add(document, title_of(document, &kinds[i]), CS_INK_FAINT, 0);
            cs_tell_cell(document, kinds[i].of.length == 0 ? numbers
                                                           : CS_SAID(document, CS_T_SIZE_FAILS_OF,
                                                                     {"of", names_of(&kinds[i])},
                                                                     {"numbers", numbers}));
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

static void tell_reaction(struct cs_document *document, const struct cs_sizing *sizing,
                          bool is_plain)
{
    bool never = strcmp(sizing->reaction, "never") == 0;
    const char *origin = cs_say_provenance(document, sizing->reaction_provenance,
                                           is_plain ? NULL : sizing->reaction_source);
    cs_doc_text(document, CS_INK_PLAIN,
                never ? CS_SAID(document, CS_T_SIZE_NO_OPERATOR, {"source", origin})
                      : CS_SAID(document, CS_T_SIZE_OPERATOR,
                                {"span", is_plain ? cs_say_parameter(document, sizing->reaction)
                                                  : sizing->reaction},
                                {"source", origin}));
}

static void tell_all(struct cs_document *document, const struct cs_sizing *sizing,
                     const struct cs_sizing_wish *wish)
{
    size_t count = 0;
    struct kind *kinds = find_kinds(document->arena, sizing, &count);
    if (count == 0) {
        cs_doc_text(document, CS_INK_DOUBT, cs_doc_fixed(document, CS_T_SIZE_PROCESSES_NONE));
    } else if (cs_is_for_customer(wish)) {
        tell_plainly(document, kinds, count);
    } else {
        tell_facts(document, kinds, count);
    }
    for (size_t i = 0; i < count; i++) {
        cs_text_free(&kinds[i].of);
    }
}

void cs_tell_processes(struct cs_document *document, const struct cs_sizing *sizing,
                       const struct cs_sizing_wish *wish)
{
    cs_doc_section(document, "failures", CS_T_SIZE_PROCESSES);
    tell_all(document, sizing, wish);
    if (sizing->reaction != NULL) {
        cs_doc_text(document, CS_INK_PLAIN, cs_say_takeover_failure(document, sizing));
        tell_reaction(document, sizing, cs_is_for_customer(wish));
    }
}

void cs_tell_more_processes(struct cs_document *document, const struct cs_sizing *sizing,
                            const struct cs_sizing_wish *wish, const char *whose)
{
    cs_doc_heading(document, whose);
    tell_all(document, sizing, wish);
}
