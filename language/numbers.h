/* language/numbers.h: numbers as people say them: "1 h 53 min", "99.978 %", "4.2". What was
 * estimated is not shown more exactly than it is known. */
#ifndef CS_NUMBERS_H
#define CS_NUMBERS_H

#include "language/language.h"
#include "sim/base/text.h"
#include "vocabulary/periods.h"

/* Microseconds in two units, rounded: "1 h 53 min", "12.3 s", "250 ms". What is no number is "?".
 */
const char *cs_say_span(struct cs_arena *arena, double us);

/* The same rounded up: for a bound that is not to be passed. */
const char *cs_say_span_above(struct cs_arena *arena, double us);

/* The same for who reads a page in a hurry: from ten minutes on in whole minutes, "53 min". The
 * unit, in microseconds, in which such a time is told; and the time in whole units. */
const char *cs_say_roughly(struct cs_arena *arena, double us);
int64_t cs_rough_unit(double us);
double cs_rough(double us);

/* The difference of two times as they are told roughly, so that readers get the same; as it is when
 * they look alike. */
const char *cs_say_apart(struct cs_arena *arena, double us, double other_us);
double cs_apart(double us, double other_us);

/* How long something is simulated: "100 years", "30 d". */
const char *cs_say_length(struct cs_arena *arena, const struct cs_language *language, double us);

/* The mean of an exponential distribution as designs spell it: "5y" of "exponential(5y)"; any other
 * text as it is. */
const char *cs_mean_text(struct cs_arena *arena, const char *distribution);

/* The same as a length of time, "5 years"; NULL when the text is no such distribution and no
 * duration. */
const char *cs_say_mean(struct cs_arena *arena, const struct cs_language *language,
                        const char *distribution);

/* The longest time that anything is told of: 31,000 years. */
#define CS_LONGEST_US 1e18

/* The largest unit, in microseconds, of which at least `count` make the whole: for numbers that are
 * told below each other. */
int64_t cs_unit_for(double whole_us, int64_t count);

/* Exactly `count` such units: "1 h 20 min 3 s". */
const char *cs_say_units(struct cs_arena *arena, int64_t count, int64_t unit);

/* Splits `seats` by `weights`, none of which is negative, so that the parts add up to it exactly:
 * each is the true share rounded down or up. */
void cs_apportion(const int64_t *weights, size_t count, int64_t seats, int64_t *parts);

/* An availability target: "99.9 %", "99.9 % per quarter", "99.9 % in 90 % of the months". */
const char *cs_say_availability(struct cs_arena *arena, double share, struct cs_period_rule rule);

/* A share of the time as a percentage with two digits that tell it from none and from all:
 * "99.978 %", "0.34 %", "42 %". Only 1 is "100 %". */
const char *cs_say_share(struct cs_arena *arena, double share);

/* The same rounded down: what is at least so. */
const char *cs_say_share_below(struct cs_arena *arena, double share);

/* "3.7": how many nines an availability has; "0" for none. */
const char *cs_say_nines(struct cs_arena *arena, double share);

/* A count with two or more digits: "4.2", "0.42", "1,234"; what is rarer than one in a hundred
 * years is "1 in 770 y" when it is a count of a year. */
const char *cs_say_count(struct cs_arena *arena, double count);
const char *cs_say_yearly(struct cs_arena *arena, const struct cs_language *language, double count);

/* For what follows from assumed rates: "3.3", "120"; "once in 12 years". */
const char *cs_say_two_digits(struct cs_arena *arena, double number);
const char *cs_say_how_often(struct cs_arena *arena, const struct cs_language *language,
                             double per_year);

/* "100,000" */
const char *cs_say_whole(struct cs_arena *arena, uint64_t number);

/* The shortest text that programs read as the same number. It must be finite. */
const char *cs_say_exactly(double number, char *buffer, size_t size);

/* ---- Next to each other ---- */

/* A number that is rounded as `like` is, or one step finer if two that are `apart` would look the
 * same. */
const char *cs_say_span_near(struct cs_arena *arena, double us, double like, double apart);
const char *cs_say_count_near(struct cs_arena *arena, double count, double like, double apart);
const char *cs_say_share_near(struct cs_arena *arena, double share, double like, double apart);

/* "2, 5 to 7 and 9": the numbers from 1 to `count` for which `chosen` is true; of a long list the
 * first ones. NULL: there are none. */
const char *cs_say_chosen(struct cs_arena *arena, const struct cs_language *language,
                          const bool *chosen, size_t count);

#endif
