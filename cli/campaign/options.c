/* Reads the options and the input that campaign, compare, sweep and merge share. */
#include "cli/campaign/options.h"

#include <inttypes.h>
#include <string.h>

#include "campaign/measure.h"
#include "cli/paths.h"
#include "cli/warnings.h"
#include "cli/workers.h"
#include "scenarios/src/check/check.h"
#include "sim/base/spelling.h"
#include "study/evaluation/evaluation.h"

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
    return end != nullptr && *end == '\0' && *ppm > 0;
}

static bool read_method(const struct cs_args *args, struct cs_plan_of_years *plan)
{
    const char *text = cs_args_value(args, "method");
    for (size_t i = 0; text != nullptr && i < CS_LEN(cs_method_names); i++) {
        if (strcmp(text, cs_method_names[i]) == 0) {
            plan->is_method_given = i < CS_METHODS;
            plan->options.method = plan->is_method_given ? (enum cs_method)i : CS_METHOD_PLAIN;
            return true;
        }
    }
    if (text != nullptr) {
        (void)cs_usage_error(
            args, "--method \"%s\": expected auto, control-variates, plain, biased or splitting",
            text);
    }
    return text == nullptr;
}

bool cs_plan_of_years_read(const struct cs_args *args, struct cs_plan_of_years *plan)
{
    uint64_t years = cs_args_has(args, "architectures") ? CS_FIRST_YEARS : CS_YEARS_USUAL;
    uint64_t seed = 1, threads = 0;
    const char *precision = cs_args_value(args, "precision");
    *plan = (struct cs_plan_of_years){.options = {.warm_up = 30 * CS_DAY, .level_ppm = 950000}};
    if (!cs_args_number(args, "years", 1, CS_YEARS_MOST, &years) ||
        !cs_args_number(args, "seed", 0, CS_YEARS_SEED_MOST, &seed) ||
        !cs_args_number(args, "jobs", 1, 1024, &threads) || !read_method(args, plan) ||
        !cs_targets_check(args) ||
        !cs_args_duration(args, "warm-up", 0, spans, &plan->options.warm_up)) {
        return false;
    }
    plan->is_open_ended = precision != nullptr && !cs_args_has(args, "years");
    plan->is_fitted = precision == nullptr && !cs_args_has(args, "years") &&
                      strcmp(args->command->name, "campaign") == 0;
    years = plan->is_open_ended ? CS_YEARS_FOR_PRECISION : years;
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
    plan->is_warm_up_given = cs_args_value(args, "warm-up") != nullptr;
    plan->replications = count < 1.0 ? 1 : (uint64_t)count;
    plan->options.seed = seed;
    plan->workers = cs_pool_workers((unsigned)threads);
    plan->options.about = cs_args_value(args, "service");
    if (precision != nullptr && !read_share(args, precision, &plan->precision_ppm)) {
        (void)cs_usage_error(args, "--precision \"%s\": expected a percentage such as 5%%",
                             precision);
        return false;
    }
    return true;
}

bool cs_service_is_known(const struct cs_args *args, const struct cs_plan_of_years *plan,
                         const struct cs_scenario *scenario)
{
    const char *about = plan->options.about;
    if (about == nullptr) {
        return true;
    }
    const struct cs_campaign *campaign = cs_campaign_new(args->arena, scenario,
                                                         &(const struct cs_campaign_options){0});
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

/* ---- The input ---- */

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

/* Notes what `clustersim check` calls an error in the design. No command can show the review of
 * what came from a pipe. */
static void note_errors(struct cs_arena *arena, const struct cs_source *source,
                        struct cs_scenario *scenario)
{
    if (cs_is_bare_cluster(scenario->design) || !cs_source_is_regular(source)) {
        return;
    }
    const struct cs_review *found = cs_source_review(arena, source, CS_NO_CHANGES, nullptr);
    if (found == nullptr || found->of[CS_SEVERITY_ERROR] == 0) {
        return;
    }
    scenario->n_errors = 0;
    const char **errors = CS_NEW_ARRAY(arena, const char *, found->of[CS_SEVERITY_ERROR]);
    for (size_t i = 0; i < found->of[CS_SEVERITY_ERROR]; i++) { /* the first of all findings */
        const struct cs_finding *it = found->sorted[i];
        /* The years are those of the repaired cluster. */
        if (it->check < CS_K_STATE_NODE || it->check > CS_K_STATE_REPLICA) {
            errors[scenario->n_errors++] = it->found;
        }
    }
    scenario->errors = errors;
    scenario->review_command = say_check(arena, cs_source_path(source), cs_source_options(source));
}

const struct cs_scenario *cs_load_for_years(struct cs_arena *arena, const struct cs_source *source,
                                            int *status)
{
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    struct cs_scenario *scenario = cs_source_campaign(arena, source, CS_NO_CHANGES, &diags);
    if (scenario == nullptr) {
        *status = cs_say_diags(&diags);
        return nullptr;
    }
    cs_warnings_note(&diags);
    note_errors(arena, source, scenario);
    return scenario;
}

/* ---- The command line ---- */

/* The options that the result depends on. */
static bool matters(const char *option)
{
    static const char *const matter[] = {"years",  "replication", "warm-up", "precision",
                                         "method", "seed",        "set",     "vary",
                                         "with",   "and",         "as",      "service",
                                         "target", "price",       "forbid",  "architectures"};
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
