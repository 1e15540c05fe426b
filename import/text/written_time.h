/* import/text/written_time.h: dates and times in the forms of Windows' regions and of spreadsheets.
 */
#ifndef CS_IMPORT_TEXT_WRITTEN_TIME_H
#define CS_IMPORT_TEXT_WRITTEN_TIME_H

#include "import/evidence.h"

struct cs_written_time {
    /* Its two readings, as written or, with a zone, in UTC. They are equal unless the date is like
     * 3/2/2026. -1: there is no such day. At least one is valid. */
    cs_instant month_first, day_first;
    cs_time resolution; /* a minute, a second, or 0 with a fraction */
    bool has_zone;
    bool is_padded; /* 03/02/2026 without AM or PM, as the regions with the day first write it */
    bool may_lack_half; /* its hour is from 1 to 12, and no known sign for AM or PM follows */
};

/* Reads a date and a time at the beginning of `text`: "2026-03-02T09:12:05.118Z", "3/2/2026 9:12
 * AM", "02.03.26 09:12:05", "2 Mar 2026 09:12". Returns their end; NULL: there are none, or they
 * aren't from 1990 to 2199. */
const char *cs_written_time_read(const char *text, struct cs_written_time *time);

/* Passes " PM", "pm", " p.m." or the like, if `*at` has one. Returns the hour on a clock of 24. */
int cs_read_half_of_day(const char **at, int hour);

#endif
