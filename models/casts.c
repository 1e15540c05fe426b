/* models/casts.c: see casts.h. */
#include "models/casts.h"

#include "models/actions/actions.h"
#include "models/actions/procedures.h"
#include "models/actions/strikes.h"
#include "models/cluster/group.h"
#include "models/cluster/health.h"
#include "models/cluster/names.h"
#include "models/cluster/route.h"
#include "models/cluster/second.h"
#include "models/cluster/start.h"
#include "models/cluster/storage.h"
#include "models/cluster/survey.h"
#include "models/infrastructure/changes.h"
#include "models/pair/pair.h"
#include "models/run.h"
#include "models/sql/database.h"
#include "models/sql/replicas.h"
#include "models/world.h"
#include "models/xprotect/components.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/ledger.h"

static_assert(CS_CASTS <= CS_MACHINES_MAX, "the kernel needs room for every cast");

/* The words of casts.def. */
#define NOTHING              ((void)0)
#define NEWS(what)           cs_tell_news(w, CS_NEWS_##what)
#define ROW(state, subjects) take_row(w, event->cast, a, &w->state, trigger, w->names.subjects[a])

/* ---- The tables of rows ---- */

#define CAST(id, machine, table, ...) table
#define TABLE(machine)                &cs_machine_##machine,
#define NO_TABLE
const struct cs_machine *const cs_model_machines[] = {
#include "models/casts.def"
};
const size_t cs_model_machine_count = CS_LEN(cs_model_machines);
#undef NO_TABLE

#define CAST(id, machine, table, ...) table
#define NO_TABLE                      nullptr,
static struct cs_machine *const tables[CS_CASTS] = {
#include "models/casts.def"
};

void cs_models_prepare(void)
{
    static struct cs_machine *const machines[CS_CASTS] = {
#define CAST(id, machine, ...) &cs_machine_##machine,
#include "models/casts.def"
    };
    static bool done = false;
    if (done) {
        return;
    }
    for (size_t i = 0; i < CS_CASTS; i++) {
        cs_machine_prepare(machines[i]);
        if (tables[i] != nullptr && tables[i] != machines[i]) {
            cs_machine_prepare(tables[i]);
        }
    }
    done = true;
}

/* ---- The start ---- */

void cs_casts_add(struct cs_world *w)
{
    const struct cs_design *d = w->design;
#define CAST(id, machine, table, actors, ...)                                                      \
    (void)cs_kernel_cast(&w->kernel, &cs_machine_##machine, (uint32_t)(actors));
#include "models/casts.def"
}

void cs_casts_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    static const struct {
        void (*reset)(struct cs_world *w, uint64_t seed, uint32_t replication);
        int stage;
    } casts[CS_CASTS] = {
#define CAST(id, machine, table, actors, deliver, noticed, is_step, reset, stage) {reset, stage},
#include "models/casts.def"
    };
    for (int stage = 1; stage <= CS_CASTS; stage++) {
        for (size_t i = 0; i < CS_CASTS; i++) {
            if (casts[i].stage == stage) {
                casts[i].reset(w, seed, replication);
            }
        }
    }
}

/* ---- Events ---- */

static void tell_row(struct cs_world *w, uint32_t cast, uint32_t a, uint8_t from, uint8_t to)
{
    cs_tell_news(w, CS_NEWS_ROW);
    switch (cast) {
#define CAST(id, machine, table, actors, deliver, noticed, ...)                                    \
    case CS_CAST_##id:                                                                             \
        noticed;                                                                                   \
        break;
#include "models/casts.def"
    default:
        CS_ASSERT(cast < CS_CASTS);
    }
}

static void take_row(struct cs_world *w, uint32_t cast, uint32_t actor, uint8_t *state,
                     uint8_t trigger, const char *subject)
{
    const struct cs_machine *machine = tables[cast];
    const struct cs_transition *row = cs_machine_find(machine, *state, trigger, w, actor);
    if (row == nullptr) {
        return;
    }
    if (w->kernel.row_uses != nullptr) {
        uint64_t *uses = w->kernel.row_uses;
        for (uint32_t i = 0; i < cast; i++) {
            uses += tables[i] == nullptr ? 0 : tables[i]->n_rows;
        }
        uses[row - machine->rows]++;
    }
    uint8_t from = *state;
    *state = row->to;
    if (!machine->silent && from != row->to) {
        cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                      .subject = subject,
                                      .from = machine->states[from].name,
                                      .to = machine->states[row->to].name,
                                      .what = machine->triggers[trigger].name,
                                      .rule = row->fact});
    }
    tell_row(w, cast, actor, from, row->to);
    if (row->action != nullptr) {
        row->action(w, actor);
    }
}

void cs_route_step(struct cs_world *w, int route, uint8_t trigger)
{
    take_row(w, CS_CAST_ROUTE, (uint32_t)route, &w->route_runs[route].state, trigger,
             w->names.route[route]);
}

void cs_view_step(struct cs_world *w, int view, uint8_t trigger)
{
    take_row(w, CS_CAST_VIEW, (uint32_t)view, &w->views[view].state, trigger, w->names.view[view]);
}

void cs_array_step(struct cs_world *w, int array, uint8_t trigger)
{
    take_row(w, CS_CAST_INFRASTRUCTURE, (uint32_t)array, &w->mirror->state[array], trigger,
             w->names.array[array]);
}

void cs_pair_step(struct cs_world *w, int node, uint8_t trigger)
{
    take_row(w, CS_CAST_PAIR, (uint32_t)node, &w->pair->nodes[node].state, trigger,
             w->names.pair_node[node]);
}

/* Takes the first trigger for a node, the second for another computer. */
static void machine_step(struct cs_world *w, int machine, uint8_t of_node, uint8_t of_computer)
{
    int computer = machine - w->design->n_nodes;
    if (computer < 0) {
        take_row(w, CS_CAST_HOST, (uint32_t)machine, &w->nodes[machine].host, of_node,
                 w->names.host[machine]);
    } else {
        take_row(w, CS_CAST_COMPUTER, (uint32_t)computer, &w->computers[computer].state,
                 of_computer, w->names.computer[computer]);
    }
}

void cs_power_step(struct cs_world *w, int machine, bool on)
{
    machine_step(w, machine, on ? CS_HOST_ON_POWER_ON : CS_HOST_ON_POWER_LOSS,
                 on ? CS_CPU_ON_POWER_ON : CS_CPU_ON_POWER_LOSS);
}

void cs_freeze_step(struct cs_world *w, int machine, bool frozen)
{
    machine_step(w, machine, frozen ? CS_HOST_ON_FREEZE : CS_HOST_ON_THAW,
                 frozen ? CS_CPU_ON_FREEZE : CS_CPU_ON_THAW);
}

void cs_casts_deliver(struct cs_world *w, const struct cs_due_event *event)
{
    const uint32_t a = event->actor;
    const uint8_t trigger = event->trigger;
    switch (event->cast) {
#define CAST(id, machine, table, actors, deliver, noticed, is_step, ...)                           \
    case CS_CAST_##id:                                                                             \
        w->g->stepped_at = (is_step) ? cs_world_now(w) : w->g->stepped_at;                         \
        deliver;                                                                                   \
        break;
#include "models/casts.def"
    default:
        CS_ASSERT(event->cast < CS_CASTS);
    }
}
