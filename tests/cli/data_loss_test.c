/* The target for data loss in run, campaign, weak-points and assess: where the backups are, and
 * whether there are any. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

/* d.json: SQL Server with its database on disk Data, S:, and backups every 15 minutes. */
#define DESIGN(options, edit)                                                                      \
    "@ init design --template sql " options " | jq '.Targets = {\"SQL Server\": {\"DataLoss\": "   \
    "\"1h\"}} | .SqlServer.Databases[].BackupInterval = \"15m\" | " edit "' >d.json && "
#define ON(drive)  ".SqlServer.Databases[].BackupTarget = \"" drive ":\\\\Backup\""
#define NO_BACKUPS ".SqlServer.Databases[].BackupInterval = \"0s\""
#define RUN        "@ run d.json --runs 1 --width 200 "
#define CAMPAIGN   "@ campaign d.json --years 20 --jobs 1 --width 200 --require-targets "
#define ALL_LOST   "lost all data in AppData and its backups"
#define AT_RISK    "is destroyed, AppData loses all data and its backups"
#define NO_RISK    " >o 2>&1 && ! grep 'is destroyed' o && cat o"
#define MET        "The target is met."
#define UNTESTED   "Not tested"

Test(data_loss, a_replica_that_is_off_tests_the_target_only_if_another_takes_over)
{
#define GROUP "--sql availability-group"
    expect_has(DESIGN(GROUP, ".") RUN "--fault 'PowerLoss N1'", 0, MET);
    expect_has(DESIGN(GROUP " --sites 2 --recovery-site", ".") RUN "--fault 'PowerLoss N1' --fault "
                                                                   "'PowerLoss N2'",
               0, UNTESTED);
}

Test(data_loss, backups_are_lost_with_their_disk_or_storage)
{
    expect_has(DESIGN("", ON("s")) RUN "--fault 'FailDisk Data'", 1, ALL_LOST);
    expect_has(RUN "--fault 'DamageDatabase AppData'", 0, MET);
    expect_has(RUN "--fault 'FailDisk Data' --fault 'RepairDisk Data at 20m'", 0, UNTESTED);
    expect_has(DESIGN("", ON("T")) RUN "--fault 'FailDisk Data'", 0, MET);
    expect_has(RUN "--fault FailStorage", 1, ALL_LOST);
    expect_has(RUN "--fault 'FailDisk Log' --fault 'FailDisk Data at 20m'", 1, ALL_LOST);
}

Test(data_loss, an_administrative_share_is_where_its_volume_is)
{
#define SHARE(host, name)                                                                          \
    DESIGN("", ".SqlServer.Databases[].BackupTarget = \"\\\\\\\\" host "\\\\" name "\\\\Dumps\"")
    expect_has(SHARE("N2", "s$") RUN "--fault 'FailDisk Data'", 1, ALL_LOST);
    expect_has("@ check d.json --details --width 200", 0, "are on the storage they protect");
    expect_has(SHARE("SQL", "S$") RUN "--fault 'FailDisk Data'", 1, ALL_LOST);
    expect_has(SHARE("localhost", "S$") RUN "--fault 'FailDisk Data'", 1, ALL_LOST);
    expect_has(SHARE("?", "S:") RUN "--fault 'FailDisk Data'", 1, ALL_LOST);
    expect_has(SHARE("N2", "T$") RUN "--fault 'FailDisk Data'", 0, MET);
    expect_has(SHARE("N2", "D$") RUN "--fault FailStorage", 0, MET);
    expect_has(SHARE("N2", "SQL$") RUN "--fault FailStorage", 0, MET);
    expect_has(SHARE("BACKUP1", "S$") RUN "--fault FailStorage", 0, MET);
}

Test(data_loss, a_room_without_power_loses_no_data_but_puts_its_backups_at_risk)
{
#define IN(room) "(.Computers[] | select(.Name == \"BACKUP1\")).FaultDomain = \"Room " room "\""
    expect_has(DESIGN("--rooms 2 --no-mirror", IN("A")) RUN "--fault 'FailDomain Room A'", 0,
               AT_RISK);
    expect_has(RUN "--fault 'FailDomain Room A' --fault 'RepairDomain Room A at 20m'" NO_RISK, 0,
               UNTESTED);
    expect_has(DESIGN("--rooms 2 --no-mirror", IN("B")) RUN "--fault 'FailDomain Room A'" NO_RISK,
               0, UNTESTED);
    expect_has(DESIGN("--rooms 2", IN("A")) RUN "--fault 'FailDomain Room A'" NO_RISK, 0, MET);
    expect_has(RUN "--fault 'FailDomain Room A' --fault 'FailDomain Room B at 20m'", 0, AT_RISK);
}

Test(data_loss, a_place_that_is_not_described_is_said_to_be_assumed)
{
#define NOWHERE "del(.SqlServer.Databases[].BackupTarget, .SqlServer.Directories)"
    expect_has(DESIGN("", NOWHERE) RUN "--fault FailStorage", 0, "they are assumed to survive");
}

/* Disk 1/50, file system 1/1000 and storage 1/300 a year; without backups also corruption 1/100. */
Test(data_loss, a_campaign_counts_what_no_backup_brings_back)
{
    expect_has(DESIGN("", ON("S")) CAMPAIGN, 1, "once in 41 years");
    expect_has(DESIGN("", NO_BACKUPS) CAMPAIGN, 1, "once in 18 years");
    expect_has(DESIGN("", ".") CAMPAIGN, 0, "meets its data loss target of 1 h");
}

Test(data_loss, a_campaign_judges_data_loss_without_rates_but_not_without_backups)
{
#define NEVER(kind) ".Failures." kind ".Every = \"never\""
    expect_has(DESIGN("", "del(.SqlServer.Databases[].BackupInterval)") CAMPAIGN, 4,
               "is undecided: the design gives no BackupInterval");
    expect_has(DESIGN("", NEVER("DiskFailure") "|" NEVER("StorageFailure") "|" NEVER(
                              "VolumeDamage") "|" NEVER("DatabaseDamage")) CAMPAIGN,
               0, "after every single failure");
}

Test(data_loss, compare_does_not_choose_the_design_without_backups)
{
    expect_has(DESIGN("", NO_BACKUPS) "mv d.json none.json && " DESIGN(
                   "", ".") "@ compare d.json none.json --years 20 --jobs 1 --width 200",
               0, "Choose design A");
}

Test(data_loss, weak_points_judges_it)
{
#define WEAK "@ weak-points d.json --single-only --jobs 1 --width 200 --require-targets"
    expect_has(DESIGN("", ON("S")) WEAK, 1, "SQL Server can lose all data");
    expect_has(DESIGN("", ".") WEAK, 0, "loses at most 15 min of data after a single");
}

Test(data_loss, weak_points_names_the_rows_that_lose_footage)
{
    expect_is("@ init design d.json --template xprotect --recording-servers 2 --target "
              "'Recording=data loss 0s' >o; @ weak-points d.json --single-only --width 900 | "
              "grep -c 'Data loss target missed.* See no. [0-9]'",
              0, "1\n");
}

Test(data_loss, no_advice_promises_a_target_that_it_meets_only_by_luck)
{
    expect_has(
        "@ init design d.json --template failover-pair --recording-servers 8 --hot-standbys 4 "
        "--target 'Recording=data loss 30s after a server failure' >o; "
        "@ run d.json --fault 'PowerLoss REC6' --runs 3 --width 900",
        1, "Recommendation: Give each recording server a hot standby");
    expect_has("@ weak-points d.json --single-only --width 900", 1,
               "Add another failover recording server. A target stays missed.");
    expect_has(
        "@ campaign d.json --years 200 --report r.md >o; grep -A1 'Add another failover' r.md", 0,
        "No further target is met.");
    expect_has("cat o", 0, "at what cost: clustersim assess");
}

Test(data_loss, a_met_target_says_what_it_assumes_about_the_backups)
{
    expect_has(DESIGN("", ".") WEAK, 0, "does not say in which site");
    expect_has("@ assess d.json --years 1 --jobs 1 --width 200", 0, "does not say in which site");
    expect_has(DESIGN("", ".SqlServer.Databases[].BackupTarget = \"\\\\\\\\FAR\\\\SQL\"") WEAK, 0,
               "does not describe their place");
}

Test(data_loss, a_place_for_backups_that_does_not_exist_is_a_purchase)
{
    expect_has(
        DESIGN(
            "",
            ON("S") " | del(.Computers, .SqlServer.Directories)") "@ assess d.json --list --json | "
                                                                  "jq -r '.changes[] | select(.id "
                                                                  "== \"backup-place\") | "
                                                                  "\"\\(.purchases) \\(.title)\"'",
        0, "1 Keep the backups on OFFSITE1");
}

Test(data_loss, assess_moves_the_backups)
{
#define ASSESS "@ assess d.json --jobs 1 --width 200"
    expect_has(DESIGN("", ON("S")) ASSESS, 1, "Keep the backups on BACKUP1");
}

Test(data_loss, a_met_limit_promises_no_loss_and_says_nothing_of_outages)
{
#define ASSESS_WIDE "@ assess d.json --years 5 --width 200 "
    expect_lacks("@ init design --template sql --target 'AppData=data loss 1m after a server "
                 "failure' >d.json && " ASSESS_WIDE,
                 0, "Met: no loss", "no outage");
    expect_lacks("@ init design --template xprotect --target 'Recording=data loss 0s after a "
                 "server failure' >d.json && " ASSESS_WIDE "--set XProtect.EdgeStorage=60d",
                 0, "Met: no loss", "no outage");
}
