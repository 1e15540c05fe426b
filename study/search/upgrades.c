/* Lists what can be changed in a design, and joins the changes of a combination. */
#include <inttypes.h>
#include <string.h>

#include "study/advice/prices.h"
#include "study/advice/trials.h"
#include "study/evaluation/remembered.h"
#include "study/search/purchases.h"
#include "study/search/recipes.h"
#include "study/search/space.h"

enum {
    USERS_MOST = 18, /* the most changes that the user can list */
    EDITIONS = 2     /* SQL Server editions above the lowest */
};

/* ---- The list ---- */

struct listing {
    const struct cs_source *source;
    struct cs_evidence evidence;
    struct cs_upgrade_recipes *recipes;
    struct cs_changes made;          /* already applied in the evidence's design */
    const struct cs_upgrades *users; /* the user's list, if only the SQL Server edition differs */
};

/* The result's `scenario` is NULL if the changed design doesn't load. */
static struct cs_evidence evidence_of(struct cs_arena *arena, const struct cs_source *source,
                                      const struct cs_upgrade_recipes *recipes,
                                      struct cs_changes changes, struct cs_diags *diags)
{
    return (struct cs_evidence){.arena = arena,
                                .scenario = cs_source_campaign(arena, source, changes, diags),
                                .source = source,
                                .made = changes,
                                .with_forbidden = true,
                                .is_search = true,
                                .prices = recipes->prices,
                                .n_prices = recipes->n_prices};
}

/* The text of the gravest error or warning in `own` that `changed` no longer has; NULL: none. */
static const char *flaw_removed(const struct cs_review *own, const struct cs_review *changed)
{
    for (size_t i = 0; changed != nullptr && i < own->n_findings; i++) {
        const struct cs_finding *it = own->sorted[i];
        bool stays = cs_checks[it->check].severity == CS_SEVERITY_ADVICE;
        for (size_t k = 0; !stays && k < changed->n_findings; k++) {
            stays = changed->sorted[k]->check == it->check &&
                    strcmp(changed->sorted[k]->path, it->path) == 0;
        }
        if (!stays) {
            return it->found;
        }
    }
    return nullptr;
}

static bool is_correction(const struct cs_candidate *it)
{
    return it->is_flaw && cs_remedies[it->remedy].type == CS_REMEDY_CORRECTION;
}

/* Lists the remedy, unless the changed design doesn't load or gets a new review error. Returns
 * whether the remedy was listed. */
static bool add_remedy(const struct listing *listing, const struct cs_candidate *it)
{
    const struct cs_evidence *e = &listing->evidence;
    struct cs_upgrade_recipes *recipes = listing->recipes;
    const struct cs_changes changes = cs_changes_joined(e->arena, listing->made, it->changes);
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_review *changed = cs_source_review(scratch, listing->source, changes, nullptr);
    const struct cs_review_change review = cs_reviews_compare(e->arena, e->review, changed);
    const char *flaw = flaw_removed(e->review, changed);
    const bool loads = changed != nullptr && changed->design != nullptr;
    cs_arena_free(scratch);
    if (review.adds_error || !loads) {
        return false;
    }
    struct cs_advice advice = cs_advice_of(e->arena, e->scenario->design, it);
    const char *lasting = advice.drawback;
    cs_advice_announce(e->arena, &review, &advice);
    bool corrects = is_correction(it);
    recipes->of[recipes->count] = *it;
    recipes->list[recipes->count++] = (struct cs_upgrade){.id = advice.id,
                                                          .title = advice.title,
                                                          .drawback = advice.drawback,
                                                          .lasting_drawback = lasting,
                                                          .removes = advice.removes,
                                                          .changes = advice.changes,
                                                          .n_changes = advice.n_changes,
                                                          .announces = advice.announces,
                                                          .n_announces = advice.n_announces,
                                                          .price.purchases = it->purchases,
                                                          .is_correction = corrects,
                                                          .flaw = corrects ? flaw : nullptr};
    return true;
}

static void add_remedies(const struct listing *listing)
{
    const size_t room = CS_UPGRADES_MAX - USERS_MOST - (listing->users != nullptr ? EDITIONS : 0);
    const struct cs_candidates found = cs_candidates_find(&listing->evidence, room);
    for (size_t i = 0; i < found.count; i++) {
        (void)add_remedy(listing, &found.list[i]);
    }
}

/* Whether the two exclude each other: a cluster has one witness and one node to fail back to.
 * Standby pools of several sizes are alternatives too, as are timeouts of several lengths. */
static bool are_alternatives(const struct cs_candidate *a, const struct cs_candidate *b)
{
    return a->remedy == b->remedy && (a->remedy == CS_R_WITNESS || a->remedy == CS_R_STANDBY ||
                                      a->remedy == CS_R_FAILBACK_ON ||
                                      a->remedy == CS_R_TOLERANCE || a->remedy == CS_R_IO_TIMEOUT);
}

/* The index of the upgrade that is equivalent to the candidate; `count` if there is none. */
static size_t place_of(const struct cs_upgrade_recipes *recipes, const struct cs_candidate *it)
{
    size_t i = 0;
    while (i < recipes->count && strcmp(recipes->of[i].id, it->id) != 0 &&
           !cs_same_changes(recipes->of[i].changes, it->changes) &&
           !(it->purchases > 0 && are_alternatives(&recipes->of[i], it))) {
        i++;
    }
    return i;
}

/* Whether the candidate is a setting that overwrites one of the changes in `made`. */
static bool undoes(const struct cs_candidate *it, struct cs_changes made)
{
    bool does = false;
    for (size_t i = 0; it->purchases == 0 && i < it->changes.count; i++) {
        const char *path = it->changes.list[i].path;
        for (size_t k = 0; strstr(path, "[+]") == nullptr && k < made.count; k++) {
            does = does || strcmp(path, made.list[k].path) == 0;
        }
    }
    return does;
}

/* Whether the original list reaches the same result in one step: hot standbys instead of a pool
 * that is then made hot, edge storage for all cameras at once, or all standbys enlarged at once. */
static bool is_detour(const struct cs_upgrade_recipes *recipes, cs_upgrade_set made,
                      const struct cs_candidate *then)
{
    bool has_pool = false, has_makeshift = false;
    for (size_t i = 0; i < recipes->count; i++) {
        has_pool = has_pool || (cs_has_upgrade(made, i) && recipes->of[i].remedy == CS_R_STANDBY);
        has_makeshift |= cs_has_upgrade(made, i) && recipes->of[i].is_makeshift;
    }
    return then->remedy == CS_R_EDGE_STORAGE || (has_pool && then->remedy == CS_R_HOT_STANDBY) ||
           (has_makeshift && then->remedy == CS_R_STANDBY_SIZE);
}

/* Lists the remedies that only this upgrade makes possible, such as mirroring a datastore that it
 * adds. They refer to the changed design, which is large. So a call with a scratch arena adds no
 * remedy, and returns false if there is one to add with the list's arena. */
static bool add_sequels(struct cs_arena *arena, const struct listing *original, size_t upgrade)
{
    struct cs_upgrade_recipes *recipes = original->recipes;
    const struct cs_upgrades so_far = {.source = original->source, .recipes = recipes};
    struct listing listing = *original;
    cs_upgrade_set set = cs_only(upgrade);
    for (size_t i = upgrade; recipes->needs[i] != 0; set |= cs_only(i)) {
        i = cs_first_upgrade(recipes->needs[i]);
    }
    if (!cs_upgrades_changes(&so_far, set, &listing.made)) {
        return true;
    }
    listing.evidence = evidence_of(arena, listing.source, recipes, listing.made, nullptr);
    listing.evidence.review = cs_source_review(arena, listing.source, listing.made, nullptr);
    if (listing.evidence.scenario == nullptr) {
        return true;
    }
    const struct cs_candidates found = cs_candidates_find(&listing.evidence, CS_UPGRADES_MAX);
    for (const struct cs_candidate *it = found.list; it < found.list + found.count; it++) {
        size_t place = place_of(recipes, it);
        if (undoes(it, listing.made) || is_detour(recipes, set, it)) {
            continue;
        }
        bool is_new = place == recipes->count && place < CS_UPGRADES_MAX;
        if (is_new && arena != original->evidence.arena) {
            return false;
        }
        if (is_new && add_remedy(&listing, it)) {
            recipes->list[place].needs = recipes->list[upgrade].id;
            recipes->needs[place] = cs_only(upgrade);
        } else if (place > upgrade && place < recipes->count && recipes->needs[place] != 0 &&
                   (recipes->needs[place] & set) == 0) {
            recipes->needs[place] |= cs_only(upgrade);
        }
    }
    return true;
}

/* Lists the SQL Server edition that `changes` need, and returns that upgrade as a set. 0 if the
 * listing's design has a sufficient edition. */
static cs_upgrade_set add_edition(const struct listing *listing, struct cs_changes changes)
{
    const struct cs_evidence *e = &listing->evidence;
    struct cs_candidate edition;
    if (!cs_edition_for(e->arena, listing->users, changes, e->scenario->design, &edition)) {
        return 0;
    }
    const size_t place = place_of(listing->recipes, &edition);
    return place < listing->recipes->count || add_remedy(listing, &edition) ? cs_only(place) : 0;
}

/* Carries the upgrades of the user's design over to the design with a lower SQL Server edition. For
 * a remedy that needs a higher edition, lists that edition: add_sequels then finds the remedy. */
static void add_from_users(const struct listing *listing)
{
    struct cs_upgrade_recipes *recipes = listing->recipes;
    const struct cs_upgrade_recipes *all = listing->users->recipes;
    for (size_t i = 0; i < all->count; i++) {
        const struct cs_candidate *it = &all->of[i];
        if (all->list[i].is_users) {
            const cs_upgrade_set needs = add_edition(listing, it->changes);
            const size_t place = recipes->count++;
            recipes->of[place] = *it;
            recipes->list[place] = all->list[i];
            recipes->needs[place] = needs;
            recipes->list[place].needs = needs == 0 ? nullptr
                                                    : recipes->list[cs_first_upgrade(needs)].id;
        } else if (all->needs[i] == 0 && place_of(recipes, it) == recipes->count) {
            (void)add_edition(listing, it->changes);
        }
    }
}

static bool add_tried(const struct listing *listing, struct cs_given_text given, size_t number,
                      struct cs_diags *diags)
{
    struct cs_arena *arena = listing->evidence.arena;
    struct cs_upgrade_recipes *recipes = listing->recipes;
    struct cs_candidate *own = &recipes->of[recipes->count];
    struct cs_upgrade *upgrade = &recipes->list[recipes->count];
    *own = (struct cs_candidate){.remedy = CS_REMEDIES,
                                 .id = cs_arena_printf(arena, CS_USERS_ID ":%d", (int)number),
                                 .purchases = 1};
    if (!cs_read_tried(arena, listing->source, given, &upgrade->title, &own->changes, diags)) {
        return false;
    }
    recipes->count++;
    const char **changes = CS_NEW_ARRAY(arena, const char *, own->changes.count + 1);
    for (size_t i = 0; i < own->changes.count; i++) {
        changes[i] = cs_change_text(arena, own->changes.list[i]);
    }
    upgrade->id = own->id;
    upgrade->changes = changes;
    upgrade->n_changes = own->changes.count;
    upgrade->is_users = true;
    upgrade->price.purchases = own->purchases;
    return true;
}

/* Lists the user's own changes. The design file's come first, so --try doesn't shift their ids. */
static bool add_users(const struct listing *listing, const struct cs_upgrade_wishes *wishes,
                      struct cs_diags *diags)
{
    const struct cs_stored_wishes *stored = &listing->evidence.scenario->design->wishes;
    size_t n_stored = (size_t)stored->n_tried;
    size_t count = n_stored + wishes->n_tried;
    if (count > USERS_MOST) {
        const struct cs_given_text at = wishes->n_tried > 0
                                            ? (struct cs_given_text){.file = "--try"}
                                            : stored->tried[USERS_MOST];
        const char *message = cs_arena_printf(listing->evidence.arena,
                                              "found %d changes, expected at most %d.", (int)count,
                                              USERS_MOST);
        cs_diags_add(
            diags, &(struct cs_diag){
                       .file = at.file, .line = at.line, .column = at.column, .message = message});
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        const struct cs_given_text given = i < n_stored
                                               ? stored->tried[i]
                                               : (struct cs_given_text){wishes->tried[i - n_stored],
                                                                        "--try", 0, 0};
        if (!add_tried(listing, given, i + 1, diags)) {
            return false;
        }
    }
    return true;
}

bool cs_upgrades_find(struct cs_arena *arena, const struct cs_source *source,
                      const struct cs_upgrade_wishes *wishes, struct cs_upgrades *upgrades,
                      struct cs_diags *diags)
{
    struct cs_upgrade_recipes *recipes = CS_NEW(arena, struct cs_upgrade_recipes);
    recipes->made = CS_NEW(arena, struct cs_made_changes);
    recipes->made->arena = arena;
    cs_peek_prices(arena, wishes, recipes);
    struct listing listing = {source, evidence_of(arena, source, recipes, CS_NO_CHANGES, diags),
                              recipes, CS_NO_CHANGES,
                              wishes->is_other_edition ? wishes->checked : nullptr};
    listing.evidence.review = cs_source_review(arena, source, CS_NO_CHANGES, nullptr);
    if (listing.evidence.scenario == nullptr) {
        return false;
    }
    recipes->break_even = cs_cards_break_even(&listing.evidence);
    add_remedies(&listing);
    if (listing.users != nullptr) {
        add_from_users(&listing);
    } else if (wishes->checked == nullptr && !add_users(&listing, wishes, diags)) {
        return false;
    }
    for (size_t i = 0; i < listing.recipes->count; i++) { /* the list grows */
        struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
        if (!add_sequels(scratch, &listing, i)) {
            (void)add_sequels(arena, &listing, i);
        }
        cs_arena_free(scratch);
    }
    *upgrades = (struct cs_upgrades){.source = source,
                                     .review = listing.evidence.review,
                                     .list = listing.recipes->list,
                                     .count = listing.recipes->count,
                                     .recipes = listing.recipes};
    cs_list_not_tried(&listing.evidence, upgrades);
    return cs_apply_wishes(arena, listing.evidence.scenario->design, wishes, listing.recipes,
                           upgrades, diags);
}

bool cs_upgrades_quote(const struct cs_source *source, const struct cs_design *design,
                       const struct cs_upgrade_wishes *wishes,
                       const struct cs_candidates *candidates, struct cs_upgrades *upgrades,
                       struct cs_diags *diags)
{
    struct cs_arena *arena = diags->arena;
    struct cs_upgrade_recipes *recipes = CS_NEW(arena, struct cs_upgrade_recipes);
    CS_ASSERT(candidates->count <= CS_UPGRADES_MAX);
    cs_peek_prices(arena, wishes, recipes);
    for (size_t i = 0; i < candidates->count; i++) {
        const struct cs_candidate *it = &candidates->list[i];
        recipes->of[recipes->count] = *it;
        recipes->list[recipes->count++] = (struct cs_upgrade){
            .id = it->id, .title = cs_advice_of(arena, design, it).title};
    }
    *upgrades = (struct cs_upgrades){
        .source = source, .list = recipes->list, .count = recipes->count, .recipes = recipes};
    return cs_apply_wishes(arena, design, wishes, recipes, upgrades, diags);
}

/* ---- Combinations ---- */

static bool set_same_property(const struct cs_candidate *a, const struct cs_candidate *b)
{
    return a->purchases == 0 && b->purchases == 0 && a->changes.count == 1 &&
           b->changes.count == 1 && strcmp(a->changes.list->path, b->changes.list->path) == 0 &&
           strstr(a->changes.list->path, "[+]") == nullptr;
}

/* Whether the set has its prerequisites and no two alternatives, such as two values of a
 * setting. */
static bool is_allowed(const struct cs_upgrade_recipes *recipes, cs_upgrade_set set)
{
    for (size_t i = 0; i < recipes->count; i++) {
        if (cs_has_upgrade(set, i) && recipes->needs[i] != 0 && (recipes->needs[i] & set) == 0) {
            return false;
        }
        for (size_t k = 0; cs_has_upgrade(set, i) && k < i; k++) {
            if (cs_has_upgrade(set, k) && (set_same_property(&recipes->of[i], &recipes->of[k]) ||
                                           are_alternatives(&recipes->of[i], &recipes->of[k]))) {
                return false;
            }
        }
    }
    return true;
}

/* Whether an upgrade's price still holds if it needs `purchases` items after other changes. Hot
 * standbys and edge storage have a separate upgrade for each quantity. */
static bool keeps_price(const struct cs_candidate *recipe, int purchases)
{
    bool is_exact = recipe->remedy == CS_R_HOT_STANDBY || recipe->remedy == CS_R_EDGE_STORAGE;
    return is_exact ? purchases == recipe->purchases : purchases <= recipe->purchases;
}

/* An upgrade's own changes, after others. */
struct addition {
    bool fits;
    struct cs_changes changes;
    const char *title; /* NULL: the recipe's changes and title apply */
};

static void walk_addition(struct cs_memo_walk *walk, void *result)
{
    struct addition *it = result;
    CS_MEMO_VALUE(walk, *it);
    struct cs_change *list = cs_memo_list(walk, it->changes.list, it->changes.count * sizeof *list);
    for (size_t i = 0; i < it->changes.count; i++) {
        list[i].path = cs_memo_text(walk, list[i].path);
        list[i].value = cs_memo_text(walk, list[i].value);
    }
    it->changes.list = list;
    it->title = cs_memo_text(walk, it->title);
}

static struct addition addition_of(const struct cs_upgrades *upgrades, struct cs_changes made,
                                   const struct cs_candidate *recipe)
{
    struct cs_arena *arena = upgrades->recipes->made->arena;
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct cs_candidate candidate = *recipe;
    bool fits = true;
    if (recipe->finder != nullptr && made.count > 0) {
        const struct cs_evidence evidence = evidence_of(scratch, upgrades->source,
                                                        upgrades->recipes, made, nullptr);
        candidate = cs_candidate_of(recipe->remedy); /* as in its first call */
        fits = evidence.scenario != nullptr &&
               recipe->finder(&evidence, recipe->place, &candidate) &&
               keeps_price(recipe, candidate.purchases);
    }
    struct cs_changes own = recipe->changes;
    const char *title = nullptr;
    if (fits && !cs_same_changes(own, candidate.changes)) {
        struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, candidate.changes.count + 1);
        for (size_t i = 0; i < candidate.changes.count; i++) {
            list[i] = cs_change_of(arena, cs_change_text(scratch, candidate.changes.list[i]));
        }
        own = (struct cs_changes){list, candidate.changes.count};
        title = cs_arena_printf(arena, "%s", cs_candidate_title(scratch, &candidate));
    }
    cs_arena_free(scratch);
    return (struct addition){fits, own, title};
}

/* The cache node for `made` plus one more upgrade, in the cache's arena. */
static struct cs_made_changes *extended(const struct cs_upgrades *upgrades, struct cs_changes made,
                                        const struct cs_candidate *recipe, struct cs_memo memo)
{
    struct cs_arena *arena = upgrades->recipes->made->arena;
    struct addition own;
    memo = cs_memo_for(cs_memo_with_changes(memo, made), "add %d %d %d %" PRId64,
                       (int)recipe->remedy, (int)recipe->place, recipe->purchases,
                       upgrades->recipes->break_even);
    memo = cs_memo_with_changes(memo, recipe->changes);
    if (!cs_memo_recall(memo, arena, walk_addition, &own)) {
        own = addition_of(upgrades, made, recipe);
        cs_memo_keep(memo, walk_addition, &own);
    }
    const struct cs_changes all = cs_changes_joined(arena, made, own.changes);
    struct cs_made_changes *it = CS_NEW(arena, struct cs_made_changes);
    it->arena = arena;
    it->changes = own.fits ? CS_COPY_ARRAY(arena, &all, 1) : nullptr;
    it->title = own.title;
    return it;
}

bool cs_upgrades_changes(const struct cs_upgrades *upgrades, cs_upgrade_set set,
                         struct cs_changes *changes)
{
    const struct cs_upgrade_recipes *recipes = upgrades->recipes;
    struct cs_made_changes *made = recipes->made;
    *changes = CS_NO_CHANGES;
    if (!is_allowed(recipes, set)) {
        return false;
    }
    for (; set != 0; set &= set - 1) {
        const size_t next = cs_first_upgrade(set);
        if (made->with[next] == nullptr) {
            made->with[next] = extended(upgrades, *changes, &recipes->of[next],
                                        recipes->made->memo);
        }
        made = made->with[next];
        if (made->changes == nullptr) {
            return false;
        }
        *changes = *made->changes;
    }
    return true;
}

const struct cs_upgrade *cs_upgrade_within(struct cs_arena *arena,
                                           const struct cs_upgrades *upgrades, cs_upgrade_set set,
                                           size_t place)
{
    struct cs_changes changes;
    const bool is_possible = cs_upgrades_changes(upgrades, set, &changes);
    CS_ASSERT(is_possible && cs_has_upgrade(set, place));
    const struct cs_made_changes *made = upgrades->recipes->made;
    for (size_t i = 0; i < place; i++) {
        made = cs_has_upgrade(set, i) ? made->with[i] : made;
    }
    const size_t earlier = made == upgrades->recipes->made ? 0 : made->changes->count;
    made = made->with[place];
    if (made->title == nullptr) {
        return &upgrades->list[place];
    }
    struct cs_upgrade *upgrade = CS_COPY_ARRAY(arena, &upgrades->list[place], 1);
    upgrade->title = made->title;
    upgrade->n_changes = made->changes->count - earlier;
    const char **own = CS_NEW_ARRAY(arena, const char *, upgrade->n_changes + 1);
    for (size_t i = 0; i < upgrade->n_changes; i++) {
        own[i] = cs_change_text(arena, changes.list[earlier + i]);
    }
    upgrade->changes = own;
    return upgrade;
}

struct cs_price cs_upgrades_price(struct cs_arena *arena, const struct cs_upgrades *upgrades,
                                  cs_upgrade_set set)
{
    struct cs_price sum = {0};
    bool has_price = false;
    for (size_t i = 0; i < upgrades->count; i++) {
        if (cs_has_upgrade(set, i)) {
            sum.purchases += upgrades->list[i].price.purchases;
            sum.unpriced += upgrades->list[i].price.unpriced;
            sum.bulk += upgrades->list[i].price.bulk;
            sum.work += upgrades->list[i].price.work;
            sum.cents += upgrades->list[i].price.cents;
            has_price = has_price || upgrades->list[i].price.text != nullptr;
        }
    }
    sum.text = !has_price ? nullptr : cs_price_text(arena, &upgrades->recipes->currency, sum.cents);
    sum.currency = !has_price ? nullptr : cs_currency_of(arena, &upgrades->recipes->currency);
    return sum;
}

cs_upgrade_set cs_upgrades_of(const struct cs_upgrades *upgrades,
                              const struct cs_combination *combination)
{
    cs_upgrade_set set = 0;
    for (size_t i = 0; i < combination->n_upgrades; i++) {
        size_t place = 0;
        while (strcmp(upgrades->list[place].id, combination->upgrades[i]->id) != 0) {
            place++;
            CS_ASSERT(place < upgrades->count);
        }
        set |= cs_only(place);
    }
    return set;
}
