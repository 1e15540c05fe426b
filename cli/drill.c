/* clustersim drill: writes the script that times a scenario on a real cluster. */
#include <string.h>

#include "cli/input.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/warnings.h"
#include "language/numbers.h"
#include "oracle/polled/judge.h"
#include "reports/drill/report.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/json.h"
#include "study/drill/plan.h"

/* An error for each step that the drill can't have, or only in a laboratory. */
static int refuse_steps(const struct cs_args *args, const struct cs_drill_plan *plan)
{
    struct cs_diags diags;
    cs_diags_init(&diags, args->arena);
    const struct cs_tester_step *last = nullptr; /* the repetitions of an action share its line */
    for (const struct cs_tester_step *it = plan->steps; it < plan->steps + plan->n_steps; it++) {
        if ((it->refusal == nullptr && (it->risk == nullptr || plan->is_for_laboratory)) ||
            (last != nullptr && last->action->line == it->action->line &&
             last->action->verb == it->action->verb)) {
            continue;
        }
        last = it;
        struct cs_text message = {0};
        const char *text = it->refusal != nullptr
                               ? it->refusal
                               : cs_arena_printf(
                                     args->arena,
                                     "This step is not known to be safe. %s On a cluster that you "
                                     "can afford to damage, add --laboratory.",
                                     it->risk);
        cs_paper_clean(&message, text);
        const ptrdiff_t place = it->action - plan->scenario->actions - it->action->repetitions;
        cs_diags_add(
            &diags, &(struct cs_diag){.file = plan->scenario->file,
                                      .line = it->action->line,
                                      .column = it->action->line > 0,
                                      .path = cs_arena_printf(args->arena, "$.actions[%td]", place),
                                      .message = cs_text_keep(args->arena, &message)});
    }
    return cs_diags_any(&diags) ? cs_say_diags(&diags) : CS_EXIT_HELD;
}

static void print_steps(struct cs_paper *paper, struct cs_arena *arena,
                        const struct cs_drill_plan *plan)
{
    enum { MOST_SHOWN = 9, NUMBER = 3 };
    const size_t shown = plan->n_steps > MOST_SHOWN ? MOST_SHOWN - 1 : plan->n_steps;
    for (size_t i = 0; i < shown; i++) {
        const struct cs_tester_step *it = &plan->steps[i];
        const struct cs_cell cells[] = {
            {cs_arena_printf(arena, "%zu.", i + 1), NUMBER, CS_INK_PLAIN},
            {cs_arena_printf(arena, "%s%s", it->text,
                             it->risk == nullptr ? "" : " Only for a laboratory."),
             0, it->risk == nullptr ? CS_INK_PLAIN : CS_INK_BAD}};
        cs_paper_row(paper, 2, cells, CS_LEN(cells));
    }
    if (plan->n_steps > MOST_SHOWN) {
        cs_paper_text(paper, 2, CS_INK_PLAIN,
                      cs_arena_printf(arena, "The script has all %zu steps.", plan->n_steps));
    }
}

static void print_screen(struct cs_paper *paper, struct cs_arena *arena,
                         const struct cs_drill_plan *plan, const char *file)
{
    const struct cs_trace *trace = plan->simulated->trace;
    const struct cs_judgement *simulated = cs_oracle_judge(arena, trace);
    const struct cs_polled_judgement *judgement = cs_polled_judge(
        arena, &(struct cs_polled_request){cs_probes_watched(arena, &plan->probes), trace,
                                           simulated, false});
    cs_paper_text(paper, 0, CS_INK_BOLD,
                  cs_arena_printf(arena, "Wrote %s: %s", file, plan->scenario->title));
    print_steps(paper, arena, plan);
    cs_paper_gap(paper);
    const cs_time least = plan->watch_least + CS_DRILL_QUIET;
    cs_paper_text(
        paper, 0, CS_INK_PLAIN,
        cs_arena_printf(
            arena, "The script only observes, and you perform the steps. It watches for %s%s%s.",
            least >= plan->watch_after
                ? ""
                : cs_arena_printf(arena, "about %s if everything comes back, and for at most ",
                                  cs_say_span(arena, (double)(least - least % CS_MINUTE))),
            cs_say_span(arena, (double)plan->watch_after),
            plan->n_steps == 0 ? "" : " after the last step"));
    if (plan->probes.left_out != nullptr) {
        cs_paper_text(paper, 0, CS_INK_DOUBT, plan->probes.left_out);
    }
    if (plan->hides_effect) {
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      "No probe sees an effect of these steps, so the drill cannot pass. It can "
                      "only show that they disturb nothing else.");
    }
    for (size_t i = 0; i < plan->n_limits; i++) {
        cs_paper_text(paper, 0, CS_INK_DOUBT, plan->limits[i]);
    }
    if (simulated->exit_status != CS_EXIT_HELD) {
        cs_paper_text(
            paper, 0, CS_INK_BAD,
            "This scenario does not pass in the simulation, so a healthy cluster may fail it too. "
            "See why with `clustersim run`, and check that \"until\" leaves time to recover.");
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  "No drill has run on a real cluster yet. Read the script, and run it in "
                  "PowerShell on a computer that no step affects. Then give its record to "
                  "`clustersim judge`.");
    cs_drill_print_checks(paper, arena, judgement);
}

/* Whether nothing is lost with the file: it is empty, or a script that can be written again. */
static bool is_replaceable(struct cs_arena *arena, const char *file)
{
    struct cs_text bytes = {0};
    const bool is_replaceable = cs_file_read_regular(file, CS_JSON_BYTES, &bytes) == nullptr &&
                                (bytes.length == 0 ||
                                 cs_drill_script_is_unedited(arena, bytes.bytes, bytes.length));
    cs_text_free(&bytes);
    return is_replaceable;
}

/* Returns CS_EXIT_USAGE after a message if the script must not be written to `file`. */
static int check_output(const struct cs_args *args, const char *file)
{
    if (file[0] == '\0') {
        return cs_usage_error(args, "--out requires a file name, or - for standard output");
    }
    if (!cs_args_has(args, "out") && !cs_outputs_reserve("out", file)) {
        return CS_EXIT_USAGE;
    }
    if (strcmp(file, "-") == 0 || cs_os_type(file) != CS_OS_FILE || cs_args_has(args, "force") ||
        is_replaceable(args->arena, file)) {
        return CS_EXIT_HELD;
    }
    return cs_usage_error(args,
                          "%s was edited, or is not a script with the checksum of drill: choose "
                          "another name with -o, or add --force to overwrite it",
                          file);
}

static int command(const struct cs_args *args)
{
    int status = CS_EXIT_HELD;
    struct cs_text out = {0}, script = {0};
    struct cs_paper paper;
    const char *file = cs_args_has(args, "out") ? cs_args_value(args, "out") : "drill.ps1";
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (check_output(args, file) != CS_EXIT_HELD) {
        return CS_EXIT_USAGE;
    }
    const struct cs_source *source = cs_open_input(args, args->arena, args->operands[0],
                                                   CS_SOURCE_SCENARIO);
    const struct cs_scenario *scenario = cs_input_scenario(args->arena, source, &status);
    if (scenario == nullptr) {
        return status;
    }
    const struct cs_drill_plan *plan = cs_drill_plan_make(args->arena, scenario,
                                                          cs_args_has(args, "laboratory"));
    status = refuse_steps(args, plan);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    cs_drill_script(args->arena, plan, source, &script);
    if (strcmp(file, "-") == 0) {
        status = cs_put(&script, status);
        cs_text_free(&script);
        return status;
    }
    cs_output_add_script(file, &script);
    status = cs_outputs_write(status);
    if (status == CS_EXIT_HELD) {
        print_screen(&paper, args->arena, plan, file);
        cs_warnings_print(args, &paper);
        status = cs_put(&out, status);
    }
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    {"out", cs_script_output, "the script; - prints it (default: drill.ps1)"},
    {"force", nullptr, "overwrite a script that was edited, or a file that drill did not write"},
    {"laboratory", nullptr, "allow steps that can damage the cluster or its data"},
    CS_SET_OPTION("design or scenario"),
    CS_WIDTH_OPTION,
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_END};

static const char *const examples[] = {
    "clustersim drill scenarios/xprotect/xp-node-restart.json -o drill.ps1",
    "Write the script for a restart of both nodes",
    "clustersim drill scenarios/xprotect/xp-disk-lost.json --laboratory",
    "The same for a test that risks data",
    nullptr,
};

const struct cs_command cs_command_drill = {
    .name = "drill",
    .operands = "SCENARIO",
    .summary = "write a script that times a scenario on a real cluster",
    .text = "Writes a PowerShell script that shows each step of the scenario, and records what the "
            "cluster, SQL Server and XProtect do while you perform it. The script changes nothing. "
            "`clustersim judge` then applies the scenario's expectations to its record.\n"
            "A step that the acceptance test plan would not allow needs --laboratory. No drill has "
            "run on a real cluster yet.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = 1,
    .run = command,
};
