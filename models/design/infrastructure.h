/* models/design/infrastructure.h: what a cluster stands on: sites, rooms, racks and virtualisation
 * hosts, redundant switches, a mirror of the storage, and monitoring. Part of design.h.
 *
 * All of it is optional: a struct cs_infrastructure of zeros describes none. Machines are numbered
 * as everywhere: the nodes, then the computers. */
#ifndef CS_INFRASTRUCTURE_H
#define CS_INFRASTRUCTURE_H

#include <stdint.h>

struct cs_design;
struct cs_duration;

enum { CS_DOMAINS_MAX = 256, CS_SWITCHES_MAX = 4 /* of one network */ };

/* From the outside in: a fault domain can only be inside one of an earlier type. */
enum cs_domain_type {
    CS_DOMAIN_SITE,
    CS_DOMAIN_ROOM,
    CS_DOMAIN_RACK,
    CS_DOMAIN_HOST, /* the machines in it are virtual */
    CS_DOMAIN_TYPES
};

/* Things that fail together. */
struct cs_domain {
    const char *name;
    enum cs_domain_type type;
    int parent;        /* fault domain; CS_NONE */
    int capacity;      /* HOST: virtual machines that it can run, its own included; 0: any number */
    bool two_routes;   /* SITE, ROOM: its links leave it on two independent routes */
    int64_t bandwidth; /* SITE, ROOM: bits a second of its links for video and logs; 0: any */
    const char **assumed; /* names of parts whose place is a guess, as long as they are in it */
    int n_assumed;
};

enum cs_hypervisor_product { CS_HYPERVISOR_VSPHERE, CS_HYPERVISOR_HYPER_V, CS_HYPERVISORS };

struct cs_hypervisor {
    enum cs_hypervisor_product product;
    bool has_product;      /* otherwise it is assumed */
    bool restarts;         /* "HighAvailability": machines of a lost host start on another one */
    bool shared_datastore; /* the virtual machines' own disks are on the shared storage */
    bool protects;         /* "ComponentProtection"; only with vSphere and `restarts` */
    int pause_minutes;     /* "AutomaticCriticalErrorActionTimeout"; in force only with Hyper-V */
};

enum { CS_PAUSE_MINUTES = 30 }; /* by default (F47) */

/* Every machine on a network has a cable to each of its switches: with several, a team. */
struct cs_switch {
    const char *name;
    int network;
    int domain; /* CS_NONE */
};

/* One of the two arrays of mirrored storage. */
struct cs_array {
    const char *name;
    int domain; /* CS_NONE */
};

struct cs_mirror {
    bool present;
    struct cs_array arrays[2]; /* the first serves when a run begins */
    bool has_witness;          /* without one, a person must let the second array take over */
    int witness_domain;        /* CS_NONE */
    bool suspends; /* "WitnessLoss": without the witness, no array goes on alone (F41) */
};

/* What happens when monitoring finds a hung service. */
enum cs_monitoring { CS_MONITORING_NONE, CS_MONITORING_ALERT, CS_MONITORING_RESTART };

struct cs_infrastructure {
    struct cs_domain *domains;
    int n_domains;
    /* Fault domains, each CS_NONE if the design doesn't say. Of no meaning if n_domains is 0: ask
     * the functions below. */
    int *of_machine;
    int of_storage;     /* without a mirror */
    int of_witness;     /* a file share: its own, or that of the machine that has it */
    int preferred_site; /* of the cluster */
    int *site_of_group; /* by role: its own PreferredSite */

    struct cs_hypervisor hypervisor;
    struct cs_switch *switches; /* those of a network follow one another */
    int n_switches;
    struct cs_mirror mirror;
    enum cs_monitoring monitoring;
    /* CS_TIMINGS of them, of the scope INFRASTRUCTURE; NULL if nothing above is described. */
    struct cs_duration *timings;
};

/* "Site", "Room", "Rack", "Host". */
const char *cs_domain_type_name(enum cs_domain_type type);

/* "vSphere", "Hyper-V". */
const char *cs_hypervisor_name(enum cs_hypervisor_product product);

/* How many fault domains have the type. */
int cs_count_domains(const struct cs_design *design, enum cs_domain_type type);

/* Whether the domain is, or is in, one of many small sites, such as the shops of a chain: the
 * design has more than three, and this one has the cameras of one recording server and no node.
 * Nobody would move a central server there. */
bool cs_is_in_branch(const struct cs_design *design, int domain);

/* Whether it is only a guess that the part of this name is in `domain`, which may be CS_NONE. */
bool cs_is_place_assumed(const struct cs_design *design, int domain, const char *name);

/* The innermost fault domain of something, as designed; CS_NONE if it is in none. */
int cs_machine_domain(const struct cs_design *design, int machine);
int cs_storage_domain(const struct cs_design *design); /* CS_NONE, too, if it is mirrored */
int cs_witness_domain(const struct cs_design *design); /* of a file share */

/* The site that a role prefers: its own, else the cluster's; CS_NONE. With `group` CS_NONE: the
 * cluster's. */
int cs_preferred_site(const struct cs_design *design, int group);

/* Whether `inner` is `outer` or inside it; false if one of them is CS_NONE. */
bool cs_domain_within(const struct cs_design *design, int inner, int outer);

/* `domain` itself or the one around it that has the type; CS_NONE, also for CS_NONE. */
int cs_domain_around(const struct cs_design *design, int domain, enum cs_domain_type type);

/* How many independent routes the link between two fault domains has: 2 if both ends have two,
 * else 1. Either may be CS_NONE. */
int cs_link_routes(const struct cs_design *design, int a, int b);

/* "StartTime" of the storage, also in a design without infrastructure. */
struct cs_duration cs_array_start_time(const struct cs_design *design);

/* Whether an array is in a fault domain, so that it loses power with that and then has to start. */
bool cs_has_placed_array(const struct cs_design *design);

/* Whether the component's hangs outside the cluster's control have a default rate (F37): it is a
 * service that a cluster could run, and no resource. A scenario can make any component hang. */
bool cs_component_can_hang(const struct cs_design *design, int component);

/* How many switches of the network are described. The first one's number goes to `first`, unless
 * that is NULL. */
int cs_network_switches(const struct cs_design *design, int network, int *first);

#endif
