/* language/outcome/risks.h: what is at risk at the end of a run, in words. */
#ifndef CS_LANGUAGE_OUTCOME_RISKS_H
#define CS_LANGUAGE_OUTCOME_RISKS_H

#include "language/outcome/story.h"
#include "outcome/risks.h"

/* One sentence, in the story's arena, for the risk at `*place` and all further ones of its kind.
 * Moves `*place` behind them. */
const char *cs_risk_text(const struct cs_story *story, const struct cs_risks *risks, size_t *place);

#endif
