/* Candidates about failover recording servers: how many are missing, and where they go. */
#include <string.h>

#include "campaign/measure.h"
#include "language/english/remedies.h"
#include "models/actions/hazards.h"
#include "models/design/protection.h"
#include "scenarios/src/check/checking.h"
#include "scenarios/src/check/recorders.h"
#include "study/advice/finders.h"

/* ---- Who has a standby ---- */

static bool has_standby(const struct cs_design *design, int recorder)
{
    return design->components[recorder].recorder.n_standbys > 0;
}

/* Whether a standby can be added for the component: it is a recording server on a computer. */
static bool is_recorder(const struct cs_design *design, int component)
{
    const struct cs_component *it = &design->components[component];
    return it->type == CS_C_RECORDING_SERVER && it->computer != CS_NONE &&
           it->manager.text != nullptr;
}

static int count_type(const struct cs_design *design, enum cs_component_id type)
{
    int count = 0;
    for (int i = 0; i < design->n_components; i++) {
        count += design->components[i].type == type;
    }
    return count;
}

/* Whether the run interrupts the recording of this server; without a run anything may. */
static bool loses_recording(const struct cs_evidence *e, int recorder)
{
    const char *name = e->scenario->design->components[recorder].name;
    for (size_t i = 0; e->outages != nullptr && i < e->outages->count; i++) {
        const struct cs_served *served = &e->outages->served[i];
        if (served->kind == CS_SERVED_CLIENT && served->n_outages > 0 &&
            served->told->container != nullptr &&
            strcmp(cs_story_name(served->told->container), name) == 0) {
            return true;
        }
    }
    return e->outages == nullptr;
}

/* ---- Where new ones go ---- */

/* New standbys while they are placed. The arrays are by fault domain. */
struct siting {
    const struct cs_evidence *e;
    const struct cs_design *design;
    int like; /* a recording server */
    int places[CS_DOMAINS_MAX], n_places;
    int branch; /* a further place, for the standby of its one server; CS_NONE */
    int unreplaced[CS_DOMAINS_MAX]; /* recording servers without a standby when the domain fails */
    int local[CS_DOMAINS_MAX]; /* recording servers in need of one whose cameras are in the site */
    int added[CS_DOMAINS_MAX];
    int number;                /* in the last new name */
    bool is_for_any_domain;    /* there are more than the run's own failure needs */
    bool leaves_other_domains; /* the loss of another one needs more */
};

/* A standby can go where recording servers are, and to like places with nodes. A host whose
 * capacity is limited has none to spare: the standby is then a computer beside it. */
static void list_places(struct siting *s)
{
    const struct cs_infrastructure *all = &s->design->infrastructure;
    bool is_place[CS_DOMAINS_MAX] = {false};
    bool has_type[CS_DOMAIN_TYPES] = {false};
    bool has_inner_place[CS_DOMAINS_MAX] = {false};
    for (int i = 0; i < s->design->n_components; i++) {
        int domain = is_recorder(s->design, i) ? cs_component_domain(s->design, i) : CS_NONE;
        if (domain != CS_NONE && all->domains[domain].capacity > 0) {
            domain = all->domains[domain].parent;
        }
        if (domain != CS_NONE) {
            is_place[domain] = has_type[all->domains[domain].type] = true;
            const int site = cs_domain_around(s->design, domain, CS_DOMAIN_SITE);
            if (site != CS_NONE && site != domain) {
                has_inner_place[site] = true;
            }
        }
    }
    for (int d = 0; d < all->n_domains; d++) {
        bool is_like = has_type[all->domains[d].type] && all->domains[d].capacity == 0 &&
                       !has_inner_place[d];
        for (int node = 0; is_like && node < s->design->n_nodes; node++) {
            is_place[d] = is_place[d] || all->domains[d].type == CS_DOMAIN_HOST ||
                          cs_domain_within(s->design, cs_machine_domain(s->design, node), d);
        }
        if (is_place[d] && !cs_is_in_branch(s->design, d)) {
            s->places[s->n_places++] = d;
        }
    }
    const bool has_only_branches = s->n_places == 0;
    for (int d = 0; has_only_branches && d < all->n_domains; d++) {
        if (is_place[d]) {
            s->places[s->n_places++] = d;
        }
    }
}

/* False if the design has no recording server that can get a standby. */
static bool begin_siting(const struct cs_evidence *e, struct siting *s)
{
    *s = (struct siting){.e = e, .design = e->scenario->design, .branch = CS_NONE};
    while (s->like < s->design->n_components && !is_recorder(s->design, s->like)) {
        s->like++;
    }
    list_places(s);
    for (int i = 0; i < s->design->n_components; i++) {
        const int site = s->design->components[i].recorder.camera_site - 1;
        if (site != CS_NONE && s->design->components[i].recorder.hot_standby == CS_NONE &&
            loses_recording(e, i)) {
            s->local[site]++;
        }
    }
    return s->like < s->design->n_components;
}

/* Whether a standby at `place` is for the loss of the domain. It must survive that, and be in the
 * site of the cameras if a place there does. */
static bool is_for(const struct siting *s, int place, int domain)
{
    const int site = cs_domain_around(s->design, domain, CS_DOMAIN_SITE);
    const bool is_far = site != CS_NONE && s->local[site] > 0 &&
                        !cs_domain_within(s->design, place, site);
    for (const int *it = s->places; is_far && it < s->places + s->n_places; it++) {
        if (cs_domain_within(s->design, *it, site) && !cs_domain_within(s->design, *it, domain)) {
            return false;
        }
    }
    return !cs_domain_within(s->design, place, domain);
}

/* How many unreplaced recording servers are in the domains that a standby at `place` is for. */
static int use_of(const struct siting *s, int place)
{
    int use = 0;
    for (int d = 0; d < s->design->infrastructure.n_domains; d++) {
        use += s->unreplaced[d] > 0 && is_for(s, place, d) ? s->unreplaced[d] : 0;
    }
    return use;
}

/* How many more recording servers are elsewhere than new standbys at `place`. A server may take one
 * of the pool although it has a standby of its own, so a spare is best where this is greatest. */
static int shortage_at(const struct siting *s, int place)
{
    int elsewhere = 0;
    for (int i = 0; i < s->design->n_components; i++) {
        elsewhere += is_recorder(s->design, i) &&
                     !cs_domain_within(s->design, cs_component_domain(s->design, i), place);
    }
    return elsewhere - s->added[place];
}

/* How many recording servers have their cameras in the site of `place`, for each new standby there.
 * Their video need not cross a link. */
static double nearness_of(const struct siting *s, int place)
{
    const int site = cs_domain_around(s->design, place, CS_DOMAIN_SITE);
    return site == CS_NONE ? 0.0 : s->local[site] / (1.0 + s->added[place]);
}

static bool is_better_place(const struct siting *s, int place, int other)
{
    const int use = use_of(s, place) - use_of(s, other);
    const double nearness = nearness_of(s, place) - nearness_of(s, other);
    return use != 0          ? use > 0
           : nearness != 0.0 ? nearness > 0.0
                             : shortage_at(s, place) > shortage_at(s, other);
}

/* CS_NONE: the recording servers are in no fault domain. */
static int best_place(const struct siting *s)
{
    int best = s->branch;
    for (const int *place = s->places; place < s->places + s->n_places; place++) {
        best = best == CS_NONE || is_better_place(s, *place, best) ? *place : best;
    }
    return best;
}

static void occupy(struct siting *s, int place)
{
    for (int d = 0; place != CS_NONE && d < s->design->infrastructure.n_domains; d++) {
        s->unreplaced[d] -= s->unreplaced[d] > 0 && is_for(s, place, d);
        s->added[d] += d == place;
    }
}

/* Makes the next standby one for this recording server alone. It may then be in the server's
 * branch, and need not survive the site whose failure switches the cameras off. */
static void aim_at(struct siting *s, int recorder)
{
    const int own = cs_component_domain(s->design, recorder);
    s->like = recorder;
    for (int d = 0; d < s->design->infrastructure.n_domains; d++) {
        s->local[d] = d == s->design->components[recorder].recorder.camera_site - 1;
        s->unreplaced[d] = s->local[d] == 0 && cs_domain_within(s->design, own, d);
    }
    s->branch = own != CS_NONE && cs_is_in_branch(s->design, own) ? own : CS_NONE;
}

/* Adds a computer at the best place. Returns its name. */
static const char *add_computer(struct siting *s, struct cs_candidate *c)
{
    const char *name = nullptr;
    do {
        name = cs_arena_printf(s->e->arena, "FOREC%d", ++s->number);
    } while (cs_name_is_used(s->design, name));
    int place = best_place(s);
    occupy(s, place);
    cs_add_computer(s->e, name, place, s->design->components[s->like].computer, nullptr, c);
    return name;
}

/* Adds a computer with a standby. Returns the name of the standby. */
static const char *add_standby(struct siting *s, struct cs_candidate *c)
{
    struct cs_arena *arena = s->e->arena;
    const char *computer = add_computer(s, c);
    const char *name = cs_arena_printf(arena, "Failover Recording Server %s", computer);
    struct cs_text json = {0};
    cs_member_add(&json, "Component", "Failover Recording Server");
    cs_member_add(&json, "Name", name);
    cs_member_add(&json, "Computer", computer);
    cs_member_add(&json, "ManagementServer", s->design->components[s->like].manager.text);
    cs_candidate_set(arena, c, cs_object_end(arena, &json), "XProtect.Components[+]");
    return name;
}

/* "in Room B", "6 in Room A and 6 in Room B"; NULL if no place is known. */
static const char *places_text(const struct siting *s)
{
    struct cs_arena *arena = s->e->arena;
    const char *texts[2] = {nullptr, nullptr};
    int count = 0;
    int last = CS_NONE;
    for (int d = 0; d < s->design->infrastructure.n_domains; d++) {
        if (s->added[d] > 0) {
            texts[count++ % 2] = cs_arena_printf(arena, "%d %s", s->added[d], cs_where(s->e, d));
            last = d;
        }
    }
    const struct cs_advice_words words = {
        .name = texts[0], .other = texts[1], .value = cs_arena_printf(arena, "%d", count)};
    return count < 2 ? cs_where(s->e, last)
                     : cs_advice_text(arena, count == 2 ? CS_T_ADVICE_AND : CS_T_ADVICE_SPREAD_OVER,
                                      &words);
}

/* ---- Standbys that are there ---- */

static bool is_unassigned(const struct cs_design *design, int component)
{
    return is_recorder(design, component) && !has_standby(design, component) &&
           design->components[component].recorder.groups[CS_SECONDARY_GROUP] == CS_NONE;
}

/* The group with the most standbys, of which those count double that don't fail with the server. */
static int best_group(const struct cs_design *design, int recorder)
{
    int worth[CS_COMPONENTS_MAX] = {0};
    int best = CS_NONE;
    for (int i = 0; i < design->n_components; i++) {
        const int group = design->components[i].type == CS_C_FAILOVER_RECORDING_SERVER
                              ? design->components[i].failover_group
                              : CS_NONE;
        if (group != CS_NONE) {
            worth[group] += 1 + !cs_domain_within(design, cs_component_domain(design, i),
                                                  cs_component_domain(design, recorder));
            best = best == CS_NONE || worth[group] > worth[best] ? group : best;
        }
    }
    return best;
}

/* Without failover groups: reserved cold standbys become a pool. Those of a branch stay its own. */
static bool share_reserved(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_server_names shared = {0};
    for (int i = 0; design->xprotect.n_failover_groups == 0 && i < design->xprotect.n_standbys;
         i++) {
        const int standby = design->xprotect.standbys[i];
        const struct cs_component *it = &design->components[standby];
        const int place = cs_component_domain(design, standby);
        if (it->pool_of != nullptr && !it->is_hot && it->computer != CS_NONE &&
            (place == CS_NONE || !cs_is_in_branch(design, place))) {
            cs_candidate_set(e->arena, c, "null", "XProtect.Components[%s].StandsInFor", it->name);
            cs_server_names_add(e, &shared, standby);
        }
    }
    c->title = CS_T_ADVICE_SHARE_STANDBYS;
    c->words.name = shared.count == 0 ? nullptr : cs_server_names_text(e, &shared);
    return shared.count > 0;
}

bool cs_propose_failover_group(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_server_names served = {0};
    for (int i = 0; place == 0 && i < design->n_components; i++) {
        if (!is_unassigned(design, i) || !loses_recording(e, i)) {
            continue;
        }
        if (served.count == 0) {
            const int group = best_group(design, i);
            if (group == CS_NONE) {
                return share_reserved(e, c);
            }
            c->words.value = design->xprotect.failover_groups[group].name;
        }
        cs_candidate_set(e->arena, c, cs_as_json(e->arena, c->words.value),
                         "XProtect.Components[%s].PrimaryFailoverGroup",
                         design->components[i].name);
        cs_server_names_add(e, &served, i);
    }
    c->words.name = served.count == 0 ? nullptr : cs_server_names_text(e, &served);
    return served.count > 0;
}

/* ---- A pool ---- */

/* The failover group for a new standby at the place: that which most recording servers elsewhere
 * use, and of equal ones the smallest. */
static int group_for(const struct siting *s, int place, const int *sizes)
{
    const struct cs_design *design = s->design;
    int uses[CS_COMPONENTS_MAX] = {0};
    for (int i = 0; i < design->n_components; i++) {
        const int *groups = design->components[i].recorder.groups;
        bool is_elsewhere = !cs_domain_within(design, cs_component_domain(design, i), place);
        for (int k = 0; k < CS_GROUP_CHOICES && groups[k] != CS_NONE; k++) {
            uses[groups[k]] += is_elsewhere ? CS_COMPONENTS_MAX : 1;
        }
    }
    int best = 0;
    for (int g = 1; g < design->xprotect.n_failover_groups; g++) {
        best = uses[g] > uses[best] || (uses[g] == uses[best] && sizes[g] < sizes[best]) ? g : best;
    }
    return best;
}

/* Adds shared standbys. In a design with failover groups each joins one, and recording servers
 * without any standby get the group of the first. */
static void add_pool(struct siting *s, int size, struct cs_candidate *c)
{
    struct cs_arena *arena = s->e->arena;
    const struct cs_design *design = s->design;
    const struct cs_failover_group *groups = design->xprotect.failover_groups;
    int sizes[CS_COMPONENTS_MAX];
    int first = CS_NONE;
    for (int g = 0; g < design->xprotect.n_failover_groups; g++) {
        sizes[g] = groups[g].n_servers;
    }
    for (int i = 0; i < size; i++) {
        int place = best_place(s);
        const char *name = add_standby(s, c);
        if (design->xprotect.n_failover_groups > 0) {
            int group = group_for(s, place, sizes);
            sizes[group]++;
            first = first == CS_NONE ? group : first;
            cs_candidate_set(arena, c, name, "XProtect.FailoverGroups[%s].Servers[+]",
                             groups[group].name);
        }
    }
    for (int i = 0; first != CS_NONE && i < design->n_components; i++) {
        if (is_unassigned(design, i)) {
            cs_candidate_set(arena, c, cs_as_json(arena, groups[first].name),
                             "XProtect.Components[%s].PrimaryFailoverGroup",
                             design->components[i].name);
        }
    }
}

/* Whether any recording server can use a shared standby: one with a hot standby can't (X118). */
static bool can_share(const struct cs_design *design)
{
    bool can = false;
    for (int i = 0; !can && i < design->n_components; i++) {
        can = is_recorder(design, i) && design->components[i].recorder.hot_standby == CS_NONE;
    }
    return can;
}

/* How many more standbys replace the recording servers of any fault domain. */
static int size_for_domains(struct siting s)
{
    int size = 0;
    for (int place = best_place(&s); place != CS_NONE && use_of(&s, place) > 0;
         place = best_place(&s)) {
        occupy(&s, place);
        size++;
    }
    return size;
}

/* The siting for only those fault domains that the run loses. */
static struct siting for_lost_domains(const struct siting *s)
{
    const struct cs_scenario *scenario = s->e->scenario;
    struct siting own = *s;
    memset(own.unreplaced, 0, sizeof own.unreplaced);
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (action->verb == CS_V_FAIL_DOMAIN && !action->of_hazard) {
            own.unreplaced[action->domain] = s->unreplaced[action->domain];
        }
    }
    return own;
}

/* What the run lacks: standbys for the fault domains that it loses, else for the lost servers. A
 * weak point gets those for any domain, so that the rows of all domains have one remedy. */
static int size_for_run(struct siting *s)
{
    const struct siting own = for_lost_domains(s);
    int needed = size_for_domains(own);
    if (needed > 0) {
        bool others_need_more = size_for_domains(*s) > needed;
        s->is_for_any_domain = s->e->is_example && others_need_more;
        *s = s->is_for_any_domain ? *s : own;
        s->leaves_other_domains = others_need_more && !s->is_for_any_domain;
        return size_for_domains(*s);
    }
    int lost = 0;
    int exposed = 0;
    for (int i = 0; i < s->design->n_components; i++) {
        if (is_recorder(s->design, i) && loses_recording(s->e, i)) {
            lost++;
            exposed += !has_standby(s->design, i);
        }
    }
    return exposed > 0 ? exposed : lost - count_type(s->design, CS_C_FAILOVER_RECORDING_SERVER);
}

/* Without a run: one, two and three more while they can have work, then enough for any domain. A
 * campaign, which simulates each for years, tries only the first and the last. */
static int size_for_design(const struct siting *s, int place)
{
    int useful = s->e->campaign_result != nullptr ? 1
                                                  : count_type(s->design, CS_C_RECORDING_SERVER);
    return place == CS_POOL_SIZES - 1 ? size_for_domains(*s) : place < useful ? place + 1 : 0;
}

bool cs_propose_standbys(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct siting s;
    if (place >= (e->story == nullptr ? CS_POOL_SIZES : 1) || !can_share(design) ||
        !begin_siting(e, &s)) {
        return false;
    }
    cs_recorders_unreplaced(e->arena, design, s.unreplaced);
    int size = e->story == nullptr ? size_for_design(&s, place) : size_for_run(&s);
    if (size <= 0 || design->n_computers + size > CS_COMPUTERS_MAX) {
        return false;
    }
    add_pool(&s, size, c);
    if (size > 1) {
        c->title = CS_T_ADVICE_STANDBYS;
        c->drawback = CS_T_ADVICE_STANDBYS_BUT;
    } else if (count_type(design, CS_C_RECORDING_SERVER) > 1) {
        c->title = count_type(design, CS_C_FAILOVER_RECORDING_SERVER) > 0
                       ? CS_T_ADVICE_FURTHER_STANDBY
                       : CS_T_ADVICE_SHARED_STANDBY;
    }
    if (cs_count_domains(design, CS_DOMAIN_SITE) > 1) {
        c->drawback = design->xprotect.places_cameras ? CS_T_ADVICE_STANDBY_FAR_BUT
                                                      : CS_T_ADVICE_STANDBY_SITES_BUT;
    }
    c->purchases = size;
    c->words.value = c->detail = cs_arena_printf(e->arena, "%d", size);
    c->words.name = design->components[s.like].name;
    c->words.where = places_text(&s);
    if (s.is_for_any_domain || (s.leaves_other_domains && c->words.where != nullptr)) {
        c->words.where = cs_advice_text(
            e->arena, s.is_for_any_domain ? CS_T_ADVICE_FOR_ANY_PLACE : CS_T_ADVICE_FOR_THIS_PLACE,
            &(struct cs_advice_words){.name = c->words.where});
    }
    return true;
}

/* ---- Hot standbys ---- */

const struct cs_service_target *cs_recording_target(const struct cs_evidence *e, int recorder)
{
    const struct cs_design *design = e->scenario->design;
    const char *recording = cs_client_types[CS_CLIENT_RECORDING].name;
    return cs_target_of(design, count_type(design, CS_C_RECORDING_SERVER) == 1
                                    ? cs_arena_printf(e->arena, "client/%s", recording)
                                    : cs_arena_printf(e->arena, "client/%s, %s", recording,
                                                      design->components[recorder].name));
}

static cs_time cold_takeover(void)
{
    return cs_dist_most(&cs_timings[CS_T_TAKEOVER_TIME].fallback);
}

int cs_takeovers_beyond(cs_time limit)
{
    return (limit < CS_HOT_TAKEOVER_MOST) + (limit < cold_takeover()) + (limit < CS_LONG_REPAIR);
}

/* In a search, `length` is one of those above, or beyond any limit. */
static bool is_below(const struct cs_service_target *target, enum cs_failure_type type,
                     cs_time length)
{
    const cs_time limits[] = {cs_outage_limit(target, type), cs_unstored_limit(target, type)};
    return (limits[0] > 0 && limits[0] < length) || (limits[1] > 0 && limits[1] < length);
}

/* After the loss of a fault domain, a cold takeover may wait for a failover of the Management
 * Server, or even for its repair. A search finds out. */
bool cs_needs_fast_takeover(const struct cs_evidence *e, int component)
{
    const cs_time with_failover = e->is_search ? CS_LONG_REPAIR : 5 * CS_MINUTE; /* assumed */
    const cs_time cold = cold_takeover();
    const struct cs_design *design = e->scenario->design;
    if (!is_recorder(design, component) ||
        design->components[component].recorder.hot_standby != CS_NONE) {
        return false;
    }
    const struct cs_service_target *target = cs_recording_target(e, component);
    bool needs = target != nullptr && (is_below(target, CS_AFTER_NODE, cold) ||
                                       is_below(target, CS_AFTER_SOFTWARE, cold));
    for (int d = cs_component_domain(design, component); target != nullptr && d != CS_NONE;
         d = design->infrastructure.domains[d].parent) {
        needs = needs || is_below(target, cs_domain_failure_type(design, d), with_failover);
    }
    return needs;
}

bool cs_needs_cards(const struct cs_evidence *e, int recorder)
{
    const struct cs_service_target *target = cs_recording_target(e, recorder);
    return target != nullptr && (is_below(target, CS_AFTER_NODE, CS_HOT_TAKEOVER_MOST) ||
                                 is_below(target, CS_AFTER_SOFTWARE, CS_HOT_TAKEOVER_MOST));
}

bool cs_lacks_protection(const struct cs_evidence *e, int recorder)
{
    const struct cs_design *design = e->scenario->design;
    return design->components[recorder].recorder.hot_standby == CS_NONE
               ? !has_standby(design, recorder) || cs_needs_fast_takeover(e, recorder)
               : cs_needs_cards(e, recorder);
}

/* Whether it is a recording server without any standby, whose target limits outages or data loss.
 * Edge Storage may be full before the repair. */
static bool is_exposed(const struct cs_evidence *e, int component)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_service_target *target = is_recorder(design, component) &&
                                                     !has_standby(design, component)
                                                 ? cs_recording_target(e, component)
                                                 : nullptr;
    return target != nullptr && is_below(target, CS_AFTER_NODE, CS_LONG_REPAIR);
}

/* Which standbys other recording servers give up. */
enum thrift {
    UNUSED,      /* none */
    BY_CARDS,    /* the cold ones of servers whose cameras outlast a repair */
    ALL_BUT_ONE, /* also their hot ones; and the other servers keep one cold standby each */
    THRIFTS
};

/* Who becomes whose hot standby. The arrays are by component. */
struct pairing {
    const struct cs_design *design;
    enum thrift thrift;
    bool is_urgent[CS_COMPONENTS_MAX]; /* a recording server that gets one */
    bool is_needed[CS_COMPONENTS_MAX]; /* a standby that protects one of the others */
    bool is_taken[CS_COMPONENTS_MAX];  /* a standby that becomes hot */
    int standby[CS_COMPONENTS_MAX];    /* of an urgent one; CS_NONE: a new one */
};

/* The spares that a recording server may get, best first: its own standby; one elsewhere; one
 * beside it, if its target has no limit for the loss of their place. */
enum closeness { OWN, APART, BESIDE, CLOSENESSES };

static bool suits(const struct cs_evidence *e, int standby, int recorder, enum closeness closeness)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_component *it = &design->components[standby];
    const int place = cs_component_domain(design, recorder);
    if (closeness == OWN || it->computer == design->components[recorder].computer) {
        return it->stands_in_for == recorder;
    }
    if (place == CS_NONE || cs_component_domain(design, standby) != place ||
        !cs_is_avoidable(design, place)) {
        return true;
    }
    return closeness == BESIDE && !is_below(cs_recording_target(e, recorder),
                                            cs_domain_failure_type(design, place), CS_TIME_MAX);
}

/* A standby that nobody else needs any more; CS_NONE. */
static int find_spare(const struct cs_evidence *e, const struct pairing *p, int recorder,
                      enum closeness closeness)
{
    for (int i = 0; i < p->design->xprotect.n_standbys; i++) {
        int standby = p->design->xprotect.standbys[i];
        if (!p->is_taken[standby] && !p->is_needed[standby] &&
            suits(e, standby, recorder, closeness)) {
            return standby;
        }
    }
    return CS_NONE;
}

/* Marks the standbys that a recording server keeps. */
static void keep_standbys(struct pairing *p, const struct cs_recorder *it)
{
    if (it->edge_storage >= CS_LONG_REPAIR &&
        p->thrift >= (it->hot_standby == CS_NONE ? BY_CARDS : ALL_BUT_ONE)) {
        return;
    }
    bool has_one = false;
    for (int k = 0; k < it->n_standbys; k++) {
        has_one = has_one || p->is_needed[it->standbys[k]];
    }
    for (int k = 0; k < it->n_standbys && !(has_one && p->thrift == ALL_BUT_ONE); k++) {
        p->is_needed[it->standbys[k]] = has_one = true;
    }
}

static void pair(const struct cs_evidence *e, struct pairing *p)
{
    const struct cs_design *design = p->design;
    for (int i = 0; i < design->n_components; i++) {
        p->standby[i] = CS_NONE;
        if (!p->is_urgent[i]) {
            keep_standbys(p, &design->components[i].recorder);
        }
    }
    for (enum closeness closeness = OWN; closeness < CLOSENESSES; closeness++) {
        for (int i = 0; i < design->n_components; i++) {
            int spare = p->is_urgent[i] && p->standby[i] == CS_NONE ? find_spare(e, p, i, closeness)
                                                                    : CS_NONE;
            if (spare != CS_NONE) {
                p->standby[i] = spare;
                p->is_taken[spare] = true;
            }
        }
    }
}

/* The JSON list of the names of those components that are not `gone`; "null" if all are. NULL: none
 * is. */
static const char *list_without(const struct cs_evidence *e, const int16_t *components, int count,
                                const bool *gone)
{
    struct cs_text json = {0};
    int kept = 0;
    for (int i = 0; i < count; i++) {
        if (!gone[components[i]]) {
            cs_text_printf(
                &json, "%s%s", kept++ == 0 ? "[" : ",",
                cs_as_json(e->arena, e->scenario->design->components[components[i]].name));
        }
    }
    cs_text_puts(&json, kept == 0 ? "null" : "]");
    const char *list = cs_text_keep(e->arena, &json);
    return kept == count ? nullptr : list;
}

/* Whether a recording server still names the failover group after the change. */
static bool stays_in_use(const struct pairing *p, int group)
{
    bool stays = false;
    for (int i = 0; !stays && i < p->design->n_components; i++) {
        const int *groups = p->design->components[i].recorder.groups;
        stays = !p->is_urgent[i] &&
                (groups[CS_PRIMARY_GROUP] == group || groups[CS_SECONDARY_GROUP] == group);
    }
    return stays;
}

/* Removes the assignments that the hot standbys would contradict. */
static void release(const struct cs_evidence *e, const struct pairing *p, struct cs_candidate *c)
{
    const struct cs_xprotect *xprotect = &p->design->xprotect;
    int remaining = xprotect->n_failover_groups;
    for (int g = 0; g < xprotect->n_failover_groups; g++) {
        const struct cs_failover_group *it = &xprotect->failover_groups[g];
        const char *list = list_without(e, it->servers, it->n_servers, p->is_taken);
        const bool is_emptied = cs_same_text(list, "null");
        if (is_emptied && !stays_in_use(p, g)) {
            const char *element = cs_arena_printf(e->arena, "[%s]", it->name);
            cs_candidate_set(e->arena, c, list, "XProtect.FailoverGroups%s",
                             --remaining > 0 ? element : "");
        } else if (list != nullptr) {
            cs_candidate_set(e->arena, c, is_emptied ? "[]" : list,
                             "XProtect.FailoverGroups[%s].Servers", it->name);
        }
    }
    for (int i = 0; i < xprotect->n_standbys; i++) {
        const struct cs_component *it = &p->design->components[xprotect->standbys[i]];
        const char *list = p->is_taken[xprotect->standbys[i]] && it->pool_of != nullptr
                               ? "null"
                               : list_without(e, it->pool_of, it->n_pool_of, p->is_urgent);
        if (list != nullptr) {
            cs_candidate_set(e->arena, c, list, "XProtect.Components[%s].StandsInFor", it->name);
        }
        if (p->is_taken[xprotect->standbys[i]] && it->is_hot) {
            cs_candidate_set(e->arena, c, "null", "XProtect.Components[%s].HotStandby",
                             p->design->components[it->stands_in_for].name);
        }
        const struct cs_duration *takeover = &it->timings[CS_T_TAKEOVER_TIME];
        if (p->is_taken[xprotect->standbys[i]] &&
            takeover->source != cs_timings[CS_T_TAKEOVER_TIME].source &&
            cs_dist_most(&takeover->dist) > CS_HOT_TAKEOVER_MOST) {
            cs_candidate_set(e->arena, c, "null", "XProtect.Components[%s].TakeoverTime", it->name);
        }
    }
}

static void give_hot_standby(struct siting *s, int recorder, int standby, struct cs_candidate *c)
{
    struct cs_arena *arena = s->e->arena;
    const struct cs_component *it = &s->design->components[recorder];
    for (int k = 0; k < CS_GROUP_CHOICES && it->recorder.groups[k] != CS_NONE; k++) {
        cs_candidate_set(arena, c, "null", "XProtect.Components[%s].%s", it->name,
                         cs_group_members[k]);
    }
    aim_at(s, recorder);
    c->purchases += standby == CS_NONE;
    const char *name = standby == CS_NONE ? add_standby(s, c) : s->design->components[standby].name;
    cs_candidate_set(arena, c, name, "XProtect.Components[%s].HotStandby", it->name);
}

/* Says which recording servers give up their last standby. */
static void name_donors(const struct cs_evidence *e, const struct pairing *p,
                        struct cs_candidate *c)
{
    struct cs_server_names donors = {0};
    for (int i = 0; i < p->design->n_components; i++) {
        const struct cs_recorder *it = &p->design->components[i].recorder;
        bool keeps = p->is_urgent[i] || it->n_standbys == 0;
        for (int k = 0; !keeps && k < it->n_standbys; k++) {
            keeps = !p->is_taken[it->standbys[k]];
        }
        if (!keeps) {
            cs_server_names_add(e, &donors, i);
        }
    }
    if (donors.count > 0) {
        const char *text = cs_advice_text(
            e->arena, CS_T_ADVICE_LEFT_WITH_CARDS,
            &(struct cs_advice_words){.name = cs_server_names_text(e, &donors)});
        c->words.where = c->words.where == nullptr
                             ? text
                             : cs_arena_printf(e->arena, "%s; %s", c->words.where, text);
    }
}

/* Says what is bought, and where it goes. */
static void name_purchases(const struct siting *s, int converted, struct cs_candidate *c)
{
    struct cs_arena *arena = s->e->arena;
    const char *places = places_text(s);
    c->words.value = c->detail = cs_arena_printf(arena, "%d", c->purchases);
    c->words.where = cs_advice_text(arena, CS_T_ADVICE_HOT_STANDBYS_NEW, &c->words);
    if (places != nullptr) {
        c->words.where = cs_arena_printf(arena, "%s (%s)", c->words.where, places);
    }
    if (converted > 0) {
        const struct cs_advice_words words = {.name = c->words.where,
                                              .value = cs_arena_printf(arena, "%d", converted)};
        c->words.where = cs_advice_text(arena, CS_T_ADVICE_HOT_AND_OLD, &words);
    }
}

/* For each recording server with such a target: a standby that is there becomes hot, or it gets a
 * new one. `place` is the thrift; from BY_CARDS on, servers without any standby get one, too. */
bool cs_propose_hot_standbys(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct siting s;
    if (place >= (e->is_search ? THRIFTS : BY_CARDS) || !begin_siting(e, &s)) {
        return false;
    }
    struct pairing p = {.design = design, .thrift = (enum thrift)place};
    bool is_lost = false;
    int others = count_type(design, CS_C_RECORDING_SERVER);
    for (int i = 0; i < design->n_components; i++) {
        bool needs = cs_needs_fast_takeover(e, i);
        p.is_urgent[i] = needs || (p.thrift != UNUSED && is_exposed(e, i));
        is_lost = is_lost || (needs && loses_recording(e, i));
        others -= p.is_urgent[i] || design->components[i].recorder.hot_standby != CS_NONE;
    }
    if (!is_lost) {
        return false;
    }
    pair(e, &p);
    release(e, &p, c);
    struct cs_server_names served = {0};
    int converted = c->purchases = 0;
    for (int i = 0; i < design->n_components; i++) {
        if (p.is_urgent[i]) {
            converted += p.standby[i] != CS_NONE;
            give_hot_standby(&s, i, p.standby[i], c);
            cs_server_names_add(e, &served, i);
        }
    }
    c->words.name = cs_server_names_text(e, &served);
    if (served.count > 1) {
        c->words.name = cs_advice_text(e->arena, CS_T_ADVICE_EACH_OF, &c->words);
    }
    if (c->purchases == 0) {
        static const char *const details[THRIFTS] = {nullptr, "all", "spare"};
        c->title = others > 0 ? CS_T_ADVICE_MAKE_SOME_HOT : CS_T_ADVICE_MAKE_HOT;
        c->drawback = CS_T_ADVICE_MAKE_HOT_BUT;
        c->detail = details[p.thrift];
    } else {
        c->title = others > 0 ? CS_T_ADVICE_SOME_HOT_STANDBYS : c->title;
        name_purchases(&s, converted, c);
    }
    name_donors(e, &p, c);
    return design->n_computers + c->purchases <= CS_COMPUTERS_MAX;
}

/* ---- Standbys that fail with their recording server ---- */

/* `place`: of the recording server. */
bool cs_propose_standby_apart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_components || !is_recorder(design, place) ||
        !loses_recording(e, place)) {
        return false;
    }
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *standby = &design->components[i];
        struct siting s;
        if (cs_protects(design, i, place) &&
            standby->computer == design->components[place].computer && begin_siting(e, &s)) {
            aim_at(&s, place);
            cs_candidate_set(e->arena, c, add_computer(&s, c), "XProtect.Components[%s].Computer",
                             standby->name);
            c->words.name = standby->name;
            c->words.other = design->computers[standby->computer].name;
            c->words.where = places_text(&s);
            return true;
        }
    }
    return false;
}

/* Whether all recording servers that the standby protects are in the domain, and there are some. */
static bool fails_with_all(const struct cs_design *design, int standby, int domain)
{
    int count = 0;
    for (int i = 0; i < design->n_components; i++) {
        if (cs_protects(design, standby, i)) {
            if (!cs_domain_within(design, cs_component_domain(design, i), domain)) {
                return false;
            }
            count++;
        }
    }
    return count > 0;
}

/* `place`: of a failover recording server that is where its recording servers are. */
bool cs_propose_standby_elsewhere(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int domain = place < design->n_components ? cs_component_domain(design, place) : CS_NONE;
    if (domain == CS_NONE || !fails_with_all(design, place, domain)) {
        return false;
    }
    int computer = design->components[place].computer;
    int other = CS_NONE;
    c->words.name = design->computers[computer].name;
    c->words.now = design->infrastructure.domains[domain].name;
    cs_candidate_set(e->arena, c, cs_domain_beside(e, domain, &other, c),
                     "Computers[%s].FaultDomain", c->words.name);
    int network = cs_network_at(design, other, computer);
    if (network != design->computers[computer].network) {
        cs_candidate_set(e->arena, c, design->networks[network].name, "Computers[%s].Network",
                         c->words.name);
        if (design->computers[computer].address != nullptr) {
            cs_candidate_set(e->arena, c, "null", "Computers[%s].Address", c->words.name);
        }
    }
    return true;
}
