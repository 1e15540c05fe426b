/* Tells standbys from recording servers, and checks what XProtect allows of them. */
#include <string.h>

#include "import/recorders/reading.h"
#include "sim/base/caseless.h"

bool cs_sounds_like_standby(const char *text)
{
    static const char *const words[] = {"standby", "stand-by", "failover", "spare", "reserve"};
    for (const char *at = text; *at != '\0'; at++) {
        for (size_t i = 0; i < CS_LEN(words); i++) {
            if (cs_caseless_begins(at, words[i])) {
                return true;
            }
        }
    }
    return cs_caseless_begins(text, "forec") ||
           (cs_caseless_begins(text, "fo") && text[2] != '\0' &&
            strchr("0123456789-_ ", text[2]) != NULL);
}

/* Whether another server has it as its hot standby, or as a group of its own. */
static bool protects(const struct cs_recorder_list *list, const struct cs_listed_server *standby)
{
    bool does = false;
    for (const struct cs_listed_server *it = list->servers; it < list->servers + list->count;
         it++) {
        for (int column = CS_LIST_HOT_STANDBY; it != standby && column < CS_LIST_NAMES; column++) {
            does = does || cs_same_name(it->names[column], standby->names[CS_LIST_RECORDER]);
        }
    }
    return does;
}

static void classify(const struct cs_list_reading *reading, size_t i)
{
    const struct cs_recorder_list *list = reading->list;
    struct cs_listed_server *it = &list->servers[i];
    const char **group = &it->names[CS_LIST_PRIMARY];
    const bool is_member = reading->cameras > 0 && it->names[CS_LIST_SECONDARY] == NULL &&
                           (*group != NULL || reading->groups[i] != NULL);
    if (!reading->has_role[i] && it->cameras <= 0 && it->names[CS_LIST_HOT_STANDBY] == NULL) {
        it->is_standby = is_member || protects(list, it) ||
                         cs_sounds_like_standby(it->names[CS_LIST_RECORDER]);
    }
    if (reading->groups[i] != NULL && (*group == NULL || it->is_standby)) {
        *group = reading->groups[i];
    }
}

static void check_hot_standby(struct cs_list_reading *reading, struct cs_listed_server *it)
{
    const struct cs_recorder_list *list = reading->list;
    const char **name = &it->names[CS_LIST_HOT_STANDBY];
    if (cs_word_among(*name, "yes y x true 1 ja wahr oui sí ✓ ") >= 0) {
        *name = cs_arena_printf(reading->arena, "%s-HS", it->names[CS_LIST_RECORDER]);
    }
    const struct cs_listed_server *standby = cs_listed_named(list, *name);
    if (standby != NULL && (!standby->is_standby || standby->names[CS_LIST_PRIMARY] != NULL)) {
        (void)cs_list_refuse(reading, it->row, CS_LIST_HOT_STANDBY,
                             "%s (row %u) is %s, so it can't be a hot standby", *name,
                             (unsigned)standby->row,
                             standby->is_standby ? "in a failover group" : "a recording server");
    }
    if (it->names[CS_LIST_PRIMARY] != NULL || it->names[CS_LIST_SECONDARY] != NULL) {
        (void)cs_list_refuse(reading, it->row, CS_LIST_HOT_STANDBY,
                             "a recording server has a hot standby or failover groups, not both");
    }
    for (const struct cs_listed_server *other = list->servers; other < it; other++) {
        if (cs_same_name(other->names[CS_LIST_HOT_STANDBY], *name)) {
            (void)cs_list_refuse(reading, it->row, CS_LIST_HOT_STANDBY,
                                 "%s is already the hot standby of %s. Servers share a standby "
                                 "through the column Primary group",
                                 *name, other->names[CS_LIST_RECORDER]);
        }
    }
}

static void check(struct cs_list_reading *reading, struct cs_listed_server *it)
{
    const char *primary = it->names[CS_LIST_PRIMARY], *secondary = it->names[CS_LIST_SECONDARY];
    if (it->is_standby && it->cameras > 0) {
        (void)cs_list_refuse(reading, it->row, CS_LIST_CAMERAS,
                             "a standby has no cameras of its own. Leave the cell empty");
    } else if (it->is_standby && (it->names[CS_LIST_HOT_STANDBY] != NULL || secondary != NULL)) {
        (void)cs_list_refuse(reading, it->row,
                             secondary != NULL ? CS_LIST_SECONDARY : CS_LIST_HOT_STANDBY,
                             "a standby has no standby, and is in one group. Leave the cell empty");
    } else if (it->names[CS_LIST_HOT_STANDBY] != NULL) {
        check_hot_standby(reading, it);
    } else if (secondary != NULL && (primary == NULL || cs_same_name(primary, secondary))) {
        (void)cs_list_refuse(reading, it->row, CS_LIST_SECONDARY,
                             "a secondary group requires another group as the primary one");
    }
}

void cs_list_find_standbys(struct cs_list_reading *reading)
{
    for (size_t i = 0; i < reading->list->count; i++) {
        classify(reading, i);
    }
    for (size_t i = 0; i < reading->list->count; i++) {
        check(reading, &reading->list->servers[i]);
    }
}
