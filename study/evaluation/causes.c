/* Sums the causes of downtime by kind, and compares two such sums. */
#include "study/evaluation/causes.h"

#include <math.h>
#include <string.h>

#include "models/actions/hazards.h"
#include "sim/base/real.h"
#include "study/evaluation/failures/table.h"

/* Index of the kind with this title; `causes->count` if there is none. */
static size_t place_of(const struct cs_causes *causes, const char *title)
{
    size_t at = 0;
    while (at < causes->count && strcmp(causes->kinds[at].title, title) != 0) {
        at++;
    }
    return at;
}

struct cs_cause_kind cs_cause_named(const struct cs_causes *causes, const char *title)
{
    size_t at = place_of(causes, title);
    return at < causes->count ? causes->kinds[at] : (struct cs_cause_kind){.title = title};
}

/* Adds the cause to its kind, and keeps the kinds sorted by downtime. `hazard` may be NULL. */
static void add_cause(struct cs_arena *arena, const struct cs_hazard *hazard,
                      struct cs_cause_kind cause, struct cs_causes *causes)
{
    const char *title = hazard != nullptr ? cs_hazard_kind_title(hazard) : cause.title;
    size_t at = place_of(causes, title);
    struct cs_cause_kind sum = causes->kinds[at];
    if (at == causes->count) {
        sum.title = cs_arena_text(arena, title, strlen(title));
        sum.is_failure = hazard != nullptr;
        causes->count++;
    }
    sum.us += cause.us;
    sum.seen += cause.seen;
    for (; at > 0 && causes->kinds[at - 1].us < sum.us; at--) {
        causes->kinds[at] = causes->kinds[at - 1];
    }
    causes->kinds[at] = sum;
}

struct cs_causes cs_figures_of_service(const struct cs_campaign_service *service)
{
    struct cs_causes figures = {.downtime_us = service->downtime_us};
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        figures.judged_us[period] = cs_judged_for(service, period);
        figures.missed_periods[period] = service->target.periods_of[period].missed;
    }
    return figures;
}

struct cs_causes cs_causes_of_service(struct cs_arena *arena, const struct cs_design *design,
                                      const struct cs_campaign_result *result,
                                      const struct cs_campaign_service *service)
{
    struct cs_causes causes = cs_figures_of_service(service);
    causes.kinds = CS_NEW_ARRAY(arena, struct cs_cause_kind, service->n_causes + 1);
    for (const struct cs_campaign_cause *it = service->causes;
         it < service->causes + service->n_causes; it++) {
        const struct cs_hazard *hazard = nullptr;
        for (int h = 0; h < design->n_hazards && hazard == nullptr; h++) {
            hazard = strcmp(design->hazards[h].name, it->name) == 0 ? &design->hazards[h] : nullptr;
        }
        add_cause(arena, hazard,
                  (struct cs_cause_kind){.title = it->title,
                                         .us = (double)it->downtime_us,
                                         .seen = it->outages * result->years},
                  &causes);
    }
    return causes;
}

const struct cs_causes *cs_causes_of(struct cs_arena *arena, const struct cs_judged_limits *limits,
                                     const struct cs_design *design,
                                     const struct cs_campaign_result *result)
{
    struct cs_causes *all = CS_NEW_ARRAY(arena, struct cs_causes, limits->n_subjects + 1);
    for (size_t s = 0; s < limits->n_subjects; s++) {
        const struct cs_campaign_service *service = cs_campaign_most_down(result,
                                                                          limits->subjects[s].id);
        CS_ASSERT(service != nullptr);
        all[s] = cs_causes_of_service(arena, design, result, service);
    }
    return all;
}

/* The outage's downtime per year. Live video counts only for the cameras of `recording`. */
static double yearly(const struct cs_weak_search *table, const struct cs_weak_failure *failure,
                     const struct cs_weak_outage *outage, const struct cs_weak_service *recording)
{
    return outage->service->rank == CS_SERVICE_VIDEO && outage->service->target != nullptr &&
                   cs_spares_cameras(table, failure, recording)
               ? 0.0
               : outage->downtime_per_year * (double)cs_times_for(failure, outage->service);
}

/* The outages of one failure in a table. */
struct outages {
    double per_year, mean_us;
};

/* The approximate mean number of target misses per period, at `factor` times the failure rates. A
 * miss is an outage longer than the allowance that the shorter outages leave. Outage lengths are
 * assumed to be exponential. */
static double misses_per_period(const struct cs_uptime *target, const struct outages *list,
                                size_t count, double factor)
{
    const double periods = cs_periods_a_year(target->rule.period);
    const double allowance = (1.0 - (double)target->ppm / 1e6) * (double)CS_YEAR / periods;
    double left = allowance, misses = 0.0;
    for (const struct outages *it = list; it < list + count; it++) {
        const double ratio = allowance / it->mean_us;
        left -= factor * it->per_year / periods * it->mean_us *
                (1.0 - (1.0 + ratio) * cs_exp(-ratio));
    }
    for (const struct outages *it = list; it < list + count; it++) {
        misses += factor * it->per_year / periods * cs_exp(-fmax(left, 0.0) / it->mean_us);
    }
    return misses;
}

/* A rough `equivalent_us` of struct cs_campaign_periods: the yearly allowance, divided by the
 * factor on all rates with which the target is just met. */
static double equivalent_of(const struct cs_uptime *target, const struct outages *list,
                            size_t count)
{
    const double tolerated = -cs_log(1.0 - target->rule.tolerated_ppm / 1e6);
    double low = 1e-6, high = 1e6;
    while (high > 1.0001 * low) {
        const double middle = cs_sqrt(low * high);
        *(misses_per_period(target, list, count, middle) > tolerated ? &high : &low) = middle;
    }
    return (1.0 - (double)target->ppm / 1e6) * (double)CS_YEAR / high;
}

/* The causes for the subject's worst service. `sums`: downtime per year, by service of the
 * table. */
static struct cs_causes causes_in_table(struct cs_arena *arena, const struct cs_subject *subject,
                                        const struct cs_weak_search *table, const double *sums,
                                        const struct cs_weak_service *recording)
{
    size_t worst = table->n_services;
    for (size_t s = 0; s < table->n_services; s++) {
        if ((worst == table->n_services || sums[s] > sums[worst]) &&
            cs_is_one_of(table->services[s].id, subject->services, subject->n_services)) {
            worst = s;
        }
    }
    struct cs_causes causes = {
        .downtime_us = {sums[worst], sums[worst], sums[worst], true},
        .kinds = CS_NEW_ARRAY(arena, struct cs_cause_kind, table->count + 1)};
    struct outages *outages = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < table->count; i++) {
        const struct cs_weak_failure *failure = &table->failures[i];
        for (size_t k = 0; k < failure->n_outages; k++) {
            const struct cs_weak_outage *it = &failure->outages[k];
            const double us = it->service == &table->services[worst]
                                  ? yearly(table, failure, it, recording)
                                  : 0.0;
            if (us > 0.0) {
                add_cause(
                    arena, table->singles[i].failure->hazard,
                    (struct cs_cause_kind){.title = failure->title, .us = us, .seen = HUGE_VAL},
                    &causes);
            }
            const double often = failure->per_year * (double)cs_times_for(failure, it->service) *
                                 (it->share > 0.0 ? it->share : 1.0);
            if (subject->target != nullptr && us > 0.0 && often > 0.0) {
                CS_APPEND(arena, outages, count) = (struct outages){often, us / often};
            }
        }
    }
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        const bool has_period = period != CS_LONG_RUN && count > 0 &&
                                subject->target->uptimes[period].ppm > 0;
        const double judged = has_period && sums[worst] < (double)CS_YEAR
                                  ? equivalent_of(&subject->target->uptimes[period], outages, count)
                                  : sums[worst];
        causes.judged_us[period] = (struct cs_estimate){judged, judged, judged, true};
    }
    return causes;
}

const struct cs_causes *cs_causes_in_table(struct cs_arena *arena,
                                           const struct cs_judged_limits *limits,
                                           const struct cs_weak_search *table)
{
    const struct cs_weak_service *recording = cs_worst_recording(table);
    double *sums = CS_NEW_ARRAY(arena, double, table->n_services + 1);
    for (size_t s = 0; s < table->n_services; s++) {
        sums[s] = table->services[s].is_always_out ? (double)CS_YEAR : 0.0;
    }
    for (const struct cs_weak_failure *it = table->failures; it < table->failures + table->count;
         it++) {
        for (size_t k = 0; k < it->n_outages; k++) {
            sums[it->outages[k].service - table->services] += yearly(table, it, &it->outages[k],
                                                                     recording);
        }
    }
    struct cs_causes *all = CS_NEW_ARRAY(arena, struct cs_causes, limits->n_subjects + 1);
    for (size_t s = 0; s < limits->n_subjects; s++) {
        all[s] = causes_in_table(arena, &limits->subjects[s], table, sums, recording);
    }
    return all;
}

const struct cs_causes *cs_causes_copy(struct cs_arena *arena,
                                       const struct cs_judged_limits *limits,
                                       const struct cs_causes *causes)
{
    struct cs_causes *copy = CS_COPY_ARRAY(arena, causes, limits->n_subjects);
    for (struct cs_causes *it = copy; it < copy + limits->n_subjects; it++) {
        it->kinds = CS_COPY_ARRAY(arena, it->kinds, it->count);
        for (size_t k = 0; k < it->count; k++) {
            it->kinds[k].title = cs_arena_printf(arena, "%s", it->kinds[k].title);
        }
    }
    return copy;
}

struct cs_estimate *cs_downtimes_of(struct cs_arena *arena, const struct cs_judged_limits *limits,
                                    const struct cs_causes *causes)
{
    struct cs_estimate *downtimes = CS_NEW_ARRAY(arena, struct cs_estimate, limits->n_subjects + 1);
    for (size_t s = 0; s < limits->n_subjects; s++) {
        downtimes[s] = causes[s].downtime_us;
    }
    return downtimes;
}

/* Variance of the difference in downtime, from the kinds that cause more in `one`. A sum of n
 * exponential outages has a variance of 2/n times its square. An outage that both designs have is
 * assumed to vary by a tenth of its length, as when a server starts later. */
static double variance_of(const struct cs_causes *one, const struct cs_causes *other)
{
    double sum = 0.0;
    for (const struct cs_cause_kind *it = one->kinds; it < one->kinds + one->count; it++) {
        const double common = cs_cause_named(other, it->title).us;
        const double more = fmax(it->us - common, 0.0), seen = fmax(it->seen, 1.0);
        sum += 2.0 * more * more / seen + fmin(0.01 * common * common / seen, more * more);
    }
    return sum;
}

static bool is_negligible(const struct cs_causes *from, const struct cs_causes *to)
{
    return fabs(from->downtime_us.value - to->downtime_us.value) * (double)CS_CAMPAIGN_HARDLY <=
           from->downtime_us.value;
}

/* Share of the downtime above which an assessment shows a gain, however few outages it rests on. */
#define LARGE 0.1

/* Whether the difference is negligible, or within two standard deviations. */
static bool is_slight(const struct cs_causes *from, const struct cs_causes *to)
{
    const double deviations = 2.0;
    const double size = fabs(from->downtime_us.value - to->downtime_us.value);
    return is_negligible(from, to) ||
           (size < 20.0 * CS_SECOND && size < LARGE * from->downtime_us.value) ||
           size * size <= deviations * deviations * (variance_of(from, to) + variance_of(to, from));
}

bool cs_is_same_downtime(const struct cs_causes *from, const struct cs_causes *to)
{
    return from->downtime_us.value - to->downtime_us.value <= LARGE * from->downtime_us.value &&
           is_slight(from, to);
}

double cs_gain_of(const struct cs_causes *from, const struct cs_causes *to, bool has_same_failures)
{
    const struct cs_estimate more = cs_unpaired_difference(from->downtime_us, to->downtime_us);
    const bool is_real = cs_campaign_weigh(&more, from->downtime_us.value) == CS_MEANS_LESS ||
                         (has_same_failures && more.known && !is_slight(from, to));
    return is_real && more.value < 0.0 && !is_negligible(from, to) ? -more.value : 0.0;
}

bool cs_screening_fits(double screened_us, struct cs_estimate confirmed, cs_time slack)
{
    const double margin = fmax(0.2 * confirmed.value, (double)slack);
    return !confirmed.known ||
           (screened_us >= confirmed.low - margin && screened_us <= confirmed.high + margin);
}
