/* cli/init.c: writes a first design or scenario, which loads and runs as it is. */
#include <string.h>

#include "cli/cli.h"
#include "cli/init/changed.h"
#include "cli/init/suite.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/recorders.h"
#include "cli/system/os.h"
#include "cli/warnings.h"
#include "scenarios/src/reader/save.h"
#include "scenarios/src/reader/schema.h"

static const char usual_fault[] = "power-loss";

/* ---- What is asked for on the command line ---- */

/* Reads the design that --design names, for a scenario at `path`; the exit status. */
static int read_design(const struct cs_args *args, const char *path, struct cs_first *first)
{
    const char *file = cs_args_value(args, "design");
    if (file == nullptr) {
        return CS_EXIT_HELD;
    }
    if (!first->scenario) {
        return cs_usage_error(
            args, "--design requires a scenario: use clustersim init scenario, or init suite");
    }
    const struct cs_answers given = cs_init_answers(args);
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        if (given.to[i] != nullptr) {
            return cs_usage_error(args, "--%s would change the design of --design: leave one out",
                                  cs_questions[i].option);
        }
    }
    return cs_first_read_design(args, cs_path_folder(args->arena, path), first);
}

/* Takes the options of a new design, and those of a scenario; NULL, or what is wrong with one. */
static const char *take_options(const struct cs_args *args, struct cs_first *first)
{
    struct cs_arena *arena = args->arena;
    struct cs_answers answers = cs_init_answers(args);
    const char *fault = cs_args_value(args, "fault"), *targets = cs_init_joined(args, "target");
    const bool is_new = first->design == nullptr && !cs_args_has(args, "from");
    const struct cs_outline blank = first->outline;
    struct cs_objection objection = is_new ? cs_outline_answer_all(arena, &first->outline, &answers)
                                           : (struct cs_objection){};
    if (objection.text != nullptr) {
        return cs_arena_printf(arena, "--%s: %s", cs_questions[objection.question].option,
                               objection.text);
    }
    if (!first->scenario) { /* its targets come last, because they can name servers of a table */
        if (targets != nullptr) {
            cs_first_note_option(arena, first, "target", targets);
        }
        return nullptr;
    }
    const char *wrong = cs_first_take_fault(arena, first, fault == nullptr ? usual_fault : fault);
    /* Two sites have a witness disk or a heartbeat network only if the fault needs it. */
    static const char *const needs[][2] = {{"witness", "disk"}, {"heartbeat", "separate"}};
    for (size_t i = 0; wrong != nullptr && is_new && first->outline.sites > 1 && i < CS_LEN(needs);
         i++) {
        struct cs_first other = *first;
        struct cs_answers more = answers;
        const char **answer = &more.to[cs_question_of(needs[i][0])];
        *answer = *answer == nullptr ? needs[i][1] : *answer;
        other.outline = blank;
        objection = cs_outline_answer_all(arena, &other.outline, &more);
        if (objection.text == nullptr && cs_first_take_fault(arena, &other, fault) == nullptr) {
            *first = other;
            wrong = nullptr;
        }
    }
    if (wrong != nullptr) {
        return cs_arena_printf(arena, "--fault: %s", wrong);
    }
    wrong = targets == nullptr ? nullptr : cs_first_take_targets(arena, first, targets);
    return wrong == nullptr ? nullptr : cs_arena_printf(arena, "--target: %s", wrong);
}

/* The first two options that exclude each other, or one that the kind of file excludes; NULL. */
static const char *contradiction(const struct cs_args *args, const struct cs_first *first)
{
    static const char *const of_designs[] = {"from", "rename", "place", "json"};
    if (!first->scenario && cs_args_has(args, "fault")) {
        return "--fault requires a scenario: use clustersim init scenario";
    }
    for (size_t i = 0; first->scenario && i < CS_LEN(of_designs); i++) {
        if (cs_args_has(args, of_designs[i])) {
            return cs_arena_printf(
                args->arena, "--%s requires a design: use clustersim init design", of_designs[i]);
        }
    }
    for (const struct cs_question *it = cs_questions; it < cs_questions + CS_QUESTIONS; it++) {
        const char *opposite = it->is_flag ? cs_arena_printf(args->arena, "no-%s", it->option)
                                           : nullptr;
        if (it->is_flag && cs_args_has(args, it->option) && cs_args_has(args, opposite)) {
            return cs_arena_printf(args->arena,
                                   "--%s and --%s contradict each other: leave one out", it->option,
                                   opposite);
        }
    }
    const char *schema = cs_args_value(args, "schema");
    return schema != nullptr && strpbrk(schema, "\"\\\n") != nullptr
               ? cs_arena_printf(
                     args->arena,
                     "--schema '%s': expected a path or URL without quotes and backslashes", schema)
               : nullptr;
}

static bool read_options(const struct cs_args *args, struct cs_first *first)
{
    first->outline.has_table = cs_args_has(args, "recorders");
    const char *wrong = contradiction(args, first);
    wrong = wrong != nullptr ? wrong : take_options(args, first);
    if (wrong != nullptr) {
        (void)cs_usage_error(args, "%s", wrong);
    }
    return wrong == nullptr;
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
        .order = {.local_cameras = cs_args_has(args, "local-cameras")}};
    if (table->path == nullptr) {
        return table->sheet == nullptr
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
    return cs_recorders_open(args->arena, table, nullptr);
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
    int folder = slash == nullptr ? 0 : (int)(slash - path) + 1;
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
        return nullptr;
    }
    if (strcmp(path, schema_beside(args->arena, first, path)) == 0) {
        return cs_arena_printf(args->arena,
                               "%s is reserved for the schema: choose another file name", path);
    }
    const char *design = cs_args_value(args, "design");
    if (design != nullptr && cs_os_is_same(design, path)) {
        return cs_arena_printf(args->arena,
                               "%s is the design of --design: choose another name for the scenario",
                               path);
    }
    const char *original = cs_args_value(args, "from");
    if (original != nullptr && cs_os_is_same(original, path)) {
        return cs_arena_printf(
            args->arena, "%s is the design of --from: choose another name for the changed design",
            path);
    }
    const char *table = cs_args_value(args, "recorders");
    if (table != nullptr && cs_os_is_same(table, path)) {
        return cs_arena_printf(args->arena,
                               "%s is the table of --recorders: choose another name for the design",
                               path);
    }
    const char *evidence = cs_output_evidence(path);
    if (evidence != nullptr) {
        return cs_arena_printf(args->arena, "%s is %s: choose another file name", path, evidence);
    }
    if (cs_os_type(path) != CS_OS_NOTHING && !cs_args_has(args, "force")) {
        return cs_arena_printf(args->arena, "%s already exists; --force overwrites it", path);
    }
    return nullptr;
}

static int write_all(const struct cs_args *args, const struct cs_first *first,
                     const struct cs_changed_design *made, const char *path)
{
    const char *schema = cs_args_value(args, "schema");
    bool to_file = strcmp(path, "-") != 0;
    bool beside = schema == nullptr && to_file && cs_os_type(path) != CS_OS_OTHER;
    if (beside) {
        schema = cs_arena_printf(args->arena, "./%s.schema.json", kind_of(first));
    }
    struct cs_text out = {0};
    int status = CS_EXIT_HELD;
    if (first->scenario) {
        status = cs_first_write_scenario(first, schema, &out);
    } else {
        cs_design_save(made->source, CS_NO_CHANGES, schema, &out);
    }
    if (status == CS_EXIT_HELD && (to_file || !cs_args_has(args, "json"))) {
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
    struct cs_changed_design made = {};
    int status = first->scenario ? CS_EXIT_HELD : cs_init_design(args, first, table, &made);
    status = status == CS_EXIT_HELD ? write_all(args, first, &made, path) : status;
    const bool prints = strcmp(path, "-") == 0;
    struct cs_text next = {0};
    struct cs_paper paper;
    if (status != CS_EXIT_HELD || !cs_paper_for(args, &next, &paper)) {
        return status;
    }
    if (cs_args_has(args, "json")) {
        cs_init_design_json(args->arena, &made, &next);
        status = cs_put(&next, status);
        cs_text_free(&next);
        return status;
    }
    for (size_t i = 0; i < made.n_notes; i++) {
        if (prints) {
            cs_say("%s", made.notes[i]);
        } else {
            cs_paper_text(&paper, 0, CS_INK_PLAIN, made.notes[i]);
        }
    }
    if (table->path != nullptr) {
        cs_recorders_tell(args->arena, table, prints ? nullptr : &paper);
    }
    if (!prints && cs_os_is_terminal(CS_OS_STDOUT)) {
        const char *program = paper.program == nullptr ? "clustersim" : paper.program;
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
    while (length > 0 && strchr(" \t\r", line[length - 1]) != nullptr) {
        length--;
    }
    return length == 0 ? usual : cs_arena_text(args->arena, line, length);
}

/* Asks one question; NULL after a message when there is no answer any more. */
static const char *ask(const struct cs_args *args, const char *question, const char *usual)
{
    struct cs_text text = {0};
    struct cs_text why = {0};
    const char *answer = nullptr;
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
                   struct cs_outline *outline)
{
    if (question->question == nullptr ||
        (question->is_asked != nullptr && !question->is_asked(outline))) {
        const char *wrong = cs_outline_answer(args->arena, question, outline, nullptr);
        CS_ASSERT(wrong == nullptr);
        return true;
    }
    for (;;) {
        const char *usual = cs_outline_usual(question, outline);
        const char *answer = ask(args, question->question, usual);
        if (answer == nullptr) {
            return false;
        }
        const bool is_enter = answer == usual; /* it states nothing */
        const char *wrong = cs_outline_answer(args->arena, question, outline,
                                              is_enter ? nullptr : answer);
        if (wrong == nullptr) {
            return true;
        }
        cs_say("%s", wrong);
    }
}

/* The same for a question that isn't about the outline. */
static bool settle_other(const struct cs_args *args, const char *question, const char *usual,
                         cs_first_take *take, struct cs_first *first)
{
    for (;;) {
        const char *answer = ask(args, question, usual);
        const char *wrong = answer == nullptr ? nullptr : take(args->arena, first, answer);
        if (wrong == nullptr) {
            return answer != nullptr;
        }
        cs_say("%s", wrong);
    }
}

static const char *settle_path(const struct cs_args *args, const struct cs_first *first)
{
    const char *usual = "plan.json";
    for (int i = 2; obstacle(args, first, usual) != nullptr; i++) {
        usual = cs_arena_printf(args->arena, "plan-%d.json", i);
    }
    for (;;) {
        const char *path = ask(args, "File name, or - to print it", usual);
        const char *wrong = path == nullptr ? nullptr : obstacle(args, first, path);
        if (wrong == nullptr) {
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
                (kind_is_known ||
                 settle_other(args, "Design or scenario", "scenario", cs_first_take_kind, first));
    cs_text_free(&hint);
    for (size_t i = 0; good && i < CS_QUESTIONS; i++) {
        good = settle(args, &cs_questions[i], &first->outline);
    }
    good = good && (!first->scenario ||
                    settle_other(args,
                                 "Fault: power-loss, restart, public-cable, heartbeat-network, "
                                 "storage, disk, crashes or configurator",
                                 usual_fault, cs_first_take_fault, first));
    good = good && settle_other(
                       args, "Longest acceptable outage, such as 5m, or Log in=5m; Recording=99.9%",
                       "none", cs_first_take_targets, first);
    const char *path = good ? settle_path(args, first) : nullptr;
    if (path == nullptr) {
        return CS_EXIT_USAGE;
    }
    return create(args, first, &(struct cs_recorders_job){0}, path);
}

static int initialize(const struct cs_args *args)
{
    struct cs_first first = {};
    cs_outline_init(&first.outline, cs_add_word);
    bool known = args->n_operands > 0;
    if (known && cs_same_name(args->operands[0], "suite")) {
        return cs_init_suite(args);
    }
    if (known && cs_first_take_kind(args->arena, &first, args->operands[0]) != nullptr) {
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
    if (wrong != nullptr) {
        cs_say("%s", wrong);
        return CS_EXIT_USAGE;
    }
    if (table.path != nullptr) {
        cs_first_note_option(args->arena, &first, "recorders", cs_path_base(table.path));
    }
    if (table.sheet != nullptr) {
        cs_first_note_option(args->arena, &first, "sheet", table.sheet);
    }
    return create(args, &first, &table, path);
}

static int command(const struct cs_args *args)
{
    const int status = initialize(args);
    const char *design = cs_args_value(args, "design");
    const bool has_written = status == CS_EXIT_HELD || status == CS_EXIT_FAILED ||
                             status == CS_EXIT_UNDECIDED;
    if (has_written && design != nullptr && cs_args_has(args, "encoding")) {
        cs_say("The new files refer to %s. If that is not in UTF-8, other commands also need "
               "--encoding, until you save it as UTF-8.",
               design);
    }
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_HEADING("Changing a design"),
    {"from", "FILE",
     "change this design instead of making a new one; what no option is about stays as it is"},
    {"rename", "OLD=NEW",
     "rename a node, computer, place, host or network, with every reference; may be repeated"},
    {"place", "PART=PLACE",
     "put a machine, host, array or switch, or the storage, witness or mirror-witness, into a "
     "site, room, rack or host, or none; may be repeated"},
    CS_HEADING("Cluster"),
    {"template", "KIND",
     "roles: generic, sql, xprotect, guide: XProtect as in the clustering guide, or failover-pair: "
     "Management Server Failover (default: generic)"},
    {"nodes", "A,B",
     "names of 2 to 64 nodes; one name: a single server with XProtect (default: N1,N2)"},
    {"witness", "KIND",
     "disk, file-share, cloud or none (default: disk; in two places file-share)"},
    {"windows", "VERSION",
     "Windows Server 2008 R2, 2012, 2012 R2, 2016, 2019, 2022 or 2025 (default: 2025; for the "
     "template guide 2019)"},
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
    {"recovery-site", nullptr,
     "an availability group with synchronous replicas and the witness in site A, and the last of "
     "three nodes in site B, asynchronous and without a vote"},
    {"no-recovery-site", nullptr, "the opposite, for --from"},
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
    {"hypervisor-ha", nullptr,
     "the virtual machines of a lost host restart on another one, from a shared datastore"},
    {"no-hypervisor-ha", nullptr, "the opposite, for --from"},
    CS_HEADING("Redundancy"),
    {"mirror", nullptr, "two mirrored arrays with a witness (default in two places)"},
    {"no-mirror", nullptr, "one array, also in two places"},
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
     "SQL Server: cluster (shared disks), availability-group, outside, pair or none (default: as "
     "the "
     "template)"},
    {"sql-version", "YEAR", "SQL Server 2012 to 2025 (default: one for the version of Windows)"},
    {"sql-edition", "EDITION", "express, standard or enterprise (default: enterprise)"},
    {"xprotect-product", "PRODUCT",
     "corporate, expert, professional+ or express+ (default: corporate)"},
    {"xprotect-version", "VERSION",
     "such as \"2026 R1\" (default: 2025 R2; for the template guide 2022 R1)"},
    {"recorders", "FILE",
     "the recording servers, as a table (CSV, TSV or XLSX) with the column Recorder, and maybe "
     "Room, Site, Cameras, Bit rate, Area, Role, Hot standby, Primary group and Secondary group; "
     "or the "
     "camera report of MilestonePSTools"},
    CS_SHEET_OPTION,
    {"recording-servers", "N", "0 to 250 recording servers (default: 1)"},
    {"failover-recording-servers", "N",
     "cold standbys, each for one recording server (default: 0, but 1 in the guide's template "
     "without --standby-pool)"},
    {"standby-pool", "N",
     "cold standbys, each for any recording server without a hot standby (default: 0)"},
    {"failover-groups", nullptr,
     "make the pool of each site, room or rack a failover group; recording servers use that of "
     "another place first"},
    {"no-failover-groups", nullptr, "the opposite, for --from"},
    {"hot-standbys", "N", "give the first N recording servers a hot standby (default: 0)"},
    {"cameras", "N",
     "cameras in all, spread evenly over the recording servers (default: not counted)"},
    {"local-cameras", nullptr,
     "the cameras are in the site of their recording server, and fail with it"},
    {"no-local-cameras", nullptr, "the opposite, for --from"},
    {"bit-rate", "RATE", "what one camera sends, such as \"4 Mbit/s\" (default: none)"},
    {"recorded-share", "SHARE", "the part of that which is recorded, such as 40% (default: all)"},
    {"standby-storage", "SIZE",
     "the usable disk of each standby, such as \"12 TB\" (default: enough)"},
    {"standby-intake", "RATE", "the most video that each standby can receive (default: enough)"},
    {"merge-rate", "RATE", "how fast a standby hands its recordings back (default: at once)"},
    {"bandwidth", "RATE",
     "what the link of each room or site has free for video and logs (default: enough)"},
    {"edge-storage", "AMOUNT",
     "video that each camera holds on its own card, such as 24h or \"64 GB\" (default: none)"},
    {"camera-network", nullptr, "add a network for the cameras"},
    {"no-camera-network", nullptr, "the opposite, for --from"},
    {"mobile-server", nullptr, "add a mobile server"},
    {"no-mobile-server", nullptr, "the opposite, for --from and the guide's template"},
    {"virtual-recorders", nullptr,
     "the recording servers and their standbys run on the hosts of their place"},
    {"no-virtual-recorders", nullptr, "the opposite, for --from"},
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
    {"force", nullptr, "overwrite FILE; in a suite, also loosen the limits of unedited tests"},
    {"schema", "PATH", "value of $schema; the schema itself is then not written"},
    {"json", nullptr, "print the design, its options and what else has changed as one JSON object"},
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_END,
};

static const char *const examples[] = {
    "clustersim init",
    "Answer questions, and get a design or scenario",
    "clustersim init design plan.json --nodes A,B --template sql",
    "Create a two-node cluster with SQL Server and a witness disk",
    "clustersim init design new.json --from plan.json --rooms 2",
    "Spread an existing design over two rooms",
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
    nullptr,
};

const struct cs_command cs_command_init = {
    .name = "init",
    .operands = "design|scenario|suite [PATH]",
    .summary = "create or change a design; create a scenario or the tests",
    .text =
        "Writes a complete design, or a scenario with its design, to FILE or to standard "
        "output. It runs as it is, and check finds no errors in it. The JSON Schema is written "
        "beside FILE if it is missing, so that editors can complete and check the file. "
        "Existing files are only overwritten with --force.\n"
        "init design NEW --from FILE applies the options to an existing design, and lists what "
        "else had to change. What an option can't do to the design is refused.\n"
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
