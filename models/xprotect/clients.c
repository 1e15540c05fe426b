/* models/xprotect/clients.c: what people depend on, as they see it: pure functions of the state.
 * Each says what is missing. */
#include "models/xprotect/clients.h"

#include "models/actions/standing.h"
#include "models/infrastructure/domains.h"
#include "models/infrastructure/links.h"
#include "models/sql/database.h"
#include "models/xprotect/capacity.h"
#include "models/xprotect/component_set.h"
#include "models/xprotect/components.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/recorders.h"
#include "models/xprotect/standby.h"

struct view {
    const struct cs_world *w;
    int component; /* that sees it */
    int machine;   /* that serves it, once found; CS_NONE */
};

/* What is missing, in the order of the texts below. */
enum lack {
    NOTHING,
    NO_MANAGER,
    NO_CONFIGURATION,
    NO_IDENTITY,
    LOGGED_OUT,
    NOT_WORKING,
    WRONG_ADDRESS,
    NOT_EXTERNAL,
    NO_RECORDING,
    NO_ACTIVE_MANAGER,
    NO_DOMAIN,
    NO_WRITES,
    NO_CAMERAS,
    NO_LINK,
    NO_STORAGE,
    NO_CAMERA_POWER,
    NO_CAMERA_LINK,
    NO_CAPACITY
};

static const char *const texts[] = {
    [NOTHING] = NULL,
    [NO_MANAGER] = "no Management Server that works answers at its address",
    [NO_CONFIGURATION] = "the database has no configuration",
    [NO_IDENTITY] = "the Identity Provider does not work",
    [LOGGED_OUT] = "the operator is not logged in",
    [NOT_WORKING] = "the service does not work",
    [WRONG_ADDRESS] = "its registered address does not lead to it",
    [NOT_EXTERNAL] = "the external provider's data cannot be read",
    [NO_RECORDING] = "a recording server is away",
    [NO_ACTIVE_MANAGER] = "no Management Server works",
    [NO_DOMAIN] = "no domain controller can authenticate the user",
    [NO_WRITES] = "the database refuses writes",
    [NO_CAMERAS] = "the camera network does not reach the recording server",
    [NO_LINK] = "a cut link separates the failover recording server from the cameras",
    [NO_STORAGE] = "the video storage of the recording server has failed",
    [NO_CAMERA_POWER] = "the site of the cameras has no power",
    [NO_CAMERA_LINK] = "a cut link separates the cameras from their recording server",
    [NO_CAPACITY] = "the failover recording server cannot take all cameras",
};

typedef enum lack missing(struct view *view);

/* The only copy of what runs on a computer; of others the first. */
static int own_copy(const struct view *view)
{
    return view->w->first_copy[view->component];
}

/* Whether somebody gets past the Management Server, whoever vouches for them. */
static enum lack enter(struct view *view)
{
    const struct cs_world *w = view->w;
    int copy = own_copy(view);
    if (cs_copy_is_stuck(w, copy)) {
        return NOT_WORKING;
    }
    int machine = cs_manager_at(w, w->copy_runs[copy].manager, cs_copy_machine(w, copy));
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    if (machine == CS_NONE) {
        return NO_MANAGER;
    }
    view->machine = machine;
    int database = w->design->components[manager].database;
    if (database != CS_NONE && cs_database_content(w, database) != CS_CONTENT_CONFIGURATION) {
        return NO_CONFIGURATION;
    }
    return cs_identity_works_on(w, machine) ? NOTHING : NO_IDENTITY;
}

/* Users of the domain: the Management Server asks the directory (X45). */
static enum lack log_in(struct view *view)
{
    enum lack why = enter(view);
    return why == NOTHING && !cs_domain_reached(view->w, view->machine) ? NO_DOMAIN : why;
}

/* Changes are saved in the Management Server's database (X85). */
static enum lack configuration(struct view *view)
{
    const struct cs_world *w = view->w;
    enum lack why = log_in(view);
    if (why != NOTHING) {
        return why;
    }
    int database = w->design->components[cs_component_of_type(w, CS_C_MANAGEMENT_SERVER)].database;
    return database == CS_NONE || cs_database_writable(w, database) ? NOTHING : NO_WRITES;
}

static enum lack external_log_in(struct view *view)
{
    enum lack why = enter(view);
    if (why != NOTHING) {
        return why;
    }
    bool node = view->machine < view->w->design->n_nodes;
    return node && cs_identity_reads_external(view->w, view->machine) ? NOTHING : NOT_EXTERNAL;
}

/* Whether the client is logged in: it has what it needs, or its token still holds. */
static bool has_session(const struct view *view)
{
    uint8_t state = view->w->copy_runs[own_copy(view)].state;
    return state == CS_COPY_RUNNING || state == CS_COPY_WAITING;
}

/* What keeps the recorder's cameras from a machine; CS_NONE is none. */
static enum lack cameras(const struct cs_world *w, int recorder, int machine)
{
    const int site = w->design->components[recorder].recorder.camera_site - 1;
    const int network = machine == CS_NONE ? CS_NONE : cs_camera_network(w->design, machine);
    if (site != CS_NONE && cs_domain_is_dark(w, site)) {
        return NO_CAMERA_POWER;
    }
    return machine == CS_NONE ? NO_RECORDING
           : site != CS_NONE && w->g->cuts != 0 &&
                   !cs_domains_linked(w, cs_domain_now(w, machine), site)
               ? NO_CAMERA_LINK
           : network != CS_NONE && !cs_machine_reaches_network(w, machine, network)
               ? NO_CAMERAS
               : NOTHING;
}

/* From CS_NONE, any machine that runs is. */
static bool is_reached(const struct cs_world *w, int from, int machine)
{
    return from == CS_NONE ? cs_machine_runs(w, machine) : cs_machines_talk(w, from, machine);
}

/* The machine on which the recording server runs, if `from` reaches it (CS_NONE: itself). */
static int own_machine(const struct cs_world *w, int component, int from)
{
    for (int i = w->first_copy[component]; i < w->first_copy[component + 1]; i++) {
        int machine = cs_copy_machine(w, i);
        if (cs_copy_runs(w, i) && is_reached(w, from, machine) && !cs_copy_is_stuck(w, i)) {
            return machine;
        }
    }
    return CS_NONE;
}

/* What keeps the video of a recording server's cameras from a standby. */
static enum lack cameras_of_standby(const struct cs_world *w, int recorder, int standby)
{
    const enum lack why = cameras(w, recorder, cs_copy_machine(w, standby));
    return why == NOTHING && w->design->components[recorder].recorder.camera_site == 0 &&
                   !cs_standby_is_linked(w, standby, recorder)
               ? NO_LINK
               : why;
}

bool cs_standby_gets_video(const struct cs_world *w, int standby, int recorder)
{
    return !cs_copy_is_stuck(w, standby) && cameras_of_standby(w, recorder, standby) == NOTHING;
}

/* What keeps the video of a recording server's cameras from `from` (CS_NONE: from being received at
 * all); sets the machine that has it. A server that was replaced for its silence may still have it.
 */
static enum lack find_video(const struct cs_world *w, int component, int from, int *machine)
{
    *machine = own_machine(w, component, from);
    enum lack why = cameras(w, component, *machine);
    int standby = cs_standby_of(w, component);
    int other = standby == CS_NONE ? CS_NONE : cs_copy_machine(w, standby);
    if (other == CS_NONE || !is_reached(w, from, other) || cs_copy_is_stuck(w, standby) ||
        (from != CS_NONE && !w->copy_runs[standby].is_announced)) {
        return why;
    }
    enum lack its = cameras_of_standby(w, component, standby);
    its = its == NOTHING && cs_cameras_left_out(w, standby) > 0 ? NO_CAPACITY : its;
    if (its != NOTHING && why == NOTHING) {
        return NOTHING;
    }
    *machine = other;
    return its;
}

static enum lack recording(struct view *view)
{
    const struct cs_world *w = view->w;
    enum lack why = find_video(w, view->component, CS_NONE, &view->machine);
    int standby = cs_standby_of(w, view->component);
    if (why == NOTHING && standby != CS_NONE && view->machine == cs_copy_machine(w, standby) &&
        cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, w->copies[standby].component)) {
        return NO_STORAGE;
    }
    if (!cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, view->component)) {
        return why;
    }
    bool shuts_down = w->design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0;
    bool needs_storage = standby == CS_NONE
                             ? why == NOTHING || shuts_down
                             : why == NOTHING && view->machine != cs_copy_machine(w, standby);
    return needs_storage ? NO_STORAGE : why; /* live video goes on if the server does (X114) */
}

static enum lack video(struct view *view)
{
    const struct cs_world *w = view->w;
    if (!has_session(view)) {
        return LOGGED_OUT;
    }
    if (cs_copy_is_stuck(w, own_copy(view))) {
        return NOT_WORKING;
    }
    int from = cs_copy_machine(w, own_copy(view));
    enum lack why = NOTHING;
    for (int i = 0; i < w->design->n_components; i++) {
        if (w->design->components[i].type != CS_C_RECORDING_SERVER) {
            continue;
        }
        int machine = CS_NONE;
        enum lack its = find_video(w, i, from, &machine);
        const int all = w->design->components[i].recorder.cameras;
        if (its == NOTHING ||
            (its == NO_CAPACITY && cs_cameras_left_out(w, cs_standby_of(w, i)) < all)) {
            return NOTHING; /* the cameras of the others are missing: see "Recording" */
        }
        why = why == NOTHING || why == NO_RECORDING ? its : why;
    }
    return why;
}

bool cs_registered_leads_to(const struct cs_world *w, enum cs_component_id type, int from,
                            int machine)
{
    struct cs_endpoint target = w->g->registered[type];
    bool given = w->design->xprotect.registered[type].text != NULL || target.resource != CS_NONE ||
                 target.node != CS_NONE || target.computer != CS_NONE;
    return !given || cs_endpoint_machine(w, target, from) == machine;
}

/* A working copy of a component; CS_NONE. */
static int working_copy(const struct cs_world *w, int component)
{
    for (int i = w->first_copy[component]; i < w->first_copy[component + 1]; i++) {
        if (cs_copy_works(w, i)) {
            return i;
        }
    }
    return CS_NONE;
}

/* One of its copies works and is where its address leads: several work when two Management Servers
 * are active. */
static enum lack found_at_its_address(struct view *view, int component, int from)
{
    const struct cs_world *w = view->w;
    enum lack why = NOT_WORKING;
    for (int i = w->first_copy[component]; i < w->first_copy[component + 1]; i++) {
        int machine = cs_copy_machine(w, i);
        bool found = cs_registered_leads_to(w, w->design->components[component].type,
                                            from == CS_NONE ? machine : from, machine);
        if (!cs_copy_works(w, i)) {
            continue;
        }
        view->machine = machine;
        if (found) {
            return NOTHING;
        }
        why = WRONG_ADDRESS; /* it works, and elsewhere than where the address leads */
    }
    return why;
}

static enum lack alarms(struct view *view)
{
    const struct cs_world *w = view->w;
    int events = cs_component_of_type(w, CS_C_EVENT_SERVER);
    if (!has_session(view)) {
        return LOGGED_OUT;
    }
    if (cs_copy_is_stuck(w, own_copy(view))) {
        return NOT_WORKING;
    }
    return events == CS_NONE
               ? NOT_WORKING
               : found_at_its_address(view, events, cs_copy_machine(w, own_copy(view)));
}

static enum lack logging(struct view *view)
{
    return found_at_its_address(view, view->component, CS_NONE);
}

static enum lack any_works(struct view *view)
{
    int copy = working_copy(view->w, view->component);
    view->machine = copy == CS_NONE ? CS_NONE : cs_copy_machine(view->w, copy);
    return copy == CS_NONE ? NOT_WORKING : NOTHING;
}

/* Its users log in as all others do (X125). */
static enum lack mobile(struct view *view)
{
    const struct cs_world *w = view->w;
    enum lack why = any_works(view);
    if (why != NOTHING) {
        return why;
    }
    int copy = cs_copy_on(w, view->component, view->machine);
    int manager = cs_manager_at(w, cs_copy_manager(w, copy), view->machine);
    /* without a Management Server, it stops working in this instant */
    return manager == CS_NONE || cs_identity_works_on(w, manager) ? NOTHING : NO_IDENTITY;
}

/* What IIS hosts on each node: the one beside a Management Server that works counts. */
static enum lack beside_manager(struct view *view)
{
    const struct cs_world *w = view->w;
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    enum lack why = NO_ACTIVE_MANAGER;
    for (int i = manager == CS_NONE ? 0 : w->first_copy[manager];
         manager != CS_NONE && i < w->first_copy[manager + 1]; i++) {
        int machine = cs_copy_machine(w, i);
        int copy = cs_copy_works(w, i) ? cs_copy_on(w, view->component, machine) : CS_NONE;
        if (!cs_copy_works(w, i)) {
            continue;
        }
        view->machine = machine;
        why = copy == CS_NONE || !cs_copy_works(w, copy) ? NOT_WORKING : WRONG_ADDRESS;
        if (why == WRONG_ADDRESS &&
            cs_registered_leads_to(w, w->design->components[view->component].type, machine,
                                   machine)) {
            return NOTHING;
        }
    }
    return why;
}

bool cs_component_serves(const struct cs_world *w, int component)
{
    struct view view = {.w = w, .component = component, .machine = CS_NONE};
    const unsigned needs = cs_component_types[w->design->components[component].type].needs;
    return ((needs & CS_NEEDS_IIS) != 0 ? beside_manager(&view) : logging(&view)) == NOTHING;
}

void cs_clients_note_addresses(struct cs_world *w)
{
    struct view view = {.w = w, .component = cs_component_of_type(w, CS_C_SERVICE_CHANNEL)};
    /* An address that serves nobody leads nowhere, but is not wrong. */
    if (view.component != CS_NONE && w->g->n_unserving == 0 &&
        beside_manager(&view) == WRONG_ADDRESS) {
        cs_because(&w->kernel, 0);
        cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                      .subject = w->names.component[view.component],
                                      .what = CS_NOTE_WRONG_ADDRESS,
                                      .rule = "X30, X72"});
    }
}

static enum lack trusted(struct view *view)
{
    const struct cs_world *w = view->w;
    int copy = own_copy(view);
    view->machine = cs_manager_at(w, cs_copy_manager(w, copy), cs_copy_machine(w, copy));
    return view->machine != CS_NONE && cs_copy_works(w, copy) ? NOTHING : NO_MANAGER;
}

/* How each finds out what it misses, and what news may make a difference to it besides machines,
 * people and the component that sees it. */
static const struct {
    missing *find;
    unsigned heeds;
} looks[CS_CLIENT_TYPES] = {
    [CS_CLIENT_LOG_IN] = {log_in, CS_NEWS_NAMES | CS_NEWS_MANAGER | CS_NEWS_SERVICES},
    [CS_CLIENT_EXTERNAL_LOG_IN] = {external_log_in,
                                   CS_NEWS_NAMES | CS_NEWS_MANAGER | CS_NEWS_SERVICES},
    [CS_CLIENT_VIDEO] = {video, CS_NEWS_RECORDING},
    [CS_CLIENT_ALARMS] = {alarms, CS_NEWS_NAMES | CS_NEWS_SERVICES},
    [CS_CLIENT_CONFIGURATION] = {configuration, CS_NEWS_NAMES | CS_NEWS_MANAGER | CS_NEWS_SERVICES},
    [CS_CLIENT_LOGGING] = {logging, CS_NEWS_NAMES},
    [CS_CLIENT_SYSTEM_MONITOR] = {any_works, 0},
    [CS_CLIENT_REPORTS] = {beside_manager, CS_NEWS_NAMES | CS_NEWS_MANAGER},
    [CS_CLIENT_API] = {beside_manager, CS_NEWS_NAMES | CS_NEWS_MANAGER},
    [CS_CLIENT_MOBILE] = {mobile, CS_NEWS_NAMES | CS_NEWS_MANAGER | CS_NEWS_SERVICES},
    [CS_CLIENT_RECORDING] = {recording, CS_NEWS_STANDBY},
    [CS_CLIENT_TRUSTED] = {trusted, CS_NEWS_NAMES | CS_NEWS_MANAGER},
};

static enum lack missing_for(const struct cs_world *w, int client, const char **where)
{
    struct view view = {.w = w, .component = w->clients[client].component, .machine = CS_NONE};
    enum lack why = looks[w->clients[client].type].find(&view);
    *where = view.machine == CS_NONE ? NULL : cs_machine_name(w, view.machine);
    return why;
}

const char *cs_client_missing(const struct cs_world *w, int client, const char **where)
{
    return texts[missing_for(w, client, where)];
}

bool cs_cameras_lack_video(const struct cs_world *w, int client, int recorder)
{
    const int from = cs_copy_machine(w, w->first_copy[w->clients[client].component]);
    const int end = recorder == CS_NONE ? w->design->n_components : recorder + 1;
    bool lacks = w->client_runs[client].lacks != NOTHING;
    for (int i = recorder == CS_NONE ? 0 : recorder; !lacks && i < end; i++) {
        int machine = CS_NONE;
        lacks = w->design->components[i].type == CS_C_RECORDING_SERVER &&
                find_video(w, i, from, &machine) != NOTHING;
    }
    return lacks;
}

/* Whether the component's cameras are recorded, but on a machine that `from` doesn't reach. */
static bool is_unreached(const struct cs_world *w, int component, int from)
{
    int machine = CS_NONE;
    return w->design->components[component].type == CS_C_RECORDING_SERVER &&
           find_video(w, component, from, &machine) != NOTHING &&
           find_video(w, component, CS_NONE, &machine) == NOTHING;
}

/* After their number, for results that count cameras. */
static void name_unreached(struct cs_world *w, int client, int from)
{
    for (int i = 0; w->design->xprotect.counts_cameras && i < w->design->n_components; i++) {
        if (is_unreached(w, i, from)) {
            cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                          .subject = w->names.client[client],
                                          .object = w->names.component[i],
                                          .what = "out of reach",
                                          .rule = "X41"});
        }
    }
}

/* Tells from how many recording servers an operator who has video gets none, although they record.
 * `only`: the one component that has changed; CS_NONE: anything may have. */
static void look_at_reach(struct cs_world *w, int client, int only)
{
    struct cs_client_run *run = &w->client_runs[client];
    int from = cs_copy_machine(w, w->first_copy[w->clients[client].component]);
    if (only != CS_NONE && run->unreached == 0 &&
        w->design->components[only].type == CS_C_RECORDING_SERVER &&
        cs_standby_of(w, only) == CS_NONE && !is_unreached(w, only, from)) {
        return; /* the usual case costs no look at all others */
    }
    int count = 0;
    for (int i = 0; run->lacks == NOTHING && i < w->design->n_components; i++) {
        count += is_unreached(w, i, from);
    }
    if (count != run->unreached && w->kernel.state->seq != 0) {
        run->unreached = count;
        cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                      .subject = w->names.client[client],
                                      .what = "recording servers out of reach",
                                      .rule = "X41",
                                      .value = count,
                                      .has_value = true});
        if (count > 0) {
            name_unreached(w, client, from);
        }
    }
}

/* Tells what the client lacks, if that has changed; true if it has. */
static bool look_at_client(struct cs_world *w, int client)
{
    const char *where = NULL;
    enum lack why = missing_for(w, client, &where);
    struct cs_client_run *run = &w->client_runs[client];
    if (why == run->lacks) {
        return false;
    }
    bool worked = run->lacks == NOTHING;
    run->lacks = (uint8_t)why;
    if (w->kernel.state->seq != 0) { /* the run has begun */
        cs_tell(w, (struct cs_record){.kind = CS_KIND_WORK,
                                      .subject = w->names.client[client],
                                      .object = where,
                                      .from = worked ? "working" : "not working",
                                      .to = why == NOTHING ? "working" : "not working",
                                      .what = why == NOTHING ? "all is there" : texts[why]});
    }
    return true;
}

/* Those from `first` up to `end`, of which none is a recording. */
static void look_at_clients(struct cs_world *w, unsigned news, int first, int end, uint64_t cause)
{
    bool all = (news & (CS_NEWS_MACHINES | CS_NEWS_PEOPLE)) != 0;
    for (int i = first; i < end; i++) {
        if (!all && (looks[w->clients[i].type].heeds & news) == 0 &&
            !cs_set_has(w->stale, w->clients[i].component)) {
            continue;
        }
        cs_because(&w->kernel, cause);
        bool changed = look_at_client(w, i);
        if (w->clients[i].type == CS_CLIENT_VIDEO && (!w->outages_only || w->watches_cameras)) {
            cs_because(&w->kernel, cause);
            look_at_reach(w, i, all || changed || w->g->stale < 0 ? CS_NONE : w->g->stale);
        }
    }
}

/* A recording server on a computer of its own that runs needs nothing but its cameras. */
static void look_at_recordings(struct cs_world *w, unsigned news, uint64_t cause)
{
    bool all = (news & (CS_NEWS_MACHINES | CS_NEWS_PEOPLE)) != 0;
    bool heeds = all || (news & looks[CS_CLIENT_RECORDING].heeds) != 0;
    bool each = all && (cs_cameras_look(w) || w->eager);
    for (int word = 0; word < w->set_words; word++) {
        uint64_t others = each ? ~(uint64_t)0 : w->away[word] | ~w->lone_recorders[word];
        for (uint64_t due = w->recorders[word] & (w->stale[word] | (heeds ? others : 0));
             due != 0;) {
            cs_because(&w->kernel, cause);
            (void)look_at_client(w, w->first_client[cs_set_take(&due, word)]);
        }
    }
}

void cs_clients_look(struct cs_world *w, unsigned news)
{
    uint64_t cause = w->kernel.state->cause;
    look_at_clients(w, news, 0, w->recordings_from, cause);
    look_at_recordings(w, news, cause);
    look_at_clients(w, news, w->recordings_to, w->n_clients, cause);
    cs_because(&w->kernel, cause);
}
