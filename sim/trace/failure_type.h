/* sim/trace/failure_type.h: the types of failure that a target may tell apart. */
#ifndef CS_FAILURE_TYPE_H
#define CS_FAILURE_TYPE_H

#include "sim/base/base.h"
#include "sim/trace/record.h"

enum cs_failure_type {
    CS_AFTER_OTHER, /* a network, a service, a human error … */
    CS_AFTER_NODE,  /* of a node or of another server */
    CS_AFTER_STORAGE,
    CS_AFTER_SITE, /* all nodes lose power at once */
    CS_AFTER_MAINTENANCE,
    CS_AFTER_TYPES
};

/* What a type is called in designs ("Storage"), traces ("storage") and text ("storage failure");
 * all NULL for CS_AFTER_OTHER. */
struct cs_failure_type_names {
    const char *member, *wire, *title;
};
extern const struct cs_failure_type_names cs_failure_types[CS_AFTER_TYPES];

/* The type with that name in traces; CS_AFTER_OTHER for NULL and for unknown ones. */
enum cs_failure_type cs_failure_type_named(const char *wire);

/* Whether an action such as "RepairDisk" or "Start-ClusterGroup" ends a failure. */
bool cs_is_repair(const char *verb);

/* The type of what an action such as "PowerLoss" causes, by itself: that all nodes lose power at
 * once is for the caller to find out. `action` is its subject in the trace, by which errors that
 * people make are told from maintenance; NULL: unknown. */
enum cs_failure_type cs_failure_type_of(const char *verb, const char *action);

/* `what` of a note about an action that an early end of the run left out; `to` is its verb. */
#define CS_NOTE_LEFT_OUT "left out: the run ended before"

/* Whether the record is such a note, and the action is not a repair. */
bool cs_is_left_out_fault(const struct cs_record *record);

#endif
