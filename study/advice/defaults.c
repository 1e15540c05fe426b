/* The candidate that returns a property to its default, wherever its value can do harm. */
#include <inttypes.h>
#include <string.h>

#include "language/english/remedies.h"
#include "study/advice/finders.h"

/* On which side of its default a value makes outages longer or more frequent. A value on the other
 * side is a trade that somebody chose, such as Microsoft's higher thresholds for virtual machines.
 * Other properties count as harmful only where the design review objects. */
static const enum side {
    NEITHER,
    BELOW,
    ABOVE
} harmful[CS_PROPS] = {
    [CS_P_SAME_SUBNET_DELAY] = BELOW,
    [CS_P_SAME_SUBNET_THRESHOLD] = BELOW,
    [CS_P_CROSS_SUBNET_DELAY] = BELOW,
    [CS_P_CROSS_SUBNET_THRESHOLD] = BELOW,
    [CS_P_CROSS_SITE_DELAY] = BELOW,
    [CS_P_CROSS_SITE_THRESHOLD] = BELOW,
    [CS_P_QUARANTINE_THRESHOLD] = BELOW,
    [CS_P_DRAIN_ON_SHUTDOWN] = BELOW,
    [CS_P_DYNAMIC_QUORUM] = BELOW,
    [CS_P_QUORUM_ARBITRATION_TIME_MAX] = BELOW,
    [CS_P_MAX_REQUEST_HOLD_TIME] = BELOW,
    [CS_P_PDO_REMOVE_PERIOD] = BELOW,
    [CS_P_AUTO_REBOOT] = BELOW,
    [CS_P_PENDING_TIMEOUT] = BELOW,
    [CS_P_DEADLOCK_TIMEOUT] = BELOW,
    [CS_P_FAILURE_CONDITION_LEVEL] = BELOW,
    [CS_P_CLUS_SVC_HANG_TIMEOUT] = ABOVE,
    [CS_P_QUARANTINE_DURATION] = ABOVE,
    [CS_P_CLUSTER_GROUP_WAIT_DELAY] = ABOVE,
    [CS_P_GROUP_DEPENDENCY_TIMEOUT] = ABOVE,
    [CS_P_WITNESS_RESTART_INTERVAL] = ABOVE,
    [CS_P_ARBITRATION_DELAY] = ABOVE,
    [CS_P_LINK_DOWN_TIME] = ABOVE,
    [CS_P_FAILOVER_PERIOD] = ABOVE,
    [CS_P_LOOKS_ALIVE] = ABOVE,
    [CS_P_IS_ALIVE] = ABOVE,
    [CS_P_RESTART_DELAY] = ABOVE,
    [CS_P_RETRY_PERIOD] = ABOVE,
    [CS_P_HEALTH_CHECK_TIMEOUT] = ABOVE,
    [CS_P_HOST_RECORD_TTL] = ABOVE,
    [CS_P_TARGET_RECOVERY_TIME] = ABOVE,
};

/* Something of the design that has settings. */
struct owner {
    const char *name;
    const struct cs_setting *settings;
    const char *by_name, *by_number; /* its path in a change, and in a finding */
};

static int count_owners(const struct cs_design *design, enum cs_scope scope)
{
    const int counts[CS_SCOPES] = {[CS_SCOPE_CLUSTER] = 1,
                                   [CS_SCOPE_NODE] = design->n_nodes,
                                   [CS_SCOPE_GROUP] = design->n_groups,
                                   [CS_SCOPE_RESOURCE] = design->n_resources,
                                   [CS_SCOPE_DATABASE] = design->sql.n_databases};
    return counts[scope];
}

static const struct cs_setting *settings_of(const struct cs_design *design, enum cs_scope scope,
                                            int place)
{
    return scope == CS_SCOPE_NODE       ? design->nodes[place].props
           : scope == CS_SCOPE_GROUP    ? design->groups[place].props
           : scope == CS_SCOPE_RESOURCE ? design->resources[place].props
           : scope == CS_SCOPE_DATABASE ? design->sql.databases[place].props
                                        : design->props;
}

static struct owner in_list(const struct cs_evidence *e, const char *list, const char *name,
                            int place)
{
    return (struct owner){.name = name,
                          .by_name = cs_arena_printf(e->arena, "%s[%s]", list, name),
                          .by_number = cs_arena_printf(e->arena, "%s[%d]", list, place)};
}

static struct owner resource_as_owner(const struct cs_evidence *e, int place)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_resource *resource = &design->resources[place];
    const struct cs_group *group = &design->groups[resource->group];
    int number = 0;
    while (group->resources[number] != place) {
        number++;
    }
    const struct owner role = in_list(e, "Groups", group->name, resource->group);
    struct owner owner = in_list(e, "Resources", resource->name, number);
    owner.by_name = cs_arena_printf(e->arena, "%s.%s", role.by_name, owner.by_name);
    owner.by_number = cs_arena_printf(e->arena, "%s.%s", role.by_number, owner.by_number);
    return owner;
}

static struct owner owner_at(const struct cs_evidence *e, enum cs_scope scope, int place)
{
    const struct cs_design *design = e->scenario->design;
    struct owner owner = {cs_advice_language()->texts[CS_T_ADVICE_THE_CLUSTER], nullptr, "Cluster",
                          "Cluster"};
    if (scope == CS_SCOPE_NODE) {
        owner = in_list(e, "Nodes", design->nodes[place].name, place);
    } else if (scope == CS_SCOPE_GROUP) {
        owner = in_list(e, "Groups", design->groups[place].name, place);
    } else if (scope == CS_SCOPE_RESOURCE) {
        owner = resource_as_owner(e, place);
    } else if (scope == CS_SCOPE_DATABASE) {
        owner = in_list(e, "SqlServer.Databases", design->sql.databases[place].name, place);
    }
    owner.settings = settings_of(design, scope, place);
    return owner;
}

static int64_t default_of(const struct cs_evidence *e, int property)
{
    return cs_default_setting((enum cs_prop_id)property, e->scenario->design->windows).value;
}

static bool differs(const struct cs_evidence *e, const struct cs_setting *settings, int property)
{
    const struct cs_setting *setting = &settings[property];
    bool means_default = setting->value == CS_UNLIMITED &&
                         (property == CS_P_LOOKS_ALIVE || property == CS_P_IS_ALIVE);
    return (setting->provenance == CS_PROV_GIVEN || setting->provenance == CS_PROV_MEASURED) &&
           setting->value != default_of(e, property) && default_of(e, property) != CS_ABSENT &&
           !means_default;
}

static bool is_on_harmful_side(const struct cs_evidence *e, const struct cs_setting *settings,
                               int property)
{
    return differs(e, settings, property) &&
           harmful[property] ==
               (settings[property].value < default_of(e, property) ? BELOW : ABOVE);
}

/* Whether the design review has an error or warning about the owner's property. */
static bool is_flagged(const struct cs_evidence *e, const struct owner *owner, int property)
{
    const char *end = cs_arena_printf(e->arena, ".%s.%s", owner->by_number,
                                      cs_props[property].name);
    for (size_t i = 0; e->review != nullptr && i < e->review->n_findings; i++) {
        const struct cs_finding *finding = e->review->sorted[i];
        size_t length = strlen(finding->path);
        if (cs_checks[finding->check].severity != CS_SEVERITY_ADVICE && length >= strlen(end) &&
            strcmp(finding->path + length - strlen(end), end) == 0) {
            return true;
        }
    }
    return false;
}

static void reset(const struct cs_evidence *e, const struct owner *owner, int property,
                  struct cs_candidate *c)
{
    cs_candidate_set(e->arena, c, cs_arena_printf(e->arena, "%" PRId64, default_of(e, property)),
                     "%s.%s", owner->by_name, cs_props[property].name);
}

/* The property that should be at least as high as this one; CS_NONE. */
static int upper_bound_of(int property)
{
    return property == CS_P_SAME_SUBNET_DELAY       ? CS_P_CROSS_SUBNET_DELAY
           : property == CS_P_SAME_SUBNET_THRESHOLD ? CS_P_CROSS_SUBNET_THRESHOLD
                                                    : CS_NONE;
}

/* "500 ms", "20" */
static const char *with_unit(const struct cs_evidence *e, int property, int64_t value)
{
    enum cs_unit unit = cs_props[property].unit;
    bool is_time = unit >= CS_UNIT_MS && unit <= CS_UNIT_H && value != CS_UNLIMITED;
    static const char *const symbols[] = {
        [CS_UNIT_MS] = " ms", [CS_UNIT_S] = " s", [CS_UNIT_MIN] = " min", [CS_UNIT_H] = " h"};
    return cs_arena_printf(e->arena, "%" PRId64 "%s", value, is_time ? symbols[unit] : "");
}

bool cs_propose_default(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_prop *prop = &cs_props[place];
    int count = 0;
    if (prop->unit == CS_UNIT_US || (prop->provenance != CS_PROV_DEFAULT && !harmful[place])) {
        return false; /* it describes the installation, and is no setting of Windows */
    }
    for (int i = 0; i < count_owners(design, prop->scope); i++) {
        if (!differs(e, settings_of(design, prop->scope, i), place)) {
            continue;
        }
        const struct owner owner = owner_at(e, prop->scope, i);
        bool is_flaw = is_flagged(e, &owner, place);
        if (!is_flaw && !is_on_harmful_side(e, owner.settings, place)) {
            continue;
        }
        reset(e, &owner, place, c);
        int bound = upper_bound_of(place);
        if (bound != CS_NONE && is_on_harmful_side(e, owner.settings, bound)) {
            reset(e, &owner, bound, c);
        }
        c->is_flaw = c->is_flaw || is_flaw;
        if (count++ == 0) {
            c->words.name = owner.name;
            c->words.now = with_unit(e, place, owner.settings[place].value);
        }
    }
    if (count > 1) {
        c->words.value = cs_arena_printf(e->arena, "%d", count - 1);
        c->words.name = cs_advice_text(e->arena, CS_T_ADVICE_AND_MORE, &c->words);
    }
    c->words.other = c->detail = prop->name;
    c->words.value = count == 0 ? nullptr : with_unit(e, place, default_of(e, place));
    return count > 0;
}
