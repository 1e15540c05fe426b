/* Which services a summary shows, and in which order. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"

enum {
    FEW_SERVERS = 3,  /* so many servers of one service have a row each */
    LEAST_ROWS = 3,   /* that are filled with other services if few are important */
    MOST_ROWS = 10,   /* of important services */
    NAME_COLUMNS = 22 /* further services with the same figures are counted, not named */
};

bool cs_shows_worst_only(const struct cs_campaign_result *result,
                         const struct cs_campaign_service *service)
{
    const double share = 0.05, span = 5.0 * (double)CS_MINUTE;
    double least = HUGE_VAL, most = 0;
    size_t count = 0;
    bool is_named = result->is_asked;
    for (const struct cs_campaign_service *it = result->services;
         it < result->services + result->n_services; it++) {
        if (cs_is_of_kind(service, it)) {
            count++;
            least = fmin(least, it->downtime_us.value);
            most = fmax(most, it->downtime_us.value);
            is_named |= it->is_singled_out || it->n_members == 0;
        }
    }
    return count > FEW_SERVERS ||
           (count > 1 && !is_named && most - least <= fmax(share * most, span));
}

const char *cs_say_one_of(const struct cs_document *words, enum cs_fixed_text text,
                          const struct cs_campaign_service *first, size_t machines)
{
    const char *kind = cs_arena_text(words->arena, cs_service_id(first), cs_length_of_kind(first));
    return CS_SAID(words, text,
                   {"name", cs_service_label(words, first->n_members > 1 ? kind : first->subject)},
                   {"count", cs_say_whole(words->arena, machines)});
}

/* ---- The order ---- */

static enum cs_campaign_standing worst_verdict(const struct cs_service_row *row)
{
    enum cs_campaign_standing first = cs_worst_availability_verdict(row->services[0]);
    enum cs_campaign_standing other = cs_worst_availability_verdict(row->services[1]);
    return first > other ? first : other;
}

/* The downtime; of two designs the difference as it is told, if it is significant. */
static double weight_of(const struct cs_service_row *row)
{
    double first = row->services[0]->downtime_us.value;
    double other = row->services[1]->downtime_us.value;
    double weight = cs_is_significant(row->means) ? cs_apart(first, other) : fmax(first, other);
    return isnan(weight) ? 0 : weight;
}

static bool is_important(const struct cs_service_row *row)
{
    return row->is_headline || worst_verdict(row) != CS_AVAILABILITY_NONE ||
           cs_campaign_importance_of(row->services[0]) != CS_SERVICE_OTHER;
}

static int by_importance(const void *a, const void *b)
{
    const struct cs_service_row *rows[2] = {a, b};
    enum { KEYS = 6 };
    double keys[2][KEYS]; /* the lowest first */
    for (int i = 0; i < 2; i++) {
        keys[i][0] = worst_verdict(rows[i]) != CS_AVAILABILITY_MISSED;
        keys[i][1] = cs_campaign_importance_of(rows[i]->services[0]);
        keys[i][2] = !rows[i]->is_headline;
        keys[i][3] = !is_important(rows[i]);
        keys[i][4] = !cs_is_significant(rows[i]->means);
        keys[i][5] = -weight_of(rows[i]);
    }
    for (int key = 0; key < KEYS; key++) {
        if (keys[0][key] != keys[1][key]) {
            return keys[0][key] < keys[1][key] ? -1 : 1;
        }
    }
    return rows[0]->services[0] < rows[1]->services[0]
               ? -1
               : rows[0]->services[0] > rows[1]->services[0];
}

/* ---- Sharing rows ---- */

static bool has_same_verdict(const struct cs_service_row *a, const struct cs_service_row *b)
{
    bool same = a->means == b->means;
    for (int i = 0; i < 2; i++) {
        same = same && a->services[i]->target.availability == b->services[i]->target.availability &&
               cs_is_same_period_rule(a->services[i]->target.rule, b->services[i]->target.rule) &&
               cs_availability_verdict_of(a->services[i], CS_CAMPAIGN_AVAILABILITY) ==
                   cs_availability_verdict_of(b->services[i], CS_CAMPAIGN_AVAILABILITY);
    }
    return same;
}

static bool has_same_figures(const struct cs_service_row *a, const struct cs_service_row *b)
{
    bool same = true;
    for (int i = 0; i < 2; i++) {
        same = same && a->services[i]->downtime_us.value == b->services[i]->downtime_us.value &&
               a->services[i]->seen == b->services[i]->seen;
    }
    return same;
}

static bool is_of_a_server(const struct cs_service_row *row)
{
    return cs_length_of_kind(row->services[0]) < strlen(cs_service_id(row->services[0]));
}

/* Many servers of one service share the row of the first of them; services of no particular
 * importance share that of another with the same figures. */
static bool shares_row(const struct cs_service_row *row, const struct cs_service_row *one,
                       bool many)
{
    if (one->is_headline || !has_same_verdict(row, one)) {
        return false;
    }
    return many ? !row->is_headline && cs_is_of_kind(row->services[0], one->services[0])
                : cs_campaign_importance_of(one->services[0]) == CS_SERVICE_OTHER &&
                      !is_of_a_server(row) && !is_of_a_server(one) && has_same_figures(row, one);
}

static const char *name_row(const struct cs_document *words, const struct cs_service_row *row,
                            size_t named, size_t machines)
{
    if (named == row->count) {
        return row->name;
    }
    if (!is_of_a_server(row)) {
        return CS_SAID(words, CS_T_NAMES_AND_MORE, {"names", row->name},
                       {"count", cs_say_whole(words->arena, row->count - named)});
    }
    return cs_say_one_of(
        words, cs_is_significant(row->means) ? CS_T_FRONT_MOST_CHANGED : CS_T_FRONT_WORST_OF,
        row->services[0], machines);
}

/* `all` is sorted. */
static struct cs_service_rows group(const struct cs_document *words,
                                    const struct cs_campaign_result *result,
                                    const struct cs_service_rows *all)
{
    struct cs_service_rows rows = {
        CS_NEW_ARRAY(words->arena, struct cs_service_row, all->count + 1), 0};
    size_t *named = CS_NEW_ARRAY(words->arena, size_t, all->count + 1);
    size_t *machines = CS_NEW_ARRAY(words->arena, size_t, all->count + 1);
    for (size_t i = 0; i < all->count; i++) {
        const struct cs_service_row *one = &all->list[i];
        bool many = cs_shows_worst_only(result, one->services[0]);
        size_t at = 0;
        while (at < rows.count && !shares_row(&rows.list[at], one, many)) {
            at++;
        }
        struct cs_service_row *row = &rows.list[at];
        if (at == rows.count) {
            rows.list[rows.count++] = *one;
        } else if (is_important(one) && weight_of(one) > weight_of(row)) {
            /* The class with a missed limit is sorted first, but need not be the worst. */
            memcpy(row->services, one->services, sizeof row->services);
        }
        const char *names = cs_join(words, row->name, ", ",
                                    cs_service_label(words, one->services[0]->subject));
        if (row->count == 0 || (!many && cs_paper_columns(names) <= NAME_COLUMNS)) {
            row->name = names;
            named[at]++;
        }
        row->count++;
        machines[at] += (size_t)cs_count_machines(one->services[0]);
    }
    for (size_t i = 0; i < rows.count; i++) {
        rows.list[i].name = name_row(words, &rows.list[i], named[i], machines[i]);
    }
    return rows;
}

/* The important rows; never all but one. */
static size_t count_shown(const struct cs_service_rows *rows)
{
    size_t shown = 0;
    while (shown < rows->count && shown < MOST_ROWS && is_important(&rows->list[shown])) {
        shown++;
    }
    shown = shown < LEAST_ROWS ? LEAST_ROWS : shown;
    return shown + 1 < rows->count ? shown : rows->count;
}

/* ---- The rest ---- */

static const char *say_up_to(const struct cs_document *words,
                             const struct cs_campaign_service *service)
{
    const char *span = cs_service_downtime(words, service);
    return service->seen > 0 ? CS_SAID(words, CS_T_UP_TO, {"span", span}) : span;
}

/* "3 missed", behind what is counted already; nothing for none. */
static const char *add_count(const struct cs_document *words, const char *text,
                             enum cs_fixed_text what, size_t count)
{
    return cs_join(words, text, ", ",
                   count == 0 ? nullptr
                              : CS_SAID(words, what, {"count", cs_say_whole(words->arena, count)}));
}

/* How many of the rows from `from` on meet and miss their targets for the availability. */
static void count_results(const struct cs_document *words, const struct cs_service_rows *rows,
                          size_t from, struct cs_service_row *rest)
{
    size_t of[CS_AVAILABILITY_MISSED + 1] = {0};
    for (size_t i = from; i < rows->count; i++) {
        enum cs_campaign_standing verdict = rows->list[i].limit_verdict;
        of[verdict] += rows->list[i].count;
        rest->limit_verdict = verdict > rest->limit_verdict ? verdict : rest->limit_verdict;
    }
    const char *text = add_count(words, nullptr, CS_T_FRONT_N_MISSED, of[CS_AVAILABILITY_MISSED]);
    text = add_count(words, text, CS_T_FRONT_N_OPEN, of[CS_AVAILABILITY_UNDECIDED]);
    text = add_count(words, text, CS_T_FRONT_N_UNLIKELY, of[CS_AVAILABILITY_UNLIKELY]);
    text = add_count(words, text, CS_T_FRONT_N_MET,
                     of[CS_AVAILABILITY_MET] + of[CS_AVAILABILITY_MET_UNCERTAIN]);
    rest->result = text == nullptr ? "" : text;
}

/* How many of them have less and more downtime in the other design. */
static void count_differences(const struct cs_document *words, const struct cs_service_rows *rows,
                              size_t from, struct cs_service_row *rest)
{
    size_t of[CS_CAMPAIGN_MEANS] = {0};
    const struct cs_service_row *most = &rows->list[from];
    bool same = true; /* they all have the same words for it */
    for (size_t i = from; i < rows->count; i++) {
        same = same && strcmp(rows->list[i].difference, rows->list[from].difference) == 0;
        of[rows->list[i].means] += rows->list[i].count;
        most = weight_of(&rows->list[i]) > weight_of(most) ? &rows->list[i] : most;
    }
    size_t alike = of[CS_MEANS_UNCLEAR] + of[CS_MEANS_HARDLY];
    if (cs_is_significant(most->means) && of[most->means] == rest->count) {
        rest->means = most->means;
        rest->difference = CS_SAID(words, CS_T_UP_TO, {"span", most->difference});
    } else if (alike == rest->count) {
        rest->means = CS_MEANS_UNCLEAR;
        enum cs_fixed_text text = of[CS_MEANS_UNCLEAR] == 0 ? CS_T_FRONT_NEGLIGIBLE
                                                            : CS_T_FRONT_UNCLEAR;
        rest->difference = same ? most->difference : cs_doc_fixed(words, text);
    } else {
        const char *text = add_count(words, nullptr, CS_T_FRONT_N_LESS, of[CS_MEANS_LESS]);
        text = add_count(words, text, CS_T_FRONT_N_MORE, of[CS_MEANS_MORE]);
        text = add_count(words, text, CS_T_FRONT_N_ALIKE, alike);
        rest->difference = text == nullptr ? "?" : text;
    }
}

/* The service with the most downtime in a design, of those that the rows from `from` on stand for.
 * The row of many servers has the figures of only one of them. */
static const struct cs_campaign_service *find_highest(const struct cs_service_rows *all,
                                                      const struct cs_service_rows *rows,
                                                      size_t from, int side)
{
    const struct cs_campaign_service *highest = rows->list[from].services[side];
    for (size_t i = from; i < rows->count; i++) {
        const struct cs_service_row *row = &rows->list[i];
        bool many = is_of_a_server(row) && row->count > 1;
        for (size_t j = 0; j < all->count; j++) {
            const struct cs_service_row *one = &all->list[j];
            bool is_in = one->services[0] == row->services[0] ||
                         (many && shares_row(row, one, true));
            if (is_in && one->services[side]->downtime_us.value > highest->downtime_us.value) {
                highest = one->services[side];
            }
        }
    }
    return highest;
}

static void add_figures(const struct cs_document *words, struct cs_service_row *row)
{
    row->downtimes[0] = cs_service_downtime(words, row->services[0]);
    row->downtimes[1] = cs_service_downtime(words, row->services[1]);
    row->availability = cs_service_availability(words, row->services[0]);
    row->outages = cs_service_outages(words, row->services[0]);
    row->limit_verdict = cs_availability_verdict_of(row->services[0], CS_CAMPAIGN_AVAILABILITY);
    row->result = cs_say_availability_verdict(words, row->services[0], CS_CAMPAIGN_AVAILABILITY);
    row->difference = cs_service_difference(words, row->services, row->means);
}

/* The rows that a summary shows, with their figures, and a last one for all others. */
static struct cs_service_rows select_rows(const struct cs_document *words,
                                          const struct cs_campaign_result *result,
                                          const struct cs_service_rows *all)
{
    struct cs_service_rows rows = group(words, result, all);
    for (size_t i = 0; i < rows.count; i++) {
        add_figures(words, &rows.list[i]);
    }
    size_t shown = count_shown(&rows);
    if (shown == rows.count) {
        return rows;
    }
    struct cs_service_row rest = {.is_rest = true, .availability = "", .outages = ""};
    for (size_t i = shown; i < rows.count; i++) {
        rest.count += rows.list[i].count;
    }
    for (int side = 0; side < 2; side++) {
        rest.services[side] = find_highest(all, &rows, shown, side);
        rest.downtimes[side] = say_up_to(words, rest.services[side]);
    }
    rest.name = CS_SAID(words, CS_T_FRONT_OTHER_SERVICES,
                        {"count", cs_say_whole(words->arena, rest.count)});
    count_results(words, &rows, shown, &rest);
    count_differences(words, &rows, shown, &rest);
    rows.list[shown] = rest;
    rows.count = shown + 1;
    return rows;
}

/* ---- Of a campaign, and of two designs ---- */

/* Users see the first kind of services that a design has; others need a reason to be shown. */
static void add_if_wanted(struct cs_service_rows *all, const struct cs_service_row *row,
                          enum cs_campaign_kind seen_by_users)
{
    if (row->services[0]->kind == seen_by_users || is_important(row)) {
        all->list[all->count++] = *row;
    }
}

/* A target counts once, for the worst class of servers. The rows of the others show it, too. */
static const struct cs_campaign_service *with_target(struct cs_arena *arena,
                                                     const struct cs_campaign_service *service)
{
    for (size_t i = 1; service->name != nullptr && i <= service->whole->n_classes; i++) {
        const struct cs_campaign_service *class = &service->whole[i];
        if (class->members == service->members && class->target.result != service->target.result) {
            struct cs_campaign_service *copy = CS_COPY_ARRAY(arena, service, 1);
            copy->target.availability = class->target.availability;
            copy->target.rule = class->target.rule;
            copy->target.result = class->target.result;
            copy->target.is_unlikely = class->target.is_unlikely;
            copy->target.is_uncertain = class->target.is_uncertain;
            return copy;
        }
    }
    return service;
}

struct cs_service_rows cs_campaign_services(const struct cs_document *words,
                                            const struct cs_campaign_result *result,
                                            const struct cs_campaign_service *headline)
{
    struct cs_service_rows all = {
        CS_NEW_ARRAY(words->arena, struct cs_service_row, result->n_services + 1), 0};
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *service = &result->services[i];
        /* the worst of many servers stands for them, whichever the verdict is about */
        bool is_headline = (service == headline || i == result->headline) &&
                           !cs_shows_worst_only(result, service);
        const struct cs_service_row row = {.services = {service, service},
                                           .is_headline = is_headline};
        add_if_wanted(&all, &row, result->services[0].kind);
    }
    qsort(all.list, all.count, sizeof *all.list, by_importance);
    for (struct cs_service_row *row = all.list; row < all.list + all.count; row++) {
        row->services[0] = row->services[1] = with_target(words->arena, row->services[0]);
    }
    return select_rows(words, result, &all);
}

struct cs_service_rows cs_pair_all_services(const struct cs_document *words,
                                            const struct cs_pair *pair)
{
    const struct cs_campaign_comparison *comparison = pair->comparison;
    struct cs_service_rows all = {
        CS_NEW_ARRAY(words->arena, struct cs_service_row, comparison->n_differences + 1), 0};
    const char *first = comparison->differences[0].subject;
    for (size_t i = 0; i < comparison->n_differences; i++) {
        const struct cs_campaign_difference *difference = &comparison->differences[i];
        const struct cs_service_row row = {
            .services = {cs_campaign_result_find(pair->designs[0], difference->subject),
                         cs_campaign_result_find(pair->designs[1], difference->subject)},
            .is_headline = difference == pair->difference,
            .means = cs_campaign_means_of(comparison, difference, pair->rival)};
        add_if_wanted(&all, &row, cs_campaign_result_find(pair->designs[0], first)->kind);
    }
    qsort(all.list, all.count, sizeof *all.list, by_importance);
    return all;
}

struct cs_service_rows cs_pair_services(const struct cs_document *words, const struct cs_pair *pair)
{
    const struct cs_service_rows all = cs_pair_all_services(words, pair);
    return select_rows(words, pair->designs[0], &all);
}

struct cs_service_rows cs_pair_subjects(const struct cs_document *words, const struct cs_pair *pair)
{
    const struct cs_service_rows all = cs_pair_all_services(words, pair);
    struct cs_service_rows rows = {CS_NEW_ARRAY(words->arena, struct cs_service_row, all.count + 1),
                                   1};
    for (const struct cs_service_row *one = all.list; one < all.list + all.count; one++) {
        if (one->is_headline || cs_is_subject(pair->designs[0], one->services[0])) {
            struct cs_service_row *row = &rows.list[one->is_headline ? 0 : rows.count++];
            *row = *one;
            row->name = cs_service_label(words, one->services[0]->subject);
            row->count = 1;
            add_figures(words, row);
        }
    }
    return rows;
}
