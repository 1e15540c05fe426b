/* What differs between two designs, and which uncertain values their difference depends on. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/ranges.h"

enum { MOST_FACTS = 4, NAMED_NODES = 4 };

/* ---- What differs ---- */

struct fact {
    struct cs_fact_row row;
    double weight; /* the difference in downtime that its kind of failure makes */
};

/* What a failure of one design is compared with in the other: the same failure. If the designs have
 * no failure of this kind in common, as with other names of nodes, the first of its kind. */
static const struct cs_campaign_process *find_like(const struct cs_campaign_result *own,
                                                   const struct cs_campaign_result *other,
                                                   const struct cs_campaign_process *process)
{
    const struct cs_campaign_process *found = cs_same_failure_in(other, process);
    for (size_t i = 0; found == nullptr && i < own->n_processes; i++) {
        bool same = strcmp(own->processes[i].kind_title, process->kind_title) == 0;
        if (same && cs_same_failure_in(other, &own->processes[i]) != nullptr) {
            return process; /* nothing to compare */
        }
    }
    for (size_t i = 0; found == nullptr && i < other->n_processes; i++) {
        bool same = strcmp(other->processes[i].kind_title, process->kind_title) == 0;
        found = same ? &other->processes[i] : nullptr;
    }
    return found;
}

static double downtime_of_kind(const struct cs_campaign_result *result,
                               const struct cs_campaign_service *service, const char *kind)
{
    double us = 0;
    for (size_t i = 0; i < service->n_causes; i++) {
        const struct cs_campaign_process *process = cs_campaign_failure(result,
                                                                        service->causes[i].name);
        bool is_it = process != nullptr && strcmp(process->kind_title, kind) == 0;
        us += is_it ? (double)service->causes[i].downtime_us : 0;
    }
    return us;
}

/* "5 years (assumed)" */
static const char *say_value(const struct cs_document *words, const char *value,
                             const char *provenance)
{
    const char *said = cs_say_parameter(words, value);
    return cs_campaign_is_assumed(provenance) ? CS_SAID(words, CS_T_VALUE_ASSUMED, {"value", said})
                                              : said;
}

/* Whether it is the only one of several failures of its kind whose value differs. */
static bool is_alone(const struct cs_pair *pair, const struct cs_campaign_process *process,
                     bool lasts)
{
    const struct cs_campaign_result *first = pair->designs[0];
    size_t count = 0, same = 0;
    for (const struct cs_campaign_process *it = first->processes;
         it < first->processes + first->n_processes; it++) {
        if (strcmp(it->kind_title, process->kind_title) == 0) {
            const struct cs_campaign_process *other = cs_campaign_failure(pair->designs[1],
                                                                          it->name);
            count++;
            same += other != nullptr && cs_same_text(lasts ? it->repair : it->every,
                                                     lasts ? other->repair : other->every);
        }
    }
    return same > 0 && same + 1 == count;
}

/* Adds how often a kind of failure happens or how long its repair takes, if that differs. */
static void add_fact(const struct cs_document *words, const struct cs_pair *pair,
                     const struct cs_campaign_process *const *sides, bool lasts, struct fact *facts,
                     size_t *count)
{
    const char *kind = sides[sides[0] == nullptr]->kind_title;
    const char *values[2];
    for (int i = 0; i < 2; i++) {
        values[i] = sides[i] == nullptr ? "never" : lasts ? sides[i]->repair : sides[i]->every;
    }
    if (cs_same_text(values[0], values[1]) ||
        (lasts && (sides[0] == nullptr || sides[1] == nullptr))) {
        return;
    }
    const struct cs_campaign_process *own = sides[sides[0] == nullptr];
    const char *input = cs_say_input(words, is_alone(pair, own, lasts) ? own->title : kind,
                                     own->name, lasts);
    struct fact fact = {.row.title = cs_doc_sentence(words, input)};
    for (size_t i = 0; i < *count; i++) {
        if (strcmp(facts[i].row.title, fact.row.title) == 0) {
            return;
        }
    }
    for (int i = 0; i < 2; i++) {
        fact.row.values[i] = sides[i] == nullptr    ? cs_doc_fixed(words, CS_T_FRONT_NOT_THERE)
                             : values[i] == nullptr ? cs_doc_fixed(words, CS_T_SIZE_BY_ITSELF)
                                                    : say_value(words, values[i],
                                                                lasts ? sides[i]->repair_provenance
                                                                      : sides[i]->provenance);
    }
    fact.weight = fabs(downtime_of_kind(pair->designs[1], pair->services[1], kind) -
                       downtime_of_kind(pair->designs[0], pair->services[0], kind));
    facts[(*count)++] = fact;
}

static int by_weight(const void *a, const void *b)
{
    const struct fact *one = a, *other = b;
    return one->weight != other->weight ? (one->weight > other->weight ? -1 : 1)
                                        : strcmp(one->row.title, other->row.title);
}

/* "Cluster1, Cluster2", or how many there are. */
static const char *say_nodes(const struct cs_document *words,
                             const struct cs_campaign_result *result)
{
    const char *names = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < result->n_services; i++) {
        if (result->services[i].kind == CS_CAMPAIGN_NODE && count++ < NAMED_NODES) {
            names = cs_join(words, names, ", ", cs_story_name(result->services[i].subject));
        }
    }
    return count == 0             ? cs_doc_fixed(words, CS_T_FRONT_NONE)
           : count <= NAMED_NODES ? names
                                  : CS_SAID(words, CS_T_FRONT_NODES_MANY,
                                            {"count", cs_say_whole(words->arena, count)});
}

const char *cs_say_setting(const struct cs_document *words,
                           const struct cs_campaign_setting_value *value)
{
    return value->text != nullptr ? value->text
           : value->form == CS_SETTING_LIST
               ? CS_SAID(words, CS_T_SIZE_ENTRIES,
                         {"count", cs_say_whole(words->arena, value->count)})
               : cs_doc_fixed(words, value->form == CS_SETTING_OBJECT ? CS_T_SIZE_IS_THERE
                                                                      : CS_T_FRONT_NOT_THERE);
}

/* Fills the rows that the failures have left with the settings of the files. */
static void add_settings(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    enum { LONGEST = 60 }; /* columns of a cell for which the page has room */
    if (summary->comparison->settings == nullptr || summary->facts_left_out != nullptr) {
        return;
    }
    const struct cs_campaign_settings *all = &summary->comparison->settings[summary->pair.rival];
    size_t rest = all->count;
    for (size_t i = 0; i < all->count && i < MOST_FACTS; i++) {
        const struct cs_campaign_setting *one = &all->list[i];
        const struct cs_fact_row row = {
            one->title,
            {cs_say_setting(words, &one->values[0]), cs_say_setting(words, &one->values[1])}};
        if (summary->n_facts < MOST_FACTS && cs_paper_columns(row.title) <= LONGEST &&
            cs_paper_columns(row.values[0]) <= LONGEST &&
            cs_paper_columns(row.values[1]) <= LONGEST) {
            summary->facts[summary->n_facts++] = row;
            rest--;
        }
    }
    if (rest > 0 && summary->n_facts <= MOST_FACTS) {
        summary->facts_left_out = CS_SAID(words, CS_T_SIZE_MORE_SETTINGS,
                                          {"count", cs_say_whole(words->arena, rest)});
    }
}

void cs_find_facts(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    size_t count = 0, most = 2 * (pair->designs[0]->n_processes + pair->designs[1]->n_processes);
    struct fact *facts = CS_NEW_ARRAY(words->arena, struct fact, most + 1);
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < pair->designs[side]->n_processes; i++) {
            const struct cs_campaign_process *sides[2];
            sides[side] = &pair->designs[side]->processes[i];
            sides[!side] = find_like(pair->designs[side], pair->designs[!side], sides[side]);
            add_fact(words, pair, sides, false, facts, &count);
            add_fact(words, pair, sides, true, facts, &count);
        }
    }
    qsort(facts, count, sizeof *facts, by_weight);
    const struct cs_fact_row nodes = {
        cs_doc_fixed(words, CS_T_NODES),
        {say_nodes(words, pair->designs[0]), say_nodes(words, pair->designs[1])}};
    size_t shown = count > MOST_FACTS + 1 ? MOST_FACTS - 1 : count;
    summary->facts = CS_NEW_ARRAY(words->arena, struct cs_fact_row, shown + 1 + MOST_FACTS);
    if (strcmp(nodes.values[0], nodes.values[1]) != 0) {
        summary->facts[summary->n_facts++] = nodes;
    }
    for (size_t i = 0; i < shown; i++) {
        summary->facts[summary->n_facts++] = facts[i].row;
    }
    if (shown < count) {
        summary->facts_left_out = CS_SAID(words, CS_T_FRONT_MORE_DIFFER,
                                          {"count", cs_say_whole(words->arena, count - shown)});
    }
    add_settings(words, summary);
}

/* ---- What it depends on ---- */

static const struct cs_campaign_guess *guess_with(const struct cs_campaign_service *service,
                                                  const char *key)
{
    for (size_t i = 0; i < service->sensitivity.n_guesses; i++) {
        if (strcmp(service->sensitivity.guesses[i].key, key) == 0) {
            return &service->sensitivity.guesses[i];
        }
    }
    return nullptr;
}

/* The other design's downtime less that of A, with the input at an end of its range. */
static double difference_at(const struct cs_pair *pair, const char *key, bool is_worst)
{
    double us[2];
    for (int side = 0; side < 2; side++) {
        const struct cs_campaign_guess *guess = guess_with(pair->services[side], key);
        us[side] = guess == nullptr ? pair->services[side]->downtime_us.value
                   : is_worst       ? guess->high_us
                                    : guess->low_us;
    }
    return us[1] - us[0];
}

/* The input that moves the difference by most, and by more than `*least`; NULL. Sets `*least` to
 * that. `but` may be NULL. */
static const struct cs_campaign_guess *
find_widest(const struct cs_pair *pair, const struct cs_campaign_guess *but, double *least)
{
    const struct cs_campaign_guess *widest = nullptr;
    for (int side = 0; side < 2; side++) {
        const struct cs_campaign_sensitivity *own = &pair->services[side]->sensitivity;
        for (size_t i = 0; i < own->n_guesses; i++) {
            const struct cs_campaign_guess *it = &own->guesses[i];
            const double width = fabs(difference_at(pair, it->key, true) -
                                      difference_at(pair, it->key, false));
            if (width > *least && (but == nullptr || (strcmp(but->key, it->key) != 0 &&
                                                      strcmp(but->title, it->title) != 0))) {
                widest = it;
                *least = width;
            }
        }
    }
    return widest;
}

static const char *say_end(const struct cs_document *words, double us)
{
    const double two_years = 2.0 * (double)CS_YEAR;
    return us < two_years && fabs(us - (double)CS_YEAR) > (double)CS_DAY
               ? cs_say_roughly(words->arena, us)
               : cs_say_length(words->arena, words->cover->language,
                               round(us / (double)CS_YEAR) * (double)CS_YEAR);
}

static struct cs_dependency describe(const struct cs_document *words, const struct cs_pair *pair,
                                     const struct cs_campaign_guess *guess)
{
    const char *number = cs_say_guess(words, guess);
    const bool is_in[2] = {guess_with(pair->services[0], guess->key) != nullptr,
                           guess_with(pair->services[1], guess->key) != nullptr};
    double now = pair->services[1]->downtime_us.value - pair->services[0]->downtime_us.value;
    struct cs_dependency dependency = {
        .guess = guess,
        .number = is_in[0] == is_in[1] ? number
                                       : CS_SAID(words, CS_T_FRONT_NUMBER_IN, {"number", number},
                                                 {"letter", pair->letters[is_in[1]]}),
        .cases = {
            {say_end(words, guess->best_us), nullptr, difference_at(pair, guess->key, false)},
            {say_value(words, guess->value, guess->provenance),
             cs_service_difference(words, pair->services, pair->means), now},
            {say_end(words, guess->worst_us), nullptr, difference_at(pair, guess->key, true)}}};
    for (size_t i = 0; i < CS_LEN(dependency.cases); i += 2) {
        double us = dependency.cases[i].us;
        dependency.cases[i].difference = CS_SAID(words, us < 0 ? CS_T_FRONT_LESS : CS_T_FRONT_MORE,
                                                 {"span", cs_say_roughly(words->arena, fabs(us))});
        dependency.matters |= !cs_is_significant(pair->means) || us / now < 0.5;
    }
    return dependency;
}

/* The two designs, with the guesses about the compared service. */
static struct cs_pair pair_of(struct cs_arena *arena, const struct cs_pair *pair, size_t first,
                              size_t other)
{
    const char *subject = pair->difference->subject;
    const size_t sides[2] = {first, other};
    struct cs_pair two = *pair;
    for (int i = 0; i < 2; i++) {
        two.letters[i] = cs_design_letter(arena, sides[i]);
        two.designs[i] = cs_campaign_led_by(arena, pair->comparison->designs[sides[i]], subject);
        two.services[i] = cs_campaign_result_find(two.designs[i], subject);
    }
    return two;
}

void cs_find_dependencies(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair two = pair_of(words->arena, &summary->pair, 0, summary->pair.rival);
    const struct cs_pair *pair = &two;
    const struct cs_estimate *change = &pair->difference->less_us[pair->rival];
    /* What is within the random variation doesn't decide a tie. */
    double least = fmax(pair->services[0]->downtime_us.value / (double)CS_CAMPAIGN_HARDLY,
                        pair->means == CS_MEANS_UNCLEAR ? change->high - change->low : 0);
    const struct cs_close_call *close = &summary->choice.close;
    if (close->guess != nullptr) {
        const struct cs_pair rivals = pair_of(words->arena, &summary->pair, close->designs[0],
                                              close->designs[1]);
        summary->reversal = describe(words, &rivals, close->guess);
    }
    if (pair->means == CS_MEANS_UNKNOWN || pair->means == CS_MEANS_HARDLY) {
        return;
    }
    const struct cs_campaign_guess *before = nullptr;
    while (summary->n_dependencies < CS_MOST_DEPENDENCIES) {
        double width = least;
        before = find_widest(pair, before, &width);
        if (before == nullptr) {
            return;
        }
        summary->dependencies[summary->n_dependencies++] = describe(words, pair, before);
        least = fmax(least, width / 2);
    }
}
