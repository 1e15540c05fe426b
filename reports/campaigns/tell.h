/* reports/campaigns/tell.h: campaigns, comparisons and sweeps as documents, which each format lays
 * out. For those who write them. */
#ifndef CS_CAMPAIGN_TELL_H
#define CS_CAMPAIGN_TELL_H

#include "reports/campaigns/campaign_report.h"
#include "reports/campaigns/numbers.h"
#include "reports/document/document.h"

/* How much is told, and by what cover. */
struct cs_campaign_wish {
    enum cs_detail detail;
    const struct cs_cover *cover;
    const struct cs_campaign_printable
        *pictured; /* what it is of; NULL: it is to have no pictures */
};

enum { CS_CAMPAIGN_MEMORY = 1 << 30 }; /* more than any of them takes */

/* The whole. Everything is the arena's; what it tells of must live as long. */
struct cs_document *cs_tell_campaign(struct cs_arena *arena,
                                     const struct cs_campaign_result *campaign_result,
                                     const struct cs_campaign_wish *wish);
struct cs_document *cs_tell_comparison(struct cs_arena *arena,
                                       const struct cs_campaign_comparison *comparison,
                                       const struct cs_campaign_wish *wish);
struct cs_document *cs_tell_sweep(struct cs_arena *arena, const struct cs_campaign_sweep *sweep,
                                  const struct cs_campaign_wish *wish);

/* Whichever of them it is; no line ends inside of a length of time. */
struct cs_document *cs_tell_result(struct cs_arena *arena,
                                   const struct cs_campaign_printable *result,
                                   const struct cs_campaign_wish *wish);

/* ---- Parts ---- */

/* A fixed text with its holes filled. */
#define CS_SAID(document, text, ...)                                                               \
    CS_FILLED((document)->arena, (document)->cover->language, text, __VA_ARGS__)

/* A document without anything in it. The hole of its title is `scenario`. */
struct cs_document *cs_campaign_document(struct cs_arena *arena,
                                         const struct cs_campaign_wish *wish,
                                         enum cs_fixed_text title, const char *scenario);

/* Whether it is the default report, which leaves out what only specialists need. */
static inline bool cs_is_for_customer(const struct cs_campaign_wish *wish)
{
    return wish->pictured != nullptr && !wish->cover->is_full;
}

static inline bool cs_wants_appendix(const struct cs_campaign_wish *wish)
{
    return wish->pictured == nullptr || cs_has_appendix(wish->cover);
}

/* If the document is a first screen: adds its last line, and returns true. */
bool cs_end_first_screen(struct cs_document *document);

/* The names of a few parts; of many, their number and the first ones. */
const char *cs_say_parts(const struct cs_document *document, const char *const *parts,
                         size_t count);

/* The next cell, in plain ink. */
void cs_tell_cell(struct cs_document *document, const char *text);

/* What people call it: "Log in", "role SQL", "node Cluster1". */
const char *cs_campaign_name(const struct cs_document *document, const char *subject);

/* The failure of this name, "StorageFailure"; NULL when the design has none. */
const struct cs_campaign_process *
cs_campaign_failure(const struct cs_campaign_result *campaign_result, const char *name);

/* The same, or else the first that is its counterpart in another architecture; NULL. */
const struct cs_campaign_process *
cs_same_failure_in(const struct cs_campaign_result *campaign_result,
                   const struct cs_campaign_process *process);

/* The service that stands first; NULL when there is none. */
const struct cs_campaign_service *
cs_campaign_result_headline(const struct cs_campaign_result *campaign_result);

bool cs_campaign_is_assumed(const char *provenance);

/* Where a failure's numbers are from: how often it happens and how long it lasts, apart when that
 * is not the same, as the next cell. */
void cs_tell_origin(struct cs_document *document, const struct cs_campaign_process *process,
                    bool sources);

/* "how often StorageFailure happens" */
const char *cs_say_guess(const struct cs_document *document, const struct cs_campaign_guess *guess);

/* The same for the rate or repair time of any failure. One of the user's has its `name` as `title`.
 */
const char *cs_say_input(const struct cs_document *document, const char *title, const char *name,
                         bool of_repair);

/* The paths of a sweep: "A and B". */
const char *cs_sweep_paths(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep);

/* "Cluster.SameSubnetThreshold = 10", and the second one behind it. */
const char *cs_sweep_setting(const struct cs_document *document,
                             const struct cs_campaign_sweep *sweep,
                             const struct cs_campaign_step *step);

/* The first or second parameter in words; else the last part of its path, unless both end in the
 * same one. NULL for a second parameter that the sweep doesn't have. */
const char *cs_sweep_title(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep, size_t parameter);

/* "15 min" for "15m", without rounding. Other values stay as they are. */
const char *cs_sweep_duration(struct cs_arena *arena, const char *value);

/* The title of an axis of the first parameter, in words where it is a failure's. */
const char *cs_sweep_axis(const struct cs_document *document,
                          const struct cs_campaign_sweep *sweep);

/* "A: two nodes": letters are short in tables, and tell two designs of one name apart. */
const char *cs_design_letter(struct cs_arena *arena, size_t design);
const char *cs_design_label(const struct cs_document *document,
                            const struct cs_campaign_comparison *comparison, size_t design);

/* What people read for a design: its title if it has one, else its label. */
const char *cs_design_title(const struct cs_campaign_comparison *comparison, size_t design);

/* "-1 h 33 min": the difference of a design to the first one. A significant one is the figure that
 * the summary has. */
const char *cs_say_design_change(const struct cs_document *document,
                                 const struct cs_campaign_comparison *comparison,
                                 const struct cs_campaign_difference *difference, size_t design);

/* The verdicts of cs_verdicts, in which the designs are called by their letters. */
const char **cs_lettered_verdicts(struct cs_arena *arena, const struct cs_language *language,
                                  const struct cs_campaign_comparison *comparison);

/* Whether a design differs by more than chance, and enough to matter; in which unit a difference is
 * told; the headline's place among them. */
bool cs_campaign_differs(const struct cs_campaign_comparison *comparison,
                         const struct cs_campaign_difference *difference, size_t design);
int64_t cs_change_unit(const struct cs_estimate *change);
size_t cs_campaign_first_difference(const struct cs_campaign_comparison *comparison);

/* The confidence interval of its downtime, as a cell. */
const char *cs_say_interval(const struct cs_document *document,
                            const struct cs_campaign_service *service);

/* "95 %" */
const char *cs_say_level(const struct cs_document *document,
                         const struct cs_campaign_result *campaign_result);

/* That a precision was not reached after so many years; nothing when none is missing. `what` was to
 * be known that well. */
void cs_tell_missed(struct cs_document *document, const struct cs_campaign_result_missed *missed,
                    double years, enum cs_fixed_text what);

/* If nothing can fail in any of them: a sentence, which is all that can be told, and true. */
bool cs_tell_nothing_fails(struct cs_document *document,
                           const struct cs_campaign_result *const *results, size_t count);

/* Adds a sentence and returns true if the simulation disagrees with the analytical cross-check.
 * `has_errors`: the review found errors in the design, which then are the likely cause. `whose`
 * names the design if there are several, and is NULL otherwise. */
bool cs_tell_check(struct cs_document *document, const struct cs_campaign_result *result,
                   bool has_errors, const char *whose);

/* What a review calls an error in the design of the campaign result at `index`, unless one before
 * it has the same errors. `whose` as above. */
void cs_tell_errors(struct cs_document *document, const struct cs_campaign_result *const *results,
                    size_t index, const char *whose);

/* The cells of how available a service is: works, out a year, outages a year. Where none was seen,
 * those are bounds. */
void cs_tell_available(struct cs_document *document, const struct cs_campaign_service *service);

/* ---- Targets (reports/campaigns/targets.c) ---- */

/* "99.95 %": as the design has it, which is in millionths. */
const char *cs_say_target(struct cs_arena *arena, const struct cs_campaign_target *target);

/* The section with all targets of the designs, if there are any. */
void cs_tell_targets(struct cs_document *document, const struct cs_campaign_result *const *results,
                     size_t count);

/* The step's value, or the settings of both parameters. */
const char *cs_sweep_value(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep,
                           const struct cs_campaign_step *step);

/* "-47m": a difference with its sign, in whole units; "0" for less than half of one. */
const char *cs_say_change(const struct cs_document *document, double us, int64_t unit);

/* A part of a whole as a percentage, rounded. */
int cs_percent_of(int64_t part, int64_t whole);

/* Downtime by cause, the largest first, and all others as one line. Times are rounded so that they
 * still add up to the total exactly. */
struct cs_budget_line {
    const char *name;
    int64_t us; /* a year */
    double outages;
    const char *span; /* the time as a text */
    int percent;
};

struct cs_budget {
    struct cs_budget_line *lines, total;
    size_t count;
};

/* "53 %", or "< 1 %" for what is rounded to nothing. */
const char *cs_say_percent(struct cs_arena *arena, const struct cs_budget_line *line);

/* Of a budget that is not told in full: on a terminal, and where a first page has the main ones. */
enum { CS_BUDGET_LINES = 10, CS_BUDGET_LINES_REPORT = 40 };

const struct cs_budget *cs_budget_make(const struct cs_document *document,
                                       const struct cs_campaign_service *service, size_t most);

/* How many of the first influences are worth a row: not those below a thousandth of the largest. */
size_t cs_count_influences(const struct cs_campaign_result *campaign_result, size_t most);

/* Whether the appendix has tables of its own for the service: it is a subject, and no other with
 * the same figures has them. */
bool cs_has_own_tables(const struct cs_campaign_result *campaign_result,
                       const struct cs_campaign_service *service);

/* Sections of a campaign. */
void cs_tell_services(struct cs_document *document,
                      const struct cs_campaign_result *campaign_result,
                      const struct cs_campaign_wish *wish);
void cs_tell_budget(struct cs_document *document, const struct cs_campaign_result *campaign_result,
                    const struct cs_campaign_wish *wish);
void cs_tell_influences(struct cs_document *document,
                        const struct cs_campaign_result *campaign_result,
                        const struct cs_campaign_wish *wish);
void cs_tell_rates(struct cs_document *document, const struct cs_campaign_result *campaign_result);

struct cs_rated_designs {
    const struct cs_campaign_result *const *list;
    size_t count;
    const char *const *labels; /* for failures that only some have; NULL: those aren't marked */
};

/* The table of failure rates, the most important first; unless `is_brief`, also their sources. */
void cs_tell_failures(struct cs_document *document, struct cs_rated_designs designs, bool is_brief);
/* A section with that, and one with what is left out. */
void cs_tell_failure_sections(struct cs_document *document, struct cs_rated_designs designs,
                              const struct cs_campaign_wish *wish);
/* The failures that any of the results doesn't include; nothing if there are none. `is_brief`
 * leaves out their parts. */
void cs_tell_left_out(struct cs_document *document, const struct cs_campaign_result *const *results,
                      size_t count, bool is_brief);
void cs_tell_worst(struct cs_document *document, const struct cs_campaign_result *campaign_result,
                   const struct cs_campaign_wish *wish);
/* The method, and the notes of all of them. */
void cs_tell_method(struct cs_document *document, const struct cs_campaign_result *const *results,
                    size_t count, const struct cs_campaign_wish *wish);

/* The commands that repeat them, the same one once. */
void cs_tell_commands(struct cs_document *document, const struct cs_campaign_result *const *results,
                      size_t count);

#endif
