/* reports/formats/emf/style.h: how an element of an SVG is painted, from its attributes and from
 * style sheets with simple selectors: an element's name, classes and an id. */
#ifndef CS_EMF_STYLE_H
#define CS_EMF_STYLE_H

#include "reports/formats/emf/shape.h"

#define CS_NO_PAINT UINT32_MAX

enum { CS_DASHES_MOST = 8, CS_RULES_MOST = 1000 };

/* Lengths are in the element's units, colours 0xRRGGBB or CS_NO_PAINT. */
struct cs_style {
    uint32_t fill, stroke, colour; /* the last is what "currentColor" means */
    double stroke_width, dashes[CS_DASHES_MOST];
    size_t n_dashes;
    double opacity; /* with that of all groups around it */
    double fill_opacity, stroke_opacity;
    double font_size;
    double anchor; /* the share of a text that lies before its place */
    bool is_bold, is_italic, is_even_odd, is_round, is_hidden;
    bool is_approximate; /* it has a gradient, a mask or the like */
};

extern const struct cs_style cs_initial_style;

struct cs_style_rule {
    const char *selector, *declarations;
    int specificity;
};

/* Begin it with zeros. Rules beyond CS_RULES_MOST are ignored. */
struct cs_style_sheet {
    struct cs_style_rule rules[CS_RULES_MOST]; /* the weakest first */
    size_t count;
};

/* Adds the rules of the text, as texts of the arena. */
void cs_style_sheet_add(struct cs_arena *arena, struct cs_style_sheet *sheet, const char *css);

/* The value among an element's attributes: names and values in turn, up to a NULL. NULL: none. */
const char *cs_attribute(const char *const *attributes, const char *name);

struct cs_style cs_style_of(const struct cs_style_sheet *sheet, const struct cs_style *parent,
                            const char *element, const char *const *attributes);

/* A length such as "12", "4mm" or "10pt", in pixels; `otherwise` for NULL and for a percentage. */
double cs_length_of(const char *text, double otherwise);

/* What the colour looks like on white paper. */
uint32_t cs_on_paper(uint32_t colour, double opacity);

#endif
