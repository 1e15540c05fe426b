/* cli/init/answers.c: the questions of `clustersim init`, and what can be answered. */
#include <ctype.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/init/choices.h"

#include "scenarios/src/reader/design/targets.h"
#include "scenarios/src/reader/load.h"
#include "scenarios/src/reader/reader.h"
#include "sim/base/json_writer.h"
#include "sim/base/spelling.h"
#include "study/faults/catalogue.h"

static const char *const kinds[] = {"design", "scenario"};
static const char *const witnesses[] = {"disk", "file-share", "cloud", "none"};
static const char *const heartbeats[] = {"separate", "shared"};
static const char *const databases[] = {"cluster", "outside", "none", "availability-group"};
static const char *const roles[] = {"generic", "sql", "xprotect", "guide", CS_FIRST_PAIR_TEMPLATE};
static const char *const storages[] = {"direct", "iscsi", "mpio"};

void cs_first_init(struct cs_first *first)
{
    *first = (struct cs_first){
        .places = 1,
        .sites = 1,
        .witness_in = CS_FIRST_C,
        .options = "",
        .database = CS_FIRST_UNSAID,
        .recorders = CS_FIRST_UNSAID,
        .failover_recorders = CS_FIRST_UNSAID,
    };
}

/* ---- Names ---- */

/* Names of computers: letters, digits and hyphens, so that they need no quotes anywhere. */
static bool is_name(const char *name)
{
    size_t length = strlen(name);
    bool fits = length > 0 && length <= CS_FIRST_NAME && name[0] != '-' && name[length - 1] != '-';
    for (const char *c = name; fits && *c != '\0'; c++) {
        fits = isalnum((unsigned char)*c) || *c == '-';
    }
    return fits;
}

static const char *take_kind(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    int kind = 0;
    const char *wrong = cs_first_choose(arena, kinds, CS_LEN(kinds), answer, &kind);
    first->scenario = kind == 1;
    return wrong;
}

static const char *take_name(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    first->name = cs_arena_printf(arena, "%s", answer);
    return is_name(answer) ? NULL
                           : cs_arena_printf(arena,
                                             "found \"%s\", expected a cluster name of 1 to %d "
                                             "letters, digits and inner hyphens",
                                             answer, CS_FIRST_NAME);
}

static const char *take_node(struct cs_arena *arena, struct cs_first *first, const char *name)
{
    if (!is_name(name)) {
        return cs_arena_printf(arena,
                               "found \"%s\", expected a computer name of 1 to %d letters, "
                               "digits and inner hyphens",
                               name, CS_FIRST_NAME);
    }
    if (cs_compare_names(first->name, name) == 0) {
        return cs_arena_printf(arena, "%s is the name of the %s: choose another name for the node",
                               name, first->pair ? "pair" : "cluster");
    }
    for (int i = 0; i < first->n_nodes; i++) {
        if (cs_compare_names(first->nodes[i], name) == 0) {
            return cs_arena_printf(arena, "%s is given twice: each node needs its own name", name);
        }
    }
    if (first->n_nodes == CS_NODES_MAX) {
        return cs_arena_printf(arena, "a cluster has at most %d nodes", CS_NODES_MAX);
    }
    first->nodes[first->n_nodes++] = name;
    return NULL;
}

/* Splits the answer at its commas. */
static const char *take_nodes(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    char *rest = cs_arena_printf(arena, "%s", answer);
    first->n_nodes = 0;
    while (rest != NULL) {
        char *comma = strchr(rest, ',');
        if (comma != NULL) {
            *comma = '\0';
        }
        cs_spelling_fold(rest); /* "A, B" */
        const char *wrong = take_node(arena, first, rest);
        if (wrong != NULL) {
            return wrong;
        }
        rest = comma != NULL ? comma + 1 : NULL;
    }
    return NULL;
}

static const char *take_title(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    (void)arena;
    first->title = answer;
    return answer[0] == '\0' ? "expected a title, such as Airport" : NULL;
}

/* ---- The cluster ---- */

static const char *take_windows(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    enum { NODES_2008_R2 = 16 };
    const char *versions[CS_WINDOWS];
    for (size_t i = 0; i < CS_WINDOWS; i++) {
        versions[i] = cs_windows_name((enum cs_windows)i);
    }
    const char *wrong = cs_first_choose(arena, versions, CS_WINDOWS, answer, &first->windows);
    bool many = wrong == NULL && first->windows == CS_WIN_2008_R2 && first->n_nodes > NODES_2008_R2;
    return many ? "a cluster of Windows Server 2008 R2 has at most 16 nodes" : wrong;
}

static const char *take_witness(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_choose(arena, witnesses, CS_LEN(witnesses), answer,
                                        &first->witness);
    if (wrong == NULL && cs_first_is_single(first) && first->witness != CS_FIRST_NO_WITNESS) {
        return "a single server has no witness: choose none, or two nodes";
    }
    bool cloud = wrong == NULL && first->witness == CS_FIRST_CLOUD;
    return cloud && first->windows < CS_WIN_2016
               ? "a cloud witness requires Windows Server 2016 or later"
               : wrong;
}

static const char *take_heartbeat(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer)
{
    const char *wrong = cs_first_choose(arena, heartbeats, CS_LEN(heartbeats), answer,
                                        &first->heartbeat);
    return wrong == NULL && cs_first_is_single(first) && first->heartbeat == CS_FIRST_SEPARATE
               ? "a single server sends no heartbeats: choose two nodes"
               : wrong;
}

/* ---- What runs on it ---- */

static const char *take_database(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_choose(arena, databases, CS_LEN(databases), answer,
                                        &first->database);
    return wrong == NULL && cs_first_is_single(first) && first->database != CS_FIRST_OUTSIDE
               ? "a single server runs SQL Server itself, outside a cluster: choose outside, or "
                 "two nodes"
               : wrong;
}

static const char *take_recorders(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer)
{
    return cs_first_count(arena, 0, CS_FIRST_RECORDERS, answer, &first->recorders);
}

static const char *take_failover_recorders(struct cs_arena *arena, struct cs_first *first,
                                           const char *answer)
{
    return cs_first_count(arena, 0, CS_FIRST_FAILOVER_RECORDERS, answer,
                          &first->failover_recorders);
}

static const char *take_mobile(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    (void)arena;
    (void)answer;
    first->mobile = true;
    return NULL;
}

static const char *pair_misfit(const struct cs_first *first)
{
    if (first->n_nodes != CS_PAIR_NODES) {
        return "failover-pair has exactly two nodes: choose two names, such as --nodes MS1,MS2";
    }
    if (first->sites > 1) {
        return "failover-pair needs one subnet for its virtual address: choose --rooms 2 instead "
               "of --sites";
    }
    if (first->witness != CS_FIRST_NO_WITNESS) {
        return "failover-pair has no witness: leave out --witness";
    }
    return first->database != CS_FIRST_ON_PAIR && first->database != CS_FIRST_OUTSIDE
               ? "failover-pair mirrors SQL Server itself: leave out --sql, or choose --sql outside"
               : NULL;
}

/* What the roles cannot have, or must have, of what was chosen before; NULL: all is well. */
static const char *misfit(const struct cs_first *first)
{
    bool servers = first->recorders > 0 || first->failover_recorders > 0 || first->mobile;
    if (first->pair && pair_misfit(first) != NULL) {
        return pair_misfit(first);
    }
    if (first->recovery_site && (first->sites != 2 || first->database != CS_FIRST_REPLICATED)) {
        return "--recovery-site has an availability group in two sites: leave out --sites and "
               "--sql";
    }
    if (cs_first_is_single(first) && first->roles != CS_FIRST_XPROTECT) {
        return "a failover cluster needs at least two nodes, such as N1,N2; for a single server "
               "choose xprotect or guide";
    }
    switch (first->roles) {
    case CS_FIRST_GENERIC:
        return first->database != CS_FIRST_NO_SQL
                   ? "generic has no SQL Server: choose sql or xprotect"
               : servers ? "generic has no recording and mobile servers: choose xprotect"
                         : NULL;
    case CS_FIRST_SQL:
        return first->database != CS_FIRST_IN_CLUSTER && first->database != CS_FIRST_REPLICATED
                   ? "sql runs SQL Server in the cluster: choose --sql cluster"
               : servers ? "sql has no recording and mobile servers: choose xprotect"
                         : NULL;
    default:
        return first->windows < CS_WIN_2016
                   ? "xprotect requires Windows Server 2016 or later (guide, page 7)"
               : first->database == CS_FIRST_NO_SQL
                   ? "xprotect requires SQL Server: choose --sql cluster or --sql outside"
               : first->failover_recorders + first->hot_standbys > first->recorders
                   ? "each failover recording server replaces one recording server: increase "
                     "--recording-servers"
               : first->recorders + cs_first_standbys(first) + cs_first_more_workstations(first) >
                       CS_FIRST_RECORDERS
                   ? "a design has room for 250 recording servers and failover recording servers "
                     "together: choose fewer"
                   : NULL;
    }
}

/* A disk is in one of the two places, or fails with their mirror. */
static const char *usual_witness(const struct cs_first *first)
{
    bool has_majority = first->places == CS_FIRST_PLACES && first->n_nodes % 2 == 1;
    return !cs_first_is_cluster(first) || has_majority                   ? "none"
           : first->places > 1 || first->database == CS_FIRST_REPLICATED ? "file-share"
                                                                         : "disk";
}

static const char *usual_name(const struct cs_first *first)
{
    return first->pair ? "VMS" : "CLUSTER";
}

/* The dialogue learns of a pair late, and takes back what was only usual for a cluster. */
static void make_pair(struct cs_first *first)
{
    const struct cs_first before = *first;
    first->pair = true;
    first->roles = CS_FIRST_XPROTECT;
    first->database = first->database == CS_FIRST_UNSAID ? CS_FIRST_ON_PAIR : first->database;
    first->heartbeat = before.pair ? first->heartbeat : CS_FIRST_SHARED;
    if (strcmp(witnesses[first->witness], usual_witness(&before)) == 0) {
        first->witness = CS_FIRST_NO_WITNESS;
    }
    if (strcmp(first->name, usual_name(&before)) == 0) {
        first->name = usual_name(first);
    }
}

/* Sets what was not chosen to what is usual with the roles. */
static void complete(struct cs_first *first)
{
    enum { GUIDE = CS_FIRST_XPROTECT + 1, PAIR };
    if (first->roles == PAIR) {
        make_pair(first);
    }
    first->complete = first->roles == GUIDE;
    if (first->complete) {
        first->roles = CS_FIRST_XPROTECT;
        first->mobile = true;
    }
    if (cs_first_is_single(first)) {
        first->database = CS_FIRST_OUTSIDE;
    } else if (first->database == CS_FIRST_UNSAID) {
        first->database = first->roles == CS_FIRST_GENERIC ? CS_FIRST_NO_SQL : CS_FIRST_IN_CLUSTER;
    }
    if (first->recorders == CS_FIRST_UNSAID) {
        first->recorders = first->complete ? 2 : first->roles == CS_FIRST_XPROTECT ? 1 : 0;
    }
    if (first->failover_recorders == CS_FIRST_UNSAID) {
        first->has_usual_standby = first->complete && first->recorders > 0;
        first->failover_recorders = first->has_usual_standby;
    }
    if (first->complete && cs_first_has_storage(first)) {
        first->storage = CS_FIRST_ISCSI;
    }
}

const char *cs_first_adopt(struct cs_arena *arena, struct cs_first *first,
                           const struct cs_first *tried)
{
    const char *wrong = misfit(tried);
    for (int i = -1; wrong == NULL && i < tried->n_nodes; i++) {
        const char *taken = cs_first_taken(arena, tried, i < 0 ? tried->name : tried->nodes[i]);
        if (taken != NULL) {
            wrong = cs_arena_printf(arena,
                                    "the design already has a computer or role %s: choose another "
                                    "name for the cluster or node",
                                    taken);
        }
    }
    if (wrong == NULL) {
        *first = *tried;
    }
    return wrong;
}

static const char *take_roles(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    struct cs_first tried = *first;
    const char *wrong = cs_first_choose(arena, roles, CS_LEN(roles), answer, &tried.roles);
    complete(&tried);
    return wrong != NULL ? wrong : cs_first_adopt(arena, first, &tried);
}

/* The dialogue asks for them when it knows the roles. */
static const char *take_recorders_later(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    struct cs_first tried = *first;
    const char *wrong = take_recorders(arena, &tried, answer);
    tried.failover_recorders = tried.recorders > 0 ? tried.failover_recorders : 0;
    tried.options = cs_arena_printf(arena, "%s --recording-servers %d", tried.options,
                                    tried.recorders);
    if (wrong != NULL || tried.recorders == first->recorders) {
        return wrong;
    }
    return cs_first_adopt(arena, first, &tried);
}

static const char *take_pool(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    struct cs_first tried = *first;
    const int reserved = first->has_usual_standby ? 0 : first->failover_recorders;
    const char *wrong = cs_first_count(arena, 0,
                                       CS_FIRST_FAILOVER_RECORDERS - reserved - first->hot_standbys,
                                       answer, &tried.pool);
    tried.failover_recorders = tried.pool > 0 ? reserved : first->failover_recorders;
    if (wrong == NULL && tried.pool > 0 && tried.recorders == 0) {
        return "a pool requires a recording server: choose --template xprotect with at least one";
    }
    return wrong != NULL ? wrong : cs_first_adopt(arena, first, &tried);
}

static const char needs_recorder[] = "this requires a recording server: choose --template xprotect "
                                     "with at least one";

static const char *take_hot_standbys(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    struct cs_first tried = *first;
    int most = CS_FIRST_FAILOVER_RECORDERS - first->failover_recorders;
    const char *wrong = cs_first_count(arena, 0, most, answer, &tried.hot_standbys);
    return wrong != NULL                                    ? wrong
           : tried.hot_standbys > 0 && tried.recorders == 0 ? needs_recorder
                                                            : cs_first_adopt(arena, first, &tried);
}

static const char *take_failover_groups(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    (void)arena;
    (void)answer;
    first->failover_groups = true;
    return first->pool == 0 ? "failover groups need servers: add --standby-pool" : NULL;
}

static const char *take_camera_count(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    enum { MOST = 100000 };
    const char *wrong = cs_first_count(arena, 0, MOST, answer, &first->camera_count);
    return wrong == NULL && first->camera_count > 0 && first->recorders == 0 ? needs_recorder
                                                                             : wrong;
}

/* What is wrong with what will be written; NULL: nothing. */
static const char *check_written(struct cs_arena *arena, const struct cs_first *first)
{
    struct cs_text text = {0};
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    if (first->design != NULL) {
        cs_text_printf(&text, "{\"design\":%s,\"until\":\"1h\",\"targets\":%s}", first->design_json,
                       first->targets == NULL ? "{}" : first->targets);
    } else {
        cs_first_write_design(first, NULL, &text);
    }
    bool good = first->design != NULL
                    ? cs_scenario_read(arena, "", text.bytes, text.length, NULL, &diags) != NULL
                    : cs_design_read(arena, "", text.bytes, text.length, NULL, &diags) != NULL;
    cs_text_free(&text);
    if (good || diags.count == 0) {
        return good ? NULL : diags.environment;
    }
    const char *message = diags.kept[0].message;
    size_t length = strlen(message);
    return cs_arena_text(arena, message, length - (message[length - 1] == '.'));
}

static const char *take_edge_storage(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    first->edge_storage = strcmp(answer, "none") == 0 ? NULL : cs_arena_printf(arena, "%s", answer);
    return first->edge_storage == NULL ? NULL
           : first->recorders == 0     ? needs_recorder
                                       : check_written(arena, first);
}

static const char *take_sql_version(struct cs_arena *arena, struct cs_first *first,
                                    const char *answer)
{
    /* With the versions of Windows Server that Microsoft supports each on. */
    static const char *const versions[] = {"2012", "2014", "2016", "2017", "2019", "2022", "2025"};
    static const struct {
        enum cs_windows oldest, newest;
    } runs_on[CS_LEN(versions)] = {
        {CS_WIN_2008_R2, CS_WIN_2019}, {CS_WIN_2008_R2, CS_WIN_2019}, {CS_WIN_2012, CS_WIN_2019},
        {CS_WIN_2012, CS_WIN_2022},    {CS_WIN_2016, CS_WIN_2025},    {CS_WIN_2016, CS_WIN_2025},
        {CS_WIN_2019, CS_WIN_2025},
    };
    int i = 0;
    const char *wrong = cs_first_choose(arena, versions, CS_LEN(versions), answer, &i);
    if (wrong != NULL) {
        return wrong;
    }
    if (first->roles == CS_FIRST_GENERIC) {
        return "generic has no SQL Server: choose --template sql or xprotect";
    }
    if (first->windows < (int)runs_on[i].oldest || first->windows > (int)runs_on[i].newest) {
        return cs_arena_printf(arena,
                               "SQL Server %s runs on Windows Server %s to %s: choose another "
                               "version, or change --windows",
                               answer, cs_windows_name(runs_on[i].oldest),
                               cs_windows_name(runs_on[i].newest));
    }
    first->sql_version = versions[i];
    return NULL;
}

static const char *take_storage(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_choose(arena, storages, CS_LEN(storages), answer, &first->storage);
    return wrong == NULL && first->storage != CS_FIRST_DIRECT && !cs_first_has_storage(first)
               ? cs_arena_printf(arena, "%s requires shared storage: %s", answer,
                                 first->pair
                                     ? cs_first_storage_hint(first)
                                     : "choose a disk witness, or SQL Server in the cluster")
               : wrong;
}

static const char *take_controllers(struct cs_arena *arena, struct cs_first *first,
                                    const char *answer)
{
    const char *wrong = cs_first_count(arena, 0, CS_FIRST_CONTROLLERS, answer, &first->controllers);
    return wrong == NULL && first->controllers > 0 && !cs_first_has_storage(first)
               ? cs_arena_printf(arena, "controllers require shared storage: %s",
                                 cs_first_storage_hint(first))
               : wrong;
}

/* ---- The scenario ---- */

/* The design that the answers so far describe; NULL: it doesn't load. */
static const struct cs_design *design_of(struct cs_arena *arena, const struct cs_first *first)
{
    if (first->design != NULL) {
        return first->design;
    }
    struct cs_text text = {0};
    struct cs_diags diags;
    cs_first_write_design(first, NULL, &text);
    cs_diags_init(&diags, arena);
    const struct cs_design *design = cs_design_read(arena, "", text.bytes, text.length, NULL,
                                                    &diags);
    cs_text_free(&text);
    return design;
}

/* Takes a name of the design's suite or catalogue. `wrong` says which other answers there are. */
static const char *take_named_test(struct cs_arena *arena, struct cs_first *first,
                                   const char *answer, const char *wrong)
{
    const struct cs_design_tests tests = cs_design_tests(arena, first->tested);
    const struct cs_catalogue *catalogue = cs_catalogue_of(arena, first->tested->design);
    const char **names = CS_NEW_ARRAY(arena, const char *, catalogue->count + tests.count + 1);
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_hazard *process = catalogue->list[i].repaired_as;
        names[i] = catalogue->list[i].fault.name;
        if (cs_same_name(names[i], answer) ||
            (process != NULL && process->target != NULL && cs_same_name(process->name, answer))) {
            first->test = (struct cs_design_test){.kind = CS_TEST_CATALOGUE,
                                                  .failure = &catalogue->list[i]};
            return NULL;
        }
    }
    for (size_t i = 0; i < tests.count; i++) {
        names[catalogue->count + i] = tests.list[i].name;
        if (cs_same_name(tests.list[i].name, answer)) {
            first->test = tests.list[i];
            return NULL;
        }
    }
    const char *nearest = cs_nearest(answer, names, catalogue->count + tests.count);
    return cs_arena_printf(
        arena, "%s, a test of `init suite`, or a name from `clustersim faults`, such as \"%s\"",
        wrong, nearest == NULL ? names[0] : nearest);
}

static const char *take_fault(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    int word = 0;
    const char *wrong = cs_first_choose(arena, cs_test_words, CS_TEST_WORDS, answer, &word);
    const struct cs_design *design = first->scenario ? design_of(arena, first) : NULL;
    if (design == NULL) {
        return first->scenario ? check_written(arena, first) : wrong;
    }
    first->tested = cs_tested_of(arena, design);
    if (wrong != NULL) {
        return take_named_test(arena, first, answer, wrong);
    }
    const char *lacking = cs_test_for_word(first->tested, word, &first->test);
    return lacking != NULL ? cs_arena_printf(arena, "%s requires %s", answer, lacking) : NULL;
}

static void put_limit(struct cs_arena *arena, const struct cs_target_part *part,
                      struct cs_text *out)
{
    if (strcmp(part->member, "DataLossAfter") != 0) {
        cs_json_text(out, part->member, part->limit);
        return;
    }
    cs_json_begin(out, part->member, "[");
    for (const char *at = part->limit; *at != '\0'; at += *at == ',') {
        size_t length = strcspn(at, ",");
        cs_json_text(out, NULL, cs_arena_text(arena, at, length));
        at += length;
    }
    cs_text_puts(out, "]");
}

/* The limits as the "Targets" of a design: those of a service together. */
static const char *targets_json(struct cs_arena *arena, const struct cs_target_part *parts,
                                size_t n)
{
    struct cs_text out = {0};
    cs_json_begin(&out, NULL, "{");
    for (size_t i = 0; i < n; i++) {
        size_t first = 0;
        while (strcmp(parts[first].service, parts[i].service) != 0) {
            first++;
        }
        if (first < i) {
            continue;
        }
        cs_json_begin(&out, parts[i].service, "{");
        for (size_t k = i; k < n; k++) {
            if (strcmp(parts[k].service, parts[i].service) == 0) {
                put_limit(arena, &parts[k], &out);
            }
        }
        cs_text_puts(&out, "}");
    }
    cs_text_puts(&out, "}");
    return cs_text_keep(arena, &out);
}

/* Later targets replace earlier ones, so those for one recording server go to the end. Returns how
 * many others there are. */
static size_t put_exceptions_last(struct cs_target_part *parts, size_t count)
{
    size_t end = count;
    for (size_t i = count; i-- > 0;) {
        const struct cs_target_part part = parts[i];
        if (cs_caseless_begins(part.service, "Recording on ") ||
            cs_caseless_begins(part.service, "Recording,")) {
            end--;
            memmove(&parts[i], &parts[i + 1], (end - i) * sizeof part);
            parts[end] = part;
        }
    }
    return end;
}

/* "5m", of the main service; or "Log in=5m, 99.9%; Recording=0s". */
static const char *take_targets(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    first->targets = NULL;
    if (strcmp(answer, "none") == 0) {
        return NULL;
    }
    const char *main = cs_first_service(first);
    struct cs_target_part *parts = CS_NEW_ARRAY(arena, struct cs_target_part, strlen(answer) + 2);
    size_t n = 0;
    for (const char *at = answer; *at != '\0'; at += *at == ';') {
        size_t length = strcspn(at, ";");
        const char *target = cs_arena_text(arena, at, length);
        bool named = strchr(target, '=') != NULL;
        const char *service = named || main == NULL ? "" : main;
        const char *whole = cs_arena_printf(arena, "%s%s%s", service, named ? "" : "=", target);
        n += cs_target_parts(arena, whole, parts + n);
        at += length;
    }
    if (n == 0) {
        return "expected a target, such as 5m or Log in=5m";
    }
    const size_t general = put_exceptions_last(parts, n);
    first->targets = targets_json(arena, parts, first->has_table ? general : n);
    first->table_targets = first->has_table && general < n ? targets_json(arena, parts, n) : NULL;
    return check_written(arena, first);
}

/* ---- What is asked, and what is usual ---- */

static bool is_scenario(const struct cs_first *first)
{
    return first->scenario;
}

static bool is_detailed(const struct cs_first *first)
{
    return first->detailed;
}

static bool may_have_sites(const struct cs_first *first)
{
    return first->detailed && cs_first_is_cluster(first);
}

static bool may_have_rooms(const struct cs_first *first)
{
    return first->detailed && first->places == 1;
}

static bool may_have_ha(const struct cs_first *first)
{
    return first->hosts > 1;
}

static bool may_have_recorders(const struct cs_first *first)
{
    return first->detailed && first->roles == CS_FIRST_XPROTECT;
}

static bool may_have_cameras(const struct cs_first *first)
{
    return first->detailed && first->recorders > 0;
}

static bool may_have_mirror(const struct cs_first *first)
{
    return first->detailed && cs_first_has_storage(first);
}

static bool may_place_witness(const struct cs_first *first)
{
    return first->places > 1 && (first->witness == CS_FIRST_FILE_SHARE || first->mirror);
}

static bool may_place_operators(const struct cs_first *first)
{
    return first->places > 1 && first->roles == CS_FIRST_XPROTECT;
}

/* With a heartbeat network across two subnets, one cable fails the addresses in both (1.3.c). */
static const char *usual_heartbeat(const struct cs_first *first)
{
    return !cs_first_is_cluster(first) || first->sites > 1 ? "shared" : "separate";
}

static const char *usual_roles(const struct cs_first *first)
{
    return cs_first_is_single(first) ? "xprotect" : first->recovery_site ? "sql" : "generic";
}

static const char *usual_nodes(const struct cs_first *first)
{
    return first->recovery_site ? "N1,N2,N3" : "N1,N2";
}

static const char *usual_sites(const struct cs_first *first)
{
    return first->recovery_site ? "2" : "1";
}

static const char *usual_database(const struct cs_first *first)
{
    return first->recovery_site ? "availability-group" : NULL;
}

static const char *usual_recorders(const struct cs_first *first)
{
    return !may_have_recorders(first) ? NULL : first->complete ? "2" : "1";
}

static const char *usual_mirror(const struct cs_first *first)
{
    return first->places > 1 && cs_first_has_storage(first) ? "yes" : "no";
}

static const char *usual_witness_place(const struct cs_first *first)
{
    return !may_place_witness(first) ? NULL : first->recovery_site ? "A" : "C";
}

const struct cs_question cs_question_kind = {NULL, "Design or scenario", "scenario",
                                             .take = take_kind};

const struct cs_question cs_questions[CS_QUESTIONS] = {
    {"title", .take = take_title},
    {"name", "Cluster name", .take = take_name, .usual_for = usual_name},
    {"recovery-site", .take = cs_first_take_recovery_site},
    {"nodes", "Node names, separated by commas", .take = take_nodes, .usual_for = usual_nodes},
    {"windows", "Windows Server version: 2008 R2, 2012, 2012 R2, 2016, 2019, 2022 or 2025", "2019",
     .take = take_windows},
    {NULL, "Describe sites, rooms, hosts and redundancy: yes or no", "no",
     .take = cs_first_take_detailed},
    {"sites", "Sites, each with its own subnet: 1 or 2", NULL, cs_first_take_sites, may_have_sites,
     usual_sites},
    {"rooms", "Server rooms: 1 to 3", "1", cs_first_take_rooms, .is_asked = may_have_rooms},
    {"racks", .take = cs_first_take_racks},
    {"hosts", "Virtualisation hosts, or 0 for physical servers", "0", cs_first_take_hosts,
     .is_asked = is_detailed},
    {"hypervisor", .take = cs_first_take_hypervisor},
    {"hypervisor-ha", "Hypervisor HA restarts virtual machines: yes or no", "no",
     cs_first_take_hypervisor_ha, .is_asked = may_have_ha},
    {"witness", "Witness: disk, file-share, cloud or none", NULL, take_witness, cs_first_is_cluster,
     usual_witness},
    {"heartbeat", .take = take_heartbeat, .usual_for = usual_heartbeat},
    {"sql", .take = take_database, .usual_for = usual_database},
    {"recording-servers", .take = take_recorders},
    {"failover-recording-servers", .take = take_failover_recorders},
    {"mobile-server", .take = take_mobile},
    {"template", "Roles: generic, sql, xprotect, guide or failover-pair", NULL, take_roles, NULL,
     usual_roles},
    {NULL, "Recording servers", NULL, take_recorders_later, may_have_recorders, usual_recorders},
    {"hot-standbys", .usual = "0", .take = take_hot_standbys},
    {"standby-pool", "Failover recording servers in a pool", "0", take_pool,
     .is_asked = may_have_cameras},
    {"failover-groups", .take = take_failover_groups},
    {"cameras", .usual = "0", .take = take_camera_count},
    {"camera-network", "Separate network for the cameras: yes or no", "no", cs_first_take_cameras,
     .is_asked = may_have_cameras},
    {"local-cameras", .take = cs_first_take_local_cameras},
    {"sql-version", .take = take_sql_version},
    {"sql-edition", .take = cs_first_take_sql_edition},
    {"domain-controllers", .usual = "0", .take = cs_first_take_domain_controllers},
    {"support-hours", .usual = "24x7", .take = cs_first_take_support_hours},
    {"storage", .take = take_storage},
    {"controllers", .take = take_controllers},
    {"mirror", "Mirrored storage: yes or no", NULL, cs_first_take_mirror, may_have_mirror,
     usual_mirror},
    {"no-mirror", .take = cs_first_take_no_mirror},
    {"witness-in", "Place of the witnesses: A, B, or C for a third place", NULL,
     cs_first_take_witness_in, may_place_witness, usual_witness_place},
    {"control-room", "Place of the control room: A, B, C, several such as A,B, or none", "none",
     cs_first_take_control_rooms, .is_asked = may_place_operators},
    {"switches", "Switches of each network, or 0 to leave them out", "0", cs_first_take_switches,
     .is_asked = is_detailed},
    {"routes", "Independent routes between the sites or rooms: 1 or 2", "1", cs_first_take_routes,
     .is_asked = cs_first_has_links},
    {"monitoring", "Monitoring of hung services: none, alert or restart", "none",
     cs_first_take_monitoring, .is_asked = is_detailed},
    {"edge-storage", .usual = "none", .take = take_edge_storage},
    {"fault",
     "Fault: power-loss, restart, public-cable, heartbeat-network, storage, disk, crashes or "
     "configurator",
     "power-loss", take_fault, .is_asked = is_scenario},
    {"target", "Longest acceptable outage, such as 5m, or Log in=5m; Recording=99.9%", "none",
     .take = take_targets},
};

/* ---- Answering ---- */

const char *cs_first_usual(const struct cs_question *question, const struct cs_first *first)
{
    return question->usual_for != NULL ? question->usual_for(first) : question->usual;
}

/* The options so far, and the one that gives this answer. */
static const char *with_option(struct cs_arena *arena, const char *options,
                               const struct cs_question *question, const char *answer)
{
    struct cs_text text = {0};
    bool no = question->take == cs_first_take_mirror && strcmp(answer, "no") == 0;
    bool flag = no || answer[0] == '\0' ||
                (strcmp(answer, "yes") == 0 && question->question != NULL &&
                 strstr(question->question, "yes or no") != NULL);
    cs_text_printf(&text, "%s --%s%s", options, no ? "no-" : "", question->option);
    if (!flag) {
        cs_add_word(&text, answer);
    }
    return cs_text_keep(arena, &text);
}

const char *cs_first_answer(struct cs_arena *arena, const struct cs_question *question,
                            struct cs_first *first, const char *answer)
{
    const char *usual = cs_first_usual(question, first);
    bool is_usual = answer == NULL || (usual != NULL && strcmp(answer, usual) == 0);
    first->states_windows |= answer != NULL && question->take == take_windows;
    answer = answer != NULL ? answer : usual;
    const char *wrong = answer == NULL ? NULL : question->take(arena, first, answer);
    if (wrong == NULL && !is_usual && question->option != NULL && question->take != take_fault) {
        first->options = with_option(arena, first->options, question, answer);
    }
    return wrong;
}
