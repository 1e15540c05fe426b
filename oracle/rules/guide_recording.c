/* oracle/rules/guide_recording.c: video storage, and the networks of cameras and operators. */
#include "oracle/observed/faults.h"
#include "oracle/observed/infrastructure.h"
#include "oracle/rules/guide_common.h"
#include "oracle/rules/recording_servers.h"
#include "vocabulary/verbs.h"

#include <string.h>

/* ---- GUIDE-P19-STORAGE ---- */

/* The fault of the recording server's video storage, if it is in force; NULL. */
static const struct cs_ow_fault *storage_fault(const struct cs_observed *world, int recorder)
{
    return cs_told_fault(world, (struct cs_faults){.thing = {CS_OW_COMPONENT, recorder},
                                                   .what = cs_verbs[CS_V_FAIL_VIDEO_STORAGE].name});
}

static void see_storage(struct cs_case *of, const struct cs_record *record)
{
    struct cs_servers *all = of->memory;
    (void)cs_servers_follow(of, record);
    if (record->kind == CS_KIND_SET && cs_same_text(record->what, "ShutdownOnStorageFailure")) {
        all->shuts_down = record->value != 0;
    }
    all->has_storage_faults |= record->kind == CS_KIND_FAULT &&
                               cs_is_verb(record->what, CS_V_FAIL_VIDEO_STORAGE);
}

static const char *wrong_after_storage(struct cs_case *of, const struct cs_ow_thing *recording,
                                       const struct cs_record *fault, int recorder)
{
    const struct cs_servers *all = of->memory;
    const struct cs_server *it = cs_server_of(of, recorder);
    if (recording->state == CS_OWS_WORKING && it->links == 0) {
        return "records";
    }
    if (all->shuts_down) {
        return it->running > 0 ? "runs in spite of ShutdownOnStorageFailure" : nullptr;
    }
    struct cs_faults its_own = {.thing = {CS_OW_COMPONENT, recorder}};
    bool is_only_cause = of->world->disturbed_seq == fault->seq && of->world->acted_count == 1 &&
                         cs_told_nothing_but(of->world, its_own);
    return is_only_cause && it->running == 0 && it->changed == fault->t_us && fault->t_us > 0
               ? "stops without ShutdownOnStorageFailure"
               : nullptr;
}

static void settle_storage(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    const struct cs_servers *all = of->memory;
    for (int i = 0; all->has_storage_faults && i < world->counts[CS_OW_CLIENT]; i++) {
        int recorder = cs_recorder_of(world, i);
        const struct cs_ow_fault *fault = recorder < 0 ? nullptr : storage_fault(world, recorder);
        if (fault == nullptr) {
            continue;
        }
        const char *wrong = wrong_after_storage(of, &world->things[CS_OW_CLIENT][i], fault->record,
                                                recorder);
        if (wrong != nullptr) {
            cs_case_broken(of, fault->record->seq, world->now,
                           "%s %s at %s, while its video storage has failed",
                           world->components[recorder].name, wrong, cs_case_clock(of, world->now));
        } else if (fault->record->t_us == world->now) {
            cs_case_kept(of, fault->record->seq);
        }
    }
}

/* ---- GUIDE-P7-CAMERAS ---- */

static void see_cameras(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct cs_servers *all = of->memory;
    if ((world->camera_network >= 0 || world->cameras_share_networks) &&
        (record->kind != CS_KIND_WORK || world->subject.type == CS_OW_CLIENT)) {
        all->dirty = true;
        all->seq = record->seq;
    }
}

/* Whether nothing is broken that could keep any machine from its cameras. */
static bool is_whole(const struct cs_observed *world)
{
    const struct cs_faults its = {.types = CS_OF(INTERFACE) |
                                           (world->cameras_share_networks ? CS_OF(NETWORK) : 0),
                                  .thing = {CS_OW_NETWORK, world->camera_network}};
    return !cs_told_any_cut(world) && cs_told_fault(world, its) == nullptr &&
           cs_told_fault(world, (struct cs_faults){.what = "PullCable"}) == nullptr;
}

/* Whether the machine's network to the cameras has failed, or a cut link or its cable is between.
 */
static bool lacks_cameras(const struct cs_observed *world, struct cs_ow_ref machine)
{
    const int network = cs_told_camera_network(world, machine);
    const struct cs_faults down = {.thing = {CS_OW_NETWORK, network}, .what = "FailNetwork"};
    const struct cs_faults pulled = {.thing = machine, .what = "PullCable"};
    return network >= 0 &&
           (cs_told_fault(world, down) != nullptr || cs_told_cut_from_cameras(world, machine) ||
            (world->cameras_share_networks && machine.type == CS_OW_COMPUTER &&
             cs_told_fault(world, pulled) != nullptr));
}

static bool runs_somewhere(const struct cs_observed *world, int component)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (it->component == component && it->state == CS_OWS_RUNNING &&
            cs_told_machine_runs(world, it->machine)) {
            return true;
        }
    }
    return false;
}

/* A server that takes its cameras back without a gap leaves no record of that at its recording. */
static bool records_itself(const struct cs_observed *world, int recorder)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (it->component == recorder &&
            (it->state == CS_OWS_RUNNING || it->state == CS_OWS_WAITING) &&
            cs_told_machine_runs(world, it->machine) && !lacks_cameras(world, it->machine)) {
            return true;
        }
    }
    return false;
}

static void settle_cameras(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    const struct cs_servers *all = of->memory;
    if (!cs_servers_were_dirty(of)) {
        return;
    }
    const bool whole = is_whole(world);
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        int recorder = cs_recorder_of(world, i);
        bool works = it->state == CS_OWS_WORKING;
        if (recorder < 0) {
            continue;
        }
        if (works ? !whole && lacks_cameras(world, it->machine) && !records_itself(world, recorder)
                  : whole && runs_somewhere(world, recorder) &&
                        !cs_told_cameras_away(world, recorder, it->machine) &&
                        storage_fault(world, recorder) == nullptr) {
            cs_case_broken(of, all->seq, world->now, "%s %s at %s although %s", it->name,
                           works ? "works" : "does not work", cs_case_clock(of, world->now),
                           works ? "its server does not reach the network of the cameras"
                                 : "its server and the network of the cameras work");
        } else if (!works && !whole && it->since == world->now) {
            cs_case_kept(of, it->seq);
        }
    }
}

/* ---- GUIDE-P7-SITE ---- */

static void see_site(struct cs_case *of, const struct cs_record *record)
{
    struct cs_servers *all = of->memory;
    if (record->kind != CS_KIND_WORK || of->world->subject.type == CS_OW_CLIENT) {
        all->dirty = of->world->infrastructure != nullptr;
        all->seq = record->seq;
    }
}

static void settle_site(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    const struct cs_servers *all = of->memory;
    const int clients = cs_servers_were_dirty(of) ? world->counts[CS_OW_CLIENT] : 0;
    for (int i = 0; i < clients; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        const int recorder = cs_recorder_of(world, i);
        const int site = recorder < 0 ? -1 : cs_told_camera_site(world, recorder);
        if (site < 0 || cs_told_powerless(world, site) < 0) {
            continue;
        }
        if (it->state == CS_OWS_WORKING) {
            cs_case_broken(of, all->seq, world->now,
                           "%s works at %s although its cameras have no power", it->name,
                           cs_case_clock(of, world->now));
        } else {
            cs_case_kept(of, it->seq);
        }
    }
}

/* ---- GUIDE-P7-REACH ---- */

struct reach {
    struct cs_cells told;    /* int64_t by client: recording servers out of reach */
    struct cs_cells standby; /* int by recording server: 1 + the component that replaces it */
    uint64_t seq;            /* of the last change; 0: it was looked at */
};

static void see_reach(struct cs_case *of, const struct cs_record *record)
{
    struct reach *reach = of->memory;
    if (record->kind == CS_KIND_LINK) {
        struct cs_ow_ref by = of->world->subject, recorder = of->world->object;
        bool replaces = cs_same_text(record->what, "replaces");
        if (by.type == CS_OW_COMPONENT && recorder.type == CS_OW_COMPONENT &&
            (replaces || cs_same_text(record->what, "releases"))) {
            *(int *)cs_case_cell(of, &reach->standby, recorder.index,
                                 sizeof(int)) = replaces ? by.index + 1 : 0;
        }
        return;
    }
    if (record->kind == CS_KIND_NOTE) {
        if (of->world->subject.type != CS_OW_CLIENT ||
            !cs_same_text(record->what, "recording servers out of reach")) {
            return;
        }
        *(int64_t *)cs_case_cell(of, &reach->told, of->world->subject.index,
                                 sizeof(int64_t)) = record->value;
    }
    reach->seq = record->seq;
}

/* The running recording servers that cut links keep from a part, and that nothing else hinders.
 * One that is replaced counts only if its standby is cut off too. */
static int beyond_cuts(struct cs_case *of, int from)
{
    const struct cs_observed *world = of->world;
    struct reach *reach = of->memory;
    int count = 0;
    for (int i = 0; from >= 0 && i < world->counts[CS_OW_CLIENT]; i++) {
        int recorder = cs_recorder_of(world, i);
        if (recorder >= 0 && world->things[CS_OW_CLIENT][i].state == CS_OWS_WORKING &&
            runs_somewhere(world, recorder)) {
            int part = cs_part_of_component(world, recorder);
            int standby = *(int *)cs_case_cell(of, &reach->standby, recorder, sizeof(int)) - 1;
            count += part >= 0 && cs_told_parts_cut(world, from, part) &&
                     (standby < 0 ||
                      cs_told_parts_cut(world, from, cs_part_of_component(world, standby)));
        }
    }
    return count;
}

static void settle_reach(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct reach *reach = of->memory;
    for (int i = 0; reach->seq != 0 && cs_told_any_cut(world) && i < world->counts[CS_OW_CLIENT];
         i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (!cs_guide_client(world, i, CS_OWC_LIVE_AND_PLAYBACK) || it->state != CS_OWS_WORKING ||
            it->in.type != CS_OW_COMPONENT) {
            continue;
        }
        int least = beyond_cuts(of, cs_part_of_component(world, it->in.index));
        if (*(const int64_t *)cs_case_cell(of, &reach->told, i, sizeof(int64_t)) < least) {
            cs_case_broken(of, reach->seq, world->now,
                           "%s has video at %s from recording servers beyond a cut link (%d)",
                           it->name, cs_case_clock(of, world->now), least);
        } else if (least > 0) {
            cs_case_kept(of, reach->seq);
        }
    }
    reach->seq = 0;
}

const struct cs_rule_code cs_rules_guide_recording[] = {
    {{"GUIDE-P19-STORAGE", "A recording server without its video storage records nothing",
      "GUIDE p.19; xprotect-facts X114, X115, X116 (I)",
      "the video storage of a recording server has failed",
      "its cameras are recorded only by a failover recording server; it stops with "
      "ShutdownOnStorageFailure, and runs on without",
      "it records, or it runs or stops against the setting"},
     .kinds = CS_SERVERS_KINDS,
     .memory = sizeof(struct cs_servers),
     .wakes = CS_SERVERS_WAKE,
     .see = see_storage,
     .settle = settle_storage},
    {{"GUIDE-P7-CAMERAS", "Recording needs the camera network",
      "GUIDE p.7; xprotect-facts X17, X112 (I); infrastructure F25, F26",
      "the network of the cameras fails, a link is cut or a cable is unplugged; without a camera "
      "network, each server uses its own",
      "nothing is recorded on a machine that reaches none of its working switches; without such a "
      "fault, every running recording server records if it has its video storage and its cameras "
      "have power",
      "recording continues, or stops without a reason"},
     .kinds = CS_SEES(FAULT) | CS_SEES(REPAIR) | CS_SEES(WORK),
     .memory = sizeof(struct cs_servers),
     .see = see_cameras,
     .settle = settle_cameras},
    {{"GUIDE-P7-SITE", "Cameras fail with their site", "GUIDE p.7; xprotect-facts X113 (I)",
      "the design places the cameras of a recording server in a site, and that site fails",
      "nothing of them is recorded, also not by a failover recording server",
      "recording continues"},
     .kinds = CS_SEES(FAULT) | CS_SEES(WORK),
     .memory = sizeof(struct cs_servers),
     .see = see_site,
     .settle = settle_site},
    {{"GUIDE-P7-REACH", "Operators have no video from recording servers beyond a cut link",
      "GUIDE p.7; xprotect-facts X17, X41 (I); infrastructure F5",
      "an operator has video, and a cut link separates the Smart Client from recording servers",
      "at least these are recorded as out of reach", "fewer are"},
     .kinds = CS_SEES(NOTE) | CS_SEES(FAULT) | CS_SEES(REPAIR) | CS_SEES(LINK),
     .memory = sizeof(struct reach),
     .see = see_reach,
     .settle = settle_reach},
};
const size_t cs_rules_guide_recording_count = CS_LEN(cs_rules_guide_recording);
