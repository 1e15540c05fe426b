/* reports/story/explain_logged.h: the explanation of a record in an imported trace. Logs have no
 * chain of causes: it consists of the record's line, the lines that give the cause of the incident,
 * and the earlier lines about the same subject, each with its date, file and line number. */
#ifndef CS_EXPLAIN_LOGGED_H
#define CS_EXPLAIN_LOGGED_H

#include "language/paper.h"
#include "reports/story/story.h"

/* `decided` is as cs_explain_verdict has it. `details` is the command that shows all lines; NULL:
 * all are shown. */
void cs_explain_logged(struct cs_paper *paper, const struct cs_story *story,
                       const struct cs_record *record, const char *decided, const char *details);

/* The same as a JSON object and a newline. */
void cs_explain_logged_json(struct cs_text *out, const struct cs_story *story,
                            const struct cs_record *record);

#endif
