/* cli/advice/services.c: the services that recommendations are measured on. */
#include <stdlib.h>
#include <string.h>

#include "cli/advice/advising.h"

static bool misses_target(const struct cs_judgement *judgement, const char *id)
{
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (verdict->verdict == CS_VERDICT_FAIL && verdict->expect != NULL &&
            strcmp(verdict->expect->what, "target-outage") == 0 &&
            strcmp(verdict->expect->subject, id) == 0) {
            return true;
        }
    }
    return false;
}

/* 0 for the most important service. */
static size_t rank_of(const struct cs_advised_service *service)
{
    static const char *const first[] = {"client/Recording", "client/Live and playback",
                                        "client/Log in", "client/Events and alarms"};
    size_t length = strcspn(service->id, ",");
    size_t rank = 0;
    while (rank < CS_LEN(first) &&
           (strlen(first[rank]) != length || strncmp(service->id, first[rank], length) != 0)) {
        rank++;
    }
    return service->missed ? rank : rank + CS_LEN(first) + 1;
}

static int by_importance(const void *a, const void *b)
{
    const struct cs_advised_service *left = a;
    const struct cs_advised_service *right = b;
    return rank_of(left) != rank_of(right) ? (rank_of(left) > rank_of(right) ? 1 : -1)
           : left->own != right->own
               ? (left->own < right->own ? 1 : -1)
               : (left->served > right->served) - (left->served < right->served);
}

void cs_search_services(struct cs_search *search)
{
    const struct cs_report own = cs_report_make(search->story, search->judgement, NULL, "");
    enum cs_served_kind kind = cs_doc_has_people(&own) ? CS_SERVED_CLIENT : CS_SERVED_ROLE;
    search->services = CS_NEW_ARRAY(search->arena, struct cs_advised_service,
                                    own.outages->count + 1);
    for (size_t i = 0; i < own.outages->count; i++) {
        const struct cs_served *served = &own.outages->served[i];
        if (served->kind == kind && served->known && !served->told->is_core_group) {
            search->services[search->n_services++] = (struct cs_advised_service){
                .id = served->told->id,
                .name = served->told->name,
                .own = served->total,
                .longest = served->longest,
                .missed = misses_target(search->judgement, served->told->id),
                .often = served->n_outages > 1,
                .lasts = cs_doc_is_still_out(served),
                .served = served};
        }
    }
    qsort(search->services, search->n_services, sizeof *search->services, by_importance);
}
