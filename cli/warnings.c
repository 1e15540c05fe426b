#include "cli/warnings.h"

#include <string.h>

#include "cli/library.h"
#include "cli/test/judge.h"
#include "models/actions/hazards.h"
#include "study/architectures/build/build.h"

enum { ON_SCREEN = 2 }; /* warnings on a first screen */

static struct {
    struct cs_arena *arena; /* NULL while there are none */
    const char **list;
    size_t count, room;
} noted;

struct cs_warnings cs_warnings_of(struct cs_arena *arena, const struct cs_diags *diags)
{
    size_t kept = diags->n_warnings < CS_DIAGS_KEPT ? diags->n_warnings : CS_DIAGS_KEPT;
    struct cs_warnings warnings = {CS_NEW_ARRAY(arena, const char *, kept + 1), 0};
    for (size_t i = 0; i < kept; i++) {
        struct cs_text text = {0};
        cs_diag_text(&diags->warnings[i], &text);
        warnings.list[warnings.count++] = cs_text_keep(arena, &text);
    }
    if (diags->n_warnings > kept) {
        warnings.list[warnings.count++] = cs_arena_printf(
            arena,
            "Only the first %zu warnings of a file are listed. Correct them to see the rest.",
            kept);
    }
    return warnings;
}

void cs_warnings_add(const char *warning)
{
    for (size_t i = 0; i < noted.count; i++) {
        if (strcmp(noted.list[i], warning) == 0) {
            return;
        }
    }
    if (noted.arena == nullptr) {
        noted.arena = cs_arena_new(CS_ARENA_LIMIT);
    }
    if (noted.count == noted.room) {
        noted.room = 2 * noted.room + CS_DIAGS_KEPT;
        const char **bigger = CS_NEW_ARRAY(noted.arena, const char *, noted.room);
        for (size_t i = 0; i < noted.count; i++) {
            bigger[i] = noted.list[i];
        }
        noted.list = bigger;
    }
    noted.list[noted.count++] = cs_arena_text(noted.arena, warning, strlen(warning));
}

size_t cs_warnings_count(void)
{
    return noted.count;
}

void cs_warnings_note(const struct cs_diags *diags)
{
    const struct cs_warnings warnings = cs_warnings_of(diags->arena, diags);
    for (size_t i = 0; i < warnings.count; i++) {
        cs_warnings_add(warnings.list[i]);
    }
}

static void forget(const char *warning)
{
    size_t kept = 0;
    for (size_t k = 0; k < noted.count; k++) {
        noted.list[kept] = noted.list[k];
        kept += strcmp(noted.list[k], warning) != 0;
    }
    noted.count = kept;
}

static bool is_unused(const struct cs_diags *diags, const char *name)
{
    bool is = false;
    for (size_t i = 0; i < diags->n_warnings && i < CS_DIAGS_KEPT; i++) {
        is = is || cs_same_text(diags->warnings[i].unused, name);
    }
    return is;
}

void cs_warnings_forget_varied(const struct cs_source *one, const struct cs_source *other)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_diags diags[2];
    for (int side = 0; side < 2; side++) {
        cs_diags_init(&diags[side], arena);
        const struct cs_scenario *loaded = cs_source_campaign(arena, side == 0 ? one : other,
                                                              CS_NO_CHANGES, &diags[side]);
        CS_ASSERT(loaded != nullptr);
    }
    for (int side = 0; side < 2; side++) {
        const struct cs_warnings all = cs_warnings_of(arena, &diags[side]);
        for (size_t i = 0; i < diags[side].n_warnings && i < CS_DIAGS_KEPT; i++) {
            const char *name = diags[side].warnings[i].unused;
            if (name != nullptr && !is_unused(&diags[!side], name)) {
                forget(all.list[i]);
            }
        }
    }
    cs_arena_free(arena);
}

/* The general kind of failure of which `name` is a counterpart, if the design gives no value for
 * it; else NULL. */
static const char *missing_general_kind(const struct cs_design *design, const char *name)
{
    const int kind = cs_hazard_name_read(name).kind;
    if (kind == CS_NONE || cs_hazard_kinds[kind].general == kind) {
        return nullptr;
    }
    const int general = cs_hazard_kinds[kind].general;
    for (int i = 0; i < design->n_hazards; i++) {
        const struct cs_hazard *it = &design->hazards[i];
        if (it->kind != CS_NONE && cs_hazard_kinds[it->kind].general == general &&
            (it->every.provenance != CS_PROV_ASSUMED || it->repair.provenance == CS_PROV_GIVEN)) {
            return nullptr;
        }
    }
    return cs_hazard_kinds[general].name;
}

void cs_warnings_forget_used(struct cs_arena *arena, const struct cs_source *source)
{
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const struct cs_design *design = noted.count == 0
                                         ? nullptr
                                         : cs_source_design(arena, source, CS_NO_CHANGES, &diags);
    if (design == nullptr) {
        return;
    }
    const struct cs_warnings all = cs_warnings_of(arena, &diags);
    for (size_t i = 0; i < diags.n_warnings && i < CS_DIAGS_KEPT; i++) {
        const char *name = diags.warnings[i].unused;
        if (name == nullptr || !cs_any_architecture_uses(arena, source, name)) {
            continue;
        }
        forget(all.list[i]);
        const char *general = missing_general_kind(design, name);
        if (general != nullptr) {
            cs_warnings_add(cs_arena_printf(arena,
                                            "\"%s\" applies to only some architectures, and the "
                                            "others keep their defaults. Use \"%s\" for all.",
                                            name, general));
        }
    }
}

void cs_warnings_note_verdicts(struct cs_arena *arena, const struct cs_scenario *scenario,
                               const struct cs_judgement *judgement)
{
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const char *warning = cs_warning_of_verdict(arena, scenario, judgement, i);
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        if (it->warning != nullptr &&
            (it->verdict == CS_VERDICT_PASS || it->verdict == CS_VERDICT_NOT_EXERCISED)) {
            cs_warnings_add(warning); /* a run shows untested targets in its table */
        }
    }
}

static void print_text(const struct cs_args *args, struct cs_paper *paper)
{
    bool all = cs_detail_of(args) >= CS_DETAIL_FULL || noted.count <= ON_SCREEN;
    size_t shown = all ? noted.count : ON_SCREEN;
    for (size_t i = 0; i < shown; i++) {
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      cs_arena_printf(noted.arena, "Warning: %s", noted.list[i]));
    }
    if (!all) {
        size_t more = noted.count - shown;
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      cs_arena_printf(noted.arena, "%zu more warning%s (--details lists all)", more,
                                      more == 1 ? "" : "s"));
    }
}

void cs_warnings_json(struct cs_text *out, const char *member)
{
    cs_library_json(out);
    if (cs_result_add_list(out, member, noted.list, noted.count)) {
        cs_warnings_end(false);
    }
}

void cs_warnings_print(const struct cs_args *args, struct cs_paper *paper)
{
    if (cs_args_has(args, "json")) {
        cs_warnings_json(paper->out, "warnings");
    } else if (cs_detail_of(args) != CS_DETAIL_QUIET) {
        print_text(args, paper);
        cs_library_print(paper);
        cs_warnings_end(false);
    }
}

void cs_warnings_end(bool say)
{
    for (size_t i = 0; say && i < noted.count; i++) {
        cs_say("warning: %s", noted.list[i]);
    }
    cs_arena_free(noted.arena);
    memset(&noted, 0, sizeof noted);
}
