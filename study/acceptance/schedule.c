/* Orders the drills so that they stay within the cluster's limits with as few pauses as it finds:
 * the next one is always the first that needs the shortest pause. */
#include "study/acceptance/planner.h"

/* Assumed: longer than any recovery that is worth waiting for in a test. */
#define AMPLE (2 * CS_HOUR)

/* Assumed: what a tester needs to look at the states. */
#define TO_LOOK CS_MINUTE

cs_time cs_drill_begins(const struct cs_drill *drill, enum cs_drill_phase phase)
{
    cs_time at = drill->at;
    for (int i = 0; i < (int)phase; i++) {
        at += drill->lasts[i];
    }
    return at;
}

cs_time cs_drill_ends(const struct cs_drill *drill)
{
    return cs_drill_begins(drill, CS_DRILL_PHASES);
}

static cs_time whole_minutes(cs_time span)
{
    return (span + CS_MINUTE - 1) / CS_MINUTE * CS_MINUTE;
}

void cs_schedule_alone(const struct cs_planner *planner, struct cs_drill *drill)
{
    drill->at = AMPLE;
    drill->lasts[CS_DRILL_STEP] = drill->lasts[CS_DRILL_MOVES] = AMPLE;
    drill->lasts[CS_DRILL_BACK] = cs_drill_action(planner, drill, CS_DRILL_BACK) ? AMPLE : 0;
    drill->moves = drill->end = planner->home;
}

/* The longest time that was seen gets half as much again, and is enough with a fifth. */
static bool allow(cs_time *allowed, cs_time seen)
{
    if (*allowed >= seen + seen / 5 && *allowed > 0) {
        return false;
    }
    *allowed = whole_minutes(seen + seen / 2 + 1) + TO_LOOK;
    return true;
}

bool cs_schedule_allow(struct cs_planner *planner, struct cs_drill *drill)
{
    bool is_longer = allow(&drill->lasts[CS_DRILL_STEP], drill->settles[CS_DRILL_STEP]);
    if (cs_drill_action(planner, drill, CS_DRILL_BACK) != NULL) {
        is_longer |= allow(&drill->lasts[CS_DRILL_BACK], drill->settles[CS_DRILL_BACK]);
    }
    return allow(&planner->move_time, drill->settles[CS_DRILL_MOVES]) || is_longer;
}

/* Makes the drill end with the roles at `end`. With more than two nodes, a real cluster may choose
 * another node than the simulation, so a role that has moved is always put in its place. So is the
 * core group after the loss of a witness, which sends it from node to node. */
static void lead_to(const struct cs_planner *planner, struct cs_drill *drill, const int *end)
{
    const struct cs_design *design = planner->design;
    int *moves = CS_NEW_ARRAY(planner->arena, int, (size_t)design->n_groups + 1);
    drill->lasts[CS_DRILL_MOVES] = drill->kind == CS_DRILL_PAIR_STOP ? planner->move_time : 0;
    for (int i = 0; i < design->n_groups; i++) {
        const int owner = drill->sightings[cs_watch_of_group(planner, i)].last_owner;
        const bool wanders = drill->kind == CS_DRILL_WITNESS && design->groups[i].is_core;
        const bool is_there = owner == end[i] && !wanders &&
                              (design->n_nodes <= 2 || owner == drill->start[i]);
        moves[i] = is_there || planner->tolerances[i] < CS_TOLERATES_MOVING ? CS_NONE : end[i];
        if (moves[i] != CS_NONE) {
            drill->lasts[CS_DRILL_MOVES] = planner->move_time;
        }
    }
    drill->moves = moves;
    drill->end = end;
}

/* When the drill can begin after the first `count`, which have their times: when enough of what
 * they have counted has expired. Also sets `paused_for`. */
static cs_time earliest(const struct cs_planner *planner, size_t count, struct cs_drill *drill)
{
    cs_time at = 0;
    for (int w = 0; w < planner->n_watches; w++) {
        const struct cs_watch *watch = &planner->watches[w];
        int64_t counted = drill->sightings[w].counted;
        for (size_t i = count; i > 0 && counted > 0; i--) {
            const struct cs_drill *earlier = &planner->drills[i - 1];
            const cs_time expires = cs_drill_begins(earlier, CS_DRILL_MOVES) + watch->period;
            counted += earlier->sightings[w].counted;
            if (earlier->sightings[w].counted > 0 && counted > watch->limit && expires > at) {
                at = expires;
                drill->paused_for = w;
            }
        }
    }
    return whole_minutes(at);
}

/* Brings the best of the remaining drills to `place`. The restarts stay first. */
static void choose(struct cs_planner *planner, size_t place)
{
    struct cs_drill *drills = planner->drills;
    const cs_time now = cs_drill_begins(&drills[place - 1], CS_DRILL_MOVES);
    size_t best = place;
    cs_time best_at = earliest(planner, place, &drills[place]);
    for (size_t i = place + 1;
         i < planner->n_drills && best_at > now && drills[place].kind != CS_DRILL_RESTART; i++) {
        const cs_time at = earliest(planner, place, &drills[i]);
        best = at < best_at ? i : best;
        best_at = at < best_at ? at : best_at;
    }
    struct cs_drill chosen = drills[best];
    for (; best > place; best--) {
        drills[best] = drills[best - 1];
    }
    lead_to(planner, &drills[place - 1], chosen.start);
    const cs_time ready = cs_drill_ends(&drills[place - 1]);
    chosen.pause = best_at > ready ? best_at - ready : 0;
    chosen.at = ready + chosen.pause;
    drills[place] = chosen;
}

void cs_schedule_all(struct cs_planner *planner)
{
    if (planner->n_drills == 0) {
        return;
    }
    planner->drills[0].pause = 0;
    planner->drills[0].at = CS_MINUTE + planner->move_time;
    for (size_t i = 1; i < planner->n_drills; i++) {
        choose(planner, i);
    }
    lead_to(planner, &planner->drills[planner->n_drills - 1], planner->home);
}
