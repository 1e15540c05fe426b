/* vocabulary/failure_types.h: the types of failure that a target may tell apart. */
#ifndef CS_VOCABULARY_FAILURE_TYPES_H
#define CS_VOCABULARY_FAILURE_TYPES_H

#include "sim/base/arena.h"

/* In the order in which results list them. Planned maintenance is the last. */
enum cs_failure_type {
    CS_AFTER_OTHER, /* a human error, the witness */
    CS_AFTER_NODE,  /* of a node or of another server */
    CS_AFTER_HOST,  /* of a virtualisation host */
    CS_AFTER_STORAGE,
    CS_AFTER_NETWORK,  /* of a cable, adapter, switch, network or link between fault domains */
    CS_AFTER_SOFTWARE, /* of a service, database, certificate, account or name */
    CS_AFTER_RACK,
    CS_AFTER_ROOM,
    CS_AFTER_SITE, /* also: all nodes lose power at once */
    CS_AFTER_MAINTENANCE,
    CS_AFTER_TYPES
};

/* What a failure has done to the databases that it can destroy. */
enum cs_data_fate {
    CS_DATA_INTACT,
    CS_DATA_RESTORED, /* those that have backups are lost, and restored; the others count as intact
                       */
    CS_DATA_WORST     /* all are lost, and only those whose backups survive are restored */
};

/* What a type is called in designs ("Storage"), traces ("storage") and text ("storage failure");
 * these three are NULL for CS_AFTER_OTHER. */
struct cs_failure_type_names {
    const char *member, *wire, *title;
    const char *label; /* of a row in a table: "Server", "Other" */
    /* The type whose limit applies if a target has none for this one. CS_AFTER_OTHER: the limit for
     * all outages does. */
    enum cs_failure_type fallback;
};
extern const struct cs_failure_type_names cs_failure_types[CS_AFTER_TYPES];

/* The title in results; NULL for CS_AFTER_OTHER. It is "server failure" where traces have "node
 * failure", because a recording server is no node. */
const char *cs_failure_type_title(enum cs_failure_type type);

/* The type whose limit applies after a failure of `type`. `given` has the bit 1 << t for each type
 * t for which the target has a limit. CS_AFTER_OTHER: the limit for all outages, if there is one.
 */
enum cs_failure_type cs_limiting_type(unsigned given, enum cs_failure_type type);

/* The type with that name in traces; CS_AFTER_OTHER for NULL and for unknown ones. */
enum cs_failure_type cs_failure_type_named(const char *wire);

/* A set of types, with the bit 1 << t for each: from and to its form in traces, "node, storage";
 * and in words, "server failure or storage failure". The texts are the arena's. */
unsigned cs_failure_types_named(const char *wires);
const char *cs_failure_types_wire(struct cs_arena *arena, unsigned types);
const char *cs_failure_types_title(struct cs_arena *arena, unsigned types);

/* Whether an action such as "RepairDisk" or "Start-ClusterGroup" ends a failure. */
bool cs_is_repair(const char *verb);

/* The type of what an action such as "PowerLoss" causes, by itself: that all nodes lose power at
 * once, and the type of a fault domain that fails, are for the caller to find out. `action` is its
 * subject in the trace, which names the failure process, if it is of one; NULL: unknown.
 */
enum cs_failure_type cs_failure_type_of(const char *verb, const char *action);

#endif
