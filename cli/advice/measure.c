/* cli/advice/measure.c: which assumed value decides whether a target is met. It is simulated at
 * both ends of its range. */
#include <stdlib.h>
#include <string.h>

#include "cli/advice/advising.h"
#include "cli/cli.h"
#include "reports/document/targets.h"
#include "scenarios/reader/json.h"

enum { VALUES = 8 }; /* the widest ranges */

/* An assumed duration that took part in the run. */
struct value {
    const struct cs_record *set;
    const char *subject, *path;
    const char *ends[2]; /* shortest and longest, "30s" */
    cs_time shortest, width;
    const struct cs_scenario *scenarios[2];
    const struct cs_targets *targets[2];
};

struct trial {
    const struct cs_search *search;
    struct value *values;
    size_t count;
};

/* The shortest and longest of "triangular(30s, 1m, 2m)"; false for what has no such ends. */
static bool find_ends(struct cs_arena *arena, struct value *value)
{
    const char *text = value->set->to == NULL ? "" : value->set->to;
    const char *begin = strchr(text, '(');
    const char *comma = strchr(text, ',');
    const char *last = strrchr(text, ',');
    cs_time ends[2];
    if ((strncmp(text, "triangular", 10) != 0 && strncmp(text, "uniform", 7) != 0) ||
        begin == NULL || comma == NULL) {
        return false;
    }
    value->ends[0] = cs_arena_text(arena, begin + 1, (size_t)(comma - begin - 1));
    value->ends[1] = cs_arena_text(arena, last + 2, strlen(last + 2) - 1);
    if (!cs_duration_read(value->ends[0], &ends[0]) ||
        !cs_duration_read(value->ends[1], &ends[1])) {
        return false;
    }
    value->shortest = ends[0];
    value->width = ends[1] - ends[0];
    return value->width > 0;
}

/* Where a design has the property; NULL: nowhere that has a name. */
static const char *find_path(const struct cs_search *search, const struct value *value)
{
    static const struct {
        const char *type, *list;
    } places[] = {{"component", "XProtect.Components"},
                  {"node", "Nodes"},
                  {"database", "SqlServer.Databases"}};
    const char *name = cs_story_name(value->subject);
    if (cs_story_is(value->subject, "resource")) {
        const char *role = cs_story_container(search->story, value->subject);
        return role == NULL ? NULL
                            : cs_arena_printf(search->arena, "Groups[%s].Resources[%s].%s",
                                              cs_story_name(role), name, value->set->what);
    }
    for (size_t i = 0; i < CS_LEN(places); i++) {
        if (cs_story_is(value->subject, places[i].type)) {
            return cs_arena_printf(search->arena, "%s[%s].%s", places[i].list, name,
                                   value->set->what);
        }
    }
    return NULL;
}

/* Keeps the widest, in their order. */
static void take(struct trial *trial, const struct value *value)
{
    size_t at = trial->count;
    while (at > 0 && trial->values[at - 1].width < value->width) {
        at--;
    }
    if (at == VALUES) {
        return;
    }
    trial->count += trial->count < VALUES;
    memmove(&trial->values[at + 1], &trial->values[at],
            (trial->count - at - 1) * sizeof *trial->values);
    trial->values[at] = *value;
}

static void find_values(struct trial *trial)
{
    const struct cs_search *search = trial->search;
    const struct cs_assumptions *assumed = cs_assumptions_find(search->story);
    for (size_t i = 0; i < assumed->count; i++) {
        for (size_t j = 0; j < assumed->list[i].n_subjects; j++) {
            struct value value = {.set = assumed->list[i].set,
                                  .subject = assumed->list[i].subjects[j]};
            value.path = value.set->kind == CS_KIND_SET && find_ends(search->arena, &value)
                             ? find_path(search, &value)
                             : NULL;
            if (value.path != NULL) {
                take(trial, &value);
            }
        }
    }
    for (size_t i = 0; i < trial->count; i++) {
        for (size_t end = 0; end < 2; end++) {
            const char *set = cs_arena_printf(search->arena, "%s=%s", trial->values[i].path,
                                              trial->values[i].ends[end]);
            trial->values[i].scenarios[end] = cs_search_change(search, &set, 1);
        }
    }
}

static const struct cs_targets *targets_of(const struct cs_story *story,
                                           const struct cs_judgement *judgement)
{
    const struct cs_report report = cs_report_make(story, judgement, NULL, "");
    return cs_targets_find(&report);
}

/* ---- The answer ---- */

/* The target that is met at one end alone, the longest outage of which differs most; NULL. After
 * other recommendations, only a target of their service. */
static const struct cs_target *decided(const struct cs_search *search, const struct value *value,
                                       cs_time *longest)
{
    const struct cs_target *found = NULL;
    cs_time most = 0;
    for (size_t i = 0; i < value->targets[0]->count; i++) {
        const struct cs_target *low = &value->targets[0]->list[i];
        const struct cs_target *high = cs_targets_of(value->targets[1], low->subject);
        if (high != NULL && low->verdict == CS_VERDICT_PASS && high->verdict == CS_VERDICT_FAIL &&
            high->longest - low->longest > most &&
            (search->measured == NULL || strcmp(search->measured->id, low->subject) == 0)) {
            found = low;
            most = high->longest - low->longest;
            *longest = high->longest;
        }
    }
    return found;
}

/* "start time" of "StartTime". */
static const char *in_words(struct cs_arena *arena, const char *property)
{
    struct cs_text words = {0};
    for (const char *at = property; *at != '\0'; at++) {
        char small = cs_lower(*at);
        cs_text_printf(&words, "%s%c", small != *at && at != property ? " " : "", small);
    }
    return cs_text_keep(arena, &words);
}

static struct cs_advice advice_of(const struct cs_search *search, const struct value *value,
                                  const struct cs_target *target, cs_time longest)
{
    const struct cs_language *language = search->story->language;
    const struct cs_idea idea = {
        .reason = {.role = target->name,
                   .name = cs_story_name(value->subject),
                   .other = in_words(search->arena, value->set->what),
                   .now = cs_search_span(search, value->shortest),
                   .value = cs_search_span(search, value->shortest + value->width)}};
    const struct cs_effect effect = {target->name, cs_search_span(search, target->longest),
                                     cs_search_span(search, longest)};
    return (struct cs_advice){
        .kind = CS_ADVICE_MEASURE,
        .title = cs_idea_text(search->arena, language, &idea, CS_T_ADVICE_MEASURE),
        .service = target->subject,
        .before = target->longest,
        .after = longest,
        .effect = cs_advice_effect(search->arena, language, CS_T_ADVICE_RANGE, &effect),
        .drawback = cs_idea_text(search->arena, language, &idea, CS_T_ADVICE_MEASURE_BUT),
        .option = ""};
}

bool cs_advise_measuring(const struct cs_search *search, struct cs_advice *advice)
{
    struct trial trial = {.search = search,
                          .values = CS_NEW_ARRAY(search->arena, struct value, VALUES + 1)};
    cs_time most = 0;
    if (targets_of(search->story, search->judgement)->count == 0) {
        return false;
    }
    find_values(&trial);
    for (size_t i = 0; i < trial.count; i++) {
        struct value *value = &trial.values[i];
        struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
        for (size_t end = 0; end < 2 && value->scenarios[end] != NULL; end++) {
            const struct cs_story *story = cs_search_run(search, arena, value->scenarios[end],
                                                         search->made->options.replication);
            value->targets[end] = targets_of(story, cs_oracle_judge(arena, story->trace));
        }
        cs_time longest = 0;
        const struct cs_target *target = value->targets[1] == NULL
                                             ? NULL
                                             : decided(search, value, &longest);
        if (target != NULL && longest - target->longest > most) {
            struct cs_target own = *target;
            own.subject = cs_arena_text(search->arena, target->subject, strlen(target->subject));
            own.name = cs_story_name(own.subject);
            most = longest - target->longest;
            *advice = advice_of(search, value, &own, longest);
        }
        cs_arena_free(arena);
    }
    return most > 0;
}
