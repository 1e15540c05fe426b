/* reports/story/story.h: a trace made ready to be told: its entities, properties and links, what a
 * record means in words, and how long which service was out. Made from the trace alone. */
#ifndef CS_STORY_H
#define CS_STORY_H

#include "sim/base/text.h"
#include "sim/trace/trace.h"
#include "vocabulary/failure_types.h"
#include "vocabulary/software.h"
#include "vocabulary/verbs.h"

/* An entity that the trace declares. Texts are the trace's. */
struct cs_told {
    const char *id;        /* "resource/SQL Server" */
    const char *name;      /* "SQL Server" */
    const char *type;      /* "node", "group", a resource's type … */
    const char *container; /* NULL when it is in nothing */
    int64_t number;        /* a node's id, a network's role; 0 where there is none */
    bool is_resource;
    bool is_core_group;
    bool is_auxiliary; /* a resource that its role's users do not need */
};

struct cs_language;
struct cs_map;

struct cs_story {
    const struct cs_trace *trace;
    struct cs_arena *arena;
    /* Of all words about it: English, unless a report sets another one before it is told. */
    const struct cs_language *language;
    struct cs_told *told;
    size_t n_told;
    const struct cs_record **sets; /* the records of the kind SET */
    size_t n_sets;
    const struct cs_record **node_states; /* the records of the kind STATE that are about nodes */
    size_t n_node_states;
    struct cs_map *entities; /* for cs_story_entity: places in `told` by id */
    struct cs_map
        *first_sets;   /* for cs_story_set: by subject, the place of its first in `sets` … */
    size_t *next_sets; /* … and by that place, of its next one; `n_sets`: none */
    const struct cs_record *begin, *end; /* first and last record */
    cs_time horizon;                     /* when the run ended */
    const char *cluster;                 /* "cluster/…" */
    /* The name of the computer that runs XProtect alone; NULL: there is a cluster or a pair. */
    const char *single_server;
    const char *pair;             /* "pair/…" of Management Server Failover; NULL: none */
    const char *pair_nodes[2];    /* with a pair: "pair-node/…", the primary first */
    uint64_t first;               /* seq of the first record that is no setting up */
    struct cs_story_index *index; /* reports/story/index.h */
    bool is_real;                 /* as cs_trace_is_real has it */
};

/* Reads `trace` through once. Everything is `arena`'s; the trace must outlive it. */
struct cs_story *cs_story_new(struct cs_arena *arena, const struct cs_trace *trace);

/* The variant of the language that fits the story. */
const struct cs_language *cs_story_language(const struct cs_story *story,
                                            const struct cs_language *language);

/* The name behind the first slash; the whole text when there is none. */
const char *cs_story_name(const char *subject);

/* Whether the record is of the kind (an action, fault or repair), and of the verb. */
bool cs_is_deed(const struct cs_record *record, enum cs_kind kind, enum cs_verb_id verb);

/* The seed of the run, as a text; NULL if the trace states none. */
const char *cs_story_seed(const struct cs_story *story);

/* True for what is declared, and for the state that the run begins in. */
bool cs_story_is_setup(const struct cs_story *story, const struct cs_record *record);

/* The name of the cluster, or the virtual name of a pair. */
const char *cs_story_system_name(const struct cs_story *story);

/* False for a single server and for a pair. */
bool cs_story_has_cluster(const struct cs_story *story);

/* Whether the subject belongs to the cluster that the models need in a design without one. */
bool cs_story_is_placeholder(const struct cs_story *story, const char *subject);

/* The last `set` of a property of `subject` not after `at`; NULL when there is none. */
const struct cs_record *cs_story_set(const struct cs_story *story, const char *subject,
                                     const char *property, cs_time at);

/* The place in the trace of the first record at `at` or later. */
size_t cs_story_place(const struct cs_story *story, cs_time at);

const struct cs_told *cs_story_entity(const struct cs_story *story, const char *id);

/* What contains the entity `id`: of a component's copy the component. NULL when nothing does. */
const char *cs_story_container(const struct cs_story *story, const char *id);

/* That of a resource's type; CS_PURPOSE_BASE for anything else. */
enum cs_purpose cs_story_purpose(const struct cs_told *told);

/* True for a resource that people use (a service), false for disks, addresses, names, witnesses. */
bool cs_story_is_service(const struct cs_told *told);

/* The record that led to `record`; NULL when that is the scenario itself. */
const struct cs_record *cs_story_cause(const struct cs_story *story,
                                       const struct cs_record *record);

/* What brought `record` about: the nearest action that its causes lead back to, or the fault that
 * this action did; without an action the fault, else the first record of the chain. Never NULL. */
const struct cs_record *cs_story_root(const struct cs_story *story, const struct cs_record *record);

/* True for the wait after which the cluster tries by itself what it had given up. */
bool cs_story_is_retry(const struct cs_record *record);

/* What a resource of the cluster runs: "SQL Server", "Event Server"; NULL: the trace names nothing,
 * or there are several that would have the same name. */
const char *cs_story_program(const struct cs_story *story, const char *resource);

/* What runs in the role first: "SQL Server" of "SQL Server (SQLCLUSTER)"; else its name. */
const char *cs_story_role_name(const struct cs_story *story, const struct cs_told *role);

/* Services of one family differ only in who serves them. The family of "client/Recording, REC1" is
 * "client/Recording", and this is its length; any other id is a family of its own. */
size_t cs_service_family_length(const char *id);
bool cs_is_same_service_family(const char *one, const char *other);

/* The server in the id of a service that each of several provides, "REC1"; NULL for any other. */
const char *cs_service_server(const char *id);

/* The same if it is a client's workstation, without the program: "OPS1"; else NULL. */
const char *cs_service_workstation(const char *id);

/* The name that CSV files list it by: "Recording (Recording Server REC1)". */
const char *cs_told_key(struct cs_arena *arena, const struct cs_told *told);

/* The label of a service or role: "Log in", "Recording on REC1", "Log in at OPS1". */
const char *cs_service_name(struct cs_arena *arena, const struct cs_language *language,
                            const char *id);

/* ---- Words ---- */

/* "role SQL Server", "node Cluster1", "Cluster1's Windows". */
void cs_story_who(const struct cs_story *story, const char *subject, struct cs_text *out);

/* Who tells the record: its subject, or the log on a machine, "Idp.log on Cluster2". */
void cs_story_teller(const struct cs_story *story, const struct cs_record *record,
                     struct cs_text *out);

/* What the record says of its subject: "Online -> Failed (broke)". */
void cs_story_what(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out);

/* Why a resource or service is available or not, for people: "its node is down". Only for a record
 * of this kind (CS_KIND_WORK) that gives a reason. */
const char *cs_story_why_work(const struct cs_story *story, const struct cs_record *record);

/* Of an action that waited for another one: ", after action x". Nothing for all else. */
void cs_story_after(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out);

/* The record as a cause in few words: "PowerLoss of Cluster1". */
void cs_story_brief(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out);

/* What was done, in a sentence: "Cluster1 loses power". Of what is no deed, or has no words,
 * what cs_story_brief says. */
void cs_story_deed(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out);

/* The same where a sentence begins: with a large letter, unless a name is the first word. */
void cs_story_deed_alone(const struct cs_story *story, const struct cs_record *record,
                         struct cs_text *out);

/* The same with what it takes with it: "Room A loses power (N1, Array A, 20 recording servers)". */
void cs_story_deed_in_full(const struct cs_story *story, const struct cs_record *record,
                           struct cs_text *out);

/* Of an action that has no effect, as `record` says: "Role X is moved, but this did not do what it
 * was for: …". */
void cs_story_idle(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out);

/* With what command it was done, and with which options, unless the sentence has them: "
 * (Suspend-ClusterNode, drain)". Of what Windows has no command for, the options alone: "
 * (http://MILESTONE)"; nothing when there is nothing to say. */
void cs_story_command(const struct cs_story *story, const struct cs_record *record,
                      struct cs_text *out);

/* What an action or fault is done to; NULL: nothing. */
const char *cs_story_target(const struct cs_record *record);

/* The type of an action or its fault, as far as its verb and the action's id tell. */
enum cs_failure_type cs_story_failure_type(const struct cs_story *story,
                                           const struct cs_record *record);

/* Makes the letter at a place of the text a large one. */
void cs_story_enlarge(struct cs_text *text, size_t place);

/* The log and the level of a Windows event, as Get-WinEvent names them; static. */
struct cs_event_words {
    const char *log, *level;
};
struct cs_event_words cs_event_words(const struct cs_record *event);

/* A duration for people: "0.5 s", "1 min 52.3 s", "2 h 0 min 5 s"; exact to the microsecond. */
void cs_story_span(cs_time span, struct cs_text *out);

/* The same, rounded as in every report: below ten seconds to a tenth, from one hour on to the
 * minute, else to the second: "8.3 s", "1 min 52 s", "2 min", "1 h 5 min". */
void cs_story_short_span(const struct cs_story *story, cs_time span, struct cs_text *out);

/* What that rounds to. */
cs_time cs_story_short_unit(cs_time span);

/* A time of the run, with a minus before it when it is before the run began. */
void cs_story_clock(cs_time at, struct cs_text *out);

/* A span as "00:10:00.000-00:11:52.300". */
void cs_story_from_to(cs_time from, cs_time to, struct cs_text *out);

/* The value of a `set`, its text or number, as it stands in the design. */
void cs_story_value(const struct cs_record *set, struct cs_text *out);

/* ---- Where the Management Server is ---- */

/* On which machine the Management Server runs, as the trace tells it. What IIS hosts runs on every
 * node all the time; of use is the copy beside the Management Server. */
struct cs_serving;

struct cs_serving *cs_serving_find(const struct cs_story *story);

/* That machine once the record `seq` has happened: the last one while none runs; NULL: unknown. */
const char *cs_serving_on(const struct cs_serving *serving, uint64_t seq);

/* True when another machine serves from the record on. */
bool cs_serving_changes(const struct cs_serving *serving, const struct cs_record *record);

/* The machine that a copy of a component is on; NULL when the trace does not say. */
const char *cs_serving_machine(const struct cs_serving *serving, const char *copy);

/* True for a component that the nodes host and that is no resource of the cluster. */
bool cs_serving_hosted(const struct cs_serving *serving, const char *component);

/* True for a copy of the Management Server. */
bool cs_serving_manages(const struct cs_serving *serving, const char *copy);

/* True for the states in which the process of a copy is there. */
bool cs_serving_runs(const char *state);

/* ---- Outages ---- */

struct cs_outage {
    cs_time from, to;              /* `to` is the horizon while it lasts */
    bool lasts;                    /* still out when the run ended */
    const struct cs_record *began; /* the record that ended the service; NULL: out from the start */
    const struct cs_record *ended; /* the record that brought it back; NULL while it lasts */
    const struct cs_record *root; /* the fault or action behind `began`; NULL: out from the start */
};

enum cs_served_kind {
    CS_SERVED_ROLE,
    CS_SERVED_SERVICE,  /* a resource that people use, or one that failed */
    CS_SERVED_CLIENT,   /* something that people depend on, as they see it */
    CS_SERVED_DATABASE, /* works while it is ONLINE and, without XProtect, its role serves */
    /* A part of XProtect: works while one of its copies does; what IIS hosts, while the copy
     * beside the Management Server does. */
    CS_SERVED_COMPONENT
};

/* The time in which a service worked for only a part of what it delivers: live video without the
 * cameras of some recording servers. It is no outage, but the service was affected. */
struct cs_partial_loss {
    size_t servers;  /* all recording servers */
    size_t affected; /* those whose cameras were missing at some time */
    size_t ongoing;  /* those whose cameras are still missing at the end of the run */
    size_t most;     /* the most that were missing at a time */
    bool varies;     /* they were not all missing all the time */
    /* The `affected` and the `ongoing` ones as cameras: "340 of 1,200 cameras (Terminal 2)". NULL
     * if they aren't counted, or the trace doesn't say which servers they are. */
    const char *cameras, *ongoing_cameras;
    bool stops; /* it ended with an outage of the whole service that lasts */
    cs_time from, total;
    cs_time last_from;             /* since when some were missing without a break, at last */
    const struct cs_record *began; /* NULL: from the start */
};

struct cs_outages;

/* Whether operators miss the video of some cameras from that time, or CS_NEVER: from any, until the
 * run ends. */
bool cs_video_stays_missing(const struct cs_outages *outages, cs_time since);

/* Something that can be out, and when it did not work. */
struct cs_served {
    const struct cs_told *told;
    enum cs_served_kind kind;
    bool known; /* the trace says whether it works */
    struct cs_outage *outages;
    size_t n_outages;
    cs_time total, longest;
    /* A resource that users do not need (reports/story/auxiliary.h). Its `outages` are none of its
     * role, and a summary does not list it as a service: cs_caveats_find has its notice. */
    bool is_auxiliary;
    const struct cs_partial_loss *partial; /* NULL: none. With one, it is never "not affected" */
    /* Of a component, the place of its first client; of a client, of the next. SIZE_MAX: none. */
    size_t next_client;
};

struct cs_outages {
    /* Each role, and after it its services; then clients, databases and components: all in the
     * order of the trace. */
    struct cs_served *served;
    size_t count;
    const struct cs_story *story;
    struct cs_served **by_entity; /* for cs_served_find: by place in the story's `told`; NULL */
};

/* A role serves while all its resources that are meant to be online work, except auxiliary ones; a
 * service or client while it works. What the trace says by `work`; where it has none, what the
 * cluster believes by `state`. Databases and components go by their states. */
struct cs_outages *cs_outages_find(const struct cs_story *story);

/* What led to an outage that has a root, and what kept another node from taking over: "Cluster1
 * loses power while Cluster2 is paused". */
void cs_outage_cause(const struct cs_story *story, const struct cs_outage *outage,
                     struct cs_text *out);

/* What something is called that was never out: its name, and for whom it worked when nobody else
 * could begin to use it. */
const char *cs_served_unhurt(const struct cs_story *story, const struct cs_outages *outages,
                             const struct cs_served *served);

/* True for an outage of a part of XProtect that did not reach the people who depend on it: it
 * waited for others and did with what it had, as a recording server does without the Management
 * Server. */
bool cs_outage_works_on(const struct cs_outages *outages, const struct cs_served *served,
                        const struct cs_outage *outage);

/* True for an outage of a part of XProtect in which some of what it gives people worked all the
 * time, and some did not: a Smart Client goes on showing video when nobody can log in. */
bool cs_outage_is_partial(const struct cs_outages *outages, const struct cs_served *served,
                          const struct cs_outage *outage);

/* What has this id, "client/Log in"; NULL: nothing, or `id` is NULL. */
const struct cs_served *cs_served_find(const struct cs_outages *outages, const char *id);

/* The same as cs_outage_works_on of all its outages; false when it had none. */
bool cs_served_works_on(const struct cs_outages *outages, const struct cs_served *served);

/* ---- What prevented or delayed recovery ---- */

/* In the order in which they are listed: what explains most comes first. */
enum cs_obstacle_kind {
    CS_OBSTACLE_QUORUM_LOST,
    CS_OBSTACLE_WITNESS_IN_DOMAIN, /* it was lost with a node */
    CS_OBSTACLE_ONE_DOMAIN,        /* all nodes were in it */
    CS_OBSTACLE_PASSWORD_EXPIRED,
    CS_OBSTACLE_NO_LOGIN,       /* the node's computer account has none in SQL Server */
    CS_OBSTACLE_NOT_REGISTERED, /* another node was registered last */
    CS_OBSTACLE_MIRROR,         /* its other array did not take over, or too late */
    CS_OBSTACLE_STORAGE_CUT,    /* a cut link separates the node from its disks */
    CS_OBSTACLE_SHARED_STORAGE, /* all nodes use the disk or storage that failed */
    CS_OBSTACLE_SHARED_NETWORK,
    CS_OBSTACLE_DATASTORE, /* of the virtual machines */
    CS_OBSTACLE_NO_HOST,   /* for a virtual machine */
    CS_OBSTACLE_DATABASE_DAMAGED,
    CS_OBSTACLE_BROKEN_START, /* of Management Server Failover, as the next six */
    CS_OBSTACLE_STALE_NODE,
    CS_OBSTACLE_FAILOVER_OFF,
    CS_OBSTACLE_NODE_WAITS, /* for its partner, although its data is up to date */
    CS_OBSTACLE_NODE_STOPPED,
    CS_OBSTACLE_NO_PARTNER,       /* it is down, or has no link */
    CS_OBSTACLE_NODE_ADDRESS,     /* used instead of the virtual name */
    CS_OBSTACLE_NOT_SYNCHRONIZED, /* of availability groups, as the next six */
    CS_OBSTACLE_MANUAL_FAILOVER,
    CS_OBSTACLE_INSTANCE_DOWN,
    CS_OBSTACLE_MISSING_LOGIN,
    CS_OBSTACLE_BESIDE_LISTENER,
    CS_OBSTACLE_LOGIN_TIMEOUT,
    CS_OBSTACLE_REQUIRED_SECONDARY,
    CS_OBSTACLE_LOG_FULL,
    CS_OBSTACLE_RECOVERY_PENDING,
    CS_OBSTACLE_OTHER_FAULT, /* a second failure, of something that the service needs */
    CS_OBSTACLE_UNSEEN_HANG,
    CS_OBSTACLE_UNMONITORED, /* the cluster does not look after what failed */
    CS_OBSTACLE_NODE_PAUSED,
    CS_OBSTACLE_NO_OTHER_NODE,
    CS_OBSTACLE_NO_AUTO_START, /* the role has Priority 0 */
    CS_OBSTACLE_NO_ADDRESS,    /* its new owner is in another subnet than its addresses */
    CS_OBSTACLE_FAILOVER_LIMIT,
    CS_OBSTACLE_RESTART_ACTION, /* the resource is set not to cause a failover */
    CS_OBSTACLE_START_FAILED,   /* for a reason that none of the others gives */
    CS_OBSTACLE_DISK_CHECK,     /* chkdsk ran before the disk came online */
    CS_OBSTACLE_NO_STANDBY,     /* no failover recording server took over */
    CS_OBSTACLE_CACHED_ADDRESS,
    CS_OBSTACLE_RETRY_WAIT, /* the outage ended with the cluster's periodic retry */
    CS_OBSTACLE_KINDS
};

struct cs_obstacle {
    enum cs_obstacle_kind kind;
    const char *name;               /* for programs: "failover-limit" */
    const char *subject;            /* id of the role, node, account, disk … */
    const char *text;               /* whole sentences, with their full stops */
    const struct cs_record *record; /* the evidence; it may be earlier than the outage */
};

struct cs_obstacles {
    struct cs_obstacle list[CS_OBSTACLE_KINDS]; /* the first of each kind */
    size_t count;
};

/* What kept the service from returning, or from returning as fast as after an ordinary restart or
 * failover; none for such an outage. Reads the whole trace: call it for the outages that are shown.
 * The arena is the story's. */
const struct cs_obstacles *cs_obstacles_find(const struct cs_story *story,
                                             const struct cs_served *served,
                                             const struct cs_outage *outage);

/* ---- Phases ---- */

/* A piece of an outage: what took this time, and the numbers that it rests on. */
struct cs_phase {
    cs_time from, to;
    const char *label;       /* "detection", "regroup" … */
    const char *name;        /* the same for programs: English, and as in version 1.0 */
    const char *text;        /* what happened in it */
    const char *until;       /* what it waited for, alone: "until N1 is started"; NULL */
    const char *basis;       /* numbers and sources; "" when the trace gives none */
    const char *brief;       /* the same without the sources */
    bool parallel;           /* beside the critical path: not part of the sum */
    bool is_plain;           /* it says until when, and not what was missing */
    bool is_chosen;          /* its length is the scenario's: somebody did something then */
    const char *came_online; /* the resource whose coming online it tells of; NULL */
    const struct cs_record *ended_by;
};

struct cs_phases {
    struct cs_phase *list;
    size_t count;
};

/* The critical path of an outage, in pieces that add up to it exactly, then what went on beside. Of
 * one that lasts, what was missing. */
struct cs_phases *cs_phases_find(const struct cs_story *story, const struct cs_served *served,
                                 const struct cs_outage *outage);

/* The last thing that was said to be missing for a client not after `at` in an outage of it; the
 * reason may change while it is out. NULL when nothing was said, and for all else. */
const struct cs_record *cs_outage_reason(const struct cs_story *story,
                                         const struct cs_served *served, cs_time at);

/* What a served thing's outage is of: the role, also for its services; NULL for all else. */
const char *cs_served_role(const struct cs_served *served);

/* True when the role (of the service) changed its owner during the outage. */
bool cs_outage_moved(const struct cs_story *story, const struct cs_served *served,
                     const struct cs_outage *outage);

/* ---- Notices ---- */

enum cs_notice_kind {
    /* What was lost for good, what programs' own logs said while somebody went without, which roles
     * the cluster gave up, and when two Management Servers ran at once. */
    CS_NOTICE_TO_KNOW,
    /* Something that was to be done and was not, as the scenario allows: whatever else held, the
     * run did not do what it was for. */
    CS_NOTICE_UNDONE,
    /* Something was done that Windows has no command for: nobody can repeat the run as it is. */
    CS_NOTICE_NO_COMMAND,
    /* Of cs_caveats_find: an auxiliary resource failed; a service was partly lost; a service
     * continued only because of an assumption. */
    CS_NOTICE_AUXILIARY,
    CS_NOTICE_PARTIAL,
    CS_NOTICE_ASSUMED,
    /* Of cs_risks_find. */
    CS_NOTICE_RISK
};

/* Something that a reader must know of, and that no table of outages tells him. */
struct cs_notice {
    enum cs_notice_kind kind;
    const char *text;
    const char *brief; /* the same in one sentence, for a first screen; NULL: not worth its room */
    uint64_t seq;      /* the record that tells of it; 0: none alone does */
    const char *subject; /* of a caveat or risk: the id of (the first of) what it is about */
};

struct cs_notices {
    struct cs_notice *list;
    size_t count;
};

/* The texts of a kind, one after the other as sentences; NULL when there are none. */
const char *cs_notices_text(const struct cs_story *story, const struct cs_notices *notices,
                            enum cs_notice_kind kind);

/* Those of the first three kinds, kind by kind in this order. */
struct cs_notices *cs_notices_find(const struct cs_story *story, const struct cs_outages *outages);

/* What "not affected" and the table of outages must not be read without. Each has a `brief`, and
 * their number does not grow with the design. */
struct cs_notices *cs_caveats_find(const struct cs_story *story, const struct cs_outages *outages);

/* What is still at risk when the run ends: failures that disable the next restart or failover, lost
 * redundancy, tokens that are about to expire. The gravest comes first. Each has a `brief`, and
 * what is alike is one notice. */
struct cs_notices *cs_risks_find(const struct cs_story *story, const struct cs_outages *outages);

/* ---- Assumptions ---- */

/* Assumed numbers with the same name, value and source are one line. */
struct cs_assumption {
    const struct cs_record *set; /* the first of them: of the kind SET, or a STEP */
    const char **subjects;
    size_t n_subjects;
};

struct cs_assumptions {
    struct cs_assumption *list;
    size_t count;
    size_t unused; /* assumed numbers that took no part in the run */
};

/* The assumed properties that took part in the run, then the steps of what people did: how long
 * those take is assumed, too. */
struct cs_assumptions *cs_assumptions_find(const struct cs_story *story);

/* The property, or "step". */
const char *cs_assumption_name(const struct cs_story *story, const struct cs_assumption *line);

/* Its value and source: "triangular(1m, 90s, 3m), depends on the hardware". */
void cs_assumption_text(const struct cs_story *story, const struct cs_assumption *line,
                        struct cs_text *out);

#endif
