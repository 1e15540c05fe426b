#include "reports/run/spread.h"

#include <stdlib.h>
#include <string.h>

static bool is_counted(const struct cs_served *served, enum cs_served_kind kind)
{
    return served->kind == kind && served->known && !served->told->is_core_group;
}

static struct cs_spread_time time_of(const struct cs_served *served)
{
    served = cs_served_used(served);
    bool lasts = served->n_outages > 0 && served->outages[served->n_outages - 1].lasts;
    return (struct cs_spread_time){served->total, served->longest, lasts};
}

/* All but what was still out. */
static struct cs_spread_end end_of(const struct cs_report *run)
{
    struct cs_spread_end end = {.answer = cs_doc_answer_of(run).text,
                                .exit_status = run->judgement->exit_status,
                                .is_regular = cs_judgement_is_regular(run->judgement),
                                .still_out = ""};
    for (size_t i = 0; i < run->notices->count; i++) {
        end.undone = end.undone || run->notices->list[i].kind == CS_NOTICE_UNDONE;
    }
    return end;
}

/* What was out when the run `number` ended; of the report's own run when `number` is the count. */
static const char *still_out(const struct cs_spread *spread, size_t number)
{
    struct cs_text names = {0};
    for (size_t i = 0; i < spread->n_services; i++) {
        const struct cs_spread_service *service = &spread->services[i];
        if (number == spread->count ? service->own.lasts : service->times[number].lasts) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", service->name);
        }
    }
    const char *text = names.length == 0 ? ""
                                         : cs_arena_text(spread->arena, names.bytes, names.length);
    cs_text_free(&names);
    return text;
}

void cs_spread_tell(struct cs_spread *spread, const struct cs_report *run)
{
    for (size_t i = 0; i < spread->n_services; i++) {
        spread->services[i].own = time_of(cs_served_find(run->outages, spread->services[i].id));
    }
    spread->own = end_of(run);
    spread->own.still_out = still_out(spread, spread->count);
}

struct cs_spread *cs_spread_new(struct cs_arena *arena, const struct cs_report *own, size_t count,
                                const char *command)
{
    struct cs_spread *spread = CS_NEW(arena, struct cs_spread);
    const struct cs_outages *outages = own->outages;
    enum cs_served_kind kind = cs_doc_has_people(own) ? CS_SERVED_CLIENT : CS_SERVED_ROLE;
    *spread = (struct cs_spread){.arena = arena, .count = count, .command = command};
    spread->services = CS_NEW_ARRAY(arena, struct cs_spread_service, outages->count + 1);
    spread->ends = CS_NEW_ARRAY(arena, struct cs_spread_end, count);
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (is_counted(served, kind)) {
            spread->services[spread->n_services++] = (struct cs_spread_service){
                .id = served->told->id,
                .name = served->told->name,
                .times = CS_NEW_ARRAY(arena, struct cs_spread_time, count)};
        }
    }
    cs_spread_tell(spread, own);
    return spread;
}

void cs_spread_take(struct cs_spread *spread, size_t number, const struct cs_report *run)
{
    CS_ASSERT(number < spread->count);
    for (size_t i = 0; i < spread->n_services; i++) {
        const struct cs_served *served = cs_served_find(run->outages, spread->services[i].id);
        if (served != nullptr) {
            spread->services[i].times[number] = time_of(served);
        }
    }
    spread->ends[number] = end_of(run);
}

/* ---- Once all runs are made ---- */

static bool is_same_end(const struct cs_spread_end *a, const struct cs_spread_end *b)
{
    return a->answer == b->answer && a->exit_status == b->exit_status && a->undone == b->undone &&
           strcmp(a->still_out, b->still_out) == 0;
}

bool cs_spread_differs(const struct cs_spread *spread, const struct cs_spread_end *end)
{
    return !is_same_end(&spread->own, end);
}

/* The more frequent end first; of two the one that came first. */
static int by_count(const void *a, const void *b)
{
    const struct cs_spread_end *left = a;
    const struct cs_spread_end *right = b;
    if (left->count != right->count) {
        return left->count < right->count ? 1 : -1;
    }
    return left->first < right->first ? -1 : 1;
}

/* What was out at the end of the run `number` and not of the report's own, or the reverse. */
static const char *unlike_own(const struct cs_spread *spread, size_t number, bool lasts)
{
    struct cs_text names = {0};
    for (size_t i = 0; i < spread->n_services; i++) {
        const struct cs_spread_service *service = &spread->services[i];
        if (service->times[number].lasts == lasts && service->own.lasts != lasts) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", service->name);
        }
    }
    return cs_text_keep(spread->arena, &names);
}

static void count_ends(struct cs_spread *spread)
{
    for (size_t i = 0; i < spread->count; i++) {
        struct cs_spread_end end = spread->ends[i];
        end.still_out = still_out(spread, i);
        size_t kind = 0;
        while (kind < spread->n_ends && !is_same_end(&spread->ends[kind], &end)) {
            kind++;
        }
        if (kind == spread->n_ends) {
            end.count = 0;
            end.first = i;
            end.returned = unlike_own(spread, i, false);
            end.lost = unlike_own(spread, i, true);
            spread->ends[spread->n_ends++] = end;
        }
        spread->ends[kind].count++;
    }
    qsort(spread->ends, spread->n_ends, sizeof *spread->ends, by_count);
}

static bool is_same_time(struct cs_spread_time a, struct cs_spread_time b)
{
    return a.out == b.out && a.lasts == b.lasts;
}

static bool are_alike(const struct cs_spread *spread, const struct cs_spread_service *a,
                      const struct cs_spread_service *b)
{
    bool same = is_same_time(a->own, b->own);
    for (size_t i = 0; same && i < spread->count; i++) {
        same = is_same_time(a->times[i], b->times[i]);
    }
    return same;
}

static int by_time(const void *a, const void *b)
{
    const struct cs_spread_time *left = a;
    const struct cs_spread_time *right = b;
    return left->out != right->out ? (left->out > right->out) - (left->out < right->out)
                                   : left->lasts - right->lasts;
}

/* Some of the runs, at least one, in ascending order. */
struct runs {
    size_t *numbers;
    size_t count;
};

/* What decides which service a typical run is chosen by. */
struct weighed {
    const struct cs_spread_service *service;
    int rank;   /* 0 if it misses a target, else by its class */
    bool fails; /* its miss is not accepted */
    cs_time median;
    cs_time low, high; /* eight of ten runs lie between them */
};

/* A target that only some runs miss, by an outage that the others lack, is about those runs. */
static struct weighed weigh(const struct cs_spread *spread, const struct cs_judgement *judgement,
                            const struct cs_spread_service *service, struct runs runs)
{
    size_t count = runs.count;
    struct cs_spread_time *sorted = CS_NEW_ARRAY(spread->arena, struct cs_spread_time, count);
    for (size_t i = 0; i < count; i++) {
        sorted[i] = service->times[runs.numbers[i]];
    }
    qsort(sorted, count, sizeof *sorted, by_time);
    bool misses = false, fails = false;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        const bool is_missed = it->is_target && it->tested &&
                               cs_same_text(it->expect->subject, service->id) &&
                               sorted[count - 1].longest > it->expect->value;
        misses |= is_missed;
        fails |= is_missed && !it->fail_expected;
    }
    while (fails && sorted->out == 0 && count > 1) {
        sorted++;
        count--;
    }
    return (struct weighed){service,
                            misses ? 0 : 1 + (int)cs_service_class_of(service->id),
                            fails,
                            sorted[(count - 1) / 2].out,
                            sorted[count / 10].out,
                            sorted[count - 1 - count / 10].out};
}

static int by_importance(const void *a, const void *b)
{
    const struct weighed *left = a, *right = b;
    return left->rank != right->rank       ? left->rank - right->rank
           : left->median != right->median ? (left->median < right->median ? 1 : -1)
                                           : (left->service > right->service ? 1 : -1);
}

/* Where several services miss a target, the median run of one must not be unusual for another. */
static cs_time count_unusual(const struct weighed *all, size_t count, size_t run)
{
    cs_time unusual = 0;
    for (const struct weighed *it = all; it < all + count && it->rank == 0; it++) {
        unusual += it->service->times[run].out < it->low || it->service->times[run].out > it->high;
    }
    return unusual;
}

/* SIZE_MAX if no run qualifies. */
static size_t nearest_run(const struct cs_spread *spread, const struct weighed *all,
                          struct runs runs, bool only_regular)
{
    size_t best = SIZE_MAX;
    for (size_t k = 0; k < runs.count; k++) {
        const size_t i = runs.numbers[k];
        cs_time nearer = best == SIZE_MAX ? 1
                                          : count_unusual(all, spread->n_services, best) -
                                                count_unusual(all, spread->n_services, i);
        for (const struct weighed *it = all; nearer == 0 && it < all + spread->n_services; it++) {
            nearer = llabs(it->service->times[best].out - it->median) -
                     llabs(it->service->times[i].out - it->median);
        }
        best = (spread->ends[i].is_regular || !only_regular) && nearer > 0 ? i : best;
    }
    return best;
}

/* The services, the most important first. */
static const struct weighed *weigh_all(const struct cs_spread *spread,
                                       const struct cs_judgement *judgement, struct runs runs)
{
    struct weighed *all = CS_NEW_ARRAY(spread->arena, struct weighed, spread->n_services + 1);
    for (size_t s = 0; s < spread->n_services; s++) {
        all[s] = weigh(spread, judgement, &spread->services[s], runs);
    }
    qsort(all, spread->n_services, sizeof *all, by_importance);
    return all;
}

/* SIZE_MAX if none is regular. */
static size_t median_run(const struct cs_spread *spread, const struct weighed *all,
                         struct runs runs)
{
    const size_t best = nearest_run(spread, all, runs, true);
    /* The result is bad anyway, so a run that fails an expectation may tell why. */
    const bool is_far = best != SIZE_MAX && all->fails &&
                        2 * all->service->times[best].out < all->median;
    return is_far ? nearest_run(spread, all, runs, false) : best;
}

/* An outcome is whether the planned work was done, and which services were back at the end. */
static bool has_same_outcome(const struct cs_spread *spread, size_t a, size_t b)
{
    bool is_same = spread->ends[a].undone == spread->ends[b].undone;
    for (size_t s = 0; is_same && s < spread->n_services; s++) {
        is_same = spread->services[s].times[a].lasts == spread->services[s].times[b].lasts;
    }
    return is_same;
}

/* The runs with the most frequent outcome. If `first` misses its target, only its outages count. */
static struct runs usual_runs(const struct cs_spread *spread, const struct weighed *first,
                              size_t count)
{
    struct outcome {
        size_t run, times;
    } *outcomes = CS_NEW_ARRAY(spread->arena, struct outcome, count + 1);
    const struct outcome *most = outcomes;
    for (size_t i = 0; i < count; i++) {
        if (!first->fails || first->service->times[i].out > 0) {
            struct outcome *it = outcomes;
            while (it->times > 0 && !has_same_outcome(spread, it->run, i)) {
                it++;
            }
            *it = (struct outcome){i, it->times + 1};
            most = it->times > most->times ? it : most;
        }
    }
    struct runs usual = {CS_NEW_ARRAY(spread->arena, size_t, count), 0};
    for (size_t i = 0; i < count; i++) {
        if (has_same_outcome(spread, most->run, i)) {
            usual.numbers[usual.count++] = i;
        }
    }
    return usual;
}

size_t cs_spread_typical(const struct cs_spread *spread, const struct cs_report *own, size_t count)
{
    const struct runs every = {CS_NEW_ARRAY(spread->arena, size_t, count), count};
    for (size_t i = 0; i < count; i++) {
        every.numbers[i] = i;
    }
    const struct weighed *all = weigh_all(spread, own->judgement, every);
    const struct runs usual = usual_runs(spread, all, count);
    size_t best = usual.count == count
                      ? SIZE_MAX
                      : median_run(spread, weigh_all(spread, own->judgement, usual), usual);
    best = best == SIZE_MAX ? median_run(spread, all, every) : best;
    return best == SIZE_MAX ? count : best;
}

void cs_spread_close(struct cs_spread *spread, size_t count)
{
    CS_ASSERT(count >= 2 && count <= spread->count);
    spread->count = count;
    for (size_t i = 0; i < spread->n_services; i++) {
        size_t *alike = &spread->services[i].alike;
        while (*alike < i && !are_alike(spread, &spread->services[*alike], &spread->services[i])) {
            (*alike)++;
        }
    }
    count_ends(spread); /* it needs the times by their numbers, too */
    for (size_t i = 0; i < spread->n_services; i++) {
        qsort(spread->services[i].times, count, sizeof *spread->services[i].times, by_time);
    }
}

static void copy_texts(struct cs_arena *arena, struct cs_spread_end *end)
{
    end->still_out = cs_arena_strdup(arena, end->still_out);
    end->returned = cs_arena_strdup(arena, end->returned);
    end->lost = cs_arena_strdup(arena, end->lost);
}

struct cs_spread *cs_spread_copy(struct cs_arena *arena, const struct cs_spread *spread)
{
    struct cs_spread *copy = CS_COPY_ARRAY(arena, spread, 1);
    copy->arena = arena;
    copy->command = cs_arena_strdup(arena, spread->command);
    copy->services = CS_COPY_ARRAY(arena, spread->services, spread->n_services);
    copy->ends = CS_COPY_ARRAY(arena, spread->ends, spread->n_ends);
    for (size_t i = 0; i < copy->n_services; i++) {
        struct cs_spread_service *it = &copy->services[i];
        it->id = cs_arena_strdup(arena, it->id);
        it->name = cs_arena_strdup(arena, it->name);
        it->times = it->alike < i ? copy->services[it->alike].times
                                  : CS_COPY_ARRAY(arena, it->times, spread->count);
    }
    copy_texts(arena, &copy->own);
    for (size_t i = 0; i < copy->n_ends; i++) {
        copy_texts(arena, &copy->ends[i]);
    }
    return copy;
}

const struct cs_spread_time *cs_spread_longest(struct cs_arena *arena,
                                               const struct cs_spread *spread,
                                               const struct cs_spread_service *service)
{
    struct cs_spread_time *times = CS_COPY_ARRAY(arena, service->times, spread->count);
    for (size_t i = 0; i < spread->count; i++) {
        times[i].out = times[i].longest;
    }
    qsort(times, spread->count, sizeof *times, by_time);
    return times;
}

size_t cs_spread_tail(const struct cs_spread *spread)
{
    enum { ONE_OF = 20 };
    return spread->count / ONE_OF;
}

struct cs_spread_time cs_spread_median(const struct cs_spread *spread,
                                       const struct cs_spread_service *service)
{
    return service->times[(spread->count - 1) / 2];
}
