/* campaign/finish.c: from a tally to what is told. */
#include "campaign/campaign.h"
#include "campaign/controls.h"
#include "campaign/estimate.h"
#include "campaign/measure.h"
#include "campaign/pooling.h"
#include "campaign/subjects.h"
#include "campaign/verdicts.h"
#include "models/actions/hazards.h"
#include "models/actions/ranges.h"
#include "models/design/capacity.h"
#include "models/design/protection.h"
#include "sim/base/interval.h"
#include "sim/base/real.h"

#include <math.h>
#include <string.h>

constexpr int LENGTH_POINTS = 50;
constexpr int MILLION = 1000000;

struct finish {
    struct cs_arena *arena;
    const struct cs_campaign *campaign;
    const struct cs_tally *tally;
    struct cs_campaign_result *campaign_result;
    double years_each;         /* of a replication */
    struct cs_amount *amounts; /* room for one service at a time, by cause; so is the next */
    double *left;
    struct cs_period_counts *periods; /* room for one service at a time */
};

static const char *cause_name(const struct finish *f, int cause)
{
    const struct cs_design *design = f->campaign->scenario->design;
    int hazards = f->campaign->measures->n_causes - CS_CAUSE_OTHERS;
    if (cause < hazards) {
        return design->hazards[cause].name;
    }
    return cause - hazards == CS_CAUSE_TIMELINE ? "actions of the scenario"
                                                : "so from the beginning";
}

const char *cs_cause_title(struct cs_arena *arena, const struct cs_campaign *campaign, int place,
                           int cause)
{
    const struct cs_server_pool *pool = cs_measures_pool(campaign->measures, place);
    int hazards = campaign->measures->n_causes - CS_CAUSE_OTHERS;
    if (cause >= hazards) {
        return cause - hazards == CS_CAUSE_TIMELINE ? "actions of the scenario"
                                                    : "unavailable from the start";
    }
    const struct cs_hazard *hazard = &campaign->scenario->design->hazards[cause];
    return pool != nullptr && pool->is_own[cause]
               ? cs_arena_printf(arena, "%s (the server itself)", cs_hazard_kind_title(hazard))
               : cs_hazard_title(arena, hazard);
}

static bool is_planned(const struct finish *f, int cause)
{
    const struct cs_design *design = f->campaign->scenario->design;
    int kind = cause < design->n_hazards ? design->hazards[cause].kind : CS_NONE;
    return kind == CS_HZ_UPDATES || kind == CS_HZ_COMPUTER_UPDATES;
}

/* The downtime of a year, in microseconds, rounded down; what was rounded off goes to *left. */
static int64_t in_a_year(const struct finish *f, cs_wide downtime, double *left)
{
    double exact = cs_time_value(downtime) / f->campaign_result->years;
    int64_t whole = (int64_t)exact;
    *left = exact - (double)whole;
    return whole;
}

/* Sorts by downtime, then outages, then the design's order: insertion, as there are few. */
static void sort_causes(struct cs_campaign_cause *causes, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        struct cs_campaign_cause one = causes[i];
        size_t at = i;
        while (at > 0 && (causes[at - 1].downtime_us < one.downtime_us ||
                          (causes[at - 1].downtime_us == one.downtime_us &&
                           causes[at - 1].outages < one.outages))) {
            causes[at] = causes[at - 1];
            at--;
        }
        causes[at] = one;
    }
}

/* The causes with their corrections. A cause can come out below 0, where its failures happened
 * during other outages: it then gets nothing, and the others share the total in proportion. */
static const struct cs_amount *corrected_causes(const struct finish *f, int place,
                                                const struct cs_tally_service *from, cs_wide *total)
{
    int n = f->tally->n_causes;
    struct cs_amount *causes = memcpy(f->amounts, from->causes, (size_t)n * sizeof *causes);
    cs_wide sum = 0;
    *total = from->all.downtime;
    if (!cs_campaign_corrects(f->campaign, f->tally, place)) {
        return causes;
    }
    *total += from->correction.downtime;
    for (int c = 0; c < n; c++) {
        causes[c].outages += from->corrections[c].outages;
        causes[c].downtime += from->corrections[c].downtime;
        causes[c].downtime = causes[c].downtime > 0 ? causes[c].downtime : 0;
        causes[c].outages = causes[c].outages > 0 ? causes[c].outages : causes[c].downtime > 0;
        sum += causes[c].downtime;
    }
    for (int c = 0; c < n && sum != *total; c++) {
        causes[c].downtime = (cs_wide)((double)causes[c].downtime * ((double)*total / (double)sum));
    }
    return causes;
}

/* The parts are rounded so that they add up to the whole, which is rounded too: who lost most by
 * rounding down gets a microsecond back first. */
static void add_budget(const struct finish *f, int place, const struct cs_tally_service *from,
                       struct cs_campaign_service *service)
{
    int n = f->tally->n_causes;
    const struct cs_server_pool *pool = cs_measures_pool(f->campaign->measures, place);
    double *left = f->left;
    double ignored = 0.0;
    cs_wide total = 0;
    const struct cs_amount *causes = corrected_causes(f, place, from, &total);
    size_t count = 0;
    for (int c = 0; c < n; c++) {
        count += causes[c].outages != 0;
    }
    service->causes = CS_NEW_ARRAY(f->arena, struct cs_campaign_cause, count + 1);
    service->budget_us = in_a_year(f, total, &ignored);
    int64_t missing = service->budget_us;
    for (int c = 0; c < n; c++) {
        if (causes[c].outages == 0) {
            continue;
        }
        struct cs_campaign_cause *cause = &service->causes[service->n_causes];
        cause->name = cause_name(f, c);
        cause->title = cs_cause_title(f->arena, f->campaign, place, c);
        cause->planned = is_planned(f, c);
        cause->strikes_some = pool != nullptr && pool->strikes_some[c];
        cause->outages = cs_weight_value(causes[c].outages) / f->campaign_result->years;
        cause->downtime_us = in_a_year(f, causes[c].downtime, &left[service->n_causes]);
        missing -= cause->downtime_us;
        service->n_causes++;
    }
    for (; missing > 0 && service->n_causes > 0; missing--) {
        size_t most = 0;
        for (size_t i = 1; i < service->n_causes; i++) {
            most = left[i] > left[most] ? i : most;
        }
        service->causes[most].downtime_us++;
        left[most] = -1.0;
    }
    sort_causes(service->causes, service->n_causes);
    for (size_t i = 0; i < service->n_causes; i++) {
        const struct cs_campaign_cause *cause = &service->causes[i];
        service->planned_us += cause->planned ? cause->downtime_us : 0;
        service->planned_outages += cause->planned ? cause->outages : 0.0;
    }
}

/* How many outages without weights would tell as well which part of all lasts no longer than
 * `length`, about `share` of them. Long ones may stand for more than short ones. */
static uint64_t count_alike(const struct cs_tally_service *from, int64_t length, double share)
{
    const struct cs_histogram *squares = &from->lengths2;
    double outages = cs_weight_value(from->all.outages);
    cs_uwide shorter = 0;
    if (squares->all == 0) {
        return from->seen;
    }
    for (unsigned b = 0; b <= cs_stats_bucket((uint64_t)length); b++) {
        shorter += squares->buckets[b];
    }
    double all = cs_weight_value((cs_wide)squares->all);
    double longer = cs_weight_value((cs_wide)(squares->all - shorter));
    double spread = ((1.0 - share) * (1.0 - share) * (all - longer) + share * share * longer) /
                    (share * (1.0 - share));
    spread = spread > all ? spread : all; /* few that are longer say little of themselves */
    return (uint64_t)(outages * outages / spread);
}

/* Whatever the distribution is, a quantile lies between the values of two ranks. */
static void add_quantile(const struct finish *f, const struct cs_tally_service *from, int q,
                         struct cs_campaign_service *service)
{
    const struct cs_histogram *lengths = &from->lengths;
    int64_t value = 0, ignored = 0, low = 0, high = INT64_MAX;
    uint64_t ranks[2] = {0, 0};
    if (!cs_histogram_quantile(lengths, cs_campaign_ppm[q], &ignored, &value)) {
        return;
    }
    uint64_t count = count_alike(from, value, cs_campaign_ppm[q] / (double)MILLION);
    cs_interval_ranks(f->campaign->options.level_ppm, count, cs_campaign_ppm[q], &ranks[0],
                      &ranks[1]);
    if (ranks[0] > 0 && !cs_histogram_rank(lengths, ranks[0], count, &low, &ignored)) {
        low = 0;
    }
    if (ranks[1] <= count && !cs_histogram_rank(lengths, ranks[1], count, &ignored, &high)) {
        high = INT64_MAX;
    }
    service->quantiles[q].us = value;
    service->quantiles[q].low_us = low;
    service->quantiles[q].high_us = high;
}

static void add_lengths(const struct finish *f, const struct cs_tally_service *from,
                        struct cs_campaign_service *service)
{
    service->lengths = CS_NEW_ARRAY(f->arena, struct cs_campaign_point, LENGTH_POINTS);
    for (int i = 1; i <= LENGTH_POINTS; i++) {
        int64_t low = 0, high = 0;
        uint32_t ppm = (uint32_t)(MILLION / LENGTH_POINTS * i);
        if (cs_histogram_quantile(&from->lengths, ppm, &low, &high)) {
            service->lengths[service->n_lengths++] = (struct cs_campaign_point){
                .us = high, .share = (double)ppm / MILLION};
        }
    }
    for (int q = 0; q < CS_CAMPAIGN_QUANTILES; q++) {
        add_quantile(f, from, q, service);
    }
}

/* What must be able to happen for a long outage is a long repair. An outage of which one knows
 * nothing else is taken to last as long as the one that a moment of the slowest repair belongs to:
 * of exponential ones, twice their mean. */
double cs_campaign_unmet(const struct cs_campaign *campaign)
{
    const struct cs_design *design = campaign->scenario->design;
    double longest = (double)CS_HOUR;
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        double repair = hazard->never || hazard->n_repairs == 0
                            ? 0.0
                            : 2.0 * (double)cs_dist_mean(&hazard->repair.dist);
        longest = repair > longest ? repair : longest;
    }
    return longest;
}

/* Many outages, and not a few that last as long as all others: the replications tell how much they
 * vary. Few: each is an event of its own. */
constexpr int MANY_EQUAL = 30;
constexpr int MANY_WEIGHTED = 100;
constexpr int FEW_REPLICATIONS = 10;

struct cs_meetings cs_campaign_meetings(const struct cs_campaign *campaign)
{
    const struct cs_design *design = campaign->scenario->design;
    struct cs_meetings meetings = {0.0, 0.0};
    double shares = 0.0, rates = 0.0; /* of those before */
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        if (!hazard->never && hazard->n_repairs > 0) {
            double every = (double)cs_dist_mean(&hazard->every.dist) + 1.0;
            double rate = (double)CS_YEAR / every;
            double share = (double)cs_dist_mean(&hazard->repair.dist) / every;
            meetings.time += share * shares * (double)CS_YEAR;
            meetings.often += rate * shares + share * rates;
            shares += share;
            rates += rate;
        }
    }
    return meetings;
}

bool cs_campaign_hides(const struct cs_campaign *campaign, const struct cs_tally *tally,
                       int service, double years)
{
    const double matters = 0.1;
    struct cs_meetings meetings = cs_campaign_meetings(campaign);
    double each = (double)campaign->options.replication / (double)CS_YEAR;
    struct cs_tally_service room;
    double found = cs_time_value(cs_tally_totals(tally, service, &room)->all.downtime) /
                   ((double)tally->replications * each);
    return meetings.often * years < (double)MANY_EQUAL && meetings.time > matters * found;
}

double cs_campaign_unmet_year(const struct cs_campaign *campaign, double years)
{
    const struct cs_design *design = campaign->scenario->design;
    double alone = 0.0; /* microseconds a year */
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        if (!hazard->never && hazard->n_repairs > 0) {
            double every = (double)cs_dist_mean(&hazard->every.dist) + 1.0;
            double share = (double)cs_dist_mean(&hazard->repair.dist) / every;
            alone += share * (double)CS_YEAR * cs_exp(-years * (double)CS_YEAR / every);
        }
    }
    double meet = cs_campaign_is_weighted(campaign) ? 0.0 : cs_campaign_meetings(campaign).time;
    double time = alone + meet;
    double allowed = cs_estimate_sum(0.0, 0.0, cs_campaign_unmet(campaign), years,
                                     campaign->options.level_ppm)
                         .high;
    return time < allowed ? time : allowed;
}

/* How many outages of one length vary as much. */
static double count_equal(const struct cs_tally_service *service)
{
    double downtime = cs_time_value(service->all.downtime);
    return service->seen == 0 ? 0.0 : downtime * downtime / cs_exact_value(&service->downtimes2);
}

/* The most that one outage more may bring. Few outages are not likely to have the longest among
 * them. With weights every kind is met often, and stands for little. */
static double one_more(const struct cs_campaign *campaign, const struct cs_tally_service *service)
{
    constexpr int FEW = 20;
    double unmet = cs_campaign_unmet(campaign);
    if (service->seen > FEW) {
        unmet *= FEW / (double)service->seen;
    }
    bool met = service->largest > unmet || (cs_campaign_is_weighted(campaign) && service->seen > 0);
    return met ? service->largest : unmet;
}

/* Whether any failure may ever strike. */
static bool has_failures(const struct cs_campaign *campaign)
{
    const struct cs_design *design = campaign->scenario->design;
    bool any = false;
    for (int h = 0; h < design->n_hazards; h++) {
        any = any || !design->hazards[h].never;
    }
    return any;
}

/* Short outages may be many, and tell nothing of the long ones that come when two things are broken
 * at once: so much more these may cost in a year, when so many years need not have met them. */
static double unmet_meetings(const struct cs_campaign *campaign, double years)
{
    struct cs_meetings meetings = cs_campaign_meetings(campaign);
    return meetings.often * years < (double)MANY_EQUAL ? meetings.time : 0.0;
}

bool cs_campaign_corrects(const struct cs_campaign *campaign, const struct cs_tally *tally,
                          int service)
{
    if (campaign->costs == nullptr || !tally->is_corrected) {
        return false;
    }
    int count = 0;
    const int *members = cs_measures_members(campaign->measures, &service, &count);
    bool covers = false;
    cs_wide downtime = 0;
    for (int i = 0; i < count; i++) {
        const struct cs_tally_service *from = &tally->services[members[i]];
        covers = covers || campaign->costs->covers[members[i]] || from->correction.downtime != 0;
        downtime += from->all.downtime + from->correction.downtime;
    }
    return covers && downtime > 0;
}

/* Student's interval for the corrected replications, widened by what they need not have shown. */
static struct cs_estimate estimate_corrected(const struct cs_campaign *campaign, uint64_t n,
                                             double sum, const struct cs_exact *squares,
                                             double unseen)
{
    double each = (double)campaign->options.replication / (double)CS_YEAR;
    struct cs_estimate e = cs_estimate_mean(n, sum, cs_exact_value(squares), each,
                                            campaign->options.level_ppm);
    double half = cs_sqrt((e.high - e.value) * (e.high - e.value) + unseen * unseen);
    e.value = e.value > 0.0 ? e.value : 0.0;
    e.low = e.known && e.value > half ? e.value - half : 0.0;
    e.high = e.known ? e.value + half : e.value;
    return e;
}

/* Fills downtime, outages and availability. */
static void estimate(const struct cs_campaign *campaign, const struct cs_tally *tally, int place,
                     const struct cs_tally_service *from, struct cs_campaign_service *service)
{
    uint32_t level = campaign->options.level_ppm;
    uint64_t n = tally->replications;
    double each = (double)campaign->options.replication / (double)CS_YEAR;
    double years = (double)n * each;
    double outages = cs_weight_value(from->all.outages);
    double downtime = cs_time_value(from->all.downtime);
    int many = cs_campaign_is_weighted(campaign) ? MANY_WEIGHTED : MANY_EQUAL;
    if (cs_campaign_corrects(campaign, tally, place)) {
        struct cs_unseen unseen = cs_controls_unseen(campaign, place, years);
        service->downtime_us = estimate_corrected(
            campaign, n, cs_time_value(from->all.downtime + from->correction.downtime),
            &from->corrected_downtime2, unseen.downtime);
        service->outages = estimate_corrected(
            campaign, n, cs_weight_value(from->all.outages + from->correction.outages),
            &from->corrected_outages2, unseen.outages);
    } else if (count_equal(from) >= (double)many && n >= FEW_REPLICATIONS) {
        service->downtime_us = cs_estimate_mean(n, downtime, cs_exact_value(&from->downtime_each2),
                                                each, level);
        service->outages = cs_estimate_mean(n, outages, cs_exact_value(&from->outages_each2), each,
                                            level);
        if (!cs_campaign_is_weighted(campaign)) {
            double above = service->downtime_us.high - service->downtime_us.value;
            double unmet = unmet_meetings(campaign, years);
            service->downtime_us.high = service->downtime_us.value +
                                        cs_sqrt(above * above + unmet * unmet);
        }
    } else {
        double most = one_more(campaign, from);
        service->downtime_us = cs_estimate_sum(downtime, cs_exact_value(&from->downtimes2), most,
                                               years, level);
        service->outages = cs_estimate_sum(outages, cs_exact_value(&from->weights2), 1.0, years,
                                           level);
        /* years in which nothing could fail bound nothing */
        service->downtime_us.known = service->outages.known = n >= 2 && (from->seen > 0 ||
                                                                         has_failures(campaign));
    }
    double year = (double)CS_YEAR;
    service->availability = (struct cs_estimate){
        .value = 1.0 - service->downtime_us.value / year,
        .low = 1.0 - service->downtime_us.high / year,
        .high = 1.0 - service->downtime_us.low / year,
        .known = service->downtime_us.known,
    };
}

struct cs_estimate cs_campaign_downtime(const struct cs_campaign *campaign,
                                        const struct cs_tally *tally, int service)
{
    struct cs_campaign_service s = {0};
    struct cs_tally_service room;
    estimate(campaign, tally, service, cs_tally_totals(tally, service, &room), &s);
    return s.downtime_us;
}

int cs_campaign_find(const struct cs_campaign *campaign, const char *name)
{
    return cs_measures_find(campaign->measures, name);
}

int cs_campaign_headline(const struct cs_campaign *campaign)
{
    const struct cs_measures *m = campaign->measures;
    const struct cs_design *design = campaign->scenario->design;
    const char *about = campaign->options.about;
    int asked = about == nullptr ? CS_NONE : cs_campaign_find(campaign, about);
    if (asked != CS_NONE) {
        return asked;
    }
    int strictest = CS_NONE;
    int64_t share = 0;
    for (int s = 0; s < m->n_services; s++) {
        if (m->targets[s] != nullptr && cs_highest_uptime(m->targets[s]) > share) {
            share = cs_highest_uptime(m->targets[s]);
            strictest = s;
        }
    }
    int role = 0;
    while (m->n_clients == 0 && role + 1 < m->n_roles && design->groups[m->groups[role]].is_core) {
        role++;
    }
    return strictest != CS_NONE ? strictest : role; /* clients come first */
}

static bool is_singled_out(const struct cs_campaign *campaign, int service)
{
    const struct cs_service_target *target = campaign->measures->targets[service];
    return target != nullptr && target->is_singled_out;
}

/* Whether the user has asked for one of several servers. */
static bool is_about_a_server(const struct cs_campaign *campaign)
{
    const char *about = campaign->options.about;
    return about != nullptr && strchr(about, ',') != nullptr;
}

int cs_campaign_subject(const struct cs_campaign *campaign)
{
    const struct cs_measures *m = campaign->measures;
    int headline = cs_campaign_headline(campaign);
    int class = m->pools.class_of[headline];
    if (class == CS_NONE) {
        return headline;
    }
    const struct cs_server_pool *whole = &m->pools.list[m->pools.list[class].whole];
    bool is_whole = !is_about_a_server(campaign);
    for (int i = 0; is_whole && i < whole->n_members; i++) {
        is_whole = cs_is_same_target(m->targets[whole->members[i]], m->targets[headline]);
    }
    return m->n_services + (is_whole ? whole->whole : class);
}

int cs_campaign_whole(const struct cs_campaign *campaign)
{
    const struct cs_measures *m = campaign->measures;
    int headline = cs_campaign_headline(campaign);
    int class = m->pools.class_of[headline];
    return class == CS_NONE || is_about_a_server(campaign) ||
                   (m->pools.list[class].n_members == 1 && is_singled_out(campaign, headline))
               ? headline
               : m->n_services + m->pools.list[class].whole;
}

struct cs_campaign_result_missed cs_campaign_missed(const struct cs_campaign *campaign,
                                                    const struct cs_tally *tally, int service,
                                                    uint32_t ppm)
{
    struct cs_estimate downtime = cs_campaign_downtime(campaign, tally, service);
    double each = (double)campaign->options.replication / (double)CS_YEAR;
    return cs_estimate_missed(&downtime, cs_tally_seen(tally, service),
                              (double)tally->replications * each, ppm);
}

static void describe_pool(const struct finish *f, const struct cs_server_pool *pool,
                          struct cs_campaign_service *service)
{
    struct cs_campaign_service *pools =
        &f->campaign_result->services[f->campaign_result->n_services];
    service->subject = service->id = pool->id;
    service->name = pool->name;
    service->machine = pool->machine;
    service->members = pool->members;
    service->is_singled_out = pool->n_members == 1 && is_singled_out(f->campaign, pool->members[0]);
    service->n_members = (size_t)pool->n_members;
    service->n_classes = (size_t)pool->n_classes;
    service->whole = &pools[pool->whole];
    for (int i = 0; pool->n_classes == 0 && i < pool->n_members; i++) {
        f->campaign_result->services[pool->members[i]].alike = service;
    }
}

/* Makes the service's limit for that period the one that decides. */
static void choose_uptime(struct cs_campaign_target *target, enum cs_period_kind period)
{
    const struct cs_uptime *it = &target->uptimes[period];
    target->availability = (double)it->ppm / 1e6;
    target->rule = it->rule;
    target->periods = target->periods_of[period];
    target->accepted[CS_CAMPAIGN_AVAILABILITY] = it->accepted;
}

static void estimate_periods(const struct finish *f, int place, struct cs_campaign_service *service)
{
    const enum cs_period_kind period = service->target.rule.period;
    if (!f->tally->knows_periods) {
        f->campaign_result->lacks_periods = true;
        return;
    }
    int count = 0;
    const int *members = cs_measures_members(f->campaign->measures, &place, &count);
    cs_periods_clear(f->periods);
    for (int i = 0; i < count; i++) {
        cs_periods_merge(f->periods, f->tally->periods[cs_period_slot(members[i], period)]);
    }
    cs_periods_estimate(f->arena, f->periods, count, f->campaign_result->level_ppm, service);
    service->target.periods_of[period] = service->target.periods;
}

/* Of several availabilities, the one with the gravest verdict decides, and then the tightest. A
 * miss that is accepted counts least, because it fails nothing. */
static void add_uptimes(const struct finish *f, int place, struct cs_campaign_service *service)
{
    enum cs_period_kind deciding = CS_LONG_RUN;
    double gravest = -1.0;
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        if (service->target.uptimes[period].ppm == 0) {
            continue;
        }
        choose_uptime(&service->target, period);
        estimate_periods(f, place, service);
        const struct cs_estimate judged = cs_judged_downtime(service);
        const double allowed = cs_allowed_downtime(service);
        const double gravity = cs_result_gravity(cs_result_of_downtime(judged, allowed),
                                                 service->target.uptimes[period].accepted) +
                               judged.value / (judged.value + allowed);
        deciding = gravity > gravest ? period : deciding;
        gravest = fmax(gravity, gravest);
    }
    choose_uptime(&service->target, deciding);
}

static void add_service(const struct finish *f, int place)
{
    const struct cs_measures *m = f->campaign->measures;
    const struct cs_server_pool *pool = cs_measures_pool(m, place);
    const struct cs_tally_service *from = cs_tally_counts(f->arena, f->tally, place);
    struct cs_campaign_service *service = &f->campaign_result->services[place];
    int s = pool == nullptr ? place : pool->members[0];
    service->subject = m->subjects[s];
    service->kind = s < m->n_clients                ? cs_is_part(m->subjects[s], CS_PT_DATABASE)
                                                          ? CS_CAMPAIGN_DATABASE
                                                          : CS_CAMPAIGN_CLIENT
                    : s < m->n_clients + m->n_roles ? CS_CAMPAIGN_ROLE
                                                    : CS_CAMPAIGN_NODE;
    service->seen = from->seen;
    service->longest_us = from->longest;
    service->longest_in = from->longest_in;
    estimate(f->campaign, f->tally, place, from, service);
    add_budget(f, place, from, service);
    add_lengths(f, from, service);
    if (pool != nullptr) {
        describe_pool(f, pool, service);
    } else if (f->campaign->scenario->design->xprotect.counts_cameras) {
        const struct cs_component *it = cs_recorder_of_service(f->campaign->scenario->design,
                                                               service->subject);
        service->cameras = it == nullptr ? 0 : it->recorder.cameras;
        service->area = it == nullptr ? nullptr : it->recorder.area;
    }
    cs_target_find(f->campaign, f->tally, service->n_classes > 0 ? nullptr : m->targets[s], from,
                   f->campaign_result->years, service);
    add_uptimes(f, place, service);
}

static void add_subjects(const struct finish *f)
{
    const struct cs_campaign *campaign = f->campaign;
    struct cs_campaign_result *result = f->campaign_result;
    struct cs_subject_list subjects = cs_subjects_measured(f->arena, campaign->scenario->design,
                                                           campaign->measures);
    result->subjects = CS_NEW_ARRAY(f->arena, const char *, subjects.count + 1);
    for (; result->n_subjects < subjects.count; result->n_subjects++) {
        result->subjects[result->n_subjects] = subjects.list[result->n_subjects].id;
    }
    result->untested = subjects.untested;
    result->n_untested = subjects.n_untested;
    result->about = result->services[cs_campaign_subject(campaign)].subject;
    result->compared = result->services[cs_campaign_whole(campaign)].subject;
    result->is_asked = campaign->options.about != nullptr;
}

/* What was never met has a bound: once, for as long as an outage may last that was not met. */
static struct cs_estimate estimate_rate(const struct finish *f, enum cs_rate_form form,
                                        const struct cs_stats *stats, double of)
{
    uint32_t level = f->campaign_result->level_ppm;
    if (stats->sum != 0) {
        return cs_estimate_mean(stats->count, (double)stats->sum, (double)stats->squares,
                                f->years_each * of, level);
    }
    double most = form == CS_RATE_COUNT ? 1.0 : cs_campaign_unmet(f->campaign);
    struct cs_estimate none = cs_estimate_sum(0.0, 0.0, most, f->campaign_result->years * of,
                                              level);
    none.known = stats->count >= 2 && has_failures(f->campaign);
    return none;
}

static void add_rates(const struct finish *f)
{
    const char *loss_title = f->campaign->scenario->design->sql.n_groups > 0
                                 ? "Data loss by restores and forced failovers"
                             : cs_pair_has_sql(f->campaign->scenario->design)
                                 ? "Data loss by restores and split brain"
                                 : "Data loss since the last backup";
    const struct {
        enum cs_counted counted;
        const char *name, *title, *unit;
        enum cs_rate_form form;
        double of;       /* what one of it is divided by */
        bool of_cluster; /* where it does nothing, there is nothing to tell */
    } rates[] = {
        {CS_COUNTED_STRIKES, "Failures", "Failures", "a year", CS_RATE_COUNT, 1.0, false},
        {CS_COUNTED_FAILOVERS, "Failovers", "Failovers", "a year", CS_RATE_COUNT, 1.0, true},
        {CS_COUNTED_REFUSED, "Roles given up at FailoverThreshold",
         "Roles left Failed (FailoverThreshold reached)", "a year", CS_RATE_COUNT, 1.0, true},
        {CS_COUNTED_ALONE, "Time with fewer than two nodes", "Fewer than two nodes up",
         "of the time", CS_RATE_SHARE, (double)CS_YEAR, true},
        {CS_COUNTED_LOST, "Work lost since the last backup", loss_title, "a year", CS_RATE_TIME,
         1.0, false},
    };
    f->campaign_result->rates = CS_NEW_ARRAY(f->arena, struct cs_campaign_rate, CS_LEN(rates));
    for (size_t i = 0; i < CS_LEN(rates); i++) {
        const struct cs_stats *stats = &f->tally->rates[rates[i].counted];
        if (rates[i].of_cluster && f->campaign->measures->n_roles == 0) {
            continue;
        }
        f->campaign_result->rates[f->campaign_result->n_rates++] = (struct cs_campaign_rate){
            .name = rates[i].name,
            .title = rates[i].title,
            .unit = rates[i].unit,
            .form = rates[i].form,
            .value = estimate_rate(f, rates[i].form, stats, rates[i].of),
        };
    }
}

static const char *dist_text(struct cs_arena *arena, const struct cs_dist *dist)
{
    struct cs_text text = {0};
    cs_text_dist(&text, dist);
    return cs_text_keep(arena, &text);
}

static void add_processes(const struct finish *f)
{
    const struct cs_design *design = f->campaign->scenario->design;
    f->campaign_result->reaction = design->no_reaction
                                       ? "never"
                                       : dist_text(f->arena, &design->reaction.dist);
    f->campaign_result->reaction_provenance = cs_provenance_name(design->reaction.provenance);
    f->campaign_result->takeover_failure = (double)design->takeover_failure_ppm / 1e6;
    f->campaign_result->reaction_source = design->reaction.source;
    f->campaign_result->processes = CS_NEW_ARRAY(f->arena, struct cs_campaign_process,
                                                 (size_t)design->n_hazards + 1);
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        /* What is assumed unless a design says it has one source, which is about how often. */
        const char *source = hazard->repair.source;
        bool is_own = source != hazard->every.source &&
                      (hazard->kind == CS_NONE || source != cs_hazard_kinds[hazard->kind].source);
        const struct cs_between range = cs_hazard_between(hazard, false);
        const int kind = cs_hazard_kind(hazard);
        f->campaign_result
            ->processes[f->campaign_result->n_processes++] = (struct cs_campaign_process){
            .evidence = range.basis == CS_RANGE_DEFAULT ? cs_hazard_range_of(hazard->kind).evidence
                                                        : nullptr,
            .shortest_us = (double)range.from,
            .longest_us = (double)range.to,
            .name = hazard->name,
            .title = cs_hazard_title(f->arena, hazard),
            .kind_title = cs_hazard_kind_title(hazard),
            .general_title = cs_hazard_general_title(f->arena, design, hazard),
            .family = kind == CS_NONE ? hazard->name
                                      : cs_hazard_kinds[cs_hazard_kinds[kind].general].title,
            .target = hazard->target,
            .what = hazard->n_strikes > 0 ? cs_verbs[hazard->steps[0].verb].name : "",
            .every = hazard->never ? "never" : dist_text(f->arena, &hazard->every.dist),
            .repair = hazard->n_repairs == 0 ? nullptr : dist_text(f->arena, &hazard->repair.dist),
            .provenance = cs_provenance_name(hazard->every.provenance),
            .source = hazard->every.source,
            .repair_provenance = hazard->n_repairs == 0
                                     ? nullptr
                                     : cs_provenance_name(hazard->repair.provenance),
            .repair_source = hazard->n_repairs == 0 || !is_own ? nullptr : source,
            .strikes = (double)f->tally->strikes[h] /
                       ((double)f->tally->replications * f->years_each),
            .planned = is_planned(f, h),
        };
    }
}

void cs_campaign_note(struct cs_arena *arena, struct cs_campaign_result *result, const char *note)
{
    const char **notes = CS_NEW_ARRAY(arena, const char *, result->n_notes + 1);
    for (size_t i = 0; i < result->n_notes; i++) {
        notes[i] = result->notes[i];
    }
    notes[result->n_notes++] = note;
    result->notes = notes;
}

/* What nobody backs up is lost with the first damage, and what is lost does not fail again. */
static void note_backups(const struct finish *f)
{
    const struct cs_design *design = f->campaign->scenario->design;
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        int database = hazard->n_strikes > 0 ? hazard->steps[0].database : CS_NONE;
        if (database == CS_NONE || hazard->steps[0].verb != CS_V_DAMAGE_DATABASE ||
            design->sql.databases[database].props[CS_P_BACKUP_INTERVAL].value > 0) {
            continue;
        }
        cs_campaign_note(
            f->arena, f->campaign_result,
            cs_arena_printf(f->arena,
                            hazard->never ? "%s has no backups (BackupInterval), so its corruption "
                                            "is not simulated: nothing would restore it. Its rate "
                                            "counts for a data loss target."
                                          : "%s has no backups (BackupInterval): after corruption, "
                                            "it is lost for the rest of a replication.",
                            design->sql.databases[database].name));
    }
}

static void note_standbys(const struct finish *f)
{
    const struct cs_design *design = f->campaign->scenario->design;
    bool assumes = false;
    for (int i = 0; !assumes && i < design->n_targets; i++) {
        const struct cs_component *it = cs_recorder_of_service(design, design->targets[i].subject);
        assumes = it != nullptr && cs_has_unsized_standby(design, (int)(it - design->components));
    }
    const char *open = nullptr;
    for (int i = 0; open == nullptr && i < design->n_targets; i++) {
        open = design->targets[i].open_size;
    }
    if (open != nullptr || assumes) {
        cs_campaign_note(
            f->arena, f->campaign_result,
            open != nullptr
                ? cs_arena_printf(f->arena, "Some targets cannot be met for certain, because %s.",
                                  open)
                : "Where no size is given, the standby is assumed to be large enough.");
    }
}

static void add_worst(const struct finish *f)
{
    struct cs_campaign_result *result = f->campaign_result;
    result->worst = CS_NEW_ARRAY(f->arena, struct cs_campaign_worst, CS_WORST);
    for (int i = 0; i < f->tally->n_worst; i++) {
        const struct cs_worst *worst = &f->tally->worst[i];
        result->worst[result->n_worst++] = (struct cs_campaign_worst){
            .subject = result->services[worst->service].subject,
            .replication = worst->replication,
            .at = worst->at,
            .length_us = worst->length,
        };
    }
}

struct cs_campaign_result *cs_campaign_size(struct cs_arena *arena,
                                            const struct cs_campaign *campaign,
                                            const struct cs_tally *tally, bool partial)
{
    static const char *const methods[CS_METHODS] = {"plain replication", "splitting", "splitting",
                                                    "control variates"};
    const struct cs_scenario *scenario = campaign->scenario;
    struct cs_campaign_result *result = CS_NEW(arena, struct cs_campaign_result);
    CS_ASSERT(tally->replications > 0);
    struct finish f = {arena,
                       campaign,
                       tally,
                       result,
                       (double)campaign->options.replication / (double)CS_YEAR,
                       CS_NEW_ARRAY(arena, struct cs_amount, (size_t)tally->n_causes + 1),
                       CS_NEW_ARRAY(arena, double, (size_t)tally->n_causes + 1),
                       tally->periods == nullptr ? nullptr
                                                 : CS_NEW(arena, struct cs_period_counts)};
    *result = (struct cs_campaign_result){
        .title = scenario->title,
        .file = scenario->file,
        .design = scenario->design->title,
        .seed = campaign->options.seed,
        .replications = tally->replications,
        .replication_us = campaign->options.replication,
        .warm_up_us = campaign->options.warm_up,
        .years = (double)tally->replications * f.years_each,
        .events = tally->events + (campaign->costs == nullptr ? 0 : campaign->costs->events),
        .level_ppm = campaign->options.level_ppm,
        .method = methods[campaign->options.method],
        .is_weighted = cs_campaign_is_weighted(campaign),
        .headline = (size_t)cs_campaign_headline(campaign),
        .partial = partial,
        .n_services = (size_t)tally->n_services,
        .n_pools = (size_t)tally->n_pools,
    };
    result->services = CS_NEW_ARRAY(arena, struct cs_campaign_service,
                                    result->n_services + result->n_pools + 1);
    for (int s = 0; s < tally->n_services + tally->n_pools; s++) {
        add_service(&f, s);
    }
    add_subjects(&f);
    add_rates(&f);
    add_processes(&f);
    add_worst(&f);
    note_backups(&f);
    note_standbys(&f);
    return result;
}
