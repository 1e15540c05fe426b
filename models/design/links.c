/* See links.h. */
#include "models/design/links.h"

#include <math.h>

#include "models/design/capacity.h"

constexpr int64_t KILOBYTE = 8000; /* bits */

enum cs_crossing cs_crossing_of(const struct cs_design *design, int domain, int from, int to)
{
    const bool leaves = cs_domain_within(design, from, domain);
    const bool enters = cs_domain_within(design, to, domain);
    const enum cs_domain_type type = design->infrastructure.domains[domain].type;
    return leaves == enters || from == CS_NONE || type > CS_DOMAIN_ROOM ? CS_NOT_CROSSING
           : leaves                                                     ? CS_OUTWARD
                                                                        : CS_INWARD;
}

enum cs_crossing cs_video_crossing(const struct cs_design *design, int domain, int recorder,
                                   int server)
{
    return cs_crossing_of(design, domain, cs_camera_domain(design, recorder),
                          cs_component_domain(design, server));
}

/* The log of the databases in the availability group; with CS_NONE, of those in none. */
static int64_t log_of(const struct cs_design *design, int group)
{
    int64_t sum = 0;
    for (const struct cs_database *it = design->sql.databases;
         it < design->sql.databases + design->sql.n_databases; it++) {
        sum += it->group == group && !it->is_tempdb ? it->props[CS_P_LOG_RATE].value * KILOBYTE : 0;
    }
    return sum;
}

static int replica_domain(const struct cs_design *design, int group, int replica)
{
    return cs_machine_domain(design, design->sql.groups[group].replicas[replica].node);
}

static int pair_domain(const struct cs_design *design, int node)
{
    return cs_machine_domain(design, design->n_nodes + design->pair.computers[node]);
}

struct cs_link_load cs_link_load_of(const struct cs_design *design, int domain,
                                    enum cs_crossing direction)
{
    struct cs_link_load load = {.unrated = CS_NONE};
    for (int i = 0; design->xprotect.has_bit_rates && i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        if (it->cameras > 0 && cs_video_crossing(design, domain, i, i) == direction) {
            load.unrated = it->bit_rate == 0 ? i : load.unrated;
            load.video += cs_intake_of(it);
            load.carded += it->card_time > 0 ? cs_intake_of(it) : 0;
        }
    }
    for (int g = 0; g < design->sql.n_groups; g++) {
        const int from = replica_domain(design, g, design->sql.groups[g].primary);
        for (int k = 0; k < design->sql.groups[g].n_replicas; k++) {
            const int to = replica_domain(design, g, k);
            load.log += cs_crossing_of(design, domain, from, to) == direction ? log_of(design, g)
                                                                              : 0;
        }
    }
    if (design->pair.present && cs_crossing_of(design, domain, pair_domain(design, CS_PRIMARY),
                                               pair_domain(design, CS_SECONDARY)) == direction) {
        load.log += log_of(design, CS_NONE);
    }
    return load;
}

/* The narrowest link between two fault domains. */
struct narrows {
    int64_t spare; /* below 0 if it is overloaded; CS_UNLIMITED_RATE: no link has a bandwidth */
    double share;  /* of the video of cameras with cards that it can carry once more; at most 1 */
    bool is_unrated, is_choked; /* some video has no bit rate; live video alone is too much */
};

static struct narrows narrows_between(const struct cs_design *design, int from, int to)
{
    struct narrows least = {.spare = CS_UNLIMITED_RATE, .share = 1};
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        const int64_t bandwidth = design->infrastructure.domains[d].bandwidth;
        const enum cs_crossing direction = bandwidth == 0 ? CS_NOT_CROSSING
                                                          : cs_crossing_of(design, d, from, to);
        if (direction == CS_NOT_CROSSING) {
            continue;
        }
        const struct cs_link_load load = cs_link_load_of(design, d, direction);
        const int64_t spare = bandwidth - load.video - load.log;
        const double share = spare <= 0             ? 0
                             : spare >= load.carded ? 1
                                                    : (double)spare / (double)load.carded;
        least.is_unrated |= load.unrated != CS_NONE;
        least.is_choked |= load.video > bandwidth;
        least.spare = spare < least.spare ? spare : least.spare;
        least.share = share < least.share ? share : least.share;
    }
    return least;
}

int64_t cs_spare_between(const struct cs_design *design, int from, int to)
{
    return narrows_between(design, from, to).spare;
}

/* A card overwrites its oldest video all the time, so one that is fetched more slowly than it
 * records gives back only that share of what it holds (X284). */
static void limit_recorder(struct cs_design *design, int recorder)
{
    struct cs_recorder *it = &design->components[recorder].recorder;
    const struct narrows link = narrows_between(design, cs_camera_domain(design, recorder),
                                                cs_component_domain(design, recorder));
    it->exceeds_link = link.is_choked;
    it->lacks_bit_rate |= link.spare != CS_UNLIMITED_RATE && it->bit_rate == 0;
    if (link.spare != CS_UNLIMITED_RATE && it->card_time > 0 && it->bit_rate > 0) {
        it->retrieval_rate = link.spare > 0 ? link.spare : 0;
        it->edge_storage = link.share < 1
                               ? (cs_time)((double)(it->card_time / CS_SECOND) * link.share) *
                                     CS_SECOND
                               : it->card_time;
    }
}

static void lower(struct cs_setting *rate, int64_t bits, int64_t least)
{
    const int64_t kilobytes = bits / KILOBYTE > least ? bits / KILOBYTE : least;
    if (kilobytes < rate->value) {
        *rate = (struct cs_setting){kilobytes, CS_PROV_DERIVED, "the Bandwidth of the link"};
    }
}

/* SendRate holds for each database, so the one with most log decides how much they may send. It
 * gets as much of the spare bandwidth as it has of the log.
 * `send_rate`: before any link has lowered it. */
static void limit_replica(struct cs_design *design, int g, struct cs_replica *replica,
                          int64_t send_rate)
{
    struct cs_availability_group *group = &design->sql.groups[g];
    const struct narrows link = narrows_between(design, replica_domain(design, g, group->primary),
                                                cs_machine_domain(design, replica->node));
    int64_t most = 0;
    for (int d = 0; d < design->sql.n_databases; d++) {
        const struct cs_database *it = &design->sql.databases[d];
        const int64_t rate = it->props[CS_P_LOG_RATE].value * KILOBYTE;
        most = it->group == g && rate > most ? rate : most;
    }
    if (link.spare != CS_UNLIMITED_RATE && most > 0) {
        lower(&design->resources[group->resource].props[CS_P_SEND_RATE],
              most +
                  (int64_t)(fmax((double)link.spare, 0) * (double)most / (double)log_of(design, g)),
              1);
    }
    const bool trails = replica != &group->replicas[group->primary] &&
                        (!replica->is_synchronous ||
                         !group->replicas[group->primary].is_synchronous);
    replica->falls_behind = trails && most > 0 && (link.spare <= 0 || most >= send_rate);
    replica->has_unrated_link = trails && link.is_unrated;
}

double cs_catch_up_factor(const struct cs_design *design)
{
    double most = 0;
    for (const struct cs_database *it = design->sql.databases;
         it < design->sql.databases + design->sql.n_databases; it++) {
        if (it->group != CS_NONE) {
            const int64_t send = design->resources[design->sql.groups[it->group].resource]
                                     .props[CS_P_SEND_RATE]
                                     .value;
            const int64_t redo = it->props[CS_P_REDO_RATE].value,
                          log = it->props[CS_P_LOG_RATE].value;
            const int64_t gain = (send < redo ? send : redo) - log;
            most = fmax(most, gain > 0 ? (double)log / (double)gain : INFINITY);
        }
    }
    return most;
}

void cs_apply_link_budgets(struct cs_design *design)
{
    constexpr int64_t LEAST_COPY_RATE = 100; /* as props.def allows */
    for (int i = 0; design->xprotect.has_bit_rates && i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        if (it->cameras > 0) {
            limit_recorder(design, i);
        }
    }
    for (int g = 0; g < design->sql.n_groups; g++) {
        const int64_t send_rate =
            design->resources[design->sql.groups[g].resource].props[CS_P_SEND_RATE].value *
            KILOBYTE;
        for (int k = 0; k < design->sql.groups[g].n_replicas; k++) {
            limit_replica(design, g, &design->sql.groups[g].replicas[k], send_rate);
        }
    }
    if (design->pair.present) {
        const struct narrows link = narrows_between(design, pair_domain(design, CS_PRIMARY),
                                                    pair_domain(design, CS_SECONDARY));
        lower(&design->pair.props[CS_P_COPY_RATE], link.spare, LEAST_COPY_RATE);
    }
}
