/* tests/cli/quoting_test.c: printed commands can be pasted into sh, cmd and PowerShell.
 * tests/windows.sh pastes them into cmd. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "cli/paths.h"
#include "language/folders.h"
#include "language/shell.h"
#include "tests/cli/support.h"

static const struct {
    const char *word, *posix, *windows; /* NULL: the same */
} words[] = {
    {"Cluster.X=99.9%", "Cluster.X=99.9%", nullptr},
    {"PowerLoss A", "\"PowerLoss A\"", nullptr},
    {"O'Neil & Söhne (1)", "\"O'Neil & Söhne (1)\"", nullptr},
    {"N[+]={Name:X}", "\"N[+]={Name:X}\"", nullptr},
    {"5,10", "\"5,10\"", nullptr},
    {"-1.5", "\"-1.5\"", nullptr},
    {"//srv/c$/a b", "\"//srv/c$/a b\"", nullptr},
    {"SQL\\A", "\"SQL\\A\"", nullptr},
    {"MSSQL$A", "'MSSQL$A'", "\"MSSQL$A\""},
    {"it's!", "'it'\\''s!'", "\"it's!\""},
    {"`a`", "'`a`'", "\"`a`\""},
    {"„a“", "'„a“'", "\"„a“\""},
    {"a b\\", "'a b\\'", "\"a b\\\\\""},
    {"A=\"b & c\"", "'A=\"b & c\"'", "\"A=\\\"b ^& c\\\"\""},
};

Test(quoting, is_the_same_on_all_systems_where_that_is_possible)
{
    for (size_t i = 0; i < CS_LEN(words); i++) {
        struct cs_text posix = {0}, windows = {0};
        cs_shell_word(&posix, words[i].word, CS_SHELL_POSIX);
        cs_shell_word(&windows, words[i].word, CS_SHELL_WINDOWS);
        cr_expect_str_eq(posix.bytes, words[i].posix);
        cr_expect_str_eq(windows.bytes, words[i].windows ? words[i].windows : words[i].posix);
        cr_expect_eq(cs_command_word(posix.bytes), posix.length, "%s", posix.bytes);
        cr_expect_eq(cs_command_word(windows.bytes), windows.length, "%s", windows.bytes);
        cs_text_free(&posix);
        cs_text_free(&windows);
    }
}

Test(quoting, a_shell_reads_back_every_pair_of_special_characters)
{
    static const char special[] = " !\"#$%&'()*,;<=>?[\\]^`{|}~a/";
    struct cs_text command = {0}, wanted = {0};
    for (const char *first = special; *first != '\0'; first++) {
        command.length = wanted.length = 0;
        cs_text_puts(&command, "printf '%s\\n' ");
        for (const char *second = special; *second != '\0'; second++) {
            const char word[] = {*first, *second, '\0'};
            cs_shell_word(&command, word, CS_SHELL_POSIX);
            cs_text_puts(&command, " ");
            cs_text_printf(&wanted, "%s\n", word);
        }
        struct outcome *outcome = shell(command.bytes);
        cr_expect_str_eq(outcome->out, wanted.bytes, "%s", command.bytes);
        free(outcome);
    }
    cs_text_free(&command);
    cs_text_free(&wanted);
}

Test(quoting, an_empty_value_follows_an_equals_sign)
{
    struct cs_text out = {0};
    cs_add_option(&out, "date", "");
    cs_add_option(&out, "failures", nullptr);
    cr_expect_str_eq(out.bytes, " --date= --failures");
    cs_text_free(&out);
}

Test(quoting, reports_drop_folders_between_double_quotes)
{
    struct cs_arena *arena = cs_arena_new(1 << 20);
    cr_expect_str_eq(
        cs_command_without_folders(
            arena, "clustersim run \"a b/c.json\" \"a/b c.json\" --set \"design=a b/c d.json\""),
        "clustersim run c.json \"b c.json\" --set \"design=c d.json\"");
    cs_arena_free(arena);
}

Test(quoting, a_change_has_no_inner_quotes_also_in_the_command_of_a_trace)
{
    struct outcome *outcome = shell(
        "@ run " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --fault FailStorage --json "
        "--runs 1 --set 'Storage.Controllers=[\"A\",\"B\"]' --trace t --full --report a.md >a; "
        "@ judge t --json >b; @ report t --full -o b.md; grep -lF 'Controllers=[A,B]' a b a.md "
        "b.md");
    cr_expect_str_eq(outcome->out, "a\nb\na.md\nb.md\n", "%s%s", outcome->out, outcome->err);
    free(outcome);
}

Test(quoting, the_command_that_repeats_a_run_gives_its_digest)
{
    struct outcome *outcome = shell(
        "for change in 'Storage.Controllers=[\"A\",\"B\"]' 'Storage.Controllers=[\"A\", \"B\"]' "
        "'Storage.Controllers=[A, B]' 'Storage.Controllers=[A,B]' 'until=\"2h\"' 'title=[a]'; do "
        "@ run " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --fault FailStorage --runs 1 "
        "--set \"$change\" --json >a; sh -c \"$(jq -r .replay a | sed 's|^clustersim|@|') --json\" "
        "| cmp -s - a && test -s a && echo same; done");
    cr_expect_str_eq(outcome->out, "same\nsame\nsame\nsame\nsame\nsame\n", "%s%s", outcome->out,
                     outcome->err);
    free(outcome);
}
