/* See ledger.h. Video is no event: each holding changes at constant rates, and is brought up to
 * date when one of them changes. Holdings are in the order of their age. A standby merges the
 * oldest that it can, and overwrites the oldest that it has. */
#include "models/xprotect/ledger.h"

#include <math.h>
#include <string.h>

#include "models/actions/standing.h"
#include "models/infrastructure/domains.h"
#include "models/xprotect/capacity.h"
#include "models/xprotect/clients.h"
#include "models/xprotect/components.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/standby.h"
#include "vocabulary/capacity.h"

constexpr double TICK = 1.0 / CS_SECOND; /* seconds */
constexpr double ROUNDING = 1e-12;       /* of a sum of bytes */

#define EACH_HOLDING(it, w)                                                                        \
    for (struct cs_holding *it = (w)->holdings; it < (w)->holdings + (w)->g->n_holdings; it++)

static const struct cs_standby_size *size_of(const struct cs_world *w, int standby)
{
    return &w->design->components[w->copies[standby].component].size;
}

void cs_ledger_tell(struct cs_world *w, int standby, int recorder, struct cs_record note)
{
    const uint64_t cause = w->kernel.state->cause;
    note.kind = CS_KIND_NOTE;
    note.subject = w->names.client[w->first_client[recorder]];
    note.object = w->names.component[w->copies[standby].component];
    (void)cs_tell(w, note);
    cs_because(&w->kernel, cause);
}

/* A trace holds no larger number than CS_TIME_MAX. */
static int64_t whole(double value)
{
    return value < (double)CS_TIME_MAX / 4 ? (int64_t)(value + 0.5) : CS_TIME_MAX / 4;
}

static void tell(struct cs_world *w, const struct cs_holding *it, const char *what, double value,
                 const char *fact)
{
    cs_ledger_tell(w, it->standby, it->recorder,
                   (struct cs_record){.what = what,
                                      .value = value < 0 ? 0 : whole(value),
                                      .has_value = value >= 0,
                                      .rule = fact});
}

/* ---- Amounts ---- */

static bool is_open(const struct cs_world *w, const struct cs_holding *it)
{
    return w->loads[it->standby].records && w->loads[it->standby].recorder == it->recorder;
}

/* Bytes a second. */
static double growth(const struct cs_holding *it)
{
    return it->write_rate - (double)it->merge_rate / 8 - it->loss_rate;
}

static double held_by(const struct cs_world *w, int standby)
{
    double sum = 0;
    EACH_HOLDING(it, w)
    {
        sum += it->standby == standby ? it->bytes : 0;
    }
    return sum;
}

static void advance(struct cs_world *w)
{
    const double seconds = (double)(cs_world_now(w) - w->g->ledger_since) / CS_SECOND;
    w->g->ledger_since = cs_world_now(w);
    EACH_HOLDING(it, w)
    {
        it->bytes += growth(it) * seconds;
        it->bytes = it->bytes > fmax(0, -growth(it) * TICK) ? it->bytes : 0;
        w->loads[it->standby].overwritten += it->loss_rate * seconds;
    }
    EACH_HOLDING(it, w)
    {
        struct cs_load_run *load = &w->loads[it->standby];
        if (is_open(w, it)) {
            load->peak = fmax(load->peak, held_by(w, it->standby) + load->overwritten);
        }
    }
}

static struct cs_holding *open_holding(struct cs_world *w, int standby)
{
    EACH_HOLDING(it, w)
    {
        if (it->standby == standby && is_open(w, it)) {
            return it;
        }
    }
    struct cs_holding *added = &w->holdings[w->g->n_holdings++];
    *added = (struct cs_holding){.standby = standby, .recorder = w->loads[standby].recorder};
    return added;
}

void cs_ledger_open(struct cs_world *w, int standby)
{
    struct cs_load_run *load = &w->loads[standby];
    advance(w);
    load->overwritten = held_by(w, standby) > 0 ? load->overwritten : 0;
    load->peak = held_by(w, standby) + load->overwritten;
    load->cause = w->kernel.state->cause;
    load->records = true;
    const struct cs_holding *it = open_holding(w, standby);
    tell(w, it, CS_NOTE_VIDEO_HELD, it->bytes, "X281");
}

void cs_ledger_close(struct cs_world *w, int standby)
{
    advance(w);
    const struct cs_holding *it = open_holding(w, standby);
    tell(w, it, CS_NOTE_VIDEO_HELD, it->bytes, "X281");
    tell(w, it, CS_NOTE_DISK_NEEDED, w->loads[standby].peak, "X281");
    w->loads[standby].records = false;
}

/* ---- Writing and merging ---- */

static bool has_storage(const struct cs_world *w, int component)
{
    return !cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, component);
}

static bool is_cut_off(const struct cs_world *w, const struct cs_holding *it)
{
    return is_open(w, it) && !cs_standby_gets_video(w, it->standby, it->recorder);
}

static double write_rate(const struct cs_world *w, const struct cs_holding *it)
{
    const struct cs_recorder *recorder = &w->design->components[it->recorder].recorder;
    return is_open(w, it) && !it->is_cut_off && has_storage(w, w->copies[it->standby].component)
               ? cs_write_rate(recorder, recorder->cameras - w->loads[it->standby].left_out)
               : 0;
}

static bool is_due(const struct cs_world *w, const struct cs_holding *it)
{
    return !is_open(w, it) && !w->copy_runs[w->first_copy[it->recorder]].away;
}

static bool can_merge(const struct cs_world *w, const struct cs_holding *it)
{
    return is_due(w, it) && has_storage(w, it->recorder) &&
           !cs_copy_is_stuck(w, w->first_copy[it->recorder]) && cs_copy_runs(w, it->standby) &&
           !cs_copy_is_stuck(w, it->standby) &&
           cs_machine_is_plugged_in(w, cs_copy_machine(w, it->standby)) &&
           cs_standby_is_linked(w, it->standby, it->recorder);
}

static enum cs_crossing crossing_of(const struct cs_world *w, int domain,
                                    const struct cs_holding *it)
{
    return cs_crossing_of(w->design, domain, cs_domain_now(w, cs_copy_machine(w, it->standby)),
                          cs_domain_now(w, cs_copy_machine(w, w->first_copy[it->recorder])));
}

/* Bits a second: what the standby and the links have left after the older holdings. */
static int64_t merge_rate(const struct cs_world *w, const struct cs_holding *it)
{
    if (!can_merge(w, it)) {
        return 0;
    }
    int64_t rate = size_of(w, it->standby)->merge_rate;
    for (const struct cs_holding *older = w->holdings; rate > 0 && older < it; older++) {
        if (older->standby == it->standby && older->merge_rate > 0) {
            return 0;
        }
    }
    rate = rate > 0 ? rate : CS_UNLIMITED_RATE;
    for (int d = 0; d < w->design->infrastructure.n_domains; d++) {
        const enum cs_crossing direction = w->design->infrastructure.domains[d].bandwidth == 0
                                               ? CS_NOT_CROSSING
                                               : crossing_of(w, d, it);
        if (direction == CS_NOT_CROSSING) {
            continue;
        }
        int64_t spare = cs_link_spare(w, d, direction);
        for (const struct cs_holding *older = w->holdings; older < it; older++) {
            spare -= crossing_of(w, d, older) == direction ? older->merge_rate : 0;
        }
        rate = spare < rate ? spare : rate;
    }
    return rate > 0 ? rate : 0;
}

static void set_loss(struct cs_world *w, struct cs_holding *it, double rate)
{
    if (rate == it->loss_rate) {
        return;
    }
    const uint64_t cause = w->kernel.state->cause;
    it->loss_rate = rate;
    cs_because(&w->kernel, w->loads[it->standby].cause);
    tell(w, it, rate > 0 ? CS_NOTE_STANDBY_FULL : CS_NOTE_OVERWRITING_END,
         rate > 0 ? rate / it->second_bytes * CS_SECOND : -1, "X281");
    cs_because(&w->kernel, cause);
}

/* Sets the rates of writing and merging. Returns whether the holding stays. */
static bool plan_holding(struct cs_world *w, struct cs_holding *it)
{
    if (it->bytes > 0 && !has_storage(w, w->copies[it->standby].component)) {
        tell(w, it, CS_NOTE_VIDEO_DESTROYED, it->bytes / it->second_bytes * CS_SECOND, "X281");
        it->bytes = 0;
    }
    if (it->is_cut_off != is_cut_off(w, it)) {
        it->is_cut_off = !it->is_cut_off;
        tell(w, it, CS_NOTE_VIDEO_ARRIVES, !it->is_cut_off, "X281");
    }
    it->write_rate = write_rate(w, it);
    it->second_bytes = it->write_rate > 0 ? it->write_rate : it->second_bytes;
    const int64_t rate = merge_rate(w, it);
    if (!is_open(w, it) && (it->bytes == 0 || rate == CS_UNLIMITED_RATE)) {
        set_loss(w, it, 0);
        if (it->is_merging || it->bytes > 0) {
            tell(w, it, CS_NOTE_MERGE_END, it->bytes, "X282");
        }
        return false;
    }
    if (!it->is_merging && is_due(w, it)) {
        it->is_merging = true;
        tell(w, it, CS_NOTE_MERGE_BEGIN, rate > 0 ? 8 * it->bytes / (double)rate * CS_SECOND : -1,
             "X282");
    }
    if (rate != it->merge_rate) {
        it->merge_rate = rate;
        tell(w, it, CS_NOTE_MERGE_RATE, (double)rate, "X282");
    }
    return true;
}

/* ---- Overwriting ---- */

/* Lets the standby of an open holding lose what its disk has no room for. Returns the seconds until
 * that begins; INFINITY: it has begun, or won't. */
static double plan_disk(struct cs_world *w, const struct cs_holding *open)
{
    const double size = (double)size_of(w, open->standby)->storage;
    const double room = size - held_by(w, open->standby);
    double excess = open->write_rate;
    struct cs_holding *oldest = nullptr;
    EACH_HOLDING(it, w)
    {
        if (it->standby == open->standby) {
            excess -= (double)it->merge_rate / 8;
            oldest = oldest == nullptr && (it->bytes > 0 || it == open) ? it : oldest;
        }
    }
    if (size == 0 || excess <= 0) {
        return INFINITY;
    }
    if (room > excess * TICK + size * ROUNDING) {
        return room / excess;
    }
    CS_ASSERT(oldest != nullptr);
    oldest->next_loss_rate = excess;
    return INFINITY;
}

void cs_ledger_plan(struct cs_world *w)
{
    advance(w);
    for (int i = 0; i < w->g->n_holdings;) {
        if (plan_holding(w, &w->holdings[i])) {
            i++;
        } else {
            memmove(&w->holdings[i], &w->holdings[i + 1],
                    (size_t)(--w->g->n_holdings - i) * sizeof *w->holdings);
        }
    }
    double next = INFINITY;
    EACH_HOLDING(it, w)
    {
        it->next_loss_rate = 0;
    }
    EACH_HOLDING(it, w)
    {
        next = is_open(w, it) ? fmin(next, plan_disk(w, it)) : next;
    }
    EACH_HOLDING(it, w)
    {
        set_loss(w, it, it->next_loss_rate);
        next = growth(it) < 0 ? fmin(next, it->bytes / -growth(it)) : next;
    }
    cs_unpost(&w->kernel, CS_CAST_LOAD, 0, CS_LOAD_ON_CHANGE);
    if (next < INFINITY) {
        const cs_time delay = whole(next * CS_SECOND);
        cs_post(&w->kernel, CS_CAST_LOAD, 0, CS_LOAD_ON_CHANGE, delay > 0 ? delay : 1);
    }
}

void cs_ledger_look(struct cs_world *w)
{
    EACH_HOLDING(it, w)
    {
        if (merge_rate(w, it) != it->merge_rate || write_rate(w, it) != it->write_rate ||
            it->is_cut_off != is_cut_off(w, it) || (!it->is_merging && is_due(w, it)) ||
            (it->bytes > 0 && !has_storage(w, w->copies[it->standby].component))) {
            cs_ledger_plan(w);
            return;
        }
    }
}

void cs_load_clock(struct cs_world *w, uint32_t actor, uint8_t trigger)
{
    (void)actor;
    (void)trigger;
    cs_ledger_plan(w);
}

static const struct cs_named load_states[] = {{"None", "follows from the takeovers"}};
static const struct cs_named load_triggers[] = {{"change", nullptr}};
static uint16_t load_first[CS_LOAD_TRIGGERS] = {CS_NO_ROW};

struct cs_machine cs_machine_load = CS_TIMERS_ONLY(
    "load", "The disks of the failover recording servers.", load_states, load_triggers, load_first);
