/* Tells the architecture of a design, and takes it through the steps of sketch.h. */
#include <string.h>

#include "campaign/split_brain.h"
#include "models/sql/hosting.h"
#include "reports/language/folders.h"
#include "scenarios/reader/save.h"
#include "study/advice/finders.h"
#include "study/advice/trials.h"
#include "study/architectures/sketch.h"

const struct cs_way_type cs_way_types[CS_WAYS] = {
#define WAY(name, id, documented)                                                                  \
    {CS_WAY_##name,                                                                                \
     id,                                                                                           \
     documented,                                                                                   \
     CS_T_WAY_##name,                                                                              \
     CS_T_WAY_##name##_NAME,                                                                       \
     CS_T_WAY_##name##_IS,                                                                         \
     CS_T_WAY_##name##_VENDOR,                                                                     \
     CS_T_WAY_##name##_SOURCE,                                                                     \
     CS_T_WAY_##name##_MEASURE},
#include "vocabulary/architectures.def"
};

enum cs_way_id cs_way_of(const struct cs_design *design)
{
    if (cs_first_component(design, CS_C_MANAGEMENT_SERVER) == CS_NONE || !design->sql.present ||
        design->n_networks == 0) {
        return CS_WAYS;
    }
    int computer = cs_management_computer(design);
    if (computer == CS_NONE) {
        return design->sql.n_groups > 0 ? CS_WAY_GROUP : CS_WAY_CLUSTER;
    }
    int domain = cs_machine_domain(design, design->n_nodes + computer);
    bool is_restarted = design->infrastructure.hypervisor.restarts &&
                        cs_domain_around(design, domain, CS_DOMAIN_HOST) != CS_NONE;
    return design->pair.present ? CS_WAY_PAIR : is_restarted ? CS_WAY_VIRTUAL : CS_WAY_SINGLE;
}

/* Between two clusters only SQL Server changes, unless it shares its role with XProtect. */
static bool keeps_cluster(const struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    bool keeps = cs_is_clustered(sketch->present) && cs_is_clustered(sketch->way) &&
                 design->n_nodes > 1;
    for (int i = 0; keeps && i < design->n_components; i++) {
        int resource = design->components[i].resource;
        keeps = resource == CS_NONE ||
                !cs_is_role_of_sql(design, design->resources[resource].group);
    }
    return keeps;
}

static void convert(struct cs_sketch *sketch)
{
    const struct cs_language *language = cs_advice_language();
    const char *file = cs_file_name(sketch->from->file);
    cs_sketch_text(sketch, sketch->root, "Title", language->texts[cs_way_types[sketch->way].title]);
    cs_sketch_text(sketch, sketch->root, "Description",
                   CS_FILLED(sketch->arena, language, CS_T_WAYS_DESCRIPTION, {"name", file}));
    cs_sketch_remove(sketch->root, "Imported");
    cs_sketch_remove(cs_json_member(sketch->root, "Assessment"), "Try");
    cs_sketch_release_sql(sketch);
    if (!sketch->keeps_cluster) {
        cs_sketch_replace_servers(sketch);
    }
    if (cs_is_clustered(sketch->way)) {
        cs_sketch_cluster_sql(sketch);
    }
    cs_sketch_remove_unused(sketch);
}

/* The other ways take SQL Server from a computer of its own, so the present one must too. */
static bool moves_sql(const struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    int computer = cs_sql_computer(design);
    return computer != CS_NONE && computer != cs_management_computer(design) &&
           !cs_pair_has_sql(design) && (sketch->keeps_cluster || !cs_is_clustered(sketch->way));
}

static void move_sql(struct cs_sketch *sketch)
{
    cs_sketch_release_sql(sketch);
    if (cs_is_clustered(sketch->way)) {
        cs_sketch_cluster_sql(sketch);
    } else {
        cs_sketch_text(sketch, cs_json_member(sketch->root, "SqlServer"), "Computer",
                       sketch->from->computers[cs_management_computer(sketch->from)].name);
    }
}

/* Why the sketch can't have a target of the original; NULL: it can have all. */
static const char *lost_target(const struct cs_sketch *sketch)
{
    for (int i = 0; i < sketch->from->n_targets; i++) {
        const char *subject = sketch->from->targets[i].subject;
        const char *name = strchr(subject, '/') + 1;
        if (cs_client_of(subject) == CS_CLIENT_EXTERNAL_LOG_IN &&
            cs_json_member(cs_json_member(sketch->root, "XProtect"), "ExternalProvider") == NULL &&
            sketch->way != sketch->present) {
            return CS_FILLED(sketch->arena, cs_advice_language(), CS_T_WAYS_CLUSTER_TARGET,
                             {"name", name});
        }
        if (cs_is_part(subject, CS_PT_GROUP) && sketch->way != sketch->present &&
            cs_sketch_named(sketch->root, "Groups", name) == NULL) {
            return CS_FILLED(sketch->arena, cs_advice_language(), CS_T_WAYS_ROLE_TARGET,
                             {"name", name});
        }
    }
    return NULL;
}

static const char *list_servers(struct cs_arena *arena, const struct cs_design *design)
{
    const struct cs_evidence evidence = {.arena = arena,
                                         .scenario = &(struct cs_scenario){.design = design}};
    struct cs_text text = {0};
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        if (cs_is_central_machine(design, i)) {
            const char *where = cs_where(&evidence, cs_machine_domain(design, i));
            cs_text_printf(&text, "%s%s%s%s", text.length == 0 ? "" : ", ",
                           cs_sketch_machine_name(design, i), where == NULL ? "" : " ",
                           where == NULL ? "" : where);
        }
    }
    return cs_text_keep(arena, &text);
}

static struct cs_built_way build(struct cs_arena *arena, const struct cs_source *source,
                                 enum cs_way_id id, bool may_move_sql)
{
    const struct cs_json_saved *tree = cs_source_tree(arena, source, CS_NO_CHANGES);
    struct cs_sketch sketch = {.arena = arena, .json = cs_json_new(arena), .way = id};
    sketch.from = cs_source_design(arena, source, CS_NO_CHANGES, NULL);
    CS_ASSERT(tree != NULL && sketch.from != NULL && cs_way_of(sketch.from) != CS_WAYS);
    sketch.given = cs_json_restore(sketch.json, tree, "");
    sketch.root = cs_json_restore(sketch.json, tree, "");
    sketch.present = cs_way_of(sketch.from);
    sketch.keeps_cluster = keeps_cluster(&sketch);
    cs_sketch_free_names(&sketch);
    cs_sketch_find_slots(&sketch);
    if (id != sketch.present) {
        convert(&sketch);
    } else if (may_move_sql && moves_sql(&sketch)) {
        move_sql(&sketch);
    } else {
        sketch.keeps_parts = true;
    }
    if (id == CS_WAY_PAIR && cs_limits_split_loss(sketch.from)) {
        cs_sketch_put(&sketch, cs_json_member(sketch.root, CS_PAIR_MEMBER),
                      cs_props[CS_P_SECOND_HEARTBEAT].name, cs_sketch_value(&sketch, "1"));
    }
    if (cs_is_clustered(id) && sketch.from->n_nodes > 2 &&
        (id == sketch.present || sketch.keeps_cluster)) {
        cs_sketch_note(&sketch, CS_T_WAYS_FURTHER_NODES, "");
    }
    if (!sketch.keeps_parts) {
        cs_sketch_carry_durations(&sketch);
        cs_sketch_keep_failures(&sketch);
    }
    struct cs_built_way built = cs_sketch_load(&sketch);
    const char *lost = lost_target(&sketch);
    built.way.misfit = lost != NULL ? lost : built.way.misfit;
    built.way.servers = built.design == NULL ? NULL : list_servers(arena, built.design);
    built.way.notes = sketch.notes.length == 0 ? NULL : cs_text_keep(arena, &sketch.notes);
    cs_text_free(&sketch.taken);
    cs_json_free(sketch.json);
    return built;
}

struct cs_built_way cs_way_build(struct cs_arena *arena, const struct cs_source *source,
                                 enum cs_way_id id)
{
    const struct cs_built_way built = build(arena, source, id, true);
    return built.way.is_present && built.way.misfit != NULL ? build(arena, source, id, false)
                                                            : built;
}

struct cs_built_way cs_way_as_designed(struct cs_arena *arena, const struct cs_source *source,
                                       enum cs_way_id id)
{
    return build(arena, source, id, false);
}

bool cs_any_way_uses(struct cs_arena *arena, const struct cs_source *source, const char *name)
{
    bool uses = false;
    for (enum cs_way_id id = 0; !uses && id < CS_WAYS; id++) {
        const struct cs_built_way built = cs_way_build(arena, source, id);
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        uses = built.way.misfit == NULL &&
               strstr(built.way.design, cs_arena_printf(arena, "\"%s\":", name)) != NULL &&
               cs_source_design(arena, built.source, CS_NO_CHANGES, &diags) != NULL;
        for (size_t i = 0; i < diags.n_warnings && i < CS_DIAGS_KEPT; i++) {
            uses = uses && !cs_same_text(diags.warnings[i].unused, name);
        }
    }
    return uses;
}

void cs_way_change(struct cs_arena *arena, struct cs_built_way *built, struct cs_changes changes)
{
    struct cs_text text = {0};
    cs_design_save(built->source, changes, NULL, &text);
    cs_way_load(arena, built, &text);
    CS_ASSERT(built->design != NULL);
}

/* The first warning of a kind that the original lacks; NULL. */
static const char *new_warning(const struct cs_review *original, const struct cs_review *own)
{
    for (size_t i = 0; i < own->of[CS_SEVERITY_WARNING]; i++) {
        const struct cs_finding *it = own->sorted[own->of[CS_SEVERITY_ERROR] + i];
        bool is_new = true;
        for (size_t k = 0; k < original->of[CS_SEVERITY_WARNING]; k++) {
            is_new &= original->sorted[original->of[CS_SEVERITY_ERROR] + k]->check != it->check;
        }
        if (is_new) {
            return it->found;
        }
    }
    return NULL;
}

void cs_way_review(struct cs_arena *arena, struct cs_built_way *built,
                   const struct cs_review *original)
{
    const struct cs_review *own = cs_source_review(arena, built->source, CS_NO_CHANGES, NULL);
    const struct cs_finding *error = cs_new_error(original, own);
    built->way.n_errors = own->of[CS_SEVERITY_ERROR];
    built->way.error = built->way.n_errors == 0 ? NULL : own->sorted[0]->found;
    built->way.warning = new_warning(original, own);
    if (error != NULL && !built->way.is_present) {
        built->way.misfit = CS_FILLED(arena, cs_advice_language(), CS_T_WAYS_REQUIRES,
                                      {"name", cs_checks[error->check].id},
                                      {"value", error->found});
    }
}
