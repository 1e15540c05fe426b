/* cli/system/windows/typed.h: what the user has typed in cmd or PowerShell. */
#ifndef CS_WINDOWS_TYPED_H
#define CS_WINDOWS_TYPED_H

#include "sim/base/text.h"

/* Adds the word that starts the program again, in both shells. `first` is argv[0]: cmd gives it as
 * it was typed, PowerShell as an absolute path. */
void cs_typed_program(struct cs_text *out, const char *first);

/* Whether the command line has a value in single quotes, which cmd leaves in it. */
bool cs_typed_single_quotes(void);

#endif
