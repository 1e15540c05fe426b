#include "tests/cli/test/suite_support.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
