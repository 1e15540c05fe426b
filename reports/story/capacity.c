/* See capacity.h. */
#include "reports/story/capacity.h"

#include "language/english/infrastructure.h"
#include "language/numbers.h"
#include "outcome/cameras.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/pool.h"
#include "sim/base/amounts.h"

#define SAY(text, ...)                                                                             \
    cs_text_printf(out, "%s%s", out->length > 0 ? " " : "",                                        \
                   CS_FILLED(story->arena, story->language, (text), __VA_ARGS__))

static const char *say_time(const struct cs_story *story, double seconds)
{
    const double us = seconds * CS_SECOND;
    return cs_span_text(story, us < (double)CS_TIME_MAX ? (cs_time)us : CS_TIME_MAX);
}

static double needed_bytes(const struct cs_story *story, const struct cs_takeover *it)
{
    const double alone = it->write_rate * (double)(cs_takeover_end(story, it) - it->began->t_us) /
                         CS_SECOND;
    return it->disk > 0 ? it->disk : alone;
}

static bool is_worse(const struct cs_story *story, const struct cs_takeover *a,
                     const struct cs_takeover *b)
{
    return a->cameras - a->taken != b->cameras - b->taken
               ? a->cameras - a->taken > b->cameras - b->taken
           : a->lost != b->lost ? a->lost > b->lost
                                : needed_bytes(story, a) > needed_bytes(story, b);
}

static void say_cameras(const struct cs_story *story, const struct cs_takeover *it,
                        struct cs_text *out)
{
    struct cs_arena *arena = story->arena;
    const char *limit = it->began->from;
    const bool is_own = cs_same_text(limit, it->standby);
    if (it->taken < it->cameras && limit != nullptr) {
        SAY(is_own ? CS_T_CAPACITY_INTAKE_SHORT : CS_T_CAPACITY_LINK_SHORT,
            {"name", is_own ? cs_machine_name_of(story, limit) : cs_story_name(limit)},
            {"rate", cs_say_rate(arena, (double)cs_capacity_of(
                                            story, limit, is_own ? "MaxIntake" : "Bandwidth"))},
            {"count", cs_say_whole(arena, (uint64_t)(it->cameras - it->taken))},
            {"total", cs_say_whole(arena, (uint64_t)it->cameras)},
            {"server", cs_machine_name_of(story, it->recorder)});
    }
}

static void say_merge(const struct cs_story *story, const struct cs_takeover *it,
                      struct cs_text *out)
{
    if (it->merge != nullptr && it->destroyed != nullptr && it->destroyed->seq > it->merge->seq) {
        return;
    }
    if (it->is_merge_stalled) {
        SAY(CS_T_CAPACITY_MERGE_STALLS, {"name", cs_machine_name_of(story, it->standby)});
    } else if (it->merge != nullptr && (it->merged != nullptr || it->merge->has_value)) {
        SAY(CS_T_CAPACITY_MERGE,
            {"span", cs_span_text(story, it->merged != nullptr ? it->merged->t_us - it->merge->t_us
                                                               : it->merge->value)});
    }
}

/* A recording server without a bit rate that the standby has replaced; NULL. */
static const char *unrated_on(const struct cs_story *story, const char *standby)
{
    const struct cs_records links = cs_records_about(story, CS_KIND_LINK, standby);
    for (size_t i = 0; i < links.count; i++) {
        if (cs_same_text(links.list[i]->what, "replaces") &&
            cs_capacity_of(story, links.list[i]->object, "BitRate") == 0) {
            return links.list[i]->object;
        }
    }
    return nullptr;
}

/* `disk`: the most bytes that its standby has needed. */
static void say_takeover(const struct cs_story *story, const struct cs_takeover *it, double disk,
                         struct cs_text *out)
{
    struct cs_arena *arena = story->arena;
    const char *name = cs_machine_name_of(story, it->standby);
    const double size = (double)cs_capacity_of(story, it->standby, "VideoStorage");
    const double written = it->write_rate * (double)it->taken / (double)it->cameras;
    SAY(it->ended == nullptr ? CS_T_CAPACITY_NEEDS : CS_T_CAPACITY_NEEDED,
        {"server", cs_machine_name_of(story, it->recorder)},
        {"rate", cs_say_rate(arena, (double)it->bit_rate * (double)it->cameras)},
        {"size",
         cs_say_bytes(arena, it->ended == nullptr ? it->write_rate * CS_DAY / CS_SECOND : disk)});
    say_cameras(story, it, out);
    if (it->destroyed != nullptr) {
        SAY(CS_T_CAPACITY_DESTROYED, {"name", name}, {"lost", cs_span_text(story, it->lost)});
    } else if (it->full != nullptr) {
        SAY(CS_T_CAPACITY_FULL, {"name", name}, {"size", cs_say_bytes(arena, size)},
            {"span", cs_span_text(story, it->full->t_us - it->began->t_us)},
            {"lost", cs_span_text(story, it->lost)});
    } else if (it->ended == nullptr && size > 0 && written > 0) {
        SAY(CS_T_CAPACITY_LASTS, {"name", name}, {"size", cs_say_bytes(arena, size)},
            {"span", say_time(story, size / written)});
    }
    say_merge(story, it, out);
}

/* The share of the cameras that no standby has recorded during the gap. */
static double unrecorded_share(const struct cs_story *story, const struct cs_served *recording,
                               const struct cs_outage *gap)
{
    const struct cs_takeovers all = cs_takeovers_of(story, recording);
    for (const struct cs_takeover *it = all.list; it < all.list + all.count; it++) {
        if (it->taken < it->cameras && it->began->t_us >= gap->from && it->began->t_us < gap->to) {
            const double carried = (double)(gap->to - it->began->t_us) /
                                   (double)(gap->to - gap->from);
            return 1 - carried * (double)it->taken / (double)it->cameras;
        }
    }
    return 1;
}

/* The largest gap that has ended, of cameras whose cards have to be fetched over a known link. */
static void say_retrieval(const struct cs_story *story, const struct cs_outages *outages,
                          struct cs_text *out)
{
    double most = 0, rate = 0;
    for (const struct cs_served *it = outages->served; it < outages->served + outages->count;
         it++) {
        const char *id = cs_is_client(it, CS_CLIENT_RECORDING) ? it->told->container : nullptr;
        const double intake = (double)cs_capacity_of(story, id, "BitRate") *
                              (double)cs_cameras_of(story, id);
        for (size_t i = 0; intake > 0 && i < it->n_outages; i++) {
            const struct cs_outage *gap = &it->outages[i];
            const cs_time held = gap->to - gap->from - cs_video_lost(story, it, gap);
            const double bits = gap->lasts ? 0
                                           : intake * unrecorded_share(story, it, gap) *
                                                 (double)held / CS_SECOND;
            rate = bits > most ? (double)cs_capacity_of(story, id, "RetrievalRate") : rate;
            most = bits > most ? bits : most;
        }
    }
    if (most > 0) {
        SAY(rate > 0 ? CS_T_CAPACITY_FETCH_TAKES : CS_T_CAPACITY_FETCH,
            {"size", cs_say_bytes(story->arena, most / 8)},
            {"rate", cs_say_rate(story->arena, rate)},
            {"span", rate > 0 ? say_time(story, most / rate) : ""});
    }
}

/* Whether a standby has taken over whose disk or intake is not known to suffice. */
static bool assumes_room(const struct cs_story *story)
{
    const struct cs_records links = cs_records_of(story, CS_KIND_LINK);
    for (size_t i = 0; i < links.count; i++) {
        const struct cs_record *link = links.list[i];
        if (cs_same_text(link->what, "replaces") &&
            (cs_capacity_of(story, link->object, "BitRate") == 0 ||
             cs_capacity_of(story, link->subject, "VideoStorage") == 0 ||
             cs_capacity_of(story, link->subject, "MaxIntake") == 0)) {
            return true;
        }
    }
    return false;
}

static double most_needed(const struct cs_story *story, const struct cs_outages *outages,
                          const char *standby)
{
    double most = 0;
    for (const struct cs_served *it = outages->served; it < outages->served + outages->count;
         it++) {
        const struct cs_takeovers all = cs_is_client(it, CS_CLIENT_RECORDING)
                                            ? cs_takeovers_of(story, it)
                                            : (struct cs_takeovers){};
        for (size_t i = 0; i < all.count; i++) {
            const double bytes = needed_bytes(story, &all.list[i]);
            most = cs_same_text(all.list[i].standby, standby) && bytes > most ? bytes : most;
        }
    }
    return most;
}

/* The first recording with a gap whose cards hold more than their link lets through. */
static void say_slow_cards(const struct cs_story *story, const struct cs_outages *outages,
                           struct cs_text *out)
{
    for (const struct cs_served *it = outages->served; it < outages->served + outages->count;
         it++) {
        const char *id = cs_is_client(it, CS_CLIENT_RECORDING) ? it->told->container : nullptr;
        if (it->n_outages > 0 && cs_capacity_of(story, id, "CardTime") > 0) {
            const cs_time fetched = cs_edge_storage_of(story, id);
            SAY(fetched == 0 ? CS_T_CAPACITY_FETCH_NEVER : CS_T_CAPACITY_FETCH_SLOW,
                {"server", cs_machine_name_of(story, id)}, {"span", cs_span_text(story, fetched)});
            return;
        }
    }
}

/* Whether the run loses the data of a replica that falls behind without end. */
static bool loses_endless_lag(const struct cs_story *story)
{
    const struct cs_records all = cs_records_of_both(story, CS_KIND_LOSS, CS_KIND_NOTE);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *it = all.list[i];
        if (it->value < 0 && (cs_same_text(it->what, "forced failover") ||
                              cs_same_text(it->what, "log that no other replica has"))) {
            return true;
        }
    }
    return false;
}

const char *cs_capacity_text(const struct cs_story *story, const struct cs_outages *outages,
                             bool is_judged)
{
    struct cs_text text = {}, *out = &text;
    const struct cs_takeover *worst = nullptr;
    size_t count = 0;
    double intake = 0;
    cs_time last_begin = 0, first_end = CS_NEVER; /* of each server's first takeover */
    for (const struct cs_served *it = outages->served; it < outages->served + outages->count;
         it++) {
        const struct cs_takeovers all = cs_is_client(it, CS_CLIENT_RECORDING)
                                            ? cs_takeovers_of(story, it)
                                            : (struct cs_takeovers){};
        for (size_t i = 0; i < all.count && all.list[i].cameras > 0; i++) {
            worst = worst == nullptr || is_worse(story, &all.list[i], worst) ? &all.list[i] : worst;
        }
        count += all.count > 0;
        last_begin = all.count > 0 && all.list->began->t_us > last_begin ? all.list->began->t_us
                                                                         : last_begin;
        first_end = all.count > 0 && cs_takeover_end(story, all.list) < first_end
                        ? cs_takeover_end(story, all.list)
                        : first_end;
        intake += all.count > 0 ? (double)all.list->bit_rate * (double)all.list->cameras : 0;
    }
    const char *unrated = worst == nullptr ? nullptr : unrated_on(story, worst->standby);
    if (unrated != nullptr) {
        SAY(CS_T_CAPACITY_UNDECIDED, {"name", cs_machine_name_of(story, worst->standby)},
            {"server", cs_machine_name_of(story, unrated)});
        say_cameras(story, worst, out);
    } else if (worst != nullptr) {
        say_takeover(story, worst, most_needed(story, outages, worst->standby), out);
    }
    if (count > 1 && last_begin < first_end) {
        SAY(CS_T_CAPACITY_ALL, {"count", cs_say_whole(story->arena, count)},
            {"rate", cs_say_rate(story->arena, intake)});
    }
    say_slow_cards(story, outages, out);
    say_retrieval(story, outages, out);
    if (loses_endless_lag(story)) {
        SAY(CS_T_CAPACITY_BEHIND, {"name", ""});
    }
    if (is_judged && !story->is_real &&
        (worst == nullptr || (worst->lost == 0 && worst->taken == worst->cameras)) &&
        assumes_room(story)) {
        SAY(CS_T_CAPACITY_ASSUMED, {"name", ""});
    }
    return text.length == 0 ? nullptr : cs_text_keep(story->arena, &text);
}
