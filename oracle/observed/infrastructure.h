/* oracle/observed/infrastructure.h: what a trace has told of fault domains, virtual machines,
 * switches, the mirror and monitoring.
 *
 * Faults of these parts are kept here, and not among the world's (faults.h): what they do to
 * machines, networks and storage is told as faults of those. Only a cut link has no such records.
 */
#ifndef CS_OBSERVED_INFRASTRUCTURE_H
#define CS_OBSERVED_INFRASTRUCTURE_H

#include "oracle/observed/cluster.h"

enum cs_ow_part_kind {
    CS_PART_DOMAIN,
    CS_PART_MACHINE, /* a node or computer that is in a domain */
    CS_PART_SWITCH,
    CS_PART_ARRAY,
    CS_PART_MIRROR_WITNESS,
    CS_PART_STORAGE, /* without a mirror, if it is in a domain */
    CS_PART_SHARE    /* the cluster's witness, if it is in a domain */
};

enum cs_ow_array_state {
    CS_ARRAY_UNSAID,
    CS_ARRAY_SERVING,
    CS_ARRAY_IN_STEP,
    CS_ARRAY_RESYNCING,
    CS_ARRAY_STALE,
    CS_ARRAY_SUSPENDED,
    CS_ARRAY_FAILED
};

/* A fault domain, or something that can be in one. Parts are numbered together; -1 is none. */
struct cs_ow_part {
    const char *subject; /* "domain/Room A" */
    enum cs_ow_part_kind kind;
    struct cs_ow_ref is;            /* a machine's node or computer; a switch's network */
    int in, home, was_in;           /* its domain: now, as designed, and before the last change */
    bool is_site, is_rack, is_host; /* of a domain; none of them: a room */
    int64_t capacity;               /* of a host; 0: any number */
    int guests, own;                /* machines that are in it now; that belong in it */
    bool failed;                    /* a fault of it was told, and no repair since */
    bool by_supply;     /* it is, or last was, down only for want of power or of its datastore */
    bool freezes;       /* of a machine: a Freeze of its own is in force */
    bool stops;         /* of a machine: somebody is shutting it down */
    uint64_t unplugged; /* of a switch: the nodes whose adapter for it has failed */
    enum cs_ow_array_state state, state_before;
    cs_time since; /* of an array's state; of a machine: when it came into its domain */
};

/* No traffic passes between the two domains; `to` -1: between `from` and all outside it. */
struct cs_ow_cut {
    int from, to;
};

/* What a distribution can give. */
struct cs_ow_range {
    cs_time least, most; /* most: CS_TIME_MAX if it has no end */
};

/* Of a setting "10s", "uniform(5s, 9s)" or "triangular(5s, 6s, 9s)"; any other can be any time. */
struct cs_ow_range cs_told_range(struct cs_observed *world, const struct cs_record *record);

struct cs_ow_infrastructure {
    struct cs_map *names;
    struct cs_ow_part *parts;
    int count, room;
    struct cs_ow_cut *cuts; /* in force */
    int cut_count, cut_room;
    int sites;
    int of_node[CS_OW_NODES];
    int arrays[2], mirror_witness, storage, share;
    uint64_t storage_networks;       /* that lead to the storage */
    bool restarts, shared_datastore; /* of the hypervisor */
    bool protects;                   /* … its ComponentProtection */
    cs_time pause_limit;             /* … how long Hyper-V pauses a machine; -1: another product */
    bool goes_on;                    /* the mirror's WitnessLoss is Continue */
    bool monitored, alerts;
    struct cs_ow_range restart_time, move_back_time, switch_time, resync_time, detection_time,
        response_time, start_time;
    int subject, source; /* of the present record: its subject, and the `from` of a consequence */
};

/* ---- called by the world alone ---- */

/* Takes a record in. True if it is a fault or repair that is kept here and nowhere else. */
bool cs_infrastructure_update(struct cs_observed *world, const struct cs_record *record);

/* ---- asked by the rules. Without infrastructure, world->infrastructure is NULL; these functions
 * then answer -1, 0 or false ---- */

/* The part that "type/name" is; a node is also found as "host/name". */
int cs_told_part(const struct cs_observed *world, const char *subject);

/* Whether "type/name" begins with `prefix`, such as "monitor/"; false for NULL. */
bool cs_ow_is_a(const char *subject, const char *prefix);

/* Whether a fault or repair follows from that of something else, which its `from` names. */
bool cs_told_is_consequence(const struct cs_record *record);

/* Whether the record after this action of the trace says that it had no effect. */
bool cs_told_refused(const struct cs_observed *world, const struct cs_record *action);

/* Whether `part` is `domain` or inside it. */
bool cs_told_inside(const struct cs_observed *world, int part, int domain);

/* The failed domain that the part is, or is in; -1 if it has power. */
int cs_told_powerless(const struct cs_observed *world, int part);

/* Whether a switch, array or mirror witness has power and no fault. */
bool cs_told_part_works(const struct cs_observed *world, int part);

/* Whether a machine is Off, or any other part has a fault. */
bool cs_told_part_down(const struct cs_observed *world, int part);

/* Whether a machine is in this state. */
bool cs_told_machine_is(const struct cs_observed *world, int part, enum cs_ow_state state);

/* Whether the network has switches, and cut links keep the part from all that work. */
bool cs_told_cut_from_switches(const struct cs_observed *world, int part, int network);

/* The site of a recording server's cameras, as a part; -1 if they are not placed. */
int cs_told_camera_site(const struct cs_observed *world, int recorder);

/* Whether such a site has no power, or a cut link lies between it and the machine. */
bool cs_told_cameras_away(const struct cs_observed *world, int recorder, struct cs_ow_ref machine);

/* Whether cut links keep a node or computer from all working switches of the camera network. */
bool cs_told_cut_from_cameras(const struct cs_observed *world, struct cs_ow_ref machine);

/* Whether the storage has controllers, and all have failed. */
bool cs_told_no_controller(const struct cs_observed *world);

/* Whether the controllers don't matter, because they are not those of the array that serves. */
bool cs_told_second_array_serves(const struct cs_observed *world);

/* Whether a machine in this domain has its own disks: always, but in a host with a shared
 * datastore. */
bool cs_told_has_datastore(const struct cs_observed *world, int domain);

/* The part of a node or computer; -1 if it is in no domain. */
int cs_told_machine_part(const struct cs_observed *world, struct cs_ow_ref machine);
int cs_told_node_part(const struct cs_observed *world, int node);

/* Whether any link is cut; whether one is cut between two parts, or between two nodes. The part
 * -1 is what is in no domain. */
bool cs_told_any_cut(const struct cs_observed *world);
bool cs_told_parts_cut(const struct cs_observed *world, int a, int b);
bool cs_told_nodes_cut(const struct cs_observed *world, int a, int b);

/* The nodes that a cut link keeps from the storage (of a mirror: from the array that serves), and
 * from the cluster's witness of any kind. */
uint64_t cs_told_cut_from_storage(const struct cs_observed *world);
uint64_t cs_told_cut_from_witness(const struct cs_observed *world);

/* The array that serves; -1 if none does. */
int cs_told_serving_array(const struct cs_observed *world);

/* Whether there are several sites; whether the two nodes are in different ones. */
bool cs_told_has_sites(const struct cs_observed *world);
bool cs_told_across_sites(const struct cs_observed *world, int a, int b);

/* Whether a node has ever changed its host. */
bool cs_told_has_moved(const struct cs_observed *world, int node);

/* The network over which a machine that records reaches cameras; -1: the trace names none. */
int cs_told_camera_network(const struct cs_observed *world, struct cs_ow_ref machine);

#endif
