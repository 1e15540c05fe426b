/* The recommended changes as rows: what each is for, and the downtime that it leaves. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "language/names.h"
#include "reports/assessment/summary.h"

const struct cs_combination *cs_step_reached(const struct cs_assessment *assessment, size_t steps)
{
    return steps == 0                     ? assessment->before.combination
           : steps == assessment->n_steps ? assessment->after.combination
                                          : assessment->steps[steps - 1].reached;
}

bool cs_stays_the_same(const struct cs_assessment *assessment, size_t subject)
{
    bool is_same = true;
    for (size_t i = 0; i < assessment->n_steps; i++) {
        is_same = is_same && assessment->steps[i].is_same[subject];
    }
    return is_same;
}

/* The difference of the printed figures, so that readers get the same. */
static const char *say_gain(const struct cs_document *words, double before, double after)
{
    if (cs_rough(before) == cs_rough(after)) {
        return cs_doc_fixed(words, CS_T_ASSESS_SAME);
    }
    const char *span = cs_say_apart(words->arena, before, after);
    return before > after ? span : CS_SAID(words, CS_T_FRONT_MORE, {"span", span});
}

static bool shows_losses(const struct cs_assessment *assessment)
{
    bool shows = assessment->verdict == CS_ASSESS_REACHABLE &&
                 assessment->n_target_limits == assessment->n_subjects;
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        shows = shows && assessment->target_limits[g].unstored != nullptr;
    }
    return shows;
}

static const char **say_losses(const struct cs_assessment_summary *summary,
                               const struct cs_combination *reached)
{
    const struct cs_assessment *assessment = summary->assessment;
    const char **losses = CS_NEW_ARRAY(summary->words->arena, const char *,
                                       assessment->n_target_limits);
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        losses[assessment->target_limits[g].subject] = cs_say_worst(
            summary->words, &assessment->target_limits[g], &reached->limit_verdicts[g].all);
    }
    return losses;
}

const char *cs_say_met(const struct cs_assessment_summary *summary,
                       const struct cs_limit_verdict *verdicts)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const size_t met = cs_count_likely_met(verdicts, assessment->n_target_limits);
    return assessment->n_target_limits == 0
               ? ""
               : CS_SAID(words, CS_T_ASSESS_SOME_OF, {"count", cs_doc_number(words, met)},
                         {"total", cs_doc_number(words, cs_count_targets(assessment))});
}

/* `from` and `is_same` are NULL for the design as it is. */
static struct cs_change_row row_of(const struct cs_assessment_summary *summary,
                                   const struct cs_combination *from,
                                   const struct cs_combination *reached, const bool *is_same)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_estimate *lead = &reached->downtimes[assessment->lead];
    const char **figures = CS_NEW_ARRAY(words->arena, const char *, assessment->n_subjects + 1);
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        figures[s] = from != nullptr && is_same[s] ? cs_doc_fixed(words, CS_T_ASSESS_SAME)
                                                   : cs_say_downtime(words, &reached->downtimes[s]);
    }
    return (struct cs_change_row){
        .number = "",
        .figures = figures,
        .losses = summary->shows_losses ? say_losses(summary, reached) : nullptr,
        .gain = from == nullptr ? ""
                : is_same[assessment->lead]
                    ? cs_doc_fixed(words, CS_T_ASSESS_SAME)
                    : say_gain(words, from->downtimes[assessment->lead].value, lead->value),
        .downtime = cs_say_downtime(words, lead),
        .cost = "",
        .met = cs_say_met(summary, reached->limit_verdicts),
        .against = "",
        .reason = "",
        .effect = "",
        .meets_all = reached->meets_all};
}

/* "Move A and B to C" for "Move A to C" and "Move B to C"; NULL unless they begin and end alike. */
static const char *merge_titles(const struct cs_document *words, const char *one, const char *other)
{
    const char *end = strstr(one, " from "), *other_end = strstr(other, " from ");
    const size_t verb = strcspn(one, " ") + 1;
    return end == nullptr || !cs_same_text(end, other_end) || strncmp(one, other, verb) != 0
               ? nullptr
               : CS_SAID(words, CS_T_AND_LAST,
                         {"first", cs_arena_text(words->arena, one, (size_t)(end - one))},
                         {"last", other + verb});
}

/* The titles of the catalogue begin with a verb, which needs no capital after "and". */
static const char *say_title(const struct cs_document *words, const struct cs_upgrade_step *step)
{
    const char *title = step->upgrades[0]->title;
    for (size_t i = 1; i < step->n_upgrades; i++) {
        char *next = cs_arena_printf(words->arena, "%s", step->upgrades[i]->title);
        const char *merged = nullptr;
        if (!step->upgrades[i]->is_users) {
            merged = merge_titles(words, title, next);
            next[0] = cs_ascii_lower(next[0]);
        }
        title = merged != nullptr
                    ? merged
                    : CS_SAID(words, CS_T_AND_ALSO, {"first", title}, {"second", next});
    }
    return title;
}

/* What the simulation shows; without a gain in downtime, what the catalogue says. May be NULL. */
static const char *say_against(const struct cs_document *words, const struct cs_upgrade_step *step)
{
    const char **plurals = CS_NEW_ARRAY(words->arena, const char *, step->n_removes + 1);
    for (size_t i = 0; i < step->n_removes; i++) {
        plurals[i] = cs_plural_of(words->arena, step->removes[i]);
    }
    return step->n_removes > 0 ? cs_say_series(words, plurals, step->n_removes, CS_T_AND_LAST)
                               : step->upgrades[0]->removes;
}

/* A sentence for each subject that has more downtime in the second design; NULL: there is none. */
static const char *say_harm(const struct cs_assessment_summary *summary,
                            const struct cs_combination *from, const struct cs_combination *to,
                            const bool *is_same)
{
    const struct cs_document *words = summary->words;
    const char *text = nullptr;
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        const struct cs_estimate *before = &from->downtimes[s];
        const struct cs_estimate *after = &to->downtimes[s];
        if (!is_same[s] && cs_rough(after->value) > cs_rough(before->value)) {
            text = cs_join(words, text, " ",
                           CS_SAID(words, CS_T_ASSESS_HARM, {"name", summary->subjects[s].in_text},
                                   {"span", cs_say_downtime(words, after)},
                                   {"before", cs_say_downtime(words, before)}));
        }
    }
    return text;
}

/* Sentences on what the step is for, and whom it harms; NULL: nothing is known. */
static const char *say_reason(const struct cs_assessment_summary *summary,
                              const struct cs_combination *from, const struct cs_upgrade_step *step)
{
    const struct cs_document *words = summary->words;
    const char *flaw = step->upgrades[0]->flaw;
    const char *gains = cs_say_single_gains(summary, from, step->reached, false);
    const char *harm = say_harm(summary, from, step->reached, step->is_same);
    bool is_same = gains == nullptr;
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        is_same = is_same && step->is_same[s];
    }
    if (is_same && flaw != nullptr) {
        return CS_SAID(words, CS_T_ASSESS_CORRECTS_ONLY, {"flaw", flaw});
    }
    return cs_join(words,
                   gains == nullptr && step->upgrades[0]->is_correction
                       ? cs_doc_fixed(words, CS_T_ASSESS_CORRECTS)
                       : gains,
                   " ", harm);
}

static const char *say_target(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_judged_limit *limit = &summary->assessment->target_limits[place];
    return CS_SAID(summary->words, CS_T_ASSESS_WITH,
                   {"title", summary->subjects[limit->subject].in_text},
                   {"detail", cs_say_target_limit(summary->words, limit)});
}

bool cs_step_serves(const struct cs_assessment *assessment, size_t place, size_t limit)
{
    const struct cs_judged_limit *it = &assessment->target_limits[limit];
    const struct cs_limit_verdict *from =
        &cs_step_reached(assessment, place)->limit_verdicts[limit];
    const struct cs_limit_verdict *to =
        &cs_step_reached(assessment, place + 1)->limit_verdicts[limit];
    bool any = !cs_is_likely_met(from) && cs_is_likely_met(to);
    if (it->kind == CS_LIMIT_AVAILABILITY) {
        return any || (!cs_is_likely_met(from) && !assessment->steps[place].is_same[it->subject] &&
                       to->value.value < from->value.value);
    }
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        any = any || cs_is_nearer(&from->after[type], &to->after[type]);
    }
    return any;
}

/* The types of failure that the step brings within or nearer to their own limits: "site failures".
 * NULL unless one is the loss of a place, which is too rare to stand out in the downtime. */
static const char *say_limited_types(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_limit_verdict *from = cs_step_reached(assessment, place)->limit_verdicts;
    const struct cs_limit_verdict *to = cs_step_reached(assessment, place + 1)->limit_verdicts;
    const char *names[CS_AFTER_TYPES];
    size_t count = 0;
    bool has_place = false;
    for (enum cs_failure_type type = CS_AFTER_NODE; type <= CS_AFTER_SITE; type++) {
        bool meets = false, helps = false;
        for (size_t g = 0; g < assessment->n_target_limits; g++) {
            meets = meets || (assessment->target_limits[g].given != CS_AFTER_OTHER &&
                              from[g].after[type].result == CS_TARGET_MISSED &&
                              to[g].after[type].result == CS_TARGET_MET);
            helps = helps || (assessment->target_limits[g].given != CS_AFTER_OTHER &&
                              to[g].after[type].servers < from[g].after[type].servers);
        }
        if (meets || helps) {
            const char *name = cs_plural_of(summary->words->arena, cs_failure_type_title(type));
            names[count++] = meets ? name
                                   : CS_SAID(summary->words, CS_T_ASSESS_IN_PART, {"text", name});
            has_place = type >= CS_AFTER_RACK;
        }
    }
    return has_place ? cs_say_series(summary->words, names, count, CS_T_AND_LAST) : nullptr;
}

/* Why a purchase is made that no target needs to get within its limit; NULL: one does. */
static const char *say_progress(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_assessment *assessment = summary->assessment;
    struct cs_short_list names = {0};
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        if (!cs_step_serves(assessment, place, g)) {
            continue;
        }
        if (assessment->after.combination->limit_verdicts[g].result != CS_TARGET_MISSED) {
            return nullptr;
        }
        cs_short_list_add(summary->words, &names, say_target(summary, g));
    }
    /* If no target is met in the end, the headline says this of all steps. */
    return names.count == 0 || assessment->steps[place].price.purchases == 0 ||
                   cs_count_target_limits(assessment, assessment->after.combination,
                                          CS_TARGET_MET) == 0
               ? nullptr
               : CS_SAID(summary->words, CS_T_ASSESS_FOR_PROGRESS,
                         {"count", cs_doc_number(summary->words, names.count)},
                         {"names", cs_short_list_text(summary->words, &names)});
}

static struct cs_change_row step_row(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_document *words = summary->words;
    const struct cs_upgrade_step *step = &summary->assessment->steps[place];
    const struct cs_combination *from = cs_step_reached(summary->assessment, place);
    struct cs_change_row row = row_of(summary, from, step->reached, step->is_same);
    row.number = cs_doc_number(words, place + 1);
    const char *reason = cs_join(words, say_reason(summary, from, step), " ",
                                 say_progress(summary, place));
    const char *effect = nullptr;
    for (size_t i = 0; i < step->n_upgrades; i++) {
        const struct cs_upgrade *upgrade = step->upgrades[i];
        effect = cs_join(words, effect, " ",
                         upgrade->is_users ? cs_doc_fixed(words, CS_T_ASSESS_ON_REQUEST)
                                           : upgrade->lasting_drawback);
    }

    const char *against = step->n_removes > 0 ? say_limited_types(summary, place) : nullptr;
    against = against != nullptr ? against : say_against(words, step);
    against = against != nullptr ? against : step->upgrades[0]->flaw;
    if (step->test != nullptr) {
        against = cs_title_in_sentence(words->arena, step->test);
        reason = cs_join(words, CS_SAID(words, CS_T_ASSESS_CURES_TEST, {"title", step->test}), " ",
                         reason);
    }
    row.against = against != nullptr ? against : "";
    row.title = say_title(words, step);
    row.cost = cs_say_price(words, &step->price);
    row.reason = reason == nullptr ? "" : reason;
    row.effect = effect == nullptr ? "" : effect;
    return row;
}

void cs_select_steps(struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_combination *first = assessment->before.combination;
    const struct cs_combination *last = assessment->after.combination;
    bool *is_same = CS_NEW_ARRAY(words->arena, bool, assessment->n_subjects + 1);
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        is_same[s] = cs_stays_the_same(assessment, s);
    }
    summary->shows_losses = shows_losses(assessment);
    summary->start = row_of(summary, nullptr, first, nullptr);
    summary->start.title = cs_doc_fixed(words, CS_T_AS_DESIGNED);
    summary->steps = CS_NEW_ARRAY(words->arena, struct cs_change_row, assessment->n_steps + 1);
    for (size_t i = 0; i < assessment->n_steps; i++) {
        summary->steps[i] = step_row(summary, i);
    }
    summary->total = row_of(summary, first, last, is_same);
    summary->harm = say_harm(summary, first, last, is_same);
    summary->total.title = cs_doc_fixed(words, CS_T_ASSESS_AFTER);
    summary->total.cost = cs_say_price(words, &last->price);
}
