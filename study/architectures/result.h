/* study/architectures/result.h: one installation in each architecture ("way"), and the choice among
 * them, as plain data for reports. Texts are English and belong to the result's arena. Times are
 * microseconds; lists may be empty. */
#ifndef CS_STUDY_ARCHITECTURES_RESULT_H
#define CS_STUDY_ARCHITECTURES_RESULT_H

#include "language/language.h"
#include "study/search/result.h"

/* Above so many cameras, Milestone advises SQL Server Standard or Enterprise (Advanced VMS 2014
 * administrator's manual, page 17). */
enum { CS_EXPRESS_CAMERAS = 300 };

enum cs_architecture_id {
#define ARCHITECTURE(name, ...) CS_ARCHITECTURE_##name,
#include "vocabulary/architectures.def"
    CS_ARCHITECTURES
};

/* One line of vocabulary/architectures.def, with its texts. */
struct cs_architecture_type {
    enum cs_architecture_id architecture;
    const char *id;
    bool is_documented;
    enum cs_fixed_text title, name, description, vendor;
};

/* A run that shows an outage of the compared service. */
struct cs_architecture_outage {
    const char *fault; /* as --fault takes it */
    const char *title; /* "Disk failure (Data)" */
    enum cs_failure_type type;
    const char *const *changes; /* for --set: where the roles run, if not as designed */
    size_t n_changes;
    uint32_t replication;
    cs_time until, length;
    bool lasts; /* until somebody acts */
};

/* The installation in one architecture. */
struct cs_architecture {
    const struct cs_architecture_type *type;
    bool is_forbidden; /* the present way of a plan has a forbidden part */
    bool is_present;
    const char *misfit;  /* why it is left out, a clause after "because"; NULL: it isn't */
    const char *design;  /* the text of its file, with the improvements */
    const char *servers; /* "N1 in Room A, N2 in Room B" */
    const char *notes;   /* sentences about what it couldn't keep; NULL: none */
    const char *edition; /* of SQL Server, as it is priced and simulated */
    bool cannot_grow;    /* that is Express, with more than 4/5 of CS_EXPRESS_CAMERAS */
    const struct cs_upgrade *purchases, *improvements; /* for the architecture; from the search */
    size_t n_purchases, n_improvements;
    struct cs_price price;    /* of both */
    struct cs_price estimate; /* for ranking: a missing price is the median of those given */
    bool is_over_budget;      /* whatever its missing prices are */
    const struct cs_limit_verdict *limit_verdicts; /* by limit */
    const struct cs_campaign_service *service;     /* by which the architectures are compared */
    struct cs_chances chances;                     /* of its limits */
    double chance;               /* the share of the plausible cases in which it is the choice */
    const struct cs_story *calm; /* of a run without failures, for its diagram */
    size_t n_errors;             /* of its review, all of kinds that the original has, too */
    const char *error;           /* the first of them */
    const char *warning;         /* the first that the original doesn't have; NULL: none */

    /* The rest is only set in a comparison. */
    size_t index; /* among its designs */
    const struct cs_campaign_result *campaign_result;
    const char *method; /* that --method needs to repeat `campaign result`; NULL: the default */
    struct cs_causes causes; /* of the service's downtime */
    struct cs_architecture_outage server_failure,
        patching;       /* 90th percentile, of the worst server */
    double patching_us; /* planned downtime a year: as the design says, else with monthly rounds */
    struct cs_data_at_risk loss;
    struct cs_reserve reserve;
    double reserve_chance; /* of all targets with it, if a rival has that setting; else 0 */
    const struct cs_architecture_outage *single_points; /* hardware whose failure lasts, by type */
    size_t n_single_points;
};

enum cs_choice_reason {
    CS_CHOICE_PRICE,    /* it meets the targets that depend on the architecture, for the least */
    CS_CHOICE_DOWNTIME, /* there are none, or no architecture meets them: it comes closest */
    CS_CHOICE_TIE       /* the same, but a dearer way leads by too little to call */
};

struct cs_architectures {
    const char *title; /* of the design */
    const struct cs_architecture *architectures,
        *misfits; /* in the order of enum cs_architecture_id */
    size_t n_architectures, n_misfits;
    const struct cs_architecture
        *as_designed;              /* the user's file; NULL: the present architecture is that */
    const struct cs_price *budget; /* NULL: there is none */
    struct cs_price left;          /* of that, for the choice's purchases without a price */
    const struct cs_subject *subjects;
    const struct cs_judged_limit *target_limits;
    size_t n_target_limits;
    bool has_deciding_limit; /* one that depends on the architecture */
    bool is_installed; /* purchases are those beyond the present architecture, not beyond one server
                        */
    const struct cs_architecture *choice;
    const struct cs_architecture
        *unpriced; /* an equal that may be cheaper once it has its prices; NULL */
    enum cs_choice_reason reason;
    size_t n_equals;     /* ways that meet as many targets, with the choice */
    bool has_all_prices; /* of those, as far as they could change the choice */
    bool wins_by_types;  /* against an architecture that misses as many targets, after more types of
                            failure */
    bool
        wins_as_documented; /* against an architecture that costs the same, and has less downtime */
    const struct cs_campaign_guess *measure; /* tells most about the choice; NULL: that is sure */
    const char *folder;   /* that has the designs, each as <id>.json; NULL: they aren't saved */
    const char *own_file; /* the user's, with its options, for a command */
    const char *service_option; /* the value of --service; NULL */
};

/* What an assessment recommends beside the best changes within the present architecture. */
struct cs_other_architecture {
    struct cs_architecture architecture;
    enum cs_other_reason {
        CS_OTHER_MEETS_MORE,
        CS_OTHER_CHEAPER, /* it meets as many targets for less; without prices, fewer purchases */
        CS_OTHER_CLOSER, /* it does no worse for the targets, and has less downtime or costs less */
        CS_OTHER_UNPRICED,   /* whether it costs less depends on a missing price */
        CS_OTHER_DOCUMENTED, /* it costs the same, and Milestone documents it */
        CS_OTHER_REASONS
    } reason;
    struct cs_architecture present; /* with its changes, priced alike */
    bool is_installed;              /* else the prices are those of a new installation */
};

#endif
