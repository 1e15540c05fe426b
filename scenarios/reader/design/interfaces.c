#include "scenarios/reader/design/interfaces.h"

#include "scenarios/reader/json.h"

/* The element of the object's list whose member `key` is `name`; NULL. */
static const cJSON *element(const cJSON *object, const char *list, const char *key,
                            const char *name)
{
    const cJSON *items = object == NULL ? NULL : cs_json_member(object, list);
    for (const cJSON *item = items == NULL ? NULL : items->child; item != NULL; item = item->next) {
        const cJSON *own = cs_json_member(item, key);
        if (cJSON_IsString(own) && cs_same_name(own->valuestring, name)) {
            return item;
        }
    }
    return NULL;
}

const char *cs_interface_settings(struct cs_arena *arena, const struct cs_source *source,
                                  const char *network, const char *node)
{
    static const char *const members[] = {"AddressMask", "Gateway", "PrimaryDNS", "SecondaryDNS"};
    const struct cs_json_saved *saved = cs_source_tree(arena, source, CS_NO_CHANGES);
    struct cs_json *json = cs_json_new(arena);
    const cJSON *root = saved == NULL ? NULL : cs_json_restore(json, saved, "");
    const cJSON *interface = element(element(root, "Networks", "Name", network), "Interfaces",
                                     "Node", node);
    struct cs_text text = {0};
    cs_text_puts(&text, "");
    for (size_t i = 0; interface != NULL && i < CS_LEN(members); i++) {
        const cJSON *value = cs_json_member(interface, members[i]);
        if (cJSON_IsString(value)) {
            cs_text_printf(&text, ",\"%s\":", members[i]);
            cs_text_json(&text, value->valuestring);
        }
    }
    cs_json_free(json);
    return cs_text_keep(arena, &text);
}
