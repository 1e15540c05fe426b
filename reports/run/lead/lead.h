/* reports/run/lead/lead.h: the opening sentences of a summary. Each is written whole in
 * language/english/lead.def, and chosen by the run's classification (course.h). Returned
 * texts belong to the story's arena. */
#ifndef CS_DOCUMENT_LEAD_H
#define CS_DOCUMENT_LEAD_H

#include "reports/run/summary.h"

/* What users lose. Texts are "" where there is nothing to say. */
struct cs_user_effects {
    const char *lead;      /* the situation with its worst effect, in one sentence */
    const char *worst;     /* that effect alone */
    const char *further;   /* sentences on the other important harms */
    const char *recording; /* a sentence that recording continues */
    bool has_situation;    /* `lead` names the situation */
};

/* Needs the summary's services, course and risks. */
struct cs_user_effects cs_effects_say(const struct cs_summary *summary);

/* If only some workstations lose log-in for good, a sentence on the others; else NULL. */
const char *cs_other_workstations(const struct cs_summary *summary);

/* The narrative: what was done, how the system reacted, what delayed recovery, and how the run
 * ended; may be "". Needs a summary that is complete except for its sentences. */
const char *cs_tale_say(const struct cs_summary *summary, const struct cs_user_effects *effects);

/* Adds a sentence for each fault or action that interrupted a service; without an outage, for each
 * one that was done. For runs whose situation doesn't name the cause. */
void cs_say_causes(const struct cs_summary *summary, struct cs_text *out);

/* Adds a sentence on the first service that was unavailable for the whole run. */
void cs_say_never_available(const struct cs_summary *summary, struct cs_text *out);

/* Adds a sentence to a paragraph, with a full stop if it has none. NULL and "" add nothing. */
void cs_say_sentence(struct cs_text *out, const char *sentence);

/* Index of the first service of a class; the number of services if there is none. */
size_t cs_place_of_class(const struct cs_summary_services *services, enum cs_service_class rank);

#endif
