/* What the records of a node of Management Server Failover mean, and their words: see pair.h. */
#include <inttypes.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/pair.h"
#include "language/english/records.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"

/* A wait is named after the setting that decides its length. */
static struct cs_pair_step step_of_wait(const struct cs_record *wait)
{
    static const struct cs_pair_step steps[] = {
        {CS_TURN_DETAIL, CS_T_NODE_STARTS, CS_T_PHASE_NODE_START, "NodeStartTime"},
        {CS_TURN_DETAIL, CS_T_NODE_PROMOTES, CS_T_PHASE_ADDRESS_ONLINE, "PromotionTime"},
        {CS_TURN_DETAIL, CS_T_NODE_STARTS_SERVICE, CS_T_PHASE_PROCESS_START, "StartTime"},
        {CS_TURN_STEP, CS_T_NODE_STARTS_SERVICE, CS_T_PHASE_SQL_START, "SqlStartTime"},
        {CS_TURN_STEP, CS_T_NODE_STARTS_SERVICE, CS_T_PHASE_PROCESS_START, "ServiceStartTime"},
        {CS_TURN_DETAIL, CS_T_NODE_PAUSES, CS_T_PHASE_PAUSE, "ServicePause"},
        {CS_TURN_STEP, CS_T_NODE_STOPS_ALL, CS_T_PHASE_SERVICE_STOP, "ServiceStopTime"},
        {CS_TURN_DETAIL, CS_T_NODE_STOPS_SERVICE, CS_T_PHASE_SERVICE_STOP, "SqlStopTime"},
        {CS_TURN_NODE, CS_T_NODE_COPIES, CS_T_PHASE_RESYNC, "CopyRate"},
    };
    for (size_t i = 0; i < CS_LEN(steps); i++) {
        struct cs_pair_step step = steps[i];
        if (strcmp(wait->what, step.setting) == 0) {
            bool of_others = step.text == CS_T_NODE_STARTS_SERVICE && wait->object == nullptr;
            step.text = of_others ? CS_T_NODE_STARTS_OTHERS : step.text;
            return step;
        }
    }
    return (struct cs_pair_step){strcmp(wait->what, "partner") == 0 ? CS_TURN_NODE : CS_TURN_NONE,
                                 CS_T_NODE_WAITS, CS_T_PHASE_WAITING, nullptr};
}

static struct cs_pair_step step_of_detection(const struct cs_record *record)
{
    static const struct {
        const char *what;
        enum cs_pair_turn turn;
        enum cs_fixed_text text;
        const char *setting;
    } steps[] = {
        {"heartbeat", CS_TURN_STEP, CS_T_NODE_MISSES, "HeartbeatTimeout"},
        {"process", CS_TURN_STEP, CS_T_NODE_FINDS_CRASH, "ProcessPollInterval"},
        {"pool", CS_TURN_STEP, CS_T_NODE_FINDS_CRASH, "PoolPollInterval"},
        {"interface", CS_TURN_NODE, CS_T_NODE_LOSES_LINK, nullptr},
        {"split-brain checker", CS_TURN_NODE, CS_T_NODE_IS_ISOLATED, nullptr},
        {"split brain", CS_TURN_NODE, CS_T_NODE_YIELDS, nullptr},
        {"start failure", CS_TURN_NODE, CS_T_NODE_FAILS_TO_START, "ServiceStartTime"},
        {"licence", CS_TURN_NODE, CS_T_NODE_IS_UNLICENSED, nullptr},
    };
    for (size_t i = 0; i < CS_LEN(steps); i++) {
        if (strcmp(record->what, steps[i].what) == 0) {
            return (struct cs_pair_step){steps[i].turn, steps[i].text, CS_T_PHASE_DETECTION,
                                         steps[i].setting};
        }
    }
    return (struct cs_pair_step){0};
}

static struct cs_pair_step instant(enum cs_pair_turn turn, enum cs_fixed_text text)
{
    return (struct cs_pair_step){.turn = turn, .text = text};
}

static struct cs_pair_step step_of_state(const struct cs_story *story,
                                         const struct cs_record *state)
{
    if (strcmp(state->to, "SECOND") == 0) {
        return instant(CS_TURN_NODE, CS_T_NODE_IS_SECOND);
    }
    if (strcmp(state->to, "ALONE") != 0) {
        return instant(cs_same_text(state->what, "stop") ? CS_TURN_STEP : CS_TURN_NONE,
                       CS_T_NODE_IS_STOPPED);
    }
    if (strcmp(state->from, "PRIM") == 0) {
        return instant(CS_TURN_NODE, CS_T_NODE_GOES_ON);
    }
    const struct cs_record *before = cs_pair_last_lead(story, state->t_us - 1);
    bool was_ready = strcmp(state->from, "SECOND") == 0;
    bool is_again = !was_ready && before != nullptr && strcmp(before->subject, state->subject) == 0;
    bool has_failed = was_ready && cs_story_root(story, state)->kind != CS_KIND_ACTION;
    return instant(has_failed ? CS_TURN_FAILOVER : CS_TURN_MOVE,
                   cs_pair_is_split(story, state->t_us) ? CS_T_NODE_SPLITS
                   : is_again                           ? CS_T_NODE_LEADS_AGAIN
                                                        : CS_T_NODE_TAKES_OVER);
}

struct cs_pair_step cs_pair_step_of(const struct cs_story *story, const struct cs_record *record)
{
    if (story->pair == nullptr || !cs_is_part(record->subject, CS_PT_PAIR_NODE) ||
        cs_story_is_setup(story, record)) {
        return (struct cs_pair_step){0};
    }
    switch ((int)record->kind) {
    case CS_KIND_WAIT:
        return step_of_wait(record);
    case CS_KIND_DETECT:
        return step_of_detection(record);
    case CS_KIND_STATE:
        return step_of_state(story, record);
    case CS_KIND_COUNT:
        return cs_same_text(record->to, "refused")
                   ? instant(CS_TURN_LIMIT, cs_same_text(record->from, "0")
                                                ? CS_T_NODE_NEVER_RESTARTS
                                                : CS_T_NODE_GIVES_UP)
                   : instant(CS_TURN_RESTART, CS_T_NODE_RESTARTS);
    default:
        return (struct cs_pair_step){0};
    }
}

const char *cs_pair_step_words(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_pair_step step = cs_pair_step_of(story, record);
    CS_ASSERT(step.turn != CS_TURN_NONE);
    if (record->kind == CS_KIND_COUNT) {
        return CS_FILLED(
            story->arena, story->language, step.text,
            {"count", cs_arena_printf(story->arena, "%" PRId64, record->value)},
            {"limit", cs_count_text(story, (size_t)cs_pair_setting(story, "MaxLoop"))});
    }
    return cs_pair_text(story, step.text, record->subject,
                        record->object == nullptr ? nullptr
                                                  : cs_pair_service_name(story, record->object));
}

const char *cs_pair_step_text(const struct cs_story *story, const struct cs_record *record)
{
    return cs_arena_printf(story->arena, "%s %s", cs_story_name(record->subject),
                           cs_pair_step_words(story, record));
}

struct cs_pair_recovery cs_pair_recovery_of(const struct cs_story *story,
                                            const struct cs_outage *outage)
{
    static const struct {
        enum cs_fixed_text step, text;
        const char *name;
    } ways[] = {{CS_T_NODE_TAKES_OVER, CS_T_FINDING_PAIR_TAKEOVER, "failover"},
                {CS_T_NODE_RESTARTS, CS_T_FINDING_PAIR_RESTART, "restart"},
                {CS_T_NODE_SPLITS, CS_T_FINDING_PAIR_SPLIT, "split-brain"}};
    for (const struct cs_record *at = outage->ended; at != nullptr && at->kind != CS_KIND_ACTION;
         at = cs_story_cause(story, at)) {
        const struct cs_pair_step step = cs_pair_step_of(story, at);
        for (size_t i = 0; step.turn != CS_TURN_NONE && i < CS_LEN(ways); i++) {
            if (step.text == ways[i].step) {
                return (struct cs_pair_recovery){
                    ways[i].name, cs_pair_text(story, ways[i].text, at->subject, nullptr)};
            }
        }
    }
    return (struct cs_pair_recovery){0};
}

const char *cs_pair_text(const struct cs_story *story, enum cs_fixed_text text, const char *node,
                         const char *name)
{
    return CS_FILLED(story->arena, story->language, text, {"node", cs_story_name(node)},
                     {"other", cs_story_name(cs_pair_partner(story, node))},
                     {"name", name == nullptr ? "" : name});
}

const char *cs_pair_title(const struct cs_story *story)
{
    return story->pair == nullptr ? nullptr
                                  : cs_pair_text(story, CS_T_MIRRORED_NODES, story->pair_nodes[0],
                                                 cs_story_name(story->pair));
}

const char *cs_pair_service_name(const struct cs_story *story, const char *id)
{
    return cs_is_part(id, CS_PT_INSTANCE) ? story->language->texts[CS_T_SQL_SERVER]
                                          : cs_story_name(cs_whole_of(story, id));
}
