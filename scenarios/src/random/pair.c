/* scenarios/src/random/pair.c: scenarios with Management Server Failover. They have no cluster. C1
 * and C2 are the nodes, C3 may run SQL Server, C4 records and C5 has the clients. */
#include "scenarios/src/random/parts.h"

enum { SQL_COMPUTER = 2, RECORDER, DESK, PAIR_COMPUTERS };

/* ---- The design ---- */

static void put_machines(struct maker *m)
{
    put(m, "\"Networks\": [{\"Name\": \"Net1\", \"Role\": 3, \"Address\": \"10.0.0.0\", "
           "\"AddressMask\": \"255.255.255.0\"");
    cs_put_switches(m, 0);
    put(m, "}],\n\"Computers\": [");
    for (int i = 0; i < PAIR_COMPUTERS; i++) {
        cs_text_printf(m->out, "%s{\"Name\": \"C%d\", \"Network\": \"Net1\"", i > 0 ? ",\n " : "",
                       i + 1);
        cs_put_machine_place(m);
        cs_put_timings(m, CS_SCOPE_COMPUTER);
        put(m, "}");
    }
    put(m, "],\n\"ManagementServerFailover\": {\"Primary\": \"C1\", \"Secondary\": \"C2\", "
           "\"VirtualName\": \"V\", \"VirtualAddress\": \"10.0.0.100\"");
    if (chance(m, 30)) {
        cs_put_one(m, "SplitBrainChecker", "C", SQL_COMPUTER + (int)below(m, 3));
    }
    cs_put_properties(m, CS_SCOPE_PAIR, CS_NONE);
    cs_put_timings(m, CS_SCOPE_PAIR);
    put(m, "}");
}

static void put_component(struct maker *m, enum cs_component_id type)
{
    int number = m->components++;
    m->component[number] = type;
    m->component_on[number] = type < CS_C_RECORDING_SERVER    ? 0
                              : type == CS_C_RECORDING_SERVER ? RECORDER
                                                              : DESK;
    if (type == CS_C_EVENT_SERVER && chance(m, 15)) {
        m->component_on[number] = SQL_COMPUTER;
    }
    cs_text_printf(m->out, "%s{\"Component\": \"%s\"", number > 0 ? ",\n " : "",
                   cs_component_types[type].name);
    cs_put_one(m, "Name", "K", number);
    cs_put_one(m, "Computer", "C", m->component_on[number]);
    if ((cs_component_types[type].needs & CS_NEEDS_DATABASE) != 0) {
        cs_put_one(m, "Database", "Db", (int)below(m, (uint64_t)m->databases));
    }
    put(m, chance(m, 20) ? ", \"ManagementServer\": \"http://10.0.0.100/\"" : "");
    cs_put_timings(m, CS_SCOPE_COMPONENT);
    put(m, "}");
}

static void put_software(struct maker *m)
{
    m->sql_computer = chance(m, 25) ? SQL_COMPUTER : 0;
    m->databases = 2;
    put(m, ",\n\"SqlServer\": {\"Edition\": \"Standard\"");
    cs_put_one(m, "Computer", "C", m->sql_computer);
    put(m, ", \"Databases\": [{\"Name\": \"Db1\"");
    cs_put_timings(m, CS_SCOPE_DATABASE);
    put(m, "}, {\"Name\": \"Db2\"}]},\n\"ServiceAccounts\": [{\"Account\": \"A1\"}],\n"
           "\"XProtect\": {\"Product\": \"XProtect Corporate\", \"ServiceAccount\": "
           "\"A1\",\n\"Components\": [");
    for (int type = 0; type < CS_COMPONENT_TYPES; type++) {
        bool is_needed = type == CS_C_MANAGEMENT_SERVER || type == CS_C_IIS ||
                         type == CS_C_RECORDING_SERVER || type == CS_C_SMART_CLIENT;
        if (is_needed || chance(m, 70)) {
            put_component(m, (enum cs_component_id)type);
        }
    }
    put(m, "]}");
}

/* ---- Actions ---- */

/* What can happen, what ends it (or the same verb: nothing has to), and how likely it is. */
static const struct incident {
    enum cs_verb_id verb, end;
    unsigned percent;
} incidents[] = {
    {CS_V_POWER_LOSS, CS_V_POWER_ON, 100},
    {CS_V_CRASH, CS_V_CRASH, 30},
    {CS_V_RESTART_COMPUTER, CS_V_RESTART_COMPUTER, 30},
    {CS_V_STOP_COMPUTER, CS_V_POWER_ON, 20},
    {CS_V_INSTALL_UPDATES, CS_V_INSTALL_UPDATES, 10},
    {CS_V_PULL_CABLE, CS_V_PLUG_CABLE, 50},
    {CS_V_FAIL_NETWORK, CS_V_REPAIR_NETWORK, 20},
    {CS_V_KILL_SERVICE, CS_V_REPAIR_SERVICE, 40},
    {CS_V_HANG_SERVICE, CS_V_REPAIR_SERVICE, 15},
    {CS_V_KILL_COMPONENT, CS_V_START_SERVICE, 100},
    {CS_V_STOP_SERVICE, CS_V_START_SERVICE, 30},
    {CS_V_HANG_COMPONENT, CS_V_REPAIR_COMPONENT, 20},
    {CS_V_FILL_LOG, CS_V_FREE_LOG, 5},
    {CS_V_DAMAGE_DATABASE, CS_V_RESTORE_SQLDATABASE, 5},
    {CS_V_FAIL_STORAGE, CS_V_REPAIR_STORAGE, 60},
    {CS_V_FAIL_DOMAIN, CS_V_REPAIR_DOMAIN, 70},
    {CS_V_CUT_LINK, CS_V_MEND_LINK, 70},
    {CS_V_FAIL_SWITCH, CS_V_REPAIR_SWITCH, 30},
    {CS_V_START_PAIR_NODE, CS_V_START_PAIR_NODE, 100},
    {CS_V_STOP_PAIR_NODE, CS_V_START_PAIR_NODE, 50},
    {CS_V_RESTART_PAIR_NODE, CS_V_RESTART_PAIR_NODE, 30},
    {CS_V_SWITCH_PAIR, CS_V_SWITCH_PAIR, 50},
    {CS_V_SPLIT_PAIR, CS_V_MEND_PAIR, 70},
    {CS_V_BREAK_PAIR_START, CS_V_REPAIR_PAIR_START, 30},
    {CS_V_FAIL_REPLICATION, CS_V_FAIL_REPLICATION, 20},
};

/* `left_out` has a bit for each incident that this scenario goes without; the first one stays. */
static const struct incident *some_incident(struct maker *m, uint64_t left_out)
{
    for (;;) {
        uint64_t i = below(m, CS_LEN(incidents));
        enum cs_verb_id verb = incidents[i].verb;
        bool has_parts = (cs_verbs[verb].needs & (CS_A_DOMAIN | CS_A_SWITCH)) == 0 ||
                         cs_has_infrastructure_for(m, verb);
        has_parts &= verb != CS_V_FAIL_STORAGE || m->disks > 0;
        bool is_endless = m->healing &&
                          (verb == CS_V_INSTALL_UPDATES || verb == CS_V_DAMAGE_DATABASE);
        if ((i == 0 || (left_out >> i & 1) == 0) && has_parts && !is_endless &&
            chance(m, incidents[i].percent)) {
            return &incidents[i];
        }
    }
}

/* Here `node` is a computer or CS_NONE, and `resource` a component. */
static struct objects objects_for(struct maker *m, enum cs_verb_id verb)
{
    uint64_t needs = cs_verbs[verb].needs;
    struct objects o = {.node = CS_NONE};
    cs_choose_places(m, &o);
    o.database = CS_NONE;
    if ((needs & CS_A_COMPONENT) != 0) {
        o.resource = chance(m, 40) ? 0 : cs_some_component(m, verb);
    } else if ((needs & CS_A_RESOURCE) != 0) {
        o.node = m->sql_computer;
    } else if ((needs & CS_A_HOST) != 0) {
        o.node = (int)below(m, chance(m, 70) ? 2 : PAIR_COMPUTERS);
    } else if ((needs & CS_A_COMPUTER) != 0 ||
               ((cs_verbs[verb].may & CS_A_COMPUTER) != 0 && chance(m, 70))) {
        o.node = (int)below(m, 2);
    }
    return o;
}

static void put_action(struct maker *m, cs_time at, enum cs_verb_id verb, const struct objects *o)
{
    cs_text_printf(m->out, "%s{\"id\": \"%c%d\", ", m->n_done > 0 ? ",\n " : "",
                   is_recovery(m, at) ? 'h' : 'a', m->n_done + 1);
    m->n_done++;
    cs_put_duration(m, "at", at);
    cs_text_printf(m->out, ", \"do\": \"%s\"", cs_verbs[verb].name);
    if (o->node != CS_NONE) {
        cs_put_one(m, "computer", "C", o->node);
    }
    if ((cs_verbs[verb].needs & CS_A_COMPONENT) != 0) {
        cs_put_one(m, "component", "K", o->resource);
    }
    if ((cs_verbs[verb].needs & CS_A_NETWORK) != 0) {
        cs_put_one(m, "network", "Net", 0);
    }
    if ((cs_verbs[verb].needs & CS_A_DATABASE) != 0) {
        cs_put_one(m, "database", "Db", 0);
    }
    cs_put_places(m, verb, o);
    if (verb == CS_V_START_PAIR_NODE && at <= m->until && chance(m, 50)) {
        put(m, ", \"allowDataLoss\": true");
    }
    put(m, ", \"mayHaveNoEffect\": true}");
}

/* Longer than any boot, start, stop or copy that these designs can have. */
#define SETTLED (40 * CS_MINUTE)

/* After all repairs, a person starts the nodes without force. Only a failed replication needs them
 * stopped first (M29). Then neither node may be alone, waiting or stopped, and people can log in.
 */
static void put_healing(struct maker *m, bool must_stop)
{
    static const char *const unhealed[] = {"STOP", "WAIT", "ALONE"};
    for (int i = 0; i < 2 && must_stop; i++) {
        put_action(m, m->until + 2 * SETTLED, CS_V_STOP_PAIR_NODE, &(struct objects){.node = i});
    }
    const struct objects both = {.node = CS_NONE};
    put_action(m, m->until + 3 * SETTLED, CS_V_START_PAIR_NODE, &both);
    put_action(m, m->until + 4 * SETTLED, CS_V_MEND_PAIR, &both); /* only marks the time */
    put(m, "],\n");
    cs_put_duration(m, "until", m->until + 4 * SETTLED + CS_MINUTE);
    put(m, ",\n\"expect\": [{\"client\": \"Log in\", \"is\": \"working\", \"atEnd\": true}");
    for (size_t i = 0; i < 2 * CS_LEN(unhealed); i++) {
        cs_text_printf(
            m->out,
            ",\n {\"pairNode\": \"C%zu\", \"is\": \"%s\", \"never\": true, \"after\": \"h%d\"}",
            1 + i % 2, unhealed[i / 2], m->n_done);
    }
    put(m, "]}\n");
}

void cs_put_pair(struct maker *m)
{
    put_machines(m);
    put_software(m);
    if (m->disks > 0) {
        put(m, ",\n\"Storage\": {\"Name\": \"T\"");
        cs_put_place(m, "FaultDomain");
        put(m, "}");
    }
    cs_put_infrastructure(m);
    put(m, "},\n\"actions\": [");
    uint64_t left_out = below(m, UINT64_C(1) << CS_LEN(incidents));
    bool must_stop = false;
    for (int i = 0; i < m->swarm.actions; i++) {
        const struct incident *it = some_incident(m, left_out);
        struct objects objects = objects_for(m, it->verb);
        cs_time at = chance(m, m->swarm.hot) ? m->hot + cs_some_time(m, m->swarm.hot_for)
                                             : cs_some_time(m, m->until);
        put_action(m, at, it->verb, &objects);
        if (it->end != it->verb && chance(m, m->swarm.repairs)) {
            put_action(m, at + cs_some_time(m, 3 * m->swarm.repaired_within), it->end, &objects);
        }
        if (it->end != it->verb && m->healing) { /* software after the machines that it needs */
            bool is_software = (cs_verbs[it->verb].needs &
                                (CS_A_COMPONENT | CS_A_RESOURCE | CS_A_DATABASE)) != 0;
            put_action(m, m->until + (is_software ? 2 : 1) * SETTLED, it->end, &objects);
        }
        must_stop |= it->verb == CS_V_FAIL_REPLICATION;
    }
    cs_put_defects(m);
    if (m->healing) {
        put_healing(m, must_stop);
    } else {
        put(m, "],\n");
        cs_put_duration(m, "until", m->until + SETTLED);
        put(m, ",\n\"expect\": []}\n");
    }
}
