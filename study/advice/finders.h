/* study/advice/finders.h: the functions of advice.def, by subject. Each looks at one record, place
 * or cause. If that is a reason for its change, it fills the candidate's words and changes, and
 * returns true. */
#ifndef CS_ADVICE_FINDERS_H
#define CS_ADVICE_FINDERS_H

#include "models/design/capacity.h"
#include "scenarios/src/edit/parts.h"
#include "study/advice/candidates.h"

typedef bool cs_record_finder(const struct cs_evidence *e, const struct cs_record *record,
                              struct cs_candidate *c);
/* `place` counts in the list of the design that the finder is about, and may be beyond its end. */
typedef bool cs_design_finder(const struct cs_evidence *e, int place, struct cs_candidate *c);
typedef bool cs_cause_finder(const struct cs_evidence *e, const struct cs_campaign_influence *cause,
                             struct cs_candidate *c);

/* quorum.c */
cs_record_finder cs_propose_share_for_quorum, cs_propose_share_outside;
cs_design_finder cs_propose_share, cs_propose_majority, cs_offer_share_outside;

/* The disk of the witness; CS_NONE when it is no disk. */
int cs_disk_of_witness(const struct cs_design *design);

/* Whether the random failures of `changed` spare a witness that has replaced a disk that fails in
 * `design`. */
bool cs_spares_witness(const struct cs_design *design, const struct cs_design *changed);

/* policies.c */
cs_record_finder cs_propose_restart, cs_propose_failover, cs_propose_no_failover,
    cs_propose_no_failback, cs_propose_separate_monitor, cs_propose_short_ttl,
    cs_propose_more_owners;
cs_design_finder cs_propose_independence, cs_propose_all_owners, cs_propose_start_timeouts,
    cs_propose_recommended_ttl, cs_propose_failback;
cs_design_finder cs_offer_restart, cs_offer_failover, cs_offer_no_failover, cs_offer_no_failback,
    cs_offer_separate_monitors, cs_offer_short_ttl, cs_offer_more_owners;

/* Proposes the value for the property of what a finding at `path` is about. */
bool cs_propose_setting(const struct cs_evidence *e, const char *path, const char *property,
                        int64_t value, struct cs_candidate *c);

/* timeouts.c. `place` counts the values, from the highest down. */
cs_design_finder cs_propose_io_timeout, cs_propose_tolerance;

/* failover_limit.c */
cs_record_finder cs_propose_second_failover, cs_propose_more_failovers;
cs_design_finder cs_propose_two_failovers, cs_offer_more_failovers;

/* defaults.c; `place` is a property */
cs_design_finder cs_propose_default;

/* operations.c */
cs_record_finder cs_propose_start_after_repair, cs_propose_start_after_alert, cs_propose_runbook,
    cs_propose_resume, cs_propose_other_order, cs_propose_earlier_retry;
cs_design_finder cs_propose_roles_together;
cs_cause_finder cs_propose_faster_repair;

/* Whether the trace has a repair after the record. */
bool cs_is_repair_ahead(const struct cs_evidence *e, const struct cs_record *record);

/* The manual start, for a run in which a role waited for the cluster's retry after a repair,
 * however briefly. False: none did. */
bool cs_advise_manual_start(const struct cs_evidence *e, struct cs_advice *advice);

/* redundancy.c */
cs_design_finder cs_propose_no_stretched_network, cs_propose_controller, cs_propose_mpio,
    cs_propose_storage_network, cs_propose_heartbeat_network, cs_propose_domain_controller,
    cs_propose_shared_disk, cs_propose_backups, cs_propose_backups_apart;

/* infrastructure.c */
cs_design_finder cs_propose_mirror, cs_propose_mirror_witness, cs_propose_switch, cs_propose_route,
    cs_propose_monitoring, cs_propose_hypervisor_ha, cs_propose_witness_apart,
    cs_propose_mirror_witness_apart, cs_propose_nodes_apart;

/* Lets the second array of the mirror serve at first. */
void cs_swap_arrays(const struct cs_evidence *e, struct cs_candidate *c);

/* Another fault domain of the same type for something in `domain`: one that exists, or a new one.
 * Returns its name; *existing is its number, or CS_NONE. */
const char *cs_domain_beside(const struct cs_evidence *e, int domain, int *existing,
                             struct cs_candidate *c);

/* Adds a fault domain of the type, inside `parent` unless that is CS_NONE. Returns its name. */
const char *cs_add_domain(const struct cs_evidence *e, enum cs_domain_type type, int parent,
                          struct cs_candidate *c);

/* machines.c */
cs_design_finder cs_propose_node, cs_propose_enterprise, cs_propose_virtual_machine;

/* Adds a computer in the fault domain, which may be CS_NONE, on the network of its neighbours there
 * or else on that of the computer `like`. `more` is further members as JSON, or NULL. */
void cs_add_computer(const struct cs_evidence *e, const char *name, int domain, int like,
                     const char *more, struct cs_candidate *c);

/* The network of the machines in or around the fault domain, preferably that of computer `like`. */
int cs_network_at(const struct cs_design *design, int domain, int like);

/* "in Room B", "on HOST2"; NULL for CS_NONE. */
const char *cs_where(const struct cs_evidence *e, int domain);

/* replicas.c */
cs_design_finder cs_propose_group_members, cs_propose_logins, cs_propose_data_movement,
    cs_propose_automatic_failover, cs_propose_listeners;

/* pair.c. The first switches on again what the candidate's remedy is about. */
cs_design_finder cs_propose_pair_default, cs_propose_pair_heartbeat, cs_propose_checker,
    cs_propose_other_checker, cs_propose_pair_sql;

/* power.c */
cs_design_finder cs_propose_backup_power;

/* sql_cluster.c */
cs_design_finder cs_propose_sql_cluster;

/* standbys.c. The places of cs_propose_standbys are pools of growing size. */
enum { CS_POOL_SIZES = 4 };
cs_design_finder cs_propose_failover_group, cs_propose_standbys, cs_propose_hot_standbys,
    cs_propose_standby_apart, cs_propose_standby_elsewhere;

/* The target for the recording of a server; NULL. */
const struct cs_service_target *cs_recording_target(const struct cs_evidence *e, int recorder);

/* Whether the component is a recording server without a hot standby, whose target a cold takeover
 * can miss. */
bool cs_needs_fast_takeover(const struct cs_evidence *e, int component);

/* How many kinds of takeover can exceed a limit for recording. A search finds the same remedies for
 * limits with the same count. */
int cs_takeovers_beyond(cs_time limit);

/* Whether even a hot standby may be too slow for the recording server's target. */
bool cs_needs_cards(const struct cs_evidence *e, int recorder);

/* Recording servers while they are named: the first few by their computers, the others by number.
 */
struct cs_server_names {
    const char *first;
    int count;
};
void cs_server_names_add(const struct cs_evidence *e, struct cs_server_names *names, int recorder);
const char *cs_server_names_text(const struct cs_evidence *e, const struct cs_server_names *names);

/* Whether the recording server has no standby, or one that may be too slow for its target. */
bool cs_lacks_protection(const struct cs_evidence *e, int recorder);

/* Edge Storage that holds so much outlasts the usual repairs of a server (assumed). */
#define CS_LONG_REPAIR (5 * CS_DAY)

/* Assumed for a recording server whose cameras are not counted. */
enum { CS_USUAL_CAMERAS = 60 };

/* cameras.c */
cs_design_finder cs_propose_edge_storage, cs_propose_video_copy;

/* capacity.c */
cs_design_finder cs_propose_standby_size, cs_propose_bandwidth;

/* xprotect.c */
cs_design_finder cs_propose_role_name, cs_propose_certificates, cs_propose_usable_certificate,
    cs_propose_edition;
cs_record_finder cs_propose_storage_shutdown;
cs_design_finder cs_offer_storage_shutdown;

/* ---- What they share (evidence.c) ---- */

bool cs_record_is(const struct cs_record *record, enum cs_kind kind, const char *what);

/* Whether the record says that a limit such as "FailoverThreshold" was reached. */
bool cs_record_is_refusal(const struct cs_record *record, const char *limit);

/* The record of the action that led to `record`; NULL: none did. */
const struct cs_record *cs_action_behind(const struct cs_story *story,
                                         const struct cs_record *record);

/* Sets `role` and `resource`; false if the subject is no resource of a role. */
bool cs_name_resource(const struct cs_evidence *e, const char *subject,
                      struct cs_advice_words *words);

bool cs_review_has(const struct cs_review *review, enum cs_check_id check);

/* Whether the run has an action with the verb. Without a run anything may happen. */
bool cs_may_happen(const struct cs_evidence *e, enum cs_verb_id verb);

/* Whether a machine, network, switch or fault domain has the name. */
bool cs_name_is_used(const struct cs_design *design, const char *name);

/* The prefix with the first number from `first` on that makes an unused name. */
const char *cs_unused_name(const struct cs_evidence *e, const char *prefix, int first);

/* Lets the scenario's actions with this verb have no effect: what they correct may be gone. */
void cs_allow_no_effect(const struct cs_evidence *e, enum cs_verb_id verb, struct cs_candidate *c);

/* Begins an edit of the evidence's design, with the slots for the role (cs_edit_find_slots). */
void cs_begin_edit(const struct cs_evidence *e, int role, struct cs_edit *edit);

/* Ends it, and adds its changes to the candidate's. Returns whether that has any. */
bool cs_end_edit(struct cs_edit *edit, struct cs_candidate *c);

/* The text as a JSON string. */
const char *cs_as_json(struct cs_arena *arena, const char *text);

/* Adds a member with a text to a JSON object that starts empty; nothing if `value` is NULL. */
void cs_member_add(struct cs_text *object, const char *name, const char *value);

/* Ends that object, and moves it to the arena. */
const char *cs_object_end(struct cs_arena *arena, struct cs_text *object);

#endif
