/* The table of what each kind of standby and each link must carry in a failover. */
#include "language/english/assessment.h"
#include "reports/assessment/layout.h"
#include "sim/base/amounts.h"
#include "sim/base/json_writer.h"

enum { KINDS_SHOWN = 6 };

static void add_row(struct cs_document *document, const char *name, enum cs_fixed_text what,
                    struct cs_need need, int64_t given, bool has_given)
{
    struct cs_arena *arena = document->arena;
    const bool is_disk = what == CS_T_NEEDS_USUAL_DISK || what == CS_T_NEEDS_LONGEST_DISK;
    const char *(*const say)(struct cs_arena *, double) = is_disk ? cs_say_bytes : cs_say_rate;
    if (need.value <= 0) {
        return;
    }
    cs_tell_cell(document, name);
    cs_tell_cell(document, cs_doc_fixed(document, what));
    cs_doc_add(document, say(arena, need.value), CS_INK_BOLD, 0);
    if (has_given) {
        cs_doc_add(document, given == 0 ? "" : say(arena, (double)given),
                   (double)given < need.value ? CS_INK_BAD : CS_INK_GOOD, 0);
    }
    cs_tell_cell(document, need.failure == nullptr ? cs_doc_fixed(document, CS_T_NEEDS_SEVERAL)
                           : is_disk ? CS_SAID(document, CS_T_NEEDS_FOR, {"failure", need.failure},
                                               {"span", cs_say_roughly(arena, (double)need.length)})
                                     : need.failure);
}

static const char *say_names(const struct cs_document *words, const struct cs_standby_need *it)
{
    return it->count == 1 ? it->names[0]
                          : CS_SAID(words, it->count == 2 ? CS_T_NEEDS_BOTH : CS_T_NEEDS_EACH,
                                    {"first", it->names[0]}, {"last", it->names[it->count - 1]},
                                    {"count", cs_doc_number(words, it->count - 1)});
}

static bool has_sizes(const struct cs_failover_needs *needs)
{
    bool has = false;
    for (size_t i = 0; i < needs->n_standbys; i++) {
        has = has || needs->standbys[i].given_disk > 0 || needs->standbys[i].given_intake > 0;
    }
    for (size_t i = 0; i < needs->n_links; i++) {
        has = has || needs->links[i].given > 0;
    }
    return has;
}

void cs_assessment_add_needs(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_failover_needs *needs = &assessment->needs;
    if (needs->n_standbys == 0) {
        return;
    }
    const bool has_given = has_sizes(needs);
    const size_t shown = document->is_screen && needs->n_standbys > KINDS_SHOWN ? KINDS_SHOWN
                                                                                : needs->n_standbys;
    struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_NEEDS_PART), CS_ALIGN_START, 2},
                                  {cs_doc_fixed(document, CS_T_NEEDS_WHAT), CS_ALIGN_START, 2},
                                  {cs_doc_fixed(document, CS_T_NEEDS_NEEDED), CS_ALIGN_END, 0},
                                  {cs_doc_fixed(document, CS_T_NEEDS_GIVEN), CS_ALIGN_END, 0},
                                  {cs_doc_fixed(document, CS_T_NEEDS_AFTER), CS_ALIGN_START, 3}};
    columns[3] = columns[has_given ? 3 : 4];
    const enum cs_fixed_text title = assessment->n_steps > 0 ? CS_T_NEEDS_TITLE_AFTER
                                                             : CS_T_NEEDS_TITLE;
    if (document->is_screen) {
        cs_doc_gap(document);
        cs_doc_text(document, CS_INK_BOLD, cs_doc_fixed(document, title));
    } else {
        cs_doc_section(document, "capacity", title);
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_given);
    for (const struct cs_standby_need *it = needs->standbys; it < needs->standbys + shown; it++) {
        add_row(document, say_names(document, it), CS_T_NEEDS_INTAKE, it->intake, it->given_intake,
                has_given);
        add_row(document, "", CS_T_NEEDS_USUAL_DISK, it->usual_disk, it->given_disk, has_given);
        add_row(document, "", CS_T_NEEDS_LONGEST_DISK, it->longest_disk, it->given_disk, has_given);
    }
    for (size_t i = 0; i < needs->n_links; i++) {
        const struct cs_link_need *it = &needs->links[i];
        add_row(document, CS_SAID(document, CS_T_NEEDS_LINK, {"name", it->name}),
                CS_T_NEEDS_BANDWIDTH, it->bandwidth, it->given, has_given);
    }
    if (shown < needs->n_standbys) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_SAID(document, CS_T_NEEDS_MORE,
                            {"count", cs_doc_number(document, needs->n_standbys - shown)}));
    }
    cs_doc_text(
        document, CS_INK_FAINT,
        cs_doc_fixed(document, needs->is_continuous ? CS_T_NEEDS_CONTINUOUS : CS_T_NEEDS_NET));
}

static void put_need(struct cs_text *out, const char *name, struct cs_need need, int64_t given)
{
    cs_json_begin(out, name, need.value > 0 ? "{" : "null");
    if (need.value > 0) {
        cs_json_integer(out, "needed", (int64_t)(need.value + 0.5));
        if (given > 0) {
            cs_json_integer(out, "given", given);
        }
        cs_json_text(out, "failure", need.failure);
        if (need.length > 0) {
            cs_json_integer(out, "takeover_us", need.length);
        }
        cs_text_puts(out, "}");
    }
}

void cs_needs_json(struct cs_text *out, const struct cs_failover_needs *needs)
{
    if (needs->n_standbys == 0) {
        return;
    }
    cs_json_begin(out, "capacity", "{");
    cs_json_begin(out, "standbys", "[");
    for (const struct cs_standby_need *it = needs->standbys;
         it < needs->standbys + needs->n_standbys; it++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_begin(out, "names", "[");
        for (size_t i = 0; i < it->count; i++) {
            cs_json_text(out, nullptr, it->names[i]);
        }
        cs_text_puts(out, "]");
        put_need(out, "intake_bps", it->intake, it->given_intake);
        put_need(out, "usualDisk_bytes", it->usual_disk, it->given_disk);
        put_need(out, "longestDisk_bytes", it->longest_disk, it->given_disk);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "links", "[");
    for (size_t i = 0; i < needs->n_links; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", needs->links[i].name);
        put_need(out, "bandwidth_bps", needs->links[i].bandwidth, needs->links[i].given);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}");
}
