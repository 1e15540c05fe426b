/* The counted periods against years that are simulated one by one. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/campaign/support.h"

static const char subject[] = "client/Log in";

static const struct cs_campaign *campaign_of(struct cs_arena *arena, int years,
                                             enum cs_method method)
{
    struct cs_scenario *scenario = CS_COPY_ARRAY(arena,
                                                 cs_test_years(arena, "xprotect", nullptr, 0), 1);
    struct cs_design *design = CS_COPY_ARRAY(arena, scenario->design, 1);
    const struct cs_service_target target = {
        .subject = subject,
        .uptimes[CS_PER_YEAR] = {.ppm = 999000, .rule = {CS_PER_YEAR, CS_USUAL_TOLERATED_PPM}}};
    design->targets = CS_COPY_ARRAY(arena, &target, 1);
    design->n_targets = 1;
    scenario->design = design;
    struct cs_campaign_options options = cs_test_options();
    options.replication = years * CS_YEAR;
    options.method = method;
    return cs_campaign_new(arena, scenario, &options);
}

static struct cs_estimate missed_in(struct cs_arena *arena, const struct cs_campaign *campaign,
                                    const struct cs_tally *tally)
{
    return cs_test_service(cs_campaign_size(arena, campaign, tally, false), subject)
        ->target.periods.missed;
}

Test(period_counts, are_those_of_single_years)
{
    enum { YEARS = 400 };
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_campaign *single = campaign_of(arena, 1, CS_METHOD_PLAIN);
    struct cs_engine *engine = cs_engine_new(arena, single);
    struct cs_tally *tally = cs_campaign_tally(arena, single);
    const cs_wide *downtime = &tally->services[cs_campaign_find(single, subject)].all.downtime;
    double share = 0.0;
    for (uint32_t year = 0; year < YEARS; year++) {
        const cs_wide before = *downtime;
        cs_engine_run(engine, year, 1, tally);
        share += cs_time_value(*downtime - before) > 0.001 * (double)CS_YEAR ? 1.0 / YEARS : 0.0;
    }
    cs_engine_free(engine);
    cr_assert_gt(share, 0.05);
    cr_assert_float_eq(missed_in(arena, single, tally).value, share, 1e-9);

    const struct cs_campaign *decades = campaign_of(arena, 10, CS_METHOD_SPLITTING);
    const struct cs_estimate split = missed_in(arena, decades, cs_test_run(arena, decades, 0, 10));
    cr_assert(split.low < share && share < split.high, "%g to %g, %g", split.low, split.high,
              share);
    cs_arena_free(arena);
}

Test(period_counts, are_unknown_after_a_merge_with_a_part_that_lacks_them)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_campaign *campaign = campaign_of(arena, 10, CS_METHOD_PLAIN);
    struct cs_tally *tally = cs_test_run(arena, campaign, 0, 2),
                    *old = cs_campaign_tally(arena, campaign);
    struct cs_text text = {};
    cs_tally_write(cs_test_run(arena, campaign, 2, 2), &text);
    cr_assert(
        cs_tally_read(old, text.bytes, (size_t)(strstr(text.bytes, "periods ") - text.bytes)));
    cr_assert(missed_in(arena, campaign, tally).known);
    cs_tally_merge(tally, old);
    cr_assert(cs_campaign_size(arena, campaign, tally, false)->lacks_periods);
    cr_assert_not(missed_in(arena, campaign, tally).known);
    cs_text_free(&text);
    cs_arena_free(arena);
}
