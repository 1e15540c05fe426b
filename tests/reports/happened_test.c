/* What the sequence of events says in sentences. */
#include <criterion/criterion.h>
#include <string.h>

#include "reports/run/report.h"
#include "tests/reports/records.h"

#define LOGS(at, because, id, of, event)                                                           \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_EVENT,                                                                        \
     .subject = (id),                                                                              \
     .object = (of),                                                                               \
     .from = "System error",                                                                       \
     .what = "t",                                                                                  \
     .value = (event),                                                                             \
     .has_value = true}

Test(happened, a_node_that_cannot_form_a_cluster_says_what_it_waits_for)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("node/N1", "cluster/C", "node"),
        DECLARE("node/N2", "cluster/C", "node"),
        DECLARE("node/N3", "cluster/C", "node"),
        DECLARE("node/N4", "cluster/C", "node"),
        STATE(1000, 0, "service/N1", "Starting", "Forming", "loaded"),
        LOGS(1000, 1, "node/N1", "node/N1", 1553),
        STATE(2000, 0, "service/N2", "Starting", "Forming", "loaded"),
        LOGS(2000, 1, "node/N2", "resource/Q", 1573),
        STATE(3000, 0, "service/N3", "Starting", "Forming", "loaded"),
        LOGS(3000, 0, "node/N3", "node/N3", 1553), /* of something else */
        STATE(4000, 0, "service/N4", "Starting", "Forming", "loaded"),
        STATE(4000, 1, "service/N4", "Forming", "Running", "formed"),
        END(5000),
    };
    struct cs_arena *arena = cs_arena_new((size_t)16 << 20);
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 200);
    print_section(&paper, story_of(arena, records, CS_LEN(records)), &nothing_judged,
                  cs_doc_happened_section);
    cr_expect(strstr(out.bytes, "on N1 waits: the node has no network connection.") != nullptr,
              "%s", out.bytes);
    cr_expect(strstr(out.bytes, "on N2 waits: it needs the vote of witness Q ") != nullptr);
    cr_expect(strstr(out.bytes, "on N3 waits: it finds no cluster to join") != nullptr);
    cr_expect(strstr(out.bytes, "on N4 waits") == nullptr);
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(happened, a_second_cluster_starts_once_and_grows)
{
    struct cs_record records[] = {
        BEGIN(),
        DECLARE("node/N1", "cluster/C", "node"),
        STATE(1000, 0, "second/C", "Down", "Up", "quorum"),
        STATE(2000, 0, "second/C", "Up", "Up", "join"),
        END(4000),
    };
    records[2].object = "N1";
    records[3].object = "N1, N2";
    struct cs_arena *arena = cs_arena_new((size_t)16 << 20);
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 200);
    print_section(&paper, story_of(arena, records, CS_LEN(records)), &nothing_judged,
                  cs_doc_happened_section);
    cr_expect(strstr(out.bytes, "reach the first one: N1.") != nullptr, "%s", out.bytes);
    cr_expect(strstr(out.bytes, "joined the second cluster, which now consists of N1, N2.") !=
              nullptr);
    cr_expect(strstr(out.bytes, "reach the first one: N1, N2") == nullptr);
    cs_text_free(&out);
    cs_arena_free(arena);
}
