/* Checks of virtual machines and their hosts. */
#include "scenarios/src/check/checking.h"

static bool is_on_host(const struct cs_design *design, int machine)
{
    return cs_domain_around(design, cs_machine_domain(design, machine), CS_DOMAIN_HOST) != CS_NONE;
}

static void check_unknown_hosts(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    for (int n = 1; n < design->n_nodes; n++) {
        if (design->nodes[n].is_virtual && design->nodes[n - 1].is_virtual) {
            int unknown = is_on_host(design, n) ? n - 1 : n;
            cs_applies(c, CS_K_SERVER_HOSTS);
            if (!is_on_host(design, unknown)) {
                cs_find(c, CS_K_SERVER_HOSTS, cs_place_of(c->nodes[unknown], "Hardware"),
                        "Node %s is virtual and may share a host with another node",
                        design->nodes[unknown].name);
                return;
            }
        }
    }
}

static void check_threshold(struct cs_checking *c, enum cs_prop_id property, int64_t least)
{
    int64_t value = c->design->props[property].value;
    CS_FIND_IF(value < least, c, CS_K_VIRTUAL_HEARTBEAT,
               cs_place_of(c->cluster, cs_props[property].name),
               "%s is %lld, and VMware requires %lld for virtual nodes", cs_props[property].name,
               (long long)value, (long long)least);
}

static void check_heartbeats(struct cs_checking *c)
{
    enum { SAME_SUBNET = 10, CROSS_SUBNET = 20 }; /* F22 */
    const struct cs_design *design = c->design;
    bool is_virtual = false;
    bool is_routed = false;
    for (int n = 0; n < design->n_nodes; n++) {
        is_virtual = is_virtual || design->nodes[n].is_virtual;
    }
    for (int i = 0; i < design->n_networks; i++) {
        is_routed = is_routed || design->networks[i].routed_to != 0;
    }
    if (!is_virtual || design->n_nodes < 2 ||
        design->infrastructure.hypervisor.product != CS_HYPERVISOR_VSPHERE) {
        return;
    }
    check_threshold(c, CS_P_SAME_SUBNET_THRESHOLD, SAME_SUBNET);
    if (is_routed) {
        check_threshold(c, CS_P_CROSS_SUBNET_THRESHOLD, CROSS_SUBNET);
    }
}

static void check_capacity(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    int machines = design->n_nodes + design->n_computers;
    int load[CS_DOMAINS_MAX] = {0};
    int spare[CS_DOMAINS_MAX] = {0};
    int all_spare = 0;
    for (int m = 0; m < machines; m++) {
        if (is_on_host(design, m)) {
            load[all->of_machine[m]]++;
        }
    }
    for (int d = 0; d < all->n_domains; d++) {
        if (all->domains[d].type == CS_DOMAIN_HOST) {
            spare[d] = all->domains[d].capacity == 0 ? machines
                                                     : all->domains[d].capacity - load[d];
            all_spare += spare[d];
        }
    }
    const cJSON *item = cs_first(c->root, "FaultDomains");
    for (int d = 0; d < all->n_domains; d++, item = item->next) {
        CS_FIND_IF(load[d] > all_spare - spare[d], c, CS_K_VIRTUAL_CAPACITY, item,
                   "Host %s has %d virtual machine%s, and the other hosts have room for %d",
                   all->domains[d].name, load[d], load[d] == 1 ? "" : "s", all_spare - spare[d]);
    }
}

void cs_check_virtual(struct cs_checking *c)
{
    const struct cs_hypervisor *hypervisor = &c->design->infrastructure.hypervisor;
    check_unknown_hosts(c);
    check_heartbeats(c);
    if (hypervisor->restarts) {
        check_capacity(c);
        CS_FIND_IF(!hypervisor->shared_datastore, c, CS_K_VIRTUAL_DATASTORE,
                   cs_place_of(cs_json_member(c->root, "Hypervisor"), "Datastore"),
                   "The hypervisor has high availability, but the design has no shared datastore");
    }
}
