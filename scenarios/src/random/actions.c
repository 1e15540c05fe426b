/* Random sequences of faults, repairs and operator actions. */
#include "scenarios/src/random/parts.h"
#include "vocabulary/faults.h"

/* ---- What ---- */

static enum family family_of_fault(uint64_t needs, enum cs_verb_id verb)
{
    bool target = verb >= CS_V_FAIL_STORAGE && verb <= CS_V_REPAIR_WITNESS;
    if (target || (needs & CS_A_DISK) != 0) {
        return FAMILY_STORAGE;
    }
    if ((needs & CS_A_NETWORK) != 0) {
        return FAMILY_NETWORK;
    }
    return (needs & CS_A_RESOURCE) != 0 ? FAMILY_SERVICE : FAMILY_NODE;
}

static enum family family_of(enum cs_verb_id verb)
{
    uint64_t needs = cs_verbs[verb].needs;
    if (verb >= FIRST_EXTENDED) {
        return verb >= FIRST_OF_REPLICAS ? FAMILY_REPLICAS : FAMILY_EXTENDED;
    }
    if (verb == CS_V_SET_PROPERTY) {
        return FAMILY_PROPERTY;
    }
    if ((needs & (CS_A_DIAGNOSTIC | CS_A_DATABASE)) != 0) {
        return FAMILY_SQL;
    }
    if (verb > CS_V_REMOVE_DUPLICATE) { /* the last verb of the cluster alone */
        return FAMILY_PEOPLE;
    }
    if (cs_verbs[verb].class != CS_VERB_OPERATOR) {
        return family_of_fault(needs, verb);
    }
    bool role = (needs & (CS_A_GROUP | CS_A_RESOURCE)) != 0;
    return role ? FAMILY_ROLE_OPERATOR : FAMILY_NODE_OPERATOR;
}

/* How likely an extended verb is, in percent of the likeliest: domains have most to show, an
 * evicted node is gone for good, and most repairs follow their faults. */
static unsigned share_of(enum cs_verb_id verb)
{
    return verb == CS_V_FAIL_DOMAIN                           ? 100
           : verb == CS_V_CUT_LINK || verb == CS_V_FAIL_ARRAY ? 50
           : cs_verbs[verb].class == CS_VERB_FAULT            ? 20
                                                              : 6;
}

/* A family by its weight, then any of its verbs that the design has a use for; there always is one:
 * see choose_shares. */
static enum cs_verb_id some_verb(struct maker *m)
{
    unsigned sum = 0;
    for (int i = 0; i < FAMILIES; i++) {
        sum += m->swarm.weight[i];
    }
    unsigned draw = (unsigned)below(m, sum);
    int family = 0;
    while (draw >= m->swarm.weight[family]) {
        draw -= m->swarm.weight[family++];
    }
    uint64_t verbs = m->replicas.groups > 0 ? END_OF_REPLICAS
                     : m->extended          ? FIRST_OF_REPLICAS
                                            : FIRST_EXTENDED;
    for (;;) {
        enum cs_verb_id verb = (enum cs_verb_id)below(m, verbs);
        /* healing mends neither a hang that waits for the next call, nor a lasting fault of a
         * component */
        bool of_component = (cs_verbs[verb].needs & CS_A_COMPONENT) != 0 &&
                            (verb == CS_V_HANG_COMPONENT || cs_verb_has(verb, CS_TRAIT_STANDS));
        bool latent = m->healing && (verb == CS_V_HANG_MONITOR || of_component);
        if (family_of(verb) == (enum family)family && cs_can_be_done(m, verb) && !latent &&
            !cs_verb_has(verb, CS_TRAIT_PAIR) &&
            (family != FAMILY_EXTENDED || chance(m, share_of(verb)))) {
            return verb;
        }
    }
}

static struct objects some_objects(struct maker *m)
{
    struct objects o;
    o.network = (int)below(m, (uint64_t)m->networks);
    o.node = (int)below(m, (uint64_t)m->nodes);
    o.to = (o.node + 1 + (int)below(m, (uint64_t)m->nodes - 1)) % m->nodes;
    o.disk = m->disks > 0 ? (int)below(m, (uint64_t)m->disks) : CS_NONE;
    o.controller = m->controllers > 0 ? (int)below(m, (uint64_t)m->controllers) : CS_NONE;
    o.group = (int)below(m, (uint64_t)m->roles);
    o.resource = (int)below(m, (uint64_t)m->resources);
    cs_choose_places(m, &o);
    return o;
}

/* What the verb acts on: with the node on the network, or with a path to the disk. */
static struct objects objects_for(struct maker *m, enum cs_verb_id verb)
{
    uint64_t needs = cs_verbs[verb].needs;
    struct objects o = some_objects(m);
    if (chance(m, m->swarm.focus)) {
        o = m->focus;
    }
    if ((needs & CS_A_SWITCH) != 0) {
        o.network = m->places.network_of[o.network_switch];
    } else if (m->places.cameras && verb == CS_V_FAIL_NETWORK && chance(m, 30)) {
        o.network = m->networks;
    }
    bool on_network = (needs & (CS_A_NETWORK | CS_A_SWITCH)) != 0 && o.network < m->networks;
    uint64_t fit = on_network                 ? m->on[o.network]
                   : (needs & CS_A_DISK) != 0 ? m->seen_by[o.disk]
                                              : ~UINT64_C(0);
    while ((fit >> o.node & 1) == 0) {
        o.node = (o.node + 1) % m->nodes;
    }
    if (verb == CS_V_REMOVE_CLUSTER_NODE && m->healing && o.node == 0) {
        o.node = 1; /* one node must be left to come back */
    }
    if (o.to == o.node) {
        o.to = (o.node + 1) % m->nodes;
    }
    if ((needs & CS_A_DIAGNOSTIC) != 0) {
        o.resource = cs_resource_of_type(m, m->replicas.groups > 0 ? CS_TYPE_AVAILABILITY_GROUP
                                                                   : CS_TYPE_SQL_SERVER);
    }
    if (verb >= FIRST_OF_REPLICAS) {
        cs_aim_at_replicas(m, &o);
    }
    return o;
}

/* ---- How it is written ---- */

/* One to three sides; a node may be in none. */
static void put_sides(struct maker *m)
{
    int sides = 1 + (int)below(m, 3);
    bool some_in_none = sides == 1 || chance(m, 20);
    int side_of[NODES];
    for (int i = 0; i < m->nodes; i++) {
        side_of[i] = (int)below(m, (uint64_t)sides + some_in_none);
    }
    side_of[below(m, (uint64_t)m->nodes)] = 0; /* no list is empty */
    put(m, ", \"sides\": [");
    const char *open = "[";
    for (int side = 0; side < sides; side++) {
        bool any = false;
        for (int i = 0; i < m->nodes; i++) {
            if (side_of[i] == side) {
                cs_text_printf(m->out, "%s\"N%d\"", any ? ", " : open, i + 1);
                any = true;
                open = ", [";
            }
        }
        put(m, any ? "]" : "");
    }
    put(m, "]");
}

/* The flags that it gets. */
static unsigned put_flags(struct maker *m, const struct cs_verb *verb, const struct objects *o)
{
    const unsigned may = verb->may, options = verb->options;
    if ((options & CS_O_FAILOVER_MODE) != 0) {
        cs_put_modes(m);
        return 0;
    }
    unsigned put_already = 0;
    const unsigned percent = (options & (CS_O_DRAIN | CS_O_FORCE_DRAIN)) != 0 ? 60 : 30;
    for (const struct cs_member *it = cs_members; it < cs_members + CS_MEMBERS; it++) {
        bool excluded = (it->option == CS_O_PREVENT_QUORUM && put_already & CS_O_FORCE_QUORUM) ||
                        (it->option == CS_O_FORCE_DRAIN && (put_already & CS_O_DRAIN) == 0);
        const char *value = (options & it->option) == 0 || excluded ? nullptr
                            : it->option != CS_O_FAILBACK ? (chance(m, percent) ? "true" : nullptr)
                            : chance(m, percent)          ? "\"Immediate\""
                            : chance(m, percent)          ? "\"Policy\""
                                                          : nullptr;
        /* Storage that has to start would put off what follows it until after the healing. */
        if (value != nullptr && !(m->healing && it->option == CS_O_POWER_LOSS)) {
            cs_text_printf(m->out, ", \"%s\": %s", it->name, value);
            put_already |= it->option;
        }
    }
    bool to = (may & CS_A_TO) != 0 &&
              ((options & CS_O_DRAIN) == 0 || (put_already & CS_O_DRAIN) != 0);
    if (to && chance(m, 40)) {
        cs_put_one(m, "to", "N", o->to);
    }
    if ((may & CS_A_NODE) != 0 && chance(m, 50)) {
        cs_put_one(m, "node", "N", o->node);
    }
    return put_already;
}

/* What an action acts on, and ends it. */
static void put_action(struct maker *m, struct done *done)
{
    enum cs_verb_id verb = done->verb;
    const struct objects *o = &done->objects;
    static const int losses[] = {0, 1000, 200000, 500000, 900000, 1000000};
    uint64_t needs = cs_verbs[verb].needs | (cs_is_mainly_of_nodes(verb) ? CS_A_NODE : 0);
    cs_text_printf(m->out, ", \"do\": \"%s\"", cs_verbs[verb].name);
    if (verb == CS_V_SET_PROPERTY) {
        cs_put_set_property(m, o);
    } else if (!cs_put_computer_instead(m, verb, o)) {
        struct {
            unsigned flag;
            const char *member, *letter;
            int number;
        } members[] = {{CS_A_NODE, "node", "N", o->node},
                       {CS_A_TO, "to", "N", o->to},
                       {CS_A_NETWORK, "network", "Net", o->network},
                       {CS_A_DISK, "disk", "D", o->disk},
                       {CS_A_CONTROLLER, "controller", "S", o->controller},
                       {CS_A_GROUP, "group", "G", o->group},
                       {CS_A_RESOURCE, "resource", "R", o->resource}};
        for (size_t i = 0; i < CS_LEN(members); i++) {
            if ((needs & members[i].flag) != 0) {
                cs_put_one(m, members[i].member, members[i].letter, members[i].number);
            }
        }
        if ((needs & CS_A_SIDES) != 0) {
            put_sides(m);
        }
        if ((needs & CS_A_VALUE) != 0) {
            cs_text_printf(m->out, ", \"value\": %d", losses[below(m, CS_LEN(losses))]);
        }
        (verb >= FIRST_OF_REPLICAS ? cs_put_replica_database : cs_put_places)(m, verb, o);
        cs_put_software_members(m, verb, o->node);
        unsigned flags = put_flags(m, &cs_verbs[verb], o);
        done->prevent_quorum = (flags & CS_O_PREVENT_QUORUM) != 0;
        done->one_copy = (flags & CS_O_ONE_COPY) != 0;
    }
    put(m, ", \"mayHaveNoEffect\": true}");
}

/* A repair with the same members; else the verb itself. */
enum cs_verb_id cs_repair_of(enum cs_verb_id verb)
{
    int repair = cs_repair_verb(verb);
    bool is = repair != CS_NONE && cs_verbs[verb].class == CS_VERB_FAULT &&
              cs_verbs[repair].class == CS_VERB_REPAIR &&
              (repair == CS_V_REPAIR_SERVICE ||
               (cs_verbs[repair].may | CS_A_COMPUTER) == (cs_verbs[verb].may | CS_A_COMPUTER));
    return is ? (enum cs_verb_id)repair : verb;
}

/* ---- When ---- */

static cs_time put_after(struct maker *m, int before, cs_time delay)
{
    cs_time most = m->until - m->done[before].at;
    delay = m->healing && delay > most ? most : delay;
    cs_text_printf(m->out, "\"after\": \"a%d\", ", before + 1);
    cs_put_duration(m, "delay", delay);
    return m->done[before].at + delay;
}

/* When the action is due: in what is to be mended at the end no later than `until`, and never only
 * when something is seen, which may be any time. */
static cs_time put_when(struct maker *m, int number)
{
    static const char *const seen[] = {"Online", "Offline", "Failed"};
    const struct swarm *s = &m->swarm;
    cs_text_printf(m->out, "%s{\"id\": \"a%d\", ", number > 0 ? ",\n " : "", number + 1);
    if (!m->healing && chance(m, s->observed)) {
        int role = 1 + (int)below(m, (uint64_t)m->roles);
        cs_text_printf(m->out, "\"when\": {\"group\": \"G%d\", \"is\": \"%s\"}, ", role,
                       seen[below(m, CS_LEN(seen))]);
        cs_put_duration(m, "delay", cs_some_time(m, s->delay));
        return m->until;
    }
    if (number > 0 && chance(m, s->after)) {
        int before = (int)below(m, (uint64_t)number);
        return put_after(m, before, chance(m, s->at_once) ? 0 : cs_some_time(m, s->delay));
    }
    bool hot = chance(m, s->hot);
    cs_time at = hot ? m->hot + cs_some_time(m, s->hot_for) : cs_some_time(m, m->until);
    at = at < m->until ? at : m->until;
    cs_put_duration(m, "at", at);
    return at;
}

/* The process of one component ends again and again, as IIS allows only so often. */
static void put_crashes(struct maker *m)
{
    int component = cs_some_component(m, CS_V_KILL_COMPONENT);
    int count = 4 + (int)below(m, 3);
    cs_time at = cs_some_time(m, m->until);
    for (int i = 0; i < count && at <= m->until; i++) {
        cs_text_printf(m->out, ",\n {\"id\": \"c%d\", ", i + 1);
        cs_put_duration(m, "at", at);
        put(m, ", \"do\": \"KillComponent\"");
        cs_put_one(m, "component", "K", component);
        put(m, ", \"mayHaveNoEffect\": true}");
        at += 30 * CS_SECOND + cs_some_time(m, CS_MINUTE);
    }
}

void cs_put_actions(struct maker *m)
{
    m->unpreferred = false;
    m->focus = some_objects(m);
    put(m, "\"actions\": [");
    for (int i = 0; i < m->swarm.actions; i++) {
        enum cs_verb_id verb = some_verb(m);
        struct objects objects = objects_for(m, verb);
        if ((cs_verbs[verb].needs & CS_A_NODE) != 0 && verb < FIRST_OF_REPLICAS &&
            objects.network == m->networks) {
            verb = CS_V_FAIL_SWITCH; /* no node has an adapter for the cameras' network */
        }
        if ((cs_verbs[verb].needs & CS_A_TO_DOMAIN) != 0 && objects.to_domain == CS_NONE) {
            verb = CS_V_CUT_LINK; /* a route is between two domains */
        }
        int fault = m->n_done;
        CS_ASSERT(fault + 1 < ACTIONS);
        m->done[fault] = (struct done){.verb = verb, .objects = objects};
        m->done[fault].at = put_when(m, fault);
        m->n_done++;
        put_action(m, &m->done[fault]);
        if (cs_repair_of(verb) != verb && chance(m, m->swarm.repairs)) {
            struct done *repair = &m->done[m->n_done++];
            *repair = (struct done){.verb = cs_repair_of(verb), .objects = objects};
            cs_text_printf(m->out, ",\n {\"id\": \"a%d\", ", m->n_done);
            repair->at = put_after(m, fault, cs_some_time(m, m->swarm.repaired_within));
            put_action(m, repair);
        }
    }
    if (m->extended && m->software && !m->healing && chance(m, 25)) {
        put_crashes(m);
    }
    cs_put_defects(m);
}
