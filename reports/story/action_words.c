/* What was done, in the sentences that the language has for it. */
#include <stdlib.h>
#include <string.h>

#include "language/english/infrastructure.h"
#include "language/language.h"
#include "language/outcome/pair.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

/* The options of an action, of its fault or repair, too: "from N2, to N1", "Cluster2",
 * "SameSubnetThreshold=40", "N1 | N2, N3"; NULL: none. */
static const char *options_of(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_record *action = record->kind == CS_KIND_ACTION ? record
                                                                    : cs_story_cause(story, record);
    bool its = action != nullptr && action->kind == CS_KIND_ACTION &&
               strcmp(action->what, record->what) == 0;
    return its ? action->to : nullptr;
}

/* What stands in the holes of sentences for actions. */
struct details {
    struct cs_hole holes[20];
    char texts[4][128];
};

static void cut(char text[128], const char *from, size_t length)
{
    length = length < 127 ? length : 127;
    memcpy(text, from, length);
    text[length] = '\0';
}

/* The node behind a word of the options: of "from N2, to N1" behind "to " N1. */
static bool find_node(const char *options, const char *word, char text[128])
{
    size_t length = strlen(word);
    const char *at = options;
    while (strncmp(at, word, length) != 0) {
        at += strcspn(at, ",");
        if (*at == '\0') {
            return false;
        }
        at += strspn(at, ", ");
    }
    cut(text, at + length, strcspn(at + length, ","));
    return true;
}

static void find_details(struct details *details, const char *what, const char *options)
{
    const char *equals = options == nullptr ? nullptr : strchr(options, '=');
    bool is_forced = options != nullptr && strstr(options, "allowDataLoss") != nullptr;
    bool is_unpowered = options != nullptr && strstr(options, "powerLoss") != nullptr;
    bool is_sql = cs_is_part(what, CS_PT_INSTANCE) || cs_is_part(what, CS_PT_ENGINE);
    enum { NODE, TO, PROPERTY, PERCENT };
    *details = (struct details){
        .holes = {{"what", cs_story_name(what)},
                  {"node", nullptr},
                  {"to", nullptr},
                  {"property", nullptr},
                  {"value", nullptr},
                  {"sides", nullptr},
                  {"percent", nullptr},
                  {"drain", nullptr},
                  {"computer", cs_is_part(what, CS_PT_COMPUTER) ? "" : nullptr},
                  {"sql", is_sql ? "" : nullptr},
                  {"database", cs_is_part(what, CS_PT_DATABASE) ? "" : nullptr},
                  {"allowDataLoss", is_forced ? "" : nullptr},
                  {"powerLoss", is_unpowered ? "" : nullptr},
                  {"modes", options},
                  {"fails", nullptr},
                  {"intact", nullptr},
                  {"once", nullptr},
                  {"volume", nullptr},
                  {"pool", nullptr},
                  {"other", nullptr}}};
    if (options == nullptr) {
        return;
    }
    char (*texts)[128] = details->texts;
    struct cs_hole *holes = details->holes;
    if (find_node(options, "for ", texts[NODE]) || find_node(options, "from ", texts[NODE])) {
        holes[1].text = texts[NODE];
        holes[12].text = strstr(options, ", ") == nullptr ? nullptr : strstr(options, ", ") + 2;
    }
    holes[2].text = find_node(options, "to ", texts[TO]) ? texts[TO]
                    : is_forced                          ? nullptr
                                                         : options;
    if (equals != nullptr) {
        cut(texts[PROPERTY], options, (size_t)(equals - options));
        holes[3].text = texts[PROPERTY];
        holes[4].text = equals + 1;
    }
    holes[5].text = strchr(options, '|') == nullptr ? nullptr : options;
    bool drains = strncmp(options, "drain", 5) == 0 || strstr(options, "forceDrain") != nullptr;
    holes[7].text = drains ? "" : nullptr;
    int64_t millionths = strtoll(options, nullptr, 10);
    if (millionths > 0) {
        (void)snprintf(texts[PERCENT], sizeof texts[PERCENT], "%g", (double)millionths / 10000);
        holes[6].text = texts[PERCENT];
    }
}

static bool is_web_application(const struct cs_story *story, const char *id)
{
    return cs_is_component(story, id, "Identity Provider") ||
           cs_is_component(story, id, "Service Channel") ||
           cs_is_component(story, id, "API Gateway") || cs_is_component(story, id, "Report Server");
}

static bool follows_damage(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    for (size_t i = 0; i < faults.count && faults.list[i]->seq < record->seq; i++) {
        if (cs_is_verb(faults.list[i]->what, CS_V_DAMAGE_DATABASE)) {
            return true;
        }
    }
    return false;
}

/* Whether the action starts a Cluster service that stops again as soon as it is loaded. */
static bool is_failed_start(const struct cs_story *story, const struct cs_record *action)
{
    if (action->kind != CS_KIND_ACTION || !cs_is_verb(action->what, CS_V_START_CLUSTER_NODE)) {
        return false;
    }
    const char *service = cs_arena_printf(story->arena, "service/%s",
                                          cs_story_name(action->object));
    const struct cs_records states = cs_records_after(
        cs_records_about(story, CS_KIND_STATE, service), action);
    return states.count > 1 && cs_story_root(story, states.list[0]) == action &&
           cs_same_text(states.list[1]->what, "loaded") &&
           cs_same_text(states.list[1]->to, "Stopped");
}

/* The sentence for an action, fault or repair; NULL when there is none. */
static const char *find_action(const struct cs_story *story, const struct cs_record *record,
                               struct details *details)
{
    const char *what = cs_story_target(record);
    bool told_action = record->kind == CS_KIND_ACTION || record->kind == CS_KIND_FAULT ||
                       record->kind == CS_KIND_REPAIR;
    if (!told_action || what == nullptr) {
        return nullptr;
    }
    find_details(details, what, options_of(story, record));
    if (cs_is_part(what, CS_PT_COMPONENT)) { /* not "Recording Server REC1 on REC1" */
        struct cs_text who = {0};
        cs_story_who(story, what, &who);
        details->holes[0].text = cs_text_keep(story->arena, &who);
    }
    enum { FAILS = CS_LEN(details->holes) - 6, INTACT, ONCE, VOLUME, POOL, OTHER };
    details->holes[FAILS].text = is_failed_start(story, record) ? "" : nullptr;
    const bool is_intact = cs_is_verb(record->what, CS_V_REPAIR_DISK) &&
                           !follows_damage(story, record);
    details->holes[INTACT].text = is_intact ? "" : nullptr;
    const bool is_temporary = record->to != nullptr &&
                              (record->kind == CS_KIND_REPAIR ||
                               strstr(record->to, cs_members[CS_M_UNTIL_RESTART].name) != nullptr);
    details->holes[ONCE].text = is_temporary ? "" : nullptr;
    details->holes[VOLUME].text = cs_story_failure_type(story, record) == CS_AFTER_STORAGE
                                      ? ""
                                      : nullptr;
    details->holes[POOL].text = is_web_application(story, what) ? "" : nullptr;
    if (record->kind != CS_KIND_ACTION && record->object != nullptr) {
        details->holes[OTHER].text = cs_story_name(record->object);
    }
    return cs_language_action_text(story->language, record->what, details->holes,
                                   CS_LEN(details->holes));
}

void cs_action_words(const struct cs_story *story, const struct cs_record *record,
                     struct cs_text *out)
{
    struct details details;
    const char *sentence = find_action(story, record, &details);
    const char *consequence = cs_consequence_text(story, record, nullptr);
    if (consequence != nullptr) {
        cs_text_puts(out, consequence);
    } else if (cs_pair_step_of(story, record).turn != CS_TURN_NONE) {
        cs_text_puts(out, cs_pair_step_text(story, record));
    } else if (sentence == nullptr) {
        cs_story_brief(story, record, out);
    } else {
        cs_fill_text(out, sentence, details.holes, CS_LEN(details.holes));
    }
}

/* Whether the sentence has more than the target: then it has the options. */
static bool has_options(const char *sentence)
{
    for (const char *open = strchr(sentence, '{'); open != nullptr; open = strchr(open + 1, '{')) {
        if (strncmp(open, "{what}", strlen("{what}")) != 0 &&
            strncmp(open, "{~what}", strlen("{~what}")) != 0 &&
            strncmp(open, "{fails}", strlen("{fails}")) != 0 &&
            strncmp(open, "{drain}", strlen("{drain}")) != 0) {
            return true;
        }
    }
    return false;
}

void cs_story_command(const struct cs_story *story, const struct cs_record *record,
                      struct cs_text *out)
{
    struct details details;
    const char *sentence = find_action(story, record, &details);
    const char *how = record->kind == CS_KIND_ACTION ? record->to : nullptr;
    how = sentence != nullptr && has_options(sentence) ? nullptr : how;
    const char *command = cs_verb_has(cs_verb_named(record->what), CS_TRAIT_COMMAND) ? record->what
                                                                                     : nullptr;
    bool said = cs_story_target(record) == nullptr; /* then the verb is the whole sentence */
    if (!said && (command != nullptr || how != nullptr)) {
        cs_text_printf(out, " (%s%s%s)", command == nullptr ? "" : command,
                       command != nullptr && how != nullptr ? ", " : "", how == nullptr ? "" : how);
    }
}

void cs_action_words_alone(const struct cs_story *story, const struct cs_record *record,
                           struct cs_text *out)
{
    struct details details;
    const char *sentence = find_action(story, record, &details);
    size_t begin = out->length;
    bool begins_with_name = sentence == nullptr ? !cs_same_text(record->to, "Expired")
                                                : sentence[0] == '{';
    (void)cs_consequence_text(story, record, &begins_with_name);
    cs_action_words(story, record, out);
    bool has_article = sentence != nullptr && sentence[1] == '~' && begins_with_name &&
                       strncmp(out->bytes + begin, details.holes[0].text,
                               strlen(details.holes[0].text)) != 0;
    if (!begins_with_name || has_article) {
        cs_story_enlarge(out, begin);
    }
}

void cs_action_words_in_full(const struct cs_story *story, const struct cs_record *record,
                             struct cs_text *out)
{
    const char *parts = cs_consequences_list(story, record);
    cs_action_words_alone(story, record, out);
    if (parts != nullptr) {
        CS_FILL(out, story->language, CS_T_WITH_PARTS, {"parts", parts});
    }
}

void cs_story_enlarge(struct cs_text *text, size_t place)
{
    if (place < text->length && text->bytes[place] >= 'a' && text->bytes[place] <= 'z') {
        text->bytes[place] = (char)(text->bytes[place] - 'a' + 'A');
    }
}
