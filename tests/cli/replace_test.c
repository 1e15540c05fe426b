/* tests/cli/replace_test.c: files that are replaced keep what the new bytes have nothing to do
 * with, wherever they are. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tests/cli/support.h"

#define SMALL CS_SOURCE_DIR "/tests/fuzz/files/scenario.json"

/* The shell runs `before`, then the program with such failures, which writes a trace to `target`,
 * and prints its exit status and what `after` says. */
static void expect_replaced(const char *before, const char *inject, const char *target,
                            const char *after, const char *out)
{
    struct cs_text line = {0};
    cs_text_printf(&line,
                   "rm -rf *; %s; CS_INJECT_TELL=told CS_INJECT='%s' LD_PRELOAD=%s @ run " SMALL
                   " --until 30m --runs 1 --quiet --trace %s >q 2>e; echo $?; %s; ls | grep part",
                   before, inject, inject[0] == '\0' ? "" : CS_INJECT_LIBRARY, target, after);
    expect_is(line.bytes, 1, out); /* grep finds no partial file */
    cs_text_free(&line);
}

Test(replace, a_file_keeps_its_permissions)
{
    expect_replaced("echo " EARLIER " >t; chmod 600 t", "", "t", "head -c 7 t; stat -c %a t",
                    "0\n{\"seq\":600\n");
    expect_replaced("echo " EARLIER " >t; chmod 664 t; umask 077", "", "t", "stat -c %a t",
                    "0\n664\n");
    expect_replaced("umask 027", "", "t", "stat -c %a t", "0\n640\n");
}

Test(replace, a_file_is_overwritten_where_no_other_can_be_created_or_renamed)
{
    /* A mounted file, and a folder on a file system that is read-only. */
    static const char *const orders[] = {"rename:1:EBUSY", "open:8:EROFS"};
    for (size_t i = 0; i < CS_LEN(orders); i++) {
        expect_replaced("echo " EARLIER " >t; ln t same", orders[i], "t",
                        "head -c 7 same; cat told | wc -l", "0\n{\"seq\":1\n");
    }
    expect_replaced("yes " EARLIER " | head -n 100000 >t; ln t same", "rename:1:EBUSY", "t",
                    "tail -n 1 same | grep -c run.end", "0\n1\n");
}

Test(replace, a_file_that_can_not_be_overwritten_has_its_old_content)
{
    expect_replaced("echo " EARLIER " >t; ln t same", "rename:1:EBUSY write:2:ENOSPC", "t",
                    "cat same told", "3\n" EARLIER "\nrename\nwrite\n");
}

Test(replace, a_link_to_nothing_stays_one)
{
    expect_replaced("mkdir d; ln -s d/t l; ln -s l k", "", "k", "readlink k; head -c 7 d/t",
                    "0\nl\n{\"seq\":");
}

Test(replace, what_standard_output_has_already_stays)
{
    struct outcome *outcome = shell("echo first >o; @ run " SMALL
                                    " --quiet --trace /dev/stdout >>o; head -c 13 o; grep -c "
                                    "run.end o");
    cr_expect_str_eq(outcome->out, "first\n{\"seq\":1\n", "%s", outcome->err);
    free(outcome);
}

Test(replace, parts_are_on_the_disk_before_they_have_their_names)
{
    struct outcome *outcome = shell(
        "CS_INJECT_TELL=told CS_INJECT=sync:1:EIO LD_PRELOAD=" CS_INJECT_LIBRARY
        " @ campaign " CS_SOURCE_DIR
        "/scenarios/designs/two-node.json --years 20 --part p; echo $?; ls; cat told");
    cr_expect_str_eq(outcome->out, "3\ntold\nsync\n", "%s", outcome->err);
    free(outcome);
}
