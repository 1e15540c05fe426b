/* cli/report.h: the files that reports are written to, and what their cover says. */
#ifndef CS_CLI_REPORT_H
#define CS_CLI_REPORT_H

#include "cli/cli.h"
#include "reports/campaigns/files.h"
#include "reports/formats/format.h"
#include "reports/formats/terminal.h"
#include "reports/review/review_report.h"

/* What the command line says of reports. */
struct cs_report_wish {
    const char *const *files;
    size_t n_files;
    enum cs_result_kind of;
    const char *keep; /* the folder for what pictures are drawn from; NULL: it is not kept */
    struct cs_cover cover;
};

/* The heading of the options below, which all commands that write reports share. */
#define CS_COVER_HEADING "Report content"

/* The options that say what stands in a report: those that mean the same for a suite, and all. */
#define CS_SENDER_OPTIONS                                                                          \
    {"", nullptr, CS_COVER_HEADING},                                                               \
        {"title", "TEXT", "title (default: from the scenario or design)"},                         \
        {"customer", "TEXT", "customer's name"}, {"site", "TEXT", "location of the cluster"},      \
        {"author", "TEXT", "author's name or company"},                                            \
        {"date", "TEXT", "date, printed as given (default: today; --date=: none)"},                \
        {"report-number", "TEXT", "report number, printed as given"},                              \
        {"confidentiality", "TEXT", "line for every page, such as \"Confidential\""},              \
        {"logo", "FILE", "logo for the cover: PNG, JPEG or SVG"},                                  \
        {"introduction", "TEXT", "your introduction; an empty line ends a paragraph"},             \
        {"scope", "TEXT", "your description of what was examined"},                                \
        {"conclusion", "TEXT", "your conclusion"},                                                 \
        {"sections", "TITLES", "show only these sections, such as \"Design,Timeline\""},           \
        {"without", "TITLES", "omit these sections"},                                              \
        {"word-template", "FILE", "take styles, header and footer from this .docx file"},          \
        {"cover", "FILE", "JSON file with these settings (options override it)"},                  \
        {"paper", "SIZE", "paper size: a4 or letter (default: a4)"},                               \
        {"language", "CODE", "language of the fixed texts (default: en)"}
#define CS_COVER_OPTIONS                                                                           \
    CS_SENDER_OPTIONS,                                                                             \
        {"full", nullptr, "add the appendix; to an assessment, also the test plan"},               \
        {"keep", "FOLDER", "save the gnuplot scripts of the pictures"}

/* Reads the wish from the options, those for files being called `option`. False after messages;
 * then *status is the exit status. */
[[nodiscard]] bool cs_report_wish_read(const struct cs_args *args, const char *option,
                                       struct cs_report_wish *wish, int *status);

/* False after a message if a file of the wish has no format for its kind of result. */
[[nodiscard]] bool cs_report_wish_fits(const struct cs_args *args, const char *option,
                                       const struct cs_report_wish *wish);

/* cs_report_wish_read for another kind of result, such as a campaign. */
[[nodiscard]] bool cs_campaign_wish_read(const struct cs_args *args, const char *option,
                                         enum cs_result_kind of, struct cs_report_wish *wish,
                                         int *status);

/* The same of reports on design reviews: some formats take one design only. */
[[nodiscard]] bool cs_review_wish_read(const struct cs_args *args, const char *option,
                                       struct cs_report_wish *wish, int *status);

/* Makes every report of the wish, and writes them with the command's other results
 * (cs_outputs_write). Of `options` it takes the advice, the control rooms and the command.
 * `spread` and `review` may be NULL. Returns `status`, or what is worse. */
int cs_report_write(const struct cs_report_wish *wish, const struct cs_trace *trace,
                    const struct cs_judgement *judgement, const struct cs_spread *spread,
                    const struct cs_report_options *options, const struct cs_design_review *review,
                    int status);

/* The same of runs side by side, in documents. `labels`: what they are called; NULL for one alone.
 */
int cs_comparison_write(const struct cs_report_wish *wish, struct cs_arena *arena,
                        struct cs_trace *const *traces, const char *const *labels, size_t count);

/* The same of what a campaign, comparison or sweep came to. */
int cs_campaign_write(const struct cs_args *args, const struct cs_report_wish *wish,
                      const struct cs_campaign_printable *result, int status);

/* The same of design reviews. */
int cs_review_write(const struct cs_args *args, const struct cs_report_wish *wish,
                    const struct cs_review_report *reports, size_t count, int status);

/* Makes the reports of any result, and leaves them to cs_outputs_write: data from `own`, documents
 * and pictures from `sent`, which has no folders. Returns `status`, or what is worse. */
int cs_results_collect(const struct cs_report_wish *wish, struct cs_arena *arena,
                       struct cs_result own, struct cs_result sent, int status);

/* What reports on a run are made from, in the trace's arena. A `replay` of NULL is the trace's. */
struct cs_report cs_report_of_run(const struct cs_trace *trace, const struct cs_cover *cover,
                                  const struct cs_judgement *judgement, const char *replay);

/* The same without folders. */
struct cs_report cs_report_to_send(const struct cs_report *report);

#endif
