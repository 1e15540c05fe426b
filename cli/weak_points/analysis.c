/* Loads a design for weak-points, runs the search, and exchanges its pairs as parts. */
#include "cli/weak_points/analysis.h"

#include <inttypes.h>
#include <string.h>

#include "cli/campaign/options.h"
#include "cli/outputs.h"
#include "cli/warnings.h"
#include "cli/workers.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/reader/scenario.h"

/* The failures of a design that can't be built as it is say little about the real system. */
static void warn_of_errors(struct cs_analysis *analysis)
{
    const struct cs_args *asked = analysis->asked;
    if (cs_is_bare_cluster(analysis->scenario->design)) {
        return;
    }
    const struct cs_review *review = cs_source_review(asked->arena, analysis->source, CS_NO_CHANGES,
                                                      nullptr);
    size_t errors = review == nullptr ? 0 : review->of[CS_SEVERITY_ERROR];
    if (errors == 0) {
        return;
    }
    analysis->n_errors = errors;
    analysis->first_error = review->sorted[0]->found;
    struct cs_text text = {0};
    cs_text_printf(&text, "%s fails clustersim check", analysis->scenario->file);
    if (errors > 1) {
        cs_text_printf(&text, " with %zu errors. The first", errors);
    }
    cs_text_printf(&text, ": %s.", analysis->first_error);
    cs_warnings_add(cs_text_keep(asked->arena, &text));
}

int cs_analysis_load(struct cs_analysis *analysis, const struct cs_args *asked, unsigned threads)
{
    *analysis = (struct cs_analysis){.asked = asked,
                                     .workers = cs_pool_workers(threads),
                                     .shard = 1,
                                     .shards = 1,
                                     .is_single_only = cs_args_has(asked, "single-only")};
    const char *text = cs_args_value(asked, "seed");
    uint64_t seed = 0;
    if (text != nullptr && !cs_seed_read(text, &seed)) {
        return cs_usage_error(
            asked, "--seed \"%s\": expected a number from 0 to 2^64 - 1, decimal or 0x…", text);
    }
    if (!cs_targets_check(asked)) {
        return CS_EXIT_USAGE;
    }
    int status = CS_EXIT_HELD;
    analysis->source = cs_open_for_faults(asked, asked->arena, asked->operands[0]);
    const struct cs_scenario *loaded = cs_input_scenario(asked->arena, analysis->source, &status);
    if (loaded == nullptr) {
        return status;
    }
    struct cs_scenario *scenario = CS_NEW(asked->arena, struct cs_scenario);
    *scenario = *loaded;
    scenario->seed = text == nullptr ? loaded->seed : seed;
    analysis->scenario = scenario;
    analysis->design = cs_source_fingerprint(analysis->source);
    warn_of_errors(analysis);
    return CS_EXIT_HELD;
}

bool cs_analysis_depends_on(const char *option)
{
    return strcmp(option, "set") == 0 || strcmp(option, "target") == 0 ||
           strcmp(option, "seed") == 0;
}

/* Whether it has any besides those of the design's targets. */
static bool has_own_expectations(const struct cs_scenario *scenario)
{
    static const char of_target[] = "target-";
    bool any = false;
    for (int i = 0; i < scenario->n_expectations; i++) {
        any = any || strncmp(scenario->expectations[i].form, of_target, strlen(of_target)) != 0;
    }
    return any;
}

const struct cs_replay_option *cs_analysis_replay_options(const struct cs_analysis *analysis,
                                                          size_t *count)
{
    const struct cs_args *asked = analysis->asked;
    struct cs_replay_option *options = CS_NEW_ARRAY(asked->arena, struct cs_replay_option,
                                                    asked->n_given + 3);
    *count = 0;
    for (size_t i = 0; i < asked->n_given; i++) {
        if (cs_analysis_depends_on(asked->given[i].option->name) ||
            strcmp(asked->given[i].option->name, "encoding") == 0) {
            options[(*count)++] = (struct cs_replay_option){asked->given[i].option->name,
                                                            asked->given[i].value};
        }
    }
    if (analysis->scenario->n_actions > 0) {
        options[(*count)++] = (struct cs_replay_option){"set", "actions=[]"};
    }
    if (cs_is_degraded(analysis->scenario->design)) {
        options[(*count)++] = (struct cs_replay_option){"repaired", nullptr};
    }
    if (has_own_expectations(analysis->scenario)) {
        options[(*count)++] = (struct cs_replay_option){"set", "expect=[]"};
    }
    return options;
}

static uint64_t fingerprint(const struct cs_analysis *analysis)
{
    const struct cs_scenario *scenario = analysis->scenario;
    struct cs_text text = {0};
    cs_text_printf(&text, "%s %" PRIu64 " %" PRIu64 " %" PRId64 " ", CS_VERSION, analysis->design,
                   scenario->seed, scenario->starts_on + scenario->starts_at);
    cs_weak_search_write(analysis->search, &text);
    uint64_t digest = cs_digest_bytes(0, text.bytes, text.length);
    cs_text_free(&text);
    return digest;
}

bool cs_analysis_begin(struct cs_analysis *analysis)
{
    analysis->search = cs_weak_search_new(analysis->asked->arena, analysis->scenario,
                                          &analysis->workers);
    if (analysis->search == nullptr) {
        cs_say("interrupted before the single failures were complete");
        return false;
    }
    analysis->input = fingerprint(analysis);
    return true;
}

static void write_part(const void *context, struct cs_text *out)
{
    const struct cs_analysis *analysis = context;
    const struct cs_args *asked = analysis->asked;
    struct cs_text pairs = {0};
    cs_weak_search_write(analysis->search, &pairs);
    struct cs_campaign_part part = {.format = CS_PART_OF_COMMAND,
                                    .command = asked->command->name,
                                    .version = CS_VERSION,
                                    .scenario = asked->operands[0],
                                    .input = analysis->input,
                                    .design = analysis->design,
                                    .shard = analysis->shard,
                                    .shards = analysis->shards,
                                    .counts = pairs.bytes,
                                    .n_counts = strcspn(pairs.bytes, "\n")};
    part.options = cs_years_options(asked, asked->arena, &part.n_options);
    cs_part_write(&part, out);
    cs_text_free(&pairs);
}

bool cs_analysis_take(struct cs_analysis *analysis, const struct cs_campaign_part *part)
{
    struct cs_text pairs = {0};
    cs_text_add(&pairs, part->counts, part->n_counts);
    bool fits = part->input == analysis->input && pairs.length > 0 &&
                cs_weak_search_read(analysis->search, pairs.bytes);
    cs_text_free(&pairs);
    return fits;
}

static bool take_part(void *analysis, const struct cs_campaign_part *part)
{
    return cs_analysis_take(analysis, part);
}

int cs_analysis_pairs(struct cs_analysis *analysis, const struct cs_ranks *ranks)
{
    const struct cs_rank_work work = {write_part, take_part, analysis};
    bool is_whole = cs_weak_search_pairs(analysis->search, (size_t)analysis->shard - 1,
                                         (size_t)analysis->shards, &analysis->workers);
    return cs_ranks_collect(ranks, &work, is_whole ? CS_EXIT_HELD : CS_EXIT_INTERRUPTED);
}

int cs_analysis_save(const struct cs_analysis *analysis, const char *path)
{
    struct cs_text text = {0};
    struct cs_text why = {0};
    write_part(analysis, &text);
    bool saved = cs_output_now(CS_OUTPUT_PART, path, text.bytes, text.length, &why);
    if (!saved) {
        cs_say("%s", why.bytes);
    }
    cs_text_free(&text);
    cs_text_free(&why);
    return saved ? CS_EXIT_HELD : CS_EXIT_ENVIRONMENT;
}
