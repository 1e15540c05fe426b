/* Targets for the availability of services: met or missed, and what that rests on. */
#include <math.h>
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

void cs_tell_targets(struct cs_document *document, const struct cs_sizing *const *sizings,
                     size_t count)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_FRONT_RESULT), CS_ALIGN_START, 3}};
    cs_doc_section(document, "all-targets", CS_T_TARGETS);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t d = 0; d < count; d++) {
        const char *letter = count == 1 ? NULL : cs_design_letter(document->arena, d);
        for (size_t i = 0; i < sizings[d]->n_services * CS_SIZING_TARGET_KINDS; i++) {
            const struct cs_sizing_service *it = &sizings[d]->services[i / CS_SIZING_TARGET_KINDS];
            const enum cs_sizing_target_kind kind = i % CS_SIZING_TARGET_KINDS;
            if (cs_target_standing(it, kind) != CS_STANDING_NONE) {
                cs_tell_cell(document, cs_join(document, letter, ": ",
                                               cs_service_label(document, it->subject)));
                cs_tell_cell(document, cs_say_demand(document, it, kind));
                cs_doc_add(document, cs_say_standing(document, it, kind),
                           cs_standing_ink(cs_target_standing(it, kind)), 0);
            }
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

/* ---- Of the values of a setting ---- */

static const struct cs_sizing_service *find_judged(const struct cs_sizing *sizing,
                                                   const char *subject)
{
    return cs_judged(cs_sizing_find(sizing, subject), CS_SIZING_AVAILABILITY);
}

const char *cs_sweep_value(const struct cs_document *document, const struct cs_sizing_sweep *sweep,
                           const struct cs_sizing_step *step)
{
    return sweep->paths[1] == NULL ? step->values[0] : cs_sweep_setting(document, sweep, step);
}

/* The values with which the target is undecided; "": there are none. */
static const char *undecided_values(const struct cs_document *document,
                                    const struct cs_sizing_sweep *sweep, const char *subject)
{
    struct cs_short_list values = {0};
    for (size_t i = 0; i < sweep->n_steps; i++) {
        const struct cs_sizing_service *service = find_judged(sweep->steps[i].sizing, subject);
        if (service != NULL && service->target.result == CS_TARGET_UNDECIDED) {
            cs_short_list_add(document, &values, cs_sweep_value(document, sweep, &sweep->steps[i]));
        }
    }
    return values.count == 0 ? "" : cs_short_list_text(document, &values);
}

static void tell_availability(struct cs_document *document, const struct cs_sizing_sweep *sweep,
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
        document, text, {"name", cs_doc_sentence(document, name)},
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

/* How often a limit is exceeded with the worst value and with the best. A sweep doesn't tell single
 * failures from overlaps, so it gives no verdict on that. */
static void tell_limit(struct cs_document *document, const struct cs_sizing_sweep *sweep,
                       const char *subject, enum cs_sizing_target_kind kind)
{
    struct {
        const struct cs_sizing_step *step;
        const struct cs_sizing_service *service;
    } most = {0}, least = {0};
    for (const struct cs_sizing_step *it = sweep->steps; it < sweep->steps + sweep->n_steps; it++) {
        const struct cs_sizing_service *own = cs_judged(cs_sizing_find(it->sizing, subject), kind);
        const enum cs_sizing_standing standing = cs_target_standing(own, kind);
        if (standing == CS_STANDING_NONE || standing == CS_STANDING_UNDECIDED) {
            continue;
        }
        if (most.step == NULL || cs_exceeded(own, kind) > cs_exceeded(most.service, kind)) {
            most.step = it;
            most.service = own;
        }
        if (least.step == NULL || cs_exceeded(own, kind) < cs_exceeded(least.service, kind)) {
            least.step = it;
            least.service = own;
        }
    }
    if (most.step == NULL) {
        return;
    }
    /* Of the values that are as good, the one nearest to the worst. */
    for (const struct cs_sizing_step *it = least.step + 1; it < most.step; it++) {
        const struct cs_sizing_service *own = cs_judged(cs_sizing_find(it->sizing, subject), kind);
        least.step = cs_is_met(cs_target_standing(own, kind)) ? it : least.step;
    }
    const char *often = cs_say_exceeded(document, most.service, kind);
    const char *rarely = cs_say_exceeded(document, least.service, kind);
    enum cs_fixed_text text = !(cs_exceeded(most.service, kind) > 0)    ? CS_T_SIZE_LIMIT_NEVER
                              : !(cs_exceeded(least.service, kind) > 0) ? CS_T_SIZE_LIMIT_PARTLY
                              : strcmp(often, rarely) == 0              ? CS_T_SIZE_LIMIT_ALIKE
                                                                        : CS_T_SIZE_LIMIT_VARIES;
    cs_doc_text(document, CS_INK_BOLD,
                CS_SAID(document, text, {"name", cs_sizing_name(document, subject)},
                        {"target", cs_say_demand(document, most.service, kind)}, {"often", often},
                        {"worst", cs_sweep_value(document, sweep, most.step)}, {"rarely", rarely},
                        {"best", cs_sweep_value(document, sweep, least.step)}));
}

void cs_tell_sweep_target(struct cs_document *document, const struct cs_sizing_sweep *sweep,
                          const char *subject)
{
    tell_availability(document, sweep, subject);
    for (enum cs_sizing_target_kind kind = CS_SIZING_OUTAGES; kind < CS_SIZING_TARGET_KINDS;
         kind++) {
        tell_limit(document, sweep, subject, kind);
    }
}
