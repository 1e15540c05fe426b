/* `init suite` on a folder that has a suite. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define INIT         "@ init suite t --design d.json"
#define SUITE        "@ init design d.json --template sql >o; " INIT " >o; "
#define EDIT(filter) "jq '" filter "' d.json >e; mv e d.json; "
#define SLOWER       EDIT(".SqlServer.Databases[0].AnalysisTime = \"3m\"")

Test(renewal, changes_nothing_for_the_same_design)
{
    expect_has(SUITE "sed -i 's/$/\\r/' t/witness.json t/suite.checksums; " INIT, 0,
               "No test in t was changed.\n\nPASSED");
}

Test(renewal, loosens_a_limit_only_with_force)
{
    expect_has(SUITE "cp -r t before; " SLOWER INIT, 1,
               "kept       node-restart.json\n    A fresh one allows more",
               "Limit for the outage of SQL Server: stays ");
    expect_status("cmp before/node-restart.json t/node-restart.json", 0);
    expect_has(INIT " --force", 0, "renewed    node-restart.json",
               "Limit for the outage of SQL Server: was ");
    expect_has(EDIT("del(.SqlServer.Databases[0].AnalysisTime)") INIT, 0,
               "renewed    node-restart");
    expect_status("diff -r before t", 0);
}

Test(renewal, keeps_every_edit)
{
    expect_has(SUITE "sed -i 's/\"Node restart\"/\"Mine\"/' t/node-restart.json; cp "
                     "t/node-restart.json mine; cp t/witness.json t/copy.json; " SLOWER INIT
                     " --force",
               1, "kept       node-restart.json\n    It may have your edits.");
    expect_status("cmp mine t/node-restart.json && test -e t/copy.json", 0);
}

Test(renewal, takes_a_test_without_a_checksum_for_edited)
{
    expect_has(SUITE "rm t/suite.checksums; cp -r t before; " SLOWER INIT " --force", 1,
               "kept       node-restart.json");
    expect_status("diff -r -x suite.checksums before t", 0);
}

Test(renewal, follows_a_renamed_node)
{
    expect_has(SUITE "@ test t --update >o; sed -i 's/N2/Beta/g' d.json; " INIT, 1,
               "added      power-loss-beta.json", "removed    power-loss-n2.json");
    expect_has("@ test t --update >o; @ test t --strict", 0, "PASSED");
}

Test(renewal, keeps_the_test_of_a_lost_protection)
{
    expect_has("@ init design d.json --template xprotect --monitoring restart >o; " INIT
               " >o; " EDIT("del(.Monitoring)") INIT,
               1, "kept       hang-management-server.json",
               "failed     hang-management-server.json");
    expect_has(INIT " --force", 0, "removed    hang-management-server.json");
}

Test(renewal, never_vouches_for_another_design)
{
#define OTHER "@ init suite t --design other.json"
    expect_says(SUITE
                "cp d.json other.json; echo >>t/design-review.json; echo >>t/witness.json; " OTHER,
                2, "t/design-review.json reviews another design");
    expect_has("sed -i s/d.json/other.json/ t/design-review.json; " OTHER, 4,
               "kept       witness.json", "renewed    node-restart.json");
    expect_has("@ test t --width 900", 4, "lacks: witness with other.json.");
}

Test(renewal, writes_all_files_or_none)
{
    expect_says(SUITE SLOWER
                "rm t/witness.json; ln -s nowhere/x t/witness.json; cp -r t before; " INIT
                " --force",
                3, "Nothing was written");
    expect_status("diff -r --no-dereference before t", 0);
}

Test(renewal, removes_nothing_outside_its_folder)
{
    expect_status(SUITE "cp t/witness.json mine.json; sed -n 's| witness| ../mine|p' "
                        "t/suite.checksums >l; cat l >>t/suite.checksums; " INIT
                        " --force >o && test -e mine.json",
                  0);
}
