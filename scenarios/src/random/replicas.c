/* scenarios/src/random/replicas.c: availability groups that nobody thought of. The first roles are
 * groups; their replicas are on the first nodes. */
#include "scenarios/src/random/parts.h"

void cs_choose_replicas(struct maker *m)
{
    struct replicas *it = &m->replicas;
    it->is_basic = chance(m, 30);
    it->groups = m->roles > 1 && chance(m, 40) ? 2 : 1;
    it->count = it->is_basic || m->nodes == 2 ? 2 : 2 + (int)below(m, m->nodes > 3 ? 3 : 2);
}

static void put_replica(struct maker *m, int node)
{
    bool is_synchronous = chance(m, 80);
    cs_text_printf(m->out,
                   "%s{\"Node\": \"N%d\", \"AvailabilityMode\": \"%sSYNCHRONOUS_COMMIT\", "
                   "\"FailoverMode\": \"%s\"",
                   node > 0 ? ", " : "", node + 1, is_synchronous ? "" : "A",
                   is_synchronous && chance(m, 80) ? "AUTOMATIC" : "MANUAL");
    if (chance(m, 5)) {
        put(m, ", \"HasLogins\": false");
    }
    if (chance(m, 5)) {
        put(m, ", \"SuspendedFor\": \"10m\"");
    }
    put(m, "}");
}

/* Database i is in group i modulo their number, but the last one is sometimes in none. */
static void put_group(struct maker *m, int group, int resource)
{
    const struct replicas *it = &m->replicas;
    cs_text_printf(m->out, "%s{\"Resource\": \"R%d\", \"Databases\": [", group > 0 ? ", " : "",
                   resource + 1);
    for (int d = group; d < it->databases; d += it->groups) {
        cs_text_printf(m->out, "%s\"Db%d\"", d > group ? ", " : "", d + 1);
    }
    put(m, "], \"Replicas\": [");
    for (int node = 0; node < it->count; node++) {
        put_replica(m, node);
    }
    put(m, "]}");
}

void cs_put_availability_groups(struct maker *m)
{
    struct replicas *it = &m->replicas;
    it->databases = it->groups + (it->is_basic ? 0 : (int)below(m, 2));
    m->databases = it->databases + chance(m, 15);
    cs_text_printf(m->out, ",\n\"SqlServer\": {\"Edition\": \"%s\", \"AvailabilityGroups\": [",
                   it->is_basic ? "Standard" : "Enterprise");
    for (int r = 0, group = 0; r < m->resources; r++) {
        if (m->type[r] == CS_TYPE_AVAILABILITY_GROUP) {
            put_group(m, group++, r);
        }
    }
    put(m, "], \"Databases\": [");
    for (int i = 0; i < m->databases; i++) {
        cs_text_printf(m->out, "%s{\"Name\": \"Db%d\"", i > 0 ? ", " : "", i + 1);
        cs_put_properties(m, CS_SCOPE_DATABASE, CS_NONE);
        cs_put_timings(m, CS_SCOPE_DATABASE);
        put(m, "}");
    }
    put(m, "]}");
}

void cs_put_modes(struct maker *m)
{
    const uint64_t which = below(m, 3);
    if (which != 0) {
        cs_text_printf(m->out, ", \"availabilityMode\": \"%s\"",
                       cs_availability_modes[below(m, 2)]);
    }
    if (which != 1) {
        cs_text_printf(m->out, ", \"failoverMode\": \"%s\"", cs_failover_modes[below(m, 2)]);
    }
}

void cs_aim_at_replicas(const struct maker *m, struct objects *o)
{
    o->node %= m->replicas.count;
    o->to = (o->node + 1) % m->replicas.count;
    o->group %= m->replicas.groups;
}

void cs_put_replica_database(struct maker *m, enum cs_verb_id verb, const struct objects *o)
{
    /* By the objects and not by a draw, so that a repair gets the database of its fault. */
    if ((cs_verbs[verb].may & CS_A_DATABASE) != 0 && o->resource % 3 == 0) {
        cs_put_one(m, "database", "Db", o->network % m->replicas.databases);
    }
}
