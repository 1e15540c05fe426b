/* Copies the failures without a rate, and those that cannot be simulated, into a campaign's result.
 */
#include "study/faults/unrated.h"

#include "reports/language/language.h"
#include "study/faults/catalogue.h"

void cs_sizing_add_left_out(struct cs_arena *arena, const struct cs_design *design,
                            struct cs_sizing *sizing)
{
    const struct cs_catalogue *catalogue = cs_catalogue_of(arena, design);
    sizing->unrated = CS_NEW_ARRAY(arena, struct cs_sizing_unrated, catalogue->count + 1);
    sizing->n_unrated = 0;
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_failure *failure = &catalogue->list[i];
        if (cs_failure_is_unrated(failure)) {
            bool is_mirrored = design->infrastructure.mirror.present &&
                               failure->fault.steps->verb == CS_V_FAIL_DISK;
            sizing->unrated[sizing->n_unrated++] = (struct cs_sizing_unrated){
                failure->fault.name,
                is_mirrored ? CS_FILLED(arena, cs_languages[0], CS_T_FINDING_BOTH_ARRAYS,
                                        {"kind", failure->label})
                            : failure->label,
                failure->part == NULL ? NULL : failure->part->name};
        }
    }
    sizing->left_out = catalogue->left_out;
    sizing->n_left_out = catalogue->n_left_out;
}
