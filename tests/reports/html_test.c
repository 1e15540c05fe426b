#include <criterion/criterion.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/report.h"
#include "language/markup.h"
#include "reports/formats/format.h"
#include "reports/formats/html/parts.h"
#include "reports/pictures/flags.h"
#include "reports/run/report.h"
#include "tests/reports/made.h"
#include "tests/reports/made_blocks.h"

#define DATA CS_SOURCE_DIR "/tests/reports/data/"

static const struct cs_judgement nothing_judged = {0};

/* `text` with each `old` replaced. */
static char *replaced(const char *text, const char *old, const char *new)
{
    struct cs_text out = {0};
    for (const char *at = strstr(text, old); at != nullptr; at = strstr(text, old)) {
        cs_text_add(&out, text, (size_t)(at - text));
        cs_text_puts(&out, new);
        text = at + strlen(old);
    }
    cs_text_puts(&out, text);
    return out.bytes;
}

/* A report of the trace of a lost node, in which the node Cluster1 is called `name`. */
static struct cs_report report_of(struct cs_arena *arena, struct cs_cover *cover, const char *name)
{
    FILE *file = fopen(DATA "power-loss.jsonl", "rb");
    cr_assert(file != nullptr);
    char *bytes = calloc(1, 1 << 20);
    (void)fread(bytes, 1, (1 << 20) - 1, file);
    (void)fclose(file);
    char *named = replaced(bytes, "Cluster1", name);
    struct cs_trace_error error;
    struct cs_trace *trace = cs_trace_read(arena, named, strlen(named), &error);
    cr_assert(trace != nullptr, "%zu:%zu %s", error.line, error.column, error.text);
    free(bytes);
    free(named);
    cover->language = cs_language_find("en");
    return cs_report_make(cs_story_new(arena, trace), &nothing_judged, cover,
                          "clustersim run a.json");
}

static char *html_of(const struct cs_report *report)
{
    struct cs_text out = {0};
    struct cs_text why = {0};
    struct cs_report_tools tools = {0};
    cr_assert(cs_format_html(report, &tools, &out, &why));
    cr_assert_eq(strlen(out.bytes), out.length);
    return out.bytes;
}

/* ---- A strict reader of what the page is made of ---- */

enum { DEEPEST = 40, MOST_IDS = 200 };

struct page {
    char *open[DEEPEST]; /* the names of the elements that are open */
    size_t depth;
    char *ids[MOST_IDS];
    size_t n_ids;
    char *links[MOST_IDS];
    size_t n_links;
    size_t elements, headings[7], tables, captions;
    char last_heading;
};

static char *copy(const char *from, size_t length)
{
    char *text = calloc(1, length + 1);
    memcpy(text, from, length);
    return text;
}

static bool is_one_of(const char *name, const char *const *names, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* No handler of events, nothing that is loaded, no style that the policy would refuse. */
static void check_attribute(struct page *page, const char *element, const char *name,
                            const char *value, size_t length)
{
    static const char *const loads[] = {"src",    "srcset", "action", "formaction", "data",
                                        "poster", "ping",   "style",  "xlink:href", "srcdoc"};
    cr_expect(strncmp(name, "on", 2) != 0, "%s has %s", element, name);
    if (strcmp(name, "src") == 0) {
        cr_expect(strncmp(value, "data:image/", 11) == 0, "%.40s", value);
    } else {
        cr_expect_not(is_one_of(name, loads, CS_LEN(loads)), "%s has %s", element, name);
    }
    char *address = copy(value, length);
    bool is_source = strcmp(name, "href") == 0 && strcmp(element, "a") == 0 &&
                     cs_doc_is_page(address);
    free(address);
    if (strcmp(name, "href") == 0 && !is_source) {
        cr_expect_eq(value[0], '#', "%s leads to %.40s", element, value);
        cr_assert_lt(page->n_links, MOST_IDS);
        page->links[page->n_links++] = copy(value + 1, length - 1);
    }
    if (strcmp(name, "id") == 0) {
        char *id = copy(value, length);
        cr_expect_not(is_one_of(id, (const char *const *)page->ids, page->n_ids), "%s twice", id);
        cr_assert_lt(page->n_ids, MOST_IDS);
        page->ids[page->n_ids++] = id;
    }
}

/* Reads the attributes after the name; returns what follows the ">", and whether it ended in "/>".
 */
static const char *read_attributes(struct page *page, const char *element, const char *at,
                                   bool *closed)
{
    char name[64];
    while (*at == ' ') {
        size_t length = strspn(++at,
                               "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-:0123456789");
        cr_assert(length > 0 && length < sizeof name, "%.60s", at);
        memcpy(name, at, length);
        name[length] = '\0';
        at += length;
        cr_assert(at[0] == '=' && at[1] == '"', "%s of %s has no value: %.40s", name, element, at);
        size_t value = strcspn(at + 2, "\"<");
        cr_assert_eq(at[2 + value], '"', "%s of %s: %.60s", name, element, at);
        check_attribute(page, element, name, at + 2, value);
        at += value + 3;
    }
    *closed = *at == '/';
    at += *closed;
    cr_assert_eq(*at, '>', "%s: %.60s", element, at);
    return at + 1;
}

static void count_element(struct page *page, const char *name)
{
    page->elements++;
    page->tables += strcmp(name, "table") == 0;
    page->captions += strcmp(name, "caption") == 0;
    if (name[0] == 'h' && name[1] >= '1' && name[1] <= '6' && name[2] == '\0') {
        cr_expect(name[1] <= page->last_heading + 1, "%s after h%c", name, page->last_heading);
        page->last_heading = name[1];
        page->headings[name[1] - '0']++;
    }
}

static const char *read_element(struct page *page, const char *at)
{
    static const char *const empty[] = {"meta", "img", "br", "wbr"};
    static const char *const raw[] = {"style", "script"};
    size_t length = strcspn(at + 1, " />");
    char *name = copy(at + 1, length);
    bool closed = false;
    count_element(page, name);
    at = read_attributes(page, name, at + 1 + length, &closed);
    if (is_one_of(name, raw, CS_LEN(raw))) {
        char end[20];
        (void)snprintf(end, sizeof end, "</%s>", name);
        at = strstr(at, end);
        cr_assert(at != nullptr);
        free(name);
        return at + strlen(end);
    }
    if (closed || is_one_of(name, empty, CS_LEN(empty))) {
        free(name);
    } else {
        cr_assert_lt(page->depth, DEEPEST);
        page->open[page->depth++] = name;
    }
    return at;
}

/* Reads the page; every mistake of its markup is a failure. */
static void read_page(struct page *page, const char *html)
{
    static const char *const known[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
    const char *at = html;
    cr_assert_eq(strncmp(at, "<!DOCTYPE html>\n", 16), 0);
    for (at += 16; *at != '\0';) {
        if (strncmp(at, "</", 2) == 0) {
            size_t length = strcspn(at + 2, ">");
            cr_assert_gt(page->depth, 0, "%.60s", at);
            char *open = page->open[--page->depth];
            cr_assert(strlen(open) == length && strncmp(open, at + 2, length) == 0,
                      "%s is open at %.60s", open, at);
            free(open);
            at += length + 3;
        } else if (*at == '<') {
            at = read_element(page, at);
        } else {
            bool is_known = *at != '&';
            for (size_t i = 0; i < CS_LEN(known); i++) {
                is_known = is_known || strncmp(at, known[i], strlen(known[i])) == 0;
            }
            cr_assert(is_known && *at != '>', "%.60s", at);
            at++;
        }
    }
    cr_expect_eq(page->depth, 0);
}

static void check_page(const char *html, struct page *page)
{
    *page = (struct page){.last_heading = '0'};
    read_page(page, html);
    for (size_t i = 0; i < page->n_links; i++) {
        cr_expect(is_one_of(page->links[i], (const char *const *)page->ids, page->n_ids),
                  "a link leads to #%s, and nothing is there", page->links[i]);
        free(page->links[i]);
    }
    for (size_t i = 0; i < page->n_ids; i++) {
        free(page->ids[i]);
    }
    page->n_links = page->n_ids = 0;
    cr_expect_eq(page->headings[1], 1);
}

/* ---- Tests ---- */

Test(html, page_is_well_formed_and_needs_nothing_else)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {
        .customer = "City", .confidentiality = "Confidential", .is_full = true};
    struct cs_report report = report_of(arena, &cover, "Cluster1");
    char *html = html_of(&report);
    struct page page;
    check_page(html, &page);
    cr_expect_geq(page.headings[2], 8);
    cr_expect_gt(page.tables, 4);
    cr_expect_gt(page.elements, 300);
    cr_expect(strstr(html, "<html lang=\"en\">") != nullptr);
    cr_expect(strstr(html, "<main id=\"report\">") != nullptr);
    cr_expect(strstr(html, "<section id=\"timeline\"") != nullptr);
    cr_expect(strstr(html, "<div id=\"timeline-static\">") != nullptr);
    cr_expect(strstr(html, "<p>Confidential · ") != nullptr);
    cr_expect(strstr(html, "@import") == nullptr);
    cr_expect(strstr(html, "@font-face") == nullptr);
    free(html);
    cs_arena_free(arena);
}
/* A page with every kind of block, whatever the names in it are. */
Test(html, every_block_has_its_element)
{
    static const char *const services[] = {"Log-in", "</td></table><h1 onclick=\"x\">"};
    static const char *const wanted[] = {
        "<a class=\"skip\" href=\"#report\">",
        "<main id=\"report\">",
        "<span class=\"note\">Downtime per year</span></h2>",
        "role=\"img\" aria-label=\"7 h to 11 h 30 min\"",
        "<th scope=\"col\" class=\"drawn share-",
        "<svg class=\"bar\"",
        "<ol class=\"steps\">\n<li><span class=\"when\">0:00</span>",
        "<ol class=\"advice beside\">",
        "<ol class=\"advice\">",
        "<h2 class=\"part-title\">Appendix</h2>\n<nav class=\"contents\"",
    };
    for (size_t i = 0; i < CS_LEN(services); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
        struct cs_cover cover = {.customer = "City"};
        const struct cs_report report = report_of(arena, &cover, "Cluster1");
        struct cs_text out = {0};
        cs_document_html(made_blocks(&report, services[i]), &out);
        struct page page;
        check_page(out.bytes, &page);
        cr_expect_eq(page.tables, 4);
        for (size_t j = 0; j < CS_LEN(wanted); j++) {
            cr_expect(strstr(out.bytes, wanted[j]) != nullptr, "%s", wanted[j]);
        }
        cs_text_free(&out);
        cs_arena_free(arena);
    }
}

Test(html, same_trace_same_bytes)
{
    struct cs_arena *arena = cs_arena_new((size_t)128 << 20);
    struct cs_cover cover = {0};
    struct cs_report first = report_of(arena, &cover, "Cluster1");
    struct cs_report second = report_of(arena, &cover, "Cluster1");
    char *a = html_of(&first);
    char *b = html_of(&second);
    char *again = html_of(&first);
    cr_expect_str_eq(a, b);
    cr_expect_str_eq(a, again);
    free(a);
    free(b);
    free(again);
    cs_arena_free(arena);
}

/* Whatever a name is, it stays a text: the reader above finds every element and attribute that it
 * would have made. */
Test(html, names_stay_texts)
{
    static const char evil[] = "<img src=x onerror=alert(1)>'&amp;</script><!--</style>]]>";
    static const char *const replays[] = {"x' onclick='y", "\"><script>alert(1)</script>",
                                          "</pre><h1>&#60;", "\xff\x1b[31m \xe2\x80\xae"};
    for (size_t i = 0; i < CS_LEN(replays); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
        struct cs_cover cover = {.title = replays[i],
                                 .customer = replays[i],
                                 .site = replays[i],
                                 .author = replays[i],
                                 .date = replays[i],
                                 .confidentiality = replays[i],
                                 .logo = "<svg onload=\"alert(1)\"><script>alert(2)</script></svg>",
                                 .logo_length = 54,
                                 .logo_type = "image/svg+xml"};
        struct cs_report report = report_of(arena, &cover, evil);
        report.replay = replays[i];
        char *html = html_of(&report);
        struct page page;
        check_page(html, &page);
        cr_expect(strstr(html, "<img src=x") == nullptr);
        cr_expect(strstr(html, "alert(1)<") == nullptr);
        cr_expect(strstr(html, "&lt;img src=x onerror=alert(1)&gt;&#39;&amp;amp;") != nullptr);
        free(html);
        cs_arena_free(arena);
    }
}

/* Or a phone would cut it wherever its edge is. */
Test(html, long_names_are_broken_between_their_parts)
{
    static const struct {
        const char *name, *page;
    } names[] = {
        {"RedundantStorageTargetWithMirror",
         "Redundant<wbr>Storage<wbr>Target<wbr>With<wbr>Mirror"},
        {"acomputerwhosenamehasnopartsatall", "acomputerwho<wbr>senamehasnop<wbr>artsatall"},
        {"a_cluster_without_a_heartbeat", "a_<wbr>cluster_<wbr>without_<wbr>a_<wbr>heartbeat"},
        {"FailoverThreshold of <a_very>", "FailoverThreshold of &lt;a_very&gt;"},
        {"a-Redundant-Storage-TargetWithMirror", "a-Redundant-Storage-TargetWithMirror"},
    };
    for (size_t i = 0; i < CS_LEN(names); i++) {
        struct cs_text out = {0};
        cs_markup_text(&out, names[i].name);
        cr_expect_str_eq(out.bytes, names[i].page);
        cs_text_free(&out);
    }
}

/* The policy lets in what the program brings, by its digest, and nothing else. */
Test(html, policy_names_every_part_and_nothing_else)
{
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct cs_cover cover = {0};
    struct cs_report report = report_of(arena, &cover, "Cluster1");
    char *html = html_of(&report);
    const char *policy = strstr(html, "content=\"default-src 'none'; ");
    cr_assert(policy != nullptr);
    cr_expect(policy < strstr(html, "<style>"), "a policy holds only for what follows it");
    size_t length = strcspn(policy + 9, "\"");
    char *text = copy(policy + 9, length);
    cr_expect(strstr(text, "unsafe") == nullptr);
    cr_expect(strstr(text, "*") == nullptr);
    size_t count = 0;
    for (const struct cs_html_part *part = cs_html_parts; part->name != nullptr; part++) {
        struct cs_text digest = {0};
        cs_markup_base64(&digest, part->sha256, sizeof part->sha256);
        cr_expect_eq(digest.length, 44);
        char *bytes = copy((const char *)part->bytes, part->length);
        bool is_there = strstr(html, bytes) != nullptr;
        cr_expect_eq(strstr(text, digest.bytes) != nullptr, is_there, "%s", part->name);
        count += is_there;
        cs_text_free(&digest);
        free(bytes);
    }
    cr_expect_gt(count, 1);
    size_t digests = 0;
    for (const char *at = strstr(text, "sha256-"); at != nullptr; at = strstr(at + 1, "sha256-")) {
        digests++;
    }
    cr_expect_eq(digests, count);
    free(text);
    free(html);
    cs_arena_free(arena);
}

/* What broke a document and what only surprised the scenario's author are different news. */
Test(answer, tells_documents_from_expectations)
{
    static const struct cs_rule said = {.id = "GUIDE-P5-LIMIT"};
    struct cs_rule_verdict rule = {.rule = &said, .verdict = CS_VERDICT_FAIL};
    struct cs_expect_verdict expectation = {.verdict = CS_VERDICT_FAIL};
    struct cs_no_effect_finding no_effect = {0};
    struct cs_judgement judgement = {.exit_status = 0};
    const struct cs_outages nobody = {0};
    struct cs_arena *arena = cs_arena_new(1 << 20);
    struct cs_cover cover = {0};
    const struct made calm = {.clients = 1, .actions = 1, .horizon = CS_SECOND, .name = "Door"};
    const struct cs_report made = made_report(arena, &calm, &cover);
    const struct cs_report report = {
        .story = made.story, .judgement = &judgement, .outages = &nobody, .notices = made.notices};
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_PASS);
    judgement = (struct cs_judgement){.exit_status = 4};
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_UNDECIDED);
    judgement = (struct cs_judgement){.rules = &rule, .rule_count = 1, .exit_status = 1};
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_FAIL_DOCUMENTED);
    judgement.expectations = &expectation;
    judgement.expectation_count = 1;
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_FAIL);
    rule.fail_expected = true;
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_FAIL_EXPECTED);
    judgement.expectation_count = 0;
    judgement.no_effects = &no_effect;
    judgement.no_effect_count = 1;
    cr_expect_eq(cs_doc_answer_of(&report).text, CS_T_ANSWER_FAIL_EXPECTED);
    cr_expect_eq(cs_doc_answer_of(&report).ink, CS_INK_BAD);
    cs_arena_free(arena);
}

/* ---- Colours ---- */

/* The colour of a variable of page.css after `from`, as it is defined there first. */
static void colour_of(const char *from, const char *name, double *rgb)
{
    char wanted[48];
    unsigned value = 0;
    (void)snprintf(wanted, sizeof wanted, "--%s: #", name);
    const char *at = strstr(from, wanted);
    cr_assert(at != nullptr, "%s", name);
    cr_assert_eq(sscanf(at + strlen(wanted), "%6x;", &value), 1);
    for (int i = 0; i < 3; i++) {
        double part = (value >> (16 - 8 * i) & 255) / 255.0;
        rgb[i] = part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4);
    }
}

/* As WCAG 2 computes it. */
static double contrast_of(const char *from, const char *a, const char *b)
{
    double rgb[2][3];
    double light[2];
    colour_of(from, a, rgb[0]);
    colour_of(from, b, rgb[1]);
    for (int i = 0; i < 2; i++) {
        light[i] = 0.2126 * rgb[i][0] + 0.7152 * rgb[i][1] + 0.0722 * rgb[i][2] + 0.05;
    }
    return light[0] > light[1] ? light[0] / light[1] : light[1] / light[0];
}

/* Level AA: 4.5 to 1 for texts, 3 to 1 for what a picture is understood by; in light and dark. */
Test(html, colours_have_contrast)
{
    static const struct {
        const char *ink, *paper;
        double least;
    } pairs[] = {
        {"ink", "paper", 4.5},        {"ink", "tint", 4.5},      {"ink", "calm", 4.5},
        {"ink", "range", 4.5},        {"soft", "paper", 4.5},    {"soft", "tint", 4.5},
        {"accent", "paper", 4.5},     {"accent", "tint", 4.5},   {"bad", "paper", 4.5},
        {"bad", "tint", 4.5},         {"paper", "bar", 4.5},     {"ink", "shade", 4.5},
        {"paper", "dark-shade", 4.5}, {"ink", "faint-bar", 4.5}, {"edge", "paper", 3},
        {"bad", "range", 3},          {"bar", "range", 3},
    };
    const struct cs_html_part *part = cs_html_parts;
    while (part->name != nullptr && strcmp(part->name, "page.css") != 0) {
        part++;
    }
    cr_assert(part->name != nullptr);
    char *css = copy((const char *)part->bytes, part->length);
    const char *dark = strstr(css, "prefers-color-scheme: dark");
    cr_assert(dark != nullptr);
    for (size_t i = 0; i < CS_LEN(pairs); i++) {
        double light = contrast_of(css, pairs[i].ink, pairs[i].paper);
        double night = contrast_of(dark, pairs[i].ink, pairs[i].paper);
        cr_expect(light >= pairs[i].least, "%s on %s: %f", pairs[i].ink, pairs[i].paper, light);
        cr_expect(night >= pairs[i].least, "%s on %s, dark: %f", pairs[i].ink, pairs[i].paper,
                  night);
    }
    free(css);
}

Test(markup, base64_of_every_length)
{
    static const char *const pairs[][2] = {
        {"", ""}, {"f", "Zg=="}, {"fo", "Zm8="}, {"foo", "Zm9v"}, {"foob", "Zm9vYg=="}};
    for (size_t i = 0; i < CS_LEN(pairs); i++) {
        struct cs_text out = {0};
        cs_markup_base64(&out, (const unsigned char *)pairs[i][0], strlen(pairs[i][0]));
        cr_expect_str_eq(out.bytes == nullptr ? "" : out.bytes, pairs[i][1]);
        cs_text_free(&out);
    }
}

/* How often the text has the hole. */
static int count_holes(const char *text, const char *hole)
{
    int count = 0;
    for (const char *at = strstr(text, hole); at != nullptr; at = strstr(at + 1, hole)) {
        count++;
    }
    return count;
}

/* Every action's sentence has its target once, or it would say of nothing in particular; the verb's
 * last one needs nothing else. */
Test(language, deeds_name_what_they_are_done_to)
{
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        const struct cs_told_action_text *action = cs_languages[i]->actions;
        cr_assert(action != nullptr);
        for (; action->text != nullptr; action++) {
            int holes = count_holes(action->text, "{");
            bool last = action[1].text == nullptr || action[1].verb != action->verb;
            cr_expect_eq(count_holes(action->text, "{what}") + count_holes(action->text, "{~what}"),
                         holes > 0, "%s", action->text);
            cr_expect(last ? holes < 2 : holes > 1, "%s", action->text);
            for (const struct cs_told_action_text *other = cs_languages[i]->actions; other < action;
                 other++) {
                bool same = other->verb == action->verb;
                cr_expect(!same || action[-1].verb == action->verb, "%s in two places",
                          action->text);
                cr_expect(!same || strcmp(other->text, action->text) != 0, "%s twice",
                          action->text);
            }
        }
    }
}

/* ---- The axis ---- */

static struct cs_axis *axis_of(struct cs_arena *arena, const cs_time *changes, size_t count,
                               cs_time horizon)
{
    struct cs_lane *lane = CS_NEW(arena, struct cs_lane);
    lane->bars = CS_NEW_ARRAY(arena, struct cs_bar, count);
    lane->count = count;
    for (size_t i = 0; i < count; i++) {
        lane->bars[i].from = changes[i];
        lane->bars[i].to = i + 1 < count ? changes[i + 1] : horizon;
    }
    struct cs_lanes lanes = {.list = lane, .count = 1, .horizon = horizon};
    return cs_axis_make(arena, &lanes);
}

static void check_axis(const struct cs_axis *axis, cs_time horizon)
{
    int before = 0;
    for (size_t i = 0; i < axis->count; i++) {
        cr_expect_eq(axis->pieces[i].left, before);
        cr_expect_leq(axis->pieces[i].left, axis->pieces[i].right);
        before = axis->pieces[i].right;
    }
    cr_expect_eq(before, CS_AXIS_WIDTH);
    cr_expect_eq(cs_axis_at(axis, 0), 0);
    cr_expect_eq(cs_axis_at(axis, horizon), CS_AXIS_WIDTH);
    before = 0;
    for (int i = 0; i <= 1000; i++) {
        int at = cs_axis_at(axis, horizon / 1000 * i);
        cr_expect_geq(at, before);
        before = at;
    }
    for (size_t i = 0; i < axis->n_ticks; i++) {
        cr_expect_eq(axis->ticks[i].at, cs_axis_at(axis, axis->ticks[i].time));
    }
}

#define MINUTE ((cs_time)60000000)

/* What was done within a minute of each other is marked each with its own number. */
Test(flags, every_deed_has_its_own_where_there_is_room)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    struct cs_record records[6] = {{0}};
    struct cs_mark marks[CS_LEN(records)];
    static const cs_time times[] = {10, 15, 16, 16, 16, 90};
    static const size_t numbers[] = {1, 2, 3, 2, 4, 1};
    for (size_t i = 0; i < CS_LEN(records); i++) {
        records[i].t_us = times[i] * MINUTE;
        records[i].kind = i == 2 ? CS_KIND_FAULT : CS_KIND_ACTION;
        marks[i] = (struct cs_mark){&records[i], SIZE_MAX, numbers[i]};
    }
    const struct cs_lanes lanes = {
        .marks = marks, .n_marks = CS_LEN(marks), .horizon = 100 * MINUTE};
    struct cs_axis_piece whole = {0, lanes.horizon, 0, CS_AXIS_WIDTH, false, 0};
    const struct cs_axis axis = {.pieces = &whole, .count = 1};
    struct cs_flags flags = cs_flags_place(arena, &lanes, &axis, 220);
    cr_assert_eq(flags.count, 5);
    cr_expect_eq(flags.levels, 3);
    static const char *const texts[] = {"1", "2", "3", "4", "1"};
    static const size_t levels[] = {0, 0, 1, 2, 0};
    for (size_t i = 0; i < flags.count; i++) {
        cr_expect_str_eq(cs_flag_text(arena, &flags.list[i]), texts[i]);
        cr_expect_eq(flags.list[i].level, levels[i], "%zu", i);
    }
    cr_expect_eq(flags.list[1].count, 2, "the same again at once is marked already");
    records[3].t_us += MINUTE / 2;
    records[4].t_us += 2 * MINUTE;
    flags = cs_flags_place(arena, &lanes, &axis, 220);
    cr_assert_eq(flags.count, 6);
    cr_expect_eq(flags.list[3].number, 2, "a little later it is seen again");
    cr_expect_eq(flags.list[3].level, 2);
    cr_expect_eq(cs_flag_kind(&lanes, 3), CS_KIND_FAULT);
    cr_expect_eq(cs_flag_kind(&lanes, 4), CS_KIND_ACTION);

    flags = cs_flags_place(arena, &lanes, &axis, 2000); /* four within the room for three */
    cr_assert_eq(flags.count, 4);
    cr_expect_str_eq(cs_flag_text(arena, &flags.list[2]), "\xe2\x80\xa6");
    cr_expect_eq(flags.list[2].kind, CS_KIND_FAULT);
    cs_arena_free(arena);
}

/* Two outages of a minute in a day fill most of the picture. */
Test(axis, quiet_times_are_cut)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    const cs_time day = 1440 * MINUTE;
    const cs_time changes[] = {0, 100 * MINUTE, 101 * MINUTE, 900 * MINUTE, 901 * MINUTE};
    const struct cs_axis *axis = axis_of(arena, changes, CS_LEN(changes), day);
    check_axis(axis, day);
    int first = cs_axis_at(axis, changes[2]) - cs_axis_at(axis, changes[1]);
    int second = cs_axis_at(axis, changes[4]) - cs_axis_at(axis, changes[3]);
    cr_expect_geq(first, 4000, "%d", first);
    cr_expect_geq(second, 4000, "%d", second);
    cs_arena_free(arena);
}

/* An hour without anybody doing anything about it is no quiet hour: it is sixty times as long as a
 * minute. */
static void check_outage(enum cs_lane_kind kind)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    struct cs_bar bars[] = {
        {.from = 0, .to = 100 * MINUTE, .state = "working", .tone = CS_TONE_GOOD},
        {.from = 100 * MINUTE, .to = 101 * MINUTE, .state = "not working", .tone = CS_TONE_BAD},
        {.from = 101 * MINUTE, .to = 102 * MINUTE, .state = "working", .tone = CS_TONE_GOOD},
        {.from = 102 * MINUTE, .to = 162 * MINUTE, .state = "not working", .tone = CS_TONE_BAD},
        {.from = 162 * MINUTE, .to = 163 * MINUTE, .state = "working", .tone = CS_TONE_GOOD},
        {.from = 163 * MINUTE, .to = 300 * MINUTE, .state = "working", .tone = CS_TONE_GOOD}};
    struct cs_lane lane = {.kind = kind, .bars = bars, .count = CS_LEN(bars)};
    const struct cs_lanes lanes = {.list = &lane, .count = 1, .horizon = 300 * MINUTE};
    const struct cs_axis *axis = cs_axis_make(arena, &lanes);
    check_axis(axis, lanes.horizon);
    int quiet = cs_axis_at(axis, bars[0].to);
    int minute = cs_axis_at(axis, bars[1].to) - cs_axis_at(axis, bars[1].from);
    int hour = cs_axis_at(axis, bars[3].to) - cs_axis_at(axis, bars[3].from);
    cr_expect_lt(quiet, 500, "%d", quiet);
    cr_expect_leq(abs(hour - 60 * minute), 60, "%d %d", hour, minute);
    cs_arena_free(arena);
}

Test(axis, an_outage_is_to_scale)
{
    check_outage(CS_LANE_CLIENT);
    check_outage(CS_LANE_ROLE);
}

/* Of a resource that nobody uses, the bar says how long it was where it is not to scale. */
Test(axis, a_bar_that_is_cut_says_its_length)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    struct cs_bar bars[] = {
        {.from = 0, .to = MINUTE, .state = "working", .tone = CS_TONE_GOOD},
        {.from = MINUTE, .to = 2 * MINUTE, .state = "not working", .tone = CS_TONE_BAD},
        {.from = 2 * MINUTE, .to = 3 * MINUTE, .state = "working", .tone = CS_TONE_GOOD},
        {.from = 3 * MINUTE, .to = 63 * MINUTE, .state = "not working", .tone = CS_TONE_BAD},
        {.from = 63 * MINUTE, .to = 64 * MINUTE, .state = "working", .tone = CS_TONE_GOOD}};
    struct cs_lane lane = {.kind = CS_LANE_RESOURCE, .bars = bars, .count = CS_LEN(bars)};
    const struct cs_lanes lanes = {.list = &lane, .count = 1, .horizon = 64 * MINUTE};
    const struct cs_axis *axis = cs_axis_make(arena, &lanes);
    struct cs_cover cover = {0};
    const struct cs_report report = report_of(arena, &cover, "Cluster1");
    cr_expect_str_eq(cs_axis_length(&report, axis, &bars[3]), "not working, 1 h");
    cr_expect_null(cs_axis_length(&report, axis, &bars[1]), "that is to scale");
    cr_expect_null(cs_axis_length(&report, axis, &bars[0]), "nobody was out");
    cs_arena_free(arena);
}

/* Of two runs the same minute stands in the same place. */
Test(axis, runs_that_are_compared_share_one)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 24);
    struct cs_cover cover = {0};
    const struct made brief = {.clients = 1, .outages = 2, .horizon = 10 * MINUTE, .name = "brief"};
    const struct made full = {.clients = 1, .outages = 3, .horizon = 30 * MINUTE, .name = "full"};
    const struct cs_report other = made_report(arena, &full, &cover);
    const struct cs_report *others[] = {&other};
    struct cs_report one = made_report(arena, &brief, &cover);
    one.others = others;
    one.n_others = 1;
    check_axis(cs_axis_make_for_all(&one), 30 * MINUTE);
    cs_arena_free(arena);
}

/* Of ten quiet minutes and three busy ones the quiet ones do not fill the picture. */
Test(axis, one_quiet_stretch_does_not_fill_the_picture)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    const cs_time changes[] = {0, 10 * MINUTE, 13 * MINUTE, 50 * MINUTE, 53 * MINUTE};
    const struct cs_axis *axis = axis_of(arena, changes, CS_LEN(changes), 90 * MINUTE);
    check_axis(axis, 90 * MINUTE);
    cr_expect_lt(cs_axis_at(axis, changes[1]), 500);
    cs_arena_free(arena);
}

Test(axis, nothing_is_cut_where_all_is_busy_and_no_run_is_too_short_or_long)
{
    static const cs_time horizons[] = {1, 999, MINUTE, 365 * 1440 * MINUTE,
                                       (cs_time)200 * 365 * 1440 * MINUTE};
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    for (size_t i = 0; i < CS_LEN(horizons); i++) {
        cs_time changes[100];
        for (int j = 0; j < 100; j++) {
            changes[j] = horizons[i] / 100 * j;
        }
        const struct cs_axis *axis = axis_of(arena, changes, CS_LEN(changes), horizons[i]);
        check_axis(axis, horizons[i]);
        for (size_t j = 0; horizons[i] > 1000 && j < axis->count; j++) {
            cr_expect_not(axis->pieces[j].cut);
        }
        cr_expect_gt(axis->n_ticks, 0);
    }
    cs_arena_free(arena);
}
