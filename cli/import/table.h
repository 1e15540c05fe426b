/* cli/import/table.h: `import` of a table of recording servers into the design of --design. */
#ifndef CS_CLI_IMPORT_TABLE_H
#define CS_CLI_IMPORT_TABLE_H

#include "cli/cli.h"

/* False, and nothing was said, if the only operand is no such table. Else the command is done, and
 * `status` is its exit status. */
bool cs_import_table(const struct cs_args *args, int *status);

#endif
