#include "scenarios/src/check/check.h"
#include "models/sql/data_places.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/check/checking.h"
#include "scenarios/src/reader/reader.h"

const struct cs_check cs_checks[CS_CHECKS] = {
#define CHECK(id, name, severity, impact, title, source, what_to_do)                               \
    {name, CS_SEVERITY_##severity, impact, title, source, what_to_do},
#include "scenarios/src/check/checks.def"
};

const struct cs_unknown cs_unknowns[CS_UNKNOWN_SUBJECTS] = {
    [CS_UNKNOWN_BACKUPS] = {"Backups",
                            "backups",
                            "Enter the BackupInterval of each database",
                            "Please tell us how often each database is backed up.",
                            {"CHK-STORAGE-BACKUP-NONE"}},
    [CS_UNKNOWN_SQL_PORT] = {"SqlPort",
                             "SQL Server's port",
                             "Enter the Port of SqlServer, if it is static",
                             "Please tell us which port SQL Server listens on.",
                             {"CHK-SQL-PORT"}},
    [CS_UNKNOWN_GATEWAYS] = {"Gateways",
                             "gateways",
                             "Enter the Gateway of each network that has one",
                             "Please tell us the gateway of each network.",
                             {"CHK-NET-GATEWAY-MISSING", "CHK-NET-DNS-UNREACHABLE"}},
    [CS_UNKNOWN_DNS_SERVERS] = {"DnsServers",
                                "DNS servers",
                                "Enter the PrimaryDNS of each public interface",
                                "Please tell us which DNS servers the nodes use.",
                                {"CHK-NET-DNS-MISSING"}},
    [CS_UNKNOWN_NETWORKS] = {"Networks",
                             "networks",
                             "Enter the Networks with their Interfaces",
                             "Please tell us which networks the nodes are connected to.",
                             {"CHK-NET-"}},
    [CS_UNKNOWN_STORAGE] = {"Storage",
                            "redundancy of the storage",
                            "Enter the Type, Networks, Controllers and Mirror of Storage",
                            "Please tell us how many controllers and paths the storage has, and "
                            "whether it is mirrored.",
                            {"CHK-STORAGE-SINGLE", "CHK-STORAGE-PATHS", "CHK-STORAGE-CONTROLLERS",
                             "CHK-STORAGE-MPIO", "CHK-STORAGE-TYPE", "CHK-STORAGE-ADDRESS",
                             "CHK-STORAGE-SIZE", "CHK-NET-UNUSED"}},
    [CS_UNKNOWN_ACCOUNTS] = {"Accounts",
                             "service accounts",
                             "Enter the ServiceAccount of SqlServer and of XProtect",
                             "Please tell us which accounts SQL Server and XProtect run as.",
                             {"CHK-ACCOUNT-"}},
    [CS_UNKNOWN_RECORDING_SERVERS] = {"RecordingServers",
                                      "recording servers",
                                      "Add them to Computers and to the Components of XProtect",
                                      "Please send us a list of the recording servers.",
                                      {"CHK-XP-FAILOVER-RECORDER"}},
};

const char *cs_severity_name(enum cs_severity severity)
{
    static const char *const names[CS_SEVERITIES] = {"error", "warning", "advice"};
    return names[severity];
}

enum cs_check_id cs_check_named(const char *id)
{
    int check = 0;
    while (check < CS_CHECKS && !cs_same_name(cs_checks[check].id, id)) {
        check++;
    }
    return (enum cs_check_id)check;
}

/* ---- Findings ---- */

/* The loader and a check may see the same mistake. */
static bool is_known(const struct cs_review *review, enum cs_check_id check, const char *file,
                     uint32_t line, uint32_t column)
{
    for (const struct cs_finding *f = review->findings; f != nullptr; f = f->next) {
        if (f->check == check && f->line == line && f->column == column &&
            strcmp(f->file, file) == 0) {
            return true;
        }
    }
    return false;
}

void cs_review_add(struct cs_review *review, enum cs_check_id check, const char *file,
                   uint32_t line, uint32_t column, const char *path, const char *found)
{
    review->applied[check] = true;
    if (is_known(review, check, file, line, column)) {
        return;
    }
    struct cs_finding *finding = CS_NEW(review->arena, struct cs_finding);
    *finding = (struct cs_finding){check, file, line, column, path, found, nullptr};
    review->of[cs_checks[check].severity]++;
    review->n_findings++;
    if (review->end == nullptr) {
        review->findings = finding;
    } else {
        *review->end = finding;
    }
    review->end = &finding->next;
}

static int compare_findings(const void *left, const void *right)
{
    const struct cs_finding *a = *(const struct cs_finding *const *)left;
    const struct cs_finding *b = *(const struct cs_finding *const *)right;
    int order = (int)cs_checks[a->check].severity - (int)cs_checks[b->check].severity;
    order = order != 0 ? order : cs_checks[b->check].impact - cs_checks[a->check].impact;
    order = order != 0 ? order : strcmp(a->file, b->file);
    order = order != 0 ? order : (a->line > b->line) - (a->line < b->line);
    order = order != 0 ? order : (a->column > b->column) - (a->column < b->column);
    return order != 0 ? order : (a->check > b->check) - (a->check < b->check);
}

static void sort(struct cs_review *review)
{
    review->sorted = CS_NEW_ARRAY(review->arena, const struct cs_finding *, review->n_findings + 1);
    size_t n = 0;
    for (const struct cs_finding *f = review->findings; f != nullptr; f = f->next) {
        review->sorted[n++] = f;
    }
    if (n > 1) {
        qsort(review->sorted, n, sizeof *review->sorted, compare_findings);
    }
}

/* What the guide requires for XProtect and Windows for nothing else. */
static const enum cs_check_id for_xprotect[] = {CS_K_SERVER_WINDOWS, CS_K_SERVER_BASIS,
                                                CS_K_STORAGE_TWO,    CS_K_SQL_MISSING,
                                                CS_K_XP_ROLE,        CS_K_ACCOUNT_XPROTECT};

/* What only a cluster needs. */
static const enum cs_check_id for_clusters[] = {CS_K_SERVER_TWO,
                                                CS_K_DOMAIN_MISSING,
                                                CS_K_DOMAIN_SAME_SIDE,
                                                CS_K_NET_GATEWAY_MISSING,
                                                CS_K_STORAGE_TWO,
                                                CS_K_SQL_OUTSIDE,
                                                CS_K_XP_PRODUCT,
                                                CS_K_XP_ROLE,
                                                CS_K_XP_IIS,
                                                CS_K_ACCOUNT_XPROTECT,
                                                CS_K_ACCOUNT_NETWORK_SERVICE,
                                                CS_K_NAME_CLUSTER_ADDRESS};

static bool is_among(enum cs_check_id check, const enum cs_check_id *checks, size_t count)
{
    bool found = false;
    for (size_t i = 0; i < count; i++) {
        found = found || checks[i] == check;
    }
    return found;
}

static bool is_left_out(const struct cs_checking *c, enum cs_check_id check)
{
    return (c->without_xprotect && is_among(check, for_xprotect, CS_LEN(for_xprotect))) ||
           (c->design->lacks_cluster && is_among(check, for_clusters, CS_LEN(for_clusters)));
}

/* Whether the check rests on something that the design doesn't know; notes that in the review. */
static bool needs_unknown(struct cs_checking *c, enum cs_check_id check)
{
    for (size_t i = 0; i < CS_UNKNOWN_SUBJECTS; i++) {
        const struct cs_unknown *unknown = &cs_unknowns[i];
        for (size_t k = 0; c->design->unknown[i] && k < CS_LEN(unknown->checks); k++) {
            const char *begin = unknown->checks[k];
            if (begin != nullptr && strncmp(cs_checks[check].id, begin, strlen(begin)) == 0) {
                c->review->needs[check] = unknown;
                return true;
            }
        }
    }
    return false;
}

void cs_applies(struct cs_checking *c, enum cs_check_id check)
{
    if (!is_left_out(c, check) && !needs_unknown(c, check)) {
        c->review->applied[check] = true;
    }
}

void cs_find(struct cs_checking *c, enum cs_check_id check, const cJSON *item, const char *found,
             ...)
{
    if (is_left_out(c, check) || needs_unknown(c, check)) {
        return;
    }
    if (c->review->accepted[check] != nullptr) {
        c->review->applied[check] = true;
        c->review->n_accepted[check]++;
        return;
    }
    char text[1024]; /* a longer sentence is cut, between two characters */
    va_list values;
    va_start(values, found);
    vsnprintf(text, sizeof text, found, values);
    va_end(values);
    size_t length = 0;
    size_t most = strlen(text);
    for (size_t next = 1; next > 0 && length < most; length += next) {
        next = cs_utf8_length(text + length, most - length);
    }
    struct cs_place place = cs_json_place(c->json, item != nullptr ? item : c->root);
    cs_review_add(c->review, check, place.file, place.line, place.column,
                  cs_json_path(c->json, c->arena, item != nullptr ? item : c->root),
                  cs_arena_text(c->arena, text, length));
}

/* ---- What the checks share ---- */

const char *cs_span_of(const struct cs_checking *c, cs_time span)
{
    struct cs_text text = {0};
    cs_text_span(&text, span);
    return cs_text_keep(c->arena, &text);
}

bool cs_is_node(const struct cs_checking *c, int node, const char *text)
{
    const struct cs_node *it = &c->design->nodes[node];
    return cs_same_name(text, it->name) || cs_same_name(text, it->full_name);
}

const char *cs_text_of(const cJSON *object, const char *key)
{
    const cJSON *member = object == nullptr ? nullptr : cs_json_member(object, key);
    return cJSON_IsString(member) ? member->valuestring : nullptr;
}

const cJSON *cs_place_of(const cJSON *object, const char *key)
{
    const cJSON *member = object == nullptr ? nullptr : cs_json_member(object, key);
    return member != nullptr ? member : object;
}

const cJSON *cs_first(const cJSON *object, const char *key)
{
    const cJSON *list = object == nullptr ? nullptr : cs_json_member(object, key);
    return cJSON_IsArray(list) ? list->child : nullptr;
}

const cJSON *cs_peer_item(const struct cs_checking *c, int peer)
{
    const struct cs_failover_pair *pair = &c->design->pair;
    return pair->present
               ? cJSON_GetArrayItem(cs_json_member(c->root, "Computers"), pair->computers[peer])
               : c->nodes[peer];
}

cs_nodes cs_every_node(const struct cs_design *design)
{
    return design->n_nodes >= 64 ? ~(cs_nodes)0 : ((cs_nodes)1 << design->n_nodes) - 1;
}

cs_nodes cs_owners_of(const struct cs_design *design, int group)
{
    cs_nodes owners = cs_every_node(design);
    for (int i = 0; i < design->n_resources; i++) {
        if (design->resources[i].group == group) {
            owners &= design->resources[i].possible_owners;
        }
    }
    return owners;
}

static int resource_named(const struct cs_design *design, const char *name)
{
    for (int i = 0; name != nullptr && i < design->n_resources; i++) {
        if (cs_same_name(design->resources[i].name, name)) {
            return i;
        }
    }
    return CS_NONE;
}

static int find_component(const struct cs_checking *c, enum cs_component_id type)
{
    const struct cs_component_type *wanted = &cs_component_types[type];
    const cJSON *item = cs_first(c->xprotect, "Components");
    for (; item != nullptr; item = item->next) {
        if (cs_same_name(cs_text_of(item, "Component"), wanted->name) &&
            cs_text_of(item, "Resource") != nullptr) {
            return resource_named(c->design, cs_text_of(item, "Resource"));
        }
    }
    const char *full = cs_arena_printf(c->arena, "Milestone XProtect %s", wanted->name);
    for (int i = 0; i < c->design->n_resources && wanted->service_name[0] != '\0'; i++) {
        const struct cs_resource *resource = &c->design->resources[i];
        if (cs_types[resource->type].class == CS_CLASS_SERVICE &&
            (cs_same_name(resource->service, wanted->service_name) ||
             cs_same_name(resource->name, wanted->service_name) ||
             cs_same_name(resource->name, full))) {
            return i;
        }
    }
    return CS_NONE;
}

int cs_resource_of_component(const struct cs_checking *c, enum cs_component_id type)
{
    return c->resource_of[type];
}

int cs_checked_sql(const struct cs_checking *c)
{
    int named = resource_named(c->design, cs_text_of(c->sql, "Resource"));
    for (int i = 0; named == CS_NONE && i < c->design->n_resources; i++) {
        if (c->design->resources[i].type == CS_TYPE_SQL_SERVER) {
            return i;
        }
    }
    return named;
}

static bool leads_to(const struct cs_design *design, int from, int provider, bool *seen)
{
    const struct cs_resource *resource = &design->resources[from];
    for (int i = 0; i < resource->n_providers; i++) {
        int next = resource->providers[i];
        if (next == provider) {
            return true;
        }
        if (!seen[next]) {
            seen[next] = true;
            if (leads_to(design, next, provider, seen)) {
                return true;
            }
        }
    }
    return false;
}

bool cs_depends_on(const struct cs_checking *c, int resource, int provider)
{
    bool *seen = CS_NEW_ARRAY(c->arena, bool, (size_t)c->design->n_resources + 1);
    return leads_to(c->design, resource, provider, seen);
}

char cs_drive_letter(const char *path)
{
    char first = path == nullptr ? '\0' : cs_lower(path[0]);
    return first >= 'a' && first <= 'z' && path[1] == ':' ? (char)(first - 'a' + 'A') : '\0';
}

/* ---- The review ---- */

/* The elements of a list, by place, with room for `count` of them. */
static const cJSON **elements(struct cs_arena *arena, const cJSON *object, const char *key,
                              int count)
{
    const cJSON **items = CS_NEW_ARRAY(arena, const cJSON *, (size_t)count + 1);
    const cJSON *item = cs_first(object, key);
    for (int i = 0; item != nullptr && i < count; item = item->next) {
        items[i++] = item;
    }
    return items;
}

static const cJSON **resource_items(const struct cs_checking *c)
{
    int count = c->design->n_resources;
    int n = 0;
    const cJSON **items = CS_NEW_ARRAY(c->arena, const cJSON *, (size_t)count + 1);
    for (int g = 0; g < c->design->n_groups; g++) {
        const cJSON *item = c->groups[g] != nullptr ? cs_first(c->groups[g], "Resources") : nullptr;
        for (; item != nullptr && n < count; item = item->next) {
            items[n++] = item;
        }
    }
    return items;
}

/* What the loader objects to is found before, so it can't be accepted. */
static void read_accepted(struct cs_review *review, const cJSON *root)
{
    const cJSON *object = cs_json_member(root, "Accepted");
    for (const cJSON *it = cJSON_IsObject(object) ? object->child : nullptr; it != nullptr;
         it = it->next) {
        const enum cs_check_id check = cs_check_named(it->string);
        if (check != CS_CHECKS && cJSON_IsString(it)) {
            review->accepted[check] = cs_arena_strdup(review->arena, it->valuestring);
        }
    }
}

void cs_review_design(struct cs_review *review, const struct cs_json *json, const cJSON *root,
                      const struct cs_design *design, const char *today)
{
    struct cs_checking c = {.review = review,
                            .arena = review->arena,
                            .json = json,
                            .root = root,
                            .cluster = cs_json_member(root, "Cluster"),
                            .storage = cs_json_member(root, "Storage"),
                            .sql = cs_json_member(root, "SqlServer"),
                            .xprotect = cs_json_member(root, "XProtect"),
                            .pair = cs_json_member(root, "ManagementServerFailover"),
                            .design = design};
    review->date = cs_arena_strdup(review->arena, today);
    review->file = design->file;
    review->title = design->title;
    review->imported = design->imported;
    read_accepted(review, root);
    c.nodes = elements(c.arena, root, "Nodes", design->n_nodes);
    c.networks = elements(c.arena, root, "Networks", design->n_networks);
    c.disks = elements(c.arena, c.storage, "Disks", design->n_disks);
    c.groups = elements(c.arena, root, "Groups", design->n_groups);
    c.resources = resource_items(&c);
    for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
        c.resource_of[i] = find_component(&c, (enum cs_component_id)i);
    }
    if (cJSON_IsNull(c.xprotect)) { /* a resource of XProtect's gives the lie to that */
        c.xprotect = nullptr;
        c.without_xprotect = true;
        for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
            c.without_xprotect = c.without_xprotect && c.resource_of[i] == CS_NONE;
        }
    }
    cs_check_state(&c);
    cs_check_servers(&c);
    cs_check_virtual(&c);
    cs_check_domains(&c);
    cs_check_networks(&c);
    cs_check_storage(&c);
    cs_check_quorum(&c);
    cs_check_policies(&c);
    cs_check_sql(&c);
    cs_check_pair(&c);
    cs_check_xprotect(&c);
    cs_check_recorders(&c);
    cs_check_sizes(&c);
    if (design->unknown[CS_UNKNOWN_RECORDING_SERVERS]) {
        cs_applies(&c, CS_K_XP_FAILOVER_RECORDER);
    }
    cs_check_registration(&c);
    cs_check_accounts(&c);
    cs_check_names(&c);
    cs_check_assumed(&c);
    sort(review);
}

static struct cs_review *begin(struct cs_arena *arena, const struct cs_load_options *from,
                               struct cs_load_options *options)
{
    struct cs_review *review = CS_NEW(arena, struct cs_review);
    review->arena = arena;
    *options = from != nullptr ? *from : (struct cs_load_options){0};
    options->review = review;
    return review;
}

const struct cs_review *cs_review_load(struct cs_arena *arena, const char *path,
                                       const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    struct cs_load_options own;
    struct cs_review *review = begin(arena, options, &own);
    const struct cs_scenario *scenario = nullptr;
    const struct cs_design *design = nullptr;
    return cs_any_load(arena, path, &own, diags, &scenario, &design) ? review : nullptr;
}

const struct cs_review *cs_review_read(struct cs_arena *arena, const char *file, const char *bytes,
                                       size_t length, const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    struct cs_load_options own;
    struct cs_review *review = begin(arena, options, &own);
    return cs_design_read(arena, file, bytes, length, &own, diags) != nullptr ? review : nullptr;
}

/* ---- The page of the documentation ---- */

static void list_ids(struct cs_text *out, const enum cs_check_id *checks, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        cs_text_printf(out, "%s`%s`", i == 0 ? "" : ", ", cs_checks[checks[i]].id);
    }
}

void cs_check_document(struct cs_text *out)
{
    cs_text_printf(
        out,
        "# Checks\n\n`clustersim check` reviews a design with %d checks. `clustersim docs checks` "
        "generates this page.\n\n"
        "| severity | meaning |\n|---|---|\n"
        "| error | violates a requirement of the guide or of Microsoft, or cannot work |\n"
        "| warning | likely to cause an outage |\n"
        "| advice | a recommendation |\n\n"
        "Sources: X… are facts in [xprotect-facts.md](../specification/xprotect-facts.md), F… in "
        "[infrastructure-facts.md](../specification/infrastructure-facts.md), M… in "
        "[pair-facts.md](../specification/pair-facts.md); N… and other numbers "
        "are in [facts.md](../specification/facts.md).\n\n"
        "`\"XProtect\": null` states that a design has no XProtect. If no resource runs an "
        "XProtect "
        "component either, these checks do not apply: ",
        (int)CS_CHECKS);
    list_ids(out, for_xprotect, CS_LEN(for_xprotect));
    cs_text_puts(out, ".\n\nThese checks do not apply to a design without a cluster: ");
    list_ids(out, for_clusters, CS_LEN(for_clusters));
    cs_text_puts(out, ".\n\n| id | severity | requirement | source | recommendation |\n"
                      "|---|---|---|---|---|\n");
    for (int i = 0; i < CS_CHECKS; i++) {
        const struct cs_check *check = &cs_checks[i];
        cs_text_printf(out, "| `%s` ", check->id);
        cs_text_cell(out, cs_severity_name(check->severity));
        cs_text_cell(out, check->title);
        cs_text_cell(out, check->source);
        cs_text_cell(out, check->what_to_do);
        cs_text_puts(out, "|\n");
    }
}
