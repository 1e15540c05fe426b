/* What a campaign came to. */
#include <string.h>

#include "language/english/advice.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/english/records.h"
#include "language/names.h"
#include "reports/campaigns/periods.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/campaigns/summary/parts.h"
#include "reports/run/advice.h"
#include "reports/run/report.h"
#include "vocabulary/software.h"

const char *cs_campaign_name(const struct cs_document *document, const char *subject)
{
    const char *name = cs_story_name(subject);
    if (cs_service_server(subject) != nullptr) {
        return cs_service_name(document->arena, document->cover->language, subject);
    }
    if (cs_is_part(subject, CS_PT_GROUP)) {
        return CS_SAID(document, CS_T_WHO_ROLE, {"name", name});
    }
    if (cs_is_part(subject, CS_PT_CLUSTER)) {
        return CS_SAID(document, CS_T_WHO_CLUSTER, {"name", name});
    }
    if (cs_is_part(subject, CS_PT_DATABASE)) {
        return CS_SAID(document, CS_T_WHO_DATABASE, {"name", name});
    }
    return cs_is_part(subject, CS_PT_NODE) ? CS_SAID(document, CS_T_WHO_NODE, {"name", name})
                                           : name;
}

const struct cs_campaign_process *
cs_campaign_failure(const struct cs_campaign_result *campaign_result, const char *name)
{
    for (size_t i = 0; i < campaign_result->n_processes; i++) {
        if (strcmp(campaign_result->processes[i].name, name) == 0) {
            return &campaign_result->processes[i];
        }
    }
    return nullptr;
}

void cs_tell_cell(struct cs_document *document, const char *text)
{
    cs_doc_add(document, text, CS_INK_PLAIN, 0);
}

const struct cs_campaign_service *
cs_campaign_result_headline(const struct cs_campaign_result *campaign_result)
{
    return campaign_result->headline < campaign_result->n_services
               ? &campaign_result->services[campaign_result->headline]
               : nullptr;
}

/* ---- The answer ---- */

static bool has_estimate(const struct cs_campaign_service *service)
{
    return service != nullptr && service->seen > 0 && service->availability.known &&
           service->downtime_us.known;
}

static void tell_estimate(struct cs_document *document, const struct cs_campaign_service *service)
{
    const struct cs_said share = cs_say_shares(document->arena, &service->availability);
    const struct cs_said span = cs_say_spans(document->arena, &service->downtime_us);
    cs_doc_text(document, CS_INK_BOLD,
                CS_SAID(document, CS_T_SIZE_WORKS_BETWEEN,
                        {"name", cs_campaign_name(document, service->subject)},
                        {"share", share.value}, {"low", share.low}, {"high", share.high},
                        {"nines", cs_say_nines(document->arena, service->availability.value)}));
    cs_doc_text(document, CS_INK_BOLD,
                CS_SAID(document, CS_T_SIZE_DOWN_BETWEEN, {"span", span.value}, {"low", span.low},
                        {"high", span.high}));
}

void cs_tell_missed(struct cs_document *document, const struct cs_campaign_result_missed *missed,
                    double years, enum cs_fixed_text what)
{
    struct cs_arena *arena = document->arena;
    const struct cs_hole holes[] = {{"done", cs_say_count(arena, years)},
                                    {"what", cs_doc_fixed(document, what)},
                                    {"share", cs_arena_printf(arena, "%g %%", missed->ppm / 1e4)},
                                    {"years", cs_say_count(arena, missed->years)}};
    if (missed->ppm > 0) {
        cs_doc_text(document, CS_INK_DOUBT,
                    cs_filled(arena, document->cover->language,
                              missed->years > 0 ? CS_T_SIZE_MISSED : CS_T_SIZE_MISSED_OPEN, holes,
                              CS_LEN(holes)));
    }
}

bool cs_campaign_is_assumed(const char *provenance)
{
    return provenance != nullptr && strcmp(provenance, "assumed") == 0;
}

const struct cs_campaign_process *
cs_same_failure_in(const struct cs_campaign_result *campaign_result,
                   const struct cs_campaign_process *process)
{
    const struct cs_campaign_process *found = cs_campaign_failure(campaign_result, process->name);
    for (size_t i = 0; found == nullptr && i < campaign_result->n_processes; i++) {
        const struct cs_campaign_process *it = &campaign_result->processes[i];
        found = strcmp(it->general_title, process->general_title) == 0 ? it : nullptr;
    }
    return found;
}

const char *cs_say_input(const struct cs_document *document, const char *title, const char *name,
                         bool of_repair)
{
    static const enum cs_fixed_text texts[2][2] = {{CS_T_FRONT_OWN_OFTEN, CS_T_SIZE_HOW_LONG},
                                                   {CS_T_FRONT_BETWEEN, CS_T_FRONT_REPAIR_AFTER}};
    struct cs_arena *arena = document->arena;
    const char *part = strstr(title, " (");
    const char *kind = part == nullptr ? title
                                       : cs_arena_text(arena, title, (size_t)(part - title));
    const char *plural = strcmp(title, name) == 0 ? kind : cs_plural_of(arena, kind);
    return cs_without_vendor(arena, CS_SAID(document, texts[plural != kind][of_repair],
                                            {"name", cs_join(document, plural, "", part)}));
}

const char *cs_say_guess(const struct cs_document *document, const struct cs_campaign_guess *guess)
{
    return guess->about == CS_GUESS_TAKEOVER
               ? guess->title
               : cs_say_input(document, guess->title, guess->name, guess->about == CS_GUESS_REPAIR);
}

/* ---- The whole ---- */

bool cs_tell_nothing_fails(struct cs_document *document,
                           const struct cs_campaign_result *const *results, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (cs_campaign_can_fail(results[i])) {
            return false;
        }
    }
    const char *subject = cs_campaign_result_headline(results[0])->subject;
    cs_doc_answer(
        document, CS_INK_DOUBT,
        CS_SAID(document, CS_T_SIZE_NOTHING_FAILS, {"name", cs_campaign_name(document, subject)}));
    return true;
}

struct cs_document *cs_campaign_document(struct cs_arena *arena,
                                         const struct cs_campaign_wish *wish,
                                         enum cs_fixed_text title, const char *scenario)
{
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    document->arena = arena;
    document->cover = wish->cover;
    document->is_screen = wish->detail <= CS_DETAIL_NORMAL;
    if (!document->is_screen) {
        document->title = wish->cover->title != nullptr
                              ? wish->cover->title
                              : CS_SAID(document, title, {"scenario", scenario});
    }
    return document;
}

bool cs_end_first_screen(struct cs_document *document)
{
    cs_tell_optional(document, CS_INK_FAINT,
                     document->is_screen ? cs_doc_fixed(document, CS_T_FIRST_MORE) : nullptr);
    return document->is_screen;
}

/* The first page has the first few, without the options that make the changes. */
static void tell_all_advice(struct cs_document *document, const struct cs_campaign_wish *wish)
{
    if (wish->pictured != nullptr) {
        cs_doc_advice_list(document, wish->pictured->advice, CS_T_SIZE_ALL_ADVICE,
                           CS_T_ADVICE_METHOD_YEARS);
    }
}

static void tell_appendix(struct cs_document *document,
                          const struct cs_campaign_result *campaign_result,
                          const struct cs_campaign_summary *summary,
                          const struct cs_campaign_wish *wish)
{
    cs_doc_part(document, cs_doc_fixed(document, CS_T_APPENDIX));
    cs_tell_errors(document, &campaign_result, 0, nullptr);
    tell_all_advice(document, wish);
    if (summary->limits.left_out != nullptr || wish->cover->sections.count > 0) {
        cs_tell_targets(document, &campaign_result, 1);
    }
    cs_tell_services(document, campaign_result, wish);
    cs_tell_budget(document, campaign_result, wish);
    cs_tell_influences(document, campaign_result, wish);
    cs_tell_rates(document, campaign_result);
    cs_tell_failure_sections(document, (struct cs_rated_designs){&campaign_result, 1, nullptr},
                             wish);
    cs_tell_worst(document, campaign_result, wish);
    cs_tell_method(document, &campaign_result, 1, wish);
}

struct cs_document *cs_tell_campaign(struct cs_arena *arena,
                                     const struct cs_campaign_result *campaign_result,
                                     const struct cs_campaign_wish *wish)
{
    struct cs_document *document = cs_campaign_document(arena, wish, CS_T_SIZE_TITLE,
                                                        campaign_result->title);
    const struct cs_campaign_summary *summary = cs_summarize_campaign(document, campaign_result);
    const bool is_quiet = wish->detail == CS_DETAIL_QUIET;
    const bool is_figure = is_quiet && has_estimate(cs_campaign_result_headline(campaign_result));
    if (!is_figure || summary->n_targets > 0) {
        cs_doc_headline(document, CS_INK_BOLD, summary->verdict.headline,
                        summary->verdict.sentence);
    }
    if (is_figure) {
        tell_estimate(document, cs_campaign_result_headline(campaign_result));
    }
    cs_tell_paragraphs(document, &summary->warnings);
    if (is_quiet) {
        return document;
    }
    if (summary->service != nullptr) {
        cs_tell_campaign_summary(document, summary,
                                 wish->pictured == nullptr ? nullptr : wish->pictured->advice);
    }
    if (cs_end_first_screen(document)) {
        return document;
    }
    if (summary->service != nullptr && wish->pictured != nullptr && !wish->cover->is_short) {
        cs_tell_periods(document, summary->service);
    }
    if (summary->service != nullptr && cs_wants_appendix(wish)) {
        tell_appendix(document, campaign_result, summary, wish);
    } else if (summary->service != nullptr && !wish->cover->is_short) {
        cs_tell_failure_sections(document, (struct cs_rated_designs){&campaign_result, 1, nullptr},
                                 wish);
    }
    cs_tell_commands(document, &campaign_result, 1);
    return document;
}

struct cs_document *cs_tell_result(struct cs_arena *arena,
                                   const struct cs_campaign_printable *result,
                                   const struct cs_campaign_wish *wish)
{
    struct cs_document *document = result->campaign_result != nullptr
                                       ? cs_tell_campaign(arena, result->campaign_result, wish)
                                   : result->comparison != nullptr
                                       ? cs_tell_comparison(arena, result->comparison, wish)
                                       : cs_tell_sweep(arena, result->sweep, wish);
    if (wish->pictured != nullptr && !cs_is_for_customer(wish)) {
        cs_doc_terms_section(document);
    }
    cs_bind_units(document);
    return document;
}
