/* cli/init.c: writes a first design or scenario, which loads and runs as it is. */
#include <string.h>

#include "cli/cli.h"
#include "cli/init/first.h"
#include "cli/init/suite.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/recorders.h"
#include "cli/system/os.h"
#include "cli/warnings.h"
#include "scenarios/src/reader/save.h"
#include "scenarios/src/reader/schema.h"

/* ---- What is asked for on the command line ---- */

/* The value of the option, "" when it has none; those of one that may be repeated, one after the
 * other. */
static const char *given_for(const struct cs_args *args, const char *option)
{
    size_t count = 0;
    const char *const *values = cs_args_values(args, option, &count);
    const char *given = count == 0 ? NULL : values[0] == NULL ? "" : values[0];
    for (size_t i = 1; i < count; i++) {
        given = cs_arena_printf(args->arena, "%s;%s", given, values[i]);
    }
    if (given != NULL || !cs_args_has(args, "recorders")) {
        return given;
    }
    return strcmp(option, "template") == 0 ? "xprotect"
           : strcmp(option, "title") == 0  ? "XProtect installation"
                                           : NULL;
}

/* Whether the option describes a test, not the cluster. */
static bool is_of_scenario(const char *option)
{
    return strcmp(option, "fault") == 0 || strcmp(option, "target") == 0;
}

/* Reads the design that --design names, for a scenario at `path`; the exit status. */
static int read_design(const struct cs_args *args, const char *path, struct cs_first *first)
{
    const char *file = cs_args_value(args, "design");
    if (file == NULL) {
        return CS_EXIT_HELD;
    }
    if (!first->scenario) {
        return cs_usage_error(
            args, "--design requires a scenario: use clustersim init scenario, or init suite");
    }
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        const char *option = cs_questions[i].option;
        if (option != NULL && !is_of_scenario(option) && cs_args_has(args, option)) {
            return cs_usage_error(args, "--%s would change the design of --design: leave one out",
                                  option);
        }
    }
    return cs_first_read_design(args, cs_path_folder(args->arena, path), first);
}

/* The defaults of one site, each a bit of `fallbacks`. Two sites fall back on them if another
 * option needs them, as --storage needs a disk and --fault heartbeat-network that network. */
static const struct {
    const char *option, *answer;
} of_one_site[] = {{"witness", "disk"}, {"heartbeat", "separate"}, {"no-mirror", ""}};

/* Takes all options; NULL, or what is wrong with one. */
static const char *take_options(const struct cs_args *args, struct cs_first *first,
                                unsigned fallbacks)
{
    /* What is usual for the options before --template depends on it. */
    first->pair = cs_same_text(given_for(args, "template"), CS_FIRST_PAIR_TEMPLATE);
    const char *sql = given_for(args, "sql");
    if (sql != NULL && cs_same_name(sql, "availability-group")) {
        first->database =
            CS_FIRST_REPLICATED; /* the usual witness, which comes first, is no disk */
    }
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        const char *option = cs_questions[i].option;
        if (option == NULL || (first->design != NULL && !is_of_scenario(option))) {
            continue;
        }
        const char *given = given_for(args, option);
        for (size_t k = 0; given == NULL && k < CS_LEN(of_one_site); k++) {
            if ((fallbacks >> k & 1) != 0 && strcmp(of_one_site[k].option, option) == 0) {
                given = of_one_site[k].answer;
            }
        }
        const char *wrong = cs_first_answer(args->arena, &cs_questions[i], first, given);
        if (wrong != NULL) {
            return cs_arena_printf(args->arena, "--%s: %s", option, wrong);
        }
    }
    return NULL;
}

static bool read_options(const struct cs_args *args, struct cs_first *first)
{
    if (!first->scenario && cs_args_has(args, "fault")) {
        (void)cs_usage_error(args, "--fault requires a scenario: use clustersim init scenario");
        return false;
    }
    if (cs_args_has(args, "mirror") && cs_args_has(args, "no-mirror")) {
        (void)cs_usage_error(args, "--mirror and --no-mirror contradict each other: leave one out");
        return false;
    }
    const char *schema = cs_args_value(args, "schema");
    if (schema != NULL && strpbrk(schema, "\"\\\n") != NULL) {
        (void)cs_usage_error(args,
                             "--schema '%s': expected a path or URL without quotes and "
                             "backslashes",
                             schema);
        return false;
    }
    first->has_table = cs_args_has(args, "recorders");
    const struct cs_first blank = *first;
    const char *wrong = take_options(args, first, 0);
    unsigned most = first->sites == 1 ? 0 : cs_args_has(args, "mirror") ? 3 : 7;
    for (unsigned fallbacks = 1; wrong != NULL && fallbacks <= most; fallbacks++) {
        *first = blank;
        wrong = take_options(args, first, fallbacks) == NULL ? NULL : wrong;
    }
    if (wrong != NULL) {
        (void)cs_usage_error(args, "%s", wrong);
    }
    return wrong == NULL;
}

/* ---- A table of recording servers ---- */

static int read_table(const struct cs_args *args, const struct cs_first *first,
                      struct cs_recorders_job *table)
{
    static const char *const replaced[] = {"recording-servers", "failover-recording-servers",
                                           "hot-standbys", "failover-groups", "cameras"};
    *table = (struct cs_recorders_job){
        .path = cs_args_value(args, "recorders"),
        .sheet = cs_args_value(args, "sheet"),
        .order = {.has_samples = true, .local_cameras = cs_args_has(args, "local-cameras")}};
    if (table->path == NULL) {
        return table->sheet == NULL
                   ? CS_EXIT_HELD
                   : cs_usage_error(args, "--sheet applies to a table: add --recorders FILE");
    }
    if (first->scenario) {
        return cs_usage_error(args, "--recorders requires a design: use clustersim init design");
    }
    for (size_t i = 0; i < CS_LEN(replaced); i++) {
        if (cs_args_has(args, replaced[i])) {
            return cs_usage_error(args, "the table of --recorders replaces --%s: leave one out",
                                  replaced[i]);
        }
    }
    return cs_recorders_open(args->arena, table, NULL);
}

/* Targets can name the table's servers only once the design has them. */
static int add_targets(const struct cs_args *args, const char *json, const char *targets,
                       struct cs_text *out)
{
    const struct cs_changes changes = {&(struct cs_change){"Targets", targets}, 1};
    const struct cs_source *source = cs_source_of_bytes(args->arena, "", CS_SOURCE_DESIGN, json,
                                                        strlen(json), NULL);
    struct cs_diags diags;
    cs_diags_init(&diags, args->arena);
    if (cs_source_design(args->arena, source, changes, &diags) == NULL) {
        return cs_usage_error(args, "--target: %s", diags.kept[0].message);
    }
    cs_design_save(source, changes, cs_design_schema(args->arena, source), out);
    return CS_EXIT_HELD;
}

static bool places_cameras(struct cs_arena *arena, const char *json)
{
    const struct cs_source *source = cs_source_of_bytes(arena, "", CS_SOURCE_DESIGN, json,
                                                        strlen(json), NULL);
    const struct cs_design *design = cs_source_design(arena, source, CS_NO_CHANGES, NULL);
    return design != NULL && design->xprotect.places_cameras;
}

/* A real system's design names no product or edition that nobody gave. */
static int apply_table(const struct cs_args *args, const struct cs_first *first,
                       struct cs_recorders_job *table, struct cs_text *design)
{
    struct cs_change unknown[6] = {
        {"XProtect.Product", "null"}, {"XProtect.Version", "null"}, {"XProtect.Assumed", "null"}};
    size_t count = first->roles == CS_FIRST_XPROTECT ? 3 : 0;
    if (count > 0 && first->database != CS_FIRST_REPLICATED) { /* a group depends on both */
        unknown[count] = (struct cs_change){"SqlServer.Edition", "null"};
        count += first->sql_edition == NULL;
        unknown[count] = (struct cs_change){"SqlServer.Version", "null"};
        count += first->sql_version == NULL;
        unknown[count] = (struct cs_change){"SqlServer.Assumed", "null"};
        count += first->sql_edition == NULL || first->sql_version == NULL;
    }
    const struct cs_source *source = cs_source_of_bytes(args->arena, "", CS_SOURCE_DESIGN,
                                                        design->bytes, design->length, NULL);
    const int status = cs_recorders_apply(args->arena, table, source,
                                          (struct cs_changes){unknown, count});
    design->length = 0;
    if (status == CS_EXIT_HELD && first->local_cameras && first->sites == 1 &&
        !places_cameras(args->arena, table->json)) {
        return cs_usage_error(args, "--local-cameras: the table has no sites: add the column Site");
    }
    if (status == CS_EXIT_HELD && first->table_targets != NULL) {
        return add_targets(args, table->json, first->table_targets, design);
    }
    cs_text_puts(design, status == CS_EXIT_HELD ? table->json : "");
    return status;
}

/* ---- The file, and its schema beside it ---- */

static int replace(const char *path, const struct cs_text *bytes)
{
    struct cs_text why = {0};
    bool written = cs_output_now(CS_OUTPUT_AUTHORED, path, bytes->bytes, bytes->length, &why);
    if (!written) {
        cs_say("%s", why.bytes);
    }
    cs_text_free(&why);
    return written ? CS_EXIT_HELD : CS_EXIT_ENVIRONMENT;
}

static const char *kind_of(const struct cs_first *first)
{
    return first->scenario ? "scenario" : "design";
}

/* Where the schema of the file at `path` is kept: beside it. */
static const char *schema_beside(struct cs_arena *arena, const struct cs_first *first,
                                 const char *path)
{
    const char *slash = strrchr(path, '/');
    int folder = slash == NULL ? 0 : (int)(slash - path) + 1;
    return cs_arena_printf(arena, "%.*s%s.schema.json", folder, path, kind_of(first));
}

static int write_schema(const struct cs_first *first, const char *path)
{
    struct cs_text schema = {0};
    int status = CS_EXIT_HELD;
    if (cs_os_type(path) == CS_OS_NOTHING) {
        bool known = cs_schema_write(kind_of(first), &schema);
        CS_ASSERT(known);
        status = replace(path, &schema);
    }
    cs_text_free(&schema);
    return status;
}

/* What keeps a new file from being written to `path`; NULL: nothing. */
static const char *obstacle(const struct cs_args *args, const struct cs_first *first,
                            const char *path)
{
    if (strcmp(path, "-") == 0) {
        return NULL;
    }
    if (strcmp(path, schema_beside(args->arena, first, path)) == 0) {
        return cs_arena_printf(args->arena,
                               "%s is reserved for the schema: choose another file name", path);
    }
    const char *design = cs_args_value(args, "design");
    if (design != NULL && cs_os_is_same(design, path)) {
        return cs_arena_printf(args->arena,
                               "%s is the design of --design: choose another name for the scenario",
                               path);
    }
    const char *table = cs_args_value(args, "recorders");
    if (table != NULL && cs_os_is_same(table, path)) {
        return cs_arena_printf(args->arena,
                               "%s is the table of --recorders: choose another name for the design",
                               path);
    }
    const char *evidence = cs_output_evidence(path);
    if (evidence != NULL) {
        return cs_arena_printf(args->arena, "%s is %s: choose another file name", path, evidence);
    }
    if (cs_os_type(path) != CS_OS_NOTHING && !cs_args_has(args, "force")) {
        return cs_arena_printf(args->arena, "%s already exists; --force overwrites it", path);
    }
    return NULL;
}

static int write_all(const struct cs_args *args, const struct cs_first *first,
                     struct cs_recorders_job *table, const char *path)
{
    const char *schema = cs_args_value(args, "schema");
    bool to_file = strcmp(path, "-") != 0;
    bool beside = schema == NULL && to_file && cs_os_type(path) != CS_OS_OTHER;
    if (beside) {
        schema = cs_arena_printf(args->arena, "./%s.schema.json", kind_of(first));
    }
    struct cs_text out = {0};
    int status = CS_EXIT_HELD;
    if (first->scenario) {
        status = cs_first_write_scenario(first, schema, &out);
    } else {
        cs_first_write_design(first, schema, &out);
        status = table->path == NULL ? CS_EXIT_HELD : apply_table(args, first, table, &out);
    }
    if (status == CS_EXIT_HELD) {
        status = to_file ? replace(path, &out) : cs_put(&out, CS_EXIT_HELD);
    }
    if (status == CS_EXIT_HELD && beside) {
        status = write_schema(first, schema_beside(args->arena, first, path));
    }
    cs_text_free(&out);
    return status;
}

/* Writes the file, and tells a person what to do with it. */
static int create(const struct cs_args *args, const struct cs_first *first,
                  struct cs_recorders_job *table, const char *path)
{
    int status = write_all(args, first, table, path);
    const bool prints = strcmp(path, "-") == 0;
    struct cs_text next = {0};
    struct cs_paper paper;
    if (status != CS_EXIT_HELD || !cs_paper_for(args, &next, &paper)) {
        return status;
    }
    if (table->path != NULL) {
        cs_recorders_tell(args->arena, table, prints ? NULL : &paper);
    }
    if (!prints && cs_os_is_terminal(CS_OS_STDOUT)) {
        const char *program = paper.program == NULL ? "clustersim" : paper.program;
        cs_text_printf(&next, "Created. Next: %s %s", program, first->scenario ? "run" : "check");
        cs_add_word(&next, path);
        if (!first->scenario) {
            cs_text_printf(&next, "\nThen find what takes it down: %s weak-points", program);
            cs_add_word(&next, path);
        }
        cs_text_puts(&next, "\n");
    }
    status = next.length == 0 ? status : cs_put(&next, status);
    cs_text_free(&next);
    return status;
}

/* ---- The dialogue ---- */

/* The answer in a line; `usual` when there is none. */
static const char *answer_in(const struct cs_args *args, const char *line, const char *usual)
{
    line += strspn(line, " \t");
    size_t length = strlen(line);
    while (length > 0 && strchr(" \t\r", line[length - 1]) != NULL) {
        length--;
    }
    return length == 0 ? usual : cs_arena_text(args->arena, line, length);
}

/* Asks one question; NULL after a message when there is no answer any more. */
static const char *ask(const struct cs_args *args, const char *question, const char *usual)
{
    struct cs_text text = {0};
    struct cs_text why = {0};
    const char *answer = NULL;
    cs_text_printf(&text, "%s [%s]: ", question, usual);
    if (cs_put(&text, CS_EXIT_HELD) == CS_EXIT_HELD) {
        text.length = 0;
        text.bytes[0] = '\0';
        if (cs_os_read_line(&text, &why)) {
            answer = answer_in(args, text.bytes, usual);
        } else {
            text.length = 0;
            cs_text_puts(&text, "\n"); /* what is said is no part of the question */
            (void)cs_put(&text, CS_EXIT_HELD);
            cs_say("%s", why.length > 0 ? why.bytes : "cancelled: nothing was written");
        }
    }
    cs_text_free(&text);
    cs_text_free(&why);
    return answer;
}

/* Asks until the answer is good. False when there is no answer any more. */
static bool settle(const struct cs_args *args, const struct cs_question *question,
                   struct cs_first *first)
{
    if (question->question == NULL || (question->is_asked != NULL && !question->is_asked(first))) {
        const char *wrong = cs_first_answer(args->arena, question, first, NULL);
        CS_ASSERT(wrong == NULL);
        return true;
    }
    for (;;) {
        const char *usual = cs_first_usual(question, first);
        const char *answer = ask(args, question->question, usual);
        if (answer == NULL) {
            return false;
        }
        const bool is_enter = answer == usual; /* it states nothing */
        const char *wrong = cs_first_answer(args->arena, question, first, is_enter ? NULL : answer);
        if (wrong == NULL) {
            return true;
        }
        cs_say("%s", wrong);
    }
}

static const char *settle_path(const struct cs_args *args, const struct cs_first *first)
{
    const char *usual = "plan.json";
    for (int i = 2; obstacle(args, first, usual) != NULL; i++) {
        usual = cs_arena_printf(args->arena, "plan-%d.json", i);
    }
    for (;;) {
        const char *path = ask(args, "File name, or - to print it", usual);
        const char *wrong = path == NULL ? NULL : obstacle(args, first, path);
        if (wrong == NULL) {
            return path;
        }
        cs_say("%s", wrong);
    }
}

static int converse(const struct cs_args *args, struct cs_first *first, bool kind_is_known)
{
    struct cs_text hint = {0};
    cs_text_puts(&hint, "Press Enter to accept the value in brackets.\n");
    bool good = cs_put(&hint, CS_EXIT_HELD) == CS_EXIT_HELD &&
                (kind_is_known || settle(args, &cs_question_kind, first));
    cs_text_free(&hint);
    for (size_t i = 0; good && i < CS_QUESTIONS; i++) {
        good = settle(args, &cs_questions[i], first);
    }
    const char *path = good ? settle_path(args, first) : NULL;
    if (path == NULL) {
        return CS_EXIT_USAGE;
    }
    return create(args, first, &(struct cs_recorders_job){0}, path);
}

static int command(const struct cs_args *args)
{
    struct cs_first first;
    cs_first_init(&first);
    bool known = args->n_operands > 0;
    if (known && cs_same_name(args->operands[0], "suite")) {
        return cs_init_suite(args);
    }
    if (known && cs_question_kind.take(args->arena, &first, args->operands[0]) != NULL) {
        return cs_usage_error(args, "found \"%s\", expected design, scenario or suite",
                              args->operands[0]);
    }
    if (args->n_operands < 2 && args->n_given == 0 && cs_os_is_terminal(0) &&
        cs_os_is_terminal(CS_OS_STDOUT)) {
        return converse(args, &first, known);
    }
    if (!known) {
        return cs_usage_error(args, "%s requires an argument: clustersim %s %s",
                              args->command->name, args->command->name, args->command->operands);
    }
    const char *path = args->n_operands > 1 ? args->operands[1] : "-";
    struct cs_recorders_job table;
    int status = read_table(args, &first, &table);
    status = status == CS_EXIT_HELD ? read_design(args, path, &first) : status;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    if (!read_options(args, &first)) {
        return CS_EXIT_USAGE;
    }
    const char *wrong = obstacle(args, &first, path);
    if (wrong != NULL) {
        cs_say("%s", wrong);
        return CS_EXIT_USAGE;
    }
    if (table.path != NULL) {
        struct cs_text options = {0};
        cs_text_printf(&options, "%s --recorders", first.options);
        cs_add_word(&options, cs_path_base(table.path));
        if (table.sheet != NULL) {
            cs_add_option(&options, "sheet", table.sheet);
        }
        first.options = cs_text_keep(args->arena, &options);
    }
    return create(args, &first, &table, path);
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_HEADING("Cluster"),
    {"template", "KIND",
     "roles: generic, sql, xprotect, guide: XProtect as in the clustering guide, or failover-pair: "
     "Management Server Failover (default: generic)"},
    {"nodes", "A,B",
     "names of 2 to 64 nodes; one name: a single server with XProtect (default: N1,N2)"},
    {"witness", "KIND",
     "disk, file-share, cloud or none (default: disk; in two places file-share)"},
    {"windows", "VERSION",
     "Windows Server 2008 R2, 2012, 2012 R2, 2016, 2019, 2022 or 2025 (default: 2019)"},
    {"name", "NAME", "name of the cluster (default: CLUSTER), or virtual name of a pair (VMS)"},
    {"heartbeat", "KIND",
     "heartbeat network: separate, or shared with the clients (default: separate; in two sites "
     "and in a pair shared)"},
    {"storage", "KIND",
     "connection of the shared storage: direct, iscsi, or mpio with two iSCSI networks (default: "
     "direct)"},
    {"controllers", "N", "controllers of the shared storage: 1, or 2 (default: not described)"},
    CS_HEADING("Places and hosts"),
    {"sites", "N", "1, or 2: each site has a public subnet and half of the servers (default: 1)"},
    {"recovery-site", NULL,
     "an availability group with synchronous replicas and the witness in site A, and the last of "
     "three nodes in site B, asynchronous and without a vote"},
    {"rooms", "N", "1 to 3 rooms that share the servers, in one subnet (default: 1)"},
    {"racks", "N", "as --rooms, for racks"},
    {"witness-in", "PLACE",
     "site, room or rack of the file share and of the mirror's witness: A, B, or C, a third place "
     "(default: C)"},
    {"control-room", "PLACES",
     "site, room or rack of the operators: A, B, C, or several such as A,B (default: none, so they "
     "reach all)"},
    {"hosts", "N", "the nodes are virtual machines on 1 to 64 hosts (default: 0, physical nodes)"},
    {"hypervisor", "PRODUCT", "vsphere or hyper-v (default: vsphere)"},
    {"hypervisor-ha", NULL,
     "the virtual machines of a lost host restart on another one, from a shared datastore"},
    CS_HEADING("Redundancy"),
    {"mirror", NULL, "two mirrored arrays with a witness (default in two places)"},
    {"no-mirror", NULL, "one array, also in two places"},
    {"switches", "N",
     "1 to 4 switches for each network, with teamed adapters; not for iSCSI (default: not "
     "described)"},
    {"routes", "N", "1, or 2 independent routes between the sites or rooms (default: 1)"},
    {"monitoring", "ACTION", "what follows a hung service: restart, alert or none (default: none)"},
    CS_HEADING("Domain and support"),
    {"domain-controllers", "N",
     "0 to 3 domain controllers with DNS, spread over the places (default: 0, so the domain never "
     "fails)"},
    {"support-hours", "HOURS",
     "when repairs can begin: 24x7, office (Monday-Friday 08:00-18:00), or other days and hours in "
     "that form (default: 24x7)"},
    CS_HEADING("SQL Server and XProtect"),
    {"sql", "PLACE",
     "SQL Server: cluster (shared disks), availability-group, outside or none (default: as the "
     "template)"},
    {"sql-version", "YEAR", "SQL Server 2012 to 2025 (default: one for the version of Windows)"},
    {"sql-edition", "EDITION", "express, standard or enterprise (default: enterprise)"},
    {"recorders", "FILE",
     "the recording servers, as a table (CSV, TSV or XLSX) with the column Recorder, and maybe "
     "Room, Site, Cameras, Area, Role, Hot standby, Primary group and Secondary group; or the "
     "camera report of MilestonePSTools"},
    CS_SHEET_OPTION,
    {"recording-servers", "N", "0 to 250 recording servers (default: 1)"},
    {"failover-recording-servers", "N",
     "cold standbys, each for one recording server (default: 0, but 1 in the guide's template "
     "without --standby-pool)"},
    {"standby-pool", "N",
     "cold standbys, each for any recording server without a hot standby (default: 0)"},
    {"failover-groups", NULL,
     "make the pool of each site, room or rack a failover group; recording servers use that of "
     "another place first"},
    {"hot-standbys", "N", "give the first N recording servers a hot standby (default: 0)"},
    {"cameras", "N",
     "cameras in all, spread evenly over the recording servers (default: not counted)"},
    {"local-cameras", NULL,
     "the cameras are in the site of their recording server, and fail with it"},
    {"edge-storage", "DURATION",
     "video that each camera holds on its own card, such as 24h (default: none)"},
    {"camera-network", NULL, "add a network for the cameras"},
    {"mobile-server", NULL, "add a mobile server"},
    CS_HEADING("Test"),
    {"design", "FILE", "the design of a suite; or of a scenario, instead of a new one"},
    {"fault", "KIND",
     "fault of a scenario: power-loss, restart, disk, crashes, configurator, public-cable, "
     "heartbeat-network, storage, "
     "the name of a test of init suite, or one from `clustersim faults`, such as SitePower "
     "(default: power-loss)"},
    {"target", "SERVICE=TARGET",
     "a target, such as \"Log in=5m\" or \"Log in=99.9%\"; may be repeated (default: none)"},
    CS_HEADING("File"),
    {"title", "TEXT", "title of the design (default: the name of the cluster)"},
    {"force", NULL, "overwrite FILE; in a suite, also loosen the limits of unedited tests"},
    {"schema", "PATH", "value of $schema; the schema itself is then not written"},
    CS_HELP_OPTION,
    CS_END,
};

static const char *const examples[] = {
    "clustersim init",
    "Answer questions, and get a design or scenario",
    "clustersim init design plan.json --nodes A,B --template sql",
    "Create a two-node cluster with SQL Server and a witness disk",
    "clustersim init suite tests --design plan.json",
    "Write the regression tests that this design needs, and run them",
    "clustersim init scenario loss.json --template xprotect",
    "Create a power-loss scenario with Milestone XProtect",
    "clustersim init design --template xprotect --recording-servers 8",
    "Print a design with eight recording servers",
    "clustersim init design site.json --recorders recorders.csv",
    "Create a design with the servers, rooms and cameras of a table",
    "clustersim init design --template xprotect --rooms 2 --switches 2",
    "Print a design in two rooms, with mirrored storage",
    "clustersim init design --nodes SERVER --hosts 2 --hypervisor-ha",
    "Print one virtual server with hypervisor HA, without a cluster",
    "clustersim init scenario loss.json --design plan.json --fault disk",
    "Create a scenario for a design that exists",
    "clustersim init scenario --witness cloud | clustersim run -",
    "Create a scenario and run it at once",
    NULL,
};

const struct cs_command cs_command_init = {
    .name = "init",
    .operands = "design|scenario|suite [PATH]",
    .summary = "create a design, a scenario, or the tests of a design",
    .text =
        "Writes a complete design, or a scenario with its design, to FILE or to standard "
        "output. It runs as it is, and check finds no errors in it. The JSON Schema is written "
        "beside FILE if it is missing, so that editors can complete and check the file. "
        "Existing files are only overwritten with --force.\n"
        "init suite FOLDER --design FILE writes the tests that a design needs into FOLDER, and "
        "runs them. It brings an existing suite up to date, and keeps every test that was edited. "
        "Its exit status is that of the tests.\n"
        "At a terminal, without FILE and options, init asks for the main values. Enter accepts the "
        "value in brackets. Ctrl-C or Ctrl-D cancels, and nothing is written.\n",
    .examples = examples,
    .options = options,
    .least = 0,
    .most = 2,
    .words = "design scenario suite",
    .run = command,
};
