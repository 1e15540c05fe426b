/* What differs between two designs, and which uncertain values their difference depends on. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "reports/campaigns/shared_values.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"

enum { MOST_FACTS = 4, NAMED_NODES = 4 };

/* ---- What differs ---- */

struct fact {
    struct cs_fact_row row;
    double weight; /* the difference in downtime that its kind of failure makes */
};

/* What a failure of one design is compared with in the other: the same failure. If the designs have
 * no failure of this kind in common, as with other names of nodes, the first of its kind. */
static const struct cs_sizing_process *find_like(const struct cs_sizing *own,
                                                 const struct cs_sizing *other,
                                                 const struct cs_sizing_process *process)
{
    const struct cs_sizing_process *found = cs_same_failure_in(other, process->name);
    for (size_t i = 0; found == NULL && i < own->n_processes; i++) {
        bool same = strcmp(own->processes[i].kind_title, process->kind_title) == 0;
        if (same && cs_same_failure_in(other, own->processes[i].name) != NULL) {
            return process; /* nothing to compare */
        }
    }
    for (size_t i = 0; found == NULL && i < other->n_processes; i++) {
        bool same = strcmp(other->processes[i].kind_title, process->kind_title) == 0;
        found = same ? &other->processes[i] : NULL;
    }
    return found;
}

static double downtime_of_kind(const struct cs_sizing *sizing,
                               const struct cs_sizing_service *service, const char *kind)
{
    double us = 0;
    for (size_t i = 0; i < service->n_causes; i++) {
        const struct cs_sizing_process *process = cs_sizing_failure(sizing,
                                                                    service->causes[i].name);
        bool is_it = process != NULL && strcmp(process->kind_title, kind) == 0;
        us += is_it ? (double)service->causes[i].downtime_us : 0;
    }
    return us;
}

/* "5 years (assumed)" */
static const char *say_value(const struct cs_document *words, const char *value,
                             const char *provenance)
{
    const char *said = cs_say_parameter(words, value);
    return cs_sizing_is_assumed(provenance)
               ? CS_SAID(words, CS_T_FRONT_VALUE_ASSUMED, {"value", said})
               : said;
}

/* Adds how often a kind of failure happens or how long its repair takes, if that differs. */
static void add_fact(const struct cs_document *words, const struct cs_pair *pair,
                     const struct cs_sizing_process *const *sides, bool lasts, struct fact *facts,
                     size_t *count)
{
    const char *kind = sides[sides[0] == NULL]->kind_title;
    const char *values[2];
    for (int i = 0; i < 2; i++) {
        values[i] = sides[i] == NULL ? "never" : lasts ? sides[i]->repair : sides[i]->every;
    }
    if (cs_same_text(values[0], values[1]) || (lasts && (sides[0] == NULL || sides[1] == NULL))) {
        return;
    }
    bool is_own = strcmp(kind, sides[sides[0] == NULL]->name) == 0; /* named by the design */
    enum cs_fixed_text often = is_own ? CS_T_FRONT_OWN_OFTEN : CS_T_SIZE_HOW_OFTEN;
    enum cs_fixed_text repair = is_own ? CS_T_FRONT_OWN_LONG : CS_T_SIZE_HOW_LONG;
    struct fact fact = {.row.title = CS_SAID(words, lasts ? repair : often, {"name", kind})};
    for (size_t i = 0; i < *count; i++) {
        if (strcmp(facts[i].row.title, fact.row.title) == 0) {
            return;
        }
    }
    for (int i = 0; i < 2; i++) {
        fact.row.values[i] = sides[i] == NULL    ? cs_doc_fixed(words, CS_T_FRONT_NOT_THERE)
                             : values[i] == NULL ? cs_doc_fixed(words, CS_T_SIZE_BY_ITSELF)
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
static const char *say_nodes(const struct cs_document *words, const struct cs_sizing *sizing)
{
    const char *names = NULL;
    size_t count = 0;
    for (size_t i = 0; i < sizing->n_services; i++) {
        if (sizing->services[i].kind == CS_SIZING_NODE && count++ < NAMED_NODES) {
            names = cs_join(words, names, ", ", cs_story_name(sizing->services[i].subject));
        }
    }
    return count == 0             ? cs_doc_fixed(words, CS_T_FRONT_NONE)
           : count <= NAMED_NODES ? names
                                  : CS_SAID(words, CS_T_FRONT_NODES_MANY,
                                            {"count", cs_say_whole(words->arena, count)});
}

static const char *say_setting(const struct cs_document *words,
                               const struct cs_sizing_setting_value *value)
{
    return value->form == CS_SETTING_TEXT ? value->text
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
    if (summary->comparison->settings == NULL || summary->facts_left_out != NULL) {
        return;
    }
    const struct cs_sizing_settings *all = &summary->comparison->settings[summary->pair.rival];
    size_t rest = all->count;
    for (size_t i = 0; i < all->count && i < CS_SIZING_SETTINGS; i++) {
        const struct cs_sizing_setting *one = &all->list[i];
        const struct cs_fact_row row = {
            one->path, {say_setting(words, &one->values[0]), say_setting(words, &one->values[1])}};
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
            const struct cs_sizing_process *sides[2];
            sides[side] = &pair->designs[side]->processes[i];
            sides[!side] = find_like(pair->designs[side], pair->designs[!side], sides[side]);
            add_fact(words, pair, sides, false, facts, &count);
            add_fact(words, pair, sides, true, facts, &count);
        }
    }
    qsort(facts, count, sizeof *facts, by_weight);
    const struct cs_fact_row nodes = {
        cs_doc_fixed(words, CS_T_FRONT_NODES),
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

/* An uncertain value, with the other design's downtime less that of A at both of its ends. */
struct hinge {
    const struct cs_sizing_guess *guess;
    int side; /* whose value it is; BOTH: the same in both */
    double best_us, worst_us;
};

enum { BOTH = 2 };

/* Whether one name is that of a kind, "BadUpdate", and the other that of a failure of it. */
static bool overlaps(const char *name, const char *other)
{
    size_t length = strlen(name) < strlen(other) ? strlen(name) : strlen(other);
    const char *longer = name[length] == '\0' ? other : name;
    return strncmp(name, other, length) == 0 && strncmp(longer + length, " of ", 4) == 0;
}

/* Adds by how much a guess changes the downtime at each of its ends. */
static void add_ends(const struct cs_sizing_service *service, const struct cs_sizing_guess *guess,
                     double *low, double *high)
{
    const struct cs_sizing_guess ends = cs_guess_as_simulated(service, guess);
    *low = fmax(0, *low - service->downtime_us.value + ends.low_us);
    *high = *high - service->downtime_us.value + ends.high_us;
}

/* No guess if the designs share the value only in part: its effect on the difference is unknown.
 * Nor if it follows from a value of the other design, with which it is weighed. */
static struct hinge weigh(const struct cs_pair *pair, int side, const struct cs_sizing_guess *guess)
{
    double low[2], high[2];
    struct hinge hinge = {.guess = guess, .side = side};
    const struct cs_sizing_guess ends = cs_guess_as_simulated(pair->services[side], guess);
    low[side] = ends.low_us;
    high[side] = ends.high_us;
    low[!side] = high[!side] = pair->services[!side]->downtime_us.value;
    for (size_t i = 0; i < pair->designs[!side]->n_guesses; i++) {
        const struct cs_sizing_guess *other = &pair->designs[!side]->guesses[i];
        if (cs_guess_moves(pair->designs[side], guess, pair->designs[!side], other)) {
            add_ends(pair->services[!side], other, &low[!side], &high[!side]);
            hinge.side = side == 0 ? BOTH : hinge.side; /* else the first has no such value */
            continue;
        }
        if (cs_guess_moves(pair->designs[!side], other, pair->designs[side], guess)) {
            return (struct hinge){0};
        }
        if (other->lasts != guess->lasts || !cs_same_text(other->value, guess->value)) {
            continue;
        }
        if (overlaps(guess->name, other->name)) {
            return (struct hinge){0};
        }
        if (cs_is_same_failure(guess->name, other->name)) {
            add_ends(pair->services[!side], other, &low[!side], &high[!side]);
            hinge.side = BOTH;
        }
    }
    hinge.best_us = low[1] - low[0];
    hinge.worst_us = high[1] - high[0];
    return hinge;
}

static double width_of(const struct hinge *hinge)
{
    return hinge->guess == NULL ? 0 : fabs(hinge->best_us - hinge->worst_us);
}

/* The value that moves the difference most; none of the failure `but` (NULL: any). */
static struct hinge find_hinge(const struct cs_pair *pair, const struct cs_sizing_guess *but)
{
    struct hinge widest = {0};
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < pair->designs[side]->n_guesses; i++) {
            const struct cs_sizing_guess *guess = &pair->designs[side]->guesses[i];
            const struct hinge hinge = weigh(pair, side, guess);
            bool is_new = but == NULL || !cs_is_same_failure(but->name, guess->name);
            widest = is_new && width_of(&hinge) > width_of(&widest) ? hinge : widest;
        }
    }
    return widest;
}

/* The end of what the value may be: "15 years", "3 times longer" or "at its worst". */
static const char *say_end(const struct cs_document *words, const struct cs_pair *pair,
                           const struct hinge *hinge, bool worst)
{
    const double factor = 3; /* by which an assumed value may be wrong */
    cs_time mean = 0;
    bool longer = hinge->guess->lasts == worst; /* time between failures, or to repair */
    if (!cs_sizing_is_assumed(hinge->guess->provenance) ||
        pair->designs[hinge->side == 1]->doubt_given) {
        return cs_doc_fixed(words, worst ? CS_T_FRONT_WORST_CASE : CS_T_FRONT_BEST_CASE);
    }
    if (!cs_duration_read(cs_mean_text(words->arena, hinge->guess->value), &mean)) {
        return cs_doc_fixed(words, longer ? CS_T_FRONT_TIMES_LONGER : CS_T_FRONT_TIMES_SHORTER);
    }
    return cs_say_length(words->arena, words->cover->language,
                         longer ? (double)mean * factor : (double)mean / factor);
}

static struct cs_dependency describe(const struct cs_document *words, const struct cs_pair *pair,
                                     const struct hinge *hinge)
{
    const struct cs_sizing_guess *guess = hinge->guess;
    const char *number = cs_say_guess(words, guess);
    double now = pair->services[1]->downtime_us.value - pair->services[0]->downtime_us.value;
    struct cs_dependency dependency = {
        .guess = guess,
        .number = hinge->side == BOTH ? number
                                      : CS_SAID(words, CS_T_FRONT_NUMBER_IN, {"number", number},
                                                {"letter", pair->letters[hinge->side]}),
        .cases = {{say_end(words, pair, hinge, false), NULL, hinge->best_us},
                  {say_value(words, guess->value, guess->provenance),
                   cs_service_difference(words, pair->services, pair->means), now},
                  {say_end(words, pair, hinge, true), NULL, hinge->worst_us}}};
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
        two.designs[i] = cs_sizing_led_by(arena, pair->comparison->designs[sides[i]], subject);
        two.services[i] = cs_sizing_find(two.designs[i], subject);
    }
    return two;
}

/* Another design can have less downtime than the best one, if its saving is not significant. */
static struct cs_close_call find_lower(const struct cs_document *words, const struct cs_pair *pair,
                                       size_t best)
{
    const struct cs_estimate *changes = pair->difference->less_us;
    size_t lowest = best;
    for (size_t design = 1; design < pair->comparison->n_designs; design++) {
        lowest = changes[design].value < changes[lowest].value ? design : lowest;
    }
    return (struct cs_close_call){
        .is_close = lowest != best,
        .has_third = lowest != best,
        .letters = {cs_design_letter(words->arena, lowest < best ? lowest : best),
                    cs_design_letter(words->arena, lowest < best ? best : lowest)},
        .lower = lowest == best ? NULL : cs_design_letter(words->arena, lowest)};
}

struct cs_close_call cs_find_close_call(const struct cs_document *words, const struct cs_pair *pair,
                                        size_t best)
{
    struct cs_close_call found = find_lower(words, pair, best);
    if (found.is_close) {
        return found;
    }
    double most = pair->services[0]->downtime_us.value / CS_SIZING_HARDLY; /* less is no reversal */
    for (size_t design = 0; design < pair->comparison->n_designs; design++) {
        bool is_first = design < best;
        const struct cs_pair two = pair_of(words->arena, pair, is_first ? design : best,
                                           is_first ? best : design);
        /* Nor is what the random variation of their difference explains. */
        const struct cs_estimate *change = &pair->difference->less_us[design == 0 ? best : design];
        const double chance = change->known ? (change->high - change->low) / 2 : 0;
        for (int side = 0; design != best && side < 2; side++) {
            for (size_t i = 0; i < two.designs[side]->n_guesses; i++) {
                const struct hinge hinge = weigh(&two, side, &two.designs[side]->guesses[i]);
                double loss = is_first ? fmax(hinge.best_us, hinge.worst_us)
                                       : -fmin(hinge.best_us, hinge.worst_us);
                if (hinge.guess != NULL && loss > fmax(most, chance) &&
                    two.services[!is_first]->seen > 0) {
                    found = (struct cs_close_call){.is_close = true,
                                                   .has_third = design != 0 &&
                                                                design != pair->rival,
                                                   .letters = {two.letters[0], two.letters[1]},
                                                   .dependency = describe(words, &two, &hinge)};
                    most = loss;
                }
            }
        }
    }
    return found;
}

void cs_find_dependencies(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair two = pair_of(words->arena, &summary->pair, 0, summary->pair.rival);
    const struct cs_pair *pair = &two;
    const struct cs_estimate *change = &pair->difference->less_us[pair->rival];
    /* What is within the random variation doesn't decide a tie. */
    double least = fmax(pair->services[0]->downtime_us.value / CS_SIZING_HARDLY,
                        pair->means == CS_MEANS_UNCLEAR ? change->high - change->low : 0);
    if (pair->means == CS_MEANS_UNKNOWN || pair->means == CS_MEANS_HARDLY) {
        return;
    }
    const struct cs_sizing_guess *before = NULL;
    while (summary->n_dependencies < CS_MOST_DEPENDENCIES) {
        const struct hinge hinge = find_hinge(pair, before);
        if (hinge.guess == NULL || !(width_of(&hinge) > least)) {
            return;
        }
        summary->dependencies[summary->n_dependencies++] = describe(words, pair, &hinge);
        before = hinge.guess;
        least = fmax(least, width_of(&hinge) / 2);
    }
}
