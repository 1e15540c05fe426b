/* models/state.h: the state of a run, and what every part of the model does with it: names,
 * properties, postings, records.
 *
 * The state is one block without pointers: kernel, then the arrays below. cs_world is the handle to
 * it (with pointers into the block) and to what does not change in a run. Nodes, networks, disks,
 * groups and resources are named by their place in the design's arrays. */
#ifndef CS_STATE_H
#define CS_STATE_H

#include "models/cluster/nodes.h"
#include "models/cluster/quorum.h"
#include "models/cluster/runs.h"
#include "models/design/design.h"
#include "models/infrastructure/runs.h"
#include "models/pair/runs.h"
#include "models/sql/runs.h"
#include "models/tables.h"
#include "models/xprotect/runs.h"
#include "sim/kernel/kernel.h"

enum cs_interface_state : uint8_t {
    CS_IF_UNAVAILABLE,
    CS_IF_FAILED,
    CS_IF_UNREACHABLE,
    CS_IF_UP,
    CS_IF_UNKNOWN
};

/* One network interface: node * n_networks + network. */
struct cs_interface_run {
    bool pulled;  /* no link */
    bool blocked; /* link, but nothing passes */
    enum cs_interface_state shown;
    /* Its team: a bit for each switch of the network. Without a member that works it is pulled. */
    uint8_t adapters_failed;
    struct cs_supply supply;
    /* Its routes between members (survey.h): all, and those within its own subnet. */
    int up, down, near_up, near_all;
    cs_nodes missed; /* to which one of those that are down leads */
};

enum cs_network_state : uint8_t {
    CS_NET_UNAVAILABLE,
    CS_NET_DOWN,
    CS_NET_PARTITIONED,
    CS_NET_UP,
    CS_NET_UNKNOWN
};

struct cs_network_run {
    bool failed;
    struct cs_supply supply; /* its switches */
    bool split;
    enum cs_network_state shown;
    uint8_t side[CS_NODES_MAX];  /* while split; 0: reaches nobody */
    cs_nodes deaf[CS_NODES_MAX]; /* deaf[n]: nodes that do not hear what n sends */
    uint32_t loss_ppm;
    int near_up; /* routes between members that are up, without those to other subnets */
    uint64_t broken_by;
};

/* What a route's heartbeats meet. Beats are numbered from 0: beat k is at phase + k * delay. */
enum cs_air : uint8_t { CS_AIR_CLEAR, CS_AIR_LOSSY, CS_AIR_DEAD };

struct cs_route_run {
    uint8_t state;    /* enum cs_route_states */
    enum cs_air air;  /* in force from beat `since` on */
    bool cross_site;  /* its ends are in different sites, and Windows knows of sites */
    bool lacks_phase; /* it is yet to be drawn */
    uint32_t ppm;     /* exchanges lost in a million while LOSSY */
    int64_t since;
    int64_t carry;         /* consecutive misses just before `since` */
    int64_t misses;        /* eager: consecutive misses so far */
    int64_t last_answered; /* eager: number of the last beat that was answered, -1 none */
    uint64_t broken_by;    /* record under which the air became what it is */
    uint64_t phase_draw;   /* random bits from which the phase is made */
    struct cs_stream loss, phase;
};

struct cs_disk_run {
    bool failed; /* for every node */
    bool corrupt;
    bool full;           /* no space left: databases on it refuse writes */
    bool clustered;      /* a resource stands for it; else whoever sees it may use it */
    int8_t holder;       /* node that holds the reservation; CS_NONE */
    cs_nodes registered; /* challengers whose keys stand */
    cs_nodes path_failed;
    cs_nodes session_lost; /* nodes whose iSCSI session was lost, since lost_at */
    cs_time lost_at[CS_NODES_MAX];
    cs_time renew_phase; /* renewals at this instant plus whole intervals */
    bool flag;           /* the last renewal of the holder failed (lazy: before first_tick) */
    uint8_t renewals;    /* lazy: how renewals fare from first_tick on; see storage.c */
    cs_time first_tick;  /* lazy: the first renewal under the present circumstances */
    uint64_t challenged_by;
    uint64_t broken_by;
};

/* A Network Name in Active Directory and DNS. */
struct cs_name_run {
    bool object_deleted; /* its computer object in Active Directory */
    bool refused;        /* the DNS server accepts no updates of it */
    uint64_t registered; /* its addresses in DNS: a bit for each place in its providers */
};

/* What a machine remembers of a name with several addresses. */
struct cs_lookup {
    uint64_t addresses; /* as in struct cs_name_run */
    uint64_t phase;     /* random bits from which the times of its lookups are made */
};

struct cs_computer_run {
    uint8_t state; /* enum cs_computer_states */
    bool boot_again;
    bool installs;  /* its next boot installs planned updates */
    bool unplugged; /* its network cable */
    struct cs_stream boot, down;
};

/* An instance of SQL Server (sql/instance.h). */
struct cs_instance_run {
    int16_t on;       /* machine that has its process, as last looked at; CS_NONE */
    int16_t was_on;   /* … and had it last */
    bool worked;      /* the process did its work, as last looked at */
    bool ended, hung; /* the process outside the cluster, until its computer boots */
    uint8_t diagnosis[CS_DIAGNOSTICS]; /* enum cs_diagnosis: what sp_server_diagnostics reports */
};

enum cs_done : uint8_t { CS_NOT_DONE, CS_DONE };

struct cs_action_run {
    enum cs_done done;
    bool armed;
    int32_t next;    /* the next action that is being watched for; CS_NONE */
    uint64_t record; /* of the action once performed */
    cs_time at;
    bool failed;  /* its procedure could not do what it should */
    int16_t step; /* of its procedure, the one under way; CS_NONE */
    bool spared;  /* of a hazard: chance left it out when that last struck */
    /* The actions that had an effect, in the order of their last performance. Each is a number + 1;
     * 0: none. */
    int32_t earlier, later;
    int32_t working; /* cs_count_working just before it, if another action waits for its end */
    struct cs_stream takes;
};

/* What has changed since what follows from it was looked at. Whoever changes something says so; an
 * eager run looks at everything whatever has changed, so that comparing the two shows what nobody
 * said. */
enum cs_news {
    /* for the states that the cluster tells: */
    CS_NEWS_ROW = 1,     /* a machine has taken a row: drains may go on, the rest is looked at */
    CS_NEWS_MEMBERS = 2, /* nodes, their links, who is a member: states of nodes and networks */
    CS_NEWS_ROLES = 4,   /* resources of roles that are marked `stale`: states of roles */
    CS_NEWS_OF_CLUSTER = CS_NEWS_ROW | CS_NEWS_MEMBERS | CS_NEWS_ROLES,
    /* for software, and those who use it: */
    CS_NEWS_MACHINES = 8,    /* machines, links, disks: concerns all, as does … */
    CS_NEWS_PEOPLE = 2048,   /* … whatever people do, dates included */
    CS_NEWS_INSTANCE = 16,   /* the process of SQL Server, its files, a database's state … */
    CS_NEWS_DATABASES = 32,  /* … so that one can be used, or no longer */
    CS_NEWS_NAMES = 64,      /* network names and addresses: they answer, or no longer */
    CS_NEWS_IIS = 128,       /* a copy of it runs, or works, or no longer; and the same of … */
    CS_NEWS_MANAGER = 256,   /* … the Management Server */
    CS_NEWS_RECORDING = 512, /* … recording servers, and who stands in for them */
    CS_NEWS_STANDBY = 4096,  /* … the latter alone */
    CS_NEWS_SERVICES = 1024, /* … what else clients of other components use */
    CS_NEWS_OF_SQL = CS_NEWS_MACHINES | CS_NEWS_PEOPLE | CS_NEWS_INSTANCE,
    CS_NEWS_OF_SOFTWARE = 8191 & ~CS_NEWS_OF_CLUSTER
};

enum { CS_REACH_MOST = 32 }; /* machines; for the others it is found out each time */

/* Who reaches whom, each found out once until something physical changes: by machine, a bit for
 * each other one. They are named by their w->reach_place; the last row is never known. */
struct cs_reach {
    uint64_t known[CS_REACH_MOST + 1], there[CS_REACH_MOST + 1];
};

enum { CS_SEVERAL = -2 }; /* beside CS_NONE and a place */

/* Adds a place to CS_NONE, CS_SEVERAL or one place. */
static inline void cs_add_place(int16_t *places, int place)
{
    *places = (int16_t)(*places == CS_NONE || *places == place ? place : CS_SEVERAL);
}

/* One target on one machine (actions/defects.h). The masks are of enum cs_defect. */
struct cs_slot_run {
    uint8_t defects;
    uint8_t temporary;  /* those that end with its next restart … */
    uint8_t everywhere; /* … and then on all nodes */
    bool has_process;   /* as last looked at, while it serves nobody */
    bool has_failed;    /* a defect made its last start fail */
};

struct cs_globals {
    cs_nodes members;     /* what the cluster reports as its members */
    cs_nodes authority;   /* the members that have quorum and run the roles; 0: nobody does */
    cs_nodes forced;      /* nodes that were started by -ForceQuorum, until quorum is regained */
    cs_nodes second;      /* nodes that formed another cluster, out of reach of the authority */
    cs_nodes second_seen; /* … as last looked at (second.h) */
    bool by_force;        /* the authority, or whom it took over from, was forced to start */
    cs_nodes apart;       /* a node that contests the witness, and is not missed yet (apart.h) */
    bool apart_won;
    uint64_t apart_lock; /* writes to the witness share when it began */
    cs_nodes surveyed;   /* the members between whom routes are counted (survey.h) */
    uint64_t view_number;
    bool up;                     /* the cluster's state as last emitted */
    bool pending;                /* the authority still arbitrates: roles are not moved */
    uint16_t news;               /* enum cs_news … */
    int16_t stale;               /* … and the component in w->stale; CS_NONE, CS_SEVERAL */
    int16_t stale_role;          /* that is marked `stale`; CS_NONE, CS_SEVERAL */
    int16_t renamed_role;        /* whose names or addresses have changed; CS_NONE, CS_SEVERAL */
    bool replicas_rest;          /* only XProtect has changed since a look at them found nothing */
    uint8_t cameras;             /* as cs_cameras_look saw them last */
    bool witness_failed;         /* the share or blob is gone */
    struct cs_votes shown_votes; /* as last emitted */
    bool witness_usable;         /* counted as usable when votes were last adjusted */
    bool target_failed;
    struct cs_supply target_supply, witness_supply;
    bool is_cold[2]; /* by array: it has lost power, and not started since */
    struct cs_stream array_starts;
    int32_t cuts;                /* links between fault domains that are cut */
    uint32_t controllers_failed; /* mask */
    int8_t lock_owner;           /* share or cloud witness: node that wrote its lock last */
    uint64_t lock_writes;
    struct cs_config witness_config;
    cs_time stepped_at;     /* the last instant at which the clockwork had passed */
    int32_t n_active;       /* failure processes that have struck and are not mended */
    int32_t n_unserving;    /* slots that serve nobody (actions/defects.h) */
    int32_t under_way;      /* procedures that somebody is at */
    uint64_t refused;       /* actions without effect that were to have one */
    int32_t observing;      /* first action whose condition is being watched for; CS_NONE */
    int32_t last_action;    /* as `earlier` of an action */
    bool failures_overlap;  /* or did, and not all is well since (blockers/tracing.h) */
    uint64_t blockers_seen; /* the number of records when blockers were last looked for */
    bool upgraded;          /* the databases belong to a newer version of XProtect */
    uint8_t protection;     /* enum cs_protection */
    int8_t external_on;   /* node on which the external provider was applied last; CS_NONE: none */
    cs_time external_at;  /* when: -1 before the run */
    bool external_shared; /* its data is protected by the certificate, not by that node alone */
    int8_t login_node;    /* NETWORK SERVICE: node whose account may use the database; CS_NONE */
    int8_t registered_node; /* on which XProtect was registered last; CS_NONE */
    struct cs_endpoint registered[CS_COMPONENT_TYPES];
    int32_t recorders_waiting; /* recording servers that are away and have no standby */
    int32_t n_holdings;
    cs_time ledger_since;
    cs_time takeover_held; /* until then, a takeover waits for a person ("TakeoverFailure") */
    struct cs_stream chance;
    struct cs_reach reach;
};

/* What a route joins; does not change in a run. */
struct cs_route {
    int node[2];
    int network[2];
    bool cross; /* between two subnets */
};

/* A component on a node or a computer; does not change in a run. */
struct cs_copy {
    int component;
    int node, computer; /* one of them is CS_NONE */
    int machine;        /* the node, or n_nodes + computer */
    enum cs_component_id type;
    unsigned needs;   /* CS_NEEDS_… */
    int resource;     /* as which the cluster runs it; CS_NONE */
    unsigned heeds;   /* enum cs_news: what of that may concern it */
    bool is_mirrored; /* the pair runs it */
};

/* What software notices when the process of a resource, its place or its work changes; does not
 * change in a run. */
struct cs_attention {
    uint16_t news;     /* enum cs_news */
    int16_t component; /* that runs as this resource; CS_NONE */
};

/* Something that people depend on, as one component sees it; does not change in a run. */
struct cs_client {
    enum cs_client_id type;
    int component;
};

/* Names as the trace has them. */
struct cs_subjects {
    const char *cluster, *second_cluster, *target;
    const char **node, **host, **service, **drain, **status, **view, **network, **disk, **group,
        **resource, **action, **second;
    const char **interface; /* node * n_networks + network */
    const char **route;
    const char **controller;
    const char *instance, *diagnostics[CS_DIAGNOSTICS];
    const char **instances, **engine;
    const char **replica, **replica_database; /* numbered as in enum cs_availability_timer */
    const char **computer, **database, **copy, **client, **account, **certificate, **external,
        **monitoring;
    const char **component; /* "component/<name>": all its copies */
    const char *registered[CS_COMPONENT_TYPES];
    const char **domain, **network_switch, **array;
    const char *mirror_witness, *hypervisor, *monitor;
    const char *pair, *pair_node[CS_PAIR_NODES], *pair_data[CS_PAIR_NODES];
};

/* cs_hash_text of the names of what a design has many of, for their random streams. */
struct cs_hashes {
    const uint64_t *machine, *copy, *action, *hazard, *route, *resource;
};

/* A failure process. */
struct cs_hazard_run {
    bool active;   /* has struck and is not mended */
    bool waiting;  /* for a crew, since `struck_at` */
    bool destroys; /* this time, so that databases must be restored after the repair */
    int turn;      /* Updates: the node that is next; 0: a round has not begun */
    uint32_t strikes;
    cs_time struck_at;
    struct cs_stream every, repair, chance, reaction;
};

/* The operator (actions/runbook.h). */
struct cs_operator_run {
    bool is_on_call;
    bool reacts; /* else only whoever makes a repair does what must follow it */
    cs_task_set posted;
    cs_task_set tried;   /* since the last failure or repair, of those that can fail */
    bool must_set_votes; /* it has forced quorum, and not yet changed the votes */
    cs_nodes reweighted; /* whose NodeWeight it has changed, and not yet restored */
    cs_time reaction;    /* below 0: it is drawn */
    cs_time done_at[CS_TASKS], worked_at; /* the last time of each, and of any; 0: none */
    struct cs_stream reactions;
};

/* What years of use have made of an installation; does not change in a run. */
struct cs_use {
    cs_nodes *homes; /* by role: the nodes on which it has all that it has where it was made */
    uint32_t lost[CS_NODES_MAX]; /* of 65536 failures that take a node away those of this node, and
                                    of all before it; the rest restart the cluster */
    int only_voter;              /* the node without which there is no quorum; CS_NONE */
    uint32_t pair_swapped;       /* cs_pair_swapped_share */
};

struct cs_world {
    const struct cs_design *design;
    const struct cs_scenario *scenario;
    struct cs_kernel kernel;
    struct cs_subjects names;
    struct cs_hashes hashes;
    const int64_t *designed_props; /* cs_count_properties values at time 0 */
    struct cs_route *routes;
    int n_routes;
    int *route_of_pair; /* routes of nodes a < b: from [a * n_nodes + b] up to the next entry */
    int *first_after, *next_after;         /* by action: those that follow it (cs_actions_index) */
    int standing_at[CS_VERBS], n_standing; /* by fault: its places in `standing`; CS_NONE */
    struct cs_copy *copies;                /* those of a component follow one another */
    int *first_copy;                       /* by component; one more at the end */
    int *first_client;                     /* by component; n_clients: it has none */
    int *copy_on;                          /* by component and machine; CS_NONE */
    int *only_recorder; /* by computer: the copy that records, if it does nothing else; CS_NONE */
    int set_words;      /* of a set of components (xprotect/component_set.h) */
    uint64_t *recorders, *lone_recorders; /* all recording servers; those of `only_recorder` */
    int recordings_from, recordings_to;   /* their places among the clients */
    int *domain_servers;  /* computers with DNS or a domain controller; ends with CS_NONE */
    uint8_t *reach_place; /* by machine; CS_REACH_MOST: it has none */
    struct cs_attention *attention;      /* by resource */
    int of_type[CS_COMPONENT_TYPES];     /* the first component of each type; CS_NONE */
    const struct cs_instance *instances; /* of SQL Server (sql/instance.h) */
    int *instance_of;                    /* by database */
    uint32_t *next_database;             /* of the same instance; CS_DATABASES_MAX: none */
    int n_instances;
    struct cs_client *clients;
    int n_copies, n_clients;
    int16_t *lookups_of; /* by resource: a number for each name with several addresses; CS_NONE */
    int n_lookups;
    const struct cs_tracer *tracer; /* blockers/tracing.h; NULL: no blockers are emitted */
    bool eager;
    /* Only outages are observed. What can't change one is left out then: that a recording server
     * waits for the Management Server, and which of them an operator doesn't reach. Don't clear it
     * while a run is under way. */
    bool outages_only;
    bool watches_cameras; /* which of them an operator doesn't reach is an outage, too */
    /* The cause of what follows from the present event: its first record, or that record's cause if
     * the sink doesn't get it. */
    uint64_t trigger;
    const struct cs_use *use;     /* NULL: all is new, and each role is with its first owner */
    struct cs_vote_policy policy; /* without lower_priority, which can be set while it runs */
    cs_time horizon;
    cs_time counted_from; /* earlier failures are not counted */
    /* NULL, or what is told each time to the next failure, and each repair time, when it is drawn.
     */
    void (*sees_draw)(void *argument, uint32_t hazard, bool is_repair, cs_time span);
    void *draw_argument;
    bool looking;  /* at the software: nothing physical changes, and `reach` is asked */
    bool settling; /* the infrastructure changes: the cluster notices when that is complete */

    void *block; /* everything below, and the kernel's state */
    size_t bytes;
    struct cs_globals *g;
    int64_t *props; /* of the cluster: CS_PROPS values as they are now */
    int64_t *node_props, *group_props, *resource_props; /* [entity * CS_PROPS + property] */
    struct cs_node_run *nodes;
    struct cs_view_run *views;
    struct cs_interface_run *interfaces;
    struct cs_network_run *networks;
    struct cs_route_run *route_runs;
    struct cs_disk_run *disks;
    struct cs_resource_run *resources;
    struct cs_group_run *groups;
    struct cs_second_role *second_roles; /* by group */
    struct cs_name_run *net_names;       /* by resource */
    struct cs_lookup *lookups;           /* by number and machine */
    struct cs_computer_run *computers;
    struct cs_instance_run *instance_runs;
    struct cs_database_run *databases;
    struct cs_copy_run *copy_runs;
    struct cs_load_run *loads;
    struct cs_holding *holdings; /* n_holdings, the oldest first */
    struct cs_client_run *client_runs;
    uint64_t *stale; /* components of which something has changed since they were looked at */
    uint64_t *away;  /* recording servers of which no copy runs */
    struct cs_certificate_run *certificates; /* by node */
    bool *accounts_expired;
    struct cs_slot_run *slots;
    bool *standing; /* which part has which fault (actions/standing.h) */
    struct cs_action_run *actions;
    struct cs_hazard_run *hazards;
    struct cs_operator_run *staff;
    uint32_t acting;              /* during cs_action_do: the number of that action */
    struct cs_blockers *blockers; /* by service of the tracer */
    /* Only as far as the design describes them: */
    struct cs_engine_run *engines;                     /* by node */
    struct cs_availability_run *availability;          /* by group */
    struct cs_replica_database_run *replica_databases; /* sql/synchronization.h */
    struct cs_domain_run *domains;
    uint8_t *cut_pairs;          /* a bit for each pair of domains (links.c) */
    struct cs_place_run *places; /* by machine */
    struct cs_part_run *switches;
    struct cs_mirror_run *mirror;
    struct cs_pair_run *pair;
    struct cs_monitor_run *monitors; /* by service (monitoring.h) */
};

/* ---- state.c ---- */

/* A random stream of a subject for a purpose. */
struct cs_stream cs_world_stream(uint64_t seed, uint32_t replication, const char *subject,
                                 const char *purpose);

/* The same from the hash of the subject, and from cs_stream_named of the purpose. */
static inline struct cs_stream cs_stream_for(struct cs_stream purpose, uint64_t subject)
{
    purpose.name = (purpose.name ^ subject) * 1099511628211U;
    return purpose;
}

static inline cs_time cs_world_now(const struct cs_world *w)
{
    return cs_now(&w->kernel);
}

/* The time of a property of the cluster, in microseconds, whatever its unit. CS_NEVER when it is
 * 0xFFFFFFFF. */
cs_time cs_prop_time(int64_t value, int property);
static inline int64_t cs_cluster_prop(const struct cs_world *w, int property)
{
    return w->props[property];
}
static inline int64_t cs_group_prop(const struct cs_world *w, int group, int property)
{
    return w->group_props[group * CS_PROPS + property];
}
static inline int64_t cs_resource_prop(const struct cs_world *w, int resource, int property)
{
    return w->resource_props[resource * CS_PROPS + property];
}
cs_time cs_cluster_time(const struct cs_world *w, int property);
cs_time cs_resource_time(const struct cs_world *w, int resource, int property);

/* Posts a trigger with delay 0 or more, in the band STEP. */
void cs_tell_node(struct cs_world *w, int cast, int node, int trigger, cs_time delay);
void cs_tell_resource(struct cs_world *w, int resource, int trigger, cs_time delay);
void cs_tell_group(struct cs_world *w, int group, int trigger, cs_time delay);
void cs_tell_view(struct cs_world *w, int view, int trigger, cs_time delay);

/* The first instant of the clockwork {phase + k * interval} that is still to come: at or after
 * `from`, and after what of the clockwork has passed at this very instant. */
cs_time cs_next_tick(const struct cs_world *w, cs_time phase, cs_time interval, cs_time from);

/* Whether the clockwork of the present instant has passed. */
static inline bool cs_clockwork_passed(const struct cs_world *w)
{
    return w->g->stepped_at == cs_world_now(w);
}

/* A number as text for a record; empty when nobody reads the records. */
struct cs_number {
    char text[24];
};
struct cs_number cs_number_of(const struct cs_world *w, int64_t value);

/* Emits a record / a Windows event. NULL fields are absent. */
static inline uint64_t cs_tell(struct cs_world *w, struct cs_record record)
{
    return cs_emit(&w->kernel, record);
}
void cs_event_log(struct cs_world *w, int node, int id, const char *object);
/* Emits a change of state that no table makes; what follows keeps the cause that it had. `fact` may
 * be NULL. */
void cs_tell_change(struct cs_world *w, const char *subject, const char *from, const char *to,
                    const char *why, const char *fact);

/* The length of w->props together with the three lists that follow it. */
static inline size_t cs_count_properties(const struct cs_design *design)
{
    return (size_t)(1 + design->n_nodes + design->n_groups + design->n_resources) * CS_PROPS;
}

/* Makes w->names and w->hashes. */
void cs_name_subjects(struct cs_world *w, struct cs_arena *arena);

/* The names that states have in the trace. */
const char *cs_node_state_name(int state);
const char *cs_interface_state_name(int state);
const char *cs_network_state_name(int state);
const char *cs_group_state_name(int state);
const char *cs_drain_name(int drain);
const char *cs_move_name(int move);

/* The names of a set of nodes in id order, separated by ", ", in `buffer`. */
enum { CS_NODES_TEXT = CS_NODES_MAX * (CS_NAME_MAX + 2) };
void cs_nodes_text(const struct cs_world *w, cs_nodes set, char *buffer, size_t size);

/* Says what has changed (enum cs_news). */
static inline void cs_tell_news(struct cs_world *w, unsigned news)
{
    w->g->news |= (uint16_t)news;
}

/* How many failure processes the run has. */
static inline int cs_world_hazards(const struct cs_world *w)
{
    return w->scenario->hazard_steps == nullptr ? 0 : w->design->n_hazards;
}

/* How much longer a takeover that begins now waits for a person. */
static inline cs_time cs_takeover_wait(const struct cs_world *w)
{
    return w->g->takeover_held > cs_world_now(w) ? w->g->takeover_held - cs_world_now(w) : 0;
}

/* What planned updates add to a boot that begins now. Clears the machine's flag. */
static inline cs_time cs_install_time(const struct cs_world *w, bool *installs)
{
    const cs_time takes = *installs ? w->design->update_time : 0;
    *installs = false;
    return takes;
}

#endif
