/* Rewrites "Failures" for a converted design. The same failure has another name in each
 * architecture: a crash of SQL Server is a ServiceCrash or an InstanceCrash, and a server fails as
 * ServerHardware, ComputerHardware or HostFailure. Each gets the times of its counterpart. */
#include <string.h>

#include "models/actions/hazards.h"
#include "models/sql/data_places.h"
#include "models/sql/hosting.h"
#include "scenarios/reader/design/server_failures.h"
#include "study/architectures/sketch.h"

/* ---- Counterparts ---- */

enum { OF_SERVER = -2, OF_SQL = -3 };

/* What a failure is in every architecture. */
struct identity {
    int kind; /* as in a cluster; CS_NONE: it isn't of a part that architectures replace */
    int part; /* a component, OF_SERVER or OF_SQL */
    const char *machine; /* or host, that it strikes; NULL: any */
};

static int common_kind(const struct cs_hazard *hazard)
{
    static const int synonyms[][2] = {{CS_HZ_COMPUTER_HARDWARE, CS_HZ_SERVER_HARDWARE},
                                      {CS_HZ_HOST_FAILURE, CS_HZ_SERVER_HARDWARE},
                                      {CS_HZ_COMPONENT_CRASH, CS_HZ_SERVICE_CRASH},
                                      {CS_HZ_INSTANCE_CRASH, CS_HZ_SERVICE_CRASH},
                                      {CS_HZ_INSTANCE_HANG, CS_HZ_SERVICE_HANG},
                                      {CS_HZ_REPLICA_DISK_FAILURE, CS_HZ_DISK_FAILURE},
                                      {CS_HZ_UPDATES, CS_HZ_COMPUTER_UPDATES}};
    const char *title = cs_hazard_kind_title(hazard);
    int kind = CS_NONE;
    for (int i = 0; i < CS_HAZARD_KINDS; i++) {
        kind = title == cs_hazard_kinds[i].title ? i : kind;
    }
    for (size_t i = 0; i < CS_LEN(synonyms); i++) {
        kind = kind == synonyms[i][0] ? synonyms[i][1] : kind;
    }
    bool is_hang = hazard->n_strikes == 1 && (hazard->steps->verb == CS_V_HANG_SERVICE ||
                                              hazard->steps->verb == CS_V_HANG_COMPONENT);
    return is_hang ? CS_HZ_SERVICE_HANG : kind;
}

const char *cs_common_failure_title(const struct cs_hazard *hazard)
{
    int kind = common_kind(hazard);
    return kind == CS_NONE ? hazard->name : cs_hazard_kinds[kind].title;
}

/* The component or OF_SQL; CS_NONE for any other service. */
static int software_of(const struct cs_design *design, const struct cs_action_spec *step)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (i == step->component || (step->resource != CS_NONE && it->resource == step->resource)) {
            return cs_moves_with_manager(design, it) ? i : CS_NONE;
        }
    }
    return step->resource == CS_NONE || cs_sql_runs_as(design, step->resource) ||
                   cs_availability_group_as(design, step->resource) != CS_NONE
               ? OF_SQL
               : CS_NONE;
}

static int machine_of(const struct cs_design *design, const struct cs_action_spec *step)
{
    return step->computer != CS_NONE ? design->n_nodes + step->computer : step->node;
}

static bool strikes_server(const struct cs_design *design, const struct cs_action_spec *step)
{
    enum { CLIENTS = 3 };
    if (step->disk != CS_NONE) {
        return design->sql.n_databases > 0 && step->disk == design->sql.databases->disk;
    }
    if (step->network != CS_NONE &&
        design->networks[step->network].props[CS_P_ROLE].value != CLIENTS) {
        return false;
    }
    bool does = cs_is_central_machine(design, machine_of(design, step));
    for (int i = 0; step->domain != CS_NONE && i < design->n_nodes + design->n_computers; i++) {
        does = does || cs_way_of(design) == CS_WAY_VIRTUAL ||
               (cs_is_central_machine(design, i) && cs_machine_domain(design, i) == step->domain);
    }
    return does;
}

static struct identity identity_of(const struct cs_design *design, const struct cs_hazard *hazard)
{
    const struct cs_action_spec *step = hazard->steps;
    int machine = machine_of(design, step);
    struct identity it = {common_kind(hazard), CS_NONE,
                          machine == CS_NONE ? hazard->target
                                             : cs_sketch_machine_name(design, machine)};
    switch (it.kind) {
    case CS_HZ_SERVICE_CRASH:
    case CS_HZ_SERVICE_HANG:
    case CS_HZ_BAD_UPDATE:
        it.part = software_of(design, step);
        break;
    case CS_HZ_SERVER_HARDWARE:
    case CS_HZ_SYSTEM_CRASH:
    case CS_HZ_MISTAKEN_RESTART:
    case CS_HZ_INTERFACE_FAILURE:
    case CS_HZ_DISK_FAILURE:
    case CS_HZ_COMPUTER_UPDATES:
        it.part = strikes_server(design, step) ? OF_SERVER : CS_NONE;
        break;
    default:
        break;
    }
    bool is_idle = design->lacks_cluster && step->node != CS_NONE;
    it.kind = it.part == CS_NONE || is_idle ? CS_NONE : it.kind;
    return it;
}

/* In the original: that of the same machine, else the first; NULL. */
static const struct cs_hazard *counterpart(const struct cs_sketch *sketch, struct identity wanted)
{
    const struct cs_hazard *first = NULL;
    for (int i = 0; wanted.kind != CS_NONE && i < sketch->from->n_hazards; i++) {
        const struct cs_hazard *it = &sketch->from->hazards[i];
        const struct identity own = identity_of(sketch->from, it);
        if (own.kind != wanted.kind || own.part != wanted.part) {
            continue;
        }
        if (cs_same_text(own.machine, wanted.machine)) {
            return it;
        }
        first = first == NULL ? it : first;
    }
    return first;
}

static const struct cs_hazard *named(const struct cs_design *design, const char *name)
{
    for (int i = 0; i < design->n_hazards; i++) {
        if (strcmp(design->hazards[i].name, name) == 0) {
            return &design->hazards[i];
        }
    }
    return NULL;
}

/* ---- Their times ---- */

static cJSON *open_member(struct cs_sketch *sketch, cJSON *object, const char *key)
{
    if (!cJSON_IsObject(cs_json_member(object, key))) {
        cs_sketch_put(sketch, object, key, cs_sketch_value(sketch, "{}"));
    }
    return cs_json_member(object, key);
}

static cJSON *open_entry(struct cs_sketch *sketch, const char *name)
{
    return open_member(sketch, open_member(sketch, sketch->root, "Failures"), name);
}

/* What the original says of the failure or its kind; NULL. */
static const cJSON *said(const struct cs_sketch *sketch, const struct cs_hazard *hazard,
                         const char *key)
{
    const cJSON *all = cs_json_member(sketch->given, "Failures");
    const cJSON *own = cs_json_member(cs_json_member(all, hazard->name), key);
    const int kinds[] = {hazard->kind, cs_inherited_kind(sketch->given, sketch->from, hazard)};
    for (size_t i = 0; own == NULL && i < CS_LEN(kinds) && kinds[i] != CS_NONE; i++) {
        own = cs_json_member(cs_json_member(all, cs_hazard_kinds[kinds[i]].name), key);
    }
    return own;
}

static bool is_same_time(const struct cs_duration *one, const struct cs_duration *other)
{
    return one->dist.family == other->dist.family && one->provenance == other->provenance &&
           cs_dist_mean(&one->dist) == cs_dist_mean(&other->dist);
}

static void put_time(struct cs_sketch *sketch, cJSON *entry, const char *key,
                     const struct cs_duration *time, const cJSON *given)
{
    cJSON *value = cs_sketch_duration(sketch, time);
    cs_sketch_put(sketch, entry, key, value);
    cs_sketch_copy(sketch, value, "between", cs_json_member(given, "between"));
}

static void carry_times(struct cs_sketch *sketch, const struct cs_hazard *to,
                        const struct cs_hazard *from)
{
    static const char *const others[] = {"On", "At", "Doubt", "Crew"};
    if (from->never) {
        if (!to->never) {
            cs_sketch_text(sketch, open_entry(sketch, to->name), "Every", "never");
        }
        return;
    }
    if (to->never || !is_same_time(&to->every, &from->every)) {
        put_time(sketch, open_entry(sketch, to->name), "Every", &from->every,
                 said(sketch, from, "Every"));
    }
    /* Who restarts a crashed process, and how fast, is a part of the architecture. */
    bool is_repaired = to->n_repairs > 0 && from->n_repairs > 0 &&
                       common_kind(to) != CS_HZ_SYSTEM_CRASH &&
                       (common_kind(to) != CS_HZ_SERVICE_CRASH || to->kind == from->kind);
    if (is_repaired && !is_same_time(&to->repair, &from->repair)) {
        put_time(sketch, open_entry(sketch, to->name), "Repair", &from->repair,
                 said(sketch, from, "Repair"));
    }
    for (size_t i = 0; i < CS_LEN(others) - !is_repaired; i++) {
        if (said(sketch, from, others[i]) != NULL) {
            cs_sketch_copy(sketch, open_entry(sketch, to->name), others[i],
                           said(sketch, from, others[i]));
        }
    }
}

/* Nobody patches both servers of a pair at once. */
static void stagger(struct cs_sketch *sketch, const struct cs_hazard *to, cs_time first)
{
    enum { HOURS_APART = 2 };
    int minutes = (int)((first + HOURS_APART * CS_HOUR) % CS_DAY / CS_MINUTE);
    cs_sketch_text(sketch, open_entry(sketch, to->name), "At",
                   cs_arena_printf(sketch->arena, "%02d:%02d", minutes / 60, minutes % 60));
}

static bool lacks_defaults(const struct cs_sketch *sketch)
{
    return cJSON_IsFalse(cs_json_member(cs_json_member(sketch->given, "Failures"), "Defaults"));
}

/* Whether the failure is of a volume that two arrays hold, or of a teamed link. */
static bool is_redundant(const struct cs_design *design, const struct cs_hazard *hazard)
{
    int kind = common_kind(hazard);
    if (kind == CS_HZ_INTERFACE_FAILURE) {
        return hazard->steps->network != CS_NONE &&
               cs_network_switches(design, hazard->steps->network, NULL) > 1;
    }
    int machine = machine_of(design, hazard->steps);
    return kind == CS_HZ_DISK_FAILURE && design->infrastructure.mirror.present &&
           (machine == CS_NONE || cs_machine_place(design, machine).type == CS_PLACE_STORAGE);
}

/* A mirror protects the volume of a virtual server as it does a cluster's disk. */
static void mirror_volumes(struct cs_sketch *sketch, const struct cs_design *design)
{
    for (const struct cs_hazard *it = design->hazards; it < design->hazards + design->n_hazards;
         it++) {
        if (it->kind == CS_NONE && identity_of(design, it).kind == CS_HZ_DISK_FAILURE &&
            is_redundant(design, it) && it->every.provenance == CS_PROV_ASSUMED) {
            cs_sketch_text(sketch, open_entry(sketch, it->name), "Every", "never");
        }
    }
}

static void carry_counterparts(struct cs_sketch *sketch, const struct cs_design *design)
{
    for (const struct cs_hazard *it = design->hazards; it < design->hazards + design->n_hazards;
         it++) {
        const struct cs_hazard *from = counterpart(sketch, identity_of(design, it));
        if (from != NULL && is_redundant(design, it) == is_redundant(sketch->from, from) &&
            (!is_redundant(design, it) || from->every.provenance != CS_PROV_ASSUMED)) {
            carry_times(sketch, it, from);
            if (it->kind == CS_HZ_COMPUTER_UPDATES && !from->never && from->time_of_day >= 0 &&
                cs_pair_node_on(design, it->steps->computer) == CS_SECONDARY) {
                stagger(sketch, it, from->time_of_day);
            }
        } else if (lacks_defaults(sketch) && !it->never && named(sketch->from, it->name) == NULL &&
                   (said(sketch, it, "Every") == NULL || identity_of(design, it).kind != CS_NONE)) {
            cs_sketch_text(sketch, open_entry(sketch, it->name), "Every", "never");
        }
    }
}

/* ---- The user's own failures ---- */

/* Whether the step acts on a service, which it then names as the converted `design` runs it. */
static bool translate_service(struct cs_sketch *sketch, const struct cs_design *design, cJSON *step,
                              const struct cs_action_spec *was)
{
    enum { OF_RESOURCE, OF_COMPONENT };
    static const enum cs_verb_id verbs[][2] = {{CS_V_KILL_SERVICE, CS_V_KILL_COMPONENT},
                                               {CS_V_HANG_SERVICE, CS_V_HANG_COMPONENT},
                                               {CS_V_REPAIR_SERVICE, CS_V_REPAIR_COMPONENT},
                                               {CS_V_START_CLUSTER_RESOURCE, CS_V_START_SERVICE}};
    size_t row = 0;
    while (row < CS_LEN(verbs) && verbs[row][0] != was->verb && verbs[row][1] != was->verb) {
        row++;
    }
    int part = software_of(sketch->from, was);
    if (row == CS_LEN(verbs) || part == CS_NONE) {
        return false;
    }
    int resource = part != OF_SQL             ? design->components[part].resource
                   : design->sql.n_groups > 0 ? design->sql.groups->resource
                                              : cs_sql_resource(design);
    if (resource == CS_NONE && cs_is_clustered(sketch->way)) {
        return false;
    }
    bool is_component = resource == CS_NONE && part != OF_SQL;
    cs_sketch_remove(step, "resource component computer node");
    cs_sketch_text(sketch, step, "do",
                   cs_verbs[verbs[row][is_component ? OF_COMPONENT : OF_RESOURCE]].name);
    cs_sketch_text(sketch, step, "component", is_component ? design->components[part].name : NULL);
    cs_sketch_text(sketch, step, resource == CS_NONE ? "computer" : "resource",
                   resource == CS_NONE ? sketch->slots[0].name : design->resources[resource].name);
    return true;
}

/* A step on a server that the architecture doesn't have is dropped. */
static void translate_steps(struct cs_sketch *sketch, const struct cs_design *design, cJSON *list,
                            const struct cs_action_spec *was)
{
    for (cJSON *step = list == NULL ? NULL : list->child, *next; step != NULL; step = next, was++) {
        int machine = machine_of(sketch->from, was);
        next = step->next;
        if (translate_service(sketch, design, step, was) || sketch->keeps_cluster ||
            !cs_is_central_machine(sketch->from, machine)) {
            continue;
        }
        int slot = machine == sketch->slots[1].machine;
        if (machine != sketch->slots[slot].machine || (slot == 1 && sketch->way < CS_WAY_PAIR)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(list, step));
            continue;
        }
        cs_sketch_remove(step, "computer node");
        cs_sketch_text(sketch, step, cs_is_clustered(sketch->way) ? "node" : "computer",
                       sketch->slots[slot].name);
    }
}

/* A cluster restarts each service that has ended. Elsewhere, the repair has to. */
static void add_restarts(struct cs_sketch *sketch, cJSON *entry)
{
    const struct cs_hazard_kind *crash = &cs_hazard_kinds[CS_HZ_COMPONENT_CRASH];
    for (const cJSON *it = cs_sketch_first(entry, "Do"); it != NULL; it = it->next) {
        const char *verb = cs_text_at(cs_json_member(it, "do"));
        bool is_sql = cs_is_verb(verb, CS_V_KILL_SERVICE);
        if ((!is_sql && !cs_is_verb(verb, CS_V_KILL_COMPONENT)) ||
            !cs_sketch_mentions(it, sketch->slots[0].name)) {
            continue;
        }
        cJSON *restart = cs_sketch_value(
            sketch, "{'do':$,'computer':$}",
            cs_verbs[is_sql ? CS_V_REPAIR_SERVICE : CS_V_START_SERVICE].name,
            sketch->slots[0].name);
        cs_sketch_copy(sketch, cs_sketch_append(sketch, entry, "Undo", restart), "component",
                       cs_json_member(it, "component"));
        if (cs_json_member(entry, "Repair") == NULL) {
            put_time(sketch, entry, "Repair",
                     &(struct cs_duration){crash->takes, CS_PROV_ASSUMED, crash->source}, NULL);
        }
    }
}

/* Whether one of the converted design's failures stands for this one of the original. */
static bool is_replaced(const struct cs_sketch *sketch, const struct cs_hazard *hazard)
{
    return counterpart(sketch, identity_of(sketch->from, hazard)) == hazard;
}

static void carry_entry(struct cs_sketch *sketch, const struct cs_design *design,
                        const cJSON *given)
{
    const char *name = given->string;
    const struct cs_hazard *was = named(sketch->from, name);
    bool is_own = cs_json_member(given, "Do") != NULL;
    if (was == NULL || is_replaced(sketch, was) || (!is_own && named(design, name) == NULL)) {
        return;
    }
    cJSON *entry = open_entry(sketch, name);
    for (const cJSON *it = given->child; it != NULL; it = it->next) {
        cs_sketch_copy(sketch, entry, it->string, it);
    }
    if (is_own) {
        translate_steps(sketch, design, cs_json_member(entry, "Do"), was->steps);
        translate_steps(sketch, design, cs_json_member(entry, "Undo"), was->steps + was->n_strikes);
    }
    if (is_own && !cs_is_clustered(sketch->way) && sketch->present >= CS_WAY_PAIR) {
        add_restarts(sketch, entry);
    }
    if (is_own && cs_sketch_load(sketch).design == NULL) {
        cs_sketch_put(sketch, cs_json_member(sketch->root, "Failures"), name, NULL);
        cs_sketch_note(sketch, CS_T_WAYS_FAILURE_LEFT, name);
    }
}

/* ---- All of them ---- */

/* What the reader doesn't supply in this architecture, but does in a pair. */
static void add_missing(struct cs_sketch *sketch, const struct cs_design *design)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "{");
    for (int k = 0; sketch->way != CS_WAY_PAIR && k < design->n_computers; k++) {
        const struct cs_computer *computer = &design->computers[k];
        const char *names[CS_COMPONENT_TYPES] = {0};
        for (int i = 0; i < design->n_components; i++) {
            if (design->components[i].computer == k) {
                names[design->components[i].type] = design->components[i].name;
            }
        }
        cs_put_service_failures(&text, computer->name, names);
        if (cs_sql_runs_on(design, k)) {
            cs_put_sql_server_failures(&text, computer->name);
        }
        if (cs_is_central_machine(design, design->n_nodes + k)) {
            bool has_one_link = computer->network != CS_NONE &&
                                cs_network_switches(design, computer->network, NULL) < 2;
            cs_put_machine_failures(&text, computer->name);
            cs_put_further_failures(&text, computer->name,
                                    has_one_link ? design->networks[computer->network].name : NULL,
                                    cs_sql_runs_on(design, k), names);
        }
    }
    cs_text_puts(&text, "}");
    const cJSON *all = cs_json_read(sketch->json, "", text.bytes, text.length, 1, NULL);
    cs_text_free(&text);
    for (const cJSON *it = all == NULL ? NULL : all->child; it != NULL; it = it->next) {
        cJSON *own = open_member(sketch, sketch->root, "Failures");
        if (named(design, it->string) == NULL && !cs_defines_failure(own, it)) {
            cs_sketch_copy(sketch, own, it->string, it);
        }
    }
}

static void keep_kinds(struct cs_sketch *sketch)
{
    const cJSON *given = cs_json_member(sketch->given, "Failures");
    cs_sketch_remove(sketch->root, "Failures");
    for (int kind = 0; kind < CS_HAZARD_KINDS; kind++) {
        const cJSON *entry = cs_json_member(given, cs_hazard_kinds[kind].name);
        if (entry != NULL) {
            cs_sketch_copy(sketch, open_member(sketch, sketch->root, "Failures"), entry->string,
                           entry);
        }
    }
}

void cs_sketch_carry_failures(struct cs_sketch *sketch)
{
    if (sketch->keeps_parts) {
        if (!lacks_defaults(sketch)) {
            add_missing(sketch, sketch->from);
            mirror_volumes(sketch, sketch->from);
        }
        return;
    }
    keep_kinds(sketch);
    const struct cs_design *design = cs_sketch_load(sketch).design;
    if (design != NULL) {
        add_missing(sketch, design);
        design = cs_sketch_load(sketch).design;
    }
    if (design == NULL) {
        return;
    }
    mirror_volumes(sketch, design);
    carry_counterparts(sketch, design);
    for (const cJSON *it = cs_sketch_first(sketch->given, "Failures"); it != NULL; it = it->next) {
        carry_entry(sketch, design, it);
    }
}
