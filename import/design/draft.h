/* import/design/draft.h: a design while it is made from an export. The steps run in the order in
 * which they are declared here. Each keeps what the reader of designs accepts, and notes the rest.
 * A step that returns false has written the reason to `why`. */
#ifndef CS_IMPORT_DESIGN_DRAFT_H
#define CS_IMPORT_DESIGN_DRAFT_H

#include "import/design/design.h"
#include "import/design/export.h"
#include "sim/base/json_writer.h"

/* The limits of models/design/design.h; a test compares them. */
enum {
    CS_DRAFT_NODES = 64,
    CS_DRAFT_NETWORKS = 16,
    CS_DRAFT_DISKS = 256,
    CS_DRAFT_GROUPS = 512,
    CS_DRAFT_RESOURCES = 4096,
    CS_DRAFT_DATABASES = 64,
    CS_DRAFT_REPLICAS = 9,
    CS_DRAFT_NAME = 128
};

enum cs_draft_windows {
    CS_DRAFT_2008_R2,
    CS_DRAFT_2012,
    CS_DRAFT_2012_R2,
    CS_DRAFT_2016,
    CS_DRAFT_2019,
    CS_DRAFT_2022,
    CS_DRAFT_2025
};

/* What a resource is simulated as. */
enum cs_draft_type {
    CS_DRAFT_DISK,
    CS_DRAFT_ADDRESS,
    CS_DRAFT_NETWORK_NAME,
    CS_DRAFT_SERVICE,
    CS_DRAFT_SQL,
    CS_DRAFT_AGENT,
    CS_DRAFT_SHARE_WITNESS,
    CS_DRAFT_CLOUD_WITNESS,
    CS_DRAFT_GENERIC, /* another type that designs know */
    CS_DRAFT_IPV6,
    CS_DRAFT_UNMODELLED, /* left out */
    CS_DRAFT_UNKNOWN     /* kept as a generic resource */
};

/* The services of XProtect that a cluster runs. */
enum cs_draft_component {
    CS_DRAFT_MANAGEMENT_SERVER,
    CS_DRAFT_EVENT_SERVER,
    CS_DRAFT_LOG_SERVER,
    CS_DRAFT_DATA_COLLECTOR,
    CS_DRAFT_COMPONENTS
};

struct cs_draft_node {
    const struct cs_export_row *row;
    const char *name;
    const char *site; /* NULL: none */
};

/* Sets of nodes and of networks have a bit for each place. */
struct cs_draft_network {
    const struct cs_export_row *row;
    const char *name;
    int role;
    uint32_t address, mask;             /* mask 0: no subnet is known */
    uint64_t nodes, failed;             /* with an interface; whose interface was not up */
    uint32_t addresses[CS_DRAFT_NODES]; /* 0: unknown */
    uint32_t routed_to;
    uint32_t iscsi_target; /* 0: none */
};

struct cs_draft_resource;

/* A dependency expression: one provider, or parts that are joined by "and" or "or". */
struct cs_draft_term {
    struct cs_draft_resource *provider;
    bool is_or;
    struct cs_draft_term *parts, *next;
};

struct cs_draft_group {
    const struct cs_export_row *row; /* NULL: only its resources name it */
    const char *exported, *name;
    enum cs_role_purpose purpose;
    bool kept;
    uint64_t possible; /* the nodes that all its resources allow */
    int owner;         /* -1: the simulation decides */
    struct cs_draft_resource *first, *last;
};

struct cs_draft_resource {
    const struct cs_export_row *row; /* NULL: it is assumed */
    struct cs_export_row parameters;
    const char *exported, *name;
    const char *type_name;
    enum cs_draft_type type;
    enum cs_draft_component component; /* CS_DRAFT_COMPONENTS: none */
    struct cs_draft_group *group;
    struct cs_draft_resource *next; /* in its group */
    struct cs_draft_term *needs;    /* NULL: nothing */
    bool knows_needs;
    bool kept;
    bool is_retired;    /* an offline SQL Server that is less likely in use than another */
    bool is_needed;     /* by a resource that is kept */
    size_t n_waiting;   /* scratch, for the order of providers */
    uint64_t owners;    /* possible ones */
    uint64_t lacking;   /* the nodes on which its service can't start */
    int network;        /* of an address or witness */
    uint32_t address;   /* 0: unknown */
    const char *remark; /* its Description; NULL: the exported one */
    /* Of an availability group: the design has its replicas, or else why not. */
    bool has_replicas;
    const char *plain_because;
};

struct cs_draft_note;
struct cs_draft_part;
struct cs_draft_replication;

struct cs_draft {
    struct cs_arena *arena;
    const struct cs_configuration *configuration;
    const struct cs_log_evidence *evidence; /* NULL: no logs */
    const struct cs_measured_durations *durations;
    struct cs_text *why;
    struct cs_draft_note *notes, *last_note;
    struct cs_draft_part *parts, *last_part; /* that are left out */
    int n_parts;

    const struct cs_export_row *cluster;
    const char *name;
    enum cs_draft_windows windows;
    struct cs_draft_node nodes[CS_DRAFT_NODES];
    int n_nodes;
    uint64_t all_nodes;
    bool has_votes;
    struct cs_draft_network networks[CS_DRAFT_NETWORKS];
    int n_networks;
    struct cs_draft_group *groups, *core;
    size_t n_groups;
    struct cs_draft_resource *resources; /* the exported ones */
    size_t n_resources;
    struct cs_draft_resource *witness, *sql, *components[CS_DRAFT_COMPONENTS];
    bool has_witness_failed;
    /* With availability groups in place of `sql`: they, and their instance. */
    struct cs_draft_replication *replication;
    const struct cs_draft_resource *engine;
    struct cs_draft_resource *iis; /* in the Management Server's role; NULL: Windows starts it */
    uint64_t lacking_iis;          /* nodes */
    uint64_t with_adapters;        /* nodes */
    bool guesses_sql;              /* among several instances */
    bool is_sketch, has_xprotect, uses_durations, assumes_networks, assumes_accounts;

    /* Places by the exported name. */
    struct cs_map *node_places, *network_places, *group_places, *resource_places;
    struct cs_map *site_places;    /* the first node of each */
    struct cs_map *service_places; /* the first row of each */
    struct cs_map *duration_places[CS_MEASURED_STEPS];
    /* What is taken. */
    struct cs_map *host_names, *resource_names, *addresses, *part_names;
};

/* ---- Notes (notes.c) ---- */

/* The order of notes of one type. All but details are also in the design's Description. */
enum cs_draft_rank {
    CS_DRAFT_DECISIVE, /* it changes what results mean */
    CS_DRAFT_ESSENTIAL,
    CS_DRAFT_DETAIL,
    CS_DRAFT_RANKS
};

/* Adds a note. `text` is a constant, in which "{}" stands for the subjects of all calls with that
 * text, and "[one|several]" for a word that depends on their number. `subject` may be NULL. */
void cs_draft_note(struct cs_draft *draft, enum cs_import_note_type type, enum cs_draft_rank rank,
                   const char *text, const char *subject);

/* Adds an essential note whose text has no such marks. */
void cs_draft_note_as_is(struct cs_draft *draft, enum cs_import_note_type type, const char *text);

/* The text, or as much of it as a note shows. */
const char *cs_draft_shortened(struct cs_arena *arena, const char *subject);

/* failures.c: a note for each kind of step that failed; without a design, sentences. */
void cs_draft_note_failures(struct cs_draft *draft);
void cs_draft_put_failures(const struct cs_configuration *configuration, struct cs_text *out);

/* Gives the latest note a path. */
void cs_draft_note_path(struct cs_draft *draft, const char *path);

void cs_draft_note_files(struct cs_draft *draft);

/* Sets the notes of the result; returns the text of the essential ones. */
const char *cs_draft_finish_notes(struct cs_draft *draft, struct cs_imported_design *design);

/* ---- What is left out (left_out.c) ---- */

/* Adds a part of the cluster to "NotSimulated", once. docs/specification/import.md has the types.
 * NULL: the export has no name, or no type. */
void cs_draft_leave_out(struct cs_draft *draft, const char *name, const char *type);
void cs_draft_put_left_out(const struct cs_draft *draft, struct cs_text *out);

/* ---- Names and addresses (names.c) ---- */

enum cs_draft_name_rule { CS_DRAFT_ANY_NAME, CS_DRAFT_NO_BRACKETS, CS_DRAFT_HOST_NAME };

/* The nearest name that designs allow. With `taken`, it is none of those, and becomes one. */
const char *cs_draft_name(struct cs_draft *draft, const char *wanted, enum cs_draft_name_rule rule,
                          struct cs_map *taken);

/* The same for an exported name, with a note if it changes. */
const char *cs_draft_rename(struct cs_draft *draft, const char *exported,
                            enum cs_draft_name_rule rule, struct cs_map *taken);

/* "NODE1/NODE2" */
const char *cs_draft_node_names(struct cs_draft *draft, uint64_t nodes);

/* 0: the text is NULL or no IPv4 address. */
uint32_t cs_draft_address(const char *text);
const char *cs_draft_address_text(struct cs_draft *draft, uint32_t address);

/* Adds a member, unless it has no value. */
void cs_draft_put_text(struct cs_text *out, const char *name, const char *text);
void cs_draft_put_address(struct cs_draft *draft, struct cs_text *out, const char *name,
                          uint32_t address);
void cs_draft_put_nodes(const struct cs_draft *draft, struct cs_text *out, const char *name,
                        uint64_t nodes);

/* ---- Reading ---- */

/* inventory.c: all exported groups and resources with their types. */
void cs_draft_read_inventory(struct cs_draft *draft);

/* nodes.c */
const char *cs_draft_windows_name(enum cs_draft_windows windows);
int64_t cs_draft_windows_build(const char *name); /* 0: unknown, or NULL */
bool cs_draft_find_windows(const struct cs_configuration *configuration,
                           enum cs_draft_windows *windows);
[[nodiscard]] bool cs_draft_read_nodes(struct cs_draft *draft);

/* After the witness is known. */
void cs_draft_note_votes(struct cs_draft *draft);

/* networks.c */
[[nodiscard]] bool cs_draft_read_networks(struct cs_draft *draft);

/* The first network for clients that the node is on, else that any node is on; -1: none. */
int cs_draft_client_network(const struct cs_draft *draft, int node);
int cs_draft_network_of(const struct cs_draft *draft, uint32_t address);

/* The address, which is then taken; 0 if it is outside the network's subnet, or taken. */
uint32_t cs_draft_take_address(struct cs_draft *draft, int network, uint32_t address);

/* An address on a network for clients that nothing in the export has; 0: there is none. */
uint32_t cs_draft_free_address(struct cs_draft *draft);

/* dependencies.c */
void cs_draft_read_dependencies(struct cs_draft *draft);

/* xprotect.c */
void cs_draft_recognise_xprotect(struct cs_draft *draft);

/* sql.c: sets `is_retired`. */
void cs_draft_find_retired_sql(struct cs_draft *draft);

/* selection.c: the witness, and what is kept. */
[[nodiscard]] bool cs_draft_select(struct cs_draft *draft);

/* dependencies.c */
void cs_draft_keep_providers(struct cs_draft *draft, struct cs_draft_group *group);
[[nodiscard]] bool cs_draft_repair_dependencies(struct cs_draft *draft,
                                                struct cs_draft_group *group);

/* roles.c: names and owners. */
void cs_draft_place_roles(struct cs_draft *draft);

/* xprotect.c, replicas.c, sql.c */
void cs_draft_choose_components(struct cs_draft *draft);
void cs_draft_choose_replicas(struct cs_draft *draft);
void cs_draft_choose_sql(struct cs_draft *draft);

/* services.c */
void cs_draft_compare_services(struct cs_draft *draft);

/* measured.c; the note comes after the resources are written. */
void cs_draft_note_unused_durations(struct cs_draft *draft);
void cs_draft_put_restart(struct cs_draft *draft, struct cs_text *out, const char *node);
void cs_draft_index_durations(struct cs_draft *draft);

/* ---- Writing: each adds members to the object that is open in `out` ---- */

void cs_draft_put_cluster(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_all_nodes(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_site(struct cs_draft *draft, struct cs_text *out,
                       const struct cs_export_row *row);
void cs_draft_put_networks(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_storage(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_quorum(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_groups(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_expression(struct cs_draft *draft, struct cs_text *out,
                             const struct cs_draft_resource *resource);
void cs_draft_put_durations(struct cs_draft *draft, struct cs_text *out,
                            const struct cs_draft_resource *resource);
void cs_draft_put_accounts(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_sql(struct cs_draft *draft, struct cs_text *out, const char *computer);
void cs_draft_put_software(struct cs_draft *draft, struct cs_text *out);

/* replicas.c, with `replication`: members of SqlServer, and of a resource that `has_replicas`. */
void cs_draft_put_replicas(struct cs_draft *draft, struct cs_text *out);
void cs_draft_put_availability_settings(struct cs_draft *draft, struct cs_text *out,
                                        const struct cs_draft_resource *resource);

/* settings.c: the settings in `row` that aren't the simulator's documented defaults. `scope` is one
 * of models/design/props.def, or a resource type there; `of` names the object in notes. */
void cs_draft_put_settings(struct cs_draft *draft, struct cs_text *out, const char *scope,
                           const struct cs_export_row *row, const char *of);
void cs_draft_put_configured(struct cs_text *out, const char *name, int64_t value,
                             const char *source);

/* layout.c: adds the JSON as a file for people, in lines of 100 columns where its texts allow. */
void cs_draft_lay_out(struct cs_text *out, const char *json);

/* ---- Questions ---- */

/* The first resource of this type that the group keeps; NULL: none. */
struct cs_draft_resource *cs_draft_first(const struct cs_draft_group *group,
                                         enum cs_draft_type type);

/* The first provider of this type in the expression; NULL: none. */
struct cs_draft_resource *cs_draft_provider(const struct cs_draft_term *term,
                                            enum cs_draft_type type);

/* The name of its Windows service, and of an instance of SQL Server; NULL: unknown. */
const char *cs_draft_service(struct cs_draft *draft, const struct cs_draft_resource *resource);
const char *cs_draft_instance(struct cs_draft *draft, const struct cs_draft_resource *resource);

bool cs_draft_is_availability_group(const struct cs_draft_resource *resource);

/* The default names of XProtect's databases, and how many of them its components use. */
enum { CS_DRAFT_XPROTECT_DATABASES = 3 };
extern const char *const cs_draft_xprotect_databases[CS_DRAFT_XPROTECT_DATABASES];
size_t cs_draft_count_xprotect_databases(const struct cs_draft *draft);

/* The design's database for one of these names, which may be NULL. */
const char *cs_draft_database(const struct cs_draft *draft, const char *name);

/* Whether a service with this display name, which may be NULL, is one of XProtect's. */
bool cs_draft_is_milestones(const char *name);

/* Whether the instance has more possible owners than the Standard edition allows. */
bool cs_draft_is_enterprise(const struct cs_draft_resource *sql);

/* The name under which others find a Network Name. */
const char *cs_draft_dns_name(struct cs_draft *draft, const struct cs_draft_resource *resource);

/* What Windows says about a service; NULL: nothing. */
const struct cs_export_row *cs_draft_service_row(const struct cs_draft *draft, const char *service);

/* The account of a resource's service; NULL: it is built in, or `resource` is NULL. */
const char *cs_draft_account(struct cs_draft *draft, const struct cs_draft_resource *resource);

/* Whether they are spellings of one account, such as EXAMPLE\vms and vms@example.local. */
bool cs_draft_same_account(struct cs_arena *arena, const char *a, const char *b);

/* The resource whose account is that of XProtect; NULL: none. */
const struct cs_draft_resource *cs_draft_first_component(const struct cs_draft *draft);

#endif
