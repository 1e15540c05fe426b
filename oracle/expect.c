/* oracle/expect.c: each form of expectation, decided as early as it can be. */
#include "oracle/expect_private.h"

#include "oracle/observed/faults.h"
#include "oracle/observed/infrastructure.h"
#include "oracle/observed/software.h"
#include "sim/base/map.h"

#include <stdlib.h>
#include <string.h>

/* In the order of the enum. */
static const char *const form_names[FORMS] = {"within",
                                              "at",
                                              "always",
                                              "never",
                                              "at-end",
                                              "event-exactly",
                                              "event-at-least",
                                              "event-at-most",
                                              "outage-at-most",
                                              "outage-at-least",
                                              "target-outage",
                                              "target-data-loss",
                                              "verdict",
                                              "property",
                                              "loss-at-most",
                                              "loss-at-least",
                                              "failovers-exactly",
                                              "failovers-at-least",
                                              "failovers-at-most",
                                              "missed"};

enum cs_expect_form cs_expect_form_named(const char *name)
{
    int form = 0;
    while (form < FORMS && strcmp(form_names[form], name) != 0) {
        form++;
    }
    return (enum cs_expect_form)form;
}

/* ---- setting up ---- */

static int rule_named(const struct cs_judgement *judgement, const char *id)
{
    for (size_t i = 0; i < judgement->rule_count; i++) {
        if (strcmp(judgement->rules[i].rule->id, id) == 0) {
            return (int)i;
        }
    }
    return -1;
}

static void add(struct cs_expects *expects, const struct cs_record *record,
                const struct cs_judgement *judgement)
{
    struct cs_expect *it = &expects->all[expects->count];
    it->record = record;
    it->form = cs_expect_form_named(record->what);
    it->rule = it->form == VERDICT ? rule_named(judgement, cs_ow_name(record->subject)) : -1;
    it->reached = it->left = it->out_since = it->outage.since = it->actual_since = -1;
    it->who = (struct cs_ow_ref){CS_OW_OTHER, -1};
    it->counting = record->from == NULL;
    it->verdict = &expects->verdicts[expects->n_verdicts++];
    cs_expect_read_event(it);
    expects->has_events |= it->form >= EVENT_EXACTLY && it->form <= EVENT_AT_MOST;
    it->verdict->expect = record;
    it->verdict->is_target = it->form == TARGET_OUTAGE || it->form == TARGET_LOSS;
    it->verdict->id = record->rule == NULL ? "" : record->rule;
    it->verdict->verdict = CS_VERDICT_UNDECIDED;
    it->next = (int)cs_map_get(expects->by_subject, record->subject, strlen(record->subject), -1);
    cs_map_put(expects->by_subject, record->subject, (int64_t)expects->count);
    expects->count++;
}

static bool is_judged(const struct cs_record *record, enum cs_judging scope)
{
    const enum cs_expect_form form = cs_expect_form_named(record->what);
    return scope == CS_JUDGE_TARGETS
               ? form == TARGET_OUTAGE || form == TARGET_LOSS || form == MISSED
               : scope == CS_JUDGE_ALL || form != AT_END ||
                     !cs_ow_is_a(record->subject, "component/");
}

struct cs_expects *cs_expects_new(struct cs_observed *world, const struct cs_judgement *judgement,
                                  enum cs_judging scope)
{
    struct cs_expects *expects = CS_NEW(world->arena, struct cs_expects);
    expects->world = world;
    expects->is_mute = scope != CS_JUDGE_ALL;
    expects->by_subject = cs_map_new(world->arena, 32);
    const struct cs_record *records = world->trace->records;
    size_t room = 0, judged = 0;
    for (size_t i = 0; i < world->trace->count; i++) {
        room += records[i].kind == CS_KIND_EXPECT;
        judged += records[i].kind == CS_KIND_EXPECT && is_judged(&records[i], scope);
    }
    expects->all = CS_NEW_ARRAY(world->arena, struct cs_expect, judged);
    expects->verdicts = CS_NEW_ARRAY(world->arena, struct cs_expect_verdict, room);
    for (size_t i = 0; expects->n_verdicts < room; i++) {
        if (records[i].kind == CS_KIND_EXPECT && is_judged(&records[i], scope)) {
            add(expects, &records[i], judgement);
        } else if (records[i].kind == CS_KIND_EXPECT) {
            expects->verdicts[expects->n_verdicts++] = (struct cs_expect_verdict){
                .expect = &records[i], .id = "", .expected = "", .verdict = CS_VERDICT_PASS,
                .took = -1};
        }
    }
    return expects;
}

void cs_expects_spare_texts(struct cs_expects *expects)
{
    expects->spares_texts = true;
}

void cs_expects_keep_awake(struct cs_expects *expects)
{
    expects->is_sleepless = true;
}

bool cs_expects_name_rule(const struct cs_expects *expects, size_t rule)
{
    for (size_t i = 0; i < expects->count; i++) {
        if (expects->all[i].rule == (int)rule) {
            return true;
        }
    }
    return false;
}

/* A target for the longest outage; or for data that nobody stores during one, such as footage. */
static bool is_of_outages(const struct cs_expect *it)
{
    return it->form == TARGET_OUTAGE || (cs_expect_is_loss(it) && it->record->object == NULL);
}

static void get_ready(struct cs_expects *expects)
{
    struct cs_observed *world = expects->world;
    size_t resources = (size_t)world->counts[CS_OW_RESOURCE];
    expects->meant = CS_NEW_ARRAY(world->arena, bool, resources + 1);
    expects->needed = cs_expect_needed(world);
    expects->stopped = CS_NEW_ARRAY(world->arena, bool, resources + 1);
    for (size_t i = 0; i < resources; i++) {
        expects->meant[i] = world->resources[i].props.set[CS_OWP_PersistentState] &&
                            world->resources[i].props.value[CS_OWP_PersistentState] == 1;
    }
    for (size_t i = 0; i < expects->count; i++) {
        struct cs_expect *it = &expects->all[i];
        it->who = cs_told_find(world, it->record->subject);
        it->about_work = it->form == OUTAGE_AT_MOST || it->form == OUTAGE_AT_LEAST ||
                         is_of_outages(it) || cs_same_text(it->record->to, "working") ||
                         cs_same_text(it->record->to, "not working");
        if (cs_expect_is_of_video(expects, it)) {
            cs_expect_list_cameras(expects, it);
        }
    }
    expects->room = resources + 1;
    expects->meant_ready = true;
    expects->awake = expects->is_sleepless ? NULL : cs_awake_new(expects);
}

/* For resources that are declared after something has happened. */
static void make_room(struct cs_expects *expects)
{
    bool **lists[] = {&expects->meant, &expects->needed, &expects->stopped};
    if ((size_t)expects->world->counts[CS_OW_RESOURCE] <= expects->room) {
        return;
    }
    for (size_t i = 0; i < CS_LEN(lists); i++) {
        bool *bigger = CS_NEW_ARRAY(expects->world->arena, bool, 2 * expects->room);
        *lists[i] = memcpy(bigger, *lists[i], expects->room * sizeof *bigger);
    }
    expects->room *= 2;
}

/* ---- deciding ---- */

void cs_expect_decide(struct cs_expects *expects, struct cs_expect *it, bool kept, uint64_t seq,
                      cs_time t_us, const char *actual)
{
    struct cs_expect_verdict *verdict = it->verdict;
    it->decided = true;
    it->actual = actual;
    it->actual_since = it->about_work || it->state == NULL ? -1 : it->since;
    verdict->verdict = kept ? CS_VERDICT_PASS : CS_VERDICT_FAIL;
    verdict->seq = seq;
    verdict->t_us = t_us;
    uint64_t before = expects->last_seq;
    if (seq == expects->last_seq && before > 0) {
        before--;
    }
    for (int i = 2; i >= 0; i--) {
        verdict->before[i] = before;
        before -= before > 0;
    }
}

static void account_outage(struct cs_expect *it, bool working, cs_time now)
{
    if (it->out_since >= 0) {
        it->count += now - it->out_since;
        it->out_since = working ? -1 : now;
    } else if (!working) {
        it->out_since = now;
    }
}

/* The record that the outage of this instant began with. */
static uint64_t outage_seq(const struct cs_expects *expects, const struct cs_expect *it)
{
    const struct cs_observed *world = expects->world;
    uint64_t first = 0;
    int role = cs_expect_role(world, it->who);
    if (role < 0) {
        return it->who.type == CS_OW_DATABASE ? expects->database_seq : it->state_seq;
    }
    const struct cs_ow_group *group = &world->groups[role];
    for (int i = 0; i < group->resource_count; i++) {
        const struct cs_ow_resource *resource = &world->resources[group->resources[i]];
        if (cs_expect_lacks(expects, group->resources[i]) && resource->work_since == world->now &&
            (first == 0 || resource->work_seq < first)) {
            first = resource->work_seq;
        }
    }
    return first != 0 ? first : expects->database_seq;
}

bool cs_expect_limits(const struct cs_expects *expects, const struct cs_expect *it,
                      enum cs_failure_type type)
{
    const char *subject = it->record->subject;
    unsigned given = 0;
    int64_t at = cs_map_get(expects->by_subject, subject, strlen(subject), -1);
    for (; at >= 0; at = expects->all[at].next) {
        const struct cs_expect *other = &expects->all[at];
        if (cs_expect_is_loss(it)) {
            given |= other->form == it->form ? other->loss_after : 0;
        } else if (other->form == TARGET_OUTAGE) {
            given |= 1U << cs_failure_type_named(other->record->to);
        }
    }
    const enum cs_failure_type limiting = cs_limiting_type(given, type);
    if (!cs_expect_is_loss(it)) {
        return limiting == cs_failure_type_named(it->record->to);
    }
    return limiting == CS_AFTER_OTHER ? it->loss_after == 0 : (it->loss_after >> limiting & 1) != 0;
}

/* What the cameras of a recording hold themselves. They lose power with the only site, or with
 * their own (X237, X238).
 */
static cs_time edge_storage(const struct cs_observed *world, struct cs_ow_ref who,
                            enum cs_failure_type type)
{
    if (who.type != CS_OW_CLIENT || who.index < 0 ||
        (type == CS_AFTER_SITE && !cs_told_has_sites(world))) {
        return 0;
    }
    struct cs_ow_ref in = world->things[CS_OW_CLIENT][who.index].in;
    const struct cs_ow_component *recorder = in.type == CS_OW_COMPONENT
                                                 ? &world->components[in.index]
                                                 : NULL;
    return recorder == NULL || (type == CS_AFTER_SITE && recorder->camera_site > 0)
               ? 0
               : recorder->edge_storage;
}

static bool limits_any(const struct cs_expects *expects, const struct cs_expect *it, unsigned types)
{
    for (enum cs_failure_type type = 0; types >> type != 0; type++) {
        if ((types >> type & 1U) != 0 && cs_expect_limits(expects, it, type)) {
            return true;
        }
    }
    return false;
}

/* A limit counts the time of an outage for which a failure of its types blocks. The failure that
 * began the outage counts as long as any blocker is no later than it. */
void cs_expect_count_outage(struct cs_expects *expects, struct cs_expect *it,
                            struct cs_outage_count *count, struct cs_lack lack)
{
    const cs_time now = expects->world->now;
    if (count->unexamined_from > 0 && now - count->unexamined_from > it->record->value) {
        it->is_overlap_unknown = true;
    }
    if (lack.is_out && !count->is_out) {
        count->began = lack.seq;
        count->is_exempt = it->form == TARGET_OUTAGE &&
                           cs_told_other_room_survives(expects->world, it->who);
        count->root = cs_told_failure_type(expects->world, count->began);
        count->length = cs_expect_is_loss(it) ? -edge_storage(expects->world, it->who, count->root)
                                              : 0;
        if (it->destroyed != nullptr && it->destroyed->t_us == now) {
            count->length += it->destroyed->value;
        }
    } else if (count->since >= 0) {
        count->length += now - count->since;
        it->longest_seq = count->length > it->longest ? count->began : it->longest_seq;
        it->longest = count->length > it->longest ? count->length : it->longest;
    }
    count->is_out = lack.is_out;
    const bool counts = lack.is_out && !count->is_exempt;
    const unsigned types = lack.blockers.types |
                           (lack.blockers.earliest <= count->began ? 1U << count->root : 0);
    count->since = counts && limits_any(expects, it, types) ? now : -1;
    if (!counts || lack.blockers.is_recorded || count->since >= 0) {
        count->unexamined_from = 0;
    } else if (count->unexamined_from == 0 && limits_any(expects, it, expects->failed_types)) {
        count->unexamined_from = now;
    }
}

/* A full standby loses old video at the rate of its note (X281). */
static void count_overwritten(const struct cs_expects *expects, struct cs_expect *it)
{
    if (it->full == nullptr) {
        return;
    }
    const double rate = it->full->has_value ? (double)it->full->value / CS_SECOND : 1;
    const double lost = (double)it->overwritten +
                        rate * (double)(expects->world->now - it->full->t_us);
    it->overwritten_now = lost < (double)CS_TIME_MAX ? (cs_time)lost : CS_TIME_MAX;
    it->longest_seq = it->overwritten_now > it->longest ? it->full->seq : it->longest_seq;
    it->longest = it->overwritten_now > it->longest ? it->overwritten_now : it->longest;
}

static void see_overwriting(struct cs_expects *expects, const struct cs_record *note)
{
    const bool begins = cs_same_text(note->what, "standby full");
    const bool destroys = cs_same_text(note->what, "video destroyed");
    if (!begins && !destroys && !cs_same_text(note->what, "overwriting ends")) {
        return;
    }
    for (int64_t at = cs_map_find(expects->by_subject, note->subject, -1); at >= 0;
         at = expects->all[at].next) {
        struct cs_expect *it = &expects->all[at];
        count_overwritten(expects, it);
        const enum cs_failure_type type =
            destroys ? CS_AFTER_STORAGE : cs_told_failure_type(expects->world, note->seq);
        const bool counts = it->counting && cs_expect_is_loss(it) &&
                            cs_expect_limits(expects, it, type);
        it->destroyed = destroys && counts ? note : it->destroyed;
        if (destroys && counts && note->value > it->longest) {
            it->longest = note->value;
            it->longest_seq = note->seq;
        } else if (!destroys) {
            it->overwritten = it->full == nullptr ? 0 : it->overwritten_now;
            it->full = begins && counts ? note : nullptr;
        }
    }
}

static void account_target(struct cs_expects *expects, struct cs_expect *it)
{
    count_overwritten(expects, it);
    struct cs_lack lack = {it->unreached_seq != 0, it->unreached_seq, it->blockers};
    if (!cs_expect_serves(expects, it->who)) {
        lack.is_out = true;
        lack.seq = it->outage.is_out ? 0 : outage_seq(expects, it);
    }
    cs_expect_count_outage(expects, it, &it->outage, lack);
    if (it->cameras != nullptr) {
        cs_expect_count_cameras(expects, it, lack);
    }
}

static void add_blocker(const struct cs_observed *world, struct cs_told_blockers *blockers,
                        const struct cs_record *record)
{
    if (record->value == 0) {
        const bool is_recorded = strcmp(record->what, CS_NO_BLOCKER) != 0;
        *blockers = (struct cs_told_blockers){is_recorded, 0, record->cause};
    }
    blockers->types |= record->cause == 0 ? 0 : 1U << cs_told_failure_type(world, record->cause);
    blockers->earliest = record->cause < blockers->earliest ? record->cause : blockers->earliest;
}

static void see_blocker(struct cs_expects *expects, const struct cs_record *record)
{
    for (int64_t at = cs_map_find(expects->by_subject, record->subject, -1); at >= 0;
         at = expects->all[at].next) {
        add_blocker(expects->world, &expects->all[at].blockers, record);
        cs_awake_add(expects, &expects->all[at]);
    }
    if (expects->recorders != nullptr) {
        const struct cs_ow_ref who = cs_told_find(expects->world, record->subject);
        if (who.type == CS_OW_CLIENT && who.index >= 0 && who.index < expects->n_recorders) {
            add_blocker(expects->world, &expects->recorders[who.index].blockers, record);
        }
    }
}

static void settle_state(struct cs_expects *expects, struct cs_expect *it, cs_time next)
{
    cs_time now = expects->world->now, due = cs_expect_deadline(it);
    bool so = cs_expect_holds(expects, it);
    if (it->form == AT) {
        if (now <= due && due < next) {
            cs_expect_decide(expects, it, so, it->state_seq, due, cs_expect_actual(expects, it));
        }
    } else if (now <= due && so != (it->form == ALWAYS)) {
        cs_expect_decide(expects, it, false, it->state_seq, now, cs_expect_actual(expects, it));
    } else if (due < next) {
        cs_expect_decide(expects, it, true, it->state_seq, due, NULL);
    }
}

void cs_expect_settle(struct cs_expects *expects, struct cs_expect *it, cs_time next)
{
    cs_time now = expects->world->now;
    if (it->form == WITHIN && it->counting) {
        cs_expect_settle_within(expects, it, next);
        return;
    }
    if (it->decided || !it->counting) {
        return;
    }
    switch (it->form) {
    case AT:
    case ALWAYS:
    case NEVER:
        settle_state(expects, it, next);
        break;
    case OUTAGE_AT_MOST:
    case OUTAGE_AT_LEAST:
        account_outage(it, cs_expect_serves(expects, it->who), now);
        break;
    case TARGET_OUTAGE:
    case TARGET_LOSS:
    case LOSS_AT_MOST:
    case LOSS_AT_LEAST:
        if (is_of_outages(it)) {
            account_target(expects, it);
        }
        break;
    case EVENT_EXACTLY:
    case EVENT_AT_LEAST:
    case EVENT_AT_MOST:
        cs_expect_settle_events(expects, it, next);
        break;
    case WITHIN:
    case AT_END:
    case VERDICT:
    case PROPERTY:
    case FAILOVERS_EXACTLY:
    case FAILOVERS_AT_LEAST:
    case FAILOVERS_AT_MOST:
    case MISSED:
    case FORMS:
        break;
    }
}

void cs_expects_settle(struct cs_expects *expects, cs_time next)
{
    if (!expects->meant_ready) {
        get_ready(expects);
    }
    if (expects->awake != NULL) {
        cs_awake_settle(expects, next);
    }
    for (size_t i = 0; expects->awake == NULL && i < expects->count; i++) {
        cs_expect_settle(expects, &expects->all[i], next);
    }
    expects->database_seq = 0;
    expects->failed_types = 0;
}

/* ---- seeing ---- */

static void see_state(struct cs_expects *expects, const struct cs_record *record,
                      const char *subject)
{
    int64_t at = cs_map_find(expects->by_subject, subject, -1);
    while (at >= 0) {
        struct cs_expect *it = &expects->all[at];
        it->state = record->to;
        it->since = record->t_us;
        it->state_seq = record->seq;
        at = it->next;
    }
}

static void see_loss_after(struct cs_expects *expects, const struct cs_record *record)
{
    for (int64_t at = cs_map_find(expects->by_subject, record->subject, -1); at >= 0;
         at = expects->all[at].next) {
        struct cs_expect *it = &expects->all[at];
        if (it->form == TARGET_LOSS &&
            (record->object == NULL || cs_same_text(record->object, it->record->rule))) {
            it->loss_after = it->verdict->loss_after = cs_failure_types_named(record->to);
        }
    }
}

static void see_owner(struct cs_expects *expects, const struct cs_record *record)
{
    for (int64_t at = cs_map_find(expects->by_subject, record->subject, -1); at >= 0;
         at = expects->all[at].next) {
        cs_expect_see_owner(expects, &expects->all[at], record);
    }
}

static void see_meaning(struct cs_expects *expects, const struct cs_record *record)
{
    const struct cs_observed *world = expects->world;
    if (world->subject.type != CS_OW_RESOURCE || !expects->meant_ready) {
        return;
    }
    int resource = world->subject.index;
    if (world->to == CS_OWS_ONLINE) {
        expects->meant[resource] = true;
        expects->stopped[resource] = false;
    } else if (world->to == CS_OWS_OFFLINE) {
        bool by_action = expects->acted_seq != 0 && expects->acted_seq == world->disturbed_seq &&
                         record->seq > expects->acted_seq;
        if (by_action && expects->acted_on == resource) {
            expects->stopped[resource] = expects->stopped[resource] || expects->meant[resource];
            expects->meant[resource] = false;
        }
    }
}

static void see_action(struct cs_expects *expects, const struct cs_record *record)
{
    struct cs_ow_ref object = expects->world->object;
    expects->acted_seq = record->seq;
    expects->acted_on = object.type == CS_OW_RESOURCE ? object.index : -1;
    for (size_t i = 0; i < expects->count; i++) {
        struct cs_expect *it = &expects->all[i];
        if (!it->counting && cs_same_text(it->record->from, record->subject)) {
            it->counting = true;
            it->start = record->t_us;
            it->start_seq = record->seq;
            if (it->form == WITHIN && expects->meant_ready && cs_expect_holds(expects, it)) {
                it->held = it->before = true;
                it->reached = it->start;
                it->is_old_claim = cs_same_text(it->record->to, "Online") &&
                                   cs_expect_works(expects, it->who);
            }
        }
    }
}

static bool may_stop_database(const struct cs_observed *world, const struct cs_record *record)
{
    bool is_state = record->kind == CS_KIND_STATE;
    enum cs_ow_type type = world->subject.type;
    return (type == CS_OW_DATABASE && (is_state || record->kind == CS_KIND_SET)) ||
           (type == CS_OW_INSTANCE && record->kind == CS_KIND_FAULT) ||
           (type == CS_OW_COMPUTER && is_state && world->to == CS_OWS_FROZEN);
}

void cs_expects_see(struct cs_expects *expects, const struct cs_record *record)
{
    if (record->kind == CS_KIND_BLOCKER) {
        see_blocker(expects, record);
        return;
    }
    expects->last_seq = record->seq;
    if (may_stop_database(expects->world, record)) {
        expects->database_seq = record->seq;
    }
    if (!expects->meant_ready && expects->world->started) {
        get_ready(expects);
    } else if (expects->meant_ready && record->kind == CS_KIND_DECLARE) {
        make_room(expects);
    }
    if (record->kind == CS_KIND_DECLARE || record->kind == CS_KIND_LINK) {
        expects->awake = NULL; /* roles may have other resources than at the start */
    }
    if (expects->awake != NULL) {
        cs_awake_see(expects, record);
    }
    cs_expect_see_cameras(expects, record);
    bool client = expects->world->subject.type == CS_OW_CLIENT &&
                  !cs_told_reworded(expects->world, record);
    if (record->kind == CS_KIND_WORK && client) {
        see_state(expects, record, record->subject);
    } else if (record->kind == CS_KIND_STATE) {
        see_state(expects, record, record->subject);
        see_meaning(expects, record);
    } else if (record->kind == CS_KIND_SET && strcmp(record->what, "DataLossAfter") == 0) {
        see_loss_after(expects, record);
    } else if (record->kind == CS_KIND_NOTE && client) {
        see_overwriting(expects, record);
    } else if (record->kind == CS_KIND_OWNER) {
        see_owner(expects, record);
    } else if (record->kind == CS_KIND_VOTE) {
        see_state(expects, record,
                  cs_arena_printf(expects->world->arena, "vote/%s", cs_ow_name(record->subject)));
    } else if (record->kind == CS_KIND_ACTION) {
        see_action(expects, record);
    } else if (record->kind == CS_KIND_FAULT && record->from == NULL && expects->count > 0) {
        expects->failed_types |= 1U << cs_told_failure_type(expects->world, record->seq);
    } else if (record->kind == CS_KIND_EVENT && expects->has_events) {
        for (size_t i = 0; i < expects->count; i++) {
            cs_expect_see_event(expects, &expects->all[i], record);
        }
    }
}

/* ---- finishing ---- */

static void finish_verdict(struct cs_expects *expects, struct cs_expect *it,
                           struct cs_judgement *judgement)
{
    if (it->rule < 0) {
        cs_expect_decide(expects, it, false, 0, expects->world->now, NULL);
        return;
    }
    struct cs_rule_verdict *rule = &judgement->rules[it->rule];
    const char *actual = cs_verdict_text(rule->verdict);
    rule->fail_expected |= cs_same_text(it->record->to, "fail");
    cs_expect_decide(expects, it, cs_same_text(it->record->to, actual), rule->failed_seq,
                     rule->failed_t_us, actual);
    if (rule->verdict == CS_VERDICT_UNDECIDED && it->verdict->verdict == CS_VERDICT_FAIL) {
        it->decided = false;
        it->verdict->verdict = CS_VERDICT_UNDECIDED;
    }
}

/* What a target for data loss that is not missed rests on; NULL: nothing doubtful. */
static const char *loss_warning(const struct cs_expects *expects, const struct cs_expect *it)
{
    struct cs_arena *arena = expects->world->arena;
    const char *name = cs_ow_name(it->record->object);
    const struct cs_record *target = it->record;
    const struct cs_lost_data at_worst = cs_told_lost_data(expects->world, target->object, true);
    if (it->longest <= target->value && (at_worst.everything || at_worst.most > target->value)) {
        return cs_arena_printf(arena, "if what has lost power is destroyed, %s loses %s", name,
                               at_worst.with_backups ? "all data and its backups"
                               : at_worst.everything ? "all data"
                                                     : "more data than the target allows");
    }
    return it->lost.is_place_assumed
               ? cs_arena_printf(arena,
                                 "the design doesn't describe the place of the backups of %s "
                                 "(BackupTarget), so they are assumed to survive",
                                 name)
               : NULL;
}

/* Video storage that isn't repaired by the end is destroyed, as the disk of a database is. */
static void see_lost_recordings(struct cs_expects *expects, struct cs_expect *it)
{
    const struct cs_observed *world = expects->world;
    if (!cs_expect_is_loss(it) || it->who.type != CS_OW_CLIENT || it->who.index < 0 ||
        !cs_expect_limits(expects, it, CS_AFTER_STORAGE)) {
        return;
    }
    const struct cs_ow_ref in = world->things[CS_OW_CLIENT][it->who.index].in;
    const struct cs_ow_fault *fault =
        in.type != CS_OW_COMPONENT || world->components[in.index].has_second_copy
            ? NULL
            : cs_told_fault(world, (struct cs_faults){.thing = in, .what = "FailVideoStorage"});
    if (fault != NULL) {
        it->lost = (struct cs_lost_data){.everything = true, .seq = fault->record->seq};
        it->longest = CS_TIME_MAX;
    }
}

static void finish_target(struct cs_expects *expects, struct cs_expect *it)
{
    const struct cs_record *target = it->record;
    cs_time now = expects->world->now;
    bool open = false;
    uint64_t seq = it->state_seq;
    if (is_of_outages(it)) {
        account_target(expects, it);
        see_lost_recordings(expects, it);
        seq = it->lost.everything ? it->lost.seq : it->longest_seq != 0 ? it->longest_seq : seq;
        /* An outage that lasts may still become too long. */
        it->verdict->is_ongoing = it->outage.since >= 0;
        open = it->is_overlap_unknown || it->outage.unexamined_from > 0;
        for (int c = 0; it->cameras != nullptr && c < expects->n_recorders; c++) {
            it->verdict->is_ongoing |= it->cameras[c].since >= 0;
            open |= it->cameras[c].unexamined_from > 0;
        }
        open |= it->verdict->is_ongoing;
        it->verdict->is_explained = it->verdict->is_explained || it->is_overlap_unknown;
    } else if (limits_any(expects, it,
                          expects->happened.failure_types == 0 ? 1U << CS_AFTER_OTHER
                                                               : expects->happened.failure_types)) {
        /* A restore or forced failover doesn't say which of the run's failures it follows. */
        it->lost = cs_told_lost_data(expects->world, target->object, false);
        it->longest = it->lost.everything ? CS_TIME_MAX : it->lost.most;
        open = it->lost.unknown || it->lost.has_diverged;
        seq = it->lost.seq;
        it->verdict->warning = it->form == TARGET_LOSS ? loss_warning(expects, it) : NULL;
    }
    it->verdict->measured = it->longest;
    it->verdict->tested = true;
    bool is_limit = it->form != LOSS_AT_LEAST;
    bool reached = is_limit ? it->longest > target->value : it->longest >= target->value;
    if (!open || reached) {
        cs_expect_decide(expects, it, reached != is_limit, seq, now, NULL);
    }
}

/* An outage that lasts may still become longer than the limit. */
static void finish_outage(struct cs_expects *expects, struct cs_expect *it)
{
    cs_time now = expects->world->now;
    account_outage(it, cs_expect_serves(expects, it->who), now);
    bool is_limit = it->form == OUTAGE_AT_MOST;
    bool reached = is_limit ? it->count > it->record->value : it->count >= it->record->value;
    if (it->out_since < 0 || reached) {
        cs_expect_decide(expects, it, reached != is_limit, it->state_seq, now, NULL);
    }
}

static void finish_one(struct cs_expects *expects, struct cs_expect *it,
                       struct cs_judgement *judgement)
{
    cs_time now = expects->world->now;
    if (it->form == VERDICT) {
        finish_verdict(expects, it, judgement);
        return;
    }
    if (it->form == WITHIN) {
        cs_expect_finish_within(expects, it);
    }
    if (it->decided || !it->counting) {
        return;
    }
    switch (it->form) {
    case ALWAYS:
    case NEVER:
        if (!it->record->has_value) {
            cs_expect_decide(expects, it, true, it->state_seq, now, NULL);
        }
        break;
    case AT_END:
        cs_expect_decide(expects, it, cs_expect_holds(expects, it), it->state_seq, now,
                         cs_expect_actual(expects, it));
        break;
    case EVENT_EXACTLY:
    case EVENT_AT_LEAST:
    case EVENT_AT_MOST:
        cs_expect_finish_events(expects, it);
        break;
    case OUTAGE_AT_MOST:
    case OUTAGE_AT_LEAST:
        finish_outage(expects, it);
        break;
    case TARGET_OUTAGE:
    case TARGET_LOSS:
    case LOSS_AT_MOST:
    case LOSS_AT_LEAST:
        finish_target(expects, it);
        break;
    case FAILOVERS_EXACTLY:
    case FAILOVERS_AT_LEAST:
    case FAILOVERS_AT_MOST:
        cs_expect_finish_failovers(expects, it);
        break;
    case PROPERTY:
        cs_expect_finish_property(expects, it);
        break;
    case FORMS:
        cs_expect_decide(expects, it, false, 0, now, NULL);
        break;
    case WITHIN:
    case AT:
    case VERDICT:
    case MISSED:
        break;
    }
}

static cs_time time_taken(const struct cs_expect *it)
{
    bool is_reached = it->form == WITHIN || it->must_come;
    return is_reached && it->reached >= 0                              ? it->reached - it->start
           : it->form == OUTAGE_AT_MOST || it->form == OUTAGE_AT_LEAST ? it->count
           : it->form == TARGET_OUTAGE                                 ? it->longest
                                                                       : -1;
}

void cs_expects_finish(struct cs_expects *expects, struct cs_judgement *judgement)
{
    judgement->expectations = expects->verdicts;
    judgement->expectation_count = expects->n_verdicts;
    if (expects->count > 0) {
        expects->happened = cs_expect_happened(expects->world);
    }
    bool may_accept = false;
    for (struct cs_expect *it = expects->all; it < expects->all + expects->count; it++) {
        finish_one(expects, it, judgement);
        bool spared = expects->is_mute ||
                      (expects->spares_texts && it->verdict->verdict == CS_VERDICT_PASS);
        it->verdict->expected = spared ? "" : cs_expect_wanted(expects, it);
        it->verdict->took = time_taken(it);
        if (it->verdict->verdict != CS_VERDICT_PASS) {
            it->verdict->sentence = expects->is_mute ? "" : cs_expect_sentence(expects, it);
        } else {
            cs_expect_review(expects, it);
        }
        may_accept |= it->form == MISSED || it->verdict->verdict == CS_VERDICT_FAIL;
    }
    if (may_accept) {
        cs_accept_misses(expects->world->arena, judgement);
    }
}
