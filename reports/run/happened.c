/* The story: what turned it, in sentences; and every step, for who looks something up. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/records.h"
#include "language/english/report.h"
#include "language/english/timeline.h"
#include "language/outcome/pair.h"
#include "reports/run/clock.h"
#include "reports/run/summary.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"
#include "reports/story/timeline.h"
#include "sim/base/map.h"

/* Who has read so many sentences has understood, or uses the timeline. */
enum { MOST_SENTENCES = 250 };

/* Something that turned the run, in a sentence. */
struct moment {
    const struct cs_record *record;
    const char *text;
    enum cs_ink ink;
};

struct moments {
    struct moment *list;
    size_t count;
};

struct telling {
    struct cs_document *document;
    const struct cs_line *first, *last; /* of the timeline; the last one is the end */
    const struct cs_line *line;
    const struct cs_record *record; /* of the line */
    struct cs_text sentence;        /* stays empty when the line turns nothing */
    enum cs_ink ink;
};

static const char *number(const struct telling *telling, int64_t value)
{
    return cs_arena_printf(telling->document->arena, "%" PRId64, value);
}

static const char *name_of(const char *subject)
{
    return subject == nullptr ? "" : cs_story_name(subject);
}

#define TELL(telling, text, ...)                                                                   \
    CS_FILL(&(telling)->sentence, (telling)->document->report->cover->language, (text), __VA_ARGS__)

static void tell_action(struct telling *telling)
{
    cs_action_words_in_full(telling->document->report->story, telling->record, &telling->sentence);
    cs_text_puts(&telling->sentence, ".");
}

/* A virtual machine changes its host; a standby takes over, or ends that. A restart, which follows
 * its link at once, has its own sentence. */
static void tell_link(struct telling *telling)
{
    const struct cs_record *record = telling->record;
    if (!cs_story_is_setup(telling->document->report->story, record) &&
        ((strcmp(record->what, "in") == 0 && !cs_is_consequence(record + 1)) ||
         cs_is_part(record->subject, CS_PT_COMPONENT))) {
        cs_text_printf(&telling->sentence, "%s ", cs_story_name(record->subject));
        cs_story_what(telling->document->report->story, record, &telling->sentence);
        cs_text_puts(&telling->sentence, ".");
    }
}

/* The network of the route "Cluster1 - Public | Cluster2 - Public"; empty: unknown. */
static const char *network_of(const struct telling *telling, const char *route, const char *node)
{
    const char *at = route == nullptr ? nullptr : strstr(cs_story_name(route), node);
    size_t skipped = strlen(node) + strlen(" - ");
    if (at == nullptr || strncmp(at + strlen(node), " - ", 3) != 0) {
        return "";
    }
    const char *end = strstr(at + skipped, " | ");
    size_t length = end == nullptr ? strlen(at + skipped) : (size_t)(end - at) - skipped;
    return cs_arena_text(telling->document->arena, at + skipped, length);
}

static void tell_detect(struct telling *telling)
{
    const struct cs_record *record = telling->record;
    if (strcmp(record->what, "heartbeat") == 0) {
        const char *node = name_of(record->subject);
        const char *network = network_of(telling, record->from, node);
        struct cs_text where = {0};
        if (network[0] != '\0') {
            CS_FILL(&where, telling->document->report->cover->language, CS_T_TELL_ON_NETWORK,
                    {"name", network});
        }
        TELL(telling, CS_T_TELL_HEARTBEATS, {"node", node}, {"other", name_of(record->object)},
             {"where", where.bytes});
        cs_text_free(&where);
    } else if (strcmp(record->what, "monitoring") == 0) {
        cs_story_brief(telling->document->report->story, record, &telling->sentence);
        cs_story_enlarge(&telling->sentence, 0);
        cs_text_puts(&telling->sentence, ".");
    } else if (cs_is_part(record->subject, CS_PT_RESOURCE)) {
        TELL(telling, CS_T_TELL_NOTICED, {"name", name_of(record->subject)});
    }
}

static void tell_count(struct telling *telling)
{
    static const struct {
        const char *limit;
        enum cs_fixed_text counted, refused;
    } budgets[] = {
        {"RestartThreshold", CS_T_TELL_RESTART, CS_T_TELL_RESTARTS_USED},
        {"FailoverThreshold", CS_T_TELL_FAILOVER, CS_T_TELL_FAILOVERS_USED},
        {"QuarantineThreshold", CS_T_TELL_DEPARTURE, CS_T_TELL_QUARANTINE},
    };
    const struct cs_record *record = telling->record;
    bool refused = record->to != nullptr && strcmp(record->to, "refused") == 0;
    bool gives_up = refused && strcmp(record->what, "FailoverThreshold") == 0;
    telling->ink = gives_up ? CS_INK_BAD : telling->ink;
    for (size_t i = 0; i < CS_LEN(budgets); i++) {
        if (strcmp(record->what, budgets[i].limit) == 0) {
            TELL(telling, refused ? budgets[i].refused : budgets[i].counted,
                 {"name", name_of(record->subject)}, {"count", number(telling, record->value)},
                 {"limit", record->from == nullptr
                               ? cs_doc_fixed(telling->document, CS_T_ANY_NUMBER)
                               : record->from});
        }
    }
}

static void tell_arbitration(struct telling *telling)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } words[] = {
        {"challenge", CS_T_TELL_CHALLENGES}, {"won", CS_T_TELL_WINS}, {"lost", CS_T_TELL_LOSES}};
    for (size_t i = 0; i < CS_LEN(words); i++) {
        if (strcmp(telling->record->what, words[i].what) == 0) {
            TELL(telling, words[i].text, {"node", name_of(telling->record->subject)},
                 {"witness", name_of(telling->record->object)});
        }
    }
}

static void tell_quorum(struct telling *telling)
{
    const struct cs_record *record = telling->record;
    if (strcmp(record->to, "lost") == 0 || strcmp(record->to, "forced") == 0) {
        TELL(telling, record->to[0] == 'l' ? CS_T_TELL_QUORUM_LOST : CS_T_TELL_QUORUM_FORCED,
             {"nodes", record->object == nullptr ? name_of(record->subject) : record->object});
    }
}

static void tell_owner(struct telling *telling)
{
    const struct cs_record *record = telling->record;
    if (record->from != nullptr && record->to != nullptr) {
        TELL(telling, CS_T_TELL_MOVES, {"name", name_of(record->subject)},
             {"from", name_of(record->from)}, {"to", name_of(record->to)});
    }
}

/* Why a node that could not join a cluster does not form one either: by the event that it logs, or
 * because neither happens. */
static void tell_forming(struct telling *telling)
{
    const struct cs_trace *trace = telling->document->report->story->trace;
    const struct cs_record *state = telling->record;
    const char *node = name_of(state->subject);
    const struct cs_record *at = state + 1;
    for (; at < trace->records + trace->count && at->t_us == state->t_us; at++) {
        bool because = at->kind == CS_KIND_EVENT && at->cause == state->seq;
        if (because && at->value == 1553) {
            TELL(telling, CS_T_TELL_WAITS_FOR_NETWORK, {"node", node});
            return;
        }
        if (because && at->value == 1573) {
            TELL(telling, CS_T_TELL_WAITS_FOR_WITNESS, {"node", node},
                 {"witness", name_of(at->object)});
            return;
        }
        bool goes_on = at->kind == CS_KIND_STATE && strcmp(at->subject, state->subject) == 0;
        if (goes_on || at->kind == CS_KIND_ARBITRATE) {
            return;
        }
    }
    TELL(telling, CS_T_TELL_WAITS_FOR_OTHERS, {"node", node});
}

static void tell_state(struct telling *telling)
{
    static const struct {
        enum cs_part_id type;
        const char *to;
        enum cs_fixed_text text;
    } words[] = {
        {CS_PT_GROUP, "Online", CS_T_TELL_ROLE_ONLINE},
        {CS_PT_NODE, "Down", CS_T_TELL_NODE_DOWN},
        {CS_PT_NODE, "Up", CS_T_TELL_NODE_UP},
        {CS_PT_NODE, "Paused", CS_T_TELL_NODE_PAUSED},
        {CS_PT_NODE, "Isolated", CS_T_TELL_NODE_ISOLATED},
        {CS_PT_CLUSTER, "Down", CS_T_TELL_CLUSTER_DOWN},
        {CS_PT_CLUSTER, "Up", CS_T_TELL_CLUSTER_UP},
        {CS_PT_SECOND, "Up", CS_T_TELL_SECOND_UP}, /* or it was, and grows */
        {CS_PT_SECOND, "Down", CS_T_TELL_SECOND_DOWN},
        {CS_PT_SECOND_ROLE, "Online", CS_T_TELL_SECOND_ROLE},
        {CS_PT_SECOND_ROLE, "Failed", CS_T_TELL_SECOND_FAILED},
        {CS_PT_ARRAY, "Resyncing", CS_T_TELL_ARRAY_RESYNCS},
        {CS_PT_ARRAY, "InStep", CS_T_TELL_ARRAY_IN_STEP},
        {CS_PT_ARRAY, "Stale", CS_T_TELL_ARRAY_STALE},
        {CS_PT_ARRAY, "Suspended", CS_T_TELL_ARRAY_SUSPENDED},
    };
    if (cs_reaction_of(telling->document->report->story, telling->record) != CS_REACTION_NONE) {
        tell_action(telling);
    }
    for (size_t i = 0; i < CS_LEN(words); i++) {
        if (cs_is_part(telling->record->subject, words[i].type) &&
            strcmp(telling->record->to, words[i].to) == 0) {
            bool grows = words[i].text == CS_T_TELL_SECOND_UP &&
                         strcmp(telling->record->from, "Up") == 0;
            TELL(telling, grows ? CS_T_TELL_SECOND_JOINED : words[i].text,
                 {"name", name_of(telling->record->subject)},
                 {"nodes", name_of(telling->record->object)});
        }
    }
    if (cs_is_part(telling->record->subject, CS_PT_SERVICE) &&
        strcmp(telling->record->to, "Forming") == 0) {
        tell_forming(telling);
    }
}

/* A record that tells how people see something, and that it is another way than before. */
static bool is_use(const struct cs_record *record)
{
    return record->kind == CS_KIND_WORK && cs_is_part(record->subject, CS_PT_CLIENT) &&
           strcmp(record->from, record->to) != 0;
}

/* True when both tell that something works, or both that it does not, at the same instant. */
static bool is_same_use(const struct cs_record *a, const struct cs_record *b)
{
    return is_use(a) && is_use(b) && a->t_us == b->t_us &&
           (strcmp(a->to, "working") == 0) == (strcmp(b->to, "working") == 0);
}

/* Why it does not work, or on which machine it works. */
static const char *reason_of(const struct cs_record *record)
{
    return strcmp(record->to, "working") != 0 ? record->what : name_of(record->object);
}

/* The first of the lines of its instant that says the same, with the same reason if asked for. */
static bool is_first(const struct telling *telling, const struct cs_line *line, bool reason)
{
    for (const struct cs_line *at = line; at > telling->first; at--) {
        const struct cs_line *before = at - 1;
        if (before->record->t_us != line->record->t_us) {
            return true;
        }
        if (is_same_use(before->record, line->record) &&
            (!reason || strcmp(reason_of(before->record), reason_of(line->record)) == 0)) {
            return false;
        }
    }
    return true;
}

/* "Log in, Configuration (no Management Server works)": all of one instant with the reason of
 * `line`. */
static void add_alike(const struct telling *telling, const struct cs_line *line,
                      struct cs_text *out)
{
    const struct cs_story *story = telling->document->report->story;
    const struct cs_record *end = line->record; /* a line stands for several records */
    while (end <= story->end && end->t_us == line->record->t_us) {
        end++;
    }
    const char **ids = CS_NEW_ARRAY(story->arena, const char *, (size_t)(end - line->record));
    size_t count = 0;
    for (const struct cs_record *at = line->record; at < end; at++) {
        if (is_same_use(at, line->record) && strcmp(reason_of(at), reason_of(line->record)) == 0 &&
            !cs_is_one_of(at->subject, ids, count)) {
            ids[count++] = at->subject;
        }
    }
    const char *names = cs_doc_service_names(telling->document->report, ids, count);
    bool works = strcmp(line->record->to, "working") == 0;
    cs_text_puts(out, out->length == 0 ? "" : "; ");
    if (reason_of(line->record)[0] == '\0') {
        cs_text_puts(out, names);
    } else if (works) {
        CS_FILL(out, telling->document->report->cover->language, CS_T_TELL_SERVED_BY,
                {"names", names}, {"machine", reason_of(line->record)});
    } else {
        CS_FILL(out, telling->document->report->cover->language, CS_T_TELL_WHY, {"names", names},
                {"why", cs_language_reason(telling->document->report->cover->language,
                                           reason_of(line->record))});
    }
}

/* What people notice: one sentence for all that stops, or works again, at one instant. */
static void tell_use(struct telling *telling)
{
    const struct cs_line *line = telling->line;
    struct cs_text all = {0};
    if (!is_use(line->record) || !is_first(telling, line, false)) {
        return;
    }
    for (const struct cs_line *at = line;
         at < telling->last && at->record->t_us == line->record->t_us; at++) {
        if (is_same_use(at->record, line->record) && is_first(telling, at, true)) {
            add_alike(telling, at, &all);
        }
    }
    if (all.length > 0) {
        TELL(telling, strcmp(line->record->to, "working") == 0 ? CS_T_TELL_BACK : CS_T_TELL_OUT,
             {"names", all.bytes});
    }
    cs_text_free(&all);
}

/* As the line has it. */
static void tell_line(struct telling *telling)
{
    cs_text_printf(&telling->sentence, "%s: %s", telling->line->who,
                   cs_clock_translate(telling->document->clock, telling->line->what));
}

static void tell_idle(struct telling *telling)
{
    cs_story_idle(telling->document->report->story, telling->record, &telling->sentence);
    cs_text_puts(&telling->sentence, ".");
}

/* A step of what somebody does: the line has its number. */
static void tell_step(struct telling *telling)
{
    cs_text_puts(&telling->sentence,
                 cs_clock_translate(telling->document->clock, telling->line->what));
    cs_story_enlarge(&telling->sentence, 0);
    cs_text_puts(&telling->sentence, ".");
}

static void tell_wait(struct telling *telling)
{
    const struct cs_record *record = telling->record;
    if (cs_story_is_retry(record)) {
        TELL(telling, CS_T_TELL_RETRY, {"name", name_of(record->subject)},
             {"time", cs_doc_time(telling->document, record->value)});
    }
}

static void tell(struct telling *telling)
{
    typedef void teller(struct telling * of);
    static teller *const tellers[CS_KINDS] = {
        [CS_KIND_ACTION] = tell_action,  [CS_KIND_FAULT] = tell_action,
        [CS_KIND_REPAIR] = tell_action,  [CS_KIND_DETECT] = tell_detect,
        [CS_KIND_COUNT] = tell_count,    [CS_KIND_ARBITRATE] = tell_arbitration,
        [CS_KIND_QUORUM] = tell_quorum,  [CS_KIND_OWNER] = tell_owner,
        [CS_KIND_STATE] = tell_state,    [CS_KIND_WORK] = tell_use,
        [CS_KIND_NO_EFFECT] = tell_idle, [CS_KIND_LOSS] = tell_line,
        [CS_KIND_STEP] = tell_step,      [CS_KIND_WAIT] = tell_wait,
        [CS_KIND_LINK] = tell_link,
    };
    const struct cs_story *story = telling->document->report->story;
    enum cs_pair_turn turn = cs_pair_step_of(story, telling->record).turn;
    if (turn >= CS_TURN_STEP) {
        TELL(telling, CS_T_SENTENCE, {"text", cs_pair_step_text(story, telling->record)});
        telling->ink = turn >= CS_TURN_LIMIT ? CS_INK_BOLD : CS_INK_PLAIN;
    } else if (tellers[telling->record->kind] != nullptr) {
        tellers[telling->record->kind](telling);
    }
}

static void say_that_it_is_cut(struct cs_document *document, enum cs_fixed_text text, size_t count)
{
    cs_doc_text(document, CS_INK_DOUBT,
                CS_FILLED(document->arena, document->report->cover->language, text,
                          {"count", cs_arena_printf(document->arena, "%zu", count)}));
}

static struct moments *find_moments(struct cs_document *document,
                                    const struct cs_timeline *timeline, size_t most)
{
    struct moments *moments = CS_NEW(document->arena, struct moments);
    size_t room = most < timeline->count ? most : timeline->count;
    moments->list = CS_NEW_ARRAY(document->arena, struct moment, room + 1);
    for (size_t i = 0; i < timeline->count && moments->count < most; i++) {
        const struct cs_line *line = &timeline->lines[i];
        struct telling telling = {.document = document,
                                  .first = timeline->lines,
                                  .last = timeline->lines + timeline->count,
                                  .line = line,
                                  .record = line->record,
                                  .ink = cs_timeline_ink(line->record)};
        tell(&telling);
        if (telling.sentence.length > 0) {
            moments->list[moments->count++] = (struct moment){
                line->record, cs_text_keep(document->arena, &telling.sentence), telling.ink};
        }
        cs_text_free(&telling.sentence);
    }
    return moments;
}

static void tell_story(struct cs_document *document, const struct cs_timeline *timeline)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_WHAT_HAPPENED_IN_IT), CS_ALIGN_START, 1}};
    const struct moments *moments = find_moments(document, timeline, MOST_SENTENCES);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < moments->count; i++) {
        const struct moment *moment = &moments->list[i];
        cs_doc_add(document, cs_doc_time(document, moment->record->t_us), CS_INK_FAINT, 0);
        cs_doc_add(document, moment->text, moment->ink, moment->record->seq);
    }
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_STORY_NONE));
    } else if (moments->count == MOST_SENTENCES) {
        say_that_it_is_cut(document, CS_T_STORY_CUT, moments->count);
    }
}

static void list_steps(struct cs_document *document, const struct cs_timeline *timeline)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_COMPONENT), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_WHAT_HAPPENED_IN_IT), CS_ALIGN_START, 5}};
    if (timeline->count > CS_DOC_MOST_LINES && !document->report->has_all) {
        say_that_it_is_cut(document, CS_T_STEPS_CUT, timeline->count);
        return;
    }
    const char *count = cs_arena_printf(document->arena, "%zu", timeline->count);
    cs_doc_table(
        document,
        CS_FILLED(document->arena, document->report->cover->language, CS_T_STEPS, {"count", count}),
        columns, CS_LEN(columns));
    cs_doc_set_depth(document, CS_DEPTH_SCREEN);
    for (size_t i = 0; i < timeline->count; i++) {
        const struct cs_line *line = &timeline->lines[i];
        char clock[48];
        uint64_t seq = line->record->seq;
        cs_doc_add(document, cs_clock_text(line->record->t_us, clock, sizeof clock), CS_INK_FAINT,
                   0);
        cs_doc_add(document, line->who, CS_INK_PLAIN, 0);
        cs_doc_add(document, line->what, cs_timeline_ink(line->record), seq);
    }
    cs_doc_translate_times(document, document->count - 1);
    (void)cs_doc_drop_if_empty(document);
}

void cs_doc_happened_section(struct cs_document *document)
{
    const struct cs_timeline *timeline = cs_timeline_make(document->report->story,
                                                          document->report->has_all);
    cs_doc_section(document, "happened", CS_T_HAPPENED);
    tell_story(document, timeline);
    list_steps(document, timeline);
}
