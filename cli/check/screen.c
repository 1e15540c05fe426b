/* cli/check/screen.c: the first screen of `clustersim check`. */
#include <string.h>

#include "cli/check/check.h"
#include "cli/paths.h"
#include "language/english/review.h"
#include "language/screen.h"
#include "reports/review/review_report.h"

struct screen {
    struct cs_arena *arena;
    const struct cs_design_review *const *reviews;
    size_t count, n_unread;
    size_t of[CS_PRIORITIES]; /* in all files */
};

void cs_check_counts(const size_t of[CS_PRIORITIES], bool all, struct cs_text *out)
{
    static const char *const names[CS_PRIORITIES] = {"error", "warning", "recommendation"};
    const char *comma = "";
    for (int i = 0; i < CS_PRIORITIES; i++) {
        if (all || of[i] > 0) {
            cs_text_printf(out, "%s%zu %s%s", comma, of[i], names[i], of[i] == 1 ? "" : "s");
            comma = ", ";
        }
    }
}

size_t cs_check_worst(const struct cs_design_review *const *reviews, size_t count)
{
    size_t worst = 0;
    for (size_t i = 1; i < count; i++) {
        for (int k = 0; k < CS_PRIORITIES; k++) {
            if (reviews[i]->of[k] != reviews[worst]->of[k]) {
                worst = reviews[i]->of[k] > reviews[worst]->of[k] ? i : worst;
                break;
            }
        }
    }
    return worst;
}

static void print_verdict(struct cs_paper *paper, const struct screen *screen)
{
    struct cs_text text = {0};
    size_t failed = 0;
    for (size_t i = 0; i < screen->count; i++) {
        failed += cs_review_fails(screen->reviews[i]);
    }
    bool passed = failed == 0 && screen->n_unread == 0;
    cs_text_puts(&text, passed ? "PASSED: " : "FAILED: ");
    if (failed > 0 && screen->of[CS_PRIORITY_ERROR] + screen->of[CS_PRIORITY_WARNING] == 0) {
        cs_text_puts(&text, "warnings about the input");
    } else if (screen->of[0] + screen->of[1] + screen->of[2] == 0) {
        cs_text_puts(&text, "no errors, warnings or recommendations");
    } else {
        cs_text_puts(&text, screen->of[CS_PRIORITY_ERROR] + failed == 0 ? "no errors, " : "");
        cs_check_counts(screen->of, false, &text);
    }
    if (screen->count == 1) {
        cs_text_printf(&text, " in %s", cs_path_settle(screen->arena, screen->reviews[0]->file));
    } else if (failed > 0) {
        cs_text_printf(&text, "; %zu of %zu files have errors%s", failed, screen->count,
                       screen->reviews[0]->is_strict ? " or warnings" : "");
    } else {
        cs_text_printf(&text, " in %zu files", screen->count);
    }
    if (screen->n_unread > 0) {
        cs_text_printf(&text, "; %zu file%s could not be checked", screen->n_unread,
                       screen->n_unread == 1 ? "" : "s");
    }
    cs_paper_text(paper, 0, passed ? CS_INK_GOOD : CS_INK_BAD, text.bytes);
    cs_text_free(&text);
}

/* "line 12", or where else the finding is. */
static const char *place_of(const struct screen *screen, const struct cs_design_finding *finding)
{
    if (strncmp(finding->file, "--", 2) == 0) { /* an option of the command */
        return finding->file;
    }
    return strcmp(finding->file, screen->reviews[0]->file) == 0
               ? cs_arena_printf(screen->arena, "line %u", (unsigned)finding->line)
               : cs_arena_printf(screen->arena, "%s:%u",
                                 cs_path_settle(screen->arena, finding->file),
                                 (unsigned)finding->line);
}

static void print_findings(struct cs_paper *paper, const struct screen *screen,
                           const struct cs_review_summary *summary)
{
    unsigned width = 0;
    for (size_t i = 0; i < summary->n_checks; i++) {
        unsigned columns = cs_paper_columns(summary->checks[i].numbers);
        width = summary->checks[i].is_key && columns > width ? columns : width;
    }
    for (size_t i = 0; i < summary->n_checks; i++) {
        const struct cs_review_item *item = &summary->checks[i];
        const struct cs_cell cells[] = {
            {item->numbers, width, CS_INK_FAINT},
            {cs_arena_printf(screen->arena, "%s, %s: %s. %s.", item->severity,
                             place_of(screen, item->first), item->found, item->to_do),
             0, CS_INK_PLAIN}};
        if (item->is_key) {
            cs_paper_row(paper, 2, cells, CS_LEN(cells));
        }
    }
    if (summary->left_out != nullptr) {
        cs_paper_text(paper, 2, CS_INK_PLAIN, summary->left_out);
    }
}

void cs_check_print_accepted(struct cs_paper *paper, struct cs_arena *arena,
                             const struct cs_design_review *review)
{
    for (const struct cs_design_check *it = review->checks; it < review->checks + review->n_checks;
         it++) {
        if (it->accepted != nullptr) {
            cs_paper_text(
                paper, 0, CS_INK_PLAIN,
                it->n_accepted > 0
                    ? cs_arena_printf(arena, "Accepted: %s (%s)", it->id, it->accepted)
                    : cs_arena_printf(arena,
                                      "%s has no finding to accept. Remove it from \"Accepted\".",
                                      it->id));
        }
    }
}

static void print_review(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_design_review *review = screen->reviews[0];
    const struct cs_review_summary *summary = cs_review_summary_make(
        screen->arena, cs_language_find("en"), review);
    if (review->n_findings > 0) {
        cs_paper_gap(paper);
        cs_paper_text(paper, 0, summary->tone,
                      CS_FILLED(screen->arena, cs_language_find("en"), CS_T_REVIEW_FIRST,
                                {"headline", summary->headline}));
        print_findings(paper, screen, summary);
    }
    cs_check_print_accepted(paper, screen->arena, review);
    if (summary->unknown != nullptr) {
        cs_paper_text(paper, 0, CS_INK_DOUBT, summary->unknown);
    }
    cs_paper_text(
        paper, 0, CS_INK_PLAIN,
        cs_arena_printf(
            screen->arena,
            "Checks: %zu passed, as of %s. Not checked: targets, load, retention%s. Assumed "
            "values: %zu",
            review->passed, review->date,
            review->lacks_xprotect ? "" : ", Milestone's list of supported software",
            review->n_assumed));
}

/* Prints the counts of the `most` worst files. */
static void print_files(struct cs_paper *paper, const struct screen *screen, size_t most)
{
    const struct cs_design_review **files = CS_NEW_ARRAY(
        screen->arena, const struct cs_design_review *, screen->count);
    memcpy(files, screen->reviews, screen->count * sizeof *files);
    cs_paper_text(paper, 2, CS_INK_FAINT, "Errors  Warnings  Recommendations");
    for (size_t i = 0; i < screen->count && i < most; i++) {
        size_t worst = i + cs_check_worst(&files[i], screen->count - i);
        const struct cs_design_review *file = files[worst];
        memmove(&files[i + 1], &files[i], (worst - i) * sizeof *files);
        files[i] = file;
        const char *counts = cs_arena_printf(screen->arena, "%6zu  %8zu  %15zu", file->of[0],
                                             file->of[1], file->of[2]);
        const struct cs_cell cells[] = {
            {counts, cs_paper_columns(counts), CS_INK_PLAIN},
            {cs_path_settle(screen->arena, file->file), 0, CS_INK_PLAIN}};
        cs_paper_row(paper, 2, cells, CS_LEN(cells));
    }
    if (screen->count > most) {
        cs_paper_text(paper, 2, CS_INK_PLAIN,
                      cs_arena_printf(screen->arena, "and %zu more file%s", screen->count - most,
                                      screen->count - most == 1 ? "" : "s"));
    }
}

void cs_check_screen(struct cs_paper *paper, struct cs_arena *arena,
                     const struct cs_design_review *const *reviews, size_t count, size_t n_unread,
                     const char *details)
{
    enum { MOST_FILES = 10 };
    struct screen screen = {
        .arena = arena, .reviews = reviews, .count = count, .n_unread = n_unread};
    for (size_t i = 0; i < count; i++) {
        for (int k = 0; k < CS_PRIORITIES; k++) {
            screen.of[k] += reviews[i]->of[k];
        }
    }
    print_verdict(paper, &screen);
    if (count > 1) {
        cs_paper_gap(paper);
        print_files(paper, &screen, MOST_FILES);
        cs_paper_gap(paper);
    } else {
        print_review(paper, &screen);
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  count > 1 ? "Show all details of the first file:" : "Show all details:");
    cs_screen_command(paper, details, "Add --details to the same command.");
}
