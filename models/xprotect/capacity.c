/* See capacity.h. A standby keeps the cameras that it has; what a link has to spare goes to the
 * standbys in the order of the design. */
#include "models/xprotect/capacity.h"

#include "models/infrastructure/domains.h"
#include "models/xprotect/components.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/ledger.h"
#include "vocabulary/capacity.h"

static const struct cs_recorder *recorder_of(const struct cs_world *w, int standby)
{
    return &w->design->components[w->loads[standby].recorder].recorder;
}

static const struct cs_standby_size *size_of(const struct cs_world *w, int standby)
{
    return &w->design->components[w->copies[standby].component].size;
}

static enum cs_crossing crossing_of(const struct cs_world *w, int domain, int recorder, int copy)
{
    return cs_crossing_of(w->design, domain, cs_camera_domain(w->design, recorder),
                          cs_domain_now(w, cs_copy_machine(w, copy)));
}

/* The logs of replicas, and the video of the recording servers that answer and of the standbys. */
static int64_t traffic(const struct cs_world *w, int domain, enum cs_crossing direction,
                       bool has_left_out)
{
    int64_t sum = cs_link_load_of(w->design, domain, direction).log;
    for (int copy = 0; copy < w->n_copies; copy++) {
        const struct cs_load_run *load = &w->loads[copy];
        const int recorder = load->records ? load->recorder : w->copies[copy].component;
        const struct cs_recorder *it = &w->design->components[recorder].recorder;
        if (it->bit_rate > 0 && (load->records || !w->copy_runs[w->first_copy[recorder]].away) &&
            crossing_of(w, domain, recorder, copy) == direction) {
            sum += it->bit_rate * (it->cameras - (has_left_out ? 0 : load->left_out));
        }
    }
    return sum;
}

int64_t cs_link_demand(const struct cs_world *w, int domain, enum cs_crossing direction)
{
    return traffic(w, domain, direction, true);
}

int64_t cs_link_spare(const struct cs_world *w, int domain, enum cs_crossing direction)
{
    return w->design->infrastructure.domains[domain].bandwidth -
           traffic(w, domain, direction, false);
}

/* How many more cameras the standby can take. Sets what limits that. */
static int room_for_cameras(const struct cs_world *w, int standby, const char **limit)
{
    const struct cs_load_run *load = &w->loads[standby];
    const struct cs_recorder *it = recorder_of(w, standby);
    int64_t room = load->left_out;
    const int64_t own = size_of(w, standby)->intake / it->bit_rate - (it->cameras - load->left_out);
    if (size_of(w, standby)->intake > 0 && own < room) {
        room = own;
        *limit = w->names.component[w->copies[standby].component];
    }
    for (int d = 0; d < w->design->infrastructure.n_domains; d++) {
        const int64_t bandwidth = w->design->infrastructure.domains[d].bandwidth;
        const enum cs_crossing direction = bandwidth == 0
                                               ? CS_NOT_CROSSING
                                               : crossing_of(w, d, load->recorder, standby);
        const int64_t spare = direction == CS_NOT_CROSSING
                                  ? room
                                  : cs_link_spare(w, d, direction) / it->bit_rate;
        if (spare < room) {
            room = spare;
            *limit = w->names.domain[d];
        }
    }
    return room > 0 ? (int)room : 0;
}

static void add_cameras(struct cs_world *w, int standby, bool is_first)
{
    struct cs_load_run *load = &w->loads[standby];
    const char *limit = nullptr;
    const int more = room_for_cameras(w, standby, &limit);
    if (more == 0 && !is_first) {
        return;
    }
    load->left_out -= more;
    cs_tell_news(w, CS_NEWS_STANDBY);
    cs_tell_news(w, CS_NEWS_RECORDING);
    cs_ledger_tell(w, standby, load->recorder,
                   (struct cs_record){.what = CS_NOTE_TAKEN_OVER,
                                      .from = limit,
                                      .value = recorder_of(w, standby)->cameras - load->left_out,
                                      .has_value = true,
                                      .rule = "X280"});
}

void cs_capacity_take(struct cs_world *w, int standby)
{
    struct cs_load_run *load = &w->loads[standby];
    const int recorder = w->copies[w->copy_runs[standby].partner].component;
    const struct cs_recorder *it = &w->design->components[recorder].recorder;
    if (cs_intake_of(it) == 0) {
        return;
    }
    load->recorder = recorder;
    load->left_out = it->cameras;
    cs_ledger_open(w, standby);
    add_cameras(w, standby, true);
    cs_ledger_plan(w);
}

void cs_capacity_release(struct cs_world *w, int standby)
{
    if (!w->loads[standby].records) {
        return;
    }
    cs_ledger_close(w, standby);
    w->loads[standby].left_out = 0;
    for (int other = 0; other < w->n_copies; other++) {
        if (w->loads[other].left_out > 0) {
            add_cameras(w, other, false);
        }
    }
    cs_ledger_plan(w);
}
