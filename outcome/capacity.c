/* See capacity.h. */
#include "outcome/capacity.h"

#include "outcome/cameras.h"
#include "outcome/index.h"
#include "vocabulary/capacity.h"

int64_t cs_capacity_of(const struct cs_story *story, const char *subject, const char *name)
{
    const struct cs_record *set = subject == nullptr ? nullptr
                                                     : cs_story_set(story, subject, name, 0);
    return set == nullptr || set->value < 0 ? 0 : set->value;
}

static const struct cs_record *next_about(const struct cs_story *story, enum cs_kind kind,
                                          const char *subject, const char *what,
                                          const struct cs_record *after)
{
    const struct cs_records later = cs_records_after(cs_records_about(story, kind, subject), after);
    for (size_t i = 0; i < later.count; i++) {
        if (cs_same_text(later.list[i]->what, what)) {
            return later.list[i];
        }
    }
    return nullptr;
}

/* Before 2.1.0, a standby's merges ended together, with one note that has no value. */
static const struct cs_record *end_of_merge(const struct cs_story *story,
                                            const struct cs_record *merge)
{
    const struct cs_records later = cs_records_after(cs_records_of(story, CS_KIND_NOTE), merge);
    for (size_t i = 0; i < later.count; i++) {
        const struct cs_record *it = later.list[i];
        if (cs_same_text(it->what, CS_NOTE_MERGE_END) && cs_same_text(it->object, merge->object) &&
            (!it->has_value || cs_same_text(it->subject, merge->subject))) {
            return it;
        }
    }
    return nullptr;
}

/* The video that is overwritten from this note until the next one about that. */
static cs_time overwritten_from(const struct cs_story *story, struct cs_records notes, size_t place)
{
    const struct cs_record *full = notes.list[place];
    cs_time end = story->horizon;
    for (size_t i = notes.count - 1; i > place; i--) {
        const struct cs_record *it = notes.list[i];
        const bool ends = cs_same_text(it->what, CS_NOTE_STANDBY_FULL) ||
                          cs_same_text(it->what, CS_NOTE_OVERWRITING_END);
        end = ends && cs_same_text(it->object, full->object) ? it->t_us : end;
    }
    const double lost = (double)(end - full->t_us) *
                        (full->has_value ? (double)full->value / CS_SECOND : 1);
    return lost < 0 ? 0 : lost < (double)CS_TIME_MAX ? (cs_time)lost : CS_TIME_MAX;
}

static void add_loss(struct cs_takeover *it, cs_time lost)
{
    it->lost = lost < CS_TIME_MAX - it->lost ? it->lost + (lost > 0 ? lost : 0) : CS_TIME_MAX;
}

/* Takes in a note about the video of the standby's last takeover. */
static void follow(const struct cs_story *story, struct cs_records notes, size_t place,
                   struct cs_takeover *it)
{
    const struct cs_record *note = notes.list[place];
    if (cs_same_text(note->what, CS_NOTE_STANDBY_FULL)) {
        it->full = it->full != nullptr ? it->full : note;
        add_loss(it, overwritten_from(story, notes, place));
    } else if (cs_same_text(note->what, CS_NOTE_VIDEO_DESTROYED)) {
        it->destroyed = note;
        add_loss(it, note->value);
    } else if (cs_same_text(note->what, CS_NOTE_DISK_NEEDED)) {
        it->disk = (double)note->value;
    } else if (cs_same_text(note->what, CS_NOTE_MERGE_BEGIN)) {
        it->merge = note;
        it->merged = end_of_merge(story, note);
        it->is_merge_stalled = it->merged == nullptr && !note->has_value;
    } else if (cs_same_text(note->what, CS_NOTE_MERGE_RATE)) {
        it->is_merge_stalled = it->merged == nullptr && note->value == 0;
    }
}

static struct cs_takeover begun_with(const struct cs_story *story,
                                     const struct cs_served *recording,
                                     const struct cs_record *note)
{
    const char *recorder = recording->told->container;
    struct cs_takeover it = {
        .recording = recording->told->id,
        .recorder = recorder,
        .standby = note->object,
        .began = note,
        .ended = next_about(story, CS_KIND_LINK, note->object, "releases", note),
        .cameras = cs_cameras_of(story, recorder),
        .taken = note->value,
        .bit_rate = cs_capacity_of(story, recorder, "BitRate")};
    it.write_rate = (double)it.bit_rate * (double)it.cameras *
                    (double)cs_capacity_of(story, recorder, "RecordedShare") / 8e6;
    return it;
}

struct cs_takeovers cs_takeovers_of(const struct cs_story *story, const struct cs_served *recording)
{
    const struct cs_records notes = cs_records_about(story, CS_KIND_NOTE, recording->told->id);
    struct cs_takeovers all = {};
    struct cs_takeover *it = nullptr;
    for (size_t i = 0; i < notes.count; i++) {
        const struct cs_record *note = notes.list[i];
        if (cs_same_text(note->what, CS_NOTE_TAKEN_OVER) && note->object != nullptr) {
            if (it == nullptr || (it->ended != nullptr && it->ended->seq < note->seq)) {
                CS_APPEND(story->arena, all.list, all.count) = begun_with(story, recording, note);
                it = &all.list[all.count - 1];
            }
            it->left_out = note->value >= 0 && note->value < it->cameras ? it->cameras - note->value
                                                                         : 0;
            continue;
        }
        size_t last = all.count;
        while (last > 0 && !cs_same_text(all.list[last - 1].standby, note->object)) {
            last--;
        }
        if (last > 0) {
            follow(story, notes, i, &all.list[last - 1]);
        }
    }
    return all;
}
