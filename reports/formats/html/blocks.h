/* reports/formats/html/blocks.h: the blocks of a document as elements of a page. Their classes are
 * page.css's. */
#ifndef CS_HTML_BLOCKS_H
#define CS_HTML_BLOCKS_H

#include "reports/document/document.h"

/* The class of an ink; "" for a plain text. */
const char *cs_html_ink(enum cs_ink ink);

/* The text of `words` with what stands behind it, without an element around them. */
void cs_html_words(struct cs_text *out, const struct cs_words *words);

/* <name class="… ink" data-seq="…">text</name> */
void cs_html_element(struct cs_text *out, const char *name, const char *class,
                     const struct cs_words *words);

/* A block that is a table; it may be folded. */
void cs_html_table(struct cs_text *out, const struct cs_document *document,
                   const struct cs_block *table);

/* The picture in a cell, with its text. */
void cs_html_gauge(struct cs_text *out, const struct cs_block *table, const struct cs_words *words);

/* The axis above a table's gauges. */
void cs_html_gauge_axis(struct cs_text *out, const struct cs_block *table);

/* Any block that neither contains others nor is a heading of the first level. `in_column`: it
 * stands beside others. */
void cs_html_block(struct cs_text *out, const struct cs_document *document,
                   const struct cs_block *block, bool in_column);

#endif
