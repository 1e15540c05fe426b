/* scenarios/src/edit/parts.h: the edits that add servers, storage and roles to a design. `init`,
 * the remedies and the conversion to another architecture use them, so that all build a part alike.
 * They work on the slots of the edit (tree.h). Arguments that name a fault domain may be NULL. */
#ifndef CS_SCENARIOS_EDIT_PARTS_H
#define CS_SCENARIOS_EDIT_PARTS_H

#include "scenarios/src/edit/tree.h"

#define CS_PAIR_MEMBER "ManagementServerFailover"

/* ---- slots.c: where servers go in a design that exists ---- */

/* Whether the design has SQL Server on a computer, and neither a cluster nor XProtect. */
bool cs_is_lone_sql_server(const struct cs_design *design);

/* Sets the domain, and a slot for each server that can run the Management Server, for a lone SQL
 * Server, or for each node. If there is one, a new second one is as far from it as the design's
 * places allow. A node's network is that on which `role` has an address; CS_NONE stands for the
 * Management Server's. */
void cs_edit_find_slots(struct cs_edit *edit, int role);

/* Moves the second slot into the subnet of the first. Returns whether it was in another. */
bool cs_edit_join_subnets(struct cs_edit *edit);

/* A place that fails with neither of the first two slots, which is added if the design lacks it.
 * NULL if they are in one place. */
const char *cs_edit_third_place(struct cs_edit *edit);

/* For a witness there: a routed network without nodes or slots, which is added if the design lacks
 * it. */
const char *cs_edit_third_network(struct cs_edit *edit);

/* The slot of a machine of the design: nodes, then computers. `role` is as above. */
struct cs_slot cs_slot_of(const struct cs_design *design, int machine, int role);

/* Whether backups of a database go to the machine. */
bool cs_has_backups(const struct cs_design *design, int machine);

/* ---- machines.c ---- */

/* The computer in the slot, which is added unless the design has it. */
cJSON *cs_edit_computer(struct cs_edit *edit, const struct cs_slot *slot, const char *purpose);

/* The cluster, with a node for each slot, but without interfaces. Returns "Cluster". */
cJSON *cs_edit_cluster(struct cs_edit *edit, const char *name, enum cs_windows windows);

/* Another node for the original's cluster, placed, connected and equipped like the last one. A
 * virtual one gets a host of its own. Returns its name. */
const char *cs_edit_node(struct cs_edit *edit);

/* Connects the slot's node, with the mask, gateway and DNS servers that the original's node `like`
 * has there, else its first node. */
void cs_edit_interface(struct cs_edit *edit, cJSON *network, const struct cs_slot *slot,
                       const char *like);

/* Makes the first two slots, which are computers, a failover pair. Returns its object. */
cJSON *cs_edit_pair(struct cs_edit *edit, const char *name);

/* Adds a host. Returns its name. */
const char *cs_edit_host(struct cs_edit *edit, const char *place);

/* Makes the computer in the first slot a virtual machine that the hypervisor can restart on a host
 * in the second. Hosts and shared storage are added if they are missing. */
void cs_edit_virtualize(struct cs_edit *edit);

/* ---- storage.c ---- */

/* Add the shared storage, with one controller and direct paths, and return it. */
cJSON *cs_edit_array(struct cs_edit *edit, const char *place);
cJSON *cs_edit_mirror(struct cs_edit *edit, const char *first, const char *second,
                      const char *witness);

/* The shared storage. Without one, it adds an array, or a mirror if the slots are in two places. */
cJSON *cs_edit_storage(struct cs_edit *edit);

/* Adds a disk to it, with the first free drive letter from `letter` on. Returns its name. */
const char *cs_edit_disk(struct cs_edit *edit, const char *stem, char letter, const char *size,
                         const char *purpose);

/* Sets the quorum, and adds the disk that it needs. A file share is on `computer`. It and a cloud
 * witness are reached over `network`. */
void cs_edit_witness(struct cs_edit *edit, enum cs_quorum_type type, const char *network,
                     const char *computer);

/* ---- roles.c ---- */

/* Adds a resource that depends on `provider`, unless that is NULL. */
cJSON *cs_edit_resource(struct cs_edit *edit, cJSON *role, const char *name, enum cs_type_id type,
                        const char *service, const char *provider);

/* The last number that is preferred for an address. */
enum { CS_ADDRESS_CLUSTER = 50, CS_ADDRESS_SQL, CS_ADDRESS_ROLE };

/* Adds a network name with an address in each subnet of the slots. Returns the name. */
const char *cs_edit_access_point(struct cs_edit *edit, cJSON *role, const char *stem, int number);

/* Adds the Management Server's role as Milestone's guide has it, with its access point alone, whose
 * name it returns. */
const char *cs_edit_manager_role(struct cs_edit *edit);

/* Has the component run by a new resource of that role, or on every node. */
void cs_edit_cluster_component(struct cs_edit *edit, cJSON *component, enum cs_component_id type,
                               const char *access_point);

/* Adds an empty role for SQL Server. Beside XProtect's it `starts_first`. */
cJSON *cs_edit_sql_role(struct cs_edit *edit, bool starts_first);

/* Run "SqlServer", with its databases, in the empty role: as a failover cluster instance on new
 * shared disks, or as one availability group. The edition is raised if it must be. */
void cs_edit_sql_instance(struct cs_edit *edit, cJSON *role, bool has_log_disk);
void cs_edit_availability_group(struct cs_edit *edit, cJSON *role, const char *version);

/* Makes the node, which has the last replica of the first group, one of a recovery site: its commit
 * is asynchronous, and it has no vote (A66). */
void cs_edit_recovery_replica(struct cs_edit *edit, const char *node);

/* Gives a new node a replica of each of the original's groups that has one on the node `like`, and
 * room for another. */
void cs_edit_replicas(struct cs_edit *edit, const char *node, int like);

/* Lets only the first two slots own the failover cluster instance, as Standard Edition requires. */
void cs_edit_limit_owners(struct cs_edit *edit);

/* Gives the services of SQL Server, and of XProtect if the design has it, domain accounts unless
 * they have them. */
void cs_edit_accounts(struct cs_edit *edit);

#endif
