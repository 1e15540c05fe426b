/* Judges services against the single failures of one type. */
#include "models/design/protection.h"
#include "reports/language/language.h"
#include "study/evaluation/failures/unstored.h"
#include "study/faults/losses.h"
#include "study/weak_points/search.h"

bool cs_is_worse_case(const struct cs_weak_outage *a, const struct cs_weak_outage *b)
{
    if (!a->missed && !b->missed && a->at_most != b->at_most) {
        return a->at_most > b->at_most;
    }
    return a->missed != b->missed                               ? a->missed
           : a->lasts && b->lasts && a->recovery != b->recovery ? a->recovery > b->recovery
                                                                : cs_is_worse_alone(a, b);
}

static void judge(const struct cs_weak_search *search, const struct cs_weak_failure *failure,
                  const bool *is_judged, struct cs_outage_verdict *verdict)
{
    bool missed = false;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (!is_judged[outage->service - search->services]) {
            continue;
        }
        if (verdict->outage == NULL || cs_is_worse_case(outage, verdict->outage)) {
            verdict->outage = outage;
            verdict->failure = failure;
        }
        missed = missed || outage->missed;
    }
    verdict->n_failures += failure->stands_for;
    verdict->n_missed += missed ? failure->stands_for : 0;
}

double cs_missed_per_year(const struct cs_weak_failure *failure,
                          const struct cs_weak_service *service)
{
    for (size_t i = 0; !failure->planned && i < failure->n_outages; i++) {
        if (failure->outages[i].service == service) {
            return failure->per_year * (double)cs_times_for(failure, service) *
                   failure->outages[i].missed_share;
        }
    }
    return 0.0;
}

static double missed_after(const struct cs_weak_search *search,
                           const struct cs_weak_service *service, enum cs_failure_type type)
{
    double sum = 0.0;
    for (size_t i = 0; i < search->count; i++) {
        const struct cs_weak_failure *failure = &search->failures[i];
        sum += failure->after == type ? cs_missed_per_year(failure, service) : 0.0;
    }
    return sum;
}

const struct cs_weak_service *cs_most_missed(const struct cs_weak_search *search,
                                             const char *const *services, size_t count,
                                             enum cs_failure_type type)
{
    const struct cs_weak_service *worst = NULL;
    double most = 0.0;
    for (size_t s = 0; s < search->n_services; s++) {
        const struct cs_weak_service *service = &search->services[s];
        double missed = cs_is_one_of(service->id, services, count)
                            ? missed_after(search, service, type)
                            : 0.0;
        worst = missed > most ? service : worst;
        most = missed > most ? missed : most;
    }
    return worst;
}

struct cs_outage_verdict cs_weak_verdict(const struct cs_weak_search *search,
                                         const char *const *services, size_t count,
                                         enum cs_failure_type type)
{
    CS_ASSERT(type != CS_AFTER_MAINTENANCE);
    struct cs_outage_verdict verdict = {.type = type};
    bool *is_judged = CS_NEW_ARRAY(search->arena, bool, search->n_services + 1);
    for (size_t s = 0; s < search->n_services; s++) {
        const struct cs_weak_service *service = &search->services[s];
        is_judged[s] = cs_is_one_of(service->id, services, count);
        if (is_judged[s]) {
            verdict.limit = service->limits[type];
            verdict.is_always_out = verdict.is_always_out || service->is_always_out;
        }
    }
    for (size_t i = 0; i < search->count; i++) {
        const struct cs_weak_failure *failure = &search->failures[i];
        if (failure->after == type && cs_can_be_second(failure)) {
            judge(search, failure, is_judged, &verdict);
        }
    }
    verdict.missed_per_year = missed_after(search, cs_most_missed(search, services, count, type),
                                           type);
    return verdict;
}

/* ---- Of a result ---- */

/* Whether the limit that was given for `given` applies to any failure of the design. */
static bool is_tested(const struct cs_weak_subject *subject, const struct cs_service_target *target,
                      enum cs_failure_type given)
{
    bool any = false;
    for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        any = any || (subject->verdicts[type].n_failures > 0 && subject->verdicts[type].limit > 0 &&
                      cs_outage_limit_type(target, type) == given);
    }
    return any;
}

static const char *premise_of(const struct cs_design *design,
                              const struct cs_service_target *target)
{
    const char *const *texts = cs_languages[0]->texts;
    if (cs_has_unplaced_backups(design, target)) {
        return texts[CS_T_WEAK_LOSS_NO_PLACE];
    }
    return cs_count_domains(design, CS_DOMAIN_SITE) == 0 ? texts[CS_T_WEAK_LOSS_NO_SITE] : NULL;
}

/* Fills `loss` with the worst failure, and of equal ones the most frequent. Returns whether that
 * decides the target: unknown backups and outages in which nothing is stored may still miss it. */
static bool judge_loss(const struct cs_weak_search *search, const struct cs_service_target *target,
                       struct cs_weak_loss *loss)
{
    const struct cs_design *design = search->scenario->design;
    const struct cs_failure_losses all = cs_failure_losses_of(search->arena, search->catalogue,
                                                              target);
    bool is_open = target->unstored != NULL || all.is_unknown;
    if (all.count > 0 && all.list->most > 0) {
        loss->most = all.list->most;
        loss->failure = all.list->failure->title;
    }
    loss->premise = loss->most > loss->limit ? NULL : premise_of(design, target);
    return loss->most > loss->limit || (loss->most > 0 && !is_open);
}

/* Adds the subject's limits that no single failure tests; returns whether one tests any. */
static bool list_unchecked(struct cs_arena *arena, const struct cs_weak_subject *subject,
                           const struct cs_service_target *target, bool is_loss_judged,
                           bool is_loss_due, const char **list, struct cs_weak_points *points)
{
    size_t *count = &points->n_unchecked;
    static const enum cs_fixed_text texts[] = {CS_T_FINDING_AVAILABILITY, CS_T_FINDING_DATA_LOSS,
                                               CS_T_FINDING_MAINTENANCE};
    const int64_t limits[] = {target->availability, is_loss_judged ? 0 : target->data_loss,
                              target->after[CS_AFTER_MAINTENANCE]};
    bool any = is_tested(subject, target, CS_AFTER_OTHER);
    for (size_t k = 0; k < CS_LEN(limits); k++) {
        if (limits[k] > 0) {
            list[(*count)++] = CS_FILLED(arena, cs_languages[0], texts[k], {"name", subject->name});
            if (texts[k] == CS_T_FINDING_DATA_LOSS && is_loss_due) {
                points->untested[points->n_untested++] = list[*count - 1];
            }
        }
    }
    for (enum cs_failure_type type = CS_AFTER_OTHER + 1; type < CS_AFTER_MAINTENANCE; type++) {
        if (is_tested(subject, target, type)) {
            any = true;
        } else if (target->after[type] > 0) {
            list[(*count)++] = CS_FILLED(arena, cs_languages[0], CS_T_FINDING_NO_SUCH_FAILURE,
                                         {"name", subject->name},
                                         {"type", cs_failure_types[type].title});
            points->untested[points->n_untested++] = list[*count - 1];
        }
    }
    return any;
}

void cs_verdicts_find(const struct cs_weak_search *search, struct cs_weak_points *points)
{
    enum { OTHER_LIMITS = 2 }; /* availability and data loss */
    size_t room = (CS_AFTER_TYPES + OTHER_LIMITS) * search->asked.count + search->asked.n_untested;
    const char **unchecked = CS_NEW_ARRAY(search->arena, const char *, room + 1);
    points->untested = CS_NEW_ARRAY(search->arena, const char *, room + 1);
    struct cs_weak_loss *losses = CS_NEW_ARRAY(search->arena, struct cs_weak_loss,
                                               search->asked.count + 1);
    const struct cs_weak_search *footage = cs_footage_search(search->arena, search->scenario);
    for (size_t i = 0; i < search->asked.count; i++) {
        const struct cs_subject *asked = &search->asked.list[i];
        struct cs_weak_subject *subject = &search->subjects[i];
        for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
            subject->verdicts[type] = cs_weak_verdict(search, asked->services, asked->n_services,
                                                      type);
        }
        if (asked->target == NULL) {
            continue;
        }
        struct cs_weak_loss loss = {.name = subject->name, .limit = asked->target->data_loss};
        bool is_footage = loss.limit > 0 && cs_recorder_of_service(search->scenario->design,
                                                                   asked->target->subject) != NULL;
        bool is_loss_judged = is_footage ? cs_judge_footage(footage, asked, &loss)
                                         : judge_loss(search, asked->target, &loss);
        if (asked->target->loss_after != 0) {
            loss.after = cs_failure_types_title(search->arena, asked->target->loss_after);
        }
        if (is_loss_judged) {
            losses[points->n_losses++] = loss;
        }
        if (list_unchecked(search->arena, subject, asked->target, is_loss_judged,
                           is_footage || asked->target->unstored == NULL, unchecked, points)) {
            points->n_targets += asked->n_services;
        }
    }
    for (size_t i = 0; i < search->asked.n_untested; i++) {
        unchecked[points->n_unchecked++] = search->asked.untested[i];
        points->untested[points->n_untested++] = search->asked.untested[i];
    }
    points->losses = losses;
    points->unchecked = unchecked;
    points->subjects = search->subjects;
    points->n_subjects = search->n_subjects;
}
