#include "cli/patterns.h"

#include <stdlib.h>
#include <string.h>

#include "cli/library.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/plan.h"
#include "scenarios/reader/file.h"
#include "scenarios/reader/peek.h"

struct files {
    const char **list;
    size_t count, room;
};

static void add(struct cs_arena *arena, struct files *files, const char *file)
{
    if (files->count == files->room) {
        size_t room = files->room == 0 ? 64 : 2 * files->room;
        const char **bigger = CS_NEW_ARRAY(arena, const char *, room);
        if (files->count > 0) {
            memcpy(bigger, files->list, files->count * sizeof *bigger);
        }
        files->list = bigger;
        files->room = room;
    }
    files->list[files->count++] = file;
}

/* Adds what is in the folder and matches; then true. */
static bool add_matches(struct cs_arena *arena, struct files *files, const char *folder,
                        const char *pattern)
{
    struct cs_os_entry *entries = NULL;
    size_t count = 0;
    size_t before = files->count;
    struct cs_text why = {0};
    if (cs_os_type(folder) == CS_OS_FOLDER && cs_os_list(arena, folder, &entries, &count, &why)) {
        for (size_t i = 0; i < count; i++) {
            if (entries[i].name[0] != '.' && cs_glob(pattern, entries[i].name)) {
                add(arena, files, cs_path_join(arena, folder, entries[i].name));
            }
        }
    }
    cs_text_free(&why);
    return files->count > before;
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Adds the matching scenarios in the folders directly below: under the path that they would have in
 * `folder`, if that leads to them. */
static void add_below(struct cs_arena *arena, struct files *files, const char *folder,
                      const char *pattern)
{
    struct files folders = {0};
    struct files below = {0};
    struct cs_text found = {0};
    size_t before = files->count;
    (void)add_matches(arena, &folders, folder, "*");
    for (size_t i = 0; i < folders.count; i++) {
        (void)add_matches(arena, &below, folders.list[i], pattern);
    }
    for (size_t i = 0; i < below.count; i++) {
        const char *file = below.list[i];
        const char *short_path = cs_path_join(arena, folder, strrchr(file, '/') + 1);
        if (cs_is_json_name(file) && cs_file_peek(arena, file).kind == CS_FILE_SCENARIO) {
            add(arena, files, cs_file_below(short_path, &found) ? short_path : file);
        }
    }
    if (files->count > before) {
        qsort(files->list + before, files->count - before, sizeof *files->list, by_text);
    }
    cs_text_free(&found);
}

/* Adds the files that the pattern stands for; false: none, or it is no pattern. */
static bool add_pattern(struct cs_arena *arena, struct files *files, const char *path)
{
    const char *slash = path + strlen(path);
    while (slash > path && !cs_file_is_slash(slash[-1])) {
        slash--;
    }
    if (strpbrk(slash, "*?") == NULL || cs_os_type(path) != CS_OS_NOTHING) {
        return false;
    }
    size_t before = files->count;
    const char *folder = slash == path ? "."
                         : slash == path + 1
                             ? "/"
                             : cs_arena_text(arena, path, (size_t)(slash - path) - 1);
    if (!add_matches(arena, files, folder, slash)) {
        add_below(arena, files, folder, slash);
    }
    return files->count > before;
}

/* Adds what the path stands for in the scenario library; false: nothing. */
static bool add_of_library(const struct cs_args *args, struct files *files, const char *path)
{
    const char *found = cs_library_path(args, path);
    size_t before = files->count;
    if (found != NULL && !add_pattern(args->arena, files, found) &&
        cs_os_type(cs_plan_real(args->arena, found)) != CS_OS_NOTHING) {
        add(args->arena, files, found);
    }
    if (files->count > before && !cs_library_allows(args, path, found)) {
        files->count = before;
    }
    return files->count > before;
}

void cs_expand_patterns(struct cs_args *args)
{
    const struct cs_command *command = args->command;
    bool reads_files = command->words == NULL && (command->least > 0 || command->most > 1);
    struct files files = {0};
    struct files typed = {0};
    for (size_t i = 0; i < args->n_operands; i++) {
        const char *path = args->operands[i];
        bool is_file = reads_files && (i == 0 || command->most > 2); /* explain FILE EVENT */
        bool is_found = is_file && cs_plan_real(args->arena, path) == path &&
                        (add_pattern(args->arena, &files, path) ||
                         add_of_library(args, &files, path));
        if (!is_found) {
            add(args->arena, &files, path);
        }
        bool is_one = files.count == typed.count + 1;
        while (typed.count < files.count) {
            add(args->arena, &typed, is_one ? path : files.list[typed.count]);
        }
    }
    args->operands = files.list;
    args->typed = typed.list;
    args->n_operands = files.count;
}

bool cs_is_json_name(const char *name)
{
    static const char ending[] = ".json";
    size_t length = strlen(name);
    return length >= strlen(ending) && cs_same_name(name + length - strlen(ending), ending);
}
