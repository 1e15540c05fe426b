#include "scenarios/src/edit/failover_groups.h"

#include "scenarios/src/edit/placement.h"
#include "scenarios/src/edit/references.h"

static const char choices[] = "PrimaryFailoverGroup SecondaryFailoverGroup";

static const char *place_of(const cJSON *root, const cJSON *component)
{
    return cs_edit_text(cs_edit_machine(root, cs_edit_text(component, "Computer")), "FaultDomain");
}

/* The group that has the standby; NULL. */
static cJSON *group_with(const cJSON *xprotect, const cJSON *standby)
{
    cJSON *it = cs_edit_first(xprotect, "FailoverGroups");
    while (it != nullptr &&
           !cs_edit_mentions(cs_json_member(it, "Servers"), cs_edit_identity(standby))) {
        it = it->next;
    }
    return it;
}

/* Another server of its type that has groups, in its place if there is one; NULL. */
static const cJSON *example_for(const cJSON *root, const cJSON *server)
{
    const cJSON *xprotect = cs_json_member(root, "XProtect");
    const cJSON *found = nullptr;
    for (const cJSON *it = cs_edit_first(xprotect, "Components"); it != nullptr; it = it->next) {
        if (cs_same_name(cs_edit_text(it, "Component"), cs_edit_text(server, "Component")) &&
            (cs_json_member(it, "PrimaryFailoverGroup") != nullptr ||
             group_with(xprotect, it) != nullptr) &&
            (found == nullptr || cs_same_name(place_of(root, it), place_of(root, server)))) {
            found = it;
        }
    }
    return found;
}

/* Whether it is a hot or reserved standby, or has one. */
static bool is_paired(const cJSON *xprotect, const cJSON *server)
{
    bool is = cs_json_member(server, "HotStandby") != nullptr ||
              cs_json_member(server, "StandsInFor") != nullptr;
    for (const cJSON *it = cs_edit_first(xprotect, "Components"); it != nullptr; it = it->next) {
        is = is || cs_same_name(cs_edit_text(it, "HotStandby"), cs_edit_identity(server)) ||
             cs_same_name(cs_edit_text(it, "StandsInFor"), cs_edit_identity(server));
    }
    return is;
}

void cs_edit_fit_groups(struct cs_edit *edit, const cJSON *original, bool stay)
{
    cJSON *xprotect = cs_json_member(edit->root, "XProtect");
    const cJSON *earlier = cs_json_member(original, "XProtect");
    cs_edit_remove(xprotect, stay ? "" : "FailoverGroups");
    for (cJSON *it = cs_edit_first(xprotect, "Components"); it != nullptr; it = it->next) {
        const cJSON *self = cs_edit_named(earlier, "Components", cs_edit_identity(it));
        const bool was_paired = self != nullptr && is_paired(earlier, self);
        const bool has_own = is_paired(xprotect, it);
        cs_edit_remove(it, !stay || (has_own && !was_paired) ? choices : "");
        const cJSON *example = stay && !has_own && (self == nullptr || was_paired)
                                   ? example_for(edit->root, it)
                                   : nullptr;
        if (example != nullptr && example != it && group_with(xprotect, example) == nullptr) {
            cs_edit_set(edit, it, "'PrimaryFailoverGroup':$,'SecondaryFailoverGroup':$",
                        cs_edit_text(example, "PrimaryFailoverGroup"),
                        cs_edit_text(example, "SecondaryFailoverGroup"));
        } else if (example != nullptr && example != it && group_with(xprotect, it) == nullptr) {
            cs_edit_add(edit, group_with(xprotect, example), "Servers", "$", cs_edit_identity(it));
        }
    }
}

/* Whether the group's first standby is in the place of the recording server. */
static bool is_beside(const cJSON *root, const char *group, const cJSON *recorder)
{
    const cJSON *xprotect = cs_json_member(root, "XProtect");
    const cJSON *first = cs_edit_first(cs_edit_named(xprotect, "FailoverGroups", group), "Servers");
    const cJSON *standby = cs_edit_named(xprotect, "Components", cs_text_at(first));
    return cs_same_name(place_of(root, standby), place_of(root, recorder));
}

void cs_edit_prefer_other_place(struct cs_edit *edit)
{
    for (cJSON *it = cs_edit_first(cs_json_member(edit->root, "XProtect"), "Components");
         it != nullptr; it = it->next) {
        const char *first = cs_arena_strdup(edit->arena, cs_edit_text(it, "PrimaryFailoverGroup"));
        const char *second = cs_arena_strdup(edit->arena,
                                             cs_edit_text(it, "SecondaryFailoverGroup"));
        if (second != nullptr && is_beside(edit->root, first, it) &&
            !is_beside(edit->root, second, it)) {
            cs_edit_set(edit, it, "'PrimaryFailoverGroup':$,'SecondaryFailoverGroup':$", second,
                        first);
        }
    }
}
