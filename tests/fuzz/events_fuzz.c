/* Any bytes as events, of the collector or saved in any form: see import.h. */
#include "tests/fuzz/import.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return cs_fuzz_import("events.jsonl", data, size);
}
