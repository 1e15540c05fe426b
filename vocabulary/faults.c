#include "vocabulary/faults.h"

#define CS_V_NONE CS_NONE

const struct cs_fault_type cs_fault_types[] = {
#define FAULT(verb, part, title, repair) {CS_V_##verb, CS_PT_##part, title, CS_V_##repair},
#include "vocabulary/faults.def"
};
const size_t cs_fault_type_count = CS_LEN(cs_fault_types);

int cs_repair_verb(enum cs_verb_id verb)
{
    for (size_t i = 0; i < cs_fault_type_count; i++) {
        if (cs_fault_types[i].verb == verb) {
            return cs_fault_types[i].repair;
        }
    }
    return CS_NONE;
}
