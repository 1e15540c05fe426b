/* models/xprotect/app_pool.c: see app_pool.h. Each application has a pool of its own. */
#include "models/xprotect/app_pool.h"

#include "models/actions/defects.h"
#include "models/xprotect/components.h"

#include <string.h>

#define RAPID_FAIL_INTERVAL (5 * CS_MINUTE) /* rapidFailProtectionInterval (X95) */

/* Remembers a crash; true if it is one too many. The count then begins again. */
static bool fails_rapidly(struct cs_copy_run *run, cs_time now)
{
    enum { KEPT = CS_RAPID_FAIL_CRASHES - 1 };
    cs_time *oldest = &run->crashes[run->n_crashes % KEPT];
    bool rapidly = run->n_crashes >= KEPT && now - *oldest <= RAPID_FAIL_INTERVAL;
    *oldest = now;
    run->n_crashes = rapidly ? 0 : run->n_crashes + 1;
    return rapidly;
}

void cs_copy_crash(struct cs_world *w, int copy)
{
    struct cs_copy_run *run = &w->copy_runs[copy];
    bool hosted = (w->copies[copy].needs & CS_NEEDS_IIS) != 0 &&
                  w->copies[copy].resource == CS_NONE;
    bool stays = run->stopped; /* somebody has stopped it in this instant */
    (void)cs_copy_stop(w, copy, "killed");
    /* At once, because monitoring may look in this instant. */
    cs_defect_set(w, cs_copy_slot(w, copy), CS_DEFECT_HANG, false);
    if (!hosted) {
        return;
    }
    bool stops = fails_rapidly(run, cs_world_now(w));
    run->stopped = stops || stays;
    if (stops) {
        (void)cs_tell(w,
                      (struct cs_record){.kind = CS_KIND_NOTE,
                                         .subject = w->names.copy[copy],
                                         .what = "rapid-fail protection stops the application pool",
                                         .rule = "X95"});
    }
}
