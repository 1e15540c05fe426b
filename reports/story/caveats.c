/* What "not affected" must not be read without: see cs_caveats_find. */
#include <string.h>

#include "reports/language/language.h"
#include "reports/story/lookup.h"
#include "reports/story/partial.h"

enum { MOST_CAVEATS = 4, ROLE_CLUSTER_AND_CLIENT = 3 };

/* Whether the resource failed by itself in this outage, or was stopped by itself. That it goes down
 * with its role and starts a few seconds after the rest of it is not worth a word. */
static bool is_own_failure(const struct cs_served *resource, const struct cs_served *role,
                           const struct cs_outage *outage)
{
    cs_time alone = cs_time_available(role, outage->from, outage->to);
    const char *target = outage->root == NULL ? NULL : cs_story_target(outage->root);
    if (alone == 0 || outage->began == NULL) {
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

static void add_auxiliary(const struct cs_story *story, const struct cs_outages *outages,
                          struct cs_notices *found)
{
    struct cs_few_names names = {0};
    const struct cs_record *first = NULL;
    cs_time longest = 0;
    bool lasts = false;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *resource = &outages->served[i];
        const struct cs_served *role = resource->is_auxiliary
                                           ? cs_served_find(outages, resource->told->container)
                                           : NULL;
        for (size_t k = 0; role != NULL && k < resource->n_outages; k++) {
            const struct cs_outage *outage = &resource->outages[k];
            if (is_own_failure(resource, role, outage)) {
                cs_few_names_add(&names, resource->told->name);
                first = first == NULL ? outage->began : first;
                longest = resource->total > longest ? resource->total : longest;
                lasts = lasts || outage->lasts;
            }
        }
    }
    if (first != NULL) {
        cs_notice_add(story, found, CS_NOTICE_AUXILIARY,
                      CS_FILLED(story->arena, story->language,
                                lasts ? CS_T_CAVEAT_AUXILIARY_LASTS : CS_T_CAVEAT_AUXILIARY,
                                {"names", cs_few_names_text(story, &names, ", ")},
                                {"span", cs_span_text(story, longest)}),
                      first);
    }
}

/* Several Smart Clients miss the same cameras: the one that missed them longest speaks for all. */
static void add_partial(const struct cs_story *story, const struct cs_outages *outages,
                        struct cs_notices *found)
{
    const struct cs_served *video = NULL;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_partial_loss *loss = outages->served[i].partial;
        if (loss != NULL && (video == NULL || loss->total > video->partial->total)) {
            video = &outages->served[i];
        }
    }
    if (video == NULL) {
        return;
    }
    const struct cs_partial_loss *loss = video->partial;
    bool lasts = loss->ongoing > 0;
    struct cs_text text = {0};
    CS_FILL(&text, story->language, lasts ? CS_T_CAVEAT_VIDEO_LASTS : CS_T_CAVEAT_VIDEO,
            {"span", cs_span_text(story, loss->total)},
            {"count", cs_count_text(story, lasts ? loss->ongoing : loss->affected)},
            {"servers", cs_count_text(story, loss->servers)});
    if (lasts && loss->affected > loss->ongoing) {
        CS_FILL(&text, story->language, CS_T_CAVEAT_VIDEO_RESTORED,
                {"count", cs_count_text(story, loss->affected - loss->ongoing)});
    }
    cs_notice_add(story, found, CS_NOTICE_PARTIAL, cs_text_keep(story->arena, &text), loss->began);
    found->list[found->count - 1].subject = video->told->id;
}

static bool is_recording_at(const struct cs_outages *outages, cs_time at)
{
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (cs_is_client(served, "Recording") && cs_time_available(served, at, at + 1) > 0) {
            return true;
        }
    }
    return false;
}

/* Cameras are not simulated, so recording goes on without any network. */
static void add_camera_network(const struct cs_story *story, const struct cs_outages *outages,
                               struct cs_notices *found)
{
    struct cs_few_names names = {0};
    const struct cs_record *first = NULL;
    for (const struct cs_record *at = story->begin; at < story->end; at++) {
        if (at->kind != CS_KIND_FAULT || strcmp(at->what, "FailNetwork") != 0) {
            continue;
        }
        const struct cs_told *network = cs_story_entity(story, at->subject);
        if (network != NULL && network->number == ROLE_CLUSTER_AND_CLIENT &&
            is_recording_at(outages, at->t_us)) {
            cs_few_names_add(&names, network->name);
            first = first == NULL ? at : first;
        }
    }
    if (first != NULL) {
        cs_notice_add(story, found, CS_NOTICE_ASSUMED,
                      CS_FILLED(story->arena, story->language, CS_T_CAVEAT_CAMERAS,
                                {"names", cs_few_names_text(story, &names, ", ")}),
                      first);
    }
}

/* Whether a recording server runs on the computer. */
static bool records(const struct cs_story *story, const struct cs_outages *outages,
                    const char *computer)
{
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        const struct cs_record *seen = cs_is_client(served, "Recording")
                                           ? cs_next_link(story, NULL, served->told->id, "seen-by",
                                                          NULL)
                                           : NULL;
        if (seen != NULL &&
            cs_story_entity(story, cs_arena_printf(story->arena, "%s on %s", seen->object,
                                                   cs_story_name(computer))) != NULL) {
            return true;
        }
    }
    return false;
}

/* The same for the cable of a recording server. */
static void add_camera_cable(const struct cs_story *story, const struct cs_outages *outages,
                             struct cs_notices *found)
{
    for (const struct cs_record *at = story->begin; at < story->end; at++) {
        if (at->kind == CS_KIND_FAULT && strcmp(at->what, "PullCable") == 0 &&
            cs_story_is(at->subject, "computer") && records(story, outages, at->subject)) {
            cs_notice_add(story, found, CS_NOTICE_ASSUMED,
                          CS_FILLED(story->arena, story->language, CS_T_CAVEAT_CAMERA_CABLE,
                                    {"name", cs_story_name(at->subject)}),
                          at);
            return;
        }
    }
}

struct cs_notices *cs_caveats_find(const struct cs_story *story, const struct cs_outages *outages)
{
    struct cs_notices *found = CS_NEW(story->arena, struct cs_notices);
    found->list = CS_NEW_ARRAY(story->arena, struct cs_notice, MOST_CAVEATS);
    add_partial(story, outages, found);
    add_camera_network(story, outages, found);
    add_camera_cable(story, outages, found);
    add_auxiliary(story, outages, found);
    return found;
}
