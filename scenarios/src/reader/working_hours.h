/* Days of the week and working hours, as a repair crew has them. */
#ifndef CS_READER_WORKING_HOURS_H
#define CS_READER_WORKING_HOURS_H

#include "models/design/design.h"

enum { CS_WEEKDAYS = 7 };

/* From Monday on. */
extern const char *const cs_weekdays[CS_WEEKDAYS];

/* "Sunday", or "Monday-Friday", which may pass over the end of the week. Sets a bit for each day,
 * from Monday on. Returns false, and sets nothing, for any other text. */
bool cs_parse_days(const char *text, unsigned *days);

/* "08:00-18:00", within one day. Sets times of day. Returns false, and sets nothing, for any other
 * text. */
bool cs_parse_hours(const char *text, cs_time *from, cs_time *to);

#endif
