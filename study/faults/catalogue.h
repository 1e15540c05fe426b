/* study/faults/catalogue.h: every failure of a design, each once, with its repair and its rate. */
#ifndef CS_STUDY_CATALOGUE_H
#define CS_STUDY_CATALOGUE_H

#include "models/actions/restores.h"
#include "study/faults/faults.h"
#include "study/variant.h"

struct cs_failure {
    struct cs_operation fault;
    struct cs_operation repair;        /* no steps: none is needed or possible */
    const char *title, *in_text;       /* "Disk failure (Data)"; "disk failure (Data)" */
    const char *label, *subject;       /* its halves: "Disk failure"; "Data" or NULL */
    const char *kind;                  /* as JSON lists it: the title of its fault or process */
    const struct cs_design_part *part; /* NULL: it affects several, as a site's power failure */
    bool planned;                      /* maintenance, which somebody does on purpose */
    enum cs_failure_type after;        /* decides which of a target's limits applies */
    /* The failure process that gives its rate and repair time; NULL: it has no rate. That of
     * planned work may be of doing it by mistake. The steps of `fault` are all of the process's,
     * also those that have only a "chance". */
    const struct cs_hazard *hazard;
    /* The process that gives its repair time: `hazard`, or one without a rate. NULL: unknown. */
    const struct cs_hazard *repaired_as;
    /* Campaigns have it even without `hazard`: on a date of the design, as a process of the
     * design's own that is named after it ("SystemCrash of SQL1"), or as the failure of its host or
     * network. */
    bool covered;
    /* It takes all of some redundant parts at once, such as both switches of a network. */
    bool is_common_cause;
    enum cs_data_fate fate;      /* in a run with its repair; CS_DATA_INTACT in a catalogue */
    const struct cs_fault *type; /* among the part's faults; NULL: only a failure process has it */
};

struct cs_catalogue {
    const struct cs_part_list *parts;
    /* The faults of the parts in their order, then those that only failure processes have. The
     * names of their `fault`s differ, whatever the case of the letters. */
    struct cs_failure *list;
    size_t count;
    size_t n_failures; /* without what is planned */
    size_t most_steps; /* of a fault or repair */
    /* Failures that can happen to this design and that are not in the list, as noun phrases. */
    const char *const *left_out;
    size_t n_left_out;
};

/* Lists what can fail after an undisturbed start. Each of the design's failure processes that has a
 * rate belongs to exactly one failure. Everything is the arena's or the design's. */
const struct cs_catalogue *cs_catalogue_of(struct cs_arena *arena, const struct cs_design *design);

/* The same without the failures that the design rules out with "never". */
const struct cs_catalogue *cs_possible_failures_of(struct cs_arena *arena,
                                                   const struct cs_design *design);

/* A copy whose databases meet that fate when it is repaired. */
static inline struct cs_failure cs_with_fate(const struct cs_failure *failure,
                                             enum cs_data_fate fate)
{
    struct cs_failure copy = *failure;
    copy.fate = fate;
    return copy;
}

/* The share of the times, 0 to 1, in which its databases meet the fate, which is not
 * CS_DATA_INTACT. */
double cs_share_of_fate(const struct cs_design *design, const struct cs_failure *failure,
                        enum cs_data_fate fate);

/* Whether it is a failure that campaigns leave out, because nothing says when it happens. */
bool cs_failure_is_unrated(const struct cs_failure *failure);

/* Whether several machines lose power at once, as in SitePower, and no fault domain says why. */
bool cs_takes_all_machines(const struct cs_failure *failure);

#endif
