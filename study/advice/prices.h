/* study/advice/prices.h: what remedies cost. Prices are the user's ("Costs"), and never assumed. */
#ifndef CS_ADVICE_PRICES_H
#define CS_ADVICE_PRICES_H

#include "study/advice/candidates.h"

/* The cost for the candidate's id, else that for the id without its detail. A hot standby without a
 * price costs as much as another. NULL: there is none among the `count` costs. */
const struct cs_change_cost *cs_cost_among(const struct cs_change_cost *costs, size_t count,
                                           const struct cs_candidate *candidate);

/* The same among the design's; else the cost of a list or value that the candidate changes. */
const struct cs_change_cost *cs_cost_of(const struct cs_design *design,
                                        const struct cs_candidate *candidate);

/* Hundredths of the currency for all of the candidate's purchases; 0 if `cost` is NULL. */
int64_t cs_cents_of(const struct cs_change_cost *cost, const struct cs_candidate *candidate);

/* Whether `left` is known to cost less. A purchase without a price ranks above any sum. Without
 * prices, it is only known of fewer purchases of the same thing. */
bool cs_is_cheaper(const struct cs_design *design, const struct cs_candidate *left,
                   const struct cs_candidate *right);

/* "EUR 12,500", in the currency of `like`. */
const char *cs_price_text(struct cs_arena *arena, const struct cs_change_cost *like, int64_t cents);

/* If the candidate has a price, adds that and the cost of each saved minute to the drawback of its
 * recommendation. `text` is CS_T_ADVICE_COST or CS_T_ADVICE_COST_YEAR. */
void cs_advice_add_price(struct cs_arena *arena, const struct cs_design *design,
                         const struct cs_candidate *candidate, enum cs_fixed_text text,
                         struct cs_advice *advice);

#endif
