#include "language/language.h"

#include <stdio.h>
#include <string.h>

#include "language/english/all.h"
#include "language/names.h"

static const struct cs_told_action_text english_action_texts[] = {
#define ACTION_TEXT(verb, text) {CS_V_##verb, text},
#define FAILED(verb, text)
#include "language/english/actions.def"
#undef ACTION_TEXT
#undef FAILED
    {CS_VERBS, nullptr},
};

static const struct cs_reason_text english_reasons[] = {
#define REASON(trace, text) {trace, text},
#include "sim/trace/reasons.def"
    {nullptr, nullptr},
};

#define TEXT(name, text) {CS_T_##name, text},

static const struct cs_variant_text english_real[] = {
#include "language/english/variants/real.def"
    {CS_FIXED_TEXTS, nullptr},
};

static const struct cs_variant_text english_server[] = {
#include "language/english/variants/server.def"
    {CS_FIXED_TEXTS, nullptr},
};

static const struct cs_variant_text english_pair[] = {
#include "language/english/variants/pair.def"
    {CS_FIXED_TEXTS, nullptr},
};

#undef TEXT

static const struct cs_language english = {
    .code = "en",
    .name = "English",
    .texts =
        {
#define TEXT(name, text)   [CS_T_##name] = text,
#define FAILED(verb, text) TEXT(FAILED_##verb, text)
#define ACTION_TEXT(verb, text)
#include "language/english/all.def"
        },
    .actions = english_action_texts,
    .reasons = english_reasons,
    .variants = {[CS_FOR_REAL] = english_real,
                 [CS_FOR_SERVER] = english_server,
                 [CS_FOR_PAIR] = english_pair},
};

const struct cs_language *const cs_languages[] = {&english, nullptr};

const struct cs_language *cs_language_find(const char *code)
{
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        if (strcmp(cs_languages[i]->code, code) == 0) {
            return cs_languages[i];
        }
    }
    return nullptr;
}

const struct cs_language *cs_language_for(struct cs_arena *arena,
                                          const struct cs_language *language,
                                          enum cs_language_variant variant)
{
    const struct cs_variant_text *instead = language->variants[variant];
    if (instead == nullptr) {
        return language;
    }
    struct cs_language *own = CS_COPY_ARRAY(arena, language, 1);
    own->variants[variant] = nullptr;
    for (; instead->text != nullptr; instead++) {
        own->texts[instead->number] = instead->text;
    }
    return own;
}

/* Where the name begins in the hole at `open`. */
static const char *hole_name(const char *open)
{
    return open + 1 + strspn(open + 1, "^~");
}

static const char *text_of(const struct cs_hole *holes, size_t count, const char *name,
                           size_t length)
{
    for (size_t i = 0; i < count; i++) {
        if (strlen(holes[i].name) == length && strncmp(holes[i].name, name, length) == 0) {
            return holes[i].text == nullptr ? "" : holes[i].text;
        }
    }
    return nullptr;
}

static bool is_filled(const char *text, const struct cs_hole *holes, size_t count)
{
    for (const char *open = strchr(text, '{'); open != nullptr; open = strchr(open + 1, '{')) {
        const char *name = hole_name(open);
        size_t length = strcspn(name, ":}");
        size_t i = 0;
        while (i < count && (holes[i].text == nullptr || strlen(holes[i].name) != length ||
                             strncmp(holes[i].name, name, length) != 0)) {
            i++;
        }
        if (i == count) {
            return false;
        }
    }
    return true;
}

const char *cs_language_action_text(const struct cs_language *language, const char *verb,
                                    const struct cs_hole *holes, size_t count)
{
    for (const struct cs_told_action_text *action = language->actions; action->text != nullptr;
         action++) {
        if (cs_is_verb(verb, action->verb) && is_filled(action->text, holes, count)) {
            return action->text;
        }
    }
    return nullptr;
}

const char *cs_language_reason(const struct cs_language *language, const char *reason)
{
    for (const struct cs_reason_text *known = language->reasons; known->trace != nullptr; known++) {
        if (reason != nullptr && strcmp(known->trace, reason) == 0) {
            return known->text;
        }
    }
    return reason;
}

/* `mark` is the first character of the hole. */
static void put_filling(struct cs_text *out, char mark, const char *filling)
{
    if (mark == '^' || mark == '~') {
        cs_put_in_sentence(out, filling, mark == '^');
    } else {
        cs_text_puts(out, filling);
    }
}

/* The first of `stops` in `text` that is not inside a hole. */
static const char *outside_holes(const char *text, const char *stops)
{
    for (int depth = 0; depth > 0 || *text == '\0' || strchr(stops, *text) == nullptr; text++) {
        CS_ASSERT(*text != '\0');
        depth += (*text == '{') - (*text == '}');
    }
    return text;
}

/* The one of the forms "one|many" or "one|two|many" that agrees with `filling`. */
static const char *form_for(const char *forms, char mark, const char *filling)
{
    const char *second = outside_holes(forms, "|}");
    CS_ASSERT(*second == '|');
    const char *third = outside_holes(second + 1, "|}");
    bool is_one = mark == '^' || mark == '~' ? !cs_is_plural(filling) : strcmp(filling, "1") == 0;
    return is_one ? forms : *third != '|' || strcmp(filling, "2") == 0 ? second + 1 : third + 1;
}

/* Adds the text from `at` to `open`, and the hole there, which has no forms. */
static void put_hole(struct cs_text *out, const char *at, const char *open, const char *filling)
{
    cs_text_add(out, at, cs_without_kind(at, (size_t)(open - at), filling));
    put_filling(out, open[1], filling);
}

static const char *filling_of(const char *open, const struct cs_hole *holes, size_t count)
{
    const char *name = hole_name(open);
    const char *filling = text_of(holes, count, name, strcspn(name, ":}"));
    if (filling == nullptr) {
        char fact[160];
        (void)snprintf(fact, sizeof fact, "the code fills the first placeholder of \"%.100s\"",
                       open);
        cs_assert_failed(fact, __FILE__, __LINE__);
    }
    return filling;
}

/* Adds the form that agrees with the hole at `open`. */
static void put_form(struct cs_text *out, const char *open, const struct cs_hole *holes,
                     size_t count)
{
    const char *filling = filling_of(open, holes, count);
    const char *at = form_for(strchr(open, ':') + 1, open[1], filling);
    while (*at != '|' && *at != '}') {
        const char *next = at + strcspn(at, "#{|}");
        if (*next == '{') {
            put_hole(out, at, next, filling_of(next, holes, count));
            next = strchr(next, '}') + 1;
        } else {
            cs_text_add(out, at, (size_t)(next - at));
            if (*next == '#') {
                put_filling(out, open[1], filling);
                next++;
            }
        }
        at = next;
    }
}

void cs_fill_text(struct cs_text *out, const char *text, const struct cs_hole *holes, size_t count)
{
    const char *at = text;
    for (const char *open = strchr(at, '{'); open != nullptr; open = strchr(at, '{')) {
        if (open[strcspn(open, ":}")] == ':') {
            cs_text_add(out, at, (size_t)(open - at));
            put_form(out, open, holes, count);
        } else {
            put_hole(out, at, open, filling_of(open, holes, count));
        }
        at = outside_holes(open + 1, "}") + 1;
    }
    cs_text_puts(out, at);
}

void cs_fill(struct cs_text *out, const struct cs_language *language, enum cs_fixed_text text,
             const struct cs_hole *holes, size_t count)
{
    cs_fill_text(out, language->texts[text], holes, count);
}

const char *cs_filled(struct cs_arena *arena, const struct cs_language *language,
                      enum cs_fixed_text text, const struct cs_hole *holes, size_t count)
{
    struct cs_text out = {0};
    cs_fill(&out, language, text, holes, count);
    const char *result = cs_arena_text(arena, out.bytes == nullptr ? "" : out.bytes, out.length);
    cs_text_free(&out);
    return result;
}
