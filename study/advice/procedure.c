/* The way to run the Server Configurator that Windows allows. It is simulated for its figure: it
 * completes the work, although it takes longer than the ways that don't. */
#include <stdlib.h>

#include "language/english/appendix.h"
#include "oracle/oracle.h"
#include "study/advice/finders.h"
#include "study/advice/run.h"
#include "study/faults/configurator.h"
#include "study/faults/faults.h"
#include "study/replications.h"

static bool is_pause(const struct cs_action_spec *action)
{
    return action->verb == CS_V_SUSPEND_MONITORING || action->verb == CS_V_RESUME_MONITORING ||
           action->verb == CS_V_SUSPEND_CLUSTER_NODE || action->verb == CS_V_RESUME_CLUSTER_NODE;
}

/* The place of the scenario's one run of the Server Configurator on a node, if it does nothing else
 * but pause the monitoring or a node; else CS_NONE. */
static int configurator_of(const struct cs_scenario *scenario)
{
    int found = CS_NONE;
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        bool is_it = action->verb == CS_V_CONFIGURE_SERVER && action->node != CS_NONE &&
                     action->account == CS_NONE && action->flags == 0 && found == CS_NONE;
        if (!is_it && !is_pause(action)) {
            return CS_NONE;
        }
        found = is_it ? i : found;
    }
    return found;
}

static void replace_actions(const struct cs_evidence *e, struct cs_candidate *c, int configurator)
{
    const struct cs_action_spec *action = &e->scenario->actions[configurator];
    const struct cs_design *design = e->scenario->design;
    const struct cs_operation procedure = cs_configurator_procedure(e->arena, design, action->node,
                                                                    &action->address);
    cs_candidate_set(e->arena, c, "[]", "expect");
    cs_candidate_set(e->arena, c, "[]", "actions");
    cs_candidate_set(e->arena, c, "40m", "until");
    for (size_t i = 0; i < procedure.n_steps; i++) {
        cs_candidate_set(e->arena, c, cs_sole_step_json(e->arena, design, &procedure, i),
                         "actions[+]");
    }
}

/* Whether the Server Configurator did its work, and all services are back. */
static bool has_worked(const struct cs_story *story, const struct cs_outages *outages)
{
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_NO_EFFECT &&
            cs_same_text(cs_story_root(story, record)->what,
                         cs_verbs[CS_V_CONFIGURE_SERVER].name)) {
            return false;
        }
    }
    for (size_t i = 0; i < outages->count; i++) {
        if (outages->served[i].kind == CS_SERVED_CLIENT && cs_served_is_down(&outages->served[i])) {
            return false;
        }
    }
    return true;
}

static cs_time longest_downtime(const struct cs_outages *outages)
{
    cs_time most = 0;
    for (const struct cs_served *it = outages->served; it < outages->served + outages->count;
         it++) {
        most = it->kind == CS_SERVED_CLIENT && it->total > most ? it->total : most;
    }
    return most;
}

/* Repeats the procedure, for the median downtime of the advice's service and for the one to plan
 * for: the upper end of the range of the service that is down longest. */
static void repeat(struct cs_arena *arena, const struct cs_scenario *scenario,
                   struct cs_run_options options, struct cs_advice *advice)
{
    enum { RUNS = 100, ABOVE = 5 };
    const struct cs_replications all = cs_replications_of(arena, scenario, options);
    cs_time totals[RUNS], own[RUNS];
    for (uint32_t i = 0; i < RUNS; i++) {
        struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
        const struct cs_outages *outages = cs_outages_of_users(
            cs_story_new(scratch, cs_replication_trace(scratch, &all, i)));
        totals[i] = longest_downtime(outages);
        own[i] = cs_served_find(outages, advice->service)->total;
        cs_arena_free(scratch);
    }
    qsort(totals, RUNS, sizeof *totals, cs_compare_times);
    qsort(own, RUNS, sizeof *own, cs_compare_times);
    advice->after = own[(RUNS - 1) / 2];
    advice->planned = totals[RUNS - 1 - ABOVE];
}

bool cs_advise_procedure(const struct cs_advised_run *run, const struct cs_evidence *e,
                         struct cs_advice *advice)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_candidate candidate = cs_candidate_of(CS_R_PAUSE_FIRST);
    const struct cs_served *log_in = cs_served_find(e->outages, "client/Log in");
    int configurator = configurator_of(e->scenario);
    if (configurator == CS_NONE || cs_configured_role(design) == CS_NONE || log_in == nullptr ||
        design->n_nodes < 2 || cs_is_forbidden(design, candidate.id)) {
        return false;
    }
    if (e->scenario->n_actions == 1 && has_worked(e->story, e->outages)) {
        return false;
    }
    *advice = cs_advice_of(e->arena, design, &candidate);
    replace_actions(e, &candidate, configurator);
    const struct cs_scenario *scenario = cs_changed_run(e->arena, run, candidate.changes);
    if (scenario == nullptr) {
        return false;
    }
    const struct cs_story *story = cs_trial_story(e->arena, scenario, run->options,
                                                  run->options.replication);
    const struct cs_outages *outages = cs_outages_of_users(story);
    if (!has_worked(story, outages)) {
        return false;
    }
    advice->kind = CS_ADVICE_PROCEDURE;
    advice->service = log_in->told->id;
    advice->before = log_in->total;
    repeat(e->arena, scenario, run->options, advice);
    advice->effect = CS_FILLED(e->arena, cs_advice_language(), CS_T_PROCEDURE_EFFECT,
                               {"span", cs_advice_span(story, advice->after)},
                               {"most", cs_advice_span(story, advice->planned)});
    advice->drawback = cs_advice_language()->texts[CS_T_PROCEDURE_TIMES];
    return true;
}
