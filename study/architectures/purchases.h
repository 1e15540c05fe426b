/* study/architectures/purchases.h: what an architecture must buy, and what it gets for free. */
#ifndef CS_STUDY_ARCHITECTURES_PURCHASES_H
#define CS_STUDY_ARCHITECTURES_PURCHASES_H

#include "scenarios/check/remedies.h"
#include "study/architectures/build.h"
#include "study/assess/upgrades.h"
#include "study/years/years.h"

/* Sets the purchases and the price of a way that was built from `original`, or makes it a misfit if
 * it or one of them is forbidden. If `is_owned`, what the original has isn't bought; else only one
 * server isn't. All is in the arena of `diags`. False, with the reasons there, if a wish is
 * invalid. */
CS_MUST_USE bool cs_way_quote(struct cs_built_way *built, const struct cs_design *original,
                              bool is_owned, const struct cs_upgrade_wishes *wishes,
                              struct cs_diags *diags);

/* Whether the price of the remedy can be a part of that of a way. */
bool cs_ways_may_buy(enum cs_remedy_id remedy);

/* Negative if `a` is cheaper. As in an assessment, a purchase without a price ranks above any sum.
 */
int cs_prices_compare(const struct cs_price *a, const struct cs_price *b);

/* Makes the free remedies part of the way's design: those that correct a flaw or serve a target for
 * data loss, and those that shorten the downtime of the plan's service in a short campaign. The
 * wishes are valid. False when the user interrupted it. */
CS_MUST_USE bool cs_way_improve(struct cs_arena *arena, struct cs_built_way *built,
                                const struct cs_upgrade_wishes *wishes,
                                const struct cs_plan_of_years *plan);

#endif
