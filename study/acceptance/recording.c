/* Recording in the tests: which recording servers and standbys a test stops, and what it announces
 * of the footage. */
#include "language/english/acceptance_tests.h"
#include "language/numbers.h"
#include "models/design/protection.h"
#include "study/acceptance/planner.h"

/* ---- What a test stops ---- */

/* NULL: it is on a node. */
static const char *computer_of(const struct cs_design *design, int component)
{
    const int computer = design->components[component].computer;
    return computer == CS_NONE ? nullptr : design->computers[computer].name;
}

static bool is_in(const struct cs_design *design, int component, int domain)
{
    const int computer = design->components[component].computer;
    return computer != CS_NONE &&
           cs_domain_within(design, cs_machine_domain(design, design->n_nodes + computer), domain);
}

static struct cs_component_list empty_list(const struct cs_planner *planner)
{
    return (struct cs_component_list){
        CS_NEW_ARRAY(planner->arena, int, (size_t)planner->design->n_components + 1), 0};
}

struct cs_component_list cs_components_in(const struct cs_planner *planner, int domain,
                                          enum cs_component_id type)
{
    struct cs_component_list found = empty_list(planner);
    for (int i = 0; i < planner->design->n_components; i++) {
        if (planner->design->components[i].type == type && is_in(planner->design, i, domain)) {
            found.list[found.count++] = i;
        }
    }
    return found;
}

static bool are_real(const struct cs_design *design, struct cs_component_list components)
{
    bool are = true;
    for (size_t i = 0; i < components.count; i++) {
        are = are && !cs_is_assumed(computer_of(design, components.list[i]));
    }
    return are;
}

/* Each needs a standby of its own. Whether XProtect assigns them so, the rehearsal shows. */
void cs_planned_take_recorders(const struct cs_planner *planner, struct cs_planned_test *planned)
{
    const struct cs_design *design = planner->design;
    const struct cs_component_list recorders = cs_components_in(planner, planned->domain,
                                                                CS_C_RECORDING_SERVER);
    const struct cs_component_list standbys = cs_components_in(planner, planned->domain,
                                                               CS_C_FAILOVER_RECORDING_SERVER);
    bool *is_taken = CS_NEW_ARRAY(planner->arena, bool, (size_t)design->n_components + 1);
    for (size_t i = 0; i < recorders.count; i++) {
        int k = 0;
        while (k < design->n_components &&
               (is_taken[k] || !cs_protects(design, k, recorders.list[i]) ||
                computer_of(design, k) == nullptr || cs_is_assumed(computer_of(design, k)) ||
                is_in(design, k, planned->domain))) {
            k++;
        }
        if (k == design->n_components) {
            return;
        }
        is_taken[k] = true;
    }
    if (recorders.count > 0 && are_real(design, recorders) && are_real(design, standbys)) {
        planned->recorders = recorders;
        planned->standbys = standbys;
    }
}

static bool is_new(const struct cs_planner *planner, int component)
{
    const char *computer = computer_of(planner->design, component);
    return computer != nullptr && cs_is_new_machine(planner, computer);
}

bool cs_has_new_standby(const struct cs_planner *planner, int recorder)
{
    bool has = false;
    for (int i = 0; i < planner->design->n_components && !has; i++) {
        has = cs_protects(planner->design, i, recorder) && is_new(planner, i);
    }
    return has;
}

void cs_planned_take_old_standbys(const struct cs_planner *planner, struct cs_planned_test *planned,
                                  int recorder)
{
    const struct cs_design *design = planner->design;
    struct cs_component_list old = empty_list(planner);
    for (int i = 0; i < design->n_components; i++) {
        if (cs_protects(design, i, recorder) && computer_of(design, i) != nullptr &&
            !is_new(planner, i)) {
            old.list[old.count++] = i;
        }
    }
    if (cs_has_new_standby(planner, recorder) && are_real(design, old)) {
        planned->standbys = old;
    }
}

bool cs_planned_stops_recording(const struct cs_planner *planner,
                                const struct cs_planned_test *planned, const char *service)
{
    bool does = planned->kind == CS_PLANNED_RECORDER;
    for (size_t i = 0; i < planned->recorders.count && !does; i++) {
        const char *name = planner->design->components[planned->recorders.list[i]].name;
        const char *own = service + cs_service_family_length(service); /* ", NAME" */
        does = own[0] == '\0' || cs_same_text(own + 2, name);
    }
    return does;
}

/* ---- Words ---- */

static void instruct(const struct cs_planner *planner, const struct cs_planned_test *planned,
                     struct cs_component_list components, enum cs_fixed_text text,
                     const char *cmdlet, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    if (components.count == 0) {
        return;
    }
    const char **names = CS_NEW_ARRAY(planner->arena, const char *, components.count);
    for (size_t i = 0; i < components.count; i++) {
        names[i] = computer_of(design, components.list[i]);
    }
    const char *service =
        cs_component_types[design->components[components.list[0]].type].service_name;
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, text, {"name", planned->name},
                            {"names", cs_plan_names(planner, names, components.count)},
                            {"count", cs_plan_number(planner, (int64_t)components.count)}),
                cmdlet == nullptr ? nullptr
                                  : cs_arena_printf(planner->arena, "%s -Name %s", cmdlet,
                                                    cs_powershell_string(planner->arena, service)));
}

void cs_recorder_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to)
{
    instruct(planner, planned, planned->standbys, CS_T_PLAN_STANDBYS_NEED, nullptr, to);
    instruct(planner, planned, planned->recorders, CS_T_PLAN_RECORDERS_NEED, nullptr, to);
}

void cs_recorder_instructions(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, enum cs_planned_phase phase,
                              struct cs_instructions *to)
{
    if (phase == CS_PLANNED_STEP) {
        instruct(planner, planned, planned->standbys, CS_T_PLAN_STANDBYS_DO,
                 cs_verbs[CS_V_STOP_SERVICE].name, to);
        instruct(planner, planned, planned->recorders, CS_T_PLAN_RECORDERS_DO,
                 cs_verbs[CS_V_STOP_SERVICE].name, to);
    } else {
        instruct(planner, planned, planned->recorders, CS_T_PLAN_RECORDERS_BACK,
                 cs_verbs[CS_V_START_SERVICE].name, to);
        instruct(planner, planned, planned->standbys, CS_T_PLAN_STANDBYS_BACK,
                 cs_verbs[CS_V_START_SERVICE].name, to);
    }
}

size_t cs_count_recordings(const struct cs_planner *planner)
{
    size_t count = 0;
    while (count < planner->n_services &&
           cs_service_class_of(planner->services[count]) == CS_SERVICE_RECORDING) {
        count++;
    }
    return count;
}

static bool all_cameras_hold(const struct cs_design *design, cs_time gap)
{
    bool all = true;
    for (int i = 0; all && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        all = it->type != CS_C_RECORDING_SERVER ||
              (it->recorder.edge_storage > 0 && it->recorder.edge_storage >= gap);
    }
    return all;
}

const char *cs_recording_text(const struct cs_planner *planner,
                              const struct cs_acceptance_test *test)
{
    const size_t all = cs_count_recordings(planner);
    const char *others = cs_plan_number(planner, (int64_t)(all - test->n_gaps));
    if (test->n_gaps == 0) {
        return all == 0 ? nullptr : CS_PLAN_SAY(planner, CS_T_PLAN_RECORDING_ON, {"count", others});
    }
    const char **names = CS_NEW_ARRAY(planner->arena, const char *, test->n_gaps);
    cs_time most = 0;
    for (size_t i = 0; i < test->n_gaps; i++) {
        names[i] = test->gaps[i].server;
        most = test->gaps[i].most > most ? test->gaps[i].most : most;
    }
    const char *gap = CS_PLAN_SAY(
        planner, CS_T_PLAN_RECORDING_GAP, {"names", cs_plan_names(planner, names, test->n_gaps)},
        {"most", cs_say_units(planner->arena, most / CS_SECOND, CS_SECOND)});
    if (all_cameras_hold(planner->design, most)) {
        gap = CS_PLAN_SAY(planner, CS_T_PLAN_RECORDING_EDGE, {"text", gap});
    }
    return all == test->n_gaps ? gap
                               : cs_arena_printf(planner->arena, "%s %s", gap,
                                                 CS_PLAN_SAY(planner, CS_T_PLAN_RECORDING_OTHERS,
                                                             {"count", others}));
}
