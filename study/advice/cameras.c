/* Candidates about the cameras. */
#include "language/english/guidance.h"
#include "language/english/remedies.h"
#include "language/numbers.h"
#include "models/actions/hazards.h"
#include "models/design/protection.h"
#include "sim/base/amounts.h"
#include "study/advice/finders.h"
#include "study/advice/prices.h"
#include "study/evaluation/needs.h"

/* A card of 256 GB holds 142 h at 4 Mbit/s (X237). */
#define CARD_HOLDS      CS_LONG_REPAIR
#define CARD_HOLDS_TEXT "5d"

/* Hundredths of the currency for one purchase of the remedy; 0: it has no price. */
static int64_t price_of(const struct cs_evidence *e, enum cs_remedy_id remedy)
{
    struct cs_candidate one = cs_candidate_of(remedy);
    one.id = cs_remedies[remedy].id;
    return cs_quote_of(e->scenario->design, e->prices, e->n_prices, &one).cents;
}

int64_t cs_cards_break_even(const struct cs_evidence *e)
{
    int64_t card = price_of(e, CS_R_EDGE_STORAGE);
    int64_t server = price_of(e, CS_R_HOT_STANDBY);
    return card == 0 || server == 0 ? -1 : (server - 1) / card;
}

enum { MOST_NAMED = 4 };

void cs_server_names_add(const struct cs_evidence *e, struct cs_server_names *names, int recorder)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_component *it = &design->components[recorder];
    const char *name = it->computer == CS_NONE ? it->name : design->computers[it->computer].name;
    if (names->count++ < MOST_NAMED) {
        names->first = names->count == 1 ? name
                                         : cs_arena_printf(e->arena, "%s, %s", names->first, name);
    }
}

const char *cs_server_names_text(const struct cs_evidence *e, const struct cs_server_names *names)
{
    const struct cs_advice_words words = {
        .name = names->first, .value = cs_arena_printf(e->arena, "%d", names->count - MOST_NAMED)};
    return names->count > MOST_NAMED ? cs_advice_text(e->arena, CS_T_ADVICE_MORE_SERVERS, &words)
                                     : names->first;
}

/* Which of the recording servers with a limit for lost video get cards. */
enum choice {
    ALL,
    LACKING,     /* their standbys and present cards may miss the limit */
    CHEAPER,     /* of those, the ones for which cards cost less than a hot standby */
    UNPROTECTED, /* they have no standby */
    /* The standbys that there are go to the largest servers that need a hot one, but for one that
     * stays cold. The other such servers get cards, if those are cheaper than a new standby. */
    SMALLEST,
    SMALLEST_AND_COLD, /* none stays cold: the servers that it would protect get cards, too */
    CHOICES
};

static bool has_loss_limit(const struct cs_evidence *e, int recorder)
{
    const struct cs_service_target *target = cs_recording_target(e, recorder);
    return target != nullptr && target->losses.count > 0;
}

/* Whether the recording server needs a standby of its own unless it gets cards. */
static bool wants_hot_standby(const struct cs_evidence *e, int component)
{
    const struct cs_component *it = &e->scenario->design->components[component];
    return it->type == CS_C_RECORDING_SERVER && !cs_needs_cards(e, component) &&
           (it->recorder.hot_standby != CS_NONE ? it->recorder.edge_storage < CARD_HOLDS
                                                : cs_needs_fast_takeover(e, component));
}

/* How many servers that want a hot standby get one before this one. */
static int count_larger(const struct cs_evidence *e, const bool *wants, int recorder)
{
    const struct cs_design *design = e->scenario->design;
    int own = design->components[recorder].recorder.cameras;
    int count = 0;
    for (int i = 0; i < design->n_components; i++) {
        int cameras = design->components[i].recorder.cameras;
        count += wants[i] && (cameras > own || (cameras == own && i < recorder));
    }
    return count;
}

/* `wants`: the answers of wants_hot_standby. */
static bool frees_standby(const struct cs_evidence *e, const bool *wants, int recorder,
                          bool keeps_cold)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_recorder *it = &design->components[recorder].recorder;
    if (!wants[recorder]) {
        return cs_needs_cards(e, recorder) || !keeps_cold || it->n_standbys == 0;
    }
    return it->cameras <= cs_cards_break_even(e) &&
           count_larger(e, wants, recorder) >= design->xprotect.n_standbys - keeps_cold;
}

static bool is_chosen(const struct cs_evidence *e, const bool *wants, int recorder,
                      enum choice choice)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_recorder *it = &design->components[recorder].recorder;
    if (!has_loss_limit(e, recorder)) {
        return false;
    }
    if (choice >= SMALLEST) {
        return design->xprotect.counts_cameras && cs_cards_break_even(e) >= 0 &&
               frees_standby(e, wants, recorder, choice == SMALLEST);
    }
    if (choice == CHEAPER && (!design->xprotect.counts_cameras || it->hot_standby != CS_NONE ||
                              it->cameras > cs_cards_break_even(e))) {
        return false;
    }
    return choice == ALL ||
           (choice == UNPROTECTED ? it->n_standbys == 0 : cs_lacks_protection(e, recorder));
}

/* It shortens no outage, so only assess can tell that it helps: by a limit for lost video.
 * `place` is the choice. */
bool cs_propose_edge_storage(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= CHOICES || !e->is_search) {
        return false;
    }
    struct cs_server_names servers = {0};
    bool wants[CS_COMPONENTS_MAX] = {false};
    for (int i = 0; place >= SMALLEST && i < design->n_components; i++) {
        wants[i] = wants_hot_standby(e, i);
    }
    int others = 0;
    int cameras = 0;
    int64_t rate = 0;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type != CS_C_RECORDING_SERVER || it->recorder.edge_storage >= CARD_HOLDS) {
            continue;
        }
        if (!is_chosen(e, wants, i, (enum choice)place)) {
            others++;
            continue;
        }
        cs_candidate_set(e->arena, c, CARD_HOLDS_TEXT, "XProtect.Components[%s].EdgeStorage",
                         it->name);
        cs_server_names_add(e, &servers, i);
        cameras += it->recorder.cameras;
        rate = it->recorder.bit_rate > rate ? it->recorder.bit_rate : rate;
    }
    c->purchases = cameras > 0 ? cameras : servers.count;
    c->each_holds = cameras > 0 ? 0 : CS_USUAL_CAMERAS;
    c->title = cameras > 0 ? CS_T_ADVICE_EDGE_STORAGE : CS_T_ADVICE_EDGE_STORAGE_OF;
    c->words.value = cs_say_whole(e->arena, (uint64_t)c->purchases);
    c->words.where = others == 0 ? nullptr
                                 : cs_advice_text(e->arena, CS_T_ADVICE_ON_SERVERS,
                                                  &(struct cs_advice_words){
                                                      .name = cs_server_names_text(e, &servers)});
    if (rate > 0) {
        c->drawback = CS_T_ADVICE_EDGE_STORAGE_SIZED_BUT;
        c->words.name = cs_say_bytes(
            e->arena,
            cs_size_to_order((double)rate / 8 * CARD_HOLDS / CS_SECOND, design->reserve_ppm));
    }
    c->detail = cs_arena_printf(e->arena, "%d", c->purchases);
    return servers.count > 0;
}

/* Whether a limit for lost video covers a failure that destroys the server's video storage. */
static bool limits_recordings(const struct cs_design *design, const struct cs_component *recorder,
                              const struct cs_service_target *target)
{
    bool limits = cs_limits_loss_after(target, CS_AFTER_STORAGE);
    for (int d = 0; !limits && d < design->infrastructure.n_domains; d++) {
        limits = cs_holds_recordings(design, d, recorder) &&
                 cs_limits_loss_after(target, cs_domain_failure_type(design, d));
    }
    return limits;
}

/* Like cards, it shortens no outage. */
bool cs_propose_video_copy(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_server_names servers = {0};
    for (int i = 0; place == 0 && e->is_search && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type == CS_C_RECORDING_SERVER && !it->recorder.has_second_copy &&
            has_loss_limit(e, i) && limits_recordings(design, it, cs_recording_target(e, i))) {
            cs_candidate_set(e->arena, c, "true", "XProtect.Components[%s].SecondCopy", it->name);
            cs_server_names_add(e, &servers, i);
        }
    }
    c->purchases = servers.count;
    c->words.name = cs_server_names_text(e, &servers);
    c->detail = cs_arena_printf(e->arena, "%d", servers.count);
    return servers.count > 0;
}
