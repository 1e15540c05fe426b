/* cli/test/random/screen.c: the first screen of `clustersim test --random`. */
#include <inttypes.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/test/random/random.h"
#include "language/screen.h"
#include "reports/document/document.h"

enum { WORST = 5 };

struct screen {
    struct cs_arena *arena;
    const struct cs_random_result *result;
    const struct cs_random_kind *worst[WORST]; /* the most frequent first */
    size_t n_worst, count;                     /* those that are printed, and all */
    const char *details;
};

/* Failures, and excepted rules that were violated too often. */
static bool counts(const struct cs_random_result *result, const struct cs_random_kind *kind)
{
    return kind->first.excepted ? cs_random_is_exceeded(result, kind)
                                : !cs_random_is_known(result, kind);
}

static void find_worst(struct screen *screen)
{
    for (size_t i = 0; i < screen->result->n_kinds; i++) {
        const struct cs_random_kind *kind = &screen->result->kinds[i];
        if (!counts(screen->result, kind)) {
            continue;
        }
        size_t place = screen->n_worst;
        while (place > 0 && screen->worst[place - 1]->count < kind->count) {
            place--;
        }
        screen->n_worst += screen->n_worst < WORST;
        for (size_t k = screen->n_worst; k > place + 1; k--) {
            screen->worst[k - 1] = screen->worst[k - 2];
        }
        if (place < WORST) {
            screen->worst[place] = kind;
        }
        screen->count++;
    }
}

static void print_kind(struct cs_paper *paper, const struct screen *screen,
                       const struct cs_random_kind *kind)
{
    const struct cs_exception *exception = cs_trial_exception(kind->first.what);
    const char *limit = kind->first.excepted && exception != nullptr
                            ? cs_arena_printf(screen->arena, " (limit: %" PRIu64 ")",
                                              cs_random_limit(screen->result, exception))
                            : "";
    cs_paper_text(paper, 2, CS_INK_BOLD,
                  cs_arena_printf(screen->arena,
                                  "%s: %" PRIu64 " scenario%s%s, first with seed %" PRIu64,
                                  kind->first.what, kind->count, kind->count == 1 ? "" : "s", limit,
                                  kind->seed));
    const struct cs_document document = {.arena = screen->arena};
    const char *sentence = cs_random_sentence(screen->arena, &kind->first);
    cs_paper_text(paper, 4, CS_INK_PLAIN,
                  cs_doc_sentence(&document, cs_doc_without_types(&document, sentence)));
}

static void print_coverage(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_random_result *result = screen->result;
    cs_paper_text(paper, 2, CS_INK_FAINT,
                  cs_arena_printf(screen->arena,
                                  "Covered: %zu of %d situations, %zu of %zu state machine "
                                  "transitions",
                                  (size_t)CS_PROBES - cs_random_unreached(result), CS_PROBES,
                                  result->n_rows - cs_random_untaken(result), result->n_rows));
}

static void print_command(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_random_kind *first = screen->n_worst == 0 ? nullptr : screen->worst[0];
    struct cs_text command = {0};
    if (first == nullptr) {
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Show all details:");
        cs_text_puts(&command, screen->details);
    } else {
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Repeat the first failure with all details:");
        if (first->kept != nullptr) {
            cs_random_rerun(&command, first);
        } else {
            cs_random_replay(&command, first->seed,
                             first->first.excepted || cs_random_is_strict(&first->first));
        }
        cs_text_puts(&command, " --details");
    }
    cs_screen_command(paper, command.bytes, "Add --details to the same command.");
    cs_text_free(&command);
}

static void print_screen(struct cs_paper *paper, const struct screen *screen)
{
    struct cs_text verdict = {0};
    bool passed = cs_random_status(screen->result) == CS_EXIT_HELD && !screen->result->unwritten;
    cs_random_answer(&verdict, screen->result);
    cs_paper_text(paper, 0, passed ? CS_INK_GOOD : CS_INK_BAD, verdict.bytes);
    cs_text_free(&verdict);
    print_coverage(paper, screen);
    if (screen->n_worst > 0) {
        cs_paper_gap(paper);
    }
    for (size_t i = 0; i < screen->n_worst; i++) {
        print_kind(paper, screen, screen->worst[i]);
    }
    if (screen->count > screen->n_worst) {
        cs_paper_text(paper, 2, CS_INK_PLAIN,
                      cs_arena_printf(screen->arena,
                                      "and %zu more kinds of failure (--details lists all)",
                                      screen->count - screen->n_worst));
    }
    if (screen->n_worst > 0) {
        cs_paper_gap(paper);
    }
    print_command(paper, screen);
}

void cs_random_screen(struct cs_paper *paper, struct cs_arena *arena,
                      const struct cs_random_result *result, const char *details)
{
    struct screen screen = {.arena = arena, .result = result, .details = details};
    find_worst(&screen);
    print_screen(paper, &screen);
}
