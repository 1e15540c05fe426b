/* Names and counts in the holes of texts. */
#include <criterion/criterion.h>

#include "language/language.h"

static void expect_filled(const char *text, const char *name, const char *expected)
{
    struct cs_text out = {0};
    cs_fill_text(&out, text, &(struct cs_hole){"name", name}, 1);
    cr_expect_str_eq(out.bytes, expected);
    cs_text_free(&out);
}

Test(names, a_service_has_the_form_that_its_sentence_needs)
{
    static const char text[] = "{^name:# misses its|# miss their} target";
    expect_filled(text, "Log in", "Log-in misses its target");
    expect_filled(text, "Events and alarms", "Events and alarms miss their target");
    expect_filled(text, "Mobile and web", "Mobile and web access misses its target");
    expect_filled(text, "Recording on A and B", "Recording on A and B misses its target");
    expect_filled(text, "Log in, API and Recording on R1",
                  "Log-in, API and recording on R1 miss their target");
    expect_filled("for {~name}", "Log in: 6 min; Recording: 1 min",
                  "for log-in: 6 min; recording: 1 min");
    expect_filled("for {~name}", "Log in by external provider", "for log-in by external provider");
    expect_filled("for {~name}", "Event Server on N1", "for the Event Server on N1");
    expect_filled("{name} (worst)", "Log in", "Log in (worst)");
}

Test(names, the_names_of_users_stay)
{
    static const char *const own[] = {
        "app",  "Search and Rescue", "Reports", "Recording hall", "My Log in", "1", "{name}",
        "a # b"};
    for (size_t i = 0; i < CS_LEN(own); i++) {
        expect_filled("{^name}", own[i], own[i]);
        expect_filled("{~name:#|#}", own[i], own[i]);
    }
    expect_filled("{^name:# is|# are}", "Search and Rescue", "Search and Rescue is");
}

Test(names, a_kind_of_part_is_said_once)
{
    expect_filled("witness {~name} fails", "Witness Disk", "the Witness Disk fails");
    expect_filled("Shared disk {name} fails", "Cluster Disk 1", "Cluster Disk 1 fails");
    expect_filled("on disk {name}", "Data", "on disk Data");
    expect_filled("on disk {name}", "Diskette", "on disk Diskette");
    expect_filled("on ramdisk {name}", "Disk 1", "on ramdisk Disk 1");
    expect_filled("network {name}", "Public and Network 2", "network Public and Network 2");
    expect_filled("disk {name}", "my disk", "disk my disk");
}

Test(names, forms_agree_with_a_count_and_may_have_holes)
{
    static const char text[] = "{count:Disk {name} is|Both are|All # disks of {~name} are} full.";
    static const char *const cases[][3] = {{"1", "Data", "Disk Data is full."},
                                           {"1", "Data Disk", "Data Disk is full."},
                                           {"1", "a|b}#", "Disk a|b}# is full."},
                                           {"2", "Data", "Both are full."},
                                           {"21", "Log in", "All 21 disks of log-in are full."}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_text out = {0};
        const struct cs_hole holes[] = {{"count", cases[i][0]}, {"name", cases[i][1]}};
        cs_fill_text(&out, text, holes, CS_LEN(holes));
        cr_expect_str_eq(out.bytes, cases[i][2]);
        cs_text_free(&out);
    }
}
