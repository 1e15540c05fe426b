/* tests/fuzz/import.h: what the fuzz targets of `import` share. */
#ifndef CS_FUZZ_IMPORT_H
#define CS_FUZZ_IMPORT_H

#include "tests/fuzz/fuzz.h"

/* Imports the bytes as a file called `name`. Each byte 0x1C begins a further file, up to four.
 * Asserts that
 *   - the evidence is what evidence.h promises, or a sentence says why there is none;
 *   - the size of the pieces makes no difference;
 *   - a configuration gives a design in JSON, or a sentence;
 *   - an incident comes back from the bytes of its trace, and the oracle finds no violation in it;
 *   - it has a course for a replay;
 *   - every report can be written, and does no harm.
 * Always 0. */
int cs_fuzz_import(const char *name, const uint8_t *data, size_t size);

#endif
