/* campaign/data_loss.c: see data_loss.h. */
#include "campaign/data_loss.h"

#include <string.h>

#include "campaign/sizing.h"
#include "campaign/split_brain.h"
#include "models/actions/hazards.h"
#include "models/actions/strikes.h"
#include "models/sql/data_places.h"

#define MILLION 1e6

/* The share of such faults that no repair brings the data back from. All are assumed, and listed in
 * docs/targets.md. */
static double destroying_share(const struct cs_design *design, const struct cs_action_spec *fault)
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
    return fault->verb == CS_V_FAIL_DISK || fault->verb == CS_V_DAMAGE_DATABASE ? all : hardware;
}

/* Whether the process only switches machines off: a site's power failure, or a design's own process
 * that is named after a faulty update, for which a computer has no other fault. */
static bool only_switches_off(const struct cs_hazard *hazard)
{
    const char *update = cs_hazard_kinds[CS_HZ_BAD_UPDATE].name;
    return hazard->kind == CS_HZ_SITE_POWER || strncmp(hazard->name, update, strlen(update)) == 0;
}

/* The share of the process's failures that destroy a database of the target. */
static double share_of(const struct cs_design *design, const struct cs_service_target *target,
                       const struct cs_hazard *hazard)
{
    double most = 0.0;
    for (const struct cs_action_spec *step = hazard->steps;
         step < hazard->steps + hazard->n_strikes; step++) {
        if (step->verb == CS_V_POWER_LOSS && only_switches_off(hazard)) {
            continue;
        }
        for (int d = 0; d < design->sql.n_databases; d++) {
            if (cs_target_covers(design, target, d) &&
                cs_database_destroyed(design, d, step) != 0) {
                double share = destroying_share(design, step) * (double)step->chance_ppm / MILLION;
                most = share > most ? share : most;
            }
        }
    }
    return most;
}

static bool restores(const struct cs_hazard *hazard)
{
    for (int i = 0; i < hazard->n_strikes + hazard->n_repairs; i++) {
        if (hazard->steps[i].verb == CS_V_RESTORE_SQLDATABASE) {
            return true;
        }
    }
    return false;
}

/* The corruption of a database without backups isn't simulated, but keeps its rate. A design's own
 * "never" leaves none. */
static double rate_of(const struct cs_design *design, const struct cs_hazard *hazard)
{
    cs_time every = cs_dist_mean(&hazard->every.dist);
    if (every <= 0 || (hazard->never && hazard->kind != CS_HZ_DATABASE_DAMAGE)) {
        return 0.0;
    }
    cs_time repair = hazard->n_repairs > 0 ? cs_hazard_repair(design, hazard) : 0;
    return (double)CS_YEAR / ((double)every + (double)repair);
}

struct cs_loss_rate cs_hazard_loss_rate(const struct cs_design *design,
                                        const struct cs_service_target *target,
                                        const struct cs_hazard *hazard)
{
    if (target->loss_after != 0 &&
        !cs_limits_loss_after(target, cs_hazard_failure_type(design, hazard))) {
        return (struct cs_loss_rate){0};
    }
    const struct cs_data_loss loss = cs_data_loss_after(design, target, hazard->steps,
                                                        (size_t)hazard->n_strikes);
    double rate = loss.most > 0 || loss.is_unknown
                      ? rate_of(design, hazard) * share_of(design, target, hazard)
                      : 0.0;
    struct cs_loss_rate found = {.is_tested = rate > 0.0 ||
                                              (target->loss_after != 0 && !hazard->never),
                                 .is_unknown = rate > 0.0 && loss.is_unknown};
    if (loss.most == CS_TIME_MAX) {
        found.destroyed = rate;
    } else if (loss.most > target->data_loss && loss.most == loss.forced) {
        found.restored = rate_of(design,
                                 hazard); /* whether or not the disks survive; it is simulated */
    } else if (loss.most > target->data_loss) { /* it comes at any time between two backups */
        rate *= 1.0 - (double)target->data_loss / (double)loss.most;
        *(restores(hazard) ? &found.restored : &found.destroyed) = rate;
    }
    const struct cs_split_loss split = cs_split_loss_after(design, target, hazard->steps,
                                                           (size_t)hazard->n_strikes, hazard);
    if (split.most > 0) {
        found.restored += rate_of(design, hazard) * split.missed;
        found.is_tested |= !hazard->never;
    }
    return found;
}

struct cs_loss_rate cs_loss_rate_of(const struct cs_design *design,
                                    const struct cs_service_target *target)
{
    struct cs_loss_rate sum = {0};
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_loss_rate one = cs_hazard_loss_rate(design, target, &design->hazards[h]);
        sum.restored += one.restored;
        sum.destroyed += one.destroyed;
        sum.is_tested = sum.is_tested || one.is_tested;
        sum.is_unknown = sum.is_unknown || one.is_unknown;
    }
    return sum;
}
