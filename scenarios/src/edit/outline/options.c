/* The questions of `clustersim init design`, and what can be answered. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/check/versions.h"
#include "scenarios/src/edit/outline/choices.h"
#include "sim/base/spelling.h"

const char *const cs_outline_witnesses[] = {"disk", "file-share", "cloud", "none"};
const char *const cs_outline_heartbeats[] = {"separate", "shared"};
const char *const cs_outline_databases[] = {"cluster", "outside", "none", "availability-group",
                                            "pair"};
const char *const cs_outline_templates[] = {"generic", "sql", "xprotect", "guide",
                                            CS_OUTLINE_PAIR_TEMPLATE};
const char *const cs_outline_storages[] = {"direct", "iscsi", "mpio"};

void cs_outline_init(struct cs_outline *outline,
                     void (*add_word)(struct cs_text *out, const char *word))
{
    *outline = (struct cs_outline){
        .places = 1,
        .sites = 1,
        .witness_in = CS_OUTLINE_C,
        .options = "",
        .add_word = add_word,
        .mobile = CS_OUTLINE_UNSAID,
        .database = CS_OUTLINE_UNSAID,
        .recorders = CS_OUTLINE_UNSAID,
        .failover_recorders = CS_OUTLINE_UNSAID,
    };
}

/* ---- Names ---- */

/* Names of computers: letters, digits and hyphens, so that they need no quotes anywhere. */
static bool is_name(const char *name)
{
    size_t length = strlen(name);
    bool fits = length > 0 && length <= CS_OUTLINE_NAME && name[0] != '-' &&
                name[length - 1] != '-';
    for (const char *c = name; fits && *c != '\0'; c++) {
        fits = isalnum((unsigned char)*c) || *c == '-';
    }
    return fits;
}

const char *cs_outline_name_fault(struct cs_arena *arena, const char *name)
{
    return is_name(name)
               ? nullptr
               : cs_arena_printf(arena,
                                 "found \"%s\", expected a computer name of 1 to %d letters, "
                                 "digits and inner hyphens",
                                 name, CS_OUTLINE_NAME);
}

static const char *take_name(struct cs_arena *arena, struct cs_outline *outline, const char *answer)
{
    outline->name = cs_arena_printf(arena, "%s", answer);
    const struct cs_outline *as_is = outline->own.as_is;
    return is_name(answer) || (as_is != nullptr && cs_same_name(as_is->name, answer))
               ? nullptr
               : cs_arena_printf(arena,
                                 "found \"%s\", expected a cluster name of 1 to %d "
                                 "letters, digits and inner hyphens",
                                 answer, CS_OUTLINE_NAME);
}

static const char *take_node(struct cs_arena *arena, struct cs_outline *outline, const char *name)
{
    const struct cs_outline *as_is = outline->own.as_is;
    bool exists = false;
    for (int i = 0; as_is != nullptr && i < as_is->n_nodes; i++) {
        exists |= cs_same_name(as_is->nodes[i], name);
    }
    if (!exists && !is_name(name)) {
        return cs_outline_name_fault(arena, name);
    }
    if (!exists && cs_compare_names(outline->name, name) == 0) {
        return cs_arena_printf(arena, "%s is the name of the %s: choose another name for the node",
                               name, outline->pair ? "pair" : "cluster");
    }
    for (int i = 0; i < outline->n_nodes; i++) {
        if (cs_compare_names(outline->nodes[i], name) == 0) {
            return cs_arena_printf(arena, "%s is given twice: each node needs its own name", name);
        }
    }
    if (outline->n_nodes == CS_NODES_MAX) {
        return cs_arena_printf(arena, "a cluster has at most %d nodes", CS_NODES_MAX);
    }
    outline->nodes[outline->n_nodes++] = name;
    return nullptr;
}

/* Splits the answer at its commas. */
static const char *take_nodes(struct cs_arena *arena, struct cs_outline *outline,
                              const char *answer)
{
    char *rest = cs_arena_printf(arena, "%s", answer);
    outline->n_nodes = 0;
    while (rest != nullptr) {
        char *comma = strchr(rest, ',');
        if (comma != nullptr) {
            *comma = '\0';
        }
        cs_spelling_fold(rest); /* "A, B" */
        const char *wrong = take_node(arena, outline, rest);
        if (wrong != nullptr) {
            return wrong;
        }
        rest = comma != nullptr ? comma + 1 : nullptr;
    }
    return nullptr;
}

static const char *take_title(struct cs_arena *arena, struct cs_outline *outline,
                              const char *answer)
{
    (void)arena;
    outline->title = answer;
    return answer[0] == '\0' ? "expected a title, such as Airport" : nullptr;
}

/* ---- The cluster ---- */

static const char *take_windows(struct cs_arena *arena, struct cs_outline *outline,
                                const char *answer)
{
    enum { NODES_2008_R2 = 16 };
    const char *versions[CS_WINDOWS];
    for (size_t i = 0; i < CS_WINDOWS; i++) {
        versions[i] = cs_windows_name((enum cs_windows)i);
    }
    const char *wrong = cs_outline_choose(arena, versions, CS_WINDOWS, answer, &outline->windows);
    bool many = wrong == nullptr && outline->windows == CS_WIN_2008_R2 &&
                outline->n_nodes > NODES_2008_R2;
    return many ? "a cluster of Windows Server 2008 R2 has at most 16 nodes" : wrong;
}

static const char *take_witness(struct cs_arena *arena, struct cs_outline *outline,
                                const char *answer)
{
    const char *wrong = cs_outline_choose(arena, cs_outline_witnesses, CS_LEN(cs_outline_witnesses),
                                          answer, &outline->witness);
    if (wrong == nullptr && cs_outline_is_single(outline) &&
        outline->witness != CS_OUTLINE_NO_WITNESS) {
        return "a single server has no witness: choose none, or two nodes";
    }
    bool cloud = wrong == nullptr && outline->witness == CS_OUTLINE_CLOUD;
    return cloud && outline->windows < CS_WIN_2016
               ? "a cloud witness requires Windows Server 2016 or later"
               : wrong;
}

static const char *take_heartbeat(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    const char *wrong = cs_outline_choose(
        arena, cs_outline_heartbeats, CS_LEN(cs_outline_heartbeats), answer, &outline->heartbeat);
    return wrong == nullptr && cs_outline_is_single(outline) &&
                   outline->heartbeat == CS_OUTLINE_SEPARATE
               ? "a single server sends no heartbeats: choose two nodes"
               : wrong;
}

/* ---- What runs on it ---- */

static const char *take_database(struct cs_arena *arena, struct cs_outline *outline,
                                 const char *answer)
{
    const char *wrong = cs_outline_choose(arena, cs_outline_databases, CS_LEN(cs_outline_databases),
                                          answer, &outline->database);
    return wrong == nullptr && cs_outline_is_single(outline) &&
                   outline->database != CS_OUTLINE_OUTSIDE
               ? "a single server runs SQL Server itself, outside a cluster: choose outside, or "
                 "two nodes"
               : wrong;
}

static const char *take_recorders(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    return cs_outline_count(arena, 0, CS_OUTLINE_RECORDERS, answer, &outline->recorders);
}

static const char *take_failover_recorders(struct cs_arena *arena, struct cs_outline *outline,
                                           const char *answer)
{
    return cs_outline_count(arena, 0, CS_OUTLINE_FAILOVER_RECORDERS, answer,
                            &outline->failover_recorders);
}

static const char *take_mobile(struct cs_arena *arena, struct cs_outline *outline,
                               const char *answer)
{
    bool has = false;
    const char *wrong = cs_outline_yes(arena, answer, &has);
    outline->mobile = has;
    return wrong;
}

static const char *pair_misfit(const struct cs_outline *outline)
{
    if (outline->n_nodes != CS_PAIR_NODES) {
        return "failover-pair has exactly two nodes: choose two names, such as --nodes MS1,MS2";
    }
    if (outline->sites > 1) {
        return "failover-pair needs one subnet for its virtual address: choose --rooms 2 instead "
               "of --sites";
    }
    if (outline->witness != CS_OUTLINE_NO_WITNESS) {
        return "failover-pair has no witness: leave out --witness";
    }
    return outline->database != CS_OUTLINE_ON_PAIR && outline->database != CS_OUTLINE_OUTSIDE
               ? "failover-pair mirrors SQL Server itself: leave out --sql, or choose --sql outside"
               : nullptr;
}

/* Whether an existing design keeps its software, which needn't be what `init` would choose. */
static bool is_as_it_was(const struct cs_outline *outline)
{
    const struct cs_outline *as_is = outline->own.as_is;
    return as_is != nullptr && as_is->roles == outline->roles && as_is->pair == outline->pair &&
           as_is->database == outline->database && as_is->windows == outline->windows &&
           cs_outline_is_single(as_is) == cs_outline_is_single(outline);
}

/* What the roles cannot have, or must have, of what was chosen before; NULL: all is well. */
static const char *misfit(const struct cs_outline *outline)
{
    bool servers = outline->recorders > 0 || outline->failover_recorders > 0 || outline->mobile > 0;
    const bool is_new = !is_as_it_was(outline);
    if (outline->pair && pair_misfit(outline) != nullptr) {
        return pair_misfit(outline);
    }
    if (!outline->pair && outline->database == CS_OUTLINE_ON_PAIR) {
        return "only failover-pair has SQL Server on a pair: choose that, or change --sql";
    }
    if (outline->recovery_site &&
        (outline->sites != 2 || outline->database != CS_OUTLINE_REPLICATED)) {
        return "--recovery-site has an availability group in two sites: leave out --sites and "
               "--sql";
    }
    if (is_new && cs_outline_is_single(outline) && outline->roles != CS_OUTLINE_XPROTECT) {
        return "a failover cluster needs at least two nodes, such as N1,N2; for a single server "
               "choose xprotect or guide";
    }
    switch (outline->roles) {
    case CS_OUTLINE_GENERIC:
        return outline->database != CS_OUTLINE_NO_SQL
                   ? "generic has no SQL Server: choose sql or xprotect"
               : servers ? "generic has no recording and mobile servers: choose xprotect"
                         : nullptr;
    case CS_OUTLINE_SQL:
        return is_new && outline->database != CS_OUTLINE_IN_CLUSTER &&
                       outline->database != CS_OUTLINE_REPLICATED
                   ? "sql runs SQL Server in the cluster: choose --sql cluster"
               : servers ? "sql has no recording and mobile servers: choose xprotect"
                         : nullptr;
    default:
        return is_new && outline->windows < CS_WIN_2016
                   ? "xprotect requires Windows Server 2016 or later (guide, page 7)"
               : is_new && outline->database == CS_OUTLINE_NO_SQL
                   ? "xprotect requires SQL Server: choose --sql cluster or --sql outside"
               : outline->failover_recorders + outline->hot_standbys > outline->recorders
                   ? "each failover recording server replaces one recording server: increase "
                     "--recording-servers"
               : outline->recorders + cs_outline_standbys(outline) +
                           cs_outline_more_workstations(outline) >
                       CS_OUTLINE_RECORDERS
                   ? "a design has room for 250 recording servers and failover recording servers "
                     "together: choose fewer"
                   : nullptr;
    }
}

/* A disk is in one of the two places, or fails with their mirror. */
static const char *usual_witness(const struct cs_outline *outline)
{
    bool has_majority = outline->places == CS_OUTLINE_PLACES && outline->n_nodes % 2 == 1;
    return !cs_outline_is_cluster(outline) || has_majority                     ? "none"
           : outline->places > 1 || outline->database == CS_OUTLINE_REPLICATED ? "file-share"
                                                                               : "disk";
}

static const char *usual_name(const struct cs_outline *outline)
{
    return outline->pair ? "VMS" : "CLUSTER";
}

/* The dialogue learns of a pair late, and takes back what was only usual for a cluster. */
static void make_pair(struct cs_outline *outline)
{
    const struct cs_outline before = *outline;
    outline->pair = true;
    outline->roles = CS_OUTLINE_XPROTECT;
    outline->database = outline->database == CS_OUTLINE_UNSAID ? CS_OUTLINE_ON_PAIR
                                                               : outline->database;
    outline->heartbeat = before.pair ? outline->heartbeat : CS_OUTLINE_SHARED;
    if (strcmp(cs_outline_witnesses[outline->witness], usual_witness(&before)) == 0) {
        outline->witness = CS_OUTLINE_NO_WITNESS;
    }
    if (strcmp(outline->name, usual_name(&before)) == 0) {
        outline->name = usual_name(outline);
    }
}

/* Sets what was not chosen to what is usual with the roles. */
static void complete(struct cs_outline *outline)
{
    enum { GUIDE = CS_OUTLINE_XPROTECT + 1, PAIR };
    if (outline->roles == PAIR) {
        make_pair(outline);
    }
    outline->complete = outline->roles == GUIDE;
    if (outline->complete) {
        outline->roles = CS_OUTLINE_XPROTECT;
    }
    outline->mobile = outline->mobile == CS_OUTLINE_UNSAID ? outline->complete : outline->mobile;
    if (cs_outline_is_single(outline)) {
        outline->database = CS_OUTLINE_OUTSIDE;
    } else if (outline->database == CS_OUTLINE_UNSAID) {
        outline->database = outline->roles == CS_OUTLINE_GENERIC ? CS_OUTLINE_NO_SQL
                                                                 : CS_OUTLINE_IN_CLUSTER;
    }
    if (outline->recorders == CS_OUTLINE_UNSAID) {
        outline->recorders = outline->complete ? 2 : outline->roles == CS_OUTLINE_XPROTECT ? 1 : 0;
    }
    if (outline->failover_recorders == CS_OUTLINE_UNSAID) {
        outline->has_usual_standby = outline->complete && outline->recorders > 0;
        outline->failover_recorders = outline->has_usual_standby;
    }
    if (outline->complete && cs_outline_has_storage(outline)) {
        outline->storage = CS_OUTLINE_ISCSI;
    }
}

const char *cs_outline_adopt(struct cs_arena *arena, struct cs_outline *outline,
                             const struct cs_outline *tried)
{
    const char *wrong = misfit(tried);
    for (int i = -1; wrong == nullptr && tried->own.as_is == nullptr && i < tried->n_nodes; i++) {
        const char *taken = cs_outline_taken(arena, tried, i < 0 ? tried->name : tried->nodes[i]);
        if (taken != nullptr) {
            wrong = cs_arena_printf(arena,
                                    "the design already has a computer or role %s: choose another "
                                    "name for the cluster or node",
                                    taken);
        }
    }
    if (wrong == nullptr) {
        *outline = *tried;
    }
    return wrong;
}

static const char *take_roles(struct cs_arena *arena, struct cs_outline *outline,
                              const char *answer)
{
    struct cs_outline tried = *outline;
    const char *wrong = cs_outline_choose(arena, cs_outline_templates, CS_LEN(cs_outline_templates),
                                          answer, &tried.roles);
    complete(&tried);
    return wrong != nullptr ? wrong : cs_outline_adopt(arena, outline, &tried);
}

/* The dialogue asks for them when it knows the roles. */
static const char *take_recorders_later(struct cs_arena *arena, struct cs_outline *outline,
                                        const char *answer)
{
    struct cs_outline tried = *outline;
    const char *wrong = take_recorders(arena, &tried, answer);
    tried.failover_recorders = tried.recorders > 0 ? tried.failover_recorders : 0;
    tried.options = cs_arena_printf(arena, "%s --recording-servers %d", tried.options,
                                    tried.recorders);
    if (wrong != nullptr || tried.recorders == outline->recorders) {
        return wrong;
    }
    return cs_outline_adopt(arena, outline, &tried);
}

static const char *take_pool(struct cs_arena *arena, struct cs_outline *outline, const char *answer)
{
    struct cs_outline tried = *outline;
    const int reserved = outline->has_usual_standby ? 0 : outline->failover_recorders;
    const char *wrong = cs_outline_count(
        arena, 0, CS_OUTLINE_FAILOVER_RECORDERS - reserved - outline->hot_standbys, answer,
        &tried.pool);
    tried.failover_recorders = tried.pool > 0 ? reserved : outline->failover_recorders;
    if (wrong == nullptr && tried.pool > 0 && tried.recorders == 0) {
        return "a pool requires a recording server: choose --template xprotect with at least one";
    }
    return wrong != nullptr ? wrong : cs_outline_adopt(arena, outline, &tried);
}

static const char needs_recorder[] = "this requires a recording server: choose --template xprotect "
                                     "with at least one";

static const char *take_hot_standbys(struct cs_arena *arena, struct cs_outline *outline,
                                     const char *answer)
{
    struct cs_outline tried = *outline;
    int most = CS_OUTLINE_FAILOVER_RECORDERS - outline->failover_recorders;
    const char *wrong = cs_outline_count(arena, 0, most, answer, &tried.hot_standbys);
    return wrong != nullptr ? wrong
           : tried.hot_standbys > 0 && tried.recorders == 0
               ? needs_recorder
               : cs_outline_adopt(arena, outline, &tried);
}

static const char *take_failover_groups(struct cs_arena *arena, struct cs_outline *outline,
                                        const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->failover_groups);
    return outline->failover_groups && outline->pool == 0
               ? "failover groups need servers: add --standby-pool"
               : wrong;
}

static const char *take_camera_count(struct cs_arena *arena, struct cs_outline *outline,
                                     const char *answer)
{
    enum { MOST = 100000 };
    const char *wrong = cs_outline_count(arena, 0, MOST, answer, &outline->camera_count);
    return wrong == nullptr && outline->camera_count > 0 && outline->recorders == 0 ? needs_recorder
                                                                                    : wrong;
}

/* Sizes are about the servers and places of the table, so they are applied after it. */
static bool awaits_table(const struct cs_outline *outline)
{
    return outline->has_table && outline->own.as_is == nullptr;
}

static const char *take_edge_storage(struct cs_arena *arena, struct cs_outline *outline,
                                     const char *answer)
{
    if (awaits_table(outline)) {
        return nullptr;
    }
    const int number = (int)strspn(answer, "0123456789., ");
    if (number > 0 && strcmp(answer + number, "M") == 0) {
        return cs_arena_printf(arena, "\"%s\" can be read in two ways. Use %.*smin or %.*sMB",
                               answer, number, answer, number, answer);
    }
    outline->edge_storage = strcmp(answer, "none") == 0 ? nullptr
                                                        : cs_arena_printf(arena, "%s", answer);
    return outline->edge_storage == nullptr ? nullptr
           : outline->recorders == 0        ? needs_recorder
           : outline->own.as_is != nullptr  ? nullptr
                                            : cs_outline_fault(arena, outline, nullptr);
}

const char *const cs_capacity_options[CS_CAPACITIES] = {
    "bit-rate", "recorded-share", "standby-storage", "standby-intake", "merge-rate", "bandwidth"};
const char *const cs_capacity_members[CS_CAPACITIES] = {
    "BitRate", "RecordedShare", "VideoStorage", "MaxIntake", "MergeRate", "Bandwidth"};

static const char *take_capacity(struct cs_arena *arena, struct cs_outline *outline,
                                 const char *answer, int which)
{
    if (which >= CS_STANDBY_STORAGE && awaits_table(outline)) {
        return nullptr;
    }
    outline->capacities[which] = strcmp(answer, "none") == 0 ? nullptr
                                                             : cs_arena_printf(arena, "%s", answer);
    if (outline->capacities[which] == nullptr) {
        return nullptr;
    }
    return outline->recorders == 0 ? needs_recorder
           : which == CS_BANDWIDTH && (outline->places == 1 || outline->place_type > CS_DOMAIN_ROOM)
               ? "a link needs two places: add --rooms 2 or --sites 2"
           : which >= CS_STANDBY_STORAGE && which < CS_BANDWIDTH &&
                   cs_outline_standbys(outline) == 0
               ? "the design has no standby: add --standby-pool 1"
           : outline->own.as_is != nullptr ? nullptr
                                           : cs_outline_fault(arena, outline, nullptr);
}

#define TAKE_CAPACITY(name, which)                                                                 \
    static const char *name(struct cs_arena *arena, struct cs_outline *outline,                    \
                            const char *answer)                                                    \
    {                                                                                              \
        return take_capacity(arena, outline, answer, which);                                       \
    }
TAKE_CAPACITY(take_bit_rate, CS_BIT_RATE)
TAKE_CAPACITY(take_recorded_share, CS_RECORDED_SHARE)
TAKE_CAPACITY(take_standby_storage, CS_STANDBY_STORAGE)
TAKE_CAPACITY(take_standby_intake, CS_STANDBY_INTAKE)
TAKE_CAPACITY(take_merge_rate, CS_MERGE_RATE)
TAKE_CAPACITY(take_bandwidth, CS_BANDWIDTH)

static const char *take_xprotect_version(struct cs_arena *arena, struct cs_outline *outline,
                                         const char *answer)
{
    enum { OLDEST = 2017, NEWEST = 2099, RELEASES = 3 };
    const int release = cs_xprotect_release(answer), year = release / 10, number = release % 10;
    if (year < OLDEST || year > NEWEST || number < 1 || number > RELEASES ||
        strlen(answer) > strlen("2025 R2") || strpbrk(answer, "Rr") == nullptr) {
        return cs_arena_printf(
            arena, "found \"%s\", expected a year and a release, such as \"2025 R2\"", answer);
    }
    outline->xprotect_version = cs_arena_printf(arena, "%d R%d", year, number);
    while (!outline->states_windows &&
           cs_months_after_xprotect(&cs_windows_releases[outline->windows], answer) > 0) {
        outline->windows--;
    }
    return outline->roles == CS_OUTLINE_XPROTECT
               ? nullptr
               : "the design has no XProtect: choose --template xprotect";
}

static const char *take_sql_version(struct cs_arena *arena, struct cs_outline *outline,
                                    const char *answer)
{
    const struct cs_release *offered = cs_sql_releases + 1; /* 2008 has no availability groups */
    const char *versions[CS_SQL_RELEASES - 1];
    for (size_t k = 0; k < CS_LEN(versions); k++) {
        versions[k] = offered[k].name;
    }
    int i = 0;
    const char *wrong = cs_outline_choose(arena, versions, CS_LEN(versions), answer, &i);
    if (wrong != nullptr) {
        return wrong;
    }
    if (outline->roles == CS_OUTLINE_GENERIC) {
        return "generic has no SQL Server: choose --template sql or xprotect";
    }
    const struct cs_release runs_on = offered[i];
    if (!outline->states_windows && !cs_runs_on(&runs_on, (enum cs_windows)outline->windows)) {
        outline->windows = outline->windows > (int)runs_on.newest ? (int)runs_on.newest
                                                                  : (int)runs_on.oldest;
    }
    if (!cs_runs_on(&runs_on, (enum cs_windows)outline->windows)) {
        return cs_arena_printf(arena,
                               "SQL Server %s runs on Windows Server %s to %s: choose another "
                               "version, or change --windows",
                               answer, cs_windows_name(runs_on.oldest),
                               cs_windows_name(runs_on.newest));
    }
    outline->sql_version = versions[i];
    return nullptr;
}

static const char *take_storage(struct cs_arena *arena, struct cs_outline *outline,
                                const char *answer)
{
    const char *wrong = cs_outline_choose(arena, cs_outline_storages, CS_LEN(cs_outline_storages),
                                          answer, &outline->storage);
    return wrong == nullptr && outline->storage != CS_OUTLINE_DIRECT &&
                   !cs_outline_has_storage(outline)
               ? cs_arena_printf(arena, "%s requires shared storage: %s", answer,
                                 outline->pair
                                     ? cs_outline_storage_hint(outline)
                                     : "choose a disk witness, or SQL Server in the cluster")
               : wrong;
}

static const char *take_controllers(struct cs_arena *arena, struct cs_outline *outline,
                                    const char *answer)
{
    const char *wrong = cs_outline_count(arena, 0, CS_OUTLINE_CONTROLLERS, answer,
                                         &outline->controllers);
    return wrong == nullptr && outline->controllers > 0 && !cs_outline_has_storage(outline)
               ? cs_arena_printf(arena, "controllers require shared storage: %s",
                                 cs_outline_storage_hint(outline))
               : wrong;
}

/* ---- What is asked, and what is usual ---- */

static bool is_detailed(const struct cs_outline *outline)
{
    return outline->detailed;
}

static bool may_have_sites(const struct cs_outline *outline)
{
    return outline->detailed && cs_outline_is_cluster(outline);
}

static bool may_have_rooms(const struct cs_outline *outline)
{
    return outline->detailed && outline->places == 1;
}

static bool may_have_ha(const struct cs_outline *outline)
{
    return outline->hosts > 1;
}

static bool may_have_recorders(const struct cs_outline *outline)
{
    return outline->detailed && outline->roles == CS_OUTLINE_XPROTECT;
}

static bool may_have_cameras(const struct cs_outline *outline)
{
    return outline->detailed && outline->recorders > 0;
}

static bool may_have_mirror(const struct cs_outline *outline)
{
    return outline->detailed && cs_outline_has_storage(outline);
}

static bool may_place_witness(const struct cs_outline *outline)
{
    return outline->places > 1 && (outline->witness == CS_OUTLINE_FILE_SHARE || outline->mirror);
}

static bool may_place_operators(const struct cs_outline *outline)
{
    return outline->places > 1 && outline->roles == CS_OUTLINE_XPROTECT;
}

/* With a heartbeat network across two subnets, one cable fails the addresses in both (1.3.c). */
static const char *usual_heartbeat(const struct cs_outline *outline)
{
    return !cs_outline_is_cluster(outline) || outline->sites > 1 ? "shared" : "separate";
}

static const char *usual_roles(const struct cs_outline *outline)
{
    return cs_outline_is_single(outline) ? "xprotect" : outline->recovery_site ? "sql" : "generic";
}

static const char *usual_nodes(const struct cs_outline *outline)
{
    return outline->recovery_site ? "N1,N2,N3" : "N1,N2";
}

static const char *usual_sites(const struct cs_outline *outline)
{
    return outline->recovery_site ? "2" : "1";
}

static const char *usual_database(const struct cs_outline *outline)
{
    return outline->recovery_site ? "availability-group" : nullptr;
}

static const char *usual_recorders(const struct cs_outline *outline)
{
    return !may_have_recorders(outline) ? nullptr : outline->complete ? "2" : "1";
}

static const char *usual_mirror(const struct cs_outline *outline)
{
    return outline->places > 1 && cs_outline_has_storage(outline) ? "yes" : "no";
}

static const char *usual_witness_place(const struct cs_outline *outline)
{
    return !may_place_witness(outline) ? nullptr : outline->recovery_site ? "A" : "C";
}

const struct cs_question cs_questions[CS_QUESTIONS] = {
    {"title", .take = take_title},
    {"name", "Cluster name", .take = take_name, .usual_for = usual_name},
    {"recovery-site", .take = cs_outline_take_recovery_site, .is_flag = true},
    {"nodes", "Node names, separated by commas", .take = take_nodes, .usual_for = usual_nodes},
    {"windows", "Windows Server version: 2008 R2, 2012, 2012 R2, 2016, 2019, 2022 or 2025", "2025",
     .take = take_windows},
    {nullptr, "Describe sites, rooms, hosts and redundancy: yes or no", "no",
     .take = cs_outline_take_detailed},
    {"sites", "Sites, each with its own subnet: 1 or 2", nullptr, cs_outline_take_sites,
     may_have_sites, .usual_for = usual_sites},
    {"rooms", "Server rooms: 1 to 3", "1", cs_outline_take_rooms, .is_asked = may_have_rooms},
    {"racks", .take = cs_outline_take_racks},
    {"hosts", "Virtualisation hosts, or 0 for physical servers", "0", cs_outline_take_hosts,
     .is_asked = is_detailed},
    {"hypervisor", .take = cs_outline_take_hypervisor},
    {"hypervisor-ha", "Hypervisor HA restarts virtual machines: yes or no", "no",
     cs_outline_take_hypervisor_ha, .is_asked = may_have_ha, .is_flag = true},
    {"witness", "Witness: disk, file-share, cloud or none", nullptr, take_witness,
     cs_outline_is_cluster, .usual_for = usual_witness},
    {"heartbeat", .take = take_heartbeat, .usual_for = usual_heartbeat},
    {"sql", .take = take_database, .usual_for = usual_database},
    {"recording-servers", .take = take_recorders},
    {"failover-recording-servers", .take = take_failover_recorders},
    {"mobile-server", .take = take_mobile, .is_flag = true},
    {"template", "Roles: generic, sql, xprotect, guide or failover-pair", nullptr, take_roles,
     nullptr, .usual_for = usual_roles},
    {nullptr, "Recording servers", nullptr, take_recorders_later, may_have_recorders,
     .usual_for = usual_recorders},
    {"hot-standbys", .usual = "0", .take = take_hot_standbys},
    {"standby-pool", "Failover recording servers in a pool", "0", take_pool,
     .is_asked = may_have_cameras},
    {"failover-groups", .take = take_failover_groups, .is_flag = true},
    {"cameras", .usual = "0", .take = take_camera_count},
    {"camera-network", "Separate network for the cameras: yes or no", "no", cs_outline_take_cameras,
     .is_asked = may_have_cameras, .is_flag = true},
    {"local-cameras", .take = cs_outline_take_local_cameras, .is_flag = true},
    {"virtual-recorders", .take = cs_outline_take_virtual_recorders, .is_flag = true},
    {"xprotect-product", .take = cs_outline_take_product},
    {"xprotect-version", .take = take_xprotect_version},
    {"sql-version", .take = take_sql_version},
    {"sql-edition", .take = cs_outline_take_sql_edition},
    {"domain-controllers", .usual = "0", .take = cs_outline_take_domain_controllers},
    {"support-hours", .usual = "24x7", .take = cs_outline_take_support_hours},
    {"storage", .take = take_storage},
    {"controllers", .take = take_controllers},
    {"mirror", "Mirrored storage: yes or no", nullptr, cs_outline_take_mirror, may_have_mirror,
     usual_mirror, true},
    {"witness-in", "Place of the witnesses: A, B, or C for a third place", nullptr,
     cs_outline_take_witness_in, may_place_witness, .usual_for = usual_witness_place},
    {"control-room", "Place of the control room: A, B, C, several such as A,B, or none", "none",
     cs_outline_take_control_rooms, .is_asked = may_place_operators},
    {"switches", "Switches of each network, or 0 to leave them out", "0", cs_outline_take_switches,
     .is_asked = is_detailed},
    {"routes", "Independent routes between the sites or rooms: 1 or 2", "1", cs_outline_take_routes,
     .is_asked = cs_outline_has_links},
    {"monitoring", "Monitoring of hung services: none, alert or restart", "none",
     cs_outline_take_monitoring, .is_asked = is_detailed},
    {"bit-rate", .usual = "none", .take = take_bit_rate},
    {"recorded-share", .usual = "none", .take = take_recorded_share},
    {"standby-storage", .usual = "none", .take = take_standby_storage},
    {"standby-intake", .usual = "none", .take = take_standby_intake},
    {"merge-rate", .usual = "none", .take = take_merge_rate},
    {"bandwidth", .usual = "none", .take = take_bandwidth},
    {"edge-storage", .usual = "none", .take = take_edge_storage},
};

/* ---- Answering ---- */

const char *cs_outline_usual(const struct cs_question *question, const struct cs_outline *outline)
{
    return question->usual_for != nullptr ? question->usual_for(outline) : question->usual;
}

size_t cs_question_of(const char *option)
{
    size_t i = 0;
    while (!cs_same_text(cs_questions[i].option, option)) {
        i++;
        CS_ASSERT(i < CS_QUESTIONS);
    }
    return i;
}

/* The options so far, and the one that gives this answer. */
static const char *with_option(struct cs_arena *arena, const struct cs_outline *outline,
                               const struct cs_question *question, const char *answer)
{
    struct cs_text text = {};
    bool is_on = true;
    (void)(question->is_flag ? cs_outline_yes(arena, answer, &is_on) : nullptr);
    cs_text_printf(&text, "%s --%s%s", outline->options, is_on ? "" : "no-", question->option);
    if (!question->is_flag) {
        outline->add_word(&text, answer);
    }
    return cs_text_keep(arena, &text);
}

const char *cs_outline_answer(struct cs_arena *arena, const struct cs_question *question,
                              struct cs_outline *outline, const char *answer)
{
    const char *usual = cs_outline_usual(question, outline);
    const bool is_windows = question->take == take_windows;
    bool is_usual = answer == nullptr ||
                    (!is_windows && usual != nullptr && strcmp(answer, usual) == 0);
    outline->states_windows |= answer != nullptr && is_windows;
    answer = answer != nullptr ? answer : usual;
    const char *wrong = answer == nullptr ? nullptr : question->take(arena, outline, answer);
    if (outline->complete && !outline->states_windows) {
        outline->windows = CS_WIN_2019; /* the guide's */
    }
    if (wrong == nullptr && !is_usual && question->option != nullptr) {
        outline->options = with_option(arena, outline, question, answer);
    }
    return wrong;
}

/* The defaults of one site, each a bit of `fallbacks`. Two sites fall back on them if another
 * option needs them, as --storage needs a disk. */
static const struct {
    const char *option, *answer;
} of_one_site[] = {{"witness", "disk"}, {"heartbeat", "separate"}, {"mirror", CS_OUTLINE_OFF}};

static struct cs_objection take_all(struct cs_arena *arena, struct cs_outline *outline,
                                    struct cs_answers answers, unsigned fallbacks)
{
    for (size_t k = 0; k < CS_LEN(of_one_site); k++) {
        const char **answer = &answers.to[cs_question_of(of_one_site[k].option)];
        *answer = *answer == nullptr && (fallbacks >> k & 1) != 0 ? of_one_site[k].answer : *answer;
    }
    /* What is usual for the options before these two depends on them. */
    outline->pair = cs_same_text(answers.to[cs_question_of("template")], CS_OUTLINE_PAIR_TEMPLATE);
    if (cs_same_name(answers.to[cs_question_of("sql")], "availability-group")) {
        outline->database = CS_OUTLINE_REPLICATED;
    }
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        const char *wrong = cs_questions[i].option == nullptr
                                ? nullptr
                                : cs_outline_answer(arena, &cs_questions[i], outline,
                                                    answers.to[i]);
        if (wrong != nullptr) {
            return (struct cs_objection){wrong, i};
        }
    }
    return (struct cs_objection){};
}

struct cs_objection cs_outline_answer_all(struct cs_arena *arena, struct cs_outline *outline,
                                          const struct cs_answers *answers)
{
    const struct cs_outline blank = *outline;
    const struct cs_objection objection = take_all(arena, outline, *answers, 0);
    const unsigned most = objection.text == nullptr || outline->sites == 1
                              ? 0
                              : (1U << CS_LEN(of_one_site)) - 1;
    for (unsigned fallbacks = 1; fallbacks <= most; fallbacks++) {
        *outline = blank;
        if (take_all(arena, outline, *answers, fallbacks).text == nullptr) {
            return (struct cs_objection){};
        }
    }
    return objection;
}
