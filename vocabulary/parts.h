/* vocabulary/parts.h: the kinds of part (parts.def), and their subjects in traces. */
#ifndef CS_VOCABULARY_PARTS_H
#define CS_VOCABULARY_PARTS_H

#include "sim/base/arena.h"

enum cs_part_id {
#define PART(id, ...) CS_PT_##id,
#define ASPECT(id)    CS_PT_##id,
#include "vocabulary/parts.def"
    CS_PT_NONE, /* also their number */
    CS_PART_KINDS = CS_PT_NONE
};

/* One line of parts.def, which explains the members. The texts of an aspect are empty. */
struct cs_part_kind {
    const char *name, *prefix, *one, *many;
    enum cs_part_id named_after;
    const char *const *states; /* ends with NULL */
};
extern const struct cs_part_kind cs_part_kinds[CS_PART_KINDS];

/* Whether the subject, such as "node/Cluster1", is of the kind. False for NULL. */
bool cs_is_part(const char *subject, enum cs_part_id kind);

/* The kind of a subject; CS_PT_NONE for NULL and for an unknown prefix. */
enum cs_part_id cs_part_of(const char *subject);

/* The subject of the part with this name, owned by the arena. The kind must have a prefix. */
const char *cs_subject_of(struct cs_arena *arena, enum cs_part_id kind, const char *name);

#endif
