/* The cluster as a supervisor: a component runs, and an address answers, where its resource is. */
#include "models/actions/defects.h"
#include "models/cluster/health.h"
#include "models/cluster/names.h"
#include "models/cluster/resource.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/supervisor.h"

/* ---- Components ---- */

static bool runs(const struct cs_world *w, int copy)
{
    const struct cs_resource_run *run = &w->resources[w->copies[copy].resource];
    return run->place == w->copies[copy].node &&
           (run->process == CS_PROC_WELL || run->process == CS_PROC_HUNG);
}

static bool wants(const struct cs_world *w, int copy)
{
    return runs(w, copy) || w->copy_runs[copy].by_windows;
}

static bool hangs(const struct cs_world *w, int copy)
{
    const struct cs_copy *it = &w->copies[copy];
    return (w->resources[it->resource].process == CS_PROC_HUNG ||
            (w->g->n_unserving != 0 &&
             cs_resource_has(w, it->resource, it->node, CS_DEFECT_BLOCK))) &&
           runs(w, copy);
}

static void set_process(struct cs_world *w, int resource, enum cs_process process, const char *why)
{
    w->resources[resource].process = (uint8_t)process;
    cs_work_update(w, resource, why);
    cs_health_arm(w, resource);
}

static void stopped(struct cs_world *w, int copy, const char *why)
{
    if (runs(w, copy)) {
        set_process(w, w->copies[copy].resource, CS_PROC_KILLED, why);
    }
}

/* The process is the cluster's again if that hasn't noticed the end of the one before. */
static void started(struct cs_world *w, int copy)
{
    int r = w->copies[copy].resource;
    int machine = w->copies[copy].machine;
    const struct cs_resource_run *resource = &w->resources[r];
    bool unseen = resource->place == machine && resource->state == CS_RES_ONLINE &&
                  resource->process == CS_PROC_KILLED;
    if (unseen && cs_resource_has(w, r, machine, CS_DEFECT_START)) {
        return; /* the start fails, and the next poll finds the service stopped */
    }
    if (unseen && cs_account_logs_on(w, w->design->resources[r].account, machine)) {
        set_process(w, r, CS_PROC_WELL, "started");
    } else {
        w->copy_runs[copy].by_windows = true;
    }
}

/* ---- Addresses ---- */

/* A network name answers only while an address of it does. The node on which it does; CS_NONE. */
static int8_t answers_on(const struct cs_world *w, int resource)
{
    const struct cs_resource *design = &w->design->resources[resource];
    const struct cs_resource_run *run = &w->resources[resource];
    if (!run->works) {
        return CS_NONE;
    }
    bool has_address = false;
    for (int i = 0; i < design->n_providers; i++) {
        int provider = design->providers[i];
        bool address = cs_types[w->design->resources[provider].type].class == CS_CLASS_ADDRESS;
        has_address = has_address || address;
        if (address && w->resources[provider].works) {
            return run->place;
        }
    }
    return has_address ? CS_NONE : run->place;
}

/* Half of what is told of names makes no difference to those who look for something there. */
static void look_at_addresses(struct cs_world *w, const struct cs_group *role)
{
    for (int i = 0; i < role->n_resources; i++) {
        const int r = role->resources[i];
        int8_t now = (w->attention[r].news & CS_NEWS_NAMES) != 0 ? answers_on(w, r) : CS_NONE;
        if (now != w->resources[r].answers_on) {
            w->resources[r].answers_on = now;
            cs_tell_news(w, CS_NEWS_NAMES);
        }
    }
}

void cs_cluster_addresses_look(struct cs_world *w)
{
    const int only = w->eager ? CS_SEVERAL : w->g->renamed_role;
    w->g->renamed_role = CS_NONE;
    w->g->news &= (uint16_t)~CS_NEWS_NAMES;
    const int end = only == CS_SEVERAL ? w->design->n_groups : only + 1;
    for (int g = only < 0 ? 0 : only; g < end; g++) {
        look_at_addresses(w, &w->design->groups[g]);
    }
}

static int holder(const struct cs_world *w, struct cs_endpoint address, int from)
{
    int node = w->looking ? w->resources[address.resource].answers_on
                          : answers_on(w, address.resource);
    return cs_name_known(w, address.resource, from) ? node : CS_NONE;
}

const struct cs_supervisor cs_by_cluster = {wants, holder, runs, hangs, stopped, started};
