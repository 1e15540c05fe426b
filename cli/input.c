/* Opens the file that a command names, with the command's changes, and reports its errors. */
#include "cli/input.h"

#include <string.h>

#include "cli/messages.h"
#include "cli/system/os.h"
#include "cli/test/plan.h"
#include "cli/warnings.h"
#include "scenarios/src/reader/design/target_words.h"

bool cs_targets_check(const struct cs_args *args)
{
    size_t count = 0;
    const char *const *targets = cs_args_values(args, "target", &count);
    for (size_t i = 0; i < count; i++) {
        const char *equals = strchr(targets[i], '=');
        if (equals == nullptr || equals == targets[i] || equals[1] == '\0') {
            (void)cs_usage_error(args,
                                 "--target \"%s\": expected a service and its target, such as "
                                 "\"Log in=5m\" or \"Log in=99.9%%\"",
                                 targets[i]);
            return false;
        }
    }
    const char *wrong = nullptr;
    if (count > 0 && cs_targets_json(args->arena, targets, count, &wrong) == nullptr) {
        (void)cs_usage_error(args, "--target: %s", wrong);
    }
    return wrong == nullptr;
}

const char *cs_review_date(const struct cs_args *args)
{
    const char *given = cs_args_value(args, "date");
    struct cs_text why = {};
    int date[3] = {};
    if (given != nullptr && cs_glob("2\?\?\?-\?\?-\?\?", given) &&
        given[strspn(given, "0123456789-")] == '\0') {
        return given;
    }
    const bool is_known = cs_os_today(date, &why);
    cs_text_free(&why); /* the review names the date that it uses */
    return is_known ? cs_arena_printf(args->arena, "%04d-%02d-%02d", date[0], date[1], date[2])
                    : nullptr;
}

struct cs_load_options cs_load_options_of(const struct cs_args *args)
{
    struct cs_load_options options = {0};
    size_t n_targets = 0;
    const char *const *sets = cs_args_values(args, "set", &options.n_sets);
    const char *const *targets = cs_args_values(args, "target", &n_targets);
    size_t most = options.n_sets + n_targets + 1;
    const char **changes = CS_NEW_ARRAY(args->arena, const char *, most);
    const char **places = CS_NEW_ARRAY(args->arena, const char *, most);
    for (size_t i = 0; i < options.n_sets; i++) {
        changes[i] = sets[i];
        places[i] = cs_arena_printf(args->arena, "--set %zu", i + 1);
    }
    for (size_t i = 0; i < n_targets; i++) {
        changes[options.n_sets] = cs_target_change(args->arena, targets[i]);
        places[options.n_sets++] = cs_arena_printf(args->arena, "--target %zu", i + 1);
    }
    /* A run is about its own first day, so that it stays reproducible. */
    const bool is_run = strcmp(args->command->name, "run") == 0;
    options.is_as_found = is_run && !cs_args_has(args, "repaired");
    options.warns_as_of = cs_review_date(args);
    options.today = is_run ? nullptr : options.warns_as_of;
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
