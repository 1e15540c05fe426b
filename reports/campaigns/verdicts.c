#include "reports/campaigns/verdicts.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "reports/campaigns/shared_values.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/tell.h"

struct verdicts {
    struct cs_arena *arena;
    const struct cs_language *language;
    const struct cs_sizing_comparison *comparison;
    const struct cs_sizing_difference *difference; /* that they are about */
};

#define SAY(v, text, ...) CS_FILLED((v)->arena, (v)->language, text, __VA_ARGS__)

static bool ever_works(const struct cs_sizing_comparison *c, const char *subject)
{
    bool works = true;
    for (size_t i = 0; i < c->n_designs; i++) {
        works = works && cs_sizing_find(c->designs[i], subject)->availability.value > 0.0;
    }
    return works;
}

/* The headline's; when another design does not have it, the first that all have, and that works in
 * all. */
const struct cs_sizing_difference *cs_verdicts_difference(const struct cs_sizing_comparison *c)
{
    const struct cs_sizing *first = c->designs[0];
    for (size_t i = 0; i < c->n_differences; i++) {
        if (strcmp(c->differences[i].subject, first->services[first->headline].subject) == 0) {
            return &c->differences[i];
        }
    }
    for (size_t i = 0; i < c->n_differences; i++) {
        if (ever_works(c, c->differences[i].subject)) {
            return &c->differences[i];
        }
    }
    return NULL;
}

/* The length of the kind's identifier in that of a failure, "ServerHardware of Cluster1". */
static size_t length_of_kind(const char *name)
{
    const char *of = strstr(name, " of ");
    return of == NULL ? strlen(name) : (size_t)(of - name);
}

/* Whether it is called so, or is of that kind. */
static bool is_called(const char *name, const char *wanted)
{
    size_t kind = length_of_kind(name);
    return cs_is_same_failure(name, wanted) ||
           (strncmp(name, wanted, kind) == 0 && wanted[kind] == '\0');
}

static bool is_assumed(const char *provenance)
{
    return provenance != NULL && strcmp(provenance, "assumed") == 0;
}

/* The failure of that name whose numbers, how often it happens or how long it lasts, are the most
 * doubtful of several of a kind; NULL: the design has none, or it repairs itself. */
static const struct cs_sizing_process *find_process(const struct cs_sizing *sizing,
                                                    const char *name, bool lasts)
{
    const struct cs_sizing_process *found = NULL;
    for (size_t i = 0; i < sizing->n_processes; i++) {
        const struct cs_sizing_process *process = &sizing->processes[i];
        bool has = !lasts || process->repair != NULL;
        if (has && is_called(process->name, name) &&
            (found == NULL ||
             is_assumed(lasts ? process->repair_provenance : process->provenance))) {
            found = process;
        }
    }
    return found;
}

/* The failure that causes most of the difference between two designs. */
struct hinge {
    const char *name;
    int64_t more_us; /* a year, in the second design */
};

/* How much longer the second service is out because of failures that are called so. */
static int64_t more_of(const struct cs_sizing_service *const *sides, const char *name)
{
    int64_t more = 0;
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < sides[side]->n_causes; i++) {
            const struct cs_sizing_cause *cause = &sides[side]->causes[i];
            int64_t us = is_called(cause->name, name) ? cause->downtime_us : 0;
            more += side == 0 ? -us : us;
        }
    }
    return more;
}

/* The kind of failure that makes the largest difference which goes the way of the whole; one of the
 * kind when it is nearly all of that. */
static struct hinge find_hinge(struct cs_arena *arena, const struct cs_sizing_service *first,
                               const struct cs_sizing_service *other, bool less)
{
    const struct cs_sizing_service *sides[2] = {first, other};
    struct hinge most = {0}, one = {0};
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < sides[side]->n_causes; i++) {
            const char *name = sides[side]->causes[i].name;
            const char *kind = cs_arena_text(arena, name, length_of_kind(name));
            int64_t more = more_of(sides, kind);
            if (less ? more < most.more_us : more > most.more_us) {
                most = (struct hinge){kind, more};
                one = (struct hinge){0};
            }
            int64_t its = more_of(sides, name);
            if (most.name != NULL && strcmp(kind, most.name) == 0 &&
                (less ? its < one.more_us : its > one.more_us)) {
                one = (struct hinge){name, its};
            }
        }
    }
    bool nearly_all = less ? one.more_us <= most.more_us / 10 * 9
                           : one.more_us >= most.more_us / 10 * 9;
    /* A part that the other design only names differently has an opposite of its own size. */
    const struct cs_sizing_service *better = sides[less];
    for (size_t i = 0; one.name != NULL && i < better->n_causes; i++) {
        const char *name = better->causes[i].name;
        nearly_all &= !is_called(name, most.name) ||
                      llabs(more_of(sides, name) + one.more_us) > llabs(one.more_us) / 2;
    }
    return one.name != NULL && nearly_all ? one : most;
}

struct cs_said cs_say_saving(struct cs_arena *arena,
                             const struct cs_sizing_service *const *services,
                             const struct cs_estimate *change)
{
    double first = services[0]->downtime_us.value, other = services[1]->downtime_us.value;
    const char *value = cs_say_apart(arena, first, other);
    double low = fabs(change->low), high = fabs(change->high);
    if (change->low <= 0 && change->high >= 0) {
        return (struct cs_said){value, cs_say_roughly(arena, low), cs_say_roughly(arena, high)};
    }
    double told = cs_apart(first, other);
    return (struct cs_said){value, cs_say_roughly(arena, fmin(fmin(low, high), told)),
                            cs_say_roughly(arena, fmax(fmax(low, high), told))};
}

static struct cs_said say_saving(const struct verdicts *v, size_t design)
{
    const struct cs_sizing_service *const services[2] = {
        cs_sizing_find(v->comparison->designs[0], v->difference->subject),
        cs_sizing_find(v->comparison->designs[design], v->difference->subject)};
    return cs_say_saving(v->arena, services, &v->difference->less_us[design]);
}

static const char *label_of(const struct verdicts *v, size_t design)
{
    return v->comparison->labels[design];
}

static const char *name_of(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash == NULL ? subject : slash + 1;
}

/* The failure's name for people; `name` may be that of its kind. */
static const char *title_of(const struct verdicts *v, const char *name, size_t design)
{
    const size_t designs[2] = {design, 0};
    for (int side = 0; side < 2; side++) {
        const struct cs_sizing *sizing = v->comparison->designs[designs[side]];
        for (size_t i = 0; i < sizing->n_processes; i++) {
            const struct cs_sizing_process *process = &sizing->processes[i];
            if (is_called(process->name, name)) {
                return cs_is_same_failure(process->name, name)
                           ? cs_failure_title(v->arena, process->title)
                           : process->kind_title;
            }
        }
        const struct cs_sizing_service *service = cs_sizing_find(sizing, v->difference->subject);
        for (size_t i = 0; i < service->n_causes; i++) { /* the scenario's own actions */
            if (strcmp(service->causes[i].name, name) == 0) {
                return service->causes[i].title;
            }
        }
    }
    return name;
}

/* "5 years", "never", or a distribution as designs spell it. */
static const char *value_of(const struct verdicts *v, const struct cs_sizing_process *process,
                            bool lasts)
{
    const char *value = lasts ? process->repair : process->every;
    const char *mean = cs_say_mean(v->arena, v->language, value);
    return mean == NULL ? value : mean;
}

/* " Assumed MTBF: 5 years in A, 50 years in B.", if it is assumed in one of the designs at least;
 * else NULL. */
static const char *say_assumed(const struct verdicts *v, const char *name, size_t design,
                               bool lasts)
{
    const size_t designs[2] = {0, design};
    const char *said[2] = {NULL, NULL};
    const struct cs_sizing_process *processes[2];
    bool assumed[2] = {false, false};
    for (int side = 0; side < 2; side++) {
        const struct cs_sizing *sizing = v->comparison->designs[designs[side]];
        const struct cs_sizing_process *process = find_process(sizing, name, lasts);
        processes[side] = process;
        if (process != NULL) {
            said[side] = value_of(v, process, lasts);
            assumed[side] = is_assumed(lasts ? process->repair_provenance : process->provenance);
        }
    }
    int only = said[0] == NULL; /* the side that has one, if not both */
    if (!assumed[0] && !assumed[1]) {
        return NULL;
    }
    const char *const *texts = v->language->texts;
    enum cs_fixed_text text = said[!only] == NULL             ? CS_T_SIZE_ASSUMED_IN_ONE
                              : !assumed[0]                   ? CS_T_SIZE_ASSUMED_IN_SECOND
                              : !assumed[1]                   ? CS_T_SIZE_ASSUMED_IN_FIRST
                              : strcmp(said[0], said[1]) == 0 ? CS_T_SIZE_ASSUMED_IN_BOTH
                                                              : CS_T_SIZE_ASSUMED_IN_EACH;
    for (int side = 0; side < 2 && text == CS_T_SIZE_ASSUMED_IN_EACH && !lasts; side++) {
        if (cs_is_share_of(v->comparison->designs[designs[side]], processes[side],
                           v->comparison->designs[designs[!side]], processes[!side])) {
            text = CS_T_SIZE_ASSUMED_ONCE;
        }
    }
    return SAY(v, text, {"what", texts[lasts ? CS_T_SIZE_REPAIR_TIME : CS_T_SIZE_MTBF]},
               {"title", texts[lasts ? CS_T_SIZE_REPAIR : CS_T_SIZE_MTBF]}, {"value", said[only]},
               {"one", label_of(v, designs[only])}, {"second", said[1] == NULL ? "" : said[1]},
               {"other", label_of(v, design)});
}

/* Whether the designs have another number for it. */
static bool differs(const struct verdicts *v, const char *name, size_t design, bool lasts)
{
    const struct cs_sizing *const *designs = v->comparison->designs;
    const struct cs_sizing_process *first = find_process(designs[0], name, lasts);
    const struct cs_sizing_process *other = find_process(designs[design], name, lasts);
    return first != NULL && other != NULL &&
           !cs_same_text(lasts ? first->repair : first->every,
                         lasts ? other->repair : other->every);
}

/* " Main difference: …", or nothing when no cause stands out. */
static const char *say_hinge(const struct verdicts *v, size_t design, bool less)
{
    const struct cs_sizing_comparison *c = v->comparison;
    const char *subject = v->difference->subject;
    const struct cs_sizing_service *first = cs_sizing_find(c->designs[0], subject);
    const struct cs_sizing_service *other = cs_sizing_find(c->designs[design], subject);
    struct hinge hinge = find_hinge(v->arena, first, other, less);
    if (hinge.name == NULL) {
        return "";
    }
    /* Of the two numbers the one that makes the difference. */
    bool lasts = !differs(v, hinge.name, design, false) && differs(v, hinge.name, design, true);
    const char *assumed = say_assumed(v, hinge.name, design, lasts);
    assumed = assumed == NULL ? say_assumed(v, hinge.name, design, !lasts) : assumed;
    return SAY(v, CS_T_SIZE_MAIN_DIFFERENCE, {"name", title_of(v, hinge.name, design)},
               {"assumed", assumed == NULL ? "" : assumed});
}

/* The sentence for what the difference of a design to the first one means. */
static enum cs_fixed_text text_of(const struct verdicts *v, size_t design)
{
    const struct cs_sizing *const *designs = v->comparison->designs;
    const struct cs_estimate *change = &v->difference->less_us[design];
    enum cs_sizing_means means = cs_sizing_means_of(v->comparison, v->difference, design);
    if (means == CS_MEANS_UNKNOWN) {
        return !cs_sizing_can_fail(designs[design]) ? CS_T_SIZE_VERDICT_CANNOT_FAIL
               : !cs_sizing_can_fail(designs[0])    ? CS_T_SIZE_VERDICT_FIRST_CANNOT_FAIL
                                                    : CS_T_SIZE_VERDICT_ONE;
    }
    if (means == CS_MEANS_LESS || means == CS_MEANS_MORE) {
        return CS_T_SIZE_VERDICT_DIFFERS;
    }
    return cs_is_identical(v->difference, design)  ? CS_T_SIZE_VERDICT_SAME
           : means == CS_MEANS_UNCLEAR             ? CS_T_SIZE_VERDICT_UNCLEAR
           : change->low <= 0 && change->high >= 0 ? CS_T_SIZE_VERDICT_AT_MOST
                                                   : CS_T_SIZE_VERDICT_HARDLY;
}

static const char *say_verdict(const struct verdicts *v, size_t design)
{
    const struct cs_said said = say_saving(v, design);
    enum cs_fixed_text text = text_of(v, design);
    bool less = v->difference->less_us[design].value < 0.0;
    double years = v->comparison->designs[0]->years;
    return SAY(v, text, {"design", label_of(v, design)}, {"first", label_of(v, 0)},
               {"name", name_of(v->difference->subject)}, {"span", said.value}, {"low", said.low},
               {"high", said.high},
               {"way", v->language->texts[less ? CS_T_SIZE_LESS : CS_T_SIZE_MORE]},
               {"years", cs_say_length(v->arena, v->language, years * (double)CS_YEAR)},
               {"why", text == CS_T_SIZE_VERDICT_DIFFERS ? say_hinge(v, design, less) : ""});
}

const char **cs_verdicts(struct cs_arena *arena, const struct cs_language *language,
                         const struct cs_sizing_comparison *comparison)
{
    comparison = cs_comparison_by_subject(arena, comparison);
    const struct verdicts v = {arena, language, comparison, cs_verdicts_difference(comparison)};
    const char **verdicts = CS_NEW_ARRAY(arena, const char *, comparison->n_designs);
    for (size_t i = 1; i < comparison->n_designs; i++) {
        verdicts[i - 1] = v.difference == NULL
                              ? SAY(&v, CS_T_SIZE_VERDICT_NOTHING_COMMON,
                                    {"design", label_of(&v, i)}, {"first", label_of(&v, 0)})
                              : say_verdict(&v, i);
    }
    const char *asked = comparison->designs[0]->services[comparison->designs[0]->headline].subject;
    const bool is_other = v.difference != NULL && strcmp(v.difference->subject, asked) != 0;
    for (size_t i = 0; is_other && i + 1 < comparison->n_designs; i++) {
        verdicts[i] = SAY(&v, CS_T_SIZE_VERDICT_INSTEAD, {"verdict", verdicts[i]},
                          {"asked", name_of(asked)}, {"name", name_of(v.difference->subject)});
    }
    return verdicts;
}
