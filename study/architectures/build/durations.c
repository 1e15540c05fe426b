/* Gives the servers and processes of a converted design the durations of the original's. */
#include <string.h>

#include "language/english/architectures.h"
#include "models/sql/hosting.h"
#include "study/advice/finders.h"
#include "study/architectures/build/sketch.h"

/* The same duration of a process in a cluster and in a pair. */
static const struct process_time {
    bool is_sql;
    enum cs_timing_id of_resource, of_pair;
} process_times[] = {{true, CS_T_ONLINE_TIME, CS_T_MIRRORED_SQL_START},
                     {true, CS_T_OFFLINE_TIME, CS_T_MIRRORED_SQL_STOP},
                     {false, CS_T_ONLINE_TIME, CS_T_MIRRORED_SERVICE_START},
                     {false, CS_T_OFFLINE_TIME, CS_T_MIRRORED_SERVICE_STOP}};

/* NULL: the original has no such duration. */
static const struct cs_duration *original(const struct cs_sketch *sketch,
                                          const struct process_time *time)
{
    const struct cs_design *design = sketch->edit->from;
    int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    int resource = time->is_sql         ? cs_sql_resource(design)
                   : manager == CS_NONE ? CS_NONE
                                        : design->components[manager].resource;
    return resource != CS_NONE ? &design->resources[resource].timings[time->of_resource]
           : sketch->present == CS_ARCHITECTURE_PAIR ? &design->pair.timings[time->of_pair]
                                                     : nullptr;
}

/* Unless it is the default. */
static void put(struct cs_sketch *sketch, cJSON *object, enum cs_timing_id timing,
                const struct cs_duration *duration, const struct cs_dist *usual)
{
    bool is_usual = duration->provenance == CS_PROV_ASSUMED &&
                    cs_dist_mean(&duration->dist) == cs_dist_mean(usual);
    const char *name = cs_timings[timing].name;
    if (is_usual) {
        cs_edit_remove(object, name);
        return;
    }
    struct cs_text text = {0};
    cs_text_dist(&text, &duration->dist);
    /* The source of a given value is its line in the original. */
    cs_edit_set(
        sketch->edit, object,
        cs_arena_printf(sketch->edit->arena, "'%s':{'value':$,'provenance':$,'source':$}", name),
        text.bytes, cs_provenance_name(duration->provenance),
        duration->provenance == CS_PROV_GIVEN ? "the original design" : duration->source);
    cs_text_free(&text);
}

static void carry_process(struct cs_sketch *sketch, const struct process_time *time)
{
    const struct cs_duration *given = original(sketch, time);
    const struct cs_dist *usual = &cs_timings[time->of_pair].fallback;
    if (given == nullptr) {
        return;
    }
    if (sketch->architecture == CS_ARCHITECTURE_PAIR) {
        put(sketch, cs_json_member(sketch->edit->root, CS_PAIR_MEMBER), time->of_pair, given,
            usual);
    }
    for (cJSON *role = cs_edit_first(sketch->edit->root, "Groups"); role != nullptr;
         role = role->next) {
        for (cJSON *it = cs_edit_first(role, "Resources"); it != nullptr; it = it->next) {
            if (strcmp(cs_text_at(cs_json_member(it, "ResourceType")),
                       time->is_sql ? "SQL Server" : "Generic Service") == 0) {
                put(sketch, it, time->of_resource, given, usual);
            }
        }
    }
}

/* A single server starts its processes with Windows. So its boot takes as much longer as their
 * starts do in the original. */
static struct cs_duration with_starts(const struct cs_sketch *sketch, struct cs_duration boot)
{
    cs_time more = 0;
    for (const struct process_time *it = process_times; it < process_times + CS_LEN(process_times);
         it++) {
        const struct cs_duration *given = original(sketch, it);
        if (given != nullptr && it->of_resource == CS_T_ONLINE_TIME &&
            given->provenance != CS_PROV_ASSUMED) {
            more += cs_dist_mean(&given->dist) - cs_dist_mean(&cs_timings[it->of_pair].fallback);
        }
    }
    if (sketch->architecture < CS_ARCHITECTURE_PAIR && more > 0) {
        const bool is_triangular = boot.dist.family == CS_DIST_TRIANGULAR;
        boot.dist = is_triangular ? (struct cs_dist){.family = CS_DIST_TRIANGULAR,
                                                     .a = boot.dist.a + more,
                                                     .b = boot.dist.b + more,
                                                     .c = boot.dist.c + more}
                                  : (struct cs_dist){.family = CS_DIST_CONSTANT,
                                                     .a = cs_dist_mean(&boot.dist) + more};
        boot.provenance = CS_PROV_GIVEN;
    }
    return boot;
}

static void carry_server(struct cs_sketch *sketch, const struct cs_slot *slot)
{
    const struct cs_design *design = sketch->edit->from;
    int machine = slot->machine != CS_NONE ? slot->machine : sketch->edit->slots[0].machine;
    bool was_node = machine < design->n_nodes;
    const struct cs_duration *given = was_node
                                          ? design->nodes[machine].timings
                                          : design->computers[machine - design->n_nodes].timings;
    cJSON *server = cs_edit_named(sketch->edit->root,
                                  cs_is_clustered(sketch->architecture) ? "Nodes" : "Computers",
                                  slot->name);
    const struct cs_duration boot = with_starts(sketch,
                                                given[was_node ? CS_T_BOOT : CS_T_COMPUTER_BOOT]);
    put(sketch, server, CS_T_BOOT, &boot, &cs_timings[CS_T_BOOT].fallback);
    put(sketch, server, CS_T_SHUTDOWN, &given[was_node ? CS_T_SHUTDOWN : CS_T_COMPUTER_DOWN],
        &cs_timings[CS_T_SHUTDOWN].fallback);
}

/* Only a cluster's resources can fail to start, and a new role has none of the former settings. */
static void note_failed_starts(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    for (const struct cs_resource *it = design->resources;
         it < design->resources + design->n_resources; it++) {
        const cJSON *role = cs_edit_named(sketch->edit->root, "Groups",
                                          design->groups[it->group].name);
        if (it->props[CS_P_START_FAILS].value > 0 &&
            cs_json_member(cs_edit_named(role, "Resources", it->name),
                           cs_props[CS_P_START_FAILS].name) == nullptr) {
            cs_sketch_note(sketch, CS_T_ARCHITECTURES_START_FAILS, it->name);
        }
    }
}

void cs_sketch_carry_durations(struct cs_sketch *sketch)
{
    note_failed_starts(sketch);
    if (sketch->keeps_cluster) {
        return;
    }
    carry_server(sketch, &sketch->edit->slots[0]);
    if (sketch->architecture != CS_ARCHITECTURE_SINGLE &&
        sketch->architecture != CS_ARCHITECTURE_VIRTUAL) {
        carry_server(sketch, &sketch->edit->slots[1]);
        for (size_t i = 0; i < CS_LEN(process_times); i++) {
            carry_process(sketch, &process_times[i]);
        }
    }
}
