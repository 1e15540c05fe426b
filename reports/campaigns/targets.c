/* Targets for the availability of services: met or missed, and what that rests on. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "reports/campaigns/summary/parts.h"

const char *cs_say_target(struct cs_arena *arena, double share)
{
    return cs_arena_printf(arena, "%g %%", round(share * 1e6) / 1e4);
}

/* ---- All of them ---- */

bool cs_sizing_has_one_limit(const struct cs_sizing_target *target)
{
    for (int type = 0; !target->is_split && type < CS_AFTER_TYPES; type++) {
        if (target->after_us[type] > 0) {
            return false;
        }
    }
    return target->longest_us > 0;
}

/* What the simulation found for a target. */
static const char *say_found(const struct cs_document *document,
                             const struct cs_sizing_service *service,
                             enum cs_sizing_target_kind kind)
{
    if (kind == CS_SIZING_AVAILABILITY) {
        const struct cs_said share = cs_say_shares(document->arena, &service->availability);
        return share.low == NULL ? "?"
               : service->seen == 0
                   ? CS_SAID(
                         document, CS_T_SIZE_AT_LEAST,
                         {"share", cs_say_share_below(document->arena, service->availability.low)})
                   : CS_SAID(document, CS_T_SIZE_MORE_BETWEEN, {"value", share.value},
                             {"low", share.low}, {"high", share.high});
    }
    double yearly = cs_exceeded(service, kind);
    if (cs_is_untested(service, kind)) {
        return cs_doc_fixed(document,
                            kind == CS_SIZING_DATA_LOSS && service->target.are_backups_unknown
                                ? CS_T_SIZE_UNTESTED_WHY_BACKUPS
                                : CS_T_SIZE_UNTESTED_WHY);
    }
    return yearly > 0 ? CS_SAID(document, CS_T_SIZE_TARGET_EXCEEDED,
                                {"often", cs_say_exceeded(document, service, kind)})
                      : cs_doc_fixed(document, CS_T_SIZE_TARGET_KEPT);
}

void cs_tell_targets(struct cs_document *document, const struct cs_sizing *sizing)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_FRONT_RESULT), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SIZE_TARGET_FOUND), CS_ALIGN_START, 3}};
    bool any = false, open = false;
    for (size_t i = 0; i < sizing->n_services * CS_SIZING_TARGET_KINDS; i++) {
        const struct cs_sizing_service *service = &sizing->services[i / CS_SIZING_TARGET_KINDS];
        enum cs_sizing_target_kind kind = (enum cs_sizing_target_kind)(i % CS_SIZING_TARGET_KINDS);
        enum cs_target_result result = cs_result_of_target(service, kind);
        if (result == CS_TARGET_NONE) {
            continue;
        }
        if (!any) {
            cs_doc_section(document, "targets", CS_T_TARGETS);
            cs_doc_table(document, NULL, columns, CS_LEN(columns));
        }
        any = true;
        open = open || (result == CS_TARGET_UNDECIDED && !cs_is_untested(service, kind)) ||
               result == CS_TARGET_UNCERTAIN;
        cs_tell_cell(document, cs_sizing_name(document, service->subject));
        cs_tell_cell(document, cs_say_demand(document, service, kind));
        cs_doc_add(document, cs_say_standing(document, service, kind),
                   cs_standing_ink(cs_target_standing(service, kind)), 0);
        cs_tell_cell(document, say_found(document, service, kind));
    }
    if (open) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_TARGETS_ARE));
    }
}

/* ---- Of several designs ---- */

static const struct cs_sizing_service *find_judged(const struct cs_sizing *sizing,
                                                   const char *subject)
{
    return cs_judged(cs_sizing_find(sizing, subject), CS_SIZING_AVAILABILITY);
}

/* Whether it is as available as wanted with the failure rates that the design has. */
static bool is_met(const struct cs_sizing_service *service)
{
    return service->availability.low >= service->target.availability;
}

/* The target of the service if all designs that have one have the same; else NULL. */
static const char *say_common_target(const struct cs_document *document,
                                     const struct cs_sizing_comparison *comparison,
                                     const char *subject)
{
    double common = 0;
    for (size_t i = 0; i < comparison->n_designs; i++) {
        const struct cs_sizing_service *service = find_judged(comparison->designs[i], subject);
        double target = service == NULL ? 0 : service->target.availability;
        if (target > 0 && common > 0 && target != common) {
            return NULL;
        }
        common = target > 0 ? target : common;
    }
    return common > 0 ? cs_say_target(document->arena, common) : NULL;
}

/* The designs with this result, and of uncertain ones those that do or do not meet the target. */
static void list_designs(struct cs_document *document,
                         const struct cs_sizing_comparison *comparison, const char *subject,
                         enum cs_target_result result, bool met, struct cs_text *out)
{
    struct cs_text names = {0};
    enum cs_fixed_text text = result == CS_TARGET_MET         ? CS_T_SIZE_TARGET_MET_BY
                              : result == CS_TARGET_MISSED    ? CS_T_SIZE_TARGET_MISSED_BY
                              : result == CS_TARGET_UNDECIDED ? CS_T_SIZE_TARGET_UNDECIDED_BY
                              : met                           ? CS_T_SIZE_TARGET_MET_BY_IF
                                                              : CS_T_SIZE_TARGET_MISSED_BY_IF;
    for (size_t i = 0; i < comparison->n_designs; i++) {
        const struct cs_sizing_service *service = find_judged(comparison->designs[i], subject);
        if (service != NULL && service->target.result == result &&
            (result != CS_TARGET_UNCERTAIN || is_met(service) == met)) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ",
                           cs_design_letter(document->arena, i));
        }
    }
    if (names.length > 0) {
        cs_text_printf(out, "%s%s", out->length == 0 ? "" : "; ",
                       CS_SAID(document, text, {"names", names.bytes}));
    }
    cs_text_free(&names);
}

void cs_tell_targets_of_designs(struct cs_document *document,
                                const struct cs_sizing_comparison *comparison, const char *subject)
{
    static const struct {
        enum cs_target_result result;
        bool met;
    } all[] = {{CS_TARGET_MET, true},
               {CS_TARGET_UNCERTAIN, true},
               {CS_TARGET_MISSED, false},
               {CS_TARGET_UNCERTAIN, false},
               {CS_TARGET_UNDECIDED, false}};
    const char *common = say_common_target(document, comparison, subject);
    struct cs_text results = {0};
    for (size_t i = 0; i < CS_LEN(all); i++) {
        list_designs(document, comparison, subject, all[i].result, all[i].met, &results);
    }
    if (results.length > 0) {
        const char *name = cs_sizing_name(document, subject);
        cs_doc_text(document, CS_INK_BOLD,
                    common == NULL ? CS_SAID(document, CS_T_SIZE_TARGETS_DESIGNS, {"name", name},
                                             {"results", results.bytes})
                                   : CS_SAID(document, CS_T_SIZE_TARGET_DESIGNS, {"name", name},
                                             {"target", common}, {"results", results.bytes}));
    }
    cs_text_free(&results);
}

/* ---- Of the values of a setting ---- */

/* The values with which the target is undecided; "": there are none. */
static const char *undecided_values(const struct cs_document *document,
                                    const struct cs_sizing_sweep *sweep, const char *subject)
{
    struct cs_short_list values = {0};
    for (size_t i = 0; i < sweep->n_steps; i++) {
        const struct cs_sizing_service *service = find_judged(sweep->steps[i].sizing, subject);
        if (service != NULL && service->target.result == CS_TARGET_UNDECIDED) {
            cs_short_list_add(document, &values,
                              sweep->paths[1] == NULL
                                  ? sweep->steps[i].values[0]
                                  : cs_sweep_setting(document, sweep, &sweep->steps[i]));
        }
    }
    return values.count == 0 ? "" : cs_short_list_text(document, &values);
}

void cs_tell_sweep_target(struct cs_document *document, const struct cs_sizing_sweep *sweep,
                          const char *subject)
{
    const struct cs_sizing_service *first_service = find_judged(sweep->steps[0].sizing, subject);
    size_t count = 0, first = sweep->n_steps, last = 0;
    bool uncertain = false;
    if (first_service == NULL || first_service->target.result == CS_TARGET_NONE) {
        return;
    }
    for (size_t i = 0; i < sweep->n_steps; i++) {
        const struct cs_sizing_service *service = find_judged(sweep->steps[i].sizing, subject);
        uncertain = uncertain || (service != NULL && service->target.result == CS_TARGET_UNCERTAIN);
        if (service != NULL && service->availability.known && is_met(service)) {
            first = count == 0 ? i : first;
            last = i;
            count++;
        }
    }
    bool in_a_row = sweep->paths[1] == NULL && count == last - first + 1;
    const char *open = undecided_values(document, sweep, subject);
    enum cs_fixed_text text = count == 0 && open[0] != '\0' ? CS_T_SIZE_TARGET_NOWHERE_YET
                              : count == 0                  ? CS_T_SIZE_TARGET_NOWHERE
                              : count == sweep->n_steps     ? CS_T_SIZE_TARGET_ALWAYS
                              : in_a_row && last + 1 == sweep->n_steps ? CS_T_SIZE_TARGET_FROM
                              : in_a_row && first == 0                 ? CS_T_SIZE_TARGET_UP_TO
                                                                       : CS_T_SIZE_TARGET_SOME;
    /* Of servers that differ, the worst class decides. */
    const struct cs_sizing_service *judged = find_judged(sweep->steps[last].sizing, subject);
    const char *name = judged != cs_sizing_find(sweep->steps[last].sizing, subject)
                           ? judged->name
                           : cs_sizing_name(document, subject);
    size_t edge = text == CS_T_SIZE_TARGET_FROM ? first : last;
    const char *said = CS_SAID(
        document, text, {"name", name},
        {"target", cs_say_target(document->arena, first_service->target.availability)},
        {"value", sweep->steps[edge].values[0]}, {"count", cs_say_whole(document->arena, count)},
        {"total", cs_say_whole(document->arena, sweep->n_steps)});
    cs_doc_text(document, CS_INK_BOLD,
                uncertain ? cs_arena_printf(document->arena, "%s %s", said,
                                            cs_doc_fixed(document, CS_T_SIZE_TARGET_RATES))
                          : said);
    if (open[0] != '\0') {
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_SAID(document, CS_T_SIZE_TARGET_VALUES_OPEN, {"values", open}));
    }
}
