/* reports/campaigns/average.h: a service that several components provide, such as recording by many
 * recording servers, as one: what they have on average. */
#ifndef CS_AVERAGE_H
#define CS_AVERAGE_H

#include "reports/campaigns/tell.h"

/* The length of "client/Recording" in "client/Recording, Recording Server REC1". */
size_t cs_length_of_kind(const struct cs_sizing_service *service);
bool cs_is_of_kind(const struct cs_sizing_service *a, const struct cs_sizing_service *b);

/* How many services are of the kind of services[first], and in `average` what they have on average,
 * without durations of single outages. 0: another one comes before it. The ranges are those of
 * components that always fail together, which are the widest. */
size_t cs_average_kind(const struct cs_sizing *sizing, size_t first,
                       struct cs_sizing_service *average);

/* "client/Recording, average of 2" */
const char *cs_average_subject(const struct cs_document *document,
                               const struct cs_sizing_service *average, size_t count);

#endif
