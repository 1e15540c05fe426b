/* Candidates about the settings of the cluster, its roles and their resources. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/remedies.h"
#include "study/advice/finders.h"

static const char *decimal(const struct cs_evidence *e, int64_t value)
{
    return cs_arena_printf(e->arena, "%" PRId64, value);
}

/* Of the resource that the candidate's words name. */
static void set_resource(const struct cs_evidence *e, const char *property, const char *value,
                         struct cs_candidate *c)
{
    cs_candidate_set(e->arena, c, value, "Groups[%s].Resources[%s].%s", c->words.role,
                     c->words.resource, property);
}

/* Whether the resource runs a service that nothing else of XProtect or SQL Server needs. */
static bool is_auxiliary(const struct cs_design *design, int resource)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->resource == resource) {
            return it->type == CS_C_LOG_SERVER || it->type == CS_C_DATA_COLLECTOR;
        }
    }
    return design->resources[resource].type == CS_TYPE_SQL_SERVER_AGENT;
}

/* ---- Reasons in a trace ---- */

/* The property of the record's subject at that time; -1: it has none. */
static int64_t value_at(const struct cs_evidence *e, const struct cs_record *record,
                        const char *property)
{
    const struct cs_record *set = cs_story_set(e->story, record->subject, property, record->t_us);
    return set == nullptr || !set->has_value ? -1 : set->value;
}

/* Proposes `value` for a property of the record's resource, if that is `now`. */
static bool replace(const struct cs_evidence *e, const struct cs_record *record,
                    const char *property, int64_t now, int64_t value, struct cs_candidate *c)
{
    if (!cs_name_resource(e, record->subject, &c->words) || value_at(e, record, property) != now) {
        return false;
    }
    c->words.now = decimal(e, now);
    c->words.value = decimal(e, value);
    set_resource(e, property, c->words.value, c);
    return true;
}

/* With a failover if restarts don't help, the default; but not for an auxiliary service. */
bool cs_propose_restart(const struct cs_evidence *e, const struct cs_record *record,
                        struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (record->kind != CS_KIND_STATE || strcmp(record->to, "Failed") != 0) {
        return false;
    }
    bool stays = false;
    for (int i = 0; i < design->n_resources; i++) {
        stays = stays || (strcmp(design->resources[i].name, cs_story_name(record->subject)) == 0 &&
                          is_auxiliary(design, i));
    }
    return replace(e, record, "RestartAction", 0, stays ? 1 : 2, c);
}

bool cs_propose_failover(const struct cs_evidence *e, const struct cs_record *record,
                         struct cs_candidate *c)
{
    return cs_record_is_refusal(record, "RestartThreshold") &&
           replace(e, record, "RestartAction", 1, 2, c);
}

bool cs_propose_no_failover(const struct cs_evidence *e, const struct cs_record *record,
                            struct cs_candidate *c)
{
    return cs_record_is_refusal(record, "RestartThreshold") &&
           replace(e, record, "RestartAction", 2, 1, c);
}

bool cs_propose_no_failback(const struct cs_evidence *e, const struct cs_record *record,
                            struct cs_candidate *c)
{
    if (!cs_record_is(record, CS_KIND_OWNER, "Failback")) {
        return false;
    }
    c->words.role = cs_story_name(record->subject);
    cs_candidate_set(e->arena, c, "0", "Groups[%s].AutoFailbackType", c->words.role);
    return true;
}

/* The first node beside the storage, or beside that array of a mirror, if another node is
 * elsewhere; CS_NONE. */
static int node_beside_storage(const struct cs_design *design, int array)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    int storage = mirror->present ? mirror->arrays[array].domain : cs_storage_domain(design);
    int place = cs_domain_around(design, storage, CS_DOMAIN_ROOM);
    place = place == CS_NONE ? cs_domain_around(design, storage, CS_DOMAIN_SITE) : place;
    int beside = CS_NONE;
    bool is_spread = false;
    for (int node = design->n_nodes - 1; node >= 0; node--) {
        bool is_there = cs_domain_within(design, cs_machine_domain(design, node), place);
        beside = is_there ? node : beside;
        is_spread = is_spread || !is_there;
    }
    return is_spread ? beside : CS_NONE;
}

/* Whether operators or a witness are beside the second array. If not, a home there would only be
 * the mirror image of the first, and lengthen the search. */
static bool second_array_has_advantage(const struct cs_design *design)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    int place = cs_domain_around(design, mirror->arrays[1].domain, CS_DOMAIN_SITE);
    if (place == CS_NONE || cs_domain_within(design, mirror->arrays[0].domain, place)) {
        place = cs_domain_around(design, mirror->arrays[1].domain, CS_DOMAIN_ROOM);
    }
    bool has = cs_domain_within(design, cs_witness_domain(design), place) ||
               cs_domain_within(design, mirror->witness_domain, place);
    for (int i = 0; i < design->n_components; i++) {
        has = has || (design->components[i].type == CS_C_SMART_CLIENT &&
                      cs_domain_within(design, cs_component_domain(design, i), place));
    }
    return place != CS_NONE && has;
}

/* Makes the node's place the home of the cluster: its array serves, and its site is preferred. */
static void move_home(const struct cs_evidence *e, int node, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    int site = cs_domain_around(design, cs_machine_domain(design, node), CS_DOMAIN_SITE);
    c->title = CS_T_ADVICE_OTHER_HOME;
    c->detail = design->nodes[node].name;
    c->words.other = all->mirror.arrays[1].name;
    cs_swap_arrays(e, c);
    if (site != CS_NONE && all->preferred_site != CS_NONE && all->preferred_site != site) {
        cs_candidate_set(e->arena, c, all->domains[site].name, "Cluster.PreferredSite");
    }
    for (int i = 0; site != CS_NONE && all->site_of_group != nullptr && i < design->n_groups; i++) {
        if (all->site_of_group[i] != CS_NONE && all->site_of_group[i] != site) {
            cs_candidate_set(e->arena, c, all->domains[site].name, "Groups[%s].PreferredSite",
                             design->groups[i].name);
        }
    }
}

/* The owner of the cluster's own role wins the witness after a cut link, so it returns, too. A
 * mirror doesn't switch back, so over the years its other array serves as often: failback then
 * removes no weak point, but only exchanges it for its mirror image. `place`: of the array. A
 * search also tries the second, where the operators or the witnesses may be. */
bool cs_propose_failback(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    enum { FROM = 2, UNTIL = 4 }; /* o'clock, as ADVICE_FAILBACK_ON_BUT says; assumed to be quiet */
    const struct cs_design *design = e->scenario->design;
    bool is_in_vain = e->is_example && design->infrastructure.mirror.present;
    bool is_other = place == 1 && e->is_search && design->infrastructure.mirror.present &&
                    second_array_has_advantage(design) &&
                    node_beside_storage(design, 1) != node_beside_storage(design, 0);
    int home = (place == 0 || is_other) && !is_in_vain && cs_may_happen(e, CS_V_CUT_LINK)
                   ? node_beside_storage(design, place)
                   : CS_NONE;
    if (is_other && home != CS_NONE) {
        move_home(e, home, c);
    }
    for (int i = 0; home != CS_NONE && i < design->n_groups; i++) {
        const struct cs_group *role = &design->groups[i];
        if (!is_other && role->props[CS_P_AUTO_FAILBACK_TYPE].value == 1) {
            continue;
        }
        c->words.name = design->nodes[home].name;
        cs_candidate_set(e->arena, c,
                         cs_arena_printf(e->arena, "[%s]", cs_as_json(e->arena, c->words.name)),
                         "Groups[%s].PreferredOwners", role->name);
        cs_candidate_set(e->arena, c, "1", "Groups[%s].AutoFailbackType", role->name);
        cs_candidate_set(e->arena, c, decimal(e, FROM), "Groups[%s].FailbackWindowStart",
                         role->name);
        cs_candidate_set(e->arena, c, decimal(e, UNTIL), "Groups[%s].FailbackWindowEnd",
                         role->name);
    }
    return c->changes.count > 0;
}

/* A monitor that hangs is ended with all resources in it. */
bool cs_propose_separate_monitor(const struct cs_evidence *e, const struct cs_record *record,
                                 struct cs_candidate *c)
{
    return cs_is_told_action(record, CS_KIND_FAULT, CS_V_HANG_MONITOR) &&
           replace(e, record, "SeparateMonitor", 0, 1, c);
}

/* HostRecordTTL in seconds: Microsoft's (facts 1.6.g), and ours for a design that has that. */
enum { RECOMMENDED = 300, SHORT = 60 };

/* `place`: of a network name with addresses in several subnets, of which DNS has only one. */
static bool lower_ttl(const struct cs_evidence *e, int place, int seconds, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_resource *name = place < design->n_resources ? &design->resources[place]
                                                                 : nullptr;
    if (name == nullptr || name->type != CS_TYPE_NETWORK_NAME || name->n_providers < 2 ||
        design->groups[name->group].is_core || name->props[CS_P_HOST_RECORD_TTL].value <= seconds ||
        name->props[CS_P_REGISTER_ALL_PROVIDERS_IP].value != 0) {
        return false;
    }
    c->words.role = design->groups[name->group].name;
    c->words.resource = name->name;
    c->words.now = cs_arena_printf(e->arena, "%" PRId64, name->props[CS_P_HOST_RECORD_TTL].value);
    c->words.value = cs_arena_printf(e->arena, "%d", seconds);
    set_resource(e, "HostRecordTTL", c->words.value, c);
    return true;
}

bool cs_propose_recommended_ttl(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    return lower_ttl(e, place, RECOMMENDED, c);
}

bool cs_offer_short_ttl(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    return lower_ttl(e, place, SHORT, c);
}

bool cs_propose_short_ttl(const struct cs_evidence *e, const struct cs_record *record,
                          struct cs_candidate *c)
{
    int64_t now = cs_record_is(record, CS_KIND_WAIT, "HostRecordTTL")
                      ? value_at(e, record, "HostRecordTTL")
                      : 0;
    return now > SHORT &&
           replace(e, record, "HostRecordTTL", now, now > RECOMMENDED ? RECOMMENDED : SHORT, c);
}

/* ---- Dependencies and owners ---- */

/* The resource's dependency expression without auxiliary services; NULL: nothing is left. */
static const char *expression_without(const struct cs_evidence *e,
                                      const struct cs_resource *resource)
{
    const char **stack = CS_NEW_ARRAY(e->arena, const char *, (size_t)resource->postfix_length + 1);
    size_t depth = 0;
    for (int i = 0; i < resource->postfix_length; i++) {
        int item = resource->postfix[i];
        if (item >= 0) {
            const char *name = e->scenario->design->resources[item].name;
            stack[depth++] = is_auxiliary(e->scenario->design, item)
                                 ? nullptr
                                 : cs_arena_printf(e->arena, "[%s]", name);
            continue;
        }
        const char *right = stack[--depth];
        const char **left = &stack[depth - 1];
        if (*left != nullptr && right != nullptr) {
            *left = cs_arena_printf(e->arena, "(%s %s %s)", *left,
                                    item == CS_EXPR_AND ? "and" : "or", right);
        } else if (right != nullptr) {
            *left = right;
        }
    }
    return stack[0] != nullptr && stack[0][0] == '[' ? cs_arena_printf(e->arena, "(%s)", stack[0])
                                                     : stack[0];
}

/* `place`: of the resource that depends on an auxiliary one. */
bool cs_propose_independence(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_resources || is_auxiliary(design, place)) {
        return false;
    }
    const struct cs_resource *resource = &design->resources[place];
    for (int i = 0; i < resource->n_providers; i++) {
        if (is_auxiliary(design, resource->providers[i])) {
            const struct cs_advice_words both = {
                .name = c->words.other, .other = design->resources[resource->providers[i]].name};
            c->words.other = both.name == nullptr
                                 ? both.other
                                 : cs_advice_text(e->arena, CS_T_ADVICE_AND, &both);
        }
    }
    if (c->words.other == nullptr) {
        return false;
    }
    const char *rest = expression_without(e, resource);
    c->words.role = design->groups[resource->group].name;
    c->words.resource = resource->name;
    set_resource(e, "DependencyExpression", rest == nullptr ? "null" : rest, c);
    return true;
}

/* Proposes all nodes for the role's resources. Returns the nodes that can own it now. */
static cs_nodes allow_all_owners(const struct cs_evidence *e, const struct cs_group *role,
                                 struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const cs_nodes all = ~(cs_nodes)0 >> (CS_NODES_MAX - design->n_nodes);
    cs_nodes owners = all;
    c->words.role = role->name;
    for (int i = 0; i < role->n_resources; i++) {
        const struct cs_resource *resource = &design->resources[role->resources[i]];
        owners &= resource->possible_owners;
        if ((resource->possible_owners & all) != all) {
            c->words.resource = resource->name;
            set_resource(e, "PossibleOwners", "null", c);
        }
    }
    return owners;
}

/* `place`: of a role with one possible owner. */
bool cs_propose_all_owners(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_groups) {
        return false;
    }
    cs_nodes owners = allow_all_owners(e, &design->groups[place], c);
    return c->changes.count > 0 && (owners & (owners - 1)) == 0;
}

/* A role has run out of possible owners. */
bool cs_propose_more_owners(const struct cs_evidence *e, const struct cs_record *record,
                            struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (!cs_record_is(record, CS_KIND_WAIT, "candidates") &&
        !cs_record_is(record, CS_KIND_NOTE, "not failed over: no other node may own it")) {
        return false;
    }
    for (int i = 0; i < design->n_groups; i++) {
        if (strcmp(design->groups[i].name, cs_story_name(record->subject)) == 0) {
            (void)allow_all_owners(e, &design->groups[i], c);
        }
    }
    return c->changes.count > 0;
}

/* ---- The same changes without a trace ---- */

/* `place`: of a role. */
bool cs_offer_more_owners(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place < design->n_groups && !design->groups[place].is_core) {
        (void)allow_all_owners(e, &design->groups[place], c);
    }
    return c->changes.count > 0;
}

/* `place`: of a role. */
bool cs_offer_no_failback(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place < design->n_groups &&
        design->groups[place].props[CS_P_AUTO_FAILBACK_TYPE].value == 1) {
        c->words.role = design->groups[place].name;
        cs_candidate_set(e->arena, c, "0", "Groups[%s].AutoFailbackType", c->words.role);
    }
    return c->changes.count > 0;
}

/* Whether `place` is that of a role's resource with this RestartAction. If so, names it. */
static bool has_action(const struct cs_evidence *e, int place, int64_t now, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_resource *it = place < design->n_resources ? &design->resources[place]
                                                               : nullptr;
    if (it == nullptr || design->groups[it->group].is_core ||
        it->props[CS_P_RESTART_ACTION].value != now) {
        return false;
    }
    c->words.role = design->groups[it->group].name;
    c->words.resource = it->name;
    return true;
}

static bool is_service(const struct cs_design *design, int resource)
{
    return cs_types[design->resources[resource].type].class == CS_CLASS_SERVICE;
}

/* Whether it is a service beside SQL Server or the Management Server, in the same role. */
static bool is_beside_main(const struct cs_design *design, int resource)
{
    int server = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    const struct cs_group *role = &design->groups[design->resources[resource].group];
    bool has_main = false;
    for (int i = 0; i < role->n_resources; i++) {
        int other = role->resources[i];
        if (design->resources[other].type == CS_TYPE_SQL_SERVER ||
            (server != CS_NONE && design->components[server].resource == other)) {
            if (other == resource) {
                return false;
            }
            has_main = true;
        }
    }
    return has_main && is_service(design, resource);
}

bool cs_offer_restart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (has_action(e, place, 0, c)) {
        set_resource(e, "RestartAction", is_auxiliary(e->scenario->design, place) ? "1" : "2", c);
    }
    return c->changes.count > 0;
}

bool cs_offer_failover(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (has_action(e, place, 1, c) && !is_auxiliary(e->scenario->design, place)) {
        set_resource(e, "RestartAction", "2", c);
    }
    return c->changes.count > 0;
}

bool cs_offer_no_failover(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (has_action(e, place, 2, c) && is_beside_main(e->scenario->design, place)) {
        set_resource(e, "RestartAction", "1", c);
    }
    return c->changes.count > 0;
}

/* One change for all services, because a limit is met only if no hang exceeds it. */
bool cs_offer_separate_monitors(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const char *id = cs_remedies[CS_R_MONITOR].id;
    int sharing = 0;
    for (int i = 0; place == 0 && i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (!is_service(design, i) || it->props[CS_P_SEPARATE_MONITOR].value != 0) {
            continue;
        }
        sharing++;
        if (cs_is_forbidden(design, id) ||
            !cs_is_forbidden(design, cs_arena_printf(e->arena, "%s:%s", id, it->name))) {
            cs_candidate_set(e->arena, c, "1", "Groups[%s].Resources[%s].SeparateMonitor",
                             design->groups[it->group].name, it->name);
        }
    }
    c->title = CS_T_ADVICE_MONITORS;
    return sharing > 1 && c->changes.count > 0;
}

/* ---- Settings that a review objects to ---- */

/* The number in "Groups[3]" at the beginning of *path, which is moved behind it; CS_NONE. */
static int place_in(const char **path, const char *list)
{
    size_t length = strlen(list);
    if (strncmp(*path, list, length) != 0 || (*path)[length] != '[') {
        return CS_NONE;
    }
    char *end = nullptr;
    long place = strtol(*path + length + 1, &end, 10);
    *path = *end == ']' ? end + 1 : end;
    *path += **path == '.';
    return (int)place;
}

/* Whether settings of the scope have the property, and `value` is a step in the direction of the
 * candidate's title. */
static bool differs(const struct cs_evidence *e, enum cs_scope scope,
                    const struct cs_setting *settings, const char *property, int64_t value,
                    struct cs_candidate *c)
{
    for (int p = 0; p < CS_PROPS; p++) {
        if (cs_props[p].scope == scope && strcmp(cs_props[p].name, property) == 0) {
            c->words.now = decimal(e, settings[p].value);
            c->words.value = decimal(e, value);
            const struct cs_setting usual = cs_default_setting((enum cs_prop_id)p,
                                                               e->scenario->design->windows);
            c->is_flaw = c->is_flaw && settings[p].value != usual.value;
            if (c->title == CS_T_ADVICE_HEARTBEATS) {
                return settings[p].value > value;
            }
            return c->title == CS_T_ADVICE_TOLERANCE ? settings[p].value < value
                                                     : settings[p].value != value;
        }
    }
    return false;
}

static bool set_cluster(const struct cs_evidence *e, const char *property, int64_t value,
                        struct cs_candidate *c)
{
    enum { USUAL_DELAY = 1000 }; /* ms between heartbeats, for which `value` is meant */
    const struct cs_setting *settings = e->scenario->design->props;
    int64_t delay = settings[CS_P_SAME_SUBNET_DELAY].value;
    if (c->title == CS_T_ADVICE_HEARTBEATS && delay > USUAL_DELAY) {
        value = value * USUAL_DELAY / delay;
    }
    if (!differs(e, CS_SCOPE_CLUSTER, settings, property, value, c)) {
        return false;
    }
    cs_candidate_set(e->arena, c, c->words.value, "Cluster.%s", property);
    /* Microsoft advises against a SameSubnetThreshold above CrossSubnetThreshold. */
    if (c->title == CS_T_ADVICE_TOLERANCE && settings[CS_P_CROSS_SUBNET_THRESHOLD].value < value) {
        cs_candidate_set(e->arena, c, c->words.value, "Cluster.CrossSubnetThreshold");
    }
    return true;
}

/* In ms: twice the longest start, or the mean one if there is none, in whole minutes. */
static int64_t time_to_start(const struct cs_resource *resource, cs_time *longest)
{
    const struct cs_dist *start = &resource->timings[CS_T_ONLINE_TIME].dist;
    *longest = cs_dist_most(start) != CS_NEVER ? cs_dist_most(start) : cs_dist_mean(start);
    return *longest > CS_HOUR ? 0 : (2 * *longest + CS_MINUTE - 1) / CS_MINUTE * 60000;
}

/* The usual value, or what it takes to remove the finding beside the resource's other settings. 0:
 * this property alone can't. */
static int64_t sufficient(const struct cs_resource *resource, enum cs_remedy_id remedy,
                          int64_t usual)
{
    const struct cs_setting *props = resource->props;
    int64_t least = 0;
    if (remedy == CS_R_PENDING) {
        cs_time longest = 0;
        least = time_to_start(resource, &longest);
        if (least == 0 || longest > props[CS_P_DEADLOCK_TIMEOUT].value * 1000) {
            return 0;
        }
        least = longest > usual * 1000 ? least : 0;
    } else if (remedy == CS_R_RESTART_PERIOD && props[CS_P_LOOKS_ALIVE].value != CS_UNLIMITED) {
        least = (props[CS_P_RESTART_THRESHOLD].value + 1) *
                (props[CS_P_LOOKS_ALIVE].value + props[CS_P_RESTART_DELAY].value);
    } else if (remedy == CS_R_RETRY) {
        least = props[CS_P_RESTART_PERIOD].value;
    }
    return least > usual ? least : usual;
}

bool cs_propose_setting(const struct cs_evidence *e, const char *path, const char *property,
                        int64_t value, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    path += strspn(path, "$.");
    if (strncmp(path, "design.", strlen("design.")) == 0) { /* the scenario contains it */
        path += strlen("design.");
    }
    int group = place_in(&path, "Groups");
    int resource = place_in(&path, "Resources");
    if (*path != '\0' && strcmp(path, property) != 0 &&
        strncmp(path, "Cluster", strlen("Cluster")) != 0) {
        return false;
    }
    if (group == CS_NONE) {
        return set_cluster(e, property, value, c);
    }
    if (group >= design->n_groups || resource >= design->groups[group].n_resources) {
        return false;
    }
    const struct cs_group *role = &design->groups[group];
    c->words.role = role->name;
    if (resource == CS_NONE) {
        if (differs(e, CS_SCOPE_GROUP, role->props, property, value, c)) {
            cs_candidate_set(e->arena, c, c->words.value, "Groups[%s].%s", role->name, property);
        }
    } else {
        const struct cs_resource *own = &design->resources[role->resources[resource]];
        c->words.resource = own->name;
        if (c->remedy == CS_R_MOVE && own->props[CS_P_RESTART_ACTION].value == 0) {
            const struct cs_candidate restart = cs_candidate_of(CS_R_RESTART); /* as in a run */
            c->remedy = restart.remedy;
            c->id = restart.id;
            c->title = restart.title;
            c->drawback = restart.drawback;
        }
        bool is_zero = value == 0;
        value = sufficient(own, c->remedy, value);
        if ((value > 0 || is_zero) &&
            differs(e, CS_SCOPE_RESOURCE, own->props, property, value, c)) {
            set_resource(e, property, c->words.value, c);
        }
    }
    return c->changes.count > 0;
}

/* `place`: of a resource whose start can outlast DeadlockTimeout. The lower of the two timeouts
 * counts, so both are raised. */
bool cs_propose_start_timeouts(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_resources) {
        return false;
    }
    const struct cs_resource *resource = &design->resources[place];
    cs_time longest = 0;
    int64_t timeout = time_to_start(resource, &longest);
    if (timeout == 0 || longest <= resource->props[CS_P_DEADLOCK_TIMEOUT].value * 1000) {
        return false;
    }
    c->words.role = design->groups[resource->group].name;
    c->words.resource = resource->name;
    c->words.value = decimal(e, timeout);
    set_resource(e, "PendingTimeout", c->words.value, c);
    set_resource(e, "DeadlockTimeout", c->words.value, c);
    return true;
}
