/* cli/import.c: the command `import`: a design, durations and incidents from a real cluster. */
#include <string.h>

#include "cli/import/design_file.h"
#include "cli/import/files.h"
#include "cli/import/incident.h"
#include "cli/import/replay.h"
#include "cli/import/table.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/patterns.h"
#include "cli/recorders.h"
#include "cli/warnings.h"
#include "import/collector/collector.h"
#include "import/design/design.h"
#include "import/incidents/incidents.h"
#include "import/trace/trace.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/file.h"
#include "study/readiness.h"

/* What the command line asks for, and what was found. */
struct order {
    const struct cs_args *args;
    struct cs_import_options reading;
    struct cs_report_wish reports;
    const char *out, *trace_file;   /* NULL: not given */
    const struct cs_source *source; /* of --design; NULL: not given */
    const char *design_json;        /* for `found.design_file` */
    uint64_t number;                /* of the incident; 0: not given */
    struct cs_import_report found;
    struct cs_incident_report chosen;
    const struct cs_trace *trace; /* of the chosen incident */
    bool is_table;                /* of recording servers: table.h has done the rest */
};

static bool is_stdout(const char *path)
{
    return cs_same_text(path, "-");
}

static int put_text(const char *string)
{
    struct cs_text text = {0};
    cs_text_puts(&text, string);
    int status = cs_put(&text, CS_EXIT_HELD);
    cs_text_free(&text);
    return status;
}

/* ---- The options ---- */

static int check_replay(const struct cs_args *args)
{
    const char *save = cs_args_value(args, "save");
    if (!cs_args_has(args, "replay") && (save != nullptr || cs_args_has(args, "set"))) {
        return cs_usage_error(args, "--%s applies to a replay: add --replay",
                              save != nullptr ? "save" : "set");
    }
    if (save != nullptr && !cs_is_json_name(save)) {
        return cs_usage_error(args,
                              "--save \"%s\": expected a file name ending in .json for the "
                              "scenario",
                              save);
    }
    if (cs_same_text(cs_args_value(args, "design"), "")) {
        return cs_usage_error(args, "--design requires the file of a design");
    }
    return CS_EXIT_HELD;
}

static int check_combinations(const struct order *order)
{
    const struct cs_args *args = order->args;
    if (args->n_operands == 0) {
        return cs_usage_error(args, "import requires the collector's folder, or logs; "
                                    "clustersim import --collector prints the collector");
    }
    if (order->out != nullptr && !is_stdout(order->out) && !cs_is_json_name(order->out)) {
        return cs_usage_error(args,
                              "-o \"%s\": expected a file name ending in .json for the design; "
                              "--report FILE writes the report of an incident",
                              order->out);
    }
    if (cs_same_text(order->trace_file, "") || cs_same_text(order->reading.node, "")) {
        return cs_usage_error(args, "--%s requires a name",
                              cs_same_text(order->trace_file, "") ? "trace" : "node");
    }
    bool prints_more = is_stdout(order->trace_file) || cs_args_has(args, "json");
    if (is_stdout(order->out) ? prints_more
                              : is_stdout(order->trace_file) && cs_args_has(args, "json")) {
        return cs_usage_error(args, "only one of -o -, --trace - and --json can use standard "
                                    "output: write the others to files");
    }
    if (cs_args_has(args, "force") && order->out == nullptr && !cs_args_has(args, "save")) {
        return cs_usage_error(args, "--force replaces the design that -o FILE names: add -o FILE");
    }
    return check_replay(args);
}

static int read_options(struct order *order)
{
    const struct cs_args *args = order->args;
    order->out = cs_args_value(args, "out");
    order->trace_file = cs_args_value(args, "trace");
    order->reading.node = cs_args_value(args, "node");
    order->reading.has_offset = cs_args_has(args, "log-zone");
    order->reading.has_errorlog_offset = cs_args_has(args, "errorlog-zone");
    order->reading.has_event_offset = cs_args_has(args, "event-zone");
    int status = check_combinations(order);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    if (!cs_detail_check(args) ||
        !cs_args_number(args, "incident", 1, UINT32_MAX, &order->number) ||
        !cs_args_zone(args, "zone", &order->found.zone_minutes) ||
        !cs_args_zone(args, "log-zone", &order->reading.offset_minutes) ||
        !cs_args_zone(args, "errorlog-zone", &order->reading.errorlog_offset_minutes) ||
        !cs_args_zone(args, "event-zone", &order->reading.event_offset_minutes)) {
        return CS_EXIT_USAGE;
    }
    return cs_campaign_wish_read(args, "report", CS_OF_INCIDENT, &order->reports, &status)
               ? cs_outputs_check_folders()
               : status;
}

/* The command that reads the same files in the same way. */
static const char *command_of(const struct cs_args *args)
{
    static const char *const names[] = {"node", "log-zone", "errorlog-zone", "event-zone", "zone"};
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim import");
    for (size_t i = 0; i < args->n_operands; i++) {
        cs_add_path(&command, args->typed[i]);
    }
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (cs_args_has(args, names[i])) {
            cs_add_option(&command, names[i], cs_args_value(args, names[i]));
        }
    }
    return cs_text_keep(args->arena, &command);
}

/* ---- The design and the incident ---- */

static bool asks_for_incident(const struct order *order)
{
    return order->number > 0 || order->reports.n_files > 0 || order->trace_file != nullptr ||
           cs_args_has(order->args, "replay");
}

static bool wants_design(const struct order *order)
{
    return order->out != nullptr ||
           (!asks_for_incident(order) && !cs_args_has(order->args, "json"));
}

static int choose_design_file(struct order *order, const char *stem, const char *json)
{
    order->design_json = json;
    order->found.design_file = cs_design_file_choose(order->args, "out", stem, json);
    return order->found.design_file == nullptr ? CS_EXIT_USAGE : CS_EXIT_HELD;
}

/* "plan-measured" of "plan.json", in the working folder. */
static int make_copy(struct order *order)
{
    const struct cs_args *args = order->args;
    const char *name = cs_path_base(cs_source_path(order->source));
    const size_t length = strlen(name) - (cs_is_json_name(name) ? strlen(".json") : 0);
    if (!wants_design(order)) {
        return CS_EXIT_HELD;
    }
    order->found.copy = cs_import_measure(args, order->source, &order->found.durations);
    return order->found.copy == nullptr
               ? CS_EXIT_USAGE
               : choose_design_file(
                     order, cs_arena_printf(args->arena, "%.*s-measured", (int)length, name),
                     order->found.copy->json);
}

static struct cs_import_readiness readiness_of(struct cs_arena *arena, const char *design)
{
    const struct cs_source *source = cs_source_what_if(
        arena,
        cs_source_of_bytes(arena, "design.json", CS_SOURCE_DESIGN, design, strlen(design),
                           &(struct cs_load_options){.is_as_found = true}),
        &(struct cs_what_if){.until = CS_HOUR});
    const struct cs_scenario *scenario = cs_source_scenario(arena, source, CS_NO_CHANGES, nullptr);
    if (scenario == nullptr) {
        return (struct cs_import_readiness){};
    }
    const struct cs_readiness it = cs_readiness_of(scenario);
    return (struct cs_import_readiness){true, it.role, it.node, it.is_certain,
                                        cs_state_text(arena, scenario->design)};
}

static int make_design(struct order *order, const struct cs_import *import)
{
    struct cs_import_report *found = &order->found;
    const struct cs_configuration *configuration = cs_import_configuration(import);
    const struct cs_log_file *invalid = cs_import_invalid_configuration(import);
    if (configuration == nullptr && invalid != nullptr) {
        found->no_design = cs_arena_printf(order->args->arena, "%s can't be used.", invalid->name);
        if (order->out != nullptr) {
            cs_say("%s: %s", invalid->name, invalid->problem);
        }
        return order->out == nullptr ? CS_EXIT_HELD : CS_EXIT_USAGE;
    }
    if (configuration == nullptr) {
        return order->out == nullptr
                   ? CS_EXIT_HELD
                   : cs_usage_error(order->args,
                                    "-o %s: logs alone give no design; run the script that "
                                    "clustersim import --collector prints, and import its folder",
                                    order->out);
    }
    struct cs_text why = {0};
    found->design = cs_design_import(configuration, found->evidence, &found->durations, &why);
    const char *reason = cs_text_keep(order->args->arena, &why);
    if (found->design == nullptr) {
        found->no_design = reason;
        if (order->out != nullptr || found->evidence->n_periods == 0) {
            cs_say("%s", reason);
            return CS_EXIT_USAGE;
        }
        return CS_EXIT_HELD;
    }
    found->readiness = readiness_of(order->args->arena, found->design->json);
    return wants_design(order)
               ? choose_design_file(order, cs_design_file_stem(found->design->cluster),
                                    found->design->json)
               : CS_EXIT_HELD;
}

static int choose_incident(struct order *order)
{
    const struct cs_args *args = order->args;
    const struct cs_incident_list *incidents = &order->found.incidents;
    if (incidents->count == 0) {
        cs_say("found no incident in these files; %s shows what was read", order->found.command);
        return CS_EXIT_USAGE;
    }
    if (order->number > incidents->count) {
        cs_say("--incident %llu: the last incident is number %zu; %s lists them",
               (unsigned long long)order->number, incidents->count, order->found.command);
        return CS_EXIT_USAGE;
    }
    const struct cs_incident *incident = order->number > 0
                                             ? cs_incident_at(incidents, (size_t)order->number - 1)
                                             : cs_incident_worst(incidents);
    order->trace = cs_incident_trace(args->arena, incident);
    order->chosen = (struct cs_incident_report){
        .incident = incident,
        .cover = &order->reports.cover,
        .judgement = cs_oracle_judge(args->arena, order->trace),
        .zone_minutes = order->found.zone_minutes,
        .is_written = order->reports.n_files > 0,
    };
    order->found.chosen = &order->chosen;
    return CS_EXIT_HELD;
}

static int replay(struct order *order, const struct cs_import *import)
{
    const struct cs_args *args = order->args;
    struct cs_incident_report *chosen = &order->chosen;
    int status = cs_import_replay(args, import, order->source, chosen);
    if (status == CS_EXIT_HELD && cs_args_has(args, "save")) {
        chosen->scenario_file = cs_design_file_choose(args, "save", nullptr,
                                                      chosen->replay->trials->scenario);
        status = chosen->scenario_file == nullptr ? CS_EXIT_USAGE : status;
    }
    return status;
}

static int examine(struct order *order)
{
    struct cs_arena *arena = order->args->arena;
    struct cs_import *import = cs_import_new(arena, &order->reading);
    struct cs_import_report *found = &order->found;
    int status = CS_EXIT_HELD;
    found->evidence = cs_import_operands(order->args, import, &status);
    if (found->evidence == nullptr) {
        return status;
    }
    if (!cs_import_has_logs(found->evidence)) {
        order->is_table = order->args->n_operands == 1 &&
                          cs_file_is_regular(order->args->operands[0]) &&
                          cs_import_table(order->args, &status);
        return order->is_table ? status : cs_import_say_problems(found->evidence);
    }
    if (cs_args_has(order->args, "sheet")) {
        return cs_usage_error(
            order->args, "--sheet applies to a table of recording servers, and these are logs");
    }
    if (cs_args_has(order->args, "design")) {
        order->source = cs_import_open_design(order->args, &status);
        if (order->source == nullptr) {
            return status;
        }
    }
    found->command = command_of(order->args);
    found->durations = cs_durations_measure(arena, found->evidence);
    found->incidents = cs_incidents_survey(arena, found->evidence);
    status = order->source != nullptr ? make_copy(order) : make_design(order, import);
    status = status == CS_EXIT_HELD && asks_for_incident(order) ? choose_incident(order) : status;
    return status == CS_EXIT_HELD && cs_args_has(order->args, "replay") ? replay(order, import)
                                                                        : status;
}

/* ---- The results ---- */

static int write_files(const struct order *order)
{
    int status = CS_EXIT_HELD;
    if (order->reports.n_files > 0) {
        status = cs_incident_collect(order->args, &order->reports, &order->chosen);
    }
    if (order->trace_file != nullptr && !is_stdout(order->trace_file)) {
        struct cs_text bytes = {0};
        cs_trace_text(order->trace, &bytes);
        cs_output_add(nullptr, order->trace_file, &bytes);
    }
    status = cs_outputs_write(status);
    if (status == CS_EXIT_HELD && order->chosen.scenario_file != nullptr) {
        status = cs_design_file_write(order->chosen.scenario_file,
                                      order->chosen.replay->trials->scenario);
    }
    const char *path = order->found.design_file;
    return status == CS_EXIT_HELD && path != nullptr && !is_stdout(path)
               ? cs_design_file_write(path, order->design_json)
               : status;
}

static void print(const struct order *order, struct cs_paper *paper)
{
    const struct cs_args *args = order->args;
    if (is_stdout(order->out)) {
        cs_text_puts(paper->out, order->design_json);
        return;
    }
    if (is_stdout(order->trace_file)) {
        cs_trace_text(order->trace, paper->out);
        return;
    }
    if (cs_args_has(args, "json")) {
        cs_import_json(paper->out, &order->found);
        cs_text_puts(paper->out, "\n");
    } else if (cs_detail_of(args) != CS_DETAIL_QUIET) {
        cs_import_print(paper, &order->found, cs_detail_of(args) >= CS_DETAIL_FULL);
    }
    cs_warnings_print(args, paper);
}

static int command(const struct cs_args *args)
{
    if (cs_args_has(args, "collector")) {
        return args->n_operands == 0 && args->n_given == 1
                   ? put_text(cs_collector_script)
                   : cs_usage_error(args, "--collector takes no files and no other options; save "
                                          "the script with > collect.ps1");
    }
    struct order order = {.args = args};
    struct cs_text out = {0};
    struct cs_paper paper;
    int status = cs_paper_for(args, &out, &paper) ? read_options(&order) : CS_EXIT_USAGE;
    status = status == CS_EXIT_HELD ? examine(&order) : status;
    if (order.is_table) {
        return status;
    }
    status = status == CS_EXIT_HELD ? write_files(&order) : status;
    if (status == CS_EXIT_HELD) {
        print(&order, &paper);
        status = cs_put(&out, status);
    }
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    {"collector", nullptr, "print the PowerShell script that exports a cluster"},
    CS_HEADING("Logs"),
    {"node", "NAME", "node that wrote the logs which name none"},
    {"log-zone", "OFFSET", "zone of the logs' times: -07:00 (default: as they say, or UTC)"},
    {"errorlog-zone", "OFFSET", "zone of the times in ERRORLOGs, whatever they state"},
    {"event-zone", "OFFSET", "local zone of events that were saved as CSV or text"},
    CS_HEADING("Design"),
    {"out", cs_design_output, "write the design here (short: -o; default: the cluster's name)"},
    {"design", "FILE",
     "copy this design with the measured durations or the table's servers, or replay on it"},
    CS_SHEET_OPTION,
    {"force", nullptr, "overwrite the file of -o or --save if it exists"},
    CS_HEADING("Incident"),
    {"incident", "N", "choose an incident of the list (default: the most severe)"},
    CS_REPORT_OPTION,
    CS_SHORT_OPTION,
    {"trace", "FILE", "save the incident as a trace, for judge, explain and report"},
    CS_ZONE_OPTION,
    CS_HEADING("Replay"),
    {"replay", nullptr, "simulate the incident, and compare the result with the logs"},
    {"set", "PATH=VALUE", "change a value of the replay's design; may be repeated"},
    {"save", cs_design_output, "save the replay as a scenario, for run and test"},
    CS_HEADING("Result"),
    CS_DETAILS_OPTION,
    {"quiet", nullptr, "only write the files"},
    CS_JSON_OPTION,
    CS_WIDTH_OPTION,
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_COVER_OPTIONS,
    CS_END,
};

static const char *const examples[] = {
    "clustersim import --collector > collect.ps1",
    "Save the script, to run it on a node of the cluster",
    "clustersim import export",
    "Create a design from its folder, and list the incidents",
    "clustersim import export/NODE2_cluster.log",
    "List the incidents in a log",
    "clustersim import export --incident 1 --zone +01:00 --report incident.pdf",
    "Write the report of an incident, in local time",
    "clustersim import export --incident 3 --replay --save incident.json",
    "Would the simulator have predicted it? Keep it as a regression test",
    "clustersim import recorders.csv --design plan.json -o new.json",
    "Give a design the recording servers of a table",
    nullptr,
};

const struct cs_command cs_command_import = {
    .name = "import",
    .operands = "FOLDER|FILE...",
    .summary = "create a design and incident reports from a real cluster",
    .text =
        "Reads the collector's folder, or cluster.log, SQL Server's ERRORLOG and saved Windows "
        "events alone, also in a ZIP archive. The "
        "configuration becomes a design, with the start and stop times that the logs show. "
        "Incidents are listed; each event of their reports has its file and line.\n"
        "A table of recording servers (CSV, TSV or XLSX) replaces those of the design of --design. "
        "Its columns are those of init --recorders.\n"
        "No design is overwritten without --force. With --incident, --replay, --report, --trace or "
        "--json, the design is only written if -o names it.\n"
        "The collector changes no setting and collects no secrets. It has been tested against "
        "a mock, and has not run on a real cluster.\n"
        "Exit status 0: the files were read, whatever happened in them.\n",
    .examples = examples,
    .options = options,
    .least = 0,
    .most = CS_ARGUMENTS_MAX,
    .run = command,
};
