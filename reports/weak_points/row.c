/* A finding in words: its outages, its frequency, and the command that replays it. */
#include <inttypes.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "language/numbers.h"
#include "language/shell.h"
#include "language/tasks.h"
#include "reports/weak_points/summary.h"

enum { MOST_NAMES = 12, MOST_FAILURES = 8, FEW = 3 };

const char *cs_weak_span(const struct cs_weak_words *words, cs_time span)
{
    const struct cs_story story = {.language = words->language};
    struct cs_text out = {0};
    cs_story_short_span(&story, span, &out);
    return cs_text_keep(words->arena, &out);
}

const char *cs_weak_join(const struct cs_weak_words *words, const char *const *items, size_t count,
                         size_t most, const char *between)
{
    struct cs_text out = {0};
    size_t named = count > most + 1 ? most : count; /* "and 1 more" saves nothing */
    for (size_t i = 0; i < named; i++) {
        cs_text_printf(&out, "%s%s", i == 0 ? "" : between, items[i]);
    }
    if (named < count && between[0] == ';') { /* items with commas and "and" of their own */
        cs_text_puts(&out, ";");
    }
    const char *list = cs_text_keep(words->arena, &out);
    return named == count ? list
                          : CS_WEAK_SAY(words, CS_T_LIST_AND_MORE, {"list", list},
                                        {"count", cs_say_whole(words->arena, count - named)});
}

/* ---- Outages ---- */

static const char *say_downtime(const struct cs_weak_words *words,
                                const struct cs_weak_outage *outage)
{
    const char *span = cs_weak_span(words, outage->downtime);
    const char *longest = cs_weak_span(words, outage->longest);
    if (outage->lasts) {
        return CS_WEAK_SAY(words, CS_T_WEAK_ONGOING, {"span", span});
    }
    return strcmp(span, longest) == 0
               ? span
               : CS_WEAK_SAY(words, CS_T_WEAK_IN_TOTAL, {"span", span}, {"longest", longest});
}

/* Many recording servers are counted, so that they leave room for the other services. */
static const char *say_services(const struct cs_weak_words *words,
                                const struct cs_weak_service *const *services, size_t count)
{
    const char **names = CS_NEW_ARRAY(words->arena, const char *, count);
    size_t recorders = 0, named = 0;
    for (size_t i = 0; i < count; i++) {
        recorders += services[i]->rank == CS_SERVICE_RECORDING;
    }
    if (recorders > FEW) {
        names[named++] = CS_WEAK_SAY(words, CS_T_WEAK_RECORDERS,
                                     {"count", cs_say_whole(words->arena, recorders)});
    }
    for (size_t i = 0; i < count; i++) {
        if (recorders <= FEW || services[i]->rank != CS_SERVICE_RECORDING) {
            names[named++] = services[i]->name;
        }
    }
    return cs_weak_join(words, names, named, MOST_NAMES, ", ");
}

/* Services with the same outage share a line. */
static void add_services(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    size_t count = finding->n_outages;
    const char **downtimes = CS_NEW_ARRAY(words->arena, const char *, count);
    const struct cs_weak_service **alike = CS_NEW_ARRAY(words->arena,
                                                        const struct cs_weak_service *, count);
    row->services = CS_NEW_ARRAY(words->arena, const char *, count);
    for (size_t i = 0; i < count; i++) {
        downtimes[i] = say_downtime(words, &finding->outages[i]);
    }
    for (size_t i = 0; i < count; i++) {
        const char *downtime = downtimes[i];
        size_t n_alike = 0;
        for (size_t k = i; downtime != nullptr && k < count; k++) {
            if (cs_same_text(downtimes[k], downtime)) {
                alike[n_alike++] = finding->outages[k].service;
                downtimes[k] = nullptr;
            }
        }
        if (n_alike > 0) {
            row->services[row->n_services++] = CS_WEAK_SAY(
                words, CS_T_WEAK_OF_SERVICE, {"service", say_services(words, alike, n_alike)},
                {"outage", downtime});
        }
    }
    if (row->n_services > MOST_NAMES + 1) { /* each recording server has its own downtime */
        row->services[MOST_NAMES] = CS_WEAK_SAY(
            words, CS_T_WEAK_MORE_OUTAGES,
            {"count", cs_say_whole(words->arena, row->n_services - MOST_NAMES)});
        row->n_services = MOST_NAMES + 1;
    }
}

static const char *say_target(const struct cs_weak_words *words,
                              const struct cs_weak_finding *finding)
{
    const char **missed = CS_NEW_ARRAY(words->arena, const char *, finding->n_effects);
    size_t count = 0;
    for (size_t i = 0; i < finding->n_effects; i++) {
        const struct cs_weak_outage *outage = finding->effects[i].outage;
        if (finding->effects[i].missed) {
            missed[count++] = CS_WEAK_SAY(words, CS_T_WEAK_MISSES_LIMIT,
                                          {"service", outage->service->subject->short_name},
                                          {"span", cs_weak_span(words, outage->limit)});
        }
    }
    return CS_WEAK_SAY(words, CS_T_WEAK_MISSES,
                       {"list", cs_weak_join(words, missed, count, FEW, ", ")});
}

/* ---- Frequency ---- */

const char *cs_weak_frequency(const struct cs_weak_words *words, double per_year)
{
    return cs_say_how_often(words->arena, words->language, per_year);
}

bool cs_weak_is_sometimes(const struct cs_weak_finding *finding)
{
    const double nearly_all = 0.9;
    return finding->outages_per_year > 0 &&
           finding->outages_per_year < nearly_all * finding->per_year;
}

static const char *say_period(const struct cs_weak_words *words, double per_year)
{
    if (per_year >= 1.05) {
        return CS_WEAK_SAY(words, CS_T_WEAK_DAYS,
                           {"count", cs_say_two_digits(words->arena, 365 / per_year)});
    }
    if (per_year < 1e-6) {
        return words->language->texts[CS_T_WEAK_LONGER];
    }
    return per_year > 0.95 ? CS_WEAK_SAY(words, CS_T_SIZE_YEAR, {"count", "1"})
                           : CS_WEAK_SAY(words, CS_T_SIZE_YEARS,
                                         {"count", cs_say_two_digits(words->arena, 1 / per_year)});
}

/* ---- What the row stands for ---- */

static void add_pair(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    static const enum cs_fixed_text phases[CS_FAILURE_PHASES] = {
        CS_T_WEAK_IN_DETECTION, CS_T_WEAK_IN_ARBITRATION, CS_T_WEAK_IN_STARTUP,
        CS_T_WEAK_IN_RECOVERY, CS_T_WEAK_IN_AFTERWARDS};
    const struct cs_weak_finding *finding = row->finding;
    cs_time gap = finding->steps[1].at - finding->steps[0].at;
    const struct cs_weak_failure *first = finding->steps[0].failure;
    enum cs_fixed_text phase = first->planned ? CS_T_WEAK_IN_MAINTENANCE
                               : first->passes && finding->phase == CS_PHASE_AFTERWARDS
                                   ? CS_T_WEAK_IN_RECOVERED
                                   : phases[finding->phase];
    row->timing = CS_WEAK_SAY(words, gap == 0 ? CS_T_WEAK_SECOND_AT_ONCE : CS_T_WEAK_SECOND,
                              {"span", cs_weak_span(words, gap)},
                              {"phase", words->language->texts[phase]});
    row->alone = CS_WEAK_SAY(words, finding->alone > 0 ? CS_T_WEAK_ALONE : CS_T_WEAK_ALONE_NONE,
                             {"span", cs_weak_span(words, finding->alone)});
}

const char *cs_weak_label(const struct cs_weak_words *words, const char *title, size_t count)
{
    return count < 2 ? title
                     : CS_WEAK_SAY(words, CS_T_WEAK_SIMILAR, {"title", title},
                                   {"count", cs_say_whole(words->arena, count - 1)});
}

/* "N2" of "IIS on N2" after "IIS on N1". */
static const char *without_same_words(const char *first, const char *second)
{
    const char *rest = second;
    for (size_t i = 0; second != nullptr && first[i] != '\0' && first[i] == second[i]; i++) {
        bool ends_part = first[i] == ' ' && i > 0 &&
                         (first[i - 1] == ',' || (i > 2 && strncmp(&first[i - 3], " on", 3) == 0));
        rest = ends_part ? &second[i + 1] : rest;
    }
    return rest;
}

/* "N1" of "N1 - Public" before "N2 - Public". */
static const char *without_same_end(struct cs_arena *arena, const char *first, const char *second)
{
    static const char *const joints[] = {" - ", ", "};
    for (size_t i = 0; second != nullptr && i < CS_LEN(joints); i++) {
        const char *end = strstr(first, joints[i]);
        if (end != nullptr && cs_same_text(end, strstr(second, joints[i]))) {
            return cs_arena_text(arena, first, (size_t)(end - first));
        }
    }
    return first;
}

/* Of `count` parts that fail in this way; `other` is the second of two, or NULL. */
static const char *say_any(const struct cs_weak_words *words, const struct cs_weak_failure *failure,
                           const char *other, size_t count)
{
    if (count < 2 || failure->subject == nullptr) {
        return cs_weak_label(words, failure->title, count);
    }
    const char *second = count == 2 ? without_same_words(failure->subject, other) : nullptr;
    return CS_WEAK_SAY(words, second != nullptr ? CS_T_WEAK_EITHER : CS_T_WEAK_ANY,
                       {"kind", failure->kind},
                       {"first", without_same_end(words->arena, failure->subject, second)},
                       {"second", second}, {"count", cs_say_whole(words->arena, count - 1)});
}

const char *cs_weak_failure_label(const struct cs_weak_words *words,
                                  const struct cs_weak_failure *failure)
{
    return say_any(words, failure, nullptr, failure->stands_for);
}

/* The failures of a row are of one kind. If some have a rate, those without only repeat them. */
static const char *say_label(const struct cs_weak_words *words,
                             const struct cs_weak_finding *finding)
{
    const struct cs_weak_failure *first = nullptr;
    const char *second = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < finding->n_failures; i++) {
        const struct cs_weak_failure *failure = finding->failures[i];
        if (finding->kind != CS_WEAK_SINGLE || failure->per_year > 0 || finding->per_year <= 0) {
            second = first != nullptr ? failure->subject : nullptr;
            first = first != nullptr ? first : failure;
            count += failure->stands_for;
        }
    }
    if (finding->kind != CS_WEAK_SINGLE || count < 2 || finding->names_placement) {
        return cs_weak_label(words, finding->title,
                             finding->kind == CS_WEAK_PAIR ? finding->n_pairs : count);
    }
    return say_any(words, first, second, count);
}

/* Each failure by its own name, also if another was simulated for it. */
static const char *say_included(const struct cs_weak_words *words,
                                const struct cs_weak_points *points,
                                const struct cs_weak_finding *finding)
{
    if (finding->n_failures > 1) {
        const char **titles = CS_NEW_ARRAY(words->arena, const char *, points->n_failures);
        size_t count = 0;
        for (size_t i = 0; i < finding->n_failures; i++) {
            titles[count++] = finding->failures[i]->title;
        }
        for (size_t k = 0; k < points->n_failures; k++) {
            const struct cs_weak_failure *other = &points->failures[k];
            for (size_t i = 0; other->stands_for == 0 && i < finding->n_failures; i++) {
                if (other->simulated_as == finding->failures[i]) {
                    titles[count++] = other->title;
                }
            }
        }
        return cs_weak_join(words, titles, count, MOST_FAILURES, "; ");
    }
    return finding->kind == CS_WEAK_SINGLE || finding->n_pairs < 2
               ? nullptr
               : CS_WEAK_SAY(words, CS_T_WEAK_HAS_PAIRS,
                             {"count", cs_say_whole(words->arena, finding->n_pairs)});
}

/* ---- The replay ---- */

/* Exact to the microsecond. */
static const char *option_time(struct cs_arena *arena, cs_time time)
{
    char text[32];
    return cs_arena_printf(arena, "%s", cs_duration_text(time, text, sizeof text));
}

static void add_options(struct cs_weak_run *replay, const char *name, const char *const *values,
                        size_t count)
{
    for (size_t i = 0; i < count; i++) {
        replay->options[replay->count++] = (struct cs_replay_option){name, values[i]};
    }
}

/* `run` has the placement, replication and end; `faults` are the values of --fault. */
static struct cs_weak_run options_of(struct cs_arena *arena, const struct cs_weak_outage *run,
                                     const char *const faults[2], struct cs_weak_rescue rescue)
{
    enum { OTHERS = 5 }; /* two faults, --until, --replication and --runs */
    const size_t moved = run->placement == nullptr ? 0 : run->placement->n_changes;
    const char *until = option_time(arena, rescue.count > 0 ? rescue.until : run->until);
    const char *replication = cs_arena_printf(arena, "%" PRIu32, run->replication);
    struct cs_weak_run replay = {
        CS_NEW_ARRAY(arena, struct cs_replay_option, moved + rescue.count + OTHERS), 0};
    add_options(&replay, "set", moved == 0 ? nullptr : run->placement->changes, moved);
    add_options(&replay, "fault", faults, faults[1] == nullptr ? 1 : 2);
    add_options(&replay, "until", &until, 1);
    add_options(&replay, "replication", &replication, run->replication > 0 ? 1 : 0);
    add_options(&replay, "runs", &(const char *){"1"}, 1);
    add_options(&replay, "set", rescue.changes, rescue.count);
    return replay;
}

static const char *command_of(struct cs_arena *arena, const char *file, const char *options,
                              struct cs_weak_run replay)
{
    struct cs_text out = {0};
    const bool looks_like_option = file[0] == '-' && file[1] != '\0';
    cs_text_puts(&out, "clustersim run ");
    cs_shell_word(&out, looks_like_option ? cs_arena_printf(arena, "./%s", file) : file,
                  CS_SHELL_HERE);
    cs_text_puts(&out, options == nullptr ? "" : options);
    for (size_t i = 0; i < replay.count; i++) {
        cs_shell_option(&out, replay.options[i].name, replay.options[i].value);
    }
    return cs_text_keep(arena, &out);
}

/* The command without the operator's steps. */
static const char *replay_of(struct cs_arena *arena, const char *file, const char *options,
                             const struct cs_weak_outage *run, const char *const faults[2])
{
    return command_of(arena, file, options,
                      options_of(arena, run, faults, (struct cs_weak_rescue){0}));
}

const char *cs_weak_replay_in(struct cs_arena *arena, const char *file, const char *options,
                              const struct cs_weak_failure *failure,
                              const struct cs_weak_outage *outage)
{
    return replay_of(arena, file, options, outage, (const char *const[]){failure->name, nullptr});
}

const char *cs_weak_outage_replay(const struct cs_weak_summary *summary,
                                  const struct cs_weak_failure *failure,
                                  const struct cs_weak_outage *outage)
{
    return replay_of(summary->words.arena, summary->points->file, summary->report->options, outage,
                     (const char *const[]){failure->name, nullptr});
}

/* ---- The recommendation ---- */

static const struct cs_advice *best_advice(const struct cs_advice_list *list)
{
    if (list == nullptr || list->count == 0) {
        return nullptr;
    }
    for (size_t i = 0; i < list->count; i++) {
        if (list->list[i].corrects_flaw) {
            return &list->list[i];
        }
    }
    for (size_t i = 0; i < list->count; i++) {
        if (list->list[i].option[0] != '\0') {
            return &list->list[i];
        }
    }
    return &list->list[0];
}

const char *cs_weak_side_effects(const struct cs_advice *advice)
{
    return advice->side_effects == nullptr ? nullptr : advice->side_effects->text;
}

struct cs_weak_row cs_weak_row_make(const struct cs_weak_words *words,
                                    const struct cs_weak_points *points, const char *options,
                                    const struct cs_weak_finding *finding)
{
    static const enum cs_fixed_text endings[CS_RECOVERIES] = {
        CS_T_WEAK_ENDS_AUTOMATIC, CS_T_WEAK_ENDS_MANUAL, CS_T_WEAK_ENDS_REPAIR,
        CS_T_WEAK_ENDS_NONE};
    struct cs_arena *arena = words->arena;
    const struct cs_weak_step *steps = finding->steps;
    struct cs_weak_row row = {.finding = finding,
                              .number = cs_arena_printf(arena, "%zu", finding->number),
                              .label = say_label(words, finding),
                              .target = finding->missed ? say_target(words, finding) : nullptr,
                              .includes = say_included(words, points, finding),
                              .faults = {steps[0].failure->name},
                              .until = option_time(arena, finding->until),
                              .advice = best_advice(finding->advice)};
    row.ending = words->language->texts[endings[finding->recovery]];
    row.reason = finding->placement == nullptr || finding->names_placement
                     ? finding->reason
                     : CS_WEAK_SAY(words, CS_T_WEAK_WORST_CASE, {"reason", finding->reason},
                                   {"condition", finding->placement->condition});
    row.is_flaw = row.advice != nullptr && row.advice->corrects_flaw;
    cs_weak_add_effects(words, &row);
    add_services(words, &row);
    if (finding->kind == CS_WEAK_LATENT && row.advice != nullptr) {
        const struct cs_advice *last = &finding->advice->list[finding->advice->count - 1];
        row.alert = last == row.advice ? nullptr : last;
    }
    if (finding->per_year > 0) {
        row.frequency = cs_weak_frequency(words, finding->per_year);
        row.period = say_period(words, cs_weak_is_sometimes(finding) ? finding->outages_per_year
                                                                     : finding->per_year);
    }
    if (finding->n_steps == 2) {
        add_pair(words, &row);
        row.faults[1] = cs_arena_printf(arena, "%s after %s", steps[1].failure->name,
                                        option_time(arena, steps[1].at - steps[0].at));
    }
    const struct cs_weak_outage run = {.placement = finding->placement,
                                       .replication = finding->replication,
                                       .until = finding->until};
    row.replay = replay_of(arena, points->file, options, &run, row.faults);
    row.shown = options_of(arena, &run, row.faults, finding->rescue);
    if (finding->rescue.count > 0) {
        row.rescue = command_of(arena, points->file, options, row.shown);
        row.ending = cs_say_with_tasks(
            arena, words->language, row.ending,
            finding->recovery == CS_RECOVERY_MANUAL ? finding->rescue.tasks : 0);
    }
    for (size_t i = 0; i < finding->n_effects; i++) {
        const struct cs_weak_effect *effect = &finding->effects[i];
        row.lines[i].replay = replay_of(arena, points->file, options, effect->outage,
                                        (const char *const[]){effect->failure->name, nullptr});
    }
    return row;
}
