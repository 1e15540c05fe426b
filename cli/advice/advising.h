/* cli/advice/advising.h: what the files behind advice.def share: which changes are worth a try. */
#ifndef CS_ADVISING_H
#define CS_ADVISING_H

#include "campaign/sizing.h"
#include "cli/run/first_run.h"
#include "reports/document/advice.h"
#include "reports/language/language.h"
#include "scenarios/check/check.h"

/* What a change is about: it fills the holes of its texts. Names are bare, not "group/…". */
struct cs_reason {
    const char *role, *resource, *name, *other;
    const char *now, *value; /* of the setting: before and after */
};

/* A change that may help. */
struct cs_idea {
    enum cs_fixed_text title, drawback;
    struct cs_reason reason;
    const char *const *sets; /* "PATH=VALUE", as --set and --with take them */
    size_t n_sets;
};

struct cs_ideas {
    struct cs_arena *arena;
    const struct cs_scenario *scenario;
    const struct cs_story *story;   /* of the run; NULL: there was none, but a campaign */
    const struct cs_review *review; /* of its design; NULL: it has none */
    const struct cs_sizing *sizing; /* of the campaign; NULL: there was none, but a run */
    struct cs_idea *list;
    size_t count, room; /* no more than `room` are found */
};

/* Finds them, in the order of advice.def. The members above `list` and `room` are set. */
void cs_ideas_find(struct cs_ideas *ideas);

/* Finds the change that removes a finding of this check at this path of the design, if there is
 * one. `arena` and `scenario` are set. */
void cs_ideas_find_remedy(struct cs_ideas *ideas, const char *check, const char *path);

/* A text about the change, its holes filled. */
const char *cs_idea_text(struct cs_arena *arena, const struct cs_language *language,
                         const struct cs_idea *idea, enum cs_fixed_text text);

/* The options that make the change, quoted for a shell: "--set A=1 --set B=2", or with other names
 * for the first of them and the rest. */
const char *cs_idea_options(struct cs_arena *arena, const struct cs_idea *idea, const char *first,
                            const char *next);

/* The downtime of a service without the change and with it. */
struct cs_effect {
    const char *name, *before, *after;
};

/* "Log in: 33 min 9 s -> 3 min 12 s", or what else `text` makes of it. */
const char *cs_advice_effect(struct cs_arena *arena, const struct cs_language *language,
                             enum cs_fixed_text text, const struct cs_effect *effect);

/* The drawback, and if the design says what the change costs, that and the cost of each minute that
 * it saves; `text` is CS_T_ADVICE_COST or CS_T_ADVICE_COST_YEAR. */
const char *cs_advice_with_cost(struct cs_arena *arena, const struct cs_language *language,
                                const struct cs_design *design, const struct cs_idea *idea,
                                enum cs_fixed_text text, const struct cs_advice *advice);

/* ---- Scripted faults (faults.c) ---- */

/* The record of the action that led to `record`; NULL: none did. */
const struct cs_record *cs_action_behind(const struct cs_story *story,
                                         const struct cs_record *record);

/* The changes, each after a newline, by which a file share witness fails and is repaired whenever
 * the witness disk does in the scenario. NULL when a share has no such failure. */
const char *cs_share_fails_instead(struct cs_arena *arena, const struct cs_scenario *scenario);

/* Whether the random failures of `changed` spare a witness that has replaced a disk that fails in
 * `design`. */
bool cs_spares_witness(const struct cs_design *design, const struct cs_design *changed);

/* ---- Simulations ---- */

/* What people use, or in a cluster without such services its roles. */
struct cs_advised_service {
    const char *id, *name;
    cs_time own;     /* its downtime in the run */
    cs_time longest; /* its longest outage */
    bool missed;     /* its target for the longest outage */
    bool often;      /* it has several outages */
    bool lasts;      /* its last outage goes on at the end of the run */
    const struct cs_served *served;
};

/* The run that recommendations are for. */
struct cs_search {
    const struct cs_args *args;
    const char *path; /* of the scenario */
    const struct cs_first_run *made;
    const struct cs_story *story;
    const struct cs_judgement *judgement;
    struct cs_arena *arena;
    struct cs_advised_service *services; /* the most important first */
    size_t n_services;
    /* The one that all recommendations are measured on; NULL until there is a recommendation. */
    const struct cs_advised_service *measured;
};

/* Finds the services of the search, in the order of the run's summary. */
void cs_search_services(struct cs_search *search);

/* Names the shared disk or storage whose failure has interrupted the service that is measured, or
 * else the most important one; false when none has. */
bool cs_advise_redundancy(struct cs_search *search, struct cs_advice *advice);

/* The options of the run's load, with changes; they are the arena's. */
struct cs_load_options cs_search_options(const struct cs_search *search, const char *const *sets,
                                         size_t n_sets);

/* The same to read only the design. With --fault the file is no scenario, so changes of "actions"
 * and the like are left out. */
struct cs_load_options cs_search_design_options(const struct cs_search *search,
                                                const char *const *sets, size_t n_sets);

/* The review of the design with the change (NULL: none). NULL when errors keep it from one. */
const struct cs_review *cs_search_review(const struct cs_search *search,
                                         const struct cs_idea *idea);

/* How many findings are likely to cause outages. */
size_t cs_objections(const struct cs_review *review);

/* The scenario with the changes; NULL when they cannot be made, as in a design without names. */
const struct cs_scenario *cs_search_change(const struct cs_search *search, const char *const *sets,
                                           size_t n_sets);

/* Simulates it as the run was, with the draws of a replication. The arena is the caller's. */
const struct cs_story *cs_search_run(const struct cs_search *search, struct cs_arena *arena,
                                     const struct cs_scenario *scenario, uint32_t replication);

/* Simulates on all cores, each job once. False after a message when Ctrl-C came. */
typedef void cs_search_job(void *context, size_t job);
CS_MUST_USE bool cs_search_all(const struct cs_search *search, cs_search_job *job, void *context,
                               size_t jobs);

/* "3 min 12 s" */
const char *cs_search_span(const struct cs_search *search, cs_time span);

/* The same of a downtime: "no outage"; "1 h or more" if it `lasts` when the run ends. */
const char *cs_search_downtime(const struct cs_search *search, cs_time span, bool lasts);

/* Recommends to measure the assumed value that decides whether a target of the run is met; false
 * when none does. */
bool cs_advise_measuring(const struct cs_search *search, struct cs_advice *advice);

#endif
