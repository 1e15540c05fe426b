/* tests/sim/chain.c: see chain.h. */
#include "tests/sim/chain.h"

/* Takes the states from the last to the second out of the chain: who would enter one goes where it
 * leads. False when one leads nowhere. */
static bool eliminate(double *rates, size_t n)
{
    for (size_t k = n; k-- > 1;) {
        const double *out = &rates[k * n];
        double sum = 0.0;
        for (size_t j = 0; j < k; j++) {
            sum += out[j];
        }
        if (!(sum > 0.0)) {
            return false;
        }
        for (size_t i = 0; i < k; i++) {
            double *row = &rates[i * n];
            if (row[k] == 0.0) {
                continue;
            }
            row[k] /= sum;
            for (size_t j = 0; j < k; j++) {
                row[j] += row[k] * out[j]; /* also to itself, which nobody reads */
            }
        }
    }
    return true;
}

/* Puts the states back, the weight of the first being 1, or less: none gets too large. */
static double put_back(const double *rates, size_t n, double *weights)
{
    static const double LARGE = 0x1p300;
    double sum = 1.0;
    weights[0] = 1.0;
    for (size_t k = 1; k < n; k++) {
        weights[k] = 0.0;
        for (size_t i = 0; i < k; i++) {
            weights[k] += weights[i] * rates[i * n + k];
        }
        sum += weights[k];
        if (sum > LARGE) {
            for (size_t i = 0; i <= k; i++) {
                weights[i] /= LARGE;
            }
            sum /= LARGE;
        }
    }
    return sum;
}

bool cs_chain_steady(double *rates, size_t n, double *shares)
{
    CS_ASSERT(n > 0);
    if (!eliminate(rates, n)) {
        return false;
    }
    double sum = put_back(rates, n, shares);
    for (size_t i = 0; i < n; i++) {
        shares[i] /= sum;
        if (!(shares[i] > 0.0)) {
            return false; /* never entered */
        }
    }
    return true;
}
