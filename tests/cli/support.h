/* tests/cli/support.h: runs the program as a shell would, and checks what it does. */
#ifndef CS_TEST_CLI_SUPPORT_H
#define CS_TEST_CLI_SUPPORT_H

#include "sim/base/base.h"
#include "tests/size.h"

#define TRACE    CS_SOURCE_DIR "/tests/reports/data/power-loss.jsonl"
#define SCENARIO CS_SOURCE_DIR "/tests/cli/data/power-loss.json"

/* Skips the rest of the test if `ulimit -v` can't be used. */
void need_memory_limits(void);

#define MPIRUN                                                                                     \
    "OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 OMPI_MCA_btl=self,vader mpirun "    \
    "--oversubscribe -n "

/* Skips the test where Open MPI is not there, or not to be watched for leaks. */
void need_mpirun(void);

/* Follows a command: presses Ctrl-C once a thread other than the first has computed for $ticks of
 * the processor (default: 5), however busy the machine is. $? is then the command's exit status. */
#define CTRL_C_AT_WORK                                                                             \
    " & p=$!; while grep -qs 'State:.[^Z]' /proc/$p/status && ! cat /proc/$p/task/*/stat | awk "   \
    "-v p=$p -v t=${ticks:-5} '$1 != p && $14 >= t { busy = 1 } END { exit !busy }'; "             \
    "do sleep 0.02; done 2>/dev/null; kill -INT $p; wait $p; "

struct outcome {
    const char *command;
    int status;
    /* The last exit status of the program that was no verdict (0, 1, 4 or 130), also inside a pipe;
     * 0 if there was none. */
    int error_status;
    bool has_crashed; /* the program */
    char out[1 << 20];
    char err[8192];
};

/* Runs a shell command in which "@" is the program, as on 23 December 2026, in an empty folder of
 * the test's own that stays for the test's next commands and goes with the test. The test fails if
 * the program crashes, also inside a pipe. The caller frees the outcome. */
struct outcome *shell(const char *command);

/* The same with another program as "@", whose crash doesn't fail the test. */
struct outcome *shell_with(const char *program, const char *command);

/* A text that lives until the test ends. */
const char *formatted(const char *format, ...) CS_PRINTF(1, 2);

/* What a command must do. Members that are left out aren't checked, except the status.
 *
 * The program must not refuse its input (exit status 2) or fail (3) unnoticed. Such a status must
 * be `status` or `error_status`, unless `says` or the command itself ("$?", "2>") examines the
 * error. */
struct expected {
    int status;
    int error_status;    /* of the program, where a pipe or a later command drops it */
    const char *is;      /* all of standard output */
    const char *has[12]; /* parts of it; a bare number is refused, since "1" is also in "11" */
    const char
        *lacks[4];       /* texts that must not be in it; needs `has`, which shows that it exists */
    const char *says[2]; /* parts of standard error */
};

/* What the outcome does wrong, to follow its command in a message; NULL if it is as expected. */
const char *find_difference(const struct outcome *outcome, struct expected expected);

/* Fail the test if there is a difference. */
void expect_outcome(const struct outcome *outcome, struct expected expected);
void expect_command(const char *command, struct expected expected);

/* Each of these runs the command with `shell`, and checks its exit status. */
#define expect_that(command, ...)     expect_command((command), (struct expected){__VA_ARGS__})
#define expect_status(command, code)  expect_that(command, .status = (code))
#define expect_is(command, code, out) expect_that(command, .status = (code), .is = (out))
/* The content of a file that clustersim takes for an earlier result of its own. */
#define EARLIER                        "Simulated by clustersim: earlier"

#define expect_has(command, code, ...) expect_that(command, .status = (code), .has = {__VA_ARGS__})
#define expect_says(command, code, ...)                                                            \
    expect_that(command, .status = (code), .says = {__VA_ARGS__})
#define expect_lacks(command, code, present, ...)                                                  \
    expect_that(command, .status = (code), .has = {present}, .lacks = {__VA_ARGS__})

#endif
