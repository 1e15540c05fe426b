/* The verdict on a whole suite, and the sentences below it. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/suite.h"
#include "reports/failover/report.h"
#include "reports/run/lead/lead.h"

enum { MOST_TARGETS = 3 }; /* that get sentences of their own */

/* ---- Counts ---- */

/* A situation is a test, a type of failure, or a target that has no types. */
struct tally {
    size_t missed[CS_BOTH], undecided, met; /* the last two of the present design */
    size_t removed, added, accepted;        /* misses */
    size_t changes[CS_RESULT_NEW + 1];
    bool is_of_one_service; /* all misses are outages of the table's service */
};

static void count_rows(const struct cs_overview *overview, struct cs_result_rows rows,
                       struct tally *tally)
{
    for (const struct cs_result_row *row = rows.list; row < rows.list + rows.count; row++) {
        const struct cs_result_cell *present = &row->cells[overview->present];
        bool misses[CS_BOTH] = {};
        for (int side = 0; side < overview->sides; side++) {
            const struct cs_result_cell *it = &row->cells[side];
            misses[side] = it->result == CS_TARGET_MISSED;
            tally->missed[side] += misses[side];
            tally->is_of_one_service &= !misses[side] ||
                                        (it->services == nullptr && row->target_limit == nullptr &&
                                         it->length > 0);
        }
        tally->undecided += present->result == CS_TARGET_UNDECIDED;
        tally->met += present->result == CS_TARGET_MET;
        tally->accepted += present->is_accepted;
        if (overview->sides > 1) {
            tally->removed += misses[CS_BEFORE] && row->cells[CS_AFTER].result == CS_TARGET_MET;
            tally->added += !misses[CS_BEFORE] && misses[CS_AFTER];
            tally->changes[cs_result_change_of(row)]++;
        }
    }
}

static struct tally tally_of(const struct cs_overview *overview)
{
    struct tally tally = {.is_of_one_service = true};
    count_rows(overview, overview->tests, &tally);
    count_rows(overview, overview->target_limits, &tally);
    for (size_t i = 0; overview->report->judged == nullptr && i < overview->report->count; i++) {
        const struct cs_suite_case *it = overview->report->tests[i].result;
        const bool misses = it->is_target &&
                            (it->outcome == CS_OUTCOME_FAILED || it->n_accepted > 0);
        tally.missed[CS_BEFORE] += misses;
        tally.is_of_one_service &= !misses;
        tally.undecided += it->is_target && it->outcome == CS_OUTCOME_UNDECIDED;
    }
    return tally;
}

/* ---- Tests with a property ---- */

typedef bool property(const struct cs_summary *summary);

static size_t choose(const struct cs_overview *overview, property *holds, const char **named)
{
    const struct cs_failover_report *report = overview->report;
    bool *marks = CS_NEW_ARRAY(overview->document->arena, bool, report->n_runs + 1);
    size_t count = 0, last = 0;
    for (size_t i = 0; i < report->n_runs; i++) {
        marks[i + 1] = holds(report->runs[i]->summary);
        count += marks[i + 1];
        last = marks[i + 1] ? i : last;
    }
    *named = cs_tests_named(overview->document, marks, report->n_runs);
    if (count == 1 && !report->runs[last]->has_page) { /* the table has no row for it */
        *named = cs_arena_printf(overview->document->arena, "%s (%s)", *named,
                                 overview->tests.list[last].title);
    }
    return count;
}

/* The longest interruption of recording in any test. */
static const char *say_longest_gap(const struct cs_overview *overview)
{
    cs_time longest = 0;
    for (size_t i = 0; i < overview->report->n_runs; i++) {
        const struct cs_summary_services *services = &overview->report->runs[i]->summary->services;
        for (const struct cs_summary_service *it = services->list;
             it < services->list + services->interrupted; it++) {
            longest = it->rank == CS_SERVICE_RECORDING && it->served->longest > longest
                          ? it->served->longest
                          : longest;
        }
    }
    return cs_say_span(overview->document->arena, (double)longest);
}

/* Adds the sentence if the property holds for any test, and returns whether it does. Beside another
 * design, it says which one it is about. */
static bool say_of(const struct cs_overview *overview, property *holds, enum cs_fixed_text text,
                   struct cs_text *out)
{
    const struct cs_document *words = overview->document;
    const char *named = nullptr;
    const size_t count = choose(overview, holds, &named);
    if (count == 0) {
        return false;
    }
    char *sentence = cs_arena_strdup(words->arena, CS_SAID(words, text, {"tests", named},
                                                           {"count", cs_doc_number(words, count)},
                                                           {"span", say_longest_gap(overview)}));
    if (overview->sides == 1) {
        cs_say_sentence(out, sentence);
    } else {
        sentence[0] = cs_ascii_lower(sentence[0]);
        cs_say_sentence(out, CS_SAID(words,
                                     overview->present == CS_BEFORE ? CS_T_SUITE_TODAY_TEXT
                                                                    : CS_T_SUITE_NOW_TEXT,
                                     {"text", sentence}));
    }
    return true;
}

static bool loses_data(const struct cs_summary *summary)
{
    return summary->loss != nullptr;
}

static bool is_still_out(const struct cs_summary *summary)
{
    return summary->ending.state == CS_FINAL_STILL_OUT;
}

static bool has_recording(const struct cs_summary *summary)
{
    return cs_place_of_class(&summary->services, CS_SERVICE_RECORDING) < summary->services.count;
}

static bool stops_recording(const struct cs_summary *summary)
{
    return cs_place_of_class(&summary->services, CS_SERVICE_RECORDING) <
           summary->services.interrupted;
}

static bool breaks_rule(const struct cs_summary *summary)
{
    const struct cs_score failed = cs_doc_score(summary->report->judgement, CS_VERDICT_FAIL);
    return failed.documented + failed.always > 0;
}

/* ---- The headline ---- */

static const char *say_counts(const struct cs_overview *overview, enum cs_fixed_text text,
                              size_t count, size_t total)
{
    const struct cs_document *words = overview->document;
    const struct cs_assessment *plan = overview->plan == nullptr ? nullptr
                                                                 : overview->plan->assessment;
    return cs_doc_sentence(
        words,
        CS_SAID(words, text, {"name", overview->service}, {"count", cs_doc_number(words, count)},
                {"total", cs_doc_number(words, total)},
                {"changes", cs_doc_number(words, plan == nullptr ? 0 : plan->n_steps)}));
}

/* Only the evaluation of a design can say that the system meets its targets. */
static const char *say_state(const struct cs_overview *overview, const struct tally *tally)
{
    const size_t runs = overview->report->n_runs;
    const char *named = nullptr;
    const size_t helped = choose(overview, cs_needs_help, &named);
    if (tally->missed[overview->present] > 0 && overview->present == CS_AFTER && tally->added > 0) {
        return say_counts(overview, CS_T_SUITE_MISSES_IN_ALL, tally->missed[CS_AFTER], 0);
    }
    if (tally->missed[overview->present] > 0) {
        return say_counts(overview,
                          overview->present == CS_AFTER && tally->removed > 0
                              ? CS_T_SUITE_STILL_MISSES
                          : tally->is_of_one_service ? CS_T_SUITE_TOO_LONG
                                                     : CS_T_SUITE_MISSES,
                          tally->missed[overview->present], 0);
    }
    if (tally->undecided > 0) {
        return say_counts(overview, CS_T_SUITE_OPEN, tally->undecided, 0);
    }
    bool is_tested = overview->target_limits.count > 0;
    for (size_t i = 0; i < overview->target_limits.count; i++) {
        const struct cs_result_row *row = &overview->target_limits.list[i];
        is_tested &= row->target_limit == nullptr ||
                     row->cells[overview->present].result == CS_TARGET_MET;
    }
    return is_tested        ? say_counts(overview, CS_T_SUITE_MEETS_ALL,
                                         overview->report->judged->n_target_limits, 0)
           : runs == 0      ? cs_doc_fixed(overview->document, CS_T_SUITE_NO_RUNS)
           : tally->met > 0 ? say_counts(overview, CS_T_SUITE_MISSES_NONE, 0, runs)
           : helped > 0     ? say_counts(overview, CS_T_SUITE_RECOVERS_SOME, helped, runs)
                            : say_counts(overview, CS_T_SUITE_RECOVERS_ALL, 0, runs);
}

/* NULL: there is nothing to add. */
static const char *say_plan(const struct cs_overview *overview, const struct tally *tally)
{
    const size_t missed = tally->missed[CS_BEFORE];
    if (overview->sides == 1 || missed == 0) {
        return nullptr;
    }
    return say_counts(overview,
                      tally->removed == missed ? CS_T_SUITE_REMOVES_ALL
                      : tally->removed > 0     ? CS_T_SUITE_REMOVES_SOME
                                               : CS_T_SUITE_REMOVES_NONE,
                      tally->removed, missed);
}

/* What a design has gained or lost since the earlier one. Bad news comes first. */
static const char *say_progress(const struct cs_overview *overview, const struct tally *tally)
{
    const size_t better = tally->changes[CS_RESULT_BETTER], worse = tally->changes[CS_RESULT_WORSE];
    return tally->added > 0 ? say_counts(overview, CS_T_SUITE_ADDED, tally->added, 0)
           : tally->removed > 0
               ? say_counts(overview,
                            tally->removed == tally->missed[CS_BEFORE] ? CS_T_SUITE_REMOVED_ALL
                                                                       : CS_T_SUITE_REMOVED_SOME,
                            tally->removed, tally->missed[CS_BEFORE])
           : worse > 0  ? say_counts(overview, CS_T_SUITE_WORSENED, worse, 0)
           : better > 0 ? say_counts(overview, CS_T_SUITE_IMPROVED, better, 0)
                        : cs_doc_fixed(overview->document, CS_T_SUITE_UNCHANGED);
}

/* ---- Targets ---- */

/* "server or network failure": the types that have the target's limit. NULL: all do. */
static const char *say_types(const struct cs_document *words, const struct cs_targets *targets,
                             const struct cs_target *target)
{
    static const char noun[] = " failure";
    const char *titles[CS_AFTER_TYPES];
    size_t count = 0;
    for (int type = 0; target->after != CS_AFTER_OTHER && type < CS_AFTER_TYPES; type++) {
        bool is_alike = false;
        for (const struct cs_target *it = targets->list; it < targets->list + targets->count;
             it++) {
            is_alike |= (int)it->after == type && it->kind == target->kind &&
                        it->limit == target->limit && strcmp(it->subject, target->subject) == 0;
        }
        const char *title = is_alike ? cs_failure_type_title((enum cs_failure_type)type) : nullptr;
        if (title != nullptr) {
            titles[count++] = title;
        }
    }
    for (size_t i = 0; i + 1 < count; i++) {
        if (strstr(titles[i], noun) != nullptr && strstr(titles[i + 1], noun) != nullptr) {
            titles[i] = cs_arena_text(words->arena, titles[i], strlen(titles[i]) - strlen(noun));
        }
    }
    return cs_say_series(words, titles, count, CS_T_ASSESS_OR);
}

static const char *say_target(const struct cs_document *words, const struct cs_summary *summary,
                              const struct cs_target *target)
{
    const char *failure = say_types(words, summary->services.targets, target);
    const enum cs_fixed_text text = target->kind == CS_TARGET_DATA
                                        ? (target->limit <= 1 ? CS_T_SUITE_NO_DATA_TARGET
                                                              : CS_T_SUITE_DATA_TARGET)
                                    : target->limit <= 1 ? CS_T_SUITE_TARGET_NEVER
                                    : failure != nullptr ? CS_T_SUITE_TARGET_AFTER
                                    : cs_service_class_of(target->subject) == CS_SERVICE_LOG_IN
                                        ? CS_T_SUITE_LOG_IN_TARGET
                                        : CS_T_SUITE_TARGET;
    return CS_SAID(words, text, {"name", cs_family_name(words->arena, target->subject)},
                   {"limit", cs_target_limit(summary->report, target)},
                   {"failure", failure == nullptr ? "" : failure});
}

/* Those of all tests, each once: the missed ones first. Returns their number. */
static size_t say_targets(const struct cs_overview *overview, struct cs_text *out)
{
    const struct cs_document *words = overview->document;
    const char **sentences = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < 2 * overview->report->n_runs; i++) {
        const struct cs_summary *summary =
            overview->report->runs[i % overview->report->n_runs]->summary;
        const struct cs_targets *targets = summary->services.targets;
        for (size_t k = 0; k < (i < overview->report->n_runs ? targets->missed : targets->count);
             k++) {
            const char *sentence = say_target(words, summary, &targets->list[k]);
            if (!cs_is_one_of(sentence, sentences, count)) {
                CS_APPEND(words->arena, sentences, count) = sentence;
            }
        }
    }
    const size_t shown = count <= MOST_TARGETS + 1 ? count : MOST_TARGETS;
    for (size_t i = 0; i < shown; i++) {
        cs_say_sentence(out, sentences[i]);
    }
    if (count > shown) {
        cs_say_sentence(out, say_counts(overview, CS_T_SUITE_MORE_TARGETS, count - shown, 0));
    }
    return count;
}

/* ---- The sentences ---- */

/* The test cases that have no run. */
static void say_others(const struct cs_overview *overview, struct cs_text *out)
{
    const struct cs_failover_report *report = overview->report;
    size_t missing = 0, flaws = 0;
    bool is_incomplete = false;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        missing += cs_test_is_missing(it);
        cs_say_sentence(out, it->result->n_left_out > 0 ? it->result->finding : nullptr);
        for (size_t i = 0; it->is_review && i < it->result->n_problems; i++) {
            flaws += strcmp(it->result->problems[i].kind, "review") == 0;
            is_incomplete |= strcmp(it->result->problems[i].kind, "missing-test") == 0;
        }
    }
    cs_say_sentence(out, is_incomplete ? cs_doc_fixed(overview->document, CS_T_SUITE_INCOMPLETE)
                                       : nullptr);
    cs_say_sentence(out,
                    flaws == 0 ? nullptr : say_counts(overview, CS_T_SUITE_REVIEW_FAILS, flaws, 0));
    cs_say_sentence(out,
                    missing == 0 ? nullptr : say_counts(overview, CS_T_SUITE_NOT_RUN, missing, 0));
}

static const char *say_changes(const struct cs_overview *overview, const struct tally *tally)
{
    const struct cs_document *words = overview->document;
    return CS_SAID(words, CS_T_SUITE_COMPARED,
                   {"better", cs_doc_number(words, tally->changes[CS_RESULT_BETTER])},
                   {"worse", cs_doc_number(words, tally->changes[CS_RESULT_WORSE])},
                   {"new", cs_doc_number(words, tally->changes[CS_RESULT_NEW])},
                   {"same", cs_doc_number(words, tally->changes[CS_RESULT_SAME])});
}

static const char *say_sentences(const struct cs_overview *overview, const struct tally *tally)
{
    const struct cs_document *words = overview->document;
    const char *named = nullptr;
    struct cs_text text = {};
    if (say_targets(overview, &text) + overview->target_limits.count == 0 &&
        overview->tests.count > 0) {
        cs_say_sentence(&text, cs_doc_fixed(words, CS_T_SUITE_NO_TARGETS));
    }
    if (overview->target_limits.count > 0 && !words->is_screen) {
        cs_say_sentence(&text, cs_doc_fixed(words, overview->sides == 1 ? CS_T_SUITE_SIMULATED
                                                   : overview->present == CS_AFTER
                                                       ? CS_T_SUITE_SIMULATED_EARLIER
                                                       : CS_T_SUITE_SIMULATED_PLAN));
    }
    cs_say_sentence(&text, overview->present == CS_AFTER ? say_changes(overview, tally) : nullptr);
    if (tally->accepted > 0) {
        cs_say_sentence(&text, say_counts(overview,
                                          tally->accepted == tally->missed[overview->present]
                                              ? CS_T_SUITE_ALL_ACCEPTED
                                              : CS_T_SUITE_SOME_ACCEPTED,
                                          tally->accepted, 0));
    }
    (void)say_of(overview, loses_data, CS_T_SUITE_LOSES_DATA, &text);
    (void)say_of(overview, is_still_out, CS_T_SUITE_STILL_OUT, &text);
    if (!say_of(overview, stops_recording, CS_T_SUITE_RECORDING_STOPS, &text) &&
        choose(overview, has_recording, &named) > 0) {
        cs_say_sentence(&text, cs_doc_fixed(words, CS_T_SUITE_RECORDS));
    }
    (void)say_of(overview, breaks_rule, CS_T_SUITE_UNDOCUMENTED, &text);
    if (!words->is_screen) {
        say_others(overview, &text);
    }
    return text.length == 0 ? nullptr : cs_text_keep(words->arena, &text);
}

struct cs_failover_headline cs_failover_headline(const struct cs_overview *overview)
{
    const struct tally tally = tally_of(overview);
    const char *state = say_state(overview, &tally);
    const bool are_all_new = tally.added > 0 && tally.added == tally.missed[CS_AFTER];
    return (struct cs_failover_headline){
        overview->present == CS_AFTER
            ? cs_join(overview->document, say_progress(overview, &tally), " ",
                      are_all_new ? nullptr : state)
            : cs_join(overview->document, state, " ", say_plan(overview, &tally)),
        say_sentences(overview, &tally)};
}
