/* cli/init/first.h: the first design or scenario that `clustersim init` writes: what can be chosen,
 * and the text. */
#ifndef CS_FIRST_H
#define CS_FIRST_H

#include "models/design/design.h"
#include "sim/base/text.h"

enum {
    CS_FIRST_NAME = 15, /* letters, as NetBIOS has it */
    CS_FIRST_SITES = 2,
    CS_FIRST_CONTROLLERS = 2,
    CS_FIRST_RECORDERS = 250, /* with failover recording servers; a design has 256 computers */
    CS_FIRST_FAILOVER_RECORDERS = 100,
    CS_FIRST_UNSAID = -1 /* what the roles need */
};

enum cs_first_roles { CS_FIRST_GENERIC, CS_FIRST_SQL, CS_FIRST_XPROTECT };
enum cs_first_witness { CS_FIRST_DISK, CS_FIRST_FILE_SHARE, CS_FIRST_CLOUD, CS_FIRST_NO_WITNESS };
enum cs_first_heartbeat { CS_FIRST_SEPARATE, CS_FIRST_SHARED };
enum cs_first_database { CS_FIRST_IN_CLUSTER, CS_FIRST_OUTSIDE, CS_FIRST_NO_SQL };
enum cs_first_storage { CS_FIRST_DIRECT, CS_FIRST_ISCSI, CS_FIRST_MPIO };

/* What is to be written. */
struct cs_first {
    bool scenario;
    const char *name, *nodes[CS_NODES_MAX];
    int n_nodes;
    int windows;   /* enum cs_windows */
    int witness;   /* enum cs_first_witness */
    int sites;     /* each with a public subnet of its own */
    int heartbeat; /* enum cs_first_heartbeat */
    int roles;     /* enum cs_first_roles */
    bool complete; /* XProtect with all components of the clustering guide */
    int database;  /* enum cs_first_database */
    int recorders, failover_recorders;
    bool mobile;
    int storage;     /* enum cs_first_storage */
    int controllers; /* of the storage; 0: not described */
    int fault;       /* place in cs_first_faults */
    /* Or else a failure of the catalogue, with the design that it is of; NULL. */
    const struct cs_failure *failure;
    const struct cs_design *failure_design;
    const char *targets; /* as JSON; NULL: none */

    /* Of a scenario for a design that exists: the design, its path as the scenario names it, and
     * where the scenario will be. NULL otherwise. */
    const struct cs_design *design;
    const char *design_path, *path;
};

/* A question of the dialogue, which is an option too. */
struct cs_question {
    const char *option;
    const char *question; /* NULL: only an option */
    const char *usual;    /* NULL: nothing is taken */
    /* Takes an answer, given the answers to the questions before; NULL, or the sentence without a
     * full stop that says what is wrong with it. */
    const char *(*take)(struct cs_arena *arena, struct cs_first *first, const char *answer);
};

/* The questions, in the order in which they depend on one another; `kind` before them. */
enum { CS_QUESTIONS = 15 };
extern const struct cs_question cs_question_kind, cs_questions[CS_QUESTIONS];

/* Sets everything to what nobody has asked for. */
void cs_first_init(struct cs_first *first);

/* ---- The design ---- */

/* The name, as the design spells it, of the computer or role that is already called `name`. NULL:
 * none is. */
const char *cs_first_taken(struct cs_arena *arena, const struct cs_first *first, const char *name);

bool cs_first_has_storage(const struct cs_first *first);

/* The public network of a site. */
const char *cs_first_public(const struct cs_first *first, int site);

/* Adds the members of the design. */
void cs_first_put_design(const struct cs_first *first, struct cs_text *out);

/* ---- The scenario ---- */

enum { CS_FIRST_FAULTS = 6 };
extern const char *const cs_first_faults[CS_FIRST_FAULTS];

/* What the design lacks for the fault, such as "shared storage"; NULL: nothing. */
const char *cs_first_lacks(const struct cs_first *first);

/* The service or role that the cluster is for; NULL when it has no role. */
const char *cs_first_service(const struct cs_first *first);

/* Adds the file. `schema`: what its $schema says; NULL: nothing. */
void cs_first_write(const struct cs_first *first, const char *schema, struct cs_text *out);

#endif
