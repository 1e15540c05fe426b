/* `import` names who restarted a server. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define REQUEST                                                                                    \
    "The process wusa.exe (DB7) has initiated the restart of computer DB7 on behalf of user "      \
    "PORT\\patcher for the following reason: Operating System: Hot fix (Planned)"

Test(restart_request, explains_the_stop_of_a_service)
{
    expect_has(
        "printf '%s\\n' 'Level,Date and Time,Source,Event ID,Task Category' "
        "'Information,5/20/2026 2:00:01 AM,User32,1074,None,\"" REQUEST "\"' "
        "'Information,5/20/2026 2:00:09 AM,Service Control Manager,7036,None,The SQL Server (VMS) "
        "service entered the stopped state.' "
        "'Information,5/20/2026 2:00:30 AM,EventLog,6006,None,The Event log service was stopped.' "
        "'Information,5/20/2026 2:03:00 AM,EventLog,6005,None,The Event log service was started.' "
        "'Information,5/20/2026 2:03:40 AM,Service Control Manager,7036,None,The SQL Server (VMS) "
        "service entered the running state.' "
        ">e.csv; @ import e.csv --width 300",
        0, "1 incident", "stopped because Windows was restarted by PORT\\patcher", "0 unknown");
}

Test(restart_request, a_list_without_a_known_event_is_still_read)
{
    expect_lacks("printf '%s\\n' 'TimeCreated : 5/20/2026 2:00:01 AM' 'Id          : 16' "
                 "'Message     : The access history in hive X was cleared.' >e.txt; @ import e.txt "
                 "2>&1 | cat",
                 0, "1 unknown", "doesn't read");
}
