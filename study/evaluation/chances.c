/* Judges each limit in each plausible case, and counts the cases that meet it. */
#include "study/evaluation/chances.h"

struct cs_design_cases cs_design_cases_of(struct cs_arena *arena,
                                          const struct cs_judged_limits *limits,
                                          const struct cs_limit_verdict *verdicts,
                                          const struct cs_campaign_result *campaign_result)
{
    const struct cs_campaign_service **services = CS_NEW_ARRAY(
        arena, const struct cs_campaign_service *, limits->n_subjects + 1);
    for (size_t s = 0; s < limits->n_subjects; s++) {
        services[s] = cs_campaign_most_down(campaign_result, limits->subjects[s].id);
        CS_ASSERT(services[s] != nullptr);
    }
    return (struct cs_design_cases){limits, verdicts, campaign_result, services};
}

int cs_misses_in(const struct cs_design_cases *design, size_t limit, size_t i)
{
    const struct cs_judged_limit *it = &design->target_limits->list[limit];
    if (it->kind == CS_LIMIT_AVAILABILITY) {
        const struct cs_campaign_service *service = design->services[it->subject];
        return cs_judged_as(service, it->rule.period, cs_downtime_in(service, i)) >
               (double)it->allowed;
    }
    /* Recording doesn't wait for the central servers, whose takeover the cases vary. */
    const bool varies = it->kind == CS_LIMIT_OUTAGE &&
                        design->campaign_result->takeovers != nullptr &&
                        cs_service_class_of(
                            design->target_limits->subjects[it->subject].services[0]) !=
                            CS_SERVICE_RECORDING;
    int count = 0;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        const struct cs_failure_verdict *after = &design->limit_verdicts[limit].after[type];
        count += varies && !after->lasts && after->tasks == 0
                     ? (double)after->value * design->campaign_result->takeovers[i] >
                           (double)it->allowed
                     : after->result == CS_TARGET_MISSED;
    }
    return count;
}

void cs_weigh_design(struct cs_case_question *question, const struct cs_design_cases *design)
{
    for (size_t s = 0; s < design->target_limits->n_subjects; s++) {
        cs_weigh_inputs(question, design->services[s]);
    }
}

void cs_set_likely(struct cs_limit_verdict *verdict, const struct cs_judged_limit *limit,
                   double likely_us)
{
    CS_ASSERT(limit->kind == CS_LIMIT_AVAILABILITY);
    verdict->likely_us = verdict->result == CS_TARGET_MISSED ? 0.0 : likely_us;
    verdict->is_unlikely = verdict->likely_us > (double)limit->allowed;
}

struct cs_chances cs_chances_of(struct cs_arena *arena, const struct cs_design_cases *design)
{
    const struct cs_judged_limits *limits = design->target_limits;
    double *each = CS_NEW_ARRAY(arena, double, limits->count + 1);
    struct cs_case_question missed = {0};
    for (size_t g = 0; g < limits->count; g++) {
        const enum cs_target_result result = design->limit_verdicts[g].result;
        const bool is_known = limits->list[g].kind == CS_LIMIT_AVAILABILITY ||
                              result == CS_TARGET_MET || result == CS_TARGET_MISSED;
        size_t met = 0;
        for (size_t i = 0; is_known && i < CS_CASES; i++) {
            met += cs_misses_in(design, g, i) == 0;
        }
        each[g] = is_known ? (double)met / CS_CASES : -1.0;
        /* Skip limits met in under 5 % of the cases: they would hide which input decides the
         * rest. */
        for (size_t i = 0; met >= CS_CASES / 20 && i < CS_CASES; i++) {
            missed.outcomes[i] |= cs_misses_in(design, g, i) > 0;
        }
    }
    size_t all = 0;
    for (size_t i = 0; i < CS_CASES; i++) {
        bool meets = limits->count > 0;
        for (size_t g = 0; meets && g < limits->count; g++) {
            meets = each[g] < 0.0 || cs_misses_in(design, g, i) == 0;
        }
        all += meets;
    }
    cs_weigh_design(&missed, design);
    return (struct cs_chances){each, (double)all / CS_CASES,
                               cs_is_open(cs_chance_of(&missed, 0)) ? missed.measure : nullptr};
}
