/* import/logs/store_zones.c: finds the offset from UTC of each log. */
#include <stdlib.h>
#include <string.h>

#include "import/logs/store_state.h"
#include "sim/base/caseless.h"

/* ---- By the same events in a log with a known zone ---- */

enum {
    WESTMOST = -12 * 60, /* zones, in minutes */
    EASTMOST = 14 * 60,
    ZONE_STEP = 15,
    MOST_SAMPLES = 32,
    MOST_COMPARED = 64 /* events of one second or minute */
};

struct dated_event {
    cs_instant at; /* UTC */
    const struct cs_log_line *line;
};

struct references {
    struct dated_event *list; /* by time */
    size_t count;
};

static bool is_open(const struct cs_log_store *store, const struct cs_store_part *part)
{
    return cs_store_format(store, part) == CS_FORMAT_EVENTS &&
           (part->offset_basis == CS_OFFSET_ASSUMED || part->offset_basis == CS_OFFSET_BORROWED);
}

static int order_events(const void *context, uint32_t a, uint32_t b)
{
    const struct dated_event *list = context;
    return CS_STORE_COMPARE(list[a].at, list[b].at);
}

static struct references references_of(struct cs_arena *arena, const struct cs_log_store *store)
{
    struct references found = {CS_NEW_ARRAY(arena, struct dated_event, store->n_lines + 1), 0};
    for (size_t i = 0; i < store->parts.count; i++) {
        const struct cs_store_part *part = store->parts.items[i];
        for (size_t k = part->begin; !is_open(store, part) && k < part->end; k++) {
            const struct cs_log_line *line = &store->lines[k];
            if (line->message->event_id != 0) {
                found.list[found.count++] = (struct dated_event){
                    line->at - part->offset_minutes * CS_MINUTE, line};
            }
        }
    }
    cs_store_sort(found.list, found.count, sizeof *found.list, order_events, found.list);
    return found;
}

/* Whether the event is among them, at `at` or up to `slack` later. */
static bool has_event(const struct references *references, const struct cs_log_line *line,
                      cs_instant at, cs_time slack)
{
    size_t low = 0;
    for (size_t high = references->count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (references->list[middle].at < at - CS_MS) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    for (size_t i = low;
         i < references->count && i - low < MOST_COMPARED && references->list[i].at <= at + slack;
         i++) {
        if (cs_store_is_same_event(line, references->list[i].line)) {
            return true;
        }
    }
    return false;
}

static size_t count_matches(const struct cs_log_store *store, const struct references *references,
                            const struct cs_store_part *part, int minutes)
{
    const cs_time slack = cs_store_file(store, part->file)->resolution + CS_MS;
    const size_t stride = (part->end - part->begin) / MOST_SAMPLES + 1;
    size_t count = 0;
    for (size_t i = part->begin; i < part->end; i += stride) {
        const struct cs_log_line *line = &store->lines[i];
        count += has_event(references, line, line->at - minutes * CS_MINUTE, slack);
    }
    return count;
}

/* Events that come every hour fit several zones equally, and decide nothing. */
static void match(const struct cs_log_store *store, const struct references *references,
                  struct cs_store_part *part)
{
    size_t most = 0;
    int best = 0;
    bool is_tied = true;
    for (int minutes = WESTMOST; minutes <= EASTMOST; minutes += ZONE_STEP) {
        const size_t count = count_matches(store, references, part, minutes);
        is_tied = count == most || (is_tied && count < most);
        best = count > most ? minutes : best;
        most = count > most ? count : most;
    }
    if (!is_tied) {
        part->offset_minutes = best;
        part->offset_basis = CS_OFFSET_BORROWED;
    }
}

/* Saved events have local times: the difference to the other log is their zone. */
static void match_zones(struct cs_log_store *store)
{
    struct cs_arena *scratch = NULL;
    struct references references = {0};
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = store->parts.items[i];
        if (!is_open(store, part)) {
            continue;
        }
        if (scratch == NULL) {
            scratch = cs_arena_new(CS_MEMORY_MOST);
            references = references_of(scratch, store);
        }
        if (references.count > 0) {
            match(store, &references, part);
        }
    }
    if (scratch != NULL) {
        cs_arena_free(scratch);
    }
}

/* ---- By other logs of the machine ---- */

static int order_parts(const void *context, uint32_t a, uint32_t b)
{
    const struct cs_store_part *x = cs_store_part_at(context, a);
    const struct cs_store_part *y = cs_store_part_at(context, b);
    int order = cs_compare_names(x->node == NULL ? NULL : x->node->name,
                                 y->node == NULL ? NULL : y->node->name);
    order = order != 0 ? order : CS_STORE_COMPARE(x->first, y->first);
    return order != 0 ? order : CS_STORE_COMPARE(x->offset_minutes, y->offset_minutes);
}

/* An ERRORLOG that was cycled or cut has no "UTC adjustment". It takes that of the node's last
 * start before it; the second sweep takes that of the next one. */
static void borrow_offsets(struct cs_log_store *store)
{
    size_t count = store->parts.count;
    uint32_t *places = cs_store_sorted(count, order_parts, store);
    for (int sweep = 0; sweep < 2; sweep++) {
        const struct cs_store_part *lender = NULL;
        for (size_t i = 0; i < count; i++) {
            struct cs_store_part *part = cs_store_part_at(store,
                                                          places[sweep == 0 ? i : count - 1 - i]);
            if (cs_store_format(store, part) != CS_FORMAT_ERRORLOG || part->node == NULL) {
                continue;
            }
            if (part->offset_basis == CS_OFFSET_STATED) {
                lender = part;
            } else if (part->offset_basis == CS_OFFSET_ASSUMED && lender != NULL &&
                       lender->node == part->node) {
                part->offset_minutes = lender->offset_minutes;
                part->offset_basis = CS_OFFSET_BORROWED;
            }
        }
    }
    free(places);
}

/* Failing that, it takes the zone in the header of its node's cluster log, or the one on which all
 * headers and configurations agree. */
static void borrow_zone(const struct cs_log_store *store, struct cs_store_part *part)
{
    const struct cs_store_zone *zone = part->node != NULL && part->node->zone.is_stated
                                           ? &part->node->zone
                                           : &store->zone;
    if (zone->is_stated && !zone->is_disputed) {
        part->offset_minutes = zone->minutes;
        part->offset_basis = CS_OFFSET_BORROWED;
    }
}

/* ---- All sources together ---- */

static void say_unknown_zone(struct cs_log_store *store, struct cs_log_file *file)
{
    const char *problem = file->format == CS_FORMAT_EVENTS
                              ? "Its times are local ones, of an unknown zone, and are read as "
                                "UTC. Give the zone with --event-zone."
                              : "Its times are the server's local ones, of an unknown zone, and "
                                "are read as UTC. Give the zone with --errorlog-zone.";
    if (file->problem == NULL) {
        file->problem = problem;
    } else if (file->n_recognised > 0 && strstr(file->problem, problem) == NULL) {
        file->problem = file->format == CS_FORMAT_EVENTS /* its remedy stays last */
                            ? cs_arena_printf(store->arena, "%s %s", problem, file->problem)
                            : cs_arena_printf(store->arena, "%s %s", file->problem, problem);
    }
}

static void apply_options(const struct cs_import_options *options, enum cs_file_format format,
                          struct cs_store_part *part)
{
    bool is_unstated = format != CS_FORMAT_CLUSTER_LOG && part->offset_basis != CS_OFFSET_STATED;
    if (is_unstated && format == CS_FORMAT_EVENTS && options->has_event_offset) {
        part->offset_minutes = options->event_offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    } else if (is_unstated && options->has_errorlog_offset) {
        part->offset_minutes = options->errorlog_offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    } else if (options->has_offset && (is_unstated || format == CS_FORMAT_CLUSTER_LOG)) {
        part->offset_minutes = options->offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    }
}

static bool lacks_zone(const struct cs_log_store *store, const struct cs_store_part *part)
{
    return cs_store_format(store, part) != CS_FORMAT_CLUSTER_LOG &&
           part->offset_basis == CS_OFFSET_ASSUMED;
}

void cs_store_find_offsets(struct cs_log_store *store)
{
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = cs_store_part_at(store, i);
        apply_options(store->options, cs_store_format(store, part), part);
        if (part->node != NULL && part->zone.is_stated) {
            cs_store_note_zone(&part->node->zone, part->zone.minutes);
        }
    }
    borrow_offsets(store);
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = cs_store_part_at(store, i);
        if (lacks_zone(store, part)) {
            borrow_zone(store, part);
        }
    }
    match_zones(store);
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = cs_store_part_at(store, i);
        if (lacks_zone(store, part)) {
            say_unknown_zone(store, cs_store_file(store, part->file));
        }
    }
}
