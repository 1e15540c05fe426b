/* scenarios/src/reader/design/design_reader.h: reads a design; docs/scenarios.md describes its
 * format.
 */
#ifndef CS_DESIGN_READER_H
#define CS_DESIGN_READER_H

#include "scenarios/src/reader/reader.h"

/* A design while it is read: the result, the names found so far, and where each entity stands. */
struct cs_design_reader {
    struct cs_reader *reader;
    struct cs_design *design;
    struct cs_name_index nodes, networks, disks, groups, resources;
    struct cs_name_index computers, accounts, databases, components, domains;
    const cJSON *root, *cluster;
    const cJSON **node_items, **network_items, **disk_items, **group_items, **resource_items;
    const cJSON **component_items, **computer_items, **domain_items;
    bool knows_quorum_type;
    int *group_of_resource;
};

/* Reads, checks and completes the design in the object `root`. NULL after any mistake, as the
 * reader's diagnostics then say; but after one in "Failures" or "RepairCrews" alone, the design,
 * so that a scenario can still be checked. */
[[nodiscard]] struct cs_design *cs_design_from_json(struct cs_reader *reader, const cJSON *root,
                                                    const char *file);

/* The names of the entities of a design, for those who refer to them. */
struct cs_design_names {
    struct cs_name_index of[CS_PART_KINDS]; /* of the kinds that a reference can name */
};
void cs_design_names_init(struct cs_design_names *names, struct cs_arena *arena,
                          const struct cs_design *design);

/* ---- Parts of the reader ---- */

/* Counts the elements of a list (0 when it is absent), refusing more than `most`, and sets where
 * they stand. `example`: such a list, for a message; NULL: none. */
int cs_read_items(struct cs_reader *reader, const cJSON *list, const char *kind,
                  const char *example, int most, const cJSON ***items);

/* Counts the objects of the list member `key` of `root` (0 when it is absent), refusing more than
 * `most`, and sets where they stand and their names. */
int cs_read_entities(struct cs_reader *reader, const cJSON *list, const char *kind, int most,
                     const cJSON ***items, struct cs_name_index *names);

/* Reads the reference in the member `key`, which must be there. False after an error. */
bool cs_read_needed(struct cs_reader *reader, const cJSON *object, const char *key,
                    const struct cs_name_index *names, int *place);

/* pair.c: the first after the computers, the second after XProtect has been read without errors. */
void cs_design_read_pair(struct cs_design_reader *d, const cJSON *root);
void cs_design_check_pair(struct cs_design_reader *d, const cJSON *root);

/* no_cluster.c: whether the design has computers, and neither a node nor a cluster with a name. */
bool cs_omits_cluster(const cJSON *root);
/* The member of the first computer that has it; NULL. */
const cJSON *cs_member_of_any_computer(const cJSON *root, const char *key);
/* Gives a design without a cluster the name of its pair or server. */
void cs_name_installation(struct cs_design *design);
/* `usual`, with a number if a computer has that name. */
const char *cs_placeholder_name(struct cs_arena *arena, const cJSON *root, const char *usual);

/* "FaultDomains" and "Hypervisor": before all that can be in a domain. */
void cs_design_read_domains(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_networks(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_storage(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_roles(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_quorum(struct cs_design_reader *d, const cJSON *root);

/* What runs on the cluster and beside it: in this order, after all of the above. */
void cs_design_read_computers(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_witness_share(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_accounts(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_sql(struct cs_design_reader *d, const cJSON *root);
void cs_design_read_xprotect(struct cs_design_reader *d, const cJSON *root);

/* replicas.c. "AvailabilityGroups" of the member "SqlServer", after its databases. */
void cs_design_read_availability(struct cs_design_reader *d, const cJSON *item);
/* Whether that list names the resource. One that it doesn't name only starts, stops and fails. */
bool cs_is_listed_group(const cJSON *root, const char *resource);

/* Whether an entry of that list names no resource of that type, or one that another entry names. */
bool cs_lists_unknown_group(const cJSON *root);

/* recorders.c. What protects the recording servers, and their cameras: after the components of
 * `xprotect`. */
void cs_design_read_recorders(struct cs_design_reader *d, const cJSON *xprotect);

/* The bit rates and cards of the recording servers, and the sizes of their standbys. */
void cs_design_read_capacity(struct cs_design_reader *d, const cJSON *xprotect);
void cs_design_read_reserve(struct cs_design_reader *d, const cJSON *root);

/* A member such as "4 Mbit/s", in bits a second; 0 if it is absent, and after an error. */
int64_t cs_read_rate(struct cs_reader *reader, const cJSON *object, const char *member);
/* Checks that a component has only the `count` members of all types, and those of its own. */
void cs_check_component_members(struct cs_reader *reader, const cJSON *item,
                                enum cs_component_id type, const char *const *common, size_t count);

/* Where machines and the witness stand, and the preferred sites: after computers and the share. */
void cs_design_read_places(struct cs_design_reader *d, const cJSON *root);
/* Switches, the storage's place or mirror, and monitoring: after networks and storage. */
void cs_design_read_remedies(struct cs_design_reader *d, const cJSON *root);

/* Reads the optional member `key`, the name of a fault domain; CS_NONE when absent or wrong. */
int cs_read_domain(struct cs_design_reader *d, const cJSON *object, const char *key);
int cs_read_site(struct cs_design_reader *d, const cJSON *object,
                 const char *key); /* only a site */

/* Gives the design its durations of the scope INFRASTRUCTURE, unless it has them. */
void cs_has_infrastructure(struct cs_design_reader *d);
/* The same, and reads one of them if the object has it. */
void cs_read_infrastructure_time(struct cs_design_reader *d, const cJSON *object,
                                 enum cs_timing_id timing);

/* Reads "ResourceType" of a resource; CS_TYPES after an error. A type that resource_types.def
 * doesn't have is a Generic Application, and its name goes to `other`. */
enum cs_type_id cs_read_resource_type(struct cs_reader *reader, const cJSON *resource,
                                      const char **other);

/* What fails by itself, and who mends it ("Failures", "RepairCrews"), of the completed design; NULL
 * when that has mistakes: then what they name is not looked for. */
void cs_design_read_failures(struct cs_reader *reader, const cJSON *root, struct cs_design *design);

/* The `source` of a hang's repair time, if "OperatorReaction" has made that longer. */
extern const char cs_late_hang_source[];

/* Warns of each rate and duration that doesn't apply to the completed design, but for "Failures".
 */
void cs_design_warn_of_unused(struct cs_design_reader *d);

/* Reads "Targets" of a complete design. */
void cs_design_read_targets(struct cs_reader *reader, const cJSON *root, struct cs_design *design);
void cs_design_read_costs(struct cs_reader *reader, const cJSON *root, struct cs_design *design);

/* Reads an amount of money, as a text or a number. False after an error. */
[[nodiscard]] bool cs_read_cost(struct cs_reader *reader, const cJSON *item,
                                struct cs_change_cost *cost);

/* Reads the texts of "Assessment". What they mean is checked where changes are listed. */
void cs_design_read_wishes(struct cs_reader *reader, const cJSON *root, struct cs_design *design);

/* The services that people use, as the trace names them ("client/…"). */
void cs_client_names_init(struct cs_name_index *names, struct cs_arena *arena,
                          const struct cs_design *design);

/* Whether `key` names this service, role or database as a target may: in any letter case, as
 * results show it ("Recording on REC1"), or with all of its kind ("Recording"). */
bool cs_means_service(struct cs_reader *reader, const struct cs_design *design, const char *key,
                      const char *name);

/* Checks "Accepted"; the review applies it. */
void cs_design_check_accepted(struct cs_reader *reader, const cJSON *root);

/* What must hold between the parts. */
void cs_design_check(struct cs_design_reader *d, const cJSON *root);

/* Checks that members which only document are texts. */
void cs_check_texts(struct cs_reader *reader, const cJSON *object, const char *const *keys,
                    size_t count);

/* The same for dotted quads, versions of Windows Server, and true or false. */
void cs_check_addresses(struct cs_reader *reader, const cJSON *object, const char *const *keys,
                        size_t count);
void cs_check_windows(struct cs_reader *reader, const cJSON *object);
void cs_check_flag(struct cs_reader *reader, const cJSON *object, const char *key);

/* Checks the name in the member `key` of `item`: it becomes one of a computer in the network. False
 * after an error. */
bool cs_check_host_name(struct cs_reader *reader, const cJSON *item, const char *key,
                        const char *name);

/* The name with the domain of its machine, or else of the cluster; NULL when neither is given. */
const char *cs_full_name(const struct cs_design_reader *d, const char *name, const char *domain);

/* Reads an address such as "http://MILESTONE/"; where it leads is another question. */
[[nodiscard]] bool cs_read_url(struct cs_reader *reader, const cJSON *item, const char **text);

/* Reads the name of a type of component; sets its enum cs_component_id. */
[[nodiscard]] bool cs_read_component_type(struct cs_reader *reader, const cJSON *item, int *type);

/* Reads a dotted quad at `item`, keeping its text and its number. */
[[nodiscard]] bool cs_read_address(struct cs_reader *reader, const cJSON *item, const char **text,
                                   uint32_t *number);

/* The number of an address or mask that is known to be one; 0 for NULL. */
uint32_t cs_address_number(const char *text);

/* Whether the address lies in the network's subnet; true when the network gives none. */
bool cs_in_subnet(const struct cs_network *network, uint32_t address);

#endif
