/* Merges the difference between the designs of two outlines into an existing design, and completes
 * that for the parts which no outline has. */
#include <string.h>

#include "models/sql/hosting.h"
#include "scenarios/src/edit/failover_groups.h"
#include "scenarios/src/edit/merge.h"
#include "scenarios/src/edit/outline/description.h"
#include "scenarios/src/edit/parts.h"
#include "scenarios/src/edit/placement.h"

struct job {
    struct cs_edit *edit;
    const struct cs_description *d;
    struct cs_outline before, after;
    const struct cs_answers *given;
    struct cs_answers was, wanted; /* of the two outlines */
    bool is_usual;                 /* its machines, places and networks are as `init` made them */
    cJSON *old_model, *new_model;
    cJSON *original; /* the design before the merge, with the present names */
};

static const char recording_options[] =
    " recording-servers failover-recording-servers hot-standbys standby-pool ";

/* Whether any of the options, each between blanks, gets another value than the design has. */
static bool changes(const struct job *j, const char *options)
{
    bool does = cs_edit_is_among("sites", options) && j->before.sites != j->after.sites;
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        does |= cs_questions[i].option != nullptr &&
                cs_edit_is_among(cs_questions[i].option, options) &&
                (!cs_same_text(j->was.to[i], j->wanted.to[i]) ||
                 (j->given->to[i] != nullptr &&
                  !cs_same_text(j->d->answers.to[i], j->wanted.to[i])));
    }
    return does;
}

static bool changes_places(const struct job *j)
{
    return changes(j, " sites rooms racks recovery-site ") || !j->after.own.places_nodes;
}

/* ---- What can't be done ---- */

static const char *obstacle(const struct job *j)
{
    const struct cs_description *d = j->d;
    const struct cs_design *design = d->design;
    struct cs_arena *arena = d->arena;
    if (changes_places(j) && d->n_siblings > CS_OUTLINE_PLACES) {
        return cs_arena_printf(arena,
                               "the design has %d places, and the options arrange at most three. "
                               "Move its machines with --place",
                               d->n_siblings);
    }
    if (changes(j, " sql ") && d->sql_role != CS_NONE && d->sql_role == d->manager_role) {
        return cs_arena_printf(arena,
                               "SQL Server shares the role %s with the Management Server. Give it "
                               "a role of its own first",
                               design->groups[d->sql_role].name);
    }
    if (changes(j, " sql ") && design->sql.n_groups > 1) {
        return "the design has several availability groups, and the options describe one";
    }
    for (int i = 0; cs_outline_is_cluster(&j->before) && !cs_outline_is_cluster(&j->after) &&
                    i < design->n_groups;
         i++) {
        if (!design->groups[i].is_core && i != d->sql_role && i != d->manager_role &&
            i != d->app_role) {
            return cs_arena_printf(arena, "the role %s needs the cluster. Remove it first",
                                   design->groups[i].name);
        }
    }
    return nullptr;
}

/* ---- The models ---- */

/* Equal but for the addresses of machines, which stay with them when others go. */
static bool is_alike(const cJSON *one, const cJSON *other)
{
    if (one == nullptr || other == nullptr || one->child == nullptr) {
        return one == other || cJSON_Compare(one, other, true);
    }
    const bool is_machine = cs_json_member(one, "Node") != nullptr ||
                            cs_json_member(one, "Network") != nullptr;
    bool is = cJSON_GetArraySize(one) == cJSON_GetArraySize(other);
    for (const cJSON *it = one->child, *next = other->child; is && it != nullptr;
         it = it->next, next = next->next) {
        is = (is_machine && strcmp(it->string, "Address") == 0) ||
             is_alike(it, cJSON_IsObject(one) ? cs_json_member(other, it->string) : next);
    }
    return is;
}

static bool is_usual(const struct job *j)
{
    static const char *const lists[] = {"FaultDomains", "Nodes", "Networks", "Computers"};
    struct cs_outline usual = j->before;
    usual.own.places_nodes = false;
    const cJSON *model = cs_model_of(j->edit, j->d, &usual, true).root;
    bool is = true;
    for (size_t i = 0; i < CS_LEN(lists); i++) {
        is = is &&
             is_alike(cs_json_member(j->edit->given, lists[i]), cs_json_member(model, lists[i]));
    }
    return is;
}

/* A part that still has its usual name takes the new usual one: "Public" becomes "Public A". */
static struct cs_renamings usual_names(const struct job *j, struct cs_model old,
                                       struct cs_model new)
{
    struct cs_arena *arena = j->edit->arena;
    const struct cs_definitions own = cs_edit_definitions(arena, j->edit->given);
    const struct cs_definitions built = cs_edit_definitions(arena, new.root);
    struct cs_renamings all = {};
    for (const struct cs_renaming *it = new.names.list; it < new.names.list + new.names.count;
         it++) {
        if ((it->kinds & (CS_NAMES_MACHINE | CS_NAMES_COMPONENT)) == 0 &&
            cs_same_text(cs_renamed(arena, old.names, it->kinds, it->to), it->to) &&
            cs_defined(built, it->kinds, it->from) != nullptr &&
            cs_defined(own, it->kinds, it->to) != nullptr &&
            cs_defined(own, it->kinds, it->from) == nullptr &&
            cs_defined(built, it->kinds, it->to) == nullptr) {
            cs_renamings_add(arena, &all, it->kinds, it->to, it->from);
        }
    }
    return all;
}

static const char *manager_of(struct cs_arena *arena, const struct cs_outline *outline,
                              struct cs_model model)
{
    const char *usual = cs_outline_manager_name(outline);
    const char *own = cs_renamed(arena, model.names, CS_NAMES_MANAGER, usual);
    return own != nullptr ? own : usual;
}

/* Builds both models, and gives the three designs the same names. */
static void build_models(struct job *j, struct cs_changed_design *result)
{
    struct cs_edit *edit = j->edit;
    struct cs_outline before = j->before, after = j->after;
    before.virtual_recorders = after.virtual_recorders = false;
    after.own.keeps_sql_disks = !j->is_usual && before.database == CS_OUTLINE_IN_CLUSTER;
    after.own.places_nodes &= !j->is_usual ||
                              (before.n_nodes > 1 && after.n_nodes > before.n_nodes);
    before.failover_groups &= j->is_usual; /* the design's own groups are no model's */
    after.failover_groups &= j->is_usual || !j->before.failover_groups;
    const struct cs_model old = cs_model_of(edit, j->d, &before, j->is_usual);
    const struct cs_model new = cs_model_of(edit, j->d, &after, j->is_usual);
    struct cs_renamings usual = usual_names(j, old, new);
    for (size_t i = 0; i < usual.count; i++) {
        CS_APPEND(edit->arena, result->renamed.list, result->renamed.count) = usual.list[i];
    }
    cs_edit_rename(edit, old.root, old.names);
    cs_edit_rename(edit, new.root, new.names);
    cs_edit_rename(edit, new.root, usual);
    const char *from = manager_of(edit->arena, &before, old),
               *to = manager_of(edit->arena, &after, new);
    if (!cs_same_name(from, to) && before.roles == CS_OUTLINE_XPROTECT &&
        after.roles == CS_OUTLINE_XPROTECT) {
        cs_renamings_add(edit->arena, &usual, CS_NAMES_MANAGER, from, to);
        CS_NOTE_CHANGE(edit->arena, result, "The Management Server is now reached as %s.", to);
    }
    cs_edit_rename(edit, old.root, usual);
    cs_edit_rename(edit, edit->root, usual);
    j->old_model = old.root;
    j->new_model = new.root;
}

/* Without a computer of its own, the file share has its place in "Quorum". */
static void place_share_itself(const struct job *j, cJSON *model)
{
    for (cJSON *it = cs_edit_first(model, "Computers"); it != nullptr; it = it->next) {
        if (cs_same_text(cs_edit_text(it, "Purpose"), "Witness share")) {
            cs_edit_copy(j->edit, cs_json_member(model, "Quorum"), "FaultDomain",
                         cs_json_member(it, "FaultDomain"));
            if (j->d->design->witness_host <= j->d->design->n_nodes) {
                cs_edit_remove_named(model, "Computers", cs_edit_identity(it));
            }
            return;
        }
    }
}

/* The models say nothing that would be invented for a design of one's own. */
static void adapt_model(const struct job *j, cJSON *model)
{
    const struct cs_design *design = j->d->design;
    if (design->quorum_type == CS_QUORUM_FILE_SHARE &&
        (design->witness_host == 0 ||
         cs_json_member(cs_json_member(j->original, "Quorum"), "FaultDomain") != nullptr)) {
        place_share_itself(j, model);
    }
    const char *origin = cs_text_at(cs_json_member(j->original, "Description"));
    if (!j->is_usual || (origin[0] != '\0' && strstr(origin, CS_OUTLINE_ORIGIN) == nullptr)) {
        cs_edit_remove(model, "Description");
    }
    for (cJSON *network = cs_edit_first(model, "Networks"); !j->is_usual && network != nullptr;
         network = network->next) {
        for (cJSON *it = cs_edit_first(network, "Interfaces"); it != nullptr; it = it->next) {
            cs_edit_remove(it, "PrimaryDNS");
        }
    }
}

/* ---- Before the merge ---- */

static bool is_other_subnet(const struct job *j, const cJSON *value, const char *node)
{
    const cJSON *network = cs_json_member(value, "Interfaces") == nullptr
                               ? nullptr
                               : cs_edit_named(j->new_model, "Networks", cs_edit_identity(value));
    return network != nullptr && !cs_edit_mentions(network, node);
}

/* Gives a new node an entry like the last one in each list that has all nodes. */
static void extend_lists(const struct job *j, cJSON *value, const char *node)
{
    int known = 0;
    const cJSON *last = nullptr;
    for (cJSON *it = value->child; it != nullptr; it = it->next) {
        const bool is_limited = cs_same_text(it->string, "Replicas") ||
                                (cs_same_text(cs_edit_text(it, "ResourceType"),
                                              cs_types[CS_TYPE_SQL_SERVER].name) &&
                                 j->d->design->sql.edition <= CS_EDITION_STANDARD);
        if (cJSON_IsArray(value) &&
            cs_edit_named(j->original, "Nodes", cs_edit_identity(it)) != nullptr) {
            known++;
            last = it;
        } else if (!is_limited && !is_other_subnet(j, it, node)) {
            extend_lists(j, it, node);
        }
    }
    if (known != j->before.n_nodes || value->string == nullptr ||
        !cs_edit_is_among(
            value->string,
            " Nodes Interfaces Certificates PossibleOwners PreferredOwners SeenBy InstalledOn ")) {
        return;
    }
    cJSON *holder = cs_json_object(j->edit->json, cs_json_place(j->edit->json, value));
    cs_json_append(j->edit->json, cs_edit_list(j->edit, holder, "Nodes"),
                   cs_json_copy(j->edit->json, last));
    cs_edit_rename(j->edit, holder,
                   (struct cs_renamings){
                       &(struct cs_renaming){CS_NAMES_NODE, cs_edit_identity(last), node}, 1});
    cJSON *entry = cs_json_copy(j->edit->json, cs_edit_first(holder, "Nodes"));
    if (cs_json_member(entry, "Node") != nullptr) {
        cs_edit_remove(entry, j->is_usual ? "Address" : "");
        cs_edit_set(j->edit, entry, "'Node':$", node);
    }
    cs_edit_remove(entry, "Description FaultDomain NodeWeight StartsOff State");
    cs_json_append(j->edit->json, value, entry);
}

/* A server without a name is called after its type, and after its computer if there are several. So
 * it gets that name before their number changes. */
static void name_servers(const struct job *j)
{
    const struct cs_component *component = j->d->design->components;
    cJSON *it = cs_edit_first(cs_json_member(j->edit->root, "XProtect"), "Components");
    for (; it != nullptr; it = it->next, component++) {
        if (component->type >= CS_C_RECORDING_SERVER && cs_json_member(it, "Name") == nullptr) {
            cs_edit_set(j->edit, it, "'Name':$", component->name);
        }
    }
}

static void remove_resource(struct cs_edit *edit, const struct cs_resource *resource)
{
    cs_edit_remove_named(
        cs_edit_named(edit->root, "Groups", edit->from->groups[resource->group].name), "Resources",
        resource->name);
}

/* The disks of a failover cluster instance go with it, and so does what a database says of them. */
static void release_sql(const struct job *j)
{
    const struct cs_design *design = j->d->design;
    cJSON *root = j->edit->root, *sql = cs_json_member(root, "SqlServer");
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (it->group == cs_sql_role(design) && it->disk != CS_NONE) {
            remove_resource(j->edit, it);
            cs_edit_remove_named(cs_json_member(root, "Storage"), "Disks",
                                 design->disks[it->disk].name);
        }
    }
    for (cJSON *it = cs_edit_first(sql, "Databases"), *next; it != nullptr; it = next) {
        next = it->next;
        cs_edit_remove(it, "Disk LocalTo FileShareOn");
        if (j->after.database == CS_OUTLINE_REPLICATED &&
            cs_is_system_database(cs_edit_identity(it))) {
            cs_edit_delete(cs_json_member(sql, "Databases"), it); /* each replica has its own */
        }
    }
    cs_edit_remove(sql, "Directories");
    cs_edit_remove(sql, j->before.database == CS_OUTLINE_REPLICATED
                            ? "AvailabilityGroups StartupTime RevertTime"
                            : "");
}

/* A witness that changes is named in "Quorum", as the models do it, and not by a resource. */
static void release_witness(const struct job *j)
{
    const struct cs_design *design = j->d->design;
    cJSON *quorum = cs_json_member(j->edit->root, "Quorum");
    const cJSON *old = cs_json_member(j->old_model, "Quorum"),
                *new = cs_json_member(j->new_model, "Quorum");
    if (design->witness == CS_NONE || cs_json_member(quorum, "QuorumResource") == nullptr ||
        (!changes(j, " witness ") &&
         cs_same_text(cs_edit_text(old, "Network"), cs_edit_text(new, "Network")))) {
        return;
    }
    remove_resource(j->edit, &design->resources[design->witness]);
    cs_edit_remove(quorum, "QuorumResource");
    cs_edit_copy(j->edit, quorum, "Network", cs_json_member(old, "Network"));
}

static void prepare(const struct job *j)
{
    for (int i = 0; cs_outline_is_cluster(&j->before) && cs_outline_is_cluster(&j->after) &&
                    i < j->after.n_nodes;
         i++) {
        if (cs_edit_machine(j->original, j->after.nodes[i]) == nullptr) {
            extend_lists(j, j->edit->root, j->after.nodes[i]);
        }
    }
    if (changes(j, " sql ")) {
        release_sql(j);
    }
    cs_edit_remove(j->edit->root, changes(j, " sql template ") ? "ClusterServices" : "");
    release_witness(j);
    if (!cs_outline_is_cluster(&j->after)) {
        cs_edit_remove(j->edit->root,
                       cs_outline_is_cluster(&j->before) ? "Groups NotSimulated" : "");
    }
    if (j->is_usual && (cs_json_member(j->old_model, "Description") != nullptr ||
                        cs_json_member(j->new_model, "Description") != nullptr)) {
        cs_edit_copy(j->edit, j->old_model, "Description",
                     cs_json_member(j->original, "Description"));
    }
}

/* ---- The merge ---- */

/* The members that an option is about, whatever the design has there. See merge.h. */
static const char *forced_members(const struct job *j)
{
    static const char *const table[][2] = {
        {" title ", "|.Title|"},
        {" name ", "|Cluster.Name|"},
        {" sites ", "|Networks.Interfaces|"},
        {" routes ", "|FaultDomains.Routes|"},
        {" hypervisor ", "|.Hypervisor|Hypervisor.Product|"},
        {" hypervisor-ha ", "|.Hypervisor|Hypervisor.HighAvailability|Hypervisor.Datastore|"},
        {" witness ", "|.Quorum|Quorum.QuorumType|Quorum.Disk|Quorum.Network|Quorum.SharePath|"},
        {" witness-in ",
         "|Mirror.Witness|Mirror.WitnessFaultDomain|Quorum.FaultDomain|Quorum.Network|"},
        {" storage ", "|Storage.Type|Storage.Networks|Storage.MPIO|"},
        {" switches ", "|Networks.Switches|"},
        {" monitoring ", "|Monitoring.Action|"},
        {" sql-version ", "|SqlServer.Version|"},
        {" sql-edition ", "|SqlServer.Edition|"},
        {" xprotect-product ", "|XProtect.Product|"},
        {" xprotect-version ", "|XProtect.Version|"},
        {" bit-rate ", "|XProtect.BitRate|"},
        {" recorded-share ", "|XProtect.RecordedShare|"},
        {" standby-storage ", "|Components.VideoStorage|"},
        {" standby-intake ", "|Components.MaxIntake|"},
        {" merge-rate ", "|Components.MergeRate|"},
        {" bandwidth ", "|FaultDomains.Bandwidth|"},
        {" support-hours ", "|RepairCrews.Days|RepairCrews.Hours|"}};
    struct cs_text all = {};
    cs_text_puts(&all, "|");
    for (size_t i = 0; i < CS_LEN(table); i++) {
        const bool is_placeholder = i == 0 && j->given->to[cs_question_of("title")] == nullptr;
        cs_text_puts(&all, changes(j, table[i][0]) && !is_placeholder ? table[i][1] : "");
    }
    cs_text_puts(&all, j->given->to[cs_question_of("cameras")] != nullptr && changes(j, " cameras ")
                           ? "|Components.Cameras|"
                           : "");
    const bool gets_group = changes(j, " sql ") && j->after.database == CS_OUTLINE_REPLICATED;
    cs_text_puts(&all, gets_group ? "|SqlServer.Edition|" : "");
    cs_text_puts(&all, j->before.pair && !j->after.pair ? "|Components.ManagementServer|" : "");
    const bool states_windows = j->given->to[cs_question_of("windows")] != nullptr;
    cs_text_puts(&all, states_windows ? "|Cluster.WindowsServer|Computers.WindowsServer|" : "");
    for (int i = 0; changes(j, " hosts ") && j->after.hosts > 0 && i < j->after.n_nodes; i++) {
        cs_text_printf(&all, "|%s.FaultDomain|", j->after.nodes[i]);
    }
    for (const cJSON *it = cs_edit_first(j->new_model, "Computers"); it != nullptr; it = it->next) {
        const char *purpose = cs_edit_text(it, "Purpose");
        if (cs_same_text(purpose, "Witness share")
                ? changes(j, " witness-in ")
                : cs_same_text(purpose, "Control room") && changes(j, " control-room ")) {
            cs_text_printf(&all, "|%s.FaultDomain|%s.Network|", cs_edit_identity(it),
                           cs_edit_identity(it));
        }
    }
    return cs_text_keep(j->edit->arena, &all);
}

static struct cs_merge merge_of(const struct job *j)
{
    const bool moves = changes_places(j) || changes(j, " hosts witness witness-in control-room ");
    return (struct cs_merge){.forced = forced_members(j),
                             .kept = j->is_usual ? " "
                                     : moves ? " Cameras "
                                             : " Cameras FaultDomain Parent Network CameraSite ",
                             .places_all = changes_places(j),
                             .follows_order = j->is_usual};
}

/* ---- After the merge ---- */

/* What was given is no longer assumed, and no node has another version of Windows Server. */
static void confirm_given(const struct job *j)
{
    static const char *const stated[][3] = {{"windows", "Cluster", "WindowsServer"},
                                            {"sql-version", "SqlServer", "Version"},
                                            {"sql-edition", "SqlServer", "Edition"},
                                            {"xprotect-product", "XProtect", "Product"},
                                            {"xprotect-version", "XProtect", "Version"}};
    for (size_t i = 0; i < CS_LEN(stated); i++) {
        cJSON *part = cs_json_member(j->edit->root, stated[i][1]);
        cJSON *marks = cs_json_member(part, "Assumed");
        cs_edit_remove(marks,
                       j->given->to[cs_question_of(stated[i][0])] != nullptr ? stated[i][2] : "");
        cs_edit_remove(part, marks != nullptr && marks->child == nullptr ? "Assumed" : "");
    }
    for (cJSON *it = cs_edit_first(j->edit->root, "Nodes");
         changes(j, " windows ") && it != nullptr; it = it->next) {
        if (cs_json_member(it, "WindowsServer") != nullptr) {
            cs_edit_set(j->edit, it, "'WindowsServer':$",
                        cs_windows_name((enum cs_windows)j->after.windows));
        }
    }
}

/* A domain controller stays when its other task goes. */
static void keep_controllers(const struct job *j)
{
    for (const cJSON *it = cs_edit_first(j->original, "Computers"); it != nullptr; it = it->next) {
        const bool serves = cJSON_IsTrue(cs_json_member(it, "DomainController")) ||
                            cJSON_IsTrue(cs_json_member(it, "DnsServer"));
        const cJSON *usual = cs_edit_named(j->old_model, "Computers", cs_edit_identity(it));
        if (serves && cs_json_member(usual, "DomainController") == nullptr &&
            cs_edit_machine(j->edit->root, cs_edit_identity(it)) == nullptr) {
            cs_json_append(j->edit->json, cs_edit_list(j->edit, j->edit->root, "Computers"),
                           cs_json_copy(j->edit->json, it));
        }
    }
}

/* A role without a network name needs no address in a new subnet. */
static void remove_unused_addresses(const struct job *j)
{
    const struct cs_definitions earlier = cs_edit_definitions(j->edit->arena, j->original);
    for (cJSON *role = cs_edit_first(j->edit->root, "Groups"); role != nullptr; role = role->next) {
        for (cJSON *it = cs_edit_first(role, "Resources"), *next; it != nullptr; it = next) {
            next = it->next;
            bool is_needed = cs_json_member(it, "Network") == nullptr ||
                             cs_defined(earlier, CS_NAMES_RESOURCE, cs_edit_identity(it)) !=
                                 nullptr;
            for (const cJSON *user = cs_edit_first(role, "Resources"); user != nullptr;
                 user = user->next) {
                is_needed = is_needed ||
                            cs_mentions(cs_text_at(cs_json_member(user, "DependencyExpression")),
                                        cs_edit_identity(it));
            }
            if (!is_needed) {
                cs_edit_delete(cs_json_member(role, "Resources"), it);
            }
        }
    }
}

/* A node that is new in a subnet asks the DNS servers that the first node does. */
static void copy_name_servers(const struct job *j)
{
    const cJSON *like = cs_edit_first(cs_edit_main_network(j->original), "Interfaces");
    for (cJSON *network = cs_edit_first(j->edit->root, "Networks"); network != nullptr;
         network = network->next) {
        const cJSON *earlier = cs_edit_named(j->original, "Networks", cs_edit_identity(network));
        const bool is_public = cs_edit_first(network, "RoutedTo") != nullptr ||
                               network == cs_edit_main_network(j->edit->root);
        for (cJSON *it = cs_edit_first(network, "Interfaces"); is_public && it != nullptr;
             it = it->next) {
            if (!cs_edit_mentions(earlier, cs_edit_identity(it)) &&
                cs_json_member(it, "PrimaryDNS") == nullptr) {
                cs_edit_copy(j->edit, it, "PrimaryDNS", cs_json_member(like, "PrimaryDNS"));
                cs_edit_copy(j->edit, it, "SecondaryDNS", cs_json_member(like, "SecondaryDNS"));
            }
        }
    }
}

/* Only a site can be preferred. */
static void forget_preferred_site(const struct job *j, cJSON *part)
{
    const cJSON *site = cs_edit_named(j->edit->root, "FaultDomains",
                                      cs_edit_text(part, "PreferredSite"));
    cs_edit_remove(part, cs_edit_is_a(site, CS_DOMAIN_SITE) ? "" : "PreferredSite");
}

/* A further place is no reason to move the machines of a design that people have placed. */
static void keep_places(const struct job *j)
{
    const bool has_grown = j->before.places > 1 && j->after.places > j->before.places &&
                           j->before.place_type == j->after.place_type;
    for (cJSON *it = cs_edit_first(j->edit->root, "Computers"); has_grown && it != nullptr;
         it = it->next) {
        const char *was = cs_edit_text(cs_edit_machine(j->original, cs_edit_identity(it)),
                                       "FaultDomain");
        const cJSON *now = cs_edit_named(j->edit->root, "FaultDomains",
                                         cs_edit_text(it, "FaultDomain"));
        const enum cs_domain_type type = (enum cs_domain_type)j->after.place_type;
        if (cs_edit_is_a(now, type) &&
            cs_edit_is_a(cs_edit_named(j->edit->root, "FaultDomains", was), type) &&
            !cs_mentions(cs_edit_text(it, "Purpose"), "witness")) {
            cs_edit_set(j->edit, it, "'FaultDomain':$", was);
        }
    }
}

static void complete(const struct job *j)
{
    struct cs_edit *edit = j->edit;
    confirm_given(j);
    keep_controllers(j);
    remove_unused_addresses(j);
    if (j->before.sites != j->after.sites) {
        const cJSON *first = cs_edit_first(j->after.sites > 1 ? j->new_model : j->old_model,
                                           "Networks");
        cs_edit_span_subnets(edit, cs_edit_identity(first), cs_edit_identity(first->next));
    }
    forget_preferred_site(j, cs_json_member(edit->root, "Cluster"));
    for (cJSON *role = cs_edit_first(edit->root, "Groups"); role != nullptr; role = role->next) {
        forget_preferred_site(j, role);
    }
    cs_edit_mend(edit, (struct cs_mending){j->original, j->new_model, !changes_places(j)});
    if (!j->is_usual) {
        keep_places(j);
        copy_name_servers(j);
        if (j->before.failover_groups) {
            cs_edit_fit_groups(edit, j->original, j->after.failover_groups);
        } else if (j->after.failover_groups) {
            cs_edit_prefer_other_place(edit);
        }
        const cJSON *place = cs_edit_first(j->new_model, "FaultDomains");
        place = j->after.own.container != nullptr ? place->next : place;
        if (j->after.places > 1 &&
            cs_edit_named(edit->root, "FaultDomains", cs_edit_identity(place)) != nullptr) {
            cs_edit_part_standbys(edit, j->original, cs_edit_identity(place),
                                  cs_edit_identity(place->next));
        }
        cs_edit_forget_guesses(edit);
        cs_edit_follow_sites(edit, j->original);
        cs_edit_local_cameras(edit, j->original,
                              j->after.local_cameras &&
                                  (changes(j, " local-cameras recording-servers ")));
    }
    for (cJSON *it = cs_edit_first(cs_json_member(edit->root, "XProtect"), "Components");
         it != nullptr; it = it->next) {
        cs_edit_remove(it,
                       j->d->outline.local_cameras && !j->after.local_cameras ? "CameraSite" : "");
        for (int i = CS_BIT_RATE; i < CS_STANDBY_STORAGE; i++) { /* the option is for all servers */
            const bool is_given = j->given->to[cs_question_of(cs_capacity_options[i])] != nullptr;
            cs_edit_remove(it, is_given ? cs_capacity_members[i] : "");
        }
    }
    cs_edit_settle_addresses(edit, j->original);
}

const char *cs_apply_outlines(struct cs_edit *edit, const struct cs_description *d,
                              const struct cs_outlines *outlines, const struct cs_answers *given,
                              struct cs_changed_design *result)
{
    struct job j = {.edit = edit,
                    .d = d,
                    .before = outlines->before,
                    .after = outlines->after,
                    .given = given,
                    .was = cs_outline_answers(edit->arena, &outlines->before),
                    .wanted = cs_outline_answers(edit->arena, &outlines->after)};
    const char *wrong = obstacle(&j);
    if (wrong != nullptr) {
        return wrong;
    }
    j.is_usual = is_usual(&j);
    build_models(&j, result);
    if (changes(&j, recording_options) ||
        changes(&j, " control-room cameras failover-groups local-cameras ")) {
        name_servers(&j);
    }
    j.original = cs_json_copy(edit->json, edit->root);
    adapt_model(&j, j.old_model);
    adapt_model(&j, j.new_model);
    prepare(&j);
    const bool rehosts = (j.before.virtual_recorders || j.after.virtual_recorders) &&
                         (changes_places(&j) || changes(&j, recording_options) ||
                          changes(&j, " hosts virtual-recorders "));
    if (rehosts) {
        cs_edit_host_recorders(edit, false);
    }
    cs_edit_merge(edit, j.old_model, j.new_model, merge_of(&j));
    complete(&j);
    if (rehosts) {
        cs_edit_host_recorders(edit, j.after.virtual_recorders);
    }
    cs_note_parts(edit, j.original, result);
    cs_note_settings(edit, j.original, j.old_model, result);
    return nullptr;
}
