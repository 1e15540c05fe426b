/* The formats that programs read: the trace itself, the result as JSON, JUnit XML. */
#include <inttypes.h>
#include <string.h>

#include "reports/formats/format.h"
#include "reports/formats/terminal.h"
#include "reports/language/markup.h"

bool cs_format_trace(const struct cs_report *report, const struct cs_report_tools *tools,
                     struct cs_text *out, struct cs_text *why)
{
    const struct cs_trace *trace = report->story->trace;
    size_t room = 4096;
    char *line = cs_arena_take(trace->arena, room);
    (void)tools;
    (void)why;
    for (size_t i = 0; i < trace->count; i++) {
        size_t length = cs_record_line(&trace->records[i], line, room);
        if (length >= room) {
            room = 2 * length;
            line = cs_arena_take(trace->arena, room);
            length = cs_record_line(&trace->records[i], line, room);
        }
        cs_text_add(out, line, length);
    }
    return true;
}

bool cs_format_json(const struct cs_report *report, const struct cs_report_tools *tools,
                    struct cs_text *out, struct cs_text *why)
{
    const struct cs_report_options options = {.detail = CS_DETAIL_ALL,
                                              .replay = report->replay,
                                              .spread = report->spread,
                                              .advice = report->advice};
    (void)tools;
    (void)why;
    cs_report_json(out, report->story, report->judgement, &options);
    return true;
}

/* ---- JUnit XML: a case for each expectation and each rule that the run exercised ---- */

static void begin_case(struct cs_text *out, const struct cs_report *report, const char *group,
                       const char *id, const char *says)
{
    struct cs_text name = {0};
    struct cs_text class = {0};
    cs_text_printf(&name, "%s: %s", id, says);
    cs_text_printf(&class, "%s.%s", report->story->begin->what, group);
    cs_text_puts(out, "    <testcase");
    cs_markup_attribute(out, "classname", class.bytes);
    cs_markup_attribute(out, "name", name.bytes);
    cs_text_free(&name);
    cs_text_free(&class);
}

static void end_case(struct cs_text *out, enum cs_verdict verdict, const char *sentence,
                     const char *replay)
{
    if (verdict == CS_VERDICT_PASS) {
        cs_text_puts(out, "/>\n");
        return;
    }
    if (verdict == CS_VERDICT_NOT_EXERCISED) {
        cs_text_puts(out, ">\n      <skipped");
        cs_markup_attribute(out, "message", sentence == NULL ? "" : sentence);
        cs_text_puts(out, "/>\n    </testcase>\n");
        return;
    }
    cs_text_puts(out, ">\n      <failure");
    cs_markup_attribute(out, "type", cs_verdict_text(verdict));
    cs_markup_attribute(out, "message", sentence == NULL ? "" : sentence);
    cs_text_puts(out, ">");
    if (sentence != NULL) { /* GitLab shows only the text, not the message */
        cs_markup(out, sentence);
        cs_text_puts(out, "\n");
    }
    cs_markup(out, replay);
    cs_text_puts(out, "</failure>\n    </testcase>\n");
}

struct tally {
    size_t tests, failures;
};

static void count(struct tally *tally, enum cs_verdict verdict)
{
    tally->tests++;
    tally->failures += verdict != CS_VERDICT_PASS && verdict != CS_VERDICT_NOT_EXERCISED;
}

static void put_cases(struct cs_text *out, const struct cs_report *report, struct tally *tally)
{
    const struct cs_judgement *judgement = report->judgement;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        count(tally, verdict->verdict);
        begin_case(out, report, "expectations", verdict->id, verdict->expected);
        end_case(out, verdict->verdict, verdict->sentence, report->replay);
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        const struct cs_no_effect_finding *finding = &judgement->no_effects[i];
        struct cs_text id = {0};
        cs_text_printf(&id, "%s #%" PRIu64, cs_story_name(finding->record->subject),
                       finding->record->seq);
        count(tally, CS_VERDICT_FAIL);
        begin_case(out, report, "actions", id.bytes, "has an effect");
        end_case(out, CS_VERDICT_FAIL, finding->sentence, report->replay);
        cs_text_free(&id);
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        if (rule->verdict == CS_VERDICT_NOT_EXERCISED || rule->verdict == CS_VERDICT_UNDECIDED) {
            continue; /* nothing was proven: neither passed nor failed */
        }
        enum cs_verdict verdict = rule->fail_expected ? CS_VERDICT_PASS : rule->verdict;
        count(tally, verdict);
        begin_case(out, report, "rules", rule->rule->id, rule->rule->title);
        end_case(out, verdict, rule->sentence, report->replay);
    }
}

bool cs_format_junit(const struct cs_report *report, const struct cs_report_tools *tools,
                     struct cs_text *out, struct cs_text *why)
{
    struct cs_text cases = {0};
    struct tally tally = {0, 0};
    (void)tools;
    (void)why;
    put_cases(&cases, report, &tally);
    cs_text_puts(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites");
    cs_text_printf(out, " tests=\"%zu\" failures=\"%zu\" errors=\"0\">\n  <testsuite", tally.tests,
                   tally.failures);
    cs_markup_attribute(out, "name", report->story->begin->what);
    cs_text_printf(out, " tests=\"%zu\" failures=\"%zu\" errors=\"0\" skipped=\"0\">\n",
                   tally.tests, tally.failures);
    cs_text_puts(out, cases.bytes == NULL ? "" : cases.bytes);
    cs_text_puts(out, "  </testsuite>\n</testsuites>\n");
    cs_text_free(&cases);
    return true;
}
