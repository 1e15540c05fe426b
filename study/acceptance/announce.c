/* Turns rehearsed tests into tests. Only what all repetitions have in common is announced. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "language/numbers.h"
#include "models/events.h"
#include "study/acceptance/planner.h"

/* ---- States and events ---- */

static bool has_failed_back(const struct cs_planner *planner, const struct cs_planned_test *planned,
                            int group)
{
    return cs_may_fail_back(planner, planned, group) &&
           planned->sightings[cs_watch_of_group(planner, group)].owner == planned->place;
}

static struct cs_test_state state_of(const struct cs_planner *planner,
                                     const struct cs_planned_test *planned, int place)
{
    const struct cs_watch *watch = &planner->watches[place];
    const struct cs_sighting *seen = &planned->sightings[place];
    struct cs_test_state state = {.subject = watch->id, .state = seen->state};
    enum cs_fixed_text text = watch->kind == CS_WATCH_STANDBY     ? CS_T_PLAN_STANDS_IN
                              : watch->kind == CS_WATCH_INTERFACE ? CS_T_PLAN_INTERFACE_IS
                              : watch->kind == CS_WATCH_RESOURCE  ? CS_T_PLAN_RESOURCE_IS
                                                                  : CS_T_PLAN_IS;
    const char *shown = watch->kind == CS_WATCH_GROUP && cs_same_text(seen->state, "Online")
                            ? cs_running_state(planner, place - planner->design->n_nodes)
                            : seen->state;
    if (watch->kind == CS_WATCH_GROUP && cs_same_text(shown, "PartialOnline")) {
        state.state = shown;
    }
    if (watch->kind == CS_WATCH_GROUP &&
        has_failed_back(planner, planned, place - planner->design->n_nodes)) {
        state.owner = planned->node;
        state.text = CS_PLAN_SAY(planner, CS_T_PLAN_HAS_FAILED_BACK, {"name", watch->name},
                                 {"state", shown}, {"node", planned->node});
        return state;
    }
    if (watch->kind == CS_WATCH_GROUP) {
        /* Among several other nodes, a real cluster may choose differently. */
        const bool is_certain = !seen->has_left || planner->design->n_nodes == 2 ||
                                planned->kind == CS_PLANNED_MOVE ||
                                planned->kind == CS_PLANNED_FAILOVER;
        if (seen->owner >= 0 && is_certain) {
            state.owner = planner->design->nodes[seen->owner].name;
            text = CS_T_PLAN_IS_ON;
        } else if (seen->has_left) {
            text = CS_T_PLAN_IS_ELSEWHERE;
        }
    }
    if (watch->kind == CS_WATCH_INTERFACE && !cs_same_text(seen->state, watch->normal)) {
        text = CS_T_PLAN_INTERFACE_IS_LOST; /* facts 1.3.a */
    } else if (watch->kind == CS_WATCH_RESOURCE &&
               place == cs_watch_of_resource(planner, planner->design->witness)) {
        text = CS_T_PLAN_WITNESS_IS; /* its name may be a guess */
    }
    state.text = CS_PLAN_SAY(planner, text, {"name", watch->name}, {"state", shown},
                             {"node", state.owner == nullptr ? "" : state.owner});
    return state;
}

/* If the redundancy that the test tests doesn't work. */
static bool may_lose_a_disk(const struct cs_design *design, const struct cs_planned_test *planned,
                            int group)
{
    bool has_disk = false;
    for (int i = 0; i < design->groups[group].n_resources; i++) {
        has_disk = has_disk ||
                   design->resources[design->groups[group].resources[i]].disk != CS_NONE;
    }
    return has_disk &&
           (planned->kind == CS_PLANNED_PATH || cs_planned_reach(planned) == CS_REACH_SHARED);
}

static bool is_announced(const struct cs_planner *planner, const struct cs_planned_test *planned,
                         int place)
{
    const struct cs_design *design = planner->design;
    const struct cs_watch *watch = &planner->watches[place];
    const struct cs_sighting *seen = &planned->sightings[place];
    const int group = place - design->n_nodes;
    if (seen->state == nullptr || place == planned->subject) {
        return seen->state != nullptr;
    }
    if (watch->kind == CS_WATCH_PAIR_NODE) {
        return cs_planned_reach(planned) == CS_REACH_PAIR;
    }
    if (watch->kind == CS_WATCH_STANDBY) {
        return cs_same_text(seen->state, "StandingIn");
    }
    if (watch->kind == CS_WATCH_GROUP) {
        return design->n_nodes > 1 && !design->groups[group].is_core &&
               planner->tolerances[group] >= CS_TOLERATES_MOVING &&
               planned->start[group] != CS_NONE && planned->kind != CS_PLANNED_RECORDER &&
               (seen->has_left || planned->nodes != 0 || may_lose_a_disk(design, planned, group) ||
                has_failed_back(planner, planned, group) ||
                (group == planner->main_role && planned->kind != CS_PLANNED_MOVE));
    }
    return watch->kind == CS_WATCH_NODE && !cs_same_text(seen->state, watch->normal);
}

static void add_states(const struct cs_planner *planner, const struct cs_planned_test *planned,
                       struct cs_acceptance_test *test)
{
    struct cs_test_state *states = CS_NEW_ARRAY(planner->arena, struct cs_test_state,
                                                (size_t)planner->n_watches);
    for (int i = 0; i < planner->n_watches; i++) {
        if (is_announced(planner, planned, i)) {
            struct cs_test_state *it = &states[test->n_states++];
            const cs_time within = planned->sightings[i].within;
            *it = state_of(planner, planned, i);
            if (within != CS_NEVER) {
                it->text = CS_PLAN_SAY(
                    planner, CS_T_PLAN_STATE_WITHIN, {"state", it->text},
                    {"span", cs_say_units(planner->arena, within / CS_SECOND, CS_SECOND)});
            }
        }
    }
    test->states = states;
}

#define OF(kind) (1U << CS_PLANNED_##kind)

/* The events that a healthy cluster must log if its simulation does. Others depend on timing, on
 * the version or on the type of witness. A network without heartbeats, as in a test of a storage
 * path, needn't log any. */
static const struct {
    int id;
    unsigned kinds;
    enum cs_windows since;
    const char *otherwise;
} certain_events[] = {
    {1042, OF(KILL), CS_WIN_2008_R2, nullptr}, /* facts 5.7.c */
    {1069, OF(KILL) | OF(FAIL) | OF(PUBLIC) | OF(WITNESS_DISK) | OF(WITNESS), CS_WIN_2008_R2,
     nullptr},
    {1127, OF(PUBLIC) | OF(HEARTBEAT), CS_WIN_2008_R2, "1126 and 1129"}, /* facts 1.3.a */
    {1063, OF(RESTART) | OF(STOP), CS_WIN_2008_R2, nullptr},
    {1062, OF(RESTART), CS_WIN_2008_R2, nullptr},       /* facts 2.2.c */
    {1641, OF(MOVE) | OF(DRAIN), CS_WIN_2012, nullptr}, /* facts 6.3; the version is assumed */
    {1201, OF(RESTART) | OF(STOP) | OF(MOVE) | OF(DRAIN) | OF(PUBLIC), CS_WIN_2008_R2, nullptr}};

enum { ROLE_IS_ONLINE = 1201 };

/* No source says that a role logs that event when it ends PartialOnline. */
static bool may_end_partial_only(const struct cs_planner *planner,
                                 const struct cs_planned_test *planned)
{
    bool has_partial = false;
    for (int i = 0; i < planner->design->n_groups; i++) {
        const bool is_whole = cs_same_text(cs_running_state(planner, i), "Online");
        if (is_whole && !planner->design->groups[i].is_core && planned->start[i] != CS_NONE &&
            planned->sightings[cs_watch_of_group(planner, i)].has_left) {
            return false;
        }
        has_partial = has_partial || !is_whole;
    }
    return has_partial;
}

static void add_events(const struct cs_planner *planner, const struct cs_planned_test *planned,
                       uint32_t repetitions, struct cs_acceptance_test *test)
{
    struct cs_test_event *events = CS_NEW_ARRAY(planner->arena, struct cs_test_event,
                                                CS_LEN(certain_events));
    for (size_t i = 0; i < CS_LEN(certain_events) && planner->design->n_nodes > 1; i++) {
        const struct cs_windows_event *it = cs_windows_event(certain_events[i].id);
        if ((certain_events[i].kinds >> planned->kind & 1) != 0 &&
            planner->design->windows >= certain_events[i].since &&
            planned->logged[it - cs_windows_events] == repetitions &&
            (it->id != ROLE_IS_ONLINE || !may_end_partial_only(planner, planned))) {
            const char *log = cs_event_words(&(struct cs_record){.from = it->channel}).log;
            events[test->n_events++] = (struct cs_test_event){it->id, log, it->meaning,
                                                              certain_events[i].otherwise};
        }
    }
    test->events = events;
}

/* ---- Times ---- */

static cs_time target_of(const struct cs_planner *planner, const struct cs_planned_test *planned,
                         const char *service)
{
    const enum cs_failure_type type = cs_failure_type_of(cs_verbs[cs_planned_verb(planned)].name,
                                                         nullptr);
    for (int i = 0; i < planner->design->n_targets; i++) {
        const struct cs_service_target *target = &planner->design->targets[i];
        if (strcmp(target->subject, service) == 0) {
            cs_time outage = cs_outage_limit(target, type);
            cs_time loss = cs_unstored_limit(target, type);
            return outage == 0 || (loss > 0 && loss < outage) ? loss : outage;
        }
    }
    return 0;
}

/* A service without a limit in the suite must be back before the way back begins. */
static struct cs_test_outage outage_of(const struct cs_planner *planner,
                                       const struct cs_planned_test *planned, size_t service,
                                       uint32_t repetitions)
{
    const char *id = planner->services[service];
    const cs_time *times = &planned->recoveries[service * repetitions];
    const cs_time wait = planned->lasts[CS_PLANNED_STEP];
    const cs_time most = planned->limits[service] == CS_NEVER ? wait : planned->limits[service];
    const cs_time back_by = (most + planned->onsets[service]) / CS_SECOND * CS_SECOND + CS_SECOND;
    return (struct cs_test_outage){.service = id,
                                   .name = cs_service_name(planner->arena, planner->language, id),
                                   .least = times[0] / CS_SECOND * CS_SECOND,
                                   .typical = (times[repetitions / 2] + CS_SECOND / 2) / CS_SECOND *
                                              CS_SECOND,
                                   .most = most,
                                   .back_by = back_by < wait ? back_by : wait,
                                   .target = target_of(planner, planned, id)};
}

/* The most important service that is interrupted, and the one that takes longest. Roles stand in
 * if no client notices the step. */
static void add_outages(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        uint32_t repetitions, struct cs_acceptance_test *test)
{
    struct cs_test_outage *outages = CS_NEW_ARRAY(planner->arena, struct cs_test_outage, 2);
    for (size_t i = 0; i < planner->n_services; i++) {
        if (i == planner->n_main_services && test->n_outages > 0) {
            break;
        }
        cs_time *times = &planned->recoveries[i * repetitions];
        qsort(times, repetitions, sizeof *times, cs_compare_times);
        if (times[repetitions - 1] == 0) {
            continue;
        }
        const struct cs_test_outage outage = outage_of(planner, planned, i, repetitions);
        if (test->n_outages == 0) {
            outages[test->n_outages++] = outage;
        } else if (outage.most > outages[test->n_outages - 1].most) {
            outages[1] = outage;
            test->n_outages = 2;
        }
    }
    test->outages = outages;
}

/* After add_outages, which sorts the times. */
static void add_recording(const struct cs_planner *planner, const struct cs_planned_test *planned,
                          uint32_t repetitions, struct cs_acceptance_test *test)
{
    const size_t count = cs_count_recordings(planner);
    struct cs_test_gap *gaps = CS_NEW_ARRAY(planner->arena, struct cs_test_gap, count + 1);
    for (size_t i = 0; i < count; i++) {
        if (planned->recoveries[(i + 1) * repetitions - 1] > 0) {
            const struct cs_test_outage outage = outage_of(planner, planned, i, repetitions);
            const char *server = cs_service_server(outage.service);
            gaps[test->n_gaps++] = (struct cs_test_gap){
                outage.service, server != nullptr ? server : planned->node, outage.most};
        }
    }
    test->gaps = gaps;
    test->recording = cs_recording_text(planner, test);
}

/* ---- Limits ---- */

static const char *say_limit(const struct cs_planner *planner, enum cs_fixed_text text, int place,
                             int64_t counted)
{
    struct cs_arena *arena = planner->arena;
    const struct cs_watch *watch = &planner->watches[place];
    const int64_t limit = watch->limit + (watch->kind == CS_WATCH_NODE ? 1 : 0);
    return CS_PLAN_SAY(planner, text, {"name", watch->name},
                       {"count", cs_arena_printf(arena, "%" PRId64, counted)},
                       {"limit", cs_arena_printf(arena, "%" PRId64, limit)},
                       {"period", cs_say_span(arena, (double)watch->period)});
}

static const char *pause_reason(const struct cs_planner *planner,
                                const struct cs_planned_test *planned)
{
    if (planned->pause == 0) {
        return nullptr;
    }
    const enum cs_watch_kind kind = planner->watches[planned->paused_for].kind;
    return say_limit(planner,
                     kind == CS_WATCH_NODE    ? CS_T_PLAN_FOR_QUARANTINE
                     : kind == CS_WATCH_GROUP ? CS_T_PLAN_FOR_FAILOVERS
                                              : CS_T_PLAN_FOR_RESTARTS,
                     planned->paused_for, 0);
}

static const char *caution_of(const struct cs_planner *planner,
                              const struct cs_planned_test *planned)
{
    const char *all = nullptr;
    for (int i = 0; i < planner->design->n_groups; i++) {
        const int place = cs_watch_of_group(planner, i);
        const int64_t counted = planned->sightings[place].counted;
        if (counted > 0) {
            const char *one = say_limit(planner,
                                        counted < planner->watches[place].limit
                                            ? CS_T_PLAN_USES_FAILOVERS
                                            : CS_T_PLAN_USES_ALL_FAILOVERS,
                                        place, counted);
            all = all == nullptr ? one : cs_arena_printf(planner->arena, "%s %s", all, one);
        }
    }
    return all;
}

/* ---- The plan ---- */

/* The moves at the end of a test that lead back to normal; or the others, which only prepare the
 * next test. */
static const int *moves_after(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, bool is_way_back)
{
    int *moves = CS_COPY_ARRAY(planner->arena, planned->moves, (size_t)planner->design->n_groups);
    for (int i = 0; i < planner->design->n_groups; i++) {
        if ((moves[i] == planned->start[i] || moves[i] == planner->home[i]) != is_way_back) {
            moves[i] = CS_NONE;
        }
    }
    return moves;
}

/* Either may be NULL. */
static const char *joined(const struct cs_planner *planner, const char *one, const char *other)
{
    if (one == nullptr || other == nullptr) {
        return one == nullptr ? other : one;
    }
    return cs_arena_printf(planner->arena, "%s %s", one, other);
}

static void add_failbacks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                          struct cs_test_instruction *to)
{
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (cs_may_fail_back(planner, planned, i)) {
            to->text = joined(planner, to->text,
                              CS_PLAN_SAY(planner, CS_T_PLAN_FAILS_BACK,
                                          {"name", planner->design->groups[i].name},
                                          {"node", planned->node}));
        }
    }
}

static void add_spare_disks(const struct cs_planner *planner, const struct cs_planned_test *planned,
                            struct cs_test_instruction *to)
{
    if (planned->kind == CS_PLANNED_DRAIN && cs_has_spare_disk(planner->design)) {
        to->text = joined(planner, to->text,
                          cs_planned_say(planner, planned, CS_T_PLAN_SPARE_DISKS_DRAINED));
    }
    const char *spare = cs_spare_disks_command(planner, planned);
    if (spare != nullptr) {
        to->text = joined(planner, to->text,
                          cs_planned_say(planner, planned, CS_T_PLAN_SPARE_DISKS_AWAY));
        to->command = to->command == nullptr
                          ? spare
                          : cs_arena_printf(planner->arena, "%s; %s", to->command, spare);
    }
}

static struct cs_test_instruction precondition_of(const struct cs_planner *planner, size_t place)
{
    const struct cs_planned_test *planned = &planner->tests[place];
    struct cs_test_instruction it = {cs_placement_text(planner, planned->start), nullptr};
    struct cs_planned_test parts[CS_NODES_MAX];
    const size_t count = cs_planned_by_node(planner, planned, parts);
    for (size_t i = 0; i < count; i++) {
        add_failbacks(planner, &parts[i], &it);
    }
    if (place > 0) {
        const int *moves = moves_after(planner, planned - 1, false);
        it.text = joined(planner, it.text, cs_interruption_text(planner, moves));
        it.command = cs_move_commands(planner, moves);
    }
    for (size_t i = 0; i < count; i++) {
        add_spare_disks(planner, &parts[i], &it);
    }
    return it;
}

/* The end of a drain moves back what has left the node. */
static struct cs_test_instruction way_back(const struct cs_planner *planner,
                                           const struct cs_planned_test *planned)
{
    struct cs_test_instruction back = cs_planned_instruction(planner, planned, CS_PLANNED_BACK);
    if (planned->kind == CS_PLANNED_DRAIN) {
        int *moves = CS_COPY_ARRAY(planner->arena, planned->start,
                                   (size_t)planner->design->n_groups);
        for (int i = 0; i < planner->design->n_groups; i++) {
            moves[i] = moves[i] == planned->place ? moves[i] : CS_NONE;
        }
        back.text = joined(planner, back.text, cs_interruption_text(planner, moves));
    }
    return back;
}

static void add_phase(const struct cs_planner *planner, const struct cs_planned_test *planned,
                      enum cs_planned_phase phase, struct cs_instructions *to)
{
    if (planned->nodes != 0) {
        cs_place_instructions(planner, planned, phase, to);
        return;
    }
    if (cs_planned_reach(planned) == CS_REACH_PAIR && phase == CS_PLANNED_BACK) {
        cs_pair_way_back(planner, planned, to);
        return;
    }
    if (planned->kind == CS_PLANNED_FAILOVER) {
        cs_failover_instructions(planner, planned, phase, to);
        return;
    }
    const struct cs_test_instruction it = phase == CS_PLANNED_STEP
                                              ? cs_planned_instruction(planner, planned, phase)
                                              : way_back(planner, planned);
    if (it.text != nullptr || it.command != nullptr) {
        cs_instruct(planner, to, it.text, it.command);
    }
}

static void add_instructions(const struct cs_planner *planner,
                             const struct cs_planned_test *planned, struct cs_acceptance_test *test)
{
    struct cs_instructions steps = {0};
    struct cs_instructions back = {0};
    cs_recorder_instructions(planner, planned, CS_PLANNED_STEP, &steps);
    add_phase(planner, planned, CS_PLANNED_STEP, &steps);
    add_phase(planner, planned, CS_PLANNED_BACK, &back);
    cs_recorder_instructions(planner, planned, CS_PLANNED_BACK, &back);
    const int *places = moves_after(planner, planned, true);
    const char *moves = cs_move_commands(planner, places);
    if (moves != nullptr) {
        cs_instruct(planner, &back,
                    joined(planner, cs_interruption_text(planner, places),
                           CS_PLAN_TEXT(planner, back.count > 0 ? CS_T_PLAN_THEN_MOVE
                                                                : CS_T_PLAN_MOVE_BACK)),
                    moves);
    }
    test->steps = steps.list;
    test->n_steps = steps.count;
    test->restore = back.list;
    test->n_restore = back.count;
}

/* NULL: nothing happens to the role. */
static const char *effect_on(const struct cs_planner *planner,
                             const struct cs_planned_test *planned, int group)
{
    const struct cs_design *design = planner->design;
    const enum cs_planned_reach reach = cs_planned_reach(planned);
    if (reach == CS_REACH_NODE && planned->start[group] == planned->place) {
        return design->n_nodes == 1 ? "stopped" : "ended";
    }
    if (reach == CS_REACH_RESOURCE &&
        design->resources[planned->subject - cs_watch_of_resource(planner, 0)].group == group) {
        return "ended";
    }
    const bool leaves = planned->start[group] != CS_NONE &&
                        planned->sightings[cs_watch_of_group(planner, group)].owner !=
                            planned->start[group];
    return leaves || planned->moves[group] != CS_NONE ? "moved" : nullptr;
}

static void add_effects(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_acceptance_test *test)
{
    struct cs_test_effect *effects = CS_NEW_ARRAY(planner->arena, struct cs_test_effect,
                                                  (size_t)planner->design->n_groups + 1);
    for (int i = 0; i < planner->design->n_groups; i++) {
        const char *how = effect_on(planner, planned, i);
        if (how != nullptr) {
            effects[test->n_effects++] = (struct cs_test_effect){planner->design->groups[i].name,
                                                                 how};
        }
    }
    test->effects = effects;
}

void cs_plan_announce(const struct cs_planner *planner, struct cs_acceptance_plan *plan)
{
    struct cs_acceptance_test *tests = CS_NEW_ARRAY(planner->arena, struct cs_acceptance_test,
                                                    planner->n_tests + 1);
    for (size_t i = 0; i < planner->n_tests; i++) {
        const struct cs_planned_test *planned = &planner->tests[i];
        struct cs_acceptance_test *test = &tests[i];
        *test = cs_planned_heading(planner, planned);
        test->number = i + 1;
        test->drill = planned->test_name == nullptr
                          ? nullptr
                          : cs_arena_printf(planner->arena, "%s.json", planned->test_name);
        test->needs_laboratory = planned->nodes != 0;
        test->precondition = precondition_of(planner, i);
        test->at = planned->at;
        test->wait = planned->lasts[CS_PLANNED_STEP];
        test->length = cs_planned_ends(planned) - planned->at;
        test->pause = planned->pause;
        test->pause_reason = pause_reason(planner, planned);
        test->caution = caution_of(planner, planned);
        add_instructions(planner, planned, test);
        add_states(planner, planned, test);
        add_events(planner, planned, plan->repetitions, test);
        add_outages(planner, planned, plan->repetitions, test);
        add_recording(planner, planned, plan->repetitions, test);
        add_effects(planner, planned, test);
        test->not_proven = planned->kind == CS_PLANNED_PATH
                               ? CS_PLAN_TEXT(planner, CS_T_PLAN_PATH_LIMIT)
                           : planned->nodes == 0 ? nullptr
                                                 : cs_place_not_proven(planner, planned);
        cs_planned_checks(planner, planned, test);
        plan->length += test->pause + test->length;
    }
    plan->tests = tests;
    plan->n_tests = planner->n_tests;
    if (plan->n_tests > 0) {
        cs_plan_close(planner, plan);
    }
    cs_plan_prepare(planner, plan);
}
