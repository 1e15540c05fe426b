/* See encoding.h. The system converts: iconv, or on Windows its own functions. */
#include "sim/base/encoding.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/caseless.h"

#ifdef _WIN32
#include <windef.h> /* not windows.h, which has names that banned.h forbids */

#include <stringapiset.h>
#else
#include <errno.h>
#include <iconv.h>
#endif

/* Those that Linux, Windows and the page all have. */
static const struct cs_encoding known[] = {
    {"UTF-8", 65001, 1, false},       {"UTF-16LE", 1200, 2, false},
    {"UTF-16BE", 1201, 2, true},      {"Windows-1250", 1250, 1, false},
    {"Windows-1251", 1251, 1, false}, {"Windows-1252", 1252, 1, false},
    {"Windows-1253", 1253, 1, false}, {"Windows-1254", 1254, 1, false},
    {"Windows-1255", 1255, 1, false}, {"Windows-1256", 1256, 1, false},
    {"Windows-1257", 1257, 1, false}, {"Windows-1258", 1258, 1, false},
    {"ISO-8859-1", 28591, 1, false},  {"ISO-8859-2", 28592, 1, false},
    {"ISO-8859-15", 28605, 1, false}, {"CP437", 437, 1, false},
    {"CP850", 850, 1, false},         {"CP866", 866, 1, false},
    {"CP932", 932, 1, false},         {"GBK", 936, 1, false},
    {"CP949", 949, 1, false},         {"Big5", 950, 1, false}};
static const struct cs_encoding *const utf8 = known;
static const struct cs_encoding *chosen = known;

bool cs_encoding_choose(const char *name)
{
    chosen = utf8;
    for (const struct cs_encoding *it = known; name != nullptr && it < known + CS_LEN(known);
         it++) {
        char number[16];
        (void)snprintf(number, sizeof number, "CP%u", it->code_page);
        if (cs_same_name(name, it->name) || cs_same_name(name, number) ||
            strcmp(name, number + 2) == 0) {
            chosen = it;
            return true;
        }
    }
    return name == nullptr;
}

void cs_encoding_list(struct cs_text *out)
{
    for (size_t i = 0; i < CS_LEN(known); i++) {
        cs_text_printf(out, "%s%s", i == 0 ? "" : ", ", known[i].name);
    }
}

const struct cs_encoding *cs_encoding_chosen(void)
{
    return chosen;
}

size_t cs_encoding_mark(const char *bytes, size_t length, const struct cs_encoding **encoding)
{
    static const char *const marks[] = {"\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"};
    for (size_t i = 0; i < CS_LEN(marks); i++) {
        if (length >= strlen(marks[i]) && memcmp(bytes, marks[i], strlen(marks[i])) == 0) {
            *encoding = &known[i];
            return strlen(marks[i]);
        }
    }
    return 0;
}

#ifdef _WIN32

/* Windows writes U+FFFD for what isn't valid, and has no code page for UTF-16. */
static void convert(const struct cs_encoding *encoding, const char *bytes, size_t length,
                    struct cs_text *out)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    wchar_t *wide = CS_NEW_ARRAY(arena, wchar_t, length + 1);
    char *narrow = cs_arena_take(arena, 3 * length + 1);
    int count = (int)(length / 2);
    if (encoding->unit == 1) {
        count = MultiByteToWideChar(encoding->code_page, 0, bytes, (int)length, wide, (int)length);
    }
    for (size_t i = 0; encoding->unit == 2 && i < 2 * (size_t)count; i++) {
        ((char *)wide)[i] = bytes[i ^ encoding->is_big_endian];
    }
    const int size = WideCharToMultiByte(CP_UTF8, 0, wide, count, narrow, 3 * (int)length, nullptr,
                                         nullptr);
    for (int i = 0; i < size; i++) {
        const bool is_stray = size - i >= 3 && memcmp(narrow + i, "\xEF\xBF\xBD", 3) == 0;
        cs_text_add(out, is_stray ? "\xFF" : narrow + i, 1);
        i += is_stray ? 2 : 0;
    }
    cs_text_add(out, "\xFF", length % encoding->unit);
    cs_arena_free(arena);
}

#else

static void convert(const struct cs_encoding *encoding, const char *bytes, size_t length,
                    struct cs_text *out)
{
    iconv_t converter = iconv_open("UTF-8", encoding->name);
    if ((intptr_t)converter == -1) {
        cs_die("this system cannot convert text from %s", encoding->name);
    }
    char *from;
    memcpy((void *)&from, (const void *)&bytes, sizeof from); /* iconv doesn't write there */
    for (bool is_over = false; !is_over;) {
        char piece[4096], *to = piece;
        size_t room = sizeof piece;
        is_over = length == 0; /* a last call gives out a letter that waits for its accents */
        const bool is_stray = iconv(converter, is_over ? nullptr : &from, &length, &to, &room) ==
                                  (size_t)-1 &&
                              errno != E2BIG;
        cs_text_add(out, piece, sizeof piece - room);
        if (is_stray) {
            const size_t skipped = length < encoding->unit ? length : encoding->unit;
            cs_text_puts(out, "\xFF");
            from += skipped;
            length -= skipped;
        }
    }
    (void)iconv_close(converter);
}

#endif

size_t cs_text_length_valid(const char *bytes, size_t length)
{
    size_t at = 0;
    for (size_t size = 1; at < length && size > 0; at += size) {
        size = (signed char)bytes[at] > 0 ? 1
               : bytes[at] == '\0'        ? 0
                                          : cs_utf8_length(bytes + at, length - at);
    }
    return at;
}

void cs_encoding_convert(const struct cs_encoding *encoding, const char *bytes, size_t length,
                         struct cs_text *out)
{
    if (encoding != utf8 && (encoding->unit == 2 || cs_text_length_valid(bytes, length) < length)) {
        convert(encoding, bytes, length, out);
        return;
    }
    for (size_t at = 0; at < length; at++) {
        const size_t valid = cs_text_length_valid(bytes + at, length - at);
        cs_text_add(out, bytes + at, valid);
        at += valid;
        if (at < length) {
            cs_text_add(out, bytes[at] == '\0' ? "" : "\xFF", 1);
        }
    }
}

const char *cs_encoding_problem(void)
{
    return chosen == utf8 ? "The file is not in UTF-8. Save it as UTF-8, or name its encoding with "
                            "--encoding, such as Windows-1252 (Western), Windows-1250 (Central "
                            "European), Windows-1251 (Cyrillic) or CP932 (Japanese)."
                          : "The file is not in the encoding that --encoding names. Save it as "
                            "UTF-8, or name another one.";
}

bool cs_encoding_is_ambiguous(const char *bytes, size_t length)
{
    const struct cs_encoding *marked = nullptr;
    if (chosen == utf8 || cs_encoding_mark(bytes, length, &marked) > 0 ||
        cs_text_length_valid(bytes, length) < length) {
        return false;
    }
    struct cs_text text = {};
    convert(chosen, bytes, length, &text);
    const bool differs = (text.length != length ||
                          (length > 0 && memcmp(text.bytes, bytes, length) != 0)) &&
                         cs_text_length_valid(text.bytes, text.length) == text.length;
    cs_text_free(&text);
    return differs;
}

const char *cs_saved_text(struct cs_arena *arena, const char *bytes, size_t *length)
{
    const struct cs_encoding *encoding = chosen;
    const size_t mark = cs_encoding_mark(bytes, *length, &encoding);
    *length -= mark;
    if (encoding == utf8 || (mark == 0 && cs_text_length_valid(bytes, *length) == *length)) {
        return bytes + mark;
    }
    struct cs_text text = {};
    convert(encoding, bytes + mark, *length, &text);
    *length = text.length;
    const char *kept = cs_arena_text(arena, text.length == 0 ? "" : text.bytes, text.length);
    cs_text_free(&text);
    return kept;
}
