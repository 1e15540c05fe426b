/* campaign/doubt.c: see doubt.h. */
#include "campaign/doubt.h"

#include "campaign/measure.h"
#include "models/actions/hazards.h"
#include "sim/base/real.h"

/* One guess, on which the numbers of several failures may rest: who is wrong about one server is
 * wrong about all. */
struct guess {
    int first, count;   /* the first failure, and how many there are */
    bool lasts;         /* it is about how long they last; else how often they happen */
    double least, most; /* what the time that it guesses may have to be multiplied with */
};

/* States whose failures rest on the same guesses grow and shrink together, as those of a hundred
 * recording servers do. */
struct lump {
    const struct cs_state *first;
    double time;     /* the share of all time that is spent in them */
    double probable; /* so many times as much with the present factors, relative to soundness */
};

/* The parts of a downtime that change alike: with a lump, and against the time of a guess. */
struct term {
    int lump;
    int guess;    /* CS_NONE: with the lump alone */
    double value; /* so many times as much with the present factors */
};

/* A range that was asked for. */
struct question {
    double *costs; /* by term */
    double besides;
    double *low_us, *high_us;
    struct cs_histogram *found;
};

struct cs_doubt {
    struct cs_arena *arena;
    const struct cs_design *design;
    const struct cs_states *states;
    uint64_t seed;
    struct guess *guesses;
    int n_guesses;
    int *of[2];      /* by failure: the guess about how often it happens, and how long it lasts */
    double *factors; /* by guess: so many times as long is its time */
    struct lump *lumps;
    struct term *terms;
    int n_lumps, n_terms;
    int *lasts, *struck, *mended; /* the term of each part (struct cs_state_parts) */
    struct question *questions;
    int n_questions, most_questions;
};

static const struct cs_hazard *hazard_of(const struct cs_doubt *d, int failure)
{
    return &d->design->hazards[d->states->hazards[failure]];
}

/* ---- The guesses ---- */

/* Whether a number is in doubt because it is assumed, and the design does not say by how much. */
static bool is_doubt_assumed(const struct cs_hazard *hazard, bool lasts)
{
    const struct cs_duration *number = lasts ? &hazard->repair : &hazard->every;
    const struct cs_between *between = lasts ? &hazard->repair_between : &hazard->every_between;
    return hazard->doubt == 0 && between->to == 0 && number->provenance == CS_PROV_ASSUMED;
}

static struct guess guess_of(const struct cs_hazard *hazard, int failure, bool lasts)
{
    enum { OF_ASSUMPTIONS = 3 };
    const struct cs_duration *number = lasts ? &hazard->repair : &hazard->every;
    const struct cs_between *between = lasts ? &hazard->repair_between : &hazard->every_between;
    double mean = (double)cs_dist_mean(&number->dist);
    double factor = hazard->doubt > 0                 ? (double)hazard->doubt
                    : is_doubt_assumed(hazard, lasts) ? OF_ASSUMPTIONS
                                                      : 1.0;
    struct guess guess = {failure, 1, lasts, 1.0 / factor, factor};
    if (between->to > 0) {
        guess.least = (double)between->from / mean;
        guess.most = (double)between->to / mean;
    }
    return guess;
}

static bool is_same_guess(const struct cs_doubt *d, const struct guess *a, const struct guess *b)
{
    const struct cs_hazard *one = hazard_of(d, a->first), *other = hazard_of(d, b->first);
    const struct cs_dist *x = a->lasts ? &one->repair.dist : &one->every.dist;
    const struct cs_dist *y = b->lasts ? &other->repair.dist : &other->every.dist;
    return a->lasts == b->lasts && one->kind != CS_NONE && one->kind == other->kind &&
           a->least == b->least && a->most == b->most && x->family == y->family && x->a == y->a &&
           x->b == y->b && x->c == y->c && x->shape_ppm == y->shape_ppm && x->values == y->values &&
           x->parts == y->parts;
}

static void add_guess(struct cs_doubt *d, int failure, bool lasts)
{
    struct guess guess = guess_of(hazard_of(d, failure), failure, lasts);
    int at = 0;
    while (at < d->n_guesses && !is_same_guess(d, &d->guesses[at], &guess)) {
        at++;
    }
    if (at == d->n_guesses) {
        d->guesses[d->n_guesses++] = guess;
    } else {
        d->guesses[at].count++;
    }
    d->of[lasts][failure] = at;
}

static void find_guesses(struct cs_doubt *d)
{
    size_t n = (size_t)d->states->n;
    d->guesses = CS_NEW_ARRAY(d->arena, struct guess, 2 * n + 1);
    d->factors = CS_NEW_ARRAY(d->arena, double, 2 * n + 1);
    for (int lasts = 0; lasts < 2; lasts++) {
        d->of[lasts] = CS_NEW_ARRAY(d->arena, int, n + 1);
        for (int i = 0; i < (lasts == 1 ? d->states->n_lasting : d->states->n); i++) {
            add_guess(d, i, lasts == 1);
        }
    }
}

/* ---- What changes alike ---- */

static bool is_alike(const struct cs_doubt *d, const struct cs_state *a, const struct cs_state *b)
{
    bool alike = a->size == b->size;
    for (int i = 0; alike && i < a->size; i++) {
        int x = a->failures[i], y = b->failures[i];
        alike = d->of[false][x] == d->of[false][y] && d->of[true][x] == d->of[true][y];
    }
    return alike;
}

/* The lump of the state, which is made when it is new. */
static int lump_of(struct cs_doubt *d, const struct cs_state *state)
{
    for (int i = 0; i < d->n_lumps; i++) {
        if (is_alike(d, d->lumps[i].first, state)) {
            return i;
        }
    }
    d->lumps[d->n_lumps].first = state;
    return d->n_lumps++;
}

/* The same for a term. */
static int term_of(struct cs_doubt *d, int lump, int guess)
{
    for (int i = 0; i < d->n_terms; i++) {
        if (d->terms[i].lump == lump && d->terms[i].guess == guess) {
            return i;
        }
    }
    d->terms[d->n_terms] = (struct term){.lump = lump, .guess = guess};
    return d->n_terms++;
}

static void find_terms(struct cs_doubt *d, const double *time)
{
    const struct cs_states *states = d->states;
    size_t count = (size_t)states->count, repairs = count * CS_STATE_DEPTH;
    size_t strikes = (size_t)states->n_open * (size_t)states->n;
    d->lumps = CS_NEW_ARRAY(d->arena, struct lump, count);
    d->terms = CS_NEW_ARRAY(d->arena, struct term, count + strikes + repairs);
    d->lasts = CS_NEW_ARRAY(d->arena, int, count);
    d->struck = CS_NEW_ARRAY(d->arena, int, strikes);
    d->mended = CS_NEW_ARRAY(d->arena, int, repairs);
    for (int s = 0; s < states->count; s++) {
        const struct cs_state *state = &states->all[s];
        int lump = lump_of(d, state);
        d->lumps[lump].time += time[s];
        d->lasts[s] = term_of(d, lump, CS_NONE);
        for (int i = 0; s < states->n_open && i < states->n; i++) {
            d->struck[s * states->n + i] = term_of(d, lump, d->of[false][i]);
        }
        for (int i = 0; i < state->size; i++) {
            d->mended[s * CS_STATE_DEPTH + i] = term_of(d, lump, d->of[true][state->failures[i]]);
        }
    }
}

struct cs_doubt *cs_doubt_new(struct cs_arena *arena, const struct cs_campaign *campaign,
                              const struct cs_states *states, const double *time)
{
    struct cs_doubt *d = CS_NEW(arena, struct cs_doubt);
    *d = (struct cs_doubt){.arena = arena,
                           .design = campaign->scenario->design,
                           .states = states,
                           .seed = campaign->options.seed,
                           .most_questions = states->n_services + campaign->measures->pools.count};
    d->questions = CS_NEW_ARRAY(arena, struct question, (size_t)d->most_questions);
    find_guesses(d);
    find_terms(d, time);
    return d;
}

/* The parts, summed up by term. */
static double *costs_of(const struct cs_doubt *d, const struct cs_state_parts *parts)
{
    const struct cs_states *states = d->states;
    double *costs = CS_NEW_ARRAY(d->arena, double, (size_t)d->n_terms);
    for (int s = 0; s < states->count; s++) {
        costs[d->lasts[s]] += parts->lasts[s];
        for (int i = 0; i < states->all[s].size; i++) {
            costs[d->mended[s * CS_STATE_DEPTH + i]] += parts->mended[s * CS_STATE_DEPTH + i];
        }
    }
    for (int i = 0; i < states->n_open * states->n; i++) {
        costs[d->struck[i]] += parts->struck[i];
    }
    return costs;
}

/* ---- What they mean ---- */

/* Sets the terms for times that are as many times as long as `factors` say. */
static void apply_factors(struct cs_doubt *d)
{
    double time = 0.0;
    for (int i = 0; i < d->n_lumps; i++) {
        struct lump *lump = &d->lumps[i];
        lump->probable = 1.0;
        for (int k = 0; k < lump->first->size; k++) {
            int failure = lump->first->failures[k];
            lump->probable *= d->factors[d->of[true][failure]] / d->factors[d->of[false][failure]];
        }
        time += lump->time * lump->probable;
    }
    for (int i = 0; i < d->n_terms; i++) {
        struct term *term = &d->terms[i];
        double slower = term->guess == CS_NONE ? 1.0 : d->factors[term->guess];
        term->value = d->lumps[term->lump].probable / (slower * time);
    }
}

/* The downtime of a year with the factors that were last applied. */
static double downtime(const struct cs_doubt *d, const double *costs)
{
    double sum = 0.0;
    for (int i = 0; i < d->n_terms; i++) {
        sum += costs[i] * d->terms[i].value;
    }
    return sum;
}

static void know_all(struct cs_doubt *d)
{
    for (int g = 0; g < d->n_guesses; g++) {
        d->factors[g] = 1.0;
    }
}

static const char *text_of(struct cs_arena *arena, const struct cs_dist *dist)
{
    struct cs_text text = {0};
    cs_text_dist(&text, dist);
    return cs_text_keep(arena, &text);
}

/* What the downtime comes to at both ends of one guess, when all others are right. */
static struct cs_sizing_guess weigh(struct cs_doubt *d, int g, const double *costs, double besides)
{
    const struct guess *guess = &d->guesses[g];
    const struct cs_hazard *hazard = hazard_of(d, guess->first);
    const struct cs_duration *number = guess->lasts ? &hazard->repair : &hazard->every;
    know_all(d);
    d->factors[g] = guess->least;
    apply_factors(d);
    double a = downtime(d, costs) + besides;
    d->factors[g] = guess->most;
    apply_factors(d);
    double b = downtime(d, costs) + besides;
    return (struct cs_sizing_guess){
        .name = guess->count > 1 ? cs_hazard_kinds[hazard->kind].name : hazard->name,
        .title = guess->count > 1 ? cs_hazard_kinds[hazard->kind].title
                                  : cs_hazard_title(d->arena, hazard),
        .lasts = guess->lasts,
        .value = text_of(d->arena, &number->dist),
        .provenance = cs_provenance_name(number->provenance),
        .low_us = a < b ? a : b,
        .high_us = a < b ? b : a,
    };
}

void cs_doubt_weigh(struct cs_doubt *d, const struct cs_state_parts *parts, double besides,
                    struct cs_sizing_sensitivity *to)
{
    const double *costs = costs_of(d, parts);
    to->guesses = CS_NEW_ARRAY(d->arena, struct cs_sizing_guess, (size_t)d->n_guesses + 1);
    for (int g = 0; g < d->n_guesses; g++) {
        if (d->guesses[g].least == d->guesses[g].most) {
            continue;
        }
        struct cs_sizing_guess one = weigh(d, g, costs, besides);
        size_t at = to->n_guesses++;
        for (; at > 0; at--) {
            const struct cs_sizing_guess *before = &to->guesses[at - 1];
            if (before->high_us - before->low_us >= one.high_us - one.low_us) {
                break;
            }
            to->guesses[at] = *before;
        }
        to->guesses[at] = one;
    }
}

/* ---- Ranges ---- */

void cs_doubt_ask(struct cs_doubt *doubt, const struct cs_state_parts *parts, double besides,
                  double *low_us, double *high_us)
{
    CS_ASSERT(doubt->n_questions < doubt->most_questions);
    struct cs_histogram *found = CS_NEW(doubt->arena, struct cs_histogram);
    cs_histogram_init(found);
    *low_us = *high_us = 0.0;
    doubt->questions[doubt->n_questions++] = (struct question){costs_of(doubt, parts), besides,
                                                               low_us, high_us, found};
}

/* Draws again and again how wrong each guess may be, and looks where the downtimes come to. */
static void draw_factors(struct cs_doubt *d)
{
    enum { DRAWS = 5000, STEPS = 1000000 };
    struct cs_stream chance = cs_stream_named(d->seed, 0, "doubt");
    double *least = CS_NEW_ARRAY(d->arena, double, (size_t)d->n_guesses + 1);
    double *width = CS_NEW_ARRAY(d->arena, double, (size_t)d->n_guesses + 1);
    for (int g = 0; g < d->n_guesses; g++) {
        least[g] = cs_log(d->guesses[g].least);
        width[g] = cs_log(d->guesses[g].most) - least[g];
    }
    for (int draw = 0; draw < DRAWS; draw++) {
        for (int g = 0; g < d->n_guesses; g++) {
            double part = (double)cs_stream_below(&chance, STEPS + 1) / STEPS;
            d->factors[g] = cs_exp(least[g] + part * width[g]);
        }
        apply_factors(d);
        for (int i = 0; i < d->n_questions; i++) {
            double sum = downtime(d, d->questions[i].costs);
            cs_histogram_add(d->questions[i].found, sum > 0.0 ? (int64_t)sum : 0, 1);
        }
    }
}

void cs_doubt_answer(struct cs_doubt *doubt, struct cs_sizing *sizing)
{
    enum { LOW_PPM = 50000, HIGH_PPM = 950000 };
    for (int i = 0; i < doubt->states->n; i++) {
        const struct cs_hazard *hazard = hazard_of(doubt, i);
        sizing->doubt_assumed = sizing->doubt_assumed || is_doubt_assumed(hazard, false) ||
                                (i < doubt->states->n_lasting && is_doubt_assumed(hazard, true));
        sizing->doubt_given = sizing->doubt_given || hazard->doubt > 0 ||
                              hazard->every_between.to > 0 || hazard->repair_between.to > 0;
    }
    draw_factors(doubt);
    for (int i = 0; i < doubt->n_questions; i++) {
        const struct question *q = &doubt->questions[i];
        int64_t low = 0, high = 0, ignored = 0;
        if (q->found->least < q->found->most &&
            cs_histogram_quantile(q->found, LOW_PPM, &low, &ignored) &&
            cs_histogram_quantile(q->found, HIGH_PPM, &ignored, &high)) {
            *q->low_us = (double)low + q->besides;
            *q->high_us = (double)high + q->besides;
        }
    }
}
