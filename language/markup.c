#include "language/markup.h"

#include <inttypes.h>
#include <string.h>

#include "language/paper.h"

enum place {
    ANYWHERE,
    IN_PAGE,  /* long names may be broken */
    IN_PRINTS /* a build server prints it, and GitHub takes "::" in a new line for a command */
};

/* What stands for the character at `at`; NULL: it does itself. */
static const char *escape(const char *at, enum place place)
{
    switch (*at) {
    case '&':
        return "&amp;";
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '"':
        return "&quot;";
    case '\'':
        return place == IN_PRINTS ? nullptr : "&#39;";
    case ':':
        return place == IN_PRINTS && at[1] == ':' ? "&#58;" : nullptr;
    default:
        return nullptr;
    }
}

/* Between two parts of a name: "storage_|target", "Storage|Target". */
static bool is_joint(char before, char after)
{
    return before == '_' || (before >= 'a' && before <= 'z' && after >= 'A' && after <= 'Z');
}

/* Whether a long word may be broken before its byte `at`: between two parts, or where one has
 * become too long for a column of a table. `part` is where the part begins. */
static bool may_break(const char *word, size_t part, size_t at)
{
    enum { LONG = 24, LONGEST_PART = 12, REST = 4 };
    bool joint = is_joint(word[at - 1], word[at]);
    bool begins = ((unsigned char)word[at] & 0xC0) != 0x80 &&
                  strchr("<>()[]{}=&'\".,;:!?", word[at]) == nullptr;
    bool too_long = at - part >= LONGEST_PART && begins && strcspn(word + at, " -/") >= REST;
    return (joint || too_long) && strcspn(word, " -/") >= LONG;
}

static void add(struct cs_text *out, const char *string, enum place place)
{
    struct cs_text clean = {0};
    if (place == IN_PRINTS) {
        cs_paper_clean(&clean, string == nullptr ? "" : string);
    } else {
        cs_paper_clean_for_file(&clean, string == nullptr ? "" : string);
    }
    size_t begin = 0;
    size_t word = 0;
    size_t part = 0;
    for (size_t i = 0; i < clean.length; i++) {
        const char *escaped = escape(clean.bytes + i, place);
        bool inside = i > word;
        if (place == IN_PAGE && inside && may_break(clean.bytes + word, part - word, i - word)) {
            cs_text_add(out, clean.bytes + begin, i - begin);
            cs_text_puts(out, "<wbr>");
            begin = i;
            part = i;
        }
        if (strchr(" -/", clean.bytes[i]) != nullptr) {
            word = i + 1;
            part = i + 1;
        }
        if (escaped != nullptr) {
            cs_text_add(out, clean.bytes + begin, i - begin);
            cs_text_puts(out, escaped);
            begin = i + 1;
        }
    }
    if (clean.length > begin) {
        cs_text_add(out, clean.bytes + begin, clean.length - begin);
    }
    cs_text_free(&clean);
}

void cs_markup(struct cs_text *out, const char *string)
{
    add(out, string, ANYWHERE);
}

void cs_markup_text(struct cs_text *out, const char *string)
{
    add(out, string, IN_PAGE);
}

void cs_markup_printed(struct cs_text *out, const char *string)
{
    add(out, string, IN_PRINTS);
}

void cs_markup_attribute(struct cs_text *out, const char *name, const char *value)
{
    cs_text_printf(out, " %s=\"", name);
    cs_markup(out, value);
    cs_text_puts(out, "\"");
}

void cs_markup_seq(struct cs_text *out, uint64_t seq)
{
    if (seq != 0) {
        cs_text_printf(out, " data-seq=\"%" PRIu64 "\"", seq);
    }
}

void cs_markup_base64(struct cs_text *out, const unsigned char *bytes, size_t length)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    for (size_t i = 0; i < length; i += 3) {
        size_t left = length - i;
        uint32_t three = (uint32_t)bytes[i] << 16;
        three |= left > 1 ? (uint32_t)bytes[i + 1] << 8 : 0;
        three |= left > 2 ? (uint32_t)bytes[i + 2] : 0;
        const char four[4] = {digits[three >> 18 & 63], digits[three >> 12 & 63],
                              left > 1 ? digits[three >> 6 & 63] : '=',
                              left > 2 ? digits[three & 63] : '='};
        cs_text_add(out, four, sizeof four);
    }
}
