/* reports/formats/emf/shape.h: outlines as polygons. Curves are replaced by short lines, with only
 * the arithmetic that gives the same bits everywhere. */
#ifndef CS_EMF_SHAPE_H
#define CS_EMF_SHAPE_H

#include "sim/base/text.h"

struct cs_emf_point {
    double x, y;
};

/* Maps (x, y) to (a x + c y + e, b x + d y + f), as in SVG. */
struct cs_matrix {
    double a, b, c, d, e, f;
};

struct cs_emf_point cs_point_mapped(const struct cs_matrix *matrix, struct cs_emf_point point);

/* By how much the matrix enlarges lengths, on average. */
double cs_matrix_scale(const struct cs_matrix *matrix);

/* The point of the unit circle at this angle. */
struct cs_emf_point cs_direction(double degrees);

/* `outer` with the transformations of an SVG attribute "transform" inside of it. */
struct cs_matrix cs_matrix_transformed(struct cs_matrix outer, const char *transform);

/* Reads the next number of a list, and moves `*at` behind it. False if none follows. Numbers
 * beyond a billion count as that. */
bool cs_next_number(const char **at, double *number);

struct cs_vertex {
    struct cs_emf_point at;
    bool begins; /* a figure */
};

/* Begin it with zeros, and end it with cs_shape_free. A closed figure ends where it began. */
struct cs_shape {
    struct cs_vertex *vertices;
    size_t count, room;
};

void cs_shape_move(struct cs_shape *shape, struct cs_emf_point to);
void cs_shape_line(struct cs_shape *shape, struct cs_emf_point to);

/* Adds a rectangle whose corners have these radii: an ellipse, if they are half of its size. */
void cs_shape_box(struct cs_shape *shape, struct cs_emf_point corner, struct cs_emf_point size,
                  struct cs_emf_point radii);

/* Adds the SVG path, up to its first error. */
void cs_shape_path(struct cs_shape *shape, const char *data);

/* The dashes of a shape; `pattern` has the lengths of dashes and gaps in turn. */
struct cs_shape cs_shape_dashed(const struct cs_shape *shape, const double *pattern, size_t count);

void cs_shape_free(struct cs_shape *shape);

#endif
