/* Tests of a host, and of a room or site. They are orderly: all roles leave the nodes, and Windows
 * shuts those down. Storage, switches, the witness and other computers stay on, because their loss
 * can end something that holds data. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "study/acceptance/planner.h"

static bool has(cs_nodes nodes, int node)
{
    return node != CS_NONE && (nodes >> node & 1) != 0;
}

size_t cs_planned_by_node(const struct cs_planner *planner, const struct cs_planned_test *test,
                          struct cs_planned_test *parts)
{
    size_t count = 0;
    parts[0] = *test;
    for (int i = 0; i < planner->design->n_nodes; i++) {
        if (has(test->nodes, i)) {
            parts[count] = *test;
            parts[count].place = i;
            parts[count++].node = planner->design->nodes[i].name;
        }
    }
    return count > 0 ? count : 1;
}

int cs_node_beside(const struct cs_planner *planner, const struct cs_planned_test *test)
{
    int node = test->place;
    do {
        node = (node + 1) % planner->design->n_nodes;
    } while (has(test->nodes, node) && node != test->place);
    return node;
}

/* ---- Which to test ---- */

static cs_nodes nodes_in(const struct cs_design *design, int domain)
{
    cs_nodes nodes = 0;
    for (int i = 0; i < design->n_nodes; i++) {
        if (!design->nodes[i].starts_off &&
            cs_domain_within(design, cs_machine_domain(design, i), domain)) {
            nodes |= (cs_nodes)1 << i;
        }
    }
    return nodes;
}

/* A role that can't leave stays, and cs_place_risk finds it. */
static const int *without_roles_on(const struct cs_planner *planner, cs_nodes nodes)
{
    const struct cs_design *design = planner->design;
    int *start = CS_COPY_ARRAY(planner->arena, planner->home, (size_t)design->n_groups);
    for (int group = 0; group < design->n_groups; group++) {
        for (int i = 0; i < design->n_nodes && has(nodes, start[group]); i++) {
            if (!has(nodes, i) && planner->tolerances[group] >= CS_TOLERATES_MOVING &&
                cs_can_own(planner, group, i) && !cs_is_kept_off(planner, group, i)) {
                start[group] = i;
            }
        }
    }
    return start;
}

static struct cs_planned_test *add(struct cs_planner *planner, enum cs_planned_kind kind,
                                   int domain)
{
    const struct cs_design *design = planner->design;
    const cs_nodes nodes = nodes_in(design, domain);
    const char *names[CS_NODES_MAX];
    size_t count = 0;
    int first = CS_NONE;
    for (int i = 0; i < design->n_nodes; i++) {
        if (has(nodes, i)) {
            first = count == 0 ? i : first;
            names[count++] = design->nodes[i].name;
        }
    }
    struct cs_planned_test *test = cs_planned_add(
        planner, kind, design->infrastructure.domains[domain].name, first, CS_NONE);
    test->detail = cs_plan_names(planner, names, count);
    test->domain = domain;
    test->nodes = nodes;
    test->start = without_roles_on(planner, nodes);
    return test;
}

static bool has_places(const struct cs_planner *planner)
{
    return planner->design->n_nodes > 1 && planner->main_role != CS_NONE &&
           planner->design->infrastructure.n_domains > 0;
}

/* The first that is safe, from that of the main role on; else that one, for the reason. */
void cs_planned_tests_find_host(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    int first = CS_NONE;
    int chosen = CS_NONE;
    for (int i = 0; has_places(planner) && i < design->n_nodes && chosen == CS_NONE; i++) {
        const int node = (planner->home[planner->main_role] + i) % design->n_nodes;
        const int host = cs_domain_around(design, cs_machine_domain(design, node), CS_DOMAIN_HOST);
        if (host != CS_NONE && nodes_in(design, host) != 0) {
            first = first == CS_NONE ? host : first;
            chosen = cs_planned_risk(planner, add(planner, kind, host)) == nullptr ? host : CS_NONE;
            planner->n_tests--;
        }
    }
    if (first != CS_NONE) {
        (void)add(planner, kind, chosen == CS_NONE ? first : chosen);
    }
    if (chosen != CS_NONE && cs_count_domains(design, CS_DOMAIN_HOST) > 1) {
        cs_planner_leave_out(planner, CS_PLAN_TEXT(planner, CS_T_PLAN_OUT_MORE_PLACES));
    }
}

static bool has_other_nodes(const struct cs_design *design, cs_nodes nodes)
{
    bool found = false;
    for (int i = 0; i < design->n_nodes; i++) {
        found = found || (!has(nodes, i) && !design->nodes[i].starts_off);
    }
    return found;
}

/* Sites before rooms. A room with the same nodes as its site adds nothing. */
void cs_planned_tests_find_rooms(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    cs_nodes tested[CS_MOST_ROOMS];
    size_t count = 0;
    int whole = CS_NONE; /* the innermost that has all nodes */
    for (int type = CS_DOMAIN_SITE; has_places(planner) && type <= CS_DOMAIN_ROOM; type++) {
        for (int i = 0; i < all->n_domains; i++) {
            const cs_nodes nodes = (int)all->domains[i].type == type ? nodes_in(design, i) : 0;
            bool is_new = nodes != 0;
            for (size_t k = 0; k < count; k++) {
                is_new = is_new && tested[k] != nodes;
            }
            if (is_new && !has_other_nodes(design, nodes)) {
                whole = i;
            } else if (is_new && count == CS_MOST_ROOMS) {
                cs_planner_leave_out(planner, CS_PLAN_TEXT(planner, CS_T_PLAN_OUT_MORE_PLACES));
            } else if (is_new) {
                tested[count++] = nodes;
                cs_planned_take_recorders(planner, add(planner, kind, i));
            }
        }
    }
    if (count == 0 && whole != CS_NONE) {
        (void)add(planner, kind, whole); /* for the reason why it is left out */
    }
}

/* ---- Safety ---- */

static bool has_witness(const struct cs_design *design, int domain)
{
    return design->witness != CS_NONE &&
           cs_domain_within(design, cs_witness_domain(design), domain);
}

/* Without counting on dynamic quorum, or on a witness that one of the nodes provides. */
static bool keeps_majority(const struct cs_design *design, cs_nodes nodes)
{
    int64_t all = 0;
    int64_t left = 0;
    for (int i = 0; i < design->n_nodes; i++) {
        const int64_t votes = design->nodes[i].props[CS_P_NODE_WEIGHT].value;
        all += votes;
        left += has(nodes, i) || design->nodes[i].starts_off ? 0 : votes;
    }
    if (design->witness != CS_NONE) {
        const int host = design->witness_host - 1;
        all++;
        left += host >= 0 && host < design->n_nodes && has(nodes, host) ? 0 : 1;
    }
    return 2 * left > all;
}

/* What goes down with a host besides its nodes; NULL: nothing. */
static const char *other_guest(const struct cs_planner *planner, int host)
{
    const struct cs_design *design = planner->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    for (int i = 0; i < design->n_computers; i++) {
        if (cs_machine_domain(design, design->n_nodes + i) == host) {
            return design->computers[i].name;
        }
    }
    bool is_shared = cs_storage_domain(design) == host ||
                     (all->mirror.present &&
                      (all->mirror.arrays[0].domain == host ||
                       all->mirror.arrays[1].domain == host ||
                       (all->mirror.has_witness && all->mirror.witness_domain == host)));
    for (int i = 0; i < all->n_switches; i++) {
        is_shared = is_shared || all->switches[i].domain == host;
    }
    if (is_shared) {
        return CS_PLAN_TEXT(planner, CS_T_PLAN_OUT_SHARED_PART);
    }
    return has_witness(design, host) ? CS_PLAN_TEXT(planner, CS_T_PLAN_THE_WITNESS) : nullptr;
}

static const char *because(const struct cs_planner *planner, const struct cs_planned_test *test,
                           enum cs_fixed_text text, const char *part)
{
    return CS_PLAN_SAY(planner, text, {"name", cs_planned_heading(planner, test).title},
                       {"part", part});
}

const char *cs_place_risk(const struct cs_planner *planner, const struct cs_planned_test *test)
{
    const struct cs_design *design = planner->design;
    const char *guest = test->kind == CS_PLANNED_HOST ? other_guest(planner, test->domain)
                                                      : nullptr;
    if (cs_is_assumed(test->name)) {
        return because(planner, test, CS_T_PLAN_OUT_ASSUMED, test->name);
    }
    if (!has_other_nodes(design, test->nodes)) {
        return because(planner, test, CS_T_PLAN_OUT_ALL_NODES, "");
    }
    if (guest != nullptr) {
        return because(planner, test, CS_T_PLAN_OUT_GUEST, guest);
    }
    if (!keeps_majority(design, test->nodes)) {
        return because(planner, test, CS_T_PLAN_OUT_MAJORITY, "");
    }
    for (int i = 0; i < design->n_groups; i++) {
        if (has(test->nodes, test->start[i])) {
            return because(planner, test, CS_T_PLAN_OUT_CANNOT_LEAVE, design->groups[i].name);
        }
    }
    return nullptr;
}

/* ---- Words ---- */

static void instruct(const struct cs_planner *planner, const struct cs_planned_test *test,
                     struct cs_instructions *to, enum cs_fixed_text text, const char *command)
{
    cs_instruct(planner, to, cs_planned_say(planner, test, text), command);
}

void cs_place_checks(const struct cs_planner *planner, const struct cs_planned_test *test,
                     struct cs_instructions *to)
{
    if (planner->design->witness != CS_NONE) {
        instruct(planner, test, to, CS_T_PLAN_CHECK_QUORUM, "(Get-ClusterQuorum).QuorumResource");
    }
    if (test->kind == CS_PLANNED_HOST) {
        instruct(planner, test, to, CS_T_PLAN_HOST_NEEDS, nullptr);
    }
    instruct(planner, test, to,
             test->kind == CS_PLANNED_HOST ? CS_T_PLAN_PLACE_HOST_ACCESS : CS_T_PLAN_PLACE_ACCESS,
             nullptr);
}

/* Without -Force, Stop-Computer ends no program that has unsaved work. */
void cs_place_instructions(const struct cs_planner *planner, const struct cs_planned_test *test,
                           enum cs_planned_phase phase, struct cs_instructions *to)
{
    const char *text = cs_planned_say(
        planner, test, phase == CS_PLANNED_BACK ? CS_T_PLAN_PLACE_BACK : CS_T_PLAN_PLACE_DO);
    if (phase == CS_PLANNED_BACK) {
        if (test->kind == CS_PLANNED_HOST) {
            instruct(planner, test, to, CS_T_PLAN_HOST_BACK, nullptr);
        }
        cs_instruct(planner, to, text, nullptr);
        return;
    }
    struct cs_text names = {0};
    for (int i = 0; i < planner->design->n_nodes; i++) {
        if (has(test->nodes, i)) {
            cs_plan_list_quoted(planner, &names, planner->design->nodes[i].name);
        }
    }
    cs_instruct(planner, to, text,
                cs_arena_printf(planner->arena, "Stop-Computer -ComputerName %s",
                                cs_text_keep(planner->arena, &names)));
    if (test->kind == CS_PLANNED_HOST) {
        instruct(planner, test, to, CS_T_PLAN_HOST_DO, nullptr);
    }
}

const char *cs_place_not_proven(const struct cs_planner *planner,
                                const struct cs_planned_test *test)
{
    const struct cs_design *design = planner->design;
    const bool is_host = test->kind == CS_PLANNED_HOST;
    const size_t running = cs_components_in(planner, test->domain, CS_C_RECORDING_SERVER).count -
                           test->recorders.count;
    struct cs_text out = {0};
    cs_text_puts(
        &out, cs_planned_say(planner, test, is_host ? CS_T_PLAN_HOST_LIMIT : CS_T_PLAN_ROOM_LIMIT));
    if (is_host && design->infrastructure.hypervisor.restarts) {
        cs_text_printf(&out, " %s", CS_PLAN_TEXT(planner, CS_T_PLAN_HOST_LIMIT_RESTART));
    }
    if (has_witness(design, test->domain)) {
        cs_text_printf(&out, " %s", CS_PLAN_TEXT(planner, CS_T_PLAN_ROOM_HAS_WITNESS));
    }
    if (design->n_disks > 0 && cs_domain_within(design, cs_storage_domain(design), test->domain)) {
        cs_text_printf(&out, " %s", cs_planned_say(planner, test, CS_T_PLAN_ROOM_HAS_STORAGE));
    }
    if (running > 0) {
        cs_text_printf(&out, " %s",
                       CS_PLAN_SAY(planner, CS_T_PLAN_ROOM_HAS_RECORDERS, {"name", test->name},
                                   {"count", cs_plan_number(planner, (int64_t)running)}));
    }
    return cs_text_keep(planner->arena, &out);
}
