#include "scenarios/src/reader/design/design_reader.h"

#include <string.h>

#include "models/design/links.h"
#include "models/placeholder.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/settings.h"
#include "scenarios/src/reader/windows_names.h"

int cs_read_items(struct cs_reader *reader, const cJSON *list, const char *kind,
                  const char *example, int most, const cJSON ***items)
{
    int count = 0;
    const char *what = cs_arena_printf(reader->arena, "%ss%s%s", kind,
                                       example == nullptr ? "" : ", such as ",
                                       example == nullptr ? "" : example);
    if (list != nullptr && cs_is_list(reader, list, what)) {
        for (const cJSON *item = list->child; item != nullptr; item = item->next) {
            count++;
        }
    }
    if (count > most) {
        cs_error(reader, list, "The list has %d %ss. The maximum is %d.", count, kind, most);
        count = most;
    }
    *items = CS_NEW_ARRAY(reader->arena, const cJSON *, (size_t)count + 1);
    const cJSON *item = count > 0 ? list->child : nullptr;
    for (int i = 0; i < count; i++, item = item->next) {
        (*items)[i] = item;
    }
    return count;
}

int cs_read_entities(struct cs_reader *reader, const cJSON *list, const char *kind, int most,
                     const cJSON ***items, struct cs_name_index *names)
{
    int count = cs_read_items(reader, list, kind, "[{\"Name\": \"A\"}, {\"Name\": \"B\"}]", most,
                              items);
    const char **texts = CS_NEW_ARRAY(reader->arena, const char *, (size_t)count + 1);
    for (int i = 0; i < count; i++) {
        const cJSON *item = (*items)[i];
        if (cs_is_object(reader, item, cs_arena_printf(reader->arena, "a %s", kind)) &&
            !cs_read_name_member(reader, item, &texts[i])) {
            texts[i] = nullptr;
        }
    }
    cs_name_index_init(names, reader->arena, kind, texts, count);
    names->incomplete = names->count < count ||
                        (list == nullptr ? reader->has_unknown : !cJSON_IsArray(list));
    cs_name_index_unique(reader, names, *items);
    return count;
}

void cs_check_texts(struct cs_reader *reader, const cJSON *object, const char *const *keys,
                    size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const char *ignored = nullptr;
        cs_read_text_member(reader, object, keys[i], &ignored);
    }
}

void cs_check_addresses(struct cs_reader *reader, const cJSON *object, const char *const *keys,
                        size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const cJSON *item = cs_json_member(object, keys[i]);
        const char *text = nullptr;
        uint32_t number = 0;
        if (item != nullptr && !cs_read_address(reader, item, &text, &number)) {
            continue;
        }
    }
}

void cs_check_flag(struct cs_reader *reader, const cJSON *object, const char *key)
{
    const cJSON *item = cs_json_member(object, key);
    bool ignored = false;
    if (item != nullptr && !cs_read_bool(reader, item, &ignored)) {
        return;
    }
}

/* 2019 without its quotes is what `--set Cluster.WindowsServer=2019` gives. CS_WINDOWS: unknown. */
static enum cs_windows version_named(struct cs_reader *reader, const cJSON *item)
{
    return cs_windows_named(cJSON_IsNumber(item) ? cs_found_text(reader, item) : cs_text_at(item));
}

/* Reads a version; `missing` is what it is when it cannot be read. */
static enum cs_windows read_version(struct cs_reader *reader, const cJSON *item,
                                    enum cs_windows missing)
{
    const char *names[CS_WINDOWS];
    for (size_t i = 0; i < CS_WINDOWS; i++) {
        names[i] = cs_windows_name((enum cs_windows)i);
    }
    size_t version = 0;
    enum cs_windows named = version_named(reader, item);
    if (named != CS_WINDOWS) {
        return named;
    }
    return cs_read_choice(reader, item, "a version of Windows Server", names, CS_WINDOWS, &version)
               ? (enum cs_windows)version
               : missing;
}

void cs_check_windows(struct cs_reader *reader, const cJSON *object)
{
    const cJSON *item = cs_json_member(object, "WindowsServer");
    if (item != nullptr) {
        (void)read_version(reader, item, CS_WIN_2019);
    }
}

static enum cs_windows read_windows(struct cs_reader *reader, const cJSON *cluster,
                                    bool *is_assumed)
{
    if (cs_json_member(cluster, "WindowsServer") != nullptr) {
        const cJSON *item = cs_read_assumable(reader, cluster, "WindowsServer", is_assumed);
        return item == nullptr ? CS_WIN_2019 : read_version(reader, item, CS_WIN_2019);
    }
    const char *names[CS_WINDOWS];
    for (size_t i = 0; i < CS_WINDOWS; i++) {
        names[i] = cs_windows_name((enum cs_windows)i);
    }
    cs_missing(reader, cluster, "WindowsServer", "the version of Windows Server (%s)",
               cs_diag_list(reader->arena, names, CS_WINDOWS));
    return CS_WIN_2019;
}

/* The computers say which version of Windows and which domain the design has. Errors in these
 * members are reported when the computers are read. */
static void supply_cluster(struct cs_design_reader *d, const cJSON *root)
{
    struct cs_design *design = d->design;
    const cJSON *version = cs_member_of_any_computer(root, "WindowsServer");
    const cJSON *domain = cs_member_of_any_computer(root, "Domain");
    enum cs_windows named = version == nullptr ? CS_WINDOWS : version_named(d->reader, version);
    design->name = cs_placeholder_name(d->reader->arena, root, "Unused");
    design->domain = cJSON_IsString(domain) ? cs_keep(d->reader, domain->valuestring) : nullptr;
    design->windows = named == CS_WINDOWS ? CS_WIN_2019 : named;
    const cJSON *groups = cs_json_member(root, "Groups");
    if (groups != nullptr && groups->child != nullptr) {
        cs_error_at_key(
            d->reader, groups,
            "Roles need a cluster. Add \"Cluster\" and \"Nodes\", or remove \"Groups\".");
    }
}

static void read_cluster_name(struct cs_design_reader *d)
{
    if (d->reader->review != nullptr && cs_json_member(d->cluster, "Name") == nullptr) {
        cs_objection(d->reader, CS_K_NAME_CLUSTER, d->cluster, "The cluster has no name");
        d->design->name = "";
    } else if (!cs_read_name_member(d->reader, d->cluster, &d->design->name)) {
        d->design->name = nullptr;
    }
}

/* Of a design without a cluster, "Cluster" can hold properties, as after --set. */
static void read_cluster_members(struct cs_design_reader *d)
{
    static const char *const own[] = {
        "Name",    "Domain",        "WindowsServer",     "Validated",
        "Address", "PreferredSite", "KeepRolesTogether", CS_ASSUMED_MEMBER};
    struct cs_design *design = d->design;
    size_t count = 0;
    const char *const *allowed = cs_allowed_names(d->reader->arena, own, CS_LEN(own),
                                                  CS_SCOPE_CLUSTER, &count);
    cs_check_members(d->reader, d->cluster, "a cluster", allowed, count);
    if (!design->lacks_cluster) {
        read_cluster_name(d);
    }
    cs_read_text_member(d->reader, d->cluster, "Domain", &design->domain);
    cs_check_flag(d->reader, d->cluster, "Validated");
    cs_check_flag(d->reader, d->cluster, "KeepRolesTogether");
    design->keeps_roles_together = cJSON_IsTrue(cs_json_member(d->cluster, "KeepRolesTogether"));
    cs_check_assumed_marks(d->reader, d->cluster, (const char *const[]){"WindowsServer"}, 1);
    cs_check_addresses(d->reader, d->cluster, own + 4, 1);
    if (!design->lacks_cluster || cs_json_member(d->cluster, "WindowsServer") != nullptr) {
        design->windows = read_windows(d->reader, d->cluster, &design->assumes_windows);
    }
}

static void read_cluster(struct cs_design_reader *d, const cJSON *root)
{
    struct cs_design *design = d->design;
    d->cluster = cs_json_member(root, "Cluster");
    design->windows = CS_WIN_2019;
    design->lacks_cluster = cs_omits_cluster(root);
    if (design->lacks_cluster) {
        supply_cluster(d, root);
    } else if (d->cluster == nullptr) {
        cs_missing(d->reader, root, "Cluster",
                   "an object with the cluster's Name and WindowsServer");
    }
    if (d->cluster != nullptr && cs_is_object(d->reader, d->cluster, "the cluster")) {
        read_cluster_members(d);
    } else {
        d->cluster = nullptr;
    }
    design->props = cs_default_settings(d->reader->arena, CS_SCOPE_CLUSTER, design->windows);
    if (d->cluster != nullptr) {
        cs_read_settings(d->reader, d->cluster, CS_SCOPE_CLUSTER, design->windows, design->props,
                         nullptr);
    }
}

/* The trace lists nodes with commas and blanks between them. */
bool cs_check_host_name(struct cs_reader *reader, const cJSON *item, const char *key,
                        const char *name)
{
    for (const char *c = name; *c != '\0'; c++) {
        bool letter = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z') ||
                      (*c >= '0' && *c <= '9');
        if (!letter && *c != '-' && *c != '_' && *c != '.') {
            cs_expected(reader, cs_json_member(item, key),
                        "a computer name (letters, digits, hyphens, underscores and periods)");
            return false;
        }
    }
    return true;
}

const char *cs_full_name(const struct cs_design_reader *d, const char *name, const char *domain)
{
    domain = domain != nullptr ? domain : d->design->domain;
    return name == nullptr || domain == nullptr
               ? nullptr
               : cs_arena_printf(d->reader->arena, "%s.%s", name, domain);
}

static void read_full_name(struct cs_design_reader *d, const cJSON *item, struct cs_node *node)
{
    const cJSON *domain = cs_json_member(item, "Domain");
    const cJSON *full = cs_json_member(item, "FullDomainName");
    const char *own = cJSON_IsString(domain) ? domain->valuestring : nullptr;
    node->full_name = cJSON_IsString(full) ? cs_keep(d->reader, full->valuestring)
                                           : cs_full_name(d, node->name, own);
}

static void read_node(struct cs_design_reader *d, const cJSON *item, struct cs_node *node)
{
    static const char *const own[] = {
        "Name",        "StartsOff",     "State",    "WindowsServer", "LocalAdministrator",
        "FaultDomain", "Edition",       "Hardware", "CPU",           "RAM",
        "Domain",      "FullDomainName"};
    struct cs_reader *reader = d->reader;
    size_t count = 0;
    const char *const *allowed = cs_allowed_names(reader->arena, own, CS_LEN(own), CS_SCOPE_NODE,
                                                  &count);
    cs_check_members(reader, item, "a node", allowed, count);
    cs_check_texts(reader, item, own + 6, CS_LEN(own) - 6);
    cs_check_windows(reader, item);
    cs_check_flag(reader, item, "LocalAdministrator");
    cs_read_settings(reader, item, CS_SCOPE_NODE, d->design->windows, node->props, node->timings);
    read_full_name(d, item, node);
    const cJSON *starts_off = cs_json_member(item, "StartsOff");
    if (starts_off != nullptr && !cs_read_bool(reader, starts_off, &node->starts_off)) {
        node->starts_off = false;
    }
    static const char *const states[] = {
        [CS_FOUND_UP] = "Up", [CS_FOUND_DOWN] = "Down", [CS_FOUND_PAUSED] = "Paused"};
    node->found = (enum cs_found_state)cs_read_found_state(reader, item, states, CS_LEN(states));
    node->starts_off |= reader->is_as_found && node->found == CS_FOUND_DOWN;
    if (node->name != nullptr && !cs_check_host_name(reader, item, "Name", node->name)) {
        d->nodes.incomplete = true;
    }
}

static void read_nodes(struct cs_design_reader *d, const cJSON *root)
{
    struct cs_design *design = d->design;
    const cJSON *list = cs_json_member(root, "Nodes");
    int most = design->windows == CS_WIN_2008_R2 ? 16 : CS_NODES_MAX;
    design->n_nodes = cs_read_entities(d->reader, list, "node", most, &d->node_items, &d->nodes);
    if (design->lacks_cluster) {
        const char **name = CS_NEW(d->reader->arena, const char *);
        *name = cs_placeholder_name(d->reader->arena, root, "Spare");
        design->n_nodes = 1;
        cs_name_index_init(&d->nodes, d->reader->arena, "node", name, 1);
        d->nodes.is_hidden = true;
    } else if (list == nullptr) {
        cs_missing(d->reader, root, "Nodes", "a list of 1 to %d nodes", most);
    } else if (cJSON_IsArray(list) && list->child == nullptr) {
        cs_expected(d->reader, list, "a list of 1 to %d nodes", most);
    }
    design->nodes = CS_NEW_ARRAY(d->reader->arena, struct cs_node, (size_t)design->n_nodes + 1);
    d->nodes.others = CS_NEW_ARRAY(d->reader->arena, const char *, (size_t)design->n_nodes + 1);
    for (int i = 0; i < design->n_nodes; i++) {
        struct cs_node *node = &design->nodes[i];
        node->name = d->nodes.names[i];
        node->props = cs_default_settings(d->reader->arena, CS_SCOPE_NODE, design->windows);
        node->timings = cs_default_timings(d->reader->arena, CS_SCOPE_NODE,
                                           CS_TYPE_GENERIC_SERVICE);
        if (cJSON_IsObject(d->node_items[i])) {
            read_node(d, d->node_items[i], node);
        } else {
            node->full_name = cs_full_name(d, node->name, nullptr);
        }
        d->nodes.others[i] = node->full_name;
    }
}

/* A list that only documents, as the guide's planning checklist has it. */
static void check_documentation(struct cs_design_reader *d, const cJSON *root)
{
    static const char *const services[] = {"Application", "Software", "VirtualServerName",
                                           "VirtualAddress"};
    const cJSON *list = cs_json_member(root, "ClusterServices");
    if (list != nullptr && cs_is_list(d->reader, list, "cluster services")) {
        for (const cJSON *item = list->child; item != nullptr; item = item->next) {
            if (cs_is_object(d->reader, item, "a cluster service")) {
                cs_check_members(d->reader, item, "a cluster service", services, CS_LEN(services));
                cs_check_texts(d->reader, item, services, CS_LEN(services));
            }
        }
    }
}

static void read_not_simulated(struct cs_design_reader *d, const cJSON *root)
{
    enum { MOST = 10000 }; /* a cluster has at most 8,000 virtual machines */
    static const char *const members[] = {"Name", "Type"};
    const cJSON **items = nullptr;
    int count = cs_read_items(d->reader, cs_json_member(root, "NotSimulated"), "part",
                              "[{\"Name\": \"VM1\", \"Type\": \"Virtual Machine\"}]", MOST, &items);
    d->design->not_simulated = CS_NEW_ARRAY(d->reader->arena, struct cs_not_simulated,
                                            (size_t)count + 1);
    for (int i = 0; i < count; i++) {
        struct cs_not_simulated part = {0};
        if (!cs_is_object(d->reader, items[i], "a part that is not simulated") ||
            !cs_check_members(d->reader, items[i], "a part that is not simulated", members,
                              CS_LEN(members))) {
            continue;
        }
        cs_read_text_member(d->reader, items[i], "Name", &part.name);
        cs_read_text_member(d->reader, items[i], "Type", &part.type);
        if (cs_json_member(items[i], "Name") == nullptr) {
            cs_missing(d->reader, items[i], "Name", "its name on the cluster");
        }
        d->design->not_simulated[d->design->n_not_simulated++] = part;
    }
}

/* Backups and recording servers are known as soon as the design has one. */
static void drop_entered(struct cs_design *design)
{
    for (int i = 0; i < design->n_components; i++) {
        if (design->components[i].type == CS_C_RECORDING_SERVER) {
            design->unknown[CS_UNKNOWN_RECORDING_SERVERS] = false;
        }
    }
    for (int i = 0; i < design->sql.n_databases; i++) {
        const struct cs_setting *props = design->sql.databases[i].props;
        if (props != nullptr && props[CS_P_BACKUP_INTERVAL].value != 0) {
            design->unknown[CS_UNKNOWN_BACKUPS] = false;
        }
    }
}

/* Whether the design describes an existing cluster, and what it doesn't know. */
static void read_origin(struct cs_design_reader *d, const cJSON *root)
{
    cs_read_text_member(d->reader, root, "Imported", &d->design->imported);
    const cJSON *description = cs_json_member(root, "Description");
    if (d->design->imported != nullptr && cJSON_IsString(description)) {
        d->design->description = cs_keep(d->reader, description->valuestring);
    }
    const cJSON *list = cs_json_member(root, "Unknown");
    if (list == nullptr || !cs_is_list(d->reader, list, "unknown subjects")) {
        return;
    }
    const char *words[CS_UNKNOWN_SUBJECTS];
    for (size_t i = 0; i < CS_UNKNOWN_SUBJECTS; i++) {
        words[i] = cs_unknowns[i].word;
    }
    for (const cJSON *item = list->child; item != nullptr; item = item->next) {
        size_t subject = 0;
        if (cs_read_choice(d->reader, item, "a subject", words, CS_LEN(words), &subject)) {
            d->design->unknown[subject] = true;
        }
    }
    drop_entered(d->design);
}

/* As `init` wrote a single server until version 1.1. */
static bool has_written_placeholder(const struct cs_design *design)
{
    bool has_role = false;
    for (int g = 0; g < design->n_groups; g++) {
        has_role = has_role || !design->groups[g].is_core;
    }
    return design->n_nodes == 1 && !has_role && cs_management_computer(design) != CS_NONE;
}

static void check_members(struct cs_reader *reader, const cJSON *root)
{
    static const char *const allowed[] = {"$schema",         "Title",
                                          "Cluster",         "Nodes",
                                          "Networks",        "Storage",
                                          "Quorum",          "Groups",
                                          "Computers",       "SqlServer",
                                          "XProtect",        "ServiceAccounts",
                                          "ClusterServices", "Failures",
                                          "RepairCrews",     "OperatorReaction",
                                          "ForcingDelay",    "TakeoverFailure",
                                          "UpdateTime",      "Targets",
                                          "Costs",           "FaultDomains",
                                          "Hypervisor",      "Monitoring",
                                          "Imported",        "Unknown",
                                          "NotSimulated",    "Assessment",
                                          "Accepted",        "ManagementServerFailover",
                                          "Reserve"};
    reader->has_unknown = !cs_check_members(reader, root, "a design", allowed, CS_LEN(allowed));
    cs_check_texts(reader, root, allowed, 1);
}

struct cs_design *cs_design_from_json(struct cs_reader *reader, const cJSON *root, const char *file)
{
    size_t before = reader->diags->count;
    if (!cs_is_object(reader, root, "a design")) {
        return nullptr;
    }
    struct cs_design_reader d = {.reader = reader,
                                 .design = CS_NEW(reader->arena, struct cs_design)};
    d.design->file = cs_keep(reader, file);
    d.design->witness = CS_NONE;
    d.design->witness_disk = CS_NONE;
    d.design->witness_network = CS_NONE;
    check_members(reader, root);
    cs_read_text_member(reader, root, "Title", &d.design->title);
    read_cluster(&d, root);
    d.root = root;
    cs_design_read_domains(&d, root);
    read_nodes(&d, root);
    cs_design_read_networks(&d, root);
    cs_design_read_storage(&d, root);
    cs_design_read_roles(&d, root);
    cs_design_read_quorum(&d, root);
    cs_design_read_computers(&d, root);
    cs_design_read_pair(&d, root);
    cs_design_read_witness_share(&d, root);
    cs_design_read_places(&d, root);
    cs_design_read_remedies(&d, root);
    cs_design_read_accounts(&d, root);
    cs_design_read_sql(&d, root);
    cs_design_read_xprotect(&d, root);
    if (reader->diags->count == before) {
        cs_design_check_pair(&d, root);
    }
    d.design->lacks_cluster |= has_written_placeholder(d.design);
    cs_design_read_reserve(&d, root);
    read_origin(&d, root);
    read_not_simulated(&d, root);
    check_documentation(&d, root);
    cs_design_check_accepted(reader, root);
    cs_design_check(&d, root);
    if (reader->diags->count != before) {
        cs_design_read_failures(reader, root, nullptr);
        return nullptr;
    }
    cs_name_installation(d.design);
    cs_design_complete(d.design, reader->arena);
    cs_apply_link_budgets(d.design);
    cs_design_read_failures(reader, root, d.design);
    cs_design_read_targets(reader, root, d.design);
    cs_design_warn_of_unused(&d);
    d.design->is_witness_found_failed &= d.design->witness != CS_NONE;
    cs_design_warn_of_state(reader, root, d.design);
    cs_design_read_costs(reader, root, d.design);
    cs_design_read_wishes(reader, root, d.design);
    return d.design;
}

void cs_design_names_init(struct cs_design_names *names, struct cs_arena *arena,
                          const struct cs_design *design)
{
    static const char *const longer[CS_PART_KINDS] = {[CS_PT_CONTROLLER] = "storage controller",
                                                      [CS_PT_ACCOUNT] = "service account",
                                                      [CS_PT_DOMAIN] = "fault domain"};
    for (enum cs_part_id kind = 0; kind < CS_PART_KINDS; kind++) {
        if (cs_part_kinds[kind].named_after != kind) {
            continue;
        }
        int count = cs_count_parts(design, kind);
        const char **list = CS_NEW_ARRAY(arena, const char *, (size_t)count + 1);
        for (int i = 0; i < count; i++) {
            list[i] = cs_part_name(design, kind, i);
        }
        cs_name_index_init(&names->of[kind], arena,
                           longer[kind] != nullptr ? longer[kind] : cs_part_kinds[kind].name, list,
                           count);
    }
    names->of[CS_PT_NODE].is_hidden = names->of[CS_PT_GROUP].is_hidden = cs_has_placeholder(design);
    names->of[CS_PT_NODE].others = CS_NEW_ARRAY(arena, const char *, (size_t)design->n_nodes + 1);
    for (int i = 0; i < design->n_nodes; i++) {
        names->of[CS_PT_NODE].others[i] = design->nodes[i].full_name;
    }
    names->of[CS_PT_COMPUTER].others = CS_NEW_ARRAY(arena, const char *,
                                                    (size_t)design->n_computers + 1);
    for (int i = 0; i < design->n_computers; i++) {
        names->of[CS_PT_COMPUTER].others[i] = design->computers[i].full_name;
    }
}
