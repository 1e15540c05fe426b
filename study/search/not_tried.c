/* The remedies that other commands name for a design, and that the search lacks. */
#include <string.h>

#include "language/english/advice.h"
#include "language/english/guidance.h"
#include "study/search/recipes.h"

struct lacking {
    struct cs_arena *arena;
    const struct cs_upgrades *upgrades;
    struct cs_not_tried *list; /* has room for every remedy */
    size_t count;
    bool is_listed[CS_REMEDIES];
};

/* Lists the remedy, unless it is listed already or is among the search's upgrades. */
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
    for (size_t i = 0; e->review != nullptr && i < e->review->n_findings; i++) {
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
                : cs_arena_text(e->arena, step,
                                end == nullptr ? strlen(step) : (size_t)(end - step)),
            cs_advice_text(e->arena,
                           remedy == CS_R_SECOND_NODE ? CS_T_ADVICE_NEEDS_DESIGN
                                                      : CS_T_ADVICE_NEEDS_CHANGES,
                           &words));
    }
    upgrades->not_tried = lacking.list;
    upgrades->n_not_tried = lacking.count;
}

/* Whether a missed availability target would be met without the failures of this type. */
static bool keeps_target_missed(const struct cs_assessment *it, const char *failure)
{
    for (size_t g = 0; g < it->n_target_limits; g++) {
        const struct cs_judged_limit *limit = &it->target_limits[g];
        if (limit->kind != CS_LIMIT_AVAILABILITY ||
            it->after.combination->limit_verdicts[g].result != CS_TARGET_MISSED) {
            continue;
        }
        const struct cs_campaign_service *service = cs_campaign_most_down(
            it->after.campaign_result, it->subjects[limit->subject].id);
        int64_t others = 0;
        for (size_t i = 0; i < service->n_causes; i++) {
            const struct cs_campaign_cause *cause = &service->causes[i];
            others += strncmp(cause->name, failure, strlen(failure)) == 0 ? 0 : cause->downtime_us;
        }
        if (cs_judged_as(service, limit->rule.period, (double)others) <= (double)limit->allowed) {
            return true;
        }
    }
    return false;
}

static bool has_upgrade(const struct cs_assessment *it, enum cs_remedy_id remedy)
{
    bool has = false;
    for (size_t i = 0; i < it->n_upgrades; i++) {
        has = has || cs_remedy_find(it->upgrades[i].id) == remedy;
    }
    return has;
}

void cs_add_rarer_failures(struct cs_arena *arena, struct cs_assessment *it)
{
    static const struct {
        const char *failure;
        enum cs_remedy_id remedy;
        enum cs_fixed_text title;
    } remedies[] = {{"SitePower", CS_R_POWER, CS_T_ADVICE_POWER},
                    {"RoomFailure", CS_R_POWER, CS_T_ADVICE_POWER},
                    {"RackFailure", CS_R_POWER, CS_T_ADVICE_POWER},
                    {"BadUpdate", CS_R_TEST_START, CS_T_ADVICE_TEST_UPDATE}};
    for (size_t i = 0; i < CS_LEN(remedies); i++) {
        if (has_upgrade(it, remedies[i].remedy) || !keeps_target_missed(it, remedies[i].failure)) {
            continue;
        }
        const struct cs_advice_words words = {.name = "the software", .value = remedies[i].failure};
        struct cs_not_tried *list = CS_NEW_ARRAY(arena, struct cs_not_tried, it->n_not_tried + 1);
        list[0] = (struct cs_not_tried){cs_remedies[remedies[i].remedy].id,
                                        cs_advice_text(arena, remedies[i].title, &words),
                                        cs_advice_text(arena, CS_T_ADVICE_NEEDS_RATE, &words)};
        for (size_t k = 0; k < it->n_not_tried; k++) {
            list[k + 1] = it->not_tried[k];
        }
        it->not_tried = list;
        it->n_not_tried++;
        return;
    }
}
