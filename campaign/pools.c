/* Compares servers by a digest of all that makes their downtime differ, and names the classes. */
#include "campaign/pools.h"

#include <string.h>

#include "campaign/measure.h"
#include "campaign/takeovers.h"
#include "models/actions/hazards.h"
#include "models/design/capacity.h"

enum { MOST_NAMED = 2 };

struct finder {
    struct cs_arena *arena;
    const struct cs_world *w;
    const struct cs_design *design;
    const struct cs_measures *measures;
    const uint64_t *takeovers; /* by component */
    uint64_t *failures;        /* a digest of them, by computer and then by fault domain */
    struct cs_server_pool *list;
    int count;
    int *class_of;
};

bool cs_is_same_target(const struct cs_service_target *a, const struct cs_service_target *b)
{
    if (a == nullptr || b == nullptr) {
        return a == b;
    }
    bool is = cs_are_same_uptimes(a->uptimes, b->uptimes) &&
              cs_are_same_losses(&a->losses, &b->losses) &&
              a->longest_outage == b->longest_outage && a->open_size == b->open_size &&
              memcmp(a->after, b->after, sizeof a->after) == 0 &&
              memcmp(&a->accepted, &b->accepted, sizeof a->accepted) == 0;
    for (int i = 0; is && i < CS_PERIODS; i++) {
        is = a->uptimes[i].accepted == b->uptimes[i].accepted;
    }
    for (int i = 0; is && i < a->losses.count; i++) {
        is = a->losses.list[i].accepted == b->losses.list[i].accepted;
    }
    return is;
}

/* ---- What a server is like ---- */

static uint64_t add_timings(uint64_t digest, const struct cs_duration *timings)
{
    for (int i = 0; timings != nullptr && i < CS_TIMINGS; i++) {
        digest = cs_mix(digest, cs_dist_digest(&timings[i].dist));
    }
    return digest;
}

/* Sums, so that the order of the failures is lost. */
static void digest_failures(struct finder *f)
{
    const struct cs_design *design = f->design;
    size_t places = (size_t)design->n_computers + (size_t)design->infrastructure.n_domains;
    f->failures = CS_NEW_ARRAY(f->arena, uint64_t, places + 1);
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        uint64_t times = cs_mix(cs_dist_digest(&hazard->every.dist), (uint64_t)hazard->crew);
        times = cs_mix(times, cs_dist_digest(&hazard->repair.dist));
        for (int i = 0; i < hazard->n_strikes && !hazard->never; i++) {
            const struct cs_action_spec *step = &hazard->steps[i];
            uint64_t digest = cs_mix(cs_mix(times, step->verb), step->chance_ppm);
            const int computer = cs_computer_struck(design, step);
            if (computer != CS_NONE) {
                f->failures[computer] += digest;
            }
            if (step->domain != CS_NONE && step->to_domain == CS_NONE) {
                f->failures[design->n_computers + step->domain] += digest;
            }
        }
    }
}

static int domain_of(const struct cs_design *design, int computer)
{
    return computer == CS_NONE ? CS_NONE : cs_machine_domain(design, design->n_nodes + computer);
}

enum { SHARED = 1, OWN = 2 };

/* The kinds of standby that a recorder has outside of the fault domain; with CS_NONE, anywhere. */
static int standbys_outside(const struct finder *f, int recorder, int domain)
{
    const struct cs_design *design = f->design;
    int kinds = 0;
    const struct cs_recorder *it = &design->components[recorder].recorder;
    for (int i = 0; i < it->n_standbys; i++) {
        const struct cs_component *standby = &design->components[it->standbys[i]];
        if (!cs_domain_within(design, domain_of(design, standby->computer), domain)) {
            kinds |= standby->stands_in_for == CS_NONE ? SHARED : OWN;
        }
    }
    return kinds;
}

/* The limits that a recording server's video meets; 0 if none is given. */
static uint64_t digest_capacity(const struct cs_design *design, const struct cs_recorder *it)
{
    uint64_t limits = 0;
    for (int i = 0; it->bit_rate > 0 && i < it->n_standbys; i++) {
        const struct cs_standby_size *size = &design->components[it->standbys[i]].size;
        limits |= (size->storage | size->intake) == 0
                      ? 0
                      : cs_mix((uint64_t)size->storage, (uint64_t)size->intake);
    }
    for (int d = 0; it->bit_rate > 0 && d < design->infrastructure.n_domains; d++) {
        limits += (uint64_t)design->infrastructure.domains[d].bandwidth;
    }
    return limits == 0
               ? 0
               : cs_mix(cs_mix(limits, (uint64_t)cs_intake_of(it)), (uint64_t)it->recorded_ppm);
}

static uint64_t digest_server(const struct finder *f, int c)
{
    const struct cs_design *design = f->design;
    const struct cs_component *component = &design->components[c];
    uint64_t digest = cs_hash_text(component->manager.text == nullptr ? ""
                                                                      : component->manager.text);
    digest = add_timings(digest, component->timings);
    if (component->computer == CS_NONE) {
        return cs_mix(digest, (uint64_t)c); /* like no other */
    }
    const struct cs_computer *computer = &design->computers[component->computer];
    int domain = domain_of(design, component->computer);
    digest = cs_mix(add_timings(digest, computer->timings), f->failures[component->computer]);
    if (component->type != CS_C_RECORDING_SERVER) {
        return cs_mix(cs_mix(digest, (uint64_t)computer->network), (uint64_t)domain);
    }
    digest = cs_mix(digest, (uint64_t)standbys_outside(f, c, CS_NONE));
    digest += digest_capacity(design, &component->recorder);
    const int site = component->recorder.camera_site - 1;
    if (site != CS_NONE) {
        digest = cs_mix(digest, f->failures[design->n_computers + site] +
                                    cs_domain_within(design, domain, site));
    }
    for (; domain != CS_NONE; domain = design->infrastructure.domains[domain].parent) {
        digest = cs_mix(digest, design->infrastructure.domains[domain].type);
        digest = cs_mix(digest, (uint64_t)standbys_outside(f, c, domain));
        digest = cs_mix(digest, f->failures[design->n_computers + domain]);
    }
    return digest;
}

/* ---- Names ---- */

static const struct cs_component *component_of(const struct finder *f, int service)
{
    return &f->design->components[f->w->clients[service].component];
}

static const char *machine_of(const struct finder *f, int service)
{
    const struct cs_component *component = component_of(f, service);
    return component->computer == CS_NONE ? component->name
                                          : f->design->computers[component->computer].name;
}

/* The outermost fault domain that has the members of a class and no other of the whole pool. */
static int domain_of_class(const struct finder *f, const struct cs_server_pool *pool)
{
    const struct cs_server_pool *whole = &f->list[pool->whole];
    int found = CS_NONE;
    for (int domain = domain_of(f->design, component_of(f, pool->members[0])->computer);
         domain != CS_NONE; domain = f->design->infrastructure.domains[domain].parent) {
        bool is_exact = true;
        for (int i = 0; is_exact && i < whole->n_members; i++) {
            int service = whole->members[i];
            int inner = domain_of(f->design, component_of(f, service)->computer);
            is_exact = cs_domain_within(f->design, inner, domain) ==
                       (&f->list[f->class_of[service]] == pool);
        }
        found = is_exact ? domain : found;
    }
    return found;
}

/* Whether the class has all servers with a standby, or all without one. */
static bool differs_by_standby(const struct finder *f, const struct cs_server_pool *pool, bool *has)
{
    const struct cs_server_pool *whole = &f->list[pool->whole];
    *has = standbys_outside(f, f->w->clients[pool->members[0]].component, CS_NONE) != 0;
    int count = 0;
    for (int i = 0; i < whole->n_members; i++) {
        int component = f->w->clients[whole->members[i]].component;
        count += (standbys_outside(f, component, CS_NONE) != 0) == *has;
    }
    return count == pool->n_members;
}

static const char *name_pool(const struct finder *f, const struct cs_server_pool *pool)
{
    const int *members = pool->members;
    const struct cs_client_type *type = &cs_client_types[f->w->clients[members[0]].type];
    const char *noun = cs_arena_printf(f->arena, "%ss", pool->machine);
    int count = pool->n_members;
    if (&f->list[pool->whole] == pool) {
        return cs_arena_printf(f->arena, "%s (%s of %d %s)", type->name,
                               pool->n_classes == 0 ? "each" : "average", count, noun);
    }
    if (count <= MOST_NAMED) {
        return cs_arena_printf(f->arena, "%s %s %s%s%s", type->name,
                               strcmp(pool->machine, "workstation") == 0 ? "at" : "on",
                               machine_of(f, members[0]), count > 1 ? " or " : "",
                               count > 1 ? machine_of(f, members[1]) : "");
    }
    bool has = false;
    int domain = domain_of_class(f, pool);
    const char *which = differs_by_standby(f, pool, &has)
                            ? (has ? "with a standby" : "without a standby")
                        : domain != CS_NONE
                            ? cs_arena_printf(f->arena, "in %s",
                                              f->design->infrastructure.domains[domain].name)
                            : cs_arena_printf(f->arena, "like %s", machine_of(f, members[0]));
    return cs_arena_printf(f->arena, "%s (each of %d %s %s)", type->name, count, noun, which);
}

/* ---- Pools ---- */

/* The one computer that a default failure strikes; CS_NONE. */
static int computer_struck(const struct cs_hazard *hazard)
{
    return hazard->kind != CS_NONE && hazard->kind != CS_HZ_SITE_POWER && hazard->n_strikes > 0
               ? hazard->steps[0].computer
               : CS_NONE;
}

static bool strikes_some(const struct finder *f, const struct cs_server_pool *pool,
                         const struct cs_hazard *hazard)
{
    if (hazard == nullptr || hazard->n_strikes == 0 || hazard->steps->verb != CS_V_FAIL_DOMAIN) {
        return false;
    }
    int inside = 0;
    for (int i = 0; i < pool->n_members; i++) {
        const int domain = domain_of(f->design, component_of(f, pool->members[i])->computer);
        inside += cs_domain_within(f->design, domain, hazard->steps->domain);
    }
    return inside > 0 && inside < pool->n_members;
}

static void join_causes(const struct finder *f, struct cs_server_pool *pool)
{
    int count = f->measures->n_causes;
    int *causes = CS_NEW_ARRAY(f->arena, int, (size_t)count);
    bool *is_own = CS_NEW_ARRAY(f->arena, bool, (size_t)count);
    bool *is_partial = CS_NEW_ARRAY(f->arena, bool, (size_t)count);
    bool *is_member = CS_NEW_ARRAY(f->arena, bool, (size_t)f->design->n_computers + 1);
    int firsts[CS_HAZARD_KINDS] = {0}; /* by kind: its first own cause + 1 */
    for (int i = 0; pool->n_members > 1 && i < pool->n_members; i++) {
        int computer = component_of(f, pool->members[i])->computer;
        if (computer != CS_NONE) {
            is_member[computer] = true;
        }
    }
    for (int c = 0; c < count; c++) {
        const struct cs_hazard *hazard = c < count - CS_CAUSE_OTHERS ? &f->design->hazards[c]
                                                                     : nullptr;
        int computer = hazard != nullptr ? computer_struck(hazard) : CS_NONE;
        is_own[c] = computer != CS_NONE && is_member[computer];
        is_partial[c] = strikes_some(f, pool, hazard);
        if (is_own[c] && firsts[hazard->kind] == 0) {
            firsts[hazard->kind] = c + 1;
        }
        causes[c] = is_own[c] ? firsts[hazard->kind] - 1 : c;
    }
    pool->causes = causes;
    pool->is_own = is_own;
    pool->strikes_some = is_partial;
}

/* Adds the pool of those among the services first … end - 1 whose `like` is `leader`; with CS_NONE,
 * of all. */
static void add_pool(struct finder *f, int first, int end, const int *like, int leader)
{
    int *members = CS_NEW_ARRAY(f->arena, int, (size_t)(end - first));
    struct cs_server_pool *pool = &f->list[f->count];
    for (int s = first; s < end; s++) {
        if (leader == CS_NONE || like[s] == leader) {
            members[pool->n_members++] = s;
            f->class_of[s] = f->count;
        }
    }
    enum cs_component_id type = component_of(f, first)->type;
    pool->machine = type == CS_C_SMART_CLIENT || type == CS_C_MANAGEMENT_CLIENT ? "workstation"
                                                                                : "server";
    pool->members = members;
    pool->id = leader != CS_NONE ? f->measures->subjects[leader]
                                 : cs_arena_printf(f->arena, "client/%s",
                                                   cs_client_types[f->w->clients[first].type].name);
    join_causes(f, pool);
    f->count++;
}

/* The services first … end - 1 are of one type. */
static void add_type(struct finder *f, int first, int end)
{
    uint64_t *digests = CS_NEW_ARRAY(f->arena, uint64_t, (size_t)end);
    int *like = CS_NEW_ARRAY(f->arena, int, (size_t)end); /* the first service that is like it */
    const struct cs_service_target **targets = f->measures->targets;
    int classes = 0, whole = f->count;
    for (int s = first; s < end; s++) {
        int component = f->w->clients[s].component;
        digests[s] = digest_server(f, component) + f->takeovers[component];
        if (targets[s] != nullptr && targets[s]->losses.count > 0) {
            digests[s] += (uint64_t)targets[s]->edge_storage;
        }
        like[s] = first;
        while (digests[like[s]] != digests[s] || !cs_is_same_target(targets[like[s]], targets[s])) {
            like[s]++;
        }
        classes += like[s] == s;
    }
    add_pool(f, first, end, like, CS_NONE);
    for (int s = first; classes > 1 && s < end; s++) {
        if (like[s] == s) {
            add_pool(f, first, end, like, s);
        }
    }
    f->list[whole].n_classes = f->count - whole - 1;
    for (int p = whole; p < f->count; p++) {
        f->list[p].whole = whole;
        f->list[p].name = name_pool(f, &f->list[p]);
    }
}

struct cs_pools cs_pools_find(struct cs_arena *arena, const struct cs_world *w,
                              const struct cs_measures *measures)
{
    struct finder f = {
        .arena = arena,
        .w = w,
        .design = w->design,
        .measures = measures,
        .takeovers = cs_takeover_digests(arena, w->design),
        .list = CS_NEW_ARRAY(arena, struct cs_server_pool, 2 * (size_t)w->n_clients + 1),
        .class_of = CS_NEW_ARRAY(arena, int, (size_t)measures->n_services + 1)};
    digest_failures(&f);
    for (int s = 0; s < measures->n_services; s++) {
        f.class_of[s] = CS_NONE;
    }
    for (int first = 0, end = 0; first < w->n_clients; first = end) { /* they are sorted by type */
        while (end < w->n_clients && w->clients[end].type == w->clients[first].type) {
            end++;
        }
        if (end - first > 1) {
            add_type(&f, first, end);
        }
    }
    struct cs_text text = {0};
    for (int s = 0; s < measures->n_services; s++) {
        cs_text_printf(&text, "%d ", f.class_of[s]);
    }
    cs_text_puts(&text, ".");
    uint64_t digest = cs_hash_text(text.bytes);
    cs_text_free(&text);
    return (struct cs_pools){f.list, f.count, f.class_of, digest};
}
