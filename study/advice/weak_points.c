/* Recommendations for the rows of a search for weak points. The trace of a row's replay gives the
 * candidates. Each changed design is made once, and replays the rows without a trace. */
#include <string.h>

#include "language/english/advice.h"
#include "language/english/guidance.h"
#include "models/actions/restores.h"
#include "study/advice/advice.h"
#include "study/advice/finders.h"
#include "study/advice/guidance.h"
#include "study/advice/harm.h"
#include "study/advice/side_effects.h"
#include "study/advice/trials.h"
#include "study/evaluation/failures/difference.h"
#include "study/evaluation/failures/table.h"
#include "study/faults/counterparts.h"

enum {
    CANDIDATES = 24,
    OPEN_MOST = 8,   /* changed designs in memory: a large one takes megabytes */
    REPLICATIONS = 3 /* in each of which a change must help: it may only have shifted the timing */
};

/* The design with a change. */
struct design {
    struct cs_changes changes;
    bool is_impossible;
    struct cs_bench bench; /* its arena has the design, and is NULL while that is closed */
    const struct cs_catalogue *catalogue; /* of that arena */
    bool is_reviewed;
    struct cs_review_change review;
    struct design *next;
};

/* The needs of the standbys, with the roles in one placement. */
struct placed_needs {
    const struct cs_placement *placement;
    const struct cs_failover_needs *needs; /* NULL until advice asks for them */
    struct placed_needs *next;
};

struct advisor {
    struct cs_arena *arena;   /* of the result */
    struct cs_arena *scratch; /* of the search for advice */
    const struct cs_source *source;
    const struct cs_weak_search *search;
    const struct cs_weak_points *points;
    const struct cs_review *review;
    struct cs_bench own;
    struct design *changed;
    struct placed_needs *needs;
    struct cs_side_effect_tests *tests;
    struct cs_advice_list *lists; /* by finding */
    const char **forbidden;       /* as well */
};

/* A row and its replay with a trace. */
struct row {
    const struct cs_weak_finding *finding;
    const struct cs_weak_outage *outage; /* that is to be removed */
    struct cs_variant variant;
    const struct cs_scenario *scenario;
    const struct cs_story *story;
    const struct cs_outages *outages;
    struct cs_runs *runs; /* of the design as it is */
    bool is_stall;        /* the replay also has the end of its failure */
};

/* ---- Changed designs ---- */

static void close_design(struct design *design)
{
    if (design->bench.arena != nullptr) {
        cs_bench_close(&design->bench);
        cs_arena_free(design->bench.arena);
        design->bench.arena = nullptr;
    }
}

static void open_design(const struct advisor *advisor, struct design *design)
{
    struct cs_bench *bench = &design->bench;
    if (bench->arena != nullptr || design->is_impossible) {
        return;
    }
    *bench = (struct cs_bench){.arena = cs_arena_new(CS_MEMORY_MOST),
                               .scenario = advisor->own.scenario};
    bench->scenario.design = cs_source_design(bench->arena, advisor->source, design->changes,
                                              nullptr);
    design->is_impossible = bench->scenario.design == nullptr;
    if (design->is_impossible) {
        close_design(design);
        return;
    }
    design->catalogue = cs_catalogue_of(bench->arena, bench->scenario.design);
    bench->room = 2 * design->catalogue->most_steps;
}

/* It becomes the first of the list, whose last are closed. */
static struct design *design_with(struct advisor *advisor, struct cs_changes changes)
{
    struct design **place = &advisor->changed;
    while (*place != nullptr && !cs_same_changes((*place)->changes, changes)) {
        place = &(*place)->next;
    }
    struct design *design = *place;
    if (design == nullptr) {
        design = CS_NEW(advisor->scratch, struct design);
        design->changes = changes;
    }
    *place = design->next;
    design->next = advisor->changed;
    advisor->changed = design;
    size_t count = 0;
    for (struct design *it = design; it != nullptr; it = it->next) {
        if (++count > OPEN_MOST) {
            close_design(it);
        }
    }
    open_design(advisor, design);
    return design;
}

static bool is_accepted(const struct advisor *advisor, struct design *design)
{
    if (!design->is_reviewed) {
        design->review = cs_review_change_of(advisor->arena, advisor->source, advisor->review,
                                             design->changes);
        design->is_reviewed = true;
    }
    return design->review.is_accepted;
}

/* ---- Replays without a trace ---- */

/* The row's failures in a changed design; false if it lacks one. */
static bool find_runs(const struct advisor *advisor, struct design *design, const struct row *row,
                      struct cs_runs *runs)
{
    struct cs_arena *arena = row->story->arena;
    struct cs_injection *faults = CS_COPY_ARRAY(arena, row->variant.faults, row->variant.n_faults);
    bool has = design->bench.arena != nullptr;
    for (size_t i = 0; has && !row->is_stall && i < row->variant.n_faults; i++) {
        faults[i].operation = cs_same_fault(design->catalogue, advisor->own.scenario.design,
                                            faults[i].operation);
        has = faults[i].operation != nullptr;
    }
    *runs = (struct cs_runs){.arena = arena, .bench = &design->bench, .variant = row->variant};
    runs->variant.faults = faults;
    const struct cs_placement *placement = row->variant.placement;
    if (has && placement != nullptr && placement->is_split &&
        design->bench.scenario.design->keeps_roles_together) {
        runs->variant.placement = placement->before_split;
    }
    return has;
}

/* Whether a service is notably worse off that is at least as important as the row's. */
static bool harms_others(const struct advisor *advisor, const struct row *row,
                         struct cs_runs *after)
{
    const struct cs_weak_finding *finding = row->finding;
    for (size_t i = 0; i < advisor->points->n_services; i++) {
        const struct cs_weak_service *service = &advisor->points->services[i];
        cs_time before = 0;
        for (size_t j = 0; j < finding->n_outages; j++) {
            before += finding->outages[j].service == service ? finding->outages[j].downtime : 0;
        }
        if (service->rank <= row->outage->service->rank &&
            cs_is_notable(cs_outcome_in(after, 0, service->id).total - before, before)) {
            return true;
        }
    }
    return false;
}

/* Whether the service recovers by itself and did not before, or suffers no more than from one of
 * the failures alone, or not at all. */
static bool is_removed(const struct row *row, struct cs_downtime after)
{
    cs_time alone = row->finding->alone;
    return !after.lasts && (row->outage->lasts || !cs_is_notable(after.total - alone, alone));
}

/* Whether a run of the design as it is lost quorum, where the row only ran out of nodes: which of
 * two nodes keeps its vote is a matter of chance. */
static bool has_other_cause(const struct advisor *advisor, const struct row *row, uint32_t run)
{
    int cluster = advisor->search->cluster;
    return cluster != CS_NONE && strcmp(row->finding->cause, "no-other-node") == 0 &&
           cs_outcomes_in(row->runs, run)[cluster].lasts;
}

/* With other random durations the row may not occur at all; where it does, the change must help. */
static bool helps_again(const struct advisor *advisor, const struct row *row,
                        struct cs_runs *changed, cs_time gain)
{
    const struct cs_weak_outage *outage = row->outage;
    bool helps = true;
    for (uint32_t i = 1; helps && i < REPLICATIONS; i++) {
        const cs_time before = cs_outcome_in(row->runs, i, outage->service->id).total;
        const cs_time after = cs_outcome_in(changed, i, outage->service->id).total;
        helps = !row->runs->is_stuck && !changed->is_stuck &&
                (after <= outage->downtime - gain / 2 || before - after >= gain / 2 ||
                 has_other_cause(advisor, row, i));
    }
    return helps;
}

static bool meets_target(const struct cs_weak_outage *outage, struct cs_downtime after)
{
    return outage->missed && !after.lasts && after.longest <= outage->limit;
}

/* Whether the trial's change helps the row; sets its figures. */
static bool try_change(struct advisor *advisor, const struct row *row, struct cs_trial *trial)
{
    const struct cs_weak_outage *outage = row->outage;
    struct design *design = design_with(advisor, trial->candidate->changes);
    struct cs_runs changed;
    if (!find_runs(advisor, design, row, &changed)) {
        return false;
    }
    *trial->downtime = cs_outcome_in(&changed, 0, outage->service->id);
    trial->gain = outage->downtime - trial->downtime->total;
    trial->fixes = is_removed(row, *trial->downtime);
    for (size_t i = 0; i < row->finding->n_outages; i++) {
        const struct cs_weak_outage *each = &row->finding->outages[i];
        trial->saved += each->downtime - cs_outcome_in(&changed, 0, each->service->id).total;
    }
    return !changed.is_stuck &&
           (cs_is_notable(trial->gain, outage->downtime) || trial->downtime->total == 0 ||
            meets_target(outage, *trial->downtime)) &&
           !harms_others(advisor, row, &changed) &&
           helps_again(advisor, row, &changed, trial->gain) && is_accepted(advisor, design);
}

/* ---- Rows ---- */

static bool is_for_part(const struct advisor *advisor, const struct cs_trial *trial)
{
    return cs_is_for_controller_only(advisor->own.scenario.design, trial->candidate->remedy);
}

/* Correcting a flaw that removes the row comes before buying more redundancy. Any other correction
 * that helps is among those that are shown. */
static void put_correction_first(struct cs_trials trials)
{
    for (size_t i = 0; i < trials.count; i++) {
        const struct cs_trial trial = trials.list[i];
        if (trial.fixes > 0 && !trial.candidate->adds_part) {
            memmove(trials.list + 1, trials.list, i * sizeof trial);
            trials.list[0] = trial;
            return;
        }
    }
    for (size_t i = 0; i < trials.count; i++) {
        const struct cs_trial trial = trials.list[i];
        if (cs_remedies[trial.candidate->remedy].type == CS_REMEDY_CORRECTION) {
            size_t place = i < CS_ADVICE_SHOWN ? i : CS_ADVICE_SHOWN - 1;
            memmove(trials.list + place + 1, trials.list + place, (i - place) * sizeof trial);
            trials.list[place] = trial;
            return;
        }
    }
}

/* The changes of the design that help, the best first; `with_forbidden`: only forbidden ones. */
static struct cs_trials find_trials(struct advisor *advisor, const struct row *row,
                                    const struct cs_evidence *evidence)
{
    struct cs_arena *arena = row->story->arena;
    const struct cs_candidates candidates = cs_candidates_find(evidence, CANDIDATES);
    struct cs_trials trials = {CS_NEW_ARRAY(arena, struct cs_trial, candidates.count + 1), 0};
    for (size_t i = 0; i < candidates.count; i++) {
        struct cs_candidate *candidate = &candidates.list[i];
        struct cs_trial *trial = &trials.list[trials.count];
        const bool is_timeout = candidate->remedy == CS_R_IO_TIMEOUT ||
                                candidate->remedy == CS_R_TOLERANCE;
        if ((row->is_stall && !is_timeout) ||
            (evidence->with_forbidden &&
             !cs_is_candidate_forbidden(advisor->own.scenario.design, candidate))) {
            continue;
        }
        candidate->changes = cs_design_changes(advisor->scratch, candidate->changes);
        *trial = (struct cs_trial){.candidate = candidate,
                                   .downtime = CS_NEW(arena, struct cs_downtime)};
        trials.count += candidate->changes.count > 0 && try_change(advisor, row, trial);
        trial->gain -= is_for_part(advisor, trial) ? trial->gain / 6 : 0; /* ControllerFailure */
    }
    cs_trials_rank(advisor->own.scenario.design, trials);
    put_correction_first(trials);
    return trials;
}

/* "3 min 12 s", or "until repair" for an outage that outlasts the replay. */
static const char *length_of(const struct row *row, struct cs_downtime downtime)
{
    static const enum cs_fixed_text ends[CS_RECOVERIES] = {
        [CS_RECOVERY_MANUAL] = CS_T_ADVICE_UNTIL_MANUAL,
        [CS_RECOVERY_REPAIR] = CS_T_ADVICE_UNTIL_REPAIR,
        [CS_RECOVERY_NONE] = CS_T_ADVICE_UNTIL_NEVER};
    enum cs_recovery recovery = row->finding->recovery;
    return downtime.lasts && row->outage == row->finding->outages &&
                   recovery != CS_RECOVERY_AUTOMATIC
               ? cs_advice_language()->texts[ends[recovery]]
               : cs_advice_downtime(row->story, downtime.total, downtime.lasts);
}

static struct cs_advice advice_of(const struct advisor *advisor, const struct row *row,
                                  const struct cs_trial *trial)
{
    const struct cs_weak_outage *outage = row->outage;
    struct cs_advice advice = cs_advice_of(advisor->arena, advisor->own.scenario.design,
                                           trial->candidate);
    cs_advice_check_budget(advisor->arena, advisor->own.scenario.design, &advice);
    advice.service = outage->service->id;
    advice.before = outage->downtime;
    advice.after = trial->downtime->total;
    advice.saved = trial->saved;
    advice.effect = cs_advice_effect(
        advisor->arena, CS_T_ADVICE_FROM_TO, outage->service->name,
        length_of(row, (struct cs_downtime){.total = advice.before, .lasts = outage->lasts}),
        cs_advice_downtime(row->story, advice.after, trial->downtime->lasts));
    advice.effect = cs_with_condition(advisor->arena, advisor->own.scenario.design,
                                      trial->candidate->remedy, advice.after > 0, advice.effect);
    advice.side_effects = cs_side_effects_ask_about(advisor->tests, advisor->source,
                                                    trial->candidate->changes);
    return advice;
}

static const void *trace_row(void *context, size_t job, struct cs_arena *arena)
{
    const struct advisor *advisor = context;
    struct row *row = CS_NEW(arena, struct row);
    row->finding = &advisor->points->findings[job];
    row->variant = cs_weak_replay(arena, advisor->search, row->finding);
    row->scenario = cs_variant_scenario(arena, &row->variant);
    row->story = cs_variant_story(arena, &row->variant);
    row->outages = cs_outages_of_users(row->story);
    return row;
}

static struct cs_evidence evidence_of(struct advisor *advisor, const struct row *row)
{
    struct placed_needs **known = &advisor->needs;
    while (*known != nullptr && (*known)->placement != row->variant.placement) {
        known = &(*known)->next;
    }
    if (*known == nullptr) {
        *known = CS_NEW(advisor->scratch, struct placed_needs);
        (*known)->placement = row->variant.placement;
    }
    return (struct cs_evidence){.arena = advisor->scratch,
                                .scenario = row->scenario,
                                .source = advisor->source,
                                .story = row->story,
                                .outages = row->outages,
                                .review = advisor->review,
                                .is_example = true,
                                .needs = &(*known)->needs};
}

static void add_trials(struct advisor *advisor, const struct row *row, struct cs_trials trials,
                       struct cs_advice_list *advice)
{
    for (size_t i = 0; i < trials.count && advice->count < CS_ADVICE_SHOWN; i++) {
        if (i == 0 || trials.list[i].saved != trials.list[i - 1].saved ||
            trials.list[i].candidate->purchases > 0) {
            advice->list[advice->count++] = advice_of(advisor, row, &trials.list[i]);
        }
    }
}

/* Operators who are lost with their room see no gain from any change. The witnesses that are lost
 * with it are still to be moved, for a service that is observed elsewhere. */
static void advise_on_witnesses(struct advisor *advisor, struct row row,
                                struct cs_advice_list *advice)
{
    const struct cs_evidence evidence = evidence_of(advisor, &row);
    const struct cs_candidates candidates = cs_candidates_find(&evidence, CANDIDATES);
    const struct cs_weak_outage *end = row.finding->outages + row.finding->n_outages;
    for (struct cs_candidate *it = candidates.list; it < candidates.list + candidates.count; it++) {
        struct cs_downtime downtime;
        it->changes = cs_design_changes(advisor->scratch, it->changes);
        for (row.outage = row.finding->outages;
             it->remedy == CS_R_WITNESS_APART && row.outage < end; row.outage++) {
            struct cs_trial trial = {.candidate = it, .downtime = &downtime};
            if (row.outage->lasts && try_change(advisor, &row, &trial)) {
                advice->list[advice->count++] = advice_of(advisor, &row, &trial);
                return;
            }
        }
    }
}

/* The changes that help; unless one of them removes the row, also a remedy that isn't simulated. */
static void advise(struct advisor *advisor, const struct row *row, struct cs_advice_list *advice)
{
    const struct cs_weak_service *service = row->outage->service;
    const struct cs_served *served = cs_served_find(row->outages, service->id);
    struct cs_evidence evidence = evidence_of(advisor, row);
    const struct cs_trials trials = find_trials(advisor, row, &evidence);
    add_trials(advisor, row, trials, advice);
    if (trials.count == 0 && strcmp(row->finding->cause, "witness-in-domain") == 0) {
        advise_on_witnesses(advisor, *row, advice);
    }
    evidence.arena = advisor->arena;
    if ((trials.count == 0 || trials.list[0].fixes == 0) && served != nullptr &&
        cs_guidance_find(&evidence, served, advice->count == 0, &advice->list[advice->count])) {
        advice->list[advice->count++].service = service->id;
    }
}

/* A replay has no repair, so no timeout helps it. A failure that is over within minutes is replayed
 * again, with its slowest repair. */
static void advise_on_stall(struct advisor *advisor, struct row row, struct cs_advice_list *advice)
{
    struct cs_arena *arena = row.story->arena;
    const struct cs_weak_search *search = advisor->search;
    const struct cs_failure *failure =
        search->singles[row.finding->steps->failure - search->failures].failure;
    if (row.finding->kind != CS_WEAK_SINGLE || failure->repaired_as == nullptr ||
        !cs_hazard_is_stall(failure->repaired_as) || failure->repair.n_steps == 0) {
        return;
    }
    const cs_time length = cs_dist_slowest(&failure->repaired_as->repair.dist);
    const struct cs_injection faults[] = {row.variant.faults[0],
                                          {&failure->repair, row.variant.faults->at + length}};
    row.is_stall = true;
    row.variant.faults = faults;
    row.variant.n_faults = CS_LEN(faults);
    row.runs = &(struct cs_runs){.arena = arena, .bench = &advisor->own, .variant = row.variant};
    row.scenario = cs_variant_scenario(arena, &row.variant);
    row.story = cs_variant_story(arena, &row.variant);
    row.outages = cs_outages_of_users(row.story);
    struct cs_weak_outage outage = *row.outage;
    const struct cs_downtime own = cs_outcome_in(row.runs, 0, outage.service->id);
    outage.downtime = own.total;
    outage.lasts = own.lasts;
    row.outage = &outage;
    const struct cs_evidence evidence = evidence_of(advisor, &row);
    const struct cs_trials trials = own.total == 0 ? (struct cs_trials){0}
                                                   : find_trials(advisor, &row, &evidence);
    if (trials.count > 0) {
        struct cs_advice *it = &advice->list[advice->count++];
        *it = advice_of(advisor, &row, trials.list);
        it->saved = it->before - it->after;
        it->has_own_replay = true;
        it->effect = CS_FILLED(advisor->arena, cs_advice_language(), CS_T_ADVICE_IF_STALL,
                               {"effect", it->effect}, {"span", cs_advice_span(row.story, length)});
    }
}

/* The ids of the forbidden changes that would help the row; NULL: none. */
static const char *forbidden_help(struct advisor *advisor, const struct row *row)
{
    struct cs_evidence evidence = evidence_of(advisor, row);
    evidence.with_forbidden = true;
    const struct cs_trials trials = find_trials(advisor, row, &evidence);
    const char *ids = nullptr;
    for (size_t i = 0; i < trials.count; i++) {
        ids = cs_arena_printf(advisor->arena, "%s%s%s", i == 0 ? "" : ids, i == 0 ? "" : ", ",
                              trials.list[i].candidate->id);
    }
    return ids;
}

/* Whatever else helps, a latent failure does no harm if it is repaired in time. */
static struct cs_advice alert_on(const struct advisor *advisor,
                                 const struct cs_weak_finding *finding)
{
    const struct cs_weak_outage *outage = finding->outages;
    struct cs_candidate alert = cs_candidate_of(CS_R_LATENT);
    alert.words.name = finding->steps[0].failure->title;
    struct cs_advice advice = cs_advice_of(advisor->arena, advisor->own.scenario.design, &alert);
    advice.service = outage->service->id;
    advice.before = advice.after = outage->downtime;
    advice.effect = CS_FILLED(advisor->arena, cs_advice_language(), CS_T_ADVICE_UNTRIED,
                              {"name", outage->service->name});
    return advice;
}

/* The first recording that stays down; NULL: none does. */
static const struct cs_weak_outage *lost_recording(const struct cs_weak_finding *finding)
{
    for (size_t i = 0; i < finding->n_outages; i++) {
        const struct cs_weak_outage *outage = &finding->outages[i];
        if (outage->lasts && outage->service->rank == CS_SERVICE_RECORDING) {
            return outage;
        }
    }
    return nullptr;
}

/* For the row's service. If that recovers as fast as it can, for the first one that stays down.
 * If nothing helps these, for recording. */
static bool advise_row(void *context, size_t job, const void *result)
{
    struct advisor *advisor = context;
    struct row row = *(const struct row *)result;
    row.runs = &(struct cs_runs){
        .arena = row.story->arena, .bench = &advisor->own, .variant = row.variant};
    const struct cs_weak_outage *outages = row.finding->outages;
    struct cs_advice_list *advice = &advisor->lists[job];
    advice->list = CS_NEW_ARRAY(advisor->arena, struct cs_advice, CS_ADVICE_SHOWN + 2);
    row.outage = outages;
    advise_on_stall(advisor, row, advice);
    if (advice->count > 0) {
        return true;
    }
    advise(advisor, &row, advice);
    while (row.outage < outages + row.finding->n_outages - 1 && !row.outage->lasts) {
        row.outage++;
    }
    if (advice->count == 0 && row.outage != outages && row.outage->lasts) {
        advise(advisor, &row, advice);
    }
    const struct cs_weak_outage *recording = lost_recording(row.finding);
    if (advice->count == 0 && recording != nullptr && recording > row.outage) {
        row.outage = recording;
        advise(advisor, &row, advice);
    }
    if (advice->count == 0 && row.finding->kind != CS_WEAK_LATENT &&
        advisor->own.scenario.design->wishes.n_forbidden > 0) {
        row.outage = outages;
        advisor->forbidden[job] = forbidden_help(advisor, &row);
    }
    if (row.finding->kind == CS_WEAK_LATENT &&
        !cs_is_forbidden(advisor->own.scenario.design, cs_remedies[CS_R_LATENT].id)) {
        advice->list[advice->count++] = alert_on(advisor, row.finding);
    }
    return true;
}

static size_t most_steps(struct advisor *advisor)
{
    size_t most = 0;
    for (size_t i = 0; i < advisor->points->n_findings; i++) {
        const struct cs_variant variant = cs_weak_replay(advisor->scratch, advisor->search,
                                                         &advisor->points->findings[i]);
        size_t steps = 0;
        for (size_t j = 0; j < variant.n_faults; j++) {
            steps += variant.faults[j].operation->n_steps;
        }
        most = steps > most ? steps : most;
    }
    return most;
}

/* Lost backups have no row, and so no replay. */
static const char *advise_backups(const struct advisor *advisor)
{
    const struct cs_evidence evidence = {.arena = advisor->arena,
                                         .scenario = &advisor->own.scenario};
    struct cs_candidate candidate = cs_candidate_of(CS_R_BACKUPS);
    return cs_propose_backups(&evidence, 0, &candidate) &&
                   !cs_is_candidate_forbidden(evidence.scenario->design, &candidate)
               ? cs_candidate_title(advisor->arena, &candidate)
               : nullptr;
}

bool cs_advise_weak_points(struct cs_arena *arena, const struct cs_source *source,
                           const struct cs_weak_search *search, struct cs_weak_points *points,
                           const struct cs_workers *workers)
{
    if (points->n_findings == 0) {
        return true;
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct advisor advisor = {
        .arena = arena,
        .scratch = scratch,
        .source = source,
        .search = search,
        .points = points,
        .review = cs_source_review(scratch, source, CS_NO_CHANGES, nullptr),
        .own = {.arena = scratch,
                .scenario = *cs_weak_replay(scratch, search, points->findings).scenario},
        .lists = CS_NEW_ARRAY(arena, struct cs_advice_list, points->n_findings),
        .forbidden = CS_NEW_ARRAY(scratch, const char *, points->n_findings)};
    advisor.own.room = most_steps(&advisor) + search->catalogue->most_steps; /* and a repair */
    advisor.tests = cs_side_effect_tests_new(arena, &advisor.own.scenario);
    const struct cs_batch batch = {
        .count = points->n_findings, .run = trace_row, .take = advise_row, .context = &advisor};
    bool whole = !cs_batch_run(workers, &batch).interrupted &&
                 cs_side_effects_find(advisor.tests, workers);
    struct cs_harm_test *harm = cs_harm_test_new(scratch, source);
    for (size_t i = 0; whole && i < points->n_findings; i++) {
        cs_drop_harmful(harm, &advisor.lists[i]);
        points->findings[i].advice = &advisor.lists[i];
        points->findings[i].forbidden = advisor.forbidden[i];
    }
    points->backups = advise_backups(&advisor);
    cs_bench_close(&advisor.own);
    for (struct design *design = advisor.changed; design != nullptr; design = design->next) {
        close_design(design);
    }
    cs_arena_free(scratch);
    return whole;
}
