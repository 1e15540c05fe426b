/* reader.h: typed access to a JSON tree. Each reader says what is wrong, with the place,
 * and returns false; nothing is ever guessed or skipped. */
#ifndef CS_READER_H
#define CS_READER_H

#include "models/design/design.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/reader/json.h"
#include "sim/base/caseless.h"

struct cs_reader {
    struct cs_arena *arena; /* owns what is read */
    struct cs_json *json;
    struct cs_diags *diags;
    const char *const *rules; /* ids that an expectation may name; NULL: any */
    size_t n_rules;
    struct cs_review *review; /* takes the objections; NULL: they are mistakes */
    const char *warns_as_of;  /* as in struct cs_load_options */
    bool is_as_found;         /* as in struct cs_load_options */
    bool has_unknown;         /* a member of the design that may be a list with its name misspelt */
};

/* Reports an error at `item`, in whole sentences: what is wrong, then what to do. */
void cs_error(struct cs_reader *reader, const cJSON *item, const char *message, ...)
    CS_PRINTF(3, 4);

/* The same at the key of `item`. */
void cs_error_at_key(struct cs_reader *reader, const cJSON *item, const char *message, ...)
    CS_PRINTF(3, 4);

/* Warns of valid input at `item` that may not mean what was intended; the load goes on. */
void cs_warn(struct cs_reader *reader, const cJSON *item, const char *message, ...) CS_PRINTF(3, 4);

/* Warns that the member `item` has no effect, `because` of this clause. `name` is that of the
 * property, duration or failure. `instead` is what to use; NULL: nothing would do. */
void cs_warn_unused(struct cs_reader *reader, const cJSON *item, const char *name,
                    const char *because, const char *instead);

/* Reports that `object` lacks the member `key`: '"Name" is missing. Add ….' */
void cs_missing(struct cs_reader *reader, const cJSON *object, const char *key, const char *what,
                ...) CS_PRINTF(4, 5);

/* Reports a wrong value: found what stands at `item`, expected `what`. */
void cs_expected(struct cs_reader *reader, const cJSON *item, const char *what, ...)
    CS_PRINTF(3, 4);

/* Reports that there is no entity of the kind with that name: once, wherever else it occurs. */
void cs_unknown_name(struct cs_reader *reader, const cJSON *item, const char *kind,
                     const char *name, const char *message);

/* What can be read and planned, but not be run as it is: in a review a finding of the check, else
 * an error that ends with the check's recommendation. `finding` is a sentence without its period.
 * The caller goes on with what it has read. */
void cs_objection(struct cs_reader *reader, enum cs_check_id check, const cJSON *item,
                  const char *finding, ...) CS_PRINTF(4, 5);

/* The text at `item`; "" where there is none. */
const char *cs_text_at(const cJSON *item);

/* The same as cs_spelling_fold leaves it, in the arena. */
char *cs_value_at(struct cs_reader *reader, const cJSON *item);

/* `text` in quotes, as a message shows it. */
const char *cs_quoted(struct cs_reader *reader, const char *text);

/* ' Did you mean "NEAREST"?'; "" for NULL. */
const char *cs_meant(struct cs_reader *reader, const char *nearest);

/* " It contains an en dash (U+2013).", when that may be why `text` is none of `names`, or that one
 * of them does; else "". */
const char *cs_odd_character(struct cs_reader *reader, const char *text, const char *const *names,
                             size_t count);

/* What stands at `item`, as a message shows it: "text" in quotes, a number, "a list" …. */
const char *cs_found_text(struct cs_reader *reader, const cJSON *item);

[[nodiscard]] bool cs_is_object(struct cs_reader *reader, const cJSON *item, const char *what);
[[nodiscard]] bool cs_is_list(struct cs_reader *reader, const cJSON *item, const char *what);

/* Reports each member of `object` whose name is not among `allowed`; `what` is what the object is
 * ("a node", "Quorum"). "Description" is allowed everywhere. False when there was one. */
bool cs_check_members(struct cs_reader *reader, const cJSON *object, const char *what,
                      const char *const *allowed, size_t count);

/* Reads a text of any kind; `what` is what it should be, "a path". */
[[nodiscard]] bool cs_read_text(struct cs_reader *reader, const cJSON *item, const char *what,
                                const char **text);

/* Reads the optional text member `key`; true when it is absent. */
bool cs_read_text_member(struct cs_reader *reader, const cJSON *object, const char *key,
                         const char **text);

/* Reads a name of 1 to 128 characters without any that are not to be seen. */
[[nodiscard]] bool cs_read_name(struct cs_reader *reader, const cJSON *item, const char **name);

/* The same of the key of `item`, which is not the tree's root. */
[[nodiscard]] bool cs_read_key(struct cs_reader *reader, const cJSON *item, const char **name);

/* Reads the member "Name", which must be there. */
[[nodiscard]] bool cs_read_name_member(struct cs_reader *reader, const cJSON *object,
                                       const char **name);

/* Reads an integer from least to most; the message ends with `unit` ("milliseconds"), or NULL. */
[[nodiscard]] bool cs_read_integer(struct cs_reader *reader, const cJSON *item, int64_t least,
                                   int64_t most, const char *unit, int64_t *value);
[[nodiscard]] bool cs_read_bool(struct cs_reader *reader, const cJSON *item, bool *value);

/* Reports that `what` was expected, a duration, and what the text there may have meant. */
void cs_expected_duration(struct cs_reader *reader, const cJSON *item, const char *what);

/* Reads a duration such as "90s" of least … most microseconds. */
[[nodiscard]] bool cs_read_duration(struct cs_reader *reader, const cJSON *item, cs_time least,
                                    cs_time most, cs_time *value);

/* Whether the text at `item` is the keyword, in any letter case. If so, the tree takes the
 * keyword's own spelling, so that checks and fingerprints see no difference. */
bool cs_is_keyword(const cJSON *item, const char *keyword);

/* Reads one of `names`, as cs_is_keyword does; sets its place. */
[[nodiscard]] bool cs_read_choice(struct cs_reader *reader, const cJSON *item, const char *what,
                                  const char *const *names, size_t count, size_t *choice);

/* The one of the members `keys` that the object has, and its place in `keys`. An error and NULL
 * when there are several, or none where one is `needed`. */
const cJSON *cs_one_of(struct cs_reader *reader, const cJSON *object, const char *const *keys,
                       size_t count, bool needed, size_t *which);

/* Names of entities of one kind, found without regard to the case of ASCII letters, as Windows
 * does. */
struct cs_name_index {
    const char *kind;   /* "node" */
    const char **names; /* by place; NULL where an entity has no readable name */
    int *sorted;
    const char **others; /* by place: another name, "N1.example.com"; NULL where there is none, or
                          * as a whole */
    int count;           /* of readable names */
    int total;           /* of entities */
    bool incomplete; /* a name could not be read, and an error says so: who refers to a name that is
                      * not there may mean that one, which is no mistake of its own */
    bool is_hidden;  /* of the placeholder cluster: its names are accepted, but never offered */
};

/* Makes the index of `count` names (an array that must outlive it). */
void cs_name_index_init(struct cs_name_index *index, struct cs_arena *arena, const char *kind,
                        const char **names, int count);

/* The place of the name; CS_NONE when there is none. */
int cs_name_index_find(const struct cs_name_index *index, const char *name);

/* The same of any name that refers to the entity. */
int cs_name_index_meant(const struct cs_name_index *index, const char *name);

/* Reports names that are there twice; items[i] is where names[i] was read (its "Name", "id" or
 * "Account" is pointed to, if it is an object with one). */
void cs_name_index_unique(struct cs_reader *reader, const struct cs_name_index *index,
                          const cJSON *const *items);

/* Reads the name of one of the entities. */
[[nodiscard]] bool cs_read_reference(struct cs_reader *reader, const cJSON *item,
                                     const struct cs_name_index *index, int *place);

/* Reads a list of names of entities, none twice, into places[0 … *count-1], an array in the arena.
 */
[[nodiscard]] bool cs_read_references(struct cs_reader *reader, const cJSON *item,
                                      const struct cs_name_index *index, int16_t **places,
                                      int *count);

/* The same as a mask of places. */
[[nodiscard]] bool cs_read_mask(struct cs_reader *reader, const cJSON *item,
                                const struct cs_name_index *index, uint64_t *mask);

/* Copies a text of the tree into the arena. */
const char *cs_keep(struct cs_reader *reader, const char *text);

#endif
