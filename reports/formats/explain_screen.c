/* reports/formats/explain_screen.c: the first screen of an explanation. */
#include <string.h>

#include "language/outcome/pair.h"
#include "language/screen.h"
#include "reports/document/document.h"
#include "reports/formats/terminal.h"
#include "reports/story/explain.h"
#include "reports/story/explain_logged.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

struct screen {
    const struct cs_story *story;
    const struct cs_record *record, *root;
    const struct cs_record **chain; /* oldest first */
    size_t length;
    int *weights;   /* of each step: the higher, the more it decides; -1: it is never shown */
    cs_time *took;  /* since the cause of each step, of the few that took longest; else 0 */
    size_t n_steps; /* that may be shown */
    const char *decided, *details;
};

static bool is_action(const struct cs_record *record)
{
    return record->kind == CS_KIND_ACTION || record->kind == CS_KIND_FAULT ||
           record->kind == CS_KIND_REPAIR;
}

static bool is_pair_work(const struct cs_record *record)
{
    return record->kind == CS_KIND_WAIT && cs_is_part(record->subject, CS_PT_PAIR_NODE);
}

static bool is_refusal(const struct cs_record *record)
{
    return record->to != nullptr && strcmp(record->to, "refused") == 0;
}

/* Of a state: those of nodes and roles, and failures, decide more than the steps in between. */
static int weight_of_state(const struct cs_record *record)
{
    bool failed = strcmp(record->to, "Failed") == 0;
    bool pending = strstr(record->to, "Pending") != nullptr || strcmp(record->to, "Starting") == 0;
    bool whole = cs_is_part(record->subject, CS_PT_NODE) ||
                 cs_is_part(record->subject, CS_PT_PAIR_NODE) ||
                 cs_is_part(record->subject, CS_PT_GROUP);
    return pending ? 1 : failed || whole ? 7 : 3;
}

static int weight_of(const struct cs_record *record)
{
    static const int weights[CS_KINDS] = {
        [CS_KIND_ACTION] = 8, [CS_KIND_FAULT] = 8,   [CS_KIND_REPAIR] = 8,    [CS_KIND_OWNER] = 8,
        [CS_KIND_LOSS] = 8,   [CS_KIND_QUORUM] = 6,  [CS_KIND_NO_EFFECT] = 7, [CS_KIND_WORK] = 6,
        [CS_KIND_WAIT] = 5,   [CS_KIND_DETECT] = 5,  [CS_KIND_ARBITRATE] = 4, [CS_KIND_VIEW] = 3,
        [CS_KIND_STEP] = 3,   [CS_KIND_RESERVE] = 2, [CS_KIND_VOTE] = 2,      [CS_KIND_LOG] = 3,
        [CS_KIND_CALL] = 1,   [CS_KIND_EVENT] = 2,   [CS_KIND_NOTE] = 2};
    bool undecided = record->to != nullptr && strcmp(record->to, "pending") == 0;
    if (cs_is_part(record->subject, CS_PT_PAIR_NODE) && record->kind != CS_KIND_STATE) {
        return is_pair_work(record) ? 2 : 7;
    }
    return record->kind == CS_KIND_STATE                 ? weight_of_state(record)
           : record->kind == CS_KIND_COUNT               ? (is_refusal(record) ? 8 : 3)
           : record->kind == CS_KIND_QUORUM && undecided ? 3
                                                         : weights[record->kind];
}

/* How long after its cause the step came. A fault or action comes when the scenario says so: 0.
 * The work of a pair's node is recorded when it begins, so its time is that until the next step. */
static cs_time delay_of(const struct screen *screen, size_t place)
{
    const struct cs_record *record = screen->chain[place];
    if (is_pair_work(record)) {
        return place + 1 < screen->length ? screen->chain[place + 1]->t_us - record->t_us : 0;
    }
    const struct cs_record *cause = cs_story_cause(screen->story, record);
    return cause == nullptr || is_pair_work(cause) ||
                   (is_action(record) && !cs_is_consequence(record))
               ? 0
               : record->t_us - cause->t_us;
}

/* Finds the steps that took longest: at most three, each more than 10 s and a tenth of what all
 * took. */
static void find_longest(struct screen *screen)
{
    enum { MOST = 3, PART = 10 };
    const cs_time least = 10 * CS_SECOND;
    cs_time whole = 0;
    for (size_t i = 0; i < screen->length; i++) {
        whole += delay_of(screen, i);
    }
    screen->took = CS_NEW_ARRAY(screen->story->arena, cs_time, screen->length + 1);
    for (int n = 0; n < MOST; n++) {
        size_t longest = screen->length;
        cs_time most = whole / PART > least ? whole / PART : least;
        for (size_t i = 0; i < screen->length; i++) {
            cs_time delay = screen->took[i] > 0 ? 0 : delay_of(screen, i);
            longest = delay > most ? i : longest;
            most = delay > most ? delay : most;
        }
        if (longest < screen->length) {
            screen->took[longest] = most;
        }
    }
}

/* Whether the fault or repair is what the action does: both read the same. */
static bool is_done_by(const struct cs_record *told_action, const struct cs_record *action)
{
    return action->kind == CS_KIND_ACTION &&
           (told_action->kind == CS_KIND_FAULT || told_action->kind == CS_KIND_REPAIR) &&
           told_action->cause == action->seq && strcmp(told_action->what, action->what) == 0;
}

/* The initial cause and the event itself are always shown. Of an action and the fault that it
 * injects, only one is shown: the initial cause, else the fault. */
static void weigh(struct screen *screen)
{
    enum { ALWAYS = 10, LONG = 9, NEVER = -1 };
    find_longest(screen);
    screen->weights = CS_NEW_ARRAY(screen->story->arena, int, screen->length + 1);
    for (size_t i = 0; i < screen->length; i++) {
        const struct cs_record *record = screen->chain[i];
        const struct cs_record *last = i > 0 ? screen->chain[i - 1] : nullptr;
        const struct cs_record *next = i + 1 < screen->length ? screen->chain[i + 1] : nullptr;
        bool twice = (next != nullptr && is_done_by(next, record)) ||
                     (last != nullptr && last == screen->root && is_done_by(record, last));
        screen->weights[i] = record == screen->record || record == screen->root ? ALWAYS
                             : twice                                            ? NEVER
                             : screen->took[i] > 0                              ? LONG
                                                                                : weight_of(record);
        screen->n_steps += screen->weights[i] != NEVER;
    }
}

/* Chooses the `most` steps that decide most; of equals the last ones. */
static bool *choose(const struct screen *screen, size_t most)
{
    bool *chosen = CS_NEW_ARRAY(screen->story->arena, bool, screen->length + 1);
    size_t count = 0;
    for (int weight = 10; weight >= 0 && count < most; weight--) {
        for (size_t i = screen->length; i > 0 && count < most; i--) {
            if (screen->weights[i - 1] == weight) {
                chosen[i - 1] = true;
                count++;
            }
        }
    }
    return chosen;
}

static const char *clock_of(const struct screen *screen, cs_time at)
{
    struct cs_text clock = {0};
    cs_doc_clock(at, &clock);
    return cs_text_keep(screen->story->arena, &clock);
}

/* Who or what the record is about, at the beginning of a sentence; a name keeps its letters. */
static void say_subject(const struct screen *screen, const struct cs_record *record,
                        struct cs_text *out)
{
    const char *name = cs_story_name(record->subject);
    size_t begin = out->length;
    cs_story_teller(screen->story, record, out);
    if (strncmp(out->bytes + begin, name, strlen(name)) != 0) {
        cs_story_enlarge(out, begin);
    }
}

/* "Log in is unavailable from 00:10:00: the Management Server does not run"; `from` is put in its
 * place, and may be "". */
static void say_work(const struct screen *screen, const struct cs_record *record, const char *from,
                     struct cs_text *out)
{
    bool works = strcmp(record->to, "working") == 0;
    bool same = record->from != nullptr && strcmp(record->from, record->to) == 0;
    say_subject(screen, record, out);
    cs_text_printf(out, " is %s%s%s", same ? "still " : "", works ? "available" : "unavailable",
                   from);
    if (!works && record->what != nullptr) {
        cs_text_printf(out, ": %s", cs_story_why_work(screen->story, record));
    }
}

/* The trace's list of nodes, or their number where they are many: "63 nodes". */
static const char *nodes_of(const struct screen *screen, const char *list)
{
    enum { NAMED = 5 };
    size_t count = 1;
    for (const char *at = list; *at != '\0'; at++) {
        count += *at == ',';
    }
    return count <= NAMED ? list : cs_arena_printf(screen->story->arena, "%zu nodes", count);
}

/* "Cluster2 has quorum: 2 votes of 3, 2 needed" */
static void say_quorum(const struct screen *screen, const struct cs_record *record,
                       struct cs_text *out)
{
    static const char *const says[][2] = {{"quorum", "has quorum"},
                                          {"forced", "has forced quorum"},
                                          {"pending", "has no quorum yet"},
                                          {"lost", "has no quorum"}};
    const char *what = "has no quorum";
    for (size_t i = 0; i < CS_LEN(says); i++) {
        what = strcmp(record->to, says[i][0]) == 0 ? says[i][1] : what;
    }
    const char *who = record->object == nullptr ? "The cluster" : nodes_of(screen, record->object);
    bool is_counted = record->object != nullptr && who != record->object;
    cs_text_printf(out, "%s%s %s: %lld vote%s %s", is_counted ? "A group of " : "", who, what,
                   (long long)record->value, record->value == 1 ? "" : "s",
                   record->what == nullptr ? "" : record->what);
}

/* Whether what the record says begins with a verb, so that its subject makes it a sentence. */
static bool has_verb(const struct cs_record *record)
{
    return record->kind == CS_KIND_OWNER || record->kind == CS_KIND_DETECT ||
           record->kind == CS_KIND_WAIT || record->kind == CS_KIND_ARBITRATE ||
           record->kind == CS_KIND_NO_EFFECT;
}

/* What the record says, as a clause, with a time in it. */
static void say_clause(const struct screen *screen, const struct cs_record *record,
                       const char *from, struct cs_text *out)
{
    if (record->kind == CS_KIND_WORK) {
        say_work(screen, record, from, out);
    } else if (cs_pair_step_of(screen->story, record).turn != CS_TURN_NONE) {
        cs_text_printf(out, "%s%s", cs_pair_step_text(screen->story, record), from);
    } else if (record->kind == CS_KIND_STATE) {
        say_subject(screen, record, out);
        cs_text_printf(out, " is %s%s", record->to, from);
    } else if (is_action(record)) {
        cs_action_words_alone(screen->story, record, out);
        cs_text_puts(out, from);
    } else if (record->kind == CS_KIND_QUORUM) {
        say_quorum(screen, record, out);
        cs_text_puts(out, from);
    } else if (record->kind == CS_KIND_VIEW && record->to != nullptr) {
        cs_text_printf(out, "Cluster members: %s (%s)%s", nodes_of(screen, record->to),
                       record->what, from);
    } else {
        say_subject(screen, record, out);
        cs_text_puts(out, has_verb(record) ? " " : ": ");
        cs_story_what(screen->story, record, out);
        cs_text_puts(out, from);
    }
}

/* Where the event ends a time in which its subject was in another state: the record that began that
 * time. NULL when it was never in this state before. */
static const struct cs_record *left_at(const struct screen *screen)
{
    const struct cs_record *record = screen->record;
    bool lasts = record->kind == CS_KIND_STATE || record->kind == CS_KIND_WORK;
    if (!lasts || cs_same_text(record->from, record->to)) {
        return nullptr;
    }
    for (uint64_t seq = record->seq - 1; seq > 0; seq--) {
        const struct cs_record *before = cs_trace_find(screen->story->trace, seq);
        if (before != nullptr && before->kind == record->kind &&
            strcmp(before->subject, record->subject) == 0 &&
            cs_same_text(before->from, record->to) && !cs_same_text(before->to, record->to)) {
            return before;
        }
    }
    return nullptr;
}

/* Whether people want this state: then what they ask is why it was lost, and for how long. */
static bool is_good(const struct cs_record *record)
{
    static const char *const good[] = {"working", "Online", "Up", "Running"};
    bool found = false;
    for (size_t i = 0; i < CS_LEN(good) && record->to != nullptr; i++) {
        found = found || strcmp(record->to, good[i]) == 0;
    }
    return found;
}

static void say_action_at(const struct screen *screen, const char *before,
                          const struct cs_record *told_action, struct cs_text *out)
{
    cs_text_puts(out, before);
    cs_action_words(screen->story, told_action, out);
    cs_text_printf(out, " at %s.", clock_of(screen, told_action->t_us));
}

/* "Log in was unavailable from 00:10:00 to 00:12:00 (2 min). Initial cause: Cluster1 loses power at
 * 00:10:00."; where something else ended it, also that. */
static void say_end(const struct screen *screen, const struct cs_record *left, struct cs_text *out)
{
    const struct cs_record *record = screen->record;
    const struct cs_record *root = cs_story_root(screen->story, left);
    say_subject(screen, record, out);
    cs_text_puts(out, " was ");
    if (record->kind == CS_KIND_WORK) {
        cs_text_puts(out, "unavailable");
    } else {
        cs_text_printf(out, "not %s", record->to);
    }
    cs_text_printf(out, " from %s to %s (", clock_of(screen, left->t_us),
                   clock_of(screen, record->t_us));
    cs_story_short_span(screen->story, record->t_us - left->t_us, out);
    cs_text_puts(out, ").");
    if (!cs_story_is_setup(screen->story, root)) {
        say_action_at(screen, " Initial cause: ", root, out);
    }
    if (root != screen->root && !cs_story_is_setup(screen->story, screen->root)) {
        say_action_at(screen, " Recovery trigger: ", screen->root, out);
    }
}

/* "Log in is unavailable from 00:10:00: …. Initial cause: Cluster1 loses power at 00:10:00." */
static void say_begin(const struct screen *screen, struct cs_text *out)
{
    const struct cs_record *record = screen->record;
    bool lasts = record->kind == CS_KIND_STATE || record->kind == CS_KIND_WORK;
    say_clause(screen, record,
               cs_arena_printf(screen->story->arena, " %s %s", lasts ? "from" : "at",
                               clock_of(screen, record->t_us)),
               out);
    if (cs_story_is_setup(screen->story, screen->root)) {
        cs_text_puts(out, ". This is part of the initial state.");
    } else if (screen->root == record) {
        cs_text_puts(out, screen->story->is_real ? ". The trace gives no cause."
                                                 : ". This is the initial event.");
    } else {
        bool same = cs_same_text(record->from, record->to); /* "still unavailable" */
        say_action_at(screen,
                      lasts && same ? ". Last trigger: " : ". Initial cause: ", screen->root, out);
    }
}

static void print_answer(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_record *left = is_good(screen->record) ? left_at(screen) : nullptr;
    struct cs_text text = {0};
    if (left != nullptr) {
        say_end(screen, left, &text);
    } else {
        say_begin(screen, &text);
    }
    cs_paper_text(paper, 0, CS_INK_BOLD, text.bytes);
    cs_text_free(&text);
}

static void print_step(struct cs_paper *paper, const struct screen *screen, size_t place)
{
    const struct cs_record *record = screen->chain[place];
    struct cs_text what = {0};
    const char *clock = clock_of(screen, record->t_us);
    say_clause(screen, record, "", &what);
    if (screen->took[place] > 0) {
        cs_text_puts(&what, " (took ");
        cs_story_short_span(screen->story, screen->took[place], &what);
        cs_text_puts(&what, ")");
    }
    const struct cs_cell cells[] = {
        {clock, cs_paper_columns(clock), CS_INK_FAINT},
        {what.bytes, 0, record == screen->record ? CS_INK_BOLD : CS_INK_PLAIN}};
    cs_paper_row(paper, 2, cells, CS_LEN(cells));
    cs_text_free(&what);
}

static void print_screen(struct cs_paper *paper, const struct screen *screen)
{
    struct cs_arena *arena = screen->story->arena;
    const size_t most = 8;
    const bool *chosen = choose(screen, most);
    print_answer(paper, screen);
    if (screen->decided != nullptr) {
        const struct cs_document document = {.arena = arena};
        cs_paper_text(paper, 0, CS_INK_PLAIN, cs_doc_without_types(&document, screen->decided));
    }
    cs_paper_gap(paper);
    for (size_t i = 0; i < screen->length; i++) {
        if (chosen[i]) {
            print_step(paper, screen, i);
        }
    }
    cs_paper_gap(paper);
    size_t left = screen->n_steps > most ? screen->n_steps - most : 0;
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  left == 0 ? "Show the steps with their sources:"
                            : cs_arena_printf(arena,
                                              "%zu more step%s. Show all with their sources:", left,
                                              left == 1 ? "" : "s"));
    cs_screen_command(paper, screen->details, "Add --details to the same command.");
}

void cs_explain_screen(struct cs_paper *paper, const struct cs_story *story,
                       const struct cs_record *record, const char *decided, const char *details)
{
    if (cs_trace_is_imported(story->trace)) {
        cs_explain_logged(paper, story, record, decided, details);
        return;
    }
    struct screen screen = {.story = story,
                            .record = record,
                            .root = cs_story_root(story, record),
                            .decided = decided,
                            .details = details};
    screen.length = cs_explain_chain(story, record, &screen.chain);
    weigh(&screen);
    print_screen(paper, &screen);
}
