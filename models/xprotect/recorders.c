/* models/xprotect/recorders.c: see recorders.h. */
#include "models/xprotect/recorders.h"

#include "models/sql/hosting.h"
#include "models/xprotect/component_set.h"
#include "models/xprotect/computer.h"

/* A recording server's computer matters to nobody else, unless it has another job as well. */
static void index_computers(struct cs_world *w, struct cs_arena *arena)
{
    const struct cs_design *design = w->design;
    int *jobs = CS_NEW_ARRAY(arena, int, (size_t)design->n_computers + 1);
    w->only_recorder = CS_NEW_ARRAY(arena, int, (size_t)design->n_computers + 1);
    for (int i = 0; i < design->n_computers; i++) {
        const struct cs_computer *computer = &design->computers[i];
        jobs[i] = computer->dns_server + computer->domain_controller + cs_sql_runs_on(design, i) +
                  (design->witness_host == design->n_nodes + i + 1) +
                  (design->pair.present && design->pair.checker == i);
        for (int d = 0; d < design->sql.n_databases; d++) {
            const struct cs_database *database = &design->sql.databases[d];
            jobs[i] += (database->share_on == i) + (database->backup.computer == i);
        }
        w->only_recorder[i] = CS_NONE;
    }
    for (int i = 0; i < w->n_copies; i++) {
        const struct cs_copy *copy = &w->copies[i];
        bool records = copy->type == CS_C_RECORDING_SERVER ||
                       copy->type == CS_C_FAILOVER_RECORDING_SERVER;
        if (copy->computer != CS_NONE) {
            w->only_recorder[copy->computer] = jobs[copy->computer]++ == 0 && records ? i : CS_NONE;
        }
    }
}

void cs_recorders_index(struct cs_world *w, struct cs_arena *arena)
{
    index_computers(w, arena);
    w->recorders = CS_NEW_ARRAY(arena, uint64_t, (size_t)w->set_words);
    w->lone_recorders = CS_NEW_ARRAY(arena, uint64_t, (size_t)w->set_words);
    for (int i = 0; i < w->design->n_components; i++) {
        const struct cs_component *it = &w->design->components[i];
        bool records = it->type == CS_C_RECORDING_SERVER;
        cs_set_put(w->recorders, i, records);
        cs_set_put(w->lone_recorders, i,
                   records && it->computer != CS_NONE && w->only_recorder[it->computer] != CS_NONE);
    }
}

int cs_recorder_named(const struct cs_world *w, const struct cs_action_spec *action)
{
    int computer = action->component != CS_NONE ? w->design->components[action->component].computer
                                                : action->computer;
    return computer == CS_NONE ? CS_NONE : w->only_recorder[computer];
}

int cs_camera_network(const struct cs_design *design, int machine)
{
    enum { CLIENTS = 3 };
    return design->xprotect.has_camera_network ? design->xprotect.camera_network
                                               : cs_machine_network(design, machine, CLIENTS);
}

bool cs_cameras_look(struct cs_world *w)
{
    enum { REACHED, LOST, DIVIDED }; /* a run begins with the first, and with all recording */
    const struct cs_xprotect *xprotect = &w->design->xprotect;
    uint8_t before = w->g->cameras;
    w->g->cameras = REACHED;
    if (xprotect->has_camera_network) {
        const struct cs_network_run *network = &w->networks[xprotect->camera_network];
        w->g->cameras = network->failed || network->loss_ppm >= 1000000 ? LOST
                        : w->g->cuts != 0                               ? DIVIDED
                                                                        : REACHED;
    }
    for (int k = 0; !xprotect->has_camera_network && k < w->design->n_networks; k++) {
        const struct cs_network_run *network = &w->networks[k];
        if (network->failed || network->loss_ppm >= 1000000 || w->g->cuts != 0) {
            w->g->cameras = DIVIDED;
        }
    }
    for (int d = 0; xprotect->places_cameras && d < w->design->infrastructure.n_domains; d++) {
        w->g->cameras = w->domains[d].failed || w->g->cuts != 0 ? DIVIDED : w->g->cameras;
    }
    return w->g->cameras != before || before == DIVIDED;
}
