/* study/architectures/comparison.h: one XProtect design in every architecture that fits, under the
 * same failures.
 *
 * build.h converts the design, purchases.h prices and improves each way, outages.h simulates its
 * single failures, and choice.h decides. */
#ifndef CS_STUDY_ARCHITECTURES_COMPARISON_H
#define CS_STUDY_ARCHITECTURES_COMPARISON_H

#include "study/architectures/purchases.h"
#include "study/years/comparison.h"

struct cs_compared_ways {
    /* With labels; the present way is its first design. Its comparison is NULL after an error in
     * `diags`, and when the user interrupted it. */
    struct cs_compared years;
    struct cs_architectures *architectures; /* that of the comparison, to be completed */
};

/* The source's design has a way (cs_way_of). `plan` is completed: its service, method, warm-up and
 * length are then those of each campaign. All is in the arena of `diags`. */
struct cs_compared_ways cs_ways_compare(const struct cs_source *source,
                                        const struct cs_upgrade_wishes *wishes,
                                        struct cs_plan_of_years *plan, struct cs_diags *diags);

#endif
