/* cli/report/wish.c: what the command line says of reports. */
#include <string.h>

#include "cli/outputs.h"
#include "cli/report.h"
#include "cli/system/os.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/document/own_words.h"
#include "reports/formats/word/word.h"
#include "scenarios/src/reader/cover.h"
#include "scenarios/src/reader/file.h"
#include "sim/base/caseless.h"

/* ".html, .md, …" */
static void list_endings(const struct cs_report_wish *wish, struct cs_text *out)
{
    for (const struct cs_format *format = cs_formats; format->ending != nullptr; format++) {
        if ((format->of & (int)wish->of) != 0) {
            cs_text_printf(out, "%s%s", out->length == 0 ? "" : ", ", format->ending);
        }
    }
}

bool cs_report_wish_fits(const struct cs_args *args, const char *option,
                         const struct cs_report_wish *wish)
{
    for (size_t i = 0; i < wish->n_files; i++) {
        if (cs_format_for(wish->files[i], wish->of) == nullptr) {
            struct cs_text endings = {0};
            list_endings(wish, &endings);
            (void)cs_usage_error(args,
                                 "--%s \"%s\": unknown format; expected a file name ending in %s",
                                 option, wish->files[i], endings.bytes);
            cs_text_free(&endings);
            return false;
        }
    }
    return true;
}

static bool check_keep(const struct cs_args *args, const char *option,
                       const struct cs_report_wish *wish)
{
    if (wish->keep == nullptr || (wish->n_files > 0 && wish->keep[0] != '\0')) {
        return true;
    }
    if (wish->n_files == 0) {
        (void)cs_usage_error(args, "--keep saves the pictures of a report: add --%s FILE", option);
    } else {
        (void)cs_usage_error(args, "--keep requires a folder name");
    }
    return false;
}

static bool check_language(const struct cs_args *args, const char *code, struct cs_cover *cover)
{
    cover->language = cs_language_find(code == nullptr ? "en" : code);
    if (cover->language != nullptr) {
        return true;
    }
    struct cs_text known = {0};
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        cs_text_printf(&known, "%s%s (%s)", i == 0 ? "" : ", ", cs_languages[i]->code,
                       cs_languages[i]->name);
    }
    (void)cs_usage_error(args, "--language \"%s\": expected one of %s", code, known.bytes);
    cs_text_free(&known);
    return false;
}

static bool check_paper(const struct cs_args *args, const char *size, struct cs_cover *cover)
{
    cover->is_letter = size != nullptr && strcmp(size, "letter") == 0;
    if (size == nullptr || cover->is_letter || strcmp(size, "a4") == 0) {
        return true;
    }
    (void)cs_usage_error(args, "--paper \"%s\": expected a4 or letter", size);
    return false;
}

/* What the first bytes of a picture say that it is; NULL: none that a report can show. */
static const char *type_of_picture(const struct cs_text *bytes)
{
    static const struct {
        const char *begins;
        size_t length;
        const char *type;
    } types[] = {
        {"\x89PNG\r\n\x1a\n", 8, "image/png"},
        {"\xff\xd8\xff", 3, "image/jpeg"},
        {"<svg", 4, "image/svg+xml"},
        {"<?xml", 5, "image/svg+xml"},
    };
    for (size_t i = 0; i < CS_LEN(types); i++) {
        if (bytes->length >= types[i].length &&
            memcmp(bytes->bytes, types[i].begins, types[i].length) == 0) {
            return types[i].type;
        }
    }
    return nullptr;
}

static bool read_logo(const struct cs_args *args, const char *path, struct cs_cover *cover,
                      int *status)
{
    struct cs_text bytes = {0};
    if (path == nullptr) {
        return true;
    }
    int read = cs_read_input(args->arena, path, &bytes);
    bool good = read == CS_EXIT_HELD;
    if (!good) {
        *status = read;
    } else {
        cover->logo_type = type_of_picture(&bytes);
        cover->logo = cs_arena_text(args->arena, bytes.bytes == nullptr ? "" : bytes.bytes,
                                    bytes.length);
        cover->logo_length = bytes.length;
        good = cover->logo_type != nullptr;
        if (!good) {
            *status = cs_usage_error(args, "--logo \"%s\": expected a PNG, JPEG or SVG file", path);
        }
    }
    cs_text_free(&bytes);
    return good;
}

static bool read_template(const struct cs_args *args, const char *path, struct cs_cover *cover,
                          int *status)
{
    const uint64_t most = (uint64_t)CS_WORD_TEMPLATE_MIB << 20;
    struct cs_text bytes = {0};
    struct cs_text why = {0};
    if (path == nullptr) {
        return true;
    }
    bool is_large = cs_file_size(path) > most;
    int read = is_large ? CS_EXIT_HELD : cs_read_input(args->arena, path, &bytes);
    if (read == CS_EXIT_HELD && (is_large || bytes.length > most)) {
        read = cs_usage_error(args, "--word-template \"%s\" is too large: the maximum is %d MiB",
                              path, CS_WORD_TEMPLATE_MIB);
    } else if (read == CS_EXIT_HELD) {
        cover->word_template_length = bytes.length;
        cover->word_template = cs_text_keep(args->arena, &bytes);
        if (!cs_word_template_check(cover->word_template, cover->word_template_length, &why)) {
            read = cs_usage_error(
                args, "--word-template \"%s\": expected a Word file (.docx or .dotx), %s", path,
                why.bytes);
        }
    }
    cs_text_free(&bytes);
    cs_text_free(&why);
    *status = read == CS_EXIT_HELD ? *status : read;
    return read == CS_EXIT_HELD;
}

/* What the option says, else the cover's file. */
static const char *said(const struct cs_args *args, const char *option, const char *in_file)
{
    const char *value = cs_args_value(args, option);
    return value == nullptr ? in_file : value;
}

/* A cover serves all kinds of document, so a title need not be one of this kind. */
static bool read_sections(const struct cs_args *args, const char *option, const char *in_file,
                          const struct cs_language *language, struct cs_section_list *list)
{
    const char *text = said(args, option, in_file);
    size_t n_known = 0;
    if (text == nullptr) {
        return true;
    }
    const char *const *known = cs_section_titles(args->arena, language, &n_known);
    const char **titles = CS_NEW_ARRAY(args->arena, const char *, strlen(text) / 2 + 1);
    list->titles = titles;
    for (text += strspn(text, ", "); *text != '\0'; text += strspn(text, ", ")) {
        size_t length = strcspn(text, ",");
        while (text[length - 1] == ' ') {
            length--;
        }
        const char *title = titles[list->count++] = cs_arena_text(args->arena, text, length);
        bool is_known = false;
        for (size_t i = 0; i < n_known; i++) {
            is_known = is_known || cs_same_name(title, known[i]);
        }
        if (!is_known) {
            const char *nearest = cs_nearest(title, known, n_known);
            (void)cs_usage_error(args,
                                 "--%s \"%s\": expected the title of a section that can be left "
                                 "out, such as \"%s\"",
                                 option, title,
                                 nearest != nullptr ? nearest : language->texts[CS_T_DESIGN]);
            return false;
        }
        text += length;
    }
    return true;
}

static bool read_cover(const struct cs_args *args, struct cs_cover_file *cover, int *status)
{
    const char *path = cs_args_value(args, "cover");
    struct cs_diags diags;
    if (path == nullptr) {
        return true;
    }
    cs_diags_init(&diags, args->arena);
    const struct cs_cover_file *found = cs_cover_load(args->arena, path, &diags);
    if (found == nullptr) {
        *status = cs_say_diags(&diags);
        return false;
    }
    *cover = *found;
    return true;
}

/* Without a date the report has today's: "23 December 2026". */
static bool read_date(const struct cs_args *args, struct cs_cover *cover)
{
    struct cs_text why = {0};
    int date[3] = {0};
    if (cover->date != nullptr) {
        return true;
    }
    if (!cs_os_today(date, &why)) {
        cs_say("%s", why.bytes);
        cs_text_free(&why);
        return false;
    }
    const char *month = cover->language->texts[CS_T_MONTHS];
    for (int i = 1; i < date[1]; i++) {
        month += strcspn(month, " ");
        month += *month == ' ';
    }
    const struct cs_hole holes[] = {
        {"day", cs_arena_printf(args->arena, "%d", date[2])},
        {"month", cs_arena_printf(args->arena, "%.*s", (int)strcspn(month, " "), month)},
        {"year", cs_arena_printf(args->arena, "%d", date[0])}};
    cover->date = cs_filled(args->arena, cover->language, CS_T_DAY, holes, CS_LEN(holes));
    cover->day = cs_arena_printf(args->arena, "%04d-%02d-%02d", date[0], date[1], date[2]);
    return true;
}

static bool read_wish(const struct cs_args *args, const char *option, enum cs_result_kind of,
                      struct cs_report_wish *wish, int *status)
{
    struct cs_cover_file file = {0};
    *wish = (struct cs_report_wish){.of = of};
    wish->files = cs_args_values(args, option, &wish->n_files);
    wish->keep = cs_args_value(args, "keep");
    *status = CS_EXIT_USAGE;
    if (!cs_report_wish_fits(args, option, wish) || !check_keep(args, option, wish) ||
        !read_cover(args, &file, status)) {
        return false;
    }
    wish->cover = (struct cs_cover){
        .title = said(args, "title", file.title),
        .customer = said(args, "customer", file.customer),
        .site = said(args, "site", file.site),
        .author = said(args, "author", file.author),
        .date = said(args, "date", file.date),
        .number = said(args, "report-number", file.number),
        .introduction = said(args, "introduction", file.introduction),
        .scope = said(args, "scope", file.scope),
        .conclusion = said(args, "conclusion", file.conclusion),
        .confidentiality = said(args, "confidentiality", file.confidentiality),
        .software = "clustersim " CS_VERSION,
        .is_short = cs_args_has(args, "short"),
        .is_full = cs_args_has(args, "full"),
    };
    if (wish->cover.is_short && wish->cover.is_full) {
        (void)cs_usage_error(args, "--short and --full exclude each other");
        return false;
    }
    const char *logo = said(args, "logo", file.logo);
    const char *template = said(args, "word-template", file.wordTemplate);
    return (logo == nullptr || cs_outputs_spare(logo)) &&
           (template == nullptr || cs_outputs_spare(template)) &&
           check_language(args, said(args, "language", file.language), &wish->cover) &&
           read_sections(args, "sections", file.sections, wish->cover.language,
                         &wish->cover.sections) &&
           read_sections(args, "without", file.without, wish->cover.language,
                         &wish->cover.without) &&
           (wish->n_files == 0 || read_date(args, &wish->cover)) &&
           check_paper(args, said(args, "paper", file.paper), &wish->cover) &&
           read_logo(args, logo, &wish->cover, status) &&
           read_template(args, template, &wish->cover, status);
}

bool cs_report_wish_read(const struct cs_args *args, const char *option,
                         struct cs_report_wish *wish, int *status)
{
    return read_wish(args, option, CS_OF_RUN, wish, status);
}

bool cs_review_wish_read(const struct cs_args *args, const char *option,
                         struct cs_report_wish *wish, int *status)
{
    if (!read_wish(args, option, CS_OF_REVIEW, wish, status)) {
        return false;
    }
    for (size_t i = 0; i < wish->n_files && args->n_operands > 1; i++) {
        const struct cs_format *format = cs_format_for(wish->files[i], CS_OF_REVIEW);
        if (!cs_format_is_data(format) || format->type == CS_FILE_JSON) {
            *status = cs_usage_error(args, "--%s \"%s\": this format takes one design, found %zu",
                                     option, wish->files[i], args->n_operands);
            return false;
        }
    }
    return true;
}

bool cs_campaign_wish_read(const struct cs_args *args, const char *option, enum cs_result_kind of,
                           struct cs_report_wish *wish, int *status)
{
    return read_wish(args, option, of, wish, status);
}
