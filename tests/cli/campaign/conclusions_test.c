/* The conclusions of campaigns and comparisons agree with their own figures. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define INIT(file, options) "@ init design " file " " options " >/dev/null 2>&1; "
#define ONLY_CUTS_AND_ARRAYS                                                                       \
    " --set 'Failures={Defaults:false,LinkFailure:{Every:1y},ArrayFailure:{Every:50y}}'"

/* The roles return to Site A. If the cluster and the serving array end up on different sides of a
 * cut link, as they do every second time, there are no disks for 9.5 h. */
Test(campaign_conclusions, either_array_serves_for_half_of_the_time)
{
    expect_is(
        INIT("s.json",
             "--template sql --sites 2") "jq '.Cluster.PreferredSite = \"Site A\" | .Groups += "
                                         "[{Name: \"Cluster Group\"}] | "
                                         ".Groups[] += {PreferredOwners: [\"N1\"], "
                                         "AutoFailbackType: 1}' s.json >d.json; "
                                         "@ campaign d.json --years 400 --json" ONLY_CUTS_AND_ARRAYS
                                         " >j; echo $?; "
                                         "jq '.services[] | select(.id == \"group/SQL Server\") | "
                                         "(.downtimeYear_us.value, .exactDowntimeYear_us) / 3.6e9 "
                                         "| . > 3.8 and . < 5.7' j",
        0, "0\ntrue\ntrue\n");
}

Test(campaign_conclusions, a_recording_server_fails_as_often_beside_a_single_server)
{
    expect_is(
        INIT("a.json", "--template xprotect --nodes SERVER")
            INIT("b.json", "--template xprotect") "for d in a b; do @ campaign $d.json --years 100 "
                                                  "--json | jq '.services[] | "
                                                  "select(.id == \"client/Recording\").causes[] | "
                                                  "select(.name | test(\"^ComponentCrash\")) | "
                                                  ".outagesYear * 10 | round'; done",
        0, "5\n5\n");
}

Test(campaign_conclusions, a_change_has_its_price_beside_its_saving)
{
    expect_is(
        INIT("d.json",
             "--template sql") "@ compare d.json --years 100 --width 999 "
                               "--set 'Costs={Repair:\"EUR 1,200\"}' "
                               "--with Failures.BadUpdate.Repair=1m --with "
                               "'Storage.Controllers=[A,B]' "
                               "--with 'Failures.StorageFailure.Repair=1m' | grep -o 'Design . "
                               "costs EUR [0-9,]* and saves [0-9]' | cut -c1-24",
        0, "Design D costs EUR 1,200\nDesign B costs EUR 1,200\n");
}

Test(campaign_conclusions, the_settings_of_two_files_are_compared)
{
    expect_is(
        INIT("a.json", "--template sql") "jq '.Monitoring={Action:\"Restart\"}' a.json >b.json; "
                                         "@ compare a.json b.json --years 10 --report r.md >o; "
                                         "grep Monitoring r.md | head -1 | tr -s ' '",
        0, "| Monitoring | not in this design | present |\n");
}

Test(campaign_conclusions, a_trace_that_begins_with_the_second_array_keeps_the_rules)
{
    expect_is(
        INIT("d.json",
             "--template sql --rooms 2") "jq '.Storage.Mirror.Arrays |= reverse' d.json >e.json; "
                                         "@ campaign e.json --years 20 --keep-worst "
                                         "1" ONLY_CUTS_AND_ARRAYS
                                         " >o; jq -r 'select(.what == \"initially\" and .to == "
                                         "\"Serving\").subject' "
                                         "worst-1.jsonl; @ judge worst-1.jsonl >o; echo $?",
        0, "array/Array A\n0\n");
}

Test(campaign_conclusions, each_class_of_servers_shows_the_target_of_all)
{
    expect_is(INIT("d.json",
                   "--template xprotect --sites 2 --recording-servers 2 --target "
                   "Recording=99%") "@ campaign d.json --years 10 --set "
                                    "'Failures={\"ComputerHardware of REC1\":{Every:1y}}' | "
                                    "grep -c '^  Recording on .* 99 % .* Met'",
              0, "2\n");
}
