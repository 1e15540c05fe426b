/* The formats that programs read: the trace itself, the result as JSON, JUnit XML. */
#include <inttypes.h>
#include <string.h>

#include "language/markup.h"
#include "reports/formats/format.h"
#include "reports/formats/junit.h"
#include "reports/formats/terminal.h"

bool cs_format_trace(const struct cs_report *report, const struct cs_report_tools *tools,
                     struct cs_text *out, struct cs_text *why)
{
    (void)tools;
    (void)why;
    cs_trace_text(report->story->trace, out);
    return true;
}

bool cs_format_json(const struct cs_report *report, const struct cs_report_tools *tools,
                    struct cs_text *out, struct cs_text *why)
{
    const struct cs_report_options options = {.detail = CS_DETAIL_ALL,
                                              .replay = report->replay,
                                              .spread = report->spread,
                                              .advice = report->advice,
                                              .control_rooms = report->control_rooms};
    (void)tools;
    (void)why;
    cs_report_json(out, report->story, report->judgement, &options);
    return true;
}

/* ---- JUnit XML: a case for each expectation and each rule that the run exercised ---- */

struct verdict {
    const char *group, *id, *says;
    enum cs_verdict verdict;
    const char *sentence; /* NULL: none */
};

static void put_case(struct cs_junit *junit, const struct cs_report *report,
                     const struct verdict *found)
{
    struct cs_arena *arena = report->story->arena;
    struct cs_text text = {0};
    struct cs_junit_case test = {
        .classname = cs_arena_printf(arena, "%s.%s", report->story->begin->what, found->group),
        .name = cs_arena_printf(arena, "%s: %s", found->id, found->says),
        .message = found->sentence == nullptr ? "" : found->sentence};
    if (found->verdict == CS_VERDICT_NOT_EXERCISED) {
        test.outcome = CS_JUNIT_SKIPPED;
    } else if (found->verdict == CS_VERDICT_PASS && found->sentence != nullptr) {
        cs_text_puts(&text, "Accepted: ");
        cs_markup(&text, found->sentence);
        test.output = cs_text_keep(arena, &text);
    } else if (found->verdict != CS_VERDICT_PASS) {
        cs_markup(&text, found->sentence); /* GitLab shows only the text, not the message */
        cs_text_puts(&text, found->sentence == nullptr ? "" : "\n");
        cs_markup(&text, report->replay);
        test.outcome = CS_JUNIT_FAILURE;
        test.type = cs_verdict_text(found->verdict);
        test.text = cs_text_keep(arena, &text);
    }
    cs_junit_add_case(junit, &test);
}

bool cs_format_junit(const struct cs_report *report, const struct cs_report_tools *tools,
                     struct cs_text *out, struct cs_text *why)
{
    const struct cs_judgement *judgement = report->judgement;
    struct cs_junit junit = {0};
    (void)tools;
    (void)why;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *one = &judgement->expectations[i];
        put_case(&junit, report,
                 &(struct verdict){"expectations", one->id, one->expected,
                                   one->fail_expected ? CS_VERDICT_PASS : one->verdict,
                                   one->sentence});
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        const struct cs_no_effect_finding *finding = &judgement->no_effects[i];
        const char *id = cs_arena_printf(report->story->arena, "%s #%" PRIu64,
                                         cs_story_name(finding->record->subject),
                                         finding->record->seq);
        put_case(
            &junit, report,
            &(struct verdict){"actions", id, "has an effect", CS_VERDICT_FAIL, finding->sentence});
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        if (rule->verdict == CS_VERDICT_NOT_EXERCISED || rule->verdict == CS_VERDICT_UNDECIDED) {
            continue; /* nothing was proven: neither passed nor failed */
        }
        enum cs_verdict verdict = rule->fail_expected ? CS_VERDICT_PASS : rule->verdict;
        put_case(
            &junit, report,
            &(struct verdict){"rules", rule->rule->id, rule->rule->title, verdict, rule->sentence});
    }
    cs_junit_end_suite(&junit, report->story->begin->what, nullptr);
    cs_junit_end(&junit, nullptr, out);
    return true;
}
