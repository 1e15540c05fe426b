#include "scenarios/src/reader/override.h"

#include <string.h>

#include "scenarios/src/reader/design/target_merge.h"
#include "scenarios/src/reader/design/target_words.h"
#include "scenarios/src/reader/unquoted.h"
#include "sim/base/spelling.h"

const char *const cs_scenario_members[] = {
    "$schema",  "title", "description", "cites",  "design", "changes", "until",      "startsAt",
    "startsOn", "seed",  "actions",     "expect", "tags",   "targets", "replication"};
const size_t cs_scenario_members_count = CS_LEN(cs_scenario_members);

/* Reports an error in a path, `at` being the place in it. */
static void path_error(struct cs_reader *reader, const struct cs_override *override, const char *at,
                       const char *message)
{
    struct cs_diag diag = {
        .file = override->place.file, .line = override->place.line, .message = message};
    diag.column = override->place.column;
    for (const char *c = override->path; c < at; c++) {
        diag.column += ((unsigned char)*c & 0xC0u) != 0x80u ? 1u : 0u;
    }
    cs_diags_add(reader->diags, &diag);
}

static bool is_utf8(const char *text)
{
    for (size_t at = 0, length = strlen(text); at < length;) {
        size_t bytes = cs_utf8_length(text + at, length - at);
        if (bytes == 0) {
            return false;
        }
        at += bytes;
    }
    return true;
}

const char *cs_override_path_end(const char *change)
{
    const char *end = change;
    for (bool inside = false; *end != '\0' && (inside || *end != '='); end++) {
        inside = *end == '[' || (inside && *end != ']');
    }
    return end;
}

bool cs_override_read(struct cs_reader *reader, const char *set, const char *place_name,
                      struct cs_override *override)
{
    override->place = (struct cs_place){place_name, 1, 1};
    override->path = set;
    const char *end = cs_override_path_end(set);
    if (!is_utf8(set)) {
        path_error(reader, override, set,
                   cs_diag_found(reader->arena, cs_quoted(reader, set), "text in UTF-8", nullptr));
        return false;
    }
    if (*end == '\0' || end == set) {
        path_error(reader, override, set,
                   cs_diag_found(reader->arena, cs_quoted(reader, set),
                                 "PATH=VALUE, such as Cluster.SameSubnetThreshold=10", nullptr));
        return false;
    }
    override->path = cs_arena_text(reader->arena, set, (size_t)(end - set));
    struct cs_place place = override->place;
    for (const char *c = set; c <= end; c++) {
        place.column += ((unsigned char)*c & 0xC0u) != 0x80u ? 1u : 0u;
    }
    override->value = cs_unquoted_read(reader->json, reader->arena, place, override->path, end + 1);
    return true;
}

bool cs_override_unquoted(struct cs_text *out, const char *change)
{
    const char *end = cs_override_path_end(change);
    if (strchr(change, '"') == nullptr) {
        cs_text_puts(out, change);
        return true;
    }
    if (*end == '\0' || !is_utf8(change)) {
        return false;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_json *json = cs_json_new(arena);
    const struct cs_place place = {"", 1, 1};
    const char *path = cs_arena_text(arena, change, (size_t)(end - change));
    const cJSON *value = cs_unquoted_read(json, arena, place, path, end + 1);
    struct cs_text written = {0};
    cs_unquoted_write(&written, value);
    const char *bare = cs_text_keep(arena, &written);
    bool is_same = strchr(path, '"') == nullptr && strpbrk(bare, "\"\t\r\n") == nullptr &&
                   cJSON_Compare(value, cs_unquoted_read(json, arena, place, path, bare), true);
    if (is_same) {
        cs_text_printf(out, "%s=%s", path, bare);
    }
    cs_json_free(json);
    cs_arena_free(arena);
    return is_same;
}

const char *cs_override_for_shell(struct cs_arena *arena, const char *change)
{
    struct cs_text text = {0};
    if (!cs_override_unquoted(&text, change)) {
        cs_text_puts(&text, change);
    }
    return cs_text_keep(arena, &text);
}

void cs_override_quoted(struct cs_text *out, const char *change)
{
    const char *end = cs_override_path_end(change);
    if (*end == '\0' || (end[1] != '[' && end[1] != '{') || !is_utf8(change)) {
        cs_text_puts(out, change);
        return;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_json *json = cs_json_new(arena);
    const char *path = cs_arena_text(arena, change, (size_t)(end - change));
    const cJSON *value = cs_unquoted_read(json, arena, (struct cs_place){"", 1, 1}, path, end + 1);
    struct cs_text bare = {0};
    cs_unquoted_write(&bare, value);
    bool is_bare = strcmp(cs_text_keep(arena, &bare), end + 1) == 0;
    char *printed = is_bare && !cJSON_IsString(value) ? cJSON_PrintUnformatted(value) : nullptr;
    if (printed != nullptr && strchr(printed, '"') != nullptr) {
        cs_text_printf(out, "%s=%s", path, printed);
    } else {
        cs_text_puts(out, change);
    }
    cJSON_free(printed);
    cs_json_free(json);
    cs_arena_free(arena);
}

bool cs_override_is_scenarios(const struct cs_override *override)
{
    size_t length = strcspn(override->path, ".[=");
    for (size_t i = 0; i < cs_scenario_members_count; i++) {
        if (strlen(cs_scenario_members[i]) == length &&
            strncmp(override->path, cs_scenario_members[i], length) == 0) {
            return true;
        }
    }
    return false;
}

bool cs_override_has_root(struct cs_reader *reader, const struct cs_override *override)
{
    static const char *const roots[] = {"Cluster",
                                        "Nodes",
                                        "Networks",
                                        "Storage",
                                        "Quorum",
                                        "Groups",
                                        "Title",
                                        "until",
                                        "seed",
                                        "replication",
                                        "startsAt",
                                        "actions",
                                        "expect",
                                        "design",
                                        "Computers",
                                        "SqlServer",
                                        "XProtect",
                                        "ServiceAccounts",
                                        "ClusterServices",
                                        "title",
                                        "startsOn",
                                        "description",
                                        "Failures",
                                        "RepairCrews",
                                        "OperatorReaction",
                                        "ForcingDelay",
                                        "Reserve",
                                        "TakeoverFailure",
                                        "UpdateTime",
                                        "Targets",
                                        "targets",
                                        "Costs",
                                        "FaultDomains",
                                        "Hypervisor",
                                        "Monitoring",
                                        "Assessment",
                                        "NotSimulated",
                                        "ManagementServerFailover",
                                        "Accepted"};
    const char *name = cs_arena_text(reader->arena, override->path, strcspn(override->path, ".["));
    for (size_t i = 0; i < CS_LEN(roots); i++) {
        if (strcmp(name, roots[i]) == 0) {
            return true;
        }
    }
    path_error(reader, override, override->path,
               cs_arena_printf(reader->arena,
                               "%s is not a member of a design or scenario.%s Members: %s.",
                               cs_quoted(reader, name),
                               cs_meant(reader, cs_nearest(name, roots, CS_LEN(roots))),
                               cs_diag_list(reader->arena, roots, CS_LEN(roots))));
    return false;
}

/* The name of an element of a list; NULL when it has none. A component without one is also found
 * by its type, and by its type and computer as one (as design_xprotect.c names it). */
static const char *name_of(const cJSON *element)
{
    static const char *const keys[] = {"Name", "id", "Node", "Account", "Service", "Component"};
    for (size_t i = 0; i < CS_LEN(keys); i++) {
        const cJSON *name = cs_json_member(element, keys[i]);
        if (cJSON_IsString(name)) {
            return name->valuestring;
        }
    }
    return nullptr;
}

static bool has_made_name(struct cs_reader *reader, const cJSON *element, const char *selector)
{
    const cJSON *type = cs_json_member(element, "Component");
    const cJSON *computer = cs_json_member(element, "Computer");
    if (!cJSON_IsString(type) || !cJSON_IsString(computer) ||
        cs_json_member(element, "Name") != nullptr ||
        strlen(selector) != strlen(type->valuestring) + 1 + strlen(computer->valuestring)) {
        return false;
    }
    return cs_compare_names(selector, cs_arena_printf(reader->arena, "%s %s", type->valuestring,
                                                      computer->valuestring)) == 0;
}

/* "Networks[+]": a new element behind those that are there. */
static bool is_new(const char *selector)
{
    return selector != nullptr && strcmp(selector, "+") == 0;
}

/* The element that `selector` names, or counts from 0. */
static cJSON *select_element(struct cs_reader *reader, const struct cs_override *override,
                             const cJSON *list, const char *selector, const char *at)
{
    size_t count = 0;
    size_t most = (size_t)cJSON_GetArraySize(list);
    const char **names = CS_NEW_ARRAY(reader->arena, const char *, most + 1);
    if (is_new(selector)) {
        path_error(reader, override, at,
                   "\"+\" is only allowed at the end of a path. Add a new element with all its "
                   "members: PATH[+]={…}");
        return nullptr;
    }
    for (cJSON *element = list->child; element != nullptr; element = element->next) {
        const char *name = name_of(element);
        const char *full = cs_text_at(cs_json_member(element, "FullDomainName"));
        if ((name != nullptr && cs_compare_names(name, selector) == 0) ||
            cs_compare_names(full, selector) == 0 || has_made_name(reader, element, selector)) {
            return element;
        }
        if (name != nullptr) {
            names[count++] = name;
        }
    }
    size_t digits = strspn(selector, "0123456789");
    if (digits > 0 && digits < 8 && selector[digits] == '\0') {
        size_t number = 0;
        for (const char *c = selector; *c != '\0'; c++) {
            number = number * 10 + (size_t)(*c - '0');
        }
        if (number < most) {
            return cJSON_GetArrayItem(list, (int)number);
        }
    }
    path_error(reader, override, at,
               cs_arena_printf(reader->arena, "The list has no element %s.%s Elements: %s.",
                               cs_quoted(reader, selector),
                               cs_meant(reader, cs_nearest(selector, names, count)),
                               count == 0 ? "none with a name"
                                          : cs_diag_list(reader->arena, names, count)));
    return nullptr;
}

/* One step of a path: a member, and which element of it. */
struct segment {
    const char *name;
    const char *selector; /* NULL when there is none */
    const char *name_at, *selector_at;
    bool last;
};

/* Reads the segment at *at and moves on. */
static bool next_segment(struct cs_reader *reader, const struct cs_override *override,
                         const char **at, struct segment *segment)
{
    size_t length = strcspn(*at, ".[]");
    segment->name_at = *at;
    segment->name = cs_arena_text(reader->arena, *at, length);
    segment->selector = nullptr;
    *at += length;
    const char *end = *at;
    if (length > 0 && *end == '[') {
        segment->selector_at = end + 1;
        end = strchr(end, ']');
        if (end != nullptr) {
            segment->selector = cs_arena_text(reader->arena, *at + 1, (size_t)(end - *at - 1));
            end++;
        }
    }
    if (length == 0 || end == nullptr || (*end != '\0' && *end != '.') ||
        (*end == '.' && end[1] == '\0')) {
        path_error(reader, override, *at,
                   cs_diag_found(reader->arena, cs_quoted(reader, override->path),
                                 "a path such as Groups[SQL].Resources[Agent].RestartThreshold",
                                 nullptr));
        return false;
    }
    segment->last = *end == '\0';
    *at = segment->last ? end : end + 1;
    return true;
}

static void no_member(struct cs_reader *reader, const struct cs_override *override,
                      const cJSON *object, const struct segment *segment)
{
    if (!cJSON_IsObject(object) || object->child == nullptr) {
        path_error(reader, override, segment->name_at,
                   cs_arena_printf(reader->arena,
                                   "There is no %s: the value before it has no members.",
                                   cs_quoted(reader, segment->name)));
        return;
    }
    size_t count = 0;
    const char **names = CS_NEW_ARRAY(reader->arena, const char *,
                                      (size_t)cJSON_GetArraySize(object) + 1);
    for (const cJSON *child = object->child; child != nullptr; child = child->next) {
        names[count++] = child->string;
    }
    path_error(reader, override, segment->name_at,
               cs_arena_printf(reader->arena, "The file does not set %s.%s Members: %s.",
                               cs_quoted(reader, segment->name),
                               cs_meant(reader, cs_nearest(segment->name, names, count)),
                               cs_diag_list(reader->arena, names, count)));
}

/* Makes the change at the end of the path: `object` has, or gets, the member. */
static void change_member(struct cs_reader *reader, const struct cs_override *override,
                          cJSON *object, const struct segment *segment)
{
    if (!cJSON_IsNull(override->value)) {
        cs_json_put(reader->json, object, segment->name, override->place, override->value);
    } else if (cs_json_member(object, segment->name) == nullptr) {
        no_member(reader, override, object, segment);
    } else {
        cJSON_DeleteItemFromObjectCaseSensitive(object, segment->name);
    }
}

/* Adds the value to the list at the end of the path, which may have been missing. */
static void add_element(struct cs_reader *reader, const struct cs_override *override, cJSON *object,
                        const struct segment *segment)
{
    cJSON *list = cs_json_member(object, segment->name);
    if (list == nullptr && cJSON_IsObject(object)) {
        list = cs_json_list(reader->json, override->place);
        cs_json_put(reader->json, object, segment->name, override->place, list);
    }
    if (!cJSON_IsArray(list)) {
        path_error(reader, override, segment->name_at,
                   cs_arena_printf(reader->arena,
                                   "%s is not a list. [+] adds an element to a list.",
                                   cs_quoted(reader, segment->name)));
    } else if (cJSON_IsNull(override->value)) {
        path_error(reader, override, segment->selector_at,
                   "The new element is missing. Add it: PATH[+]={…}");
    } else {
        cs_json_append(reader->json, list, override->value);
    }
}

/* The member of `object`, made if it is missing. */
static cJSON *make_member(struct cs_reader *reader, const struct cs_override *override,
                          cJSON *object, const char *name)
{
    cJSON *member = cs_json_member(object, name);
    if (member == nullptr) {
        member = cs_json_object(reader->json, override->place);
        cs_json_put(reader->json, object, name, override->place, member);
    }
    return member;
}

static bool is_open(const char *member)
{
    return strcmp(member, "Failures") == 0 || strcmp(member, "Targets") == 0 ||
           strcmp(member, "Costs") == 0;
}

/* An object all of whose members have defaults, or that one member describes. */
static bool is_optional(const cJSON *root, const cJSON *object, const char *member)
{
    if (object == root) {
        return strcmp(member, "Hypervisor") == 0 || strcmp(member, "Monitoring") == 0 ||
               strcmp(member, "Assessment") == 0 || strcmp(member, "Accepted") == 0 ||
               strcmp(member, "Cluster") == 0;
    }
    return object == cs_json_member(root, "Storage") && strcmp(member, "Mirror") == 0;
}

/* "Failures" and the processes in it need not be there to be changed, nor targets: a design that
 * does not name them has the defaults. Neither need optional objects. One whose name has points
 * stands in brackets, Failures[ServiceCrash of a.b], and is a member all the same. */
static cJSON *enter_open(struct cs_reader *reader, const struct cs_override *override, cJSON *root,
                         cJSON *object, struct segment *segment)
{
    bool all = object == root && is_open(segment->name);
    if (all && segment->selector != nullptr) {
        object = make_member(reader, override, root, segment->name);
        segment->name = segment->selector;
        segment->name_at = segment->selector_at;
        segment->selector = nullptr;
    }
    bool one = object != root && (object == cs_json_member(root, "Failures") ||
                                  object == cs_json_member(root, "Targets"));
    bool optional = is_optional(root, object, segment->name) && !cJSON_IsNull(override->value);
    if ((all || one || optional) && !segment->last && cJSON_IsObject(object)) {
        (void)make_member(reader, override, object, segment->name);
        if (object == cs_json_member(root, "Targets")) {
            cs_target_open(reader->json, override->place, object, segment->name);
        }
    }
    return object;
}

/* Every cluster has a core group, also if the file doesn't list it. */
static void open_core_group(struct cs_reader *reader, const struct cs_override *override,
                            cJSON *root, const struct segment *segment)
{
    static const char name[] = "Cluster Group";
    cJSON *groups = cs_json_member(root, "Groups");
    if (segment->last || strcmp(segment->name, "Groups") != 0 || segment->selector == nullptr ||
        cs_compare_names(segment->selector, name) != 0 ||
        cs_json_member(root, "Nodes") == nullptr || (groups != nullptr && !cJSON_IsArray(groups))) {
        return;
    }
    if (groups == nullptr) {
        groups = cs_json_list(reader->json, override->place);
        cs_json_put(reader->json, root, "Groups", override->place, groups);
    }
    for (const cJSON *group = groups->child; group != nullptr; group = group->next) {
        if (cJSON_IsTrue(cs_json_member(group, "IsCoreGroup")) ||
            (name_of(group) != nullptr && cs_compare_names(name_of(group), name) == 0)) {
            return;
        }
    }
    cJSON *core = cs_json_object(reader->json, override->place);
    cs_json_put(reader->json, core, "Name", override->place,
                cs_json_string(reader->json, override->place, name));
    cs_json_append(reader->json, groups, core);
}

void cs_override_targets(struct cs_reader *reader, cJSON *design, const cJSON *targets)
{
    struct cs_json *json = reader->json;
    if (!cs_is_object(reader, targets, "targets (service and duration)")) {
        return;
    }
    if (cs_json_member(design, "Targets") == nullptr) {
        const struct cs_place place = cs_json_place(json, targets);
        cs_json_put(json, design, "Targets", place, cs_json_object(json, place));
    }
    struct cs_target_merge merge = {
        .arena = reader->arena, .json = json, .targets = cs_json_member(design, "Targets")};
    for (const cJSON *it = targets->child; it != nullptr && cJSON_IsObject(merge.targets);
         it = it->next) {
        cs_target_merge(&merge, cs_keep(reader, it->string), it);
    }
}

void cs_override_apply(struct cs_reader *reader, cJSON *root, const struct cs_override *override)
{
    if (strcmp(override->path, CS_MORE_TARGETS) == 0) {
        cs_override_targets(reader, root, override->value);
        return;
    }
    cJSON *object = root;
    struct segment segment = {0};
    for (const char *at = override->path; !segment.last;) {
        if (!next_segment(reader, override, &at, &segment)) {
            return;
        }
        if (object == root) {
            open_core_group(reader, override, root, &segment);
        }
        object = enter_open(reader, override, root, object, &segment);
        if (segment.last && segment.selector == nullptr && cJSON_IsObject(object)) {
            change_member(reader, override, object, &segment);
            return;
        }
        if (segment.last && is_new(segment.selector)) {
            add_element(reader, override, object, &segment);
            return;
        }
        cJSON *member = cs_json_member(object, segment.name);
        if (member == nullptr) {
            no_member(reader, override, object, &segment);
            return;
        }
        cJSON *list = member;
        if (segment.selector != nullptr) {
            member = select_element(reader, override, list, segment.selector, segment.selector_at);
        }
        if (member == nullptr) {
            return;
        }
        if (segment.last && cJSON_IsNull(override->value)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(list, member));
        } else if (segment.last && cJSON_IsObject(override->value) && member != list) {
            cs_json_replace(reader->json, list, member, override->value);
        } else if (segment.last) {
            path_error(reader, override, segment.name_at,
                       cs_arena_printf(reader->arena,
                                       "%s is a whole element. Name one of its members, give an "
                                       "object to replace it, or null to remove it.",
                                       cs_quoted(reader, override->path)));
        }
        object = member;
    }
}
