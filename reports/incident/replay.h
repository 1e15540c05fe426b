/* reports/incident/replay.h: what is said about the replay of an incident, selected once for the
 * terminal, the pages and JSON. */
#ifndef CS_INCIDENT_REPLAY_H
#define CS_INCIDENT_REPLAY_H

#include "reports/incident/layout.h"
#include "study/replay/result.h"

enum cs_replay_outcome {
    CS_REPLAY_REPRODUCED,
    CS_REPLAY_OTHER_TIMES,
    CS_REPLAY_IN_SOME_RUNS,
    CS_REPLAY_NOT_REPRODUCED,
    CS_REPLAY_NOT_COMPARED /* the logs have no time beside the zero, and contradict nothing */
};

struct cs_replay_line {
    const struct cs_replay_row *of;
    const char *what, *logged, *simulated, *result;
};

struct cs_replay_choice {
    const struct cs_replay_trial *of;
    const char *what, *fit;
};

enum { CS_REPLAY_MOST_ASSUMPTIONS = 24 };

/* Sentences that don't apply are NULL. */
struct cs_replay_summary {
    const struct cs_incident_replay *replay;
    enum cs_replay_outcome outcome;
    const char *headline, *sentence;
    const char *steps, *outages;
    const struct cs_replay_line *lines; /* one for each row of the best trial */
    const char *legend, *circular;
    const struct cs_replay_choice *choices; /* one for each trial */
    const char *no_remedy;
    const char *assumptions[CS_REPLAY_MOST_ASSUMPTIONS];
    size_t n_assumptions;
    size_t n_decisive; /* the first of them, which a first screen needs */
};

/* replay_summary.c. It is the arena's of `words`. */
const struct cs_replay_summary *cs_replay_summary_make(const struct cs_log_words *words,
                                                       const struct cs_incident_replay *replay);

/* replay_blocks.c: the section of a report, and what follows the incident's headline on a first
 * screen. */
void cs_replay_add_section(const struct cs_incident_layout *layout);
void cs_replay_add_remedies(const struct cs_incident_layout *layout);
void cs_replay_add_screen(const struct cs_incident_layout *layout);

/* replay_json.c: the member "replay". */
void cs_replay_json(struct cs_text *out, const struct cs_incident_summary *summary);

/* Whether it fits the logs and has the downtime of users, which then leads a document. */
bool cs_replay_shows_users(const struct cs_replay_summary *summary);

#endif
