/* Reads targets as people type them: "Log in=5m, storage 1h, 99.9%; Recording=data loss 0s". */
#include "scenarios/src/reader/design/target_words.h"

#include <string.h>

#include "scenarios/src/reader/design/target_merge.h"
#include "scenarios/src/reader/design/targets.h"
#include "scenarios/src/reader/save.h"
#include "sim/base/json_writer.h"

/* A member of a target: "Log in", "Storage", "1h". That of "DataLossAfter" is "Node,Storage". */
struct part {
    const char *service, *member, *limit;
};

/* The member that a word before a limit stands for, however it is spelled; else the word, which the
 * reader then refuses with the nearest one. */
static const char *member_of(struct cs_arena *arena, const char *word)
{
    const char *wanted = cs_folded_name(arena, word, strlen(word));
    for (size_t i = 0; i < CS_TARGET_MEMBERS; i++) {
        const char *member = cs_target_members[i];
        if (strcmp(cs_folded_name(arena, member, strlen(member)), wanted) == 0) {
            return member;
        }
    }
    return strcmp(wanted, "server") == 0 ? cs_failure_types[CS_AFTER_NODE].member : word;
}

static const char *trimmed(struct cs_arena *arena, const char *text, size_t length)
{
    while (length > 0 && *text == ' ') {
        text++;
        length--;
    }
    while (length > 0 && text[length - 1] == ' ') {
        length--;
    }
    return cs_arena_text(arena, text, length);
}

/* The length of the first of several targets, "Log in=5m; Recording=99.9%". A semicolon before the
 * equals sign belongs to the name. */
static size_t first_target(const char *text)
{
    size_t name = strcspn(text, "=");
    size_t length = name + strcspn(text + name, ";");
    const char *rest = text + length + strspn(text + length, "; ");
    return *rest == '\0' || strchr(rest, '=') != nullptr ? length : strlen(text);
}

/* The length of a limit, up to the comma that ends it: one between digits belongs to a number. */
static size_t limit_length(const char *text)
{
    size_t length = strcspn(text, ",");
    while (text[length] == ',' && length > 0 && text[length - 1] >= '0' &&
           text[length - 1] <= '9' && text[length + 1] >= '0' && text[length + 1] <= '9') {
        length += 1 + strcspn(text + length + 1, ",");
    }
    return length;
}

/* The members for the types in "a server or storage failure"; returns their number. */
static size_t types_in(struct cs_arena *arena, const char *text, const char **members)
{
    static const char *const fillers[] = {"a", "an", "any", "or", "and", "failure", "failures", ""};
    size_t count = 0;
    for (const char *at = text; *at != '\0'; at += strspn(at, " ")) {
        size_t length = strcspn(at, " ");
        bool is_filler = false;
        for (size_t i = 0; i < CS_LEN(fillers); i++) {
            is_filler = is_filler || strcmp(cs_folded_name(arena, at, length), fillers[i]) == 0;
        }
        if (!is_filler) {
            members[count++] = member_of(arena, cs_arena_text(arena, at, length));
        }
        at += length;
    }
    return count;
}

/* Adds a limit, which may end in "after a server failure". Returns how many parts that are. */
static size_t add_part(struct cs_arena *arena, struct part part, const char *after,
                       struct part *parts)
{
    const char **types = CS_NEW_ARRAY(arena, const char *, strlen(after) + 1);
    size_t count = types_in(arena, after, types);
    parts[0] = part;
    if (count > 0 && strcmp(part.member, "LongestOutage") == 0) {
        for (size_t i = 0; i < count; i++) {
            parts[i] = (struct part){part.service, types[i], part.limit};
        }
        return count;
    }
    const char *list = count == 0 ? nullptr : types[0];
    for (size_t i = 1; i < count; i++) {
        list = cs_arena_printf(arena, "%s,%s", list, types[i]);
    }
    if (list != nullptr) {
        parts[1] = (struct part){part.service, "DataLossAfter", list};
    }
    return list != nullptr ? 2 : 1;
}

/* "99.9005% per month" for the downtime "43m per month"; any other text as it is. The percentage is
 * rounded up, so that it allows no more. */
static const char *as_availability(struct cs_arena *arena, const char *limit)
{
    constexpr int MILLION = 1000000;
    const char *per = strstr(limit, " per ");
    cs_time downtime = 0;
    if (per == nullptr ||
        !cs_duration_read(cs_arena_text(arena, limit, (size_t)(per - limit)), &downtime)) {
        return limit;
    }
    const enum cs_period_kind period = cs_period_in(arena, cs_arena_printf(arena, "1%%%s", per));
    const int64_t down = downtime / (365 * CS_DAY / MILLION / cs_periods_a_year(period));
    return down <= 0 || down >= MILLION
               ? limit
               : cs_arena_printf(arena, "%.10g%%%s", (double)(MILLION - down) / 1e4, per);
}

static size_t parts_of_one(struct cs_arena *arena, const char *text, struct part *parts)
{
    static const char after[] = " after ";
    size_t name = strcspn(text, "=");
    size_t count = 0;
    for (const char *at = text + name; *at != '\0'; at += limit_length(at)) {
        at++; /* the equals sign, or a comma */
        const char *whole = trimmed(arena, at, limit_length(at));
        const char *types = strstr(whole, after);
        const char *limit = types == nullptr ? whole
                                             : trimmed(arena, whole, (size_t)(types - whole));
        limit = as_availability(arena, limit);
        size_t word = strcspn(limit, "0123456789");
        const char *blank = word > 0 && limit[word] != '\0' && limit[word - 1] == ' '
                                ? limit + word - 1
                                : strrchr(limit, ' ');
        bool is_share = strchr(limit, '%') != nullptr;
        struct part part = {trimmed(arena, text, name), is_share ? "Availability" : "LongestOutage",
                            limit};
        if (blank != nullptr && (limit[0] < '0' || limit[0] > '9')) { /* "storage 1h" */
            part.member = member_of(arena, trimmed(arena, limit, (size_t)(blank - limit)));
            part.limit = blank + 1;
        }
        count += add_part(arena, part, types == nullptr ? "" : types + strlen(after),
                          parts + count);
    }
    return count;
}

static size_t parts_of(struct cs_arena *arena, const char *text, struct part *parts)
{
    size_t count = 0;
    while (*text != '\0') {
        size_t length = first_target(text);
        count += parts_of_one(arena, cs_arena_text(arena, text, length), parts + count);
        text += length + strspn(text + length, "; ");
    }
    return count;
}

static void put_part(struct cs_arena *arena, const struct part *part, struct cs_text *out)
{
    const bool is_number = part->limit[0] >= '1' && part->limit[0] <= '9' &&
                           strcmp(part->member, "Availability") == 0 &&
                           part->limit[strspn(part->limit, "0123456789.,")] == '\0';
    if (strcmp(part->member, "DataLossAfter") != 0) {
        cs_json_text(out, part->member,
                     cs_arena_printf(arena, "%s%s", part->limit, is_number ? "%" : ""));
        return;
    }
    cs_json_begin(out, part->member, "[");
    for (const char *at = part->limit; *at != '\0'; at += *at == ',') {
        size_t length = strcspn(at, ",");
        cs_json_text(out, nullptr, cs_arena_text(arena, at, length));
        at += length;
    }
    cs_text_puts(out, "]");
}

/* Whether the part only says more about the limit before it. */
static bool qualifies(const struct part *part, const struct part *limit)
{
    return strcmp(part->service, limit->service) == 0 &&
           (strcmp(part->member, "DataLossAfter") == 0 ||
            (strcmp(part->member, "MissedPeriods") == 0 &&
             strcmp(limit->member, "Availability") == 0));
}

/* Merges the limits of the text into `merge->targets`. */
static void merge_text(struct cs_target_merge *merge, const char *text)
{
    struct cs_arena *arena = merge->arena;
    struct part *parts = CS_NEW_ARRAY(arena, struct part, strlen(text) + 2);
    const struct part *end = parts + parts_of(arena, text, parts);
    for (const struct part *it = parts; it < end; it++) {
        struct cs_text limit = {};
        cs_json_begin(&limit, nullptr, "{");
        put_part(arena, it, &limit);
        if (it + 1 < end && qualifies(it + 1, it) && strcmp(it->member, it[1].member) != 0) {
            put_part(arena, ++it, &limit);
        }
        cs_text_puts(&limit, "}");
        const cJSON *given = cs_json_read(merge->json, "", limit.bytes, limit.length, 1, nullptr);
        cs_text_free(&limit);
        if (given != nullptr) {
            cs_target_merge(merge, cs_target_key(merge, it->service), given);
        }
    }
}

const char *cs_targets_json(struct cs_arena *arena, const char *const *texts, size_t count,
                            const char **wrong)
{
    struct cs_json *json = cs_json_new(arena);
    struct cs_target_merge merge = {
        .arena = arena, .json = json, .targets = cs_json_read(json, "", "{}", 2, 1, nullptr)};
    for (size_t i = 0; i < count; i++) {
        merge_text(&merge, texts[i]);
    }
    const struct cs_replaced_limit *twice = merge.replaced;
    *wrong = merge.targets->child == nullptr ? "expected a target, such as 5m or Log in=5m"
             : merge.n_replaced == 0
                 ? nullptr
                 : cs_arena_printf(arena,
                                   "%s has two values for %s, \"%s\" and \"%s\": give only one",
                                   twice->service, twice->kind, twice->was, twice->is);
    struct cs_text out = {};
    cs_value_save(merge.targets, nullptr, &out);
    cs_json_free(json);
    const char *text = cs_text_keep(arena, &out);
    return *wrong == nullptr ? text : nullptr;
}

const char *cs_target_change(struct cs_arena *arena, const char *text)
{
    const char *wrong = nullptr;
    const char *json = cs_targets_json(arena, &text, 1, &wrong);
    return cs_arena_printf(arena, CS_MORE_TARGETS "=%s", json == nullptr ? "{}" : json);
}
