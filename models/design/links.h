/* models/design/links.h: one budget for each link. Live video and the logs of replicas come first.
 * Standbys, merges, cards and copies that catch up get what is left. Rates are bits a second. */
#ifndef CS_DESIGN_LINKS_H
#define CS_DESIGN_LINKS_H

#include "models/design/design.h"

constexpr int64_t CS_UNLIMITED_RATE = INT64_MAX;

/* A link carries its bandwidth in each direction. */
enum cs_crossing { CS_INWARD, CS_OUTWARD, CS_DIRECTIONS, CS_NOT_CROSSING = CS_DIRECTIONS };

/* How data from one fault domain to another passes the link of `domain`. */
enum cs_crossing cs_crossing_of(const struct cs_design *design, int domain, int from, int to);

/* The same for the video of a recording server's cameras on its way to a server, a component. */
enum cs_crossing cs_video_crossing(const struct cs_design *design, int domain, int recorder,
                                   int server);

/* What a link carries while nothing has failed. */
struct cs_link_load {
    int64_t video, log;
    int unrated;    /* a recording server whose video is left out for want of a bit rate; CS_NONE */
    int64_t carded; /* the part of `video` whose cameras have Edge Storage */
};

struct cs_link_load cs_link_load_of(const struct cs_design *design, int domain,
                                    enum cs_crossing direction);

/* What the links between two fault domains have left beside that: below 0 if one is overloaded,
 * and CS_UNLIMITED_RATE if none has a bandwidth. */
int64_t cs_spare_between(const struct cs_design *design, int from, int to);

/* How many times as long as a pause the slowest replica takes to catch up, by its rates of sending
 * and redo. INFINITY: it never does. */
double cs_catch_up_factor(const struct cs_design *design);

/* Lowers what cards, replicas and a pair can do to what their links leave them. Call it once, on a
 * complete design. */
void cs_apply_link_budgets(struct cs_design *design);

#endif
