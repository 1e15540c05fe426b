#include "cli/advice/advice.h"

#include <stdlib.h>
#include <string.h>

#include "cli/advice/advising.h"
#include "cli/system/pool.h"
#include "models/actions/hazards.h"
#include "reports/document/summary.h"
#include "scenarios/reader/override.h"

/* A change, and what came of it. */
struct candidate {
    const struct cs_idea *idea;
    const struct cs_scenario *scenario; /* with the change */
    bool spoils;                        /* an expectation, rule or action fails that did not */
    size_t fixes;                       /* missed targets that are met */
    cs_time *times;                     /* downtime, by service */
    cs_time *longest;                   /* longest outage, by service */
    bool *lasts;                        /* an outage goes on at the end, by service */
    cs_time saved;                      /* of all services */
    cs_time gain;                       /* the same of the service that is measured */
};

struct trial {
    struct cs_search search;
    struct candidate *candidates;
    size_t count;
    size_t first;    /* of the candidates that are repeated */
    size_t known;    /* of the totals */
    cs_time *totals; /* of the repetitions: those without a change, then those of each candidate */
};

/* ---- Simulations ---- */

struct cs_load_options cs_search_options(const struct cs_search *search, const char *const *sets,
                                         size_t n_sets)
{
    struct cs_load_options options = cs_load_options_of(search->args);
    const char **all = CS_NEW_ARRAY(search->arena, const char *, options.n_sets + n_sets + 1);
    for (size_t i = 0; i < options.n_sets; i++) {
        all[i] = options.sets[i];
    }
    for (size_t i = 0; i < n_sets; i++) {
        all[options.n_sets++] = sets[i];
    }
    options.sets = all;
    options.set_places = NULL; /* nobody reads what is wrong with a change */
    options.regular = true;    /* a pipe was read already */
    return options;
}

const struct cs_scenario *cs_search_change(const struct cs_search *search, const char *const *sets,
                                           size_t n_sets)
{
    struct cs_change *list = CS_NEW_ARRAY(search->arena, struct cs_change, n_sets + 1);
    for (size_t i = 0; i < n_sets; i++) {
        list[i] = cs_change_of(search->arena, sets[i]);
    }
    const struct cs_source *source = search->made->source;
    const struct cs_scenario *scenario = !cs_source_is_regular(source)
                                             ? NULL
                                             : cs_source_scenario(search->arena, source,
                                                                  (struct cs_changes){list, n_sets},
                                                                  NULL);
    return scenario != NULL && cs_args_has(search->args, "failures")
               ? cs_scenario_with_hazards(search->arena, scenario)
               : scenario;
}

const struct cs_story *cs_search_run(const struct cs_search *search, struct cs_arena *arena,
                                     const struct cs_scenario *scenario, uint32_t replication)
{
    struct cs_trace *trace = cs_trace_new(arena);
    struct cs_run_options options = search->made->options;
    struct cs_run_summary summary;
    trace->without_digests = true;
    options.replication = replication;
    options.sink = cs_trace_add;
    options.sink_argument = trace;
    (void)cs_run(arena, scenario, &options, &summary);
    return cs_story_new(arena, trace);
}

static bool take(void *context, size_t job)
{
    (void)context;
    (void)job;
    return true;
}

bool cs_search_all(const struct cs_search *search, cs_search_job *job, void *context, size_t jobs)
{
    const struct cs_pool pool = {
        .threads = (unsigned)search->made->threads, .job = job, .done = take, .context = context};
    if (jobs == 0 || cs_pool_run(&pool, jobs) == CS_POOL_ALL) {
        return true;
    }
    cs_say("interrupted: the recommendations are missing");
    return false;
}

/* ---- Services ---- */

static bool is_target(const struct cs_expect_verdict *verdict)
{
    return verdict->expect != NULL && strcmp(verdict->expect->what, "target-outage") == 0;
}

void cs_search_services(struct cs_search *search)
{
    const struct cs_report own = cs_report_make(search->story, search->judgement, NULL, "");
    const struct cs_summary_services services = cs_summary_services(&own);
    search->services = CS_NEW_ARRAY(search->arena, struct cs_advised_service, services.count + 1);
    for (size_t i = 0; i < services.count; i++) {
        const struct cs_served *served = services.list[i].served;
        const struct cs_target *target = services.list[i].target;
        search->services[search->n_services++] = (struct cs_advised_service){
            .id = served->told->id,
            .name = served->told->name,
            .own = served->total,
            .longest = served->longest,
            .missed = target != NULL && target->verdict == CS_VERDICT_FAIL,
            .often = served->n_outages > 1,
            .lasts = cs_doc_is_still_out(served),
            .served = served};
    }
}

static cs_time own_total(const struct cs_search *search)
{
    cs_time sum = 0;
    for (size_t i = 0; i < search->n_services; i++) {
        sum += search->services[i].own;
    }
    return sum;
}

/* The downtime of all services in a run, and if there is a candidate of each. */
static cs_time total(const struct cs_search *search, const struct cs_story *story,
                     struct candidate *candidate)
{
    const struct cs_outages *outages = cs_outages_find(story);
    cs_time sum = 0;
    for (size_t i = 0; i < outages->count; i++) {
        for (size_t j = 0; j < search->n_services; j++) {
            if (strcmp(outages->served[i].told->id, search->services[j].id) == 0) {
                sum += outages->served[i].total;
                if (candidate != NULL) {
                    candidate->times[j] = outages->served[i].total;
                    candidate->longest[j] = outages->served[i].longest;
                    candidate->lasts[j] = cs_doc_is_still_out(&outages->served[i]);
                }
            }
        }
    }
    return sum;
}

/* ---- Candidates ---- */

struct cs_load_options cs_search_design_options(const struct cs_search *search,
                                                const char *const *sets, size_t n_sets)
{
    struct cs_load_options options = cs_search_options(search, sets, n_sets);
    if (cs_args_has(search->args, "fault")) {
        const char **own = CS_NEW_ARRAY(search->arena, const char *, options.n_sets + 1);
        size_t count = 0;
        for (size_t i = 0; i < options.n_sets; i++) {
            own[count] = options.sets[i];
            count += !cs_override_is_scenarios(&(struct cs_override){.path = own[count]});
        }
        options.sets = own;
        options.n_sets = count;
    }
    return options;
}

const struct cs_review *cs_search_review(const struct cs_search *search, const struct cs_idea *idea)
{
    const struct cs_load_options options = cs_search_design_options(
        search, idea == NULL ? NULL : idea->sets, idea == NULL ? 0 : idea->n_sets);
    struct cs_diags diags;
    cs_diags_init(&diags, search->arena);
    return cs_review_load(search->arena, search->path, &options, &diags);
}

size_t cs_objections(const struct cs_review *review)
{
    enum { MATTERS = 3 }; /* more or longer failovers, or worse */
    size_t count = 0;
    for (size_t i = 0; review != NULL && i < review->n_findings; i++) {
        const struct cs_check *check = &cs_checks[review->sorted[i]->check];
        /* A recommendation can't say where the new share is. */
        count += check->severity != CS_SEVERITY_ADVICE && check->impact >= MATTERS &&
                 review->sorted[i]->check != CS_K_QUORUM_SHARE;
    }
    return review == NULL ? SIZE_MAX : count;
}

static void find_candidates(struct trial *trial, const struct cs_review *own, size_t room)
{
    const struct cs_search *search = &trial->search;
    struct cs_ideas ideas = {.arena = search->arena,
                             .scenario = search->made->scenario,
                             .story = search->story,
                             .review = own,
                             .room = room};
    cs_ideas_find(&ideas);
    trial->candidates = CS_NEW_ARRAY(search->arena, struct candidate, ideas.count + 1);
    for (size_t i = 0; i < ideas.count; i++) {
        const struct cs_idea *idea = &ideas.list[i];
        const struct cs_scenario *scenario = cs_search_change(search, idea->sets, idea->n_sets);
        if (scenario != NULL) {
            trial->candidates[trial->count++] = (struct candidate){
                .idea = idea,
                .scenario = scenario,
                .times = CS_NEW_ARRAY(search->arena, cs_time, search->n_services + 1),
                .lasts = CS_NEW_ARRAY(search->arena, bool, search->n_services + 1),
                .longest = CS_NEW_ARRAY(search->arena, cs_time, search->n_services + 1)};
        }
    }
}

/* Whether it limits what users go without. Others describe how the design behaves as it is: that a
 * role stays Failed is no reason against a change that prevents it. */
static bool is_limit(const struct cs_expect_verdict *verdict)
{
    return verdict->expect != NULL && (strncmp(verdict->expect->what, "target-", 7) == 0 ||
                                       strcmp(verdict->expect->what, "outage-at-most") == 0);
}

/* Compares the verdicts with and without the change. */
static void judge(const struct cs_judgement *before, const struct cs_judgement *after,
                  struct candidate *candidate)
{
    bool worse = after->no_effect_count > before->no_effect_count ||
                 after->expectation_count != before->expectation_count;
    for (size_t i = 0; !worse && i < after->expectation_count; i++) {
        const struct cs_expect_verdict *was = &before->expectations[i];
        bool passes = after->expectations[i].verdict == CS_VERDICT_PASS;
        worse = was->verdict == CS_VERDICT_PASS && !passes && is_limit(was);
        candidate->fixes += was->verdict == CS_VERDICT_FAIL && passes && is_target(was);
    }
    for (size_t i = 0; !worse && i < after->rule_count; i++) {
        worse = after->rules[i].verdict == CS_VERDICT_FAIL && !after->rules[i].fail_expected &&
                before->rules[i].verdict != CS_VERDICT_FAIL;
    }
    candidate->spoils = worse;
}

/* Job i: the run itself, with the candidate i. */
static void try_candidate(void *context, size_t job)
{
    const struct trial *trial = context;
    const struct cs_search *search = &trial->search;
    struct candidate *candidate = &trial->candidates[job];
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    const struct cs_story *story = cs_search_run(search, arena, candidate->scenario,
                                                 search->made->options.replication);
    candidate->saved = own_total(search) - total(search, story, candidate);
    judge(search->judgement, cs_oracle_judge(arena, story->trace), candidate);
    cs_arena_free(arena);
}

/* Job i: the next total that is not known: of a replication of the run without a change, or with
 * one of the candidates from `first` on. That of the run itself was simulated before. */
static void repeat_candidate(void *context, size_t job)
{
    const struct trial *trial = context;
    const struct cs_search *search = &trial->search;
    size_t place = trial->known + job;
    size_t number = place / CS_ADVICE_RUNS;
    uint32_t replication = (uint32_t)(place % CS_ADVICE_RUNS);
    const struct candidate *candidate = number == 0 ? NULL
                                                    : &trial->candidates[trial->first + number - 1];
    if (replication == search->made->options.replication) {
        trial->totals[place] = own_total(search) - (candidate == NULL ? 0 : candidate->saved);
        return;
    }
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    const struct cs_story *story = cs_search_run(
        search, arena, candidate == NULL ? search->made->scenario : candidate->scenario,
        replication);
    trial->totals[place] = total(search, story, NULL);
    cs_arena_free(arena);
}

/* ---- Which ones help ---- */

/* What meets most missed targets first, then what saves most; else as in advice.def. */
static int by_use(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    return left->fixes != right->fixes ? (left->fixes < right->fixes ? 1 : -1)
           : left->gain != right->gain ? (left->gain < right->gain ? 1 : -1)
                                       : (left->idea > right->idea) - (left->idea < right->idea);
}

/* Whether a difference is worth a change, or speaks against one. */
static bool is_notable(cs_time difference, cs_time downtime)
{
    enum { SHARE = 10, SECONDS = 20 };
    return difference >= downtime / SHARE && difference >= SECONDS * CS_SECOND;
}

/* Whether it helps the service at this place, without harm to a more important one, to one that was
 * not interrupted, or to the sum. */
static bool helps(const struct cs_search *search, const struct candidate *candidate, size_t place)
{
    const struct cs_advised_service *service = &search->services[place];
    for (size_t i = 0; i < search->n_services; i++) {
        if ((i < place || search->services[i].own == 0) &&
            is_notable(candidate->times[i] - search->services[i].own, search->services[i].own)) {
            return false;
        }
    }
    cs_time gain = service->own - candidate->times[place];
    return !candidate->spoils && candidate->saved > 0 &&
           (is_notable(gain, service->own) ||
            (gain > 0 && service->missed && candidate->fixes > 0));
}

/* Whether one of the first `count` has the same effect, or is the same advice at another time. */
static bool is_alternative(const struct trial *trial, size_t count, const struct candidate *one)
{
    for (size_t i = 0; i < count; i++) {
        const struct candidate *other = &trial->candidates[i];
        const struct cs_reason *a = &one->idea->reason;
        const struct cs_reason *b = &other->idea->reason;
        if ((other->saved == one->saved && other->fixes == one->fixes) ||
            (other->idea->title == one->idea->title && a->role != NULL &&
             cs_same_text(a->role, b->role) && a->resource == NULL)) {
            return true;
        }
    }
    return false;
}

/* Keeps the candidates that help the most important service that any of them helps, the best first.
 * Returns the place of that service. */
static size_t keep_useful(struct trial *trial)
{
    const struct cs_search *search = &trial->search;
    size_t kept = 0;
    size_t place = 0;
    for (; place < search->n_services; place++) {
        for (size_t i = 0; i < trial->count; i++) {
            struct candidate candidate = trial->candidates[i];
            if (helps(search, &candidate, place)) {
                candidate.gain = search->services[place].own - candidate.times[place];
                trial->candidates[kept++] = candidate;
            }
        }
        if (kept > 0) {
            break;
        }
    }
    qsort(trial->candidates, kept, sizeof *trial->candidates, by_use);
    trial->count = 0;
    for (size_t i = 0; i < kept; i++) {
        if (!is_alternative(trial, trial->count, &trial->candidates[i])) {
            trial->candidates[trial->count++] = trial->candidates[i];
        }
    }
    return place;
}

static int by_time(const void *a, const void *b)
{
    cs_time left = *(const cs_time *)a;
    cs_time right = *(const cs_time *)b;
    return (left > right) - (left < right);
}

static cs_time median(const cs_time *totals)
{
    cs_time sorted[CS_ADVICE_RUNS];
    for (size_t i = 0; i < CS_ADVICE_RUNS; i++) {
        sorted[i] = totals[i];
    }
    qsort(sorted, CS_ADVICE_RUNS, sizeof *sorted, by_time);
    return sorted[CS_ADVICE_RUNS / 2];
}

/* ---- The answer ---- */

const char *cs_search_span(const struct cs_search *search, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(search->story, span, &text);
    return cs_text_keep(search->arena, &text);
}

const char *cs_advice_effect(struct cs_arena *arena, const struct cs_language *language,
                             enum cs_fixed_text text, const struct cs_effect *effect)
{
    return CS_FILLED(arena, language, text, {"name", effect->name}, {"before", effect->before},
                     {"after", effect->after});
}

const char *cs_search_downtime(const struct cs_search *search, cs_time span, bool lasts)
{
    const struct cs_language *language = search->story->language;
    const char *text = span == 0 ? language->texts[CS_T_ADVICE_NO_OUTAGE]
                                 : cs_search_span(search, span);
    return lasts ? CS_FILLED(search->arena, language, CS_T_ADVICE_OR_MORE, {"span", text}) : text;
}

/* What the service gains: by its longest outage where that misses a target, else in total. */
static const char *effect_on(const struct cs_search *search, const struct candidate *candidate,
                             size_t place)
{
    const struct cs_language *language = search->story->language;
    const struct cs_advised_service *service = &search->services[place];
    bool is_longest = service->often && service->missed &&
                      candidate->longest[place] < service->longest;
    cs_time before = is_longest ? service->longest : service->own;
    cs_time after = is_longest ? candidate->longest[place] : candidate->times[place];
    const struct cs_effect effect = {service->name,
                                     cs_search_downtime(search, before, service->lasts),
                                     cs_search_downtime(search, after, candidate->lasts[place])};
    return cs_advice_effect(search->arena, language,
                            is_longest       ? CS_T_ADVICE_FROM_TO_LONGEST
                            : service->often ? CS_T_ADVICE_FROM_TO_TOTAL
                                             : CS_T_ADVICE_FROM_TO,
                            &effect);
}

static struct cs_advice advice_of(const struct cs_search *search, const struct candidate *candidate,
                                  size_t place)
{
    const struct cs_idea *idea = candidate->idea;
    const struct cs_language *language = search->story->language;
    struct cs_advice advice = {
        .title = cs_idea_text(search->arena, language, idea, idea->title),
        .drawback = cs_idea_text(search->arena, language, idea, idea->drawback),
        .option = cs_idea_options(search->arena, idea, "--set", "--set"),
        .changes = idea->sets,
        .n_changes = idea->n_sets,
        .fixes = candidate->fixes,
        .service = search->services[place].id,
        .before = search->services[place].own,
        .after = candidate->times[place],
        .effect = effect_on(search, candidate, place),
        .saved = candidate->saved};
    advice.drawback = cs_advice_with_cost(search->arena, language, search->made->scenario->design,
                                          idea, CS_T_ADVICE_COST, &advice);
    return advice;
}

/* Adds the best candidates, as far as there is room, whose repetitions and design reviews agree. A
 * batch at a time is repeated, so that hardly one is in vain. False when Ctrl-C came. */
static bool confirm(struct trial *trial, const struct cs_review *own, struct cs_advice_list *result)
{
    struct cs_search *search = &trial->search;
    size_t place = keep_useful(trial);
    size_t objected = cs_objections(own);
    trial->totals = CS_NEW_ARRAY(search->arena, cs_time, (CS_ADVICE_SHOWN + 1) * CS_ADVICE_RUNS);
    while (result->count < CS_ADVICE_SHOWN && trial->first < trial->count) {
        size_t batch = trial->count - trial->first;
        batch = batch < CS_ADVICE_SHOWN ? batch : CS_ADVICE_SHOWN;
        size_t runs = (batch + 1) * CS_ADVICE_RUNS;
        if (!cs_search_all(search, repeat_candidate, trial, runs - trial->known)) {
            return false;
        }
        trial->known = CS_ADVICE_RUNS; /* without a change, they stay the same */
        for (size_t i = 0; i < batch && result->count < CS_ADVICE_SHOWN; i++) {
            const struct candidate *candidate = &trial->candidates[trial->first + i];
            if (median(&trial->totals[(i + 1) * CS_ADVICE_RUNS]) <= median(trial->totals) &&
                cs_objections(cs_search_review(search, candidate->idea)) <= objected) {
                result->list[result->count++] = advice_of(search, candidate, place);
                search->measured = &search->services[place];
            }
        }
        trial->first += batch;
    }
    return true;
}

size_t cs_advice_candidates(uint64_t records)
{
    /* A repetition is not judged, and so costs half. */
    enum { REPETITIONS = (CS_ADVICE_SHOWN + 1) * CS_ADVICE_RUNS / 2 };
    uint64_t runs = records == 0 ? 0 : CS_ADVICE_BUDGET / records;
    uint64_t count = runs <= REPETITIONS ? 0 : runs - REPETITIONS;
    return count < CS_ADVICE_TRIED ? (size_t)count : CS_ADVICE_TRIED;
}

bool cs_advise(const struct cs_args *args, const char *path, const struct cs_first_run *made,
               const struct cs_trace *trace, const struct cs_judgement *judgement,
               const struct cs_advice_list **advice)
{
    struct trial trial = {.search = {.args = args,
                                     .path = path,
                                     .made = made,
                                     .story = cs_story_new(trace->arena, trace),
                                     .judgement = judgement,
                                     .arena = trace->arena}};
    struct cs_search *search = &trial.search;
    size_t room = cs_advice_candidates(trace->count);
    *advice = NULL;
    if (room == 0 || strcmp(path, "-") == 0) {
        return true;
    }
    struct cs_advice_list *result = CS_NEW(search->arena, struct cs_advice_list);
    result->list = CS_NEW_ARRAY(search->arena, struct cs_advice, CS_ADVICE_SHOWN + 2);
    cs_search_services(search);
    if (own_total(search) > 0) {
        cs_models_prepare();
        const struct cs_review *own = cs_search_review(search, NULL);
        find_candidates(&trial, own, room);
        if (!cs_search_all(search, try_candidate, &trial, trial.count)) {
            return false;
        }
        if (!confirm(&trial, own, result)) {
            return false;
        }
        result->count += cs_advise_redundancy(search, &result->list[result->count]);
        result->count += cs_advise_measuring(search, &result->list[result->count]);
    }
    *advice = result;
    return true;
}
