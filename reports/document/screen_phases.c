/* What took the time of the outage that a first screen explains. */
#include <string.h>

#include "reports/document/pages.h"
#include "reports/document/screen.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

enum { ROWS = 2 };

static cs_time length_of(const struct cs_phase *phase)
{
    return phase->parallel ? 0 : phase->to - phase->from;
}

/* Whether fewer than `most` phases are longer. */
static bool is_long(const struct cs_phases *phases, size_t place, size_t most)
{
    size_t longer = 0;
    for (size_t i = 0; i < phases->count; i++) {
        cs_time length = length_of(&phases->list[i]);
        cs_time own = length_of(&phases->list[place]);
        longer += length > own || (length == own && i < place);
    }
    return longer < most && length_of(&phases->list[place]) > 0;
}

/* The longest phase whose length is assumed, if it is a quarter of the outage or more; the number
 * of phases when there is none. */
static size_t most_assumed(const struct cs_phases *phases)
{
    enum { SHARE = 4 };
    size_t most = phases->count;
    cs_time total = 0;
    for (size_t i = 0; i < phases->count; i++) {
        const struct cs_phase *phase = &phases->list[i];
        total += length_of(phase);
        if (!phase->is_chosen && length_of(phase) > 0 && strstr(phase->basis, "(assumed") != NULL &&
            (most == phases->count || length_of(phase) > length_of(&phases->list[most]))) {
            most = i;
        }
    }
    bool matters = most < phases->count && SHARE * length_of(&phases->list[most]) >= total;
    return matters ? most : phases->count;
}

static void add_phase(struct cs_document *document, const struct cs_phase *phase, bool to_measure)
{
    enum cs_fixed_text source = cs_phase_source(phase);
    const char *text = cs_doc_phase_text(document, phase);
    cs_doc_add(document, cs_doc_span(document->report, length_of(phase)), CS_INK_BOLD, 0);
    cs_doc_add(document, source == CS_FIXED_TEXTS ? "" : cs_doc_fixed(document, source),
               CS_INK_FAINT, 0);
    cs_doc_add(document, to_measure ? FILLED(document, CS_T_FIRST_MEASURE, {"text", text}) : text,
               CS_INK_PLAIN, 0);
}

static void add_phases(struct cs_document *document, const struct cs_phases *phases,
                       bool to_measure)
{
    const struct cs_column columns[] = {
        {"", CS_ALIGN_END, 0}, {"", CS_ALIGN_START, 0}, {"", CS_ALIGN_START, 1}};
    size_t assumed = to_measure ? most_assumed(phases) : phases->count;
    cs_time left = 0;
    size_t n_left = 0;
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < phases->count; i++) {
        const struct cs_phase *phase = &phases->list[i];
        if (is_long(phases, i, ROWS)) {
            add_phase(document, phase, i == assumed);
        } else {
            left += length_of(phase);
            n_left += length_of(phase) > 0;
        }
    }
    if (n_left > 0) {
        cs_doc_add(document, cs_doc_span(document->report, left), CS_INK_PLAIN, 0);
        cs_doc_add(document, "", CS_INK_PLAIN, 0);
        cs_doc_add(
            document,
            FILLED(document, CS_T_FIRST_MORE_PHASES, {"count", cs_doc_number(document, n_left)}),
            CS_INK_FAINT, 0);
    }
}

/* What is waited for again and again is one phase. Moments are rounded, and then subtracted: so the
 * lengths add up to that of the outage. */
static const struct cs_phases *merged(struct cs_arena *arena, const struct cs_phases *phases,
                                      const struct cs_outage *outage)
{
    cs_time unit = cs_story_short_unit(outage->to - outage->from);
    struct cs_phases *sums = CS_NEW(arena, struct cs_phases);
    sums->list = CS_NEW_ARRAY(arena, struct cs_phase, phases->count + 1);
    for (size_t i = 0; i < phases->count; i++) {
        struct cs_phase phase = phases->list[i];
        phase.from = (phase.from - outage->from + unit / 2) / unit * unit;
        phase.to = (phase.to - outage->from + unit / 2) / unit * unit;
        size_t place = 0;
        while (place < sums->count && (strcmp(sums->list[place].label, phase.label) != 0 ||
                                       strcmp(sums->list[place].text, phase.text) != 0 ||
                                       sums->list[place].parallel != phase.parallel)) {
            place++;
        }
        if (place == sums->count) {
            sums->list[sums->count++] = phase;
        } else {
            sums->list[place].to += phase.to - phase.from; /* only its length counts here */
        }
    }
    return sums;
}

void cs_screen_phases(struct cs_document *document, const struct cs_summary *summary,
                      bool to_measure)
{
    const struct cs_outage *outage = summary->outage;
    const struct cs_served *lead = summary->services.lead;
    if (outage == NULL || outage->lasts) {
        return;
    }
    const struct cs_phases *phases = merged(
        document->arena, cs_phases_find(document->report->story, lead, outage), outage);
    if (phases->count > 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document,
                           lead->n_outages > 1 ? CS_T_FIRST_PHASES_OFTEN : CS_T_FIRST_PHASES,
                           {"name", cs_doc_short_names(document->arena, lead->told->name)},
                           {"span", cs_doc_span(document->report, outage->to - outage->from)}));
        add_phases(document, phases, to_measure);
    }
}
