/* Reads the options --fault: their names and times. */
#include "cli/run/faults.h"

#include <string.h>

#include "cli/warnings.h"
#include "language/english/lead.h"
#include "language/names.h"
#include "study/faults/what_if.h"

/* What a time follows: one since the start, or since the failure before it. */
static const char *const words[] = {" at ", " after "};

static void warn_of_time(struct cs_arena *arena, const char *fault, const char *time)
{
    struct cs_text readings = {0};
    if (cs_duration_readings(time, &readings)) {
        cs_warnings_add(cs_arena_printf(
            arena, "--fault %s: %s", cs_diag_quote(arena, fault, strlen(fault)), readings.bytes));
    }
    cs_text_free(&readings);
}

/* Takes " at 20m" or " after 10m" off the end of the text: after the failure before it. */
static const char *take_time(struct cs_arena *arena, const char *text, cs_time *at)
{
    for (size_t i = 0; i < CS_LEN(words); i++) {
        const char *last = nullptr;
        for (const char *next = strstr(text, words[i]); next != nullptr;
             next = strstr(next + 1, words[i])) {
            last = next;
        }
        cs_time time = 0;
        if (last != nullptr && cs_duration_read(last + strlen(words[i]), &time) && time >= 0 &&
            time <= CS_TIME_MAX / 4) {
            warn_of_time(arena, text, last + strlen(words[i]));
            *at = i == 0 ? time : *at + time;
            return cs_arena_text(arena, text, (size_t)(last - text));
        }
    }
    return text;
}

/* What stands in place of a time in "PowerLoss Node1 at 0:20"; NULL: there is none. */
static const char *wrong_time(const char *text)
{
    const char *found = nullptr;
    for (size_t i = 0; i < CS_LEN(words); i++) {
        for (const char *at = strstr(text, words[i]); at != nullptr;
             at = strstr(at + 1, words[i])) {
            const char *time = at + strlen(words[i]);
            found = *time >= '0' && *time <= '9' ? time : found;
        }
    }
    return found;
}

static void say_time(const struct cs_args *args, const char *fault, const char *time)
{
    if (time[strspn(time, "0123456789")] == '\0') {
        (void)cs_usage_error(args, "--fault \"%s\": \"%s\" has no unit. Did you mean %sm?", fault,
                             time, time);
        return;
    }
    struct cs_text advice = {0};
    cs_duration_advice(time, &advice);
    (void)cs_usage_error(args, "--fault \"%s\": expected a time such as 20m%s%s", fault,
                         advice.length > 0 ? ". " : "", advice.bytes);
    cs_text_free(&advice);
}

static void say_no_match(const struct cs_args *args, const struct cs_fault_match *match)
{
    const char *time = wrong_time(match->name);
    if (time != nullptr) {
        say_time(args, match->name, time);
    } else if (match->several != nullptr) {
        (void)cs_usage_error(args, "--fault \"%s\" can be any of %s", match->name, match->several);
    } else if (match->nearest == nullptr) {
        (void)cs_usage_error(args,
                             "--fault \"%s\": the design has no such failure. "
                             "`clustersim faults FILE --details` lists all",
                             match->name);
    } else {
        (void)cs_usage_error(args,
                             "--fault \"%s\": the design has no such failure. Did you mean \"%s\"?",
                             match->name, match->nearest);
    }
}

/* A stall ends after its usual time, unless a later option ends it. Returns the new count. */
static size_t add_ends(struct cs_injection *list, const struct cs_injection *ends, size_t given)
{
    size_t count = given;
    for (size_t i = 0; i < given; i++) {
        bool is_open = ends[i].operation != nullptr;
        for (size_t later = i + 1; is_open && later < given; later++) {
            is_open = list[later].operation->steps->verb != ends[i].operation->steps->verb;
        }
        if (is_open) {
            list[count++] = ends[i];
        }
    }
    return count;
}

/* Names each fault once: "Six crashes of the Management Server; Power loss (N1)". */
static const char *title_of(struct cs_arena *arena, const struct cs_fault_match *matches,
                            size_t count)
{
    struct cs_text text = {0};
    for (size_t i = 0; i < count; i++) {
        const struct cs_fault_match *it = &matches[i];
        size_t times = 0;
        bool is_first = it->title != nullptr;
        for (size_t k = 0; is_first && k < count; k++) {
            const bool is_same = cs_same_text(matches[k].title, it->title);
            times += is_same;
            is_first = !is_same || k >= i;
        }
        if (is_first) {
            cs_text_puts(&text, text.length == 0 ? "" : "; ");
            CS_FILL(&text, cs_languages[0],
                    times > 1 && it->crashed != nullptr ? CS_T_TITLE_CRASHES : CS_T_TITLE_TIMES,
                    {"title", it->title}, {"name", it->crashed},
                    {"count", cs_arena_printf(arena, "%zu", times)});
        }
    }
    return cs_text_keep(arena, &text);
}

/* Finds the faults in the catalogue of `faults`. False after a message. */
static bool read_faults(const struct cs_args *args, struct cs_arena *arena,
                        struct cs_named_faults *faults)
{
    const char *const *texts = cs_args_values(args, "fault", &faults->count);
    struct cs_injection *list = CS_NEW_ARRAY(arena, struct cs_injection, 2 * faults->count);
    struct cs_injection *ends = CS_NEW_ARRAY(arena, struct cs_injection, faults->count);
    struct cs_fault_match *matches = CS_NEW_ARRAY(arena, struct cs_fault_match, faults->count);
    cs_time at = 0;
    for (size_t i = 0; i < faults->count; i++) {
        const char *name = take_time(arena, texts[i], &at);
        at = i == 0 && name == texts[i] ? CS_FIRST_FAULT : at;
        const struct cs_fault_match match = cs_fault_find(arena, faults->catalogue, name);
        if (match.operation == nullptr) {
            say_no_match(args, &match);
            return false;
        }
        list[i] = (struct cs_injection){match.operation, at};
        ends[i] = (struct cs_injection){match.end, at + match.lasts};
        matches[i] = match;
    }
    const char *title = title_of(arena, matches, faults->count);
    faults->title = title[0] == '\0' ? texts[0] : title;
    faults->count = add_ends(list, ends, faults->count);
    faults->list = list;
    return true;
}

static bool has_actions(struct cs_arena *arena, const struct cs_source *source)
{
    const struct cs_scenario *scenario = cs_source_kind(source) == CS_FILE_SCENARIO
                                             ? cs_source_scenario(arena, source, CS_NO_CHANGES,
                                                                  nullptr)
                                             : nullptr;
    return scenario != nullptr && scenario->n_actions > scenario->n_found_actions;
}

const struct cs_source *cs_open_with_faults(const struct cs_args *args, struct cs_arena *arena,
                                            const char *path, int *status)
{
    const struct cs_source *source = cs_open_for_faults(args, arena, path);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const struct cs_design *design = cs_source_design(arena, source, CS_NO_CHANGES, &diags);
    if (design == nullptr) {
        *status = cs_say_diags(&diags);
        return nullptr;
    }
    if (has_actions(arena, source)) {
        *status = cs_usage_error(args,
                                 "--fault requires the file of a design. In a scenario, add the "
                                 "failure to its \"actions\"");
        return nullptr;
    }
    struct cs_named_faults faults = {.catalogue = cs_catalogue_of(arena, design)};
    const char *until = cs_args_value(args, "until");
    if (until != nullptr && !cs_duration_read(until, &faults.own_end)) {
        faults.own_end = 0; /* the run refuses it */
    }
    if (!read_faults(args, arena, &faults)) {
        *status = CS_EXIT_USAGE;
        return nullptr;
    }
    return cs_source_with_faults(arena, source, &faults);
}
