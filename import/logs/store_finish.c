/* import/logs/store_finish.c: turns written times into UTC, and puts the evidence together. */
#include <stdlib.h>
#include <string.h>

#include "import/logs/store_state.h"
#include "sim/base/caseless.h"

static struct cs_store_part *part_at(const struct cs_log_store *store, size_t place)
{
    return store->parts.items[place];
}

static enum cs_file_format format_of(const struct cs_log_store *store,
                                     const struct cs_store_part *part)
{
    return cs_store_file(store, part->file)->format;
}

static void configure_nodes(struct cs_log_store *store, const struct cs_inventory *configured)
{
    for (size_t i = 0; i < configured->n_nodes; i++) {
        struct cs_store_node *node = cs_store_node(store, configured->nodes[i]);
        if (node != NULL) {
            node->is_configured = true;
            if (cs_caseless_begins(configured->nodes[i], node->name)) {
                memcpy(node->name, configured->nodes[i], strlen(node->name));
            }
        }
    }
}

/* ---- Offsets from UTC ---- */

static int order_parts(const void *context, uint32_t a, uint32_t b)
{
    const struct cs_store_part *x = part_at(context, a);
    const struct cs_store_part *y = part_at(context, b);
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
            struct cs_store_part *part = part_at(store, places[sweep == 0 ? i : count - 1 - i]);
            if (format_of(store, part) != CS_FORMAT_ERRORLOG || part->node == NULL) {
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
    bool is_open = format != CS_FORMAT_CLUSTER_LOG && part->offset_basis != CS_OFFSET_STATED;
    if (is_open && format == CS_FORMAT_EVENTS && options->has_event_offset) {
        part->offset_minutes = options->event_offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    } else if (is_open && options->has_errorlog_offset) {
        part->offset_minutes = options->errorlog_offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    } else if (options->has_offset && (is_open || format == CS_FORMAT_CLUSTER_LOG)) {
        part->offset_minutes = options->offset_minutes;
        part->offset_basis = CS_OFFSET_GIVEN;
    }
}

static bool lacks_zone(const struct cs_log_store *store, const struct cs_store_part *part)
{
    return format_of(store, part) != CS_FORMAT_CLUSTER_LOG &&
           part->offset_basis == CS_OFFSET_ASSUMED;
}

static void find_offsets(struct cs_log_store *store)
{
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = part_at(store, i);
        apply_options(store->options, format_of(store, part), part);
        if (part->node != NULL && part->zone.is_stated) {
            cs_store_note_zone(&part->node->zone, part->zone.minutes);
        }
    }
    borrow_offsets(store);
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = part_at(store, i);
        if (lacks_zone(store, part)) {
            borrow_zone(store, part);
        }
    }
    cs_store_match_zones(store);
    for (size_t i = 0; i < store->parts.count; i++) {
        struct cs_store_part *part = part_at(store, i);
        if (lacks_zone(store, part)) {
            say_unknown_zone(store, cs_store_file(store, part->file));
        }
    }
}

/* A file of several logs has the offset of the first, and a node only if all are of that node. */
static void apply_part(struct cs_log_store *store, const struct cs_store_part *part, bool is_first)
{
    struct cs_log_file *file = cs_store_file(store, part->file);
    const char *node = part->node == NULL ? NULL : part->node->name;
    cs_time offset = part->offset_minutes * CS_MINUTE;
    for (size_t i = part->begin; i < part->end; i++) {
        store->lines[i].at -= offset;
    }
    if (is_first) {
        file->offset_minutes = part->offset_minutes;
        file->offset_basis = part->offset_basis;
    }
    file->node = is_first || file->node == node ? node : NULL;
    file->first = is_first || part->first - offset < file->first ? part->first - offset
                                                                 : file->first;
    file->last = is_first || part->last - offset > file->last ? part->last - offset : file->last;
    if (part->has_unnamed) {
        cs_store_cover(store, part, node, part->first);
        cs_store_cover(store, part, node, part->last);
    }
}

/* ---- Periods ---- */

static int order_periods(const void *context, uint32_t a, uint32_t b)
{
    const struct cs_log_period *x = (const struct cs_log_period *)context + a;
    const struct cs_log_period *y = (const struct cs_log_period *)context + b;
    int order = x->node == NULL || y->node == NULL ? (x->node == NULL) - (y->node == NULL)
                                                   : cs_compare_names(x->node, y->node);
    order = order != 0 ? order : CS_STORE_COMPARE(x->format, y->format);
    return order != 0 ? order : CS_STORE_COMPARE(x->first, y->first);
}

static void find_periods(struct cs_log_store *store, struct cs_log_evidence *evidence)
{
    size_t count = store->span_list.count;
    struct cs_log_period *periods = CS_NEW_ARRAY(store->arena, struct cs_log_period, count);
    for (size_t i = 0; i < count; i++) {
        const struct cs_store_span *span = store->span_list.items[i];
        cs_time offset = span->part->offset_minutes * CS_MINUTE;
        periods[i] = (struct cs_log_period){span->node, format_of(store, span->part),
                                            span->first - offset, span->last - offset};
    }
    cs_store_sort(periods, count, sizeof *periods, order_periods, periods);
    size_t n = 0;
    for (size_t i = 0; i < count; i++) {
        struct cs_log_period *last = n == 0 ? NULL : &periods[n - 1];
        if (last == NULL || last->node != periods[i].node || last->format != periods[i].format ||
            last->last < periods[i].first) {
            periods[n++] = periods[i];
        } else if (periods[i].last > last->last) {
            last->last = periods[i].last;
        }
    }
    evidence->periods = periods;
    evidence->n_periods = n;
}

const struct cs_log_evidence *cs_store_finish(struct cs_log_store *store,
                                              const struct cs_inventory *configured,
                                              const char *source)
{
    if (store->refusal != NULL) {
        return NULL;
    }
    configure_nodes(store, configured);
    const char *cluster = cs_store_name(store, cs_store_one_cluster(store, configured, source));
    if (store->refusal != NULL) {
        return NULL;
    }
    cs_store_check_names(store);
    cs_store_find_writers(store, configured->n_nodes > 0);
    find_offsets(store);
    for (size_t i = 0; i < store->parts.count; i++) {
        const struct cs_store_part *part = part_at(store, i);
        apply_part(store, part, i == 0 || part_at(store, i - 1)->file != part->file);
    }
    cs_store_order_lines(store);

    struct cs_log_evidence *evidence = CS_NEW(store->arena, struct cs_log_evidence);
    struct cs_log_file *files = CS_NEW_ARRAY(store->arena, struct cs_log_file, store->files.count);
    for (size_t i = 0; i < store->files.count; i++) {
        files[i] = *cs_store_file(store, i);
    }
    evidence->files = files;
    evidence->n_files = store->files.count;
    evidence->lines = store->lines != NULL ? store->lines
                                           : CS_NEW(store->arena, struct cs_log_line);
    evidence->n_lines = store->n_lines;
    find_periods(store, evidence);
    evidence->inventory = cs_store_inventory(store, configured);
    evidence->inventory.cluster = cluster;
    return evidence;
}
