/* Finds the title page, the summary and the place of the contents among a document's blocks. */
#include "reports/document/outline.h"

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/cover.h"
#include "language/english/report.h"

/* Without a title page, the contents begin the last part; in a document without parts, they follow
 * its first section. */
struct cs_doc_outline cs_outline_of(const struct cs_document *document)
{
    struct cs_doc_outline outline = {.listed = CS_BLOCK_SECTION, .contents = SIZE_MAX};
    size_t first_part = SIZE_MAX;
    size_t last_part = 0;
    size_t second_section = SIZE_MAX;
    size_t sections = 0;
    for (size_t i = 0; i < document->count; i++) {
        enum cs_block_kind kind = document->blocks[i].kind;
        outline.has_headline = outline.has_headline || kind == CS_BLOCK_HEADLINE;
        outline.listed = kind == CS_BLOCK_CHAPTER ? kind : outline.listed;
        first_part = kind == CS_BLOCK_PART && first_part == SIZE_MAX ? i : first_part;
        last_part = kind == CS_BLOCK_PART ? i : last_part;
        sections += kind == CS_BLOCK_SECTION;
        second_section = kind == CS_BLOCK_SECTION && sections == 2 ? i : second_section;
    }
    CS_ASSERT(!document->has_title_page || first_part != SIZE_MAX);
    outline.body = document->has_title_page ? first_part : 0;
    const bool has_chapters = outline.listed == CS_BLOCK_CHAPTER;
    const bool has_appendix = cs_has_appendix(document->cover) && !has_chapters;
    outline.brief_end = has_appendix || (document->has_title_page && !has_chapters)
                            ? last_part
                            : document->count;
    size_t contents = document->has_title_page ? outline.body
                      : !has_appendix          ? SIZE_MAX
                      : last_part > 0          ? last_part
                                               : second_section;
    sections = 0;
    for (size_t i = contents; i < document->count; i++) {
        sections += document->blocks[i].kind == outline.listed;
    }
    outline.contents = sections > 1 ? contents : SIZE_MAX;
    return outline;
}

struct cs_block cs_title_facts(const struct cs_document *document)
{
    const struct cs_cover *cover = document->cover;
    struct cs_document own = {.arena = document->arena, .cover = cover};
    cs_doc_facts(&own);
    cs_doc_fact(&own, CS_T_TITLE_PAGE_CUSTOMER, cover->customer);
    cs_doc_fact(&own, CS_T_TITLE_PAGE_SITE, cover->site);
    cs_doc_fact(&own, CS_T_TITLE_PAGE_AUTHOR, cover->author);
    cs_doc_fact(&own, CS_T_DATE, cover->date);
    cs_doc_fact(&own, CS_T_REPORT_NUMBER, cover->number);
    cs_doc_fact(&own, CS_T_CONFIDENTIALITY, cover->confidentiality);
    cs_doc_fact(&own, CS_T_SOFTWARE, cover->software);
    return own.blocks[0];
}

bool cs_begins_form(const struct cs_document *document, size_t place)
{
    if (document->blocks[place].kind != CS_BLOCK_HEADING) {
        return false;
    }
    while (place > 0 && document->blocks[place].kind != CS_BLOCK_SECTION) {
        place--;
    }
    const char *id = document->blocks[place].id;
    return cs_same_text(id, "test-plan") || cs_same_text(id, "tests");
}
