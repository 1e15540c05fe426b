/* Management Server Failover. Its tests stop the services in order, begin only while the nodes are
 * synchronized, and never force a node or separate the two. M… are the facts of pair-facts.md. */
#include "language/english/acceptance_tests.h"
#include "scenarios/src/check/peers.h"
#include "study/acceptance/planner.h"

void cs_planned_tests_find_pair(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    if (design->pair.present) {
        const bool is_second = kind == CS_PLANNED_PAIR_RESTART;
        struct cs_planned_test *planned = cs_planned_add(planner, kind, "", CS_NONE, CS_NONE);
        planned->node = cs_peer_name(design, is_second ? CS_SECONDARY : CS_PRIMARY);
        planned->detail = cs_peer_name(design, is_second ? CS_PRIMARY : CS_SECONDARY);
    }
}

/* With an external SQL Server, the console shows no state of the data (M3). */
static void require_roles(const struct cs_planner *planner, struct cs_instructions *to,
                          enum cs_fixed_text text, int leader)
{
    const struct cs_design *design = planner->design;
    const char *states = CS_PLAN_SAY(
        planner, cs_pair_has_sql(design) ? CS_T_PLAN_PAIR_UPTODATE : CS_T_PLAN_PAIR_ROLES,
        {"node", cs_peer_name(design, leader)},
        {"other", cs_peer_name(design, leader == CS_PRIMARY ? CS_SECONDARY : CS_PRIMARY)});
    cs_instruct(planner, to, CS_PLAN_SAY(planner, text, {"states", states}), nullptr);
}

void cs_plan_check_pair(const struct cs_planner *planner, struct cs_instructions *to,
                        enum cs_fixed_text text)
{
    if (planner->design->pair.present) {
        require_roles(planner, to, text, CS_PRIMARY);
    }
}

void cs_pair_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                    struct cs_instructions *to, struct cs_acceptance_test *test)
{
    cs_plan_check_pair(planner, to, CS_T_PLAN_PAIR_READY);
    if (planned->kind == CS_PLANNED_PAIR_RESTART) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_CHECK_SERVER),
                    cs_other_services_command(planner, false));
        return;
    }
    cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_PAIR_QUIET), nullptr);
    if (planned->kind == CS_PLANNED_PAIR_STOP) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_PAIR_MEASURE), nullptr);
        test->not_proven = CS_PLAN_TEXT(planner, CS_T_PLAN_PAIR_LIMIT);
    }
}

void cs_pair_way_back(const struct cs_planner *planner, const struct cs_planned_test *planned,
                      struct cs_instructions *to)
{
    if (planned->kind == CS_PLANNED_PAIR_STOP) {
        cs_instruct(planner, to, cs_planned_instruction(planner, planned, CS_PLANNED_BACK).text,
                    nullptr);
    }
    if (planned->kind != CS_PLANNED_PAIR_RESTART) {
        require_roles(planner, to, CS_T_PLAN_PAIR_READY_AGAIN, CS_SECONDARY);
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_SWAP_BACK), nullptr);
    }
}
