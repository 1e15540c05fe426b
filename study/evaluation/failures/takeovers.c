/* Records the takeovers after each single failure, and the peak load on standbys and links. */
#include "study/evaluation/failures/takeovers.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "campaign/takeovers.h"
#include "language/english/findings.h"
#include "models/design/protection.h"
#include "models/xprotect/capacity.h"
#include "sim/base/map.h"
#include "vocabulary/capacity.h"

/* ---- Takeovers ---- */

struct listener {
    struct cs_arena *arena;
    const struct cs_world *w;
    const struct cs_weak_failure *failure;
    struct cs_single_takeovers all;
    size_t *open;   /* by copy: 1 + the index of its current takeover; 0: none */
    cs_time *since; /* by copy */
};

static void raise_need(struct cs_need *need, struct cs_need other)
{
    *need = other.value > need->value || (other.value == need->value && need->failure == nullptr)
                ? other
                : *need;
}

static void note_links(struct listener *l, int standby)
{
    const struct cs_design *design = l->w->design;
    const int from = cs_camera_domain(design, l->w->loads[standby].recorder);
    const int to = cs_component_domain(design, l->w->copies[standby].component);
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        const enum cs_crossing direction = cs_crossing_of(design, d, from, to);
        if (direction != CS_NOT_CROSSING) {
            raise_need(
                &l->all.links[d].bandwidth,
                (struct cs_need){(double)cs_link_demand(l->w, d, direction), l->failure->title, 0});
        }
    }
}

static void listen(void *listener, const struct cs_record *record)
{
    struct listener *l = listener;
    const bool takes = record->kind == CS_KIND_NOTE &&
                       cs_same_text(record->what, CS_NOTE_TAKEN_OVER);
    const bool releases = record->kind == CS_KIND_LINK && cs_same_text(record->what, "releases");
    for (int copy = 0; (takes || releases) && copy < l->w->n_copies; copy++) {
        const int standby = l->w->copies[copy].component;
        if (l->w->names.component[standby] != (takes ? record->object : record->subject)) {
            continue;
        }
        if (takes && l->w->loads[copy].records && l->open[copy] == 0) {
            CS_APPEND(l->arena, l->all.list, l->all.count) = (struct cs_single_takeover){
                .failure = l->failure, .standby = standby, .recorder = l->w->loads[copy].recorder};
            l->open[copy] = l->all.count;
            l->since[copy] = record->t_us;
            note_links(l, copy);
        }
        struct cs_single_takeover *it = l->open[copy] == 0 ? nullptr
                                                           : &l->all.list[l->open[copy] - 1];
        if (it != nullptr && takes) {
            it->cameras = (int)record->value;
        } else if (it != nullptr) {
            it->usual = it->longest = record->t_us - l->since[copy];
            l->open[copy] = 0;
        }
    }
}

/* The takeovers that are still open last until people have dealt with the failure. */
static void end_takeovers(struct listener *l, const struct cs_failure *failure)
{
    const struct cs_design *design = l->w->design;
    const struct cs_repair_draws *draws = nullptr;
    for (int copy = 0; copy < l->w->n_copies; copy++) {
        if (l->open[copy] != 0 && failure->repaired_as != nullptr) {
            struct cs_single_takeover *it = &l->all.list[l->open[copy] - 1];
            const bool waits = cs_waits_for_repair(failure);
            draws = draws != nullptr ? draws : cs_repair_draws_of(l->arena, design, failure);
            it->lengths = waits ? draws->repairs : draws->reactions;
            it->usual = it->lengths[CS_REPAIR_DRAWS * 9 / 10];
            it->longest = waits ? draws->longest_repair : it->lengths[CS_REPAIR_DRAWS - 1];
        }
        l->open[copy] = 0;
    }
}

struct cs_single_takeovers cs_single_takeovers_find(struct cs_arena *arena,
                                                    const struct cs_weak_search *table)
{
    const struct cs_design *design = table->scenario->design;
    if (!design->xprotect.has_bit_rates || design->xprotect.n_standbys == 0) {
        return (struct cs_single_takeovers){};
    }
    struct cs_simulator *simulator = cs_weak_simulator(arena, table);
    struct listener l = {.arena = arena, .w = cs_simulator_world(simulator)};
    l.all.links = CS_NEW_ARRAY(arena, struct cs_link_need,
                               (size_t)design->infrastructure.n_domains + 1);
    l.open = CS_NEW_ARRAY(arena, size_t, (size_t)l.w->n_copies);
    l.since = CS_NEW_ARRAY(arena, cs_time, (size_t)l.w->n_copies);
    cs_simulator_listen(simulator, listen, &l);
    for (size_t i = 0; i < table->count; i++) {
        l.failure = &table->failures[i];
        if (cs_can_be_second(l.failure)) {
            cs_run_alone(simulator, table->singles[i].failure, 0, CS_FIRST_FAULT + CS_PAIR_WATCH);
            end_takeovers(&l, table->singles[i].failure);
        }
    }
    cs_simulator_free(simulator);
    return l.all;
}

cs_time cs_most_overwritten(const struct cs_design *design, const struct cs_single_takeover *it,
                            cs_time limit, double *share)
{
    const double size = (double)design->components[it->standby].size.storage * CS_SECOND;
    const double rate = cs_write_rate(&design->components[it->recorder].recorder, it->cameras);
    *share = 0.0;
    if (size == 0.0 || size >= rate * (double)it->longest) {
        return 0;
    }
    const cs_time lasts = (cs_time)(size / rate + 0.5);
    for (size_t i = 0; i < CS_REPAIR_DRAWS; i++) {
        const cs_time length = it->lengths == nullptr ? it->longest : it->lengths[i];
        *share += length - lasts > limit ? 1.0 / CS_REPAIR_DRAWS : 0.0;
    }
    return it->longest - lasts;
}

/* ---- Needs ---- */

double cs_size_to_order(double need, int32_t reserve_ppm)
{
    const double value = need + need * reserve_ppm / 1e6;
    double unit = 1;
    while (value > 100 * unit) {
        unit *= 10;
    }
    return ceil(value / unit) * unit;
}

/* By component: the highest bit rate that a standby may receive, even after several failures. */
static int64_t *largest_intakes(struct cs_arena *arena, const struct cs_design *design)
{
    int64_t *largest = CS_NEW_ARRAY(arena, int64_t, (size_t)design->n_components);
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        for (int k = 0; k < it->n_standbys; k++) {
            int64_t *most = &largest[it->standbys[k]];
            *most = cs_intake_of(it) > *most ? cs_intake_of(it) : *most;
        }
    }
    return largest;
}

static const char *kind_of(struct cs_arena *arena, const struct cs_design *design, int standby,
                           int64_t intake)
{
    const struct cs_component *it = &design->components[standby];
    const int own = it->stands_in_for;
    uint64_t pool = 0;
    for (int i = 0; own == CS_NONE && i < it->n_pool_of; i++) {
        pool = cs_mix(pool, (uint64_t)it->pool_of[i]);
    }
    return cs_arena_printf(arena, "%d %d %" PRIx64 " %d %" PRId64 " %" PRId64 " %" PRId64,
                           own == CS_NONE ? 0 : design->components[own].recorder.recorded_ppm,
                           it->failover_group, pool, cs_component_domain(design, standby), intake,
                           it->size.intake, it->size.storage);
}

static void add_standby(struct cs_arena *arena, const struct cs_design *design, int standby,
                        struct cs_standby_need *kind)
{
    const struct cs_component *it = &design->components[standby];
    const size_t room = (size_t)design->xprotect.n_standbys;
    int *components = kind->count == 0 ? CS_NEW_ARRAY(arena, int, room) : (int *)kind->components;
    const char **names = kind->count == 0 ? CS_NEW_ARRAY(arena, const char *, room)
                                          : (const char **)kind->names;
    components[kind->count] = standby;
    names[kind->count++] = it->computer == CS_NONE ? it->name
                                                   : design->computers[it->computer].name;
    kind->components = components;
    kind->names = names;
    kind->given_intake = it->size.intake;
    kind->given_disk = it->size.storage;
}

/* `title`: of the failure; nullptr if this kind of standby only takes over after several. */
static void add_takeover(const struct cs_recorder *recorder, const struct cs_single_takeover *it,
                         const char *title, struct cs_standby_need *kind)
{
    const double rate = cs_write_rate(recorder, recorder->cameras) / CS_SECOND;
    raise_need(&kind->intake, (struct cs_need){(double)cs_intake_of(recorder), title, 0});
    if (it->longest > 0) {
        raise_need(&kind->usual_disk, (struct cs_need){rate * (double)it->usual, title, it->usual});
        raise_need(&kind->longest_disk,
                   (struct cs_need){rate * (double)it->longest, title, it->longest});
    }
}

static void sort_kinds(struct cs_standby_need *kinds, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        const struct cs_standby_need one = kinds[i];
        size_t at = i;
        for (; at > 0 && kinds[at - 1].intake.value < one.intake.value; at--) {
            kinds[at] = kinds[at - 1];
        }
        kinds[at] = one;
    }
}

static void keep_title(struct cs_arena *arena, struct cs_need *need)
{
    need->failure = cs_arena_strdup(arena, need->failure);
}

static const char *server_name(const struct cs_design *design, const struct cs_component *it)
{
    return it->computer == CS_NONE ? it->name : design->computers[it->computer].name;
}

/* A recording server without a bit rate whose video crosses the link, to itself or to a standby;
 * nullptr. */
static const char *unrated_over(const struct cs_design *design, int domain)
{
    for (int i = 0; design->xprotect.has_bit_rates && i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        for (int k = -1; it->cameras > 0 && it->bit_rate == 0 && k < it->n_standbys; k++) {
            if (cs_video_crossing(design, domain, i, k < 0 ? i : it->standbys[k]) !=
                CS_NOT_CROSSING) {
                return server_name(design, &design->components[i]);
            }
        }
    }
    return nullptr;
}

/* `by_domain`: what takeovers need; nullptr: there are none. Cards are fetched in time only if the
 * link can carry their video twice. */
static void add_links(struct cs_arena *arena, const struct cs_design *design,
                      const struct cs_link_need *by_domain, struct cs_failover_needs *needs)
{
    struct cs_link_need *links = nullptr;
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        const struct cs_domain *domain = &design->infrastructure.domains[d];
        struct cs_link_need it = {
            .name = domain->name, .given = domain->bandwidth, .unrated = unrated_over(design, d)};
        struct cs_link_load logged = {};
        it.bandwidth = by_domain == nullptr ? it.bandwidth : by_domain[d].bandwidth;
        for (enum cs_crossing direction = 0; direction < CS_DIRECTIONS; direction++) {
            const struct cs_link_load load = cs_link_load_of(design, d, direction);
            const double usual = (double)(load.video + load.log + load.carded);
            const enum cs_fixed_text why = load.carded > 0 ? CS_T_FINDING_FETCHING
                                                           : CS_T_FINDING_NO_FAILURE;
            it.bandwidth = usual > it.bandwidth.value
                               ? (struct cs_need){usual, cs_languages[0]->texts[why], 0}
                               : it.bandwidth;
            logged = load.log > logged.log ? load : logged;
        }
        if (it.bandwidth.value > 0) {
            const double line = it.given > 0
                                    ? (double)it.given
                                    : cs_size_to_order(it.bandwidth.value, design->reserve_ppm);
            const double spare = line - (double)(logged.video + logged.log);
            const double time = logged.log == 0 ? 0
                                                : CS_LINK_PAUSE * fmax((double)logged.log /
                                                                           (spare > 0 ? spare : 1),
                                                                       cs_catch_up_factor(design));
            it.catch_up = logged.log > 0 && (spare <= 0 || time > CS_YEAR) ? CS_NEVER
                                                                           : (cs_time)time;
            keep_title(arena, &it.bandwidth);
            CS_APPEND(arena, links, needs->n_links) = it;
        }
    }
    needs->links = links;
}

/* What limits the merge from the standby to the recording server; 0: nothing. */
static int64_t merge_rate_of(const struct cs_design *design, int standby, int recorder)
{
    const int64_t own = design->components[standby].size.merge_rate;
    const int64_t link = cs_spare_between(design, cs_component_domain(design, standby),
                                          cs_component_domain(design, recorder));
    return own > 0 && own < link ? own : link == CS_UNLIMITED_RATE ? 0 : link > 0 ? link : 1;
}

static void add_merge(const struct cs_design *design, const struct cs_single_takeover *it,
                      int standby, struct cs_standby_need *kind)
{
    const struct cs_recorder *recorder = &design->components[it->recorder].recorder;
    const int64_t rate = merge_rate_of(design, standby, it->recorder);
    const double time = rate == 0 ? 0
                                  : 8 * cs_write_rate(recorder, recorder->cameras) *
                                        (double)it->longest / (double)rate;
    if (time > (double)kind->merge_time && kind->merge_time != CS_NEVER) {
        kind->merge_time = time < 10 * (double)CS_YEAR ? (cs_time)time : CS_NEVER;
        kind->merge_rate = rate;
    }
}

/* Whether the user has given any size, of which the others then follow. */
static bool is_sized(const struct cs_design *design)
{
    bool is = design->xprotect.has_bit_rates;
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        is = is || design->infrastructure.domains[d].bandwidth > 0;
    }
    for (int d = 0; d < design->sql.n_databases; d++) {
        is = is || design->sql.databases[d].props[CS_P_LOG_RATE].provenance != CS_PROV_ASSUMED;
    }
    return is;
}

/* Whether cards are meant to fill a gap in the recording after this failure. */
static bool cards_fill(const struct cs_design *design, const struct cs_weak_service *recording,
                       const struct cs_recorder *recorder, const struct cs_weak_failure *failure)
{
    const struct cs_service_target *target = recording->target;
    const bool have_power = failure->after != CS_AFTER_SITE ||
                            (cs_count_domains(design, CS_DOMAIN_SITE) > 1 &&
                             recorder->camera_site == 0); /* X238 */
    return recorder->card_time > 0 && have_power && !failure->is_common_cause &&
           (target == nullptr || target->losses.count == 0 ||
            cs_limits_loss_after(target, failure->after));
}

/* A card must hold the longest gap that a single failure leaves in the recording of its camera. */
static void add_card(struct cs_arena *arena, const struct cs_weak_search *table,
                     struct cs_failover_needs *needs)
{
    constexpr cs_time LEAST_GAP = CS_HOUR; /* covers the variation of takeovers and restarts */
    const struct cs_design *design = table->scenario->design;
    struct cs_simulator *simulator = cs_weak_simulator(table->arena, table);
    for (size_t i = 0; i < table->count; i++) {
        const struct cs_failure *failure = table->singles[i].failure;
        if (!cs_can_be_second(&table->failures[i]) || failure->repaired_as == nullptr) {
            continue;
        }
        const struct cs_repair_draws *draws = cs_repair_draws_of(table->arena, design, failure);
        cs_run_with_repair(
            simulator, failure, 0,
            (struct cs_response){draws->longest_repair, draws->reactions[CS_REPAIR_DRAWS - 1]});
        for (size_t s = 0; s < table->n_services; s++) {
            const struct cs_component *it = cs_recorder_of_service(design, table->services[s].id);
            const struct cs_downtime gap = cs_simulator_downtime(simulator, table->measured[s]);
            if (it == nullptr || gap.lasts ||
                !cards_fill(design, &table->services[s], &it->recorder, &table->failures[i])) {
                continue;
            }
            const double rate = (double)it->recorder.bit_rate / 8 / CS_SECOND;
            const cs_time length = gap.longest == 0 || gap.longest > LEAST_GAP ? gap.longest
                                                                               : LEAST_GAP;
            if (rate * (double)length > needs->card.value) {
                needs->card = (struct cs_need){rate * (double)length, failure->title, length};
                needs->given_card = (int64_t)(rate * (double)it->recorder.card_time + 0.5);
            }
        }
    }
    keep_title(arena, &needs->card);
    cs_simulator_free(simulator);
}

static struct cs_failover_needs needs_of_cameras(struct cs_arena *arena,
                                                 const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    struct cs_failover_needs needs = {.is_continuous = design->xprotect.has_bit_rates,
                                      .reserve_ppm = design->reserve_ppm};
    bool has_cards = false;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        needs.is_continuous &= it->bit_rate == 0 || it->recorded_ppm == 1000000;
        has_cards |= it->bit_rate > 0 && it->card_time > 0;
    }
    if (has_cards) {
        struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
        add_card(arena, cs_weak_search_begin(scratch, scenario, 1), &needs);
        cs_arena_free(scratch);
    }
    return needs;
}

/* Names a server without a bit rate at each kind of standby that may replace it. */
static void mark_unrated(const struct cs_design *design, const int64_t *intakes, const size_t *kind,
                         struct cs_standby_need *kinds)
{
    for (const struct cs_component *it = design->components;
         it < design->components + design->n_components; it++) {
        for (int k = 0;
             it->recorder.cameras > 0 && it->recorder.bit_rate == 0 && k < it->recorder.n_standbys;
             k++) {
            const int standby = it->recorder.standbys[k];
            if (intakes[standby] > 0) {
                kinds[kind[standby]].unrated = server_name(design, it);
            }
        }
    }
}

struct cs_failover_needs cs_failover_needs_of(struct cs_arena *arena,
                                              const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    struct cs_failover_needs needs = needs_of_cameras(arena, scenario);
    if (!design->xprotect.has_bit_rates || design->xprotect.n_standbys == 0) {
        if (is_sized(design)) {
            add_links(arena, design, nullptr, &needs);
        }
        return needs;
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_single_takeovers all = cs_single_takeovers_find(
        scratch, cs_weak_search_begin(scratch, scenario, 1));
    const int64_t *intakes = largest_intakes(arena, design);
    struct cs_standby_need *kinds = CS_NEW_ARRAY(arena, struct cs_standby_need,
                                                 (size_t)design->xprotect.n_standbys);
    size_t *kind = CS_NEW_ARRAY(arena, size_t, (size_t)design->n_components);
    struct cs_map *places = cs_map_new(arena, 0);
    bool *takes_over = CS_NEW_ARRAY(arena, bool, (size_t)design->n_components);
    needs.standbys = kinds;
    needs.takes_over = takes_over;
    for (int i = 0; i < design->n_components; i++) {
        if (intakes[i] > 0) {
            const char *key = kind_of(arena, design, i, intakes[i]);
            kind[i] = (size_t)cs_map_find(places, key, (int64_t)needs.n_standbys);
            cs_map_put(places, key, (int64_t)kind[i]);
            needs.n_standbys += kind[i] == needs.n_standbys;
            kinds[kind[i]].intake.value = (double)intakes[i];
            add_standby(arena, design, i, &kinds[kind[i]]);
        }
    }
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_single_takeover *it = &all.list[i];
        const struct cs_recorder *recorder = &design->components[it->recorder].recorder;
        takes_over[it->standby] = true;
        add_takeover(recorder, it, it->failure->title, &kinds[kind[it->standby]]);
        /* Any other standby of the server takes over if that one is busy or down. */
        for (int k = 0; k < recorder->n_standbys; k++) {
            add_takeover(recorder, it, nullptr, &kinds[kind[recorder->standbys[k]]]);
            add_merge(design, it, recorder->standbys[k], &kinds[kind[recorder->standbys[k]]]);
        }
    }
    mark_unrated(design, intakes, kind, kinds);
    sort_kinds(kinds, needs.n_standbys);
    add_links(arena, design, all.links, &needs);
    for (struct cs_standby_need *it = kinds; it < kinds + needs.n_standbys; it++) {
        keep_title(arena, &it->intake);
        keep_title(arena, &it->usual_disk);
        keep_title(arena, &it->longest_disk);
    }
    cs_arena_free(scratch);
    return needs;
}
