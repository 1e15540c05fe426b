/* Counts the cameras that a run left unrecorded, and the video that Edge Storage didn't hold. */
#include "reports/story/cameras.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/numbers.h"
#include "outcome/capacity.h"
#include "outcome/lookup.h"
#include "sim/base/map.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

/* NULL: none of them has an area. */
static const char *areas_text(const struct cs_story *story, const struct cs_outages *outages,
                              const bool *chosen)
{
    struct cs_few_names areas = {0};
    struct cs_map *seen = cs_map_new(story->arena, 0);
    bool has_others = false;
    for (size_t i = 0; i < outages->count; i++) {
        const char *component = chosen[i] ? outages->served[i].told->container : nullptr;
        if (cs_cameras_of(story, component) == 0) {
            continue;
        }
        const struct cs_record *area = cs_story_set(story, component, "Area", 0);
        if (area == nullptr || area->to == nullptr) {
            has_others = true;
        } else if (cs_map_find(seen, area->to, 0) == 0) {
            cs_map_put(seen, area->to, 1);
            cs_few_names_add(&areas, area->to);
        }
    }
    if (areas.count > 0 && areas.count < CS_FEW_NAMES && has_others) {
        cs_few_names_add(&areas, story->language->texts[CS_T_CAMERAS_OTHER_AREAS]);
    } else if (has_others) {
        return nullptr;
    }
    return areas.count == 0 ? nullptr : cs_few_names_and(story, &areas);
}

static const char *count_text(const struct cs_story *story, const struct cs_outages *outages,
                              const bool *chosen, bool with_areas)
{
    int64_t count = cs_count_cameras(story, outages, chosen);
    if (count == 0) {
        return nullptr;
    }
    int64_t total = cs_count_cameras(story, outages, nullptr);
    const char *cameras = FILLED(story, count == total ? CS_T_CAMERAS_ALL : CS_T_CAMERAS_OF,
                                 {"count", cs_say_whole(story->arena, (uint64_t)count)},
                                 {"total", cs_say_whole(story->arena, (uint64_t)total)});
    const char *areas = with_areas && count < total ? areas_text(story, outages, chosen) : nullptr;
    return areas == nullptr
               ? cameras
               : FILLED(story, CS_T_CAMERAS_IN, {"cameras", cameras}, {"areas", areas});
}

const char *cs_cameras_text(const struct cs_story *story, const struct cs_outages *outages,
                            const bool *chosen)
{
    bool are_named = true;
    for (size_t i = 0; i < outages->count; i++) {
        are_named = are_named && (!chosen[i] || outages->served[i].n_outages > 0);
    }
    return count_text(story, outages, chosen, !are_named);
}

/* ---- Edge Storage ---- */

struct gaps {
    bool any_card;      /* in the whole design */
    size_t count, bare; /* outages; those of cameras without a card */
    size_t powerless;   /* … and of cameras in a site without power */
    cs_time lost;       /* the most of any one that has a card */
    bool destroys;      /* a video storage stays failed, and its recordings have no second copy */
    bool overwrites;    /* a full standby loses video */
    cs_time capacity;   /* the least among the outages that last; 0: none does */
};

static void add_gaps(const struct cs_story *story, const struct cs_served *recording,
                     struct gaps *gaps)
{
    cs_time card = cs_edge_storage_of(story, recording->told->container);
    gaps->any_card = gaps->any_card || card > 0;
    const struct cs_takeovers takeovers = cs_takeovers_of(story, recording);
    for (size_t i = 0; i < takeovers.count; i++) {
        gaps->overwrites = gaps->overwrites || takeovers.list[i].lost > 0;
    }
    for (size_t i = 0; i < recording->n_outages; i++) {
        const struct cs_outage *it = &recording->outages[i];
        bool is_powerless = card > 0 && cs_stops_cameras(story, it->root);
        cs_time lost = cs_video_lost(story, recording, it);
        gaps->destroys = gaps->destroys || cs_loses_recordings(story, recording, it);
        gaps->count++;
        gaps->bare += card == 0;
        gaps->powerless += is_powerless;
        gaps->lost = card > 0 && lost > gaps->lost ? lost : gaps->lost;
        if (it->lasts && card > 0 && (gaps->capacity == 0 || card < gaps->capacity)) {
            gaps->capacity = card;
        }
    }
}

static const char *edge_text(const struct cs_story *story, const struct gaps *gaps)
{
    if (!gaps->any_card || gaps->count == 0) {
        return nullptr;
    }
    return FILLED(story,
                  gaps->bare == gaps->count                     ? CS_T_EDGE_ABSENT
                  : gaps->bare + gaps->powerless == gaps->count ? CS_T_EDGE_NO_POWER
                  : gaps->lost > 0                              ? CS_T_EDGE_FALLS_SHORT
                  : gaps->bare > 0                              ? CS_T_EDGE_SOME
                  : gaps->capacity > 0                          ? CS_T_EDGE_HOLDS
                  : gaps->destroys || gaps->overwrites          ? CS_T_EDGE_FILLS_GAP
                                                                : CS_T_EDGE_FILLS,
                  {"span", cs_span_text(story, gaps->lost > 0 ? gaps->lost : gaps->capacity)});
}

static void add_sentence(struct cs_text *text, const char *sentence)
{
    if (sentence != nullptr) {
        cs_text_printf(text, "%s%s", text->length > 0 ? " " : "", sentence);
    }
}

/* The cameras that standbys record at the end, of recordings that lack the others. */
static int64_t count_carried(const struct cs_story *story, const struct cs_outages *outages,
                             const bool *unrecorded)
{
    int64_t count = 0;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_takeovers all = unrecorded[i] ? cs_takeovers_of(story, &outages->served[i])
                                                      : (struct cs_takeovers){};
        const struct cs_takeover *last = all.count == 0 ? nullptr : &all.list[all.count - 1];
        count += last != nullptr && last->ended == nullptr && last->left_out > 0
                     ? last->cameras - last->left_out
                     : 0;
    }
    return count;
}

struct cs_camera_loss cs_camera_loss_find(const struct cs_story *story,
                                          const struct cs_outages *outages)
{
    bool *interrupted = CS_NEW_ARRAY(story->arena, bool, outages->count + 1);
    bool *unrecorded = CS_NEW_ARRAY(story->arena, bool, outages->count + 1);
    struct gaps gaps = {0};
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *it = &outages->served[i];
        if (cs_is_client(it, CS_CLIENT_RECORDING)) {
            interrupted[i] = it->n_outages > 0;
            unrecorded[i] = interrupted[i] && it->outages[it->n_outages - 1].lasts;
            add_gaps(story, it, &gaps);
        }
    }
    struct cs_camera_loss loss = {cs_count_cameras(story, outages, nullptr),
                                  cs_count_cameras(story, outages, interrupted),
                                  cs_count_cameras(story, outages, unrecorded), nullptr};
    const int64_t carried = count_carried(story, outages, unrecorded);
    struct cs_text text = {0};
    loss.unrecorded -= carried;
    bool all_last = loss.unrecorded == loss.interrupted;
    if (loss.interrupted > 0) {
        add_sentence(&text,
                     FILLED(story, all_last ? CS_T_CAMERAS_STOPPED : CS_T_CAMERAS_INTERRUPTED,
                            {"cameras", count_text(story, outages, interrupted, true)}));
    }
    if (loss.unrecorded > 0 && !all_last && carried == 0) {
        add_sentence(&text, FILLED(story, CS_T_CAMERAS_UNRECORDED,
                                   {"cameras", count_text(story, outages, unrecorded, true)}));
    }
    add_sentence(&text, edge_text(story, &gaps));
    add_sentence(&text, gaps.destroys ? story->language->texts[CS_T_RECORDINGS_LOST] : nullptr);
    loss.text = text.length == 0 ? nullptr : cs_text_keep(story->arena, &text);
    return loss;
}

const char *cs_cameras_fact(const struct cs_story *story)
{
    int64_t cameras = 0;
    size_t servers = 0;
    size_t with_cards = 0;
    cs_time least = CS_TIME_MAX;
    cs_time most = 0;
    for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
        if (strcmp(it->type, "component") == 0 &&
            cs_is_component(story, it->id, "Recording Server")) {
            cs_time card = cs_edge_storage_of(story, it->id);
            cameras += cs_cameras_of(story, it->id);
            servers++;
            with_cards += card > 0;
            least = card > 0 && card < least ? card : least;
            most = card > most ? card : most;
        }
    }
    const char *count = cameras > 0 ? cs_say_whole(story->arena, (uint64_t)cameras) : nullptr;
    if (with_cards == 0) {
        return count;
    }
    const char *span = cs_span_text(story, least);
    return FILLED(story, with_cards == servers ? CS_T_FACT_EDGE_ALL : CS_T_FACT_EDGE_SOME,
                  {"count", count != nullptr ? count : story->language->texts[CS_T_FACT_UNCOUNTED]},
                  {"span", least == most ? span : FILLED(story, CS_T_AT_LEAST, {"span", span})},
                  {"edge", cs_count_text(story, with_cards)},
                  {"servers", cs_count_text(story, servers)});
}
