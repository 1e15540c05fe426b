#include "scenarios/src/reader/design/target_merge.h"

#include <string.h>

#include "scenarios/src/reader/design/targets.h"

/* One target while limits are merged into it. Its holders of limits are the object itself, and then
 * the elements of its list "Also". */
struct merging {
    struct cs_target_merge *all;
    const char *name;
    cJSON *own;
    struct cs_place place;
};

const char *cs_target_key(const struct cs_target_merge *merge, const char *name)
{
    const char *wanted = cs_folded_name(merge->arena, name, strlen(name));
    for (const cJSON *it = merge->targets->child; it != nullptr; it = it->next) {
        if (strcmp(cs_folded_name(merge->arena, it->string, strlen(it->string)), wanted) == 0) {
            return cs_arena_strdup(merge->arena, it->string);
        }
    }
    return cs_arena_strdup(merge->arena, name);
}

static cJSON *as_object(struct cs_json *json, struct cs_place place, const cJSON *text)
{
    cJSON *object = cs_json_object(json, place);
    cs_json_put(json, object, cs_target_member_of(text->valuestring), place,
                cs_json_copy(json, text));
    return object;
}

void cs_target_open(struct cs_json *json, struct cs_place place, cJSON *targets, const char *name)
{
    const cJSON *target = cs_json_member(targets, name);
    if (cJSON_IsString(target)) {
        cs_json_put(json, targets, name, place, as_object(json, place, target));
    }
}

/* ---- Holders ---- */

static cJSON *next_holder(const cJSON *own, const cJSON *holder)
{
    const cJSON *also = cs_json_member(own, "Also");
    return holder != own ? holder->next : cJSON_IsArray(also) ? also->child : nullptr;
}

/* The target itself if it lacks the member, or else a new further limit. */
static cJSON *free_holder(const struct merging *it, const char *member)
{
    struct cs_json *json = it->all->json;
    if (cs_json_member(it->own, member) == nullptr) {
        return it->own;
    }
    if (!cJSON_IsArray(cs_json_member(it->own, "Also"))) {
        cs_json_put(json, it->own, "Also", it->place, cs_json_list(json, it->place));
    }
    cJSON *holder = cs_json_object(json, it->place);
    cs_json_append(json, cs_json_member(it->own, "Also"), holder);
    return holder;
}

static void copy_member(const struct merging *it, cJSON *holder, const cJSON *member)
{
    struct cs_json *json = it->all->json;
    if (member != nullptr) {
        cs_json_put(json, holder, cs_arena_strdup(it->all->arena, member->string),
                    cs_json_key_place(json, member), cs_json_copy(json, member));
    }
}

static const char *text_of(struct cs_arena *arena, const cJSON *limit)
{
    return cJSON_IsNumber(limit) ? cs_arena_printf(arena, "%.10g%%", limit->valuedouble)
                                 : cs_arena_strdup(arena, cs_text_at(limit));
}

/* Notes that `limit` takes the place of the holder's, if that has one. */
static void note_replaced(const struct merging *it, const cJSON *holder, const cJSON *limit,
                          const char *kind)
{
    struct cs_target_merge *all = it->all;
    const cJSON *was = cs_json_member(holder, limit->string);
    if (was != nullptr) {
        CS_APPEND(all->arena, all->replaced, all->n_replaced) = (struct cs_replaced_limit){
            it->name, kind, text_of(all->arena, was), text_of(all->arena, limit)};
    }
}

/* Copies the reason why a miss of the member's limit is accepted, if `given` has one. */
static void copy_reason(const struct merging *it, cJSON *holder, const cJSON *given,
                        const char *member)
{
    const cJSON *reason = cs_json_member(cs_json_member(given, "Accepted"), member);
    if (reason != nullptr && !cJSON_IsObject(cs_json_member(holder, "Accepted"))) {
        cs_json_put(it->all->json, holder, "Accepted", it->place,
                    cs_json_object(it->all->json, it->place));
    }
    copy_member(it, cs_json_member(holder, "Accepted"), reason);
}

/* ---- Availabilities ---- */

/* CS_PERIODS if the holder has no valid availability. */
static enum cs_period_kind period_of(const struct merging *it, const cJSON *holder)
{
    const cJSON *limit = cs_json_member(holder, "Availability");
    return limit == nullptr ? CS_PERIODS : cs_period_in(it->all->arena, cs_text_at(limit));
}

static void merge_availability(const struct merging *it, const cJSON *given, const cJSON *limit)
{
    const enum cs_period_kind period = period_of(it, given);
    cJSON *holder = period == CS_PERIODS ? nullptr : it->own;
    while (holder != nullptr && period_of(it, holder) != period) {
        holder = next_holder(it->own, holder);
    }
    holder = holder != nullptr ? holder : free_holder(it, "Availability");
    note_replaced(it, holder, limit, "the availability");
    copy_member(it, holder, limit);
    copy_member(it, holder, cs_json_member(given, "MissedPeriods"));
    copy_reason(it, holder, given, "Availability");
}

/* Given alone, the share holds for each availability that has a period. */
static void merge_missed_periods(const struct merging *it, const cJSON *share)
{
    bool has_any = false;
    for (cJSON *holder = it->own; holder != nullptr; holder = next_holder(it->own, holder)) {
        if (period_of(it, holder) != CS_LONG_RUN && period_of(it, holder) != CS_PERIODS) {
            note_replaced(it, holder, share, "the missed periods");
            copy_member(it, holder, share);
            has_any = true;
        }
    }
    copy_member(it, it->own, has_any ? nullptr : share);
}

/* ---- Lost data ---- */

/* 1 << t for each type of failure that the holder's limit for lost data names. */
static unsigned types_of(const cJSON *holder)
{
    const cJSON *names = cs_json_member(holder, "DataLossAfter");
    unsigned types = 0;
    for (const cJSON *name = cJSON_IsArray(names) ? names->child : names; name != nullptr;
         name = name == names ? nullptr : name->next) {
        int type = CS_AFTER_TYPES - 1;
        while (type > CS_AFTER_OTHER &&
               !cs_same_name(cs_text_at(name), cs_failure_types[type].member)) {
            type--;
        }
        types |= 1U << type;
    }
    return types;
}

static void set_types(const struct merging *it, cJSON *holder, unsigned types)
{
    struct cs_json *json = it->all->json;
    cJSON *names = cs_json_list(json, it->place);
    cs_json_put(json, holder, "DataLossAfter", it->place, names);
    for (int type = CS_AFTER_OTHER + 1; type < CS_AFTER_TYPES; type++) {
        if ((types >> type & 1) != 0) {
            cs_json_append(json, names,
                           cs_json_string(json, it->place, cs_failure_types[type].member));
        }
    }
}

static void remove_loss(const struct merging *it, cJSON *holder)
{
    cJSON *accepted = cs_json_member(holder, "Accepted");
    cJSON_DeleteItemFromObjectCaseSensitive(holder, "DataLoss");
    cJSON_DeleteItemFromObjectCaseSensitive(holder, "DataLossAfter");
    cJSON_DeleteItemFromObjectCaseSensitive(accepted, "DataLoss");
    if (cJSON_IsObject(accepted) && accepted->child == nullptr) {
        cJSON_DeleteItemFromObjectCaseSensitive(holder, "Accepted");
    }
    if (holder != it->own && holder->child == nullptr) {
        cJSON_Delete(cJSON_DetachItemViaPointer(cs_json_member(it->own, "Also"), holder));
    }
}

/* The limit takes its types of failure from the others, and the place of one with the same. */
static void merge_loss(const struct merging *it, const cJSON *given, const cJSON *limit)
{
    struct cs_arena *arena = it->all->arena;
    const unsigned types = types_of(given);
    cJSON *same = nullptr;
    for (cJSON *holder = it->own, *next = nullptr; holder != nullptr; holder = next) {
        const unsigned own = types_of(holder), shared = own & types & ~(1U << CS_AFTER_OTHER);
        next = next_holder(it->own, holder);
        if (cs_json_member(holder, "DataLoss") == nullptr || (own != types && shared == 0)) {
            continue;
        }
        note_replaced(it, holder, limit,
                      shared == 0 ? "lost data"
                                  : cs_arena_printf(arena, "lost data after a %s",
                                                    cs_failure_types_title(arena, shared)));
        if (own == types) {
            same = holder;
        } else if (own == shared) {
            remove_loss(it, holder);
        } else {
            set_types(it, holder, own & ~shared);
        }
    }
    same = same != nullptr ? same : free_holder(it, "DataLoss");
    copy_member(it, same, limit);
    copy_member(it, same, cs_json_member(given, "DataLossAfter"));
    copy_reason(it, same, given, "DataLoss");
}

/* ---- A target ---- */

static const char *outage_kind(struct cs_arena *arena, const char *member)
{
    for (enum cs_failure_type type = CS_AFTER_OTHER + 1; type < CS_AFTER_TYPES; type++) {
        if (strcmp(member, cs_failure_types[type].member) == 0) {
            return cs_arena_printf(arena, "the longest outage %s %s",
                                   type == CS_AFTER_MAINTENANCE ? "in" : "after a",
                                   cs_failure_type_title(type));
        }
    }
    return strcmp(member, "LongestOutage") == 0 ? "the longest outage"
                                                : cs_arena_strdup(arena, member);
}

static void merge_reasons(const struct merging *it, const cJSON *given, const cJSON *reasons)
{
    for (const cJSON *reason = reasons->child; reason != nullptr; reason = reason->next) {
        const bool is_placed = strcmp(reason->string, "Availability") == 0 ||
                               strcmp(reason->string, "DataLoss") == 0;
        if (!is_placed || cs_json_member(given, reason->string) == nullptr) {
            copy_reason(it, it->own, given, reason->string);
        }
    }
}

static void merge_members(const struct merging *it, const cJSON *given)
{
    const bool has_availability = cs_json_member(given, "Availability") != nullptr;
    const bool has_loss = cs_json_member(given, "DataLoss") != nullptr;
    for (const cJSON *member = given->child; member != nullptr; member = member->next) {
        const char *key = member->string;
        if (strcmp(key, "Availability") == 0) {
            merge_availability(it, given, member);
        } else if (strcmp(key, "DataLoss") == 0) {
            merge_loss(it, given, member);
        } else if (strcmp(key, "MissedPeriods") == 0) {
            if (!has_availability) {
                merge_missed_periods(it, member);
            }
        } else if (strcmp(key, "Accepted") == 0 && cJSON_IsObject(member)) {
            merge_reasons(it, given, member);
        } else if ((strcmp(key, "DataLossAfter") != 0 || !has_loss) &&
                   (strcmp(key, "Also") != 0 || !cJSON_IsArray(member))) {
            note_replaced(it, it->own, member, outage_kind(it->all->arena, key));
            copy_member(it, it->own, member);
        }
    }
}

/* Whether the target, and each of its further limits, is an object with members. */
static bool has_form(const cJSON *given)
{
    bool has = true;
    for (const cJSON *holder = given; has && holder != nullptr;
         holder = next_holder(given, holder)) {
        has = cJSON_IsObject(holder) && holder->child != nullptr;
    }
    return has;
}

void cs_target_merge(struct cs_target_merge *merge, const char *name, const cJSON *given)
{
    struct cs_json *json = merge->json;
    const struct cs_place place = given->string != nullptr ? cs_json_key_place(json, given)
                                                           : cs_json_place(json, given);
    cs_target_open(json, place, merge->targets, name);
    const struct merging it = {merge, name, cs_json_member(merge->targets, name), place};
    if (!cJSON_IsObject(it.own) || !(cJSON_IsString(given) || has_form(given))) {
        cs_json_put(json, merge->targets, name, place, cs_json_copy(json, given));
        return;
    }
    given = cJSON_IsString(given) ? as_object(json, place, given) : given;
    for (const cJSON *holder = given; holder != nullptr; holder = next_holder(given, holder)) {
        merge_members(&it, holder);
    }
    const cJSON *also = cs_json_member(it.own, "Also");
    if (cJSON_IsArray(also) && also->child == nullptr) {
        cJSON_DeleteItemFromObjectCaseSensitive(it.own, "Also");
    }
}
