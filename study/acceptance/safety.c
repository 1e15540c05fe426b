/* Decides which tests are known to be safe. That the simulation shows no harm is no reason: it
 * lacks what the design leaves out or simplifies. So each list here names what is allowed, and
 * whatever it doesn't name is left alone. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "models/sql/hosting.h"
#include "study/acceptance/planner.h"

enum { MOST_NAMED = 6 }; /* obstacles */

/* The prefix of the computers that "import" invents. */
#define ASSUMED            "ASSUMED-"

#define FAILING_SERVICE    "Service that does not start"
#define AVAILABILITY_GROUP "SQL Server Availability Group"

/* By the name of the type. The cluster takes a Generic Application offline "by terminating the
 * process" (learn.microsoft.com/previous-versions/windows/desktop/mscs/generic-application), and
 * nobody knows what a script does. */
static const struct {
    const char *type;
    enum cs_tolerance tolerance;
} resource_types[] = {{"IP Address", CS_TOLERATES_ENDING},
                      {"IPv6 Address", CS_TOLERATES_ENDING},
                      {"IPv6 Tunnel Address", CS_TOLERATES_ENDING},
                      {"Disjoint IPv4 Address", CS_TOLERATES_ENDING},
                      {"Disjoint IPv6 Address", CS_TOLERATES_ENDING},
                      {"Network Name", CS_TOLERATES_ENDING},
                      {"Distributed Network Name", CS_TOLERATES_ENDING},
                      {"File Share Witness", CS_TOLERATES_ENDING},
                      {"File Share Quorum Witness", CS_TOLERATES_ENDING},
                      {"Cloud Witness", CS_TOLERATES_ENDING},
                      {"Physical Disk", CS_TOLERATES_MOVING},
                      {"SQL Server", CS_TOLERATES_MOVING},
                      {"SQL Server Agent", CS_TOLERATES_MOVING},
                      {"Distributed Transaction Coordinator", CS_TOLERATES_MOVING},
                      {"File Server", CS_TOLERATES_MOVING},
                      {"Generic Service", CS_TOLERATES_MOVING},
                      {"Generic Application", CS_TOLERATES_STAYING},
                      {"Generic Script", CS_TOLERATES_STAYING}};

/* They keep their data in SQL Server, or have none. */
static const enum cs_component_id components_without_data[] = {
    CS_C_MANAGEMENT_SERVER, CS_C_EVENT_SERVER, CS_C_LOG_SERVER, CS_C_DATA_COLLECTOR, CS_C_IIS};

/* Types in NotSimulated that no test can harm, besides addresses, names and witnesses. */
static const char *const harmless_types[] = {
    CS_PART_STOPPED_ROLE, CS_PART_STOPPED_RESOURCE, CS_PART_PARTLY_STOPPED, "Empty role",
    "Internal role",      "Internal resource",      "Service without data"};

/* Types in NotSimulated that are no part of a role of the design. Any other may be. */
static const char *const separate_types[] = {"Virtual Machine", "Cluster Shared Volume",
                                             "Storage Pool", "Service outside the roles"};

static bool is_among(const char *name, const char *const *names, size_t count)
{
    bool found = false;
    for (size_t i = 0; i < count; i++) {
        found = found || cs_same_name(name, names[i]);
    }
    return found;
}

static enum cs_tolerance tolerance_of_type(const char *type)
{
    for (size_t i = 0; i < CS_LEN(resource_types); i++) {
        if (cs_same_name(type, resource_types[i].type)) {
            return resource_types[i].tolerance;
        }
    }
    return CS_TOLERATES_NOTHING;
}

/* ---- Roles ---- */

const char *cs_service_without_data(const struct cs_design *design, int resource)
{
    const struct cs_resource *it = &design->resources[resource];
    const char *service = nullptr;
    for (int i = 0; i < design->n_components && it->type == CS_TYPE_GENERIC_SERVICE; i++) {
        const struct cs_component *component = &design->components[i];
        for (size_t k = 0; component->resource == resource && k < CS_LEN(components_without_data);
             k++) {
            if (component->type == components_without_data[k]) {
                service = cs_component_types[component->type].service_name;
            }
        }
    }
    if (service == nullptr || it->service == nullptr || cs_same_name(it->service, service)) {
        return service;
    }
    /* The names differ between versions of XProtect. */
    return cs_caseless_begins(it->service, "Milestone") ||
                   cs_caseless_begins(it->service, "VideoOS")
               ? it->service
               : nullptr;
}

static bool is_bare_witness(const struct cs_design *design, int resource)
{
    const int disk = design->resources[resource].disk;
    bool is_bare = resource == design->witness && design->resources[resource].n_dependents == 0;
    for (int i = 0; disk != CS_NONE && i < design->sql.n_databases; i++) {
        is_bare = is_bare && design->sql.databases[i].disk != disk;
    }
    return is_bare;
}

static bool mentions_recorder(const char *text)
{
    bool found = false;
    for (; text != nullptr && *text != '\0' && !found; text++) {
        found = cs_caseless_begins(text, "Recording Server") ||
                cs_caseless_begins(text, "RecordingServer") ||
                cs_caseless_begins(text, "Failover Server");
    }
    return found;
}

/* Footage is lost while it is stopped, and the design may not simulate that. */
static bool is_recorder(const struct cs_design *design, int resource)
{
    const struct cs_resource *it = &design->resources[resource];
    bool is = it->type == CS_TYPE_GENERIC_SERVICE &&
              (mentions_recorder(it->service) || mentions_recorder(it->name));
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        is = is || (component->resource == resource &&
                    (component->type == CS_C_RECORDING_SERVER ||
                     component->type == CS_C_FAILOVER_RECORDING_SERVER));
    }
    return is;
}

static enum cs_tolerance tolerance_of_resource(const struct cs_design *design, int resource)
{
    if (is_recorder(design, resource)) {
        return CS_TOLERATES_NOTHING;
    }
    if (design->imported != nullptr &&
        design->resources[resource].type == CS_TYPE_GENERIC_APPLICATION &&
        design->resources[resource].other_type == nullptr) {
        return CS_TOLERATES_NOTHING; /* "import" also writes this for what it can't simulate */
    }
    return is_bare_witness(design, resource) || cs_service_without_data(design, resource) != nullptr
               ? CS_TOLERATES_ENDING
               : tolerance_of_type(cs_resource_type_name(&design->resources[resource]));
}

/* The name of one whose replicas are unknown, in the design or beside it; NULL. */
static const char *availability_group(const struct cs_planner *planner)
{
    for (int i = 0; i < planner->design->n_resources; i++) {
        const struct cs_resource *it = &planner->design->resources[i];
        if (cs_same_name(cs_resource_type_name(it), AVAILABILITY_GROUP) &&
            cs_availability_group_as(planner->design, i) == CS_NONE) {
            return it->name;
        }
    }
    for (size_t i = 0; i < planner->n_unsimulated; i++) {
        if (cs_same_name(planner->unsimulated[i].type, AVAILABILITY_GROUP)) {
            return planner->unsimulated[i].name;
        }
    }
    return nullptr;
}

/* While the roles are classified. */
struct findings {
    struct cs_planner *planner;
    enum cs_tolerance *tolerances;
    struct cs_text obstacles;
    size_t n_obstacles;
};

static void add_obstacle(struct findings *found, struct cs_unsimulated_part part)
{
    if (found->n_obstacles++ < MOST_NAMED) {
        cs_plan_list(&found->obstacles, cs_part_text(found->planner->arena, part));
    }
}

static void restrict_role(struct findings *found, int group, enum cs_tolerance tolerance,
                          enum cs_fixed_text reason, const char *part)
{
    struct cs_planner *planner = found->planner;
    if (tolerance < found->tolerances[group]) {
        found->tolerances[group] = tolerance;
        planner->unmoved_because[group] = CS_PLAN_SAY(
            planner, reason, {"name", planner->design->groups[group].name}, {"part", part});
    }
}

static void classify_resource(struct findings *found, int resource, const char *replicated)
{
    const struct cs_design *design = found->planner->design;
    const struct cs_resource *it = &design->resources[resource];
    const struct cs_unsimulated_part part = {it->name, cs_resource_type_name(it)};
    const enum cs_tolerance tolerance = tolerance_of_resource(design, resource);
    restrict_role(found, it->group, tolerance,
                  cs_same_name(part.type, AVAILABILITY_GROUP) ? CS_T_PLAN_OUT_AVAILABILITY_GROUP
                                                              : CS_T_PLAN_OUT_TYPE,
                  cs_part_text(found->planner->arena, part));
    if (tolerance == CS_TOLERATES_NOTHING) {
        add_obstacle(found, part);
    }
    /* A replica goes with its instance, and a Generic Service may be one. */
    if (replicated != nullptr && tolerance == CS_TOLERATES_MOVING &&
        (it->type == CS_TYPE_SQL_SERVER || it->type == CS_TYPE_GENERIC_SERVICE)) {
        restrict_role(found, it->group, CS_TOLERATES_STAYING, CS_T_PLAN_OUT_REPLICA, replicated);
    }
}

static void classify_unsimulated(struct findings *found, struct cs_unsimulated_part part)
{
    if (tolerance_of_type(part.type) == CS_TOLERATES_ENDING ||
        is_among(part.type, harmless_types, CS_LEN(harmless_types)) ||
        cs_same_name(part.type, CS_PART_STORAGE_ROUTE) || /* cs_planned_risk looks for it */
        (cs_same_name(part.type, FAILING_SERVICE) &&
         cs_planner_note_failing_service(found->planner, part.name))) {
        return;
    }
    add_obstacle(found, part);
    if (is_among(part.type, separate_types, CS_LEN(separate_types)) ||
        cs_same_name(part.type, AVAILABILITY_GROUP)) {
        return;
    }
    const char *text = cs_part_text(found->planner->arena, part);
    for (int i = 0; i < found->planner->design->n_groups; i++) {
        restrict_role(found, i, CS_TOLERATES_STAYING, CS_T_PLAN_OUT_ANY_ROLE, text);
    }
}

/* After all else. Only SQL Server may move such a role (A5). Its secondaries may be away, unless
 * commits need them (A14). */
static void classify_replicated(struct findings *found, int resource)
{
    const struct cs_resource *it = &found->planner->design->resources[resource];
    const bool needs_all = it->props[CS_P_REQUIRED_SECONDARIES].value > 0;
    found->planner->may_switch[it->group] = found->tolerances[it->group] >= CS_TOLERATES_MOVING;
    if (needs_all) {
        add_obstacle(found, (struct cs_unsimulated_part){it->name, AVAILABILITY_GROUP});
    }
    restrict_role(found, it->group, needs_all ? CS_TOLERATES_NOTHING : CS_TOLERATES_STAYING,
                  CS_T_PLAN_OUT_AVAILABILITY_GROUP, it->name);
}

/* A role whose service doesn't start on its own node runs only until it is stopped. */
static void keep_roles_without_return(struct findings *found)
{
    struct cs_planner *planner = found->planner;
    for (int i = 0; i < planner->design->n_groups; i++) {
        const int home = planner->home[i];
        if (home != CS_NONE && (planner->lacking[i] >> home & 1) != 0 &&
            found->tolerances[i] > CS_TOLERATES_STAYING) {
            found->tolerances[i] = CS_TOLERATES_STAYING;
            planner->unmoved_because[i] = CS_PLAN_SAY(planner, CS_T_PLAN_OUT_NO_RETURN,
                                                      {"name", planner->design->groups[i].name},
                                                      {"node", planner->design->nodes[home].name});
        }
    }
}

void cs_planner_classify(struct cs_planner *planner)
{
    const struct cs_design *design = planner->design;
    const size_t groups = (size_t)design->n_groups;
    struct findings found = {
        .planner = planner,
        .tolerances = CS_NEW_ARRAY(planner->arena, enum cs_tolerance, groups + 1)};
    planner->unmoved_because = CS_NEW_ARRAY(planner->arena, const char *, groups + 1);
    for (size_t i = 0; i < groups; i++) {
        found.tolerances[i] = CS_TOLERATES_ENDING;
    }
    cs_planner_note_installations(planner);
    const char *replicated = availability_group(planner);
    for (int i = 0; i < design->n_resources; i++) {
        if (cs_availability_group_as(design, i) == CS_NONE) {
            classify_resource(&found, i, replicated);
        }
    }
    for (size_t i = 0; i < planner->n_unsimulated; i++) {
        classify_unsimulated(&found, planner->unsimulated[i]);
    }
    keep_roles_without_return(&found);
    planner->may_switch = CS_NEW_ARRAY(planner->arena, bool, groups + 1);
    for (int g = 0; g < design->sql.n_groups; g++) {
        classify_replicated(&found, design->sql.groups[g].resource);
    }
    if (found.n_obstacles > MOST_NAMED) {
        cs_text_puts(&found.obstacles, CS_PLAN_TEXT(planner, CS_T_PLAN_AND_OTHERS));
    }
    planner->tolerances = found.tolerances;
    planner->stopped = cs_planner_part(planner, CS_PART_ONLY_SIMULATED, nullptr);
    planner->obstacles = found.n_obstacles == 0 ? nullptr
                                                : cs_text_keep(planner->arena, &found.obstacles);
}

int *cs_movable_only(const struct cs_planner *planner, const int *places)
{
    int *movable = CS_COPY_ARRAY(planner->arena, places, (size_t)planner->design->n_groups);
    for (int i = 0; i < planner->design->n_groups; i++) {
        movable[i] = planner->tolerances[i] >= CS_TOLERATES_MOVING ? places[i] : CS_NONE;
    }
    return movable;
}

/* ---- Tests ---- */

bool cs_is_assumed(const char *name)
{
    return cs_caseless_begins(name, ASSUMED);
}

static const char *because(const struct cs_planner *planner, const struct cs_planned_test *test,
                           enum cs_fixed_text text, const char *part)
{
    return CS_PLAN_SAY(planner, text, {"name", cs_planned_heading(planner, test).title},
                       {"part", part});
}

/* What the test asks of a role. */
static enum cs_tolerance demand_on(const struct cs_planner *planner,
                                   const struct cs_planned_test *test, int group)
{
    const struct cs_design *design = planner->design;
    const bool is_there = test->place != CS_NONE && test->start[group] == test->place;
    switch (cs_planned_reach(test)) {
    case CS_REACH_MOVE:
        if (test->subject == cs_watch_of_group(planner, group)) {
            return CS_TOLERATES_MOVING;
        }
        break;
    case CS_REACH_RESOURCE:
        if (design->resources[test->subject - cs_watch_of_resource(planner, 0)].group == group) {
            return CS_TOLERATES_ENDING;
        }
        break;
    case CS_REACH_NODE:
        if (is_there) { /* a single node is only restarted, and Windows stops its roles in order */
            return design->n_nodes > 1 ? CS_TOLERATES_ENDING : CS_TOLERATES_MOVING;
        }
        break;
    case CS_REACH_DRAIN:
        if (is_there) {
            return CS_TOLERATES_MOVING;
        }
        break;
    case CS_REACH_SHARED:
        return CS_TOLERATES_MOVING;
    case CS_REACH_REPLICA: /* see `may_switch` */
    case CS_REACH_PAIR:
    case CS_REACH_COMPUTER:
        break;
    }
    return test->start[group] != planner->home[group] ? CS_TOLERATES_MOVING : CS_TOLERATES_NOTHING;
}

/* A database on the restarted computer's file share loses its files while it runs. */
static const char *database_served_by(const struct cs_design *design, const char *computer)
{
    for (int i = 0; i < design->sql.n_databases; i++) {
        const struct cs_database *it = &design->sql.databases[i];
        if (it->share_on != CS_NONE && design->computers[it->share_on].name == computer) {
            return it->name;
        }
    }
    return nullptr;
}

/* The word of "Unknown" for what the test relies on; NULL: the design knows all that. */
static const char *unknown_basis(const struct cs_design *design, enum cs_planned_kind kind)
{
    const bool is_of_storage = kind == CS_PLANNED_PATH || kind == CS_PLANNED_CONTROLLER ||
                               kind == CS_PLANNED_SWITCH;
    if (design->unknown[CS_UNKNOWN_NETWORKS] &&
        (is_of_storage || kind == CS_PLANNED_PUBLIC || kind == CS_PLANNED_HEARTBEAT)) {
        return "Networks";
    }
    return design->unknown[CS_UNKNOWN_STORAGE] && is_of_storage ? "Storage" : nullptr;
}

/* Whether the test leaves it to the cluster where the role starts next. */
static bool displaces(const struct cs_planner *planner, const struct cs_planned_test *test,
                      int group)
{
    const enum cs_planned_reach reach = cs_planned_reach(test);
    if (reach == CS_REACH_RESOURCE) {
        return demand_on(planner, test, group) == CS_TOLERATES_ENDING;
    }
    return (reach == CS_REACH_NODE || reach == CS_REACH_DRAIN) && test->start[group] == test->place;
}

/* Why the role may not come online again after the test; NULL. */
static const char *risk_of_no_start(const struct cs_planner *planner,
                                    const struct cs_planned_test *test, int group)
{
    const struct cs_design *design = planner->design;
    const bool is_displaced = displaces(planner, test, group);
    int lacking = is_displaced ? cs_lacking_node(planner, group) : CS_NONE;
    if (cs_may_fail_back(planner, test, group) &&
        (planner->lacking[group] >> test->place & 1) != 0) {
        lacking = test->place;
    }
    const bool is_stranded = is_displaced && design->n_nodes > 1 &&
                             cs_planned_reach(test) != CS_REACH_RESOURCE &&
                             cs_other_owner(planner, group, test->place) == CS_NONE;
    if (lacking == CS_NONE && !is_stranded) {
        return nullptr;
    }
    enum cs_fixed_text text = lacking == CS_NONE ? CS_T_PLAN_OUT_STRANDED : CS_T_PLAN_OUT_NO_START;
    for (int i = 0; lacking == CS_NONE && i < design->n_nodes; i++) {
        if (i != test->place && cs_can_own(planner, group, i)) {
            text = CS_T_PLAN_OUT_KEPT_APART;
        }
    }
    return CS_PLAN_SAY(planner, text, {"name", cs_planned_heading(planner, test).title},
                       {"part", design->groups[group].name},
                       {"node", lacking == CS_NONE ? "" : design->nodes[lacking].name});
}

/* With regard to the test's `place`, if it has several nodes. */
static const char *risk_of(const struct cs_planner *planner, const struct cs_planned_test *test)
{
    const struct cs_design *design = planner->design;
    const enum cs_planned_reach reach = cs_planned_reach(test);
    if (cs_is_assumed(test->node)) {
        return because(planner, test, CS_T_PLAN_OUT_ASSUMED, test->node);
    }
    if (planner->obstacles != nullptr && reach != CS_REACH_MOVE && reach != CS_REACH_REPLICA &&
        reach != CS_REACH_RESOURCE && test->kind != CS_PLANNED_RECORDER) {
        return because(planner, test, CS_T_PLAN_OUT_OBSTACLES, planner->obstacles);
    }
    if (unknown_basis(design, test->kind) != nullptr) {
        return because(planner, test, CS_T_PLAN_OUT_UNKNOWN, unknown_basis(design, test->kind));
    }
    if ((cs_planned_verb(test) == CS_V_PULL_CABLE || reach == CS_REACH_SHARED) &&
        cs_planner_part(planner, CS_PART_STORAGE_ROUTE, nullptr) != nullptr) {
        return because(planner, test, CS_T_PLAN_OUT_ROUTE,
                       cs_planner_part(planner, CS_PART_STORAGE_ROUTE, nullptr));
    }
    if (design->pair.present && reach == CS_REACH_SHARED) {
        return because(planner, test, CS_T_PLAN_OUT_SPLIT, "");
    }
    if ((test->kind == CS_PLANNED_SERVER || test->kind == CS_PLANNED_PAIR_RESTART) &&
        database_served_by(design, test->node) != nullptr) {
        return because(planner, test, CS_T_PLAN_OUT_KEEPS_DATA,
                       database_served_by(design, test->node));
    }
    if ((test->kind == CS_PLANNED_RESTART || test->kind == CS_PLANNED_STOP || test->nodes != 0) &&
        (planner->not_rejoining >> test->place & 1) != 0) {
        return CS_PLAN_SAY(planner, CS_T_PLAN_OUT_NO_REJOIN,
                           {"name", cs_planned_heading(planner, test).title}, {"node", test->node});
    }
    for (int i = 0; i < design->n_groups; i++) {
        const char *no_start = risk_of_no_start(planner, test, i);
        if (planner->tolerances[i] < demand_on(planner, test, i) &&
            (no_start == nullptr || planner->lacking[i] == 0)) {
            const bool is_primary = planner->may_switch[i] && test->start[i] == test->place;
            return because(planner, test,
                           is_primary ? CS_T_PLAN_OUT_PRIMARY : CS_T_PLAN_OUT_KEEPS_DATA,
                           design->groups[i].name);
        }
        if (no_start != nullptr) {
            return no_start;
        }
        if (reach == CS_REACH_NODE && displaces(planner, test, i) &&
            !cs_starts_by_itself(planner, i)) {
            return because(planner, test, CS_T_PLAN_OUT_PRIORITY, design->groups[i].name);
        }
    }
    return nullptr;
}

const char *cs_planned_risk(const struct cs_planner *planner, const struct cs_planned_test *test)
{
    struct cs_planned_test parts[CS_NODES_MAX];
    const size_t count = cs_planned_by_node(planner, test, parts);
    const char *risk = test->nodes != 0 && planner->obstacles == nullptr
                           ? cs_place_risk(planner, test)
                           : nullptr;
    for (size_t i = 0; i < count && risk == nullptr; i++) {
        risk = risk_of(planner, &parts[i]);
    }
    return risk;
}
