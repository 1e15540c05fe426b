/* An acceptance test plan as a section, and as a document of its own. Commands have rows of their
 * own, to be copied. */
#include "reports/acceptance/pages.h"

#include <string.h>

#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "language/english/common.h"
#include "language/numbers.h"

struct layout {
    struct cs_document *document;
    const struct cs_acceptance_report *report;
    bool is_section; /* of another document: its own sections are headings, then */
    const struct cs_test_instruction **repeated; /* the checks that several tests have */
    size_t n_repeated;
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
    if (piece != nullptr) {
        cs_text_puts(out, out->length > 0 ? separator : "");
        cs_text_puts(out, piece);
    }
}

/* "A, B and C" */
static const char *listed(const struct layout *layout, const char *const *names, size_t count)
{
    struct cs_text first = {0};
    for (size_t i = 0; i + 1 < count; i++) {
        join(&first, ", ", names[i]);
    }
    return count == 1 ? names[0]
                      : SAY(layout, CS_T_PLAN_LAST_OF,
                            {"names", cs_text_keep(layout->document->arena, &first)},
                            {"last", names[count - 1]});
}

/* "P07". Labels of one width keep the texts of all lists in line. */
static const char *item_label(const struct layout *layout, enum cs_fixed_text text, size_t place)
{
    return SAY(layout, text,
               {"number", cs_arena_printf(layout->document->arena, "%02d", (int)place + 1)});
}

static void add_row(const struct layout *layout, const char *label, const char *text,
                    enum cs_ink ink)
{
    cs_doc_add(layout->document, label, CS_INK_FAINT, 0);
    cs_doc_add(layout->document, text, ink, 0);
}

static void add_instruction(const struct layout *layout, const char *label,
                            struct cs_test_instruction instruction, enum cs_ink ink)
{
    if (instruction.text != nullptr) {
        add_row(layout, label, instruction.text, ink);
    }
    if (instruction.command != nullptr) {
        cs_doc_fact_command(layout->document, instruction.text != nullptr ? "" : label,
                            instruction.command);
    }
}

/* ---- Checks that several tests have ---- */

enum { SHORT_COMMAND = 20 }; /* characters: quicker to read than to look up */

static bool is_same(const struct cs_test_instruction *one, const struct cs_test_instruction *other)
{
    return cs_same_text(one->text, other->text) && cs_same_text(one->command, other->command);
}

/* Under which the preparation or the repeated checks have it; NULL. */
static const char *label_of(const struct layout *layout, const struct cs_test_instruction *check)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    for (size_t i = 0; i < plan->n_preparation; i++) {
        if (is_same(&plan->preparation[i], check)) {
            return item_label(layout, CS_T_PLAN_PREPARATION_ITEM, i);
        }
    }
    for (size_t i = 0; i < layout->n_repeated; i++) {
        if (is_same(layout->repeated[i], check)) {
            return item_label(layout, CS_T_PLAN_REPEATED_ITEM, i);
        }
    }
    return nullptr;
}

static bool comes_again(const struct cs_acceptance_plan *plan, size_t test,
                        const struct cs_test_instruction *check)
{
    bool does = false;
    for (size_t i = test + 1; i < plan->n_tests; i++) {
        for (size_t k = 0; k < plan->tests[i].n_checks; k++) {
            does = does || is_same(&plan->tests[i].checks[k], check);
        }
    }
    return does;
}

static struct layout layout_of(struct cs_document *document,
                               const struct cs_acceptance_report *report, bool is_section)
{
    const struct cs_acceptance_plan *plan = report->plan;
    struct layout layout = {.document = document, .report = report, .is_section = is_section};
    size_t room = 1;
    for (size_t i = 0; i < plan->n_tests; i++) {
        room += plan->tests[i].n_checks;
    }
    layout.repeated = CS_NEW_ARRAY(document->arena, const struct cs_test_instruction *, room);
    for (size_t i = 0; i < plan->n_tests; i++) {
        for (size_t k = 0; k < plan->tests[i].n_checks; k++) {
            const struct cs_test_instruction *check = &plan->tests[i].checks[k];
            if (check->command != nullptr && strlen(check->command) > SHORT_COMMAND &&
                label_of(&layout, check) == nullptr && comes_again(plan, i, check)) {
                layout.repeated[layout.n_repeated++] = check;
            }
        }
    }
    return layout;
}

/* ---- A test ---- */

static void add_instructions(const struct layout *layout, enum cs_fixed_text label,
                             const struct cs_test_instruction *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        add_instruction(layout, i == 0 ? cs_doc_fixed(layout->document, label) : "", list[i],
                        label == CS_T_PLAN_STEP ? CS_INK_BOLD : CS_INK_PLAIN);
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
    if (test->precondition.command != nullptr) {
        join(&out, " ", cs_doc_fixed(layout->document, CS_T_PLAN_MOVE_FIRST));
    }
    const struct cs_test_instruction all = {cs_text_keep(layout->document->arena, &out),
                                            test->precondition.command};
    add_instructions(layout, CS_T_PLAN_BEFORE, &all, 1);
}

/* In their order, because a check may refer to the next one. */
static void add_checks(const struct layout *layout, const struct cs_acceptance_test *test)
{
    const char **names = CS_NEW_ARRAY(layout->document->arena, const char *, test->n_checks + 1);
    const char *label = cs_doc_fixed(layout->document, CS_T_PLAN_CHECK);
    for (size_t i = 0; i < test->n_checks; label = "") {
        size_t count = 0;
        for (; i < test->n_checks && label_of(layout, &test->checks[i]) != nullptr; i++) {
            names[count++] = label_of(layout, &test->checks[i]);
        }
        if (count > 0) {
            add_row(layout, label,
                    SAY(layout, CS_T_PLAN_DO_REPEATED, {"names", listed(layout, names, count)},
                        {"count", cs_doc_number(layout->document, count)}),
                    CS_INK_PLAIN);
        } else {
            add_instruction(layout, label, test->checks[i++], CS_INK_PLAIN);
        }
    }
}

static const char *events_of(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < test->n_events; i++) {
        const char *event = SAY(layout, CS_T_PLAN_EVENT,
                                {"id", cs_doc_number(layout->document, (size_t)test->events[i].id)},
                                {"meaning", test->events[i].meaning});
        if (test->events[i].otherwise != nullptr) {
            event = SAY(layout, CS_T_PLAN_EVENT_OR, {"event", event},
                        {"others", test->events[i].otherwise});
        }
        join(&out, " ", cs_arena_printf(layout->document->arena, "%s.", event));
    }
    return cs_text_keep(layout->document->arena, &out);
}

static const char *times_of(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < test->n_outages; i++) {
        const struct cs_test_outage *it = &test->outages[i];
        if (i > 0 && cs_is_same_service_family(it->service, test->outages[0].service)) {
            continue; /* the row on recording names all servers */
        }
        const enum cs_fixed_text text = it->typical == 0 ? CS_T_PLAN_RANGE_SOMETIMES
                                                         : CS_T_PLAN_RANGE;
        join(&out, " ",
             SAY(layout, text, {"name", it->name}, {"most", span(layout, it->most)},
                 {"typical", span(layout, it->typical)}));
        if (it->target > 0) {
            const char *target = cs_say_span(layout->document->arena, (double)it->target);
            join(&out, " ",
                 SAY(layout, it->target < it->most ? CS_T_PLAN_TARGET_LESS : CS_T_PLAN_TARGET,
                     {"target", target}));
        }
    }
    return cs_text_keep(layout->document->arena, &out);
}

static void add_expected(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_document *document = layout->document;
    struct cs_text states = {0};
    for (size_t i = 0; i < test->n_states; i++) {
        join(&states, ". ", test->states[i].text);
    }
    cs_doc_fact(document, CS_T_PLAN_EXPECTED,
                test->n_outages > 0 ? times_of(layout, test)
                                    : cs_doc_fixed(document, CS_T_PLAN_NO_OUTAGE));
    if (test->n_states > 0) {
        add_row(layout, "",
                SAY(layout, CS_T_PLAN_AFTER, {"wait", span(layout, test->wait)},
                    {"states", cs_text_keep(document->arena, &states)}),
                CS_INK_PLAIN);
    }
    add_instruction(layout, "", test->observation, CS_INK_PLAIN);
    cs_doc_fact(document, CS_T_PLAN_RECORDING, test->recording);
    cs_doc_fact(document, CS_T_PLAN_EVENTS, events_of(layout, test));
}

static void add_test(const struct layout *layout, const struct cs_acceptance_test *test)
{
    struct cs_document *document = layout->document;
    cs_doc_heading(document,
                   SAY(layout, CS_T_NUMBERED, {"number", cs_doc_number(document, test->number)},
                       {"title", test->title}));
    cs_doc_set_more(document, test->source == nullptr
                                  ? test->purpose
                                  : SAY(layout, CS_T_PLAN_WITH_SOURCE, {"purpose", test->purpose},
                                        {"source", test->source}));
    cs_doc_facts(document);
    add_precondition(layout, test);
    add_checks(layout, test);
    add_instructions(layout, CS_T_PLAN_STEP, test->steps, test->n_steps);
    add_expected(layout, test);
    add_instructions(layout, CS_T_PLAN_BACK, test->restore, test->n_restore);
    if (test->n_restore == 0) {
        cs_doc_fact(document, CS_T_PLAN_BACK, cs_doc_fixed(document, CS_T_PLAN_NOTHING));
    }
    cs_doc_fact(document, CS_T_PLAN_LIMIT, test->not_proven);
    cs_doc_fact(document, CS_T_PLAN_DRILL,
                test->drill != nullptr && test->needs_laboratory
                    ? SAY(layout, CS_T_PLAN_DRILL_LABORATORY, {"name", test->drill})
                    : test->drill);
    cs_doc_fact(document, CS_T_RESULT, cs_doc_fixed(document, CS_T_PLAN_BLANKS));
}

/* ---- The overview ---- */

static void begin(const struct layout *layout, const char *id, enum cs_fixed_text title)
{
    if (layout->is_section) {
        cs_doc_heading(layout->document, cs_doc_fixed(layout->document, title));
    } else {
        cs_doc_section(layout->document, id, title);
    }
}

static const char *extent_of(const struct layout *layout)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    return SAY(layout, plan->n_tests == 0 ? CS_T_PLAN_NONE : CS_T_PLAN_EXTENT,
               {"count", cs_doc_number(layout->document, plan->n_tests)},
               {"length", span(layout, plan->length)});
}

static const char *proof_of(const struct layout *layout, const struct cs_tested_change *change)
{
    struct cs_document *document = layout->document;
    const char **numbers = CS_NEW_ARRAY(document->arena, const char *, change->n_tests + 1);
    for (size_t i = 0; i < change->n_tests; i++) {
        numbers[i] = cs_doc_number(document, change->tests[i]);
    }
    struct cs_text out = {0};
    cs_text_puts(
        &out, SAY(layout, change->n_tests > 0 ? CS_T_PLAN_PROOF_TESTS : CS_T_PLAN_PROOF_CHECK,
                  {"check", item_label(layout, CS_T_PLAN_PREPARATION_ITEM, change->check)},
                  {"count", cs_doc_number(document, change->n_tests)},
                  {"tests", change->n_tests > 0 ? listed(layout, numbers, change->n_tests) : ""}));
    join(&out, " ", change->remark);
    return cs_text_keep(document->arena, &out);
}

static void add_introduction(const struct layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_acceptance_plan *plan = layout->report->plan;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_PLAN_CHANGE_COLUMN), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_PLAN_PROOF), CS_ALIGN_START, 1}};
    cs_doc_text(document, CS_INK_PLAIN,
                SAY(layout,
                    plan->n_changes > 0 ? CS_T_PLAN_FOR_CHANGED_DESIGN : CS_T_PLAN_FOR_DESIGN,
                    {"count", cs_doc_number(document, plan->n_changes)}));
    if (plan->n_changes > 0) {
        cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    }
    for (size_t i = 0; i < plan->n_changes; i++) {
        cs_doc_add(document, plan->changes[i].title, CS_INK_PLAIN, 0);
        cs_doc_add(document, proof_of(layout, &plan->changes[i]), CS_INK_PLAIN, 0);
    }
}

static const char *interruption_of(const struct layout *layout,
                                   const struct cs_acceptance_test *test)
{
    return test->n_outages == 0
               ? cs_doc_fixed(layout->document, CS_T_NONE)
               : SAY(layout, CS_T_UP_TO_MOST,
                     {"most", span(layout, test->outages[test->n_outages - 1].most)});
}

static void add_overview(const struct layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_acceptance_plan *plan = layout->report->plan;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_NUMBER_COLUMN), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_PLAN_TEST), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_PLAN_BEGINS), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_PLAN_TAKES), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_INTERRUPTION), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 0}};
    begin(layout, "schedule", CS_T_PLAN_SCHEDULE);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < plan->n_tests; i++) {
        const struct cs_acceptance_test *test = &plan->tests[i];
        const int minutes = (int)((test->at - plan->tests[0].at) / CS_MINUTE);
        cs_doc_add(document, cs_doc_number(document, test->number), CS_INK_PLAIN, 0);
        cs_doc_add(document, test->title, CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   cs_arena_printf(document->arena, "%d:%02d", minutes / 60, minutes % 60),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, span(layout, test->length), CS_INK_PLAIN, 0);
        cs_doc_add(document, interruption_of(layout, test), CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_doc_fixed(document, CS_T_PLAN_PASSED_OR_FAILED), CS_INK_FAINT, 0);
    }
    cs_doc_text(document, CS_INK_FAINT,
                cs_arena_printf(document->arena, "%s %s",
                                cs_doc_fixed(document, CS_T_PLAN_SCHEDULE_NOTE),
                                SAY(layout, CS_T_PLAN_BASIS,
                                    {"count", cs_doc_number(document, plan->repetitions)})));
}

static void add_left_out(const struct layout *layout)
{
    begin(layout, "not-tested", CS_T_NOT_TESTED);
    cs_doc_list(layout->document);
    for (size_t i = 0; i < layout->report->plan->n_left_out; i++) {
        cs_doc_add(layout->document, layout->report->plan->left_out[i], CS_INK_PLAIN, 0);
    }
}

/* ---- Before and after the tests ---- */

/* The paragraph also keeps the list from being a form, which no page break may divide. */
static void begin_list(const struct layout *layout, const char *title, const char *purpose)
{
    cs_doc_heading(layout->document, title);
    cs_doc_text(layout->document, CS_INK_PLAIN, purpose);
    cs_doc_facts(layout->document);
}

static void add_preparation(const struct layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_acceptance_plan *plan = layout->report->plan;
    if (!layout->is_section && plan->n_topics > 0) {
        cs_doc_section(document, "preparation", CS_T_PLAN_PREPARATION);
    }
    for (size_t i = 0; i < plan->n_topics; i++) {
        const struct cs_test_topic *topic = &plan->topics[i];
        begin_list(layout,
                   layout->is_section
                       ? SAY(layout, CS_T_PLAN_PREPARATION_OF, {"topic", topic->title})
                       : topic->title,
                   topic->purpose);
        for (size_t k = topic->first; k < topic->first + topic->count; k++) {
            add_instruction(layout, item_label(layout, CS_T_PLAN_PREPARATION_ITEM, k),
                            plan->preparation[k], CS_INK_PLAIN);
        }
    }
    if (layout->n_repeated > 0) {
        begin_list(layout, cs_doc_fixed(document, CS_T_PLAN_REPEATED),
                   cs_doc_fixed(document, CS_T_PLAN_REPEATED_WHY));
    }
    for (size_t i = 0; i < layout->n_repeated; i++) {
        add_instruction(layout, item_label(layout, CS_T_PLAN_REPEATED_ITEM, i),
                        *layout->repeated[i], CS_INK_PLAIN);
    }
}

static void add_closing(const struct layout *layout)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    begin_list(layout, cs_doc_fixed(layout->document, CS_T_PLAN_CLOSING),
               cs_doc_fixed(layout->document, CS_T_PLAN_CLOSING_WHY));
    for (size_t i = 0; i < plan->n_closing; i++) {
        add_instruction(layout, item_label(layout, CS_T_PLAN_CLOSING_ITEM, i), plan->closing[i],
                        CS_INK_PLAIN);
    }
}

/* `name` is NULL or empty if the cover doesn't give it. */
static void add_signer(const struct layout *layout, enum cs_fixed_text label, const char *name)
{
    struct cs_document *document = layout->document;
    cs_doc_fact(document, label,
                name != nullptr && name[0] != '\0' ? name
                                                   : cs_doc_fixed(document, CS_T_PLAN_COMPANY));
    add_row(layout, "", cs_doc_fixed(document, CS_T_PLAN_NAME_AND_DATE), CS_INK_PLAIN);
    add_row(layout, "", CS_BOUND_BLANK, CS_INK_PLAIN); /* room to sign */
    add_row(layout, "", cs_doc_fixed(document, CS_T_PLAN_SIGNATURE), CS_INK_PLAIN);
}

enum { LINES_FOR_DEVIATIONS = 4 };

static void add_sign_off(const struct layout *layout)
{
    struct cs_document *document = layout->document;
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_PLAN_SIGN_OFF));
    cs_doc_facts(document);
    cs_doc_fact(document, CS_T_PLAN_TESTS,
                SAY(layout, CS_T_PLAN_COUNTS,
                    {"count", cs_doc_number(document, layout->report->plan->n_tests)}));
    cs_doc_fact(document, CS_T_PLAN_OVERALL, cs_doc_fixed(document, CS_T_PLAN_VERDICT));
    cs_doc_fact(document, CS_T_PLAN_DEVIATIONS, cs_doc_fixed(document, CS_T_PLAN_DEVIATIONS_HOW));
    for (int i = 0; i < LINES_FOR_DEVIATIONS; i++) {
        add_row(layout, "", cs_doc_fixed(document, CS_T_PLAN_LINE), CS_INK_PLAIN);
    }
    add_signer(layout, CS_T_PLAN_CUSTOMER, document->cover->customer);
    add_signer(layout, CS_T_PLAN_SUPPLIER, document->cover->author);
}

/* ---- The plan ---- */

static void add_plan(const struct layout *layout)
{
    const struct cs_acceptance_plan *plan = layout->report->plan;
    if (plan->n_tests > 0 || plan->n_changes > 0) {
        add_introduction(layout);
    }
    if (plan->n_tests > 0) {
        add_overview(layout);
    }
    add_left_out(layout);
    add_preparation(layout);
    if (plan->n_tests == 0) {
        return;
    }
    if (!layout->is_section) {
        cs_doc_section(layout->document, "tests", CS_T_PLAN_TESTS);
    }
    for (size_t i = 0; i < plan->n_tests; i++) {
        add_test(layout, &plan->tests[i]);
    }
    add_closing(layout);
    add_sign_off(layout);
}

void cs_acceptance_section(struct cs_document *document, const struct cs_acceptance_report *report)
{
    const struct layout layout = layout_of(document, report, true);
    cs_doc_section(document, "test-plan", CS_T_PLAN_TITLE);
    cs_doc_set_more(document, extent_of(&layout));
    add_plan(&layout);
}

struct cs_document *cs_acceptance_document(struct cs_arena *arena,
                                           const struct cs_acceptance_report *report)
{
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    *document = (struct cs_document){.arena = arena, .cover = report->cover};
    document->title = report->cover->title != nullptr
                          ? report->cover->title
                          : CS_FILLED(arena, report->cover->language, CS_T_PLAN_TITLE_OF,
                                      {"design", report->plan->title});
    const struct layout layout = layout_of(document, report, false);
    cs_doc_headline(document, CS_INK_BOLD, cs_doc_fixed(document, CS_T_PLAN_TITLE),
                    extent_of(&layout));
    add_plan(&layout);
    return document;
}
