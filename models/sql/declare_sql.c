/* The head of a trace, as far as it is about the instance of SQL Server. */
#include "models/declare.h"
#include "models/sql/data_places.h"
#include "models/sql/database.h"
#include "models/sql/instance.h"
#include "vocabulary/capacity.h"

/* The resource, pair, computer or node that the instance rests on. */
static const char *base_of(const struct cs_world *w, const struct cs_instance *it)
{
    return it->resource != CS_NONE              ? w->names.resource[it->resource]
           : it->deployment == &cs_sql_mirrored ? w->names.pair
           : it->computer != CS_NONE            ? w->names.computer[it->computer]
                                                : w->names.node[it->node];
}

void cs_declare_sql(struct cs_world *w)
{
    const struct cs_subjects *names = &w->names;
    for (int i = 0; i < w->n_instances; i++) {
        cs_declare_one(w, names->instances[i], base_of(w, &w->instances[i]), "instance");
    }
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        cs_declare_one(w, names->database[d], names->instances[w->instance_of[d]], "database");
    }
    cs_declare_replicas(w);
}

void cs_set_sql(struct cs_world *w)
{
    const struct cs_sql *sql = &w->design->sql;
    const char *file = w->design->file;
    for (int i = 0; i < w->n_instances; i++) {
        const char *name = w->names.instances[i];
        cs_set_text(w, name, "Edition", cs_edition_name(sql->edition),
                    sql->has_edition ? CS_PROV_GIVEN : CS_PROV_ASSUMED, file);
        cs_set_text(w, name, "Version", sql->version,
                    sql->assumes_version ? CS_PROV_ASSUMED : CS_PROV_GIVEN, file);
        cs_set_unusual(w, name, "Port", sql->port, 1433, file);
    }
    cs_set_replicas(w);
    for (int d = 0; d < sql->n_databases; d++) {
        const struct cs_database *database = &sql->databases[d];
        const char *name = w->names.database[d];
        cs_set_props(w, name, CS_SCOPE_DATABASE, database->props);
        cs_set_timings(w, name, CS_SCOPE_DATABASE, database->timings);
        if (cs_database_lag(w->design, d) == CS_LAG_UNRATED) {
            cs_set_value(w, name, CS_SET_LACKS_BIT_RATE, 1, CS_PROV_DERIVED,
                         "the rates of the log and of its link");
        }
        if (database->local_to != CS_NONE) {
            cs_set_text(w, name, "LocalTo", w->design->nodes[database->local_to].name,
                        CS_PROV_GIVEN, file);
        }
        cs_set_text(w, name, "Content", "configuration", CS_PROV_ASSUMED,
                    "every run starts with intact databases (assumption 13)");
        if (w->databases[d].refuses_access) {
            cs_database_tell_access(w, d);
        }
    }
}

/* Whether an action fills the disk. If the instance depends on the disk of a log, all else that
 * befalls the disk reaches the databases through their instance. */
static bool is_filled(const struct cs_scenario *scenario, int disk)
{
    bool is = false;
    for (int i = 0; disk != CS_NONE && i < scenario->n_actions; i++) {
        is |= scenario->actions[i].verb == CS_V_FILL_DISK && scenario->actions[i].disk == disk;
    }
    return is;
}

void cs_link_sql(struct cs_world *w)
{
    const struct cs_sql *sql = &w->design->sql;
    const struct cs_subjects *names = &w->names;
    for (int i = 0; i < w->n_instances; i++) {
        const struct cs_instance *it = &w->instances[i];
        cs_link(w, names->instances[i], it->resource != CS_NONE ? "runs-as" : "on", base_of(w, it));
        if (it->network_name != CS_NONE) {
            cs_link(w, names->instances[i], "known-as", names->resource[it->network_name]);
        }
    }
    cs_link_replicas(w);
    for (int d = 0; d < sql->n_databases; d++) {
        const struct cs_database *database = &sql->databases[d];
        int computer = database->share_on != CS_NONE ? database->share_on : sql->computer;
        if (database->disk != CS_NONE) {
            cs_link(w, names->database[d], "lies-on", names->disk[database->disk]);
        } else if (cs_pair_has_sql(w->design)) {
            cs_link(w, names->database[d], "lies-on", names->pair);
        } else if (computer != CS_NONE) {
            cs_link(w, names->database[d], "lies-on", names->computer[computer]);
        }
        if (cs_loose_disk(w->design, database->log_disk) != CS_NONE) {
            cs_link(w, names->database[d], "lies-on", names->disk[database->log_disk]);
        } else if (is_filled(w->scenario, database->log_disk)) {
            cs_link(w, names->database[d], "logs-on", names->disk[database->log_disk]);
        }
        if (database->backup.computer != CS_NONE) {
            cs_link(w, names->database[d], "backed-up-on",
                    names->computer[database->backup.computer]);
        }
    }
}

void cs_sql_states(struct cs_world *w)
{
    const struct cs_sql *sql = &w->design->sql;
    for (int i = 0; sql->present && sql->resource != CS_NONE && i < CS_DIAGNOSTICS; i++) {
        cs_starts(w, w->names.diagnostics[i], cs_diagnosis_name(w->instance_runs->diagnosis[i]));
    }
    for (int d = 0; d < sql->n_databases; d++) {
        cs_starts(w, w->names.database[d], cs_machine_database.states[w->databases[d].state].name);
    }
    cs_replica_states(w);
}
