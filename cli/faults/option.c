/* run DESIGN --fault: a scenario for a question that needs no file. */
#include <string.h>

#include "cli/faults/option.h"
#include "cli/warnings.h"
#include "models/cluster/nodes.h"
#include "scenarios/reader/override.h"
#include "scenarios/reader/peek.h"
#include "sim/base/json_writer.h"
#include "study/faults/duration.h"
#include "study/faults/faults.h"

/* The first failure happens when the cluster has run for a while; the run ends when it should have
 * recovered from the last one, unless consequences are still to come. */
enum { FIRST_MINUTES = 10, LAST_MINUTES = 60 };

/* All that can be asked for: the faults of the design, and their repairs. */
struct choices {
    const char **spellings, **titles;
    const char **words; /* as `clustersim faults` shows them: "Network failure Public" */
    const struct cs_action_spec **actions;
    size_t count;
};

/* " (A, B | C)" for a network that is split; else "". */
static const char *sides_text(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_action_spec *action)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "");
    for (int i = 0; action->verb == CS_V_SPLIT_NETWORK && i < action->n_sides; i++) {
        const char *between = i == 0 ? " (" : " | ";
        CS_EACH_NODE(n, action->sides[i])
        {
            cs_text_printf(&text, "%s%s", between, design->nodes[n].name);
            between = ", ";
        }
    }
    cs_text_puts(&text, text.length > 0 ? ")" : "");
    return cs_text_keep(arena, &text);
}

static void add_choice(struct cs_arena *arena, struct choices *choices,
                       const struct cs_design *design, const struct cs_action_spec *action,
                       const char *title, const char *words)
{
    choices->words[choices->count] = words;
    choices->spellings[choices->count] = cs_fault_spelling(arena, design, action);
    choices->titles[choices->count] = title;
    choices->actions[choices->count++] = action;
}

static struct choices choices_of(struct cs_arena *arena, const struct cs_part_list *list)
{
    size_t most = 1;
    for (size_t i = 0; i < list->count; i++) {
        most += 2 * list->parts[i].n_faults;
    }
    struct choices choices = {CS_NEW_ARRAY(arena, const char *, most),
                              CS_NEW_ARRAY(arena, const char *, most),
                              CS_NEW_ARRAY(arena, const char *, most),
                              CS_NEW_ARRAY(arena, const struct cs_action_spec *, most), 0};
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_design_part *part = &list->parts[i];
        for (size_t k = 0; k < part->n_faults; k++) {
            const struct cs_fault *fault = &part->faults[k];
            add_choice(arena, &choices, list->design, &fault->action,
                       cs_arena_printf(arena, "%s: %s%s", part->name, fault->title,
                                       sides_text(arena, list->design, &fault->action)),
                       cs_arena_printf(arena, "%s %s", fault->type->title, part->name));
            if (fault->repair.verb != CS_VERBS) {
                add_choice(arena, &choices, list->design, &fault->repair, NULL, "");
            }
        }
    }
    return choices;
}

/* What a time follows: one since the start, or since the failure before it. */
static const char *const words[] = {" at ", " after "};

/* The scenario gets the time as it was read, so its loader can't see a second reading. */
static void warn_of_time(struct cs_arena *arena, const char *fault, const char *time)
{
    struct cs_text readings = {0};
    if (cs_duration_readings(time, &readings)) {
        cs_warnings_add(cs_arena_printf(
            arena, "--fault %s: %s", cs_diag_quote(arena, fault, strlen(fault)), readings.bytes));
    }
    cs_text_free(&readings);
}

/* Takes " at 20m" or " after 10m" off the end of the text: after the failure before it. */
static const char *take_time(struct cs_arena *arena, const char *text, cs_time *at)
{
    for (size_t i = 0; i < CS_LEN(words); i++) {
        const char *last = NULL;
        for (const char *next = strstr(text, words[i]); next != NULL;
             next = strstr(next + 1, words[i])) {
            last = next;
        }
        cs_time time = 0;
        if (last != NULL && cs_duration_read(last + strlen(words[i]), &time) && time >= 0 &&
            time <= CS_TIME_MAX / 4) {
            warn_of_time(arena, text, last + strlen(words[i]));
            *at = i == 0 ? time : *at + time;
            return cs_arena_text(arena, text, (size_t)(last - text));
        }
    }
    return text;
}

/* What stands in place of a time in "PowerLoss Node1 at 0:20"; NULL: there is none. */
static const char *wrong_time(const char *text)
{
    const char *found = NULL;
    for (size_t i = 0; i < CS_LEN(words); i++) {
        for (const char *at = strstr(text, words[i]); at != NULL; at = strstr(at + 1, words[i])) {
            const char *time = at + strlen(words[i]);
            found = *time >= '0' && *time <= '9' ? time : found;
        }
    }
    return found;
}

static void say_time(const struct cs_args *args, const char *fault, const char *time)
{
    if (time[strspn(time, "0123456789")] == '\0') {
        (void)cs_usage_error(args, "--fault \"%s\": \"%s\" has no unit. Did you mean %sm?", fault,
                             time, time);
        return;
    }
    struct cs_text advice = {0};
    cs_duration_advice(time, &advice);
    (void)cs_usage_error(args, "--fault \"%s\": expected a time such as 20m%s%s", fault,
                         advice.length > 0 ? ". " : "", advice.bytes);
    cs_text_free(&advice);
}

/* The failure's name with the names of machines instead of their full ones: "PowerLoss N1". */
static const char *with_short_names(struct cs_arena *arena, const struct cs_design *design,
                                    const char *name)
{
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        bool is_node = i < design->n_nodes;
        const char *full = is_node ? design->nodes[i].full_name
                                   : design->computers[i - design->n_nodes].full_name;
        size_t length = full == NULL ? 0 : strlen(full);
        size_t before = strlen(name) - (length < strlen(name) ? length : 0);
        if (length > 0 && before < strlen(name) && name[before - 1] == ' ' &&
            cs_same_name(name + before, full)) {
            return cs_arena_printf(arena, "%.*s%s", (int)before, name,
                                   is_node ? design->nodes[i].name
                                           : design->computers[i - design->n_nodes].name);
        }
    }
    return name;
}

/* Whether the name leaves out only with which network, disk or node the failure has to do, or has
 * the words that a list shows. */
static bool is_short_for(struct cs_arena *arena, const struct choices *choices, size_t i,
                         const char *name)
{
    size_t length = strlen(name);
    const char *spelling = choices->spellings[i];
    if (strchr(name, ' ') != NULL && length < strlen(spelling) && spelling[length] == ' ') {
        return cs_same_name(cs_arena_text(arena, spelling, length), name);
    }
    return cs_same_name(choices->words[i], name);
}

/* The choice that a name stands for; choices->count when it is none. With several, *all names them.
 */
static size_t find_choice(struct cs_arena *arena, const struct choices *choices, const char *name,
                          struct cs_text *all)
{
    size_t count = 0, last = choices->count;
    for (size_t i = 0; i < choices->count; i++) {
        if (cs_same_name(choices->spellings[i], name)) {
            return i;
        }
    }
    for (size_t i = 0; i < choices->count; i++) {
        if (is_short_for(arena, choices, i, name)) {
            last = i;
            count++;
            cs_text_printf(all, "%s\"%s\"", all->length == 0 ? "" : ", ", choices->spellings[i]);
        }
    }
    return count == 1 ? last : choices->count;
}

static bool add_action(const struct cs_args *args, const struct cs_design *design,
                       const struct choices *choices, const char *name, size_t number, cs_time at,
                       struct cs_text *actions, struct cs_text *title)
{
    struct cs_text several = {0};
    name = with_short_names(args->arena, design, name);
    size_t found = find_choice(args->arena, choices, name, &several);
    const char *listed = cs_text_keep(args->arena, &several);
    const char *time_found = found == choices->count ? wrong_time(name) : NULL;
    if (time_found != NULL) {
        say_time(args, name, time_found);
        return false;
    }
    if (found == choices->count) {
        const char *nearest = cs_nearest(name, choices->spellings, choices->count);
        if (listed[0] != '\0') {
            (void)cs_usage_error(args, "--fault \"%s\" can be any of %s", name, listed);
        } else if (nearest == NULL) {
            (void)cs_usage_error(args,
                                 "--fault \"%s\": the design has no such failure. "
                                 "`clustersim faults FILE --details` lists all",
                                 name);
        } else {
            (void)cs_usage_error(args,
                                 "--fault \"%s\": the design has no such failure. "
                                 "Did you mean \"%s\"?",
                                 name, nearest);
        }
        return false;
    }
    char time[32];
    cs_fault_action_json(actions, NULL, design, choices->actions[found]);
    actions->length--; /* its last brace */
    cs_json_text(actions, "id", cs_arena_printf(args->arena, "fault%zu", number));
    cs_json_text(actions, "at", cs_duration_text(at, time, sizeof time));
    /* The question is what happens: that a failure changes nothing is an answer, not an error. */
    cs_text_puts(actions, ",\"mayHaveNoEffect\":true}");
    if (choices->titles[found] != NULL) {
        cs_text_printf(title, "%s%s", title->length == 0 ? "" : "; ", choices->titles[found]);
    }
    return true;
}

/* Changes of "actions" and the like are for the scenario that is made. */
static struct cs_load_options options_of(const struct cs_args *args, struct cs_arena *arena)
{
    struct cs_load_options options = cs_load_options_of(args);
    const char **sets = CS_NEW_ARRAY(arena, const char *, options.n_sets + 1);
    size_t count = 0;
    for (size_t i = 0; i < options.n_sets; i++) {
        if (!cs_override_is_scenarios(&(struct cs_override){.path = options.sets[i]})) {
            sets[count++] = options.sets[i];
        }
    }
    options.sets = sets;
    options.n_sets = count;
    return options;
}

static const struct cs_design *load(const struct cs_args *args, struct cs_arena *arena,
                                    const char *path, int *status)
{
    struct cs_diags diags;
    const struct cs_load_options options = options_of(args, arena);
    enum cs_file_kind kind = cs_file_peek(arena, path).kind;
    if (kind == CS_FILE_SCENARIO || strcmp(path, "-") == 0) {
        *status = cs_usage_error(args,
                                 "--fault requires the file of a design. In a scenario, add the "
                                 "failure to its \"actions\"");
        return NULL;
    }
    cs_diags_init(&diags, arena);
    const struct cs_design *design = cs_design_load(arena, path, &options, &diags);
    if (design == NULL) {
        *status = cs_say_diags(&diags);
    }
    return design;
}

struct what_if {
    const char *title, *path;
    const char *actions; /* JSON objects, with commas between them */
    cs_time last;        /* when the last of them happens */
};

static void write_scenario(const struct what_if *what_if, cs_time until, struct cs_text *out)
{
    const char *slash = strrchr(what_if->path, '/');
    char time[32];
    cs_text_puts(out, "{");
    cs_json_text(out, "title", what_if->title);
    cs_json_text(out, "design", slash == NULL ? what_if->path : slash + 1);
    cs_json_text(out, "until", cs_duration_text(until, time, sizeof time));
    cs_json_begin(out, "actions", "[");
    cs_text_printf(out, "%s]}\n", what_if->actions);
}

static cs_time until_of(const struct cs_args *args, struct cs_arena *arena,
                        const struct what_if *what_if)
{
    const cs_time usual = what_if->last + LAST_MINUTES * CS_MINUTE;
    if (cs_args_has(args, "until")) {
        return usual;
    }
    const struct cs_load_options options = cs_load_options_of(args);
    struct cs_text text = {0};
    struct cs_diags diags; /* the caller reports them when it loads the scenario */
    cs_diags_init(&diags, arena);
    write_scenario(what_if, usual, &text);
    const struct cs_scenario *scenario = cs_scenario_read(arena, what_if->path, text.bytes,
                                                          text.length, &options, &diags);
    cs_text_free(&text);
    return scenario == NULL ? usual : cs_what_if_until(arena, scenario, what_if->last);
}

bool cs_fault_scenario(const struct cs_args *args, struct cs_arena *arena, const char *path,
                       struct cs_text *out, int *status)
{
    const struct cs_design *design = load(args, arena, path, status);
    if (design == NULL) {
        return false;
    }
    const struct choices choices = choices_of(arena, cs_parts_of(arena, design));
    struct cs_text actions = {0};
    struct cs_text title = {0};
    size_t count = 0;
    const char *const *faults = cs_args_values(args, "fault", &count);
    cs_time at = 0;
    cs_time last = 0;
    bool good = true;
    for (size_t i = 0; i < count && good; i++) {
        const char *name = take_time(arena, faults[i], &at);
        at = i == 0 && name == faults[i] ? FIRST_MINUTES * CS_MINUTE : at;
        last = at > last ? at : last;
        good = add_action(args, design, &choices, name, i + 1, at, &actions, &title);
    }
    if (good) {
        const struct what_if what_if = {title.length == 0 ? faults[0] : title.bytes, path,
                                        actions.bytes, last};
        write_scenario(&what_if, until_of(args, arena, &what_if), out);
    } else {
        *status = CS_EXIT_USAGE;
    }
    cs_text_free(&actions);
    cs_text_free(&title);
    return good;
}
