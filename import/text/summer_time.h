/* import/text/summer_time.h: when clocks change. Logs give only an offset from UTC, so a zone's
 * standard offset stands for its region. Whether a machine follows the rule is for the caller to
 * find out. Offsets are minutes that local time is ahead of UTC. */
#ifndef CS_IMPORT_TEXT_SUMMER_TIME_H
#define CS_IMPORT_TEXT_SUMMER_TIME_H

#include "import/evidence.h"

enum { CS_SUMMER_MINUTES = 60 };

/* Whether a region with this standard offset has summer time. */
bool cs_has_summer_time(int standard);

/* Its offset at an instant; `standard` itself in a region without summer time. */
int cs_offset_at(int standard, cs_instant utc);

/* The offset of a time that is written as its clocks show it. In the hour that they show twice,
 * that of the first pass. */
int cs_offset_of_written(int standard, cs_instant written);

/* Whether the time is in that hour. */
bool cs_is_written_twice(int standard, cs_instant written);

/* The same in any zone. */
bool cs_may_be_written_twice(cs_instant written);

#endif
