#include <string.h>

#include "language/english/common.h"
#include "language/english/timeline.h"
#include "reports/run/clock.h"

/* A report with every breakdown of a year of trouble would be a book. */
enum { MOST_BREAKDOWNS = 40 };

/* ---- Which outages are told ---- */

static bool is_same_piece(const struct cs_phase *a, const struct cs_phase *b)
{
    return a->from == b->from && a->to == b->to && a->parallel == b->parallel &&
           strcmp(a->label, b->label) == 0 && strcmp(a->text, b->text) == 0;
}

/* Both brought back by the same machine, or by none yet. */
static bool is_same_machine(const struct cs_record *a, const struct cs_record *b)
{
    return a == nullptr || b == nullptr ? a == b : cs_same_text(a->object, b->object);
}

static bool is_same_story(const struct cs_breakdown *a, const struct cs_breakdown *b)
{
    if (a->served[0]->kind != b->served[0]->kind || a->served[0]->kind != CS_SERVED_CLIENT ||
        a->phases->count != b->phases->count ||
        !is_same_machine(a->outage->ended, b->outage->ended)) {
        return false;
    }
    for (size_t i = 0; i < a->phases->count; i++) {
        if (!is_same_piece(&a->phases->list[i], &b->phases->list[i])) {
            return false;
        }
    }
    return true;
}

static void join(struct cs_arena *arena, struct cs_breakdown *to, const struct cs_breakdown *from)
{
    const struct cs_served **served = CS_NEW_ARRAY(arena, const struct cs_served *,
                                                   to->n_served + 1);
    memcpy(served, to->served, to->n_served * sizeof *served);
    served[to->n_served++] = from->served[0];
    to->served = served;
    to->names = cs_arena_printf(arena, "%s, %s", to->names, from->names);
}

static void take_outage(const struct cs_story *story, struct cs_breakdowns *found,
                        const struct cs_served *served, const struct cs_outage *outage)
{
    if (found->count == MOST_BREAKDOWNS) {
        found->left_out++;
        return;
    }
    struct cs_breakdown *next = &found->list[found->count];
    next->served = CS_NEW(story->arena, const struct cs_served *);
    next->served[0] = served;
    next->n_served = 1;
    next->outage = outage;
    next->phases = cs_phases_find(story, served, outage);
    next->names = served->told->name;
    for (size_t i = 0; i < found->count; i++) {
        if (is_same_story(&found->list[i], next)) {
            join(story->arena, &found->list[i], next);
            return;
        }
    }
    found->count++;
}

static bool has_phases(const struct cs_outage *outage)
{
    return outage->to > outage->from;
}

/* The longest that has phases; NULL: none has. Whether it ended does not matter: a picture of the
 * longest outages that left out the one which never did would say the opposite of what happened. */
static const struct cs_outage *longest_of(const struct cs_served *served)
{
    const struct cs_outage *longest = nullptr;
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        if (has_phases(outage) &&
            (longest == nullptr || outage->to - outage->from > longest->to - longest->from)) {
            longest = outage;
        }
    }
    return longest;
}

/* Of everything of a kind the longest outage, or all others. */
static void take_kind(const struct cs_report *report, struct cs_breakdowns *found,
                      enum cs_served_kind kind, bool own, bool others)
{
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        const struct cs_outage *longest = longest_of(served);
        bool its_turn = served->kind == kind && served->told->is_core_group == own;
        for (size_t j = 0; its_turn && j < served->n_outages; j++) {
            const struct cs_outage *outage = &served->outages[j];
            if (has_phases(outage) && (outage != longest) == others) {
                take_outage(report->story, found, served, outage);
            }
        }
    }
}

struct cs_breakdowns *cs_doc_breakdowns(const struct cs_report *report)
{
    struct cs_breakdowns *found = CS_NEW(report->story->arena, struct cs_breakdowns);
    found->list = CS_NEW_ARRAY(report->story->arena, struct cs_breakdown, MOST_BREAKDOWNS + 1);
    for (int others = 0; others <= 1; others++) {
        take_kind(report, found, CS_SERVED_CLIENT, false, others == 1);
        take_kind(report, found, CS_SERVED_ROLE, false, others == 1);
        take_kind(report, found, CS_SERVED_ROLE, true, others == 1);
        found->n_longest = others == 0 ? found->count : found->n_longest;
    }
    return found;
}

/* ---- How they are told ---- */

const char *cs_doc_length_text(const struct cs_report *report, const struct cs_outage *outage)
{
    struct cs_arena *arena = report->story->arena;
    struct cs_text span = {0};
    cs_story_short_span(report->story, outage->to - outage->from, &span);
    const char *text = outage->lasts ? CS_FILLED(arena, report->cover->language,
                                                 CS_T_PICTURE_STILL_OUT, {"span", span.bytes})
                                     : cs_arena_text(arena, span.bytes, span.length);
    cs_text_free(&span);
    return text;
}

static const char *title_of(const struct cs_document *document,
                            const struct cs_breakdown *breakdown)
{
    const struct cs_language *language = document->report->cover->language;
    const struct cs_outage *outage = breakdown->outage;
    const char *title = CS_FILLED(document->arena, language, CS_T_OUTAGE_FROM_TO,
                                  {"what", breakdown->names},
                                  {"span", cs_doc_outage_times(document, outage)});
    if (outage->ended == nullptr) {
        return title;
    }
    if (breakdown->served[0]->kind == CS_SERVED_ROLE) {
        bool moved = cs_outage_moved(document->report->story, breakdown->served[0], outage);
        return CS_FILLED(document->arena, language, moved ? CS_T_MOVED : CS_T_IN_PLACE,
                         {"outage", title});
    }
    if (outage->ended->object != nullptr) {
        return CS_FILLED(document->arena, language, CS_T_SERVED_BY, {"outage", title},
                         {"machine", cs_story_name(outage->ended->object)});
    }
    return title;
}

static void add_phase(struct cs_document *document, const struct cs_phase *phase)
{
    struct cs_text span = {0};
    struct cs_text text = {0};
    enum cs_ink ink = phase->parallel ? CS_INK_FAINT : CS_INK_PLAIN;
    uint64_t seq = phase->ended_by == nullptr ? 0 : phase->ended_by->seq;
    cs_text_puts(&text, phase->text);
    if (phase->parallel) {
        cs_text_puts(&text, ", ");
        cs_story_from_to(phase->from, phase->to, &text);
    }
    cs_story_short_span(document->report->story, phase->to - phase->from, &span);
    cs_doc_add(document, phase->parallel ? "" : span.bytes, CS_INK_BOLD, 0);
    cs_doc_add(document, phase->parallel ? cs_doc_fixed(document, CS_T_MEANWHILE) : phase->label,
               ink, 0);
    cs_doc_add(document, text.bytes, ink, seq);
    cs_doc_add(document, phase->basis, CS_INK_FAINT, 0);
    cs_text_free(&span);
    cs_text_free(&text);
}

/* How many phases two outages begin with that are the same: of those that add up. */
static size_t count_alike(const struct cs_phases *a, const struct cs_phases *b)
{
    size_t count = 0;
    while (count < a->count && count < b->count && !a->list[count].parallel &&
           is_same_piece(&a->list[count], &b->list[count])) {
        count++;
    }
    return count;
}

/* The breakdown above that begins with most of the same phases; NULL when it saves no row. */
static const struct cs_breakdown *told_before(const struct cs_breakdowns *found,
                                              const struct cs_breakdown *breakdown, size_t *alike)
{
    const struct cs_breakdown *best = nullptr;
    for (const struct cs_breakdown *other = found->list; other < breakdown; other++) {
        size_t count = count_alike(other->phases, breakdown->phases);
        if (count >= 2 && count > *alike) {
            *alike = count;
            best = other;
        }
    }
    return best;
}

static void add_what_was_told(struct cs_document *document, const struct cs_breakdown *as,
                              cs_time from, cs_time until)
{
    struct cs_text span = {0};
    struct cs_text clock = {0};
    cs_story_short_span(document->report->story, until - from, &span);
    cs_story_clock(until, &clock);
    cs_doc_add(document, span.bytes, CS_INK_BOLD, 0);
    cs_doc_add(document, "", CS_INK_PLAIN, 0);
    cs_doc_add(document,
               CS_FILLED(document->arena, document->report->cover->language, CS_T_AS_UNTIL,
                         {"name", as->served[0]->told->name}, {"time", clock.bytes}),
               CS_INK_PLAIN, 0);
    cs_doc_add(document, "", CS_INK_PLAIN, 0);
    cs_text_free(&span);
    cs_text_free(&clock);
}

static void add_breakdown(struct cs_document *document, const struct cs_breakdowns *found,
                          const struct cs_breakdown *breakdown)
{
    const struct cs_outage *outage = breakdown->outage;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DURATION), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_PHASE), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_WHAT_HAPPENED_IN_IT), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_RESTS_ON), CS_ALIGN_START, 5}};
    const struct cs_phases *phases = breakdown->phases;
    struct cs_text span = {0};
    size_t alike = 0;
    const struct cs_breakdown *as = told_before(found, breakdown, &alike);
    cs_doc_table(document, title_of(document, breakdown), columns, CS_LEN(columns));
    if (breakdown > found->list) { /* the first shows what the others are like */
        bool longest = breakdown < found->list + found->n_longest;
        cs_doc_set_depth(document, longest ? CS_DEPTH_MORE : CS_DEPTH_SCREEN);
    }
    if (as != nullptr) {
        add_what_was_told(document, as, outage->from, phases->list[alike - 1].to);
    }
    for (size_t i = alike; i < phases->count; i++) {
        add_phase(document, &phases->list[i]);
    }
    cs_story_short_span(document->report->story, outage->to - outage->from, &span);
    cs_doc_add(document, span.bytes, CS_INK_BOLD, 0);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_IN_ALL), CS_INK_BOLD, 0);
    cs_doc_add(document, "", CS_INK_PLAIN, 0);
    cs_doc_add(document, "", CS_INK_PLAIN, 0);
    cs_text_free(&span);
    cs_doc_translate_times(document, document->count - 1);
}

void cs_doc_phases_section(struct cs_document *document)
{
    const struct cs_breakdowns *found = cs_doc_breakdowns(document->report);
    cs_doc_section(document, "phases", CS_T_PHASES);
    if (found->count == 0) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_PHASES_NONE));
        return;
    }
    for (size_t i = 0; i < found->count; i++) {
        add_breakdown(document, found, &found->list[i]);
    }
    if (found->left_out > 0) {
        const char *count = cs_arena_printf(document->arena, "%zu", found->left_out);
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_FILLED(document->arena, document->report->cover->language, CS_T_PHASES_MORE,
                              {"count", count}));
    }
}
