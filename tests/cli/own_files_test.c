/* An output replaces an earlier result of clustersim, and nothing else. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define DESIGN                                                                                     \
    "@ init design d.json --template xprotect >o; @ init scenario s.json --design d.json >o; "

Test(own_files, no_output_replaces_a_file_of_another_program)
{
    static const char *const cases[][3] = {
        {"assess d.json --years 5 --save", "package.json", "{\"name\":\"x\"}"},
        {"run s.json --report", "package.json", "{\"name\":\"x\"}"},
        {"run s.json --report", "README.md", "# Ours\n\nWe test with clustersim 2.1.0."},
        {"run s.json --report", "offer.pdf", "%PDF-1.4"},
        {"run s.json --report", "index.html", "<!DOCTYPE html>\n<html lang=\"en\">"},
        {"run s.json --trace", "notes.jsonl", "{}"},
        {"test s.json --junit", "pom.xml",
         "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<project/>"},
        {"test s.json --junit", "jest.xml",
         "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"jest\">\n"
         "  <testsuite name=\"a\" errors=\"0\" failures=\"0\" skipped=\"0\" tests=\"1\">"},
        {"test s.json --tap", "perl.tap", "TAP version 13\n1..1\nok 1"},
        {"campaign d.json --years 2 --part", "notes", "mine"}};
    expect_status(DESIGN "true", 0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        expect_says(formatted("echo '%s' | tee before >%s; @ %s %s", cases[i][2], cases[i][1],
                              cases[i][0], cases[i][1]),
                    2, "clustersim did not write");
        expect_status(formatted("cmp before %s", cases[i][1]), 0);
    }
}

Test(own_files, every_result_is_renewed_without_an_option)
{
    static const char *const cases[][2] = {
        {"run s.json --runs 1", "md html pdf docx svg png json csv xml jsonl log events.csv "
                                "targets.csv outages.csv timeline.pdf"},
        {"check d.json", "md json csv xml"},
        {"campaign d.json --years 2", "json csv svg"},
        {"weak-points d.json --single-only", "json csv xml"},
        {"assess d.json --years 5", "json"},
        {"compare d.json d.json --years 2", "json csv"},
        {"test s.json", "md"}};
    expect_status(DESIGN "true", 0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        expect_status(formatted("o=$(printf ' --report r%zu.%%s' %s); @ %s $o && @ %s $o", i,
                                cases[i][1], cases[i][0], cases[i][0]),
                      0);
    }
    expect_status(
        ": >empty.xml; for i in 1 2; do @ test s.json --junit empty.xml --tap t.tap || exit; done",
        0);
}
