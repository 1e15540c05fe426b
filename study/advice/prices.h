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

/* What a candidate costs with the remedy that it includes. */
struct cs_quote {
    const struct cs_change_cost *own, *included; /* NULL: it has no price */
    int64_t cents;                               /* hundredths of the currency, of both */
};

/* The `count` costs that are `given` come before the design's. */
struct cs_quote cs_quote_of(const struct cs_design *design, const struct cs_change_cost *given,
                            size_t count, const struct cs_candidate *candidate);

/* A cost with the currency of the quote; NULL: there is no price, or a purchase lacks its own. */
const struct cs_change_cost *cs_quote_currency(struct cs_quote quote,
                                               const struct cs_candidate *candidate);

/* For the move of a witness or node without a price of its own: the id of the purchase that
 * includes that witness or its server. Else NULL. */
const char *cs_bought_with(const struct cs_candidate *candidate, struct cs_quote quote);

/* The price as far as the quote has it, without a text. The rest is counted by its size: eight
 * small purchases are assumed to equal a medium one, and eight of those a large one. */
struct cs_price cs_price_from(struct cs_quote quote, const struct cs_candidate *candidate);

/* Whether it needs no purchase, no work and no money. */
bool cs_is_free(const struct cs_design *design, const struct cs_candidate *candidate);

/* Whether `left` costs less. A purchase without a price may cost anything above 0. Where neither
 * has a price, their sizes decide. */
bool cs_is_cheaper(const struct cs_design *design, const struct cs_candidate *left,
                   const struct cs_candidate *right);

/* "6.5k", "2 M EUR" */
bool cs_has_multiplier(struct cs_arena *arena, const struct cs_change_cost *cost);

/* "EUR 12,500", in the currency of `like`. */
const char *cs_price_text(struct cs_arena *arena, const struct cs_change_cost *like, int64_t cents);

/* The same; if `like` has no currency, in that of the design's other costs. */
const char *cs_design_price_text(struct cs_arena *arena, const struct cs_design *design,
                                 const struct cs_change_cost *like, int64_t cents);

/* If the candidate has a price, adds that and the cost of each saved minute to the drawback of its
 * recommendation. `text` is CS_T_ADVICE_COST or CS_T_ADVICE_COST_YEAR. */
void cs_advice_add_price(struct cs_arena *arena, const struct cs_design *design,
                         const struct cs_candidate *candidate, enum cs_fixed_text text,
                         struct cs_advice *advice);

/* `like` if it names a currency; else a price of the design, one that does if there is any. */
const struct cs_change_cost *cs_with_currency(struct cs_arena *arena,
                                              const struct cs_design *design,
                                              const struct cs_change_cost *like);

#endif
