/* reports/campaigns/shared_values.c: see shared_values.h. */
#include "reports/campaigns/shared_values.h"

#include <math.h>
#include <string.h>

#include "reports/campaigns/tell.h"

/* Both differ from their defaults by the same factor, but for the rounding of derived rates. */
static bool is_in_proportion(const struct cs_sizing_process *a, const struct cs_sizing_process *b)
{
    return a->every_us > 0 && b->every_us > 0 &&
           fabs((double)a->every_us / (double)a->default_every_us * (double)b->default_every_us /
                    (double)b->every_us -
                1) < 1e-3;
}

/* Whether the design has taken some or all of its default rate from a failure of another. */
static bool is_divided(const struct cs_sizing_process *whole, const struct cs_sizing *divided)
{
    const struct cs_sizing_process *now = cs_sizing_failure(divided, whole->name);
    return now == NULL || now->default_every_us > whole->default_every_us;
}

/* Whether `part` is what is left of `whole`, or was taken out of it. */
static bool comes_from(const struct cs_sizing *plain, const struct cs_sizing_process *whole,
                       const struct cs_sizing *divided, const struct cs_sizing_process *part)
{
    if (strcmp(part->name, whole->name) == 0) {
        return part->default_every_us > whole->default_every_us;
    }
    for (size_t i = 0; i < CS_LEN(part->wholes); i++) {
        if (cs_same_text(part->wholes[i], whole->name)) {
            return cs_sizing_failure(plain, part->name) == NULL && is_divided(whole, divided);
        }
    }
    return false;
}

bool cs_is_share_of(const struct cs_sizing *plain, const struct cs_sizing_process *whole,
                    const struct cs_sizing *divided, const struct cs_sizing_process *part)
{
    return is_in_proportion(whole, part) && comes_from(plain, whole, divided, part);
}
