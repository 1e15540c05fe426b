/* The other changes that an assessment considered, each with its price and its effect. */
#include <math.h>
#include <string.h>

#include "language/english/advice.h"
#include "language/english/assessment.h"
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
    return nullptr;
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
        return nullptr;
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
    if (alone == nullptr) {
        return cs_doc_fixed(words, upgrade->excluded != nullptr ? CS_T_ASSESS_IS_EXCLUDED
                                                                : CS_T_ASSESS_NOT_ALONE);
    }
    const char *text = nullptr;
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        text = cs_join(words, text, " ", say_difference(summary, s, alone));
    }
    return cs_join(words, text, " ",
                   cs_say_single_gains(summary, assessment->before.combination, alone, true));
}

/* Whether the option alone is estimated to do anything for a subject or a limit. */
static bool helps(const struct cs_assessment_summary *summary, const struct cs_upgrade *upgrade)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_combination *before = assessment->before.combination;
    const struct cs_combination *alone = find_alone(assessment, upgrade);
    bool does = alone != nullptr && cs_say_single_gains(summary, before, alone, true) != nullptr;
    for (size_t s = 0; alone != nullptr && s < assessment->n_subjects; s++) {
        does = does || (alone->downtimes[s].value < before->downtimes[s].value &&
                        say_difference(summary, s, alone) != nullptr);
    }
    return does;
}

static const char *say_no_effect(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const size_t count = summary->assessment->n_subjects;
    const char **names = CS_NEW_ARRAY(words->arena, const char *, count + 1);
    for (size_t s = 0; s < count; s++) {
        names[s] = summary->subjects[s].in_text;
    }
    return CS_SAID(words, CS_T_ASSESS_NO_EFFECT,
                   {"list", cs_say_series(words, names, count, CS_T_ASSESS_OR)});
}

/* Whether fewer purchases of the same thing have the same effect, as with a smaller pool. */
static bool is_oversized(const struct cs_assessment_summary *summary,
                         const struct cs_upgrade *upgrade)
{
    const struct cs_assessment *assessment = summary->assessment;
    const size_t length = strcspn(upgrade->id, ":");
    bool is = false;
    for (const struct cs_upgrade *it = assessment->upgrades;
         it < assessment->upgrades + assessment->n_upgrades; it++) {
        is = is || (strncmp(it->id, upgrade->id, length) == 0 && strcspn(it->id, ":") == length &&
                    it->price.purchases < upgrade->price.purchases &&
                    cs_same_text(say_effect(summary, it), say_effect(summary, upgrade)));
    }
    return is;
}

/* A short report leaves out the options that don't help. */
static bool is_listed(const struct cs_assessment_layout *layout, const struct cs_upgrade *it)
{
    const struct cs_assessment *assessment = layout->summary->assessment;
    return !cs_combination_has(assessment->after.combination, it) &&
           (it->excluded != nullptr
                ? strcmp(it->excluded, "forbidden") == 0
                : layout->is_terminal || layout->document->cover->is_full ||
                      (helps(layout->summary, it) && !is_oversized(layout->summary, it)));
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
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (const struct cs_upgrade *it = assessment->upgrades;
         it < assessment->upgrades + assessment->n_upgrades; it++) {
        if (is_listed(layout, it)) {
            const char *effect = say_effect(summary, it);
            has_estimates = has_estimates || find_alone(assessment, it) != nullptr;
            cs_tell_cell(document, it->title);
            cs_tell_cell(document, cs_say_price(document, &it->price));
            cs_tell_cell(document, effect != nullptr ? effect
                                                     : cs_join(document, say_no_effect(summary),
                                                               " ", it->drawback));
        }
    }
    if (!cs_doc_drop_if_empty(document) && has_estimates) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_ASSESS_OPTIONS_ARE));
    }
}

/* A list for each reason. */
static void add_untried(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    for (size_t i = 0; i < layout->summary->n_untried; i++) {
        const struct cs_untried *it = &layout->summary->untried[i];
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document, CS_T_ASSESS_UNTRIED,
                            {"count", cs_doc_number(document, it->count)},
                            {"reason", cs_say_hinted(document, it->reason, layout->is_terminal)}));
        cs_doc_list(document);
        for (size_t k = 0; k < it->count; k++) {
            cs_tell_cell(document, it->titles[k]);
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
