/* reports/campaigns/average.c: see average.h. */
#include "reports/campaigns/average.h"

#include <string.h>

size_t cs_length_of_kind(const struct cs_sizing_service *service)
{
    const char *comma = service->kind == CS_SIZING_CLIENT ? strstr(service->subject, ", ") : NULL;
    return comma == NULL ? strlen(service->subject) : (size_t)(comma - service->subject);
}

bool cs_is_of_kind(const struct cs_sizing_service *a, const struct cs_sizing_service *b)
{
    size_t length = cs_length_of_kind(a);
    return length == cs_length_of_kind(b) && strncmp(a->subject, b->subject, length) == 0;
}

static void add(struct cs_estimate *sum, const struct cs_estimate *more)
{
    sum->value += more->value;
    sum->low += more->low;
    sum->high += more->high;
    sum->known = sum->known && more->known;
}

static void divide(struct cs_estimate *sum, size_t count)
{
    sum->value /= (double)count;
    sum->low /= (double)count;
    sum->high /= (double)count;
}

size_t cs_average_kind(const struct cs_sizing *sizing, size_t first,
                       struct cs_sizing_service *average)
{
    const struct cs_sizing_service *one = &sizing->services[first];
    const struct cs_estimate nothing = {.known = true};
    size_t count = 0;
    *average = (struct cs_sizing_service){.subject = one->subject,
                                          .kind = one->kind,
                                          .availability = nothing,
                                          .downtime_us = nothing,
                                          .outages = nothing};
    for (size_t i = 0; i < sizing->n_services; i++) {
        const struct cs_sizing_service *service = &sizing->services[i];
        if (!cs_is_of_kind(one, service)) {
            continue;
        }
        if (i < first) {
            return 0;
        }
        add(&average->availability, &service->availability);
        add(&average->downtime_us, &service->downtime_us);
        add(&average->outages, &service->outages);
        average->seen += service->seen;
        average->planned_us += service->planned_us;
        average->planned_outages += service->planned_outages;
        count++;
    }
    divide(&average->availability, count);
    divide(&average->downtime_us, count);
    divide(&average->outages, count);
    average->planned_us /= (int64_t)count;
    average->planned_outages /= (double)count;
    return count;
}

const char *cs_average_subject(const struct cs_document *document,
                               const struct cs_sizing_service *average, size_t count)
{
    struct cs_arena *arena = document->arena;
    const char *kind = cs_arena_text(arena, average->subject, cs_length_of_kind(average));
    return CS_SAID(document, CS_T_SIZE_AVERAGE_OF, {"name", kind},
                   {"count", cs_say_whole(arena, count)});
}
