#include "reports/pictures/lettering.h"

#include <string.h>

#include "language/paper.h"

enum { FIRST = ' ', LAST = '~', MIDDLING = 80, WIDE = 100 };

/* Of what is printable in ASCII, in hundredths of the font's size. */
static const unsigned char widths[2][LAST - FIRST + 1] = {
    {32, 40, 46, 84, 64, 95, 78, 27, 39, 39, 50, 84, 32, 36,  32, 34, 64, 64, 64,
     64, 64, 64, 64, 64, 64, 64, 34, 34, 84, 84, 84, 53, 100, 68, 69, 70, 77, 63,
     58, 77, 75, 29, 29, 66, 56, 86, 75, 79, 60, 79, 69, 63,  61, 73, 68, 99, 69,
     61, 69, 39, 34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35,  63, 63, 28, 28, 58,
     28, 97, 63, 61, 63, 63, 41, 52, 39, 63, 59, 82, 59, 59,  52, 64, 34, 64, 84},
    {35, 46,  52, 84, 70, 100, 87, 31,  46, 46, 52, 84, 38, 42,  38, 37, 70, 70,  70,
     70, 70,  70, 70, 70, 70,  70, 40,  40, 84, 84, 84, 58, 100, 77, 76, 73, 83,  68,
     68, 82,  84, 37, 37, 77,  64, 100, 84, 85, 73, 85, 77, 72,  68, 81, 77, 110, 77,
     72, 73,  46, 37, 46, 84,  50, 50,  67, 72, 59, 72, 68, 44,  72, 71, 34, 34,  67,
     34, 104, 71, 69, 72, 72,  49, 60,  48, 71, 65, 92, 65, 65,  58, 71, 37, 71,  84}};

static const char ellipsis[] = "\xe2\x80\xa6";

/* The bytes of the first code point. It looks no further: the text may be long. */
static size_t bytes_of(const char *text)
{
    enum { LONGEST = 4 };
    size_t length = 0;
    while (length < LONGEST && text[length] != '\0') {
        length++;
    }
    return cs_utf8_length(text, length);
}

/* The bytes of the first character and what combines with it. */
static size_t next_character(const char *text)
{
    size_t used = bytes_of(text);
    CS_ASSERT(used > 0); /* the text is clean */
    for (;;) {
        char character[8] = {0};
        size_t next = (unsigned char)text[used] < 0x80U ? 0 : bytes_of(text + used);
        if (next == 0) {
            return used;
        }
        memcpy(character, text + used, next);
        if (cs_paper_columns(character) > 0) {
            return used;
        }
        used += next;
    }
}

/* The width of the first character, in hundredths of the size. */
static int width_of(const struct cs_lettering *lettering, const char *text)
{
    if (text[0] >= FIRST && text[0] <= LAST) {
        return widths[lettering->bold][text[0] - FIRST];
    }
    char character[8] = {0};
    memcpy(character, text, bytes_of(text));
    unsigned columns = cs_paper_columns(character);
    return columns == 0 ? 0 : columns == 1 ? MIDDLING : WIDE;
}

static int hundredths(const struct cs_lettering *lettering, const char *text, size_t length)
{
    int64_t width = 0;
    for (size_t at = 0; at < length;) {
        size_t used = next_character(text + at);
        width += width_of(lettering, text + at);
        at += used;
    }
    return width > INT32_MAX / 100 ? INT32_MAX / 100 : (int)width;
}

static int to_pixels(const struct cs_lettering *lettering, int width)
{
    return (width * lettering->size + 9) / 10;
}

int cs_letters_width(const struct cs_lettering *lettering, const char *text)
{
    return to_pixels(lettering, hundredths(lettering, text, strlen(text)));
}

static const char *clean(struct cs_arena *arena, const char *text)
{
    struct cs_text out = {0};
    cs_paper_clean_for_file(&out, text);
    const char *result = cs_arena_text(arena, out.bytes == nullptr ? "" : out.bytes, out.length);
    cs_text_free(&out);
    return result;
}

/* How many bytes from the begin have at most `room` hundredths. */
static size_t bytes_in(const struct cs_lettering *lettering, const char *text, int room)
{
    size_t at = 0;
    while (text[at] != '\0') {
        size_t used = next_character(text + at);
        room -= width_of(lettering, text + at);
        if (room < 0) {
            break;
        }
        at += used;
    }
    return at;
}

/* Whether the whole text has at most `width`; it is measured no further. */
static bool is_within(const struct cs_lettering *lettering, const char *text, int width)
{
    return width >= 0 && text[bytes_in(lettering, text, width * 10 / lettering->size)] == '\0';
}

/* The shortest end of `text` that begins with a character and has at most `room` hundredths. */
static const char *end_in(const struct cs_lettering *lettering, const char *text, int room)
{
    for (int width = hundredths(lettering, text, strlen(text)); width > room;) {
        width -= width_of(lettering, text);
        text += next_character(text);
    }
    return text;
}

/* Two thirds of the room for the begin, the rest for the end: names often differ there. */
static const char *shorten(struct cs_arena *arena, const struct cs_lettering *lettering,
                           const char *text, int width)
{
    int room = (width - cs_letters_width(lettering, ellipsis)) * 10 / lettering->size;
    if (room <= 0) {
        return "";
    }
    /* Of a text of a million letters only both ends matter. */
    size_t begin = bytes_in(lettering, text, room * 2 / 3);
    size_t length = strlen(text);
    size_t most = (size_t)room;
    const char *tail = text + begin;
    if (length - begin > most) {
        tail = text + length - most;
        while (((unsigned char)*tail & 0xc0U) == 0x80U) {
            tail++;
        }
    }
    tail = end_in(lettering, tail, room - room * 2 / 3);
    while (begin > 0 && text[begin - 1] == ' ') {
        begin--;
    }
    tail += strspn(tail, " ");
    return cs_arena_printf(arena, "%.*s%s%s", (int)begin, text, ellipsis, tail);
}

static const char *fit_clean(struct cs_arena *arena, const struct cs_lettering *lettering,
                             const char *text, int width)
{
    return is_within(lettering, text, width) ? text : shorten(arena, lettering, text, width);
}

const char *cs_letters_fit(struct cs_arena *arena, const struct cs_lettering *lettering,
                           const char *text, int width)
{
    return fit_clean(arena, lettering, clean(arena, text), width);
}

size_t cs_letters_wrap(struct cs_arena *arena, const struct cs_lettering *lettering,
                       const char *text, int width, const char **lines, size_t most)
{
    const char *rest = clean(arena, text);
    size_t count = 0;
    for (rest += strspn(rest, " "); *rest != '\0'; rest += strspn(rest, " ")) {
        if (count + 1 == most || is_within(lettering, rest, width)) {
            lines[count++] = fit_clean(arena, lettering, rest, width);
            break;
        }
        size_t fits = bytes_in(lettering, rest, width * 10 / lettering->size);
        size_t end = fits;
        while (end > 0 && rest[end] != ' ' && rest[end - 1] != '-') {
            end--;
        }
        end = end > 0 ? end : fits > 0 ? fits : next_character(rest);
        lines[count++] = cs_arena_text(arena, rest, end);
        rest += end;
    }
    return count;
}
