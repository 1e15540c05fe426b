/* The catalogue has each failure once, and every failure process that has a rate. */
#include <criterion/criterion.h>
#include <glob.h>
#include <string.h>

#include "models/actions/hazards.h"
#include "scenarios/src/reader/load.h"
#include "study/faults/catalogue.h"
#include "study/faults/counterparts.h"
#include "study/faults/what_if.h"
#include "tests/study/support.h"

#define GUIDE      "scenarios/designs/xprotect.json"
#define STANDALONE "scenarios/designs/xprotect-standalone.json"
#define AIRPORT    "scenarios/designs/airport.json"
#define HOSPITAL   "scenarios/designs/hospital.json"

static struct cs_arena *arena;

static void begin(void)
{
    arena = cs_arena_new(CS_MEMORY_MOST);
}

static void end(void)
{
    cs_arena_free(arena);
}

TestSuite(catalogue, .init = begin, .fini = end);

static const struct cs_catalogue *catalogue_of(const char *path, const char *change)
{
    return cs_catalogue_of(arena,
                           cs_test_calm(arena, path, (const char *[]){change, nullptr})->design);
}

static const struct cs_failure *find(const struct cs_catalogue *all, const char *name)
{
    for (size_t i = 0; i < all->count; i++) {
        if (cs_same_name(all->list[i].fault.name, name)) {
            return &all->list[i];
        }
    }
    return nullptr;
}

static const struct cs_failure *named(const struct cs_catalogue *all, const char *name)
{
    const struct cs_failure *failure = find(all, name);
    cr_assert_not_null(failure, "%s", name);
    return failure;
}

static void expect_steps(const struct cs_design *design, const struct cs_operation *operation,
                         const struct cs_action_spec *steps, int count)
{
    cr_assert_eq(operation->n_steps, (size_t)count, "%s", operation->name);
    for (int i = 0; i < count; i++) {
        cr_expect_str_eq(cs_fault_spelling(arena, design, &operation->steps[i]),
                         cs_fault_spelling(arena, design, &steps[i]));
    }
}

static void expect_complete(const struct cs_catalogue *all)
{
    const struct cs_design *design = all->parts->design;
    for (size_t i = 0; i < all->count; i++) {
        cr_expect_eq(find(all, all->list[i].fault.name), &all->list[i], "%s is there twice",
                     all->list[i].fault.name);
    }
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        int linked = 0;
        for (const struct cs_failure *it = all->list; it < all->list + all->count; it++) {
            if (it->hazard == hazard && cs_hazard_is_pause(hazard)) { /* it has its own end */
                linked++;
                expect_steps(design, &it->fault, hazard->steps,
                             hazard->n_strikes + hazard->n_repairs);
                cr_expect_eq(it->fault.steps[hazard->n_strikes].delay, 5 * CS_SECOND);
                cr_expect_eq(it->repair.n_steps, 0);
            } else if (it->hazard == hazard) {
                linked++;
                expect_steps(design, &it->fault, hazard->steps, hazard->n_strikes);
                expect_steps(design, &it->repair, hazard->steps + hazard->n_strikes,
                             hazard->n_repairs);
            }
        }
        cr_expect_eq(linked, !hazard->never, "%s in %s", hazard->name, design->file);
    }
}

Test(catalogue, has_each_failure_once_and_every_process_with_a_rate)
{
    glob_t files;
    size_t loaded = 0;
    cr_assert_eq(glob(CS_SOURCE_DIR "/scenarios/designs/*.json", 0, nullptr, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        const struct cs_design *design = cs_design_load(arena, files.gl_pathv[i], nullptr, &diags);
        if (design != nullptr) { /* one shows the errors of a printed checklist */
            expect_complete(cs_catalogue_of(arena, design));
            loaded++;
        }
    }
    cr_expect_geq(loaded + 1, files.gl_pathc);
    globfree(&files);
}

Test(catalogue, has_the_processes_that_get_their_rate_from_the_design)
{
    const struct cs_catalogue *all = catalogue_of(
        GUIDE, "Failures={\"Updates\":{\"Every\":\"28d\"},\"ComputerUpdates\":{\"Every\":\"28d\"},"
               "\"PasswordExpiry\":{\"Every\":\"1y\"},\"CertificateExpiry\":{\"Every\":\"1y\"},"
               "\"ConfigurationError\":{\"Every\":\"1y\"}}");
    expect_complete(all);
    const struct cs_failure *updates = named(all, "Updates");
    cr_expect(updates->planned);
    cr_expect_eq(updates->fault.steps[CS_UPDATE_STEPS].delay, 90 * CS_MINUTE);
}

Test(catalogue, has_common_causes_without_their_rates_too)
{
    const struct cs_catalogue *all = catalogue_of(GUIDE, "Failures={\"Defaults\":false}");
    const struct cs_failure *site = named(all, "SitePower");
    cr_expect(cs_failure_is_unrated(site));
    cr_expect_null(site->part);
    cr_expect_str_eq(site->repair.name, "RestoreSitePower");
    cr_expect_geq(all->most_steps, site->fault.n_steps);
    const struct cs_failure *update = named(all, "BadUpdate SQL Server");
    cr_expect_str_eq(update->title, "Faulty update (SQL Server)");
    cr_expect_str_eq(update->repair.name, "RollBackUpdate SQL Server");
}

Test(catalogue, has_the_failures_of_computers)
{
    const struct cs_catalogue *all = catalogue_of(STANDALONE, nullptr);
    cr_expect_str_eq(named(all, "KillService SQL Server")->repair.name, "RepairService SQL Server");
    cr_expect_eq(named(all, "Crash Server")->repair.n_steps, 0);
    cr_expect_str_eq(named(catalogue_of(GUIDE, nullptr), "PullCable REC1 Public")->repair.name,
                     "PlugCable REC1 Public");
    cr_expect_not(cs_failure_is_unrated(named(all, "HangService SQL Server")));
    cr_expect_not(cs_failure_is_unrated(named(all, "Crash Server")));
    cr_expect_not(cs_failure_is_unrated(named(all, "KillService SQL Server")));
    cr_expect_str_eq(named(all, "Volume of Server")->repair.name, "Undo Volume of Server");
}

Test(catalogue, an_own_process_is_the_rate_of_an_equal_fault_or_else_a_failure)
{
#define OWN(name, does, undoes)                                                                    \
    "\"" name "\":{\"Every\":\"1y\",\"Repair\":\"1m\",\"Do\":[{" does "}],\"Undo\":[{" undoes "}]" \
    "}"
#define ON_NODE(verb) "\"do\":\"" verb "\",\"node\":\"Cluster1\""
#define LOSS(value)   "\"do\":\"LosePackets\",\"network\":\"Public\",\"value\":" value
#define PAUSE(name)   OWN(name, ON_NODE("Freeze"), ON_NODE("Thaw"))
#define CONGESTION    OWN("Congestion", LOSS("1000"), LOSS("0"))
    const struct cs_catalogue *all = catalogue_of(
        GUIDE, "Failures={" PAUSE("Pause") "," PAUSE("crash cluster1") "," CONGESTION "}");
    expect_complete(all);
    cr_expect_str_eq(named(all, "Freeze Cluster1")->hazard->name, "Pause");
    cr_expect_null(find(all, "Pause"));
    cr_expect_str_eq(named(all, "crash cluster1 (2)")->hazard->name, "crash cluster1");
    cr_expect_null(named(all, "LosePackets Public")->hazard);
    cr_expect_str_eq(named(all, "Congestion")->repair.name, "Undo Congestion");
}

/* Members that the verb doesn't take would appear in the trace. */
Test(catalogue, packet_loss_has_a_repair_of_its_own_and_no_other_members)
{
    const struct cs_failure *loss = named(catalogue_of(GUIDE, nullptr), "LosePackets Public");
    cr_expect_str_eq(loss->repair.name, "EndPacketLoss Public");
    cr_expect_eq(loss->repair.steps->value, 0);
    const struct cs_action_spec *step = loss->fault.steps;
    cr_expect(step->value > 0 && step->node == CS_NONE && step->to == CS_NONE &&
              step->n_sides == 0);
}

Test(catalogue, leaves_out_the_domain_controller_only_if_the_design_has_none)
{
    const struct cs_catalogue *without = catalogue_of(GUIDE, nullptr);
    const struct cs_catalogue *with = catalogue_of(GUIDE, "Computers[MOB1].DomainController=true");
    cr_expect_str_eq(without->left_out[0], "domain controller failures");
    cr_expect_str_eq(with->left_out[0], "DNS server failures");
    cr_expect_eq(with->n_left_out + 1, without->n_left_out);
}

Test(catalogue, a_link_between_any_two_domains_can_be_named)
{
    const struct cs_catalogue *all = catalogue_of(
        AIRPORT,
        "FaultDomains[+]={\"Name\": \"Rack 1\", \"Type\": \"Rack\", \"Parent\": \"Room A\"}");
    struct cs_fault_match cut = cs_fault_find(arena, all, "cutlink rack 1 Room B");
    struct cs_fault_match mended = cs_fault_find(arena, all, "MendLink Room B Rack 1");
    cr_assert(cut.operation != nullptr && mended.operation != nullptr);
    cr_expect_str_eq(cut.operation->name, "CutLink Rack 1 Room B");
    cr_expect_str_eq(cut.title, "Cut link (Rack 1 - Room B)");
    cr_expect_eq(mended.operation->steps->verb, CS_V_MEND_LINK);
    cr_expect_null(mended.title);
    cr_expect_null(cs_fault_find(arena, all, "CutLink Rack 1 Room A").operation, "one is inside");
}

Test(catalogue, has_domains_links_switches_arrays_and_full_logs)
{
    static const char *const rows[][4] = {
        {"PowerLoss Room A", "FailDomain Room A", "RepairDomain Room A", "RoomFailure of Room A"},
        {"CutLink Room B Room A", "CutLink Room A Room B", "MendLink Room A Room B",
         "LinkFailure of Room A - Room B"},
        {"CutLink Room B", "CutLink Room B", "MendLink Room B", nullptr},
        {"FailSwitch Public SW2", "FailSwitch Public SW2", "RepairSwitch Public SW2",
         "SwitchFailure of Public SW2"},
        {"FailAdapter N2 Public SW1", "FailAdapter N2 Public SW1", "RepairAdapter N2 Public SW1",
         "AdapterFailure of N2 - Public SW1"},
        {"FailArray Array B", "FailArray Array B", "RepairArray Array B",
         "ArrayFailure of Array B"},
        {"FailMirrorWitness", "FailMirrorWitness", "RepairMirrorWitness", "MirrorWitnessFailure"},
        {"FailDisk Data", "FailDisk Data", "RepairDisk Data", nullptr},
        {"FillDisk Data", "FillDisk Data", "FreeDisk Data", nullptr},
        {"FillLog Surveillance", "FillLog Surveillance", "FreeLog Surveillance", nullptr}};
    const struct cs_catalogue *all = catalogue_of(AIRPORT, nullptr);
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        const struct cs_failure *failure = named(all, rows[i][1]);
        cr_expect_eq(cs_fault_find(arena, all, rows[i][0]).operation, &failure->fault, "%s",
                     rows[i][0]);
        cr_expect_str_eq(failure->repair.name, rows[i][2]);
        cr_expect(failure->hazard == nullptr ? rows[i][3] == nullptr
                                             : cs_same_text(failure->hazard->name, rows[i][3]),
                  "%s", rows[i][0]);
    }
    cr_expect_eq(cs_fault_find(arena, all, "PowerOn Room B").operation,
                 &named(all, "FailDomain Room B")->repair);
    cr_expect(named(all, "Switch-Mirror")->planned);
}

Test(catalogue, a_virtual_machine_fails_with_its_host_and_not_besides)
{
    const struct cs_catalogue *all = catalogue_of(HOSPITAL, nullptr);
    cr_expect_null(named(all, "PowerLoss N1")->hazard);
    cr_expect_not(cs_failure_is_unrated(named(all, "PowerLoss N1")));
    cr_expect_str_eq(named(all, "FailDomain HOST1")->hazard->name, "HostFailure of HOST1");
    cr_expect_not_null(named(all, "PowerLoss REC1")->hazard);
    cr_expect_not_null(named(all, "MachinePause N1")->hazard);
    cr_expect_null(find(catalogue_of(AIRPORT, nullptr), "MachinePause N1"), "it is physical");
}

Test(catalogue, a_described_site_has_the_power_failure_of_its_machines)
{
    const char *const changes[] = {"FaultDomains=[{\"Name\":\"East\",\"Type\":\"Site\"},{\"Name\":"
                                   "\"West\",\"Type\":\"Site\"}]",
                                   "Nodes[Cluster1].FaultDomain=East",
                                   "Nodes[Cluster2].FaultDomain=West", nullptr};
    const struct cs_catalogue *all = cs_catalogue_of(arena,
                                                     cs_test_calm(arena, GUIDE, changes)->design);
    expect_complete(all);
    cr_expect_str_eq(named(all, "FailDomain West")->hazard->name, "SitePower of West");
    const struct cs_operation *rest = &named(all, "SitePower")->fault;
    cr_expect_eq(rest->n_steps, 4, "three recording servers and the mobile server");
    cr_expect_eq(rest->steps->node, CS_NONE);
}

Test(catalogue, the_first_redundant_part_stands_for_the_only_one)
{
    static const char *const rows[][2] = {{"FailStorage", "FailArray Array 1"},
                                          {"FailNetwork Public", "FailSwitch S1"},
                                          {"PullCable Cluster2 Public", "FailAdapter Cluster2 S1"},
                                          {"FailNetwork Heartbeat", "FailNetwork Heartbeat"}};
    const char *const changes[] = {"Storage.Mirror={}", "Networks[Public].Switches=[\"S1\",\"S2\"]",
                                   nullptr};
    const struct cs_catalogue *simple = catalogue_of(GUIDE, nullptr);
    const struct cs_catalogue *redundant = cs_catalogue_of(
        arena, cs_test_calm(arena, GUIDE, changes)->design);
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        const struct cs_failure *whole = named(simple, rows[i][0]);
        const struct cs_failure *part = named(redundant, rows[i][1]);
        cr_expect_eq(cs_same_fault(redundant, simple->parts->design, &whole->fault), &part->fault);
        cr_expect_eq(cs_same_fault(simple, redundant->parts->design, &part->fault), &whole->fault);
    }
}
