/* reports/formats/word/package.h: the parts of a Word file and their relationships (Open Packaging
 * Conventions, ECMA-376 part 2). Everything lies in the arena. */
#ifndef CS_WORD_PACKAGE_H
#define CS_WORD_PACKAGE_H

#include "reports/formats/word/xml.h"

#define CS_RELATION(name) CS_XML_R "/" name
#define CS_CORE_PROPERTIES                                                                         \
    "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties"
#define CS_WORD_TYPE(name)                                                                         \
    "application/vnd.openxmlformats-officedocument.wordprocessingml." name "+xml"

struct cs_relation {
    const char *id, *type;
    struct cs_part *part; /* NULL: it leads to `address`, outside of the file */
    const char *address;
    struct cs_relation *next;
};

struct cs_part {
    const char *name; /* "word/styles.xml"; "": the package itself */
    const char *type;
    struct cs_xml *tree; /* its content, unless NULL; else: */
    const char *bytes;
    size_t length;
    struct cs_relation *relations, *last_relation;
    unsigned n_relations;
    struct cs_part *next; /* for cs_package_write */
    bool is_listed;
};

struct cs_part *cs_part_new(struct cs_arena *arena, const char *name, const char *type);

/* Gives the part these bytes, and frees them. */
void cs_part_fill(struct cs_arena *arena, struct cs_part *part, struct cs_text *bytes);

/* Adds a relationship and returns its id, which is a new one if it has none. */
const char *cs_part_relate(struct cs_arena *arena, struct cs_part *part,
                           struct cs_relation relation);

/* Adds the file with all parts that the package leads to. Only once. */
void cs_package_write(struct cs_arena *arena, struct cs_part *package, struct cs_text *out);

/* The name of the part that has the relationships of the named one. */
const char *cs_relations_name(struct cs_arena *arena, const char *name);

#endif
