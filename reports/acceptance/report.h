/* reports/acceptance/report.h: an acceptance test plan on a terminal, in files, and as a part of
 * another document. */
#ifndef CS_ACCEPTANCE_REPORT_H
#define CS_ACCEPTANCE_REPORT_H

#include "reports/formats/format.h"
#include "study/acceptance/result.h"

struct cs_acceptance_report {
    const struct cs_acceptance_plan *plan;
    const struct cs_cover *cover; /* NULL: English and nothing else; files need one */
};

/* Adds the plan as a section. */
void cs_acceptance_section(struct cs_document *document, const struct cs_acceptance_report *report);

/* One JSON object, without a newline. */
void cs_acceptance_json(struct cs_text *out, const struct cs_acceptance_report *report);

/* For cs_format_write, with the formats of CS_OF_TEST_PLAN. `report` must outlive it. */
struct cs_result cs_acceptance_result(const struct cs_acceptance_report *report);

#endif
