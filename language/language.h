/* language/language.h: the words of reports, in the reader's language.
 *
 * They stand in the tables of english/, one for each subject, as TEXT(NAME, "text"). The build
 * makes a header of each table: a file that uses CS_T_NAME of english/lead.def includes
 * english/lead.h. A second language is a folder beside english/ with the same names, and lines in
 * language.c. The program's own output on a terminal stays English.
 *
 * What stays as it is written, in every language: names and states of the trace, and those of its
 * reasons that the language has no other words for; names of properties and what they rest on;
 * rules and their sources, the oracle's sentences, the expectations of a scenario; durations
 * ("1 min 2.5 s"); how Windows names its logs and levels; and what programs read: the headers of
 * CSV files, JUnit's XML, JSON's keys, the cluster log. */
#ifndef CS_LANGUAGE_H
#define CS_LANGUAGE_H

#include "language/english/numbers.h"
#include "sim/base/text.h"
#include "vocabulary/verbs.h"

/* The number of a text. It lies between these two values, which both stand for no text. */
enum cs_fixed_text : int { CS_TEXT_UNSET, CS_FIXED_TEXTS = CS_TEXT_NUMBERS };

/* What a verb of scenarios does, as a sentence; its holes are described in english/actions.def. */
struct cs_told_action_text {
    enum cs_verb_id verb;
    const char *text;
};

/* What people read for a reason that a trace gives. */
struct cs_reason_text {
    const char *trace, *text;
};

enum cs_language_variant {
    /* The trace was made from the logs of a real cluster: no text speaks of a simulation, or takes
     * the trace to be complete. */
    CS_FOR_REAL,
    CS_FOR_SERVER, /* the design has no cluster */
    CS_FOR_PAIR,   /* on top of that: it has Management Server Failover */
    CS_LANGUAGE_VARIANTS
};

/* The words that a variant has for a text. */
struct cs_variant_text {
    enum cs_fixed_text number;
    const char *text;
};

struct cs_language {
    const char *code;                          /* "en", as BCP 47 has it: what HTML's lang says */
    const char *name;                          /* in the language itself */
    const char *texts[CS_FIXED_TEXTS];         /* NULL for the numbers that a table has left */
    const struct cs_told_action_text *actions; /* ends with a text of NULL */
    const struct cs_reason_text *reasons;      /* ends with NULL */
    /* Each ends with a text of NULL, or is NULL if the language has the variant's texts already. */
    const struct cs_variant_text *variants[CS_LANGUAGE_VARIANTS];
};

/* The language with the texts of the variant. It is the arena's, or `language`. */
const struct cs_language *cs_language_for(struct cs_arena *arena,
                                          const struct cs_language *language,
                                          enum cs_language_variant variant);

/* The language with this code; NULL when there is none. */
const struct cs_language *cs_language_find(const char *code);

/* The languages; ends with NULL. */
extern const struct cs_language *const cs_languages[];

/* What stands in a text's hole {name}. A hole with forms agrees with its number, which stands
 * where a form has #: "{count:# target|# targets}", "{count:The target|Both targets|All #
 * targets}". A form may have holes without forms.
 *
 * {~name} is a service or part, or a list of them, as a sentence has it ("log-in", "the
 * Event Server"), and {^name} the same as the first word. Their forms agree with the name:
 * "{^name:# works|# work} again". A kind of part is left out before a name that says it: "disk
 * {name}" becomes "disk Data" or "Cluster Disk 1". */
struct cs_hole {
    const char *name, *text;
};

/* The first sentence for the verb whose holes are all given (not NULL); NULL when there is none. */
const char *cs_language_action_text(const struct cs_language *language, const char *verb,
                                    const struct cs_hole *holes, size_t count);

/* A reason of a trace in words for people; the reason itself when the language has no other. */
const char *cs_language_reason(const struct cs_language *language, const char *reason);

/* Adds the text with its holes filled. A hole that is not given is a mistake in the program. */
void cs_fill(struct cs_text *out, const struct cs_language *language, enum cs_fixed_text text,
             const struct cs_hole *holes, size_t count);

#define CS_FILL(out, language, text, ...)                                                          \
    cs_fill((out), (language), (text), (const struct cs_hole[]){__VA_ARGS__},                      \
            CS_LEN(((const struct cs_hole[]){__VA_ARGS__})))

/* The same for a text with holes that is no fixed one. */
void cs_fill_text(struct cs_text *out, const char *text, const struct cs_hole *holes, size_t count);

/* A fixed text with its holes filled, as a text of the arena. */
const char *cs_filled(struct cs_arena *arena, const struct cs_language *language,
                      enum cs_fixed_text text, const struct cs_hole *holes, size_t count);

#define CS_FILLED(arena, language, text, ...)                                                      \
    cs_filled((arena), (language), (text), (const struct cs_hole[]){__VA_ARGS__},                  \
              CS_LEN(((const struct cs_hole[]){__VA_ARGS__})))

#endif
