/* oracle/expect_cameras.c: a target for live video holds for the cameras of each recording server
 * (X41). The service itself works while any of them gives video. */
#include "oracle/expect_private.h"

#include <string.h>

#include "sim/base/map.h"

static bool has_type(const struct cs_observed *world, int client, enum cs_ow_client_type type)
{
    return world->things[CS_OW_CLIENT][client].client_type == type;
}

bool cs_expect_is_of_video(const struct cs_expects *expects, const struct cs_expect *it)
{
    return it->form == TARGET_OUTAGE && it->who.type == CS_OW_CLIENT && it->who.index >= 0 &&
           has_type(expects->world, it->who.index, CS_OWC_LIVE_AND_PLAYBACK);
}

void cs_expect_list_cameras(struct cs_expects *expects, struct cs_expect *it)
{
    const struct cs_observed *world = expects->world;
    const int clients = world->counts[CS_OW_CLIENT];
    if (expects->recorders == nullptr) {
        expects->recorders = CS_NEW_ARRAY(world->arena, struct cs_recorder_video,
                                          (size_t)clients + 1);
        expects->n_recorders = clients;
        for (int c = 0; c < clients; c++) {
            expects->recorders[c].is_dark = has_type(world, c, CS_OWC_RECORDING) &&
                                            !cs_expect_works(expects,
                                                             (struct cs_ow_ref){CS_OW_CLIENT, c});
        }
    }
    it->cameras = CS_NEW_ARRAY(world->arena, struct cs_outage_count, (size_t)clients + 1);
    for (int c = 0; c < clients; c++) {
        it->cameras[c].since = -1;
    }
}

static void see_unreached(struct cs_expects *expects, const struct cs_record *record)
{
    for (int64_t at = cs_map_find(expects->by_subject, record->subject, -1); at >= 0;
         at = expects->all[at].next) {
        struct cs_expect *it = &expects->all[at];
        it->unreached_seq = record->value == 0       ? 0
                            : it->unreached_seq == 0 ? record->seq
                                                     : it->unreached_seq;
    }
}

void cs_expect_see_cameras(struct cs_expects *expects, const struct cs_record *record)
{
    const struct cs_ow_ref subject = expects->world->subject;
    if (record->kind == CS_KIND_SET && strcmp(record->what, "ShutdownOnStorageFailure") == 0) {
        expects->storage_stops_video = record->value != 0;
    } else if (record->kind == CS_KIND_NOTE &&
               cs_same_text(record->what, "recording servers out of reach")) {
        see_unreached(expects, record);
    } else if (record->kind == CS_KIND_WORK && subject.type == CS_OW_CLIENT && subject.index >= 0 &&
               subject.index < expects->n_recorders &&
               has_type(expects->world, subject.index, CS_OWC_RECORDING)) {
        /* A server whose storage has failed still gives live video, unless it shuts down (X114). */
        const bool is_dark =
            cs_same_text(record->to, "not working") &&
            (expects->storage_stops_video ||
             !cs_same_text(record->what, "the video storage of the recording server has failed"));
        struct cs_recorder_video *it = &expects->recorders[subject.index];
        it->since_seq = is_dark && !it->is_dark ? record->seq : it->since_seq;
        it->is_dark = is_dark;
    }
}

/* The blockers of an operator who has no video at all, and of the recorder. */
static struct cs_told_blockers joined(struct cs_told_blockers own, struct cs_told_blockers other)
{
    if (!own.is_recorded || !other.is_recorded) {
        return own.is_recorded ? own : other;
    }
    own.types |= other.types;
    own.earliest = other.earliest < own.earliest ? other.earliest : own.earliest;
    return own;
}

void cs_expect_count_cameras(struct cs_expects *expects, struct cs_expect *it,
                             struct cs_lack service)
{
    for (int c = 0; c < expects->n_recorders; c++) {
        const struct cs_recorder_video *recorder = &expects->recorders[c];
        struct cs_outage_count *count = &it->cameras[c];
        if (!recorder->is_dark && !count->is_out) {
            continue; /* as the service itself */
        }
        /* The trace only counts the servers that record out of the operator's reach. Cameras that
         * were dark are taken to be among them: their standby has yet to be announced. */
        struct cs_lack lack = service;
        if (recorder->is_dark) {
            lack = (struct cs_lack){true, recorder->since_seq,
                                    joined(service.blockers, recorder->blockers)};
        }
        if (!count->is_out && it->outage.is_out) {
            *count = it->outage; /* it began with the loss of all video */
        }
        cs_expect_count_outage(expects, it, count, lack);
    }
}
