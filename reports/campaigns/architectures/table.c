/* The cells of the table of architectures. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "language/tasks.h"
#include "reports/campaigns/architectures/words.h"
#include "reports/campaigns/periods.h"
#include "reports/run/advice.h"

const char *cs_say_with(const struct cs_document *words, const char *text, const char *detail)
{
    return CS_SAID(words, CS_T_ARCHITECTURES_WITH, {"text", text}, {"detail", detail});
}

const char *cs_say_price(const struct cs_document *words, const struct cs_price *price)
{
    return cs_say_cost(words->arena, words->cover->language, price->text, price->purchases,
                       price->unpriced, price->work > 0);
}

const char *cs_say_upgrades(const struct cs_document *words, const struct cs_upgrade *list,
                            size_t count, const char *between)
{
    const char *text = nullptr;
    for (size_t i = 0; i < count; i++) {
        const char *price = list[i].price.text;
        text = cs_join(words, text, between,
                       price == nullptr ? list[i].title : cs_say_with(words, list[i].title, price));
    }
    return text;
}

const char *cs_say_architecture_parts(const struct cs_document *words,
                                      const struct cs_architecture *architecture)
{
    const char *text = cs_join(
        words, cs_say_upgrades(words, architecture->purchases, architecture->n_purchases, ", "),
        ". ",
        cs_say_upgrades(words, architecture->improvements, architecture->n_improvements, ". "));
    return cs_doc_sentence(words, text != nullptr ? text : cs_doc_fixed(words, CS_T_BUY_NOTHING));
}

static const char *say_time(const struct cs_document *words, double us)
{
    return us > 0.0 ? cs_say_roughly(words->arena, us) : cs_doc_fixed(words, CS_T_NONE);
}

const char *cs_say_architecture_value(const struct cs_document *words,
                                      const struct cs_judged_limit *limit,
                                      const struct cs_limit_verdict *verdict)
{
    if (limit->rule.period != CS_LONG_RUN) {
        return cs_say_missed_periods(words, limit->rule, &verdict->missed_periods);
    }
    bool is_data = limit->kind == CS_LIMIT_DATA_LOSS && limit->unstored == nullptr;
    const char *value = verdict->all.lasts
                            ? cs_doc_fixed(words, is_data ? CS_T_ARCHITECTURES_ALL_DATA
                                                          : CS_T_UNTIL_ITS_REPAIR)
                        : is_data && !verdict->value.known ? cs_doc_fixed(words, CS_T_IS_UNKNOWN)
                                                           : say_time(words, verdict->value.value);
    if (verdict->all.lasts && !is_data &&
        (verdict->result == CS_TARGET_MET || verdict->all.tasks != 0)) {
        value = cs_say_with_tasks(
            words->arena, words->cover->language,
            CS_SAID(words, CS_T_UP_TO, {"span", say_time(words, (double)verdict->all.at_most)}),
            verdict->all.tasks);
    }
    return value;
}

/* ---- A cell of each row ---- */

struct cell {
    const struct cs_document *words;
    const struct cs_architectures *all;
    const struct cs_architecture *architecture;
};

static const char *say_type(const struct cs_document *words, enum cs_failure_type type)
{
    const char *label = cs_failure_types[type].label;
    return cs_arena_printf(words->arena, "%c%s", cs_ascii_lower(label[0]), label + 1);
}

static const char *say_outage(const struct cs_document *words,
                              const struct cs_architecture_outage *outage)
{
    return outage->fault == nullptr ? cs_doc_fixed(words, CS_T_IS_UNTESTED)
           : outage->lasts          ? cs_doc_fixed(words, CS_T_UNTIL_ITS_REPAIR)
                                    : say_time(words, (double)outage->length);
}

static const char *downtime(struct cell it)
{
    return cs_service_downtime(it.words, it.architecture->service);
}

static const char *with_reserve(struct cell it)
{
    bool counts = false;
    for (const struct cs_architecture *architecture = it.all->architectures;
         architecture < it.all->architectures + it.all->n_architectures; architecture++) {
        counts |= architecture->reserve_chance > 0 ||
                  (architecture->reserve.setting != nullptr && it.all->reason != CS_CHOICE_PRICE);
    }
    return !counts ? nullptr
           : it.architecture->reserve.setting == nullptr
               ? ""
               : say_time(it.words, it.architecture->service->downtime_us.value -
                                        it.architecture->reserve.saved_us);
}

static const char *range(struct cell it)
{
    const char *text = cs_say_plausible(it.words, it.architecture->service);
    return text != nullptr ? text : "";
}

static const char *server_failure(struct cell it)
{
    return say_outage(it.words, &it.architecture->server_failure);
}

static const char *patching(struct cell it)
{
    return say_time(it.words, it.architecture->patching_us);
}

static const char *data_at_risk(struct cell it)
{
    const struct cs_data_at_risk *loss = &it.architecture->loss;
    const char *amount = loss->most == CS_TIME_MAX
                             ? cs_doc_fixed(it.words, CS_T_ARCHITECTURES_ALL_DATA)
                         : loss->is_unknown ? cs_doc_fixed(it.words, CS_T_IS_UNKNOWN)
                         : loss->most == 0
                             ? cs_doc_fixed(it.words, CS_T_NONE)
                             : CS_SAID(it.words, CS_T_ARCHITECTURES_CHANGES_OF,
                                       {"span", say_time(it.words, (double)loss->most)});
    const char *cause = cs_failure_type_title(loss->type);
    return loss->fault == nullptr || cause == nullptr ? amount
                                                      : cs_say_with(it.words, amount, cause);
}

static const char *single_points(struct cell it)
{
    const struct cs_architecture_outage *list = it.architecture->single_points;
    const char *text = nullptr;
    for (size_t i = 0; i < it.architecture->n_single_points; i++) {
        if (i == 0 || list[i].type != list[i - 1].type) {
            text = cs_join(it.words, text, ", ", say_type(it.words, list[i].type));
        }
    }
    return text != nullptr ? text : cs_doc_fixed(it.words, CS_T_NONE);
}

static const char *purchases(struct cell it)
{
    const char *text = cs_say_upgrades(it.words, it.architecture->purchases,
                                       it.architecture->n_purchases, ", ");
    return text != nullptr
               ? text
               : cs_doc_fixed(it.words, it.architecture->price.purchases > 0 ? CS_T_BUY_CHANGES
                                                                             : CS_T_BUY_NOTHING);
}

static const char *price(struct cell it)
{
    bool any = false;
    for (size_t i = 0; i < it.all->n_architectures; i++) {
        any = any || it.all->architectures[i].price.text != nullptr;
    }
    const struct cs_price *own = &it.architecture->price;
    const char *text = own->text == nullptr && own->unpriced > 0
                           ? CS_SAID(it.words, CS_T_ARCHITECTURES_UNPRICED,
                                     {"count", cs_doc_number(it.words, (size_t)own->unpriced)})
                           : cs_say_price(it.words, own);
    return it.architecture->is_over_budget
               ? cs_say_with(it.words, text, cs_doc_fixed(it.words, CS_T_ARCHITECTURES_OVER_BUDGET))
           : any ? text
                 : nullptr;
}

static const char *changes(struct cell it)
{
    return cs_doc_number(it.words, it.architecture->n_improvements);
}

static const char *count_of_purchases(struct cell it)
{
    return price((struct cell){it.words, it.all, it.all->choice}) != nullptr
               ? nullptr
               : cs_doc_number(it.words, (size_t)it.architecture->price.purchases);
}

static const char *cause(struct cell it)
{
    return it.architecture->causes.count == 0 ? cs_doc_fixed(it.words, CS_T_NONE)
                                              : it.architecture->causes.kinds[0].title;
}

static const char *edition(struct cell it)
{
    return it.architecture->edition;
}

static const char *vendor(struct cell it)
{
    return cs_doc_fixed(it.words, it.architecture->type->vendor);
}

static const char *targets(struct cell it)
{
    size_t all = it.all->n_target_limits;
    size_t met = cs_count_likely_met(it.architecture->limit_verdicts, all);
    size_t open = cs_count_verdicts(it.architecture->limit_verdicts, all, CS_TARGET_UNDECIDED);
    size_t untested = cs_count_verdicts(it.architecture->limit_verdicts, all, CS_TARGET_NONE);
    bool is_manual = false;
    for (const struct cs_limit_verdict *s = it.architecture->limit_verdicts;
         s < it.architecture->limit_verdicts + all; s++) {
        is_manual = is_manual || (s->result == CS_TARGET_MET && s->all.tasks != 0);
    }
    return all == 0 ? nullptr
                    : CS_SAID(it.words,
                              open > 0       ? CS_T_ARCHITECTURES_OF_OPEN
                              : is_manual    ? CS_T_ARCHITECTURES_OF_MANUAL
                              : untested > 0 ? CS_T_ARCHITECTURES_OF_UNTESTED
                                             : CS_T_ARCHITECTURES_OF,
                              {"count", cs_doc_number(it.words, met)},
                              {"all", cs_doc_number(it.words, all)},
                              {"open", cs_doc_number(it.words, open > 0 ? open : untested)});
}

struct cs_architecture_cell cs_architecture_cell(const struct cs_document *words,
                                                 const struct cs_architectures *all,
                                                 const struct cs_architecture *architecture,
                                                 enum cs_architecture_aspect aspect)
{
    static const struct {
        const char *id;
        enum cs_fixed_text title;
        const char *(*say)(struct cell);
    } aspects[CS_ARCHITECTURE_ASPECTS] = {
        [CS_ASPECT_TARGETS] = {"targets", CS_T_ARCHITECTURES_ROW_TARGETS, targets},
        [CS_ASPECT_DOWNTIME] = {"downtime", CS_T_ARCHITECTURES_ROW_DOWNTIME, downtime},
        [CS_ASPECT_RANGE] = {"range", CS_T_FRONT_90, range},
        [CS_ASPECT_SERVER] = {"serverFailure", CS_T_ARCHITECTURES_ROW_SERVER, server_failure},
        [CS_ASPECT_PATCHING] = {"patching", CS_T_ARCHITECTURES_ROW_PATCHING, patching},
        [CS_ASPECT_DATA] = {"dataAtRisk", CS_T_ARCHITECTURES_ROW_DATA, data_at_risk},
        [CS_ASPECT_POINTS] = {"singlePoints", CS_T_ARCHITECTURES_ROW_POINTS, single_points},
        [CS_ASPECT_CAUSE] = {"largestCause", CS_T_ARCHITECTURES_ROW_CAUSE, cause},
        [CS_ASPECT_PRICE] = {"price", CS_T_PRICE, price},
        [CS_ASPECT_COUNT] = {"purchaseCount", CS_T_ARCHITECTURES_ROW_COUNT, count_of_purchases},
        [CS_ASPECT_EDITION] = {"edition", CS_T_SQL_SERVER, edition},
        [CS_ASPECT_PURCHASES] = {"purchases", CS_T_ARCHITECTURES_ROW_BUY, purchases},
        [CS_ASPECT_CHANGES] = {"changes", CS_T_ARCHITECTURES_IMPROVEMENTS, changes},
        [CS_ASPECT_VENDOR] = {"documented", CS_T_ARCHITECTURES_ROW_VENDOR, vendor},
        [CS_ASPECT_RESERVE] = {"withFreeSetting", CS_T_ARCHITECTURES_ROW_RESERVE, with_reserve}};
    const bool is_included = aspect == CS_ASPECT_PATCHING &&
                             architecture->service->planned_outages > 0;
    return (struct cs_architecture_cell){
        aspects[aspect].id,
        cs_doc_fixed(words, is_included ? CS_T_ARCHITECTURES_INCLUDED : aspects[aspect].title),
        aspects[aspect].say((struct cell){words, all, architecture})};
}

const char *cs_say_architecture_title(const struct cs_document *words,
                                      const struct cs_architectures *all,
                                      const struct cs_architecture *architecture)
{
    const char *title = cs_doc_fixed(words, architecture->type->title);
    return architecture == all->as_designed ? cs_doc_fixed(words, CS_T_AS_DESIGNED)
           : architecture->is_present
               ? CS_SAID(words,
                         all->as_designed == nullptr ? CS_T_ARCHITECTURES_PRESENT
                                                     : CS_T_ARCHITECTURES_REVISED,
                         {"name", title})
               : title;
}

const struct cs_architecture *cs_architecture_shown(const struct cs_architectures *all,
                                                    size_t index)
{
    if (all->as_designed != nullptr && index-- == 0) {
        return all->as_designed;
    }
    return index < all->n_architectures ? &all->architectures[index] : nullptr;
}
