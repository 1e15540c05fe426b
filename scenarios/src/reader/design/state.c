#include "scenarios/src/reader/design/state.h"

#include <stdlib.h>

#include "models/actions/hazards.h"
#include "scenarios/src/reader/dates.h"

size_t cs_read_found_state(struct cs_reader *reader, const cJSON *item, const char *const *names,
                           size_t count)
{
    const cJSON *state = cs_json_member(item, "State");
    size_t choice = 0;
    return state != nullptr && cs_read_choice(reader, state, "a state", names, count, &choice)
               ? choice
               : 0;
}

const char *cs_state_text(struct cs_arena *arena, const struct cs_design *design)
{
    constexpr size_t MOST_NAMED = 3;
    const char **parts = nullptr;
    size_t count = 0;
    for (const struct cs_node *it = design->nodes; it < design->nodes + design->n_nodes; it++) {
        if (it->found != CS_FOUND_UP) {
            CS_APPEND(arena, parts, count) = cs_arena_printf(
                arena, "%s is %s", it->name, it->found == CS_FOUND_DOWN ? "down" : "paused");
        }
    }
    for (const struct cs_network *it = design->networks; it < design->networks + design->n_networks;
         it++) {
        for (int n = 0; n < design->n_nodes; n++) {
            if ((it->found_failed >> n & 1) == 0) {
                continue;
            }
            CS_APPEND(arena, parts, count) = cs_arena_printf(arena, "%s is cut off from network %s",
                                                             design->nodes[n].name, it->name);
        }
    }
    if (design->is_witness_found_failed) {
        CS_APPEND(arena, parts, count) = "the witness is not online";
    }
    for (int g = 0; g < design->sql.n_groups; g++) {
        const struct cs_availability_group *group = &design->sql.groups[g];
        for (int k = 0; k < group->n_replicas; k++) {
            if (group->replicas[k].is_found_suspended) {
                CS_APPEND(arena, parts,
                          count) = cs_arena_printf(arena, "the replica of %s on %s is suspended",
                                                   design->resources[group->resource].name,
                                                   design->nodes[group->replicas[k].node].name);
            }
        }
    }
    if (count > MOST_NAMED) {
        parts[MOST_NAMED - 1] = cs_arena_printf(arena, "%zu more parts are out of service",
                                                count - (MOST_NAMED - 1));
        count = MOST_NAMED;
    }
    const char *text = count == 0 ? nullptr : parts[0];
    for (size_t i = 1; i < count; i++) {
        text = cs_arena_printf(arena, "%s%s%s", text, i + 1 < count ? ", " : " and ", parts[i]);
    }
    return text;
}

void cs_design_warn_of_state(struct cs_reader *reader, const cJSON *root,
                             const struct cs_design *design)
{
    if (!reader->is_as_found && reader->review == nullptr && cs_is_degraded(design)) {
        cs_warn(reader, root, "These results are for the repaired cluster. At present, %s.",
                cs_state_text(reader->arena, design));
    }
}

void cs_scenario_start_as_found(struct cs_arena *arena, struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    const int own = scenario->n_actions;
    if (!cs_is_degraded(design)) {
        return;
    }
    struct cs_action_spec *all = CS_NEW_ARRAY(
        arena, struct cs_action_spec,
        (size_t)(own + design->n_nodes * (design->n_networks + 1)) + 1);
    struct cs_action_spec *next = all;
    for (int i = 0; i < own; i++) {
        *next++ = scenario->actions[i];
    }
    for (int n = 0; n < design->n_nodes; n++) {
        if (design->nodes[n].found == CS_FOUND_PAUSED) {
            *next = cs_no_action();
            next->id = cs_arena_printf(arena, "state of %s", design->nodes[n].name);
            next->verb = CS_V_SUSPEND_CLUSTER_NODE;
            next++->node = n;
        }
    }
    for (int i = 0; i < design->n_networks; i++) {
        for (int n = 0; n < design->n_nodes; n++) {
            if ((design->networks[i].found_failed >> n & 1) == 0) {
                continue;
            }
            *next = cs_no_action();
            next->id = cs_arena_printf(arena, "state of %s on %s", design->nodes[n].name,
                                       design->networks[i].name);
            next->verb = CS_V_PULL_CABLE;
            next->network = i;
            next++->node = n;
        }
    }
    if (design->is_witness_found_failed) {
        *next = cs_no_action();
        next->id = "state of the witness";
        next->disk = design->resources[design->witness].disk;
        next->verb = next->disk != CS_NONE ? CS_V_FAIL_DISK : CS_V_FAIL_WITNESS;
        next++;
    }
    for (struct cs_action_spec *it = all + own; it < next; it++) {
        it->may_have_no_effect = true; /* the cluster may lack quorum from the start */
    }
    scenario->actions = all;
    scenario->n_actions = (int)(next - all);
    scenario->n_found_actions = scenario->n_actions - own;
}

void cs_scenario_warn_of_expiry(struct cs_reader *reader, const cJSON *root,
                                const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    const char *date = reader->warns_as_of;
    if (date == nullptr || reader->review != nullptr ||
        cs_json_member(root, "startsOn") != nullptr) {
        return;
    }
    char *rest = nullptr;
    const long year = strtol(date, &rest, 10), month = strtol(rest + 1, &rest, 10);
    const long day = strtol(rest + 1, nullptr, 10);
    const bool is_date = month >= 1 && month <= 12 && day >= 1 && day <= 31;
    const cs_time now = is_date ? cs_date((int)year, (int)month, 1) + (day - 1) * CS_DAY : 0;
    const int certificates = design->xprotect.certificates == nullptr ? 0 : design->n_nodes;
    for (int i = 0; i < design->n_accounts + certificates; i++) {
        const int node = i - design->n_accounts;
        const cs_time expires = node < 0 ? design->accounts[i].expires
                                         : design->xprotect.certificates[node].expires;
        if (expires > scenario->starts_on + scenario->starts_at && expires <= now) {
            cs_warn(reader, root,
                    "The %s %s has expired, but these results are for a day on which it was valid. "
                    "Renew it, or see its effect with --set startsOn=%s.",
                    node < 0 ? "password of" : "certificate on",
                    node < 0 ? design->accounts[i].name : design->nodes[node].name, date);
            return;
        }
    }
}
