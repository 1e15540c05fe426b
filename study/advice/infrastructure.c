/* Candidates about mirrored storage, redundant switches and links, monitoring and fault domains.
 * Where a scenario lets the only array, switch, adapter or route fail, the first of the two fails
 * instead. */
#include "language/english/remedies.h"
#include "models/actions/hazards.h"
#include "scenarios/src/check/peers.h"
#include "study/advice/finders.h"

static const struct cs_infrastructure *infrastructure_of(const struct cs_evidence *e)
{
    return &e->scenario->design->infrastructure;
}

static const char *domain_name(const struct cs_evidence *e, int domain)
{
    return infrastructure_of(e)->domains[domain].name;
}

/* ---- Where new parts go ---- */

/* An array or a switch, as JSON. */
static const char *part(const struct cs_evidence *e, const char *name, int domain)
{
    const char *place = domain == CS_NONE
                            ? ""
                            : cs_arena_printf(e->arena, ",\"FaultDomain\":%s",
                                              cs_as_json(e->arena, domain_name(e, domain)));
    return cs_arena_printf(e->arena, "{\"Name\":%s%s}", cs_as_json(e->arena, name), place);
}

const char *cs_add_domain(const struct cs_evidence *e, enum cs_domain_type type, int parent,
                          struct cs_candidate *c)
{
    const char *kind = cs_domain_type_name(type);
    const char *name = cs_unused_name(e, cs_arena_printf(e->arena, "New %s ", kind), 1);
    const char *inside = parent == CS_NONE
                             ? ""
                             : cs_arena_printf(e->arena, ",\"Parent\":%s",
                                               cs_as_json(e->arena, domain_name(e, parent)));
    cs_candidate_set(
        e->arena, c,
        cs_arena_printf(e->arena, "{\"Name\":\"%s\",\"Type\":\"%s\"%s}", name, kind, inside),
        "FaultDomains[+]");
    return name;
}

static int outermost(const struct cs_design *design, int domain)
{
    while (domain != CS_NONE && design->infrastructure.domains[domain].parent != CS_NONE) {
        domain = design->infrastructure.domains[domain].parent;
    }
    return domain;
}

static bool has_node_or_array(const struct cs_design *design, int domain)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    bool has = cs_domain_within(design, cs_storage_domain(design), domain);
    for (int i = 0; mirror->present && i < 2; i++) {
        has = has || cs_domain_within(design, mirror->arrays[i].domain, domain);
    }
    for (int node = 0; node < cs_count_peers(design); node++) {
        has = has || cs_domain_within(design, cs_peer_domain(design, node), domain);
    }
    return has;
}

/* The name of a room beside all others for a witness, or of a site if it is in one now. One is
 * added unless the design has it. */
static const char *third_place(const struct cs_evidence *e, int now, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_domain *all = design->infrastructure.domains;
    enum cs_domain_type type = all[outermost(design, now)].type == CS_DOMAIN_SITE ? CS_DOMAIN_SITE
                                                                                  : CS_DOMAIN_ROOM;
    c->words.name = all[now].name;
    for (int i = 0; i < design->infrastructure.n_domains; i++) {
        if (all[i].type == type && all[i].parent == CS_NONE && !has_node_or_array(design, i) &&
            !cs_is_in_branch(design, i)) {
            return all[i].name;
        }
    }
    return cs_add_domain(e, type, CS_NONE, c);
}

/* Whether the network is the subnet of the site: it has nodes, and all of them are there. */
static bool is_subnet_of(const struct cs_design *design, int network, int site)
{
    cs_nodes nodes = network == CS_NONE || design->pair.present ? 0
                                                                : design->networks[network].nodes;
    return nodes != 0 && (nodes & ~cs_nodes_in_domain(design, site)) == 0;
}

/* ---- A second array and a second switch ---- */

/* Returns whether the scenario has the failure, or is a campaign's. */
static bool fail_array_instead(const struct cs_evidence *e, const char *array,
                               struct cs_candidate *c)
{
    bool fails = e->story == nullptr;
    for (int i = 0; i < e->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &e->scenario->actions[i];
        bool is_fault = action->verb == CS_V_FAIL_STORAGE;
        if ((is_fault || action->verb == CS_V_REPAIR_STORAGE) && !action->of_hazard) {
            cs_candidate_do(e->arena, c, i - action->repetitions,
                            is_fault ? CS_V_FAIL_ARRAY : CS_V_REPAIR_ARRAY);
            cs_candidate_set(e->arena, c, array, "actions[%d].array", i - action->repetitions);
        }
        fails = fails || is_fault || (action->flags & CS_O_ONE_COPY) != 0 ||
                action->verb == CS_V_FAIL_CONTROLLER || action->verb == CS_V_FAIL_DOMAIN;
    }
    return fails;
}

bool cs_propose_mirror(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || design->storage == nullptr || design->infrastructure.mirror.present ||
        (design->n_nodes < 2 && !design->infrastructure.hypervisor.shared_datastore)) {
        return false;
    }
    int domain = cs_storage_domain(design);
    const char *mirror = "{}";
    if (domain != CS_NONE) {
        int twin = cs_twin_domain(design, domain);
        const char *witness = twin == domain ? domain_name(e, domain) : third_place(e, domain, c);
        mirror = cs_arena_printf(e->arena, "{\"Arrays\":[%s,%s],\"WitnessFaultDomain\":%s}",
                                 part(e, "Array 1", domain), part(e, "Array 2", twin),
                                 cs_as_json(e->arena, witness));
        c->title = twin == domain ? CS_T_ADVICE_MIRROR : CS_T_ADVICE_MIRROR_APART;
        c->words.where = twin == domain ? cs_where(e, domain) : nullptr;
        c->words.other = cs_where(e, twin);
        cs_candidate_set(e->arena, c, "null", "Storage.FaultDomain");
    }
    cs_candidate_set(e->arena, c, mirror, "Storage.Mirror");
    c->includes = cs_remedies[CS_R_MIRROR_WITNESS].id;
    return fail_array_instead(e, "Array 1", c);
}

bool cs_propose_mirror_witness(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_mirror *mirror = &infrastructure_of(e)->mirror;
    if (place > 0 || !mirror->present || mirror->has_witness) {
        return false;
    }
    cs_candidate_set(e->arena, c, "true", "Storage.Mirror.Witness");
    return true;
}

void cs_swap_arrays(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_array *arrays = infrastructure_of(e)->mirror.arrays;
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena, "[%s,%s]", part(e, arrays[1].name, arrays[1].domain),
                                     part(e, arrays[0].name, arrays[0].domain)),
                     "Storage.Mirror.Arrays");
}

/* What stands for the verb on a network with two switches. */
static enum cs_verb_id teamed_verb(const struct cs_action_spec *action)
{
    bool of_node = action->node != CS_NONE;
    return action->verb == CS_V_FAIL_NETWORK            ? CS_V_FAIL_SWITCH
           : action->verb == CS_V_REPAIR_NETWORK        ? CS_V_REPAIR_SWITCH
           : action->verb == CS_V_PULL_CABLE && of_node ? CS_V_FAIL_ADAPTER
           : action->verb == CS_V_PLUG_CABLE && of_node ? CS_V_REPAIR_ADAPTER
                                                        : action->verb;
}

/* Returns whether a failure of the scenario can hit the network, or it is a campaign's. */
static bool fail_switch_instead(const struct cs_evidence *e, int network, const char *first,
                                struct cs_candidate *c)
{
    bool fails = e->story == nullptr;
    for (int i = 0; i < e->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &e->scenario->actions[i];
        bool changes = action->network == network && teamed_verb(action) != action->verb;
        if (changes && !action->of_hazard) {
            cs_candidate_do(e->arena, c, i - action->repetitions, teamed_verb(action));
            cs_candidate_set(e->arena, c, "null", "actions[%d].network", i - action->repetitions);
            cs_candidate_set(e->arena, c, first, "actions[%d].switch", i - action->repetitions);
        }
        fails = fails || changes || action->verb == CS_V_FAIL_SWITCH ||
                action->verb == CS_V_FAIL_DOMAIN;
    }
    return fails;
}

/* `place`: of a network of clients or cameras. Heartbeats and iSCSI get a second network instead.
 */
bool cs_propose_switch(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    enum { CLIENTS = 3 };
    const struct cs_design *design = e->scenario->design;
    int first = CS_NONE;
    if (place >= design->n_networks || cs_network_switches(design, place, &first) > 1 ||
        (design->networks[place].props[CS_P_ROLE].value != CLIENTS &&
         !(design->xprotect.has_camera_network && design->xprotect.camera_network == place))) {
        return false;
    }
    const char *network = c->words.name = c->detail = design->networks[place].name;
    const char *prefix = cs_arena_printf(e->arena, "%.100s switch ", network);
    const char *second = cs_unused_name(e, prefix, 2);
    if (first != CS_NONE) {
        const struct cs_switch *only = &design->infrastructure.switches[first];
        bool is_local = only->domain != CS_NONE && is_subnet_of(design, place, only->domain);
        int domain = is_local ? only->domain : cs_twin_domain(design, only->domain);
        c->words.where = cs_where(e, domain);
        cs_candidate_set(e->arena, c, part(e, second, domain), "Networks[%s].Switches[+]", network);
        return fail_switch_instead(e, place, only->name, c);
    }
    const char *name = cs_arena_printf(e->arena, "%s1", prefix);
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena, "[%s,%s]", cs_as_json(e->arena, name),
                                     cs_as_json(e->arena, second)),
                     "Networks[%s].Switches", network);
    return fail_switch_instead(e, place, name, c);
}

/* ---- Monitoring and the hypervisor ---- */

bool cs_propose_monitoring(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    enum cs_monitoring now = infrastructure_of(e)->monitoring;
    if (place > 0 || now == CS_MONITORING_RESTART ||
        !(cs_may_happen(e, CS_V_HANG_SERVICE) || cs_may_happen(e, CS_V_HANG_COMPONENT) ||
          cs_may_happen(e, CS_V_BLOCK_SERVICE))) {
        return false;
    }
    if (now == CS_MONITORING_NONE) {
        cs_candidate_set(e->arena, c, "{\"Action\":\"Restart\"}", "Monitoring");
    } else {
        cs_candidate_set(e->arena, c, "Restart", "Monitoring.Action");
    }
    cs_allow_no_effect(e, CS_V_KILL_SERVICE, c);
    cs_allow_no_effect(e, CS_V_REPAIR_SERVICE, c);
    cs_allow_no_effect(e, CS_V_REPAIR_COMPONENT, c);
    return true;
}

bool cs_propose_hypervisor_ha(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (place > 0 || cs_count_domains(e->scenario->design, CS_DOMAIN_HOST) < 2 ||
        infrastructure_of(e)->hypervisor.restarts || !cs_may_happen(e, CS_V_FAIL_DOMAIN)) {
        return false;
    }
    cs_candidate_set(e->arena, c, "true", "Hypervisor.HighAvailability");
    if (!infrastructure_of(e)->hypervisor.shared_datastore) {
        if (e->scenario->design->storage == nullptr) {
            const struct cs_domain *host = infrastructure_of(e)->domains;
            while (host->type != CS_DOMAIN_HOST) {
                host++;
            }
            struct cs_edit edit;
            cs_edit_open(&edit, e->arena, e->source, e->made, e->scenario->design);
            cs_edit_array(&edit, host->parent == CS_NONE ? nullptr : domain_name(e, host->parent));
            (void)cs_end_edit(&edit, c);
            c->includes = cs_remedies[CS_R_SHARED_STORAGE].id;
            c->buys_included = true;
            c->purchases = 1;
        }
        c->words.where = cs_advice_language()->texts[c->purchases > 0 ? CS_T_ADVICE_NEW_DATASTORE
                                                                      : CS_T_ADVICE_ON_STORAGE];
        cs_candidate_set(e->arena, c, "Shared", "Hypervisor.Datastore");
    }
    return true;
}

/* ---- A second route between two sites or rooms ---- */

/* Whether more than a witness is there. */
static bool has_servers(const struct cs_design *design, int domain)
{
    bool has = has_node_or_array(design, domain);
    for (int i = 0; !has && i < design->n_components; i++) {
        has = cs_domain_within(design, cs_component_domain(design, i), domain);
    }
    return has;
}

static bool joins(const struct cs_action_spec *action, int one, int other)
{
    return (action->domain == one && action->to_domain == other) ||
           (action->domain == other && action->to_domain == one);
}

/* Whether a cut of the link is among the failures, and matters. */
static bool is_cut(const struct cs_evidence *e, int one, int other)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_domain *all = design->infrastructure.domains;
    bool is = e->story == nullptr && all[one].parent == all[other].parent &&
              has_servers(design, one) && has_servers(design, other);
    for (int i = 0; e->story != nullptr && i < e->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &e->scenario->actions[i];
        is = is ||
             (action->verb == CS_V_CUT_LINK && !action->of_hazard && joins(action, one, other));
    }
    return is;
}

static void add_route(const struct cs_evidence *e, int one, int other, struct cs_candidate *c)
{
    c->words.other = domain_name(e, other);
    c->words.name = domain_name(e, one);
    c->detail = cs_arena_printf(e->arena, "%s-%s", c->words.name, c->words.other);
    cs_candidate_set(e->arena, c, "2", "FaultDomains[%s].Routes", c->words.name);
    cs_candidate_set(e->arena, c, "2", "FaultDomains[%s].Routes", c->words.other);
    for (int i = 0; i < e->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &e->scenario->actions[i];
        bool is_fault = action->verb == CS_V_CUT_LINK;
        if ((is_fault || action->verb == CS_V_MEND_LINK) && !action->of_hazard &&
            joins(action, one, other)) {
            cs_candidate_do(e->arena, c, i - action->repetitions,
                            is_fault ? CS_V_CUT_ROUTE : CS_V_MEND_ROUTE);
        }
    }
}

/* `place` counts the links that can be cut. */
bool cs_propose_route(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_infrastructure *all = &design->infrastructure;
    for (int one = 0; place < CS_LINKED_MOST && one < all->n_domains; one++) {
        enum cs_domain_type type = all->domains[one].type;
        bool has_links = type <= CS_DOMAIN_ROOM && cs_has_links_in_pairs(design, type);
        for (int other = one + 1; has_links && other < all->n_domains; other++) {
            if (all->domains[other].type == type && is_cut(e, one, other) && place-- == 0) {
                add_route(e, one, other, c);
                return cs_link_routes(design, one, other) == 1 &&
                       !(cs_is_in_branch(design, one) && cs_is_in_branch(design, other));
            }
        }
    }
    return false;
}

/* ---- Things that fail together ---- */

/* A share that leaves a site also leaves its subnet. `computer` has it; NULL: none is known. */
static void leave_subnet(const struct cs_evidence *e, int site, const struct cs_computer *computer,
                         struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int network = design->witness_network;
    if (!is_subnet_of(design, network, site) || design->networks[network].routed_to == 0) {
        return;
    }
    struct cs_edit edit;
    cs_edit_open(&edit, e->arena, e->source, e->made, design);
    const char *third = cs_edit_third_network(&edit);
    (void)cs_end_edit(&edit, c);
    cs_candidate_set(e->arena, c, third, "Quorum.Network");
    if (computer != nullptr) {
        cs_candidate_set(e->arena, c, third, "Computers[%s].Network", computer->name);
    }
    if (computer != nullptr && computer->address != nullptr) {
        cs_candidate_set(e->arena, c, "null", "Computers[%s].Address", computer->name);
    }
}

bool cs_propose_witness_apart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int now = cs_witness_domain(design);
    if (place > 0 || now == CS_NONE) {
        return false;
    }
    const char *third = third_place(e, now, c);
    const struct cs_computer *computer =
        design->witness_host > design->n_nodes
            ? &design->computers[design->witness_host - design->n_nodes - 1]
            : nullptr;
    leave_subnet(e, outermost(design, now), computer, c);
    if (computer != nullptr) {
        cs_candidate_set(e->arena, c, third, "Computers[%s].FaultDomain", computer->name);
    } else if (design->witness_host != 0) {
        cs_candidate_set(e->arena, c, "null", "Quorum.SharePath");
    }
    cs_candidate_set(e->arena, c, third, "Quorum.FaultDomain");
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    const char *other = cs_remedies[CS_R_MIRROR_WITNESS_APART].id;
    /* Neither move may help alone, and only a search combines changes. */
    if (!e->is_search && mirror->present && mirror->has_witness &&
        !cs_is_forbidden(design, other) &&
        outermost(design, mirror->witness_domain) == outermost(design, now)) {
        c->includes = other;
        c->purchases++;
        c->title = CS_T_ADVICE_WITNESSES_APART;
        cs_candidate_set(e->arena, c, third, "Storage.Mirror.WitnessFaultDomain");
    }
    return true;
}

bool cs_propose_mirror_witness_apart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_mirror *mirror = &infrastructure_of(e)->mirror;
    if (place > 0 || !mirror->present || !mirror->has_witness ||
        mirror->witness_domain == CS_NONE) {
        return false;
    }
    cs_candidate_set(e->arena, c, third_place(e, mirror->witness_domain, c),
                     "Storage.Mirror.WitnessFaultDomain");
    return true;
}

const char *cs_domain_beside(const struct cs_evidence *e, int domain, int *existing,
                             struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_domain *all = design->infrastructure.domains;
    for (int i = 0; i < design->infrastructure.n_domains; i++) {
        if (i != domain && all[i].type == all[domain].type && !cs_is_in_branch(design, i) &&
            !cs_domain_within(design, cs_witness_domain(design), i)) {
            *existing = i;
            c->words.where = cs_advice_text(e->arena, CS_T_ADVICE_TO,
                                            &(struct cs_advice_words){.name = all[i].name});
            return all[i].name;
        }
    }
    *existing = CS_NONE;
    return cs_add_domain(e, all[domain].type, all[domain].parent, c);
}

/* `place`: of a node that is where the first one is. */
bool cs_propose_nodes_apart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int domain = cs_peer_domain(design, 0);
    if (place == 0 || place != cs_count_peers(design) - 1 || domain == CS_NONE ||
        cs_peer_domain(design, place) != domain) {
        return false;
    }
    c->words.name = cs_peer_name(design, place);
    c->words.now = domain_name(e, domain);
    int other = CS_NONE;
    cs_candidate_set(e->arena, c, cs_domain_beside(e, domain, &other, c), "%s[%s].FaultDomain",
                     design->pair.present ? "Computers" : "Nodes", c->words.name);
    if (other == CS_NONE && design->infrastructure.domains[domain].type == CS_DOMAIN_HOST) {
        c->parts[c->n_parts++] = cs_remedies[CS_R_NODE].id; /* a new host is a server */
    } else if (design->infrastructure.domains[domain].type == CS_DOMAIN_HOST) {
        c->purchases = 0;
        c->words.other = domain_name(e, other);
        c->words.where = nullptr;
        c->title = CS_T_ADVICE_ANTI_AFFINITY;
        c->drawback = CS_T_ADVICE_ANTI_AFFINITY_BUT;
    }
    return true;
}
