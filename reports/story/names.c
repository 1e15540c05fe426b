/* The short names of roles and resources, and the importance of services. */
#include <string.h>

#include "reports/language/language.h"
#include "reports/story/index.h"
#include "reports/story/story.h"

const char *cs_story_program(const struct cs_story *story, const char *resource)
{
    const char *program = NULL;
    size_t instances = 0;
    const struct cs_records links = cs_records_of(story, CS_KIND_LINK);
    for (size_t i = 0; i < links.count && cs_story_is_setup(story, links.list[i]); i++) {
        const struct cs_record *record = links.list[i];
        if (strcmp(record->what, "runs-as") == 0) {
            instances += cs_is_part(record->subject, CS_PT_INSTANCE);
            program = strcmp(record->object, resource) == 0 ? record->subject : program;
        }
    }
    return program == NULL                        ? NULL
           : !cs_is_part(program, CS_PT_INSTANCE) ? cs_story_name(program)
           : instances == 1                       ? story->language->texts[CS_T_BRIEF_SQL]
                                                  : NULL;
}

const char *cs_story_role_name(const struct cs_story *story, const struct cs_told *role)
{
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_story_is_service(told) && cs_same_text(told->container, role->id)) {
            const char *program = cs_story_program(story, told->id);
            return program == NULL ? role->name : program;
        }
    }
    return role->name;
}

size_t cs_service_family_length(const char *id)
{
    return cs_is_part(id, CS_PT_CLIENT) ? strcspn(id, ",") : strlen(id);
}

bool cs_is_same_service_family(const char *one, const char *other)
{
    size_t length = cs_service_family_length(one);
    return length == cs_service_family_length(other) && strncmp(one, other, length) == 0;
}

const char *cs_service_server(const char *id)
{
    static const char type[] = "Recording Server ";
    const char *comma = cs_is_part(id, CS_PT_CLIENT) ? strstr(id, ", ") : NULL;
    if (comma == NULL) {
        return NULL;
    }
    return comma + 2 + (strncmp(comma + 2, type, strlen(type)) == 0 ? strlen(type) : 0);
}

const char *cs_service_workstation(const char *id)
{
    static const char *const types[] = {"Smart Client ", "Management Client "};
    const char *seer = cs_service_server(id);
    for (size_t i = 0; seer != NULL && i < CS_LEN(types); i++) {
        if (strncmp(seer, types[i], strlen(types[i])) == 0) {
            return seer + strlen(types[i]);
        }
    }
    return NULL;
}

const char *cs_service_name(struct cs_arena *arena, const struct cs_language *language,
                            const char *id)
{
    const char *name = cs_story_name(id);
    const char *server = cs_service_server(id);
    if (server == NULL) {
        return name;
    }
    name = cs_arena_text(arena, name, (size_t)(strstr(name, ", ") - name));
    const char *workstation = cs_service_workstation(id);
    return CS_FILLED(arena, language, workstation == NULL ? CS_T_FIRST_ON : CS_T_FIRST_AT,
                     {"name", name}, {"machine", workstation == NULL ? server : workstation});
}

const char *cs_told_key(struct cs_arena *arena, const struct cs_told *told)
{
    const char *name = cs_story_name(told->id);
    const char *comma = cs_is_part(told->id, CS_PT_CLIENT) ? strstr(name, ", ") : NULL;
    return comma == NULL
               ? told->name
               : cs_arena_printf(arena, "%.*s (%s)", (int)(comma - name), name, comma + 2);
}
