/* study/faults/listing.h: what the files that list faults share. */
#ifndef CS_STUDY_FAULTS_LISTING_H
#define CS_STUDY_FAULTS_LISTING_H

#include "language/outcome/story.h"
#include "models/actions/hazards.h"
#include "study/faults/faults.h"

struct cs_listing {
    struct cs_arena *arena;
    struct cs_part_list *list;
    /* Of an undisturbed run: a fault needs a part that works. */
    struct cs_story *story;
    const struct cs_record **states; /* by subject */
    size_t n_states;
    struct cs_installed {
        const struct cs_component *first; /* NULL: it has no component */
        bool has_configurator;
    } *on_computer;
    cs_nodes with_configurator;
};

/* Whether the entity of the trace was in the state at the end of the undisturbed run. */
bool cs_listing_is(const struct cs_listing *l, const char *id, const char *state);

/* Adds a part without faults. */
struct cs_design_part *cs_list_part(struct cs_listing *l, enum cs_part_id kind, const char *name);

/* Adds all faults of a kind of part, done to what `about` names. `other` is put in brackets behind
 * their titles; NULL: nothing. */
void cs_list_faults(struct cs_listing *l, struct cs_design_part *part, enum cs_part_id kind,
                    const char *other, struct cs_action_spec about);

/* Those of a part with the given place in the design. */
void cs_list_node_faults(struct cs_listing *l, struct cs_design_part *part, int node);
void cs_list_computer_faults(struct cs_listing *l, struct cs_design_part *part, int computer);
void cs_list_network_faults(struct cs_listing *l, struct cs_design_part *part, int network);
void cs_list_disk_faults(struct cs_listing *l, struct cs_design_part *part, int disk,
                         bool has_databases);
void cs_list_role_faults(struct cs_listing *l, struct cs_design_part *part,
                         const struct cs_group *group);
void cs_list_service_faults(struct cs_listing *l, struct cs_design_part *part, int resource);
void cs_list_component_faults(struct cs_listing *l, struct cs_design_part *part, int component);

/* ---- infrastructure.c: these add their parts, too ---- */

void cs_list_switches(struct cs_listing *l);
void cs_list_mirror(struct cs_listing *l, const struct cs_design_part *storage);
void cs_list_domains(struct cs_listing *l);

/* Adds the failures of the node's teamed adapters on the network. */
void cs_list_adapter_faults(struct cs_listing *l, struct cs_design_part *part, int node,
                            int network);

#endif
