/* outcome/lookup.h: questions to a trace that obstacles, caveats and risks have in common.
 *  Results are the story's arena's. */
#ifndef CS_OUTCOME_LOOKUP_H
#define CS_OUTCOME_LOOKUP_H

#include "outcome/outages.h"

/* The last record of a kind about `subject` not after `at`; NULL: none. */
const struct cs_record *cs_last_record(const struct cs_story *story, enum cs_kind kind,
                                       const char *subject, cs_time at);

/* Whether that is its state at the time. */
bool cs_is_in_state(const struct cs_story *story, const char *subject, const char *state,
                    cs_time at);

/* The next link after `after` (NULL: the first) that matches; an argument that is NULL matches
 * all. NULL: no more. */
const struct cs_record *cs_next_link(const struct cs_story *story, const struct cs_record *after,
                                     const char *subject, const char *what, const char *object);

/* Whether the entity is a component of this type, or a copy of one: "Smart Client". */
bool cs_is_component(const struct cs_story *story, const char *id, const char *type);

/* Whether it is the service for users of this type, whichever component serves it. */
bool cs_is_client(const struct cs_served *served, enum cs_client_id type);

/* Whether the record is a fault that stays until it is repaired, and is not repaired by `at`.
 * Faults that show in a state (power, passwords, certificates, processes) are not among them. */
bool cs_fault_stands(const struct cs_story *story, const struct cs_record *fault, cs_time at);

/* The fault of this type that the subject has at the time, as cs_fault_stands says; NULL: none. */
const struct cs_record *cs_standing_fault(const struct cs_story *story, const char *subject,
                                          enum cs_verb_id verb, cs_time at);

/* Whether the record is the repair of a fault for which cs_fault_stands can be true. */
bool cs_is_repair_of(const struct cs_record *record, const struct cs_record *fault);

/* Whether the fault, which may be NULL, is part of a power failure of all nodes. */
bool cs_is_site_power(const struct cs_story *story, const struct cs_record *fault);

/* Whether the action is a RepairStorage that stands for the array's start after a loss of power. */
bool cs_ends_cold_start(const struct cs_story *story, const struct cs_record *action);

#endif
