/* reports/formats/block_svg.h: the pictures of a document as SVG files, for formats with pages. */
#ifndef CS_FORMATS_BLOCK_SVG_H
#define CS_FORMATS_BLOCK_SVG_H

#include "reports/pictures/picture.h"

/* Those of the first page, which have no caption. */
bool cs_is_brief_picture(const struct cs_block *block);

/* Whether it is a diagram, whose unit is a point. That of other pictures is a pixel. */
bool cs_is_diagram(const struct cs_block *block);

/* Whether it is a picture of reports/pictures/picture.h, which may have several parts. */
bool cs_is_sheet(const struct cs_block *block);

/* Adds the picture of a block that is no sheet; nothing if there is nothing to show. */
void cs_block_svg(const struct cs_document *document, const struct cs_block *block,
                  struct cs_text *out);

/* How a sheet is drawn on a page whose text is so many points wide and high. */
struct cs_picture_wish cs_sheet_wish(const struct cs_document *document,
                                     const struct cs_block *block, double width, double height);

/* Pixels of a sheet to a point of paper: letters 11 pixels high are then 7.3 points. */
#define CS_SHEET_PIXELS 1.5

#endif
