/* Orders findings: by downtime a year where rates exist, otherwise by outage. */
#include <stdlib.h>
#include <string.h>

#include "study/weak_points/search.h"

static int compare(cs_time a, cs_time b)
{
    return (a > b) - (a < b);
}

/* The usual repair doesn't end it, so it has no downtime a year even where it has a rate. */
static bool outlasts_repair(const struct cs_weak_finding *finding)
{
    return finding->recovery == CS_RECOVERY_NONE ||
           (finding->outages->lasts && finding->per_year > 0.0 &&
            finding->downtime_per_year <= 0.0);
}

/* Above 0 when `a` has the graver outage. The lengths of those that last mean nothing. */
static int by_outage(const struct cs_weak_finding *a, const struct cs_weak_finding *b)
{
    int order = outlasts_repair(a) - outlasts_repair(b);
    order = order != 0 ? order : a->outages->lasts - b->outages->lasts;
    return order != 0 || a->outages->lasts ? order
                                           : compare(a->outages->downtime, b->outages->downtime);
}

enum { TIERS = 3 };

/* Findings for what the user asks about come first, then those for the other main services; in each
 * tier those with a rate. */
static int section_of(const struct cs_weak_finding *finding)
{
    int tier = finding->outages->service->subject->is_asked ? 0 : 1 + finding->is_minor;
    return 2 * tier + (finding->downtime_per_year <= 0.0);
}

static int by_section(const void *left, const void *right)
{
    const struct cs_weak_finding *a = left;
    const struct cs_weak_finding *b = right;
    const int orders[] = {section_of(a) - section_of(b),
                          (a->downtime_per_year < b->downtime_per_year) -
                              (a->downtime_per_year > b->downtime_per_year),
                          by_outage(b, a),
                          (int)a->outages->service->rank - (int)b->outages->service->rank,
                          (a->n_pairs < b->n_pairs) - (a->n_pairs > b->n_pairs),
                          (a->number > b->number) - (a->number < b->number)};
    size_t i = 0;
    while (i + 1 < CS_LEN(orders) && orders[i] == 0) {
        i++;
    }
    return orders[i];
}

/* Two failures without a rate may be far rarer than all others, however grave their outage. */
static bool goes_before(const struct cs_weak_finding *unrated, const struct cs_weak_finding *rated)
{
    bool is_doubtful = unrated->kind == CS_WEAK_PAIR && unrated->per_year <= 0.0;
    return by_outage(unrated, rated) > 0 && !(is_doubtful && rated->outages->lasts);
}

/* Merges two sorted lists. A finding without a rate stands before the rest of those with one as
 * soon as all of them have a milder outage. */
static void interleave(const struct cs_weak_finding *sorted, size_t rated, size_t count,
                       struct cs_weak_finding *out)
{
    size_t next = 0;
    for (size_t unrated = rated; unrated < count; unrated++) {
        size_t end = rated;
        while (end > next && goes_before(&sorted[unrated], &sorted[end - 1])) {
            end--;
        }
        while (next < end) {
            *out++ = sorted[next++];
        }
        *out++ = sorted[unrated];
    }
    while (next < rated) {
        *out++ = sorted[next++];
    }
}

static void put_flaws_first(struct cs_weak_finding *findings, size_t count)
{
    size_t flaws = 0;
    for (size_t i = 0; i < count; i++) {
        if (findings[i].defeats_domains) {
            const struct cs_weak_finding flaw = findings[i];
            memmove(&findings[flaws + 1], &findings[flaws], (i - flaws) * sizeof flaw);
            findings[flaws++] = flaw;
        }
    }
}

void cs_findings_rank(struct cs_arena *arena, struct cs_weak_finding *findings, size_t count)
{
    struct cs_weak_finding *sorted = CS_COPY_ARRAY(arena, findings, count);
    size_t sizes[2 * TIERS] = {0};
    qsort(sorted, count, sizeof *sorted, by_section);
    for (size_t i = 0; i < count; i++) {
        sizes[section_of(&sorted[i])]++;
    }
    for (size_t tier = 0, begin = 0; tier < TIERS; tier++) {
        size_t size = sizes[2 * tier] + sizes[2 * tier + 1];
        interleave(sorted + begin, sizes[2 * tier], size, findings + begin);
        begin += size;
    }
    put_flaws_first(findings, count);
}
