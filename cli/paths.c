#include "cli/paths.h"

#include <string.h>

#include "cli/cli.h"
#include "cli/system/os.h"
#include "language/shell.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/override.h"

bool cs_ends_with(const char *text, const char *end)
{
    size_t length = strlen(text);
    size_t tail = strlen(end);
    return length > tail && strcmp(text + length - tail, end) == 0;
}

/* Takes the last part of the path back; false when that is "..", or there is none. */
static bool go_up(struct cs_text *path, size_t root)
{
    size_t start = path->length;
    while (start > root && path->bytes[start - 1] != '/') {
        start--;
    }
    size_t length = path->length - start;
    if (length == 0 || (length == 2 && memcmp(path->bytes + start, "..", 2) == 0)) {
        return false;
    }
    path->length = start > root ? start - 1 : root;
    return true;
}

const char *cs_path_plain(struct cs_arena *arena, const char *path)
{
    struct cs_text out = {0};
    size_t root = cs_file_root(path);
    bool is_top = root > 0 && path[root - 1] == '/'; /* "C:" is the current folder of a drive */
    cs_text_add(&out, path, root);
    for (const char *at = path + root; *at != '\0';) {
        size_t length = strcspn(at, "/");
        bool here = length == 0 || (length == 1 && at[0] == '.');
        bool up = length == 2 && strncmp(at, "..", 2) == 0;
        if (!here && !(up && (go_up(&out, root) || is_top))) {
            cs_text_puts(&out, out.length > root ? "/" : "");
            cs_text_add(&out, at, length);
        }
        at += length + (at[length] == '/' ? 1 : 0);
    }
    const char *result = out.length == 0 ? "." : cs_arena_text(arena, out.bytes, out.length);
    cs_text_free(&out);
    return strcmp(result, "-") == 0 ? "./-" : result; /* "-" would be standard input */
}

const char *cs_path_settle(struct cs_arena *arena, const char *path)
{
    const char *plain = cs_path_plain(arena, path);
    bool up = strstr(path, "..") != nullptr;
    return !up || cs_os_type(path) == CS_OS_NOTHING || cs_os_is_same(path, plain) ? plain : path;
}

const char *cs_path_join(struct cs_arena *arena, const char *folder, const char *name)
{
    bool alone = strcmp(folder, ".") == 0 || cs_file_is_absolute(name);
    size_t length = strlen(folder);
    bool root = length > 0 && cs_file_root(folder) == length && strchr("/:", folder[length - 1]);
    return cs_arena_printf(arena, "%s%s%s", alone ? "" : folder, alone || root ? "" : "/", name);
}

const char *cs_path_from(struct cs_arena *arena, const char *folder, const char *path)
{
    if (cs_file_is_absolute(path)) {
        return path;
    }
    const char *from = cs_path_plain(arena, folder);
    const char *to = cs_path_plain(arena, path);
    from = strcmp(from, ".") == 0 ? "" : from;
    for (size_t part = strcspn(from, "/");
         part > 0 && strncmp(from, to, part) == 0 && to[part] == '/' && strncmp(from, "..", 2) != 0;
         part = strcspn(from, "/")) {
        from += part + (from[part] == '/');
        to += part + 1;
    }
    const char *up = "";
    while (*from != '\0') {
        size_t part = strcspn(from, "/");
        if (part == 0 || (part == 2 && strncmp(from, "..", 2) == 0)) {
            return nullptr;
        }
        up = cs_arena_printf(arena, "%s../", up);
        from += part + (from[part] == '/');
    }
    return cs_arena_printf(arena, "%s%s", up, to);
}

static const char *absolute(struct cs_arena *arena, const char *path)
{
    struct cs_text here = {0};
    const char *folder = cs_os_current_folder(&here)
                             ? cs_file_typed(arena, cs_text_keep(arena, &here))
                             : ".";
    return cs_path_settle(arena, cs_path_join(arena, folder, path));
}

const char *cs_path_between(struct cs_arena *arena, const char *folder, const char *path)
{
    const char *found = cs_path_from(arena, folder, path);
    if (found != nullptr) {
        return found;
    }
    const char *from = absolute(arena, folder), *to = absolute(arena, path);
    const size_t root = strcspn(from, "/") + 1; /* "/", or a drive */
    found = strncmp(from, to, root) == 0 ? cs_path_from(arena, from + root, to + root) : nullptr;
    return found != nullptr ? found : to;
}

const char *cs_path_moved(struct cs_arena *arena, const char *path, const char *from,
                          const char *to)
{
    const char *old_folder = cs_path_folder(arena, from), *folder = cs_path_folder(arena, to);
    bool is_url = path[strcspn(path, ":/")] == ':';
    if (path[0] == '\0' || is_url || cs_file_is_absolute(path) ||
        cs_os_is_same(old_folder, folder)) {
        return path;
    }
    const char *file = absolute(arena, cs_path_join(arena, old_folder, path));
    const char *place = absolute(arena, folder);
    size_t root = cs_file_root(file);
    const char *relative = root == cs_file_root(place) && strncmp(file, place, root) == 0
                               ? cs_path_from(arena, place + root, file + root)
                               : nullptr;
    /* From a folder behind a link, ".." leads elsewhere. */
    bool fits = relative != nullptr && (cs_os_type(file) == CS_OS_NOTHING ||
                                        cs_os_is_same(file, cs_path_join(arena, folder, relative)));
    return fits ? relative : file;
}

const char *cs_path_folder(struct cs_arena *arena, const char *file)
{
    const char *slash = strrchr(file, '/');
    size_t length = slash == nullptr ? 0 : (size_t)(slash - file);
    length = length < cs_file_root(file) ? cs_file_root(file) : length;
    return length == 0 ? "." : cs_arena_text(arena, file, length);
}

const char *cs_path_base(const char *file)
{
    const char *slash = strrchr(file, '/');
    return slash == nullptr ? file : slash + 1;
}

const char *cs_path_name(struct cs_arena *arena, const char *file)
{
    size_t length = strlen(file);
    return cs_arena_text(arena, file, cs_ends_with(file, ".json") ? length - 5 : length);
}

/* ---- Words of a command line ---- */

void cs_add_word(struct cs_text *out, const char *word)
{
    cs_text_puts(out, " ");
    cs_shell_word(out, word, CS_SHELL_HERE);
}

/* Reports drop the folders of a file in a list or object, and find that file by its quotes. */
static bool has_file_inside(const char *change)
{
    const char *value = change + strcspn(change, "=");
    return strpbrk(value, "[{") != nullptr && strstr(value, ".json") != nullptr;
}

void cs_add_option(struct cs_text *out, const char *name, const char *value)
{
    struct cs_text unquoted = {0};
    bool is_change = strcmp(name, "set") == 0 || strcmp(name, "with") == 0 ||
                     strcmp(name, "and") == 0;
    if (is_change && strchr(value, '"') != nullptr && !has_file_inside(value) &&
        cs_override_unquoted(&unquoted, value)) {
        value = unquoted.bytes;
    }
    cs_shell_option(out, name, value);
    cs_text_free(&unquoted);
}

void cs_add_replay_option(struct cs_text *out, const char *name, const char *value)
{
    struct cs_text unquoted = {0};
    struct cs_text again = {0};
    if (strcmp(name, "set") == 0 && !has_file_inside(value) &&
        cs_override_unquoted(&unquoted, value) && unquoted.length > 0) {
        cs_override_quoted(&again, unquoted.bytes);
        value = strcmp(again.bytes, value) == 0 ? unquoted.bytes : value;
    }
    cs_shell_option(out, name, value);
    cs_text_free(&again);
    cs_text_free(&unquoted);
}

void cs_add_path(struct cs_text *out, const char *path)
{
    struct cs_text word = {0};
    cs_text_printf(&word, "%s%s", path[0] == '-' && path[1] != '\0' ? "./" : "", path);
    cs_add_word(out, word.bytes);
    cs_text_free(&word);
}

void cs_add_change(struct cs_text *lines, const char *option, const char *value)
{
    cs_text_printf(lines, "%s%s%s", lines->length == 0 ? "" : "\n", option,
                   value == nullptr ? "" : "=");
    if (strcmp(option, "set") == 0) { /* one digest, with or without inner quotes */
        cs_override_quoted(lines, value);
    } else {
        cs_text_puts(lines, value == nullptr ? "" : value);
    }
}
