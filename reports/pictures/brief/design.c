#include "reports/pictures/brief/design.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/diagram.h"
#include "language/english/infrastructure.h"
#include "language/english/pictures.h"
#include "language/outcome/pair.h"
#include "language/outcome/pool.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/story/infrastructure.h"
#include "reports/story/replicas.h"
#include "reports/story/story.h"

/* Keeps the `most` that matter most, in their order. */
static void keep(struct cs_brief_machines *machines, size_t most)
{
    machines->more_record = true;
    while (machines->count > most) {
        size_t least = 0;
        for (size_t i = 1; i < machines->count; i++) {
            least = machines->list[i].rank >= machines->list[least].rank ? i : least;
        }
        const struct cs_brief_machine *machine = &machines->list[least];
        machines->more++;
        machines->more_failed += machine->mark != nullptr &&
                                 (machine->mark->failed || machine->is_recorder);
        machines->more_record = machines->more_record && machine->is_recorder;
        machines->count--;
        memmove(&machines->list[least], &machines->list[least + 1],
                (machines->count - least) * sizeof *machines->list);
    }
}

static struct cs_brief_machine *add(struct cs_brief_machines *machines,
                                    const struct cs_brief_marks *marks, const struct cs_told *told)
{
    struct cs_brief_machine *machine = &machines->list[machines->count++];
    *machine = (struct cs_brief_machine){.told = told,
                                         .mark = cs_brief_mark_of(marks, told->id),
                                         .name = told->name,
                                         .change = cs_brief_change_of(marks, told->id)};
    return machine;
}

static struct cs_brief_machines room_for_all(const struct cs_story *story)
{
    return (struct cs_brief_machines){
        .list = CS_NEW_ARRAY(story->arena, struct cs_brief_machine, story->n_told + 1)};
}

/* ---- Nodes ---- */

static void add_role(struct cs_brief_machine *node, const struct cs_brief_role *role)
{
    if (node->n_roles + 1 < CS_BRIEF_MANY) {
        node->roles[node->n_roles++] = *role;
        return;
    }
    node->more_roles++;
    for (size_t i = 0; i < node->n_roles; i++) { /* what failed or moved stands before the others */
        const struct cs_brief_role *other = &node->roles[i];
        bool matters = role->mark != nullptr || role->place != CS_BRIEF_STAYS;
        if (matters && other->mark == nullptr && other->place == CS_BRIEF_STAYS) {
            node->roles[i] = *role;
            return;
        }
    }
}

static void find_roles(const struct cs_brief_marks *marks, struct cs_brief_machines *nodes)
{
    const struct cs_story *story = marks->story;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (!cs_brief_is(told, "group") || told->is_core_group) {
            continue;
        }
        const char *before = cs_brief_owner(marks, told->id, false);
        const char *after = cs_brief_owner(marks, told->id, true);
        const char *name = cs_story_role_name(story, told);
        for (size_t j = 0; j < nodes->count; j++) {
            struct cs_brief_machine *node = &nodes->list[j];
            bool had = cs_same_text(before, node->told->id);
            bool has = cs_same_text(after, node->told->id);
            enum cs_brief_place place = !had ? CS_BRIEF_CAME : has ? CS_BRIEF_STAYS : CS_BRIEF_LEFT;
            const struct cs_brief_role role = {name, told->name, place,
                                               has ? cs_brief_role_mark(marks, told) : nullptr};
            if (had || has) {
                add_role(node, &role);
            }
            node->took_over = node->took_over ||
                              (has && !had && before != nullptr && role.mark == nullptr);
        }
    }
}

/* After the roles. A healthy one takes no role's place. */
static void find_secondaries(const struct cs_brief_marks *marks, struct cs_brief_machine *node)
{
    const struct cs_story *story = marks->story;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *role = &story->told[i];
        if (!cs_brief_is(role, "group") ||
            cs_same_text(cs_brief_owner(marks, role->id, true), node->told->id)) {
            continue;
        }
        const struct cs_secondary it = cs_secondary_on(story, role->id, node->name, marks->at);
        const bool is_down = node->mark != nullptr && node->mark->whole;
        if (it.name == nullptr || (it.is_healthy && node->n_roles + 1 >= CS_BRIEF_MANY) ||
            (is_down && cs_same_text(cs_brief_owner(marks, role->id, false), node->told->id))) {
            continue;
        }
        struct cs_brief_mark *mark = CS_NEW(story->arena, struct cs_brief_mark);
        *mark = (struct cs_brief_mark){.text = it.state, .failed = !it.is_healthy};
        add_role(node, &(struct cs_brief_role){it.name, it.name, CS_BRIEF_STAYS, mark});
    }
}

/* What the record says to run on a computer outside the cluster; NULL: nothing. */
static const struct cs_told *runs_on_computer(const struct cs_story *story,
                                              const struct cs_record *record)
{
    if (record->kind != CS_KIND_LINK || strcmp(record->what, "on") != 0 ||
        !cs_is_part(record->object, CS_PT_COMPUTER)) {
        return nullptr;
    }
    const struct cs_told *told = cs_story_entity(story, record->subject);
    return told != nullptr && (strcmp(told->type, "copy") == 0 || cs_brief_is(told, "instance"))
               ? told
               : nullptr;
}

/* Its databases, then the parts of XProtect. */
static void find_parts(const struct cs_brief_marks *marks, struct cs_brief_machine *computer)
{
    const struct cs_story *story = marks->story;
    const struct cs_records links = cs_records_of(story, CS_KIND_LINK);
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < links.count && cs_story_is_setup(story, links.list[i]); i++) {
            const struct cs_record *record = links.list[i];
            const struct cs_told *told = cs_same_text(record->object, computer->told->id)
                                             ? runs_on_computer(story, record)
                                             : nullptr;
            bool instance = told != nullptr && cs_brief_is(told, "instance");
            if (told != nullptr && instance == (pass == 0)) {
                const char *name = instance ? story->language->texts[CS_T_SQL_SERVER]
                                            : cs_story_name(told->container);
                const struct cs_brief_role part = {
                    name, name, CS_BRIEF_STAYS,
                    instance ? nullptr : cs_brief_mark_of(marks, told->container)};
                add_role(computer, &part);
            }
        }
    }
}

/* A cluster without a role only stands in the design because there must be one: what runs XProtect
 * is then a computer on which there is more than one part of it. */
static void find_standalone(const struct cs_brief_marks *marks, struct cs_brief_machines *nodes)
{
    struct cs_brief_machines found = room_for_all(marks->story);
    for (size_t i = 0; i < marks->story->n_told; i++) {
        if (cs_brief_is(&marks->story->told[i], "computer")) {
            struct cs_brief_machine *computer = add(&found, marks, &marks->story->told[i]);
            find_parts(marks, computer);
            found.count -= computer->n_roles < 2;
        }
    }
    *nodes = found.count > 0 ? found : *nodes;
}

static struct cs_brief_machines pair_nodes(const struct cs_brief_marks *marks)
{
    const struct cs_story *story = marks->story;
    struct cs_brief_machines nodes = room_for_all(story);
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_brief_is(told, "computer") && cs_pair_node_of(story, told->id) != nullptr) {
            cs_brief_fill_pair_node(marks, add(&nodes, marks, told));
        }
    }
    return nodes;
}

static bool has_roles(const struct cs_story *story)
{
    bool any = false;
    for (size_t i = 0; i < story->n_told; i++) {
        any = any || (cs_brief_is(&story->told[i], "group") && !story->told[i].is_core_group);
    }
    return any;
}

struct cs_brief_machines cs_brief_nodes(const struct cs_brief_marks *marks)
{
    const struct cs_story *story = marks->story;
    struct cs_brief_machines nodes = room_for_all(story);
    for (size_t i = 0; i < story->n_told; i++) {
        if (cs_brief_is(&story->told[i], "node")) {
            (void)add(&nodes, marks, &story->told[i]);
        }
    }
    find_roles(marks, &nodes);
    for (size_t i = 0; i < nodes.count && cs_first_of_type(story, CS_PT_ENGINE) != nullptr; i++) {
        find_secondaries(marks, &nodes.list[i]);
    }
    if (story->pair != nullptr) {
        nodes = pair_nodes(marks);
    } else if (!has_roles(story)) {
        find_standalone(marks, &nodes);
    }
    for (size_t i = 0; i < nodes.count; i++) {
        struct cs_brief_machine *node = &nodes.list[i];
        node->rank = node->mark != nullptr && node->mark->failed        ? 0
                     : node->took_over                                  ? 1
                     : node->mark != nullptr || node->change != nullptr ? 2
                     : node->n_roles > 0                                ? 3
                                                                        : 4;
    }
    size_t most = nodes.count > CS_BRIEF_MANY ? CS_BRIEF_MANY - 1 : CS_BRIEF_MANY;
    if (nodes.count > CS_BRIEF_MANY && cs_first_of_type(story, CS_PT_DOMAIN) != nullptr) {
        size_t busy = 0; /* the others are named in their places, with their marks */
        for (size_t i = 0; i < nodes.count; i++) {
            busy += nodes.list[i].n_roles > 0;
            nodes.list[i].rank += nodes.list[i].n_roles > 0 ? 0 : 5;
        }
        most = busy == 0 ? 1 : busy < most ? busy : most;
    }
    keep(&nodes, most);
    return nodes;
}

/* ---- Servers ---- */

static const char *component_type(const struct cs_story *story, const char *component)
{
    const struct cs_record *set = cs_story_set(story, component, "ComponentType", 0);
    return set == nullptr || set->to == nullptr ? "" : set->to;
}

/* Takes up what runs on it. */
static void add_purpose(const struct cs_brief_marks *marks, struct cs_brief_machine *server,
                        const struct cs_told *runs)
{
    static const struct {
        const char *type;
        enum cs_fixed_text text;
    } purposes[] = {{"Recording Server", CS_T_BRIEF_RECORDING},
                    {"Management Server", CS_T_BRIEF_MANAGEMENT},
                    {"Failover Recording Server", CS_T_BRIEF_FAILOVER},
                    {"Mobile Server", CS_T_BRIEF_MOBILE}};
    const struct cs_story *story = marks->story;
    const char *type = strcmp(runs->type, "copy") == 0 ? component_type(story, runs->container)
                                                       : nullptr;
    if (type != nullptr && strstr(type, "Client") != nullptr) {
        server->has_clients = true;
        server->has_operators = server->has_operators || strcmp(type, "Smart Client") == 0;
    } else if (server->purpose == nullptr) {
        if (server->mark == nullptr && type != nullptr) {
            server->mark = cs_brief_mark_of(marks, runs->container);
        }
        server->purpose = type == nullptr ? story->language->texts[CS_T_SQL_SERVER] : type;
        for (size_t i = 0; i < CS_LEN(purposes); i++) {
            if (type != nullptr && strcmp(purposes[i].type, type) == 0) {
                server->purpose = story->language->texts[purposes[i].text];
                server->is_recorder = purposes[i].text == CS_T_BRIEF_RECORDING;
                server->is_standby = purposes[i].text == CS_T_BRIEF_FAILOVER;
                server->is_in_use = cs_is_in_state(story, runs->id, "StandingIn", marks->at);
            }
        }
        if (server->is_standby && server->mark != nullptr && !server->mark->failed &&
            cs_is_in_state(story, runs->id, "Waiting", marks->at)) {
            struct cs_brief_mark *mark = CS_NEW(story->arena, struct cs_brief_mark);
            mark->text = story->language->texts[CS_T_DIAGRAM_WAITING];
            server->mark = mark;
        }
    }
}

static void find_purposes(const struct cs_brief_marks *marks, struct cs_brief_machines *servers)
{
    const struct cs_story *story = marks->story;
    for (size_t i = 0; i < story->trace->count && story->trace->records[i].seq < story->first;
         i++) {
        const struct cs_record *record = &story->trace->records[i];
        const struct cs_told *runs = runs_on_computer(story, record);
        for (size_t j = 0; j < servers->count && runs != nullptr; j++) {
            if (strcmp(servers->list[j].told->id, record->object) == 0) {
                add_purpose(marks, &servers->list[j], runs);
            }
        }
    }
}

/* "File Share" of "File Share Witness" */
static const char *without_witness(const struct cs_story *story, const char *name)
{
    static const char end[] = " Witness";
    size_t length = strlen(name);
    bool has = length > strlen(end) && strcmp(name + length - strlen(end), end) == 0;
    return has ? cs_arena_text(story->arena, name, length - strlen(end)) : name;
}

/* A witness that is no disk. */
static void add_witness(struct cs_brief_machines *servers, const struct cs_brief_marks *marks,
                        const struct cs_told *told)
{
    const struct cs_story *story = marks->story;
    const struct cs_record *set = cs_story_set(story, told->id, "IsWitness", 0);
    if (set != nullptr && set->value == 1 && strcmp(told->type, "Physical Disk") != 0) {
        struct cs_brief_machine *server = add(servers, marks, told);
        server->name = story->language->texts[CS_T_BRIEF_WITNESS];
        server->purpose = without_witness(story, told->name);
    }
}

/* "20 failed", "4 failed, 4 in use"; NULL: neither. */
static const struct cs_brief_mark *mark_of_many(const struct cs_story *story, size_t count,
                                                size_t failed, size_t used)
{
    if (failed == 0 && used == 0) {
        return nullptr;
    }
    struct cs_brief_mark *mark = CS_NEW(story->arena, struct cs_brief_mark);
    mark->text = CS_FILLED(story->arena, story->language,
                           failed == 0 ? CS_T_BRIEF_SOME_IN_USE
                           : used == 0 ? CS_T_BRIEF_SOME_FAILED
                                       : CS_T_BRIEF_FAILED_IN_USE,
                           {"count", cs_count_text(story, failed == 0 ? used : failed)},
                           {"used", cs_count_text(story, used)});
    mark->failed = failed > 0;
    mark->whole = failed == count;
    return mark;
}

/* More than two recording servers, or failover recording servers, share one box. */
static void merge(const struct cs_story *story, struct cs_brief_machines *servers, bool standbys)
{
    size_t alike = 0;
    size_t failed = 0;
    size_t used = 0;
    size_t added = 0;
    for (size_t i = 0; i < servers->count; i++) {
        const struct cs_brief_machine *server = &servers->list[i];
        if (standbys ? server->is_standby : server->is_recorder) {
            alike++;
            failed += server->mark != nullptr && (server->mark->failed || server->is_recorder);
            used += server->is_in_use;
            added += server->change != nullptr;
        }
    }
    size_t count = 0;
    bool has_box = false;
    for (size_t i = 0; alike > 2 && i < servers->count; i++) {
        struct cs_brief_machine server = servers->list[i];
        if (standbys ? server.is_standby : server.is_recorder) {
            if (has_box) {
                continue;
            }
            has_box = true;
            server.name = cs_brief_more(story, CS_T_BRIEF_SERVERS, CS_T_BRIEF_SERVERS, alike);
            server.mark = mark_of_many(story, alike, failed, used);
            server.change = added == 0 ? nullptr
                                       : cs_brief_more(story, CS_T_DIAGRAM_SOME_NEW,
                                                       CS_T_DIAGRAM_SOME_NEW, added);
            server.rank = 0;
        }
        servers->list[count++] = server;
    }
    servers->count = has_box ? count : servers->count;
}

struct cs_brief_machines cs_brief_all_servers(const struct cs_brief_marks *marks,
                                              const struct cs_brief_machines *nodes)
{
    const struct cs_story *story = marks->story;
    struct cs_brief_machines servers = room_for_all(story);
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        bool is_node = false;
        for (size_t j = 0; j < nodes->count; j++) {
            is_node = is_node || nodes->list[j].told == told;
        }
        if (told->is_resource) {
            add_witness(&servers, marks, told);
        } else if (cs_brief_is(told, "computer") && !is_node) {
            (void)add(&servers, marks, told);
        }
    }
    find_purposes(marks, &servers);
    return servers;
}

/* A computer that only has the witness share is named in the box of the witness. */
static void join_witness(const struct cs_story *story, struct cs_brief_machines *servers)
{
    struct cs_brief_machine *const end = servers->list + servers->count;
    struct cs_brief_machine *witness = servers->list;
    while (witness < end && !witness->told->is_resource) {
        witness++;
    }
    const char *host = witness == end ? nullptr
                                      : cs_brief_linked(story, witness->told->id, "stored-on");
    for (struct cs_brief_machine *it = servers->list; host != nullptr && it < end; it++) {
        if (strcmp(it->told->id, host) == 0 && it->purpose == nullptr && it->mark == nullptr &&
            it->change == nullptr) {
            witness->purpose = it->name;
            memmove(it, it + 1, (size_t)(end - it - 1) * sizeof *it);
            servers->count--;
            return;
        }
    }
}

struct cs_brief_machines cs_brief_servers(const struct cs_brief_marks *marks,
                                          const struct cs_brief_machines *nodes)
{
    const struct cs_story *story = marks->story;
    struct cs_brief_machines servers = cs_brief_all_servers(marks, nodes);
    size_t count = 0;
    bool is_all_recorded = true;
    join_witness(story, &servers);
    for (size_t i = 0; i < servers.count; i++) {
        struct cs_brief_machine server = servers.list[i];
        bool only_clients = server.has_clients && server.purpose == nullptr;
        bool matters = server.change != nullptr ||
                       (server.mark != nullptr && (server.mark->failed || server.is_recorder));
        bool has_sql = server.purpose == story->language->texts[CS_T_SQL_SERVER];
        is_all_recorded = is_all_recorded && !(matters && server.is_recorder);
        server.rank = matters                               ? 0
                      : server.told->is_resource || has_sql ? 1
                      : server.mark != nullptr              ? 2
                      : server.is_recorder                  ? 4
                                                            : 3;
        if (!only_clients || server.mark != nullptr) {
            servers.list[count++] = server;
        }
    }
    servers.count = count;
    /* A pool is about how many servers fail, not about which. */
    if (cs_count_components(story, "Failover Recording Server") > 2) {
        merge(story, &servers, false);
        merge(story, &servers, true);
    } else if (is_all_recorded && servers.count > CS_BRIEF_MANY) {
        merge(story, &servers, false);
    }
    keep(&servers, CS_BRIEF_MANY);
    return servers;
}

/* ---- Users ---- */

const char *cs_brief_users(const struct cs_story *story)
{
    static const struct {
        const char *type;
        enum cs_fixed_text text;
    } users[] = {{"Smart Client", CS_T_BRIEF_OPERATORS},
                 {"Management Client", CS_T_BRIEF_ADMINISTRATORS},
                 {"Mobile Server", CS_T_BRIEF_MOBILE_USERS}};
    struct cs_text text = {0};
    for (size_t i = 0; i < CS_LEN(users); i++) {
        bool any = false;
        for (size_t j = 0; j < story->n_told && !any; j++) {
            any = cs_brief_is(&story->told[j], "component") &&
                  strcmp(component_type(story, story->told[j].id), users[i].type) == 0;
        }
        if (any) {
            cs_text_printf(&text, "%s%s", text.length == 0 ? "" : ", ",
                           story->language->texts[users[i].text]);
        }
    }
    if (text.length == 0) {
        return story->language->texts[CS_T_BRIEF_USERS];
    }
    cs_story_enlarge(&text, 0);
    return cs_text_keep(story->arena, &text);
}

const char *cs_brief_more(const struct cs_story *story, enum cs_fixed_text one,
                          enum cs_fixed_text many, size_t count)
{
    return CS_FILLED(story->arena, story->language, count == 1 ? one : many,
                     {"count", cs_arena_printf(story->arena, "%zu", count)});
}
