/* What the tester checks before the plan and before each test. safety.c knows only the design, so
 * these commands show whether the cluster is what the design says. They change nothing, and need
 * only PowerShell 2.0 unless a version is asked for. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "language/english/common.h"
#include "language/numbers.h"
#include "study/acceptance/planner.h"

#define EVENTS_OF_ALL_NODES                                                                        \
    "Get-ClusterNode | ForEach-Object { Get-WinEvent -ComputerName $_.Name -FilterHashtable @{ "   \
    "ProviderName = 'Microsoft-Windows-FailoverClustering'; "

const char cs_health_command[] =
    "@(Get-ClusterNode) + @(Get-ClusterNetworkInterface) | Where-Object { $_.State -ne 'Up' }";

static void say(const struct cs_planner *planner, struct cs_instructions *to,
                enum cs_fixed_text text, const char *command)
{
    cs_instruct(planner, to, CS_PLAN_TEXT(planner, text), command);
}

static void say_names(const struct cs_planner *planner, struct cs_instructions *to,
                      enum cs_fixed_text text, struct cs_text *names, const char *command)
{
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, text, {"names", cs_text_keep(planner->arena, names)}),
                command);
}

/* ---- Preparation ---- */

static bool is_role(const struct cs_planner *planner, int group)
{
    return !planner->design->groups[group].is_core && planner->home[group] != CS_NONE;
}

static int count_moves(const struct cs_planner *planner, int group)
{
    int count = planner->tests[0].start[group] != planner->home[group] ? 1 : 0;
    for (size_t i = 0; i < planner->n_tests; i++) {
        const struct cs_planned_test *planned = &planner->tests[i];
        const struct cs_sighting *seen = &planned->sightings[cs_watch_of_group(planner, group)];
        count += seen->owner != planned->start[group] ? 1 : 0;
        count += seen->last_owner != seen->owner ? 1 : 0;
        count += planned->moves[group] != CS_NONE && planned->moves[group] != seen->last_owner ? 1
                                                                                               : 0;
    }
    return count;
}

/* The core group is among them if it has a disk besides the witness. */
static void name_roles_with_data(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text names = {0};
    struct cs_text moves = {0};
    for (int i = 0; design->n_nodes > 1 && i < design->n_groups; i++) {
        if (planner->home[i] == CS_NONE || planner->tolerances[i] != CS_TOLERATES_MOVING) {
            continue;
        }
        const int count = count_moves(planner, i);
        cs_plan_list(&names, design->groups[i].name);
        if (count > 0) {
            cs_text_printf(&moves, " %s",
                           CS_PLAN_SAY(planner, CS_T_PLAN_MOVED, {"name", design->groups[i].name},
                                       {"count", cs_arena_printf(planner->arena, "%d", count)}));
        }
    }
    if (names.length > 0) {
        const char *text = CS_PLAN_SAY(planner, CS_T_PLAN_DATA_ROLES,
                                       {"names", cs_text_keep(planner->arena, &names)});
        cs_instruct(
            planner, to,
            cs_arena_printf(planner->arena, "%s%s", text, cs_text_keep(planner->arena, &moves)),
            nullptr);
    }
}

static void add_agreements(const struct cs_planner *planner, const struct cs_acceptance_plan *plan,
                           struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    say(planner, to, design->xprotect.present ? CS_T_PLAN_WINDOW_XPROTECT : CS_T_PLAN_WINDOW,
        nullptr);
    for (size_t i = 0; i < plan->n_exposed; i++) {
        const struct cs_exposed_role *it = &plan->exposed[i];
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner,
                                it->left == 0 ? CS_T_PLAN_AFTERWARDS_NONE : CS_T_PLAN_AFTERWARDS,
                                {"name", it->role},
                                {"time", cs_say_span(planner->arena, (double)it->remaining)}),
                    nullptr);
    }
    say(planner, to, CS_T_PLAN_BACK_UP, nullptr);
    name_roles_with_data(planner, to);
    struct cs_text names = {0};
    for (size_t i = 0; i < planner->n_unsimulated; i++) {
        if (!cs_same_name(planner->unsimulated[i].type, CS_PART_PARTLY_STOPPED)) {
            cs_plan_list(&names, cs_part_text(planner->arena, planner->unsimulated[i]));
        }
    }
    if (names.length > 0) {
        say_names(planner, to, CS_T_PLAN_NOT_SIMULATED, &names, nullptr);
    }
    const char *warnings = cs_planner_warnings(planner);
    if (warnings != nullptr) {
        cs_instruct(planner, to, CS_PLAN_SAY(planner, CS_T_PLAN_WARNINGS, {"notes", warnings}),
                    nullptr);
    }
}

static void check_for_unknown_roles(const struct cs_planner *planner, struct cs_instructions *to)
{
    struct cs_text known = {0};
    for (int i = 0; i < planner->design->n_groups; i++) {
        cs_plan_list_quoted(planner, &known, cs_plan_role(planner, i));
    }
    for (size_t i = 0; i < planner->n_unsimulated; i++) {
        cs_plan_list_quoted(planner, &known, planner->unsimulated[i].name);
    }
    say(planner, to, CS_T_PLAN_CHECK_ROLES,
        cs_arena_printf(planner->arena,
                        "@(Get-ClusterGroup) + @(Get-ClusterSharedVolume) | Where-Object { -not "
                        "$_.IsCoreGroup -and @(%s) -notcontains $_.Name }",
                        cs_text_keep(planner->arena, &known)));
}

/* A role without data is told by its services, any other by the types of its resources. */
static void check_content(const struct cs_planner *planner, struct cs_instructions *to,
                          enum cs_tolerance tolerance)
{
    const struct cs_design *design = planner->design;
    const bool by_service = tolerance == CS_TOLERATES_ENDING;
    const char **seen = CS_NEW_ARRAY(planner->arena, const char *, (size_t)design->n_resources + 1);
    size_t n_seen = 0;
    struct cs_text roles = {0};
    struct cs_text allowed = {0};
    for (int i = 0; i < design->n_groups; i++) {
        if (!is_role(planner, i) || planner->tolerances[i] != tolerance) {
            continue;
        }
        cs_plan_list_quoted(planner, &roles, cs_plan_role(planner, i));
        for (int k = 0; k < design->groups[i].n_resources; k++) {
            const struct cs_resource *it = &design->resources[design->groups[i].resources[k]];
            const char *name = by_service ? it->name : cs_resource_type_name(it);
            if (it->type != CS_TYPE_IP_ADDRESS && it->type != CS_TYPE_NETWORK_NAME &&
                !cs_is_one_of(name, seen, n_seen)) {
                cs_plan_list_quoted(planner, &allowed, seen[n_seen++] = name);
            }
        }
    }
    if (roles.length > 0) {
        say(planner, to, by_service ? CS_T_PLAN_CHECK_NO_DATA : CS_T_PLAN_CHECK_TYPES,
            cs_arena_printf(planner->arena,
                            "%s | ForEach-Object { Get-ClusterGroup -Name $_ } | "
                            "Get-ClusterResource | Where-Object { $_.State -ne 'Offline' -and "
                            "\"$($_.ResourceType)\" -notmatch 'Address$|Network Name$' -and @(%s) "
                            "-notcontains %s }",
                            cs_text_keep(planner->arena, &roles),
                            cs_text_keep(planner->arena, &allowed),
                            by_service ? "$_.Name" : "\"$($_.ResourceType)\""));
    }
}

static void check_for_open_files(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text names = {0};
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (it->type == CS_TYPE_FILE_SERVER &&
            planner->tolerances[it->group] == CS_TOLERATES_MOVING) {
            cs_plan_list(&names, design->groups[it->group].name);
        }
    }
    if (names.length > 0) {
        say_names(planner, to, CS_T_PLAN_CHECK_FILES, &names,
                  design->windows >= CS_WIN_2012 ? "Get-SmbOpenFile" : "net file");
    }
}

static void check_for_other_software(const struct cs_planner *planner, struct cs_instructions *to)
{
    bool disturbs_nodes = false;
    for (size_t i = 0; i < planner->n_tests; i++) {
        const enum cs_planned_reach reach = cs_planned_reach(&planner->tests[i]);
        disturbs_nodes |= reach == CS_REACH_NODE || reach == CS_REACH_SHARED;
    }
    if (disturbs_nodes) {
        say(planner, to, CS_T_PLAN_CHECK_SOFTWARE, cs_other_services_command(planner, true));
    }
}

static void check_limits(const struct cs_planner *planner, struct cs_instructions *to)
{
    cs_time period = 0;
    for (int i = 0; i < planner->n_watches; i++) {
        period = planner->watches[i].period > period ? planner->watches[i].period : period;
    }
    const int hours = (int)((period + CS_HOUR - 1) / CS_HOUR);
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, CS_T_PLAN_FRESH_LIMITS,
                            {"hours", cs_arena_printf(planner->arena, "%d", hours)}),
                cs_arena_printf(planner->arena,
                                EVENTS_OF_ALL_NODES "LogName = 'System'; Id = 1069, 1135; "
                                                    "StartTime = (Get-Date).AddHours(-%d) } }",
                                hours));
}

static void switch_off_failback(const struct cs_planner *planner, struct cs_instructions *to)
{
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (planner->home[i] != CS_NONE && cs_has_failback_window(planner->design, i)) {
            const char *name = cs_plan_role(planner, i);
            const char *role = cs_powershell_string(planner->arena, name);
            cs_instruct(planner, to, CS_PLAN_SAY(planner, CS_T_PLAN_FAILBACK_OFF, {"name", name}),
                        cs_arena_printf(planner->arena,
                                        "(Get-ClusterGroup -Name %s).AutoFailbackType; "
                                        "(Get-ClusterGroup -Name %s).AutoFailbackType = 0",
                                        role, role));
        }
    }
}

/* Wherever they are now. So any of them may be interrupted. */
static void place_roles(const struct cs_planner *planner, struct cs_instructions *to)
{
    const int *places = cs_movable_only(planner, planner->tests[0].start);
    const char *moves = cs_move_commands(planner, places);
    const char *interruption = cs_interruption_text(planner, places);
    const char *text = CS_PLAN_TEXT(planner, CS_T_PLAN_PLACE);
    if (moves != nullptr) {
        cs_instruct(planner, to,
                    interruption == nullptr
                        ? text
                        : cs_arena_printf(planner->arena, "%s %s", interruption, text),
                    moves);
    }
}

/* Modules load by themselves from PowerShell 3.0 on. */
static void name_shell(const struct cs_planner *planner, struct cs_instructions *to)
{
    const bool is_old = planner->design->windows < CS_WIN_2012;
    say(planner, to, is_old ? CS_T_PLAN_SHELL_OLD : CS_T_PLAN_SHELL,
        is_old ? "Import-Module FailoverClusters" : nullptr);
}

static void check_state(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text nodes = {0};
    for (int i = 0; i < design->n_nodes; i++) {
        cs_plan_list(&nodes, design->nodes[i].name);
    }
    if (!cs_changes_need_shell(planner)) {
        name_shell(planner, to);
    }
    say(planner, to,
        planner->recommended.count > 0 ? CS_T_PLAN_AS_CHANGED
        : design->imported != nullptr  ? CS_T_PLAN_AS_EXPORTED
                                       : CS_T_PLAN_AS_DESIGNED,
        nullptr);
    say_names(planner, to, CS_T_PLAN_CHECK_NODES, &nodes, "Get-ClusterNode");
    if (design->witness != CS_NONE) {
        say(planner, to, CS_T_PLAN_CHECK_QUORUM, "(Get-ClusterQuorum).QuorumResource");
    }
    say(planner, to, CS_T_PLAN_LOOK, cs_health_command);
    check_for_unknown_roles(planner, to);
    check_content(planner, to, CS_TOLERATES_MOVING);
    check_content(planner, to, CS_TOLERATES_ENDING);
    cs_plan_check_core(planner, to);
    cs_plan_check_states(planner, to);
    cs_plan_check_replicas(planner, to, CS_T_PLAN_CHECK_REPLICAS);
    check_for_other_software(planner, to);
    check_for_open_files(planner, to);
    check_limits(planner, to);
}

static void add_start(const struct cs_planner *planner, struct cs_instructions *to)
{
    if (cs_count_recordings(planner) > 0) {
        say(planner, to, CS_T_PLAN_RECORDING_CHOOSE, nullptr);
    }
    if (planner->design->n_nodes > 1) {
        say(planner, to, CS_T_PLAN_RECORD,
            "Get-ClusterGroup | Format-Table Name, OwnerNode, State, FailoverThreshold, "
            "FailoverPeriod");
        switch_off_failback(planner, to);
        place_roles(planner, to);
    }
}

static void add_routine(const struct cs_planner *planner, struct cs_instructions *to)
{
    const bool is_cluster = planner->design->n_nodes > 1;
    if (is_cluster) {
        say(planner, to, CS_T_PLAN_LOOK_AGAIN, cs_health_command);
        say(planner, to,
            cs_planner_part(planner, CS_PART_STOPPED_RESOURCE, nullptr) == nullptr
                ? CS_T_PLAN_LOOK_AT_ROLES
                : CS_T_PLAN_LOOK_AT_PARTIAL_ROLES,
            "Get-ClusterGroup");
        cs_plan_check_replicas(planner, to, CS_T_PLAN_LOOK_AT_REPLICAS);
    }
    if (cs_count_recordings(planner) > 0) {
        say(planner, to, CS_T_PLAN_RECORDING_VERIFY, nullptr);
    }
    if (is_cluster) {
        say(planner, to, CS_T_PLAN_LOOK_AT_EVENTS,
            EVENTS_OF_ALL_NODES "StartTime = $start; LogName = 'System', "
                                "'Microsoft-Windows-FailoverClustering/Operational' } }");
    }
}

enum { MOST_TOPICS = 6 };

struct preparation {
    struct cs_instructions all;
    struct cs_test_topic *topics;
    size_t n_topics, n_assigned; /* the latter counts the instructions that have a topic */
};

/* Gives a topic to the instructions that were added since the last one, if there are any. */
static void end_topic(const struct cs_planner *planner, struct preparation *it,
                      enum cs_fixed_text title, enum cs_fixed_text purpose)
{
    if (it->all.count > it->n_assigned) {
        CS_ASSERT(it->n_topics < MOST_TOPICS);
        it->topics[it->n_topics++] = (struct cs_test_topic){
            CS_PLAN_TEXT(planner, title), CS_PLAN_TEXT(planner, purpose), it->n_assigned,
            it->all.count - it->n_assigned};
        it->n_assigned = it->all.count;
    }
}

void cs_plan_prepare(const struct cs_planner *planner, struct cs_acceptance_plan *plan)
{
    struct preparation it = {
        .topics = CS_NEW_ARRAY(planner->arena, struct cs_test_topic, MOST_TOPICS)};
    if (cs_changes_need_shell(planner)) {
        name_shell(planner, &it.all);
    }
    cs_plan_confirm_changes(planner, &it.all, plan);
    end_topic(planner, &it, CS_T_RECOMMENDED_CHANGES, CS_T_PLAN_TOPIC_CHANGES_WHY);
    if (plan->n_tests > 0) {
        add_agreements(planner, plan, &it.all);
        end_topic(planner, &it, CS_T_PLAN_TOPIC_AGREEMENTS, CS_T_PLAN_TOPIC_AGREEMENTS_WHY);
        if (planner->design->n_nodes > 1) {
            check_state(planner, &it.all);
            end_topic(planner, &it, CS_T_PLAN_TOPIC_STATE, CS_T_PLAN_TOPIC_STATE_WHY);
            cs_plan_check_premises(planner, &it.all);
            end_topic(planner, &it, CS_T_PLAN_TOPIC_SETTINGS, CS_T_PLAN_TOPIC_SETTINGS_WHY);
        }
        cs_plan_check_pair(planner, &it.all, CS_T_PLAN_PAIR_STATE);
        cs_plan_check_pair_settings(planner, &it.all);
        end_topic(planner, &it, CS_T_PLAN_TOPIC_PAIR, CS_T_PLAN_TOPIC_PAIR_WHY);
        add_start(planner, &it.all);
        end_topic(planner, &it, CS_T_PLAN_TOPIC_START, CS_T_PLAN_TOPIC_START_WHY);
        add_routine(planner, &it.all);
        end_topic(planner, &it, CS_T_PLAN_TOPIC_ROUTINE, CS_T_PLAN_TOPIC_ROUTINE_WHY);
    }
    plan->preparation = it.all.list;
    plan->n_preparation = it.all.count;
    plan->topics = it.topics;
    plan->n_topics = it.n_topics;
}

/* ---- Before a test ---- */

static void check(const struct cs_planner *planner, const struct cs_planned_test *planned,
                  struct cs_instructions *to, enum cs_fixed_text text, const char *command)
{
    cs_instruct(planner, to, cs_planned_say(planner, planned, text),
                cs_planned_command(planner, planned, command));
}

static void check_node(const struct cs_planner *planner, const struct cs_planned_test *planned,
                       struct cs_instructions *to)
{
    struct cs_text roles = {0};
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (is_role(planner, i) && planned->start[i] == planned->place) {
            cs_plan_list(&roles, planner->design->groups[i].name);
        }
    }
    const enum cs_fixed_text text = roles.length > 0 ? CS_T_PLAN_CHECK_OWNS : CS_T_PLAN_CHECK_EMPTY;
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, text, {"node", planned->node},
                            {"roles", cs_text_keep(planner->arena, &roles)}),
                cs_arena_printf(planner->arena,
                                "Get-ClusterNode -Name %s | Get-ClusterGroup | Where-Object { -not "
                                "$_.IsCoreGroup -and $_.State -ne 'Offline' }",
                                cs_powershell_string(planner->arena, planned->node)));
}

/* check_node doesn't see the core group and Available Storage. */
static void check_disks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text names = {0};
    for (int disk = 0; disk < design->n_disks; disk++) {
        bool is_spare = true;
        for (int i = 0; i < design->n_resources; i++) {
            const struct cs_resource *it = &design->resources[i];
            is_spare = is_spare && (it->disk != disk ||
                                    (i != design->witness && design->groups[it->group].is_core));
        }
        if (is_spare) {
            cs_plan_list(&names, design->disks[disk].name);
        }
    }
    const char *text = CS_PLAN_SAY(planner, CS_T_PLAN_NO_DISK, {"node", planned->node});
    if (names.length > 0) {
        const char *spare = CS_PLAN_SAY(planner, CS_T_PLAN_SPARE_DISKS,
                                        {"names", cs_text_keep(planner->arena, &names)});
        text = cs_arena_printf(planner->arena, "%s %s", spare, text);
    }
    cs_instruct(
        planner, to, text,
        cs_arena_printf(planner->arena,
                        "Get-ClusterNode -Name %s | Get-ClusterGroup | Get-ClusterResource | "
                        "Where-Object { \"$($_.ResourceType)\" -eq 'Physical Disk' -and "
                        "$_.State -eq 'Online' -and $_.Name -ne "
                        "(Get-ClusterQuorum).QuorumResource.Name }",
                        cs_powershell_string(planner->arena, planned->node)));
}

/* Shows what a manual step acts on. */
static void identify(const struct cs_planner *planner, const struct cs_planned_test *planned,
                     struct cs_instructions *to)
{
    if (cs_planned_verb(planned) == CS_V_PULL_CABLE) {
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_INTERFACES, {"node", planned->node},
                                {"name", planned->name}),
                    cs_planned_command(planner, planned,
                                       "Get-ClusterNetworkInterface -Node {node} | "
                                       "Format-Table Network, Name, Address, Adapter"));
    } else if (planned->kind == CS_PLANNED_HANG) {
        check(planner, planned, to, CS_T_PLAN_HANG_NEEDS, nullptr);
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_HANG_PROCESS),
                    cs_arena_printf(
                        planner->arena,
                        "(Get-WmiObject Win32_Service | Where-Object { $_.Name -eq %s }).ProcessId",
                        cs_powershell_string(planner->arena, planned->detail)));
    } else if (planned->kind == CS_PLANNED_WITNESS) {
        const bool is_cloud = planner->design->quorum_type == CS_QUORUM_CLOUD;
        cs_instruct(
            planner, to,
            CS_PLAN_TEXT(planner, is_cloud ? CS_T_PLAN_ACCOUNT_IS : CS_T_PLAN_SHARE_IS),
            cs_arena_printf(planner->arena,
                            "(Get-ClusterQuorum).QuorumResource | Get-ClusterParameter -Name %s",
                            is_cloud ? "AccountName" : "SharePath"));
    }
}

/* In the window in which the events are read afterwards, which must outlast the step. */
static void note_time(const struct cs_planner *planner, const struct cs_planned_test *planned,
                      struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    const int node = cs_planned_reach(planned) == CS_REACH_NODE ? cs_node_beside(planner, planned)
                     : planned->kind == CS_PLANNED_KILL         ? planned->place
                                                                : CS_NONE;
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, node == CS_NONE ? CS_T_PLAN_NOTE_TIME : CS_T_PLAN_NOTE_TIME_ON,
                            {"node", node == CS_NONE ? "" : design->nodes[node].name}),
                "$start = Get-Date");
}

static void check_nodes(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to)
{
    const enum cs_planned_reach reach = cs_planned_reach(planned);
    struct cs_planned_test parts[CS_NODES_MAX];
    const size_t count = cs_planned_by_node(planner, planned, parts);
    for (size_t i = 0; i < count && planner->design->n_nodes > 1; i++) {
        if (reach == CS_REACH_NODE || reach == CS_REACH_DRAIN) {
            check_node(planner, &parts[i], to);
        }
        if (reach == CS_REACH_NODE) {
            check_disks(planner, &parts[i], to);
        }
    }
}

void cs_planned_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                       struct cs_acceptance_test *test)
{
    const enum cs_planned_kind kind = planned->kind;
    struct cs_instructions checks = {0};
    check_nodes(planner, planned, &checks);
    if (kind == CS_PLANNED_SERVER ||
        (kind == CS_PLANNED_RESTART && planner->design->n_nodes == 1)) {
        cs_instruct(planner, &checks, cs_planned_say(planner, planned, CS_T_PLAN_CHECK_SERVER),
                    cs_other_services_command(planner, false));
        test->observation.text = CS_PLAN_SAY(planner, CS_T_PLAN_SERVER_IS_BACK,
                                             {"node", planned->node});
    } else if (kind == CS_PLANNED_KILL || kind == CS_PLANNED_FAIL || kind == CS_PLANNED_HANG) {
        check(planner, planned, &checks, CS_T_PLAN_CHECK_SERVICE,
              "Get-ClusterResource -Name {name} | Get-ClusterParameter -Name ServiceName");
    } else if (kind == CS_PLANNED_WITNESS_DISK || kind == CS_PLANNED_WITNESS) {
        check(planner, planned, &checks,
              kind == CS_PLANNED_WITNESS ? CS_T_PLAN_CHECK_WITNESS : CS_T_PLAN_CHECK_WITNESS_DISK,
              "Get-ClusterQuorum | Format-List QuorumResource, QuorumType");
        cs_plan_check_core(planner, &checks);
    } else if (kind == CS_PLANNED_SWITCH) {
        check(planner, planned, &checks, CS_T_PLAN_SWITCH_NEEDS,
              planner->design->windows >= CS_WIN_2012 ? "Get-NetAdapter -Physical" : nullptr);
    } else if (kind == CS_PLANNED_FAILOVER) {
        cs_failover_checks(planner, planned, &checks);
    } else if (cs_planned_reach(planned) == CS_REACH_PAIR) {
        cs_pair_checks(planner, planned, &checks, test);
    } else if (kind == CS_PLANNED_RECORDER) {
        check(planner, planned, &checks, CS_T_PLAN_RECORDER_NEEDS, nullptr);
    } else if (planned->nodes != 0) {
        cs_place_checks(planner, planned, &checks);
    }
    cs_recorder_checks(planner, planned, &checks);
    identify(planner, planned, &checks);
    cs_planned_check_storage(planner, planned, &checks, test);
    if (test->n_events > 0) {
        note_time(planner, planned, &checks);
    }
    test->checks = checks.list;
    test->n_checks = checks.count;
}
