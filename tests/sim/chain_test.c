/* tests/sim/chain_test.c: Markov chains whose answers are known in closed form. */
#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "sim/base/random.h"
#include "sim/base/real.h"
#include "tests/sim/chain.h"

enum { STATES_MOST = 40 };

static double rates[STATES_MOST * STATES_MOST];
static double shares[STATES_MOST];

static double off(double got, double known)
{
    return fabs(got / known - 1.0);
}

Test(chain, a_component_that_is_repaired_is_up_as_long_as_the_book_says)
{
    double fails = 1.0 / 8760.0;
    double repaired = 0.25;
    double two[] = {0.0, fails, repaired, 0.0};
    cr_assert(cs_chain_steady(two, 2, shares));
    cr_expect(off(shares[0], repaired / (fails + repaired)) < 1e-15);
    cr_expect(off(shares[1], fails / (fails + repaired)) < 1e-15);
    double one[] = {7.0};
    cr_assert(cs_chain_steady(one, 1, shares));
    cr_expect_eq(shares[0], 1.0);
}

/* State i: i of `n` components are broken. */
static void fill_components(size_t n, size_t crews, double fails, double repaired)
{
    memset(rates, 0, sizeof rates);
    for (size_t i = 0; i <= n; i++) {
        if (i < n) {
            rates[i * (n + 1) + i + 1] = (double)(n - i) * fails;
        }
        if (i > 0) {
            rates[i * (n + 1) + i - 1] = (double)(i < crews ? i : crews) * repaired;
        }
    }
}

Test(chain, components_with_a_crew_each_fail_like_dice)
{
    enum { N = 7 };
    double fails = 1e-5;
    double repaired = 0.125;
    fill_components(N, N, fails, repaired);
    cr_assert(cs_chain_steady(rates, N + 1, shares));
    double down = fails / (fails + repaired);
    double ways = 1.0;
    for (int i = 0; i <= N; i++) { /* binomial */
        double known = ways * pow(down, i) * pow(1.0 - down, N - i);
        cr_expect(off(shares[i], known) < 1e-13, "%d broken: %g, not %g", i, shares[i], known);
        ways *= (double)(N - i) / (double)(i + 1);
    }
}

Test(chain, components_that_share_a_crew_wait_for_it)
{
    enum { N = 5 };
    double ratio = 1e-5 / 0.125;
    fill_components(N, 1, 1e-5, 0.125);
    cr_assert(cs_chain_steady(rates, N + 1, shares));
    double known[N + 1] = {1.0};
    double sum = 1.0;
    for (int i = 1; i <= N; i++) { /* n! / (n - i)! (fails / repaired)^i */
        known[i] = known[i - 1] * (double)(N - i + 1) * ratio;
        sum += known[i];
    }
    for (int i = 0; i <= N; i++) {
        cr_expect(off(shares[i], known[i] / sum) < 1e-13, "%d broken", i);
    }
}

/* Any shares and any exchange between pairs of states that balances them: the answer is known, and
 * nothing about the chain is simple. */
Test(chain, rates_far_apart_cost_no_digits)
{
    struct cs_stream stream = cs_stream_named(42, 0, "chain");
    for (size_t n = 2; n <= STATES_MOST; n++) {
        double known[STATES_MOST];
        double sum = 0.0;
        memset(rates, 0, sizeof rates);
        for (size_t i = 0; i < n; i++) {
            known[i] = cs_exp(-(double)cs_stream_below(&stream, 3500) / 100.0); /* to 10^-15 */
            sum += known[i];
        }
        for (size_t i = 0; i < n; i++) {
            for (size_t j = 0; j < i; j++) {
                if (j + 1 < i && cs_stream_below(&stream, 3) > 0) {
                    continue;
                }
                double flow = cs_exp(-(double)cs_stream_below(&stream, 2000) / 100.0);
                rates[i * n + j] = flow / known[i];
                rates[j * n + i] = flow / known[j];
            }
        }
        cr_assert(cs_chain_steady(rates, n, shares));
        for (size_t i = 0; i < n; i++) {
            cr_assert(off(shares[i], known[i] / sum) < 1e-13, "%zu of %zu: %g, not %g", i, n,
                      shares[i], known[i] / sum);
        }
    }
}

Test(chain, a_ladder_from_never_to_always_keeps_its_digits)
{
    enum { STEPS = 20 };
    for (int upwards = 0; upwards < 2; upwards++) { /* one way at 1e3, the other way at 1e-12 */
        memset(rates, 0, sizeof rates);
        for (size_t i = 0; i + 1 < STEPS; i++) {
            rates[i * STEPS + i + 1] = upwards ? 1e3 : 1e-12;
            rates[(i + 1) * STEPS + i] = upwards ? 1e-12 : 1e3;
        }
        cr_assert(cs_chain_steady(rates, STEPS, shares));
        for (size_t i = 0; i < STEPS; i++) {
            double steps = (double)(upwards ? STEPS - 1 - i : i); /* down to 10^-285 */
            double known = pow(10.0, -15.0 * steps) * (1.0 - 1e-15);
            cr_expect(off(shares[i], known) < 1e-13, "%zu: %g, not %g", i, shares[i], known);
        }
    }
}

Test(chain, a_chain_that_falls_apart_is_refused)
{
    double apart[] = {0, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0};
    cr_expect_not(cs_chain_steady(apart, 4, shares));
    double trap[] = {0, 1, 1, 1, 0, 0, 0, 0, 0}; /* nobody leaves the third */
    cr_expect_not(cs_chain_steady(trap, 3, shares));
    double left_for_ever[] = {0, 0, 0, 1, 0, 1, 1, 0, 0}; /* nor the first */
    cr_expect_not(cs_chain_steady(left_for_ever, 3, shares));
    double never_entered[] = {0, 1, 0, 1, 0, 0, 1, 1, 0};
    cr_expect_not(cs_chain_steady(never_entered, 3, shares));
}
