/* The search among combinations, on made-up spaces: it finds what trying all of them finds. */
#include "study/search/choice.h"

#include <criterion/criterion.h>

#include "study/search/progress.h"
#include "study/search/steps.h"

enum { UPGRADES = 8, SETS = 1 << UPGRADES, CAUSES = 7, LIMITS = 2, SPACES = 2000, PLENTY = 1000 };

/* A cause of downtime goes away with all upgrades of either remedy. */
struct world {
    struct cause {
        double cost[LIMITS];
        cs_upgrade_set remedies[2];
    } causes[CAUSES];
    double harm[UPGRADES][LIMITS];
    cs_upgrade_set exclusive, needy, needed;
    struct cs_price prices[UPGRADES];
    double limits[LIMITS];
    struct cs_limit_terms terms[LIMITS];
    bool is_one_target;
    cs_upgrade_set corrections;
    size_t evaluations, interrupt_at;
};

static struct cs_arena *arena;
static uint64_t state;

static void begin(void)
{
    arena = cs_arena_new(CS_MEMORY_MOST);
}

static void end(void)
{
    cs_arena_free(arena);
}

TestSuite(choice, .init = begin, .fini = end);

static unsigned draw(unsigned count)
{
    state = state * 6364136223846793005U + 1442695040888963407U;
    return (unsigned)(state >> 33) % count;
}

static double value_of(const struct world *world, cs_upgrade_set set, size_t target_limit)
{
    double value = 10.0;
    for (const struct cause *cause = world->causes; cause < world->causes + CAUSES; cause++) {
        bool is_gone = false;
        for (size_t k = 0; k < 2; k++) {
            is_gone = is_gone || (cause->remedies[k] != 0 && (cause->remedies[k] & ~set) == 0);
        }
        value += is_gone ? 0.0 : cause->cost[target_limit];
    }
    for (size_t i = 0; i < UPGRADES; i++) {
        value += cs_has_upgrade(set, i) ? world->harm[i][target_limit] : 0.0;
    }
    return value;
}

static bool allows(void *context, cs_upgrade_set set)
{
    const struct world *world = context;
    return cs_count_upgrades(set & world->exclusive) <= 1 &&
           ((set & world->needy) == 0 || (set & world->needed) != 0);
}

static bool evaluate(void *context, const cs_upgrade_set *sets, size_t count, double *const *values)
{
    struct world *world = context;
    for (size_t k = 0; k < count; k++) {
        cr_assert(allows(world, sets[k]));
        for (size_t v = 0; v <= LIMITS; v++) {
            values[k][v] = value_of(world, sets[k], v % LIMITS) *
                           (v < LIMITS ? 1.0 : (double)CS_MINUTE);
        }
    }
    world->evaluations += count;
    return world->interrupt_at == 0 || world->evaluations < world->interrupt_at;
}

static struct cs_space *screened(struct world *world)
{
    const struct cs_search_problem problem = {SETS - 1,      world->prices, LIMITS,
                                              world->limits, allows,        evaluate,
                                              world,         world->terms,  world->corrections};
    world->terms[1].target = !world->is_one_target;
    struct cs_space *space = cs_space_new(arena, &problem);
    cs_choice_screen(space);
    return space;
}

/* Two upgrades help only together; any other may remove the same cause. One does harm, two exclude
 * each other, and one may need another. */
static struct world world_of(uint64_t seed)
{
    struct world world = {0};
    size_t at[UPGRADES] = {0};
    state = seed;
    for (size_t i = 0; i < UPGRADES; i++) {
        size_t other = draw((unsigned)i + 1);
        at[i] = at[other];
        at[other] = i;
        bool is_bought = draw(4) > 0;
        bool has_price = is_bought && seed % 2 == 0 && draw(8) > 0;
        world.prices[i] = (struct cs_price){is_bought,
                                            is_bought && !has_price,
                                            has_price ? 100 * (1 + (int64_t)draw(20)) : 0,
                                            nullptr,
                                            nullptr,
                                            0,
                                            0};
    }
    for (size_t c = 0; c < CAUSES; c++) {
        world.causes[c] = (struct cause){
            {20.0 + draw(100), draw(3) == 0 ? 20.0 + draw(100) : 0.0},
            {c == 0 ? cs_only(at[0]) | cs_only(at[1]) : cs_only(at[2 + draw(UPGRADES - 2)]),
             draw(3) == 0 ? cs_only(at[2 + draw(UPGRADES - 2)]) : 0}};
    }
    world.harm[at[2]][draw(LIMITS)] = 15.0 + draw(60);
    world.exclusive = draw(2) == 0 ? cs_only(at[3]) | cs_only(at[4]) : 0;
    world.needy = draw(2) == 0 ? cs_only(at[5]) : 0;
    world.needed = cs_only(at[6]);
    for (size_t g = 0; g < LIMITS; g++) {
        world.limits[g] = 10.0 + (value_of(&world, 0, g) - 10.0) * draw(100) / 100.0;
    }
    return world;
}

static size_t limits_met(const struct world *world, cs_upgrade_set set)
{
    size_t met = 0;
    for (size_t g = 0; g < LIMITS; g++) {
        met += value_of(world, set, g) <= world->limits[g];
    }
    return met;
}

/* The order of the manual, as one number. */
static double rank_of(const struct world *world, cs_upgrade_set set)
{
    double rank = value_of(world, set, 0);
    for (size_t i = 0; i < UPGRADES; i++) {
        const struct cs_price *price = &world->prices[i];
        rank += !cs_has_upgrade(set, i) ? 0.0
                                        : 1e12 * price->unpriced + 1e6 * (double)price->cents +
                                              1e5 * price->purchases + 1e4;
    }
    return rank;
}

/* Of those that meet the most limits, the cheapest. */
static cs_upgrade_set try_all(struct world *world)
{
    cs_upgrade_set best = 0;
    for (cs_upgrade_set set = 1; set < SETS; set++) {
        size_t met = limits_met(world, set);
        size_t most = limits_met(world, best);
        if (allows(world, set) &&
            (met != most ? met > most : rank_of(world, set) < rank_of(world, best))) {
            best = set;
        }
    }
    return best;
}

Test(choice, finds_what_trying_all_combinations_finds)
{
    size_t evaluations = 0;
    size_t reachable = 0;
    size_t with_pair = 0;
    for (uint64_t seed = 1; seed <= SPACES; seed++) {
        struct world world = world_of(seed);
        const struct cs_chosen choice = cs_choose(screened(&world), PLENTY);
        cs_upgrade_set best = try_all(&world);
        cs_upgrade_set found = choice.point->set;
        cr_expect_not(choice.is_cut_short);
        cr_expect_eq(choice.meets_all, limits_met(&world, best) == LIMITS, "space %d", (int)seed);
        cr_expect_eq(limits_met(&world, found), limits_met(&world, best), "space %d", (int)seed);
        if (choice.meets_all) {
            cr_expect_eq(rank_of(&world, found), rank_of(&world, best), "space %d: %x, not %x",
                         (int)seed, (unsigned)found, (unsigned)best);
            with_pair += (world.causes[0].remedies[0] & ~best) == 0;
            reachable++;
        }
        evaluations += world.evaluations;
        end();
        begin();
    }
    cr_expect(reachable > SPACES / 2 && reachable < SPACES && with_pair > SPACES / 10);
    cr_expect_lt(evaluations, SPACES * SETS / 6, "%zu evaluations", evaluations);
}

/* 0 and 1 save 100 together, 2 saves 60, 3 saves 30, 4 saves 1; 5 serves the other limit. */
static struct world plain_world(double limit)
{
    struct world world = {.causes = {{{100.0}, {0x03}},
                                     {{60.0}, {0x04}},
                                     {{30.0}, {0x08}},
                                     {{1.0}, {0x10}},
                                     {{50.0}, {0}},
                                     {{0.0, 5.0}, {0x20}}},
                          .limits = {limit, 10.0}};
    for (size_t i = 0; i < UPGRADES; i++) {
        world.prices[i] = (struct cs_price){.purchases = 1, .unpriced = 1};
    }
    return world;
}

Test(choice, out_of_reach_it_meets_the_other_goal_and_buys_nothing_useless)
{
    struct world world = plain_world(20.0);
    const struct cs_chosen choice = cs_choose(screened(&world), PLENTY);
    cr_expect_not(choice.meets_all);
    cr_expect_eq(choice.point->set, 0x2F);
}

Test(choice, a_purchase_without_a_price_is_not_free)
{
    struct world world = plain_world(195.0);
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x24);
    world.prices[0] = world.prices[1] = (struct cs_price){.purchases = 1, .cents = 90000000};
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x23);
}

Test(choice, steps_come_by_gain_and_keep_a_pair_together)
{
    struct world world = plain_world(0.0);
    struct cs_space *space = screened(&world);
    const struct cs_steps steps = cs_steps_of(space, 0x2F);
    cr_assert_eq(steps.count, 4);
    cr_expect_arr_eq(steps.reached, ((cs_upgrade_set[]){0x03, 0x07, 0x0F, 0x2F}),
                     4 * sizeof *steps.reached);
}

Test(choice, a_search_that_is_cut_short_says_so_and_has_nothing_to_spare)
{
    struct world world = plain_world(100.0);
    const struct cs_chosen choice = cs_choose(screened(&world), 0);
    cr_expect(choice.is_cut_short && choice.meets_all);
    cr_expect_eq(choice.point->set, 0x27);
}

Test(choice, an_interruption_leaves_no_choice)
{
    struct world world = plain_world(100.0);
    struct cs_space *space = screened(&world);
    world.interrupt_at = world.evaluations + 1;
    cr_expect_null(cs_choose(space, PLENTY).point);
    cr_expect_eq(world.evaluations, world.interrupt_at);
}

/* Of 251, upgrade 3 saves 30 and the three before it 160. */
Test(choice, a_small_share_of_a_missed_goal_is_worth_a_setting_but_no_purchase)
{
    struct world world = plain_world(20.0);
    world.terms[0].least_share = 0.2;
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x27);
    world.prices[3] = world.prices[4] = (struct cs_price){0};
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x2F);
}

/* A flaw can be a thousand times as large as everything else. Upgrade 7 corrects it for nothing. */
Test(choice, a_flaw_that_costs_nothing_to_correct_changes_no_purchase)
{
    for (int percent = 1; percent <= 30; percent++) {
        struct world world = plain_world(20.0);
        world.terms[0].least_share = percent / 100.0;
        const cs_upgrade_set sound = cs_choose(screened(&world), PLENTY).point->set;
        world.causes[CAUSES - 1] = (struct cause){{250000.0}, {0x80}};
        world.prices[7] = (struct cs_price){};
        world.corrections = 0x80;
        cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, sound | 0x80, "%d %%",
                     percent);
    }
}

/* Upgrade 5 meets the second limit by saving 5. Nothing meets the first. */
Test(choice, a_negligible_gain_is_bought_to_meet_what_can_be_met_of_a_target)
{
    struct world world = plain_world(20.0);
    world.terms[1].least_gain = 6.0;
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x2F);
    world.is_one_target = true;
    cr_expect_eq(cs_choose(screened(&world), PLENTY).point->set, 0x2F);
}

Test(choice, harmless_corrections_are_made_and_come_first)
{
    struct world world = plain_world(195.0);
    world.corrections = 0xD0;
    world.prices[4] = world.prices[6] = world.prices[7] = (struct cs_price){0};
    world.harm[7][1] = 1.0;
    struct cs_space *space = screened(&world);
    const struct cs_point *point = cs_with_corrections(space, cs_choose(space, PLENTY).point);
    const struct cs_steps steps = cs_steps_of(space, point->set);
    cr_assert_eq(steps.count, 4);
    cr_expect_arr_eq(steps.reached, ((cs_upgrade_set[]){0x10, 0x50, 0x54, 0x74}),
                     4 * sizeof *steps.reached);
}

static struct cs_progress_made best_for(struct world *world, struct cs_space *space, int64_t cents)
{
    struct cs_progress_made best = cs_progress_of(space, space->points[0]->values);
    for (cs_upgrade_set set = 1; set < SETS; set++) {
        const double values[LIMITS] = {value_of(world, set, 0), value_of(world, set, 1)};
        const struct cs_progress_made own = cs_progress_of(space, values);
        if (allows(world, set) && cs_space_cents(space, set) <= cents &&
            cs_is_further(own, best, 0.0)) {
            best = own;
        }
    }
    return best;
}

Test(choice, a_budget_buys_what_trying_all_combinations_finds)
{
    for (uint64_t seed = 2; seed <= SPACES / 4; seed += 2) {
        struct world world = world_of(seed);
        for (int64_t cents = 0; cents <= 4000; cents += 800) {
            struct cs_space *space = screened(&world);
            const struct cs_progress_made best = best_for(&world, space, cents);
            const struct cs_point *found = cs_best_affordable(space, cents, PLENTY).point;
            const struct cs_point *chosen = cs_choose_within(space, cents, PLENTY).point;
            cr_expect_not(cs_is_further(best, cs_progress_of(space, found->values), 0.01),
                          "space %d for %d", (int)seed, (int)cents);
            cr_expect_eq(limits_met(&world, chosen->set), LIMITS - best.missed);
            cr_expect_leq(cs_space_cents(space, chosen->set), cents);
        }
        end();
        begin();
    }
}

/* Upgrade 1 is the best for the money. The cheaper 2 is nearly as good, but itself negligible. */
Test(choice, two_negligible_differences_do_not_hide_a_notable_gain)
{
    struct world world = {.causes = {{{32.0}, {0x02}}, {{16.0}, {0x04}}, {{220.0}, {0}}},
                          .limits = {20.0, 10.0}};
    for (size_t i = 0; i < UPGRADES; i++) {
        world.prices[i] = (struct cs_price){.purchases = 1, .cents = i == 2 ? 250 : 400};
    }
    cr_expect_eq(cs_choose_within(screened(&world), 500, PLENTY).point->set, 0x02);
}

Test(choice, the_next_budget_skips_what_gains_little_or_has_no_price)
{
    struct world world = plain_world(20.0);
    static const int64_t cents[] = {400, 400, 500, 0, 10};
    for (size_t i = 0; i < CS_LEN(cents); i++) {
        world.prices[i] = (struct cs_price){1, cents[i] == 0, cents[i], nullptr, nullptr, 0, 0};
    }
    struct cs_space *space = screened(&world);
    const struct cs_point *point = cs_choose_within(space, 505, PLENTY).point;
    cr_expect_eq(point->set, 0x04);
    cr_expect_eq(cs_choose_within(space, 799, PLENTY).point->set, 0x04);
    cr_expect_eq(cs_choose_within(space, 800, PLENTY).point->set, 0x03);
    cr_expect_eq(cs_next_budget(space, point, 505), 800);
}

Test(choice, a_lower_price_or_a_looser_limit_never_costs_more_for_the_same_verdicts)
{
    for (uint64_t seed = 2; seed <= SPACES / 2; seed += 2) {
        struct world world = world_of(seed);
        struct cs_space *space = screened(&world);
        const cs_upgrade_set first = cs_choose(space, PLENTY).point->set;
        const int64_t cents = cs_space_cents(space, first);
        const size_t met = limits_met(&world, first);
        world.prices[seed / 2 % UPGRADES].cents /= 2;
        world.limits[0] *= seed % 4 == 0 ? 1.2 : 1.0;
        space = screened(&world);
        const cs_upgrade_set second = cs_choose(space, PLENTY).point->set;
        cr_expect_geq(limits_met(&world, second), met, "space %d", (int)seed);
        cr_expect(limits_met(&world, second) > met || cs_space_cents(space, second) <= cents,
                  "space %d", (int)seed);
        end();
        begin();
    }
}
