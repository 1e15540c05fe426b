/* Checks of the servers and of their domain. */
#include <string.h>

#include "scenarios/src/check/checking.h"
#include "scenarios/src/check/peers.h"
#include "scenarios/src/reader/windows_names.h"

/* The version that a machine has of its own, which may be written as a number; NULL. */
static const char *own_version(struct cs_checking *c, const cJSON *machine)
{
    const cJSON *item = machine == nullptr ? nullptr : cs_json_member(machine, "WindowsServer");
    const char *text = cJSON_IsNumber(item) ? cs_arena_printf(c->arena, "%.0f", item->valuedouble)
                                            : cs_text_of(machine, "WindowsServer");
    enum cs_windows version = text == nullptr ? CS_WINDOWS : cs_windows_named(text);
    return version == CS_WINDOWS ? text : cs_windows_name(version);
}

static void check_windows(struct cs_checking *c)
{
    const cJSON *version = cs_place_of(c->cluster, "WindowsServer");
    enum cs_windows windows = c->design->windows;
    const char *cluster = cs_windows_name(windows);
    CS_FIND_IF(windows < CS_WIN_2016, c, CS_K_SERVER_WINDOWS, version,
               "The cluster runs Windows Server %s", cluster);
    CS_FIND_IF(windows == CS_WIN_2016, c, CS_K_SERVER_BASIS, version,
               "The cluster runs Windows Server %s", cluster);
    cs_check_support(c, CS_K_SERVER_SUPPORT, version, "Windows Server",
                     &cs_windows_releases[windows]);
    for (int n = 0; n < c->design->n_nodes; n++) {
        const char *own = own_version(c, c->nodes[n]);
        CS_FIND_IF(own != nullptr && strcmp(own, cluster) != 0, c, CS_K_SERVER_VERSIONS,
                   cs_place_of(c->nodes[n], "WindowsServer"),
                   "Node %s runs Windows Server %s; the cluster runs %s", c->design->nodes[n].name,
                   own, cluster);
    }
}

void cs_check_same(struct cs_checking *c, const char *key, enum cs_check_id check)
{
    const char *first = nullptr, *expected = nullptr;
    for (int n = 0; n < cs_count_peers(c->design); n++) {
        const cJSON *peer = cs_peer_item(c, n);
        const char *name = cs_peer_name(c->design, n);
        const char *own = strcmp(key, "WindowsServer") == 0 ? own_version(c, peer)
                                                            : cs_text_of(peer, key);
        if (expected == nullptr) {
            first = name;
            expected = own;
        } else if (own != nullptr) {
            CS_FIND_IF(!cs_same_name(own, expected), c, check, cs_place_of(peer, key),
                       "Nodes %s and %s differ in %s: %s and %s", first, name, key, expected, own);
        }
    }
}

static void check_edition(struct cs_checking *c)
{
    for (int n = 0; n < c->design->n_nodes; n++) {
        const char *edition = cs_text_of(c->nodes[n], "Edition");
        if (edition != nullptr) {
            CS_FIND_IF(!cs_mentions(edition, "Standard") && !cs_mentions(edition, "Datacenter"), c,
                       CS_K_SERVER_EDITION, cs_place_of(c->nodes[n], "Edition"),
                       "Node %s runs Windows Server %s", c->design->nodes[n].name, edition);
        }
    }
}

static void check_flags(struct cs_checking *c)
{
    for (int n = 0; n < c->design->n_nodes; n++) {
        const cJSON *admin = cs_json_member(c->nodes[n], "LocalAdministrator");
        if (admin != nullptr) {
            CS_FIND_IF(cJSON_IsFalse(admin), c, CS_K_SERVER_ADMIN, admin,
                       "The installing account is not a local administrator of node %s",
                       c->design->nodes[n].name);
        }
    }
    const cJSON *validated = cs_json_member(c->cluster, "Validated");
    if (validated != nullptr) {
        CS_FIND_IF(cJSON_IsFalse(validated), c, CS_K_SERVER_VALIDATED, validated,
                   "The cluster configuration has not been validated");
    }
}

static void check_domains(struct cs_checking *c)
{
    const char *domain = c->design->domain;
    for (int n = 0; n < c->design->n_nodes; n++) {
        const cJSON *node = c->nodes[n];
        const char *name = c->design->nodes[n].name;
        const char *own = cs_text_of(node, "Domain");
        bool none = (own == nullptr && domain == nullptr) || (own != nullptr && own[0] == '\0');
        CS_FIND_IF(none, c, CS_K_DOMAIN_MISSING, cs_place_of(node, "Domain"),
                   "Node %s is not joined to a domain", name);
        own = own != nullptr ? own : domain;
        if (none) {
            continue;
        }
        CS_FIND_IF(domain != nullptr && !cs_same_name(own, domain), c, CS_K_DOMAIN_SAME,
                   cs_place_of(node, "Domain"), "Node %s is in the domain %s; the cluster is in %s",
                   name, own, domain);
        const char *full = cs_text_of(node, "FullDomainName");
        if (full != nullptr) {
            const char *right = cs_arena_printf(c->arena, "%s.%s", name, own);
            CS_FIND_IF(!cs_same_name(full, right), c, CS_K_DOMAIN_FULL_NAME,
                       cs_place_of(node, "FullDomainName"),
                       "The full name of node %s is %s instead of %s", name, full, right);
        }
    }
    if (domain == nullptr && !c->design->lacks_cluster) {
        cs_check_same(c, "Domain", CS_K_DOMAIN_SAME);
    }
}

/* Of a design that lists domain controllers: most leave them out. */
static void check_controllers(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    const char *only = nullptr;
    int count = 0;
    for (int i = 0; i < design->n_computers; i++) {
        if (design->computers[i].domain_controller) {
            only = design->computers[i].name;
            count++;
        }
    }
    const int shared = count > 1 ? cs_controllers_domain(design) : CS_NONE;
    if (shared != CS_NONE) {
        CS_FIND_IF(true, c, CS_K_DOMAIN_CONTROLLERS, cs_place_of(c->root, "Computers"),
                   "All domain controllers are in %s, so they fail together",
                   design->infrastructure.domains[shared].name);
    } else if (count > 0) {
        CS_FIND_IF(count == 1, c, CS_K_DOMAIN_CONTROLLERS, cs_place_of(c->root, "Computers"),
                   "%s is the only domain controller", only);
    }
}

/* Monitoring ends hangs, and doesn't see one that is described as a crash. */
static void check_monitored(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    for (int i = 0;
         design->infrastructure.monitoring != CS_MONITORING_NONE && i < design->n_hazards; i++) {
        const struct cs_hazard *hazard = &design->hazards[i];
        if (hazard->kind == CS_NONE && hazard->n_strikes > 0 && cs_mentions(hazard->name, "hang")) {
            CS_FIND_IF(
                hazard->steps[0].verb == CS_V_KILL_COMPONENT, c, CS_K_SERVER_MONITORED,
                cs_json_member(c->root, "Monitoring"),
                "Monitoring does not shorten the failure \"%s\", which is described as a crash",
                hazard->name);
        }
    }
}

void cs_check_servers(struct cs_checking *c)
{
    CS_FIND_IF(c->design->n_nodes < 2, c, CS_K_SERVER_TWO, cs_json_member(c->root, "Nodes"),
               "The cluster has only one node");
    if (c->design->lacks_cluster && !c->design->pair.present &&
        cs_management_computer(c->design) != CS_NONE) {
        cs_find(c, CS_K_SERVER_SINGLE, cs_json_member(c->root, "Computers"),
                "The Management Server runs on a single server");
    }
    check_monitored(c);
    check_windows(c);
    check_edition(c);
    if (!c->design->lacks_cluster) {
        cs_check_same(c, "Edition", CS_K_SERVER_EDITIONS);
        cs_check_same(c, "Hardware", CS_K_SERVER_HARDWARE);
        cs_check_same(c, "CPU", CS_K_SERVER_HARDWARE);
        cs_check_same(c, "RAM", CS_K_SERVER_HARDWARE);
    }
    check_flags(c);
    check_domains(c);
    check_controllers(c);
}
