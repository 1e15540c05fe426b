/* The traces of a campaign's worst outages have these outages in them, to the microsecond. */
#include <criterion/criterion.h>

#include "sim/base/text.h"
#include "tests/cli/test/suite_support.h"

#define DESIGN "cp " CS_SOURCE_DIR "/scenarios/designs/two-node.json d.json\n"

/* For each that was kept: something of its role stops working, or is no longer Online, when the
 * campaign says so, and works or is Online again at the other end. */
#define COMPARE                                                                                    \
    "jq -r '.worst[:3][] | \"\\(.file) \\(.at_us) \\(.at_us + .length_us)\"' json |\n"             \
    "while read -r file begin end; do\n"                                                           \
    "    jq -r 'select((.subject == \"group/SQL Server (SQLCLUSTER)\" and .kind == \"state\") "    \
    "or\n"                                                                                         \
    "        (.kind == \"work\" and (.subject | test(\"SQL|Disk 2\")))) |\n"                       \
    "        \"\\(.t_us) \\(.from) to \\(.to)\"' \"$file\" >states\n"                              \
    "    grep -qE \"^$begin (Online|working) \" states &&\n"                                       \
    "    grep -qE \"^$end .* to (Online|working)\\$\" states &&\n"                                 \
    "    @ judge \"$file\" --quiet | grep -c ^PASS\n"                                              \
    "done | wc -l"

Test(worst, a_trace_has_the_outage_that_it_is_kept_for)
{
    expect_is(DESIGN "@ campaign d.json --years 200 --replication 365d --method plain --json "
                     "--keep-worst 3 --traces kept >json && ls kept | wc -l",
              0, "3\n");
    expect_is(COMPARE, 0, "3\n");
}

Test(worst, so_it_is_where_outages_are_rare)
{
    expect_is(DESIGN "@ campaign d.json --years 200 --replication 365d --method splitting --json "
                     "--keep-worst 3 >json; ls worst-* | wc -l",
              0, "3\n");
    expect_is(COMPARE, 0, "3\n");
}

Test(worst, where_to_and_how_many)
{
    expect_says(DESIGN "@ campaign d.json --years 5 --traces x", 2,
                "--traces requires --keep-worst K");
    expect_says("@ campaign d.json --years 5 --keep-worst 17", 2, "from 1 to 16");
    expect_says("@ campaign d.json --years 5 --keep-worst 1 --traces a/b", 3,
                "create the folder a/b");
    expect_says("@ campaign d.json --years 5 --part p --keep-worst 1", 2,
                "use it with clustersim merge");
    expect_is(
        "@ campaign d.json --years 5 --json --keep-worst 1 >json && @ campaign d.json --years 5 "
        "--part p && mv worst-1.jsonl one && @ merge p --json --keep-worst 1 | cmp - json && "
        "cmp one worst-1.jsonl && echo same",
        0, "same\n");
}
