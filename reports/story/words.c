#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/pair.h"
#include "language/english/records.h"
#include "language/english/replicas.h"
#include "language/language.h"
#include "language/outcome/pair.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

/* A fixed text with its holes filled. */
#define SAY(story, out, text, ...) CS_FILL((out), (story)->language, (text), __VA_ARGS__)

/* What stands in a hole: a number, a time, a length of time. */
#define NUMBER(number) number_text((char[24]){""}, (number))
#define CLOCK(at)      clock_text((char[56]){""}, (at))

static const char *number_text(char buffer[24], int64_t number)
{
    (void)snprintf(buffer, 24, "%" PRId64, number);
    return buffer;
}

/* With a minus where it is before the run began: a sign of life. */
static const char *clock_text(char buffer[56], cs_time at)
{
    bool before = at < 0;
    buffer[0] = '-';
    at = !before ? at : at < -CS_TIME_MAX ? CS_TIME_MAX : -at;
    (void)cs_clock_text(at, buffer + before, (size_t)56 - before);
    return buffer;
}

/* A fixed text without holes. */
static const char *fixed(const struct cs_story *story, enum cs_fixed_text text)
{
    return story->language->texts[text];
}

static const char *or_none(const struct cs_story *story, const char *text)
{
    return text == nullptr ? fixed(story, CS_T_NONE) : cs_story_name(text);
}

static const char *bytes_of(const struct cs_text *text)
{
    return text->bytes == nullptr ? "" : text->bytes;
}

/* The reason that a record gives, for people. */
static const char *reason(const struct cs_story *story, const struct cs_record *record)
{
    return cs_language_reason(story->language, record->what);
}

/* A text with the hole {who}. */
static void say_who(const struct cs_story *story, enum cs_fixed_text text, const char *subject,
                    struct cs_text *out)
{
    struct cs_text who = {0};
    cs_story_who(story, subject, &who);
    SAY(story, out, text, {"who", bytes_of(&who)});
    cs_text_free(&who);
}

/* A text with the hole {span}. */
static void say_span(const struct cs_story *story, enum cs_fixed_text text, cs_time length,
                     struct cs_text *out)
{
    struct cs_text span = {0};
    cs_story_span(length, &span);
    SAY(story, out, text, {"span", bytes_of(&span)});
    cs_text_free(&span);
}

void cs_story_teller(const struct cs_story *story, const struct cs_record *record,
                     struct cs_text *out)
{
    const char *machine = record->kind == CS_KIND_LOG ? cs_machine_in_name(record->subject)
                                                      : nullptr;
    if (machine != nullptr) {
        SAY(story, out, CS_T_SAY_LOG_ON, {"log", record->from}, {"machine", machine});
    } else {
        cs_story_who(story, record->subject, out);
    }
}

void cs_story_span(cs_time span, struct cs_text *out)
{
    cs_text_span(out, span);
}

void cs_story_clock(cs_time at, struct cs_text *out)
{
    cs_text_puts(out, CLOCK(at));
}

void cs_story_from_to(cs_time from, cs_time to, struct cs_text *out)
{
    cs_story_clock(from, out);
    cs_text_puts(out, "-");
    cs_story_clock(to, out);
}

/* Properties whose number is in microseconds, and those in kilobytes a second: ours, not
 * Microsoft's, so that nobody knows their unit by heart. */
static const char *unit_of(const char *property)
{
    static const char *const units[][2] = {
        {"TokenLifetime", "us"},       {"AppPoolRecycle", "us"},    {"BackupInterval", "us"},
        {"ServiceRestartDelay", "us"}, {"Latency", "us"},           {"LogRate", " KB/s"},
        {"RedoRate", " KB/s"},         {"SendRate", " KB/s"},       {"AsynchronousLag", "us"},
        {"SuspendedFor", "us"},        {"HeartbeatInterval", "us"}, {"HeartbeatTimeout", "us"},
        {"ProcessPollInterval", "us"}, {"PoolPollInterval", "us"},  {"LoopInterval", "us"},
        {"ServicePause", "us"},        {"SyncDelta", "us"},         {"UnflushedWrites", "us"},
        {"CopyRate", " KB/s"},         {"ChkDskTime", "us"},
    };
    for (size_t i = 0; i < CS_LEN(units); i++) {
        if (strcmp(property, units[i][0]) == 0) {
            return units[i][1];
        }
    }
    return "";
}

void cs_story_value(const struct cs_record *set, struct cs_text *out)
{
    const char *unit = set->kind == CS_KIND_SET ? unit_of(set->what) : "";
    if (set->to != nullptr) {
        cs_text_puts(out, set->to);
    } else if (set->has_value && strcmp(unit, "us") == 0) {
        char duration[32];
        cs_text_puts(out, cs_duration_text(set->value, duration, sizeof duration));
    } else if (set->has_value) {
        cs_text_printf(out, "%" PRId64 "%s", set->value, unit);
    } else {
        cs_text_puts(out, "-");
    }
}

static void say_owner(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    const char *from = or_none(story, r->from);
    const char *to = or_none(story, r->to);
    if (r->to == nullptr) {
        SAY(story, out, CS_T_SAY_OWNER_NONE, {"from", from}, {"why", r->what});
    } else if (r->from == nullptr) {
        SAY(story, out, CS_T_SAY_OWNER_FIRST, {"to", to}, {"why", r->what});
    } else {
        SAY(story, out, CS_T_SAY_OWNER_MOVES, {"from", from}, {"to", to}, {"why", r->what});
    }
    if (r->has_value && strcmp(r->what, "Failover") == 0) {
        SAY(story, out, CS_T_SAY_FAILOVER_NUMBER, {"count", NUMBER(r->value)});
    }
}

/* What somebody noticed, and how: "fails LooksAlive on Cluster1". */
static void say_finding(const struct cs_story *story, const struct cs_record *r,
                        struct cs_text *out)
{
    bool at_once = r->has_value && r->value == r->t_us;
    static const struct {
        const char *means;
        enum cs_fixed_text text;
    } findings[] = {
        {"LooksAlive", CS_T_SAY_FAILS_CHECK},      {"IsAlive", CS_T_SAY_FAILS_CHECK},
        {"call", CS_T_SAY_FAILS_IN_TIME},          {"sp_server_diagnostics", CS_T_SAY_FAILS_CHECK},
        {"deadlock", CS_T_SAY_FAILS_IN_TIME},      {"reservation", CS_T_SAY_LOSES_RESERVATION},
        {"connection", CS_T_SAY_LOSES_CONNECTION},
    };
    enum cs_fixed_text text = CS_T_SAY_NOTICES;
    for (size_t i = 0; i < CS_LEN(findings); i++) {
        text = strcmp(r->what, findings[i].means) == 0 ? findings[i].text : text;
    }
    bool reports = text == CS_T_SAY_FAILS_IN_TIME && at_once;
    SAY(story, out, reports ? CS_T_SAY_FAILS_CALL : text, {"means", r->what},
        {"name", or_none(story, r->object)});
    if (text != CS_T_SAY_LOSES_CONNECTION && r->object != nullptr &&
        strcmp(r->object, r->subject) != 0) {
        SAY(story, out, CS_T_SAY_ON, {"name", cs_story_name(r->object)});
    }
}

static void say_detect(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    if (strcmp(r->what, "heartbeat") == 0) {
        SAY(story, out, CS_T_SAY_MISSES, {"node", or_none(story, r->object)});
        if (r->from != nullptr) {
            SAY(story, out, CS_T_SAY_ON, {"name", cs_story_name(r->from)});
        }
    } else if (strcmp(r->what, "monitoring") == 0) {
        SAY(story, out, CS_T_SAY_FINDS_HANG, {"name", or_none(story, r->object)});
    } else {
        say_finding(story, r, out);
    }
    if (r->has_value && r->value < r->t_us && r->value >= r->t_us - CS_TIME_MAX) {
        say_span(story, CS_T_SAY_LAST_SIGN, r->t_us - r->value, out);
    }
}

/* What a database goes through before it can be used again, or while it is copied. */
static bool say_phase(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } phases[] = {
        {"analysis", CS_T_SAY_ANALYSIS},
        {"undo", CS_T_SAY_UNDO},
        {"backup", CS_T_SAY_BACKUP},
        {"restore", CS_T_SAY_RESTORE},
    };
    if (!cs_is_part(r->subject, CS_PT_DATABASE)) {
        return false;
    }
    for (size_t i = 0; i < CS_LEN(phases); i++) {
        if (strcmp(r->what, phases[i].what) == 0) {
            cs_text_puts(out, fixed(story, phases[i].text));
            return true;
        }
    }
    if (strcmp(r->what, "redo") != 0) {
        return false;
    }
    if (r->from == nullptr) {
        cs_text_puts(out, fixed(story, CS_T_SAY_REDO_END));
    } else {
        SAY(story, out, CS_T_SAY_REDO, {"amount", r->from});
    }
    return true;
}

static void say_wait(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    if (!say_phase(story, r, out)) {
        SAY(story, out, CS_T_SAY_WAITS, {"what", r->what});
    }
    if (r->object != nullptr) {
        say_who(story, CS_T_SAY_OF, r->object, out);
    }
    if (r->has_value && r->value >= 0) {
        SAY(story, out, CS_T_SAY_UNTIL, {"what", CLOCK(r->value)});
    } else {
        cs_text_puts(out, fixed(story, CS_T_SAY_WITHOUT_BOUND));
    }
}

static void say_arbitrate(const struct cs_story *story, const struct cs_record *r,
                          struct cs_text *out)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } words[] = {
        {"challenge", CS_T_SAY_CHALLENGES},
        {"hold", CS_T_SAY_HOLDS},
        {"won", CS_T_SAY_WINS},
        {"lost", CS_T_SAY_LOSES},
    };
    const char *witness = or_none(story, r->object);
    bool said = false;
    for (size_t i = 0; i < CS_LEN(words) && !said; i++) {
        said = strcmp(r->what, words[i].what) == 0;
        if (said) {
            SAY(story, out, words[i].text, {"witness", witness});
        }
    }
    if (!said) {
        cs_text_printf(out, "%s %s", r->what, witness);
    }
    if (r->has_value && strcmp(r->what, "challenge") == 0) {
        say_span(story, CS_T_SAY_WAITS_FOR, r->value, out);
    }
}

static void say_reserve(const struct cs_story *story, const struct cs_record *r,
                        struct cs_text *out)
{
    if (strcmp(r->what, "defend") == 0) {
        SAY(story, out, CS_T_SAY_DEFENDS, {"holder", or_none(story, r->to)},
            {"other", or_none(story, r->object)});
    } else {
        SAY(story, out, CS_T_SAY_RESERVATION, {"from", or_none(story, r->from)},
            {"to", or_none(story, r->to)}, {"why", r->what});
    }
}

static void say_no_effect(const struct cs_story *story, const struct cs_record *r,
                          struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_NO_EFFECT, {"why", reason(story, r)});
    if (r->has_value) {
        char hex[24];
        (void)snprintf(hex, sizeof hex, "0x%" PRIx64, (uint64_t)r->value);
        SAY(story, out, r->from == nullptr ? CS_T_SAY_CODE : CS_T_SAY_CODE_SUCCESS,
            {"code", NUMBER(r->value)}, {"hex", hex});
    }
}

static void say_event(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_EVENT, {"id", NUMBER(r->value)});
    if (r->from != nullptr) {
        cs_text_printf(out, " (%s)", r->from);
    }
    cs_text_printf(out, ": %s", reason(story, r));
    if (r->object != nullptr) {
        say_who(story, CS_T_SAY_ABOUT, r->object, out);
    }
}

static void say_call(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_CALLED, {"call", r->what}, {"what", or_none(story, r->object)});
    if (r->has_value && r->value >= 0) {
        say_span(story, CS_T_SAY_TAKES, r->value, out);
    } else if (r->has_value) {
        cs_text_puts(out, fixed(story, CS_T_SAY_ENDLESS));
    }
}

static void say_set(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    (void)story;
    cs_text_printf(out, "%s = ", r->what);
    cs_story_value(r, out);
    cs_text_printf(out, " (%s%s%s)", r->rule, r->from == nullptr ? "" : ": ",
                   r->from == nullptr ? "" : r->from);
}

static void say_action(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    cs_text_puts(out, r->what);
    if (r->object != nullptr) {
        cs_text_puts(out, " ");
        cs_story_who(story, r->object, out);
    }
    if (r->to != nullptr) {
        cs_text_printf(out, " (%s)", r->to);
    }
}

static void say_rest(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    cs_text_puts(out, cs_kind_info(r->kind)->wire);
    if (r->object != nullptr && !(story->is_real && r->kind == CS_KIND_RUN_BEGIN)) { /* no seed */
        cs_text_printf(out, " %s", r->object);
    }
    if (r->what != nullptr) {
        cs_text_printf(out, ": %s", r->what);
    }
    if (r->from != nullptr) {
        SAY(story, out, CS_T_SAY_FROM, {"from", r->from});
    }
    if (r->to != nullptr) {
        SAY(story, out, CS_T_SAY_TO, {"to", r->to});
    }
    if (r->has_value) {
        cs_text_printf(out, " (%" PRId64 ")", r->value);
    }
}

static void say_state(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } reasons[] = {
        {"need-lost", CS_T_WHY_NEED_LOST}, {"need-back", CS_T_WHY_NEED_BACK},
        {"TokenLifetime", CS_T_WHY_TOKEN}, {"step-in", CS_T_WHY_STEP_IN},
        {"step-out", CS_T_WHY_STEP_OUT},
    };
    const char *why = r->what;
    if (strcmp(why, "started") == 0 && strcmp(r->to, "Waiting") == 0) {
        why = fixed(story, CS_T_WHY_STARTED_WAITING);
    }
    for (size_t i = 0; i < CS_LEN(reasons); i++) {
        why = strcmp(r->what, reasons[i].what) == 0 ? fixed(story, reasons[i].text) : why;
    }
    cs_text_printf(out, "%s -> %s (%s)", r->from, r->to, why);
}

static void say_step(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    cs_text_puts(out, reason(story, r));
    if (r->has_value && r->value > 0) {
        struct cs_text span = {0};
        cs_story_short_span(story, r->value, &span);
        SAY(story, out, CS_T_SAY_TAKES, {"span", bytes_of(&span)});
        cs_text_free(&span);
    }
}

/* "lost: 3 h 12 min of Surveillance, since the last backup" */
static void say_what_is_lost(const struct cs_story *story, const struct cs_record *r,
                             const char *of, struct cs_text *out)
{
    const bool is_forced = strcmp(r->what, "forced failover") == 0;
    if (r->has_value && r->value >= 0) {
        struct cs_text span = {0};
        cs_story_short_span(story, r->value, &span);
        SAY(story, out,
            cs_is_part(r->object, CS_PT_PAIR_NODE) ? CS_T_SAY_LOST_ON_NODE
            : is_forced                            ? CS_T_SAY_LOST_BY_FORCE
                                                   : CS_T_SAY_LOST_SPAN,
            {"span", bytes_of(&span)}, {"whose", of}, {"since", r->what}, {"why", r->what},
            {"node", or_none(story, r->object)});
        cs_text_free(&span);
    } else if (is_forced || strcmp(r->what, "everything") == 0) {
        SAY(story, out, CS_T_SAY_LOST_ALL, {"whose", of});
    } else {
        SAY(story, out, CS_T_SAY_LOST, {"what", r->what}, {"whose", of});
    }
}

static void say_loss(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    say_what_is_lost(story, r, fixed(story, CS_T_ITS_CONTENT), out);
}

static void say_log(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    (void)story;
    cs_text_puts(out, r->what);
}

static void say_fault(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    cs_text_puts(out, r->what);
    if (r->object != nullptr) {
        say_who(story, CS_T_SAY_FOR, r->object, out);
    }
    const char *parts = cs_consequences_list(story, r);
    if (parts != nullptr) {
        SAY(story, out, CS_T_WITH_PARTS, {"parts", parts});
    } else if (r->from != nullptr) {
        say_who(story, CS_T_SAY_CAUSED_BY, r->from, out);
    }
}

/* Links that change during a run. */
static void say_link(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } links[] = {{"in", CS_T_SAY_MOVES_TO},
                 {"replaces", CS_T_SAY_REPLACES},
                 {"releases", CS_T_SAY_RELEASES}};
    for (size_t i = 0; i < CS_LEN(links) && !cs_story_is_setup(story, r); i++) {
        if (strcmp(r->what, links[i].what) == 0) {
            SAY(story, out, links[i].text, {"name", or_none(story, r->object)});
            return;
        }
    }
    say_rest(story, r, out);
}

static void say_view(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    const char *none = fixed(story, CS_T_NONE);
    SAY(story, out, CS_T_SAY_MEMBERS, {"why", r->what}, {"now", r->to == nullptr ? none : r->to},
        {"before", r->from == nullptr ? none : r->from});
}

static void say_vote(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_VOTE, {"from", r->from}, {"to", r->to}, {"why", r->what});
    if (r->has_value) {
        SAY(story, out, CS_T_SAY_VOTES_IN_ALL, {"count", NUMBER(r->value)});
    }
}

static void say_quorum(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_QUORUM_VOTES, {"from", r->from}, {"to", r->to},
        {"count", NUMBER(r->value)}, {"needed", r->what == nullptr ? "" : r->what});
    if (r->object != nullptr) {
        cs_text_printf(out, " (%s)", r->object);
    }
}

/* How people see something. */
static void say_use(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    bool works = strcmp(r->to, "working") == 0;
    const char *state = fixed(story, works ? CS_T_AVAILABLE : CS_T_UNAVAILABLE);
    if (!works && strcmp(r->from, r->to) == 0) {
        SAY(story, out, CS_T_SAY_STILL, {"state", state});
    } else {
        cs_text_puts(out, state);
    }
    if (works && r->object != nullptr) {
        SAY(story, out, CS_T_SAY_SERVED_BY, {"machine", cs_story_name(r->object)});
    } else if (!works) {
        cs_text_printf(out, " (%s)", reason(story, r));
    }
}

static void say_work(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    bool works = strcmp(r->to, "working") == 0;
    if (cs_is_part(r->subject, CS_PT_CLIENT)) {
        say_use(story, r, out);
        return;
    }
    /* The reason of a record that ends a failure names what was missing until then. */
    bool is_over = works && cs_story_why_work(story, r) != reason(story, r);
    SAY(story, out,
        is_over ? CS_T_SAY_WORKS_AGAIN
        : works ? CS_T_SAY_WORKS
                : CS_T_SAY_WORKS_NO_MORE,
        {"why", cs_story_why_work(story, r)});
    if (r->object != nullptr && works) {
        SAY(story, out, CS_T_SAY_ON, {"name", cs_story_name(r->object)});
    }
}

static void say_count(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    /* A departure cannot be refused: the one that reaches the limit is counted as well. */
    static const struct {
        const char *limit;
        enum cs_fixed_text counted, refused;
    } budgets[] = {
        {"RestartThreshold", CS_T_SAY_RESTART, CS_T_SAY_RESTART_REFUSED},
        {"FailoverThreshold", CS_T_SAY_FAILOVER, CS_T_SAY_FAILOVER_REFUSED},
        {"QuarantineThreshold", CS_T_SAY_DEPARTURE, CS_T_SAY_DEPARTURE_TOO_MANY},
    };
    const char *limit = r->from == nullptr ? fixed(story, CS_T_ANY_NUMBER) : r->from;
    bool refused = r->to != nullptr && strcmp(r->to, "refused") == 0;
    for (size_t i = 0; i < CS_LEN(budgets); i++) {
        if (strcmp(r->what, budgets[i].limit) == 0) {
            SAY(story, out, refused ? budgets[i].refused : budgets[i].counted,
                {"count", NUMBER(r->value)}, {"limit", limit});
            return;
        }
    }
    SAY(story, out, CS_T_SAY_COUNT, {"what", r->what}, {"count", NUMBER(r->value)},
        {"limit", limit}, {"how", r->to == nullptr ? fixed(story, CS_T_COUNTED) : r->to});
}

static void say_pair_step(const struct cs_story *story, const struct cs_record *r,
                          struct cs_text *out)
{
    cs_text_puts(out, cs_pair_step_words(story, r));
    if (r->kind == CS_KIND_WAIT && r->has_value && r->value >= 0) {
        SAY(story, out, CS_T_SAY_UNTIL, {"what", CLOCK(r->value)});
    }
}

static void say_end(const struct cs_story *story, const struct cs_record *r, struct cs_text *out)
{
    SAY(story, out, CS_T_SAY_RUN_ENDS, {"why", r->what});
}

void cs_story_what(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out)
{
    typedef void say(const struct cs_story *in, const struct cs_record *r, struct cs_text *text);
    static say *const sayings[CS_KINDS] = {
        [CS_KIND_SET] = say_set,
        [CS_KIND_ACTION] = say_action,
        [CS_KIND_FAULT] = say_fault,
        [CS_KIND_REPAIR] = say_fault,
        [CS_KIND_STATE] = say_state,
        [CS_KIND_OWNER] = say_owner,
        [CS_KIND_VIEW] = say_view,
        [CS_KIND_VOTE] = say_vote,
        [CS_KIND_QUORUM] = say_quorum,
        [CS_KIND_ARBITRATE] = say_arbitrate,
        [CS_KIND_RESERVE] = say_reserve,
        [CS_KIND_WORK] = say_work,
        [CS_KIND_DETECT] = say_detect,
        [CS_KIND_CALL] = say_call,
        [CS_KIND_COUNT] = say_count,
        [CS_KIND_EVENT] = say_event,
        [CS_KIND_RUN_END] = say_end,
        [CS_KIND_WAIT] = say_wait,
        [CS_KIND_NO_EFFECT] = say_no_effect,
        [CS_KIND_STEP] = say_step,
        [CS_KIND_LOSS] = say_loss,
        [CS_KIND_LOG] = say_log,
        [CS_KIND_LINK] = say_link,
    };
    if (record->kind != CS_KIND_STATE && cs_pair_step_of(story, record).turn != CS_TURN_NONE) {
        say_pair_step(story, record, out);
    } else if (sayings[record->kind] != nullptr) {
        sayings[record->kind](story, record, out);
    } else {
        say_rest(story, record, out);
    }
}

void cs_story_after(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out)
{
    const struct cs_record *before = cs_story_cause(story, record);
    if (record->kind == CS_KIND_ACTION && before != nullptr && before->kind == CS_KIND_ACTION) {
        say_who(story, CS_T_SAY_AFTER, before->subject, out);
    }
}

void cs_story_brief(const struct cs_story *story, const struct cs_record *record,
                    struct cs_text *out)
{
    if (record->kind == CS_KIND_FAULT || record->kind == CS_KIND_REPAIR) {
        SAY(story, out, CS_T_SAY_FAULT_OF, {"fault", record->what},
            {"name", cs_story_name(record->subject)});
        if (record->object != nullptr) {
            SAY(story, out, CS_T_SAY_FOR, {"who", cs_story_name(record->object)});
        }
    } else if (record->kind == CS_KIND_STATE && cs_same_text(record->to, "Expired")) { /* by date */
        SAY(story, out,
            cs_is_part(record->subject, CS_PT_ACCOUNT) ? CS_T_PASSWORD_EXPIRES
                                                       : CS_T_CERTIFICATE_EXPIRES,
            {"name", cs_story_name(record->subject)});
    } else if (record->kind == CS_KIND_ACTION) {
        cs_text_printf(out, "%s%s%s", record->what, record->object == nullptr ? "" : " ",
                       record->object == nullptr ? "" : cs_story_name(record->object));
    } else if (record->kind == CS_KIND_STEP) {
        cs_story_what(story, record, out);
    } else if (record->kind == CS_KIND_LOSS) {
        say_what_is_lost(story, record, cs_story_name(record->subject), out);
    } else {
        bool colon = record->kind == CS_KIND_LOG || record->kind == CS_KIND_COUNT ||
                     cs_is_part(record->subject, CS_PT_CLIENT) ||
                     cs_is_part(record->subject, CS_PT_DATABASE);
        cs_story_teller(story, record, out);
        cs_text_puts(out, colon ? ": " : " ");
        cs_story_what(story, record, out);
    }
}

void cs_assumption_text(const struct cs_story *story, const struct cs_assumption *line,
                        struct cs_text *out)
{
    bool is_step = line->set->kind == CS_KIND_STEP;
    const char *source = is_step ? line->set->rule : line->set->from;
    if (is_step) {
        cs_text_printf(out, "%s: ", cs_language_reason(story->language, line->set->what));
        cs_story_short_span(story, line->set->value, out);
    } else {
        cs_story_value(line->set, out);
    }
    if (source != nullptr) {
        cs_text_printf(out, ", %s", source);
    }
}

const char *cs_assumption_name(const struct cs_story *story, const struct cs_assumption *line)
{
    return line->set->kind == CS_KIND_STEP ? story->language->texts[CS_T_STEP] : line->set->what;
}
