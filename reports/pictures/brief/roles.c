/* What the roles of the cluster are called, and what does not work in them. */
#include <string.h>

#include "language/english/pictures.h"
#include "reports/pictures/brief/design.h"

/* "Event Server" of "Milestone XProtect Event Server" in the role "Milestone XProtect Management
 * Server": its name without the words that both begin with. */
static const char *own_words(const char *name, const char *role)
{
    const char *own = name;
    for (size_t i = 0; name[i] != '\0' && name[i] == role[i]; i++) {
        own = name[i] == ' ' ? name + i + 1 : own;
    }
    return own;
}

/* The role of a database's instance; NULL: it is in none. */
static const char *role_of_database(const struct cs_story *story, const struct cs_told *database)
{
    const char *resource = database->container == nullptr
                               ? nullptr
                               : cs_brief_linked(story, database->container, "runs-as");
    return resource == nullptr ? nullptr : cs_story_container(story, resource);
}

/* "Event Server: Service failed" */
static const struct cs_brief_mark *of_part(const struct cs_story *story, const char *name,
                                           const struct cs_brief_mark *mark)
{
    struct cs_brief_mark *named = CS_NEW(story->arena, struct cs_brief_mark);
    *named = *mark;
    named->text = CS_FILLED(story->arena, story->language, CS_T_BRIEF_PART_IS, {"name", name},
                            {"state", mark->text});
    return named;
}

const struct cs_brief_mark *cs_brief_role_mark(const struct cs_brief_marks *marks,
                                               const struct cs_told *role)
{
    const struct cs_story *story = marks->story;
    const struct cs_brief_mark *own = cs_brief_mark_of(marks, role->id);
    bool is_first = true; /* the service that the role is named after */
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        bool is_service = cs_story_is_service(told) && cs_same_text(told->container, role->id);
        bool is_database = cs_brief_is(told, "database") &&
                           cs_same_text(role_of_database(story, told), role->id);
        const struct cs_brief_mark *mark = is_service || is_database
                                               ? cs_brief_mark_of(marks, told->id)
                                               : nullptr;
        if (mark != nullptr && is_service && is_first) {
            return own != nullptr && (own->failed || !mark->failed) ? own : mark;
        }
        if (mark != nullptr && (mark->failed || (is_service && own == nullptr))) {
            const char *program = is_service ? cs_story_program(story, told->id) : told->name;
            return of_part(story, program == nullptr ? own_words(told->name, role->name) : program,
                           mark);
        }
        is_first = is_first && !is_service;
    }
    return own;
}
