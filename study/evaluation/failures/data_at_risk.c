/* Finds the largest data loss after a single hardware failure, and a disaster that loses all
 * data. */
#include "study/evaluation/failures/data_at_risk.h"

#include "models/actions/imitations.h"
#include "models/sql/data_places.h"
#include "study/faults/losses.h"
#include "vocabulary/split_causes.h"

/* Whether the failure is possible, even if its rate is unknown. A mirrored disk can't fail: its
 * arrays fail instead. */
static bool can_happen(const struct cs_design *design, const struct cs_failure *failure)
{
    return failure->hazard != nullptr ? cs_failure_rate(design, failure) > 0.0
                                      : failure->fault.steps->verb != CS_V_FAIL_DISK ||
                                            !design->infrastructure.mirror.present;
}

struct cs_data_at_risk cs_data_at_risk(struct cs_arena *arena, const struct cs_weak_search *search)
{
    const struct cs_sql *sql = &search->scenario->design->sql;
    struct cs_service_target all = {
        .losses = {{{.most = 1}}, 1},
        .databases = CS_NEW_ARRAY(search->arena, const char *, (size_t)sql->n_databases + 1)};
    for (int i = 0; i < sql->n_databases; i++) {
        if (!sql->databases[i].is_system) {
            all.databases[all.n_databases++] = cs_arena_printf(search->arena, "database/%s",
                                                               sql->databases[i].name);
        }
    }
    const struct cs_failure_losses losses = cs_failure_losses_of(search->arena, search->catalogue,
                                                                 &all);
    struct cs_data_at_risk worst = {0};
    const char *disaster = nullptr;
    unsigned splits = 0;
    for (size_t i = 0; i < losses.count; i++) {
        const struct cs_failure *it = losses.list[i].failure;
        /* Corruption is left out: it can destroy the data in every architecture. */
        bool counts = it->fault.steps->verb != CS_V_CORRUPT_VOLUME &&
                      cs_imitation_of(it->fault.name, it->fault.steps) != CS_IMITATES_DAMAGE &&
                      can_happen(search->scenario->design, it) && it->after >= CS_AFTER_NODE &&
                      it->after <= CS_AFTER_NETWORK && !it->is_common_cause;
        bool is_unknown = cs_data_loss_after(search->scenario->design, &all, it->fault.steps,
                                             it->fault.n_steps)
                              .is_unknown;
        if (disaster == nullptr && it->after >= CS_AFTER_RACK && it->after <= CS_AFTER_SITE &&
            losses.list[i].most == CS_TIME_MAX && !is_unknown) {
            disaster = cs_arena_strdup(arena, it->title);
        }
        if (counts && it->after == CS_AFTER_NETWORK && losses.list[i].most > 0) {
            splits |= it->fault.steps->verb == CS_V_CUT_LINK ? CS_SPLIT_BY_LINK
                                                             : CS_SPLIT_BY_NETWORK;
        }
        if (counts && worst.fault == nullptr && (losses.list[i].most > 0 || is_unknown)) {
            worst = (struct cs_data_at_risk){
                .fault = cs_arena_strdup(arena, it->fault.name),
                .title = cs_arena_strdup(arena, it->title),
                .type = it->after,
                .most = losses.list[i].most,
                .is_unknown = is_unknown,
                .placement = losses.list[i].needs_swap
                                 ? cs_swapped_pair(arena, search->scenario->design)
                                 : nullptr,
                .repair = cs_arena_strdup(arena, it->after == CS_AFTER_NETWORK ? it->repair.name
                                                                               : nullptr)};
        }
    }
    worst.disaster = disaster;
    worst.splits = worst.repair == nullptr ? 0 : splits;
    return worst;
}
