/* A converted design keeps the user's "Failures", but for entries that name a part which it lacks.
 */
#include <string.h>

#include "language/english/architectures.h"
#include "study/architectures/build/sketch.h"

/* ---- Names that hold in every architecture ---- */

/* Copies the members of an entry, which may be NULL, into the one of this name. */
static void merge(struct cs_sketch *sketch, cJSON *all, const char *name, const cJSON *entry,
                  bool overwrites)
{
    cJSON *own = entry == nullptr ? nullptr : cs_edit_object(sketch->edit, all, name);
    for (const cJSON *it = entry == nullptr ? nullptr : entry->child; it != nullptr;
         it = it->next) {
        if (overwrites || cs_json_member(own, it->string) == nullptr) {
            cs_edit_copy(sketch->edit, own, it->string, it);
        }
    }
}

static bool strikes_first_server(const struct cs_sketch *sketch, const struct cs_action_spec *step)
{
    int first = sketch->edit->slots[0].machine;
    return step->domain != CS_NONE ? step->domain == cs_machine_domain(sketch->edit->from, first)
                                   : first == (step->computer == CS_NONE
                                                   ? step->node
                                                   : sketch->edit->from->n_nodes + step->computer);
}

/* Removes a time that the process didn't take from its entry. */
static void remove_default(cJSON *entry, const char *key, const struct cs_duration *time)
{
    const cJSON *source = cs_json_member(cs_json_member(entry, key), "source");
    if (source != nullptr && strcmp(cs_text_at(source), time->source) != 0) {
        cs_edit_remove(entry, key);
    }
}

/* What is given for the original's own server or service also applies to its counterparts: the
 * HostFailure of a virtual server is the ServerHardware of two nodes. */
static void generalize(struct cs_sketch *sketch, cJSON *all, const struct cs_hazard *hazard)
{
    const struct cs_hazard_kind *kind = &cs_hazard_kinds[hazard->kind];
    const char *general = cs_hazard_kinds[kind->general].name;
    const char *service = cs_hazard_service(sketch->edit->from, hazard);
    const char *name = service == nullptr
                           ? general
                           : cs_arena_printf(sketch->edit->arena, "%s of %s", general, service);
    if (kind->general != hazard->kind &&
        (service != nullptr ||
         (hazard->steps->component == CS_NONE && strikes_first_server(sketch, hazard->steps)))) {
        merge(sketch, all, name, cs_json_member(all, kind->name), service == nullptr);
    }
    cJSON *entry = hazard->entry == nullptr ? nullptr : cs_json_member(all, hazard->entry);
    if (entry == nullptr || kind->of == CS_PT_ENGINE) {
        return;
    }
    cs_edit_remove(entry, "Do Undo");
    remove_default(entry, "Every", &hazard->every);
    remove_default(entry, "Repair", &hazard->repair);
    if (service != nullptr && strcmp(name, hazard->entry) != 0) {
        merge(sketch, all, name, entry, true);
        cs_edit_copy(sketch->edit, all, hazard->entry, nullptr);
    }
}

static void set_time(struct cs_sketch *sketch, cJSON *entry, const char *key,
                     const struct cs_duration *time)
{
    struct cs_text text = {0};
    cs_text_dist(&text, &time->dist);
    cs_edit_set(sketch->edit, entry,
                cs_arena_printf(sketch->edit->arena,
                                "'%s':{'value':$,'provenance':$,'source':'the original design'}",
                                key),
                text.bytes, cs_provenance_name(time->provenance));
    cs_text_free(&text);
}

/* What is given only for other computers, such as the ComputerHardware of a cluster's recording
 * servers, spares a central server that becomes one. `plain` is the sketch without "Failures". */
static void spare_servers(struct cs_sketch *sketch, cJSON *all, const struct cs_design *plain,
                          const struct cs_hazard *own)
{
    const int general = cs_hazard_kinds[own->kind].general;
    if (own->steps->component != CS_NONE || !strikes_first_server(sketch, own->steps)) {
        return;
    }
    for (const struct cs_hazard *it = plain->hazards; it < plain->hazards + plain->n_hazards;
         it++) {
        if (it->kind != own->kind && cs_hazard_kinds[it->kind].general == general &&
            cs_json_member(all, cs_hazard_kinds[it->kind].name) != nullptr &&
            it->steps->computer != CS_NONE &&
            cs_is_central_machine(plain, plain->n_nodes + it->steps->computer)) {
            cJSON *entry = cs_edit_object(sketch->edit, all, it->name);
            cs_sketch_note(sketch, CS_T_ARCHITECTURES_SPARED, cs_hazard_kinds[it->kind].name);
            if (own->never) {
                cs_edit_set(sketch->edit, entry, "'Every':'never'");
                continue;
            }
            set_time(sketch, entry, "Every", &own->every);
            if (it->n_repairs > 0) {
                set_time(sketch, entry, "Repair", &own->repair);
            }
        }
    }
}

/* ---- Entries that stay ---- */

/* The steps name a server as the node or computer that it is now. Those on a server that the
 * architecture doesn't have are dropped. */
static void follow_servers(struct cs_sketch *sketch, cJSON *steps, const struct cs_action_spec *was)
{
    for (cJSON *step = steps == nullptr ? nullptr : steps->child, *next; step != nullptr;
         step = next, was++) {
        int machine = was->computer != CS_NONE ? sketch->edit->from->n_nodes + was->computer
                                               : was->node;
        next = step->next;
        if (sketch->keeps_cluster || !cs_is_central_machine(sketch->edit->from, machine)) {
            continue;
        }
        int slot = machine == sketch->edit->slots[1].machine;
        if (machine != sketch->edit->slots[slot].machine ||
            (slot == 1 && sketch->architecture < CS_ARCHITECTURE_PAIR)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(steps, step));
            continue;
        }
        cs_edit_remove(step, "computer node");
        cs_edit_set(sketch->edit, step,
                    cs_is_clustered(sketch->architecture) ? "'node':$" : "'computer':$",
                    sketch->edit->slots[slot].name);
    }
}

static bool fits(const struct cs_design *design, const char *entry)
{
    const struct cs_hazard_name name = cs_hazard_name_read(entry);
    bool does = name.part == nullptr;
    for (int i = 0; !does && i < design->n_hazards; i++) {
        does = cs_hazard_match(design, &design->hazards[i], name) != CS_MATCH_NONE;
    }
    return does;
}

/* Whether the user has described a failure of the servers that has no counterpart in `plain`. Those
 * of other parts disappear with the part. */
static bool lacks_kind(const struct cs_design *plain, const cJSON *all, const struct cs_hazard *own)
{
    const struct cs_hazard_kind *kind = &cs_hazard_kinds[own->kind];
    bool lacks = !own->never && cs_json_member(all, kind->name) != nullptr &&
                 (kind->of == CS_PT_NODE || cs_hazard_is_pause(own));
    for (const struct cs_hazard *it = plain->hazards;
         lacks && it < plain->hazards + plain->n_hazards; it++) {
        lacks = it->kind == CS_NONE || cs_hazard_kinds[it->kind].general != kind->general;
    }
    return lacks;
}

void cs_sketch_keep_failures(struct cs_sketch *sketch)
{
    const struct cs_design *from = sketch->edit->from;
    if (cs_json_member(sketch->edit->root, "Failures") == nullptr) {
        return;
    }
    cJSON *all = cs_json_copy(sketch->edit->json, cs_json_member(sketch->edit->root, "Failures"));
    cs_edit_remove(sketch->edit->root, "Failures");
    const struct cs_design *plain = cs_sketch_load(sketch).design;
    if (plain == nullptr) {
        return;
    }
    for (const struct cs_hazard *it = from->hazards; it < from->hazards + from->n_hazards; it++) {
        if (it->kind != CS_NONE) {
            if (lacks_kind(plain, all, it)) {
                cs_sketch_note(sketch, CS_T_ARCHITECTURES_KIND_LEFT,
                               cs_hazard_kinds[it->kind].name);
            }
            generalize(sketch, all, it);
            spare_servers(sketch, all, plain, it);
        } else {
            cJSON *own = cs_json_member(all, it->entry);
            follow_servers(sketch, cs_json_member(own, "Do"), it->steps);
            follow_servers(sketch, cs_json_member(own, "Undo"), it->steps + it->n_strikes);
        }
    }
    const bool only_named = cJSON_IsFalse(cs_json_member(all, "Defaults"));
    cJSON *kept = cs_edit_object(sketch->edit, sketch->edit->root, "Failures");
    for (const cJSON *it = all->child; it != nullptr; it = it->next) {
        if (cJSON_IsObject(it) && it->child == nullptr && !only_named) {
            continue;
        }
        cs_edit_copy(sketch->edit, kept, it->string, it);
        if (cs_json_member(it, "Do") != nullptr ? cs_sketch_load(sketch).design == nullptr
                                                : !fits(plain, it->string)) {
            cs_edit_copy(sketch->edit, kept, it->string, nullptr);
            cs_sketch_note(sketch, CS_T_ARCHITECTURES_FAILURE_LEFT, it->string);
        }
    }
    cs_edit_remove(sketch->edit->root, kept->child == nullptr ? "Failures" : "");
}
