/* language/outcome/story.h: names, counts and spans of a trace as text, for studies and
 * reports. Results are the story's arena's. */
#ifndef CS_LANGUAGE_OUTCOME_STORY_H
#define CS_LANGUAGE_OUTCOME_STORY_H

#include "language/language.h"
#include "outcome/outages.h"

/* cs_story_read, with the language that all functions of reports/ need. */
struct cs_story *cs_story_new(struct cs_arena *arena, const struct cs_trace *trace);

/* The variant of the language that fits the story. */
const struct cs_language *cs_story_language(const struct cs_story *story,
                                            const struct cs_language *language);

/* What a resource of the cluster runs: "SQL Server", "Event Server"; NULL: the trace names nothing,
 * or there are several that would have the same name. */
const char *cs_story_program(const struct cs_story *story, const char *resource);

/* What runs in the role first: "SQL Server" of "SQL Server (SQLCLUSTER)"; else its name. */
const char *cs_story_role_name(const struct cs_story *story, const struct cs_told *role);

/* The label of a service or role: "Log in", "Recording on REC1", "Log in at OPS1". */
const char *cs_service_name(struct cs_arena *arena, const struct cs_language *language,
                            const char *id);

/* "role SQL Server", "node Cluster1", "Cluster1's Windows". */
void cs_story_who(const struct cs_story *story, const char *subject, struct cs_text *out);

/* Why a resource or service is available or not, for people: "its node is down". Only for a record
 * of this kind (CS_KIND_WORK) that gives a reason. */
const char *cs_story_why_work(const struct cs_story *story, const struct cs_record *record);

/* A duration, rounded as in every report: below ten seconds to a tenth, from one hour on to the
 * minute, else to the second: "8.3 s", "1 min 52 s", "2 min", "1 h 5 min". */
void cs_story_short_span(const struct cs_story *story, cs_time span, struct cs_text *out);

/* What that rounds to. */
cs_time cs_story_short_unit(cs_time span);

/* The log and the level of a Windows event, as Get-WinEvent names them; static. */
struct cs_event_words {
    const char *log, *level;
};
struct cs_event_words cs_event_words(const struct cs_record *event);

/* A list of names that does not grow with the design: "A, B, C, D and 7 more". Start with {0}. */
enum { CS_FEW_NAMES = 4 };
struct cs_few_names {
    const char *shown[CS_FEW_NAMES];
    size_t count;
};

/* Keeps the pointer. A name that is shown already is not added. */
void cs_few_names_add(struct cs_few_names *list, const char *name);
const char *cs_few_names_text(const struct cs_story *story, const struct cs_few_names *list,
                              const char *separator);

/* The text with the list in its hole {names}, as "A, B and C", and their number in {count}. */
const char *cs_few_names_fill(const struct cs_story *story, enum cs_fixed_text text,
                              const struct cs_few_names *list);
const char *cs_few_names_and(const struct cs_story *story, const struct cs_few_names *list);

/* "N1, N2 and N3" of a trace's "N1, N2, N3". */
const char *cs_nodes_and(const struct cs_story *story, const char *nodes);

const char *cs_count_text(const struct cs_story *story, size_t count);
const char *cs_span_text(const struct cs_story *story, cs_time span);

#endif
