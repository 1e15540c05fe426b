/* oracle/rules/consistency.c: what a trace tells fits together: what changes, changes from what it
 * was; what docs/trace.md says is told at one instant is told at one instant; budgets are counted.
 */
#include "oracle/observed/infrastructure.h"
#include "oracle/rules/rule.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Further away than this, nobody looks for what belongs to a record: of a trace that tells so much
 * at one instant these rules say neither yes nor no. */
enum { REACH = 20000 };
enum answer { NO, YES, UNSEEN };

/* ---- what changes, changes from what it was ---- */

enum { CHANGES = 4 };

struct last_told {
    struct cs_cells told[CHANGES][CS_OW_TYPES]; /* the last `to` of each subject */
};

static int change_of(enum cs_kind kind)
{
    return kind == CS_KIND_STATE ? 0 : kind == CS_KIND_WORK ? 1 : kind == CS_KIND_VOTE ? 2 : 3;
}

static const char *or_none(const char *text)
{
    return text == NULL ? "none" : text;
}

static void see_continuity(struct cs_case *of, const struct cs_record *record)
{
    struct last_told *memory = of->memory;
    struct cs_ow_ref who = of->world->subject;
    if (who.index < 0) {
        return;
    }
    struct cell {
        const char *to;
        bool told;
    } *cell = cs_case_cell(of, &memory->told[change_of(record->kind)][who.type], who.index,
                           sizeof *cell);
    const char *from = or_none(record->from), *to = or_none(record->to);
    bool first = cs_same_text(record->what, "initially");
    if (first) {
        *cell = (struct cell){to, true};
        return;
    }
    if (cell->told && !cs_same_text(cell->to, from)) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s is recorded as changing from %s to %s at %s, but it was %s",
                       record->subject, from, to, cs_case_clock(of, record->t_us), cell->to);
    } else if (cs_same_text(from, to) && record->kind != CS_KIND_RESERVE) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s is recorded as becoming %s at %s, but it already was", record->subject,
                       to, cs_case_clock(of, record->t_us));
    } else {
        cs_case_kept(of, record->seq);
    }
    *cell = (struct cell){to, true};
}

/* ---- what is told together ---- */

enum field { NOWHERE, SUBJECT, OBJECT, FROM, WHAT };

/* A record that is told demands another one about the same thing, told within a time of it. */
struct pair {
    enum cs_kind kind;
    const char *type; /* of its subject; NULL: any */
    const char *word; /* its `to`, or its `what` where it has no `to`; NULL: any */
    int64_t number;   /* its value; 0: any */
    enum field about; /* which of its fields names the thing */
    enum cs_kind demand;
    enum field named;     /* the field of the other one that names the thing */
    const char *words[4]; /* any of these is the other one's `to`, or its `what`; none: any */
    int64_t value;        /* 0: any */
    cs_time within;
    const char *missing; /* "its Online entry point was not called" */
};

static const char *field_of(const struct cs_record *record, enum field field)
{
    switch (field) {
    case SUBJECT:
        return record->subject;
    case OBJECT:
        return record->object;
    case FROM:
        return record->from;
    case WHAT:
        return record->what;
    case NOWHERE:
        break;
    }
    return NULL;
}

/* What a record says in one word: what came of it, or how. */
static const char *word_of(const struct cs_record *record)
{
    return record->to != NULL && record->kind != CS_KIND_ACTION ? record->to : record->what;
}

static bool begins(const char *text, const char *start)
{
    while (*start != '\0' && *text == *start) {
        text++;
        start++;
    }
    return *start == '\0';
}

/* The same thing: a node's service, host and status have the node's name. */
static bool same_thing(const char *one, const char *other)
{
    if (one == NULL || other == NULL) {
        return false;
    }
    const char *a = strchr(one, '/'), *b = strchr(other, '/');
    return cs_same_text(a == NULL ? one : a, b == NULL ? other : b);
}

static bool demands(const struct pair *pair, const struct cs_record *record)
{
    return pair->kind == record->kind &&
           (pair->type == NULL || begins(record->subject, pair->type)) &&
           (pair->word == NULL || cs_same_text(word_of(record), pair->word)) &&
           (pair->number == 0 || (record->has_value && record->value == pair->number));
}

/* Whether it is the action's object that a fault or repair is told of; of a component it is one of
 * its copies, and of a database or an availability group the instance that has it. */
static bool is_done_to(const struct cs_record *deed, const struct cs_record *action)
{
    bool is_of_instance = begins(deed->subject, "engine/") && deed->object != NULL;
    if (same_thing(is_of_instance ? deed->object : deed->subject, action->object) ||
        (begins(deed->subject, "service/") && begins(action->object, "cluster/"))) {
        return true;
    }
    const char *copy = strchr(deed->subject, '/');
    const char *component = action->object == NULL ? NULL : strchr(action->object, '/');
    if (copy == NULL || component == NULL || strncmp(action->object, "component/", 10) != 0) {
        return false;
    }
    size_t length = strlen(component);
    return strncmp(copy, component, length) == 0 && strncmp(copy + length, " on ", 4) == 0;
}

static bool answers(const struct pair *pair, const struct cs_record *asked,
                    const struct cs_record *record)
{
    if (record->kind != pair->demand || (pair->value != 0 && record->value != pair->value)) {
        return false;
    }
    bool right = pair->words[0] == NULL;
    for (size_t i = 0; i < CS_LEN(pair->words) && pair->words[i] != NULL; i++) {
        right |= cs_same_text(word_of(record), pair->words[i]);
    }
    bool named = pair->named == NOWHERE ||
                 same_thing(field_of(asked, pair->about), field_of(record, pair->named));
    return right && named && (pair->demand != CS_KIND_ACTION || is_done_to(asked, record));
}

/* Looks for the other record before and after. */
static enum answer is_answered(const struct cs_observed *world, const struct pair *pair,
                               const struct cs_record *record)
{
    const struct cs_record *first = world->trace->records;
    const struct cs_record *end = first + world->trace->count;
    cs_time from = record->t_us - pair->within, to = record->t_us + pair->within;
    int reach = 0;
    for (const struct cs_record *at = record; at >= first && at->t_us >= from; at--) {
        if (answers(pair, record, at)) {
            return YES;
        }
        if (++reach == REACH) {
            return UNSEEN;
        }
    }
    for (const struct cs_record *at = record + 1; at < end && at->t_us <= to; at++) {
        if (answers(pair, record, at)) {
            return YES;
        }
        if (++reach == REACH) {
            return UNSEEN;
        }
    }
    return NO;
}

static void see_pairs(struct cs_case *of, const struct cs_record *record, const struct pair *pairs,
                      size_t count)
{
    if (record->t_us <= 0) {
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (!demands(&pairs[i], record) || !of->world->told[pairs[i].demand]) {
            continue;
        }
        enum answer answer = is_answered(of->world, &pairs[i], record);
        if (answer == YES) {
            cs_case_kept(of, record->seq);
        } else if (answer == UNSEEN) {
            cs_case_unseen(of, record->seq);
        } else {
            const char *word = word_of(record);
            cs_case_broken(of, record->seq, record->t_us, "%s of %s (%s) is recorded at %s, but %s",
                           cs_kind_info(record->kind)->wire, record->subject,
                           word == NULL ? "-" : word, cs_case_clock(of, record->t_us),
                           pairs[i].missing);
        }
    }
}

#define STATE_OF(type, to) CS_KIND_STATE, type, to, 0, SUBJECT
#define CALL_OF(what)      CS_KIND_CALL, "resource/", what, 0, SUBJECT

#define CALLED(what)       CS_KIND_CALL, SUBJECT, {what}, 0, 0
#define BECOMES(...)       CS_KIND_STATE, SUBJECT, {__VA_ARGS__}, 0, 0

static const struct pair calls[] = {
    {STATE_OF("resource/", "OnlinePending"), CALLED("Online"), "Online is not called at that time"},
    {STATE_OF("resource/", "OfflinePending"), CALLED("Offline"),
     "Offline is not called at that time"},
    {STATE_OF("resource/", "Failed"), CALLED("Terminate"), "Terminate is not called at that time"},
    {CALL_OF("Online"), BECOMES("OnlinePending"),
     "the resource does not become OnlinePending at that time"},
    {CALL_OF("Offline"), BECOMES("OfflinePending"),
     "the resource does not become OfflinePending at that time"},
    {CALL_OF("Terminate"), BECOMES("Failed", "Offline"),
     "the resource becomes neither Failed nor Offline"},
};

/* Whether the node may be asked: it owns the role, or did until now. */
static bool may_be_asked(const struct cs_observed *world, int resource, int node)
{
    int index = world->resources[resource].group;
    if (index < 0) {
        return true;
    }
    const struct cs_ow_group *group = &world->groups[index];
    return node == group->owner || node == group->owner_before || group->owner < 0;
}

static void see_calls(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    bool call = record->kind == CS_KIND_CALL && record->t_us > 0;
    if (call && world->subject.type == CS_OW_RESOURCE && world->object.type == CS_OW_NODE &&
        world->subject.index >= 0 && world->object.index >= 0 &&
        !may_be_asked(world, world->subject.index, world->object.index)) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s of %s is called on %s at %s, but that node does not own its role",
                       or_none(record->what), record->subject,
                       cs_told_node_name(world, world->object.index),
                       cs_case_clock(of, record->t_us));
        return;
    }
    see_pairs(of, record, calls, CS_LEN(calls));
}

#define HEARTBEATS CS_KIND_DETECT, "node/", "heartbeat", 0, FROM
#define MISSED     CS_KIND_DETECT, FROM, {"heartbeat"}, 0, 0

static const struct pair routes[] = {
    {STATE_OF("route/", "Down"), MISSED, "no missed heartbeats are detected on it at that time"},
    {HEARTBEATS, BECOMES("Down"), "the route does not go down at that time"},
};

static void see_routes(struct cs_case *of, const struct cs_record *record)
{
    see_pairs(of, record, routes, CS_LEN(routes));
}

#define DONE(kind)           CS_KIND_##kind, NULL, NULL, 0, WHAT
#define BY_ACTION            CS_KIND_ACTION, WHAT, {NULL}, 0, 0
#define FAULT_OF(type, what) CS_KIND_FAULT, type, what, 0, SUBJECT

static const struct pair deeds[] = {
    {DONE(FAULT), BY_ACTION, "no action causes it at that time"},
    {DONE(REPAIR), BY_ACTION, "no action causes it at that time"},
    {FAULT_OF("host/", "PowerLoss"), BECOMES("Off"), "the host is not Off at that time"},
    {FAULT_OF("computer/", "PowerLoss"), BECOMES("Off"), "the computer is not Off at that time"},
    {FAULT_OF("host/", "Crash"), BECOMES("Dumping", "Frozen", "Off", "ShuttingDown"),
     "the host continues to run"},
    {FAULT_OF("computer/", "Crash"), BECOMES("Booting", "Off", "ShuttingDown"),
     "the computer continues to run"},
    {FAULT_OF("account/", "ExpirePassword"), BECOMES("Expired"),
     "the password is not Expired at that time"},
};

/* What happens without an action: a start fails by chance (StartFails), the check before a disk
 * comes online repairs its volume, and a restart ends a fault that was to last until then. */
static bool is_by_itself(const struct cs_observed *world, const struct cs_record *record)
{
    for (const struct cs_record *at = record;
         cs_told_ends_by_restart(record) && at-- > world->trace->records;) {
        if (at->kind == CS_KIND_FAULT && at->to != NULL && cs_same_text(at->what, record->to) &&
            cs_same_text(at->subject, record->subject)) {
            return true;
        }
    }
    const struct cs_record *cause = cs_trace_find(world->trace, record->cause);
    struct cs_ow_ref by = cause == NULL ? (struct cs_ow_ref){CS_OW_OTHER, -1}
                                        : cs_told_find(world, cause->subject);
    int who = world->subject.index;
    if (by.type != CS_OW_RESOURCE || by.index < 0 || who < 0) {
        return false;
    }
    if (record->kind == CS_KIND_FAULT) {
        return world->subject.type == CS_OW_RESOURCE && by.index == who &&
               cause->kind == CS_KIND_CALL && cs_same_text(cause->what, "Online") &&
               cs_told_prop(world, &world->resources[who].props, CS_OWP_StartFails) > 0;
    }
    return world->subject.type == CS_OW_DISK && world->disks[who].resource == by.index &&
           cs_same_text(record->what, "RepairVolume") && cause->kind == CS_KIND_STATE &&
           cs_same_text(cause->to, "Online");
}

/* Whether a fault of this name stops a host, a Cluster service or a process. */
static bool stops_it(const char *what)
{
    static const char *const names[] = {"Freeze", "KillClusterService", "HangClusterService",
                                        "KillService", "HangService"};
    bool is = false;
    for (size_t i = 0; i < CS_LEN(names); i++) {
        is |= cs_same_text(what, names[i]);
    }
    return is;
}

/* Whether it runs, and has done so since before the record `seq`; 0: whether it runs. */
static bool still_runs(const struct cs_observed *world, struct cs_ow_ref who, uint64_t seq)
{
    bool host = who.type == CS_OW_HOST, service = who.type == CS_OW_SERVICE;
    const struct cs_ow_node *node = host || service ? &world->nodes[who.index] : NULL;
    const struct cs_ow_resource *resource =
        who.type == CS_OW_RESOURCE ? &world->resources[who.index] : NULL;
    return host       ? node->host == CS_OWS_RUNNING && (seq == 0 || node->host_seq < seq)
           : service  ? node->service == CS_OWS_RUNNING && node->host == CS_OWS_RUNNING &&
                          (seq == 0 || node->service_seq < seq)
           : resource ? resource->works_on != 0 && (seq == 0 || resource->work_seq < seq)
                      : false;
}

/* Whether the records of this instant say what came of a fault or repair that somebody made: these
 * have names of one word, and cmdlets have a hyphen. */
static enum answer is_done(const struct cs_observed *world, const struct cs_record *action)
{
    const struct cs_record *end = world->trace->records + world->trace->count;
    int reach = 0;
    for (const struct cs_record *at = action + 1; at < end && at->t_us == action->t_us; at++) {
        bool told = at->kind == CS_KIND_FAULT || at->kind == CS_KIND_REPAIR ||
                    at->kind == CS_KIND_NO_EFFECT;
        if (told && (cs_same_text(at->what, action->what) ||
                     cs_same_text(at->subject, action->subject))) {
            return YES;
        }
        if (at->kind == CS_KIND_NOTE && cs_same_text(at->to, action->what) &&
            cs_same_text(at->rule, "F4")) {
            return YES; /* of a part that is down for want of its supply */
        }
        if (++reach == REACH) {
            return UNSEEN;
        }
    }
    return NO;
}

static void see_deed(struct cs_case *of, const struct cs_record *action)
{
    if (action->what == NULL || strchr(action->what, '-') != NULL) {
        return;
    }
    enum answer answer = is_done(of->world, action);
    if (answer == YES) {
        cs_case_kept(of, action->seq);
    } else if (answer == UNSEEN) {
        cs_case_unseen(of, action->seq);
    } else {
        cs_case_broken(of, action->seq, action->t_us,
                       "%s (%s) takes place at %s, but no fault, repair or reason is recorded",
                       action->subject, action->what, cs_case_clock(of, action->t_us));
    }
}

static void see_deeds(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_ACTION) {
        see_deed(of, record);
        return;
    }
    if (is_by_itself(world, record)) {
        cs_case_kept(of, record->seq);
        return;
    }
    /* the first two ask for an action; SAFE-CONSEQUENCE asks for the reason of a consequence */
    size_t first = world->infrastructure != NULL && cs_told_is_consequence(record) ? 2 : 0;
    see_pairs(of, record, deeds + first, CS_LEN(deeds) - first);
    if (still_runs(world, world->subject, 0) && stops_it(record->what)) {
        cs_duty_open(of, (struct cs_duty){.who = world->subject.index,
                                          .whom = (int)world->subject.type,
                                          .since = record->t_us,
                                          .seq = record->seq,
                                          .due = record->t_us});
    }
}

static void due_deeds(struct cs_case *of, const struct cs_duty *duty)
{
    struct cs_ow_ref who = {(enum cs_ow_type)duty->whom, duty->who};
    if (still_runs(of->world, who, duty->seq)) {
        const struct cs_record *fault = cs_trace_find(of->world->trace, duty->seq);
        cs_case_broken(of, duty->seq, duty->due,
                       "fault of %s (%s) is recorded at %s, but nothing stops running",
                       fault->subject, fault->what, cs_case_clock(of, duty->since));
    }
}

/* ---- Windows events ---- */

#define EVENT(id) CS_KIND_EVENT, NULL, NULL, id, OBJECT
#define IS(state) CS_KIND_STATE, SUBJECT, {state}, 0, CS_SECOND

static const struct pair events[] = {
    {EVENT(1069), IS("Failed"), "the resource does not fail within 1 s"},
    {EVENT(1066), IS("OnlinePending"), "the disk does not come online at that time"},
    {EVENT(1077), IS("Failed"), "the address does not fail within 1 s"},
    {EVENT(1034), IS("Failed"), "the disk does not fail within 1 s"},
    {EVENT(1037), IS("Failed"), "the disk does not fail within 1 s"},
    {EVENT(1041), IS("Failed"), "the service does not fail within 1 s"},
    {EVENT(1042), IS("Failed"), "the service does not fail within 1 s"},
    {EVENT(1049), IS("Failed"), "the address does not fail within 1 s"},
    {EVENT(1126), IS("Unreachable"), "the interface is not Unreachable within 1 s"},
    {EVENT(1127), IS("Failed"), "the interface does not fail within 1 s"},
    {EVENT(1125), IS("Up"), "the interface is not Up within 1 s"},
    {EVENT(1128), IS("Up"), "the network is not Up within 1 s"},
    {EVENT(1129), IS("Partitioned"), "the network is not Partitioned within 1 s"},
    {EVENT(1130), IS("Down"), "the network is not Down within 1 s"},
    {EVENT(1677), IS("Failed"), "the drain does not fail within 1 s"},
    {EVENT(1672), IS("Quarantined"), "the node is not Quarantined within 1 s"},
    {EVENT(1062), IS("Running"), "the Cluster service is not Running within 1 s"},
    {EVENT(1063), IS("Stopped"), "the Cluster service is not Stopped within 1 s"},
    {EVENT(1177),
     CS_KIND_QUORUM,
     NOWHERE,
     {"lost"},
     0,
     CS_SECOND,
     "no view loses quorum within 1 s"},
    {EVENT(1135), CS_KIND_VIEW, NOWHERE, {NULL}, 0, CS_SECOND, "no view changes within 1 s"},
    {EVENT(1153),
     CS_KIND_COUNT,
     SUBJECT,
     {"allowed"},
     0,
     CS_SECOND,
     "no failover of the role is counted within 1 s"},
    {EVENT(1254),
     CS_KIND_COUNT,
     SUBJECT,
     {"refused"},
     0,
     CS_SECOND,
     "no failover of the role is refused within 1 s"},
};

static void see_events(struct cs_case *of, const struct cs_record *record)
{
    see_pairs(of, record, events, CS_LEN(events));
}

#define LOGGED(id) CS_KIND_EVENT, OBJECT, {NULL}, id, CS_SECOND

static const struct pair logged[] = {
    {STATE_OF("resource/", "Failed"), LOGGED(1069), "event 1069 is not logged within 1 s"},
    {STATE_OF("interface/", "Unreachable"), LOGGED(1126), "event 1126 is not logged within 1 s"},
    {STATE_OF("interface/", "Failed"), LOGGED(1127), "event 1127 is not logged within 1 s"},
    {STATE_OF("network/", "Partitioned"), LOGGED(1129), "event 1129 is not logged within 1 s"},
    {STATE_OF("network/", "Down"), LOGGED(1130), "event 1130 is not logged within 1 s"},
    {STATE_OF("status/", "Quarantined"), LOGGED(1672), "event 1672 is not logged within 1 s"},
    {STATE_OF("drain/", "Failed"), LOGGED(1677), "event 1677 is not logged within 1 s"},
    {CS_KIND_COUNT, "group/", "refused", 0, SUBJECT, LOGGED(1254),
     "event 1254 is not logged within 1 s"},
};

static void see_logged(struct cs_case *of, const struct cs_record *record)
{
    see_pairs(of, record, logged, CS_LEN(logged));
}

/* ---- budgets ---- */

/* The most that QuarantineThreshold may be: it is counted no further. */
enum { DEPARTURES = 16 };

struct budgets {
    struct cs_cells used[CS_OW_TYPES]; /* struct used */
    struct cs_cells departures;        /* struct departures, of nodes */
};

/* What was used of a budget of restarts or failovers. */
struct used {
    int64_t number; /* the last one that was allowed */
    cs_time began;  /* when the first one of the period was counted */
};

struct departures {
    cs_time at[DEPARTURES]; /* when the last of them were counted */
    int count;
    int count_then; /* ... and how many when the node's quarantine ended */
};

/* The limit that holds for what is counted; -1 when nothing is known of it. */
static int64_t limit_of(const struct cs_observed *world, const struct cs_record *record)
{
    int index = world->subject.index;
    if (world->subject.type == CS_OW_RESOURCE && cs_same_text(record->what, "RestartThreshold")) {
        return cs_told_prop(world, &world->resources[index].props, CS_OWP_RestartThreshold);
    }
    if (world->subject.type == CS_OW_GROUP && cs_same_text(record->what, "FailoverThreshold")) {
        return cs_told_threshold(world, index);
    }
    if (world->subject.type == CS_OW_NODE && cs_same_text(record->what, "QuarantineThreshold")) {
        return cs_told_prop(world, &world->cluster, CS_OWP_QuarantineThreshold);
    }
    return -1;
}

/* Where a departure of the owner counts as a failover (facts 6.4.g), it counts beyond the limit as
 * well: it is no failover that could be refused. */
static enum answer is_departure(const struct cs_observed *world, const struct cs_record *record)
{
    const struct cs_record *end = world->trace->records + world->trace->count;
    int reach = 0;
    for (const struct cs_record *at = record; at < end && at->t_us == record->t_us; at++) {
        if (at->kind == CS_KIND_OWNER && cs_same_text(at->what, "NodeDown") &&
            same_thing(at->subject, record->subject)) {
            return YES;
        }
        if (++reach == REACH) {
            return UNSEEN;
        }
    }
    return NO;
}

/* How many of a node's departures, from number `first` on, are less than an hour old. */
static int64_t departures_since(const struct departures *departures, int first, cs_time now)
{
    int64_t recent = 0;
    for (int i = departures->count - 1; i >= first && i >= departures->count - DEPARTURES; i--) {
        recent += now - departures->at[i % DEPARTURES] <= CS_HOUR;
    }
    return recent;
}

/* Departures are counted within the hour before each of them (facts 2.4.b): the number sinks when
 * old ones are over, and is above a threshold that was lowered. Whether the end of a quarantine
 * forgets those before it is not documented. */
static const char *departure_wrong(const struct cs_observed *world, struct departures *departures,
                                   const struct cs_record *record, int64_t limit)
{
    departures->at[departures->count++ % DEPARTURES] = record->t_us;
    bool known = record->value == departures_since(departures, 0, record->t_us) ||
                 record->value ==
                     departures_since(departures, departures->count_then, record->t_us);
    if (!known) {
        return "is not the number of times the node left in the last hour";
    }
    bool allowed = cs_same_text(record->to, "allowed");
    bool full = cs_told_quarantine_full(world, world->subject.index); /* it is spared (2.4.e) */
    return allowed == (record->value < limit || full) ? NULL
           : allowed                          ? "was allowed although the limit had been reached"
                     : "was refused although the limit had not been reached";
}

/* Whether the period of a budget is over, that began with the first of it (facts 5.4.a, 6.4.a). */
static bool is_over(const struct cs_observed *world, cs_time began)
{
    int index = world->subject.index;
    cs_time period =
        world->subject.type == CS_OW_RESOURCE
            ? cs_told_prop(world, &world->resources[index].props, CS_OWP_RestartPeriod) * CS_MS
            : cs_told_prop(world, &world->groups[index].props, CS_OWP_FailoverPeriod) * CS_HOUR;
    return world->now - began >= period;
}

static const char beyond_limit[] = "was allowed although the limit had been reached";

/* What is used up one by one until its period is over. */
static const char *use_wrong(const struct cs_observed *world, const struct cs_record *record,
                             int64_t limit, const struct used *used)
{
    bool allowed = cs_same_text(record->to, "allowed");
    if (allowed &&
        (record->value < 1 || (record->value > limit && is_departure(world, record) == NO))) {
        return beyond_limit;
    }
    if (allowed && record->value == 1 && used->number > 0 && !is_over(world, used->began)) {
        return "starts a new period although the previous one is not over";
    }
    if (allowed && record->value != 1 && record->value != used->number + 1) {
        return "does not follow the previous number";
    }
    if (!allowed && record->value < limit) {
        return "was refused although the limit had not been reached";
    }
    return !allowed && record->value > limit && record->value > used->number
               ? "is more than was ever used"
               : NULL;
}

/* A role that comes to a node has its resources' restarts there once more (facts 5.4.c). */
static void forget_restarts(struct cs_case *of, const struct cs_ow_group *group)
{
    struct budgets *memory = of->memory;
    for (int i = 0; i < group->resource_count; i++) {
        struct used *used = cs_case_cell(of, &memory->used[CS_OW_RESOURCE], group->resources[i],
                                         sizeof *used);
        *used = (struct used){0};
    }
}

static void see_count(struct cs_case *of, const struct cs_record *record)
{
    struct budgets *memory = of->memory;
    const struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_STATE) {
        if (world->subject.type == CS_OW_STATUS && world->subject.index >= 0 &&
            cs_same_text(record->from, "Quarantined")) {
            struct departures *departures = cs_case_cell(of, &memory->departures,
                                                         world->subject.index, sizeof *departures);
            departures->count_then = departures->count;
        }
        return;
    }
    if (record->kind == CS_KIND_OWNER) {
        if (world->subject.type == CS_OW_GROUP && world->subject.index >= 0) {
            forget_restarts(of, &world->groups[world->subject.index]);
        }
        return;
    }
    int64_t limit = limit_of(world, record);
    if (limit < 0 || world->subject.index < 0) {
        return;
    }
    struct used *used = cs_case_cell(of, &memory->used[world->subject.type], world->subject.index,
                                     sizeof *used);
    const char *wrong = NULL;
    if (record->from != NULL && strtoll(record->from, NULL, 10) != limit) {
        wrong = "is not the configured limit";
    } else if (world->subject.type == CS_OW_NODE) {
        struct departures *departures = cs_case_cell(
            of, &memory->departures, world->subject.index, sizeof *departures);
        wrong = departure_wrong(world, departures, record, limit);
    } else {
        wrong = use_wrong(world, record, limit, used);
    }
    if (wrong != NULL) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s of %s is counted as %" PRId64 " of %s at %s, which %s (limit %" PRId64
                       ", before %" PRId64 ")",
                       record->what, record->subject, record->value,
                       record->from == NULL ? "-" : record->from, cs_case_clock(of, record->t_us),
                       wrong, limit, used->number);
    } else {
        cs_case_kept(of, record->seq);
    }
    if (cs_same_text(record->to, "allowed")) {
        *used = (struct used){record->value, record->value == 1 ? record->t_us : used->began};
    }
}

const struct cs_rule_code cs_rules_consistency[] = {
    {{"SAFE-CONTINUITY", "Each change starts from the previous state",
      "docs/trace.md, Subjects, Kinds of record",
      "a state, vote or reservation changes, or something starts or stops working",
      "the old value is the one recorded last, and the new value differs from it",
      "a change from another value, or to the same one"},
     .kinds = CS_SEES(STATE) | CS_SEES(WORK) | CS_SEES(VOTE) | CS_SEES(RESERVE),
     .memory = sizeof(struct last_told),
     .see = see_continuity},
    {{"SAFE-CALLS", "A resource's state follows the calls to its entry points",
      "facts 5.3.d, 5.3.f, 5.1 (RHS calls a resource's entry points), "
      "W32:implementing-isalive, W32:failover; docs/specification/trace-records.md (call)",
      "a resource becomes OnlinePending, OfflinePending or Failed, or an entry point is called",
      "Online is called with OnlinePending, Offline with OfflinePending, Terminate with Failed or "
      "Offline, and none of them at other times; the call is made on the current or previous owner "
      "of the role",
      "a state without its call, a call without its state, or a call on another node"},
     .kinds = CS_SEES(STATE) | CS_SEES(CALL),
     .see = see_calls},
    {{"SAFE-ROUTES", "A route goes down when its heartbeats are missed",
      "facts 1.1.a, 1.2.a; docs/specification/trace-records.md (detect, heartbeat)",
      "a route goes Down, or missed heartbeats are detected on it",
      "both happen at the same instant", "one happens without the other"},
     .kinds = CS_SEES(STATE) | CS_SEES(DETECT),
     .see = see_routes},
    {{"SAFE-DEEDS", "Each fault and repair has an action as its cause, and takes effect",
      "docs/specification/trace-records.md (fault and repair follow the action that did it); "
      "facts 2.1",
      "something fails or is repaired, or an action asks for it",
      "an action causes it at the same instant, or a start fails by chance (StartFails), or chkdsk "
      "repairs a volume as its disk comes online. A host or computer that loses power is Off; a "
      "host or Cluster service that crashes, freezes or hangs stops running; a process that ends "
      "or hangs stops working. An action without effect has a reason",
      "a fault or repair without an action, on a different target, or without effect; an action "
      "without a result"},
     .kinds = CS_SEES(FAULT) | CS_SEES(REPAIR) | CS_SEES(ACTION),
     .see = see_deeds,
     .due = due_deeds},
    {{"SAFE-EVENTS", "A logged event matches what happened",
      "facts 9 (table of events), EVT; the limit of 1 s is assumed", "a Windows event is logged",
      "what it reports happens to the named object within 1 s",
      "an event about a failure, state or refusal that did not occur"},
     .kinds = CS_SEES(EVENT),
     .see = see_events},
    {{"SAFE-LOGGED", "Failures are logged",
      "facts 9 (table of events), 5.4 (1069), EVT; the limit of 1 s is assumed",
      "a resource, interface, network or drain fails, a node is quarantined, or a failover is "
      "refused, in a trace that contains events",
      "the documented event is logged within 1 s", "the event is missing"},
     .kinds = CS_SEES(STATE) | CS_SEES(COUNT),
     .see = see_logged},
    {{"SAFE-COUNT", "Restarts, failovers and node departures are counted correctly",
      "facts 2.4.b, 5.4.a, 6.4.a, N17, N25, N30; docs/specification/trace-records.md (count)",
      "a restart, a failover or a node that leaves is counted",
      "the limit is the configured one. Each allowed restart or failover adds one; the count "
      "starts again when the period is over, and for restarts when the role moves. Up to the limit "
      "all are allowed, then refused; only a move because the owner left may exceed it where such "
      "moves count. For nodes, the departures of the last hour count",
      "a wrong limit, a skipped or repeated number, or one that is wrongly allowed or refused"},
     .kinds = CS_SEES(COUNT) | CS_SEES(STATE) | CS_SEES(OWNER),
     .memory = sizeof(struct budgets),
     .wakes = CS_OF(STATUS),
     .see = see_count},
};
const size_t cs_rules_consistency_count = CS_LEN(cs_rules_consistency);
