/* The failures that the figures don't include: those without a rate, and those without a model. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/tell.h"
#include "sim/base/caseless.h"

enum { PARTS_NAMED = 4 };

/* Failures of one kind: "Network partition" of "Public, Heartbeat". */
struct kind {
    const char *title;
    const char **parts;
    size_t n_parts;
    bool is_told;
};

/* `part` may be NULL. Returns the new count. */
static size_t add_kind(struct cs_arena *arena, struct kind *kinds, size_t count, size_t room,
                       const char *title, const char *part)
{
    struct kind *kind = kinds;
    while (kind < kinds + count && !cs_same_name(kind->title, title)) {
        kind++;
    }
    if (kind == kinds + count) {
        kinds[count++] = (struct kind){.title = title,
                                       .parts = CS_NEW_ARRAY(arena, const char *, room)};
    }
    if (part != nullptr && !cs_is_one_of(part, kind->parts, kind->n_parts)) {
        kind->parts[kind->n_parts++] = part;
    }
    return count;
}

static size_t add_kinds(const struct cs_document *words, struct kind *kinds, size_t count,
                        size_t room, const struct cs_campaign_result *result)
{
    for (size_t i = 0; i < result->n_processes; i++) {
        const struct cs_campaign_process *it = &result->processes[i];
        if (!cs_has_rate(it)) {
            count = add_kind(words->arena, kinds, count, room,
                             cs_doc_sentence(words, it->kind_title), it->target);
        }
    }
    for (size_t i = 0; i < result->n_unrated; i++) {
        count = add_kind(words->arena, kinds, count, room, result->unrated[i].kind,
                         result->unrated[i].part);
    }
    return count;
}

const char *cs_say_parts(const struct cs_document *document, const char *const *parts, size_t count)
{
    enum { LONGEST = 60 }; /* bytes: two lines of a table's cell */
    const char *names = nullptr;
    const size_t most = count > PARTS_NAMED ? PARTS_NAMED / 2 : count;
    size_t named = 0;
    for (; named < most && (named == 0 || strlen(names) + strlen(parts[named]) <= LONGEST);
         named++) {
        names = cs_join(document, names, ", ", parts[named]);
    }
    return count == 0       ? ""
           : named == count ? names
                            : CS_SAID(document, CS_T_SIZE_PARTS_SUCH,
                                      {"count", cs_doc_number(document, count)}, {"names", names});
}

static bool has_same_parts(const struct kind *a, const struct kind *b)
{
    bool same = a->n_parts == b->n_parts;
    for (size_t i = 0; same && i < a->n_parts; i++) {
        same = strcmp(a->parts[i], b->parts[i]) == 0;
    }
    return same;
}

/* Only the first kinds, with their parts if other parts have a rate. */
static void name_unrated(struct cs_document *document,
                         const struct cs_campaign_result *const *results, size_t n_results,
                         const struct kind *kinds, size_t count)
{
    enum { MOST = 10 };
    const size_t named = count <= MOST + 2 || document->cover->sections.count > 0 ? count : MOST;
    const char *titles = nullptr;
    for (const struct kind *it = kinds; it < kinds + named; it++) {
        titles = cs_join(document, titles, "; ",
                         it->n_parts > 0 && cs_kind_has_rate(results, n_results, it->title)
                             ? CS_SAID(document, CS_T_ARCHITECTURES_WITH, {"text", it->title},
                                       {"detail", cs_say_parts(document, it->parts, it->n_parts)})
                             : it->title);
    }
    cs_doc_text(document, CS_INK_FAINT,
                named == count ? titles
                               : CS_SAID(document, CS_T_NAMES_AND_MORE, {"names", titles},
                                         {"count", cs_doc_number(document, count - named)}));
}

/* Failures of the same parts share a row. */
static void tell_unrated(struct cs_document *document,
                         const struct cs_campaign_result *const *results, size_t n_results,
                         size_t room, bool is_brief)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 1},
                                        {cs_doc_fixed(document, CS_T_OF), CS_ALIGN_START, 1}};
    struct kind *kinds = CS_NEW_ARRAY(document->arena, struct kind, room);
    size_t count = 0;
    for (size_t i = 0; i < n_results; i++) {
        count = add_kinds(document, kinds, count, room, results[i]);
    }
    cs_doc_text(
        document, CS_INK_PLAIN,
        cs_doc_fixed(document, n_results == 1 ? CS_T_SIZE_UNRATED : CS_T_SIZE_UNRATED_IN_ANY));
    if (is_brief) {
        name_unrated(document, results, n_results, kinds, count);
        return;
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < count; i++) {
        const char *titles = nullptr;
        for (size_t k = i; k < count; k++) {
            if (!kinds[k].is_told && has_same_parts(&kinds[i], &kinds[k])) {
                titles = cs_join(document, titles, "; ", kinds[k].title);
                kinds[k].is_told = true;
            }
        }
        if (titles != nullptr) {
            cs_tell_cell(document, titles);
            cs_tell_cell(document, cs_say_parts(document, kinds[i].parts, kinds[i].n_parts));
        }
    }
}

/* Whether every design leaves it out, or more: "freezes" includes "freezes of computers". */
static bool is_left_out(const struct cs_campaign_result *const *results, size_t count,
                        const char *text)
{
    bool is_by_all = true;
    for (size_t i = 0; i < count; i++) {
        bool is = false;
        for (size_t k = 0; k < results[i]->n_left_out; k++) {
            const char *other = results[i]->left_out[k];
            is = is || strncmp(other, text, strlen(other)) == 0;
        }
        is_by_all = is_by_all && is;
    }
    return is_by_all;
}

void cs_tell_left_out(struct cs_document *document, const struct cs_campaign_result *const *results,
                      size_t count, bool is_brief)
{
    const char *list = nullptr;
    size_t unrated = 0;
    for (size_t i = 0; i < count; i++) {
        unrated += results[i]->n_unrated;
        for (size_t k = 0; k < results[i]->n_processes; k++) {
            unrated += !cs_has_rate(&results[i]->processes[k]);
        }
        for (size_t k = 0; k < results[i]->n_left_out; k++) {
            const char *text = results[i]->left_out[k];
            if (is_left_out(results, count, text) &&
                (list == nullptr || strstr(list, text) == nullptr)) {
                list = cs_join(document, list, "; ", text);
            }
        }
    }
    if (unrated > 0 || list != nullptr) {
        cs_doc_section(document, "not-included", CS_T_SIZE_NOT_INCLUDED);
    }
    if (unrated > 0) {
        tell_unrated(document, results, count, unrated, is_brief);
    }
    if (list != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, CS_SAID(document, CS_T_SIZE_LEFT_OUT, {"names", list}));
    }
}
