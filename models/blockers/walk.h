/* models/blockers/walk.h: the walk from a service down to the parts that block it. For this folder.
 *
 * Each cs_…_blocks adds what is wrong with its part, and returns whether it has added anything. It
 * adds all independent blockers, not only the first. A standing fault is added as CS_B_FAULT;
 * callers that know why no redundancy helps turn that into their reason with cs_explain. */
#ifndef CS_BLOCKERS_WALK_H
#define CS_BLOCKERS_WALK_H

#include "models/blockers/blockers.h"

struct cs_walk {
    const struct cs_world *w;
    int count;                                    /* a "mark" is an earlier value of it */
    struct cs_blocker list[16 * CS_BLOCKERS_MAX]; /* with repetitions */
};

/* Which actions can have done something to a part. */
struct cs_suspects {
    const enum cs_verb_id *verbs; /* ends with CS_VERBS */
    /* The action names this place by this member (CS_M_…). CS_NONE as the place: any action. */
    int member, place;
    /* The same for a member that the action may also leave out. */
    int optional, optional_place;
};

#define CS_VERB_LIST(...) ((const enum cs_verb_id[]){__VA_ARGS__, CS_VERBS})
#define CS_ON_BOTH(member, place, optional, optional_place, ...)                                   \
    ((struct cs_suspects){CS_VERB_LIST(__VA_ARGS__), member, place, optional, optional_place})
#define CS_ON(member, place, ...) CS_ON_BOTH(member, place, 0, CS_NONE, __VA_ARGS__)
#define CS_ANY(...)               CS_ON(0, CS_NONE, __VA_ARGS__)

/* ---- walk.c ---- */

/* Adds a blocker without a standing fault. Returns true. */
bool cs_block(struct cs_walk *walk, enum cs_blocker_id reason, const char *part, const char *other);

/* The latest suspect that had an effect, unless its repair came later; CS_NONE. */
int cs_standing_action(const struct cs_world *w, struct cs_suspects suspects);

/* If the part `is_broken`, adds that action as its fault, or CS_B_STOPPED if there is none. Returns
 * `is_broken`. */
bool cs_blame(struct cs_walk *walk, bool is_broken, const char *part, struct cs_suspects suspects);

/* The same for any of these defects of a slot (actions/defects.h). Returns whether it has one. */
bool cs_defect_blocks(struct cs_walk *walk, int slot, unsigned defects, const char *part);

/* A defect, which may be over, has made the slot's last start fail. Returns whether it is so. */
bool cs_failed_start_blocks(struct cs_walk *walk, int slot, enum cs_blocker_id reason,
                            const char *part);

/* The slot runs but serves nobody, and no health check notices that. Returns whether it is so. */
bool cs_unserving_blocks(struct cs_walk *walk, int slot, const char *part);

/* Gives this reason to what was added since the mark; other reasons stay beside it. Adds it alone
 * if nothing was. Returns true. */
bool cs_explain(struct cs_walk *walk, int mark, enum cs_blocker_id reason, const char *part,
                const char *other);

/* Takes back the reasons since the mark, and keeps the faults: something can replace the part. */
void cs_keep_faults(struct cs_walk *walk, int mark);

/* Whether a reason since the mark has the trait. */
bool cs_found_trait(const struct cs_walk *walk, int mark, enum cs_blocker_trait trait);

/* ---- in_machines.c. A machine is a node, or n_nodes plus a computer. ---- */

/* The power of a fault domain, which may be CS_NONE; of a part that is in one. */
bool cs_domain_blocks(struct cs_walk *walk, int domain);
bool cs_part_blocks(struct cs_walk *walk, struct cs_part_run run, int domain, const char *name,
                    struct cs_suspects suspects);
bool cs_machine_blocks(struct cs_walk *walk, int machine);
/* The same for a machine that nothing can replace, including its link to `from`. */
bool cs_server_blocks(struct cs_walk *walk, int machine, int from);
/* The failed fault domain that has both machines; CS_NONE. */
int cs_failed_domain_of(const struct cs_world *w, int machine, int other);

/* ---- in_network.c ---- */

bool cs_cut_blocks(struct cs_walk *walk, int domain, int other);
/* The network as a whole, and as it is reached from the fault domain. */
bool cs_network_blocks(struct cs_walk *walk, int network, int domain);
/* The same with the machine's interface. */
bool cs_link_blocks(struct cs_walk *walk, int machine, int network);
/* What separates two machines on the networks for clients, or on any network of the cluster. */
bool cs_path_blocks(struct cs_walk *walk, int from, int to);
bool cs_heartbeat_blocks(struct cs_walk *walk, int node, int other);

/* ---- in_storage.c ---- */

bool cs_datastore_blocks(struct cs_walk *walk, int host);
/* With the node CS_NONE, only what concerns all nodes. */
bool cs_disk_blocks(struct cs_walk *walk, int disk, int node);

/* ---- in_cluster.c, in_quorum.c ---- */

/* Of a resource that doesn't serve. It always adds something. */
bool cs_resource_blocks(struct cs_walk *walk, int resource);
/* Without the role's databases. */
bool cs_role_blocks(struct cs_walk *walk, int group, const bool *auxiliary);
/* Whether a service with this account can't log on at the node, which may be CS_NONE. */
bool cs_account_blocks(struct cs_walk *walk, int account, int node, const char *service);
/* What keeps the node out of the cluster. */
bool cs_node_blocks(struct cs_walk *walk, int node);
bool cs_quorum_blocks(struct cs_walk *walk);

/* ---- in_sql.c ---- */

/* For an application on the machine `from`; CS_NONE: for any. */
bool cs_database_blocks(struct cs_walk *walk, int database, int from, bool writes);
/* What keeps a resource of SQL Server from starting on the node. */
bool cs_instance_blocks(struct cs_walk *walk, int resource, int node);
/* Why no replica of the availability group takes over. */
void cs_replicas_block(struct cs_walk *walk, int group);

/* ---- in_pair.c ---- */

/* The machine that leads and runs; CS_NONE. */
int cs_pair_leader(const struct cs_world *w);
/* Of something that the pair doesn't run now. It always adds something. */
bool cs_pair_blocks(struct cs_walk *walk);
/* Whether the node on this machine is restarting its services, or a check will make it do so. */
bool cs_pair_will_restart(const struct cs_world *w, int machine);

/* ---- in_components.c, in_clients.c ---- */

/* The machine that the address leads to, or will when it answers again; CS_NONE. */
int cs_address_blocks(struct cs_walk *walk, struct cs_endpoint address, int from);
/* The machine on which the component runs, or will run next; CS_NONE. */
int cs_component_home(const struct cs_world *w, int component);
/* The process of the component on the machine, which may be CS_NONE; and with all that it needs. */
bool cs_process_blocks(struct cs_walk *walk, int component, int machine);
bool cs_component_blocks(struct cs_walk *walk, int component, int machine);
/* The Management Server as the copy finds it, and with `logs_in` the Identity Provider beside it.
 * Returns its machine; CS_NONE. */
int cs_manager_blocks(struct cs_walk *walk, int copy, bool logs_in);
/* The address leads to the machine `found`, but the component is elsewhere. */
void cs_wrong_address(struct cs_walk *walk, enum cs_blocker_id reason, const char *user,
                      int component, int found);
bool cs_directory_blocks(struct cs_walk *walk, int machine);
bool cs_certificate_blocks(struct cs_walk *walk, int node);
void cs_client_blocks(struct cs_walk *walk, int client);

#endif
