/* models/cluster/paths.c: see paths.h.
 *
 * A path leads over a network to a controller, or directly to it. Paths are numbered controller by
 * controller, and for each of them network by network. A storage whose controllers are not
 * described counts as one with a single controller. */
#include "models/cluster/paths.h"

#include "models/cluster/network.h"
#include "models/infrastructure/links.h"

enum { PER_CONTROLLER = CS_NETWORKS_MAX };

static int count_paths(const struct cs_design *d)
{
    return PER_CONTROLLER * (d->n_controllers > 0 ? d->n_controllers : 1);
}

static uint32_t networks_to(const struct cs_design *d, int controller)
{
    return d->n_controllers > 0 ? d->controllers[controller].networks : d->storage_networks;
}

static bool has_path(const struct cs_design *d, int node, int path)
{
    uint32_t networks = networks_to(d, path / PER_CONTROLLER);
    int network = path % PER_CONTROLLER;
    return networks == 0 ||
           ((networks >> network & 1U) != 0 && cs_has(d->networks[network].nodes, node));
}

/* The controllers are those of the first array of a mirror (F36). */
static bool controller_works(const struct cs_world *w, int controller)
{
    return (w->g->controllers_failed >> controller & 1U) == 0 ||
           (w->design->infrastructure.mirror.present && w->mirror->leader != 0);
}

static bool is_up(const struct cs_world *w, int node, int path)
{
    const struct cs_design *d = w->design;
    int controller = path / PER_CONTROLLER;
    return has_path(d, node, path) && controller_works(w, controller) &&
           (w->g->cuts == 0 || cs_linked_to_storage(w, node)) &&
           (networks_to(d, controller) == 0 ? cs_host_runs(w, node)
                                            : cs_link_up(w, node, path % PER_CONTROLLER));
}

/* The first path of the node, or the first that works; CS_NONE. */
static int first_path(const struct cs_world *w, int node, bool works)
{
    for (int path = 0; path < count_paths(w->design); path++) {
        if (works ? is_up(w, node, path) : has_path(w->design, node, path)) {
            return path;
        }
    }
    return CS_NONE;
}

bool cs_storage_linked(const struct cs_world *w, int node)
{
    bool any = w->design->multipath != CS_MULTIPATH_NONE;
    int path = first_path(w, node, any);
    return path != CS_NONE && (any || is_up(w, node, path));
}

bool cs_domain_has_path(const struct cs_world *w, int domain)
{
    const struct cs_design *d = w->design;
    for (int path = 0; path < count_paths(d); path++) {
        int controller = path / PER_CONTROLLER;
        int network = path % PER_CONTROLLER;
        uint32_t networks = networks_to(d, controller);
        bool leads = networks == 0 ||
                     ((networks >> network & 1U) != 0 && !w->networks[network].failed &&
                      cs_domain_reaches_network(w, domain, network));
        if (leads && controller_works(w, controller)) {
            return true;
        }
    }
    return false;
}

bool cs_requests_wait(const struct cs_world *w)
{
    return w->design->disks[0].networks != 0 || w->design->multipath == CS_MULTIPATH_MPIO ||
           w->design->infrastructure.mirror.present; /* F31 */
}

/* Until a path counts as lost: only the iSCSI initiator waits for it. */
static cs_time until_lost(const struct cs_world *w)
{
    return w->design->disks[0].networks != 0 ? cs_cluster_time(w, CS_P_LINK_DOWN_TIME) : 0;
}

cs_time cs_requests_held(const struct cs_world *w)
{
    return w->design->multipath == CS_MULTIPATH_MPIO
               ? until_lost(w) + cs_cluster_time(w, CS_P_PDO_REMOVE_PERIOD)
               : cs_cluster_time(w, CS_P_MAX_REQUEST_HOLD_TIME);
}

bool cs_path_changes(const struct cs_world *w, int node)
{
    return w->nodes[node].path_lost;
}

/* Uses another path if the node has none, or its own has been lost for long enough. Returns when
 * that will be; CS_NEVER: there is nothing to change. */
static cs_time follow(struct cs_world *w, int node)
{
    struct cs_node_run *run = &w->nodes[node];
    cs_time now = cs_world_now(w);
    bool lost = run->path != 0 && !is_up(w, node, run->path - 1);
    if (lost && !run->path_lost) {
        run->path_lost_at = now;
    }
    run->path_lost = lost;
    int other = first_path(w, node, true);
    if (other == CS_NONE || (run->path != 0 && !lost)) {
        return CS_NEVER;
    }
    if (lost && run->path_lost_at + until_lost(w) > now) {
        return run->path_lost_at + until_lost(w);
    }
    run->path = (int16_t)(other + 1);
    run->path_lost = false;
    return CS_NEVER;
}

void cs_paths_update(struct cs_world *w)
{
    cs_time next = CS_NEVER;
    if (w->design->multipath != CS_MULTIPATH_MPIO || w->design->n_disks == 0) {
        return;
    }
    for (int node = 0; node < w->design->n_nodes; node++) {
        cs_time due = follow(w, node);
        next = due < next ? due : next;
    }
    if (next != CS_NEVER && cs_due(&w->kernel, CS_CAST_DISK, 0, CS_DISK_ON_PATH) != next) {
        cs_post_at(&w->kernel, CS_CAST_DISK, 0, CS_DISK_ON_PATH, next, CS_BAND_FAULT);
    }
}

void cs_paths_retimed(struct cs_world *w)
{
    if (w->design->n_disks > 0 &&
        cs_due(&w->kernel, CS_CAST_DISK, 0, CS_DISK_ON_PATH) != CS_NEVER) {
        cs_post_at(&w->kernel, CS_CAST_DISK, 0, CS_DISK_ON_PATH, cs_world_now(w), CS_BAND_FAULT);
    }
}
