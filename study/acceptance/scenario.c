/* Writes tests as the actions of a scenario, and what their tests announce as its expectations. */
#include <string.h>

#include "language/english/acceptance.h"
#include "sim/base/json_writer.h"
#include "study/acceptance/planner.h"
#include "study/variant.h"

static void add_time(struct cs_text *out, const char *name, cs_time time)
{
    char text[32];
    cs_json_text(out, name, cs_duration_text(time, text, sizeof text));
}

/* Begins an object with members that are written already. */
static void begin(struct cs_text *out, const char *members)
{
    cs_json_begin(out, nullptr, "{");
    cs_text_puts(out, members);
}

/* ---- Actions ---- */

static void add_action(struct cs_text *out, const char *id, cs_time at, const char *members)
{
    begin(out, "");
    cs_json_text(out, "id", id);
    add_time(out, "at", at);
    cs_text_printf(out, ",%s}", members);
}

static void add_moves(const struct cs_planner *planner, struct cs_text *out, const char *prefix,
                      cs_time at, const int *moves)
{
    const struct cs_design *design = planner->design;
    struct cs_arena *arena = planner->arena;
    for (int i = 0; design->n_nodes > 1 && i < design->n_groups; i++) {
        if (moves[i] != CS_NONE) {
            add_action(out, cs_arena_printf(arena, "%s-move%d", prefix, i + 1), at,
                       cs_arena_printf(arena, "\"do\":\"Move-ClusterGroup\",%s,\"to\":%s",
                                       planner->watches[cs_watch_of_group(planner, i)].selector,
                                       cs_plan_json_string(arena, design->nodes[moves[i]].name)));
        }
    }
}

static void switch_off_failback(const struct cs_planner *planner, struct cs_text *out)
{
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (planner->home[i] != CS_NONE && cs_has_failback_window(planner->design, i)) {
            add_action(out, cs_arena_printf(planner->arena, "prepare-failback%d", i + 1), CS_SECOND,
                       cs_arena_printf(planner->arena,
                                       "\"do\":\"Set-Property\",%s,"
                                       "\"property\":\"AutoFailbackType\",\"value\":0",
                                       planner->watches[cs_watch_of_group(planner, i)].selector));
        }
    }
}

static void add_services(const struct cs_planner *planner, struct cs_text *out, const char *prefix,
                         cs_time at, struct cs_component_list components, enum cs_verb_id verb)
{
    struct cs_arena *arena = planner->arena;
    for (size_t i = 0; i < components.count; i++) {
        const char *name = planner->design->components[components.list[i]].name;
        add_action(out, cs_arena_printf(arena, "%s-service%d", prefix, components.list[i] + 1), at,
                   cs_arena_printf(arena, "\"do\":\"%s\",\"component\":%s", cs_verbs[verb].name,
                                   cs_plan_json_string(arena, name)));
    }
}

/* The step or the way back. Its action on the test's own part has the id. */
static void add_phase(const struct cs_planner *planner, struct cs_text *out, const char *id,
                      const struct cs_planned_test *planned, enum cs_planned_phase phase)
{
    const cs_time at = cs_planned_begins(planned, phase);
    const enum cs_verb_id verb = phase == CS_PLANNED_STEP ? CS_V_STOP_SERVICE : CS_V_START_SERVICE;
    struct cs_planned_test parts[CS_NODES_MAX];
    const size_t count = cs_planned_by_node(planner, planned, parts);
    add_services(planner, out, id, at, planned->standbys, verb);
    add_services(planner, out, id, at, planned->recorders, verb);
    for (size_t i = 0; i < count; i++) {
        add_action(
            out, i == 0 ? id : cs_arena_printf(planner->arena, "%s-node%d", id, parts[i].place + 1),
            at, cs_planned_action(planner, &parts[i], phase));
    }
}

/* The cluster may have started the witness already. */
static void start_witness(const struct cs_planner *planner, struct cs_text *out, const char *id,
                          const struct cs_planned_test *planned)
{
    if (planned->kind == CS_PLANNED_WITNESS) {
        add_action(out, cs_arena_printf(planner->arena, "%s-start", id),
                   cs_planned_begins(planned, CS_PLANNED_BACK) + 10 * CS_SECOND,
                   cs_arena_printf(planner->arena,
                                   "\"do\":\"Start-ClusterResource\",%s,\"mayHaveNoEffect\":true",
                                   planner->watches[planned->subject].selector));
    }
}

/* The changes that let the roles begin where the test needs them; NULL: they do. Any node may own
 * the core group. */
static const char *placement_of(const struct cs_planner *planner,
                                const struct cs_planned_test *planned)
{
    const struct cs_design *design = planner->design;
    const int *start = cs_movable_only(planner, planned->start);
    struct cs_text out = {};
    for (int i = 0; i < design->n_groups; i++) {
        const char *name = design->groups[i].name;
        if (start[i] != CS_NONE && start[i] != planner->home[i] && !design->groups[i].is_core) {
            const char *key = strpbrk(name, "[]") == nullptr ? name : cs_plan_number(planner, i);
            cs_text_puts(&out, out.length == 0 ? "{" : "");
            cs_json_text(&out, cs_arena_printf(planner->arena, "Groups[%s].OwnerNode", key),
                         design->nodes[start[i]].name);
        }
    }
    return out.length == 0
               ? nullptr
               : cs_arena_printf(planner->arena, "%s}", cs_text_keep(planner->arena, &out));
}

struct cs_safe_test cs_planned_alone(const struct cs_planner *planner,
                                     const struct cs_planned_test *planned)
{
    const struct cs_acceptance_test heading = cs_planned_heading(planner, planned);
    const enum cs_planned_reach reach = cs_planned_reach(planned);
    struct cs_safe_test test = {
        .id = heading.id,
        .subject = planned->kind == CS_PLANNED_WITNESS || planned->kind == CS_PLANNED_WITNESS_DISK
                       ? ""
                   : planned->kind == CS_PLANNED_RECORDER ? planned->node
                                                          : heading.acts_on.name,
        .title = heading.title,
        .purpose = heading.purpose,
        .moved_role = reach == CS_REACH_MOVE || reach == CS_REACH_REPLICA ? planned->name : nullptr,
        .is_prepared = planned->standbys.count + planned->recorders.count > 0 ||
                       planned->nodes != 0,
        .has_way_back = cs_planned_action(planner, planned, CS_PLANNED_BACK) != nullptr &&
                        reach != CS_REACH_REPLICA && reach != CS_REACH_DRAIN &&
                        planned->kind != CS_PLANNED_SWAP,
        .is_of_recorders = planned->kind == CS_PLANNED_RECORDER};
    test.changes = placement_of(planner, planned);
    test.is_prepared = test.is_prepared || test.changes != nullptr;
    struct cs_planned_test timed = *planned;
    timed.at = CS_FIRST_FAULT;
    timed.lasts[CS_PLANNED_STEP] = CS_SAFE_TEST_WAIT;
    struct cs_text out = {};
    cs_text_puts(&out, "[");
    add_phase(planner, &out, "fault", &timed, CS_PLANNED_STEP);
    if (test.has_way_back) {
        add_phase(planner, &out, "repair", &timed, CS_PLANNED_BACK);
        start_witness(planner, &out, "repair", &timed);
    }
    cs_text_puts(&out, "]");
    test.actions = cs_text_keep(planner->arena, &out);
    return test;
}

static const char *id_of(const struct cs_planner *planner, size_t place)
{
    return cs_arena_printf(planner->arena, "test%zu", place + 1);
}

const char *cs_planned_tests_actions(const struct cs_planner *planner,
                                     const struct cs_planned_test *tests, size_t count)
{
    struct cs_arena *arena = planner->arena;
    struct cs_text out = {0};
    cs_text_puts(&out, "[");
    for (size_t i = 0; i < count; i++) {
        const struct cs_planned_test *planned = &tests[i];
        const char *id = id_of(planner, i);
        const char *back = cs_planned_action(planner, planned, CS_PLANNED_BACK);
        if (i == 0) {
            switch_off_failback(planner, &out);
            add_moves(planner, &out, "prepare", CS_MINUTE,
                      cs_movable_only(planner, planned->start));
        }
        add_phase(planner, &out, id, planned, CS_PLANNED_STEP);
        if (back != nullptr) {
            add_phase(planner, &out, cs_arena_printf(arena, "%s-back", id), planned,
                      CS_PLANNED_BACK);
        }
        start_witness(planner, &out, id, planned);
        if (planned->kind == CS_PLANNED_PAIR_STOP) {
            add_action(&out, cs_arena_printf(arena, "%s-swap", id),
                       cs_planned_begins(planned, CS_PLANNED_MOVES), "\"do\":\"Switch-Pair\"");
        }
        add_moves(planner, &out, id, cs_planned_begins(planned, CS_PLANNED_MOVES), planned->moves);
    }
    cs_text_puts(&out, "]");
    return cs_text_keep(arena, &out);
}

/* ---- Expectations ---- */

struct expectations {
    const struct cs_planner *planner;
    struct cs_text *out;
    const char *after; /* the id of the test's step */
};

static void end_expectation(const struct expectations *list, const char *form, cs_time time)
{
    add_time(list->out, form, time);
    cs_json_text(list->out, "after", list->after);
    cs_text_puts(list->out, "}");
}

static void expect_state(const struct expectations *list, const struct cs_test_state *state,
                         cs_time before)
{
    const struct cs_watch *watch =
        &list->planner->watches[cs_watch_find(list->planner, state->subject)];
    begin(list->out, watch->selector);
    /* The simulation lacks the resources that are switched off. */
    const bool lacks_some = cs_same_text(state->state, "PartialOnline") &&
                            cs_planner_part(list->planner, CS_PART_PARTLY_STOPPED, watch->name) !=
                                nullptr;
    cs_json_text(list->out, "is", lacks_some ? "Online" : state->state);
    if (state->owner != nullptr) {
        cs_json_text(list->out, "on", state->owner);
    }
    end_expectation(list, "at", before - CS_SECOND);
}

static void begin_working(const struct expectations *list, const char *service)
{
    begin(list->out, "");
    cs_json_text(list->out, cs_is_part(service, CS_PT_CLIENT) ? "client" : "group",
                 cs_story_name(service));
    cs_json_text(list->out, "is", "working");
}

/* One service of each family stands for the others. */
static void expect_no_interruption(const struct expectations *list, cs_time length)
{
    const struct cs_planner *planner = list->planner;
    for (size_t i = 0; i < planner->n_services; i++) {
        if (i == 0 || !cs_is_same_service_family(planner->services[i - 1], planner->services[i])) {
            begin_working(list, planner->services[i]);
            cs_json_flag(list->out, "always", true);
            end_expectation(list, "for", length - CS_SECOND);
        }
    }
}

/* The first recording server without a gap stands for the others. */
static void expect_recording(const struct expectations *list, const struct cs_acceptance_test *test)
{
    size_t first = 0;
    while (first < test->n_gaps && test->gaps[first].service == list->planner->services[first]) {
        first++;
    }
    if (first < cs_count_recordings(list->planner)) {
        begin_working(list, list->planner->services[first]);
        cs_json_flag(list->out, "always", true);
        end_expectation(list, "for", test->wait - CS_SECOND);
    }
}

/* The way back leads to the precondition of the next test. */
static void expect_normal(const struct expectations *list, const struct cs_planned_test *planned)
{
    const struct cs_planner *planner = list->planner;
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (planned->end[i] != CS_NONE) {
            const struct cs_watch *watch = &planner->watches[cs_watch_of_group(planner, i)];
            const struct cs_test_state state = {
                .subject = watch->id,
                .state = watch->normal,
                .owner = planner->design->nodes[planned->end[i]].name};
            expect_state(list, &state, cs_planned_ends(planned) - planned->at);
        }
    }
}

static void expect_test(const struct expectations *list, const struct cs_acceptance_test *test)
{
    for (size_t i = 0; i < test->n_states; i++) {
        expect_state(list, &test->states[i], test->wait);
    }
    for (size_t i = 0; i < test->n_events; i++) {
        begin(list->out, "");
        cs_json_integer(list->out, "event", test->events[i].id);
        end_expectation(list, "within", test->wait);
    }
    for (size_t i = 0; i < test->n_outages; i++) {
        begin_working(list, test->outages[i].service);
        end_expectation(list, "within", test->outages[i].back_by);
    }
    if (test->n_outages == 0) {
        expect_no_interruption(list, test->wait);
    } else {
        expect_recording(list, test);
    }
}

const char *cs_plan_scenario(const struct cs_planner *planner,
                             const struct cs_acceptance_plan *plan)
{
    const size_t count = planner->n_tests;
    struct cs_text out = {0};
    cs_text_puts(&out, "{");
    cs_json_text(&out, "title", planner->language->texts[CS_T_PLAN_TITLE]);
    if (planner->design->n_targets > 0) { /* the plan tests what it announces */
        cs_json_begin(&out, "changes", "{\"Targets\":null}");
    }
    add_time(&out, "until",
             CS_MINUTE + (count == 0 ? 0 : cs_planned_ends(&planner->tests[count - 1])));
    cs_json_begin(&out, "actions", cs_planned_tests_actions(planner, planner->tests, count));
    cs_json_begin(&out, "expect", "[");
    for (size_t i = 0; i < count; i++) {
        const struct expectations list = {planner, &out, id_of(planner, i)};
        expect_test(&list, &plan->tests[i]);
        expect_normal(&list, &planner->tests[i]);
    }
    if (count > 0) {
        cs_plan_expect_settings(planner, &out);
    }
    cs_text_puts(&out, "]}");
    return cs_text_keep(planner->arena, &out);
}
