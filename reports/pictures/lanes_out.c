#include "reports/pictures/lanes_out.h"
#include "outcome/index.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/timeline.h"

/* A stretch that changes what bars look like. Those of a list follow each other. */
struct stretch {
    cs_time from, to;
    uint64_t began, ended; /* records */
    const char *state;     /* what a bar is called that says by itself that all is well */
    const char *unnoticed; /* the same where the cluster still says "Online"; NULL: no difference */
    enum cs_tone tone;
    bool own;  /* of the lane itself; else of what it is a part of */
    bool rest; /* the lane had been at rest before: then it is not its turn */
};

struct stretches {
    struct stretch *list;
    size_t count;
};

/* A bar as it is in the stretch. */
static struct cs_bar changed(const struct cs_bar *bar, const struct stretch *stretch)
{
    struct cs_bar inside = *bar;
    bool is_well = bar->tone == CS_TONE_GOOD || bar->tone == CS_TONE_CALM;
    bool waits = bar->tone == CS_TONE_PENDING && strcmp(bar->state, "Waiting") == 0;
    if ((stretch->own && is_well) || (stretch->tone == CS_TONE_CALM && waits)) {
        bool is_unnoticed = stretch->unnoticed != nullptr && strcmp(bar->state, "Online") == 0;
        inside.state = is_unnoticed ? stretch->unnoticed : stretch->state;
        inside.holder = nullptr;
        inside.tone = stretch->tone;
    } else if (stretch->tone == CS_TONE_BAD && bar->tone == CS_TONE_OFF && !stretch->rest) {
        inside.tone = CS_TONE_BAD;
    }
    return inside;
}

/* A bar that is like the last one goes on with it. */
static void add(struct cs_lane *lane, struct cs_bar bar, cs_time from, cs_time to, uint64_t seq)
{
    struct cs_bar *last = lane->count == 0 ? nullptr : &lane->bars[lane->count - 1];
    if (from >= to) {
        return;
    }
    if (last != nullptr && last->state == bar.state && last->holder == bar.holder &&
        last->tone == bar.tone) {
        last->to = to;
        return;
    }
    bar.from = from;
    bar.to = to;
    bar.seq = seq;
    lane->bars[lane->count++] = bar;
}

static bool was_at_rest(const struct cs_lane *lane, size_t bar, const struct stretch *stretch)
{
    if (stretch->from > lane->bars[bar].from) {
        return lane->bars[bar].tone == CS_TONE_OFF;
    }
    return bar == 0 ? !stretch->own : lane->bars[bar - 1].tone == CS_TONE_OFF;
}

static void apply(struct cs_arena *arena, struct cs_lane *lane, const struct stretches *stretches)
{
    struct cs_lane after = *lane;
    size_t next = 0;
    if (stretches->count == 0) {
        return;
    }
    after.room = lane->count + 2 * stretches->count;
    after.bars = CS_NEW_ARRAY(arena, struct cs_bar, after.room);
    after.count = 0;
    for (size_t i = 0; i < lane->count; i++) {
        const struct cs_bar *bar = &lane->bars[i];
        cs_time at = bar->from;
        uint64_t seq = bar->seq;
        for (; next < stretches->count && stretches->list[next].from < bar->to; next++) {
            struct stretch *stretch = &stretches->list[next];
            if (stretch->from >= bar->from) {
                stretch->rest = was_at_rest(lane, i, stretch);
                add(&after, *bar, at, stretch->from, seq);
                seq = stretch->from > at ? stretch->began : seq;
                at = stretch->from;
            }
            cs_time to = stretch->to < bar->to ? stretch->to : bar->to;
            add(&after, changed(bar, stretch), at, to, seq);
            at = to;
            seq = stretch->ended;
            if (stretch->to > bar->to) {
                break; /* it goes on in the next bar */
            }
        }
        add(&after, *bar, at, bar->to, seq);
    }
    *lane = after;
}

/* ---- Where stretches come from ---- */

/* What is out though its state is good: somebody stopped it, or it does not answer. */
static enum cs_fixed_text why_of(const struct cs_outage *outage)
{
    const struct cs_record *began = outage->began;
    bool stopped = began != nullptr && began->kind == CS_KIND_WORK &&
                   strcmp(began->what, "stopped") == 0;
    return stopped ? CS_T_LANE_STOPPED : CS_T_UNAVAILABLE;
}

static struct stretches outages_of(const struct cs_story *story, const struct cs_outages *outages,
                                   const struct cs_served *served, bool own)
{
    struct stretches found = {nullptr, 0};
    if (served == nullptr) {
        return found;
    }
    found.list = CS_NEW_ARRAY(story->arena, struct stretch, served->n_outages + 1);
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        bool works_on = cs_outage_works_on(outages, served, outage);
        bool is_lost = !works_on && why_of(outage) == CS_T_UNAVAILABLE;
        found.list[found.count++] = (struct stretch){
            .from = outage->from,
            .to = outage->to,
            .began = outage->began == nullptr ? 0 : outage->began->seq,
            .ended = outage->ended == nullptr ? 0 : outage->ended->seq,
            .state = story->language->texts[works_on ? CS_T_LANE_WORKS_ON : why_of(outage)],
            .unnoticed = is_lost ? story->language->texts[CS_T_LANE_UNDETECTED] : nullptr,
            .tone = works_on ? CS_TONE_CALM : CS_TONE_BAD,
            .own = own};
    }
    return found;
}

/* When the cluster did not monitor the role: nobody would have noticed what its services did. */
static struct stretches pauses_of(const struct cs_story *story, const char *role)
{
    const struct cs_records states = cs_records_about(
        story, CS_KIND_STATE, cs_arena_printf(story->arena, "monitoring/%s", cs_story_name(role)));
    struct stretches found = {CS_NEW_ARRAY(story->arena, struct stretch, states.count + 1), 0};
    for (size_t i = 0; i < states.count; i++) {
        const struct cs_record *record = states.list[i];
        if (found.count > 0 && found.list[found.count - 1].ended == 0) {
            found.list[found.count - 1].to = record->t_us;
            found.list[found.count - 1].ended = record->seq;
        }
        if (strcmp(record->to, "Paused") != 0) {
            continue;
        }
        found.list[found.count++] = (struct stretch){
            .from = record->t_us,
            .to = story->horizon,
            .began = record->seq,
            .state = story->language->texts[CS_T_LANE_UNMONITORED],
            .tone = CS_TONE_CALM,
            .own = true};
    }
    return found;
}

/* The resource that the cluster has for a disk; NULL: none. */
static const char *resource_of(const struct cs_story *story, const char *disk)
{
    const struct cs_records links = cs_records_of(story, CS_KIND_LINK);
    for (size_t i = 0; i < links.count; i++) {
        const struct cs_record *record = links.list[i];
        if (record->object != nullptr && strcmp(record->what, "holds") == 0 &&
            strcmp(record->object, disk) == 0) {
            return record->subject;
        }
    }
    return nullptr;
}

/* The first new reservation among `reserves`, or the next word on the resource's work if that comes
 * sooner; NULL: neither. */
static const struct cs_record *end_of_loss(struct cs_records reserves, const struct cs_record *work)
{
    for (size_t i = 0; i < reserves.count && (work == nullptr || reserves.list[i] < work); i++) {
        if (strcmp(reserves.list[i]->what, "defend") != 0) {
            return reserves.list[i];
        }
    }
    return work;
}

/* When a disk, an address or a name did not work, whatever the cluster said. A `disk` is of use
 * again as soon as another node has reserved it. */
static struct stretches losses_of(const struct cs_story *story, const char *resource,
                                  const char *disk)
{
    const struct cs_records works = cs_records_about(story, CS_KIND_WORK, resource);
    const struct cs_records reserves = cs_records_about(story, CS_KIND_RESERVE, disk);
    struct stretches found = {CS_NEW_ARRAY(story->arena, struct stretch, works.count + 1), 0};
    const char *const *texts = story->language->texts;
    enum cs_fixed_text state = disk == nullptr ? CS_T_LANE_UNDETECTED : CS_T_UNAVAILABLE;
    for (size_t i = 0; i < works.count; i++) {
        const struct cs_record *work = works.list[i];
        if (strcmp(work->to, "working") == 0) {
            continue;
        }
        const struct cs_record *end = end_of_loss(
            cs_records_after(reserves, work), i + 1 < works.count ? works.list[i + 1] : nullptr);
        found.list[found.count++] = (struct stretch){.from = work->t_us,
                                                     .to = end == nullptr ? story->horizon
                                                                          : end->t_us,
                                                     .began = work->seq,
                                                     .ended = end == nullptr ? 0 : end->seq,
                                                     .state = texts[state],
                                                     .tone = CS_TONE_BAD,
                                                     .own = true};
    }
    return found;
}

/* A service says by itself when it is unavailable, but not when a part of it is. */
static void mark_partial(const struct cs_story *story, const struct cs_outages *outages,
                         struct cs_lane *lane)
{
    const struct cs_served *served = cs_served_find(outages, lane->id);
    if (served == nullptr || served->partial == nullptr) {
        return;
    }
    const struct stretches parts = outages_of(story, outages, served->partial->time, true);
    for (size_t i = 0; i < parts.count; i++) {
        parts.list[i].state = story->language->texts[CS_T_FIRST_PARTLY];
        parts.list[i].tone = CS_TONE_CALM;
    }
    apply(story->arena, lane, &parts);
}

void cs_lanes_mark_outages(const struct cs_story *story, const struct cs_outages *outages,
                           struct cs_lanes *lanes)
{
    for (size_t i = 0; i < lanes->count; i++) {
        struct cs_lane *lane = &lanes->list[i];
        if (lane->kind == CS_LANE_CLIENT || lane->count == 0) {
            mark_partial(story, outages, lane);
            continue;
        }
        if (lane->kind == CS_LANE_ROLE) {
            const struct stretches pauses = pauses_of(story, lane->id);
            apply(story->arena, lane, &pauses);
        }
        const struct cs_served *whole = cs_served_find(outages,
                                                       cs_story_container(story, lane->id));
        const struct stretches own = outages_of(story, outages, cs_served_find(outages, lane->id),
                                                true);
        const struct stretches others = outages_of(story, outages, whole, false);
        apply(story->arena, lane, &own);
        apply(story->arena, lane, &others);
        bool is_disk = lane->kind == CS_LANE_DISK;
        if (is_disk ||
            (lane->kind == CS_LANE_RESOURCE && cs_served_find(outages, lane->id) == nullptr)) {
            const struct stretches losses = losses_of(
                story, is_disk ? resource_of(story, lane->id) : lane->id,
                is_disk ? lane->id : nullptr);
            apply(story->arena, lane, &losses);
        }
    }
}
