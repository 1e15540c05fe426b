/* reports/assessment/summary.h: what matters about an assessment, selected once and put into words.
 * The terminal, the document and JSON only lay it out. Everything is the arena's.
 *
 * Arrays of two are by design: as it is, and with the changes. Without steps both are the same. */
#ifndef CS_ASSESSMENT_SUMMARY_H
#define CS_ASSESSMENT_SUMMARY_H

#include "reports/assessment/report.h"
#include "reports/campaigns/architectures/words.h"
#include "study/suite/result.h"
#include "study/weak_points/result.h"

/* A service, or the same service of several servers. */
struct cs_subject_row {
    const char *name, *in_text;          /* "Recording (each of 24 servers)", "Recording" */
    const struct cs_judged_limit *limit; /* its tightest availability; NULL: it has none */
    const char *allowed;                 /* by that, "53 min"; else "" */
    const struct cs_campaign_service *services[CS_BOTH];
    struct cs_cause_rows causes[CS_BOTH];
};

/* The downtime that one of the subject's availabilities allows in its period. It is given to the
 * second if a downtime that misses it is rounded up to the same figure. */
const char *cs_say_allowed(const struct cs_document *words, const struct cs_subject_row *row,
                           const struct cs_judged_limit *limit);

/* The verdict on a limit for outages after one type of failure. */
struct cs_type_row {
    enum cs_failure_type type;
    const char *texts[CS_BOTH]; /* "Missed: until repair, once in 30 years" */
    bool has_outage;            /* in either design */
};

/* A target. */
struct cs_limit_row {
    const struct cs_judged_limit *target_limit;
    const char *name, *in_text, *target; /* the subject's, and "99.99 % (53 min)" */
    const struct cs_limit_verdict *limit_verdicts[CS_BOTH];
    const char *values[CS_BOTH];  /* "4 h 27 min", "until repair" */
    const char *results[CS_BOTH]; /* "Missed: 4 h 27 min" */
    struct cs_type_row *types;    /* those that either design can have */
    size_t n_types;
};

struct cs_limit_rows {
    struct cs_limit_row *list; /* those that stay missed first, then those that are missed now */
    size_t count, n_shown;
    const char *left_out; /* NULL: all are shown */
};

/* A line of the table of changes. What doesn't apply is "". */
struct cs_change_row {
    const char *number, *title, *cost;
    const char **figures;        /* by subject: the downtime that remains, or "the same" */
    const char **losses;         /* by subject: its largest loss; NULL unless `shows_losses` */
    const char *gain, *downtime; /* of the assessment's `lead` */
    const char *met;             /* "2 of 3" targets */
    const char *against;         /* what it protects against: "service hangs" */
    const char *reason;          /* sentences: its gain for single failures, and whom it harms */
    const char *effect;          /* sentences: its drawbacks */
    bool meets_all;
};

/* Another answer than the recommended one. */
struct cs_alternative {
    const char *title, *met, *cost;
};

/* Remedies that took no part in the search, for the same reason. */
struct cs_untried {
    const char *reason;
    const char **titles;
    size_t count;
};

/* A text that may be NULL says nothing then. */
struct cs_assessment_summary {
    const struct cs_document *words; /* gives the arena and the language */
    const struct cs_assessment_report *report;
    const struct cs_assessment *assessment;
    const struct cs_examined *designs[CS_BOTH];
    const char *title;               /* of the document */
    struct cs_subject_row *subjects; /* `assessment->n_subjects` of them */
    const char *headline, *sentence;
    const char *state, *answer; /* the headline's parts: as designed, and with the steps or NULL */
    struct cs_paragraphs warnings;
    struct cs_limit_rows target_limits;
    /* Each subject's only target limits unstored data, and the steps meet them. That may save no
     * downtime, so tables show the losses. */
    bool shows_losses;
    struct cs_change_row start, total;
    struct cs_change_row *steps; /* `assessment->n_steps` of them */
    const char *harm;            /* the downtime that all steps add; may be NULL */
    struct cs_alternative *alternatives;
    size_t n_alternatives;
    const char *excluded;       /* the changes that the user has forbidden; may be NULL */
    struct cs_untried *untried; /* by reason */
    size_t n_untried;
    size_t focus; /* the subject that is nearest to its limit with the changes, or beyond it */
    const char *remaining;  /* what keeps targets out of reach, or the causes; may be NULL */
    const char *robustness; /* may be NULL */
    const char *operators;  /* that their place decides; may be NULL */
    const char *basis;
};

/* An empty document. `cover` may be NULL. */
struct cs_document *cs_assessment_document_new(struct cs_arena *arena,
                                               const struct cs_cover *cover);

/* `report` must outlive the summary. */
const struct cs_assessment_summary *
cs_assessment_summary_make(struct cs_arena *arena, const struct cs_assessment_report *report);

/* The two designs with their verdicts. */
struct cs_judged_designs cs_judged_designs_of(const struct cs_assessment *assessment);

/* A sentence on the largest causes of a subject's downtime with the changes; NULL: it has none. */
const char *cs_say_causes_left(const struct cs_assessment_summary *summary, size_t subject);

/* ---- figures.c ---- */

/* A downtime per year, as campaigns have it. */
const char *cs_say_downtime(const struct cs_document *words, const struct cs_estimate *downtime);

/* Whether all targets are met, but not in nearly all plausible cases. The verdict then includes
 * the summary's `robustness`. */
bool cs_is_met_uncertainly(const struct cs_assessment *assessment);

/* A text whose only hole is {count}. */
const char *cs_say_counted(const struct cs_document *words, size_t count, enum cs_fixed_text text);

/* A sum of money, which may be 0. */
const char *cs_say_amount(const struct cs_document *words, const struct cs_price *amount);

/* "3 changes for EUR 17,000"; without the price if no purchase has one. Of the recommended design,
 * each step counts as one change, as in its table. */
const char *cs_say_changes(const struct cs_assessment_summary *summary,
                           const struct cs_combination *design);

/* Of a run that the user chose. */
const char *cs_scenario_title(const struct cs_report *run);

bool cs_combination_has(const struct cs_combination *combination, const struct cs_upgrade *upgrade);

/* ---- goals.c ---- */

struct cs_limit_rows cs_select_target_limits(const struct cs_assessment_summary *summary);

/* The limits with this result. */
size_t cs_count_target_limits(const struct cs_assessment *assessment,
                              const struct cs_combination *combination,
                              enum cs_target_result result);

/* "99.99 %", "outage up to 5 min" */
const char *cs_say_target_limit(const struct cs_document *words,
                                const struct cs_judged_limit *limit);

/* Whether it is undecided because the design doesn't describe its backups. */
bool cs_is_loss_unknown(const struct cs_limit_row *row, int side);

/* "Missed: 4 h 27 min"; UNCERTAIN is met, but not with all plausible rates. `value` may be NULL. */
const char *cs_say_result(const struct cs_document *words, enum cs_target_result result,
                          const char *value);

/* The same after single failures, where a limit can also be "Met narrowly". */
const char *cs_say_single_result(const struct cs_document *words,
                                 const struct cs_failure_verdict *verdict, const char *value);

enum cs_ink cs_limit_ink(enum cs_target_result result);

/* ---- outages.c: limits for outages and data loss ---- */

/* The worst outage or loss: "1 min 12 s", "until repair". */
const char *cs_say_worst(const struct cs_document *words, const struct cs_judged_limit *limit,
                         const struct cs_failure_verdict *verdict);

/* Sets the row's types. */
void cs_select_types(const struct cs_assessment_summary *summary, struct cs_limit_row *row);

/* Of a missed limit that some types of failure meet: "except after a storage failure". Else NULL.
 */
const char *cs_say_exception(const struct cs_document *words, const struct cs_limit_row *row,
                             int side);

/* The target's result, with the types of failure that miss its limit, and how often they do. */
const char *cs_say_overall(const struct cs_assessment_summary *summary,
                           const struct cs_limit_row *row, int side);

/* A sentence on the single failures that miss the target; there must be one. */
const char *cs_say_missed_by(const struct cs_assessment_summary *summary,
                             const struct cs_limit_row *row, int side);

/* The first row whose target is probably missed with the changes, else without them; NULL. The
 * headline has its chances. */
const struct cs_limit_row *cs_unlikely_row(const struct cs_limit_rows *rows);

/* Sentences on the first limit that common causes exceed with the changes; NULL: there is none. */
const char *cs_say_common_causes(const struct cs_assessment_summary *summary);

/* Sentences on what changes for such limits from one design to another; NULL: nothing notable.
 * `only_verdicts` is for screened designs, whose frequencies rest on too few runs. */
const char *cs_say_single_gains(const struct cs_assessment_summary *summary,
                                const struct cs_combination *from, const struct cs_combination *to,
                                bool only_verdicts);

/* ---- steps.c ---- */

/* The design after so many steps. The first and the last have the confirmed figures. */
const struct cs_combination *cs_step_reached(const struct cs_assessment *assessment, size_t steps);

/* Whether the step at this place does anything for a limit that isn't met before it. */
bool cs_step_serves(const struct cs_assessment *assessment, size_t place, size_t limit);

/* Whether no step changes the subject's downtime by more than chance. */
bool cs_stays_the_same(const struct cs_assessment *assessment, size_t subject);

/* "2 of 3": the targets that are met with these standings. */
const char *cs_say_met(const struct cs_assessment_summary *summary,
                       const struct cs_limit_verdict *verdicts);

/* Whether the budget limits the answer, and not only a missing price (choice.c). */
bool cs_is_short_of_money(const struct cs_assessment *assessment);

/* ---- Each sets its members of the summary, and needs the limits ---- */

void cs_select_steps(struct cs_assessment_summary *summary);    /* steps.c */
void cs_select_choice(struct cs_assessment_summary *summary);   /* choice.c */
void cs_select_cautions(struct cs_assessment_summary *summary); /* cautions.c */
void cs_select_verdict(struct cs_assessment_summary *summary);  /* verdict.c */
void cs_select_doubts(struct cs_assessment_summary *summary);

/* A text may have a hint in parentheses for who runs the program, which no customer needs. */
const char *cs_say_hinted(const struct cs_document *words, const char *text, bool with_hint);

/* Why these steps were chosen, and whether the budget limits them. Each may be NULL. */
const char *cs_say_choice(const struct cs_assessment_summary *summary, bool with_hints);
const char *cs_say_budget(const struct cs_assessment_summary *summary, bool with_hints);

/* A sentence for each reason of the untried remedies; NULL if the targets are met without them. */
const char *cs_say_not_tried(const struct cs_assessment_summary *summary, bool with_hints);

/* Sentences on a change that is not recommended because of a warning; NULL: there is none. */
const char *cs_say_held_back(const struct cs_assessment_summary *summary);

/* For the picture: each subject without and with the steps. */
const struct cs_range_row *cs_assessment_range_rows(const struct cs_assessment_summary *summary,
                                                    size_t *count); /* doubts.c */

/* architecture.c: whether the first page names another architecture. That must meet a target that
 * this one can't, or be cheaper at the given prices. */
bool cs_leads_with_other(const struct cs_assessment *assessment);

/* architecture.c: why the other one is named, in a sentence. */
const char *cs_say_other_architecture(const struct cs_document *words,
                                      const struct cs_other_architecture *other);

#endif
