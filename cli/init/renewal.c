#include "cli/init/renewal.h"

#include <inttypes.h>
#include <string.h>

#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/review.h"
#include "oracle/oracle.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/peek.h"
#include "sim/base/random.h"

/* ---- Checksums ---- */

static const char heading[] =
    "# clustersim init suite renews a test only if it still has this checksum. Commit this file.";

enum { DIGITS = 16 };

/* Version control may change the ends of lines. */
static const char *checksum_of(struct cs_arena *arena, const char *text)
{
    char *plain = cs_arena_strdup(arena, text);
    size_t length = 0;
    for (const char *at = text; *at != '\0'; at++) {
        plain[length] = *at;
        length += *at != '\r';
    }
    plain[length] = '\0';
    return cs_arena_printf(arena, "%016" PRIx64, cs_hash_text(plain));
}

/* The bytes of the file as a text, or NULL if there is none. False after a message. */
static bool read_file(struct cs_arena *arena, const char *path, const char **text)
{
    struct cs_text bytes = {}, why = {};
    const bool is_there = cs_os_type(path) != CS_OS_NOTHING;
    const bool is_read = is_there && cs_os_type(path) == CS_OS_FILE &&
                         cs_os_read(path, &bytes, &why);
    *text = is_read ? cs_arena_text(arena, bytes.length > 0 ? bytes.bytes : "", bytes.length)
                    : nullptr;
    if (is_there && !is_read) {
        cs_say("%s cannot be read. Nothing was written", path);
    }
    cs_text_free(&bytes);
    cs_text_free(&why);
    return is_read || !is_there;
}

/* Gives the entries their recorded checksums, and adds an entry for each further file. A name can't
 * lead out of the folder. */
static void take_checksums(struct cs_renewal *renewal, const char *text)
{
    struct cs_arena *arena = renewal->arena;
    for (const char *line = text; *line != '\0'; line += strspn(line, "\r\n")) {
        const size_t length = strcspn(line, "\r\n");
        if (strspn(line, "0123456789abcdef") == DIGITS && length > DIGITS + 1) {
            const char *name = cs_arena_text(arena, line + DIGITS + 1, length - DIGITS - 1);
            size_t at = 0;
            while (at < renewal->count && strcmp(renewal->entries[at].name, name) != 0) {
                at++;
            }
            if (at == renewal->count && strpbrk(name, "/\\:") == nullptr) {
                CS_APPEND(arena, renewal->entries,
                          renewal->count) = (struct cs_suite_entry){.name = name};
            }
            if (at < renewal->count) {
                renewal->entries[at].checksum = cs_arena_text(arena, line, DIGITS);
            }
        }
        line += length;
    }
}

static const char *checksums_text(const struct cs_renewal *renewal)
{
    struct cs_text text = {};
    cs_text_printf(&text, "%s\n", heading);
    for (const struct cs_suite_entry *it = renewal->entries; it < renewal->entries + renewal->count;
         it++) {
        if (it->checksum != nullptr) {
            cs_text_printf(&text, "%s %s\n", it->checksum, it->name);
        }
    }
    return cs_text_keep(renewal->arena, &text);
}

/* ---- The plan ---- */

static struct cs_limit_changes changed_limits(const struct cs_renewal *renewal,
                                              const struct cs_suite_entry *entry)
{
    struct cs_json *json = cs_json_new(renewal->arena);
    struct cs_diags ignored;
    cs_diags_init(&ignored, renewal->arena);
    const char *const texts[] = {renewal->design, entry->old, entry->fresh};
    const cJSON *trees[CS_LEN(texts)];
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        trees[i] = cs_json_read(json, "", texts[i], strlen(texts[i]), 1, &ignored);
    }
    const struct cs_limit_changes changes = cs_limit_changes(renewal->arena, trees[0], trees[1],
                                                             trees[2]);
    cs_json_free(json);
    return changes;
}

static bool still_runs(const char *path)
{
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    struct cs_diags ignored;
    cs_diags_init(&ignored, arena);
    const bool does = cs_scenario_load(arena, path, &(struct cs_load_options){.regular = true},
                                       &ignored) != nullptr;
    cs_arena_free(arena);
    return does;
}

static enum cs_renewal_step step_of(const struct cs_renewal *renewal, struct cs_suite_entry *entry)
{
    struct cs_arena *arena = renewal->arena;
    if (entry->old == nullptr) {
        return entry->fresh == nullptr ? CS_FILE_SAME : CS_FILE_ADDED;
    }
    const char *checksum = checksum_of(arena, entry->old);
    const bool is_own = cs_same_text(checksum, entry->checksum);
    if (entry->fresh == nullptr) {
        const bool is_chosen = cs_is_left_out(renewal->left_out, cs_path_name(arena, entry->name));
        return !is_own || is_chosen                              ? CS_FILE_SAME
               : renewal->may_loosen || !still_runs(entry->path) ? CS_FILE_REMOVED
                                                                 : CS_FILE_SURPLUS;
    }
    if (strcmp(checksum, checksum_of(arena, entry->fresh)) == 0) {
        return CS_FILE_SAME;
    }
    entry->limits = changed_limits(renewal, entry);
    return !is_own                                         ? CS_FILE_EDITED
           : entry->limits.loosens && !renewal->may_loosen ? CS_FILE_STRICTER
                                                           : CS_FILE_RENEWED;
}

static int plan_entry(const struct cs_renewal *renewal, struct cs_suite_entry *entry)
{
    entry->path = cs_path_join(renewal->arena, renewal->folder, entry->name);
    if (!read_file(renewal->arena, entry->path, &entry->old)) {
        return CS_EXIT_ENVIRONMENT;
    }
    const enum cs_file_kind kind = entry->old == nullptr || entry->fresh == nullptr
                                       ? CS_FILE_SCENARIO
                                       : cs_file_peek(renewal->arena, entry->path).kind;
    if (kind == CS_FILE_DESIGN || kind == CS_FILE_OTHER) {
        cs_say("%s already exists, and is no test: choose another folder. Nothing was written",
               entry->path);
        return CS_EXIT_USAGE;
    }
    entry->step = step_of(renewal, entry);
    if (entry->fresh != nullptr && entry->step < CS_FILE_REMOVED) {
        entry->checksum = checksum_of(renewal->arena, entry->fresh);
    } else if (entry->old == nullptr || entry->step == CS_FILE_REMOVED) {
        entry->checksum = nullptr;
    }
    return CS_EXIT_HELD;
}

int cs_renewal_plan(struct cs_renewal *renewal)
{
    const char *path = cs_path_join(renewal->arena, renewal->folder, CS_CHECKSUMS_FILE);
    const char *recorded = nullptr;
    if (!read_file(renewal->arena, path, &recorded)) {
        return CS_EXIT_ENVIRONMENT;
    }
    if (recorded != nullptr && strstr(recorded, heading) == nullptr) {
        cs_say("%s already exists, and init suite did not write it: move it, or choose another "
               "folder. Nothing was written",
               path);
        return CS_EXIT_USAGE;
    }
    take_checksums(renewal, recorded == nullptr ? "" : recorded);
    int status = CS_EXIT_HELD;
    for (size_t i = 0; i < renewal->count && status == CS_EXIT_HELD; i++) {
        status = plan_entry(renewal, &renewal->entries[i]);
    }
    return status;
}

/* ---- Writing ---- */

/* Gives the file this text, or removes it if that is NULL. */
static bool set_file(const char *path, const char *text, struct cs_text *why)
{
    return text == nullptr ? cs_output_remove_test(path, why)
                           : cs_output_now(CS_OUTPUT_AUTHORED, path, text, strlen(text), why);
}

static bool changes_file(const struct cs_suite_entry *entry)
{
    return entry->step > CS_FILE_SAME && entry->step <= CS_FILE_REMOVED;
}

static bool make_folders(struct cs_arena *arena, const char *folder, struct cs_text *why)
{
    const char *above = cs_path_folder(arena, folder);
    return (cs_os_type(above) != CS_OS_NOTHING || strlen(above) >= strlen(folder) ||
            make_folders(arena, above, why)) &&
           cs_os_make_folder(folder, why);
}

/* Takes back the steps of the first `count` entries. */
static void undo(const struct cs_renewal *renewal, size_t count)
{
    for (const struct cs_suite_entry *it = renewal->entries; it < renewal->entries + count; it++) {
        struct cs_text why = {};
        if (changes_file(it) && !set_file(it->path, it->old, &why)) {
            cs_say("%s", why.bytes);
        }
        cs_text_free(&why);
    }
}

/* Without its test, a golden file would fail `test --strict`. */
static void remove_golden_files(const struct cs_renewal *renewal)
{
    for (const struct cs_suite_entry *it = renewal->entries; it < renewal->entries + renewal->count;
         it++) {
        struct cs_text why = {};
        const char *golden = cs_golden_path(renewal->arena, it->path);
        if (it->step == CS_FILE_REMOVED && cs_os_type(golden) == CS_OS_FILE &&
            !cs_output_remove_golden(golden, &why)) {
            cs_say("%s", why.bytes);
        }
        cs_text_free(&why);
    }
}

int cs_renewal_write(const struct cs_renewal *renewal)
{
    struct cs_text why = {};
    bool is_written = make_folders(renewal->arena, renewal->folder, &why);
    size_t done = 0;
    while (is_written && done < renewal->count) {
        const struct cs_suite_entry *it = &renewal->entries[done];
        is_written = !changes_file(it) || set_file(it->path, it->fresh, &why);
        done += is_written;
    }
    is_written = is_written &&
                 set_file(cs_path_join(renewal->arena, renewal->folder, CS_CHECKSUMS_FILE),
                          checksums_text(renewal), &why);
    if (is_written) {
        remove_golden_files(renewal);
    } else {
        cs_say("%s. Nothing was written", why.bytes);
        undo(renewal, done);
    }
    cs_text_free(&why);
    return is_written ? CS_EXIT_HELD : CS_EXIT_ENVIRONMENT;
}
