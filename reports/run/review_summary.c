#include "reports/run/review_summary.h"

#include "language/numbers.h"
#include "reports/run/advice.h"

#include <string.h>

#include "language/english/first.h"
#include "language/english/review.h"

enum { NAMES_IN_SUMMARY = 3, NAMES_IN_TABLE = 40 };

struct making {
    struct cs_arena *arena;
    const struct cs_language *language;
    const struct cs_design_review *review;
    struct cs_review_summary *summary;
};

#define SAID(making, text, ...) CS_FILLED((making)->arena, (making)->language, text, __VA_ARGS__)

static const char *decimal(const struct making *making, size_t value)
{
    return cs_arena_printf(making->arena, "%zu", value);
}

/* ---- Counts ---- */

static const char *count_text(const struct making *making, size_t count, enum cs_priority priority)
{
    static const enum cs_fixed_text texts[CS_PRIORITIES] = {
        CS_T_REVIEW_ERRORS, CS_T_REVIEW_WARNINGS, CS_T_REVIEW_ADVICE};
    return SAID(making, texts[priority], {"count", decimal(making, count)});
}

/* "5 warnings and 10 recommendations"; NULL when all are 0. */
static const char *counts_text(const struct making *making, const size_t of[CS_PRIORITIES])
{
    const char *text = nullptr;
    const char *between = making->language->texts[CS_T_REVIEW_AND];
    for (int i = CS_PRIORITIES - 1; i >= 0; i--) {
        const char *part = count_text(making, of[i], (enum cs_priority)i);
        if (of[i] > 0 && text == nullptr) {
            text = part;
        } else if (of[i] > 0) {
            text = cs_arena_printf(making->arena, "%s%s%s", part, between, text);
            between = ", ";
        }
    }
    return text;
}

/* ---- Findings of the same check ---- */

/* How many bytes two texts have in common where they begin, up to a blank. */
static size_t same_begin(const char *a, const char *b)
{
    size_t same = 0;
    for (size_t i = 0; a[i] != '\0' && a[i] == b[i]; i++) {
        same = a[i] == ' ' ? i + 1 : same;
    }
    return same;
}

/* And where they end, from a blank on, after the first `begin` bytes. */
static size_t same_end(const char *a, const char *b, size_t begin)
{
    size_t most_a = strlen(a) - begin;
    size_t most_b = strlen(b) - begin;
    size_t same = 0;
    for (size_t i = 1; i <= most_a && i <= most_b; i++) {
        char last = a[begin + most_a - i];
        if (last != b[begin + most_b - i]) {
            break;
        }
        same = last == ' ' ? i : same;
    }
    return same;
}

/* The part of `found` in which it differs from `first`; NULL when that is no name. */
static const char *find_name(struct cs_arena *arena, const char *first, const char *found)
{
    enum { NAME = 40 };
    size_t begin = same_begin(first, found);
    size_t end = same_end(first, found, begin);
    size_t length = strlen(found) - begin - end;
    return begin > 0 && end > 0 && length > 0 && length <= NAME
               ? cs_arena_text(arena, found + begin, length)
               : nullptr;
}

/* The names in which the other findings differ from the first: "N2, N3, N4 and 60 more". NULL when
 * they differ in more than a name. */
static const char *other_names(const struct making *making, const struct cs_design_finding *first,
                               size_t count, size_t most)
{
    const char *names = nullptr;
    for (size_t i = 1; i < count; i++) {
        const char *name = find_name(making->arena, first->plain, first[i].plain);
        if (name == nullptr) {
            return nullptr;
        }
        if (i <= most) {
            names = i == 1 ? name : cs_arena_printf(making->arena, "%s, %s", names, name);
        }
    }
    return count - 1 <= most ? names
                             : SAID(making, CS_T_REVIEW_MORE, {"some", names},
                                    {"count", decimal(making, count - 1 - most)});
}

static const char *found_text(const struct making *making, const struct cs_design_finding *first,
                              size_t count, size_t most_names)
{
    const char *names = other_names(making, first, count, most_names);
    return count == 1 ? first->plain
           : names != nullptr
               ? SAID(making, CS_T_REVIEW_ALSO, {"found", first->plain}, {"names", names})
           : count == 2 ? cs_arena_printf(making->arena, "%s. %s", first->plain, first[1].plain)
                        : SAID(making, CS_T_REVIEW_ALIKE, {"found", first->plain},
                               {"count", decimal(making, count - 1)});
}

/* A purchase has the words and the cost that the other commands give it. */
static const char *first_step_of(const struct making *making,
                                 const struct cs_design_finding *finding)
{
    const struct cs_design_check *check = finding->check;
    const struct cs_advice *remedy = finding->remedy;
    const char *end = strstr(check->what_to_do, ". ");
    const char *step = end == nullptr ? check->what_to_do
                                      : cs_arena_text(making->arena, check->what_to_do,
                                                      (size_t)(end - check->what_to_do));
    if (remedy != nullptr && remedy->n_changes > 0 &&
        (finding->cost == nullptr || remedy->purchases > 0)) {
        return cs_advice_with_cost(making->arena, making->language,
                                   remedy->purchases > 0 ? remedy->title : step, remedy);
    }
    return finding->cost == nullptr
               ? step
               : cs_arena_printf(making->arena, "%s. %s", step, finding->cost->text);
}

static struct cs_review_item item_of(const struct making *making,
                                     const struct cs_design_finding *first, size_t count,
                                     size_t most_names)
{
    static const enum cs_fixed_text risks[] = {CS_T_REVIEW_RISK_1, CS_T_REVIEW_RISK_2,
                                               CS_T_REVIEW_RISK_3, CS_T_REVIEW_RISK_4,
                                               CS_T_REVIEW_RISK_5};
    static const enum cs_fixed_text severities[CS_PRIORITIES] = {
        CS_T_REVIEW_ERROR, CS_T_REVIEW_WARNING, CS_T_REVIEW_RECOMMENDATION};
    const struct cs_design_check *check = first->check;
    CS_ASSERT(check->impact >= 1 && check->impact <= (int)CS_LEN(risks));
    return (struct cs_review_item){
        .first = first,
        .count = count,
        .numbers = count == 1 ? decimal(making, first->number)
                              : cs_arena_printf(making->arena, "%zu-%zu", first->number,
                                                first->number + count - 1),
        .found = found_text(making, first, count, most_names),
        .first_step = first_step_of(making, first),
        .severity = making->language->texts[severities[check->priority]],
        .risk = making->language->texts[risks[check->impact - 1]]};
}

/* Refers to an item above with the same remedy: a price shown twice reads like two purchases. */
static void set_to_do(const struct making *making, const struct cs_review_item *above,
                      struct cs_review_item *item, const char *remedy)
{
    while (above < item && !cs_same_text(above->to_do, remedy)) {
        above++;
    }
    item->to_do = above == item ? remedy
                                : SAID(making, CS_T_REVIEW_SAME, {"number", above->numbers});
}

static void add_rows(const struct making *making, const struct cs_design_finding *first,
                     size_t count)
{
    enum { FEW = 4, MOST = 8 };
    struct cs_review_summary *summary = making->summary;
    bool has_one_step = true;
    for (size_t i = 1; i < count && count <= FEW; i++) {
        has_one_step &= cs_same_text(first_step_of(making, first),
                                     first_step_of(making, &first[i]));
    }
    size_t rows = has_one_step && other_names(making, first, count, NAMES_IN_TABLE) != nullptr ? 1
                  : count > MOST ? MOST
                                 : count;
    for (size_t i = 0; i < rows; i++) {
        const struct cs_advice *remedy = first[i].remedy;
        const bool is_purchase = remedy != nullptr && remedy->n_changes > 0 &&
                                 remedy->purchases > 0 && first[i].cost == nullptr;
        struct cs_review_item *row = &summary->rows[summary->n_rows++];
        *row = item_of(making, &first[i], i + 1 < rows ? 1 : count - i, NAMES_IN_TABLE);
        set_to_do(making, summary->rows, row, is_purchase ? row->first_step : first[i].what_to_do);
    }
}

/* ---- What matters most ---- */

static void add_risk(struct cs_review_summary *summary, struct cs_review_item *item)
{
    if (!item->is_risk && summary->n_risks < CS_REVIEW_RISKS) {
        item->is_risk = true;
        summary->risks[summary->n_risks++] = item;
    }
}

/* A harmful setting comes before the recommendations that every such design gets. */
static void choose_risks(struct cs_review_summary *summary)
{
    enum { LEAST = 3, MOST = 5 }; /* impacts; below, there is seldom an outage */
    bool has_errors = summary->n_checks > 0 &&
                      summary->checks[0].first->check->priority == CS_PRIORITY_ERROR;
    for (size_t i = 0; !has_errors && i < summary->n_checks; i++) {
        if (summary->checks[i].first->is_free) {
            add_risk(summary, &summary->checks[i]);
        }
    }
    for (int impact = MOST; impact >= LEAST; impact--) {
        for (size_t i = 0; i < summary->n_checks; i++) {
            if (summary->checks[i].first->check->impact == impact) {
                add_risk(summary, &summary->checks[i]);
            }
        }
    }
}

/* The largest risks, then errors or else warnings; the rest only where there is little else.
 */
static void choose_key_items(const struct making *making)
{
    struct cs_review_summary *summary = making->summary;
    bool has_errors = making->review->of[CS_PRIORITY_ERROR] > 0;
    const size_t most[CS_PRIORITIES] = {7, has_errors ? 3 : 5, 3}; /* key items in all */
    size_t left[CS_PRIORITIES] = {0};
    size_t count = summary->n_risks;
    for (int priority = 0; priority < CS_PRIORITIES; priority++) {
        for (size_t i = 0; i < summary->n_checks; i++) {
            struct cs_review_item *item = &summary->checks[i];
            if ((int)item->first->check->priority == priority) {
                item->is_key = item->is_risk || count < most[priority] ||
                               (item->first->is_free && count < most[CS_PRIORITY_ERROR]);
                count += item->is_key && !item->is_risk;
                left[priority] += item->is_key ? 0 : item->count;
            }
        }
    }
    for (size_t i = 0; i < summary->n_checks; i++) {
        if (summary->checks[i].is_key) {
            set_to_do(making, summary->checks, &summary->checks[i], summary->checks[i].first_step);
        }
    }
    const char *counts = counts_text(making, left);
    summary->left_out = counts == nullptr ? nullptr
                                          : SAID(making, CS_T_REVIEW_LEFT_OUT, {"counts", counts});
}

/* "Fix findings 2 to 5 and 9. ", since warnings stand among the recommendations; "" if that would
 * be long. */
static const char *warnings_text(const struct making *making)
{
    const struct cs_design_review *review = making->review;
    bool *is_warning = CS_NEW_ARRAY(making->arena, bool, review->n_findings + 1);
    for (size_t i = 0; i < review->n_findings; i++) {
        is_warning[review->findings[i].number] = review->findings[i].check->priority ==
                                                 CS_PRIORITY_WARNING;
    }
    return making->summary->verdict != CS_REVIEW_WARNINGS
               ? ""
               : SAID(making, CS_T_REVIEW_WARNINGS_ARE,
                      {"count", decimal(making, review->of[CS_PRIORITY_WARNING])},
                      {"numbers", cs_say_chosen(making->arena, making->language, is_warning,
                                                review->n_findings)});
}

static const char *unknown_text(const struct making *making)
{
    const struct cs_design_review *review = making->review;
    const char *subjects = review->gaps[0].subject;
    for (size_t i = 1; i < review->n_gaps; i++) {
        const char *subject = review->gaps[i].subject;
        subjects = i + 1 == review->n_gaps
                       ? SAID(making, CS_T_FIRST_AND, {"names", subjects}, {"name", subject})
                       : cs_arena_printf(making->arena, "%s, %s", subjects, subject);
    }
    return SAID(making, CS_T_REVIEW_UNKNOWN, {"subjects", subjects});
}

static void judge(const struct making *making)
{
    const struct cs_design_review *review = making->review;
    struct cs_review_summary *summary = making->summary;
    size_t errors = review->of[CS_PRIORITY_ERROR];
    size_t warnings = review->of[CS_PRIORITY_WARNING];
    bool exists = review->imported != nullptr;
    summary->verdict = errors > 0     ? CS_REVIEW_ERRORS
                       : warnings > 0 ? CS_REVIEW_WARNINGS
                                      : CS_REVIEW_SOUND;
    summary->tone = errors > 0 ? CS_INK_BAD : warnings > 0 ? CS_INK_DOUBT : CS_INK_GOOD;
    summary->headline =
        errors > 0 ? SAID(making, exists ? CS_T_REVIEW_REAL_IS_BAD : CS_T_REVIEW_IS_BAD,
                          {"counts", count_text(making, errors, CS_PRIORITY_ERROR)})
        : warnings > 0
            ? SAID(making, exists ? CS_T_REVIEW_REAL_IS_DOUBTFUL : CS_T_REVIEW_IS_DOUBTFUL,
                   {"counts", count_text(making, warnings, CS_PRIORITY_WARNING)})
            : making->language->texts[review->accepted > 0 ? CS_T_REVIEW_IS_GOOD_BUT_ACCEPTED
                                                           : CS_T_REVIEW_IS_GOOD];
    const char *counts = counts_text(making, review->of);
    summary->totals = counts == nullptr ? making->language->texts[CS_T_REVIEW_NONE] : counts;
    summary->counts = SAID(making, CS_T_REVIEW_COUNTS, {"counts", summary->totals},
                           {"warnings", warnings_text(making)},
                           {"passed", decimal(making, review->passed)});
    if (review->n_gaps > 0) {
        summary->unknown = unknown_text(making);
        summary->counts = cs_arena_printf(making->arena, "%s %s", summary->counts,
                                          summary->unknown);
    }
    for (const struct cs_design_check *it = review->checks; it < review->checks + review->n_checks;
         it++) {
        if (it->n_accepted > 0) {
            summary->counts = cs_arena_printf(
                making->arena, "%s %s", summary->counts,
                SAID(making, CS_T_REVIEW_ACCEPTED, {"title", it->title}, {"reason", it->accepted}));
        }
    }
    if (review->n_left_out > 0) {
        summary->counts = cs_arena_printf(
            making->arena, "%s %s", summary->counts,
            SAID(making, CS_T_REVIEW_LIMIT_ONLY, {"count", decimal(making, review->n_checks)},
                 {"all", decimal(making, review->n_checks + review->n_left_out)}));
    }
}

const struct cs_review_summary *cs_review_summary_make(struct cs_arena *arena,
                                                       const struct cs_language *language,
                                                       const struct cs_design_review *review)
{
    struct cs_review_summary *summary = CS_NEW(arena, struct cs_review_summary);
    const struct making making = {arena, language, review, summary};
    summary->review = review;
    summary->checks = CS_NEW_ARRAY(arena, struct cs_review_item, review->n_checks + 1);
    summary->rows = CS_NEW_ARRAY(arena, struct cs_review_item, review->n_findings + 1);
    for (size_t i = 0; i < review->n_findings; i += review->findings[i].check->n_findings) {
        const struct cs_design_finding *first = &review->findings[i];
        summary->checks[summary->n_checks++] = item_of(&making, first, first->check->n_findings,
                                                       NAMES_IN_SUMMARY);
        add_rows(&making, first, first->check->n_findings);
    }
    choose_risks(summary);
    choose_key_items(&making);
    judge(&making);
    return summary;
}
