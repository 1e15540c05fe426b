/* Weak points as JUnit XML: a test case for each single failure, judged against the targets, and
 * one for each finding that is new, worse or better than in an earlier design. */
#include "reports/formats/junit.h"

#include "language/english/weak_points.h"
#include "language/markup.h"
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
    const struct cs_weak_outage *first = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (outage->missed) {
            first = first == nullptr ? outage : first;
            lines[count++] = cs_arena_printf(words->arena, "Outage of %s: %s; the target allows %s",
                                             outage->service->name, cs_weak_worst(words, outage),
                                             cs_weak_span(words, outage->limit));
        }
    }
    CS_ASSERT(first != nullptr);
    lines[count++] = cs_weak_outage_replay(summary, failure, first);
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
        test.outcome = summary->points->accepted != nullptr ? CS_JUNIT_SKIPPED : test.outcome;
        test.type = summary->points->accepted != nullptr ? nullptr : test.type;
    } else if (summary->points->n_targets == 0) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = "the design has no outage target for failures";
    } else if (is_exempt(failure)) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = "no outage target applies to this failure";
    }
    cs_junit_add_case(junit, &test);
}

/* A case for each row, named "New: " and its title. */
static void add_changed(struct cs_junit *junit, const struct cs_weak_summary *summary,
                        const struct cs_weak_list *list, enum cs_junit_outcome outcome)
{
    struct cs_arena *arena = summary->words.arena;
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_weak_row *row = list->rows[i];
        const char *const lines[] = {row->impact, row->finding->reason, row->replay};
        struct cs_junit_case test = {
            .classname = summary->points->file,
            .name = cs_arena_printf(arena, "%s: %s", list->title, row->finding->title),
            .outcome = outcome};
        if (outcome != CS_JUNIT_PASSED) {
            test.type = outcome == CS_JUNIT_FAILURE ? list->id : nullptr;
            test.message = row->impact;
            test.text = escaped(arena, lines, CS_LEN(lines));
        }
        cs_junit_add_case(junit, &test);
    }
}

static void add_comparison(struct cs_junit *junit, const struct cs_weak_summary *summary)
{
    enum cs_junit_outcome bad = summary->report->fails_on_new ? CS_JUNIT_FAILURE : CS_JUNIT_SKIPPED;
    add_changed(junit, summary, &summary->added, bad);
    add_changed(junit, summary, &summary->worse, bad);
    add_changed(junit, summary, &summary->better, CS_JUNIT_PASSED);
    if (summary->added.count + summary->worse.count == 0) {
        cs_junit_add_case(junit, &(struct cs_junit_case){.classname = summary->points->file,
                                                         .name = "No new weak point"});
    }
    cs_junit_end_suite(junit, "New weak points", nullptr);
}

static void add_skipped(struct cs_junit *junit, const struct cs_weak_summary *summary,
                        const char *name, const char *why)
{
    cs_junit_add_case(junit, &(struct cs_junit_case){.classname = summary->points->file,
                                                     .name = name,
                                                     .outcome = CS_JUNIT_SKIPPED,
                                                     .message = why});
}

static void add_losses(struct cs_junit *junit, const struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    for (size_t i = 0; i < points->n_losses; i++) {
        const struct cs_weak_loss *loss = &points->losses[i];
        struct cs_junit_case test = {.classname = points->file, .name = loss->name};
        if (loss->is_missed) {
            test.outcome = loss->accepted != nullptr ? CS_JUNIT_SKIPPED : CS_JUNIT_FAILURE;
            test.type = loss->accepted != nullptr ? nullptr : "target";
            test.message = cs_weak_say_loss(&summary->words, loss);
            test.text = escaped(summary->words.arena, &test.message, 1);
        }
        cs_junit_add_case(junit, &test);
    }
    for (size_t i = 0; i < points->n_undecided; i++) {
        const char *message = CS_WEAK_SAY(&summary->words, CS_T_WEAK_LOSS_UNDECIDED,
                                          {"list", points->undecided[i]},
                                          {"why", points->why_undecided});
        cs_junit_add_case(
            junit, &(struct cs_junit_case){.classname = points->file,
                                           .name = points->undecided[i],
                                           .outcome = CS_JUNIT_FAILURE,
                                           .type = "undecided",
                                           .message = message,
                                           .text = escaped(summary->words.arena, &message, 1)});
    }
    if (points->n_losses + points->n_undecided > 0) {
        cs_junit_end_suite(junit, "Data loss", nullptr);
    }
}

/* Build servers show cases, but seldom properties. */
static void add_limitations(struct cs_junit *junit, const struct cs_weak_summary *summary)
{
    const struct cs_weak_points *points = summary->points;
    for (size_t i = 0; i < points->n_unchecked; i++) {
        add_skipped(junit, summary, points->unchecked[i], "weak-points does not check this target");
    }
    if (points->n_unchecked > 0) {
        cs_junit_end_suite(junit, "Targets not checked", nullptr);
    }
    if (summary->fails_check != nullptr) {
        add_skipped(junit, summary, "clustersim check", summary->fails_check);
        cs_junit_end_suite(junit, "Design review", nullptr);
    }
    if (summary->partial != nullptr) {
        add_skipped(junit, summary, "All pairs of failures", summary->partial);
        cs_junit_end_suite(junit, "Partial result", nullptr);
    }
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
    cs_junit_end_suite(&junit, "Single failures", nullptr);
    add_losses(&junit, summary);
    if (summary->against != nullptr) {
        add_comparison(&junit, summary);
    }
    add_limitations(&junit, summary);
    cs_junit_end(&junit, summary->title, out);
}
