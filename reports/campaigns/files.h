/* reports/campaigns/files.h: campaigns, comparisons and sweeps as results that files are made
 * from. */
#ifndef CS_SIZING_FILES_H
#define CS_SIZING_FILES_H

#include "reports/campaigns/sizing_report.h"
#include "reports/formats/format.h"

struct cs_result cs_campaign_result(const struct cs_sizing_result *result,
                                    const struct cs_cover *cover);

/* The same result, in which files are named without their folders: for who is sent a report. */
struct cs_sizing_result cs_sizing_without_folders(struct cs_arena *arena,
                                                  const struct cs_sizing_result *result);

/* The same comparison for terminals: its designs are called by their titles, as far as that tells
 * them apart, and by letters in the verdicts. */
const struct cs_sizing_comparison *
cs_sizing_with_titles(struct cs_arena *arena, const struct cs_sizing_comparison *comparison);

/* Its tables, for a spreadsheet. */
typedef void cs_sizing_table(const struct cs_sizing_result *result, struct cs_text *out);

cs_sizing_table cs_sizing_services_csv, cs_sizing_causes_csv, cs_sizing_failures_csv,
    cs_sizing_influences_csv, cs_sizing_guesses_csv, cs_sizing_lengths_csv;

#endif
