/* Sums the parts of a downtime into terms that change alike, and evaluates them for each case. */
#include "campaign/uncertainty.h"

#include <stdlib.h>
#include <string.h>

#include "campaign/cases.h"
#include "campaign/inputs.h"
#include "models/actions/hazards.h"

/* States whose failures rest on the same inputs grow and shrink together, as those of a hundred
 * recording servers do. */
struct lump {
    const struct cs_state *first;
    double time;     /* the share of all time that is spent in them */
    double probable; /* so many times as much with the present factors, relative to soundness */
    double *tail;    /* once needed: the share of a repair's time beyond each step of its mean */
};

constexpr int TAIL_STEPS = 16;
constexpr int TAIL_MEANS = 12;
constexpr int TAIL = TAIL_STEPS * TAIL_MEANS;

/* The parts of a downtime that change alike: with a lump, and against the time of an input. */
struct term {
    int lump;
    int input; /* CS_NONE: with the lump alone */
};

struct cs_uncertainty {
    struct cs_arena *arena;
    const struct cs_design *design;
    const struct cs_states *states;
    struct cs_inputs inputs;
    bool lacks_overlaps; /* and nothing else */
    double *factors;     /* by input: so many times as long is its time at present */
    struct lump *lumps;
    struct term *terms;
    int *firsts; /* of the failures that have the same inputs */
    int n_lumps, n_terms, n_firsts;
    int *lasts, *struck, *mended; /* the term of each part (struct cs_state_parts) */
};

/* The downtime of one service as a function of the inputs. Times are of a year. */
struct cs_rescaling {
    struct cs_uncertainty *of;
    double *fixed, *timed; /* by term: what doesn't grow with the takeover time, and what does */
    double *later;         /* by lump: time that counts only once a failure has lasted … */
    double grace;          /* … so many microseconds; 0: there is none */
    double scale;          /* of their sum */
    double planned;
    double overlaps;
    bool lacks_waits; /* as in struct cs_state_parts: `overlaps` then grow with the rates alone */
    double *shares;   /* of those, by `firsts` */
};

static const struct cs_hazard *hazard_of(const struct cs_uncertainty *u, int failure)
{
    return &u->design->hazards[u->states->hazards[failure]];
}

/* ---- What changes alike ---- */

static bool have_same_inputs(const struct cs_uncertainty *u, int a, int b)
{
    return u->inputs.every[a] == u->inputs.every[b] && u->inputs.repair[a] == u->inputs.repair[b];
}

/* The lump of the state, which is made when it is new. */
static int lump_of(struct cs_uncertainty *u, const struct cs_state *state)
{
    for (int i = 0; i < u->n_lumps; i++) {
        const struct cs_state *other = u->lumps[i].first;
        bool is_alike = other->size == state->size;
        for (int k = 0; is_alike && k < state->size; k++) {
            is_alike = have_same_inputs(u, other->failures[k], state->failures[k]);
        }
        if (is_alike) {
            return i;
        }
    }
    u->lumps[u->n_lumps].first = state;
    return u->n_lumps++;
}

/* The same for a term. */
static int term_of(struct cs_uncertainty *u, int lump, int input)
{
    for (int i = 0; i < u->n_terms; i++) {
        if (u->terms[i].lump == lump && u->terms[i].input == input) {
            return i;
        }
    }
    u->terms[u->n_terms] = (struct term){lump, input};
    return u->n_terms++;
}

/* The same for the failure's place in `firsts`. */
static int first_of(struct cs_uncertainty *u, int failure)
{
    for (int i = 0; i < u->n_firsts; i++) {
        if (have_same_inputs(u, u->firsts[i], failure)) {
            return i;
        }
    }
    u->firsts[u->n_firsts] = failure;
    return u->n_firsts++;
}

static void find_terms(struct cs_uncertainty *u, const double *time)
{
    const struct cs_states *states = u->states;
    size_t count = (size_t)states->count, repairs = count * CS_STATE_DEPTH;
    size_t strikes = (size_t)states->n_open * (size_t)states->n;
    u->lumps = CS_NEW_ARRAY(u->arena, struct lump, count);
    u->terms = CS_NEW_ARRAY(u->arena, struct term, count + strikes + repairs);
    u->firsts = CS_NEW_ARRAY(u->arena, int, (size_t)states->n);
    u->lasts = CS_NEW_ARRAY(u->arena, int, count);
    u->struck = CS_NEW_ARRAY(u->arena, int, strikes);
    u->mended = CS_NEW_ARRAY(u->arena, int, repairs);
    for (int s = 0; s < states->count; s++) {
        const struct cs_state *state = &states->all[s];
        int lump = lump_of(u, state);
        u->lumps[lump].time += time[s];
        u->lasts[s] = term_of(u, lump, CS_NONE);
        for (int i = 0; s < states->n_open && i < states->n; i++) {
            u->struck[s * states->n + i] = term_of(u, lump, u->inputs.every[i]);
        }
        for (int i = 0; i < state->size; i++) {
            u->mended[s * CS_STATE_DEPTH + i] = term_of(u, lump,
                                                        u->inputs.repair[state->failures[i]]);
        }
    }
}

struct cs_uncertainty *cs_uncertainty_new(struct cs_arena *arena,
                                          const struct cs_campaign *campaign,
                                          const struct cs_states *states, const double *time,
                                          bool is_chain)
{
    struct cs_uncertainty *u = CS_NEW(arena, struct cs_uncertainty);
    *u = (struct cs_uncertainty){.arena = arena,
                                 .design = campaign->scenario->design,
                                 .states = states,
                                 .inputs = cs_inputs_of(arena, campaign->scenario->design, states),
                                 .lacks_overlaps = is_chain && states->depth == 1};
    u->factors = CS_NEW_ARRAY(arena, double, (size_t)u->inputs.count);
    find_terms(u, time);
    return u;
}

/* ---- The downtime with the present factors ---- */

/* So many times as much of the time does the failure last. */
static double exposure(const struct cs_uncertainty *u, int failure)
{
    const int repair = u->inputs.repair[failure];
    return (repair == CS_NONE ? 1.0 : u->factors[repair]) / u->factors[u->inputs.every[failure]];
}

static double *tail_of(struct cs_arena *arena, const struct cs_dist *repair)
{
    double *tail = CS_NEW_ARRAY(arena, double, TAIL + 1);
    const double step = (double)cs_dist_mean(repair) / TAIL_STEPS;
    for (int i = TAIL - 1; i >= 0; i--) {
        tail[i] = tail[i + 1] + cs_dist_survival(repair, (cs_time)((i + 0.5) * step)) / TAIL_STEPS;
    }
    return tail;
}

/* A repair that takes twice as long outlasts the grace time by more than twice as much. */
static double after_grace(const struct cs_rescaling *it)
{
    const struct cs_uncertainty *u = it->of;
    double sum = 0.0;
    for (int i = 0; i < u->n_lumps; i++) {
        struct lump *lump = &u->lumps[i];
        if (it->later[i] > 0.0) {
            const int failure = lump->first->failures[0];
            const struct cs_dist *repair = &hazard_of(u, failure)->repair.dist;
            const double at = TAIL_STEPS * it->grace * u->states->repairs[failure] /
                              u->factors[u->inputs.repair[failure]];
            const int step = at < TAIL - 1 ? (int)at : TAIL - 1;
            const double rest = at < TAIL ? at - step : 1.0;
            lump->tail = lump->tail == nullptr ? tail_of(u->arena, repair) : lump->tail;
            sum += it->later[i] * exposure(u, failure) *
                   ((1.0 - rest) * lump->tail[step] + rest * lump->tail[step + 1]);
        }
    }
    return sum;
}

static double downtime(const struct cs_rescaling *it)
{
    const struct cs_uncertainty *u = it->of;
    const double takeover = u->factors[0] * u->factors[1];
    double time = 0.0, sum = it->grace > 0.0 ? after_grace(it) : 0.0, overlapping = 0.0;
    for (struct lump *lump = u->lumps; lump < u->lumps + u->n_lumps; lump++) {
        lump->probable = 1.0;
        for (int k = 0; k < lump->first->size; k++) {
            lump->probable *= exposure(u, lump->first->failures[k]);
        }
        time += lump->time * lump->probable;
    }
    for (int i = 0; i < u->n_terms; i++) {
        const struct term *term = &u->terms[i];
        const double cost = it->fixed[i] + it->timed[i] * takeover;
        if (cost != 0.0) {
            sum += cost * u->lumps[term->lump].probable /
                   (term->input == CS_NONE ? 1.0 : u->factors[term->input]);
        }
    }
    for (int k = 0; it->overlaps > 0.0 && k < u->n_firsts; k++) {
        const int i = u->firsts[k];
        const double more = it->lacks_waits ? 1.0 / u->factors[u->inputs.every[i]] : exposure(u, i);
        overlapping += it->shares[k] > 0.0 ? it->shares[k] * more : 0.0;
    }
    /* Of states beyond one failure, the sum of all probabilities has only a part. */
    sum = (sum > 0.0 ? it->scale * sum / (u->states->depth > 1 ? time : 1.0) : 0.0) +
          it->overlaps * overlapping * (it->lacks_waits ? 1.0 : overlapping) + it->planned;
    return sum < (double)CS_YEAR ? sum : (double)CS_YEAR;
}

static void know_all(const struct cs_uncertainty *u)
{
    for (int i = 0; i < u->inputs.count; i++) {
        u->factors[i] = 1.0;
    }
}

/* ---- Fitting it to the simulation ---- */

static void add_change(struct cs_rescaling *it, int term, double cost)
{
    (cost > 0.0 ? it->timed : it->fixed)[term] += cost;
}

static void sum_terms(struct cs_rescaling *it, const struct cs_state_parts *parts)
{
    const struct cs_uncertainty *u = it->of;
    const struct cs_states *states = u->states;
    for (int s = 0; s < states->count; s++) {
        it->fixed[u->lasts[s]] += parts->lasts[s] - parts->late * parts->later[s];
        it->later[u->terms[u->lasts[s]].lump] += parts->later[s];
        for (int i = s * CS_STATE_DEPTH; i < s * CS_STATE_DEPTH + states->all[s].size; i++) {
            add_change(it, u->mended[i], parts->mended[i]);
        }
    }
    for (int i = 0; i < states->n_open * states->n; i++) {
        if (hazard_of(u, i % states->n)->kind != CS_HZ_COMPUTER_UPDATES) {
            add_change(it, u->struck[i], parts->struck[i]);
        }
    }
}

/* The grace time that leaves the share `late` of all that counts only after it. */
static void fit_grace(struct cs_rescaling *it, double late)
{
    know_all(it->of);
    const double wanted = late * after_grace(it);
    double low = 0.0, high = (double)(30 * CS_DAY);
    for (int i = 0; wanted > 0.0 && i < 24; i++) {
        it->grace = (low + high) / 2.0;
        *(after_grace(it) > wanted ? &low : &high) = it->grace;
    }
}

/* Overlaps are of the failures that have caused more downtime than they do alone. False: none has.
 */
static bool share_overlaps(struct cs_rescaling *it, const struct cs_state_parts *parts,
                           const struct cs_campaign_service *service)
{
    const struct cs_states *states = it->of->states;
    double sum = 0.0;
    it->shares = CS_NEW_ARRAY(it->of->arena, double, (size_t)states->n);
    for (int i = 0; i < states->n; i++) {
        const int first = first_of(it->of, i);
        it->shares[first] -= parts->struck[i];
        if (i < states->n_lasting) {
            it->shares[first] -= parts->lasts[states->with[i]] +
                                 parts->mended[states->with[i] * CS_STATE_DEPTH];
        }
        for (const struct cs_campaign_cause *cause = service->causes;
             cause < service->causes + service->n_causes; cause++) {
            if (!cause->planned && strcmp(cause->name, hazard_of(it->of, i)->name) == 0) {
                it->shares[first] += (double)cause->downtime_us;
            }
        }
    }
    for (int i = 0; i < states->n; i++) {
        sum += it->shares[i] > 0.0 ? it->shares[i] : 0.0;
    }
    for (int i = 0; sum > 0.0 && i < states->n; i++) {
        it->shares[i] /= sum;
    }
    return sum > 0.0;
}

/* Within the confidence interval, the chain knows better: a short campaign misses rare failures. */
static void fit(struct cs_rescaling *it, const struct cs_state_parts *parts,
                const struct cs_campaign_service *service)
{
    const struct cs_estimate *found = &service->downtime_us;
    know_all(it->of);
    it->lacks_waits = parts->lacks_waits;
    const double chain = downtime(it);
    const double planned = (double)service->planned_us;
    double wanted = chain;
    if (found->known && service->seen > 0 &&
        (chain + planned < found->low || chain + planned > found->high)) {
        wanted = found->value - planned;
    }
    /* Neither the error of the simulation is a sign of overlaps, nor that of the chain, whose short
     * outages are means of a few tries. */
    const double single = chain * 1.02 * (found->low > 0.0 ? found->value / found->low : 1.0);
    if ((it->of->lacks_overlaps || it->lacks_waits) && wanted > single &&
        share_overlaps(it, parts, service)) {
        it->overlaps = wanted - single;
    }
    it->scale = chain > 0.0 ? (wanted - it->overlaps) / chain : 1.0;
    it->planned = planned;
}

/* ---- Inputs ---- */

/* The downtime with one input at an end of its range; unless it `is_alone`, also with all other
 * inputs that have its key. */
static double at_end(const struct cs_rescaling *it, const struct cs_uncertain *moved, bool is_alone,
                     bool is_worst)
{
    const struct cs_inputs *inputs = &it->of->inputs;
    for (int i = 0; i < inputs->count; i++) {
        const struct cs_uncertain *input = &inputs->list[i];
        const bool moves = input->factors != nullptr &&
                           (is_alone ? input == moved
                                     : strcmp(input->told.key, moved->told.key) == 0);
        it->of->factors[i] = !moves ? 1.0 : is_worst ? input->worst : input->best;
    }
    return downtime(it);
}

/* Whether it moves the downtime most of those with its key, and so stands for them. */
static bool leads_its_key(const struct cs_inputs *inputs, const double *widths, int input)
{
    bool leads = inputs->list[input].factors != nullptr;
    for (int i = 0; leads && i < inputs->count; i++) {
        leads = inputs->list[i].factors == nullptr ||
                inputs->list[i].told.ranks != inputs->list[input].told.ranks ||
                widths[i] < widths[input] || (widths[i] == widths[input] && i >= input);
    }
    return leads;
}

static void list_guesses(const struct cs_rescaling *it, struct cs_campaign_sensitivity *to)
{
    const struct cs_inputs *inputs = &it->of->inputs;
    double *widths = CS_NEW_ARRAY(it->of->arena, double, (size_t)inputs->count);
    for (int i = 0; i < inputs->count; i++) {
        widths[i] = at_end(it, &inputs->list[i], true, true) -
                    at_end(it, &inputs->list[i], true, false);
    }
    to->guesses = CS_NEW_ARRAY(it->of->arena, struct cs_campaign_guess, (size_t)inputs->count);
    for (int i = 0; i < inputs->count; i++) {
        if (!leads_its_key(inputs, widths, i)) {
            continue;
        }
        struct cs_campaign_guess one = inputs->list[i].told;
        const double best = at_end(it, &inputs->list[i], false, false);
        const double worst = at_end(it, &inputs->list[i], false, true);
        one.low_us = best < worst ? best : worst;
        one.high_us = best < worst ? worst : best;
        size_t at = to->n_guesses++;
        for (; at > 0 &&
               to->guesses[at - 1].high_us - to->guesses[at - 1].low_us < one.high_us - one.low_us;
             at--) {
            to->guesses[at] = to->guesses[at - 1];
        }
        to->guesses[at] = one;
    }
}

double cs_downtime_with_rates(const struct cs_campaign_service *service, const char *key,
                              double factor)
{
    const struct cs_rescaling *it = service->sensitivity.rescaling;
    if (it == nullptr) {
        return service->downtime_us.value;
    }
    for (int i = 0; i < it->of->inputs.count; i++) {
        const struct cs_uncertain *input = &it->of->inputs.list[i];
        const bool moves = input->hazard != nullptr && input->told.about == CS_GUESS_RATE &&
                           input->hazard->every.provenance == CS_PROV_ASSUMED &&
                           (key == nullptr || strcmp(input->told.key, key) == 0);
        it->of->factors[i] = moves ? 1.0 / factor : 1.0;
    }
    return downtime(it);
}

/* ---- Cases ---- */

static int by_value(const void *a, const void *b)
{
    const double left = *(const double *)a, right = *(const double *)b;
    return (left > right) - (left < right);
}

/* The input to measure decides the target, or else whether the downtime is above its median. */
static void add_cases(const struct cs_rescaling *it, struct cs_campaign_service *service)
{
    const struct cs_uncertainty *u = it->of;
    struct cs_campaign_sensitivity *to = &service->sensitivity;
    double *cases = CS_NEW_ARRAY(u->arena, double, CS_CASES);
    double sorted[CS_CASES];
    for (size_t i = 0; i < CS_CASES; i++) {
        for (int k = 0; k < u->inputs.count; k++) {
            u->factors[k] = u->inputs.list[k].factors == nullptr ? 1.0
                                                                 : u->inputs.list[k].factors[i];
        }
        sorted[i] = cases[i] = downtime(it);
    }
    qsort(sorted, CS_CASES, sizeof *sorted, by_value);
    if (sorted[0] == sorted[CS_CASES - 1]) {
        return;
    }
    to->cases = cases;
    to->doubt_low_us = sorted[CS_CASES / 20];
    to->doubt_high_us = sorted[CS_CASES - 1 - CS_CASES / 20];
    const double allowed = (1.0 - service->target.availability) * (double)CS_YEAR;
    const bool is_open = cs_judged_as(service, service->target.rule.period, to->doubt_low_us) <=
                             allowed &&
                         allowed <
                             cs_judged_as(service, service->target.rule.period, to->doubt_high_us);
    struct cs_case_question question = {0};
    for (size_t i = 0; i < CS_CASES; i++) {
        question.outcomes[i] = is_open ? cs_judged_as(service, service->target.rule.period,
                                                      cases[i]) <= allowed
                                       : cases[i] <= sorted[CS_CASES / 2];
    }
    cs_weigh_inputs(&question, service);
    to->measure = question.measure;
}

void cs_uncertainty_apply(struct cs_uncertainty *u, const struct cs_state_parts *parts,
                          struct cs_campaign_service *service)
{
    struct cs_rescaling *it = CS_NEW(u->arena, struct cs_rescaling);
    *it = (struct cs_rescaling){.of = u,
                                .fixed = CS_NEW_ARRAY(u->arena, double, (size_t)u->n_terms),
                                .timed = CS_NEW_ARRAY(u->arena, double, (size_t)u->n_terms),
                                .later = CS_NEW_ARRAY(u->arena, double, (size_t)u->n_lumps),
                                .scale = 1.0};
    sum_terms(it, parts);
    fit_grace(it, parts->late);
    fit(it, parts, service);
    service->sensitivity.rescaling = it;
    list_guesses(it, &service->sensitivity);
    add_cases(it, service);
}

const double *cs_uncertainty_takeovers(const struct cs_uncertainty *u)
{
    double *factors = CS_NEW_ARRAY(u->arena, double, CS_CASES);
    for (size_t i = 0; i < CS_CASES; i++) {
        factors[i] = 1.0;
        for (const struct cs_uncertain *it = u->inputs.list;
             it < u->inputs.list + CS_TAKEOVER_INPUTS; it++) {
            factors[i] *= it->factors == nullptr ? 1.0 : it->factors[i];
        }
    }
    return factors;
}
