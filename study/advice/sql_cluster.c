/* The candidate that turns a SQL Server outside the cluster into a failover cluster instance. */
#include <string.h>

#include "models/actions/hazards.h"
#include "models/sql/hosting.h"
#include "study/advice/finders.h"

void cs_limit_to_two_nodes(const struct cs_evidence *e, const char *role, const char *resource,
                           struct cs_candidate *c)
{
    const struct cs_node *nodes = e->scenario->design->nodes;
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena, "[%s,%s]", cs_as_json(e->arena, nodes[0].name),
                                     cs_as_json(e->arena, nodes[1].name)),
                     "Groups[%s].Resources[%s].PossibleOwners", role, resource);
}

/* The name, with a number if a role, resource, disk or machine has it. */
static const char *free_name(const struct cs_evidence *e, const char *name)
{
    const struct cs_design *design = e->scenario->design;
    for (int number = 1;; number++) {
        const char *tried = number == 1 ? name : cs_arena_printf(e->arena, "%s%d", name, number);
        bool is_used = cs_name_is_used(design, tried);
        for (int i = 0; i < design->n_groups; i++) {
            is_used = is_used || cs_same_name(tried, design->groups[i].name);
        }
        for (int i = 0; i < design->n_resources; i++) {
            is_used = is_used || cs_same_name(tried, design->resources[i].name);
        }
        for (int i = 0; i < design->n_disks; i++) {
            is_used = is_used || cs_same_name(tried, design->disks[i].name);
        }
        if (!is_used) {
            return tried;
        }
    }
}

/* Adds a resource with one more member to the role. Returns its name. */
static const char *add_resource(const struct cs_evidence *e, const char *role, const char *name,
                                enum cs_type_id type, const char *member, const char *value,
                                struct cs_candidate *c)
{
    struct cs_text json = {0};
    name = free_name(e, name);
    cs_member_add(&json, "Name", name);
    cs_member_add(&json, "ResourceType", cs_types[type].name);
    cs_member_add(&json, member, value);
    if (type == CS_TYPE_SQL_SERVER_AGENT) {
        cs_text_puts(&json, ",\"RestartAction\":1");
    }
    cs_candidate_set(e->arena, c, cs_object_end(e->arena, &json), "Groups[%s].Resources[+]", role);
    return name;
}

const char *cs_add_network_name(const struct cs_evidence *e, const char *role, const char *wanted,
                                const struct cs_group *like, int earlier, struct cs_candidate *c)
{
    enum { RECORD_TTL = 300 }; /* seconds, as Microsoft recommends for several subnets */
    const struct cs_design *design = e->scenario->design;
    const char *addresses = NULL;
    int count = 0;
    for (int i = 0; i < like->n_resources; i++) {
        const struct cs_resource *it = &design->resources[like->resources[i]];
        if (it->type == CS_TYPE_IP_ADDRESS && it->network != CS_NONE) {
            const char *name = add_resource(
                e, role, cs_arena_printf(e->arena, "%s IP %d", wanted, ++count), CS_TYPE_IP_ADDRESS,
                "Network", design->networks[it->network].name, c);
            const char *address = it->address;
            for (int k = 0; k <= earlier; k++) {
                address = cs_next_address(e, &design->networks[it->network], address);
            }
            if (address != NULL) {
                cs_candidate_set(e->arena, c, address, "Groups[%s].Resources[%s].Address", role,
                                 name);
            }
            addresses = count == 1 ? cs_arena_printf(e->arena, "[%s]", name)
                                   : cs_arena_printf(e->arena, "%s or [%s]", addresses, name);
        }
    }
    if (addresses == NULL) {
        return NULL;
    }
    const char *name = add_resource(e, role, wanted, CS_TYPE_NETWORK_NAME, "DependencyExpression",
                                    cs_arena_printf(e->arena, "(%s)", addresses), c);
    if (count > 1) {
        cs_candidate_set(e->arena, c, cs_arena_printf(e->arena, "%d", RECORD_TTL),
                         "Groups[%s].Resources[%s].HostRecordTTL", role, name);
    }
    return name;
}

/* Moves the databases to a new shared disk. Returns the name of its resource. */
static const char *add_disk(const struct cs_evidence *e, const char *role, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const char *disk = free_name(e, "Data");
    const char *json = cs_arena_printf(e->arena, "{\"Name\":\"%s\"}", disk);
    if (design->storage == NULL) {
        struct cs_text storage = {0};
        int domain = cs_machine_domain(design, 0);
        while (domain != CS_NONE && design->infrastructure.domains[domain].type == CS_DOMAIN_HOST) {
            domain = design->infrastructure.domains[domain].parent;
        }
        cs_member_add(&storage, "Name", free_name(e, "Array"));
        cs_member_add(&storage, "FaultDomain",
                      domain == CS_NONE ? NULL : design->infrastructure.domains[domain].name);
        cs_text_puts(&storage, ",\"Controllers\":[\"A\",\"B\"]");
        cs_candidate_set(e->arena, c, cs_object_end(e->arena, &storage), "Storage");
    }
    cs_candidate_set(e->arena, c, json, "Storage.Disks[+]");
    for (int i = 0; i < design->sql.n_databases; i++) {
        if (design->sql.databases[i].share_on == CS_NONE) {
            cs_candidate_set(e->arena, c, disk, "SqlServer.Databases[%s].Disk",
                             design->sql.databases[i].name);
        }
    }
    return add_resource(e, role, "Data Disk", CS_TYPE_PHYSICAL_DISK, "Disk", disk, c);
}

/* What the design says of SQL Server's failures on its computer doesn't fit a clustered instance.
 * The computer stays, as it may have other uses. */
static void drop_failures(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    for (int i = 0; i < design->n_hazards; i++) {
        const struct cs_hazard *hazard = &design->hazards[i];
        bool is_about_sql = hazard->entry != NULL && cs_hazard_is_outside(hazard) &&
                            hazard->steps->component == CS_NONE &&
                            cs_sql_runs_on(design, hazard->steps->computer);
        for (int j = 0; hazard->kind == CS_NONE && j < hazard->n_strikes; j++) {
            const struct cs_action_spec *step = &hazard->steps[j];
            is_about_sql = is_about_sql ||
                           (cs_sql_runs_on(design, step->computer) &&
                            (cs_is_about_sql_outside(step) || strstr(hazard->name, "SQL Server")));
        }
        if (is_about_sql) {
            cs_candidate_set(e->arena, c, "null", "Failures[%s]", hazard->entry);
        }
    }
}

/* Not for a run: its failure of the computer would no longer hit SQL Server. A weak point is
 * replayed on the node that runs it (cs_same_fault). */
bool cs_propose_sql_cluster(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_sql *sql = &design->sql;
    int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    if (place > 0 || (e->story != NULL && !e->is_example) || cs_sql_computer(design) == CS_NONE ||
        design->n_nodes < 2 || sql->edition == CS_EDITION_EXPRESS || manager == CS_NONE ||
        design->components[manager].resource == CS_NONE) {
        return false;
    }
    const struct cs_resource *server = &design->resources[design->components[manager].resource];
    const char *role = free_name(e, "SQL Server");
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena, "{\"Name\":\"%s\",\"Priority\":3000}", role),
                     "Groups[+]");
    const char *name = cs_add_network_name(e, role, "SQL", &design->groups[server->group], 0, c);
    if (name == NULL) {
        return false;
    }
    const char *needs = cs_arena_printf(e->arena, "([%s] and [%s])", name, add_disk(e, role, c));
    const char *instance = add_resource(e, role, "SQL Server", CS_TYPE_SQL_SERVER,
                                        "DependencyExpression", needs, c);
    (void)add_resource(e, role, "SQL Server Agent", CS_TYPE_SQL_SERVER_AGENT,
                       "DependencyExpression", cs_arena_printf(e->arena, "([%s])", instance), c);
    if (sql->edition == CS_EDITION_STANDARD && design->n_nodes > 2) {
        cs_limit_to_two_nodes(e, role, instance, c);
    }
    cs_candidate_set(e->arena, c, "null", "SqlServer.Computer");
    cs_candidate_set(e->arena, c, instance, "SqlServer.Resource");
    drop_failures(e, c);
    c->words.name = design->computers[cs_sql_computer(design)].name;
    return true;
}
