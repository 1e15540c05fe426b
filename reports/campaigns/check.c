/* Whether what was simulated is what was computed. If it is not, that is said once. */
#include <string.h>

#include "language/english/campaigns.h"
#include "reports/campaigns/tell.h"

/* The headline if it is one of them, else the first that disagrees; how many do. NULL: none. */
static const struct cs_campaign_service *find_disagreeing(const struct cs_campaign_result *result,
                                                          uint64_t *count)
{
    const struct cs_campaign_service *headline = cs_campaign_result_headline(result);
    const struct cs_campaign_service *found = nullptr;
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *service = &result->services[i];
        if (service->disagrees) {
            found = found == nullptr || service == headline ? service : found;
            (*count)++;
        }
    }
    return found;
}

bool cs_tell_check(struct cs_document *document, const struct cs_campaign_result *result,
                   bool has_errors, const char *whose)
{
    struct cs_arena *arena = document->arena;
    uint64_t count = 0;
    const struct cs_campaign_service *service = find_disagreeing(
        result->full != nullptr ? result->full : result, &count); /* single servers are checked */
    if (service == nullptr) {
        return false;
    }
    const char *name = cs_campaign_name(document, service->subject);
    bool never_works = service->downtime_us.value > 0.99 * CS_YEAR;
    cs_doc_text(document, CS_INK_BAD,
                CS_SAID(document,
                        never_works  ? CS_T_SIZE_NEVER_WORKS
                        : has_errors ? CS_T_SIZE_DISAGREES_ERRORS
                                     : CS_T_SIZE_DISAGREES,
                        {"name", whose == nullptr ? name
                                                  : CS_SAID(document, CS_T_SIZE_DISAGREES_IN,
                                                            {"name", name}, {"whose", whose})},
                        {"found", cs_say_span(arena, service->downtime_us.value)},
                        {"computed", cs_say_span(arena, service->exact_downtime_us)},
                        {"more", count == 1 ? ""
                                            : CS_SAID(document, CS_T_SIZE_DISAGREES_MORE,
                                                      {"count", cs_say_whole(arena, count - 1)})}));
    return true;
}

static bool has_same_errors(const struct cs_campaign_result *a, const struct cs_campaign_result *b)
{
    bool same = a->n_errors == b->n_errors;
    for (size_t i = 0; same && i < a->n_errors; i++) {
        same = strcmp(a->errors[i], b->errors[i]) == 0;
    }
    return same;
}

/* The first ones, and how many more there are. */
static const char *say_errors(const struct cs_document *document,
                              const struct cs_campaign_result *result)
{
    enum { TOLD = 3 };
    struct cs_text text = {0};
    for (size_t i = 0; i < result->n_errors && i < TOLD; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : "; ", result->errors[i]);
    }
    const char *errors = cs_arena_text(document->arena, text.bytes, text.length);
    cs_text_free(&text);
    return result->n_errors <= TOLD
               ? errors
               : CS_SAID(document, CS_T_SIZE_ERRORS_MORE, {"errors", errors},
                         {"count", cs_say_whole(document->arena, result->n_errors - TOLD)});
}

void cs_tell_errors(struct cs_document *document, const struct cs_campaign_result *const *results,
                    size_t index, const char *whose)
{
    const struct cs_campaign_result *result = results[index];
    bool told = result->n_errors == 0;
    for (size_t i = 0; !told && i < index; i++) {
        told = has_same_errors(results[i], result);
    }
    if (told) {
        return;
    }
    const char *errors = say_errors(document, result);
    cs_doc_text(document, CS_INK_DOUBT,
                whose == nullptr
                    ? CS_SAID(document, CS_T_SIZE_ERRORS, {"errors", errors})
                    : CS_SAID(document, CS_T_SIZE_ERRORS_IN, {"whose", whose}, {"errors", errors}));
    cs_doc_command(document, result->review_command);
}
