/* cli/advice/faults.c: what the faults of a scenario mean for its recommendations. A part that
 * replaces another one must fail in its place, or the change would only dodge the script. */
#include <string.h>

#include "cli/advice/advising.h"

const struct cs_record *cs_action_behind(const struct cs_story *story,
                                         const struct cs_record *record)
{
    const struct cs_record *at = cs_story_root(story, record);
    at = at->kind == CS_KIND_ACTION ? at : cs_story_cause(story, at);
    return at != NULL && at->kind == CS_KIND_ACTION ? at : NULL;
}

/* ---- A witness that is replaced ---- */

/* CS_NONE when the witness is no disk. */
static int witness_disk(const struct cs_design *design)
{
    return design->witness == CS_NONE ? CS_NONE : design->resources[design->witness].disk;
}

const char *cs_share_fails_instead(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    const char *changes = "";
    for (int i = 0; witness_disk(design) != CS_NONE && i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        bool fails = action->verb == CS_V_FAIL_DISK || action->verb == CS_V_CORRUPT_VOLUME;
        bool repairs = action->verb == CS_V_REPAIR_DISK || action->verb == CS_V_REPAIR_VOLUME;
        if (action->disk != witness_disk(design) && action->resource != design->witness) {
            continue;
        }
        if (action->of_hazard || (!fails && !repairs)) {
            return NULL;
        }
        changes = cs_arena_printf(arena, "%s\nactions[%d].do=%s\nactions[%d].disk=null", changes, i,
                                  fails ? "FailWitness" : "RepairWitness", i);
    }
    return changes;
}

/* Whether a random failure strikes the witness itself. */
static bool has_witness_hazard(const struct cs_design *design)
{
    for (int i = 0; i < design->n_hazards; i++) {
        const struct cs_hazard *hazard = &design->hazards[i];
        for (int j = 0; !hazard->never && j < hazard->n_strikes; j++) {
            const struct cs_action_spec *step = &hazard->steps[j];
            if (witness_disk(design) == CS_NONE ? step->verb == CS_V_FAIL_WITNESS
                                                : step->disk == witness_disk(design)) {
                return true;
            }
        }
    }
    return false;
}

bool cs_spares_witness(const struct cs_design *design, const struct cs_design *changed)
{
    return has_witness_hazard(design) && !has_witness_hazard(changed);
}

/* ---- Single points of failure ---- */

/* The failure of shared storage, or of a shared disk with data, that began an outage of the
 * service; NULL. */
static const struct cs_action_spec *storage_fault(const struct cs_search *search,
                                                  const struct cs_served *served)
{
    const struct cs_scenario *scenario = search->made->scenario;
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_record *root = served->outages[i].root;
        const struct cs_record *done = root == NULL ? NULL : cs_action_behind(search->story, root);
        for (int j = 0; done != NULL && j < scenario->n_actions; j++) {
            const struct cs_action_spec *action = &scenario->actions[j];
            bool is_data = action->verb == CS_V_FAIL_DISK &&
                           action->disk != witness_disk(scenario->design);
            if ((is_data || action->verb == CS_V_FAIL_STORAGE) &&
                strcmp(action->id, cs_story_name(done->subject)) == 0) {
                return action;
            }
        }
    }
    return NULL;
}

/* Whether a role keeps data on shared storage. If not, the storage only holds the witness. */
static bool has_data_disk(const struct cs_design *design)
{
    for (int i = 0; i < design->n_resources; i++) {
        if (design->resources[i].disk != CS_NONE && i != design->witness) {
            return true;
        }
    }
    return false;
}

bool cs_advise_redundancy(struct cs_search *search, struct cs_advice *advice)
{
    const struct cs_design *design = search->made->scenario->design;
    const struct cs_language *language = search->story->language;
    for (size_t i = 0; design->n_nodes > 1 && has_data_disk(design) && i < search->n_services;
         i++) {
        const struct cs_advised_service *service = &search->services[i];
        const struct cs_action_spec *fault = storage_fault(search, service->served);
        if (fault == NULL || (search->measured != NULL && search->measured != service)) {
            continue;
        }
        bool is_disk = fault->verb == CS_V_FAIL_DISK;
        *advice = (struct cs_advice){
            .kind = CS_ADVICE_NOT_SIMULATED,
            .title = is_disk ? CS_FILLED(search->arena, language, CS_T_ADVICE_DISK,
                                         {"name", design->disks[fault->disk].name})
                             : language->texts[CS_T_ADVICE_STORAGE],
            .service = service->id,
            .before = service->own,
            .after = service->own,
            .effect = CS_FILLED(search->arena, language,
                                is_disk ? CS_T_ADVICE_DISK_EFFECT : CS_T_ADVICE_STORAGE_EFFECT,
                                {"name", service->name}),
            .drawback = language->texts[is_disk ? CS_T_ADVICE_DISK_BUT : CS_T_ADVICE_STORAGE_BUT],
            .option = ""};
        search->measured = service;
        return true;
    }
    return false;
}
