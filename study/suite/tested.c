/* Finds the roles, servers and failures that the tests of a design cover. */
#include <string.h>

#include "models/sql/hosting.h"
#include "study/simulator.h"
#include "study/suite/draft.h"

/* The role's main resource: its database engine, else its first program. */
static int program_of(const struct cs_design *design, int role)
{
    int found = CS_NONE;
    enum cs_purpose best = CS_PURPOSE_HELPER;
    for (int r = 0; r < design->n_resources; r++) {
        const enum cs_purpose purpose = cs_types[design->resources[r].type].purpose;
        if (design->resources[r].group == role && purpose > best) {
            found = r;
            best = purpose;
        }
    }
    return found;
}

/* The Management Server's resource; CS_NONE. */
static int manager_of(const struct cs_design *design)
{
    const int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    return manager == CS_NONE ? CS_NONE : design->components[manager].resource;
}

static int sql_role_of(const struct cs_design *design)
{
    return design->sql.n_groups > 0 ? design->resources[design->sql.groups[0].resource].group
                                    : cs_sql_role(design);
}

int cs_tested_role(const struct cs_design *design)
{
    int role = manager_of(design) != CS_NONE ? design->resources[manager_of(design)].group
                                             : sql_role_of(design);
    for (int g = 0; role == CS_NONE && g < design->n_groups; g++) {
        role = cs_is_tested_role(&design->groups[g]) ? g : CS_NONE;
    }
    return role;
}

static void find_role(struct cs_tested *tested)
{
    const struct cs_design *design = tested->design;
    tested->sql_role = sql_role_of(design);
    tested->role = cs_tested_role(design);
    tested->program = manager_of(design);
    if (tested->role != CS_NONE && tested->program == CS_NONE) {
        tested->program = program_of(design, tested->role);
    }
}

bool cs_is_main_computer(const struct cs_design *design, int computer)
{
    return computer == cs_management_computer(design) || cs_sql_runs_on(design, computer) ||
           (design->pair.present && cs_pair_node_on(design, computer) != CS_NONE);
}

static int *find_owners(struct cs_arena *arena, const struct cs_design *design,
                        struct cs_simulator *simulator)
{
    int *owners = CS_NEW_ARRAY(arena, int, (size_t)design->n_groups);
    (void)cs_simulator_advance(simulator, CS_FIRST_FAULT - 1);
    for (int g = 0; g < design->n_groups; g++) {
        owners[g] = cs_simulator_world(simulator)->groups[g].owner;
    }
    return owners;
}

static bool interrupts_nothing(struct cs_simulator *simulator, const struct cs_operation *fault)
{
    cs_simulator_begin(simulator, 0);
    cs_simulator_inject(simulator, (struct cs_injection){fault, CS_FIRST_FAULT});
    bool is_harmless = cs_simulator_advance(simulator, CS_FIRST_FAULT + CS_TEST_REPAIR);
    for (int i = 0; i < cs_simulator_measures(simulator)->n_services; i++) {
        is_harmless = is_harmless && cs_simulator_downtime(simulator, i).total == 0;
    }
    return is_harmless;
}

static void find_spares(struct cs_arena *arena, struct cs_tested *tested,
                        const struct cs_catalogue *catalogue, struct cs_simulator *simulator)
{
    const struct cs_design *design = tested->design;
    bool *is_excluded = CS_NEW_ARRAY(arena, bool, (size_t)design->n_computers + 1);
    for (const struct cs_component *it = design->components;
         it < design->components + design->n_components; it++) {
        if (it->computer != CS_NONE &&
            (it->type == CS_C_RECORDING_SERVER || it->type == CS_C_SMART_CLIENT ||
             it->type == CS_C_MANAGEMENT_CLIENT)) {
            is_excluded[it->computer] = true;
        }
    }
    const struct cs_operation **faults = CS_NEW_ARRAY(arena, const struct cs_operation *,
                                                      (size_t)design->n_computers + 1);
    int *computers = CS_NEW_ARRAY(arena, int, (size_t)design->n_computers + 1), count = 0;
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_operation *fault = &catalogue->list[i].fault;
        const int computer = fault->n_steps == 1 && fault->steps[0].verb == CS_V_POWER_LOSS
                                 ? fault->steps[0].computer
                                 : CS_NONE;
        if (computer == CS_NONE || is_excluded[computer] || cs_is_main_computer(design, computer)) {
            continue;
        }
        is_excluded[computer] = true;
        faults[computer] = fault;
        computers[count++] = computer;
    }
    cs_sort_computers(design, computers, count);
    for (int i = 0; i < count && tested->n_spares < CS_TEST_SERVERS; i++) {
        if (interrupts_nothing(simulator, faults[computers[i]])) {
            tested->spares[tested->n_spares++] = computers[i];
        }
    }
}

/* Whether the fault domain holds a node, a central server, or a recording server with a standby. */
static bool holds_servers(const struct cs_design *design, int domain)
{
    for (int machine = 0; machine < design->n_nodes + design->n_computers; machine++) {
        if ((machine < design->n_nodes || cs_is_main_computer(design, machine - design->n_nodes)) &&
            cs_domain_within(design, cs_machine_domain(design, machine), domain)) {
            return true;
        }
    }
    for (const struct cs_component *it = design->components;
         it < design->components + design->n_components; it++) {
        if ((cs_is_tested_recorder(it, false) || cs_is_tested_recorder(it, true)) &&
            cs_domain_within(design, cs_machine_domain(design, design->n_nodes + it->computer),
                             domain)) {
            return true;
        }
    }
    return false;
}

/* Whether the design has a redundant part, a second fault domain or monitoring against the fault.
 * Of identical parts, only the first counts. */
static bool is_provided_for(const struct cs_tested *tested, const struct cs_action_spec *fault)
{
    const struct cs_design *design = tested->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    const bool restarts_hung = all->monitoring == CS_MONITORING_RESTART;
    const int place = cs_machine_domain(design, tested->server);
    int first = CS_NONE;
    switch ((int)fault->verb) {
    case CS_V_FAIL_CONTROLLER:
        return design->n_controllers > 1 && fault->controller == 0;
    case CS_V_FAIL_ARRAY:
        return fault->array == 0;
    case CS_V_FAIL_SWITCH:
        return cs_network_switches(design, all->switches[fault->network_switch].network, &first) >
                   1 &&
               first == fault->network_switch;
    case CS_V_CUT_ROUTE:
        return cs_domain_within(design, place, fault->domain) ||
               cs_domain_within(design, place, fault->to_domain);
    case CS_V_FAIL_DOMAIN:
        return cs_domain_within(design, place, fault->domain) ||
               (tested->n_places < CS_TEST_SERVERS && holds_servers(design, fault->domain));
    case CS_V_HANG_SERVICE:
        return restarts_hung && fault->resource != CS_NONE && fault->resource == tested->program;
    case CS_V_HANG_COMPONENT:
        return restarts_hung &&
               design->components[fault->component].type == CS_C_MANAGEMENT_SERVER &&
               design->n_nodes + fault->computer == tested->server;
    default:
        return false;
    }
}

/* Log-in is measured once for each control room. */
static bool is_main_service(struct cs_arena *arena, const struct cs_tested *tested,
                            const char *subject)
{
    return tested->has_client[CS_CLIENT_LOG_IN]
               ? cs_service_class_of(subject) == CS_SERVICE_LOG_IN
               : strcmp(subject, cs_arena_printf(arena, "group/%s", tested->service)) == 0;
}

static bool returns_by_itself(struct cs_arena *arena, const struct cs_tested *tested,
                              struct cs_simulator *simulator, const struct cs_operation *fault)
{
    const struct cs_measures *measures = cs_simulator_measures(simulator);
    bool does = true;
    for (uint32_t run = 0; does && run < CS_TEST_RUNS; run++) {
        cs_simulator_begin(simulator, run);
        cs_simulator_inject(simulator, (struct cs_injection){fault, CS_FIRST_FAULT});
        does = cs_simulator_advance(simulator, CS_FIRST_FAULT + CS_TEST_REPAIR);
        for (int s = 0; does && s < measures->n_services; s++) {
            does = !cs_simulator_downtime(simulator, s).lasts ||
                   !is_main_service(arena, tested, measures->subjects[s]);
        }
    }
    return does;
}

/* Whether the fault takes down a room or site that holds some of the nodes, but not all. */
static bool takes_some_nodes(const struct cs_design *design, const struct cs_action_spec *fault)
{
    if (fault->verb != CS_V_FAIL_DOMAIN) {
        return false;
    }
    const enum cs_domain_type type = design->infrastructure.domains[fault->domain].type;
    int inside = 0;
    for (int n = 0; n < design->n_nodes; n++) {
        inside += cs_domain_within(design, cs_machine_domain(design, n), fault->domain);
    }
    return (type == CS_DOMAIN_ROOM || type == CS_DOMAIN_SITE) && inside > 0 &&
           inside < design->n_nodes;
}

/* Whether the fault takes the disk of the databases' logs, which no mirror protects. */
static bool takes_logs(const struct cs_design *design, const struct cs_action_spec *fault)
{
    bool takes = false;
    for (int d = 0; fault->verb == CS_V_FAIL_DISK && d < design->sql.n_databases; d++) {
        takes |= design->sql.databases[d].log_disk == fault->disk;
    }
    return takes && !design->infrastructure.mirror.present;
}

static void find_survived(struct cs_arena *arena, struct cs_tested *tested,
                          const struct cs_catalogue *catalogue, struct cs_simulator *simulator)
{
    const bool has_service = tested->service != nullptr && tested->server != CS_NONE;
    tested->survived = CS_NEW_ARRAY(arena, const struct cs_failure *, catalogue->count + 1);
    tested->fatal = CS_NEW_ARRAY(arena, const struct cs_failure *, catalogue->count + 1);
    for (size_t i = 0; has_service && i < catalogue->count; i++) {
        const struct cs_failure *it = &catalogue->list[i];
        if (it->type != nullptr && takes_logs(tested->design, it->fault.steps)) {
            tested->fatal[tested->n_fatal++] = it;
        }
        if (it->type == nullptr || !is_provided_for(tested, it->fault.steps)) {
            continue;
        }
        const bool returns = returns_by_itself(arena, tested, simulator, &it->fault);
        if (it->fault.steps->verb == CS_V_FAIL_ARRAY) {
            tested->survives_array = returns;
        } else if (returns) {
            tested->survived[tested->n_survived++] = it;
            tested->n_places += it->fault.steps->verb == CS_V_FAIL_DOMAIN;
        } else if (takes_some_nodes(tested->design, it->fault.steps)) {
            tested->fatal[tested->n_fatal++] = it;
        }
    }
}

static const struct cs_failure *find_move(const struct cs_tested *tested,
                                          const struct cs_catalogue *catalogue)
{
    for (const struct cs_failure *it = catalogue->list; it < catalogue->list + catalogue->count;
         it++) {
        const struct cs_action_spec *step = it->fault.steps;
        const bool moves = step->verb == CS_V_MOVE_CLUSTER_GROUP ||
                           step->verb == CS_V_SWITCH_AVAILABILITY_GROUP;
        if (it->type != nullptr &&
            (moves ? step->group == tested->role : step->verb == CS_V_SWITCH_PAIR)) {
            return it;
        }
    }
    return nullptr;
}

const struct cs_tested *cs_tested_of(struct cs_arena *arena, const struct cs_design *design)
{
    struct cs_tested *tested = CS_NEW(arena, struct cs_tested);
    tested->design = design;
    const struct cs_scenario idle = {
        .design = design, .name = "", .file = "", .title = "", .until = CS_DAY, .seed = 1};
    struct cs_simulator *simulator = cs_simulator_new(arena, &idle, 1);
    tested->owners = find_owners(arena, design, simulator);
    const struct cs_catalogue *catalogue = cs_catalogue_of(arena, design);
    find_spares(arena, tested, catalogue, simulator);
    for (int i = 0; i < cs_simulator_world(simulator)->n_clients; i++) {
        tested->has_client[cs_simulator_world(simulator)->clients[i].type] = true;
    }
    find_role(tested);
    const int manager = cs_management_computer(design);
    const int computer = design->pair.present ? design->pair.computers[CS_PRIMARY]
                         : manager != CS_NONE ? manager
                                              : cs_sql_computer(design);
    if (tested->role != CS_NONE) {
        tested->server = tested->owners[tested->role] != CS_NONE ? tested->owners[tested->role] : 0;
    } else {
        tested->server = computer != CS_NONE     ? design->n_nodes + computer
                         : design->lacks_cluster ? CS_NONE
                                                 : 0;
    }
    if (tested->has_client[CS_CLIENT_LOG_IN]) {
        tested->service_kind = "client";
        tested->service = cs_client_types[CS_CLIENT_LOG_IN].name;
    } else if (tested->role != CS_NONE) {
        tested->service_kind = "group";
        tested->service = design->groups[tested->role].name;
    }
    find_survived(arena, tested, catalogue, simulator);
    tested->move = find_move(tested, catalogue);
    cs_simulator_free(simulator);
    return tested;
}

int cs_main_disk(const struct cs_tested *tested)
{
    const struct cs_design *design = tested->design;
    for (int i = 0; i < design->sql.n_databases; i++) {
        if (design->sql.databases[i].disk != CS_NONE) {
            return design->sql.databases[i].disk;
        }
    }
    const int roles[] = {tested->role, tested->sql_role};
    for (size_t i = 0; i < CS_LEN(roles); i++) {
        for (int r = 0; roles[i] != CS_NONE && r < design->n_resources; r++) {
            if (design->resources[r].group == roles[i] && design->resources[r].disk != CS_NONE) {
                return design->resources[r].disk;
            }
        }
    }
    return CS_NONE;
}

int cs_database_computer(const struct cs_design *design)
{
    return design->pair.present && cs_pair_has_sql(design) ? design->pair.computers[CS_PRIMARY]
                                                           : cs_sql_computer(design);
}

int cs_automatic_partner(const struct cs_design *design, int role)
{
    const struct cs_availability_group *group =
        &design->sql.groups[cs_availability_group_in(design, role)];
    for (int i = 0; i < group->n_replicas && group->replicas[group->primary].is_automatic; i++) {
        if (i != group->primary && group->replicas[i].is_automatic) {
            return group->replicas[i].node;
        }
    }
    return CS_NONE;
}
