/* models/design/design.h: what a run is made of: the cluster and what happens to it.
 *
 * Everything here is read-only while a run goes on, and shared by all runs of a design. Entities
 * refer to one another by their place in the arrays; sets of nodes are bit masks by that place. */
#ifndef CS_DESIGN_H
#define CS_DESIGN_H

#include "models/design/availability.h"
#include "models/design/infrastructure.h"
#include "models/design/pair.h"
#include "sim/base/arena.h"
#include "sim/base/caseless.h"
#include "sim/base/dist.h"
#include "vocabulary/loss_limits.h"
#include "vocabulary/periods.h"
#include "vocabulary/runbook.h"
#include "vocabulary/software.h"
#include "vocabulary/sql_limits.h"
#include "vocabulary/verbs.h"

/* What Windows itself allows, or what nobody has ever built; more is refused with a sentence. */
enum {
    CS_NODES_MAX = 64, /* Windows Server 2012 and later; 16 in 2008 R2 */
    CS_NETWORKS_MAX = 16,
    CS_DISKS_MAX = 256,
    CS_CONTROLLERS_MAX = 8,
    CS_GROUPS_MAX = 512,
    CS_RESOURCES_MAX = 4096,
    CS_ACTIONS_MAX = 100000,
    CS_EXPECTATIONS_MAX = 10000,
    CS_COMPUTERS_MAX = 256,
    CS_COMPONENTS_MAX = 512,
    CS_DATABASES_MAX = 64,
    CS_ACCOUNTS_MAX = 64,
    CS_NAME_MAX = 128 /* bytes of a name */
};

typedef uint64_t cs_nodes; /* a set of nodes */

enum cs_windows {
    CS_WIN_2008_R2,
    CS_WIN_2012,
    CS_WIN_2012_R2,
    CS_WIN_2016,
    CS_WIN_2019,
    CS_WIN_2022,
    CS_WIN_2025,
    CS_WINDOWS
};

/* "2008 R2" … "2025". */
const char *cs_windows_name(enum cs_windows version);

enum cs_provenance {
    CS_PROV_DEFAULT,  /* the documented default of this Windows version */
    CS_PROV_GIVEN,    /* written in the design or scenario */
    CS_PROV_MEASURED, /* observed on a real cluster */
    CS_PROV_ASSUMED,  /* nobody documents it */
    CS_PROV_DERIVED   /* follows from others */
};
const char *cs_provenance_name(enum cs_provenance provenance);

enum cs_scope {
    CS_SCOPE_CLUSTER,
    CS_SCOPE_NODE,
    CS_SCOPE_NETWORK,
    CS_SCOPE_GROUP,
    CS_SCOPE_RESOURCE,
    CS_SCOPE_COMPUTER, /* timings alone */
    CS_SCOPE_DATABASE,
    CS_SCOPE_COMPONENT, /* timings alone */
    CS_SCOPE_XPROTECT,
    CS_SCOPE_INFRASTRUCTURE, /* timings alone */
    CS_SCOPE_SQL,            /* timings alone, of availability groups */
    CS_SCOPE_PAIR,           /* Management Server Failover */
    CS_SCOPES
};

enum cs_unit {
    CS_UNIT_COUNT,
    CS_UNIT_BOOL,
    CS_UNIT_ENUM,
    CS_UNIT_US,
    CS_UNIT_MS,
    CS_UNIT_S,
    CS_UNIT_MIN,
    CS_UNIT_H,
    CS_UNIT_HOUR_OF_DAY,
    CS_UNIT_BEATS,
    CS_UNIT_PPM,
    CS_UNIT_KB_S /* kilobytes a second */
};

#define CS_ABSENT    INT64_MIN /* this Windows version does not have the property */
#define CS_UNLIMITED INT64_C(4294967295)

/* One line of props.def. Its values are in `unit`; a US property is a duration ("60s"). */
struct cs_prop {
    enum cs_scope scope;
    enum cs_type_id owner; /* the type of resource that alone has it; CS_TYPES: not one alone */
    const char *name;
    enum cs_unit unit;
    int64_t least, most;
    int64_t defaults[CS_WINDOWS];
    enum cs_provenance provenance; /* of the default; in one version: cs_default_setting */
    const char *source, *meaning;
};

/* One line of timings.def. */
struct cs_timing {
    enum cs_scope scope;
    const char *name;
    struct cs_dist fallback; /* of a resource's OnlineTime and OfflineTime: unused, see cs_type */
    bool by_type;
    const char *source, *meaning;
};

enum cs_prop_id {
#define PROP(scope, id, ...)   CS_P_##id,
#define PRIVATE(type, id, ...) CS_P_##id,
#include "models/design/props.def"
    CS_PROPS
};

enum cs_timing_id {
#define TIMING(scope, id, ...) CS_T_##id,
#include "models/design/timings.def"
    CS_TIMINGS
};

extern const struct cs_prop cs_props[CS_PROPS];
extern const struct cs_timing cs_timings[CS_TIMINGS];

/* A property's value, and where it comes from. */
struct cs_setting {
    int64_t value;
    enum cs_provenance provenance;
    const char *source; /* a documented source, "design.json:12", …; never NULL */
};

struct cs_duration {
    struct cs_dist dist;
    enum cs_provenance provenance;
    const char *source;
};

/* ---- Software: what runs on the cluster and beside it ---- */

/* Where an address such as "http://MILESTONE.TESTDOMAIN.local:80/" leads: at most one of the three
 * is not CS_NONE; all are when nobody has that name. */
struct cs_address {
    const char *text; /* as written; NULL: none was given */
    int resource;     /* a Network Name or IP Address resource: the node that it is online on */
    int node;
    int computer;
    bool is_virtual; /* that of the pair: `computer` has it when the run begins */
};

/* A computer that is no node of the cluster. */
struct cs_computer {
    const char *name;
    int network; /* that it is on; CS_NONE when the design has no network with Role 3 */
    const char *address, *domain; /* NULL when not given */
    const char *full_name;        /* as of a node */
    uint32_t address_number;      /* of `address` */
    bool domain_controller, dns_server;
    struct cs_duration *timings;
};

/* A moment is a count of microseconds since 1970-01-01 00:00 of the local calendar. */
#define CS_MOMENT_NEVER INT64_MAX

struct cs_account {
    const char *name;    /* "TESTDOMAIN\sqlservice" */
    const char *purpose; /* NULL when not given */
    cs_time expires;     /* the moment at which its password does; CS_MOMENT_NEVER */
};

enum cs_edition {
    CS_EDITION_EXPRESS,
    CS_EDITION_STANDARD,
    CS_EDITION_ENTERPRISE,
    CS_EDITION_DEVELOPER,
    CS_EDITIONS
};
const char *cs_edition_name(enum cs_edition edition);

/* A database's files lie on a shared disk, or on a file share, or, wrongly, on a node's own disk.
 * Those of an instance outside the cluster lie on its computer, and those of an availability group
 * on each replica's node: then all three are CS_NONE. */
struct cs_database {
    const char *name;
    int disk;     /* CS_NONE */
    int log_disk; /* another shared disk, which has its transaction log; CS_NONE */
    int local_to; /* node; CS_NONE */
    int share_on; /* computer that serves the file share; CS_NONE */
    int group;    /* its availability group; CS_NONE */
    bool is_tempdb;
    bool is_system;           /* SQL Server doesn't start without it */
    struct cs_address backup; /* where its backups are, as "BackupTarget" says */
    struct cs_setting *props;
    struct cs_duration *timings;
};

/* "SqlServer": the instance of SQL Server that XProtect uses, or its availability groups. */
struct cs_sql {
    bool present;
    const char *instance; /* "SQLCLUSTER"; "MSSQLSERVER" when not given */
    const char *version;  /* "2016"; NULL when not given */
    enum cs_edition edition;
    bool has_edition; /* otherwise it is assumed */
    bool assumes_version;
    int64_t port;
    /* Only the reader and models/sql/ use these two: others ask models/sql/hosting.h. */
    int resource; /* of type SQL Server: a failover cluster instance; CS_NONE */
    int computer; /* or outside the cluster; CS_NONE */
    struct cs_database *databases;
    int n_databases;
    struct cs_availability_group *groups; /* instead of a resource or computer */
    int n_groups;
    struct cs_duration *timings;
};

enum { CS_PRIMARY_GROUP, CS_SECONDARY_GROUP, CS_GROUP_CHOICES };

/* What only a Recording Server has. */
struct cs_recorder {
    int hot_standby;              /* component; CS_NONE */
    int groups[CS_GROUP_CHOICES]; /* places among the failover groups; CS_NONE */
    /* Every failover recording server that may replace it, in the order in which they are asked
     * (protection.h). Components; recording servers may share the list. */
    const int16_t *standbys;
    int n_standbys;
    int cameras;          /* 0 unless the installation `counts_cameras` */
    const char *area;     /* where its cameras are, for results; NULL: not given */
    int camera_site;      /* the site of its cameras, plus 1; 0: they are not placed (X113) */
    bool has_second_copy; /* of its recordings, which survives the loss of its video storage */
    cs_time card_time;    /* video that each of its cameras can hold itself; 0: none */
    cs_time edge_storage; /* the part of that which can be fetched before it is overwritten */
    int64_t retrieval_rate; /* bits a second that the links leave for that; 0: none, or unlimited */
    bool exceeds_link;    /* live video needs more than a link to its cameras carries */
    bool lacks_bit_rate;  /* others have one, and the size of a standby or link depends on it */
    int64_t bit_rate;     /* bits a second that each of them sends; 0: not given */
    int32_t recorded_ppm; /* the share of that which is recorded, in millionths */
};

/* What a Failover Recording Server can carry; 0: not given. */
struct cs_standby_size {
    int64_t storage;            /* usable bytes */
    int64_t intake, merge_rate; /* bits a second */
};

/* Cold standbys that recording servers share. */
struct cs_failover_group {
    const char *name;
    const int16_t *servers; /* components, in the order of their Position */
    int n_servers;
};

struct cs_component {
    const char *name;
    enum cs_component_id type;
    int resource;   /* the cluster starts and stops it; CS_NONE: Windows does, when it boots */
    cs_nodes nodes; /* that it is installed on when the run begins */
    int computer;   /* or on this; CS_NONE */
    struct cs_address manager; /* what it knows as the Management Server's address */
    int database;              /* CS_NONE */
    /* Of a Failover Recording Server: */
    int stands_in_for;      /* the one recording server that it is reserved for; CS_NONE */
    const int16_t *pool_of; /* "StandsInFor": recording servers, ascending; NULL: not given */
    int n_pool_of;
    int failover_group; /* CS_NONE */
    bool is_hot;        /* it is the hot standby of `stands_in_for` */
    struct cs_standby_size size;
    struct cs_recorder recorder;
    struct cs_duration *timings;
};

enum cs_protection { CS_PROTECTION_DPAPI, CS_PROTECTION_CERTIFICATE };

/* The certificate that protects the data of an external identity provider, on one node. */
struct cs_certificate {
    bool installed; /* in the personal store of the computer */
    bool trusted;
    bool permitted;  /* the Identity Provider's app pool account may read the private key */
    bool configured; /* the thumbprint stands in appsettings.json of this node */
    cs_time expires; /* moment */
};

struct cs_xprotect {
    bool present;
    const char *product, *version; /* "XProtect Corporate", "2022 R1"; NULL when not given */
    bool assumes_product, assumes_version;
    bool lacks_standbys; /* the product has no failover recording servers, so none runs (X239) */
    struct cs_setting *props;
    int account;          /* place in accounts; CS_NONE: NT AUTHORITY\NETWORK SERVICE */
    bool storage_access;  /* the account may use the shared storage */
    bool system_password; /* a system configuration password is set */
    enum cs_protection protection;
    struct cs_certificate *certificates; /* by node */
    int external_entered_on; /* node on which an external provider was applied; CS_NONE: none */
    struct cs_address registered[CS_COMPONENT_TYPES]; /* Registered Services, by component type */
    struct cs_address service_address;                /* Network, Service address (LAN) */
    bool has_camera_network; /* else each server reaches cameras over its own network */
    int camera_network;
    const struct cs_failover_group *failover_groups;
    int n_failover_groups;
    const int16_t *standbys; /* all failover recording servers: components, ascending */
    int n_standbys;
    bool places_cameras; /* some recording server has a `camera_site` */
    bool has_bit_rates;  /* the video of some recording server has a known size */
    bool counts_cameras; /* each recording server has its number */
    int cameras;         /* of all of them; else 0 */
};

/* The state in which a node was found. It lasts only until the repair. */
enum cs_found_state { CS_FOUND_UP, CS_FOUND_DOWN, CS_FOUND_PAUSED };

struct cs_node {
    const char *name;
    const char *full_name;       /* "N1.example.com"; NULL when no domain is given */
    struct cs_setting *props;    /* CS_PROPS of them; those of other scopes are unused */
    struct cs_duration *timings; /* CS_TIMINGS of them */
    bool is_virtual;             /* "Hardware": "Virtual", or it is on a virtualisation host */
    enum cs_found_state found; /* "State" */
    bool starts_off; /* "StartsOff": true: the node is switched off when the run begins */
};

struct cs_network {
    const char *name;
    struct cs_setting *props;
    const char *address, *mask; /* NULL when not given */
    bool has_gateway;           /* an outside reference tells which interface is at fault */
    cs_nodes nodes;             /* that have an interface on it */
    cs_nodes found_failed;      /* those whose interface has the "State" Failed */
    const char *addresses[CS_NODES_MAX]; /* by node; NULL when not given */
    uint32_t routed_to; /* mask of networks on other subnets whose interfaces it reaches */
};

struct cs_disk {
    const char *name;
    const char *volume; /* "B:\"; NULL when not given */
    const char *size;   /* "20 GB"; NULL when not given */
    uint32_t networks;  /* mask of networks that lead to it; 0: none needed (direct) */
    cs_nodes seen_by;   /* nodes that have a path to it */
};

/* A controller of the storage: a node has a path to it over each of its networks. */
struct cs_controller {
    const char *name;
    uint32_t networks; /* mask of networks that lead to it; 0: none needed (direct) */
};

/* What a node does when its path to the storage fails. */
enum cs_multipath {
    CS_MULTIPATH_ANY,  /* not described: it uses any other network at once */
    CS_MULTIPATH_MPIO, /* MPIO changes to another path */
    CS_MULTIPATH_NONE  /* it has only one path, and waits for it */
};

/* A dependency expression in postfix order: a provider's number, or one of these. */
enum { CS_EXPR_AND = -1, CS_EXPR_OR = -2 };

struct cs_resource {
    const char *name;
    enum cs_type_id type;
    const char *other_type; /* not in resource_types.def, simulated as `type`; else NULL */
    int group;
    struct cs_setting *props;
    struct cs_duration *timings;
    int disk;            /* DISK: which; CS_NONE otherwise */
    int network;         /* ADDRESS, WITNESS of share or cloud: which; CS_NONE otherwise */
    const char *address; /* ADDRESS: NULL when not given */
    cs_nodes possible_owners;
    const char *expression; /* as written; NULL when it depends on nothing */
    const int16_t *postfix;
    int postfix_length;
    const int16_t *providers; /* every resource named in the expression, once, ascending */
    int n_providers;
    const int16_t *dependents; /* filled by cs_design_complete */
    int n_dependents;
    const char *service;  /* "ServiceName"; NULL when not given */
    const char *dns_name; /* NAME: how others find it ("DnsName", else cs_design_complete) */
    int account; /* place in accounts that its service logs on with; CS_NONE: a built-in one */
};

struct cs_group {
    const char *name;
    bool is_core; /* "Cluster Group": owned by whoever arbitrates */
    bool planned; /* "Planned": true: nobody has made the role yet when the run begins */
    struct cs_setting *props;
    const int16_t *preferred; /* nodes, first choice first */
    int n_preferred;
    const char *const *anti_affinity; /* class names */
    int n_anti_affinity;
    const int16_t *depends_on; /* groups of its provider set (2016+) */
    int n_depends_on;
    int initial_owner;        /* "OwnerNode" when the run begins; CS_NONE: placement decides */
    const int16_t *resources; /* in design order; filled by cs_design_complete */
    int n_resources;
};

enum cs_quorum_type {
    CS_QUORUM_NODE_MAJORITY, /* "NodeMajority" */
    CS_QUORUM_DISK,          /* "NodeAndDiskMajority" */
    CS_QUORUM_FILE_SHARE,    /* "NodeAndFileShareMajority" */
    CS_QUORUM_CLOUD,     /* "NodeAndCloudMajority": a spelling of ours, Windows prints "Majority" */
    CS_QUORUM_DISK_ONLY, /* "DiskOnly" */
    CS_QUORUM_TYPES
};
const char *cs_quorum_type_name(enum cs_quorum_type type);

/* The price of a change. */
struct cs_change_cost {
    const char *change;         /* "Networks", "FailoverThreshold" */
    const char *text;           /* as given: "EUR 1,200" */
    int64_t cents;              /* hundredths of the currency; more than 0 */
    const char *before, *after; /* of the amount, as given: "EUR " and "" */
};

/* A text of the design that a later layer interprets, and where it stands, for its errors. */
struct cs_given_text {
    const char *text; /* NULL: not given */
    const char *file; /* NULL: unknown */
    uint32_t line, column;
};

/* "Assessment": what the options --try, --forbid and --budget say, stored in the design. */
struct cs_stored_wishes {
    struct cs_given_text *tried, *forbidden;
    int n_tried, n_forbidden;
    struct cs_given_text budget;
    bool is_owned; /* the design's parts are paid for: by default, if it was imported */
};

/* "NotSimulated": something that is on the real cluster, and not in the design. */
struct cs_not_simulated {
    const char *name;
    const char *type; /* as Windows calls it: "Virtual Machine"; NULL: not given */
};

/* Why the owner lives with the miss of each limit; NULL: it is not accepted. */
struct cs_accepted_misses {
    const char *outage[CS_AFTER_TYPES]; /* by the type for which the limit is given */
};

/* What the owner of the cluster asks for: of a service that people use, else of a role. */
struct cs_service_target {
    const char *subject; /* "client/Log in", "group/App" */
    /* A target named this recording server alone, and not only "Recording". */
    bool is_singled_out;
    unsigned own_limits; /* 1 << t for each outage limit of such a target */
    cs_time longest_outage;        /* microseconds; 0: no target */
    cs_time after[CS_AFTER_TYPES]; /* the same after such a failure; 0: see cs_outage_limit */
    struct cs_loss_limits losses;
    const char *loss_after_wire; /* the types that an only such limit names, as in traces; NULL */
    unsigned own_losses, own_uptimes; /* as `own_limits`, by type of failure and by period */
    cs_time edge_storage;        /* of the cameras, if it is the recording of a server; else 0 */
    const char *open_size; /* why it is never met for certain (vocabulary/capacity.h); NULL */
    bool survives_site;          /* the cameras keep their power in a site failure */
    const char **databases;      /* that keep its data: "database/Surveillance" */
    int n_databases;
    const char *unstored; /* what nobody stores while it is unavailable, "footage"; NULL: nothing */
    struct cs_uptime uptimes[CS_PERIODS]; /* by the period of their rule */
    struct cs_accepted_misses accepted;
    struct {
        const char *file; /* NULL: unknown */
        uint32_t line;
    } given[CS_AFTER_TYPES]; /* where each of `after` stands; CS_AFTER_OTHER: the other limits */
};

/* The longest outage that the target allows after a failure of the type; 0: any. */
cs_time cs_outage_limit(const struct cs_service_target *target, enum cs_failure_type type);

/* The type under which that limit was given; CS_AFTER_OTHER: `longest_outage`, or none. */
enum cs_failure_type cs_outage_limit_type(const struct cs_service_target *target,
                                          enum cs_failure_type type);

/* Why a miss of that limit is accepted; NULL. */
static inline const char *cs_accepted_miss(const struct cs_service_target *target,
                                           enum cs_failure_type type)
{
    return target->accepted.outage[cs_outage_limit_type(target, type)];
}

/* The reverse: bits of the types of failure after which the limit given for `type` applies. */
unsigned cs_types_limited_by(const struct cs_service_target *target, enum cs_failure_type type);

/* Whether the target limits the loss of data after a failure of the type. */
bool cs_limits_loss_after(const struct cs_service_target *target, enum cs_failure_type type);

/* The limit for lost data that applies then; NULL: none. */
const struct cs_loss_limit *cs_loss_limit_after(const struct cs_service_target *target,
                                                enum cs_failure_type type);

/* Its value, or else that of the strictest limit. */
cs_time cs_loss_allowed(const struct cs_service_target *target, enum cs_failure_type type);

/* The strictest limit for lost data; 0: there is none. */
cs_time cs_least_loss(const struct cs_loss_limits *losses);

/* Whether a limit for lost data names a type of failure. */
bool cs_has_typed_losses(const struct cs_loss_limits *losses);

/* Whether both have the same limits, whatever is accepted. */
bool cs_are_same_losses(const struct cs_loss_limits *a, const struct cs_loss_limits *b);
bool cs_are_same_uptimes(const struct cs_uptime a[CS_PERIODS],
                         const struct cs_uptime b[CS_PERIODS]);

/* The highest availability that the target asks for, in millionths; 0: none. */
int64_t cs_highest_uptime(const struct cs_service_target *target);

/* How much of an outage after such a failure Edge Storage fills afterwards, at most. */
cs_time cs_gap_filled(const struct cs_service_target *target, enum cs_failure_type type);

/* The longest outage after such a failure that loses no more unstored data than the target allows;
 * 0: any. */
cs_time cs_unstored_limit(const struct cs_service_target *target, enum cs_failure_type type);

/* What the author of a design doesn't know about the cluster: the words of "Unknown". */
enum cs_unknown_subject {
    CS_UNKNOWN_BACKUPS,
    CS_UNKNOWN_SQL_PORT,
    CS_UNKNOWN_GATEWAYS,
    CS_UNKNOWN_DNS_SERVERS,
    CS_UNKNOWN_NETWORKS,
    CS_UNKNOWN_STORAGE,
    CS_UNKNOWN_ACCOUNTS,
    CS_UNKNOWN_RECORDING_SERVERS,
    CS_UNKNOWN_SUBJECTS
};

struct cs_design {
    const char *name;           /* of the cluster */
    const char *title, *domain; /* NULL when not given */
    const char *file;           /* as it was named on the command line or in the scenario */
    const char *imported;       /* when the real cluster was exported; NULL for a plan */
    const char *description;    /* of an imported design: what it assumes; else NULL */
    bool unknown[CS_UNKNOWN_SUBJECTS];
    /* The cluster and its one node are placeholders. The file omits them, or is of a version that
     * needed them: one node, no role, and the Management Server on a computer. */
    bool lacks_cluster;
    enum cs_windows windows;
    bool assumes_windows;
    struct cs_setting *props; /* of the cluster */
    enum cs_quorum_type quorum_type;
    int witness; /* resource; CS_NONE */
    int32_t reserve_ppm; /* for growth, in the sizes that are recommended */
    bool keeps_roles_together; /* operators follow a role that fails over alone with the others */
    bool is_witness_found_failed; /* "State" of the quorum */
    /* A witness that the design names without listing a resource for it: cs_design_complete makes
     * the resource (and the core group) from these and sets `witness`. CS_NONE otherwise. */
    int witness_disk;    /* disk: QuorumType NodeAndDiskMajority or DiskOnly */
    int witness_network; /* network: QuorumType NodeAndFileShareMajority or NodeAndCloudMajority */
    const char *witness_path; /* of the file share; NULL when not given */
    int witness_host; /* machine that has it: its number (nodes, then computers) + 1; 0: unknown */
    struct cs_node *nodes;
    struct cs_network *networks;
    struct cs_disk *disks;
    struct cs_group *groups;
    struct cs_resource *resources;
    int n_nodes, n_networks, n_disks, n_groups, n_resources;
    const char *storage;       /* name of the storage target; NULL when there is none */
    uint32_t storage_networks; /* mask of networks that lead to it; 0: none needed (direct) */
    struct cs_controller *controllers;
    int n_controllers; /* 0: not described */
    enum cs_multipath multipath;
    struct cs_computer *computers;
    struct cs_account *accounts;
    struct cs_component *components;
    int n_computers, n_accounts, n_components;
    struct cs_sql sql;
    struct cs_xprotect xprotect;
    struct cs_failover_pair pair;
    struct cs_infrastructure infrastructure;
    struct cs_hazard *hazards; /* of no meaning to a run, unless its scenario has them */
    struct cs_crew *crews;
    int n_hazards, n_crews;
    struct cs_duration reaction; /* until an operator acts (vocabulary/runbook.def) */
    bool no_reaction;            /* nobody does: "never" */
    cs_time forcing_delay; /* the further time to decide on force; CS_NEVER: it is forbidden */
    /* Only in campaigns. */
    int64_t takeover_failure_ppm; /* of the losses of servers: the takeover waits for a person */
    cs_time update_time;          /* that planned updates add to a machine's restart */
    const struct cs_service_target *targets; /* each subject once */
    int n_targets;
    struct cs_change_cost *costs; /* of changes that may be recommended */
    int n_costs;
    struct cs_stored_wishes wishes;
    struct cs_not_simulated *not_simulated;
    int n_not_simulated;
};

/* How many parts of the kind the design has, and the name of one. The kind is one that others can
 * be named after (parts.def). */
int cs_count_parts(const struct cs_design *design, enum cs_part_id kind);
const char *cs_part_name(const struct cs_design *design, enum cs_part_id kind, int place);

/* The first component of the type; CS_NONE. */
int cs_first_component(const struct cs_design *design, enum cs_component_id type);

/* The computer that runs the Management Server; CS_NONE if there is none, or it is in a role. */
int cs_management_computer(const struct cs_design *design);

/* Whether the component is one of the four services that a cluster would run as resources. */
bool cs_is_central_service(enum cs_component_id type);

/* Whether resources of the type have a property of the scope RESOURCE. */
bool cs_prop_fits(int property, enum cs_type_id type);

/* Its "ResourceType", as the design has it. */
const char *cs_resource_type_name(const struct cs_resource *resource);

/* The default of a property in a Windows version, and where it comes from. */
struct cs_setting cs_default_setting(enum cs_prop_id property, enum cs_windows version);

/* Fills a settings array of `scope` with the defaults of a Windows version, and a timings array
 * with its fallbacks (`type` matters to resources alone). */
struct cs_setting *cs_default_settings(struct cs_arena *arena, enum cs_scope scope,
                                       enum cs_windows version);
struct cs_duration *cs_default_timings(struct cs_arena *arena, enum cs_scope scope,
                                       enum cs_type_id type);

/* Fills what follows from the rest: resources of groups, dependents, the core group "Cluster Group"
 * with the witness resource if the design has a witness and does not list them. Call once, after
 * reading and before anything else. */
void cs_design_complete(struct cs_design *design, struct cs_arena *arena);

/* Whether it is a cluster without resources, as in a study of quorum. Nobody builds one, so the
 * errors of its review don't count in other results. */
bool cs_is_bare_cluster(const struct cs_design *design);

/* A component's durations: StartTime and ReconnectTime of its line in components.def. */
struct cs_duration *cs_component_timings(struct cs_arena *arena, enum cs_component_id type);

/* The durations of the scope INFRASTRUCTURE; RestartTime is that of the product. */
struct cs_duration *cs_infrastructure_timings(struct cs_arena *arena,
                                              enum cs_hypervisor_product product);
/* Whether no installation can have the resource: SQL Server Express has no SQL Server Agent. */
bool cs_cannot_exist(const struct cs_design *design, int resource);

/* Where an address leads. Its host (what stands between "//" or two backslashes and the next ':',
 * '/' or '\\', or the text up to one of these) is compared whole, then up to its first point, with
 * the IP addresses of resources and computers, the DNS names of Network Name resources, the nodes
 * and the computers, whatever the case of its letters. The design need not be complete. */
struct cs_address cs_address_resolve(const struct cs_design *design, const char *text);

/* The DNS name of a Network Name resource: its own, if it has one; what stands in brackets in "SQL
 * Network Name (X)"; the cluster's name in the core group; else the resource's name. */
const char *cs_dns_name(const struct cs_design *design, int resource, struct cs_arena *arena);

/* ---- What happens to it ---- */

/* What sp_server_diagnostics tells about, and how (facts 7.2). */
enum cs_diagnostic {
    CS_DIAG_SYSTEM,
    CS_DIAG_RESOURCE,
    CS_DIAG_QUERY_PROCESSING,
    CS_DIAG_IO_SUBSYSTEM,
    CS_DIAG_EVENTS,
    CS_DIAGNOSTICS
};
enum cs_diagnosis {
    CS_DIAGNOSIS_UNKNOWN,
    CS_DIAGNOSIS_CLEAN,
    CS_DIAGNOSIS_WARNING,
    CS_DIAGNOSIS_ERROR,
    CS_DIAGNOSES
};
const char *cs_diagnostic_name(int diagnostic); /* "system", "query_processing" … */
const char *cs_diagnosis_name(int diagnosis);   /* "unknown", "clean", "warning", "error" */

/* One line of procedures.def: a step of what a person does that takes time. */
struct cs_step {
    enum cs_verb_id verb;
    const char *what;
    struct cs_dist takes;
    const char *source;
};
enum cs_step_id {
#define STEP(verb, id, ...) CS_STEP_##id,
#include "models/actions/procedures.def"
    CS_STEPS
};
extern const struct cs_step cs_steps[CS_STEPS];

enum cs_when {
    CS_WHEN_AT,       /* at `delay` */
    CS_WHEN_AFTER,    /* `delay` after action number `after` was performed */
    CS_WHEN_FINISHED, /* `delay` after action number `after` has finished (conditions.h) */
    CS_WHEN_OBSERVED  /* `delay` after the entity is seen in the state: the first time since the
                         action before it in the list was performed, or since the start */
};

struct cs_action_spec {
    const char *id;  /* given, or "a1", "a2", … by place; of a hazard: its name */
    uint32_t line;   /* of the scenario's file, for messages; 0: it does not stand there */
    int repetitions; /* of actions in that file, up to this one: its place there is so much lower */
    enum cs_verb_id verb;
    enum cs_when when;
    cs_time delay;
    int after; /* AFTER, FINISHED: an action with a smaller or larger number, never in a circle */
    enum cs_part_id observed_kind; /* OBSERVED */
    int observed;                  /* its place in the design; not of a client … */
    const char *observed_client;   /* … which is named as in the trace, "client/Log in" */
    const char *observed_state;    /* a static name of a state */
    int observed_owner;            /* groups: the node that must own it; CS_NONE: any */
    union { /* the places of what it names (members.def); CS_NONE when absent */
        int references[CS_REFERENCES];
        struct {
#define REFERENCE(id, name, field, part) int field;
#define VALUE(...)
#define OPTION(...)
#include "vocabulary/members.def"
        };
    };
    int service;               /* enum cs_component_id; CS_NONE */
    int diagnostic, state;     /* enum cs_diagnostic, enum cs_diagnosis; CS_NONE */
    struct cs_address address; /* its text is NULL when absent */
    const cs_nodes *sides;
    int n_sides;
    int64_t value;
    int property;    /* enum cs_prop_id; CS_NONE; CS_PROPS: PossibleOwners, which are … */
    cs_nodes owners; /* … these */
    unsigned flags;  /* the CS_O_… options that are true */
    enum cs_failback failback;
    bool is_synchronous, is_automatic; /* the modes of a replica, where `flags` has them */
    bool may_have_no_effect; /* "mayHaveNoEffect": true; otherwise no effect fails the run */
    bool of_hazard;      /* not of the timeline: done whenever its hazard strikes or is mended */
    bool is_routine;     /* an operator of a study does it, and takes no avoidable risk */
    bool is_of_volume; /* of a hazard: the machine is off because its volume has failed */
    uint32_t chance_ppm; /* of a hazard: how often of a million times it is done */
};

/* The value of an option (enum cs_member_id) that has words; NULL for one that is true or false. */
static inline const char *cs_option_word(const struct cs_action_spec *action, int member)
{
    return member == CS_M_FAILBACK            ? cs_failback_names[action->failback]
           : member == CS_M_AVAILABILITY_MODE ? cs_availability_modes[action->is_synchronous]
           : member == CS_M_FAILOVER_MODE     ? cs_failover_modes[action->is_automatic]
                                              : NULL;
}

/* Whether the action only takes the power of the shared storage. */
static inline bool cs_unpowers_storage(const struct cs_action_spec *action)
{
    return action->verb == CS_V_FAIL_STORAGE && (action->flags & CS_O_POWER_LOSS) != 0;
}

/* Whether the action names a computer in place of a resource: it means SQL Server on it. */
static inline bool cs_is_about_sql_outside(const struct cs_action_spec *action)
{
    return action->computer != CS_NONE && action->component == CS_NONE &&
           (cs_verbs[action->verb].needs & CS_A_RESOURCE) != 0 &&
           (cs_verbs[action->verb].may & CS_A_COMPUTER) != 0;
}

/* ---- What fails by itself, in campaigns ---- */

/* The ends between which the mean of a guessed time may lie; both 0: nobody says. */
struct cs_between {
    cs_time from, to;
    enum cs_range_basis {
        CS_RANGE_LIMITS,  /* the design's: all cases lie within */
        CS_RANGE_DEFAULT, /* of models/actions/ranges.def: 9 of 10 cases do */
        CS_RANGE_OBSERVED /* the same, updated by "Observed" */
    } basis;
};

/* A failure process: it strikes, is mended, and strikes again ("Failures" of a design). */
struct cs_hazard {
    const char *name;   /* "ServerHardware of Cluster1", or as the design has it */
    const char *target; /* what it strikes, "Cluster1"; NULL: its kind has only one process, or the
                           design defines it */
    const char *stream; /* what its random streams are named after; NULL: its name */
    const char *entry;  /* the member of "Failures" that names it, and not just its kind; NULL */
    int kind;           /* enum cs_hazard_id; CS_NONE: the design's own */
    bool never;
    bool is_ruled_out;         /* the design says "never", rather than giving no rate */
    bool is_common_cause;      /* of redundant parts */
    struct cs_duration every;  /* from the start, or from the end of the repair, to the next */
    struct cs_duration repair; /* from the failure, or when a crew is free, until it is mended */
    struct cs_between every_between, repair_between;
    int64_t doubt;                      /* "Doubt"; 0: none is given. See cs_hazard_between */
    const struct cs_action_spec *steps; /* what happens: n_strikes, then n_repairs of them */
    int n_strikes, n_repairs;
    int crew;            /* place in the design's crews; CS_NONE: somebody is always free */
    cs_time time_of_day; /* at which it strikes; -1: any */
    int weekday;         /* 0 (Monday) … 6 on which it strikes; CS_NONE: any */
};

/* People who mend: so many repairs at a time. They begin one within their hours, and end it. */
struct cs_crew {
    const char *name;
    int size;
    cs_time from, to; /* times of day; 0 and 24 h: round the clock */
    unsigned days;    /* mask: bit 0 is Monday */
};

/* Expectations travel in the trace as they are: see the kind "expect". */
struct cs_expectation {
    const char *accepted; /* of a target: why a miss fails nothing; NULL */
    const char *id;      /* given, or "e1", … */
    const char *form;    /* "within" …: see docs/specification/trace-records.md */
    const char *subject; /* "group/…", "node/…", "vote/<node>", "cluster/…", "rule/…" … */
    const char *object;  /* an owner "node/…", or what an event is about; NULL */
    const char *to;      /* the state, the event id, the verdict; NULL for outages */
    const char *after;   /* "action/<id>"; NULL: from the start */
    const char *cites;   /* what the expectation rests on; NULL */
    const char *types;   /* the failures that one of several limits for lost data names; NULL */
    int64_t value;       /* microseconds or count */
    bool has_value;
    uint32_t line; /* of the scenario's file, for messages; 0: it does not stand there */
};

struct cs_scenario {
    const struct cs_design *design;
    const char *name; /* from the file's name */
    const char *file;
    const char *title, *description; /* description may be NULL */
    const char *const *cites;        /* what it shows */
    int n_cites;
    cs_time until;     /* the horizon */
    cs_time starts_at; /* time of day at which the run begins, microseconds after midnight */
    cs_time starts_on; /* the moment of that midnight: "startsOn", else 2026-01-01 */
    uint64_t seed;
    uint32_t replication; /* the repetition whose expectations `test` judges */
    const struct cs_action_spec *actions;
    int n_actions;
    int n_found_actions; /* among them, to bring about the state in which the cluster was found */
    const struct cs_expectation *expectations;
    int n_expectations;
    /* The design's hazards strike: their steps stand at the end of `actions`, those of hazard h
     * from hazard_steps[h] on (cs_scenario_with_hazards). NULL in a run that only replays. */
    const int *hazard_steps;
    int first_task; /* among the actions (models/actions/runbook.h), if it has an operator */
    /* What a review calls an error in the design, a sentence each without its point, and the
     * command that tells more of it; none where nobody has reviewed it. */
    const char *const *errors;
    int n_errors;
    const char *review_command;
};

/* The computer that a step is done to, also if it names only a component there; CS_NONE. */
static inline int cs_computer_struck(const struct cs_design *design,
                                     const struct cs_action_spec *step)
{
    return step->computer == CS_NONE && step->component != CS_NONE
               ? design->components[step->component].computer
               : step->computer;
}

/* Whether a node, the witness or a replica was found out of service. */
bool cs_is_degraded(const struct cs_design *design);

#endif
