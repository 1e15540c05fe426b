/* Campaigns of any size, with any name, in any format. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "reports/campaigns/files.h"
#include "reports/campaigns/tell.h"
#include "reports/pictures/lettering.h"
#include "tests/reports/made_campaign.h"

#define ARENA ((size_t)1 << 30)

/* What a name can do: leave its cell, its quotes, its line, its colour, its direction. */
#define HOSTILE "</td>\"'|`,=\\\x1b[31m\n\xe2\x80\xae\xff{name}<b>"

/* ---- Anything ---- */

typedef void show(const struct made_campaign *made, enum cs_detail detail, struct cs_paper *paper);

static void show_campaign(const struct made_campaign *made, enum cs_detail detail,
                          struct cs_paper *paper)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    cs_print_campaign(paper, made_campaign(arena, made), detail);
    cs_arena_free(arena);
}

static void show_comparison(const struct made_campaign *made, enum cs_detail detail,
                            struct cs_paper *paper)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    cs_print_campaign_comparison(paper, made_comparison(arena, made, 4), detail);
    cs_arena_free(arena);
}

static void show_sweep(const struct made_campaign *made, enum cs_detail detail,
                       struct cs_paper *paper)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    cs_print_campaign_sweep(paper, made_sweep(arena, made, 3, 2), detail);
    cs_arena_free(arena);
}

static show *const shows[] = {show_campaign, show_comparison, show_sweep};

static const struct made_campaign extremes[] = {
    {.services = 5, .causes = 6, .replications = 1000, .scale = 1},
    {.services = 40, .causes = 30, .replications = 1, .scale = 4000},
    {.services = 0, .causes = 0, .replications = 1000, .scale = 1e-12},
    {.services = 3, .causes = 2, .replications = UINT64_MAX / 100, .scale = 1e-4},
    {.services = 2, .causes = 3, .replications = 10, .scale = 1, .never = true},
    {.services = 2, .causes = 3, .replications = 10, .scale = 1, .name = HOSTILE},
};

/* Commands are to be copied: they alone are longer than a line. */
static void check_lines(const char *text, unsigned width)
{
    while (*text != '\0') {
        const char *end = strchr(text, '\n');
        cr_assert(end != nullptr);
        char *line = strndup(text, (size_t)(end - text));
        for (const char *at = line; *at != '\0'; at++) {
            cr_assert((unsigned char)*at >= 0x20 && (unsigned char)*at != 0x7F, "%s", line);
        }
        bool command = strstr(line, "clustersim ") != nullptr;
        cr_assert(command || cs_paper_columns(line) <= width, "wider than %u: %s", width, line);
        free(line);
        text = end + 1;
    }
}

Test(campaign_result, anything_fits_any_width, .timeout = 120)
{
    static const unsigned widths[] = {20, 33, 47, 80, 132, 1000};
    for (size_t i = 0; i < CS_LEN(extremes); i++) {
        for (size_t j = 0; j < CS_LEN(shows); j++) {
            for (size_t k = 0; k < CS_LEN(widths); k++) {
                struct cs_text out = {0};
                struct cs_paper paper = {.out = &out, .width = widths[k], .colour = false};
                shows[j](&extremes[i], (enum cs_detail)(k % 4), &paper);
                check_lines(out.bytes, widths[k]);
                cs_text_free(&out);
            }
        }
    }
}

/* However much there is to say, and whatever is wrong with it. */
Test(campaign_result, the_first_screen_does_not_grow_with_the_result)
{
    static const struct made_campaign many = {.services = 40,
                                              .causes = 80,
                                              .replications = 1000,
                                              .scale = 7,
                                              .name = "A name that is as long as people make them, "
                                                      "with the site, the room and the rack"};
    for (size_t i = 0; i <= CS_LEN(extremes); i++) {
        const struct made_campaign *made = i < CS_LEN(extremes) ? &extremes[i] : &many;
        size_t most = made->name == nullptr ? 36 : 72; /* long names are wrapped, never cut */
        for (size_t j = 0; j < CS_LEN(shows); j++) {
            struct cs_text out = {0};
            struct cs_paper paper = {.out = &out, .width = 80, .colour = false};
            shows[j](made, CS_DETAIL_NORMAL, &paper);
            cr_expect_leq(count_in(out.bytes, "\n"), most, "%zu lines:\n%s",
                          count_in(out.bytes, "\n"), out.bytes);
            check_lines(out.bytes, 80);
            const char *last = "\nMore: --details, --report FILE.pdf\n";
            cr_expect(out.length > strlen(last) &&
                      strcmp(out.bytes + out.length - strlen(last), last) == 0);
            cs_text_free(&out);
        }
    }
}

Test(campaign_result, no_difference_is_explained)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    struct cs_campaign_comparison *comparison = made_comparison(arena, &made_usual, 2);
    struct cs_text text = {0};
    struct cs_paper paper = {.out = &text, .width = 1000, .colour = false};
    comparison->differences[0].less_us[1] = (struct cs_estimate){1e4, -3.6e9, 3.6e9, true};
    cs_print_campaign_comparison(&paper, comparison, CS_DETAIL_NORMAL);
    expect_in(&text, "B: no statistically significant difference from A");
    expect_in(&text, "is between 1 h less and 1 h more per year");
    cs_text_free(&text);
    cs_arena_free(arena);
}

/* ---- JSON ---- */

Test(campaign_result, json_has_no_value_where_none_was_seen)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    struct made_campaign made = made_usual;
    struct cs_text out = {0};
    made.never = true;
    cs_text_puts(&out, "before\n");
    cs_campaign_json(&out, made_campaign(arena, &made));
    expect_in(&out, "before\n{\"scenario\":\"XProtect on two nodes\",");
    expect_in(&out, "\"availability\":{\"value\":null,\"low\":0.99");
    cs_text_free(&out);
    made.never = false;
    made.replications = 1;
    cs_campaign_json(&out, made_campaign(arena, &made));
    expect_in(&out, "\"downtimeYear_us\":{\"value\":6800000000,\"low\":null,\"high\":null}");
    cs_text_free(&out);
    cs_arena_free(arena);
}

/* Quotes are closed, brackets are closed by their like, and every number is one. */
static void check_json(const char *at)
{
    enum { DEEPEST = 32 };
    char open[DEEPEST];
    size_t depth = 0;
    for (; *at != '\n'; at++) {
        cr_assert((unsigned char)*at >= 0x20);
        if (*at == '"') {
            for (at++; *at != '"'; at += *at == '\\' ? 2 : 1) {
                cr_assert((unsigned char)*at >= 0x20);
            }
        } else if (*at == '{' || *at == '[') {
            cr_assert_lt(depth, DEEPEST);
            open[depth++] = *at;
        } else if (*at == '}' || *at == ']') {
            cr_assert(depth > 0 && open[--depth] == (*at == '}' ? '{' : '['));
        } else {
            cr_assert(strchr("0123456789+-.e,:truefalsn", *at) != nullptr, "%.40s", at);
        }
    }
    cr_expect(depth == 0 && at[1] == '\0');
}

Test(campaign_result, json_is_whole_whatever_there_is)
{
    for (size_t i = 0; i < CS_LEN(extremes); i++) {
        struct cs_arena *arena = cs_arena_new(ARENA);
        struct cs_text out[3] = {{0}, {0}, {0}};
        cs_campaign_json(&out[0], made_campaign(arena, &extremes[i]));
        cs_campaign_comparison_json(&out[1], made_comparison(arena, &extremes[i], 3));
        cs_campaign_sweep_json(&out[2], made_sweep(arena, &extremes[i], 3, i % 2));
        for (size_t j = 0; j < CS_LEN(out); j++) {
            check_json(out[j].bytes);
            cs_text_free(&out[j]);
        }
        cs_arena_free(arena);
    }
}

/* ---- Files ---- */

static bool draw_nothing(const char *const *argv, const struct cs_text *input,
                         struct cs_text *output, struct cs_text *why)
{
    (void)why;
    if (strcmp(argv[0], "fc-list") == 0) {
        cs_text_puts(output, "a.ttf: A font\n");
        return true;
    }
    argv += strchr(argv[0], '=') != nullptr; /* a variable of its environment */
    cr_expect_str_eq(argv[0], "gnuplot");
    cs_text_puts(output, "gnuplot 5.4 patchlevel 4\n");
    const char *bytes = input->bytes;
    cs_text_puts(output, strstr(bytes, "terminal svg") != nullptr   ? "<?xml version=\"1.0\"?>\n"
                         : strstr(bytes, "terminal png") != nullptr ? "\x89PNG and much more "
                                                                    : "%PDF-1.5 and much more ");
    cs_text_puts(output, strstr(bytes, "terminal svg") != nullptr   ? "<svg>\n</svg>\n"
                         : strstr(bytes, "terminal png") != nullptr ? "IEND...."
                                                                    : "%%EOF\n");
    return true;
}

static const void *load_nothing(const char *module, const char *name, struct cs_text *why)
{
    (void)module;
    (void)name;
    cs_text_puts(why, "no module");
    return nullptr;
}

static struct cs_campaign_printable
result_of(struct cs_arena *arena, const struct made_campaign *made, enum cs_result_kind of)
{
    struct cs_campaign_printable result = {0};
    if (of == CS_OF_CAMPAIGN) {
        result.campaign_result = made_campaign(arena, made);
    } else if (of == CS_OF_COMPARISON) {
        result.comparison = made_comparison(arena, made, 5);
    } else {
        result.sweep = made_sweep(arena, made, 4, made->services % 3);
    }
    return result;
}

static struct cs_text made_file(const struct made_campaign *made, enum cs_result_kind of,
                                const struct cs_format *format)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    const struct cs_cover cover = {.language = cs_language_find("en"), .customer = HOSTILE};
    const struct cs_report_tools tools = {.start = draw_nothing, .load = load_nothing};
    const struct cs_campaign_printable result = result_of(arena, made, of);
    struct cs_text out = {0};
    struct cs_text why = {0};
    const struct cs_result from = cs_campaign_as_result(&result, &cover);
    bool good = cs_format_write(format, &from, &tools, &out, &why);
    cr_expect_eq(good, strcmp(format->ending, ".pdf") != 0, "%s: %s", format->ending, why.bytes);
    cs_text_free(&why);
    cs_arena_free(arena);
    return out;
}

/* Of a page: every text of a picture lies on it. */
static void check_places(const char *page)
{
    for (const char *sheet = strstr(page, "viewBox=\"0 0 "); sheet != nullptr;
         sheet = strstr(sheet + 1, "viewBox=\"0 0 ")) {
        double width = strtod(sheet + 13, nullptr);
        double height = strtod(strchr(sheet + 13, ' '), nullptr);
        const char *end = strstr(sheet, "</svg>");
        for (const char *text = strstr(sheet, "<text x="); text != nullptr && text < end;
             text = strstr(text + 1, "<text x=")) {
            double x = strtod(text + 9, nullptr);
            double y = strtod(strstr(text, " y=\"") + 4, nullptr);
            const struct cs_lettering lettering = {
                (int)strtol(strstr(text, "font-size=\"") + 11, nullptr, 10),
                strstr(text, "bold") != nullptr && strstr(text, "bold") < strchr(text, '>')};
            const char *begin = strchr(text, '>') + 1;
            char *words = strndup(begin, strcspn(begin, "<&"));
            double wide = cs_letters_width(&lettering, words) / 10.0;
            double left = strncmp(strstr(text, "text-anchor=\"") + 13, "end", 3) == 0 ? x - wide
                          : strncmp(strstr(text, "text-anchor=\"") + 13, "middle", 6) == 0
                              ? x - wide / 2
                              : x;
            cr_expect(left >= -1 && left + wide <= width + 1 && y >= 0 && y <= height,
                      "%s at %g to %g, %g of %g x %g", words, left, left + wide, y, width, height);
            free(words);
        }
    }
}

Test(campaign_result, every_format_bears_anything, .timeout = 300)
{
    for (size_t i = 0; i < CS_LEN(extremes); i++) {
        for (enum cs_result_kind of = CS_OF_CAMPAIGN; of <= CS_OF_SWEEP;
             of = (enum cs_result_kind)(of * 2)) {
            for (const struct cs_format *format = cs_formats; format->ending != nullptr; format++) {
                if ((format->of & (int)of) == 0) {
                    continue;
                }
                struct cs_text out = made_file(&extremes[i], of, format);
                bool is_page = strcmp(format->ending, ".html") == 0;
                bool is_text = is_page || strcmp(format->ending, ".md") == 0;
                const char *bytes = out.bytes == nullptr ? "" : out.bytes;
                cr_expect(!is_text ||
                          (strstr(bytes, "<b>") == nullptr && strchr(bytes, 0x1b) == nullptr));
                cr_expect(!is_page || strstr(bytes, "<script") == nullptr);
                if (is_page) {
                    check_places(bytes);
                }
                cs_text_free(&out);
            }
        }
    }
}

/* Whether a word stands in the text, and is no part of another one. */
static bool has_word(const char *text, const char *word)
{
    for (const char *at = strstr(text, word); at != nullptr; at = strstr(at + 1, word)) {
        char after = at[strlen(word)];
        bool begins = at == text || !isalpha((unsigned char)at[-1]);
        if (begins && !isalpha((unsigned char)after)) {
            return true;
        }
    }
    return false;
}

/* Whatever a campaign divides by, its report is made. */
Test(campaign_result, every_format_bears_any_number, .timeout = 300)
{
    static const double odd[] = {NAN, INFINITY, -INFINITY, -1, 1e300, 5e-324};
    const struct cs_cover cover = {.language = cs_language_find("en")};
    const struct cs_report_tools tools = {.start = draw_nothing, .load = load_nothing};
    for (size_t i = 0; i < 2 * CS_LEN(odd); i++) {
        struct cs_arena *arena = cs_arena_new(ARENA);
        struct cs_campaign_result *campaign_result = made_campaign(arena, &made_usual);
        const struct cs_campaign_printable result = {.campaign_result = campaign_result};
        const struct cs_estimate estimate = {odd[i / 2], odd[i / 2], odd[i / 2], i % 2 == 0};
        for (size_t j = 0; j < campaign_result->n_services; j++) {
            struct cs_campaign_service *service = &campaign_result->services[j];
            service->availability = service->downtime_us = service->outages = estimate;
            service->exact_downtime_us = service->causes[0].outages = estimate.value;
            service->has_exact = true;
        }
        campaign_result->influences[0].without_us = campaign_result->influences[1].twice_often_us =
            estimate.value;
        campaign_result->processes[0].strikes = campaign_result->rates[0].value.value =
            estimate.value;
        campaign_result->rates[2].value = campaign_result->rates[3].value = estimate;
        for (const struct cs_format *format = cs_formats; format->ending != nullptr; format++) {
            struct cs_text out = {0};
            struct cs_text why = {0};
            if ((format->of & CS_OF_CAMPAIGN) != 0 && strcmp(format->ending, ".pdf") != 0) {
                const struct cs_result from = cs_campaign_as_result(&result, &cover);
                cr_expect(cs_format_write(format, &from, &tools, &out, &why));
                cr_expect(out.length > 0 && !has_word(out.bytes, "nan") &&
                              !has_word(out.bytes, "inf"),
                          "%s of %g", format->ending, estimate.value);
            }
            cs_text_free(&out);
            cs_text_free(&why);
        }
        cs_arena_free(arena);
    }
}

Test(campaign_result, the_longer_ending_decides_and_only_what_can_be_made)
{
    static const struct {
        const char *path;
        enum cs_result_kind of;
        const char *ending;
    } rows[] = {
        {"a.html", CS_OF_SWEEP, ".html"},       {"a.causes.csv", CS_OF_CAMPAIGN, ".causes.csv"},
        {"A.CSV", CS_OF_CAMPAIGN, ".csv"},      {"nines.png", CS_OF_COMPARISON, ".nines.png"},
        {"a.svg", CS_OF_SWEEP, ".svg"},         {"a.curve.svg", CS_OF_CAMPAIGN, nullptr},
        {"a.budget.svg", CS_OF_SWEEP, nullptr}, {"a.curve.pdf", CS_OF_SWEEP, ".curve.pdf"},
        {"a.doc", CS_OF_CAMPAIGN, nullptr},
    };
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        const struct cs_format *format = cs_format_for(rows[i].path, rows[i].of);
        if (rows[i].ending == nullptr) {
            cr_expect(format == nullptr);
        } else {
            cr_expect_str_eq(format->ending, rows[i].ending);
        }
    }
    cr_expect(cs_format_for("a.timeline.svg", CS_OF_CAMPAIGN) == nullptr);
    cr_expect(cs_format_for("a.budget.pdf", CS_OF_RUN) == nullptr);
    cr_expect(cs_format_is_document(cs_format_for("budget.pdf", CS_OF_RUN)));
    cr_expect(cs_format_is_document(cs_format_for("timeline.pdf", CS_OF_RUN)));
}

/* Each row has as many cells as the first. */
Test(campaign_result, tables_have_the_same_cells_in_every_row)
{
    static const char *const endings[] = {"a.csv",          "a.causes.csv",
                                          "a.failures.csv", "a.influences.csv",
                                          "a.guesses.csv",  "a.lengths.csv"};
    for (size_t i = 0; i < CS_LEN(endings); i++) {
        struct cs_text out = made_file(&extremes[5], CS_OF_SWEEP,
                                       cs_format_for(endings[i], CS_OF_SWEEP));
        size_t first = 0;
        size_t cells = 1;
        bool quoted = false;
        for (const char *at = out.bytes; *at != '\0'; at++) {
            quoted = *at == '"' ? !quoted : quoted;
            cells += *at == ',' && !quoted;
            if (*at == '\n' && !quoted) {
                first = first == 0 ? cells : first;
                cr_assert_eq(cells, first, "%s: %zu, not %zu", endings[i], cells, first);
                cells = 1;
            }
        }
        cr_expect_gt(first, 5);
        cs_text_free(&out);
    }
}
