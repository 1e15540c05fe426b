/* reports/formats/emf/metafile.h: writes the records of an Enhanced Metafile. Places and lengths
 * are points from the upper left corner; colours are 0xRRGGBB. */
#ifndef CS_EMF_METAFILE_H
#define CS_EMF_METAFILE_H

#include "reports/formats/emf/emf.h"
#include "reports/formats/emf/shape.h"

enum { CS_METAFILE_OBJECTS = 3 }; /* a pen, a brush and a font */

/* Begin it with zeros. */
struct cs_metafile {
    struct cs_text records;
    uint32_t count;
    struct cs_text objects[CS_METAFILE_OBJECTS]; /* the records that made the selected ones */
};

struct cs_emf_font {
    double size;
    bool is_bold, is_italic;
    uint32_t colour;
    int degrees; /* counterclockwise */
};

void cs_metafile_fill(struct cs_metafile *file, const struct cs_shape *shape, uint32_t colour,
                      bool is_even_odd);
void cs_metafile_stroke(struct cs_metafile *file, const struct cs_shape *shape, uint32_t colour,
                        double width, bool is_round);

/* Text is set in Arial, which every Word has. It is valid UTF-8, and `at` begins its baseline. */
double cs_metafile_text_width(const struct cs_emf_font *font, const char *text);
void cs_metafile_text(struct cs_metafile *file, const struct cs_emf_font *font,
                      struct cs_emf_point at, const char *text);

/* The whole file, for a picture of this size. Frees `file`. */
struct cs_emf cs_metafile_end(struct cs_arena *arena, struct cs_metafile *file,
                              struct cs_emf_point size);

#endif
