/* study/faults/names.c: see names.h. */
#include "study/faults/names.h"

#include <string.h>

#include "language/english/findings.h"
#include "language/language.h"
#include "models/actions/hazards.h"
#include "vocabulary/software.h"

static const char *with_initial(struct cs_arena *arena, const char *text, bool is_capital)
{
    const int distance = 'a' - 'A';
    char *copy = cs_arena_printf(arena, "%s", text);
    bool is_word = copy[0] != '\0' && !(copy[1] >= 'A' && copy[1] <= 'Z') &&
                   strncmp(copy, "Windows", strlen("Windows")) != 0;
    if (is_capital && copy[0] >= 'a' && copy[0] <= 'z') {
        copy[0] = (char)(copy[0] - distance);
    } else if (!is_capital && is_word && copy[0] >= 'A' && copy[0] <= 'Z') {
        copy[0] = (char)(copy[0] + distance);
    }
    return copy;
}

/* "Public" of "Network cable unplugged (Public)"; NULL: the title is only its kind. */
static const char *in_brackets(struct cs_arena *arena, const char *title, const char *kind)
{
    size_t length = strlen(title), before = strlen(kind) + strlen(" (");
    return length > before ? cs_arena_text(arena, title + before, length - before - 1) : nullptr;
}

static const char *title_of(struct cs_arena *arena, const char *kind, const char *subject)
{
    return subject == nullptr ? kind
                              : CS_FILLED(arena, cs_languages[0], CS_T_FINDING_NAME, {"kind", kind},
                                          {"list", subject});
}

/* What campaigns call the fault, if their kind of failure is the same thing and not one of its
 * causes, as a faulty update is of a failed start; else a noun for a title that is a sentence.
 * NULL: the title stays. */
static const char *synonym_of(const struct cs_fault *fault)
{
    static const int kinds[] = {
        CS_HZ_SYSTEM_CRASH,    CS_HZ_CLUSTER_SERVICE_CRASH, CS_HZ_INTERFACE_FAILURE,
        CS_HZ_PATH_FAILURE,    CS_HZ_VOLUME_DAMAGE,         CS_HZ_WITNESS_FAILURE,
        CS_HZ_SERVICE_CRASH,   CS_HZ_SERVICE_HANG,          CS_HZ_DATABASE_DAMAGE,
        CS_HZ_COMPONENT_CRASH, CS_HZ_PASSWORD_EXPIRY,       CS_HZ_CONTROLLER_FAILURE,
        CS_HZ_LINK_FAILURE,    CS_HZ_ROUTE_FAILURE,         CS_HZ_MIRROR_WITNESS_FAILURE,
        CS_HZ_LOG_FULL};
    static const struct {
        enum cs_verb_id verb;
        const char *title;
    } nouns[] = {{CS_V_FREEZE, "unresponsive node"},
                 {CS_V_HANG_CLUSTER_SERVICE, "Cluster service hang"},
                 {CS_V_HANG_MONITOR, "health check hang"},
                 {CS_V_KILL_SERVICE, "SQL Server crash"},
                 {CS_V_HANG_SERVICE, "SQL Server hang"}};
    for (size_t i = 0; i < CS_LEN(kinds) && fault->type->part != CS_PT_INSTANCE; i++) {
        if (cs_hazard_kinds[kinds[i]].strike == fault->action.verb) {
            return cs_hazard_kinds[kinds[i]].title;
        }
    }
    for (size_t i = 0; i < CS_LEN(nouns); i++) {
        if (nouns[i].verb == fault->action.verb) {
            return nouns[i].title;
        }
    }
    return nullptr;
}

void cs_name_failure(struct cs_arena *arena, struct cs_failure *failure)
{
    const struct cs_hazard *hazard = failure->hazard;
    const struct cs_fault *fault = failure->type;
    const char *kind = failure->kind;
    if (hazard != nullptr && (!failure->planned || fault == nullptr)) {
        kind = cs_hazard_kind_title(hazard);
        failure->subject = in_brackets(arena, cs_hazard_title(arena, hazard), kind);
        /* The design's words stay as they are. */
        failure->label = kind == hazard->name ? kind : with_initial(arena, kind, true);
    } else {
        bool is_of_both = fault != nullptr &&
                          fault->type->part == CS_PT_PAIR; /* listed under the primary */
        const char *part = failure->part == nullptr || is_of_both ? nullptr : failure->part->name;
        const char *other = fault == nullptr ? nullptr : in_brackets(arena, fault->title, kind);
        const char *synonym = fault == nullptr ? nullptr : synonym_of(fault);
        failure->subject = other == nullptr ? part : cs_arena_printf(arena, "%s, %s", part, other);
        if (failure->is_common_cause) {
            failure->subject = cs_with_redundant_parts(arena, failure->subject, fault->action.verb);
        }
        failure->label = synonym == nullptr ? kind : with_initial(arena, synonym, true);
        kind = with_initial(arena, failure->label, false);
    }
    failure->subject = cs_without_vendor(arena, failure->subject);
    failure->title = title_of(arena, failure->label, failure->subject);
    failure->in_text = title_of(arena, kind, failure->subject);
}

const char *cs_cut_link_title(struct cs_arena *arena, const char *one, const char *other)
{
    return title_of(arena, with_initial(arena, cs_hazard_kinds[CS_HZ_LINK_FAILURE].title, true),
                    cs_arena_printf(arena, "%s - %s", one, other));
}
