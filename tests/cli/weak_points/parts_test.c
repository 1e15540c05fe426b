/* Weak points are the same bytes with any number of threads, shards and ranks, and parts that don't
 * belong together are refused. */
#include <criterion/criterion.h>

#include "tests/cli/weak_points/support.h"

#define WEAK  " weak-points d.json --seed 3 --set Cluster.SameSubnetThreshold=5 --target App=1h"
#define PARTS "for k in 1 2 3; do @" WEAK " --shard $k/3 --part p$k || exit; done\n"

Test(weak_parts, any_number_of_threads_and_shards_gives_the_same_bytes)
{
    expect_is(DESIGN "for j in 1 5; do @" WEAK " --json --jobs $j --date= --report $j.md >j$j\n"
                     "echo $? >>j$j; done\n"
                     "cmp j1 j5 && cmp 1.md 5.md || exit\n" PARTS
                     "@ merge p3 p1 p2 --json --date= --report m.md >m; echo $? >>m\n"
                     "cmp j1 m && cmp 1.md m.md || exit\n"
                     "@" WEAK " >text; @" WEAK
                     " --part all; @ merge all | cmp - text && tail -n 1 m",
              0, "1\n");
}

Test(weak_parts, what_does_not_belong_together_is_refused)
{
    static const char *const cases[][2] = {
        {"@ merge p1 p3", "part 2 of 3 is missing: clustersim" WEAK " --shard 2/3 --part FILE"},
        {"@ merge p1 p2 p3 p2", "p2 and p2 are both part 2 of 3"},
        {"@ merge p1 seed p3", "p1 and seed are from different commands"},
        {"@ merge p1 years p3", "p1 and years are from different commands"},
        {"@ merge years p1 p3", "years and p1 are from different commands"},
        {"@ merge p1 cut p3", "cut was cut off or changed after it was written"},
        {"@ merge p1 edited p3", "edited was cut off or changed after it was written"},
        {"@ merge p1 newer p3", "newer was written by a newer version of clustersim"},
        {"@ merge p1 p2 p3 --keep-worst 1", "are for campaigns"},
        {"@ merge p1 p2 p3 --report d.json", "would overwrite"},
        {"@ campaign d.json --years 3 --checkpoint p1", "p1 is from another"},
        {"sed -i s/Array/Other/ d.json; @ merge p1 p2 p3", "p1 was written before d.json changed"},
        {"@" WEAK " --shard 2/3 --part p2 && @ merge p1 p2 p3",
         "p1 and p2 are from the same command, but with a different scenario, design or version"},
    };
    expect_status(DESIGN PARTS "@" WEAK " --seed 4 --shard 2/3 --part seed &&\n"
                               "@ campaign d.json --years 3 --shard 2/3 --part years || exit\n"
                               "head -c 300 p2 >cut; sed 's/^shard 2$/shard 1/' p2 >edited\n"
                               "sed '1s/4$/5/' p2 >newer",
                  0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        expect_says(cases[i][0], 2, cases[i][1]);
    }
}

Test(weak_parts, any_number_of_ranks_gives_the_same_bytes)
{
    need_mpirun();
    expect_is(DESIGN
              "weak='weak-points d.json --against d.json --set Cluster.SameSubnetThreshold=5 "
              "--json'\n"
              "@ $weak >json && " MPIRUN "3 @ $weak | cmp - json || exit\n"
              "@ weak-points d.json --part one && " MPIRUN
              "2 @ weak-points d.json --part two && cmp one two && echo same",
              0, "same\n");
}

Test(weak_parts, a_rank_with_another_design_is_refused)
{
    need_mpirun();
    expect_says(DESIGN "mkdir other; sed s/Array/Other/ d.json >other/d.json\n" MPIRUN
                       "1 @ weak-points d.json : -n 1 --wdir other @ weak-points d.json",
                3, "the process of rank 1 has a different scenario, design or version");
    expect_says("rm other/d.json\n" MPIRUN
                "1 @ weak-points d.json : -n 1 --wdir other @ weak-points d.json",
                3, "the process of rank 1 failed");
}
