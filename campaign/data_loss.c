/* campaign/data_loss.c: see data_loss.h. */
#include "campaign/data_loss.h"

#include "campaign/result.h"
#include "campaign/split_brain.h"
#include "models/actions/hazards.h"
#include "models/actions/restores.h"
#include "models/actions/strikes.h"
#include "models/sql/data_places.h"

/* The share of the process's failures that destroy a database of the target. */
static double share_of(const struct cs_design *design, const struct cs_service_target *target,
                       const struct cs_hazard *hazard)
{
    double most = 0.0;
    for (int d = 0; d < design->sql.n_databases; d++) {
        const double share = cs_target_covers(design, target, d)
                                 ? cs_share_that_destroys(design, hazard, d)
                                 : 0.0;
        most = share > most ? share : most;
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
    const struct cs_loss_limit *limit = cs_loss_limit_after(target,
                                                            cs_hazard_failure_type(design, hazard));
    if (limit == nullptr) {
        return (struct cs_loss_rate){0};
    }
    const struct cs_data_loss loss = cs_data_loss_after(design, target, hazard->steps,
                                                        (size_t)hazard->n_strikes);
    double rate = loss.most > 0 || loss.is_unknown
                      ? rate_of(design, hazard) * share_of(design, target, hazard)
                      : 0.0;
    struct cs_loss_rate found = {.is_tested = rate > 0.0 || (limit->after != 0 && !hazard->never),
                                 .is_unknown = rate > 0.0 && loss.is_unknown};
    if (loss.most == CS_TIME_MAX) {
        found.destroyed = rate;
    } else if (loss.most > limit->most && loss.most == loss.forced) {
        found.restored = rate_of(design,
                                 hazard); /* whether or not the disks survive; it is simulated */
    } else if (loss.most > limit->most) { /* it comes at any time between two backups */
        rate *= 1.0 - (double)limit->most / (double)loss.most;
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
