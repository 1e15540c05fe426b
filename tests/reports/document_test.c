#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/report.h"
#include "outcome/index.h"
#include "reports/formats/csv.h"
#include "reports/formats/format.h"
#include "reports/formats/terminal.h"
#include "reports/pictures/lanes.h"
#include "reports/run/summary.h"
#include "tests/reports/made.h"

/* After a test has changed the kind of a record. */
static void index_again(const struct cs_report *report)
{
    struct cs_story *story = (struct cs_story *)(uintptr_t)report->story;
    story->index = cs_story_index_new(story->arena, story->trace);
}

Test(document, every_language_has_every_text)
{
    const struct cs_language *english = cs_language_find("en");
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        for (int text = 0; text < CS_FIXED_TEXTS; text++) {
            const char *words = cs_languages[i]->texts[text];
            cr_expect(english->texts[text] == nullptr || (words != nullptr && words[0] != '\0'),
                      "%s lacks text %d", cs_languages[i]->code, text);
        }
    }
    cr_expect(cs_language_find("xx") == nullptr);
}

/* The name of the hole at `open` as a text of its own. */
static const char *hole_at(const char *open, char *name, size_t room)
{
    size_t length = strcspn(open, ":}") + 1;
    cr_assert_lt(length, room);
    memcpy(name, open, length);
    name[length] = '\0';
    return name;
}

/* Whether each hole of one text is in the other one, however often and wherever. */
static bool holes_are_in(const char *text, const char *other)
{
    char name[64];
    for (const char *open = strchr(text, '{'); open != nullptr; open = strchr(open + 1, '{')) {
        if (strstr(other, hole_at(open, name, sizeof name)) == nullptr) {
            return false;
        }
    }
    return true;
}

static bool has_same_holes(const char *text, const char *other)
{
    return holes_are_in(text, other) && holes_are_in(other, text);
}

/* Or a number would be missing from a sentence, or have no place to come from. */
Test(document, holes_are_the_same_in_every_language)
{
    const struct cs_language *english = cs_language_find("en");
    cr_expect(has_same_holes("from {a} to {b}", "bis {b}, von {a}"));
    cr_expect_not(has_same_holes("from {a} to {b}", "von {a}"));
    cr_expect_not(has_same_holes("from {a}", "von {a} bis {b}"));
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        const struct cs_language *language = cs_languages[i];
        for (int text = 0; text < CS_FIXED_TEXTS; text++) {
            cr_expect(english->texts[text] == nullptr ||
                          has_same_holes(english->texts[text], language->texts[text]),
                      "%s, text %d: %s", language->code, text, language->texts[text]);
        }
        for (const struct cs_told_action_text *action = english->actions; action->text != nullptr;
             action++) {
            bool found = false;
            for (const struct cs_told_action_text *own = language->actions; own->text != nullptr;
                 own++) {
                found = found ||
                        (own->verb == action->verb && has_same_holes(action->text, own->text));
            }
            cr_expect(found, "%s: %s", language->code, action->text);
        }
    }
}

Test(document, holes_are_filled)
{
    struct cs_arena *arena = cs_arena_new(1 << 20);
    const struct cs_language *english = cs_language_find("en");
    const char *text = CS_FILLED(arena, english, CS_T_TALLY_EXPECTATIONS, {"count", "3"},
                                 {"verdict", "held {count}"}, {"total", "5"});
    cr_expect_str_eq(text, "3 of 5 expectations held {count}");
    cs_arena_free(arena);
}

Test(document, has_every_section_once_and_in_order)
{
    static const char *const ids[] = {
        "overview", "answer",   "certainty", "plan",        "steps",  "glance",   "tested",
        "matters",  "limits",   "reproduce", "sources",     "test",   "timeline", "outages",
        "phases",   "happened", "verdicts",  "assumptions", "design", "events",   "terms"};
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    struct cs_report report = power_loss_report(arena, &cover);
    const struct cs_document *document = cs_document_make(&report);
    size_t found = 0;
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_SECTION) {
            cr_assert_lt(found, CS_LEN(ids));
            cr_expect_str_eq(block->id, ids[found++]);
        }
        bool rows = block->kind == CS_BLOCK_TABLE || block->kind == CS_BLOCK_FACTS;
        cr_expect(!rows || block->n_words % block->n_columns == 0, "a row is not full");
        for (size_t j = 0; j < block->n_words; j++) {
            uint64_t seq = block->words[j].seq;
            cr_expect(seq == 0 || cs_trace_find(report.story->trace, seq) != nullptr);
        }
    }
    cr_expect_eq(found, CS_LEN(ids));
    cr_expect_str_eq(document->title, "Failover report: power-loss");
    cs_arena_free(arena);
}

/* What a manager reads: nothing to look things up in. */
Test(document, a_short_one_has_the_answer_and_what_it_rests_on)
{
    static const char *const ids[] = {"overview", "answer", "certainty", "plan",   "steps",
                                      "glance",   "tested", "matters",   "limits", "sources"};
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    struct cs_report report = power_loss_report(arena, &cover);
    cover.is_short = true;
    const struct cs_document *document = cs_document_make(&report);
    size_t found = 0;
    for (size_t i = 0; i < document->count; i++) {
        if (document->blocks[i].kind == CS_BLOCK_SECTION) {
            cr_assert_lt(found, CS_LEN(ids));
            cr_expect_str_eq(document->blocks[i].id, ids[found++]);
        }
    }
    cr_expect_eq(found, CS_LEN(ids));
    cs_arena_free(arena);
}

/* The table that has `text` in a cell; NULL when none has. */
static const struct cs_block *table_with(const struct cs_document *document, const char *text)
{
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        for (size_t j = 0; block->kind == CS_BLOCK_TABLE && j < block->n_words; j++) {
            if (strcmp(block->words[j].text, text) == 0) {
                return block;
            }
        }
    }
    return nullptr;
}

Test(document, the_story_is_told_in_sentences_and_every_step_is_for_the_screen)
{
    static const char *const sentences[] = {
        "Cluster1 loses power.",
        "Cluster2 misses heartbeats from Cluster1 on network Public.",
        "Cluster1 is no longer a cluster member.",
        "Role Milestone XProtect Management Server moves from Cluster1 to Cluster2.",
        "Role Milestone XProtect Management Server is online.",
    };
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    struct cs_report report = power_loss_report(arena, &cover);
    const struct cs_document *document = cs_document_make(&report);
    for (size_t i = 0; i < CS_LEN(sentences); i++) {
        const struct cs_block *table = table_with(document, sentences[i]);
        cr_assert(table != nullptr, "nobody says: %s", sentences[i]);
        cr_expect_eq(table->depth, CS_DEPTH_ALL);
    }
    const struct cs_block *steps = table_with(document, "node Cluster2");
    cr_assert(steps != nullptr);
    cr_expect_eq(steps->depth, CS_DEPTH_SCREEN);
    char *ticket = markdown_of(&report);
    cr_expect(strstr(ticket, "Cluster1 is no longer a cluster member") != nullptr);
    cr_expect(strstr(ticket, "Every step") == nullptr);
    free(ticket);
    cs_arena_free(arena);
}

Test(document, is_called_what_its_sender_says_or_its_scenario)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    struct cs_report report = power_loss_report(arena, &cover);
    ((struct cs_record *)report.story->begin)->rule = "A node loses its power";
    cr_expect_str_eq(cs_document_make(&report)->title, "A node loses its power");
    cover.title = "Acceptance test 7";
    cr_expect_str_eq(cs_document_make(&report)->title, "Acceptance test 7");
    cs_arena_free(arena);
}

static const char *ending_of(const struct cs_report *report)
{
    return cs_summary_make(report)->explanation;
}

/* Who reads nothing else knows who was without what, for how long, and whether that is over. */
Test(document, the_answer_says_at_a_glance_what_came_of_it)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made often = {
        .clients = 2, .outages = 2, .horizon = 800 * CS_SECOND, .name = "Door"};
    const struct cs_report report = made_report(arena, &often, &cover);
    const struct cs_document *document = cs_document_make(&report);
    cr_expect_str_eq(document->blocks[0].words[0].text,
                     "Door 1 is unavailable for 5 min in total.");
    cr_expect_eq(document->blocks[0].words[0].ink, CS_INK_BOLD, "an outage is not green");
    cr_expect_str_eq(ending_of(&report),
                     "Door 1: unavailable (made). All services return by themselves.");
    cr_expect_str_empty(cs_summary_make(&report)->services.unaffected);

    const struct made never = {.clients = 2, .actions = 1, .horizon = CS_SECOND, .name = "Door"};
    const struct cs_report calm = made_report(arena, &never, &cover);
    document = cs_document_make(&calm);
    cr_expect_str_eq(document->blocks[0].words[0].text, "No service is interrupted.");
    cr_expect_str_eq(cs_summary_make(&calm)->services.unaffected, "Door 0, Door 1");
    cr_expect_null(strstr(ending_of(&calm), "return"));

    /* What lasts is no good end, whatever the documents say. */
    struct cs_outages *outages = (struct cs_outages *)(uintptr_t)report.outages;
    outages->served[0].outages[1].lasts = true;
    document = cs_document_make(&report);
    cr_expect_str_eq(ending_of(&report), "Door 0: unavailable (made).");
    cr_expect_str_eq(document->blocks[0].words[0].text,
                     "Door 0 is still unavailable after 1 min 40 s, when the test ends.");
    cs_arena_free(arena);
}

/* Whoever reads that something is out wants to know whether he has to do anything. */
Test(document, the_answer_says_when_the_cluster_tries_again_by_itself)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made made = {
        .clients = 1, .outages = 1, .actions = 1, .horizon = 800 * CS_SECOND, .name = "Door"};
    const struct cs_report report = made_report(arena, &made, &cover);
    const struct cs_trace *trace = report.story->trace;
    struct cs_outages *outages = (struct cs_outages *)(uintptr_t)report.outages;
    outages->served[0].outages[0].lasts = true;
    struct cs_record *wait = trace->records;
    while (wait->kind != CS_KIND_ACTION) {
        wait++;
    }
    wait->kind = CS_KIND_WAIT;
    index_again(&report);
    wait->subject = "resource/Svc";
    wait->what = "RetryPeriodOnFailure";
    wait->value = 900 * CS_SECOND;
    cr_expect_str_eq(ending_of(&report),
                     "Door 0: unavailable (made). The cluster will try again later.");
    wait->value = 700 * CS_SECOND;
    cr_expect_str_eq(ending_of(&report), "Door 0: unavailable (made).");
    wait->value = 900 * CS_SECOND;
    struct cs_record *later = &trace->records[trace->count - 2];
    *later = (struct cs_record){.seq = later->seq,
                                .t_us = later->t_us,
                                .kind = CS_KIND_STATE,
                                .subject = "resource/Svc",
                                .from = "Failed",
                                .to = "Offline",
                                .what = "take-offline"};
    index_again(&report);
    cr_expect_str_eq(ending_of(&report), "Door 0: unavailable (made).");
    cs_arena_free(arena);
}

/* The table whose caption begins so; NULL: there is none. */
static const struct cs_block *table_called(const struct cs_document *document, const char *caption)
{
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_TABLE && block->caption != nullptr &&
            strncmp(block->caption, caption, strlen(caption)) == 0) {
            return block;
        }
    }
    return nullptr;
}

Test(document, what_is_out_at_the_same_times_shares_a_row)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made made = {
        .clients = 3, .outages = 1, .horizon = 400 * CS_SECOND, .name = "Door"};
    const struct cs_report report = made_report(arena, &made, &cover);
    const struct cs_block *table = table_called(cs_document_make(&report), "Services affected");
    cr_expect_eq(table->n_words / table->n_columns, 3);

    struct cs_outages *outages = (struct cs_outages *)(uintptr_t)report.outages;
    outages->served[2].outages[0].to = outages->served[0].outages[0].to;
    outages->served[2].outages[0].root = outages->served[0].outages[0].root;
    table = table_called(cs_document_make(&report), "Services affected");
    cr_expect_eq(table->n_words / table->n_columns, 2);
    cr_expect_str_eq(table->words[0].text, "Door 0, Door 2");
    cr_expect_str_eq(table->words[table->n_columns].text, "Door 1");
    cs_arena_free(arena);
}

/* On paper of each thing the longest outage; the others are for who looks them up on a screen. */
Test(document, the_longest_outage_of_each_comes_first)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made made = {
        .clients = 2, .outages = 60, .horizon = 60 * 400 * CS_SECOND, .name = "Door"};
    const struct cs_report report = made_report(arena, &made, &cover);
    const struct cs_breakdowns *found = cs_doc_breakdowns(&report);
    cr_expect_eq(found->n_longest, 2);
    cr_expect_str_eq(found->list[0].names, "Door 0");
    cr_expect_str_eq(found->list[1].names, "Door 1");
    cr_expect_eq(found->count + found->left_out, 120);
    size_t on_paper = 0;
    const struct cs_document *document = cs_document_make(&report);
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        on_paper += block->kind == CS_BLOCK_TABLE && block->depth != CS_DEPTH_SCREEN &&
                    strcmp(block->columns[0].title, "Duration") == 0;
    }
    cr_expect_eq(on_paper, 2);
    cs_arena_free(arena);
}

/* The longest outage may be the one that never ended: it is told like every other. */
Test(document, an_outage_that_lasts_has_its_phases)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made made = {
        .clients = 1, .outages = 2, .horizon = 800 * CS_SECOND, .name = "Door"};
    const struct cs_report report = made_report(arena, &made, &cover);
    struct cs_outage *last = &report.outages->served[0].outages[1];
    last->to = made.horizon;
    last->lasts = true;
    last->ended = nullptr;
    const struct cs_breakdowns *found = cs_doc_breakdowns(&report);
    cr_assert_eq(found->n_longest, 1);
    cr_expect(found->list[0].outage->lasts);
    cr_assert_eq(found->list[0].phases->count, 1);
    const struct cs_phase *phase = &found->list[0].phases->list[0];
    cr_expect_str_eq(phase->label, "ongoing");
    cr_expect_str_eq(phase->text, "made", "what was missing");
    cr_expect_eq(phase->from, 500 * CS_SECOND);
    cr_expect_eq(phase->to, 800 * CS_SECOND);
    cr_expect_str_eq(cs_doc_length_text(&report, found->list[0].outage), "5 min, ongoing");
    cr_expect(table_called(cs_document_make(&report),
                           "Door 0, from 6:40 until the end of the run") != nullptr);
    cs_arena_free(arena);
}

Test(document, who_reads_minutes_is_spared_milliseconds)
{
    static const struct {
        cs_time span;
        const char *text;
    } spans[] = {{0, "0 s"},          {400, "less than 1 ms"},   {40 * CS_MS, "0.04 s"},
                 {5867000, "5.9 s"},  {9960000, "10 s"},         {10499999, "10 s"},
                 {59500000, "1 min"}, {104179000, "1 min 44 s"}, {7200 * CS_SECOND, "2 h"}};
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    const struct cs_report report = power_loss_report(arena, &cover);
    for (size_t i = 0; i < CS_LEN(spans); i++) {
        struct cs_text text = {0};
        cs_story_short_span(report.story, spans[i].span, &text);
        cr_expect_str_eq(text.bytes, spans[i].text);
        cs_text_free(&text);
    }
    struct cs_text when = {0};
    cs_doc_clock(604646000, &when);
    cr_expect_str_eq(when.bytes, "00:10:05");
    cs_text_free(&when);
    const struct cs_document *document = cs_document_make(&report);
    cr_expect_str_eq(
        cs_doc_without_types(document, "expected client/Log in on node/N1 (group/a/b)"),
        "expected Log in on N1 (a/b)");
    cs_arena_free(arena);
}

Test(document, format_is_how_the_name_ends)
{
    cr_assert(cs_format_for("a/b.MD", CS_OF_RUN) != nullptr);
    cr_expect_str_eq(cs_format_for("a/b.MD", CS_OF_RUN)->ending, ".md");
    cr_expect(cs_format_for(".md", CS_OF_RUN) == nullptr, "a name is more than its ending");
    cr_expect(cs_format_for("a.odt", CS_OF_RUN) == nullptr);
    cr_expect_str_eq(cs_format_for("a.csv", CS_OF_RUN)->ending, ".csv");
    cr_expect_str_eq(cs_format_for("b/Events.csv", CS_OF_RUN)->ending, ".events.csv");
    cr_expect_str_eq(cs_format_for("run.events.csv", CS_OF_RUN)->ending, ".events.csv");
    cr_expect_str_eq(cs_format_for("myevents.csv", CS_OF_RUN)->ending, ".csv");
    cr_expect(cs_format_for("csv", CS_OF_RUN) == nullptr);
}

/* What a user names cannot become markup: no bar ends a cell, no line begins anew. */
Test(document, markdown_takes_names_as_text)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.title = "A <script>alert(1)</script> | b",
                             .customer = "[x](http://e.example) `id` \n# not a heading",
                             .site = "- 1. www.e.example",
                             .date = "2026. item",
                             .author = "\xff\x1b[31m \xe2\x80\xae"};
    struct cs_report report = power_loss_report(arena, &cover);
    char *text = markdown_of(&report);
    static const char *const lines[] = {
        "# A &lt;script\\>alert(1)&lt;/script\\> \\| b\n",
        "Customer: \\[x\\](http\\://e.example) \\`id\\` &lt;0A\\>\\# not a heading  \n",
        "Author: &lt;FF\\>&lt;1B\\>\\[31m &lt;202E\\>  \n",
        "Site: \\- 1. www\\.e.example  \n",
        "Date: 2026\\. item  \n",
    };
    for (size_t i = 0; i < CS_LEN(lines); i++) {
        cr_expect(strstr(text, lines[i]) != nullptr, "%s: not in %.500s", lines[i], text);
    }
    free(text);
    cs_arena_free(arena);
}

Test(lanes, bars_follow_each_other_to_the_end)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    struct cs_report report = power_loss_report(arena, &cover);
    const struct cs_lanes *lanes = cs_lanes_make(report.story, report.outages);
    cr_assert_gt(lanes->count, 0);
    cr_assert_gt(lanes->n_marks, 0);
    for (size_t i = 0; i < lanes->count; i++) {
        const struct cs_lane *lane = &lanes->list[i];
        cr_expect(i == 0 || lane->kind >= lanes->list[i - 1].kind);
        for (size_t j = 0; j < lane->count; j++) {
            const struct cs_bar *bar = &lane->bars[j];
            cr_expect_lt(bar->from, bar->to);
            cr_expect_eq(bar->to, j + 1 < lane->count ? bar[1].from : lanes->horizon);
            cr_expect(j == 0 || bar->state != bar[-1].state || bar->holder != bar[-1].holder ||
                      bar->tone != bar[-1].tone);
        }
    }
    cs_arena_free(arena);
}

/* ---- Comparison ---- */

static bool has(const struct cs_document *document, const char *text)
{
    for (size_t i = 0; i < document->count; i++) {
        for (size_t j = 0; j < document->blocks[i].n_words; j++) {
            if (strstr(document->blocks[i].words[j].text, text) != nullptr) {
                return true;
            }
        }
    }
    return false;
}

Test(comparison, a_run_tells_the_same_story_as_itself)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    struct cs_report a = power_loss_report(arena, &cover);
    struct cs_report b = power_loss_report(arena, &cover);
    const struct cs_report *others[] = {&b};
    a.others = others;
    a.n_others = 1;
    const struct cs_document *document = cs_document_make(&a);
    cr_expect(has(document, "Both runs have the same sequence of events."));
    cr_expect(has(document, "The designs are identical"));
    cr_expect_not(has(document, "Then:"));
    cs_arena_free(arena);
}

/* One number changed and one word of what happened: both are found, and nothing else. */
Test(comparison, the_first_difference_is_found_and_explained)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    struct cs_report a = power_loss_report(arena, &cover);
    struct cs_report b = power_loss_report(arena, &cover);
    const struct cs_report *others[] = {&b};
    struct cs_trace *trace = (struct cs_trace *)(uintptr_t)b.story->trace;
    for (size_t i = 0; i < trace->count; i++) {
        struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_SET && strcmp(record->what, "SameSubnetThreshold") == 0) {
            record->value += 1;
        }
    }
    trace->records[trace->count - 3].to = "Elsewhere";
    a.others = others;
    a.n_others = 1;
    b.label = "changed";
    const struct cs_document *document = cs_document_make(&a);
    cr_expect(has(document, "SameSubnetThreshold"));
    cr_expect_not(has(document, "The designs are identical"));
    cr_expect(has(document, "Elsewhere"));
    cr_expect(has(document, "B (changed)"));
    cs_arena_free(arena);
}

/* Who was longest without something is the answer, and what people went without comes before the
 * parts that it came from. */
Test(comparison, begins_with_what_people_went_without)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    const struct made short_one = {
        .clients = 2, .outages = 1, .horizon = 400 * CS_SECOND, .name = "Door"};
    const struct made long_one = {
        .clients = 2, .outages = 1, .horizon = 800 * CS_SECOND, .name = "Door"};
    struct cs_report a = made_report(arena, &short_one, &cover);
    struct cs_report b = made_report(arena, &long_one, &cover);
    const struct cs_report *others[] = {&b};
    a.others = others;
    a.n_others = 1;
    a.label = "before";
    b.label = "after";
    const struct cs_document *document = cs_document_make(&a);
    cr_expect_str_eq(document->title, "Comparison: before, after");
    cr_expect_str_eq(document->blocks[2].words[0].text,
                     "Downtime of Door 1: 2 min 30 s in A (before), 5 min in B (after).");
    const struct cs_block *table = table_called(document, "Downtime by service");
    cr_expect_eq(table->depth, CS_DEPTH_ALL);
    cr_expect_str_eq(table->words[4].text, "2 min 30 s");
    cr_expect_eq(table->words[4].ink, CS_INK_GOOD);
    cr_expect_eq(table->words[5].ink, CS_INK_BAD);
    cr_expect_null(table_called(document, "Roles, services"), "there are none");
    cs_arena_free(arena);
}

/* Equal rows of parts tell nothing of a difference. */
Test(comparison, parts_that_were_out_alike_are_left_out)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {.is_full = true};
    const struct made made = {
        .clients = 4, .outages = 1, .horizon = 400 * CS_SECOND, .name = "Door"};
    struct cs_report a = made_report(arena, &made, &cover);
    struct cs_report b = made_report(arena, &made, &cover);
    const struct cs_report *others[] = {&b};
    struct cs_outages *outages = (struct cs_outages *)(uintptr_t)a.outages;
    a.others = others;
    a.n_others = 1;
    for (size_t i = 2; i < 4; i++) { /* the others are what people use */
        outages->served[i].kind = CS_SERVED_COMPONENT;
        ((struct cs_outages *)(uintptr_t)b.outages)->served[i].kind = CS_SERVED_COMPONENT;
    }
    cr_expect_null(table_called(cs_document_make(&a), "Roles, services"), "nothing differs");
    outages->served[3].total += CS_SECOND;
    const struct cs_block *table = table_called(cs_document_make(&a), "Roles, services");
    cr_assert_not_null(table);
    cr_expect_eq(table->n_words, 3);
    cr_expect_str_eq(table->words[0].text, "service Door 3");
    /* Nor does a part that nobody missed: who depends on it was served all the time. */
    outages->served[3].told = &(struct cs_told){.id = "component/X", .name = "X"};
    ((struct cs_outages *)(uintptr_t)b.outages)->served[3].told = outages->served[3].told;
    const struct cs_told fed = {.id = "client/Door 1", .name = "Door", .container = "component/X"};
    const struct cs_served calm = {.kind = CS_SERVED_CLIENT, .known = true, .told = &fed};
    outages->served[1] = calm;
    ((struct cs_outages *)(uintptr_t)b.outages)->served[1] = calm;
    cr_expect_null(table_called(cs_document_make(&a), "Roles, services"));
    cs_arena_free(arena);
}

/* Nobody knows how long it would have been. */
Test(comparison, what_still_lasts_is_never_the_better_one)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    const struct made short_one = {
        .clients = 1, .outages = 1, .horizon = 400 * CS_SECOND, .name = "Door"};
    const struct made long_one = {
        .clients = 1, .outages = 1, .horizon = 800 * CS_SECOND, .name = "Door"};
    struct cs_report a = made_report(arena, &short_one, &cover);
    struct cs_report b = made_report(arena, &long_one, &cover);
    const struct cs_report *others[] = {&b};
    struct cs_outages *outages = (struct cs_outages *)(uintptr_t)a.outages;
    outages->served[0].outages[0].lasts = true;
    a.others = others;
    a.n_others = 1;
    const struct cs_block *table = table_called(cs_document_make(&a), "Downtime by service");
    cr_expect_str_eq(table->words[1].text, "1 min 40 s (ongoing at the end of the run)");
    cr_expect_eq(table->words[1].ink, CS_INK_BAD);
    cr_expect_eq(table->words[2].ink, CS_INK_PLAIN);
    cs_arena_free(arena);
}

/* Who did nothing was not out for long: that is no merit, and no reproach to the others. */
Test(comparison, a_run_that_did_not_do_its_work_is_never_the_better_one)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    const struct made idle = {
        .clients = 2, .outages = 1, .actions = 1, .horizon = 400 * CS_SECOND, .name = "Door"};
    const struct made busy = {
        .clients = 2, .outages = 1, .horizon = 800 * CS_SECOND, .name = "Door"};
    struct cs_report a = made_report(arena, &idle, &cover);
    struct cs_report b = made_report(arena, &busy, &cover);
    const struct cs_report *others[] = {&b};
    const struct cs_trace *trace = a.story->trace;
    for (size_t i = 0; i < trace->count; i++) {
        struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_ACTION) {
            record->kind = CS_KIND_NO_EFFECT;
            record->what = "nobody was there";
            record->to = "allowed";
        }
    }
    index_again(&a);
    a.notices = cs_notices_find(a.story, a.outages);
    a.others = others;
    a.n_others = 1;
    a.label = "before";
    b.label = "after";
    const struct cs_document *document = cs_document_make(&a);
    cr_expect_str_eq(document->blocks[2].words[0].text,
                     "A (before): the planned work was not completed.");
    cr_expect_str_eq(document->blocks[3].words[0].text,
                     "action Door 0, but this has no effect: nobody was there.");
    cr_expect_eq(document->blocks[2].words[0].ink, CS_INK_BAD);
    const struct cs_block *table = table_called(document, "Downtime by service");
    cr_expect_str_eq(table->columns[1].title, "A (before): not completed");
    cr_expect_str_eq(document->blocks[4].words[0].text,
                     "Only B (after) is possible in practice and completes the planned work. "
                     "Downtime of Door 1: 5 min in B (after).");
    cr_expect_str_eq(table->words[4].text, "2 min 30 s");
    cr_expect_eq(table->words[4].ink, CS_INK_PLAIN);
    cr_expect_eq(table->words[5].ink, CS_INK_PLAIN);
    cs_arena_free(arena);
}
