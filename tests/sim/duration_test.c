/* tests/sim/duration_test.c: durations as they are written, printed and read. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/random.h"
#include "sim/base/text.h"

Test(duration, a_duration_is_written_as_people_write_it_and_read_back_exactly)
{
    static const struct {
        cs_time duration;
        const char *text;
    } cases[] = {
        {0, "0s"},
        {250 * CS_MS, "250ms"},
        {CS_SECOND * 3 / 2, "1.5s"},
        {90 * CS_SECOND, "90s"},
        {20 * CS_MINUTE, "20m"},
        {90 * CS_MINUTE, "90m"},
        {6 * CS_HOUR, "6h"},
        {36 * CS_HOUR, "36h"},
        {2 * CS_DAY, "2d"},
        {14 * CS_DAY, "14d"},
        {364 * CS_DAY, "364d"},
        {5 * 365 * CS_DAY, "5y"},
        {20, "20us"},
        {1500, "1500us"},
        {CS_SECOND, "1s"},
        {CS_SECOND + 1, "1.000001s"},
        {CS_HOUR + 500 * CS_MS, "3600.5s"},
        {CS_SECOND - 1, "999999us"},
        {CS_TIME_MAX, "9007199254.740992s"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        char buffer[32];
        cs_time back = -1;
        cr_assert_str_eq(cs_duration_text(cases[i].duration, buffer, sizeof buffer), cases[i].text);
        cr_assert(cs_duration_read(cases[i].text, &back), "%s is refused", cases[i].text);
        cr_assert_eq(back, cases[i].duration, "%s is read as %lld", cases[i].text, (long long)back);
    }
}

Test(duration, a_duration_below_zero_is_written_with_its_sign)
{
    char buffer[32];
    cr_assert_str_eq(cs_duration_text(-90 * CS_SECOND, buffer, sizeof buffer), "-90s");
    cr_assert_str_eq(cs_duration_text(-1500 * CS_MS, buffer, sizeof buffer), "-1.5s");
}

Test(duration, a_duration_may_have_parts_and_decimals)
{
    static const struct {
        const char *text;
        cs_time duration;
    } cases[] = {
        {"1h30m", 90 * CS_MINUTE},
        {"1.5h", 90 * CS_MINUTE},
        {"1d2h3m4s5ms6us", CS_DAY + 2 * CS_HOUR + 3 * CS_MINUTE + 4 * CS_SECOND + 5 * CS_MS + 6},
        {"0.000001s", 1},
        {"0.1d", CS_DAY / 10},
        {"1.50s", CS_SECOND * 3 / 2},
        {"0s", 0},
        {"2.0us", 2},
        {"00090s", 90 * CS_SECOND},
        {"2w", 14 * CS_DAY},
        {"1y2w3d", (365 + 14 + 3) * CS_DAY},
        {"0.2y", 73 * CS_DAY},
        {"285y", 285 * 365 * CS_DAY},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        cs_time read = -1;
        cr_assert(cs_duration_read(cases[i].text, &read), "%s is refused", cases[i].text);
        cr_assert_eq(read, cases[i].duration, "%s is read as %lld", cases[i].text, (long long)read);
    }
}

Test(duration, is_read_as_people_write_it)
{
    static const struct {
        const char *text;
        cs_time duration;
    } cases[] = {
        {"1h 30m", 90 * CS_MINUTE},
        {"1 h 30 min", 90 * CS_MINUTE},
        {"10min", 10 * CS_MINUTE},
        {"10 s", 10 * CS_SECOND},
        {"5 years", 5 * 365 * CS_DAY},
        {"1 Day 2 HOURS", 26 * CS_HOUR},
        {"1,5h", 90 * CS_MINUTE},
        {"1,500 ms", 1500 * CS_MS},
        {"1 500 ms", 1500 * CS_MS},
        {"0,500 s", 500 * CS_MS},
        {"1.500 s", 1500 * CS_MS},
        {"1,234,567.5 s", 1234567 * CS_SECOND + 500 * CS_MS},
        {"0:10:00", 10 * CS_MINUTE},
        {"2d 03:00:00.250", 51 * CS_HOUR + 250 * CS_MS},
        {"PT10M", 10 * CS_MINUTE},
        {"P1DT2H", 26 * CS_HOUR},
        {"P2W", 14 * CS_DAY},
        {"PT1,500S", 1500 * CS_MS},
        {" 90s ", 90 * CS_SECOND},
        {"2\xC2\xA0min\xE2\x80\xAF"
         "48\xC2\xA0s",
         168 * CS_SECOND},
        {"5 \xC2\xB5s", 5},
        {"1.5us", 2}, /* rounded */
        {"0.0000001s", 0},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        cs_time read = -1;
        cr_assert(cs_duration_read(cases[i].text, &read), "%s is refused", cases[i].text);
        cr_assert_eq(read, cases[i].duration, "%s is read as %lld", cases[i].text, (long long)read);
    }
}

Test(duration, what_is_none_is_refused_with_what_was_meant)
{
    static const char order[] = "Use each unit once, the largest first";
    static const char unit[] = "Add a unit, such as \"s\", \"m\" or \"h\"";
    static const char months[] = "Months differ in length. Use days";
    static const char most[] = "The maximum is 285 years";
    static const struct {
        const char *text, *advice;
    } cases[] = {
        {"", ""},
        {"s", ""},
        {"-1s", ""},
        {"+1s", ""},
        {".5s", ""},
        {"1.s", ""},
        {"1/2s", ""},
        {"P", ""},
        {"PT", ""},
        {"90", unit},
        {"1h30", unit},
        {"1m1h", order},
        {"1s1s", order},
        {"1w1y", order},
        {"3 months", months},
        {"P3M", months},
        {"286y", most},
        {"9007199254.740993s", most},
        {"99999999999999999999s", most},
        {"0:10", "\"0:10\" can mean \"10s\" or \"10m\""},
        {"12:30", "\"12:30\" can mean \"12m30s\" or \"12h30m\""},
        {"1:00", "\"1:00\" can mean \"1m\" or \"1h\""},
        {"1:75", ""},
        {"10 minits", "\"minits\" is not a unit. Units: y, w, d, h, m, s, ms, us"},
        {"1e3s", "\"e\" is not a unit. Units: y, w, d, h, m, s, ms, us"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_text advice = {0};
        cs_time read = 42;
        cr_expect_not(cs_duration_read(cases[i].text, &read), "\"%s\" is taken for %lld",
                      cases[i].text, (long long)read);
        cr_expect_eq(read, 42);
        cs_duration_advice(cases[i].text, &advice);
        cr_expect_str_eq(advice.bytes, cases[i].advice, "\"%s\": %s", cases[i].text, advice.bytes);
        cs_text_free(&advice);
    }
}

/* Reads a text and frees it. */
static void expect_back(struct cs_text *text, cs_time duration)
{
    cs_time back = -1;
    cr_assert(cs_duration_read(text->bytes, &back), "%s is refused", text->bytes);
    cr_assert_eq(back, duration, "%s is read as %lld", text->bytes, (long long)back);
    cs_text_free(text);
}

Test(duration, whatever_is_printed_can_be_read_back)
{
    struct cs_stream stream = cs_stream_named(1, 0, "durations");
    for (int i = 0; i < 100000; i++) {
        /* of every length, and as often round as not */
        cs_time duration = (cs_time)(cs_stream_next(&stream) >>
                                     (11 + cs_stream_next(&stream) % 53));
        static const cs_time units[] = {1, CS_MS, CS_SECOND, CS_MINUTE, CS_HOUR, CS_DAY};
        duration -= duration % units[cs_stream_next(&stream) % CS_LEN(units)];
        struct cs_text texts[3] = {{0}, {0}, {0}};
        char buffer[40];
        cs_text_puts(&texts[0], cs_duration_text(duration, buffer, sizeof buffer));
        cs_text_span(&texts[1], duration);
        cs_text_puts(&texts[2], cs_clock_text(duration, buffer, sizeof buffer));
        expect_back(&texts[0], duration);
        expect_back(&texts[1], duration);
        expect_back(&texts[2], duration - duration % CS_MS); /* has milliseconds */
    }
}

Test(duration, a_time_of_the_run_is_a_clock_with_days_before_it)
{
    char buffer[40];
    cr_assert_str_eq(cs_clock_text(0, buffer, sizeof buffer), "00:00:00.000");
    cr_assert_str_eq(cs_clock_text(CS_DAY - 1, buffer, sizeof buffer), "23:59:59.999");
    cr_assert_str_eq(cs_clock_text(2 * CS_DAY + 3 * CS_HOUR, buffer, sizeof buffer),
                     "2d 03:00:00.000");
    cr_assert_str_eq(cs_clock_text(61 * CS_SECOND + 5 * CS_MS, buffer, sizeof buffer),
                     "00:01:01.005");
}
