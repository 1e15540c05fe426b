/* models/actions/restores.c: see restores.h. */
#include "models/actions/restores.h"

#include <string.h>

#include "models/actions/actions.h"
#include "models/actions/hazards.h"
#include "models/sql/data_places.h"

/* ---- Which failures destroy data ---- */

static bool is_disk_failure(const struct cs_hazard *hazard)
{
    const int kind = cs_hazard_kind(hazard);
    return kind != CS_NONE && cs_hazard_kinds[kind].general == CS_HZ_DISK_FAILURE;
}

static double share_of_fault(const struct cs_design *design, const struct cs_hazard *hazard,
                             const struct cs_action_spec *fault)
{
    const double all = 1.0, hardware = 0.1, building = 0.01;
    const double without_controller = 1.0 / 6.0; /* ControllerFailure in hazards.def */
    const struct cs_infrastructure *infrastructure = &design->infrastructure;
    if (fault->verb == CS_V_FAIL_DOMAIN) {
        return infrastructure->domains[fault->domain].type == CS_DOMAIN_HOST ? hardware : building;
    }
    if (fault->verb == CS_V_FAIL_STORAGE && design->n_controllers == 0 &&
        !infrastructure->mirror.present) {
        return hardware * without_controller;
    }
    const bool is_certain = fault->verb == CS_V_FAIL_DISK || fault->verb == CS_V_DAMAGE_DATABASE ||
                            is_disk_failure(hazard);
    return is_certain ? all : hardware;
}

/* Whether the process only switches machines off: a site's power failure, or a design's own process
 * that is named after a faulty update, for which a computer has no other fault. */
static bool only_switches_off(const struct cs_hazard *hazard)
{
    const char *update = cs_hazard_kinds[CS_HZ_BAD_UPDATE].name;
    return hazard->kind == CS_HZ_SITE_POWER || strncmp(hazard->name, update, strlen(update)) == 0;
}

bool cs_hazard_is_stall(const struct cs_hazard *hazard)
{
    return hazard->n_repairs > 0 && cs_dist_mean(&hazard->repair.dist) <= CS_LONGEST_STALL &&
           !is_disk_failure(hazard) && hazard->steps->verb != CS_V_DAMAGE_DATABASE;
}

static bool spares_data(const struct cs_hazard *hazard, const struct cs_action_spec *step)
{
    return !cs_verb_has(step->verb, CS_TRAIT_DESTROYS) || cs_hazard_is_stall(hazard) ||
           (step->verb == CS_V_POWER_LOSS && only_switches_off(hazard));
}

double cs_share_that_destroys(const struct cs_design *design, const struct cs_hazard *hazard,
                              int database)
{
    const double million = 1e6;
    double most = 0.0;
    for (const struct cs_action_spec *step = hazard->steps;
         step < hazard->steps + hazard->n_strikes; step++) {
        if (!spares_data(hazard, step) && cs_database_destroyed(design, database, step) != 0) {
            const double share = share_of_fault(design, hazard, step) * step->chance_ppm / million;
            most = share > most ? share : most;
        }
    }
    return most;
}

/* Whether the process has its own steps for the damage or the restore of the database. */
static bool handles_itself(const struct cs_hazard *hazard, int database)
{
    for (int i = 0; i < hazard->n_strikes + hazard->n_repairs; i++) {
        const struct cs_action_spec *step = &hazard->steps[i];
        if (step->database == database &&
            (step->verb == CS_V_DAMAGE_DATABASE || step->verb == CS_V_RESTORE_SQLDATABASE)) {
            return true;
        }
    }
    return false;
}

/* What the process destroys of a database, unless its own repair brings that back. System databases
 * are assumed to be rebuilt within the repair. */
static struct cs_lost_copies copies_lost(const struct cs_design *design,
                                         const struct cs_hazard *hazard, int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    const bool is_lost = !it->is_system && !it->is_tempdb && hazard->n_repairs > 0 &&
                         cs_share_that_destroys(design, hazard, database) > 0.0 &&
                         !handles_itself(hazard, database);
    return is_lost ? cs_data_destroyed(design, database, hazard->steps, (size_t)hazard->n_strikes)
                   : (struct cs_lost_copies){0};
}

static bool has_backups(const struct cs_design *design, int database)
{
    return design->sql.databases[database].props[CS_P_BACKUP_INTERVAL].value > 0;
}

double cs_share_that_needs_restore(const struct cs_design *design, const struct cs_hazard *hazard,
                                   bool with_unsaved)
{
    double most = 0.0;
    for (int d = 0; d < design->sql.n_databases; d++) {
        if ((with_unsaved || has_backups(design, d)) &&
            copies_lost(design, hazard, d).data == CS_COPIES_ALL) {
            const double share = cs_share_that_destroys(design, hazard, d);
            most = share > most ? share : most;
        }
    }
    return most;
}

bool cs_leaves_no_backup(const struct cs_design *design, const struct cs_hazard *hazard)
{
    for (int d = 0; d < design->sql.n_databases; d++) {
        const struct cs_lost_copies lost = copies_lost(design, hazard, d);
        if (lost.data == CS_COPIES_ALL &&
            (lost.backups == CS_COPIES_ALL || !has_backups(design, d))) {
            return true;
        }
    }
    return false;
}

cs_time cs_longest_restore(const struct cs_design *design)
{
    cs_time longest = 0;
    for (int d = 0; d < design->sql.n_databases; d++) {
        const cs_time own = cs_dist_slowest(&design->sql.databases[d].timings[CS_T_RESTORE].dist);
        longest = own > longest ? own : longest;
    }
    return longest;
}

/* ---- In a run ---- */

enum { LOSS, RESTORE, PER_DATABASE };

void cs_restores_add(const struct cs_design *design, struct cs_action_spec *actions)
{
    for (int i = 0; i < cs_count_restore_actions(design); i++) {
        const bool is_loss = i % PER_DATABASE == LOSS;
        actions[i] = cs_no_action();
        actions[i].id = is_loss ? "destroyed data" : "operator";
        actions[i].verb = is_loss ? CS_V_DAMAGE_DATABASE : CS_V_RESTORE_SQLDATABASE;
        actions[i].database = i / PER_DATABASE;
        actions[i].of_hazard = actions[i].may_have_no_effect = true;
    }
}

static uint32_t number_of(const struct cs_world *w, int database, int step)
{
    return (uint32_t)(w->scenario->first_task + CS_TASKS + PER_DATABASE * database + step);
}

void cs_restores_begin(struct cs_world *w, const struct cs_hazard *hazard, enum cs_data_fate fate)
{
    for (int d = 0; fate != CS_DATA_INTACT && d < w->design->sql.n_databases; d++) {
        const struct cs_lost_copies lost = copies_lost(w->design, hazard, d);
        const bool is_restored = has_backups(w->design, d) &&
                                 (fate == CS_DATA_RESTORED || lost.backups != CS_COPIES_ALL);
        if (lost.data == CS_COPIES_ALL && (is_restored || fate == CS_DATA_WORST) &&
            !w->databases[d].damaged) {
            w->databases[d].awaits_restore = is_restored;
            cs_action_again(w, number_of(w, d, LOSS));
        }
    }
}

void cs_restore_call(struct cs_world *w, int database)
{
    if (w->databases[database].awaits_restore) {
        w->databases[database].awaits_restore = false;
        const uint64_t cause = w->kernel.state->cause;
        cs_because(&w->kernel, w->actions[number_of(w, database, LOSS)].record);
        cs_action_again(w, number_of(w, database, RESTORE));
        cs_because(&w->kernel, cause);
    }
}
