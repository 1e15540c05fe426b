/* study/advice/result.h: recommendations for a run, a campaign or a weak point, as plain data.
 * study/advice/ finds them. Times are microseconds. */
#ifndef CS_ADVICE_RESULT_H
#define CS_ADVICE_RESULT_H

#include "sim/base/text.h"

/* A single failure after which a service has more downtime with a change than without it. */
struct cs_side_effect {
    const char *fault;     /* as --fault takes it: "PowerLoss Cluster1" */
    const char *title;     /* "Cluster1: Power loss" */
    const char *service;   /* the most important one that suffers: "client/Log in" */
    cs_time before, after; /* its downtime within `cs_side_effects.watch` */
    bool lasts;            /* with the change, it is still unavailable then */
};

/* What a change of the design does to all single failures. */
struct cs_side_effects {
    const struct cs_side_effect *list; /* the gravest first */
    size_t count;                      /* 0: no single failure gets worse */
    size_t tested;                     /* failures */
    cs_time watch;                     /* how long the time after each was observed */
    const char *text;                  /* a sentence: "It makes no single failure worse." */
    bool is_harmless;                  /* the sentence names no drawback of any kind */
};

/* What is left of a weak point with a change, in all runs and placements of its failures. */
struct cs_advice_worst {
    cs_time longest; /* outage of the service, or of one of its equals; 0: there is none */
    bool lasts;      /* it doesn't end by itself */
    bool missed;     /* these failures still miss a target, of any service */
};

enum cs_advice_kind {
    CS_ADVICE_CHANGE, /* was simulated, and reduces the downtime */
    /* A value is assumed, and whether a target is met depends on it. `before` and `after` are the
     * longest outage with the shortest and longest value; there is no option. */
    CS_ADVICE_MEASURE,
    /* Removes a cause in a way that can't be simulated, as its `effect` says. `before` and `after`
     * are both the downtime of the run; there is no option. */
    CS_ADVICE_NOT_SIMULATED,
    /* Completes planned work in a way that is possible in practice. It was simulated, but `after`
     * may exceed `before`; there is no option. */
    CS_ADVICE_PROCEDURE,
    CS_ADVICE_KINDS
};

struct cs_advice {
    enum cs_advice_kind kind;
    const char *id;      /* in the catalogue, as for "Costs": "witness", "switch:Public" */
    const char *title;   /* what to do: "Use a file share witness" */
    const char *removes; /* the cause, a noun phrase: "loss of quorum" */
    bool corrects_flaw;  /* of this design, such as a harmful setting: it is no general advice */
    bool is_assessed;    /* it was not simulated here, but `assess` can do so for this design */
    bool states_price;   /* its drawback does */
    int purchases;       /* things to buy; 0 for a setting */
    bool is_work;        /* it must be set up, as monitoring must */
    int64_t cents;       /* their price, in hundredths; 0: the design gives none */
    const char *price;   /* "EUR 6,000"; NULL: the design gives none */
    /* The checks of the design review that warn only after the change, as the drawback says. */
    const char *const *announces;
    size_t n_announces;
    /* "client/Log in": the most important service (without XProtect: role) that a change helps.
     * The same in all of a run's list, but for a free change after purchases. Of a campaign, the id
     * of a subject: "client/Recording". */
    const char *service;
    cs_time before, after; /* its total downtime in the run (campaign: a year) */
    cs_time planned;       /* of a procedure: no service has more in 19 of 20 runs */
    /* Of a run: the service is unavailable at its end without the change; also with it. */
    bool lasted, still_lasts;
    /* The figures are of this repetition, which misses a target that the run itself meets. */
    bool is_of_slower_run;
    uint32_t replication;
    size_t missed;        /* of a run: the targets that are missed without the change */
    cs_time saved;        /* the same for all services or roles together */
    size_t fixes;         /* so many missed targets are met */
    bool overlaps;        /* a campaign with it exceeds a limit, but only when failures overlap */
    double doubt;         /* share of plausible cases that miss its tightest met target; 0: few */
    const char *effect;   /* "Log in: 3 min 12 s instead of 33 min 9 s" */
    const char *drawback; /* a sentence */
    const char *unhelped; /* sentences: lost data, equals of the service that stay down; NULL */
    bool has_own_replay;  /* of a weak point: the figures are for its failure with the repair */
    bool trades_data;     /* it ends the outage, but then a target for data loss is missed */
    bool saves_data;      /* the run loses data only without the change */
    /* Makes the change when added to the command; quoted for a shell. "": there is nothing to
     * change. */
    const char *option;
    const char *const *changes; /* the same as PATH=VALUE, without a shell's quotes */
    size_t n_changes;
    /* Reports show its text behind the drawback. NULL: the design does not change, or this is a
     * campaign's recommendation. */
    const struct cs_side_effects *side_effects;
    /* Of a single failure among the weak points, whose `effect` then describes this and not the
     * replay. NULL: it was not looked for. */
    const struct cs_advice_worst *worst;
};

struct cs_advice_list {
    struct cs_advice *list; /* the best first */
    size_t count;           /* 0: nothing that was tried helps */
};

/* How much longer a simulated outage is when the remedy of a finding is followed. */
struct cs_remedy_cost {
    const char *service;   /* "client/Log in" */
    cs_time before, after; /* its downtime without and with the remedy: medians, microseconds */
    const char *text;      /* the same as a sentence, with the change and the failure */
};

#endif
