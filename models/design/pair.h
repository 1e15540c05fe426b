/* models/design/pair.h: XProtect Management Server Failover: two computers that mirror their data,
 * without a cluster. M… are facts of docs/specification/pair-facts.md. Part of design.h. */
#ifndef CS_DESIGN_PAIR_H
#define CS_DESIGN_PAIR_H

struct cs_design;

enum { CS_PRIMARY, CS_SECONDARY, CS_PAIR_NODES };

/* The design places the pair's software on one node; the other has the same. */
struct cs_failover_pair {
    bool present;        /* if not, the other members have no meaning */
    const char *name;    /* "VirtualName" */
    const char *address; /* "VirtualAddress"; NULL when not given */
    int computers[CS_PAIR_NODES];
    int leader;  /* when a run begins: CS_PRIMARY, unless a study tries the other node */
    int checker; /* the computer that the split-brain checker pings; CS_NONE */
    struct cs_setting *props;
    struct cs_duration *timings;
};

/* CS_PRIMARY or CS_SECONDARY; CS_NONE for any other computer, and without a pair. */
int cs_pair_node_on(const struct cs_design *design, int computer);

/* Whether the component is on both nodes, and runs on the one that leads (M2, M36). */
bool cs_pair_runs(const struct cs_design *design, int component);

/* Whether SQL Server runs on the pair, which then replicates its databases (M3). */
bool cs_pair_has_sql(const struct cs_design *design);

#endif
