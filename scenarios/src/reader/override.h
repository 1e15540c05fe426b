/* override.h: changes to a tree before it is checked: --set PATH=VALUE and "changes". */
#ifndef CS_OVERRIDE_H
#define CS_OVERRIDE_H

#include "scenarios/src/reader/reader.h"

/* One change, not yet made. */
struct cs_override {
    const char *path;      /* "Groups[Milestone].FailoverThreshold" */
    struct cs_place place; /* where the path stands */
    cJSON *value;          /* a root of the reader's trees; null removes what the path names */
};

/* Where the path of "PATH=VALUE" ends: at the first "=" outside of brackets, or at the end. */
const char *cs_override_path_end(const char *change);

/* Reads "PATH=VALUE"; messages about it begin with `place_name`, "--set 1". VALUE is JSON, in which
 * quotes may be left out (unquoted.h), or else a text. */
[[nodiscard]] bool cs_override_read(struct cs_reader *reader, const char *set,
                                    const char *place_name, struct cs_override *override);

/* Adds `change`, "PATH=VALUE", in a spelling without double quotes that reads back as the same
 * value: Networks[+]={Name:Heartbeat 2,Role:1}. Every shell can pass that on between double quotes.
 * False, and nothing is added, if there is none, as for a name with a comma or of digits alone. */
[[nodiscard]] bool cs_override_unquoted(struct cs_text *out, const char *change);

/* That spelling if there is one, else `change`. The arena's. */
const char *cs_override_for_shell(struct cs_arena *arena, const char *change);

/* Adds `change`. A list or object that is spelt as cs_override_unquoted spells it gets its quotes
 * back: it becomes JSON without blanks. */
void cs_override_quoted(struct cs_text *out, const char *change);

/* Whether the path begins with a member of a scenario (and not of a design). */
bool cs_override_is_scenarios(const struct cs_override *override);

/* Makes the change in the tree `root`, or says why the path names nothing in it. */
void cs_override_apply(struct cs_reader *reader, cJSON *root, const struct cs_override *override);

/* Refuses a path that begins with a member neither of a scenario nor of a design. */
[[nodiscard]] bool cs_override_has_root(struct cs_reader *reader,
                                        const struct cs_override *override);

/* The members of a scenario. */
extern const char *const cs_scenario_members[];
extern const size_t cs_scenario_members_count;

/* Merges an object like "Targets" into those of the design. */
void cs_override_targets(struct cs_reader *reader, cJSON *design, const cJSON *targets);

#endif
