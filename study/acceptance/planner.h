/* study/acceptance/planner.h: what the files of this folder share. In the order of the work:
 *   watches.c    what can be observed in the design
 *   safety.c     what its roles are known to tolerate, and so which tests are allowed;
 *                unsimulated.c lists what the cluster has besides them, owners.c where they can run
 *   finders.c     applies the kinds of test (kinds.def) to it, with places.c (hosts, rooms),
 *                replicas.c, pair.c and recording.c; steps.c gives their actions, and
 *                instructions.c words any action
 *   rehearsal.c  simulates tests: first each alone, at last all as one scenario (scenario.c)
 *   schedule.c   order, pauses, and the moves from one test to the next
 *   limits.c     finds the test of the suite that has the time limits
 *   announce.c   the result, with closing.c, and with the checks: checks.c, premises.c,
 *                policies.c, settings.c, states.c (what is online) and surroundings.c (other
 *                software, paths to the storage); changes.c confirms what was recommended
 *
 * A planned test has three phases: the step, the way back, and the moves that
 * put the roles where the next test needs them. */
#ifndef CS_STUDY_ACCEPTANCE_PLANNER_H
#define CS_STUDY_ACCEPTANCE_PLANNER_H

#include "language/language.h"
#include "language/outcome/story.h"
#include "models/design/design.h"
#include "study/acceptance/plan.h"
#include "study/acceptance/safe_tests.h"

enum cs_planned_kind {
#define KIND(id, ...) CS_PLANNED_##id,
#include "study/acceptance/kinds.def"
    CS_PLANNED_KINDS
};

/* What a kind of test can do to the cluster, also if what it tests doesn't work. */
enum cs_planned_reach {
    CS_REACH_MOVE,     /* moves one role in order */
    CS_REACH_REPLICA,  /* fails one availability group over, without force */
    CS_REACH_DRAIN,    /* moves all roles of a node in order */
    CS_REACH_RESOURCE, /* ends the role of a resource abruptly */
    CS_REACH_NODE,     /* ends all roles of a node abruptly */
    CS_REACH_SHARED,   /* takes one of two parts from all servers */
    CS_REACH_PAIR,     /* stops one node of Management Server Failover in order */
    CS_REACH_COMPUTER  /* stops services of a computer outside the cluster in order */
};

/* The most that a role is known to tolerate without harm to data. */
enum cs_tolerance {
    CS_TOLERATES_NOTHING, /* not even the loss of a node that doesn't own it */
    CS_TOLERATES_STAYING, /* it must stay on its node, and the others don't matter to it */
    CS_TOLERATES_MOVING,  /* an orderly stop and start */
    CS_TOLERATES_ENDING   /* it keeps no data */
};

enum cs_planned_phase { CS_PLANNED_STEP, CS_PLANNED_BACK, CS_PLANNED_MOVES, CS_PLANNED_PHASES };

enum { CS_OWNER_VARIES = -2 }; /* in place of a node: not the same in all repetitions */

enum cs_watch_kind {
    CS_WATCH_NODE,
    CS_WATCH_GROUP,
    CS_WATCH_RESOURCE,
    CS_WATCH_INTERFACE,
    CS_WATCH_PAIR_NODE,
    CS_WATCH_STANDBY
};

/* Something that has a state. The list begins with the design's nodes, groups and resources. */
struct cs_watch {
    enum cs_watch_kind kind;
    const char *id;       /* in the trace */
    const char *name;     /* for people */
    const char *selector; /* the members of an expectation that name it */
    const char *normal;   /* its state when a run begins */
    bool holds_data;      /* SQL Server or a disk other than the witness */
    /* Of its restarts, failovers or departures: how many the cluster tolerates in which time. */
    int64_t limit;
    cs_time period;
};

/* A watch once the step has settled, over all repetitions. */
struct cs_sighting {
    const char *state; /* NULL: it varies */
    int owner;         /* of a group: a node, CS_NONE or CS_OWNER_VARIES */
    bool has_left;     /* a group is never on the node on which it began */
    int last_owner;    /* after the way back */
    cs_time within;    /* the suite's limit for reaching that state; CS_NEVER: it has none */
    int64_t counted;   /* the most that the test counts towards the limit */
};

/* Numbers of components that run on computers outside the cluster. */
struct cs_component_list {
    int *list;
    size_t count;
};

struct cs_planned_test {
    enum cs_planned_kind kind;
    const char *name, *node, *detail; /* the holes of kinds.def */
    int place;                        /* the number of `node`; CS_NONE: it is no node */
    int subject;                      /* the watch that it is about; CS_NONE */
    const int *start;                 /* by group: its node; CS_NONE: the role is not online */
    /* Of a host or room: its fault domain, and its nodes, of which `place` is the first. */
    int domain;
    cs_nodes nodes; /* 0 for other kinds */
    /* What it stops besides: failover recording servers, then recording servers. */
    struct cs_component_list standbys, recorders;

    /* The schedule. */
    cs_time at, lasts[CS_PLANNED_PHASES];
    const int *moves; /* by group: where the last phase moves it; CS_NONE: it stays */
    const int *end;   /* the `start` of the next test */
    cs_time pause;
    int paused_for; /* the watch whose limit needs the pause */

    /* What the last rehearsal has shown. */
    enum cs_fixed_text trouble;         /* why it can't be in the plan; CS_FIXED_TEXTS: it can */
    cs_time settles[CS_PLANNED_PHASES]; /* the longest time until nothing changes any more */
    struct cs_sighting *sightings;      /* by watch */
    uint32_t *logged;                   /* by place in cs_windows_events: in how many repetitions */
    cs_time *recoveries;                /* [service][repetition]: its downtime after the step */
    cs_time *onsets; /* by service: the most uptime between the step and its last return */

    /* From the suite. */
    const char *test_name; /* of its file, without ".json"; NULL: no suite has these steps */
    cs_time *limits;       /* by service: its longest downtime; CS_NEVER: none is given */
};

struct cs_planner {
    struct cs_arena *arena;
    const struct cs_source *source;
    struct cs_changes changes;
    struct cs_recommendation recommended; /* zeros: the design is as it is */
    uint64_t seed;
    const struct cs_workers *workers;
    const struct cs_language *language;
    const struct cs_design *design;

    struct cs_watch *watches;
    int n_watches;
    struct cs_map *watch_ids;
    const char **services; /* ids of those that work when a run begins, the most important first */
    size_t n_services;
    size_t n_main_services; /* the first ones; the roles behind them follow */
    const int *home;        /* where the roles are when a run begins, as a test's `start` */
    int main_role;          /* the Management Server's, else the first; CS_NONE */

    const enum cs_tolerance *tolerances; /* by group */
    const char **unmoved_because;        /* by group: a sentence, if it doesn't tolerate moving */
    bool *may_switch;                    /* by group: SQL Server may fail it over */
    const struct cs_unsimulated_part *unsimulated;
    size_t n_unsimulated;
    const char *obstacles;  /* what forbids all tests of nodes, as a list of names; NULL: nothing */
    const char *stopped;    /* a part that runs only in the design; NULL: none */
    cs_nodes *lacking;      /* by group: the nodes on which one of its services doesn't start */
    cs_nodes not_rejoining; /* their Cluster service doesn't start by itself */

    struct cs_planned_test *tests;
    size_t n_tests;
    const char **left_out;
    size_t n_left_out;
    cs_time move_time; /* allowed for moving roles */
};

#define CS_PLAN_TEXT(planner, text) ((planner)->language->texts[text])
#define CS_PLAN_SAY(planner, text, ...)                                                            \
    CS_FILLED((planner)->arena, (planner)->language, (text), __VA_ARGS__)

/* ---- plan.c ---- */

/* Fills a planner that has its arena, language and design, up to the tests that safety.c allows.
 * `calm` is a scenario of that design without actions. */
void cs_planner_begin(struct cs_planner *planner, const struct cs_scenario *calm);

/* ---- watches.c ---- */

/* Fills the watches, services, `home` and `main_role` from a run without actions. */
void cs_planner_watch(struct cs_planner *planner, const struct cs_story *calm);

/* The watch with this id, which may be NULL; CS_NONE. */
int cs_watch_find(const struct cs_planner *planner, const char *id);
int cs_watch_of_group(const struct cs_planner *planner, int group);
int cs_watch_of_resource(const struct cs_planner *planner, int resource);
int cs_watch_of_interface(const struct cs_planner *planner, int node, int network);

/* ---- unsimulated.c ---- */

/* Fills `unsimulated` from NotSimulated, or from the Description of a design that version 1.1.0
 * has imported. */
void cs_planner_list_unsimulated(struct cs_planner *planner);

/* Types of NotSimulated. The last three name no missing part, but what the design can't express. */
#define CS_PART_STOPPED_ROLE     "Stopped role"
#define CS_PART_STOPPED_RESOURCE "Stopped resource"
#define CS_PART_PARTLY_STOPPED   "Partly stopped role"
#define CS_PART_ONLY_SIMULATED   "Stopped, but running in the design"
#define CS_PART_STORAGE_ROUTE    "Route to the storage"

/* The name of the first part of this type; NULL. With `name`, only of a part that is called so. */
const char *cs_planner_part(const struct cs_planner *planner, const char *type, const char *name);

/* What "import" has marked with "Attention:" in the Description; NULL: nothing. */
const char *cs_planner_warnings(const struct cs_planner *planner);

/* "AG1 (SQL Server Availability Group)" */
const char *cs_part_text(struct cs_arena *arena, struct cs_unsimulated_part part);

/* ---- owners.c ---- */

/* Begins `lacking` with the nodes on which a role's component isn't installed. */
void cs_planner_note_installations(struct cs_planner *planner);

/* Adds "RESOURCE on NODE" to `lacking` or `not_rejoining`. False: it names nothing known. */
bool cs_planner_note_failing_service(struct cs_planner *planner, const char *text);

/* The nodes that all resources of the role allow. */
cs_nodes cs_possible_owners(const struct cs_design *design, int group);

/* Whether the node is a possible owner that has all of the role's services. */
bool cs_can_own(const struct cs_planner *planner, int group, int node);

/* Whether enforced anti-affinity keeps the role off the node, because of a role that is normally
 * there. The plan never relies on that one's leaving first. */
bool cs_is_kept_off(const struct cs_planner *planner, int group, int node);

/* The next node after `node` that can own the role, and that it isn't kept off; CS_NONE. */
int cs_other_owner(const struct cs_planner *planner, int group, int node);

/* The first node in the role's `lacking`; CS_NONE. */
int cs_lacking_node(const struct cs_planner *planner, int group);

/* Whether the cluster starts the role after the loss of its node (facts O80). */
bool cs_starts_by_itself(const struct cs_planner *planner, int group);

/* Whether the role's failback waits for a time of day. It could then move during any test, so the
 * plan switches its failback off. */
bool cs_has_failback_window(const struct cs_design *design, int group);

/* Whether the test's node rejoins and may get the role by automatic failback. */
bool cs_may_fail_back(const struct cs_planner *planner, const struct cs_planned_test *planned,
                      int group);

/* ---- safety.c ---- */

/* Fills `tolerances`, `unmoved_because`, `may_switch` and `obstacles`, after `unsimulated`. */
void cs_planner_classify(struct cs_planner *planner);

/* The Windows service of a resource that is known to keep no data; else NULL. */
const char *cs_service_without_data(const struct cs_design *design, int resource);

/* Whether the name is that of a placeholder, which "import" has invented. */
bool cs_is_assumed(const char *name);

/* Why the test isn't known to be safe, as a sentence; NULL: it is. */
const char *cs_planned_risk(const struct cs_planner *planner,
                            const struct cs_planned_test *planned);

/* A copy of `places` (by group) with CS_NONE for each role that the plan must not move. */
int *cs_movable_only(const struct cs_planner *planner, const int *places);

/* ---- finders.c ---- */

enum { CS_MOST_ROOMS = 3, CS_MOST_MOVES = 6 }; /* rooms and roles that get a test of their own */

/* A new test in the planner's list, which begins with the roles at home. */
struct cs_planned_test *cs_planned_add(struct cs_planner *planner, enum cs_planned_kind kind,
                                       const char *name, int node, int subject);

void cs_planned_tests_find(struct cs_planner *planner);
void cs_planner_leave_out(struct cs_planner *planner, const char *sentence);

/* ---- steps.c ---- */

/* The id, title, purpose and source of the test. */
struct cs_acceptance_test cs_planned_heading(const struct cs_planner *planner,
                                             const struct cs_planned_test *planned);
/* The text with the test's holes; NULL for CS_FIXED_TEXTS. */
const char *cs_planned_say(const struct cs_planner *planner, const struct cs_planned_test *planned,
                           enum cs_fixed_text text);
/* The command with the test's holes, quoted. */
const char *cs_planned_command(const struct cs_planner *planner,
                               const struct cs_planned_test *planned, const char *command);
enum cs_planned_reach cs_planned_reach(const struct cs_planned_test *planned);
enum cs_verb_id cs_planned_verb(const struct cs_planned_test *planned);

/* The step or the way back as an action; without one, its verb is CS_VERBS. */
struct cs_action_spec cs_planned_step(const struct cs_planner *planner,
                                      const struct cs_planned_test *planned,
                                      enum cs_planned_phase phase);
/* The same for the tester; without one, all is NULL. */
struct cs_test_instruction cs_planned_instruction(const struct cs_planner *planner,
                                                  const struct cs_planned_test *planned,
                                                  enum cs_planned_phase phase);
/* The same as members of an action. */
const char *cs_planned_action(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, enum cs_planned_phase phase);

/* The text as a string of JSON, and of PowerShell. */
const char *cs_plan_json_string(struct cs_arena *arena, const char *text);
const char *cs_powershell_string(struct cs_arena *arena, const char *text);

/* Adds an item to a list that commas separate. */
void cs_plan_list(struct cs_text *out, const char *item);

/* The name of a role in Windows. SQL Server names that of an availability group after the group. */
const char *cs_plan_role(const struct cs_planner *planner, int group);

/* As cs_plan_list, with the item as a string of PowerShell. */
void cs_plan_list_quoted(const struct cs_planner *planner, struct cs_text *out, const char *item);

/* "A, B and C" */
const char *cs_plan_names(const struct cs_planner *planner, const char *const *names, size_t count);

const char *cs_plan_number(const struct cs_planner *planner, int64_t value);

/* A list that grows. Begin it with zeros. */
struct cs_instructions {
    struct cs_test_instruction *list;
    size_t count;
};
void cs_instruct(const struct cs_planner *planner, struct cs_instructions *to, const char *text,
                 const char *command);

/* Moves each role to its node (by group; CS_NONE: it stays), unless it is there. NULL: no moves. */
const char *cs_move_commands(const struct cs_planner *planner, const int *moves);

/* Which roles these moves take offline, as a sentence; NULL: none. */
const char *cs_interruption_text(const struct cs_planner *planner, const int *moves);

/* Where the roles are (by group), in sentences. */
const char *cs_placement_text(const struct cs_planner *planner, const int *places);

/* ---- instructions.c ---- */

/* The safety of a step, if it is not that of a kind of test. See instructions.def. */
enum { CS_STEP_PLANNED = CS_PLANNED_KINDS, CS_STEP_LABORATORY, CS_STEP_HARMLESS };

/* One line of instructions.def. */
struct cs_step_type {
    int safety;
    enum cs_verb_id ended_by; /* CS_VERBS: none */
    const char *text, *command, *undo, *hazard;
};

/* NULL: nobody can perform it. */
const struct cs_step_type *cs_step_type_of(enum cs_verb_id verb);

/* The name of the part that the action is about, and that of its node or computer; "": none. */
const char *cs_step_part(const struct cs_design *design, const struct cs_action_spec *action);
const char *cs_step_machine(const struct cs_design *design, const struct cs_action_spec *action);

/* A text with the holes of instructions.def; NULL if it is empty. */
const char *cs_step_say(const struct cs_planner *planner, const struct cs_action_spec *action,
                        const char *text);

/* What the tester does for the action, by the text and the command of `type`. */
struct cs_test_instruction cs_step_instruction(const struct cs_planner *planner,
                                               const struct cs_action_spec *action,
                                               const struct cs_step_type *type);

/* ---- limits.c ---- */

/* Sets `test_name` and `limits` of all tests. False if the user interrupted it. */
bool cs_planned_tests_take_limits(struct cs_planner *planner);

/* ---- places.c ---- */

void cs_planned_tests_find_host(struct cs_planner *planner, enum cs_planned_kind kind);
void cs_planned_tests_find_rooms(struct cs_planner *planner, enum cs_planned_kind kind);

/* Fills `parts`, which has room for CS_NODES_MAX, with a copy of the test for each of its `nodes`,
 * or with the test itself if it has none. Returns their number. */
size_t cs_planned_by_node(const struct cs_planner *planner, const struct cs_planned_test *planned,
                          struct cs_planned_test *parts);

/* The next node after the test's `place` that it leaves alone. */
int cs_node_beside(const struct cs_planner *planner, const struct cs_planned_test *planned);

/* Why a host or room can't be shut down although each of its nodes could; NULL. */
const char *cs_place_risk(const struct cs_planner *planner, const struct cs_planned_test *planned);

/* For a test with `nodes`: add its checks; its step or way back; what it doesn't prove. */
void cs_place_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                     struct cs_instructions *to);
void cs_place_instructions(const struct cs_planner *planner, const struct cs_planned_test *planned,
                           enum cs_planned_phase phase, struct cs_instructions *to);
const char *cs_place_not_proven(const struct cs_planner *planner,
                                const struct cs_planned_test *planned);

/* ---- replicas.c ---- */

void cs_planned_tests_find_failovers(struct cs_planner *planner, enum cs_planned_kind kind);

/* For such a test: add its checks; its step or way back. */
void cs_failover_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to);
void cs_failover_instructions(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, enum cs_planned_phase phase,
                              struct cs_instructions *to);

/* Adds for each availability group the query of its replicas, with this text. */
void cs_plan_check_replicas(const struct cs_planner *planner, struct cs_instructions *to,
                            enum cs_fixed_text text);

/* The command that runs `select` on the primary, for the group's rows in its view `s`. */
const char *cs_query_primary(const struct cs_planner *planner,
                             const struct cs_availability_group *group, const char *select);

/* The Windows service of the instances that have the replicas. */
const char *cs_replica_service(const struct cs_planner *planner);

/* ---- pair.c ---- */

/* The test's `node` is the one that it acts on, and its `detail` the partner. */
void cs_planned_tests_find_pair(struct cs_planner *planner, enum cs_planned_kind kind);

/* For such a test: add its checks and what it doesn't prove; its way back. */
void cs_pair_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                    struct cs_instructions *to, struct cs_acceptance_test *test);
void cs_pair_way_back(const struct cs_planner *planner, const struct cs_planned_test *planned,
                      struct cs_instructions *to);

/* Adds the text with the normal states of the nodes; nothing without a pair. */
void cs_plan_check_pair(const struct cs_planner *planner, struct cs_instructions *to,
                        enum cs_fixed_text text);

/* ---- recording.c ---- */

/* The components of the type on computers in the fault domain. */
struct cs_component_list cs_components_in(const struct cs_planner *planner, int domain,
                                          enum cs_component_id type);

/* Lets the test stop the recording servers of its room, if standbys elsewhere can take over. */
void cs_planned_take_recorders(const struct cs_planner *planner, struct cs_planned_test *planned);

/* Whether a failover recording server that was recommended can take over from the component. */
bool cs_has_new_standby(const struct cs_planner *planner, int recorder);

/* Lets the test stop the older standbys of the component, so that a new one takes over. */
void cs_planned_take_old_standbys(const struct cs_planner *planner, struct cs_planned_test *planned,
                                  int recorder);

/* Add the checks for the test's `standbys` and `recorders`, and how to stop or start them. */
void cs_recorder_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to);
void cs_recorder_instructions(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, enum cs_planned_phase phase,
                              struct cs_instructions *to);

/* Whether the test stops the recording server whose recording is this service. */
bool cs_planned_stops_recording(const struct cs_planner *planner,
                                const struct cs_planned_test *planned, const char *service);

/* How many of the planner's services, the first ones, are the recording of a server. */
size_t cs_count_recordings(const struct cs_planner *planner);

/* The test's `recording`, from its gaps. */
const char *cs_recording_text(const struct cs_planner *planner,
                              const struct cs_acceptance_test *test);

/* ---- changes.c ---- */

/* Whether the node or computer comes with a recommended change. */
bool cs_is_new_machine(const struct cs_planner *planner, const char *name);

/* Whether a second switch was recommended for the network. */
bool cs_has_new_switch(const struct cs_planner *planner, const char *network);

/* Whether the remedy with this id was recommended. */
bool cs_is_recommended(const struct cs_planner *planner, const char *remedy);

/* Whether a change is confirmed with a command. */
bool cs_changes_need_shell(const struct cs_planner *planner);

/* Adds an instruction that confirms each recommended change, and fills the plan's `changes`. */
void cs_plan_confirm_changes(const struct cs_planner *planner, struct cs_instructions *to,
                             struct cs_acceptance_plan *plan);

/* ---- schedule.c ---- */

cs_time cs_planned_begins(const struct cs_planned_test *planned, enum cs_planned_phase phase);
cs_time cs_planned_ends(const struct cs_planned_test *planned);

/* Alone, with ample time for each phase. */
void cs_schedule_alone(const struct cs_planner *planner, struct cs_planned_test *planned);

/* Allows more time for the phases that the last rehearsal has found too short; true if there was
 * one. */
bool cs_schedule_allow(struct cs_planner *planner, struct cs_planned_test *planned);

/* Orders the planner's tests, which were rehearsed, and sets their times and moves. */
void cs_schedule_all(struct cs_planner *planner);

/* ---- scenario.c ---- */

/* The actions of the tests, as a JSON list. */
const char *cs_planned_tests_actions(const struct cs_planner *planner,
                                     const struct cs_planned_test *tests, size_t count);

/* The test as a test of its own. */
struct cs_safe_test cs_planned_alone(const struct cs_planner *planner,
                                     const struct cs_planned_test *planned);

/* The `scenario` of a plan that is otherwise complete. */
const char *cs_plan_scenario(const struct cs_planner *planner,
                             const struct cs_acceptance_plan *plan);

/* ---- rehearsal.c ---- */

/* Simulates the tests as one scenario, and notes in them what it shows. False if the user
 * interrupted it. */
bool cs_rehearse(const struct cs_planner *planner, struct cs_planned_test *tests, size_t count,
                 uint32_t repetitions);

/* Why a test with this record is not allowed, as a text with the hole {name}; CS_FIXED_TEXTS: the
 * record is harmless. `watch` is that of its subject, or NULL. */
enum cs_fixed_text cs_trouble_in(const struct cs_planner *planner, const struct cs_record *record,
                                 const struct cs_watch *watch);

/* ---- premises.c ---- */

/* Adds the checks of the settings and services on which the tests rely. */
void cs_plan_check_premises(const struct cs_planner *planner, struct cs_instructions *to);

/* The name of a resource's Windows service; NULL: it has none, or the design doesn't tell. */
const char *cs_service_of_resource(const struct cs_planner *planner, int resource);

/* ---- policies.c ---- */

/* Adds the checks of the restart and failover settings of whatever a test makes fail. */
void cs_plan_check_policies(const struct cs_planner *planner, struct cs_instructions *to);

/* ---- settings.c ---- */

/* Add the checks of the settings of each availability group; of the pair, if there is one. */
void cs_plan_check_group_settings(const struct cs_planner *planner, struct cs_instructions *to);
void cs_plan_check_pair_settings(const struct cs_planner *planner, struct cs_instructions *to);

/* Adds the same to a JSON list of expectations. */
void cs_plan_expect_settings(const struct cs_planner *planner, struct cs_text *out);

/* ---- states.c ---- */

/* What Get-ClusterGroup shows for a role that is Online in the simulation. */
const char *cs_running_state(const struct cs_planner *planner, int group);

/* Adds the checks that all is online or switched off as the plan expects. */
void cs_plan_check_states(const struct cs_planner *planner, struct cs_instructions *to);

/* Adds the check that the core group and Available Storage hold only what the design has there. */
void cs_plan_check_core(const struct cs_planner *planner, struct cs_instructions *to);

/* Starts what the design has online in the role, and nothing that is switched off. */
const char *cs_start_command(const struct cs_planner *planner, int group);

/* Whether the design has a disk in Available Storage. */
bool cs_has_spare_disk(const struct cs_design *design);

/* Takes the disks of Available Storage off the test's node; NULL: that isn't needed. */
const char *cs_spare_disks_command(const struct cs_planner *planner,
                                   const struct cs_planned_test *planned);

/* ---- surroundings.c ---- */

/* Lists the running services that the plan doesn't know: of all nodes, or of this computer. */
const char *cs_other_services_command(const struct cs_planner *planner, bool of_all_nodes);

/* Adds the checks that the storage stays within reach during the test, and what must be seen. */
void cs_planned_check_storage(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, struct cs_instructions *to,
                              struct cs_acceptance_test *test);

/* ---- checks.c ---- */

/* Prints the nodes and network interfaces that aren't up. */
extern const char cs_health_command[];

/* Adds the preparation to a plan that has its tests and closing. Without tests, it only confirms
 * the recommended changes. */
void cs_plan_prepare(const struct cs_planner *planner, struct cs_acceptance_plan *plan);

/* Adds the checks and the observation to a test that has its events. */
void cs_planned_checks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                       struct cs_acceptance_test *test);

/* ---- closing.c ---- */

/* Adds the closing and the exposed roles to a plan that has tests. */
void cs_plan_close(const struct cs_planner *planner, struct cs_acceptance_plan *plan);

/* ---- announce.c ---- */

/* Adds tests, preparation and closing to the plan, from the rehearsal with `plan->repetitions`. */
void cs_plan_announce(const struct cs_planner *planner, struct cs_acceptance_plan *plan);

#endif
