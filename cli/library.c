#include "cli/library.h"

#include <string.h>

#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/plan.h"
#include "scenarios/src/reader/file.h"

static const char library_name[] = "scenarios";

/* A folder that is here is meant, even if it lacks the file: a misspelt name must be an error. */
static bool is_here(struct cs_arena *arena, const char *path)
{
    return path[0] == '.' || path[0] == '\0' || cs_file_is_absolute(path) ||
           cs_os_type(cs_arena_text(arena, path, strcspn(path, "/"))) != CS_OS_NOTHING;
}

/* Whether the path is "scenarios", or begins with that folder. */
static bool names_library(const char *path)
{
    size_t length = strcspn(path, "/");
    return length == strlen(library_name) && strncmp(path, library_name, length) == 0;
}

const char *cs_library_path(const struct cs_args *args, const char *path)
{
    struct cs_text library = {0};
    const char *found = NULL;
    if (!is_here(args->arena, path) && cs_os_find(library_name, &library)) {
        const char *rest = names_library(path) ? path + strlen(library_name) : path;
        found = cs_path_plain(args->arena,
                              cs_arena_printf(args->arena, "%s/%s", library.bytes, rest));
    }
    cs_text_free(&library);
    return found;
}

/* A build whose folder is missing must not pass with the scenarios of the library. */
bool cs_library_allows(const struct cs_args *args, const char *path, const char *found)
{
    static const char *const of_builds[] = {"require-golden", "update", "junit", "tap",
                                            "github",         "strict"};
    for (size_t i = 0; i < CS_LEN(of_builds); i++) {
        if (cs_args_has(args, of_builds[i])) {
            cs_say("%s is not in the current folder; "
                   "with --%s, the scenario library needs its full path: %s",
                   path, of_builds[i], found);
            return false;
        }
    }
    /* Users' own folders have names such as "regressions", and "*.json" names nothing. */
    bool is_vague = args->command == &cs_command_test
                        ? strchr(path, '/') == NULL || !cs_ends_with(path, ".json")
                        : strchr(path, '/') == NULL && path[0] == '*';
    if (is_vague && !names_library(path)) {
        cs_say("%s is not in the current folder; did you mean %s of the scenario library?", path,
               found);
        return false;
    }
    return true;
}

/* ---- Former paths ---- */

static const struct {
    const char *folder, *names;
} former[] = {
#define FORMER(folder, names) {folder, names},
#include "cli/former_paths.def"
#undef FORMER
};

/* Users keep copies of the library, and run an installed program in a clone. */
static bool is_library(struct cs_arena *arena, const char *folder)
{
    return cs_os_type(cs_path_join(arena, folder, "nodes/node-restart.json")) == CS_OS_FILE &&
           cs_os_type(cs_path_join(arena, folder, "designs/two-node.json")) == CS_OS_FILE;
}

void cs_library_each_former(struct cs_arena *arena, const char *folder, const char *pattern,
                            cs_library_visit *visit, void *argument)
{
    bool is_top = is_library(arena, folder);
    if (!is_top && !is_library(arena, cs_path_join(arena, folder, ".."))) {
        return;
    }
    struct cs_text name = {0};
    for (size_t i = 0; i < CS_LEN(former); i++) {
        const char *last = cs_path_base(former[i].folder);
        if (is_top != (last == former[i].folder)) {
            continue;
        }
        for (const char *at = former[i].names; *at != '\0'; at += strcspn(at, " ") + 1) {
            name.length = 0;
            cs_text_printf(&name, "%.*s.json", (int)strcspn(at, " "), at);
            const char *current = !cs_glob(pattern, name.bytes)
                                      ? NULL
                                      : cs_path_join(arena, cs_path_join(arena, folder, last),
                                                     name.bytes);
            if (current != NULL && cs_os_type(current) == CS_OS_FILE) {
                visit(argument, cs_path_join(arena, folder, name.bytes), current);
            }
        }
    }
    cs_text_free(&name);
}

struct match {
    const char *current;
    int count;
};

static void count_match(void *argument, const char *former_path, const char *current)
{
    struct match *match = argument;
    (void)former_path;
    match->current = current;
    match->count++;
}

const char *cs_library_current(struct cs_arena *arena, const char *path)
{
    struct match match = {0};
    if (cs_os_type(path) == CS_OS_NOTHING && strpbrk(cs_path_base(path), "*?") == NULL) {
        cs_library_each_former(arena, cs_path_folder(arena, path), cs_path_base(path), count_match,
                               &match);
    }
    return match.count == 1 ? match.current : path;
}

const char *cs_library_resolve(struct cs_arena *arena, const char *path)
{
    const char *current = cs_library_current(arena, path);
    if (current != path) {
        cs_library_note(current);
    }
    return current;
}

/* ---- What was read from it ---- */

static struct {
    struct cs_arena *arena;
    const char *paths[CS_ARGUMENTS_MAX];
    size_t count;
    bool is_named; /* in a result */
} noted;

void cs_library_note(const char *path)
{
    for (size_t i = 0; i < noted.count; i++) {
        if (strcmp(noted.paths[i], path) == 0) {
            return;
        }
    }
    if (noted.count < CS_LEN(noted.paths)) {
        noted.arena = noted.arena != NULL ? noted.arena : cs_arena_new(CS_ARENA_LIMIT);
        noted.paths[noted.count++] = cs_arena_text(noted.arena, path, strlen(path));
    }
}

static const char *noted_text(void)
{
    return noted.count == 1
               ? noted.paths[0]
               : cs_arena_printf(noted.arena, "%s and %zu more", noted.paths[0], noted.count - 1);
}

void cs_library_print(struct cs_paper *paper)
{
    if (noted.count > 0 && !noted.is_named) {
        cs_text_puts(paper->out, "From the scenario library: ");
        cs_paper_clean(paper->out, noted_text()); /* on one line, so that it can be copied */
        cs_text_puts(paper->out, "\n");
        noted.is_named = true;
    }
}

void cs_library_json(struct cs_text *out)
{
    if (cs_result_add_list(out, "fromLibrary", noted.paths, noted.count)) {
        noted.is_named = true;
    }
}

void cs_library_end(void)
{
    if (noted.count > 0 && !noted.is_named) {
        cs_say("note: from the scenario library: %s", noted_text());
    }
    cs_arena_free(noted.arena);
    noted.arena = NULL;
    noted.count = 0;
    noted.is_named = false;
}
