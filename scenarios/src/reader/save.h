/* scenarios/src/reader/save.h: writes a design with its changes as a file that people can edit,
 * laid out as `init` does it. Members keep their order and values; new ones follow the others. */
#ifndef CS_SCENARIOS_SAVE_H
#define CS_SCENARIOS_SAVE_H

#include "scenarios/src/reader/json.h"
#include "scenarios/src/reader/source.h"

/* The "$schema" of the source's design, in the arena; NULL if it has none. The design must load. */
const char *cs_design_schema(struct cs_arena *arena, const struct cs_source *source);

/* Adds the source's design with the changes, which must load. `schema` replaces the value of its
 * "$schema"; NULL leaves that member out. */
void cs_design_save(const struct cs_source *source, struct cs_changes changes, const char *schema,
                    struct cs_text *out);

/* Adds any value on one line, as cs_json_begin does: with its name, unless that is NULL. */
void cs_value_save(const cJSON *value, const char *name, struct cs_text *out);

/* Adds the tree of a design, which need not load. `schema` is as above. */
void cs_tree_save(const cJSON *design, const char *schema, struct cs_text *out);

/* Adds a scenario that contains the source's design. `members` is a JSON object with its other
 * members. */
void cs_scenario_save(const struct cs_source *source, const char *members, struct cs_text *out);

/* Adds the source's scenario, which must load, on one line that needs no other file. It gets
 * `title` if it has none. Its changes stay apart from its design if cs_source_base_tree has that.
 */
void cs_scenario_save_line(const struct cs_source *source, const char *title, struct cs_text *out);

#endif
