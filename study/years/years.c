/* Runs a campaign: first the pilot that chooses its method, then the rest of its replications. */
#include "study/years/years.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "campaign/controls.h"
#include "campaign/cross_check.h"
#include "campaign/measure.h"
#include "campaign/pooling.h"
#include "campaign/states.h"
#include "language/outcome/story.h"
#include "models/actions/hazards.h"
#include "study/control_room.h"
#include "study/evaluation/limits.h"
#include "study/faults/runbook.h"
#include "study/faults/unrated.h"
#include "study/years/enough.h"
#include "study/years/replications.h"

constexpr int PILOT = 100;     /* replications that choose the method */
constexpr int FEW_OUTAGES = 3; /* in them: too rare for plain replication */
constexpr int CROSS_CHECK_DRAWS = 32;
/* Fewer years cost less than finding what each failure costs alone. */
constexpr int CONTROLLED_YEARS = 100;

const char *const cs_method_names[CS_METHODS + 1] = {"plain", "biased", "splitting",
                                                     "control-variates", "auto"};

/* The campaign by a method. The services and causes are those of any other. */
static void set_method(struct cs_years *years, enum cs_method method)
{
    struct cs_campaign_options options = years->plan->options;
    options.method = method;
    if (years->campaign == nullptr || years->campaign->options.method != method) {
        years->campaign = cs_campaign_new(years->arena, years->scenario, &options);
    }
    years->part.method = method;
}

static double years_of(const struct cs_plan_of_years *plan, uint64_t replications)
{
    return (double)replications * (double)plan->options.replication / (double)CS_YEAR;
}

enum cs_method cs_first_method(const struct cs_plan_of_years *plan)
{
    return plan->is_method_given || years_of(plan, plan->replications) < CONTROLLED_YEARS
               ? plan->options.method
               : CS_METHOD_CONTROLLED;
}

void cs_plan_of_years_fit(struct cs_plan_of_years *plan, const struct cs_scenario *scenario)
{
    cs_time room = CS_TIME_MAX - plan->options.replication;
    cs_time needed = cs_campaign_settles(scenario->design);
    needed = needed < room ? needed : room;
    if (!plan->is_warm_up_given && needed > plan->options.warm_up) {
        plan->options.warm_up = needed;
    }
}

void cs_years_begin(struct cs_years *years, struct cs_arena *arena,
                    const struct cs_scenario *scenario, const struct cs_plan_of_years *plan)
{
    *years = (struct cs_years){.arena = arena, .scenario = scenario, .plan = plan};
    years->part.replications = plan->replications;
    years->part.shard = plan->shards == 0 ? 1 : plan->shard;
    years->part.shards = plan->shards == 0 ? 1 : plan->shards;
    set_method(years, cs_first_method(plan));
    years->headline = cs_campaign_headline(years->campaign);
    years->subject = cs_campaign_subject(years->campaign);
    years->tally = cs_campaign_tally(plan->tallies != nullptr ? plan->tallies : arena,
                                     years->campaign);
    uint64_t room = plan->followed < plan->replications ? plan->followed : plan->replications;
    years->followed = (struct cs_followed){.service = cs_campaign_whole(years->campaign),
                                           .each = CS_NEW_ARRAY(arena, cs_wide, (size_t)room + 1),
                                           .room = room};
}

/* ---- Shards and checkpoints ---- */

void cs_years_identify(struct cs_years *years, const struct cs_years_origin *origin)
{
    const struct cs_plan_of_years *plan = years->plan;
    const char *about = plan->options.about == nullptr ? "" : plan->options.about;
    int method = plan->is_method_given ? (int)plan->options.method : -1;
    const char *salt = cs_arena_printf(years->arena, "%s %d %" PRIu32 " %s", origin->version,
                                       method, plan->precision_ppm, about);
    years->part.format = CS_PART_FORMAT;
    years->part.version = years->version = origin->version;
    years->part.scenario = origin->path;
    years->part.options = origin->options;
    years->part.n_options = origin->n_options;
    struct cs_campaign asked = *years->campaign; /* whichever method is chosen for it */
    asked.options.method = plan->options.method;
    years->part.input = cs_campaign_fingerprint(&asked, salt);
    years->part.design = origin->design;
}

bool cs_years_take(struct cs_years *years, const struct cs_campaign_part *part)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_tally *tally = cs_campaign_tally(arena, years->campaign);
    /* Version 1.3 gave recording servers more failures, and 2.0 the volumes of servers. */
    const struct cs_design *design = years->scenario->design;
    uint8_t *since = CS_NEW_ARRAY(arena, uint8_t, (size_t)tally->n_causes);
    for (int h = 0; h < tally->n_causes - CS_CAUSE_OTHERS; h++) {
        const struct cs_hazard *it = &design->hazards[h];
        since[h] = cs_hazard_damages_own_volume(it) ? 2 : cs_hazard_is_peripheral(design, it);
    }
    tally->cause_since = since;
    bool good = part->replications <= years->plan->replications &&
                cs_tally_read(tally, part->counts, part->n_counts) &&
                tally->replications == part->done &&
                tally->is_corrected == (part->method == CS_METHOD_CONTROLLED && part->done > 0) &&
                cs_followed_read(&years->followed, part->done, part->followed, part->n_followed);
    if (good) {
        cs_tally_merge(years->tally, tally);
        set_method(years, part->method);
        years->is_chosen = true;
        years->part.replications = years->plan->is_fitted ? part->replications
                                                          : years->part.replications;
        years->part.seen = part->seen;
        years->part.done += part->done;
    }
    cs_arena_free(arena);
    return good;
}

/* Up to version 1.2, the failures of central servers were counted in another order. */
static bool has_other_order(const struct cs_years *years, const char *version)
{
    const struct cs_design *design = years->scenario->design;
    bool has = false;
    for (int i = 0; i < design->n_hazards; i++) {
        has = has || (cs_hazard_is_outside(&design->hazards[i]) &&
                      !cs_hazard_damages_own_volume(&design->hazards[i]) &&
                      !cs_hazard_is_peripheral(design, &design->hazards[i]));
    }
    return has && strncmp(version, "1.", 2) == 0 && strtol(version + 2, nullptr, 10) <= 2;
}

/* Version 1 counted only the loss of all video, also for a target. */
static bool has_other_video(const struct cs_years *years, const char *version)
{
    return years->campaign->camera != CS_NONE && strncmp(version, "1.", 2) == 0;
}

bool cs_years_take_foreign(struct cs_years *years, const struct cs_campaign_part *part)
{
    struct cs_campaign_part *own = &years->part;
    if ((years->plan->is_open_ended || years->plan->is_fitted) &&
        part->replications < own->replications) {
        own->replications = part->replications; /* that version stopped sooner */
    }
    bool is_same = part->replications == own->replications &&
                   (part->design == own->design || part->design == 0);
    if (!is_same || has_other_order(years, part->version) ||
        has_other_video(years, part->version) || !cs_years_take(years, part)) {
        return false;
    }
    own->version = part->version;
    own->input = part->input;
    own->design = part->design;
    years->is_foreign = true;
    return true;
}

bool cs_years_is_incomplete(const struct cs_years *years)
{
    uint64_t first = 0, end = 0;
    cs_part_range(&years->part, &first, &end);
    return years->part.done < end - first && !cs_years_is_enough(years);
}

void cs_years_write(const struct cs_years *years, struct cs_text *out)
{
    struct cs_text counts = {0};
    struct cs_text followed = {0};
    struct cs_campaign_part part = years->part;
    cs_tally_write(years->tally, &counts);
    part.counts = counts.bytes;
    part.n_counts = counts.length;
    cs_followed_write(&years->followed, years->tally->replications, &followed);
    part.followed = followed.bytes;
    part.n_followed = followed.length;
    cs_part_write(&part, out);
    cs_text_free(&counts);
    cs_text_free(&followed);
}

/* ---- Running it ---- */

uint64_t cs_years_next_look(uint64_t replications)
{
    uint64_t look = CS_REPLICATIONS_PER_BATCH;
    while (look <= replications) {
        uint64_t step = look / 10 / CS_REPLICATIONS_PER_BATCH * CS_REPLICATIONS_PER_BATCH;
        look += step == 0 ? CS_REPLICATIONS_PER_BATCH : step;
    }
    return look;
}

bool cs_plan_is_done(const struct cs_plan_of_years *plan, uint64_t replications,
                     struct cs_campaign_result_missed missed)
{
    double years = years_of(plan, replications);
    double most = years_of(plan, plan->replications);
    return missed.ppm == 0 || (plan->is_open_ended && years >= CS_YEARS_USUAL &&
                               (missed.years <= 0.0 || missed.years > 2.0 * most));
}

bool cs_is_look(const struct cs_plan_of_years *plan, const struct cs_tally *tally)
{
    uint64_t n = tally->replications;
    return plan->precision_ppm != 0 && n >= (tally->is_corrected ? 1 : PILOT) &&
           cs_years_next_look(n - 1) == n;
}

bool cs_years_is_enough(const struct cs_years *years)
{
    return cs_is_look(years->plan, years->tally) &&
           cs_plan_is_done(years->plan, years->tally->replications,
                           cs_campaign_missed(years->campaign, years->tally, years->subject,
                                              years->plan->precision_ppm));
}

static bool pilot_goes_on(void *context)
{
    const struct cs_years *years = context;
    return years->tally->replications >= PILOT || !cs_years_is_enough(years);
}

static bool goes_on(void *context)
{
    struct cs_years *years = context;
    years->part.done = years->tally->replications;
    if (years->on_progress != nullptr) {
        years->on_progress(years->context, years);
    }
    return !cs_years_is_enough(years);
}

static bool is_rare(const struct cs_plan_of_years *plan, const struct cs_campaign *campaign,
                    const struct cs_tally *tally, int service, int place)
{
    double years = plan->is_open_ended ? CS_YEARS_USUAL : years_of(plan, plan->replications);
    return !cs_single_failures_dominate(campaign, service) &&
           (cs_tally_seen(tally, place) < FEW_OUTAGES ||
            cs_campaign_hides(campaign, tally, place, years));
}

/* Splitting makes the figures of frequent outages less precise. So a service with a target gets it
 * only if all other availability targets need it, too, or if its own precision is asked for. */
bool cs_pilot_is_rare(const struct cs_plan_of_years *plan, const struct cs_campaign *campaign,
                      const struct cs_tally *tally)
{
    const struct cs_measures *m = campaign->measures;
    int headline = cs_campaign_headline(campaign);
    bool rare = !plan->is_method_given && !cs_campaign_is_weighted(campaign) &&
                tally->replications >= PILOT &&
                is_rare(plan, campaign, tally, headline, cs_campaign_subject(campaign));
    bool is_shared = m->targets[headline] != nullptr && plan->precision_ppm == 0;
    for (int s = 0; rare && is_shared && s < m->n_services; s++) {
        bool is_other = !cs_is_same_service_family(m->subjects[s], m->subjects[headline]);
        if (is_other && m->targets[s] != nullptr && cs_highest_uptime(m->targets[s]) > 0) {
            rare = is_rare(plan, campaign, tally, s, s);
        }
    }
    return rare;
}

static struct cs_years_batch replications_of(const struct cs_years *years, uint64_t first,
                                             uint64_t count, const char *title)
{
    return (struct cs_years_batch){.first = first,
                                   .count = count,
                                   .campaign = years->campaign,
                                   .tally = years->tally,
                                   .followed = years->followed.room > 0 ? &years->followed
                                                                        : nullptr,
                                   .may_end_early = years->plan->precision_ppm != 0,
                                   .title = title};
}

/* In whole pilots, so that the years are a round number. */
static void fit_length(struct cs_years *years)
{
    double pilots = ceil(cs_pilots_needed(years->campaign, years->tally));
    if (pilots * PILOT < (double)years->part.replications) {
        years->part.replications = (uint64_t)pilots * PILOT;
    }
}

/* False when the user interrupted it. */
static bool count_pilot(struct cs_years *years)
{
    if (years->pilot != nullptr && years->part.method == CS_METHOD_CONTROLLED) {
        cs_tally_merge(years->tally, years->pilot);
        return true;
    }
    struct cs_years_batch pilot = replications_of(years, 0, PILOT, "pilot");
    pilot.goes_on = pilot_goes_on;
    pilot.context = years;
    return cs_replications_run(&years->plan->workers, &pilot);
}

void cs_years_choose(struct cs_years *years)
{
    if (years->is_chosen) {
        return;
    }
    years->is_chosen = true;
    if (years->plan->is_method_given || years->plan->replications < PILOT) {
        return;
    }
    years->interrupted = !count_pilot(years);
    years->is_chosen = !years->interrupted;
    years->part.seen = cs_tally_seen(years->tally, years->subject);
    if (cs_pilot_is_rare(years->plan, years->campaign, years->tally)) {
        set_method(years, CS_METHOD_SPLITTING);
    } else if (years->plan->is_fitted && years->is_chosen) {
        fit_length(years);
    }
    uint64_t first = 0, end = 0;
    cs_part_range(&years->part, &first, &end);
    if (cs_campaign_is_weighted(years->campaign) || first > 0 || end < PILOT) {
        cs_tally_clear(years->tally);
    }
    years->part.done = years->tally->replications;
}

void cs_years_extend(struct cs_years *years, const struct cs_years *shorter)
{
    CS_ASSERT(years->part.shards == 1 && years->followed.room == 0);
    CS_ASSERT(shorter->tally->replications <= years->part.replications);
    bool is_pilot = shorter->part.method == CS_METHOD_CONTROLLED && shorter->part.done == PILOT;
    years->pilot = is_pilot ? shorter->tally : shorter->pilot;
    cs_years_choose(years);
    if (years->part.method == shorter->part.method) {
        cs_tally_clear(years->tally);
        cs_tally_merge(years->tally, shorter->tally);
        years->part.done = years->tally->replications;
    }
}

void cs_years_run(struct cs_years *years)
{
    uint64_t first = 0, end = 0;
    if (years->is_foreign) {
        return;
    }
    cs_years_choose(years);
    cs_part_range(&years->part, &first, &end);
    first += years->part.done;
    if (years->interrupted || first == end || cs_years_is_enough(years)) {
        return;
    }
    struct cs_years_batch rest = replications_of(years, first, end - first, "campaign");
    rest.goes_on = goes_on;
    rest.context = years;
    years->interrupted = !cs_replications_run(&years->plan->workers, &rest);
}

void cs_years_run_range(struct cs_years *years, uint64_t first, uint64_t count)
{
    const struct cs_years_batch range = replications_of(years, first, count, "campaign");
    years->interrupted = !cs_replications_run(&years->plan->workers, &range);
    years->part.done = years->tally->replications;
}

/* ---- The result ---- */

const char *cs_reason_of_method(struct cs_arena *arena, const struct cs_plan_of_years *plan,
                                const struct cs_campaign *campaign, const struct cs_tally *tally,
                                uint64_t seen)
{
    int headline = cs_campaign_subject(campaign);
    const struct cs_server_pool *pool = cs_measures_pool(campaign->measures, headline);
    const char *subject = pool != nullptr ? pool->name
                                          : strchr(campaign->measures->subjects[headline], '/') + 1;
    if (plan->is_method_given) {
        return "set by --method";
    }
    if (cs_campaign_is_weighted(campaign) && seen >= FEW_OUTAGES) {
        return cs_arena_printf(arena,
                               "the first %d replications had %" PRIu64 " outages of %s, but "
                               "coincident failures that may cost more are too rare for direct "
                               "simulation: they were simulated separately and weighted with "
                               "their probability",
                               PILOT, seen, subject);
    }
    if (cs_campaign_is_weighted(campaign)) {
        return cs_arena_printf(arena,
                               "the first %d replications had %" PRIu64 " outage%s of %s, too few "
                               "for direct simulation: coincident failures were simulated "
                               "separately and weighted with their probability",
                               PILOT, seen, seen == 1 ? "" : "s", subject);
    }
    if (cs_campaign_corrects(campaign, tally, headline)) {
        return cs_arena_printf(arena,
                               "the outages of %s (%" PRIu64
                               ") were simulated directly, and corrected "
                               "for failures and repairs that differed from their expected values",
                               subject, cs_tally_seen(tally, headline));
    }
    if (tally->replications < PILOT) {
        return cs_arena_printf(arena,
                               "fewer than %d replications do not show whether outages of %s are "
                               "too rare for direct simulation",
                               PILOT, subject);
    }
    if (cs_tally_seen(tally, headline) < FEW_OUTAGES) {
        return cs_arena_printf(arena,
                               "outages of %s are rare, but not for lack of coincidences, or "
                               "those of another target are frequent",
                               subject);
    }
    return cs_arena_printf(arena,
                           "%" PRIu64 " outages of %s, frequent enough for direct simulation",
                           cs_tally_seen(tally, headline), subject);
}

static void add_review(struct cs_arena *arena, const struct cs_scenario *scenario,
                       struct cs_campaign_result *campaign_result)
{
    campaign_result->operators = cs_operators_assumption(arena, scenario->design);
    for (int g = 0; g < scenario->design->sql.n_groups; g++) {
        const struct cs_availability_group *group = &scenario->design->sql.groups[g];
        campaign_result->has_replicas = true;
        campaign_result->has_manual_failover |= !cs_has_automatic_partner(group);
        for (int k = 0; k < group->n_replicas; k++) {
            const cs_time lag =
                scenario->design->resources[group->resource].props[CS_P_ASYNCHRONOUS_LAG].value;
            campaign_result->has_asynchronous |= !group->replicas[k].is_synchronous;
            const bool has_lag = !group->replicas[k].is_synchronous &&
                                 !group->replicas[k].falls_behind;
            campaign_result->lag = has_lag && lag > campaign_result->lag ? lag
                                                                         : campaign_result->lag;
        }
    }
    campaign_result->forced = cs_forced_tasks(scenario);
    campaign_result->forcing_delay = scenario->design->forcing_delay;
    campaign_result->has_xprotect = scenario->design->xprotect.present;
    campaign_result->errors = scenario->errors;
    campaign_result->n_errors = (size_t)scenario->n_errors;
    campaign_result->review_command = scenario->review_command;
}

static struct cs_state_costs *walk_costs(struct cs_memo_walk *walk,
                                         const struct cs_state_costs *list, int count)
{
    struct cs_state_costs *all = cs_memo_list(walk, list, (size_t)count * sizeof *all);
    for (struct cs_state_costs *it = all; it < all + count; it++) {
        it->list = cs_memo_list(walk, it->list, it->count * sizeof *it->list);
    }
    return all;
}

static void walk_states(struct cs_memo_walk *walk, void *result)
{
    struct cs_states *it = result;
    CS_MEMO_VALUE(walk, *it);
    it->hazards = cs_memo_list(walk, it->hazards, (size_t)it->n * sizeof *it->hazards);
    it->strikes = cs_memo_list(walk, it->strikes, (size_t)it->n * sizeof *it->strikes);
    it->repairs = cs_memo_list(walk, it->repairs, (size_t)it->n * sizeof *it->repairs);
    it->all = cs_memo_list(walk, it->all, (size_t)it->count * sizeof *it->all);
    it->with = cs_memo_list(walk, it->with,
                            (size_t)it->n_open * (size_t)it->n_lasting * sizeof *it->with);
    it->struck = walk_costs(walk, it->struck, it->n_open * it->n);
    it->mended = walk_costs(walk, it->mended, it->count * CS_STATE_DEPTH);
}

/* NULL when nothing fails. */
static const struct cs_states *states_of(struct cs_arena *arena, const struct cs_campaign *campaign,
                                         struct cs_memo memo)
{
    struct cs_states *states = CS_NEW(arena, struct cs_states);
    memo = cs_memo_for(memo, "states");
    if (!cs_memo_recall(memo, arena, walk_states, states)) {
        states = cs_states_ask(arena, campaign, CS_STATE_DEPTH, CROSS_CHECK_DRAWS);
        if (states != nullptr) {
            cs_memo_keep(memo, walk_states, states);
        }
    }
    return states;
}

bool cs_years_judge(struct cs_arena *arena, const struct cs_campaign *campaign, struct cs_memo memo,
                    struct cs_campaign_result *campaign_result)
{
    add_review(arena, campaign->scenario, campaign_result);
    if (campaign_result->partial) { /* nobody waits for it after Ctrl-C */
        cs_targets_judge(campaign_result);
        return true;
    }
    const struct cs_cross_check_options second = {CS_STATE_DEPTH, CROSS_CHECK_DRAWS,
                                                  states_of(arena, campaign, memo)};
    bool agree = cs_campaign_judge(arena, campaign, &second, campaign_result);
    cs_targets_judge(campaign_result);
    return agree;
}

/* "clustersim 1.0.0", of the version that has counted it. */
static const char *say_version(const struct cs_years *years)
{
    const char *version = years->part.version;
    return cs_arena_printf(years->arena, "%sclustersim %s",
                           strcmp(version, years->version) == 0 ? "another build of " : "",
                           version);
}

struct cs_campaign_result *cs_years_figures(const struct cs_years *years)
{
    bool partial = years->interrupted || (years->is_foreign && cs_years_is_incomplete(years));
    struct cs_campaign_result *campaign_result = cs_campaign_size(years->arena, years->campaign,
                                                                  years->tally, partial);
    if (years->plan->precision_ppm != 0 && !years->interrupted) {
        campaign_result->missed = cs_campaign_missed(years->campaign, years->tally, years->subject,
                                                     years->plan->precision_ppm);
    }
    campaign_result->reason = cs_reason_of_method(years->arena, years->plan, years->campaign,
                                                  years->tally, years->part.seen);
    return campaign_result;
}

struct cs_campaign_result *cs_years_result(const struct cs_years *years, bool *agree)
{
    if (years->tally->replications == 0) {
        return nullptr;
    }
    struct cs_campaign_result *campaign_result = cs_years_figures(years);
    cs_campaign_add_left_out(years->arena, years->campaign->scenario->design, campaign_result);
    if (years->is_foreign) { /* what this version thinks of it says nothing about that one */
        campaign_result->version = say_version(years);
        campaign_result->n_worst = 0;
        if (years->part.design == 0) {
            cs_campaign_note(years->arena, campaign_result,
                             "That version did not save whether the design has changed since.");
        }
        add_review(years->arena, years->scenario, campaign_result);
        cs_targets_judge(campaign_result);
    } else {
        *agree = cs_years_judge(years->arena, years->campaign, years->plan->workers.memo,
                                campaign_result);
    }
    campaign_result->lacks_verdicts = years->interrupted ||
                                      !cs_limits_judge(years->arena, years->scenario,
                                                       &years->plan->workers, campaign_result);
    return campaign_result;
}
