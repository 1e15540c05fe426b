#include "reports/document/first.h"

#include <string.h>

#include "reports/document/advice.h"
#include "reports/document/first_parts.h"
#include "reports/language/screen.h"

const char *cs_first_text(const struct cs_overview *first, enum cs_fixed_text text)
{
    return first->language->texts[text];
}

const char *cs_first_number(const struct cs_overview *first, size_t value)
{
    return cs_arena_printf(first->arena, "%zu", value);
}

const char *cs_first_span(const struct cs_overview *first, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(first->report->story, span, &text);
    return cs_text_keep(first->arena, &text);
}

void cs_first_say(struct cs_overview *first, enum cs_ink ink, const char *text)
{
    cs_doc_text(&first->document, ink, text);
}

static const char *cut(const struct cs_overview *first, const char *text, unsigned lines)
{
    enum { INDENT = 2, LOST = 12 }; /* a word that no longer fits leaves part of a line empty */
    unsigned columns = first->width * lines - (lines - 1) * (INDENT + LOST);
    return cs_paper_cut(first->arena, text, columns);
}

/* A sentence that may list any number of names, on so many lines at most. */
void cs_first_say_cut(struct cs_overview *first, enum cs_ink ink, const char *text, unsigned lines)
{
    cs_first_say(first, ink, cut(first, text, lines));
}

/* ---- The verdict ---- */

static void add_count(const struct cs_overview *first, struct cs_text *out, size_t count,
                      enum cs_fixed_text one, enum cs_fixed_text many)
{
    if (count > 0) {
        cs_text_puts(out, out->length == 0 ? "" : ", ");
        CS_FILL(out, first->language, count == 1 ? one : many,
                {"count", cs_first_number(first, count)},
                {"total", cs_first_number(first, first->report->judgement->expectation_count -
                                                     first->targets->expectations)});
    }
}

static void say_failures(struct cs_overview *first, const struct cs_first_room *room)
{
    const struct cs_judgement *judgement = first->report->judgement;
    const struct cs_score failed = cs_doc_score(judgement, CS_VERDICT_FAIL);
    struct cs_text what = {0};
    if (first->targets->missed > 0) {
        cs_text_puts(&what, cs_doc_targets_missed(&first->document, first->targets));
    }
    bool one = judgement->expectation_count - first->targets->expectations == 1;
    add_count(first, &what, failed.expectations - first->targets->failures,
              one ? CS_T_FIRST_FAILED_EXPECTATION : CS_T_FIRST_FAILED_EXPECTATIONS,
              CS_T_FIRST_FAILED_EXPECTATIONS);
    add_count(first, &what, failed.documented + failed.always, CS_T_FIRST_FAILED_RULE,
              CS_T_FIRST_FAILED_RULES);
    add_count(first, &what, judgement->no_effect_count, CS_T_FIRST_FAILED_ACTION,
              CS_T_FIRST_FAILED_ACTIONS);
    cs_first_say(first, CS_INK_BAD, FILLED(first, CS_T_FIRST_FAILED, {"what", what.bytes}));
    cs_text_free(&what);
    size_t before = first->document.count;
    cs_doc_list(&first->document);
    cs_doc_add_failures(&first->document);
    struct cs_block *list = &first->document.blocks[before];
    size_t all = list->n_words;
    size_t most = room->failures < all ? room->failures : all;
    list->n_words = most;
    for (size_t i = 0; i < most; i++) {
        list->words[i].text = cut(first, cs_arena_printf(first->arena, "- %s", list->words[i].text),
                                  2);
        list->words[i].ink = CS_INK_PLAIN;
    }
    if (all > most) {
        cs_doc_add(
            &first->document,
            FILLED(first, CS_T_FIRST_MORE_FAILURES, {"count", cs_first_number(first, all - most)}),
            CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(&first->document);
}

/* Of all that was interrupted, whatever has a target; NULL: nothing was. */
static const struct cs_served *longest_of(const struct cs_overview *first)
{
    const struct cs_served *longest = first->worst;
    for (size_t i = 0; i < first->n_affected; i++) {
        const struct cs_served *served = first->affected[i].served;
        longest = served->total > longest->total ? served : longest;
    }
    return longest;
}

/* "9 of 12 services were interrupted, Events and alarms for longest: 2 min 48 s." */
static const char *impact(const struct cs_overview *first)
{
    const struct cs_served *served = longest_of(first);
    bool people = first->kind == CS_SERVED_CLIENT;
    if (served == NULL) {
        return cs_first_text(first, people ? CS_T_FIRST_NOBODY : CS_T_FIRST_NO_ROLE);
    }
    bool often = served->n_outages > 1;
    const char *span = cs_first_span(first, served->longest);
    const char *all = cs_first_span(first, served->total);
    if (first->n_interrupted == 1) {
        return FILLED(first, often ? CS_T_FIRST_ONE_OFTEN : CS_T_FIRST_ONE,
                      {"name", served->told->name}, {"span", span}, {"all", all},
                      {"count", cs_first_number(first, served->n_outages)});
    }
    const char *which = FILLED(first, people ? CS_T_FIRST_SERVICES : CS_T_FIRST_ROLES,
                               {"count", cs_first_number(first, first->n_interrupted)},
                               {"total", cs_first_number(first, first->n_all)});
    return FILLED(first, often ? CS_T_FIRST_LONGEST_OFTEN : CS_T_FIRST_LONGEST, {"which", which},
                  {"name", served->told->name}, {"span", span}, {"all", all},
                  {"count", cs_first_number(first, served->n_outages)});
}

static void say_verdict(struct cs_overview *first, const struct cs_first_room *room)
{
    const struct cs_judgement *judgement = first->report->judgement;
    if (judgement->exit_status == 1) {
        say_failures(first, room);
    } else if (judgement->exit_status != 0) {
        const char *why = cs_targets_unknown(&first->document);
        cs_first_say(first, CS_INK_DOUBT,
                     why == NULL ? cs_first_text(first, CS_T_FIRST_UNDECIDED)
                                 : FILLED(first, CS_T_FIRST_UNDECIDED_WHY, {"why", why}));
    }
    const struct cs_ending ending = cs_doc_ending(&first->document, first->kind);
    const char *text = impact(first);
    if (ending.text != NULL) {
        text = cs_arena_printf(first->arena, "%s %s.", text, ending.text);
    }
    cs_first_say_cut(first, ending.text == NULL ? CS_INK_GOOD : CS_INK_BOLD, text, 4);
}

/* What must not be overlooked, whatever else the run came to. */
static void say_notices(struct cs_overview *first, const struct cs_first_room *room)
{
    const struct cs_notices *notices = first->report->notices;
    size_t said = 0;
    for (size_t i = 0; i < notices->count && said < room->notices; i++) {
        if (notices->list[i].brief != NULL) {
            cs_first_say_cut(first, CS_INK_DOUBT, notices->list[i].brief, 2);
            said++;
        }
    }
}

/* How often other random durations meet the targets; false when all runs agree. */
static bool say_share_of_targets(struct cs_overview *first)
{
    struct cs_text shares = {0};
    for (size_t i = 0; i < first->targets->count; i++) {
        const struct cs_target *target = &first->targets->list[i];
        if (cs_target_varies(target)) {
            cs_text_puts(&shares, shares.length == 0 ? "" : ", ");
            CS_FILL(&shares, first->language, CS_T_FIRST_TARGET_SHARE, {"name", target->name},
                    {"met", cs_first_number(first, target->met)},
                    {"runs", cs_first_number(first, target->runs)});
        }
    }
    bool any = shares.length > 0;
    if (any) {
        cs_first_say_cut(first, CS_INK_DOUBT,
                         FILLED(first, CS_T_FIRST_TARGET_SHARES, {"shares", shares.bytes}), 2);
    }
    cs_text_free(&shares);
    return any;
}

/* The most frequent outcome but the run's own. */
static void say_other_end(struct cs_overview *first)
{
    const struct cs_spread *spread = first->report->spread;
    if (say_share_of_targets(first)) {
        return;
    }
    for (size_t i = 0; spread != NULL && i < spread->n_ends; i++) {
        if (cs_spread_differs(spread, &spread->ends[i])) {
            cs_first_say_cut(first, CS_INK_DOUBT,
                             cs_doc_spread_other(&first->document, &spread->ends[i]), 2);
            return;
        }
    }
}

/* ---- The end ---- */

const struct cs_advice *cs_first_to_measure(const struct cs_overview *first)
{
    const struct cs_advice_list *advice = first->report->advice;
    for (size_t i = 0; advice != NULL && i < advice->count; i++) {
        if (advice->list[i].kind == CS_ADVICE_MEASURE) {
            return &advice->list[i];
        }
    }
    return NULL;
}

/* The recommendation that saves most, and whether it is enough; and what to measure. */
static void say_advice(struct cs_overview *first, const struct cs_first_room *room)
{
    const struct cs_advice_list *advice = first->report->advice;
    const struct cs_advice *measure = cs_first_to_measure(first);
    if (room->advice && advice != NULL && advice->count > 0 && advice->list[0].saved > 0) {
        struct cs_advice best = advice->list[0];
        size_t missed = first->targets->missed;
        best.effect = FILLED(first, CS_T_ADVICE_FIRST, {"title", best.title},
                             {"span", cs_first_span(first, best.before - best.after)});
        const char *text = cs_doc_advice_effect(&first->document, &best, missed);
        cs_first_say_cut(first, CS_INK_PLAIN,
                         missed > 0 ? text : cs_arena_printf(first->arena, "%s.", text), 3);
    }
    if (room->advice && measure != NULL) {
        cs_first_say_cut(first, CS_INK_PLAIN,
                         FILLED(first, CS_T_ADVICE_FIRST_MEASURE, {"title", measure->title}), 2);
    }
}

/* "All targets met" is of those that were tested. */
static void say_untested(struct cs_overview *first)
{
    const struct cs_targets *targets = first->targets;
    struct cs_text names = {0};
    for (size_t i = targets->count - targets->untested; i < targets->count; i++) {
        cs_text_printf(&names, "%s%s", names.length == 0 ? "" : "; ", targets->list[i].name);
    }
    if (names.length > 0) {
        cs_first_say_cut(first, CS_INK_DOUBT,
                         FILLED(first, CS_T_TARGETS_ALSO_UNTESTED, {"names", names.bytes}), 1);
    }
    cs_text_free(&names);
}

static void say_score(struct cs_overview *first)
{
    const struct cs_judgement *judgement = first->report->judgement;
    size_t count = judgement->expectation_count - first->targets->expectations;
    bool untested = first->targets->untested == first->targets->count;
    if (first->targets->count > 0 && first->targets->missed == 0 &&
        (judgement->exit_status == 0 || untested)) {
        cs_first_say(first, untested ? CS_INK_DOUBT : CS_INK_GOOD,
                     cs_arena_printf(first->arena, "%s.",
                                     cs_targets_text(first->report, first->targets)));
        if (!untested) {
            say_untested(first);
        }
    }
    if (judgement->exit_status == 0) {
        /* A step that Windows has no command for is documented nowhere. */
        bool what_if = cs_notices_text(first->report->story, first->report->notices,
                                       CS_NOTICE_NO_COMMAND) != NULL;
        enum cs_fixed_text text = count == 0   ? CS_T_FIRST_PASSED_NONE
                                  : count == 1 ? CS_T_FIRST_PASSED_ONE
                                               : CS_T_FIRST_PASSED;
        cs_first_say(
            first, first->worst == NULL ? CS_INK_GOOD : CS_INK_PLAIN,
            FILLED(first, text, {"count", cs_first_number(first, count)},
                   {"more", what_if ? "" : cs_first_text(first, CS_T_FIRST_DOCUMENTED_ALL)}));
    }
}

struct request {
    const struct cs_report *report;
    enum cs_first_part part;
    const char *more;
};

/* From what must be said up to all that is of use. */
static const struct cs_first_room rooms[] = {
    {1, 1, 0, 0, 1, false}, {2, 2, 0, 1, 1, true}, {3, 2, 1, 1, 1, true}, {3, 2, 2, 1, 1, true},
    {3, 3, 2, 1, 1, true},  {3, 4, 2, 2, 1, true}, {3, 5, 2, 2, 1, true}, {4, 5, 3, 2, 1, true},
    {5, 5, 4, 2, 1, true},  {5, 5, 4, 3, 2, true}, {5, 5, 5, 3, 2, true},
};

static void print_with(struct cs_paper *paper, const void *argument, unsigned place)
{
    const struct request *request = argument;
    const struct cs_report *report = request->report;
    const struct cs_first_room *room = &rooms[place - 1];
    struct cs_overview first = cs_overview_of(report);
    bool all = request->part == CS_FIRST_ALL;
    first.document = (struct cs_document){
        .arena = first.arena, .cover = report->cover, .report = report};
    first.width = paper->width;
    const char *title = cs_doc_title(report);
    if (all) {
        cs_first_say_cut(&first, CS_INK_BOLD, title == NULL ? report->story->begin->what : title,
                         1);
    }
    say_verdict(&first, room);
    say_notices(&first, room);
    cs_first_table(&first, room);
    if (all) {
        cs_first_unaffected(&first, room);
    }
    say_other_end(&first);
    if (all) {
        cs_first_cause(&first, room);
    }
    cs_doc_gap(&first.document);
    say_score(&first);
    if (all) {
        say_advice(&first, room);
        cs_first_say(&first, CS_INK_PLAIN, cs_first_text(&first, CS_T_FIRST_HOW));
    }
    size_t begin = paper->out->length;
    cs_bind_units(&first.document);
    cs_document_print(paper, &first.document);
    cs_unbind_units(paper->out, begin);
    const char *same = cs_first_text(&first, CS_T_FIRST_HOW_LONG);
    if (all && request->more != NULL) {
        cs_screen_command(paper, request->more, same);
    } else if (all) {
        cs_paper_text(paper, 2, CS_INK_PLAIN, same);
    }
}

void cs_first_print(struct cs_paper *paper, const struct cs_report *report, enum cs_first_part part,
                    const char *more)
{
    const struct request request = {report, part, more};
    cs_screen_fit(paper, print_with, &request, CS_LEN(rooms));
}
