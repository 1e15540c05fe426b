/* software.h: the part of the world that is software on the cluster and people: instances
 * of SQL Server, databases, components of XProtect and their copies, clients. */
#ifndef CS_ORACLE_SOFTWARE_H
#define CS_ORACLE_SOFTWARE_H

#include "oracle/observed/cluster.h"

/* ---- told by the trace; called by the world alone ---- */

struct cs_ow_addresses *cs_software_addresses(struct cs_arena *arena);
/* What a declaration with this prefix is: "component/X on Y" is a copy. */
enum cs_ow_type cs_software_type(enum cs_ow_type type, const struct cs_record *record);
/* Adds one and says its index. */
int cs_software_add(struct cs_observed *world, enum cs_ow_type type,
                    const struct cs_record *record);
void cs_software_set(struct cs_observed *world, const struct cs_record *record);
void cs_software_link(struct cs_observed *world, const struct cs_record *record);
void cs_software_state(struct cs_observed *world, const struct cs_record *record);
void cs_software_no_effect(struct cs_observed *world);
void cs_software_wait(struct cs_observed *world, const struct cs_record *record);

/* ---- asked by the rules ---- */

/* The least and the most that a distribution such as "triangular(5s, 10s, 30s)" gives; each is 0
 * if it is not known. */
void cs_software_bounds(struct cs_observed *world, const char *text, cs_time *least, cs_time *most);

/* The same letters and digits, whatever their case and what stands between. */
bool cs_ow_alike(const char *a, const char *b);

/* Whether a component, -1 for none, is of a type. */
static inline bool cs_told_is_a(const struct cs_observed *world, int component,
                                enum cs_ow_component_type type)
{
    return component >= 0 && (world->components[component].types >> type & 1) != 0;
}

/* The thing of a type on a node, or of a role (certificates, external data, monitoring); NULL. */
const struct cs_ow_thing *cs_told_thing_of(const struct cs_observed *world, enum cs_ow_type type,
                                           struct cs_ow_ref in);

/* Whether the cluster polls the resources of a role. */
bool cs_told_monitored(const struct cs_observed *world, int group);
/* Whether the cluster looks after a resource: Online, on a node that takes part, monitored. */
bool cs_told_looked_after(const struct cs_observed *world, int resource);

/* When the last backup of a database that is over ended; -1 when there is none. */
cs_time cs_told_backed_up(const struct cs_observed *world, int database);

/* The instance that runs as a resource; -1 when there is none. */
int cs_told_instance_of(const struct cs_observed *world, int resource);

/* Whether a machine's operating system runs. */
bool cs_told_machine_runs(const struct cs_observed *world, struct cs_ow_ref machine);

/* Whether a domain controller, or a DNS server, runs; where the trace names none, one does.
 * `since`: when that last changed, if none runs. */
bool cs_told_domain_up(const struct cs_observed *world, cs_time *since);
bool cs_told_dns_up(const struct cs_observed *world, cs_time *since);

/* Whether other machines may still look for a network name at an address that it had before: they
 * remember it for HostRecordTTL after DNS has the new one, which takes up to 15 min longer when DNS
 * was disturbed (facts 1.6). */
bool cs_told_old_addresses(const struct cs_observed *world);

/* Whether no node has an older version of the Management Server than another, which could not use
 * the upgraded database. */
bool cs_told_one_version(const struct cs_observed *world);

/* The Network Name that an address names; -1 when none. */
int cs_told_name_of(const struct cs_observed *world, const char *address);

/* Whether the log of a database is full, or its disk. */
bool cs_told_is_full(const struct cs_observed *world, int database);

/* Whether all databases of a component are ONLINE, reachable by their instance's name, and not
 * full if it has to write. */
bool cs_told_databases_ok(const struct cs_observed *world, int component);

/* The node of the cluster that an address, a text of the trace, names; -1 when none. */
int cs_told_names_node(const struct cs_observed *world, const char *address);

/* Whether an address is the one that the guide asks for: the name or IP address of the role with
 * the Management Server; where no cluster runs it, that of the pair or computer that does. None
 * said: yes. */
bool cs_told_names_role(const struct cs_observed *world, const char *address);

/* Whether XProtect has a user's account of its own, with access to the storage: as a network
 * service, or without, what can use a database depends on what nobody tells. */
bool cs_told_account_ok(const struct cs_observed *world);

/* Whether all that a copy needs is there: its databases, and a running copy of each component that
 * it names among its needs, an account that is sure to reach them, and nothing broken between. */
bool cs_told_needs_ok(const struct cs_observed *world, int copy);
/* True when that is sure to be the same for both, as for most of hundreds of recording servers. */
bool cs_told_same_needs(const struct cs_observed *world, int copy, int other);

/* Whether a thing does what it is there for: a client works, a database is ONLINE, a copy (or any
 * copy of a component) runs, an instance or a computer runs. */
bool cs_told_software_works(const struct cs_observed *world, struct cs_ow_ref who);

/* Whether a copy is installed on a computer or node; a host stands for its node. */
static inline bool cs_told_copy_on(const struct cs_ow_copy *copy, struct cs_ow_ref machine)
{
    enum cs_ow_type type = machine.type == CS_OW_HOST ? CS_OW_NODE : machine.type;
    return copy->machine.type == type && copy->machine.index == machine.index;
}

/* Whether a copy runs, waits or starts: its process is there. */
bool cs_told_copy_lives(const struct cs_ow_copy *copy);

#endif
