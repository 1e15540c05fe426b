/* The other changes that an assessment considered, each with its price and its effect. */
#include <math.h>
#include <string.h>

#include "reports/assessment/layout.h"

/* The combination that has nothing but the upgrade; NULL: none was simulated. */
static const struct cs_combination *find_alone(const struct cs_assessment *assessment,
                                               const struct cs_upgrade *upgrade)
{
    for (size_t i = 0; i < assessment->n_tried; i++) {
        const struct cs_combination *it = assessment->tried[i];
        if (it->n_upgrades == 1 && cs_combination_has(it, upgrade)) {
            return it;
        }
    }
    return NULL;
}

/* In steps of 5, and never all of it. */
static size_t percent_saved(double before, double after)
{
    return 5 * (size_t)fmin(round(20 * (before - after) / before), 19);
}

/* The search simulates few years, so that a small difference may be chance. */
static const char *say_difference(const struct cs_assessment_summary *summary, size_t subject,
                                  const struct cs_combination *alone)
{
    const double least_share = 0.05;
    const struct cs_document *words = summary->words;
    double before = summary->assessment->before.combination->downtimes[subject].value;
    double after = alone->downtimes[subject].value;
    if (fabs(after - before) <= least_share * before || cs_rough(before) == cs_rough(after)) {
        return NULL;
    }
    return CS_SAID(
        words, after < before ? CS_T_ASSESS_SAVES : CS_T_ASSESS_ADDS,
        {"name", summary->subjects[subject].in_text},
        {"span", cs_say_apart(words->arena, before, after)},
        {"share", cs_doc_number(words, after < before ? percent_saved(before, after) : 0)});
}

/* NULL: it has no notable one. */
static const char *say_effect(const struct cs_assessment_summary *summary,
                              const struct cs_upgrade *upgrade)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_combination *alone = find_alone(assessment, upgrade);
    if (alone == NULL) {
        return cs_doc_fixed(words, upgrade->excluded != NULL ? CS_T_ASSESS_IS_EXCLUDED
                                                             : CS_T_ASSESS_NOT_ALONE);
    }
    const char *text = NULL;
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        text = cs_join(words, text, " ", say_difference(summary, s, alone));
    }
    return cs_join(words, text, " ",
                   cs_say_single_gains(summary, assessment->before.combination, alone, true));
}

static bool is_remedy(const struct cs_upgrade *upgrade, const char *id)
{
    return strcspn(upgrade->id, ":") == strlen(id) && strncmp(upgrade->id, id, strlen(id)) == 0;
}

static const char *say_no_effect(const struct cs_assessment_summary *summary,
                                 const struct cs_upgrade *upgrade)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const char **names = CS_NEW_ARRAY(words->arena, const char *, assessment->n_subjects + 1);
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        names[s] = summary->subjects[s].in_text;
    }
    if (!cs_assesses_recording(assessment) && is_remedy(upgrade, "standby")) {
        return cs_doc_fixed(words, CS_T_ASSESS_FOR_RECORDING);
    }
    const char *list = cs_say_series(words, names, assessment->n_subjects, CS_T_ASSESS_OR);
    /* A virtual machine does remove a cause, and its drawback names the one that it adds. */
    return cs_join(words, CS_SAID(words, CS_T_ASSESS_NO_EFFECT, {"list", list}), " ",
                   is_remedy(upgrade, "virtual-machine") ? upgrade->drawback : NULL);
}

static void add_option(struct cs_document *document, const struct cs_upgrade *upgrade,
                       const char *effect)
{
    cs_tell_cell(document, upgrade->title);
    cs_tell_cell(document, upgrade->price.text == NULL && upgrade->price.purchases > 0
                               ? cs_doc_fixed(document, CS_T_ASSESS_NO_PRICE)
                               : cs_say_price(document, &upgrade->price));
    cs_tell_cell(document, effect);
}

/* A short report leaves out the options that it has no effect for. */
static bool is_listed(const struct cs_assessment_layout *layout, const struct cs_upgrade *it)
{
    const struct cs_assessment *assessment = layout->summary->assessment;
    return !cs_combination_has(assessment->after.combination, it) &&
           (it->excluded != NULL ? strcmp(it->excluded, "forbidden") == 0
                                 : layout->is_terminal || layout->document->cover->is_full ||
                                       find_alone(assessment, it) != NULL);
}

static void add_table(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_ASSESS_OPTION), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_ADVICE_EFFECT), CS_ALIGN_START, 1}};
    bool has_estimates = false;
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    const struct cs_upgrade **useless = CS_NEW_ARRAY(document->arena, const struct cs_upgrade *,
                                                     assessment->n_upgrades + 1);
    size_t n_useless = 0;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        const struct cs_upgrade *it = &assessment->upgrades[i];
        if (!is_listed(layout, it)) {
            continue;
        }
        has_estimates = has_estimates || find_alone(assessment, it) != NULL;
        const char *effect = say_effect(summary, it);
        if (effect == NULL) {
            useless[n_useless++] = it;
        } else {
            add_option(document, it, effect);
        }
    }
    for (size_t i = 0; i < n_useless; i++) {
        add_option(document, useless[i], say_no_effect(summary, useless[i]));
    }
    if (!cs_doc_drop_if_empty(document) && has_estimates) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_ASSESS_OPTIONS_ARE));
    }
}

/* A reason may end with a hint in parentheses for who runs the program, which no customer needs. */
static const char *say_reason(const struct cs_assessment_layout *layout, const char *reason)
{
    const char *hint = strstr(reason, " (");
    bool has_hint = hint != NULL && strstr(hint, "--") != NULL;
    return has_hint && !layout->is_terminal
               ? cs_arena_text(layout->document->arena, reason, (size_t)(hint - reason))
               : reason;
}

/* A list for each reason. */
static void add_untried(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_not_tried *list = layout->summary->untried;
    size_t count = layout->summary->n_untried;
    const char **titles = CS_NEW_ARRAY(document->arena, const char *, count + 1);
    for (size_t i = 0; i < count; i++) {
        size_t alike = 0;
        bool is_first = true;
        for (size_t k = 0; k < count; k++) {
            if (strcmp(list[k].reason, list[i].reason) == 0) {
                titles[alike++] = list[k].title;
                is_first = is_first && k >= i;
            }
        }
        if (!is_first) {
            continue;
        }
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document, CS_T_ASSESS_UNTRIED,
                            {"count", cs_doc_number(document, alike)},
                            {"reason", say_reason(layout, list[i].reason)}));
        cs_doc_list(document);
        for (size_t k = 0; k < alike; k++) {
            cs_tell_cell(document, titles[k]);
        }
    }
}

void cs_assessment_add_options(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment *assessment = layout->summary->assessment;
    size_t count = layout->summary->n_untried;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        count += is_listed(layout, &assessment->upgrades[i]);
    }
    if (count > 0) {
        cs_doc_section(layout->document, "options", CS_T_ASSESS_OPTIONS);
        add_table(layout);
        add_untried(layout);
    }
}
