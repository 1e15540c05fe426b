/* What a drill has measured, in sentences and tables. */
#include <string.h>

#include "language/english/drill.h"
#include "language/english/first.h"
#include "language/outcome/story.h"
#include "reports/drill/parts.h"
#include "reports/run/summary.h"

#define SAY CS_DRILL_SAY

static int urgency_of(const struct cs_measured_service *service)
{
    enum { QUIET, SIMULATED_ONLY, OUT, LONGER, LASTING };
    if (service->downtime.outages == 0) {
        return service->simulated.least > 0 ? SIMULATED_ONLY : QUIET;
    }
    return service->downtime.lasts ? LASTING : cs_drill_is_longer(service) ? LONGER : OUT;
}

const struct cs_measured_service *cs_drill_lead(const struct cs_measurement *measurement)
{
    const struct cs_measured_service *lead = nullptr;
    for (size_t i = 0; i < measurement->n_services; i++) {
        const struct cs_measured_service *it = &measurement->services[i];
        lead = lead == nullptr || urgency_of(it) > urgency_of(lead) ? it : lead;
    }
    return lead;
}

const char *cs_drill_name(const struct cs_document *document, const struct cs_poll_series *series)
{
    const char *subject = series->subject;
    if (cs_is_part(subject, CS_PT_CLIENT)) {
        return cs_service_name(document->arena, document->cover->language, subject);
    }
    return series->aspect == CS_POLLED_STATE
               ? cs_story_name(subject)
               : SAY(document,
                     series->aspect == CS_POLLED_SERVES ? CS_T_DRILL_WITH_DATABASES
                                                        : CS_T_DRILL_DATABASE,
                     {"name", cs_story_name(subject)});
}

bool cs_drill_is_longer(const struct cs_measured_service *service)
{
    return service->downtime.total.least > service->simulated.most;
}

const char *cs_drill_figure(const struct cs_document *document,
                            const struct cs_measured_service *service)
{
    const struct cs_polled_downtime *down = &service->downtime;
    if (down->outages == 0) {
        return cs_doc_fixed(document, down->has_gaps ? CS_T_DRILL_NONE_SEEN : CS_T_FIRST_NONE);
    }
    if (down->lasts) {
        return SAY(document, CS_T_DRILL_AT_LEAST,
                   {"span", cs_polled_span(document->arena, down->total.least)});
    }
    return down->has_gaps ? cs_polled_bounds(document->arena, down->total)
                          : cs_polled_span(document->arena, down->likely);
}

const char *cs_drill_range(const struct cs_document *document,
                           const struct cs_measured_service *service)
{
    if (service->simulated.most == CS_NEVER) {
        return SAY(document, CS_T_DRILL_AT_LEAST,
                   {"span", cs_polled_span(document->arena, service->simulated.least)});
    }
    return service->simulated.most == 0 ? cs_doc_fixed(document, CS_T_FIRST_NONE)
                                        : cs_polled_bounds(document->arena, service->simulated);
}

/* ---- Sentences ---- */

const char *cs_drill_headline(const struct cs_document *document,
                              const struct cs_measurement *measurement)
{
    const struct cs_measured_service *lead = cs_drill_lead(measurement);
    if (lead == nullptr || lead->downtime.outages == 0) {
        return cs_doc_fixed(document, measurement->polls->n_series == 0 ? CS_T_DRILL_NO_POLLS
                                      : lead == nullptr                 ? CS_T_DRILL_NO_SERVICE
                                                                        : CS_T_DRILL_NO_OUTAGE);
    }
    return SAY(document,
               lead->downtime.lasts         ? CS_T_DRILL_STILL_OUT
               : lead->downtime.outages > 1 ? CS_T_DRILL_OUT_OFTEN
                                            : CS_T_DRILL_OUT,
               {"name", cs_drill_name(document, lead->series)},
               {"count", cs_doc_number(document, lead->downtime.outages)},
               {"span", cs_drill_figure(document, lead)});
}

static const char *limit_of(const struct cs_document *document,
                            const struct cs_polled_verdict *target)
{
    return cs_polled_span(document->arena, target->expect->value);
}

const char *cs_drill_comparison(const struct cs_document *document,
                                const struct cs_measurement *measurement)
{
    const struct cs_measured_service *lead = cs_drill_lead(measurement);
    struct cs_text text = {0};
    if (lead == nullptr || lead->downtime.outages == 0) {
        return lead == nullptr || lead->simulated.least == 0
                   ? ""
                   : SAY(document, CS_T_DRILL_ONLY_SIMULATED,
                         {"name", cs_drill_name(document, lead->series)},
                         {"range", cs_drill_range(document, lead)});
    }
    const bool is_shorter = lead->downtime.total.most < lead->simulated.least;
    const bool is_outside = lead->downtime.likely < lead->simulated.least - CS_SECOND / 2 ||
                            lead->downtime.likely - CS_SECOND / 2 > lead->simulated.most;
    const enum cs_fixed_text how = lead->simulated.most == 0                ? CS_T_DRILL_UNEXPECTED
                                   : cs_drill_is_longer(lead)               ? CS_T_DRILL_LONGER
                                   : is_shorter                             ? CS_T_DRILL_SHORTER
                                   : is_outside && !lead->downtime.has_gaps ? CS_T_DRILL_NEARLY
                                                                            : CS_T_DRILL_WITHIN;
    if (!lead->downtime.lasts && (how != CS_T_DRILL_WITHIN || !lead->downtime.has_gaps)) {
        cs_say_sentence(&text, SAY(document, how, {"range", cs_drill_range(document, lead)}));
    }
    if (lead->target != nullptr && lead->target->verdict != CS_VERDICT_UNDECIDED) {
        cs_say_sentence(&text,
                        SAY(document,
                            lead->target->verdict == CS_VERDICT_PASS ? CS_T_DRILL_TARGET_MET
                                                                     : CS_T_DRILL_TARGET_MISSED,
                            {"span", limit_of(document, lead->target)}));
    }
    return cs_text_keep(document->arena, &text);
}

static void say_count(const struct cs_document *document, struct cs_text *out,
                      enum cs_fixed_text text, size_t count, size_t total)
{
    if (count > 0) {
        cs_say_sentence(out, SAY(document, text, {"count", cs_doc_number(document, count)},
                                 {"total", cs_doc_number(document, total)}));
    }
}

const char *cs_drill_limits(const struct cs_document *document,
                            const struct cs_measurement *measurement)
{
    const struct cs_polled_judgement *all = measurement->judgement;
    struct cs_map *named = cs_map_new(document->arena, all->count + 1);
    struct cs_few_names names = {0};
    for (const struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        if (it->is_watched || !(it->is_target || it->is_loss_target)) {
            continue;
        }
        const char *subject = it->expect->subject;
        const char *name = it->is_loss_target ? cs_doc_fixed(document, CS_T_DRILL_LOST_DATA)
                           : cs_is_part(subject, CS_PT_CLIENT)
                               ? cs_client_types[cs_client_of(subject)].name
                               : cs_story_name(subject);
        if (cs_map_find(named, name, 0) == 0) {
            cs_map_put(named, name, 1);
            cs_few_names_add(&names, name);
        }
    }
    struct cs_text text = {0};
    if (names.count > 0 && measurement->polls->n_series > 0) {
        cs_say_sentence(
            &text, cs_few_names_fill(measurement->simulated, CS_T_DRILL_TARGETS_UNWATCHED, &names));
    }
    return cs_text_keep(document->arena, &text);
}

const char *cs_drill_score(const struct cs_document *document,
                           const struct cs_measurement *measurement)
{
    const struct cs_polled_judgement *all = measurement->judgement;
    const size_t passed = all->of[CS_VERDICT_PASS], failed = all->of[CS_VERDICT_FAIL];
    size_t unwatched = 0; /* and not left out */
    for (size_t i = 0; i < all->count; i++) {
        unwatched += !all->list[i].is_watched && all->list[i].verdict == CS_VERDICT_UNDECIDED;
    }
    const size_t open = all->of[CS_VERDICT_UNDECIDED];
    struct cs_text text = {0};
    cs_say_sentence(
        &text, measurement->polls->is_complete ? nullptr : cs_doc_fixed(document, CS_T_DRILL_CUT));
    say_count(document, &text, CS_T_DRILL_FAILED, failed, passed + failed);
    say_count(document, &text,
              open + all->unwatched == 0 ? CS_T_DRILL_PASSED_ALL : CS_T_DRILL_PASSED,
              failed == 0 ? passed : 0, 0);
    cs_say_sentence(&text, passed + failed == 0 ? cs_doc_fixed(document, CS_T_DRILL_NOTHING_DECIDED)
                                                : nullptr);
    say_count(document, &text, CS_T_DRILL_UNDECIDED, passed + failed == 0 ? 0 : open - unwatched,
              0);
    if (measurement->polls->n_series > 0) {
        say_count(document, &text, unwatched > 0 ? CS_T_DRILL_UNWATCHED : CS_T_DRILL_LEFT_OUT,
                  cs_drill_check_count(document->arena, all), 0);
    }
    cs_say_sentence(&text, cs_drill_limits(document, measurement));
    return cs_text_keep(document->arena, &text);
}

/* ---- Tables ---- */

static void add_service(struct cs_document *document, const struct cs_measured_service *it,
                        bool has_targets)
{
    cs_doc_add(document, cs_drill_name(document, it->series), CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_drill_figure(document, it), CS_INK_BOLD, 0);
    cs_doc_add(document, cs_drill_range(document, it), CS_INK_PLAIN, 0);
    if (it->target != nullptr) {
        const enum cs_verdict verdict = it->target->verdict;
        cs_doc_add(document,
                   SAY(document,
                       verdict == CS_VERDICT_PASS   ? CS_T_DRILL_LIMIT_MET
                       : verdict == CS_VERDICT_FAIL ? CS_T_DRILL_LIMIT_MISSED
                                                    : CS_T_DRILL_LIMIT_OPEN,
                       {"span", limit_of(document, it->target)}),
                   cs_drill_ink(verdict), 0);
    } else if (has_targets) {
        cs_doc_add(document, "", CS_INK_PLAIN, 0);
    }
}

/* The table has the total of the outages, but a target is for the longest. */
static void add_longest(struct cs_document *document, const struct cs_measured_service *it)
{
    const struct cs_polled_downtime *down = &it->downtime;
    if (down->outages > 1 && it->target != nullptr) {
        cs_doc_text(
            document, CS_INK_PLAIN,
            SAY(document, CS_T_DRILL_LONGEST, {"name", cs_drill_name(document, it->series)},
                {"span", down->has_gaps ? cs_polled_bounds(document->arena, down->longest)
                                        : cs_polled_span(document->arena, down->likely_longest)}));
    }
}

void cs_drill_services(struct cs_document *document, const struct cs_measurement *measurement)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DRILL_SERVICE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_DRILL_MEASURED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DRILL_SIMULATED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DRILL_TARGET), CS_ALIGN_START, 0}};
    bool has_targets = false;
    for (size_t i = 0; i < measurement->n_services; i++) {
        has_targets = has_targets || measurement->services[i].target != nullptr;
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_targets);
    for (size_t i = 0; i < measurement->n_services; i++) {
        add_service(document, &measurement->services[i], has_targets);
    }
    (void)cs_doc_drop_if_empty(document);
    for (size_t i = 0; i < measurement->n_services; i++) {
        add_longest(document, &measurement->services[i]);
    }
    bool is_named[CS_CLIENT_TYPES] = {false};
    struct cs_text names = {0};
    for (size_t i = 0; i < measurement->n_services; i++) {
        const char *subject = measurement->services[i].series->subject;
        is_named[cs_is_part(subject, CS_PT_CLIENT) ? cs_client_of(subject) : 0] |= cs_is_part(
            subject, CS_PT_CLIENT);
    }
    for (int rank = 0; rank <= CS_SERVICE_OTHER; rank++) { /* each kind once, by importance */
        for (size_t i = 0; i < measurement->n_unwatched; i++) {
            const enum cs_client_id type = cs_client_of(measurement->unwatched[i]);
            if ((int)cs_service_class_of(measurement->unwatched[i]) == rank && !is_named[type]) {
                is_named[type] = true;
                cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ",
                               cs_client_types[type].name);
            }
        }
    }
    if (names.length > 0) {
        cs_doc_text(document, CS_INK_FAINT,
                    SAY(document, CS_T_DRILL_NOT_WATCHED,
                        {"names", cs_text_keep(document->arena, &names)}));
    }
}

/* ---- How sure this is ---- */

/* "2027-01-05 10:00" */
static const char *start_text(struct cs_arena *arena, const char *started)
{
    enum { DAY = 10, MINUTE = 5 };
    return strspn(started, "0123456789-:TZ") > DAY + MINUTE && started[DAY] == 'T'
               ? cs_arena_printf(arena, "%.*s %.*s", DAY, started, MINUTE, started + DAY + 1)
               : started;
}

void cs_drill_certainty(struct cs_document *document, const struct cs_measurement *measurement)
{
    struct cs_arena *arena = document->arena;
    const struct cs_polls *polls = measurement->polls;
    const struct cs_measured_service *lead = cs_drill_lead(measurement);
    struct cs_text text = {0};
    cs_say_sentence(&text,
                    SAY(document, CS_T_DRILL_METHOD, {"time", start_text(arena, polls->started)},
                        {"length", cs_polled_span(arena, polls->end)},
                        {"interval", cs_polled_span(arena, polls->interval)}));
    if (lead != nullptr && lead->downtime.outages > 0 && !lead->downtime.lasts &&
        !lead->downtime.has_gaps) {
        cs_say_sentence(&text, SAY(document, CS_T_DRILL_ERROR,
                                   {"name", cs_drill_name(document, lead->series)},
                                   {"least", cs_polled_span(arena, lead->downtime.total.least)},
                                   {"most", cs_polled_span(arena, lead->downtime.total.most)}));
    }
    if (lead != nullptr) {
        cs_say_sentence(&text, SAY(document, CS_T_DRILL_ONE_RUN,
                                   {"count", cs_doc_number(document, measurement->runs)}));
    }
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(arena, &text));
    cs_drill_probe_failures(document, polls);
}

void cs_drill_probe_failures(struct cs_document *document, const struct cs_polls *polls)
{
    for (size_t k = 0; k < polls->n_probes; k++) {
        const struct cs_poll_probe *it = &polls->probes[k];
        if (it->unknown > 0) {
            cs_doc_text(document, CS_INK_DOUBT,
                        SAY(document, CS_T_DRILL_PROBE_FAILED, {"name", it->name},
                            {"count", cs_doc_number(document, it->unknown)},
                            {"total", cs_doc_number(document, it->polls)},
                            {"text", it->why == nullptr ? "" : it->why}));
        }
    }
}
