#include <string.h>

#include "language/english/first.h"
#include "language/english/lead.h"
#include "language/english/records.h"
#include "language/english/replicas.h"
#include "language/language.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/story/replicas.h"
#include "reports/story/story.h"
#include "vocabulary/failure_types.h"

struct finder {
    const struct cs_story *story;
    const struct cs_outages *outages;
    struct cs_notices *found;
    size_t room;
};

static void add(struct finder *finder, struct cs_text *text, uint64_t seq, enum cs_notice_kind kind)
{
    struct cs_notices *found = finder->found;
    if (found->count == finder->room) {
        finder->room = finder->room == 0 ? 16 : 2 * finder->room;
        struct cs_notice *list = CS_NEW_ARRAY(finder->story->arena, struct cs_notice, finder->room);
        for (size_t i = 0; i < found->count; i++) {
            list[i] = found->list[i];
        }
        found->list = list;
    }
    const char *copy = cs_arena_text(finder->story->arena, text->bytes, text->length);
    found->list[found->count++] = (struct cs_notice){.kind = kind, .text = copy, .seq = seq};
    text->length = 0;
}

/* The notice that was added last has a place on the first screen. */
static void set_brief(struct finder *finder, const char *brief)
{
    finder->found->list[finder->found->count - 1].brief = brief;
}

/* Whether somebody went without something that he depends on at this time. */
static bool anybody_out(const struct cs_outages *outages, cs_time at)
{
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        for (size_t j = 0; served->kind == CS_SERVED_CLIENT && j < served->n_outages; j++) {
            if (served->outages[j].from <= at && at <= served->outages[j].to) {
                return true;
            }
        }
    }
    return false;
}

static bool is_now(const struct cs_record *record, const char *state)
{
    return record->to != nullptr && strcmp(record->to, state) == 0;
}

/* ---- Records that say the same of several things are one notice ---- */

/* Whether two records say the same, each of something else. */
typedef bool is_alike(const struct finder *finder, const struct cs_record *a,
                      const struct cs_record *b);

/* What a record says it of. */
typedef const char *get_name(const struct cs_story *story, const struct cs_record *record);

static bool is_listed(const char *names, const char *name)
{
    size_t length = strlen(name);
    for (const char *at = strstr(names, name); at != nullptr; at = strstr(at + 1, name)) {
        bool begins = at == names || (at > names + 1 && strncmp(at - 2, ", ", 2) == 0);
        if (begins && (at[length] == '\0' || strncmp(at + length, ", ", 2) == 0)) {
            return true;
        }
    }
    return false;
}

/* "A, B": of what all records like `record` are; their number in *count. NULL: one before
 * it is like it, and was told with it. */
static const char *join_alike(const struct finder *finder, const struct cs_record *record,
                              is_alike *alike, get_name *name, size_t *count)
{
    const struct cs_records all = cs_records_of(finder->story, record->kind);
    struct cs_text names = {0};
    *count = 0;
    for (size_t i = 0; i < all.count; i++) {
        if (all.list[i] != record && !alike(finder, record, all.list[i])) {
            continue;
        }
        if (all.list[i] < record) {
            return nullptr;
        }
        const char *next = name(finder->story, all.list[i]);
        if (names.length == 0 || !is_listed(names.bytes, next)) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", next);
        }
        ++*count;
    }
    return cs_text_keep(finder->story->arena, &names);
}

static const char *subject_name(const struct cs_story *story, const struct cs_record *record)
{
    (void)story;
    return cs_story_name(record->subject);
}

/* ---- Losses and logs ---- */

static bool is_same_loss(const struct finder *finder, const struct cs_record *a,
                         const struct cs_record *b)
{
    (void)finder;
    return b->kind == CS_KIND_LOSS && a->t_us == b->t_us && strcmp(a->what, b->what) == 0 &&
           a->has_value == b->has_value && a->value == b->value && cs_same_text(a->rule, b->rule);
}

/* Where the machine stands in "component/Identity Provider on Cluster2"; NULL. */
static const char *find_machine(const char *subject)
{
    const char *found = nullptr;
    for (const char *at = strstr(subject, " on "); at != nullptr; at = strstr(at + 1, " on ")) {
        found = at + strlen(" on ");
    }
    return found;
}

static bool is_same_log(const struct finder *finder, const struct cs_record *a,
                        const struct cs_record *b)
{
    return b->kind == CS_KIND_LOG && anybody_out(finder->outages, b->t_us) &&
           strcmp(a->what, b->what) == 0 && cs_same_text(a->from, b->from) &&
           cs_same_text(a->rule, b->rule) &&
           (strcmp(a->subject, b->subject) == 0 ||
            (find_machine(a->subject) != nullptr && find_machine(b->subject) != nullptr));
}

static const char *machine_name(const struct cs_story *story, const struct cs_record *record)
{
    const char *machine = find_machine(record->subject);
    return machine == nullptr ? subject_name(story, record) : machine;
}

/* The record, said of all that records like it are about; false when it was told before. */
static bool join_records(const struct finder *finder, const struct cs_record *record,
                         struct cs_record *joined)
{
    const struct cs_story *story = finder->story;
    bool log = record->kind == CS_KIND_LOG;
    size_t count = 0;
    const char *names = join_alike(finder, record, log ? is_same_log : is_same_loss,
                                   log ? machine_name : subject_name, &count);
    if (names == nullptr) {
        return false;
    }
    const char *machine = log ? find_machine(record->subject) : nullptr;
    const char *end = machine != nullptr ? machine : cs_story_name(record->subject);
    *joined = *record;
    joined->subject = cs_arena_printf(story->arena, "%.*s%s", (int)(end - record->subject),
                                      record->subject, names);
    return true;
}

static void find_losses_and_logs(struct finder *finder, struct cs_text *text)
{
    const struct cs_records all = cs_records_of_both(finder->story, CS_KIND_LOSS, CS_KIND_LOG);
    for (size_t i = 0; i < all.count; i++) {
        struct cs_record record = *all.list[i];
        bool log = record.kind == CS_KIND_LOG && anybody_out(finder->outages, record.t_us);
        if ((!log && record.kind != CS_KIND_LOSS) || !join_records(finder, all.list[i], &record)) {
            continue;
        }
        cs_story_clock(record.t_us, text);
        cs_text_puts(text, " ");
        size_t begin = text->length;
        cs_story_brief(finder->story, &record, text);
        cs_story_enlarge(text, begin);
        if (record.rule != nullptr) {
            cs_text_printf(text, " [%s]", record.rule);
        }
        add(finder, text, record.seq, CS_NOTICE_TO_KNOW);
    }
}

/* ---- Roles that were left Failed ---- */

/* A role that has failed over as often as it may stays where it is: whoever waits for it can do
 * better than that. */
static bool is_given_up(const struct cs_record *record)
{
    return record->kind == CS_KIND_COUNT && strcmp(record->what, "FailoverThreshold") == 0 &&
           is_now(record, "refused");
}

/* Whether the cluster tries by itself again what it has given up in the role; a witness has an
 * interval of its own for that. */
static bool is_retried(const struct cs_story *story, const struct cs_record *given_up)
{
    for (size_t i = cs_story_place(story, given_up->t_us); i < story->trace->count; i++) {
        const struct cs_record *wait = &story->trace->records[i];
        bool witness = wait->kind == CS_KIND_WAIT &&
                       strcmp(wait->what, "WitnessRestartInterval") == 0;
        if ((witness || cs_story_is_retry(wait)) &&
            cs_same_text(cs_story_container(story, wait->subject), given_up->subject)) {
            return true;
        }
    }
    return false;
}

static int64_t period_of(const struct cs_story *story, const struct cs_record *given_up)
{
    const struct cs_record *set = cs_story_set(story, given_up->subject, "FailoverPeriod",
                                               given_up->t_us);
    return set == nullptr ? 0 : set->value;
}

static bool is_given_up_alike(const struct finder *finder, const struct cs_record *a,
                              const struct cs_record *b)
{
    const struct cs_story *story = finder->story;
    return is_given_up(b) && a->value == b->value && period_of(story, a) == period_of(story, b) &&
           is_retried(story, a) == is_retried(story, b);
}

static size_t count_names(const char *names)
{
    size_t count = 1;
    for (const char *at = strstr(names, ", "); at != nullptr; at = strstr(at + 1, ", ")) {
        count++;
    }
    return count;
}

static void add_given_up(struct finder *finder, struct cs_text *text,
                         const struct cs_record *record, const char *names, size_t count)
{
    const struct cs_story *story = finder->story;
    const struct cs_language *language = story->language;
    struct cs_text when = {0};
    cs_story_clock(record->t_us, &when);
    if (count > count_names(names)) {
        CS_FILL(&when, language, CS_T_NOTICE_TIMES,
                {"count", cs_arena_printf(story->arena, "%zu", count)});
    }
    const char *limit = cs_arena_printf(story->arena, "%lld", (long long)record->value);
    CS_FILL(text, language, CS_T_GIVEN_UP, {"time", when.bytes}, {"names", names}, {"count", limit},
            {"failovers", CS_FILLED(story->arena, language, CS_T_FAILOVERS, {"count", limit})},
            {"hours", cs_arena_printf(story->arena, "%lld", (long long)period_of(story, record))},
            {"then", language->texts[is_retried(story, record) ? CS_T_GIVEN_UP_RETRY
                                                               : CS_T_GIVEN_UP_FOR_GOOD]});
    cs_text_free(&when);
    add(finder, text, record->seq, CS_NOTICE_TO_KNOW);
}

static void find_given_up(struct finder *finder, struct cs_text *text)
{
    const struct cs_story *story = finder->story;
    struct cs_text all = {0}; /* such roles: the first notice has a brief one for them */
    size_t first = finder->found->count;
    const struct cs_records counts = cs_records_of(story, CS_KIND_COUNT);
    for (size_t i = 0; i < counts.count; i++) {
        const struct cs_record *record = counts.list[i];
        size_t count = 0;
        const char *names = is_given_up(record) ? join_alike(finder, record, is_given_up_alike,
                                                             subject_name, &count)
                                                : nullptr;
        if (names != nullptr) {
            add_given_up(finder, text, record, names, count);
            cs_text_printf(&all, "%s%s", all.length == 0 ? "" : ", ", names);
        }
    }
    if (all.length > 0) {
        finder->found->list[first].brief = CS_FILLED(story->arena, story->language,
                                                     CS_T_FIRST_GIVEN_UP, {"names", all.bytes});
    }
    cs_text_free(&all);
}

/* ---- Two Management Servers ---- */

static void add_two_at_once(struct finder *finder, struct cs_text *text, cs_time from, cs_time to,
                            bool lasts)
{
    struct cs_text clocks[2] = {{0}, {0}};
    cs_story_clock(from, &clocks[0]);
    cs_story_clock(to, &clocks[1]);
    CS_FILL(text, finder->story->language, lasts ? CS_T_TWO_MANAGERS_LAST : CS_T_TWO_MANAGERS,
            {"from", clocks[0].bytes}, {"to", clocks[1].bytes});
    cs_text_free(&clocks[0]);
    cs_text_free(&clocks[1]);
    add(finder, text, 0, CS_NOTICE_TO_KNOW);
    set_brief(finder, finder->story->language->texts[CS_T_FIRST_TWO_MANAGERS]);
}

/* Only one Management Server may be active at a time: from when to when it was otherwise. */
static void find_two_managers(struct finder *finder, struct cs_text *text)
{
    const struct cs_records states = cs_records_of(finder->story, CS_KIND_STATE);
    const struct cs_serving *serving = cs_serving_find(finder->story);
    int running = 0;
    cs_time since = -1;
    for (size_t i = 0; i < states.count; i++) {
        const struct cs_record *record = states.list[i];
        if (cs_serving_manages(serving, record->subject) &&
            cs_is_part(record->subject, CS_PT_COMPONENT)) {
            running += cs_serving_runs(record->to);
            running -= cs_serving_runs(record->from);
        }
        cs_time next = i + 1 < states.count ? states.list[i + 1]->t_us : finder->story->horizon;
        if (next > record->t_us && since < 0 && running > 1) {
            since = record->t_us;
        } else if (next > record->t_us && since >= 0 && running < 2) {
            add_two_at_once(finder, text, since, record->t_us, false);
            since = -1;
        }
    }
    if (since >= 0) {
        add_two_at_once(finder, text, since, finder->story->horizon, running > 1);
    }
}

/* ---- Two clusters ---- */

/* Roles that ran in the second cluster from one record to another: "A, B"; empty: none. */
static const char *roles_of_second(const struct cs_story *story, size_t first, size_t last)
{
    struct cs_text names = {0};
    for (size_t i = first; i < last; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_STATE && cs_is_part(record->subject, CS_PT_SECOND_ROLE) &&
            is_now(record, "Online")) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ",
                           cs_story_name(record->subject));
        }
    }
    return cs_text_keep(story->arena, &names);
}

static void find_two_clusters(struct finder *finder, struct cs_text *text)
{
    const struct cs_story *story = finder->story;
    const char *nodes = "";
    size_t since = 0;
    const struct cs_records all = cs_records_of_both(story, CS_KIND_STATE, CS_KIND_RUN_END);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *record = all.list[i];
        size_t place = (size_t)(record - story->trace->records);
        bool ends = since > 0 && (record->kind == CS_KIND_RUN_END ||
                                  (record->kind == CS_KIND_STATE && is_now(record, "Down") &&
                                   cs_is_part(record->subject, CS_PT_SECOND)));
        if (ends) {
            const struct cs_record *began = &story->trace->records[since];
            const char *roles = roles_of_second(story, since, place);
            struct cs_text clocks[2] = {{0}, {0}};
            cs_story_clock(began->t_us, &clocks[0]);
            cs_story_clock(record->t_us, &clocks[1]);
            CS_FILL(text, story->language, CS_T_TWO_CLUSTERS, {"from", clocks[0].bytes},
                    {"to", clocks[1].bytes}, {"nodes", nodes});
            if (roles[0] != '\0') {
                CS_FILL(text, story->language, CS_T_TWO_CLUSTERS_ROLES, {"names", roles});
            }
            cs_text_free(&clocks[0]);
            cs_text_free(&clocks[1]);
            add(finder, text, began->seq, CS_NOTICE_TO_KNOW);
            set_brief(finder, CS_FILLED(story->arena, story->language, CS_T_FIRST_TWO_CLUSTERS,
                                        {"nodes", cs_nodes_and(story, nodes)}));
            since = 0;
        } else if (record->kind == CS_KIND_STATE && is_now(record, "Up") &&
                   cs_is_part(record->subject, CS_PT_SECOND)) {
            since = since > 0 ? since : place;
            nodes = record->object == nullptr ? "" : record->object;
        }
    }
}

/* The action of which a record says that it has no effect. */
static const struct cs_record *action_of(const struct cs_story *story,
                                         const struct cs_record *record)
{
    const struct cs_record *at = record;
    while (at != nullptr &&
           (at->kind != CS_KIND_ACTION || strcmp(at->subject, record->subject) != 0)) {
        at = cs_story_cause(story, at);
    }
    return at;
}

/* The sentence of its own that an action has for coming to nothing; CS_FIXED_TEXTS: none. */
static enum cs_fixed_text own_idle_text(const struct cs_record *record,
                                        const struct cs_record *action)
{
    if (action == nullptr || action->object == nullptr) {
        return CS_FIXED_TEXTS;
    }
    if (action->t_us < record->t_us) { /* its start has been told */
        return cs_is_verb(action->what, CS_V_CONFIGURE_SERVER)            ? CS_T_GIVES_UP
               : cs_is_verb(action->what, CS_V_INSTALL_MANAGEMENT_SERVER) ? CS_T_INSTALLATION_FAILS
                                                                          : CS_FIXED_TEXTS;
    }
    bool drains = cs_is_verb(action->what, CS_V_SUSPEND_CLUSTER_NODE) && action->to != nullptr &&
                  strncmp(action->to, "drain", strlen("drain")) == 0;
    return drains ? CS_T_DRAIN_REFUSED : CS_FIXED_TEXTS;
}

static void tell_idle(const struct cs_story *story, const struct cs_record *record,
                      const struct cs_record *action, struct cs_text *out)
{
    enum cs_fixed_text own = own_idle_text(record, action);
    if (own != CS_FIXED_TEXTS) {
        CS_FILL(out, story->language, own, {"name", cs_story_name(action->object)},
                {"why", cs_language_reason(story->language, record->what)});
        return;
    }
    struct cs_text what = {0};
    if (action == nullptr) {
        cs_story_who(story, record->subject, &what);
    } else {
        cs_action_words_alone(story, action, &what);
    }
    CS_FILL(out, story->language, CS_T_DID_NOTHING, {"what", what.bytes},
            {"why", cs_language_reason(story->language, record->what)});
    cs_text_free(&what);
}

void cs_story_idle(const struct cs_story *story, const struct cs_record *record,
                   struct cs_text *out)
{
    tell_idle(story, record, action_of(story, record), out);
}

static bool is_same_idle(const struct finder *finder, const struct cs_record *a,
                         const struct cs_record *b)
{
    if (b->kind != CS_KIND_NO_EFFECT || !is_now(b, "allowed") || strcmp(a->what, b->what) != 0) {
        return false;
    }
    const struct cs_record *one = action_of(finder->story, a);
    const struct cs_record *other = action_of(finder->story, b);
    return one != nullptr && other != nullptr && one->object != nullptr &&
           other->object != nullptr && strcmp(one->what, other->what) == 0 &&
           cs_same_text(one->to, other->to);
}

static const char *target_name(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_record *action = action_of(story, record);
    return action == nullptr || action->object == nullptr ? "" : cs_story_name(action->object);
}

/* Adds what was done to no effect, once for all that it was done to. */
static void add_idle(struct finder *finder, const struct cs_record *record, struct cs_text *text)
{
    const struct cs_story *story = finder->story;
    const struct cs_record *action = action_of(story, record);
    size_t count = 0;
    const char *names = join_alike(finder, record, is_same_idle, target_name, &count);
    if (names == nullptr) {
        return;
    }
    struct cs_record joined = action == nullptr ? *record : *action;
    if (names[0] != '\0') {
        size_t type = (size_t)(cs_story_name(joined.object) - joined.object);
        joined.object = cs_arena_printf(story->arena, "%.*s%s", (int)type, joined.object, names);
    }
    tell_idle(story, record, action == nullptr ? nullptr : &joined, text);
    add(finder, text, record->seq, CS_NOTICE_UNDONE);
}

/* The text itself, as a sentence. */
static void set_undone(struct finder *finder)
{
    const char *text = finder->found->list[finder->found->count - 1].text;
    set_brief(finder, cs_arena_printf(finder->story->arena, "%s.", text));
}

/* The faults that an early end of the run left out: the title may name them all the same. */
static void find_left_out(struct finder *finder, struct cs_text *text)
{
    struct cs_text names = {0};
    uint64_t first = 0;
    const struct cs_records all = cs_records_of(finder->story, CS_KIND_NOTE);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *record = all.list[i];
        if (cs_is_left_out_fault(record)) {
            cs_text_printf(&names, "%s%s%s%s", names.length == 0 ? "" : ", ", record->to,
                           record->object == nullptr ? "" : " ",
                           record->object == nullptr ? "" : cs_story_name(record->object));
            first = first == 0 ? record->seq : first;
        }
    }
    if (names.length > 0) {
        CS_FILL(text, finder->story->language, CS_T_LEFT_OUT, {"names", names.bytes});
        add(finder, text, first, CS_NOTICE_UNDONE);
        set_undone(finder);
    }
    cs_text_free(&names);
}

/* What was to be done and was not, though the scenario allows it: whoever does it should know. */
static void find_undone(struct finder *finder, struct cs_text *text)
{
    find_left_out(finder, text);
    const struct cs_records all = cs_records_of_both(finder->story, CS_KIND_NO_EFFECT,
                                                     CS_KIND_STATE);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *record = all.list[i];
        if (record->kind == CS_KIND_NO_EFFECT && is_now(record, "allowed")) {
            size_t before = finder->found->count;
            add_idle(finder, record, text);
            if (finder->found->count > before) {
                set_undone(finder);
            }
        } else if (record->kind == CS_KIND_STATE && cs_is_part(record->subject, CS_PT_DRAIN) &&
                   is_now(record, "Failed")) {
            const char *node = cs_story_name(record->subject);
            const char *group = cs_group_bound_to(finder->story, node, record->t_us);
            CS_FILL(text, finder->story->language,
                    group == nullptr ? CS_T_NOT_DRAINED : CS_T_NOT_DRAINED_GROUP, {"node", node},
                    {"name", group == nullptr ? "" : group});
            add(finder, text, record->seq, CS_NOTICE_UNDONE);
            set_undone(finder);
        }
    }
}

/* The guide asks for a pause of control and monitoring that Failover Cluster Manager does not have
 * (docs/specification/xprotect-facts.md, X180 to X183). */
static void find_no_command(struct finder *finder, struct cs_text *text)
{
    const struct cs_records all = cs_records_of(finder->story, CS_KIND_ACTION);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *record = all.list[i];
        if (cs_is_verb(record->what, CS_V_SUSPEND_MONITORING)) {
            cs_text_puts(text, finder->story->language->texts[CS_T_NO_SUCH_PAUSE]);
            add(finder, text, record->seq, CS_NOTICE_NO_COMMAND);
            set_brief(finder, finder->story->language->texts[CS_T_TALE_NO_PAUSE]);
            return;
        }
    }
}

/* ---- IIS left running on the other node ---- */

/* The state of a component on a machine before a time; NULL. */
static const char *state_before(const struct cs_story *story, const char *component,
                                const char *machine, cs_time at)
{
    const char *state = nullptr;
    for (size_t i = 0; i < story->trace->count && story->trace->records[i].t_us <= at; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind != CS_KIND_STATE || !cs_is_part(record->subject, CS_PT_COMPONENT)) {
            continue;
        }
        const char *on = find_machine(record->subject);
        const char *name = cs_story_name(record->subject);
        size_t length = strlen(component);
        if (on != nullptr && strcmp(on, machine) == 0 && strncmp(name, component, length) == 0 &&
            strncmp(name + length, " on ", 4) == 0) {
            state = record->to;
        }
    }
    return state;
}

/* The guide stops IIS on the first node before it installs the second one (page 17, step 12). */
static void find_iis_running(struct finder *finder, struct cs_text *text)
{
    const struct cs_story *story = finder->story;
    const struct cs_records all = cs_records_of(story, CS_KIND_ACTION);
    for (size_t i = 0; i < all.count; i++) {
        const struct cs_record *action = all.list[i];
        if (action->object == nullptr ||
            !cs_is_verb(action->what, CS_V_INSTALL_MANAGEMENT_SERVER)) {
            continue;
        }
        for (size_t n = 0; n < story->n_told; n++) {
            const char *other = cs_story_name(story->told[n].id);
            if (!cs_is_part(story->told[n].id, CS_PT_NODE) ||
                strcmp(story->told[n].id, action->object) == 0) {
                continue;
            }
            const char *iis = state_before(story, "IIS", other, action->t_us);
            const char *identity = state_before(story, "Identity Provider", other, action->t_us);
            if (iis != nullptr && strcmp(iis, "Running") == 0 && identity != nullptr &&
                strcmp(identity, "NotInstalled") != 0) {
                CS_FILL(text, story->language, CS_T_IIS_RUNNING, {"node", other},
                        {"other", cs_story_name(action->object)});
                add(finder, text, action->seq, CS_NOTICE_TO_KNOW);
                set_brief(finder, CS_FILLED(story->arena, story->language, CS_T_FIRST_IIS_RUNNING,
                                            {"node", other}));
                return;
            }
        }
    }
}

struct cs_notices *cs_notices_find(const struct cs_story *story, const struct cs_outages *outages)
{
    struct finder finder = {.story = story, .outages = outages};
    struct cs_text text = {0};
    finder.found = CS_NEW(story->arena, struct cs_notices);
    find_losses_and_logs(&finder, &text);
    find_given_up(&finder, &text);
    find_two_managers(&finder, &text);
    find_two_clusters(&finder, &text);
    find_iis_running(&finder, &text);
    find_undone(&finder, &text);
    find_no_command(&finder, &text);
    cs_text_free(&text);
    return finder.found;
}

const char *cs_notices_text(const struct cs_story *story, const struct cs_notices *notices,
                            enum cs_notice_kind kind)
{
    const char *text = nullptr;
    for (size_t i = 0; i < notices->count; i++) {
        if (notices->list[i].kind == kind) {
            text = text == nullptr
                       ? notices->list[i].text
                       : cs_arena_printf(story->arena, "%s. %s", text, notices->list[i].text);
        }
    }
    return text;
}
