/* reports/story/replicas.c: see replicas.h. */
#include "reports/story/replicas.h"

#include <string.h>

#include "language/english/pictures.h"
#include "language/english/replicas.h"
#include "language/language.h"
#include "language/outcome/pool.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/replicas.h"
#include "vocabulary/blockers.h"
#include "vocabulary/verbs.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

bool cs_is_availability_group(const struct cs_story *story, const char *resource)
{
    CS_EACH_PART(replica, story, REPLICA)
    {
        if (cs_same_text(replica->container, resource)) {
            return true;
        }
    }
    return false;
}

/* The resource of the role's availability group; NULL. */
static const char *group_in(const struct cs_story *story, const char *role)
{
    CS_EACH_PART(replica, story, REPLICA)
    {
        if (cs_same_text(cs_story_container(story, replica->container), role)) {
            return replica->container;
        }
    }
    return nullptr;
}

/* Whether the cluster can start the group on the replica without a person (A26). */
static bool can_serve(const struct cs_story *story, const struct cs_told *last,
                      const struct cs_told *replica, cs_time at)
{
    const char *node = cs_node_name_of(story, replica->id);
    return cs_same_text(replica->container, last->container) && cs_node_is_up(story, node, at) &&
           cs_is_in_state(story, cs_engine_on(story, node), "Running", at) &&
           (replica == last ||
            (cs_is_automatic(story, replica, at) && cs_is_automatic(story, last, at) &&
             cs_unready_since(story, replica, at) == nullptr));
}

bool cs_no_replica_can_serve(const struct cs_story *story, const char *resource)
{
    const struct cs_records blockers = cs_records_about(story, CS_KIND_BLOCKER,
                                                        cs_story_container(story, resource));
    for (size_t i = blockers.count;
         i-- > 0 && blockers.list[i]->t_us == blockers.list[blockers.count - 1]->t_us;) {
        enum cs_blocker_id reason = cs_blocker_named(blockers.list[i]->what);
        if (reason != CS_BLOCKER_TYPES && cs_blocker_has(reason, CS_BLOCKS_OPERATOR)) {
            return cs_is_availability_group(story, resource);
        }
    }
    const struct cs_told *last = cs_last_primary(story, resource, story->horizon);
    CS_EACH_PART(replica, story, REPLICA)
    {
        if (last != nullptr && can_serve(story, last, replica, story->horizon)) {
            return false;
        }
    }
    return last != nullptr;
}

const char *cs_group_that_failed_after(const struct cs_story *story, const struct cs_record *move)
{
    const char *resource = group_in(story, move->subject);
    if (resource == nullptr) {
        return nullptr;
    }
    const struct cs_records states = cs_records_about(story, CS_KIND_STATE, resource);
    bool is_starting = false;
    for (size_t i = 0; i < states.count; i++) {
        const struct cs_record *it = states.list[i];
        if (it->seq < move->seq) {
            continue;
        }
        if (is_starting) {
            const struct cs_record *owner = cs_last_record(story, CS_KIND_OWNER, move->subject,
                                                           it->t_us - 1);
            const bool has_failed = cs_same_text(it->to, "Failed") && owner == move;
            return has_failed ? cs_story_name(resource) : nullptr;
        }
        is_starting = cs_same_text(it->to, "OnlinePending");
    }
    return nullptr;
}

const char *cs_group_bound_to(const struct cs_story *story, const char *node, cs_time at)
{
    CS_EACH_PART(primary, story, REPLICA)
    {
        bool is_bound = strcmp(cs_node_name_of(story, primary->id), node) == 0 &&
                        cs_is_in_state(story, primary->id, "PRIMARY", at);
        for (const struct cs_told *it = nullptr;
             is_bound && (it = cs_next_part(story, CS_PT_REPLICA, it)) != nullptr;) {
            is_bound = it == primary || !can_serve(story, primary, it, at);
        }
        if (is_bound) {
            return cs_story_name(primary->container);
        }
    }
    return nullptr;
}

/* ---- The design ---- */

static enum cs_fixed_text modes_of(const struct cs_story *story, const struct cs_told *replica)
{
    return cs_is_automatic(story, replica, 0)     ? CS_T_REPLICA_AUTOMATIC
           : cs_is_synchronous(story, replica, 0) ? CS_T_REPLICA_MANUAL
                                                  : CS_T_REPLICA_ASYNCHRONOUS;
}

struct cs_secondary cs_secondary_on(const struct cs_story *story, const char *role,
                                    const char *node, cs_time at)
{
    const char *resource = group_in(story, role);
    const struct cs_told *last = resource == nullptr ? nullptr
                                                     : cs_last_primary(story, resource, at);
    for (const struct cs_told *it = nullptr;
         last != nullptr && (it = cs_next_part(story, CS_PT_REPLICA, it)) != nullptr;) {
        if (!cs_same_text(it->container, resource) ||
            strcmp(cs_node_name_of(story, it->id), node) != 0 ||
            cs_is_in_state(story, it->id, "PRIMARY", at)) {
            continue;
        }
        bool is_suspended = false;
        const bool trails = !cs_is_synchronous(story, it, at) ||
                            !cs_is_synchronous(story, last, at);
        const bool has_primary = cs_is_in_state(story, last->id, "PRIMARY", at);
        const enum cs_fixed_text state =
            !cs_is_in_state(story, cs_engine_on(story, node), "Running", at)
                ? CS_T_BRIEF_UNAVAILABLE
            : !cs_is_in_state(story, it->id, "SECONDARY", at) ? CS_T_BRIEF_RESOLVING
            : trails ? (has_primary && cs_cut_off_since(story, it, at, &is_suspended) != nullptr
                            ? CS_T_BRIEF_NOT_SYNCHRONIZED
                            : CS_T_BRIEF_ASYNCHRONOUS)
            : cs_unready_since(story, it, at) != nullptr ? CS_T_BRIEF_NOT_SYNCHRONIZED
                                                         : CS_T_BRIEF_SYNCHRONIZED;
        return (struct cs_secondary){
            FILLED(story, CS_T_BRIEF_REPLICA, {"name", cs_story_name(resource)}),
            story->language->texts[state],
            state == CS_T_BRIEF_SYNCHRONIZED || state == CS_T_BRIEF_ASYNCHRONOUS};
    }
    return (struct cs_secondary){0};
}

const char *cs_replicas_text(const struct cs_story *story)
{
    struct cs_text text = {0};
    const char *group = nullptr;
    CS_EACH_PART(replica, story, REPLICA)
    {
        const struct cs_told *next = cs_next_part(story, CS_PT_REPLICA, replica);
        if (cs_same_text(replica->container, group)) {
            cs_text_puts(&text, ", ");
        } else {
            cs_text_printf(&text, "%s%s: ", group == nullptr ? "" : "; ",
                           cs_story_name(replica->container));
        }
        group = replica->container;
        cs_text_puts(&text, cs_node_name_of(story, replica->id));
        if (next == nullptr || !cs_same_text(next->container, group) ||
            modes_of(story, next) != modes_of(story, replica)) {
            cs_text_printf(&text, " (%s)", story->language->texts[modes_of(story, replica)]);
        }
    }
    return group == nullptr ? nullptr : cs_text_keep(story->arena, &text);
}
