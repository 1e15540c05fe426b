/* Replays a finding with a trace, for its figures, its title and its reason. */
#include <string.h>

#include "language/english/blockers.h"
#include "language/english/findings.h"
#include "language/english/weak_points.h"
#include "language/language.h"
#include "language/outcome/blockers.h"
#include "language/outcome/pair.h"
#include "language/outcome/pool.h"
#include "language/outcome/risks.h"
#include "language/outcome/story.h"
#include "models/actions/hazards.h"
#include "models/actions/imitations.h"
#include "models/design/protection.h"
#include "scenarios/src/reader/override.h"
#include "scenarios/src/reader/source.h"
#include "study/faults/duration.h"
#include "study/faults/runbook.h"
#include "study/weak_points/search.h"

static const struct cs_single *single_of(const struct cs_weak_search *search,
                                         const struct cs_weak_step *step)
{
    return &search->singles[step->failure - search->failures];
}

struct cs_variant cs_weak_replay(struct cs_arena *arena, const struct cs_weak_search *search,
                                 const struct cs_weak_finding *finding)
{
    struct cs_injection *faults = CS_NEW_ARRAY(arena, struct cs_injection, finding->n_steps);
    for (size_t i = 0; i < finding->n_steps; i++) {
        const struct cs_weak_step *step = &finding->steps[i];
        faults[i] = (struct cs_injection){&single_of(search, step)->failure->fault, step->at};
    }
    return (struct cs_variant){search->scenario,     faults,         finding->n_steps,
                               finding->replication, finding->until, finding->placement};
}

/* ---- Figures ---- */

/* Replays the finding on the simulator, and lists its outages with that of `service` first. */
static struct cs_weak_outage *find_outages(struct cs_arena *arena,
                                           const struct cs_weak_search *search,
                                           struct cs_simulator *simulator,
                                           struct cs_weak_finding *finding,
                                           const struct cs_weak_service *service)
{
    const struct cs_variant variant = cs_weak_replay(arena, search, finding);
    cs_simulator_place(simulator, variant.placement);
    cs_simulator_begin(simulator, variant.replication);
    for (size_t i = 0; i < variant.n_faults; i++) {
        cs_simulator_inject(simulator, variant.faults[i]);
    }
    (void)cs_simulator_advance(simulator, finding->until);
    struct cs_weak_outage *outages = cs_weak_outages(arena, search, simulator, &finding->n_outages);
    for (size_t i = 0; i < finding->n_outages; i++) {
        if (outages[i].service == service) {
            const struct cs_weak_outage moved = outages[i];
            memmove(&outages[1], &outages[0], i * sizeof *outages);
            outages[0] = moved;
        }
    }
    finding->outages = outages;
    return outages;
}

static void find_single_outages(struct cs_arena *arena, const struct cs_weak_search *search,
                                struct cs_weak_finding *finding)
{
    const struct cs_weak_failure *failure = finding->steps[0].failure;
    const struct cs_weak_outage *worst = failure->outages;
    finding->until = worst->until;
    finding->replication = worst->replication;
    finding->placement = worst->placement;
    finding->recovery = worst->recovery;
    finding->defeats_domains = single_of(search, &finding->steps[0])->defeats_domains;
    struct cs_simulator *simulator = cs_weak_simulator(arena, search);
    struct cs_weak_outage *outages = find_outages(arena, search, simulator, finding,
                                                  worst->service);
    cs_simulator_free(simulator);
    CS_ASSERT(outages->service == worst->service && outages->downtime == worst->downtime);
    for (size_t i = 0; i < finding->n_outages; i++) {
        outages[i].limit = cs_limit_after(search, outages[i].service, failure);
        for (size_t k = 0; k < failure->n_outages; k++) {
            outages[i].missed = outages[i].missed ||
                                (worst[k].service == outages[i].service && worst[k].missed);
        }
    }
}

static struct cs_weak_rescue rescue_of(struct cs_arena *arena, const struct cs_weak_search *search,
                                       const struct cs_weak_finding *finding)
{
    const struct cs_weak_failure *failure = finding->steps[0].failure;
    struct cs_variant variant = cs_weak_replay(arena, search, finding);
    cs_task_set tasks = 0;
    for (size_t i = 0; !failure->missed && i < failure->n_outages; i++) {
        const struct cs_weak_outage *it = &failure->outages[i];
        if (it->tasks != 0 && (!it->lasts || it->recovery == CS_RECOVERY_MANUAL)) {
            const cs_time end = CS_FIRST_FAULT + (it->at_most / CS_HOUR + 1) * CS_HOUR;
            variant.until = end > variant.until ? end : variant.until;
            tasks |= it->tasks;
        }
    }
    if (tasks == 0) {
        return (struct cs_weak_rescue){0};
    }
    const struct cs_scenario *scenario = cs_variant_scenario(arena, &variant);
    const struct cs_runbook runbook = cs_runbook_of(arena, scenario, tasks);
    const char **changes = CS_NEW_ARRAY(arena, const char *, runbook.count + 1);
    for (size_t i = 0; i < runbook.count; i++) {
        const struct cs_change change = {
            "actions[+]", cs_runbook_action(arena, scenario->design, &runbook.steps[i])};
        changes[i] = cs_override_for_shell(arena, cs_change_text(arena, change));
    }
    return (struct cs_weak_rescue){changes, runbook.count, runbook.tasks, variant.until};
}

void cs_weak_add_rescues(const struct cs_weak_search *search, struct cs_weak_points *points)
{
    for (size_t i = 0; i < points->n_findings && points->findings[i].kind == CS_WEAK_SINGLE; i++) {
        points->findings[i].rescue = rescue_of(search->arena, search, &points->findings[i]);
    }
}

static void find_pair_outages(struct cs_arena *arena, const struct cs_weak_search *search,
                              struct cs_weak_finding *finding,
                              const struct cs_weak_service *service)
{
    const struct cs_single *first = single_of(search, &finding->steps[0]);
    const struct cs_single *second = single_of(search, &finding->steps[1]);
    const struct cs_failure *const failures[] = {first->failure, second->failure};
    size_t lead = (size_t)(service - search->services);
    finding->until = CS_FIRST_FAULT + CS_PAIR_WATCH;
    struct cs_variant variant = cs_weak_replay(arena, search, finding);
    finding->until = cs_what_if_until(arena, cs_variant_scenario(arena, &variant), CS_FIRST_FAULT);

    struct cs_simulator *simulator = cs_weak_simulator(arena, search);
    (void)find_outages(arena, search, simulator, finding, service);
    finding->alone = first->watched[lead].total > second->watched[lead].total
                         ? first->watched[lead].total
                         : second->watched[lead].total;
    finding->recovery = cs_recoveries_of(arena, search, simulator, failures, 2)[lead];
    cs_simulator_free(simulator);
}

/* ---- Words ---- */

static bool is_pause(const struct cs_failure *failure)
{
    return failure->hazard != nullptr && cs_hazard_is_pause(failure->hazard);
}

static bool is_bad_update(const struct cs_failure *failure)
{
    return failure->fault.n_steps > 1 && failure->fault.steps->verb == CS_V_BREAK_SERVICE &&
           (failure->part != nullptr ||
            (failure->hazard != nullptr && failure->hazard->kind == CS_HZ_BAD_UPDATE));
}

static const char *title_of(struct cs_arena *arena, const struct cs_weak_search *search,
                            struct cs_weak_finding *finding)
{
    const struct cs_weak_failure *first = finding->steps[0].failure;
    if (finding->kind != CS_WEAK_SINGLE) {
        return CS_FILLED(arena, cs_languages[0],
                         finding->kind == CS_WEAK_PAIR ? CS_T_FINDING_THEN : CS_T_FINDING_UNNOTICED,
                         {"first", first->title},
                         {"second", single_of(search, &finding->steps[1])->words});
    }
    /* That a node has the roles, or an array serves, when its failure interrupts them goes without
     * saying. */
    const struct cs_action_spec *step = single_of(search, &finding->steps[0])->failure->fault.steps;
    bool is_implied = step->verb == CS_V_FAIL_ARRAY ||
                      (!finding->outages->lasts &&
                       (step->node != CS_NONE || step->domain != CS_NONE));
    finding->names_placement = !is_implied && first->outages->needs_placement;
    return !finding->names_placement
               ? first->title
               : CS_FILLED(arena, cs_languages[0], CS_T_FINDING_PLACED, {"title", first->title},
                           {"condition", finding->placement->condition});
}

/* The ongoing outage of the service, else its longest. */
static const struct cs_outage *outage_of(const struct cs_served *served)
{
    const struct cs_outage *found = nullptr;
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        if (found == nullptr || outage->lasts ||
            outage->to - outage->from > found->to - found->from) {
            found = outage;
        }
    }
    return found;
}

/* Sets the reason if the record says that a hypervisor, a mirror or monitoring steps in. */
static void explain_remedy(const struct cs_record *record, struct cs_weak_finding *finding,
                           enum cs_fixed_text *text)
{
    static const struct {
        enum cs_verb_id verb;
        enum cs_part_id from;
        const char *cause;
        enum cs_fixed_text text;
    } remedies[] = {{CS_V_POWER_ON, CS_PT_HYPERVISOR, "other-host", CS_T_WEAK_OTHER_HOST},
                    {CS_V_REPAIR_STORAGE, CS_PT_ARRAY, "other-array", CS_T_WEAK_OTHER_ARRAY},
                    {CS_V_KILL_SERVICE, CS_PT_MONITOR, "monitoring", CS_T_WEAK_MONITORING}};
    for (size_t i = 0; record->from != nullptr && i < CS_LEN(remedies); i++) {
        if (cs_is_verb(record->what, remedies[i].verb) &&
            cs_is_part(record->from, remedies[i].from)) {
            finding->cause = remedies[i].cause;
            *text = remedies[i].text;
        }
    }
}

/* How the services returned when nothing was in the way. */
static void explain_recovery(const struct cs_story *story, const struct cs_outage *outage,
                             struct cs_weak_finding *finding)
{
    const struct cs_pair_recovery by_pair = cs_pair_recovery_of(story, outage);
    if (by_pair.name != nullptr) {
        finding->cause = by_pair.name;
        finding->reason = by_pair.text;
        return;
    }
    enum cs_fixed_text text = outage->lasts ? CS_T_FINDING_UNHANDLED : CS_T_FINDING_RETURNS;
    const char *node = "";
    finding->cause = outage->lasts ? "unhandled" : "returns";
    for (size_t i = cs_story_place(story, outage->from);
         !outage->lasts && i < story->trace->count && story->trace->records[i].t_us <= outage->to;
         i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_OWNER && record->to != nullptr &&
            !cs_story_entity(story, record->subject)->is_core_group) {
            finding->cause = "failover";
            text = CS_T_FINDING_FAILOVER;
            node = cs_story_name(record->to);
        } else if (record->kind == CS_KIND_STATE && text == CS_T_FINDING_RETURNS) {
            bool stands_in = strcmp(record->to, "StandingIn") == 0;
            bool restarts = strcmp(record->to, "OnlinePending") == 0;
            finding->cause = stands_in ? "standby" : restarts ? "restart" : finding->cause;
            text = stands_in ? CS_T_FINDING_STANDBY : restarts ? CS_T_FINDING_RESTART : text;
        } else if (text == CS_T_FINDING_RETURNS &&
                   (record->kind == CS_KIND_FAULT || record->kind == CS_KIND_REPAIR)) {
            explain_remedy(record, finding, &text);
        }
    }
    finding->reason = CS_FILLED(story->arena, story->language, text, {"node", node});
}

/* An outage that lasts although the cluster has met no obstacle. */
static void explain_standstill(const struct cs_story *story, const struct cs_served *served,
                               const struct cs_single *last, struct cs_weak_finding *finding)
{
    const struct cs_record *missing = cs_outage_reason(story, served, story->horizon);
    if (last->member != nullptr) {
        finding->cause = "unmonitored";
        finding->reason = CS_FILLED(story->arena, story->language, CS_T_BLOCKER_OUTSIDE,
                                    {"name", finding->steps[finding->n_steps - 1].failure->group});
    } else if (missing != nullptr) {
        finding->reason = CS_FILLED(story->arena, story->language, CS_T_FINDING_MISSING,
                                    {"why", cs_story_why_work(story, missing)});
    }
}

/* A cold standby takes over only if it reaches the Management Server. */
static bool lacks_management_server(const struct cs_design *design,
                                    const struct cs_weak_finding *finding)
{
    const struct cs_component *recorder = cs_recorder_of_service(design,
                                                                 finding->outages[0].service->id);
    if (recorder != nullptr && recorder->recorder.hot_standby != CS_NONE) {
        return false;
    }
    for (size_t i = 0; finding->n_steps == 2 && i < finding->n_outages; i++) {
        const struct cs_weak_outage *outage = &finding->outages[i];
        if (outage->service->rank == CS_SERVICE_LOG_IN) {
            return finding->outages[0].service->rank == CS_SERVICE_RECORDING;
        }
    }
    return false;
}

/* The first; but where things stand explains a lost quorum better than the count of votes. */
static const struct cs_delay *main_delay(const struct cs_delays *delays)
{
    static const enum cs_blocker_id places[] = {CS_B_WITNESS_THERE, CS_B_ONE_DOMAIN,
                                                CS_B_DATASTORE};
    for (size_t i = 0; i < CS_LEN(places) && cs_delay_like(delays, CS_B_QUORUM) != nullptr; i++) {
        if (cs_delay_like(delays, places[i]) != nullptr) {
            return cs_delay_like(delays, places[i]);
        }
    }
    /* The finding names its faults itself. */
    return delays->list + (delays->count > 1 && delays->list[0].blocker.reason == CS_B_FAULT);
}

static void explain_delay(const struct cs_weak_search *search, const struct cs_outages *outages,
                          const struct cs_delays *delays, struct cs_weak_finding *finding)
{
    const struct cs_story *story = outages->story;
    const struct cs_delay *delay = main_delay(delays);
    const struct cs_weak_step *last = &finding->steps[finding->n_steps - 1];
    bool is_of_last = delay->blocker.cause != nullptr && delay->blocker.cause->t_us >= last->at;
    finding->cause = delay->kind;
    const char *cause = single_of(search, is_of_last ? last : finding->steps)->words;
    const bool is_bare = delay->blocker.reason == CS_B_FAULT; /* the title has it */
    finding->reason = is_bare ? CS_FILLED(story->arena, story->language,
                                          finding->outages->lasts ? CS_T_FINDING_UNHANDLED
                                                                  : CS_T_FINDING_FURTHER_CAUSE,
                                          {"cause", cause})
                              : cs_delay_text(story, delay, cause);
    const struct cs_pool_result pool = cs_pool_find(story, outages);
    if (pool.failed < 2 || pool.not_replaced == 0) {
        return;
    }
    if ((is_bare && finding->outages->service->rank == CS_SERVICE_VIDEO) ||
        delay == cs_delay_like(delays, CS_B_NO_STANDBY)) {
        finding->reason = pool.text;
    } else if (delay == cs_delay_like(delays, CS_B_UNMANAGED)) {
        finding->reason = cs_arena_printf(story->arena, "%s %s", finding->reason, pool.text);
    }
}

static void explain(const struct cs_weak_search *search, const struct cs_story *story,
                    struct cs_weak_finding *finding)
{
    const struct cs_outages *outages = cs_outages_of_users(story);
    const struct cs_served *served = cs_served_find(outages, finding->outages[0].service->id);
    const struct cs_outage *outage = served == nullptr ? nullptr : outage_of(served);
    if (outage == nullptr) { /* a target for the cluster or for a node */
        explain_recovery(story,
                         &(const struct cs_outage){.to = story->horizon,
                                                   .from = CS_FIRST_FAULT,
                                                   .lasts = finding->outages[0].lasts},
                         finding);
        return;
    }
    const struct cs_delays *delays = cs_delays_find(story, served, outage);
    if (delays->count > 0) {
        explain_delay(search, outages, delays, finding);
    } else {
        explain_recovery(story, outage, finding);
    }
    if (delays->count == 0 && outage->lasts) {
        explain_standstill(story, served, single_of(search, &finding->steps[finding->n_steps - 1]),
                           finding);
    }
    if (lacks_management_server(search->scenario->design, finding)) {
        finding->cause = "standby-without-management-server";
        finding->reason = story->language->texts[CS_T_FINDING_NO_MANAGER];
    }
}

/* Failures of several steps are their own reason; the trace has one step as the obstacle to
 * another. */
static void explain_common_cause(const struct cs_story *story, const struct cs_failure *failure,
                                 struct cs_weak_finding *finding)
{
    const enum cs_imitation imitation = cs_imitation_of(failure->fault.name, failure->fault.steps);
    if (is_bad_update(failure) && finding->outages->lasts) {
        finding->cause = "faulty-update";
        finding->reason = story->language->texts[CS_T_FINDING_SAME_VERSION];
    } else if (imitation == CS_IMITATES_UPDATE && finding->outages->lasts) {
        finding->cause = "faulty-update";
        finding->reason = story->language->texts[CS_T_FINDING_UNTIL_ROLLBACK];
    } else if ((imitation == CS_IMITATES_VOLUME || failure->fault.steps->is_of_volume) &&
               finding->outages->lasts) {
        finding->cause = "own-volume";
        finding->reason = story->language->texts[CS_T_FINDING_OWN_VOLUME];
    } else if (is_pause(failure) && strcmp(finding->cause, "returns") == 0) {
        finding->cause = "pause";
        finding->reason = story->language->texts[CS_T_WEAK_PAUSE];
    } else if (cs_takes_all_machines(failure)) {
        finding->cause = "site-power";
        finding->reason = story->language->texts[CS_T_FINDING_SITE];
    }
}

/* Moving the witness doesn't help if the only array is lost with it. */
static void explain_lost_storage(const struct cs_design *design, const struct cs_story *story,
                                 const struct cs_failure *failure, struct cs_weak_finding *finding)
{
    const struct cs_action_spec *step = failure->fault.steps;
    if (step->verb == CS_V_FAIL_DOMAIN && finding->defeats_domains && design->n_disks > 0 &&
        cs_domain_within(design, cs_storage_domain(design), step->domain)) {
        bool has_witness = strcmp(finding->cause, "witness-in-domain") == 0;
        finding->cause = "storage-in-domain";
        finding->reason = CS_FILLED(story->arena, story->language,
                                    has_witness ? CS_T_FINDING_STORAGE_AND_WITNESS
                                                : CS_T_FINDING_STORAGE_THERE,
                                    {"name", design->infrastructure.domains[step->domain].name});
    }
}

/* Moving the witness doesn't bring back log-in for operators who are lost with it. */
static void explain_lost_operators(const struct cs_design *design, const struct cs_story *story,
                                   const struct cs_failure *failure,
                                   struct cs_weak_finding *finding)
{
    const struct cs_action_spec *step = failure->fault.steps;
    if (step->verb != CS_V_FAIL_DOMAIN || strcmp(finding->cause, "witness-in-domain") != 0 ||
        finding->outages->service->rank != CS_SERVICE_LOG_IN) {
        return;
    }
    int clients = 0, lost = 0;
    for (int c = 0; c < design->n_components; c++) {
        int computer = design->components[c].computer;
        if (design->components[c].type == CS_C_SMART_CLIENT && computer != CS_NONE) {
            clients++;
            lost += cs_domain_within(design, cs_machine_domain(design, design->n_nodes + computer),
                                     step->domain);
        }
    }
    if (clients > 0 && lost == clients) {
        finding->reason = CS_FILLED(story->arena, story->language, CS_T_FINDING_OPERATORS_THERE,
                                    {"reason", finding->reason},
                                    {"name", design->infrastructure.domains[step->domain].name});
    }
}

/* A failover that leaves a lesser service behind is a weak point of the whole cluster. */
static bool is_minor(const struct cs_weak_finding *finding, const struct cs_failure *first)
{
    bool is_of_node = finding->n_steps == 1 && first->fault.steps->node != CS_NONE;
    for (size_t i = 0; i < (is_of_node ? finding->n_outages : 1); i++) {
        if (cs_weak_is_main(finding->outages[i].service)) {
            return false;
        }
    }
    return true;
}

/* What the latent failure puts at risk, as a run with it alone says. */
static void explain_risk(struct cs_arena *arena, struct cs_variant variant,
                         struct cs_weak_finding *finding)
{
    variant.n_faults = 1;
    variant.until = CS_FIRST_FAULT + CS_AFTERWARDS;
    const struct cs_story *story = cs_variant_story(arena, &variant);
    const struct cs_risks risks = cs_risks_find(story, cs_outages_find(story));
    if (risks.count > 0) {
        finding->reason = cs_risk_text(story, &risks, &(size_t){0});
    }
}

void cs_finding_replay(struct cs_arena *arena, const struct cs_weak_search *search,
                       struct cs_weak_finding *finding, const struct cs_weak_service *service)
{
    if (finding->n_steps == 1) {
        find_single_outages(arena, search, finding);
    } else {
        find_pair_outages(arena, search, finding, service);
    }
    CS_ASSERT(finding->n_outages > 0);
    const struct cs_variant variant = cs_weak_replay(arena, search, finding);
    const struct cs_story *story = cs_variant_story(arena, &variant);
    finding->title = title_of(arena, search, finding);
    const struct cs_failure *first = single_of(search, &finding->steps[0])->failure;
    finding->is_minor = !finding->missed && is_minor(finding, first);
    explain(search, story, finding);
    if (finding->kind == CS_WEAK_SINGLE) {
        explain_common_cause(story, first, finding);
        explain_lost_storage(search->scenario->design, story, first, finding);
        explain_lost_operators(search->scenario->design, story, first, finding);
    } else if (finding->kind == CS_WEAK_LATENT) {
        explain_risk(arena, variant, finding);
    }
}
