/* vocabulary/verbs.h: the verbs of scenarios (verbs.def), and the members of their actions
 * (members.def). */
#ifndef CS_VOCABULARY_VERBS_H
#define CS_VOCABULARY_VERBS_H

#include "vocabulary/failure_types.h"
#include "vocabulary/parts.h"

/* ---- Members ---- */

enum cs_member_id {
#define REFERENCE(id, ...) CS_M_##id,
#define VALUE(id, ...)     CS_M_##id,
#define OPTION(id, ...)    CS_M_##id,
#include "vocabulary/members.def"
    CS_MEMBERS,
    CS_REFERENCES = CS_M_SIDES /* the references are the first members */
};

/* References and values, as bits of a verb's `needs` and `may`. */
enum {
#define REFERENCE(id, ...) CS_A_##id = 1 << CS_M_##id,
#define VALUE(id, ...)     CS_A_##id = 1 << CS_M_##id,
#define OPTION(...)
#include "vocabulary/members.def"
    CS_A_HOST = 1 << 30 /* either "node" or "computer" */
};

/* Options, as bits of a verb's `options` and of an action's `flags`. */
enum {
#define REFERENCE(...)
#define VALUE(...)
#define OPTION(id, name, bit) CS_O_##id = 1 << (bit),
#include "vocabulary/members.def"
};

struct cs_member {
    const char *name;
    unsigned flag, option; /* CS_A_… or CS_O_…; the other one is 0 */
    enum cs_part_id part;  /* that a reference names; else CS_PT_NONE */
};
extern const struct cs_member cs_members[CS_MEMBERS];

/* The values of "failback". */
enum cs_failback { CS_FAILBACK_NONE, CS_FAILBACK_IMMEDIATE, CS_FAILBACK_POLICY, CS_FAILBACKS };
extern const char *const cs_failback_names[CS_FAILBACKS];

/* The modes of a replica, by whether it is synchronous, and by whether it is automatic. */
extern const char *const cs_availability_modes[2];
extern const char *const cs_failover_modes[2];

/* ---- Verbs ---- */

enum cs_verb_id {
#define VERB(id, ...) CS_V_##id,
#include "vocabulary/verbs.def"
    CS_VERBS
};

enum cs_verb_class { CS_VERB_FAULT, CS_VERB_REPAIR, CS_VERB_OPERATOR };

enum cs_trait {
    CS_TRAIT_ENDS_FAILURE = 1, /* every repair has it, and some work of operators */
    CS_TRAIT_COMMAND = 2,      /* an administrator can type its name as it is */
    CS_TRAIT_STANDS = 4,     /* a fault that stays until its repair, and is no state of its part */
    CS_TRAIT_PER_PAIR = 8,   /* … whose repair must name the same second part */
    CS_TRAIT_ALONE = 16,     /* … that only its repair ends; and that repair, which ends no other */
    CS_TRAIT_PARTLY = 32,    /* a fault that leaves some of its part working */
    CS_TRAIT_DESTROYS = 64,  /* it may destroy data */
    CS_TRAIT_REPLICAS = 128, /* it needs an availability group */
    CS_TRAIT_PAIR = 256      /* it needs Management Server Failover */
};

struct cs_verb {
    const char *name;
    enum cs_verb_class class;
    unsigned needs, may; /* CS_A_… */
    unsigned options;    /* CS_O_… */
    enum cs_failure_type type;
    unsigned traits;     /* enum cs_trait */
    unsigned components; /* a bit for each type of component that it is for; 0: any */
    const char *meaning;
};
extern const struct cs_verb cs_verbs[CS_VERBS];

/* The verb with exactly this name; CS_VERBS for any other text, and for NULL. */
enum cs_verb_id cs_verb_named(const char *name);

/* Whether the text, which may be NULL, is the verb's name. */
bool cs_is_verb(const char *name, enum cs_verb_id verb);

/* False for CS_VERBS. */
bool cs_verb_has(enum cs_verb_id verb, enum cs_trait trait);

/* Whether an action with the verb must or may have the member. */
bool cs_verb_takes(enum cs_verb_id verb, enum cs_member_id member);

/* Whether the verb can be done to a component of the type (enum cs_component_id). */
bool cs_verb_is_for(enum cs_verb_id verb, unsigned component_type);

#endif
