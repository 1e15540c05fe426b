/* What a failover recording server can carry: cameras, video and the merge. */
#include "oracle/observed/infrastructure.h"
#include "oracle/rules/guide_common.h"
#include "oracle/rules/recording_servers.h"
#include "oracle/rules/video_ledger.h"

#include <inttypes.h>
#include <math.h>

/* ---- GUIDE-P19-INTAKE ---- */

static bool is_inside(const struct cs_observed *world, int part, int domain)
{
    while (part >= 0 && part != domain) {
        part = world->infrastructure->parts[part].home;
    }
    return part >= 0;
}

/* Whether the part is, or is in, a site, room or rack. Nobody knows where the cameras of others
 * are. */
static bool is_placed(const struct cs_observed *world, int part)
{
    const struct cs_ow_part *parts = world->infrastructure->parts;
    while (part >= 0 && (parts[part].kind != CS_PART_DOMAIN || parts[part].is_host)) {
        part = parts[part].home;
    }
    return part >= 0;
}

/* Whether the standbys take more over the link of a fault domain than it carries, with or without
 * what they merge. */
static bool overloads(struct cs_case *of, int domain, double bandwidth, bool with_merges)
{
    const struct cs_observed *world = of->world;
    double inward = 0, outward = 0;
    for (int i = 0; i < world->counts[CS_OW_COMPONENT]; i++) {
        const struct cs_sized_server it = *cs_sized_server_of(of, i);
        const int site = it.is_on ? cs_told_camera_site(world, it.recorder) : -1;
        const int from = site >= 0 || !it.is_on ? site : cs_part_of_component(world, it.recorder);
        const int to = from < 0 ? -1 : cs_part_of_component(world, i);
        if (to >= 0 && is_placed(world, from) &&
            is_inside(world, from, domain) != is_inside(world, to, domain)) {
            *(is_inside(world, to, domain)
                  ? &inward
                  : &outward) += it.taken * cs_sized_server_of(of, it.recorder)->camera_rate;
        }
    }
    for (int i = 0; with_merges && i < ((struct cs_video_ledger *)of->memory)->n_accounts; i++) {
        const struct cs_video_account *it = cs_video_account_at(of, i);
        const int from = cs_part_of_component(world, it->standby),
                  to = cs_part_of_component(world, it->recorder);
        if (from >= 0 && to >= 0 && world->infrastructure->parts[from].home >= 0 &&
            is_inside(world, from, domain) != is_inside(world, to, domain)) {
            *(is_inside(world, to, domain) ? &inward : &outward) += it->merged;
        }
    }
    return inward > bandwidth || outward > bandwidth;
}

static bool overloads_any(struct cs_case *of, bool with_merges)
{
    struct cs_video_ledger *all = of->memory;
    for (int part = 0; all->has_bandwidth && part < all->bandwidths.room; part++) {
        const double bandwidth = *(double *)cs_case_cell(of, &all->bandwidths, part,
                                                         sizeof(double));
        if (bandwidth > 0 && overloads(of, part, bandwidth, with_merges)) {
            return true;
        }
    }
    return false;
}

static const char *wrong_intake(struct cs_case *of, int standby)
{
    struct cs_video_ledger *all = of->memory;
    const struct cs_sized_server it = *cs_sized_server_of(of, standby),
                                 recorder = *cs_sized_server_of(of, it.recorder);
    if (it.taken > recorder.cameras ||
        (it.intake > 0 && it.taken * recorder.camera_rate > it.intake)) {
        return "more than its intake allows";
    }
    if (overloads_any(of, false)) {
        return "more than a link carries";
    }
    const bool has_room = it.intake == 0 || (it.taken + 1) * recorder.camera_rate <= it.intake;
    return it.taken < recorder.cameras && has_room && !all->has_bandwidth
               ? "fewer than it has room for"
               : nullptr;
}

static void see_intake(struct cs_case *of, const struct cs_record *record)
{
    struct cs_video_account *account = cs_video_before(of, record);
    cs_video_follow(of, record, account);
    if (account == nullptr || !cs_same_text(record->what, "cameras taken over")) {
        return;
    }
    const int standby = account->standby;
    const char *wrong = wrong_intake(of, standby);
    ((struct cs_video_ledger *)of->memory)->seq = record->seq;
    if (wrong != nullptr) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s takes over %" PRId64 " cameras, which is %s",
                       of->world->components[standby].name, record->value, wrong);
    }
}

static bool resumes_now(struct cs_case *of, int recorder)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (cs_recorder_of(world, i) == recorder && it->state == CS_OWS_WORKING &&
            it->since == world->now) {
            return true;
        }
    }
    return false;
}

static void settle_intake(struct cs_case *of)
{
    struct cs_video_ledger *all = of->memory;
    for (int i = 0; all->seq != 0 && i < of->world->counts[CS_OW_COMPONENT]; i++) {
        const struct cs_sized_server it = *cs_sized_server_of(of, i);
        if (it.is_on && it.taken < cs_sized_server_of(of, it.recorder)->cameras &&
            it.since == of->world->now && resumes_now(of, it.recorder)) {
            cs_case_broken(of, all->seq, of->world->now,
                           "the recording of %s works at %s although %s lacks some of its cameras",
                           of->world->components[it.recorder].name,
                           cs_case_clock(of, of->world->now), of->world->components[i].name);
        }
    }
    if (all->seq != 0) {
        cs_case_kept(of, all->seq);
    }
    all->seq = 0;
}

/* ---- GUIDE-P19-FULL ---- */

static void see_full(struct cs_case *of, const struct cs_record *record)
{
    struct cs_video_account *account = cs_video_before(of, record);
    cs_video_follow(of, record, account);
    const struct cs_ow_ref subject = of->world->subject;
    const int standby = account != nullptr                ? account->standby
                        : subject.type == CS_OW_COMPONENT ? subject.index
                                                          : -1;
    if (standby < 0 || !((struct cs_video_ledger *)of->memory)->tells_amounts) {
        return;
    }
    const double disk = cs_sized_server_of(of, standby)->disk;
    const struct cs_video_account sum = cs_video_on(of, standby);
    const double growth = sum.written - sum.merged - sum.lost;
    cs_duty_drop(of, cs_duty_find(of, standby, 0));
    if (cs_same_text(record->what, "standby full")) {
        if (disk == 0 || sum.bits + sum.slack < disk) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s is full at %s although its disk has room",
                           of->world->components[standby].name, cs_case_clock(of, record->t_us));
        } else {
            cs_case_kept(of, record->seq);
        }
    }
    /* A rate of loss is rounded to a millionth. */
    const double seconds = disk > 0 && growth > 1e-5 * sum.written
                               ? (disk + sum.slack - sum.bits) / growth
                               : INFINITY;
    if (seconds * CS_SECOND < (double)CS_TIME_MAX / 4) {
        cs_duty_open(
            of, (struct cs_duty){.who = standby,
                                 .since = record->t_us,
                                 .seq = record->seq,
                                 .due = record->t_us + (cs_time)(fmax(seconds, 0) * CS_SECOND)});
    }
}

static void due_full(struct cs_case *of, const struct cs_duty *duty)
{
    cs_case_broken(of, duty->seq, duty->due,
                   "%s has written more than its disk holds by %s, and loses nothing",
                   of->world->components[duty->who].name, cs_case_clock(of, duty->due));
}

/* ---- GUIDE-P19-MERGE ---- */

static void see_merge(struct cs_case *of, const struct cs_record *record)
{
    struct cs_video_ledger *all = of->memory;
    struct cs_video_account *account = cs_video_before(of, record);
    cs_video_follow(of, record, account);
    const double most = account == nullptr ? 0
                                           : cs_sized_server_of(of, account->standby)->merge_rate;
    const bool moves = cs_same_text(record->what, "merge rate");
    if (most > 0 && (moves ? (double)record->value > most
                           : cs_same_text(record->what, "merge ends") && record->value > 0)) {
        cs_case_broken(
            of, record->seq, record->t_us, "%s merges at %s, faster than its MergeRate allows",
            of->world->components[account->standby].name, cs_case_clock(of, record->t_us));
    } else if (account != nullptr && moves) {
        cs_case_kept(of, record->seq);
    }
    all->seq = account != nullptr ? record->seq : all->seq;
}

static bool is_off(const struct cs_observed *world, int component)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        if (world->copies[i].component == component &&
            cs_told_machine_runs(world, world->copies[i].machine)) {
            return false;
        }
    }
    return true;
}

static void settle_merge(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct cs_video_ledger *all = of->memory;
    for (int i = 0; all->seq != 0 && i < all->n_accounts; i++) {
        const struct cs_video_account it = *cs_video_account_at(of, i);
        const double most = cs_sized_server_of(of, it.standby)->merge_rate;
        const char *wrong = it.merged == 0 ? nullptr
                            : is_off(world, it.standby) || is_off(world, it.recorder)
                                ? "although one end is away"
                            : most > 0 && cs_video_on(of, it.standby).merged > most
                                ? "faster than its MergeRate allows"
                            : overloads_any(of, true) ? "faster than a link allows"
                                                      : nullptr;
        if (wrong != nullptr) {
            cs_case_broken(of, all->seq, world->now, "%s merges at %s, %s",
                           world->components[it.standby].name, cs_case_clock(of, world->now),
                           wrong);
        }
    }
}

/* ---- GUIDE-P19-CONSERVED ---- */

/* The bits that the note says the standby holds; below 0: it doesn't say. */
static double told_amount(const struct cs_record *record, const struct cs_video_account *it)
{
    return cs_same_text(record->what, "video held") || cs_same_text(record->what, "merge ends")
               ? 8 * (double)record->value
           : cs_same_text(record->what, "video destroyed")
               ? (double)record->value / CS_SECOND * it->second
               : -1;
}

static void see_conserved(struct cs_case *of, const struct cs_record *record)
{
    struct cs_video_account *it = cs_video_before(of, record);
    const bool is_judged = it != nullptr && ((struct cs_video_ledger *)of->memory)->tells_amounts;
    const double told = is_judged ? told_amount(record, it) : -1;
    if (is_judged && (told >= 0 ? fabs(told - it->bits) : -it->bits) > it->slack) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s accounts for %.0f bytes of %s at %s, but what it wrote, merged and lost "
                       "leaves %.0f",
                       of->world->components[it->standby].name, fmax(told, 0) / 8,
                       of->world->components[it->recorder].name, cs_case_clock(of, record->t_us),
                       it->bits / 8);
    } else if (told >= 0) {
        cs_case_kept(of, record->seq);
    }
    cs_video_follow(of, record, it);
}

const struct cs_rule_code cs_rules_guide_capacity[] = {
    {{"GUIDE-P19-INTAKE", "A standby records no more cameras than its intake and the links carry",
      "GUIDE p.19; xprotect-facts X280 (I)",
      "a failover recording server takes over cameras whose bit rate is known",
      "their video fits its MaxIntake and the Bandwidth of each link; without such limits it takes "
      "all; while it lacks some, the recording does not count as working",
      "it takes too many or too few, or the recording works without them"},
     .kinds = CS_LEDGER_KINDS,
     .memory = sizeof(struct cs_video_ledger),
     .see = see_intake,
     .settle = settle_intake},
    {{"GUIDE-P19-FULL", "A full standby loses its oldest video",
      "GUIDE p.19; xprotect-facts X281 (I)",
      "a failover recording server with a VideoStorage records cameras whose bit rate is known",
      "it is full when all the video that it has not merged takes that much",
      "it is full sooner, or records on without a loss"},
     .kinds = CS_LEDGER_KINDS,
     .memory = sizeof(struct cs_video_ledger),
     .see = see_full,
     .due = due_full},
    {{"GUIDE-P19-MERGE", "The merge takes its time", "GUIDE p.19; xprotect-facts X107, X282 (I)",
      "a failover recording server hands its video back",
      "it does so only while both servers run, and no faster than its MergeRate and the links "
      "allow",
      "it is faster, or goes on without one of them"},
     .kinds = CS_LEDGER_KINDS,
     .memory = sizeof(struct cs_video_ledger),
     .see = see_merge,
     .settle = settle_merge},
    {{"GUIDE-P19-CONSERVED", "Video is conserved", "GUIDE p.19; xprotect-facts X281, X282 (I)",
      "a failover recording server has recorded cameras whose bit rate is known",
      "all that it has written is still on its disk, or was merged, or was counted as lost",
      "video appears or disappears"},
     .kinds = CS_LEDGER_KINDS,
     .memory = sizeof(struct cs_video_ledger),
     .see = see_conserved},
};
const size_t cs_rules_guide_capacity_count = CS_LEN(cs_rules_guide_capacity);
