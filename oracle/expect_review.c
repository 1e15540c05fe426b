/* oracle/expect_review.c: whether an expectation that passed proves anything. */
#include "oracle/expect_private.h"

#include <string.h>

#include "oracle/observed/faults.h"
#include "oracle/observed/software.h"
#include "oracle/rules/recording_servers.h"

/* ---- Targets ---- */

static bool had_failure(const struct cs_expects *expects, const struct cs_expect *it)
{
    bool had = it->longest > 0;
    const unsigned types = expects->happened.failure_types;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        had = had || ((types >> type & 1) != 0 &&
                      cs_expect_limits(expects, it, (enum cs_failure_type)type));
    }
    return had;
}

/* Whether the record is of an action that had to take place, and never did. */
static bool is_missed_action(const struct cs_record *record)
{
    static const char never[] = "it never happened";
    return record->kind == CS_KIND_NO_EFFECT && record->to == nullptr &&
           strncmp(record->what, never, strlen(never)) == 0;
}

/* The first action that did not take place and may have counted for the target; NULL: none. */
static const char *missing_action(const struct cs_expects *expects, const struct cs_expect *it)
{
    for (size_t i = 0; i < expects->happened.n_missed; i++) {
        const struct cs_record *record = expects->happened.missed[i];
        if (is_missed_action(record)) {
            return cs_arena_printf(expects->world->arena, "action %s", cs_ow_name(record->subject));
        }
        if (cs_expect_limits(expects, it,
                             cs_told_action_type(expects->world, record->to, record)) ||
            (strcmp(record->to, "PowerLoss") == 0 &&
             cs_expect_limits(expects, it, CS_AFTER_SITE))) {
            return record->object == nullptr
                       ? record->to
                       : cs_arena_printf(expects->world->arena, "%s %s", record->to,
                                         cs_ow_name(record->object));
        }
    }
    return nullptr;
}

/* The time between the first and the last power loss, where all nodes lose power one after the
 * other within a minute, as when their batteries run out; else 0. */
static cs_time staggered_power_loss(const struct cs_observed *world)
{
    int nodes = world->counts[CS_OW_NODE];
    cs_time *lost = CS_NEW_ARRAY(world->arena, cs_time, (size_t)nodes + 1);
    for (int n = 0; n < nodes; n++) {
        lost[n] = -CS_HOUR;
    }
    for (size_t i = 0; i < world->trace->count; i++) {
        const struct cs_record *record = &world->trace->records[i];
        if (record->kind != CS_KIND_FAULT || strcmp(record->what, "PowerLoss") != 0 ||
            strncmp(record->subject, "host/", strlen("host/")) != 0) {
            continue;
        }
        cs_time first = record->t_us;
        for (int n = 0; n < nodes; n++) {
            bool is_it = strcmp(cs_told_node_name(world, n), cs_ow_name(record->subject)) == 0;
            lost[n] = is_it ? record->t_us : lost[n];
            first = lost[n] < first ? lost[n] : first;
        }
        if (first < record->t_us && record->t_us - first <= CS_MINUTE) {
            return record->t_us - first;
        }
    }
    return 0;
}

/* Whether there is a run of the Server Configurator by which nobody should
 * plan: the cluster takes it for a failure, or its monitoring is paused, which Windows cannot do
 * (guide, page 17). */
static bool misuses_configurator(const struct cs_observed *world)
{
    bool is_paused = false, has_run = false, is_misused = false;
    for (size_t i = 0; i < world->trace->count; i++) {
        const struct cs_record *it = &world->trace->records[i];
        const bool is_action = it->kind == CS_KIND_ACTION;
        is_paused |= is_action && !has_run && cs_same_text(it->what, "Suspend-Monitoring");
        has_run |= is_action && cs_same_text(it->what, "Configure-Server");
        is_misused |= has_run &&
                      (is_paused || (it->kind == CS_KIND_COUNT && world->pair == nullptr &&
                                     cs_same_text(it->to, "allowed")));
    }
    return is_misused;
}

struct cs_happened cs_expect_happened(const struct cs_observed *world)
{
    struct cs_happened happened = {.failure_types = cs_told_failure_types(world)};
    happened.misuses_configurator = happened.failure_types == 1U << CS_AFTER_MAINTENANCE &&
                                    misuses_configurator(world);
    for (size_t i = world->trace->inherited; i < world->trace->count; i++) {
        const struct cs_record *record = &world->trace->records[i];
        if (is_missed_action(record) || cs_is_left_out_fault(record)) {
            CS_APPEND(world->arena, happened.missed, happened.n_missed) = record;
        }
    }
    return happened;
}

/* Why the run did not test the target; NULL: it did. Sets *is_doubtful if it may have. */
static const char *why_untested(const struct cs_expects *expects, const struct cs_expect *it,
                                bool *is_doubtful)
{
    struct cs_arena *arena = expects->world->arena;
    if (cs_expect_is_empty(expects->world, it->who)) {
        return "the design has no resource in such a role";
    }
    const char *missing = missing_action(expects, it);
    if (missing != nullptr) {
        return cs_arena_printf(arena, "%s did not take place", missing);
    }
    if (it->form == TARGET_OUTAGE && it->longest > 0 && expects->happened.misuses_configurator) {
        return "this is not a way to use the Server Configurator that you can plan by";
    }
    if (had_failure(expects, it)) {
        const bool is_safe = it->form == TARGET_LOSS && it->record->object != nullptr &&
                             it->lost.seq == 0 && !it->lost.is_copy_lost;
        return is_safe ? "the run neither destroys the database nor replaces a copy of it"
                       : nullptr;
    }
    if (it->form == TARGET_LOSS && it->loss_after != 0) {
        return cs_arena_printf(arena, "the run had no %s",
                               cs_failure_types_title(arena, it->loss_after));
    }
    enum cs_failure_type type = it->form == TARGET_OUTAGE ? cs_failure_type_named(it->record->to)
                                                          : CS_AFTER_OTHER;
    cs_time apart = type == CS_AFTER_SITE ? staggered_power_loss(expects->world) : 0;
    if (apart > 0) {
        *is_doubtful = true;
        return cs_arena_printf(arena,
                               "the nodes lost power %s apart. For a site failure, give their "
                               "power losses the same time",
                               cs_told_span(expects->world, apart));
    }
    return type == CS_AFTER_OTHER
               ? "the run had no failure that it applies to"
               : cs_arena_printf(arena, "the run had no %s", cs_failure_types[type].title);
}

/* Whether a Smart Client that sees the service lives on its token alone (X41, X42). */
static bool has_expiring_token(const struct cs_observed *world, const struct cs_ow_thing *client)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *copy = &world->copies[i];
        if (copy->state == CS_OWS_WAITING && cs_ow_set_has(&client->seen_by, copy->component)) {
            return true;
        }
    }
    return false;
}

/* Whether the Identity Provider that serves the client runs on with a certificate that it will not
 * start with, once IIS recycles its pool (X94). */
static bool awaits_recycling(const struct cs_observed *world, const struct cs_ow_thing *client)
{
    const struct cs_ow_thing *certificate = cs_told_thing_of(world, CS_OW_CERTIFICATE,
                                                             client->machine);
    return certificate != nullptr && certificate->since > 0 && certificate->state != CS_OWS_VALID &&
           certificate->state != CS_OWS_NO_PERMISSION &&
           world->data_protection == CS_OW_BY_CERTIFICATE;
}

/* What has begun and will interrupt the target's service after the end of the run; NULL: nothing.
 */
static const char *pending_consequence(const struct cs_observed *world, const struct cs_expect *it)
{
    if (it->form != TARGET_OUTAGE || it->who.type != CS_OW_CLIENT) {
        return nullptr;
    }
    const struct cs_ow_thing *client = &world->things[CS_OW_CLIENT][it->who.index];
    bool needs_token = cs_ow_begins(client->name, "Live and playback") ||
                       cs_ow_begins(client->name, "Events and alarms");
    if (needs_token && has_expiring_token(world, client)) {
        return "the operators' tokens expire";
    }
    bool logs_in = cs_ow_begins(client->name, "Log in") ||
                   cs_ow_begins(client->name, "Configuration");
    return logs_in && awaits_recycling(world, client) ? "IIS restarts the Identity Provider"
                                                      : nullptr;
}

/* Whether the trace sets the flag for the subject, which may be nullptr. */
static bool has_flag(const struct cs_trace *trace, const char *subject, const char *flag)
{
    for (size_t i = 0; subject != nullptr && i < trace->count && trace->records[i].t_us == 0; i++) {
        const struct cs_record *it = &trace->records[i];
        if (it->kind == CS_KIND_SET && it->what[0] == flag[0] && cs_same_text(it->what, flag) &&
            cs_same_text(it->subject, subject)) {
            return true;
        }
    }
    return false;
}

/* Whether a standby of the recording has also replaced a server that has no bit rate. */
static bool shares_with_unrated(const struct cs_trace *trace, const char *recording)
{
    const struct cs_record *const end = trace->records + trace->count;
    for (const struct cs_record *own = trace->records; own < end; own++) {
        if (own->kind != CS_KIND_NOTE || !cs_same_text(own->what, "cameras taken over") ||
            !cs_same_text(own->subject, recording)) {
            continue;
        }
        for (const struct cs_record *it = trace->records; it < end; it++) {
            if (it->kind == CS_KIND_LINK && cs_same_text(it->what, "replaces") &&
                cs_same_text(it->subject, own->object) &&
                has_flag(trace, it->object, "LacksBitRate")) {
                return true;
            }
        }
    }
    return false;
}

/* What the design leaves open, so that the run can't meet the target; nullptr: nothing. */
static const char *open_question(const struct cs_observed *world, const struct cs_expect *it)
{
    const char *database = it->lost.seq != 0 ? it->record->object : nullptr;
    if (has_flag(world->trace, database, "LacksBitRate")) {
        return "video without a bit rate shares the link of the replica";
    }
    const int recorder = it->who.type == CS_OW_CLIENT ? cs_recorder_of(world, it->who.index) : -1;
    if (recorder < 0) {
        return nullptr;
    }
    if (it->form == TARGET_LOSS && it->outage.began != 0 &&
        shares_with_unrated(world->trace, it->record->subject)) {
        return "its standby also holds video that has no bit rate";
    }
    const char *name = world->components[recorder].name;
    const char *id = cs_arena_printf(world->arena, "component/%s", name);
    return has_flag(world->trace, id, "ExceedsLink")
               ? cs_arena_printf(world->arena, "the live video of %s does not fit its link", name)
           : it->outage.began != 0 && has_flag(world->trace, id, "LacksBitRate")
               ? cs_arena_printf(world->arena,
                                 "%s has no bit rate, so its standby may be too small", name)
               : nullptr;
}

static void review_target(const struct cs_expects *expects, struct cs_expect *it)
{
    struct cs_expect_verdict *verdict = it->verdict;
    const char *pending = pending_consequence(expects->world, it);
    bool is_doubtful = false;
    const char *why = why_untested(expects, it, &is_doubtful);
    if (why != nullptr) {
        verdict->verdict = is_doubtful ? CS_VERDICT_UNDECIDED : CS_VERDICT_NOT_EXERCISED;
        verdict->tested = false;
        verdict->is_explained = true;
        verdict->took = -1;
        verdict->sentence = expects->is_mute
                                ? ""
                                : cs_arena_printf(expects->world->arena,
                                                  "the %s%s was not tested: %s", verdict->id,
                                                  strchr(verdict->id, ',') ? "," : "", why);
    } else if (it->outage.is_exempt && it->longest == 0 && verdict->verdict == CS_VERDICT_PASS) {
        verdict->verdict = CS_VERDICT_NOT_EXERCISED;
        verdict->is_explained = true;
        verdict->took = -1;
        verdict->sentence = cs_arena_printf(expects->world->arena,
                                            "the %s%s is judged in the control rooms that survive",
                                            verdict->id, strchr(verdict->id, ',') ? "," : "");
    } else if (verdict->verdict == CS_VERDICT_PASS &&
               open_question(expects->world, it) != nullptr) {
        verdict->verdict = CS_VERDICT_UNDECIDED;
        verdict->is_explained = true;
        verdict->sentence = cs_arena_printf(expects->world->arena, "the %s%s is undecided: %s",
                                            verdict->id, strchr(verdict->id, ',') ? "," : "",
                                            open_question(expects->world, it));
    } else if (pending != nullptr && verdict->verdict == CS_VERDICT_PASS) {
        verdict->verdict = CS_VERDICT_UNDECIDED;
        verdict->is_explained = true;
        verdict->sentence = cs_arena_printf(
            expects->world->arena,
            "the %s%s is undecided: the run ended at %s, before %s. Simulate a longer time",
            verdict->id, strchr(verdict->id, ',') ? "," : "",
            cs_expect_clock(expects, expects->world->now), pending);
    }
}

/* ---- Other expectations ---- */

/* A state that has to last until the end is only what the cluster believes, if its node failed and
 * the run ended before anybody noticed. */
static void review_end(const struct cs_expects *expects, struct cs_expect *it)
{
    const char *truth = cs_expect_unnoticed(expects, it);
    if (truth[0] != '\0') {
        it->verdict->verdict = CS_VERDICT_UNDECIDED;
        it->verdict->is_explained = true;
        it->verdict->sentence = cs_arena_printf(
            expects->world->arena,
            "%s was only reported as %s%s: the run ended at %s, before the cluster noticed the "
            "failure. Simulate a longer time",
            it->record->subject, it->state, truth, cs_expect_clock(expects, expects->world->now));
    }
}

static bool acts_at_start(const struct cs_trace *trace)
{
    for (size_t i = 0; i < trace->count && trace->records[i].t_us == 0; i++) {
        if (trace->records[i].kind == CS_KIND_ACTION) {
            return true;
        }
    }
    return false;
}

/* Why the expectation could not have failed; NULL: it could. */
static const char *why_certain(const struct cs_expects *expects, const struct cs_expect *it)
{
    const struct cs_observed *world = expects->world;
    const struct cs_record *record = it->record;
    if (it->form == WITHIN && record->from == nullptr && record->value > 0 && it->reached == 0 &&
        !acts_at_start(world->trace)) {
        return cs_arena_printf(world->arena,
                               "%s is %s from the start. Add \"after\" with the id of an action, "
                               "or use \"always\" or \"at\".",
                               cs_ow_name(record->subject), cs_expect_word(record->to));
    }
    if (it->form == WITHIN && record->from != nullptr && it->before) {
        return cs_arena_printf(world->arena,
                               "%s was already %s%s%s before action %s, which did not change that. "
                               "If it must stay so, use \"always\".",
                               cs_ow_name(record->subject), cs_expect_word(record->to),
                               record->object == nullptr ? "" : " on ",
                               record->object == nullptr ? "" : cs_ow_name(record->object),
                               cs_ow_name(record->from));
    }
    if (it->form == OUTAGE_AT_MOST && record->value >= world->now - it->start) {
        return cs_arena_printf(world->arena,
                               "it allows %s of downtime in %s of simulated time. Lower the limit, "
                               "or simulate a longer time.",
                               cs_told_span(world, record->value),
                               cs_told_span(world, world->now - it->start));
    }
    return nullptr;
}

/* Takes back a pass if the run ended before a consequence that could break it. */
static void review_pending(const struct cs_expects *expects, struct cs_expect *it)
{
    const struct cs_observed *world = expects->world;
    const struct cs_record *note = cs_expect_pending(expects, it);
    if (note == nullptr) {
        return;
    }
    it->verdict->verdict = CS_VERDICT_UNDECIDED;
    it->verdict->is_explained = true;
    it->verdict->sentence = cs_arena_printf(
        world->arena, "the run ended too early, at %s: %s would %s at %s. Simulate a longer time",
        cs_expect_clock(expects, world->now), note->subject,
        cs_same_text(note->to, "standby full")
            ? "fill the disk of its standby"
            : cs_arena_printf(world->arena, "become %s", cs_expect_word(note->to)),
        cs_expect_clock(expects, note->value / CS_SECOND * CS_SECOND));
}

void cs_expect_review(const struct cs_expects *expects, struct cs_expect *it)
{
    if (it->form == TARGET_OUTAGE || it->form == TARGET_LOSS) {
        review_target(expects, it);
    } else if (it->form == AT_END ||
               ((it->form == ALWAYS || it->form == NEVER) && !it->record->has_value)) {
        review_end(expects, it);
    }
    if (it->verdict->verdict == CS_VERDICT_PASS) {
        review_pending(expects, it);
    }
    const char *why = it->verdict->verdict == CS_VERDICT_PASS && !expects->is_mute
                          ? why_certain(expects, it)
                          : nullptr;
    if (why != nullptr) {
        it->verdict->warning = cs_arena_printf(
            expects->world->arena, "Expectation %s cannot fail: %s", it->verdict->id, why);
    }
}
