/* A test as the table of kinds has it: in words, and as actions. */
#include <inttypes.h>
#include <string.h>

#include "language/english/acceptance_tests.h"
#include "models/actions/hazards.h"
#include "study/acceptance/planner.h"
#include "study/faults/catalogue.h"

#define NO_TEXT CS_FIXED_TEXTS

enum where { AT_NOWHERE, AT_NODE, AT_COMPUTER, AT_TO, AT_BACK };

#define CS_V_NONE     CS_VERBS
#define CS_M_NOTHING  CS_REFERENCES
#define CS_PT_NOTHING CS_PT_NODE

struct step {
    enum cs_verb_id verb; /* CS_VERBS: there is no such step */
    int member;           /* that has the test's `name` */
    enum cs_part_id part;
    enum where where;
    unsigned flags;
};

static const struct kind {
    const char *id;
    enum cs_planned_reach reach;
    const char *part;
    enum cs_fixed_text title, purpose;
    struct step steps[2];
} kinds[] = {
#define STEP(verb, part, where, flags) {CS_V_##verb, CS_M_##part, CS_PT_##part, AT_##where, flags}
#define NO_STEP                        STEP(NONE, NOTHING, NOWHERE, 0)
#define KIND(id, name, finder, reach, part, title, purpose, ...)                                   \
    {name, CS_REACH_##reach, part, title, purpose, {__VA_ARGS__}},
#include "study/acceptance/kinds.def"
};

const char *cs_plan_json_string(struct cs_arena *arena, const char *text)
{
    struct cs_text out = {0};
    cs_text_json(&out, text);
    return cs_text_keep(arena, &out);
}

/* PowerShell also takes U+2018 to U+201B for a single quote. Each is escaped by doubling it. */
const char *cs_powershell_string(struct cs_arena *arena, const char *text)
{
    struct cs_text out = {0};
    cs_text_puts(&out, "'");
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '\'') {
            cs_text_add(&out, at, 1);
        } else if (strncmp(at, "\xe2\x80", 2) == 0 && (unsigned char)at[2] >= 0x98 &&
                   (unsigned char)at[2] <= 0x9b) {
            cs_text_add(&out, at, 3);
        }
        cs_text_add(&out, at, 1);
    }
    cs_text_puts(&out, "'");
    return cs_text_keep(arena, &out);
}

static const char *as_it_is(struct cs_arena *arena, const char *text)
{
    (void)arena;
    return text;
}

static const char *fill(struct cs_arena *arena, const struct cs_planned_test *test,
                        const char *text, const char *(*quote)(struct cs_arena *, const char *))
{
    const struct cs_hole holes[] = {{"name", quote(arena, test->name)},
                                    {"node", quote(arena, test->node)},
                                    {"detail", quote(arena, test->detail)}};
    struct cs_text out = {0};
    cs_fill_text(&out, text, holes, CS_LEN(holes));
    return cs_text_keep(arena, &out);
}

const char *cs_planned_say(const struct cs_planner *planner, const struct cs_planned_test *test,
                           enum cs_fixed_text text)
{
    return text == NO_TEXT ? nullptr
                           : fill(planner->arena, test, planner->language->texts[text], as_it_is);
}

const char *cs_planned_command(const struct cs_planner *planner, const struct cs_planned_test *test,
                               const char *command)
{
    return command == nullptr ? nullptr : fill(planner->arena, test, command, cs_powershell_string);
}

static enum cs_fixed_text purpose_of(const struct cs_planner *planner,
                                     const struct cs_planned_test *test)
{
    if (test->kind != CS_PLANNED_RESTART) {
        return kinds[test->kind].purpose;
    }
    if (planner->design->n_nodes == 1) {
        return CS_T_PLAN_RESTART_ALONE_WHY;
    }
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (test->start[i] == test->place && !planner->design->groups[i].is_core) {
            return CS_T_PLAN_RESTART_WHY;
        }
    }
    return CS_T_PLAN_RESTART_EMPTY_WHY;
}

struct cs_acceptance_test cs_planned_heading(const struct cs_planner *planner,
                                             const struct cs_planned_test *test)
{
    const struct kind *kind = &kinds[test->kind];
    const enum cs_fixed_text purpose = purpose_of(planner, test);
    const bool is_guides = purpose == CS_T_PLAN_RESTART_WHY && planner->design->xprotect.present;
    return (struct cs_acceptance_test){
        .id = kind->id,
        .title = cs_planned_say(planner, test, kind->title),
        .purpose = cs_planned_say(planner, test, purpose),
        .source = cs_planned_say(planner, test, is_guides ? CS_T_PLAN_GUIDE : NO_TEXT),
        .acts_on = {.type = kind->part,
                    .name = test->name[0] != '\0' ? test->name : test->node,
                    .node = test->node[0] != '\0' ? test->node : nullptr}};
}

enum cs_planned_reach cs_planned_reach(const struct cs_planned_test *test)
{
    return kinds[test->kind].reach;
}

enum cs_verb_id cs_planned_verb(const struct cs_planned_test *test)
{
    return kinds[test->kind].steps[CS_PLANNED_STEP].verb;
}

static int place_named(const struct cs_design *design, enum cs_part_id kind, const char *name)
{
    int place = 0;
    while (strcmp(cs_part_name(design, kind, place), name) != 0) {
        place++; /* the test has its names from the design */
    }
    return place;
}

struct cs_action_spec cs_planned_step(const struct cs_planner *planner,
                                      const struct cs_planned_test *test,
                                      enum cs_planned_phase phase)
{
    const struct cs_design *design = planner->design;
    const struct step *step = &kinds[test->kind].steps[phase];
    struct cs_action_spec action = cs_no_action();
    action.verb = step->verb;
    action.flags = step->flags;
    action.failback = (step->flags & CS_O_FAILBACK) != 0 ? CS_FAILBACK_IMMEDIATE : action.failback;
    if (step->member != CS_M_NOTHING) {
        action.references[step->member] = place_named(design, step->part, test->name);
    }
    action.node = step->where == AT_NODE ? test->place : CS_NONE;
    action.computer = step->where == AT_COMPUTER ? place_named(design, CS_PT_COMPUTER, test->node)
                                                 : CS_NONE;
    action.to = step->where == AT_TO     ? test->place
                : step->where == AT_BACK ? place_named(design, CS_PT_NODE, test->detail)
                                         : CS_NONE;
    return action;
}

struct cs_test_instruction cs_planned_instruction(const struct cs_planner *planner,
                                                  const struct cs_planned_test *test,
                                                  enum cs_planned_phase phase)
{
    const struct cs_action_spec action = cs_planned_step(planner, test, phase);
    return action.verb == CS_VERBS
               ? (struct cs_test_instruction){}
               : cs_step_instruction(planner, &action, cs_step_type_of(action.verb));
}

const char *cs_planned_action(const struct cs_planner *planner, const struct cs_planned_test *test,
                              enum cs_planned_phase phase)
{
    const struct cs_action_spec action = cs_planned_step(planner, test, phase);
    if (action.verb == CS_VERBS || action.verb == CS_V_REPAIR_SERVICE) {
        return nullptr; /* monitoring must end a hang */
    }
    struct cs_text out = {};
    cs_text_puts(&out, "{");
    cs_fault_action_members(&out, planner->design, &action);
    return cs_text_keep(planner->arena, &out) + 1;
}

/* ---- Lists ---- */

void cs_plan_list(struct cs_text *out, const char *item)
{
    cs_text_puts(out, out->length > 0 ? ", " : "");
    cs_text_puts(out, item);
}

void cs_plan_list_quoted(const struct cs_planner *planner, struct cs_text *out, const char *item)
{
    cs_plan_list(out, cs_powershell_string(planner->arena, item));
}

const char *cs_plan_names(const struct cs_planner *planner, const char *const *names, size_t count)
{
    CS_ASSERT(count > 0);
    struct cs_text first = {0};
    for (size_t i = 0; i + 1 < count; i++) {
        cs_plan_list(&first, names[i]);
    }
    return count == 1 ? names[0]
                      : CS_PLAN_SAY(planner, CS_T_PLAN_LAST_OF,
                                    {"names", cs_text_keep(planner->arena, &first)},
                                    {"last", names[count - 1]});
}

const char *cs_plan_number(const struct cs_planner *planner, int64_t value)
{
    return cs_arena_printf(planner->arena, "%" PRId64, value);
}

void cs_instruct(const struct cs_planner *planner, struct cs_instructions *to, const char *text,
                 const char *command)
{
    CS_APPEND(planner->arena, to->list, to->count) = (struct cs_test_instruction){text, command};
}

/* ---- Where the roles are ---- */

/* The roles that are on the node, quoted or not; NULL: none. */
static const char *roles_on(const struct cs_planner *planner, const int *places, int node,
                            bool is_quoted)
{
    struct cs_text out = {0};
    for (int i = 0; i < planner->design->n_groups; i++) {
        const char *name = cs_plan_role(planner, i);
        if (places[i] == node) {
            cs_plan_list(&out, is_quoted ? cs_powershell_string(planner->arena, name) : name);
        }
    }
    return out.length == 0 ? nullptr : cs_text_keep(planner->arena, &out);
}

static int count_roles(const struct cs_planner *planner, const int *places, int node)
{
    int count = 0;
    for (int i = 0; i < planner->design->n_groups; i++) {
        count += places[i] == node ? 1 : 0;
    }
    return count;
}

const char *cs_move_commands(const struct cs_planner *planner, const int *moves)
{
    const struct cs_design *design = planner->design;
    struct cs_text out = {0};
    for (int node = 0; design->n_nodes > 1 && node < design->n_nodes; node++) {
        const int count = count_roles(planner, moves, node);
        const char *roles = roles_on(planner, moves, node, true);
        const char *to = cs_powershell_string(planner->arena, design->nodes[node].name);
        cs_text_puts(&out, count > 0 && out.length > 0 ? "; " : "");
        if (count > 0) { /* a move to the present owner may be an error */
            cs_text_printf(
                &out,
                "%s | Where-Object { (Get-ClusterGroup -Name $_).OwnerNode.Name -ne %s } | "
                "ForEach-Object { Move-ClusterGroup -Name $_ -Node %s }",
                roles, to, to);
        }
    }
    const bool is_empty = out.length == 0;
    const char *commands = cs_text_keep(planner->arena, &out);
    return is_empty ? nullptr : commands;
}

const char *cs_interruption_text(const struct cs_planner *planner, const int *moves)
{
    struct cs_text names = {0};
    for (int i = 0; planner->design->n_nodes > 1 && i < planner->design->n_groups; i++) {
        if (moves[i] != CS_NONE && !planner->design->groups[i].is_core) {
            cs_plan_list(&names, planner->design->groups[i].name);
        }
    }
    return names.length == 0 ? nullptr
                             : CS_PLAN_SAY(planner, CS_T_PLAN_MOVES_INTERRUPT,
                                           {"names", cs_text_keep(planner->arena, &names)});
}

/* "All roles" would include those that the tester must not move. */
static bool places_all_roles(const struct cs_planner *planner)
{
    bool all = planner->obstacles == nullptr;
    for (int i = 0; i < planner->design->n_groups; i++) {
        all = all && planner->tolerances[i] >= CS_TOLERATES_MOVING;
    }
    return all;
}

/* Names the roles of each node but the one that has most. */
const char *cs_placement_text(const struct cs_planner *planner, const int *places)
{
    const struct cs_design *design = planner->design;
    if (design->n_nodes == 1) {
        return CS_PLAN_TEXT(planner, CS_T_PLAN_ALL_WORKS);
    }
    places = cs_movable_only(planner, places);
    int most = places_all_roles(planner) ? 0 : CS_NONE;
    for (int node = 1; most != CS_NONE && node < design->n_nodes; node++) {
        if (count_roles(planner, places, node) > count_roles(planner, places, most)) {
            most = node;
        }
    }
    struct cs_text out = {0};
    for (int node = 0; node < design->n_nodes; node++) {
        const char *roles = node == most ? nullptr : roles_on(planner, places, node, false);
        if (roles != nullptr) {
            CS_FILL(&out, planner->language, CS_T_PLAN_ROLES_ON, {"roles", roles},
                    {"node", design->nodes[node].name});
        }
    }
    CS_FILL(&out, planner->language,
            most == CS_NONE   ? CS_T_PLAN_OTHERS_STAY
            : out.length == 0 ? CS_T_PLAN_ALL_ON
                              : CS_T_PLAN_OTHERS_ON,
            {"node", most == CS_NONE ? "" : design->nodes[most].name});
    return cs_text_keep(planner->arena, &out);
}
