/* cli/assess/request.h: what the command line of `assess` asks for, read and checked. */
#ifndef CS_CLI_ASSESS_REQUEST_H
#define CS_CLI_ASSESS_REQUEST_H

#include "cli/report.h"
#include "study/assess/assess.h"

/* Everything is in the arena of `args`. */
struct cs_assess_order {
    const struct cs_args *args;
    struct cs_assess_request request;
    const struct cs_design *design; /* as it is, with --set and --target */
    struct cs_report_wish reports;
    struct cs_report_wish test_plans; /* has the same cover, if it has files */
    /* Whether the plan is for the recommended design: in the assessment's document; elsewhere. */
    bool document_tests_changes, plan_tests_changes;
    const char *save; /* NULL: no --save */
    /* The runs of --scenario, and the same without folders. */
    const struct cs_report **runs, **sent_runs;
    size_t n_runs;
};

/* Refuses all invalid input, so that no search is in vain. Returns an exit status, after messages.
 */
[[nodiscard]] int cs_assess_order_read(struct cs_assess_order *order, const struct cs_args *args);

#define CS_PLAN_OPTIONS                                                                            \
    {"price", "ID=AMOUNT", "a price, such as \"mirror=EUR 18,000\"; may be repeated"},             \
        {"budget", "AMOUNT", "the best changes for this money, such as \"EUR 15,000\""},           \
        {"forbid", "ID", "never recommend this change; may be repeated"},                          \
        {"try", "CHANGE", "also try \"TITLE: PATH=VALUE; PATH=VALUE\"; may be repeated"}

/* Sets the source and the upgrades, from those options. Returns an exit
 * status, after messages. */
int cs_assess_changes_read(const struct cs_args *args, const struct cs_source *source,
                           struct cs_assess_request *request);

#endif
