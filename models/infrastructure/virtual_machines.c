/* models/infrastructure/virtual_machines.c: see virtual_machines.h. */
#include "models/infrastructure/virtual_machines.h"

#include "models/cluster/paths.h"
#include "models/infrastructure/changes.h"
#include "models/infrastructure/domains.h"
#include "models/infrastructure/links.h"
#include "models/world.h"
#include "models/xprotect/computer.h"

/* How long a guest bears a disk that doesn't answer: assumed (F21). */
static const cs_time disk_timeout = 60 * CS_SECOND;
/* From the loss of all paths until component protection ends a machine (F45). */
static const cs_time protection_delay = (140 + 180) * CS_SECOND;

/* What a host lacks to take a machine; the later, the nearer it is to taking it. */
enum lack { NOT_TOLD, POWER, DATASTORE, CAPACITY, NOTHING };

static bool is_host(const struct cs_world *w, int domain)
{
    return domain != CS_NONE && w->design->infrastructure.domains[domain].type == CS_DOMAIN_HOST;
}

bool cs_has_datastore(const struct cs_world *w, int domain)
{
    if (!is_host(w, domain) || !w->design->infrastructure.hypervisor.shared_datastore) {
        return true;
    }
    return !w->g->target_failed && cs_domains_linked(w, domain, cs_storage_domain_now(w)) &&
           cs_domain_has_path(w, domain);
}

static bool can_run(const struct cs_world *w, int domain)
{
    return !cs_domain_is_dark(w, domain) && cs_has_datastore(w, domain);
}

/* ---- Moving ---- */

static void move(struct cs_world *w, int machine, int host)
{
    int home = cs_machine_domain(w->design, machine);
    struct cs_place_run *place = &w->places[machine];
    if (place->domain != home) {
        w->domains[place->domain].load--;
    }
    if (host != home) {
        w->domains[host].load++;
    }
    place->domain = (int16_t)host;
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_LINK,
                                        .subject = cs_machine_name(w, machine),
                                        .object = w->names.domain[host],
                                        .what = "in"});
    cs_because(&w->kernel, cause);
}

/* A host that returns starts those of its machines that are down, even without a link. The others
 * are migrated after MoveBackTime, which needs both hosts and a link between them (F20). */
static void move_home(struct cs_world *w, int machine, const struct cs_origin *origin)
{
    struct cs_place_run *place = &w->places[machine];
    int home = cs_machine_domain(w->design, machine);
    bool is_expected = place->domain != home && can_run(w, home);
    if (is_expected && place->supply.lacks && cs_domain_within(w->design, home, origin->domain)) {
        move(w, machine, home);
    } else if (!is_expected || !can_run(w, place->domain) ||
               !cs_domains_linked(w, place->domain, home)) {
        cs_timer_clear(w, machine, CS_TIMER_MOVE_BACK);
    } else if (!cs_timer_runs(w, machine, CS_TIMER_MOVE_BACK)) {
        cs_timer_set(w, machine, CS_TIMER_MOVE_BACK,
                     cs_infrastructure_draw(w, CS_T_VM_MOVE_BACK, &place->move_back));
    }
}

/* ---- High availability ---- */

static enum lack lack_of(const struct cs_world *w, int host)
{
    int capacity = w->design->infrastructure.domains[host].capacity;
    if (cs_domain_is_dark(w, host)) {
        return POWER;
    }
    if (!cs_has_datastore(w, host)) {
        return DATASTORE;
    }
    return capacity != 0 && w->domains[host].load >= capacity ? CAPACITY : NOTHING;
}

/* The host for a machine; CS_NONE, and in `lack` what the best of them lacks. */
static int choose_host(const struct cs_world *w, enum lack *lack)
{
    int best = CS_NONE;
    *lack = POWER;
    for (int host = 0; host < w->design->infrastructure.n_domains; host++) {
        enum lack its = is_host(w, host) ? lack_of(w, host) : POWER;
        *lack = its > *lack ? its : *lack;
        if (its == NOTHING && (best == CS_NONE || w->domains[host].load < w->domains[best].load)) {
            best = host;
        }
    }
    return best;
}

/* How many more machines the hosts can take. */
static int free_places(const struct cs_world *w)
{
    const struct cs_infrastructure *all = &w->design->infrastructure;
    int places = 0;
    for (int host = 0; host < all->n_domains; host++) {
        if (is_host(w, host) && lack_of(w, host) == NOTHING) {
            if (all->domains[host].capacity == 0) {
                return cs_placed_machines(w);
            }
            places += all->domains[host].capacity - w->domains[host].load;
        }
    }
    return places;
}

/* Whether the machine waits for its restart, and its own host can't take it. */
static bool needs_place(const struct cs_world *w, int machine)
{
    const struct cs_place_run *place = &w->places[machine];
    return is_host(w, place->domain) && place->supply.lacks && !place->supply.own_fault &&
           !can_run(w, cs_machine_domain(w->design, machine));
}

/* Whether a place is left when the first `count` machines have got what they need. */
static bool has_spare_place(const struct cs_world *w, int count)
{
    int places = free_places(w);
    for (int machine = 0; machine < count; machine++) {
        places -= needs_place(w, machine);
    }
    return places > 0;
}

static void forget_restart(struct cs_world *w, int machine)
{
    cs_timer_clear(w, machine, CS_TIMER_RESTART);
    w->places[machine].overdue = false;
    w->places[machine].waits = NOT_TOLD;
}

static void restart_elsewhere(struct cs_world *w, int machine)
{
    static const char *const reasons[NOTHING] = {
        [POWER] = "Host", [DATASTORE] = "Datastore", [CAPACITY] = "Capacity"};
    enum lack lack = NOTHING;
    int home = cs_machine_domain(w->design, machine);
    int host = can_run(w, home) ? home : choose_host(w, &lack);
    if (host != CS_NONE && host != home && machine >= w->design->n_nodes &&
        !has_spare_place(w, w->design->n_nodes)) {
        host = CS_NONE;
        lack = CAPACITY;
    }
    if (host != CS_NONE) {
        forget_restart(w, machine);
        move(w, machine, host);
        cs_machine_supply(w, machine, w->names.hypervisor);
    } else if (w->places[machine].waits != lack) {
        w->places[machine].waits = (uint8_t)lack;
        (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                            .subject = cs_power_name(w, machine),
                                            .what = reasons[lack],
                                            .rule = "F14",
                                            .value = -1,
                                            .has_value = true});
    }
}

/* Of a machine that lacks its supply. */
static void bring_back(struct cs_world *w, int machine, const struct cs_origin *origin)
{
    struct cs_place_run *place = &w->places[machine];
    bool is_protected = w->design->infrastructure.hypervisor.restarts && is_host(w, place->domain);
    if (can_run(w, place->domain)) {
        bool by_power = cs_domain_within(w->design, place->domain, origin->domain);
        forget_restart(w, machine);
        cs_machine_supply(w, machine, by_power ? origin->subject : w->names.target);
    } else if (!is_protected || place->supply.own_fault) {
        forget_restart(w, machine);
    } else if (place->overdue) {
        restart_elsewhere(w, machine);
    } else if (!cs_timer_runs(w, machine, CS_TIMER_RESTART)) {
        cs_because(&w->kernel, place->lost_by);
        cs_timer_set(w, machine, CS_TIMER_RESTART,
                     cs_infrastructure_draw(w, CS_T_VM_RESTART, &place->restart) +
                         cs_takeover_wait(w));
    }
}

/* ---- The datastore ---- */

bool cs_machine_is_stalled(const struct cs_world *w, int machine)
{
    return cs_placed_machines(w) > 0 && w->places[machine].stall.lacks;
}

void cs_stalled_machine_off(struct cs_world *w, int machine)
{
    cs_power_step(w, machine, false);
    (void)cs_machine_cut_off(w, machine, w->names.target);
}

static bool is_frozen(const struct cs_world *w, int machine)
{
    int computer = machine - w->design->n_nodes;
    return computer < 0 ? w->nodes[machine].host == CS_HOST_FROZEN
                        : w->computers[computer].state == CS_CPU_FROZEN;
}

static void set_stalled(struct cs_world *w, int machine, bool stalled)
{
    bool frozen = is_frozen(w, machine);
    if (cs_supply_set(w, &w->places[machine].stall, &frozen, stalled,
                      (struct cs_consequence){cs_power_name(w, machine), w->names.target,
                                              CS_V_FREEZE, CS_V_THAW})) {
        cs_freeze_step(w, machine, frozen);
    }
}

/* Whether the machine's state is yet to change at this instant. */
static bool is_changing(const struct cs_world *w, int machine)
{
    int computer = machine - w->design->n_nodes;
    bool is = false;
    for (int t = 0; t < (computer < 0 ? (int)CS_HOST_TRIGGERS : CS_CPU_TRIGGERS); t++) {
        is = is ||
             cs_due(&w->kernel, computer < 0 ? CS_CAST_HOST : CS_CAST_COMPUTER,
                    (uint32_t)(computer < 0 ? machine : computer), (uint8_t)t) == cs_world_now(w);
    }
    return is;
}

/* How long the hypervisor lets a machine stall; CS_NEVER. */
static cs_time stall_limit(const struct cs_world *w)
{
    const struct cs_hypervisor *hypervisor = &w->design->infrastructure.hypervisor;
    return hypervisor->product == CS_HYPERVISOR_HYPER_V ? hypervisor->pause_minutes * CS_MINUTE
           : hypervisor->protects                       ? protection_delay - disk_timeout
                                                        : CS_NEVER;
}

/* The disk timeout is over. Only a machine whose Windows is up can stall; any other stops (F48). */
static void lose_datastore(struct cs_world *w, int machine)
{
    if (stall_limit(w) == 0 || !(is_frozen(w, machine) || cs_machine_runs(w, machine))) {
        (void)cs_machine_cut_off(w, machine, w->names.target);
        return;
    }
    w->places[machine].stalled_too_long = false;
    set_stalled(w, machine, true);
    cs_timer_set(w, machine, CS_TIMER_STALL, stall_limit(w));
}

/* Hyper-V ends a machine in any case; vSphere only if another host can take it (F45, F47). */
static bool must_end(const struct cs_world *w, int machine)
{
    return w->places[machine].stalled_too_long &&
           (!w->design->infrastructure.hypervisor.protects ||
            can_run(w, cs_machine_domain(w->design, machine)) ||
            has_spare_place(w, cs_placed_machines(w)));
}

static void watch_datastore(struct cs_world *w, int machine, const struct cs_origin *origin)
{
    const struct cs_place_run *place = &w->places[machine];
    if (place->supply.lacks || cs_has_datastore(w, place->domain)) {
        cs_timer_clear(w, machine, CS_TIMER_DATASTORE);
        cs_timer_clear(w, machine, CS_TIMER_STALL);
        set_stalled(w, machine, false);
    } else if (!place->stall.lacks) {
        if (!cs_timer_runs(w, machine, CS_TIMER_DATASTORE)) {
            cs_timer_set(w, machine, CS_TIMER_DATASTORE, disk_timeout);
        }
    } else if (must_end(w, machine)) {
        (void)cs_machine_cut_off(w, machine, w->names.target);
        bring_back(w, machine, origin);
    }
}

static void supply_again(struct cs_world *w, int machine, const struct cs_origin *origin)
{
    if (w->places[machine].supply.lacks) {
        bring_back(w, machine, origin);
    }
}

void cs_machines_follow(struct cs_world *w, const struct cs_origin *origin)
{
    /* Moving home makes room, and machines that are off come before those that stall. */
    static void (*const steps[])(struct cs_world *, int, const struct cs_origin *) = {
        move_home, supply_again, watch_datastore};
    for (size_t step = 0; step < CS_LEN(steps); step++) {
        for (int m = 0; m < cs_placed_machines(w); m++) {
            cs_because(&w->kernel, origin->record);
            steps[step](w, m, origin);
        }
    }
}

void cs_virtual_clock(struct cs_world *w, int machine, uint8_t timer)
{
    uint64_t cause = w->kernel.state->cause;
    if (timer == CS_TIMER_RESTART) {
        w->places[machine].overdue = true;
    } else if (timer == CS_TIMER_STALL) {
        w->places[machine].stalled_too_long = true;
    } else if (timer == CS_TIMER_MOVE_BACK) {
        move(w, machine, cs_machine_domain(w->design, machine));
    } else if (is_changing(w, machine)) { /* that comes first */
        cs_post(&w->kernel, CS_CAST_INFRASTRUCTURE, (uint32_t)machine, timer, 0);
    } else {
        lose_datastore(w, machine);
        cs_because(&w->kernel, cause);
    }
    cs_infrastructure_change(w, w->names.hypervisor, CS_NONE);
}
