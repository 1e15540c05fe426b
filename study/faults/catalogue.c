/* Makes one list from the faults of all parts and the failure processes, and links the two. */
#include "study/faults/catalogue.h"

#include <string.h>

#include "models/actions/hazards.h"
#include "models/actions/imitations.h"
#include "models/sql/data_places.h"
#include "models/sql/database.h"
#include "study/faults/configurator.h"
#include "study/faults/left_out.h"
#include "study/faults/names.h"

struct maker {
    struct cs_arena *arena;
    const struct cs_design *design;
    struct cs_catalogue *catalogue;
    struct cs_failure **by_name; /* a hash table with open addressing, at most half full */
    size_t slots;                /* a power of two */
};

/* ---- The list ---- */

/* The place in the table that has the failure of this name, or else the free one for it. */
static struct cs_failure **slot_of(const struct maker *m, const char *name)
{
    uint32_t hash = 2166136261U; /* FNV-1a, without the bit that tells the case of a letter */
    for (const char *c = name; *c != '\0'; c++) {
        hash = (hash ^ ((unsigned char)*c | 0x20U)) * 16777619U;
    }
    size_t at = hash & (m->slots - 1);
    while (m->by_name[at] != nullptr && !cs_same_name(m->by_name[at]->fault.name, name)) {
        at = (at + 1) & (m->slots - 1);
    }
    return &m->by_name[at];
}

/* Adds the failure, unless there is one of its name: several services use one account. */
static void add(const struct maker *m, struct cs_failure failure)
{
    struct cs_catalogue *catalogue = m->catalogue;
    struct cs_failure **slot = slot_of(m, failure.fault.name);
    if (*slot != nullptr) {
        return;
    }
    *slot = &catalogue->list[catalogue->count++];
    **slot = failure;
    catalogue->n_failures += !failure.planned;
    size_t steps = failure.fault.n_steps > failure.repair.n_steps ? failure.fault.n_steps
                                                                  : failure.repair.n_steps;
    catalogue->most_steps = steps > catalogue->most_steps ? steps : catalogue->most_steps;
}

static const char *spelling(const struct maker *m, const struct cs_action_spec *action)
{
    return cs_fault_spelling(m->arena, m->design, action);
}

/* ---- The faults of parts ---- */

static struct cs_operation operation_of(const struct maker *m, const struct cs_action_spec *action)
{
    return action->verb == CS_VERBS ? (struct cs_operation){0}
                                    : (struct cs_operation){spelling(m, action), action, 1};
}

static void add_part(const struct maker *m, const struct cs_design_part *part)
{
    for (size_t i = 0; i < part->n_faults; i++) {
        const struct cs_fault *fault = &part->faults[i];
        add(m, (struct cs_failure){.fault = operation_of(m, &fault->action),
                                   .repair = operation_of(m, &fault->repair),
                                   .kind = fault->type->title,
                                   .part = part,
                                   .planned = cs_fault_is_planned(fault),
                                   .type = fault});
    }
}

/* ---- The failures of several steps ---- */

static const char *capitalized(const struct maker *m, const char *text)
{
    char *copy = cs_arena_printf(m->arena, "%s", text);
    copy[0] = (char)(copy[0] >= 'a' && copy[0] <= 'z' ? copy[0] - 'a' + 'A' : copy[0]);
    return copy;
}

/* The one part that has all steps of the process among its faults; NULL. */
static const struct cs_design_part *part_of(const struct maker *m, const struct cs_hazard *hazard)
{
    const struct cs_design_part *part = nullptr;
    for (int i = 0; i < hazard->n_strikes; i++) {
        const struct cs_failure *same = *slot_of(m, spelling(m, &hazard->steps[i]));
        if (same == nullptr || same->part == nullptr || (i > 0 && same->part != part)) {
            return nullptr;
        }
        part = same->part;
    }
    return part;
}

/* The failure that does what the process does; it has no rate yet. */
static struct cs_failure failure_of(const struct maker *m, const struct cs_hazard *hazard,
                                    const char *name, const char *repair)
{
    struct cs_failure failure = {.fault = {name, hazard->steps, (size_t)hazard->n_strikes},
                                 .kind = capitalized(m, cs_hazard_kind_title(hazard)),
                                 .part = part_of(m, hazard)};
    if (hazard->n_repairs > 0) {
        failure.repair = (struct cs_operation){repair, hazard->steps + hazard->n_strikes,
                                               (size_t)hazard->n_repairs};
    }
    return failure;
}

/* The power failure of what is in no site of the design. */
static bool is_of_all_machines(const struct cs_hazard *hazard)
{
    return hazard->kind == CS_HZ_SITE_POWER && hazard->target == nullptr;
}

/* Whether it is a failure of a server's own volume, or a faulty update outside the cluster, which
 * no part lists. */
static bool has_no_fault(const struct cs_hazard *hazard)
{
    return cs_hazard_damages_own_volume(hazard) ||
           ((hazard->kind == CS_HZ_VOLUME || hazard->kind == CS_HZ_BAD_UPDATE) &&
            cs_hazard_is_outside(hazard));
}

/* What --fault calls a default process. */
static const char *name_of(const struct maker *m, const struct cs_hazard *hazard)
{
    const char *kind = cs_hazard_kinds[hazard->kind].name;
    if (has_no_fault(hazard)) {
        return hazard->name;
    }
    if (hazard->kind == CS_HZ_BAD_UPDATE || hazard->kind == CS_HZ_MACHINE_PAUSE) {
        return cs_arena_printf(m->arena, "%s %s", kind, hazard->target);
    }
    return is_of_all_machines(hazard) || hazard->kind == CS_HZ_UPDATES ||
                   hazard->kind == CS_HZ_NETWORK_PAUSE
               ? kind
               : spelling(m, hazard->steps);
}

static const char *repair_name_of(const struct maker *m, const struct cs_hazard *hazard)
{
    if (has_no_fault(hazard)) {
        return cs_arena_printf(m->arena, "Undo %s", hazard->name);
    }
    if (hazard->kind == CS_HZ_BAD_UPDATE) {
        return cs_arena_printf(m->arena, "RollBackUpdate %s", hazard->target);
    }
    if (is_of_all_machines(hazard)) {
        return "RestoreSitePower";
    }
    return hazard->n_repairs == 0 ? nullptr : spelling(m, &hazard->steps[hazard->n_strikes]);
}

/* The steps of Updates have their delays from the turn of their node. */
static const struct cs_action_spec *one_after_the_other(const struct maker *m,
                                                        const struct cs_hazard *hazard)
{
    struct cs_action_spec *steps = CS_NEW_ARRAY(m->arena, struct cs_action_spec,
                                                (size_t)hazard->n_strikes);
    for (int i = 0; i < hazard->n_strikes; i++) {
        steps[i] = hazard->steps[i];
        steps[i].delay += i / CS_UPDATE_STEPS * CS_UPDATE_TURN;
    }
    return steps;
}

/* Nobody repairs a pause: its end is one of its steps, after the mean time. */
static void end_by_itself(const struct maker *m, const struct cs_hazard *hazard,
                          struct cs_failure *failure)
{
    size_t count = (size_t)hazard->n_strikes + (size_t)hazard->n_repairs;
    struct cs_action_spec *steps = CS_COPY_ARRAY(m->arena, hazard->steps, count);
    for (size_t i = (size_t)hazard->n_strikes; i < count; i++) {
        steps[i].delay = cs_dist_mean(&hazard->repair.dist);
    }
    failure->fault.steps = steps;
    failure->fault.n_steps = count;
    failure->repair = (struct cs_operation){0};
    failure->part = hazard->target == nullptr ? nullptr : failure->part;
}

/* Whether it is the failure of a local volume, ruled out for a virtual machine that has none. */
static bool is_of_no_volume(const struct cs_design *design, const struct cs_hazard *hazard)
{
    return hazard->never && hazard->kind == CS_HZ_VOLUME &&
           cs_machine_place(design, design->n_nodes + hazard->steps->computer).type !=
               CS_PLACE_MACHINE;
}

/* The failure of a default process. It is added if no part has it. */
static struct cs_failure *failure_for(const struct maker *m, const struct cs_hazard *hazard)
{
    const char *name = name_of(m, hazard);
    struct cs_failure **slot = slot_of(m, name);
    if (*slot == nullptr) {
        struct cs_failure failure = failure_of(m, hazard, name, repair_name_of(m, hazard));
        failure.planned = cs_verbs[hazard->steps[0].verb].class == CS_VERB_OPERATOR ||
                          is_of_no_volume(m->design, hazard);
        if (hazard->kind == CS_HZ_UPDATES) {
            failure.fault.steps = one_after_the_other(m, hazard);
        } else if (is_of_all_machines(hazard)) {
            failure.part = nullptr;
        } else if (cs_hazard_is_pause(hazard)) {
            end_by_itself(m, hazard, &failure);
        }
        add(m, failure);
    }
    return *slot;
}

/* A power failure of the site and faulty updates can happen, whether or not they have a rate. */
static void add_common_causes(const struct maker *m, const struct cs_hazard *defaults, int count)
{
    for (const struct cs_hazard *hazard = defaults; hazard < defaults + count; hazard++) {
        if (hazard->kind == CS_HZ_SITE_POWER ||
            (hazard->kind == CS_HZ_BAD_UPDATE && !has_no_fault(hazard) &&
             part_of(m, hazard) != nullptr)) {
            (void)failure_for(m, hazard);
        }
    }
}

/* Whether the machine is the secondary of a pair, and mirrors the database from its primary. */
static bool has_mirrored_copy(const struct cs_design *design, int machine, int database)
{
    return machine >= design->n_nodes &&
           cs_pair_node_on(design, machine - design->n_nodes) == CS_SECONDARY &&
           cs_holds_database(design, design->n_nodes + design->pair.computers[CS_PRIMARY],
                             database);
}

/* The same verb for each database on the machine's own volume that `taken` doesn't have yet. */
static struct cs_operation for_databases(const struct maker *m, enum cs_verb_id verb, int machine,
                                         const bool *taken)
{
    struct cs_action_spec *steps = nullptr;
    size_t count = 0;
    for (int d = 0; d < m->design->sql.n_databases; d++) {
        if (!taken[d] && cs_holds_database(m->design, machine, d) &&
            !has_mirrored_copy(m->design, machine, d)) {
            steps = count > 0 ? steps
                              : CS_NEW_ARRAY(m->arena, struct cs_action_spec,
                                             (size_t)m->design->sql.n_databases);
            steps[count] = cs_no_action();
            steps[count].verb = verb;
            steps[count++].database = d;
        }
    }
    return (struct cs_operation){.steps = steps, .n_steps = count};
}

/* On a server's full volume, no log can grow. Replicas and mirrored copies have the same data and
 * fill up together, so only the first replica or the primary of a pair has this failure. */
static void add_full_volumes(const struct maker *m)
{
    const struct cs_design *design = m->design;
    const struct cs_fault_type *type = cs_fault_types;
    while (type->verb != CS_V_FILL_DISK) {
        type++;
    }
    bool *taken = CS_NEW_ARRAY(m->arena, bool, (size_t)design->sql.n_databases + 1);
    for (int machine = 0; machine < design->n_nodes + design->n_computers; machine++) {
        struct cs_failure it = {.fault = for_databases(m, CS_V_FILL_LOG, machine, taken),
                                .repair = for_databases(m, CS_V_FREE_LOG, machine, taken),
                                .kind = type->title};
        if (it.fault.n_steps == 0) {
            continue;
        }
        const char *name = machine < design->n_nodes
                               ? design->nodes[machine].name
                               : design->computers[machine - design->n_nodes].name;
        it.fault.name = cs_arena_printf(m->arena, "%s %s", cs_verbs[type->verb].name, name);
        it.repair.name = cs_arena_printf(m->arena, "%s %s", cs_verbs[type->repair].name, name);
        const struct cs_failure *of_server = *slot_of(
            m, cs_arena_printf(m->arena, "%s %s", cs_verbs[CS_V_CRASH].name, name));
        it.part = of_server == nullptr ? nullptr : of_server->part;
        for (size_t i = 0; i < it.fault.n_steps; i++) {
            taken[it.fault.steps[i].database] = true;
        }
        add(m, it);
    }
}

/* ---- What operators do after a failure ---- */

enum { REMEDIES = 2 };

static void add_remedy(const struct maker *m, enum cs_verb_id verb, const char *title)
{
    struct cs_action_spec *action = CS_NEW(m->arena, struct cs_action_spec);
    *action = cs_no_action();
    action->verb = verb;
    add(m, (struct cs_failure){.fault = operation_of(m, action), .kind = title, .planned = true});
}

/* They have no effect on a sound installation, so no part lists them. */
static void add_remedies(const struct maker *m)
{
    const struct cs_design *design = m->design;
    bool can_lose_files = false;
    for (int d = 0; d < design->sql.n_databases; d++) {
        can_lose_files = can_lose_files || design->sql.databases[d].share_on != CS_NONE ||
                         cs_database_own_disk(design, d) != CS_NONE;
    }
    if (design->infrastructure.mirror.present) {
        add_remedy(m, CS_V_SWITCH_MIRROR, "Let the surviving array serve");
    }
    if (can_lose_files) {
        add_remedy(m, CS_V_SET_DATABASE_ONLINE, "Bring waiting databases online");
    }
}

static void add_configuration_change(const struct maker *m)
{
    const int role = cs_configured_role(m->design);
    if (role != CS_NONE) {
        const int owner = m->design->groups[role].initial_owner;
        add(m, (struct cs_failure){.fault = cs_configurator_procedure(
                                       m->arena, m->design, owner == CS_NONE ? 0 : owner, nullptr),
                                   .kind = "Configuration change",
                                   .planned = true});
    }
}

/* ---- Rates ---- */

static bool is_same_step(const struct maker *m, const struct cs_action_spec *a,
                         const struct cs_action_spec *b)
{
    struct cs_text left = {0};
    struct cs_text right = {0};
    cs_fault_action_json(&left, nullptr, m->design, a);
    cs_fault_action_json(&right, nullptr, m->design, b);
    bool same = strcmp(left.bytes, right.bytes) == 0 && a->delay == b->delay &&
                a->chance_ppm == b->chance_ppm;
    cs_text_free(&left);
    cs_text_free(&right);
    return same;
}

/* Whether the process only gives a rate to the fault of a part that has none. */
static bool is_rate_of(const struct maker *m, const struct cs_hazard *hazard,
                       const struct cs_failure *failure)
{
    return failure != nullptr && failure->type != nullptr && failure->hazard == nullptr &&
           !failure->planned && hazard->n_strikes == 1 &&
           cs_imitation_of(hazard->name, hazard->steps) == CS_NO_IMITATION &&
           (size_t)hazard->n_repairs == failure->repair.n_steps &&
           is_same_step(m, hazard->steps, failure->fault.steps) &&
           (hazard->n_repairs == 0 || is_same_step(m, hazard->steps + 1, failure->repair.steps));
}

/* Whether all that the process does is what an administrator does on purpose, and it isn't named
 * after a failure, as "SystemCrash of SQL1" is. */
static bool is_planned(const struct cs_hazard *hazard)
{
    bool planned = cs_hazard_kind_title(hazard) == hazard->name;
    for (int i = 0; i < hazard->n_strikes; i++) {
        enum cs_verb_id verb = hazard->steps[i].verb;
        planned = planned && cs_verbs[verb].class == CS_VERB_OPERATOR &&
                  verb != CS_V_TEST_CLUSTER_RESOURCE_FAILURE;
    }
    return planned;
}

/* Marks the faults of the process's part that it is named after. */
static void cover(const struct maker *m, const struct cs_failure *own)
{
    const char *kind = cs_hazard_kind_title(own->hazard);
    int named_after = cs_hazard_kind(own->hazard);
    enum cs_verb_id verb = named_after == CS_NONE || named_after == CS_HZ_VOLUME
                               ? CS_VERBS
                               : cs_hazard_kinds[named_after].strike;
    for (size_t i = 0; own->part != nullptr && i < own->part->n_faults; i++) {
        const struct cs_fault *fault = &own->part->faults[i];
        if (fault->action.verb == verb || cs_same_name(fault->type->title, kind)) {
            (*slot_of(m, spelling(m, &fault->action)))->covered = true;
        }
    }
}

static void add_own(const struct maker *m, const struct cs_hazard *hazard)
{
    struct cs_failure *same = *slot_of(m, spelling(m, hazard->steps));
    if (!hazard->never && is_rate_of(m, hazard, same)) {
        same->hazard = hazard;
        return;
    }
    const char *name = hazard->name;
    for (int number = 2; *slot_of(m, name) != nullptr; number++) {
        name = cs_arena_printf(m->arena, "%s (%d)", hazard->name, number);
    }
    struct cs_failure failure = failure_of(m, hazard, name,
                                           cs_arena_printf(m->arena, "Undo %s", name));
    failure.hazard = hazard->never ? nullptr : hazard;
    failure.planned = is_planned(hazard);
    if (cs_hazard_kind_title(hazard) == hazard->name) { /* the design's words stay as they are */
        failure.kind = hazard->name;
    }
    add(m, failure);
    if (failure.hazard != nullptr) {
        cover(m, &failure);
    }
}

static bool is_dated(const struct cs_design *design, const struct cs_hazard *hazard)
{
    const struct cs_action_spec *step = hazard->steps;
    return (hazard->kind == CS_HZ_PASSWORD_EXPIRY &&
            design->accounts[step->account].expires != CS_MOMENT_NEVER) ||
           (hazard->kind == CS_HZ_CERTIFICATE_EXPIRY &&
            design->xprotect.certificates[step->node].expires != CS_MOMENT_NEVER);
}

/* The default processes stand before the design's own. */
static void link_processes(const struct maker *m)
{
    for (int h = 0; h < m->design->n_hazards; h++) {
        const struct cs_hazard *hazard = &m->design->hazards[h];
        if (hazard->kind == CS_NONE) {
            add_own(m, hazard);
        } else if (!hazard->never || is_dated(m->design, hazard) || has_no_fault(hazard)) {
            struct cs_failure *failure = failure_for(m, hazard);
            failure->hazard = hazard->never ? nullptr : hazard;
            failure->covered = is_dated(m->design, hazard);
        }
    }
}

/* A repair time needs no rate. Space on a full disk is freed as quickly as in a full log. */
static void link_repairs(const struct maker *m)
{
    const struct cs_hazard *frees_space = nullptr;
    for (int h = 0; h < m->design->n_hazards; h++) {
        const struct cs_hazard *hazard = &m->design->hazards[h];
        if (hazard->kind != CS_NONE && hazard->never) {
            struct cs_failure *failure = *slot_of(m, name_of(m, hazard));
            if (failure != nullptr) {
                failure->repaired_as = hazard;
            }
        }
        if (hazard->kind == CS_HZ_LOG_FULL &&
            (frees_space == nullptr || frees_space->is_ruled_out)) {
            frees_space = hazard;
        }
    }
    for (size_t i = 0; i < m->catalogue->count; i++) {
        struct cs_failure *it = &m->catalogue->list[i];
        const enum cs_verb_id verb = it->fault.steps->verb;
        const bool is_full_disk = verb == CS_V_FILL_DISK ||
                                  (verb == CS_V_FILL_LOG && it->type == nullptr);
        it->repaired_as = it->hazard != nullptr ? it->hazard
                          : is_full_disk        ? frees_space
                                                : it->repaired_as;
    }
}

/* A virtual machine loses power with its host, and an only switch fails as its network. */
static void cover_by_others(const struct maker *m)
{
    const struct cs_design *design = m->design;
    for (size_t i = 0; i < m->catalogue->count; i++) {
        struct cs_failure *failure = &m->catalogue->list[i];
        const struct cs_action_spec *step = failure->fault.steps;
        if (failure->type != nullptr && step->verb == CS_V_POWER_LOSS) {
            failure->covered |= cs_is_on_host(design, step);
            /* High availability is all that protects such a computer: only a person leaves it off.
             */
            failure->planned |= failure->hazard == nullptr && step->computer != CS_NONE &&
                                cs_is_on_host(design, step) &&
                                design->infrastructure.hypervisor.restarts;
        } else if (failure->type != nullptr && step->verb == CS_V_FAIL_SWITCH) {
            int network = design->infrastructure.switches[step->network_switch].network;
            failure->covered |= cs_network_switches(design, network, nullptr) == 1;
        }
    }
}

double cs_share_of_fate(const struct cs_design *design, const struct cs_failure *failure,
                        enum cs_data_fate fate)
{
    return failure->repaired_as == nullptr
               ? 0.0
               : cs_share_that_needs_restore(design, failure->repaired_as, fate == CS_DATA_WORST);
}

bool cs_failure_is_unrated(const struct cs_failure *failure)
{
    return !failure->planned && failure->hazard == nullptr && !failure->covered;
}

bool cs_takes_all_machines(const struct cs_failure *failure)
{
    return failure->part == nullptr && failure->fault.steps[0].verb == CS_V_POWER_LOSS &&
           (failure->hazard == nullptr || failure->hazard->kind == CS_HZ_SITE_POWER);
}

static enum cs_failure_type type_of(struct cs_arena *arena, const struct cs_design *design,
                                    const struct cs_failure *failure)
{
    const struct cs_action_spec *step = failure->fault.steps;
    if (step->verb == CS_V_FAIL_DOMAIN) {
        return cs_domain_failure_type(design, step->domain);
    }
    const struct cs_hazard *own = failure->hazard != nullptr && failure->hazard->kind == CS_NONE
                                      ? failure->hazard
                                      : nullptr;
    const char *action = cs_arena_printf(arena, "action/%s",
                                         own == nullptr ? failure->fault.name : own->name);
    return cs_takes_all_machines(failure) ? CS_AFTER_SITE
                                          : cs_failure_type_of(cs_verbs[step->verb].name, action);
}

const struct cs_catalogue *cs_catalogue_of(struct cs_arena *arena, const struct cs_design *design)
{
    struct cs_catalogue *catalogue = CS_NEW(arena, struct cs_catalogue);
    struct maker m = {.arena = arena, .design = design, .catalogue = catalogue, .slots = 2};
    const struct cs_part_list *parts = catalogue->parts = cs_parts_of(arena, design);
    int n_defaults = 0;
    const struct cs_hazard *defaults = cs_default_hazards(arena, design, &n_defaults);
    size_t most = (size_t)n_defaults + (size_t)design->n_hazards + REMEDIES + 1 +
                  (size_t)design->sql.n_databases;
    for (size_t i = 0; i < parts->count; i++) {
        most += parts->parts[i].n_faults;
    }
    while (m.slots < 2 * most) {
        m.slots *= 2;
    }
    m.by_name = CS_NEW_ARRAY(arena, struct cs_failure *, m.slots);
    catalogue->list = CS_NEW_ARRAY(arena, struct cs_failure, most);
    for (size_t i = 0; i < parts->count; i++) {
        add_part(&m, &parts->parts[i]);
    }
    add_full_volumes(&m);
    add_common_causes(&m, defaults, n_defaults);
    link_processes(&m);
    link_repairs(&m);
    cover_by_others(&m);
    add_remedies(&m);
    add_configuration_change(&m);
    for (size_t i = 0; i < catalogue->count; i++) {
        struct cs_failure *it = &catalogue->list[i];
        it->after = type_of(arena, design, it);
        /* What a design describes as a failure of its own is one failure, whatever it takes. */
        it->is_common_cause = it->type != nullptr &&
                              (it->hazard == nullptr || it->hazard->kind != CS_NONE) &&
                              cs_takes_redundant_parts(design, it->fault.steps);
        cs_name_failure(arena, it);
    }
    catalogue->left_out = cs_left_out_of(arena, design, &catalogue->n_left_out);
    return catalogue;
}

const struct cs_catalogue *cs_possible_failures_of(struct cs_arena *arena,
                                                   const struct cs_design *design)
{
    struct cs_catalogue *possible = CS_COPY_ARRAY(arena, cs_catalogue_of(arena, design), 1);
    const size_t count = possible->count;
    possible->count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_failure it = possible->list[i];
        if (cs_failure_is_unrated(&it) && it.repaired_as != nullptr &&
            it.repaired_as->is_ruled_out) {
            possible->n_failures--;
        } else {
            possible->list[possible->count++] = it;
        }
    }
    return possible;
}
