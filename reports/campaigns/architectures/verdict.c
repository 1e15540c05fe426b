/* The sentences about the choice of an architecture. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/runbook.h"
#include "language/split_words.h"
#include "language/tasks.h"
#include "reports/campaigns/architectures/words.h"

const char *cs_say_architecture(const struct cs_document *words,
                                const struct cs_architecture *architecture)
{
    const char *name = cs_doc_fixed(words, architecture->type->name);
    return architecture->type->architecture == CS_ARCHITECTURE_PAIR
               ? CS_SAID(words, CS_T_ARCHITECTURES_PAIR_PRODUCT, {"name", name})
               : name;
}

const char *cs_say_architecture_description(const struct cs_document *words,
                                            const struct cs_architecture *architecture)
{
    return cs_join(words, cs_doc_fixed(words, architecture->type->description), " ",
                   CS_SAID(words, CS_T_ARCHITECTURES_SERVERS, {"value", architecture->servers}));
}

const char *cs_say_architecture_target_limit(const struct cs_document *words,
                                             const struct cs_subject *subjects,
                                             const struct cs_judged_limit *limit)
{
    const struct cs_subject *subject = &subjects[limit->subject];
    return cs_say_with(words, cs_subject_is_whole(subject) ? subject->short_name : subject->name,
                       limit->kind == CS_LIMIT_DATA_LOSS
                           ? CS_SAID(words, CS_T_ARCHITECTURES_LOSS_OF, {"text", limit->text})
                           : limit->text);
}

const char *cs_say_so_many_targets(const struct cs_document *words, size_t count, size_t all)
{
    return CS_SAID(words,
                   count == all ? CS_T_ARCHITECTURES_ALL_TARGETS : CS_T_ARCHITECTURES_SOME_TARGETS,
                   {"count", cs_doc_number(words, count)}, {"all", cs_doc_number(words, all)});
}

const char *cs_say_architecture_headline(const struct cs_document *words,
                                         const struct cs_architectures *all)
{
    const size_t changes = all->choice->n_improvements;
    const enum cs_fixed_text keep = changes > 0 ? CS_T_ARCHITECTURES_KEEP_CHANGED
                                                : CS_T_ARCHITECTURES_KEEP;
    const char *text = CS_SAID(
        words, all->choice->is_present ? keep : CS_T_ARCHITECTURES_CHOOSE,
        {"name", cs_say_architecture(words, all->choice)}, {"count", cs_doc_number(words, changes)},
        {"condition", all->is_installed ? "" : cs_doc_fixed(words, CS_T_ARCHITECTURES_IF_NEW)});
    for (size_t g = 0; g < all->n_target_limits; g++) {
        if (cs_is_probably_missed(&all->choice->limit_verdicts[g])) {
            return cs_join(words, text, " ",
                           CS_SAID(words, CS_T_ARCHITECTURES_UNLIKELY,
                                   {"goal", cs_say_architecture_target_limit(
                                                words, all->subjects, &all->target_limits[g])},
                                   {"cases", cs_say_cases(words, all->choice->chances.each[g])}));
        }
    }
    return all->choice->chance >= CS_CLEAR_CHOICE
               ? text
               : cs_join(words, text, " ", cs_doc_fixed(words, CS_T_ARCHITECTURES_IS_CLOSE));
}

static enum cs_fixed_text ground_of(const struct cs_architectures *all)
{
    bool is_tie = all->reason == CS_CHOICE_TIE;
    if (all->choice->is_over_budget) {
        return CS_T_ARCHITECTURES_NONE_IN_BUDGET;
    }
    if (all->n_architectures == 1) {
        return CS_T_ARCHITECTURES_ALONE;
    }
    if (all->reason == CS_CHOICE_PRICE) {
        return all->n_equals == 1                 ? CS_T_ARCHITECTURES_ONLY
               : all->has_all_prices              ? CS_T_ARCHITECTURES_CHEAPEST
               : all->choice->estimate.cents == 0 ? CS_T_ARCHITECTURES_FEWEST
                                                  : CS_T_ARCHITECTURES_PROBABLY_CHEAPEST;
    }
    if (!all->has_deciding_limit) {
        return is_tie ? CS_T_ARCHITECTURES_ABOUT_LEAST : CS_T_ARCHITECTURES_LEAST;
    }
    return cs_count_verdicts(all->choice->limit_verdicts, all->n_target_limits, CS_TARGET_MISSED) ==
                   0
               ? CS_T_ARCHITECTURES_UNDECIDED
           : all->wins_by_types ? CS_T_ARCHITECTURES_FEWEST_TYPES
           : is_tie             ? CS_T_ARCHITECTURES_ABOUT_CLOSEST
                                : CS_T_ARCHITECTURES_CLOSEST;
}

/* The architecture's purchases without a price, each once: their ids for --price, or their titles.
 */
static const char *say_unpriced(const struct cs_document *words,
                                const struct cs_architecture *architecture, bool as_ids)
{
    const char *list = nullptr;
    for (size_t i = 0; i < architecture->n_purchases + architecture->n_improvements; i++) {
        const struct cs_upgrade *it =
            i < architecture->n_purchases
                ? &architecture->purchases[i]
                : &architecture->improvements[i - architecture->n_purchases];
        /* With the architecture's id, the price would not be that of the migration. */
        static const char migration[] = "architecture";
        const char *id = strncmp(it->id, migration, strlen(migration)) == 0 ? migration : it->id;
        const char *name = as_ids ? id : it->title;
        if (it->price.unpriced > 0 && (list == nullptr || strstr(list, name) == nullptr)) {
            list = cs_join(words, list, as_ids ? ", " : "; ", name);
        }
    }
    return list;
}

/* The missing prices that can change the choice; NULL. */
static const char *say_prices_to_get(const struct cs_document *words,
                                     const struct cs_architectures *all, bool as_ids)
{
    const struct cs_architecture *choice = all->choice;
    if (choice->price.unpriced > 0 && !choice->is_over_budget &&
        (all->budget != nullptr || ground_of(all) == CS_T_ARCHITECTURES_PROBABLY_CHEAPEST)) {
        return CS_SAID(
            words, all->budget != nullptr ? CS_T_ARCHITECTURES_LEFT : CS_T_ARCHITECTURES_GET_PRICES,
            {"price", all->left.text}, {"list", say_unpriced(words, choice, as_ids)});
    }
    const bool is_partly_priced = choice->price.unpriced > 0 && choice->price.text != nullptr &&
                                  !as_ids;
    return all->unpriced == nullptr
               ? (is_partly_priced ? CS_SAID(words, CS_T_ARCHITECTURES_NOT_PRICED,
                                             {"list", say_unpriced(words, choice, false)})
                                   : nullptr)
               : CS_SAID(words, CS_T_ARCHITECTURES_LACKS_PRICE,
                         {"name",
                          cs_doc_sentence(words, cs_doc_fixed(words, all->unpriced->type->name))},
                         {"list", say_unpriced(words, all->unpriced, as_ids)});
}

const char *cs_say_architecture_risks(const struct cs_document *words,
                                      const struct cs_architecture *architecture,
                                      const struct cs_subject *subjects,
                                      const struct cs_judged_limit *limits, size_t n_limits)
{
    const char *text = cs_say_split(words->cover->language, architecture->loss.splits);
    if (architecture->warning != nullptr) {
        text = cs_join(words, text, " ",
                       CS_SAID(words, CS_T_ARCHITECTURES_WARNING, {"text", architecture->warning}));
    }
    cs_task_set told = 0;
    for (size_t g = 0; g < n_limits; g++) {
        const cs_task_set tasks = architecture->limit_verdicts[g].all.tasks;
        if (architecture->limit_verdicts[g].result == CS_TARGET_MET && (tasks & ~told) != 0) {
            told |= tasks;
            text = cs_join(
                words, text, " ",
                CS_SAID(words, CS_T_TASKS_NEEDED,
                        {"goal", cs_say_architecture_target_limit(words, subjects, &limits[g])},
                        {"list", cs_say_tasks(words->arena, words->cover->language, tasks)}));
        }
    }
    if (architecture->cannot_grow) {
        text = cs_join(words, text, " ",
                       CS_SAID(words, CS_T_ARCHITECTURES_NO_GROWTH,
                               {"count", cs_doc_number(words, CS_EXPRESS_CAMERAS)}));
    }
    return cs_join(words, text, " ",
                   architecture->type->is_documented
                       ? nullptr
                       : cs_doc_fixed(words, CS_T_ARCHITECTURES_UNDOCUMENTED));
}

const char *cs_say_architecture_reason(const struct cs_document *words,
                                       const struct cs_architectures *all, bool with_ids)
{
    const struct cs_architecture *choice = all->choice;
    size_t met = all->reason == CS_CHOICE_PRICE
                     ? cs_count_likely_met(choice->limit_verdicts, all->n_target_limits)
                     : all->n_target_limits;
    const char *targets = cs_say_so_many_targets(words, met, all->n_target_limits);
    if (all->reason == CS_CHOICE_PRICE &&
        cs_count_verdicts(choice->limit_verdicts, all->n_target_limits, CS_TARGET_MISSED) > 0) {
        targets = cs_doc_fixed(words, CS_T_ARCHITECTURES_BUT_RECORDING);
    }
    const char *budget = all->budget == nullptr ? "" : all->budget->text;
    const char *text = CS_SAID(
        words, ground_of(all), {"count", cs_doc_number(words, all->n_equals)}, {"budget", budget},
        {"within", all->budget == nullptr
                       ? ""
                       : CS_SAID(words, CS_T_ARCHITECTURES_IN_BUDGET, {"budget", budget})},
        {"targets", targets});
    text = cs_join(words, text, " ",
                   all->wins_as_documented ? cs_doc_fixed(words, CS_T_ARCHITECTURES_AS_DOCUMENTED)
                                           : nullptr);
    return cs_join(words, text, " ", say_prices_to_get(words, all, with_ids));
}

bool cs_is_architecture_rival(const struct cs_architectures *all,
                              const struct cs_architecture *architecture)
{
    const double least = 0.15;
    return architecture != all->choice && architecture->chance >= least;
}

const char *cs_say_architecture_rival(const struct cs_document *words,
                                      const struct cs_architecture *architecture)
{
    return CS_SAID(words, CS_T_ARCHITECTURES_RIVAL,
                   {"name", cs_doc_fixed(words, architecture->type->name)},
                   {"cases", cs_say_cases(words, architecture->chance)});
}

const char *cs_say_architecture_chances(const struct cs_document *words,
                                        const struct cs_architecture *architecture, size_t n_limits)
{
    return cs_count_verdicts(architecture->limit_verdicts, n_limits, CS_TARGET_MISSED) > 0 ||
                   cs_count_verdicts(architecture->limit_verdicts, n_limits, CS_TARGET_NONE) > 0 ||
                   n_limits == 0 || architecture->chances.all >= CS_NEARLY_ALL
               ? nullptr
               : CS_SAID(words, CS_T_ARCHITECTURES_MEETS_IN,
                         {"count", cs_doc_number(words, n_limits)},
                         {"cases", cs_say_cases(words, architecture->chances.all)});
}

const char *cs_say_architecture_certainty(const struct cs_document *words,
                                          const struct cs_architectures *all)
{
    size_t eligible = 0;
    for (size_t i = 0; i < all->n_architectures; i++) {
        eligible += !all->architectures[i].is_over_budget;
    }
    const char *text = cs_join(
        words, cs_say_architecture_chances(words, all->choice, all->n_target_limits), " ",
        eligible <= 1 ? nullptr
                      : CS_SAID(words, CS_T_ARCHITECTURES_CHANCE,
                                {"cases", cs_say_cases(words, all->choice->chance)}));
    for (const struct cs_architecture *architecture = all->architectures;
         architecture < all->architectures + all->n_architectures; architecture++) {
        const bool is_close = all->choice->chance < CS_CLEAR_CHOICE &&
                              cs_is_architecture_rival(all, architecture);
        text = cs_join(words, text, " ",
                       is_close ? cs_say_architecture_rival(words, architecture) : nullptr);
    }
    return cs_join(words, text, " ",
                   cs_say_measure(words, all->measure != nullptr ? all->measure
                                                                 : all->choice->chances.measure));
}

size_t cs_architecture_range_rows(const struct cs_document *words,
                                  const struct cs_architectures *all,
                                  struct cs_range_row rows[CS_ARCHITECTURES + 1])
{
    size_t count = 0;
    for (const struct cs_architecture *architecture;
         (architecture = cs_architecture_shown(all, count)) != nullptr; count++) {
        rows[count] = (struct cs_range_row){cs_say_architecture_title(words, all, architecture),
                                            architecture->service, architecture == all->choice};
    }
    return count;
}

/* ---- Notes ---- */

/* A limit for all failures that every architecture misses decides nothing, and one for server
 * failures would if some architecture keeps it. */
static const char *say_miss(const struct cs_document *words, const struct cs_architectures *all,
                            size_t place, const char *limit)
{
    const char *worst = all->choice->limit_verdicts[place].all.worst;
    bool is_always_missed = all->target_limits[place].kind == CS_LIMIT_OUTAGE &&
                            all->target_limits[place].given == CS_AFTER_OTHER;
    bool is_met_for_servers = false;
    for (size_t i = 0; i < all->n_architectures; i++) {
        const struct cs_limit_verdict *it = &all->architectures[i].limit_verdicts[place];
        is_always_missed = is_always_missed && it->result == CS_TARGET_MISSED;
        is_met_for_servers = is_met_for_servers || it->after[CS_AFTER_NODE].result == CS_TARGET_MET;
    }
    const char *text = cs_join(
        words, CS_SAID(words, CS_T_ARCHITECTURES_STILL_MISSED, {"goal", limit}), " ",
        worst == nullptr ? nullptr
                         : CS_SAID(words, CS_T_ARCHITECTURES_MISSED_BY, {"failure", worst}));
    return cs_join(words, text, " ",
                   is_always_missed && is_met_for_servers
                       ? cs_doc_fixed(words, CS_T_ARCHITECTURES_NARROWER)
                       : nullptr);
}

/* The targets that the choice misses: those that changes may meet, then those that none can. */
static const char *say_misses(const struct cs_document *words, const struct cs_architectures *all)
{
    const char *open = nullptr, *lost = nullptr;
    for (size_t g = 0; g < all->n_target_limits; g++) {
        const struct cs_limit_verdict *it = &all->choice->limit_verdicts[g];
        const char *limit = cs_say_architecture_target_limit(words, all->subjects,
                                                             &all->target_limits[g]);
        bool is_lost = true;
        for (size_t i = 0; i < all->n_architectures; i++) {
            is_lost = is_lost && all->architectures[i].limit_verdicts[g].operators_lost != nullptr;
        }
        if (is_lost) {
            lost = cs_join(
                words, lost, " ",
                CS_SAID(words,
                        cs_service_class_of(all->subjects[all->target_limits[g].subject].id) ==
                                CS_SERVICE_RECORDING
                            ? CS_T_ARCHITECTURES_CAMERAS_LOST
                            : CS_T_ARCHITECTURES_OPERATORS_LOST,
                        {"goal", limit}, {"domain", it->operators_lost}));
        } else if (it->result == CS_TARGET_MISSED) {
            open = cs_join(words, open, " ", say_miss(words, all, g, limit));
        }
    }
    return cs_join(words, open, " ", lost);
}

/* Ways that were left out for the same reason share a sentence. */
static const char *say_misfits(const struct cs_document *words, const struct cs_architectures *all)
{
    const char *text = nullptr;
    for (size_t i = 0; i < all->n_misfits; i++) {
        const char *names[CS_ARCHITECTURES], *reason = all->misfits[i].misfit;
        size_t count = 0;
        bool is_said = false;
        for (size_t k = 0; k < all->n_misfits; k++) {
            if (strcmp(all->misfits[k].misfit, reason) == 0) {
                is_said |= k < i;
                names[count++] = cs_doc_fixed(words, all->misfits[k].type->name);
            }
        }
        if (!is_said) {
            text = cs_join(words, text, " ",
                           CS_SAID(words, CS_T_ARCHITECTURES_NOT_COMPARED,
                                   {"name", cs_say_series(words, names, count, CS_T_AND_LAST)},
                                   {"reason", reason}));
        }
    }
    return text;
}

/* What the choice still misses or lacks, and the architectures that were left out. */
static const char *say_cautions(const struct cs_document *words, const struct cs_architectures *all)
{
    const struct cs_architecture *choice = all->choice;
    const char *text = say_misses(words, all);
    for (const struct cs_architecture *it = all->architectures;
         it < all->architectures + all->n_architectures; it++) {
        const bool is_corrected = it->is_present && it->n_errors == 0 &&
                                  all->as_designed != nullptr;
        const struct cs_architecture *flawed = is_corrected ? all->as_designed : it;
        if (flawed->n_errors > 0 && (it == choice || it->is_present)) {
            const char *name = cs_doc_fixed(words,
                                            is_corrected ? CS_T_AS_DESIGNED : it->type->title);
            const char *errors = CS_SAID(words, CS_T_ARCHITECTURES_ERRORS, {"text", flawed->error},
                                         {"count", cs_doc_number(words, flawed->n_errors)});
            text = cs_join(
                words, text, " ",
                CS_SAID(words, CS_T_ARCHITECTURES_TITLED, {"name", name}, {"value", errors}));
        }
    }
    return cs_join(words, text, " ", say_misfits(words, all));
}

/* The architectures whose notes have the sentence. */
static const char *say_who_notes(const struct cs_document *words,
                                 const struct cs_architectures *all, const char *sentence)
{
    const char *names = nullptr;
    size_t count = 0;
    for (const struct cs_architecture *architecture = all->architectures;
         architecture < all->architectures + all->n_architectures; architecture++) {
        if (architecture->notes != nullptr && strstr(architecture->notes, sentence) != nullptr) {
            names = cs_join(words, names, ", ", cs_doc_fixed(words, architecture->type->title));
            count++;
        }
    }
    return count > 1 && count == all->n_architectures
               ? cs_doc_fixed(words, CS_T_ARCHITECTURES_IN_ALL)
               : names;
}

/* Each sentence of the architectures' notes once, after the architectures that it is about. */
static const char *say_conversions(const struct cs_document *words,
                                   const struct cs_architectures *all)
{
    const char *text = nullptr, *before = nullptr;
    for (size_t i = 0; i < all->n_architectures; i++) {
        for (const char *at = all->architectures[i].notes; at != nullptr;) {
            const char *end = strstr(at, ". ");
            const char *sentence = end == nullptr
                                       ? at
                                       : cs_arena_text(words->arena, at, (size_t)(end + 1 - at));
            at = end == nullptr ? nullptr : end + 2;
            if (text != nullptr && strstr(text, sentence) != nullptr) {
                continue;
            }
            const char *names = say_who_notes(words, all, sentence);
            text = cs_join(words, text, " ",
                           cs_same_text(names, before)
                               ? sentence
                               : CS_SAID(words, CS_T_ARCHITECTURES_TITLED, {"name", names},
                                         {"value", sentence}));
            before = names;
        }
    }
    return text;
}

const char *cs_say_architecture_needs(const struct cs_document *words,
                                      const struct cs_architecture *architecture)
{
    const char *name = cs_doc_fixed(words, architecture->type->name);
    const char *purchases = cs_say_upgrades(words, architecture->purchases,
                                            architecture->n_purchases, ", ");
    const char *changes = cs_say_upgrades(words, architecture->improvements,
                                          architecture->n_improvements, "; ");
    return cs_join(
        words,
        purchases == nullptr
            ? nullptr
            : CS_SAID(words, CS_T_ARCHITECTURES_NEEDS, {"name", name}, {"list", purchases}),
        " ",
        changes == nullptr ? nullptr
                           : CS_SAID(words, CS_T_ARCHITECTURES_CHANGES, {"list", changes}));
}

const char *cs_say_reserve(const struct cs_document *words, struct cs_reserve reserve)
{
    return reserve.setting == nullptr
               ? nullptr
               : CS_SAID(words, CS_T_ARCHITECTURES_RESERVE, {"text", reserve.setting->title},
                         {"span", cs_say_roughly(words->arena, reserve.saved_us)},
                         {"cost", cs_say_price(words, &reserve.setting->price)});
}

void cs_say_architecture_notes(const struct cs_document *words,
                               const struct cs_campaign_comparison *comparison,
                               const char *notes[CS_ARCHITECTURE_NOTES])
{
    const struct cs_architectures *all = comparison->architectures;
    notes[0] = cs_join(words, cs_say_architecture_needs(words, all->choice), " ",
                       cs_say_architecture_risks(words, all->choice, all->subjects,
                                                 all->target_limits, all->n_target_limits));
    notes[1] = say_cautions(words, all);
    notes[2] = say_conversions(words, all);
    notes[3] = cs_arena_printf(
        words->arena, "%s %s %s",
        CS_SAID(words,
                all->choice->service->planned_outages > 0 ? CS_T_ARCHITECTURES_LEGEND_PLANNED
                                                          : CS_T_ARCHITECTURES_LEGEND,
                {"name", cs_service_label(words, all->choice->service->subject)}),
        cs_doc_fixed(words, all->is_installed ? CS_T_ARCHITECTURES_BEYOND_PRESENT
                                              : CS_T_ARCHITECTURES_BEYOND_SERVER),
        cs_say_premises(
            words, (const struct cs_campaign_result *[]){comparison->designs[all->choice->index]},
            1));
}
