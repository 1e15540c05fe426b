/* tests/cli/import_support.h: what the tests of `import` share. */
#ifndef CS_TESTS_CLI_IMPORT_SUPPORT_H
#define CS_TESTS_CLI_IMPORT_SUPPORT_H

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define EXPORT "cp -R " CS_SOURCE_DIR "/docs/example-export export && "

/* The command ends with this status, and has the text in its output or messages. */
static inline void expect_says(const char *command, int status, const char *text)
{
    struct outcome *outcome = shell(command);
    cr_expect_eq(outcome->status, status, "%s: status %d: %s%s", command, outcome->status,
                 outcome->out, outcome->err);
    cr_expect(strstr(outcome->out, text) != NULL || strstr(outcome->err, text) != NULL,
              "%s: no \"%s\" in %s%s", command, text, outcome->out, outcome->err);
    free(outcome);
}

#endif
