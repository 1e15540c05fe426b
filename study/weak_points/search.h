/* study/weak_points/search.h: for the files of this folder. pairs.c simulates the failures of a
 * table two at a time, findings.c merges and ranks the outcomes, and replay.c gives each row its
 * figures and words. */
#ifndef CS_STUDY_WEAK_POINTS_SEARCH_H
#define CS_STUDY_WEAK_POINTS_SEARCH_H

#include "study/evaluation/failures/table.h"

/* What a simulation shows of a pair's cause without a trace. */
enum { CS_SIGN_QUORUM_LOST = 1, CS_SIGN_FAILOVER_REFUSED = 2, CS_SIGNS = 4 };

/* A second failure in one phase of the first, with an outcome that is worse than each alone. */
struct cs_worse_pair {
    size_t second;
    enum cs_failure_phase phase;
    size_t service; /* the most important one for which it is worse */
    cs_time downtime, longest;
    bool lasts;
    unsigned signs;
};

/* ---- verdicts.c ---- */

/* Sets the subjects of the result with their verdicts, and what it says about targets. */
void cs_verdicts_find(const struct cs_weak_search *search, struct cs_weak_points *points);

/* ---- pairs.c ---- */

/* Whether a service suffers more from a pair than from its failures alone. */
bool cs_is_worse_together(struct cs_downtime pair, struct cs_downtime first,
                          struct cs_downtime second);

/* ---- replay.c ---- */

/* Simulates the finding's `steps` with a trace, and sets its title, reason, cause, end, outages
 * and recovery. `service` is the one that a pair is worse for. All is the arena's. */
void cs_finding_replay(struct cs_arena *arena, const struct cs_weak_search *search,
                       struct cs_weak_finding *finding, const struct cs_weak_service *service);

/* ---- rank.c ---- */

/* Orders the findings of one list, the gravest first. */
void cs_findings_rank(struct cs_arena *arena, struct cs_weak_finding *findings, size_t count);

#endif
