/* The cause of an outage, and a service without one, in words. */
#include <string.h>

#include "language/english/report.h"
#include "language/language.h"
#include "language/outcome/blockers.h"
#include "reports/story/story.h"

/* Whether the node of `record` is what `root` was done to. */
static bool is_target(const struct cs_record *root, const struct cs_record *record)
{
    const char *target = root == nullptr ? nullptr : cs_story_target(root);
    return target != nullptr && strcmp(cs_story_name(target), cs_story_name(record->subject)) == 0;
}

static size_t node_states_before(const struct cs_story *story, uint64_t seq)
{
    size_t low = 0;
    size_t high = story->n_node_states;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (story->node_states[middle]->seq < seq) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* A node that could not take over when the outage began, for another reason than what caused the
 * outage. */
static const struct cs_record *absent_node(const struct cs_story *story,
                                           const struct cs_outage *outage)
{
    const size_t end = outage->began == nullptr ? 0 : node_states_before(story, outage->began->seq);
    for (size_t i = end; i-- > 0;) {
        const struct cs_record *record = story->node_states[i];
        if (strcmp(record->to, "Up") == 0 || cs_story_is_setup(story, record) ||
            is_target(outage->root, record) || cs_story_root(story, record) == outage->root) {
            continue;
        }
        for (size_t k = i + 1; k < end; k++) {
            const struct cs_record *later = story->node_states[k];
            if (strcmp(later->to, "Up") == 0 && strcmp(later->subject, record->subject) == 0) {
                return nullptr;
            }
        }
        return record;
    }
    return nullptr;
}

void cs_outage_cause(const struct cs_story *story, const struct cs_outage *outage,
                     struct cs_text *out)
{
    static const struct {
        const char *state;
        enum cs_fixed_text text;
    } states[] = {{"Paused", CS_T_WHILE_PAUSED},
                  {"Down", CS_T_WHILE_DOWN},
                  {"Isolated", CS_T_WHILE_ISOLATED}};
    const struct cs_record *node = absent_node(story, outage);
    cs_action_words(story, outage->root, out);
    for (size_t i = 0; node != nullptr && i < CS_LEN(states); i++) {
        if (strcmp(states[i].state, node->to) == 0) {
            CS_FILL(out, story->language, states[i].text, {"node", cs_story_name(node->subject)});
        }
    }
}

/* Live video goes on for who is logged in, as long as his token lasts
 * (docs/specification/xprotect-facts.md, X23, X42): while nobody can log in, nobody else sees
 * any. */
bool cs_needs_session(const struct cs_story *story, const struct cs_outages *outages,
                      const struct cs_served *served)
{
    if (!cs_is_same_service_family(served->told->id, "client/Live and playback")) {
        return false;
    }
    const char *where = served->told->id + cs_service_family_length(served->told->id);
    const struct cs_served *log_in = cs_served_find(
        outages, cs_arena_printf(story->arena, "client/Log in%s", where));
    return log_in != nullptr && log_in->n_outages > 0 &&
           cs_story_set(story, story->cluster, "TokenLifetime", story->horizon) != nullptr;
}

const char *cs_story_delay(const struct cs_story *story, const struct cs_delay *delay)
{
    struct cs_text cause = {0};
    cs_text_puts(&cause, "");
    if (delay->blocker.cause != nullptr) {
        cs_action_words_alone(story, delay->blocker.cause, &cause);
    }
    return cs_delay_text(story, delay, cs_text_keep(story->arena, &cause));
}
