/* Candidates for Management Server Failover. */
#include "campaign/split_brain.h"
#include "models/sql/hosting.h"
#include "scenarios/check/peers.h"
#include "study/advice/finders.h"

static bool set_member(const struct cs_evidence *e, const char *member, const char *value,
                       struct cs_candidate *c)
{
    cs_candidate_set(e->arena, c, value, "ManagementServerFailover.%s", member);
    return true;
}

/* ---- Settings ---- */

bool cs_propose_pair_default(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    static const enum cs_prop_id settings[CS_REMEDIES] = {
        [CS_R_PAIR_FAILOVER] = CS_P_PAIR_FAILOVER,
        [CS_R_PAIR_BOOT] = CS_P_START_AT_BOOT,
        [CS_R_PAIR_PROCESSES] = CS_P_PROCESS_POLL,
        [CS_R_FAILOVER_LICENCE] = CS_P_LICENSED,
    };
    const struct cs_prop *setting = &cs_props[settings[c->remedy]];
    CS_ASSERT(setting->scope == CS_SCOPE_PAIR);
    if (place > 0) {
        return false;
    }
    cs_allow_no_effect(e, CS_V_START_PAIR_NODE, c);
    return set_member(e, setting->name, setting->unit == CS_UNIT_BOOL ? "1" : "null", c);
}

/* ---- Split brain ---- */

bool cs_propose_pair_heartbeat(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_failover_pair *pair = &e->scenario->design->pair;
    return place == 0 && pair->present && pair->props[CS_P_SECOND_HEARTBEAT].value == 0 &&
           set_member(e, cs_props[CS_P_SECOND_HEARTBEAT].name, "1", c);
}

/* The room or site of the computer that has only one of the nodes; CS_NONE. */
static int side_of(const struct cs_design *design, int computer)
{
    int place = cs_machine_domain(design, design->n_nodes + computer);
    int room = cs_domain_around(design, place, CS_DOMAIN_ROOM);
    return cs_splitting_domain(
        design, room != CS_NONE ? room : cs_domain_around(design, place, CS_DOMAIN_SITE));
}

bool cs_checker_takes_side(const struct cs_design *design)
{
    return cs_pair_has_sql(design) && cs_limits_split_loss(design) &&
           side_of(design, design->pair.computers[CS_PRIMARY]) != CS_NONE;
}

/* It must outlast either node unless it is to take a side, and be no workstation, which people
 * switch off. */
static bool suits_checker(const struct cs_design *design, int computer)
{
    bool suits = cs_pair_node_on(design, computer) == CS_NONE &&
                 (cs_checker_takes_side(design)
                      ? side_of(design, computer) != CS_NONE
                      : cs_splitting_domain(
                            design, cs_machine_domain(design, design->n_nodes + computer)) ==
                            CS_NONE);
    for (int i = 0; suits && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        suits = it->computer != computer ||
                (it->type != CS_C_SMART_CLIENT && it->type != CS_C_MANAGEMENT_CLIENT);
    }
    return suits;
}

static bool choose_checker(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    for (int i = 0; i < design->n_computers; i++) {
        if (suits_checker(design, i)) {
            c->words.name = design->computers[i].name;
            return set_member(e, "SplitBrainChecker", cs_as_json(e->arena, c->words.name), c);
        }
    }
    return false;
}

bool cs_propose_checker(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_failover_pair *pair = &e->scenario->design->pair;
    return place == 0 && pair->present && pair->checker == CS_NONE && choose_checker(e, c);
}

bool cs_propose_other_checker(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    return place == 0 && !cs_checker_takes_side(e->scenario->design) && choose_checker(e, c);
}

/* ---- SQL Server ---- */

/* Not for a run: its failure of the computer would no longer hit SQL Server. */
bool cs_propose_pair_sql(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || e->story != NULL || !design->pair.present || cs_pair_has_sql(design) ||
        cs_sql_computer(design) == CS_NONE) {
        return false;
    }
    c->words.name = design->computers[cs_sql_computer(design)].name;
    cs_candidate_set(e->arena, c, cs_as_json(e->arena, cs_peer_name(design, CS_PRIMARY)),
                     "SqlServer.Computer");
    return true;
}
