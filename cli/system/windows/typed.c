#include "cli/system/windows/typed.h"

#include <string.h>
#include <windows.h>

#include "cli/system/os.h"
#include "scenarios/src/reader/file.h"

/* Whether the first program of that name in the PATH is the one at `path`. */
static bool is_in_path(const char *name, const char *path)
{
    struct cs_text folders = {0};
    struct cs_text file = {0};
    bool found = false;
    const char *at = cs_os_variable("PATH", &folders) ? folders.bytes : "";
    while (*at != '\0' && !found) {
        size_t length = strcspn(at, ";");
        file.length = 0;
        cs_text_printf(&file, "%.*s\\%s", (int)length, at, name);
        found = length > 0 && cs_os_type(file.bytes) == CS_OS_FILE;
        at += length + (at[length] == ';');
    }
    found = found && cs_os_is_same(file.bytes, path);
    cs_text_free(&file);
    cs_text_free(&folders);
    return found;
}

/* PowerShell takes a command that begins with a quote for a text. So only the names that need
 * quotes get them: C:\"Program Files"\clustersim. */
static void add_quoted_names(struct cs_text *out, const char *path)
{
    while (*path != '\0') {
        size_t length = strcspn(path, "\\/");
        bool quoted = strcspn(path, " &()[]{}^=;,'#") < length;
        bool is_first = out->length == 0;
        cs_text_printf(out, "%s%s%.*s%s%s", quoted && is_first ? ".\\" : "", quoted ? "\"" : "",
                       (int)length, path, quoted ? "\"" : "", path[length] == '\0' ? "" : "\\");
        path += length + (path[length] != '\0');
    }
}

void cs_typed_program(struct cs_text *out, const char *first)
{
    static const char ending[] = ".exe";
    const char *name = first + strlen(first);
    while (name > first && !cs_file_is_slash(name[-1])) {
        name--;
    }
    struct cs_text path = {0};
    if (!cs_file_is_absolute(first)) {
        cs_text_puts(&path, first);
    } else if (is_in_path(name, first)) {
        cs_text_puts(&path, name);
    } else if (cs_os_is_same(name, first)) {
        cs_text_printf(&path, ".\\%s", name);
    } else {
        cs_text_puts(&path, first);
    }
    if (path.length > strlen(ending) &&
        _stricmp(path.bytes + path.length - strlen(ending), ending) == 0) {
        path.length -= strlen(ending);
        path.bytes[path.length] = '\0';
    }
    add_quoted_names(out, path.length == 0 ? "clustersim" : path.bytes);
    cs_text_free(&path);
}

bool cs_typed_single_quotes(void)
{
    bool in_double = false;
    bool in_single = false;
    wchar_t before = L' ';
    for (const wchar_t *at = GetCommandLineW(); *at != L'\0'; before = *at++) {
        in_double = in_double != (*at == L'"' && before != L'\\');
        if (*at == L'\'' && !in_double) {
            if (in_single && (at[1] == L' ' || at[1] == L'\0')) {
                return true;
            }
            in_single = in_single || before == L' ' || before == L'=';
        }
    }
    return false;
}
