/* Where the walk begins for each service of vocabulary/services.def. */
#include "models/actions/standing.h"
#include "models/blockers/walk.h"
#include "models/infrastructure/domains.h"
#include "models/xprotect/capacity.h"
#include "models/xprotect/clients.h"
#include "models/xprotect/components.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/recorders.h"
#include "models/xprotect/standby.h"

/* ---- Recording and video ---- */

/* What keeps a copy of a recording server or standby from the recorder's cameras. */
static bool cameras_block(struct cs_walk *walk, int copy, int recorder)
{
    const struct cs_world *w = walk->w;
    const int machine = w->copies[copy].machine, mark = walk->count;
    const int own = cs_camera_network(w->design, machine);
    if (own != CS_NONE) {
        (void)cs_link_blocks(walk, machine, own);
    }
    const int site = w->design->components[recorder].recorder.camera_site - 1;
    if (site != CS_NONE) {
        (void)cs_cut_blocks(walk, cs_domain_now(w, machine), site);
    }
    if (!cs_standby_is_linked(w, copy, recorder)) {
        int home = cs_machine_domain(w->design, w->copies[w->first_copy[recorder]].machine);
        (void)cs_cut_blocks(walk, cs_domain_now(w, machine), home);
    }
    cs_keep_faults(walk, mark);
    return walk->count > mark;
}

/* The recording server itself, and a standby that records in its place. */
static void recorder_blocks(struct cs_walk *walk, int recorder)
{
    const struct cs_world *w = walk->w;
    const int machine = cs_component_home(w, recorder), standby = cs_standby_of(w, recorder);
    const int copy = machine == CS_NONE ? CS_NONE : cs_copy_on(w, recorder, machine);
    bool has_shut_down = cs_blame(
        walk,
        w->design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0 &&
            cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, recorder),
        w->names.component[recorder], CS_ON(CS_M_COMPONENT, recorder, CS_V_FAIL_VIDEO_STORAGE));
    if (!has_shut_down || (machine != CS_NONE && !cs_machine_runs(w, machine))) {
        (void)cs_process_blocks(walk, recorder, machine);
    }
    if (copy != CS_NONE) {
        (void)cameras_block(walk, copy, recorder);
    }
    if (standby != CS_NONE) {
        (void)cameras_block(walk, standby, recorder);
    }
    if (standby != CS_NONE && cs_copy_is_stuck(w, standby)) {
        (void)cs_process_blocks(walk, w->copies[standby].component, w->copies[standby].machine);
    }
}

/* The faults of the recorder's standbys that replace nobody. */
static void standbys_block(struct cs_walk *walk, int recorder)
{
    const struct cs_world *w = walk->w;
    const struct cs_recorder *it = &w->design->components[recorder].recorder;
    const int mark = walk->count;
    bool has_asked = false; /* cold standbys wait for the same Management Server */
    for (int i = 0; i < it->n_standbys && walk->count - mark < CS_BLOCKERS_MAX; i++) {
        const int standby = it->standbys[i], copy = w->first_copy[standby];
        if (copy == w->first_copy[standby + 1] || w->copy_runs[copy].partner != CS_NONE ||
            cs_process_blocks(walk, standby, w->copies[copy].machine) ||
            cameras_block(walk, copy, recorder) || has_asked) {
            continue;
        }
        (void)cs_manager_blocks(walk, copy, false);
        has_asked = true;
    }
    int kept = mark;
    for (int i = mark; i < walk->count; i++) {
        if (walk->list[i].fault != CS_NONE) {
            walk->list[kept++] = walk->list[i];
        }
    }
    walk->count = kept;
    cs_keep_faults(walk, mark);
}

/* The failed network over which all recording servers and standbys reach cameras; else CS_NONE. */
static int failed_camera_network(const struct cs_world *w)
{
    int shared = CS_NONE;
    for (const struct cs_copy *it = w->copies; it < w->copies + w->n_copies; it++) {
        if (it->type == CS_C_RECORDING_SERVER || it->type == CS_C_FAILOVER_RECORDING_SERVER) {
            const int own = cs_camera_network(w->design, it->machine);
            if (own == CS_NONE || !w->networks[own].failed ||
                (shared != CS_NONE && own != shared)) {
                return CS_NONE;
            }
            shared = own;
        }
    }
    return shared;
}

static bool camera_network_blocks(struct cs_walk *walk)
{
    const struct cs_world *w = walk->w;
    const int network = failed_camera_network(w), mark = walk->count;
    if (network == CS_NONE) {
        return false;
    }
    (void)cs_network_blocks(walk, network, CS_NONE);
    cs_keep_faults(walk, mark);
    return cs_explain(walk, mark, CS_B_CAMERAS, w->names.network[network], nullptr);
}

static bool camera_site_blocks(struct cs_walk *walk, int recorder)
{
    const struct cs_world *w = walk->w;
    const int site = w->design->components[recorder].recorder.camera_site - 1, mark = walk->count;
    if (!cs_domain_is_dark(w, site)) {
        return false;
    }
    (void)cs_domain_blocks(walk, site);
    return cs_explain(walk, mark, CS_B_CAMERAS_OFF, w->names.domain[site], nullptr);
}

static void recording(struct cs_walk *walk, int recorder)
{
    const struct cs_world *w = walk->w;
    const char *name = w->names.component[recorder];
    const struct cs_copy_run *run = &w->copy_runs[w->first_copy[recorder]];
    bool has_standby = w->design->components[recorder].recorder.n_standbys > 0;
    bool lacks_cameras = camera_network_blocks(walk);
    lacks_cameras = camera_site_blocks(walk, recorder) || lacks_cameras;
    const int mark = walk->count;
    if (cs_blame(walk, cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, recorder), name,
                 CS_ON(CS_M_COMPONENT, recorder, CS_V_FAIL_VIDEO_STORAGE)) &&
        !run->away) {
        (void)cs_explain(walk, mark, has_standby ? CS_B_KEEPS_RUNNING : CS_B_RUNS_ALONE, name,
                         nullptr);
    }
    recorder_blocks(walk, recorder);
    const int standby = cs_standby_of(w, recorder);
    if (standby != CS_NONE) {
        const int other = w->copies[standby].component;
        (void)cs_blame(walk, cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, other),
                       w->names.component[other],
                       CS_ON(CS_M_COMPONENT, other, CS_V_FAIL_VIDEO_STORAGE));
    }
    if (standby != CS_NONE && cs_cameras_left_out(w, standby) > 0) {
        cs_keep_faults(walk, mark);
        if (!cs_explain(walk, mark, CS_B_STANDBY_TOO_SMALL, name, nullptr)) {
            (void)cs_block(walk, CS_B_STANDBY_TOO_SMALL, name, nullptr);
        }
    } else if (run->partner != CS_NONE) {
        cs_keep_faults(walk, mark);
    } else if (run->away && !lacks_cameras) {
        standbys_block(walk, recorder);
        (void)cs_explain(walk, mark, has_standby ? CS_B_NO_STANDBY : CS_B_NONE_PLANNED, name,
                         nullptr);
    } else if (has_standby && cs_copy_is_stuck(w, w->first_copy[recorder])) {
        (void)cs_block(walk, CS_B_STILL_ANSWERS, name, nullptr);
    }
}

/* The Smart Client, if its operator is not logged in. */
static bool session_blocks(struct cs_walk *walk, int component)
{
    const int copy = walk->w->first_copy[component];
    return (walk->w->copy_runs[copy].state != CS_COPY_WAITING || cs_copy_is_stuck(walk->w, copy)) &&
           cs_component_blocks(walk, component, walk->w->copies[copy].machine);
}

static void video(struct cs_walk *walk, int component)
{
    const struct cs_world *w = walk->w;
    const int own = w->first_copy[component], from = w->copies[own].machine;
    const bool is_away = session_blocks(walk, component) ||
                         cs_process_blocks(walk, component, from);
    if (camera_network_blocks(walk) || is_away) {
        return;
    }
    for (int i = w->recordings_from; i < w->recordings_to && walk->count < CS_BLOCKERS_MAX; i++) {
        const int recorder = w->clients[i].component, standby = cs_standby_of(w, recorder);
        const int mark = walk->count;
        recorder_blocks(walk, recorder);
        cs_keep_faults(walk, mark);
        (void)camera_site_blocks(walk, recorder);
        (void)cs_path_blocks(walk, from,
                             standby == CS_NONE ? cs_component_home(w, recorder)
                                                : w->copies[standby].machine);
        if (standby != CS_NONE && !w->copy_runs[standby].is_announced) {
            (void)cs_manager_blocks(walk, standby, false);
        }
    }
}

/* ---- Services of the Management Server ---- */

/* Returns the machine of the Management Server; CS_NONE. */
static int enter(struct cs_walk *walk, int component)
{
    const struct cs_world *w = walk->w;
    const int copy = w->first_copy[component];
    if (!cs_machine_is_plugged_in(w, w->copies[copy].machine) || cs_copy_is_stuck(w, copy)) {
        (void)cs_process_blocks(walk, component, w->copies[copy].machine);
    }
    return cs_manager_blocks(walk, copy, true);
}

static void log_in(struct cs_walk *walk, int component)
{
    (void)cs_directory_blocks(walk, enter(walk, component));
}

static void external_log_in(struct cs_walk *walk, int component)
{
    const struct cs_world *w = walk->w;
    const int machine = enter(walk, component);
    bool is_node = machine < w->design->n_nodes;
    if (machine != CS_NONE && is_node && !cs_identity_protects(w, machine)) {
        (void)cs_certificate_blocks(walk, machine);
    } else if (machine != CS_NONE && (!is_node || !cs_identity_reads_external(w, machine))) {
        (void)cs_block(walk, CS_B_EXTERNAL_PROVIDER, cs_machine_name(w, machine), nullptr);
    }
}

static void configuration(struct cs_walk *walk, int component)
{
    const struct cs_world *w = walk->w;
    const int machine = enter(walk, component), manager = w->of_type[CS_C_MANAGEMENT_SERVER];
    (void)cs_directory_blocks(walk, machine);
    if (manager != CS_NONE && w->design->components[manager].database != CS_NONE) {
        (void)cs_database_blocks(walk, w->design->components[manager].database, machine, true);
    }
}

/* The component on its machine, and its address in Registered Services as `from` sees it. */
static void registered_blocks(struct cs_walk *walk, int component, int machine, int from)
{
    const struct cs_world *w = walk->w;
    const enum cs_component_id type = w->design->components[component].type;
    const struct cs_endpoint address = w->g->registered[type];
    (void)cs_component_blocks(walk, component, machine);
    if (machine == CS_NONE || cs_registered_leads_to(w, type, from, machine)) {
        return;
    }
    const int mark = walk->count, found = cs_address_blocks(walk, address, from);
    if (found != machine && !address.is_virtual && (found != CS_NONE || walk->count == mark)) {
        cs_wrong_address(walk, CS_B_NODE_URL, w->names.component[component], component, found);
    }
}

static void alarms(struct cs_walk *walk, int component)
{
    const struct cs_world *w = walk->w;
    const int events = w->of_type[CS_C_EVENT_SERVER];
    (void)session_blocks(walk, component);
    if (events == CS_NONE) {
        (void)cs_block(walk, CS_B_STOPPED, w->names.registered[CS_C_EVENT_SERVER], nullptr);
        return;
    }
    registered_blocks(walk, events, cs_component_home(w, events),
                      w->copies[w->first_copy[component]].machine);
}

static void logging(struct cs_walk *walk, int component)
{
    const int machine = cs_component_home(walk->w, component);
    registered_blocks(walk, component, machine, machine);
}

static void any_copy(struct cs_walk *walk, int component)
{
    (void)cs_component_blocks(walk, component, cs_component_home(walk->w, component));
}

static void mobile(struct cs_walk *walk, int component)
{
    const int machine = cs_component_home(walk->w, component);
    any_copy(walk, component);
    if (machine != CS_NONE && cs_copy_on(walk->w, component, machine) != CS_NONE) {
        (void)cs_manager_blocks(walk, cs_copy_on(walk->w, component, machine), true);
    }
}

static void beside_manager(struct cs_walk *walk, int component)
{
    const int manager = walk->w->of_type[CS_C_MANAGEMENT_SERVER];
    if (manager != CS_NONE) {
        const int machine = cs_component_home(walk->w, manager);
        (void)cs_component_blocks(walk, manager, machine);
        registered_blocks(walk, component, machine, machine);
    }
}

void cs_client_blocks(struct cs_walk *walk, int client)
{
    static void (*const walks[CS_CLIENT_TYPES])(struct cs_walk *, int component) = {
        [CS_CLIENT_LOG_IN] = log_in,
        [CS_CLIENT_EXTERNAL_LOG_IN] = external_log_in,
        [CS_CLIENT_VIDEO] = video,
        [CS_CLIENT_ALARMS] = alarms,
        [CS_CLIENT_CONFIGURATION] = configuration,
        [CS_CLIENT_LOGGING] = logging,
        [CS_CLIENT_SYSTEM_MONITOR] = any_copy,
        [CS_CLIENT_REPORTS] = beside_manager,
        [CS_CLIENT_API] = beside_manager,
        [CS_CLIENT_MOBILE] = mobile,
        [CS_CLIENT_RECORDING] = recording,
        [CS_CLIENT_TRUSTED] = any_copy,
    };
    const struct cs_world *w = walk->w;
    if (w->client_runs[client].lacks == 0) {
        return;
    }
    const int component = w->clients[client].component;
    if (w->first_copy[component] < w->first_copy[component + 1]) {
        walks[w->clients[client].type](walk, component);
    }
    if (walk->count == 0) {
        (void)cs_block(walk, CS_B_RECOVERING, w->names.client[client], nullptr);
    }
}
