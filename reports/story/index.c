/* reports/story/index.c: the records of each kind, and the same grouped by subject. */
#include "reports/story/index.h"

#include <string.h>

#include "sim/base/map.h"

/* The records of one subject: a stretch of `grouped`. */
struct group {
    size_t first, count;
};

struct kind {
    struct cs_records all; /* without a list until it is asked for */
    struct cs_map *places; /* in `groups`, by subject; NULL until one is asked for */
    struct group *groups;
    const struct cs_record **grouped;
};

struct cs_story_index {
    struct kind kinds[CS_KINDS];
};

struct cs_story_index *cs_story_index_new(struct cs_arena *arena)
{
    return CS_NEW(arena, struct cs_story_index);
}

struct cs_records cs_records_of(const struct cs_story *story, enum cs_kind kind)
{
    struct cs_records *all = &story->index->kinds[kind].all;
    const struct cs_trace *trace = story->trace;
    if (all->list != NULL) {
        return *all;
    }
    size_t room = 1;
    for (size_t i = 0; i < trace->count; i++) {
        room += trace->records[i].kind == kind;
    }
    const struct cs_record **list = CS_NEW_ARRAY(story->arena, const struct cs_record *, room);
    for (size_t i = 0; i < trace->count; i++) {
        if (trace->records[i].kind == kind &&
            (kind != CS_KIND_EVENT || !cs_story_is_placeholder(story, trace->records[i].subject))) {
            list[all->count++] = &trace->records[i];
        }
    }
    all->list = list;
    return *all;
}

/* NULL when the subject has none yet. */
static struct group *group_of(const struct kind *kind, const char *subject)
{
    int64_t place = cs_map_get(kind->places, subject, strlen(subject), -1);
    return place < 0 ? NULL : &kind->groups[place];
}

/* A counting sort, which keeps the order of the trace. */
static void group_by_subject(struct cs_arena *arena, struct kind *kind)
{
    const struct cs_records all = kind->all;
    size_t n_groups = 0;
    kind->places = cs_map_new(arena, 0);
    kind->groups = CS_NEW_ARRAY(arena, struct group, all.count + 1);
    kind->grouped = CS_NEW_ARRAY(arena, const struct cs_record *, all.count + 1);
    for (size_t i = 0; i < all.count; i++) {
        struct group *group = group_of(kind, all.list[i]->subject);
        if (group == NULL) {
            cs_map_put(kind->places, all.list[i]->subject, (int64_t)n_groups);
            group = &kind->groups[n_groups++];
        }
        group->count++;
    }
    for (size_t i = 0, first = 0; i < n_groups; i++) {
        size_t count = kind->groups[i].count;
        kind->groups[i] = (struct group){first, 0};
        first += count;
    }
    for (size_t i = 0; i < all.count; i++) {
        struct group *group = group_of(kind, all.list[i]->subject);
        CS_ASSERT(group != NULL);
        kind->grouped[group->first + group->count++] = all.list[i];
    }
}

struct cs_records cs_records_about(const struct cs_story *story, enum cs_kind kind,
                                   const char *subject)
{
    struct kind *indexed = &story->index->kinds[kind];
    if (indexed->places == NULL) {
        (void)cs_records_of(story, kind);
        group_by_subject(story->arena, indexed);
    }
    const struct group *group = subject == NULL ? NULL : group_of(indexed, subject);
    return group == NULL ? (struct cs_records){indexed->grouped, 0}
                         : (struct cs_records){indexed->grouped + group->first, group->count};
}

struct cs_records cs_records_after(struct cs_records records, const struct cs_record *record)
{
    size_t low = 0;
    for (size_t high = records.count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (records.list[middle] <= record) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return (struct cs_records){records.list + low, records.count - low};
}

struct cs_records cs_records_until(struct cs_records records, cs_time at)
{
    size_t low = 0;
    for (size_t high = records.count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (records.list[middle]->t_us <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return (struct cs_records){records.list, low};
}
