#include "sim/base/ansi.h"

#include "sim/base/spelling.h"

/* The code point of a byte; 0 for the five that have no character. */
static uint32_t code_point(unsigned char byte)
{
    static const uint16_t from_0x80[32] = {
        0x20AC, 0,      0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
        0x2039, 0x0152, 0,      0x017D, 0,      0,      0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
        0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0,      0x017E, 0x0178};
    return byte >= 0x80 && byte < 0xA0 ? from_0x80[byte - 0x80] : byte;
}

/* A few pairs of Windows-1252 are also valid UTF-8, so the majority decides. No western word has
 * four accented letters in a row; words in Cyrillic or Greek have nothing else. */
static bool is_ansi(const char *bytes, size_t length)
{
    enum { IN_A_ROW_MOST = 3, FIRST_LETTER = 0xC0 };
    size_t valid = 0;
    size_t invalid = 0;
    size_t in_a_row = 0;
    for (size_t at = 0; at < length;) {
        unsigned char byte = (unsigned char)bytes[at];
        size_t size = byte < 0x80 ? 1 : cs_utf8_length(bytes + at, length - at);
        in_a_row = size == 0 && byte >= FIRST_LETTER ? in_a_row + 1 : 0;
        if (code_point(byte) == 0 || in_a_row > IN_A_ROW_MOST) {
            return false;
        }
        valid += size > 1 ? 1 : 0;
        invalid += size == 0 ? 1 : 0;
        at += size == 0 ? 1 : size;
    }
    return invalid > valid;
}

const char *cs_ansi_text(struct cs_arena *arena, const char *bytes, size_t *length)
{
    if (!is_ansi(bytes, *length)) {
        return bytes;
    }
    char *out = cs_arena_take(arena, cs_array_bytes(*length + 1, 3));
    size_t n = 0;
    for (size_t i = 0; i < *length; i++) {
        uint32_t code = code_point((unsigned char)bytes[i]);
        n += cs_utf8_put(out + n, code == 0 ? 0xFFFD : code);
    }
    *length = n;
    return out;
}
