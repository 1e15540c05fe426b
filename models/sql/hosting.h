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

/* False for CS_NONE. */
bool cs_sql_runs_as(const struct cs_design *design, int resource);
bool cs_sql_runs_on(const struct cs_design *design, int computer);

#endif
