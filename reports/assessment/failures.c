/* The single failures that miss an outage target, as designed and with the changes. */
#include <stdlib.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "reports/assessment/layout.h"
#include "reports/weak_points/summary.h"

/* Failures of one kind, or of one part, with the same outcome for a service whose target they
 * miss. */
struct miss {
    const struct cs_weak_failure *failure;
    const struct cs_weak_outage *outage;
    const char *texts[CS_BOTH];
    bool missed[CS_BOTH];
    size_t count, order;
};

struct misses {
    const struct cs_assessment_layout *layout;
    struct cs_weak_words words;
    struct miss *list;
    size_t count;
};

/* Or the failure of an identical server that was simulated in its place; NULL. */
static const struct cs_weak_failure *find_failure(const struct cs_weak_points *points,
                                                  const char *name)
{
    for (size_t i = 0; i < points->n_failures; i++) {
        if (strcmp(points->failures[i].name, name) == 0) {
            return points->failures[i].simulated_as;
        }
    }
    return nullptr;
}

/* The failure of an identical server interrupts another service of the same family. */
static const struct cs_weak_outage *find_outage(const struct cs_weak_failure *failure,
                                                const struct miss *miss)
{
    const char *service = miss->outage->service->id;
    const bool is_own = strcmp(failure->name, miss->failure->name) == 0;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (is_own ? strcmp(outage->service->id, service) == 0
                   : cs_is_same_service_family(outage->service->id, service)) {
            return outage;
        }
    }
    return nullptr;
}

/* The first outage that misses the target of this service, on any server; NULL. */
static const struct cs_weak_outage *find_missed(const struct cs_weak_failure *failure,
                                                const char *service)
{
    for (size_t i = 0; failure != nullptr && cs_weak_is_judged(failure) && i < failure->n_outages;
         i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (outage->missed && cs_is_same_service_family(outage->service->id, service)) {
            return outage;
        }
    }
    return nullptr;
}

static void describe(const struct misses *misses, struct miss *miss, int side)
{
    const struct cs_document *document = misses->layout->document;
    const struct cs_weak_failure *failure = find_failure(
        misses->layout->summary->designs[side]->points, miss->failure->name);
    if (failure == nullptr || !cs_weak_is_judged(failure)) {
        miss->texts[side] = cs_doc_fixed(document, failure == nullptr ? CS_T_ASSESS_NOT_POSSIBLE
                                                                      : CS_T_WEAK_NOT_SIMULATED);
        return;
    }
    const struct cs_weak_outage *outage = find_outage(failure, miss);
    miss->missed[side] = outage != nullptr && outage->missed;
    miss->texts[side] = outage == nullptr ? cs_doc_fixed(document, CS_T_NO_OUTAGE)
                                          : cs_weak_worst(&misses->words, outage);
    if (miss->missed[side] && outage->servers != miss->outage->servers) { /* the row names those */
        miss->texts[side] = cs_say_with(
            document, miss->texts[side],
            cs_weak_affected(&misses->words, outage->service, outage->servers));
    }
}

static bool is_alike(const struct miss *a, const struct miss *b)
{
    bool alike = cs_is_same_service_family(a->outage->service->id, b->outage->service->id) &&
                 a->outage->limit == b->outage->limit && a->outage->servers == b->outage->servers;
    for (int side = 0; side < CS_BOTH; side++) {
        alike = alike && a->missed[side] == b->missed[side] &&
                strcmp(a->texts[side], b->texts[side]) == 0;
    }
    size_t verb = strcspn(a->failure->name, " ") + 1;
    return alike && (strcmp(a->failure->group, b->failure->group) == 0 ||
                     strncmp(a->failure->name, b->failure->name, verb) == 0);
}

static void add_miss(struct misses *misses, const struct cs_weak_failure *failure,
                     const struct cs_weak_outage *outage)
{
    struct miss miss = {
        .failure = failure, .outage = outage, .count = failure->stands_for, .order = misses->count};
    describe(misses, &miss, CS_BEFORE);
    describe(misses, &miss, CS_AFTER);
    for (size_t i = 0; i < misses->count; i++) {
        if (is_alike(&misses->list[i], &miss)) {
            misses->list[i].count += miss.count;
            return;
        }
    }
    misses->list[misses->count++] = miss;
}

/* What stays missed comes first, and of that the longest. */
static int by_gravity(const void *a, const void *b)
{
    const struct miss *one = a, *other = b;
    if (one->missed[CS_AFTER] != other->missed[CS_AFTER]) {
        return one->missed[CS_AFTER] ? -1 : 1;
    }
    if (one->outage->lasts != other->outage->lasts) {
        return one->outage->lasts ? -1 : 1;
    }
    if (!one->outage->lasts && one->outage->longest != other->outage->longest) {
        return one->outage->longest > other->outage->longest ? -1 : 1;
    }
    return one->order < other->order ? -1 : one->order > other->order;
}

/* Leaves out what is also missed in `listed`, which may be NULL. */
static void add_misses(struct misses *misses, const struct cs_weak_points *points,
                       const struct cs_weak_points *listed)
{
    for (size_t f = 0; f < points->n_failures; f++) {
        const struct cs_weak_failure *failure = &points->failures[f];
        const struct cs_weak_failure *other = listed == nullptr || !failure->missed
                                                  ? nullptr
                                                  : find_failure(listed, failure->name);
        for (size_t i = 0; failure->missed && i < failure->n_outages; i++) {
            const struct cs_weak_outage *outage = &failure->outages[i];
            if (find_missed(failure, outage->service->id) == outage &&
                find_missed(other, outage->service->id) == nullptr) {
                add_miss(misses, failure, outage);
            }
        }
    }
}

static size_t count_missed(const struct cs_weak_points *points)
{
    size_t count = 0;
    for (size_t f = 0; f < points->n_failures; f++) {
        count += points->failures[f].missed ? points->failures[f].n_outages : 0;
    }
    return count;
}

static struct misses find_misses(const struct cs_assessment_layout *layout)
{
    const struct cs_weak_points *before = layout->summary->designs[CS_BEFORE]->points;
    const struct cs_weak_points *after = layout->summary->designs[CS_AFTER]->points;
    struct cs_arena *arena = layout->document->arena;
    struct misses misses = {
        layout,
        {arena, layout->document->cover->language},
        CS_NEW_ARRAY(arena, struct miss, count_missed(before) + count_missed(after) + 1),
        0};
    add_misses(&misses, after, nullptr);
    add_misses(&misses, before, after);
    qsort(misses.list, misses.count, sizeof *misses.list, by_gravity);
    return misses;
}

static void add_table(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct misses misses = find_misses(layout);
    int sides = cs_assessment_sides(layout);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 7},
        {cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_WEAK_ALLOWED), CS_ALIGN_END, 0},
        {cs_assessment_side(document, CS_BEFORE), CS_ALIGN_START, 5},
        {cs_assessment_side(document, CS_AFTER), CS_ALIGN_START, 5}};

    cs_doc_table(document, nullptr, columns, 3 + (size_t)sides);
    for (const struct miss *miss = misses.list; miss < misses.list + misses.count; miss++) {

        cs_tell_cell(document, cs_weak_label(&misses.words, miss->failure->title, miss->count));
        cs_tell_cell(document,
                     cs_weak_affected(&misses.words, miss->outage->service, miss->outage->servers));
        cs_tell_cell(document, cs_weak_span(&misses.words, miss->outage->limit));
        for (int side = 0; side < sides; side++) {
            cs_doc_add(document, miss->texts[side], miss->missed[side] ? CS_INK_BAD : CS_INK_PLAIN,
                       0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* The analysis of weak points doesn't judge them. */
static void add_data_loss(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_limit_rows *rows = &layout->summary->target_limits;
    for (const struct cs_limit_row *row = rows->list; row < rows->list + rows->count; row++) {
        const struct cs_limit_verdict *verdict = row->limit_verdicts[CS_BEFORE];
        if (row->target_limit->kind == CS_LIMIT_DATA_LOSS && verdict->n_missed_by > 0) {
            cs_doc_text(document, CS_INK_PLAIN,
                        CS_SAID(document, CS_T_ARCHITECTURES_TITLED,
                                {"name", cs_doc_fixed(document, CS_T_AS_DESIGNED)},
                                {"value", cs_say_missed_by(layout->summary, row, CS_BEFORE)}));
        }
    }
}

void cs_assessment_add_failures(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    cs_doc_section(document, "failures", CS_T_ASSESS_FAILURES);
    size_t start = document->count;
    cs_assessment_add_types(layout);
    if (layout->summary->assessment->before.points->n_targets > 0) {
        add_table(layout);
    }
    add_data_loss(layout);
    if (document->count == start) {
        document->count--; /* its title */
    }
}
