/* Adds the storage and hosts that an architecture needs, and removes those that it doesn't. */
#include "study/architectures/sketch.h"

cJSON *cs_sketch_storage(struct cs_sketch *sketch)
{
    cJSON *storage = cs_json_member(sketch->root, "Storage");
    if (cJSON_IsObject(storage)) {
        return storage;
    }
    const char *first = cs_sketch_place(sketch, sketch->slots[0].place);
    const char *second = cs_sketch_place(sketch, sketch->slots[1].place);
    storage = first == second
                  ? cs_sketch_value(
                        sketch, "{'Name':'Array','Controllers':['A','B'],'FaultDomain':$}", first)
                  : cs_sketch_value(sketch,
                                    "{'Name':'Mirrored storage','Mirror':{'Arrays':["
                                    "{'Name':'Array A','FaultDomain':$},"
                                    "{'Name':'Array B','FaultDomain':$}],"
                                    "'Witness':true,'WitnessFaultDomain':$}}",
                                    first, second, cs_sketch_third_place(sketch));
    cs_sketch_put(sketch, sketch->root, "Storage", storage);
    cJSON *hypervisor = cs_json_member(sketch->root, "Hypervisor");
    if (cJSON_IsObject(hypervisor)) { /* by default its machines would move to the new storage */
        cs_sketch_text(sketch, hypervisor, "Datastore", "Local");
    }
    return storage;
}

void cs_sketch_add_hosts(struct cs_sketch *sketch, cJSON *server)
{
    for (int i = 0; i < 2; i++) {
        const struct cs_server_slot *slot = &sketch->slots[i];
        if (slot->host != CS_NONE && (i == 0 || slot->host != sketch->slots[0].host)) {
            continue;
        }
        const char *name = cs_sketch_name(sketch, "HOST", 1);
        (void)cs_sketch_append(sketch, sketch->root, "FaultDomains",
                               cs_sketch_value(sketch, "{'Name':$,'Type':'Host','Parent':$}", name,
                                               cs_sketch_place(sketch, slot->place)));
        if (i == 0) {
            cs_sketch_text(sketch, server, "FaultDomain", name);
        }
    }
    (void)cs_sketch_storage(sketch);
    if (!cJSON_IsObject(cs_json_member(sketch->root, "Hypervisor"))) {
        cs_sketch_put(sketch, sketch->root, "Hypervisor", cs_sketch_value(sketch, "{}"));
    }
    cJSON *hypervisor = cs_json_member(sketch->root, "Hypervisor");
    cs_sketch_put(sketch, hypervisor, "HighAvailability", cs_sketch_value(sketch, "true"));
    cs_sketch_text(sketch, hypervisor, "Datastore", "Shared");
}

static bool is_used(const struct cs_sketch *sketch, const char *name)
{
    static const char *const users[] = {"Nodes",  "Computers", "Storage",
                                        "Quorum", "Groups",    "XProtect"};
    bool is = false;
    for (size_t i = 0; i < CS_LEN(users); i++) {
        is = is || cs_sketch_mentions(cs_json_member(sketch->root, users[i]), name);
    }
    return is;
}

/* All stay if one is used: the others can take its machines. Returns whether they stay. */
static bool keep_hosts(struct cs_sketch *sketch)
{
    const struct cs_infrastructure *all = &sketch->from->infrastructure;
    for (int i = 0; i < all->n_domains; i++) {
        if (all->domains[i].type == CS_DOMAIN_HOST && is_used(sketch, all->domains[i].name)) {
            return true;
        }
    }
    for (int i = 0; i < all->n_domains; i++) {
        if (all->domains[i].type == CS_DOMAIN_HOST) {
            cs_sketch_remove_named(sketch->root, "FaultDomains", all->domains[i].name);
        }
    }
    cs_sketch_remove(sketch->root, cs_sketch_first(sketch->root, "FaultDomains") == NULL
                                       ? "Hypervisor FaultDomains"
                                       : "Hypervisor");
    return false;
}

void cs_sketch_remove_unused(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    bool has_datastore = sketch->way == CS_WAY_VIRTUAL ||
                         (keep_hosts(sketch) && design->infrastructure.hypervisor.shared_datastore);
    cJSON *storage = cs_json_member(sketch->root, "Storage");
    if (cs_sketch_first(storage, "Disks") == NULL) {
        cs_sketch_remove(has_datastore ? storage : sketch->root,
                         has_datastore ? "Disks" : "Storage");
    }
    uint32_t routed = 0;
    for (int i = 0; i < design->n_networks; i++) {
        routed |= design->networks[i].routed_to;
    }
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *it = &design->networks[i];
        bool has_heartbeats = sketch->keeps_cluster && it->props[CS_P_ROLE].value != 0;
        if (!has_heartbeats && (routed >> i & 1) == 0 && !is_used(sketch, it->name)) {
            cs_sketch_remove_named(sketch->root, "Networks", it->name);
        }
    }
}
