/* Tells the architecture of a design, and takes it through the steps of sketch.h. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/folders.h"
#include "scenarios/src/reader/save.h"
#include "study/advice/finders.h"
#include "study/advice/trials.h"
#include "study/architectures/build/sketch.h"

const struct cs_architecture_type cs_architecture_types[CS_ARCHITECTURES] = {
#define ARCHITECTURE(name, id, documented)                                                         \
    {CS_ARCHITECTURE_##name,                                                                       \
     id,                                                                                           \
     documented,                                                                                   \
     CS_T_ARCHITECTURE_##name,                                                                     \
     CS_T_ARCHITECTURE_##name##_NAME,                                                              \
     CS_T_ARCHITECTURE_##name##_IS,                                                                \
     CS_T_ARCHITECTURE_##name##_VENDOR},
#include "vocabulary/architectures.def"
};

enum cs_architecture_id cs_architecture_of(const struct cs_design *design)
{
    if (cs_first_component(design, CS_C_MANAGEMENT_SERVER) == CS_NONE || !design->sql.present ||
        design->n_networks == 0) {
        return CS_ARCHITECTURES;
    }
    int computer = cs_management_computer(design);
    if (computer == CS_NONE) {
        return design->sql.n_groups > 0 ? CS_ARCHITECTURE_GROUP : CS_ARCHITECTURE_CLUSTER;
    }
    int domain = cs_machine_domain(design, design->n_nodes + computer);
    bool is_restarted = design->infrastructure.hypervisor.restarts &&
                        cs_domain_around(design, domain, CS_DOMAIN_HOST) != CS_NONE;
    return design->pair.present ? CS_ARCHITECTURE_PAIR
           : is_restarted       ? CS_ARCHITECTURE_VIRTUAL
                                : CS_ARCHITECTURE_SINGLE;
}

/* ---- The sketch ---- */

void cs_sketch_note(struct cs_sketch *sketch, enum cs_fixed_text text, const char *name)
{
    const char *note = CS_FILLED(sketch->edit->arena, cs_advice_language(), text, {"name", name});
    if (sketch->notes.length == 0 || strstr(sketch->notes.bytes, note) == nullptr) {
        cs_text_printf(&sketch->notes, "%s%s", sketch->notes.length == 0 ? "" : " ", note);
    }
}

/* Frees the text. */
static void load(struct cs_arena *arena, struct cs_built_architecture *built, struct cs_text *text)
{
    struct cs_architecture *architecture = &built->architecture;
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    architecture->design = cs_text_keep(arena, text);
    built->source = cs_source_of_bytes(
        arena, cs_arena_printf(arena, "%s.json", architecture->type->id), CS_SOURCE_DESIGN,
        architecture->design, strlen(architecture->design), nullptr);
    built->design = cs_source_design(arena, built->source, CS_NO_CHANGES, &diags);
    if (built->design == nullptr) {
        architecture->misfit = CS_FILLED(arena, cs_advice_language(), CS_T_ARCHITECTURES_INVALID,
                                         {"value", diags.kept[0].message});
    }
}

struct cs_built_architecture cs_sketch_load(const struct cs_sketch *sketch)
{
    struct cs_built_architecture built = {
        .architecture.type = &cs_architecture_types[sketch->architecture]};
    struct cs_text text = {0};
    cs_tree_save(sketch->edit->root, nullptr, &text);
    load(sketch->edit->arena, &built, &text);
    return built;
}

bool cs_has_optional_nodes(const struct cs_design *design)
{
    bool has = design->n_nodes > 2 && !design->wishes.is_owned &&
               cs_is_clustered(cs_architecture_of(design));
    for (int i = 0; has && i < design->n_groups; i++) {
        has = !cs_is_other_role(design, i);
    }
    return has;
}

/* Between two clusters only SQL Server changes, unless it shares its role with XProtect. Optional
 * nodes are left to the search. */
static bool keeps_cluster(const struct cs_design *design, enum cs_architecture_id architecture)
{
    bool keeps = cs_is_clustered(cs_architecture_of(design)) && cs_is_clustered(architecture) &&
                 design->n_nodes > 1 && !cs_has_optional_nodes(design);
    for (int i = 0; keeps && i < design->n_components; i++) {
        int resource = design->components[i].resource;
        keeps = resource == CS_NONE ||
                !cs_is_role_of_sql(design, design->resources[resource].group);
    }
    return keeps;
}

static void replace_servers(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    cs_sketch_place_servers(sketch);
    cs_sketch_release_sql(sketch);
    if (!sketch->keeps_cluster) {
        cs_sketch_release_manager(sketch);
    }
    cs_sketch_add_servers(sketch);
    cs_sketch_remove_unused(sketch);
    if (edit->added_place != nullptr) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_THIRD_PLACE, edit->added_place);
    }
    cs_sketch_carry_durations(sketch);
    cs_sketch_keep_failures(sketch);
}

static void convert(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    const struct cs_language *language = cs_advice_language();
    cs_edit_set(edit, edit->root, "'Title':'','Description':''"); /* they reserve no name */
    cs_edit_remove(edit->root, "Imported");
    cs_edit_remove(cs_json_member(edit->root, "Assessment"), "Try");
    replace_servers(sketch);
    cs_edit_set(edit, edit->root, "'Title':$,'Description':$",
                language->texts[cs_architecture_types[sketch->architecture].title],
                CS_FILLED(edit->arena, language, CS_T_ARCHITECTURES_DESCRIPTION,
                          {"name", cs_file_name(edit->from->file)}));
}

struct cs_built_architecture cs_architecture_cluster_sql(struct cs_edit *edit)
{
    CS_ASSERT(cs_is_lone_sql_server(edit->from) && edit->from->n_networks > 0);
    struct cs_sketch sketch = {edit, CS_ARCHITECTURE_SINGLE, CS_ARCHITECTURE_CLUSTER, false, {0}};
    replace_servers(&sketch);
    struct cs_built_architecture built = cs_sketch_load(&sketch);
    built.architecture.notes = sketch.notes.length == 0 ? nullptr
                                                        : cs_text_keep(edit->arena, &sketch.notes);
    return built;
}

/* Why the sketch can't have a target of the original; NULL: it can have all. */
static const char *lost_target(const struct cs_sketch *sketch)
{
    for (int i = 0; i < sketch->edit->from->n_targets; i++) {
        const char *subject = sketch->edit->from->targets[i].subject;
        const char *name = strchr(subject, '/') + 1;
        if (cs_client_of(subject) == CS_CLIENT_EXTERNAL_LOG_IN &&
            cs_json_member(cs_json_member(sketch->edit->root, "XProtect"), "ExternalProvider") ==
                nullptr) {
            return CS_FILLED(sketch->edit->arena, cs_advice_language(),
                             CS_T_ARCHITECTURES_CLUSTER_TARGET, {"name", name});
        }
        if (cs_is_part(subject, CS_PT_GROUP) &&
            cs_edit_named(sketch->edit->root, "Groups", name) == nullptr) {
            return CS_FILLED(sketch->edit->arena, cs_advice_language(),
                             CS_T_ARCHITECTURES_ROLE_TARGET, {"name", name});
        }
    }
    return nullptr;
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
                           cs_slot_of(design, i, CS_NONE).name, where == nullptr ? "" : " ",
                           where == nullptr ? "" : where);
        }
    }
    return cs_text_keep(arena, &text);
}

static struct cs_built_architecture build(struct cs_arena *arena, const struct cs_source *source,
                                          enum cs_architecture_id id, bool keeps_nodes)
{
    const struct cs_design *design = cs_source_design(arena, source, CS_NO_CHANGES, nullptr);
    CS_ASSERT(design != nullptr && cs_architecture_of(design) != CS_ARCHITECTURES);
    struct cs_built_architecture built = {
        .architecture = {.type = &cs_architecture_types[id], .is_present = true},
        .source = source,
        .design = design};
    if (id == cs_architecture_of(design) &&
        (keeps_nodes || !(cs_has_optional_nodes(design) || cs_lacks_hosts(design)))) {
        struct cs_text text = {0};
        cs_design_save(source, CS_NO_CHANGES, nullptr, &text);
        built.architecture.design = cs_text_keep(arena, &text);
    } else {
        struct cs_edit edit;
        struct cs_sketch sketch = {
            &edit, cs_architecture_of(design), id, keeps_cluster(design, id), {0}};
        cs_edit_open(&edit, arena, source, CS_NO_CHANGES, design);
        convert(&sketch);
        built = cs_sketch_load(&sketch);
        const char *lost = lost_target(&sketch);
        built.architecture.misfit = lost != nullptr ? lost : built.architecture.misfit;
        built.architecture.notes = sketch.notes.length == 0 ? nullptr
                                                            : cs_text_keep(arena, &sketch.notes);
        cs_edit_close(&edit);
    }
    built.architecture.servers = built.design == nullptr ? nullptr
                                                         : list_servers(arena, built.design);
    return built;
}

struct cs_built_architecture cs_architecture_build(struct cs_arena *arena,
                                                   const struct cs_source *source,
                                                   enum cs_architecture_id id)
{
    return build(arena, source, id, true);
}

struct cs_built_architecture cs_architecture_rebuild(struct cs_arena *arena,
                                                     const struct cs_source *source,
                                                     enum cs_architecture_id id)
{
    return build(arena, source, id, false);
}

struct cs_changes cs_optional_parts(struct cs_arena *arena, const struct cs_design *design)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, 4);
    size_t count = 0;
    if (design->n_controllers > 1) {
        list[count++] = (struct cs_change){"Storage.Controllers", "null"};
    }
    if (mirror->present && mirror->arrays[0].domain == mirror->arrays[1].domain) {
        const int place = mirror->arrays[0].domain;
        list[count++] = (struct cs_change){"Storage.Mirror", "null"};
        if (place != CS_NONE) {
            list[count++] = (struct cs_change){
                "Storage.FaultDomain",
                cs_as_json(arena, design->infrastructure.domains[place].name)};
        }
    }
    if (design->infrastructure.hypervisor.restarts &&
        cs_architecture_of(design) != CS_ARCHITECTURE_VIRTUAL) {
        list[count++] = (struct cs_change){"Hypervisor.HighAvailability", "false"};
    }
    return (struct cs_changes){list, design->wishes.is_owned ? 0 : count};
}

bool cs_any_architecture_uses(struct cs_arena *arena, const struct cs_source *source,
                              const char *name)
{
    bool uses = false;
    for (enum cs_architecture_id id = 0; !uses && id < CS_ARCHITECTURES; id++) {
        const struct cs_built_architecture built = cs_architecture_build(arena, source, id);
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        uses = built.architecture.misfit == nullptr &&
               strstr(built.architecture.design, cs_arena_printf(arena, "\"%s\":", name)) !=
                   nullptr &&
               cs_source_design(arena, built.source, CS_NO_CHANGES, &diags) != nullptr;
        for (size_t i = 0; i < diags.n_warnings && i < CS_DIAGS_KEPT; i++) {
            uses = uses && !cs_same_text(diags.warnings[i].unused, name);
        }
    }
    return uses;
}

void cs_architecture_change(struct cs_arena *arena, struct cs_built_architecture *built,
                            struct cs_changes changes)
{
    struct cs_text text = {0};
    cs_design_save(built->source, changes, nullptr, &text);
    load(arena, built, &text);
    CS_ASSERT(built->design != nullptr);
    built->architecture.servers = list_servers(arena, built->design);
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
    return nullptr;
}

void cs_architecture_review(struct cs_arena *arena, struct cs_built_architecture *built,
                            const struct cs_review *original)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_review *own = cs_source_review(scratch, built->source, CS_NO_CHANGES, nullptr);
    const struct cs_finding *error = cs_new_error(original, own);
    built->architecture.n_errors = own->of[CS_SEVERITY_ERROR];
    built->architecture.error = built->architecture.n_errors == 0
                                    ? nullptr
                                    : cs_arena_strdup(arena, own->sorted[0]->found);
    built->architecture.warning = cs_arena_strdup(arena, new_warning(original, own));
    if (error != nullptr && !built->architecture.is_present) {
        built->architecture.misfit = CS_FILLED(
            arena, cs_advice_language(), CS_T_ARCHITECTURES_REQUIRES,
            {"name", cs_checks[error->check].id}, {"value", error->found});
    }
    cs_arena_free(scratch);
}
