/* Campaigns in parts: whoever counts what, and how often he is interrupted, the answer is the same
 * bytes; and parts that do not belong together are refused. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/test/suite_support.h"

#define DESIGN    "cp " CS_SOURCE_DIR "/scenarios/designs/two-node.json d.json\n"
#define USUAL     " campaign d.json --years 150 --replication 365d"
#define RARE      " campaign d.json --years 1 --replication 1d --seed 3"
#define PARTS(of) "for k in 1 2 3; do @" of " --shard $k/3 --part p$k || exit; done\n"

Test(parts, any_number_of_threads_tells_the_same)
{
    expect_is(DESIGN "for j in 1 2 8; do @" USUAL " --json --jobs $j >j$j || exit; done\n"
                     "cmp j1 j2 && cmp j1 j8 && grep -c '\"control variates\"' j1",
              0, "1\n");
}

Test(parts, merged_in_any_order_they_tell_what_one_run_tells)
{
    expect_is(
        DESIGN "@" USUAL " --json >json && @" USUAL " --verbose >text || exit\n" PARTS(
            USUAL) "@ merge p1 p2 p3 --json | cmp - json && @ merge p3 p1 p2 --json | cmp - json "
                   "&&\n@ merge p2 p3 p1 --verbose | cmp - text && test -s text && echo same",
        0, "same\n");
}

Test(parts, each_chooses_the_method_that_one_run_chooses)
{
    expect_is(DESIGN "@" RARE " --json >json; grep -q '\"splitting\"' json || exit\n" PARTS(
                  RARE) "@ merge p2 p1 p3 --json | cmp - json && echo same",
              0, "same\n");
}

Test(parts, what_does_not_belong_together_is_refused)
{
    static const char make[] = DESIGN PARTS(
        USUAL) "@" USUAL " --seed 2 --shard 2/3 --part seed && @" USUAL " --shard 2/4 --part four\n"
               "head -c 3000 p2 >cut; sed 's/^done 50$/done 49/' p2 >edited; : >empty\n"
               "cp p2 more; echo >>more";
    static const struct {
        const char *command, *says;
    } cases[] = {
        {"@ merge p1 p3", "part 2 of 3 is missing: clustersim campaign d.json --years 150 "
                          "--replication 365d --shard 2/3 --part FILE"},
        {"@ merge p2", "parts 1, 3 of 3 are missing"},
        {"@ merge p1 p2 p3 p2", "p2 and p2 are both part 2 of 3"},
        {"@ merge p1 seed p3", "p1 and seed are from different campaigns"},
        {"@ merge p1 four p3", "four is one of 4 parts, but p1 is one of 3"},
        {"@ merge p1 cut p3", "cut was cut off or changed after it was written"},
        {"@ merge p1 edited p3", "edited was cut off or changed after it was written"},
        {"@ merge p1 more p3", "more was cut off or changed after it was written"},
        {"@ merge p1 empty p3", "empty is not a part for merge"},
        {"@ merge d.json", "d.json: This is a design, not a part for merge."},
        {"sed -i 's/\"Cluster1\"/\"ClusterA\"/g' d.json; @ merge p1 p2 p3",
         "p1 was written before the scenario d.json, its design or clustersim changed"},
    };
    expect_status(make, 0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        expect_says(cases[i].command, 2, cases[i].says);
    }
    expect_says("@ merge p1 nothing", 3, "nothing");
}

Test(parts, options_that_do_not_go_together)
{
    expect_says(DESIGN "@" USUAL " --shard 1/3", 2, "--shard requires --part FILE");
    expect_says("@" USUAL " --shard 4/3 --part p", 2, "expected K/N");
    expect_says("@" USUAL " --shard 1/151 --part p", 2, "the campaign has only 150 replications");
    expect_says("@" USUAL " --shard 1/3 --part p --precision 5%", 2,
                "--precision cannot be used with --shard");
    expect_says("@" USUAL " --shard 1/3 --part p --json", 2, "--json cannot be used with --part");
    expect_says("@ campaign - --part p <d.json", 2, "--part requires a scenario in a file");
    expect_says("@" USUAL " --part d.json", 2, "--part d.json would overwrite an input file");
    expect_says("@" USUAL " --checkpoint d.json", 2,
                "--checkpoint d.json would overwrite an input file");
    expect_is("cmp d.json " CS_SOURCE_DIR "/scenarios/designs/two-node.json && echo kept", 0,
              "kept\n");
}

/* It is interrupted as soon as there is a first file. */
#define LONG " campaign d.json --years 4000 --replication 365d --json"

Test(parts, an_interrupted_campaign_goes_on_where_it_was)
{
    expect_has(DESIGN "@" LONG " >json || exit\n"
                      "LD_PRELOAD=" CS_INJECT_LIBRARY " CS_INJECT=rename:1:TERM @" LONG
                      " --jobs 1 --checkpoint c >partial 2>said\n"
                      "echo $? $(grep '^done' c) $(cat said); cmp partial json",
               1, "clustersim: interrupted; to continue from c, run the same command again");
    expect_is("grep -q '^done 4000$' c || echo interrupted", 0, "interrupted\n");
    expect_says("@" LONG " --seed 2 --checkpoint c", 2,
                "c is from another campaign, clustersim "
                "campaign d.json --years 4000");
    expect_is("@" LONG " --checkpoint c | cmp - json && grep '^done' c", 0, "done 4000\n");
    expect_is("@" LONG " --checkpoint c | cmp - json && echo same", 0, "same\n");
    expect_is("@ merge c --json | cmp - json && echo same", 0, "same\n");
    expect_says("sed -i 's/\"Cluster1\"/\"ClusterA\"/g' d.json; @" LONG " --checkpoint c", 2,
                "c was started before the scenario, its design or clustersim changed");
}

/* It ends long before all years are simulated, and at the same replication everywhere. */
#define PRECISE " campaign d.json --years 2000 --replication 365d --precision 1% --json"

Test(parts, a_search_for_precision_ends_at_the_same_replication)
{
    expect_is(DESIGN "@" PRECISE
                     " --jobs 1 >json && jq '.replications >= 100 and .replications < 1000'"
                     " json && @" PRECISE " --jobs 8 | cmp - json && echo same",
              0, "true\nsame\n");
}

/* ---- Under mpirun ---- */

/* As root, with more processes than processors, without a network. */
Test(parts, any_number_of_ranks_tells_the_same)
{
    need_mpirun();
    expect_is(DESIGN "@" USUAL " --json >json || exit\n"
                     "for n in 1 2 4; do " MPIRUN "$n @" USUAL
                     " --json | cmp - json || exit; done\n"
                     "echo same",
              0, "same\n");
    expect_has(MPIRUN "2 @" USUAL
                      " --checkpoint c --part p && grep '^done' c.1 c.2 && @ merge p --json "
                      "| cmp - json && echo same",
               0, "c.2:done 75\nsame");
}

Test(parts, a_rank_that_dies_leaves_no_result)
{
    need_mpirun();
    expect_has(DESIGN MPIRUN
               "2 sh -c 'echo $$ >pid$OMPI_COMM_WORLD_RANK; exec @ campaign d.json "
               "--years 10000000 --checkpoint c' >out 2>err & p=$!\n"
               "while [ ! -s c.1 ] || [ ! -s c.2 ]; do sleep 0.05; done; kill -9 $(cat pid1)\n"
               "wait $p; s=$?; cat out err; [ $s != 0 ] && [ ! -s out ] && echo told",
               0, "rank 1");
}

/* What srun --mpi=pmix sets, and what only mpirun does. */
Test(parts, processes_that_srun_starts_share_a_campaign)
{
    need_mpirun();
    expect_is(DESIGN "@" USUAL " --json >json || exit\n" MPIRUN
                     "2 env -u OMPI_COMM_WORLD_SIZE -u OMPI_COMM_WORLD_RANK SLURM_NTASKS=2 "
                     "SLURM_STEP_NUM_TASKS=2 @" USUAL
                     " --json | cmp - json && test -s json && echo same",
              0, "same\n");
}

Test(parts, a_module_that_fails_to_load_says_why)
{
    need_mpirun();
    expect_says(
        "cp @ alone; echo no >clustersim-mpi.so; OMPI_COMM_WORLD_SIZE=2 ./alone campaign d.json", 3,
        "clustersim-mpi.so: file too short");
}

Test(parts, what_ranks_cannot_do_is_said_once)
{
    need_mpirun();
    expect_is(DESIGN MPIRUN "2 @" USUAL
                            " --shard 1/2 --part p 2>err; echo $?; grep -c 'cannot be used' err",
              0, "2\n1\n");
    expect_is(MPIRUN "2 @ campaign nothing.json 2>err; grep -c 'nothing.json cannot be read' err",
              0, "1\n");
    expect_is("cp @ alone && " MPIRUN "2 ./alone" USUAL
              " 2>err; echo $?; grep -c 'without Open MPI' err",
              0, "3\n1\n");
}

Test(parts, a_precision_without_years_goes_on_as_long_as_it_can_be_reached)
{
    expect_is(
        DESIGN
        "@ campaign d.json --precision 5% --method plain --replication 285d --warm-up 0s "
        "--set 'Failures={Defaults:false,StorageFailure:{Every:exponential(20y)}}' --json "
        ">a && jq '.years > 10000 and .missedPrecision == null' a\n"
        "@ campaign d.json --precision 0.001% --set 'Failures={Defaults:false,DiskFailure:{}}' "
        "--json >b; echo $? && jq '.years < 12000' b",
        0, "true\n4\ntrue\n");
}
