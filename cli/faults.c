/* clustersim faults: prints the failure catalogue of a design. */
#include <string.h>

#include "cli/cli.h"
#include "cli/options.h"
#include "cli/paths.h"
#include "cli/warnings.h"
#include "language/screen.h"
#include "models/sql/data_places.h"
#include "scenarios/src/reader/design/targets.h"
#include "sim/base/json_writer.h"
#include "study/faults/catalogue.h"
#include "study/faults/duration.h"
#include "study/faults/variations.h"

/* ---- JSON ---- */

/* What people call the action that ends planned work. */
static const char *end_title(enum cs_verb_id verb)
{
    static const char *const titles[CS_VERBS] = {
        [CS_V_POWER_ON] = "Power on",
        [CS_V_RESUME_CLUSTER_NODE] = "Resume",
        [CS_V_RESUME_MONITORING] = "Resume monitoring",
        [CS_V_START_CLUSTER_GROUP] = "Start the role",
        [CS_V_START_CLUSTER_RESOURCE] = "Bring online",
        [CS_V_START_SERVICE] = "Start the service",
    };
    return titles[verb] == nullptr ? cs_verbs[verb].name : titles[verb];
}

static void put_fault(struct cs_text *out, const struct cs_design *design,
                      const struct cs_fault *fault)
{
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "title", fault->title);
    if (cs_fault_is_planned(fault) && fault->repair.verb != CS_VERBS) {
        cs_json_text(out, "repairTitle", end_title(fault->repair.verb));
    }
    cs_json_text(out, "meaning", cs_verbs[fault->type->verb].meaning);
    cs_fault_action_json(out, "action", design, &fault->action);
    if (fault->repair.verb == CS_VERBS) {
        cs_json_text(out, "repair", nullptr);
    } else {
        cs_fault_action_json(out, "repair", design, &fault->repair);
    }
    cs_text_puts(out, "}");
}

/* Without a cluster, the pair or the single server takes the place of the nodes. */
static void put_nodes(struct cs_text *out, const struct cs_design *design, cs_nodes nodes)
{
    cs_json_begin(out, "nodes", "[");
    for (int n = 0; !design->lacks_cluster && n < design->n_nodes; n++) {
        if ((nodes >> n & 1) != 0) {
            cs_json_text(out, nullptr, design->nodes[n].name);
        }
    }
    int server = cs_management_computer(design);
    for (int c = 0; design->lacks_cluster && nodes != 0 && c < design->n_computers; c++) {
        if (c == server || cs_pair_node_on(design, c) != CS_NONE) {
            cs_json_text(out, nullptr, design->computers[c].name);
        }
    }
    cs_text_puts(out, "]");
}

/* The databases that are lost with a disk. System databases are rebuilt, not restored. */
static void put_databases(struct cs_text *out, const struct cs_design *design,
                          const struct cs_design_part *disk)
{
    cs_json_begin(out, "databases", "[");
    for (const struct cs_fault *it = disk->faults; it < disk->faults + disk->n_faults; it++) {
        for (int d = 0; it->action.verb == CS_V_FAIL_DISK && d < design->sql.n_databases; d++) {
            const struct cs_database *database = &design->sql.databases[d];
            if (!database->is_system && !database->is_tempdb &&
                cs_database_destroyed(design, d, &it->action) == CS_COPIES_ALL) {
                cs_json_text(out, nullptr, database->name);
            }
        }
    }
    cs_text_puts(out, "]");
}

/* A menu with faults for each of more nodes than this would be too long. */
enum { NODES_OFFERED = 4 };

static void put_part(struct cs_text *out, struct cs_arena *arena, const struct cs_design *design,
                     const struct cs_design_part *part)
{
    const struct cs_variations variations = cs_variations_of(arena, design, part, NODES_OFFERED);
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "id", part->id);
    cs_json_text(out, "type", cs_part_kinds[part->kind].name);
    cs_json_text(out, "name", part->name);
    cs_json_text(out, "detail", part->detail);
    cs_json_text(out, "parent", part->parent);
    cs_json_text(out, "on", part->on);
    put_nodes(out, design, part->nodes);
    if (part->kind == CS_PT_DISK) {
        put_databases(out, design, part);
    }
    for (int planned = 0; planned < 2; planned++) {
        cs_json_begin(out, planned ? "operations" : "faults", "[");
        for (size_t i = 0; i < part->n_faults; i++) {
            if (cs_fault_is_planned(&part->faults[i]) == planned) {
                put_fault(out, design, &part->faults[i]);
            }
        }
        for (size_t i = 0; !planned && i < variations.count; i++) {
            put_fault(out, design, &variations.list[i]);
        }
        cs_text_puts(out, "]");
    }
    cs_text_puts(out, "}");
}

/* Each step is an action, with the time from the start of the operation or from the end of the step
 * that it follows. */
static void put_operation(struct cs_text *out, const struct cs_design *design,
                          const struct cs_operation *operation)
{
    cs_json_text(out, "name", operation->name);
    cs_json_begin(out, "steps", "[");
    for (size_t i = 0; i < operation->n_steps; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_integer(out, "delay_us", operation->steps[i].delay);
        if (operation->steps[i].when == CS_WHEN_FINISHED) {
            cs_json_integer(out, "afterStep", operation->steps[i].after);
        }
        cs_fault_action_json(out, "action", design, &operation->steps[i]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_failure(struct cs_text *out, const struct cs_design *design,
                        const struct cs_failure *failure)
{
    cs_json_begin(out, nullptr, "{");
    put_operation(out, design, &failure->fault);
    cs_json_text(out, "title", failure->title);
    cs_json_text(out, "kind", failure->kind);
    cs_json_text(out, "component", failure->part == nullptr ? nullptr : failure->part->id);
    cs_json_flag(out, "planned", failure->planned);
    cs_json_text(out, "process", failure->hazard == nullptr ? nullptr : failure->hazard->name);
    cs_json_begin(out, "repair", failure->repair.n_steps == 0 ? "null" : "{");
    if (failure->repair.n_steps > 0) {
        put_operation(out, design, &failure->repair);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "}");
}

static void put_catalogue(struct cs_text *out, const struct cs_catalogue *catalogue)
{
    cs_json_begin(out, "failures", "[");
    for (size_t i = 0; i < catalogue->count; i++) {
        put_failure(out, catalogue->parts->design, &catalogue->list[i]);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "notSimulated", "[");
    for (size_t i = 0; i < catalogue->n_left_out; i++) {
        cs_json_text(out, nullptr, catalogue->left_out[i]);
    }
    cs_text_puts(out, "]");
}

/* Until when the scenario has to run to show the consequences of its actions. */
static cs_time until_of(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    cs_time last = 0;
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (!action->of_hazard && action->when == CS_WHEN_AT && action->delay > last) {
            last = action->delay;
        }
    }
    return cs_what_if_until(arena, scenario, last);
}

/* `scenario`: NULL for a design. */
static void put_list(struct cs_text *out, struct cs_arena *arena,
                     const struct cs_catalogue *catalogue, const struct cs_scenario *scenario)
{
    const struct cs_part_list *list = catalogue->parts;
    const struct cs_design *design = list->design;
    cs_text_puts(out, "{");
    cs_json_text(out, "title", design->title);
    cs_json_text(out, "cluster", design->name);
    cs_json_text(out, "windowsServer", cs_windows_name(design->windows));
    if (scenario != nullptr) {
        cs_json_integer(out, "consequencesUntil_us", until_of(arena, scenario));
    }
    cs_json_begin(out, "components", "[");
    for (size_t i = 0; i < list->count; i++) {
        put_part(out, arena, design, &list->parts[i]);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "services", "[");
    for (size_t i = 0; i < list->n_services; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", list->services[i].id);
        cs_json_text(out, "name", list->services[i].name);
        cs_json_text(out, "users", list->services[i].users);
        struct cs_service_target target = {.subject = list->services[i].id};
        cs_target_find_data(arena, design, &target);
        cs_json_flag(out, "storesData", target.n_databases > 0 || target.unstored != nullptr);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    put_catalogue(out, catalogue);
    cs_text_puts(out, "}\n");
}

/* ---- Text ---- */

static void print_left_out(struct cs_paper *paper, struct cs_arena *arena,
                           const struct cs_catalogue *catalogue)
{
    struct cs_text text = {0};
    for (size_t i = 0; i < catalogue->n_left_out; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "Not simulated: " : "; ", catalogue->left_out[i]);
    }
    cs_text_puts(&text, ".");
    cs_paper_gap(paper);
    cs_paper_text(paper, 0, CS_INK_PLAIN, cs_text_keep(arena, &text));
}

/* As `run --fault` takes it, and as actions of scenarios. */
static void print_failure(struct cs_paper *paper, struct cs_arena *arena,
                          const struct cs_design *design, const struct cs_failure *failure)
{
    enum { TITLE = 36 };
    const struct cs_cell cells[] = {
        {failure->type == nullptr ? failure->title : failure->label, TITLE, CS_INK_PLAIN},
        {failure->fault.name, 0, CS_INK_PLAIN}};
    cs_paper_row(paper, 2, cells, CS_LEN(cells));
    for (size_t i = 0; i < failure->fault.n_steps; i++) {
        const struct cs_action_spec *step = &failure->fault.steps[i];
        struct cs_text action = {0};
        char delay[32];
        cs_fault_action_json(&action, nullptr, design, step);
        if (step->delay > 0) {
            cs_text_printf(&action, " after %s",
                           cs_duration_text(step->delay, delay, sizeof delay));
        }
        if (step->when == CS_WHEN_FINISHED) {
            cs_text_printf(&action, ", from the end of step %d", step->after + 1);
        }
        cs_paper_text(paper, 4, CS_INK_FAINT, cs_text_keep(arena, &action));
    }
    if (failure->repair.n_steps > 0) {
        cs_paper_text(paper, 4, CS_INK_FAINT,
                      cs_arena_printf(arena, "Repair: %s", failure->repair.name));
    }
}

/* The part under which a failure is shown; NULL: under "Other failures". */
static const struct cs_design_part *heading_of(const struct cs_failure *failure)
{
    return failure->type == nullptr ? nullptr : failure->part;
}

static void print_variations(struct cs_paper *paper, struct cs_arena *arena,
                             const struct cs_part_list *parts)
{
    cs_paper_gap(paper);
    cs_paper_text(paper, 0, CS_INK_BOLD, "Further faults on request");
    cs_paper_text(paper, 2, CS_INK_PLAIN,
                  "With Break, the target doesn't start. With Block, it runs but serves nobody. "
                  "These faults have no rate, so campaigns and weak-points leave them out.");
    for (const struct cs_design_part *it = parts->parts; it < parts->parts + parts->count; it++) {
        const struct cs_variations all = cs_variations_of(arena, parts->design, it, NODES_OFFERED);
        for (const struct cs_fault *fault = all.list; fault < all.list + all.count; fault++) {
            cs_paper_text(paper, 4, CS_INK_PLAIN,
                          cs_variation_spelling(arena, parts->design, &fault->action));
        }
    }
}

static void print_details(struct cs_paper *paper, struct cs_arena *arena,
                          const struct cs_catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_design_part *part = heading_of(&catalogue->list[i]);
        if (i == 0 || part != heading_of(&catalogue->list[i - 1])) {
            if (i > 0) {
                cs_paper_gap(paper);
            }
            cs_paper_text(paper, 0, CS_INK_BOLD,
                          part == nullptr ? "Other failures"
                                          : cs_arena_printf(arena, "%s (%s)", part->name,
                                                            cs_part_kinds[part->kind].name));
        }
        print_failure(paper, arena, catalogue->parts->design, &catalogue->list[i]);
    }
    print_variations(paper, arena, catalogue->parts);
    print_left_out(paper, arena, catalogue);
}

struct screen {
    struct cs_arena *arena;
    const struct cs_catalogue *catalogue;
    const char *details;
    const char *all;     /* simulates every failure */
    const char *example; /* simulates a failure; NULL: the file is a scenario */
};

/* The first screen has a row for each kind of part, and with CS_PT_NONE for what affects several.
 */
static bool is_in_row(const struct cs_failure *failure, enum cs_part_id row)
{
    return !failure->planned &&
           (failure->part == nullptr ? CS_PT_NONE : failure->part->kind) == row;
}

enum { COUNT = 14 }; /* the width of the first column */

/* "2 nodes  Server hardware failure, Not responding …". */
static void print_row(struct cs_paper *paper, const struct screen *screen, enum cs_part_id row)
{
    enum { KINDS_SHOWN = 12 };
    const struct cs_catalogue *catalogue = screen->catalogue;
    const char *kinds[KINDS_SHOWN + 1];
    size_t n_kinds = 0;
    struct cs_text titles = {0};
    for (size_t i = 0; i < catalogue->count && n_kinds <= KINDS_SHOWN; i++) {
        const struct cs_failure *failure = &catalogue->list[i];
        bool is_new = is_in_row(failure, row);
        for (size_t k = 0; k < n_kinds && is_new; k++) {
            is_new = strcmp(kinds[k], failure->label) != 0;
        }
        if (is_new) {
            kinds[n_kinds++] = failure->label;
            cs_text_printf(&titles, "%s%s", n_kinds == 1 ? "" : ", ",
                           n_kinds > KINDS_SHOWN ? "and more" : failure->label);
        }
    }
    size_t count = 0;
    for (size_t i = 0; i < catalogue->parts->count; i++) {
        const struct cs_design_part *part = &catalogue->parts->parts[i];
        count += part->kind == row && part->n_faults > 0;
    }
    if (n_kinds > 0) {
        const struct cs_part_kind *kind = &cs_part_kinds[row];
        const char *label = row == CS_PT_NONE
                                ? "Other"
                                : cs_arena_printf(screen->arena, "%zu %s", count,
                                                  count == 1 ? kind->one : kind->many);
        const struct cs_cell cells[] = {{label, COUNT, CS_INK_BOLD},
                                        {cs_text_keep(screen->arena, &titles), 0, CS_INK_PLAIN}};
        cs_paper_row(paper, 2, cells, CS_LEN(cells));
    }
}

static void print_screen(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_part_list *parts = screen->catalogue->parts;
    bool is_printed[CS_PART_KINDS] = {false};
    const struct cs_design *design = parts->design;
    cs_paper_text(paper, 0, CS_INK_BOLD,
                  cs_arena_printf(screen->arena, "%s: %zu possible failures",
                                  design->title == nullptr ? design->name : design->title,
                                  screen->catalogue->n_failures));
    cs_paper_gap(paper);
    for (size_t i = 0; i < parts->count; i++) {
        enum cs_part_id kind = parts->parts[i].kind;
        if (!is_printed[kind]) {
            print_row(paper, screen, kind);
            is_printed[kind] = true;
        }
    }
    print_row(paper, screen, CS_PT_NONE);
    const struct cs_cell further[] = {
        {"On request", COUNT, CS_INK_BOLD},
        {"A service doesn't start, or serves nobody, on one machine or on all", 0, CS_INK_PLAIN}};
    cs_paper_row(paper, 2, further, CS_LEN(further));
    print_left_out(paper, screen->arena, screen->catalogue);
    cs_paper_gap(paper);
    if (screen->example != nullptr) {
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Simulate one of them:");
        cs_screen_command(paper, screen->example, "Use `clustersim run` with --fault.");
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN, "Simulate all of them, alone and in pairs:");
    cs_screen_command(paper, screen->all, "Use `clustersim weak-points` with the same file.");
    cs_paper_text(paper, 0, CS_INK_PLAIN, "Show all of them:");
    cs_screen_command(paper, screen->details, "Add --details to the same command.");
}

/* ---- The command ---- */

/* The command that simulates the first failure of the design; there is always the site's. */
static const char *example(const struct cs_args *args, const struct cs_catalogue *catalogue)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "clustersim run");
    cs_add_path(&text, args->operands[0]);
    cs_text_puts(&text, " --fault");
    cs_add_word(&text, catalogue->list[0].fault.name);
    return cs_text_keep(args->arena, &text);
}

static const char *weak_points(const struct cs_args *args)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "clustersim weak-points");
    cs_add_path(&text, args->typed[0]);
    for (size_t i = 0; i < args->n_given; i++) {
        if (strcmp(args->given[i].option->name, "set") == 0) {
            cs_add_option(&text, "set", args->given[i].value);
        }
    }
    return cs_text_keep(args->arena, &text);
}

static int command(const struct cs_args *args)
{
    struct cs_text out = {0};
    struct cs_paper paper;
    struct cs_diags diags;
    const struct cs_scenario *scenario = nullptr;
    const struct cs_design *design = nullptr;
    struct cs_load_options options = cs_load_options_of(args);
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    cs_diags_init(&diags, args->arena);
    if (!cs_any_load(args->arena, args->operands[0], &options, &diags, &scenario, &design)) {
        return cs_say_diags(&diags);
    }
    cs_warnings_note(&diags);
    const struct cs_catalogue *list = cs_catalogue_of(args->arena, design);
    if (cs_args_has(args, "json")) {
        put_list(&out, args->arena, list, scenario);
    } else if (cs_args_has(args, "details")) {
        print_details(&paper, args->arena, list);
    } else {
        const struct screen screen = {
            args->arena, list, cs_command_with(args, args->arena, "--details"), weak_points(args),
            scenario == nullptr ? example(args, list) : nullptr};
        print_screen(&paper, &screen);
    }
    cs_warnings_print(args, &paper);
    int status = cs_put(&out, CS_EXIT_HELD);
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_DETAILS_OPTION,
    CS_SET_OPTION("design"),
    {"json", nullptr, "print a JSON object"},
    CS_WIDTH_OPTION,
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_END,
};

static const char *const examples[] = {
    "clustersim faults scenarios/designs/xprotect.json",
    "List what can fail in an XProtect installation",
    "clustersim faults plan.json --details",
    "Show the action of each failure, for use in a scenario",
    nullptr,
};

const struct cs_command cs_command_faults = {
    .name = "faults",
    .operands = "FILE",
    .summary = "list the components of a design and how each can fail",
    .text = "Lists the failures that can be simulated with a design, or with the design of a "
            "scenario. Each has an action that can be copied into a scenario. Failures that "
            "cannot occur in this design are left out, and those that cannot be simulated are "
            "named.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = 1,
    .run = command,
};
