#include "reports/campaigns/change_title.h"

#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "reports/campaigns/numbers.h"
#include "sim/base/caseless.h"

enum { LONGEST_VALUE = 48 }; /* bytes; a longer value is no name */

/* The length of the path: "=" between brackets belongs to a name. */
static size_t length_of_path(const char *change)
{
    size_t length = 0;
    for (bool inside = false; change[length] != '\0' && (inside || change[length] != '=');
         length++) {
        inside = change[length] == '[' || (inside && change[length] != ']');
    }
    return length;
}

static bool cut_end(char *text, const char *end)
{
    size_t length = strlen(text), tail = strlen(end);
    bool ends = length > tail && strcmp(text + length - tail, end) == 0;
    if (ends) {
        text[length - tail] = '\0';
    }
    return ends;
}

static const char *without_start(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0 ? text + strlen(start) : text;
}

/* "Groups[SQL].Priority" is "Groups SQL Priority". */
static const char *say_path(struct cs_arena *arena, const char *path)
{
    struct cs_text out = {0};
    bool inside = false;
    path = without_start(without_start(path, "Cluster."), "Failures.");
    for (; *path != '\0'; path++) {
        if (inside ? *path != ']' : *path != '[' && *path != '.') {
            cs_text_add(&out, path, 1);
        } else if (!inside) {
            cs_text_puts(&out, " ");
        }
        inside = *path == '[' || (inside && *path != ']');
    }
    return cs_text_keep(arena, &out);
}

const char *cs_say_failure_kind(struct cs_arena *arena, const char *name)
{
    struct cs_text out = {0};
    for (const char *at = name; *at != '\0'; at++) {
        const char small = cs_ascii_lower(*at);
        if (small < 'a' || small > 'z' || (small != *at && cs_ascii_lower(at[1]) != at[1])) {
            cs_text_free(&out);
            return name;
        }
        cs_text_printf(&out, "%s%c", small != *at && at > name ? " " : "", small);
    }
    return cs_text_keep(arena, &out);
}

/* "NodeMajority" of "QuorumType NodeMajority" for "Quorum": the member only repeats the name. */
static const char *without_type(const char *name, const char *value)
{
    const char *rest = without_start(value, name);
    return rest != value && strchr(rest, ',') == nullptr && without_start(rest, "Type ") != rest
               ? without_start(rest, "Type ")
               : value;
}

/* {"Name":"HB2","Role":1} is "Name HB2, Role 1". */
static const char *say_value(struct cs_arena *arena, const char *value)
{
    struct cs_text out = {0};
    bool is_list = value[0] == '[' || value[0] == '{', quoted = false;
    for (const char *at = value; *at != '\0'; at++) {
        bool is_syntax = is_list && !quoted;
        if (*at == '"') {
            quoted = !quoted;
        } else if (is_syntax && (*at == ',' || *at == ':')) {
            cs_text_puts(&out, *at == ',' ? ", " : " ");
            at += strspn(at + 1, " ");
        } else if (!is_syntax || strchr("[]{}", *at) == nullptr) {
            cs_text_add(&out, at, 1);
        }
    }
    const char *plain = cs_text_keep(arena, &out);
    return plain[0] == '\0' ? cs_languages[0]->texts[CS_T_NONE] : plain;
}

static size_t count_items(const char *list)
{
    size_t count = 1;
    for (; *list != '\0'; list++) {
        count += *list == ',';
    }
    return count;
}

static const char *say_change(struct cs_arena *arena, const char *change)
{
    const struct cs_language *language = cs_languages[0];
    size_t length = length_of_path(change);
    char *path = cs_arena_text(arena, change, length);
    const char *given = change + length + (change[length] == '=');
    const char *value = say_value(arena, given);
    if (strcmp(path, "Storage.Controllers") == 0 && count_items(given) > 1 &&
        strchr(given, '{') == nullptr) {
        return CS_FILLED(arena, language, CS_T_SIZE_CHANGE_CONTROLLERS,
                         {"count", cs_say_whole(arena, count_items(given))});
    }
    bool is_failure = without_start(path, "Failures.") != path;
    bool often = is_failure && cut_end(path, ".Every");
    bool lasts = is_failure && !often && cut_end(path, ".Repair");
    bool adds = cut_end(path, "[+]");
    const char *name = say_path(arena, path);
    if (often || lasts) {
        const char *mean = cs_say_mean(arena, language, value);
        value = mean == nullptr ? value : mean;
        name = CS_FILLED(arena, language, often ? CS_T_SIZE_HOW_OFTEN : CS_T_SIZE_HOW_LONG,
                         {"name", cs_say_failure_kind(arena, name)});
    }
    return CS_FILLED(arena, language,
                     strlen(value) > LONGEST_VALUE ? CS_T_SIZE_CHANGE_OTHER
                     : adds                        ? CS_T_SIZE_CHANGE_ADDED
                                                   : CS_T_SIZE_SETTING,
                     {"path", name}, {"value", without_type(name, value)});
}

const char *cs_change_title(struct cs_arena *arena, const char *before, const char *change)
{
    const char *title = say_change(arena, change);
    return before == nullptr ? title
                             : CS_FILLED(arena, cs_languages[0], CS_T_AND_SECOND, {"first", before},
                                         {"second", title});
}
