/* See risks.h. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/notices.h"
#include "language/english/pair.h"
#include "language/english/replicas.h"
#include "language/english/report.h"
#include "language/outcome/pair.h"
#include "language/outcome/risks.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

enum form { NAMES, LINKS, TOKENS, WITNESS, NODES, PAIR, DISTANCE };

static const struct {
    enum cs_fixed_text text;
    enum form form;
} sentences[CS_RISK_KINDS] = {
#define RISK(id, name, form) {CS_T_RISK_##id, form},
#include "outcome/risks.def"
#undef RISK
};

static const char *name_of(const struct cs_story *story, const struct cs_risk *risk)
{
    if (risk->name == nullptr) {
        struct cs_text who = {0};
        cs_story_who(story, risk->record->subject, &who);
        return cs_text_keep(story->arena, &who);
    }
    if (sentences[risk->kind].form == LINKS) {
        return FILLED(story, risk->here == nullptr ? CS_T_RISK_LINK_OF : CS_T_RISK_LINK_BETWEEN,
                      {"name", risk->name}, {"other", risk->here});
    }
    return risk->here == nullptr
               ? risk->name
               : FILLED(story, CS_T_NAME_ON_NODE, {"name", risk->name}, {"node", risk->here});
}

/* Whose failure would now stop the cluster; `otherwise` if it survives that of any node. */
static const char *quorum_text(const struct cs_story *story, const struct cs_members *members,
                               const char *otherwise)
{
    if (members->n_voters == 0 || 2 * (members->present - 1) > members->votes) {
        return otherwise;
    }
    struct cs_few_names voters = {0};
    for (size_t i = 0; i < members->n_voters; i++) {
        cs_few_names_add(&voters, members->voters[i]);
    }
    const char *separator = story->language->texts[CS_T_RISK_QUORUM_OR];
    bool any = members->n_voters == members->running && members->running > 1;
    return FILLED(story, any ? CS_T_RISK_QUORUM_ANY : CS_T_RISK_QUORUM_SOME,
                  {"node", cs_few_names_text(story, &voters, separator)});
}

static const char *state_of(const struct cs_story *story, const struct cs_risk *node)
{
    return cs_is_part(node->record->subject, CS_PT_NODE)
               ? node->record->to
               : story->language->texts[CS_T_RISK_NOT_RUNNING];
}

static const char *nodes_text(const struct cs_story *story, const struct cs_members *members,
                              const struct cs_risk *first, const struct cs_risk *end)
{
    struct cs_few_names each = {0};
    struct cs_few_names alike = {0};
    for (const struct cs_risk *it = first; it < end; it++) {
        cs_few_names_add(&each, FILLED(story, CS_T_RISK_NODE_STATE, {"node", it->name},
                                       {"count", "1"}, {"state", state_of(story, it)}));
        if (strcmp(state_of(story, it), state_of(story, first)) == 0) {
            cs_few_names_add(&alike, it->name);
        }
    }
    const char *all = FILLED(story, CS_T_RISK_NODE_STATE, {"node", cs_few_names_and(story, &alike)},
                             {"count", cs_count_text(story, alike.count)},
                             {"state", state_of(story, first)});
    const char *left = FILLED(story, CS_T_RISK_NODES_LEFT,
                              {"count", cs_count_text(story, members->usable)},
                              {"nodes", cs_count_text(story, members->nodes)});
    return cs_arena_printf(
        story->arena, "%s%s", alike.count == each.count ? all : cs_few_names_and(story, &each),
        members->usable == 1 ? FILLED(story, CS_T_RISK_LAST_NODE, {"node", members->last})
                             : quorum_text(story, members, left));
}

static const char *text_of(const struct cs_story *story, const struct cs_members *members,
                           const struct cs_risk *first, const struct cs_risk *end)
{
    const enum cs_fixed_text text = sentences[first->kind].text;
    const char *const *texts = story->language->texts;
    switch (sentences[first->kind].form) {
    case TOKENS: {
        const struct cs_record *set = cs_story_set(story, story->cluster, "TokenLifetime",
                                                   story->horizon);
        return FILLED(story, text, {"span", cs_span_text(story, set->value)});
    }
    case WITNESS:
        return cs_arena_printf(story->arena, "%s%s", texts[text],
                               quorum_text(story, members, texts[CS_T_RISK_FEWER_VOTES]));
    case NODES:
        return nodes_text(story, members, first, end);
    case PAIR:
        return cs_pair_text(story, text, cs_subject_of(story->arena, CS_PT_PAIR_NODE, first->name),
                            nullptr);
    case DISTANCE:
        return FILLED(story, text, {"role", first->name}, {"here", first->here},
                      {"there", first->there});
    case NAMES:
    case LINKS:
        break;
    }
    struct cs_few_names names = {0};
    for (const struct cs_risk *it = first; it < end; it++) {
        cs_few_names_add(&names, name_of(story, it));
    }
    return cs_few_names_fill(story, text, &names);
}

const char *cs_risk_text(const struct cs_story *story, const struct cs_risks *risks, size_t *place)
{
    CS_ASSERT(*place < risks->count);
    const struct cs_risk *first = &risks->list[*place];
    while (*place < risks->count && risks->list[*place].kind == first->kind) {
        ++*place;
    }
    return FILLED(story, CS_T_SENTENCE,
                  {"text", text_of(story, &risks->members, first, risks->list + *place)});
}
