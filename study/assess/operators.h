/* study/assess/operators.h: whether the answer depends on where the operators sit. */
#ifndef CS_STUDY_ASSESS_OPERATORS_H
#define CS_STUDY_ASSESS_OPERATORS_H

#include "study/assess/search.h"

/* If the servers are in several rooms or sites and the operators' computer is in none, tries it in
 * each with the recommended `set`, and sets `operators`. */
void cs_operators_try(const struct cs_search *search, cs_upgrade_set set,
                      struct cs_assessment *assessment);

#endif
