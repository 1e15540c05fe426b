#include "scenarios/src/reader/unquoted.h"

#include <string.h>

/* The functions that read return NULL when the text is no list or object after all. */
struct scan {
    struct cs_json *json;
    struct cs_arena *arena;
    struct cs_place place; /* of `counted` */
    const char *counted;
    const char *at;
    int depth;
};

/* What a place in a design or scenario can hold besides texts and numbers. */
struct slot {
    int lists; /* how many, one inside the other */
    bool object;
};

static cJSON *read_value(struct scan *scan, struct slot slot, bool in_object);

static bool is_among(const char *word, const char *words)
{
    size_t length = strlen(word);
    for (const char *at = words; *at != '\0'; at += strspn(at, " ")) {
        size_t its_length = strcspn(at, " ");
        if (its_length == length && strncmp(at, word, length) == 0) {
            return true;
        }
        at += its_length;
    }
    return false;
}

bool cs_member_takes_list(const char *member)
{
    return is_among(
        member, "Addresses AntiAffinityClassNames Arrays Certificates ClusterServices "
                "Components Computers Controllers Databases DependsOn Directories Disks Do "
                "AvailabilityGroups DataLossAfter FailoverGroups Forbid NotSimulated Replicas "
                "Also Assumed Servers Try "
                "FaultDomains Groups InstalledOn Interfaces Networks Nodes PossibleOwners "
                "PreferredOwners RegisteredServices RepairCrews Resources RoutedTo SeenBy "
                "ServiceAccounts StandsInFor Switches Undo Unknown actions cites expect sides tags "
                "value");
}

/* What the member, or the element, at the end of `path` can hold. */
static struct slot slot_of(struct cs_arena *arena, const char *path)
{
    const char *last = path;
    bool inside = false;
    for (const char *c = path; *c != '\0'; c++) {
        inside = *c == '[' || (inside && *c != ']');
        last = *c == '.' && !inside ? c + 1 : last;
    }
    size_t length = strcspn(last, "[");
    const char *member = cs_arena_text(arena, last, length);
    int lists = strcmp(member, "sides") == 0 ? 2 : (int)cs_member_takes_list(member);
    bool is_element = last[length] == '[';
    return (struct slot){
        .lists = is_element && lists > 0 ? lists - 1 : lists,
        .object = !is_among(member, "Title title Description description source Purpose Name id")};
}

/* Goes past blanks; returns the place of what follows. */
static struct cs_place next_place(struct scan *scan)
{
    scan->at += strspn(scan->at, " \t\r\n");
    for (; scan->counted < scan->at; scan->counted++) {
        scan->place.column += ((unsigned char)*scan->counted & 0xC0U) != 0x80U ? 1U : 0U;
    }
    return scan->place;
}

static bool take(struct scan *scan, char c)
{
    (void)next_place(scan);
    bool found = *scan->at == c;
    scan->at += found ? 1 : 0;
    return found;
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Whether the comma is that of "{delay:1,5s}", and not that of "{Role:1,2nd:x}". */
static bool is_in_number(const char *comma)
{
    return is_digit(comma[-1]) && is_digit(comma[1]) && comma[1 + strcspn(comma + 1, ":,}")] != ':';
}

/* The length of a text without quotes: up to one of `ends` that no brackets of its own enclose. */
static size_t bare_length(const char *text, const char *ends, bool keeps_numbers)
{
    int open = 0;
    const char *c = text;
    for (; *c != '\0'; c++) {
        bool is_kept = keeps_numbers && *c == ',' && c > text && is_in_number(c);
        if (open == 0 && strchr(ends, *c) != nullptr && !is_kept) {
            break;
        }
        if (strchr("([{", *c) != nullptr) {
            open++;
        } else if (open > 0 && strchr(")]}", *c) != nullptr) {
            open--;
        }
    }
    while (c > text && strchr(" \t\r\n", c[-1]) != nullptr) {
        c--;
    }
    return (size_t)(c - text);
}

/* A text in double quotes, as in JSON, or in single ones, without escapes. */
static cJSON *read_quoted(struct scan *scan, struct cs_place place)
{
    const char *start = scan->at;
    const char *end = start + 1;
    while (*end != '\0' && *end != *start) {
        end += *start == '"' && *end == '\\' && end[1] != '\0' ? 2 : 1;
    }
    if (*end == '\0') {
        return nullptr;
    }
    scan->at = end + 1;
    size_t length = (size_t)(scan->at - start);
    return *start == '"'
               ? cs_json_read(scan->json, place.file, start, length, place.column, nullptr)
               : cs_json_string(scan->json, place,
                                cs_arena_text(scan->arena, start + 1, length - 2));
}

/* A text, or unless it `is_name` also a number, true, false or null. */
static cJSON *read_word(struct scan *scan, bool is_name, bool in_object)
{
    struct cs_place place = next_place(scan);
    if (*scan->at == '"' || *scan->at == '\'') {
        return read_quoted(scan, place);
    }
    size_t length = bare_length(scan->at, is_name ? ":]}" : ",]}", in_object);
    const char *word = cs_arena_text(scan->arena, scan->at, length);
    scan->at += length;
    if (length == 0 || strchr(word, '"') != nullptr || (is_name && word[0] == ',')) {
        return nullptr;
    }
    cJSON *value = is_name || word[0] == '[' || word[0] == '{'
                       ? nullptr
                       : cs_json_read(scan->json, place.file, word, length, place.column, nullptr);
    return value != nullptr ? value : cs_json_string(scan->json, place, word);
}

static cJSON *read_list(struct scan *scan, struct cs_place place, struct slot slot)
{
    cJSON *list = cs_json_list(scan->json, place);
    if (take(scan, ']')) {
        return list;
    }
    do {
        cJSON *element = read_value(scan, (struct slot){slot.lists - 1, true}, false);
        if (element == nullptr) {
            return nullptr;
        }
        cs_json_append(scan->json, list, element);
    } while (take(scan, ','));
    return take(scan, ']') ? list : nullptr;
}

static cJSON *read_object(struct scan *scan, struct cs_place place)
{
    cJSON *object = cs_json_object(scan->json, place);
    if (take(scan, '}')) {
        return object;
    }
    do {
        const cJSON *key = read_word(scan, true, false);
        if (key == nullptr || !take(scan, ':') ||
            cs_json_member(object, key->valuestring) != nullptr) {
            return nullptr;
        }
        cJSON *value = read_value(scan, slot_of(scan->arena, key->valuestring), true);
        if (value == nullptr) {
            return nullptr;
        }
        cs_json_put(scan->json, object, key->valuestring, cs_json_place(scan->json, key), value);
    } while (take(scan, ','));
    return take(scan, '}') ? object : nullptr;
}

static bool is_opened(const char *text, struct slot slot)
{
    return (*text == '[' && slot.lists > 0) || (*text == '{' && slot.object);
}

static cJSON *read_value(struct scan *scan, struct slot slot, bool in_object)
{
    struct cs_place place = next_place(scan);
    if (!is_opened(scan->at, slot)) {
        return read_word(scan, false, in_object);
    }
    if (scan->depth == CS_JSON_DEPTH) {
        return nullptr;
    }
    scan->depth++;
    cJSON *value = *scan->at++ == '[' ? read_list(scan, place, slot) : read_object(scan, place);
    scan->depth--;
    return value;
}

cJSON *cs_unquoted_read(struct cs_json *json, struct cs_arena *arena, struct cs_place place,
                        const char *path, const char *text)
{
    cJSON *value = cs_json_read(json, place.file, text, strlen(text), place.column, nullptr);
    struct scan scan = {.json = json, .arena = arena, .place = place, .counted = text, .at = text};
    struct slot slot = slot_of(arena, path);
    (void)next_place(&scan);
    if (value == nullptr && is_opened(scan.at, slot)) {
        value = read_value(&scan, slot, false);
        (void)next_place(&scan);
        value = *scan.at == '\0' ? value : nullptr;
    }
    return value != nullptr ? value : cs_json_string(json, place, text);
}

void cs_unquoted_write(struct cs_text *out, const cJSON *value)
{
    if (cJSON_IsString(value)) {
        cs_text_puts(out, value->valuestring);
        return;
    }
    if (value->child == nullptr) {
        char *printed = cJSON_PrintUnformatted(value);
        if (printed == nullptr) {
            cs_die("out of memory");
        }
        cs_text_puts(out, printed);
        cJSON_free(printed);
        return;
    }
    bool is_object = cJSON_IsObject(value);
    cs_text_puts(out, is_object ? "{" : "[");
    for (const cJSON *child = value->child; child != nullptr; child = child->next) {
        cs_text_puts(out, child == value->child ? "" : ",");
        if (is_object) {
            cs_text_printf(out, "%s:", child->string);
        }
        cs_unquoted_write(out, child);
    }
    cs_text_puts(out, is_object ? "}" : "]");
}
