/* reports/campaigns/architectures/words.h: what a comparison of architectures says, for every
 * format. Texts are in the arena and language of the document `words`, to which nothing is added.
 */
#ifndef CS_REPORTS_ARCHITECTURES_WORDS_H
#define CS_REPORTS_ARCHITECTURES_WORDS_H

#include "reports/campaigns/summary/page.h"
#include "study/architectures/result.h"

/* ---- table.c ---- */

enum { CS_WAY_ROWS_MOST = 9 };

/* A column for each way that was compared. */
struct cs_way_table {
    const char *columns[CS_WAYS];
    struct cs_way_row {
        const char *id, *title;
        const char *cells[CS_WAYS];
    } rows[CS_WAY_ROWS_MOST];
    size_t n_rows;
};

struct cs_way_table cs_way_table_of(const struct cs_document *words,
                                    const struct cs_architectures *all);

/* "text (detail)" */
const char *cs_say_with(const struct cs_document *words, const char *text, const char *detail);

/* The titles, separated by `between`; NULL if there are none. */
const char *cs_say_upgrades(const struct cs_document *words, const struct cs_upgrade *list,
                            size_t count, const char *between);

/* "2 h 5 min (missed)" */
const char *cs_say_way_standing(const struct cs_document *words, const struct cs_goal *goal,
                                const struct cs_goal_standing *standing);

size_t cs_count_standings(const struct cs_goal_standing *standings, size_t count,
                          enum cs_target_result result);

/* ---- verdict.c ---- */

/* "a failover pair (Management Server Failover)" */
const char *cs_say_way(const struct cs_document *words, const struct cs_way *way);

/* What it is, and its servers. */
const char *cs_say_way_description(const struct cs_document *words, const struct cs_way *way);

/* "Log in (99.99 %)" */
const char *cs_say_way_goal(const struct cs_document *words, const struct cs_subject *subjects,
                            const struct cs_goal *goal);

/* "both targets", "2 of the 3 targets" */
const char *cs_say_so_many_targets(const struct cs_document *words, size_t count, size_t all);

const char *cs_say_way_headline(const struct cs_document *words,
                                const struct cs_architectures *all);
const char *cs_say_way_reason(const struct cs_document *words, const struct cs_architectures *all);
const char *cs_say_way_rival(const struct cs_document *words, const struct cs_way_rival *call);

/* The close calls, or that there is none; NULL if only one way was compared. */
const char *cs_say_way_certainty(const struct cs_document *words,
                                 const struct cs_architectures *all);

/* The paragraphs below the table; those that don't apply are NULL. */
enum { CS_WAY_NOTES = 5 };
void cs_say_way_notes(const struct cs_document *words,
                      const struct cs_sizing_comparison *comparison,
                      const char *notes[CS_WAY_NOTES]);

/* ---- commands.c: what confirms a figure with the saved design ---- */

/* `folder` may be NULL. */
const char *cs_way_file(struct cs_arena *arena, const char *folder, const struct cs_way_type *type);
const char *cs_way_campaign(struct cs_arena *arena, const struct cs_sizing_comparison *comparison,
                            const struct cs_way *way);

/* Both are NULL if there is no such fault. */
const char *cs_way_run(struct cs_arena *arena, const struct cs_sizing_comparison *comparison,
                       const struct cs_way *way, const struct cs_way_outage *outage);
const char *cs_way_loss_run(struct cs_arena *arena, const struct cs_sizing_comparison *comparison,
                            const struct cs_way *way);

#endif
