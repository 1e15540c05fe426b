/* Whether a report is told in its language alone. The language here is made from English: each
 * piece of a text between its holes stands between marks. What letters are left outside of marks
 * must be a whole string of the trace, of a rule or of the oracle: a word of English that stands in
 * the code, and not in the table, is none. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "language/names.h"
#include "oracle/oracle.h"
#include "reports/campaigns/files.h"
#include "reports/formats/format.h"
#include "reports/run/clock.h"
#include "reports/run/sources.h"
#include "reports/run/summary.h"
#include "tests/cli/support.h"
#include "tests/reports/made_campaign.h"
#include "vocabulary/software.h"

/* White square brackets: no name has them. */
#define OPEN     "\xe2\x9f\xa6"
#define CLOSE    "\xe2\x9f\xa7"

#define NO_BREAK "\xc2\xa0"

/* Words of no trace and no rule that stay in every language: units, and how Windows names its logs
 * and levels. */
static const char *const allowed[] = {
    "KB/s",     "MB/s",
    "System",   "Microsoft-Windows-FailoverClustering/Operational",
    "Critical", "Error",
    "Warning",  "Information",
    "h",        "min",
    "s",        "Recording", /* the same in several names, of which it is left */
};

/* ---- The language ---- */

static const char *marked(struct cs_arena *arena, const char *text)
{
    struct cs_text out = {0};
    for (int depth = 0; *text != '\0';) { /* in the forms of a hole, too */
        size_t piece = strcspn(text, depth == 0 ? "{" : "{|#}");
        if (piece > 0) {
            cs_text_puts(&out, OPEN);
            cs_text_add(&out, text, piece);
            cs_text_puts(&out, CLOSE);
        }
        text += piece;
        size_t syntax = *text == '{' ? strcspn(text, ":}") + 1 : (size_t)(*text != '\0');
        depth += (*text == '{' && text[syntax - 1] == ':') - (*text == '}');
        cs_text_add(&out, text, syntax);
        text += syntax;
    }
    const char *result = cs_arena_text(arena, out.bytes, out.length);
    cs_text_free(&out);
    return result;
}

static const struct cs_language *marked_language(struct cs_arena *arena)
{
    const struct cs_language *english = cs_language_find("en");
    struct cs_language *language = CS_NEW(arena, struct cs_language);
    size_t actions = 0;
    size_t reasons = 0;
    while (english->actions[actions].text != nullptr) {
        actions++;
    }
    while (english->reasons[reasons].trace != nullptr) {
        reasons++;
    }
    struct cs_told_action_text *marked_actions = CS_NEW_ARRAY(arena, struct cs_told_action_text,
                                                              actions + 1);
    struct cs_reason_text *marked_reasons = CS_NEW_ARRAY(arena, struct cs_reason_text, reasons + 1);
    *language = *english;
    language->actions = marked_actions;
    language->reasons = marked_reasons;
    for (int i = 0; i < CS_FIXED_TEXTS; i++) {
        if (english->texts[i] != nullptr) {
            language->texts[i] = marked(arena, english->texts[i]);
        }
    }
    for (size_t i = 0; i < actions; i++) {
        marked_actions[i].verb = english->actions[i].verb;
        marked_actions[i].text = marked(arena, english->actions[i].text);
    }
    for (size_t i = 0; i < reasons; i++) {
        marked_reasons[i].trace = english->reasons[i].trace;
        marked_reasons[i].text = marked(arena, english->reasons[i].text);
    }
    return language;
}

/* ---- What others say ---- */

struct strings {
    const char **list;
    size_t count;
};

static void add(struct strings *strings, const char *string)
{
    enum { STEP = 4096 };
    if (string == nullptr || string[0] == '\0') {
        return;
    }
    if (strings->count % STEP == 0) {
        strings->list = realloc(strings->list, (strings->count + STEP) * sizeof *strings->list);
        cr_assert(strings->list != nullptr);
    }
    strings->list[strings->count++] = string;
}

static void add_record(struct strings *strings, const struct cs_record *record)
{
    const char *const fields[] = {record->subject, record->object, record->from,
                                  record->to,      record->what,   record->rule};
    for (size_t i = 0; i < CS_LEN(fields); i++) {
        add(strings, fields[i]);
        add(strings, fields[i] == nullptr ? nullptr : cs_story_name(fields[i]));
    }
    add(strings, cs_kind_info(record->kind)->wire);
}

/* As a report for people has it. */
static const char *without_types(struct cs_arena *arena, const char *sentence)
{
    const struct cs_document document = {.arena = arena};
    return sentence == nullptr ? nullptr : cs_doc_without_types(&document, sentence);
}

static void add_judgement(struct strings *strings, struct cs_arena *arena,
                          const struct cs_judgement *judgement)
{
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *verdict = &judgement->rules[i];
        const char *const said[] = {verdict->rule->id, verdict->rule->title, verdict->rule->source,
                                    verdict->sentence, without_types(arena, verdict->sentence)};
        for (size_t j = 0; j < CS_LEN(said); j++) {
            add(strings, said[j]);
        }
    }
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        add(strings, judgement->expectations[i].id);
        add(strings, judgement->expectations[i].expected);
        add(strings, judgement->expectations[i].sentence);
        add(strings, without_types(arena, judgement->expectations[i].expected));
        add(strings, without_types(arena, judgement->expectations[i].sentence));
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        add(strings, judgement->no_effects[i].sentence);
    }
}

static int by_length(const void *a, const void *b)
{
    const char *one = *(const char *const *)a;
    const char *other = *(const char *const *)b;
    size_t first = strlen(one);
    size_t second = strlen(other);
    return first != second ? (first < second ? 1 : -1) : strcmp(one, other);
}

/* Adds it; the longest first, so that none is taken for a part of another. */
/* What a picture may write of a name in each of two lines. */
static void add_lines(struct strings *strings, struct cs_arena *arena, const char *name)
{
    for (const char *space = strchr(name, ' '); space != nullptr; space = strchr(space + 1, ' ')) {
        add(strings, cs_arena_text(arena, name, (size_t)(space - name)));
        add(strings, space + 1);
    }
}

/* The label of a service without its server, and what the language's table of names makes of it. */
static void add_forms(struct strings *strings, struct cs_arena *arena, const char *id)
{
    const char *label = cs_story_name(cs_arena_text(arena, id, cs_service_family_length(id)));
    add(strings, label);
    for (int first = 0; first < 2; first++) {
        struct cs_text form = {0};
        cs_put_in_sentence(&form, cs_without_vendor(arena, label), first);
        add(strings, cs_text_keep(arena, &form));
        cs_put_in_sentence(&form, label, first);
        add(strings, cs_text_keep(arena, &form));
    }
}

/* Titles of pages are the same in every language. */
static void add_sources(struct strings *strings, const struct cs_report *report)
{
    struct cs_cover cover = *report->cover;
    struct cs_report full = *report;
    cover.is_full = true; /* which has the keys of all sources */
    full.cover = &cover;
    const struct cs_sources *sources = cs_sources_of(cs_document_make(&full));
    for (size_t i = 0; i < sources->count; i++) {
        add(strings, sources->list[i].key);
        add(strings, sources->list[i].title);
    }
}

static void what_others_say(struct strings *strings, const struct cs_report *report)
{
    add_sources(strings, report);
    const struct cs_story *story = report->story;
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        add_record(strings, record);
        if (record->kind == CS_KIND_STEP) { /* it also begins sentences */
            add(strings,
                cs_doc_sentence(&(struct cs_document){.arena = story->arena}, record->what));
        }
    }
    for (size_t i = 0; i < story->n_told; i++) {
        add(strings, story->told[i].name);
        add_lines(strings, story->arena, story->told[i].name);
        add_forms(strings, story->arena, story->told[i].id);
    }
    for (size_t i = 0; i < CS_LEN(allowed); i++) {
        add(strings, allowed[i]);
    }
    size_t first = strings->count;
    add_judgement(strings, story->arena, report->judgement);
    const struct cs_clock *clock = cs_clock_exact(story, cs_doc_fault_time(report));
    for (size_t i = first, end = strings->count; i < end; i++) {
        /* A time before 0:00 has words of the table, which divide the sentence. */
        for (const char *at = cs_clock_translate(clock, strings->list[i]); *at != '\0';) {
            const char *open = strstr(at, OPEN);
            size_t length = open == nullptr ? strlen(at) : (size_t)(open - at);
            add(strings, cs_arena_text(story->arena, at, length));
            const char *close = open == nullptr ? nullptr : strstr(open, CLOSE);
            at = close == nullptr ? "" : close + strlen(CLOSE);
        }
    }
    qsort(strings->list, strings->count, sizeof *strings->list, by_length);
}

/* ---- What is left ---- */

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

/* Takes the marks away with all that is between them, Markdown's escapes and those of HTML, and
 * what says where a line may end. */
static void strip(char *text, bool markdown)
{
    static const char *const entities[][2] = {
        {"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}, {"&amp;", "&"}};
    char *to = text;
    for (char *at = text; *at != '\0';) {
        size_t entity = 0;
        while (entity < CS_LEN(entities) && !begins(at, entities[entity][0])) {
            entity++;
        }
        if (begins(at, OPEN)) {
            char *close = strstr(at, CLOSE);
            cr_assert(close != nullptr);
            at = close + strlen(CLOSE);
            *to++ = '\n';
        } else if (begins(at, NO_BREAK)) {
            *to++ = ' ';
            at += strlen(NO_BREAK);
        } else if (entity < CS_LEN(entities)) {
            *to++ = entities[entity][1][0];
            at += strlen(entities[entity][0]);
        } else {
            at += markdown && *at == '\\';
            *to++ = *at++;
        }
    }
    *to = '\0';
}

/* Of a page what people read or hear: texts, and the attributes that name and describe. */
static void strip_tags(char *page)
{
    static const char *const read[] = {"aria-label=\"", "title=\"", "data-label=\"", "alt=\""};
    static const char *const unread[][2] = {{"<style", "</style>"}, {"<script", "</script>"}};
    char *to = page;
    bool in_tag = false;
    for (char *at = page; *at != '\0';) {
        const char *end = nullptr;
        for (size_t i = 0; i < CS_LEN(unread) && !in_tag; i++) {
            end = begins(at, unread[i][0]) ? strstr(at, unread[i][1]) : end;
        }
        for (size_t i = 0; i < CS_LEN(read) && in_tag; i++) {
            if (at[-1] == ' ' && begins(at, read[i])) {
                at += strlen(read[i]);
                size_t length = strcspn(at, "\"");
                memmove(to, at, length);
                to += length;
                at += length;
                *to++ = '\n';
            }
        }
        if (end != nullptr) {
            at += end - at;
        }
        if (begins(at, "<wbr>")) {
            at += strlen("<wbr>");
            continue;
        }
        if (begins(at, "</text><text ")) { /* the next line of a name in a diagram */
            at = strchr(at + strlen("</text>"), '>') + 1;
            *to++ = ' ';
            continue;
        }
        in_tag = *at == '<' || (in_tag && *at != '>');
        *to++ = *at == '>' || in_tag ? '\n' : *at;
        to -= in_tag;
        at++;
    }
    *to = '\0';
}

static bool is_in_word(char c)
{
    return isalnum((unsigned char)c) != 0;
}

/* Takes the string away wherever it is no part of a longer word. */
static void take_away(char *text, const char *string)
{
    size_t length = strlen(string);
    for (char *at = strstr(text, string); at != nullptr; at = strstr(at + 1, string)) {
        bool free_before = at == text || !is_in_word(at[-1]) || !is_in_word(string[0]);
        bool free_behind = !is_in_word(at[length]) || !is_in_word(string[length - 1]);
        if (free_before && free_behind) {
            memset(at, '\n', length);
        }
    }
}

/* Whether one of the strings begins so. */
static bool begins_one(const struct strings *others, const char *text, size_t length)
{
    for (size_t i = 0; i < others->count; i++) {
        if (strncmp(others->list[i], text, length) == 0) {
            return true;
        }
    }
    return false;
}

/* A name that a picture has no room for is cut: "Milestone XProtect Manag…"; so may be the last of
 * several. */
static void take_cut_names_away(char *text, const struct strings *others)
{
    for (char *cut = strstr(text, "\xe2\x80\xa6"); cut != nullptr;
         cut = strstr(cut + 1, "\xe2\x80\xa6")) {
        char *begin = cut;
        while (begin > text && begin[-1] != '\n') {
            begin--;
        }
        while (begin < cut && !begins_one(others, begin, (size_t)(cut - begin))) {
            begin++;
        }
        memset(begin, '\n', (size_t)(cut - begin));
    }
}

/* The address of a source, and its key before it, are the same in every language. */
static void take_sources_away(char *text)
{
    static const char site[] = "https://learn.microsoft.com/";
    static const char kb[] = "https://support.microsoft.com/kb/";
    for (char *at = strstr(text, "https://"); at != nullptr; at = strstr(at + 1, "https://")) {
        if (!begins(at, site) && !begins(at, kb)) {
            continue;
        }
        char *key = at;
        bool has_title = at > text && at[-1] == '('; /* then what stands before it is no key */
        while (!has_title && key > text && !is_in_word(key[-1])) {
            key--;
        }
        while (!has_title && key > text && strchr(" |\n", key[-1]) == nullptr) {
            key--;
        }
        memset(key, '\n', (size_t)(at - key) + strcspn(at, " )>\n"));
    }
}

/* The first word that nobody may say; NULL when there is none. A number with its unit, and a
 * digest, are no words; a letter alone is a key of a picture or the name of a compared run. */
static const char *find_word(const char *text)
{
    enum { DIGEST = 16 };
    for (const char *at = text; *at != '\0';) {
        size_t length = 0;
        while (is_in_word(at[length])) {
            length++;
        }
        bool digest = length == DIGEST && strspn(at, "0123456789abcdef") == DIGEST;
        bool letter = length == 1 && isupper((unsigned char)*at);
        if (length > 0 && isalpha((unsigned char)*at) && !digest && !letter) {
            return at;
        }
        at += length == 0 ? 1 : length;
    }
    return nullptr;
}

static const char *find_leak(char *text, bool markdown, const struct strings *others)
{
    strip(text, markdown);
    take_sources_away(text);
    take_cut_names_away(text, others);
    for (size_t i = 0; i < others->count; i++) {
        if (i == 0 || strcmp(others->list[i], others->list[i - 1]) != 0) {
            take_away(text, others->list[i]);
        }
    }
    return find_word(text);
}

/* ---- Reports ---- */

static struct cs_trace *trace_of(struct cs_arena *arena, const char *scenario)
{
    char command[512];
    (void)snprintf(command, sizeof command,
                   "@ run " CS_SOURCE_DIR
                   "/scenarios/*/%s.json --quiet --trace a.jsonl >/dev/null; "
                   "cat a.jsonl",
                   scenario);
    struct outcome *outcome = shell(command);
    size_t length = strlen(outcome->out);
    cr_assert_lt(length, sizeof outcome->out - 1, "%s has a trace too long", scenario);
    struct cs_trace_error error;
    struct cs_trace *trace = cs_trace_read(arena, outcome->out, length, &error);
    cr_assert(trace != nullptr, "%s: %zu:%zu %s", scenario, error.line, error.column, error.text);
    free(outcome);
    return trace;
}

static struct cs_report report_of(struct cs_arena *arena, const char *scenario,
                                  const struct cs_cover *cover)
{
    struct cs_trace *trace = trace_of(arena, scenario);
    struct cs_story *story = cs_story_new(arena, trace);
    story->language = cover->language;
    return cs_report_make(story, cs_oracle_judge(arena, trace), cover, "");
}

static void expect_no_leak_in(const struct cs_report *report, const struct strings *others)
{
    static cs_format_make *const formats[] = {cs_format_markdown, cs_format_html};
    for (size_t i = 0; i < CS_LEN(formats); i++) {
        struct cs_text out = {0};
        struct cs_text why = {0};
        const struct cs_report_tools tools = {0};
        cr_assert(formats[i](report, &tools, &out, &why));
        cr_assert(strstr(out.bytes, OPEN) != nullptr);
        bool markdown = formats[i] == cs_format_markdown;
        if (!markdown) {
            strip_tags(out.bytes);
        }
        const char *leak = find_leak(out.bytes, markdown, others);
        cr_expect(leak == nullptr, "%s, format %zu: a word of no table: %.60s",
                  report->story->begin->what, i, leak);
        cs_text_free(&out);
    }
}

static void expect_no_leak(const struct cs_report *report, const struct strings *others)
{
    struct cs_cover cover = *report->cover;
    struct cs_report full = *report;
    cover.is_full = true;
    full.cover = &cover;
    expect_no_leak_in(report, others);
    expect_no_leak_in(&full, others);
}

Test(language, no_word_of_a_report_stands_outside_of_its_table, .timeout = 300)
{
    static const char *const scenarios[] = {
        "node-restart",           "threshold-guide",
        "data-disk-lost",         "quarantine",
        "force-quorum",           "lossy-network",
        "maintenance-mode",       "stop-node-refused",
        "split-both-see-disk",    "xp-owner-power-loss",
        "xp-backup-restore",      "xp-configuration-twice-unpaused",
        "xp-certificate-missing", "xp-recorder-failover",
        "xp-token-runs-out",      "xp-sql-hung-level-1",
        "xp-external-sql",        "xp-password-expired",
    };
    for (size_t i = 0; i < CS_LEN(scenarios); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)256 << 20);
        const struct cs_cover cover = {.language = marked_language(arena)};
        const struct cs_report report = report_of(arena, scenarios[i], &cover);
        struct strings others = {nullptr, 0};
        what_others_say(&others, &report);
        expect_no_leak(&report, &others);
        free(others.list);
        cs_arena_free(arena);
    }
}

Test(language, no_word_of_a_comparison_stands_outside_of_its_table)
{
    struct cs_arena *arena = cs_arena_new((size_t)256 << 20);
    const struct cs_cover cover = {.language = marked_language(arena)};
    const struct cs_report other = report_of(arena, "xp-configuration-paused", &cover);
    struct cs_report report = report_of(arena, "xp-configuration-unpaused", &cover);
    report.others = (const struct cs_report *const[]){&other};
    report.n_others = 1;
    struct strings others = {nullptr, 0};
    what_others_say(&others, &report);
    what_others_say(&others, &other);
    expect_no_leak(&report, &others);
    free(others.list);
    cs_arena_free(arena);
}

/* ---- Campaigns ---- */

/* The texts of a result, which its JSON has all of; not the names of the keys. */
static void add_values(struct strings *strings, struct cs_arena *arena, const char *json)
{
    for (const char *at = strchr(json, '"'); at != nullptr; at = strchr(at, '"')) {
        size_t length = strcspn(at + 1, "\"");
        const char *text = cs_arena_text(arena, at + 1, length);
        at += length + 2;
        if (*at != ':') {
            add(strings, text);
            add_forms(strings, arena, cs_story_name(text));
            add(strings, strrchr(text, '.') == nullptr ? nullptr : strrchr(text, '.') + 1);
        }
    }
}

/* What they say with a result's own words taken away. Units of time are the same in every language,
 * and so is what Markdown calls a command. */
static void expect_no_leak_of(const struct cs_campaign_printable *result,
                              const struct cs_cover *cover, struct strings *others)
{
    static const char *const units[] = {"d", "h", "min", "s", "ms", "sh"};
    static cs_campaign_make *const formats[] = {cs_campaign_markdown, cs_campaign_html};
    for (size_t i = 0; i < CS_LEN(units); i++) {
        add(others, units[i]);
    }
    qsort(others->list, others->count, sizeof *others->list, by_length);
    for (size_t i = 0; i < CS_LEN(formats); i++) {
        struct cs_text out = {0};
        struct cs_text why = {0};
        const struct cs_report_tools tools = {0};
        cr_assert(formats[i](result, cover, &tools, &out, &why));
        cr_assert(strstr(out.bytes, OPEN) != nullptr);
        if (i > 0) {
            strip_tags(out.bytes);
        }
        const char *leak = find_leak(out.bytes, i == 0, others);
        cr_expect(leak == nullptr, "format %zu: a word of no table: %.80s", i, leak);
        cs_text_free(&out);
    }
}

Test(language, no_word_of_a_campaign_stands_outside_of_its_table)
{
    static const struct made_campaign cases[] = {
        {.services = 5, .causes = 6, .replications = 200, .scale = 1},
        {.services = 3, .causes = 2, .replications = 1, .scale = 1},
        {.services = 2, .causes = 0, .replications = 200, .scale = 1, .never = true},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        for (int of = CS_OF_CAMPAIGN; of <= CS_OF_SWEEP; of *= 2) {
            struct cs_arena *arena = cs_arena_new((size_t)256 << 20);
            const struct cs_cover cover = {.language = marked_language(arena)};
            struct cs_campaign_printable result = {0};
            struct strings others = {nullptr, 0};
            struct cs_text json = {0};
            struct cs_text why = {0};
            if (of == CS_OF_CAMPAIGN) {
                result.campaign_result = made_campaign(arena, &cases[i]);
            } else if (of == CS_OF_COMPARISON) {
                result.comparison = made_comparison(arena, &cases[i], 3);
            } else {
                result.sweep = made_sweep(arena, &cases[i], 3, 2);
            }
            cr_assert(cs_campaign_json_file(&result, &cover, nullptr, &json, &why));
            add_values(&others, arena, json.bytes);
            expect_no_leak_of(&result, &cover, &others);
            free(others.list);
            cs_text_free(&json);
            cs_arena_free(arena);
        }
    }
}
