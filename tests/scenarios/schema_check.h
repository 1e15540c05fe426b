/* tests/scenarios/schema_check.h: says what a JSON Schema accepts, as editors do. */
#ifndef CS_TESTS_SCHEMA_CHECK_H
#define CS_TESTS_SCHEMA_CHECK_H

#include "scenarios/src/reader/json.h"

/* Whether `schema`, a part of the document `root`, accepts the value. Knows the keywords that the
 * schemas of the program have; the test fails at others. */
bool cs_schema_accepts(const cJSON *root, const cJSON *schema, const cJSON *value);

#endif
