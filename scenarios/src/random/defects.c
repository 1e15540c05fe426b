/* Random targets that don't start or serve nobody, in designs of every architecture. */
#include "scenarios/src/random/parts.h"

/* What an action is about. A member that is CS_NONE is left out; all CS_NONE: the Cluster service.
 */
struct target {
    int resource, component, node, computer;
};

static bool has_sql_outside(const struct maker *m)
{
    return m->software && m->replicas.groups == 0 &&
           cs_resource_of_type(m, CS_TYPE_SQL_SERVER) == CS_NONE;
}

static struct target some_target(struct maker *m, enum cs_verb_id verb)
{
    struct target it = {CS_NONE, CS_NONE, CS_NONE, CS_NONE};
    const bool is_of_cluster = verb == CS_V_BREAK_CLUSTER_SERVICE ||
                               (m->resources > 0 && (m->components == 0 || chance(m, 50)));
    if (is_of_cluster) {
        it.resource = verb == CS_V_BREAK_CLUSTER_SERVICE ? CS_NONE
                                                         : (int)below(m, (uint64_t)m->resources);
        it.node = chance(m, 70) ? (int)below(m, (uint64_t)m->nodes) : CS_NONE;
    } else if (verb != CS_V_STALL_SERVICE && has_sql_outside(m) && chance(m, 25)) {
        it.computer = m->sql_computer;
    } else {
        it.component = chance(m, 25) ? 0 : (int)below(m, (uint64_t)m->components);
        it.computer = chance(m, 50) ? m->component_on[it.component] : CS_NONE;
    }
    return it;
}

static void put_defect(struct maker *m, cs_time at, enum cs_verb_id verb, struct target it,
                       bool is_temporary)
{
    const struct {
        const char *member, *letter;
        int number;
    } members[] = {{"resource", "R", it.resource},
                   {"component", "K", it.component},
                   {"node", "N", it.node},
                   {"computer", "C", it.computer}};
    cs_text_printf(m->out, ",\n {\"id\": \"%s%d\", ", is_recovery(m, at) ? "hd" : "d",
                   ++m->defects);
    cs_put_duration(m, "at", at);
    cs_text_printf(m->out, ", \"do\": \"%s\"", cs_verbs[verb].name);
    for (size_t i = 0; i < CS_LEN(members); i++) {
        if (members[i].number != CS_NONE) {
            cs_put_one(m, members[i].member, members[i].letter, members[i].number);
        }
    }
    put(m, is_temporary ? ", \"untilRestart\": true" : "");
    put(m, ", \"mayHaveNoEffect\": true}");
}

static void put_one_defect(struct maker *m)
{
    static const enum cs_verb_id verbs[] = {CS_V_BREAK_SERVICE, CS_V_BREAK_SERVICE,
                                            CS_V_BLOCK_SERVICE, CS_V_BLOCK_SERVICE,
                                            CS_V_STALL_SERVICE, CS_V_BREAK_CLUSTER_SERVICE};
    const bool has_cluster = m->resources > 0;
    const enum cs_verb_id verb = verbs[below(m, CS_LEN(verbs) - !has_cluster)];
    const enum cs_verb_id repair = verb == CS_V_BREAK_CLUSTER_SERVICE ? CS_V_REPAIR_CLUSTER_SERVICE
                                                                      : CS_V_REPAIR_SERVICE;
    const struct target it = some_target(m, verb);
    /* A start fails only if something causes one, so most of these faults come early. */
    const cs_time at = cs_some_time(m, chance(m, 60) ? m->until / 10 : m->until);
    put_defect(m, at, verb, it, verb != CS_V_STALL_SERVICE && chance(m, 35));
    const cs_time repaired_at = at + cs_some_time(m, m->swarm.repaired_within);
    if (chance(m, m->swarm.repairs) && repaired_at < m->until) {
        struct target part = it;
        if (it.component == CS_NONE && it.computer == CS_NONE && chance(m, 30)) {
            part.node = (int)below(m, (uint64_t)m->nodes);
        }
        put_defect(m, repaired_at, repair, part, false);
    }
    if (m->healing) {
        put_defect(m, m->until + CS_MS, repair, it, false);
    }
}

void cs_put_defects(struct maker *m)
{
    const struct cs_stream before = m->stream;
    (void)below(m, UINT64_MAX); /* the next number decides something else */
    const int count = m->resources + m->components > 0 && chance(m, 30) ? 1 + (int)below(m, 3) : 0;
    for (int i = 0; i < count; i++) {
        put_one_defect(m);
    }
    m->stream = before;
}
