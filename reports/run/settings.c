#include "reports/run/settings.h"

#include <inttypes.h>
#include <string.h>

#include "language/distributions.h"
#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/pair.h"
#include "sim/base/amounts.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

/* What the number of a setting counts. */
enum unit { PLAIN, MICROSECONDS, KILOBYTES, SWITCH, BIT_RATE, BYTES, MILLIONTHS };

static const struct own_setting {
    const char *name;
    enum cs_fixed_text label;
    enum unit unit;
} own_settings[] = {
    {"AnalysisTime", CS_T_SETTING_ANALYSIS, MICROSECONDS},
    {"AppPoolRecycle", CS_T_SETTING_RECYCLE, MICROSECONDS},
    {"AutomaticCriticalErrorActionTimeout", CS_T_SETTING_PAUSE_LIMIT, PLAIN},
    {"BackupInterval", CS_T_SETTING_BACKUP_INTERVAL, MICROSECONDS},
    {"BackupTime", CS_T_SETTING_BACKUP, MICROSECONDS},
    {"Boot", CS_T_SETTING_BOOT, MICROSECONDS},
    {"Capacity", CS_T_SETTING_CAPACITY, PLAIN},
    {"Bandwidth", CS_T_SETTING_BANDWIDTH, BIT_RATE},
    {"BitRate", CS_T_SETTING_BIT_RATE, BIT_RATE},
    {"MaxIntake", CS_T_SETTING_MAX_INTAKE, BIT_RATE},
    {"MergeRate", CS_T_SETTING_MERGE_RATE, BIT_RATE},
    {"RecordedShare", CS_T_SETTING_RECORDED_SHARE, MILLIONTHS},
    {"RetrievalRate", CS_T_SETTING_RETRIEVAL_RATE, BIT_RATE},
    {"VideoStorage", CS_T_SETTING_VIDEO_STORAGE, BYTES},
    {"ChkDskTime", CS_T_SETTING_CHKDSK, MICROSECONDS},
    {"ComponentProtection", CS_T_SETTING_COMPONENT_PROTECTION, SWITCH},
    {"CrashDump", CS_T_SETTING_CRASH_DUMP, MICROSECONDS},
    {"DetectionTime", CS_T_SETTING_DETECTION, MICROSECONDS},
    {"HighAvailability", CS_T_SETTING_HIGH_AVAILABILITY, SWITCH},
    {"Join", CS_T_SETTING_JOIN, MICROSECONDS},
    {"LogRate", CS_T_SETTING_LOG_RATE, KILOBYTES},
    {"MoveBackTime", CS_T_SETTING_MOVE_BACK, MICROSECONDS},
    {"OfflineTime", CS_T_SETTING_OFFLINE, MICROSECONDS},
    {"OnlineTime", CS_T_SETTING_ONLINE, MICROSECONDS},
    {"ReconnectTime", CS_T_SETTING_RECONNECT, MICROSECONDS},
    {"RedoRate", CS_T_SETTING_REDO, KILOBYTES},
    {"ResponseTime", CS_T_SETTING_RESPONSE, MICROSECONDS},
    {"RestartTime", CS_T_SETTING_VM_RESTART, MICROSECONDS},
    {"RestoreTime", CS_T_SETTING_RESTORE, MICROSECONDS},
    {"ResyncTime", CS_T_SETTING_RESYNC, MICROSECONDS},
    {"Routes", CS_T_SETTING_ROUTES, PLAIN},
    {"ServiceRestartDelay", CS_T_SETTING_SERVICE_RESTART, MICROSECONDS},
    {"ServiceStart", CS_T_SETTING_SERVICE_START, MICROSECONDS},
    {"Shutdown", CS_T_SETTING_SHUTDOWN, MICROSECONDS},
    {"StartTime", CS_T_SETTING_START, MICROSECONDS},
    {"StartupType", CS_T_SETTING_STARTUP, PLAIN},
    {"SwitchTime", CS_T_SETTING_SWITCH, MICROSECONDS},
    {"SystemConfigurationPassword", CS_T_SETTING_PASSWORD, SWITCH},
    {"TakeoverTime", CS_T_SETTING_TAKEOVER, MICROSECONDS},
    {"TokenLifetime", CS_T_SETTING_SESSION, MICROSECONDS},
    {"UndoTime", CS_T_SETTING_UNDO, MICROSECONDS},
    {"WitnessLoss", CS_T_SETTING_WITNESS_LOSS, PLAIN},
    /* Management Server Failover */
    {"AutomaticFailover", CS_T_SETTING_PAIR_FAILOVER, SWITCH},
    {"CopyRate", CS_T_SETTING_PAIR_COPY_RATE, KILOBYTES},
    {"HeartbeatInterval", CS_T_SETTING_PAIR_HEARTBEAT, MICROSECONDS},
    {"HeartbeatTimeout", CS_T_SETTING_PAIR_TIMEOUT, MICROSECONDS},
    {"InterfaceChecker", CS_T_SETTING_PAIR_INTERFACE, SWITCH},
    {"LoopInterval", CS_T_SETTING_PAIR_LOOP_INTERVAL, MICROSECONDS},
    {"MaxLoop", CS_T_SETTING_PAIR_MAX_LOOP, PLAIN},
    {"NodeStartTime", CS_T_SETTING_PAIR_NODE_START, MICROSECONDS},
    {"PoolPollInterval", CS_T_SETTING_PAIR_POOL_POLL, MICROSECONDS},
    {"ProcessPollInterval", CS_T_SETTING_PAIR_PROCESS_POLL, MICROSECONDS},
    {"PromotionTime", CS_T_SETTING_PAIR_PROMOTION, MICROSECONDS},
    {"ReplicatedMB", CS_T_SETTING_PAIR_SIZE, PLAIN},
    {"ServicePause", CS_T_SETTING_PAIR_PAUSE, MICROSECONDS},
    {"ServiceStartTime", CS_T_SETTING_PAIR_START, MICROSECONDS},
    {"ServiceStopTime", CS_T_SETTING_PAIR_STOP, MICROSECONDS},
    {"SqlStartTime", CS_T_SETTING_PAIR_SQL_START, MICROSECONDS},
    {"SqlStopTime", CS_T_SETTING_PAIR_SQL_STOP, MICROSECONDS},
    {"StartAtBoot", CS_T_SETTING_PAIR_AT_BOOT, SWITCH},
    {"SyncDelta", CS_T_SETTING_PAIR_SYNC_DELTA, MICROSECONDS},
    {"UnflushedWrites", CS_T_SETTING_PAIR_UNFLUSHED, MICROSECONDS},
    {"SecondHeartbeatNetwork", CS_T_MIRRORED_GUARD_CABLE, SWITCH},
};

static const struct own_setting *own_setting(const struct cs_record *set)
{
    for (size_t i = 0; i < CS_LEN(own_settings); i++) {
        if (strcmp(own_settings[i].name, set->what) == 0) {
            return &own_settings[i];
        }
    }
    return nullptr;
}

const char *cs_setting_label(const struct cs_story *story, const struct cs_record *set)
{
    const struct own_setting *own = own_setting(set);
    return own == nullptr ? nullptr : story->language->texts[own->label];
}

const char *cs_setting_name(const struct cs_story *story, const struct cs_record *set)
{
    const char *label = cs_setting_label(story, set);
    return label == nullptr ? set->what : label;
}

static const char *span_text(const struct cs_story *story, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(story, span, &text);
    return cs_text_keep(story->arena, &text);
}

/* Of a number that stands for a choice; NULL: it is none that is known here. */
static const char *choice_of(const struct cs_story *story, const struct cs_record *set)
{
    static const struct {
        const char *name;
        int64_t value;
        enum cs_fixed_text text;
    } choices[] = {
        {"RestartAction", 0, CS_T_VALUE_NO_RESTART}, {"RestartAction", 1, CS_T_VALUE_RESTART},
        {"RestartAction", 2, CS_T_VALUE_FAILOVER},   {"Priority", 0, CS_T_VALUE_NO_AUTO_START},
        {"Priority", 1000, CS_T_VALUE_LOW},          {"Priority", 2000, CS_T_VALUE_MEDIUM},
        {"Priority", 3000, CS_T_VALUE_HIGH},         {"StartupType", 2, CS_T_VALUE_AUTOMATIC},
        {"StartupType", 3, CS_T_VALUE_MANUAL},
    };
    for (size_t i = 0; i < CS_LEN(choices); i++) {
        if (choices[i].value == set->value && strcmp(choices[i].name, set->what) == 0) {
            return story->language->texts[choices[i].text];
        }
    }
    return nullptr;
}

static const char *meaning_of(const struct cs_story *story, const struct cs_record *set)
{
    static const char *const milliseconds[] = {
        "CrossSiteDelay",      "CrossSubnetDelay",       "DeadlockTimeout", "HealthCheckTimeout",
        "IsAlivePollInterval", "LooksAlivePollInterval", "PendingTimeout",  "RestartDelay",
        "RestartPeriod",       "RetryPeriodOnFailure",   "SameSubnetDelay"};
    bool is_time = cs_is_one_of(set->what, milliseconds, CS_LEN(milliseconds)) && set->value > 0 &&
                   set->value < UINT32_MAX; /* which means "never" or "the type's default" */
    return is_time ? span_text(story, set->value * CS_MS) : choice_of(story, set);
}

const char *cs_setting_value(const struct cs_story *story, const struct cs_record *set)
{
    const struct own_setting *own = own_setting(set);
    enum unit unit = own == nullptr ? PLAIN : own->unit;
    if (set->to != nullptr || !set->has_value) {
        return set->to == nullptr     ? ""
               : unit == MICROSECONDS ? cs_say_distribution(story->arena, story->language, set->to)
                                      : set->to;
    }
    const char *number = cs_arena_printf(story->arena, "%" PRId64, set->value);
    const char *meaning = meaning_of(story, set);
    switch (unit) {
    case MICROSECONDS:
        return set->value <= 0 ? story->language->texts[CS_T_NONE] : span_text(story, set->value);
    case KILOBYTES:
        return set->value % 1000 == 0
                   ? cs_arena_printf(story->arena, "%" PRId64 " MB/s", set->value / 1000)
                   : cs_arena_printf(story->arena, "%s KB/s", number);
    case BIT_RATE:
        return cs_say_rate(story->arena, (double)set->value);
    case BYTES:
        return cs_say_bytes(story->arena, (double)set->value);
    case MILLIONTHS:
        return cs_arena_printf(story->arena, "%g %%", (double)set->value / 1e4);
    case SWITCH:
        return story->language->texts[set->value != 0 ? CS_T_VALUE_YES : CS_T_VALUE_NO];
    case PLAIN:
        break;
    }
    return meaning == nullptr ? number
           : own != nullptr
               ? meaning
               : FILLED(story, CS_T_VALUE_MEANS, {"value", number}, {"meaning", meaning});
}
