/* Ranks the architectures as they were simulated, and by the same rule in each plausible case. */
#include "study/architectures/choice.h"

#include "study/search/purchases.h"

/* Assumed: nobody should pay for a smaller lead in downtime, which a takeover time can reverse. */
#define WORTH_PAYING 0.1

#define AS_SIMULATED ((size_t)CS_CASES) /* in place of a case */

static bool is_deciding(const struct cs_judged_limits *limits, size_t limit)
{
    const struct cs_subject *subject = &limits->subjects[limits->list[limit].subject];
    return cs_service_class_of(subject->services[0]) != CS_SERVICE_RECORDING;
}

bool cs_has_deciding_limit(const struct cs_judged_limits *limits)
{
    bool has = false;
    for (size_t g = 0; g < limits->count; g++) {
        has = has || is_deciding(limits, g);
    }
    return has;
}

/* An architecture must not escape a limit for hosts by having none. */
static int fault_of(const struct cs_judged_limit *limit, const struct cs_limit_verdict *verdict)
{
    const enum cs_target_result result = verdict->result;
    const bool escapes = result == CS_TARGET_NONE && limit->given == CS_AFTER_HOST;
    return result == CS_TARGET_MISSED                                         ? CS_FAULT_MISSED
           : result == CS_TARGET_UNDECIDED || verdict->is_unlikely || escapes ? CS_FAULT_UNDECIDED
                                                                              : 0;
}

struct cs_architecture_score cs_score_of(const struct cs_judged_limits *limits,
                                         const struct cs_limit_verdict *verdicts)
{
    struct cs_architecture_score score = {0, true};
    bool meets_any = false;
    for (size_t g = 0; g < limits->count; g++) {
        const int fault = fault_of(&limits->list[g], &verdicts[g]);
        meets_any = meets_any || (verdicts[g].result == CS_TARGET_MET && is_deciding(limits, g));
        score.faults += fault;
        score.is_settled = score.is_settled && (fault == 0 || !is_deciding(limits, g));
    }
    score.is_settled = score.is_settled && meets_any;
    return score;
}

/* ---- One way in one case ---- */

struct rank {
    struct cs_architecture_score score;
    int types;                          /* of failure that miss a limit */
    struct cs_architecture_score usual; /* as simulated */
    bool suffices; /* as simulated, it meets all deciding limits that servers can meet */
    double downtime;
    const struct cs_architecture *architecture;
};

static int types_missed(const struct cs_limit_verdict *verdict)
{
    int count = 0;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        count += verdict->after[type].result == CS_TARGET_MISSED;
    }
    return count;
}

bool cs_misses_more_types(const struct cs_judged_limits *limits, const struct cs_limit_verdict *own,
                          const struct cs_limit_verdict *other)
{
    int more = 0;
    bool is_unsettled = false;
    for (size_t g = 0; g < limits->count; g++) {
        if (limits->list[g].kind != CS_LIMIT_AVAILABILITY) {
            more += types_missed(&own[g]) - types_missed(&other[g]);
            is_unsettled |= is_deciding(limits, g) && own[g].result == CS_TARGET_MISSED;
        }
    }
    return is_unsettled && more > 0;
}

/* `decides` is by limit. */
static struct rank rank_of(const struct cs_contender *it, const bool *decides, size_t i)
{
    const struct cs_judged_limits *limits = it->cases.target_limits;
    struct rank rank = {.downtime = i == AS_SIMULATED ? it->architecture->service->downtime_us.value
                                                      : cs_downtime_in(it->service, i),
                        .architecture = it->architecture};
    int deciding = 0, met = 0, usually_met = 0, inevitable = 0;
    for (size_t g = 0; g < limits->count; g++) {
        const struct cs_limit_verdict *verdict = &it->architecture->limit_verdicts[g];
        const bool is_yearly = limits->list[g].kind == CS_LIMIT_AVAILABILITY;
        const int misses = i == AS_SIMULATED ? types_missed(verdict)
                                             : cs_misses_in(&it->cases, g, i);
        const int usual = fault_of(&limits->list[g], verdict);
        const bool counts = decides[g] && (usual > 0 || verdict->result != CS_TARGET_NONE);
        const int fault = i == AS_SIMULATED ? usual
                          : misses > 0      ? CS_FAULT_MISSED
                                            : !is_yearly && usual == CS_FAULT_UNDECIDED;
        rank.types += is_yearly ? 0 : misses;
        rank.score.faults += fault;
        deciding += counts;
        met += counts && fault == 0;
        rank.usual.faults += usual;
        usually_met += counts && usual == 0;
        inevitable += counts && cs_is_inevitable(verdict);
    }
    rank.usual.is_settled = deciding > 0 && usually_met == deciding;
    rank.score.is_settled = deciding > 0 && met == deciding;
    rank.suffices = usually_met > 0 && usually_met + inevitable == deciding;
    /* An architecture must not lose for lack of a free setting. In the cases, it has those of its
     * equals. */
    rank.downtime *= i == AS_SIMULATED && !rank.usual.is_settled
                         ? 1 - it->architecture->reserve.share
                         : 1;
    return rank;
}

/* Negative if `a` does better for the targets. */
static int compare_targets(const struct rank *a, const struct rank *b)
{
    return a->score.faults != b->score.faults           ? a->score.faults - b->score.faults
           : a->score.is_settled != b->score.is_settled ? b->score.is_settled - a->score.is_settled
           : a->score.is_settled                        ? 0
           : a->types != b->types                       ? a->types - b->types
                                                        : a->usual.faults - b->usual.faults;
}

/* An architecture that meets the targets as simulated was built to be cheap, not to have little
 * downtime. So where several such miss them in a case, the price still decides. */
static bool is_better(const struct rank *a, const struct rank *b)
{
    int order = compare_targets(a, b);
    if (order == 0 && (a->score.is_settled || (a->usual.is_settled && b->usual.is_settled))) {
        order = cs_prices_compare(&a->architecture->estimate, &b->architecture->estimate);
        order = order != 0
                    ? order
                    : b->architecture->type->is_documented - a->architecture->type->is_documented;
    }
    return order != 0 ? order < 0 : a->downtime < b->downtime;
}

/* ---- The choice ---- */

struct decision {
    struct rank ranks[CS_CONTENDERS];
    size_t leader, chosen;
};

static struct decision decide(const struct cs_contender *contenders, size_t count,
                              const bool *decides, size_t i)
{
    struct decision it = {0};
    for (size_t k = 0; k < count; k++) {
        it.ranks[k] = rank_of(&contenders[k], decides, i);
        it.leader = is_better(&it.ranks[k], &it.ranks[it.leader]) ? k : it.leader;
    }
    const struct rank *leader = &it.ranks[it.leader];
    it.chosen = it.leader;
    for (const struct rank *own = it.ranks; own < it.ranks + count; own++) {
        if (compare_targets(own, leader) == 0 &&
            (own->suffices || own->downtime * (1.0 - WORTH_PAYING) <= leader->downtime) &&
            cs_prices_compare(&own->architecture->estimate,
                              &it.ranks[it.chosen].architecture->estimate) < 0) {
            it.chosen = (size_t)(own - it.ranks);
        }
    }
    return it;
}

void cs_architectures_choose(struct cs_arena *arena, const struct cs_contender *contenders,
                             size_t count, struct cs_architectures *result)
{
    CS_ASSERT(count > 0 && count <= CS_CONTENDERS);
    const struct cs_judged_limits *limits = contenders->cases.target_limits;
    bool *decides = CS_NEW_ARRAY(arena, bool, limits->count + 1);
    for (size_t g = 0; g < limits->count; g++) {
        decides[g] = is_deciding(limits, g);
    }
    const struct decision it = decide(contenders, count, decides, AS_SIMULATED);
    const struct rank *leader = &it.ranks[it.leader];
    result->n_equals = 0;
    result->has_all_prices = true;
    result->wins_as_documented = result->wins_by_types = false;
    for (const struct rank *own = it.ranks; own < it.ranks + count; own++) {
        result->wins_by_types |= own->score.faults == leader->score.faults &&
                                 own->types > leader->types && own->downtime < leader->downtime;
        if (compare_targets(own, leader) == 0) {
            result->n_equals++;
            result->wins_as_documented |= leader->score.is_settled &&
                                          own->downtime < leader->downtime &&
                                          cs_prices_compare(&own->architecture->estimate,
                                                            &leader->architecture->estimate) == 0;
            result->has_all_prices &= own->architecture->price.unpriced == 0 ||
                                      (own != leader && own->architecture->price.cents >
                                                            leader->architecture->price.cents);
        }
    }
    result->choice = it.ranks[it.chosen].architecture;
    result->reason = leader->score.is_settled ? CS_CHOICE_PRICE
                     : it.chosen == it.leader ? CS_CHOICE_DOWNTIME
                                              : CS_CHOICE_TIE;
    struct cs_case_question best = {0};
    for (size_t i = 0; i < CS_CASES; i++) {
        best.outcomes[i] = (uint8_t)decide(contenders, count, decides, i).chosen;
    }
    for (size_t k = 0; k < count; k++) {
        contenders[k].architecture->chance = cs_chance_of(&best, (uint8_t)k);
        cs_weigh_inputs(&best, contenders[k].service);
        cs_weigh_design(&best, &contenders[k].cases);
    }
    result->measure = result->choice->chance < CS_NEARLY_ALL ? best.measure : nullptr;
}
