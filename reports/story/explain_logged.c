/* The explanation of a record in an imported trace. Somebody may have edited it: any record and any
 * optional field may be missing. */
#include "reports/story/explain_logged.h"

#include <inttypes.h>
#include <string.h>

#include "language/screen.h"
#include "sim/base/date.h"
#include "sim/base/json_writer.h"

/* Why a line is in the explanation. */
enum relation { UNRELATED, EARLIER, CAUSE, EVIDENCE };

struct explanation {
    const struct cs_story *story;
    const struct cs_record *record;
    const struct cs_record *line;  /* behind the record; NULL: none */
    const struct cs_record *start; /* has the date of time 0; NULL: none */
    enum relation *relations;      /* by place in the trace */
};

/* The line is the cause of its statement, and that of what follows from it. */
static const struct cs_record *line_of(const struct cs_story *story, const struct cs_record *record)
{
    for (int step = 0; step < 2 && record != nullptr && record->kind != CS_KIND_LINE; step++) {
        record = cs_story_cause(story, record);
    }
    return record != nullptr && record->kind == CS_KIND_LINE ? record : nullptr;
}

static void relate(struct explanation *it, const struct cs_record *record, enum relation relation)
{
    const struct cs_record *line = line_of(it->story, record);
    enum relation *known = line == nullptr ? nullptr
                                           : &it->relations[line - it->story->trace->records];
    if (known != nullptr && relation > *known) {
        *known = relation;
    }
}

static struct explanation explanation_of(const struct cs_story *story,
                                         const struct cs_record *record)
{
    const struct cs_trace *trace = story->trace;
    struct explanation it = {
        .story = story,
        .record = record,
        .line = line_of(story, record),
        .relations = CS_NEW_ARRAY(story->arena, enum relation, trace->count),
    };
    const char *subject = cs_is_part(record->subject, CS_PT_CLUSTER) ? nullptr : record->subject;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *other = &trace->records[i];
        if (other->kind == CS_KIND_SOURCE && cs_same_text(other->what, "start")) {
            it.start = other;
        } else if (it.line == nullptr || other->t_us > it.line->t_us) {
            continue;
        } else if (other->kind == CS_KIND_NOTE && cs_same_text(other->what, "logged cause")) {
            relate(&it, other, CAUSE);
        } else if (other < it.line && other->kind != CS_KIND_LINE && other->kind != CS_KIND_EVENT &&
                   cs_same_text(other->subject, subject)) {
            relate(&it, other, EARLIER);
        }
    }
    relate(&it, record, EVIDENCE);
    return it;
}

/* "2026-03-02 09:12:05.118 UTC", or as ISO 8601. NULL: lines before the start have no date. */
static const char *time_of(const struct explanation *it, const struct cs_record *line, bool as_iso)
{
    if (it->start == nullptr || line < it->start) {
        return nullptr;
    }
    int64_t at = it->start->value + line->t_us;
    int64_t days = at / CS_DAY - (at % CS_DAY < 0);
    int ms = (int)((at - days * CS_DAY) / CS_MS);
    const struct cs_day day = cs_day_at(days);
    return cs_arena_printf(it->story->arena, "%04" PRId64 "-%02d-%02d%s%02d:%02d:%02d.%03d%s",
                           day.year, day.month, day.date, as_iso ? "T" : " ", ms / 3600000,
                           ms / 60000 % 60, ms / 1000 % 60, ms % 1000, as_iso ? "Z" : " UTC");
}

/* NULL: unknown. */
static const char *writer_of(const struct cs_record *line)
{
    return cs_is_part(line->subject, CS_PT_NODE) ? cs_story_name(line->subject) : nullptr;
}

/* ---- Text ---- */

/* "Role VMS is Failed" */
static void say_record(const struct explanation *it, struct cs_text *out)
{
    const struct cs_record *record = it->record;
    const char *name = cs_story_name(record->subject);
    bool is_state = record->kind == CS_KIND_STATE ||
                    (record->kind == CS_KIND_STATEMENT && record->to != nullptr &&
                     strstr(record->what, "-state") != nullptr);
    if (is_state) {
        cs_story_who(it->story, record->subject, out);
        if (out->length > 0 && strncmp(out->bytes, name, strlen(name)) != 0) {
            cs_story_enlarge(out, 0);
        }
        cs_text_printf(out, " is %s", record->to);
    } else if (record->kind == CS_KIND_OWNER && record->to != nullptr) {
        cs_text_printf(out, "Role %s moves to %s", name, cs_story_name(record->to));
    } else if (record->kind == CS_KIND_QUORUM) {
        cs_text_puts(out, cs_same_text(record->to, "lost")     ? "Quorum is lost"
                          : cs_same_text(record->to, "quorum") ? "Quorum is reached"
                                                               : "Quorum is at risk");
    } else if (record->kind == CS_KIND_EVENT) {
        cs_text_printf(out, "Event %" PRId64 " is logged", record->value);
    } else {
        cs_text_printf(out, "Record %" PRIu64 " is logged", record->seq);
    }
}

static void print_line(struct cs_paper *paper, const struct explanation *it,
                       const struct cs_record *line)
{
    const char *time = time_of(it, line, false), *node = writer_of(line);
    cs_paper_text(paper, 2, CS_INK_FAINT,
                  cs_arena_printf(it->story->arena, "%s, %s, %s, line %" PRId64,
                                  time == nullptr ? "No date" : time,
                                  node == nullptr ? "node unknown" : node,
                                  cs_story_name(line->from), line->value));
    if (line->to != nullptr) {
        cs_paper_text(paper, 4, CS_INK_PLAIN, line->to);
    }
}

/* Prints the last `most` lines of a relation; returns how many it left out. */
static size_t print_lines(struct cs_paper *paper, const struct explanation *it,
                          enum relation relation, const char *heading, size_t most)
{
    const struct cs_trace *trace = it->story->trace;
    size_t count = 0;
    for (size_t i = 0; i < trace->count; i++) {
        count += it->relations[i] == relation;
    }
    if (count > 0) {
        cs_paper_gap(paper);
        cs_paper_text(paper, 0, CS_INK_PLAIN, heading);
    }
    for (size_t i = 0, rest = count; i < trace->count; i++) {
        if (it->relations[i] == relation && rest-- <= most) {
            print_line(paper, it, &trace->records[i]);
        }
    }
    return count > most ? count - most : 0;
}

static void print_answer(struct cs_paper *paper, const struct explanation *it)
{
    const char *time = time_of(it, it->line, false), *node = writer_of(it->line);
    struct cs_text text = {0};
    say_record(it, &text);
    if (time != nullptr) {
        cs_text_printf(&text, " at %s", time);
    }
    if (node != nullptr) {
        cs_text_printf(&text, ", according to %s", node);
    }
    cs_text_puts(&text, ".");
    cs_paper_text(paper, 0, CS_INK_BOLD, text.bytes);
    cs_text_free(&text);
    print_line(paper, it, it->line);
}

void cs_explain_logged(struct cs_paper *paper, const struct cs_story *story,
                       const struct cs_record *record, const char *decided, const char *details)
{
    enum { MOST_CAUSES = 2, MOST_EARLIER = 3 }; /* for one screen */
    const struct explanation it = explanation_of(story, record);
    struct cs_arena *arena = story->arena;
    if (decided != nullptr) {
        cs_paper_text(paper, 0, CS_INK_PLAIN, decided);
    }
    if (it.line == nullptr) {
        cs_paper_text(paper, 0, CS_INK_BOLD,
                      cs_arena_printf(arena, "Record %" PRIu64 " follows from no line of a log.",
                                      record->seq));
        return;
    }
    print_answer(paper, &it);
    size_t left = print_lines(paper, &it, CAUSE, "Logged cause of the incident:",
                              details == nullptr ? SIZE_MAX : MOST_CAUSES);
    left += print_lines(
        paper, &it, EARLIER,
        cs_arena_printf(arena, "Earlier, about %s:", cs_story_name(record->subject)),
        details == nullptr ? SIZE_MAX : MOST_EARLIER);
    cs_paper_gap(paper);
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  "Logs show the order of events, not which one led to which. They may have gaps.");
    if (left > 0) {
        cs_paper_text(
            paper, 0, CS_INK_PLAIN,
            cs_arena_printf(arena, "%zu more line%s. Show all:", left, left == 1 ? "" : "s"));
        cs_screen_command(paper, details, "Add --details to the same command.");
    }
}

/* ---- JSON ---- */

void cs_explain_logged_json(struct cs_text *out, const struct cs_story *story,
                            const struct cs_record *record)
{
    static const char *const relations[] = {
        [EARLIER] = "earlier", [CAUSE] = "logged-cause", [EVIDENCE] = "evidence"};
    const struct explanation it = explanation_of(story, record);
    cs_text_puts(out, "{");
    cs_json_count(out, "event", record->seq);
    cs_json_begin(out, "chain", "[");
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *line = &story->trace->records[i];
        if (it.relations[i] == UNRELATED) {
            continue;
        }
        cs_json_begin(out, nullptr, "{");
        cs_json_count(out, "seq", line->seq);
        cs_json_integer(out, "t_us", line->t_us);
        cs_json_text(out, "kind", cs_kind_info(line->kind)->wire);
        cs_json_text(out, "subject", line->subject);
        cs_json_text(out, "text", line->to);
        cs_json_text(out, "fact", nullptr);
        cs_json_text(out, "relation", relations[it.relations[i]]);
        cs_json_text(out, "time", time_of(&it, line, true));
        cs_json_text(out, "node", writer_of(line));
        cs_json_text(out, "file", cs_story_name(line->from));
        cs_json_integer(out, "line", line->value);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}\n");
}
