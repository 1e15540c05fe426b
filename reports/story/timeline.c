#include "reports/story/timeline.h"

#include <inttypes.h>
#include <string.h>

#include "language/english/records.h"
#include "language/language.h"

/* A line under construction. */
struct draft {
    const struct cs_record *record, *because;
    struct cs_text who, what, events;
    int64_t last_event;
};

struct maker {
    const struct cs_story *story;
    const struct cs_serving *serving;
    struct draft *drafts;
    size_t count;
    size_t *line_of; /* by seq: number of the line from 1 that tells of the record; 0: none */
    const struct cs_record **told; /* by seq: itself, or what is told in its place; NULL: nothing */
    bool all;
};

/* A copy of a component that stops, starts or is not there any more: what made it do so is told,
 * and so is what becomes of it. */
static bool is_on_its_way(const struct cs_record *record)
{
    static const char *const states[] = {"Starting", "Stopped", "NotInstalled"};
    if (!cs_is_part(record->subject, CS_PT_COMPONENT)) {
        return false;
    }
    for (size_t i = 0; i < CS_LEN(states); i++) {
        if (strcmp(record->to, states[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* What IIS hosts stops beside the Management Server while the node goes on: people notice, and no
 * resource fails that would tell of it. */
static bool is_missed(const struct maker *maker, const struct cs_record *record)
{
    const struct cs_story *story = maker->story;
    const char *component = cs_story_container(story, record->subject);
    const char *machine = cs_serving_machine(maker->serving, record->subject);
    const char *serving = cs_serving_on(maker->serving, record->seq - 1);
    if (strcmp(record->to, "Stopped") != 0 || component == nullptr || machine == nullptr ||
        serving == nullptr || strcmp(machine, serving) != 0 ||
        !cs_serving_hosted(maker->serving, component)) {
        return false;
    }
    for (const struct cs_record *at = record; at != nullptr; at = cs_story_cause(story, at)) {
        if (cs_is_part(at->subject, CS_PT_HOST)) {
            return false;
        }
    }
    return true;
}

/* Records that are told only on request: they repeat what others say, or are mere mechanism. */
static bool is_detail(const struct maker *maker, const struct cs_record *record)
{
    if (cs_story_is_setup(maker->story, record) ||
        cs_story_is_placeholder(maker->story, record->subject)) {
        return true;
    }
    switch ((int)record->kind) {
    case CS_KIND_CALL:
    case CS_KIND_NOTE:
    case CS_KIND_BLOCKER:
    case CS_KIND_RESERVE:
        return true;
    case CS_KIND_FAULT:
    case CS_KIND_REPAIR:
        return cs_is_part(record->from, CS_PT_DOMAIN); /* the domain's line lists them */
    case CS_KIND_STATE:
        return cs_is_part(record->subject, CS_PT_ROUTE) ||
               (is_on_its_way(record) && !is_missed(maker, record));
    default:
        return false;
    }
}

/* An action whose fault is the next record: the fault says the same. */
static bool is_folded(const struct maker *maker, size_t place)
{
    const struct cs_trace *trace = maker->story->trace;
    const struct cs_record *record = &trace->records[place];
    if (record->kind != CS_KIND_ACTION || place + 1 >= trace->count) {
        return false;
    }
    const struct cs_record *next = &trace->records[place + 1];
    return (next->kind == CS_KIND_FAULT || next->kind == CS_KIND_REPAIR) &&
           next->cause == record->seq && strcmp(next->what, record->what) == 0;
}

/* A resource whose state changes as the thing itself does: the state says it all. */
static bool says_the_same(const struct maker *maker, size_t place)
{
    const struct cs_trace *trace = maker->story->trace;
    const struct cs_record *work = &trace->records[place];
    if (work->kind != CS_KIND_WORK) {
        return false;
    }
    const size_t beside[] = {place - 1, place + 1};
    for (size_t i = 0; i < CS_LEN(beside); i++) {
        const struct cs_record *state = beside[i] < trace->count ? &trace->records[beside[i]]
                                                                 : nullptr;
        if (state != nullptr && state->kind == CS_KIND_STATE && state->t_us == work->t_us &&
            strcmp(state->subject, work->subject) == 0 &&
            (strcmp(state->to, "Online") == 0) == (strcmp(work->to, "working") == 0)) {
            return true;
        }
    }
    return false;
}

static size_t line_of(const struct maker *maker, uint64_t seq)
{
    return seq == 0 || seq > maker->story->trace->count ? 0 : maker->line_of[seq];
}

/* The record is told in the line. */
static void tell_in(struct maker *maker, const struct cs_record *record, size_t line)
{
    maker->line_of[record->seq] = line;
    maker->told[record->seq] = record;
}

/* The event stands in the line that it belongs to, if that is of the same instant. */
static bool attach_event(struct maker *maker, const struct cs_record *record)
{
    size_t line = line_of(maker, record->cause);
    if (record->kind != CS_KIND_EVENT || line == 0) {
        return false;
    }
    struct draft *draft = &maker->drafts[line - 1];
    if (draft->record->t_us != record->t_us || draft->record->kind == CS_KIND_EVENT) {
        return false;
    }
    const char *node = cs_story_name(record->subject);
    if (draft->last_event == record->value) {
        cs_text_printf(&draft->events, ", %s", node);
    } else {
        char id[24];
        (void)snprintf(id, sizeof id, "%" PRId64, record->value);
        cs_text_puts(&draft->events, draft->events.length == 0 ? "" : "; ");
        CS_FILL(&draft->events, maker->story->language, CS_T_SAY_EVENT_ON, {"id", id},
                {"node", node});
    }
    draft->last_event = record->value;
    tell_in(maker, record, line);
    maker->told[record->seq] = draft->record; /* what it brings about, that brings about */
    return true;
}

/* What may share a line with others of its type. */
static enum cs_part_id sharing_type(const struct cs_record *record)
{
    enum cs_part_id type = cs_part_of(record->subject);
    bool shares = type == CS_PT_RESOURCE || type == CS_PT_DATABASE || type == CS_PT_COMPONENT ||
                  type == CS_PT_CLIENT;
    return shares ? type : CS_PT_NONE;
}

/* Whether two records say the same word for word, each of its own subject. */
static bool says_alike(const struct maker *maker, const struct cs_record *a,
                       const struct cs_record *b)
{
    struct cs_text one = {0};
    struct cs_text other = {0};
    cs_story_what(maker->story, a, &one);
    cs_story_what(maker->story, b, &other);
    bool alike = one.bytes != nullptr && other.bytes != nullptr &&
                 strcmp(one.bytes, other.bytes) == 0;
    cs_text_free(&one);
    cs_text_free(&other);
    return alike;
}

/* Things of one type to which the same happens at the same instant share a line. */
static bool attach_alike(struct maker *maker, const struct cs_record *record)
{
    enum cs_part_id type = sharing_type(record);
    bool may = record->kind == CS_KIND_WORK || record->kind == CS_KIND_STATE;
    if (!may || maker->count == 0 || type == CS_PT_NONE) {
        return false;
    }
    struct draft *draft = &maker->drafts[maker->count - 1];
    const struct cs_record *last = draft->record;
    if (last->kind != record->kind || last->t_us != record->t_us || draft->events.length > 0 ||
        !cs_is_part(last->subject, type) || strcmp(last->from, record->from) != 0 ||
        strcmp(last->to, record->to) != 0 || !says_alike(maker, last, record)) {
        return false;
    }
    cs_text_puts(&draft->who, ", ");
    cs_story_who(maker->story, record->subject, &draft->who);
    tell_in(maker, record, maker->count);
    return true;
}

/* Steps of an action follow one another: they are numbered, and need no cause. */
static void number_step(const struct maker *maker, const struct cs_record *record,
                        struct cs_text *out)
{
    size_t number = 1;
    for (size_t i = 0; i < maker->count; i++) {
        const struct cs_record *before = maker->drafts[i].record;
        number += before->kind == CS_KIND_STEP && before != record &&
                  strcmp(before->subject, record->subject) == 0;
    }
    char text[24];
    (void)snprintf(text, sizeof text, "%zu", number);
    CS_FILL(out, maker->story->language, CS_T_SAY_STEP, {"number", text});
}

static bool follows_itself(const struct cs_record *record, const struct cs_record *because)
{
    return (record->kind == CS_KIND_STEP || record->kind == CS_KIND_NO_EFFECT) &&
           strcmp(record->subject, because->subject) == 0;
}

static void add_line(struct maker *maker, const struct cs_record *record)
{
    struct draft *draft = &maker->drafts[maker->count++];
    draft->record = record;
    draft->last_event = -1;
    cs_story_teller(maker->story, record, &draft->who);
    if (record->kind == CS_KIND_STEP) {
        number_step(maker, record, &draft->what);
    }
    cs_story_what(maker->story, record, &draft->what);
    if (record->kind == CS_KIND_LOG && record->rule != nullptr) {
        cs_text_printf(&draft->what, " [%s]", record->rule);
    }
    size_t cause = line_of(maker, record->cause);
    if (cause != 0 && cause + 1 != maker->count) {
        const struct cs_record *because = maker->told[record->cause];
        bool repeated = maker->count > 1 && maker->drafts[maker->count - 2].because == because;
        /* Within an instant the order of the lines tells enough. */
        bool is_plain = because->t_us == record->t_us || follows_itself(record, because);
        draft->because = repeated || is_plain ? nullptr : because;
    }
    tell_in(maker, record, maker->count);
}

/* The record is not told: what it brings about comes from what brought it about. */
static void pass_on(struct maker *maker, const struct cs_record *record)
{
    size_t line = line_of(maker, record->cause);
    maker->line_of[record->seq] = line;
    maker->told[record->seq] = line == 0 ? nullptr : maker->told[record->cause];
}

static const char *finish(struct cs_arena *arena, struct cs_text *text)
{
    const char *done = text->length == 0 ? "" : cs_arena_text(arena, text->bytes, text->length);
    cs_text_free(text);
    return done;
}

static void finish_line(const struct maker *maker, struct draft *draft, struct cs_line *line)
{
    struct cs_arena *arena = maker->story->arena;
    if (draft->events.length > 0) {
        cs_text_printf(&draft->what, " [%s]", draft->events.bytes);
    }
    if (draft->because != nullptr) {
        char clock[48];
        cs_text_printf(&draft->what, " <- %s",
                       cs_clock_text(draft->because->t_us, clock, sizeof clock));
        if (strcmp(draft->because->subject, draft->record->subject) != 0) {
            cs_text_puts(&draft->what, " ");
            cs_story_brief(maker->story, draft->because, &draft->what);
        }
    }
    line->record = draft->record;
    line->because = draft->because;
    line->who = finish(arena, &draft->who);
    line->what = finish(arena, &draft->what);
    cs_text_free(&draft->events);
}

struct cs_timeline *cs_timeline_make(const struct cs_story *story, bool all)
{
    const struct cs_trace *trace = story->trace;
    struct maker maker = {.story = story, .all = all};
    maker.serving = cs_serving_find(story);
    maker.drafts = CS_NEW_ARRAY(story->arena, struct draft, trace->count + 1);
    maker.line_of = CS_NEW_ARRAY(story->arena, size_t, trace->count + 1);
    maker.told = CS_NEW_ARRAY(story->arena, const struct cs_record *, trace->count + 1);
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (!all &&
            (is_detail(&maker, record) || is_folded(&maker, i) || says_the_same(&maker, i))) {
            pass_on(&maker, record);
        } else if (all || (!attach_event(&maker, record) && !attach_alike(&maker, record))) {
            add_line(&maker, record);
        }
    }
    struct cs_timeline *timeline = CS_NEW(story->arena, struct cs_timeline);
    timeline->lines = CS_NEW_ARRAY(story->arena, struct cs_line, maker.count + 1);
    timeline->count = maker.count;
    for (size_t i = 0; i < maker.count; i++) {
        struct cs_line *line = &timeline->lines[i];
        finish_line(&maker, &maker.drafts[i], line);
        char clock[48];
        unsigned time = cs_paper_columns(cs_clock_text(line->record->t_us, clock, sizeof clock));
        unsigned who = cs_paper_columns(line->who);
        timeline->time_width = time > timeline->time_width ? time : timeline->time_width;
        timeline->who_width = who > timeline->who_width ? who : timeline->who_width;
    }
    return timeline;
}

static enum cs_ink ink_of_state(const struct cs_record *record)
{
    static const char *const bad[] = {"Failed", "Down", "SUSPECT", "RECOVERY_PENDING", "LoggedOut"};
    bool client = cs_is_part(record->subject, CS_PT_CLIENT);
    for (size_t i = 0; i < CS_LEN(bad); i++) {
        if (strcmp(record->to, bad[i]) == 0) {
            return CS_INK_BAD;
        }
    }
    if (client) {
        return strcmp(record->to, "working") == 0 ? CS_INK_GOOD : CS_INK_BAD;
    }
    bool good = strcmp(record->to, "Online") == 0 || strcmp(record->to, "ONLINE") == 0;
    return good ? CS_INK_GOOD : CS_INK_PLAIN;
}

enum cs_ink cs_timeline_ink(const struct cs_record *record)
{
    switch ((int)record->kind) {
    case CS_KIND_FAULT:
    case CS_KIND_NO_EFFECT:
    case CS_KIND_LOSS:
    case CS_KIND_LOG:
        return CS_INK_BAD;
    case CS_KIND_ACTION:
    case CS_KIND_STEP:
    case CS_KIND_REPAIR:
    case CS_KIND_OWNER:
        return CS_INK_BOLD;
    case CS_KIND_EVENT:
    case CS_KIND_WAIT:
        return CS_INK_FAINT;
    case CS_KIND_STATE:
    case CS_KIND_WORK:
        return ink_of_state(record);
    default:
        return CS_INK_PLAIN;
    }
}

void cs_timeline_print(struct cs_paper *paper, const struct cs_timeline *timeline, size_t first,
                       size_t last)
{
    unsigned most = paper->width > timeline->time_width
                        ? (paper->width - timeline->time_width) * 2 / 5
                        : 0;
    unsigned who = timeline->who_width < most ? timeline->who_width : most;
    for (size_t i = first; i < last && i < timeline->count; i++) {
        const struct cs_line *line = &timeline->lines[i];
        char clock[48];
        const struct cs_cell cells[] = {
            {cs_clock_text(line->record->t_us, clock, sizeof clock), timeline->time_width,
             CS_INK_FAINT},
            {line->who, who, CS_INK_PLAIN},
            {line->what, 0, cs_timeline_ink(line->record)},
        };
        cs_paper_row(paper, 0, cells, CS_LEN(cells));
    }
}
