/* scenarios/src/check/checking.h: what the functions of the checks share. */
#ifndef CS_CHECKING_H
#define CS_CHECKING_H

#include "models/sql/data_places.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/check/versions.h"
#include "scenarios/src/reader/json.h"

/* A review in progress: the design, and the places in the tree that it was read from. */
struct cs_checking {
    struct cs_review *review;
    struct cs_arena *arena;
    const struct cs_json *json;
    const cJSON *root, *cluster, *storage, *sql, *xprotect, *pair;
    bool without_xprotect;          /* the plan says that it has none, and has none */
    const struct cs_design *design; /* complete */
    /* By place in the design; NULL for what cs_design_complete has added. */
    const cJSON **nodes, **networks, **disks, **groups, **resources;
    int resource_of[CS_COMPONENT_TYPES]; /* see cs_resource_of_component */
};

/* Says that the check has something to look at. */
void cs_applies(struct cs_checking *c, enum cs_check_id check);

/* A finding at `item`. */
void cs_find(struct cs_checking *c, enum cs_check_id check, const cJSON *item, const char *found,
             ...) CS_PRINTF(4, 5);

/* A finding at `item` when `wrong`; either way the check applies. */
#define CS_FIND_IF(wrong, c, check, ...)                                                           \
    do {                                                                                           \
        cs_applies((c), (check));                                                                  \
        if (wrong) {                                                                               \
            cs_find((c), (check), __VA_ARGS__);                                                    \
        }                                                                                          \
    } while (0)

/* A time for people: "1 min 32 s". The text is the arena's. */
const char *cs_span_of(const struct cs_checking *c, cs_time span);

/* Whether a text of the design names the node. */
bool cs_is_node(const struct cs_checking *c, int node, const char *text);

/* The text of a member; NULL when it has none. */
const char *cs_text_of(const cJSON *object, const char *key);

/* The member, or the object itself where it is not there: a place to point at. */
const cJSON *cs_place_of(const cJSON *object, const char *key);

/* The elements of a list member, one after another: NULL, then each. */
const cJSON *cs_first(const cJSON *object, const char *key);

/* The element of "Nodes" or "Computers" of a peer (peers.h). */
const cJSON *cs_peer_item(const struct cs_checking *c, int peer);

/* Finds the peers whose member `key` differs from that of the first one that has it. */
void cs_check_same(struct cs_checking *c, const char *key, enum cs_check_id check);

cs_nodes cs_every_node(const struct cs_design *design);

/* The nodes that may own all resources of the group. */
cs_nodes cs_owners_of(const struct cs_design *design, int group);

/* The resource that runs a component of XProtect: as "Components" say, else by its service's or its
 * own name. CS_NONE when there is none. */
int cs_resource_of_component(const struct cs_checking *c, enum cs_component_id type);

/* The resource of a failover cluster instance; CS_NONE. */
int cs_checked_sql(const struct cs_checking *c);

/* Whether a resource depends, itself or through others, on another one. */
bool cs_depends_on(const struct cs_checking *c, int resource, int provider);

/* "F" of "F:\Data"; 0 when it begins with no letter and colon. */
char cs_drive_letter(const char *path);

/* Whether two things that should not fail together need not share the fault domain: it is a host,
 * or the design has another one of its type. */
bool cs_is_avoidable(const struct cs_design *design, int domain);

/* Whether the resource is an availability group for which RestartThreshold 0 is documented (A72).
 */
bool cs_has_fast_failover(const struct cs_design *design, int resource);

void cs_check_servers(struct cs_checking *c);
void cs_check_virtual(struct cs_checking *c);
void cs_check_domains(struct cs_checking *c);
void cs_check_networks(struct cs_checking *c);
void cs_check_storage(struct cs_checking *c);
void cs_check_quorum(struct cs_checking *c);
void cs_check_policies(struct cs_checking *c);
void cs_check_sql(struct cs_checking *c);
void cs_check_replicas(struct cs_checking *c);
void cs_check_pair(struct cs_checking *c);
void cs_check_xprotect(struct cs_checking *c);
void cs_check_recorders(struct cs_checking *c);
void cs_check_sizes(struct cs_checking *c);
void cs_check_registration(struct cs_checking *c);
void cs_check_accounts(struct cs_checking *c);
void cs_check_names(struct cs_checking *c);
void cs_check_assumed(struct cs_checking *c);
void cs_check_state(struct cs_checking *c);

/* How a date stands to that of the review. "Soon" is within a year. */
enum cs_expiry { CS_EXPIRES_NEVER, CS_EXPIRES_LATER, CS_EXPIRES_SOON, CS_HAS_EXPIRED };

/* `date` is like "2026-01-01", with or without a time; any other text, or NULL, is never. */
enum cs_expiry cs_expiry_of(const struct cs_checking *c, const char *date);

/* Finds a release of "Windows Server" or "SQL Server" whose support has ended or ends soon, with
 * `check`, and one that is much newer than XProtect. */
void cs_check_support(struct cs_checking *c, enum cs_check_id check, const cJSON *place,
                      const char *product, const struct cs_release *release);

/* Reviews a design that was read from `root`, as of `today`, such as "2026-01-01". */
void cs_review_design(struct cs_review *review, const struct cs_json *json, const cJSON *root,
                      const struct cs_design *design, const char *today);

#endif
