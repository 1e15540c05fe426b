#include "study/advice/prices.h"

#include <string.h>

#include "language/english/advice.h"
#include "language/numbers.h"

/* "architecture" alone is the price of a migration, and buys no server. */
static bool is_price_of(const char *name, const char *id)
{
    return cs_same_name(name, cs_remedies[CS_R_ARCHITECTURE].id) ? cs_names_remedy(name, id)
                                                                 : cs_covers_remedy(name, id);
}

/* Of several with the same name, the last one counts. */
static const struct cs_change_cost *find_cost(const struct cs_change_cost *costs, size_t count,
                                              const char *id)
{
    const struct cs_change_cost *found = nullptr;
    for (size_t i = 0; i < count; i++) {
        bool is_exact = found != nullptr && cs_same_name(found->change, id);
        if (is_exact ? cs_same_name(costs[i].change, id) : is_price_of(costs[i].change, id)) {
            found = &costs[i];
        }
    }
    return found;
}

/* The remedy that buys the same thing. */
static enum cs_remedy_id goods_of(enum cs_remedy_id remedy)
{
    static const enum cs_remedy_id same[][2] = {{CS_R_HOT_STANDBY, CS_R_STANDBY},
                                                {CS_R_PAIR_HEARTBEAT, CS_R_HEARTBEAT_NETWORK},
                                                {CS_R_WITNESS_OUTSIDE, CS_R_WITNESS},
                                                {CS_R_WITNESS_APART, CS_R_WITNESS},
                                                {CS_R_MIRROR_WITNESS_APART, CS_R_MIRROR_WITNESS}};
    for (size_t i = 0; i < CS_LEN(same); i++) {
        if (same[i][0] == remedy) {
            return same[i][1];
        }
    }
    return remedy;
}

const struct cs_change_cost *cs_cost_among(const struct cs_change_cost *costs, size_t count,
                                           const struct cs_candidate *candidate)
{
    const struct cs_change_cost *cost = find_cost(costs, count, candidate->id);
    const enum cs_remedy_id goods = goods_of(candidate->remedy);
    return cost == nullptr && goods != candidate->remedy && candidate->purchases > 0
               ? find_cost(costs, count, cs_remedies[goods].id)
               : cost;
}

/* Whether the last name in the path is this one: "FailoverThreshold" in
 * "Groups[App].FailoverThreshold", "Networks" in "Networks[+]". */
static bool is_change_of(struct cs_change change, const char *member)
{
    const char *point = strrchr(change.path, '.');
    const char *last = point == nullptr ? change.path : point + 1;
    size_t length = strlen(member);
    return strncmp(last, member, length) == 0 &&
           (last[length] == '\0' || strcmp(last + length, "[+]") == 0);
}

const struct cs_change_cost *cs_cost_of(const struct cs_design *design,
                                        const struct cs_candidate *candidate)
{
    const struct cs_change_cost *cost = cs_cost_among(design->costs, (size_t)design->n_costs,
                                                      candidate);
    for (int i = 0; cost == nullptr && i < design->n_costs; i++) {
        for (size_t j = 0; j < candidate->changes.count; j++) {
            if (is_change_of(candidate->changes.list[j], design->costs[i].change)) {
                cost = &design->costs[i];
            }
        }
    }
    return cost;
}

/* For all of the candidate's purchases. */
static int64_t cents_of(const struct cs_change_cost *cost, const struct cs_candidate *candidate)
{
    enum { SUMMANDS = 64 }; /* so many prices can be added up */
    const int64_t most = INT64_MAX / SUMMANDS /
                         (candidate->purchases > CS_COMPUTERS_MAX ? candidate->purchases
                                                                  : CS_COMPUTERS_MAX);
    if (cost == nullptr) {
        return 0;
    }
    bool is_each = candidate->purchases > 1 && !cs_same_name(cost->change, candidate->id);
    return (cost->cents < most ? cost->cents : most) * (is_each ? candidate->purchases : 1);
}

/* The `given` costs come before the design's. */
static const struct cs_change_cost *cost_by_id(const struct cs_design *design,
                                               const struct cs_change_cost *given, size_t count,
                                               const char *id)
{
    const struct cs_change_cost *cost = find_cost(given, count, id);
    return cost != nullptr ? cost : find_cost(design->costs, (size_t)design->n_costs, id);
}

struct cs_quote cs_quote_of(const struct cs_design *design, const struct cs_change_cost *given,
                            size_t count, const struct cs_candidate *candidate)
{
    const size_t n_stored = (size_t)design->n_costs;
    struct cs_quote quote = {cs_cost_among(given, count, candidate), nullptr, 0};
    /* As released, a given "standby" replaces a stored "hot-standby". */
    if (candidate->remedy != CS_R_HOT_STANDBY &&
        find_cost(given, count, candidate->id) == nullptr &&
        find_cost(design->costs, n_stored, candidate->id) != nullptr) {
        quote.own = nullptr; /* its own price comes before that of the same goods */
    }
    if (quote.own == nullptr) { /* a user's change has only the price of its id */
        quote.own = candidate->remedy == CS_REMEDIES
                        ? cs_cost_among(design->costs, n_stored, candidate)
                        : cs_cost_of(design, candidate);
    }
    struct cs_candidate part = *candidate;
    if (candidate->includes != nullptr) {
        part.purchases = 1;
        quote.included = cost_by_id(design, given, count, candidate->includes);
        const enum cs_remedy_id goods = goods_of(cs_remedy_find(candidate->includes));
        if (quote.included == nullptr && goods != CS_REMEDIES) {
            quote.included = cost_by_id(design, given, count, cs_remedies[goods].id);
        }
    }
    quote.cents = cents_of(quote.own, &part) + cents_of(quote.included, &part);
    struct cs_quote sum = quote;
    part.purchases = 1;
    for (int i = 0; quote.own == nullptr && i < candidate->n_parts; i++) {
        sum.own = cost_by_id(design, given, count, candidate->parts[i]);
        sum.cents += cents_of(sum.own, &part);
        if (sum.own == nullptr) {
            return quote;
        }
    }
    const bool rebuilds = candidate->n_parts > 1;
    if (quote.own == nullptr && rebuilds && design->wishes.is_owned) {
        const char *migration = cs_remedies[CS_R_ARCHITECTURE].id;
        sum.cents += cents_of(cost_by_id(design, given, count, migration), &part);
    }
    return sum;
}

const struct cs_change_cost *cs_quote_currency(struct cs_quote quote,
                                               const struct cs_candidate *candidate)
{
    return quote.own != nullptr || candidate->purchases > 0 ? quote.own : quote.included;
}

const char *cs_bought_with(const struct cs_candidate *candidate, struct cs_quote quote)
{
    const enum cs_remedy_id goods = candidate->n_parts == 1 ? cs_remedy_find(candidate->parts[0])
                                                            : goods_of(candidate->remedy);
    if (goods == candidate->remedy ||
        (quote.own != nullptr && cs_remedy_find(quote.own->change) != goods)) {
        return nullptr;
    }
    return goods == CS_R_WITNESS || goods == CS_R_NODE ? cs_remedies[goods].id
           : goods == CS_R_MIRROR_WITNESS              ? cs_remedies[CS_R_MIRROR].id
                                                       : nullptr;
}

/* Of one purchase. A user's own change, and a setting that needs a licence, count as medium. */
static int size_of(const char *id)
{
    enum { SMALL = 1, MEDIUM = 8 * SMALL, LARGE = 8 * MEDIUM };
    const enum cs_remedy_id remedy = cs_remedy_find(id);
    if (remedy == CS_REMEDIES || !cs_is_purchase(remedy)) {
        return MEDIUM;
    }
    return cs_same_name(id, "sql-licence:Enterprise")     ? 2 * LARGE
           : cs_remedies[remedy].type == CS_REMEDY_LARGE  ? LARGE
           : cs_remedies[remedy].type == CS_REMEDY_MEDIUM ? MEDIUM
                                                          : SMALL;
}

/* Of the purchases that its own price would cover. */
static int bulk_of(const struct cs_candidate *candidate)
{
    const int count = candidate->purchases - candidate->buys_included;
    int bulk = 0;
    for (int i = 0; i < count && i < candidate->n_parts; i++) {
        bulk += size_of(candidate->parts[i]);
    }
    const int rest = count > candidate->n_parts ? count - candidate->n_parts : 0;
    const bool is_included = candidate->n_parts > 0 && candidate->includes != nullptr;
    return bulk + rest * size_of(is_included ? candidate->includes : candidate->id) *
                      (candidate->each_holds > 0 ? candidate->each_holds : 1);
}

struct cs_price cs_price_from(struct cs_quote quote, const struct cs_candidate *candidate)
{
    const bool lacks_included = candidate->buys_included && quote.included == nullptr;
    const int unpriced = (quote.own == nullptr ? candidate->purchases - candidate->buys_included
                                               : 0) +
                         lacks_included;
    const bool is_gift = quote.own != nullptr && quote.cents == 0 && unpriced == 0;
    return (struct cs_price){.purchases = is_gift ? 0 : candidate->purchases,
                             .unpriced = unpriced,
                             .cents = quote.cents,
                             .bulk = (quote.own == nullptr ? bulk_of(candidate) : 0) +
                                     (lacks_included ? size_of(candidate->includes) : 0),
                             .work = quote.own == nullptr && candidate->remedy != CS_REMEDIES &&
                                     cs_remedies[candidate->remedy].type == CS_REMEDY_WORK};
}

static struct cs_price price_in(const struct cs_design *design,
                                const struct cs_candidate *candidate)
{
    return cs_price_from(cs_quote_of(design, nullptr, 0, candidate), candidate);
}

bool cs_is_free(const struct cs_design *design, const struct cs_candidate *candidate)
{
    const struct cs_price price = price_in(design, candidate);
    return price.purchases == 0 && price.cents == 0 && price.work == 0;
}

bool cs_is_cheaper(const struct cs_design *design, const struct cs_candidate *left,
                   const struct cs_candidate *right)
{
    const struct cs_price own = price_in(design, left), other = price_in(design, right);
    if (own.unpriced > 0) {
        return own.bulk < other.bulk && own.cents <= other.cents;
    }
    return own.cents != other.cents ? own.cents < other.cents
           : own.cents == 0         ? other.unpriced > 0 || own.work < other.work
                                    : other.unpriced > 0;
}

const char *cs_price_text(struct cs_arena *arena, const struct cs_change_cost *like, int64_t cents)
{
    const char *whole = cs_say_whole(arena, (uint64_t)(cents / 100));
    return cents % 100 == 0 ? cs_arena_printf(arena, "%s%s%s", like->before, whole, like->after)
                            : cs_arena_printf(arena, "%s%s.%02d%s", like->before, whole,
                                              (int)(cents % 100), like->after);
}

static bool has_currency(const struct cs_change_cost *cost)
{
    return cost->before[0] != '\0' || cost->after[0] != '\0';
}

bool cs_has_multiplier(struct cs_arena *arena, const struct cs_change_cost *cost)
{
    const char *after = cost->after + strspn(cost->after, " ");
    const char *word = cs_arena_text(arena, after, strcspn(after, " ."));
    return cs_same_name(word, "k") || cs_same_name(word, "m") || cs_same_name(word, "mio");
}

const struct cs_change_cost *cs_with_currency(struct cs_arena *arena,
                                              const struct cs_design *design,
                                              const struct cs_change_cost *like)
{
    for (int i = 0; i < design->n_costs && !has_currency(like); i++) {
        like = cs_has_multiplier(arena, &design->costs[i]) ? like : &design->costs[i];
    }
    return like;
}

const char *cs_design_price_text(struct cs_arena *arena, const struct cs_design *design,
                                 const struct cs_change_cost *like, int64_t cents)
{
    return cs_price_text(arena, cs_with_currency(arena, design, like), cents);
}

void cs_advice_add_price(struct cs_arena *arena, const struct cs_design *design,
                         const struct cs_candidate *candidate, enum cs_fixed_text text,
                         struct cs_advice *advice)
{
    enum { LARGE = 10000 }; /* hundredths from which on a quotient has none */
    const struct cs_quote quote = cs_quote_of(design, nullptr, 0, candidate);
    const struct cs_change_cost *cost = cs_quote_currency(quote, candidate);
    int64_t minutes = (advice->before - advice->after + CS_MINUTE / 2) / CS_MINUTE;
    if (cost != nullptr && advice->cents > 0) {
        int64_t each = advice->cents / (minutes < 1 ? 1 : minutes);
        each = each < LARGE ? each : (each + 50) / 100 * 100;
        const char *price = advice->cents == cost->cents && has_currency(cost) ? cost->text
                                                                               : advice->price;
        if (candidate->includes != nullptr && (quote.own == nullptr || quote.included == nullptr)) {
            price = CS_FILLED(arena, cs_advice_language(), CS_T_ADVICE_AT_LEAST, {"cost", price});
        }
        advice->states_price = true;
        advice->drawback = CS_FILLED(arena, cs_advice_language(), text,
                                     {"drawback", advice->drawback}, {"cost", price},
                                     {"each", cs_design_price_text(arena, design, cost, each)});
    }
}
