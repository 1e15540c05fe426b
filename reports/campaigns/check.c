/* Whether what was simulated is what was computed. If it is not, that is said once. */
#include <string.h>

#include "reports/campaigns/tell.h"

/* The headline if it is one of them, else the first that disagrees; how many do. NULL: none. */
static const struct cs_sizing_service *find_disagreeing(const struct cs_sizing *sizing,
                                                        uint64_t *count)
{
    const struct cs_sizing_service *headline = cs_sizing_headline(sizing);
    const struct cs_sizing_service *found = NULL;
    for (size_t i = 0; i < sizing->n_services; i++) {
        const struct cs_sizing_service *service = &sizing->services[i];
        if (service->disagrees) {
            found = found == NULL || service == headline ? service : found;
            (*count)++;
        }
    }
    return found;
}

bool cs_tell_check(struct cs_document *document, const struct cs_sizing *sizing, const char *whose)
{
    struct cs_arena *arena = document->arena;
    uint64_t count = 0;
    const struct cs_sizing_service *service = find_disagreeing(
        sizing->full != NULL ? sizing->full : sizing, &count); /* single servers are checked */
    if (service == NULL) {
        return false;
    }
    const char *name = cs_sizing_name(document, service->subject);
    bool never_works = service->downtime_us.value > 0.99 * CS_YEAR;
    cs_doc_text(document, CS_INK_BAD,
                CS_SAID(document,
                        never_works            ? CS_T_SIZE_NEVER_WORKS
                        : sizing->n_errors > 0 ? CS_T_SIZE_DISAGREES_ERRORS
                                               : CS_T_SIZE_DISAGREES,
                        {"name", whose == NULL ? name
                                               : CS_SAID(document, CS_T_SIZE_DISAGREES_IN,
                                                         {"name", name}, {"whose", whose})},
                        {"found", cs_say_span(arena, service->downtime_us.value)},
                        {"computed", cs_say_span(arena, service->exact_downtime_us)},
                        {"more", count == 1 ? ""
                                            : CS_SAID(document, CS_T_SIZE_DISAGREES_MORE,
                                                      {"count", cs_say_whole(arena, count - 1)})}));
    return true;
}

static bool has_same_errors(const struct cs_sizing *a, const struct cs_sizing *b)
{
    bool same = a->n_errors == b->n_errors;
    for (size_t i = 0; same && i < a->n_errors; i++) {
        same = strcmp(a->errors[i], b->errors[i]) == 0;
    }
    return same;
}

/* The first ones, and how many more there are. */
static const char *say_errors(const struct cs_document *document, const struct cs_sizing *sizing)
{
    enum { TOLD = 3 };
    struct cs_text text = {0};
    for (size_t i = 0; i < sizing->n_errors && i < TOLD; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : "; ", sizing->errors[i]);
    }
    const char *errors = cs_arena_text(document->arena, text.bytes, text.length);
    cs_text_free(&text);
    return sizing->n_errors <= TOLD
               ? errors
               : CS_SAID(document, CS_T_SIZE_ERRORS_MORE, {"errors", errors},
                         {"count", cs_say_whole(document->arena, sizing->n_errors - TOLD)});
}

void cs_tell_errors(struct cs_document *document, const struct cs_sizing *const *sizings,
                    size_t index, const char *whose)
{
    const struct cs_sizing *sizing = sizings[index];
    bool told = sizing->n_errors == 0;
    for (size_t i = 0; !told && i < index; i++) {
        told = has_same_errors(sizings[i], sizing);
    }
    if (told) {
        return;
    }
    const char *errors = say_errors(document, sizing);
    cs_doc_text(document, CS_INK_DOUBT,
                whose == NULL
                    ? CS_SAID(document, CS_T_SIZE_ERRORS, {"errors", errors})
                    : CS_SAID(document, CS_T_SIZE_ERRORS_IN, {"whose", whose}, {"errors", errors}));
    cs_doc_command(document, sizing->review_command);
}
