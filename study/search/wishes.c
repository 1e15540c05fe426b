/* Reads the user's options for upgrades: own changes, prohibitions, prices and the budget. */
#include <stdlib.h>
#include <string.h>

#include "language/english/advice.h"
#include "scenarios/src/reader/design/costs.h"
#include "scenarios/src/reader/override.h"
#include "sim/base/spelling.h"
#include "study/advice/prices.h"
#include "study/search/purchases.h"
#include "study/search/recipes.h"

/* `at` is where the text was given: an option, or a place in the design. */
static bool refuse_at(struct cs_diags *diags, struct cs_given_text at, const char *found,
                      const char *expected, const char *nearest)
{
    const char *quoted = cs_diag_quote(diags->arena, found, strlen(found));
    cs_diags_add(diags, &(struct cs_diag){
                            .file = at.file,
                            .line = at.line,
                            .column = at.column,
                            .message = cs_diag_found(diags->arena, quoted, expected, nearest)});
    return false;
}

static bool refuse(struct cs_diags *diags, const char *option, const char *found,
                   const char *expected, const char *nearest)
{
    return refuse_at(diags, (struct cs_given_text){.file = option}, found, expected, nearest);
}

static char *trimmed(struct cs_arena *arena, const char *text, size_t length)
{
    char *copy = cs_arena_text(arena, text, length);
    cs_spelling_fold(copy);
    return copy;
}

/* ---- --try ---- */

/* The first of `characters` in the text outside brackets, braces and quotes; else the text's
 * end. */
static const char *find_outside(const char *text, const char *characters)
{
    int depth = 0;
    bool is_quoted = false;
    for (; *text != '\0' && (depth > 0 || is_quoted || strchr(characters, *text) == nullptr);
         text++) {
        is_quoted = is_quoted != (*text == '"');
        depth += !is_quoted && strchr("[{", *text) != nullptr;
        depth -= !is_quoted && strchr("]}", *text) != nullptr;
    }
    return text;
}

/* Whether the change lowers an assumed failure rate, or alters the question (targets, costs,
 * assessment options, accepted findings, the scenario) instead of the installation. */
static bool moves_the_limit(const struct cs_design *design, const struct cs_design *changed,
                            struct cs_change change)
{
    char first[CS_NAME_MAX] = "";
    const char *root = change.path + strspn(change.path, "$.");
    size_t length = strcspn(root, ".[");
    memcpy(first, root, length < sizeof first ? length : 0);
    for (int i = 0; cs_same_name(first, "Failures") && i < design->n_hazards; i++) {
        const struct cs_hazard *before = &design->hazards[i];
        const struct cs_hazard *after = nullptr;
        for (int j = 0; j < changed->n_hazards; j++) {
            after = cs_same_name(changed->hazards[j].name, before->name) ? &changed->hazards[j]
                                                                         : after;
        }
        if (!before->never && before->every.provenance == CS_PROV_ASSUMED &&
            (after == nullptr || after->never ||
             (after->every.provenance != CS_PROV_ASSUMED &&
              cs_dist_mean(&after->every.dist) > cs_dist_mean(&before->every.dist)))) {
            return true;
        }
    }
    return cs_same_name(first, "Targets") || cs_same_name(first, "Costs") ||
           cs_same_name(first, "Assessment") || cs_same_name(first, "Accepted") ||
           cs_override_is_scenarios(&(struct cs_override){.path = change.path});
}

/* The colon that ends the title; NULL: there is none. Titles and values can both contain "=" and
 * ":". Text with "=" before its first colon is a title only if it is not a valid change. */
static const char *end_of_title(struct cs_arena *arena, const struct cs_source *source,
                                const char *text)
{
    const char *colon = find_outside(text, ":");
    if (*colon == '\0' || *find_outside(colon, "=") == '\0') {
        return *find_outside(text, ":=") == ':' ? colon : nullptr;
    }
    if (find_outside(text, "=") < colon) {
        const char *first = cs_arena_text(arena, text, (size_t)(find_outside(text, ";") - text));
        if (find_outside(text, ";") < colon || *cs_override_path_end(first) != '=') {
            return nullptr;
        }
        const struct cs_change change = cs_change_of(arena, first);
        if (cs_source_design(arena, source, (struct cs_changes){&change, 1}, nullptr) != nullptr) {
            return nullptr;
        }
    }
    while (*find_outside(colon + 1, ":=") == ':') {
        colon = find_outside(colon + 1, ":");
    }
    return colon;
}

/* The changed design; NULL after an error, which names the place of the user's text. */
static const struct cs_design *load_tried(struct cs_arena *arena, const struct cs_source *source,
                                          struct cs_given_text given, struct cs_changes changes,
                                          struct cs_diags *diags)
{
    struct cs_diags own;
    cs_diags_init(&own, arena);
    const struct cs_design *changed = cs_source_design(arena, source, changes, &own);
    size_t more = 0;
    const size_t count = changed == nullptr ? cs_diags_shown(&own, &more) : 0;
    for (size_t i = 0; i < count; i++) {
        struct cs_diag diag = own.kept[i];
        diag.file = given.file;
        diag.line = given.line;
        diag.column = given.column;
        cs_diags_add(diags, &diag);
    }
    return changed;
}

bool cs_read_tried(struct cs_arena *arena, const struct cs_source *source,
                   struct cs_given_text given, const char **title, struct cs_changes *changes,
                   struct cs_diags *diags)
{
    const char *text = given.text;
    const char *at = end_of_title(arena, source, text);
    *title = trimmed(arena, text, at != nullptr ? (size_t)(at - text) : strlen(text));
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, strlen(text) / 2 + 1);
    *changes = (struct cs_changes){list, 0};
    for (at = at != nullptr ? at + 1 : text; *(at += strspn(at, "; ")) != '\0';) {
        const char *end = find_outside(at, ";");
        const char *one = cs_arena_text(arena, at, (size_t)(end - at));
        if (*cs_override_path_end(one) != '=' || one[0] == '=') {
            return refuse_at(diags, given, one, "PATH=VALUE, as for --set", nullptr);
        }
        list[changes->count++] = cs_change_of(arena, one);
        at = end;
    }
    if (changes->count == 0 || **title == '\0') {
        return refuse_at(diags, given, text, "\"TITLE: PATH=VALUE; PATH=VALUE\"", nullptr);
    }
    const struct cs_design *design = cs_source_design(arena, source, CS_NO_CHANGES, diags);
    const struct cs_design *changed = load_tried(arena, source, given, *changes, diags);
    for (size_t i = 0; changed != nullptr && i < changes->count; i++) {
        if (moves_the_limit(design, changed, list[i])) {
            return refuse_at(diags, given, list[i].path,
                             "a change of the installation. A target is never reached by changing "
                             "it, or by assuming fewer failures: give known rates with --set",
                             nullptr);
        }
    }
    return changed != nullptr;
}

/* ---- Ids ---- */

/* Refuses a name that matches no id of an upgrade, architecture or remedy in the catalogue. */
static bool check_id(const struct cs_upgrade_recipes *recipes, const char *option, const char *name,
                     struct cs_diags *diags)
{
    static const char *const architectures[] = {
#define ARCHITECTURE(name, id, ...) "architecture:" id,
#include "vocabulary/architectures.def"
        "sql-licence:Standard", "sql-licence:Enterprise"};
    const char *names[CS_UPGRADES_MAX + CS_REMEDIES + CS_LEN(architectures) + 1] = {CS_USERS_ID};
    size_t count = 1;
    for (size_t i = 0; i < CS_LEN(architectures); i++) {
        names[count++] = architectures[i];
    }
    for (size_t i = 0; i < recipes->count; i++) {
        names[count++] = recipes->list[i].id;
    }
    for (size_t i = 0; i < CS_REMEDIES; i++) {
        names[count++] = cs_remedies[i].id;
    }
    for (size_t i = 0; i < count; i++) {
        if (cs_covers_remedy(name, names[i])) {
            return true;
        }
    }
    const char *architecture = cs_arena_printf(diags->arena, "architecture:%s", name);
    const char *nearest = cs_is_one_of(architecture, architectures, CS_LEN(architectures))
                              ? architecture
                              : cs_nearest(name, names, count);
    const char *dash = strrchr(name, '-');
    if (nearest == nullptr && dash != nullptr) { /* an id guessed from a title: "second-link" */
        nearest = cs_nearest(dash + 1, names, count);
    }
    return refuse(diags, option, name, "the id of a change, as assess --list shows them", nearest);
}

/* ---- Prices ---- */

const char *cs_currency_of(struct cs_arena *arena, const struct cs_change_cost *cost)
{
    static const char *const codes[][2] = {
        {"€", "EUR"}, {"Euro", "EUR"}, {"£", "GBP"}, {"$", "USD"}};
    const char *both = cs_arena_printf(arena, "%s%s", cost->before, cost->after);
    const char *currency = trimmed(arena, both, strlen(both));
    for (size_t i = 0; i < CS_LEN(codes); i++) {
        currency = cs_same_name(currency, codes[i][0]) ? codes[i][1] : currency;
    }
    return currency;
}

/* Records the amount's currency, and refuses a second currency or an abbreviated amount. An amount
 * without a currency takes that of the other amounts. */
static bool check_amount(struct cs_arena *arena, struct cs_upgrade_recipes *recipes,
                         struct cs_given_text at, const struct cs_change_cost *cost,
                         struct cs_diags *diags)
{
    const char *currency = cs_currency_of(arena, cost);
    if (cs_has_multiplier(arena, cost)) {
        return refuse_at(diags, at, cost->text, "the amount in full, such as \"EUR 6,500\"",
                         nullptr);
    }
    const char *others = recipes->currency.text == nullptr
                             ? ""
                             : cs_currency_of(arena, &recipes->currency);
    if (others[0] == '\0') {
        recipes->currency = *cost;
    } else if (currency[0] != '\0' && !cs_same_name(currency, others)) {
        const char *first = recipes->currency.text;
        return refuse_at(diags, at, cost->text,
                         cs_arena_printf(arena, "the same currency as in %s",
                                         cs_diag_quote(arena, first, strlen(first))),
                         nullptr);
    }
    return true;
}

static bool read_price(struct cs_arena *arena, const char *text, struct cs_change_cost *cost)
{
    const char *equals = strrchr(text, '=');
    if (equals == nullptr) {
        return false;
    }
    *cost = (struct cs_change_cost){.change = trimmed(arena, text, (size_t)(equals - text)),
                                    .text = trimmed(arena, equals + 1, strlen(equals + 1))};
    return cs_amount_read(arena, cost->text, cost);
}

void cs_peek_prices(struct cs_arena *arena, const struct cs_upgrade_wishes *wishes,
                    struct cs_upgrade_recipes *recipes)
{
    struct cs_change_cost *costs = CS_NEW_ARRAY(arena, struct cs_change_cost, wishes->n_prices + 1);
    for (size_t i = 0; i < wishes->n_prices; i++) {
        recipes->n_prices += read_price(arena, wishes->prices[i], &costs[recipes->n_prices]);
    }
    recipes->prices = costs;
}

static const struct cs_change_cost *read_prices(struct cs_arena *arena,
                                                const struct cs_upgrade_wishes *wishes,
                                                const struct cs_upgrade_recipes *recipes,
                                                struct cs_diags *diags)
{
    struct cs_change_cost *costs = CS_NEW_ARRAY(arena, struct cs_change_cost, wishes->n_prices + 1);
    for (size_t i = 0; i < wishes->n_prices; i++) {
        const char *text = wishes->prices[i];
        if (!read_price(arena, text, &costs[i])) {
            (void)refuse(diags, "--price", text,
                         "an id and an amount, such as \"mirror=EUR 18,000\"", nullptr);
            return nullptr;
        }
        if (wishes->checked == nullptr && !check_id(recipes, "--price", costs[i].change, diags)) {
            return nullptr;
        }
    }
    return costs;
}

static bool set_prices(struct cs_arena *arena, const struct cs_design *design,
                       const struct cs_change_cost *given, const struct cs_upgrade_wishes *wishes,
                       struct cs_upgrade_recipes *recipes, struct cs_diags *diags)
{
    for (size_t i = 0; i < recipes->count; i++) {
        const struct cs_candidate *it = &recipes->of[i];
        struct cs_quote quote = cs_quote_of(design, given, wishes->n_prices, it);
        const struct cs_given_text at = {.file = "prices"};
        if ((quote.own != nullptr && !check_amount(arena, recipes, at, quote.own, diags)) ||
            (quote.included != nullptr &&
             !check_amount(arena, recipes, at, quote.included, diags))) {
            if (wishes->checked == nullptr) {
                return false;
            }
            quote = (struct cs_quote){0};
        }
        recipes->list[i].price = cs_price_from(quote, it);
        recipes->list[i].bought_with = cs_bought_with(it, quote);
    }
    return true;
}

/* Checks the prices of parts for other architectures, which are compared with the upgrades'
 * prices. */
static bool check_other_prices(struct cs_arena *arena, const struct cs_change_cost *costs,
                               size_t count, struct cs_upgrade_recipes *recipes,
                               struct cs_diags *diags)
{
    bool fit = true;
    for (size_t i = 0; fit && i < count; i++) {
        fit = !cs_architectures_may_buy(cs_remedy_find(costs[i].change)) ||
              check_amount(arena, recipes, (struct cs_given_text){.file = "prices"}, &costs[i],
                           diags);
    }
    return fit;
}

/* A sentence that lists the ids with a price but no upgrade; NULL if there are none. */
static const char *unused_prices(struct cs_arena *arena, const struct cs_design *design,
                                 const struct cs_change_cost *given, size_t n_given,
                                 const struct cs_upgrade_recipes *recipes)
{
    const char *ids = nullptr;
    for (size_t i = 0; i < n_given + (size_t)design->n_costs; i++) {
        const struct cs_change_cost *cost = i < n_given ? &given[i] : &design->costs[i - n_given];
        const struct cs_candidate same = {.id = cost->change, .remedy = CS_REMEDIES};
        const enum cs_remedy_id remedy = cs_remedy_find(cost->change);
        const bool is_of_architecture = cs_architectures_may_buy(remedy) ||
                                        remedy == CS_R_MIRROR_WITNESS;
        bool is_used = cs_cost_among(given, i < n_given ? i : n_given, &same) != nullptr ||
                       (design->xprotect.present && is_of_architecture);
        for (size_t j = 0; !is_used && j < recipes->count; j++) {
            is_used = cs_cost_among(cost, 1, &recipes->of[j]) != nullptr ||
                      cs_is_part_of_candidate(cost->change, &recipes->of[j]) ||
                      cs_cost_of(design, &recipes->of[j]) == cost;
        }
        if (!is_used) {
            ids = ids == nullptr ? cost->change
                                 : cs_arena_printf(arena, "%s, %s", ids, cost->change);
        }
    }
    return ids == nullptr ? nullptr
                          : cs_advice_text(arena, CS_T_ADVICE_UNUSED_PRICES,
                                           &(struct cs_advice_words){.value = ids});
}

static int by_amount(const void *a, const void *b)
{
    return (*(const int64_t *)a > *(const int64_t *)b) -
           (*(const int64_t *)a < *(const int64_t *)b);
}

/* The median of all prices above 0. */
static int64_t typical_price(struct cs_arena *arena, const struct cs_design *design,
                             const struct cs_change_cost *given, size_t n_given)
{
    const int64_t most = INT64_MAX / CS_UPGRADES_MAX / CS_COMPUTERS_MAX; /* so that sums fit */
    const size_t all = n_given + (size_t)design->n_costs;
    int64_t *cents = CS_NEW_ARRAY(arena, int64_t, all + 1);
    size_t count = 0;
    for (size_t i = 0; i < all; i++) {
        const int64_t own = (i < n_given ? given[i] : design->costs[i - n_given]).cents;
        cents[count] = own < most ? own : most;
        count += own > 0;
    }
    qsort(cents, count, sizeof *cents, by_amount);
    return count == 0 ? 0 : cents[count / 2];
}

/* ---- The budget ---- */

/* A budget of 0 allows only free upgrades. */
static bool read_budget(struct cs_arena *arena, struct cs_given_text given,
                        struct cs_upgrade_recipes *recipes, struct cs_upgrades *upgrades,
                        struct cs_diags *diags)
{
    struct cs_change_cost amount = {.text = trimmed(arena, given.text, strlen(given.text))};
    if (!cs_amount_read(arena, amount.text, &amount)) {
        return refuse_at(diags, given, given.text, "an amount, such as \"EUR 15,000\"", nullptr);
    }
    upgrades->has_budget = true;
    upgrades->budget.cents = amount.cents;
    return check_amount(arena, recipes, given, &amount, diags);
}

/* ---- All options ---- */

static bool forbid(const struct cs_design *design, const struct cs_upgrade_wishes *wishes,
                   struct cs_upgrade_recipes *recipes, struct cs_diags *diags)
{
    for (size_t i = 0; i < wishes->n_forbidden; i++) {
        if (wishes->checked == nullptr &&
            !check_id(recipes, "--forbid", wishes->forbidden[i], diags)) {
            return false;
        }
    }
    for (size_t k = 0; k < recipes->count; k++) {
        const struct cs_candidate *it = &recipes->of[k];
        bool is_forbidden = cs_is_candidate_forbidden(design, it);
        for (size_t i = 0; i < wishes->n_forbidden; i++) {
            is_forbidden = is_forbidden || cs_prohibition_covers(wishes->forbidden[i], it);
        }
        recipes->list[k].excluded = is_forbidden ? "forbidden" : nullptr;
    }
    return true;
}

bool cs_apply_wishes(struct cs_arena *arena, const struct cs_design *design,
                     const struct cs_upgrade_wishes *wishes, struct cs_upgrade_recipes *recipes,
                     struct cs_upgrades *upgrades, struct cs_diags *diags)
{
    const struct cs_given_text budget = wishes->budget == nullptr
                                            ? design->wishes.budget
                                            : (struct cs_given_text){wishes->budget, "--budget", 0,
                                                                     0};
    if (wishes->checked != nullptr) {
        recipes->currency = wishes->checked->recipes->currency;
    }
    const struct cs_change_cost *given = forbid(design, wishes, recipes, diags)
                                             ? read_prices(arena, wishes, recipes, diags)
                                             : nullptr;
    if (given == nullptr || !set_prices(arena, design, given, wishes, recipes, diags) ||
        !check_other_prices(arena, given, wishes->n_prices, recipes, diags) ||
        !check_other_prices(arena, design->costs, (size_t)design->n_costs, recipes, diags) ||
        (budget.text != nullptr && !read_budget(arena, budget, recipes, upgrades, diags))) {
        return false;
    }
    if (recipes->currency.text != nullptr) {
        recipes->currency = *cs_with_currency(arena, design, &recipes->currency);
    }
    for (size_t i = 0; i < recipes->count; i++) {
        struct cs_price *price = &recipes->list[i].price;
        /* A purchase priced at 0 shows its price, unlike a setting. */
        bool is_gift = !recipes->list[i].is_users && price->purchases < recipes->of[i].purchases;
        price->text = price->cents > 0 || is_gift
                          ? cs_price_text(arena, &recipes->currency, price->cents)
                          : nullptr;
    }
    if (upgrades->has_budget) {
        upgrades->budget.text = cs_price_text(arena, &recipes->currency, upgrades->budget.cents);
    }
    upgrades->wishes = *wishes;
    upgrades->typical_cents = typical_price(arena, design, given, wishes->n_prices);
    upgrades->unused_prices = unused_prices(arena, design, given, wishes->n_prices, recipes);
    return true;
}
