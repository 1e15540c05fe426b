/* Candidates that raise a timeout until it outlasts a short failure: a stall of the storage, or a
 * pause of a node or network. The failures are those of the run, or else those of the design. */
#include <inttypes.h>

#include "language/english/remedies.h"
#include "language/numbers.h"
#include "models/actions/restores.h"
#include "outcome/index.h"
#include "scenarios/src/reader/design/unused.h"
#include "study/advice/finders.h"

enum { LENGTHS_MOST = 3 };

/* A timeout, and the failures that it can outlast. */
struct timeout {
    cs_time now;     /* for which it waits */
    cs_time usual;   /* its default, which is a remedy of its own */
    cs_time advised; /* the most that its maker recommends, which gets no further margin; 0: none */
    cs_time longest; /* that is proposed */
    cs_time step;    /* proposals are multiples of it */
    bool (*outlasts)(const struct cs_design *design, enum cs_verb_id verb);
    cs_time waits[LENGTHS_MOST]; /* that would outlast them: the longest first, and all different */
    int count;
};

static cs_time rounded_up(cs_time time, cs_time step)
{
    return (time + step - 1) / step * step;
}

/* Takes note of a failure. The wait gets a margin of a fifth, and of at least 2 s; both assumed. */
static void note_length(struct timeout *it, cs_time length)
{
    const cs_time least = length + 2 * CS_SECOND;
    if (length <= 0 || least <= it->now || least > it->longest) {
        return;
    }
    cs_time wait = rounded_up(length / 5 > 2 * CS_SECOND ? length + length / 5 : least, it->step);
    wait = least <= it->advised && wait > it->advised ? it->advised : wait;
    wait = wait <= it->usual ? 0 : wait < it->longest ? wait : it->longest;
    for (int i = 0; i < LENGTHS_MOST && wait > 0 && wait != it->waits[i]; i++) {
        if (wait > it->waits[i]) {
            const cs_time shorter = it->waits[i];
            it->waits[i] = wait;
            wait = shorter;
            it->count += shorter == 0;
        }
    }
}

static bool is_outlasted(const struct cs_evidence *e, const struct timeout *it,
                         const struct cs_record *fault)
{
    for (enum cs_verb_id verb = 0; verb < CS_VERBS; verb++) {
        if (it->outlasts(e->scenario->design, verb) &&
            cs_is_told_action(fault, CS_KIND_FAULT, verb)) {
            return true;
        }
    }
    return false;
}

static void note_run(const struct cs_evidence *e, struct timeout *it)
{
    const struct cs_records faults = cs_records_of(e->story, CS_KIND_FAULT);
    const struct cs_records repairs = cs_records_of(e->story, CS_KIND_REPAIR);
    for (size_t i = 0, first = 0; i < faults.count; i++) {
        const struct cs_record *fault = faults.list[i];
        while (first < repairs.count && repairs.list[first] < fault) {
            first++;
        }
        for (size_t k = first; k < repairs.count && is_outlasted(e, it, fault) &&
                               repairs.list[k]->t_us - fault->t_us <= it->longest;
             k++) {
            if (cs_same_text(repairs.list[k]->subject, fault->subject)) {
                note_length(it, repairs.list[k]->t_us - fault->t_us);
                break;
            }
        }
    }
}

/* A failure counts if it usually exceeds the timeout, or does so once in five years (assumed). */
static void note_design(const struct cs_design *design, struct timeout *it)
{
    for (const struct cs_hazard *hazard = design->hazards;
         hazard < design->hazards + design->n_hazards; hazard++) {
        if (hazard->never || !cs_hazard_is_stall(hazard) ||
            !it->outlasts(design, hazard->steps->verb)) {
            continue;
        }
        const struct cs_dist *length = &hazard->repair.dist;
        const double beyond = cs_dist_survival(
            length, it->now > 2 * CS_SECOND ? it->now - 2 * CS_SECOND : 0);
        if (beyond >= 0.5 ||
            beyond * 5.0 * (double)CS_YEAR >= (double)cs_dist_mean(&hazard->every.dist)) {
            const cs_time most = it->longest - 2 * CS_SECOND;
            note_length(it, cs_dist_mean(length));
            note_length(it, cs_dist_mean(length) > most || cs_dist_slowest(length) < most
                                ? cs_dist_slowest(length)
                                : most);
        }
    }
}

/* Returns the wait at this place; 0: there is none. */
static cs_time wait_at(const struct cs_evidence *e, struct timeout *it, int place,
                       struct cs_candidate *c)
{
    if (e->story != nullptr) {
        note_run(e, it);
    } else {
        note_design(e->scenario->design, it);
    }
    const cs_time wait = place < it->count ? it->waits[place] : 0;
    if (wait > 0) {
        c->words.other = cs_say_span(e->arena, (double)(wait - it->now));
        c->detail = cs_arena_printf(e->arena, "%" PRId64 "s", wait / CS_SECOND);
    }
    return wait;
}

static void set_property(const struct cs_evidence *e, enum cs_prop_id property, int64_t value,
                         struct cs_candidate *c)
{
    const char *text = cs_arena_printf(e->arena, "%" PRId64, value);
    cs_candidate_set(e->arena, c, text, "Cluster.%s", cs_props[property].name);
}

/* The title names the property. */
static void name_property(const struct cs_evidence *e, enum cs_prop_id property, int64_t value,
                          struct cs_candidate *c)
{
    c->words.name = cs_props[property].name;
    c->words.now = cs_arena_printf(e->arena, "%" PRId64,
                                   e->scenario->design->props[property].value);
    c->words.value = cs_arena_printf(e->arena, "%" PRId64, value);
}

/* A further property that must be set with the one in the title. */
static void name_further(const struct cs_evidence *e, enum cs_prop_id property, int64_t value,
                         struct cs_candidate *c)
{
    const char *also = CS_FILLED(e->arena, cs_advice_language(), CS_T_ADVICE_OUTLAST_ALSO,
                                 {"name", cs_props[property].name},
                                 {"value", cs_arena_printf(e->arena, "%" PRId64, value)});
    c->words.where = c->words.where == nullptr
                         ? also
                         : cs_arena_printf(e->arena, "%s %s", c->words.where, also);
}

static bool is_network_fault(enum cs_verb_id verb)
{
    return verb == CS_V_FAIL_NETWORK || verb == CS_V_PULL_CABLE || verb == CS_V_FAIL_SWITCH ||
           verb == CS_V_CUT_LINK;
}

/* ---- The storage ---- */

static bool stalls_storage(const struct cs_design *design, enum cs_verb_id verb)
{
    return verb == CS_V_FAIL_STORAGE || verb == CS_V_FAIL_CONTROLLER || verb == CS_V_FAIL_ARRAY ||
           (is_network_fault(verb) && (design->storage_networks != 0 || verb == CS_V_CUT_LINK));
}

bool cs_propose_io_timeout(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const enum cs_prop_id property = design->multipath == CS_MULTIPATH_MPIO
                                         ? CS_P_PDO_REMOVE_PERIOD
                                         : CS_P_MAX_REQUEST_HOLD_TIME;
    if (place >= LENGTHS_MOST || !cs_property_applies(design, property)) {
        return false;
    }
    struct timeout it = {.now = design->props[property].value * CS_SECOND,
                         .usual = cs_props[property].defaults[design->windows] * CS_SECOND,
                         .longest = CS_LONGEST_STALL + CS_LONGEST_STALL / 5,
                         .step = 30 * CS_SECOND,
                         .outlasts = stalls_storage};
    if (design->infrastructure.mirror.present && cs_may_happen(e, CS_V_FAIL_ARRAY)) {
        note_length(&it, cs_dist_slowest(&design->infrastructure.timings[CS_T_MIRROR_SWITCH].dist));
    }
    const cs_time wait = wait_at(e, &it, place, c);
    if (wait > 0) {
        name_property(e, property, wait / CS_SECOND, c);
        set_property(e, property, wait / CS_SECOND, c);
    }
    return wait > 0;
}

/* ---- Heartbeats ---- */

static bool stops_heartbeats(const struct cs_design *design, enum cs_verb_id verb)
{
    (void)design;
    return verb == CS_V_FREEZE || verb == CS_V_LOSE_PACKETS || is_network_fault(verb);
}

static bool raise_pair_timeout(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    struct timeout it = {.now = e->scenario->design->pair.props[CS_P_PAIR_TIMEOUT].value,
                         .longest = 2 * CS_MINUTE, /* as in a cluster */
                         .step = 5 * CS_SECOND,
                         .outlasts = stops_heartbeats};
    const cs_time wait = wait_at(e, &it, place, c);
    if (wait > 0) {
        c->words.name = cs_props[CS_P_PAIR_TIMEOUT].name;
        c->words.now = cs_say_span(e->arena, (double)it.now);
        c->words.value = cs_say_span(e->arena, (double)wait);
        cs_candidate_set(e->arena, c, c->detail, "ManagementServerFailover.%s", c->words.name);
    }
    return wait > 0;
}

/* The primary gives up its role when half of its lease has passed. That must be before the others
 * remove its node (availability A19). */
static void extend_leases(const struct cs_evidence *e, cs_time wait, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const int64_t wanted = 2 * (wait - CS_SECOND) / 1000, most = cs_props[CS_P_LEASE_TIMEOUT].most;
    const int64_t lease = wanted < most ? wanted : most;
    const size_t before = c->changes.count;
    for (int g = 0; g < design->sql.n_groups; g++) {
        const struct cs_resource *it = &design->resources[design->sql.groups[g].resource];
        if (it->props[CS_P_LEASE_TIMEOUT].value < lease) {
            cs_candidate_set(e->arena, c, cs_arena_printf(e->arena, "%" PRId64, lease),
                             "Groups[%s].Resources[%s].LeaseTimeout",
                             design->groups[it->group].name, it->name);
        }
    }
    if (c->changes.count > before) {
        name_further(e, CS_P_LEASE_TIMEOUT, lease, c);
    }
}

static const struct route {
    enum cs_prop_id delay, threshold;
} routes[] = {{CS_P_SAME_SUBNET_DELAY, CS_P_SAME_SUBNET_THRESHOLD},
              {CS_P_CROSS_SUBNET_DELAY, CS_P_CROSS_SUBNET_THRESHOLD},
              {CS_P_CROSS_SITE_DELAY, CS_P_CROSS_SITE_THRESHOLD}};

static void raise_thresholds(const struct cs_evidence *e, cs_time wait, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int64_t same_subnet = 0; /* CrossSubnetThreshold should be no lower than SameSubnetThreshold. */
    for (const struct route *it = routes; it < routes + CS_LEN(routes); it++) {
        const bool applies = cs_property_applies(design, it->threshold);
        const cs_time delay = design->props[it->delay].value * 1000;
        int64_t beats = applies ? rounded_up(wait, delay) / delay : 0;
        beats = it->threshold == CS_P_CROSS_SUBNET_THRESHOLD && same_subnet > beats ? same_subnet
                                                                                    : beats;
        beats = beats < cs_props[it->threshold].most ? beats : cs_props[it->threshold].most;
        if (beats > 0 && beats > design->props[it->threshold].value) {
            (c->changes.count == 0 ? name_property : name_further)(e, it->threshold, beats, c);
            set_property(e, it->threshold, beats, c);
            same_subnet = it == routes ? beats : same_subnet;
        }
    }
}

bool cs_propose_tolerance(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    c->title = CS_T_ADVICE_OUTLAST;
    c->drawback = CS_T_ADVICE_OUTLAST_BUT;
    if (place >= LENGTHS_MOST || design->pair.present) {
        return place < LENGTHS_MOST && raise_pair_timeout(e, place, c);
    }
    struct timeout it = {.now = CS_NEVER,
                         .advised = 40 * CS_SECOND /* facts N6 */,
                         .step = 5 * CS_SECOND,
                         .outlasts = stops_heartbeats};
    for (const struct route *route = routes; route < routes + CS_LEN(routes); route++) {
        if (!cs_property_applies(design, route->threshold) ||
            design->props[route->delay].value == CS_ABSENT) {
            continue;
        }
        const cs_time delay = design->props[route->delay].value * 1000;
        if (delay * design->props[route->threshold].value < it.now) {
            it.now = delay * design->props[route->threshold].value;
            it.usual = delay * cs_props[route->threshold].defaults[design->windows];
            it.longest = delay * cs_props[route->threshold].most;
        }
    }
    const cs_time wait = it.now == CS_NEVER ? 0 : wait_at(e, &it, place, c);
    if (wait > 0) {
        raise_thresholds(e, wait, c);
        extend_leases(e, wait, c);
    }
    return c->changes.count > 0;
}
