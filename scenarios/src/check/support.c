/* The versions that the makers support. The tables decide, and not the date of the review, so that
 * the same design always has the same findings. */
#include "scenarios/src/check/checking.h"
#include "scenarios/src/check/versions.h"

struct cs_windows_range cs_windows_for_sql(int version)
{
    static const struct {
        int version;
        struct cs_windows_range runs_on;
    } rows[] = {{2008, {CS_WIN_2008_R2, CS_WIN_2012_R2}}, {2012, {CS_WIN_2008_R2, CS_WIN_2019}},
                {2014, {CS_WIN_2008_R2, CS_WIN_2019}},    {2016, {CS_WIN_2012, CS_WIN_2019}},
                {2017, {CS_WIN_2012, CS_WIN_2022}},       {2019, {CS_WIN_2016, CS_WIN_2025}},
                {2022, {CS_WIN_2016, CS_WIN_2025}},       {2025, {CS_WIN_2019, CS_WIN_2025}}};
    size_t i = 0;
    while (rows[i].version != version) {
        i++;
        CS_ASSERT(i < CS_LEN(rows));
    }
    return rows[i].runs_on;
}

/* The last day of extended support, from learn.microsoft.com/lifecycle/products. Each release of
 * clustersim adds the versions whose support has ended by then, or ends within weeks. */
static const struct {
    const char *product, *version, *last_day;
} ended[] = {{"Windows Server", "2008 R2", "14 January 2020"},
             {"Windows Server", "2012", "10 October 2023"},
             {"Windows Server", "2012 R2", "10 October 2023"},
             {"Windows Server", "2016", "12 January 2027"},
             {"SQL Server", "2008", "9 July 2019"},
             {"SQL Server", "2012", "12 July 2022"},
             {"SQL Server", "2014", "9 July 2024"},
             {"SQL Server", "2016", "14 July 2026"}};

void cs_check_support(struct cs_checking *c, enum cs_check_id check, const cJSON *place,
                      const char *product, const char *version)
{
    const char *last_day = nullptr;
    for (size_t i = 0; i < CS_LEN(ended); i++) {
        if (cs_same_text(ended[i].product, product) && cs_same_text(ended[i].version, version)) {
            last_day = ended[i].last_day;
        }
    }
    CS_FIND_IF(last_day != nullptr, c, check, place, "The last day of support for %s %s is %s",
               product, version, last_day);
}
