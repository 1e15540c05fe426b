/* reports/pictures/svg.h: diagrams that are SVGs from the beginning; their classes are
 * brief.css's. `report` is the run that is drawn. */
#ifndef CS_SVG_H
#define CS_SVG_H

#include "reports/document/document.h"

/* Nodes, networks, storage and other computers before anything happens, CS_BRIEF_WIDTH wide. Of the
 * report it needs the story alone. False without anything where there is no node. `shows` says what
 * it shows. Sites, rooms, racks and hosts are frames around their machines. If the report has
 * `others`, the first is of an earlier design: what is new or has moved since is marked. */
bool cs_svg_design(struct cs_text *out, const struct cs_report *report, const char *shows);

/* The same at the summary's moment, with what failed and who took over. Both are drawn 1:1 in
 * points. They name classes and no colours: page.css has those of a page, cs_svg_brief_style those
 * of paper. */
bool cs_svg_design_brief(struct cs_text *out, const struct cs_report *report, const char *shows);

extern const char cs_svg_brief_style[]; /* a <style> element */

enum { CS_BRIEF_WIDTH = 504 }; /* points: the text of a page */

#endif
