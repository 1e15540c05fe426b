/* models/sql/hosting.h: what the design's instance of SQL Server rests on. Each answer is CS_NONE
 * if there is no instance, or if it runs in another way. */
#ifndef CS_SQL_HOSTING_H
#define CS_SQL_HOSTING_H

#include "models/design/design.h"

/* Of a failover cluster instance: the resource that it runs as, and the role that has that. */
int cs_sql_resource(const struct cs_design *design);
int cs_sql_role(const struct cs_design *design);

/* Of an instance outside the cluster: its computer. */
int cs_sql_computer(const struct cs_design *design);

/* The Network Name resource under which its databases are found. CS_NONE: under that of the
 * machine. */
int cs_sql_network_name(const struct cs_design *design);

/* The availability group that runs as the resource, or in the role; CS_NONE. */
int cs_availability_group_as(const struct cs_design *design, int resource);
int cs_availability_group_in(const struct cs_design *design, int role);

/* The nodes that have a replica of any group. */
cs_nodes cs_replica_nodes(const struct cs_design *design);

/* Whether the databases can be used as well with the group's primary on the node as where it is
 * designed to be. */
bool cs_is_equal_replica(const struct cs_design *design, int group, int node);

/* Whether the design says that the application's login is missing on the node. */
bool cs_lacks_logins(const struct cs_design *design, int node);

/* False for CS_NONE. An instance on the pair runs on both of its computers. */
bool cs_sql_runs_as(const struct cs_design *design, int resource);
bool cs_sql_runs_on(const struct cs_design *design, int computer);

/* Without any listener, the connection strings of XProtect name the instance on this node, the
 * first primary (A65). CS_NONE with a listener, and without XProtect. */
int cs_named_replica_node(const struct cs_design *design);

#endif
