/* tests/cli/as_typed_test.c: what users type reaches them unchanged, or with a warning. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"
#include "tests/cli/test/suite_support.h"

Test(as_typed, a_command_to_github_is_plain_text_in_a_pdf)
{
    expect_has("@ report " TRACE " -o o.pdf --customer \"a##[b\" && pdftotext -l 1 o.pdf -", 0,
               "a##[b");
}

Test(as_typed, a_duration_of_an_option_with_two_readings_has_a_warning)
{
    expect_has("@ init scenario s.json >/dev/null 2>&1; @ run s.json --runs 1 --until 600M 2>&1 | "
               "grep months",
               0,
               "warning: --until: \"600M\" is read as 600 minutes, but can also mean 600 months.");
}

Test(as_typed, a_time_of_a_fault_with_two_readings_has_a_warning)
{
    expect_has("@ init design d.json >/dev/null 2>&1; @ run d.json --runs 1 --quiet "
               "--fault \"PowerLoss N1 at 1.200 s\" 2>&1 | grep warning",
               0, "is read as 1.2 s, but can also mean 1200 s.");
}

Test(as_typed, a_command_to_github_is_defused_only_on_stdout)
{
    expect_is("@ init scenario s.json >/dev/null 2>&1; @ run s.json --runs 1 --set \"title=a##[b\" "
              "--report o.html --report o.md >out; grep -cF \"a##[b\" out; "
              "grep -lF \"a##[b\" o.html; grep -lF \"23&gt;#\" o.html o.md; echo end",
              0, "0\no.html\nend\n");
}
