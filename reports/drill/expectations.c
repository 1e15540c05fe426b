/* The expectations of a drill in lists and tables. */
#include <string.h>

#include "language/english/drill.h"
#include "reports/drill/parts.h"

#define SAY CS_DRILL_SAY

enum cs_ink cs_drill_ink(enum cs_verdict verdict)
{
    return verdict == CS_VERDICT_FAIL   ? CS_INK_BAD
           : verdict == CS_VERDICT_PASS ? CS_INK_GOOD
                                        : CS_INK_DOUBT;
}

static void add_result(struct cs_document *document, const struct cs_polled_verdict *verdict)
{
    const enum cs_fixed_text failure = verdict->is_target ? CS_T_DRILL_MISSED : CS_T_DRILL_NOT_MET;
    cs_doc_add(document,
               cs_doc_fixed(document, verdict->verdict == CS_VERDICT_FAIL   ? failure
                                      : verdict->verdict == CS_VERDICT_PASS ? CS_T_DRILL_MET
                                                                            : CS_T_DRILL_OPEN),
               cs_drill_ink(verdict->verdict), 0);
}

/* The oracle's clause without the name of its subject; NULL if it does not begin with that name. */
static const char *predicate_of(const struct cs_polled_verdict *verdict)
{
    if (verdict->expect->subject == nullptr) {
        return nullptr;
    }
    const char *name = cs_story_name(verdict->expect->subject);
    const size_t length = strlen(name);
    return strncmp(verdict->expected, name, length) == 0 && verdict->expected[length] == ' '
               ? verdict->expected + length + 1
               : nullptr;
}

/* The oracle's words in the form that agrees with the service of the verdict. NULL if the verdict
 * is on something else, or the words need no such form. */
static const char *agreeing(const struct cs_document *document,
                            const struct cs_polled_verdict *verdict, const char *words)
{
    static const struct {
        const char *start;
        enum cs_fixed_text text;
    } forms[] = {{"is ", CS_T_DRILL_SERVICE_IS},
                 {"has ", CS_T_DRILL_SERVICE_HAS},
                 {"it was ", CS_T_DRILL_SERVICE_WAS}};
    const char *subject = verdict->expect->subject;
    if (words == nullptr || subject == nullptr || !cs_is_part(subject, CS_PT_CLIENT)) {
        return nullptr;
    }
    for (size_t i = 0; i < CS_LEN(forms); i++) {
        const size_t length = strlen(forms[i].start);
        if (strncmp(words, forms[i].start, length) == 0) {
            return SAY(document, forms[i].text, {"name", cs_story_name(subject)},
                       {"rest", words + length});
        }
    }
    return nullptr;
}

static const char *expected_text(const struct cs_document *document,
                                 const struct cs_polled_verdict *verdict)
{
    const char *text = agreeing(document, verdict, predicate_of(verdict));
    return text != nullptr ? text : cs_doc_without_types(document, verdict->expected);
}

static const char *found_text(const struct cs_document *document,
                              const struct cs_polled_verdict *verdict)
{
    const char *text = agreeing(document, verdict, verdict->found);
    return text != nullptr ? text : cs_doc_sentence(document, verdict->found);
}

static const char *problem_text(const struct cs_document *document,
                                const struct cs_polled_verdict *verdict)
{
    return SAY(document,
               verdict->verdict == CS_VERDICT_FAIL ? CS_T_DRILL_ITEM_FAILED : CS_T_DRILL_ITEM_OPEN,
               {"expected", expected_text(document, verdict)},
               {"found", found_text(document, verdict)});
}

const char *cs_drill_first_problem(const struct cs_document *document,
                                   const struct cs_measurement *measurement)
{
    const struct cs_polled_judgement *all = measurement->judgement;
    const enum cs_verdict worst = all->of[CS_VERDICT_FAIL] > 0 ? CS_VERDICT_FAIL
                                                               : CS_VERDICT_UNDECIDED;
    for (const struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        if (it->verdict == worst && it->is_watched && !it->fail_expected) {
            return problem_text(document, it);
        }
    }
    return nullptr;
}

void cs_drill_expectations(struct cs_document *document, const struct cs_measurement *measurement,
                           bool all)
{
    static const enum cs_verdict order[] = {CS_VERDICT_FAIL, CS_VERDICT_UNDECIDED, CS_VERDICT_PASS};
    const struct cs_polled_judgement *judgement = measurement->judgement;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DRILL_EXPECTED), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_DRILL_RESULT), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_DRILL_FOUND), CS_ALIGN_START, 2}};
    if (all) {
        cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    } else {
        cs_doc_list(document);
    }
    for (size_t k = 0; k < CS_LEN(order) - !all; k++) {
        for (const struct cs_polled_verdict *it = judgement->list;
             it < judgement->list + judgement->count; it++) {
            if (it->verdict != order[k] || !it->is_watched || (!all && it->fail_expected)) {
                continue;
            }
            if (all) {
                cs_doc_add(document, expected_text(document, it), CS_INK_PLAIN, 0);
                add_result(document, it);
                cs_doc_add(document, found_text(document, it), CS_INK_PLAIN, 0);
            } else {
                cs_doc_add(document, problem_text(document, it), cs_drill_ink(it->verdict), 0);
            }
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- Checks for the tester ---- */

/* What is expected of several subjects. */
struct check {
    const char *expected;
    const char **names;
    size_t n_names;
};

/* All recorders or control rooms of a service have one name. */
static const char *kind_of(const char *subject)
{
    return cs_is_part(subject, CS_PT_CLIENT) ? cs_client_types[cs_client_of(subject)].name
                                             : cs_story_name(subject);
}

static struct check *checks_of(struct cs_arena *arena, const struct cs_polled_judgement *all,
                               size_t *count)
{
    struct cs_map *seen = cs_map_new(arena, all->count + 1);
    struct cs_map *places = cs_map_new(arena, all->count + 1);
    struct check *checks = CS_NEW_ARRAY(arena, struct check, all->count + 1);
    *count = 0;
    for (const struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        if (it->is_watched) {
            continue;
        }
        const char *predicate = predicate_of(it);
        const char *expected = predicate == nullptr ? it->expected : predicate;
        struct check *check = &checks[cs_map_find(places, expected, (int64_t)*count)];
        if (check == &checks[*count]) {
            cs_map_put(places, expected, (int64_t)(*count)++);
            check->expected = expected;
        }
        const char *name = kind_of(it->expect->subject);
        const char *key = cs_arena_printf(arena, "%s %s", name, expected);
        if (predicate != nullptr && cs_map_find(seen, key, 0) == 0) {
            cs_map_put(seen, key, 1);
            CS_APPEND(arena, check->names, check->n_names) = name;
        }
    }
    return checks;
}

size_t cs_drill_check_count(struct cs_arena *arena, const struct cs_polled_judgement *judgement)
{
    size_t count;
    (void)checks_of(arena, judgement, &count);
    return count;
}

void cs_drill_hand_checks(struct cs_document *document, const struct cs_polled_judgement *judgement)
{
    enum { MOST_NAMES = 9 };
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DRILL_BY_HAND), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_DRILL_APPLIES_TO), CS_ALIGN_START, 3}};
    size_t count;
    const struct check *checks = checks_of(document->arena, judgement, &count);
    if (count > 0) {
        cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    }
    for (const struct check *it = checks; it < checks + count; it++) {
        struct cs_text names = {0};
        const size_t shown = it->n_names > MOST_NAMES ? MOST_NAMES - 1 : it->n_names;
        for (size_t i = 0; i < shown; i++) {
            cs_text_printf(&names, "%s%s", i == 0 ? "" : ", ", it->names[i]);
        }
        const char *text = cs_text_keep(document->arena, &names);
        cs_doc_add(document,
                   cs_doc_sentence(document, cs_doc_without_types(document, it->expected)),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   shown == it->n_names
                       ? text
                       : CS_DRILL_SAY(document, CS_T_DRILL_AND_MORE, {"names", text},
                                      {"count", cs_doc_number(document, it->n_names - shown)}),
                   CS_INK_PLAIN, 0);
    }
}
