/* Lists of what is in a fault domain, and the infrastructure of a design in a few facts. Their
 * length does not grow with the design. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/records.h"
#include "language/outcome/pair.h"
#include "language/outcome/pool.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/standbys.h"
#include "reports/story/cameras.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"
#include "sim/base/map.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

/* ---- Lists ---- */

/* In the order in which they are named. */
enum sort { NODES, STORAGE, WITNESSES, OTHERS, COMPUTERS, SWITCHES, RECORDERS, STANDBYS, SORTS };

struct parts {
    const struct cs_story *story;
    struct cs_map *purposes; /* RECORDERS or STANDBYS, by the id of the computer */
    struct cs_few_names names[SORTS];
};

static struct parts no_parts(const struct cs_story *story)
{
    struct parts parts = {.story = story, .purposes = cs_map_new(story->arena, 0)};
    const struct cs_record *on = nullptr;
    while ((on = cs_next_link(story, on, nullptr, "on", nullptr)) != nullptr) {
        if (cs_is_component(story, on->subject, "Recording Server")) {
            cs_map_put(parts.purposes, on->object, RECORDERS);
        } else if (cs_is_component(story, on->subject, "Failover Recording Server")) {
            cs_map_put(parts.purposes, on->object, STANDBYS);
        }
    }
    return parts;
}

static void add_part(struct parts *parts, const char *id)
{
    const struct cs_story *story = parts->story;
    if (cs_is_part(id, CS_PT_NODE) || cs_is_part(id, CS_PT_HOST) ||
        cs_pair_node_of(story, id) != nullptr) {
        cs_few_names_add(&parts->names[NODES], cs_story_name(id));
    } else if (cs_is_part(id, CS_PT_COMPUTER)) {
        cs_few_names_add(&parts->names[cs_map_get(parts->purposes, id, strlen(id), COMPUTERS)],
                         cs_story_name(id));
    } else if (cs_is_part(id, CS_PT_RESOURCE)) {
        cs_few_names_add(&parts->names[WITNESSES], story->language->texts[CS_T_WHO_SHARE]);
    } else if (cs_is_part(id, CS_PT_SWITCH)) {
        cs_few_names_add(&parts->names[SWITCHES], cs_story_name(id));
    } else {
        struct cs_text who = {0};
        cs_story_who(story, id, &who);
        bool stores = cs_is_part(id, CS_PT_ARRAY) || cs_is_part(id, CS_PT_STORAGE);
        cs_few_names_add(&parts->names[stores                                 ? STORAGE
                                       : cs_is_part(id, CS_PT_MIRROR_WITNESS) ? WITNESSES
                                                                              : OTHERS],
                         cs_text_keep(story->arena, &who));
    }
}

static const char *parts_text(const struct parts *parts)
{
    enum { NAMED = 2 }; /* more switches and recording servers are counted */
    const struct cs_story *story = parts->story;
    struct cs_text text = {0};
    for (enum sort sort = 0; sort < SORTS; sort++) {
        const struct cs_few_names *names = &parts->names[sort];
        cs_text_puts(&text, text.length == 0 || names->count == 0 ? "" : ", ");
        if (sort >= SWITCHES && names->count > NAMED) {
            CS_FILL(&text, story->language,
                    sort == SWITCHES    ? CS_T_WHO_SWITCHES
                    : sort == RECORDERS ? CS_T_WHO_RECORDERS
                                        : CS_T_WHO_STANDBYS,
                    {"count", cs_count_text(story, names->count)});
        } else {
            cs_text_puts(&text, cs_few_names_text(story, names, ", "));
        }
    }
    return cs_text_keep(story->arena, &text);
}

const char *cs_consequences_list(const struct cs_story *story, const struct cs_record *record)
{
    bool is_action = record->kind == CS_KIND_FAULT || record->kind == CS_KIND_REPAIR;
    if (!is_action || record->from != nullptr ||
        !(cs_is_part(record->subject, CS_PT_DOMAIN) || cs_is_part(record->subject, CS_PT_SWITCH))) {
        return nullptr;
    }
    struct parts parts = no_parts(story);
    enum cs_part_id type = cs_part_of(record->subject);
    const struct cs_records later = cs_records_until(
        cs_records_after(cs_records_of(story, record->kind), record), record->t_us);
    bool has_network = false; /* it stands for its links */
    for (size_t i = 0; i < later.count; i++) {
        if (!cs_is_part(later.list[i]->from, type) || cs_origin(story, later.list[i]) != record) {
            continue;
        }
        if (cs_is_part(record->subject, CS_PT_DOMAIN)) {
            add_part(&parts, later.list[i]->subject);
        } else if (!has_network) {
            struct cs_text told_action = {0};
            has_network = cs_is_part(later.list[i]->subject, CS_PT_NETWORK);
            cs_action_words(story, later.list[i], &told_action);
            cs_few_names_add(&parts.names[OTHERS], cs_text_keep(story->arena, &told_action));
        }
    }
    const char *text = parts_text(&parts);
    return text[0] == '\0' ? nullptr : text;
}

const char *cs_domain_content(const struct cs_story *story, const char *domain, cs_time at)
{
    struct parts parts = no_parts(story);
    for (size_t i = 0; i < story->n_told; i++) {
        const char *id = story->told[i].id;
        if (!cs_is_part(id, CS_PT_DOMAIN) && !cs_is_part(id, CS_PT_HOST) &&
            cs_same_text(cs_domain_at(story, id, at), domain)) {
            add_part(&parts, id);
        }
    }
    return parts_text(&parts);
}

/* ---- Facts ---- */

static void add_fact(struct cs_design_facts *facts, enum cs_fixed_text label, const char *text)
{
    if (text != nullptr && text[0] != '\0') {
        facts->list[facts->count++] = (struct cs_design_fact){label, text};
    }
}

static const char *set_text(const struct cs_story *story, const char *id, const char *property)
{
    const struct cs_record *set = id == nullptr ? nullptr : cs_story_set(story, id, property, 0);
    return set == nullptr ? nullptr : set->to;
}

/* The names of the entities of a type, in `container` unless that is NULL. */
static const char *names_of(const struct cs_story *story, enum cs_part_id type,
                            const char *container)
{
    struct cs_few_names names = {0};
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_is_part(told->id, type) &&
            (container == nullptr || cs_same_text(told->container, container))) {
            cs_few_names_add(&names, told->name);
        }
    }
    return cs_few_names_text(story, &names, ", ");
}

const char *cs_stated_text(const struct cs_story *story, const char *id, const char *property)
{
    const char *text = set_text(story, id, property);
    return text != nullptr && cs_same_text(cs_story_set(story, id, property, 0)->rule, "assumed")
               ? FILLED(story, CS_T_VALUE_ASSUMED, {"value", text})
               : text;
}

const char *cs_sql_server_text(const struct cs_story *story, const char *instance)
{
    const struct cs_record *set = cs_story_set(story, instance, "Edition", 0);
    const char *edition = cs_stated_text(story, instance, "Edition");
    /* One "(assumed)" at the end stands for both. */
    const char *version = set != nullptr && cs_same_text(set->rule, "assumed")
                              ? set_text(story, instance, "Version")
                              : cs_stated_text(story, instance, "Version");
    return cs_arena_printf(story->arena, "%s%s%s", version == nullptr ? "" : version,
                           version != nullptr && edition != nullptr ? " " : "",
                           edition == nullptr ? "" : edition);
}

/* "N1, N2, storage Array in Hall; FOREC1 in Shop 1" */
static const char *assumed_places_text(const struct cs_story *story)
{
    struct cs_few_names places = {0};
    struct cs_map *seen = cs_map_new(story->arena, 0);
    for (size_t i = 0; i < story->n_told; i++) {
        const char *place = set_text(story, story->told[i].id, "FaultDomain");
        if (place == nullptr || cs_map_get(seen, place, strlen(place), 0) != 0) {
            continue;
        }
        cs_map_put(seen, place, 1);
        if (places.count >= CS_FEW_NAMES) {
            cs_few_names_add(&places, place);
            continue;
        }
        struct parts parts = no_parts(story);
        for (size_t k = i; k < story->n_told; k++) {
            if (cs_same_text(set_text(story, story->told[k].id, "FaultDomain"), place)) {
                add_part(&parts, story->told[k].id);
            }
        }
        cs_few_names_add(&places, FILLED(story, CS_T_FACT_ASSUMED_IN, {"names", parts_text(&parts)},
                                         {"place", place}));
    }
    return cs_few_names_text(story, &places, "; ");
}

static const char *hypervisor_text(const struct cs_story *story)
{
    const struct cs_told *told = cs_first_of_type(story, CS_PT_HYPERVISOR);
    const char *product = told == nullptr ? nullptr : cs_stated_text(story, told->id, "Product");
    if (product == nullptr) {
        return nullptr;
    }
    const struct cs_record *restarts = cs_story_set(story, told->id, "HighAvailability", 0);
    return FILLED(story,
                  restarts != nullptr && restarts->value != 0 ? CS_T_FACT_HA : CS_T_FACT_NO_HA,
                  {"product", product});
}

static const char *mirror_text(const struct cs_story *story)
{
    if (cs_first_of_type(story, CS_PT_ARRAY) == nullptr) {
        return nullptr;
    }
    bool has_witness = cs_first_of_type(story, CS_PT_MIRROR_WITNESS) != nullptr;
    return FILLED(story, has_witness ? CS_T_FACT_MIRROR_WITNESS : CS_T_FACT_MIRROR_ALONE,
                  {"names", names_of(story, CS_PT_ARRAY, nullptr)});
}

static const char *switches_text(const struct cs_story *story)
{
    struct cs_few_names networks = {0};
    bool any = cs_first_of_type(story, CS_PT_SWITCH) != nullptr;
    for (size_t i = 0; any && i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        const char *names = cs_is_part(told->id, CS_PT_NETWORK)
                                ? names_of(story, CS_PT_SWITCH, told->id)
                                : "";
        if (names[0] != '\0') {
            cs_few_names_add(&networks, FILLED(story, CS_T_FACT_SWITCHES_OF, {"names", names},
                                               {"network", told->name}));
        }
    }
    return cs_few_names_text(story, &networks, "; ");
}

/* The cold standbys. A single one is no pool. */
static const char *pool_text(const struct cs_story *story)
{
    size_t standbys = cs_count_components(story, "Failover Recording Server");
    for (const struct cs_record *hot = nullptr;
         standbys > 0 &&
         (hot = cs_next_link(story, hot, nullptr, "hot-standby-of", nullptr)) != nullptr;) {
        standbys--;
    }
    if (standbys < 2) {
        return nullptr;
    }
    const struct cs_assignments *assignments = cs_assignments_find(story);
    struct cs_few_names covered = {0};
    size_t recorders = 0;
    for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
        if (strcmp(it->type, "component") == 0 &&
            cs_is_component(story, it->id, "Recording Server")) {
            recorders++;
            if (!cs_is_hot(assignments, it) && cs_has_standby(assignments, it)) {
                cs_few_names_add(&covered, covered.count < CS_FEW_NAMES
                                               ? cs_machine_name_of(story, it->id)
                                               : it->name);
            }
        }
    }
    return FILLED(story,
                  covered.count == recorders ? CS_T_FACT_POOL_OF
                  : covered.count == 0       ? CS_T_FACT_POOL_UNUSED
                                             : CS_T_FACT_POOL_SOME,
                  {"standbys", cs_count_text(story, standbys)},
                  {"recorders", cs_count_text(story, recorders)},
                  {"covered", cs_count_text(story, covered.count)},
                  {"names", cs_few_names_text(story, &covered, ", ")});
}

/* "FOREC1 for REC1, FOREC2 for REC2" */
static const char *hot_standbys_text(const struct cs_story *story)
{
    struct cs_few_names pairs = {0};
    const struct cs_record *link = nullptr;
    while ((link = cs_next_link(story, link, nullptr, "hot-standby-of", nullptr)) != nullptr) {
        cs_few_names_add(&pairs, pairs.count >= CS_FEW_NAMES
                                     ? link->subject
                                     : FILLED(story, CS_T_FACT_HOT_FOR,
                                              {"name", cs_machine_name_of(story, link->subject)},
                                              {"other", cs_machine_name_of(story, link->object)}));
    }
    return cs_few_names_text(story, &pairs, ", ");
}

/* "Group A (FOREC2, FOREC4) for 3 recording servers" */
static const char *group_text(const struct cs_story *story, const char *group)
{
    struct cs_few_names servers = {0};
    for (size_t i = 0; i < CS_FEW_NAMES; i++) {
        servers.shown[i] = "?"; /* a damaged trace may skip a position */
    }
    size_t users = 0;
    for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
        const struct cs_record *position = cs_story_set(story, it->id, "Position", 0);
        if (position != nullptr && cs_same_text(set_text(story, it->id, "FailoverGroup"), group)) {
            servers.count++;
            if (position->value >= 0 && position->value < CS_FEW_NAMES) {
                servers.shown[position->value] = cs_machine_name_of(story, it->id);
            }
        }
        users += cs_same_text(set_text(story, it->id, "PrimaryFailoverGroup"), group) ||
                 cs_same_text(set_text(story, it->id, "SecondaryFailoverGroup"), group);
    }
    const char *names = cs_few_names_text(story, &servers, ", ");
    return FILLED(story, CS_T_FACT_GROUP_FOR,
                  {"name", cs_same_text(names, group) ? group
                                                      : FILLED(story, CS_T_ARCHITECTURES_WITH,
                                                               {"text", group}, {"detail", names})},
                  {"count", cs_count_text(story, users)});
}

static const char *groups_text(const struct cs_story *story)
{
    struct cs_few_names groups = {0};
    bool any = cs_story_set(story, story->cluster, "FailoverGroups", 0) != nullptr;
    for (const struct cs_told *it = story->told; any && it < story->told + story->n_told; it++) {
        const struct cs_record *position = cs_story_set(story, it->id, "Position", 0);
        const char *group = set_text(story, it->id, "FailoverGroup");
        if (position != nullptr && position->value == 0 && group != nullptr) {
            cs_few_names_add(&groups,
                             groups.count < CS_FEW_NAMES ? group_text(story, group) : group);
        }
    }
    return cs_few_names_text(story, &groups, "; ");
}

struct cs_design_facts cs_infrastructure_facts(const struct cs_story *story)
{
    struct cs_design_facts facts = {.count = 0};
    const struct cs_record *cameras = cs_next_link(story, nullptr, story->cluster, "cameras-on",
                                                   nullptr);
    const char *action = set_text(story, cs_monitoring_id(story), "Action");
    add_fact(&facts, CS_T_FACT_ASSUMED_PLACES, assumed_places_text(story));
    add_fact(&facts, CS_T_FACT_PREFERRED_SITE, set_text(story, story->cluster, "PreferredSite"));
    add_fact(&facts, CS_T_FACT_HYPERVISOR, hypervisor_text(story));
    add_fact(&facts, CS_T_FACT_MIRROR, mirror_text(story));
    add_fact(&facts, CS_T_FACT_SWITCHES, switches_text(story));
    add_fact(&facts, CS_T_FACT_CAMERAS,
             cameras == nullptr ? nullptr : cs_story_name(cameras->object));
    add_fact(&facts, CS_T_FACT_CAMERA_COUNT, cs_cameras_fact(story));
    add_fact(&facts, CS_T_FACT_POOL, pool_text(story));
    add_fact(&facts, CS_T_FACT_HOT, hot_standbys_text(story));
    add_fact(&facts, CS_T_FACT_GROUPS, groups_text(story));
    if (action != nullptr) {
        add_fact(
            &facts, CS_T_FACT_MONITORING,
            story->language->texts[strcmp(action, "Alert") == 0 ? CS_T_FACT_MONITORING_ALERTS
                                                                : CS_T_FACT_MONITORING_RESTARTS]);
    }
    return facts;
}

static enum cs_fixed_text effect_of(const struct cs_story *story, const struct cs_record *record)
{
    static const struct {
        enum cs_verb_id verb;
        enum cs_fixed_text text;
    } texts[] = {{CS_V_POWER_ON, CS_T_EFFECT_POWER_BACK},
                 {CS_V_FAIL_STORAGE, CS_T_EFFECT_STORAGE_LOST},
                 {CS_V_PULL_CABLE, CS_T_EFFECT_LINK_LOST},
                 {CS_V_PLUG_CABLE, CS_T_EFFECT_LINK_BACK}};
    switch (cs_reaction_of(story, record)) {
    case CS_REACTION_VM_RESTART:
        return CS_T_EFFECT_RESTART;
    case CS_REACTION_TAKEOVER:
        return CS_T_EFFECT_TAKEOVER;
    case CS_REACTION_ALONE:
        return CS_T_EFFECT_ALONE;
    case CS_REACTION_MONITORING:
        return CS_T_EFFECT_MONITOR_ENDS;
    case CS_REACTION_OPERATOR:
        return CS_T_EFFECT_OPERATOR_ENDS;
    case CS_REACTION_DATASTORE:
        return cs_is_verb(record->what, CS_V_FREEZE) ? CS_T_EFFECT_STALLS
               : cs_is_verb(record->what, CS_V_THAW) ? CS_T_EFFECT_RESUMES
               : record->kind == CS_KIND_FAULT       ? CS_T_EFFECT_DATASTORE_LOST
                                                     : CS_T_EFFECT_DATASTORE_BACK;
    case CS_REACTION_NONE:
        break;
    }
    for (size_t i = 0; cs_is_consequence(record) && i < CS_LEN(texts); i++) {
        if (cs_is_verb(record->what, texts[i].verb)) {
            return texts[i].text;
        }
    }
    return CS_FIXED_TEXTS;
}

const char *cs_consequence_text(const struct cs_story *story, const struct cs_record *record,
                                bool *begins_with_name)
{
    const struct cs_record *switched = cs_switch_by(story, record);
    if (switched != nullptr && cs_same_text(switched->from, "Stale")) {
        return CS_FILLED(story->arena, story->language, CS_T_EFFECT_STALE_SWITCH,
                         {"what", cs_story_name(switched->subject)});
    }
    enum cs_fixed_text text = effect_of(story, record);
    if (text == CS_FIXED_TEXTS) {
        return nullptr;
    }
    if (begins_with_name != nullptr) {
        *begins_with_name = story->language->texts[text][0] == '{';
    }
    const char *host = cs_domain_at(story, record->subject, record->t_us);
    const char *program = cs_is_part(record->subject, CS_PT_INSTANCE)
                              ? story->language->texts[CS_T_SQL_SERVER]
                          : text == CS_T_EFFECT_ALONE ? cs_story_name(record->from)
                                                      : cs_story_name(record->subject);
    return CS_FILLED(
        story->arena, story->language, text, {"what", program},
        {"host", host == nullptr ? story->language->texts[CS_T_ANOTHER] : cs_story_name(host)});
}
