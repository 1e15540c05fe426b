/* scenarios/src/random/parts.h: what the parts of the generator share; for scenarios/src/random
 * alone. */
#ifndef CS_RANDOM_PARTS_H
#define CS_RANDOM_PARTS_H

#include "models/design/design.h"
#include "sim/base/text.h"

enum {
    NODES = 8,
    NETWORKS = 5,
    DISKS = 6,
    ROLES = 5,
    IN_ROLE = 6,
    COMPUTERS = 4,
    COMPONENTS = 24,
    DATABASES = 4,
    DOMAINS = 11,
    SWITCHES = 3 * (NETWORKS + 1),
    ACTIONS = 128,
    VALUES = 5, /* that are tried of each property */
};

/* From this verb on, only `extended` scenarios have them. */
#define FIRST_EXTENDED CS_V_FAIL_DOMAIN
/* From this one on, only those with availability groups. */
#define FIRST_OF_REPLICAS CS_V_KILL_INSTANCE
/* From this one on, verbs are put by a function of their own, such as cs_put_defects. */
#define END_OF_REPLICAS CS_V_BLOCK_SERVICE

/* What actions are about: a scenario has its own share of each. */
enum family {
    FAMILY_NODE,          /* hosts and Cluster services break */
    FAMILY_NODE_OPERATOR, /* cmdlets for nodes, orderly restarts */
    FAMILY_ROLE_OPERATOR, /* cmdlets for roles and resources */
    FAMILY_PROPERTY,      /* Set-Property */
    FAMILY_NETWORK,
    FAMILY_STORAGE,
    FAMILY_SERVICE, /* what resources stand for breaks */
    FAMILY_SQL,
    FAMILY_PEOPLE,   /* XProtect's parts, accounts, certificates, what people do with them */
    FAMILY_EXTENDED, /* the verbs from FIRST_EXTENDED on */
    FAMILY_REPLICAS, /* those from FIRST_OF_REPLICAS on */
    FAMILIES
};

/* What makes one scenario another kind of scenario than the next: all rates and shares. A run in
 * which everything may happen at once finds less than runs that each leave something out. */
struct swarm {
    unsigned weight[FAMILIES];
    unsigned repairs;              /* percent of the faults that have a repair of their own … */
    cs_time repaired_within;       /* … no later than that */
    unsigned after, observed, hot; /* percent of the actions: after another one, when something is
                                      seen, about the hot time */
    unsigned at_once;              /* percent of those after another one: at the same instant */
    cs_time delay, hot_for;        /* the most */
    unsigned focus;                /* percent of the actions that are about the same few things */
    unsigned properties[CS_SCOPES], timings; /* percent of those that the design gives */
    int actions;
};

/* One set of what an action acts on; the repair of a fault acts on the same. */
struct objects {
    int node, to, network, disk, controller, group, resource;
    int domain, to_domain, network_switch, array, database; /* of extended verbs; CS_NONE */
};

/* The infrastructure of a scenario. Sites are the first domains, hosts the last. */
struct places {
    int domains, sites, hosts;
    enum cs_domain_type type[DOMAINS];
    int parent[DOMAINS], guests[DOMAINS];
    int switches, network_of[SWITCHES];
    bool mirror, mirror_witness;
    bool cameras; /* one more network, without a node */
};

/* The availability groups of a scenario; all 0 without. */
struct replicas {
    int groups, count; /* replicas of each */
    int databases;     /* that are in a group */
    bool is_basic;
};

/* An action, as far as others follow it or something must be mended after it. */
struct done {
    enum cs_verb_id verb;
    struct objects objects;
    cs_time at; /* unless it waits for something to be seen */
    bool prevent_quorum, one_copy;
};

/* What was generated so far, as far as later parts refer to it. */
struct maker {
    struct cs_stream stream, soft; /* soft: of the software, so that the cluster stays the same */
    struct cs_stream sizes; /* of video and links, so that all else stays the same without them */
    bool has_sizes;
    struct cs_text *out;
    struct swarm swarm;
    /* It may have infrastructure, pools of standbys, other resource types and Windows Server 2025.
     * The others draw no number for these, so their seeds keep their scenarios. */
    bool extended;
    struct places places;
    struct replicas replicas;
    enum cs_windows windows;
    int nodes, networks; /* all networks: those for heartbeats, then those for iSCSI */
    int beats;
    int iscsi;             /* networks */
    int controllers;       /* of the storage; 0: not described */
    bool sites;            /* the first two networks are subnets with half the nodes each */
    uint64_t on[NETWORKS]; /* the nodes that have an interface on the network */
    int disks, witness_disk;
    bool disk_taken[DISKS];
    uint64_t seen_by[DISKS];
    enum cs_quorum_type quorum;
    bool unpreferred; /* the role at hand has no preferred owners: it cannot fail back */
    int roles, resources;
    bool clustered_sql; /* the first role is an instance of SQL Server */
    enum cs_type_id type[ROLES * IN_ROLE];
    int address; /* the next free host part */
    cs_time starts_at;
    cs_time until; /* no action is due later */
    cs_time hot;   /* around which much happens at once */
    struct objects focus;
    bool software; /* SQL Server and XProtect are there */
    int computers, components, databases, accounts;
    int sql_computer; /* where SQL Server runs, if it is no resource */
    enum cs_component_id component[COMPONENTS];
    int component_on[COMPONENTS]; /* computer; CS_NONE: nodes */
    bool taken[ROLES * IN_ROLE];  /* resources that a component runs as */
    bool healing;                 /* in the end everything is mended, and must work again */
    struct done done[ACTIONS];
    int n_done;
    int defects;            /* actions that cs_put_defects has put */
    int64_t most[CS_PROPS]; /* the largest value that an action gives the property; 0: none */
};

static inline uint64_t below(struct maker *m, uint64_t bound)
{
    return cs_stream_below(&m->stream, bound);
}

/* Whether an action at this time is a part of the final recovery. Its id then begins with "h", so
 * that a reduced scenario keeps it. */
static inline bool is_recovery(const struct maker *m, cs_time at)
{
    return m->healing && at > m->until;
}

static inline bool chance(struct maker *m, unsigned percent)
{
    return below(m, 100) < percent;
}

/* Puts the member, in two of three scenarios with sizes, with 1 to `most` of the unit. */
static inline void put_size(struct maker *m, const char *member, uint64_t most, const char *unit)
{
    if (m->has_sizes && cs_stream_below(&m->sizes, 3) > 0) {
        cs_text_printf(m->out, ", \"%s\": \"%d%s\"", member,
                       1 + (int)cs_stream_below(&m->sizes, most), unit);
    }
}

static inline void put(struct maker *m, const char *text)
{
    cs_text_puts(m->out, text);
}

/* ---- properties.c ---- */

/* Round times meet the ticks of polls and renewals, odd ones do not. */
cs_time cs_some_time(struct maker *m, cs_time most);
void cs_put_duration(struct maker *m, const char *member, cs_time duration);
/* Some members of an object that has others already. */
void cs_put_properties(struct maker *m, enum cs_scope scope, int type);
void cs_put_timings(struct maker *m, enum cs_scope scope);
/* A member of an action, the name of object number `number` (from 0): "N1". */
void cs_put_one(struct maker *m, const char *member, const char *letter, int number);
/* What Set-Property needs: some property of one of the objects, and a value. */
void cs_put_set_property(struct maker *m, const struct objects *objects);

/* ---- cluster.c ---- */

void cs_put_cluster(struct maker *m);
void cs_put_networks(struct maker *m);
void cs_put_storage(struct maker *m);
void cs_put_roles(struct maker *m);
/* A list of some nodes, at least one, in brackets. */
uint64_t cs_put_nodes(struct maker *m, const char *member);
/* The first resource of a type; CS_NONE. */
int cs_resource_of_type(const struct maker *m, enum cs_type_id type);

/* ---- software.c ---- */

/* Computers, accounts, SQL Server and XProtect, after the other members of a design. */
void cs_put_software(struct maker *m);
/* Whether the design has what the verb needs. */
bool cs_can_be_done(const struct maker *m, enum cs_verb_id verb);
/* Any component that the verb is about. */
int cs_some_component(struct maker *m, enum cs_verb_id verb);
/* Whether the verb takes a node, unless cs_put_computer_instead gives it a computer. */
bool cs_is_mainly_of_nodes(enum cs_verb_id verb);
/* For some objects, puts the members for a fault of a computer or of SQL Server on one. */
bool cs_put_computer_instead(struct maker *m, enum cs_verb_id verb, const struct objects *o);
/* What the verb needs or may have of the software. */
void cs_put_software_members(struct maker *m, enum cs_verb_id verb, int node);

/* ---- infrastructure.c ---- */

/* After the size of the cluster was chosen, and before anything is put. */
void cs_choose_infrastructure(struct maker *m);
/* Members of an object that has others already; each may be left out. A place is no host. */
void cs_put_place(struct maker *m, const char *member);
void cs_put_machine_place(struct maker *m);
void cs_put_storage_place(struct maker *m); /* or a mirror */
void cs_put_preferred_site(struct maker *m);
void cs_put_cross_site(struct maker *m);
void cs_put_switches(struct maker *m, int network);
/* The last element of "Networks", if there is one for cameras alone. */
void cs_put_camera_network(struct maker *m);
/* Fault domains, hypervisor and monitoring, after all other members of a design. */
void cs_put_infrastructure(struct maker *m);
/* Whether the design has what an extended verb needs. */
bool cs_has_infrastructure_for(const struct maker *m, enum cs_verb_id verb);
/* What extended verbs act on, besides nodes and disks, and its members in an action. */
void cs_choose_places(struct maker *m, struct objects *o);
void cs_put_places(struct maker *m, enum cs_verb_id verb, const struct objects *o);

/* ---- replicas.c ---- */

/* After the size of the cluster was chosen. */
void cs_choose_replicas(struct maker *m);
/* The member "SqlServer". */
void cs_put_availability_groups(struct maker *m);
/* For a verb of replicas: changes the objects to ones that have a replica; may put a database. */
void cs_put_modes(struct maker *m); /* of Set-SqlAvailabilityReplica */
void cs_aim_at_replicas(const struct maker *m, struct objects *o);
void cs_put_replica_database(struct maker *m, enum cs_verb_id verb, const struct objects *o);

/* ---- pair.c ---- */

/* The rest of a scenario with Management Server Failover, after the title of its design. */
void cs_put_pair(struct maker *m);

/* ---- actions.c ---- */

/* The members of "actions", without the bracket that ends them. */
void cs_put_actions(struct maker *m);
/* The verb that undoes a fault; the verb itself when there is none. */
enum cs_verb_id cs_repair_of(enum cs_verb_id verb);

/* ---- defects.c ---- */

/* After at least one other action, and in some scenarios only: targets of any kind that don't start
 * or serve nobody. With m->healing, they are repaired at m->until. It draws from a copy of the
 * stream, so the rest of the scenario doesn't depend on it. */
void cs_put_defects(struct maker *m);

/* ---- healing.c ---- */

/* Ends "actions" by mending everything that was broken and starting what should run; then "until"
 * and "expect": by when all of it must run again. The text of the design is `length` bytes from
 * `design` on in the maker's. */
void cs_put_healing(struct maker *m, size_t design, size_t length);

#endif
