/* Opens the file that a command names, with the command's changes, and reports its errors. */
#include "cli/input.h"

#include <string.h>

#include "cli/messages.h"
#include "cli/warnings.h"
#include "scenarios/src/reader/design/targets.h"

/* At most so many limits are in the targets, besides the first of each. */
static size_t total_length(const char *const *texts, size_t count)
{
    size_t length = 0;
    for (size_t i = 0; i < count; i++) {
        length += strlen(texts[i]);
    }
    return length;
}

bool cs_targets_check(const struct cs_args *args)
{
    size_t count = 0;
    const char *const *targets = cs_args_values(args, "target", &count);
    struct cs_target_part *parts = CS_NEW_ARRAY(args->arena, struct cs_target_part,
                                                total_length(targets, count) + 1);
    size_t n_parts = 0;
    for (size_t i = 0; i < count; i++) {
        const char *equals = strchr(targets[i], '=');
        if (equals == nullptr || equals == targets[i] || equals[1] == '\0') {
            (void)cs_usage_error(args,
                                 "--target \"%s\": expected a service and its target, such as "
                                 "\"Log in=5m\" or \"Log in=99.9%%\"",
                                 targets[i]);
            return false;
        }
        n_parts += cs_target_parts(args->arena, targets[i], parts + n_parts);
    }
    const char *clash = cs_target_parts_clash(args->arena, parts, n_parts);
    if (clash != nullptr) {
        (void)cs_usage_error(args, "--target: %s", clash);
    }
    return clash == nullptr;
}

struct cs_load_options cs_load_options_of(const struct cs_args *args)
{
    struct cs_load_options options = {0};
    size_t n_targets = 0;
    const char *const *sets = cs_args_values(args, "set", &options.n_sets);
    const char *const *targets = cs_args_values(args, "target", &n_targets);
    size_t most = options.n_sets + n_targets + total_length(targets, n_targets) + 1;
    const char **changes = CS_NEW_ARRAY(args->arena, const char *, most);
    const char **places = CS_NEW_ARRAY(args->arena, const char *, most);
    for (size_t i = 0; i < options.n_sets; i++) {
        changes[i] = sets[i];
        places[i] = cs_arena_printf(args->arena, "--set %zu", i + 1);
    }
    for (size_t i = 0; i < n_targets; i++) {
        size_t made = cs_target_changes(args->arena, targets[i], changes + options.n_sets);
        for (size_t end = options.n_sets + made; options.n_sets < end; options.n_sets++) {
            places[options.n_sets] = cs_arena_printf(args->arena, "--target %zu", i + 1);
        }
    }
    options.sets = changes;
    options.set_places = places;
    options.rules = cs_rule_ids(args->arena, &options.n_rules);
    return options;
}

const char *const *cs_rule_ids(struct cs_arena *arena, size_t *count)
{
    *count = cs_oracle_rule_count();
    const char **rules = CS_NEW_ARRAY(arena, const char *, *count + 1);
    for (size_t i = 0; i < *count; i++) {
        rules[i] = cs_oracle_rule(i)->id;
    }
    return rules;
}

int cs_say_diags(const struct cs_diags *diags)
{
    struct cs_text messages = {0};
    cs_diags_text(diags, &messages);
    cs_put_error(&messages);
    cs_text_free(&messages);
    return cs_diags_exit_status(diags);
}

const struct cs_source *cs_open_input(const struct cs_args *args, struct cs_arena *arena,
                                      const char *path, enum cs_source_type type)
{
    const struct cs_load_options options = cs_load_options_of(args);
    return cs_source_open(arena, path, type, &options);
}

const struct cs_source *cs_open_for_faults(const struct cs_args *args, struct cs_arena *arena,
                                           const char *path)
{
    bool is_stdin = strcmp(path, "-") == 0; /* it can be read only once */
    const struct cs_source *source = cs_open_input(args, arena, path,
                                                   is_stdin ? CS_SOURCE_EITHER : CS_SOURCE_DESIGN);
    bool is_scenario = cs_source_kind(source) == CS_FILE_SCENARIO;
    return is_scenario && cs_source_is_regular(source)
               ? cs_open_input(args, arena, path, CS_SOURCE_SCENARIO)
               : source;
}

const struct cs_scenario *cs_input_scenario(struct cs_arena *arena, const struct cs_source *source,
                                            int *status)
{
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const struct cs_scenario *scenario = cs_source_scenario(arena, source, CS_NO_CHANGES, &diags);
    if (scenario == nullptr) {
        *status = cs_say_diags(&diags);
    } else {
        cs_warnings_note(&diags);
    }
    return scenario;
}
