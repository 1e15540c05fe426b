/* reports/pictures/brief/design.h: what the diagram of a report shows: of many nodes,
 * servers, roles and disks those that failed or took over, and how many others there are. */
#ifndef CS_BRIEF_DESIGN_H
#define CS_BRIEF_DESIGN_H

#include "reports/pictures/brief/marks.h"

/* MANY parts of one kind have a box, and beyond those, FEW failed domains; the others are counted.
 */
enum { CS_BRIEF_FEW = 4, CS_BRIEF_MANY = 7 };

enum cs_brief_place {
    CS_BRIEF_STAYS, /* the role was on the node all the time */
    CS_BRIEF_LEFT,
    CS_BRIEF_CAME
};

struct cs_brief_role {
    const char *name, *whole; /* "SQL Server" of "SQL Server (SQLCLUSTER)" */
    enum cs_brief_place place;
    const struct cs_brief_mark *mark; /* NULL: it works, or has left */
};

struct cs_brief_machine {
    const struct cs_told *told;
    const struct cs_brief_mark *mark;
    const char *name, *purpose; /* of a server: "REC1", "Recording" */
    const char *change;         /* "New"; NULL: none */
    bool is_recorder, is_standby, has_clients, has_operators;
    bool is_in_use; /* a standby that records */
    bool took_over;
    struct cs_brief_role roles[CS_BRIEF_MANY]; /* of a node */
    size_t n_roles, more_roles;
    unsigned rank; /* the less, the more it matters */
};

/* In the order of the trace. */
struct cs_brief_machines {
    struct cs_brief_machine *list;
    size_t count;
    size_t more, more_failed; /* that are not in the list */
    bool more_record;         /* all of these are recording servers */
};

/* Nodes: with marks->most or fewer all of them, else one less, and in a design with places only
 * those with roles. Of a design without a cluster's roles the computers that run XProtect. */
struct cs_brief_machines cs_brief_nodes(const struct cs_brief_marks *marks);

/* Gives the computer of a node of the pair its state, its mirrored data and its services. */
void cs_brief_fill_pair_node(const struct cs_brief_marks *marks, struct cs_brief_machine *machine);

/* All other computers, and a witness that is no disk. */
struct cs_brief_machines cs_brief_all_servers(const struct cs_brief_marks *marks,
                                              const struct cs_brief_machines *nodes);

/* Of these the few that get a box where there are no places: not those that people sit at. */
struct cs_brief_machines cs_brief_servers(const struct cs_brief_marks *marks,
                                          const struct cs_brief_machines *nodes);

struct cs_brief_network {
    const struct cs_told *told;
    const struct cs_brief_mark *mark;
    bool has_clients, has_disks;
    unsigned rank;
};

/* Those that clients use, then those of the nodes alone, then those of the disks. */
struct cs_brief_networks {
    struct cs_brief_network *list;
    size_t count, more;
};

struct cs_brief_networks cs_brief_networks(const struct cs_brief_marks *marks,
                                           const struct cs_brief_machines *nodes);

/* "Operators, administrators, mobile users" */
const char *cs_brief_users(const struct cs_story *story);

/* "+ 1 role", "+ 2 roles" */
const char *cs_brief_more(const struct cs_story *story, enum cs_fixed_text one,
                          enum cs_fixed_text many, size_t count);

/* The interface of the node that is on the network; NULL: none. */
const char *cs_brief_interface(const struct cs_story *story, const char *node, const char *network);

/* What does not work in the role: "Failed on both nodes", or one of its services or databases with
 * its name; NULL: everything works. */
const struct cs_brief_mark *cs_brief_role_mark(const struct cs_brief_marks *marks,
                                               const struct cs_told *role);

#endif
