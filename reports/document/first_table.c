/* Which services were interrupted, for how long, and whether that meets their targets. */
#include <stdlib.h>
#include <string.h>

#include "reports/document/first_parts.h"

/* ---- What was interrupted ---- */

static bool shares_row(const struct cs_overview *first, const struct cs_first_row *row,
                       const struct cs_first_row *next)
{
    if (first->each || row->target != NULL || next->target != NULL) {
        return false; /* its result is to be seen */
    }
    if (row->spread != NULL && next->spread != NULL) {
        return row->spread->alike == next->spread->alike;
    }
    return first->report->spread == NULL && row->served->total == next->served->total &&
           row->served->longest == next->served->longest;
}

/* Missed targets first, then those that were met, then logging in, then what took longest. */
static int by_importance(const void *a, const void *b)
{
    const struct cs_first_row *left = a;
    const struct cs_first_row *right = b;
    if ((left->served->n_outages > 0) != (right->served->n_outages > 0)) {
        return left->served->n_outages > 0 ? -1 : 1;
    }
    if (left->misses != right->misses) {
        return left->misses ? -1 : 1;
    }
    if ((left->target != NULL) != (right->target != NULL)) {
        return left->target != NULL ? -1 : 1;
    }
    if (left->is_first != right->is_first) {
        return left->is_first ? -1 : 1;
    }
    if (left->served->total != right->served->total) {
        return left->served->total < right->served->total ? 1 : -1;
    }
    return left->served < right->served ? -1 : 1; /* as in the trace: both are of one array */
}

static bool is_of_kind(const struct cs_overview *first, const struct cs_served *served)
{
    return served->kind == first->kind && served->known && !served->told->is_core_group;
}

/* The length of "Recording" in "Recording (Recording Server REC1)"; of the whole name where nothing
 * stands in parentheses at its end. */
static size_t bare_length(const char *name)
{
    size_t length = strlen(name);
    const char *open = strstr(name, " (");
    return open == NULL || name[length - 1] != ')' ? length : (size_t)(open - name);
}

/* Several of one kind, "Recording (Recording Server REC1)", as one service. */
struct kind {
    const struct cs_served *worst; /* the longest outages; NULL: each has a row of its own */
    size_t total, interrupted;
};

static bool is_alike(const struct cs_served *a, const struct cs_served *b)
{
    size_t length = bare_length(a->told->name);
    return length == bare_length(b->told->name) &&
           strncmp(a->told->name, b->told->name, length) == 0;
}

static struct kind kind_of(const struct cs_overview *first, const struct cs_served *served)
{
    const struct cs_outages *outages = first->report->outages;
    struct kind kind = {.worst = NULL};
    bool each = first->each;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *other = &outages->served[i];
        if (!is_of_kind(first, other) || !is_alike(served, other)) {
            continue;
        }
        kind.total++;
        kind.interrupted += other->n_outages > 0;
        kind.worst = kind.worst == NULL || other->total > kind.worst->total ? other : kind.worst;
        each = each || cs_targets_of(first->targets, other->told->id) != NULL;
    }
    kind.worst = each || kind.total == 1 ? NULL : kind.worst;
    return kind;
}

/* "Recording (1 of 2)". */
static const char *name_of(const struct cs_overview *first, const struct cs_served *served,
                           const struct kind *kind)
{
    const char *name = served->told->name;
    return kind->worst == NULL
               ? name
               : FILLED(first, CS_T_FIRST_SOME_OF,
                        {"name", cs_arena_text(first->arena, name, bare_length(name))},
                        {"count", cs_first_number(first, kind->interrupted)},
                        {"total", cs_first_number(first, kind->total)});
}

static void add_name(struct cs_arena *arena, struct cs_first_row *row, const char *name)
{
    struct cs_first_name *next = CS_NEW(arena, struct cs_first_name);
    next->name = name;
    if (row->last == NULL) { /* rows are copied: a pointer to their own name would not last */
        row->own.next = next;
    } else {
        row->last->next = next;
    }
    row->last = next;
}

static void find_affected(struct cs_overview *first)
{
    const struct cs_outages *outages = first->report->outages;
    first->affected = CS_NEW_ARRAY(first->arena, struct cs_first_row, outages->count + 1);
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (!is_of_kind(first, served)) {
            continue;
        }
        const struct kind kind = kind_of(first, served);
        if (kind.worst != NULL && kind.worst != served) {
            continue;
        }
        bool is_first = first->kind == CS_SERVED_CLIENT && first->n_all == 0;
        first->n_all += kind.worst == NULL ? 1 : kind.total;
        first->n_interrupted += kind.worst == NULL ? served->n_outages > 0 : kind.interrupted;
        if (served->n_outages == 0 && !first->each) {
            continue;
        }
        const struct cs_target *target = cs_targets_of(first->targets, served->told->id);
        bool misses = target != NULL && target->verdict == CS_VERDICT_FAIL;
        const struct cs_first_row next = {
            .served = served,
            .own = {name_of(first, served, &kind), NULL},
            .misses = misses,
            .is_first = is_first,
            .target = target,
            .spread = cs_spread_find(first->report->spread, served->told->id)};
        size_t row = 0;
        while (row < first->n_affected && !shares_row(first, &first->affected[row], &next)) {
            row++;
        }
        if (row < first->n_affected) {
            add_name(first->arena, &first->affected[row], next.own.name);
        } else {
            first->affected[first->n_affected++] = next;
        }
    }
    qsort(first->affected, first->n_affected, sizeof *first->affected, by_importance);
    for (size_t i = 0; i < first->n_affected; i++) {
        const struct cs_first_row *row = &first->affected[i];
        const struct cs_first_row *top = &first->affected[0];
        bool counts = top->misses ? row->misses : top->target == NULL || row->target != NULL;
        if (counts && (first->worst == NULL || row->served->total > first->worst->total)) {
            first->worst = row->served;
        }
    }
}

static struct cs_overview find(const struct cs_report *report, bool each)
{
    struct cs_overview first = {.each = each,
                                .report = report,
                                .language = report->cover->language,
                                .arena = report->story->arena,
                                .kind = cs_doc_has_people(report) ? CS_SERVED_CLIENT
                                                                  : CS_SERVED_ROLE,
                                .targets = cs_targets_find(report)};
    find_affected(&first);
    first.worst = cs_doc_worst(report);
    return first;
}

struct cs_overview cs_overview_of(const struct cs_report *report)
{
    return find(report, false);
}

const char *cs_first_unaffected_names(const struct cs_overview *first)
{
    return cs_summary_services(first->report).unaffected;
}

enum cs_fixed_text cs_first_source(const struct cs_phase *phase)
{
    return cs_phase_source(phase);
}

const char *cs_first_number(const struct cs_overview *first, size_t value)
{
    return cs_arena_printf(first->arena, "%zu", value);
}
