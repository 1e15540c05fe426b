/* Measures progress towards targets that are missed. */
#include "study/search/progress.h"

#include <math.h>

/* A gain below a tenth of the value is negligible, as for recommendations (cs_is_notable). */
constexpr int NOTABLE_PART = 10;

/* The limits of one target: from `first` to before `end`. */
struct span {
    size_t first, end;
};

static struct span target_of(const struct cs_space *space, size_t limit)
{
    const struct cs_limit_terms *terms = space->problem.terms;
    struct span span = {limit, limit + 1};
    while (span.first > 0 && terms[span.first - 1].target == terms[limit].target) {
        span.first--;
    }
    while (span.end < space->problem.n_target_limits &&
           terms[span.end].target == terms[limit].target) {
        span.end++;
    }
    return span;
}

static bool misses(const struct cs_space *space, const double *values, size_t limit)
{
    return values[limit] > space->problem.limits[limit];
}

bool cs_is_met_at_first(const struct cs_space *space, size_t limit)
{
    return !misses(space, space->points[0]->values, limit);
}

bool cs_meets_target_of(const struct cs_space *space, const double *values, size_t limit)
{
    const struct span span = target_of(space, limit);
    for (size_t g = span.first; g < span.end; g++) {
        if (misses(space, values, g)) {
            return false;
        }
    }
    return true;
}

static bool is_within_reach(const struct cs_space *space, size_t limit)
{
    bool any = false;
    for (size_t i = 0; !any && i < space->count; i++) {
        any = !misses(space, space->points[i]->values, limit);
    }
    return any;
}

bool cs_meets_what_can_be(const struct cs_space *space, const double *values, size_t limit)
{
    const struct span span = target_of(space, limit);
    bool meets = !misses(space, values, limit);
    for (size_t g = span.first; meets && g < span.end; g++) {
        meets = !misses(space, values, g) || !is_within_reach(space, g);
    }
    return meets;
}

/* The value that gains are measured against: that of the design with its free corrections, if they
 * lower it. Beside the months of downtime that a wrong address costs, nothing else would count. */
static double baseline_of(const struct cs_space *space, size_t limit)
{
    const double original = space->points[0]->values[limit];
    return space->corrected == nullptr ? original : fmin(original, space->corrected->values[limit]);
}

/* One target's shortfall: each limit's excess relative to its baseline, summed and divided by the
 * number of limits missed without upgrades. A baseline counts as at least a tenth of the sum of the
 * target's baselines. */
static double shortfall_of(const struct cs_space *space, const double *values, struct span span)
{
    const double *original = space->points[0]->values;
    double whole = 0.0;
    double sum = 0.0;
    size_t count = 0;
    for (size_t g = span.first; g < span.end; g++) {
        whole += baseline_of(space, g);
        count += misses(space, original, g);
    }
    for (size_t g = span.first; g < span.end; g++) {
        const double scale = fmax(baseline_of(space, g), whole / NOTABLE_PART);
        if (misses(space, values, g)) {
            sum += (values[g] - space->problem.limits[g]) /
                   (scale + space->problem.terms[g].least_gain + 1.0);
        }
    }
    return sum / (double)(count > 0 ? count : 1);
}

struct cs_progress_made cs_progress_of(const struct cs_space *space, const double *values)
{
    struct cs_progress_made progress = {};
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        progress.harmed += cs_is_met_at_first(space, g) && misses(space, values, g);
    }
    for (size_t g = 0; g < space->problem.n_target_limits; g = target_of(space, g).end) {
        progress.missed += !cs_meets_target_of(space, values, g);
        progress.shortfall += shortfall_of(space, values, target_of(space, g));
    }
    return progress;
}

bool cs_is_further(struct cs_progress_made one, struct cs_progress_made other, double margin)
{
    return one.harmed != other.harmed   ? one.harmed < other.harmed
           : one.missed != other.missed ? one.missed < other.missed
                                        : one.shortfall + margin < other.shortfall;
}

struct cs_point *cs_furthest_point(const struct cs_space *space, int64_t cents)
{
    struct cs_point *best = space->points[0];
    struct cs_progress_made most = cs_progress_of(space, best->values);
    for (size_t i = 1; i < space->count; i++) {
        const struct cs_progress_made own = cs_progress_of(space, space->points[i]->values);
        if (cs_space_cents(space, space->points[i]->set) <= cents &&
            cs_is_further(own, most, 0.0)) {
            best = space->points[i];
            most = own;
        }
    }
    return best;
}

double cs_negligible_gain(const struct cs_space *space, size_t limit, double value, bool is_free)
{
    const struct cs_limit_terms *terms = &space->problem.terms[limit];
    double gain = is_free ? 0.0 : terms->least_share * baseline_of(space, limit);
    gain = terms->least_gain > gain ? terms->least_gain : gain;
    return value / NOTABLE_PART > gain ? value / NOTABLE_PART : gain;
}

bool cs_has_advantage(const struct cs_space *space, const struct cs_point *one,
                      const struct cs_point *other, bool is_free)
{
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        double value = other->values[g];
        if (misses(space, other->values, g) &&
            ((is_free || cs_is_met_at_first(space, g)
                  ? !misses(space, one->values, g)
                  : cs_meets_what_can_be(space, one->values, g)) ||
             value - one->values[g] > cs_negligible_gain(space, g, value, is_free))) {
            return true;
        }
    }
    return false;
}

bool cs_may_help(const struct cs_space *space, const struct cs_point *point, size_t upgrade)
{
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        double value = point->values[g];
        if (misses(space, point->values, g) &&
            cs_is_clearly_less(value - space->effects[g].of[upgrade].gain, value)) {
            return true;
        }
    }
    return false;
}

/* Whether a limit stays missed even if each other upgrade has the greatest gain that was seen. */
static bool is_indispensable(const struct cs_space *space, size_t upgrade)
{
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        double least = space->points[0]->values[g];
        for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
            least -= i == upgrade ? 0.0 : space->effects[g].of[i].gain;
        }
        if (cs_is_clearly_less(space->problem.limits[g], least)) {
            return true;
        }
    }
    return false;
}

bool cs_may_cost_less(const struct cs_space *space, cs_upgrade_set set)
{
    for (; set != 0; set &= set - 1) {
        const size_t upgrade = cs_first_upgrade(set);
        if (cs_space_cents(space, cs_only(upgrade)) > 0 && !is_indispensable(space, upgrade)) {
            return true;
        }
    }
    return false;
}

bool cs_may_hinder(const struct cs_space *space, const struct cs_point *point, size_t upgrade)
{
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        if (misses(space, point->values, g) && space->effects[g].of[upgrade].harms) {
            return true;
        }
    }
    return false;
}
