/* Headers, footers and the size of the page. */
#include <string.h>

#include "language/english/report.h"
#include "language/markup.h"
#include "reports/formats/number.h"
#include "reports/formats/word/writer.h"
#include "sim/base/caseless.h"

#define NAMESPACE " xmlns:w=\"" CS_XML_W "\""
#define TAB       "<w:r><w:tab/></w:r>"

enum { POINTS = 9 }; /* about the size of their letters */

/* ---- Content controls ---- */

/* The text for a content control of this name; false if it is none of ours. */
static bool text_for(const struct cs_word *word, const char *name, const char **text)
{
    const struct cs_cover *cover = word->cover;
    const char *const texts[][2] = {
        {"Title", word->document->title},
        {"Customer", cover->customer},
        {"Site", cover->site},
        {"Customer and site", cs_word_place(word)},
        {"Author", cover->author},
        {"Date", cover->date},
        {"Report number", cover->number},
        {"Confidentiality", cover->confidentiality},
        {"Notice", word->notice},
        {"Simulation note", cs_doc_fixed(word->document, CS_T_SIMULATED)},
    };
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        if (cs_same_name(name, texts[i][0])) {
            *text = texts[i][1];
            return true;
        }
    }
    return false;
}

/* So a report can serve as the template of the next, without the last customer's name. */
static void add_control(struct cs_word *word, const char *name, enum cs_word_style style)
{
    const char *text = nullptr;
    bool is_known = text_for(word, name, &text);
    CS_ASSERT(is_known);
    cs_text_printf(&word->xml,
                   "<w:sdt><w:sdtPr><w:alias w:val=\"%s\"/><w:tag w:val=\"%s\"/></w:sdtPr>"
                   "<w:sdtContent>",
                   name, name);
    cs_word_run(word, style, cs_word_is_given(text) ? text : " ");
    cs_text_puts(&word->xml, "</w:sdtContent></w:sdt>");
}

static void erase(struct cs_xml *element)
{
    if (element != nullptr) {
        element->name = element->markup = "";
        element->first = element->last = nullptr;
    }
}

/* Replaces an element w:t. */
static void set_text(const struct cs_word *word, struct cs_xml *element, const char *text)
{
    struct cs_text markup = {0};
    cs_text_puts(&markup, "<w:t" NAMESPACE " xml:space=\"preserve\">");
    cs_markup(&markup, text);
    cs_text_puts(&markup, "</w:t>");
    erase(element);
    element->markup = cs_text_keep(word->arena, &markup);
}

/* The first piece of text gets all of it, and keeps its look. */
static void fill_control(const struct cs_word *word, struct cs_xml *control, const char *text)
{
    const struct cs_xml *properties = cs_xml_child(control, "w:sdtPr");
    text = cs_word_is_given(text) ? text : " ";
    for (struct cs_xml *at = control; (at = cs_xml_next(control, at, "w:t")) != nullptr;
         text = "") {
        set_text(word, at, text);
    }
    erase(cs_xml_child(properties, "w:showingPlcHdr"));
    erase(cs_xml_child(properties, "w:dataBinding"));
}

/* What every page must show, as bits. */
enum { SHOWS_CONFIDENTIALITY = 1, SHOWS_SIMULATED = 2, SHOWS_NOTICE = 3, SHOWS_PAGE = 4 };

/* Fills those of a template. Returns what they show. */
static unsigned fill_controls(const struct cs_word *word, struct cs_xml *tree)
{
    static const char *const keys[] = {"w:tag", "w:alias"};
    unsigned shows = 0;
    for (struct cs_xml *at = tree; (at = cs_xml_next(tree, at, "w:sdt")) != nullptr;) {
        for (size_t i = 0; i < CS_LEN(keys); i++) {
            const char *name = cs_xml_value(cs_xml_child(cs_xml_child(at, "w:sdtPr"), keys[i]),
                                            "w:val");
            const char *text = nullptr;
            if (text_for(word, name, &text)) {
                fill_control(word, at, text);
                shows |= cs_same_name(name, "Notice") ? SHOWS_NOTICE : 0;
                shows |= cs_same_name(name, "Simulation note") ? SHOWS_SIMULATED : 0;
                shows |= cs_same_name(name, "Confidentiality") ? SHOWS_CONFIDENTIALITY : 0;
                break;
            }
        }
    }
    return shows;
}

/* LibreOffice drops the names of controls when it saves a report. Its title and customer are then
 * recognised by its properties, in the paragraphs that have our styles. Returns as above. */
static unsigned renew_texts(const struct cs_word *word, struct cs_xml *tree)
{
    const char *note = cs_doc_fixed(word->document, CS_T_SIMULATED);
    unsigned shows = 0;
    for (struct cs_xml *line = tree->first; line != nullptr; line = line->next) {
        const char *style = cs_xml_value(cs_xml_child(cs_xml_child(line, "w:pPr"), "w:pStyle"),
                                         "w:val");
        bool is_header = cs_same_text(style, word->style_ids[CS_STYLE_HEADER]);
        bool is_footer = cs_same_text(style, word->style_ids[CS_STYLE_FOOTER]);
        for (struct cs_xml *at = line; (at = cs_xml_next(line, at, "w:t")) != nullptr;) {
            const char *text = cs_xml_text(word->arena, at);
            if (is_header && cs_same_text(text, word->template->title)) {
                set_text(word, at, word->document->title);
            } else if (is_header && cs_same_text(text, word->template->subject)) {
                set_text(word, at, cs_word_place(word));
            } else if (is_footer && strstr(text, note) != nullptr) {
                set_text(word, at, word->notice);
                shows = SHOWS_NOTICE;
            }
        }
    }
    return shows;
}

static bool is_page_field(const char *instruction)
{
    instruction = instruction == nullptr ? "" : instruction + strspn(instruction, " ");
    return cs_caseless_begins(instruction, "PAGE") &&
           strchr(" \\", instruction[strlen("PAGE")]) != nullptr;
}

static bool shows_page_number(const struct cs_word *word, const struct cs_xml *tree)
{
    bool shows = cs_xml_next(tree, tree, "w:pgNum") != nullptr;
    for (const struct cs_xml *at = tree; (at = cs_xml_next(tree, at, "w:fldSimple")) != nullptr;) {
        shows = shows || is_page_field(cs_xml_value(at, "w:instr"));
    }
    for (const struct cs_xml *at = tree; (at = cs_xml_next(tree, at, "w:instrText")) != nullptr;) {
        shows = shows || is_page_field(cs_xml_text(word->arena, at));
    }
    return shows;
}

/* ---- Our own ---- */

/* What stands at the right has a line of its own if both don't fit on one. */
static void add_tab(struct cs_word *word, const char *left, const char *right)
{
    if (cs_word_text_width(word, left, POINTS, false) +
            cs_word_text_width(word, right, POINTS, false) >
        word->width) {
        cs_text_puts(&word->xml, "<w:r><w:br/></w:r>");
    }
    cs_text_puts(&word->xml, TAB);
}

static void add_header(struct cs_word *word)
{
    cs_word_begin(word, (struct cs_word_paragraph){.style = CS_STYLE_HEADER});
    add_control(word, "Title", CS_STYLE_STRONG);
    add_tab(word, word->document->title, cs_word_place(word));
    add_control(word, "Customer and site", CS_STYLE_NONE);
    cs_word_end(word);
}

/* A line with what the template doesn't show. */
static void add_footer(struct cs_word *word, enum cs_word_style style, unsigned shows)
{
    const char *text = CS_FILLED(word->arena, word->cover->language, CS_T_PAGE_OF, {"page", "\1"},
                                 {"pages", "\2"});
    cs_word_begin(word, (struct cs_word_paragraph){.style = style});
    if ((shows & SHOWS_CONFIDENTIALITY) == 0) {
        add_control(word, "Notice", CS_STYLE_NONE);
    } else if ((shows & SHOWS_SIMULATED) == 0) {
        add_control(word, "Simulation note", CS_STYLE_NONE);
    }
    if ((shows & SHOWS_PAGE) == 0) {
        add_tab(word, word->notice, text);
    }
    while ((shows & SHOWS_PAGE) == 0 && *text != '\0') {
        size_t length = strcspn(text, "\1\2");
        cs_word_run(word, CS_STYLE_NONE, cs_arena_text(word->arena, text, length));
        text += length;
        if (*text != '\0') {
            cs_word_field(word, *text++ == '\1' ? "PAGE" : "NUMPAGES", "1");
        }
    }
    cs_word_end(word);
}

static struct cs_part *make_edge(struct cs_word *word, enum cs_word_edge edge,
                                 enum cs_word_pages pages)
{
    bool is_header = edge == CS_EDGE_HEADER;
    struct cs_part *part = cs_part_new(
        word->arena,
        cs_arena_printf(word->arena, "word/%s%d.xml", cs_word_edge_names[edge], (int)pages + 1),
        is_header ? CS_WORD_TYPE("header") : CS_WORD_TYPE("footer"));
    cs_text_printf(&word->xml, CS_XML_HEAD "<w:%s" NAMESPACE ">", is_header ? "hdr" : "ftr");
    if (is_header) {
        add_header(word);
    } else {
        add_footer(word, CS_STYLE_FOOTER, 0);
    }
    cs_text_printf(&word->xml, "</w:%s>", is_header ? "hdr" : "ftr");
    cs_part_fill(word->arena, part, &word->xml);
    return part;
}

/* ---- Ours and the template's ---- */

static void append_footer(struct cs_word *word, struct cs_xml *footer, unsigned shows)
{
    add_footer(word, CS_STYLE_FOOTER_NOTE, shows);
    cs_xml_insert(
        word->arena, footer, nullptr,
        cs_arena_printf(word->arena, "<w:p" NAMESPACE "%s", word->xml.bytes + strlen("<w:p")));
    cs_text_free(&word->xml);
}

/* Completes the header and footer of some pages. A first page has its title in the text. */
static void complete(struct cs_word *word, struct cs_part *parts[CS_EDGES],
                     enum cs_word_pages pages)
{
    unsigned shows = pages == CS_PAGES_FIRST ? SHOWS_PAGE : 0; /* it needs no number */
    for (enum cs_word_edge edge = 0; edge < CS_EDGES; edge++) {
        if (parts[edge] != nullptr) {
            shows |= fill_controls(word, parts[edge]->tree);
            shows |= renew_texts(word, parts[edge]->tree);
            shows |= shows_page_number(word, parts[edge]->tree) ? SHOWS_PAGE : 0;
        }
    }
    if (parts[CS_EDGE_FOOTER] == nullptr) {
        parts[CS_EDGE_FOOTER] = make_edge(word, CS_EDGE_FOOTER, pages);
    } else if (shows != (SHOWS_NOTICE | SHOWS_PAGE)) {
        append_footer(word, parts[CS_EDGE_FOOTER]->tree, shows);
    }
    if (parts[CS_EDGE_HEADER] == nullptr && pages != CS_PAGES_FIRST) {
        parts[CS_EDGE_HEADER] = make_edge(word, CS_EDGE_HEADER, pages);
    }
}

static void refer(struct cs_word *word, struct cs_text *out, struct cs_part *parts[CS_EDGES],
                  enum cs_word_pages pages)
{
    for (enum cs_word_edge edge = 0; edge < CS_EDGES; edge++) {
        const struct cs_relation relation = {.type = edge == CS_EDGE_HEADER ? CS_RELATION("header")
                                                                            : CS_RELATION("footer"),
                                             .part = parts[edge]};
        if (relation.part != nullptr) {
            cs_text_printf(out, "<w:%sReference w:type=\"%s\" r:id=\"%s\"/>",
                           cs_word_edge_names[edge], cs_word_pages_names[pages],
                           cs_part_relate(word->arena, word->main, relation));
        }
    }
}

const char *cs_word_add_edges(struct cs_word *word)
{
    const struct cs_word_template *template = word->template;
    const struct cs_word_page *page = &word->page;
    bool has_edges = template->edges[CS_EDGE_HEADER][CS_PAGES_ALL] != nullptr ||
                     template->edges[CS_EDGE_FOOTER][CS_PAGES_ALL] != nullptr;
    bool takes_first = template->has_first &&
                       (word->document->has_title_page || !template->is_first_a_cover);
    const bool is_used[CS_PAGE_KINDS] = {true, takes_first || !has_edges, template->has_even};
    struct cs_text out = {0};
    word->notice = cs_footer_notice(word->document);
    cs_text_puts(&out, "<w:sectPr>");
    for (enum cs_word_pages pages = 0; pages < CS_PAGE_KINDS; pages++) {
        bool takes = pages != CS_PAGES_FIRST || takes_first;
        struct cs_part *parts[CS_EDGES] = {takes ? template->edges[CS_EDGE_HEADER][pages] : nullptr,
                                           takes ? template->edges[CS_EDGE_FOOTER][pages]
                                                 : nullptr};
        if (is_used[pages]) {
            complete(word, parts, pages);
            refer(word, &out, parts, pages);
        }
    }
    cs_text_printf(&out,
                   "<w:pgSz w:w=\"%d\" w:h=\"%d\"%s/><w:pgMar w:top=\"%d\" w:right=\"%d\" "
                   "w:bottom=\"%d\" w:left=\"%d\" w:header=\"%d\" w:footer=\"%d\" "
                   "w:gutter=\"%d\"/>%s</w:sectPr>",
                   page->width, page->height,
                   page->width > page->height ? " w:orient=\"landscape\"" : "", page->top,
                   page->right, page->bottom, page->left, page->header, page->footer, page->gutter,
                   is_used[CS_PAGES_FIRST] ? "<w:titlePg/>" : "");
    return cs_text_keep(word->arena, &out);
}
