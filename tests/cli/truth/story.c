/* The headline and the story against the trace: each sentence that states a fact must have it. */
#include <stdlib.h>
#include <string.h>

#include "tests/cli/truth/checker.h"

struct story {
    struct evidence *evidence;
    const struct facts *facts;
    const char *text;      /* the headline and its sentences */
    int64_t cause, end;    /* of the outage that it explains */
    int64_t last_recovery; /* of any service */
};

/* What follows the phrase; NULL: the story lacks it. */
static const char *behind(const struct story *story, const char *phrase)
{
    const char *at = strstr(story->text, phrase);
    return at == nullptr ? nullptr : at + strlen(phrase);
}

/* The sentence that has the phrase; NULL. */
static const char *sentence_with(const struct story *story, const char *phrase)
{
    const char *at = strstr(story->text, phrase);
    const char *end = at == nullptr ? nullptr : strstr(at, ". ");
    while (at != nullptr && at > story->text && !(at - story->text > 1 && begins(at - 2, ". "))) {
        at--;
    }
    return at == nullptr ? nullptr
                         : cs_arena_text(story->facts->arena, at,
                                         end == nullptr ? strlen(at) : (size_t)(end - at));
}

static long number_at(const char *text)
{
    return begins(text, "one") || begins(text, "an ") || begins(text, "crash") ? 1
           : begins(text, "two") || begins(text, "twice") ? 2
                                                          : strtol(text, nullptr, 10);
}

/* A fault that somebody injected, and that no other brought about. */
static bool is_own_fault(const struct story *story, const struct fact *fact)
{
    const struct fact *cause = fact_numbered(story->facts, fact->cause);
    return is(fact->kind, "fault") && fact->from[0] == '\0' && cause != nullptr &&
           is(cause->kind, "action");
}

static size_t count_faults(const struct story *story, const char *verbs)
{
    size_t count = 0;
    for (const struct fact *it = story->facts->list; it < story->facts->list + story->facts->count;
         it++) {
        count += is_own_fault(story, it) &&
                 (verbs == nullptr || strstr(verbs, it->what) != nullptr);
    }
    return count;
}

/* ---- The situation ---- */

static void check_situation(const struct story *story)
{
    static const struct {
        const char *words, *verbs;
        size_t least;
    } situations[] = {
        {" loses power,", "PowerLoss FailDomain", 1},
        {" lose power,", "PowerLoss FailDomain", 2},
        {" crashes,", "Crash KillService KillComponent KillInstance KillClusterService", 1},
        {" keeps crashing,", "Crash KillService KillComponent KillInstance KillClusterService", 2},
        {" hangs,", "Freeze HangService HangComponent HangInstance HangClusterService", 1}};
    const char *headline = begins(story->text, "If ") ? sentence_with(story, "If ") : "";
    for (size_t i = 0; i < CS_LEN(situations); i++) {
        const size_t count = count_faults(story, situations[i].verbs);
        require(story->evidence,
                strstr(headline, situations[i].words) == nullptr ||
                    (count >= situations[i].least && count == count_faults(story, nullptr)),
                "story: other faults than in \"%s\"", headline);
    }
    const bool is_planned = strstr(headline, " restarted,") != nullptr ||
                            begins(story->text, "During ");
    require(story->evidence, !is_planned || count_faults(story, nullptr) == 0,
            "story: planned work has a fault");
    for (size_t i = 0;
         strstr(story->text, "o service is interrupted") != nullptr && i < story->facts->n_services;
         i++) {
        const struct service *it = &story->facts->services[i];
        require(story->evidence, !it->is_listed || it->n_gaps == 0, "story: %s is interrupted",
                it->id);
    }
}

static void check_crashes(const struct story *story)
{
    const char *crashes = behind(story, "We let ") == nullptr ? nullptr : behind(story, " crash ");
    int64_t first = -1, last = 0;
    long before = 0; /* the outage that is explained */
    for (const struct fact *it = story->facts->list; it < story->facts->list + story->facts->count;
         it++) {
        first = is_own_fault(story, it) && first < 0 ? it->at : first;
        last = is_own_fault(story, it) ? it->at : last;
        before += is_own_fault(story, it) && it->at < story->cause;
    }
    require(story->evidence,
            crashes == nullptr || (number_at(crashes) == (long)count_faults(story, nullptr) &&
                                   states_span(strstr(crashes, " in "), last - first)),
            "story: other crashes than \"%s\"", crashes);
    const char *recovered = behind(story, "recovers from the first ");
    require(story->evidence, recovered == nullptr || number_at(recovered) == before,
            "story: %ld crashes before the limit", before);
    const char *allowed = behind(story, " allows only ");
    bool is_refused = false;
    for (const struct fact *it = story->facts->list;
         allowed != nullptr && it < story->facts->list + story->facts->count; it++) {
        is_refused = is_refused || (is(it->what, "FailoverThreshold") && is(it->to, "refused") &&
                                    number_at(it->from) == number_at(allowed));
    }
    require(story->evidence, allowed == nullptr || is_refused, "story: no such limit");
}

/* ---- What the system did ---- */

static bool is_takeover(const struct fact *fact)
{
    return (is(fact->kind, "owner") && fact->from[0] != '\0' && fact->to[0] != '\0') ||
           (is(fact->kind, "state") && begins(fact->subject, "pair-node/") &&
            is(fact->to, "ALONE"));
}

static void check_takeover(const struct story *story)
{
    const char *takes = sentence_with(story, " takes over ");
    const char *rest = behind(story, "The services then need ");
    bool has_node = false, has_rest = false, moves = false;
    takes = takes != nullptr && begins(takes, "After ") && stated_span(takes) > 0 ? takes : nullptr;
    for (const struct fact *it = story->facts->list; it < story->facts->list + story->facts->count;
         it++) {
        if (!is_takeover(it) || it->at < story->cause || it->at > story->end) {
            continue;
        }
        const char *node = name_in(is(it->kind, "owner") ? it->to : it->subject);
        const struct service *role = service_with_id(story->facts, it->subject);
        has_node = has_node || (takes != nullptr && strstr(takes, node) != nullptr &&
                                states_span(takes, it->at - story->cause));
        has_rest = has_rest || (rest != nullptr && states_span(rest, story->end - it->at));
        moves = moves || (role != nullptr && !role->is_core && !is(it->from, it->to));
    }
    require(story->evidence, takes == nullptr || has_node, "story: no such takeover: %s", takes);
    require(story->evidence, rest == nullptr || has_rest, "story: the services need another time");
    require(story->evidence, !moves || behind(story, "so no failover is needed") == nullptr,
            "story: a role moves");
}

/* ---- How it ended ---- */

static bool is_help(const struct fact *fact)
{
    return is(fact->kind, "repair") || is(fact->kind, "action") || is(fact->kind, "fault") ||
           begins(fact->subject, "monitor/");
}

/* Whether some help comes so long after a fault or action. */
static bool has_help_after(const struct story *story, const char *span)
{
    const struct fact *end = story->facts->list + story->facts->count;
    for (const struct fact *help = story->facts->list; help < end; help++) {
        for (const struct fact *cause = story->facts->list; is_help(help) && cause < help;
             cause++) {
            if ((is_help(cause) || cause->seq == 1) && states_span(span, help->at - cause->at)) {
                return true;
            }
        }
    }
    return false;
}

static void check_ending(const struct story *story)
{
    static const char *const waits[] = {"the repair takes ", "the power is back after ",
                                        "the freeze lasts ", "this happens after ",
                                        "is switched on again after "};
    for (size_t i = 0; i < CS_LEN(waits); i++) {
        const char *span = behind(story, waits[i]);
        require(story->evidence, span == nullptr || has_help_after(story, span),
                "story: nothing happens after \"%s%s\"", waits[i], span);
    }
    const char *back = behind(story, "All services work again ");
    back = back != nullptr ? back : behind(story, "can be played back again ");
    const cJSON *summary = member(story->evidence->json, "summary");
    const int64_t help = number_in(member(summary, "endedBy"), "t_us");
    require(story->evidence, back == nullptr || states_span(back, story->last_recovery - help),
            "story: the services are back after %lld us", (long long)(story->last_recovery - help));
    const bool claims_all = behind(story, "All services ") != nullptr;
    for (size_t i = 0; claims_all && i < story->facts->n_services; i++) {
        const struct service *it = &story->facts->services[i];
        require(story->evidence, !it->is_listed || !it->lasts, "story: %s does not return", it->id);
    }
}

void check_story(struct evidence *evidence)
{
    const struct facts *facts = evidence->facts;
    const cJSON *summary = member(evidence->json, "summary");
    struct story story = {evidence,
                          facts,
                          cs_arena_printf(facts->arena, "%s %s", text_in(summary, "headline"),
                                          text_in(summary, "sentence")),
                          number_in(member(summary, "trigger"), "t_us"),
                          number_in(summary, "to_us"),
                          0};
    const cJSON *event = nullptr;
    cJSON_ArrayForEach(event, member(summary, "events")) /* check_events has verified them */
    {
        story.last_recovery = is(text_in(event, "kind"), "all-back") ? number_in(event, "t_us")
                                                                     : story.last_recovery;
    }
    check_situation(&story);
    check_crashes(&story);
    if (text_in(summary, "service")[0] != '\0') {
        check_takeover(&story);
    }
    check_ending(&story);
}
