/* Designs side by side. */
#include <math.h>
#include <string.h>

#include "reports/campaigns/architectures/layout.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/campaigns/verdicts.h"

enum { ROUGHLY = 12, OTHERS_MOST = 6, LETTERS = 26 };

const char *cs_design_letter(struct cs_arena *arena, size_t design)
{
    return design < LETTERS ? cs_arena_printf(arena, "%c", (char)('A' + (int)design))
                            : cs_say_whole(arena, design + 1);
}

const char *cs_design_title(const struct cs_sizing_comparison *comparison, size_t design)
{
    const char *title = comparison->titles == NULL ? NULL : comparison->titles[design];
    return title == NULL ? comparison->labels[design] : title;
}

const char *cs_design_label(const struct cs_document *document,
                            const struct cs_sizing_comparison *comparison, size_t design)
{
    return CS_SAID(document, CS_T_SIZE_LABEL, {"letter", cs_design_letter(document->arena, design)},
                   {"name", cs_design_title(comparison, design)});
}

const char **cs_lettered_verdicts(struct cs_arena *arena, const struct cs_language *language,
                                  const struct cs_sizing_comparison *comparison)
{
    struct cs_sizing_comparison lettered = *comparison;
    lettered.labels = CS_NEW_ARRAY(arena, const char *, comparison->n_designs);
    for (size_t i = 0; i < comparison->n_designs; i++) {
        lettered.labels[i] = cs_design_letter(arena, i);
    }
    return cs_verdicts(arena, language, &lettered);
}

/* A difference is good or bad only when all that it may be is, and it matters. */
static enum cs_ink ink_of(enum cs_sizing_means means)
{
    return means == CS_MEANS_LESS   ? CS_INK_GOOD
           : means == CS_MEANS_MORE ? CS_INK_BAD
                                    : CS_INK_PLAIN;
}

bool cs_sizing_differs(const struct cs_sizing_comparison *comparison,
                       const struct cs_sizing_difference *difference, size_t design)
{
    return ink_of(cs_sizing_means_of(comparison, difference, design)) != CS_INK_PLAIN;
}

int64_t cs_change_unit(const struct cs_estimate *change)
{
    double size = change->known ? fmax(fabs(change->low), fabs(change->high)) : fabs(change->value);
    return cs_unit_for(size, ROUGHLY);
}

const char *cs_say_design_change(const struct cs_document *document,
                                 const struct cs_sizing_comparison *comparison,
                                 const struct cs_sizing_difference *difference, size_t design)
{
    const struct cs_estimate *change = &difference->less_us[design];
    if (!cs_sizing_differs(comparison, difference, design)) {
        return cs_say_change(document, change->value, cs_change_unit(change));
    }
    const char *subject = difference->subject;
    return cs_arena_printf(
        document->arena, "%s%s", change->value < 0 ? "-" : "+",
        cs_say_apart(document->arena,
                     cs_sizing_find(comparison->designs[0], subject)->downtime_us.value,
                     cs_sizing_find(comparison->designs[design], subject)->downtime_us.value));
}

/* The confidence interval of a difference: no more exactly than it is worth. */
static const char *say_bounds(const struct cs_document *document,
                              const struct cs_sizing_comparison *comparison,
                              const struct cs_sizing_difference *difference, size_t design)
{
    const struct cs_estimate *change = &difference->less_us[design];
    int64_t unit = cs_change_unit(change);
    if (!cs_sizing_differs(comparison, difference, design)) {
        return CS_SAID(document, CS_T_SIZE_FROM_TO,
                       {"low", cs_say_change(document, change->low, unit)},
                       {"high", cs_say_change(document, change->high, unit)});
    }
    const struct cs_sizing_service *const services[2] = {
        cs_sizing_find(comparison->designs[0], difference->subject),
        cs_sizing_find(comparison->designs[design], difference->subject)};
    const struct cs_said said = cs_say_saving(document->arena, services, change);
    bool less = change->value < 0;
    const char *sign = less ? "-" : "+";
    return CS_SAID(
        document, CS_T_SIZE_FROM_TO,
        {"low", cs_arena_printf(document->arena, "%s%s", sign, less ? said.high : said.low)},
        {"high", cs_arena_printf(document->arena, "%s%s", sign, less ? said.low : said.high)});
}

static void add_design(struct cs_document *document, const struct cs_sizing_comparison *comparison,
                       const struct cs_sizing_difference *difference, size_t design, bool is_plain)
{
    struct cs_arena *arena = document->arena;
    const struct cs_sizing_service *service = cs_sizing_find(comparison->designs[design],
                                                             difference->subject);
    cs_tell_cell(document, cs_design_label(document, comparison, design));
    if (service == NULL) {
        for (int i = 0; i < 3; i++) {
            cs_tell_cell(document, "");
        }
    } else {
        cs_tell_available(document, service);
    }
    if (design == 0) {
        for (int i = is_plain; i < 2; i++) {
            cs_tell_cell(document, "");
        }
        return;
    }
    enum cs_sizing_means means = cs_sizing_means_of(comparison, difference, design);
    /* with its bounds in the same cell: a terminal has no room for another column */
    cs_doc_add(document,
               !difference->less_us[design].known
                   ? "?"
                   : cs_arena_printf(arena, "%s (%s)",
                                     cs_say_design_change(document, comparison, difference, design),
                                     say_bounds(document, comparison, difference, design)),
               ink_of(means), 0);
    if (is_plain) {
        return;
    }
    cs_tell_cell(document,
                 means == CS_MEANS_UNKNOWN
                     ? "?"
                     : CS_SAID(document, CS_T_SIZE_TIMES_BETTER,
                               {"better", cs_say_whole(arena, difference->better[design])},
                               {"worse", cs_say_whole(arena, difference->worse[design])}));
}

static void tell_difference(struct cs_document *document,
                            const struct cs_sizing_comparison *comparison,
                            const struct cs_sizing_difference *difference, bool is_plain)
{
    is_plain = is_plain || difference->better == NULL;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_A_DESIGN), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SIZE_AVAILABLE), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_DOWN_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_CHANGE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SIZE_BETTER), CS_ALIGN_START, 1}};
    cs_doc_table(document, cs_sizing_name(document, difference->subject), columns,
                 CS_LEN(columns) - is_plain);
    for (size_t i = 0; i < comparison->n_designs; i++) {
        add_design(document, comparison, difference, i, is_plain);
    }
}

size_t cs_sizing_first_difference(const struct cs_sizing_comparison *comparison)
{
    const struct cs_sizing_service *headline = cs_sizing_headline(comparison->designs[0]);
    for (size_t i = 0; headline != NULL && i < comparison->n_differences; i++) {
        if (strcmp(comparison->differences[i].subject, headline->subject) == 0) {
            return i;
        }
    }
    return 0;
}

/* Each subject has a table of all designs. */
static bool has_table(const struct cs_sizing_comparison *comparison, size_t index)
{
    const struct cs_sizing *first = comparison->designs[0];
    return cs_is_subject(first, cs_sizing_find(first, comparison->differences[index].subject));
}

static bool differs_anywhere(const struct cs_sizing_comparison *comparison, size_t index)
{
    bool differs = false;
    for (size_t i = 1; i < comparison->n_designs; i++) {
        differs = differs || cs_sizing_differs(comparison, &comparison->differences[index], i);
    }
    return differs;
}

/* What else differs, by how much, in each of the designs `from` … `to` - 1; with bounds where there
 * is but one. */
static void tell_others(struct cs_document *document, const struct cs_sizing_comparison *comparison,
                        size_t first, size_t from, size_t to)
{
    struct cs_column columns[OTHERS_MOST + 2] = {
        {cs_doc_fixed(document, CS_T_SIZE_OTHERS_DIFFER), CS_ALIGN_START, 1}};
    bool pair = comparison->n_designs == 2;
    for (size_t i = from; i < to; i++) {
        const char *letter = i < LETTERS
                                 ? cs_arena_printf(document->arena, "%c", (char)('A' + (int)i))
                                 : comparison->labels[i];
        columns[1 + i - from] = (struct cs_column){
            pair ? cs_doc_fixed(document, CS_T_SIZE_CHANGE) : letter, CS_ALIGN_END, 0};
    }
    columns[2] = pair ? (struct cs_column){cs_doc_fixed(document, CS_T_SIZE_CHANGE_BETWEEN),
                                           CS_ALIGN_START, 0}
                      : columns[2];
    cs_doc_table(document, NULL, columns, 1 + to - from + pair);
    for (size_t i = 0; i < comparison->n_differences; i++) {
        const struct cs_sizing_difference *difference = &comparison->differences[i];
        if (i == first || has_table(comparison, i) || !differs_anywhere(comparison, i)) {
            continue;
        }
        cs_tell_cell(document, cs_sizing_name(document, difference->subject));
        for (size_t j = from; j < to; j++) {
            bool is_told = pair || cs_sizing_differs(comparison, difference, j);
            cs_doc_add(document,
                       is_told ? cs_say_design_change(document, comparison, difference, j) : "",
                       ink_of(cs_sizing_means_of(comparison, difference, j)), 0);
            if (pair) {
                cs_tell_cell(document, say_bounds(document, comparison, difference, j));
            }
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* Of what is the same in all designs, the names are enough. */
static void tell_equals(struct cs_document *document, const struct cs_sizing_comparison *comparison,
                        size_t first)
{
    struct cs_text names = {0};
    for (size_t i = 0; i < comparison->n_differences; i++) {
        if (i != first && !has_table(comparison, i) && !differs_anywhere(comparison, i)) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ",
                           cs_sizing_name(document, comparison->differences[i].subject));
        }
    }
    if (names.length > 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document, CS_T_SIZE_EQUAL, {"names", names.bytes}));
    }
    cs_text_free(&names);
}

static void tell_differences(struct cs_document *document,
                             const struct cs_sizing_comparison *comparison,
                             const struct cs_sizing_wish *wish)
{
    size_t first = cs_sizing_first_difference(comparison);
    bool all = wish->detail == CS_DETAIL_ALL;
    if (comparison->n_differences == 0 || comparison->n_designs == 1) {
        return;
    }
    cs_doc_section(document, "designs", CS_T_SIZE_COMPARED);
    cs_tell_picture(document, wish, CS_DRAWING_DIFFERENCES);
    tell_difference(document, comparison, &comparison->differences[first],
                    cs_is_for_customer(wish));
    for (size_t i = 0; i < comparison->n_differences; i++) {
        if (i != first && (all || has_table(comparison, i))) {
            tell_difference(document, comparison, &comparison->differences[i],
                            cs_is_for_customer(wish));
        }
    }
    if (!all) {
        for (size_t i = 1; i < comparison->n_designs; i += OTHERS_MOST) {
            size_t end = i + OTHERS_MOST;
            tell_others(document, comparison, first, i,
                        end < comparison->n_designs ? end : comparison->n_designs);
        }
        tell_equals(document, comparison, first);
    }
    cs_doc_text(
        document, CS_INK_FAINT,
        CS_SAID(document, cs_is_for_customer(wish) ? CS_T_SIZE_PAIRED_PLAIN : CS_T_SIZE_PAIRED,
                {"count", cs_say_whole(document->arena, comparison->designs[0]->replications)}));
    cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_UNCLEAR));
    cs_tell_picture(document, wish, CS_DRAWING_LENGTHS);
}

static void tell_details(struct cs_document *document,
                         const struct cs_sizing_comparison *comparison)
{
    const char **verdicts = cs_lettered_verdicts(document->arena, document->cover->language,
                                                 comparison);
    cs_doc_section(document, "details", CS_T_FRONT_DETAILS);
    for (size_t i = 1; i < comparison->n_designs; i++) {
        cs_doc_text(document, CS_INK_PLAIN, verdicts[i - 1]);
    }
    for (size_t i = 0; i < comparison->n_designs; i++) {
        cs_tell_errors(document, comparison->designs, i, cs_design_title(comparison, i));
    }
    cs_tell_targets(document, comparison->designs, comparison->n_designs);
}

/* "one server, two nodes" or, where a title has no room for that, "10 designs". */
static const char *all_labels(struct cs_arena *arena, const struct cs_sizing_comparison *comparison,
                              const struct cs_language *language)
{
    enum { COLUMNS = 60 }; /* in a title of two lines */
    struct cs_text text = {0};
    for (size_t i = 0; i < comparison->n_designs; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : ", ", cs_design_title(comparison, i));
    }
    const char *labels = cs_text_keep(arena, &text);
    return cs_paper_columns(labels) <= COLUMNS
               ? labels
               : CS_FILLED(arena, language, CS_T_FRONT_SO_MANY,
                           {"count", cs_say_whole(arena, comparison->n_designs)});
}

static bool has_failure(const struct cs_sizing *sizing, const struct cs_sizing_process *process)
{
    for (size_t i = 0; i < sizing->n_processes; i++) {
        const struct cs_sizing_process *other = &sizing->processes[i];
        bool mended = process->repair != NULL && other->repair != NULL
                          ? strcmp(process->repair, other->repair) == 0
                          : process->repair == other->repair;
        if (strcmp(process->name, other->name) == 0 && strcmp(process->every, other->every) == 0 &&
            mended) {
            return true;
        }
    }
    return false;
}

/* The first design, without the failures that only others have a rate for. */
static const struct cs_sizing *first_alone(struct cs_arena *arena,
                                           const struct cs_sizing_comparison *comparison)
{
    const struct cs_sizing *first = comparison->designs[0];
    struct cs_sizing *own = CS_COPY_ARRAY(arena, first, 1);
    own->processes = CS_NEW_ARRAY(arena, struct cs_sizing_process, first->n_processes + 1);
    own->n_processes = 0;
    for (size_t p = 0; p < first->n_processes; p++) {
        const struct cs_sizing_process *it = &first->processes[p];
        if (cs_has_rate(it) ||
            !cs_kind_has_rate(comparison->designs, comparison->n_designs, it->kind_title)) {
            own->processes[own->n_processes++] = *it;
        }
    }
    return own;
}

/* The failures of the first design, and what each other has beyond them. */
static void tell_failures(struct cs_document *document,
                          const struct cs_sizing_comparison *comparison,
                          const struct cs_sizing_wish *wish)
{
    cs_tell_processes(document, first_alone(document->arena, comparison), wish);
    for (size_t i = 1; i < comparison->n_designs; i++) {
        struct cs_sizing own = {0};
        own.processes = CS_NEW_ARRAY(document->arena, struct cs_sizing_process,
                                     comparison->designs[i]->n_processes + 1);
        for (size_t p = 0; p < comparison->designs[i]->n_processes; p++) {
            const struct cs_sizing_process *process = &comparison->designs[i]->processes[p];
            if (cs_has_rate(process) && !has_failure(comparison->designs[0], process)) {
                own.processes[own.n_processes++] = *process;
            }
        }
        if (own.n_processes > 0) {
            cs_tell_more_processes(document, &own, wish,
                                   CS_SAID(document, CS_T_SIZE_PROCESSES_ALSO,
                                           {"name", cs_design_label(document, comparison, i)}));
        }
    }
    cs_tell_left_out(document, comparison->designs, comparison->n_designs,
                     cs_is_for_customer(wish));
}

static void tell_rest(struct cs_document *document, const struct cs_sizing_comparison *comparison,
                      const struct cs_sizing_wish *wish)
{
    tell_differences(document, comparison, wish);
    tell_failures(document, comparison, wish);
    cs_tell_method(document, comparison->designs, comparison->n_designs, wish);
    cs_tell_notes(document,
                  cs_sizing_whole(document->arena, comparison->designs, comparison->n_designs));
    cs_tell_commands(document, comparison->designs, comparison->n_designs);
}

static struct cs_document *tell_architectures(struct cs_arena *arena,
                                              const struct cs_sizing_comparison *comparison,
                                              const struct cs_sizing_wish *wish)
{
    struct cs_document *document = cs_sizing_document(arena, wish, CS_T_WAYS_TITLE,
                                                      comparison->architectures->title);

    if (wish->detail == CS_DETAIL_QUIET) {
        cs_tell_way_choice(document, comparison->architectures);
        cs_tell_optional(document, CS_INK_PLAIN,
                         cs_say_way_certainty(document, comparison->architectures));
    } else if (wish->detail == CS_DETAIL_NORMAL) {
        cs_tell_ways_briefly(document, comparison);
    } else {
        cs_tell_ways(document, comparison, wish->pictured == NULL);
        if (cs_wants_appendix(wish)) {
            cs_doc_part(document, cs_doc_fixed(document, CS_T_FRONT_APPENDIX));
            tell_rest(document, comparison, wish);
        }
    }
    return document;
}

struct cs_document *cs_tell_comparison(struct cs_arena *arena,
                                       const struct cs_sizing_comparison *comparison,
                                       const struct cs_sizing_wish *wish)
{
    CS_ASSERT(comparison->n_designs > 0);
    if (comparison->architectures != NULL) {
        return tell_architectures(arena, comparison, wish);
    }
    struct cs_document *document = cs_sizing_document(
        arena, wish, CS_T_SIZE_COMPARISON_TITLE,
        all_labels(arena, comparison, wish->cover->language));
    const struct cs_comparison_summary *summary = cs_summarize_comparison(document, comparison);
    cs_tell_comparison_verdict(document, summary);
    if (wish->detail == CS_DETAIL_QUIET) {
        if (summary->is_compared) {
            cs_tell_targets(document, comparison->designs, comparison->n_designs);
        }
        return document;
    }
    if (summary->is_compared) {
        cs_tell_comparison_summary(document, summary);
    }
    if (cs_end_first_screen(document)) {
        return document;
    }
    if (summary->is_compared) {
        cs_tell_comparison_reasons(document, summary);
    }
    if (summary->is_compared && cs_wants_appendix(wish)) {
        cs_doc_part(document, cs_doc_fixed(document, CS_T_FRONT_APPENDIX));
        tell_details(document, comparison);
        tell_rest(document, comparison, wish);
        return document;
    }
    if (summary->is_compared && !wish->cover->is_short) {
        tell_failures(document, comparison, wish);
    }
    cs_tell_commands(document, comparison->designs, comparison->n_designs);
    return document;
}
