/* cli/init/operations.c: the answers about what an installation depends on besides its servers:
 * the edition of SQL Server, domain controllers, and support hours. */
#include <string.h>

#include "cli/init/choices.h"
#include "scenarios/src/reader/working_hours.h"

/* What keeps the design from having the edition; NULL. */
static const char *objection_to(const struct cs_first *first, enum cs_edition edition)
{
    const bool is_group = first->database == CS_FIRST_REPLICATED;
    if (first->roles == CS_FIRST_GENERIC) {
        return "generic has no SQL Server: choose --template sql or xprotect";
    }
    if (edition == CS_EDITION_EXPRESS && cs_first_is_cluster(first) &&
        first->database != CS_FIRST_OUTSIDE) {
        return "SQL Server Express can't be clustered: choose standard, or add --sql outside";
    }
    if (edition != CS_EDITION_STANDARD || !is_group) {
        return NULL;
    }
    if (first->roles == CS_FIRST_XPROTECT) {
        return "a Basic availability group of Standard edition holds one database, and XProtect "
               "has "
               "three: choose enterprise, or --sql cluster";
    }
    if (first->n_nodes > CS_MOST_BASIC) {
        return "a Basic availability group of Standard edition has two replicas: choose "
               "enterprise, or name two nodes";
    }
    return strcmp(cs_first_sql_version(first), "2016") < 0
               ? "Standard edition has availability groups from SQL Server 2016: change "
                 "--sql-version, or choose enterprise"
               : NULL;
}

const char *cs_first_take_sql_edition(struct cs_arena *arena, struct cs_first *first,
                                      const char *answer)
{
    static const char *const editions[] = {[CS_EDITION_EXPRESS] = "express",
                                           [CS_EDITION_STANDARD] = "standard",
                                           [CS_EDITION_ENTERPRISE] = "enterprise"};
    int edition = 0;
    const char *wrong = cs_first_choose(arena, editions, CS_LEN(editions), answer, &edition);
    wrong = wrong != NULL ? wrong : objection_to(first, (enum cs_edition)edition);
    first->sql_edition = wrong == NULL ? cs_edition_name((enum cs_edition)edition) : NULL;
    return wrong;
}

const char *cs_first_take_domain_controllers(struct cs_arena *arena, struct cs_first *first,
                                             const char *answer)
{
    struct cs_first tried = *first;
    const char *wrong = cs_first_count(arena, 0, CS_FIRST_DOMAIN_CONTROLLERS, answer,
                                       &tried.domain_controllers);
    return wrong != NULL ? wrong : cs_first_adopt(arena, first, &tried);
}

const char *cs_first_take_support_hours(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    first->support_days = first->support_hours = NULL;
    if (cs_same_name(answer, "24x7") || cs_same_name(answer, "24/7")) {
        return NULL;
    }
    const char *text = cs_same_name(answer, "office") ? "Monday-Friday 08:00-18:00" : answer;
    const char *hours = text + strcspn(text, "0123456789");
    size_t length = (size_t)(hours - text);
    while (length > 0 && strchr(" ,", text[length - 1]) != NULL) {
        length--;
    }
    const char *days = length == 0 ? "Monday-Sunday" : cs_arena_text(arena, text, length);
    hours = hours[0] == '\0' && length > 0 ? "00:00-24:00" : hours;
    struct cs_crew crew = {0};
    if (!cs_parse_days(days, &crew.days) || !cs_parse_hours(hours, &crew.from, &crew.to)) {
        return cs_arena_printf(
            arena,
            "expected 24x7, office, or days and hours within one day, such as \"Monday-Friday "
            "08:00-18:00\", found '%s'",
            answer);
    }
    first->support_days = days;
    first->support_hours = hours;
    return NULL;
}
