/* Finds faults by name in the catalogue, and adds them to the scenarios of a design. */
#include "study/faults/what_if.h"

#include <string.h>

#include "models/actions/hazards.h"
#include "models/actions/imitations.h"
#include "models/cluster/nodes.h"
#include "models/sql/data_places.h"
#include "sim/base/json_writer.h"
#include "sim/base/spelling.h"
#include "study/faults/duration.h"
#include "study/faults/names.h"
#include "study/faults/variations.h"

/* ---- Names ---- */

/* " (A, B | C)" for a network that is split; else "". */
static const char *title_with_sides(struct cs_arena *arena, const struct cs_design *design,
                                    const struct cs_failure *failure)
{
    const struct cs_action_spec *action = failure->fault.steps;
    if (action->verb != CS_V_SPLIT_NETWORK || action->n_sides == 0 || failure->subject == nullptr) {
        return failure->title;
    }
    struct cs_text text = {0};
    cs_text_printf(&text, "%s (%s", failure->label, failure->subject);
    for (int i = 0; i < action->n_sides; i++) {
        const char *between = i == 0 ? ": " : " | ";
        CS_EACH_NODE(n, action->sides[i])
        {
            cs_text_printf(&text, "%s%s", between, design->nodes[n].name);
            between = ", ";
        }
    }
    cs_text_puts(&text, ")");
    return cs_text_keep(arena, &text);
}

/* The failure's name with the names of machines instead of their full ones: "PowerLoss N1". */
static const char *with_short_names(struct cs_arena *arena, const struct cs_design *design,
                                    const char *name)
{
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        bool is_node = i < design->n_nodes;
        const char *full = is_node ? design->nodes[i].full_name
                                   : design->computers[i - design->n_nodes].full_name;
        size_t length = full == nullptr ? 0 : strlen(full);
        size_t before = strlen(name) - (length < strlen(name) ? length : 0);
        if (length > 0 && before < strlen(name) && name[before - 1] == ' ' &&
            cs_same_name(name + before, full)) {
            return cs_arena_printf(arena, "%.*s%s", (int)before, name,
                                   is_node ? design->nodes[i].name
                                           : design->computers[i - design->n_nodes].name);
        }
    }
    return name;
}

/* The operations in the order in which they are looked for: each fault, then its repair. */
static const struct cs_operation *operation_at(const struct cs_catalogue *catalogue, size_t place)
{
    const struct cs_failure *failure = &catalogue->list[place / 2];
    return place % 2 == 0 ? &failure->fault : &failure->repair;
}

/* The same for a run. A lost volume takes its databases along. They are restored after its
 * repair, once Windows is up. */
static const struct cs_operation *
operation_in_run(struct cs_arena *arena, const struct cs_catalogue *catalogue, size_t place)
{
    const struct cs_design *design = catalogue->parts->design;
    const struct cs_operation *fault = &catalogue->list[place / 2].fault;
    const struct cs_operation *given = operation_at(catalogue, place);
    if (cs_imitation_of(fault->name, fault->steps) != CS_IMITATES_VOLUME) {
        return given;
    }
    const struct cs_computer *computer = &design->computers[fault->steps->computer];
    const cs_time up = cs_dist_slowest(&computer->timings[CS_T_COMPUTER_BOOT].dist) + CS_MINUTE;
    struct cs_action_spec *steps = CS_NEW_ARRAY(arena, struct cs_action_spec,
                                                given->n_steps + (size_t)design->sql.n_databases);
    struct cs_operation *whole = CS_NEW(arena, struct cs_operation);
    *whole = (struct cs_operation){given->name, steps, given->n_steps};
    memcpy(steps, given->steps, given->n_steps * sizeof *steps);
    for (int d = 0; d < design->sql.n_databases; d++) {
        const struct cs_database *database = &design->sql.databases[d];
        if (database->is_system || database->is_tempdb ||
            cs_data_destroyed(design, d, fault->steps, fault->n_steps).data != CS_COPIES_ALL) {
            continue;
        }
        struct cs_action_spec step = cs_no_action();
        step.database = d;
        step.verb = given == fault ? CS_V_DAMAGE_DATABASE : CS_V_RESTORE_SQLDATABASE;
        step.delay = given == fault ? 0 : up;
        steps[whole->n_steps++] = step;
    }
    return whole->n_steps > given->n_steps ? whole : given;
}

/* The first place with this name; SIZE_MAX: there is none. */
static size_t place_of(const struct cs_catalogue *catalogue, const char *name)
{
    for (size_t i = 0; i < 2 * catalogue->count; i++) {
        const struct cs_operation *operation = operation_at(catalogue, i);
        if (operation->n_steps > 0 && cs_same_name(operation->name, name)) {
            return i;
        }
    }
    return SIZE_MAX;
}

/* The other name of an operation on a fault domain: "PowerLoss Room A", or a link with its ends
 * exchanged; NULL: it has none. */
static const char *other_name(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_operation *operation)
{
    if (operation->n_steps != 1 || operation->steps->domain == CS_NONE) {
        return nullptr;
    }
    struct cs_action_spec action = *operation->steps;
    if (action.to_domain != CS_NONE) {
        action.domain = operation->steps->to_domain;
        action.to_domain = operation->steps->domain;
    }
    action.verb = action.verb == CS_V_FAIL_DOMAIN     ? CS_V_POWER_LOSS
                  : action.verb == CS_V_REPAIR_DOMAIN ? CS_V_POWER_ON
                                                      : action.verb;
    return cs_fault_spelling(arena, design, &action);
}

/* The first place that has this as its other name; SIZE_MAX. */
static size_t place_of_other(struct cs_arena *arena, const struct cs_catalogue *catalogue,
                             const char *name)
{
    for (size_t i = 0; i < 2 * catalogue->count; i++) {
        if (cs_same_name(other_name(arena, catalogue->parts->design, operation_at(catalogue, i)),
                         name)) {
            return i;
        }
    }
    return SIZE_MAX;
}

/* The domain that the text names; CS_NONE. */
static int domain_named(const struct cs_design *design, const char *text)
{
    for (int d = 0; d < design->infrastructure.n_domains; d++) {
        if (cs_same_name(design->infrastructure.domains[d].name, text)) {
            return d;
        }
    }
    return CS_NONE;
}

/* "CutLink A B" or "MendLink A B" of any two domains, of which the catalogue has only some; NULL:
 * the name is neither. */
static const struct cs_operation *link_named(struct cs_arena *arena, const struct cs_design *design,
                                             const char *name)
{
    const char *first = strchr(name, ' ');
    const char *verb = first == nullptr ? "" : cs_arena_text(arena, name, (size_t)(first++ - name));
    bool cuts = cs_same_name(verb, cs_verbs[CS_V_CUT_LINK].name);
    if (first == nullptr || (!cuts && !cs_same_name(verb, cs_verbs[CS_V_MEND_LINK].name))) {
        return nullptr;
    }
    for (const char *gap = strchr(first, ' '); gap != nullptr && gap - first <= CS_NAME_MAX;
         gap = strchr(gap + 1, ' ')) {
        int a = domain_named(design, cs_arena_text(arena, first, (size_t)(gap - first)));
        int b = domain_named(design, gap + 1);
        if (a == CS_NONE || b == CS_NONE || cs_domain_within(design, a, b) ||
            cs_domain_within(design, b, a)) {
            continue;
        }
        struct cs_action_spec *action = CS_NEW(arena, struct cs_action_spec);
        struct cs_operation *operation = CS_NEW(arena, struct cs_operation);
        *action = cs_no_action();
        action->verb = cuts ? CS_V_CUT_LINK : CS_V_MEND_LINK;
        action->domain = a;
        action->to_domain = b;
        *operation = (struct cs_operation){cs_fault_spelling(arena, design, action), action, 1};
        return operation;
    }
    return nullptr;
}

/* The name of a variation of a resource, but with the shorter name that the list of parts has. */
static const char *with_part_name(struct cs_arena *arena, const struct cs_design *design,
                                  const struct cs_action_spec *action, const char *name)
{
    struct cs_action_spec place = *action;
    place.resource = CS_NONE;
    return cs_arena_printf(arena, "%s %s%s", cs_fault_spelling(arena, design, &place), name,
                           (action->flags & CS_O_UNTIL_RESTART) != 0 ? " until restart" : "");
}

/* A variation of a part, or its repair, with this name; NULL. Sets `title` for a fault. */
static const struct cs_operation *variation_named(struct cs_arena *arena,
                                                  const struct cs_part_list *parts,
                                                  const char *name, const char **title)
{
    const struct cs_design *design = parts->design;
    for (const struct cs_design_part *it = parts->parts; it < parts->parts + parts->count; it++) {
        const struct cs_variations all = cs_variations_of(arena, design, it, CS_ALL_VARIATIONS);
        for (size_t i = 0; i < 2 * all.count; i++) {
            const struct cs_fault *fault = &all.list[i / 2];
            const struct cs_action_spec *action = i % 2 == 0 ? &fault->action : &fault->repair;
            const char *own = cs_variation_spelling(arena, design, action);
            if (cs_same_name(own, name) ||
                (it->kind == CS_PT_RESOURCE &&
                 cs_same_name(with_part_name(arena, design, action, it->name), name))) {
                struct cs_operation *operation = CS_NEW(arena, struct cs_operation);
                *operation = (struct cs_operation){own, action, 1};
                const char *target = it->kind == CS_PT_GROUP
                                         ? design->resources[action->resource].name
                                         : it->name;
                *title = i % 2 == 0 ? cs_arena_printf(arena, "%s: %s", target, fault->title)
                                    : nullptr;
                return operation;
            }
        }
    }
    return nullptr;
}

/* An operation that --fault takes although the catalogue lacks it; NULL. Sets `title` for a fault.
 */
static const struct cs_operation *unlisted_named(struct cs_arena *arena,
                                                 const struct cs_catalogue *catalogue,
                                                 const char *name, const char **title)
{
    const struct cs_design *design = catalogue->parts->design;
    const struct cs_domain *domains = design->infrastructure.domains;
    const struct cs_operation *link = link_named(arena, design, name);
    if (link != nullptr && link->steps->verb == CS_V_CUT_LINK) {
        *title = cs_cut_link_title(arena, domains[link->steps->domain].name,
                                   domains[link->steps->to_domain].name);
    }
    return link != nullptr ? link : variation_named(arena, catalogue->parts, name, title);
}

/* Whether `name` is `full` without its last words: the network, disk or node. */
static bool is_short_for(struct cs_arena *arena, const char *name, const char *full)
{
    size_t length = strlen(name);
    return strchr(name, ' ') != nullptr && length < strlen(full) && full[length] == ' ' &&
           cs_same_name(cs_arena_text(arena, full, length), name);
}

/* Marks the places that the name is short for, whose words in the list of faults it is, or whose
 * failure process it names. */
static bool *places_that_fit(struct cs_arena *arena, const struct cs_catalogue *catalogue,
                             const char *name)
{
    static const char undo[] = "Undo ";
    const struct cs_part_list *parts = catalogue->parts;
    const bool is_undo = strncmp(name, undo, strlen(undo)) == 0;
    const struct cs_hazard_name process = cs_hazard_name_read(name + (is_undo ? strlen(undo) : 0));
    bool *fits = CS_NEW_ARRAY(arena, bool, 2 * catalogue->count + 1);
    for (size_t i = 0; i < 2 * catalogue->count; i++) {
        const struct cs_operation *operation = operation_at(catalogue, i);
        if (operation->n_steps > 0 && is_short_for(arena, name, operation->name)) {
            fits[place_of(catalogue, operation->name)] = true;
        }
    }
    for (const struct cs_failure *it = catalogue->list; it < catalogue->list + catalogue->count;
         it++) {
        if (cs_same_name(it->title, name) ||
            (it->part != nullptr &&
             cs_same_name(cs_arena_printf(arena, "%s %s", it->label, it->part->name), name))) {
            fits[place_of(catalogue, it->fault.name)] = true;
        }
        const struct cs_operation *meant = is_undo ? &it->repair : &it->fault;
        if (it->repaired_as != nullptr && meant->n_steps > 0 &&
            cs_hazard_match(parts->design, it->repaired_as, process) == CS_MATCH_NAME) {
            fits[place_of(catalogue, meant->name)] = true;
        }
    }
    for (const struct cs_design_part *part = parts->parts; part < parts->parts + parts->count;
         part++) {
        for (size_t i = 0; i < part->n_faults; i++) {
            const struct cs_fault *fault = &part->faults[i];
            const char *words = cs_arena_printf(arena, "%s %s", fault->type->title, part->name);
            if (cs_same_name(words, name)) {
                const char *own = cs_fault_spelling(arena, parts->design, &fault->action);
                fits[place_of(catalogue, own)] = true;
            }
        }
    }
    return fits;
}

/* The first failure of the part that follows the name's first word; NULL. */
static const char *failure_of_part(const struct cs_catalogue *catalogue, const char *name)
{
    const char *part = strchr(name, ' ');
    for (size_t i = 0; part != nullptr && i < catalogue->count; i++) {
        const char *own = catalogue->list[i].fault.name;
        if (!catalogue->list[i].planned && cs_same_name(strchr(own, ' '), part)) {
            return own;
        }
    }
    return nullptr;
}

/* The name of a variation that is spelled nearly so; NULL. */
static const char *nearest_variation(struct cs_arena *arena, const struct cs_part_list *parts,
                                     const char *name)
{
    const struct cs_design *design = parts->design;
    const char *best = nullptr;
    for (const struct cs_design_part *it = parts->parts; it < parts->parts + parts->count; it++) {
        const struct cs_variations all = cs_variations_of(arena, design, it, CS_ALL_VARIATIONS);
        for (size_t i = 0; i < all.count; i++) {
            const char *both[] = {cs_variation_spelling(arena, design, &all.list[i].action), best};
            const char *nearer = cs_nearest(name, both, best == nullptr ? 1 : 2);
            best = nearer != nullptr ? nearer : best;
        }
    }
    return best;
}

/* "UnplugCable" is spelled like "PlugCable", but means its opposite. NULL: it is no such name. */
static const char *opposite_of_negated(const struct cs_catalogue *catalogue, const char *name)
{
    if (cs_lower(name[0]) != 'u' || cs_lower(name[1]) != 'n') {
        return nullptr;
    }
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_failure *it = &catalogue->list[i];
        if (it->repair.n_steps > 0 && cs_same_name(it->repair.name, name + 2)) {
            return it->fault.name;
        }
        if (it->repair.n_steps > 0 && cs_same_name(it->fault.name, name + 2)) {
            return it->repair.name;
        }
    }
    return nullptr;
}

/* The only place that the match's name fits; else SIZE_MAX, and the match says what else fits. */
static size_t guess_place(struct cs_arena *arena, const struct cs_catalogue *catalogue,
                          struct cs_fault_match *match)
{
    const bool *fits = places_that_fit(arena, catalogue, match->name);
    const char **names = CS_NEW_ARRAY(arena, const char *, 2 * catalogue->count + 1);
    struct cs_text several = {0};
    size_t n_names = 0, count = 0, last = SIZE_MAX;
    for (size_t i = 0; i < 2 * catalogue->count; i++) {
        const struct cs_operation *operation = operation_at(catalogue, i);
        if (operation->n_steps > 0) {
            names[n_names++] = operation->name;
        }
        if (fits[i]) {
            cs_text_printf(&several, "%s\"%s\"", count++ == 0 ? "" : ", ", operation->name);
            last = i;
        }
    }
    const char *listed = cs_text_keep(arena, &several);
    if (count == 1) {
        return last;
    }
    match->several = count == 0 ? nullptr : listed;
    const char *nearest = opposite_of_negated(catalogue, match->name);
    nearest = nearest != nullptr ? nearest : cs_nearest(match->name, names, n_names);
    nearest = nearest != nullptr ? nearest
                                 : nearest_variation(arena, catalogue->parts, match->name);
    match->nearest = nearest != nullptr ? nearest : failure_of_part(catalogue, match->name);
    return SIZE_MAX;
}

struct cs_fault_match cs_fault_find(struct cs_arena *arena, const struct cs_catalogue *catalogue,
                                    const char *name)
{
    const struct cs_design *design = catalogue->parts->design;
    struct cs_fault_match match = {.name = with_short_names(arena, design, name)};
    size_t place = place_of(catalogue, match.name);
    place = place == SIZE_MAX ? place_of(catalogue, name) : place;
    place = place == SIZE_MAX ? place_of_other(arena, catalogue, name) : place;
    if (place == SIZE_MAX) {
        match.operation = unlisted_named(arena, catalogue, match.name, &match.title);
    }
    if (match.operation != nullptr) {
        return match;
    }
    place = place == SIZE_MAX ? guess_place(arena, catalogue, &match) : place;
    if (place == SIZE_MAX) {
        return match;
    }
    match.operation = operation_in_run(arena, catalogue, place);
    const struct cs_failure *failure = &catalogue->list[place / 2];
    const struct cs_hazard *process = failure->hazard;
    if (place % 2 == 0) {
        match.title = title_with_sides(arena, design, failure);
        match.crashed = failure->fault.steps->verb == CS_V_KILL_SERVICE ? failure->subject
                                                                        : nullptr;
    }
    if (place % 2 == 0 && process != nullptr && failure->repair.n_steps > 0 &&
        cs_hazard_is_stall(process) && cs_same_name(process->name, name)) {
        match.end = &failure->repair;
        match.lasts = cs_dist_mean(&process->repair.dist);
    }
    return match;
}

/* ---- Scenarios ---- */

struct completion {
    struct cs_named_faults faults;
    cs_time until; /* of a scenario's file, which takes the title, too; 0: the source is a design */
};

/* A change can move or add parts, so the steps are those of the changed design's catalogue. */
static const struct cs_scenario *add_faults(const void *context, struct cs_arena *arena,
                                            const struct cs_scenario *scenario)
{
    const struct completion *completion = context;
    const struct cs_named_faults *faults = &completion->faults;
    const struct cs_catalogue *catalogue = cs_catalogue_of(arena, scenario->design);
    struct cs_injection *list = CS_NEW_ARRAY(arena, struct cs_injection, faults->count + 1);
    for (size_t i = 0; i < faults->count; i++) {
        const char *name = faults->list[i].operation->name;
        const char *title = nullptr;
        size_t place = place_of(catalogue, name);
        const struct cs_operation *operation = place == SIZE_MAX
                                                   ? unlisted_named(arena, catalogue, name, &title)
                                                   : operation_in_run(arena, catalogue, place);
        if (operation == nullptr) {
            return nullptr;
        }
        list[i] = (struct cs_injection){operation, faults->list[i].at};
    }
    struct cs_scenario base = *scenario;
    if (completion->until > 0) {
        base.title = faults->title;
        base.description = nullptr;
    }
    return cs_variant_scenario(arena, &(struct cs_variant){.scenario = &base,
                                                           .faults = list,
                                                           .n_faults = faults->count,
                                                           .until = completion->until});
}

/* Whether a change of the source may refer to the actions, or has to be checked against them. */
static bool changes_need_actions(const struct cs_source *source)
{
    static const char *const members[] = {"actions", "expect", "until", "design"};
    const struct cs_load_options *options = cs_source_options(source);
    for (size_t i = 0; i < options->n_sets; i++) {
        for (size_t k = 0; k < CS_LEN(members); k++) {
            if (strncmp(options->sets[i], members[k], strlen(members[k])) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* The actions as a scenario file would have them, so that changes can edit them. */
static const char *actions_json(struct cs_arena *arena, const struct cs_named_faults *faults)
{
    struct cs_text json = {0};
    size_t number = 0;
    cs_text_puts(&json, "[");
    for (size_t i = 0; i < faults->count; i++) {
        for (size_t step = 0; step < faults->list[i].operation->n_steps; step++) {
            const struct cs_action_spec action = cs_injected_action(&faults->list[i], step, number);
            cs_json_begin(&json, nullptr,
                          cs_injected_json(arena, faults->catalogue->parts->design,
                                           faults->list[i].operation, &action, number++));
        }
    }
    cs_text_puts(&json, "]");
    return cs_text_keep(arena, &json);
}

static cs_time last_step(const struct cs_named_faults *faults)
{
    cs_time last = 0;
    for (size_t i = 0; i < faults->count; i++) {
        for (size_t step = 0; step < faults->list[i].operation->n_steps; step++) {
            cs_time at = cs_injected_action(&faults->list[i], step, step).delay;
            last = at > last ? at : last;
        }
    }
    return last;
}

const struct cs_source *cs_source_with_faults(struct cs_arena *arena,
                                              const struct cs_source *source,
                                              const struct cs_named_faults *faults)
{
    cs_time last = last_step(faults);
    struct cs_what_if what_if = {.title = faults->title, .until = last + CS_HOUR};
    bool is_scenario = cs_source_kind(source) == CS_FILE_SCENARIO;
    struct completion *kept = CS_NEW(arena, struct completion);
    *kept = (struct completion){*faults, is_scenario ? what_if.until : 0};
    what_if.actions = is_scenario ? nullptr : actions_json(arena, faults);
    if (is_scenario || !changes_need_actions(source)) {
        what_if.complete = add_faults;
        what_if.context = kept;
    } else if (faults->own_end > what_if.until) {
        what_if.until = faults->own_end; /* the changes may add actions until then */
    }
    const struct cs_scenario *usual = faults->own_end > 0
                                          ? nullptr
                                          : cs_source_scenario(
                                                arena, cs_source_what_if(arena, source, &what_if),
                                                CS_NO_CHANGES, nullptr);
    if (usual != nullptr) { /* else the caller's load reports why not */
        what_if.until = cs_what_if_until(arena, usual, last);
        kept->until = is_scenario ? what_if.until : 0;
    }
    return cs_source_what_if(arena, source, &what_if);
}
