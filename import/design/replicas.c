/* Always On availability groups in an imported design. The export has each group as every instance
 * that answered sees it, so the same replica can have several rows. A… are the facts of
 * docs/specification/availability-facts.md. */
#include <inttypes.h>
#include <string.h>

#include "import/design/draft.h"
#include "vocabulary/sql_limits.h"

#define XPROTECT_DATABASE "Surveillance"

enum { FIRST_MAJOR = 11, MAJOR_2016 = 13, MAJOR_2017 = 14, MAJOR_2019 = 15 }; /* of SQL Server */
enum { DEFAULT_SESSION_S = 10, LEAST_SESSION_S = 5, MOST_SESSION_S = 86400 }; /* A12 */
enum { ASSUMED_SUSPENSION_S = 3600, MOST_SUSPENSION_S = 3650 * 86400 };

struct cs_draft_replica {
    const char *server; /* "NODE1" or "NODE1\\INSTANCE" */
    int node;
    bool is_synchronous, is_automatic;
    int64_t session_timeout; /* seconds */
    int64_t suspended_for;   /* seconds without data movement; 0: it has some */
    int n_joined;            /* databases of the group that its instance has reported */
    bool is_behind;
};

struct cs_draft_availability {
    struct cs_draft_resource *resource;
    const struct cs_export_row *row; /* the first one; NULL: the export has none */
    struct cs_draft_replica replicas[CS_DRAFT_REPLICAS];
    int n_replicas, n_databases;
    bool has_foreign_replica; /* on no node, a second one on a node, or one too many */
    bool has_xprotect;        /* its database, or that is on the group's primary and in no group */
};

struct cs_draft_database {
    const char *exported;
    const char *name;                    /* NULL: it isn't in the design */
    struct cs_draft_availability *group; /* NULL: none */
    int64_t idle_on_primary;             /* seconds since the last commit there */
};

struct cs_draft_replication {
    struct cs_draft_availability *groups;
    size_t n_groups;
    struct cs_draft_database *databases;
    size_t n_databases;
    struct cs_map *group_places, *database_places;
    struct cs_map *answered;             /* instances whose databases were read */
    struct cs_map *logins;               /* "SERVER USER" */
    struct cs_draft_availability *main;  /* the first one of the design */
    const char *servers[CS_DRAFT_NODES]; /* the instance that the design has on each node */
};

static const struct cs_export_table *section(const struct cs_draft *draft,
                                             enum cs_export_section which)
{
    return cs_export_section(draft->configuration, which);
}

static int64_t number_in(const struct cs_export_row *row, const char *name, int64_t otherwise)
{
    int64_t value = 0;
    return cs_export_number(row, name, &value) ? value : otherwise;
}

static struct cs_draft_replica *replica_on(struct cs_draft_availability *group, int node)
{
    for (int k = 0; k < group->n_replicas; k++) {
        if (group->replicas[k].node == node) {
            return &group->replicas[k];
        }
    }
    return nullptr;
}

static struct cs_draft_replica *primary_of(struct cs_draft_availability *group)
{
    return replica_on(group, group->resource->group->owner);
}

static bool is_simulated(const struct cs_draft_availability *group)
{
    return group != nullptr && group->resource->has_replicas;
}

/* ---- Reading ---- */

static int node_of(struct cs_draft *draft, const char *server)
{
    return server == nullptr
               ? -1
               : cs_export_place(draft->node_places,
                                 cs_arena_text(draft->arena, server, strcspn(server, "\\")));
}

static struct cs_draft_availability *group_named(const struct cs_draft_replication *all,
                                                 const char *name)
{
    const int place = cs_export_place(all->group_places, name);
    return place < 0 ? nullptr : &all->groups[place];
}

static void read_replica(struct cs_draft *draft, struct cs_draft_availability *group,
                         const struct cs_export_row *row)
{
    const char *server = cs_export_text(row, "replica_server_name");
    const int node = node_of(draft, server);
    const struct cs_draft_replica *known = replica_on(group, node);
    group->row = group->row == nullptr ? row : group->row;
    if (known != nullptr || node < 0 || group->n_replicas == CS_DRAFT_REPLICAS) {
        group->has_foreign_replica |= known == nullptr || !cs_same_name(known->server, server);
        return;
    }
    group->replicas[group->n_replicas++] = (struct cs_draft_replica){
        .server = server,
        .node = node,
        .is_synchronous = cs_export_is(row, "availability_mode_desc", "SYNCHRONOUS_COMMIT", 1),
        .is_automatic = cs_export_is(row, "failover_mode_desc", "AUTOMATIC", 0),
        .session_timeout = number_in(row, "session_timeout", DEFAULT_SESSION_S)};
}

/* -1: unknown. */
static int64_t idle_time(const struct cs_export_row *row)
{
    return number_in(row, "seconds_since_commit", -1);
}

static void read_copy(struct cs_draft_replica *replica, const struct cs_draft_database *database,
                      const struct cs_export_row *row)
{
    replica->n_joined++;
    const char *state = cs_export_text(row, "synchronization_state_desc");
    replica->is_behind |= !cs_same_name(state, "SYNCHRONIZED");
    if (number_in(row, "is_suspended", 0) == 0 && !cs_same_name(state, "NOT SYNCHRONIZING")) {
        return;
    }
    int64_t lag = idle_time(row) - database->idle_on_primary;
    if (idle_time(row) < 0 || lag > MOST_SUSPENSION_S) {
        lag = ASSUMED_SUSPENSION_S;
    }
    lag = lag < 1 ? 1 : lag;
    replica->suspended_for = lag > replica->suspended_for ? lag : replica->suspended_for;
}

/* The rows of primaries come in the first pass, so that the others can be compared with them. */
static void read_database(struct cs_draft *draft, struct cs_draft_replication *all,
                          const struct cs_export_row *row, bool is_first_pass)
{
    const char *name = cs_export_text(row, "name");
    const char *server = cs_export_text(row, "server_name");
    (void)cs_export_enter(draft->arena, all->answered, server, 0);
    if (name == nullptr || cs_is_system_database(name)) {
        return;
    }
    if (cs_export_enter(draft->arena, all->database_places, name, all->n_databases)) {
        all->databases[all->n_databases++].exported = name;
    }
    struct cs_draft_database *it = &all->databases[cs_export_place(all->database_places, name)];
    struct cs_draft_availability *group = group_named(all, cs_export_text(row, "group_name"));
    if (group == nullptr) {
        return;
    }
    if (it->group == nullptr) {
        it->group = group;
        group->n_databases++;
    }
    struct cs_draft_replica *replica = replica_on(group, node_of(draft, server));
    if (it->group != group || replica == nullptr ||
        is_first_pass != (replica == primary_of(group))) {
        return;
    }
    if (is_first_pass && idle_time(row) > 0) {
        it->idle_on_primary = idle_time(row);
    }
    read_copy(replica, it, row);
}

/* Without its domain, which has a short and a long name. */
static const char *login_key(struct cs_draft *draft, const char *server, const char *account)
{
    const char *user = strchr(account, '\\') == nullptr ? account : strchr(account, '\\') + 1;
    return cs_arena_printf(draft->arena, "%s %.*s", server, (int)strcspn(user, "@"), user);
}

static void read_logins(struct cs_draft *draft, struct cs_draft_replication *all)
{
    const struct cs_export_table *table = section(draft, CS_EXPORT_LOGINS);
    for (size_t i = 0; i < table->count; i++) {
        const char *server = cs_export_text(&table->rows[i], "server_name");
        const char *name = cs_export_text(&table->rows[i], "name");
        if (server != nullptr && name != nullptr) {
            (void)cs_export_enter(draft->arena, all->logins, server, 0);
            (void)cs_export_enter(draft->arena, all->logins, login_key(draft, server, name), 0);
        }
    }
}

static struct cs_draft_replication *read_all(struct cs_draft *draft)
{
    const struct cs_export_table *replicas = section(draft, CS_EXPORT_REPLICAS);
    const struct cs_export_table *databases = section(draft, CS_EXPORT_DATABASES);
    struct cs_draft_replication *all = CS_NEW(draft->arena, struct cs_draft_replication);
    struct cs_map **maps[] = {&all->group_places, &all->database_places, &all->answered,
                              &all->logins};
    for (size_t i = 0; i < CS_LEN(maps); i++) {
        *maps[i] = cs_map_new(draft->arena, CS_DRAFT_DATABASES);
    }
    size_t count = 0;
    for (size_t i = 0; i < draft->n_resources; i++) {
        count += draft->resources[i].kept && cs_draft_is_availability_group(&draft->resources[i]);
    }
    all->groups = CS_NEW_ARRAY(draft->arena, struct cs_draft_availability, count + 1);
    all->databases = CS_NEW_ARRAY(draft->arena, struct cs_draft_database, databases->count + 1);
    for (size_t i = 0; i < draft->n_resources; i++) {
        struct cs_draft_resource *resource = &draft->resources[i];
        if (resource->kept && cs_draft_is_availability_group(resource) &&
            cs_export_enter(draft->arena, all->group_places, resource->exported, all->n_groups)) {
            all->groups[all->n_groups++].resource = resource;
        }
    }
    for (size_t i = 0; i < replicas->count; i++) {
        struct cs_draft_availability *group = group_named(
            all, cs_export_text(&replicas->rows[i], "name"));
        if (group != nullptr) {
            read_replica(draft, group, &replicas->rows[i]);
        }
    }
    for (size_t i = 0; i < 2 * databases->count; i++) {
        read_database(draft, all, &databases->rows[i % databases->count], i < databases->count);
    }
    read_logins(draft, all);
    return all;
}

/* ---- The groups that a design can have ---- */

bool cs_draft_is_availability_group(const struct cs_draft_resource *resource)
{
    return cs_same_name(resource->type_name, "SQL Server Availability Group");
}

/* 0: unknown. */
static int major_of(const struct cs_draft_availability *group)
{
    const char *version = cs_export_text(group->row, "product_version");
    const bool is_known = version != nullptr && strspn(version, "0123456789") == 2;
    return is_known ? 10 * (version[0] - '0') + version[1] - '0' : 0;
}

static int64_t required_secondaries(const struct cs_draft_availability *group)
{
    return number_in(group->row, "required_synchronized_secondaries_to_commit", 0);
}

/* Whether that major version of SQL Server allows the group's settings. */
static bool is_possible(const struct cs_draft_availability *group, int major)
{
    const bool is_known = major != 0;
    int synchronous = 0;
    int automatic = 0;
    for (int k = 0; k < group->n_replicas; k++) {
        if (group->replicas[k].is_automatic && !group->replicas[k].is_synchronous) {
            return false;
        }
        synchronous += group->replicas[k].is_synchronous;
        automatic += group->replicas[k].is_automatic;
    }
    const int64_t required = required_secondaries(group);
    return synchronous <= (is_known && major < MAJOR_2019 ? CS_MOST_SYNCHRONOUS_BEFORE_2019
                                                          : CS_MOST_SYNCHRONOUS) &&
           (!is_known || automatic <= CS_MOST_AUTOMATIC_BEFORE_2016 || major >= MAJOR_2016) &&
           required >= 0 && required < group->n_replicas &&
           (!is_known || required == 0 || major >= MAJOR_2017) &&
           (!is_known || number_in(group->row, "db_failover", 0) == 0 || major >= MAJOR_2016) &&
           number_in(&group->resource->parameters, "FailureConditionLevel", 1) > 0;
}

/* Why no design can have its replicas; NULL. */
static const char *flaw_of(const struct cs_draft *draft, struct cs_draft_availability *group)
{
    const struct cs_draft_group *role = group->resource->group;
    size_t engines = 0;
    for (const struct cs_draft_resource *r = role->first; r != nullptr; r = r->next) {
        engines += r->type == CS_DRAFT_SQL || cs_draft_is_availability_group(r);
    }
    return group->row == nullptr                  ? "the export has no replicas"
           : group->has_foreign_replica           ? "a replica is not on a node of its own"
           : primary_of(group) == nullptr         ? "its owner has no replica"
           : group->n_databases == 0              ? "the export has no database in it"
           : role == draft->core || engines > 1   ? "it has no role of its own"
           : !is_possible(group, major_of(group)) ? "its settings contradict each other"
                                                  : nullptr;
}

static bool has_listener(const struct cs_draft_availability *group)
{
    return cs_draft_provider(group->resource->needs, CS_DRAFT_NETWORK_NAME) != nullptr;
}

static void find_xprotect(struct cs_draft *draft, struct cs_draft_replication *all)
{
    const struct cs_export_table *table = section(draft, CS_EXPORT_DATABASES);
    const int place = cs_export_place(all->database_places, XPROTECT_DATABASE);
    if (!draft->has_xprotect || place < 0) {
        return;
    }
    if (all->databases[place].group != nullptr) {
        all->databases[place].group->has_xprotect = true;
        return;
    }
    const char *server = nullptr;
    for (size_t i = 0; i < table->count && server == nullptr; i++) {
        if (cs_same_name(cs_export_text(&table->rows[i], "name"), XPROTECT_DATABASE)) {
            server = cs_export_text(&table->rows[i], "server_name");
        }
    }
    for (size_t i = 0; i < all->n_groups; i++) {
        const struct cs_draft_replica *primary = primary_of(&all->groups[i]);
        all->groups[i].has_xprotect = primary != nullptr && cs_same_name(primary->server, server);
    }
}

/* A design has the databases of one instance on each node: those of XProtect, else those of a
 * failover cluster instance, else those of the first group, with a listener if any has one. */
static struct cs_draft_availability *choose_main(const struct cs_draft *draft,
                                                 const struct cs_draft_replication *all)
{
    bool has_clustered = false;
    for (size_t i = 0; i < draft->n_resources; i++) {
        has_clustered |= draft->resources[i].kept && draft->resources[i].type == CS_DRAFT_SQL;
    }
    struct cs_draft_availability *best = nullptr;
    for (size_t i = 0; i < all->n_groups; i++) {
        struct cs_draft_availability *group = &all->groups[i];
        if (group->resource->plain_because == nullptr &&
            (draft->has_xprotect ? group->has_xprotect : !has_clustered) &&
            (best == nullptr || (has_listener(group) && !has_listener(best)))) {
            best = group;
        }
    }
    return best;
}

/* Makes the group a part of the design, with room for one of its databases; else says why not. */
static const char *admit(struct cs_draft_replication *all, struct cs_draft_availability *group,
                         int *room)
{
    for (int k = 0; k < group->n_replicas; k++) {
        const char *server = all->servers[group->replicas[k].node];
        if (server != nullptr && !cs_same_name(server, group->replicas[k].server)) {
            return "a design has one instance on each node";
        }
    }
    if (*room == 0 || !is_possible(group, major_of(all->main))) {
        return *room == 0 ? "a design has at most 64 databases"
                          : "its settings contradict each other";
    }
    for (int k = 0; k < group->n_replicas; k++) {
        all->servers[group->replicas[k].node] = group->replicas[k].server;
    }
    group->resource->has_replicas = true;
    --*room;
    return nullptr;
}

/* ---- Databases ---- */

static bool is_xprotects(const struct cs_draft *draft, const char *database)
{
    bool is = false;
    for (size_t i = 0; i < CS_DRAFT_XPROTECT_DATABASES; i++) {
        is = is || cs_same_name(database, cs_draft_xprotect_databases[i]);
    }
    return is && draft->has_xprotect;
}

/* First those of XProtect and one of each group, then the others of the groups while there is room.
 * The simulation would take any other database for one that the application needs. */
static void choose_databases(struct cs_draft *draft, struct cs_draft_replication *all)
{
    struct cs_map *names = cs_map_new(draft->arena, CS_DRAFT_DATABASES);
    bool *has_one = CS_NEW_ARRAY(draft->arena, bool, all->n_groups);
    int count = 0;
    for (int pass = 0; pass < 3; pass++) {
        for (size_t i = 0; i < all->n_databases; i++) {
            struct cs_draft_database *it = &all->databases[i];
            bool *is_covered = is_simulated(it->group) ? &has_one[it->group - all->groups]
                                                       : nullptr;
            const bool is_due = pass == 0 ? is_xprotects(draft, it->exported)
                                          : is_covered != nullptr && (pass == 2 || !*is_covered);
            if (!is_due || it->name != nullptr) {
                continue;
            }
            if (count == CS_DRAFT_DATABASES) {
                cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                              "A design has at most 64 databases, so {} [is|are] left out.",
                              it->exported);
                continue;
            }
            it->name = cs_draft_rename(draft, it->exported, CS_DRAFT_ANY_NAME, names);
            count++;
            if (is_covered != nullptr) {
                *is_covered = true;
            }
        }
    }
}

const char *cs_draft_database(const struct cs_draft *draft, const char *name)
{
    const struct cs_draft_replication *all = draft->replication;
    if (all == nullptr || name == nullptr) {
        return name;
    }
    const int place = cs_export_place(all->database_places, name);
    return all
        ->databases[place < 0 ? cs_export_place(all->database_places, XPROTECT_DATABASE) : place]
        .name;
}

/* ---- Notes ---- */

static bool has_answered(const struct cs_draft_replication *all, const char *server)
{
    return cs_export_place(all->answered, server) >= 0;
}

static void note_replicas(struct cs_draft *draft, struct cs_draft_availability *group)
{
    const struct cs_draft_replica *primary = primary_of(group);
    for (int k = 0; k < group->n_replicas; k++) {
        const struct cs_draft_replica *it = &group->replicas[k];
        const char *name = cs_arena_printf(draft->arena, "%s on %s", group->resource->name,
                                           draft->nodes[it->node].name);
        if (!has_answered(draft->replication, it->server)) {
            cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                          "The export has no state of [replica|replicas] {}. In the design, [it "
                          "is|they are] healthy.",
                          name);
        } else if (it->suspended_for + primary->suspended_for == 0 &&
                   (it->n_joined < group->n_databases ||
                    (it->is_behind && it->is_synchronous && primary->is_synchronous))) {
            cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                          "Not all databases of {} were joined and synchronized at the export. In "
                          "the design they are, so a real failover may fail or lose data.",
                          name);
        }
    }
}

static void note_databases(struct cs_draft *draft, const struct cs_draft_replication *all)
{
    for (size_t i = 0; i < all->n_databases; i++) {
        if (all->databases[i].name == nullptr && all->databases[i].group == nullptr) {
            cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                          "[Database|Databases] {} [is|are] in no availability group, and left "
                          "out. An application that needs [it|one] fails after a failover.",
                          all->databases[i].exported);
        }
    }
    for (size_t i = 0; draft->has_xprotect && i < CS_DRAFT_XPROTECT_DATABASES; i++) {
        const char *name = cs_draft_xprotect_databases[i];
        if (i < cs_draft_count_xprotect_databases(draft) &&
            cs_export_place(all->database_places, name) < 0) {
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                          "The replicas have no [database|databases] {}. [Its|Their] users are "
                          "assumed to use " XPROTECT_DATABASE ".",
                          name);
        }
    }
    cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                  "The rate of the databases' log and the space for it are not in the export, so "
                  "no log fills while a secondary replica is away.",
                  nullptr);
}

/* ---- The choice ---- */

static const char *instance_of(const struct cs_draft_replica *replica)
{
    const char *at = strchr(replica->server, '\\');
    return at == nullptr || at[1] == '\0' ? "MSSQLSERVER" : at + 1;
}

/* Stands for the instances on the nodes, which are no resources. */
static struct cs_draft_resource *new_engine(struct cs_draft *draft, const char *instance)
{
    struct cs_draft_resource *engine = CS_NEW(draft->arena, struct cs_draft_resource);
    engine->type = CS_DRAFT_SQL;
    engine->name = "SQL Server";
    engine->exported = cs_arena_printf(draft->arena, "SQL Server (%s)", instance);
    return engine;
}

void cs_draft_choose_replicas(struct cs_draft *draft)
{
    struct cs_draft_replication *all = read_all(draft);
    for (size_t i = 0; i < all->n_groups; i++) {
        all->groups[i].resource->plain_because = flaw_of(draft, &all->groups[i]);
    }
    find_xprotect(draft, all);
    all->main = choose_main(draft, all);
    int room = CS_DRAFT_DATABASES - CS_DRAFT_XPROTECT_DATABASES;
    if (all->main != nullptr) {
        (void)admit(all, all->main, &room);
    }
    for (size_t i = 0; i < all->n_groups; i++) {
        struct cs_draft_availability *group = &all->groups[i];
        if (group->resource->plain_because == nullptr && group != all->main) {
            group->resource->plain_because =
                all->main != nullptr ? admit(all, group, &room)
                                     : "the design has the databases of another instance";
        }
        if (group->row != nullptr && !is_simulated(group)) {
            cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                          "The replicas of {} are left out, so no result shows their faults.",
                          group->resource->name);
        }
    }
    if (all->main == nullptr) {
        return;
    }
    draft->replication = all;
    draft->engine = new_engine(draft, instance_of(primary_of(all->main)));
    choose_databases(draft, all);
    for (size_t i = 0; i < all->n_groups; i++) {
        if (is_simulated(&all->groups[i])) {
            note_replicas(draft, &all->groups[i]);
        }
    }
    note_databases(draft, all);
}

/* ---- Writing ---- */

void cs_draft_put_availability_settings(struct cs_draft *draft, struct cs_text *out,
                                        const struct cs_draft_resource *resource)
{
    struct cs_draft_availability *group = group_named(draft->replication, resource->exported);
    const int64_t session = primary_of(group)->session_timeout;
    cs_draft_put_settings(draft, out, "SQL_SERVER", &resource->parameters, resource->name);
    cs_draft_put_settings(draft, out, "AVAILABILITY_GROUP", &resource->parameters, resource->name);
    if (session != DEFAULT_SESSION_S && session >= LEAST_SESSION_S && session <= MOST_SESSION_S) {
        cs_draft_put_configured(out, "SessionTimeout", session, "sys.availability_replicas");
    }
    if (number_in(group->row, "db_failover", 0) != 0) {
        cs_draft_put_configured(out, "DbFailover", 1, "sys.availability_groups");
    }
    if (required_secondaries(group) != 0) {
        cs_draft_put_configured(out, "RequiredSynchronizedSecondariesToCommit",
                                required_secondaries(group), "sys.availability_groups");
    }
}

/* The account may also get in as a member of a Windows group. So its login counts as missing only
 * if the primary has one of that name. */
static bool lacks_login(struct cs_draft *draft, const struct cs_draft_replica *replica)
{
    struct cs_draft_replication *all = draft->replication;
    const char *account = cs_draft_account(draft, cs_draft_first_component(draft));
    return account != nullptr && cs_export_place(all->logins, replica->server) >= 0 &&
           cs_export_place(all->logins, login_key(draft, primary_of(all->main)->server, account)) >=
               0 &&
           cs_export_place(all->logins, login_key(draft, replica->server, account)) < 0;
}

static void put_replica(struct cs_draft *draft, struct cs_text *out,
                        const struct cs_draft_replica *replica,
                        const struct cs_draft_replica *primary)
{
    const bool is_primary = replica == primary;
    /* A suspension on the primary stops the data movement to all secondaries. */
    const int64_t suspended_for = replica->suspended_for == 0 && primary->suspended_for > 0
                                      ? ASSUMED_SUSPENSION_S
                                      : replica->suspended_for;
    const char *node = draft->nodes[replica->node].name;
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "Node", node);
    cs_json_text(out, "AvailabilityMode",
                 replica->is_synchronous ? "SYNCHRONOUS_COMMIT" : "ASYNCHRONOUS_COMMIT");
    cs_json_text(out, "FailoverMode", replica->is_automatic ? "AUTOMATIC" : "MANUAL");
    if (suspended_for > 0 && !is_primary) {
        cs_json_text(out, "State", "Suspended");
        cs_json_text(out, "SuspendedFor",
                     cs_arena_printf(draft->arena, "%" PRId64 "s", suspended_for));
    }
    if (!is_primary && lacks_login(draft, replica)) {
        cs_json_flag(out, "HasLogins", false);
        cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                      "XProtect's account has a login on the primary replica, but none on {}. If "
                      "a Windows group lets it in there, remove HasLogins.",
                      node);
    }
    cs_text_puts(out, "}");
}

static void put_group(struct cs_draft *draft, struct cs_text *out,
                      struct cs_draft_availability *group)
{
    const struct cs_draft_replication *all = draft->replication;
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "Resource", group->resource->name);
    cs_json_begin(out, "Databases", "[");
    for (size_t i = 0; i < all->n_databases; i++) {
        cs_draft_put_text(out, nullptr,
                          all->databases[i].group == group ? all->databases[i].name : nullptr);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "Replicas", "[");
    for (int k = 0; k < group->n_replicas; k++) {
        put_replica(draft, out, &group->replicas[k], primary_of(group));
    }
    cs_text_puts(out, "]}");
}

static bool is_standard(const struct cs_draft_replication *all)
{
    const int major = major_of(all->main);
    bool is = cs_export_mentions(cs_export_text(all->main->row, "edition"), "standard") &&
              (major == 0 || major >= MAJOR_2016);
    for (size_t i = 0; i < all->n_groups; i++) {
        const struct cs_draft_availability *group = &all->groups[i];
        is = is && (!is_simulated(group) ||
                    (group->n_replicas <= CS_MOST_BASIC && group->n_databases == 1));
    }
    return is;
}

void cs_draft_put_replicas(struct cs_draft *draft, struct cs_text *out)
{
    static const char *const years[] = {"2012", "2014", "2016", "2017", "2019", "2022", "2025"};
    struct cs_draft_replication *all = draft->replication;
    const int year = major_of(all->main) - FIRST_MAJOR;
    cs_json_text(
        out, "InstanceName",
        cs_draft_name(draft, instance_of(primary_of(all->main)), CS_DRAFT_ANY_NAME, nullptr));
    cs_draft_put_text(out, "Version",
                      year >= 0 && year < (int)CS_LEN(years) ? years[year] : nullptr);
    cs_json_text(out, "Edition", is_standard(all) ? "Standard" : "Enterprise");
    cs_draft_put_text(out, "ServiceAccount", cs_draft_account(draft, draft->engine));
    cs_json_begin(out, "AvailabilityGroups", "[");
    put_group(draft, out, all->main);
    for (size_t i = 0; i < all->n_groups; i++) {
        if (is_simulated(&all->groups[i]) && &all->groups[i] != all->main) {
            put_group(draft, out, &all->groups[i]);
        }
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "Databases", "[");
    for (size_t i = 0; i < all->n_databases; i++) {
        if (all->databases[i].name != nullptr) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "Name", all->databases[i].name);
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}
