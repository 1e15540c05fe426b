/* cli/init/first.h: the first design or scenario that `clustersim init` writes: what can be chosen,
 * and the text. */
#ifndef CS_FIRST_H
#define CS_FIRST_H

#include "models/design/design.h"
#include "sim/base/text.h"
#include "study/suite/tests.h"

enum {
    CS_FIRST_NAME = 15, /* letters, as NetBIOS has it */
    CS_FIRST_SITES = 2,
    CS_FIRST_PLACES = 3, /* rooms or racks */
    CS_FIRST_HOSTS = 64,
    CS_FIRST_CONTROLLERS = 2,
    CS_FIRST_DOMAIN_CONTROLLERS = 3,
    CS_FIRST_RECORDERS = 250, /* with failover recording servers; a design has 256 computers */
    CS_FIRST_FAILOVER_RECORDERS = 100,
    CS_FIRST_UNSAID = -1 /* what the roles need */
};

#define CS_FIRST_PAIR_TEMPLATE "failover-pair"

enum cs_first_roles { CS_FIRST_GENERIC, CS_FIRST_SQL, CS_FIRST_XPROTECT };
enum cs_first_witness { CS_FIRST_DISK, CS_FIRST_FILE_SHARE, CS_FIRST_CLOUD, CS_FIRST_NO_WITNESS };
enum cs_first_heartbeat { CS_FIRST_SEPARATE, CS_FIRST_SHARED };
enum cs_first_database {
    CS_FIRST_IN_CLUSTER,
    CS_FIRST_OUTSIDE,
    CS_FIRST_NO_SQL,
    CS_FIRST_REPLICATED,
    CS_FIRST_ON_PAIR
};
enum cs_first_storage { CS_FIRST_DIRECT, CS_FIRST_ISCSI, CS_FIRST_MPIO };

/* A site, room or rack. With two places for the nodes, C is only for witnesses. */
enum cs_first_place { CS_FIRST_NOWHERE = -1, CS_FIRST_A, CS_FIRST_B, CS_FIRST_C };

/* What is to be written. */
struct cs_first {
    bool scenario;
    const char *title;                      /* NULL: the name */
    const char *name, *nodes[CS_NODES_MAX]; /* one node: a single server, without a cluster */
    int n_nodes;
    int windows;             /* enum cs_windows */
    int witness;             /* enum cs_first_witness */
    int heartbeat;           /* enum cs_first_heartbeat */
    int roles;               /* enum cs_first_roles */
    bool complete;           /* XProtect with all components of the clustering guide */
    int database;            /* enum cs_first_database */
    bool pair;               /* the two nodes are no cluster, but run Management Server Failover */
    bool states_windows;     /* somebody has named its version */
    const char *sql_version; /* NULL: one that runs on the version of Windows Server */
    const char *sql_edition; /* NULL: Enterprise, and nobody has said so */
    int domain_controllers;  /* 0: not described */
    /* Of the crew that makes all repairs, as "RepairCrews" has them; NULL: around the clock. */
    const char *support_days, *support_hours;
    int recorders, failover_recorders;
    bool has_usual_standby; /* the guide's, which a pool replaces */
    bool has_table;         /* that will replace them */
    int pool;               /* further failover recording servers, each for any recording server */
    int hot_standbys;       /* the first so many recording servers have one */
    bool failover_groups;   /* the pool is one failover group for each place */
    int camera_count;       /* in all; 0: not given */
    const char *edge_storage; /* a duration; NULL: none */
    bool mobile, cameras;
    int storage;     /* enum cs_first_storage */
    int controllers; /* of the storage; 0: not described */

    bool detailed;          /* the dialogue asks for the following too */
    int places;             /* 1: not described */
    int place_type;         /* enum cs_domain_type */
    int sites;              /* `places` if they are sites, else 1; each has a public subnet */
    bool recovery_site;     /* the last node is alone in site B, with an asynchronous replica */
    bool local_cameras;     /* they are in the site of their recording server */
    int witness_in;         /* enum cs_first_place */
    unsigned control_rooms; /* a bit for each enum cs_first_place that has one; 0: in no place */
    int hosts;              /* 0: the nodes are physical */
    int hypervisor;         /* enum cs_hypervisor_product */
    bool hypervisor_ha, mirror;
    int routes;     /* of each link between sites or rooms: 1 or 2 */
    int switches;   /* of each network; 0: not described */
    int monitoring; /* enum cs_monitoring */

    const char *options; /* of a command that writes the same design, each after a blank */
    const char *targets; /* as JSON; NULL: none */
    /* The same, with those for servers of the table; NULL: there are none. */
    const char *table_targets;

    /* Of a scenario, once its fault is chosen. */
    const struct cs_tested *tested;
    struct cs_design_test test;

    /* Of a scenario for a design that exists: the design, as JSON too, and its path as the scenario
     * names it. NULL otherwise. */
    const struct cs_design *design;
    const char *design_json, *design_path;
};

/* Failover recording servers of all kinds. The hot ones come first, the pool last. */
static inline int cs_first_standbys(const struct cs_first *first)
{
    return first->hot_standbys + first->failover_recorders + first->pool;
}

/* ---- Questions ---- */

/* Takes an answer, given the answers to the questions before; NULL, or the sentence without a full
 * stop that says what is wrong with it. An option without a value answers "". */
typedef const char *cs_first_take(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer);

/* A question of the dialogue, or an option, or both. */
struct cs_question {
    const char *option;   /* NULL: only a question */
    const char *question; /* NULL: only an option */
    const char *usual;    /* NULL: nothing is taken */
    cs_first_take *take;
    bool (*is_asked)(const struct cs_first *first);         /* NULL: always */
    const char *(*usual_for)(const struct cs_first *first); /* instead of `usual`; NULL */
};

/* The questions, in the order in which they depend on one another; `kind` before them. */
enum { CS_QUESTIONS = 42 };
extern const struct cs_question cs_question_kind, cs_questions[CS_QUESTIONS];

/* Sets everything to what nobody has asked for. */
void cs_first_init(struct cs_first *first);

/* The answer of those who give none; NULL: there is none. */
const char *cs_first_usual(const struct cs_question *question, const struct cs_first *first);

/* As cs_first_take, and notes the answer in `options`. NULL is the usual answer. */
const char *cs_first_answer(struct cs_arena *arena, const struct cs_question *question,
                            struct cs_first *first, const char *answer);

/* ---- The design ---- */

static inline bool cs_first_is_single(const struct cs_first *first)
{
    return first->n_nodes == 1;
}

static inline bool cs_first_is_cluster(const struct cs_first *first)
{
    return !cs_first_is_single(first) && !first->pair;
}

static inline bool cs_first_has_operators(const struct cs_first *first, int place)
{
    return (first->control_rooms >> place & 1U) != 0;
}

/* Of operators, besides OPS1. */
static inline int cs_first_more_workstations(const struct cs_first *first)
{
    int count = __builtin_popcount(first->control_rooms);
    return count > 1 ? count - 1 : 0;
}

static inline bool cs_first_has_links(const struct cs_first *first)
{
    return first->places > 1 && first->place_type != CS_DOMAIN_RACK;
}

/* The name, as the design spells it, of the computer, host or role that is already called `name`.
 * NULL: none is. */
const char *cs_first_taken(struct cs_arena *arena, const struct cs_first *first, const char *name);

/* Whether there are cluster disks, or the datastore of virtual machines. */
bool cs_first_has_storage(const struct cs_first *first);

/* The version of SQL Server that the design gets. */
const char *cs_first_sql_version(const struct cs_first *first);

/* The public network of a site (enum cs_first_place). */
const char *cs_first_public(const struct cs_first *first, int site);

/* Adds the members of the design. */
void cs_first_put_design(const struct cs_first *first, struct cs_text *out);

/* ---- The scenario ---- */

/* The database of the template "sql". */
#define CS_FIRST_DATABASE_NAME "AppData"

/* The service or role that the cluster is for; NULL when it has no role. */
const char *cs_first_service(const struct cs_first *first);

/* Add the file. `schema`: what its $schema says; NULL: nothing. The second returns an exit status,
 * and has said what went wrong. */
void cs_first_write_design(const struct cs_first *first, const char *schema, struct cs_text *out);
int cs_first_write_scenario(const struct cs_first *first, const char *schema, struct cs_text *out);

/* The same for any test of the design. */
int cs_first_write_test(const struct cs_first *first, const struct cs_design_test *test,
                        const struct cs_test_file *file, struct cs_text *out);

#endif
