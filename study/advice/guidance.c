/* Looks among the causes of an outage for one that guidance.def has a remedy for. */
#include "study/advice/guidance.h"

#include <string.h>

#include "language/english/guidance.h"
#include "language/english/remedies.h"
#include "models/actions/imitations.h"
#include "models/sql/hosting.h"
#include "outcome/delays.h"
#include "outcome/importance.h"
#include "outcome/infrastructure.h"
#include "outcome/partial.h"
#include "scenarios/src/check/peers.h"
#include "study/advice/finders.h"

/* An action that was performed. */
struct performed {
    const struct cs_action_spec *action; /* NULL: there is none */
    cs_time at;
};

/* An outage and its causes. */
struct incident {
    const struct cs_evidence *evidence;
    const struct cs_design *design;
    const struct cs_served *served;
    const struct cs_outage *outage;
    const struct cs_delays *delays;
    struct performed root;     /* is to blame for it */
    struct performed *history; /* all actions before it ended */
    size_t n_history;
    bool needs_help; /* it lasts, or it ended only by another action */
    struct cs_advice_words words;
};

/* ---- Causes ---- */

static struct performed performed_by(const struct cs_evidence *e, const struct cs_record *record)
{
    const struct cs_record *done = record == nullptr || record->kind == CS_KIND_ACTION
                                       ? record
                                       : cs_action_behind(e->story, record);
    for (int i = 0; done != nullptr && i < e->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &e->scenario->actions[i];
        if (strcmp(cs_verbs[action->verb].name, done->what) == 0 &&
            strcmp(action->id, cs_story_name(done->subject)) == 0) {
            return (struct performed){action, done->t_us};
        }
    }
    return (struct performed){0};
}

/* The delay of the same kind as this reason; NULL. */
static const struct cs_blocking *obstacle(const struct incident *it, enum cs_blocker_id like)
{
    const struct cs_delay *delay = cs_delay_like(it->delays, like);
    return delay == nullptr ? nullptr : &delay->blocker;
}

/* The delay with exactly this reason; NULL. */
static const struct cs_blocking *blocked_by(const struct incident *it, enum cs_blocker_id reason)
{
    for (size_t i = 0; i < it->delays->count; i++) {
        if (it->delays->list[i].blocker.reason == reason) {
            return &it->delays->list[i].blocker;
        }
    }
    return nullptr;
}

/* Whether there is such an obstacle; `name` is then that of its subject. */
static bool name_obstacle(struct incident *it, enum cs_blocker_id kind)
{
    const struct cs_blocking *found = obstacle(it, kind);
    it->words.name = found == nullptr ? nullptr : cs_story_name(found->part);
    return found != nullptr;
}

/* Whether it was more than an ordinary restart or failover. */
static bool is_obstructed(const struct incident *it)
{
    return it->needs_help || it->delays->count > 0;
}

static bool began_with(const struct incident *it, enum cs_verb_id verb)
{
    return it->root.action != nullptr && it->root.action->verb == verb;
}

/* The action with this verb that delays the recovery, or is to blame for an obstructed outage;
 * NULL. A lost quorum has advice of its own. */
static const struct cs_action_spec *cause(const struct incident *it, enum cs_verb_id verb)
{
    for (size_t i = 0; i < it->delays->count; i++) {
        const struct cs_blocking *blocker = &it->delays->list[i].blocker;
        const struct cs_action_spec *action =
            blocker->stands && blocker->reason != CS_B_QUORUM
                ? performed_by(it->evidence, blocker->cause).action
                : nullptr;
        if (action != nullptr && action->verb == verb) {
            return action;
        }
    }
    return began_with(it, verb) && is_obstructed(it) ? it->root.action : nullptr;
}

/* The last action with this verb before the outage ended; NULL. */
static const struct cs_action_spec *earlier(const struct incident *it, enum cs_verb_id verb)
{
    for (size_t i = it->n_history; i > 0; i--) {
        if (it->history[i - 1].action->verb == verb) {
            return it->history[i - 1].action;
        }
    }
    return nullptr;
}

static bool is_fault(const struct cs_action_spec *action)
{
    return action != nullptr && cs_verbs[action->verb].class == CS_VERB_FAULT;
}

/* Whether it is a failure, or somebody stops a computer or service. */
static bool stops(const struct cs_action_spec *action)
{
    return is_fault(action) || action->verb == CS_V_STOP_COMPUTER ||
           action->verb == CS_V_STOP_SERVICE;
}

/* ---- Availability groups ---- */

static bool login_was_missing(struct incident *it)
{
    return obstacle(it, CS_B_REPLICA_LOGIN) != nullptr;
}

static bool was_beside_listener(struct incident *it)
{
    return obstacle(it, CS_B_REPLICA_APART) != nullptr;
}

static bool replica_was_not_ready(struct incident *it)
{
    return obstacle(it, CS_B_REPLICA_BEHIND) != nullptr ||
           obstacle(it, CS_B_INSTANCE_DOWN) != nullptr;
}

/* ---- Single points of failure ---- */

/* Whether a role keeps data on shared storage. If not, the storage only holds the witness. */
static bool shares_data(const struct cs_design *design)
{
    for (int i = 0; design->n_nodes > 1 && i < design->n_resources; i++) {
        if (design->resources[i].disk != CS_NONE && i != design->witness) {
            return true;
        }
    }
    return false;
}

static bool lost_data_disk(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_DISK);
    if (fault == nullptr || fault->disk == cs_disk_of_witness(it->design) ||
        !shares_data(it->design) || it->design->infrastructure.mirror.present) {
        return false;
    }
    it->words.name = it->design->disks[fault->disk].name;
    return true;
}

static bool began_as(const struct incident *it, enum cs_imitation imitation)
{
    const struct cs_action_spec *root = it->root.action;
    return it->needs_help && root != nullptr && cs_imitation_of(root->id, root) == imitation;
}

static bool lost_own_volume(struct incident *it)
{
    if (!began_as(it, CS_IMITATES_VOLUME)) {
        return false;
    }
    it->words.name = it->design->computers[it->root.action->computer].name;
    return true;
}

static bool update_was_faulty(struct incident *it)
{
    if (!began_as(it, CS_IMITATES_UPDATE)) {
        return false;
    }
    int component = it->root.action->component;
    it->words.name = component == CS_NONE ? "SQL Server" : it->design->components[component].name;
    return true;
}

/* A mirror beside it would lose its power, too. */
static bool storage_has_failed(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_STORAGE);
    return fault != nullptr && !cs_unpowers_storage(fault);
}

static bool lost_storage(struct incident *it)
{
    return shares_data(it->design) && !it->design->infrastructure.mirror.present &&
           storage_has_failed(it);
}

/* A mirror copies what is wrong with a disk or the storage. */
static bool lost_both_copies(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_DISK);
    return it->design->infrastructure.mirror.present && shares_data(it->design) &&
           ((fault != nullptr && fault->disk != cs_disk_of_witness(it->design)) ||
            storage_has_failed(it));
}

static bool password_expired(struct incident *it)
{
    return name_obstacle(it, CS_B_PASSWORD);
}

static bool database_damaged(struct incident *it)
{
    return name_obstacle(it, CS_B_DATABASE);
}

static bool lacks_backup(struct incident *it)
{
    const struct cs_sql *sql = &it->design->sql;
    for (int i = 0; database_damaged(it) && i < sql->n_databases; i++) {
        if (strcmp(sql->databases[i].name, it->words.name) == 0) {
            return sql->databases[i].props[CS_P_BACKUP_INTERVAL].value == 0 &&
                   earlier(it, CS_V_BACKUP_SQLDATABASE) == nullptr;
        }
    }
    return false;
}

static bool has_no_backup(struct incident *it)
{
    return !it->design->unknown[CS_UNKNOWN_BACKUPS] && lacks_backup(it);
}

static bool has_unknown_backup(struct incident *it)
{
    return it->design->unknown[CS_UNKNOWN_BACKUPS] && lacks_backup(it);
}

static bool runs(const struct cs_design *design, int computer, enum cs_component_id type)
{
    for (int i = 0; computer != CS_NONE && i < design->n_components; i++) {
        if (design->components[i].type == type && design->components[i].computer == computer) {
            return true;
        }
    }
    return false;
}

/* The only node, or the computer of a Management Server without a cluster. */
static bool lost_only_server(struct incident *it)
{
    const struct cs_action_spec *root = it->root.action;
    return !it->design->pair.present && it->needs_help && is_fault(root) &&
           root->component == CS_NONE &&
           ((it->design->n_nodes == 1 && root->node != CS_NONE) ||
            runs(it->design, root->computer, CS_C_MANAGEMENT_SERVER));
}

static bool lost_network(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_NETWORK);
    if (fault == nullptr || cs_network_switches(it->design, fault->network, nullptr) > 1) {
        return false;
    }
    it->words.name = it->design->networks[fault->network].name;
    return true;
}

/* The BlockService behind the outage, if no restart ends it; NULL. */
static const struct cs_action_spec *lasting_block(struct incident *it)
{
    const struct cs_blocking *found = blocked_by(it, CS_B_SERVES_NOBODY);
    const struct cs_action_spec *fault = found == nullptr
                                             ? nullptr
                                             : performed_by(it->evidence, found->cause).action;
    it->words.name = found == nullptr ? nullptr : cs_story_name(found->part);
    return fault != nullptr && (fault->flags & CS_O_UNTIL_RESTART) == 0 ? fault : nullptr;
}

static bool serves_elsewhere(struct incident *it)
{
    const struct cs_action_spec *fault = lasting_block(it);
    return fault != nullptr && ((fault->node != CS_NONE && it->design->n_nodes > 1) ||
                                (fault->computer != CS_NONE &&
                                 cs_pair_node_on(it->design, fault->computer) != CS_NONE));
}

static bool serves_nowhere(struct incident *it)
{
    return lasting_block(it) != nullptr;
}

static bool hang_unseen(struct incident *it)
{
    return it->design->infrastructure.monitoring == CS_MONITORING_NONE &&
           name_obstacle(it, CS_B_HANG);
}

static bool monitoring_paused(struct incident *it)
{
    const struct cs_action_spec *pause = earlier(it, CS_V_SUSPEND_MONITORING);
    it->words.name = pause == nullptr ? nullptr : it->design->groups[pause->group].name;
    return pause != nullptr && blocked_by(it, CS_B_MONITORING) != nullptr;
}

/* The computer outside the cluster whose loss or restart began the outage; CS_NONE. */
static int lost_computer(struct incident *it)
{
    const struct cs_action_spec *root = it->root.action;
    if (root == nullptr || root->computer == CS_NONE || root->component != CS_NONE ||
        root->verb == CS_V_CONFIGURE_SERVER ||
        cs_pair_node_on(it->design, root->computer) != CS_NONE ||
        runs(it->design, root->computer, CS_C_MANAGEMENT_SERVER)) {
        return CS_NONE;
    }
    it->words.name = it->design->computers[root->computer].name;
    return root->computer;
}

static bool lost_sql_computer(struct incident *it)
{
    return !it->design->pair.present && cs_sql_runs_on(it->design, lost_computer(it));
}

static bool lost_file_server(struct incident *it)
{
    int computer = lost_computer(it);
    for (int i = 0; computer != CS_NONE && i < it->design->sql.n_databases; i++) {
        if (it->design->sql.databases[i].share_on == computer) {
            return true;
        }
    }
    return false;
}

static bool is_recording(const struct incident *it)
{
    return cs_service_class_of(it->served->told->id) == CS_SERVICE_RECORDING;
}

static bool lost_other_computer(struct incident *it)
{
    int computer = lost_computer(it);
    return it->needs_help && computer != CS_NONE && is_fault(it->root.action) &&
           !runs(it->design, computer, CS_C_RECORDING_SERVER) &&
           !runs(it->design, computer, CS_C_FAILOVER_RECORDING_SERVER);
}

/* A failover recording server had failed before it was needed. */
/* Whether the last action on the computer before the outage began has stopped it. */
static bool was_stopped(const struct incident *it, int computer)
{
    bool was = false;
    for (size_t i = 0; i < it->n_history && it->history[i].at < it->root.at; i++) {
        was = it->history[i].action->computer == computer ? stops(it->history[i].action) : was;
    }
    return was;
}

static bool standby_failed(struct incident *it)
{
    bool would_help = it->needs_help && is_recording(it) &&
                      !cs_lacks_only_storage(it->evidence->story, it->outage->began);
    for (size_t i = 0; would_help && i < it->n_history; i++) {
        const struct cs_action_spec *action = it->history[i].action;
        if (runs(it->design, action->computer, CS_C_FAILOVER_RECORDING_SERVER) &&
            was_stopped(it, action->computer) && action->computer != it->root.action->computer) {
            it->words.name = it->design->computers[action->computer].name;
            return true;
        }
    }
    return false;
}

/* ---- Fault domains ---- */

static const struct cs_action_spec *name_domain(struct incident *it, enum cs_verb_id verb)
{
    const struct cs_action_spec *fault = cause(it, verb);
    it->words.name = fault == nullptr ? nullptr
                                      : it->design->infrastructure.domains[fault->domain].name;
    return fault;
}

/* A spare host is of use only to a hypervisor that restarts machines, and replaces no witness. */
static bool found_no_host(struct incident *it)
{
    return it->design->infrastructure.hypervisor.restarts &&
           obstacle(it, CS_B_NO_HOST) != nullptr && obstacle(it, CS_B_WITNESS_THERE) == nullptr;
}

static bool was_not_moved_back(struct incident *it)
{
    const struct cs_blocking *together = blocked_by(it, CS_B_NOT_MOVED_BACK);
    it->words.name = together == nullptr ? nullptr : cs_story_name(together->other);
    return together != nullptr;
}

static bool stalled_unprotected(struct incident *it)
{
    return it->design->infrastructure.hypervisor.restarts &&
           blocked_by(it, CS_B_UNPROTECTED) != nullptr;
}

/* It had all nodes, the only array or all switches of a network. */
static bool lost_domain(struct incident *it)
{
    const struct cs_action_spec *fault = name_domain(it, CS_V_FAIL_DOMAIN);
    if (fault != nullptr &&
        it->design->infrastructure.domains[fault->domain].type == CS_DOMAIN_HOST) {
        return it->design->n_nodes > 1 && obstacle(it, CS_B_ONE_DOMAIN) != nullptr;
    }
    return fault != nullptr && it->design->n_nodes > 1 &&
           ((shares_data(it->design) && !is_recording(it) &&
             cs_domain_within(it->design, cs_storage_domain(it->design), fault->domain)) ||
            obstacle(it, CS_B_ONE_DOMAIN) != nullptr || obstacle(it, CS_B_STORAGE) != nullptr ||
            obstacle(it, CS_B_NETWORK) != nullptr);
}

static bool link_was_cut(struct incident *it)
{
    const struct cs_action_spec *fault = name_domain(it, CS_V_CUT_LINK);
    const struct cs_domain *domains = it->design->infrastructure.domains;
    return fault != nullptr && domains[fault->domain].type != CS_DOMAIN_HOST &&
           !domains[fault->domain].two_routes;
}

static bool lost_video_storage(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_VIDEO_STORAGE);
    it->words.name = fault == nullptr ? nullptr : it->design->components[fault->component].name;
    return fault != nullptr;
}

static bool log_was_full(struct incident *it)
{
    return cause(it, CS_V_FILL_LOG) != nullptr || cause(it, CS_V_FILL_DISK) != nullptr;
}

/* ---- Management Server Failover ---- */

static bool lost_sql_beside_pair(struct incident *it)
{
    return it->design->pair.present && cs_sql_runs_on(it->design, lost_computer(it));
}

static bool pair_start_was_broken(struct incident *it)
{
    it->words.name = "XProtect";
    return it->needs_help && !is_recording(it) && obstacle(it, CS_B_PAIR_START) != nullptr;
}

/* It had both nodes, their only datastore, or all switches of their network. */
static bool pair_lost_domain(struct incident *it)
{
    const struct cs_design *design = it->design;
    const struct cs_action_spec *fault = name_domain(it, CS_V_FAIL_DOMAIN);
    return design->pair.present && fault != nullptr && it->needs_help && !is_recording(it) &&
           cs_peers_in(design, fault->domain) != 0 &&
           (!cs_splits_peers(design, fault->domain) || obstacle(it, CS_B_DATASTORE) != nullptr ||
            obstacle(it, CS_B_NETWORK) != nullptr);
}

/* One node had been ALONE for so long that somebody could have reacted, and then it failed. */
static bool pair_was_degraded(struct incident *it)
{
    const struct cs_story *story = it->evidence->story;
    if (!it->design->pair.present || !it->needs_help || !is_fault(it->root.action) ||
        is_recording(it)) {
        return false;
    }
    const struct cs_record *alone = nullptr;
    for (const struct cs_record *at = story->begin; at < story->end && at->t_us <= it->outage->from;
         at++) {
        if (at->kind != CS_KIND_STATE || !cs_is_part(at->subject, CS_PT_PAIR_NODE)) {
            continue;
        }
        if (cs_same_text(at->to, "ALONE")) {
            alone = at;
        } else if (alone != nullptr && at->t_us >= it->root.at && cs_same_text(at->from, "ALONE")) {
            return alone->t_us + CS_MINUTE <= it->root.at;
        }
    }
    return false;
}

/* ---- Quorum ---- */

static bool lost_quorum(const struct incident *it)
{
    return obstacle(it, CS_B_QUORUM) != nullptr;
}

static bool was_up_before_storage(struct incident *it)
{
    return obstacle(it, CS_B_COLD_START) != nullptr && obstacle(it, CS_B_RETRY) != nullptr &&
           lost_quorum(it);
}

static bool lost_power_together(struct incident *it)
{
    size_t machines = 0;
    for (size_t i = 0; began_with(it, CS_V_POWER_LOSS) && i < it->n_history; i++) {
        machines += it->history[i].action->verb == CS_V_POWER_LOSS &&
                    it->history[i].at == it->root.at;
    }
    return (machines > 1 && is_obstructed(it)) || began_as(it, CS_IMITATES_SITE);
}

static bool hits_witness(const struct cs_design *design, const struct cs_action_spec *action)
{
    return is_fault(action) &&
           (action->verb == CS_V_FAIL_WITNESS ||
            (action->disk != CS_NONE && action->disk == cs_disk_of_witness(design)) ||
            (action->computer != CS_NONE && action->component == CS_NONE &&
             design->witness_host == design->n_nodes + action->computer + 1));
}

/* So long before that somebody could have reacted. */
static bool witness_failed_first(struct incident *it)
{
    for (size_t i = 0; lost_quorum(it) && i < it->n_history; i++) {
        if (hits_witness(it->design, it->history[i].action) &&
            it->history[i].at + CS_MINUTE <= it->root.at) {
            return true;
        }
    }
    return false;
}

static bool networks_failed_together(struct incident *it)
{
    uint32_t networks = 0;
    for (size_t i = 0; lost_quorum(it) && i < it->n_history; i++) {
        const struct cs_action_spec *action = it->history[i].action;
        if (action->verb == CS_V_SPLIT_NETWORK && it->history[i].at == it->root.at) {
            networks |= UINT32_C(1) << action->network;
        }
    }
    return (networks & (networks - 1)) != 0;
}

/* One of two nodes was away, and then the other one or the witness failed. SQL Server Standard
 * can't use a third node. */
static bool ran_out_of_nodes(struct incident *it)
{
    const struct cs_sql *sql = &it->design->sql;
    if (it->design->n_nodes != 2 || it->design->quorum_type == CS_QUORUM_DISK_ONLY ||
        (cs_sql_role(it->design) != CS_NONE && sql->edition == CS_EDITION_STANDARD) ||
        !it->needs_help || !is_fault(it->root.action) ||
        (!lost_quorum(it) && obstacle(it, CS_B_NO_OWNER) == nullptr)) {
        return false;
    }
    for (size_t i = 0; i < it->n_history; i++) {
        const struct cs_action_spec *action = it->history[i].action;
        for (size_t j = 0; action->node != CS_NONE && j < it->n_history; j++) {
            const struct cs_action_spec *other = it->history[j].action;
            if (cs_verbs[action->verb].class != CS_VERB_REPAIR && is_fault(other) &&
                other->node != action->node &&
                (other->node != CS_NONE || hits_witness(it->design, other))) {
                return true;
            }
        }
    }
    return false;
}

/* ---- Failures that nobody noticed ---- */

static bool name_resource(struct incident *it, enum cs_verb_id verb)
{
    const struct cs_action_spec *fault = cause(it, verb);
    it->words.name = fault == nullptr              ? nullptr
                     : fault->resource != CS_NONE  ? it->design->resources[fault->resource].name
                     : fault->component != CS_NONE ? it->design->components[fault->component].name
                                                   : "SQL Server";
    return fault != nullptr;
}

static bool start_was_broken(struct incident *it)
{
    return name_resource(it, CS_V_BREAK_SERVICE) || name_resource(it, CS_V_STALL_SERVICE);
}

static bool computer_object_deleted(struct incident *it)
{
    return name_resource(it, CS_V_DELETE_COMPUTER_OBJECT);
}

static bool address_taken(struct incident *it)
{
    return name_resource(it, CS_V_DUPLICATE_ADDRESS);
}

/* The network on which a node's link was a cause; NULL. */
static const struct cs_network *lost_link(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_PULL_CABLE);
    fault = fault == nullptr ? cause(it, CS_V_BLOCK_INTERFACE) : fault;
    if (fault == nullptr || fault->node == CS_NONE) {
        return nullptr;
    }
    it->words.name = it->design->networks[fault->network].name;
    return &it->design->networks[fault->network];
}

/* Adapters for iSCSI are not teamed: they have MPIO. */
static bool client_link_was_down(struct incident *it)
{
    enum { CLIENTS = 3 };
    const struct cs_network *network = lost_link(it);
    return network != nullptr && network->props[CS_P_ROLE].value == CLIENTS &&
           cs_network_switches(it->design, (int)(network - it->design->networks), nullptr) < 2;
}

static bool other_link_was_down(struct incident *it)
{
    return lost_link(it) != nullptr && it->delays->count > 0;
}

static bool path_was_lost(struct incident *it)
{
    const struct cs_action_spec *fault = cause(it, CS_V_FAIL_PATH);
    it->words.name = fault == nullptr ? nullptr : it->design->disks[fault->disk].name;
    return fault != nullptr;
}

static bool disk_was_checked(struct incident *it)
{
    return name_obstacle(it, CS_B_DISK_CHECK);
}

/* One that the cluster doesn't monitor. Of what somebody stops where it is in use, only IIS has
 * consequences that they may not expect. */
static bool component_stopped(struct incident *it)
{
    static const enum cs_verb_id verbs[] = {CS_V_KILL_COMPONENT, CS_V_HANG_COMPONENT,
                                            CS_V_STOP_SERVICE};
    for (size_t i = 0; it->needs_help && i < CS_LEN(verbs); i++) {
        const struct cs_action_spec *action = cause(it, verbs[i]);
        const struct cs_component *component = action == nullptr
                                                   ? nullptr
                                                   : &it->design->components[action->component];
        if (component != nullptr && component->resource == CS_NONE &&
            (action != it->root.action || is_fault(action) || component->type == CS_C_IIS)) {
            it->words.name = component->name;
            return true;
        }
    }
    return false;
}

static bool certificate_expired(struct incident *it)
{
    const struct cs_scenario *scenario = it->evidence->scenario;
    const struct cs_xprotect *xprotect = &it->design->xprotect;
    if (blocked_by(it, CS_B_CERTIFICATE) == nullptr) {
        return false;
    }
    for (int i = 0; i < it->design->n_nodes; i++) {
        if (xprotect->certificates[i].installed &&
            xprotect->certificates[i].expires <=
                scenario->starts_on + scenario->starts_at + it->outage->from) {
            return true;
        }
    }
    return false;
}

static bool certificate_unusable(struct incident *it)
{
    const struct cs_blocking *certificate = blocked_by(it, CS_B_CERTIFICATE);
    return certificate != nullptr && certificate->stands;
}

static bool runs_as_network_service(struct incident *it)
{
    return name_obstacle(it, CS_B_NO_LOGIN);
}

static bool was_not_registered(struct incident *it)
{
    return name_obstacle(it, CS_B_NOT_REGISTERED);
}

/* ---- The guide's procedures ---- */

static bool configured_while_monitored(struct incident *it)
{
    return began_with(it, CS_V_CONFIGURE_SERVER) && it->root.action->node != CS_NONE &&
           it->design->n_nodes > 1 && earlier(it, CS_V_SUSPEND_MONITORING) == nullptr &&
           earlier(it, CS_V_STOP_CLUSTER_RESOURCE) == nullptr &&
           earlier(it, CS_V_STOP_CLUSTER_GROUP) == nullptr;
}

static bool uninstalled_while_online(struct incident *it)
{
    return began_with(it, CS_V_UNINSTALL_MANAGEMENT_SERVER) && it->delays->count > 0;
}

static bool installed_with_new_database(struct incident *it)
{
    return it->root.action != nullptr && blocked_by(it, CS_B_NO_CONFIGURATION) != nullptr &&
           earlier(it, CS_V_INSTALL_MANAGEMENT_SERVER) != nullptr;
}

static bool upgraded_in_part(struct incident *it)
{
    return blocked_by(it, CS_B_OLD_VERSION) != nullptr;
}

static bool node_was_paused(struct incident *it)
{
    return name_obstacle(it, CS_B_PAUSED);
}

/* Starting the role only helps if nothing else is in its way. */
static bool reached_failover_limit(struct incident *it)
{
    return name_obstacle(it, CS_B_LIMIT) && it->delays->list[0].blocker.reason == CS_B_LIMIT &&
           obstacle(it, CS_B_START) == nullptr;
}

/* ---- The table ---- */

static const struct guidance {
    enum cs_remedy_id remedy;
    enum cs_fixed_text title, drawback, effect;
    bool is_fallback;
    bool (*applies)(struct incident *it);
} table[] = {
#define ROW(remedy, wording, effect, is_fallback, applies)                                         \
    {CS_R_##remedy,        CS_T_ADVICE_##wording, CS_T_ADVICE_##wording##_BUT,                     \
     CS_T_ADVICE_##effect, is_fallback,           applies},
#define GUIDANCE(remedy, wording, effect, applies) ROW(remedy, wording, effect, false, applies)
#define FALLBACK(remedy, wording, effect, applies) ROW(remedy, wording, effect, true, applies)
#include "study/advice/guidance.def"
#undef FALLBACK
#undef GUIDANCE
#undef ROW
};

static struct incident incident_of(const struct cs_evidence *e, const struct cs_served *served)
{
    const struct cs_story *story = e->story;
    const struct cs_outage *outage = served->outages;
    for (size_t i = 1; i < served->n_outages; i++) {
        const struct cs_outage *next = &served->outages[i];
        outage = next->lasts || next->to - next->from > outage->to - outage->from ? next : outage;
    }
    struct incident it = {.evidence = e,
                          .design = e->scenario->design,
                          .served = served,
                          .outage = outage,
                          .delays = cs_delays_find(story, served, outage)};
    it.root = performed_by(e, it.delays->blamed);
    it.needs_help = outage->lasts || performed_by(e, outage->ended).action != it.root.action;
    size_t actions = 0;
    for (const struct cs_record *at = story->begin; at < story->end; at++) {
        actions += at->kind == CS_KIND_ACTION;
    }
    it.history = CS_NEW_ARRAY(story->arena, struct performed, actions + 1);
    for (const struct cs_record *at = story->begin; at < story->end && at->t_us < outage->to;
         at++) {
        if (at->kind == CS_KIND_ACTION) {
            it.history[it.n_history] = performed_by(e, at);
            it.n_history += it.history[it.n_history].action != nullptr;
        }
    }
    return it;
}

bool cs_guidance_find(const struct cs_evidence *evidence, const struct cs_served *served,
                      bool is_first, struct cs_advice *advice)
{
    if (served->n_outages == 0) {
        return false;
    }
    struct cs_arena *arena = evidence->arena;
    struct incident it = incident_of(evidence, served);
    for (const struct guidance *row = table; row < table + CS_LEN(table); row++) {
        struct cs_candidate candidate = cs_candidate_of(row->remedy);
        if ((is_first || !row->is_fallback) && !cs_is_forbidden(it.design, candidate.id) &&
            row->applies(&it)) {
            candidate.title = row->title;
            candidate.drawback = row->drawback;
            candidate.words = it.words;
            *advice = cs_advice_of(arena, it.design, &candidate);
            advice->service = served->told->id;
            advice->before = advice->after = served->total;
            advice->is_assessed = cs_is_assessed(evidence, row->remedy);
            enum cs_fixed_text effect = advice->is_assessed && row->effect == CS_T_ADVICE_UNTRIED
                                            ? CS_T_ADVICE_ASSESSED
                                            : row->effect;
            advice->effect = CS_FILLED(arena, cs_advice_language(), effect,
                                       {"name", served->told->name});
            return true;
        }
    }
    return false;
}

bool cs_guidance_for_cut(const struct cs_evidence *evidence, struct cs_advice *advice)
{
    const struct cs_design *design = evidence->scenario->design;
    const struct cs_domain *domains = design->infrastructure.domains;
    struct cs_candidate candidate = cs_candidate_of(CS_R_SECOND_LINK);
    for (const struct cs_record *at = evidence->story->begin; at < evidence->story->end; at++) {
        const struct cs_action_spec *cut = at->kind == CS_KIND_FAULT
                                               ? performed_by(evidence, at).action
                                               : nullptr;
        if (cut == nullptr || cut->verb != CS_V_CUT_LINK ||
            domains[cut->domain].type == CS_DOMAIN_HOST || cs_is_forbidden(design, candidate.id)) {
            continue;
        }
        bool to_all = cut->to_domain == CS_NONE;
        if (to_all ? domains[cut->domain].two_routes
                   : cs_link_routes(design, cut->domain, cut->to_domain) > 1) {
            continue;
        }
        candidate.title = to_all ? CS_T_ADVICE_TWO_LINKS : CS_T_ADVICE_SECOND_LINK;
        candidate.words.name = domains[cut->domain].name;
        candidate.words.other = to_all ? nullptr : domains[cut->to_domain].name;
        *advice = cs_advice_of(evidence->arena, design, &candidate);
        advice->effect = cs_advice_language()->texts[CS_T_ADVICE_ONE_CUT];
        return true;
    }
    return false;
}
