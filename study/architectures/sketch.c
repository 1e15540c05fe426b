/* Edits and loads the tree of a design that is being converted. */
#include "study/architectures/sketch.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/reader/save.h"
#include "study/advice/candidates.h"

static void remove_nulls(cJSON *value)
{
    for (cJSON *it = value->child, *next; it != NULL; it = next) {
        next = it->next;
        if (cJSON_IsNull(it)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(value, it));
        } else {
            remove_nulls(it);
        }
    }
}

cJSON *cs_sketch_value(struct cs_sketch *sketch, const char *form, ...)
{
    struct cs_text text = {0};
    va_list texts;
    va_start(texts, form);
    for (const char *c = form; *c != '\0'; c++) {
        const char *given = *c == '$' ? va_arg(texts, const char *) : NULL;
        if (given != NULL) {
            cs_text_json(&text, given);
        } else if (*c == '$') {
            cs_text_puts(&text, "null");
        } else {
            cs_text_add(&text, *c == '\'' ? "\"" : c, 1);
        }
    }
    va_end(texts);
    cJSON *value = cs_json_read(sketch->json, "", text.bytes, text.length, 1, NULL);
    CS_ASSERT(value != NULL);
    cs_text_free(&text);
    remove_nulls(value);
    return value;
}

void cs_sketch_put(struct cs_sketch *sketch, cJSON *object, const char *key, cJSON *value)
{
    CS_ASSERT(object != NULL);
    if (value == NULL) {
        cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    } else {
        cs_json_put(sketch->json, object, key, cs_json_place(sketch->json, object), value);
    }
}

void cs_sketch_text(struct cs_sketch *sketch, cJSON *object, const char *key, const char *text)
{
    const struct cs_place place = cs_json_place(sketch->json, sketch->root);
    cs_sketch_put(sketch, object, key,
                  text == NULL ? NULL : cs_json_string(sketch->json, place, text));
}

void cs_sketch_copy(struct cs_sketch *sketch, cJSON *object, const char *key, const cJSON *value)
{
    cs_sketch_put(sketch, object, key, value == NULL ? NULL : cs_json_copy(sketch->json, value));
}

cJSON *cs_sketch_append(struct cs_sketch *sketch, cJSON *object, const char *key, cJSON *value)
{
    if (!cJSON_IsArray(cs_json_member(object, key))) {
        cs_sketch_put(sketch, object, key, cs_sketch_value(sketch, "[]"));
    }
    cs_json_append(sketch->json, cs_json_member(object, key), value);
    return value;
}

void cs_sketch_remove(cJSON *object, const char *keys)
{
    while (cJSON_IsObject(object) && *keys != '\0') {
        char key[CS_NAME_MAX] = "";
        size_t length = strcspn(keys, " ");
        CS_ASSERT(length < sizeof key);
        memcpy(key, keys, length);
        cJSON_DeleteItemFromObjectCaseSensitive(object, key);
        keys += length + (keys[length] == ' ');
    }
}

cJSON *cs_sketch_first(const cJSON *object, const char *key)
{
    const cJSON *list = cs_json_member(object, key);
    return list == NULL ? NULL : list->child;
}

cJSON *cs_sketch_named(const cJSON *object, const char *key, const char *name)
{
    for (cJSON *it = cs_sketch_first(object, key); it != NULL; it = it->next) {
        if (cs_same_name(cs_text_at(cs_json_member(it, "Name")), name)) {
            return it;
        }
    }
    return NULL;
}

void cs_sketch_remove_named(cJSON *object, const char *key, const char *name)
{
    cJSON *it = cs_sketch_named(object, key, name);
    if (it != NULL) {
        cJSON_Delete(cJSON_DetachItemViaPointer(cs_json_member(object, key), it));
    }
}

/* ---- Names and addresses ---- */

bool cs_sketch_mentions(const cJSON *value, const char *name)
{
    bool does = cJSON_IsString(value) && cs_same_name(cs_text_at(value), name);
    for (const cJSON *it = value == NULL ? NULL : value->child; it != NULL; it = it->next) {
        does = does || cs_sketch_mentions(it, name);
    }
    return does;
}

void cs_sketch_free_names(struct cs_sketch *sketch)
{
    cs_text_free(&sketch->taken);
    cs_tree_save(sketch->root, &sketch->taken);
    for (const struct cs_server_slot *it = sketch->slots; it < sketch->slots + 2; it++) {
        cs_text_printf(&sketch->taken, "\"%s\" \"%s\"", it->name == NULL ? "" : it->name,
                       it->address == NULL ? "" : it->address);
    }
}

/* False if it is taken. */
static bool take(struct cs_sketch *sketch, const char *name)
{
    const char *quoted = cs_arena_printf(sketch->arena, "\"%s\"", name);
    if (cs_mentions(sketch->taken.bytes, quoted)) {
        return false;
    }
    cs_text_puts(&sketch->taken, quoted);
    return true;
}

const char *cs_sketch_name(struct cs_sketch *sketch, const char *stem, int first)
{
    for (int number = first;; number++) {
        const char *name = number == 0 ? stem
                                       : cs_arena_printf(sketch->arena, "%s%d", stem, number);
        if (take(sketch, name)) {
            return name;
        }
    }
}

static int last_number(const char *address)
{
    const char *point = address == NULL ? NULL : strrchr(address, '.');
    return point == NULL ? 0 : (int)(strtol(point + 1, NULL, 10) & UINT8_MAX);
}

const char *cs_sketch_address(struct cs_sketch *sketch, const struct cs_server_slot *slot)
{
    enum { RESERVED = 10 }; /* the first ones are often those of routers and DNS servers */
    const struct cs_network *network = &sketch->from->networks[slot->network];
    const char *near = slot->address != NULL ? slot->address : network->address;
    const char *point = near == NULL ? NULL : strrchr(near, '.');
    int size = UINT8_MAX + 1 - last_number(network->mask);
    int start = last_number(near);
    for (int step = 1; point != NULL && step <= size; step++) {
        int own = (start + step + (slot->address == NULL ? RESERVED : 0)) % size;
        const char *address = cs_arena_printf(sketch->arena, "%.*s.%d", (int)(point - near), near,
                                              start / size * size + own);
        if (own != 0 && own != size - 1 && take(sketch, address)) {
            return address;
        }
    }
    return NULL;
}

const char *cs_sketch_place(const struct cs_sketch *sketch, int domain)
{
    return domain == CS_NONE ? NULL : sketch->from->infrastructure.domains[domain].name;
}

/* ---- The rest ---- */

cJSON *cs_sketch_duration(struct cs_sketch *sketch, const struct cs_duration *duration)
{
    struct cs_text text = {0};
    cs_text_dist(&text, &duration->dist);
    const char *value = cs_text_keep(sketch->arena, &text);
    /* The source of a given value is its line in the original. */
    return cs_sketch_value(sketch, "{'value':$,'provenance':$,'source':$}", value,
                           cs_provenance_name(duration->provenance),
                           duration->provenance == CS_PROV_GIVEN ? "the original design"
                                                                 : duration->source);
}

void cs_sketch_note(struct cs_sketch *sketch, enum cs_fixed_text text, const char *name)
{
    const char *note = CS_FILLED(sketch->arena, cs_advice_language(), text, {"name", name});
    if (sketch->notes.length == 0 || strstr(sketch->notes.bytes, note) == NULL) {
        cs_text_printf(&sketch->notes, "%s%s", sketch->notes.length == 0 ? "" : " ", note);
    }
}

void cs_way_load(struct cs_arena *arena, struct cs_built_way *built, struct cs_text *text)
{
    struct cs_way *way = &built->way;
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    way->design = cs_text_keep(arena, text);
    built->source = cs_source_of_bytes(arena, cs_arena_printf(arena, "%s.json", way->type->id),
                                       CS_SOURCE_DESIGN, way->design, strlen(way->design), NULL);
    built->design = cs_source_design(arena, built->source, CS_NO_CHANGES, &diags);
    if (built->design == NULL) {
        way->misfit = CS_FILLED(arena, cs_advice_language(), CS_T_WAYS_INVALID,
                                {"value", diags.kept[0].message});
    }
}

struct cs_built_way cs_sketch_load(const struct cs_sketch *sketch)
{
    struct cs_built_way built = {
        .way = {.type = &cs_way_types[sketch->way], .is_present = sketch->way == sketch->present}};
    struct cs_text text = {0};
    cs_tree_save(sketch->root, &text);
    cs_way_load(sketch->arena, &built, &text);
    return built;
}
