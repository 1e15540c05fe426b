/* The table of what each kind of standby and each link must carry in a failover. */
#include "language/english/assessment.h"
#include "reports/assessment/layout.h"
#include "sim/base/amounts.h"
#include "sim/base/json_writer.h"

enum { KINDS_SHOWN = 6 };

struct table {
    struct cs_document *document;
    bool has_given;
    int32_t reserve_ppm;
};

/* `figures`: needed, to order, and given. */
static void add_cells(const struct table *table, const char *name, enum cs_fixed_text what,
                      const char *const figures[3], enum cs_ink given_ink, const char *after)
{
    struct cs_document *document = table->document;
    cs_tell_cell(document, name);
    cs_tell_cell(document, cs_doc_fixed(document, what));
    cs_doc_add(document, figures[0], CS_INK_PLAIN, 0);
    cs_doc_add(document, figures[1], CS_INK_BOLD, 0);
    if (table->has_given) {
        cs_doc_add(document, figures[2], given_ink, 0);
    }
    cs_tell_cell(document, after);
}

/* `unrated`: a server whose video the need leaves out; nullptr. */
static void add_row(const struct table *table, const char *name, enum cs_fixed_text what,
                    struct cs_need need, int64_t given, const char *unrated)
{
    const struct cs_document *words = table->document;
    struct cs_arena *arena = words->arena;
    const bool is_disk = need.length > 0;
    const char *(*const say)(struct cs_arena *, double) = is_disk ? cs_say_bytes : cs_say_rate;
    if (need.value <= 0) {
        return;
    }
    const char *span = cs_say_roughly(arena, (double)need.length);
    const char *const figures[] = {
        unrated != nullptr ? cs_doc_fixed(words, CS_T_NEEDS_UNDECIDED) : say(arena, need.value),
        unrated != nullptr ? "" : say(arena, cs_size_to_order(need.value, table->reserve_ppm)),
        given == 0 ? "" : say(arena, (double)given)};
    add_cells(table, name, what, figures,
              (double)given < need.value ? CS_INK_BAD
              : unrated != nullptr       ? CS_INK_DOUBT
                                         : CS_INK_GOOD,
              unrated != nullptr        ? CS_SAID(words, CS_T_NEEDS_UNRATED, {"name", unrated})
              : need.failure == nullptr ? cs_doc_fixed(words, CS_T_NEEDS_SEVERAL)
              : is_disk ? CS_SAID(words, CS_T_NEEDS_FOR, {"failure", need.failure}, {"span", span})
                        : need.failure);
}

static void add_time(const struct table *table, enum cs_fixed_text what, cs_time time,
                     const char *after)
{
    const struct cs_document *words = table->document;
    const char *const figures[] = {time == CS_NEVER ? cs_doc_fixed(words, CS_T_NEEDS_ENDLESS)
                                                    : cs_say_roughly(words->arena, (double)time),
                                   "", ""};
    if (time > 0) {
        add_cells(table, "", what, figures, CS_INK_PLAIN, after);
    }
}

static const char *say_names(const struct cs_document *words, const struct cs_standby_need *it)
{
    return it->count == 1 ? it->names[0]
                          : CS_SAID(words, it->count == 2 ? CS_T_NEEDS_BOTH : CS_T_NEEDS_EACH,
                                    {"first", it->names[0]}, {"last", it->names[it->count - 1]},
                                    {"count", cs_doc_number(words, it->count - 1)});
}

static void add_standby(const struct table *table, const struct cs_standby_need *it)
{
    const struct cs_document *words = table->document;
    add_row(table, say_names(words, it), CS_T_NEEDS_INTAKE, it->intake, it->given_intake,
            it->unrated);
    if (it->unrated == nullptr) {
        add_row(table, "", CS_T_NEEDS_USUAL_DISK, it->usual_disk, it->given_disk, nullptr);
    }
    add_row(table, "", CS_T_NEEDS_LONGEST_DISK, it->longest_disk, it->given_disk, it->unrated);
    add_time(table, CS_T_NEEDS_MERGE, it->unrated == nullptr ? it->merge_time : 0,
             CS_SAID(words, CS_T_NEEDS_MERGE_AT,
                     {"rate", cs_say_rate(words->arena, (double)it->merge_rate)}));
}

static bool is_empty(const struct cs_failover_needs *needs)
{
    return needs->n_standbys + needs->n_links == 0 && needs->card.value == 0;
}

static bool has_sizes(const struct cs_failover_needs *needs)
{
    bool has = needs->given_card > 0;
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
    if (is_empty(needs)) {
        return;
    }
    const bool has_given = has_sizes(needs);
    const size_t shown = document->is_screen && needs->n_standbys > KINDS_SHOWN ? KINDS_SHOWN
                                                                                : needs->n_standbys;
    struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_NEEDS_PART), CS_ALIGN_START, 2},
                                  {cs_doc_fixed(document, CS_T_NEEDS_WHAT), CS_ALIGN_START, 2},
                                  {cs_doc_fixed(document, CS_T_NEEDS_NEEDED), CS_ALIGN_END, 0},
                                  {cs_doc_fixed(document, CS_T_NEEDS_ORDER), CS_ALIGN_END, 0},
                                  {cs_doc_fixed(document, CS_T_NEEDS_GIVEN), CS_ALIGN_END, 0},
                                  {cs_doc_fixed(document, CS_T_NEEDS_AFTER), CS_ALIGN_START, 3}};
    columns[4] = columns[has_given ? 4 : 5];
    const struct table table = {document, has_given, needs->reserve_ppm};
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
        add_standby(&table, it);
    }
    add_row(&table, cs_doc_fixed(document, CS_T_NEEDS_CAMERA), CS_T_NEEDS_CARD, needs->card,
            needs->given_card, nullptr);
    for (size_t i = 0; i < needs->n_links; i++) {
        const struct cs_link_need *it = &needs->links[i];
        add_row(&table, CS_SAID(document, CS_T_NEEDS_LINK, {"name", it->name}),
                CS_T_NEEDS_BANDWIDTH, it->bandwidth, it->given, it->unrated);
        add_time(&table, CS_T_NEEDS_CATCH_UP, it->unrated == nullptr ? it->catch_up : 0,
                 CS_SAID(document, CS_T_NEEDS_PAUSE,
                         {"span", cs_say_roughly(document->arena, CS_LINK_PAUSE)}));
    }
    if (shown < needs->n_standbys) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_SAID(document, CS_T_NEEDS_MORE,
                            {"count", cs_doc_number(document, needs->n_standbys - shown)}));
    }
    cs_doc_text(
        document, CS_INK_FAINT,
        CS_SAID(document, needs->is_continuous ? CS_T_NEEDS_CONTINUOUS : CS_T_NEEDS_NET,
                {"share", cs_arena_printf(document->arena, "%g", needs->reserve_ppm / 1e4)}));
}

static void put_need(struct cs_text *out, const char *name, struct cs_need need, int64_t given,
                     int32_t reserve)
{
    cs_json_begin(out, name, need.value > 0 ? "{" : "null");
    if (need.value > 0) {
        cs_json_integer(out, "needed", (int64_t)(need.value + 0.5));
        cs_json_integer(out, "toOrder", (int64_t)cs_size_to_order(need.value, reserve));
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

/* Nothing for 0, and null for a time without an end. */
static void put_time(struct cs_text *out, const char *name, cs_time time)
{
    if (time == CS_NEVER) {
        cs_json_begin(out, name, "null");
    } else if (time > 0) {
        cs_json_integer(out, name, time);
    }
}

void cs_needs_json(struct cs_text *out, const struct cs_failover_needs *needs)
{
    if (is_empty(needs)) {
        return;
    }
    const struct cs_need unknown = {};
    cs_json_begin(out, "capacity", "{");
    cs_json_integer(out, "reserve_ppm", needs->reserve_ppm);
    put_need(out, "card_bytes", needs->card, needs->given_card, needs->reserve_ppm);
    cs_json_begin(out, "standbys", "[");
    for (const struct cs_standby_need *it = needs->standbys;
         it < needs->standbys + needs->n_standbys; it++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_begin(out, "names", "[");
        for (size_t i = 0; i < it->count; i++) {
            cs_json_text(out, nullptr, it->names[i]);
        }
        cs_text_puts(out, "]");
        put_need(out, "intake_bps", it->unrated == nullptr ? it->intake : unknown, it->given_intake,
                 needs->reserve_ppm);
        put_need(out, "usualDisk_bytes", it->unrated == nullptr ? it->usual_disk : unknown,
                 it->given_disk, needs->reserve_ppm);
        put_need(out, "longestDisk_bytes", it->unrated == nullptr ? it->longest_disk : unknown,
                 it->given_disk, needs->reserve_ppm);
        put_time(out, "merge_us", it->unrated == nullptr ? it->merge_time : 0);
        cs_json_text(out, "withoutBitRate", it->unrated);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "links", "[");
    for (size_t i = 0; i < needs->n_links; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", needs->links[i].name);
        put_need(out, "bandwidth_bps",
                 needs->links[i].unrated == nullptr ? needs->links[i].bandwidth : unknown,
                 needs->links[i].given, needs->reserve_ppm);
        put_time(out, "catchUp_us", needs->links[i].catch_up);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}");
}
