#include "reports/formats/format.h"

#include <string.h>

#include "reports/document/own_words.h"
#include "reports/formats/pdf/pdf.h"
#include "reports/formats/word/word.h"
#include "reports/run/report.h"

enum {
    RUN = CS_OF_RUN,
    REVIEW = CS_OF_REVIEW,
    YEARS = CS_OF_CAMPAIGN | CS_OF_COMPARISON | CS_OF_SWEEP,
    WEAK = CS_OF_WEAK_POINTS,
    INCIDENT = CS_OF_INCIDENT,
    TABULAR = RUN | REVIEW | YEARS | WEAK | INCIDENT,
    DRAWN = TABULAR | CS_OF_ASSESSMENT,
    ALL = DRAWN | CS_OF_TEST_PLAN,
    TOLD = ALL | CS_OF_SUITE
};

/* clang-format off */
#define PICTURE(name, content, of, what)                                                           \
    {name ".svg", CS_FILE_SVG, CS_CONTENT_##content, of, what},                                    \
    {name ".png", CS_FILE_PNG, CS_CONTENT_##content, of, ""},                                      \
    {name ".pdf", CS_FILE_PDF, CS_CONTENT_##content, of, ""}
#define TABLE(name, content, of, what) {name ".csv", CS_FILE_CSV, CS_CONTENT_##content, of, what}
/* clang-format on */

const struct cs_format cs_formats[] = {
    {".html", CS_FILE_HTML, CS_CONTENT_MAIN, TOLD, "interactive page in a single file"},
    {".pdf", CS_FILE_PDF, CS_CONTENT_MAIN, TOLD, "document to print and sign"},
    {".docx", CS_FILE_WORD, CS_CONTENT_MAIN, TOLD, "Word document, to edit before sending"},
    {".md", CS_FILE_MARKDOWN, CS_CONTENT_MAIN, TOLD, "Markdown, for tickets and wikis"},
    {".svg", CS_FILE_SVG, CS_CONTENT_MAIN, DRAWN, "picture of the timeline; also .png"},
    {".png", CS_FILE_PNG, CS_CONTENT_MAIN, DRAWN, ""},
    PICTURE(".timeline", TIMELINE, RUN | INCIDENT, "the same; also .timeline.png, .timeline.pdf"),
    PICTURE(".outages", OUTAGES, RUN, "picture of all outages; also .png, .pdf"),
    PICTURE(".phases", PHASES, RUN, "picture of the phases of each outage; also .png, .pdf"),
    PICTURE(".slide", SLIDE, RUN | REVIEW,
            "slide (16:9) with the services affected; also .png, .pdf"),
    PICTURE(".nines", NINES, YEARS, ""),
    PICTURE(".differences", DIFFERENCES, CS_OF_COMPARISON, ""),
    PICTURE(".budget", BUDGET, CS_OF_CAMPAIGN, ""),
    PICTURE(".lengths", LENGTHS, CS_OF_CAMPAIGN | CS_OF_COMPARISON, ""),
    PICTURE(".influences", INFLUENCES, CS_OF_CAMPAIGN, ""),
    PICTURE(".curve", CURVE, CS_OF_SWEEP, ""),
    TABLE("", MAIN, TABULAR, "every record of the trace, for a spreadsheet"),
    TABLE(".outages", OUTAGES, RUN, "every outage with its start, end and cause"),
    TABLE(".targets", TARGETS, RUN, "every target with its limit and result"),
    TABLE(".events", EVENTS, RUN | INCIDENT, "Windows events of all nodes"),
    TABLE(".causes", CAUSES, YEARS, ""),
    TABLE(".failures", FAILURES, YEARS, ""),
    TABLE(".influences", INFLUENCES, YEARS, ""),
    TABLE(".guesses", GUESSES, YEARS, ""),
    TABLE(".lengths", LENGTHS, YEARS, ""),
    {".log", CS_FILE_LOG, CS_CONTENT_MAIN, RUN, "simulated cluster.log of every node"},
    {".xml", CS_FILE_JUNIT, CS_CONTENT_MAIN, RUN | REVIEW | WEAK,
     "JUnit XML with a case for each expectation and rule"},
    {".json", CS_FILE_JSON, CS_CONTENT_MAIN, ALL, "result, as printed by --json"},
    {".jsonl", CS_FILE_JSON_LINES, CS_CONTENT_MAIN, RUN | REVIEW,
     "trace, for judge, explain and report"},
    {.ending = nullptr},
};

/* ---- Names of files ---- */

static char lower(char c)
{
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

static bool is_same(const char *a, const char *b)
{
    while (*a != '\0' && lower(*a) == *b) {
        a++;
        b++;
    }
    return *a == *b;
}

static const char *name_of(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == nullptr ? path : slash + 1;
}

bool cs_format_fits(const char *path, const char *ending)
{
    const char *name = name_of(path);
    size_t length = strlen(name);
    size_t tail = strlen(ending);
    return length > tail && is_same(name + length - tail, ending);
}

const struct cs_format *cs_format_for(const char *path, enum cs_result_kind of)
{
    const struct cs_format *best = nullptr;
    for (const struct cs_format *format = cs_formats; format->ending != nullptr; format++) {
        /* "outages.csv" is short for "x.outages.csv", but "timeline.pdf" is a report's name. */
        bool is_bare = (format->of & (int)of) != 0 && format->content != CS_CONTENT_MAIN &&
                       format->type != CS_FILE_PDF && is_same(name_of(path), format->ending + 1);
        if ((is_bare || cs_format_fits(path, format->ending)) &&
            (best == nullptr || strlen(format->ending) > strlen(best->ending))) {
            best = format;
        }
    }
    return best != nullptr && (best->of & (int)of) != 0 ? best : nullptr;
}

/* ---- Their bytes ---- */

bool cs_format_is_document(const struct cs_format *format)
{
    return format->type <= CS_FILE_MARKDOWN && format->content == CS_CONTENT_MAIN;
}

bool cs_format_is_data(const struct cs_format *format)
{
    return format->type >= CS_FILE_CSV;
}

static bool write_document(enum cs_file_type type, const struct cs_result *result,
                           const struct cs_report_tools *tools, struct cs_text *out,
                           struct cs_text *why)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 30);
    struct cs_document *document = result->tell(result, arena);
    if (type == CS_FILE_HTML) {
        cs_doc_add_live_timeline(document);
    }
    cs_doc_personalize(document);
    size_t begin = out->length;
    bool made = true;
    if (type == CS_FILE_MARKDOWN) {
        cs_document_markdown(document, out);
        cs_unbind_units(out, begin);
    } else if (type == CS_FILE_HTML) {
        cs_bind_units(document);
        cs_document_html(document, out);
    } else if (type == CS_FILE_WORD) {
        cs_bind_units(document);
        made = cs_document_word(document, out, why);
    } else {
        cs_bind_units(document);
        made = cs_document_pdf(document, tools, out, why);
    }
    cs_arena_free(arena);
    return made;
}

/* gnuplot draws no logo, so its SVG gets one, and is then converted. False where the module for
 * that is missing, as on Windows. */
static bool draw_with_logo(const struct cs_format *format, const struct cs_result *result,
                           const struct cs_report_tools *tools, struct cs_text *out)
{
    struct cs_text svg = {0};
    struct cs_text file = {0};
    struct cs_text why = {0};
    const struct cs_pdf_functions *paper = tools->load(CS_PDF_MODULE, CS_PDF_FUNCTIONS, &why);
    const bool good = paper != nullptr &&
                      result->draw(result, format->content, CS_PICTURE_SVG, tools, &svg, &why) &&
                      paper->convert(&svg, format->type == CS_FILE_PNG, &file);
    if (good) {
        cs_text_add(out, file.bytes, file.length);
    }
    cs_text_free(&svg);
    cs_text_free(&file);
    cs_text_free(&why);
    return good;
}

bool cs_format_write(const struct cs_format *format, const struct cs_result *result,
                     const struct cs_report_tools *tools, struct cs_text *out, struct cs_text *why)
{
    if (cs_format_is_data(format)) {
        result->write(result, format, out);
        return true;
    }
    if (cs_format_is_document(format)) {
        return write_document(format->type, result, tools, out, why);
    }
    enum cs_picture_type type = format->type == CS_FILE_SVG   ? CS_PICTURE_SVG
                                : format->type == CS_FILE_PNG ? CS_PICTURE_PNG
                                                              : CS_PICTURE_PDF;
    const bool needs_logo = format->content == CS_CONTENT_SLIDE && type != CS_PICTURE_SVG &&
                            result->cover != nullptr && result->cover->logo != nullptr;
    if (needs_logo && draw_with_logo(format, result, tools, out)) {
        return true;
    }
    const bool good = result->draw(result, format->content, type, tools, out, why);
    if (good && needs_logo && why->length == 0) {
        cs_text_puts(why, "without the logo: only a slide in SVG can show it here");
    }
    return good;
}
