/* campaign/split_brain.c: see split_brain.h. */
#include "campaign/split_brain.h"

#include "campaign/result.h"
#include "models/actions/actions.h"
#include "models/actions/hazards.h"
#include "models/actions/strikes.h"
#include "models/pair/pair.h"
#include "models/run.h"
#include "models/sql/data_places.h"
#include "models/world.h"

#define OBSERVED (3 * CS_HOUR) /* well beyond the longest HeartbeatTimeout and a start */
#define RARE     0.001         /* repair times without a bound are cut where so few are longer */

static bool may_split(const struct cs_design *design, const struct cs_service_target *target,
                      const struct cs_action_spec *steps, size_t count)
{
    bool is_covered = false, is_of_network = false;
    for (int d = 0; cs_pair_has_sql(design) && d < design->sql.n_databases; d++) {
        is_covered |= cs_target_covers(design, target, d);
    }
    for (size_t i = 0; is_covered && i < count; i++) {
        is_of_network |= cs_verbs[steps[i].verb].type == CS_AFTER_NETWORK &&
                         (steps[i].computer == CS_NONE ||
                          cs_pair_node_on(design, steps[i].computer) != CS_NONE);
    }
    return is_of_network;
}

/* The time from the failure until writes begin to be lost; CS_NEVER. */
static cs_time onset_of(struct cs_design design, int leader, const struct cs_action_spec *steps,
                        size_t count)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_action_spec *actions = CS_COPY_ARRAY(arena, steps, count);
    for (size_t i = 0; i < count; i++) {
        actions[i].id = "split";
    }
    design.pair.leader = leader;
    const struct cs_scenario scenario = {
        .design = &design, .actions = actions, .n_actions = (int)count};
    cs_models_prepare();
    struct cs_world *w = cs_world_new(arena, &scenario);
    w->horizon = OBSERVED;
    cs_world_reset(w, 0, 0);
    cs_actions_place(w);
    (void)cs_run_advance(w, OBSERVED, 0);
    cs_time doomed = cs_pair_doomed_work(w);
    cs_arena_free(arena);
    return doomed > 0 ? OBSERVED - doomed : CS_NEVER;
}

static cs_time longest_of(const struct cs_dist *repair)
{
    cs_time most = cs_dist_most(repair);
    cs_time rare = CS_MINUTE;
    while (rare < most && rare < CS_YEAR && cs_dist_survival(repair, rare) > RARE) {
        rare *= 2;
    }
    return rare < most ? rare : most;
}

struct cs_split_loss cs_split_loss_after(const struct cs_design *design,
                                         const struct cs_service_target *target,
                                         const struct cs_action_spec *steps, size_t count,
                                         const struct cs_hazard *hazard)
{
    struct cs_split_loss loss = {0};
    if (!may_split(design, target, steps, count)) {
        return loss;
    }
    const struct cs_dist *repair = hazard != nullptr ? &hazard->repair.dist
                                                     : &cs_hazard_kinds[CS_HZ_LINK_FAILURE].takes;
    const cs_time wait = hazard != nullptr ? cs_hazard_repair(design, hazard) - cs_dist_mean(repair)
                                           : 0;
    const cs_time longest = wait + longest_of(repair);
    const double swapped = (double)cs_pair_swapped_share(design) / CS_PAIR_SHARES;
    for (int leader = 0; leader < CS_PAIR_NODES; leader++) {
        const double share = leader == CS_PRIMARY ? 1.0 - swapped : swapped;
        const cs_time onset = share > 0.0 ? onset_of(*design, leader, steps, count) : CS_NEVER;
        if (onset < longest) {
            const cs_time allowed = onset + cs_loss_allowed(target, CS_AFTER_NETWORK) - wait;
            loss.needs_swap = loss.most == 0 && leader != CS_PRIMARY;
            loss.most = longest;
            loss.missed += share * (allowed > 0 ? cs_dist_survival(repair, allowed) : 1.0);
        }
    }
    return loss;
}

bool cs_limits_split_loss(const struct cs_design *design)
{
    const cs_time most = longest_of(&cs_hazard_kinds[CS_HZ_LINK_FAILURE].takes);
    bool limits = false;
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *it = &design->targets[i];
        limits |= it->n_databases > 0 && it->losses.count > 0 &&
                  cs_loss_allowed(it, CS_AFTER_NETWORK) < most;
    }
    return limits;
}
