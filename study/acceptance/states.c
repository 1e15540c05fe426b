/* What is online and what is switched off on the real cluster. The design lacks most of what is
 * off, and the group Available Storage. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "study/acceptance/planner.h"

#define TYPE "\"$($_.ResourceType)\""

static const char *keep(const struct cs_planner *planner, struct cs_text *text)
{
    return cs_text_keep(planner->arena, text);
}

/* One resource that is offline makes its role PartialOnline (facts O54). */
const char *cs_running_state(const struct cs_planner *planner, int group)
{
    if (cs_planner_part(planner, CS_PART_PARTLY_STOPPED, planner->design->groups[group].name) !=
        nullptr) {
        return "PartialOnline";
    }
    const bool may_be = cs_planner_part(planner, CS_PART_STOPPED_RESOURCE, nullptr) != nullptr &&
                        cs_planner_part(planner, CS_PART_PARTLY_STOPPED, nullptr) == nullptr;
    return may_be ? CS_PLAN_TEXT(planner, CS_T_PLAN_ONLINE_OR_PARTIAL) : "Online";
}

static bool runs(const struct cs_planner *planner, int resource)
{
    return cs_same_text(planner->watches[cs_watch_of_resource(planner, resource)].normal, "Online");
}

/* A resource starts its providers (facts O55), and so those addresses that suit the node. */
const char *cs_start_command(const struct cs_planner *planner, int group)
{
    const struct cs_group *role = &planner->design->groups[group];
    struct cs_text names = {0};
    for (int i = 0; i < role->n_resources; i++) {
        const struct cs_resource *it = &planner->design->resources[role->resources[i]];
        if (runs(planner, role->resources[i]) && role->resources[i] != planner->design->witness &&
            (it->type != CS_TYPE_IP_ADDRESS || it->n_dependents == 0)) {
            cs_plan_list_quoted(planner, &names, it->name);
        }
    }
    if (planner->design->witness != CS_NONE &&
        planner->design->resources[planner->design->witness].group == group) {
        cs_plan_list(&names,
                     "(Get-ClusterQuorum).QuorumResource.Name"); /* its name may be a guess */
    }
    return cs_arena_printf(planner->arena,
                           "@(%s) | ForEach-Object { Start-ClusterResource -Name $_ }",
                           keep(planner, &names));
}

/* ---- Checks ---- */

static void list_parts(const struct cs_planner *planner, struct cs_text *out, const char *type)
{
    for (size_t i = 0; i < planner->n_unsimulated; i++) {
        if (cs_same_name(planner->unsimulated[i].type, type)) {
            cs_plan_list_quoted(planner, out, planner->unsimulated[i].name);
        }
    }
}

/* A further condition, which leaves out the objects with these quoted names. */
static const char *but_named(const struct cs_planner *planner, const char *names)
{
    return names[0] == '\0'
               ? ""
               : cs_arena_printf(planner->arena, " -and @(%s) -notcontains $_.Name", names);
}

static void check_stopped(const struct cs_planner *planner, struct cs_instructions *to,
                          const char *cmdlet, const char *names)
{
    if (names[0] != '\0') {
        cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHECK_STOPPED),
                    cs_arena_printf(planner->arena,
                                    "%s | Where-Object { $_.State -ne 'Offline' -and @(%s) "
                                    "-contains $_.Name }",
                                    cmdlet, names));
    }
}

void cs_plan_check_states(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text running = {0};
    struct cs_text roles = {0};
    struct cs_text resources = {0};
    list_parts(planner, &roles, CS_PART_STOPPED_ROLE);
    list_parts(planner, &roles, "Empty role");
    list_parts(planner, &resources, CS_PART_STOPPED_RESOURCE);
    for (int i = 0; i < design->n_groups; i++) {
        if (planner->home[i] != CS_NONE) {
            cs_plan_list_quoted(planner, &running, cs_plan_role(planner, i));
        } else if (cs_same_text(planner->watches[cs_watch_of_group(planner, i)].normal,
                                "Offline")) {
            cs_plan_list_quoted(planner, &roles, cs_plan_role(planner, i));
        }
    }
    const char *off = keep(planner, &resources);
    if (running.length > 0) {
        /* Of addresses in several subnets, only one is online. */
        cs_instruct(
            planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHECK_ONLINE),
            cs_arena_printf(planner->arena,
                            "%s | ForEach-Object { Get-ClusterGroup -Name $_ } | "
                            "Get-ClusterResource | Where-Object { $_.State -ne 'Online' -and "
                            "($_.State -ne 'Offline' -or " TYPE " -notmatch 'Address$')%s }",
                            keep(planner, &running), but_named(planner, off)));
    }
    check_stopped(planner, to, "Get-ClusterGroup", keep(planner, &roles));
    check_stopped(planner, to, "Get-ClusterResource", off);
}

/* It is in Available Storage. */
static bool is_spare(const struct cs_design *design, int disk)
{
    bool is = true;
    for (int i = 0; i < design->n_resources; i++) {
        is = is && design->resources[i].disk != disk;
    }
    return is;
}

bool cs_has_spare_disk(const struct cs_design *design)
{
    bool has = false;
    for (int i = 0; i < design->n_disks; i++) {
        has = has || is_spare(design, i);
    }
    return has;
}

static void list_spare_disks(const struct cs_planner *planner, struct cs_text *out)
{
    for (int i = 0; i < planner->design->n_disks; i++) {
        if (is_spare(planner->design, i)) {
            cs_plan_list_quoted(planner, out, planner->design->disks[i].name);
        }
    }
}

void cs_plan_check_core(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text known = {0};
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (design->groups[it->group].is_core && i != design->witness &&
            it->type != CS_TYPE_IP_ADDRESS && it->type != CS_TYPE_NETWORK_NAME) {
            cs_plan_list_quoted(planner, &known, it->name);
        }
    }
    list_parts(planner, &known, "Storage Pool");
    struct cs_text internal = {0};
    list_parts(planner, &internal, "Internal role");
    struct cs_text spare = {0};
    list_spare_disks(planner, &spare);
    /* A spare disk that has joined the core group would end with the witness. */
    const char *but_spare = spare.length == 0
                                ? ""
                                : cs_arena_printf(
                                      planner->arena,
                                      " -and (@(%s) -notcontains $_.Name -or "
                                      "\"$($_.OwnerGroup)\" -eq "
                                      "\"$((Get-ClusterQuorum).QuorumResource.OwnerGroup)\")",
                                      keep(planner, &spare));
    cs_plan_list(&known, "(Get-ClusterQuorum).QuorumResource.Name");
    cs_instruct(
        planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHECK_CORE),
        cs_arena_printf(planner->arena,
                        "Get-ClusterGroup | Where-Object { $_.IsCoreGroup%s } | "
                        "Get-ClusterResource | Where-Object { $_.State -ne 'Offline' -and " TYPE
                        " -notmatch 'Address$|Network Name$|^(Virtual Machine Cluster WMI|"
                        "Storage QoS Policy Manager|Health Service|SDDC Management|Task "
                        "Scheduler|ClusterAwareUpdatingResource)$' -and @(%s) -notcontains "
                        "$_.Name%s }",
                        but_named(planner, keep(planner, &internal)), keep(planner, &known),
                        but_spare));
}

/* The group is found by its disks, because its name is translated. */
const char *cs_spare_disks_command(const struct cs_planner *planner,
                                   const struct cs_planned_test *test)
{
    const struct cs_design *design = planner->design;
    struct cs_text spare = {0};
    if (design->n_nodes > 1 && cs_planned_reach(test) == CS_REACH_NODE) {
        list_spare_disks(planner, &spare);
    }
    if (spare.length == 0) {
        return nullptr;
    }
    const char *other = design->nodes[cs_node_beside(planner, test)].name;
    return cs_arena_printf(planner->arena,
                           "Get-ClusterNode -Name %s | Get-ClusterGroup | Where-Object { "
                           "$_.IsCoreGroup -and ($_ | Get-ClusterResource | Where-Object { "
                           "$_.State -eq 'Online' -and @(%s) -contains $_.Name }) } | "
                           "Move-ClusterGroup -Node %s",
                           cs_powershell_string(planner->arena, test->node), keep(planner, &spare),
                           cs_powershell_string(planner->arena, other));
}
