/* Writes an action as JSON, and as --fault takes it. */
#include "models/cluster/nodes.h"
#include "models/sql/hosting.h"
#include "sim/base/json_writer.h"
#include "study/faults/faults.h"
#include "study/variant.h"

/* The name that a reference of the action has; NULL if it is absent. */
static const char *name_in(const struct cs_design *design, const struct cs_action_spec *action,
                           int reference)
{
    int place = action->references[reference];
    return place == CS_NONE ? nullptr : cs_part_name(design, cs_members[reference].part, place);
}

static void put_nodes(struct cs_text *out, const char *name, const struct cs_design *design,
                      cs_nodes nodes)
{
    cs_json_begin(out, name, "[");
    CS_EACH_NODE(n, nodes)
    {
        cs_json_text(out, nullptr, design->nodes[n].name);
    }
    cs_text_puts(out, "]");
}

static void put_options(struct cs_text *out, const struct cs_action_spec *action)
{
    if (action->diagnostic != CS_NONE) {
        cs_json_text(out, "diagnostic", cs_diagnostic_name(action->diagnostic));
        cs_json_text(out, "state", cs_diagnosis_name(action->state));
    }
    if (action->service != CS_NONE) {
        cs_json_text(out, "service", cs_component_types[action->service].name);
    }
    if (action->address.text != nullptr) {
        cs_json_text(out, "address", action->address.text);
    }
    for (size_t i = 0; i < CS_MEMBERS; i++) {
        unsigned flag = action->flags & cs_members[i].option;
        if (flag != 0 && cs_option_word(action, (int)i) != nullptr) {
            cs_json_text(out, cs_members[i].name, cs_option_word(action, (int)i));
        } else if (flag != 0) {
            cs_json_flag(out, cs_members[i].name, true);
        }
    }
}

static void put_values(struct cs_text *out, const struct cs_design *design,
                       const struct cs_action_spec *action)
{
    if (action->n_sides > 0) {
        cs_json_begin(out, "sides", "[");
        for (int i = 0; i < action->n_sides; i++) {
            put_nodes(out, nullptr, design, action->sides[i]);
        }
        cs_text_puts(out, "]");
    }
    if (action->property == CS_PROPS) {
        cs_json_text(out, "property", "PossibleOwners");
        put_nodes(out, "value", design, action->owners);
        return;
    }
    if (action->property != CS_NONE) {
        cs_json_text(out, "property", cs_props[action->property].name);
    }
    if ((cs_verbs[action->verb].needs & CS_A_VALUE) != 0) {
        cs_json_integer(out, "value", action->value);
    }
}

void cs_fault_action_members(struct cs_text *out, const struct cs_design *design,
                             const struct cs_action_spec *action)
{
    cs_json_text(out, "do", cs_verbs[action->verb].name);
    for (int i = 0; i < CS_REFERENCES; i++) {
        if (action->references[i] != CS_NONE) {
            cs_json_text(out, cs_members[i].name, name_in(design, action, i));
        }
    }
    put_options(out, action);
    put_values(out, design, action);
}

void cs_fault_action_json(struct cs_text *out, const char *name, const struct cs_design *design,
                          const struct cs_action_spec *action)
{
    cs_json_begin(out, name, "{");
    cs_fault_action_members(out, design, action);
    cs_text_puts(out, "}");
}

const char *cs_injected_json(struct cs_arena *arena, const struct cs_design *design,
                             const struct cs_operation *operation,
                             const struct cs_action_spec *action, size_t place)
{
    struct cs_text json = {};
    char time[32];
    cs_json_begin(&json, nullptr, "{");
    cs_json_text(&json, "id", cs_injected_step_id(arena, operation, place));
    if (action->when == CS_WHEN_FINISHED) {
        cs_json_begin(&json, "when", "{");
        cs_json_text(&json, "finished",
                     cs_injected_step_id(arena, operation, (size_t)action->after));
        cs_text_puts(&json, "}");
    }
    cs_json_text(&json, action->when == CS_WHEN_FINISHED ? "delay" : "at",
                 cs_duration_text(action->delay, time, sizeof time));
    cs_fault_action_members(&json, design, action);
    if (action->may_have_no_effect) {
        cs_json_flag(&json, "mayHaveNoEffect", true);
    }
    cs_text_puts(&json, "}");
    return cs_text_keep(arena, &json);
}

const char *cs_sole_step_json(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_operation *operation, size_t step)
{
    struct cs_action_spec action = cs_injected_action(
        &(struct cs_injection){operation, CS_FIRST_FAULT}, step, step);
    action.may_have_no_effect = operation->steps[step].may_have_no_effect;
    return cs_injected_json(arena, design, operation, &action, step);
}

/* What SQL Server outside the cluster is called: as in a cluster, unless that name is taken. */
static const char *sql_outside_name(const struct cs_design *design)
{
    for (int r = 0; r < design->n_resources; r++) {
        if (cs_same_name(design->resources[r].name, "SQL Server")) {
            return design->computers[cs_sql_computer(design)].name;
        }
    }
    return "SQL Server";
}

const char *cs_fault_spelling(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_action_spec *action)
{
    struct cs_text text = {0};
    bool ends_loss = action->verb == CS_V_LOSE_PACKETS && action->value == 0;
    cs_text_puts(&text, ends_loss ? "EndPacketLoss" : cs_verbs[action->verb].name);
    for (int i = 0; i < CS_REFERENCES; i++) {
        if (i == CS_M_COMPUTER && cs_is_about_sql_outside(action)) {
            /* These faults stay with one node of a pair, and the others follow the lead. */
            const bool stays = cs_pair_has_sql(design) &&
                               cs_verb_has(action->verb, CS_TRAIT_STANDS);
            cs_text_printf(&text, "%s%s %s", stays ? " " : "",
                           stays ? name_in(design, action, i) : "", sql_outside_name(design));
        } else if (action->references[i] != CS_NONE) {
            cs_text_printf(&text, " %s", name_in(design, action, i));
        }
    }
    return cs_text_keep(arena, &text);
}
