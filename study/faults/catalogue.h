/* study/faults/catalogue.h: every failure of a design, each once, with its repair and its rate. */
#ifndef CS_STUDY_CATALOGUE_H
#define CS_STUDY_CATALOGUE_H

#include "study/faults/faults.h"
#include "study/variant.h"

struct cs_failure {
    struct cs_operation fault;
    struct cs_operation repair;        /* no steps: none is needed or possible */
    const char *title;                 /* "Cluster1: Power loss" */
    const char *kind;                  /* the same without what it affects: "Power loss" */
    const struct cs_design_part *part; /* NULL: it affects several, as a site's power failure */
    bool planned;                      /* maintenance, which somebody does on purpose */
    /* The failure process that gives its rate and repair time; NULL: campaigns leave it out. */
    const struct cs_hazard *hazard;
};

struct cs_catalogue {
    const struct cs_part_list *parts;
    struct cs_failure *list;
    size_t count;
    size_t most_steps; /* of a fault or repair */
    /* Failures that can happen to this design and that are not in the list, as noun phrases. */
    const char *const *left_out;
    size_t n_left_out;
};

/* Lists what can fail after an undisturbed start. Everything is the arena's or the design's. */
const struct cs_catalogue *cs_catalogue_of(struct cs_arena *arena, const struct cs_design *design);

#endif
