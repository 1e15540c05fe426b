/* The recommended changes in a plan: how each is confirmed, and which tests show that it works. */
#include <string.h>

#include "language/english/acceptance_tests.h"
#include "models/sql/hosting.h"
#include "study/acceptance/planner.h"
#include "study/search/result.h"

#define NO_TEXT  CS_FIXED_TEXTS
#define OF(kind) (1U << CS_PLANNED_##kind)

static const struct verification {
    const char *id;
    unsigned kinds;
    enum cs_fixed_text check, limit;
} verifications[] = {
#define CHANGE(id, kinds, check, limit) {id, kinds, check, limit},
#include "study/acceptance/changes.def"
};

/* What follows the id of the remedy: "Public" of "switch:Public". NULL: it is another remedy. */
static const char *detail_of(const struct cs_upgrade *upgrade, const char *remedy)
{
    const size_t length = strlen(remedy);
    if (upgrade->is_users || strcspn(upgrade->id, ":") != length ||
        strncmp(upgrade->id, remedy, length) != 0) {
        return nullptr;
    }
    return upgrade->id + length + (upgrade->id[length] == ':' ? 1 : 0);
}

static struct verification verification_of(const struct cs_upgrade *upgrade)
{
    for (size_t i = 0; i < CS_LEN(verifications); i++) {
        if (detail_of(upgrade, verifications[i].id) != nullptr) {
            return verifications[i];
        }
    }
    return (struct verification){"", 0, NO_TEXT, CS_T_PLAN_CHANGE_NO_TEST};
}

bool cs_is_new_machine(const struct cs_planner *planner, const char *name)
{
    const struct cs_design *before = planner->recommended.before;
    bool is = before != nullptr;
    for (int i = 0; is && i < before->n_nodes; i++) {
        is = !cs_same_text(before->nodes[i].name, name);
    }
    for (int i = 0; is && i < before->n_computers; i++) {
        is = !cs_same_text(before->computers[i].name, name);
    }
    return is;
}

bool cs_is_recommended(const struct cs_planner *planner, const char *remedy)
{
    bool is = false;
    for (size_t i = 0; i < planner->recommended.count; i++) {
        is = is || detail_of(planner->recommended.upgrades[i], remedy) != nullptr;
    }
    return is;
}

bool cs_has_new_switch(const struct cs_planner *planner, const char *network)
{
    bool has = false;
    for (size_t i = 0; i < planner->recommended.count; i++) {
        has = has || cs_same_text(detail_of(planner->recommended.upgrades[i], "switch"), network);
    }
    return has;
}

/* ---- Settings ---- */

/* Those that Get-Cluster, Get-ClusterGroup and Get-ClusterResource show under the same name. */
static const enum cs_prop_id of_cluster[] = {CS_P_SAME_SUBNET_DELAY,    CS_P_SAME_SUBNET_THRESHOLD,
                                             CS_P_CROSS_SUBNET_DELAY,   CS_P_CROSS_SUBNET_THRESHOLD,
                                             CS_P_QUARANTINE_THRESHOLD, CS_P_QUARANTINE_DURATION,
                                             CS_P_DYNAMIC_QUORUM};
static const enum cs_prop_id of_groups[] = {CS_P_FAILOVER_THRESHOLD,  CS_P_FAILOVER_PERIOD,
                                            CS_P_AUTO_FAILBACK_TYPE,  CS_P_FAILBACK_WINDOW_START,
                                            CS_P_FAILBACK_WINDOW_END, CS_P_PRIORITY};
static const enum cs_prop_id of_resources[] = {
    CS_P_LOOKS_ALIVE,       CS_P_IS_ALIVE,       CS_P_PENDING_TIMEOUT, CS_P_RESTART_ACTION,
    CS_P_RESTART_THRESHOLD, CS_P_RESTART_PERIOD, CS_P_RETRY_PERIOD,    CS_P_SEPARATE_MONITOR};

/* The cluster, its roles or its resources. */
struct owners {
    const char *cmdlet;
    const enum cs_prop_id *props;
    size_t n_props, count;
    const char **names, **paths; /* the latter as changes have them, with the last dot */
    const struct cs_setting **settings;
};

static struct owners new_owners(const struct cs_planner *planner, const char *cmdlet,
                                const enum cs_prop_id *props, size_t n_props, int room)
{
    struct cs_arena *arena = planner->arena;
    return (struct owners){
        .cmdlet = cmdlet,
        .props = props,
        .n_props = n_props,
        .names = CS_NEW_ARRAY(arena, const char *, (size_t)room + 1),
        .paths = CS_NEW_ARRAY(arena, const char *, (size_t)room + 1),
        .settings = CS_NEW_ARRAY(arena, const struct cs_setting *, (size_t)room + 1)};
}

static void add_owner(struct owners *to, const char *name, const char *path,
                      const struct cs_setting *settings)
{
    to->names[to->count] = name;
    to->paths[to->count] = path;
    to->settings[to->count++] = settings;
}

static bool sets(const struct cs_upgrade *upgrade, const char *path, const char *property)
{
    bool does = false;
    for (size_t i = 0; i < upgrade->n_changes && !does; i++) {
        const char *change = upgrade->changes[i];
        does = cs_caseless_begins(change, path) &&
               cs_caseless_begins(change + strlen(path), property) &&
               change[strlen(path) + strlen(property)] == '=';
    }
    return does;
}

/* Adds a sentence for each value that the upgrade gives the property. False: there is none. */
static bool say_values(const struct cs_planner *planner, const struct cs_upgrade *upgrade,
                       const struct owners *owners, enum cs_prop_id prop, struct cs_text *out)
{
    bool *is_said = CS_NEW_ARRAY(planner->arena, bool, owners->count + 1);
    const char **names = CS_NEW_ARRAY(planner->arena, const char *, owners->count + 1);
    const size_t length = out->length;
    for (size_t i = 0; i < owners->count; i++) {
        const int64_t value = owners->settings[i][prop].value;
        size_t count = 0;
        for (size_t k = i; k < owners->count; k++) {
            if (!is_said[k] && owners->settings[k][prop].value == value &&
                sets(upgrade, owners->paths[k], cs_props[prop].name)) {
                is_said[k] = true;
                names[count++] = owners->names[k];
            }
        }
        if (count > 0) {
            cs_text_puts(out, out->length > 0 ? " " : "");
            CS_FILL(out, planner->language, CS_T_PLAN_CHANGE_VALUE,
                    {"property", cs_props[prop].name}, {"value", cs_plan_number(planner, value)},
                    {"names", cs_plan_names(planner, names, count)});
        }
    }
    return out->length > length;
}

/* All is NULL if the upgrade sets nothing that these cmdlets show. */
static struct cs_test_instruction check_settings(const struct cs_planner *planner,
                                                 const struct cs_upgrade *upgrade)
{
    const struct cs_design *design = planner->design;
    struct cs_arena *arena = planner->arena;
    struct owners all[] = {
        new_owners(planner, "Get-Cluster", of_cluster, CS_LEN(of_cluster), 1),
        new_owners(planner, "Get-ClusterGroup", of_groups, CS_LEN(of_groups), design->n_groups),
        new_owners(planner, "Get-ClusterResource", of_resources, CS_LEN(of_resources),
                   design->n_resources)};
    add_owner(&all[0], CS_PLAN_TEXT(planner, CS_T_PLAN_CHANGE_CLUSTER), "Cluster.", design->props);
    for (int i = 0; i < design->n_groups; i++) {
        const struct cs_group *it = &design->groups[i];
        add_owner(&all[1], cs_plan_role(planner, i),
                  cs_arena_printf(arena, "Groups[%s].", it->name), it->props);
    }
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        add_owner(&all[2], it->name,
                  cs_arena_printf(arena, "%sResources[%s].", all[1].paths[it->group], it->name),
                  it->props);
    }
    struct cs_text text = {0};
    struct cs_text command = {0};
    for (size_t i = 0; i < CS_LEN(all) && design->n_resources > 0; i++) {
        struct cs_text columns = {0};
        for (size_t k = 0; k < all[i].n_props; k++) {
            if (say_values(planner, upgrade, &all[i], all[i].props[k], &text)) {
                cs_plan_list(&columns, cs_props[all[i].props[k]].name);
            }
        }
        if (columns.length > 0) {
            cs_text_printf(&command, "%s%s | Format-Table Name, %s", command.length > 0 ? "; " : "",
                           all[i].cmdlet, cs_text_keep(arena, &columns));
        }
    }
    return text.length == 0 ? (struct cs_test_instruction){nullptr, nullptr}
                            : (struct cs_test_instruction){cs_text_keep(arena, &text),
                                                           cs_text_keep(arena, &command)};
}

static struct cs_test_instruction check_of(const struct cs_planner *planner,
                                           const struct cs_upgrade *upgrade)
{
    const enum cs_fixed_text text = verification_of(upgrade).check;
    struct cs_test_instruction it = {nullptr, nullptr};
    if (text == NO_TEXT) {
        it = check_settings(planner, upgrade);
    }
    if (it.text == nullptr) {
        it.text = CS_PLAN_TEXT(planner, text == NO_TEXT ? CS_T_PLAN_CHANGE_ASK : text);
    }
    return it;
}

bool cs_changes_need_shell(const struct cs_planner *planner)
{
    bool need = false;
    for (size_t i = 0; i < planner->recommended.count && !need; i++) {
        need = check_of(planner, planner->recommended.upgrades[i]).command != nullptr;
    }
    return need;
}

/* ---- Tests ---- */

/* Whether a standby takes over in the test: a new one, if there is any. */
static bool shows_standby(const struct cs_planner *planner, const struct cs_planned_test *test)
{
    bool has_new = false;
    bool shows_new = false;
    bool shows_any = false;
    for (int i = 0; i < planner->n_watches; i++) {
        if (planner->watches[i].kind == CS_WATCH_STANDBY) {
            const bool is_new = cs_is_new_machine(planner, planner->watches[i].name);
            const bool takes_over = cs_same_text(test->sightings[i].state, "StandingIn");
            has_new = has_new || is_new;
            shows_new = shows_new || (is_new && takes_over);
            shows_any = shows_any || takes_over;
        }
    }
    return has_new ? shows_new : shows_any;
}

/* Whether the test acts on the part that the upgrade adds or protects. */
static bool shows(const struct cs_planner *planner, const struct cs_planned_test *test,
                  const struct cs_upgrade *upgrade)
{
    const struct cs_design *design = planner->design;
    const unsigned kinds = verification_of(upgrade).kinds;
    if ((kinds >> test->kind & 1) == 0) {
        return false;
    }
    if ((kinds & OF(RECORDER)) != 0) {
        return shows_standby(planner, test);
    }
    if (detail_of(upgrade, "sql-cluster") != nullptr) {
        return cs_sql_role(design) != CS_NONE &&
               test->subject == cs_watch_of_group(planner, cs_sql_role(design));
    }
    if (detail_of(upgrade, "node") != nullptr) {
        return cs_is_new_machine(planner, test->node);
    }
    return test->kind != CS_PLANNED_SWITCH ||
           cs_same_text(detail_of(upgrade, "switch"), test->detail);
}

void cs_plan_confirm_changes(const struct cs_planner *planner, struct cs_instructions *to,
                             struct cs_acceptance_plan *plan)
{
    const struct cs_recommendation *recommended = &planner->recommended;
    struct cs_tested_change *changes = CS_NEW_ARRAY(planner->arena, struct cs_tested_change,
                                                    recommended->count + 1);
    bool has_purchase = false;
    for (size_t i = 0; i < recommended->count; i++) {
        const struct cs_upgrade *upgrade = recommended->upgrades[i];
        const struct verification how = verification_of(upgrade);
        size_t *tests = CS_NEW_ARRAY(planner->arena, size_t, planner->n_tests + 1);
        struct cs_tested_change *it = &changes[i];
        *it = (struct cs_tested_change){
            .id = upgrade->id, .title = upgrade->title, .check = to->count, .tests = tests};
        for (size_t k = 0; k < planner->n_tests; k++) {
            if (shows(planner, &planner->tests[k], upgrade)) {
                tests[it->n_tests++] = k + 1;
            }
        }
        const enum cs_fixed_text remark = how.kinds != 0 && it->n_tests == 0
                                              ? CS_T_PLAN_CHANGE_NOT_REACHED
                                              : how.limit;
        it->remark = remark == NO_TEXT ? nullptr : CS_PLAN_TEXT(planner, remark);
        const struct cs_test_instruction check = check_of(planner, upgrade);
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_CHANGE, {"title", upgrade->title},
                                {"check", check.text}),
                    check.command);
        has_purchase = has_purchase || upgrade->price.purchases > 0;
    }
    if (has_purchase) {
        cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHANGE_NAMES), nullptr);
    }
    plan->changes = changes;
    plan->n_changes = recommended->count;
}
