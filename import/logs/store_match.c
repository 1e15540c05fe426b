/* import/logs/store_match.c: saved events have local times. Where a log with a known zone has the
 * same events, the difference between the two is their zone. */
#include "import/logs/store_state.h"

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

static enum cs_file_format format_of(const struct cs_log_store *store,
                                     const struct cs_store_part *part)
{
    return cs_store_file(store, part->file)->format;
}

static bool is_open(const struct cs_log_store *store, const struct cs_store_part *part)
{
    return format_of(store, part) == CS_FORMAT_EVENTS &&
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

void cs_store_match_zones(struct cs_log_store *store)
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
