/* The checks that compare a date with that of the review, or two releases with each other. */
#include "scenarios/src/check/checking.h"

#include <stdlib.h>
#include <string.h>

enum cs_expiry cs_expiry_of(const struct cs_checking *c, const char *date)
{
    const size_t length = strlen("2026-01-01");
    if (date == nullptr || date[0] < '0' || date[0] > '9') {
        return CS_EXPIRES_NEVER;
    }
    const char *today = c->review->date;
    const char *in_a_year = cs_arena_printf(c->arena, "%04ld%s", strtol(today, nullptr, 10) + 1,
                                            today + strlen("2026"));
    return strncmp(date, today, length) <= 0       ? CS_HAS_EXPIRED
           : strncmp(date, in_a_year, length) <= 0 ? CS_EXPIRES_SOON
                                                   : CS_EXPIRES_LATER;
}

void cs_check_support(struct cs_checking *c, enum cs_check_id check, const cJSON *place,
                      const char *product, const struct cs_release *release)
{
    CS_FIND_IF(cs_expiry_of(c, release->last_day) >= CS_EXPIRES_SOON, c, check, place,
               "The last day of support for %s %s is %s", product, release->name,
               release->last_day);
    const char *xprotect = c->design->xprotect.version;
    if (xprotect != nullptr) {
        constexpr int YEAR = 12;
        CS_FIND_IF(cs_months_after_xprotect(release, xprotect) > YEAR, c, CS_K_XP_PLATFORM, place,
                   "%s %s appeared more than a year after XProtect %s", product, release->name,
                   xprotect);
    }
}
