/* cli/compare.c: designs side by side. Which they are, how they are run, what is told. */
#include <string.h>

#include "cli/campaign/drive.h"
#include "cli/campaign/plans.h"
#include "cli/campaign/ranks.h"
#include "cli/campaign/years.h"
#include "cli/cli.h"
#include "cli/options.h"
#include "cli/paths.h"
#include "cli/report.h"
#include "cli/require_targets.h"
#include "cli/warnings.h"
#include "reports/campaigns/change_title.h"
#include "reports/campaigns/sizing_report.h"
#include "reports/campaigns/verdicts.h"

enum { DESIGNS_MOST = 26 }; /* as many as there are letters to call them by */

/* What is compared: a file, with changes of its own. */
struct entry {
    const char *path;
    const char *label;
    const char *title; /* of a change without --as, for people; else NULL */
    struct cs_load_options options;
    const struct cs_scenario *scenario;
    enum cs_method method;
    uint64_t seen; /* outages that the pilot met */
};

struct contestants {
    const struct cs_plan_of_years *plan;
    struct entry *entries;
    size_t count;
    const struct cs_contest *contest;
    const struct cs_contest_tally *tally;
    bool rare; /* set: one of them is to be run anew */
};

/* ---- Which ones ---- */

/* "a/cluster.json" is "cluster"; the whole path when another file is called so, too. */
static const char *label_of(const struct cs_args *args, const char *path)
{
    const char *name = cs_path_name(args->arena, path);
    const char *slash = strrchr(name, '/');
    const char *last = slash == NULL ? name : slash + 1;
    for (size_t i = 0; i < args->n_operands; i++) {
        const char *other = cs_path_name(args->arena, args->operands[i]);
        const char *at = strrchr(other, '/');
        if (strcmp(other, name) != 0 && strcmp(at == NULL ? other : at + 1, last) == 0) {
            return name;
        }
    }
    return last;
}

/* One more change of `entry`, which the message calls `place`. */
static void add_change(struct entry *entry, const char *set, const char *place)
{
    const char **sets = (const char **)entry->options.sets;
    const char **places = (const char **)entry->options.set_places;
    sets[entry->options.n_sets] = set;
    places[entry->options.n_sets++] = place;
}

static void begin_entry(const struct cs_args *args, struct entry *entry, const char *path)
{
    const struct cs_load_options given = cs_load_options_of(args);
    *entry = (struct entry){.path = path, .options = given};
    entry->options.sets = CS_NEW_ARRAY(args->arena, const char *, args->n_given + 1);
    entry->options.set_places = CS_NEW_ARRAY(args->arena, const char *, args->n_given + 1);
    entry->options.n_sets = 0;
    for (size_t i = 0; i < given.n_sets; i++) {
        add_change(entry, given.sets[i], given.set_places[i]);
    }
}

/* A change as the name of its design: "Quorum=…" where it is too long for one. */
static const char *name_of_change(const struct cs_args *args, const char *change)
{
    enum { SHORT = 60 };
    size_t length = 0;
    bool inside = false;
    for (; change[length] != '\0' && (inside || change[length] != '='); length++) {
        inside = change[length] == '[' || (inside && change[length] != ']');
    }
    return strlen(change) <= SHORT
               ? change
               : cs_arena_printf(args->arena, "%.*s=\u2026", (int)length, change);
}

/* --and and --as are about the --with before them. */
static bool need_with(const struct cs_args *args, const struct entry *last, const char *name,
                      const char *value, const char *does)
{
    if (last == NULL) {
        (void)cs_usage_error(args, "--%s \"%s\" %s the --with before it, but there is none", name,
                             value, does);
    }
    return last != NULL;
}

/* --with begins another design, --and goes on with it, --as names it. False after a message. */
static bool add_variants(const struct cs_args *args, struct contestants *all)
{
    struct entry *last = NULL;
    size_t number = 0;
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        const char *value = args->given[i].value;
        if (strcmp(name, "with") == 0 && all->count < DESIGNS_MOST) {
            last = &all->entries[all->count++];
            begin_entry(args, last, args->operands[0]);
            last->label = name_of_change(args, value);
            last->title = cs_change_title(args->arena, NULL, value);
            add_change(last, value, cs_arena_printf(args->arena, "--with %zu", ++number));
        } else if (strcmp(name, "with") == 0) {
            (void)cs_usage_error(args, "at most %d designs can be compared", DESIGNS_MOST);
            return false;
        } else if (strcmp(name, "and") == 0) {
            if (!need_with(args, last, name, value, "adds a change to")) {
                return false;
            }
            last->label = cs_arena_printf(args->arena, "%s and %s", last->label,
                                          name_of_change(args, value));
            last->title = last->title == NULL ? NULL
                                              : cs_change_title(args->arena, last->title, value);
            add_change(last, value, cs_arena_printf(args->arena, "--and of --with %zu", number));
        } else if (strcmp(name, "as") == 0) {
            if (!need_with(args, last, name, value, "names the design of")) {
                return false;
            }
            last->label = value;
            last->title = NULL;
        }
    }
    return true;
}

static bool find_entries(const struct cs_args *args, struct contestants *all, int *status)
{
    all->entries = CS_NEW_ARRAY(args->arena, struct entry, DESIGNS_MOST);
    *status = CS_EXIT_USAGE;
    for (size_t i = 0; i < args->n_operands; i++) {
        struct entry *entry = &all->entries[all->count++];
        begin_entry(args, entry, args->operands[i]);
        entry->label = label_of(args, entry->path);
    }
    if (!add_variants(args, all)) {
        return false;
    }
    if (all->count < 2) {
        (void)cs_usage_error(args, "only one design: add another file, or change this one with "
                                   "--with PATH=VALUE");
        return false;
    }
    *status = CS_EXIT_HELD;
    for (size_t i = 0; i < all->count; i++) {
        struct entry *entry = &all->entries[i];
        int one = CS_EXIT_HELD;
        entry->scenario = cs_load_for_years_with(args->arena, entry->path, &entry->options, &one);
        *status = cs_worse(*status, one);
        if (i > 0 && *status == CS_EXIT_HELD) {
            entry->scenario = cs_targets_take_over(args->arena, entry->scenario,
                                                   all->entries[0].scenario->design);
        }
    }
    return *status == CS_EXIT_HELD;
}

/* ---- How they are run ---- */

/* Whether the differences are known as well as --precision wants. As in years.h that is looked at
 * after certain numbers of replications alone. */
static bool is_enough(const struct contestants *all)
{
    uint64_t n = all->tally->tallies[0]->replications;
    uint32_t ppm = all->plan->precision_ppm;
    return ppm > 0 && cs_years_next_look(n - 1) == n &&
           cs_contest_missed(all->contest, all->tally, ppm).ppm == 0;
}

/* Each design has the method that a campaign of it alone would have: so it has the same figures. */
static bool goes_on(void *argument, const struct cs_tally *ignored)
{
    (void)ignored;
    struct contestants *all = argument;
    for (size_t i = 0; i < all->count; i++) {
        const struct cs_campaign *campaign = all->contest->campaigns[i];
        const struct cs_tally *tally = all->tally->tallies[i];
        if (cs_pilot_is_rare(all->plan, campaign, tally)) {
            all->entries[i].method = CS_METHOD_SPLITTING;
            all->entries[i].seen = tally->services[cs_campaign_headline(campaign)].seen;
            all->rare = true;
        }
    }
    return !all->rare && !is_enough(all);
}

static const struct cs_contest *new_contest(struct cs_arena *arena, const struct contestants *all)
{
    const struct cs_campaign **campaigns = CS_NEW_ARRAY(arena, const struct cs_campaign *,
                                                        all->count);
    for (size_t i = 0; i < all->count; i++) {
        struct cs_campaign_options options = all->plan->options;
        options.method = all->entries[i].method;
        campaigns[i] = cs_campaign_new(arena, all->entries[i].scenario, &options);
    }
    return cs_contest_new(arena, campaigns, (int)all->count);
}

/* True when it was interrupted. */
static bool run(struct cs_arena *arena, struct contestants *all)
{
    struct cs_drive drive;
    for (size_t i = 0; i < all->count; i++) {
        all->entries[i].method = all->plan->options.method;
    }
    do {
        all->rare = false;
        all->contest = new_contest(arena, all);
        struct cs_contest_tally *tally = cs_contest_tally_new(arena, all->contest);
        all->tally = tally;
        drive = (struct cs_drive){.contest = all->contest,
                                  .contest_tally = tally,
                                  .threads = all->plan->threads,
                                  .count = all->plan->replications,
                                  .goes_on = goes_on,
                                  .argument = all,
                                  .what = "compare"};
        cs_drive_run(&drive);
    } while (all->rare && !drive.interrupted);
    return drive.interrupted;
}

/* ---- What is told ---- */

static struct cs_sizing_comparison *
finish(const struct cs_args *args, const struct contestants *all, bool interrupted, bool *agree)
{
    struct cs_arena *arena = args->arena;
    struct cs_sizing_comparison *comparison = CS_NEW(arena, struct cs_sizing_comparison);
    comparison->n_designs = all->count;
    comparison->designs = CS_NEW_ARRAY(arena, const struct cs_sizing *, all->count);
    comparison->labels = CS_NEW_ARRAY(arena, const char *, all->count);
    comparison->titles = CS_NEW_ARRAY(arena, const char *, all->count);
    for (size_t i = 0; i < all->count; i++) {
        const struct cs_campaign *campaign = all->contest->campaigns[i];
        const struct cs_tally *tally = all->tally->tallies[i];
        struct cs_sizing *sizing = cs_campaign_size(arena, campaign, tally, interrupted);
        *agree = cs_years_judge(arena, campaign, sizing) && *agree;
        sizing->reason = cs_reason_of_method(arena, all->plan, campaign, tally,
                                             all->entries[i].seen);
        sizing->command = cs_years_command(args, arena);
        sizing->details = cs_command_with(args, arena, "--details");
        comparison->designs[i] = sizing;
        comparison->labels[i] = all->entries[i].label;
        comparison->titles[i] = all->entries[i].title;
    }
    comparison->differences = cs_contest_differences(arena, all->contest, all->tally);
    comparison->n_differences = (size_t)all->contest->n_subjects;
    if (all->plan->precision_ppm > 0 && !interrupted) {
        comparison->missed = cs_contest_missed(all->contest, all->tally, all->plan->precision_ppm);
    }
    comparison->verdicts = cs_verdicts(arena, cs_languages[0], comparison);
    return comparison;
}

/* Undecided when a difference is not known as well as --precision asked for, or when nothing is
 * known of one of the designs. That no difference can be told is an answer: it has bounds. */
static int status_of(const struct cs_sizing_comparison *comparison, bool interrupted, bool agree)
{
    bool decided = comparison->missed.ppm == 0 && comparison->n_differences > 0;
    for (size_t i = 0; i < comparison->n_designs; i++) {
        decided = decided && cs_sizing_can_fail(comparison->designs[i]) &&
                  comparison->designs[i]->replications > 1;
    }
    return interrupted ? CS_EXIT_INTERRUPTED
           : !agree    ? CS_EXIT_FAILED
           : decided   ? CS_EXIT_HELD
                       : CS_EXIT_UNDECIDED;
}

static int command(const struct cs_args *args)
{
    struct cs_plan_of_years plan;
    struct contestants all = {.plan = &plan};
    int status = CS_EXIT_HELD;
    struct cs_text out = {0};
    struct cs_paper paper;
    struct cs_report_wish wish;
    if (!cs_ranks_is_alone(args) || !cs_plan_of_years_read(args, &plan) ||
        !cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (!cs_sizing_wish_read(args, "report", CS_OF_COMPARISON, &wish, &status) ||
        !find_entries(args, &all, &status)) {
        return status;
    }
    for (size_t i = 0; i < all.count; i++) {
        if (!cs_service_is_known(args, &plan, all.entries[i].scenario) ||
            !cs_require_campaign_targets(args, all.entries[i].scenario)) {
            return CS_EXIT_USAGE;
        }
        cs_plan_of_years_fit(&plan, all.entries[i].scenario);
    }
    bool interrupted = run(args->arena, &all);
    if (all.tally->tallies[0]->replications == 0) {
        cs_say("interrupted before the first replications were complete");
        return CS_EXIT_INTERRUPTED;
    }
    bool agree = true;
    const struct cs_sizing_comparison *comparison = finish(args, &all, interrupted, &agree);
    status = status_of(comparison, interrupted, agree);
    for (size_t i = 0; i < all.count; i++) {
        status = cs_worse(status,
                          cs_require_status(args, comparison->designs[i], comparison->labels[i]));
    }
    if (cs_args_has(args, "json")) {
        cs_sizing_comparison_json(&out, comparison);
    } else {
        cs_print_sizing_comparison(&paper, comparison, cs_detail_of(args));
    }
    cs_warnings_print(args, &paper);
    const struct cs_sizing_result result = {.comparison = comparison};
    status = cs_put(&out, cs_sizing_write(args, &wish, &result, status));
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_HEADING("Designs"),
    {"with", "PATH=VALUE", "add the first design with this change; may be repeated"},
    {"and", "PATH=VALUE", "add another change to the preceding --with"},
    {"as", "NAME", "name the design of the preceding --with"},
    CS_YEARS_RESULT_OPTIONS("show only the conclusions",
                            "also show the difference for every service"),
    CS_YEARS_OPTIONS,
    CS_REQUIRE_TARGETS_OPTION,
    CS_HEADING("Reports"),
    CS_REPORT_OPTION,
    CS_COVER_OPTIONS,
    CS_END,
};

static const char *const examples[] = {
    "clustersim compare standalone.json cluster.json",
    "How much downtime does the cluster save?",
    "clustersim compare design.json --with \"Quorum={QuorumType:NodeMajority}\"",
    "What does the witness contribute?",
    "clustersim compare design.json --with \"Networks[+]={Name:HB2,Role:1}\"",
    "What does a second heartbeat network contribute?",
    NULL,
};

const struct cs_command cs_command_compare = {
    .name = "compare",
    .operands = "SCENARIO|DESIGN...",
    .summary = "compare the downtime of designs under the same failures",
    .text = "Runs a campaign for each design. Components that designs have in common fail at the "
            "same times. The result is the difference in downtime per year to the first design, "
            "its confidence interval, and the failure that contributes most. Compare files, or use "
            "--with to compare the first file with a changed copy.\n"
            "--precision applies to the difference: the command stops when it is known to within P "
            "percent, or known to be below 1 % of the downtime. \"No significant difference\" is a "
            "result, too, and has exit status 0.\n"
            "Exit status 1: as for campaign, for at least one design. Exit status 4: --precision "
            "was not reached, or nothing in a design can fail. A missed target changes the exit "
            "status only with --require-targets, which applies to all designs.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = 26,
    .run = command,
};
