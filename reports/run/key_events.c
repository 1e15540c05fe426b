/* The story of a run to its end: faults, failovers, limits, what people did, and the return of the
 * services. What is alike shares a step, so that the story does not grow with the run. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/brief.h"
#include "language/english/infrastructure.h"
#include "language/english/records.h"
#include "language/english/replicas.h"
#include "language/english/report.h"
#include "language/outcome/pair.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/run/summary.h"
#include "reports/story/infrastructure.h"
#include "reports/story/replicas.h"
#include "reports/story/story.h"
#include "reports/story/until.h"
#include "sim/base/map.h"
#include "vocabulary/software.h"

#define FILLED(teller, text, ...)                                                                  \
    CS_FILLED((teller)->arena, (teller)->story->language, (text), __VA_ARGS__)

/* What happens more often than TWICE is one step. Among so many of the latest steps one is looked
 * for that is alike. */
enum { TWICE = 2, LOOKED_BACK = 64 };

/* An outage that begins more than so many seconds after its cause has a step of its own. */
enum { LATE = 10 };

/* A record that belongs to the story. */
struct item {
    enum cs_event_kind kind;
    const struct cs_record *record;
    const struct cs_served *served; /* of an outage or a recovery */
    size_t group;                   /* the place of the first item that is alike */
    size_t times;                   /* of that first one: how many are alike */
    bool repeats, together; /* of that first one: to the same thing again; to several things */
};

struct teller {
    const struct cs_report *report;
    const struct cs_story *story;
    const struct cs_summary_services *services;
    struct cs_arena *arena;
    cs_time zero;
    struct item *items;
    size_t count;
};

const char *cs_event_kind_name(enum cs_event_kind kind)
{
    static const char *const names[CS_EVENT_KINDS] = {
        "fault",         "repair",     "action",    "no-effect", "restart", "failover",
        "move",          "limit",      "retry",     "quorum",    "node",    "data-loss",
        "outage",        "recovery",   "all-back",  "still-out", "omitted", "vm-restart",
        "mirror-switch", "monitoring", "datastore", "takeover"};
    return names[kind];
}

static const char *fixed(const struct teller *teller, enum cs_fixed_text text)
{
    return teller->story->language->texts[text];
}

static const char *number(const struct teller *teller, int64_t value)
{
    return cs_arena_printf(teller->arena, "%" PRId64, value);
}

/* ---- Which records belong to the story ---- */

/* Whether the next record says what came of an action: a fault, a repair, or nothing. */
static bool is_told_by_next(const struct cs_story *story, const struct cs_record *action)
{
    const struct cs_record *next = action + 1;
    if (next == story->trace->records + story->trace->count || next->cause != action->seq) {
        return false;
    }
    return next->kind == CS_KIND_FAULT || next->kind == CS_KIND_REPAIR
               ? strcmp(next->what, action->what) == 0
               : next->kind == CS_KIND_NO_EFFECT && next->t_us == action->t_us;
}

/* The next count of failovers at the same instant that `restarts` led to; NULL: none. */
static const struct cs_record *failover_after(const struct cs_story *story,
                                              const struct cs_record *restarts)
{
    const struct cs_record *end = story->trace->records + story->trace->count;
    for (const struct cs_record *at = restarts + 1; at < end && at->t_us == restarts->t_us; at++) {
        if (at->kind == CS_KIND_COUNT && at->cause == restarts->seq) {
            return at;
        }
    }
    return nullptr;
}

static enum cs_event_kind kind_of_count(const struct cs_story *story,
                                        const struct cs_record *record)
{
    bool is_restart = strcmp(record->what, "RestartThreshold") == 0;
    if (!cs_same_text(record->to, "refused")) {
        return is_restart ? CS_EVENT_RESTART : CS_EVENT_KINDS;
    }
    /* The step of the failover names the restart limit. */
    return is_restart && failover_after(story, record) != nullptr ? CS_EVENT_KINDS : CS_EVENT_LIMIT;
}

static enum cs_event_kind kind_of_state(const struct cs_story *story,
                                        const struct cs_record *record)
{
    const struct cs_record *cause = cs_story_cause(story, record);
    bool is_up = strcmp(record->to, "Up") == 0;
    bool is_down = strcmp(record->to, "Down") == 0;
    if (cause != nullptr && cs_story_is_retry(cause) &&
        strcmp(cause->subject, record->subject) == 0) {
        return CS_EVENT_RETRY;
    }
    if (cs_is_part(record->subject, CS_PT_CLUSTER) || cs_is_part(record->subject, CS_PT_SECOND)) {
        return (is_up || is_down) && strcmp(record->from, record->to) != 0 ? CS_EVENT_QUORUM
                                                                           : CS_EVENT_KINDS;
    }
    if (!cs_is_part(record->subject, CS_PT_NODE)) {
        return CS_EVENT_KINDS;
    }
    bool is_news = is_up ? strcmp(record->from, "Paused") != 0
                         : is_down && cs_story_root(story, record)->kind == CS_KIND_FAULT;
    return is_news ? CS_EVENT_NODE : CS_EVENT_KINDS;
}

static enum cs_event_kind kind_of_owner(const struct cs_story *story,
                                        const struct cs_record *record)
{
    const struct cs_told *role = cs_story_entity(story, record->subject);
    if (record->to == nullptr || role == nullptr || role->is_core_group) {
        return CS_EVENT_KINDS;
    }
    bool failed = strcmp(record->what, "Failover") == 0 || strcmp(record->what, "NodeDown") == 0;
    return failed && record->from != nullptr ? CS_EVENT_FAILOVER : CS_EVENT_MOVE;
}

/* CS_EVENT_KINDS: the story does without it. */
static enum cs_event_kind kind_of(const struct cs_story *story, const struct cs_record *record)
{
    static const enum cs_event_kind reactions[] = {[CS_REACTION_NONE] = CS_EVENT_KINDS,
                                                   [CS_REACTION_VM_RESTART] = CS_EVENT_VM_RESTART,
                                                   [CS_REACTION_TAKEOVER] = CS_EVENT_MIRROR_SWITCH,
                                                   [CS_REACTION_ALONE] = CS_EVENT_MIRROR_SWITCH,
                                                   [CS_REACTION_MONITORING] = CS_EVENT_MONITORING,
                                                   [CS_REACTION_OPERATOR] = CS_EVENT_MONITORING,
                                                   [CS_REACTION_DATASTORE] = CS_EVENT_DATASTORE};
    static const enum cs_event_kind turns[] = {[CS_TURN_NODE] = CS_EVENT_NODE,
                                               [CS_TURN_RESTART] = CS_EVENT_RESTART,
                                               [CS_TURN_LIMIT] = CS_EVENT_LIMIT,
                                               [CS_TURN_MOVE] = CS_EVENT_MOVE,
                                               [CS_TURN_FAILOVER] = CS_EVENT_FAILOVER};
    enum cs_pair_turn turn = cs_pair_step_of(story, record).turn;
    if (turn >= CS_TURN_NODE) {
        return turns[turn];
    }
    enum cs_reaction reaction = cs_reaction_of(story, record);
    if (reaction != CS_REACTION_NONE || cs_is_consequence(record)) {
        return reactions[reaction];
    }
    switch ((int)record->kind) {
    case CS_KIND_ACTION:
        return is_told_by_next(story, record) ? CS_EVENT_KINDS : CS_EVENT_ACTION;
    case CS_KIND_FAULT:
        return CS_EVENT_FAULT;
    case CS_KIND_REPAIR:
        return CS_EVENT_REPAIR;
    case CS_KIND_NO_EFFECT:
        return CS_EVENT_NO_EFFECT;
    case CS_KIND_LOSS:
        return CS_EVENT_DATA_LOSS;
    case CS_KIND_COUNT:
        return kind_of_count(story, record);
    case CS_KIND_OWNER:
        return kind_of_owner(story, record);
    case CS_KIND_STATE:
        return kind_of_state(story, record);
    case CS_KIND_QUORUM:
        return strcmp(record->to, "lost") == 0 || strcmp(record->to, "forced") == 0
                   ? CS_EVENT_QUORUM
                   : CS_EVENT_KINDS;
    default:
        return CS_EVENT_KINDS;
    }
}

static void add(struct teller *teller, enum cs_event_kind kind, const struct cs_record *record,
                const struct cs_served *served)
{
    if (record != nullptr) {
        teller->items[teller->count++] = (struct item){
            .kind = kind, .record = record, .served = served};
    }
}

/* Whether a failover recording server ends that outage of that service. */
static bool is_takeover(const struct teller *teller, size_t service, size_t outage)
{
    const struct cs_summary_service *it = &teller->services->list[service];
    return it->rank == CS_SERVICE_RECORDING &&
           cs_takeover_of(teller->story, &it->served->outages[outage]) != nullptr;
}

/* How many of the first `end` services are log-ins with the very outages of `served`. */
static size_t count_same_logins(const struct teller *teller, const struct cs_served *served,
                                size_t end)
{
    size_t count = 0;
    for (size_t i = 0; i < end; i++) {
        const struct cs_served *other = teller->services->list[i].served;
        bool is_same = teller->services->list[i].rank == CS_SERVICE_LOG_IN &&
                       other->n_outages == served->n_outages &&
                       cs_is_same_service_family(other->told->id, served->told->id);
        for (size_t j = 0; is_same && other != served && j < served->n_outages; j++) {
            is_same = other->outages[j].from == served->outages[j].from &&
                      other->outages[j].to == served->outages[j].to;
        }
        count += is_same;
    }
    return count;
}

/* The most important service and log-in have steps of their own: their return, and their loss if
 * it comes long after what caused it. */
static void add_services(struct teller *teller)
{
    const struct cs_summary_services *services = teller->services;
    size_t takeovers = 0;
    for (size_t i = 0; i < services->interrupted; i++) {
        for (size_t j = 0; j < services->list[i].served->n_outages; j++) {
            takeovers += is_takeover(teller, i, j);
        }
    }
    for (size_t i = 0; i < services->interrupted; i++) {
        const struct cs_served *served = services->list[i].served;
        if (count_same_logins(teller, served, i) > 0) {
            continue;
        }
        bool is_told = i == 0 || services->list[i].rank == CS_SERVICE_LOG_IN;
        for (size_t j = 0; j < served->n_outages; j++) {
            const struct cs_outage *outage = &served->outages[j];
            if ((is_told || cs_outage_is_by_token(teller->story, outage)) &&
                outage->root != nullptr && outage->from - outage->root->t_us > LATE * CS_SECOND) {
                add(teller, CS_EVENT_OUTAGE, outage->began, served);
            }
            bool is_last = cs_is_last_to_end(&services->harms, outage);
            /* Of several takeovers all are counted; a single one that ends everything is not told.
             */
            bool takes_over = is_takeover(teller, i, j) && (takeovers > 1 || !is_last);
            if (takes_over) {
                add(teller, CS_EVENT_TAKEOVER, outage->ended, nullptr);
            }
            if (!is_last && is_told && !outage->lasts && !takes_over) {
                add(teller, CS_EVENT_RECOVERY, outage->ended, served);
            }
        }
    }
}

/* Each time that everything is available again, and the end of a run in which it isn't. */
static void add_endings(struct teller *teller)
{
    const struct cs_harms *harms = &teller->services->harms;
    bool *is_told = CS_NEW_ARRAY(teller->arena, bool, teller->story->trace->count);
    bool lasts = false;
    for (const struct cs_harm *it = harms->list; it < harms->list + harms->count; it++) {
        for (size_t i = 0; cs_harm_is_outage(it) && i < it->time->n_outages; i++) {
            const struct cs_outage *outage = &it->time->outages[i];
            lasts = lasts || outage->lasts;
            if (cs_is_last_to_end(harms, outage) &&
                !is_told[outage->ended - teller->story->trace->records]) {
                is_told[outage->ended - teller->story->trace->records] = true;
                add(teller, CS_EVENT_ALL_BACK, outage->ended, nullptr);
            }
        }
    }
    if (lasts) {
        add(teller, CS_EVENT_STILL_OUT, teller->story->end, nullptr);
    }
}

static int by_record(const void *a, const void *b)
{
    const struct item *left = a;
    const struct item *right = b;
    int takes_over = (right->kind == CS_EVENT_TAKEOVER) - (left->kind == CS_EVENT_TAKEOVER);
    return left->record != right->record ? (left->record < right->record ? -1 : 1)
           : takes_over != 0             ? takes_over
                                         : (int)left->kind - (int)right->kind;
}

static bool is_of_core_group(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_told *told = cs_story_entity(story, record->subject);
    told = told != nullptr && told->is_resource && told->container != nullptr
               ? cs_story_entity(story, told->container)
               : told;
    return told != nullptr && told->is_core_group;
}

/* Whether a role reaches a limit between this item and the next fault. */
static bool stops_role(const struct cs_story *story, const struct item *it, const struct item *end)
{
    do {
        if (it->kind == CS_EVENT_LIMIT && !is_of_core_group(story, it->record)) {
            return true;
        }
    } while (++it < end && it->kind != CS_EVENT_FAULT);
    return false;
}

/* After a fault that stops a role, the core group's own attempts only distract from that. */
static void drop_core_attempts(struct teller *teller)
{
    const struct item *end = teller->items + teller->count;
    bool drops = false;
    teller->count = 0;
    for (const struct item *it = teller->items; it < end; it++) {
        const bool is_attempt = it->kind == CS_EVENT_RESTART || it->kind == CS_EVENT_LIMIT ||
                                it->kind == CS_EVENT_RETRY;
        drops = it->kind == CS_EVENT_FAULT ? stops_role(teller->story, it, end) : drops;
        if (!drops || !is_attempt || !is_of_core_group(teller->story, it->record)) {
            teller->items[teller->count++] = *it;
        }
    }
}

static void find_items(struct teller *teller)
{
    const struct cs_trace *trace = teller->story->trace;
    size_t room = 1;
    for (size_t i = 0; i < teller->services->harms.count; i++) {
        room += 3 * teller->services->harms.list[i].time->n_outages;
    }
    teller->items = CS_NEW_ARRAY(teller->arena, struct item, trace->count + room);
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        enum cs_event_kind kind = cs_story_is_setup(teller->story, record)
                                      ? CS_EVENT_KINDS
                                      : kind_of(teller->story, record);
        add(teller, kind, kind == CS_EVENT_KINDS ? nullptr : record, nullptr);
    }
    drop_core_attempts(teller);
    add_services(teller);
    add_endings(teller);
    qsort(teller->items, teller->count, sizeof *teller->items, by_record);
}

/* ---- What is alike ---- */

static bool is_action(enum cs_event_kind kind)
{
    return kind == CS_EVENT_FAULT || kind == CS_EVENT_REPAIR || kind == CS_EVENT_ACTION;
}

static bool is_reaction(enum cs_event_kind kind)
{
    return kind >= CS_EVENT_VM_RESTART;
}

static const char *action_text(const struct teller *teller, const struct cs_record *record)
{
    struct cs_text text = {0};
    cs_action_words_in_full(teller->story, record, &text);
    return cs_text_keep(teller->arena, &text);
}

/* The options of the action behind an action. */
static const char *options_of(const struct teller *teller, const struct cs_record *record)
{
    const struct cs_record *action = record->kind == CS_KIND_ACTION
                                         ? record
                                         : cs_story_cause(teller->story, record);
    return action != nullptr && action->kind == CS_KIND_ACTION ? action->to : nullptr;
}

static const char *subject_in(enum cs_event_kind kind, const struct cs_record *record)
{
    const char *target = is_action(kind) ? cs_story_target(record) : nullptr;
    return target == nullptr ? record->subject : target;
}

static const char *subject_of(const struct item *item)
{
    return subject_in(item->kind, item->record);
}

/* The same happens again to the same thing. */
static bool is_repetition(const struct teller *teller, const struct item *one,
                          const struct item *other)
{
    const struct cs_record *a = one->record;
    const struct cs_record *b = other->record;
    if (one->kind != other->kind || one->served != other->served) {
        return false;
    }
    if (one->served != nullptr || one->kind == CS_EVENT_ALL_BACK ||
        one->kind == CS_EVENT_TAKEOVER) {
        return true;
    }
    if (is_action(one->kind)) {
        return strcmp(a->what, b->what) == 0 &&
               cs_same_text(cs_story_target(a), cs_story_target(b)) &&
               cs_same_text(options_of(teller, a), options_of(teller, b));
    }
    return one->kind != CS_EVENT_NO_EFFECT &&
           cs_pair_step_of(teller->story, a).text == cs_pair_step_of(teller->story, b).text &&
           strcmp(a->subject, b->subject) == 0 && cs_same_text(a->to, b->to) &&
           cs_same_text(a->what, b->what) &&
           (a->kind != CS_KIND_OWNER || cs_same_text(a->from, b->from)) &&
           (a->kind != CS_KIND_QUORUM || cs_same_text(a->object, b->object));
}

/* The same happens to several things: at once, or within a minute for one reason. */
static bool is_companion(const struct teller *teller, const struct item *one,
                         const struct item *other)
{
    const struct cs_record *a = one->record;
    const struct cs_record *b = other->record;
    if (a->kind == CS_KIND_QUORUM && b->kind == CS_KIND_QUORUM) { /* the sides of a partition */
        return !one->repeats && !other->repeats && a->object != nullptr && b->object != nullptr &&
               !cs_same_text(a->object, b->object) && cs_same_text(a->to, b->to) &&
               b->t_us - a->t_us < CS_SECOND;
    }
    if (one->kind != other->kind || !cs_same_text(a->what, b->what) ||
        cs_same_text(subject_of(one), subject_of(other))) {
        return false;
    }
    if (is_action(one->kind)) {
        return a->t_us == b->t_us && cs_same_text(options_of(teller, a), options_of(teller, b));
    }
    if (is_reaction(one->kind)) {
        return cs_origin(teller->story, a) == cs_origin(teller->story, b) &&
               cs_same_text(cs_domain_at(teller->story, a->subject, a->t_us),
                            cs_domain_at(teller->story, b->subject, b->t_us));
    }
    if (cs_is_part(a->object, CS_PT_PAIR_NODE) && a->kind == CS_KIND_LOSS) {
        return a->t_us == b->t_us; /* a node loses its writes to all databases */
    }
    const bool is_membership = one->kind == CS_EVENT_NODE && cs_is_part(a->subject, CS_PT_NODE);
    bool may = a->kind == CS_KIND_OWNER || is_membership
                   ? !one->repeats && !other->repeats
                   : a->kind == CS_KIND_COUNT || one->kind == CS_EVENT_RETRY;
    return may && cs_same_text(a->from, b->from) && cs_same_text(a->to, b->to) &&
           b->t_us - a->t_us <= CS_MINUTE &&
           cs_story_root(teller->story, a) == cs_story_root(teller->story, b);
}

/* Of what returns again and again the last time matters, of all else the first. */
static bool is_told_last(enum cs_event_kind kind)
{
    return kind == CS_EVENT_RECOVERY || kind == CS_EVENT_ALL_BACK;
}

/* Two resources of a role that fail together meet its limit once. */
static bool is_echo(enum cs_event_kind kind, const struct cs_record *first,
                    const struct cs_record *later)
{
    return kind == CS_EVENT_LIMIT && later->t_us - first->t_us < CS_SECOND;
}

static void group_repetitions(struct teller *teller)
{
    struct item *items = teller->items;
    size_t *firsts = CS_NEW_ARRAY(teller->arena, size_t, teller->count + 1);
    size_t n_firsts = 0;
    for (size_t i = 0; i < teller->count; i++) {
        items[i].group = i;
        for (size_t j = n_firsts; j > 0 && n_firsts - j < LOOKED_BACK; j--) {
            if (is_repetition(teller, &items[firsts[j - 1]], &items[i])) {
                items[i].group = firsts[j - 1];
                break;
            }
        }
        if (items[items[i].group].times++ == 0) {
            firsts[n_firsts++] = i;
        }
    }
    for (size_t i = teller->count; i-- > 0;) { /* what happens twice is told twice */
        struct item *first = &items[items[i].group];
        if (first != &items[i] && first->times <= TWICE && first->kind != CS_EVENT_RESTART &&
            !is_echo(first->kind, first->record, items[i].record)) {
            first->times--;
            items[i].group = i;
            items[i].times = 1;
        }
    }
}

static void group_companions(struct teller *teller)
{
    enum { NEARBY = 4 }; /* steps */
    struct item *items = teller->items;
    size_t *firsts = CS_NEW_ARRAY(teller->arena, size_t, teller->count + 1);
    size_t n_firsts = 0;
    for (size_t i = 0; i < teller->count; i++) {
        if (items[i].group != i) { /* it goes where the first of its repetitions went */
            items[i].group = items[items[i].group].group;
            continue;
        }
        items[i].repeats = items[i].times > 1;
        for (size_t j = n_firsts; j > 0 && n_firsts - j < NEARBY && items[i].group == i; j--) {
            struct item *first = &items[firsts[j - 1]];
            if (is_companion(teller, first, &items[i])) {
                items[i].group = firsts[j - 1];
                first->times += items[i].times;
                first->together = true;
            }
        }
        if (items[i].group == i) {
            firsts[n_firsts++] = i;
        }
    }
}

/* ---- Their words ---- */

/* A resource with the disk that it stands for: "Cluster Disk 2 (disk Data)". */
static const char *name_of(const struct teller *teller, const char *subject)
{
    const struct cs_records links = cs_records_about(teller->story, CS_KIND_LINK, subject);
    for (size_t i = 0; i < links.count && links.list[i]->t_us == 0; i++) {
        const struct cs_record *link = links.list[i];
        if (strcmp(link->what, "holds") == 0 &&
            strstr(cs_story_name(subject), cs_story_name(link->object)) == nullptr) {
            return FILLED(teller, CS_T_STEP_DISK, {"name", cs_story_name(subject)},
                          {"disk", cs_story_name(link->object)});
        }
    }
    return cs_story_name(subject);
}

static void add_detail(const struct teller *teller, struct cs_key_event *event, const char *text)
{
    event->detail = cs_arena_printf(teller->arena, "%s%s%s", event->detail,
                                    event->detail[0] == '\0' ? "" : " ", text);
}

static const char *limit_of(const struct teller *teller, const struct cs_record *count)
{
    return count->from == nullptr ? fixed(teller, CS_T_ANY_NUMBER) : count->from;
}

/* The restart limit and the count of failovers that led to `record`, where there are any. */
static void add_counts(const struct teller *teller, struct cs_key_event *event,
                       const struct cs_record *record)
{
    for (const struct cs_record *at = record; at != nullptr && at->kind != CS_KIND_FAULT;
         at = cs_story_cause(teller->story, at)) {
        if (at->kind == CS_KIND_COUNT && strcmp(at->what, "RestartThreshold") == 0) {
            bool is_named = strcmp(cs_story_name(at->subject), cs_story_name(record->subject)) == 0;
            add_detail(teller, event,
                       FILLED(teller,
                              is_named ? CS_T_STEP_AFTER_OWN_RESTARTS : CS_T_STEP_AFTER_RESTARTS,
                              {"name", name_of(teller, at->subject)}));
            return;
        }
        if (at != record && at->kind == CS_KIND_COUNT && at->from != nullptr &&
            strcmp(at->subject, record->subject) == 0) {
            event->text = FILLED(
                teller, CS_T_STEP_COUNTED,
                {"text", cs_arena_text(teller->arena, event->text, strlen(event->text) - 1)},
                {"count", number(teller, at->value)}, {"limit", at->from});
        }
    }
}

/* The things that a step is about, each once, but for the first `from` of them. */
static const char *names_in(const struct teller *teller, const struct cs_key_event *event,
                            size_t from)
{
    struct cs_name_list names = {0};
    struct cs_map *seen = cs_map_new(teller->arena, 0);
    size_t n_seen = 0;
    for (size_t i = 0; i < event->count; i++) {
        const char *subject = subject_in(event->kind, event->records[i]);
        if (cs_map_text(seen, subject, strlen(subject)) != nullptr) {
            continue;
        }
        cs_map_put(seen, subject, 0);
        if (n_seen++ >= from) {
            cs_name_list_add(&names, name_of(teller, subject));
        }
    }
    return cs_name_list_and(teller->report, &names);
}

/* Whether the new owner of a role is paused, so that it starts nothing. */
static bool is_to_paused_node(const struct cs_story *story, const struct cs_record *move)
{
    const struct cs_records states = cs_records_about(story, CS_KIND_STATE, move->to);
    bool is = false;
    for (size_t i = 0; i < states.count && states.list[i]->seq < move->seq; i++) {
        is = cs_same_text(states.list[i]->to, "Paused");
    }
    return is && cs_same_text(move->what, "NodeDown");
}

static void tell_move(const struct teller *teller, struct cs_key_event *event, bool together)
{
    const struct cs_record *record = event->records[0];
    const struct cs_record *last = event->records[event->count - 1];
    enum cs_fixed_text text = record->from == nullptr                    ? CS_T_STEP_PLACE
                              : is_to_paused_node(teller->story, record) ? CS_T_STEP_TO_PAUSED
                              : event->kind == CS_EVENT_FAILOVER         ? CS_T_STEP_FAILOVER
                                                                         : CS_T_STEP_MOVE;
    event->text = FILLED(teller, text, {"names", names_in(teller, event, 0)},
                         {"count", together ? "2" : "1"}, {"to", cs_story_name(record->to)});
    if (together && last->t_us - record->t_us >= CS_SECOND) {
        event->repetitions = FILLED(
            teller, CS_T_STEP_LAST_AT, {"name", name_of(teller, last->subject)},
            {"time", cs_summary_clock(teller->story, teller->zero, last->t_us)});
        add_detail(teller, event, event->repetitions);
    } else if (event->count == 1 && strcmp(record->what, "Failover") == 0) {
        add_counts(teller, event, record);
    }
    const char *group = nullptr;
    for (size_t i = 0; i < event->count && group == nullptr; i++) {
        group = cs_group_that_failed_after(teller->story, event->records[i]);
    }
    if (group != nullptr) {
        event->text = FILLED(teller, CS_T_STEP_NO_PRIMARY, {"text", event->text}, {"name", group});
    }
}

static void tell_count(const struct teller *teller, struct cs_key_event *event)
{
    const struct cs_record *record = event->records[0];
    bool of_role = strcmp(record->what, "FailoverThreshold") == 0;
    enum cs_fixed_text text = event->kind == CS_EVENT_RESTART ? CS_T_STEP_RESTART
                              : of_role                       ? CS_T_TELL_FAILOVERS_USED
                              : strcmp(record->what, "RestartThreshold") == 0
                                  ? CS_T_TELL_RESTARTS_USED
                                  : CS_T_TELL_QUARANTINE;
    event->text = FILLED(teller, text, {"name", name_of(teller, record->subject)},
                         {"count", number(teller, record->value)},
                         {"limit", limit_of(teller, record)});
    if (of_role) {
        add_counts(teller, event, record);
    }
}

static const char *state_text(const struct teller *teller, const struct cs_record *record)
{
    bool is_up = strcmp(record->to, "Up") == 0;
    enum cs_fixed_text text = is_up ? CS_T_TELL_CLUSTER_UP : CS_T_TELL_CLUSTER_DOWN;
    if (record->kind == CS_KIND_QUORUM) {
        text = strcmp(record->to, "lost") == 0 ? CS_T_TELL_QUORUM_LOST : CS_T_TELL_QUORUM_FORCED;
    } else if (cs_is_part(record->subject, CS_PT_NODE)) {
        text = is_up ? CS_T_TELL_NODE_UP : CS_T_TELL_NODE_DOWN;
    } else if (cs_is_part(record->subject, CS_PT_SECOND)) {
        text = is_up ? CS_T_TELL_SECOND_UP : CS_T_TELL_SECOND_DOWN;
    }
    const char *name = cs_story_name(record->subject);
    return FILLED(teller, text, {"name", name},
                  {"nodes", record->object == nullptr
                                ? name
                                : cs_nodes_and(teller->story, cs_story_name(record->object))});
}

/* One sentence for all nodes that lose quorum together. */
static void tell_sides(const struct teller *teller, struct cs_key_event *event)
{
    struct cs_name_list names = {0};
    for (size_t i = 0; i < event->count; i++) {
        cs_name_list_add(&names, cs_story_name(event->records[i]->object));
    }
    bool is_lost = strcmp(event->records[0]->to, "lost") == 0;
    event->text = FILLED(teller, is_lost ? CS_T_TELL_QUORUM_LOST : CS_T_TELL_QUORUM_FORCED,
                         {"nodes", cs_name_list_and(teller->report, &names)});
}

/* How many services a fault or action interrupted, and the most important one. */
static void add_impact(const struct teller *teller, struct cs_key_event *event)
{
    const struct cs_summary_services *services = teller->services;
    const struct cs_served *first = nullptr;
    cs_time from = 0;
    const char **families = CS_NEW_ARRAY(teller->arena, const char *, services->interrupted + 1);
    size_t count = 0, alike = 0; /* families; members of the first one */
    for (size_t i = 0; i < services->interrupted; i++) {
        const struct cs_served *served = services->list[i].served;
        size_t j = 0;
        while (j < served->n_outages &&
               (served->outages[j].root != event->records[0] ||
                served->outages[j].from - event->records[0]->t_us > CS_MINUTE)) {
            j++;
        }
        if (j == served->n_outages) {
            continue;
        }
        if (first == nullptr) {
            first = served;
            from = served->outages[j].from;
        }
        size_t family = 0;
        while (family < count && !cs_is_same_service_family(families[family], served->told->id)) {
            family++;
        }
        families[family] = served->told->id;
        count += family == count;
        alike += family == 0;
    }
    if (first != nullptr) {
        const char *name = cs_summary_name(teller->report, services, first, alike);
        if (from - event->at >= CS_SECOND) {
            name = FILLED(teller, CS_T_STEP_FROM, {"name", name},
                          {"time", cs_summary_clock(teller->story, teller->zero, from)});
        }
        add_detail(
            teller, event,
            FILLED(teller,
                   services->kind == CS_SERVED_CLIENT ? CS_T_STEP_IMPACT : CS_T_STEP_IMPACT_ROLES,
                   {"name", name}, {"count", number(teller, (int64_t)count)},
                   {"others", number(teller, (int64_t)(count - 1))}));
    }
}

/* What the record says, as a sentence. */
static const char *record_text(const struct teller *teller, const struct cs_record *record)
{
    struct cs_text text = {0};
    if (record->kind == CS_KIND_NO_EFFECT) {
        cs_story_idle(teller->story, record, &text);
    } else {
        cs_story_brief(teller->story, record, &text);
        cs_story_enlarge(&text, 0);
    }
    return FILLED(teller, CS_T_SENTENCE, {"text", cs_text_keep(teller->arena, &text)});
}

/* `work`: a recording is available again. */
static const char *takeover_text(const struct teller *teller, const struct cs_record *work)
{
    const struct cs_story *story = teller->story;
    const char *recorder = cs_story_container(story, work->subject);
    return FILLED(
        teller, CS_T_POOL_STEP,
        {"name", cs_machine_name_of(story, cs_story_cause(story, work)->subject)},
        {"other", cs_machine_name_of(story, recorder == nullptr ? work->subject : recorder)});
}

static const char *text_of(const struct teller *teller, const struct item *item)
{
    const char *name = "";
    if (item->served != nullptr) {
        const size_t count = count_same_logins(teller, item->served, teller->services->interrupted);
        name = cs_summary_name(teller->report, teller->services, item->served,
                               count > 0 ? count : 1);
    }
    switch ((int)item->kind) {
    case CS_EVENT_RETRY:
        return FILLED(teller, CS_T_STEP_RETRY, {"name", name_of(teller, item->record->subject)});
    case CS_EVENT_QUORUM:
    case CS_EVENT_NODE:
        return state_text(teller, item->record);
    case CS_EVENT_OUTAGE:
        return item->record->kind != CS_KIND_WORK
                   ? FILLED(teller, CS_T_STEP_OUT, {"name", name})
                   : FILLED(teller, CS_T_STEP_OUT_WHY, {"name", name},
                            {"why", cs_story_why_work(teller->story, item->record)});
    case CS_EVENT_RECOVERY:
        return FILLED(teller, CS_T_STEP_BACK, {"name", name});
    case CS_EVENT_TAKEOVER:
        return takeover_text(teller, item->record);
    case CS_EVENT_ALL_BACK:
        return fixed(teller, teller->services->kind == CS_SERVED_CLIENT ? CS_T_STEP_ALL_BACK
                                                                        : CS_T_STEP_ROLES_BACK);
    case CS_EVENT_STILL_OUT:
        return FILLED(teller, CS_T_STEP_STILL_OUT,
                      {"names", cs_summary_still_out(teller->report, teller->services)});
    default:
        return is_action(item->kind) || is_reaction(item->kind)
                   ? FILLED(teller, CS_T_SENTENCE, {"text", action_text(teller, item->record)})
                   : record_text(teller, item->record);
    }
}

/* "Again at 3:00, 20:00 and 2 more times." */
static void add_repetitions(const struct teller *teller, struct cs_key_event *event)
{
    cs_time last = event->records[event->count - 1]->t_us;
    if (event->kind == CS_EVENT_TAKEOVER) {
        event->repetitions = FILLED(teller, CS_T_POOL_STEPS,
                                    {"count", number(teller, (int64_t)event->count)},
                                    {"time", cs_summary_clock(teller->story, teller->zero, last)});
        add_detail(teller, event, event->repetitions);
        return;
    }
    if (is_echo(event->kind, event->records[0], event->records[event->count - 1])) {
        return;
    }
    struct cs_name_list times = {0};
    size_t shown = event->count < CS_MOST_TIMES ? event->count : CS_MOST_TIMES;
    for (size_t i = 1; i < shown; i++) {
        cs_name_list_add(&times,
                         cs_summary_clock(teller->story, teller->zero, event->records[i]->t_us));
    }
    enum cs_fixed_text text = is_told_last(event->kind) ? CS_T_STEP_LAST_OF
                              : shown < event->count    ? CS_T_STEP_AGAIN_MORE
                                                        : CS_T_STEP_AGAIN;
    const char *list = shown < event->count ? cs_name_list_text(teller->report, &times)
                                            : cs_name_list_and(teller->report, &times);
    const char *sentence = FILLED(teller, text, {"times", list},
                                  {"count", number(teller, (int64_t)event->count)});
    add_detail(teller, event, sentence);
    event->repetitions = is_told_last(event->kind) ? "" : sentence;
}

/* A service that returns several times is told at its last return. If an earlier outage was far
 * longer, the reader would take that time for the end of the long one. */
static void add_longest_outage(const struct teller *teller, const struct cs_served *served,
                               struct cs_key_event *event)
{
    enum { FAR_LONGER = 2 }; /* times the last outage */
    const struct cs_outage *last = &served->outages[served->n_outages - 1];
    const struct cs_outage *longest = last;
    for (const struct cs_outage *it = served->outages; it < last; it++) {
        longest = it->to - it->from > longest->to - longest->from ? it : longest;
    }
    if ((longest->to - longest->from) / FAR_LONGER > last->to - last->from) {
        event->repetitions = FILLED(
            teller, CS_T_STEP_LONGEST_ENDED,
            {"time", cs_summary_clock(teller->story, teller->zero, longest->to)});
        add_detail(teller, event, event->repetitions);
    }
}

/* "The same for REC2 and REC3." */
static void add_companions(const struct teller *teller, const struct item *item,
                           struct cs_key_event *event)
{
    cs_time last = event->records[event->count - 1]->t_us;
    bool at_once = last - item->record->t_us < CS_SECOND;
    if (event->count == 2 &&
        is_action(item->kind)) { /* a pair of failures: each has its sentence */
        event->repetitions = FILLED(teller, CS_T_SENTENCE,
                                    {"text", action_text(teller, event->records[1])});
        add_detail(teller, event, event->repetitions);
        return;
    }
    event->repetitions = FILLED(teller,
                                at_once             ? CS_T_STEP_SAME
                                : event->count == 2 ? CS_T_STEP_SAME_AT
                                                    : CS_T_STEP_SAME_UNTIL,
                                {"names", names_in(teller, event, 1)},
                                {"time", cs_summary_clock(teller->story, teller->zero, last)});
    add_detail(teller, event, event->repetitions);
}

static void tell(const struct teller *teller, const struct item *item, struct cs_key_event *event)
{
    bool is_move = item->record->kind == CS_KIND_OWNER;
    if (is_move) {
        tell_move(teller, event, item->together);
    } else if (cs_pair_step_of(teller->story, item->record).turn != CS_TURN_NONE) {
        event->text = FILLED(teller, CS_T_SENTENCE,
                             {"text", cs_pair_step_text(teller->story, item->record)});
    } else if (item->record->kind == CS_KIND_COUNT) {
        tell_count(teller, event);
    } else {
        event->text = text_of(teller, item);
    }
    if (item->together && item->record->kind == CS_KIND_QUORUM) {
        tell_sides(teller, event);
    } else if (item->together && !is_move) {
        add_companions(teller, item, event);
    } else if (is_action(item->kind)) {
        add_impact(teller, event);
    }
    if (event->count > 1 && !item->together) {
        add_repetitions(teller, event);
        if (item->kind == CS_EVENT_RECOVERY) {
            add_longest_outage(teller, item->served, event);
        }
    }
    event->text = cs_without_vendor(teller->arena, event->text);
    event->detail = cs_without_vendor(teller->arena, event->detail);
    event->repetitions = cs_without_vendor(teller->arena, event->repetitions);
}

/* ---- The steps ---- */

/* The step of the group that begins with the item `first`, without its words. */
static struct cs_key_event step_of(const struct teller *teller, size_t first)
{
    const struct item *item = &teller->items[first];
    struct cs_key_event event = {
        .kind = item->kind,
        .records = CS_NEW_ARRAY(teller->arena, const struct cs_record *, item->times),
        .detail = "",
        .repetitions = "",
        .is_shared = item->together,
        /* If the headline has an outage that lasts, the table of services has the others. */
        .is_minor = (item->kind == CS_EVENT_STILL_OUT &&
                     (teller->services->lead == nullptr ||
                      cs_doc_is_still_out(teller->services->lead))) ||
                    (item->kind == CS_EVENT_NODE && teller->story->pair == nullptr)};
    for (size_t i = first; event.count < item->times; i++) {
        if (teller->items[i].group == first) {
            event.records[event.count++] = teller->items[i].record;
        }
    }
    const struct cs_record *told = event.records[is_told_last(item->kind) ? event.count - 1 : 0];
    event.at = told->t_us;
    event.subject = subject_in(item->kind, told);
    return event;
}

/* One step for all items of the groups that are marked: how many there are of each kind. */
static struct cs_key_event omitted_step(const struct teller *teller, const bool *omitted)
{
    static const enum cs_fixed_text labels[] = {
        [CS_EVENT_FAULT] = CS_T_STEP_N_FAULTS,     [CS_EVENT_REPAIR] = CS_T_STEP_N_REPAIRS,
        [CS_EVENT_ACTION] = CS_T_STEP_N_ACTIONS,   [CS_EVENT_NO_EFFECT] = CS_T_STEP_N_NO_EFFECTS,
        [CS_EVENT_RESTART] = CS_T_STEP_N_RESTARTS, [CS_EVENT_FAILOVER] = CS_T_STEP_N_FAILOVERS,
        [CS_EVENT_MOVE] = CS_T_STEP_N_MOVES,       [CS_EVENT_LIMIT] = CS_T_STEP_N_LIMITS,
        [CS_EVENT_RETRY] = CS_T_STEP_N_OTHERS};
    int64_t counts[CS_LEN(labels)] = {0};
    struct cs_key_event event = {
        .kind = CS_EVENT_OMITTED,
        .records = CS_NEW_ARRAY(teller->arena, const struct cs_record *, teller->count)};
    for (size_t i = 0; i < teller->count; i++) {
        const struct item *item = &teller->items[i];
        if (omitted[item->group]) {
            event.records[event.count++] = item->record;
            counts[item->kind < CS_EVENT_RETRY ? item->kind : CS_EVENT_RETRY]++;
        }
    }
    struct cs_text kinds = {0};
    for (size_t i = 0; i < CS_LEN(labels); i++) {
        if (counts[i] > 0) {
            cs_text_puts(&kinds, kinds.length == 0 ? "" : ", ");
            CS_FILL(&kinds, teller->story->language, labels[i],
                    {"count", number(teller, counts[i])});
        }
    }
    event.subject = teller->story->cluster;
    event.text = FILLED(teller, CS_T_STEP_OMITTED, {"count", number(teller, (int64_t)event.count)},
                        {"kinds", cs_text_keep(teller->arena, &kinds)});
    event.detail = fixed(teller, CS_T_STEP_OMITTED_WHERE);
    event.repetitions = "";
    return event;
}

/* The groups in the order in which they are told; returns their number. */
static size_t list_groups(const struct teller *teller, size_t *groups, bool with_context)
{
    size_t *seen = CS_NEW_ARRAY(teller->arena, size_t, teller->count + 1);
    size_t count = 0;
    for (size_t i = 0; i < teller->count; i++) {
        const struct item *item = &teller->items[i];
        size_t told_at = is_told_last(item->kind) ? teller->items[item->group].times : 1;
        if (++seen[item->group] == told_at && (with_context || item->kind != CS_EVENT_NODE)) {
            groups[count++] = item->group;
        }
    }
    return count;
}

/* By group: the middle of a story that is too long, but for the last returns of services. */
static const bool *find_omitted(const struct teller *teller, const size_t *groups, size_t count)
{
    enum { BEGINNING = 7, RETURNS = 2, END = CS_MOST_KEY_EVENTS - BEGINNING - RETURNS - 1 };
    bool *omitted = CS_NEW_ARRAY(teller->arena, bool, teller->count + 1);
    bool kept[CS_EVENT_KINDS] = {false};
    for (size_t i = count; count > CS_MOST_KEY_EVENTS && i-- > BEGINNING;) {
        enum cs_event_kind kind = teller->items[groups[i]].kind;
        omitted[groups[i]] = i < count - END && (!is_told_last(kind) || kept[kind]);
        kept[kind] = true;
    }
    return omitted;
}

/* Beside a failover or a limit, restarts are context. So are an operator who finds the role online,
 * the services' outages and returns in the beginning of a long story, and the return of all
 * services before a later outage. */
static void mark_context(struct cs_key_events *events)
{
    bool has_more = false;
    for (size_t i = 0; i < events->count; i++) {
        enum cs_event_kind kind = events->list[i].kind;
        has_more = has_more || kind == CS_EVENT_FAILOVER || kind == CS_EVENT_LIMIT;
    }
    for (size_t i = 0; i < events->count && has_more; i++) {
        events->list[i].is_minor |= events->list[i].kind == CS_EVENT_RESTART;
    }
    bool goes_on = false, fails_again = false;
    for (size_t i = events->count; i-- > 0;) {
        struct cs_key_event *it = &events->list[i];
        fails_again |= it->kind == CS_EVENT_OUTAGE;
        it->is_minor |= fails_again && it->kind == CS_EVENT_ALL_BACK && i > 0 &&
                        it[-1].kind > CS_EVENT_OUTAGE && it[-1].kind < CS_EVENT_ALL_BACK;
        goes_on |= it->kind == CS_EVENT_OMITTED;
        it->is_minor |= (goes_on && it->kind >= CS_EVENT_OUTAGE && it->kind <= CS_EVENT_ALL_BACK) ||
                        (it->kind == CS_EVENT_NO_EFFECT &&
                         strstr(it->text, "the role is online") != nullptr);
    }
}

struct cs_key_events cs_key_events_find(const struct cs_report *report,
                                        const struct cs_summary_services *services)
{
    struct teller teller = {.report = report,
                            .story = report->story,
                            .services = services,
                            .arena = report->story->arena,
                            .zero = cs_doc_fault_time(report)};
    find_items(&teller);
    group_repetitions(&teller);
    group_companions(&teller);
    size_t *groups = CS_NEW_ARRAY(teller.arena, size_t, teller.count + 1);
    size_t count = list_groups(&teller, groups, true);
    count = count > CS_MOST_KEY_EVENTS ? list_groups(&teller, groups, false) : count;
    const bool *omitted = find_omitted(&teller, groups, count);
    bool is_counted = false;
    struct cs_key_events events = {
        CS_NEW_ARRAY(teller.arena, struct cs_key_event, CS_MOST_KEY_EVENTS), 0};
    for (size_t i = 0; i < count; i++) {
        if (!omitted[groups[i]]) {
            events.list[events.count] = step_of(&teller, groups[i]);
            tell(&teller, &teller.items[groups[i]], &events.list[events.count++]);
        } else if (!is_counted) {
            is_counted = true;
            events.list[events.count] = omitted_step(&teller, omitted);
            events.list[events.count++].at = step_of(&teller, groups[i]).at;
        }
    }
    mark_context(&events);
    return events;
}
