/* models/actions/hazards.h: failure processes: what fails by itself, how often, and how it is
 * mended.
 *
 * A run that replays a scenario has none. A campaign runs a scenario to which the design's hazards
 * have been added: each strikes after a random time, does its steps (actions like those of a
 * timeline), is mended after another random time, and begins anew. */
#ifndef CS_HAZARDS_H
#define CS_HAZARDS_H

#include "models/design/design.h"
#include "vocabulary/faults.h"

/* One line of hazards.def. */
struct cs_hazard_kind {
    const char *name;  /* the identifier, "ServerHardware" */
    const char *title; /* for people, "server hardware failure" */
    int general;       /* the kind whose counterpart it is; its own if there is none */
    enum cs_part_id of;
    const char *applies_to; /* for people, "each node" */
    enum cs_verb_id strike; /* cs_repair_verb has its repair */
    bool never;             /* unless a design says how often */
    struct cs_dist every, takes;
    const char *source, *meaning;
};

enum cs_hazard_id {
#define FAILURE(id, ...) CS_HZ_##id,
#include "models/actions/hazards.def"
    CS_HAZARD_KINDS
};
/* Time between failures of a storage whose controllers fail by themselves: of what they share. With
 * one controller, both together are as frequent as StorageFailure alone. */
extern const struct cs_dist cs_storage_without_controllers;
/* A team, switches, routes or a mirror fail as a whole so many times less often than one part. */
enum { CS_COMMON_CAUSE_RARER = 5 };
enum { CS_LINKED_MOST = 8 };            /* sites, or rooms, whose links are listed in pairs */
enum { CS_UPDATE_STEPS = 3 };           /* of Updates, for each node */
#define CS_UPDATE_TURN (90 * CS_MINUTE) /* from one node of Updates to the next */
extern const struct cs_hazard_kind cs_hazard_kinds[CS_HAZARD_KINDS];

/* An action that names nothing yet: every reference is CS_NONE. */
struct cs_action_spec cs_no_action(void);

/* The processes of all kinds, with their default times, for everything in the design that they can
 * strike; `count` is set. The design must have all its parts; it need not be complete. */
struct cs_hazard *cs_default_hazards(struct cs_arena *arena, const struct cs_design *design,
                                     int *count);

/* Whether the computer runs only clients. Services are observed there, so its failures are left out
 * of campaigns and weak points. */
bool cs_is_workstation(const struct cs_design *design, int computer);

/* Whether the machine (nodes, then computers) can run the Management Server or SQL Server. */
bool cs_is_central_machine(const struct cs_design *design, int machine);

/* Whether a default process is a failure of nodes or clustered services that strikes a server or
 * service outside the cluster. */
bool cs_hazard_is_outside(const struct cs_hazard *hazard);

/* Whether it is such a failure of a server that isn't central, such as a recording server. */
bool cs_hazard_is_peripheral(const struct cs_design *design, const struct cs_hazard *hazard);

/* Whether it is the default process that corrupts a server's own volume, not a shared disk. */
bool cs_hazard_damages_own_volume(const struct cs_hazard *hazard);

/* How soon an operator acts, unless a design says otherwise. */
struct cs_duration cs_default_reaction(void);

/* Assumed: the time to make sure that the other nodes are down, and to have force approved. */
#define CS_FORCING_DELAY (10 * CS_MINUTE)

/* Assumed: a monthly update of Windows Server 2019 takes about so long; 2016 is reported to take 30
 * minutes and more. The most ends before the node is resumed. */
#define CS_UPDATE_TIME      (5 * CS_MINUTE)
#define CS_UPDATE_TIME_MOST (45 * CS_MINUTE)

/* The scenario with the design's hazards in it, for cs_run or a cs_runner: `scenario` itself when
 * it has them, or when the design has none. */
const struct cs_scenario *cs_scenario_with_hazards(struct cs_arena *arena,
                                                   const struct cs_scenario *scenario);

/* The one node that the failure strikes, or something of; CS_NONE. */
int cs_hazard_of_node(const struct cs_hazard *hazard);

/* The fault domain that loses power if these are the steps of a failure; CS_NONE. */
static inline int cs_domain_lost(const struct cs_action_spec *steps)
{
    return steps->verb == CS_V_FAIL_DOMAIN ? steps->domain : CS_NONE;
}

/* Whether it takes that node away, with all that it runs. */
bool cs_hazard_takes_node(const struct cs_hazard *hazard);

/* Whether it is a MachinePause or NetworkPause, which ends without a repair. */
bool cs_hazard_is_pause(const struct cs_hazard *hazard);

/* ---- hazards_names.c ---- */

/* A member of "Failures", or the name of a process: "ServiceHang", "ServiceHang of SQL Server". */
struct cs_hazard_name {
    int kind;         /* CS_NONE: it isn't named after one */
    const char *part; /* in the text or constant; NULL: the whole kind */
};
struct cs_hazard_name cs_hazard_name_read(const char *text);

/* How a name applies to a process. The later, the more specific: that name wins. */
enum cs_hazard_match {
    CS_MATCH_NONE,
    CS_MATCH_GENERAL_KIND,
    CS_MATCH_KIND,
    CS_MATCH_PART, /* its part or service, under any counterpart of its kind */
    CS_MATCH_NAME
};
enum cs_hazard_match cs_hazard_match(const struct cs_design *design, const struct cs_hazard *hazard,
                                     struct cs_hazard_name name);

/* The central service that a default process strikes, wherever it runs: the name of its component,
 * or "SQL Server". NULL: none. The central services are SQL Server, the Management Server, Event
 * Server, Log Server and Data Collector. */
const char *cs_hazard_service(const struct cs_design *design, const struct cs_hazard *hazard);

/* The most general kind whose entry in "Failures" applies to a default process. */
int cs_hazard_general_kind(const struct cs_design *design, const struct cs_hazard *hazard);

/* Its kind, or the one that a failure of the design's own is named after; CS_NONE. */
int cs_hazard_kind(const struct cs_hazard *hazard);

/* The failure's name in text for people: its kind's title and, in brackets, what it strikes,
 * "server hardware failure (Cluster1)". A failure of the design's own keeps the name that the
 * design gives it, unless that is as ours are: "ServiceHang of SQL Server". The text is the arena's
 * or the design's. */
const char *cs_hazard_title(struct cs_arena *arena, const struct cs_hazard *hazard);

/* What such a fault (cs_takes_redundant_parts) strikes, with the parts that it takes: "Public, all
 * switches at once". `part` may be NULL. The text is the arena's or constant. */
const char *cs_with_redundant_parts(struct cs_arena *arena, const char *part, enum cs_verb_id verb);

/* The title of cs_hazard_title without what it strikes, "server hardware failure". */
const char *cs_hazard_kind_title(const struct cs_hazard *hazard);

/* The title that it shares with its counterparts in other architectures: that of its general kind,
 * with the service that it strikes, wherever that runs. */
const char *cs_hazard_general_title(struct cs_arena *arena, const struct cs_design *design,
                                    const struct cs_hazard *hazard);

/* ---- hazards_infrastructure.c ---- */

/* Whether the node or computer that the action names is a virtual machine on a described host. */
bool cs_is_on_host(const struct cs_design *design, const struct cs_action_spec *action);

/* Whether the fault takes all of some redundant parts at once: the switches of a network, the
 * adapters of a team, the routes of a link, or the arrays of a mirror. */
bool cs_takes_redundant_parts(const struct cs_design *design, const struct cs_action_spec *fault);

/* The nodes in a fault domain, as designed. */
cs_nodes cs_nodes_in_domain(const struct cs_design *design, int domain);

/* Which limit of a target applies when the fault domain fails. */
enum cs_failure_type cs_domain_failure_type(const struct cs_design *design, int domain);

/* The same for a failure process. */
enum cs_failure_type cs_hazard_failure_type(const struct cs_design *design,
                                            const struct cs_hazard *hazard);

/* Whether each two fault domains of the type have a link of their own that can be cut: sites and
 * rooms do, unless there are more than CS_LINKED_MOST of them. */
bool cs_has_links_in_pairs(const struct cs_design *design, enum cs_domain_type type);

#endif
