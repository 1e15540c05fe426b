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

/* `letter` is that of the design, or NULL. Returns whether a verdict is undecided or uncertain. */
static bool add_rows(struct cs_document *document, const struct cs_sizing *sizing,
                     const char *letter)
{
    bool open = false;
    for (size_t i = 0; i < sizing->n_services * CS_SIZING_TARGET_KINDS; i++) {
        const struct cs_sizing_service *service = &sizing->services[i / CS_SIZING_TARGET_KINDS];
        enum cs_sizing_target_kind kind = (enum cs_sizing_target_kind)(i % CS_SIZING_TARGET_KINDS);
        const struct cs_sizing_service *judged = cs_judged(service, kind);
        enum cs_target_result result = cs_result_of_target(judged, kind);
        if (result == CS_TARGET_NONE) {
            continue;
        }
        open = open || (result == CS_TARGET_UNDECIDED && !cs_is_untested(judged, kind)) ||
               result == CS_TARGET_UNCERTAIN;
        cs_tell_cell(document,
                     cs_join(document, letter, ": ", cs_sizing_name(document, service->subject)));
        cs_tell_cell(document, cs_say_demand(document, service, kind));
        cs_doc_add(document, cs_say_standing(document, service, kind),
                   cs_standing_ink(cs_target_standing(service, kind)), 0);
        cs_tell_cell(document, say_found(document, judged, kind));
    }
    return open;
}

void cs_tell_targets(struct cs_document *document, const struct cs_sizing *const *sizings,
                     size_t count)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_FRONT_RESULT), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SIZE_TARGET_FOUND), CS_ALIGN_START, 3}};
    bool open = false;
    cs_doc_section(document, count == 1 ? "targets" : "all-targets", CS_T_TARGETS);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < count; i++) {
        open |= add_rows(document, sizings[i],
                         count == 1 ? NULL : cs_design_letter(document->arena, i));
    }
    cs_doc_drop_titled_if_empty(document);
    if (open) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_TARGETS_ARE));
    }
}

/* ---- Of the values of a setting ---- */

static const struct cs_sizing_service *find_judged(const struct cs_sizing *sizing,
                                                   const char *subject)
{
    return cs_judged(cs_sizing_find(sizing, subject), CS_SIZING_AVAILABILITY);
}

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
        if (cs_is_met(cs_target_standing(service, CS_SIZING_AVAILABILITY))) {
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
