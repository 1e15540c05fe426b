/* Judges limits by a campaign, by the single failures of weak-points, and by the age of backups. */
#include "study/evaluation/verdicts.h"

#include <string.h>

#include "campaign/data_loss.h"
#include "campaign/measure.h"
#include "campaign/verdicts.h"
#include "language/english/findings.h"
#include "language/english/infrastructure.h"
#include "language/english/weak_points.h"
#include "language/outcome/story.h"
#include "models/design/capacity.h"
#include "models/design/protection.h"
#include "models/design/workstations.h"
#include "models/sql/data_places.h"
#include "study/evaluation/failures/screen.h"
#include "study/evaluation/failures/table.h"
#include "study/evaluation/failures/takeovers.h"
#include "study/evaluation/failures/unstored.h"
#include "study/faults/losses.h"
#include "study/margin.h"
#include "vocabulary/capacity.h"

/* Assumptions for cs_judged.excess: a failure without a rate is rarer than nearly all that have
 * one, and a persistent outage is as long as a typical repair. */
#define UNRATED_PER_YEAR 0.002
#define LASTING          (12 * CS_HOUR)
#define ALL_DATA         (2 * CS_YEAR) /* more than the longest BackupInterval */

struct cs_judged cs_judged_new(struct cs_arena *arena, const struct cs_judged_limits *limits)
{
    struct cs_judged judged = {CS_NEW_ARRAY(arena, struct cs_limit_verdict, limits->count + 1),
                               nullptr};
    judged.excess = (void *)CS_NEW_ARRAY(arena, double, (limits->count + 1) * CS_AFTER_TYPES);
    return judged;
}

/* What isn't known isn't met. */
static void withhold(const char *why, struct cs_limit_verdict *verdict)
{
    for (int type = 0; why != nullptr && type <= CS_AFTER_TYPES; type++) {
        struct cs_failure_verdict *it = type < CS_AFTER_TYPES ? &verdict->after[type]
                                                              : &verdict->all;
        if (it->result == CS_TARGET_MET ||
            (it == &verdict->all && verdict->result == CS_TARGET_MET)) {
            it->open_size = why;
            it->result = it->result == CS_TARGET_MET ? CS_TARGET_UNDECIDED : it->result;
        }
    }
    verdict->result = verdict->all.open_size != nullptr ? CS_TARGET_UNDECIDED : verdict->result;
}

static const char *open_size_of(const struct cs_service_target *target)
{
    return target == nullptr ? nullptr : target->open_size;
}

void cs_judge_by_years(const struct cs_judged_limits *limits, const struct cs_causes *causes,
                       struct cs_limit_verdict *verdicts)
{
    for (size_t g = 0; g < limits->count; g++) {
        if (limits->tests[g] != CS_TEST_YEARS) {
            continue;
        }
        const struct cs_causes *it = &causes[limits->list[g].subject];
        const enum cs_period_kind period = limits->list[g].rule.period;
        verdicts[g] = (struct cs_limit_verdict){
            .value = it->downtime_us,
            .missed_periods = it->missed_periods[period],
            .judged_us = it->judged_us[period].value,
            .result = cs_result_of_downtime(it->judged_us[period],
                                            (double)limits->list[g].allowed)};
        withhold(open_size_of(limits->subjects[limits->list[g].subject].target), &verdicts[g]);
    }
}

/* ---- The worst of the single failures ---- */

/* What one failure does to a subject. */
struct mark {
    const char *title; /* of the failure */
    enum cs_failure_type type;
    struct cs_weak_outage outage; /* or the loss of data, as its `longest` */
    size_t count;                 /* number of failures that the mark represents */
    double per_year;              /* misses by all of them; 0: they have no rate */
    bool is_always_out;
    bool takes_control_room;
    bool is_common_cause; /* `outage.missed` then says that it exceeds the limit */
    bool loses_recordings;
    bool overwrites;                       /* the loss is video overwritten on a full standby */
    const struct cs_weak_failure *failure; /* points into the table, like `source`; or NULL */
    const struct cs_weak_outage *source;
    double of_others; /* the part of `per_year` that spares the subject's worst server */
};

/* Whether a verdict names `a` rather than `b`. */
static bool is_worse_case(const struct cs_weak_outage *a, const struct cs_weak_outage *b)
{
    if (!a->missed && !b->missed && a->at_most != b->at_most) {
        return a->at_most > b->at_most;
    }
    return a->missed != b->missed                               ? a->missed
           : a->lasts && b->lasts && a->recovery != b->recovery ? a->recovery > b->recovery
                                                                : cs_is_worse_alone(a, b);
}

static void sort(struct mark *marks, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        const struct mark mark = marks[i];
        size_t at = i;
        for (; at > 0 && is_worse_case(&mark.outage, &marks[at - 1].outage); at--) {
            marks[at] = marks[at - 1];
        }
        marks[at] = mark;
    }
}

/* Adds a mark to the verdict. Marks must come worst first: the first one sets the result. */
static void add_mark(struct cs_failure_verdict *verdict, const struct mark *mark, cs_time limit,
                     bool is_close)
{
    if (verdict->result == CS_TARGET_NONE) {
        const bool is_forced = cs_has_task(mark->outage.tasks, CS_TASK_FORCE_FAILOVER) &&
                               mark->outage.at_most < CS_TIME_MAX && !mark->takes_control_room;
        *verdict = (struct cs_failure_verdict){
            .result = mark->outage.missed ? CS_TARGET_MISSED : CS_TARGET_MET,
            .type = mark->type,
            .n_failures = verdict->n_failures,
            .is_always_out = mark->is_always_out,
            .takes_control_room = mark->takes_control_room,
            .failure = mark->failure,
            .outage = mark->source,
            .worst = mark->outage.longest > 0 ? mark->title : nullptr,
            .value = mark->outage.longest,
            .lasts = mark->outage.lasts,
            .recovery = mark->outage.recovery,
            .at_most = mark->outage.at_most,
            .fate = mark->outage.fate,
            .common = verdict->common,
            .loses_recordings = mark->loses_recordings,
            .overwrites = mark->overwrites,
            .is_narrow = !mark->outage.missed && is_close,
            .tasks = is_forced ? mark->outage.tasks : 0};
    }
    verdict->tasks |= verdict->result == CS_TARGET_MET ? mark->outage.tasks : 0;
    if (mark->outage.missed && mark->outage.lasts && mark->outage.servers > verdict->servers) {
        verdict->servers = mark->outage.servers;
    }
    verdict->limit = limit;
    verdict->n_failures += mark->count;
    verdict->n_missed_by += mark->outage.missed ? mark->count : 0;
    verdict->misses += mark->outage.missed ? mark->per_year - mark->of_others : 0.0;
}

static void add_common_cause(struct cs_common_excess *common, const struct mark *mark)
{
    const double per_year = mark->per_year - mark->of_others;
    if (mark->outage.missed) {
        common->title = common->count == 0 || per_year > common->most ? mark->title : common->title;
        common->most = per_year > common->most ? per_year : common->most;
        common->per_year += per_year;
        common->count += mark->count;
    }
}

/* Without a mark, nothing tests the limit. */
static void judge(struct cs_arena *arena, const struct cs_judged_limits *limits,
                  size_t target_limit, struct mark *marks, size_t count, struct cs_judged judged)
{
    struct cs_limit_verdict *verdict = &judged.limit_verdicts[target_limit];
    const char **titles = CS_NEW_ARRAY(arena, const char *, count + 1);
    sort(marks, count);
    for (const struct mark *mark = marks; mark < marks + count; mark++) {
        if (mark->is_common_cause) {
            add_common_cause(&verdict->all.common, mark);
            add_common_cause(&verdict->after[mark->type].common, mark);
            continue;
        }
        /* The age of a backup is no matter of chance. */
        bool is_close = limits->tests[target_limit] != CS_TEST_BACKUPS &&
                        cs_is_close_to_limit(mark->outage.lasts ? mark->outage.at_most
                                                                : mark->outage.longest,
                                             limits->list[target_limit].allowed);
        add_mark(&verdict->all, mark, limits->list[target_limit].allowed, is_close);
        add_mark(&verdict->after[mark->type], mark, limits->list[target_limit].allowed, is_close);
        if (mark->outage.missed) {
            double rate = mark->per_year > 0.0 ? mark->per_year
                                               : UNRATED_PER_YEAR * (double)mark->count;
            cs_time lasting = limits->tests[target_limit] == CS_TEST_BACKUPS ? ALL_DATA : LASTING;
            cs_time over = mark->outage.lasts
                               ? lasting
                               : mark->outage.longest - limits->list[target_limit].allowed;
            judged.excess[target_limit][mark->type] += rate * (double)(over > 0 ? over : 1);
            titles[verdict->n_missed_by++] = mark->title;
        }
    }
    double value = (double)verdict->all.value;
    verdict->result = verdict->all.result;
    verdict->value = (struct cs_estimate){value, value, value, true};
    verdict->missed_by = titles;
}

/* ---- Outages ---- */

static double misses_of(const struct cs_weak_failure *failure, const struct cs_weak_outage *outage)
{
    return failure->per_year * (double)cs_times_for(failure, outage->service) *
           outage->missed_share;
}

double cs_missed_per_year(const struct cs_weak_failure *failure,
                          const struct cs_weak_service *service)
{
    for (size_t i = 0; !failure->planned && i < failure->n_outages; i++) {
        if (failure->outages[i].service == service) {
            return misses_of(failure, &failure->outages[i]);
        }
    }
    return 0.0;
}

/* The service whose limit the failures of a type exceed most often: a frequency is that of one
 * server, like the downtime. NULL: none is known to be exceeded. */
static const struct cs_weak_service *most_missed(const struct cs_weak_search *search,
                                                 const char *const *services, size_t count,
                                                 enum cs_failure_type type)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    double *sums = CS_NEW_ARRAY(arena, double, search->n_services + 1);
    for (const struct cs_weak_failure *it = search->failures; it < search->failures + search->count;
         it++) {
        const bool counts = it->after == type && !it->is_common_cause && !it->planned;
        for (size_t i = 0; counts && i < it->n_outages; i++) {
            sums[it->outages[i].service - search->services] += misses_of(it, &it->outages[i]);
        }
    }
    const struct cs_weak_service *worst = nullptr;
    double most = 0.0;
    for (size_t s = 0; s < search->n_services; s++) {
        if (sums[s] > most && cs_is_one_of(search->services[s].id, services, count)) {
            worst = &search->services[s];
            most = sums[s];
        }
    }
    cs_arena_free(arena);
    return worst;
}

/* Extends the outage from the table's largest repair draw to the upper bound of the repair time,
 * which a camera's Edge Storage card must cover. */
static void reach_longest_repair(const struct cs_weak_search *search,
                                 const struct cs_judged_limit *target_limit, struct mark *mark)
{
    struct cs_weak_outage *it = &mark->outage;
    const struct cs_failure *failure = search->singles[mark->failure - search->failures].failure;
    const cs_time filled = cs_gap_filled(it->service->target, mark->type);
    if (!it->lasts || it->missed || filled == 0 || failure->repaired_as == nullptr ||
        !cs_waits_for_repair(failure)) {
        return;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_repair_draws *draws = cs_repair_draws_of(arena, search->scenario->design,
                                                             failure);
    it->longest = it->at_most += draws->longest_repair - draws->repairs[CS_REPAIR_DRAWS - 1];
    it->lasts = false;
    it->missed = it->longest - filled > target_limit->allowed;
    cs_arena_free(arena);
}

/* Planned work is judged by the outages that end by themselves. */
static struct mark mark_of(const struct cs_weak_search *search,
                           const struct cs_weak_failure *failure, const struct cs_subject *subject,
                           const struct cs_judged_limit *target_limit)
{
    const struct mark none = {.title = failure->title,
                              .type = cs_judged_type(failure),
                              .count = failure->stands_for,
                              .is_common_cause = failure->is_common_cause};
    struct mark worst = none;
    double per_year = 0.0;
    for (size_t place = 0; place < failure->n_outages; place++) {
        const struct cs_weak_outage *it = &failure->outages[place];
        const bool is_exempt = !failure->planned && it->limit == 0 &&
                               it->service->limits[failure->after] > 0;
        if ((failure->planned && it->lasts) || is_exempt ||
            !cs_is_one_of(it->service->id, subject->services, subject->n_services)) {
            continue;
        }
        struct mark mark = none;
        mark.outage = *it;
        mark.failure = failure;
        mark.source = it;
        mark.outage.missed = failure->planned ? it->longest > target_limit->allowed
                                              : it->missed || it->is_excused;
        if (target_limit->unstored != nullptr) {
            reach_longest_repair(search, target_limit, &mark);
            cs_deduct_edge_storage(&mark.outage, mark.type);
        }
        mark.per_year = failure->per_year * (double)failure->stands_for *
                        (failure->planned ? 0.0 : it->missed_share);
        per_year = mark.per_year > per_year ? mark.per_year : per_year;
        worst = is_worse_case(&mark.outage, &worst.outage) ? mark : worst;
    }
    worst.per_year = per_year;
    return worst;
}

/* Whether to judge the subject's own service. Another server represents it
 * (cs_target_limits_by_service) only in failures of its own machine: when both fail at once, only
 * one of them may get the last standby. */
static bool counts_itself(const struct cs_weak_failure *failure, const struct cs_subject *subject)
{
    return subject->n_services == 1 && strcmp(subject->id, subject->services[0]) != 0 &&
           failure->stands_for == 1;
}

/* The part of a mark's misses that spares the `worst` service or, of live video, the `cameras`. */
static double rate_for_others(const struct cs_weak_search *search, const struct mark *mark,
                              const struct cs_weak_failure *failure,
                              const struct cs_weak_service *worst,
                              const struct cs_weak_service *cameras)
{
    if (cameras != nullptr && mark->per_year > 0.0 && cs_spares_cameras(search, failure, cameras)) {
        return mark->per_year;
    }
    return failure->is_common_cause ? 0.0 : mark->per_year - cs_missed_per_year(failure, worst);
}

static size_t mark_outages(const struct cs_weak_search *search, const struct cs_subject *subject,
                           const struct cs_judged_limit *target_limit, struct mark *marks)
{
    size_t count = 0;
    bool is_served = false;
    bool is_always_out = false;
    for (size_t s = 0; s < search->n_services; s++) {
        if (cs_is_one_of(search->services[s].id, subject->services, subject->n_services)) {
            is_served = true;
            is_always_out = is_always_out || search->services[s].is_always_out;
        }
    }
    const struct cs_weak_service *worst[CS_AFTER_TYPES];
    for (enum cs_failure_type type = 0; type < CS_AFTER_TYPES; type++) {
        worst[type] = most_missed(search, subject->services, subject->n_services, type);
    }
    const struct cs_weak_service *cameras = cs_service_class_of(subject->services[0]) ==
                                                    CS_SERVICE_VIDEO
                                                ? cs_worst_recording(search)
                                                : nullptr;
    for (size_t i = 0; is_served && i < search->count; i++) {
        const struct cs_weak_failure *failure = &search->failures[i];
        if (counts_itself(failure, subject)) {
            const struct cs_subject own = {.services = &subject->id, .n_services = 1};
            marks[count] = mark_of(search, failure, &own, target_limit);
        } else {
            marks[count] = mark_of(search, failure, subject, target_limit);
            marks[count].of_others = rate_for_others(search, &marks[count], failure,
                                                     worst[marks[count].type], cameras);
        }
        if (is_always_out) {
            marks[count] = (struct mark){.title = "No failure",
                                         .type = marks[count].type,
                                         .outage = {.longest = CS_PAIR_WATCH,
                                                    .lasts = true,
                                                    .missed = true,
                                                    .recovery = CS_RECOVERY_NONE},
                                         .count = failure->stands_for,
                                         .is_always_out = true};
        }
        for (size_t s = 0; failure->lost_domain != CS_NONE && s < subject->n_services; s++) {
            marks[count].takes_control_room |= cs_has_other_control_room(
                search->scenario->design, subject->services[s], failure->lost_domain);
        }
        count += failure->stands_for > 0 && (target_limit->types >> marks[count].type & 1) != 0 &&
                 (failure->planned || failure->after != CS_AFTER_MAINTENANCE);
    }
    return count;
}

/* Whether the service's cameras, or all workstations that it can be used at, are in the domain. */
static bool is_lost_with(const struct cs_design *design, const struct cs_weak_service *service,
                         int domain)
{
    const struct cs_component *recorder = cs_recorder_of_service(design, service->id);
    if (recorder != nullptr) {
        return recorder->recorder.camera_site - 1 == domain;
    }
    bool is = false;
    for (int i = 0; service->rank == CS_SERVICE_VIDEO && i < design->n_components; i++) {
        if (design->components[i].recorder.camera_site - 1 == domain) {
            return true;
        }
    }
    for (int i = 0; service->rank != CS_SERVICE_OTHER && i < design->n_components; i++) {
        const int computer = design->components[i].computer;
        if (design->components[i].type == CS_C_SMART_CLIENT && computer != CS_NONE) {
            is = cs_domain_within(design, cs_machine_domain(design, design->n_nodes + computer),
                                  domain);
            if (!is) {
                break;
            }
        }
    }
    return is;
}

/* The fault domain whose failure misses the limit and also takes out the operators or cameras, or
 * NULL. */
static const char *operators_lost(const struct cs_weak_search *search,
                                  const struct cs_subject *subject,
                                  const struct cs_judged_limit *target_limit)
{
    for (size_t i = 0; target_limit->kind == CS_LIMIT_OUTAGE && i < search->count; i++) {
        const struct cs_weak_failure *failure = &search->failures[i];
        bool is_covered = (target_limit->types >> failure->after & 1) != 0 &&
                          failure->lost_domain != CS_NONE;
        for (size_t k = 0; is_covered && k < failure->n_outages; k++) {
            const struct cs_weak_service *service = failure->outages[k].service;
            if (failure->outages[k].missed &&
                cs_is_one_of(service->id, subject->services, subject->n_services) &&
                is_lost_with(search->scenario->design, service, failure->lost_domain)) {
                return failure->part;
            }
        }
    }
    return nullptr;
}

/* Counts the subject's servers whose recordings have no second copy, and names the first. With a
 * domain, only those in it count. */
static size_t count_only_copies(const struct cs_design *design, const struct cs_subject *subject,
                                int domain, const char **first)
{
    size_t count = 0;
    for (size_t s = 0; s < subject->n_services; s++) {
        const struct cs_component *it = cs_recorder_of_service(design, subject->services[s]);
        if (it == nullptr || it->recorder.has_second_copy ||
            (domain != CS_NONE && !cs_holds_recordings(design, domain, it))) {
            continue;
        }
        if (count++ == 0) {
            *first = it->computer == CS_NONE ? it->name : design->computers[it->computer].name;
        }
    }
    return count;
}

static struct mark recordings_lost(const char *title, enum cs_failure_type type, size_t count)
{
    return (struct mark){.title = title,
                         .type = type,
                         .outage = {.longest = CS_TIME_MAX,
                                    .lasts = true,
                                    .missed = true,
                                    .recovery = CS_RECOVERY_NONE},
                         .count = count,
                         .loses_recordings = true};
}

/* A limit for lost video also covers stored recordings. They are lost with their video storage, and
 * with the rack, room or site that it is in, as a database is. Returns the new number of marks. */
static size_t mark_recordings(struct cs_arena *arena, const struct cs_weak_search *search,
                              const struct cs_subject *subject,
                              const struct cs_judged_limit *target_limit, struct mark *marks,
                              size_t count)
{
    const struct cs_design *design = search->scenario->design;
    const char *first = nullptr;
    const size_t servers = target_limit->unstored == nullptr
                               ? 0
                               : count_only_copies(design, subject, CS_NONE, &first);
    if (servers > 0 && (target_limit->types >> CS_AFTER_STORAGE & 1) != 0) {
        marks[count++] = recordings_lost(
            CS_FILLED(arena, cs_languages[0], CS_T_FINDING_VIDEO_DESTROYED, {"name", first}),
            CS_AFTER_STORAGE, servers);
    }
    for (const struct cs_weak_failure *it = search->failures;
         servers > 0 && it < search->failures + search->count; it++) {
        if (it->lost_domain != CS_NONE && (target_limit->types >> it->after & 1) != 0 &&
            count_only_copies(design, subject, it->lost_domain, &first) > 0) {
            marks[count++] = recordings_lost(
                CS_FILLED(arena, cs_languages[0], CS_T_FINDING_PLACE_DESTROYED, {"name", first},
                          {"place", design->infrastructure.domains[it->lost_domain].name}),
                it->after, 1);
        }
    }
    return count;
}

/* A standby whose disk fills up overwrites video, which can lose more than the gap before the
 * takeover. Updates `marks`, which come from mark_outages. */
static void mark_overwritten(const struct cs_design *design, struct cs_single_takeovers takeovers,
                             const struct cs_subject *subject,
                             const struct cs_judged_limit *target_limit, struct mark *marks,
                             size_t count)
{
    for (size_t i = 0; i < takeovers.count; i++) {
        const struct cs_single_takeover *it = &takeovers.list[i];
        double share = 0.0;
        const cs_time lost = cs_most_overwritten(design, it, target_limit->allowed, &share);
        bool is_own = false;
        for (size_t s = 0; lost > 0 && s < subject->n_services; s++) {
            is_own |= cs_recorder_of_service(design, subject->services[s]) ==
                      &design->components[it->recorder];
        }
        for (struct mark *mark = marks; is_own && mark < marks + count; mark++) {
            if (mark->title != it->failure->title || mark->outage.lasts ||
                mark->outage.longest >= lost) {
                continue;
            }
            if (!mark->outage.missed) {
                mark->per_year = it->failure->per_year * share;
                mark->of_others = 0.0;
            }
            mark->outage = (struct cs_weak_outage){
                .longest = lost, .at_most = lost, .missed = lost > target_limit->allowed};
            mark->overwrites = true;
            mark->failure = it->failure;
            mark->source = nullptr;
        }
    }
}

/* Frequencies are per server: among overwrites after the failure of one recording server, only
 * those of the server that misses most often count. */
static void count_one_server(const struct cs_weak_search *search, struct mark *marks, size_t count)
{
    double most = 0.0;
    const struct cs_weak_service *worst = nullptr;
    for (int pass = 0; pass < 2; pass++) {
        for (struct mark *it = marks; it < marks + count; it++) {
            const struct cs_weak_service *own = it->overwrites
                                                    ? cs_recording_struck(search, it->failure)
                                                    : nullptr;
            if (own != nullptr && pass == 0 && it->per_year > most) {
                most = it->per_year;
                worst = own;
            }
            it->of_others = pass == 1 && own != nullptr && own != worst ? it->per_year
                                                                        : it->of_others;
        }
    }
}

static bool has_disk_sizes(const struct cs_design *design)
{
    bool has = false;
    for (int i = 0; i < design->xprotect.n_standbys; i++) {
        has = has || design->components[design->xprotect.standbys[i]].size.storage > 0;
    }
    return has;
}

static void judge_outages(struct cs_arena *arena, const struct cs_judged_limits *limits,
                          const struct cs_weak_search *search, enum cs_limit_test test,
                          struct cs_judged judged)
{
    if (search == nullptr || !cs_target_limits_have(limits, test)) {
        return;
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct mark *marks = CS_NEW_ARRAY(scratch, struct mark, 2 * search->count + 2);
    const struct cs_design *design = search->scenario->design;
    const struct cs_single_takeovers takeovers = test == CS_TEST_UNSTORED && has_disk_sizes(design)
                                                     ? cs_single_takeovers_find(arena, search)
                                                     : (struct cs_single_takeovers){};
    for (size_t g = 0; g < limits->count; g++) {
        const struct cs_judged_limit *target_limit = &limits->list[g];
        if (limits->tests[g] == test) {
            size_t count = mark_outages(search, &limits->subjects[target_limit->subject],
                                        target_limit, marks);
            mark_overwritten(design, takeovers, &limits->subjects[target_limit->subject],
                             target_limit, marks, count);
            count_one_server(search, marks, count);
            count = mark_recordings(arena, search, &limits->subjects[target_limit->subject],
                                    target_limit, marks, count);
            judge(arena, limits, g, marks, count, judged);
            withhold(open_size_of(
                         cs_target_of(design, limits->subjects[target_limit->subject].services[0])),
                     &judged.limit_verdicts[g]);
            judged.limit_verdicts[g].operators_lost = operators_lost(
                search, &limits->subjects[target_limit->subject], target_limit);
        }
    }
    cs_arena_free(scratch);
}

struct cs_failure_verdict cs_verdict_after(struct cs_arena *arena,
                                           const struct cs_weak_search *table,
                                           const struct cs_subject *subject,
                                           enum cs_failure_type type, cs_time limit)
{
    struct cs_judged_limit target_limit = {
        .kind = CS_LIMIT_OUTAGE, .allowed = limit, .types = 1U << type};
    enum cs_limit_test test = CS_TEST_FAILURES;
    const struct cs_judged_limits limits = {&target_limit, &test, 1, subject, 1};
    const struct cs_judged judged = cs_judged_new(arena, &limits);
    judge_outages(arena, &limits, table, test, judged);
    struct cs_failure_verdict it = judged.limit_verdicts->after[type];
    it.type = type;

    it.result = limit > 0 ? it.result : CS_TARGET_NONE;
    it.is_narrow = it.is_narrow && limit > 0;
    return it;
}

/* ---- Backups ---- */

/* A copy of the target in which its other limits for lost data only keep their types exempt. */
static const struct cs_service_target *with_one_loss(struct cs_arena *arena,
                                                     const struct cs_service_target *target,
                                                     const struct cs_judged_limit *limit)
{
    CS_ASSERT(target != nullptr);
    struct cs_service_target *copy = CS_COPY_ARRAY(arena, target, 1);
    for (int i = 0; i < copy->losses.count; i++) {
        struct cs_loss_limit *it = &copy->losses.list[i];
        it->most = it->after == limit->loss_after ? it->most : 0;
    }
    return copy;
}

static void judge_backups(struct cs_arena *arena, const struct cs_judged_limits *limits,
                          const struct cs_scenario *scenario, struct cs_judged judged)
{
    const struct cs_design *design = scenario->design;
    const struct cs_catalogue *catalogue = cs_possible_failures_of(arena, design);
    struct mark *marks = CS_NEW_ARRAY(arena, struct mark, catalogue->count + 1);
    for (size_t g = 0; g < limits->count; g++) {
        if (limits->tests[g] != CS_TEST_BACKUPS) {
            continue;
        }
        const struct cs_service_target *target = with_one_loss(
            arena, cs_target_of(design, limits->subjects[limits->list[g].subject].services[0]),
            &limits->list[g]);
        const struct cs_failure_losses losses = cs_failure_losses_of(arena, catalogue, target);
        const struct cs_loss_rate rate = cs_loss_rate_of(design, target);
        for (size_t i = 0; i < losses.count; i++) {
            const struct cs_failure_loss *loss = &losses.list[i];
            marks[i] = (struct mark){.title = loss->failure->title,
                                     .outage = {.longest = loss->most,
                                                .lasts = loss->most == CS_TIME_MAX,
                                                .missed = loss->most > limits->list[g].allowed},
                                     .count = 1,
                                     .is_common_cause = loss->failure->is_common_cause,
                                     .per_year = loss->per_year};
        }
        judge(arena, limits, g, marks, catalogue->count, judged);
        struct cs_limit_verdict *verdict = &judged.limit_verdicts[g];
        const double misses = rate.restored + rate.destroyed - verdict->all.common.per_year;
        verdict->all.misses = verdict->result == CS_TARGET_MISSED && misses > 0.0 ? misses : 0.0;
        verdict->after[CS_AFTER_OTHER].misses = verdict->all.misses;
        const bool is_unrated = verdict->all.value > 0 &&
                                cs_replica_lag_of(design, target) == CS_LAG_UNRATED;
        withhold(is_unrated ? CS_OPEN_BIT_RATE : nullptr, verdict);
        if (losses.is_unknown && verdict->result == CS_TARGET_MET) {
            verdict->all.result = verdict->after[CS_AFTER_OTHER].result = CS_TARGET_UNDECIDED;
            verdict->result = CS_TARGET_UNDECIDED;
            verdict->value.known = false;
            judged.excess[g][CS_AFTER_OTHER] = 1.0;
        }
    }
}

/* ---- All of them ---- */

static unsigned types_of(const struct cs_judged_limits *limits, enum cs_limit_test test)
{
    unsigned types = 0;
    for (size_t g = 0; g < limits->count; g++) {
        types |= limits->tests[g] == test ? limits->list[g].types : 0;
    }
    return types;
}

unsigned cs_types_with_limits(const struct cs_judged_limits *limits)
{
    return types_of(limits, CS_TEST_FAILURES) | types_of(limits, CS_TEST_MAINTENANCE);
}

bool cs_judge_by_failures(struct cs_arena *arena, const struct cs_judged_limits *limits,
                          struct cs_single_trial trial, struct cs_judged judged)
{
    judge_outages(arena, limits, trial.search, CS_TEST_FAILURES, judged);
    judge_outages(arena, limits, trial.search, CS_TEST_MAINTENANCE, judged);
    const unsigned types = types_of(limits, CS_TEST_UNSTORED);
    if (types != 0) {
        const struct cs_scenario *scenario = cs_with_loss_as_outage(arena, trial.scenario);
        struct cs_workers workers = *trial.workers;
        const struct cs_screening wanted = {.types = types,
                                            .memo = cs_memo_for(workers.memo, "unstored")};
        workers.memo = wanted.memo;
        const struct cs_weak_search *search = trial.is_screened
                                                  ? cs_table_screen(arena, scenario, wanted)
                                                  : cs_weak_search_some(arena, scenario, &workers,
                                                                        types);
        if (search == nullptr) {
            return false;
        }
        judge_outages(arena, limits, search, CS_TEST_UNSTORED, judged);
    }
    if (cs_target_limits_have(limits, CS_TEST_BACKUPS)) {
        judge_backups(arena, limits, trial.scenario, judged);
    }
    return true;
}

static bool assumes_capacity(const struct cs_design *design, const struct cs_subject *subject)
{
    bool does = false;
    for (size_t s = 0; s < subject->n_services; s++) {
        const struct cs_component *it = cs_recorder_of_service(design, subject->services[s]);
        does = does ||
               (it != nullptr && cs_has_unsized_standby(design, (int)(it - design->components)));
    }
    return does;
}

const char *cs_target_premise(const struct cs_judged_limits *limits, size_t target_limit,
                              const struct cs_design *design,
                              const struct cs_limit_verdict *verdict)
{
    const char *const *texts = cs_languages[0]->texts;
    const char *service = limits->subjects[limits->list[target_limit].subject].services[0];
    if (verdict->result == CS_TARGET_MISSED && verdict->all.overwrites) {
        return texts[CS_T_CAPACITY_OVERWRITES];
    }
    const struct cs_service_target *target = cs_target_of(design, service);
    if (limits->tests[target_limit] == CS_TEST_BACKUPS && verdict->all.value > 0) {
        const enum cs_replica_lag lag = cs_replica_lag_of(design, target);
        if (lag == CS_LAG_ENDLESS && verdict->result == CS_TARGET_MISSED) {
            return texts[CS_T_CAPACITY_BEHIND];
        }
        if (lag == CS_LAG_ASSUMED && verdict->result == CS_TARGET_MET) {
            return texts[CS_T_CAPACITY_LAG];
        }
    }
    if (verdict->result == CS_TARGET_MET &&
        assumes_capacity(design, &limits->subjects[limits->list[target_limit].subject])) {
        return texts[CS_T_CAPACITY_ASSUMED];
    }
    if (limits->tests[target_limit] != CS_TEST_BACKUPS || verdict->result != CS_TARGET_MET ||
        verdict->all.value == 0) {
        return nullptr;
    }
    return cs_has_unplaced_backups(design, target)         ? texts[CS_T_WEAK_LOSS_NO_PLACE]
           : cs_count_domains(design, CS_DOMAIN_SITE) == 0 ? texts[CS_T_WEAK_LOSS_NO_SITE]
                                                           : nullptr;
}

struct cs_limit_verdict *cs_verdicts_copy(struct cs_arena *arena,
                                          const struct cs_limit_verdict *verdicts, size_t count)
{
    struct cs_limit_verdict *copy = CS_NEW_ARRAY(arena, struct cs_limit_verdict, count + 1);
    for (size_t g = 0; g < count; g++) {
        const char **titles = CS_NEW_ARRAY(arena, const char *, verdicts[g].n_missed_by + 1);
        for (size_t i = 0; i < verdicts[g].n_missed_by; i++) {
            titles[i] = cs_arena_printf(arena, "%s", verdicts[g].missed_by[i]);
        }
        copy[g] = verdicts[g];
        copy[g].missed_by = titles;
        if (copy[g].operators_lost != nullptr) {
            copy[g].operators_lost = cs_arena_printf(arena, "%s", copy[g].operators_lost);
        }
        for (int type = 0; type <= CS_AFTER_TYPES; type++) {
            struct cs_failure_verdict *it = type < CS_AFTER_TYPES ? &copy[g].after[type]
                                                                  : &copy[g].all;
            it->worst = cs_arena_strdup(arena, it->worst);
            it->common.title = cs_arena_strdup(arena, it->common.title);
            it->failure = nullptr;
            it->outage = nullptr;
        }
    }
    return copy;
}

bool cs_has_worse_verdict(const struct cs_limit_verdict *before,
                          const struct cs_limit_verdict *after, size_t count)
{
    bool has = false;
    for (size_t g = 0; g < count; g++) {
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            has |= after[g].after[type].result == CS_TARGET_MISSED &&
                   before[g].after[type].result != CS_TARGET_MISSED;
        }
    }
    return has;
}

enum cs_target_result cs_worst_result(const struct cs_limit_verdict *verdicts, size_t count)
{
    enum cs_target_result worst = CS_TARGET_NONE;
    for (size_t g = 0; g < count; g++) {
        worst = cs_worse_result(worst, verdicts[g].result);
    }
    return worst;
}
