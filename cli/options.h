/* cli/options.h: options that several commands have. */
#ifndef CS_OPTIONS_H
#define CS_OPTIONS_H

/* A row without a name is a heading: the options that follow belong to it. */
#define CS_HEADING(title)   {"", nullptr, title}
#define CS_END              {nullptr, nullptr, nullptr}
#define CS_SEED_OPTION      {"seed", "N", "random seed, decimal or 0x... (default: scenario's)"}
#define CS_SET_OPTION(what) {"set", "PATH=VALUE", "change a value of the " what "; may be repeated"}
#define CS_JSON_OPTION      {"json", nullptr, "print one JSON object per line instead of text"}
#define CS_DETAILS_OPTION   {"details", nullptr, "show everything, not only the first screen"}
#define CS_WIDTH_OPTION     {"width", "N", "text width in columns (default: terminal width)"}
#define CS_ENCODING_OPTION {"encoding", "NAME", "of files that are not UTF-8, such as Windows-1252"}
#define CS_HELP_OPTION     {"help", nullptr, "show this help"}
#define CS_REPORT_OPTION                                                                           \
    {"report", "FILE", "write a report: .html, .pdf, .docx ...; may be repeated"}
#define CS_ZONE_OPTION                                                                             \
    {"zone", "OFFSET", "show an incident's times in this zone: +01:00 (default: UTC)"}
#define CS_SHORT_OPTION {"short", nullptr, "shorter report: only the summary"}

/* How much of a run is printed: `run` and `judge`. */
#define CS_RUN_RESULT_OPTIONS                                                                      \
    CS_HEADING("Result"), CS_DETAILS_OPTION, {"timeline", nullptr, "show only the timeline"},      \
        {"rules", nullptr, "show only the expectations and rules"},                                \
        {"assumptions", nullptr, "show only the assumed values that affect the result"},           \
        {"quiet", nullptr, "show only the summary"},                                               \
        {"verbose", nullptr, "also show all events and rules that did not apply"}, CS_JSON_OPTION, \
        CS_WIDTH_OPTION, CS_ENCODING_OPTION, CS_HELP_OPTION

/* The same of campaigns, comparisons and sweeps. */
#define CS_YEARS_RESULT_OPTIONS(quiet, verbose)                                                    \
    CS_HEADING("Result"), CS_DETAILS_OPTION, {"quiet", nullptr, quiet},                            \
        {"verbose", nullptr, verbose}, CS_JSON_OPTION, CS_WIDTH_OPTION, CS_ENCODING_OPTION,        \
        CS_HELP_OPTION

#define CS_CAMPAIGN_QUIET   "show only the summary"
#define CS_CAMPAIGN_VERBOSE "also show all intervals and downtime budgets"

#define CS_WORST_OPTIONS                                                                           \
    {"keep-worst", "K", "save traces of the K longest outages: worst-1.jsonl ..."},                \
        {"traces", "FOLDER", "folder for --keep-worst (default: current folder)"}

#endif
