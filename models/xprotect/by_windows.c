/* Windows as a supervisor: a component runs on its machine until somebody stops it, and an address
 * stays with its machine. */
#include "models/xprotect/components.h"
#include "models/xprotect/supervisor.h"

/* An application of IIS needs the IIS of its machine, if the design has one there. */
static bool wants(const struct cs_world *w, int copy)
{
    int host = cs_copy_host(w, copy);
    return !w->copy_runs[copy].stopped && (host == CS_NONE || cs_copy_runs(w, host));
}

static int holder(const struct cs_world *w, struct cs_endpoint address, int from)
{
    (void)from;
    return address.computer != CS_NONE ? w->design->n_nodes + address.computer : address.node;
}

const struct cs_supervisor cs_by_windows = {.wants = wants, .holder = holder};
