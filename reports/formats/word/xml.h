/* reports/formats/word/xml.h: the XML of a template as a tree, which is changed and written again.
 *
 * Names are looked for as "w:style" and "r:id", whichever prefix the file has for these namespaces.
 * Names of other namespaces have none: "Relationship". */
#ifndef CS_WORD_XML_H
#define CS_WORD_XML_H

#include "sim/base/text.h"

#define CS_XML_HEAD "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define CS_XML_W    "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
#define CS_XML_R    "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

struct cs_xml_attribute {
    const char *name, *written_name, *value;
    struct cs_xml_attribute *next;
};

struct cs_xml {
    const char *name, *written_name; /* of an element; else "" and NULL */
    const char *markup;              /* of what is no element: its text, escaped */
    struct cs_xml_attribute *attributes;
    struct cs_xml *parent, *first, *last, *next;
};

/* The root element. Unless `only` is NULL, its children are the elements of that name, wherever
 * they stand, and the rest is dropped. Each node and attribute uses up one of `*budget`. NULL: the
 * XML is not well-formed, has a DOCTYPE, is nested too deeply, or `*budget` has become 0. */
struct cs_xml *cs_xml_read(struct cs_arena *arena, const char *bytes, size_t length,
                           const char *only, size_t *budget);

/* Adds the file of a root element, in UTF-8. */
void cs_xml_write(const struct cs_xml *root, struct cs_text *out);

/* Adds a text, also for a place between quotes. Unlike cs_markup, it keeps every character. */
void cs_xml_escape(struct cs_text *out, const char *text, size_t length);

/* These return NULL if there is none, or if `element` is NULL. */
struct cs_xml *cs_xml_child(const struct cs_xml *element, const char *name);
struct cs_xml_attribute *cs_xml_attribute(const struct cs_xml *element, const char *name);
const char *cs_xml_value(const struct cs_xml *element, const char *attribute);
/* The next element of this name inside of `element`, after `from`, which may be `element`. */
struct cs_xml *cs_xml_next(const struct cs_xml *element, const struct cs_xml *from,
                           const char *name);

/* The text directly inside of an element, escaped; NULL if `element` is. */
const char *cs_xml_text(struct cs_arena *arena, const struct cs_xml *element);

/* An attribute's whole number of at most nine digits, without its decimals; else `missing`. */
int cs_xml_number(const struct cs_xml *element, const char *attribute, int missing);

/* Whether a switch such as <w:titlePg/> is there and not turned off. */
bool cs_xml_is_on(const struct cs_xml *element);

/* Puts markup into an element, before its child `before`; at the end if that is NULL. The markup is
 * not copied, and must declare its namespaces. */
void cs_xml_insert(struct cs_arena *arena, struct cs_xml *element, const struct cs_xml *before,
                   const char *markup);

#endif
