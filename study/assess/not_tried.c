/* The remedies that other commands name for a design, and that the search lacks. */
#include <string.h>

#include "study/assess/recipes.h"

struct lacking {
    struct cs_arena *arena;
    const struct cs_upgrades *upgrades;
    struct cs_not_tried *list; /* has room for every remedy */
    size_t count;
    bool is_listed[CS_REMEDIES];
};

/* Each remedy once, unless the search has it. */
static void add(struct lacking *lacking, enum cs_remedy_id remedy, const char *title,
                const char *reason)
{
    const struct cs_upgrade_recipes *recipes = lacking->upgrades->recipes;
    bool is_known = lacking->is_listed[remedy];
    for (size_t i = 0; i < recipes->count; i++) {
        is_known = is_known || recipes->of[i].remedy == remedy;
    }
    if (!is_known) {
        lacking->is_listed[remedy] = true;
        lacking->list[lacking->count++] = (struct cs_not_tried){
            .id = cs_remedies[remedy].id, .title = title, .reason = reason};
    }
}

void cs_list_not_tried(const struct cs_evidence *e, struct cs_upgrades *upgrades)
{
    struct lacking lacking = {.arena = e->arena,
                              .upgrades = upgrades,
                              .list = CS_NEW_ARRAY(e->arena, struct cs_not_tried, CS_REMEDIES)};
    for (size_t i = 0; e->review != NULL && i < e->review->n_findings; i++) {
        enum cs_check_id check = e->review->sorted[i]->check;
        enum cs_remedy_id remedy = cs_remedy_named_by(check);
        if (remedy == CS_REMEDIES) {
            continue;
        }
        const char *step = cs_checks[check].what_to_do;
        const char *end = strstr(step, ". ");
        const struct cs_advice_words words = {.value = "clustersim compare --architectures"};
        add(&lacking, remedy,
            remedy == CS_R_SECOND_NODE
                ? cs_remedy_title(e->arena, remedy)
                : cs_arena_text(e->arena, step, end == NULL ? strlen(step) : (size_t)(end - step)),
            cs_advice_text(e->arena,
                           remedy == CS_R_SECOND_NODE ? CS_T_ADVICE_NEEDS_DESIGN
                                                      : CS_T_ADVICE_NEEDS_CHANGES,
                           &words));
    }
    upgrades->not_tried = lacking.list;
    upgrades->n_not_tried = lacking.count;
}
