/* tests/size.h: smaller inputs under sanitizers, where a test takes about four times as long.
 *
 * Sanitizers find errors on the first pass through the code, so more years or more scenarios add
 * little. The plain build always has the full size. */
#ifndef CS_TEST_SIZE_H
#define CS_TEST_SIZE_H

#include "sim/base/poison.h"

#define SANITIZED CS_HAS_ADDRESS_SANITIZER

/* A number, or a string literal that can be joined with others. */
#if SANITIZED
#define SIZED(full, small) small
#else
#define SIZED(full, small) full
#endif

/* Of a long list of cases, every STRIDE-th is tested. SAMPLED does that to the lines of a shell
 * command's output. */
enum { STRIDE = SIZED(1, 11) };
#define SAMPLED SIZED("", " | sort | sed -n '1~11p'")

#endif
