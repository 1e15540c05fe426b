/* cli/advice/ideas.c: which changes are worth a simulation. Each function below advice.def's
 * kinds finds the reason for one. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/advice/advising.h"
#include "cli/cli.h"
#include "cli/paths.h"
#include "reports/campaigns/numbers.h"

/* ---- Reasons in the trace of a run ---- */

static bool is_what(const struct cs_record *record, enum cs_kind kind, const char *what)
{
    return record->kind == kind && record->what != NULL && strcmp(record->what, what) == 0;
}

static bool is_refused(const struct cs_record *record, const char *limit)
{
    return is_what(record, CS_KIND_COUNT, limit) && record->to != NULL &&
           strcmp(record->to, "refused") == 0;
}

static const char *decimal(const struct cs_ideas *ideas, int64_t value)
{
    return cs_arena_printf(ideas->arena, "%" PRId64, value);
}

static int64_t number_of(const struct cs_ideas *ideas, const char *subject, const char *property,
                         cs_time at)
{
    const struct cs_record *set = cs_story_set(ideas->story, subject, property, at);
    return set == NULL || !set->has_value ? -1 : set->value;
}

/* Finds the role of a resource; false for what is none. */
static bool has_role(const struct cs_ideas *ideas, const char *subject, struct cs_reason *reason)
{
    const char *role = cs_story_is(subject, "resource") ? cs_story_container(ideas->story, subject)
                                                        : NULL;
    if (role == NULL || !cs_story_is(role, "group")) {
        return false;
    }
    reason->role = cs_story_name(role);
    reason->resource = cs_story_name(subject);
    return true;
}

static bool failed_over_for_resource(const struct cs_ideas *ideas, const struct cs_record *record,
                                     struct cs_reason *reason)
{
    reason->now = "2";
    reason->value = "1";
    return is_refused(record, "RestartThreshold") && has_role(ideas, record->subject, reason) &&
           number_of(ideas, record->subject, "RestartAction", record->t_us) == 2;
}

static bool stayed_for_resource(const struct cs_ideas *ideas, const struct cs_record *record,
                                struct cs_reason *reason)
{
    reason->now = "1";
    reason->value = "2";
    return is_refused(record, "RestartThreshold") && has_role(ideas, record->subject, reason) &&
           number_of(ideas, record->subject, "RestartAction", record->t_us) == 1;
}

static bool left_without_restart(const struct cs_ideas *ideas, const struct cs_record *record,
                                 struct cs_reason *reason)
{
    reason->now = "0";
    reason->value = "1";
    return record->kind == CS_KIND_STATE && strcmp(record->to, "Failed") == 0 &&
           has_role(ideas, record->subject, reason) &&
           number_of(ideas, record->subject, "RestartAction", record->t_us) == 0;
}

static bool failed_back(const struct cs_ideas *ideas, const struct cs_record *record,
                        struct cs_reason *reason)
{
    (void)ideas;
    reason->role = cs_story_name(record->subject);
    reason->now = "1";
    reason->value = "0";
    return is_what(record, CS_KIND_OWNER, "Failback");
}

static bool is_quorum_lost(const struct cs_record *record)
{
    return record->kind == CS_KIND_QUORUM && strcmp(record->to, "lost") == 0;
}

static bool has_other_witness(const struct cs_ideas *ideas, int place, struct cs_reason *reason);

/* A share on the first network that clients use. */
static bool lost_quorum(const struct cs_ideas *ideas, const struct cs_record *record,
                        struct cs_reason *reason)
{
    for (int i = 0; is_quorum_lost(record) && i < ideas->scenario->design->n_networks; i++) {
        if (has_other_witness(ideas, i, reason)) {
            return true;
        }
    }
    return false;
}

static bool lost_quorum_with_share(const struct cs_ideas *ideas, const struct cs_record *record,
                                   struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    if (!is_quorum_lost(record) || design->witness_host < 1 ||
        design->witness_host > design->n_nodes) {
        return false;
    }
    reason->name = design->nodes[design->witness_host - 1].name;
    return true;
}

/* Whether somebody did this to the subject from the record on; NULL: to anything. */
static bool is_done_after(const struct cs_ideas *ideas, const struct cs_record *record,
                          const char *what, const char *object)
{
    const struct cs_trace *trace = ideas->story->trace;
    for (size_t i = (size_t)(record - trace->records) + 1; i < trace->count; i++) {
        const struct cs_record *later = &trace->records[i];
        if (later->kind == CS_KIND_ACTION && strncmp(later->what, what, strlen(what)) == 0 &&
            (object == NULL || cs_same_text(later->object, object))) {
            return true;
        }
    }
    return false;
}

/* Whether it is the cluster's own role, "Cluster Group", which no user misses, or part of it. */
static bool is_own_role(const struct cs_ideas *ideas, const char *subject)
{
    const struct cs_told *told = cs_story_entity(ideas->story, subject);
    const struct cs_told *role = told == NULL || told->container == NULL
                                     ? NULL
                                     : cs_story_entity(ideas->story, told->container);
    return told != NULL && (told->is_core_group || (role != NULL && role->is_core_group));
}

/* The last role before the record that the cluster left Failed; NULL: none, or somebody started a
 * role or resource since anyway. */
static const char *given_up_before(const struct cs_ideas *ideas, const struct cs_record *record)
{
    const struct cs_trace *trace = ideas->story->trace;
    if (is_done_after(ideas, record, "Start-ClusterGroup", NULL)) {
        return NULL;
    }
    for (size_t i = (size_t)(record - trace->records); i > 0; i--) {
        const struct cs_record *earlier = &trace->records[i - 1];
        if (is_own_role(ideas, earlier->subject)) {
            continue;
        }
        if (is_refused(earlier, "FailoverThreshold")) {
            return cs_story_name(earlier->subject);
        }
        struct cs_reason reason = {0};
        if (cs_story_is_retry(earlier) && has_role(ideas, earlier->subject, &reason)) {
            return reason.role;
        }
    }
    return NULL;
}

static bool repaired_after_giving_up(const struct cs_ideas *ideas, const struct cs_record *record,
                                     struct cs_reason *reason)
{
    const struct cs_record *action = record->kind == CS_KIND_REPAIR
                                         ? cs_story_cause(ideas->story, record)
                                         : NULL;
    if (action == NULL || action->kind != CS_KIND_ACTION) {
        return false;
    }
    reason->name = cs_story_name(action->subject);
    reason->role = given_up_before(ideas, record);
    return reason->role != NULL;
}

static bool is_repair_ahead(const struct cs_ideas *ideas, const struct cs_record *record)
{
    const struct cs_trace *trace = ideas->story->trace;
    for (size_t i = (size_t)(record - trace->records); i < trace->count; i++) {
        if (trace->records[i].kind == CS_KIND_REPAIR) {
            return true;
        }
    }
    return false;
}

/* What stays Failed although nothing is broken any more needs somebody, not a repair. The cluster
 * logs event 1254 whenever it refuses a failover. */
static bool given_up(const struct cs_ideas *ideas, const struct cs_record *record,
                     struct cs_reason *reason)
{
    enum { RESPONSE = 5 }; /* minutes, as ADVICE_START_FAILED_BUT says */
    if (!is_refused(record, "FailoverThreshold") || is_own_role(ideas, record->subject) ||
        is_done_after(ideas, record, "Start-ClusterGroup", record->subject) ||
        is_repair_ahead(ideas, record)) {
        return false;
    }
    const struct cs_record *action = cs_action_behind(ideas->story, record);
    if (action == NULL) {
        return false;
    }
    reason->role = cs_story_name(record->subject);
    reason->name = cs_story_name(action->subject);
    reason->value = cs_arena_printf(ideas->arena, "%" PRId64 "m",
                                    RESPONSE + (record->t_us - action->t_us) / CS_MINUTE);
    return true;
}

static bool left_paused(const struct cs_ideas *ideas, const struct cs_record *record,
                        struct cs_reason *reason)
{
    if (!is_what(record, CS_KIND_ACTION, "Suspend-ClusterNode") || record->object == NULL) {
        return false;
    }
    reason->name = cs_story_name(record->subject);
    reason->other = cs_story_name(record->object);
    return !is_done_after(ideas, record, "Resume-ClusterNode", record->object);
}

/* ---- The order of planned work ---- */

static bool is_work(const struct cs_action_spec *action)
{
    return !action->of_hazard && action->node != CS_NONE &&
           cs_verbs[action->verb].class == CS_VERB_OPERATOR;
}

/* The scenario's first action of this kind on another node than that of `first`; NULL. */
static const struct cs_action_spec *same_elsewhere(const struct cs_scenario *scenario,
                                                   const struct cs_action_spec *first)
{
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (is_work(action) && action->verb == first->verb && action->node != first->node) {
            return action > first ? action : NULL;
        }
    }
    return NULL;
}

/* Exchanges the two nodes in all that operators do to them. */
static const char *exchanged(const struct cs_ideas *ideas, int one, int other)
{
    const struct cs_scenario *scenario = ideas->scenario;
    struct cs_text sets = {0};
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (is_work(action) && (action->node == one || action->node == other)) {
            cs_text_printf(&sets, "%sactions[%d].node=%s", sets.length == 0 ? "" : "\n", i,
                           scenario->design->nodes[action->node == one ? other : one].name);
        }
    }
    return cs_text_keep(ideas->arena, &sets);
}

/* Whether it makes the roles leave the node. */
static bool vacates_node(const struct cs_action_spec *action)
{
    return is_work(action) &&
           (action->verb == CS_V_RESTART_COMPUTER || action->verb == CS_V_STOP_COMPUTER ||
            action->verb == CS_V_INSTALL_UPDATES || action->verb == CS_V_STOP_CLUSTER_NODE ||
            (action->verb == CS_V_SUSPEND_CLUSTER_NODE && (action->flags & CS_A_DRAIN) != 0));
}

/* Another order would merely keep the roles away from a node that is scripted to fail. */
static bool has_fault_on_node(const struct cs_scenario *scenario)
{
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (!action->of_hazard && action->node != CS_NONE &&
            cs_verbs[action->verb].class == CS_VERB_FAULT) {
            return true;
        }
    }
    return false;
}

/* The roles leave a node for one that is worked on later, and so have to move again. */
static bool worked_on_owner_first(const struct cs_ideas *ideas, const struct cs_record *record,
                                  struct cs_reason *reason)
{
    const struct cs_scenario *scenario = ideas->scenario;
    for (int i = 0; record->kind == CS_KIND_ACTION && i < scenario->n_actions; i++) {
        const struct cs_action_spec *first = &scenario->actions[i];
        if (!vacates_node(first) || strcmp(first->id, cs_story_name(record->subject)) != 0 ||
            has_fault_on_node(scenario)) {
            continue;
        }
        const struct cs_action_spec *next = same_elsewhere(scenario, first);
        if (next != NULL) {
            reason->name = scenario->design->nodes[first->node].name;
            reason->other = scenario->design->nodes[next->node].name;
            reason->value = exchanged(ideas, first->node, next->node);
        }
        return next != NULL;
    }
    return false;
}

/* ---- What a design lacks ---- */

/* A name that nothing in the list has: "iSCSI 2", "iSCSI 3" … */
static const char *free_name(const struct cs_ideas *ideas, const char *format, int next,
                             bool is_computer)
{
    const struct cs_design *design = ideas->scenario->design;
    int count = is_computer ? design->n_computers : design->n_networks;
    for (;; next++) {
        struct cs_text text = {0};
        cs_text_printf(&text, "%s%d", format, next);
        const char *name = cs_text_keep(ideas->arena, &text);
        int i = 0;
        while (i < count && !cs_same_name(name, is_computer ? design->computers[i].name
                                                            : design->networks[i].name)) {
            i++;
        }
        if (i == count) {
            return name;
        }
    }
}

/* `place`: of a component. */
static bool has_no_standby(const struct cs_ideas *ideas, int place, struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    if (place >= design->n_components || design->components[place].type != CS_C_RECORDING_SERVER) {
        return false;
    }
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *other = &design->components[i];
        if (other->type == CS_C_FAILOVER_RECORDING_SERVER &&
            (other->stands_in_for == place || other->stands_in_for == CS_NONE)) {
            return false;
        }
    }
    reason->name = design->components[place].name;
    reason->other = free_name(ideas, "FOREC", 1, true);
    reason->value = design->components[place].manager.text;
    return reason->value != NULL;
}

/* `place`: of the network. */
static bool has_one_storage_network(const struct cs_ideas *ideas, int place,
                                    struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    if (design->n_disks == 0 || place >= design->n_networks || place >= 32 ||
        design->disks[0].networks != UINT32_C(1) << place) {
        return false;
    }
    reason->name = design->networks[place].name;
    reason->other = free_name(ideas, "Storage path ", 2, false);
    return true;
}

static bool fails_controller(const struct cs_scenario *scenario)
{
    for (int i = 0; i < scenario->n_actions; i++) {
        if (scenario->actions[i].verb == CS_V_FAIL_CONTROLLER) {
            return true;
        }
    }
    return false;
}

/* `place`: of the only controller; 0 where none is described. In a run in which none fails, a
 * second one could only change the timing by accident. */
static bool has_one_controller(const struct cs_ideas *ideas, int place, struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    if (design->n_disks == 0 || design->n_controllers > 1 || place > 0 ||
        (ideas->story != NULL && !fails_controller(ideas->scenario))) {
        return false;
    }
    const char *first = design->n_controllers == 1 ? design->controllers[0].name : NULL;
    const char *change = first == NULL              ? "Storage.Controllers=[\"A\",\"B\"]"
                         : cs_same_name(first, "B") ? "Storage.Controllers[+]=A"
                                                    : "Storage.Controllers[+]=B";
    reason->value = design->multipath != CS_MULTIPATH_NONE
                        ? change
                        : cs_arena_printf(ideas->arena, "%s\nStorage.MPIO=true", change);
    return true;
}

/* `place`: of the network. */
static bool has_one_heartbeat_network(const struct cs_ideas *ideas, int place,
                                      struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    if (place >= design->n_networks || design->n_nodes < 2) {
        return false;
    }
    for (int i = 0; i < design->n_networks; i++) {
        if ((design->networks[i].props[CS_P_ROLE].value != 0) != (i == place)) {
            return false;
        }
    }
    reason->name = design->networks[place].name;
    reason->other = free_name(ideas, "Heartbeat ", 2, false);
    return true;
}

/* `place`: of the network. Storage, nodes and a witness on disk can fail together; a share that
 * clients reach does not depend on them. */
static bool has_other_witness(const struct cs_ideas *ideas, int place, struct cs_reason *reason)
{
    enum { CLIENTS = 3 };
    const struct cs_design *design = ideas->scenario->design;
    if (place >= design->n_networks || design->n_nodes < 2 ||
        design->quorum_type == CS_QUORUM_FILE_SHARE || design->quorum_type == CS_QUORUM_CLOUD ||
        design->networks[place].props[CS_P_ROLE].value != CLIENTS) {
        return false;
    }
    reason->name = design->networks[place].name;
    reason->value = ideas->story == NULL ? ""
                                         : cs_share_fails_instead(ideas->arena, ideas->scenario);
    return reason->value != NULL;
}

/* ---- What a campaign's downtime comes from ---- */

/* Half of a time that has a longest, or a mean; NULL for lists of times. */
static const char *half_of(const struct cs_ideas *ideas, const struct cs_dist *dist)
{
    struct cs_dist half = *dist;
    half.a /= 2;
    half.b /= 2;
    half.c /= 2;
    struct cs_text text = {0};
    cs_text_dist(&text, &half);
    return half.count > 0 ? NULL : cs_text_keep(ideas->arena, &text);
}

static bool takes_repair(const struct cs_ideas *ideas, const struct cs_sizing_influence *influence,
                         struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    const struct cs_hazard *hazard = &design->hazards[influence->hazard];
    if (hazard->n_repairs == 0) {
        return false;
    }
    cs_time mean = cs_dist_mean(&hazard->repair.dist);
    reason->name = hazard->name;
    reason->other = influence->title;
    reason->now = cs_say_span(ideas->arena, (double)mean);
    reason->value = half_of(ideas, &hazard->repair.dist);
    return reason->value != NULL;
}

/* ---- The kinds of advice.def ---- */

static const struct kind {
    enum cs_fixed_text title, drawback;
    bool (*in_record)(const struct cs_ideas *ideas, const struct cs_record *record,
                      struct cs_reason *reason);
    bool (*in_design)(const struct cs_ideas *ideas, int place, struct cs_reason *reason);
    bool (*in_years)(const struct cs_ideas *ideas, const struct cs_sizing_influence *influence,
                     struct cs_reason *reason);
    const char *change;
    enum cs_check_id check; /* of a finding … */
    const char *property;   /* … and the setting that removes it; NULL: it is none */
    int64_t value;
} kinds[] = {
#define KIND(name, ...)               {CS_T_ADVICE_##name, CS_T_ADVICE_##name##_BUT, __VA_ARGS__},
#define RECORD(name, applies, change) KIND(name, applies, NULL, NULL, change, CS_CHECKS, NULL, 0)
#define DESIGN(name, applies, change) KIND(name, NULL, applies, NULL, change, CS_CHECKS, NULL, 0)
#define YEARS(name, applies, change)  KIND(name, NULL, NULL, applies, change, CS_CHECKS, NULL, 0)
#define FINDING(name, check, property, value)                                                      \
    KIND(name, NULL, NULL, NULL, NULL, CS_K_##check, property, value)
#include "cli/advice/advice.def"
#undef FINDING
#undef YEARS
#undef DESIGN
#undef RECORD
#undef KIND
};

struct hole {
    const char *name, *text;
};

/* Adds what the hole of a change stands for: in a JSON text, as one. */
static void fill_hole(struct cs_text *out, const char *text)
{
    bool in_json = out->length > 0 && out->bytes[out->length - 1] == '"';
    struct cs_text json = {0};
    if (in_json) {
        cs_text_json(&json, text);
        cs_text_add(out, json.bytes + 1, json.length - 2); /* without its quotes */
    } else {
        cs_text_puts(out, text);
    }
    cs_text_free(&json);
}

static const char *filled_change(const struct cs_ideas *ideas, const char *change,
                                 const struct cs_reason *reason)
{
    const struct hole holes[] = {{"<role>", reason->role},   {"<resource>", reason->resource},
                                 {"<name>", reason->name},   {"<other>", reason->other},
                                 {"<value>", reason->value}, {"", ""}};
    struct cs_text out = {0};
    while (*change != '\0') {
        size_t i = 0;
        while (strncmp(change, holes[i].name, strlen(holes[i].name)) != 0) {
            i++;
        }
        if (i + 1 == CS_LEN(holes)) {
            cs_text_add(&out, change++, 1);
        } else {
            CS_ASSERT(holes[i].text != NULL);
            fill_hole(&out, holes[i].text);
            change += strlen(holes[i].name);
        }
    }
    return cs_text_keep(ideas->arena, &out);
}

static bool is_known(const struct cs_ideas *ideas, const struct cs_idea *idea)
{
    for (size_t i = 0; i < ideas->count; i++) {
        const struct cs_idea *other = &ideas->list[i];
        bool same = other->n_sets == idea->n_sets;
        for (size_t j = 0; same && j < idea->n_sets; j++) {
            same = strcmp(other->sets[j], idea->sets[j]) == 0;
        }
        if (same) {
            return true;
        }
    }
    return false;
}

/* Takes the change down, unless it is known. */
static void add(struct cs_ideas *ideas, const struct kind *kind, const struct cs_reason *reason,
                const char *change)
{
    enum { MOST = 64 }; /* changes at once */
    struct cs_idea idea = {.title = kind->title, .drawback = kind->drawback, .reason = *reason};
    const char **sets = CS_NEW_ARRAY(ideas->arena, const char *, MOST);
    for (const char *at = change; at != NULL && idea.n_sets < MOST;) {
        const char *end = strchr(at, '\n');
        sets[idea.n_sets++] = cs_arena_text(ideas->arena, at,
                                            end == NULL ? strlen(at) : (size_t)(end - at));
        at = end == NULL ? NULL : end + 1;
    }
    idea.sets = sets;
    if (!is_known(ideas, &idea)) {
        ideas->list[ideas->count++] = idea;
    }
}

/* ---- Findings ---- */

/* The number in "Groups[3]" at the beginning of *path, which is moved behind it; -1: there is none.
 */
static int place_in(const char **path, const char *list)
{
    size_t length = strlen(list);
    if (strncmp(*path, list, length) != 0 || (*path)[length] != '[') {
        return CS_NONE;
    }
    char *end = NULL;
    long place = strtol(*path + length + 1, &end, 10);
    *path = *end == ']' ? end + 1 : end;
    *path += **path == '.';
    return (int)place;
}

/* The value of the property in settings of the scope. */
static bool is_set(const struct cs_ideas *ideas, const struct kind *kind, enum cs_scope scope,
                   const struct cs_setting *settings, struct cs_reason *reason)
{
    for (int p = 0; p < CS_PROPS; p++) {
        if (cs_props[p].scope == scope && strcmp(cs_props[p].name, kind->property) == 0) {
            reason->now = decimal(ideas, settings[p].value);
            reason->value = decimal(ideas, kind->value);
            return kind->title == CS_T_ADVICE_HEARTBEATS  ? settings[p].value > kind->value
                   : kind->title == CS_T_ADVICE_TOLERANCE ? settings[p].value < kind->value
                                                          : settings[p].value != kind->value;
        }
    }
    return false;
}

/* Windows refuses a SameSubnetThreshold above CrossSubnetThreshold. */
static const char *cluster_change(const struct cs_ideas *ideas, const struct kind *kind)
{
    const char *change = cs_arena_printf(ideas->arena, "Cluster.%s=%" PRId64, kind->property,
                                         kind->value);
    return kind->title == CS_T_ADVICE_TOLERANCE &&
                   ideas->scenario->design->props[CS_P_CROSS_SUBNET_THRESHOLD].value < kind->value
               ? cs_arena_printf(ideas->arena, "%s\nCluster.CrossSubnetThreshold=%" PRId64, change,
                                 kind->value)
               : change;
}

/* The change that removes the finding; NULL when it is about something else. */
static const char *remedy(const struct cs_ideas *ideas, const struct kind *kind, const char *place,
                          struct cs_reason *reason)
{
    const struct cs_design *design = ideas->scenario->design;
    const char *path = place + strspn(place, "$.");
    if (strncmp(path, "design.", strlen("design.")) == 0) { /* the scenario contains it */
        path += strlen("design.");
    }
    int group = place_in(&path, "Groups");
    int resource = place_in(&path, "Resources");
    if (*path != '\0' && strcmp(path, kind->property) != 0 && strncmp(path, "Cluster", 7) != 0) {
        return NULL;
    }
    if (group == CS_NONE) {
        return is_set(ideas, kind, CS_SCOPE_CLUSTER, design->props, reason)
                   ? cluster_change(ideas, kind)
                   : NULL;
    }
    if (group >= design->n_groups || resource >= design->groups[group].n_resources) {
        return NULL;
    }
    const struct cs_group *owner = &design->groups[group];
    reason->role = owner->name;
    if (resource == CS_NONE) {
        return is_set(ideas, kind, CS_SCOPE_GROUP, owner->props, reason)
                   ? cs_arena_printf(ideas->arena, "Groups[%s].%s=%s", owner->name, kind->property,
                                     reason->value)
                   : NULL;
    }
    const struct cs_resource *own = &design->resources[owner->resources[resource]];
    reason->resource = own->name;
    return is_set(ideas, kind, CS_SCOPE_RESOURCE, own->props, reason)
               ? cs_arena_printf(ideas->arena, "Groups[%s].Resources[%s].%s=%s", owner->name,
                                 own->name, kind->property, reason->value)
               : NULL;
}

/* ---- All of them ---- */

/* At most two of a kind, so that there is room for the others. */
static bool has_room(const struct cs_ideas *ideas, size_t before)
{
    enum { OF_A_KIND = 2 };
    return ideas->count < ideas->room && ideas->count < before + OF_A_KIND;
}

static void look_in_trace(struct cs_ideas *ideas, const struct kind *kind)
{
    const struct cs_trace *trace = ideas->story->trace;
    size_t before = ideas->count;
    for (size_t i = 0; i < trace->count && has_room(ideas, before); i++) {
        struct cs_reason reason = {0};
        if (kind->in_record(ideas, &trace->records[i], &reason)) {
            add(ideas, kind, &reason, filled_change(ideas, kind->change, &reason));
        }
    }
}

static void look_in_design(struct cs_ideas *ideas, const struct kind *kind)
{
    const struct cs_design *design = ideas->scenario->design;
    int places = design->n_components > design->n_networks ? design->n_components
                                                           : design->n_networks;
    size_t before = ideas->count;
    for (int i = 0; i < places && has_room(ideas, before); i++) {
        struct cs_reason reason = {0};
        if (kind->in_design(ideas, i, &reason)) {
            add(ideas, kind, &reason, filled_change(ideas, kind->change, &reason));
        }
    }
}

static void look_in_years(struct cs_ideas *ideas, const struct kind *kind)
{
    size_t before = ideas->count;
    for (size_t i = 0; i < ideas->sizing->n_influences && has_room(ideas, before); i++) {
        struct cs_reason reason = {0};
        if (kind->in_years(ideas, &ideas->sizing->influences[i], &reason)) {
            add(ideas, kind, &reason, filled_change(ideas, kind->change, &reason));
        }
    }
}

static void look_in_findings(struct cs_ideas *ideas, const struct kind *kind)
{
    size_t before = ideas->count;
    for (size_t i = 0; i < ideas->review->n_findings && has_room(ideas, before); i++) {
        const struct cs_finding *finding = ideas->review->sorted[i];
        struct cs_reason reason = {0};
        const char *change = finding->check == kind->check
                                 ? remedy(ideas, kind, finding->path, &reason)
                                 : NULL;
        if (change != NULL) {
            add(ideas, kind, &reason, change);
        }
    }
}

void cs_ideas_find(struct cs_ideas *ideas)
{
    ideas->list = CS_NEW_ARRAY(ideas->arena, struct cs_idea, ideas->room + 1);
    for (size_t i = 0; i < CS_LEN(kinds); i++) {
        if (kinds[i].in_record != NULL && ideas->story != NULL) {
            look_in_trace(ideas, &kinds[i]);
        } else if (kinds[i].in_design != NULL) {
            look_in_design(ideas, &kinds[i]);
        } else if (kinds[i].in_years != NULL && ideas->sizing != NULL) {
            look_in_years(ideas, &kinds[i]);
        } else if (kinds[i].property != NULL && ideas->review != NULL) {
            look_in_findings(ideas, &kinds[i]);
        }
    }
}

void cs_ideas_find_remedy(struct cs_ideas *ideas, const char *check, const char *path)
{
    ideas->list = CS_NEW(ideas->arena, struct cs_idea);
    for (size_t i = 0; i < CS_LEN(kinds) && ideas->count == 0; i++) {
        struct cs_reason reason = {0};
        bool fits = kinds[i].property != NULL && strcmp(cs_checks[kinds[i].check].id, check) == 0;
        const char *change = fits ? remedy(ideas, &kinds[i], path, &reason) : NULL;
        if (change != NULL) {
            add(ideas, &kinds[i], &reason, change);
        }
    }
}

/* ---- What they are called ---- */

/* A long name is clear without its vendor. */
static const char *brief(const char *name)
{
    static const char vendor[] = "Milestone XProtect ";
    enum { LONG = 16 };
    bool is_long = name != NULL && strlen(name) > LONG &&
                   strncmp(name, vendor, strlen(vendor)) == 0;
    return is_long ? name + strlen(vendor) : name;
}

const char *cs_idea_text(struct cs_arena *arena, const struct cs_language *language,
                         const struct cs_idea *idea, enum cs_fixed_text text)
{
    const struct cs_reason *reason = &idea->reason;
    const struct cs_hole holes[] = {
        {"role", brief(reason->role)}, {"resource", brief(reason->resource)},
        {"name", brief(reason->name)}, {"other", brief(reason->other)},
        {"now", reason->now},          {"value", reason->value}};
    return cs_filled(arena, language, text, holes, CS_LEN(holes));
}

const char *cs_idea_options(struct cs_arena *arena, const struct cs_idea *idea, const char *first,
                            const char *next)
{
    struct cs_text options = {0};
    for (size_t i = 0; i < idea->n_sets; i++) {
        cs_add_option(&options, (i == 0 ? first : next) + strlen("--"), idea->sets[i]);
    }
    const char *all = cs_text_keep(arena, &options);
    return all + (all[0] == ' ');
}
