/* Names each failure once: as campaigns name the cause if it has a rate, else in the same form. */
#include <string.h>

#include "models/actions/hazards.h"
#include "reports/language/language.h"
#include "study/weak_points/search.h"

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
    return length > before ? cs_arena_text(arena, title + before, length - before - 1) : NULL;
}

static const char *title_of(struct cs_arena *arena, const char *kind, const char *subject)
{
    return subject == NULL ? kind
                           : CS_FILLED(arena, cs_languages[0], CS_T_FINDING_NAME, {"kind", kind},
                                       {"list", subject});
}

void cs_failure_name(struct cs_arena *arena, struct cs_single *single,
                     struct cs_weak_failure *named)
{
    const struct cs_failure *failure = single->failure;
    const struct cs_hazard *hazard = failure->hazard;
    const char *kind = failure->kind;
    if (hazard != NULL && (!failure->planned || failure->type == NULL)) {
        kind = cs_hazard_kind_title(hazard);
        named->subject = in_brackets(arena, cs_hazard_title(arena, hazard), kind);
        /* The design's words stay as they are. */
        named->kind = kind == hazard->name ? kind : with_initial(arena, kind, true);
    } else {
        const char *other = failure->type == NULL ? NULL
                                                  : in_brackets(arena, failure->type->title, kind);
        named->subject = other == NULL ? named->part
                                       : cs_arena_printf(arena, "%s, %s", named->part, other);
        named->kind = kind;
        kind = with_initial(arena, kind, false);
    }
    static const char product[] = "Milestone XProtect "; /* campaigns leave it out, too */
    if (named->subject != NULL && strncmp(named->subject, product, strlen(product)) == 0) {
        named->subject += strlen(product);
    }
    named->cause = hazard == NULL ? NULL : hazard->name;
    named->title = title_of(arena, named->kind, named->subject);
    single->words = title_of(arena, kind, named->subject);
}

const char *cs_weak_title(struct cs_arena *arena, const struct cs_failure *failure)
{
    struct cs_weak_failure named = {.part = failure->part == NULL ? NULL : failure->part->name};
    cs_failure_name(arena, &(struct cs_single){.failure = failure}, &named);
    return named.title;
}
