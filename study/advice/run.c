/* Recommendations for a run: each candidate is simulated with the run's failures and seed. */
#include "study/advice/run.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/advice.h"
#include "models/actions/hazards.h"
#include "oracle/oracle.h"
#include "outcome/delays.h"
#include "outcome/harms.h"
#include "outcome/index.h"
#include "study/advice/finders.h"
#include "study/advice/guidance.h"
#include "study/advice/harm.h"
#include "study/advice/prices.h"
#include "study/advice/side_effects.h"
#include "study/evaluation/failures/probes.h"
#include "study/replications.h"

struct advisor {
    const struct cs_advised_run *run;
    const struct cs_workers *workers;
    struct cs_arena *arena;
    struct cs_evidence evidence;
    struct cs_ranked_services services;
    cs_time total; /* downtime of all services in the run */
    bool loses_data;
    size_t quorum_losses;
    struct cs_trials trials;
    size_t measured; /* the service that the trials are ranked by, once there is a result */
    struct cs_replications repeated;
    cs_time *totals; /* of those, as in a trial */
    struct cs_advice_list *result;
    bool is_solved; /* a recommended change of the design at least halves the downtime */
};

/* ---- Simulations ---- */

const struct cs_scenario *cs_changed_run(struct cs_arena *arena, const struct cs_advised_run *run,
                                         struct cs_changes changes)
{
    const struct cs_scenario *scenario = cs_source_scenario(arena, run->source, changes, nullptr);
    return scenario != nullptr && run->scenario->hazard_steps != nullptr
               ? cs_scenario_with_hazards(arena, scenario)
               : scenario;
}

/* Returns the downtime of all services in another run; `each` takes it by service, or is NULL. */
static cs_time add_up(const struct advisor *advisor, const struct cs_story *story,
                      struct cs_downtime *each)
{
    const struct cs_outages *outages = cs_outages_of_users(story);
    cs_time sum = 0;
    for (size_t i = 0; i < advisor->services.count; i++) {
        const struct cs_served *served = cs_served_find(outages,
                                                        advisor->services.list[i].served->told->id);
        sum += served == nullptr ? 0 : served->total;
        if (served != nullptr && each != nullptr) {
            each[i] = (struct cs_downtime){.total = served->total,
                                           .longest = served->longest,
                                           .lasts = cs_served_is_down(served)};
        }
    }
    return sum;
}

static bool loses_data(const struct cs_story *story)
{
    if (cs_records_of(story, CS_KIND_LOSS).count == 0) {
        return false;
    }
    const struct cs_outages *outages = cs_outages_find(story);
    struct cs_services_in_use services = cs_services_in_use(story, outages);
    const struct cs_harms harms = cs_harms_find(story, outages, &services);
    return cs_harm_to(&harms, CS_HARM_TO_DATA) != nullptr;
}

static size_t count_quorum_losses(const struct cs_story *story)
{
    const struct cs_records records = cs_records_of(story, CS_KIND_QUORUM);
    size_t count = 0;
    for (size_t i = 0; i < records.count; i++) {
        count += cs_same_text(records.list[i]->to, "lost");
    }
    return count;
}

static size_t targets_missed(const struct cs_judgement *judgement)
{
    size_t count = 0;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        count += it->is_target && it->of_run == CS_VERDICT_FAIL;
    }
    return count;
}

/* Whether it limits downtime or data loss. Other expectations describe the design as it is: that a
 * role stays Failed is no reason against a change that prevents it. */
static bool is_limit(const struct cs_expect_verdict *verdict)
{
    return verdict->is_target ||
           (verdict->expect != nullptr && (strcmp(verdict->expect->what, "outage-at-most") == 0 ||
                                           strcmp(verdict->expect->what, "loss-at-most") == 0));
}

/* The same expectation in the changed design, from the place `next` on, which it advances; NULL. A
 * change that adds a part also adds expectations where the scenario has a "*". */
static const struct cs_expect_verdict *counterpart(const struct cs_judgement *judgement,
                                                   const struct cs_expect_verdict *of, size_t *next)
{
    for (size_t i = *next; i < judgement->expectation_count; i++) {
        const struct cs_record *it = judgement->expectations[i].expect;
        if (it == nullptr || of->expect == nullptr
                ? it == of->expect
                : strcmp(it->what, of->expect->what) == 0 &&
                      (it->subject == of->expect->subject ||
                       cs_same_text(it->subject, of->expect->subject))) {
            *next = i + 1;
            return &judgement->expectations[i];
        }
    }
    return nullptr;
}

/* The operator's procedure is the only way out of its outage, even if it loses data. */
static void compare_verdicts(const struct cs_judgement *before, const struct cs_judgement *after,
                             struct cs_trial *trial)
{
    bool worse = after->no_effect_count > before->no_effect_count;
    size_t next = 0;
    for (size_t i = 0; !worse && i < before->expectation_count; i++) {
        const struct cs_expect_verdict *was = &before->expectations[i];
        const struct cs_expect_verdict *is = counterpart(after, was, &next);
        /* A run that endangers no data does not test a target for data loss, and misses none. */
        const bool is_of_data = was->is_target && !cs_is_outage_target(was);
        const bool passes = is != nullptr &&
                            (is->verdict == CS_VERDICT_PASS ||
                             (is_of_data && is->verdict == CS_VERDICT_NOT_EXERCISED));
        const bool fails = is != nullptr && is->verdict == CS_VERDICT_FAIL;
        worse = is_limit(was) &&
                (was->of_run == CS_VERDICT_PASS ? !passes
                                                : was->of_run != CS_VERDICT_FAIL && fails);
        if (worse && trial->candidate->remedy == CS_R_RUNBOOK && is_of_data) {
            trial->trades_data = true;
            worse = false;
        }
        trial->fixes += was->of_run == CS_VERDICT_FAIL && passes && was->is_target;
    }
    for (size_t i = 0; !worse && i < after->rule_count; i++) {
        worse = after->rules[i].verdict == CS_VERDICT_FAIL && !after->rules[i].fail_expected &&
                before->rules[i].verdict != CS_VERDICT_FAIL;
    }
    trial->spoils = worse;
}

static cs_time *unknown_totals(struct cs_arena *arena)
{
    cs_time *totals = CS_NEW_ARRAY(arena, cs_time, CS_ADVICE_RUNS);
    for (size_t i = 0; i < CS_ADVICE_RUNS; i++) {
        totals[i] = -1;
    }
    return totals;
}

/* Whether an outage that is a third longer would miss a target. The margin is assumed. */
static bool is_near_limit(const struct cs_judgement *judgement)
{
    bool is_near = false;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        is_near |= it->is_target && it->of_run == CS_VERDICT_PASS &&
                   it->measured > it->expect->value / 4 * 3;
    }
    return is_near;
}

/* A target counts as fixed only if other replications meet it, too: near a limit, as many as judge
 * the changed design. */
static void confirm_fixes(const struct advisor *advisor, struct cs_trial *trial,
                          const struct cs_judgement *own)
{
    const struct cs_run_options options = advisor->run->options;
    uint32_t runs = is_near_limit(own) ? CS_PROBE_RUNS : CS_ADVICE_RUNS;
    for (uint32_t i = 0; trial->fixes > 0 && !trial->spoils && i < runs; i++) {
        if (i == options.replication) {
            continue;
        }
        struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
        const struct cs_story *story = cs_trial_story(arena, trial->scenario, options, i);
        const struct cs_judgement *judgement = cs_oracle_judge(arena, story->trace);
        struct cs_trial other = {.candidate = trial->candidate};
        if (i < CS_ADVICE_RUNS) {
            trial->totals[i] = add_up(advisor, story, nullptr);
        }
        compare_verdicts(advisor->run->judgement, judgement, &other);
        trial->fixes = !other.spoils && other.fixes < trial->fixes ? other.fixes : trial->fixes;
        runs = is_near_limit(judgement) ? CS_PROBE_RUNS : runs;
        cs_arena_free(arena);
    }
}

/* A job writes only to its own trial. One that saves nothing needs no verdicts. */
static const void *run_trial(void *context, size_t job, struct cs_arena *arena)
{
    const struct advisor *advisor = context;
    const struct cs_run_options options = advisor->run->options;
    struct cs_trial *trial = &advisor->trials.list[job];
    const struct cs_story *story = cs_trial_story(arena, trial->scenario, options,
                                                  options.replication);
    trial->saved = advisor->total - add_up(advisor, story, trial->downtime);
    if (trial->saved > 0) {
        trial->loses_data = loses_data(story);
        trial->stops_cluster = count_quorum_losses(story) > advisor->quorum_losses;
        const struct cs_judgement *judgement = cs_oracle_judge(arena, story->trace);
        compare_verdicts(advisor->run->judgement, judgement, trial);
        confirm_fixes(advisor, trial, judgement);
    }
    return nullptr;
}

static bool run_trials(struct advisor *advisor, size_t room)
{
    struct cs_arena *arena = advisor->arena;
    const struct cs_candidates candidates = cs_candidates_find(&advisor->evidence, room);
    struct cs_trials *trials = &advisor->trials;
    trials->list = CS_NEW_ARRAY(arena, struct cs_trial, candidates.count + 1);
    for (size_t i = 0; i < candidates.count; i++) {
        trials->list[trials->count] = (struct cs_trial){
            .candidate = &candidates.list[i],
            .scenario = cs_changed_run(arena, advisor->run, candidates.list[i].changes),
            .totals = unknown_totals(arena),
            .downtime = CS_NEW_ARRAY(arena, struct cs_downtime, advisor->services.count)};
        trials->count += trials->list[trials->count].scenario != nullptr;
    }
    const struct cs_batch batch = {.count = trials->count, .run = run_trial, .context = advisor};
    return !cs_batch_run(advisor->workers, &batch).interrupted;
}

/* A job writes only its own total. */
static const void *run_replication(void *context, size_t job, struct cs_arena *arena)
{
    struct advisor *advisor = context;
    if (advisor->totals[job] < 0) {
        const struct cs_trace *trace = cs_replication_trace(arena, &advisor->repeated,
                                                            (uint32_t)job);
        advisor->totals[job] = add_up(advisor, cs_story_new(arena, trace), nullptr);
    }
    return nullptr;
}

/* The median downtime of all services, with the trial's change or (NULL) without any. */
static bool find_median(struct advisor *advisor, const struct cs_trial *trial, cs_time *median)
{
    const struct cs_batch batch = {
        .count = CS_ADVICE_RUNS, .run = run_replication, .context = advisor};
    advisor->repeated = cs_replications_of(
        advisor->arena, trial == nullptr ? advisor->run->scenario : trial->scenario,
        advisor->run->options);
    advisor->totals = trial == nullptr ? unknown_totals(advisor->arena) : trial->totals;
    if (advisor->run->options.replication < CS_ADVICE_RUNS) {
        advisor->totals[advisor->run->options.replication] = advisor->total -
                                                             (trial == nullptr ? 0 : trial->saved);
    }
    if (cs_batch_run(advisor->workers, &batch).interrupted) {
        return false;
    }
    qsort(advisor->totals, CS_ADVICE_RUNS, sizeof *advisor->totals, cs_compare_times);
    *median = advisor->totals[CS_ADVICE_RUNS / 2];
    return true;
}

/* ---- Which ones help ---- */

/* Whether it helps the service at this place, without harm to a more important one, to one that was
 * not interrupted, to the same service of another server, or to the sum. */
static bool helps(const struct advisor *advisor, const struct cs_trial *trial, size_t place)
{
    const struct cs_importance *services = advisor->services.list;
    cs_time gain = services[place].served->total - trial->downtime[place].total;
    for (size_t i = 0; i < advisor->services.count; i++) {
        cs_time own = services[i].served->total;
        cs_time loss = trial->downtime[i].total - own;
        bool is_peer = cs_is_same_service_family(services[i].served->told->id,
                                                 services[place].served->told->id);
        if (((i < place || own == 0) && cs_is_notable(loss, own)) ||
            (is_peer && cs_is_notable(loss, gain))) {
            return false;
        }
    }
    return !trial->spoils && !trial->stops_cluster && trial->saved > 0 &&
           (trial->fixes > 0 || !trial->candidate->is_last_resort) &&
           (cs_is_notable(gain, services[place].served->total) ||
            (gain > 0 && services[place].misses_target && trial->fixes > 0));
}

/* Whether one of those has the same effect, or is the same advice at another time. */
static bool has_alternative(struct cs_trials kept, const struct cs_trial *trial)
{
    const struct cs_advice_words *words = &trial->candidate->words;
    for (size_t i = 0; i < kept.count; i++) {
        const struct cs_trial *other = &kept.list[i];
        if ((other->saved == trial->saved && other->fixes == trial->fixes) ||
            (other->candidate->title == trial->candidate->title && words->role != nullptr &&
             cs_same_text(words->role, other->candidate->words.role) &&
             words->resource == nullptr)) {
            return true;
        }
    }
    return false;
}

/* The free trial that helps the most important service most; false if none helps any. */
static bool find_free(const struct advisor *advisor, struct cs_trial *best, size_t *place)
{
    for (*place = 0; *place < advisor->services.count; ++*place) {
        const cs_time total = advisor->services.list[*place].served->total;
        *best = (struct cs_trial){0};
        for (size_t i = 0; i < advisor->trials.count; i++) {
            const struct cs_trial *it = &advisor->trials.list[i];
            const cs_time gain = total - it->downtime[*place].total;
            if (it->candidate->purchases == 0 && gain > best->gain && helps(advisor, it, *place)) {
                *best = *it;
                best->gain = gain;
            }
        }
        if (best->candidate != nullptr) {
            return true;
        }
    }
    return false;
}

/* Keeps the trials that help the most important service that any of them helps, the best first.
 * Returns the place of that service. */
static size_t keep_useful(struct advisor *advisor)
{
    struct cs_trials *trials = &advisor->trials;
    struct cs_trials useful = {trials->list, 0};
    size_t place = 0;
    for (; place < advisor->services.count; place++) {
        for (size_t i = 0; i < trials->count; i++) {
            struct cs_trial trial = trials->list[i];
            if (helps(advisor, &trial, place)) {
                trial.gain = advisor->services.list[place].served->total -
                             trial.downtime[place].total;
                useful.list[useful.count++] = trial;
            }
        }
        if (useful.count > 0) {
            break;
        }
    }
    cs_trials_rank(advisor->run->scenario->design, useful);
    trials->count = 0;
    for (size_t i = 0; i < useful.count; i++) {
        if (!has_alternative(*trials, &useful.list[i])) {
            trials->list[trials->count++] = useful.list[i];
        }
    }
    return place;
}

/* ---- The answer ---- */

/* What the service gains: by its longest outage where that misses a target, else in total. */
static const char *effect_on(const struct advisor *advisor, struct cs_importance service,
                             struct cs_downtime after)
{
    const struct cs_story *story = advisor->evidence.story;
    const struct cs_served *served = service.served;
    bool is_often = served->n_outages > 1;
    bool is_longest = is_often && service.misses_target && after.longest < served->longest;
    enum cs_fixed_text text = is_often ? CS_T_ADVICE_FROM_TO_TOTAL : CS_T_ADVICE_FROM_TO;
    return cs_advice_effect(
        advisor->arena, is_longest ? CS_T_ADVICE_FROM_TO_LONGEST : text, served->told->name,
        cs_advice_downtime(story, is_longest ? served->longest : served->total,
                           cs_served_is_down(served)),
        cs_advice_downtime(story, is_longest ? after.longest : after.total, after.lasts));
}

static const char *say_unhelped(const struct advisor *advisor, const struct cs_trial *trial,
                                size_t place)
{
    const struct cs_importance *services = advisor->services.list;
    size_t count = 0;
    for (size_t i = 0; i < advisor->services.count; i++) {
        count += i != place && trial->downtime[i].lasts &&
                 cs_service_class_of(services[i].served->told->id) == CS_SERVICE_RECORDING &&
                 cs_is_same_service_family(services[i].served->told->id,
                                           services[place].served->told->id);
    }
    return count == 0 ? nullptr
                      : CS_FILLED(advisor->arena, cs_advice_language(), CS_T_ADVICE_PEERS_STAY_DOWN,
                                  {"count", cs_arena_printf(advisor->arena, "%zu", count)});
}

/* Lost data matters more than the downtime by which the change was chosen. */
static void add_data_loss(const struct advisor *advisor, const struct cs_trial *trial,
                          struct cs_advice *advice)
{
    const struct cs_language *language = cs_advice_language();
    const bool lost = advisor->loses_data;
    advice->saves_data = lost && !trial->loses_data;
    if (advice->saves_data) {
        advice->effect = CS_FILLED(advisor->arena, language, CS_T_ADVICE_SAVES_DATA,
                                   {"text", advice->effect});
    } else if (trial->loses_data && !trial->trades_data) {
        const char *text =
            language->texts[lost ? CS_T_ADVICE_STILL_LOSES_DATA : CS_T_ADVICE_LOSES_DATA];
        advice->unhelped = advice->unhelped == nullptr
                               ? text
                               : cs_arena_printf(advisor->arena, "%s %s", text, advice->unhelped);
    }
}

static void recommend(struct advisor *advisor, const struct cs_trial *trial, size_t place,
                      struct cs_side_effect_tests *tests)
{
    const struct cs_importance service = advisor->services.list[place];
    const struct cs_changes changes = trial->candidate->changes;
    struct cs_advice advice = cs_advice_of(advisor->arena, advisor->run->scenario->design,
                                           trial->candidate);
    advice.fixes = trial->fixes;
    advice.trades_data = trial->trades_data;
    advice.service = service.served->told->id;
    advice.before = service.served->total;
    advice.after = trial->downtime[place].total;
    advice.lasted = cs_served_is_down(service.served);
    advice.missed = targets_missed(advisor->run->judgement);
    advice.still_lasts = trial->downtime[place].lasts;
    advice.saved = trial->saved;
    advice.effect = effect_on(advisor, service, trial->downtime[place]);
    advice.unhelped = say_unhelped(advisor, trial, place);
    add_data_loss(advisor, trial, &advice);
    if (advice.unhelped != nullptr) {
        advice.drawback = cs_arena_printf(advisor->arena, "%s %s", advice.unhelped,
                                          advice.drawback);
    }
    cs_advice_add_price(advisor->arena, advisor->run->scenario->design, trial->candidate,
                        CS_T_ADVICE_COST_ONLY, &advice);
    cs_advice_check_budget(advisor->arena, advisor->run->scenario->design, &advice);
    if (cs_design_changes(advisor->arena, changes).count > 0) {
        advice.side_effects = cs_side_effects_ask(tests, trial->scenario->design);
    }
    advisor->result->list[advisor->result->count++] = advice;
    advisor->measured = place;
}

/* Recommends the trial if its design review and repetitions agree. `own` is the median without it.
 * False when the user interrupted it. */
static bool confirm_trial(struct advisor *advisor, struct cs_trial *trial, size_t place,
                          cs_time own, struct cs_side_effect_tests *tests)
{
    cs_time median = 0;
    if (!cs_review_change_of(advisor->arena, advisor->run->source, advisor->evidence.review,
                             trial->candidate->changes)
             .is_accepted) {
        return true;
    }
    if (!find_median(advisor, trial, &median)) {
        return false;
    }
    if (median <= own) {
        recommend(advisor, trial, place, tests);
    }
    return true;
}

/* Adds the best trials, as far as there is room. If all are purchases, the best free one follows,
 * also if it helps only a less important service. */
static bool confirm(struct advisor *advisor)
{
    const struct cs_advised_run *run = advisor->run;
    struct cs_advice_list *result = advisor->result;
    struct cs_trial free_trial;
    size_t free_place = 0;
    bool lacks_free = find_free(advisor, &free_trial, &free_place);
    const size_t place = keep_useful(advisor);
    cs_time own = 0;
    bool is_whole = advisor->trials.count == 0 || find_median(advisor, nullptr, &own);
    struct cs_scenario seeded = *run->scenario;
    seeded.seed = run->options.seed;
    struct cs_side_effect_tests *tests = cs_side_effect_tests_new(advisor->arena, &seeded);
    for (size_t i = 0; is_whole && i < advisor->trials.count && result->count < CS_ADVICE_SHOWN;
         i++) {
        is_whole = confirm_trial(advisor, &advisor->trials.list[i], place, own, tests);
    }
    for (size_t i = 0; i < result->count; i++) {
        lacks_free = lacks_free && result->list[i].purchases > 0;
    }
    if (is_whole && lacks_free && result->count > 0) {
        result->count -= result->count == CS_ADVICE_SHOWN;
        is_whole = confirm_trial(advisor, &free_trial, free_place, own, tests);
        advisor->measured = place;
    }
    if (!is_whole || !cs_side_effects_find(tests, advisor->workers)) {
        return false;
    }
    cs_drop_harmful(cs_harm_test_new(advisor->arena, run->source), result);
    for (const struct cs_advice *it = result->list; it < result->list + result->count; it++) {
        advisor->is_solved |= it->side_effects != nullptr && it->after <= it->before / 2 &&
                              it->service == advisor->services.list[place].served->told->id;
    }
    return true;
}

static bool recovers_by_itself(const struct cs_story *story, const struct cs_served *served)
{
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        if (outage->lasts || cs_story_root(story, outage->ended) != outage->root) {
            return false;
        }
    }
    return true;
}

/* A remedy for the most important service, which stays down, replaces changes that only shorten an
 * automatic recovery of a less important one. */
static bool prefer_guidance(struct advisor *advisor)
{
    const struct cs_importance *services = advisor->services.list;
    struct cs_advice remedy;
    if (advisor->result->count == 0 || advisor->measured == 0 ||
        !cs_served_is_down(services[0].served) ||
        !recovers_by_itself(advisor->evidence.story, services[advisor->measured].served) ||
        !cs_guidance_find(&advisor->evidence, services[0].served, false, &remedy)) {
        return false;
    }
    advisor->result->list[0] = remedy;
    advisor->result->count = 1;
    return true;
}

/* A later fault that keeps a service down comes before the one that began its outage. */
static bool address_later_fault(struct advisor *advisor)
{
    struct cs_advice_list *result = advisor->result;
    for (size_t i = 0; i < advisor->services.count; i++) {
        const struct cs_served *served = advisor->services.list[i].served;
        if (!cs_served_is_down(served)) {
            continue;
        }
        const struct cs_outage *outage = &served->outages[served->n_outages - 1];
        bool is_due = !(advisor->is_solved && advisor->measured == i) &&
                      cs_delays_find(advisor->evidence.story, served, outage)->blamed !=
                          outage->root;
        if (is_due && cs_guidance_find(&advisor->evidence, served, true, result->list)) {
            result->count = 1;
            return true;
        }
        break;
    }
    return false;
}

/* For the measured service. If there is none: for the most important service, or else for one that
 * needs help. */
static void add_guidance(struct advisor *advisor)
{
    struct cs_advice_list *result = advisor->result;
    bool is_first = result->count == 0;
    for (size_t i = 0; !advisor->is_solved && i < advisor->services.count; i++) {
        const struct cs_served *served = advisor->services.list[i].served;
        bool is_due = is_first ? i == 0 || !recovers_by_itself(advisor->evidence.story, served)
                               : i == advisor->measured;
        if (is_due &&
            cs_guidance_find(&advisor->evidence, served, is_first, &result->list[result->count])) {
            result->count++;
            advisor->measured = i;
            return;
        }
    }
    /* The order of a cold start prevents what the simulated changes only shorten. */
    struct cs_advice *next = &result->list[result->count];
    result->count += advisor->is_solved &&
                     cs_guidance_find(&advisor->evidence,
                                      advisor->services.list[advisor->measured].served, false,
                                      next) &&
                     cs_same_text(next->id, cs_remedies[CS_R_START_ORDER].id);
}

/* Removes the operator's procedure from the list: what prevents an outage comes before what ends
 * it. NULL: there is none, or it is the forced failover that a recovery site is built for. */
static const struct cs_advice *take_runbook(struct advisor *advisor)
{
    struct cs_advice_list *result = advisor->result;
    for (size_t i = 0; i < result->count && advisor->run->scenario->design->sql.n_groups == 0;
         i++) {
        if (strcmp(result->list[i].id, cs_remedies[CS_R_RUNBOOK].id) == 0) {
            struct cs_advice *taken = CS_NEW(advisor->arena, struct cs_advice);
            *taken = result->list[i];
            memmove(&result->list[i], &result->list[i + 1], (--result->count - i) * sizeof *taken);
            return taken;
        }
    }
    return nullptr;
}

/* A manual start saves little if the repair happens to come just before the cluster's retry. It is
 * advised all the same, and before anything else that was not simulated. */
static void add_manual_start(struct advisor *advisor)
{
    struct cs_advice_list *result = advisor->result;
    const struct cs_served *served = advisor->services.list[advisor->measured].served;
    struct cs_advice start;
    bool has_recovered = served->total > 0;
    for (size_t i = 0; i < advisor->services.count; i++) {
        has_recovered = has_recovered && !cs_served_is_down(advisor->services.list[i].served);
    }
    if (!has_recovered || !cs_advise_manual_start(&advisor->evidence, &start)) {
        return;
    }
    size_t place = 0;
    for (size_t i = 0; i < result->count; i++) {
        if (cs_names_remedy(start.id, result->list[i].id)) {
            return;
        }
        place += result->list[i].kind != CS_ADVICE_NOT_SIMULATED;
    }
    start.service = served->told->id;
    start.before = start.after = served->total;
    memmove(&result->list[place + 1], &result->list[place],
            (result->count++ - place) * sizeof start);
    result->list[place] = start;
}

size_t cs_advice_candidates(uint64_t records)
{
    /* A repetition is not judged, and so costs half. */
    enum { REPETITIONS = (CS_ADVICE_SHOWN + 1) * CS_ADVICE_RUNS / 2 };
    uint64_t runs = records == 0 ? 0 : CS_ADVICE_BUDGET / records;
    uint64_t count = runs <= REPETITIONS ? 0 : runs - REPETITIONS;
    return count < CS_ADVICE_TRIED ? (size_t)count : CS_ADVICE_TRIED;
}

/* The worst repetition, if only repetitions miss a target; else the run itself. */
static struct cs_advised_run run_to_improve(const struct cs_advised_run *run)
{
    struct cs_advised_run chosen = *run;
    if (run->worst != SIZE_MAX && targets_missed(run->judgement) == 0) {
        chosen.options.replication = (uint32_t)run->worst;
        struct cs_arena *arena = run->trace->arena;
        struct cs_trace *trace = cs_trace_new(arena);
        chosen.options.sink = cs_trace_add;
        chosen.options.sink_argument = trace;
        (void)cs_run(arena, run->scenario, &chosen.options, nullptr);
        chosen.trace = trace;
        chosen.judgement = cs_oracle_judge(arena, trace);
    }
    return chosen;
}

/* The figures are those of one replication, which a repeated run doesn't tell unless asked to. */
static void name_replication(struct cs_arena *arena, struct cs_advice_list *advice,
                             uint32_t replication, bool is_slower)
{
    for (size_t i = 0; i < advice->count; i++) {
        struct cs_advice *it = &advice->list[i];
        it->is_of_slower_run = is_slower && it->kind != CS_ADVICE_PROCEDURE;
        it->replication = replication;
        if (it->kind == CS_ADVICE_CHANGE && is_slower) {
            it->effect = CS_FILLED(arena, cs_advice_language(), CS_T_ADVICE_IN_SLOWER_RUN,
                                   {"text", it->effect});
        }
        if (it->kind == CS_ADVICE_CHANGE) {
            it->option = cs_arena_printf(arena, "%s --replication %" PRIu32, it->option,
                                         replication);
        }
    }
}

bool cs_advise_run(const struct cs_advised_run *given, const struct cs_workers *workers,
                   const struct cs_advice_list **advice)
{
    struct cs_arena *arena = given->trace->arena;
    size_t room = cs_advice_candidates(cs_replication_records(given->trace));
    *advice = nullptr;
    if (room == 0) {
        return true;
    }
    const struct cs_advised_run chosen = run_to_improve(given);
    const struct cs_advised_run *run = &chosen;
    const bool is_slower = run->trace != given->trace;
    const struct cs_story *story = cs_story_new(arena, run->trace);
    struct advisor advisor = {.run = run,
                              .workers = workers,
                              .arena = arena,
                              .evidence = {.arena = arena,
                                           .scenario = run->scenario,
                                           .source = run->source,
                                           .story = story,
                                           .outages = cs_outages_of_users(story)},
                              .result = CS_NEW(arena, struct cs_advice_list)};
    struct cs_advice_list *result = advisor.result;
    result->list = CS_NEW_ARRAY(arena, struct cs_advice, CS_ADVICE_SHOWN + 4);
    advisor.services = cs_services_rank(arena, advisor.evidence.outages, run->judgement);
    for (size_t i = 0; i < advisor.services.count; i++) {
        advisor.total += advisor.services.list[i].served->total;
    }
    if (advisor.total > 0) {
        advisor.loses_data = loses_data(story);
        advisor.quorum_losses = count_quorum_losses(story);
        advisor.evidence.review = cs_source_review(arena, run->source, CS_NO_CHANGES, nullptr);
        if (!run_trials(&advisor, room) || !confirm(&advisor)) {
            return false;
        }
        const struct cs_advice *runbook = take_runbook(&advisor);
        if (cs_advise_procedure(run, &advisor.evidence, &result->list[result->count])) {
            result->count++;
        } else if (!address_later_fault(&advisor) && !prefer_guidance(&advisor)) {
            add_guidance(&advisor);
        }
        add_manual_start(&advisor);
        if (runbook != nullptr) {
            result->list[result->count++] = *runbook;
        }
        name_replication(arena, result, run->options.replication, is_slower);
        const char *service = result->count == 0 ? nullptr : result->list[0].service;
        result->count += cs_advise_measuring(given,
                                             is_slower ? cs_story_new(arena, given->trace) : story,
                                             service, &result->list[result->count]);
    } else if (advisor.services.count > 0 && cs_guidance_for_cut(&advisor.evidence, result->list)) {
        result->list[result->count++].service = advisor.services.list[0].served->told->id;
    }
    *advice = result;
    return true;
}
