/* tests/cli/cpus_test.c: the CPU limit of a container, as control groups tell it. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cli/system/uv/cpus.h"

Test(cpus, threads_follow_the_limit_of_the_container)
{
    static const struct {
        const char *list, *files; /* "FILE TEXT", one per line */
        unsigned cpus;            /* of eight */
    } rows[] = {
        {"0::/\n", "cpu.max 200000 100000", 2},
        {"0::/\n", "cpu.max 150000 100000", 2},
        {"0::/\n", "cpu.max 20000 100000", 1},
        {"0::/\n", "cpu.max 1600000 100000", 8},
        {"0::/\n", "cpu.max max 100000", 8},
        {"0::/\n", "", 8},
        {"0::/a/b\n", "a/b/cpu.max max 100000\na/cpu.max 300000 100000", 3},
        {"0::/../gone\n", "cpu.max 300000 100000", 3},
        {"5:memory:/\n4:cpu,cpuacct:/a\n0::/\n",
         "cpu,cpuacct/a/cpu.cfs_quota_us 250000\ncpu,cpuacct/a/cpu.cfs_period_us 100000", 3},
        {"4:cpu:/docker/1\n", "cpu/cpu.cfs_quota_us 50000\ncpu/cpu.cfs_period_us 100000", 1},
        {"4:cpu:/\n", "cpu/cpu.cfs_quota_us -1\ncpu/cpu.cfs_period_us 100000", 8},
        {"nonsense", "cpu.max nonsense", 8},
        {"", "", 8},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char root[] = "/tmp/clustersim-cpus-XXXXXX";
        char command[1024];
        cr_assert_not_null(mkdtemp(root));
        (void)snprintf(command, sizeof command,
                       "cd %s && echo '%s' | while read -r f text; do [ -z \"$f\" ] || { mkdir -p "
                       "$(dirname $f) && echo \"$text\" >$f; }; done",
                       root, rows[i].files);
        cr_assert_eq(system(command), 0);
        cr_expect_eq(cs_cpus_of_groups(rows[i].list, root, 8), rows[i].cpus, "%s%s: %u",
                     rows[i].list, rows[i].files, cs_cpus_of_groups(rows[i].list, root, 8));
        (void)snprintf(command, sizeof command, "rm -r %s", root);
        cr_assert_eq(system(command), 0);
    }
}

/* Stands in for a version of libuv that counts wrongly in containers. */
unsigned uv_available_parallelism(void);
unsigned uv_available_parallelism(void)
{
    return 0;
}

Test(cpus, do_not_depend_on_how_libuv_counts)
{
    cr_expect_geq(cs_cpus(), 1);
}
