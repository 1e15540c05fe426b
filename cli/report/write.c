/* cli/report/write.c: makes reports and writes them. */
#include <string.h>

#include "cli/deferred.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/report.h"
#include "cli/system/os.h"
#include "language/folders.h"
#include "reports/run/spread.h"

/* What reports are made from: a result for data, and the same for documents and pictures, which
 * go to people who do not know our folders. */
struct content {
    struct cs_arena *arena;
    struct cs_result own, sent;
};

/* What is kept of the report that is made. */
struct keeping {
    const char *folder, *report, *ending;
};

/* Of "out.svg" FOLDER/out.timeline.svg.gp: what gnuplot makes of it goes without the last ending.
 */
static bool keep(void *argument, const char *name, const struct cs_text *bytes, struct cs_text *why)
{
    (void)why;
    const struct keeping *keeping = argument;
    const char *base = cs_path_base(keeping->report);
    size_t ending = strlen(keeping->ending);
    int stem = strlen(base) > ending ? (int)(strlen(base) - ending) : 0;
    struct cs_text path = {0};
    cs_text_printf(&path, "%s/%.*s%s%s", keeping->folder, stem, base, stem > 0 ? "." : "", name);
    struct cs_text copy = {0};
    cs_text_add(&copy, bytes->bytes, bytes->length);
    cs_output_add(keeping->folder, path.bytes, &copy);
    cs_text_free(&path);
    return true;
}

static bool make_one(const struct cs_report_wish *wish, const struct content *content, size_t i,
                     struct cs_text *bytes, struct cs_text *why)
{
    const char *file = wish->files[i];
    const struct cs_format *format = cs_format_for(file, wish->of);
    struct keeping keeping = {wish->keep, file, format->ending};
    const struct cs_report_tools tools = {
        .start = cs_os_start,
        .load = cs_os_load,
        .keep = wish->keep == nullptr ? nullptr : keep,
        .keep_argument = &keeping,
    };
    return cs_format_write(format, cs_format_is_data(format) ? &content->own : &content->sent,
                           &tools, bytes, why);
}

/* Files that cannot be made for the same reason are one sentence. */
static void say_unmade(const struct cs_report_wish *wish, const struct cs_text *reasons)
{
    for (size_t i = 0; i < wish->n_files; i++) {
        struct cs_text files = {0};
        bool said = reasons[i].length == 0;
        for (size_t j = 0; j < wish->n_files && !said; j++) {
            bool same = reasons[j].length > 0 && strcmp(reasons[i].bytes, reasons[j].bytes) == 0;
            said = same && j < i;
            if (same) {
                cs_text_printf(&files, "%s%s", files.length == 0 ? "" : ", ", wish->files[j]);
            }
        }
        if (!said) {
            cs_say("cannot create %s: %s", files.bytes, reasons[i].bytes);
        }
        cs_text_free(&files);
    }
}

/* Says what a file that was made lacks, if anything. */
static void say_lacking(const char *file, struct cs_text *reason)
{
    if (reason->length > 0) {
        cs_say("%s was written %s", file, reason->bytes);
    }
    cs_text_free(reason);
}

static int collect_all(const struct cs_report_wish *wish, const struct content *content, int status)
{
    struct cs_text *reasons = CS_NEW_ARRAY(content->arena, struct cs_text, wish->n_files);
    for (size_t i = 0; i < wish->n_files; i++) {
        struct cs_text bytes = {0};
        if (cs_report_defer(wish->files[i], wish, content->own, content->sent)) {
            continue;
        }
        if (make_one(wish, content, i, &bytes, &reasons[i])) {
            cs_output_add(nullptr, wish->files[i], &bytes);
            say_lacking(wish->files[i], &reasons[i]);
        } else {
            status = cs_worse(status, CS_EXIT_ENVIRONMENT);
        }
        cs_text_free(&bytes);
    }
    say_unmade(wish, reasons);
    for (size_t i = 0; i < wish->n_files; i++) {
        cs_text_free(&reasons[i]);
    }
    return status;
}

static int write_all(const struct cs_report_wish *wish, const struct content *content, int status)
{
    return cs_outputs_write(collect_all(wish, content, status));
}

struct cs_report cs_report_of_run(const struct cs_trace *trace, const struct cs_cover *cover,
                                  const struct cs_judgement *judgement, const char *replay)
{
    struct cs_story *story = cs_story_new(trace->arena, trace);
    story->language = cover->language;
    return cs_report_make(story, judgement, cover,
                          replay == nullptr ? cs_report_replay_with(story, cs_add_replay_option)
                                            : replay);
}

struct cs_report cs_report_to_send(const struct cs_report *report)
{
    struct cs_report sent = cs_report_of_run(
        cs_trace_without_folders(report->story->trace->arena, report->story->trace), report->cover,
        report->judgement, report->replay);
    sent.replay = cs_command_without_folders(report->story->arena, report->replay);
    sent.label = report->label;
    return sent;
}

int cs_report_write(const struct cs_report_wish *wish, const struct cs_trace *trace,
                    const struct cs_judgement *judgement, const struct cs_spread *spread,
                    const struct cs_report_options *options, const struct cs_design_review *review,
                    int status)
{
    if (wish->n_files == 0) {
        return cs_outputs_write(status);
    }
    struct cs_report report = cs_report_of_run(trace, &wish->cover, judgement, options->replay);
    struct cs_report sent = cs_report_to_send(&report);
    struct cs_spread sent_spread;
    if (spread != nullptr) {
        sent_spread = *spread;
        sent_spread.command = cs_command_without_folders(trace->arena, spread->command);
        sent.spread = &sent_spread;
    }
    report.spread = spread;
    report.advice = sent.advice = options->advice;
    report.control_rooms = sent.control_rooms = options->control_rooms;
    report.review = review;
    sent.review = review;
    const struct content content = {trace->arena, cs_run_result(&report), cs_run_result(&sent)};
    return write_all(wish, &content, status);
}

int cs_comparison_write(const struct cs_report_wish *wish, struct cs_arena *arena,
                        struct cs_trace *const *traces, const char *const *labels, size_t count)
{
    struct cs_report *reports = CS_NEW_ARRAY(arena, struct cs_report, count);
    struct cs_report *sent = CS_NEW_ARRAY(arena, struct cs_report, count);
    const struct cs_report **others = CS_NEW_ARRAY(arena, const struct cs_report *, count);
    for (size_t i = 0; i < count; i++) {
        reports[i] = cs_report_of_run(traces[i], &wish->cover, cs_oracle_judge(arena, traces[i]),
                                      nullptr);
        reports[i].label = labels[i];
        sent[i] = cs_report_to_send(&reports[i]);
        if (i > 0) {
            others[i - 1] = &sent[i];
        }
    }
    sent[0].others = others; /* only documents compare */
    sent[0].n_others = count - 1;
    /* The reports were made: what they say is in them, and no failure of this command. */
    const struct content content = {arena, cs_run_result(&reports[0]), cs_run_result(&sent[0])};
    return write_all(wish, &content, CS_EXIT_HELD);
}

int cs_campaign_write(const struct cs_args *args, const struct cs_report_wish *wish,
                      const struct cs_campaign_printable *result, int status)
{
    if (wish->n_files == 0) {
        return cs_outputs_write(status);
    }
    const struct cs_campaign_printable sent = cs_campaign_without_folders(args->arena, result);
    const struct content content = {args->arena, cs_campaign_as_result(result, &wish->cover),
                                    cs_campaign_as_result(&sent, &wish->cover)};
    return write_all(wish, &content, status);
}

int cs_results_collect(const struct cs_report_wish *wish, struct cs_arena *arena,
                       struct cs_result own, struct cs_result sent, int status)
{
    return collect_all(wish, &(const struct content){arena, own, sent}, status);
}

int cs_review_write(const struct cs_args *args, const struct cs_report_wish *wish,
                    const struct cs_review_report *reports, size_t count, int status)
{
    const struct cs_result result = cs_review_result(reports, count); /* it has no folders */
    const struct content content = {args->arena, result, result};
    return write_all(wish, &content, status);
}
