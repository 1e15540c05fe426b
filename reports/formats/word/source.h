/* reports/formats/word/source.h: reads the parts of somebody's package, which may hold anything.
 *
 * The first fault is noted, and every function returns NULL from then on. So a caller asks only
 * once, at the end. */
#ifndef CS_WORD_SOURCE_H
#define CS_WORD_SOURCE_H

#include "reports/formats/word/package.h"

struct cs_word_source;

/* `why` gets the fault: "found …". It must be empty. */
struct cs_word_source *cs_word_source_open(struct cs_arena *arena, const char *bytes, size_t length,
                                           struct cs_text *why);

/* False if there was a fault. */
bool cs_word_source_close(struct cs_word_source *source);

/* Notes a fault: what was found. */
void cs_word_source_refuse(struct cs_word_source *source, const char *found);

/* The content type of a part; NULL: it has none. */
const char *cs_word_source_type(const struct cs_word_source *source, const char *name);

/* The relationships of a part, or of the package (""); NULL: it has none. */
const struct cs_xml *cs_word_source_relations(struct cs_word_source *source, const char *name);

/* The name of the part that one of the relationships of `from` leads to: the first whose attribute
 * `key` ("Id" or "Type") has the value. NULL: there is none. */
const char *cs_word_source_target(struct cs_word_source *source, const char *from,
                                  const struct cs_xml *relations, const char *key,
                                  const char *value);

/* The XML of a part, whose root must be `root`; see cs_xml_read for `only`. NULL also for a `name`
 * of NULL. */
struct cs_xml *cs_word_source_xml(struct cs_word_source *source, const char *name, const char *root,
                                  const char *only);

/* A copy of a part under the name `as`, and of all that it leads to. It has a tree unless `root` is
 * NULL. NULL also for a `name` of NULL. */
struct cs_part *cs_word_source_copy(struct cs_word_source *source, const char *name, const char *as,
                                    const char *root);

#endif
