/* The video of a design in bits per second, and the links that it crosses (X280 to X284). */
#ifndef CS_DESIGN_CAPACITY_H
#define CS_DESIGN_CAPACITY_H

#include "models/design/links.h"

/* What all cameras of a recording server send; 0: it has no bit rate. */
static inline int64_t cs_intake_of(const struct cs_recorder *recorder)
{
    return recorder->bit_rate * recorder->cameras;
}

/* Bytes a second that are written for so many of its cameras. */
static inline double cs_write_rate(const struct cs_recorder *recorder, int cameras)
{
    return (double)(recorder->bit_rate * cameras) * recorder->recorded_ppm / 8e6;
}

/* The fault domain of a component's computer; CS_NONE. */
int cs_component_domain(const struct cs_design *design, int component);

/* The fault domain of a recording server's cameras: their site, or else the server's own site, room
 * or rack (X113). CS_NONE: unknown. */
int cs_camera_domain(const struct cs_design *design, int recorder);

/* Whether a standby that can replace the recording server is taken to be large enough, for want of
 * a size or a bit rate. */
bool cs_has_unsized_standby(const struct cs_design *design, int recorder);

#endif
