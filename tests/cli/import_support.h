/* tests/cli/import_support.h: what the tests of `import` share. */
#ifndef CS_TESTS_CLI_IMPORT_SUPPORT_H
#define CS_TESTS_CLI_IMPORT_SUPPORT_H

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define EXPORT "cp -R " CS_SOURCE_DIR "/docs/example-export export && "

#endif
