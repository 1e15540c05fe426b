/* The pieces that tests are made of. */
#include "study/suite/draft.h"

#include <string.h>

#include "models/sql/hosting.h"

/* The hours, minutes and seconds that aren't 0. `gap` stands between numbers and units. */
static const char *time_text(const struct cs_test_draft *draft, cs_time time,
                             const char *const units[3], const char *gap)
{
    const int64_t seconds = (time + CS_SECOND - 1) / CS_SECOND;
    const int64_t parts[] = {seconds / 3600, seconds / 60 % 60, seconds % 60};
    struct cs_text text = {0};
    for (size_t i = 0; i < CS_LEN(parts); i++) {
        if (parts[i] > 0 || (seconds == 0 && i == 2)) {
            cs_text_printf(&text, "%s%lld%s%s", text.length > 0 ? gap : "", (long long)parts[i],
                           gap, units[i]);
        }
    }
    return cs_text_keep(draft->edit.arena, &text);
}

const char *cs_draft_time(const struct cs_test_draft *draft, cs_time time)
{
    return time_text(draft, time, (const char *const[]){"h", "m", "s"}, "");
}

const char *cs_draft_span(const struct cs_test_draft *draft, cs_time time)
{
    return time_text(draft, time, (const char *const[]){"h", "min", "s"}, " ");
}

void cs_draft_copy(struct cs_test_draft *draft, cJSON *action, const char *object)
{
    const cJSON *members = cs_json_read(draft->edit.json, "", object, strlen(object), 1, nullptr);
    for (const cJSON *member = members->child; member != nullptr; member = member->next) {
        cs_edit_copy(&draft->edit, action, member->string, member);
    }
}

const char *cs_machine_member(const struct cs_design *design, int machine)
{
    return machine < design->n_nodes ? "node" : "computer";
}

const char *cs_machine_called(const struct cs_design *design, int machine)
{
    return machine < design->n_nodes ? design->nodes[machine].name
                                     : design->computers[machine - design->n_nodes].name;
}

static cJSON *on_machine(struct cs_test_draft *draft, cJSON *action, int machine)
{
    if (machine != CS_NONE) {
        cs_edit_set(&draft->edit, action, "$:$", cs_machine_member(draft->design, machine),
                    cs_machine_called(draft->design, machine));
    }
    return action;
}

cJSON *cs_draft_fault(struct cs_test_draft *draft, enum cs_verb_id verb, int machine)
{
    draft->last = CS_FIRST_FAULT;
    return on_machine(draft,
                      CS_DO(draft, "{'id':'fault','at':$,'do':$}",
                            cs_draft_time(draft, draft->last), cs_verbs[verb].name),
                      machine);
}

cJSON *cs_draft_repair(struct cs_test_draft *draft, enum cs_verb_id verb, int machine)
{
    draft->last = CS_FIRST_FAULT + CS_TEST_REPAIR;
    return on_machine(draft,
                      CS_DO(draft, "{'id':'repair','at':$,'do':$}",
                            cs_draft_time(draft, draft->last), cs_verbs[verb].name),
                      machine);
}

void cs_draft_operator(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    for (int g = 0; g < design->n_groups; g++) {
        const struct cs_group *role = &design->groups[g];
        if (cs_is_tested_role(role)) {
            CS_DO(draft,
                  "{'after':'repair','delay':'2m','do':'Start-ClusterGroup','group':$,'"
                  "mayHaveNoEffect':true}",
                  role->name);
        }
    }
}

bool cs_must_move(const struct cs_tested *tested, int role)
{
    const struct cs_design *design = tested->design;
    const struct cs_group *group = &design->groups[role];
    if (design->n_nodes < 2) {
        return false;
    }
    if (cs_availability_group_in(design, role) != CS_NONE) {
        return cs_automatic_partner(design, role) != CS_NONE;
    }
    cs_nodes owners = ~(cs_nodes)0;
    for (int i = 0; i < group->n_resources; i++) {
        owners &= design->resources[group->resources[i]].possible_owners;
    }
    return role == tested->role || role == tested->sql_role || __builtin_popcountll(owners) > 1;
}

static bool expect_pair_takeover(struct cs_test_draft *draft, int computer, const char *after)
{
    const struct cs_design *design = draft->design;
    const int node = design->pair.present ? cs_pair_node_on(design, computer) : CS_NONE;
    draft->promise = node == CS_NONE ? CS_PROMISE_AFTER_WAIT : CS_PROMISE_RECOVERY;
    if (node == CS_PRIMARY) {
        CS_EXPECT(draft, "{'pairNode':$,'is':'ALONE','within':'0s','after':$}",
                  design->computers[design->pair.computers[CS_SECONDARY]].name, after);
    }
    return node == CS_PRIMARY;
}

bool cs_draft_takeover(struct cs_test_draft *draft, int machine, const char *after)
{
    const struct cs_design *design = draft->design;
    if (machine >= design->n_nodes) {
        return expect_pair_takeover(draft, machine - design->n_nodes, after);
    }
    bool any = false;
    draft->promise = design->n_nodes > 1 ? CS_PROMISE_RECOVERY : CS_PROMISE_AFTER_WAIT;
    for (int g = 0; g < design->n_groups && design->n_nodes > 1; g++) {
        const struct cs_group *role = &design->groups[g];
        if (draft->tested->owners[g] != machine || !cs_is_tested_role(role) ||
            (draft->is_spared != nullptr && draft->is_spared[g])) {
            continue;
        }
        if (!cs_must_move(draft->tested, g)) {
            draft->promise = g == draft->tested->sql_role ? CS_PROMISE_AFTER_WAIT : draft->promise;
            continue;
        }
        const char *other = design->n_nodes == 2 ? design->nodes[1 - machine].name : nullptr;
        CS_EXPECT(draft, "{'group':$,'is':'Online','on':$,'within':'0s','after':$}", role->name,
                  other, after);
        if (other == nullptr) {
            CS_EXPECT(draft, "{'group':$,'failovers':{'atLeast':1}}", role->name);
        }
        any = true;
    }
    return any;
}

void cs_sort_computers(const struct cs_design *design, int *computers, int count)
{
    for (int i = 1; i < count; i++) {
        const int computer = computers[i];
        const char *name = design->computers[computer].name;
        int at = i;
        for (; at > 0; at--) { /* REC9 stands before REC10 */
            const char *other = design->computers[computers[at - 1]].name;
            if (strlen(other) != strlen(name) ? strlen(other) < strlen(name)
                                              : strcmp(other, name) < 0) {
                break;
            }
            computers[at] = computers[at - 1];
        }
        computers[at] = computer;
    }
}
