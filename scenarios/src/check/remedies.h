/* scenarios/src/check/remedies.h: the catalogue of remedies (remedies.def), and their ids. */
#ifndef CS_CHECK_REMEDIES_H
#define CS_CHECK_REMEDIES_H

enum cs_remedy_type {
    CS_REMEDY_SMALL, /* the three sizes of a purchase */
    CS_REMEDY_MEDIUM,
    CS_REMEDY_LARGE,
    CS_REMEDY_WORK,
    CS_REMEDY_SETTING,
    CS_REMEDY_CORRECTION,
    CS_REMEDY_PROCEDURE,
    CS_REMEDY_TYPES
};

enum cs_remedy_id {
#define REMEDY(name, ...) CS_R_##name,
#include "scenarios/src/check/remedies.def"
    CS_REMEDIES
};

/* One line of remedies.def. */
struct cs_remedy {
    const char *id; /* "switch". That of a recommendation may have a detail: "switch:Public" */
    enum cs_remedy_type type;
    const char *cause;
};
extern const struct cs_remedy cs_remedies[CS_REMEDIES];

static inline bool cs_is_purchase(enum cs_remedy_id remedy)
{
    return cs_remedies[remedy].type <= CS_REMEDY_LARGE;
}

#define CS_USERS_ID "try" /* the user's own changes are "try:1", "try:2" … */

/* The remedy that has the id, whatever its detail and the case of its letters; else CS_REMEDIES. */
enum cs_remedy_id cs_remedy_find(const char *id);

/* Whether it is a change of the architecture, or something that only such a change buys. */
bool cs_is_for_architecture(enum cs_remedy_id remedy);

/* Whether the user's `name` stands for the id: it is the same, or the id without its detail. */
bool cs_names_remedy(const char *name, const char *id);

/* Whether a price or prohibition for `name` applies to the id. Those for "move" also apply to
 * "restart", which lets the role fail over, too; version 1.1.0 called it "move". */
bool cs_covers_remedy(const char *name, const char *id);

#endif
