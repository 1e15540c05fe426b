/* Counts the equipment of a design, and prices the items that another design lacks. */
#include "study/search/purchases.h"

#include "language/english/architectures.h"
#include "models/sql/hosting.h"
#include "scenarios/src/reader/design/costs.h"
#include "study/advice/finders.h"
#include "study/advice/prices.h"
#include "study/advice/trials.h"
#include "study/architectures/build/outages.h"
#include "study/search/recipes.h"
#include "study/search/space.h"

enum item {
    SERVERS,
    DISKS, /* for servers that have none yet */
    STORAGE,
    CONTROLLER,
    MIRROR,
    WITNESS,
    HEARTBEAT,
    HYPERVISOR,
    PAIR_LICENCE,
    SQL,
    ARCHITECTURE_ITEMS, /* later items are the same in all architectures, or are upgrades */
    STANDBYS = ARCHITECTURE_ITEMS,
    PATH,
    SWITCHES,
    LINK,
    MONITORING,
    WITNESS_PLACE,
    ITEMS
};

static const struct {
    enum cs_remedy_id remedy;
    enum cs_fixed_text title;
} items[ITEMS] = {[SERVERS] = {CS_R_NODE, CS_T_BUY_SERVER},
                  [DISKS] = {CS_R_LOCAL_DISKS, CS_T_BUY_DISKS},
                  [STORAGE] = {CS_R_SHARED_STORAGE, CS_T_BUY_STORAGE},
                  [CONTROLLER] = {CS_R_CONTROLLER, CS_T_BUY_CONTROLLER},
                  [MIRROR] = {CS_R_MIRROR, CS_T_BUY_MIRROR},
                  [WITNESS] = {CS_R_WITNESS, CS_T_BUY_WITNESS},
                  [HEARTBEAT] = {CS_R_HEARTBEAT_NETWORK, CS_T_BUY_HEARTBEAT},
                  [HYPERVISOR] = {CS_R_HYPERVISOR_HA, CS_T_BUY_HYPERVISOR},
                  [PAIR_LICENCE] = {CS_R_FAILOVER_LICENCE, CS_T_BUY_FAILOVER_LICENCE},
                  [SQL] = {CS_R_SQL_LICENCE, CS_T_BUY_SQL_STANDARD},
                  [STANDBYS] = {CS_R_STANDBY, CS_T_BUY_STANDBY},
                  [PATH] = {CS_R_PATH, CS_T_BUY_PATH},
                  [SWITCHES] = {CS_R_SWITCH, CS_T_BUY_SWITCH},
                  [LINK] = {CS_R_SECOND_LINK, CS_T_BUY_LINK},
                  [MONITORING] = {CS_R_WATCHDOG, CS_T_BUY_MONITORING},
                  [WITNESS_PLACE] = {CS_R_WITNESS_APART, CS_T_BUY_WITNESS_PLACE}};

bool cs_architectures_may_buy(enum cs_remedy_id remedy)
{
    bool may = remedy == CS_R_ARCHITECTURE;
    for (size_t i = 0; i < ARCHITECTURE_ITEMS; i++) {
        may = may || items[i].remedy == remedy;
    }
    return may;
}

struct equipment {
    int of[ITEMS]; /* quantities; [SQL] is the required enum cs_edition */
};

struct servers {
    int all, guests; /* guests are virtual machines on a host that the design describes */
};

/* The servers of the architecture, and those of the `original` that stay for other duties. */
static struct servers servers_of(const struct cs_design *design, const struct cs_design *original)
{
    struct servers it = {0};
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        bool counts = cs_is_central_machine(design, i);
        for (int k = 0; i >= design->n_nodes && k < original->n_computers; k++) {
            counts = counts || (cs_is_central_machine(original, original->n_nodes + k) &&
                                cs_same_name(original->computers[k].name,
                                             design->computers[i - design->n_nodes].name));
        }
        it.all += counts;
        it.guests += counts && cs_slot_of(design, i, CS_NONE).host != nullptr;
    }
    return it;
}

/* Physical machines: hosts, and servers that run on no host. */
static int count_hardware(const struct cs_design *design, struct servers servers)
{
    return servers.all - servers.guests + cs_count_domains(design, CS_DOMAIN_HOST);
}

static int count_own_disks(const struct cs_design *design, struct servers servers)
{
    return servers.all - (design->infrastructure.hypervisor.shared_datastore ? servers.guests : 0);
}

/* The edition that must be bought. Developer is not for production. */
static int licence_of(const struct cs_design *design)
{
    const enum cs_edition edition = design->sql.edition;
    return edition == CS_EDITION_EXPRESS || edition == CS_EDITION_STANDARD ? (int)edition
                                                                           : CS_EDITION_ENTERPRISE;
}

static int64_t count_cameras(const struct cs_design *design)
{
    int cameras = 0;
    for (int i = 0; i < design->n_components; i++) {
        cameras += design->components[i].type == CS_C_RECORDING_SERVER ? CS_USUAL_CAMERAS : 0;
    }
    return design->xprotect.counts_cameras ? design->xprotect.cameras : cameras;
}

struct cs_changes cs_least_edition(struct cs_arena *arena, const struct cs_source *source,
                                   struct cs_changes changes, const struct cs_design *original)
{
    static const enum cs_edition editions[] = {CS_EDITION_EXPRESS, CS_EDITION_STANDARD};
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_review *own = cs_source_review(scratch, source, changes, nullptr);
    struct cs_changes found = CS_NO_CHANGES;
    const bool is_large = count_cameras(original) > CS_EXPRESS_CAMERAS;
    for (size_t i = is_large; !original->wishes.is_owned && i < CS_LEN(editions); i++) {
        const struct cs_change change = {"SqlServer.Edition", cs_edition_name(editions[i])};
        const struct cs_changes tried = {CS_COPY_ARRAY(arena, &change, 1), 1};
        const struct cs_changes all = cs_changes_joined(scratch, changes, tried);
        const struct cs_review *review = cs_source_review(scratch, source, all, nullptr);
        if (review != nullptr && cs_new_error(own, review) == nullptr &&
            review->design != nullptr) {
            found = licence_of(own->design) != (int)editions[i] ? tried : found;
            break;
        }
    }
    cs_arena_free(scratch);
    return found;
}

static struct equipment equipment_of(const struct cs_design *design,
                                     const struct cs_design *original)
{
    struct equipment it = {{0}};
    const bool has_spare_host = cs_architecture_of(design) == CS_ARCHITECTURE_VIRTUAL;
    it.of[SERVERS] = servers_of(design, original).all + has_spare_host;
    it.of[STORAGE] = design->storage != nullptr;
    it.of[CONTROLLER] = design->n_controllers > 1;
    it.of[MIRROR] = design->infrastructure.mirror.present;
    it.of[WITNESS] = design->quorum_type == CS_QUORUM_FILE_SHARE ||
                     design->quorum_type == CS_QUORUM_CLOUD;
    it.of[HEARTBEAT] = design->pair.present && design->pair.props[CS_P_SECOND_HEARTBEAT].value != 0;
    for (int i = 0; !design->lacks_cluster && i < design->n_networks; i++) {
        it.of[HEARTBEAT] |= design->networks[i].props[CS_P_ROLE].value == 1;
    }
    it.of[HYPERVISOR] = design->infrastructure.hypervisor.restarts;
    it.of[PAIR_LICENCE] = design->pair.present;
    it.of[SQL] = licence_of(design);
    return it;
}

/* For an installation that is already owned. A virtual machine that leaves its host needs a server,
 * unless the host becomes free. A virtual machine that leaves the datastore needs disks, unless its
 * server is new. */
static void add_hardware(const struct cs_design *design, const struct cs_design *original,
                         struct equipment owned, struct equipment *needed)
{
    const struct servers now = servers_of(original, original), then = servers_of(design, original);
    const int least = owned.of[SERVERS] + count_hardware(design, then) -
                      count_hardware(original, now);
    needed->of[SERVERS] = least > needed->of[SERVERS] ? least : needed->of[SERVERS];
    const int bought = needed->of[SERVERS] - owned.of[SERVERS];
    needed->of[DISKS] = count_own_disks(design, then) - count_own_disks(original, now) -
                        (bought > 0 ? bought : 0);
}

static size_t list_purchases(struct cs_arena *arena, struct equipment needed,
                             struct equipment owned, struct cs_candidate *list)
{
    size_t count = 0;
    for (int i = 0; i < ITEMS; i++) {
        if (needed.of[i] <= owned.of[i]) {
            continue;
        }
        struct cs_candidate *it = &list[count++];
        *it = cs_candidate_of(items[i].remedy);
        it->title = items[i].title;
        it->purchases = i == SQL ? 1 : i == MONITORING ? 0 : needed.of[i] - owned.of[i];
        it->words.value = cs_arena_printf(arena, "%d", it->purchases);
        it->includes = i == MIRROR ? cs_remedies[CS_R_MIRROR_WITNESS].id : nullptr;
        if (i == SQL) {
            bool is_enterprise = needed.of[i] == CS_EDITION_ENTERPRISE;
            it->title = is_enterprise ? CS_T_BUY_SQL_ENTERPRISE : it->title;
            it->id = cs_arena_printf(arena, "%s:%s", it->id,
                                     cs_edition_name((enum cs_edition)needed.of[i]));
        } else if (it->purchases > 1) {
            it->id = cs_arena_printf(arena, "%s:%d", it->id, it->purchases);
        }
    }
    return count;
}

struct cs_candidates cs_architectures_catalogue(struct cs_arena *arena)
{
    struct cs_candidate *list = CS_NEW_ARRAY(arena, struct cs_candidate, ITEMS + 1);
    struct equipment all = {{0}};
    for (int i = 0; i < ARCHITECTURE_ITEMS; i++) {
        all.of[i] = i == SQL ? CS_EDITION_STANDARD : 1;
    }
    size_t count = list_purchases(arena, all, (struct equipment){{0}}, list);
    count += list_purchases(arena, (struct equipment){{[SQL] = CS_EDITION_ENTERPRISE}},
                            (struct equipment){{0}}, list + count);
    return (struct cs_candidates){list, count};
}

bool cs_edition_for(struct cs_arena *arena, const struct cs_upgrades *users,
                    struct cs_changes changes, const struct cs_design *design,
                    struct cs_candidate *purchase)
{
    const struct cs_design *original = users->review->design;
    const struct cs_changes least = cs_least_edition(arena, users->source, changes, original);
    const int needed = licence_of(
        cs_source_design(arena, users->source, cs_changes_joined(arena, changes, least), nullptr));
    /* The price of the changes covers an edition above the user's. */
    const int edition = needed < licence_of(original) ? needed : licence_of(original);
    if (list_purchases(arena, (struct equipment){{[SQL] = edition}},
                       (struct equipment){{[SQL] = licence_of(design)}}, purchase) == 0) {
        return false;
    }
    cs_candidate_set(arena, purchase, cs_edition_name((enum cs_edition)edition),
                     "SqlServer.Edition");
    return true;
}

const char *cs_list_parts(struct cs_arena *arena, const struct cs_design *design,
                          const struct cs_design *original, struct cs_candidate *candidate)
{
    const struct equipment owned = equipment_of(original, original);
    struct equipment needed = equipment_of(design, original);
    if (original->wishes.is_owned) {
        add_hardware(design, original, owned, &needed);
    }
    struct cs_candidate list[ITEMS];
    struct cs_text titles = {0};
    const size_t count = list_purchases(arena, needed, owned, list);
    for (size_t i = 0; i < count; i++) {
        cs_text_printf(&titles, "%s%s", i == 0 ? "" : ", ", cs_candidate_title(arena, &list[i]));
        for (int k = 0; k < list[i].purchases; k++) {
            CS_ASSERT(candidate->n_parts < CS_CANDIDATE_PARTS);
            candidate->parts[candidate->n_parts++] = list[i].purchases == 1
                                                         ? list[i].id
                                                         : cs_remedies[list[i].remedy].id;
        }
    }
    candidate->purchases = candidate->n_parts;
    return cs_text_keep(arena, &titles);
}

/* ---- Equipment that all architectures share ---- */

static bool has_witness_apart(const struct cs_design *design)
{
    const int place = design->quorum_type == CS_QUORUM_FILE_SHARE ? cs_witness_domain(design)
                                                                  : CS_NONE;
    bool is_apart = place != CS_NONE, is_spread = false;
    for (int i = 0; i < design->n_nodes; i++) {
        is_apart &= cs_machine_domain(design, i) != place;
        is_spread |= cs_machine_domain(design, i) != cs_machine_domain(design, 0);
    }
    return is_apart && is_spread;
}

static void add_shared_equipment(const struct cs_design *design, struct equipment *it)
{
    const struct cs_infrastructure *parts = &design->infrastructure;
    for (int i = 0; i < parts->n_domains; i++) {
        it->of[LINK] |= parts->domains[i].two_routes;
    }
    for (int i = 0; i < design->n_components; i++) {
        it->of[STANDBYS] += design->components[i].type == CS_C_FAILOVER_RECORDING_SERVER;
    }
    it->of[PATH] = (design->storage_networks & (design->storage_networks - 1)) != 0;
    for (int i = 1; i < parts->n_switches; i++) {
        it->of[SWITCHES] += parts->switches[i].network == parts->switches[i - 1].network;
    }
    it->of[MONITORING] = parts->monitoring == CS_MONITORING_RESTART;
    it->of[WITNESS_PLACE] = has_witness_apart(design);
}

/* Gives a purchase the id that it has in an assessment, such as "link:Room A-Room B". */
static void name_as_change(struct cs_arena *arena, const struct cs_design *design,
                           struct cs_candidate *it)
{
    const struct cs_infrastructure *parts = &design->infrastructure;
    char separator = ':';
    for (int i = 0; it->remedy == CS_R_SECOND_LINK && i < parts->n_domains; i++) {
        if (parts->domains[i].two_routes) {
            it->id = cs_arena_printf(arena, "%s%c%s", it->id, separator, parts->domains[i].name);
            separator = '-';
        }
    }
    for (int i = 1; it->remedy == CS_R_SWITCH && it->purchases == 1 && i < parts->n_switches; i++) {
        if (parts->switches[i].network == parts->switches[i - 1].network) {
            it->id = cs_arena_printf(arena, "%s:%s", cs_remedies[CS_R_SWITCH].id,
                                     design->networks[parts->switches[i].network].name);
        }
    }
    bool are_hot = it->remedy == CS_R_STANDBY;
    for (int i = 0; i < design->n_components; i++) {
        are_hot &= design->components[i].type != CS_C_FAILOVER_RECORDING_SERVER ||
                   design->components[i].is_hot;
    }
    if (are_hot) {
        it->remedy = CS_R_HOT_STANDBY;
        it->id = cs_arena_printf(arena, "%s:%d", cs_remedies[it->remedy].id, it->purchases);
    }
}

/* Prices the candidates. `wishes` must be valid. */
static struct cs_upgrades quote(struct cs_arena *arena, const struct cs_source *source,
                                const struct cs_design *design,
                                const struct cs_upgrade_wishes *wishes, struct cs_candidates list)
{
    struct cs_upgrades quoted;
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const bool is_valid = cs_upgrades_quote(source, design, wishes, &list, &quoted, &diags);
    CS_ASSERT(is_valid);
    return quoted;
}

/* Lists the equipment that all architectures share, and returns the count. It is part of a planned
 * design's price, as it would be among the upgrades. An unpriced item decides nothing, and is left
 * out. A separate place for the witness counts only if it has a price of its own. */
static size_t list_shared(struct cs_arena *arena, const struct cs_built_architecture *built,
                          const struct cs_design *base, const struct cs_design *original,
                          const struct cs_upgrade_wishes *wishes, struct cs_candidate *list)
{
    struct equipment shared = {};
    add_shared_equipment(base, &shared);
    const size_t all = list_purchases(arena, shared, (struct equipment){}, list);
    for (size_t i = 0; i < all; i++) {
        name_as_change(arena, base, &list[i]);
    }
    const struct cs_upgrades quoted = quote(arena, built->source, original, wishes,
                                            (struct cs_candidates){list, all});
    size_t count = 0;
    for (size_t i = 0; i < all; i++) {
        if (quoted.list[i].price.text != nullptr && quoted.list[i].bought_with == nullptr) {
            list[count++] = list[i];
        }
    }
    return count;
}

/* ---- The price of a design ---- */

void cs_architecture_quote(struct cs_arena *arena, struct cs_built_architecture *built,
                           const struct cs_design *base, const struct cs_design *original,
                           const struct cs_upgrade_wishes *wishes)
{
    struct cs_architecture *architecture = &built->architecture;
    const bool is_owned = original->wishes.is_owned;
    const struct equipment present = equipment_of(original, original);
    const struct equipment owned = is_owned ? present : (struct equipment){{[SERVERS] = 1}};
    struct equipment needed = equipment_of(base, original);
    if (is_owned) {
        add_hardware(base, original, owned, &needed);
    }
    /* An edition above that of `base` is priced as an upgrade, not here. */
    needed.of[SQL] = licence_of(built->design) > needed.of[SQL] ? CS_EDITION_EXPRESS
                                                                : licence_of(built->design);
    architecture->cannot_grow = built->design->sql.edition == CS_EDITION_EXPRESS &&
                                count_cameras(built->design) > CS_EXPRESS_CAMERAS * 4 / 5;
    architecture->edition = cs_edition_name(built->design->sql.edition);
    struct cs_candidate list[ITEMS + 1];
    const size_t n_own = list_purchases(arena, needed, owned, list);
    const size_t count = n_own + (is_owned ? 0
                                           : list_shared(arena, built, base, original, wishes,
                                                         list + n_own));
    list[count] = cs_candidate_of(CS_R_ARCHITECTURE);
    list[count].id = cs_arena_printf(arena, "%s:%s", list[count].id, architecture->type->id);
    list[count].title = CS_T_BUY_MIGRATION;
    const struct cs_upgrades quoted = quote(arena, built->source, original, wishes,
                                            (struct cs_candidates){list, count + 1});
    const char *forbidden = nullptr;
    for (size_t i = 0; i < count + !architecture->is_present; i++) {
        /* Forbidding "node" forbids only servers beyond the original's number. */
        if (quoted.list[i].excluded != nullptr && (i < n_own || i == count) &&
            (list[i].remedy != CS_R_NODE || needed.of[SERVERS] > present.of[SERVERS])) {
            forbidden = CS_FILLED(arena, cs_advice_language(),
                                  architecture->is_present ? CS_T_ARCHITECTURES_HAS_FORBIDDEN
                                  : i == count             ? CS_T_ARCHITECTURES_IS_FORBIDDEN
                                                           : CS_T_ARCHITECTURES_FORBIDDEN,
                                  {"name", list[i].id});
        }
    }
    *(architecture->is_present ? &architecture->notes : &architecture->misfit) = forbidden;
    architecture->is_forbidden = forbidden != nullptr;
    /* Rebuilding a real installation is work, even if it needs no new part. */
    architecture->n_purchases = count + (is_owned && !architecture->is_present);
    architecture->purchases = quoted.list;
    /* A price for the plain id "architecture" is the cost of the migration. */
    const struct cs_candidate *whole = &list[count];
    const struct cs_change_cost *own =
        cs_quote_of(original, quoted.recipes->prices, quoted.recipes->n_prices, whole).own;
    bool has_own_price = own != nullptr && cs_same_name(own->change, whole->id) &&
                         !(is_owned && architecture->is_present);
    const cs_upgrade_set shared = (cs_only(count) - 1) & ~(cs_only(n_own) - 1);
    architecture->price = cs_upgrades_price(arena, &quoted,
                                            has_own_price ? cs_only(count) | shared
                                                          : cs_only(architecture->n_purchases) - 1);
    if (has_own_price) { /* the architecture's total price replaces the prices of its parts */
        struct cs_upgrade *parts = CS_COPY_ARRAY(arena, quoted.list, count + 1);
        for (size_t i = 0; i < n_own; i++) {
            parts[i].price = (struct cs_price){.purchases = parts[i].price.purchases};
        }
        parts[count].title = cs_advice_language()->texts[CS_T_BUY_WHOLE];
        architecture->purchases = parts;
        architecture->n_purchases = count + 1;
    }
}

static bool is_physical_recorder(const struct cs_design *design, const struct cs_component *it)
{
    const int machine = design->n_nodes + it->computer;
    return it->type == CS_C_RECORDING_SERVER && it->computer != CS_NONE &&
           !cs_is_central_machine(design, machine) &&
           cs_domain_around(design, cs_machine_domain(design, machine), CS_DOMAIN_HOST) == CS_NONE;
}

static struct equipment all_equipment_of(const struct cs_design *design)
{
    struct equipment it = equipment_of(design, design);
    const int hosts = cs_count_domains(design, CS_DOMAIN_HOST);
    it.of[SERVERS] = hosts > it.of[SERVERS] ? hosts : it.of[SERVERS];
    for (int i = 0; i < design->n_components; i++) {
        it.of[SERVERS] += is_physical_recorder(design, &design->components[i]);
    }
    add_shared_equipment(design, &it);
    return it;
}

const struct cs_extra_equipment *cs_extra_equipment_of(struct cs_arena *arena,
                                                       const struct cs_scenario *const *scenarios,
                                                       size_t count)
{
    const struct cs_design *first = scenarios[0]->design;
    struct equipment common = all_equipment_of(first);
    for (size_t d = 1; d < count && !first->wishes.is_owned; d++) {
        const struct equipment own = all_equipment_of(scenarios[d]->design);
        for (int i = 0; i < ITEMS; i++) {
            common.of[i] = own.of[i] < common.of[i] ? own.of[i] : common.of[i];
        }
        /* An edition is bought instead of a lower one, not on top of it. */
        common.of[SQL] = own.of[SQL] == licence_of(first) ? common.of[SQL] : CS_EDITION_EXPRESS;
    }
    struct cs_extra_equipment *extras = CS_NEW_ARRAY(arena, struct cs_extra_equipment, count);
    bool differ = false;
    for (size_t d = 0; d < count; d++) {
        const struct cs_design *design = scenarios[d]->design;
        struct cs_candidate list[ITEMS];
        const size_t n = list_purchases(arena, all_equipment_of(design), common, list);
        const struct cs_design *priced = design->n_costs > 0 ? design : first;
        for (size_t i = 0; i < n; i++) {
            name_as_change(arena, design, &list[i]);
        }
        struct cs_upgrades quoted;
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        if (!cs_upgrades_quote(nullptr, priced, &(struct cs_upgrade_wishes){0},
                               &(struct cs_candidates){list, n}, &quoted, &diags)) {
            return nullptr;
        }
        extras[d] = (struct cs_extra_equipment){
            .purchases = quoted.list,
            .n_purchases = n,
            .price = cs_upgrades_price(arena, &quoted, cs_only(n) - 1)};
        extras[d].splits = design->pair.present
                               ? cs_architecture_loss_of(arena, scenarios[d]).splits
                               : 0;
        differ = differ || n > 0;
    }
    return differ ? extras : nullptr;
}

struct cs_price cs_prices_add(struct cs_arena *arena, struct cs_price a, struct cs_price b)
{
    struct cs_price sum = {a.purchases + b.purchases,
                           a.unpriced + b.unpriced,
                           a.cents + b.cents,
                           a.text != nullptr ? a.text : b.text,
                           a.currency != nullptr ? a.currency : b.currency,
                           a.bulk + b.bulk,
                           a.work + b.work};
    struct cs_change_cost currency = {0};
    if (a.text != nullptr && b.text != nullptr && cs_amount_read(arena, a.text, &currency)) {
        sum.text = cs_price_text(arena, &currency, sum.cents);
    }
    return sum;
}

int cs_prices_compare(const struct cs_price *a, const struct cs_price *b)
{
    if (a->unpriced != b->unpriced || (a->unpriced > 0 && a->bulk != b->bulk)) {
        return a->bulk != b->bulk ? a->bulk - b->bulk : a->unpriced - b->unpriced;
    }
    return a->cents != b->cents           ? (a->cents > b->cents ? 1 : -1)
           : a->bulk != b->bulk           ? a->bulk - b->bulk
           : a->purchases != b->purchases ? a->purchases - b->purchases
                                          : a->work - b->work;
}
