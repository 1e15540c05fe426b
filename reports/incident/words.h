/* reports/incident/words.h: records, times and lengths of a real cluster in words. All texts are
 * the arena's, and sentences have no final period. */
#ifndef CS_INCIDENT_WORDS_H
#define CS_INCIDENT_WORDS_H

#include "import/incident.h"
#include "language/language.h"

#define CS_INCIDENT_MEMORY ((size_t)1 << 30) /* the most that an output takes */

/* Assumed: if a bound is unknown, a smaller minimum would only read as a short interruption. */
#define CS_TELLING_MINIMUM (3 * CS_SECOND)

struct cs_log_words {
    struct cs_arena *arena;
    const struct cs_language *language;
    const struct cs_log_evidence *evidence;
    int zone_minutes;
    const char *day;               /* whose times need no date; NULL: all have one */
    const char *const *file_names; /* of the evidence's files; NULL: their own */
};

#define CS_LOG_SAY(words, text, ...)                                                               \
    CS_FILLED((words)->arena, (words)->language, (text), __VA_ARGS__)

/* ---- words.c ---- */

const char *cs_log_fixed(const struct cs_log_words *words, enum cs_fixed_text text);

/* "1,234" */
const char *cs_log_number(const struct cs_log_words *words, uint64_t count);

/* Two texts with a blank between them. Either may be NULL. */
const char *cs_log_joined(const struct cs_log_words *words, const char *first, const char *second);

/* Whether the text begins with "node 2", as a node is called that the log only numbers. */
bool cs_log_is_numbered(const char *text);

/* The first few different names of many. Start with {0}. */
struct cs_log_names {
    const char *list[3];
    size_t count;
    bool has_others;
};

void cs_log_names_add(struct cs_log_names *names, const char *name);

/* "A", "A, B and C", "A, B, C and others"; NULL: there is none. */
const char *cs_log_names_text(const struct cs_log_words *words, const struct cs_log_names *names);

/* "21:53:42", or "2017-10-23 21:53:42" on another day than that of `words`. */
const char *cs_log_time(const struct cs_log_words *words, cs_instant at);

/* The same with milliseconds. */
const char *cs_log_exact_time(const struct cs_log_words *words, cs_instant at);

/* "2017-10-23 18:51:58 to 21:53:54" */
const char *cs_log_period_text(const struct cs_log_words *words, cs_instant first, cs_instant last);

/* The name of the evidence's file at this place. */
const char *cs_log_file_name(const struct cs_log_words *words, size_t place);

/* "NODE1_cluster.log, line 12" */
const char *cs_log_source(const struct cs_log_words *words, const struct cs_log_line *line);

/* The same for a place. */
const char *cs_log_place_text(const struct cs_log_words *words, const struct cs_log_place *place);

/* Its original text in quotation marks. The general advice at the end of a long Windows event or of
 * a message of SQL Server is left out. */
const char *cs_log_quote(const struct cs_log_words *words, const struct cs_log_line *line);

/* The same with its file and line. */
const char *cs_log_citation(const struct cs_log_words *words, const struct cs_log_line *line);

/* "SQL Server (VIDEO)"; `instance` may be NULL. */
const char *cs_log_sql_name(const struct cs_log_words *words, const char *instance);

/* What was interrupted: "VMS", "Resource Disk 1", "Cluster Group (core group)". Instances on
 * different nodes can have one name, so one of several has its node. */
const char *cs_interruption_label(const struct cs_log_words *words,
                                  const struct cs_incident *incident,
                                  const struct cs_interruption *interruption);

/* Whether the logs bound its beginning. They don't if it counts from the loss of a node, and don't
 * show how long the cluster needed to notice that. */
bool cs_interruption_has_begin(const struct cs_interruption *interruption);

/* Whether they bound both of its ends. */
bool cs_interruption_is_bounded(const struct cs_interruption *interruption);

/* Whether its length is told with two figures. */
bool cs_interruption_is_range(const struct cs_log_words *words,
                              const struct cs_interruption *interruption);

/* Whether only that time is missing. */
bool cs_interruption_lacks_detection(const struct cs_interruption *interruption);

/* "at most 3 min", where a later record bounds an unknown end; else NULL. */
const char *cs_interruption_at_most(const struct cs_log_words *words,
                                    const struct cs_interruption *interruption);

/* What the records prove of its length, rounded down; NULL: less than a millisecond. */
const char *cs_interruption_least(const struct cs_log_words *words,
                                  const struct cs_interruption *interruption);

/* "12 s", "0.4 s to 7.5 s", "at least 50 s", "unknown" */
const char *cs_interruption_length(const struct cs_log_words *words,
                                   const struct cs_interruption *interruption);

/* The same where nothing else says that a bound is missing, and "unknown" says too little:
 * "end not in the logs". */
const char *cs_interruption_brief(const struct cs_log_words *words,
                                  const struct cs_interruption *interruption);

/* ---- sentences.c ---- */

/* A sentence that may begin with "node 2". Names keep their spelling. */
const char *cs_log_capitalised(const struct cs_log_words *words, const char *sentence);

/* What a record says: "NODE1 lost quorum". */
const char *cs_log_sentence(const struct cs_log_words *words, const struct cs_log_line *line);

/* Whether it is SQL Server's record that its node has lost quorum. */
bool cs_log_is_sql_quorum(const struct cs_message *message);

/* Whether only its original text says what the problem is. */
bool cs_log_is_vague(const struct cs_message *message);

/* A cause with its file and line: in plain words where these say all, else quoted. */
const char *cs_log_cause(const struct cs_log_words *words, const struct cs_log_line *line);

/* `sentence`, which is about `line`. If that is vague, at most `most` bytes of its text follow. */
const char *cs_log_with_quote(const struct cs_log_words *words, const char *sentence,
                              const struct cs_log_line *line, size_t most);

/* The incident's first record of this type; NULL: it has none. */
const struct cs_log_line *cs_incident_first(const struct cs_incident *incident,
                                            enum cs_message_type type);

/* What an incident is about, in a few words. */
const char *cs_incident_title(const struct cs_log_words *words, const struct cs_incident *incident);

/* The longest interruption of what serves users; NULL: there is none. *count is their number. */
const struct cs_interruption *cs_incident_longest(const struct cs_incident *incident,
                                                  size_t *count);

/* The same by what the records prove, though one without an end may be longer. If users' roles
 * have none, it is one of the cluster's own groups. */
const struct cs_interruption *cs_incident_longest_proven(const struct cs_incident *incident);

/* Whether it interrupted only services or computers, and no role or resource. */
bool cs_incident_is_about_services(const struct cs_incident *incident);

/* Whether roles may have been affected that aren't among its interruptions. */
bool cs_incident_may_have_other_roles(const struct cs_incident *incident);

/* Its interruptions for a list of incidents: "VMS: 12 s; 2 more", "unknown". */
const char *cs_incident_effect(const struct cs_log_words *words,
                               const struct cs_incident *incident);

#endif
