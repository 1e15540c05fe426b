#include "reports/story/partial.h"

#include <stdlib.h>

#include "reports/story/lookup.h"

size_t cs_outages_ended(const struct cs_served *served, cs_time at)
{
    size_t low = 0;
    size_t high = served->n_outages;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (served->outages[middle].to <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

cs_time cs_time_available(const struct cs_served *served, cs_time from, cs_time to)
{
    cs_time time = to - from;
    for (size_t i = cs_outages_ended(served, from);
         i < served->n_outages && served->outages[i].from < to; i++) {
        const struct cs_outage *outage = &served->outages[i];
        cs_time begin = outage->from > from ? outage->from : from;
        cs_time end = outage->to < to ? outage->to : to;
        time -= end > begin ? end - begin : 0;
    }
    return time;
}

static int by_start(const void *a, const void *b)
{
    const struct cs_outage *one = a;
    const struct cs_outage *other = b;
    uint64_t seqs[2] = {one->began == NULL ? 0 : one->began->seq,
                        other->began == NULL ? 0 : other->began->seq};
    if (one->from != other->from) {
        return one->from < other->from ? -1 : 1;
    }
    return (seqs[0] > seqs[1]) - (seqs[0] < seqs[1]);
}

/* Counts the recording servers, and collects their outages in which `video` was available. */
static size_t collect(const struct cs_outages *outages, const struct cs_served *video,
                      struct cs_partial_loss *loss, struct cs_outage *gaps)
{
    bool ends_available = video->n_outages == 0 || !video->outages[video->n_outages - 1].lasts;
    size_t count = 0;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *recording = &outages->served[i];
        if (!cs_is_client(recording, "Recording")) {
            continue;
        }
        size_t before = count;
        for (size_t k = 0; k < recording->n_outages; k++) {
            const struct cs_outage *gap = &recording->outages[k];
            if (cs_time_available(video, gap->from, gap->to) > 0) {
                gaps[count++] = *gap;
                loss->ongoing += gap->lasts && ends_available;
            }
        }
        loss->servers++;
        loss->affected += count > before;
    }
    return count;
}

static const struct cs_partial_loss *find_loss(const struct cs_story *story,
                                               const struct cs_outages *outages,
                                               const struct cs_served *video, size_t room)
{
    struct cs_partial_loss *loss = CS_NEW(story->arena, struct cs_partial_loss);
    struct cs_outage *gaps = CS_NEW_ARRAY(story->arena, struct cs_outage, room);
    size_t count = collect(outages, video, loss, gaps);
    if (count == 0) {
        return NULL;
    }
    qsort(gaps, count, sizeof *gaps, by_start);
    loss->from = gaps[0].from;
    loss->began = gaps[0].began;
    cs_time counted = 0; /* gaps overlap: each instant counts once */
    for (size_t i = 0; i < count; i++) {
        if (gaps[i].to > counted) {
            cs_time from = gaps[i].from > counted ? gaps[i].from : counted;
            loss->total += cs_time_available(video, from, gaps[i].to);
            counted = gaps[i].to;
        }
    }
    return loss;
}

void cs_partial_losses_find(const struct cs_story *story, struct cs_outages *outages)
{
    size_t gaps = 0;
    for (size_t i = 0; i < outages->count; i++) {
        gaps += cs_is_client(&outages->served[i], "Recording") ? outages->served[i].n_outages : 0;
    }
    for (size_t i = 0; gaps > 0 && i < outages->count; i++) {
        struct cs_served *served = &outages->served[i];
        if (cs_is_client(served, "Live and playback")) {
            served->partial = find_loss(story, outages, served, gaps);
        }
    }
}
