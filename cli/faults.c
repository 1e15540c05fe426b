#include "study/faults/faults.h"

#include <string.h>

#include "cli/cli.h"
#include "cli/options.h"
#include "cli/paths.h"
#include "cli/warnings.h"
#include "reports/language/screen.h"
#include "sim/base/json_writer.h"
#include "study/faults/duration.h"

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
    return titles[verb] == NULL ? cs_verbs[verb].name : titles[verb];
}

static void put_fault(struct cs_text *out, const struct cs_design *design,
                      const struct cs_fault *fault)
{
    cs_json_begin(out, NULL, "{");
    cs_json_text(out, "title", fault->title);
    if (cs_fault_is_planned(fault) && fault->repair.verb != CS_VERBS) {
        cs_json_text(out, "repairTitle", end_title(fault->repair.verb));
    }
    cs_json_text(out, "meaning", cs_verbs[fault->type->verb].meaning);
    cs_fault_action_json(out, "action", design, &fault->action);
    if (fault->repair.verb == CS_VERBS) {
        cs_json_text(out, "repair", NULL);
    } else {
        cs_fault_action_json(out, "repair", design, &fault->repair);
    }
    cs_text_puts(out, "}");
}

static void put_part(struct cs_text *out, const struct cs_design *design,
                     const struct cs_design_part *part)
{
    cs_json_begin(out, NULL, "{");
    cs_json_text(out, "id", part->id);
    cs_json_text(out, "type", part->type);
    cs_json_text(out, "name", part->name);
    cs_json_text(out, "detail", part->detail);
    cs_json_text(out, "parent", part->parent);
    cs_json_text(out, "on", part->on);
    cs_json_begin(out, "nodes", "[");
    for (int n = 0; n < design->n_nodes; n++) {
        if ((part->nodes >> n & 1) != 0) {
            cs_json_text(out, NULL, design->nodes[n].name);
        }
    }
    cs_text_puts(out, "]");
    for (int planned = 0; planned < 2; planned++) {
        cs_json_begin(out, planned ? "operations" : "faults", "[");
        for (size_t i = 0; i < part->n_faults; i++) {
            if (cs_fault_is_planned(&part->faults[i]) == planned) {
                put_fault(out, design, &part->faults[i]);
            }
        }
        cs_text_puts(out, "]");
    }
    cs_text_puts(out, "}");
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
static void put_list(struct cs_text *out, struct cs_arena *arena, const struct cs_part_list *list,
                     const struct cs_scenario *scenario)
{
    const struct cs_design *design = list->design;
    cs_text_puts(out, "{");
    cs_json_text(out, "title", design->title);
    cs_json_text(out, "cluster", design->name);
    cs_json_text(out, "windowsServer", cs_windows_name(design->windows));
    if (scenario != NULL) {
        cs_json_integer(out, "consequencesUntil_us", until_of(arena, scenario));
    }
    cs_json_begin(out, "components", "[");
    for (size_t i = 0; i < list->count; i++) {
        put_part(out, design, &list->parts[i]);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "services", "[");
    for (size_t i = 0; i < list->n_services; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "id", list->services[i].id);
        cs_json_text(out, "name", list->services[i].name);
        cs_json_text(out, "users", list->services[i].users);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}\n");
}

/* ---- Text ---- */

/* Everything: for each part its faults, as `run --fault` takes them and as actions of scenarios. */
static void print_details(struct cs_paper *paper, struct cs_arena *arena,
                          const struct cs_part_list *list)
{
    enum { TITLE = 36 };
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_design_part *part = &list->parts[i];
        if (part->n_faults == 0) {
            continue;
        }
        if (paper->out->length > 0) {
            cs_paper_gap(paper);
        }
        cs_paper_text(paper, 0, CS_INK_BOLD,
                      cs_arena_printf(arena, "%s (%s)", part->name, part->type));
        for (size_t k = 0; k < part->n_faults; k++) {
            struct cs_text action = {0};
            cs_fault_action_json(&action, NULL, list->design, &part->faults[k].action);
            const char *spelling = cs_fault_spelling(arena, list->design, &part->faults[k].action);
            const struct cs_cell cells[] = {{part->faults[k].title, TITLE, CS_INK_PLAIN},
                                            {spelling, 0, CS_INK_PLAIN}};
            cs_paper_row(paper, 2, cells, CS_LEN(cells));
            cs_paper_text(paper, 4, CS_INK_FAINT, action.bytes);
            cs_text_free(&action);
            if (part->faults[k].repair.verb != CS_VERBS) {
                cs_paper_text(paper, 4, CS_INK_FAINT,
                              cs_arena_printf(
                                  arena, "Repair: %s",
                                  cs_fault_spelling(arena, list->design, &part->faults[k].repair)));
            }
        }
    }
}

struct screen {
    struct cs_arena *arena;
    const struct cs_part_list *list;
    const char *details;
    const char *example; /* simulates a failure; NULL: the file is a scenario */
};

static bool is_told(const struct cs_part_list *list, const struct cs_fault *fault, const char *type)
{
    for (size_t i = 0; i < list->count; i++) {
        for (size_t k = 0; k < list->parts[i].n_faults; k++) {
            const struct cs_fault *other = &list->parts[i].faults[k];
            if (strcmp(list->parts[i].type, type) == 0 && other->type == fault->type) {
                return other != fault;
            }
        }
    }
    return false;
}

/* A row of all parts of a type: "2 nodes  Power loss, Windows crash …". */
static void print_type(struct cs_paper *paper, const struct screen *screen, const char *type,
                       const char *one, const char *many)
{
    enum { COUNT = 14 };
    const struct cs_part_list *list = screen->list;
    struct cs_text titles = {0};
    size_t count = 0;
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_design_part *part = &list->parts[i];
        bool is = strcmp(part->type, type) == 0 && part->n_faults > 0;
        count += is;
        for (size_t k = 0; k < part->n_faults && is; k++) {
            if (!cs_fault_is_planned(&part->faults[k]) && !is_told(list, &part->faults[k], type)) {
                cs_text_printf(&titles, "%s%s", titles.length == 0 ? "" : ", ",
                               part->faults[k].type->title);
            }
        }
    }
    if (titles.length > 0) {
        const struct cs_cell cells[] = {
            {cs_arena_printf(screen->arena, "%zu %s", count, count == 1 ? one : many), COUNT,
             CS_INK_BOLD},
            {cs_text_keep(screen->arena, &titles), 0, CS_INK_PLAIN}};
        cs_paper_row(paper, 2, cells, CS_LEN(cells));
    }
}

static void print_screen(struct cs_paper *paper, const struct screen *screen)
{
    static const struct {
        const char *type, *one, *many;
    } types[] = {{"node", "node", "nodes"},
                 {"computer", "computer", "computers"},
                 {"network", "network", "networks"},
                 {"storage", "storage", "storages"},
                 {"controller", "controller", "controllers"},
                 {"disk", "disk", "disks"},
                 {"witness", "witness", "witnesses"},
                 {"group", "role", "roles"},
                 {"resource", "service", "services"},
                 {"component", "component", "components"},
                 {"database", "database", "databases"}};
    const struct cs_design *design = screen->list->design;
    cs_paper_text(paper, 0, CS_INK_BOLD,
                  cs_arena_printf(screen->arena, "%s: %zu possible failures",
                                  design->title == NULL ? design->name : design->title,
                                  screen->list->n_faults));
    cs_paper_gap(paper);
    for (size_t i = 0; i < CS_LEN(types); i++) {
        print_type(paper, screen, types[i].type, types[i].one, types[i].many);
    }
    cs_paper_gap(paper);
    if (screen->example != NULL) {
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Simulate one of them:");
        cs_screen_command(paper, screen->example, "Use `clustersim run` with --fault.");
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN, "Show all of them:");
    cs_screen_command(paper, screen->details, "Add --details to the same command.");
}

/* ---- The command ---- */

/* The command that simulates the first failure of the design; NULL: it has none. */
static const char *example(const struct cs_args *args, const struct cs_part_list *list)
{
    struct cs_text text = {0};
    for (size_t i = 0; i < list->count; i++) {
        if (list->parts[i].n_faults > 0) {
            const struct cs_action_spec *action = &list->parts[i].faults[0].action;
            cs_text_puts(&text, "clustersim run");
            cs_add_path(&text, args->operands[0]);
            cs_text_puts(&text, " --fault");
            cs_add_word(&text, cs_fault_spelling(args->arena, list->design, action));
            return cs_text_keep(args->arena, &text);
        }
    }
    return NULL;
}

static int command(const struct cs_args *args)
{
    struct cs_text out = {0};
    struct cs_paper paper;
    struct cs_diags diags;
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    struct cs_load_options options = cs_load_options_of(args);
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    cs_diags_init(&diags, args->arena);
    if (!cs_any_load(args->arena, args->operands[0], &options, &diags, &scenario, &design)) {
        return cs_say_diags(&diags);
    }
    cs_warnings_note(&diags);
    const struct cs_part_list *list = cs_parts_of(args->arena, design);
    if (cs_args_has(args, "json")) {
        put_list(&out, args->arena, list, scenario);
    } else if (cs_args_has(args, "details")) {
        print_details(&paper, args->arena, list);
    } else {
        const struct screen screen = {args->arena, list,
                                      cs_command_with(args, args->arena, "--details"),
                                      scenario == NULL ? example(args, list) : NULL};
        print_screen(&paper, &screen);
    }
    cs_warnings_print(args, &paper);
    int status = cs_put(&out, CS_EXIT_HELD);
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_DETAILS_OPTION, CS_SET_OPTION("design"), {"json", NULL, "print a JSON object"},
    CS_WIDTH_OPTION,   CS_HELP_OPTION,          CS_END,
};

static const char *const examples[] = {
    "clustersim faults scenarios/designs/xprotect.json",
    "List what can fail in an XProtect installation",
    "clustersim faults plan.json --details",
    "Show the action of each failure, for use in a scenario",
    NULL,
};

const struct cs_command cs_command_faults = {
    .name = "faults",
    .operands = "FILE",
    .summary = "list the components of a design and how each can fail",
    .text = "Lists the failures that can be simulated with a design, or with the design of a "
            "scenario. Each has an action that can be copied into a scenario. Failures that "
            "cannot occur in this design are left out.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = 1,
    .run = command,
};
