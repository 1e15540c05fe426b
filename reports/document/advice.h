/* reports/document/advice.h: recommendations for a run or a campaign. Each change was simulated.
 * Plain data: cli/advice/advice.c and cli/advice/years.c find them. */
#ifndef CS_ADVICE_H
#define CS_ADVICE_H

#include "sim/base/text.h"

struct cs_document;

enum cs_advice_kind {
    CS_ADVICE_CHANGE, /* reduces the downtime */
    /* A value is assumed, and whether a target is met depends on it. `before` and `after` are the
     * longest outage with the shortest and longest value; there is no option. */
    CS_ADVICE_MEASURE,
    /* Names a single point of failure whose removal can't be simulated. `before` and `after` are
     * both the downtime of the run; there is no option. */
    CS_ADVICE_REDUNDANCY,
    CS_ADVICE_KINDS
};

struct cs_advice {
    enum cs_advice_kind kind;
    const char *title; /* what to do: "Use a file share witness" */
    /* "client/Log in": the most important service (without XProtect: role) that a change helps.
     * The same in all of a list. */
    const char *service;
    cs_time before, after;      /* its total downtime in the run (campaign: a year), microseconds */
    cs_time saved;              /* the same for all services or roles together */
    size_t fixes;               /* so many missed targets are met */
    const char *effect;         /* "Log in: 33 min 9 s -> 3 min 12 s" */
    const char *drawback;       /* a sentence */
    const char *option;         /* makes the change when added to the command; quoted for a shell.
                                   "": there is nothing to change */
    const char *const *changes; /* the same as PATH=VALUE, without a shell's quotes */
    size_t n_changes;
};

struct cs_advice_list {
    struct cs_advice *list; /* what meets most missed targets first, then the largest saving */
    size_t count;           /* 0: no change that was tried helps */
};

/* What the change does, and how many of the `missed` targets it meets. */
const char *cs_doc_advice_effect(const struct cs_document *document, const struct cs_advice *advice,
                                 size_t missed);

/* Adds them to a JSON object as its member "recommendations"; nothing when nothing was tried. */
void cs_advice_json(struct cs_text *out, const struct cs_advice_list *advice);

#endif
