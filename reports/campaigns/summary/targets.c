/* Which targets a summary lists, and in which order. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/periods.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/summary/ranges.h"

enum { MOST_ROWS = 6 };

/* The service in the first design that has this target for it. */
static const struct cs_campaign_service *owner_of(const struct cs_target_row *row)
{
    return row->services[row->limit_verdicts[0] == CS_AVAILABILITY_NONE];
}

static enum cs_campaign_standing worst_of(const struct cs_target_row *row)
{
    return row->limit_verdicts[0] > row->limit_verdicts[1] ? row->limit_verdicts[0]
                                                           : row->limit_verdicts[1];
}

/* Of the same target of two servers, the higher one is worse. */
static double excess_of(const struct cs_target_row *row)
{
    const struct cs_campaign_service *service = cs_judged(owner_of(row), row->kind);
    return row->kind == CS_CAMPAIGN_AVAILABILITY ? service->downtime_us.value
           : row->kind == CS_CAMPAIGN_OUTAGES    ? cs_longer_share(service)
                                                 : cs_exceeded(service, row->kind);
}

static int by_importance(const void *a, const void *b)
{
    const struct cs_target_row *one = a, *other = b;
    int missed = (worst_of(other) == CS_AVAILABILITY_MISSED) -
                 (worst_of(one) == CS_AVAILABILITY_MISSED);
    int importance = (int)cs_campaign_importance_of(owner_of(one)) -
                     (int)cs_campaign_importance_of(owner_of(other));
    return missed != 0                         ? missed
           : importance != 0                   ? importance
           : one->kind != other->kind          ? (int)one->kind - (int)other->kind
           : excess_of(one) > excess_of(other) ? -1
           : excess_of(one) < excess_of(other) ? 1
                                               : strcmp(one->name, other->name);
}

static void add_row(const struct cs_document *words,
                    const struct cs_campaign_result *const *designs, const char *subject,
                    enum cs_campaign_target_kind kind, struct cs_target_rows *rows)
{
    struct cs_target_row row = {.kind = kind, .count = 1};
    for (int side = 0; side < 2; side++) {
        row.services[side] = cs_campaign_result_find(designs[side], subject);
        row.limit_verdicts[side] = cs_availability_verdict_of(row.services[side], kind);
    }
    if (worst_of(&row) == CS_AVAILABILITY_NONE) {
        return;
    }
    const struct cs_campaign_service *judged = cs_judged(owner_of(&row), kind);
    const size_t servers = cs_campaign_servers_with_targets(judged);
    const bool is_worst = servers > judged->n_members;
    const bool counts_differ = row.services[0] != nullptr && row.services[1] != nullptr &&
                               cs_count_machines(row.services[0]) !=
                                   cs_count_machines(row.services[1]);
    row.name = is_worst || counts_differ
                   ? cs_say_one_of(words, counts_differ ? CS_T_FRONT_WORST : CS_T_FRONT_WORST_OF,
                                   owner_of(&row), servers)
                   : cs_service_label(words, subject);
    row.target = cs_say_demand(words, owner_of(&row), kind);
    for (int side = 0; side < 2; side++) {
        const struct cs_campaign_service *service = row.services[side];
        /* The frequency of a limit needs no name beside "worst of 12". */
        const bool is_named = is_worst && kind != CS_CAMPAIGN_AVAILABILITY;
        row.results[side] = service == nullptr
                                ? cs_doc_fixed(words, CS_T_FRONT_NOT_THERE)
                                : cs_say_availability_verdict(
                                      words, is_named ? cs_judged(service, kind) : service, kind);
        if (service != nullptr && kind == CS_CAMPAIGN_AVAILABILITY &&
            cs_judged(service, kind)->target.is_uncertain) {
            const char *cases = cs_say_cases(words, cs_judged(service, kind)->target.chance);
            row.results[side] = CS_SAID(
                words, CS_T_ARCHITECTURES_WITH,
                {"text", cs_say_availability_verdict_alone(words, service, kind)},
                {"detail", CS_SAID(words,
                                   row.limit_verdicts[side] == CS_AVAILABILITY_MET_UNCERTAIN
                                       ? CS_T_ARCHITECTURES_IN_CASES
                                       : CS_T_ARCHITECTURES_MET_IN,
                                   {"cases", cases})});
            const struct cs_campaign_target *target = &cs_judged(service, kind)->target;
            row.results[side] = cs_with_misses(words, row.results[side], target->rule,
                                               &target->periods.missed);
        }
        const char *own = row.limit_verdicts[side] == CS_AVAILABILITY_NONE
                              ? row.target
                              : cs_say_demand(words, service, kind);
        if (strcmp(own, row.target) != 0) {
            row.results[side] = CS_SAID(words, CS_T_FRONT_OWN_TARGET, {"result", row.results[side]},
                                        {"target", own});
        }
    }
    rows->list[rows->count++] = row;
}

static bool is_alike(const struct cs_target_row *a, const struct cs_target_row *b)
{
    return cs_is_of_kind(owner_of(a), owner_of(b)) && strcmp(a->target, b->target) == 0 &&
           a->limit_verdicts[0] == b->limit_verdicts[0] &&
           a->limit_verdicts[1] == b->limit_verdicts[1];
}

/* Many servers with the same target and verdict share the row of the worst. */
static void group(const struct cs_document *words, const struct cs_campaign_result *result,
                  struct cs_target_rows *rows)
{
    size_t count = 0;
    size_t *machines = CS_NEW_ARRAY(words->arena, size_t, rows->count + 1);
    for (size_t i = 0; i < rows->count; i++) {
        size_t at = cs_shows_worst_only(result, owner_of(&rows->list[i])) ? 0 : count;
        while (at < count && !is_alike(&rows->list[at], &rows->list[i])) {
            at++;
        }
        machines[at] += (size_t)cs_count_machines(owner_of(&rows->list[i]));
        if (at == count) {
            rows->list[count++] = rows->list[i];
        } else {
            rows->list[at].count++;
        }
    }
    rows->count = count;
    for (struct cs_target_row *row = rows->list; row < rows->list + count; row++) {
        if (row->count > 1) {
            row->name = cs_say_one_of(words, CS_T_FRONT_WORST_OF, owner_of(row),
                                      machines[row - rows->list]);
        }
    }
}

static void leave_out(const struct cs_document *words, bool is_pair, struct cs_target_rows *rows)
{
    size_t count = 0, missed = 0;
    if (rows->count <= MOST_ROWS + 1) {
        return;
    }
    for (size_t i = MOST_ROWS; i < rows->count; i++) {
        count += rows->list[i].count;
        missed += worst_of(&rows->list[i]) == CS_AVAILABILITY_MISSED ? rows->list[i].count : 0;
    }
    rows->count = MOST_ROWS;
    rows->left_out = CS_SAID(words, is_pair ? CS_T_FRONT_MORE_TARGETS_OF : CS_T_FRONT_MORE_TARGETS,
                             {"count", cs_say_whole(words->arena, count)},
                             {"missed", cs_say_whole(words->arena, missed)});
}

static struct cs_target_rows find_rows(const struct cs_document *words,
                                       const struct cs_campaign_result *const *designs,
                                       enum cs_campaign_target_kind from)
{
    size_t most = (designs[0]->n_services + designs[1]->n_services) * CS_CAMPAIGN_TARGET_KINDS;
    struct cs_target_rows rows = {
        .list = CS_NEW_ARRAY(words->arena, struct cs_target_row, most + 1)};
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < designs[side]->n_services; i++) {
            const char *subject = designs[side]->services[i].subject;
            bool is_new = side == 0 || cs_campaign_result_find(designs[0], subject) == nullptr;
            for (int kind = (int)from; is_new && kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
                add_row(words, designs, subject, (enum cs_campaign_target_kind)kind, &rows);
            }
        }
    }
    return rows;
}

struct cs_target_rows cs_select_targets(const struct cs_document *words,
                                        const struct cs_campaign_result *const *designs,
                                        enum cs_campaign_target_kind from)
{
    struct cs_target_rows rows = find_rows(words, designs, from);
    qsort(rows.list, rows.count, sizeof *rows.list, by_importance);
    group(words, designs[0], &rows);
    leave_out(words, designs[0] != designs[1], &rows);
    return rows;
}

/* ---- Of a sweep ---- */

static const struct cs_campaign_service *service_in(const struct cs_campaign_step *step,
                                                    const struct cs_target_row *row)
{
    return cs_campaign_result_find(step->campaign_result, row->services[0]->subject);
}

/* The step's verdict without its figures. */
static enum cs_fixed_text verdict_in(const struct cs_campaign_step *step,
                                     const struct cs_target_row *row)
{
    static const enum cs_fixed_text texts[] = {
        [CS_AVAILABILITY_NONE] = CS_T_FRONT_NO_TARGET,
        [CS_AVAILABILITY_UNTESTED] = CS_T_NOT_TESTED,
        [CS_AVAILABILITY_MET] = CS_T_MET,
        [CS_AVAILABILITY_MET_UNCERTAIN] = CS_T_FRONT_IS_MET_IF,
        [CS_AVAILABILITY_UNLIKELY] = CS_T_FRONT_IS_UNLIKELY,
        [CS_AVAILABILITY_UNDECIDED] = CS_T_TARGET_OPEN,
        [CS_AVAILABILITY_MISSED] = CS_T_MISSED};
    return texts[cs_availability_verdict_of(service_in(step, row), row->kind)];
}

/* The values with this verdict: "5 to 20; 40". NULL: there are none. */
static const char *say_values(const struct cs_document *words,
                              const struct cs_campaign_sweep *sweep,
                              const struct cs_target_row *row, enum cs_fixed_text verdict)
{
    const struct cs_campaign_step *end = sweep->steps + sweep->n_steps;
    struct cs_short_list list = {0};
    for (const struct cs_campaign_step *it = sweep->steps; it < end; it++) {
        const struct cs_campaign_step *first = it;
        if (verdict_in(first, row) != verdict) {
            continue;
        }
        while (sweep->paths[1] == nullptr && it + 1 < end && verdict_in(it + 1, row) == verdict) {
            it++;
        }
        const char *last = cs_sweep_value(words, sweep, it);
        cs_short_list_add(words, &list,
                          it == first
                              ? last
                              : CS_SAID(words, it == first + 1 ? CS_T_AND_LAST : CS_T_FIRST_TO_LAST,
                                        {"first", first->values[0]}, {"last", last}));
    }
    return cs_short_list_text(words, &list);
}

/* How far the step is from the target: lower is better. */
static double distance_in(const struct cs_campaign_step *step, const struct cs_target_row *row)
{
    const struct cs_campaign_service *service = cs_judged(service_in(step, row), row->kind);
    return service == nullptr                      ? HUGE_VAL
           : row->kind == CS_CAMPAIGN_AVAILABILITY ? service->downtime_us.value
                                                   : cs_exceeded(service, row->kind);
}

static void judge_values(const struct cs_document *words, const struct cs_campaign_sweep *sweep,
                         struct cs_target_row *row)
{
    static const enum cs_fixed_text verdicts[] = {
        CS_T_MET,    CS_T_FRONT_IS_MET_IF, CS_T_FRONT_IS_UNLIKELY, CS_T_TARGET_OPEN,
        CS_T_MISSED, CS_T_NOT_TESTED,      CS_T_FRONT_NO_TARGET};
    const struct cs_campaign_step *best = sweep->steps;
    bool is_alike = true;
    for (const struct cs_campaign_step *it = best; it < sweep->steps + sweep->n_steps; it++) {
        best = distance_in(it, row) < distance_in(best, row) ? it : best;
        is_alike = is_alike && verdict_in(it, row) == verdict_in(sweep->steps, row);
    }
    const struct cs_campaign_service *service = service_in(best, row);
    row->limit_verdicts[0] = cs_availability_verdict_of(service, row->kind);
    if (is_alike) {
        row->results[0] = CS_SAID(
            words, verdict_in(best, row) == CS_T_MISSED ? CS_T_SIZE_EVEN_WITH : CS_T_SIZE_WITH_EACH,
            {"result", cs_say_availability_verdict(words, service, row->kind)},
            {"verdict", cs_doc_fixed(words, verdict_in(best, row))});
        return;
    }
    row->results[0] = nullptr;
    for (size_t i = 0; i < CS_LEN(verdicts); i++) {
        const char *values = say_values(words, sweep, row, verdicts[i]);
        row->results[0] = cs_join(
            words, row->results[0], ". ",
            values == nullptr ? nullptr
                              : cs_join(words, cs_doc_fixed(words, verdicts[i]), ": ", values));
    }
}

struct cs_target_rows cs_sweep_targets(const struct cs_document *words,
                                       const struct cs_campaign_sweep *sweep)
{
    const struct cs_campaign_result *const designs[2] = {sweep->steps->campaign_result,
                                                         sweep->steps->campaign_result};
    const struct cs_target_rows rows = find_rows(words, designs, CS_CAMPAIGN_AVAILABILITY);
    qsort(rows.list, rows.count, sizeof *rows.list, by_importance);
    for (size_t i = 0; i < rows.count; i++) {
        judge_values(words, sweep, &rows.list[i]);
    }
    return rows;
}
