/* oracle/observed/cluster.h: what a trace has told so far, put together by the oracle alone.
 *
 * Updated once per record and read by all rules. Entities are numbered by type in the order in
 * which they are declared; -1 stands for none. */
#ifndef CS_OBSERVED_CLUSTER_H
#define CS_OBSERVED_CLUSTER_H

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/trace/trace.h"

#define CS_OW_NODES 64

/* Indices of any entities. */
struct cs_ow_set {
    uint64_t *words;
    int room; /* in words */
};

enum cs_ow_type {
    CS_OW_OTHER,
    CS_OW_CLUSTER,
    CS_OW_NODE,
    CS_OW_HOST,
    CS_OW_SERVICE,
    CS_OW_DRAIN,
    CS_OW_STATUS,
    CS_OW_VOTE,
    CS_OW_NETWORK,
    CS_OW_INTERFACE,
    CS_OW_ROUTE,
    CS_OW_GROUP,
    CS_OW_RESOURCE,
    CS_OW_DISK,
    CS_OW_TARGET,
    CS_OW_CONTROLLER,
    CS_OW_VIEW,
    CS_OW_ACTION,
    /* the software on the cluster, and people */
    CS_OW_COMPUTER,
    CS_OW_INSTANCE,
    CS_OW_DATABASE,
    CS_OW_DIAGNOSTICS,
    CS_OW_COMPONENT,
    CS_OW_COPY,
    CS_OW_REGISTERED,
    CS_OW_CLIENT,
    CS_OW_ACCOUNT,
    CS_OW_CERTIFICATE,
    CS_OW_EXTERNAL,
    CS_OW_MONITORING,
    /* Management Server Failover (pair.h) */
    CS_OW_PAIR,
    CS_OW_PAIR_NODE,
    CS_OW_PAIR_DATA,
    /* availability groups (replicas.h) */
    CS_OW_ENGINE,
    CS_OW_REPLICA,
    CS_OW_REPLICA_DATABASE,
    CS_OW_TYPES
};

/* Who a "type/name" is. Host, service, drain, status and vote have their node's index. */
struct cs_ow_ref {
    enum cs_ow_type type;
    int index;
};

/* Every state, standing and condition that a trace can name. */
/* clang-format off */
#define CS_OW_STATES(X) \
    X(UNKNOWN, "Unknown") X(OFF, "Off") X(BOOTING, "Booting") X(RUNNING, "Running") \
    X(SHUTTING_DOWN, "ShuttingDown") X(DUMPING, "Dumping") X(FROZEN, "Frozen") \
    X(STOPPED, "Stopped") X(STARTING, "Starting") X(JOINING, "Joining") X(FORMING, "Forming") \
    X(STOPPING, "Stopping") X(HUNG, "Hung") X(RESTART_WAIT, "RestartWait") X(UP, "Up") \
    X(DOWN, "Down") X(PAUSED, "Paused") X(NOT_INITIATED, "Not Initiated") \
    X(IN_PROGRESS, "In Progress") X(COMPLETED, "Completed") X(FAILED, "Failed") \
    X(NORMAL, "Normal") X(QUARANTINED, "Quarantined") X(UNAVAILABLE, "Unavailable") \
    X(PARTITIONED, "Partitioned") X(UNREACHABLE, "Unreachable") X(ONLINE, "Online") \
    X(OFFLINE, "Offline") X(PARTIAL, "PartialOnline") X(PENDING, "Pending") \
    X(ONLINE_PENDING, "OnlinePending") X(OFFLINE_PENDING, "OfflinePending") X(NONE, "none") \
    X(STANDING_PENDING, "pending") X(QUORUM, "quorum") X(FORCED, "forced") X(LOST, "lost") \
    X(WORKING, "working") X(NOT_WORKING, "not working") X(DB_OFFLINE, "OFFLINE") \
    X(DB_RECOVERING, "RECOVERING") X(DB_ONLINE, "ONLINE") \
    X(DB_RECOVERY_PENDING, "RECOVERY_PENDING") X(DB_SUSPECT, "SUSPECT") \
    X(DB_RESTORING, "RESTORING") X(HEALTH_UNKNOWN, "unknown") X(HEALTH_CLEAN, "clean") \
    X(HEALTH_WARNING, "warning") X(HEALTH_ERROR, "error") X(NOT_INSTALLED, "NotInstalled") \
    X(WAITING, "Waiting") X(STANDING_IN, "StandingIn") X(LOGGED_OUT, "LoggedOut") \
    X(VALID, "Valid") X(EXPIRED, "Expired") X(UNTRUSTED, "Untrusted") X(MISSING, "Missing") \
    X(NO_PERMISSION, "NoPermission") X(READABLE, "Readable") X(UNREADABLE, "Unreadable") \
    X(ACTIVE, "Active") X(IDLE, "Idle") X(EVICTED, "Evicted") X(PRIMARY, "PRIMARY") \
    X(SECONDARY, "SECONDARY") X(RESOLVING, "RESOLVING") X(SYNCHRONIZED, "SYNCHRONIZED") \
    X(SYNCHRONIZING, "SYNCHRONIZING") X(NOT_SYNCHRONIZING, "NOT SYNCHRONIZING") \
    X(REVERTING, "REVERTING") X(STOP, "STOP") X(WAIT, "WAIT") X(SECOND, "SECOND") X(PRIM, "PRIM") \
    X(ALONE, "ALONE") X(UPTODATE, "uptodate") X(NOT_UPTODATE, "not uptodate") \
    X(RESYNCHRONIZING, "resynchronizing") X(INCOMPLETE, "incomplete")
/* clang-format on */

enum cs_ow_state {
#define X(symbol, text) CS_OWS_##symbol,
    CS_OW_STATES(X)
#undef X
        CS_OWS_COUNT
};

/* The properties that a rule reads as numbers. */
/* clang-format off */
#define CS_OW_PROPS(X) \
    X(SameSubnetDelay) X(SameSubnetThreshold) X(CrossSubnetDelay) X(CrossSubnetThreshold) \
    X(CrossSiteDelay) X(CrossSiteThreshold) X(ClusSvcHangTimeout) X(HangRecoveryAction) \
    X(ClusSvcRegroupOpeningTimeout) X(ClusSvcRegroupStageTimeout) X(ClusSvcRegroupPruningTimeout) \
    X(ClusSvcRegroupTickInMilliseconds) X(ClusterGroupWaitDelay) X(GroupDependencyTimeout) \
    X(ShutdownTimeoutInMinutes) X(DrainOnShutdown) X(QuarantineThreshold) X(QuarantineDuration) \
    X(DynamicQuorum) X(DynamicWitness) X(LowerQuorumPriorityNodeID) X(QuorumArbitrationTimeMax) \
    X(WitnessRestartInterval) X(WitnessDatabaseWriteTimeout) X(RequestReplyTimeout) \
    X(ResiliencyDefaultPeriod) X(IgnorePersistentStateOnStartup) X(AddEvictDelay) \
    X(RouteHistoryLength) X(NodeWeight) X(HasGateway) X(FailoverThreshold) X(FailoverPeriod) \
    X(AutoFailbackType) X(FailbackWindowStart) X(FailbackWindowEnd) X(Priority) X(PersistentState) \
    X(ComputedFailoverThreshold) X(IsCoreGroup) X(LooksAlivePollInterval) X(IsAlivePollInterval) \
    X(PendingTimeout) X(DeadlockTimeout) X(RestartAction) X(RestartThreshold) X(RestartPeriod) \
    X(RestartDelay) X(RetryPeriodOnFailure) X(SeparateMonitor) X(IsWitness) X(MaintenanceMode) \
    X(NodeCount) X(StartOfDay) X(ArbitrationDelay) X(DiskArbInterval) X(Role) \
    X(HealthCheckTimeout) X(FailureConditionLevel) X(IsPlanned) X(TargetRecoveryTime) \
    X(TokenLifetime) X(StorageAccess) X(Latency) X(Loss) X(DiskChallengeWait) X(DiskRunChkDsk) \
    X(ReportsProgress) X(StartFails) X(KeepThreeVotes) X(HostRecordTTL) X(RegisterAllProvidersIP) \
    X(MaxRequestHoldTime) X(LinkDownTime) X(PDORemovePeriod) X(ClusterEnforcedAntiAffinity) \
    X(ExtraHeartbeats) X(OnlyLastRegisteredNode) X(LeaseTimeout) X(SessionTimeout) X(DbFailover) \
    X(RequiredSynchronizedSecondariesToCommit) X(LogSpaceMB) X(ClientConnectTimeout)
/* clang-format on */

enum cs_ow_prop {
#define X(name) CS_OWP_##name,
    CS_OW_PROPS(X)
#undef X
        CS_OWP_COUNT
};

/* The types of component and the services for users that rules ask for. Names are compared once,
 * when the trace gives them. */
/* clang-format off */
#define CS_OW_COMPONENT_TYPES(X) \
    X(MANAGEMENT_SERVER, "Management Server") X(RECORDING_SERVER, "Recording Server") \
    X(IDENTITY_PROVIDER, "Identity Provider") X(IIS, "IIS") X(TRUSTED_SERVER, "Trusted Server") \
    X(EVENT_SERVER, "Event Server") X(API_GATEWAY, "API Gateway") X(LOG_SERVER, "Log Server") \
    X(REPORT_SERVER, "Report Server")
/* clang-format on */

/* clang-format off */
#define CS_OW_CLIENT_TYPES(X) \
    X(LOG_IN, "Log in") X(EXTERNAL_LOG_IN, "Log in by external provider") \
    X(CONFIGURATION, "Configuration") X(RECORDING, "Recording") \
    X(LIVE_AND_PLAYBACK, "Live and playback") X(EVENTS_AND_ALARMS, "Events and alarms") \
    X(API, "API") X(LOGGING, "Logging") X(REPORTS, "Reports") \
    X(TRUSTED_SERVERS, "Trusted servers") X(SYSTEM_MONITOR, "System monitor") \
    X(MOBILE_AND_WEB, "Mobile and web")
/* clang-format on */

enum cs_ow_component_type {
#define X(symbol, text) CS_OWT_##symbol,
    CS_OW_COMPONENT_TYPES(X)
#undef X
};

enum cs_ow_client_type {
#define X(symbol, text) CS_OWC_##symbol,
    CS_OW_CLIENT_TYPES(X)
#undef X
        CS_OWC_OTHER
};

struct cs_ow_props {
    int64_t value[CS_OWP_COUNT];
    cs_time since[CS_OWP_COUNT];
    bool set[CS_OWP_COUNT];
    bool by_default[CS_OWP_COUNT];
};

struct cs_ow_node {
    const char *name;
    int64_t id;
    enum cs_ow_state host, service, state, drain, status;
    cs_time host_since, service_since, state_since;
    cs_time quarantined_until; /* by the duration that held when it began */
    uint64_t host_seq, service_seq, state_seq;
    uint64_t left_seq;    /* the last record by which it was active no longer; 0: none */
    int vote;             /* -1 = not said */
    int view;             /* -1 = in none */
    uint64_t last_view;   /* the members of the last view that it was in, also after it has left */
    cs_time last_view_at; /* when they agreed on it */
    struct cs_ow_props props;
};

struct cs_ow_group {
    const char *name;
    enum cs_ow_state state;
    cs_time state_since;
    uint64_t state_seq;
    int owner, last_owner, owner_before; /* before the last change */
    cs_time owner_since;
    uint64_t owner_seq;
    int *preferred;
    int preferred_count;
    bool depends; /* on another role */
    int *resources;
    int resource_count;
    int failovers;          /* own count of attempts to fail over in the present period */
    cs_time failover_start; /* when that period began */
    bool attempted;         /* an attempt that was counted has not yet changed the owner */
    int failovers_at;       /* the count, and … */
    int64_t limit_at;       /* … the threshold, as they were when the last attempt began */
    bool dirty;
    struct cs_ow_props props;
};

struct cs_ow_resource {
    const char *name, *type, *service_name, *address;
    bool manages;         /* it is a generic resource for the Management Server */
    bool is_event_server; /* … or for the Event Server */
    enum cs_ow_state state, before;
    cs_time state_since;
    uint64_t state_seq;
    int group;
    uint64_t possible; /* nodes; 0 = nothing said */
    const char *expression;
    int *code; /* the expression in postfix form: resource indices, -1 and, -2 or */
    int code_length;
    int *providers;
    int provider_count;
    int *dependents;
    int dependent_count, dependent_room;
    uint64_t works_on; /* nodes */
    enum cs_ow_state work;
    cs_time work_since;
    int disk, network;          /* holds, runs on */
    struct cs_ow_ref stored_on; /* of a witness share: a computer or node */
    int restarts;               /* own count of restarts in place in the present period */
    cs_time restart_start;
    int restarts_before; /* restarts counted before the last failure */
    cs_time failed_at;   /* the last failure; -1 = none */
    uint64_t failed_seq;
    bool restart_expired; /* at the last failure an earlier period had run out */
    bool restart_granted; /* after the last failure, and counted, and not made yet */
    cs_time call_at;
    int vote;
    int account;          /* that it logs on as; -1 = not said */
    const char *work_why; /* what the last record of kind work gave as reason */
    uint64_t work_seq;
    uint64_t addresses;      /* of a Network Name: places in `providers` of its addresses that were
                                Online when it last was, and … */
    cs_time addresses_since; /* … since when; 0: from the start */
    bool dirty;
    struct cs_ow_props props;
};

struct cs_ow_network {
    const char *name;
    int64_t role;
    enum cs_ow_state state;
    struct cs_ow_props props;
};

struct cs_ow_interface {
    const char *name;
    int node, network;
    enum cs_ow_state state;
    cs_time state_since;
};

struct cs_ow_route {
    const char *name;
    int from, to; /* interfaces */
    enum cs_ow_state state;
    cs_time state_since;
};

struct cs_ow_disk {
    const char *name;
    uint64_t seen_by;
    int holder, holder_before; /* before the last change */
    int resource;              /* that holds it */
    uint64_t networks;         /* that lead to it */
};

struct cs_ow_controller {
    const char *name;
    uint64_t networks; /* that lead to it */
};

/* What the trace says of MPIO. */
enum cs_ow_mpio { CS_OW_MPIO_UNSAID, CS_OW_MPIO_UNUSED, CS_OW_MPIO_USED };

struct cs_ow_view {
    const char *name;
    uint64_t members;
    int64_t number;
    enum cs_ow_state standing;
    cs_time standing_since;
    bool stale;   /* others went on without it, and it has not spoken since */
    bool unaware; /* what is left of a view whose name others took: nobody has told them */
};

struct cs_ow_action {
    const char *name;
    const struct cs_record *record;
    struct cs_ow_ref object;
};

struct cs_ow_fault {
    const struct cs_record *record;
    struct cs_ow_ref subject, object;
};

/* What has a state and little else: computers, diagnostics, registered services, clients (whose
 * state is whether they work), accounts, certificates, the external provider's data, monitoring. */
struct cs_ow_thing {
    const char *name;
    struct cs_ow_ref in; /* a certificate's and an external provider's node, a role monitored */
    enum cs_ow_state state;
    cs_time since;
    uint64_t seq;
    struct cs_ow_set seen_by; /* a client's components */
    const char *text;         /* a registered service's Url */
    struct cs_ow_ref machine; /* that serves a client */
    enum cs_ow_client_type client_type;
    struct cs_ow_ref with; /* of the things of replicas.h, as are … */
    unsigned marks;        /* … enum cs_ow_mark */
};

struct cs_ow_instance {
    const char *name;
    int resource, computer, node; /* that it runs as, or on */
    int network_name;             /* the resource by whose name it is known */
    const char *edition;
};

struct cs_ow_database {
    const char *name;
    int instance;
    enum cs_ow_state state;
    cs_time since;
    uint64_t seq;
    struct cs_ow_set disks, log_disks;
    int local_to;                 /* the node on whose own disk it lies; -1 = none */
    bool refuses_access, is_held; /* because of its secondaries: errors 988 and 9002 */
    bool is_inaccessible;         /* its Access is refused: for expectations, not for rules */
    int backup_on;                /* the computer that has its backups; -1 = not said */
    const char *content;
    cs_time content_since, restore_at;   /* the last restore began; -1 = none */
    cs_time backup_at;                   /* a backup ended that others followed; -1 = none */
    cs_time backup_until, restore_until; /* when the last one ends, or ended; -1 = none */
    cs_time analysis_most, undo_least, undo_most; /* as declared; 0 = no bound */
    struct cs_ow_props props;
};

struct cs_ow_needs;

struct cs_ow_component {
    const char *name, *type, *needs;
    unsigned types;             /* a bit for each cs_ow_component_type that it is of */
    bool needs_manager;         /* `needs` names the Management Server */
    struct cs_ow_needs *parsed; /* `needs` as components; filled when it is asked for */
    int resource;               /* that it runs as; -1 = none */
    struct cs_ow_set databases;
    int camera_site;                    /* as a part of the infrastructure, plus 1; 0: none */
    bool has_second_copy;               /* of its recordings */
    cs_time edge_storage;               /* of its cameras; 0: none */
    cs_time start_time, reconnect_time; /* at most */
};

struct cs_ow_copy {
    const char *name;
    int component;
    struct cs_ow_ref machine; /* a host's index is its node's: the type is CS_OW_NODE */
    enum cs_ow_state state;
    cs_time since;
    uint64_t seq;
    const char *address; /* ManagementServerAddress */
    int camera_network;  /* 1 + the network of its own over which it records; 0: none */
};

/* What protects the data of the Identity Provider. */
enum cs_ow_protection { CS_OW_PROTECTION_UNSAID, CS_OW_BY_DPAPI, CS_OW_BY_CERTIFICATE };

/* Questions about the whole world that several rules ask at the same moment. */
enum cs_ow_question { CS_OWQ_WITNESS_WORKS, CS_OWQ_SOFTWARE_CAN_RUN, CS_OWQ_GUIDE_FOLLOWED };

/* A bit for each question. They hold until the next record. */
struct cs_ow_answers {
    unsigned known, yes;
};

struct cs_map;

struct cs_ow_addresses;
struct cs_ow_infrastructure;
struct cs_ow_pair;

struct cs_observed {
    struct cs_arena *arena;
    struct cs_ow_addresses *addresses; /* where they lead; filled when it is asked for */
    struct cs_ow_answers *answers;
    struct cs_ow_infrastructure *infrastructure; /* NULL if the trace tells of none */
    struct cs_ow_pair *pair;                     /* likewise */
    uint64_t revision; /* grows with declarations, links and settings, which outdate answers */
    const struct cs_trace *trace;
    bool told[CS_KINDS]; /* kinds that are told after the beginning: others are not missing */
    cs_time now;
    struct cs_map *entities, *states, *props;
    struct cs_ow_node *nodes;
    struct cs_ow_group *groups;
    struct cs_ow_resource *resources;
    struct cs_ow_network *networks;
    struct cs_ow_interface *interfaces;
    struct cs_ow_route *routes;
    struct cs_ow_disk *disks;
    struct cs_ow_controller *controllers;
    enum cs_ow_mpio mpio;
    struct cs_ow_view *views;
    struct cs_ow_action *actions;
    struct cs_ow_instance *instances;
    struct cs_ow_database *databases;
    struct cs_ow_component *components;
    struct cs_ow_copy *copies;
    struct cs_ow_thing *things[CS_OW_TYPES];
    bool is_network_service; /* XProtect's service account is no user's */
    enum cs_ow_protection data_protection;
    cs_time data_protection_since;
    uint64_t upgraded; /* nodes on which somebody installs a newer version of XProtect */
    struct cs_ow_set domain_controllers, dns_servers; /* computers */
    int counts[CS_OW_TYPES];
    int rooms[CS_OW_TYPES];
    struct cs_ow_props cluster;
    const char *cluster_name;
    bool is_disk_only;              /* by its QuorumType */
    int64_t defaults[CS_OWP_COUNT]; /* as documented for its version; 0: there is none */
    int version; /* 20080, 20085 (R2), 20120, 20125, 20160, 20190, …; 0 = not said */
    enum cs_ow_state cluster_state;
    int witness; /* the resource that is the witness */
    int camera_network;
    bool cameras_share_networks; /* with their recording servers: there is no camera network */
    cs_time given_for_resources, given_for_software; /* the sums of given_times.h */
    struct cs_ow_fault *faults;                      /* in force */
    int fault_count, fault_room;
    uint64_t won_seq;       /* the last contest for the witness that was won */
    uint64_t disturbed_seq; /* the last fault, repair, action or change of a property */
    cs_time disturbed_at;
    cs_time acted_at; /* the last action, and … */
    int acted_count;  /* … how many there were at that instant */
    uint64_t view_seq;
    cs_time view_at;
    uint16_t routes_up[CS_OW_NODES][CS_OW_NODES];
    uint16_t routes_all[CS_OW_NODES][CS_OW_NODES];
    int *dirty_resources, *dirty_groups;
    int dirty_resource_count, dirty_group_count;
    int dirty_resource_room, dirty_group_room;
    bool software_dirty; /* what is said about software or people changed in this instant */
    bool nodes_dirty;    /* a node, host, service, view or standing changed in this instant */
    bool started;        /* the declarations are over */
    /* of the present record */
    struct cs_ow_ref subject, object;
    enum cs_ow_state from, to;
    int from_node, to_node; /* of an owner or reserve record */
    bool record_in_place;   /* a restart in place, by our own reckoning */
};

/* The answer to a question; `find` is called at most once for each record. */
static inline bool cs_told_answer(const struct cs_observed *world, enum cs_ow_question question,
                                  bool (*find)(const struct cs_observed *))
{
    struct cs_ow_answers *answers = world->answers;
    unsigned bit = 1U << question;
    if ((answers->known & bit) == 0) {
        bool yes = find(world);
        answers->yes |= yes ? bit : 0;
        answers->known |= bit;
    }
    return (answers->yes & bit) != 0;
}

void cs_ow_set_add(struct cs_arena *arena, struct cs_ow_set *set, int index);
static inline bool cs_ow_set_has(const struct cs_ow_set *set, int index)
{
    return index >= 0 && index / 64 < set->room && (set->words[index / 64] >> index % 64 & 1) != 0;
}

/* Room for one more element of an array that has `used`; the array, or a bigger copy. */
void *cs_told_grown(struct cs_observed *world, void *array, int used, int *room, size_t size);

/* Forgets the faults of a thing of this type that a restart ends: it runs again. */
void cs_told_mended(struct cs_observed *world, struct cs_ow_ref who, enum cs_ow_type type);

/* Whether the record is the end of a fault with "untilRestart". Its `to` is that fault's verb. */
bool cs_told_ends_by_restart(const struct cs_record *record);

/* A world without anything, for a trace. */
struct cs_observed *cs_told_new(struct cs_arena *arena, const struct cs_trace *trace);

/* Goes on with another trace, which begins with the records that were taken in so far. */
void cs_told_attach(struct cs_observed *world, const struct cs_trace *trace);

/* Takes one record in. */
void cs_told_update(struct cs_observed *world, const struct cs_record *record);

/* Forgets what changed in the instant that ends. */
void cs_told_settled(struct cs_observed *world);

/* Who "type/name" is; {CS_OW_OTHER, -1} when it was never declared. */
struct cs_ow_ref cs_told_find(const struct cs_observed *world, const char *name);

/* Whether the present record says why a client does not work, which did not work before either:
 * its reason changed, and that is neither an outage nor a start. */
bool cs_told_reworded(const struct cs_observed *world, const struct cs_record *record);

/* "SQL" of "group/SQL". */
const char *cs_ow_name(const char *subject);

/* The state that a text names; CS_OWS_COUNT when none. */
enum cs_ow_state cs_told_state(const struct cs_observed *world, const char *text);
const char *cs_ow_state_text(enum cs_ow_state state);

#define CS_OW_NO_LIMIT INT64_C(0xFFFFFFFF) /* what a property says for "no limit" */

/* A property's value, or what is documented when the trace does not say. */
static inline int64_t cs_told_prop(const struct cs_observed *world, const struct cs_ow_props *props,
                                   enum cs_ow_prop prop)
{
    return props->set[prop] ? props->value[prop] : world->defaults[prop];
}

/* Sets the version of Windows, and the defaults that go with it. */
void cs_told_set_version(struct cs_observed *world, int version);

/* The documented default of a cluster-wide or common property for a Windows version; false when
 * the documents give none, or several. `least` and `most` bound it where sources disagree. */
bool cs_told_default(int version, enum cs_ow_prop prop, int64_t *least, int64_t *most);
enum cs_ow_prop cs_told_prop_named(const struct cs_observed *world, const char *name);
const char *cs_ow_prop_text(enum cs_ow_prop prop);

/* Milliseconds of a resource's poll, with "use the type's value" resolved. */
int64_t cs_told_poll(const struct cs_observed *world, int resource, enum cs_ow_prop prop);
/* Whether such a property is set to 0xFFFFFFFF: no limit at all. */
bool cs_told_unlimited(const struct cs_observed *world, int resource, enum cs_ow_prop prop);

/* How long a call to the resource may take without reporting progress: the lower of PendingTimeout
 * and DeadlockTimeout (facts 5.3.h); -1: neither sets a limit. */
cs_time cs_told_call_limit(const struct cs_observed *world, int resource);

/* Whether a resource of a planned role is yet to be made: it counts for nothing (docs/trace.md). */
bool cs_told_planned(const struct cs_ow_resource *resource);
/* Whether nothing that was made depends on the resource. */
bool cs_told_is_top(const struct cs_observed *world, const struct cs_ow_resource *resource);

/* Whether a resource's dependency expression holds when exactly the Online resources count. */
bool cs_told_depends_ok(const struct cs_observed *world, int resource);

/* Whether the resource does not work and nothing that depends on it needs it: another one will do,
 * such as the address in another subnet. */
bool cs_told_is_replaced(const struct cs_observed *world, int resource);

/* Whether everything that depends on a Failed resource can do without it: 1 yes, 0 no, -1 when that
 * depends on something that is offline. */
int cs_told_is_spare(const struct cs_observed *world, int resource);

/* Whether a role is the core cluster group. */
bool cs_told_is_core(const struct cs_observed *world, int group);

/* The threshold of automatic failovers that holds for a group, by our own arithmetic. */
int64_t cs_told_threshold(const struct cs_observed *world, int group);

/* Whether somebody's action, and nothing between, led to the record. */
bool cs_told_by_action(const struct cs_observed *world, const struct cs_record *record);

/* Automatic failovers used by a group in the period that holds at `now`. */
int cs_told_failovers_used(const struct cs_observed *world, int group);

/* Nodes that may take a group now: Up, possible owner of all its resources, not its owner. */
uint64_t cs_told_candidates(const struct cs_observed *world, int group);
uint64_t cs_told_possible(const struct cs_observed *world, int group);

/* A node that runs: its hardware runs and its Cluster service takes part. */
bool cs_told_alive(const struct cs_observed *world, int node);

/* The nodes of views that have quorum, or are forced. */
uint64_t cs_told_quorate(const struct cs_observed *world);

/* Whether quorum depends on the disk alone. */
bool cs_told_disk_only(const struct cs_observed *world);
/* Whether votes follow the membership, and the witness's follows their parity; a trace may say that
 * the latter was turned off. */
bool cs_told_dynamic_votes(const struct cs_observed *world);

/* Sum of the present votes of the given nodes; of the witness. */
int cs_told_votes(const struct cs_observed *world, uint64_t nodes);
int cs_told_witness_vote(const struct cs_observed *world);
bool cs_told_witness_works(const struct cs_observed *world);
/* Whether the witness disk has a damaged volume and no other fault. It can be reserved, and chkdsk
 * repairs it (facts 4.1.l); no document says whether it votes meanwhile. */
bool cs_told_witness_damaged(const struct cs_observed *world);
/* Of the given nodes, those that see the witness disk and have not lost their own path to it. */
uint64_t cs_told_witness_paths(const struct cs_observed *world, uint64_t nodes);

/* How many nodes the cluster has: all but the evicted ones. */
int cs_told_configured(const struct cs_observed *world);

/* All declared nodes; all that are alive. */
uint64_t cs_told_all(const struct cs_observed *world);
uint64_t cs_told_live(const struct cs_observed *world);

/* Whether the process of a Cluster service in this state is there. */
bool cs_told_service_runs(enum cs_ow_state service);

/* The nodes that stand still: silent, and still what they were until the others have noticed. */
uint64_t cs_told_frozen(const struct cs_observed *world);
static inline uint64_t cs_ow_bit(int node) /* a set of that node alone; of -1: none */
{
    return node >= 0 ? UINT64_C(1) << node : 0;
}
int cs_told_count(uint64_t nodes);
int cs_told_first(uint64_t nodes); /* -1 when none */

/* Whether as many others are quarantined as may be: a quarter of the nodes, or one of fewer than
 * four (facts 2.4.e). */
bool cs_told_quarantine_full(const struct cs_observed *world, int node);

/* How long a resource that was given up stays Failed until it is tried again. */
cs_time cs_told_retry(const struct cs_observed *world, int resource);

/* From the last heartbeat until a route with this delay and threshold is down (1.1.a, 1.1.f).
 * Traces without ExtraHeartbeats have none. */
cs_time cs_told_silence(const struct cs_observed *world, enum cs_ow_prop delay, int64_t threshold);

/* The longest that a silent node may go unnoticed, and the longest that a regroup may take, as
 * declared: delay times threshold; opening, stage and pruning time-outs. */
cs_time cs_told_detection(const struct cs_observed *world);
cs_time cs_told_regroup(const struct cs_observed *world);
cs_time cs_told_arbitration(const struct cs_observed *world);
#define CS_TOLD_DISK_WAIT (90 * CS_SECOND) /* for the quorum disk: facts 3.4.c, N39, value O */

/* Whether a network could carry between the two: no fault is in force on some route of theirs. */
bool cs_told_could_meet(const struct cs_observed *world, int a, int b);

/* Whether one view holds both nodes; whether a node is in a view that runs the cluster. */
bool cs_told_together(const struct cs_observed *world, int a, int b);
bool cs_told_in_quorum(const struct cs_observed *world, int node);
/* Whether a node, -1 for none, can run roles: its host and service run, and it is in such a view.
 */
bool cs_told_serves(const struct cs_observed *world, int node);

/* The nodes of a list as views name them. */
uint64_t cs_told_nodes(const struct cs_observed *world, const char *list);

/* Whether people did more than one thing at this instant: what follows may be of either. */
bool cs_told_crowded(const struct cs_observed *world);

/* Whether heartbeats are missed though nothing is cut: a network loses packets, by design or by a
 * fault in force, or takes too long for them. */
bool cs_told_lossy(const struct cs_observed *world);

/* Whether the health checks of a resource do not return, because somebody made them hang. */
bool cs_told_hangs(const struct cs_observed *world, int resource);

/* Whether chkdsk runs before the disk of a resource comes online (facts 4.1.l), and whether the
 * resource reports progress while it comes online (5.3.g). */
bool cs_told_volume_checked(const struct cs_observed *world, int resource);
bool cs_told_reports_progress(const struct cs_observed *world, int resource);

/* The role that the thing is or belongs to; -1: none. */
int cs_told_role(const struct cs_observed *world, struct cs_ow_ref thing);

/* Whether the last that somebody did to the role, or to something in it, was to stop it. */
bool cs_told_stopped(const struct cs_observed *world, int group);

/* Names for sentences. */
const char *cs_told_node_name(const struct cs_observed *world, int node);

/* A duration for people, exact: "0 s", "8.3 s", "2 min", "1 h 5 min". In the arena. */
const char *cs_told_span(const struct cs_observed *world, cs_time duration);
const char *cs_ow_span(struct cs_arena *arena, cs_time duration);

/* Whether a text contains a word, or begins with it, whatever the case of its ASCII letters. */
bool cs_ow_has(const char *text, const char *word);
bool cs_ow_begins(const char *text, const char *word);

#endif
