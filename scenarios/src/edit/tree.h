/* scenarios/src/edit/tree.h: the JSON tree of a design while it is built or changed. It needn't
 * load until the end. Values belong to the tree, texts to the arena. parts.h has the edits. */
#ifndef CS_SCENARIOS_EDIT_TREE_H
#define CS_SCENARIOS_EDIT_TREE_H

#include "scenarios/src/reader/reader.h"
#include "scenarios/src/reader/source.h"

/* Where a server stands. Only `name` and `network` are never NULL; without any network, that is "".
 */
struct cs_slot {
    const char *name, *address, *network;
    const char *place, *host; /* fault domains: a site, room or rack, and a host in it */
    int machine;              /* of the original, whose place it takes; CS_NONE: it is new */
    int place_index;          /* in the original; CS_NONE */
};

struct cs_edit {
    struct cs_arena *arena;
    struct cs_json *json;
    const struct cs_design *from; /* the original; NULL: the design is new */
    const cJSON *given;           /* its tree */
    cJSON *root;
    struct cs_slot slots[CS_NODES_MAX]; /* the servers that get roles; the first two are apart */
    int n_slots;
    const char *domain;      /* of Active Directory; NULL: none is given */
    const char *added_place; /* for a witness; NULL: none was needed */
    struct cs_text reserved; /* names and addresses that the tree may not have yet, in quotes */
};

/* Begins with an empty design; or with `from`, which is the source's with the changes. */
void cs_edit_new(struct cs_edit *edit, struct cs_arena *arena);
void cs_edit_open(struct cs_edit *edit, struct cs_arena *arena, const struct cs_source *source,
                  struct cs_changes changes, const struct cs_design *from);

/* Frees the trees. */
void cs_edit_close(struct cs_edit *edit);

/* The changes, as --set takes them, that turn the original into the edited tree. */
struct cs_changes cs_edit_changes(const struct cs_edit *edit);

/* The first error of a load that has failed, without its full stop. */
const char *cs_edit_refusal(struct cs_arena *arena, const struct cs_diags *diags);

/* ---- Values ----
 * A form is JSON in which ' stands for ", $ for the next argument, a text, and # for an int. With
 * NULL or CS_NONE, the member or element is left out. One key of an object may be $, too. */

/* Sets the members of the form, which has no braces; those that are left out are removed. Returns
 * the value of the last one that is set. */
cJSON *cs_edit_set(struct cs_edit *edit, cJSON *object, const char *form, ...);

/* Appends a value to the list `key`, which is made if it is missing. Returns the value. */
cJSON *cs_edit_add(struct cs_edit *edit, cJSON *object, const char *key, const char *form, ...);

/* Sets a member to a copy of the value. NULL removes it. */
void cs_edit_copy(struct cs_edit *edit, cJSON *object, const char *key, const cJSON *value);

/* Gives the design the limits of `targets`, a JSON object like "Targets". Each replaces only the
 * same limit of its service. NULL changes nothing. Returns sentences that name the limits which had
 * another value, in the edit's arena; NULL if none had. */
const char *cs_edit_set_targets(struct cs_edit *edit, const char *targets);

/* The member, an object or a list, which is made if it is missing. */
cJSON *cs_edit_object(struct cs_edit *edit, cJSON *object, const char *key);
cJSON *cs_edit_list(struct cs_edit *edit, cJSON *object, const char *key);

/* The element as an object. One that is only a name, as a switch can be, is replaced. */
cJSON *cs_edit_as_object(struct cs_edit *edit, cJSON *list, cJSON *element);

/* Whether the key is one of `keys`, which has a blank before and after each. */
bool cs_edit_is_among(const char *key, const char *keys);

/* Remove the members, or move them to the end in this order. Their names are separated by blanks.
 * Any of them, and `object`, may be missing. */
void cs_edit_remove(cJSON *object, const char *keys);
void cs_edit_order(cJSON *object, const char *keys);

/* The member if it is a text; else NULL. */
const char *cs_edit_text(const cJSON *object, const char *key);

/* Removes a member or element. */
void cs_edit_delete(cJSON *parent, cJSON *item);

/* The first element of the list `key`, and the one with this "Name"; NULL. */
cJSON *cs_edit_first(const cJSON *object, const char *key);
cJSON *cs_edit_named(const cJSON *object, const char *key, const char *name);
void cs_edit_remove_named(cJSON *object, const char *key, const char *name);

/* How many texts in the value, which may be NULL, are this name. Lists "Assumed" don't count. */
size_t cs_edit_uses(const cJSON *value, const char *name);

static inline bool cs_edit_mentions(const cJSON *value, const char *name)
{
    return cs_edit_uses(value, name) > 0;
}

/* ---- Names and addresses ----
 * Whoever makes a new design avoids clashes with the usual ones. */

/* False if the name or address is in use. Else nothing that follows gets it. */
bool cs_edit_reserve(struct cs_edit *edit, const char *name);

/* Reserves `stem`, with a number from `first` on unless that is 0 and the stem is free. */
const char *cs_edit_name(struct cs_edit *edit, const char *stem, int first);

/* The same for the computer with this number in a series: "N3" after "N2". */
const char *cs_edit_next_name(struct cs_edit *edit, const char *last, int number);

/* A name that only has to differ from the others in all lists `key`, such as "Resources". */
const char *cs_edit_name_among(struct cs_edit *edit, const char *key, const char *stem);

/* Reserves an address in the subnet of the slot, which ends in `number` or the next free one. With
 * CS_NONE it follows the slot's own. NULL if the subnet is unknown or full. */
const char *cs_edit_address(struct cs_edit *edit, const struct cs_slot *slot, int number);

#endif
