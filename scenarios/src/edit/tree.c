/* Changes the tree of a design, and finds unused names and addresses in it. */
#include "scenarios/src/edit/tree.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/reader/design/target_merge.h"

void cs_edit_new(struct cs_edit *edit, struct cs_arena *arena)
{
    *edit = (struct cs_edit){.arena = arena, .json = cs_json_new(arena)};
    edit->root = cs_json_object(edit->json, (struct cs_place){"", 1, 1});
}

void cs_edit_open(struct cs_edit *edit, struct cs_arena *arena, const struct cs_source *source,
                  struct cs_changes changes, const struct cs_design *from)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_json_saved *tree = cs_source_tree(scratch, source, changes);
    CS_ASSERT(tree != nullptr && from != nullptr);
    *edit = (struct cs_edit){.arena = arena, .json = cs_json_new(arena), .from = from};
    edit->given = cs_json_restore(edit->json, tree, "");
    edit->root = cs_json_restore(edit->json, tree, "");
    cs_arena_free(scratch);
}

void cs_edit_close(struct cs_edit *edit)
{
    cs_text_free(&edit->reserved);
    cs_json_free(edit->json);
}

const char *cs_edit_refusal(struct cs_arena *arena, const struct cs_diags *diags)
{
    const char *message = diags->count == 0 ? diags->environment : diags->kept[0].message;
    const size_t length = strlen(message);
    return cs_arena_text(arena, message, length - (message[length - 1] == '.'));
}

/* ---- Values ---- */

static void put(struct cs_edit *edit, cJSON *object, const char *key, cJSON *value)
{
    CS_ASSERT(cJSON_IsObject(object));
    if (value == nullptr) {
        cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    } else {
        cs_json_put(edit->json, object, key, cs_json_place(edit->json, object), value);
    }
}

static cJSON *parse(struct cs_edit *edit, const char *text)
{
    cJSON *value = cs_json_read(edit->json, "", text, strlen(text), 1, nullptr);
    CS_ASSERT(value != nullptr);
    return value;
}

/* With $ and # as texts, so that the arguments need no escapes. */
static const cJSON *parse_form(struct cs_edit *edit, const char *form, bool lacks_braces)
{
    struct cs_text text = {0};
    cs_text_puts(&text, lacks_braces ? "{" : "");
    for (const char *c = form; *c != '\0'; c++) {
        cs_text_printf(&text, *c == '$' || *c == '#' ? "\"%c\"" : "%c", *c == '\'' ? '"' : *c);
    }
    cs_text_puts(&text, lacks_braces ? "}" : "");
    const cJSON *value = parse(edit, text.bytes);
    cs_text_free(&text);
    return value;
}

static const char *key_of(const cJSON *form, va_list *arguments)
{
    return strcmp(form->string, "$") == 0 ? va_arg(*arguments, const char *) : form->string;
}

/* NULL: it is left out. */
static cJSON *fill(struct cs_edit *edit, const cJSON *form, va_list *arguments)
{
    const struct cs_place place = cs_json_place(edit->json, form);
    if (strcmp(cs_text_at(form), "$") == 0) {
        const char *text = va_arg(*arguments, const char *);
        return text == nullptr ? nullptr : cs_json_string(edit->json, place, text);
    }
    if (strcmp(cs_text_at(form), "#") == 0) {
        const int number = va_arg(*arguments, int);
        return number == CS_NONE ? nullptr
                                 : parse(edit, cs_arena_printf(edit->arena, "%d", number));
    }
    if (form->child == nullptr) {
        return cs_json_copy(edit->json, form);
    }
    cJSON *value = (cJSON_IsArray(form) ? cs_json_list : cs_json_object)(edit->json, place);
    for (const cJSON *it = form->child; it != nullptr; it = it->next) {
        const char *key = cJSON_IsObject(form) ? key_of(it, arguments) : nullptr;
        cJSON *child = fill(edit, it, arguments);
        if (key != nullptr) {
            put(edit, value, key, child);
        } else if (child != nullptr) {
            cs_json_append(edit->json, value, child);
        }
    }
    return value;
}

cJSON *cs_edit_set(struct cs_edit *edit, cJSON *object, const char *form, ...)
{
    cJSON *last = nullptr;
    va_list arguments;
    va_start(arguments, form);
    for (const cJSON *it = parse_form(edit, form, true)->child; it != nullptr; it = it->next) {
        const char *key = key_of(it, &arguments);
        cJSON *value = fill(edit, it, &arguments);
        put(edit, object, key, value);
        last = value == nullptr ? last : value;
    }
    va_end(arguments);
    return last;
}

cJSON *cs_edit_add(struct cs_edit *edit, cJSON *object, const char *key, const char *form, ...)
{
    va_list arguments;
    va_start(arguments, form);
    cJSON *value = fill(edit, parse_form(edit, form, false), &arguments);
    va_end(arguments);
    CS_ASSERT(value != nullptr);
    cs_json_append(edit->json, cs_edit_list(edit, object, key), value);
    return value;
}

void cs_edit_copy(struct cs_edit *edit, cJSON *object, const char *key, const cJSON *value)
{
    put(edit, object, key, value == nullptr ? nullptr : cs_json_copy(edit->json, value));
}

cJSON *cs_edit_object(struct cs_edit *edit, cJSON *object, const char *key)
{
    if (!cJSON_IsObject(cs_json_member(object, key))) {
        put(edit, object, key, parse(edit, "{}"));
    }
    return cs_json_member(object, key);
}

const char *cs_edit_set_targets(struct cs_edit *edit, const char *targets)
{
    if (targets == nullptr) {
        return nullptr;
    }
    struct cs_target_merge merge = {.arena = edit->arena,
                                    .json = edit->json,
                                    .targets = cs_edit_object(edit, edit->root, "Targets")};
    for (const cJSON *it = parse(edit, targets)->child; it != nullptr; it = it->next) {
        cs_target_merge(&merge, cs_target_key(&merge, it->string), it);
    }
    struct cs_text notes = {};
    for (size_t i = 0; i < merge.n_replaced; i++) {
        const struct cs_replaced_limit *it = &merge.replaced[i];
        if (strcmp(it->was, it->is) != 0) {
            cs_text_printf(&notes, "%sThe limit of %s for %s was %s, and is now %s.",
                           notes.length == 0 ? "" : " ", it->service, it->kind, it->was, it->is);
        }
    }
    return notes.length == 0 ? nullptr : cs_text_keep(edit->arena, &notes);
}

cJSON *cs_edit_list(struct cs_edit *edit, cJSON *object, const char *key)
{
    if (!cJSON_IsArray(cs_json_member(object, key))) {
        put(edit, object, key, parse(edit, "[]"));
    }
    return cs_json_member(object, key);
}

cJSON *cs_edit_as_object(struct cs_edit *edit, cJSON *list, cJSON *element)
{
    if (!cJSON_IsString(element)) {
        return element;
    }
    cJSON *object = parse(edit, "{}");
    cs_edit_copy(edit, object, "Name", element);
    cs_json_replace(edit->json, list, element, object);
    return object;
}

bool cs_edit_is_among(const char *key, const char *keys)
{
    const size_t length = strlen(key);
    const char *at = length == 0 || strchr(key, ' ') != nullptr ? nullptr : strstr(keys, key);
    while (at != nullptr && (at[-1] != ' ' || at[length] != ' ')) {
        at = strstr(at + 1, key);
    }
    return at != nullptr;
}

/* Takes the member with the first of the keys out of the object, and moves on; NULL. */
static cJSON *detach_next(cJSON *object, const char **keys)
{
    char key[CS_NAME_MAX] = "";
    const size_t length = strcspn(*keys, " ");
    CS_ASSERT(length < sizeof key);
    memcpy(key, *keys, length);
    *keys += length + ((*keys)[length] == ' ');
    return cJSON_DetachItemFromObjectCaseSensitive(object, key);
}

void cs_edit_remove(cJSON *object, const char *keys)
{
    while (cJSON_IsObject(object) && *keys != '\0') {
        cJSON_Delete(detach_next(object, &keys));
    }
}

void cs_edit_order(cJSON *object, const char *keys)
{
    while (cJSON_IsObject(object) && *keys != '\0') {
        (void)cJSON_AddItemToArray(object, detach_next(object, &keys)); /* it keeps its key */
    }
}

const char *cs_edit_text(const cJSON *object, const char *key)
{
    return cJSON_GetStringValue(cs_json_member(object, key));
}

void cs_edit_delete(cJSON *parent, cJSON *item)
{
    cJSON_Delete(cJSON_DetachItemViaPointer(parent, item));
}

cJSON *cs_edit_first(const cJSON *object, const char *key)
{
    const cJSON *list = cs_json_member(object, key);
    return list == nullptr ? nullptr : list->child;
}

cJSON *cs_edit_named(const cJSON *object, const char *key, const char *name)
{
    for (cJSON *it = cs_edit_first(object, key); it != nullptr; it = it->next) {
        if (cs_same_name(cs_text_at(cs_json_member(it, "Name")), name)) {
            return it;
        }
    }
    return nullptr;
}

void cs_edit_remove_named(cJSON *object, const char *key, const char *name)
{
    cJSON *it = cs_edit_named(object, key, name);
    if (it != nullptr) {
        cJSON_Delete(cJSON_DetachItemViaPointer(cs_json_member(object, key), it));
    }
}

size_t cs_edit_uses(const cJSON *value, const char *name)
{
    size_t count = cJSON_IsString(value) && cs_same_name(cs_text_at(value), name);
    for (const cJSON *it = value == nullptr ? nullptr : value->child; it != nullptr;
         it = it->next) {
        count += cs_same_name(it->string, "Assumed") ? 0 : cs_edit_uses(it, name);
    }
    return count;
}

/* ---- Names and addresses ---- */

bool cs_edit_reserve(struct cs_edit *edit, const char *name)
{
    const char *quoted = cs_arena_printf(edit->arena, "\"%s\"", name);
    if (edit->reserved.length > 0 && cs_mentions(edit->reserved.bytes, quoted)) {
        return false;
    }
    cs_text_puts(&edit->reserved, quoted);
    return edit->from == nullptr || !cs_edit_mentions(edit->root, name);
}

static const char *numbered(struct cs_edit *edit, const char *stem, int number)
{
    return number == 0 ? stem : cs_arena_printf(edit->arena, "%s%d", stem, number);
}

const char *cs_edit_name(struct cs_edit *edit, const char *stem, int first)
{
    while (!cs_edit_reserve(edit, numbered(edit, stem, first))) {
        first++;
    }
    return numbered(edit, stem, first);
}

const char *cs_edit_next_name(struct cs_edit *edit, const char *last, int number)
{
    enum { STEM_MOST = 13 }; /* of the 15 characters of a computer's name */
    size_t stem = strlen(last);
    while (stem > 0 && last[stem - 1] >= '0' && last[stem - 1] <= '9') {
        stem--;
    }
    const bool fits = stem > 0 && stem <= STEM_MOST && (last[stem] != '\0' || number == 2);
    return cs_edit_name(edit, fits ? cs_arena_text(edit->arena, last, stem) : "NODE", number);
}

static bool is_listed(const cJSON *value, const char *key, const char *name)
{
    bool is = cJSON_IsObject(value) && cs_edit_named(value, key, name) != nullptr;
    for (const cJSON *it = value->child; it != nullptr; it = it->next) {
        is = is || is_listed(it, key, name);
    }
    return is;
}

const char *cs_edit_name_among(struct cs_edit *edit, const char *key, const char *stem)
{
    int number = 0;
    while (edit->from != nullptr && is_listed(edit->root, key, numbered(edit, stem, number))) {
        number += number == 0 ? 2 : 1;
    }
    return numbered(edit, stem, number);
}

static int last_number(const char *address)
{
    const char *point = strrchr(address, '.');
    return point == nullptr ? 0 : (int)(strtol(point + 1, nullptr, 10) & UINT8_MAX);
}

const char *cs_edit_address(struct cs_edit *edit, const struct cs_slot *slot, int number)
{
    enum { ROUTERS = 10 }; /* the first addresses are often those of routers and DNS servers */
    const cJSON *network = cs_edit_named(edit->root, "Networks", slot->network);
    const char *near = slot->address != nullptr ? slot->address
                                                : cs_text_at(cs_json_member(network, "Address"));
    const char *point = strrchr(near, '.');
    const int size = UINT8_MAX + 1 -
                     last_number(cs_text_at(cs_json_member(network, "AddressMask")));
    const int own = last_number(near);
    number = number != CS_NONE ? number : own + 1 + (slot->address == nullptr ? ROUTERS : 0);
    for (int step = 0; point != nullptr && step < size; step++) {
        const int host = (number + step) % size;
        const char *address = cs_arena_printf(edit->arena, "%.*s.%d", (int)(point - near), near,
                                              own / size * size + host);
        if (host != 0 && host != size - 1 && cs_edit_reserve(edit, address)) {
            return address;
        }
    }
    return nullptr;
}
