#include "reports/formats/terminal.h"

#include <inttypes.h>
#include <string.h>

#include "language/shell.h"
#include "reports/run/screen.h"

/* " --set Cluster.X=0" for each line "set=Cluster.X=0"; false for a line that is no option of a
 * run: nobody knows then how to repeat it. */
static bool add_changes(const char *lines, cs_option_writer *write, struct cs_text *out)
{
    static const char *const options[] = {"until",       "set",    "permute",
                                          "replication", "target", "fault"};
    static const char flag[] = "failures"; /* the one without a value */
    while (lines != nullptr && *lines != '\0') {
        size_t length = strcspn(lines, "\n");
        size_t name = strcspn(lines, "=\n");
        bool known = false;
        for (size_t i = 0; i < CS_LEN(options); i++) {
            known = known || (name < length && strlen(options[i]) == name &&
                              strncmp(options[i], lines, name) == 0);
        }
        bool alone = length == strlen(flag) && strncmp(lines, flag, length) == 0;
        if (!known && !alone) {
            return false;
        }
        struct cs_text line = {0};
        cs_text_add(&line, lines, length);
        line.bytes[name] = '\0';
        write(out, line.bytes, alone ? nullptr : line.bytes + name + 1);
        cs_text_free(&line);
        lines += length + (lines[length] == '\n');
    }
    return true;
}

const char *cs_report_replay(const struct cs_story *story)
{
    return cs_report_replay_with(story, cs_shell_option);
}

const char *cs_report_replay_with(const struct cs_story *story, cs_option_writer *write)
{
    if (story->begin->to == nullptr) {
        return "";
    }
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim run ");
    cs_shell_word(&command, story->begin->to, CS_SHELL_HERE);
    if (cs_story_seed(story) != nullptr) {
        write(&command, "seed", cs_story_seed(story));
    }
    const char *changes = story->begin->from;
    if (!add_changes(changes, write, &command)) {
        command.length = 0;
    } else if (changes == nullptr || strstr(changes, "replication=") == nullptr) {
        write(&command, "replication", "0"); /* or the command would tell a typical run */
    }
    return cs_text_keep(story->arena, &command);
}

/* ---- The answer in one sentence ---- */

static void tally(const struct cs_judgement *judgement, enum cs_verdict verdict, const char *word,
                  struct cs_text *out)
{
    struct cs_score found = cs_doc_score(judgement, verdict);
    if (found.expectations > 0) {
        cs_text_printf(out, "%s%zu of %zu expectations %s", out->length == 0 ? "" : "; ",
                       found.expectations, judgement->expectation_count, word);
    }
    if (found.documented > 0) {
        cs_text_printf(out, "%s%zu documented outcome%s %s", out->length == 0 ? "" : "; ",
                       found.documented, found.documented == 1 ? "" : "s", word);
    }
    if (found.always > 0) {
        cs_text_printf(out, "%s%zu general check%s %s", out->length == 0 ? "" : "; ", found.always,
                       found.always == 1 ? "" : "s", word);
    }
}

void cs_report_answer(const struct cs_story *story, const struct cs_outages *outages,
                      const struct cs_judgement *judgement, struct cs_text *out)
{
    static const char *const words[] = {"PASS", "FAIL"};
    const struct cs_report report = {.story = story,
                                     .judgement = judgement,
                                     .outages = outages,
                                     .notices = cs_notices_find(story, outages)};
    struct cs_text rest = {0};
    int status = judgement->exit_status;
    cs_text_printf(out, "%s: %s", status == 0 || status == 1 ? words[status] : "UNDECIDED",
                   story->language->texts[cs_doc_answer_of(&report).text]);
    switch (status) {
    case 0:
        tally(judgement, CS_VERDICT_PASS, "met", &rest);
        break;
    case 1:
        tally(judgement, CS_VERDICT_FAIL, "not met", &rest);
        if (judgement->no_effect_count > 0) {
            cs_text_printf(&rest, "%s%zu action%s had no effect", rest.length == 0 ? "" : "; ",
                           judgement->no_effect_count, judgement->no_effect_count == 1 ? "" : "s");
        }
        break;
    default:
        tally(judgement, CS_VERDICT_UNDECIDED, "undecided", &rest);
        break;
    }
    if (rest.length > 0) {
        cs_text_printf(out, " (%s)", rest.bytes);
    }
    cs_text_free(&rest);
}

/* ---- The result on a terminal ---- */

static void print_part(struct cs_paper *paper, const struct cs_report *report,
                       enum cs_report_part part)
{
    struct cs_document document = {.arena = report->story->arena,
                                   .cover = report->cover,
                                   .report = report,
                                   .actions = cs_told_actions_find(report->story)};
    switch (part) {
    case CS_PART_TIMELINE:
        cs_doc_happened_section(&document);
        break;
    case CS_PART_RULES:
        cs_doc_verdicts_section(&document);
        break;
    case CS_PART_ASSUMPTIONS:
        cs_doc_assumed_section(&document);
        break;
    case CS_PART_NONE:
        break;
    }
    cs_screen_print(paper, &document);
}

void cs_report_text(struct cs_paper *paper, const struct cs_story *story,
                    const struct cs_judgement *judgement, const struct cs_report_options *options)
{
    static const enum cs_report_part parts[] = {CS_PART_TIMELINE, CS_PART_RULES,
                                                CS_PART_ASSUMPTIONS};
    const struct cs_cover cover = {.language = story->language, .is_full = true};
    const char *replay = options->replay == nullptr ? cs_report_replay(story) : options->replay;
    struct cs_report report = cs_report_make(story, judgement, &cover, replay);
    report.spread = options->spread;
    report.advice = options->advice;
    report.control_rooms = options->control_rooms;
    report.has_all = options->detail == CS_DETAIL_ALL;
    if (options->parts != 0) {
        for (size_t i = 0; i < CS_LEN(parts); i++) {
            if (options->parts & (unsigned)parts[i]) {
                print_part(paper, &report, parts[i]);
            }
        }
        return;
    }
    switch (options->detail) {
    case CS_DETAIL_QUIET:
        cs_first_print(paper, &report, CS_FIRST_ANSWER);
        break;
    case CS_DETAIL_NORMAL:
        cs_first_print(paper, &report, CS_FIRST_ALL);
        break;
    case CS_DETAIL_FULL:
    case CS_DETAIL_ALL:
        cs_screen_print(paper, cs_document_make(&report));
        break;
    }
}
