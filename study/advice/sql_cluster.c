/* The candidate that turns a SQL Server outside the cluster into a failover cluster instance. */
#include <string.h>

#include "language/english/guidance.h"
#include "models/actions/hazards.h"
#include "models/sql/hosting.h"
#include "study/advice/finders.h"
#include "study/search/purchases.h"

/* What the design says of SQL Server's failures on its computer doesn't fit a clustered instance.
 * The computer stays, as it may have other uses. */
static void drop_failures(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    for (int i = 0; i < design->n_hazards; i++) {
        const struct cs_hazard *hazard = &design->hazards[i];
        bool is_about_sql = hazard->entry != nullptr && cs_hazard_is_outside(hazard) &&
                            hazard->steps->component == CS_NONE &&
                            cs_sql_runs_on(design, hazard->steps->computer);
        for (int j = 0; hazard->kind == CS_NONE && j < hazard->n_strikes; j++) {
            const struct cs_action_spec *step = &hazard->steps[j];
            is_about_sql = is_about_sql ||
                           (cs_sql_runs_on(design, step->computer) &&
                            (cs_is_about_sql_outside(step) || strstr(hazard->name, "SQL Server")));
        }
        if (is_about_sql) {
            cs_candidate_set(e->arena, c, "null", "Failures[%s]", hazard->entry);
        }
    }
}

/* It is built and priced like the architecture "cluster" of XProtect. */
static bool propose_new_cluster(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_edit edit;
    cs_edit_open(&edit, e->arena, e->source, e->made, design);
    const struct cs_built_architecture built = cs_architecture_cluster_sql(&edit);
    if (!cs_end_edit(&edit, c) || built.design == nullptr) {
        return false;
    }
    c->drawback = CS_T_ADVICE_SQL_NEW_CLUSTER_BUT;
    c->words.value = cs_list_parts(e->arena, built.design, design, c);
    c->words.other = built.architecture.notes == nullptr
                         ? ""
                         : cs_arena_printf(e->arena, " %s", built.architecture.notes);
    return true;
}

/* Not for a run: its failure of the computer would no longer hit SQL Server. A weak point is
 * replayed on the node that runs it (cs_same_fault). */
bool cs_propose_sql_cluster(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || (e->story != nullptr && !e->is_example) ||
        cs_sql_computer(design) == CS_NONE || design->n_networks == 0) {
        return false;
    }
    c->words.name = design->computers[cs_sql_computer(design)].name;
    if (cs_is_lone_sql_server(design)) {
        return e->story == nullptr && propose_new_cluster(e, c);
    }
    if (design->n_nodes < 2 || cs_management_computer(design) != CS_NONE) {
        return false;
    }
    if (design->sql.edition == CS_EDITION_EXPRESS) {
        c->includes = cs_arena_printf(e->arena, "%s:%s", cs_remedies[CS_R_SQL_LICENCE].id,
                                      cs_edition_name(CS_EDITION_STANDARD));
        c->buys_included = true;
        c->purchases++;
    }
    struct cs_edit edit;
    cs_begin_edit(e, CS_NONE, &edit);
    if (design->storage == nullptr) { /* a mirror has a price of its own */
        cs_edit_array(&edit, edit.slots[0].place);
    }
    cs_edit_sql_instance(&edit, cs_edit_sql_role(&edit, true), true);
    if (!design->unknown[CS_UNKNOWN_ACCOUNTS]) {
        cs_edit_accounts(&edit);
    }
    (void)cs_end_edit(&edit, c);
    drop_failures(e, c);
    return true;
}
