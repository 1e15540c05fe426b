/* What was done in a run, as one of a few situations. */
#include <string.h>

#include "language/english/infrastructure.h"
#include "language/english/lead.h"
#include "language/english/records.h"
#include "outcome/infrastructure.h"
#include "outcome/lookup.h"
#include "reports/run/lead/course.h"
#include "reports/story/story.h"
#include "sim/base/map.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

/* ---- The faults that have a situation ---- */

/* `name` is the text that names the failed part. CS_FIXED_TEXTS: use the program's name. */
static const struct row {
    enum cs_verb_id verb;
    enum cs_situation situation;
    enum cs_fixed_text name;
} rows[] = {
    {CS_V_POWER_LOSS, CS_SITUATION_POWER_LOSS, CS_T_WHO_NAMED},
    {CS_V_FAIL_DOMAIN, CS_SITUATION_POWER_LOSS, CS_T_WHO_NAMED},
    {CS_V_CRASH, CS_SITUATION_CRASH, CS_T_WHO_NAMED},
    {CS_V_KILL_SERVICE, CS_SITUATION_CRASH, CS_FIXED_TEXTS},
    {CS_V_KILL_COMPONENT, CS_SITUATION_CRASH, CS_FIXED_TEXTS},
    {CS_V_KILL_INSTANCE, CS_SITUATION_CRASH, CS_T_WHO_ENGINE},
    {CS_V_KILL_CLUSTER_SERVICE, CS_SITUATION_CRASH, CS_T_NAME_CLUSTER_SERVICE},
    {CS_V_FREEZE, CS_SITUATION_HANG, CS_T_WHO_NAMED},
    {CS_V_HANG_SERVICE, CS_SITUATION_HANG, CS_FIXED_TEXTS},
    {CS_V_HANG_COMPONENT, CS_SITUATION_HANG, CS_FIXED_TEXTS},
    {CS_V_HANG_INSTANCE, CS_SITUATION_HANG, CS_T_WHO_ENGINE},
    {CS_V_HANG_CLUSTER_SERVICE, CS_SITUATION_HANG, CS_T_NAME_CLUSTER_SERVICE},
    {CS_V_FAIL_DISK, CS_SITUATION_FAILURE, CS_T_WHO_DISK},
    {CS_V_FAIL_STORAGE, CS_SITUATION_FAILURE, CS_T_NAME_STORAGE},
    {CS_V_FAIL_CONTROLLER, CS_SITUATION_FAILURE, CS_T_WHO_CONTROLLER},
    {CS_V_FAIL_ARRAY, CS_SITUATION_FAILURE, CS_T_NAME_ARRAY},
    {CS_V_FAIL_REPLICA_DISK, CS_SITUATION_FAILURE, CS_T_NAME_DATABASE_DISK},
    {CS_V_FAIL_VIDEO_STORAGE, CS_SITUATION_FAILURE, CS_T_NAME_VIDEO_STORAGE},
    {CS_V_FAIL_NETWORK, CS_SITUATION_FAILURE, CS_T_WHO_NETWORK},
    {CS_V_FAIL_SWITCH, CS_SITUATION_FAILURE, CS_T_WHO_SWITCH},
    {CS_V_PULL_CABLE, CS_SITUATION_FAILURE, CS_T_NAME_CABLE},
    {CS_V_CUT_LINK, CS_SITUATION_FAILURE, CS_T_NAME_LINK_OF},
    {CS_V_FAIL_WITNESS, CS_SITUATION_FAILURE, CS_T_WHO_SHARE},
    {CS_V_FAIL_MIRROR_WITNESS, CS_SITUATION_FAILURE, CS_T_WHO_MIRROR_WITNESS},
};

/* NULL: the fault has no situation of its own. */
static const struct row *row_of(const struct cs_story *story, const struct cs_record *fault)
{
    static const struct row volume = {CS_V_POWER_LOSS, CS_SITUATION_FAILURE, CS_T_NAME_DISK_OF};
    const enum cs_verb_id verb = cs_verb_named(fault->what);
    if (verb == CS_V_POWER_LOSS && cs_story_failure_type(story, fault) == CS_AFTER_STORAGE) {
        return &volume;
    }
    for (const struct row *row = rows; row < rows + CS_LEN(rows); row++) {
        if (row->verb == verb) {
            return row;
        }
    }
    return nullptr;
}

static const char *program_name(const struct cs_story *story, const char *subject)
{
    if (cs_is_part(subject, CS_PT_INSTANCE)) {
        return story->language->texts[CS_T_NAME_SQL_SERVER];
    }
    struct cs_text who = {0};
    if (cs_is_part(subject, CS_PT_COMPONENT) || cs_is_part(subject, CS_PT_ENGINE)) {
        cs_story_who(story, subject, &who);
    } else {
        cs_text_puts(&who, cs_story_name(subject));
    }
    return cs_without_vendor(story->arena, cs_text_keep(story->arena, &who));
}

static const char *name_of(const struct cs_story *story, const struct row *row,
                           const struct cs_record *fault)
{
    const char *subject = cs_story_target(fault);
    const char *name = cs_story_name(subject);
    const char *dash = cs_is_part(subject, CS_PT_INTERFACE) ? strstr(name, " - ") : nullptr;
    if (dash != nullptr) {
        return FILLED(story, CS_T_NAME_CONNECTION,
                      {"name", cs_arena_text(story->arena, name, (size_t)(dash - name))},
                      {"other", dash + strlen(" - ")});
    }
    if (row->verb == CS_V_CUT_LINK && fault->object != nullptr) {
        return FILLED(story, CS_T_NAME_LINK, {"name", name},
                      {"other", cs_story_name(fault->object)});
    }
    if (row->verb == CS_V_FAIL_REPLICA_DISK && cs_machine_in_name(name) != nullptr) {
        name = cs_machine_in_name(name);
    }
    return row->name == CS_FIXED_TEXTS
               ? program_name(story, subject)
               : FILLED(story, row->name,
                        {"name", row->verb == CS_V_FAIL_VIDEO_STORAGE ? program_name(story, subject)
                                                                      : name});
}

/* ---- Lists of actions ---- */

static struct cs_records own_faults(const struct cs_story *story)
{
    const struct cs_records all = cs_records_of(story, CS_KIND_FAULT);
    const struct cs_record **list = CS_NEW_ARRAY(story->arena, const struct cs_record *,
                                                 all.count + 1);
    size_t count = 0;
    for (size_t i = 0; i < all.count; i++) {
        if (!cs_is_consequence(all.list[i]) &&
            cs_reaction_of(story, all.list[i]) == CS_REACTION_NONE) {
            list[count++] = all.list[i];
        }
    }
    return (struct cs_records){list, count};
}

static bool all_have_verb(struct cs_records told_actions, const char *verb)
{
    for (size_t i = 0; i < told_actions.count; i++) {
        if (strcmp(told_actions.list[i]->what, verb) != 0 ||
            cs_story_target(told_actions.list[i]) == nullptr) {
            return false;
        }
    }
    return true;
}

static bool all_have_one_target(struct cs_records told_actions)
{
    for (size_t i = 1; i < told_actions.count; i++) {
        if (!cs_same_text(cs_story_target(told_actions.list[i]),
                          cs_story_target(told_actions.list[0]))) {
            return false;
        }
    }
    return true;
}

/* "N1 and N2"; NULL if they are too many for a headline, or if one of them comes twice. */
static const char *machine_names(const struct cs_story *story, struct cs_records told_actions)
{
    struct cs_few_names names = {0};
    for (size_t i = 0; i < told_actions.count && i < CS_FEW_NAMES; i++) {
        cs_few_names_add(&names, cs_story_name(cs_story_target(told_actions.list[i])));
    }
    return names.count == told_actions.count ? cs_few_names_and(story, &names) : nullptr;
}

/* ---- Faults ---- */

/* Whether all manual actions only respond to the faults. Earlier work would alter a fault's
 * effect. */
static bool is_only_responded_to(const struct cs_story *story, const struct cs_record *first)
{
    const struct cs_records actions = cs_records_of(story, CS_KIND_ACTION);
    for (size_t i = 0; i < actions.count; i++) {
        const struct cs_record *action = actions.list[i];
        const enum cs_verb_id verb = cs_verb_named(action->what);
        const bool is_fault = strcmp(action->what, first->what) == 0;
        if (!is_fault &&
            (action < first || verb == CS_VERBS || !cs_verb_has(verb, CS_TRAIT_ENDS_FAILURE))) {
            return false;
        }
    }
    return true;
}

/* The name of the program that crashes repeatedly: "SQL Server" if instances crash on several
 * replicas; NULL for other crashes with different targets. */
static const char *crashing_name(const struct cs_story *story, const struct row *row,
                                 struct cs_records faults)
{
    if (all_have_one_target(faults)) {
        return name_of(story, row, faults.list[0]);
    }
    return row->verb == CS_V_KILL_INSTANCE ? story->language->texts[CS_T_NAME_SQL_SERVER] : nullptr;
}

/* Whether the faults hit different machines, and each is repaired before the next. */
static bool is_in_turn(const struct cs_story *story, struct cs_records faults)
{
    struct cs_map *seen = cs_map_new(story->arena, 0);
    for (size_t i = 0; i < faults.count; i++) {
        const struct cs_record *fault = faults.list[i];
        const struct cs_records repairs = cs_records_after(
            cs_records_about(story, CS_KIND_REPAIR, fault->subject), fault);
        if (cs_map_find(seen, fault->subject, -1) >= 0 ||
            (i + 1 < faults.count &&
             (repairs.count == 0 || repairs.list[0] > faults.list[i + 1]))) {
            return false;
        }
        cs_map_put(seen, fault->subject, 0);
    }
    return true;
}

static struct cs_occasion of_faults(const struct cs_story *story, struct cs_records faults)
{
    struct cs_occasion found = {.actions = faults};
    const struct cs_record *first = faults.list[0];
    const struct row *row = row_of(story, first);
    if (row == nullptr || !all_have_verb(faults, first->what) ||
        !is_only_responded_to(story, first)) {
        return found;
    }
    const bool is_at_once = faults.list[faults.count - 1]->t_us == first->t_us;
    enum cs_situation situation = row->situation;
    if (faults.count == 1 || (is_at_once && all_have_one_target(faults))) {
        found.actions.count = 1;
        found.name = name_of(story, row, first);
    } else if (situation == CS_SITUATION_POWER_LOSS) {
        found.is_in_turn = cs_is_verb(first->what, CS_V_POWER_LOSS) && is_in_turn(story, faults);
        found.name = machine_names(story, faults);
        if (found.name == nullptr && found.is_in_turn) {
            found.name = FILLED(story, CS_T_NAME_COMPUTERS,
                                {"count", cs_count_text(story, faults.count)});
        }
    } else if (situation == CS_SITUATION_CRASH && !is_at_once) {
        found.name = crashing_name(story, row, faults);
        situation = CS_SITUATION_CRASHES;
    }
    found.situation = found.name == nullptr ? CS_SITUATION_OTHER : situation;
    return found;
}

/* ---- Planned work ---- */

/* Index of the only run of the Server Configurator, if all other actions just prepare or finish
 * that change; else the number of actions. */
static size_t place_of_change(struct cs_records actions)
{
    static const enum cs_verb_id around[] = {
        CS_V_STOP_CLUSTER_RESOURCE, CS_V_START_CLUSTER_RESOURCE, CS_V_SET_PROPERTY,
        CS_V_SUSPEND_MONITORING,    CS_V_RESUME_MONITORING,      CS_V_SUSPEND_CLUSTER_NODE,
        CS_V_RESUME_CLUSTER_NODE};
    size_t place = actions.count;
    for (size_t i = 0; i < actions.count; i++) {
        const enum cs_verb_id verb = cs_verb_named(actions.list[i]->what);
        bool is_around = false;
        for (size_t k = 0; k < CS_LEN(around); k++) {
            is_around = is_around || verb == around[k];
        }
        if (!is_around && (verb != CS_V_CONFIGURE_SERVER || place < actions.count ||
                           actions.list[i]->object == nullptr)) {
            return actions.count;
        }
        place = is_around ? place : i;
    }
    return place;
}

static enum cs_configuring way_of(const struct cs_story *story, struct cs_records actions,
                                  const struct cs_record *change)
{
    const struct cs_records counts = cs_records_after(cs_records_of(story, CS_KIND_COUNT), change);
    enum cs_configuring way = CS_CONFIGURING_PLAIN;
    for (size_t i = 0; actions.list[i] != change; i++) {
        if (cs_is_verb(actions.list[i]->what, CS_V_SUSPEND_MONITORING)) {
            return CS_CONFIGURING_PAUSED;
        }
        way = cs_is_verb(actions.list[i]->what, CS_V_STOP_CLUSTER_RESOURCE) ? CS_CONFIGURING_OFFLINE
                                                                            : way;
    }
    for (size_t i = 0; i < counts.count && story->pair == nullptr; i++) {
        if (cs_story_root(story, counts.list[i]) == change &&
            cs_same_text(counts.list[i]->to, "allowed")) {
            return CS_CONFIGURING_WATCHED;
        }
    }
    return way;
}

static const char *node_paused_before(struct cs_records actions, const struct cs_record *change)
{
    const char *node = nullptr;
    for (const struct cs_record *const *it = actions.list; *it != change; it++) {
        if (cs_is_verb((*it)->what, CS_V_SUSPEND_CLUSTER_NODE)) {
            node = cs_story_name((*it)->object);
        } else if (cs_is_verb((*it)->what, CS_V_RESUME_CLUSTER_NODE)) {
            node = nullptr;
        }
    }
    return node;
}

static struct cs_occasion of_work(const struct cs_story *story, struct cs_records actions)
{
    struct cs_occasion found = {.situation = CS_SITUATION_MAINTENANCE};
    const size_t place = place_of_change(actions);
    if (place < actions.count) {
        const struct cs_record *change = actions.list[place];
        const struct cs_records idle = cs_records_about(story, CS_KIND_NO_EFFECT, change->subject);
        found = (struct cs_occasion){.situation = CS_SITUATION_CONFIGURATION,
                                     .actions = {&actions.list[place], 1},
                                     .name = cs_story_name(change->object),
                                     .configuring = way_of(story, actions, change),
                                     .paused = node_paused_before(actions, change),
                                     .is_change_lost = idle.count > 0};
        /* A change that is lost for any other reason is reported as ordinary planned work. */
        const bool is_told = !found.is_change_lost || found.configuring == CS_CONFIGURING_WATCHED;
        return is_told ? found : (struct cs_occasion){.situation = CS_SITUATION_MAINTENANCE};
    }
    if (all_have_verb(actions, cs_verbs[CS_V_RESTART_COMPUTER].name)) {
        const char *names = machine_names(story, actions);
        return names == nullptr ? found
                                : (struct cs_occasion){.situation = CS_SITUATION_RESTART,
                                                       .actions = actions,
                                                       .name = names};
    }
    for (size_t i = 0; i < actions.count; i++) {
        const enum cs_verb_id verb = cs_verb_named(actions.list[i]->what);
        if (verb == CS_VERBS || cs_verbs[verb].class == CS_VERB_FAULT ||
            verb == CS_V_TEST_CLUSTER_RESOURCE_FAILURE) {
            found.situation = CS_SITUATION_OTHER;
        }
    }
    return found;
}

struct cs_occasion cs_occasion_find(const struct cs_story *story)
{
    const struct cs_records faults = own_faults(story);
    const struct cs_records actions = cs_records_of(story, CS_KIND_ACTION);
    if (story->is_real || faults.count + actions.count == 0) {
        return (struct cs_occasion){.actions = faults};
    }
    return faults.count > 0 ? of_faults(story, faults) : of_work(story, actions);
}
