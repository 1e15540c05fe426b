/* Weak points as JUnit XML: a test case for each single failure, judged against the targets, and
 * one for each finding that an earlier design does not have. */
#include "reports/formats/junit.h"

#include "reports/language/markup.h"
#include "reports/weak_points/layout.h"

static const char *escaped(struct cs_arena *arena, const char *const *lines, size_t count)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < count; i++) {
        cs_markup_printed(&out, lines[i]);
        cs_text_puts(&out, "\n");
    }
    return cs_text_keep(arena, &out);
}

/* Whether it interrupts services with a target, none of which applies to such a failure. */
static bool is_exempt(const struct cs_weak_failure *failure)
{
    bool interrupts = false;
    for (size_t i = 0; i < failure->n_outages; i++) {
        if (failure->outages[i].limit > 0) {
            return false;
        }
        interrupts = interrupts || failure->outages[i].service->has_target;
    }
    return interrupts;
}

static void tell_miss(const struct cs_weak_summary *summary, const struct cs_weak_failure *failure,
                      struct cs_junit_case *test)
{
    const struct cs_weak_words *words = &summary->words;
    const char **lines = CS_NEW_ARRAY(words->arena, const char *, failure->n_outages + 1);
    size_t count = 0;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (outage->missed) {
            lines[count++] = cs_arena_printf(
                words->arena, "Outage of %s: %s; the target allows %s", outage->service->name,
                cs_weak_longest(words, failure, outage), cs_weak_span(words, outage->limit));
        }
    }
    lines[count++] = cs_weak_failure_replay(summary, failure);
    test->outcome = CS_JUNIT_FAILURE;
    test->type = "target";
    test->message = lines[0];
    test->text = escaped(words->arena, lines, count);
}

static void add_failure(struct cs_junit *junit, const struct cs_weak_summary *summary,
                        const struct cs_weak_failure *failure)
{
    struct cs_junit_case test = {.classname = summary->points->file, .name = failure->name};
    if (failure->missed) {
        tell_miss(summary, failure, &test);
    } else if (summary->verdict == CS_WEAK_NO_TARGETS) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = "the design has no outage target";
    } else if (is_exempt(failure)) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = "no outage target applies to this failure";
    }
    cs_junit_add_case(junit, &test);
}

static void add_new(struct cs_junit *junit, const struct cs_weak_summary *summary)
{
    const char *file = summary->points->file;
    bool fails = summary->report->fails_on_new;
    for (size_t i = 0; i < summary->added.count; i++) {
        const struct cs_weak_row *row = summary->added.rows[i];
        const char *const lines[] = {row->impact, row->finding->reason, row->replay};
        const struct cs_junit_case test = {
            .classname = file,
            .name = cs_arena_printf(summary->words.arena, "New: %s", row->finding->title),
            .outcome = fails ? CS_JUNIT_FAILURE : CS_JUNIT_SKIPPED,
            .type = fails ? "new" : NULL,
            .message = row->impact,
            .text = escaped(summary->words.arena, lines, CS_LEN(lines))};
        cs_junit_add_case(junit, &test);
    }
    if (summary->added.count == 0) {
        cs_junit_add_case(junit,
                          &(struct cs_junit_case){.classname = file, .name = "No new weak point"});
    }
    cs_junit_end_suite(junit, "New weak points", NULL);
}

void cs_weak_junit(const struct cs_weak_summary *summary, struct cs_text *out)
{
    const struct cs_weak_points *points = summary->points;
    const char *const properties[][2] = {{"replay", summary->report->command},
                                         {"partial", summary->partial},
                                         {"alwaysOut", summary->always_out},
                                         {"leftOut", summary->left_out}};
    struct cs_junit junit = {.is_printed = true};
    cs_junit_add_properties(&junit, properties, CS_LEN(properties));
    for (size_t i = 0; i < points->n_failures; i++) {
        if (cs_weak_is_judged(&points->failures[i])) {
            add_failure(&junit, summary, &points->failures[i]);
        }
    }
    cs_junit_end_suite(&junit, "Single failures", NULL);
    if (summary->against != NULL) {
        add_new(&junit, summary);
    }
    if (summary->partial != NULL) {
        cs_junit_add_case(&junit, &(struct cs_junit_case){.classname = points->file,
                                                          .name = "All pairs of failures",
                                                          .outcome = CS_JUNIT_SKIPPED,
                                                          .message = summary->partial});
        cs_junit_end_suite(&junit, "Partial result", NULL);
    }
    cs_junit_end(&junit, summary->title, out);
}
