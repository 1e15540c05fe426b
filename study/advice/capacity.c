/* Candidates that give standbys and links the capacity that the single failures need. */
#include <math.h>

#include "language/english/guidance.h"
#include "sim/base/amounts.h"
#include "study/advice/finders.h"
#include "study/evaluation/failures/takeovers.h"

/* Most designs give no size, and simulating their takeovers would be in vain. */
static bool has_sizes(const struct cs_design *design, bool of_links)
{
    bool has = false;
    for (int i = 0; of_links && i < design->infrastructure.n_domains; i++) {
        has = has || design->infrastructure.domains[i].bandwidth > 0;
    }
    for (int i = 0; !of_links && i < design->n_components; i++) {
        has = has || (design->components[i].size.storage | design->components[i].size.intake) != 0;
    }
    return has;
}

static bool is_short(int64_t given, struct cs_need need)
{
    return given > 0 && (double)given < need.value;
}

static struct cs_failover_needs needs_in(const struct cs_evidence *e)
{
    if (e->needs != nullptr && *e->needs != nullptr) {
        return **e->needs;
    }
    const struct cs_failover_needs needs = cs_failover_needs_of(e->arena, e->scenario);
    if (e->needs != nullptr) {
        *e->needs = CS_COPY_ARRAY(e->arena, &needs, 1);
    }
    return needs;
}

/* New sizes of a standby; 0: it is large enough in that respect. */
struct sizes {
    double intake, disk;
};

static struct sizes sizes_for(const struct cs_standby_need *it, int32_t reserve)
{
    return (struct sizes){
        is_short(it->given_intake, it->intake) ? cs_size_to_order(it->intake.value, reserve) : 0,
        is_short(it->given_disk, it->longest_disk)
            ? cs_size_to_order(it->longest_disk.value, reserve)
            : 0};
}

static void enlarge(struct cs_arena *arena, const char *standby, struct sizes sizes,
                    struct cs_candidate *c)
{
    if (sizes.intake > 0) {
        cs_candidate_set(arena, c, cs_as_json(arena, cs_say_rate(arena, sizes.intake)),
                         "XProtect.Components[%s].MaxIntake", standby);
    }
    if (sizes.disk > 0) {
        cs_candidate_set(arena, c, cs_as_json(arena, cs_say_bytes(arena, sizes.disk)),
                         "XProtect.Components[%s].VideoStorage", standby);
    }
}

static void name_sizes(struct cs_arena *arena, struct sizes most, bool differ,
                       struct cs_candidate *c)
{
    const char *intake = cs_say_rate(arena, most.intake), *disk = cs_say_bytes(arena, most.disk);
    c->title = most.disk == 0     ? CS_T_ADVICE_STANDBY_INTAKE
               : most.intake == 0 ? CS_T_ADVICE_STANDBY_DISK
                                  : CS_T_ADVICE_STANDBY_SIZE;
    c->words.value = most.disk == 0     ? intake
                     : most.intake == 0 ? disk
                                        : cs_arena_printf(arena, "%s and %s", disk, intake);
    if (differ) {
        c->words.value = cs_advice_text(arena, CS_T_ADVICE_EACH_ITS_OWN, &c->words);
    }
}

/* `place` 0: all standbys that are too small. 1: only those that take over after a single failure,
 * if there are others. */
bool cs_propose_standby_size(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > (e->is_search ? 1 : 0) || !has_sizes(design, false)) {
        return false;
    }
    const struct cs_failover_needs needs = needs_in(e);
    struct cs_server_names servers = {};
    struct sizes most = {};
    bool differ = false;
    for (size_t k = 0; k < needs.n_standbys; k++) {
        const struct cs_standby_need *it = &needs.standbys[k];
        const struct sizes sizes = sizes_for(it, needs.reserve_ppm);
        for (size_t i = 0; i < it->count && sizes.intake + sizes.disk > 0; i++) {
            if (place == 1 && !needs.takes_over[it->components[i]]) {
                c->is_makeshift = true;
                continue;
            }
            differ |= servers.count > 0 && (sizes.intake != most.intake || sizes.disk != most.disk);
            most = (struct sizes){fmax(most.intake, sizes.intake), fmax(most.disk, sizes.disk)};
            enlarge(e->arena, design->components[it->components[i]].name, sizes, c);
            cs_server_names_add(e, &servers, it->components[i]);
        }
    }
    c->purchases = servers.count;
    c->words.name = cs_server_names_text(e, &servers);
    name_sizes(e->arena, most, differ, c);
    c->detail = c->is_makeshift ? "first" : cs_arena_printf(e->arena, "%d", servers.count);
    c->drawback = c->is_makeshift ? CS_T_ADVICE_FIRST_STANDBYS_BUT : c->drawback;
    return servers.count > 0 && (place == 0 || c->is_makeshift);
}

bool cs_propose_bandwidth(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (place > 0 || !has_sizes(e->scenario->design, true)) {
        return false;
    }
    const struct cs_failover_needs needs = needs_in(e);
    const char *names = nullptr;
    double most = 0;
    for (size_t i = 0; i < needs.n_links; i++) {
        const struct cs_link_need *it = &needs.links[i];
        if (is_short(it->given, it->bandwidth) ||
            (it->given > 0 && (double)it->given == it->bandwidth.value &&
             it->catch_up == CS_NEVER)) {
            const double rate = cs_size_to_order(it->bandwidth.value, needs.reserve_ppm);
            cs_candidate_set(e->arena, c, cs_as_json(e->arena, cs_say_rate(e->arena, rate)),
                             "FaultDomains[%s].Bandwidth", it->name);
            names = names == nullptr ? it->name
                                     : cs_arena_printf(e->arena, "%s and %s", names, it->name);
            most = fmax(most, rate);
        }
    }
    c->purchases = 1;
    c->words.name = names;
    c->words.value = cs_say_rate(e->arena, most);
    return names != nullptr;
}
