#include <inttypes.h>
#include <string.h>

#include "campaign/measure.h"
#include "cli/advice/advice.h"
#include "cli/campaign/parts.h"
#include "cli/campaign/ranks.h"
#include "cli/cli.h"
#include "cli/options.h"
#include "cli/paths.h"
#include "cli/report.h"
#include "cli/require_targets.h"
#include "cli/warnings.h"
#include "scenarios/check/check.h"
#include "sim/base/spelling.h"

/* ---- Options ---- */

static const char spans[] = "30d or 8760h";

/* "5%" or "0.05": a share, in millionths. */
static bool read_share(const struct cs_args *args, const char *text, uint32_t *ppm)
{
    enum { MILLION = 1000000, PER_PERCENT = 10000 };
    struct cs_decimal number;
    char *plain = cs_arena_text(args->arena, text, strlen(text));
    cs_spelling_fold(plain);
    bool is_percent = cs_percent_read(plain, &number);
    const char *end = is_percent ? "" : cs_number_read(plain, false, &number);
    int64_t share = cs_number_times(&number, is_percent ? PER_PERCENT : MILLION);
    *ppm = share > 0 && share < MILLION ? (uint32_t)share : 0;
    return end != NULL && *end == '\0' && *ppm > 0;
}

static bool read_method(const struct cs_args *args, struct cs_plan_of_years *plan)
{
    static const char *const names[] = {"plain", "biased", "splitting", "auto"};
    const char *text = cs_args_value(args, "method");
    for (size_t i = 0; text != NULL && i < CS_LEN(names); i++) {
        if (strcmp(text, names[i]) == 0) {
            plan->is_method_given = i < CS_METHODS;
            plan->options.method = plan->is_method_given ? (enum cs_method)i : CS_METHOD_PLAIN;
            return true;
        }
    }
    if (text != NULL) {
        (void)cs_usage_error(args, "--method \"%s\": expected auto, plain, biased or splitting",
                             text);
    }
    return text == NULL;
}

bool cs_plan_of_years_read(const struct cs_args *args, struct cs_plan_of_years *plan)
{
    uint64_t years = CS_YEARS_USUAL, seed = 1, threads = 0;
    const char *precision = cs_args_value(args, "precision");
    *plan = (struct cs_plan_of_years){.options = {.warm_up = 30 * CS_DAY, .level_ppm = 950000}};
    if (!cs_args_number(args, "years", 1, CS_YEARS_MOST, &years) ||
        !cs_args_number(args, "seed", 0, UINT64_MAX / 16, &seed) ||
        !cs_args_number(args, "jobs", 1, 1024, &threads) || !read_method(args, plan) ||
        !cs_targets_check(args) ||
        !cs_args_duration(args, "warm-up", 0, spans, &plan->options.warm_up)) {
        return false;
    }
    /* Ten years each, so that the first instants cost little, but always enough to compare. */
    uint64_t each = years >= 10 * CS_REPLICATIONS_LEAST ? 10 : 1;
    plan->options.replication = (cs_time)each * CS_YEAR;
    if (!cs_args_duration(args, "replication", CS_DAY, spans, &plan->options.replication)) {
        return false;
    }
    if (plan->options.replication + plan->options.warm_up > CS_TIME_MAX) {
        (void)cs_usage_error(args, "--replication and --warm-up: at most 285 years together");
        return false;
    }
    double count = (double)years * (double)CS_YEAR / (double)plan->options.replication;
    if (count > (double)UINT32_MAX) {
        (void)cs_usage_error(args, "--years and --replication: at most %" PRIu32 " replications",
                             UINT32_MAX);
        return false;
    }
    plan->is_warm_up_given = cs_args_value(args, "warm-up") != NULL;
    plan->replications = count < 1.0 ? 1 : (uint64_t)count;
    plan->options.seed = seed;
    plan->threads = (unsigned)threads;
    plan->options.about = cs_args_value(args, "service");
    if (precision != NULL && !read_share(args, precision, &plan->precision_ppm)) {
        (void)cs_usage_error(args, "--precision \"%s\": expected a percentage such as 5%%",
                             precision);
        return false;
    }
    return true;
}

void cs_plan_of_years_fit(struct cs_plan_of_years *plan, const struct cs_scenario *scenario)
{
    cs_time room = CS_TIME_MAX - plan->options.replication;
    cs_time needed = cs_campaign_settles(scenario->design);
    needed = needed < room ? needed : room;
    if (!plan->is_warm_up_given && needed > plan->options.warm_up) {
        plan->options.warm_up = needed;
    }
}

bool cs_service_is_known(const struct cs_args *args, const struct cs_plan_of_years *plan,
                         const struct cs_scenario *scenario)
{
    const char *about = plan->options.about;
    if (about == NULL) {
        return true;
    }
    const struct cs_campaign *campaign = cs_campaign_new(args->arena, scenario, &plan->options);
    struct cs_text names = {0};
    bool known = cs_campaign_find(campaign, about) != CS_NONE;
    for (int s = 0; !known && s < campaign->measures->n_services; s++) {
        cs_text_printf(&names, "%s%s", s == 0 ? "" : ", ", campaign->measures->subjects[s]);
    }
    if (!known) {
        (void)cs_usage_error(args, "--service \"%s\": not found; %s has %s", about, scenario->file,
                             names.bytes);
    }
    cs_text_free(&names);
    return known;
}

/* ---- The command ---- */

const struct cs_scenario *cs_load_for_years(const struct cs_args *args, struct cs_arena *arena,
                                            const char *path, int *status)
{
    struct cs_load_options options = cs_load_options_of(args);
    return cs_load_for_years_with(arena, path, &options, status);
}

/* "clustersim check FILE --set …" */
static const char *say_check(struct cs_arena *arena, const char *path,
                             const struct cs_load_options *options)
{
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim check");
    cs_add_path(&command, path);
    for (size_t i = 0; i < options->n_sets; i++) {
        cs_add_option(&command, "set", options->sets[i]);
    }
    return cs_text_keep(arena, &command);
}

/* Notes what `clustersim check` calls an error in the design. Where it has no role there is no
 * cluster to be reviewed; and what is no file cannot be read again. */
static void review(struct cs_arena *arena, const char *path, const struct cs_load_options *options,
                   struct cs_scenario *scenario)
{
    struct cs_load_options own = *options;
    struct cs_diags diags;
    own.regular = true;
    cs_diags_init(&diags, arena);
    if (scenario->design->n_resources == 0 || strcmp(path, "-") == 0) {
        return;
    }
    const struct cs_review *found = cs_review_load(arena, path, &own, &diags);
    if (found == NULL || found->of[CS_SEVERITY_ERROR] == 0) {
        return;
    }
    const char **errors = CS_NEW_ARRAY(arena, const char *, found->of[CS_SEVERITY_ERROR]);
    for (size_t i = 0; i < found->of[CS_SEVERITY_ERROR]; i++) { /* the first of all findings */
        errors[i] = found->sorted[i]->found;
    }
    scenario->errors = errors;
    scenario->n_errors = (int)found->of[CS_SEVERITY_ERROR];
    scenario->review_command = say_check(arena, path, options);
}

const struct cs_scenario *cs_load_for_years_with(struct cs_arena *arena, const char *path,
                                                 const struct cs_load_options *options, int *status)
{
    struct cs_diags diags;
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    cs_diags_init(&diags, arena);
    if (!cs_any_load(arena, path, options, &diags, &scenario, &design)) {
        if (status != NULL) {
            *status = cs_say_diags(&diags);
        }
        return NULL;
    }
    if (status != NULL) {
        cs_warnings_note(&diags);
    }
    struct cs_scenario *years = CS_NEW(arena, struct cs_scenario);
    if (scenario != NULL) {
        *years = *scenario;
    } else { /* a design is enough: nothing happens but what fails by itself */
        *years = (struct cs_scenario){.design = design,
                                      .name = cs_path_name(arena, path),
                                      .file = path,
                                      .title = design->title != NULL ? design->title : path,
                                      .seed = 1};
    }
    review(arena, path, options, years);
    return years;
}

/* The options that what comes out depends on. */
static bool matters(const char *option)
{
    static const char *const matter[] = {"years", "replication", "warm-up", "precision", "method",
                                         "seed",  "set",         "vary",    "with",      "and",
                                         "as",    "service",     "target"};
    bool found = false;
    for (size_t i = 0; i < CS_LEN(matter); i++) {
        found = found || strcmp(option, matter[i]) == 0;
    }
    return found;
}

const char *cs_years_command(const struct cs_args *args, struct cs_arena *arena)
{
    struct cs_text command = {0};
    cs_text_printf(&command, "clustersim %s", args->command->name);
    for (size_t i = 0; i < args->n_operands; i++) {
        cs_add_path(&command, args->operands[i]);
    }
    for (size_t i = 0; i < args->n_given; i++) {
        if (matters(args->given[i].option->name)) {
            cs_add_option(&command, args->given[i].option->name, args->given[i].value);
        }
    }
    return cs_text_keep(arena, &command);
}

const char *const *cs_years_options(const struct cs_args *args, struct cs_arena *arena,
                                    size_t *count)
{
    const char **options = CS_NEW_ARRAY(arena, const char *, args->n_given + 1);
    *count = 0;
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        if (matters(name)) {
            options[(*count)++] = cs_arena_printf(arena, "%s=%s", name, args->given[i].value);
        }
    }
    return options;
}

/* The files of --report. Their options were looked at before anything ran. */
static int write_reports(const struct cs_args *args, const struct cs_sizing *sizing,
                         const struct cs_advice_list *advice, int status)
{
    const struct cs_sizing_result result = {.sizing = sizing, .advice = advice};
    struct cs_report_wish wish;
    int wrong = CS_EXIT_HELD;
    return cs_sizing_wish_read(args, "report", CS_OF_CAMPAIGN, &wish, &wrong)
               ? cs_sizing_write(args, &wish, &result, status)
               : wrong;
}

int cs_status_of_years(const struct cs_sizing *sizing, bool interrupted, bool agree)
{
    if (interrupted || sizing == NULL) {
        return interrupted ? CS_EXIT_INTERRUPTED : CS_EXIT_HELD;
    }
    bool decided = cs_sizing_can_fail(sizing) && sizing->missed.ppm == 0;
    return !agree ? CS_EXIT_FAILED : decided ? CS_EXIT_HELD : CS_EXIT_UNDECIDED;
}

/* Recommendations cost several campaigns: a first screen does without. */
static bool wants_advice(const struct cs_args *args)
{
    enum cs_detail detail = cs_detail_of(args);
    return cs_args_has(args, "report") ||
           (!cs_args_has(args, "json") && (detail == CS_DETAIL_FULL || detail == CS_DETAIL_ALL));
}

int cs_years_tell(const struct cs_args *args, const struct cs_args *asked,
                  const struct cs_years *years, struct cs_paper *paper)
{
    bool agree = true;
    struct cs_sizing *sizing = cs_years_size(years, &agree);
    int status = cs_status_of_years(sizing, years->interrupted, agree);
    if (sizing == NULL) {
        cs_say("interrupted before the first replications were complete");
        return status;
    }
    if (years->is_foreign && sizing->partial) {
        status = cs_worse(status, CS_EXIT_UNDECIDED);
    }
    status = cs_worse(status, cs_require_status(args, sizing, NULL));
    sizing->command = cs_years_command(asked, args->arena);
    sizing->details = cs_command_with(args, args->arena, "--details");
    status = cs_worse(status, cs_years_keep_worst(args, years, sizing));
    const struct cs_advice_list *advice = NULL;
    if (wants_advice(args) && !years->interrupted && years->followed.room > 0 &&
        !cs_advise_years(args, years, sizing, &advice)) {
        status = CS_EXIT_INTERRUPTED;
    }
    if (cs_args_has(args, "json")) {
        cs_sizing_json(paper->out, sizing);
    } else {
        cs_print_sizing(paper, sizing, cs_detail_of(args));
        cs_print_sizing_advice(paper, advice);
    }
    cs_warnings_print(args, paper);
    return cs_put(paper->out, write_reports(args, sizing, advice, status));
}

/* Runs what is wanted and tells it, or writes it as a part. */
static int carry_out(const struct cs_args *args, const struct cs_ranks *ranks,
                     struct cs_years *years, struct cs_paper *paper)
{
    int status = cs_parts_resume(args, years);
    bool began = status == CS_EXIT_HELD;
    if (ranks->mpi != NULL && years->plan->precision_ppm > 0) {
        status = cs_ranks_search(ranks, years);
    } else {
        if (began) {
            cs_years_run(years);
            status = cs_parts_keep(years);
        }
        status = cs_ranks_gather(ranks, years, status);
    }
    if (!began || ranks->rank > 0 || (ranks->mpi != NULL && status != CS_EXIT_HELD)) {
        return status;
    }
    return cs_worse(status, years->plan->part != NULL ? cs_parts_write(years)
                                                      : cs_years_tell(args, args, years, paper));
}

struct prepared {
    struct cs_plan_of_years plan;
    const struct cs_scenario *scenario;
    struct cs_text out;
    struct cs_paper paper;
};

/* All that can be wrong before anything runs. */
static int prepare(const struct cs_args *args, const struct cs_ranks *ranks, struct prepared *p)
{
    uint64_t worst = 0;
    struct cs_report_wish wish;
    int status = CS_EXIT_HELD;
    if (!cs_plan_of_years_read(args, &p->plan) || !cs_worst_read(args, &worst) ||
        !cs_parts_read_options(args, &p->plan) || !cs_ranks_share(ranks, args, &p->plan) ||
        !cs_paper_for(args, &p->out, &p->paper)) {
        return CS_EXIT_USAGE;
    }
    if (!cs_sizing_wish_read(args, "report", CS_OF_CAMPAIGN, &wish, &status)) {
        return status;
    }
    if (wish.n_files > 0 && p->plan.part != NULL) {
        return cs_usage_error(args,
                              "--report cannot be used with --part: use it with clustersim merge");
    }
    status = CS_EXIT_HELD;
    p->scenario = cs_load_for_years(args, args->arena, args->operands[0], &status);
    if (p->scenario == NULL) {
        return status;
    }
    cs_plan_of_years_fit(&p->plan, p->scenario);
    bool good = cs_service_is_known(args, &p->plan, p->scenario) &&
                cs_require_campaign_targets(args, p->scenario);
    return good ? status : CS_EXIT_USAGE;
}

static int command(const struct cs_args *args)
{
    struct cs_ranks ranks;
    struct cs_years years;
    struct prepared p = {0};
    int status = cs_ranks_join(&ranks);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    status = cs_ranks_agree(&ranks, ranks.rank == 0 ? prepare(args, &ranks, &p) : CS_EXIT_HELD);
    if (status == CS_EXIT_HELD && ranks.rank > 0) {
        status = prepare(args, &ranks, &p);
        cs_warnings_end(false);       /* the first process prints them */
        if (status != CS_EXIT_HELD) { /* here alone: the first process has to know */
            years = (struct cs_years){0};
            status = cs_ranks_gather(&ranks, &years, status);
        }
    }
    if (status == CS_EXIT_HELD) {
        bool is_part = p.plan.part != NULL || p.plan.checkpoint != NULL || ranks.mpi != NULL;
        p.plan.followed = !is_part && wants_advice(args) ? CS_ADVICE_FOLLOWED : 0;
        cs_years_begin(&years, args->arena, p.scenario, &p.plan, is_part ? args : NULL);
        status = carry_out(args, &ranks, &years, &p.paper);
    }
    cs_ranks_leave(&ranks, status);
    cs_text_free(&p.out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_YEARS_RESULT_OPTIONS(CS_CAMPAIGN_QUIET, CS_CAMPAIGN_VERBOSE),
    CS_YEARS_OPTIONS,
    CS_REQUIRE_TARGETS_OPTION,
    CS_HEADING("Long campaigns"),
    {"checkpoint", "FILE", "save progress in FILE; continue from it if it exists"},
    {"shard", "K/N", "simulate only the Kth of N parts, for merge"},
    {"part", "FILE", "save the result of the part, and print nothing"},
    CS_HEADING("Reports"),
    CS_REPORT_OPTION,
    CS_WORST_OPTIONS,
    CS_COVER_OPTIONS,
    CS_END,
};

static const char *const examples[] = {
    "clustersim campaign scenarios/availability/guide.json",
    "How available is this installation?",
    "clustersim campaign design.json --years 100000 --precision 5%",
    "Stop as soon as the downtime is known to within 5 %",
    "clustersim campaign design.json --set \"Quorum={QuorumType:NodeMajority}\"",
    "The same design without a witness",
    "clustersim campaign design.json --shard 2/5 --part part-2",
    "Run the second of five parts, for merge",
    "mpirun -n 4 clustersim campaign design.json --years 1000000",
    "Share the work between four processes",
    NULL,
};

const struct cs_command cs_command_campaign = {
    .name = "campaign",
    .operands = "SCENARIO|DESIGN",
    .summary = "estimate availability and downtime per year",
    .text =
        "Simulates thousands of years in which servers, networks, storage and services fail "
        "and are repaired. The failure and repair times are those in \"Failures\" of the "
        "design; assumed defaults replace missing ones. The result is the availability of each "
        "service, the length of its outages, and their causes. The same seed gives the same "
        "result on any number of processors.\n"
        "Ctrl-C prints the partial result. With --checkpoint, the same command continues later. "
        "Several machines can share a campaign: use --shard and --part on each, then "
        "clustersim merge; or start it with mpirun (Open MPI).\n"
        "--method auto starts with a pilot. If outages are rare, it continues with splitting, "
        "else with plain simulation. biased is an older name for splitting.\n"
        "Exit status 1: the simulated and the analytical result differ significantly. Exit "
        "status 4: --precision was not reached, or nothing in the design can fail. A missed "
        "target alone gives status 0. With --require-targets, the status is 1 if a target for the "
        "availability, an outage or data loss is missed, and 4 if one is undecided or "
        "uncertain.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = 1,
    .run = command,
};
