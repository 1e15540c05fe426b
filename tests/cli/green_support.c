#include "tests/cli/green_support.h"

#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

void expect_of(int status, const char *out, const char *format, ...)
{
    char command[2048];
    va_list values;
    va_start(values, format);
    (void)vsnprintf(command, sizeof command, format, values);
    va_end(values);
    struct outcome *outcome = shell(command);
    cr_expect_eq(outcome->status, status, "%s: %d %.900s %s", command, outcome->status,
                 outcome->out, outcome->err);
    cr_expect_not_null(strstr(outcome->out, out), "%s lacks \"%s\": %.2000s", command, out,
                       outcome->out);
    free(outcome);
}

void write_plan(void)
{
    expect_of(0, "", "echo '%s' >plan.json",
              "{\"Cluster\": {\"Name\": \"C\", \"WindowsServer\": \"2019\"}, "
              "\"Nodes\": [{\"Name\": \"A\"}, {\"Name\": \"B\"}], "
              "\"Networks\": [{\"Name\": \"P\", \"Role\": 3}], "
              "\"Storage\": {\"Name\": \"Array\", \"Disks\": [{\"Name\": \"W\"}]}, "
              "\"Quorum\": {\"QuorumType\": \"NodeAndDiskMajority\", \"Disk\": \"W\"}, "
              "\"Groups\": [{\"Name\": \"R\", \"OwnerNode\": \"A\", \"Resources\": "
              "[{\"Name\": \"S\", \"ResourceType\": \"Generic Service\"}]}], \"XProtect\": null}");
}

void write_scenario(const char *file, const char *until, const char *actions, const char *more)
{
    write_plan();
    expect_of(0, "",
              "echo '{\"design\": \"plan.json\", \"until\": \"%s\", \"actions\": [%s], %s}' >%s",
              until, actions, more, file);
}
