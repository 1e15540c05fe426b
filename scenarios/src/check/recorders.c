/* Checks of recording servers and of the failover recording servers that stand in for them. */
#include "scenarios/src/check/recorders.h"

#include <string.h>

#include "scenarios/src/check/checking.h"

/* The recording servers and standbys of a design. Both lists hold places among its components. */
struct cs_recorders {
    const struct cs_design *design;
    int *recorders, *standbys;
    int n_recorders, n_standbys;
    bool *covers;        /* by standby and recorder, each by its place in the lists above */
    const cJSON **items; /* by component */
};

static struct cs_recorders find_recorders(struct cs_arena *arena, const struct cs_design *design)
{
    size_t count = (size_t)design->n_components + 1;
    struct cs_recorders all = {.design = design,
                               .recorders = CS_NEW_ARRAY(arena, int, count),
                               .standbys = CS_NEW_ARRAY(arena, int, count),
                               .items = CS_NEW_ARRAY(arena, const cJSON *, count)};
    int *places = CS_NEW_ARRAY(arena, int, count); /* of each component among the standbys */
    for (int i = 0; i < design->n_components; i++) {
        places[i] = all.n_standbys;
        if (design->components[i].type == CS_C_RECORDING_SERVER) {
            all.recorders[all.n_recorders++] = i;
        } else if (design->components[i].type == CS_C_FAILOVER_RECORDING_SERVER) {
            all.standbys[all.n_standbys++] = i;
        }
    }
    all.covers = CS_NEW_ARRAY(arena, bool, (size_t)all.n_standbys *(size_t)all.n_recorders + 1);
    for (int r = 0; r < all.n_recorders; r++) {
        const struct cs_recorder *it = &design->components[all.recorders[r]].recorder;
        for (int i = 0; i < it->n_standbys; i++) {
            all.covers[places[it->standbys[i]] * all.n_recorders + r] = true;
        }
    }
    return all;
}

static bool covers(const struct cs_recorders *all, int s, int r)
{
    return all->covers[s * all->n_recorders + r];
}

static int domain_of(const struct cs_design *design, int component)
{
    int computer = design->components[component].computer;
    return computer == CS_NONE ? CS_NONE : cs_machine_domain(design, design->n_nodes + computer);
}

static bool is_in(const struct cs_recorders *all, int component, int domain)
{
    return cs_domain_within(all->design, domain_of(all->design, component), domain);
}

/* Whether a standby outside the domain can replace the recorder. With CS_NONE: any standby. */
static bool has_standby_outside(const struct cs_recorders *all, int r, int domain)
{
    for (int s = 0; s < all->n_standbys; s++) {
        if (covers(all, s, r) && !is_in(all, all->standbys[s], domain)) {
            return true;
        }
    }
    return false;
}

static void check_use(struct cs_checking *c, const struct cs_recorders *all, int s)
{
    const struct cs_component *standby = &c->design->components[all->standbys[s]];
    const struct cs_xprotect *xprotect = &c->design->xprotect;
    bool is_used = all->n_recorders == 0;
    for (int r = 0; !is_used && r < all->n_recorders; r++) {
        is_used = covers(all, s, r);
    }
    CS_FIND_IF(!is_used, c, CS_K_XP_STANDBY_UNUSED, all->items[all->standbys[s]],
               "%s protects no recording server: %s", standby->name,
               standby->failover_group != CS_NONE
                   ? cs_arena_printf(c->arena, "none uses its failover group, %s",
                                     xprotect->failover_groups[standby->failover_group].name)
               : xprotect->n_failover_groups > 0 ? "it is in no failover group"
                                                 : "each has a hot standby");
}

/* ---- Where a standby is ---- */

/* False after a finding. */
static bool check_computer(struct cs_checking *c, const struct cs_recorders *all, int s)
{
    const struct cs_component *standby = &c->design->components[all->standbys[s]];
    cs_applies(c, CS_K_XP_STANDBY_APART);
    for (int r = 0; standby->computer != CS_NONE && r < all->n_recorders; r++) {
        const struct cs_component *it = &c->design->components[all->recorders[r]];
        if (it->computer == standby->computer && covers(all, s, r)) {
            cs_find(c, CS_K_XP_STANDBY_APART, cs_place_of(all->items[all->standbys[s]], "Computer"),
                    "%s runs on %s, like %s", standby->name,
                    c->design->computers[it->computer].name, it->name);
            return false;
        }
    }
    return true;
}

/* Whether the recorder's cameras are off when the domain fails: no standby is needed then. */
static bool loses_cameras(const struct cs_recorders *all, int r, int domain)
{
    return all->design->components[all->recorders[r]].recorder.camera_site - 1 == domain;
}

/* A standby fails with all that it protects, and no other one replaces them. */
static void check_domain(struct cs_checking *c, const struct cs_recorders *all, int s)
{
    const struct cs_design *design = c->design;
    int domain = domain_of(design, all->standbys[s]);
    int count = 0;
    int exposed = CS_NONE;
    if (domain == CS_NONE || !cs_is_avoidable(design, domain)) {
        return;
    }
    cs_applies(c, CS_K_XP_STANDBY_DOMAIN);
    for (int r = 0; r < all->n_recorders; r++) {
        if (!covers(all, s, r)) {
            continue;
        }
        if (!is_in(all, all->recorders[r], domain)) {
            return;
        }
        count++;
        exposed = exposed != CS_NONE || has_standby_outside(all, r, domain) ||
                          loses_cameras(all, r, domain)
                      ? exposed
                      : r;
    }
    if (exposed != CS_NONE) {
        cs_find(c, CS_K_XP_STANDBY_DOMAIN, all->items[all->standbys[s]], "%s is in %s, like %s",
                design->components[all->standbys[s]].name,
                design->infrastructure.domains[domain].name,
                count == 1 ? design->components[all->recorders[exposed]].name
                           : cs_arena_printf(c->arena, "all %d recording servers that it protects",
                                             count));
    }
}

/* ---- Whether the pool is large enough ---- */

/* Standbys that are given to recorders, one each. The arrays are by standby. */
struct cs_matching {
    int replaces[CS_COMPONENTS_MAX];
    bool lost[CS_COMPONENTS_MAX], tried[CS_COMPONENTS_MAX];
};

/* Finds a standby for the recorder, if need be by giving another recorder another one. */
static bool assign(const struct cs_recorders *all, struct cs_matching *m, int r)
{
    for (int s = 0; s < all->n_standbys; s++) {
        if (m->lost[s] || m->tried[s] || !covers(all, s, r)) {
            continue;
        }
        m->tried[s] = true;
        if (m->replaces[s] == CS_NONE || assign(all, m, m->replaces[s])) {
            m->replaces[s] = r;
            return true;
        }
    }
    return false;
}

/* How many of the domain's recorders the standbys outside it can replace at best; `count` is set to
 * the number of its recorders. */
static int count_replaced(const struct cs_recorders *all, int domain, int *count)
{
    struct cs_matching m = {0};
    int replaced = 0;
    for (int s = 0; s < all->n_standbys; s++) {
        m.replaces[s] = CS_NONE;
        m.lost[s] = is_in(all, all->standbys[s], domain);
    }
    *count = 0;
    for (int r = 0; r < all->n_recorders; r++) {
        if (is_in(all, all->recorders[r], domain) && !loses_cameras(all, r, domain)) {
            (*count)++;
            memset(m.tried, 0, sizeof m.tried);
            replaced += assign(all, &m, r) ? 1 : 0;
        }
    }
    return replaced;
}

bool cs_recorders_have_standbys(struct cs_arena *arena, const struct cs_design *design)
{
    const struct cs_recorders all = find_recorders(arena, design);
    bool have = all.n_recorders > 0;
    for (int r = 0; have && r < all.n_recorders; r++) {
        have = has_standby_outside(&all, r, CS_NONE);
    }
    return have;
}

void cs_recorders_unreplaced(struct cs_arena *arena, const struct cs_design *design, int *by_domain)
{
    const struct cs_recorders all = find_recorders(arena, design);
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        int count = 0;
        int replaced = count_replaced(&all, d, &count);
        by_domain[d] = count - replaced;
    }
}

/* Whether the domain has every standby, but only `count` of the recorders. Standbys with none but
 * these to replace have a finding of their own. */
static bool has_whole_pool(const struct cs_recorders *all, int domain, int count)
{
    bool serves_others = false;
    for (int s = 0; s < all->n_standbys; s++) {
        if (!is_in(all, all->standbys[s], domain)) {
            return false;
        }
        for (int r = 0; r < all->n_recorders; r++) {
            serves_others = serves_others ||
                            (covers(all, s, r) && !is_in(all, all->recorders[r], domain));
        }
    }
    return count > 0 && serves_others;
}

static void check_pool(struct cs_checking *c, const struct cs_recorders *all)
{
    const struct cs_infrastructure *places = &c->design->infrastructure;
    int worst = CS_NONE;
    int worst_count = 0;
    int worst_replaced = 0;
    int n_short = 0;
    int others[2] = {CS_NONE, CS_NONE}; /* the first two that are short of standbys */
    for (int d = 0; d < places->n_domains; d++) {
        int count = 0;
        int replaced = count_replaced(all, d, &count);
        if (replaced > 0) {
            cs_applies(c, CS_K_XP_POOL);
        }
        const bool is_short = replaced < count && (replaced > 0 || has_whole_pool(all, d, count));
        if (is_short && n_short < 2) {
            others[n_short] = d;
        }
        n_short += is_short;
        if (is_short && count - replaced > worst_count - worst_replaced) {
            worst = d;
            worst_count = count;
            worst_replaced = replaced;
        }
    }
    const char *more = n_short < 2
                           ? ""
                           : cs_arena_printf(c->arena, ". The risk also exists for %s%s",
                                             places->domains[others[others[0] == worst]].name,
                                             n_short > 2 ? " and others" : "");
    if (worst != CS_NONE && worst_count == 1) {
        cs_find(c, CS_K_XP_POOL, cs_place_of(c->xprotect, "Components"),
                "If %s fails, no failover recording server outside it can replace its recording "
                "server%s",
                places->domains[worst].name, more);
    } else if (worst != CS_NONE) {
        cs_find(c, CS_K_XP_POOL, cs_place_of(c->xprotect, "Components"),
                "If %s fails, the failover recording servers outside it can replace %s of its %d "
                "recording servers%s",
                places->domains[worst].name,
                worst_replaced == 0 ? "none" : cs_arena_printf(c->arena, "%d", worst_replaced),
                worst_count, more);
    }
}

void cs_check_recorders(struct cs_checking *c)
{
    const struct cs_recorders all = find_recorders(c->arena, c->design);
    const cJSON *item = cs_first(c->xprotect, "Components");
    for (int i = 0; item != nullptr && i < c->design->n_components; item = item->next, i++) {
        all.items[i] = item;
    }
    for (int r = 0; r < all.n_recorders; r++) {
        CS_FIND_IF(!has_standby_outside(&all, r, CS_NONE), c, CS_K_XP_FAILOVER_RECORDER,
                   all.items[all.recorders[r]], "%s has no failover recording server",
                   c->design->components[all.recorders[r]].name);
    }
    const char *product = cs_text_of(c->xprotect, "Product");
    if (product != nullptr && all.n_standbys > 0) {
        CS_FIND_IF(c->design->xprotect.lacks_standbys, c, CS_K_XP_STANDBY_PRODUCT,
                   cs_json_member(c->xprotect, "Product"),
                   "Failover recording servers need XProtect Expert or Corporate, not %s", product);
    }
    for (int s = 0; s < all.n_standbys; s++) {
        check_use(c, &all, s);
        if (check_computer(c, &all, s)) {
            check_domain(c, &all, s);
        }
    }
    check_pool(c, &all);
}
