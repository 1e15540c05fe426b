#include "tests/cli/green_support.h"

#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

void write_plan(void)
{
    expect_status(
        formatted(
            "echo '%s' >plan.json",
            "{\"Cluster\": {\"Name\": \"C\", \"WindowsServer\": \"2019\"}, "
            "\"Nodes\": [{\"Name\": \"A\"}, {\"Name\": \"B\"}], "
            "\"Networks\": [{\"Name\": \"P\", \"Role\": 3}], "
            "\"Storage\": {\"Name\": \"Array\", \"Disks\": [{\"Name\": \"W\"}]}, "
            "\"Quorum\": {\"QuorumType\": \"NodeAndDiskMajority\", \"Disk\": \"W\"}, "
            "\"Groups\": [{\"Name\": \"R\", \"OwnerNode\": \"A\", \"Resources\": "
            "[{\"Name\": \"S\", \"ResourceType\": \"Generic Service\"}]}], \"XProtect\": null}"),
        0);
}

void write_scenario(const char *file, const char *until, const char *actions, const char *more)
{
    write_plan();
    expect_status(
        formatted(
            "echo '{\"design\": \"plan.json\", \"until\": \"%s\", \"actions\": [%s], %s}' >%s",
            until, actions, more, file),
        0);
}
