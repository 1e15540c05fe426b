/* Two or more runs side by side: what each came to, what differs between their designs, and where
 * their stories part. One file, as each of these asks the others how runs are named, which have
 * done their work and which setting or rule differs. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "language/english/timeline.h"
#include "reports/run/clock.h"
#include "reports/run/lead/comparison.h"
#include "reports/run/pages.h"
#include "reports/run/settings.h"
#include "reports/story/explain.h"
#include "reports/story/timeline.h"

/* A reader takes in so many differences; the traces have them all. */
enum { MOST_DIFFERENCES = 200 };

static const struct cs_report *run_at(const struct cs_report *report, size_t place)
{
    return place == 0 ? report : report->others[place - 1];
}

static const char *name_of(const struct cs_report *run)
{
    static const char *const endings[] = {".jsonl", ".trace"}; /* of the file that it is from */
    const char *name = run->label != nullptr ? run->label : run->story->begin->what;
    const char *dot = strrchr(name, '.');
    return dot != nullptr && dot > name && cs_is_one_of(dot, endings, CS_LEN(endings))
               ? cs_arena_text(run->story->arena, name, (size_t)(dot - name))
               : name;
}

const char *cs_doc_compared(const struct cs_report *report)
{
    const char *names = name_of(report);
    for (size_t i = 0; i < report->n_others; i++) {
        names = cs_arena_printf(report->story->arena, "%s, %s", names, name_of(report->others[i]));
    }
    return names;
}

static const char *label_of(const struct cs_document *document, size_t place)
{
    const char letter[] = {(char)('A' + place % 26), '\0'};
    return CS_FILLED(document->arena, document->report->cover->language, CS_T_RUN_LABEL,
                     {"letter", letter}, {"name", name_of(run_at(document->report, place))});
}

/* How long something was out in all; "49 min 57 s (ongoing at the end of the run)". */
static const char *total_text(const struct cs_document *document, const struct cs_served *served)
{
    struct cs_text text = {0};
    cs_story_short_span(document->report->story, served->total, &text);
    if (cs_doc_is_still_out(served)) {
        cs_text_printf(&text, " (%s)", cs_doc_fixed(document, CS_T_STILL_OUT));
    }
    return cs_text_keep(document->arena, &text);
}

/* A first column and one for each run. */
static struct cs_column *columns_of(const struct cs_document *document, enum cs_fixed_text first,
                                    enum cs_align align, size_t runs)
{
    struct cs_column *columns = CS_NEW_ARRAY(document->arena, struct cs_column, runs + 1);
    columns[0] = (struct cs_column){cs_doc_fixed(document, first), CS_ALIGN_START, 3};
    for (size_t i = 0; i < runs; i++) {
        columns[i + 1] = (struct cs_column){label_of(document, i), align, 2};
    }
    return columns;
}

/* ---- What each came to ---- */

static const char *undone_in(const struct cs_report *run)
{
    return cs_notices_text(run->story, run->notices, CS_NOTICE_UNDONE);
}

static const char *no_command_in(const struct cs_report *run)
{
    return cs_notices_text(run->story, run->notices, CS_NOTICE_NO_COMMAND);
}

/* Whether the run did what it was for, in a way that somebody can repeat. */
static bool is_a_choice(const struct cs_report *run)
{
    return undone_in(run) == nullptr && no_command_in(run) == nullptr;
}

/* Whether a rule or an action failed. A missed target is a result like any other, and expectations
 * only say what one of the designs did before. */
static bool has_failed(const struct cs_report *run)
{
    const struct cs_score failed = cs_doc_score(run->judgement, CS_VERDICT_FAIL);
    return failed.documented + failed.always + run->judgement->no_effect_count > 0;
}

static const bool *find_done(const struct cs_document *document, size_t runs)
{
    bool *done = CS_NEW_ARRAY(document->arena, bool, runs);
    for (size_t i = 0; i < runs; i++) {
        const struct cs_report *run = run_at(document->report, i);
        done[i] = !has_failed(run) && is_a_choice(run);
    }
    return done;
}

/* The label of a run above its times, with what they must not be read without. */
static const char *label_of_times(const struct cs_document *document, size_t place)
{
    const struct cs_report *run = run_at(document->report, place);
    const char *label = label_of(document, place);
    return document->done[place]
               ? label
               : CS_FILLED(document->arena, document->report->cover->language,
                           undone_in(run) != nullptr       ? CS_T_RUN_LABEL_UNDONE
                           : no_command_in(run) != nullptr ? CS_T_COMPARED_IMPOSSIBLE
                                                           : CS_T_RUN_LABEL_FAILED,
                           {"run", label});
}

/* The first thing that did not hold, in its own words; NULL when there are none. */
static const char *first_failure(const struct cs_report *run)
{
    const struct cs_judgement *judgement = run->judgement;
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        if (rule->verdict == CS_VERDICT_FAIL && !rule->fail_expected) {
            return rule->sentence;
        }
    }
    return judgement->no_effect_count > 0 ? judgement->no_effects[0].sentence : nullptr;
}

/* Which runs did not do what they were for, and which nobody can repeat as they are: nobody may
 * take them for the better ones. */
static void add_caveats(struct cs_document *document, size_t runs)
{
    const struct cs_language *language = document->report->cover->language;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_report *run = run_at(document->report, i);
        const char *why = undone_in(run);
        if (why != nullptr) {
            cs_doc_answer(document, CS_INK_BAD,
                          CS_FILLED(document->arena, language, CS_T_COMPARED_UNDONE,
                                    {"run", label_of(document, i)}));
            cs_doc_text(document, CS_INK_PLAIN,
                        CS_FILLED(document->arena, language, CS_T_SENTENCE, {"text", why}));
        } else if (has_failed(run)) {
            const char *first = first_failure(run);
            cs_doc_answer(
                document, CS_INK_BAD,
                CS_FILLED(document->arena, language, CS_T_RUN_FAILED,
                          {"run", label_of(document, i)},
                          {"answer", cs_doc_fixed(document, cs_doc_answer_of(run).text)}));
            if (first != nullptr) {
                cs_doc_text(document, CS_INK_PLAIN,
                            cs_doc_sentence(document, cs_doc_without_types(document, first)));
            }
        }
        if (cs_targets_find(run)->missed > 0) {
            cs_doc_answer(document, CS_INK_BAD,
                          CS_FILLED(document->arena, language, CS_T_RUN_FAILED,
                                    {"run", label_of(document, i)},
                                    {"answer", cs_summary_make(run)->missed}));
        }
        if (no_command_in(run) != nullptr) {
            cs_doc_answer(document, CS_INK_DOUBT,
                          CS_FILLED(document->arena, language, CS_T_RUN_NO_COMMAND,
                                    {"run", label_of(document, i)}));
            cs_doc_text(
                document, CS_INK_PLAIN,
                CS_FILLED(document->arena, language, CS_T_SENTENCE, {"text", no_command_in(run)}));
        }
    }
}

/* The title of its scenario, and for specialists what was changed: "…. Changed:
 * Cluster.SameSubnetThreshold=7". */
static const char *tested_in(const struct cs_document *document, const struct cs_report *run)
{
    static const char set[] = "set=";
    const char *title = run->story->begin->rule == nullptr ? "" : run->story->begin->rule;
    struct cs_text changes = {0};
    const char *line = document->cover->is_full ? run->story->begin->from : nullptr;
    while (line != nullptr && *line != '\0') {
        size_t length = strcspn(line, "\n");
        size_t head = strncmp(line, set, sizeof set - 1) == 0 ? sizeof set - 1 : 0;
        if (strncmp(line, "target=", strlen("target=")) !=
            0) { /* a target changes nothing in the run */
            cs_text_puts(&changes, changes.length == 0 ? "" : ", ");
            cs_text_add(&changes, line + head, length - head);
        }
        line += length + (line[length] == '\n');
    }
    if (changes.length > 0) {
        title = CS_FILLED(document->arena, document->report->cover->language, CS_T_RUN_CHANGED,
                          {"title", title}, {"changes", changes.bytes});
    }
    cs_text_free(&changes);
    return title;
}

static void add_answers(struct cs_document *document, size_t runs)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_RUN), CS_ALIGN_START, 2},
                                        {cs_doc_fixed(document, CS_T_SCENARIO), CS_ALIGN_START, 4},
                                        {cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 4}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < runs; i++) {
        const struct cs_report *run = run_at(document->report, i);
        struct cs_answer answer = cs_doc_answer_of(run);
        cs_doc_add(document, label_of(document, i), CS_INK_BOLD, 0);
        cs_doc_add(document, tested_in(document, run), CS_INK_PLAIN, 0);
        if (document->cover->is_full) {
            cs_doc_add(document, cs_doc_answer_text(document, answer), answer.ink, 0);
            continue;
        }
        const struct cs_summary *summary = cs_summary_make(run);
        cs_doc_add(document,
                   summary->verdict[0] == '\0' ? summary->impact
                                               : cs_arena_printf(document->arena, "%s %s.",
                                                                 summary->impact, summary->verdict),
                   CS_INK_PLAIN, 0);
    }
}

static const struct cs_served *served_of(const struct cs_report *run, const char *id)
{
    return cs_served_used(cs_served_find(run->outages, id));
}

/* The shortest and the longest time that something was out in a run that did what it was for. */
struct range {
    cs_time least, most;
    bool any;  /* it was out in one of the runs, whichever */
    bool open; /* it still is in one of them: nobody knows for how long, and which is better */
};

static struct range range_of(const struct cs_document *document, const struct cs_served *served,
                             size_t runs)
{
    struct range range = {-1, 0, false, false};
    for (size_t i = 0; i < runs; i++) {
        const struct cs_served *found = served_of(run_at(document->report, i), served->told->id);
        cs_time total = found == nullptr ? 0 : found->total;
        range.any = range.any || total > 0;
        range.open = range.open || (found != nullptr && cs_doc_is_still_out(found));
        if (document->done[i]) {
            range.least = range.least < 0 || total < range.least ? total : range.least;
            range.most = total > range.most ? total : range.most;
        }
    }
    return range;
}

static bool is_in_all(const struct cs_report *report, const char *id, size_t runs)
{
    for (size_t i = 0; i < runs; i++) {
        if (served_of(run_at(report, i), id) == nullptr) {
            return false;
        }
    }
    return true;
}

/* A role, its resource and the component in it often have the same name. */
static void add_name(const struct cs_document *document, const struct cs_served *served,
                     struct cs_text *out)
{
    const struct cs_language *language = document->cover->language;
    if (served->kind == CS_SERVED_ROLE || served->kind == CS_SERVED_DATABASE) {
        cs_story_who(document->report->story, served->told->id, out);
    } else if (served->kind == CS_SERVED_CLIENT) {
        cs_text_puts(out, cs_service_name(document->arena, language, served->told->id));
    } else {
        CS_FILL(out, language,
                served->kind == CS_SERVED_SERVICE ? CS_T_COMPARED_RESOURCE
                                                  : CS_T_COMPARED_COMPONENT,
                {"name", served->told->name});
    }
}

static void add_served_row(struct cs_document *document, const struct cs_served *served,
                           size_t runs)
{
    struct cs_text name = {0};
    struct range range = range_of(document, served, runs);
    if (!range.any || !is_in_all(document->report, served->told->id, runs)) {
        return;
    }
    add_name(document, served, &name);
    cs_doc_add(document, name.bytes, CS_INK_BOLD, 0);
    cs_text_free(&name);
    for (size_t i = 0; i < runs; i++) {
        const struct cs_served *found = served_of(run_at(document->report, i), served->told->id);
        bool counts = !range.open && range.least < range.most && document->done[i];
        enum cs_ink ink = cs_doc_is_still_out(found)              ? CS_INK_BAD
                          : counts && found->total == range.least ? CS_INK_GOOD
                          : counts && found->total == range.most  ? CS_INK_BAD
                                                                  : CS_INK_PLAIN;
        cs_doc_add(document, total_text(document, found), ink, 0);
    }
}

/* Whether it was away in any run so that somebody went without it. */
static bool was_missed(const struct cs_report *report, const char *id, size_t runs)
{
    for (size_t i = 0; i < runs; i++) {
        const struct cs_report *run = run_at(report, i);
        const struct cs_served *served = served_of(run, id);
        if (served != nullptr && served->n_outages > 0 &&
            !cs_served_works_on(run->outages, served)) {
            return true;
        }
    }
    return false;
}

/* The same, unless all runs have the same time, as it is printed. */
static void add_differing_row(struct cs_document *document, const struct cs_served *served,
                              size_t runs)
{
    const struct cs_served *first = served_of(run_at(document->report, 0), served->told->id);
    bool differ = false;
    for (size_t i = 1; first != nullptr && !differ && i < runs; i++) {
        const struct cs_served *other = served_of(run_at(document->report, i), served->told->id);
        differ = other != nullptr &&
                 strcmp(total_text(document, other), total_text(document, first)) != 0;
    }
    if (differ && was_missed(document->report, served->told->id, runs)) {
        add_served_row(document, served, runs);
    }
}

typedef void visit_served(struct cs_document *document, const struct cs_served *served,
                          size_t runs);

/* Everything of a kind that any of the runs has; what only later ones have comes after what the
 * first has. */
static void each_served(struct cs_document *document, enum cs_served_kind kind, size_t runs,
                        visit_served *visit)
{
    for (size_t i = 0; i < runs; i++) {
        const struct cs_outages *outages = run_at(document->report, i)->outages;
        for (size_t j = 0; j < outages->count; j++) {
            bool known = false;
            for (size_t k = 0; k < i; k++) {
                known = known || served_of(run_at(document->report, k),
                                           outages->served[j].told->id) != nullptr;
            }
            if (!known && outages->served[j].kind == kind) {
                visit(document, cs_served_used(&outages->served[j]), runs);
            }
        }
    }
}

/* A table of everything of these kinds, in such rows; false when it has none. */
static bool add_outages(struct cs_document *document, enum cs_fixed_text caption,
                        const enum cs_served_kind *kinds, size_t n_kinds, visit_served *add_row,
                        size_t runs)
{
    struct cs_column *columns = columns_of(
        document, kinds[0] == CS_SERVED_CLIENT ? CS_T_SERVICE : CS_T_COMPONENT, CS_ALIGN_END, runs);
    for (size_t i = 0; i < runs; i++) {
        columns[i + 1].title = label_of_times(document, i);
    }
    cs_doc_table(document, cs_doc_fixed(document, caption), columns, runs + 1);
    for (size_t i = 0; i < n_kinds; i++) {
        each_served(document, kinds[i], runs, add_row);
    }
    return !cs_doc_drop_if_empty(document);
}

static const enum cs_served_kind people[] = {CS_SERVED_CLIENT};
static const enum cs_served_kind parts[] = {CS_SERVED_ROLE, CS_SERVED_SERVICE, CS_SERVED_DATABASE,
                                            CS_SERVED_COMPONENT};

/* The times of a run that is no choice say nothing against the others'; where none is, they are all
 * that there is. */
static bool has_a_say(const struct cs_report *report, size_t place, size_t runs)
{
    bool any = false;
    for (size_t i = 0; i < runs; i++) {
        any = any || is_a_choice(run_at(report, i));
    }
    return !any || is_a_choice(run_at(report, place));
}

static bool matters_more(const struct cs_served *one, const struct cs_served *other)
{
    enum cs_service_class rank = cs_service_class_of(one->told->id);
    enum cs_service_class other_rank = cs_service_class_of(other->told->id);
    return rank != other_rank ? rank < other_rank : one->total > other->total;
}

/* Of a kind that they all have, the most important that was out in any of these runs; of equals,
 * the one that was out longest. */
static const struct cs_served *longest_of(const struct cs_report *report, enum cs_served_kind kind,
                                          size_t runs)
{
    const struct cs_served *longest = nullptr;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_outages *outages = run_at(report, i)->outages;
        size_t count = has_a_say(report, i, runs) ? outages->count : 0;
        for (size_t j = 0; j < count; j++) {
            const struct cs_served *served = cs_served_used(&outages->served[j]);
            bool more = served->total > 0 && (longest == nullptr || matters_more(served, longest));
            bool counts = served->kind == kind && is_in_all(report, served->told->id, runs);
            longest = counts && more ? served : longest;
        }
    }
    return longest;
}

/* Of what people use; else of the roles. */
static const struct cs_served *find_longest(const struct cs_report *report, size_t runs)
{
    const struct cs_served *longest = longest_of(report, CS_SERVED_CLIENT, runs);
    return longest != nullptr ? longest : longest_of(report, CS_SERVED_ROLE, runs);
}

/* Names of what only some of the runs have and was out there: nothing to compare. True when there
 * are any. */
static bool add_others(struct cs_document *document, size_t runs)
{
    const struct cs_language *language = document->report->cover->language;
    bool any = false;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_outages *outages = run_at(document->report, i)->outages;
        struct cs_text names = {0};
        for (size_t j = 0; j < outages->count; j++) {
            const struct cs_served *served = cs_served_used(&outages->served[j]);
            bool own = served->kind == CS_SERVED_CLIENT || served->kind == CS_SERVED_ROLE;
            if (own && served->n_outages > 0 && !served->told->is_core_group &&
                !is_in_all(document->report, served->told->id, runs)) {
                cs_text_printf(&names, "%s%s (%s)", names.length == 0 ? "" : ", ",
                               served->told->name, total_text(document, served));
            }
        }
        if (names.length > 0) {
            cs_doc_text(document, CS_INK_PLAIN,
                        CS_FILLED(document->arena, language, CS_T_COMPARED_ONLY_IN,
                                  {"run", label_of(document, i)}, {"names", names.bytes}));
            any = true;
        }
        cs_text_free(&names);
    }
    return any;
}

/* ---- Why there is a difference, or none ---- */

/* How long its longest outage was in phases of this name. */
static cs_time time_in(const struct cs_phases *phases, const char *name)
{
    cs_time sum = 0;
    for (size_t i = 0; i < phases->count; i++) {
        const struct cs_phase *phase = &phases->list[i];
        sum += !phase->parallel && strcmp(phase->name, name) == 0 ? phase->to - phase->from : 0;
    }
    return sum;
}

static const struct cs_phases *phases_in(const struct cs_report *run, const char *id)
{
    const struct cs_served *served = served_of(run, id);
    return served->n_outages == 0 ? CS_NEW(run->story->arena, struct cs_phases)
                                  : cs_phases_find(run->story, served, cs_doc_longest(served));
}

/* The phase whose length differs most between the longest outages of two runs; NULL: none does. */
static const struct cs_phase *most_differing(const struct cs_phases *a, const struct cs_phases *b)
{
    const struct cs_phases *const both[] = {a, b};
    const struct cs_phase *most = nullptr;
    cs_time difference = 0;
    for (size_t i = 0; i < CS_LEN(both); i++) {
        for (size_t j = 0; j < both[i]->count; j++) {
            const struct cs_phase *phase = &both[i]->list[j];
            cs_time by = time_in(a, phase->name) - time_in(b, phase->name);
            by = by < 0 ? -by : by;
            most = !phase->parallel && by > difference ? phase : most;
            difference = most == phase ? by : difference;
        }
    }
    return most;
}

/* An outage that lasts has no phases to compare: says what keeps it from ending. Returns whether it
 * lasts. */
static bool add_obstacle(struct cs_document *document, const char *id, size_t place, bool is_told)
{
    const struct cs_report *run = run_at(document->report, place);
    const struct cs_served *served = served_of(run, id);
    if (!cs_doc_is_still_out(served)) {
        return false;
    }
    const struct cs_summary *summary = cs_summary_make(run);
    if (!is_told && summary->services.lead == served && summary->delays.count > 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_FILLED(document->arena, document->cover->language, CS_T_COMPARED_OBSTACLE,
                              {"run", label_of(document, place)},
                              {"why", summary->delays.list[0].text}));
    }
    return true;
}

/* "Largest difference between A and B: detection, 20 s in A and 7 s in B." */
static void add_reason(struct cs_document *document, const struct cs_served *longest, size_t place)
{
    const struct cs_language *language = document->report->cover->language;
    const struct cs_report *runs[] = {document->report, run_at(document->report, place)};
    const struct cs_phases *phases[] = {phases_in(runs[0], longest->told->id),
                                        phases_in(runs[1], longest->told->id)};
    const struct cs_phase *most = most_differing(phases[0], phases[1]);
    if (most == nullptr) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_FILLED(document->arena, language, CS_T_COMPARED_NO_REASON,
                              {"run", label_of(document, 0)}, {"other", label_of(document, place)},
                              {"name", longest->told->name}));
        return;
    }
    struct cs_text spans[2] = {{0}, {0}};
    for (size_t i = 0; i < CS_LEN(spans); i++) {
        cs_story_short_span(document->report->story, time_in(phases[i], most->name), &spans[i]);
    }
    cs_doc_text(document, CS_INK_PLAIN,
                CS_FILLED(document->arena, language, CS_T_COMPARED_REASON, {"phase", most->label},
                          {"run", label_of(document, 0)}, {"other", label_of(document, place)},
                          {"span", spans[0].bytes}, {"other_span", spans[1].bytes}));
    cs_text_free(&spans[0]);
    cs_text_free(&spans[1]);
}

/* What downtimes do not show: lost data and, with `is_alone`, any harm. Returns whether there is
 * one. */
static bool add_harms(struct cs_document *document, size_t runs, bool is_alone)
{
    const size_t before = document->count;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_summary *summary = cs_summary_make(run_at(document->report, i));
        if (summary->loss != nullptr ||
            (is_alone && summary->services.lead == nullptr && cs_summary_has_harm(summary))) {
            cs_doc_answer(
                document, CS_INK_BAD,
                cs_arena_printf(document->arena, "%s: %s", label_of(document, i),
                                summary->loss != nullptr ? summary->loss : summary->impact));
        }
    }
    return document->count > before;
}

/* "Downtime of log-in: 1 min 48 s in A (before), 2 min 11 s in B (after)" */
static void add_headline(struct cs_document *document, size_t runs)
{
    const struct cs_language *language = document->report->cover->language;
    const struct cs_served *longest = find_longest(document->report, runs);
    struct cs_text spans = {0};
    size_t choices = 0;
    size_t choice = 0;
    for (size_t i = 0; i < runs; i++) {
        bool possible = is_a_choice(run_at(document->report, i));
        choice = possible ? i : choice;
        choices += possible;
    }
    for (size_t i = 0; longest != nullptr && i < runs; i++) {
        const struct cs_served *served = served_of(run_at(document->report, i), longest->told->id);
        if (served != nullptr && has_a_say(document->report, i, runs)) {
            cs_text_puts(&spans, spans.length == 0 ? "" : ", ");
            CS_FILL(&spans, language, CS_T_COMPARED_SPAN, {"span", total_text(document, served)},
                    {"run", label_of(document, i)});
        }
    }
    if (choices == 0) {
        cs_doc_answer(document, CS_INK_BOLD, cs_doc_fixed(document, CS_T_COMPARED_NONE_WORKS));
    }
    if (add_harms(document, runs, longest == nullptr) && longest == nullptr) {
        (void)add_others(document, runs);
    } else if (longest == nullptr) {
        size_t before = document->count;
        cs_doc_answer(document, CS_INK_GOOD, cs_doc_fixed(document, CS_T_NOBODY_OUT));
        if (add_others(document, runs)) {
            document->blocks[before].words[0].text = cs_doc_fixed(document, CS_T_COMPARED_NOTHING);
            document->blocks[before].words[0].ink = CS_INK_BOLD;
        }
    } else {
        cs_doc_answer(
            document, CS_INK_BOLD,
            CS_FILLED(document->arena, language,
                      choices == 1 ? CS_T_COMPARED_DOWNTIME_ONLY : CS_T_COMPARED_DOWNTIME,
                      {"name", cs_service_name(document->arena, language, longest->told->id)},
                      {"spans", spans.bytes}, {"run", label_of(document, choice)}));
        for (size_t i = 1; is_a_choice(document->report) && i < runs; i++) {
            bool lasts = add_obstacle(document, longest->told->id, 0, i > 1);
            if (is_a_choice(run_at(document->report, i)) &&
                !add_obstacle(document, longest->told->id, i, false) && !lasts) {
                add_reason(document, longest, i);
            }
        }
        (void)add_others(document, runs);
    }
    cs_text_free(&spans);
}

/* ---- What differs between them ---- */

static const struct cs_record *setting_of(const struct cs_report *run, const struct cs_record *like)
{
    const struct cs_record *set = cs_story_set(run->story, like->subject, like->what, 0);
    return set;
}

static bool same_setting(const struct cs_record *a, const struct cs_record *b)
{
    return a != nullptr && b != nullptr && a->has_value == b->has_value && a->value == b->value &&
           cs_same_text(a->to, b->to);
}

static void add_setting(struct cs_document *document, const struct cs_record *set, size_t runs)
{
    struct cs_text text = {0};
    cs_story_who(document->report->story, set->subject, &text);
    bool is_full = document->cover->is_full;
    cs_text_printf(&text, ": %s",
                   is_full ? set->what : cs_setting_name(document->report->story, set));
    cs_doc_add(document, text.bytes, CS_INK_BOLD, 0);
    for (size_t i = 0; i < runs; i++) {
        const struct cs_record *found = setting_of(run_at(document->report, i), set);
        text.length = 0;
        if (is_full) {
            cs_story_value(found, &text);
            cs_text_printf(&text, " (%s)", found->rule == nullptr ? "" : found->rule);
        } else {
            cs_text_puts(&text, cs_setting_value(document->report->story, found));
        }
        cs_doc_add(document, text.bytes, CS_INK_PLAIN, 0);
    }
    cs_text_free(&text);
}

/* Whether all runs have it, and not all with the same value. */
static bool differs(const struct cs_report *report, const struct cs_record *set, size_t runs)
{
    bool differ = false;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_record *other = setting_of(run_at(report, i), set);
        if (other == nullptr) {
            return false;
        }
        differ = differ || !same_setting(set, other);
    }
    return differ;
}

/* How many settings only some of the runs have. */
static size_t own_settings(const struct cs_report *report, size_t runs)
{
    size_t count = 0;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_story *story = run_at(report, i)->story;
        for (size_t j = 0; j < story->n_sets; j++) {
            size_t first = runs; /* that has it: there it is counted */
            bool everywhere = true;
            for (size_t k = 0; k < runs && story->sets[j]->t_us == 0; k++) {
                bool has = setting_of(run_at(report, k), story->sets[j]) != nullptr;
                first = has && first == runs ? k : first;
                everywhere = everywhere && has;
            }
            count += first == i && !everywhere;
        }
    }
    return count;
}

/* The machines, networks and storage that only some runs have. Returns whether there are any. */
static bool add_own_parts(struct cs_document *document, size_t runs)
{
    static const enum cs_part_id types[] = {CS_PT_NODE,       CS_PT_COMPUTER, CS_PT_DOMAIN,
                                            CS_PT_NETWORK,    CS_PT_SWITCH,   CS_PT_ARRAY,
                                            CS_PT_CONTROLLER, CS_PT_DISK,     CS_PT_GROUP};
    bool any = false;
    for (size_t i = 0; i < runs; i++) {
        const struct cs_report *run = run_at(document->report, i);
        struct cs_name_list names = {0};
        for (const struct cs_told *it = run->story->told;
             it < run->story->told + run->story->n_told; it++) {
            bool is_part = false, is_shared = true;
            for (size_t k = 0; k < CS_LEN(types); k++) {
                is_part = is_part || cs_is_part(it->id, types[k]);
            }
            for (size_t k = 0; is_part && k < runs; k++) {
                is_shared = is_shared &&
                            cs_story_entity(run_at(document->report, k)->story, it->id) != nullptr;
            }
            if (!is_shared) {
                struct cs_text who = {0};
                cs_story_who(run->story, it->id, &who);
                const char *text = cs_text_keep(document->arena, &who);
                cs_name_list_add(&names, cs_is_part(it->id, CS_PT_COMPUTER) ? it->name : text);
            }
        }
        if (names.count > 0) {
            any = true;
            cs_doc_text(document, CS_INK_PLAIN,
                        CS_FILLED(document->arena, document->cover->language,
                                  CS_T_COMPARED_OWN_PARTS, {"run", label_of(document, i)},
                                  {"names", cs_name_list_and(run, &names)}));
        }
    }
    return any;
}

static void add_settings(struct cs_document *document, size_t runs)
{
    size_t count = 0;
    bool has_own_parts = add_own_parts(document, runs);
    cs_doc_table(document, cs_doc_fixed(document, CS_T_SETTINGS_DIFFER),
                 columns_of(document, CS_T_NUMBER, CS_ALIGN_START, runs), runs + 1);
    const struct cs_story *story = document->report->story;
    for (size_t i = 0; i < story->n_sets; i++) { /* what the first has not is not in all of them */
        const struct cs_record *set = story->sets[i];
        bool is_derived = !document->cover->is_full &&
                          strcmp(set->what, "ComputedFailoverThreshold") == 0;
        if (set->t_us == 0 && !is_derived && differs(document->report, set, runs) &&
            count++ < MOST_DIFFERENCES) {
            add_setting(document, set, runs);
        }
    }
    size_t own = own_settings(document->report, runs);
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_PLAIN,
                    cs_doc_fixed(document, own == 0 && !has_own_parts ? CS_T_SETTINGS_SAME
                                                                      : CS_T_SETTINGS_SHARED_SAME));
    } else if (count > MOST_DIFFERENCES) {
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_FILLED(document->arena, document->report->cover->language, CS_T_AND_MORE,
                              {"count",
                               cs_arena_printf(document->arena, "%zu", count - MOST_DIFFERENCES)}));
    }
    if (own > 0 && (document->cover->is_full || !has_own_parts)) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_FILLED(document->arena, document->report->cover->language, CS_T_SETTINGS_OWN,
                              {"count", cs_doc_number(document, own)}));
    }
}

static const struct cs_rule_verdict *rule_of(const struct cs_report *run, const char *id)
{
    for (size_t i = 0; i < run->judgement->rule_count; i++) {
        if (strcmp(run->judgement->rules[i].rule->id, id) == 0) {
            return &run->judgement->rules[i];
        }
    }
    return nullptr;
}

/* How the runs differ in a rule: not at all, only in whether they had a case of it, or more. */
enum difference { NONE, IDLE, REAL };

static enum difference difference_in(const struct cs_document *document,
                                     const struct cs_rule_verdict *verdict, size_t runs)
{
    enum cs_verdict said = CS_VERDICT_NOT_EXERCISED;
    bool differ = false;
    bool real = false;
    for (size_t k = 0; k < runs; k++) {
        const struct cs_rule_verdict *other = rule_of(run_at(document->report, k),
                                                      verdict->rule->id);
        enum cs_verdict now = other == nullptr ? CS_VERDICT_NOT_EXERCISED : other->verdict;
        differ = differ || now != verdict->verdict;
        real = real ||
               (said != CS_VERDICT_NOT_EXERCISED && now != CS_VERDICT_NOT_EXERCISED && now != said);
        said = now == CS_VERDICT_NOT_EXERCISED ? said : now;
    }
    return real ? REAL : differ ? IDLE : NONE;
}

static void add_verdicts_that(struct cs_document *document, size_t runs, enum difference differ,
                              enum cs_fixed_text caption)
{
    const struct cs_judgement *first = document->report->judgement;
    cs_doc_table(document, cs_doc_fixed(document, caption),
                 columns_of(document, CS_T_RULE, CS_ALIGN_START, runs), runs + 1);
    for (size_t i = 0; i < first->rule_count; i++) {
        const struct cs_rule_verdict *verdict = &first->rules[i];
        if (difference_in(document, verdict, runs) != differ) {
            continue;
        }
        cs_doc_add(document,
                   document->cover->is_full
                       ? cs_arena_printf(document->arena, "%s: %s", verdict->rule->id,
                                         verdict->rule->title)
                       : verdict->rule->title,
                   CS_INK_PLAIN, 0);
        for (size_t k = 0; k < runs; k++) {
            const struct cs_rule_verdict *other = rule_of(run_at(document->report, k),
                                                          verdict->rule->id);
            cs_doc_add_verdict(document,
                               other == nullptr ? CS_VERDICT_NOT_EXERCISED : other->verdict, 0);
        }
    }
    if (!cs_doc_drop_if_empty(document) && differ == IDLE) {
        cs_doc_set_depth(document, CS_DEPTH_MORE);
    }
}

/* ---- Where their stories part ---- */

static bool same_line(const struct cs_line *a, const struct cs_line *b)
{
    return a->record->t_us == b->record->t_us && strcmp(a->who, b->who) == 0 &&
           strcmp(a->what, b->what) == 0;
}

static void add_chain(struct cs_document *document, const struct cs_report *run,
                      const struct cs_record *record)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_COMPONENT), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_WHAT_HAPPENED_IN_IT), CS_ALIGN_START, 5}};
    const struct cs_record **chain = nullptr;
    size_t count = cs_explain_chain(run->story, record, &chain);
    if (count < 2) { /* said already */
        return;
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < count; i++) {
        struct cs_text text = {0};
        char clock[48];
        cs_doc_add(document, cs_clock_text(chain[i]->t_us, clock, sizeof clock), CS_INK_FAINT, 0);
        cs_story_teller(run->story, chain[i], &text);
        cs_doc_add(document, text.bytes, CS_INK_PLAIN, 0);
        text.length = 0;
        cs_story_what(run->story, chain[i], &text);
        cs_doc_add(document, text.bytes,
                   chain[i] == record ? CS_INK_BOLD : cs_timeline_ink(chain[i]), 0);
        cs_text_free(&text);
    }
}

/* "A has, at 00:10:05.000: …", and why; a run that has ended says nothing more. */
static void add_side(struct cs_document *document, size_t place, const struct cs_line *line)
{
    const struct cs_language *language = document->report->cover->language;
    struct cs_text clock = {0};
    struct cs_text what = {0};
    if (line == nullptr) {
        cs_doc_text(document, CS_INK_BOLD,
                    CS_FILLED(document->arena, language, CS_T_SIDE_ENDS,
                              {"run", label_of(document, place)}));
        return;
    }
    cs_story_clock(line->record->t_us, &clock);
    cs_action_words(run_at(document->report, place)->story, line->record, &what);
    cs_doc_text(document, CS_INK_BOLD,
                CS_FILLED(document->arena, language, CS_T_SIDE, {"run", label_of(document, place)},
                          {"time", clock.bytes}, {"what", what.bytes}));
    cs_text_free(&clock);
    cs_text_free(&what);
    add_chain(document, run_at(document->report, place), line->record);
}

static void compare_with_first(struct cs_document *document, const struct cs_timeline *first,
                               size_t place)
{
    const struct cs_language *language = document->report->cover->language;
    const struct cs_timeline *other = cs_timeline_make(run_at(document->report, place)->story,
                                                       false);
    size_t same = 0;
    while (same < first->count && same < other->count &&
           same_line(&first->lines[same], &other->lines[same])) {
        same++;
    }
    cs_doc_heading(document,
                   CS_FILLED(document->arena, language, CS_T_PART_FROM,
                             {"run", label_of(document, 0)}, {"other", label_of(document, place)}));
    if (same == first->count && same == other->count) {
        cs_doc_text(document, CS_INK_GOOD, cs_doc_fixed(document, CS_T_SAME_STORY));
        return;
    }
    cs_doc_text(document, CS_INK_PLAIN,
                same == 0 ? cs_doc_fixed(document, CS_T_NEVER_THE_SAME)
                          : CS_FILLED(document->arena, language, CS_T_SAME_UNTIL,
                                      {"count", cs_arena_printf(document->arena, "%zu", same)}));
    add_side(document, 0, same < first->count ? &first->lines[same] : nullptr);
    add_side(document, place, same < other->count ? &other->lines[same] : nullptr);
}

/* ---- The whole ---- */

static void add_timelines(struct cs_document *document, size_t runs)
{
    cs_doc_section(document, "timeline", CS_T_TIMELINE);
    for (size_t i = 0; i < runs; i++) {
        cs_doc_heading(document, label_of(document, i));
        cs_doc_picture(document, document->cover->is_full ? CS_PICTURE_TIMELINE : CS_PICTURE_STORY,
                       cs_doc_fixed(document, document->cover->is_full ? CS_T_APPENDIX_TIMELINE_ALL
                                                                       : CS_T_STORY_SHOWS));
        document->blocks[document->count - 1].of = run_at(document->report, i);
    }
}

/* The key events of each run. Their further sentences are on the run's own clock, so a run whose
 * clock begins later has none. */
static void add_stories(struct cs_document *document, size_t runs)
{
    cs_doc_section(document, "steps", CS_T_WHAT_HAPPENED);
    cs_doc_set_more(document, cs_doc_fixed(document, CS_T_CLOCK_OF_RUNS));
    for (size_t i = 0; i < runs; i++) {
        const struct cs_summary *summary = cs_summary_make(run_at(document->report, i));
        cs_doc_heading(document, label_of(document, i));
        cs_doc_steps(document);
        for (size_t j = 0; j < summary->events.count; j++) {
            const struct cs_key_event *event = &summary->events.list[j];
            bool has_detail = summary->zero == document->clock->zero && event->detail[0] != '\0';
            cs_doc_add(document, cs_doc_time(document, event->at), CS_INK_PLAIN, 0);
            cs_doc_add(document, event->text, CS_INK_PLAIN, 0);
            cs_doc_set_more(document, has_detail ? event->detail : nullptr);
        }
        if (cs_doc_drop_if_empty(document)) {
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_STORY_NONE));
        }
    }
}

static void add_differences(struct cs_document *document, size_t runs, bool has_people)
{
    cs_doc_section(document, "differences", CS_T_DIFFERENCES);
    add_settings(document, runs);
    add_verdicts_that(document, runs, REAL, CS_T_VERDICTS_DIFFER);
    if (!document->cover->is_full) {
        return;
    }
    if (has_people && add_outages(document, CS_T_COMPARED_DIFFERING, parts, CS_LEN(parts),
                                  add_differing_row, runs)) {
        cs_doc_set_depth(document, CS_DEPTH_MORE);
    }
    add_verdicts_that(document, runs, IDLE, CS_T_VERDICTS_IDLE);
    const struct cs_timeline *story = cs_timeline_make(document->report->story, false);
    size_t first = document->count;
    cs_doc_section(document, "first-difference", CS_T_FIRST_DIFFERENCE);
    for (size_t i = 1; i < runs; i++) {
        compare_with_first(document, story, i);
    }
    cs_doc_translate_times(document, first);
}

static void add_commands(struct cs_document *document, size_t runs)
{
    cs_doc_section(document, "reproduce", CS_T_LEAD_REPRODUCE);
    for (size_t i = 0; i < runs; i++) {
        const char *replay = run_at(document->report, i)->replay;
        cs_doc_heading(document, label_of(document, i));
        if (replay[0] == '\0') {
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_REPRODUCE_NONE));
        } else {
            cs_doc_command(document, replay);
        }
    }
}

void cs_doc_comparison(struct cs_document *document)
{
    size_t runs = document->report->n_others + 1;
    document->done = find_done(document, runs);
    struct cs_compared_run *compared = CS_NEW_ARRAY(document->arena, struct cs_compared_run, runs);
    for (size_t i = 0; i < runs; i++) {
        compared[i] = (struct cs_compared_run){run_at(document->report, i), label_of(document, i),
                                               document->done[i]};
    }
    const struct cs_served *longest = find_longest(document->report, runs);
    cs_doc_comparison_lead(document, compared, runs,
                           longest == nullptr ? nullptr : longest->told->id);
    cs_doc_section(document, "answer", CS_T_ANSWER);
    add_caveats(document, runs);
    add_headline(document, runs);
    cs_doc_translate_times(document, 0);
    add_answers(document, runs);
    bool first = add_outages(document, CS_T_COMPARED_SERVICES, people, CS_LEN(people),
                             add_served_row, runs);
    if (!first) { /* then they are the answer */
        (void)add_outages(document, CS_T_COMPARED_PARTS, parts, CS_LEN(parts), add_served_row,
                          runs);
    }
    if (!document->cover->is_short) {
        add_differences(document, runs, first);
        add_stories(document, runs);
    }
    add_timelines(document, runs);
    if (!document->cover->is_short) {
        cs_doc_limits_section(document);
    }
    if (cs_has_appendix(document->cover)) {
        add_commands(document, runs);
    }
    if (document->cover->is_full) {
        cs_doc_terms_section(document);
    }
}
