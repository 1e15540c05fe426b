/* See story.h. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/infrastructure.h"
#include "language/english/records.h"
#include "language/outcome/story.h"
#include "outcome/index.h"
#include "outcome/infrastructure.h"

const char *cs_story_program(const struct cs_story *story, const char *resource)
{
    const char *program = nullptr;
    size_t instances = 0;
    const struct cs_records links = cs_records_of(story, CS_KIND_LINK);
    for (size_t i = 0; i < links.count && cs_story_is_setup(story, links.list[i]); i++) {
        const struct cs_record *record = links.list[i];
        if (strcmp(record->what, "runs-as") == 0) {
            instances += cs_is_part(record->subject, CS_PT_INSTANCE);
            program = strcmp(record->object, resource) == 0 ? record->subject : program;
        }
    }
    return program == nullptr                     ? nullptr
           : !cs_is_part(program, CS_PT_INSTANCE) ? cs_story_name(program)
           : instances == 1                       ? story->language->texts[CS_T_SQL_SERVER]
                                                  : nullptr;
}

const char *cs_story_role_name(const struct cs_story *story, const struct cs_told *role)
{
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_story_is_service(told) && cs_same_text(told->container, role->id)) {
            const char *program = cs_story_program(story, told->id);
            return program == nullptr ? role->name : program;
        }
    }
    return role->name;
}

const char *cs_service_name(struct cs_arena *arena, const struct cs_language *language,
                            const char *id)
{
    const char *name = cs_story_name(id);
    const char *server = cs_service_server(id);
    if (server == nullptr) {
        return name;
    }
    name = cs_arena_text(arena, name, (size_t)(strstr(name, ", ") - name));
    const char *workstation = cs_service_workstation(id);
    return CS_FILLED(arena, language, workstation == nullptr ? CS_T_FIRST_ON : CS_T_FIRST_AT,
                     {"name", name}, {"machine", workstation == nullptr ? server : workstation});
}

const struct cs_language *cs_story_language(const struct cs_story *story,
                                            const struct cs_language *language)
{
    if (story->is_real) {
        return cs_language_for(story->arena, language, CS_FOR_REAL);
    }
    if (!cs_story_has_cluster(story)) {
        language = cs_language_for(story->arena, language, CS_FOR_SERVER);
    }
    return story->pair == nullptr ? language : cs_language_for(story->arena, language, CS_FOR_PAIR);
}

struct cs_story *cs_story_new(struct cs_arena *arena, const struct cs_trace *trace)
{
    struct cs_story *story = cs_story_read(arena, trace);
    story->language = cs_story_language(story, cs_languages[0]);
    return story;
}

/* Removes the last unit where it is 0: "2 min 0 s". */
static void drop_end(struct cs_text *text, const char *nothing)
{
    size_t length = strlen(nothing);
    if (text->length > length && strcmp(text->bytes + text->length - length, nothing) == 0) {
        text->length -= length;
        text->bytes[text->length] = '\0';
    }
}

#define CS_T_WHO_NONE CS_FIXED_TEXTS

void cs_story_who(const struct cs_story *story, const char *subject, struct cs_text *out)
{
    static const enum cs_fixed_text titles[] = {
#define PART(id, name, prefix, after, title, ...) CS_T_WHO_##title,
#define ASPECT(id)                                CS_T_WHO_NONE,
#include "vocabulary/parts.def"
        [CS_PT_NONE] = CS_T_WHO_NONE};
    enum cs_part_id kind = cs_part_of(subject);
    if (kind == CS_PT_MONITOR && cs_same_text(subject, cs_monitoring_id(story))) {
        cs_text_puts(out, story->language->texts[CS_T_WHO_WATCHER]);
    } else if (kind == CS_PT_CLIENT) {
        cs_text_puts(out, cs_service_name(story->arena, story->language, subject));
    } else if (kind == CS_PT_COMPONENT) {
        cs_text_add(out, cs_story_name(subject), cs_length_without_machine(cs_story_name(subject)));
    } else if (titles[kind] == CS_T_WHO_NONE) {
        cs_text_puts(out, subject);
    } else {
        CS_FILL(out, story->language, titles[kind], {"name", cs_story_name(subject)});
    }
}

const char *cs_story_why_work(const struct cs_story *story, const struct cs_record *r)
{
    static const struct {
        const char *what;
        enum cs_fixed_text text;
    } reasons[] = {{"host", CS_T_WHY_HOST},        {"path", CS_T_WHY_PATH},
                   {"link", CS_T_WHY_LINK},        {"process", CS_T_WHY_PROCESS},
                   {"hung", CS_T_WHY_HUNG},        {"killed", CS_T_WHY_KILLED},
                   {"terminated", CS_T_WHY_ENDED}, {"provider", CS_T_WHY_PROVIDER}};
    for (size_t i = 0; i < CS_LEN(reasons); i++) {
        if (strcmp(r->what, reasons[i].what) == 0) {
            return story->language->texts[reasons[i].text];
        }
    }
    return cs_language_reason(story->language, r->what);
}

cs_time cs_story_short_unit(cs_time span)
{
    return span >= CS_HOUR ? CS_MINUTE : span >= 10 * CS_SECOND ? CS_SECOND : CS_SECOND / 10;
}

void cs_story_short_span(const struct cs_story *story, cs_time span, struct cs_text *out)
{
    cs_time unit = cs_story_short_unit(span);
    if (span > 0 && span < CS_MS) {
        cs_text_puts(out, story->language->texts[CS_T_LESS_THAN_1MS]);
        return;
    }
    cs_time rounded = span < unit ? span - span % CS_MS : (span + unit / 2) / unit * unit;
    cs_text_span(out, rounded);
    if (rounded >= CS_MINUTE) {
        drop_end(out, " 0 s");
        drop_end(out, " 0 min");
    }
}

struct cs_event_words cs_event_words(const struct cs_record *event)
{
    static const struct {
        const char *from;
        struct cs_event_words words;
    } known[] = {
        {"System critical", {"System", "Critical"}},
        {"System error", {"System", "Error"}},
        {"System warning", {"System", "Warning"}},
        {"System info", {"System", "Information"}},
        {"Operational info", {"Microsoft-Windows-FailoverClustering/Operational", "Information"}},
    };
    for (size_t i = 0; event->from != nullptr && i < CS_LEN(known); i++) {
        if (strcmp(event->from, known[i].from) == 0) {
            return known[i].words;
        }
    }
    return (struct cs_event_words){"System", ""};
}

void cs_few_names_add(struct cs_few_names *list, const char *name)
{
    for (size_t i = 0; i < list->count && i < CS_FEW_NAMES; i++) {
        if (strcmp(list->shown[i], name) == 0) {
            return;
        }
    }
    if (list->count < CS_FEW_NAMES) {
        list->shown[list->count] = name;
    }
    list->count++;
}

const char *cs_few_names_text(const struct cs_story *story, const struct cs_few_names *list,
                              const char *separator)
{
    const char *names = "";
    for (size_t i = 0; i < list->count && i < CS_FEW_NAMES; i++) {
        names = cs_arena_printf(story->arena, "%s%s%s", names, i == 0 ? "" : separator,
                                list->shown[i]);
    }
    if (list->count <= CS_FEW_NAMES) {
        return names;
    }
    return CS_FILLED(story->arena, story->language, CS_T_NAMES_AND_MORE, {"names", names},
                     {"count", cs_count_text(story, list->count - CS_FEW_NAMES)});
}

const char *cs_few_names_and(const struct cs_story *story, const struct cs_few_names *list)
{
    if (list->count < 2 || list->count > CS_FEW_NAMES) {
        return cs_few_names_text(story, list, ", ");
    }
    struct cs_few_names first = *list;
    first.count--;
    return CS_FILLED(story->arena, story->language, CS_T_FIRST_AND,
                     {"names", cs_few_names_text(story, &first, ", ")},
                     {"name", list->shown[first.count]});
}

const char *cs_few_names_fill(const struct cs_story *story, enum cs_fixed_text text,
                              const struct cs_few_names *list)
{
    return CS_FILLED(story->arena, story->language, text, {"names", cs_few_names_and(story, list)},
                     {"count", cs_count_text(story, list->count)});
}

const char *cs_nodes_and(const struct cs_story *story, const char *nodes)
{
    const char *comma = strrchr(nodes, ',');
    return comma == nullptr || comma[1] != ' '
               ? nodes
               : CS_FILLED(story->arena, story->language, CS_T_FIRST_AND,
                           {"names", cs_arena_text(story->arena, nodes, (size_t)(comma - nodes))},
                           {"name", comma + strlen(", ")});
}

const char *cs_count_text(const struct cs_story *story, size_t count)
{
    return cs_arena_printf(story->arena, "%zu", count);
}

const char *cs_span_text(const struct cs_story *story, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(story, span, &text);
    return cs_text_keep(story->arena, &text);
}
