/* The pairs of a search as text: decimal numbers with a space after each, then their checksum.
 *
 * The numbers are the search's fingerprint and the count of first failures; for each of these its
 * place and the count of its pairs; for each pair the members of struct cs_worse_pair. */
#include <inttypes.h>
#include <string.h>

#include "study/weak_points/search.h"

/* Of all that gives the numbers their meaning. */
static uint64_t fingerprint(const struct cs_weak_search *search)
{
    struct cs_text text = {0};
    cs_text_printf(&text, "%" PRIu64, search->scenario->seed);
    for (size_t s = 0; s < search->n_services; s++) {
        cs_text_printf(&text, "|%s", search->services[s].id);
    }
    for (size_t i = 0; i < search->count; i++) {
        cs_text_printf(&text, "|%s %" PRId64, search->failures[i].name,
                       search->singles[i].phases.length[CS_PHASE_STARTUP]);
    }
    uint64_t hash = cs_hash_text(text.bytes);
    cs_text_free(&text);
    return hash;
}

void cs_weak_search_write(const struct cs_weak_search *search, struct cs_text *out)
{
    size_t begin = out->length;
    size_t firsts = 0;
    for (size_t i = 0; i < search->count; i++) {
        firsts += search->pairs[i].done;
    }
    cs_text_printf(out, "%" PRIu64 " %zu ", fingerprint(search), firsts);
    for (size_t i = 0; i < search->count; i++) {
        const struct cs_pair_list *pairs = &search->pairs[i];
        if (pairs->done) {
            cs_text_printf(out, "%zu %zu ", i, pairs->count);
        }
        for (size_t k = 0; k < pairs->count; k++) {
            const struct cs_worse_pair *pair = &pairs->list[k];
            cs_text_printf(out, "%zu %d %zu %" PRId64 " %" PRId64 " %d %u ", pair->second,
                           (int)pair->phase, pair->service, pair->downtime, pair->longest,
                           (int)pair->lasts, pair->signs);
        }
    }
    cs_text_printf(out, "%" PRIu64, cs_hash_text(out->bytes + begin));
}

struct reading {
    const char *at;
    bool good;
};

/* The next number, if it is at most `most`; else 0, and the text is damaged. */
static uint64_t number(struct reading *reading, uint64_t most)
{
    enum { BASE = 10, DIGITS = 20 };
    size_t length = strspn(reading->at, "0123456789");
    uint64_t value = 0;
    reading->good = reading->good && length > 0 && length <= DIGITS;
    for (size_t i = 0; reading->good && i < length; i++) {
        uint64_t digit = (uint64_t)(reading->at[i] - '0');
        reading->good = digit <= most && value <= (most - digit) / BASE;
        value = value * BASE + digit;
    }
    reading->at += length + (reading->at[length] == ' ');
    return reading->good ? value : 0;
}

static void read_pairs(const struct cs_weak_search *search, struct reading *reading, size_t first,
                       struct cs_pair_list *pairs)
{
    pairs->done = true;
    pairs->count = (size_t)number(reading, search->count * CS_FAILURE_PHASES);
    pairs->list = CS_NEW_ARRAY(search->arena, struct cs_worse_pair, pairs->count + 1);
    for (size_t k = 0; k < pairs->count && reading->good; k++) {
        struct cs_worse_pair *pair = &pairs->list[k];
        pair->second = (size_t)number(reading, search->count - 1);
        pair->phase = (enum cs_failure_phase)number(reading, CS_FAILURE_PHASES - 1);
        pair->service = (size_t)number(reading, search->n_services);
        pair->downtime = (cs_time)number(reading, CS_PAIR_WATCH);
        pair->longest = (cs_time)number(reading, CS_PAIR_WATCH);
        pair->lasts = number(reading, 1) == 1;
        pair->signs = (unsigned)number(reading, CS_SIGNS - 1);
        reading->good = reading->good && pair->service < search->n_services &&
                        cs_can_be_second(&search->failures[pair->second]) &&
                        search->singles[first].phases.gap[pair->phase] > 0;
    }
}

bool cs_weak_search_read(struct cs_weak_search *search, const char *text)
{
    struct reading reading = {text, true};
    struct cs_pair_list *all = CS_COPY_ARRAY(search->arena, search->pairs, search->count);
    reading.good = number(&reading, UINT64_MAX) == fingerprint(search);
    for (uint64_t left = number(&reading, search->count); left > 0 && reading.good; left--) {
        size_t first = (size_t)number(&reading, search->count - 1);
        reading.good = reading.good && !all[first].done && search->failures[first].stands_for > 0;
        read_pairs(search, &reading, first, &all[first]);
    }
    uint64_t checksum = cs_hash_text(
        cs_arena_text(search->arena, text, (size_t)(reading.at - text)));
    if (number(&reading, UINT64_MAX) != checksum || !reading.good ||
        reading.at[strspn(reading.at, "\r\n")] != '\0') {
        return false;
    }
    search->pairs = all;
    return true;
}
