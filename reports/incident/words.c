/* Times, names and lengths of a real cluster in words. */
#include "reports/incident/words.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/numbers.h"
#include "reports/incident/clock.h"
#include "sim/base/caseless.h"

enum { MILLISECOND = 1000 };

const char *cs_log_fixed(const struct cs_log_words *words, enum cs_fixed_text text)
{
    return words->language->texts[text];
}

const char *cs_log_number(const struct cs_log_words *words, uint64_t count)
{
    return cs_say_whole(words->arena, count);
}

const char *cs_log_joined(const struct cs_log_words *words, const char *first, const char *second)
{
    if (first == nullptr || second == nullptr) {
        return first == nullptr ? second : first;
    }
    return cs_arena_printf(words->arena, "%s %s", first, second);
}

/* ---- Names ---- */

bool cs_log_is_numbered(const char *text)
{
    size_t length = strlen("node ");
    return strncmp(text, "node ", length) == 0 && text[length] >= '0' && text[length] <= '9';
}

void cs_log_names_add(struct cs_log_names *names, const char *name)
{
    for (size_t i = 0; i < names->count; i++) {
        if (cs_same_name(names->list[i], name)) {
            return;
        }
    }
    if (names->count < CS_LEN(names->list)) {
        names->list[names->count++] = name;
    } else {
        names->has_others = true;
    }
}

const char *cs_log_names_text(const struct cs_log_words *words, const struct cs_log_names *names)
{
    const char *text = names->list[0];
    for (size_t i = 1; i < names->count; i++) {
        text = i + 1 == names->count && !names->has_others
                   ? CS_LOG_SAY(words, CS_T_AND_LAST, {"first", text}, {"last", names->list[i]})
                   : cs_arena_printf(words->arena, "%s, %s", text, names->list[i]);
    }
    return names->has_others ? CS_LOG_SAY(words, CS_T_INCIDENT_AND_OTHERS, {"names", text}) : text;
}

const char *cs_log_file_name(const struct cs_log_words *words, size_t place)
{
    return words->file_names != nullptr ? words->file_names[place]
                                        : words->evidence->files[place].name;
}

const char *cs_log_place_text(const struct cs_log_words *words, const struct cs_log_place *place)
{
    return CS_LOG_SAY(words, CS_T_INCIDENT_SOURCE, {"file", cs_log_file_name(words, place->file)},
                      {"line", cs_arena_printf(words->arena, "%lu", (unsigned long)place->line)});
}

const char *cs_log_source(const struct cs_log_words *words, const struct cs_log_line *line)
{
    return cs_log_place_text(words, &(struct cs_log_place){line->at, line->line, line->file});
}

const char *cs_log_quote(const struct cs_log_words *words, const struct cs_log_line *line)
{
    enum { ENOUGH = 200, LONG = 320 }; /* bytes */
    const char *text = line->message->text;
    const char *end = line->message->event_id != 0 && strlen(text) > LONG
                          ? strstr(text + ENOUGH, ". ")
                          : nullptr;
    end = end != nullptr ? end : strstr(text, ". This is an informational message");
    if (end != nullptr) {
        text = cs_arena_printf(words->arena, "%.*s \xe2\x80\xa6", (int)(end + 1 - text), text);
    }
    return CS_LOG_SAY(words, CS_T_INCIDENT_QUOTED, {"text", text});
}

const char *cs_log_citation(const struct cs_log_words *words, const struct cs_log_line *line)
{
    return cs_arena_printf(words->arena, "%s (%s)", cs_log_quote(words, line),
                           cs_log_source(words, line));
}

const char *cs_log_sql_name(const struct cs_log_words *words, const char *instance)
{
    const char *plain = cs_log_fixed(words, CS_T_SQL_SERVER);
    if (instance == nullptr || strncmp(instance, plain, strlen(plain)) == 0) {
        return instance == nullptr ? plain : instance;
    }
    return CS_LOG_SAY(words, CS_T_LOGGED_SQL_NAMED, {"instance", instance});
}

/* ---- Times ---- */

static const char *time_text(const struct cs_log_words *words, cs_instant at, bool is_exact)
{
    const char *day = cs_instant_day(words->arena, at, words->zone_minutes);
    const char *time = cs_instant_time(words->arena, at, words->zone_minutes, is_exact);
    return cs_same_text(day, words->day) ? time : cs_log_joined(words, day, time);
}

const char *cs_log_time(const struct cs_log_words *words, cs_instant at)
{
    return time_text(words, at, false);
}

const char *cs_log_exact_time(const struct cs_log_words *words, cs_instant at)
{
    return time_text(words, at, true);
}

const char *cs_log_period_text(const struct cs_log_words *words, cs_instant first, cs_instant last)
{
    struct cs_log_words own = *words;
    own.day = nullptr;
    const char *begin = cs_log_time(&own, first);
    own.day = cs_instant_day(words->arena, first, words->zone_minutes);
    const char *end = cs_log_time(&own, last);
    return strcmp(end, cs_log_time(&own, first)) == 0
               ? begin
               : CS_LOG_SAY(words, CS_T_FIRST_TO_LAST, {"first", begin}, {"last", end});
}

/* ---- Interruptions ---- */

const char *cs_interruption_label(const struct cs_log_words *words,
                                  const struct cs_incident *incident,
                                  const struct cs_interruption *interruption)
{
    const struct cs_hole name = {"name", interruption->name};
    if (interruption->of == CS_INTERRUPTED_INSTANCE) {
        const char *node = interruption->from_node;
        bool has_node = incident->n_interruptions > 1 && node != nullptr &&
                        (interruption->to_node == nullptr ||
                         cs_same_name(node, interruption->to_node));
        return cs_arena_printf(words->arena, "%s%s", cs_log_sql_name(words, interruption->name),
                               has_node ? CS_LOG_SAY(words, CS_T_INCIDENT_ON, {"node", node}) : "");
    }
    if (interruption->of > CS_INTERRUPTED_INSTANCE) {
        const char *node = interruption->from_node;
        const bool stays = node != nullptr && (interruption->to_node == nullptr ||
                                               cs_same_name(node, interruption->to_node));
        return cs_arena_printf(words->arena, "%s%s", interruption->name,
                               stays ? CS_LOG_SAY(words, CS_T_INCIDENT_ON, {"node", node}) : "");
    }
    if (interruption->of == CS_INTERRUPTED_RESOURCE) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_OF_RESOURCE, name);
    }
    if (interruption->purpose == CS_ROLE_FOR_USERS) {
        return interruption->name;
    }
    return CS_LOG_SAY(words,
                      interruption->purpose == CS_ROLE_CORE_GROUP ? CS_T_INCIDENT_OF_CORE
                                                                  : CS_T_INCIDENT_OF_STORAGE,
                      name);
}

bool cs_interruption_has_begin(const struct cs_interruption *interruption)
{
    return interruption->begin.certainty != CS_CERTAINTY_UNKNOWN && interruption->detection >= 0;
}

bool cs_interruption_is_bounded(const struct cs_interruption *interruption)
{
    return interruption->most >= 0;
}

bool cs_interruption_lacks_detection(const struct cs_interruption *interruption)
{
    return interruption->detection < 0 && interruption->end.certainty != CS_CERTAINTY_UNKNOWN &&
           interruption->least >= MILLISECOND;
}

const char *cs_interruption_at_most(const struct cs_log_words *words,
                                    const struct cs_interruption *interruption)
{
    const struct cs_log_place *back = interruption->back;
    if (back == nullptr || !cs_interruption_has_begin(interruption)) {
        return nullptr;
    }
    const struct cs_log_line *first = interruption->first_sign != nullptr
                                          ? interruption->first_sign
                                          : interruption->begin.line;
    cs_time most = back->at + words->evidence->files[back->file].resolution - first->at +
                   interruption->detection;
    return CS_LOG_SAY(words, CS_T_INCIDENT_AT_MOST,
                      {"most", cs_say_span_above(words->arena, (double)most)});
}

const char *cs_interruption_least(const struct cs_log_words *words,
                                  const struct cs_interruption *interruption)
{
    cs_time least = interruption->least;
    cs_time unit = least >= CS_DAY           ? CS_HOUR
                   : least >= CS_HOUR        ? CS_MINUTE
                   : least >= 10 * CS_SECOND ? CS_SECOND
                   : least >= CS_SECOND      ? CS_SECOND / 10
                                             : MILLISECOND;
    return least < MILLISECOND ? nullptr : cs_say_units(words->arena, least / unit, unit);
}

bool cs_interruption_is_range(const struct cs_log_words *words,
                              const struct cs_interruption *interruption)
{
    const cs_time least = interruption->least, most = interruption->most;
    const bool is_narrow = least >= CS_MINUTE && most - least <= 2 * CS_SECOND; /* whole seconds */
    return most >= MILLISECOND && !is_narrow &&
           strcmp(cs_say_span(words->arena, (double)most),
                  cs_say_span(words->arena, (double)least)) != 0;
}

const char *cs_interruption_length(const struct cs_log_words *words,
                                   const struct cs_interruption *interruption)
{
    const char *least = cs_interruption_least(words, interruption);
    if (cs_interruption_lacks_detection(interruption)) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_PLUS_DETECTION, {"least", least});
    }
    if (!cs_interruption_is_bounded(interruption)) {
        const char *at_most = cs_interruption_at_most(words, interruption);
        return interruption->least >= CS_TELLING_MINIMUM
                   ? CS_LOG_SAY(words, CS_T_INCIDENT_AT_LEAST, {"least", least})
               : at_most != nullptr ? at_most
                                    : cs_log_fixed(words, CS_T_IS_UNKNOWN);
    }
    if (interruption->most < MILLISECOND) {
        return cs_log_fixed(words, CS_T_LESS_THAN_1MS);
    }
    if (!cs_interruption_is_range(words, interruption)) {
        return cs_say_span(words->arena, (double)(interruption->least + interruption->most) / 2);
    }
    return CS_LOG_SAY(words, least == nullptr ? CS_T_UP_TO_MOST : CS_T_INCIDENT_RANGE,
                      {"least", least},
                      {"most", cs_say_span_above(words->arena, (double)interruption->most)});
}

const char *cs_interruption_brief(const struct cs_log_words *words,
                                  const struct cs_interruption *interruption)
{
    if (cs_interruption_is_bounded(interruption) || interruption->least >= CS_TELLING_MINIMUM ||
        cs_interruption_lacks_detection(interruption)) {
        return cs_interruption_length(words, interruption);
    }
    return cs_log_fixed(words, interruption->end.certainty == CS_CERTAINTY_UNKNOWN
                                   ? CS_T_INCIDENT_BRIEF_NO_END
                                   : CS_T_INCIDENT_BRIEF_NO_BEGIN);
}
