/* cli/own_files.h: recognises the results that clustersim has written, in any release. */
#ifndef CS_OWN_FILES_H
#define CS_OWN_FILES_H

#include <stddef.h>

/* Whether a file with these bytes is a report, test result, trace or page of clustersim. */
bool cs_is_own_result(const char *bytes, size_t length);

#endif
