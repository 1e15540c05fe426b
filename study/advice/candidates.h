/* study/advice/candidates.h: which changes are worth a simulation, and how they are worded. */
#ifndef CS_ADVICE_CANDIDATES_H
#define CS_ADVICE_CANDIDATES_H

#include "campaign/result.h"
#include "language/language.h"
#include "language/outcome/story.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/check/remedies.h"
#include "scenarios/src/reader/source.h"
#include "study/advice/result.h"
#include "study/evaluation/needs.h"

/* What is known about the downtime that is to be reduced. */
struct cs_evidence {
    struct cs_arena *arena; /* for all that is found */
    const struct cs_scenario *scenario;
    const struct cs_source *source;   /* of its design, before any change */
    struct cs_changes made;           /* that lead from there to the scenario's design */
    const struct cs_story *story;     /* of its run; NULL: there was none, but a campaign */
    const struct cs_outages *outages; /* of that story */
    const struct cs_review *review;   /* of its design; NULL: it has none */
    const struct cs_campaign_result *campaign_result; /* of the campaign; NULL: there was none */
    bool is_example;     /* the run stands for all failures of its kind, as a weak point does */
    bool with_forbidden; /* also find what the design forbids */
    const struct cs_change_cost *prices; /* that come before the design's */
    size_t n_prices;
    bool is_search; /* also find what else only a trace suggests */
    /* Keeps the needs of the design's standbys for further evidence of that design; may be NULL. */
    const struct cs_failover_needs **needs;
};

/* Fills the placeholders of a recommendation's texts. Names are bare, not "group/…". */
struct cs_advice_words {
    const char *role, *resource, *name, *other;
    const char *now, *value; /* of the setting: before and after */
    const char *where;       /* follows the title: "in Room B"; NULL: nothing does */
};

enum { CS_CANDIDATE_PARTS = 8 };

/* A change that may help. */
struct cs_candidate {
    enum cs_remedy_id remedy;
    const char *id;     /* that of the remedy, with the detail: "switch:Public" */
    const char *detail; /* NULL: the resource or role of `words`, if any */
    int purchases;      /* things to buy */
    int each_holds;     /* so many of the remedy's parts count as one purchase; 0: one */
    /* The id of another remedy that it makes, too; NULL. Its price and prohibition count. */
    const char *includes;
    bool buys_included; /* that is one of its purchases, which its own price doesn't cover */
    /* The ids of single purchases, whose sum is its price unless it has one of its own. Their
     * prohibitions count. */
    const char *parts[CS_CANDIDATE_PARTS];
    int n_parts;
    /* What found it in the design, and at which place; NULL: it has another reason. */
    bool (*finder)(const struct cs_evidence *e, int place, struct cs_candidate *c);
    int place;
    enum cs_fixed_text title, drawback;
    struct cs_advice_words words;
    struct cs_changes changes;
    bool is_last_resort; /* it only postpones the outage: a run needs it for a target, or not at all
                          */
    bool is_makeshift;   /* a part of another candidate, for a budget that is too small for it */
    bool adds_part;      /* that the design lacks; else it corrects what is there */
    /* The design review has an error or warning about what it changes, and that is peculiar to this
     * design: Windows' own default is no flaw. */
    bool is_flaw;
};

struct cs_candidates {
    struct cs_candidate *list;
    size_t count;
};

/* At most `room` of them, in the order of advice.def. Their ids differ. */
struct cs_candidates cs_candidates_find(const struct cs_evidence *evidence, size_t room);

/* The setting that removes a finding of this check ("CHK-…") at this path; NULL: none. */
const struct cs_candidate *cs_candidate_for_finding(const struct cs_evidence *evidence,
                                                    const char *check, const char *path);

/* The remedy that a finding of the check names if no change removes it; CS_REMEDIES: none. */
enum cs_remedy_id cs_remedy_named_by(enum cs_check_id check);

/* Whether advice.def has a change for the remedy. */
bool cs_is_simulated(enum cs_remedy_id remedy);

/* Whether `assess` has a change for the remedy in the evidence's design. */
bool cs_is_assessed(const struct cs_evidence *evidence, enum cs_remedy_id remedy);

/* Whether the design forbids the remedy with this id. */
bool cs_is_forbidden(const struct cs_design *design, const char *id);

/* Whether the id or family `name` is among the candidate's parts, or is what it includes. */
bool cs_is_part_of_candidate(const char *name, const struct cs_candidate *candidate);

/* Whether a prohibition of `name` applies to the candidate, or to what that includes or buys. */
bool cs_prohibition_covers(const char *name, const struct cs_candidate *candidate);

/* The same of the design's prohibitions. */
bool cs_is_candidate_forbidden(const struct cs_design *design,
                               const struct cs_candidate *candidate);

/* Adds a change; `path` is a format. The texts are copied. */
void cs_candidate_set(struct cs_arena *arena, struct cs_candidate *candidate, const char *value,
                      const char *path, ...) CS_PRINTF(4, 5);

/* Adds the change that gives the scenario's action at `place` another verb. */
void cs_candidate_do(struct cs_arena *arena, struct cs_candidate *candidate, int place,
                     enum cs_verb_id verb);

bool cs_same_changes(struct cs_changes a, struct cs_changes b);

/* Those of the changes that concern the design, and not what a scenario does with it. */
struct cs_changes cs_design_changes(struct cs_arena *arena, struct cs_changes changes);

/* ---- Wording (wording.c); the texts are English ---- */

const struct cs_language *cs_advice_language(void);

/* A text with its placeholders filled. */
const char *cs_advice_text(struct cs_arena *arena, enum cs_fixed_text text,
                           const struct cs_advice_words *words);

/* A candidate with the remedy's id, title and drawback, and no changes. */
struct cs_candidate cs_candidate_of(enum cs_remedy_id remedy);

/* The remedy's title for no design in particular, with capitals for what it is about. */
const char *cs_remedy_title(struct cs_arena *arena, enum cs_remedy_id remedy);

/* The arena's. */
const char *cs_candidate_title(struct cs_arena *arena, const struct cs_candidate *candidate);

/* A recommendation with the candidate's id, texts, changes and price in the design, and no figures.
 * Without changes it is one that was not simulated. */
struct cs_advice cs_advice_of(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_candidate *candidate);

/* "3 min 12 s" */
const char *cs_advice_span(const struct cs_story *story, cs_time span);

/* The same for a downtime: "no outage"; "1 h or more" if it `lasts` when the run ends. */
const char *cs_advice_downtime(const struct cs_story *story, cs_time span, bool lasts);

/* "Log in: 3 min 12 s instead of 33 min 9 s", or what else `text` makes of it. */
const char *cs_advice_effect(struct cs_arena *arena, enum cs_fixed_text text, const char *name,
                             const char *before, const char *after);

/* The most cameras whose cards cost less than a hot standby; without prices -1. No other price
 * changes what is proposed. */
int64_t cs_cards_break_even(const struct cs_evidence *e);

#endif
