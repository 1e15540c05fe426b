#include "language/folders.h"

#include <string.h>
#include <strings.h>

#include "language/shell.h"

const char *cs_file_name(const char *path)
{
    const char *slash = path == nullptr ? nullptr : strrchr(path, '/');
    return slash == nullptr ? path : slash + 1;
}

static bool is_json_file(const char *name, size_t length)
{
    static const char *const endings[] = {".json", ".jsonl"};
    for (size_t i = 0; i < CS_LEN(endings); i++) {
        size_t ending = strlen(endings[i]);
        if (length > ending && strncasecmp(name + length - ending, endings[i], ending) == 0) {
            return true;
        }
    }
    return false;
}

/* A value, or what stands in quotes in one. What follows its name may be the end of a shell's
 * quotes. */
static void add_piece(const char *piece, size_t length, struct cs_text *out)
{
    size_t name = length;
    size_t end = length - (length > 0 && strchr("'\\", piece[length - 1]) != nullptr);
    while (name > 0 && piece[name - 1] != '/') {
        name--;
    }
    size_t from = name < end && is_json_file(piece + name, end - name) ? name : 0;
    cs_text_add(out, piece + from, length - from);
}

/* An option's value may name files anywhere: design=a/b.json, {"design":"a/b.json"}. */
static void add_value(const char *value, size_t length, struct cs_text *out)
{
    size_t at = 0;
    for (size_t i = 0; i < length && value[i] != '/' && value[i] != '"'; i++) {
        at = value[i] == '=' ? i + 1 : at;
    }
    cs_text_add(out, value, at);
    while (at < length) {
        size_t end = at;
        while (end < length && value[end] != '"') {
            end++;
        }
        add_piece(value + at, end - at, out);
        cs_text_add(out, value + end, end < length);
        at = end + 1;
    }
}

/* An operand is a file, however it is called. */
static void add_operand(const char *word, size_t length, struct cs_text *out)
{
    size_t name = length;
    while (name > 0 && word[name - 1] != '/') {
        name--;
    }
    size_t quotes = word[0] == '$' ? 2 : word[0] == '\'' || word[0] == '"';
    if (name > 0 && quotes > 0 &&
        strcspn(word + name, " $&'\\();<>|*?[]#~`,{}^\"") == length - name - 1) {
        quotes = 0; /* for the folders alone */
        length--;
    }
    if (name > 0) {
        cs_text_add(out, word, quotes);
        cs_text_puts(out, word[name] == '-' ? "./" : "");
    }
    cs_text_add(out, word + name, length - name);
}

const char *cs_command_without_folders(struct cs_arena *arena, const char *command)
{
    if (command == nullptr || strchr(command, '/') == nullptr) {
        return command;
    }
    struct cs_text out = {0};
    bool operands = true; /* they stand before the options */
    while (*command != '\0') {
        size_t length = cs_command_word(command);
        operands = operands && strncmp(command, "--", 2) != 0;
        if (operands) {
            add_operand(command, length, &out);
        } else if (command[0] == '"' && length > 1) {
            cs_text_puts(&out, "\"");
            add_value(command + 1, length - 1, &out);
        } else {
            add_value(command, length, &out);
        }
        command += length;
        size_t blanks = strspn(command, " ");
        cs_text_add(&out, command, blanks);
        command += blanks;
    }
    return cs_text_keep(arena, &out);
}

/* The changes of a run: lines such as "set=design=a/b.json". */
static const char *without_folders(struct cs_arena *arena, const char *lines)
{
    struct cs_text out = {0};
    if (lines == nullptr || strchr(lines, '/') == nullptr) {
        return lines;
    }
    while (*lines != '\0') {
        size_t length = strcspn(lines, "\n");
        add_value(lines, length, &out);
        lines += length;
        cs_text_add(&out, lines, *lines != '\0');
        lines += *lines != '\0';
    }
    return cs_text_keep(arena, &out);
}

const struct cs_trace *cs_trace_without_folders(struct cs_arena *arena,
                                                const struct cs_trace *trace)
{
    struct cs_trace *copy = cs_trace_new(arena);
    copy->without_digests = true;
    cs_trace_reserve(copy, trace->count);
    for (size_t i = 0; i < trace->count; i++) {
        struct cs_record record = trace->records[i];
        if (record.kind == CS_KIND_RUN_BEGIN) {
            record.to = cs_file_name(record.to);
            record.from = without_folders(arena, record.from);
        } else if (record.kind == CS_KIND_SET && cs_same_text(record.rule, "given")) {
            record.from = record.from != nullptr && strncmp(record.from, "--", 2) == 0
                              ? without_folders(arena, record.from)
                              : cs_file_name(record.from);
        }
        cs_trace_add(copy, &record);
    }
    copy->eager = trace->eager;
    copy->digests = trace->digests;
    copy->without_digests = false;
    return copy;
}
