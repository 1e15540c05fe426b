/* Searches each changed design once, for the failures of the rows that it is recommended for. */
#include "study/weak_points/remedied.h"

#include <string.h>

#include "language/english/advice.h"
#include "language/english/findings.h"
#include "language/english/weak_points.h"
#include "language/numbers.h"
#include "models/design/design.h"
#include "study/advice/trials.h"
#include "study/evaluation/failures/unstored.h"
#include "study/evaluation/verdicts.h"
#include "study/faults/counterparts.h"
#include "study/weak_points/search.h"

struct rerun {
    struct cs_arena *arena; /* of the result */
    const struct cs_weak_search *own;
    const struct cs_row_advice *list;
    size_t count;
    struct cs_scenario *changed; /* by job */
    size_t *job_of;              /* by place in `list` */
};

/* The failures of a changed design that are those of a row. */
struct counterparts {
    const struct cs_weak_search *changed;
    bool *has; /* by failure */
};

/* ---- Simulations ---- */

static bool is_in_row(const struct cs_weak_finding *finding, const struct cs_weak_failure *failure)
{
    bool is = failure == finding->steps[0].failure;
    for (size_t i = 0; !is && i < finding->n_failures; i++) {
        is = finding->failures[i] == failure;
    }
    return is;
}

/* A change may split or join classes of identical servers, so all their members count. */
static struct counterparts counterparts_of(const struct cs_weak_search *own,
                                           const struct cs_weak_finding *finding,
                                           const struct cs_weak_search *changed)
{
    bool *has = CS_NEW_ARRAY(changed->arena, bool, changed->count + 1);
    for (size_t i = 0; i < own->count; i++) {
        const struct cs_operation *fault = is_in_row(finding, own->failures[i].simulated_as)
                                               ? cs_same_fault(changed->catalogue,
                                                               own->scenario->design,
                                                               &own->singles[i].failure->fault)
                                               : nullptr;
        for (size_t k = 0; fault != nullptr && k < changed->count; k++) {
            if (&changed->singles[k].failure->fault == fault) {
                has[changed->failures[k].simulated_as - changed->failures] = true;
            }
        }
    }
    return (struct counterparts){changed, has};
}

/* Fills `rows` for those of the job. */
static void search_in(struct cs_arena *arena, const struct rerun *r, size_t job,
                      const struct cs_scenario *scenario, struct counterparts *rows)
{
    struct cs_weak_search *changed = cs_weak_search_begin(arena, scenario, r->own->runs);
    for (size_t i = 0; i < r->count; i++) {
        if (r->job_of[i] == job) {
            rows[i] = counterparts_of(r->own, r->list[i].finding, changed);
        }
    }
    for (size_t k = 0; k < changed->count; k++) {
        bool is_needed = false;
        for (size_t i = 0; !is_needed && i < r->count; i++) {
            is_needed = r->job_of[i] == job && rows[i].has[k];
        }
        changed->failures[k].stands_for = is_needed ? changed->failures[k].stands_for : 0;
    }
    bool whole = cs_singles_simulate(changed, &cs_serial_workers);
    CS_ASSERT(whole);
}

/* The rows with the limits for outages, then with those for unstored data, if there are any. */
static const void *search_changed(void *context, size_t job, struct cs_arena *arena)
{
    const struct rerun *r = context;
    const struct cs_judged_limits limits = cs_judged_limits_of(arena, &r->changed[job]);
    struct counterparts *rows = CS_NEW_ARRAY(arena, struct counterparts, 2 * r->count);
    search_in(arena, r, job, &r->changed[job], rows);
    if (cs_target_limits_have(&limits, CS_TEST_UNSTORED)) {
        search_in(arena, r, job, cs_with_loss_as_outage(arena, &r->changed[job]), rows + r->count);
    }
    return rows;
}

/* ---- What is left ---- */

static const struct cs_weak_service *service_with(const struct cs_weak_search *search,
                                                  const char *id)
{
    for (size_t s = 0; s < search->n_services; s++) {
        if (strcmp(search->services[s].id, id) == 0) {
            return &search->services[s];
        }
    }
    return nullptr;
}

/* The worst outage of a subject after the row's failures, or only of its service `only`. */
struct left {
    const struct cs_weak_failure *failure;
    const struct cs_weak_outage *outage; /* NULL: there is none */
    cs_time missed;                      /* the limit that is exceeded; 0: none is */
};

static struct left left_of(struct counterparts row, const struct cs_weak_subject *subject,
                           const struct cs_weak_service *only)
{
    struct left left = {0};
    for (size_t k = 0; k < row.changed->count; k++) {
        const struct cs_weak_failure *failure = &row.changed->failures[k];
        for (size_t i = 0; row.has[k] && i < failure->n_outages; i++) {
            const struct cs_weak_outage *it = &failure->outages[i];
            if (it->service->subject != subject || (only != nullptr && it->service != only)) {
                continue;
            }
            if (left.outage == nullptr || cs_is_worse_alone(it, left.outage)) {
                left.failure = failure;
                left.outage = it;
            }
            left.missed = left.missed == 0 && it->missed ? it->limit : left.missed;
        }
    }
    return left;
}

/* On the subject's worst server. */
static double missed_per_year(struct counterparts row, const struct cs_weak_subject *subject)
{
    double most = 0.0;
    for (size_t s = 0; s < row.changed->n_services; s++) {
        const struct cs_weak_service *service = &row.changed->services[s];
        double sum = 0.0;
        for (size_t k = 0; service->subject == subject && k < row.changed->count; k++) {
            sum += row.has[k] ? cs_missed_per_year(&row.changed->failures[k], service) : 0.0;
        }
        most = sum > most ? sum : most;
    }
    return most;
}

/* ---- Words ---- */

/* "3 min 12 s", "an outage until the repair", "no outage". */
static const char *say_outage(struct cs_arena *arena, const struct cs_weak_outage *outage)
{
    static const enum cs_fixed_text ends[CS_RECOVERIES] = {
        [CS_RECOVERY_MANUAL] = CS_T_ADVICE_UNTIL_MANUAL,
        [CS_RECOVERY_REPAIR] = CS_T_ADVICE_UNTIL_REPAIR,
        [CS_RECOVERY_NONE] = CS_T_ADVICE_UNTIL_NEVER};
    const struct cs_story story = {.arena = arena, .language = cs_advice_language()};
    if (outage == nullptr) {
        return cs_advice_downtime(&story, 0, false);
    }
    return outage->lasts && outage->recovery != CS_RECOVERY_AUTOMATIC
               ? story.language->texts[ends[outage->recovery]]
               : cs_advice_downtime(&story, outage->longest, outage->lasts);
}

static bool is_better(const struct cs_weak_outage *after, const struct cs_weak_outage *before)
{
    return after == nullptr ||
           (!after->lasts && (before->lasts || after->longest < before->longest));
}

/* The row's worst outage for the service's subject. */
static const struct cs_weak_outage *worst_before(const struct cs_weak_finding *finding,
                                                 const struct cs_weak_service *service)
{
    size_t i = 0;
    while (finding->effects[i].outage->service->subject != service->subject) {
        i++;
        CS_ASSERT(i < finding->n_effects);
    }
    return finding->effects[i].outage;
}

/* A change that helps only some servers of a subject is described by the replay's server. */
static const char *say_effect(const struct rerun *r, struct cs_row_advice it,
                              struct counterparts row, const struct cs_weak_service *service)
{
    const struct cs_language *language = cs_advice_language();
    const struct cs_weak_outage *before = worst_before(it.finding,
                                                       service_with(r->own, service->id));
    const struct left all = left_of(row, service->subject, nullptr);
    const bool helps_all = is_better(all.outage, before);
    const struct cs_weak_outage *after = helps_all ? all.outage
                                                   : left_of(row, service->subject, service).outage;
    if (!is_better(after, before)) {
        const struct cs_placement *placement = all.outage->placement;
        const char *failure = !all.outage->needs_placement
                                  ? all.failure->title
                                  : CS_FILLED(r->arena, language, CS_T_FINDING_PLACED,
                                              {"title", all.failure->title},
                                              {"condition", placement->condition});
        return CS_FILLED(r->arena, language, CS_T_ADVICE_ONLY_IN_REPLAY,
                         {"effect", it.advice->effect}, {"after", say_outage(r->arena, all.outage)},
                         {"failure", failure});
    }
    const char *effect = cs_advice_effect(
        r->arena, after == nullptr ? CS_T_ADVICE_FROM_TO : CS_T_ADVICE_FROM_TO_LONGEST,
        helps_all && service->subject->n_services > 1 ? service->subject->short_name
                                                      : service->name,
        say_outage(r->arena, before), say_outage(r->arena, after));
    return cs_with_condition(r->arena, r->own->scenario->design, cs_remedy_find(it.advice->id),
                             after != nullptr, effect);
}

/* The targets that the row's failures still miss: by how much, and how often. NULL: none. */
static const char *say_missed(struct cs_arena *arena, struct counterparts row)
{
    const struct cs_language *language = cs_advice_language();
    const struct cs_story story = {.arena = arena, .language = language};
    const char *list = nullptr;
    for (size_t i = 0; i < row.changed->n_subjects; i++) {
        const struct cs_weak_subject *subject = &row.changed->subjects[i];
        const struct left left = left_of(row, subject, nullptr);
        if (left.missed == 0) {
            continue;
        }
        const char *text = CS_FILLED(arena, language, CS_T_ADVICE_MISSED_BY,
                                     {"name", subject->short_name},
                                     {"after", say_outage(arena, left.outage)},
                                     {"limit", cs_advice_span(&story, left.missed)});
        double per_year = missed_per_year(row, subject);
        if (per_year > 0.0) {
            text = CS_FILLED(arena, language, CS_T_ADVICE_MISSED_OFTEN, {"missed", text},
                             {"frequency", cs_say_how_often(arena, language, per_year)});
        }
        if (per_year > 0.0 && subject->n_services > 1) {
            text = CS_FILLED(arena, language,
                             subject->is_uneven ? CS_T_WEAK_WORST_MACHINE : CS_T_WEAK_PER_MACHINE,
                             {"frequency", text}, {"machine", left.outage->service->machine});
        }
        list = list == nullptr ? text : cs_arena_printf(arena, "%s; %s", list, text);
    }
    return list == nullptr ? nullptr
                           : CS_FILLED(arena, language, CS_T_ADVICE_STILL_MISSED, {"list", list});
}

static void describe(const struct rerun *r, struct cs_row_advice it, struct counterparts row,
                     struct counterparts losses)
{
    const struct cs_weak_service *service = service_with(row.changed, it.advice->service);
    if (service == nullptr) { /* the change replaces it */
        return;
    }
    const struct cs_weak_outage *outage = left_of(row, service->subject, nullptr).outage;
    const char *effect = say_effect(r, it, row, service);
    const char *missed = say_missed(r->arena, row);
    missed = missed == nullptr && losses.changed != nullptr ? say_missed(r->arena, losses) : missed;
    struct cs_advice_worst *worst = CS_NEW(r->arena, struct cs_advice_worst);
    *worst = (struct cs_advice_worst){.longest = outage == nullptr ? 0 : outage->longest,
                                      .lasts = outage != nullptr && outage->lasts,
                                      .missed = missed != nullptr};
    it.advice->worst = worst;
    it.advice->effect = missed == nullptr ? effect
                                          : cs_arena_printf(r->arena, "%s. %s", effect, missed);
}

static bool describe_rows(void *context, size_t job, const void *result)
{
    const struct rerun *r = context;
    const struct counterparts *rows = result;
    for (size_t i = 0; i < r->count; i++) {
        if (r->job_of[i] == job) {
            describe(r, r->list[i], rows[i], rows[r->count + i]);
        }
    }
    return true;
}

/* ---- Changed designs ---- */

static const struct cs_design *design_with(struct cs_arena *arena, const struct cs_source *source,
                                           const struct cs_advice *advice)
{
    struct cs_change *changes = CS_NEW_ARRAY(arena, struct cs_change, advice->n_changes);
    for (size_t i = 0; i < advice->n_changes; i++) {
        changes[i] = cs_change_of(arena, advice->changes[i]);
    }
    const struct cs_design *design = cs_source_design(
        arena, source, (struct cs_changes){changes, advice->n_changes}, nullptr);
    CS_ASSERT(design != nullptr); /* it was simulated before */
    return design;
}

bool cs_worst_effects_find(struct cs_arena *arena, const struct cs_source *source,
                           const struct cs_weak_search *search, const struct cs_row_advice *list,
                           size_t count, const struct cs_workers *workers)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct rerun r = {.arena = arena,
                      .own = search,
                      .list = list,
                      .count = count,
                      .changed = CS_NEW_ARRAY(scratch, struct cs_scenario, count + 1),
                      .job_of = CS_NEW_ARRAY(scratch, size_t, count + 1)};
    struct cs_batch batch = {.run = search_changed, .take = describe_rows, .context = &r};
    for (size_t i = 0; i < count; i++) {
        CS_ASSERT(list[i].finding->kind == CS_WEAK_SINGLE && list[i].advice->n_changes > 0);
        size_t same = 0;
        while (strcmp(list[same].advice->option, list[i].advice->option) != 0) {
            same++;
        }
        r.job_of[i] = same < i ? r.job_of[same] : batch.count++;
        if (same == i) {
            r.changed[r.job_of[i]] = *search->scenario;
            r.changed[r.job_of[i]].design = design_with(scratch, source, list[i].advice);
        }
    }
    bool whole = !cs_batch_run(workers, &batch).interrupted;
    cs_arena_free(scratch);
    return whole;
}
