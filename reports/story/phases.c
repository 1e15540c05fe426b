#include <inttypes.h>
#include <string.h>

#include "language/english/infrastructure.h"
#include "language/english/records.h"
#include "language/language.h"
#include "language/outcome/pair.h"
#include "outcome/blockers.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

/* What a piece of the path is made of: the record that it starts from, and the one that ends it. */
struct hop {
    const struct cs_story *story;
    const struct cs_record *start, *end;
    struct cs_text text, basis, brief;
    enum cs_fixed_text label;
    const char *came_online; /* the resource that did; NULL */
    bool is_plain;           /* it says until when, and not what was missing */
};

static const char *fixed(const struct cs_story *story, enum cs_fixed_text text)
{
    return story->language->texts[text];
}

static void set_label(struct cs_phase *phase, const struct cs_story *story,
                      enum cs_fixed_text label)
{
    phase->label = fixed(story, label);
    phase->name = cs_language_find("en")->texts[label];
}

static bool is_state(const struct cs_record *record, enum cs_part_id type, const char *from)
{
    return record->kind == CS_KIND_STATE && cs_is_part(record->subject, type) &&
           (from == nullptr || strcmp(record->from, from) == 0);
}

static bool went_to(const struct cs_record *record, const char *to)
{
    return record->kind == CS_KIND_STATE && strcmp(record->to, to) == 0;
}

/* "RestartDelay 500 (default: W32:…)", if the trace has the property. */
static void rest_on(struct hop *hop, const char *subject, const char *property)
{
    const struct cs_record *set = cs_story_set(hop->story, subject, property, hop->end->t_us);
    if (set == nullptr) {
        return;
    }
    struct cs_text *const texts[] = {&hop->basis, &hop->brief};
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        bool in_full = i == 0 && set->from != nullptr;
        cs_text_puts(texts[i], texts[i]->length == 0 ? "" : "; ");
        cs_text_printf(texts[i], "%s ", property);
        cs_story_value(set, texts[i]);
        cs_text_printf(texts[i], " (%s%s%s)", set->rule, in_full ? ": " : "",
                       in_full ? set->from : "");
    }
}

static int64_t number(const struct hop *hop, const char *property)
{
    enum { MOST = 1000000 }; /* far above what Windows takes; a trace can hold anything */
    const struct cs_record *set = cs_story_set(hop->story, hop->story->cluster, property,
                                               hop->end->t_us);
    bool sane = set != nullptr && set->value >= 0 && set->value <= MOST;
    return sane ? set->value : 0;
}

/* The site of a node; NULL: none. */
static const char *site_of(const struct hop *hop, const char *node)
{
    const struct cs_story *story = hop->story;
    for (size_t i = 0; node != nullptr && i < story->n_told; i++) {
        if (strcmp(story->told[i].type, "site") == 0 &&
            cs_is_in_domain(story, node, story->told[i].id, hop->end->t_us)) {
            return story->told[i].id;
        }
    }
    return nullptr;
}

/* Which pair of properties made the route fall: that of sites between two of them, else the one
 * whose product is nearer to the silence. */
static void heartbeats(struct hop *hop)
{
    static const char *const pairs[][2] = {{"SameSubnetThreshold", "SameSubnetDelay"},
                                           {"CrossSubnetThreshold", "CrossSubnetDelay"},
                                           {"CrossSiteThreshold", "CrossSiteDelay"}};
    const struct cs_record *r = hop->end;
    int64_t extra = number(hop, "ExtraHeartbeats") > 0 ? 1 : 0;
    int64_t same = number(hop, "SameSubnetDelay") * (number(hop, "SameSubnetThreshold") + extra) *
                   CS_MS;
    int64_t cross = number(hop, "CrossSubnetDelay") *
                    (number(hop, "CrossSubnetThreshold") + extra) * CS_MS;
    int64_t silence = r->has_value ? r->t_us - r->value : same;
    int64_t off_same = silence > same ? silence - same : same - silence;
    int64_t off_cross = silence > cross ? silence - cross : cross - silence;
    const char *const sites[] = {site_of(hop, r->subject), site_of(hop, r->object)};
    bool is_far = sites[0] != nullptr && sites[1] != nullptr && sites[0] != sites[1] &&
                  number(hop, "CrossSiteThreshold") > 0;
    const char *const *pair = pairs[is_far ? 2 : off_cross < off_same];
    rest_on(hop, hop->story->cluster, pair[0]);
    rest_on(hop, hop->story->cluster, pair[1]);
    if (extra != 0) { /* not by rest_on: the phase would count as measured on this cluster */
        struct cs_text *const texts[] = {&hop->basis, &hop->brief};
        for (size_t i = 0; i < CS_LEN(texts); i++) {
            cs_text_puts(texts[i], texts[i]->length == 0 ? "" : "; ");
            cs_text_puts(texts[i], fixed(hop->story, CS_T_ONE_MORE_BEAT));
        }
    }
    int64_t beats = number(hop, pair[0]);
    const char *other = r->object == nullptr ? fixed(hop->story, CS_T_ANOTHER)
                                             : cs_story_name(r->object);
    char count[24];
    (void)snprintf(count, sizeof count, "%" PRId64, beats);
    CS_FILL(&hop->text, hop->story->language, extra != 0 ? CS_T_EXCEEDS_BEATS : CS_T_MISSES_BEATS,
            {"node", cs_story_name(r->subject)}, {"count", count}, {"other", other});
}

static void detection(struct hop *hop)
{
    static const char *const properties[][2] = {
        {"LooksAlive", "LooksAlivePollInterval"},
        {"IsAlive", "IsAlivePollInterval"},
        {"call", "PendingTimeout"},
        {"deadlock", "DeadlockTimeout"},
        {"reservation", "DiskArbInterval"},
        {"sp_server_diagnostics", "HealthCheckTimeout"},
    };
    hop->label = CS_T_PHASE_DETECTION;
    if (strcmp(hop->end->what, "heartbeat") == 0) {
        heartbeats(hop);
        return;
    }
    cs_story_who(hop->story, hop->end->subject, &hop->text);
    cs_text_puts(&hop->text, " ");
    cs_story_what(hop->story, hop->end, &hop->text);
    for (size_t i = 0; i < CS_LEN(properties); i++) {
        if (strcmp(hop->end->what, properties[i][0]) == 0) {
            rest_on(hop, hop->end->subject, properties[i][1]);
            if (hop->end->object != nullptr && strcmp(hop->end->object, hop->end->subject) != 0) {
                rest_on(hop, hop->end->object, properties[i][1]);
            }
        }
    }
}

static void regroup(struct hop *hop)
{
    hop->label = CS_T_PHASE_REGROUP;
    cs_text_puts(&hop->text, fixed(hop->story, CS_T_NODES_AGREE));
    rest_on(hop, hop->story->cluster, "RegroupTicks");
    rest_on(hop, hop->story->cluster, "ClusSvcRegroupTickInMilliseconds");
}

static void arbitration(struct hop *hop)
{
    const struct cs_record *r = hop->start->kind == CS_KIND_ARBITRATE ? hop->start : hop->end;
    hop->label = CS_T_PHASE_ARBITRATION;
    cs_story_brief(hop->story, r, &hop->text);
    const struct cs_told *witness = cs_story_entity(hop->story, r->object);
    bool disk = witness != nullptr && strcmp(witness->type, "Physical Disk") == 0;
    rest_on(hop, hop->story->cluster, disk ? "DiskChallengeWait" : "ArbitrationDelay");
}

static void moving(struct hop *hop, const char *resource, bool online)
{
    static const struct {
        const char *type;
        enum cs_fixed_text label;
    } labels[] = {
        {"Physical Disk", CS_T_PHASE_DISK_ONLINE},   {"IP Address", CS_T_PHASE_ADDRESS_ONLINE},
        {"IPv6 Address", CS_T_PHASE_ADDRESS_ONLINE}, {"Network Name", CS_T_PHASE_NAME_ONLINE},
        {"SQL Server", CS_T_PHASE_SQL_START},
    };
    hop->label = online ? CS_T_PHASE_COMING_ONLINE : CS_T_PHASE_GOING_OFFLINE;
    hop->came_online = online ? resource : nullptr;
    cs_text_puts(&hop->text, cs_story_name(resource));
    const struct cs_told *told = cs_story_entity(hop->story, resource);
    for (size_t i = 0; online && told != nullptr && i < CS_LEN(labels); i++) {
        hop->label = strcmp(told->type, labels[i].type) == 0 ? labels[i].label : hop->label;
    }
    if (told != nullptr && strcmp(told->type, told->name) != 0) {
        cs_text_printf(&hop->text, " (%s)", told->type);
    }
    rest_on(hop, resource, online ? "OnlineTime" : "OfflineTime");
}

/* What a database goes through: the phase that began, and what it rests on. */
static bool database_phase(struct hop *hop)
{
    static const struct {
        const char *what;
        enum cs_fixed_text label;
        const char *properties[3];
    } phases[] = {
        {"analysis", CS_T_PHASE_ANALYSIS, {"AnalysisTime"}},
        {"redo", CS_T_PHASE_REDO, {"RedoRate", "LogRate", "TargetRecoveryTime"}},
        {"undo", CS_T_PHASE_UNDO, {"UndoTime"}},
        {"backup", CS_T_PHASE_BACKUP, {"BackupTime"}},
        {"restore", CS_T_PHASE_RESTORE, {"RestoreTime"}},
        {"RECOVERING", CS_T_PHASE_RECOVERY, {"AnalysisTime", "RedoRate", "UndoTime"}},
    };
    const struct cs_record *start = hop->start;
    bool recovering = is_state(hop->end, CS_PT_DATABASE, "RECOVERING");
    const char *database = recovering ? hop->end->subject : start->subject;
    bool waits = start->kind == CS_KIND_WAIT && cs_is_part(database, CS_PT_DATABASE);
    if (!recovering && !waits) {
        return false;
    }
    const char *what = waits && strcmp(start->subject, database) == 0 ? start->what : "RECOVERING";
    for (size_t i = 0; i < CS_LEN(phases); i++) {
        if (strcmp(what, phases[i].what) != 0) {
            continue;
        }
        hop->label = phases[i].label;
        CS_FILL(&hop->text, hop->story->language, CS_T_WHO_DATABASE,
                {"name", cs_story_name(database)});
        if (strcmp(what, "redo") == 0 && start->from != nullptr) {
            CS_FILL(&hop->text, hop->story->language, CS_T_AMOUNT_OF_LOG, {"amount", start->from});
        }
        for (size_t j = 0; j < CS_LEN(phases[i].properties); j++) {
            if (phases[i].properties[j] != nullptr) {
                rest_on(hop, database, phases[i].properties[j]);
            }
        }
        return true;
    }
    return false;
}

/* A copy of a component that starts, or finds again what it needs. */
static bool copy_phase(struct hop *hop)
{
    static const struct {
        const char *from, *to;
        enum cs_fixed_text label;
        const char *property;
    } phases[] = {
        {"Starting", nullptr, CS_T_PHASE_START, "StartTime"},
        {nullptr, "StandingIn", CS_T_PHASE_STEPPING_IN, "TakeoverTime"},
        {"Waiting", "Running", CS_T_PHASE_RECONNECT, "ReconnectTime"},
        {"LoggedOut", "Running", CS_T_PHASE_RECONNECT, "ReconnectTime"},
    };
    const struct cs_record *end = hop->end;
    for (size_t i = 0; is_state(end, CS_PT_COMPONENT, nullptr) && i < CS_LEN(phases); i++) {
        if ((phases[i].from != nullptr && strcmp(end->from, phases[i].from) != 0) ||
            (phases[i].to != nullptr && strcmp(end->to, phases[i].to) != 0)) {
            continue;
        }
        const char *component = cs_story_container(hop->story, end->subject);
        hop->label = phases[i].label;
        cs_story_who(hop->story, end->subject, &hop->text);
        rest_on(hop, component == nullptr ? end->subject : component, phases[i].property);
        return true;
    }
    return false;
}

/* A step of what a person does: it says itself how long it takes, and nobody documents that. */
static void by_hand(struct hop *hop)
{
    hop->label = CS_T_PHASE_BY_HAND;
    cs_text_puts(&hop->text, cs_language_reason(hop->story->language, hop->start->what));
    if (hop->start->has_value) {
        const char *source = hop->start->rule;
        struct cs_text span = {0};
        cs_story_short_span(hop->story, hop->start->value, &span);
        CS_FILL(&hop->basis, hop->story->language,
                source == nullptr ? CS_T_ASSUMED_TO_TAKE : CS_T_ASSUMED_TO_TAKE_BY,
                {"span", span.bytes}, {"source", source});
        CS_FILL(&hop->brief, hop->story->language, CS_T_ASSUMED_TO_TAKE, {"span", span.bytes});
        cs_text_free(&span);
    }
}

static void waiting(struct hop *hop)
{
    const struct cs_record *wait = hop->start;
    hop->label = CS_T_PHASE_WAITING;
    if (cs_story_is_retry(wait)) {
        CS_FILL(&hop->text, hop->story->language, CS_T_UNTIL_RETRY,
                {"name", cs_story_name(wait->subject)});
    } else {
        cs_story_brief(hop->story, wait, &hop->text);
    }
    rest_on(hop, wait->subject, wait->what);
    if (hop->basis.length == 0) {
        rest_on(hop, hop->story->cluster, wait->what);
    }
    if (hop->basis.length == 0 && wait->object != nullptr) {
        rest_on(hop, wait->object, wait->what);
    }
}

/* A node or its Cluster service on the way up or down. */
static bool node_phase(struct hop *hop)
{
    static const struct {
        enum cs_part_id type;
        const char *from;
        enum cs_fixed_text label;
        const char *property;
    } phases[] = {
        {CS_PT_HOST, "Booting", CS_T_PHASE_BOOT, "Boot"},
        {CS_PT_HOST, "ShuttingDown", CS_T_PHASE_SHUTDOWN, "Shutdown"},
        {CS_PT_HOST, "Dumping", CS_T_PHASE_CRASH_DUMP, "CrashDump"},
        {CS_PT_COMPUTER, "Booting", CS_T_PHASE_BOOT, "Boot"},
        {CS_PT_COMPUTER, "ShuttingDown", CS_T_PHASE_SHUTDOWN, "Shutdown"},
        {CS_PT_SERVICE, "Starting", CS_T_PHASE_SERVICE_START, "ServiceStart"},
        {CS_PT_SERVICE, "Joining", CS_T_PHASE_JOIN, "Join"},
        {CS_PT_SERVICE, "RestartWait", CS_T_PHASE_SERVICE_RESTART, "ServiceRestartDelay"},
        {CS_PT_SERVICE, "Forming", CS_T_PHASE_FORMING, ""},
    };
    for (size_t i = 0; i < CS_LEN(phases); i++) {
        if (is_state(hop->end, phases[i].type, phases[i].from)) {
            hop->label = phases[i].label;
            const char *name = cs_story_name(hop->end->subject);
            cs_text_puts(&hop->text, name);
            char *node = cs_arena_printf(hop->story->arena, "node/%s", name);
            bool is_node = phases[i].type != CS_PT_COMPUTER;
            rest_on(hop, is_node ? node : hop->end->subject, phases[i].property);
            if (hop->basis.length == 0) {
                rest_on(hop, hop->story->cluster, phases[i].property);
            }
            return true;
        }
    }
    return false;
}

/* The time that the hypervisor, the mirror or monitoring takes to react. */
static bool reaction_phase(struct hop *hop)
{
    const struct cs_story *story = hop->story;
    const struct cs_record *end = hop->end;
    enum cs_reaction reaction = cs_reaction_of(story, end);
    if (end->kind == CS_KIND_DETECT && strcmp(end->what, "monitoring") == 0) {
        hop->label = CS_T_PHASE_MONITORING;
        cs_story_brief(story, end, &hop->text);
        rest_on(hop, end->subject, "DetectionTime");
        return true;
    }
    if (reaction == CS_REACTION_VM_RESTART) {
        hop->label = CS_T_PHASE_VM_RESTART;
        rest_on(hop, end->from, "RestartTime");
    } else if (reaction == CS_REACTION_OPERATOR) {
        hop->label = CS_T_PHASE_RESPONSE;
        rest_on(hop, end->from, "ResponseTime");
    } else if (reaction == CS_REACTION_TAKEOVER) {
        const char *storage = cs_story_container(story, end->subject);
        hop->label = CS_T_PHASE_MIRROR_SWITCH;
        rest_on(hop, storage == nullptr ? end->subject : storage, "SwitchTime");
    } else if (reaction == CS_REACTION_DATASTORE && end->kind == CS_KIND_FAULT) {
        const struct cs_told *hypervisor = cs_first_of_type(story, CS_PT_HYPERVISOR);
        hop->label = CS_T_PHASE_STALL;
        if (hypervisor != nullptr && cs_is_verb(end->what, CS_V_POWER_LOSS)) {
            rest_on(hop, hypervisor->id, "AutomaticCriticalErrorActionTimeout");
            rest_on(hop, hypervisor->id, "ComponentProtection");
        }
    } else if (reaction == CS_REACTION_ALONE) {
        hop->label = CS_T_PHASE_MIRROR_SWITCH;
        rest_on(hop, end->subject, "SwitchTime");
    } else {
        return false;
    }
    cs_action_words(story, end, &hop->text);
    return true;
}

/* A check of a node of the pair that ends the time, or a step of it that takes the time. */
static bool pair_phase(struct hop *hop)
{
    const struct cs_story *story = hop->story;
    const struct cs_record *record = hop->end->kind == CS_KIND_DETECT ? hop->end : hop->start;
    const struct cs_pair_step step = cs_pair_step_of(story, record);
    if (step.setting == nullptr || (record == hop->start && record->kind != CS_KIND_WAIT)) {
        return false;
    }
    hop->label = step.phase;
    cs_text_puts(&hop->text, cs_pair_step_text(story, record));
    rest_on(hop, story->pair, step.setting);
    if (hop->basis.length == 0 && record->object != nullptr) {
        rest_on(hop, record->object, step.setting);
    }
    return true;
}

static bool starts_call(const struct cs_record *record, const char *call, const char *pending)
{
    return (record->kind == CS_KIND_CALL && strcmp(record->what, call) == 0) ||
           (cs_is_part(record->subject, CS_PT_RESOURCE) && went_to(record, pending));
}

static void name_hop(struct hop *hop)
{
    const struct cs_record *start = hop->start;
    const struct cs_record *end = hop->end;
    if (reaction_phase(hop) || pair_phase(hop)) {
        return;
    }
    if (end->kind == CS_KIND_DETECT) {
        detection(hop);
    } else if (copy_phase(hop) || database_phase(hop)) {
        return;
    } else if (start->kind == CS_KIND_STEP) {
        by_hand(hop);
    } else if (starts_call(start, "Online", "OnlinePending") ||
               is_state(end, CS_PT_RESOURCE, "OnlinePending")) {
        moving(hop, cs_is_part(end->subject, CS_PT_RESOURCE) ? end->subject : start->subject, true);
    } else if (starts_call(start, "Offline", "OfflinePending") ||
               is_state(end, CS_PT_RESOURCE, "OfflinePending")) {
        moving(hop, start->subject, false);
    } else if (start->kind == CS_KIND_WAIT) {
        waiting(hop);
    } else if (start->kind == CS_KIND_ARBITRATE || end->kind == CS_KIND_ARBITRATE) {
        arbitration(hop);
    } else if (node_phase(hop)) {
        return;
    } else if (start->kind == CS_KIND_DETECT || end->kind == CS_KIND_VIEW ||
               end->kind == CS_KIND_QUORUM || is_state(end, CS_PT_NODE, nullptr)) {
        regroup(hop);
    } else if (end->kind == CS_KIND_ACTION || end->kind == CS_KIND_FAULT ||
               end->kind == CS_KIND_REPAIR) {
        struct cs_text what = {0};
        hop->label = CS_T_PHASE_WAITING;
        hop->is_plain = true;
        cs_action_words(hop->story, end, &what);
        CS_FILL(&hop->text, hop->story->language, CS_T_UNTIL_ACTION, {"what", what.bytes});
        cs_text_free(&what);
    } else {
        hop->label = CS_T_PHASE_UNTIL;
        hop->is_plain = true;
        cs_story_brief(hop->story, end, &hop->text);
    }
}

/* Whether the scenario says when it happened; with --failures chance does. */
static bool is_chosen(const struct cs_story *story, const struct cs_record *record)
{
    bool action = record->kind == CS_KIND_ACTION || record->kind == CS_KIND_FAULT ||
                  record->kind == CS_KIND_REPAIR;
    return action && !cs_is_consequence(record) &&
           (story->begin->from == nullptr || strstr(story->begin->from, "failures") == nullptr);
}

static void choose_basis(struct cs_phase *phase, const struct cs_story *story,
                         const struct cs_record *until)
{
    phase->is_chosen = until != nullptr && is_chosen(story, until);
    if (phase->is_chosen) {
        phase->basis = fixed(story, CS_T_CHOSEN);
        phase->brief = phase->basis;
    }
}

static bool is_reason(const struct cs_record *record, const struct cs_served *served)
{
    return record->kind == CS_KIND_WORK && strcmp(record->to, "not working") == 0 &&
           strcmp(record->subject, served->told->id) == 0;
}

static void add_phase(struct cs_phases *phases, const struct cs_phase *phase)
{
    struct cs_phase *last = phases->count == 0 ? nullptr : &phases->list[phases->count - 1];
    bool same = last != nullptr && !phase->parallel && !last->parallel &&
                strcmp(last->label, phase->label) == 0 && strcmp(last->text, phase->text) == 0;
    if (same) {
        last->to = phase->to;
        last->ended_by = phase->ended_by;
        return;
    }
    phases->list[phases->count++] = *phase;
}

static const char *kept(const struct cs_story *story, struct cs_text *text)
{
    const char *copy = text->length == 0 ? ""
                                         : cs_arena_text(story->arena, text->bytes, text->length);
    cs_text_free(text);
    return copy;
}

static struct cs_phase hop_phase(const struct cs_story *story, const struct cs_record *start,
                                 const struct cs_record *end, const struct cs_record *telling,
                                 cs_time from)
{
    struct hop hop = {.story = story, .start = start, .end = telling};
    name_hop(&hop);
    struct cs_phase phase = {.from = from, .to = end->t_us, .ended_by = end};
    set_label(&phase, story, hop.label);
    phase.came_online = hop.came_online;
    phase.is_plain = hop.is_plain;
    phase.text = cs_arena_text(story->arena, hop.text.bytes, hop.text.length);
    phase.basis = kept(story, &hop.basis);
    phase.brief = kept(story, &hop.brief);
    if (hop.is_plain) {
        choose_basis(&phase, story, telling);
    }
    cs_text_free(&hop.text);
    return phase;
}

/* Whether the path already tells how `resource` came online. */
static bool is_told(const struct cs_phases *phases, const char *resource)
{
    for (size_t i = 0; i < phases->count; i++) {
        const char *told = phases->list[i].came_online;
        if (told != nullptr && strcmp(told, resource) == 0) {
            return true;
        }
    }
    return false;
}

/* What came online beside the path while the role was out. */
static void add_parallel(struct cs_phases *phases, const struct cs_story *story, const char *role,
                         const struct cs_outage *outage)
{
    const struct cs_trace *trace = story->trace;
    for (size_t i = cs_story_place(story, outage->from);
         i < trace->count && trace->records[i].t_us <= outage->to; i++) {
        const struct cs_record *end = &trace->records[i];
        if (end->t_us == outage->from || !is_state(end, CS_PT_RESOURCE, "OnlinePending") ||
            !went_to(end, "Online")) {
            continue;
        }
        const struct cs_told *told = cs_story_entity(story, end->subject);
        bool ours = told != nullptr && told->container != nullptr &&
                    strcmp(told->container, role) == 0;
        if (!ours || is_told(phases, end->subject)) {
            continue;
        }
        size_t start = i;
        while (start > 0 && !(went_to(&trace->records[start], "OnlinePending") &&
                              strcmp(trace->records[start].subject, end->subject) == 0)) {
            start--;
        }
        cs_time from = trace->records[start].t_us;
        from = from < outage->from ? outage->from : from;
        if (from < end->t_us) {
            struct cs_phase phase = hop_phase(story, &trace->records[start], end, end, from);
            phase.parallel = true;
            add_phase(phases, &phase);
        }
    }
}

/* Of the records of the path at one instant, the one that tells best what was waited for: what
 * somebody noticed, if anybody did, or a reaction that no repair or action brought about then. */
static const struct cs_record *
telling_one(const struct cs_story *story, const struct cs_record **path, size_t place, size_t depth)
{
    for (size_t i = place; i <= depth && path[i]->t_us == path[place]->t_us; i++) {
        const struct cs_pair_step step = cs_pair_step_of(story, path[i]);
        bool is_immediate = step.turn != CS_TURN_NONE && step.setting == nullptr;
        if ((path[i]->kind == CS_KIND_DETECT && !is_immediate) ||
            (path[place]->kind != CS_KIND_ACTION && path[place]->kind != CS_KIND_REPAIR &&
             cs_reaction_of(story, path[i]) != CS_REACTION_NONE)) {
            return path[i];
        }
    }
    return path[place];
}

static bool is_recovery(const struct cs_record *record)
{
    static const char *const phases[] = {"analysis", "redo", "undo"};
    for (size_t i = 0; i < CS_LEN(phases); i++) {
        if (record->kind == CS_KIND_WAIT && cs_is_part(record->subject, CS_PT_DATABASE) &&
            strcmp(record->what, phases[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* While all nodes stall, nothing on the way to `end` goes on. Returns where the last stall ends. */
static cs_time add_stalls(struct cs_phases *phases, const struct cs_story *story,
                          const struct cs_record *start, const struct cs_record *telling,
                          cs_time from)
{
    const struct cs_record *resumed = nullptr;
    while ((resumed = cs_resumed_before(story, from, telling)) != nullptr) {
        const struct cs_record *stalled = cs_last_record(story, CS_KIND_STATE, resumed->subject,
                                                         resumed->t_us - 1);
        if (stalled != nullptr && stalled->t_us > from) {
            struct cs_phase before = hop_phase(story, start, stalled, telling, from);
            add_phase(phases, &before);
            from = stalled->t_us;
        }
        const struct cs_record *repair = cs_origin(story, resumed);
        struct cs_phase stall = hop_phase(story, resumed, resumed,
                                          repair->t_us == resumed->t_us ? repair : resumed, from);
        add_phase(phases, &stall);
        from = resumed->t_us;
    }
    return from;
}

/* A piece of the path, up to its end. The recovery of a database falls into its phases, which the
 * trace tells beside what causes what. Returns where it ends. */
static cs_time add_hop(struct cs_phases *phases, const struct cs_story *story,
                       const struct cs_record *start, const struct cs_record *end,
                       const struct cs_record *telling, cs_time from)
{
    const struct cs_trace *trace = story->trace;
    from = add_stalls(phases, story, start, telling, from);
    if (from == end->t_us) {
        return from;
    }
    bool recovers = is_state(telling, CS_PT_DATABASE, "RECOVERING");
    for (size_t i = cs_story_place(story, start->t_us);
         recovers && i < trace->count && trace->records[i].t_us < end->t_us; i++) {
        const struct cs_record *wait = &trace->records[i];
        if (!is_recovery(wait) || strcmp(wait->subject, telling->subject) != 0) {
            continue;
        }
        if (wait->t_us > from) {
            struct cs_phase phase = hop_phase(story, start, wait, telling, from);
            add_phase(phases, &phase);
            from = wait->t_us;
        }
        start = wait;
    }
    struct cs_phase phase = hop_phase(story, start, end, telling, from);
    add_phase(phases, &phase);
    return end->t_us;
}

/* Nothing that the trace tells of took the time up to `end`: what was missing did. */
static void add_waiting(struct cs_phases *phases, const struct cs_story *story,
                        const struct cs_record *reason, const struct cs_record *end,
                        const struct cs_record *until, cs_time from)
{
    struct cs_text text = {0};
    const char *alone = nullptr;
    cs_text_puts(&text, cs_language_reason(story->language, reason->what));
    if (until != nullptr) {
        struct cs_text what = {0};
        cs_action_words(story, until, &what);
        CS_FILL(&text, story->language, CS_T_SAY_UNTIL, {"what", what.bytes});
        alone = CS_FILLED(story->arena, story->language, CS_T_UNTIL_ACTION, {"what", what.bytes});
        cs_text_free(&what);
    }
    struct cs_phase phase = {.from = from,
                             .to = end->t_us,
                             .text = kept(story, &text),
                             .until = alone,
                             .basis = "",
                             .brief = "",
                             .ended_by = end};
    set_label(&phase, story, CS_T_PHASE_WAITING);
    choose_basis(&phase, story, until);
    add_phase(phases, &phase);
}

/* From `from` to `end` by what was missing, piece by piece; `reason` is the first. */
static void add_reasons(struct cs_phases *phases, const struct cs_story *story,
                        const struct cs_served *served, const struct cs_record *reason,
                        const struct cs_record *end, const struct cs_record *until, cs_time from)
{
    const struct cs_trace *trace = story->trace;
    for (size_t i = cs_story_place(story, from + 1);
         i < trace->count && trace->records[i].t_us < end->t_us; i++) {
        const struct cs_record *next = &trace->records[i];
        if (!is_reason(next, served)) {
            continue;
        }
        if (next->t_us > from && strcmp(next->what, reason->what) != 0) {
            add_waiting(phases, story, reason, next, nullptr, from);
            from = next->t_us;
        }
        reason = next;
    }
    add_waiting(phases, story, reason, end, until, from);
}

/* The last piece, which only says until when, told by what was missing in it. */
static void tell_reasons(struct cs_phases *phases, const struct cs_story *story,
                         const struct cs_served *served, const struct cs_record *telling)
{
    struct cs_phase *piece = &phases->list[phases->count - 1];
    const struct cs_record *reason = piece->is_plain ? cs_outage_reason(story, served, piece->from)
                                                     : nullptr;
    if (reason != nullptr) {
        phases->count--;
        add_reasons(phases, story, served, reason, piece->ended_by, telling, piece->from);
    }
}

/* The last state that the cluster told of what is out; NULL: none since `from`. */
static const struct cs_record *last_state(const struct cs_story *story, const char *subject,
                                          cs_time from)
{
    const struct cs_record *last = cs_last_record(story, CS_KIND_STATE, subject, story->horizon);
    return last != nullptr && last->t_us >= from ? last : nullptr;
}

/* An outage that lasts to the end of the run: nothing ended it, so there is no path back to follow.
 * What was missing is told, and that it is not over. */
static void tell_lasting(struct cs_phases *phases, const struct cs_story *story,
                         const struct cs_served *served, const struct cs_outage *outage)
{
    const struct cs_record *reason = cs_outage_reason(story, served, outage->from);
    if (reason != nullptr) {
        add_reasons(phases, story, served, reason, story->end, nullptr, outage->from);
    } else {
        const struct cs_record *state = last_state(story, served->told->id, outage->from);
        const struct cs_phase phase = {.from = outage->from,
                                       .to = outage->to,
                                       .text = state == nullptr ? "" : state->to,
                                       .basis = "",
                                       .brief = "",
                                       .ended_by = story->end};
        phases->list[phases->count++] = phase;
    }
    set_label(&phases->list[phases->count - 1], story, CS_T_PHASE_STILL_OUT);
}

/* The repair of the outage's root between two times, if that fault blocked until then; NULL. */
static const struct cs_record *awaited_repair(const struct cs_story *story,
                                              const struct cs_served *served,
                                              const struct cs_outage *outage, cs_time from,
                                              cs_time to)
{
    const struct cs_record *repair = outage->root == nullptr
                                         ? nullptr
                                         : cs_last_record(story, CS_KIND_REPAIR,
                                                          outage->root->subject, to - 1);
    if (repair == nullptr || repair->t_us <= from || !cs_is_repair_of(repair, outage->root)) {
        return nullptr;
    }
    const struct cs_outage moment = {.from = repair->t_us - 1, .to = repair->t_us};
    const struct cs_blocked_intervals before = cs_blocked_intervals_find(story, served, &moment);
    for (size_t i = 0; before.count > 0 && i < before.list->count; i++) {
        const struct cs_blocking *it = &before.list->list[i];
        if (it->stands && it->cause == outage->root &&
            !cs_blocker_has(it->reason, CS_BLOCKS_NO_FAILOVER)) {
            return repair;
        }
    }
    return nullptr;
}

struct cs_phases *cs_phases_find(const struct cs_story *story, const struct cs_served *served,
                                 const struct cs_outage *outage)
{
    struct cs_phases *phases = CS_NEW(story->arena, struct cs_phases);
    size_t depth = 0;
    const struct cs_record *at = outage->ended;
    for (; at != nullptr && at->t_us > outage->from; at = cs_story_cause(story, at)) {
        depth++;
    }
    const struct cs_record **path = CS_NEW_ARRAY(story->arena, const struct cs_record *, depth + 1);
    path[0] = at == nullptr ? story->begin : at;
    size_t place = depth;
    for (at = outage->ended; place > 0; at = cs_story_cause(story, at)) {
        path[place--] = at;
    }
    size_t most = depth + 1;
    for (size_t i = cs_story_place(story, outage->from);
         i < story->trace->count && story->trace->records[i].t_us <= outage->to; i++) {
        const struct cs_record *record = &story->trace->records[i];
        most += is_state(record, CS_PT_RESOURCE, "OnlinePending") || is_recovery(record) ||
                is_reason(record, served);
        most += record->kind == CS_KIND_REPAIR && cs_is_consequence(record) ? 2 : 0; /* a stall */
    }
    phases->list = CS_NEW_ARRAY(story->arena, struct cs_phase, most);
    cs_time from = outage->from;
    for (size_t i = 1; i <= depth; i++) {
        if (path[i]->t_us > from) {
            const struct cs_record *repair = cs_story_is_retry(path[i - 1])
                                                 ? awaited_repair(story, served, outage, from,
                                                                  path[i]->t_us)
                                                 : nullptr;
            if (repair != nullptr) { /* no retry could succeed before it */
                phases->list[0] = hop_phase(story, repair, repair, repair, outage->from);
                phases->count = 1;
                from = repair->t_us;
            }
            const struct cs_record *telling = telling_one(story, path, i, depth);
            from = add_hop(phases, story, path[i - 1], path[i], telling, from);
            tell_reasons(phases, story, served, telling);
        }
    }
    if (outage->ended == nullptr && outage->to > outage->from) {
        tell_lasting(phases, story, served, outage);
        return phases;
    }
    const char *role = cs_served_role(served);
    if (role != nullptr) {
        add_parallel(phases, story, role, outage);
    }
    return phases;
}
