/* oracle/rules/virtual_machines.c: where a hypervisor runs its machines, when it restarts them, and
 * what the loss of their datastore does. */
#include "oracle/observed/infrastructure.h"
#include "oracle/rules/rule.h"

#define DATASTORE_TIMEOUT (60 * CS_SECOND) /* infrastructure F21 */

static bool is_virtual(const struct cs_ow_infrastructure *all, int part)
{
    return part >= 0 && all->parts[part].kind == CS_PART_MACHINE && all->parts[part].in >= 0 &&
           all->parts[all->parts[part].in].is_host;
}

/* Whether it is off, and would run if it could. */
static bool waits(const struct cs_observed *world, int machine)
{
    return cs_told_part_down(world, machine) && world->infrastructure->parts[machine].by_supply;
}

static bool can_run_machines(const struct cs_observed *world, int host)
{
    return world->infrastructure->parts[host].is_host && cs_told_powerless(world, host) < 0 &&
           cs_told_has_datastore(world, host);
}

/* For how many more machines of other hosts it has room: it keeps the places of its own (F19). */
static int64_t room_of(const struct cs_ow_infrastructure *all, int host)
{
    const struct cs_ow_part *it = &all->parts[host];
    int64_t room = it->capacity - it->own;
    for (int i = 0; it->capacity > 0 && i < all->count; i++) {
        room -= all->parts[i].kind == CS_PART_MACHINE && all->parts[i].in == host &&
                all->parts[i].home != host;
    }
    return it->capacity > 0 ? room : 1;
}

/* Whether the record may change what a host can do. */
static bool changes_hosts(const struct cs_observed *world, const struct cs_record *record)
{
    const struct cs_ow_infrastructure *all = world->infrastructure;
    if (all == NULL || (record->kind == CS_KIND_STATE && !cs_ow_is_a(record->subject, "array/"))) {
        return false;
    }
    return record->kind == CS_KIND_LINK
               ? record->t_us > 0
               : all->subject < 0 || all->parts[all->subject].kind != CS_PART_MACHINE;
}

/* ---- a change of the host ---- */

static const char *against_move(const struct cs_observed *world, int machine)
{
    const struct cs_ow_infrastructure *all = world->infrastructure;
    const struct cs_ow_part *it = &all->parts[machine];
    if (!all->restarts || !all->parts[it->was_in].is_host) {
        return "it is not under high availability";
    }
    if (!can_run_machines(world, it->in)) {
        return "that is no host with power and the datastore";
    }
    if (it->in == it->home) {
        bool runs = !cs_told_part_down(world, machine);
        return runs && cs_told_parts_cut(world, it->in, it->was_in) ? "the link is cut" : NULL;
    }
    return room_of(all, it->in) < 0              ? "that host has no capacity"
           : !cs_told_part_down(world, machine)  ? "it still runs"
           : !it->by_supply                      ? "it was switched off"
           : can_run_machines(world, it->was_in) ? "its host works"
                                                 : NULL;
}

static void see_move(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_ow_infrastructure *all = of->world->infrastructure;
    if (all == NULL || all->subject < 0 || !cs_same_text(record->what, "in") ||
        all->parts[all->subject].kind != CS_PART_MACHINE || all->parts[all->subject].was_in < 0) {
        return;
    }
    const char *against = against_move(of->world, all->subject);
    if (against != NULL) {
        cs_case_broken(of, record->seq, record->t_us, "%s moves to %s at %s, although %s",
                       record->subject, record->object, cs_case_clock(of, record->t_us), against);
    } else {
        cs_case_kept(of, record->seq);
    }
}

/* ---- the restart ---- */

static void await_restart(struct cs_case *of, const struct cs_record *record, int machine,
                          cs_time least)
{
    cs_time most = of->world->infrastructure->restart_time.most;
    cs_duty_open(of, (struct cs_duty){.who = machine,
                                      .since = record->t_us,
                                      .seq = record->seq,
                                      .number = least,
                                      .due = record->t_us + most});
}

static void see_power(struct cs_case *of, const struct cs_record *record, int machine)
{
    struct cs_duty *duty = cs_duty_find(of, machine, 0);
    bool restarted = cs_ow_is_a(record->from, "hypervisor/");
    if (cs_same_text(record->what, "PowerLoss") && cs_told_is_consequence(record)) {
        await_restart(of, record, machine, of->world->infrastructure->restart_time.least);
    } else if (restarted && duty != NULL && record->t_us < duty->since + duty->number) {
        cs_case_broken(
            of, record->seq, record->t_us,
            "%s is restarted at %s, only %s after it was lost; RestartTime is at least %s",
            record->subject, cs_case_clock(of, record->t_us),
            cs_case_span(of, record->t_us - duty->since), cs_case_span(of, duty->number));
        cs_duty_drop(of, duty);
    } else if (restarted) {
        cs_duty_kept(of, duty);
    } else if (cs_same_text(record->what, "PowerOn")) {
        cs_duty_drop(of, duty);
    }
}

static void see_restart(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_ow_infrastructure *all = of->world->infrastructure;
    if (all == NULL || !all->restarts) {
        return;
    }
    if (changes_hosts(of->world, record)) { /* those that found no host may find one now */
        for (int i = 0; i < all->count; i++) {
            struct cs_duty *duty = is_virtual(all, i) ? cs_duty_find(of, i, 0) : NULL;
            if (is_virtual(all, i) && duty == NULL && waits(of->world, i)) {
                await_restart(of, record, i, 0);
            }
        }
    } else if (record->kind != CS_KIND_STATE && is_virtual(all, all->subject)) {
        see_power(of, record, all->subject);
    }
}

/* Whether nodes that wait for their restart need all free places (F19). A node whose own host works
 * needs none: its place there is kept. */
static bool nodes_need_all(const struct cs_observed *world)
{
    const struct cs_ow_infrastructure *all = world->infrastructure;
    int64_t left = 0;
    for (int i = 0; i < all->count; i++) {
        if (can_run_machines(world, i)) {
            left += all->parts[i].capacity > 0 ? room_of(all, i) : all->count;
        } else if (is_virtual(all, i) && all->parts[i].is.type == CS_OW_NODE) {
            left -= waits(world, i) && !can_run_machines(world, all->parts[i].home);
        }
    }
    return left <= 0;
}

static void due_restart(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_infrastructure *all = world->infrastructure;
    const struct cs_ow_part *it = &all->parts[duty->who];
    bool yields = waits(world, duty->who) && it->is.type == CS_OW_COMPUTER && nodes_need_all(world);
    for (int host = 0; waits(world, duty->who) && host < all->count; host++) {
        if (can_run_machines(world, host) &&
            (host == it->home || (!yields && room_of(all, host) > 0))) {
            cs_case_broken(of, duty->seq, duty->due,
                           "%s is still off at %s, although RestartTime has passed since %s and %s "
                           "can run it",
                           it->subject, cs_case_clock(of, duty->due),
                           cs_case_clock(of, duty->since), all->parts[host].subject);
            return;
        }
    }
}

/* ---- the way home ---- */

static void see_home(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_ow_infrastructure *all = of->world->infrastructure;
    for (int i = 0; changes_hosts(of->world, record) && i < all->count; i++) {
        if (is_virtual(all, i) && all->parts[i].in != all->parts[i].home) {
            cs_duty_now(of, record, i, 0);
        }
    }
}

static void due_home(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_part *parts = world->infrastructure->parts, *it = &parts[duty->who];
    if (it->in == it->home) {
        cs_case_kept(of, duty->seq);
    } else if (!cs_told_part_down(world, duty->who) && can_run_machines(world, it->home) &&
               !cs_told_parts_cut(world, it->in, it->home)) {
        cs_case_broken(of, duty->seq, duty->due, "%s still runs on %s at %s, although %s is back",
                       it->subject, parts[it->in].subject, cs_case_clock(of, duty->due),
                       parts[it->home].subject);
    }
}

/* ---- the datastore ---- */

enum { STOPS, STARTS };

struct lost_datastores {
    struct cs_cells since; /* by host: 1 + when it lost the datastore; 0: it has it */
};

static cs_time *lost_since(struct cs_case *of, int host)
{
    struct lost_datastores *lost = of->memory;
    return cs_case_cell(of, &lost->since, host, sizeof(cs_time));
}

static void follow_datastore(struct cs_case *of, const struct cs_record *record, int host)
{
    cs_time *since = lost_since(of, host);
    bool has = cs_told_has_datastore(of->world, host);
    if (has && *since != 0) {
        *since = 0;
        cs_duty_drop(of, cs_duty_find(of, host, STOPS));
        cs_duty_now(of, record, host, STARTS);
    } else if (!has && *since == 0) {
        *since = record->t_us + 1;
        cs_duty_open(of, (struct cs_duty){.who = host,
                                          .whom = STOPS,
                                          .since = record->t_us,
                                          .seq = record->seq,
                                          .due = record->t_us + DATASTORE_TIMEOUT});
    }
}

static void see_datastore(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_ow_infrastructure *all = of->world->infrastructure;
    if (all == NULL || !all->shared_datastore || cs_same_text(record->what, "initially")) {
        return;
    }
    for (int i = 0; changes_hosts(of->world, record) && i < all->count; i++) {
        if (all->parts[i].is_host) {
            follow_datastore(of, record, i);
        }
    }
    if (record->kind == CS_KIND_FAULT && cs_ow_is_a(record->from, "target/") && all->subject >= 0) {
        cs_time since = is_virtual(all, all->subject) ? *lost_since(of, all->parts[all->subject].in)
                                                      : 0;
        if (since == 0 || record->t_us < since - 1 + DATASTORE_TIMEOUT) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s stops at %s, although its datastore has not been away for 60 s",
                           record->subject, cs_case_clock(of, record->t_us));
        }
    }
}

static void due_datastore(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_infrastructure *all = world->infrastructure;
    for (int i = 0; i < all->count; i++) {
        if (all->parts[i].kind != CS_PART_MACHINE || all->parts[i].in != duty->who) {
            continue;
        }
        if (duty->whom == STOPS ? cs_told_part_down(world, i)
                                : !waits(world, i) || !can_run_machines(world, duty->who)) {
            cs_case_kept(of, duty->seq);
        } else {
            cs_case_broken(of, duty->seq, duty->due,
                           "%s is %s at %s, although its datastore has been %s since %s",
                           all->parts[i].subject, duty->whom == STOPS ? "not off" : "off",
                           cs_case_clock(of, duty->due), duty->whom == STOPS ? "away" : "back",
                           cs_case_clock(of, duty->since));
        }
    }
}

#define HOSTS (CS_SEES(FAULT) | CS_SEES(REPAIR) | CS_SEES(STATE) | CS_SEES(LINK))

const struct cs_rule_code cs_rules_virtual_machines[] = {
    {{"SAFE-VM-HOST", "A virtual machine moves only to a host that can run it",
      "infrastructure F14, F17 (D), F18 (I), F19, F20 (assumed)", "a machine changes its host",
      "the hypervisor has high availability; the new host has power, the datastore and capacity; "
      "the machine returns home, or was lost with its host or datastore",
      "it moves without high availability, to a host that is full, or from one that is only "
      "isolated"},
     .kinds = CS_SEES(LINK),
     .see = see_move},
    {{"INFRA-VM-RESTART", "High availability restarts the machines of a lost host",
      "infrastructure F14, F16 (D), F15 (F), F19, F21 (assumed)",
      "a virtual machine under high availability is lost with its host or datastore",
      "it is switched on after RestartTime, if a host has power, the datastore and capacity; else "
      "within RestartTime of when one has. Not if it is a computer, and nodes that wait need all "
      "free places",
      "it is switched on earlier, or stays off"},
     .kinds = HOSTS,
     .wakes = CS_WITH_INFRASTRUCTURE,
     .see = see_restart,
     .due = due_restart},
    {{"INFRA-VM-HOME", "A virtual machine returns to its own host", "infrastructure F20 (assumed)",
      "a machine runs on another host, and its own has power, the datastore and a link to that one",
      "it is on its own host at that instant", "it stays where it is"},
     .kinds = HOSTS,
     .wakes = CS_WITH_INFRASTRUCTURE,
     .see = see_home,
     .due = due_home},
    {{"INFRA-DATASTORE", "Virtual machines stop without their datastore",
      "infrastructure F21 (assumed)", "a host loses access to a shared datastore, or gets it back",
      "its machines stop after 60 s without it, and start when it is back",
      "a machine stops earlier, continues to run, or stays off"},
     .kinds = HOSTS,
     .memory = sizeof(struct lost_datastores),
     .wakes = CS_WITH_INFRASTRUCTURE,
     .see = see_datastore,
     .due = due_datastore},
};
const size_t cs_rules_virtual_machines_count = CS_LEN(cs_rules_virtual_machines);
