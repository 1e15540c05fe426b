#include "study/readiness.h"

#include "campaign/measure.h"
#include "models/actions/hazards.h"
#include "models/world.h"
#include "study/simulator.h"

constexpr uint32_t RUNS = 12;          /* enough to meet both sides of a tied vote */
constexpr cs_time WATCH = CS_HOUR / 2; /* for a failover; the cluster's hourly retry is none */

static bool is_served(const struct cs_design *design, int group)
{
    const struct cs_group *role = &design->groups[group];
    return !role->planned && role->n_resources > 0 && !role->is_core &&
           role->props[CS_P_GROUP_PERSISTENT_STATE].value != 0;
}

/* A role that is down at the end of the run; CS_NONE. `node` loses power,
 * unless it is CS_NONE. */
static int role_down(const struct cs_scenario *scenario, struct cs_simulator *simulator, int node,
                     uint32_t run)
{
    struct cs_action_spec loss = cs_no_action();
    loss.verb = CS_V_POWER_LOSS;
    loss.node = node;
    const struct cs_operation state = {"", scenario->actions, (size_t)scenario->n_actions};
    const struct cs_operation fault = {"", &loss, node != CS_NONE};
    cs_simulator_begin(simulator, run);
    cs_simulator_inject(simulator, (struct cs_injection){&state, 1});
    cs_simulator_inject(simulator, (struct cs_injection){&fault, CS_FIRST_FAULT});
    (void)cs_simulator_advance(simulator, CS_FIRST_FAULT + WATCH);
    const struct cs_measures *measures = cs_simulator_measures(simulator);
    const struct cs_design *design = scenario->design;
    for (int i = 0; i < measures->n_roles - 1; i++) {
        const int group = measures->groups[i];
        if (is_served(design, group) &&
            cs_simulator_downtime(simulator, measures->n_clients + i).lasts) {
            return group;
        }
    }
    return CS_NONE;
}

struct cs_readiness cs_readiness_of(const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_simulator *simulator = cs_simulator_new(arena, scenario,
                                                      (size_t)scenario->n_actions + 1);
    struct cs_readiness worst = {};
    for (int node = CS_NONE; !worst.is_certain && node < design->n_nodes; node++) {
        uint32_t failed = 0;
        for (uint32_t run = 0; run < RUNS; run++) {
            const int role = role_down(scenario, simulator, node, run);
            failed += role != CS_NONE;
            if (role != CS_NONE && (worst.role == nullptr || failed == RUNS)) {
                worst = (struct cs_readiness){design->groups[role].name,
                                              node == CS_NONE ? nullptr : design->nodes[node].name,
                                              failed == RUNS};
            }
        }
    }
    cs_simulator_free(simulator);
    cs_arena_free(arena);
    return worst;
}
