/* Samples placements of the roles, and chooses a few representative ones. */
#include "study/evaluation/failures/placements.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/findings.h"
#include "language/language.h"
#include "models/actions/hazards.h"
#include "models/cluster/placement.h"
#include "models/cluster/years.h"
#include "models/infrastructure/mirror.h"
#include "models/pair/pair.h"
#include "models/run.h"
#include "models/sql/hosting.h"
#include "models/world.h"
#include "study/evaluation/failures/arrays.h"
#include "study/evaluation/failures/node_classes.h"

constexpr int DRAWS = 1024; /* a share of 50 % is then accurate to 3 points (two standard errors) */
constexpr int FEW_ROLES = 2; /* up to this many roles, shares are exact for the failed node */
/* Usual number of placements; more only to put each role on each kind of node. */
constexpr int USUAL = 4;
constexpr int MOST_PEERS = 6;

struct drawn {
    int8_t *owners; /* by role */
    size_t times;
    const struct cs_placement *placement, *with_other_array; /* NULL until they are chosen */
};

/* Failures that tell the same nodes apart share their placements. */
struct view {
    int kinds[CS_NODES_MAX]; /* by node: the first node that the failure treats alike */
    int struck;              /* the one failed node, if the cluster has over two; or CS_NONE */
    bool sees_arrays;        /* the failure's effect depends on which array serves */
    bool sees_splits;        /* and on whether the roles are together */
    struct cs_placement_choice choice;
    struct drawn *chosen[CS_MOST_PLACEMENTS + CS_MOST_SPLIT_PLACEMENTS];
    struct view *next;
};

struct cs_placements {
    struct cs_arena *arena;
    const struct cs_design *design;
    struct drawn *drawn; /* distinct placements; the first is as designed */
    size_t count;
    int classes[CS_NODES_MAX]; /* by node: the first that is identical */
    double other_array;        /* share of the time in which the second array serves */
    struct view *views;
    /* The groups whose places relative to each other matter, with the nodes that can take them. */
    struct peer {
        int group;
        cs_nodes takers;
    } peers[MOST_PEERS];
    int n_peers;
};

/* ---- Drawing ---- */

static void count_owners(struct cs_placements *all, const struct cs_world *w, size_t times)
{
    int roles = all->design->n_groups;
    for (size_t i = 0; i < all->count; i++) {
        int g = 0;
        while (g < roles && all->drawn[i].owners[g] == w->groups[g].owner) {
            g++;
        }
        if (g == roles) {
            all->drawn[i].times += times;
            return;
        }
    }
    int8_t *owners = CS_NEW_ARRAY(all->arena, int8_t, (size_t)roles + 1);
    for (int g = 0; g < roles; g++) {
        owners[g] = w->groups[g].owner;
    }
    all->drawn[all->count++] = (struct drawn){.owners = owners, .times = times};
}

/* A name as the value of --set, where one that looks like a number needs quotes. */
static const char *as_value(struct cs_arena *arena, const char *name)
{
    return strspn(name, "0123456789-") > 0 ? cs_arena_printf(arena, "\"%s\"", name) : name;
}

const struct cs_placement *cs_swapped_pair(struct cs_arena *arena, const struct cs_design *design)
{
    static const char *const members[CS_PAIR_NODES] = {"Secondary", "Primary"};
    const char **changes = CS_NEW_ARRAY(arena, const char *, CS_PAIR_NODES);
    for (int n = 0; n < CS_PAIR_NODES; n++) {
        changes[n] = cs_arena_printf(
            arena, "ManagementServerFailover.%s=%s", members[n],
            as_value(arena, design->computers[design->pair.computers[n]].name));
    }
    const char *where = CS_FILLED(
        arena, cs_languages[0], CS_T_ON_MACHINE,
        {"name", design->computers[design->pair.computers[CS_SECONDARY]].name});
    const struct cs_placement placement = {
        .is_pair_swapped = true,
        .changes = changes,
        .n_changes = CS_PAIR_NODES,
        .condition = CS_FILLED(arena, cs_languages[0], CS_T_FINDING_ROLE_RUNS, {"role", "XProtect"},
                               {"where", where})};
    return CS_COPY_ARRAY(arena, &placement, 1);
}

static void add_swapped_pair(struct cs_placements *all, size_t times)
{
    all->drawn->times -= times;
    all->drawn[all->count++] = (struct drawn){
        .owners = all->drawn->owners,
        .times = times,
        .placement = cs_swapped_pair(all->arena, all->design)};
}

static bool runs_component(const struct cs_design *design, int group)
{
    bool runs = false;
    for (int c = 0; !runs && c < design->n_components; c++) {
        const int resource = design->components[c].resource;
        runs = resource != CS_NONE && design->resources[resource].group == group;
    }
    return runs;
}

/* The core group holds the witness, and XProtect needs its databases. Other roles don't need each
 * other, so the first with databases and the first without stand for the rest. */
static void find_peers(struct cs_placements *all, const struct cs_world *w)
{
    const struct cs_design *design = all->design;
    bool has_class[2] = {};
    for (int g = 0; g < design->n_groups && all->n_peers < MOST_PEERS; g++) {
        const bool is_core = design->groups[g].is_core;
        const bool is_own_class = is_core || runs_component(design, g);
        bool *has =
            &has_class[g == cs_sql_role(design) || cs_availability_group_in(design, g) != CS_NONE];
        if (w->groups[g].owner != CS_NONE && design->groups[g].n_resources > 0 &&
            (is_own_class || !*has)) {
            all->peers[all->n_peers++] = (struct peer){
                g, is_core ? 0 : cs_placement_able(w, g, ~w->use->homes[g])};
            *has = *has || !is_own_class;
        }
    }
}

struct cs_placements *cs_placements_of(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    struct cs_placements *all = CS_NEW(arena, struct cs_placements);
    *all = (struct cs_placements){
        .arena = arena, .design = design, .drawn = CS_NEW_ARRAY(arena, struct drawn, DRAWS + 1)};
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    cs_models_prepare();
    struct cs_world *w = cs_world_new(scratch, scenario);
    cs_hazards_use(w, scratch);
    count_owners(all, w, 0);
    find_peers(all, w);
    for (uint32_t draw = 0; draw < DRAWS; draw++) {
        for (int g = 0; g < design->n_groups; g++) {
            w->groups[g].owner = all->drawn->owners[g];
        }
        cs_placement_age(w, 0, draw);
        count_owners(all, w, 1);
    }
    if (w->use->pair_swapped > 0) {
        add_swapped_pair(all, (size_t)w->use->pair_swapped * DRAWS / CS_PAIR_SHARES);
    }
    cs_arena_free(scratch);
    all->other_array = cs_other_array_share(design);
    cs_classify_nodes(design, all->classes);
    return all;
}

/* ---- In words ---- */

/* "on N2", or "in Room B" if the node is the only one of its room or site. */
static const char *where_is(const struct cs_placements *all, int node)
{
    const struct cs_design *design = all->design;
    int home = cs_machine_domain(design, node);
    int domain = cs_domain_around(design, home, CS_DOMAIN_ROOM);
    domain = domain != CS_NONE ? domain : cs_domain_around(design, home, CS_DOMAIN_SITE);
    for (int n = 0; domain != CS_NONE && n < design->n_nodes; n++) {
        bool shares = n != node && cs_domain_within(design, cs_machine_domain(design, n), domain);
        domain = shares ? CS_NONE : domain;
    }
    return domain == CS_NONE ? CS_FILLED(all->arena, cs_languages[0], CS_T_ON_MACHINE,
                                         {"name", design->nodes[node].name})
                             : CS_FILLED(all->arena, cs_languages[0], CS_T_IN_NAME,
                                         {"name", design->infrastructure.domains[domain].name});
}

static const char *condition_of(const struct cs_placements *all, const int8_t *owners)
{
    const struct cs_design *design = all->design;
    int first = CS_NONE, roles = 0, moved = 0;
    bool together = true;
    for (int g = 0; g < design->n_groups; g++) {
        if (design->groups[g].is_core || owners[g] == CS_NONE) {
            continue;
        }
        roles++;
        if (owners[g] != all->drawn->owners[g]) {
            first = moved++ == 0 ? g : first;
            together = together && owners[g] == owners[first];
        }
    }
    for (int g = 0; first == CS_NONE; g++) { /* only the core group has moved */
        first = owners[g] != all->drawn->owners[g] ? g : first;
    }
    enum cs_fixed_text text = moved <= 1                   ? CS_T_FINDING_ROLE_RUNS
                              : together && moved == roles ? CS_T_FINDING_ROLES_RUN
                                                           : CS_T_FINDING_ROLES_MOVED;
    return CS_FILLED(all->arena, cs_languages[0], text, {"role", design->groups[first].name},
                     {"where", where_is(all, owners[first])});
}

static const struct cs_placement *placement_of(const struct cs_placements *all, struct drawn *drawn)
{
    const struct cs_design *design = all->design;
    if (drawn == all->drawn || drawn->placement != nullptr) {
        return drawn->placement;
    }
    struct cs_placement *placement = CS_NEW(all->arena, struct cs_placement);
    struct cs_role_owner *moved = CS_NEW_ARRAY(all->arena, struct cs_role_owner,
                                               (size_t)design->n_groups);
    const char **changes = CS_NEW_ARRAY(all->arena, const char *, (size_t)design->n_groups);
    for (int g = 0; g < design->n_groups; g++) {
        const struct cs_group *group = &design->groups[g];
        if (drawn->owners[g] != all->drawn->owners[g]) {
            const char *node = design->nodes[drawn->owners[g]].name;
            /* A path has no way to spell a bracket in a name. */
            const char *role = strchr(group->name, ']') == nullptr
                                   ? group->name
                                   : cs_arena_printf(all->arena, "%d", g);
            changes[placement->n_changes++] = cs_arena_printf(all->arena, "Groups[%s].OwnerNode=%s",
                                                              role, as_value(all->arena, node));
            moved[placement->count++] = (struct cs_role_owner){
                group->name, node,
                group->props[CS_P_AUTO_FAILBACK_TYPE].value == 1 && group->n_preferred > 0};
        }
    }
    placement->moved = moved;
    placement->changes = changes;
    placement->condition = condition_of(all, drawn->owners);
    return drawn->placement = placement;
}

/* ---- Choosing ---- */

static int kind_of(const struct view *view, int owner)
{
    return owner == CS_NONE ? CS_NONE : view->kinds[owner];
}

/* The number of roles that only one of two placements has on the failed node; `other` may be NULL.
 * The core group doesn't count: it serves no users. */
static int count_struck(const struct cs_placements *all, const struct view *view, const int8_t *one,
                        const int8_t *other)
{
    int differ = 0;
    for (int g = 0; view->struck != CS_NONE && g < all->design->n_groups; g++) {
        differ += !all->design->groups[g].is_core &&
                  (one[g] == view->struck) != (other != nullptr && other[g] == view->struck);
    }
    return differ;
}

/* The chosen placement that differs in the fewest roles, above all on the node that is struck. */
static size_t nearest(const struct cs_placements *all, const struct view *view,
                      const struct drawn *drawn, int *distance)
{
    size_t best = 0;
    for (size_t i = 0; i < view->choice.count; i++) {
        const int8_t *owners = view->chosen[i]->owners;
        int differ = count_struck(all, view, owners, drawn->owners) * all->design->n_groups;
        differ += all->design->pair.present && drawn != view->chosen[i];
        for (int g = 0; g < all->design->n_groups; g++) {
            differ += kind_of(view, owners[g]) != kind_of(view, drawn->owners[g]);
        }
        if (i == 0 || differ < *distance) {
            best = i;
            *distance = differ;
        }
    }
    return best;
}

/* What a placement adds to the chosen ones: 1 for each role on a new kind of node, and 1 if the
 * failed node has a new set of at most FEW_ROLES roles. */
static size_t count_news(const struct cs_placements *all, const struct view *view,
                         const struct drawn *drawn)
{
    size_t news = view->struck != CS_NONE &&
                  count_struck(all, view, drawn->owners, nullptr) <= FEW_ROLES;
    for (size_t i = 0; i < view->choice.count; i++) {
        news &= count_struck(all, view, drawn->owners, view->chosen[i]->owners) > 0;
    }
    for (int g = 0; g < all->design->n_groups; g++) {
        size_t i = 0;
        while (i < view->choice.count &&
               kind_of(view, view->chosen[i]->owners[g]) != kind_of(view, drawn->owners[g])) {
            i++;
        }
        news += i == view->choice.count;
    }
    return news;
}

/* The next placement to choose: the highest count_news, then the most frequent; 0: none is
 * needed. */
static size_t choose_next(const struct cs_placements *all, const struct view *view)
{
    size_t best = 0, best_score = 0;
    for (size_t i = 1; i < all->count; i++) {
        int distance = 0;
        (void)nearest(all, view, &all->drawn[i], &distance);
        size_t news = distance == 0 ? 0 : count_news(all, view, &all->drawn[i]);
        size_t score = news * (DRAWS + 1) + all->drawn[i].times;
        if (distance > 0 && (news > 0 || view->choice.count < USUAL) && score > best_score) {
            best = i;
            best_score = score;
        }
    }
    return best;
}

static void choose(const struct cs_placements *all, struct view *view)
{
    struct cs_placement_choice *choice = &view->choice;
    size_t next = 0;
    do {
        view->chosen[choice->count] = &all->drawn[next];
        choice->list[choice->count++].placement = placement_of(all, &all->drawn[next]);
        next = choose_next(all, view);
    } while (next > 0 && choice->count < CS_MOST_PLACEMENTS);
    for (size_t i = 0; i < all->count; i++) {
        int distance = 0;
        choice->list[nearest(all, view, &all->drawn[i], &distance)].share +=
            (double)all->drawn[i].times / DRAWS;
    }
}

/* Whether a chosen placement has the two groups on the same kinds of node as `owners`, and equally
 * together or apart. */
static bool has_pair(const struct view *view, const int8_t *owners, int a, int b)
{
    bool has = false;
    for (size_t i = 0; !has && i < view->choice.count; i++) {
        const int8_t *other = view->chosen[i]->owners;
        has = kind_of(view, other[a]) == kind_of(view, owners[a]) &&
              kind_of(view, other[b]) == kind_of(view, owners[b]) &&
              (other[a] == other[b]) == (owners[a] == owners[b]);
    }
    return has;
}

/* Adds the placement in which only this role has left `from` for the node, if that puts it in a new
 * relation to one of its peers. */
static void add_split(const struct cs_placements *all, struct view *view, const struct drawn *from,
                      int role, int node)
{
    int8_t *owners = CS_COPY_ARRAY(all->arena, from->owners, (size_t)all->design->n_groups);
    owners[role] = (int8_t)node;
    bool is_new = false;
    for (int p = 0; p < all->n_peers; p++) {
        is_new = is_new || !has_pair(view, owners, role, all->peers[p].group);
    }
    if (is_new) {
        struct drawn *split = CS_COPY_ARRAY(all->arena, &(struct drawn){.owners = owners}, 1);
        view->chosen[view->choice.count] = split;
        struct cs_placement *placement = CS_COPY_ARRAY(all->arena, placement_of(all, split), 1);
        placement->is_split = true;
        placement->before_split = from->placement;
        view->choice.list[view->choice.count++].placement = split->placement = placement;
    }
}

/* A role that fails over because of its own failure stays where it lands. */
static void add_splits(const struct cs_placements *all, struct view *view)
{
    const size_t count = view->choice.count;
    for (size_t i = 0; i < count; i++) {
        for (const struct peer *it = all->peers; it < all->peers + all->n_peers; it++) {
            CS_EACH_NODE(n, it->takers)
            {
                if (view->choice.count < count + CS_MOST_SPLIT_PLACEMENTS) {
                    add_split(all, view, view->chosen[i], it->group, n);
                }
            }
        }
    }
}

/* The mirror changes sides for other reasons than the roles do, so they count as independent. */
static void add_other_array(const struct cs_placements *all, struct view *view)
{
    struct cs_placement_choice *choice = &view->choice;
    for (size_t i = 0, count = choice->count; i < count; i++) {
        struct drawn *drawn = view->chosen[i];
        if (drawn->with_other_array == nullptr) {
            drawn->with_other_array = cs_with_other_array(all->arena, all->design,
                                                          drawn->placement);
        }
        choice->list[choice->count++] = (struct cs_tried_placement){
            drawn->with_other_array, choice->list[i].share * all->other_array};
        choice->list[i].share *= 1.0 - all->other_array;
    }
}

static bool separates(const struct cs_design *design, int domain, int a, int b)
{
    cs_nodes inside = domain == CS_NONE ? 0 : cs_nodes_in_domain(design, domain);
    return cs_has(inside, a) != cs_has(inside, b);
}

/* Whether the failure does the same to both nodes. One step for each node, as in a faulty update,
 * counts as the same. */
static bool treats_alike(const struct cs_design *design, const struct cs_operation *fault, int a,
                         int b)
{
    int named = 0;
    for (size_t i = 0; i < fault->n_steps; i++) {
        const struct cs_action_spec *step = &fault->steps[i];
        named += (step->node == a) - (step->node == b);
        for (int side = 0; side < step->n_sides; side++) {
            if (cs_has(step->sides[side], a) != cs_has(step->sides[side], b)) {
                return false;
            }
        }
        if (step->to == a || step->to == b || separates(design, step->domain, a, b) ||
            separates(design, step->to_domain, a, b)) {
            return false;
        }
    }
    return named == 0;
}

const struct cs_placement_choice *cs_placements_for(struct cs_placements *placements,
                                                    const struct cs_failure *failure)
{
    int kinds[CS_NODES_MAX] = {0};
    for (int n = 0; n < placements->design->n_nodes; n++) {
        while (kinds[n] < n && (placements->classes[kinds[n]] != placements->classes[n] ||
                                !treats_alike(placements->design, &failure->fault, kinds[n], n))) {
            kinds[n]++;
        }
    }
    const int struck = placements->design->n_nodes > 2 ? cs_node_struck(placements->design, failure)
                                                       : CS_NONE;
    struct view **view = &placements->views;
    bool sees_arrays = placements->other_array > 0.0 &&
                       cs_depends_on_array(placements->design, &failure->fault);
    const bool sees_splits = !failure->planned && !placements->design->keeps_roles_together;
    while (*view != nullptr &&
           ((*view)->sees_arrays != sees_arrays || (*view)->sees_splits != sees_splits ||
            (*view)->struck != struck || memcmp((*view)->kinds, kinds, sizeof kinds) != 0)) {
        view = &(*view)->next;
    }
    if (*view == nullptr) {
        *view = CS_NEW(placements->arena, struct view);
        memcpy((*view)->kinds, kinds, sizeof kinds);
        (*view)->sees_arrays = sees_arrays;
        (*view)->struck = struck;
        (*view)->sees_splits = sees_splits;
        choose(placements, *view);
        if (sees_splits) {
            add_splits(placements, *view);
        }
        if (sees_arrays) {
            add_other_array(placements, *view);
        }
    }
    return &(*view)->choice;
}
