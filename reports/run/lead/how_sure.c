/* The section "How sure this is": the assumptions on which the length of the outage depends. */
#include <string.h>

#include "language/english/lead.h"
#include "reports/run/lead/lead.h"
#include "reports/run/lead/page.h"
#include "reports/run/pages.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

/* What to measure first: a program start or boot that takes at least a quarter of the outage, or
 * else the whole outage. */
static const char *to_measure(const struct cs_report *report, const struct cs_outage_basis *basis)
{
    enum { LEAST_SHARE = 4 };
    const struct cs_phase *phase = basis->longest_assumed;
    const bool stands_out = LEAST_SHARE * basis->longest_length >=
                            basis->outage->to - basis->outage->from;
    const char *subject = phase->ended_by == nullptr ? nullptr : phase->ended_by->subject;
    const bool starts = strcmp(phase->name, "start") == 0 && cs_is_part(subject, CS_PT_COMPONENT);
    const char *program = starts ? cs_story_container(report->story, subject) : nullptr;
    const enum cs_fixed_text text = !stands_out                        ? CS_T_SURE_MEASURE
                                    : starts                           ? CS_T_SURE_START
                                    : strcmp(phase->name, "boot") == 0 ? CS_T_SURE_BOOT
                                                                       : CS_T_SURE_MEASURE;
    const char *range = cs_phase_range(report, phase);
    return FILLED(report, text,
                  {"name", starts ? cs_story_name(program != nullptr ? program : subject) : ""},
                  {"span", range != nullptr ? range : cs_doc_span(report, basis->longest_length)});
}

static void say_basis(const struct cs_summary *summary, bool has_caveat, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const char *const *texts = report->story->language->texts;
    const struct cs_outage_basis basis = cs_outage_basis_of(summary);
    const cs_time total = basis.assumed + basis.chosen + basis.documented + basis.measured;
    if (summary->course.occasion.situation == CS_SITUATION_CONFIGURATION) {
        cs_say_sentence(out, texts[CS_T_SURE_PROCEDURE]);
    } else if (report->story->is_real || summary->course.outage == nullptr) {
        cs_say_sentence(out, texts[CS_T_SURE_NO_OUTAGE]);
    } else if (summary->course.outage->lasts || basis.served == nullptr) {
        cs_say_sentence(
            out, texts[summary->course.outage->lasts ? CS_T_SURE_LASTING : CS_T_SURE_NO_OUTAGE]);
    } else if (2 * basis.chosen > total) {
        cs_say_sentence(
            out, FILLED(report, CS_T_SURE_CHOSEN, {"span", cs_doc_span(report, basis.chosen)}));
    } else if (4 * basis.assumed >= total && basis.assumed > 0) {
        cs_say_sentence(out, FILLED(report,
                                    basis.assumed == total        ? CS_T_SURE_ALL_ASSUMED
                                    : basis.served->n_outages > 1 ? CS_T_SURE_ASSUMED_LONGEST
                                                                  : CS_T_SURE_ASSUMED,
                                    {"span", cs_doc_span(report, basis.assumed)}));
        cs_say_sentence(out, to_measure(report, &basis));
    } else if (!has_caveat) {
        cs_say_sentence(
            out,
            texts[basis.measured > basis.documented ? CS_T_SURE_MEASURED : CS_T_SURE_DOCUMENTED]);
    }
}

void cs_doc_how_sure(struct cs_document *document, const struct cs_summary *summary)
{
    struct cs_text caveats = {0};
    for (size_t i = 0; i < summary->notices.count; i++) {
        const struct cs_statement *notice = &summary->notices.list[i];
        cs_say_sentence(&caveats, notice->is_assumption ? notice->text : nullptr);
    }
    struct cs_text text = {0};
    say_basis(summary, caveats.length > 0, &text);
    cs_say_sentence(&text, cs_text_keep(document->arena, &caveats));
    cs_doc_text(document, CS_INK_PLAIN,
                cs_without_vendor(document->arena, cs_text_keep(document->arena, &text)));
}
