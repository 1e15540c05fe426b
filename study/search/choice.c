/* Screens the upgrades, and settles for the best set if none meets every limit. */
#include "study/search/choice.h"

#include "study/search/progress.h"

/* ---- Screening ---- */

/* Adds each upgrade of `more` that is allowed with the set. A second pass adds the upgrades that
 * depend on a later one. */
static cs_upgrade_set completed(struct cs_space *space, cs_upgrade_set set, cs_upgrade_set more)
{
    if (cs_space_allows(space, set | more)) {
        return set | more;
    }
    for (size_t k = 0; k < (size_t)2 * CS_UPGRADES_MAX; k++) {
        size_t i = k % CS_UPGRADES_MAX;
        if (cs_has_upgrade(more & ~set, i) && cs_space_allows(space, set | cs_only(i))) {
            set |= cs_only(i);
        }
    }
    return set;
}

/* The members of the set that conflict with the upgrade. */
static cs_upgrade_set rivals(struct cs_space *space, cs_upgrade_set set, size_t upgrade)
{
    for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
        if (cs_has_upgrade(set, i) && i != upgrade) {
            (void)cs_space_conflict(space, upgrade, i);
        }
    }
    return space->conflicts[upgrade] & set;
}

static bool help_same_limit(const struct cs_space *space, size_t one, size_t other)
{
    bool any = false;
    for (size_t g = 0; g < space->problem.n_target_limits; g++) {
        const struct cs_effect *effects = space->effects[g].of;
        double value = space->points[0]->values[g];
        any = any || (cs_is_clearly_less(value - effects[one].gain, value) &&
                      cs_is_clearly_less(value - effects[other].gain, value));
    }
    return any;
}

/* Tries an upgrade that doesn't fit into the full set in place of each member that helps the same
 * limit. Next to such a member, only the upgrade's harm would show. */
static void screen_beside(struct cs_space *space, cs_upgrade_set full, size_t upgrade)
{
    const cs_upgrade_set others = full & ~space->conflicts[upgrade];
    cs_upgrade_set sets[CS_UPGRADES_MAX];
    size_t count = 0;
    for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
        if (cs_has_upgrade(others, i) && help_same_limit(space, upgrade, i)) {
            sets[count++] = (others & ~cs_only(i)) | cs_only(upgrade);
        }
    }
    cs_space_evaluate(space, sets, count);
}

/* Tries an upgrade with only its prerequisite, which may not fit into the full set. */
static void screen_sequel(struct cs_space *space, size_t upgrade)
{
    for (size_t i = 0; i < upgrade; i++) {
        const cs_upgrade_set pair = cs_only(i) | cs_only(upgrade);
        if (cs_has_upgrade(space->problem.upgrades, i) && cs_space_allows(space, pair)) {
            cs_space_evaluate(space, &pair, 1);
            return;
        }
    }
}

/* An upgrade that makes the full set miss a limit masks the effect of the others on that limit. So
 * the leave-one-out screening is repeated without the masking upgrades. */
static void screen_unmasked(struct cs_space *space, cs_upgrade_set full)
{
    const struct cs_point *all = cs_space_find(space, full);
    cs_upgrade_set masks = 0;
    for (cs_upgrade_set left = full; all != nullptr && left != 0; left &= left - 1) {
        const cs_upgrade_set one = cs_only(cs_first_upgrade(left));
        const struct cs_point *less = cs_space_find(space, completed(space, 0, full & ~one));
        for (size_t g = 0; less != nullptr && g < space->problem.n_target_limits; g++) {
            const double limit = space->problem.limits[g];
            masks |= less->values[g] <= limit && all->values[g] > limit ? one : 0;
        }
    }
    const cs_upgrade_set rest = completed(space, 0, full & ~masks);
    cs_upgrade_set sets[CS_UPGRADES_MAX + 1] = {rest};
    size_t count = 1;
    for (cs_upgrade_set left = masks == 0 ? 0 : rest; left != 0; left &= left - 1) {
        sets[count++] = completed(space, 0, rest & ~cs_only(cs_first_upgrade(left)));
    }
    cs_space_evaluate(space, sets, count);
}

void cs_choice_screen(struct cs_space *space)
{
    const cs_upgrade_set all = space->problem.upgrades;
    const cs_upgrade_set full = completed(space, 0, all);
    cs_upgrade_set sets[3 * CS_UPGRADES_MAX + 2] = {0, full};
    size_t count = 2;
    for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
        if (cs_has_upgrade(all, i)) {
            cs_upgrade_set others = full & ~cs_only(i);
            others &= cs_has_upgrade(full, i) ? all : ~rivals(space, all, i);
            others = completed(space, 0, others); /* drops upgrades that lost a prerequisite */
            sets[count++] = cs_only(i);
            sets[count++] = others;
            sets[count++] = others | cs_only(i);
        }
    }
    cs_space_evaluate(space, sets, count);
    space->corrected = cs_space_point(space, completed(space, 0, space->problem.corrections));
    screen_unmasked(space, full);
    for (size_t i = 0; i < CS_UPGRADES_MAX && !space->interrupted; i++) {
        if (cs_has_upgrade(all & ~full, i)) {
            screen_beside(space, full, i);
            if (!cs_space_allows(space, cs_only(i))) {
                screen_sequel(space, i);
            }
        }
    }
}

/* ---- Targets that no set meets ---- */

/* Hill climbing: adds, removes or exchanges upgrades while the set gets closer to the limits. */
static struct cs_point *climb(struct cs_space *space)
{
    struct cs_point *best = nullptr;
    while (!space->interrupted && best != cs_furthest_point(space, INT64_MAX)) {
        cs_upgrade_set sets[CS_UPGRADES_MAX];
        size_t count = 0;
        best = cs_furthest_point(space, INT64_MAX);
        for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
            if (cs_has_upgrade(best->set, i) ? cs_may_hinder(space, best, i)
                                             : cs_may_help(space, best, i)) {
                sets[count++] = (best->set ^ cs_only(i)) & ~space->conflicts[i];
            }
        }
        cs_space_evaluate(space, sets, count);
    }
    return best;
}

/* Limits relaxed to about the values of `best`. A limit stays if the empty set meets it, or if
 * `best` meets what can be met of its target. Any other limit becomes the value of `best` plus
 * `part` times a negligible gain. */
static const double *limits_near(struct cs_space *space, const struct cs_point *best, double part)
{
    const struct cs_search_problem *problem = &space->problem;
    double *limits = CS_COPY_ARRAY(space->arena, problem->limits, problem->n_target_limits);
    for (size_t g = 0; g < problem->n_target_limits; g++) {
        if (!cs_meets_what_can_be(space, best->values, g) && !cs_is_met_at_first(space, g)) {
            limits[g] = best->values[g] +
                        part * cs_negligible_gain(space, g, best->values[g], false);
        }
    }
    return limits;
}

static struct cs_point *with_settings(struct cs_space *space, struct cs_point *point)
{
    for (size_t i = 0; i < CS_UPGRADES_MAX; i++) {
        if (cs_may_help(space, point, i) && cs_space_cents(space, cs_only(i)) == 0) {
            struct cs_point *more = cs_space_point(space, point->set | cs_only(i));
            if (more != nullptr && cs_has_advantage(space, more, point, true) &&
                !cs_has_advantage(space, point, more, true)) {
                point = more;
            }
        }
    }
    return point;
}

/* Removes each upgrade whose gain is negligible beside the others. */
static struct cs_point *without_needless(struct cs_space *space, struct cs_point *point)
{
    for (cs_upgrade_set left = point->set; left != 0;) {
        const cs_upgrade_set one = cs_only(cs_first_upgrade(left));
        struct cs_point *less = cs_space_point(space, point->set & ~one);
        left &= ~one;
        if (less != nullptr &&
            !cs_has_advantage(space, point, less, cs_space_cents(space, one) == 0)) {
            point = less;
            left = point->set;
        }
    }
    return point;
}

static struct cs_chosen cheapest_near(struct cs_space *space, const struct cs_point *best,
                                      double part, size_t most)
{
    if (space->interrupted) {
        return (struct cs_chosen){0};
    }
    struct cs_chosen choice = cs_choose_cheapest(space, limits_near(space, best, part), most);
    if (choice.point != nullptr) {
        choice.point = without_needless(space, with_settings(space, choice.point));
        choice.meets_all = cs_progress_of(space, choice.point->values).missed == 0;
    }
    return space->interrupted ? (struct cs_chosen){0} : choice;
}

/* The cheapest set that is about as good as `best`. Removing its upgrades with negligible gains can
 * leave it notably worse, so it is then compared with `best` stripped of such upgrades too. */
static struct cs_chosen settle(struct cs_space *space, struct cs_point *best, size_t most)
{
    const double noise = 0.1;
    const struct cs_chosen choice = cheapest_near(space, best, 1.0, most);
    if (choice.point == nullptr || !cs_has_advantage(space, best, choice.point, false)) {
        return choice;
    }
    const struct cs_point *core = without_needless(space, best);
    return space->interrupted || cs_has_advantage(space, core, choice.point, false)
               ? cheapest_near(space, core, noise, most)
               : choice;
}

/* Repeats settle() while the sets that it evaluates include a better one than `best`. */
static struct cs_chosen settle_for_best(struct cs_space *space, struct cs_point *best,
                                        int64_t cents, size_t most)
{
    const double margin = 0.005; /* least reduction of the shortfall (progress.h) */
    for (;;) {
        const struct cs_chosen choice = settle(space, best, most);
        struct cs_point *further = cs_furthest_point(space, cents);
        if (choice.point == nullptr ||
            !cs_is_further(cs_progress_of(space, further->values),
                           cs_progress_of(space, best->values), margin)) {
            return choice;
        }
        best = further;
    }
}

struct cs_chosen cs_choose(struct cs_space *space, size_t most)
{
    const struct cs_chosen meeting = cs_choose_cheapest(space, space->problem.limits, most);
    if (meeting.point != nullptr || space->interrupted) {
        return meeting;
    }
    struct cs_chosen choice = settle_for_best(space, climb(space), INT64_MAX, most);
    choice.is_cut_short = choice.is_cut_short || meeting.is_cut_short;
    return choice;
}

struct cs_chosen cs_choose_within(struct cs_space *space, int64_t cents, size_t most)
{
    const struct cs_chosen best = cs_best_affordable(space, cents, most);
    struct cs_chosen choice = settle_for_best(space, best.point, cents, most);
    choice.is_cut_short = choice.is_cut_short || best.is_cut_short;
    return choice;
}

/* ---- Corrections ---- */

struct cs_point *cs_with_corrections(struct cs_space *space, struct cs_point *point)
{
    for (cs_upgrade_set left = space->problem.corrections; left != 0; left &= left - 1) {
        struct cs_point *more = cs_space_point(space, point->set | cs_only(cs_first_upgrade(left)));
        if (more != nullptr && !cs_has_advantage(space, point, more, true)) {
            point = more;
        }
    }
    return space->interrupted ? nullptr : point;
}
