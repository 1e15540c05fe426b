/* The assumed rate of a whole includes those of its parts. Where a design describes a part, the
 * whole keeps only the rest, so that the same hardware fails equally often in every description. */
#include "models/actions/hazards_maker.h"

const struct cs_dist cs_storage_without_controllers = {.family = CS_DIST_EXPONENTIAL,
                                                       .a = 30 * 365 * CS_DAY};

/* Takes the rate of a kind out of the process: 1/rest = 1/whole - 1/part, in whole seconds. */
static void take_out(struct cs_hazard *hazard, int kind, const char *source)
{
    int64_t whole = hazard->every.dist.a / CS_SECOND;
    int64_t part = cs_hazard_kinds[kind].every.a / CS_SECOND;
    CS_ASSERT(hazard->every.dist.family == CS_DIST_EXPONENTIAL && whole < part);
    hazard->every.dist.a = whole * part / (part - whole) * CS_SECOND;
    hazard->every.source = source;
}

/* Described controllers are those of the first array. The second is built alike: only a spare
 * controller makes it fail less often. A controller never takes both arrays of a mirror with it. */
static bool lacks_controllers(const struct cs_design *d, const struct cs_hazard *hazard)
{
    return hazard->kind == CS_HZ_ARRAY_FAILURE
               ? d->n_controllers > hazard->steps->array
               : d->n_controllers > 0 || d->infrastructure.mirror.present;
}

/* Whether a server of the site is in a fault domain of the type. The site may be CS_NONE. */
static bool has_inner(const struct cs_design *d, int site, enum cs_domain_type type)
{
    for (int machine = 0; machine < d->n_nodes + d->n_computers; machine++) {
        int domain = cs_machine_domain(d, machine);
        if (cs_domain_around(d, domain, CS_DOMAIN_SITE) == site &&
            cs_domain_around(d, domain, type) != CS_NONE &&
            (machine < d->n_nodes || !cs_is_workstation(d, machine - d->n_nodes))) {
            return true;
        }
    }
    return false;
}

static void share_site_power(const struct cs_design *d, struct cs_hazard *hazard)
{
    static const char source[] =
        "one power failure in twenty years that outlasts the batteries, without those of a room or "
        "rack that the design describes";
    if (has_inner(d, hazard->steps->domain, CS_DOMAIN_ROOM)) {
        take_out(hazard, CS_HZ_ROOM_FAILURE, source);
    }
    if (has_inner(d, hazard->steps->domain, CS_DOMAIN_RACK)) {
        take_out(hazard, CS_HZ_RACK_FAILURE, source);
    }
}

void cs_hazards_share_rates(const struct cs_hazard_maker *m)
{
    const struct cs_design *d = m->design;
    for (struct cs_hazard *hazard = m->hazards; hazard < m->hazards + m->count; hazard++) {
        const int kind = hazard->kind;
        if ((kind == CS_HZ_STORAGE_FAILURE || kind == CS_HZ_ARRAY_FAILURE) &&
            lacks_controllers(d, hazard)) {
            hazard->every.dist = cs_storage_without_controllers;
            hazard->every.source = cs_hazard_kinds[CS_HZ_CONTROLLER_FAILURE].source;
        } else if (kind == CS_HZ_SITE_POWER) {
            share_site_power(d, hazard);
        } else if (kind == CS_HZ_WITNESS_FAILURE && d->witness_host > 0) {
            static const char source[] = "once in two years, without the hardware of the file "
                                         "server, which the design describes";
            take_out(hazard, CS_HZ_COMPUTER_HARDWARE, source);
            take_out(hazard, CS_HZ_INTERFACE_FAILURE, source);
            take_out(hazard, CS_HZ_VOLUME, source);
        }
    }
}
