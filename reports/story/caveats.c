/* What "not affected" must not be read without: see cs_caveats_find. */
#include <string.h>

#include "language/english/infrastructure.h"
#include "language/english/notices.h"
#include "language/language.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/partial.h"
#include "outcome/pool.h"
#include "reports/story/replicas.h"

enum { MOST_CAVEATS = 7, ROLE_CLUSTER_AND_CLIENT = 3 };

/* The list must have room. `record` may be NULL. */
static void add_caveat(const struct cs_story *story, struct cs_notices *notices,
                       enum cs_notice_kind kind, const char *text, const struct cs_record *record)
{
    notices->list[notices->count++] = (struct cs_notice){
        .kind = kind,
        .text = text,
        .brief = cs_arena_printf(story->arena, "%s.", text),
        .seq = record == nullptr ? 0 : record->seq,
        .subject = record == nullptr ? nullptr : record->subject};
}

/* Whether the resource failed by itself in this outage, or was stopped by itself. That it goes down
 * with its role and starts a few seconds after the rest of it is not worth a word. */
static bool is_own_failure(const struct cs_served *resource, const struct cs_served *role,
                           const struct cs_outage *outage)
{
    cs_time alone = cs_time_available(role, outage->from, outage->to);
    const char *target = outage->root == nullptr ? nullptr : cs_story_target(outage->root);
    if (alone == 0 || outage->began == nullptr) {
        return false;
    }
    if (outage->lasts || cs_same_text(target, resource->told->id)) {
        return true;
    }
    for (const struct cs_record *at = outage->began; at < outage->ended; at++) {
        if (at->kind == CS_KIND_DETECT && strcmp(at->subject, resource->told->id) == 0) {
            return true;
        }
    }
    return false;
}

/* What users go without while an auxiliary resource does not work. */
static enum cs_fixed_text loss_of(const struct cs_told *resource)
{
    return strcmp(resource->type, "SQL Server Agent") == 0                      ? CS_T_CAVEAT_AGENT
           : strcmp(resource->type, "Distributed Transaction Coordinator") == 0 ? CS_T_CAVEAT_DTC
                                                                                : CS_T_CAVEAT_SIDE;
}

static void add_auxiliary(const struct cs_story *story, const struct cs_outages *outages,
                          struct cs_notices *found)
{
    struct cs_few_names names = {0};
    const struct cs_record *first = nullptr;
    cs_time longest = 0;
    bool lasts = false;
    enum cs_fixed_text why = CS_T_CAVEAT_SIDE;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *resource = &outages->served[i];
        /* What a part of XProtect gives people is among the services. */
        bool is_unlisted = resource->is_auxiliary && cs_story_is_service(resource->told) &&
                           cs_next_link(story, nullptr, nullptr, "runs-as", resource->told->id) ==
                               nullptr;
        const struct cs_served *role = is_unlisted
                                           ? cs_served_find(outages, resource->told->container)
                                           : nullptr;
        for (size_t k = 0; role != nullptr && k < resource->n_outages; k++) {
            const struct cs_outage *outage = &resource->outages[k];
            if (is_own_failure(resource, role, outage)) {
                cs_few_names_add(&names, resource->told->name);
                why = first == nullptr || why == loss_of(resource->told) ? loss_of(resource->told)
                                                                         : CS_T_CAVEAT_SIDE;
                first = first == nullptr ? outage->began : first;
                longest = resource->total > longest ? resource->total : longest;
                lasts = lasts || outage->lasts;
            }
        }
    }
    if (first != nullptr) {
        add_caveat(story, found, CS_NOTICE_AUXILIARY,
                   CS_FILLED(story->arena, story->language,
                             lasts ? CS_T_CAVEAT_AUXILIARY_LASTS : CS_T_CAVEAT_AUXILIARY,
                             {"names", cs_few_names_and(story, &names)},
                             {"count", cs_count_text(story, names.count)},
                             {"span", cs_span_text(story, longest)},
                             {"why", story->language->texts[why]}),
                   first);
    }
}

static bool is_recording_at(const struct cs_outages *outages, cs_time at)
{
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (cs_is_client(served, CS_CLIENT_RECORDING) &&
            cs_time_available(served, at, at + 1) > 0) {
            return true;
        }
    }
    return false;
}

/* With a camera network, recording goes on without the network of the clients. */
static void add_camera_network(const struct cs_story *story, const struct cs_outages *outages,
                               struct cs_notices *found)
{
    struct cs_few_names names = {0};
    const struct cs_record *first = nullptr;
    const struct cs_record *cameras = cs_next_link(story, nullptr, story->cluster, "cameras-on",
                                                   nullptr);
    for (const struct cs_record *at = story->begin; cameras != nullptr && at < story->end; at++) {
        if (at->kind != CS_KIND_FAULT || !cs_is_verb(at->what, CS_V_FAIL_NETWORK)) {
            continue;
        }
        const struct cs_told *network = cs_story_entity(story, at->subject);
        if (network != nullptr && network->number == ROLE_CLUSTER_AND_CLIENT &&
            strcmp(cameras->object, at->subject) != 0 && is_recording_at(outages, at->t_us)) {
            cs_few_names_add(&names, network->name);
            first = first == nullptr ? at : first;
        }
    }
    if (first != nullptr) {
        add_caveat(story, found, CS_NOTICE_ASSUMED,
                   CS_FILLED(story->arena, story->language, CS_T_CAVEAT_CAMERA_NETWORK,
                             {"names", cs_few_names_text(story, &names, ", ")},
                             {"cameras", cs_story_name(cameras->object)}),
                   first);
    }
}

/* Cameras are in no fault domain, whether or not the design names their network. */
static void add_camera_link(const struct cs_story *story, const struct cs_outages *outages,
                            struct cs_notices *found)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    for (size_t i = 0; i < faults.count; i++) {
        const struct cs_record *fault = faults.list[i];
        if (cs_is_verb(fault->what, CS_V_CUT_LINK) && is_recording_at(outages, fault->t_us)) {
            add_caveat(story, found, CS_NOTICE_ASSUMED,
                       story->language->texts[CS_T_CAVEAT_CAMERA_LINK], fault);
            return;
        }
    }
}

/* Whether a role that serves somebody was unavailable for all of the wait for a retry. */
static bool decides_outage(const struct cs_story *story, const struct cs_outages *outages,
                           const struct cs_record *wait)
{
    const struct cs_served *role = cs_served_find(outages,
                                                  cs_story_container(story, wait->subject));
    cs_time end = wait->value < story->horizon ? wait->value : story->horizon;
    return role != nullptr && !role->told->is_core_group && end > wait->t_us &&
           cs_time_available(role, wait->t_us, end) == 0;
}

/* A fault that stands lets every retry fail: then the period decides nothing. */
static bool is_futile(const struct cs_story *story, cs_time at)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    for (size_t i = 0; i < faults.count; i++) {
        if (cs_fault_stands(story, faults.list[i], at)) {
            return true;
        }
    }
    return false;
}

/* The role's FailoverPeriod if it decided the wait for this retry: the limit refused a failover,
 * although everything was repaired. NULL: it didn't. */
static const struct cs_record *deciding_period(const struct cs_story *story,
                                               const struct cs_record *wait)
{
    const char *role = cs_story_container(story, wait->subject);
    const struct cs_record *it = wait;
    while (it > story->begin && wait->t_us - it->t_us < CS_MINUTE &&
           !(it->kind == CS_KIND_COUNT && cs_same_text(it->subject, role) &&
             cs_same_text(it->to, "refused"))) {
        it--;
    }
    const struct cs_records repairs = cs_records_of(story, CS_KIND_REPAIR);
    return it->kind == CS_KIND_COUNT && repairs.count > 0 && repairs.list[repairs.count - 1] < it
               ? cs_story_set(story, role, "FailoverPeriod", wait->t_us)
               : nullptr;
}

static void add_retry_period(const struct cs_story *story, const struct cs_outages *outages,
                             struct cs_notices *found)
{
    const struct cs_records waits = cs_records_of(story, CS_KIND_WAIT);
    for (size_t i = waits.count; i-- > 0;) {
        const struct cs_record *wait = waits.list[i];
        const struct cs_record *set = cs_story_is_retry(wait) ? cs_story_set(story, wait->subject,
                                                                             wait->what, wait->t_us)
                                                              : nullptr;
        if (set != nullptr && !cs_same_text(set->rule, "given") &&
            decides_outage(story, outages, wait) &&
            (cs_time_available(cs_served_find(outages, cs_story_container(story, wait->subject)),
                               wait->t_us, story->horizon) > 0 ||
             !(is_futile(story, story->horizon) ||
               cs_no_replica_can_serve(story, wait->subject)))) {
            const struct cs_record *period = deciding_period(story, wait);
            add_caveat(story, found, CS_NOTICE_ASSUMED,
                       CS_FILLED(story->arena, story->language,
                                 period != nullptr ? CS_T_CAVEAT_PERIOD : CS_T_CAVEAT_RETRY,
                                 {"span", cs_span_text(story, period != nullptr
                                                                  ? period->value * CS_HOUR
                                                                  : wait->value - wait->t_us)}),
                       wait);
            return;
        }
    }
}

/* No event of the story tells of a node that is down from its beginning to its end. */
static void add_absent_nodes(const struct cs_story *story, struct cs_notices *found)
{
    const struct cs_records states = cs_records_of(story, CS_KIND_STATE);
    const char *names = nullptr;
    for (size_t i = 0; i < states.count && states.list[i]->t_us == 0; i++) {
        const struct cs_record *it = states.list[i];
        bool stays_down = strncmp(it->subject, "node/", strlen("node/")) == 0 &&
                          cs_same_text(it->from, "Unknown") && cs_same_text(it->to, "Down");
        for (size_t later = i + 1; stays_down && later < states.count; later++) {
            stays_down = !cs_same_text(states.list[later]->subject, it->subject);
        }
        if (stays_down) {
            names = cs_arena_printf(story->arena, "%s%s%s", names == nullptr ? "" : names,
                                    names == nullptr ? "" : ", ", cs_story_name(it->subject));
        }
    }
    if (names != nullptr) {
        add_caveat(story, found, CS_NOTICE_ASSUMED,
                   CS_FILLED(story->arena, story->language, CS_T_CAVEAT_ABSENT, {"names", names}),
                   nullptr);
    }
}

/* Whether the machine or place is in that place, by the trace's links. */
static bool lies_in(const struct cs_story *story, const char *part, const char *place)
{
    constexpr int LEVELS = 4; /* host, rack, room and site */
    for (int level = 0; level < LEVELS && part != nullptr && !cs_same_text(part, place); level++) {
        const struct cs_records links = cs_records_about(story, CS_KIND_LINK, part);
        part = nullptr;
        for (size_t i = 0; part == nullptr && i < links.count; i++) {
            part = cs_same_text(links.list[i]->what, "in") ? links.list[i]->object : nullptr;
        }
    }
    return cs_same_text(part, place);
}

/* A place that fails in a run only loses power, but a design's limit also covers its destruction.
 */
static void add_spared_recordings(const struct cs_story *story, struct cs_notices *found)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    const struct cs_records limits = cs_records_of(story, CS_KIND_EXPECT);
    for (size_t i = 0; i < faults.count * limits.count; i++) {
        const struct cs_record *fault = faults.list[i / limits.count],
                               *limit = limits.list[i % limits.count];
        if (!cs_is_verb(fault->what, CS_V_FAIL_DOMAIN) || !cs_same_text(limit->to, "footage")) {
            continue;
        }
        const struct cs_told *place = cs_story_entity(story, fault->subject);
        const char *recorder = cs_story_container(story, limit->subject);
        if (place == nullptr || recorder == nullptr || cs_same_text(place->type, "host") ||
            cs_story_set(story, recorder, "SecondCopy", 0) != nullptr) {
            continue;
        }
        const char *server = cs_machine_name_of(story, recorder);
        if (lies_in(story, cs_arena_printf(story->arena, "computer/%s", server), fault->subject)) {
            add_caveat(story, found, CS_NOTICE_ASSUMED,
                       CS_FILLED(story->arena, story->language, CS_T_CAVEAT_SPARED,
                                 {"place", cs_story_name(fault->subject)}, {"name", server}),
                       fault);
            return;
        }
    }
}

struct cs_notices *cs_caveats_find(const struct cs_story *story, const struct cs_outages *outages)
{
    struct cs_notices *found = CS_NEW(story->arena, struct cs_notices);
    found->list = CS_NEW_ARRAY(story->arena, struct cs_notice, MOST_CAVEATS);
    add_absent_nodes(story, found);
    add_spared_recordings(story, found);
    add_camera_network(story, outages, found);
    add_camera_link(story, outages, found);
    add_retry_period(story, outages, found);
    add_auxiliary(story, outages, found);
    return found;
}
