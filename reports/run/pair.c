#include "reports/run/pair.h"

#include "language/english/pair.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"
#include "reports/story/story.h"

void cs_doc_pair_facts(struct cs_document *document)
{
    static const enum cs_fixed_text guards[2][2] = {
        {CS_T_MIRRORED_GUARD_NONE, CS_T_MIRRORED_GUARD_CABLE},
        {CS_T_MIRRORED_GUARD_CHECKER, CS_T_MIRRORED_GUARD_BOTH}};
    const struct cs_story *story = document->report->story;
    if (story->pair == nullptr) {
        return;
    }
    const struct cs_record *checker = cs_next_link(story, nullptr, story->pair, "pings", nullptr);
    const int64_t restarts = cs_pair_setting(story, "MaxLoop");
    const enum cs_fixed_text policy = cs_pair_setting(story, "AutomaticFailover") == 0
                                          ? CS_T_MIRRORED_MANUAL
                                      : restarts == 0 ? CS_T_MIRRORED_AT_ONCE
                                                      : CS_T_MIRRORED_AUTOMATIC;
    cs_doc_fact(document, CS_T_MIRRORED_POLICY,
                CS_FILLED(document->arena, story->language, policy,
                          {"span", cs_span_text(story, cs_pair_setting(story, "HeartbeatTimeout"))},
                          {"count", cs_count_text(story, (size_t)restarts)},
                          {"period", cs_span_text(story, cs_pair_setting(story, "LoopInterval"))}));
    cs_doc_fact(
        document, CS_T_MIRRORED_GUARD,
        CS_FILLED(document->arena, story->language,
                  guards[checker != nullptr][cs_pair_setting(story, "SecondHeartbeatNetwork") != 0],
                  {"name", checker == nullptr ? "" : cs_story_name(checker->object)}));
}

const char *cs_doc_pair_sql(const struct cs_document *document, const char *text)
{
    const struct cs_story *story = document->report->story;
    if (story->pair == nullptr || text == nullptr || text[0] == '\0') {
        return text;
    }
    const char *computer = cs_pair_external_sql(story);
    return CS_FILLED(document->arena, story->language,
                     computer == nullptr ? CS_T_MIRRORED_SQL : CS_T_MIRRORED_SQL_OUTSIDE,
                     {"text", text}, {"name", computer == nullptr ? "" : cs_story_name(computer)});
}
