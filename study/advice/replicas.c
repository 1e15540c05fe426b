/* Candidates that remove latent faults of availability groups. */
#include "language/english/remedies.h"
#include "models/sql/hosting.h"
#include "study/advice/finders.h"

/* The group at `place`, whose resource the candidate then names; NULL. */
static const struct cs_availability_group *name_group(const struct cs_evidence *e, int place,
                                                      struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->sql.n_groups) {
        return nullptr;
    }
    c->detail = c->words.name = design->resources[design->sql.groups[place].resource].name;
    return &design->sql.groups[place];
}

static void set_replica(const struct cs_evidence *e, struct cs_candidate *c, int group, int replica,
                        const char *member, const char *value)
{
    cs_candidate_set(e->arena, c, value, "SqlServer.AvailabilityGroups[%d].Replicas[%d].%s", group,
                     replica, member);
}

/* A Basic group has no room for another database. */
bool cs_propose_group_members(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_sql *sql = &e->scenario->design->sql;
    if (place > 0 || sql->edition == CS_EDITION_STANDARD || name_group(e, place, c) == nullptr) {
        return false;
    }
    for (int d = 0; d < sql->n_databases; d++) {
        const struct cs_database *it = &sql->databases[d];
        if (it->group == CS_NONE && !cs_is_system_database(it->name)) {
            cs_candidate_set(e->arena, c, cs_as_json(e->arena, it->name),
                             "SqlServer.AvailabilityGroups[0].Databases[+]");
        }
    }
    return c->changes.count > 0;
}

bool cs_propose_logins(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_sql *sql = &e->scenario->design->sql;
    for (int g = 0; place == 0 && g < sql->n_groups; g++) {
        for (int k = 0; k < sql->groups[g].n_replicas; k++) {
            if (sql->groups[g].replicas[k].lacks_logins) {
                set_replica(e, c, g, k, "HasLogins", "true");
            }
        }
    }
    return c->changes.count > 0;
}

bool cs_propose_data_movement(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_availability_group *group = name_group(e, place, c);
    for (int k = 0; group != nullptr && k < group->n_replicas; k++) {
        if (group->replicas[k].suspended_for > 0) {
            set_replica(e, c, place, k, "SuspendedFor", "null");
        }
    }
    return c->changes.count > 0;
}

/* For all groups at once: the application needs each of its databases. */
bool cs_propose_listeners(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_edit edit = {0};
    for (int g = 0; place == 0 && g < design->sql.n_groups; g++) {
        const struct cs_resource *it = &design->resources[design->sql.groups[g].resource];
        const int listener = design->sql.groups[g].listener;
        const int shared = listener == CS_NONE ? CS_NONE : design->resources[listener].group;
        if (shared == it->group) {
            continue;
        }
        if (edit.root == nullptr) {
            cs_begin_edit(e, shared, &edit);
        }
        cJSON *role = cs_edit_named(edit.root, "Groups", design->groups[it->group].name);
        const char *name = cs_edit_access_point(
            &edit, role, cs_arena_printf(e->arena, "LISTENER%d", g + 1), CS_ADDRESS_SQL);
        cs_edit_set(&edit, cs_edit_named(role, "Resources", it->name), "'DependencyExpression':$",
                    it->n_providers == 0
                        ? cs_arena_printf(e->arena, "([%s])", name)
                        : cs_arena_printf(e->arena, "(%s) and [%s]", it->expression, name));
    }
    return edit.root != nullptr && cs_end_edit(&edit, c);
}

/* The partner is the first secondary that is synchronous already, else the first one. */
bool cs_propose_automatic_failover(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_availability_group *group = name_group(e, place, c);
    if (group == nullptr || cs_has_automatic_partner(group)) {
        return false;
    }
    int partner = CS_NONE;
    for (int k = 0; k < group->n_replicas; k++) {
        bool is_better = partner == CS_NONE || (group->replicas[k].is_synchronous &&
                                                !group->replicas[partner].is_synchronous);
        partner = k != group->primary && is_better ? k : partner;
    }
    if (partner == CS_NONE) {
        return false;
    }
    if (group->replicas[group->primary].is_synchronous && group->replicas[partner].is_synchronous) {
        c->title = CS_T_ADVICE_AG_MODE;
        c->drawback = CS_T_ADVICE_AG_MODE_BUT;
    }
    const int pair[] = {group->primary, partner};
    for (size_t i = 0; i < CS_LEN(pair); i++) {
        if (!group->replicas[pair[i]].is_synchronous) {
            set_replica(e, c, place, pair[i], "AvailabilityMode", "SYNCHRONOUS_COMMIT");
        }
        if (!group->replicas[pair[i]].is_automatic) {
            set_replica(e, c, place, pair[i], "FailoverMode", "AUTOMATIC");
        }
    }
    c->words.other = e->scenario->design->nodes[group->replicas[partner].node].name;
    return true;
}
