/* tests/cli/truth/checker.h: compares what the program says about a run with the run's trace. */
#ifndef CS_TEST_TRUTH_CHECKER_H
#define CS_TEST_TRUTH_CHECKER_H

#include "tests/cli/truth/facts.h"

enum format { TERMINAL, MARKDOWN, HTML, WORD, PDF_TEXT, FORMATS };

/* A command that prints the XML of a Word file's text, which isn't compressed. */
#define WORD_BODY "perl -0777 -ne 'print /<w:body>(.*)<.w:body>/s'"

/* A run, and all that the program said about it. */
struct evidence {
    const struct facts *facts;
    cJSON *json;
    const char *texts[FORMATS]; /* NULL: not asked for */
    /* A line for each untruth. It begins with its class: "time", "state", "diagram", "story",
     * "return", "unaffected", "met", "infrastructure", "pool" or "formats". */
    struct cs_text findings;
};

/* Runs `clustersim run ARGUMENTS` once, with a PDF if asked. The result is the arena's, but for
 * what evidence_free frees. */
struct evidence evidence_of(struct cs_arena *arena, const char *arguments, bool with_pdf);
void evidence_free(struct evidence *evidence);

/* All checks; returns the findings, "" if there are none. They last until the next call. */
const char *check_summary(struct evidence *evidence);

/* ---- For the checks ---- */

void check_events(struct evidence *evidence);
void check_services(struct evidence *evidence);
void check_story(struct evidence *evidence);
void check_diagram(struct evidence *evidence);
void check_infrastructure(struct evidence *evidence);
void check_formats(struct evidence *evidence);

/* Adds a finding unless `holds`. */
void require(struct evidence *evidence, bool holds, const char *format, ...) CS_PRINTF(3, 4);

/* "2:48", "1:02:48", "-5:00": a time of the run on the summary's clock. */
const char *clock_text(const struct evidence *evidence, int64_t at);

/* The text of a file, which must exist. */
const char *file_text(struct cs_arena *arena, const char *folder, const char *name);

/* Adds a finding for each format that lacks the text, however it is wrapped and decorated. */
void require_in_formats(struct evidence *evidence, const char *text);

/* The first duration in the text; 0: there is none. */
int64_t stated_span(const char *text);

/* Whether the first duration in the text ("1 h 2 min", "8.3 s") is `span`, rounded. */
bool states_span(const char *text, int64_t span);

/* Where a list such as "Still unavailable: A, B (1 of 2) and C." goes on behind the name; NULL: it
 * does not have it. */
const char *find_name(const char *list, const char *name);

#endif
