#include "oracle/rules/video_ledger.h"

#include "oracle/observed/infrastructure.h"
#include "oracle/rules/recording_servers.h"
#include "vocabulary/verbs.h"

/* Rounding of the times in a trace, and of a rate of loss. */
constexpr double SLACK_SECONDS = 0.01;
constexpr double SLACK_SHARE = 1e-6;

struct cs_sized_server *cs_sized_server_of(struct cs_case *of, int component)
{
    return cs_case_cell(of, &((struct cs_video_ledger *)of->memory)->servers, component,
                        sizeof(struct cs_sized_server));
}

struct cs_video_account *cs_video_account_at(struct cs_case *of, int place)
{
    return cs_case_cell(of, &((struct cs_video_ledger *)of->memory)->accounts, place,
                        sizeof(struct cs_video_account));
}

static void see_setting(struct cs_case *of, const struct cs_record *record)
{
    struct cs_video_ledger *all = of->memory;
    const double value = (double)record->value;
    if (cs_same_text(record->what, "Bandwidth")) {
        const int part = cs_told_part(of->world, record->subject);
        all->has_bandwidth = true;
        if (part >= 0) {
            *(double *)cs_case_cell(of, &all->bandwidths, part, sizeof value) = value;
        }
    } else if (of->world->subject.type == CS_OW_COMPONENT) {
        struct cs_sized_server *it = cs_sized_server_of(of, of->world->subject.index);
        it->cameras = cs_same_text(record->what, "Cameras") ? value : it->cameras;
        it->camera_rate = cs_same_text(record->what, "BitRate") ? value : it->camera_rate;
        it->share = cs_same_text(record->what, "RecordedShare") ? value / 1e6 : it->share;
        it->disk = cs_same_text(record->what, "VideoStorage") ? 8 * value : it->disk;
        it->intake = cs_same_text(record->what, "MaxIntake") ? value : it->intake;
        it->merge_rate = cs_same_text(record->what, "MergeRate") ? value : it->merge_rate;
        all->has_rates |= it->camera_rate > 0;
    }
}

static struct cs_video_account *account_of(struct cs_case *of, int standby, int recorder)
{
    struct cs_video_ledger *all = of->memory;
    for (int i = 0; i < all->n_accounts; i++) {
        struct cs_video_account *it = cs_video_account_at(of, i);
        if (it->standby == standby && it->recorder == recorder) {
            return it;
        }
    }
    struct cs_video_account *added = cs_video_account_at(of, all->n_accounts++);
    *added = (struct cs_video_account){.standby = standby, .recorder = recorder, .slack = 8};
    return added;
}

struct cs_video_account *cs_video_before(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct cs_video_ledger *all = of->memory;
    const double seconds = (double)(world->now - all->since) / CS_SECOND;
    all->since = world->now;
    for (int i = 0; seconds > 0 && i < all->n_accounts; i++) {
        struct cs_video_account *it = cs_video_account_at(of, i);
        it->bits += (it->written - it->merged - it->lost) * seconds;
        it->slack += it->lost > 0 ? SLACK_SHARE * it->second * seconds : 0;
    }
    const int recorder = all->has_rates && record->kind == CS_KIND_NOTE &&
                                 world->subject.type == CS_OW_CLIENT &&
                                 world->object.type == CS_OW_COMPONENT
                             ? cs_recorder_of(world, world->subject.index)
                             : -1;
    return recorder < 0 ? nullptr : account_of(of, world->object.index, recorder);
}

static void set_writing(struct cs_case *of, int standby)
{
    const struct cs_video_ledger *all = of->memory;
    const struct cs_sized_server own = *cs_sized_server_of(of, standby);
    const struct cs_sized_server recorder = *cs_sized_server_of(of, own.recorder);
    for (int i = 0; i < all->n_accounts; i++) {
        struct cs_video_account *it = cs_video_account_at(of, i);
        if (it->standby == standby) {
            const bool writes = own.is_on && !own.lacks_storage && !it->is_cut_off &&
                                it->recorder == own.recorder;
            it->written = writes ? own.taken * recorder.camera_rate * recorder.share : 0;
            it->second = it->written > 0 ? it->written : it->second;
            it->slack += SLACK_SECONDS * it->written;
        }
    }
}

static void see_note(struct cs_case *of, const struct cs_record *record,
                     struct cs_video_account *it)
{
    struct cs_video_ledger *all = of->memory;
    const double value = (double)record->value;
    if (cs_same_text(record->what, "cameras taken over")) {
        struct cs_sized_server *standby = cs_sized_server_of(of, it->standby);
        standby->is_on = true;
        standby->recorder = it->recorder;
        standby->taken = value;
        standby->since = record->t_us;
        set_writing(of, it->standby);
    } else if (cs_same_text(record->what, "video arrives")) {
        it->is_cut_off = record->value == 0;
        set_writing(of, it->standby);
    } else if (cs_same_text(record->what, "video held")) {
        all->tells_amounts = true;
    } else if (cs_same_text(record->what, "standby full")) {
        it->lost = (record->has_value ? value / 1e6 : 1) * it->second;
        it->slack += SLACK_SECONDS * it->lost;
    } else if (cs_same_text(record->what, "overwriting ends")) {
        it->lost = 0;
    } else if (cs_same_text(record->what, "merge rate")) {
        it->merged = value;
        it->slack += SLACK_SECONDS * value;
    } else if (cs_same_text(record->what, "merge ends")) {
        it->bits = it->merged = 0;
    } else if (cs_same_text(record->what, "video destroyed")) {
        it->bits = 0;
    }
}

void cs_video_follow(struct cs_case *of, const struct cs_record *record,
                     struct cs_video_account *account)
{
    const struct cs_ow_ref subject = of->world->subject;
    if (account != nullptr) {
        see_note(of, record, account);
    } else if (record->kind == CS_KIND_SET) {
        see_setting(of, record);
    } else if (((struct cs_video_ledger *)of->memory)->has_rates &&
               subject.type == CS_OW_COMPONENT) {
        struct cs_sized_server *it = cs_sized_server_of(of, subject.index);
        it->is_on &= record->kind != CS_KIND_LINK || !cs_same_text(record->what, "releases");
        it->lacks_storage = cs_is_verb(record->what, CS_V_FAIL_VIDEO_STORAGE) ||
                            (it->lacks_storage &&
                             !cs_is_verb(record->what, CS_V_REPAIR_VIDEO_STORAGE));
        set_writing(of, subject.index);
    }
}

struct cs_video_account cs_video_on(struct cs_case *of, int standby)
{
    struct cs_video_account sum = {.standby = standby};
    for (int i = 0; i < ((struct cs_video_ledger *)of->memory)->n_accounts; i++) {
        const struct cs_video_account *it = cs_video_account_at(of, i);
        if (it->standby == standby) {
            sum.bits += it->bits;
            sum.slack += it->slack;
            sum.written += it->written;
            sum.merged += it->merged;
            sum.lost += it->lost;
        }
    }
    return sum;
}
