/* numbers.h: numbers that have two readings, and numbers that are spelled as JSON doesn't allow.
 * A warning never changes how a value is read. */
#ifndef CS_NUMBERS_H
#define CS_NUMBERS_H

#include "scenarios/src/reader/reader.h"

/* Warns of each duration with two readings (cs_duration_readings) in the valid text at `item`: a
 * duration, a range such as "3y-10y", or a distribution. */
void cs_warn_of_durations(struct cs_reader *reader, const cJSON *item);

/* Warns if `item` is a JSON number such as 180.000, and 180000 would be valid too: at most `most`.
 * `unit` ("milliseconds") may be NULL. */
void cs_warn_of_thousands(struct cs_reader *reader, const cJSON *item, int64_t most,
                          const char *unit);

/* As cs_expected where a number, true or false was expected: adds how to write what "2", "180,000",
 * 1.500 or "True" may have meant. */
void cs_expected_literal(struct cs_reader *reader, const cJSON *item, const char *what);

#endif
