/* Repeats a failure in each placement, then with its repair, and sums up what services suffer. */
#include "study/evaluation/failures/worst.h"

#include <string.h>

#include "campaign/single_costs.h"
#include "study/evaluation/failures/repairs.h"
#include "study/faults/duration.h"

enum {
    REPAIR_TIMES = 8, /* repair times simulated for the mean downtime */
    FIRST_RUNS = 4,   /* runs that show whether a placement changes anything */
    STEADY_RUNS = 12, /* runs that show whether random durations can matter */
};

/* What the repetitions in one placement do to one service. */
struct tally {
    struct cs_downtime worst;
    size_t servers;       /* as in struct cs_weak_outage */
    uint32_t replication; /* of `worst` */
    /* Numbers of runs: with an outage; with one that lasts; with one beyond the limit; both. */
    uint32_t out, lasting, too_long, lasting_too_long;
    uint32_t helped;        /* runs of `too_long` in which an operator ends the outage in time */
    uint32_t twice;         /* runs with the repair that have a second outage beyond the limit */
    double passing;         /* total downtime of the runs in which the outage ends by itself */
    double mean;            /* mean downtime with the repair; below 0: no repair ends the outage */
    cs_time repaired;       /* as `longest` of struct cs_repaired; CS_TIME_MAX: unknown */
    cs_time passed;         /* the longest outage that ends by itself */
    cs_task_set tasks;      /* as in struct cs_repaired */
    bool is_late;           /* `repaired` and `in_time` come from the onsets */
    cs_time *onsets;        /* start of the outage in each run in which it persists, or NULL */
    bool is_exact;          /* as in struct cs_repaired */
    enum cs_data_fate fate; /* the state of the databases that leads to `repaired` */
    double in_time; /* the share of the repairs that end an outage that lasts within the limit */
};

struct trial {
    const struct cs_placement *placement;
    cs_time until;
    uint32_t runs;
    uint64_t digest;       /* of the outages in the first runs */
    bool durations_matter; /* an outage ends by itself, or lasts only in some runs */
    bool is_worst;         /* one of its first runs was worse than those of earlier placements */
    struct tally *tallies; /* by service */
};

struct trying {
    struct cs_arena *arena;
    const struct cs_weak_search *search;
    struct cs_simulator *simulator;
    const struct cs_single *single;
    const struct cs_weak_failure *failure;
    struct cs_weak_outage *outages; /* by service */
    struct servers {
        size_t interrupted, lost;
    } *servers;                           /* by subject, in the present run */
    const struct cs_repair_draws **draws; /* points to NULL until the draws are needed */
    struct cs_downtime *early; /* by service: the worst of the first STEADY_RUNS of any placement */
};

cs_time cs_end_of_replay(struct cs_arena *arena, const struct cs_weak_search *search,
                         const struct cs_failure *failure, const struct cs_placement *placement)
{
    const struct cs_injection fault = {&failure->fault, CS_FIRST_FAULT};
    const struct cs_variant variant = {.scenario = search->scenario,
                                       .faults = &fault,
                                       .n_faults = 1,
                                       .until = CS_FIRST_FAULT + CS_HOUR,
                                       .placement = placement};
    return cs_what_if_until(arena, cs_variant_scenario(arena, &variant), CS_FIRST_FAULT);
}

static struct cs_downtime downtime_of(const struct trying *t, size_t service)
{
    return t->search->services[service].is_always_out
               ? (struct cs_downtime){0}
               : cs_simulator_downtime(t->simulator, t->search->measured[service]);
}

/* ---- Repetitions ---- */

/* Whether `a` is worse. Persistent outages are not compared by length, which only reflects the end
 * of the replay. */
static bool is_worse(struct cs_downtime a, struct cs_downtime b, bool has_more_servers)
{
    if (a.lasts || b.lasts) {
        return a.lasts && (!b.lasts || has_more_servers);
    }
    return a.longest > b.longest || (a.longest == b.longest && a.total > b.total);
}

static struct servers *servers_of(const struct trying *t, size_t service)
{
    return &t->servers[t->search->services[service].subject - t->search->subjects];
}

static void count_servers(const struct trying *t)
{
    memset(t->servers, 0, t->search->n_subjects * sizeof *t->servers);
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct cs_downtime downtime = downtime_of(t, s);
        servers_of(t, s)->interrupted += downtime.total > 0;
        servers_of(t, s)->lost += downtime.lasts;
    }
}

static void note_onset(const struct trying *t, struct tally *tally, cs_time onset)
{
    if (tally->onsets == nullptr) {
        tally->onsets = CS_NEW_ARRAY(t->arena, cs_time, t->search->runs);
    }
    tally->onsets[tally->lasting] = onset;
}

/* Whether an outage that lasts begins at times that differ much from run to run, as when a client's
 * token expires. What the failure costs then depends on whether its repair comes first. */
static bool begins_late(const struct tally *tally)
{
    const cs_time much = 10 * CS_MINUTE;
    for (uint32_t i = 1; i < tally->lasting; i++) {
        if (tally->onsets[i] > tally->onsets[0] + much ||
            tally->onsets[i] < tally->onsets[0] - much) {
            return true;
        }
    }
    return false;
}

static bool any_begins_late(const struct trying *t, const struct trial *trial)
{
    bool any = false;
    for (size_t s = 0; !any && t->failure->per_year > 0.0 && s < t->search->n_services; s++) {
        any = begins_late(&trial->tallies[s]);
    }
    return any;
}

static void repeat(const struct trying *t, struct trial *trial)
{
    static const uint64_t FNV_PRIME = 1099511628211U;
    cs_run_alone(t->simulator, t->single->failure, trial->runs, trial->until);
    count_servers(t);
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct cs_downtime downtime = downtime_of(t, s);
        struct tally *tally = &trial->tallies[s];
        bool too_long = t->outages[s].limit > 0 && downtime.longest > t->outages[s].limit;
        size_t servers = downtime.lasts ? servers_of(t, s)->lost : servers_of(t, s)->interrupted;
        if (is_worse(downtime, tally->worst, servers > tally->servers)) {
            tally->servers = servers;
            tally->worst = downtime;
            tally->replication = trial->runs;
        }
        if (downtime.lasts) {
            note_onset(t, tally, downtime.from);
        }
        tally->out += downtime.total > 0;
        tally->lasting += downtime.lasts;
        tally->too_long += too_long;
        tally->lasting_too_long += too_long && downtime.lasts;
        tally->passing += downtime.lasts ? 0.0 : (double)downtime.total;
        if (!downtime.lasts && downtime.longest > tally->passed) {
            tally->passed = downtime.longest;
        }
        trial->durations_matter = trial->durations_matter ||
                                  (tally->worst.total > 0 && tally->lasting <= trial->runs);
        if (trial->runs < STEADY_RUNS && is_worse(downtime, t->early[s], false)) {
            t->early[s] = downtime;
            trial->is_worst = true;
        }
        if (trial->runs < FIRST_RUNS) {
            trial->digest = (trial->digest ^ (uint64_t)downtime.total) * FNV_PRIME + 1;
        }
    }
    trial->runs++;
}

/* Whether more runs could show a worse outcome for a failure that was so far harmless, or always
 * the same. Failures that the cluster detects, or that end by themselves, race with its timers. */
static bool is_race(const struct trying *t, const struct trial *trial)
{
    for (size_t s = 0; s < t->search->n_services; s++) {
        if (trial->tallies[s].lasting > 0 && cs_weak_is_main(&t->search->services[s])) {
            return false;
        }
    }
    const struct cs_operation *fault = &t->single->failure->fault;
    return t->single->phases.noticed || fault->steps[fault->n_steps - 1].delay > 0 ||
           fault->steps->verb == CS_V_LOSE_PACKETS;
}

static void repeat_until(const struct trying *t, struct trial *trial, uint32_t runs)
{
    while (trial->runs < runs && trial->runs < t->search->runs) {
        repeat(t, trial);
    }
}

/* ---- With repairs ---- */

/* The first service that has the gravest kind of outage; SIZE_MAX: none has any. */
static size_t gravest(const struct trying *t, const struct trial *trial)
{
    size_t best = SIZE_MAX;
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct tally *tally = &trial->tallies[s];
        if (tally->worst.total > 0 &&
            (best == SIZE_MAX || (tally->lasting > 0) > (trial->tallies[best].lasting > 0))) {
            best = s;
        }
    }
    return best;
}

/* Sets the mean downtime. The repair ends a persistent outage, and may add a second outage to a
 * transient one, as by a failback. `alone` and `repaired` are from one run. If the outage persists
 * only in other runs, its length there is `gravest`, that of the worst affected service. */
static void set_mean(struct tally *tally, uint32_t runs, struct cs_downtime alone, double repaired,
                     double gravest)
{
    double lasting = (double)tally->lasting / (double)runs;
    double added = alone.lasts ? 0.0 : repaired - (double)alone.total;
    tally->mean = tally->passing / (double)runs + lasting * (alone.lasts ? repaired : gravest) +
                  (added > 0.0 ? added : 0.0);
}

static const struct cs_repair_draws *draws_of(const struct trying *t)
{
    if (*t->draws == nullptr) {
        *t->draws = cs_repair_draws_of(t->arena, t->search->scenario->design, t->single->failure);
    }
    return *t->draws;
}

/* Combines each onset with each draw. `slow` is a run with the response `usual`, and shows how long
 * after the repair the service returns; `delay` is the part of a later reaction that adds to it. */
static void set_late_costs(const struct trying *t, const struct trial *trial, size_t service,
                           struct cs_downtime slow, struct cs_response usual, double delay)
{
    const struct cs_repair_draws *draws = draws_of(t);
    struct tally *tally = &trial->tallies[service];
    const cs_time limit = t->outages[service].limit;
    double drawn = 1.0, sum = 0.0, in_time = 0.0, longest = 0.0;
    for (size_t i = 0; i < CS_REPAIR_DRAWS; i++) {
        drawn += (double)draws->repairs[i];
    }
    /* The draws lack the end of a long tail, which the mean downtime must have. */
    const double scale = (double)cs_mean_repair(t->search->scenario->design, t->single->failure) *
                         CS_REPAIR_DRAWS / drawn;
    for (const struct cs_response *it = draws->list; it < draws->list + CS_REPAIR_DRAWS; it++) {
        for (uint32_t run = 0; run < tally->lasting; run++) {
            double rest = (double)(slow.to - usual.repair - tally->onsets[run]);
            double scaled = rest + (double)it->repair * scale;
            double outage = rest + (double)it->repair +
                            delay * (double)(it->reaction - usual.reaction);
            sum += scaled > 0.0 ? scaled : 0.0;
            in_time += outage <= (double)limit;
            longest = outage > longest ? outage : longest;
        }
    }
    double others = (double)(slow.total - (slow.to - slow.from)); /* other outages of the run */
    tally->mean = (tally->passing + sum / CS_REPAIR_DRAWS + others * tally->lasting) /
                  (double)trial->runs;
    tally->in_time = in_time / CS_REPAIR_DRAWS / (double)tally->lasting;
    tally->repaired = longest < (double)CS_LONGEST_REPAIR ? (cs_time)longest : CS_LONGEST_REPAIR;
    tally->is_late = tally->is_exact = true;
}

/* Recomputes the downtime of outages that begin late and end with the repair, because a single run
 * samples only one start time. */
static void find_late_costs(const struct trying *t, const struct trial *trial, uint32_t replication)
{
    const struct cs_failure *failure = t->single->failure;
    if (!cs_waits_for_repair(failure) || !any_begins_late(t, trial)) {
        return;
    }
    const struct cs_response usual = cs_usual_response(t->search->scenario->design,
                                                       trial->until - CS_FIRST_FAULT);
    const struct cs_response later = {usual.repair, draws_of(t)->reactions[CS_REPAIR_DRAWS - 1]};
    cs_time *ends = CS_NEW_ARRAY(t->arena, cs_time, t->search->n_services);
    cs_run_with_repair(t->simulator, failure, replication, later);
    for (size_t s = 0; s < t->search->n_services; s++) {
        ends[s] = downtime_of(t, s).to;
    }
    cs_run_with_repair(t->simulator, failure, replication, usual);
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct cs_downtime slow = downtime_of(t, s);
        if (begins_late(&trial->tallies[s]) && !slow.lasts && slow.from < trial->until &&
            slow.to >= trial->until) {
            const cs_time more = later.reaction - usual.reaction;
            set_late_costs(t, trial, s, slow, usual,
                           more > 0 ? (double)(ends[s] - slow.to) / (double)more : 0.0);
        }
    }
}

/* Compares the other outages that last, and that a repair ends, with their limits. */
static void judge_repairs(const struct trying *t, const struct trial *trial, uint32_t replication)
{
    struct cs_repaired *outages = CS_NEW_ARRAY(t->arena, struct cs_repaired, t->search->n_services);
    bool any = false;
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct tally *tally = &trial->tallies[s];
        if (tally->lasting > 0 && tally->repaired < CS_TIME_MAX && !tally->is_late) {
            outages[s].limit = t->outages[s].limit;
            outages[s].always_lasts = tally->lasting == trial->runs;
            any = any || outages[s].limit > 0;
        }
    }
    if (any) {
        cs_repaired_find(t->arena, t->search, t->simulator, t->single->failure, replication,
                         draws_of(t), outages);
    }
    for (size_t s = 0; s < t->search->n_services; s++) {
        if (outages[s].limit > 0) {
            trial->tallies[s].repaired = outages[s].longest;
            trial->tallies[s].in_time = outages[s].in_time;
            trial->tallies[s].tasks = outages[s].tasks;
            trial->tallies[s].is_exact = outages[s].is_exact;
        }
    }
}

/* Whether the quickest operator ends an outage that would pass by itself, as by starting a role
 * that waits for its RestartDelay. A twentieth of the reactions is assumed to be worth the runs. */
static bool can_be_helped(const struct trying *t, const struct trial *trial, size_t service)
{
    const struct cs_design *design = t->search->scenario->design;
    const struct tally *tally = &trial->tallies[service];
    if (design->no_reaction || tally->lasting > 0 || cs_waits_for_repair(t->single->failure) ||
        cs_dist_survival(&design->reaction.dist, tally->passed) > 0.95) {
        return false;
    }
    cs_run_with_repair(t->simulator, t->single->failure, tally->replication,
                       (struct cs_response){0, draws_of(t)->reactions[0]});
    return downtime_of(t, service).longest < tally->passed;
}

/* Means and frequencies include the operator's help, as in a campaign. The worst case doesn't. */
static void find_helped_costs(const struct trying *t, const struct trial *trial)
{
    const size_t services = t->search->n_services;
    for (struct tally *it = trial->tallies; it < trial->tallies + services; it++) {
        it->mean = 0.0;
        it->helped = it->too_long;
    }
    for (uint32_t run = 0; run < trial->runs; run++) {
        const size_t draw = (2 * run + 1) * CS_REPAIR_DRAWS / (2 * trial->runs);
        cs_run_with_repair(t->simulator, t->single->failure, run,
                           (struct cs_response){0, draws_of(t)->reactions[draw]});
        for (size_t s = 0; s < services; s++) {
            const struct cs_downtime downtime = downtime_of(t, s);
            struct tally *it = &trial->tallies[s];
            it->mean += (double)downtime.total / (double)trial->runs;
            it->helped -= it->helped > 0 && downtime.longest > t->outages[s].limit;
        }
    }
}

/* A campaign counts outages, and a failure may cause two, as with failback. `repair` is that of the
 * present run. Half the limit in one run is assumed to be worth repeating it. */
static void count_second_outages(const struct trying *t, const struct trial *trial, cs_time repair)
{
    const size_t services = t->search->n_services;
    bool matters = false;
    for (size_t s = 0; s < services; s++) {
        matters |= trial->tallies[s].too_long > 0 &&
                   downtime_of(t, s).second > t->outages[s].limit / 2;
    }
    for (uint32_t run = 0; matters && run < trial->runs; run++) {
        cs_run_with_repair(t->simulator, t->single->failure, run,
                           cs_usual_response(t->search->scenario->design, repair));
        for (size_t s = 0; s < services; s++) {
            trial->tallies[s].twice += downtime_of(t, s).second > t->outages[s].limit;
        }
    }
}

static void find_costs(const struct trying *t, struct trial *trial)
{
    const struct cs_failure *failure = t->single->failure;
    const size_t lead = gravest(t, trial), services = t->search->n_services;
    bool matters = t->failure->per_year > 0.0;
    for (size_t s = 0; failure->repaired_as != nullptr && s < services; s++) {
        matters = matters || (trial->tallies[s].lasting > 0 && t->outages[s].limit > 0);
    }
    if (lead == SIZE_MAX || !matters || t->failure->planned) {
        return;
    }
    if (can_be_helped(t, trial, lead)) {
        find_helped_costs(t, trial);
        return;
    }
    const uint32_t replication = trial->tallies[lead].replication;
    struct cs_downtime *alone = CS_NEW_ARRAY(t->arena, struct cs_downtime, services);
    double *repaired = CS_NEW_ARRAY(t->arena, double, services);
    cs_run_alone(t->simulator, failure, replication, trial->until);
    for (size_t s = 0; s < services; s++) {
        alone[s] = downtime_of(t, s);
        trial->tallies[s].repaired = 0;
    }
    cs_time times[REPAIR_TIMES] = {0};
    size_t count = cs_waits_for_repair(failure) && alone[lead].lasts ? REPAIR_TIMES : 1;
    if (cs_waits_for_repair(failure)) {
        cs_repair_times(t->search->scenario->design, failure->repaired_as, times, count);
    }
    for (size_t k = 0; k < count; k++) {
        cs_run_with_repair(t->simulator, failure, replication,
                           cs_usual_response(t->search->scenario->design, times[k]));
        for (size_t s = 0; s < services; s++) {
            const struct cs_downtime downtime = downtime_of(t, s);
            cs_time longest = downtime.lasts ? CS_TIME_MAX : downtime.longest;
            repaired[s] += (double)downtime.total / (double)count;
            if (longest > trial->tallies[s].repaired) {
                trial->tallies[s].repaired = longest;
            }
        }
    }
    for (size_t s = 0; s < services; s++) {
        struct tally *tally = &trial->tallies[s];
        set_mean(tally, trial->runs, alone[s], repaired[s], repaired[lead]);
        tally->mean = tally->repaired == CS_TIME_MAX ? -1.0 : tally->mean;
        tally->repaired = tally->lasting > 0 && !alone[s].lasts ? CS_TIME_MAX : tally->repaired;
    }
    count_second_outages(t, trial, times[count - 1]);
    find_late_costs(t, trial, replication);
    judge_repairs(t, trial, replication);
    for (struct tally *it = trial->tallies; it < trial->tallies + services; it++) {
        /* The repair comes before the outage. For one that lasts, 0 would mean "unknown". */
        it->mean = it->lasting > 0 && it->mean == 0.0 ? 1.0 : it->mean;
    }
}

/* ---- With destroyed databases ---- */

/* The tallies of the same runs, by service, if the failure leaves the databases in state `fate`. */
static const struct tally *costs_with(const struct trying *t, const struct trial *runs,
                                      enum cs_data_fate fate)
{
    const struct cs_failure failure = cs_with_fate(t->single->failure, fate);
    struct cs_single single = *t->single;
    struct trying fated = *t;
    struct trial trial = *runs;
    single.failure = &failure;
    fated.single = &single;
    trial.tallies = CS_COPY_ARRAY(t->arena, runs->tallies, t->search->n_services);
    find_costs(&fated, &trial);
    return trial.tallies;
}

static bool has_lasting_limit(const struct trying *t, const struct trial *trial)
{
    bool has = false;
    for (size_t s = 0; s < t->search->n_services; s++) {
        has = has || (trial->tallies[s].lasting > 0 && t->outages[s].limit > 0);
    }
    return has;
}

/* The mean includes database restores, as in a campaign. A limit must hold even if no backup
 * survives. */
static void find_all_costs(const struct trying *t, struct trial *trial)
{
    const struct cs_design *design = t->search->scenario->design;
    const struct cs_failure *failure = t->single->failure;
    const double restores = cs_share_of_fate(design, failure, CS_DATA_RESTORED);
    const double destroys = cs_share_of_fate(design, failure, CS_DATA_WORST);
    const struct tally *restored = restores > 0.0 ? costs_with(t, trial, CS_DATA_RESTORED)
                                                  : nullptr;
    const bool is_worse = destroys > 0.0 && has_lasting_limit(t, trial) &&
                          cs_leaves_no_backup(design, failure->repaired_as);
    const struct tally *worst = is_worse ? costs_with(t, trial, CS_DATA_WORST) : restored;
    find_costs(t, trial);
    for (size_t s = 0; s < t->search->n_services; s++) {
        struct tally *it = &trial->tallies[s];
        if (restored != nullptr && it->mean >= 0.0 && restored[s].mean >= 0.0) {
            it->mean += restores * (restored[s].mean - it->mean);
        }
        if (worst != nullptr && it->lasting > 0 && worst[s].repaired > it->repaired) {
            it->in_time += destroys * (worst[s].in_time - it->in_time);
            /* A limit that the repair alone can't meet needs no further reason. */
            it->fate = !it->is_exact                            ? CS_DATA_INTACT
                       : worst[s].repaired >= CS_LONGEST_REPAIR ? CS_DATA_WORST
                                                                : CS_DATA_RESTORED;
            it->repaired = worst[s].repaired;
        }
    }
}

/* ---- Placements ---- */

/* Whether all services work in this placement before the failure. If one doesn't, that is reported
 * for the failures that move the roles there. */
static bool is_sound(const struct trying *t)
{
    cs_simulator_begin(t->simulator, 0);
    (void)cs_simulator_advance(t->simulator, CS_FIRST_FAULT);
    bool sound = true;
    for (size_t s = 0; sound && s < t->search->n_services; s++) {
        sound = !downtime_of(t, s).lasts;
    }
    return sound;
}

/* Simulates the failure in one placement. `designed` is the trial with the roles as designed, or
 * NULL to make that trial. Returns `designed` if the placement changes nothing that counts. */
static const struct trial *try_in(const struct trying *t, const struct cs_placement *placement,
                                  cs_time until, const struct trial *designed)
{
    cs_simulator_place(t->simulator, placement);
    if (designed != nullptr && !is_sound(t)) {
        return designed;
    }
    struct trial *trial = CS_NEW(t->arena, struct trial);
    *trial = (struct trial){
        .placement = placement,
        .until = designed == nullptr
                     ? until
                     : cs_end_of_replay(t->arena, t->search, t->single->failure, placement),
        .tallies = CS_NEW_ARRAY(t->arena, struct tally, t->search->n_services + 1)};
    for (size_t s = 0; s < t->search->n_services; s++) {
        trial->tallies[s].repaired = CS_TIME_MAX;
    }
    repeat_until(t, trial, FIRST_RUNS);
    if (designed != nullptr && designed->digest == trial->digest && trial->durations_matter &&
        (!t->single->phases.noticed || t->failure->after == CS_AFTER_SOFTWARE)) {
        return designed;
    }
    if (t->single->earlier_kin > CS_NODES_TRIED && gravest(t, trial) == SIZE_MAX) {
        return trial; /* harmless; the failures of identical nodes show any race */
    }
    repeat_until(t, trial, STEADY_RUNS);
    if (placement != nullptr && placement->is_split && !trial->is_worst) {
        return designed;
    }
    if (trial->durations_matter || is_race(t, trial) || any_begins_late(t, trial)) {
        repeat_until(t, trial, t->search->runs);
    }
    find_all_costs(t, trial);
    return trial;
}

/* An outage that lasts is judged by its known repair times, not by the end of the replay. */
static bool misses(const struct tally *tally, cs_time limit)
{
    return tally->too_long > tally->lasting_too_long ||
           (limit > 0 && tally->lasting > 0 && tally->repaired > limit);
}

/* How often the runs exceed the limit, if the failure is repaired. */
static double count_misses(const struct tally *tally)
{
    return (double)(tally->too_long + tally->twice - tally->helped - tally->lasting_too_long) +
           (double)tally->lasting * (1.0 - tally->in_time);
}

static void add_trial(const struct trying *t, const struct trial *trial, double share)
{
    for (size_t s = 0; s < t->search->n_services; s++) {
        const struct tally *tally = &trial->tallies[s];
        struct cs_weak_outage *outage = &t->outages[s];
        const struct cs_downtime before = {
            .total = outage->downtime, .longest = outage->longest, .lasts = outage->lasts};
        if (is_worse(tally->worst, before, tally->servers > outage->servers)) {
            outage->servers = tally->servers;
            outage->needs_placement = trial->placement != nullptr &&
                                      (outage->needs_placement || before.total == 0 ||
                                       (tally->worst.lasts && !before.lasts));
            outage->downtime = tally->worst.total;
            outage->longest = tally->worst.longest;
            outage->lasts = tally->worst.lasts;
            outage->placement = trial->placement;
            outage->replication = tally->replication;
            outage->until = trial->until;
        }
        outage->share += share * (double)tally->out / (double)trial->runs;
        outage->lasting_share += share * (double)tally->lasting / (double)trial->runs;
        if (outage->limit > 0) {
            const cs_time most = tally->lasting > 0 && tally->repaired > tally->passed
                                     ? tally->repaired
                                     : tally->passed;
            outage->tasks |= tally->tasks;
            outage->fate = most > outage->at_most ? tally->fate : outage->fate;
            outage->at_most = most > outage->at_most ? most : outage->at_most;
        }
        if (misses(tally, outage->limit)) {
            outage->missed = true;
            outage->missed_share += share * count_misses(tally) / (double)trial->runs;
        }
        outage->downtime_per_year = (tally->mean < 0.0 && share > 0.0) ||
                                            outage->downtime_per_year < 0.0
                                        ? -1.0
                                        : outage->downtime_per_year +
                                              share * t->failure->per_year * tally->mean;
    }
}

/* ---- How the outages end ---- */

static void find_recoveries(const struct trying *t)
{
    const size_t services = t->search->n_services;
    bool *done = CS_NEW_ARRAY(t->arena, bool, services + 1);
    for (size_t first = 0; first < services; first++) {
        const struct cs_weak_outage *run = &t->outages[first];
        if (!run->lasts || done[first]) {
            continue;
        }
        cs_simulator_place(t->simulator, run->placement);
        cs_run_alone(t->simulator, t->single->failure, run->replication, run->until);
        const enum cs_recovery *ways = cs_recoveries_of(t->arena, t->search, t->simulator,
                                                        &t->single->failure, 1);
        for (size_t s = first; s < services; s++) {
            struct cs_weak_outage *outage = &t->outages[s];
            if (outage->placement == run->placement && outage->replication == run->replication) {
                outage->recovery = ways[s];
                done[s] = true;
            }
        }
    }
}

struct cs_weak_outage *cs_worst_outages(struct cs_arena *arena, const struct cs_weak_search *search,
                                        struct cs_simulator *simulator,
                                        const struct cs_single *single,
                                        const struct cs_weak_failure *failure, cs_time until)
{
    const struct cs_repair_draws *draws = nullptr;
    struct trying t = {arena,
                       search,
                       simulator,
                       single,
                       failure,
                       CS_NEW_ARRAY(arena, struct cs_weak_outage, search->n_services + 1),
                       CS_NEW_ARRAY(arena, struct servers, search->n_subjects + 1),
                       &draws,
                       CS_NEW_ARRAY(arena, struct cs_downtime, search->n_services + 1)};
    const struct cs_placement_choice *choice = t.single->placements;
    for (size_t s = 0; s < search->n_services; s++) {
        t.outages[s].service = &search->services[s];
        t.outages[s].limit = t.failure->planned
                                 ? 0
                                 : cs_limit_after(search, &search->services[s], failure);
    }
    const struct trial *designed = try_in(&t, nullptr, until, nullptr);
    add_trial(&t, designed, choice->list[0].share);
    for (size_t i = 1; i < choice->count; i++) {
        add_trial(&t, try_in(&t, choice->list[i].placement, until, designed),
                  choice->list[i].share);
    }
    find_recoveries(&t);
    for (size_t s = 0; s < search->n_services; s++) {
        double *downtime = &t.outages[s].downtime_per_year;
        *downtime = *downtime < 0.0 ? 0.0 : *downtime;
        t.outages[s].is_excused = failure->is_common_cause && t.outages[s].missed;
        t.outages[s].missed = !failure->is_common_cause && t.outages[s].missed;
    }
    return t.outages;
}
