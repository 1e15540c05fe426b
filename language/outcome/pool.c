/* See pool.h. */
#include "language/outcome/pool.h"

#include "language/english/infrastructure.h"
#include "language/english/report.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

static const char *all_replaced_text(const struct cs_story *story, const struct cs_pool_count *pool)
{
    const char *text = FILLED(story,
                              pool->failed == 1     ? CS_T_POOL_ONE
                              : pool->standbys == 1 ? CS_T_POOL_IN_TURN

                                                    : CS_T_POOL_ALL,
                              {"failed", cs_count_text(story, pool->failed)},
                              {"name", cs_machine_name_of(story, pool->standby)});
    return pool->waited == 0
               ? text
               : FILLED(story, CS_T_POOL_WAITED, {"failed", cs_count_text(story, pool->failed)},
                        {"text", text}, {"count", cs_count_text(story, pool->waited)});
}

static const char *some_left_text(const struct cs_story *story, const struct cs_pool_count *pool)
{
    const char *left = FILLED(story, CS_T_POOL_LEFT,
                              {"count", cs_count_text(story, pool->not_replaced)});
    const char *text = FILLED(story,
                              pool->not_replaced < pool->failed ? CS_T_POOL_SOME

                                                                : CS_T_POOL_NONE,
                              {"replaced", cs_count_text(story, pool->failed - pool->not_replaced)},
                              {"failed", cs_count_text(story, pool->failed)}, {"left", left});
    if (pool->left[CS_POOL_CUT_OFF] == pool->not_replaced) {
        text = FILLED(story, CS_T_POOL_CUT_OFF, {"text", text});
    } else if (pool->left[CS_POOL_UNKNOWN] + pool->left[CS_POOL_CUT_OFF] == 0) {
        text = FILLED(story,
                      pool->left[CS_POOL_UNMANAGED] == 0   ? CS_T_POOL_EXHAUSTED
                      : pool->left[CS_POOL_EXHAUSTED] == 0 ? CS_T_POOL_UNMANAGED
                                                           : CS_T_POOL_BOTH_REASONS,
                      {"text", text},
                      {"exhausted", cs_count_text(story, pool->left[CS_POOL_EXHAUSTED])},
                      {"unmanaged", cs_count_text(story, pool->left[CS_POOL_UNMANAGED])});
    }
    text = FILLED(story, CS_T_SENTENCE, {"text", text});
    return pool->lost == nullptr ? text
                                 : FILLED(story, CS_T_POOL_LOST_TOO, {"text", text},
                                          {"name", cs_machine_name_of(story, pool->lost)});
}

struct cs_pool_result cs_pool_find(const struct cs_story *story, const struct cs_outages *outages)
{
    const struct cs_pool_count tally = cs_pool_count(story, outages);
    struct cs_pool_result pool = {tally.standbys, tally.failed, tally.not_replaced, nullptr,
                                  nullptr};
    if (pool.failed > 1 || (pool.failed == 1 && pool.standbys > 1)) {
        pool.text = pool.not_replaced == 0 ? all_replaced_text(story, &tally)
                                           : some_left_text(story, &tally);
    }
    if (tally.unmanaged > 0) {
        pool.delay = FILLED(story,
                            tally.had_old_address ? CS_T_POOL_DELAYED_BY_DNS : CS_T_POOL_DELAYED,
                            {"span", cs_span_text(story, tally.unmanaged)});
    } else if (tally.is_unannounced) {
        pool.delay = story->language->texts[CS_T_HOT_UNANNOUNCED];
    }
    return pool;
}
