/* language/names.c: see names.h. */
#include "language/names.h"

#include <string.h>

#include "sim/base/caseless.h"

struct name {
    const char *label, *first, *inside; /* in tables; at the start of a sentence; inside one */
    bool is_plural;
};

#define WITH_ARTICLE(label) {label, "The " label, "the " label, false}
#define PROGRAM(label)      WITH_ARTICLE(label), WITH_ARTICLE("Milestone XProtect " label)

/* The services of vocabulary/services.def, and the parts that take an article. "Configuration",
 * "Logging", "Reports" and "API" keep their spelling, because users give such names to roles. */
static const struct name names[] = {
    {"Log in", "Log-in", "log-in", false},
    {"Log in by external provider", "Log-in by external provider", "log-in by external provider",
     false},
    {"Live and playback", "Live and playback video", "live and playback video", false},
    {"Events and alarms", "Events and alarms", "events and alarms", true},
    {"Configuration", "Configuration", "Configuration", false},
    {"Logging", "Logging", "Logging", false},
    {"System monitor", "The system monitor", "the system monitor", false},
    {"Reports", "Reports", "Reports", true},
    {"API", "API", "API", false},
    {"Mobile and web", "Mobile and web access", "mobile and web access", false},
    {"Recording", "Recording", "recording", false},
    {"Trusted servers", "Access by trusted servers", "access by trusted servers", false},
    PROGRAM("Management Server"),
    PROGRAM("Event Server"),
    PROGRAM("Log Server"),
    PROGRAM("Mobile Server"),
    PROGRAM("Data Collector"),
    PROGRAM("Data Collector Server"),
    WITH_ARTICLE("Identity Provider"),
    WITH_ARTICLE("Service Channel"),
    WITH_ARTICLE("API Gateway"),
    WITH_ARTICLE("Report Server"),
    WITH_ARTICLE("SQL Server Agent"),
    WITH_ARTICLE("Witness Disk"),
    WITH_ARTICLE("File Share Witness"),
    WITH_ARTICLE("Cloud Witness"),
};

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* The name whose label is the whole of the item that begins at `text`; NULL: none. */
static const struct name *name_at(const char *text)
{
    static const char *const ends[] = {", ", ": ", " (", " on ", " at ", " and "};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        for (size_t k = 0; k < CS_LEN(ends) && begins_with(text, names[i].label); k++) {
            const char *end = text + strlen(names[i].label);
            if (*end == '\0' || begins_with(end, ends[k])) {
                return &names[i];
            }
        }
    }
    return nullptr;
}

void cs_put_in_sentence(struct cs_text *out, const char *labels, bool is_first_word)
{
    for (const char *at = labels; *at != '\0';) {
        size_t before = (size_t)(at - labels);
        bool is_item = before == 0 ||
                       (before > 2 && (begins_with(at - 2, ", ") || begins_with(at - 2, "; "))) ||
                       (before > 5 && begins_with(at - 5, " and "));
        const struct name *name = is_item ? name_at(at) : nullptr;
        if (name == nullptr) {
            cs_text_add(out, at++, 1);
        } else {
            cs_text_puts(out, before == 0 && is_first_word ? name->first : name->inside);
            at += strlen(name->label);
        }
    }
}

const char *cs_title_in_sentence(struct cs_arena *arena, const char *title)
{
    if (title[0] == '\0' || strpbrk(title + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != nullptr ||
        begins_with(title, "Windows")) {
        return title;
    }
    return cs_arena_printf(arena, "%c%s", cs_ascii_lower(title[0]), title + 1);
}

bool cs_is_plural(const char *labels)
{
    const struct name *name = name_at(labels);
    if (name == nullptr) {
        return false;
    }
    const char *rest = labels + strlen(name->label);
    /* "Recording on REC1 and REC2" is one thing. */
    return name->is_plural || (!begins_with(rest, " on ") && strstr(rest, " and ") != nullptr);
}

/* Whether `text` begins with the lower-case `word`, in any case of letters. */
static bool spells(const char *text, const char *word)
{
    while (*word != '\0' && (*text == *word || (*word != ' ' && *text + 'a' - 'A' == *word))) {
        text++;
        word++;
    }
    return *word == '\0';
}

/* Whether the first name of the list has the word. */
static bool has_word(const char *list, const char *word)
{
    for (const char *at = list;
         *at != '\0' && !begins_with(at, ", ") && !begins_with(at, " and ") &&
         !begins_with(at, " (") && !begins_with(at, " on ");
         at++) {
        if ((at == list || at[-1] == ' ') && spells(at, word) &&
            strchr(" ,", at[strlen(word)]) != nullptr) {
            return true;
        }
    }
    return false;
}

size_t cs_without_kind(const char *text, size_t length, const char *name)
{
    static const struct {
        const char *words, *noun;
    } kinds[] = {
        {"failover recording server ", "recording server"},
        {"recording server ", "recording server"},
        {"storage controller ", "controller"},
        {"controller ", "controller"},
        {"shared disk ", "disk"},
        {"disk ", "disk"},
        {"witness ", "witness"},
        {"network ", "network"},
        {"switch ", "switch"},
        {"storage ", "storage"},
        {"database ", "database"},
        {"array ", "array"},
        {"host ", "host"},
        {"node ", "node"},
        {"role ", "role"},
    };
    /* A name in lower case must not become the first word: callers capitalise that. */
    for (size_t i = 0; i < CS_LEN(kinds) && name[0] >= 'A' && name[0] <= 'Z'; i++) {
        size_t size = strlen(kinds[i].words);
        if (size <= length && (size == length || text[length - size - 1] == ' ') &&
            spells(text + length - size, kinds[i].words) && has_word(name, kinds[i].noun)) {
            return length - size;
        }
    }
    return length;
}

const char *cs_plural_of(struct cs_arena *arena, const char *kind)
{
    size_t length = strlen(kind);
    if (length < 2 || strspn(kind, "abcdefghijklmnopqrstuvwxyz ") < length ||
        kind[length - 1] == 's') {
        return kind;
    }
    return cs_arena_printf(arena, "%s%s", kind, kind[length - 1] == 'h' ? "es" : "s");
}
