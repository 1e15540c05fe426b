/* Questions that several commands answer, and must answer alike. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define WAYS                                                                                       \
    "@ init design d.json --template xprotect --nodes UNI-VMS --windows 2022 --recording-servers " \
    "5 --cameras 300 --target 'Log in=99.97%' --target 'Log in=server 5m' >o; @ compare d.json "   \
    "--architectures --save-designs w >o; "

Test(one_answer, only_single_failures_rank_designs_by_a_limit)
{
    /* By chance, only the cluster meets an overlap in these years. */
    expect(WAYS "@ compare w/cluster.json w/failover-pair.json --years 2000 --width 300 | grep -o "
                "-e 'overlap.* Met$' -e 'Choose design .' | sed 's/,.* / /'",
           0, "overlap Met\nChoose design A\n");
    /* The virtual server has less downtime in many cases, but always misses the limit. */
    expect("@ compare w/availability-group.json w/failover-pair.json w/virtual-server.json --years "
           "2000 --width 300 | grep -o -e 'too close to call' -e 'Choose design .'",
           0, "Choose design A\n");
}

Test(one_answer, a_bare_amount_has_the_currency_of_the_others)
{
    expect("@ init design d.json --template xprotect --controllers 1 >o; "
           "jq '.Costs = {node: \"9k\", standby: \"EUR 7,000\", controller: 6000} | "
           ".Assessment.Budget = 5000' d.json >e.json; "
           "@ check e.json --width 900 | grep -o 'EUR 6,000'; "
           "@ weak-points e.json --single-only --json | grep -o -e 'EUR 6,000' -e 'budget of EUR "
           "5,000' "
           "| LC_ALL=C sort -u",
           0, "EUR 6,000\nEUR 6,000\nbudget of EUR 5,000\n");
}
