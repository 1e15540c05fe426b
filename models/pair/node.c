/* The timers of a node, and the effects of the rows of node.def. */
#include "models/pair/node.h"

#define UNLICENSED_TIME (3 * CS_DAY) /* M30 */

/* ---- Timers and records ---- */

void cs_pair_set_timer(struct cs_world *w, int n, enum cs_pair_timer timer, cs_time delay)
{
    w->pair->nodes[n].expired &= (uint8_t)~(1U << timer);
    cs_unpost(&w->kernel, CS_CAST_PAIR, (uint32_t)n, (uint8_t)timer);
    if (delay != CS_NEVER) {
        cs_post(&w->kernel, CS_CAST_PAIR, (uint32_t)n, (uint8_t)timer, delay);
    }
}

void cs_pair_wait(struct cs_world *w, int n, enum cs_pair_timer timer, cs_time delay,
                  const char *setting, const char *object)
{
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                        .subject = w->names.pair_node[n],
                                        .object = object,
                                        .what = setting,
                                        .value = cs_world_now(w) + delay,
                                        .has_value = true});
    cs_pair_set_timer(w, n, timer, delay);
}

void cs_pair_detect(struct cs_world *w, int n, const char *what, const char *object,
                    const char *fact)
{
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_DETECT,
                                        .subject = w->names.pair_node[n],
                                        .object = object,
                                        .what = what,
                                        .rule = fact});
}

/* A frozen node acts on its timers when it thaws. */
void cs_pair_clock(struct cs_world *w, uint32_t node, uint8_t timer)
{
    w->pair->nodes[node].expired |= (uint8_t)(1U << timer);
    cs_pair_look(w);
}

static void check_licence(struct cs_world *w, int n)
{
    if (cs_pair_prop(w, CS_P_LICENSED) == 0) {
        cs_pair_set_timer(w, n, CS_PAIR_TIMER_LICENCE, UNLICENSED_TIME);
    }
}

void cs_pair_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    if (!w->design->pair.present) {
        return;
    }
    struct cs_pair_run *pair = w->pair;
    struct cs_stream phases = cs_world_stream(seed, replication, w->names.pair, "phase");
    pair->has_contact = pair->is_in_step = true;
    pair->heartbeat_phase = (cs_time)(cs_stream_next(&phases) % CS_DAY);
    pair->poll_phase = (cs_time)(cs_stream_next(&phases) % CS_DAY);
    bool is_swapped = w->use != nullptr &&
                      cs_stream_below(&phases, CS_PAIR_SHARES) < w->use->pair_swapped;
    pair->preferred = pair->announced = (int8_t)(is_swapped ? CS_SECONDARY
                                                            : w->design->pair.leader);
    for (int n = 0; n < CS_PAIR_NODES; n++) {
        struct cs_pair_node_run *node = &pair->nodes[n];
        node->state = n == pair->preferred ? CS_PAIR_PRIM : CS_PAIR_SECOND;
        node->durations = cs_world_stream(seed, replication, w->names.pair,
                                          cs_machine_pair_node.states[node->state].name);
        check_licence(w, n);
    }
    cs_services_reset(w);
}

/* ---- The rows ---- */

static void suspend(void *v, uint32_t n)
{
    struct cs_world *w = v;
    struct cs_pair_node_run *node = &w->pair->nodes[n];
    const struct cs_dist *takes = &w->design->pair.timings[CS_T_MODULE_START].dist;
    node->is_waiting = false;
    cs_pair_wait(w, (int)n, CS_PAIR_TIMER_READY, cs_dist_sample(takes, &node->durations),
                 cs_timings[CS_T_MODULE_START].name, nullptr);
}

static void start_node(void *v, uint32_t n)
{
    struct cs_world *w = v;
    w->pair->nodes[n].restarts = 0;
    w->pair->nodes[n].is_held = false;
    if (!w->pair->has_contact) {
        cs_pair_set_timer(w, (int)n, CS_PAIR_TIMER_HEARTBEAT, cs_pair_prop(w, CS_P_PAIR_TIMEOUT));
    }
    check_licence(w, (int)n);
    suspend(w, n);
}

static void go_on_alone(void *v, uint32_t n)
{
    struct cs_pair_run *pair = ((struct cs_world *)v)->pair;
    pair->nodes[n].was_alone = true;
    if (!cs_keeps_lead(&pair->nodes[cs_partner((int)n)])) {
        pair->preferred = (int8_t)n;
    }
}

static void take_over(void *v, uint32_t n)
{
    go_on_alone(v, n);
    cs_services_start(v, (int)n);
}

static void end_node(void *v, uint32_t n)
{
    struct cs_world *w = v;
    struct cs_pair_node_run *node = &w->pair->nodes[n];
    node->is_forced = node->cannot_send = false;
    for (enum cs_pair_timer timer = 0; timer < CS_PAIR_TIMERS; timer++) {
        cs_pair_set_timer(w, (int)n, timer, CS_NEVER);
    }
}

static void crash(void *v, uint32_t n)
{
    struct cs_world *w = v;
    w->pair->nodes[n].needs_all = true;
    cs_services_end(w, (int)n);
    end_node(w, n);
}

static void lose_cache(void *v, uint32_t n)
{
    struct cs_world *w = v;
    w->pair->nodes[n].lost_cache = true;
    w->pair->preferred = (int8_t)cs_partner((int)n); /* a swap that has begun is off */
    crash(w, n);
}

static const struct cs_named timer_states[] = {{"Waiting", "for its timers"}};
static const struct cs_named timers[CS_PAIR_TIMERS] = {{"ready", nullptr},  {"heartbeat", nullptr},
                                                       {"step", nullptr},   {"poll", nullptr},
                                                       {"copied", nullptr}, {"licence", nullptr}};
static uint16_t timer_rows[CS_PAIR_TIMERS] = {CS_NO_ROW, CS_NO_ROW, CS_NO_ROW,
                                              CS_NO_ROW, CS_NO_ROW, CS_NO_ROW};
struct cs_machine cs_machine_pair = CS_TIMERS_ONLY("pair", "The timers of a node of the pair.",
                                                   timer_states, timers, timer_rows);

#define MACHINE_DEF    "models/pair/node.def"
#define MACHINE_OBJECT cs_machine_pair_node
#define MACHINE_NAME   "pair-node"
#define MACHINE_TITLE  "A node of XProtect Management Server Failover."
#define MACHINE_SILENT false
#define MACHINE_S(id)  CS_PAIR_##id
#define MACHINE_T(id)  CS_PAIR_ON_##id
#include "models/machine_table.h"
