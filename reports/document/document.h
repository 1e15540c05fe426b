/* reports/document/document.h: a report before it has a format: sections of paragraphs, lists,
 * tables and pictures. What is said is decided here once, in the reader's language; each format
 * (HTML, PDF, Markdown) only lays it out. */
#ifndef CS_DOCUMENT_H
#define CS_DOCUMENT_H

#include "language/language.h"
#include "language/paper.h"
#include "oracle/verdict.h"
#include "reports/story/story.h"
#include "reports/story/told_actions.h"

/* Titles of sections, in any letter case. */
struct cs_section_list {
    const char *const *titles;
    size_t count;
};

/* What the sender says about the report. NULL: not said. Any text may hold anything. */
struct cs_cover {
    const char *title, *customer, *site, *author, *date, *confidentiality;
    const char *number; /* of the report, in the sender's files: "2026-041" */
    /* The sender's own words. An empty line ends a paragraph; "- " begins an item of a list. */
    const char *introduction, *scope, *conclusion;
    struct cs_section_list sections, without; /* the only ones to show, if any; those to omit */
    const char *day;                          /* the date as "2026-01-31", when that is known */
    const char *software;                     /* what made the report: "clustersim 1.0.0" */
    const char *logo_type;                    /* "image/png", "image/jpeg" or "image/svg+xml" */
    const char *logo;                         /* its bytes */
    size_t logo_length;
    const char *word_template; /* the bytes of a .docx file with styles, header and footer */
    size_t word_template_length;
    const struct cs_language *language; /* never NULL */
    bool is_letter;                     /* the paper, where there is one: and not A4 */
    bool is_short;                      /* the summary alone */
    bool is_full;                       /* with the appendix, and the names of traces */
};

/* Whether the appendix is written: in full, or for the sender to choose sections from. */
static inline bool cs_has_appendix(const struct cs_cover *cover)
{
    return cover->is_full || (cover->sections.count > 0 && !cover->is_short);
}

struct cs_advice_list;
struct cs_clock;
struct cs_control_rooms;
struct cs_design_review;
struct cs_spread;
struct cs_spread_end;

/* All that a report is made from. */
struct cs_report {
    const struct cs_story *story;
    const struct cs_judgement *judgement;
    const struct cs_outages *outages;
    const struct cs_notices *notices;
    const struct cs_cover *cover;
    const char *replay; /* the command that repeats the run; "" when nobody knows */
    const char *label;  /* what a comparison calls it; NULL: its scenario's name */
    /* The runs that it is compared with: the report is then of what differs. */
    const struct cs_report *const *others;
    size_t n_others;
    const struct cs_spread *spread; /* the same run with other draws; NULL: it was not repeated */
    const struct cs_advice_list *advice;   /* reports/run/advice.h; NULL: nothing was tried */
    const struct cs_design_review *review; /* reports/run/review.h; NULL: not reviewed */
    const struct cs_control_rooms *control_rooms; /* reports/story/control_room.h; may be NULL */
    bool has_all; /* every record and every rule, also those that tell nothing new */
};

/* What stands under a picture: that it was simulated, by what and when. */
const char *cs_cover_note(struct cs_arena *arena, const struct cs_cover *cover);

/* A small picture in a cell of a table. Places are shares of the column's width, from 0 to 1. */
enum cs_gauge_kind {
    CS_GAUGE_RANGE, /* a dot in its range, and a line for the target */
    CS_GAUGE_BAR,   /* a bar from 0, followed by the cell's text */
    CS_GAUGE_PAIR   /* a line between the dots of designs A and B */
};

struct cs_gauge {
    enum cs_gauge_kind kind;
    double at;        /* the dot; the end of the bar; design B's dot */
    double low, high; /* the range; the same where there is none */
    double target;    /* the line; design A's dot; less than 0: none */
    bool is_bad;      /* what it shows misses its target */
    bool is_outline;  /* a bar that is not filled: design A's */
};

/* A piece of text. */
struct cs_words {
    const char *text;
    enum cs_ink ink;
    uint64_t seq;     /* the record that it tells of: a place to lead to; 0: none */
    bool below;       /* in a table, the first cell of a row that belongs to the one above it */
    bool is_command;  /* in a table of facts, a text that is PowerShell, to be copied as it is */
    bool is_marked;   /* in a table, a result whose text begins with its own tick or cross */
    const char *more; /* what goes on behind it in a fainter ink, also behind a paragraph; NULL:
                         nothing */
    const char *link; /* the address of a page that it leads to; NULL: none */
    const struct cs_gauge *gauge; /* in a table; the text is for formats without pictures, but that
                                     of a bar. NULL: none */
};

enum cs_align { CS_ALIGN_START, CS_ALIGN_END /* numbers and times */ };

/* A mark on the axis of a table's gauges. */
struct cs_gauge_tick {
    double at; /* share of the column's width */
    const char *text;
};

struct cs_column {
    const char *title;
    enum cs_align align;
    unsigned weight; /* of the width, against the other columns; 0: as wide as its texts */
};

/* Who a block is for. */
enum cs_depth {
    CS_DEPTH_ALL,   /* everybody */
    CS_DEPTH_MORE,  /* who wants to know more: a page folds it; it stands on paper */
    CS_DEPTH_SCREEN /* who looks something up: a page folds it; paper and tickets leave it out */
};

enum cs_picture {
    CS_PICTURE_TIMELINE,
    CS_PICTURE_OUTAGES,
    CS_PICTURE_PHASES,
    CS_PICTURE_SLIDE, /* the outages of the answer, as wide and high as a slide */
    CS_PICTURE_DESIGN,
    CS_PICTURE_STORY,        /* faults, the important services, and where they run */
    CS_PICTURE_DESIGN_BRIEF, /* the design with what failed and took over */
    CS_PICTURE_OWN           /* the block has a function that draws it */
};

enum cs_block_kind {
    CS_BLOCK_PART,     /* begins on a new page of paper; `words` is its title, "" for none */
    CS_BLOCK_CHAPTER,  /* a small title above a headline, which stands for its sections in the
                          contents; `id` is its name in links. It follows a part, or begins one */
    CS_BLOCK_HEADLINE, /* the verdict on the whole, with a sentence below it as its `more`; stands
                          before the first section */
    CS_BLOCK_SECTION, /* a heading of the first level: `id` is its name in links, `words` its title,
                         whose `more` is a note beside it */
    CS_BLOCK_HEADING, /* one below that, also with a note */
    CS_BLOCK_ANSWER,  /* the verdict on the whole: large, in the colour of its ink */
    CS_BLOCK_TEXT,    /* a paragraph */
    CS_BLOCK_LIST,    /* one item for each of `words` */
    CS_BLOCK_TABLE,   /* rows of `n_columns` of `words` each */
    CS_BLOCK_FACTS,   /* rows of a label and a text */
    CS_BLOCK_STEPS,   /* rows of a time and a text, which begins in bold and goes on as `more` */
    CS_BLOCK_ADVICE,  /* numbered: what to do, what it does, and what to know; the last may be "".
                         One below the other in a column, else side by side */
    CS_BLOCK_COLUMNS, /* what follows stands side by side, up to CS_BLOCK_COLUMNS_END; `share` is
                         the first column's of the width, in percent */
    CS_BLOCK_COLUMN,  /* here the second column begins */
    CS_BLOCK_COLUMNS_END,
    CS_BLOCK_PICTURE, /* `words[0]` says what it shows, for who cannot see it */
    CS_BLOCK_COMMAND  /* to be copied as it is */
};

/* Adds `picture` as an SVG: inside a page, or `standalone`. */
typedef void cs_block_draw(struct cs_arena *arena, const void *picture, bool standalone,
                           struct cs_text *out);

struct cs_block {
    enum cs_block_kind kind;
    enum cs_depth depth; /* of a table with a caption; CS_DEPTH_ALL else */
    bool is_legend;      /* a paragraph about gauges, which formats without pictures leave out */
    enum cs_picture picture;
    unsigned share;             /* of the first of two columns, percent */
    const char *id;             /* of a section; NULL else */
    const char *caption;        /* of a table; NULL: none */
    const struct cs_report *of; /* the run that a picture shows */
    cs_block_draw *draw;        /* of CS_PICTURE_OWN */
    const void *drawn;          /* its picture */
    struct cs_column *columns;
    size_t n_columns;
    const struct cs_gauge_tick
        *ticks; /* of a table with gauges: in place of their column's title */
    size_t n_ticks;
    struct cs_words *words;
    size_t n_words;
};

struct cs_document {
    struct cs_arena *arena;
    const struct cs_cover *cover;
    const struct cs_report *report; /* NULL: it is not of a run */
    const char *title;
    const struct cs_told_actions *actions; /* what was done in the run */
    const struct cs_clock *clock; /* reports/run/clock.h; NULL: it has the times of the trace */
    /* Of a comparison, for each run: whether it did what it was for. Only then do its times say
     * anything against others'. */
    const bool *done;
    /* On paper it begins with a title page. cs_doc_personalize puts a part before the summary; the
     * blocks before that part stand on the title page. */
    bool has_title_page;
    bool is_screen; /* a first screen: an empty line stands for the title of each section */
    struct cs_block *blocks;
    size_t count, room;
};

/* On a terminal, without its pictures. A document without sections is printed without its title;
 * that of a part is NULL. */
void cs_document_print(struct cs_paper *paper, const struct cs_document *document);

/* The same with durations kept on one line. Their blanks stay plain, for searching and copying. */
void cs_screen_print(struct cs_paper *paper, struct cs_document *document);

/* The member "blocks" of a JSON object, for the page: headings, paragraphs and tables. */
void cs_document_json(struct cs_text *out, const struct cs_document *document);

/* ---- For those who write sections ---- */

/* A number as a text of the document. */
const char *cs_doc_number(const struct cs_document *document, size_t value);

/* The fixed text that has no holes. */
const char *cs_doc_fixed(const struct cs_document *document, enum cs_fixed_text text);

/* The next part, on a new page of paper. "": without a title. */
void cs_doc_part(struct cs_document *document, const char *title);

/* Begins a part that always has a page of its own, with a small title for the next headline. */
void cs_doc_chapter(struct cs_document *document, const char *id, const char *title);

/* The verdict in a few words, and a sentence below it (NULL: none). */
void cs_doc_headline(struct cs_document *document, enum cs_ink ink, const char *text,
                     const char *sentence);

/* Two columns, the first of them `share` percent wide; the second; the end of both. Columns do not
 * contain columns, and are no longer than a page. */
void cs_doc_columns(struct cs_document *document, unsigned share);
void cs_doc_column(struct cs_document *document);
void cs_doc_columns_end(struct cs_document *document);

/* Begins a list of steps or recommendations; what follows is added to it. */
void cs_doc_steps(struct cs_document *document);
void cs_doc_recommendations(struct cs_document *document);

/* What stands behind the words that were added last, in a fainter ink; behind a title it is a note.
 */
void cs_doc_set_more(struct cs_document *document, const char *text);

/* The axis above the table's gauges. The marks must outlive the document. */
void cs_doc_set_ticks(struct cs_document *document, const struct cs_gauge_tick *ticks,
                      size_t count);

/* The words that were added last lead to a page on the web. */
void cs_doc_set_link(struct cs_document *document, const char *address);

/* The cell that was added last has a picture. */
void cs_doc_set_gauge(struct cs_document *document, const struct cs_gauge *gauge);

void cs_doc_section(struct cs_document *document, const char *id, enum cs_fixed_text title);
void cs_doc_section_named(struct cs_document *document, const char *id, const char *title);
void cs_doc_heading(struct cs_document *document, const char *text);
void cs_doc_answer(struct cs_document *document, enum cs_ink ink, const char *text);
void cs_doc_text(struct cs_document *document, enum cs_ink ink, const char *text);
void cs_doc_legend(struct cs_document *document, const char *text);
/* An empty line on a terminal. Other formats put space between all blocks. */
void cs_doc_gap(struct cs_document *document);
void cs_doc_command(struct cs_document *document, const char *text);
void cs_doc_picture(struct cs_document *document, enum cs_picture picture, const char *shows);

/* Begins a list, table or table of facts; what follows is added to it. */
void cs_doc_list(struct cs_document *document);
void cs_doc_table(struct cs_document *document, const char *caption,
                  const struct cs_column *columns, size_t count);
void cs_doc_facts(struct cs_document *document);

/* A copy without the columns that have neither title nor text, but only gauges. */
struct cs_block cs_table_as_text(struct cs_arena *arena, const struct cs_block *table);

/* The table that was begun last is not for everybody. */
void cs_doc_set_depth(struct cs_document *document, enum cs_depth depth);

/* Adds an item, or the next cell. The text is copied. */
void cs_doc_add(struct cs_document *document, const char *text, enum cs_ink ink, uint64_t seq);

/* The cell that was added last begins a row that belongs to the one above it. */
void cs_doc_set_below(struct cs_document *document);

/* The cell that was added last gets no shape, and its note stands below it on paper. */
void cs_doc_set_marked(struct cs_document *document);

/* The same with a row of facts, unless the text is NULL or empty. */
void cs_doc_fact(struct cs_document *document, enum cs_fixed_text label, const char *text);

/* A row of facts with a PowerShell command. The label may be "". */
void cs_doc_fact_command(struct cs_document *document, const char *label, const char *command);

/* A sentence of the oracle, which calls things as scenarios do ("client/Log in"), for others. */
const char *cs_doc_without_types(const struct cs_document *document, const char *text);

/* A text that begins with a small letter, on its own. */
const char *cs_doc_sentence(const struct cs_document *document, const char *text);

/* Adds the word of a verdict in its colour. */
void cs_doc_add_verdict(struct cs_document *document, enum cs_verdict verdict, uint64_t seq);

/* Gives the last block back when it is a list or table without any content; true when it did. */
bool cs_doc_drop_if_empty(struct cs_document *document);

/* The same, with the title before it. */
void cs_doc_drop_titled_if_empty(struct cs_document *document);

/* A time of the trace without its milliseconds: "00:10:04". */
void cs_doc_clock(cs_time at, struct cs_text *out);

/* The longest table of what happened or was logged that a document has: who wants each of 200,000
 * lines wants the trace. */
enum { CS_DOC_MOST_LINES = 1500 };

#define CS_BOUND_BLANK "\xc2\xa0" /* a blank at which no line ends */

/* Keeps durations such as "3 h 53 min" on one line, by blanks at which no line ends; turns those of
 * a text, from the byte `from` on, into plain ones again. */
void cs_bind_units(struct cs_document *document);
const char *cs_with_bound_units(struct cs_arena *arena, const char *text); /* may be NULL */
void cs_unbind_units(struct cs_text *text, size_t from);

#endif
