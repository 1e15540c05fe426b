/* A command line names all its files at once, so it needs no snapshots. */
#include "cli/system/snapshot.h"

bool cs_snapshot_take(const char *name, cs_snapshot_sequel *sequel, void *argument)
{
    (void)name;
    (void)sequel;
    (void)argument;
    return false;
}
