/* tests/cli/support.h: runs the program as a shell would. */
#ifndef CS_TEST_CLI_SUPPORT_H
#define CS_TEST_CLI_SUPPORT_H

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
    int status;
    char out[1 << 20];
    char err[8192];
};

/* Runs a shell command in which "@" is the program, as on 23 December 2026, in an empty folder of
 * the test's own that stays for the test's next commands and goes with the test. The caller frees
 * the outcome. */
struct outcome *shell(const char *command);

#endif
