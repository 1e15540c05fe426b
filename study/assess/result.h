/* study/assess/result.h: whether a design meets its targets, and the cheapest way to meet them, as
 * plain data for reports. Texts are English and belong to the result's arena. Times are
 * microseconds; lists may be empty. */
#ifndef CS_STUDY_ASSESS_RESULT_H
#define CS_STUDY_ASSESS_RESULT_H

#include "campaign/sizing.h"

/* What changes cost. Prices are the user's, and never assumed. */
struct cs_price {
    int purchases;    /* things to buy: 0 for a setting */
    int unpriced;     /* those of them without a price */
    int64_t cents;    /* hundredths of the currency, of all that has a price */
    const char *text; /* "EUR 6,000"; NULL: nothing has a price */
};

/* A change that the search can make. */
struct cs_upgrade {
    const char *id;             /* for --forbid and prices: "mirror", "switch:Public" */
    const char *title;          /* "Add a second storage controller, with MPIO" */
    const char *drawback;       /* a sentence; NULL: none is known */
    const char *removes;        /* the cause, a noun phrase: "storage failure"; may be NULL */
    const char *const *changes; /* PATH=VALUE, as --set takes them for the original design */
    size_t n_changes;
    struct cs_price price;
    bool is_users;                /* the user listed it */
    bool is_correction;           /* it returns a harmful setting to a sound value */
    const char *const *announces; /* ids of the checks whose warnings it is known to add */
    size_t n_announces;
    /* Why it was in no combination: "forbidden"; NULL: it took part. */
    const char *excluded;
};

/* A remedy that applies to the design, but that the search can't build or simulate. */
struct cs_not_tried {
    const char *id;     /* in the catalogue: "cluster" */
    const char *title;  /* "Add a second node, and cluster the server" */
    const char *reason; /* a clause, for brackets: "it needs another design" */
};

enum cs_goal_kind {
    CS_GOAL_AVAILABILITY, /* downtime a year, from random failures */
    CS_GOAL_OUTAGE,       /* the longest outage after each single failure */
    CS_GOAL_DATA_LOSS,    /* data lost after each single failure */
    CS_GOAL_KINDS
};

/* One target of one service. */
struct cs_goal {
    enum cs_goal_kind kind;
    const char *service, *name; /* "client/Log in", "Log in" */
    const char *text;           /* "99.98 %", "5 min after a node failure" */
    cs_time allowed;            /* downtime a year, length of an outage, or lost time */
    const char *unstored;       /* "footage", which an outage keeps from being stored; else NULL */
};

/* How a design stands with a goal. */
struct cs_goal_standing {
    enum cs_target_result result; /* MET, MISSED or UNDECIDED; NONE: nothing tests it */
    struct cs_estimate value;     /* in the unit of `allowed`; of single failures the worst */
    bool lasts;                   /* that outage lasts until a repair */
    const char *const *missed_by; /* titles of single failures, the worst first */
    size_t n_missed_by;
    size_t n_lasting; /* those of them whose outage lasts until a repair */
};

/* The design with some upgrades. */
struct cs_combination {
    const struct cs_upgrade *const *upgrades;
    size_t n_upgrades;
    struct cs_price price;
    struct cs_estimate downtime_us;           /* of the headline service, a year */
    const struct cs_goal_standing *standings; /* by goal */
    bool meets_all;                           /* false without goals */
};

/* A step of the answer: one upgrade, or several that help only together. */
struct cs_upgrade_step {
    const struct cs_upgrade *const *upgrades;
    size_t n_upgrades;
    struct cs_price price;
    const struct cs_combination *reached; /* with all steps so far */
    double gain_us;                       /* of the headline service, a year */
};

/* The design as it is, or as it is recommended, examined in full. */
struct cs_examined {
    const struct cs_combination *combination; /* with the figures of `sizing` */
    const struct cs_sizing *sizing;           /* from fresh seeds, as `campaign --years --seed` */
    const struct cs_weak_points *points;      /* as it is: with pairs; else single failures */
    const struct cs_review *review;
};

/* The answer if all assumed failure rates, or those of one kind, are wrong by a factor. */
struct cs_doubt_case {
    const char *title;          /* "storage failure"; NULL: all assumed rates */
    double factor;              /* 3 or 1/3 */
    double before_us, after_us; /* headline downtime a year, without and with the steps */
    bool meets_all;             /* with the steps */
    /* The combination that would meet all targets then; NULL: the same one, or none does. Without
     * targets it is NULL. Its figures are those of the search, with the rates as assumed. */
    const struct cs_combination *other_choice;
};

enum cs_assess_verdict {
    CS_ASSESS_NO_TARGETS,   /* the steps are the most effective ones */
    CS_ASSESS_MET,          /* as designed: there are no steps */
    CS_ASSESS_REACHABLE,    /* the steps meet every target */
    CS_ASSESS_OUT_OF_REACH, /* the steps lead to the best that was found */
    CS_ASSESS_UNDECIDED,    /* with the steps, if any, a target is inside the confidence interval */
    CS_ASSESS_VERDICTS
};

struct cs_assessment {
    const char *title, *file; /* of the design */
    enum cs_assess_verdict verdict;
    const char *service, *service_name; /* the headline: "client/Log in", "Log in" */
    const struct cs_goal *goals;
    size_t n_goals;
    const struct cs_upgrade *upgrades; /* all that were considered */
    size_t n_upgrades;
    const struct cs_not_tried *not_tried; /* beside the upgrades that are excluded */
    size_t n_not_tried;
    /* Else the fewest purchases decided. A purchase without a price ranks above any sum. */
    bool by_price;
    bool is_cut_short; /* the search reached its limit: a cheaper combination may exist */
    const struct cs_upgrade_step *steps; /* the greatest gain first */
    size_t n_steps;
    /* `after` is `before` if there are no steps. The causes that remain are in its sizing. */
    struct cs_examined before, after;
    const struct cs_combination *const *tried; /* with the search's figures, for the chart */
    size_t n_tried;
    double combinations; /* that are possible, at most */
    double search_years; /* simulated for each that was tried */
    const struct cs_doubt_case *doubts;
    size_t n_doubts;
};

#endif
