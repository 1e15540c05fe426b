#include "reports/story/explain.h"
#include "cli/cli.h"
#include "cli/import/incident.h"
#include "cli/options.h"
#include "cli/run/repetitions.h"
#include "cli/warnings.h"
#include "reports/formats/terminal.h"

static struct cs_trace *load_either(const struct cs_args *args, int *status)
{
    const char *path = args->operands[0];
    struct cs_text bytes = {0};
    struct cs_trace *trace = nullptr;
    int read = cs_read_input(args->arena, path, &bytes);
    if (read != CS_EXIT_HELD) {
        *status = read;
    } else if (cs_looks_like_trace(bytes.bytes, bytes.length)) {
        trace = cs_load_trace(args->arena, path, &bytes, status);
        if (trace != nullptr && cs_trace_is_imported(trace) &&
            cs_incident_load(args->arena, path, trace) == nullptr) {
            trace = nullptr;
            *status = CS_EXIT_USAGE;
        }
    } else {
        struct cs_first_run run;
        *status = cs_first_run_make(args, args->arena, path, &bytes, &run);
        if (*status == CS_EXIT_HELD && !run.is_chosen &&
            cs_run_repeat(&run, CS_JUDGE_ALL).end.interrupted) {
            cs_say("interrupted");
            *status = CS_EXIT_INTERRUPTED;
        }
        trace = *status == CS_EXIT_HELD ? run.trace : nullptr;
    }
    cs_text_free(&bytes);
    return trace;
}

static int command(const struct cs_args *args)
{
    int status = CS_EXIT_HELD;
    struct cs_text out = {0};
    struct cs_text why = {0};
    struct cs_paper paper;
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    struct cs_trace *trace = load_either(args, &status);
    if (trace != nullptr) {
        const struct cs_story *story = cs_story_new(args->arena, trace);
        const struct cs_judgement *judgement = cs_oracle_judge(args->arena, trace);
        const struct cs_record *record = cs_explain_find(story, judgement, args->operands[1], &why);
        if (record == nullptr) {
            status = cs_usage_error(args, "%s", why.bytes);
        } else if (cs_args_has(args, "json")) {
            cs_explain_json(&out, story, record);
        } else if (cs_args_has(args, "details")) {
            cs_explain_text(&paper, story, record);
        } else {
            cs_explain_screen(&paper, story, record,
                              cs_explain_verdict(story, judgement, args->operands[1]),
                              cs_command_with(args, args->arena, "--details"));
        }
        if (record != nullptr) {
            cs_warnings_print(args, &paper);
        }
        status = cs_put(&out, status);
    }
    cs_text_free(&out);
    cs_text_free(&why);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_DETAILS_OPTION,
    {"json", nullptr, "print the chain as a JSON object"},
    CS_WIDTH_OPTION,
    CS_HELP_OPTION,
    CS_HEADING("Simulation, if a scenario is given"),
    CS_SET_OPTION("scenario"),
    CS_SEED_OPTION,
    {"replication", "N",
     "explain the run with the Nth set of random numbers (default: as run does)"},
    {"until", "DURATION", "end time (default: scenario's)"},
    {"eager", nullptr, "simulate every heartbeat and poll: slow, same result"},
    CS_END,
};

static const char *const examples[] = {
    "clustersim explain scenarios/xprotect/xp-disk-lost.json \"Log in=available\"",
    "What restored log-in?",
    "clustersim explain scenarios/nodes/owner-power-loss.json node/Cluster1=Down",
    "Why did the other nodes remove Cluster1 from the cluster?",
    "clustersim explain scenarios/nodes/owner-power-loss.json e3",
    "What decided expectation e3?",
    "clustersim explain a.jsonl 118",
    "What led to record 118 of a saved trace?",
    nullptr,
};

const struct cs_command cs_command_explain = {
    .name = "explain",
    .operands = "SCENARIO|TRACE EVENT",
    .summary = "show the chain of causes that led to an event",
    .text = "Prints the chain from the initial event, usually a fault, to EVENT, with the source "
            "for each step. EVENT is one of:\n"
            "- a subject and state, such as node/N1=Down or 'resource/SQL Server=Online': the last "
            "time it entered that state\n"
            "- the id of an expectation or rule: the record that decided it\n"
            "- the number of a record in the trace\n"
            "Of a trace from import, it shows the line of the log with its date and file, the "
            "logged cause, and earlier lines about the same subject.\n",
    .examples = examples,
    .options = options,
    .least = 2,
    .most = 2,
    .run = command,
    .is_minor = true,
};
