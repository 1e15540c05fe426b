#include "scenarios/src/check/versions.h"

#include "scenarios/src/reader/json.h"
#include "vocabulary/software.h"

/* The dates are those of learn.microsoft.com/lifecycle/products. */
const struct cs_release cs_windows_releases[CS_WINDOWS] = {
    [CS_WIN_2008_R2] = {.name = "2008 R2", .published = 200910, .last_day = "2020-01-14"},
    [CS_WIN_2012] = {.name = "2012", .published = 201210, .last_day = "2023-10-10"},
    [CS_WIN_2012_R2] = {.name = "2012 R2", .published = 201311, .last_day = "2023-10-10"},
    [CS_WIN_2016] = {.name = "2016", .published = 201610, .last_day = "2027-01-12"},
    [CS_WIN_2019] = {.name = "2019", .published = 201811, .last_day = "2029-01-09"},
    [CS_WIN_2022] = {.name = "2022", .published = 202108, .last_day = "2031-10-14"},
    [CS_WIN_2025] = {.name = "2025", .published = 202411}};

const struct cs_release cs_sql_releases[CS_SQL_RELEASES] = {
    {"2008", 200811, "2019-07-09", CS_WIN_2008_R2, CS_WIN_2012_R2},
    {"2012", 201205, "2022-07-12", CS_WIN_2008_R2, CS_WIN_2019},
    {"2014", 201406, "2024-07-09", CS_WIN_2008_R2, CS_WIN_2019},
    {"2016", 201606, "2026-07-14", CS_WIN_2012, CS_WIN_2019},
    {"2017", 201709, "2027-10-12", CS_WIN_2012, CS_WIN_2022},
    {"2019", 201911, "2030-01-08", CS_WIN_2016, CS_WIN_2025},
    {"2022", 202211, "2033-01-11", CS_WIN_2016, CS_WIN_2025},
    {"2025", 202511, nullptr, CS_WIN_2019, CS_WIN_2025}};

const struct cs_release *cs_sql_release_in(const char *text)
{
    for (const struct cs_release *it = cs_sql_releases; it < cs_sql_releases + CS_SQL_RELEASES;
         it++) {
        if (cs_mentions(text, it->name)) {
            return it;
        }
    }
    return nullptr;
}

int cs_months_after_xprotect(const struct cs_release *release, const char *xprotect)
{
    /* R1, R2 and R3 are assumed to appear in March, July and November. */
    const int version = cs_xprotect_release(xprotect);
    const int months = release->published / 100 * 12 + release->published % 100 -
                       (version / 10 * 12 + version % 10 * 4 - 1);
    return version == 0 || months < 0 ? 0 : months;
}

const struct cs_release *cs_usual_sql(enum cs_windows windows, const char *xprotect)
{
    static const char *const of_its_time[CS_WINDOWS] = {
        [CS_WIN_2008_R2] = "2012", [CS_WIN_2012] = "2014", [CS_WIN_2012_R2] = "2014",
        [CS_WIN_2016] = "2016",    [CS_WIN_2019] = "2019", [CS_WIN_2022] = "2022",
        [CS_WIN_2025] = "2025"};
    const struct cs_release *it = cs_sql_release_in(of_its_time[windows]);
    while (it > cs_sql_releases && cs_months_after_xprotect(it, xprotect) > 0 &&
           cs_runs_on(it - 1, windows)) {
        it--;
    }
    return it;
}
