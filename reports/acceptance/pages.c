/* An acceptance test plan as a compact section, and as a document of its own. Commands have rows
 * of their own, to be copied. */
#include "reports/acceptance/pages.h"

#include "reports/language/numbers.h"

struct layout {
    struct cs_document *document;
    const struct cs_acceptance_report *report;
    bool is_compact;
};

#define SAY(layout, text, ...)                                                                     \
    CS_FILLED((layout)->document->arena, (layout)->document->cover->language, (text), __VA_ARGS__)

static const char *span(const struct layout *layout, cs_time time)
{
    return cs_say_units(layout->document->arena, time / CS_SECOND, CS_SECOND);
}

/* Adds a piece, which may be NULL, after a separator. */
static void join(struct cs_text *out, const char *separator, const char *piece)
{
    if (piece != NULL) {
        cs_text_puts(out, out->length > 0 ? separator : "");
        cs_text_puts(out, piece);
    }
}

static void add_fact(const struct layout *layout, enum cs_fixed_text label, struct cs_text *text)
{
    cs_doc_fact(layout->document, label, cs_text_keep(layout->document->arena, text));
}

/* ---- A test ---- */

static void add_instruction(const struct layout *layout, const char *label,
                            struct cs_test_instruction instruction)
{
    if (instruction.text != NULL) {
        cs_doc_add(layout->document, label, CS_INK_FAINT, 0);
        cs_doc_add(layout->document, instruction.text, CS_INK_PLAIN, 0);
    }
    if (instruction.command != NULL) {
        cs_doc_fact_command(layout->document, instruction.text != NULL ? "" : label,
                            instruction.command);
    }
}

static void add_instructions(const struct layout *layout, enum cs_fixed_text label,
                             const struct cs_test_instruction *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        add_instruction(layout, i == 0 ? cs_doc_fixed(layout->document, label) : "", list[i]);
    }
}

static void add_precondition(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text out = {0};
    if (test->pause > 0) {
        cs_text_puts(&out, SAY(layout, CS_T_PLAN_PAUSE, {"pause", span(layout, test->pause)},
                               {"reason", test->pause_reason}));
    }
    join(&out, " ", test->precondition.text);
    join(&out, " ", test->caution);
    if (test->precondition.command != NULL) {
        join(&out, " ", cs_doc_fixed(layout->document, CS_T_PLAN_MOVE_FIRST));
    }
    const struct cs_test_instruction all = {cs_text_keep(layout->document->arena, &out),
                                            test->precondition.command};
    add_instructions(layout, CS_T_PLAN_BEFORE, &all, 1);
}

static const char *events_of(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < test->n_events; i++) {
        const char *id = cs_doc_number(layout->document, (size_t)test->events[i].id);
        const char *event = layout->is_compact ? id
                                               : SAY(layout, CS_T_PLAN_EVENT, {"id", id},
                                                     {"meaning", test->events[i].meaning});
        if (test->events[i].otherwise != NULL) {
            event = SAY(layout, CS_T_PLAN_EVENT_OR, {"event", event},
                        {"others", test->events[i].otherwise});
        }
        join(&out, "; ", event);
    }
    return cs_text_keep(layout->document->arena, &out);
}

static const char *times_of(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < test->n_outages && (i == 0 || !layout->is_compact); i++) {
        const struct cs_test_outage *it = &test->outages[i];
        const enum cs_fixed_text text = it->typical == 0 ? CS_T_PLAN_RANGE_SOMETIMES
                                        : it->least == 0 ? CS_T_PLAN_RANGE_UP_TO
                                                         : CS_T_PLAN_RANGE;
        join(&out, " ",
             SAY(layout, text, {"name", it->name}, {"least", span(layout, it->least)},
                 {"most", span(layout, it->most)}, {"typical", span(layout, it->typical)}));
        if (it->target > 0) {
            const char *target = cs_say_span(layout->document->arena, (double)it->target);
            join(&out, " ", SAY(layout, CS_T_PLAN_TARGET, {"target", target}));
        }
    }
    return cs_text_keep(layout->document->arena, &out);
}

static void add_expected(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text states = {0};
    struct cs_text out = {0};
    for (size_t i = 0; i < test->n_states; i++) {
        join(&states, ". ", test->states[i].text);
    }
    if (layout->is_compact) {
        cs_text_puts(&out, times_of(layout, test));
    }
    if (test->n_states > 0) {
        join(&out, " ",
             SAY(layout, CS_T_PLAN_AFTER, {"wait", span(layout, test->wait)},
                 {"states", cs_text_keep(layout->document->arena, &states)}));
    }
    if (test->n_outages == 0) {
        join(&out, " ", cs_doc_fixed(layout->document, CS_T_PLAN_NO_OUTAGE));
    }
    if (layout->is_compact && test->n_events > 0) {
        join(&out, " ", SAY(layout, CS_T_PLAN_EVENT_IDS, {"ids", events_of(layout, test)}));
    }
    const char *label = out.length == 0 ? cs_doc_fixed(layout->document, CS_T_PLAN_EXPECTED) : "";
    add_fact(layout, CS_T_PLAN_EXPECTED, &out);
    add_instruction(layout, label, test->observation);
    if (!layout->is_compact) {
        cs_doc_fact(layout->document, CS_T_PLAN_EVENTS, events_of(layout, test));
        cs_doc_fact(layout->document, CS_T_PLAN_TIME, times_of(layout, test));
    }
}

static const char *title_of(const struct layout *layout, const struct cs_acceptance_test *test)
{
    return SAY(layout, CS_T_PLAN_NUMBERED,
               {"number", cs_doc_number(layout->document, test->number)}, {"title", test->title});
}

static void add_test(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_document *document = layout->document;
    cs_doc_heading(document, title_of(layout, test));
    cs_doc_set_more(document, test->source == NULL
                                  ? test->purpose
                                  : SAY(layout, CS_T_PLAN_WITH_SOURCE, {"purpose", test->purpose},
                                        {"source", test->source}));
    cs_doc_facts(document);
    add_precondition(layout, test);
    add_instructions(layout, CS_T_PLAN_CHECK, test->checks, test->n_checks);
    add_instructions(layout, CS_T_PLAN_STEP, test->steps, test->n_steps);
    add_expected(layout, test);
    add_instructions(layout, CS_T_PLAN_BACK, test->restore, test->n_restore);
    if (test->n_restore == 0 && !layout->is_compact) {
        cs_doc_fact(document, CS_T_PLAN_BACK, cs_doc_fixed(document, CS_T_PLAN_NOTHING));
    }
    cs_doc_fact(document, CS_T_PLAN_RESULT, cs_doc_fixed(document, CS_T_PLAN_BLANKS));
}

/* ---- The plan ---- */

static const char *extent_of(const struct layout *layout)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    return SAY(layout,
               plan->n_tests == 0   ? CS_T_PLAN_NONE
               : plan->n_tests == 1 ? CS_T_PLAN_EXTENT_ONE
                                    : CS_T_PLAN_EXTENT,
               {"count", cs_doc_number(layout->document, plan->n_tests)},
               {"length", span(layout, plan->length)});
}

static const char *introduction_of(const struct layout *layout)
{
    const struct cs_acceptance_report *report = layout->report;
    return cs_arena_printf(
        layout->document->arena, "%s %s",
        SAY(layout,
            report->is_for_changed_design ? CS_T_PLAN_FOR_CHANGED_DESIGN : CS_T_PLAN_FOR_DESIGN,
            {"file", report->plan->file}),
        SAY(layout, CS_T_PLAN_BASIS,
            {"count", cs_doc_number(layout->document, report->plan->repetitions)}));
}

static void add_numbered(const struct layout *layout, const struct cs_test_instruction *list,
                         size_t count)
{
    cs_doc_facts(layout->document);
    for (size_t i = 0; i < count; i++) {
        add_instruction(layout, cs_doc_number(layout->document, i + 1), list[i]);
    }
}

static void add_preparation(const struct layout *layout)
{
    add_numbered(layout, layout->report->plan->preparation, layout->report->plan->n_preparation);
}

static void add_tests(const struct layout *layout)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    for (size_t i = 0; i < plan->n_tests; i++) {
        add_test(layout, &plan->tests[i]);
    }
    cs_doc_heading(layout->document, cs_doc_fixed(layout->document, CS_T_PLAN_CLOSING));
    add_numbered(layout, plan->closing, plan->n_closing);
}

static void add_overview(const struct layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_acceptance_plan *plan = layout->report->plan;
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_PLAN_TEST), CS_ALIGN_START, 1},
                                        {cs_doc_fixed(document, CS_T_PLAN_BEGINS), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_PLAN_TAKES), CS_ALIGN_END, 0}};
    cs_doc_section(document, "schedule", CS_T_PLAN_SCHEDULE);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < plan->n_tests; i++) {
        const struct cs_acceptance_test *test = &plan->tests[i];
        const int minutes = (int)((test->at - plan->tests[0].at) / CS_MINUTE);
        cs_doc_add(document, title_of(layout, test), CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   cs_arena_printf(document->arena, "%d:%02d", minutes / 60, minutes % 60),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, span(layout, test->length), CS_INK_PLAIN, 0);
    }
}

static void add_left_out(const struct layout *layout)
{
    cs_doc_list(layout->document);
    for (size_t i = 0; i < layout->report->plan->n_left_out; i++) {
        cs_doc_add(layout->document, layout->report->plan->left_out[i], CS_INK_PLAIN, 0);
    }
}

void cs_acceptance_section(struct cs_document *document, const struct cs_acceptance_report *report)
{
    const struct layout layout = {document, report, true};
    cs_doc_section(document, "test-plan", CS_T_PLAN_TITLE);
    cs_doc_set_more(document, extent_of(&layout));
    if (report->plan->n_tests > 0) {
        cs_doc_text(document, CS_INK_PLAIN, introduction_of(&layout));
        add_preparation(&layout);
        add_tests(&layout);
    }
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_PLAN_LEFT_OUT));
    add_left_out(&layout);
}

struct cs_document *cs_acceptance_document(struct cs_arena *arena,
                                           const struct cs_acceptance_report *report)
{
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    const struct layout layout = {document, report, false};
    *document = (struct cs_document){.arena = arena, .cover = report->cover};
    document->title = report->cover->title != NULL ? report->cover->title : report->plan->title;
    cs_doc_headline(document, CS_INK_BOLD, cs_doc_fixed(document, CS_T_PLAN_TITLE),
                    extent_of(&layout));
    if (report->plan->n_tests > 0) {
        cs_doc_text(document, CS_INK_PLAIN, introduction_of(&layout));
        add_overview(&layout);
        cs_doc_section(document, "preparation", CS_T_PLAN_PREPARATION);
        add_preparation(&layout);
    }
    cs_doc_section(document, "not-tested", CS_T_PLAN_LEFT_OUT);
    add_left_out(&layout);
    if (report->plan->n_tests > 0) {
        cs_doc_part(document, "");
        cs_doc_section(document, "tests", CS_T_PLAN_TESTS);
        add_tests(&layout);
        cs_doc_heading(document, cs_doc_fixed(document, CS_T_PLAN_SIGN_OFF));
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_PLAN_TESTER, cs_doc_fixed(document, CS_T_PLAN_SIGNATURE));
        cs_doc_fact(document, CS_T_PLAN_CUSTOMER, cs_doc_fixed(document, CS_T_PLAN_SIGNATURE));
    }
    return document;
}
