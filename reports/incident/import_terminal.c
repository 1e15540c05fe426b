/* The first screen of `import`, and the same with nothing shortened. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/import.h"
#include "language/english/incident.h"
#include "language/screen.h"
#include "language/shell.h"
#include "reports/incident/clock.h"
#include "reports/incident/import_summary.h"
#include "reports/incident/layout.h"

/* On the first screen. */
enum { INCIDENTS = 10, WITH_CAUSES = 3, DURATIONS = 3, UNDATED = 3, PROBLEMS = 4, LINES = 28 };

struct screen {
    struct cs_document *document;
    const struct cs_import_summary *summary;
    const struct cs_log_words *words;
    bool details;
    bool is_tight; /* the first screen would be too long with more than one note of a type */
};

/* An empty line between two parts. */
static void begin_part(const struct screen *screen)
{
    if (screen->document->count > 0) {
        cs_doc_gap(screen->document);
    }
}

static void add_count(const struct screen *screen, enum cs_fixed_text text, size_t count)
{
    if (count > 0) {
        cs_doc_text(
            screen->document, CS_INK_FAINT,
            CS_LOG_SAY(screen->words, text, {"count", cs_log_number(screen->words, count)}));
    }
}

/* ---- The design ---- */

/* A period inside a name, between quotes or parentheses, ends no sentence. */
static const char *first_sentence(struct cs_arena *arena, const char *text)
{
    int depth = 0;
    bool is_quoted = false;
    for (const char *at = text; *at != '\0'; at++) {
        depth += (*at == '(') - (*at == ')');
        is_quoted ^= *at == '"';
        if (depth == 0 && !is_quoted && at[0] == '.' && at[1] == ' ' && at[2] >= 'A' &&
            at[2] <= 'Z') {
            return cs_arena_text(arena, text, (size_t)(at + 1 - text));
        }
    }
    return text;
}

/* Its beginning, which fits in two lines beside a label. */
static const char *two_lines(struct cs_arena *arena, const char *text)
{
    enum { MOST = 115 }; /* bytes */
    size_t length = MOST;
    if (strlen(text) <= MOST) {
        return text;
    }
    while (length > MOST / 2 && text[length] != ' ') {
        length--;
    }
    while (length > 0 && ((unsigned char)text[length] & 0xc0) == 0x80) {
        length--;
    }
    return cs_arena_printf(arena, "%.*s \xe2\x80\xa6", (int)length, text);
}

static const char *brief_note(const struct screen *screen, const struct cs_import_note *note)
{
    if (note->type == CS_IMPORT_FAILED_STEP) {
        return two_lines(screen->words->arena, first_sentence(screen->words->arena, note->text));
    }
    return note->type == CS_IMPORT_ATTENTION ? note->text
           : note->type == CS_IMPORT_MEASURED
               ? cs_log_fixed(screen->words, CS_T_IMPORT_MEASURED_BRIEF)
               : first_sentence(screen->words->arena, note->text);
}

/* The notes of one type, which begin at the place `first`. Returns where they end. */
static size_t add_notes(const struct screen *screen, size_t first)
{
    static const enum cs_fixed_text labels[] = {[CS_IMPORT_ATTENTION] = CS_T_IMPORT_ATTENTION,
                                                [CS_IMPORT_FAILED_STEP] = CS_T_IMPORT_FAILED_STEP,
                                                [CS_IMPORT_LEFT_OUT] = CS_T_IMPORT_LEFT_OUT,
                                                [CS_IMPORT_ASSUMED] = CS_T_ASSUMED_LABEL,
                                                [CS_IMPORT_MEASURED] = CS_T_MEASURED};
    static const size_t shown[] = {
        [CS_IMPORT_LEFT_OUT] = 3, [CS_IMPORT_ASSUMED] = 2, [CS_IMPORT_MEASURED] = 1};
    const struct cs_imported_design *design = screen->summary->report->design;
    enum cs_import_note_type type = design->notes[first].type;
    size_t end = first;
    while (end < design->n_notes && design->notes[end].type == type) {
        end++;
    }
    bool is_urgent = type == CS_IMPORT_ATTENTION || type == CS_IMPORT_FAILED_STEP;
    size_t room = screen->is_tight ? 1 : shown[type];
    size_t most = screen->details || is_urgent ? end : first + room;
    for (size_t i = first; i < end && i < most; i++) {
        const char *text = screen->details ? design->notes[i].text
                                           : brief_note(screen, &design->notes[i]);
        if (i + 1 == most && most < end && type != CS_IMPORT_MEASURED) {
            text = CS_LOG_SAY(screen->words, CS_T_IMPORT_MORE_NOTES, {"text", text},
                              {"count", cs_log_number(screen->words, end - most)});
        }
        cs_doc_add(screen->document, i == first ? cs_log_fixed(screen->words, labels[type]) : "",
                   CS_INK_FAINT, 0);
        cs_doc_add(screen->document, text, is_urgent ? CS_INK_DOUBT : CS_INK_PLAIN, 0);
    }
    return end;
}

static void add_design(const struct screen *screen)
{
    const struct cs_import_report *report = screen->summary->report;
    const struct cs_log_words *words = screen->words;
    const char *more = nullptr;
    cs_doc_text(screen->document, CS_INK_BOLD, screen->summary->design);
    cs_incident_add_text(screen->document,
                         report->readiness.role == nullptr ? CS_INK_PLAIN : CS_INK_BAD,
                         screen->summary->readiness);
    if (report->design->collected != nullptr) {
        more = CS_LOG_SAY(words, CS_T_IMPORT_COLLECTED, {"time", report->design->collected});
    }
    if (report->design_file != nullptr) {
        more = cs_log_joined(
            words, more, CS_LOG_SAY(words, CS_T_IMPORT_DESIGN_FILE, {"file", report->design_file}));
    }
    cs_incident_add_text(screen->document, CS_INK_PLAIN, more);
    cs_doc_facts(screen->document);
    for (size_t i = 0; i < report->design->n_notes;) {
        i = add_notes(screen, i);
    }
}

/* ---- The logs ---- */

static void add_durations(const struct screen *screen)
{
    struct cs_document *document = screen->document;
    const struct cs_import_summary *summary = screen->summary;
    size_t all = summary->report->durations.count;
    const char *title = CS_LOG_SAY(
        screen->words, summary->n_durations < all ? CS_T_IMPORT_LONGEST : CS_T_IMPORT_DURATION,
        {"shown", cs_log_number(screen->words, summary->n_durations)},
        {"count", cs_log_number(screen->words, all)});
    const struct cs_column columns[] = {
        {title, CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_MEDIAN), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_IMPORT_RANGE), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_IMPORT_OBSERVATIONS), CS_ALIGN_END, 0}};
    begin_part(screen);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_durations; i++) {
        const struct cs_duration_row *row = &summary->durations[i];
        cs_doc_add(document, row->text, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->median, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->range, CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_log_number(screen->words, row->of->count), CS_INK_PLAIN, 0);
    }
}

/* If all incidents are of one day, it stands in the head. */
static void add_incidents(const struct screen *screen)
{
    struct cs_document *document = screen->document;
    const struct cs_import_summary *summary = screen->summary;
    struct cs_log_words words = *screen->words;
    const char *zone = cs_zone_name(words.arena, words.zone_minutes);
    const char *day = cs_instant_day(words.arena, summary->incidents[0]->main->at,
                                     words.zone_minutes);
    words.day = day;
    for (size_t i = 1; i < summary->n_incidents && words.day != nullptr; i++) {
        cs_instant at = summary->incidents[i]->main->at;
        words.day = cs_same_text(day, cs_instant_day(words.arena, at, words.zone_minutes))
                        ? day
                        : nullptr;
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_NUMBER_COLUMN), CS_ALIGN_END, 0},
        {words.day != nullptr ? day : CS_LOG_SAY(&words, CS_T_IMPORT_WHEN, {"zone", zone}),
         CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_WHAT_HAPPENED), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_INTERRUPTION), CS_ALIGN_START, 2}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_incidents; i++) {
        const struct cs_incident *incident = summary->incidents[i];
        cs_doc_add(document, cs_doc_number(document, incident->number), CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_log_time(&words, incident->main->at), CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_incident_title(&words, incident),
                   incident == summary->worst ? CS_INK_BOLD : CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_incident_effect(&words, incident), CS_INK_PLAIN, 0);
    }
    add_count(screen, CS_T_IMPORT_MORE_INCIDENTS,
              summary->report->incidents.count - summary->n_incidents);
}

/* Of an excerpt with a few incidents, their causes are the answer. */
static void add_causes(const struct screen *screen)
{
    const struct cs_import_summary *summary = screen->summary;
    struct cs_log_words words = *screen->words;
    words.file_names = cs_log_short_names(words.arena, words.evidence);
    for (size_t i = 0; i < summary->n_incidents; i++) {
        const struct cs_incident *incident = summary->incidents[i];
        if (incident->n_causes > 0) {
            const char *label = CS_LOG_SAY(
                &words, summary->n_incidents == 1 ? CS_T_INCIDENT_CAUSE : CS_T_IMPORT_CAUSE_OF,
                {"number", cs_doc_number(screen->document, incident->number)});
            cs_doc_text(screen->document, CS_INK_PLAIN,
                        cs_arena_printf(words.arena, "%s: %s", label,
                                        cs_log_cause(&words, incident->causes[0])));
        }
    }
}

static const char *names_of(const struct screen *screen, const struct cs_problem_group *group)
{
    enum { FEW = 2 };
    struct cs_text text = {0};
    size_t shown = screen->details || group->count <= FEW + 1 ? group->count : FEW;
    for (size_t i = 0; i < shown; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : ", ", group->files[i]);
    }
    const char *names = cs_text_keep(screen->words->arena, &text);
    return shown == group->count
               ? names
               : CS_LOG_SAY(screen->words, CS_T_NAMES_AND_MORE, {"names", names},
                            {"count", cs_log_number(screen->words, group->count - shown)});
}

/* The last sentence of a problem if it says to run the collector; else NULL. */
static const char *collector_remedy(const char *problem)
{
    const char *remedy = strstr(problem, " Run \"clustersim import --collector");
    return remedy == nullptr ? nullptr : remedy + 1;
}

/* That remedy is said once, and not to someone who has run the collector. */
static void add_problems(const struct screen *screen)
{
    const struct cs_import_summary *summary = screen->summary;
    const struct cs_imported_design *design = summary->report->design;
    const char *remedy = nullptr;
    size_t omitted = 0;
    for (size_t i = 0; i < summary->n_problems; i++) {
        const struct cs_problem_group *group = &summary->problems[i];
        const char *problem = group->problem;
        const char *own = collector_remedy(problem);
        if (!screen->details && i >= PROBLEMS && summary->n_problems > PROBLEMS + 1) {
            omitted += group->count;
            continue;
        }
        if (own != nullptr && (remedy == nullptr || strcmp(own, remedy) == 0)) {
            problem = cs_arena_text(screen->words->arena, problem, (size_t)(own - 1 - problem));
            remedy = own;
        }
        cs_doc_text(screen->document, CS_INK_DOUBT,
                    CS_LOG_SAY(screen->words,
                               group->is_unread ? CS_T_IMPORT_NOT_READ : CS_T_IMPORT_PARTLY_READ,
                               {"files", names_of(screen, group)}, {"problem", problem}));
    }
    add_count(screen, CS_T_IMPORT_MORE_PROBLEMS, omitted);
    if (design == nullptr || design->collected == nullptr) {
        cs_incident_add_text(screen->document, CS_INK_PLAIN, remedy);
    }
}

static void add_undated(const struct screen *screen)
{
    const struct cs_log_words *words = screen->words;
    cs_doc_text(screen->document, CS_INK_PLAIN, cs_log_fixed(words, CS_T_IMPORT_UNDATED));
    cs_doc_steps(screen->document);
    for (size_t i = 0; i < screen->summary->n_undated; i++) {
        const struct cs_log_line *line = screen->summary->undated[i];
        cs_doc_add(screen->document, "-", CS_INK_PLAIN, 0);
        cs_doc_add(screen->document, cs_log_citation(words, line), CS_INK_PLAIN, 0);
    }
}

static void add_reading(const struct screen *screen)
{
    const struct cs_import_summary *summary = screen->summary;
    if (summary->counts == nullptr && summary->n_problems == 0) {
        return;
    }
    begin_part(screen);
    if (screen->details) {
        cs_log_add_files(screen->document, screen->words);
    }
    if (summary->offsets != nullptr) {
        const char *advice = cs_log_fixed(screen->words, CS_T_IMPORT_OFFSET_ADVICE);
        cs_doc_text(screen->document, CS_INK_PLAIN,
                    cs_log_joined(screen->words, summary->offsets,
                                  summary->has_assumed_offset ? advice : nullptr));
    }
    cs_incident_add_text(screen->document, CS_INK_PLAIN, summary->counts);
    add_problems(screen);
    if (summary->n_undated > 0) {
        add_undated(screen);
    }
}

/* ---- What to do next ---- */

static void print_next(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_import_report *report = screen->summary->report;
    const struct cs_incident *worst = screen->summary->worst;
    const struct cs_log_words *words = screen->words;
    if (worst == nullptr && report->design_file == nullptr) {
        return;
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  cs_log_fixed(words, screen->details ? CS_T_IMPORT_NEXT_ALL : CS_T_IMPORT_NEXT));
    if (report->design_file != nullptr) {
        struct cs_text command = {0};
        cs_text_puts(&command, "clustersim check ");
        cs_shell_word(&command, report->design_file, CS_SHELL_HERE);
        cs_screen_command(paper, command.bytes, cs_log_fixed(words, CS_T_IMPORT_NEXT_DESIGN));
        cs_text_free(&command);
    }
    if (worst != nullptr) {
        const char *number = cs_doc_number(screen->document, worst->number);
        cs_screen_command(paper,
                          cs_arena_printf(words->arena, "%s --incident %s --report incident.html",
                                          report->command, number),
                          CS_LOG_SAY(words, CS_T_IMPORT_NEXT_INCIDENT, {"number", number}));
    }
}

static void print_all(struct cs_paper *paper, const struct cs_import_report *report, bool details,
                      bool is_tight)
{
    /* A few more are shown rather than counted. */
    const struct cs_import_extent first = {
        report->incidents.count <= INCIDENTS + 4 ? SIZE_MAX : INCIDENTS, DURATIONS, UNDATED, true};
    static const struct cs_import_extent all = {SIZE_MAX, SIZE_MAX, CS_DOC_MOST_LINES, false};
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_import_summary *summary = cs_import_summary_make(arena, report,
                                                                     details ? &all : &first);
    const struct cs_cover cover = {.language = summary->words.language};
    struct cs_document document = {.arena = arena, .cover = &cover};
    const struct screen screen = {&document, summary, &summary->words, details, is_tight};
    if (report->design != nullptr) {
        add_design(&screen);
    } else if (report->copy != nullptr) {
        cs_doc_text(&document, CS_INK_PLAIN, summary->copy);
    } else if (report->no_design != nullptr) {
        cs_doc_text(&document, CS_INK_BAD,
                    CS_LOG_SAY(screen.words, CS_T_IMPORT_NO_DESIGN, {"why", report->no_design}));
    }
    begin_part(&screen);
    cs_doc_text(&document, summary->total.n_records > 0 ? CS_INK_BOLD : CS_INK_PLAIN,
                summary->headline);
    cs_incident_add_text(&document, CS_INK_PLAIN, summary->caveat);
    if (summary->n_incidents > 0) {
        add_incidents(&screen);
    }
    if (report->incidents.count <= WITH_CAUSES && report->design == nullptr) {
        add_causes(&screen);
    }
    if (summary->n_durations > 0) {
        add_durations(&screen);
    }
    add_reading(&screen);
    cs_document_print(paper, &document);
    print_next(paper, &screen);
    cs_arena_free(arena);
}

static bool is_too_long(const struct cs_paper *paper, const struct cs_import_report *report)
{
    struct cs_text text = {0};
    struct cs_paper trial = *paper;
    size_t count = 0;
    trial.out = &text;
    print_all(&trial, report, false, false);
    for (size_t i = 0; i < text.length; i++) {
        count += text.bytes[i] == '\n';
    }
    cs_text_free(&text);
    return count > LINES;
}

/* What a reader of one incident has to know of the rest. */
static void print_beside(struct cs_paper *paper, const struct cs_import_report *report)
{
    static const struct cs_import_extent nothing = {0};
    struct cs_arena *arena = cs_arena_new(CS_INCIDENT_MEMORY);
    const struct cs_import_summary *summary = cs_import_summary_make(arena, report, &nothing);
    const struct cs_log_words *words = &summary->words;
    struct cs_log_names unread = {0};
    const struct cs_log_file *last = nullptr;
    size_t failed = 0;
    for (size_t i = 0; i < report->evidence->n_files; i++) {
        if (report->evidence->files[i].problem != nullptr) {
            last = &report->evidence->files[i];
            cs_log_names_add(&unread, report->evidence->files[i].name);
        }
    }
    for (size_t i = 0; report->design != nullptr && i < report->design->n_notes; i++) {
        failed += report->design->notes[i].type == CS_IMPORT_FAILED_STEP;
    }
    if (report->incidents.count > 1) {
        bool is_worst = report->chosen->incident == summary->worst;
        cs_paper_text(paper, 0, CS_INK_FAINT,
                      CS_LOG_SAY(words, is_worst ? CS_T_IMPORT_CHOSEN_WORST : CS_T_IMPORT_CHOSEN,
                                 {"count", cs_log_number(words, report->incidents.count)}));
    }
    if (unread.count == 1) {
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      cs_arena_printf(arena, "%s: %s", last->name, last->problem));
    } else if (unread.count > 1) {
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      CS_LOG_SAY(words, CS_T_IMPORT_LACKS_FILES,
                                 {"files", cs_log_names_text(words, &unread)}));
    }
    if (failed > 0) {
        cs_paper_text(
            paper, 0, CS_INK_DOUBT,
            CS_LOG_SAY(words, CS_T_IMPORT_LACKS_STEPS, {"count", cs_log_number(words, failed)}));
    }
    if (report->design_file != nullptr) {
        cs_paper_text(paper, 0, CS_INK_PLAIN,
                      CS_LOG_SAY(words, CS_T_IMPORT_DESIGN_WRITTEN, {"file", report->design_file}));
    }
    cs_arena_free(arena);
}

void cs_import_print(struct cs_paper *paper, const struct cs_import_report *report, bool details)
{
    if (report->chosen == nullptr) {
        print_all(paper, report, details, !details && is_too_long(paper, report));
    } else {
        cs_incident_print(paper, report->chosen, details);
        print_beside(paper, report);
    }
}
