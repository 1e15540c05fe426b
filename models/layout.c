/* The layout of a run's state: where each array lies in the one block. */
#include "models/actions/defects.h"
#include "models/blockers/tracing.h"
#include "models/infrastructure/domains.h"
#include "models/infrastructure/monitoring.h"
#include "models/world.h"

/* The place of `count` elements in the block; with no block it only measures. */
struct layout {
    char *block;
    size_t used;
};

static void *carve(struct layout *at, size_t count, size_t size)
{
    void *here = at->block == nullptr ? nullptr : at->block + at->used;
    at->used += (cs_array_bytes(count, size) + 15) / 16 * 16;
    return here;
}

static void lay_out_infrastructure(struct cs_world *w, struct layout *at)
{
    const struct cs_infrastructure *all = &w->design->infrastructure;
    size_t domains = (size_t)all->n_domains;
    w->domains = carve(at, domains, sizeof *w->domains);
    w->cut_pairs = carve(at, (domains * domains + 7) / 8, 1);
    w->places = carve(at, (size_t)cs_placed_machines(w), sizeof *w->places);
    w->switches = carve(at, (size_t)all->n_switches, sizeof *w->switches);
    w->mirror = carve(at, all->mirror.present ? 1 : 0, sizeof *w->mirror);
    w->monitors = carve(at, (size_t)cs_monitored_services(w), sizeof *w->monitors);
}

static void lay_out_availability(struct cs_world *w, struct layout *at)
{
    const struct cs_sql *sql = &w->design->sql;
    size_t any = sql->n_groups > 0 ? 1 : 0;
    w->engines = carve(at, any * (size_t)w->design->n_nodes, sizeof *w->engines);
    w->availability = carve(at, (size_t)sql->n_groups, sizeof *w->availability);
    w->replica_databases = carve(at, any * (size_t)sql->n_databases * CS_REPLICAS_MAX,
                                 sizeof *w->replica_databases);
}

/* One for each recording server with a bit rate, on each copy of its standbys. */
static size_t most_holdings(const struct cs_world *w)
{
    size_t count = 0;
    for (int i = 0; w->design->xprotect.has_bit_rates && i < w->design->n_components; i++) {
        const struct cs_recorder *it = &w->design->components[i].recorder;
        for (int k = 0; it->bit_rate > 0 && k < it->n_standbys; k++) {
            const struct cs_component *standby = &w->design->components[it->standbys[k]];
            count += standby->computer != CS_NONE ? 1 : (size_t)w->design->n_nodes;
        }
    }
    return count;
}

size_t cs_world_lay_out(struct cs_world *w, char *block)
{
    const struct cs_design *d = w->design;
    size_t nodes = (size_t)d->n_nodes;
    size_t groups = (size_t)d->n_groups;
    size_t resources = (size_t)d->n_resources;
    struct layout at = {.block = block};
    char *kernel = carve(&at, cs_kernel_bytes(&w->kernel), 1);
    if (w->kernel.state == nullptr && block != nullptr) {
        cs_kernel_place(&w->kernel, kernel);
    }
    w->g = carve(&at, 1, sizeof *w->g);
    w->props = carve(&at, cs_count_properties(d), sizeof *w->props);
    if (w->props != nullptr) {
        w->node_props = w->props + CS_PROPS;
        w->group_props = w->node_props + nodes * CS_PROPS;
        w->resource_props = w->group_props + groups * CS_PROPS;
    }
    w->nodes = carve(&at, nodes, sizeof *w->nodes);
    w->views = carve(&at, nodes, sizeof *w->views);
    w->interfaces = carve(&at, nodes * (size_t)d->n_networks, sizeof *w->interfaces);
    w->networks = carve(&at, (size_t)d->n_networks, sizeof *w->networks);
    w->route_runs = carve(&at, (size_t)w->n_routes, sizeof *w->route_runs);
    w->disks = carve(&at, (size_t)d->n_disks, sizeof *w->disks);
    w->resources = carve(&at, resources, sizeof *w->resources);
    w->groups = carve(&at, groups, sizeof *w->groups);
    w->second_roles = carve(&at, groups, sizeof *w->second_roles);
    w->net_names = carve(&at, resources, sizeof *w->net_names);
    w->lookups = carve(&at, (size_t)w->n_lookups * (nodes + (size_t)d->n_computers),
                       sizeof *w->lookups);
    w->computers = carve(&at, (size_t)d->n_computers, sizeof *w->computers);
    w->instance_runs = carve(&at, (size_t)w->n_instances, sizeof *w->instance_runs);
    w->databases = carve(&at, (size_t)d->sql.n_databases, sizeof *w->databases);
    w->copy_runs = carve(&at, (size_t)w->n_copies, sizeof *w->copy_runs);
    w->loads = carve(&at, d->xprotect.has_bit_rates ? (size_t)w->n_copies : 0, sizeof *w->loads);
    w->holdings = carve(&at, most_holdings(w), sizeof *w->holdings);
    w->client_runs = carve(&at, (size_t)w->n_clients, sizeof *w->client_runs);
    w->stale = carve(&at, (size_t)w->set_words, sizeof *w->stale);
    w->away = carve(&at, (size_t)w->set_words, sizeof *w->away);
    w->certificates = carve(&at, nodes, sizeof *w->certificates);
    w->accounts_expired = carve(&at, (size_t)d->n_accounts, sizeof *w->accounts_expired);
    w->standing = carve(&at, (size_t)w->n_standing, sizeof *w->standing);
    w->slots = carve(&at, (size_t)cs_copy_slot(w, w->n_copies), sizeof *w->slots);
    w->actions = carve(&at, (size_t)w->scenario->n_actions, sizeof *w->actions);
    w->hazards = carve(&at, (size_t)cs_world_hazards(w), sizeof *w->hazards);
    w->staff = carve(&at, 1, sizeof *w->staff);
    w->blockers = carve(&at, w->tracer == nullptr ? 0 : (size_t)w->tracer->count,
                        sizeof *w->blockers);
    w->pair = carve(&at, d->pair.present ? 1 : 0, sizeof *w->pair);
    lay_out_infrastructure(w, &at);
    lay_out_availability(w, &at);
    return at.used;
}
