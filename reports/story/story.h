/* reports/story/story.h: what the records and outages of a trace mean in words. */
#ifndef CS_STORY_H
#define CS_STORY_H

#include "language/outcome/story.h"
#include "outcome/assumptions.h"
#include "outcome/outages.h"
#include "outcome/serving.h"

/* What led to an outage that has a root, and what kept another node from taking over: "Cluster1
 * loses power while Cluster2 is paused". */
void cs_outage_cause(const struct cs_story *story, const struct cs_outage *outage,
                     struct cs_text *out);

/* Whether `served` worked only for those who were logged in, because nobody else could log in. */
bool cs_needs_session(const struct cs_story *story, const struct cs_outages *outages,
                      const struct cs_served *served);

/* ---- Words ---- */

/* Who tells the record: its subject, or the log on a machine, "Idp.log on Cluster2". */
void cs_story_teller(const struct cs_story *story, const struct cs_record *record,
                     struct cs_text *out);

/* What the record says of its subject: "Online -> Failed (broke)". */
void cs_story_what(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out);

/* Of an action that waited for another one: ", after action x". Nothing for all else. */
void cs_story_after(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out);

/* The record as a cause in few words: "PowerLoss of Cluster1". */
void cs_story_brief(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out);

/* What was done, in a sentence: "Cluster1 loses power". Of what is no action, or has no words,
 * what cs_story_brief says. */
void cs_action_words(const struct cs_story *story, const struct cs_record *record,
                     struct cs_text *out);

/* The same where a sentence begins: with a large letter, unless a name is the first word. */
void cs_action_words_alone(const struct cs_story *story, const struct cs_record *record,
                           struct cs_text *out);

/* The same with what it takes with it: "Room A loses power (N1, Array A, 20 recording servers)". */
void cs_action_words_in_full(const struct cs_story *story, const struct cs_record *record,
                             struct cs_text *out);

/* Of an action that has no effect, as `record` says: "Role X is moved, but this did not do what it
 * was for: …". */
void cs_story_idle(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out);

/* With what command it was done, and with which options, unless the sentence has them: "
 * (Suspend-ClusterNode, drain)". Of what Windows has no command for, the options alone: "
 * (http://MILESTONE)"; nothing when there is nothing to say. */
void cs_story_command(const struct cs_story *story, const struct cs_record *record,
                      struct cs_text *out);

/* Makes the letter at a place of the text a large one. */
void cs_story_enlarge(struct cs_text *text, size_t place);

/* A duration for people: "0.5 s", "1 min 52.3 s", "2 h 0 min 5 s"; exact to the microsecond. */
void cs_story_span(cs_time span, struct cs_text *out);

/* A time of the run, with a minus before it when it is before the run began. */
void cs_story_clock(cs_time at, struct cs_text *out);

/* A span as "00:10:00.000-00:11:52.300". */
void cs_story_from_to(cs_time from, cs_time to, struct cs_text *out);

/* The value of a `set`, its text or number, as it stands in the design. */
void cs_story_value(const struct cs_record *set, struct cs_text *out);

/* The sentence for a delay (outcome/delays.h); the story's arena's. */
struct cs_delay;
const char *cs_story_delay(const struct cs_story *story, const struct cs_delay *delay);

/* ---- Phases ---- */

/* A piece of an outage: what took this time, and the numbers that it rests on. */
struct cs_phase {
    cs_time from, to;
    const char *label;       /* "detection", "regroup" … */
    const char *name;        /* the same for programs: always in English */
    const char *text;        /* what happened in it */
    const char *until;       /* what it waited for, alone: "until N1 is started"; NULL */
    const char *basis;       /* numbers and sources; "" when the trace gives none */
    const char *brief;       /* the same without the sources */
    bool parallel;           /* beside the critical path: not part of the sum */
    bool is_plain;           /* it says until when, and not what was missing */
    bool is_chosen;          /* its length is the scenario's: somebody did something then */
    const char *came_online; /* the resource whose coming online it tells of; NULL */
    const struct cs_record *ended_by;
};

struct cs_phases {
    struct cs_phase *list;
    size_t count;
};

/* The critical path of an outage, in pieces that add up to it exactly, then what went on beside. Of
 * one that lasts, what was missing. */
struct cs_phases *cs_phases_find(const struct cs_story *story, const struct cs_served *served,
                                 const struct cs_outage *outage);

/* ---- Notices ---- */

enum cs_notice_kind {
    /* What was lost for good, what programs' own logs said while somebody went without, which roles
     * the cluster gave up, and when two Management Servers ran at once. */
    CS_NOTICE_TO_KNOW,
    /* Something that was to be done and was not, as the scenario allows: whatever else held, the
     * run did not do what it was for. */
    CS_NOTICE_UNDONE,
    /* Something was done that Windows has no command for: nobody can repeat the run as it is. */
    CS_NOTICE_NO_COMMAND,
    /* Of cs_caveats_find: an auxiliary resource failed; a service
     * continued only because of an assumption. */
    CS_NOTICE_AUXILIARY,
    CS_NOTICE_ASSUMED
};

/* Something that a reader must know of, and that no table of outages tells him. */
struct cs_notice {
    enum cs_notice_kind kind;
    const char *text;
    const char *brief; /* the same in one sentence, for a first screen; NULL: not worth its room */
    uint64_t seq;      /* the record that tells of it; 0: none alone does */
    const char *subject; /* of a caveat: the id of (the first of) what it is about */
};

struct cs_notices {
    struct cs_notice *list;
    size_t count;
};

/* The texts of a kind, one after the other as sentences; NULL when there are none. */
const char *cs_notices_text(const struct cs_story *story, const struct cs_notices *notices,
                            enum cs_notice_kind kind);

/* Those of the first three kinds, kind by kind in this order. */
struct cs_notices *cs_notices_find(const struct cs_story *story, const struct cs_outages *outages);

/* What "not affected" and the table of outages must not be read without. Each has a `brief`, and
 * their number does not grow with the design. */
struct cs_notices *cs_caveats_find(const struct cs_story *story, const struct cs_outages *outages);

/* ---- Assumptions ---- */

/* The property, or "step". */
const char *cs_assumption_name(const struct cs_story *story, const struct cs_assumption *line);

/* Its value and source: "triangular(1m, 90s, 3m), depends on the hardware". */
void cs_assumption_text(const struct cs_story *story, const struct cs_assumption *line,
                        struct cs_text *out);

#endif
