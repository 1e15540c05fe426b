/* Copies the failures without a rate, and those that cannot be simulated, into a campaign's result.
 */
#include "study/faults/unrated.h"

#include "language/english/findings.h"
#include "language/language.h"
#include "study/faults/catalogue.h"
#include "study/faults/left_out.h"

/* Says how the failure differs from one with the same label that has a rate. */
static const char *kind_of(struct cs_arena *arena, const struct cs_design *design,
                           const struct cs_failure *failure)
{
    const struct cs_action_spec *step = failure->fault.steps;
    bool is_mirrored = design->infrastructure.mirror.present && step->verb == CS_V_FAIL_DISK;
    bool is_cut_off = step->verb == CS_V_CUT_LINK && step->to_domain == CS_NONE;
    return is_mirrored || is_cut_off
               ? CS_FILLED(arena, cs_languages[0],
                           is_mirrored ? CS_T_FINDING_BOTH_ARRAYS : CS_T_FINDING_ALL_LINKS,
                           {"kind", failure->label})
               : cs_arena_strdup(arena, failure->label);
}

void cs_campaign_add_left_out(struct cs_arena *arena, const struct cs_design *design,
                              struct cs_campaign_result *result)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_catalogue *catalogue = cs_possible_failures_of(scratch, design);
    result->unrated = CS_NEW_ARRAY(arena, struct cs_campaign_unrated, catalogue->count + 1);
    result->n_unrated = 0;
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_failure *failure = &catalogue->list[i];
        if (cs_failure_is_unrated(failure)) {
            result->unrated[result->n_unrated++] = (struct cs_campaign_unrated){
                cs_arena_strdup(arena, failure->fault.name), kind_of(arena, design, failure),
                failure->part == nullptr ? nullptr : cs_arena_strdup(arena, failure->part->name)};
        }
    }
    cs_arena_free(scratch);
    result->left_out = cs_left_out_of(arena, design, &result->n_left_out);
}
