/* How much of the answer is chance. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/report.h"
#include "language/english/timeline.h"
#include "reports/run/spread.h"

enum { MOST_ENDS = 3 };

/* "1 min 44 s"; "47 min, ongoing"; "none". */
static const char *time_text(const struct cs_document *document, struct cs_spread_time time)
{
    const struct cs_report *report = document->report;
    struct cs_text span = {0};
    if (time.out == 0) {
        return cs_doc_fixed(document, CS_T_NONE);
    }
    cs_story_short_span(report->story, time.out, &span);
    const char *text = time.lasts ? CS_FILLED(document->arena, report->cover->language,
                                              CS_T_PICTURE_STILL_OUT, {"span", span.bytes})
                                  : cs_arena_text(document->arena, span.bytes, span.length);
    cs_text_free(&span);
    return text;
}

/* One end of a range, rounded as the run's own figure is. */
static const char *length_text(const struct cs_report *report, struct cs_spread_time time)
{
    const struct cs_story *story = report->story;
    if (time.lasts || time.out == 0) {
        return story->language->texts[time.lasts ? CS_T_FIRST_TO_THE_END : CS_T_FIRST_NONE];
    }
    struct cs_text span = {0};
    cs_story_short_span(story, time.out, &span);
    return cs_text_keep(story->arena, &span);
}

/* Of sorted times. */
static const char *range_of(const struct cs_report *report, const struct cs_spread_time *times)
{
    const struct cs_story *story = report->story;
    size_t tail = cs_spread_tail(report->spread);
    const struct cs_spread_time from = times[tail];
    const struct cs_spread_time to = times[report->spread->count - 1 - tail];
    const char *texts[] = {length_text(report, from), length_text(report, to)};
    if (strcmp(texts[0], texts[1]) == 0) {
        return texts[0];
    }
    if (from.out == 0 && to.lasts) {
        return story->language->texts[CS_T_SPREAD_ANYTHING];
    }
    return CS_FILLED(story->arena, story->language, from.out == 0 ? CS_T_FIRST_UP_TO : CS_T_FROM_TO,
                     {"from", texts[0]}, {"to", texts[1]});
}

const char *cs_doc_range(const struct cs_report *report, const struct cs_spread_service *service)
{
    return range_of(report, service->times);
}

const char *cs_doc_longest_range(const struct cs_report *report,
                                 const struct cs_spread_service *service)
{
    return range_of(report, cs_spread_longest(report->story->arena, report->spread, service));
}

const struct cs_spread_service *cs_spread_find(const struct cs_spread *spread, const char *id)
{
    for (size_t i = 0; spread != nullptr && i < spread->n_services; i++) {
        if (strcmp(spread->services[i].id, id) == 0) {
            return &spread->services[i];
        }
    }
    return nullptr;
}

static void add_time(struct cs_document *document, struct cs_spread_time time, enum cs_ink ink)
{
    cs_doc_add(document, time_text(document, time), ink, 0);
}

/* Services that had the same in every run are told once. */
static const char *names_of(const struct cs_document *document, size_t first)
{
    const struct cs_spread *spread = document->report->spread;
    struct cs_text names = {0};
    for (size_t i = first; i < spread->n_services; i++) {
        if (spread->services[i].alike == first) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", spread->services[i].name);
        }
    }
    return cs_text_keep(document->arena, &names);
}

static void add_row(struct cs_document *document, size_t place)
{
    const struct cs_spread *spread = document->report->spread;
    const struct cs_spread_service *service = &spread->services[place];
    const struct cs_spread_time longest = service->times[spread->count - 1];
    size_t tail = cs_spread_tail(spread);
    if (service->alike != place || (longest.out == 0 && service->own.out == 0)) {
        return;
    }
    cs_doc_add(document, names_of(document, place), CS_INK_BOLD, 0);
    add_time(document, service->own, CS_INK_PLAIN);
    if (tail == 0) {
        add_time(document, service->times[0], CS_INK_PLAIN);
    } else {
        add_time(document, cs_spread_median(spread, service), CS_INK_PLAIN);
        const char *from = time_text(document, service->times[tail]);
        const char *to = time_text(document, service->times[spread->count - 1 - tail]);
        const char *range = strcmp(from, to) == 0
                                ? from
                                : cs_arena_printf(document->arena, "%s \xe2\x80\x93 %s", from, to);
        cs_doc_add(document, range, CS_INK_BOLD, 0);
    }
    add_time(document, longest, CS_INK_PLAIN);
}

static void begin_table(struct cs_document *document)
{
    const struct cs_spread *spread = document->report->spread;
    const struct cs_language *language = document->report->cover->language;
    size_t tail = cs_spread_tail(spread);
    const char *count = cs_doc_number(document, spread->count);
    const char *most = CS_FILLED(document->arena, language, CS_T_SPREAD_MOST,
                                 {"most", cs_doc_number(document, spread->count - 2 * tail)},
                                 {"count", count});
    const struct cs_column what = {cs_doc_fixed(document, CS_T_COMPONENT), CS_ALIGN_START, 1};
    const struct cs_column own = {cs_doc_fixed(document, CS_T_SPREAD_OWN), CS_ALIGN_END, 0};
    const struct cs_column longest = {cs_doc_fixed(document, CS_T_SPREAD_LONGEST), CS_ALIGN_END, 0};
    const struct cs_column many[] = {what,
                                     own,
                                     {cs_doc_fixed(document, CS_T_MEDIAN), CS_ALIGN_END, 0},
                                     {most, CS_ALIGN_END, 0},
                                     longest};
    const struct cs_column few[] = {
        what, own, {cs_doc_fixed(document, CS_T_SPREAD_SHORTEST), CS_ALIGN_END, 0}, longest};
    cs_doc_table(document,
                 CS_FILLED(document->arena, language, CS_T_SPREAD_TIMES, {"count", count}),
                 tail == 0 ? few : many, tail == 0 ? CS_LEN(few) : CS_LEN(many));
}

/* Both runs end without some services, but not without the same. */
static const char *other_services(const struct cs_document *document,
                                  const struct cs_spread_end *end)
{
    return CS_FILLED(document->arena, document->report->cover->language,
                     end->lost[0] == '\0'       ? CS_T_SPREAD_RETURNED
                     : end->returned[0] == '\0' ? CS_T_SPREAD_LOST
                                                : CS_T_SPREAD_EXCHANGED,
                     {"returned", end->returned}, {"lost", end->lost});
}

/* In what an end differs from that of the report's own run. */
static const char *what_came(const struct cs_document *document, const struct cs_spread_end *end)
{
    const struct cs_spread_end *own = &document->report->spread->own;
    if (end->answer == own->answer && end->undone == own->undone && end->still_out[0] != '\0' &&
        own->still_out[0] != '\0' && strcmp(end->still_out, own->still_out) != 0) {
        return other_services(document, end);
    }
    struct cs_text text = {0};
    bool is_met = end->answer == CS_T_ANSWER_PASS && own->answer == CS_T_ANSWER_FAIL_EXPECTED;
    bool other_work = end->undone != own->undone && end->answer != CS_T_ANSWER_PASS_UNDONE;
    if (!other_work || end->answer != CS_T_ANSWER_PASS) { /* what held is no difference */
        cs_text_puts(&text, cs_doc_fixed(document, is_met ? CS_T_SPREAD_ALL_MET : end->answer));
    }
    if (other_work) {
        cs_text_printf(&text, "%s%s", text.length == 0 ? "" : "; ",
                       cs_doc_fixed(document, end->undone ? CS_T_SPREAD_UNDONE : CS_T_SPREAD_DONE));
    }
    if (strcmp(end->still_out, own->still_out) != 0) {
        if (end->still_out[0] == '\0') {
            cs_text_printf(&text, "; %s", cs_doc_fixed(document, CS_T_SPREAD_ALL_BACK));
        } else {
            cs_text_puts(&text, ". ");
            CS_FILL(&text, document->report->cover->language, CS_T_SUMMARY_STILL,
                    {"names", end->still_out});
        }
    }
    return cs_text_keep(document->arena, &text);
}

const char *cs_doc_spread_other(const struct cs_document *document, const struct cs_spread_end *end)
{
    return CS_FILLED(document->arena, document->report->cover->language, CS_T_SPREAD_OTHER,
                     {"runs", cs_doc_number(document, end->count)},
                     {"count", cs_doc_number(document, document->report->spread->count)},
                     {"what", what_came(document, end)});
}

static void tell_ends(struct cs_document *document)
{
    const struct cs_spread *spread = document->report->spread;
    const struct cs_language *language = document->report->cover->language;
    size_t told = 0;
    size_t left = 0; /* runs */
    for (size_t i = 0; i < spread->n_ends; i++) {
        const struct cs_spread_end *end = &spread->ends[i];
        if (!cs_spread_differs(spread, end)) {
            continue;
        }
        if (told < MOST_ENDS) {
            cs_doc_text(document, CS_INK_DOUBT, cs_doc_spread_other(document, end));
            cs_doc_command(document, cs_arena_printf(document->arena, "%s --replication %zu",
                                                     spread->command, end->first));
            told++;
        } else {
            left += end->count;
        }
    }
    if (told == 0) {
        cs_doc_text(document, CS_INK_GOOD,
                    CS_FILLED(document->arena, language, CS_T_SPREAD_SAME,
                              {"count", cs_doc_number(document, spread->count)}));
    }
    if (left > 0) {
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_FILLED(document->arena, language, CS_T_SPREAD_MORE,
                              {"runs", cs_doc_number(document, left)}));
    }
}

void cs_doc_spread(struct cs_document *document)
{
    const struct cs_spread *spread = document->report->spread;
    if (spread == nullptr) {
        return;
    }
    begin_table(document);
    cs_doc_set_depth(document, CS_DEPTH_MORE); /* the range stands beside each result */
    for (size_t i = 0; i < spread->n_services; i++) {
        add_row(document, i);
    }
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_GOOD,
                    CS_FILLED(document->arena, document->report->cover->language,
                              CS_T_SPREAD_NOBODY,
                              {"count", cs_doc_number(document, spread->count)}));
    }
    tell_ends(document);
}
