/* reports/document/first_parts.h: what the files of the first screen share. */
#ifndef CS_DOCUMENT_FIRST_PARTS_H
#define CS_DOCUMENT_FIRST_PARTS_H

#include "reports/document/summary.h"

struct cs_advice;

/* How much there is room for. */
struct cs_first_room {
    size_t failures, services, phases, notices;
    unsigned lines; /* of a sentence that lists names */
    bool advice;
};

struct cs_first_name {
    const char *name;
    struct cs_first_name *next;
};

/* A row of the table: what was interrupted for the same times in every run shares one. */
struct cs_first_row {
    const struct cs_served *served;
    struct cs_first_name own, *last; /* names of all that share it, its own first */
    bool misses;                     /* its target */
    bool is_first; /* of what people use: logging in, without which the others are of little use */
    const struct cs_target *target;         /* NULL: none */
    const struct cs_spread_service *spread; /* NULL: the run was not repeated */
};

struct cs_overview {
    struct cs_document document;
    const struct cs_report *report;
    const struct cs_language *language;
    struct cs_arena *arena;
    enum cs_served_kind kind; /* of what it tells: services that people use, else roles */
    unsigned width;
    struct cs_first_row *affected; /* the longest total first */
    size_t n_affected;             /* rows */
    size_t n_interrupted, n_all;
    bool each; /* every service has a row of its own, also those that were not interrupted */
    const struct cs_targets *targets;
    const struct cs_served *worst; /* missed its target by most, or took longest; NULL: none */
};

#define FILLED(first, text, ...) CS_FILLED((first)->arena, (first)->language, (text), __VA_ARGS__)

const char *cs_first_text(const struct cs_overview *first, enum cs_fixed_text text);
const char *cs_first_number(const struct cs_overview *first, size_t value);
const char *cs_first_span(const struct cs_overview *first, cs_time span);

/* A paragraph. */
void cs_first_say(struct cs_overview *first, enum cs_ink ink, const char *text);

/* A sentence that may list any number of names, on so many lines at most. */
void cs_first_say_cut(struct cs_overview *first, enum cs_ink ink, const char *text, unsigned lines);

/* What was interrupted, and the worst of it; all that a screen needs is then still to be set. */
struct cs_overview cs_overview_of(const struct cs_report *report);

/* The same with a row for each service, in the same order; those that were not interrupted follow
 * as in the trace. */
struct cs_overview cs_first_of_each(const struct cs_report *report);

/* How long it was interrupted: "2 min", "1 h, ongoing". */
const char *cs_first_own(const struct cs_overview *first, const struct cs_served *served);

/* The table of what was interrupted, and the names of what was not. */
void cs_first_table(struct cs_overview *first, const struct cs_first_room *room);
void cs_first_unaffected(struct cs_overview *first, const struct cs_first_room *room);

/* "Live and playback, Recording (2 of 3)"; "" when everything was interrupted. */
const char *cs_first_unaffected_names(const struct cs_overview *first);

/* The recommendation to measure what decides about a target; NULL: there is none. */
const struct cs_advice *cs_first_to_measure(const struct cs_overview *first);

/* Where the length of a phase comes from: one of CS_T_FIRST_ASSUMED, CS_T_FIRST_MEASURED,
 * CS_T_FIRST_CONFIGURED, CS_T_FIRST_DOCUMENTED and CS_T_FIRST_CHOSEN; CS_FIXED_TEXTS: unknown. */
enum cs_fixed_text cs_first_source(const struct cs_phase *phase);

/* What caused the worst outage, and what took its time. */
void cs_first_cause(struct cs_overview *first, const struct cs_first_room *room);

#endif
