/* Ranks the ways as they were simulated, and again under each doubt. The downtime that a failure
 * causes is taken to be proportional to its rate, and that of short outages to the takeover time.
 */
#include "study/architectures/choice.h"

#include <string.h>

#include "models/actions/hazards.h"
#include "study/advice/finders.h"
#include "study/architectures/purchases.h"
#include "study/evaluation/causes.h"

/* By how much assumed values may be wrong: rates as in campaigns; takeovers by less, because all
 * ways share their longest part, the start of the Management Server. */
#define RATE_DOUBT     3.0
#define TAKEOVER_DOUBT 1.5
#define TAKEOVER_MOST  (10.0 * CS_MINUTE) /* longer outages wait for people */

/* In the order in which they are tried. */
enum doubt_type { NO_DOUBT, OF_TAKEOVER, OF_RATE, OF_CHANCE };

struct doubt {
    enum doubt_type type;
    const struct cs_contender *of; /* NULL: all, as for a rate */
    const char *failure;           /* of a rate */
    double factor;                 /* of chance: above 1 for the upper end of the interval */
};

struct doubts {
    struct doubt *list;
    size_t count;
};

static bool is_deciding(const struct cs_goals *goals, size_t goal)
{
    const struct cs_subject *subject = &goals->subjects[goals->list[goal].subject];
    return cs_service_class_of(subject->services[0]) != CS_SERVICE_RECORDING;
}

bool cs_has_deciding_goal(const struct cs_goals *goals)
{
    bool has = false;
    for (size_t g = 0; g < goals->count; g++) {
        has = has || is_deciding(goals, g);
    }
    return has;
}

struct cs_way_score cs_score_of(const struct cs_goals *goals,
                                const struct cs_goal_standing *standings)
{
    struct cs_way_score score = {0, cs_has_deciding_goal(goals)};
    for (size_t g = 0; g < goals->count; g++) {
        const int fault = standings[g].result == CS_TARGET_MISSED      ? CS_FAULT_MISSED
                          : standings[g].result == CS_TARGET_UNDECIDED ? CS_FAULT_UNDECIDED
                                                                       : 0;
        score.faults += fault;
        score.is_settled = score.is_settled && (fault == 0 || !is_deciding(goals, g));
    }
    return score;
}

/* ---- One way under one doubt ---- */

static const struct cs_hazard *hazard_of(const struct cs_design *design,
                                         const struct cs_sizing_cause *cause)
{
    for (int i = 0; i < design->n_hazards; i++) {
        if (strcmp(design->hazards[i].name, cause->name) == 0) {
            return &design->hazards[i];
        }
    }
    return NULL;
}

static struct cs_estimate downtime_under(const struct cs_design *design,
                                         const struct cs_sizing_service *service,
                                         struct doubt doubt)
{
    const struct cs_estimate own = service->downtime_us;
    if (doubt.type == OF_CHANCE) {
        double end = doubt.factor > 1.0 ? own.high : own.low;
        return (struct cs_estimate){end, end, end, true};
    }
    double more = 0.0;
    for (size_t i = 0; doubt.type != NO_DOUBT && i < service->n_causes; i++) {
        const struct cs_sizing_cause *cause = &service->causes[i];
        const struct cs_hazard *hazard = hazard_of(design, cause);
        bool changes = doubt.type == OF_TAKEOVER
                           ? (double)cause->downtime_us < TAKEOVER_MOST * cause->outages
                           : hazard != NULL && cs_is_rate_assumed(hazard) &&
                                 strcmp(cs_common_failure_title(hazard), doubt.failure) == 0;
        more += changes ? (doubt.factor - 1.0) * (double)cause->downtime_us : 0.0;
    }
    return (struct cs_estimate){own.value + more, own.low + more, own.high + more, own.known};
}

/* The types of failure after which a limit is missed. */
static int types_missed(const struct cs_goal *goal, const struct cs_goal_standing *standing,
                        struct doubt doubt)
{
    bool is_outage = goal->kind == CS_GOAL_OUTAGE || goal->unstored != NULL;
    int count = 0;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        const struct cs_single_standing *it = &standing->after[type];
        count += is_outage && doubt.type == OF_TAKEOVER && !it->lasts
                     ? (double)it->value * doubt.factor > (double)goal->allowed
                     : it->result == CS_TARGET_MISSED;
    }
    return count;
}

struct rank {
    int faults;      /* as in struct cs_way_score */
    bool is_settled; /* there are deciding goals, and it meets them all */
    int types;       /* of failure that miss a limit */
    double downtime;
    const struct cs_way *way;
};

static struct rank rank_of(const struct cs_goals *goals, const struct cs_contender *it,
                           struct doubt doubt)
{
    const struct doubt none = {NO_DOUBT, NULL, NULL, 1.0};
    doubt = doubt.of == NULL || doubt.of == it ? doubt : none;
    struct rank rank = {.downtime = downtime_under(it->design, it->way->service, doubt).value,
                        .way = it->way};
    int deciding = 0, met = 0;
    for (size_t g = 0; g < goals->count; g++) {
        const struct cs_goal *goal = &goals->list[g];
        const struct cs_goal_standing *standing = &it->way->standings[g];
        bool decides = is_deciding(goals, g) && standing->result != CS_TARGET_NONE;
        int fault = 0;
        if (goal->kind == CS_GOAL_AVAILABILITY) {
            const struct cs_estimate down = downtime_under(
                it->design, cs_sizing_most_down(it->sizing, goals->subjects[goal->subject].id),
                decides || doubt.type == OF_RATE ? doubt : none); /* a server may also record */
            fault = (down.low > (double)goal->allowed) +
                    (down.high > (double)goal->allowed || !down.known);
        } else {
            int types = types_missed(goal, standing, decides ? doubt : none);
            rank.types += types;
            fault = types > 0 ? CS_FAULT_MISSED : standing->result == CS_TARGET_UNDECIDED;
        }
        rank.faults += fault;
        deciding += is_deciding(goals, g);
        met += is_deciding(goals, g) && fault == 0;
    }
    rank.is_settled = deciding > 0 && met == deciding;
    return rank;
}

/* Negative if `a` does better for the targets. */
static int compare_targets(struct rank a, struct rank b)
{
    return a.faults != b.faults           ? a.faults - b.faults
           : a.is_settled != b.is_settled ? b.is_settled - a.is_settled
           : a.is_settled                 ? 0
                                          : a.types - b.types;
}

static bool is_better(struct rank a, struct rank b)
{
    int order = compare_targets(a, b);
    if (order == 0 && a.is_settled) {
        order = cs_prices_compare(&a.way->estimate, &b.way->estimate);
        order = order != 0 ? order : b.way->type->is_documented - a.way->type->is_documented;
    }
    return order != 0 ? order < 0 : a.downtime < b.downtime;
}

/* ---- The doubts ---- */

/* Whether the start of the Management Server, or what the way itself adds to it, is assumed. */
static bool is_takeover_assumed(const struct cs_design *design)
{
    const struct cs_component *manager =
        &design->components[cs_first_component(design, CS_C_MANAGEMENT_SERVER)];
    const struct cs_duration *own =
        manager->resource != CS_NONE
            ? &design->resources[manager->resource].timings[CS_T_ONLINE_TIME]
        : design->pair.present                ? &design->pair.timings[CS_T_PROMOTION]
        : cs_way_of(design) == CS_WAY_VIRTUAL ? &design->infrastructure.timings[CS_T_VM_RESTART]
                                              : &manager->timings[CS_T_START_TIME];
    return own->provenance == CS_PROV_ASSUMED ||
           manager->timings[CS_T_START_TIME].provenance == CS_PROV_ASSUMED;
}

static void add_both(struct doubts *doubts, struct doubt doubt)
{
    for (size_t i = 0; doubt.failure != NULL && i < doubts->count; i++) {
        if (cs_same_text(doubts->list[i].failure, doubt.failure)) {
            return;
        }
    }
    doubts->list[doubts->count++] = doubt;
    doubt.factor = 1.0 / doubt.factor;
    doubts->list[doubts->count++] = doubt;
}

static struct doubts list_doubts(struct cs_arena *arena, const struct cs_contender *all,
                                 size_t count)
{
    size_t room = 0;
    for (size_t i = 0; i < count; i++) {
        room += 2 * ((size_t)all[i].design->n_hazards + 2);
    }
    struct doubts doubts = {CS_NEW_ARRAY(arena, struct doubt, room), 0};
    for (const struct cs_contender *it = all; it < all + count; it++) {
        if (is_takeover_assumed(it->design)) {
            add_both(&doubts, (struct doubt){OF_TAKEOVER, it, NULL, TAKEOVER_DOUBT});
        }
        for (int h = 0; h < it->design->n_hazards; h++) {
            const char *title = cs_common_failure_title(&it->design->hazards[h]);
            add_both(&doubts, (struct doubt){OF_RATE, NULL, title, RATE_DOUBT});
        }
        add_both(&doubts, (struct doubt){OF_CHANCE, it, NULL, 2.0});
    }
    return doubts;
}

/* Under which the rival is better than `chosen`, and none of the `n_others` is better still: of the
 * first type that has one, the one with the most effect. Its type is NO_DOUBT if there is none. */
static struct doubt reversal(const struct cs_goals *goals, struct doubts doubts,
                             const struct cs_contender *chosen, const struct cs_contender *rival,
                             const struct cs_contender *others, size_t n_others)
{
    struct doubt found = {NO_DOUBT, NULL, NULL, 1.0};
    double most = 0.0;
    for (const struct doubt *it = doubts.list; it < doubts.list + doubts.count; it++) {
        const struct rank own = rank_of(goals, chosen, *it);
        const struct rank other = rank_of(goals, rival, *it);
        double lead = own.downtime - other.downtime;
        bool wins = is_better(other, own);
        for (size_t i = 0; wins && i < n_others; i++) {
            wins = !is_better(rank_of(goals, &others[i], *it), other);
        }
        if (wins && (found.type == NO_DOUBT || it->type < found.type ||
                     (it->type == found.type && lead > most))) {
            found = *it;
            most = lead;
        }
    }
    return found;
}

static const char *say_measure(struct cs_arena *arena, struct doubt doubt)
{
    const struct cs_language *language = cs_advice_language();
    return doubt.type == OF_TAKEOVER
               ? CS_FILLED(arena, language,
                           doubt.factor > 1.0 ? CS_T_WAYS_IF_LONGER : CS_T_WAYS_IF_SHORTER,
                           {"what", language->texts[doubt.of->way->type->measure]})
           : doubt.type == OF_RATE
               ? CS_FILLED(arena, language,
                           doubt.factor > 1.0 ? CS_T_WAYS_IF_HIGHER : CS_T_WAYS_IF_LOWER,
                           {"what", doubt.failure})
               : NULL;
}

const char *cs_way_weakest_assumption(struct cs_arena *arena, const struct cs_goals *goals,
                                      const struct cs_contender *contender)
{
    const struct doubts doubts = list_doubts(arena, contender, 1);
    struct doubt found = {NO_DOUBT, NULL, NULL, 1.0};
    const int faults = rank_of(goals, contender, found).faults;
    double most = -1.0;
    for (const struct doubt *it = doubts.list; it < doubts.list + doubts.count; it++) {
        const struct rank rank = rank_of(goals, contender, *it);
        if (it->type != OF_CHANCE && rank.faults > faults && rank.downtime > most) {
            found = *it;
            most = rank.downtime;
        }
    }
    return say_measure(arena, found);
}

/* ---- The choice ---- */

void cs_ways_choose(struct cs_arena *arena, const struct cs_goals *goals,
                    const struct cs_contender *contenders, size_t count,
                    struct cs_architectures *result)
{
    CS_ASSERT(count > 0 && count <= CS_CONTENDERS);
    const struct doubts doubts = list_doubts(arena, contenders, count);
    struct rank ranks[CS_CONTENDERS];
    size_t leader = 0;
    for (size_t i = 0; i < count; i++) {
        ranks[i] = rank_of(goals, &contenders[i], (struct doubt){NO_DOUBT, NULL, NULL, 1.0});
        leader = is_better(ranks[i], ranks[leader]) ? i : leader;
    }
    size_t chosen = leader;
    result->n_equals = result->n_close_calls = 0;
    result->has_all_prices = true;
    for (size_t i = 0; i < count; i++) {
        if (compare_targets(ranks[i], ranks[leader]) != 0) {
            continue;
        }
        result->n_equals++;
        const struct cs_price *own = &ranks[i].way->price;
        result->has_all_prices &= own->unpriced == 0 ||
                                  (i != leader && own->cents > ranks[leader].way->price.cents);
        /* Nobody should pay for a lead that rests on an assumed duration. */
        enum doubt_type doubt =
            reversal(goals, doubts, &contenders[leader], &contenders[i], NULL, 0).type;
        if (doubt == OF_TAKEOVER &&
            cs_prices_compare(&ranks[i].way->estimate, &ranks[chosen].way->estimate) < 0) {
            chosen = i;
        }
    }
    result->choice = ranks[chosen].way;
    result->reason = ranks[chosen].is_settled ? CS_CHOICE_PRICE
                     : chosen == leader       ? CS_CHOICE_DOWNTIME
                                              : CS_CHOICE_TIE;
    for (size_t i = 0; i < count; i++) {
        bool leads = is_better(ranks[i], ranks[chosen]);
        const struct doubt doubt = reversal(goals, doubts, &contenders[leads ? i : chosen],
                                            &contenders[leads ? chosen : i], contenders,
                                            leads ? 0 : count);
        if (doubt.type != NO_DOUBT) {
            /* A limit depends on one way's time, a lead in downtime on both. */
            bool is_race = doubt.type == OF_TAKEOVER && !ranks[i].is_settled &&
                           compare_targets(ranks[i], ranks[chosen]) == 0;
            result->close_calls[result->n_close_calls++] = (struct cs_way_rival){
                ranks[i].way, is_race ? cs_advice_language()->texts[CS_T_WAYS_MEASURE_EACH]
                                      : say_measure(arena, doubt)};
        }
    }
}
