/* What causes the downtime, and which value makes that uncertain. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/summary/ranges.h"
#include "vocabulary/software.h"

enum {
    MOST_CAUSES = 4,  /* with a row of their own */
    MANY_FAILURES = 8 /* more of one kind, as on 64 nodes, share a row */
};

/* A failure, or all of a kind, in both designs. */
struct cause {
    const char *key, *title;
    const char *general_title; /* for a row of counterparts; NULL */
    double rate;               /* a year; 0: unknown */
    double us[2];
};

/* How often failures happen in a year: as the design says, or as they were simulated. */
static double rate_of(struct cs_arena *arena, const struct cs_campaign_process *process)
{
    cs_time mean = 0;
    bool known = cs_duration_read(cs_mean_text(arena, process->every), &mean) && mean > 0;
    return known ? (double)CS_YEAR / (double)mean : process->strikes;
}

/* The failures of a kind in a design. */
struct kind {
    bool exists, is_shared; /* the design has one; one that the other design has, too */
    size_t count;           /* of those that interrupt the service */
    double rate;            /* of the same */
    size_t partial;         /* of the same: those that strike only some servers of a pool */
};

static struct kind find_kind(struct cs_arena *arena, const struct cs_campaign_result *own,
                             const struct cs_campaign_result *other,
                             const struct cs_campaign_service *service, const char *kind_title)
{
    struct kind kind = {0};
    for (size_t i = 0; i < own->n_processes; i++) {
        const struct cs_campaign_process *process = &own->processes[i];
        if (strcmp(process->kind_title, kind_title) != 0) {
            continue;
        }
        kind.exists = true;
        kind.is_shared = kind.is_shared || cs_same_failure_in(other, process) != nullptr;
        for (size_t j = 0; j < service->n_causes; j++) {
            if (strcmp(service->causes[j].name, process->name) == 0) {
                kind.count++;
                kind.partial += service->causes[j].strikes_some;
                kind.rate += rate_of(arena, process);
                break;
            }
        }
    }
    return kind;
}

/* All of a kind are one cause if many interrupt the service, or if each design has its own: then
 * the designs call their nodes or disks differently. So are the places of a pool, because no
 * server has a share of each. */
static struct cause identify(const struct cs_document *words,
                             const struct cs_campaign_result *const *designs,
                             const struct cs_campaign_service *const *services, int side,
                             const struct cs_campaign_cause *cause)
{
    struct cs_arena *arena = words->arena;
    const struct cs_campaign_process *process = cs_campaign_failure(designs[side], cause->name);
    if (process == nullptr) {
        return (struct cause){.key = cause->name, .title = cause->title};
    }
    const char *kind = process->kind_title;
    struct kind own = find_kind(arena, designs[side], designs[!side], services[side], kind);
    struct kind other = designs[0] == designs[1] ? own
                                                 : find_kind(arena, designs[!side], designs[side],
                                                             services[!side], kind);
    if (own.count <= MANY_FAILURES && other.count <= MANY_FAILURES && own.partial < 2 &&
        other.partial < 2 && (own.is_shared || !other.exists)) {
        return (struct cause){.key = designs[0] == designs[1] ? cause->name
                                                              : process->general_title,
                              .title = cs_without_vendor(arena, cause->title),
                              .general_title = process->general_title,
                              .rate = rate_of(arena, process)};
    }
    const char *title = designs[0] != designs[1]
                            ? kind
                            : CS_SAID(words, CS_T_FRONT_ANY_OF, {"name", kind},
                                      {"count", cs_say_whole(arena, own.count)});
    return (struct cause){.key = kind, .title = title, .rate = own.rate};
}

static double change_of(const struct cause *cause)
{
    return fabs(cause->us[1] - cause->us[0]);
}

static int by_difference(const void *a, const void *b)
{
    const struct cause *one = a, *other = b;
    return change_of(one) != change_of(other) ? (change_of(one) > change_of(other) ? -1 : 1)
                                              : strcmp(one->key, other->key);
}

static int by_size(const void *a, const void *b)
{
    const struct cause *one = a, *other = b;
    double size = one->us[0] + one->us[1], more = other->us[0] + other->us[1];
    return size != more ? (size > more ? -1 : 1) : strcmp(one->key, other->key);
}

static struct cause *find_causes(const struct cs_document *words,
                                 const struct cs_campaign_result *const *designs,
                                 const struct cs_campaign_service *const *services, size_t *count)
{
    struct cause *causes = CS_NEW_ARRAY(words->arena, struct cause,
                                        services[0]->n_causes + services[1]->n_causes + 1);
    *count = 0;
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < services[side]->n_causes; i++) {
            const struct cause one = identify(words, designs, services, side,
                                              &services[side]->causes[i]);
            size_t at = 0;
            while (at < *count && strcmp(causes[at].key, one.key) != 0) {
                at++;
            }
            if (at == *count) {
                causes[(*count)++] = one;
            } else if (one.general_title != nullptr && strcmp(causes[at].title, one.title) != 0) {
                causes[at].title = one.general_title;
            }
            causes[at].us[side] += (double)services[side]->causes[i].downtime_us;
        }
    }
    return causes;
}

/* The causes that get a row, and one for all others. `least` is the smallest change worth one, and
 * a second a year the least downtime. */
static size_t count_rows(const struct cause *causes, size_t count, double least)
{
    size_t shown = 0;
    while (shown < count && shown < MOST_CAUSES && change_of(&causes[shown]) >= least &&
           (shown == 0 || fmax(causes[shown].us[0], causes[shown].us[1]) >= (double)CS_SECOND)) {
        shown++;
    }
    return shown + 1 < count ? shown + 1 : count;
}

/* Each in whole units, so that they add up to the downtime as it is told. */
static void set_spans(const struct cs_document *words, const struct cs_campaign_service *service,
                      const int64_t *us, int side, struct cs_cause_rows *rows)
{
    struct cs_arena *arena = words->arena;
    double total = isnan(service->downtime_us.value) ? 0 : service->downtime_us.value;
    int64_t unit = cs_rough_unit(total), units[MOST_CAUSES + 1];
    cs_apportion(us, rows->count, (int64_t)(cs_rough(total) / (double)unit), units);
    for (size_t i = 0; i < rows->count; i++) {
        rows->list[i].spans[side] = us[i] == 0 ? cs_doc_fixed(words, CS_T_NONE)
                                    : units[i] > 0
                                        ? cs_say_units(arena, units[i], unit)
                                        : CS_SAID(words, CS_T_SIZE_LESS_THAN,
                                                  {"span", cs_say_units(arena, 1, unit)});
    }
}

static const char *say_percent(struct cs_arena *arena, int64_t us, int64_t whole_us)
{
    const struct cs_budget_line line = {.us = us, .percent = cs_percent_of(us, whole_us)};
    return cs_say_percent(arena, &line);
}

struct cs_cause_rows cs_select_causes(const struct cs_document *words,
                                      const struct cs_campaign_result *const *designs,
                                      const struct cs_campaign_service *const *services,
                                      bool by_change)
{
    const double least = 0.05; /* of the difference */
    struct cs_arena *arena = words->arena;
    size_t all = 0;
    struct cause *causes = find_causes(words, designs, services, &all);
    qsort(causes, all, sizeof *causes, by_change ? by_difference : by_size);
    double change = fabs(services[0]->downtime_us.value - services[1]->downtime_us.value);
    struct cs_cause_rows rows = {CS_NEW_ARRAY(arena, struct cs_cause_row, MOST_CAUSES + 1),
                                 count_rows(causes, all, by_change ? least * change : 0)};
    int64_t us[2][MOST_CAUSES + 1] = {{0}};
    double most = 1;
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < all; i++) {
            int64_t *sum = &us[side][i < rows.count ? i : rows.count - 1];
            *sum += (int64_t)causes[i].us[side];
            most = fmax(most, (double)*sum);
        }
        set_spans(words, services[side], us[side], side, &rows);
    }
    for (size_t i = 0; i < rows.count; i++) {
        struct cs_cause_row *row = &rows.list[i];
        row->is_rest = i + 1 == rows.count && rows.count < all;
        row->title = row->is_rest ? cs_doc_fixed(words, CS_T_FRONT_OTHER_CAUSES) : causes[i].title;
        row->period = row->is_rest || !(causes[i].rate > 0)
                          ? ""
                          : cs_say_length(arena, words->cover->language,
                                          (double)CS_YEAR / causes[i].rate);
        row->share = say_percent(arena, us[0][i], services[0]->budget_us);
        row->parts[0] = (double)us[0][i] / most;
        row->parts[1] = (double)us[1][i] / most;
    }
    return rows;
}

const char *cs_say_main_difference(const struct cs_document *words,
                                   const struct cs_cause_rows *by_change)
{
    const struct cs_cause_row *end = by_change->list + by_change->count;
    double total = 0;
    for (const struct cs_cause_row *it = by_change->list; it < end; it++) {
        total += it->parts[1] - it->parts[0];
    }
    /* A cause that changes the other way explains nothing. */
    for (const struct cs_cause_row *it = by_change->list; it < end && !it->is_rest; it++) {
        if ((it->parts[1] - it->parts[0]) * total >= 0) {
            return CS_SAID(words, CS_T_SIZE_MAIN_DIFFERENCE, {"name", it->title});
        }
    }
    return nullptr;
}

struct cs_main_cause cs_main_cause_of(const struct cs_document *words,
                                      const struct cs_campaign_result *result,
                                      const struct cs_campaign_service *service)
{
    const char **kinds = CS_NEW_ARRAY(words->arena, const char *, service->n_causes + 1);
    int64_t *us = CS_NEW_ARRAY(words->arena, int64_t, service->n_causes + 1);
    size_t most = 0;
    for (size_t i = 0; i < service->n_causes; i++) {
        const struct cs_campaign_cause *cause = &service->causes[i];
        const struct cs_campaign_process *process = cs_campaign_failure(result, cause->name);
        kinds[i] = process == nullptr ? cause->title : process->kind_title;
        size_t first = 0;
        while (strcmp(kinds[first], kinds[i]) != 0) {
            first++;
        }
        us[first] += cause->downtime_us;
        most = us[first] > us[most] ? first : most;
    }
    return us[most] > 0 ? (struct cs_main_cause){kinds[most], say_percent(words->arena, us[most],
                                                                          service->budget_us)}
                        : (struct cs_main_cause){0};
}

struct cs_campaign_doubt cs_campaign_doubt_of(const struct cs_document *words,
                                              const struct cs_campaign_result *result)
{
    struct cs_arena *arena = words->arena;
    const struct cs_campaign_service *service = cs_campaign_result_headline(result);
    const struct cs_campaign_guess *guess = service == nullptr ? nullptr
                                                               : service->sensitivity.measure;
    if (guess == nullptr || !(guess->high_us > guess->low_us)) {
        return (struct cs_campaign_doubt){0};
    }
    bool assumed = cs_campaign_is_assumed(guess->provenance);
    const struct cs_hole holes[] = {
        {"number", cs_say_guess(words, guess)},
        {"why", cs_doc_fixed(words, assumed ? CS_T_FIRST_ASSUMED : CS_T_SIZE_WHY_DOUBT)},
        {"value", cs_say_parameter(words, guess->value)},
        {"name", cs_service_label(words, service->subject)},
        {"range", cs_say_range(words, guess->low_us, guess->high_us)}};
    const struct cs_language *language = words->cover->language;
    return (struct cs_campaign_doubt){
        .guess = guess,
        .number = holes[0].text,
        .text = cs_doc_sentence(words,
                                cs_filled(arena, language, CS_T_FRONT_MOVES, holes, CS_LEN(holes))),
        .remedy = cs_doc_fixed(words, cs_architecture_to_measure(guess)),
        .paragraph = cs_filled(arena, language, CS_T_SIZE_FIRST_UNCERTAIN, holes, CS_LEN(holes))};
}
