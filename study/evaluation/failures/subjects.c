/* Groups the services of a search into subjects, and finds a finding's effect on each subject. */
#include <string.h>

#include "campaign/subjects.h"
#include "language/english/findings.h"
#include "language/language.h"
#include "language/numbers.h"
#include "models/design/protection.h"
#include "study/evaluation/failures/table.h"

/* ---- Subjects ---- */

/* The servers of a family that nobody has asked about are one subject, too. */
static void add_family(struct cs_weak_search *search, size_t first)
{
    struct cs_weak_subject *subject = &search->subjects[search->n_subjects++];
    const struct cs_weak_service *service = &search->services[first];
    *subject = (struct cs_weak_subject){
        .id = service->id, .name = service->name, .short_name = service->name};
    for (size_t s = first; s < search->n_services; s++) {
        if (search->services[s].subject == nullptr &&
            cs_is_same_service_family(search->services[s].id, service->id)) {
            search->services[s].subject = subject;
            subject->n_services++;
        }
    }
    if (subject->n_services > 1) {
        subject->id = cs_service_family(search->arena, service->id);
        subject->short_name = cs_story_name(subject->id);
        subject->name = CS_FILLED(search->arena, cs_languages[0], CS_T_FINDING_EACH_SERVER,
                                  {"name", subject->short_name}, {"machine", service->machine},
                                  {"count", cs_say_whole(search->arena, subject->n_services)});
    }
}

static void compare_servers(const struct cs_weak_search *search)
{
    const struct cs_design *design = search->scenario->design;
    const struct cs_class_member *classes = cs_classes_of(search->arena, design);
    for (struct cs_weak_subject *it = search->subjects; it < search->subjects + search->n_subjects;
         it++) {
        int class = CS_NONE;
        for (size_t s = 0; it->n_services > 1 && s < search->n_services; s++) {
            const struct cs_weak_service *service = &search->services[s];
            const int computer = cs_computer_of_service(design, service->id);
            if (service->subject != it) {
                it->is_rest = it->is_rest || cs_is_same_service_family(service->id, it->id);
            } else if (computer != CS_NONE) {
                it->is_uneven = it->is_uneven ||
                                (class != CS_NONE && classes[computer].first != class);
                class = classes[computer].first;
            }
        }
    }
}

static void find_recorders(const struct cs_weak_search *search)
{
    const struct cs_design *design = search->scenario->design;
    const struct cs_class_member *classes = cs_classes_of(search->arena, design);
    for (size_t s = 0; s < search->n_services; s++) {
        struct cs_weak_service *service = &search->services[s];
        const struct cs_component *it = cs_recorder_of_service(design, service->id);
        if (it != nullptr) {
            service->recorder = &it->recorder;
            service->recorder_class = it->computer == CS_NONE ? CS_NONE
                                                              : classes[it->computer].first;
        }
    }
}

/* Counts the cameras of the subject's servers that `chosen` (by service) marks; NULL marks all. */
static struct cs_camera_counts count_cameras(const struct cs_weak_search *search,
                                             const struct cs_weak_subject *subject,
                                             const bool *chosen)
{
    int *list = CS_NEW_ARRAY(search->arena, int, subject->n_services + 1);
    struct cs_camera_counts counts = {.list = list,
                                      .total = search->scenario->design->xprotect.cameras};
    for (size_t s = 0; s < search->n_services; s++) {
        const struct cs_recorder *it = search->services[s].recorder;
        if (it == nullptr || search->services[s].subject != subject ||
            (chosen != nullptr && !chosen[s])) {
            continue;
        }
        counts.area = counts.count == 0 || cs_same_text(counts.area, it->area) ? it->area : nullptr;
        size_t at = counts.count++;
        for (; at > 0 && list[at - 1] < it->cameras; at--) {
            list[at] = list[at - 1];
        }
        list[at] = it->cameras;
    }
    return counts;
}

void cs_subjects_list(struct cs_weak_search *search, struct cs_subject_list asked)
{
    search->subjects = CS_NEW_ARRAY(search->arena, struct cs_weak_subject,
                                    search->n_services + asked.count + 1);
    for (const struct cs_subject *it = asked.list; it < asked.list + asked.count; it++) {
        struct cs_weak_subject *subject = &search->subjects[search->n_subjects++];
        *subject = (struct cs_weak_subject){.id = it->id,
                                            .name = it->name,
                                            .short_name = it->short_name,
                                            .n_services = it->n_services,
                                            .is_asked = true,
                                            .has_limit = cs_weak_judges(it->target)};
        for (size_t s = 0; s < search->n_services; s++) {
            if (cs_is_one_of(search->services[s].id, it->services, it->n_services)) {
                search->services[s].subject = subject;
            }
        }
    }
    for (size_t s = 0; s < search->n_services; s++) {
        if (search->services[s].subject == nullptr) {
            add_family(search, s);
        }
    }
    search->asked = asked;
    compare_servers(search);
    if (search->scenario->design->xprotect.counts_cameras) {
        find_recorders(search);
        for (size_t i = 0; i < search->n_subjects; i++) {
            search->subjects[i].cameras = count_cameras(search, &search->subjects[i], nullptr);
        }
    }
}

/* ---- Effects on subjects ---- */

bool cs_is_worse_alone(const struct cs_weak_outage *a, const struct cs_weak_outage *b)
{
    if (!a->lasts || !b->lasts) {
        return a->lasts || (!b->lasts && a->longest > b->longest);
    }
    if (a->servers != b->servers) {
        return a->servers > b->servers;
    }
    /* Of two persistent outages, the one with more downtime per year is the better example. */
    const double clearly = 1.25;
    if (a->downtime_per_year > clearly * b->downtime_per_year ||
        b->downtime_per_year > clearly * a->downtime_per_year) {
        return a->downtime_per_year > b->downtime_per_year;
    }
    return a->recovery != b->recovery ? a->recovery > b->recovery
                                      : b->needs_placement && !a->needs_placement;
}

static struct cs_weak_effect *effect_on(struct cs_weak_effect *effects, size_t *count,
                                        const struct cs_weak_failure *failure,
                                        const struct cs_weak_outage *outage)
{
    for (size_t i = 0; i < *count; i++) {
        if (effects[i].outage->service->subject == outage->service->subject) {
            return &effects[i];
        }
    }
    effects[*count] = (struct cs_weak_effect){.failure = failure, .outage = outage};
    return &effects[(*count)++];
}

/* An identical recording server interrupts its own recording and cameras, not this service's. */
size_t cs_times_for(const struct cs_weak_failure *failure, const struct cs_weak_service *service)
{
    return cs_service_server(service->id) != nullptr || service->rank == CS_SERVICE_VIDEO
               ? 1
               : failure->stands_for;
}

/* `yearly` has the sums so far: by service. Live video counts for the cameras of `recording`. */
static void add_failure(const struct cs_weak_search *search, const struct cs_weak_failure *failure,
                        struct cs_weak_effect *effects, size_t *count, double *yearly,
                        const struct cs_weak_service *recording)
{
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        struct cs_weak_effect *effect = effect_on(effects, count, failure, outage);
        if (effect != effects && cs_is_worse_alone(outage, effect->outage)) {
            effect->failure = failure;
            effect->outage = outage;
        }
        double *sum = &yearly[outage->service - search->services];
        if (outage->service->rank != CS_SERVICE_VIDEO || recording == nullptr ||
            !cs_spares_cameras(search, failure, recording)) {
            *sum += (double)cs_times_for(failure, outage->service) * outage->downtime_per_year;
        }
        effect->downtime_per_year = *sum > effect->downtime_per_year ? *sum
                                                                     : effect->downtime_per_year;
        effect->missed = effect->missed || outage->missed;
    }
}

/* How often per year the failure interrupts the subject of `shown`. If `shown` persists, only
 * persistent outages count. */
static double outages_per_year(const struct cs_weak_failure *failure,
                               const struct cs_weak_outage *shown)
{
    double most = 0.0;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        double share = shown->lasts ? outage->lasting_share : outage->share;
        most = outage->service->subject == shown->service->subject && share > most ? share : most;
    }
    return failure->per_year * (double)failure->stands_for * most;
}

/* Marks the recording servers that the failure, or one that it represents, interrupts. If `shown`
 * persists, only persistent outages count. */
static void mark_servers(const struct cs_weak_search *search, const struct cs_weak_failure *failure,
                         const struct cs_weak_outage *shown, bool *chosen)
{
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_service *own = failure->outages[i].service;
        if (own->recorder == nullptr || (shown->lasts && !failure->outages[i].lasts)) {
            continue;
        }
        chosen[own - search->services] = true;
        for (size_t s = 0; failure->stands_for > 1 && s < search->n_services; s++) {
            chosen[s] = chosen[s] || search->services[s].recorder_class == own->recorder_class;
        }
    }
}

static struct cs_camera_counts cameras_at_risk(const struct cs_weak_search *search,
                                               const struct cs_weak_finding *finding,
                                               const struct cs_weak_outage *shown)
{
    bool *chosen = CS_NEW_ARRAY(search->arena, bool, search->n_services);
    mark_servers(search, finding->steps[0].failure, shown, chosen);
    for (size_t i = 0; i < finding->n_failures; i++) {
        mark_servers(search, finding->failures[i], shown, chosen);
    }
    return count_cameras(search, shown->service->subject, chosen);
}

void cs_effects_find(const struct cs_weak_search *search, struct cs_weak_finding *finding)
{
    const struct cs_weak_failure *shown = finding->steps[0].failure;
    struct cs_weak_effect *effects = CS_NEW_ARRAY(search->arena, struct cs_weak_effect,
                                                  search->n_subjects);
    double *yearly = CS_NEW_ARRAY(search->arena, double, search->n_services);
    const struct cs_weak_service *recording = cs_recording_struck(search, shown);
    add_failure(search, shown, effects, &finding->n_effects, yearly, recording);
    for (size_t i = 0; i < finding->n_failures; i++) {
        finding->outages_per_year += outages_per_year(finding->failures[i], effects->outage);
        if (finding->failures[i] != shown) {
            add_failure(search, finding->failures[i], effects, &finding->n_effects, yearly,
                        recording);
        }
    }
    for (struct cs_weak_effect *it = effects; it < effects + finding->n_effects; it++) {
        if (it->outage->service->recorder != nullptr) {
            it->cameras = cameras_at_risk(search, finding, it->outage);
        }
    }
    finding->effects = effects;
    finding->downtime_per_year = effects->downtime_per_year;
}
