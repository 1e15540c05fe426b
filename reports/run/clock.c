#include "reports/run/clock.h"

#include <string.h>

#include "language/english/appendix.h"
#include "language/english/report.h"
#include "reports/run/summary.h"

const char *cs_doc_time(const struct cs_document *document, cs_time at)
{
    if (document->clock != nullptr) {
        return cs_summary_clock(document->clock->story, document->clock->zero, at);
    }
    struct cs_text text = {0};
    cs_doc_clock(at, &text);
    return cs_text_keep(document->arena, &text);
}

const char *cs_doc_outage_times(const struct cs_document *document, const struct cs_outage *outage)
{
    const char *from = cs_doc_time(document, outage->from);
    return outage->lasts ? CS_FILLED(document->arena, document->cover->language, CS_T_OUT_SINCE,
                                     {"time", from})
                         : cs_arena_printf(document->arena, "%s\xe2\x80\x93%s", from,
                                           cs_doc_time(document, outage->to));
}

/* ---- Times in sentences ---- */

static bool is_digit(char letter)
{
    return letter >= '0' && letter <= '9';
}

/* Whether the text begins as the pattern does, in which '#' is any digit. */
static bool has_shape(const char *text, const char *pattern)
{
    for (; *pattern != '\0'; text++, pattern++) {
        if (*pattern == '#' ? !is_digit(*text) : *pattern != *text) {
            return false;
        }
    }
    return true;
}

static cs_time number_in(const char *text, size_t digits)
{
    cs_time number = 0;
    for (size_t i = 0; i < digits; i++) {
        number = 10 * number + (text[i] - '0');
    }
    return number;
}

/* A time as cs_clock_text writes it, with or without its milliseconds. */
struct reading {
    size_t length; /* 0: the text begins with none */
    cs_time at;
    bool has_fraction;
};

static struct reading read_time(const char *text)
{
    enum { MOST_DAY_DIGITS = 6 };
    size_t digits = strspn(text, "0123456789");
    bool has_days = digits > 0 && digits <= MOST_DAY_DIGITS && has_shape(text + digits, "d ");
    const char *rest = has_days ? text + digits + strlen("d ") : text;
    if (!has_shape(rest, "##:##:##") || is_digit(rest[8])) {
        return (struct reading){0};
    }
    bool has_fraction = has_shape(rest + 8, ".###");
    cs_time at = (has_days ? number_in(text, digits) * CS_DAY : 0) + number_in(rest, 2) * CS_HOUR +
                 number_in(rest + 3, 2) * CS_MINUTE + number_in(rest + 6, 2) * CS_SECOND +
                 (has_fraction ? number_in(rest + 9, 3) * CS_MS : 0);
    return (struct reading){(size_t)(rest - text) + (has_fraction ? 12 : 8), at, has_fraction};
}

static const char *time_text(const struct cs_clock *clock, struct reading reading)
{
    cs_time zero = reading.has_fraction ? clock->zero / CS_MS * CS_MS
                                        : (clock->zero + CS_SECOND / 2) / CS_SECOND * CS_SECOND;
    if (!clock->is_exact || !reading.has_fraction) {
        return cs_summary_clock(clock->story, zero, reading.at);
    }
    cs_time span = reading.at < zero ? zero - reading.at : reading.at - zero;
    const char *text = cs_arena_printf(clock->arena, "%s.%03d",
                                       cs_doc_minutes(clock->arena, span - span % CS_SECOND),
                                       (int)(span % CS_SECOND / CS_MS));
    return reading.at < zero
               ? CS_FILLED(clock->arena, clock->story->language, CS_T_CLOCK_BEFORE, {"time", text})
               : text;
}

/* The bytes at the beginning of `text` that stay: a text of the user's, or a date with its time. */
static size_t length_to_keep(const struct cs_clock *clock, const char *text)
{
    static const char date[] = "####-##-## ##:##:##";
    for (size_t i = 0; i < clock->n_words; i++) {
        if (strncmp(text, clock->words[i], strlen(clock->words[i])) == 0) {
            return strlen(clock->words[i]);
        }
    }
    return has_shape(text, date) ? strlen(date) : 0;
}

static bool has_time(const char *text)
{
    for (const char *at = text == nullptr ? nullptr : strchr(text, ':'); at != nullptr;
         at = strchr(at + 1, ':')) {
        if (at - text >= 2 && has_shape(at - 2, "##:##:##")) {
            return true;
        }
    }
    return false;
}

const char *cs_clock_translate(const struct cs_clock *clock, const char *text)
{
    if (clock == nullptr || !has_time(text)) {
        return text;
    }
    struct cs_text out = {0};
    for (const char *at = text; *at != '\0';) {
        size_t kept = length_to_keep(clock, at);
        bool may_begin = kept == 0 && (at == text || (!is_digit(at[-1]) && at[-1] != ':'));
        struct reading reading = may_begin ? read_time(at) : (struct reading){0};
        if (reading.length > 0) {
            cs_text_puts(&out, time_text(clock, reading));
            at += reading.length;
        } else {
            cs_text_add(&out, at, kept > 0 ? kept : 1);
            at += kept > 0 ? kept : 1;
        }
    }
    return cs_text_keep(clock->arena, &out);
}

/* ---- The clock of a report ---- */

static void keep_word(struct cs_clock *clock, const char *text)
{
    if (has_time(text) && !cs_is_one_of(text, clock->words, clock->n_words)) {
        clock->words[clock->n_words++] = text;
    }
}

static void keep_words(struct cs_clock *clock, const struct cs_story *story, const char *label)
{
    const char **words = CS_NEW_ARRAY(clock->arena, const char *,
                                      clock->n_words + 3 + story->n_told + story->n_sets);
    for (size_t i = 0; i < clock->n_words; i++) {
        words[i] = clock->words[i];
    }
    clock->words = words;
    keep_word(clock, label);
    keep_word(clock, story->begin->rule);
    keep_word(clock, story->begin->what);
    for (size_t i = 0; i < story->n_told; i++) {
        keep_word(clock, story->told[i].name);
    }
    for (size_t i = 0; i < story->n_sets; i++) {
        keep_word(clock, story->sets[i]->to);
    }
}

static struct cs_clock *new_clock(const struct cs_story *story, const char *label, cs_time zero)
{
    struct cs_clock *clock = CS_NEW(story->arena, struct cs_clock);
    *clock = (struct cs_clock){
        .arena = story->arena, .story = story, .zero = zero, .is_exact = true};
    keep_words(clock, story, label);
    return clock;
}

const struct cs_clock *cs_clock_exact(const struct cs_story *story, cs_time zero)
{
    return new_clock(story, nullptr, zero);
}

const struct cs_clock *cs_clock_of(const struct cs_report *report)
{
    struct cs_clock *clock = new_clock(report->story, report->label, cs_doc_fault_time(report));
    clock->is_exact = report->cover->is_full;
    for (size_t i = 0; i < report->n_others; i++) {
        const struct cs_report *other = report->others[i];
        cs_time zero = cs_doc_fault_time(other);
        clock->zero = zero < clock->zero ? zero : clock->zero;
        keep_words(clock, other->story, other->label);
    }
    return clock;
}

void cs_doc_translate_times(struct cs_document *document, size_t first)
{
    const struct cs_clock *clock = document->clock;
    for (size_t i = first; i < document->count; i++) {
        struct cs_block *block = &document->blocks[i];
        for (size_t j = 0; j < block->n_words; j++) {
            block->words[j].text = cs_clock_translate(clock, block->words[j].text);
        }
    }
}
