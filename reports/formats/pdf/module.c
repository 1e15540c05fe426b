/* What the program finds in the module. */
#include "reports/formats/pdf/page.h"

extern const struct cs_pdf_functions cs_pdf_functions;

__attribute__((visibility("default"))) const struct cs_pdf_functions cs_pdf_functions = {
    .make = cs_pdf_make,
    .cover = cs_pdf_cover,
    .title = cs_pdf_title,
    .part = cs_pdf_part,
    .chapter = cs_pdf_chapter,
    .make_room_for = cs_pdf_make_room_for,
    .contents = cs_pdf_contents,
    .headline = cs_pdf_headline,
    .heading = cs_pdf_heading,
    .answer = cs_pdf_answer,
    .paragraph = cs_pdf_paragraph,
    .list = cs_pdf_list,
    .command = cs_pdf_command,
    .facts = cs_pdf_facts,
    .steps = cs_pdf_steps,
    .advice = cs_pdf_advice,
    .table = cs_pdf_table,
    .picture = cs_pdf_picture,
    .columns = cs_pdf_columns,
    .column = cs_pdf_column,
    .columns_end = cs_pdf_columns_end,
    .is_picture = cs_pdf_is_picture,
    .is_drawing = cs_pdf_is_drawing,
    .convert = cs_pdf_convert,
    .picture_width = cs_pdf_picture_width,
    .picture_height = cs_pdf_picture_height,
};
