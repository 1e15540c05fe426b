/* The cluster itself, its nodes and their sites. */
#include <string.h>

#include "import/design/draft.h"

/* The builds are Microsoft's "Windows Server release information"; the levels those of
 * Update-ClusterFunctionalLevel. */
static const struct {
    const char *name;
    int64_t build, level;
} versions[] = {{"2008 R2", 7600, 0}, {"2012", 9200, 0},   {"2012 R2", 9600, 8}, {"2016", 14393, 9},
                {"2019", 17763, 10},  {"2022", 20348, 11}, {"2025", 26100, 12}};

const char *cs_draft_windows_name(enum cs_draft_windows windows)
{
    return versions[windows].name;
}

int64_t cs_draft_windows_build(const char *name)
{
    for (size_t i = 0; i < CS_LEN(versions); i++) {
        if (cs_same_text(versions[i].name, name)) {
            return versions[i].build;
        }
    }
    return 0;
}

/* 0: no node has one. */
static int64_t lowest_build(const struct cs_configuration *configuration)
{
    const struct cs_export_table *nodes = cs_export_section(configuration, CS_EXPORT_NODES);
    int64_t lowest = 0;
    for (size_t i = 0; i < nodes->count; i++) {
        int64_t build = 0;
        if (cs_export_number(&nodes->rows[i], "BuildNumber", &build) && build > 0 &&
            (lowest == 0 || build < lowest)) {
            lowest = build;
        }
    }
    return lowest;
}

bool cs_draft_find_windows(const struct cs_configuration *configuration,
                           enum cs_draft_windows *windows)
{
    const struct cs_export_table *cluster = cs_export_section(configuration, CS_EXPORT_CLUSTER);
    int64_t build = lowest_build(configuration);
    int64_t level = 0;
    if (build == 0 &&
        (!cs_export_number(cluster->rows, "ClusterFunctionalLevel", &level) || level < 8)) {
        return false;
    }
    *windows = CS_DRAFT_2008_R2;
    for (size_t i = 0; i < CS_LEN(versions); i++) {
        if (build > 0 ? build >= versions[i].build : level >= versions[i].level) {
            *windows = (enum cs_draft_windows)i;
        }
    }
    return true;
}

static void read_windows(struct cs_draft *draft)
{
    if (!cs_draft_find_windows(draft->configuration, &draft->windows)) {
        draft->windows = CS_DRAFT_2019;
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                      "The export doesn't tell the version of Windows Server; 2019 is assumed.",
                      nullptr);
        cs_draft_note_path(draft, "Cluster.WindowsServer");
    }
    for (int n = 0; n < draft->n_nodes; n++) {
        int64_t build = 0;
        if (cs_export_number(draft->nodes[n].row, "BuildNumber", &build) && build > 0 &&
            build != versions[draft->windows].build && build != 7601) {
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                          "All nodes are simulated with the oldest version of Windows Server among "
                          "them, or the nearest known one. {} [has|have] another build.",
                          draft->nodes[n].name);
            cs_draft_note_path(draft, "Cluster.WindowsServer");
        }
    }
}

/* The site that a node's fault domain is in; NULL: none. */
static const char *site_of(const struct cs_export_table *domains, const struct cs_map *places,
                           const char *name)
{
    for (int level = 0; level < 4; level++) { /* node, chassis, rack, site */
        int place = cs_export_place(places, name);
        if (place < 0) {
            return nullptr;
        }
        if (cs_export_is(&domains->rows[place], "Type", "Site", 1000)) {
            return name;
        }
        name = cs_export_text(&domains->rows[place], "ParentName");
    }
    return nullptr;
}

/* Windows makes a site by itself, so only two or more say something. */
static void read_sites(struct cs_draft *draft)
{
    const struct cs_export_table *domains = cs_export_section(draft->configuration,
                                                              CS_EXPORT_FAULT_DOMAINS);
    struct cs_map *places = cs_map_new(draft->arena, domains->count);
    const char *sites[CS_DRAFT_NODES];
    int count = 0;
    for (size_t i = 0; i < domains->count; i++) {
        const char *name = cs_export_text(&domains->rows[i], "Name");
        if (cs_export_enter(draft->arena, places, name, i) &&
            (cs_export_is(&domains->rows[i], "Type", "Rack", 2000) ||
             cs_export_is(&domains->rows[i], "Type", "Chassis", 3000))) {
            cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_DETAIL,
                          "Racks and chassis are left out: {}.", name);
            cs_draft_note_path(draft, "FaultDomains");
        }
    }
    for (int n = 0; n < draft->n_nodes; n++) {
        sites[n] = site_of(domains, places, cs_export_text(draft->nodes[n].row, "Name"));
        count += cs_export_enter(draft->arena, draft->site_places, sites[n], (size_t)n);
    }
    for (int n = 0; count > 1 && n < draft->n_nodes; n++) {
        int first = cs_export_place(draft->site_places, sites[n]);
        if (first == n) {
            draft->nodes[n].site = cs_draft_rename(draft, sites[n], CS_DRAFT_ANY_NAME,
                                                   draft->host_names);
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                          "Storage and witness are assumed to survive the loss of a site: {}. The "
                          "export doesn't tell where they are; set their FaultDomain.",
                          draft->nodes[n].site);
        } else if (first >= 0) {
            draft->nodes[n].site = draft->nodes[first].site;
        }
    }
}

static void add_node(struct cs_draft *draft, const struct cs_export_row *row, const char *name)
{
    struct cs_draft_node *node = &draft->nodes[draft->n_nodes];
    node->row = row;
    node->name = cs_draft_rename(draft, name, CS_DRAFT_HOST_NAME, draft->host_names);
    draft->all_nodes |= (uint64_t)1 << draft->n_nodes++;
    int64_t weight = 1;
    draft->has_votes |= !cs_export_number(row, "NodeWeight", &weight) || weight != 0;
}

/* NULL for a node that is up. */
static const char *state_of(const struct cs_export_row *row)
{
    return cs_export_is(row, "State", "Paused", 2) ? "Paused"
           : cs_export_text(row, "State") != nullptr && !cs_export_is(row, "State", "Up", 0)
               ? "Down"
               : nullptr;
}

bool cs_draft_read_nodes(struct cs_draft *draft)
{
    const struct cs_export_table *nodes = cs_export_section(draft->configuration, CS_EXPORT_NODES);
    size_t count = 0;
    for (size_t i = 0; i < nodes->count; i++) {
        const char *name = cs_export_text(&nodes->rows[i], "Name");
        if (cs_export_enter(draft->arena, draft->node_places, name, count) &&
            count++ < CS_DRAFT_NODES) {
            add_node(draft, &nodes->rows[i], name);
        }
    }
    read_windows(draft);
    size_t most = draft->windows == CS_DRAFT_2008_R2 ? 16 : CS_DRAFT_NODES;
    if (count == 0 || count > most) {
        cs_text_printf(draft->why,
                       "The export has %zu nodes with a name, but a cluster of Windows Server %s "
                       "has 1 to %zu. Repeat the export.",
                       count, versions[draft->windows].name, most);
        return false;
    }
    if (!draft->has_votes) {
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                      "No node has a vote in the export. In the design, each has one.", nullptr);
    }
    read_sites(draft);
    return true;
}

/* Windows takes the vote from any one of an even number of nodes (3.2.d of
 * docs/specification/facts.md). */
/* The node whose vote dynamic quorum had taken to break the tie, if no setting says which; -1. */
static int node_without_vote(const struct cs_draft *draft)
{
    int64_t chosen = 0;
    if (draft->witness != nullptr ||
        (cs_export_number(draft->cluster, "LowerQuorumPriorityNodeId", &chosen) && chosen != 0)) {
        return -1;
    }
    for (int n = 0; n < draft->n_nodes; n++) {
        const struct cs_export_row *row = draft->nodes[n].row;
        if (cs_export_is(row, "State", "Up", 0) && cs_export_is(row, "NodeWeight", nullptr, 1) &&
            cs_export_is(row, "DynamicWeight", nullptr, 0)) {
            return n;
        }
    }
    return -1;
}

void cs_draft_note_votes(struct cs_draft *draft)
{
    int node = node_without_vote(draft);
    if (node >= 0) {
        cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                      draft->windows >= CS_DRAFT_2012_R2
                          ? "There is no witness, and {} had no vote at the export. Runs begin so, "
                            "by LowerQuorumPriorityNodeID. The real cluster doesn't set that, and "
                            "may take the vote from another node after a restart."
                          : "There is no witness, and {} had no vote at the export. A run may take "
                            "the vote from another node, so simulate the loss of each.",
                      draft->nodes[node].name);
    }
}

/* ---- Writing ---- */

void cs_draft_put_site(struct cs_draft *draft, struct cs_text *out, const struct cs_export_row *row)
{
    int node = cs_export_place(draft->site_places, cs_export_text(row, "PreferredSite"));
    if (node >= 0 && draft->windows >= CS_DRAFT_2016) {
        cs_draft_put_text(out, "PreferredSite", draft->nodes[node].site);
    }
}

/* A design numbers the nodes by their place, and Windows by their Id. */
static void put_lower_priority(struct cs_draft *draft, struct cs_text *out)
{
    int64_t wanted = 0;
    int voteless = node_without_vote(draft);
    if (draft->windows >= CS_DRAFT_2012_R2 && voteless >= 0) {
        cs_json_begin(out, "LowerQuorumPriorityNodeID", "{");
        cs_json_integer(out, "value", voteless + 1);
        cs_json_text(out, "provenance", "measured");
        cs_json_text(out, "source", "DynamicWeight at the export; not set on the cluster");
        cs_text_puts(out, "}");
        return;
    }
    if (draft->windows < CS_DRAFT_2012_R2 ||
        !cs_export_number(draft->cluster, "LowerQuorumPriorityNodeId", &wanted) || wanted == 0) {
        return;
    }
    for (int n = 0; n < draft->n_nodes; n++) {
        int64_t id = 0;
        if (cs_export_number(draft->nodes[n].row, "Id", &id) && id == wanted) {
            cs_draft_put_configured(out, "LowerQuorumPriorityNodeID", n + 1, "Get-Cluster");
            return;
        }
    }
    cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_DETAIL,
                  "LowerQuorumPriorityNodeId is left out: no exported node has that Id.", nullptr);
}

/* The cluster's properties, and the parameter of the witness that is one of them in a design. */
static struct cs_export_row cluster_settings(struct cs_draft *draft)
{
    const struct cs_export_property *delay = cs_export_find(
        draft->witness == nullptr ? nullptr : &draft->witness->parameters, "ArbitrationDelay");
    struct cs_export_row row = *draft->cluster;
    if (delay != nullptr) {
        row.properties = cs_arena_grow(draft->arena, row.properties, row.count, row.count + 1,
                                       sizeof *row.properties);
        row.properties[row.count++] = *delay;
    }
    return row;
}

/* A design without an address of the cluster is incomplete. */
static uint32_t cluster_address(struct cs_draft *draft)
{
    const struct cs_draft_resource *resource = cs_draft_first(draft->core, CS_DRAFT_ADDRESS);
    if (resource != nullptr && resource->address != 0) {
        return resource->address;
    }
    uint32_t address = cs_draft_free_address(draft);
    if (address != 0) {
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                      "The cluster's address {} is made up: the export has none, and a design "
                      "needs one. A cluster with a Distributed Network Name has none of its own.",
                      cs_draft_address_text(draft, address));
        cs_draft_note_path(draft, "Cluster.Address");
    }
    return address;
}

void cs_draft_put_cluster(struct cs_draft *draft, struct cs_text *out)
{
    struct cs_export_row settings = cluster_settings(draft);
    cs_json_begin(out, "Cluster", "{");
    cs_json_text(out, "Name", draft->name);
    cs_draft_put_text(out, "Domain", cs_export_text(draft->cluster, "Domain"));
    cs_json_text(out, "WindowsServer", versions[draft->windows].name);
    cs_draft_put_address(draft, out, "Address", cluster_address(draft));
    cs_draft_put_site(draft, out, draft->cluster);
    cs_draft_put_settings(draft, out, "CLUSTER", &settings, draft->name);
    put_lower_priority(draft, out);
    cs_text_puts(out, "}");
}

/* "Virtual" if maker and model are those of a hypervisor; NULL: unknown. */
static const char *hardware_of(struct cs_draft *draft, const struct cs_export_row *row)
{
    static const char *const signs[] = {"virtual",  "vmware",     "qemu",          "kvm",
                                        "hvm domu", "amazon ec2", "google compute"};
    const char *maker = cs_export_text(row, "Manufacturer");
    const char *model = cs_export_text(row, "Model");
    const char *text = maker == nullptr || model == nullptr
                           ? model
                           : cs_arena_printf(draft->arena, "%s %s", maker, model);
    for (size_t i = 0; i < CS_LEN(signs); i++) {
        if (cs_export_mentions(text, signs[i])) {
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                          "Nodes that are virtual machines are assumed to have different hosts. "
                          "The export doesn't tell; add the hosts as FaultDomains.",
                          nullptr);
            return "Virtual";
        }
    }
    return text;
}

static void put_sites(struct cs_draft *draft, struct cs_text *out)
{
    bool any = false;
    for (int n = 0; n < draft->n_nodes; n++) {
        bool is_first = draft->nodes[n].site != nullptr;
        for (int before = 0; before < n; before++) {
            is_first = is_first && draft->nodes[before].site != draft->nodes[n].site;
        }
        if (is_first && !any) {
            cs_json_begin(out, "FaultDomains", "[");
            any = true;
        }
        if (is_first) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "Name", draft->nodes[n].site);
            cs_json_text(out, "Type", "Site");
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, any ? "]" : "");
}

void cs_draft_put_all_nodes(struct cs_draft *draft, struct cs_text *out)
{
    put_sites(draft, out);
    cs_json_begin(out, "Nodes", "[");
    for (int n = 0; n < draft->n_nodes; n++) {
        const struct cs_draft_node *node = &draft->nodes[n];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "Name", node->name);
        cs_draft_put_text(out, "State", state_of(node->row));
        cs_draft_put_text(out, "Domain", cs_export_text(draft->cluster, "Domain"));
        cs_draft_put_text(out, "Hardware", hardware_of(draft, node->row));
        cs_draft_put_text(out, "FaultDomain", node->site);
        cs_draft_put_settings(draft, out, "NODE", draft->has_votes ? node->row : nullptr,
                              node->name);
        cs_draft_put_restart(draft, out, node->name);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}
