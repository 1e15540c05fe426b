/* models/infrastructure/domains.c: see domains.h. */
#include "models/infrastructure/domains.h"

#include "models/infrastructure/cold_start.h"
#include "models/world.h"
#include "models/xprotect/computer.h"

void cs_domains_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    const struct cs_stream restart = cs_stream_named(seed, replication, "restart");
    const struct cs_stream move_back = cs_stream_named(seed, replication, "move back");
    for (int m = 0; m < cs_placed_machines(w); m++) {
        int domain = cs_machine_domain(w->design, m);
        w->places[m].domain = (int16_t)domain;
        w->places[m].restart = cs_stream_for(restart, w->hashes.machine[m]);
        w->places[m].move_back = cs_stream_for(move_back, w->hashes.machine[m]);
        if (domain != CS_NONE) {
            w->domains[domain].load++;
        }
    }
}

int cs_domain_now(const struct cs_world *w, int machine)
{
    return cs_placed_machines(w) == 0 ? CS_NONE : w->places[machine].domain;
}

bool cs_domain_is_dark(const struct cs_world *w, int domain)
{
    while (domain != CS_NONE && !w->domains[domain].failed) {
        domain = w->design->infrastructure.domains[domain].parent;
    }
    return domain != CS_NONE;
}

/* ---- Machines ---- */

const char *cs_power_name(const struct cs_world *w, int machine)
{
    int nodes = w->design->n_nodes;
    return machine < nodes ? w->names.host[machine] : w->names.computer[machine - nodes];
}

/* What matters here of a node or a computer. The two have different tables. */
struct power {
    bool off;
    bool comes_on, goes_off; /* at this very instant */
    bool is_shut_down;       /* by an operator, and not to be restarted */
};

static bool is_posted(const struct cs_world *w, uint32_t cast, int actor, uint8_t trigger)
{
    return cs_due(&w->kernel, cast, (uint32_t)actor, trigger) != CS_NEVER;
}

static struct power power_of_node(const struct cs_world *w, int n)
{
    const struct cs_node_run *run = &w->nodes[n];
    bool goes_down = run->then_down || run->host == CS_HOST_SHUTTING_DOWN ||
                     is_posted(w, CS_CAST_HOST, n, CS_HOST_ON_GO_DOWN);
    return (struct power){.off = run->host == CS_HOST_OFF,
                          .comes_on = is_posted(w, CS_CAST_HOST, n, CS_HOST_ON_POWER_ON),
                          .goes_off = is_posted(w, CS_CAST_HOST, n, CS_HOST_ON_POWER_LOSS),
                          .is_shut_down = goes_down && !run->boot_again};
}

static struct power power_of_computer(const struct cs_world *w, int c)
{
    const struct cs_computer_run *run = &w->computers[c];
    bool goes_down = run->state == CS_CPU_SHUTTING_DOWN ||
                     is_posted(w, CS_CAST_COMPUTER, c, CS_CPU_ON_GO_DOWN);
    return (struct power){.off = run->state == CS_CPU_OFF,
                          .comes_on = is_posted(w, CS_CAST_COMPUTER, c, CS_CPU_ON_POWER_ON),
                          .goes_off = is_posted(w, CS_CAST_COMPUTER, c, CS_CPU_ON_POWER_LOSS),
                          .is_shut_down = goes_down && !run->boot_again};
}

bool cs_machine_cut_off(struct cs_world *w, int machine, const char *from)
{
    int nodes = w->design->n_nodes;
    struct power power = machine < nodes ? power_of_node(w, machine)
                                         : power_of_computer(w, machine - nodes);
    struct cs_place_run *place = &w->places[machine];
    bool is_on = power.off ? power.comes_on : !power.goes_off;
    place->supply = (struct cs_supply){.lacks = true, .own_fault = !is_on || power.is_shut_down};
    place->stall = (struct cs_supply){0};
    place->lost_by = w->kernel.state->cause;
    if (!is_on) {
        return false;
    }
    if (power.off) { /* losing power takes the posting back */
        cs_power_step(w, machine, true);
        cs_because(&w->kernel, place->lost_by);
    }
    place->lost_by = cs_tell_consequence(w, CS_V_POWER_LOSS, cs_power_name(w, machine), from);
    cs_power_step(w, machine, false);
    return true;
}

void cs_machine_supply(struct cs_world *w, int machine, const char *from)
{
    struct cs_supply *supply = &w->places[machine].supply;
    supply->lacks = false;
    if (!supply->own_fault) {
        (void)cs_tell_consequence(w, CS_V_POWER_ON, cs_power_name(w, machine), from);
        cs_power_step(w, machine, true);
    }
}

cs_nodes cs_domains_switch_off(struct cs_world *w, const struct cs_origin *origin)
{
    cs_nodes lost = 0;
    for (int m = 0; m < cs_placed_machines(w); m++) {
        if (!w->places[m].supply.lacks && cs_domain_is_dark(w, w->places[m].domain)) {
            cs_because(&w->kernel, origin->record);
            bool was_on = cs_machine_cut_off(w, m, origin->subject);
            lost |= was_on && m < w->design->n_nodes ? cs_one(m) : 0;
        }
    }
    return lost;
}

/* ---- Storage and file share ---- */

int cs_share_domain(const struct cs_design *design)
{
    int domain = cs_witness_domain(design);
    int host = design->witness_host - 1;
    bool of_machine = host != CS_NONE && domain == cs_machine_domain(design, host);
    return of_machine ? CS_NONE : domain;
}

void cs_domains_supply(struct cs_world *w, const struct cs_origin *origin)
{
    struct cs_globals *g = w->g;
    int storage = cs_storage_domain(w->design);
    int share = cs_share_domain(w->design);
    if (storage != CS_NONE) {
        cs_because(&w->kernel, origin->record);
        (void)cs_supply_set(w, &g->target_supply, &g->target_failed,
                            cs_array_is_cold(w, 0, storage),
                            (struct cs_consequence){w->names.target, origin->subject,
                                                    CS_V_FAIL_STORAGE, CS_V_REPAIR_STORAGE});
    }
    if (share != CS_NONE) {
        const char *name = w->names.resource[w->design->witness];
        cs_because(&w->kernel, origin->record);
        (void)cs_supply_set(
            w, &g->witness_supply, &g->witness_failed, cs_domain_is_dark(w, share),
            (struct cs_consequence){name, origin->subject, CS_V_FAIL_WITNESS, CS_V_REPAIR_WITNESS});
    }
}
