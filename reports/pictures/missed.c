#include "reports/pictures/missed.h"

#include "language/english/pictures.h"
#include "reports/run/summary.h"

cs_time cs_missed_limit(const struct cs_targets *targets, const char *subject)
{
    const struct cs_target *target = cs_targets_of(targets, subject);
    return target != nullptr && target->of_run == CS_VERDICT_FAIL ? target->limit : 0;
}

const char *cs_missed_text(const struct cs_report *report)
{
    enum { MOST = 3 }; /* the first sentence counts all of them */
    const struct cs_summary_services services = cs_summary_services(report);
    struct cs_text text = {0};
    size_t count = 0;
    for (size_t i = 0; i < services.n_rows && count < MOST; i++) {
        const struct cs_target *target = services.rows[i].target;
        if (target != nullptr && target->verdict == CS_VERDICT_FAIL) {
            count++;
            CS_FILL(&text, report->cover->language, CS_T_PICTURE_MISSED,
                    {"name", services.rows[i].name}, {"limit", cs_target_limit(report, target)},
                    {"verdict", cs_target_verdict(report, target)});
            cs_text_puts(&text, " ");
        }
    }
    if (count == 0) {
        return nullptr;
    }
    struct cs_arena *arena = report->story->arena;
    return cs_arena_printf(arena, "%s. %s", cs_targets_text(report, services.targets),
                           cs_text_keep(arena, &text));
}
