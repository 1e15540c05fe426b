/* What is in which place: see places.h. */
#include "reports/pictures/brief/places.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/diagram.h"
#include "language/english/pictures.h"
#include "outcome/lookup.h"
#include "reports/story/infrastructure.h"

enum {
    LEVELS = 4,                    /* site, room, rack, host */
    MOST_NAMES = CS_BRIEF_MANY + 1 /* in one box */
};

/* An item while machines are still added to it. */
struct entry {
    struct cs_brief_item item;
    const char *names[MOST_NAMES];
    size_t count;
    const char *purpose; /* "Recording" */
    bool has_operators;
};

struct finder {
    const struct cs_brief_marks *marks;
    const struct cs_story *story;
    const struct cs_brief_machines *nodes;
    struct entry *list; /* frames first */
    size_t count;
    size_t elsewhere; /* the frame of what is in no other */
    bool has_users_inside, has_users_outside;
};

static const char *text_of(const struct finder *finder, enum cs_fixed_text text)
{
    return finder->story->language->texts[text];
}

static const char *counted(const struct finder *finder, enum cs_fixed_text text, size_t count)
{
    return cs_brief_more(finder->story, text, text, count);
}

/* Either may be NULL. */
static const char *join(const struct finder *finder, const char *first, const char *between,
                        const char *second)
{
    if (first == nullptr || second == nullptr) {
        return first == nullptr ? second : first;
    }
    return cs_arena_printf(finder->story->arena, "%s%s%s", first, between, second);
}

static const char *domain_of(const struct finder *finder, const char *id)
{
    return cs_domain_at(finder->story, id, finder->marks->at);
}

/* ---- Frames ---- */

/* The frame of this domain; 0: it has none. */
static size_t frame_with(const struct finder *finder, const char *domain)
{
    for (size_t i = 1; i < finder->count && finder->list[i].item.sort == CS_BRIEF_FRAME; i++) {
        if (domain != nullptr && cs_same_text(finder->list[i].item.id, domain)) {
            return i;
        }
    }
    return 0;
}

/* The innermost frame around an entity. */
static size_t frame_around(const struct finder *finder, const char *id)
{
    for (int level = 0; level < LEVELS && id != nullptr; level++) {
        id = domain_of(finder, id);
        size_t frame = frame_with(finder, id);
        if (frame != 0) {
            return frame;
        }
    }
    return finder->elsewhere;
}

static bool has_node(const struct finder *finder, const char *domain)
{
    for (size_t i = 0; i < finder->nodes->count; i++) {
        if (cs_is_in_domain(finder->story, finder->nodes->list[i].told->id, domain,
                            finder->marks->at)) {
            return true;
        }
    }
    return false;
}

/* Of many domains of one type, those with a node's box have a frame, and a few that failed. */
static bool needs_frame(const struct finder *finder, const struct cs_told *domain)
{
    const struct cs_story *story = finder->story;
    size_t alike = 0;
    size_t marked_before = 0;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *other = &story->told[i];
        if (cs_is_part(other->id, CS_PT_DOMAIN) && strcmp(other->type, domain->type) == 0) {
            alike++;
            marked_before += other < domain &&
                             cs_brief_mark_of(finder->marks, other->id) != nullptr;
        }
    }
    size_t most = CS_BRIEF_MANY;
    return alike <= most || has_node(finder, domain->id) ||
           (marked_before < CS_BRIEF_FEW && cs_brief_mark_of(finder->marks, domain->id) != nullptr);
}

/* A link that is cut between two places is a mark of both. */
static const struct cs_brief_mark *mark_of_domain(const struct finder *finder, const char *id)
{
    const struct cs_brief_marks *marks = finder->marks;
    const struct cs_brief_mark *own = cs_brief_mark_of(marks, id);
    const char *others = nullptr;
    for (size_t i = 0; i < marks->states.n_faults; i++) {
        const struct cs_record *cut = cs_brief_cut(marks, i);
        if (cut != nullptr && cut->object == nullptr && cs_same_text(cut->subject, id)) {
            return own;
        }
        if (cut != nullptr && cut->object != nullptr &&
            (cs_same_text(cut->subject, id) || cs_same_text(cut->object, id))) {
            others = join(
                finder, others, ", ",
                cs_story_name(cs_same_text(cut->subject, id) ? cut->object : cut->subject));
        }
    }
    if (others == nullptr || (own != nullptr && own->whole)) {
        return own;
    }
    struct cs_brief_mark *mark = CS_NEW(finder->story->arena, struct cs_brief_mark);
    mark->text = CS_FILLED(finder->story->arena, finder->story->language, CS_T_DIAGRAM_LINK_CUT,
                           {"name", others});
    mark->failed = true;
    return mark;
}

static void add_frames(struct finder *finder)
{
    const struct cs_story *story = finder->story;
    for (size_t parent = 0; parent < finder->count; parent++) {
        for (size_t i = 0; i < story->n_told; i++) {
            const struct cs_told *told = &story->told[i];
            if (cs_is_part(told->id, CS_PT_DOMAIN) &&
                cs_same_text(domain_of(finder, told->id), finder->list[parent].item.id) &&
                frame_with(finder, told->id) == 0 && needs_frame(finder, told)) {
                finder->list[finder->count++].item = (struct cs_brief_item){
                    .id = told->id,
                    .parent = parent,
                    .name = told->name,
                    .change = cs_brief_change_of(finder->marks, told->id),
                    .mark = mark_of_domain(finder, told->id),
                    .is_host = cs_brief_is(told, "host")};
            }
        }
    }
    finder->elsewhere = finder->count++;
    finder->list[finder->elsewhere].item.name = finder->elsewhere == 1
                                                    ? cs_story_system_name(story)
                                                    : text_of(finder, CS_T_DIAGRAM_ELSEWHERE);
}

/* ---- Boxes ---- */

static const char *text_in(const struct cs_brief_mark *mark)
{
    return mark == nullptr ? nullptr : mark->text;
}

/* Adds an entity to the box of those that are like it. Without a place, `id` is NULL. */
static struct entry *add(struct finder *finder, const char *id, struct cs_brief_item item,
                         const char *purpose)
{
    item.parent = frame_around(finder, id);
    bool shares = item.sort != CS_BRIEF_NODE && item.sort != CS_BRIEF_WITNESS &&
                  item.what == nullptr;
    struct entry *entry = nullptr;
    for (size_t i = finder->elsewhere + 1; shares && entry == nullptr && i < finder->count; i++) {
        const struct cs_brief_item *other = &finder->list[i].item;
        if (other->sort == item.sort && other->parent == item.parent && other->what == nullptr &&
            cs_same_text(text_in(other->mark), text_in(item.mark)) &&
            cs_same_text(other->change, item.change) &&
            cs_same_text(finder->list[i].purpose, purpose)) {
            entry = &finder->list[i];
        }
    }
    if (entry == nullptr) {
        entry = &finder->list[finder->count++];
        *entry = (struct entry){.item = item, .purpose = purpose};
    }
    if (entry->count < MOST_NAMES) {
        entry->names[entry->count] = item.name;
    }
    entry->count++;
    return entry;
}

static struct cs_brief_item item_of(const struct finder *finder, enum cs_brief_sort sort,
                                    const struct cs_told *told)
{
    return (struct cs_brief_item){.sort = sort,
                                  .name = told->name,
                                  .change = cs_brief_change_of(finder->marks, told->id),
                                  .mark = cs_brief_mark_of(finder->marks, told->id)};
}

static bool has_box(const struct finder *finder, const struct cs_told *node)
{
    for (size_t i = 0; i < finder->nodes->count; i++) {
        if (finder->nodes->list[i].told == node) {
            return true;
        }
    }
    return false;
}

/* The marks of the parts of a storage system, after `own`, each with its name. */
static const struct cs_brief_mark *
mark_of_storage(const struct finder *finder, const struct cs_brief_mark *own, const char *system)
{
    const struct cs_story *story = finder->story;
    struct cs_few_names texts = {0};
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        bool is_part = (cs_brief_is(told, "disk") || cs_brief_is(told, "controller")) &&
                       cs_same_text(told->container, system);
        const struct cs_brief_mark *mark = is_part ? cs_brief_mark_of(finder->marks, told->id)
                                                   : nullptr;
        if (mark != nullptr) {
            cs_few_names_add(&texts, CS_FILLED(story->arena, story->language, CS_T_BRIEF_PART_IS,
                                               {"name", told->name}, {"state", mark->text}));
        }
    }
    if (texts.count == 0 || (own != nullptr && own->whole)) {
        return own;
    }
    struct cs_brief_mark *mark = CS_NEW(story->arena, struct cs_brief_mark);
    mark->text = join(finder, text_in(own), "; ", cs_few_names_text(story, &texts, "; "));
    mark->failed = true;
    return mark;
}

/* "Disks: Data, Log; 2 controllers"; NULL: it has neither. */
static const char *parts_of(const struct finder *finder, const char *system)
{
    const struct cs_story *story = finder->story;
    struct cs_few_names disks = {0};
    size_t controllers = 0;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_same_text(told->container, system) && cs_brief_is(told, "disk")) {
            cs_few_names_add(&disks, told->name);
        }
        controllers += cs_same_text(told->container, system) && cs_brief_is(told, "controller");
    }
    return join(finder,
                disks.count == 0 ? nullptr
                                 : CS_FILLED(story->arena, story->language, CS_T_DIAGRAM_DISKS,
                                             {"count", cs_count_text(story, disks.count)},
                                             {"names", cs_few_names_text(story, &disks, ", ")}),
                "; ",
                controllers == 0 ? nullptr : counted(finder, CS_T_N_CONTROLLERS, controllers));
}

/* A storage system, or one array of a mirror, which has all of the system's disks. */
static void add_storage(struct finder *finder, const struct cs_told *told)
{
    bool is_array = cs_is_part(told->id, CS_PT_ARRAY);
    const char *system = is_array ? told->container : told->id;
    const struct cs_told *array = cs_first_of_type(finder->story, CS_PT_ARRAY);
    if (!is_array && array != nullptr && cs_same_text(array->container, system)) {
        return;
    }
    struct cs_brief_item item = item_of(finder, CS_BRIEF_STORAGE, told);
    if (item.mark == nullptr && system != nullptr) {
        item.mark = cs_brief_mark_of(finder->marks, system);
    }
    item.mark = mark_of_storage(finder, item.mark, system);
    item.what = join(finder, is_array ? text_of(finder, CS_T_DIAGRAM_MIRROR) : nullptr, " ",
                     parts_of(finder, system));
    (void)add(finder, told->id, item, nullptr);
}

/* Those of no storage system. */
static void add_disks(struct finder *finder)
{
    const char *cluster = finder->story->cluster;
    const char *disks = parts_of(finder, cluster);
    if (disks != nullptr) {
        const struct cs_brief_item item = {.sort = CS_BRIEF_STORAGE,
                                           .name = text_of(finder, CS_T_DISKS),
                                           .what = disks,
                                           .mark = mark_of_storage(finder, nullptr, cluster)};
        (void)add(finder, nullptr, item, nullptr);
    }
}

/* All but computers and the cluster's witness. */
static void add_entity(struct finder *finder, const struct cs_told *told)
{
    if (cs_is_part(told->id, CS_PT_DOMAIN) && frame_with(finder, told->id) == 0) {
        enum cs_brief_sort sort = cs_brief_is(told, "host") ? CS_BRIEF_HOSTS : CS_BRIEF_PLACES;
        (void)add(finder, told->id, item_of(finder, sort, told), nullptr);
    } else if (cs_brief_is(told, "node") && finder->nodes->more > 0 && !has_box(finder, told)) {
        (void)add(finder, told->id, item_of(finder, CS_BRIEF_NODES, told), nullptr);
    } else if (cs_brief_is(told, "target") || cs_is_part(told->id, CS_PT_ARRAY)) {
        add_storage(finder, told);
    } else if (cs_is_part(told->id, CS_PT_MIRROR_WITNESS)) {
        struct cs_brief_item item = item_of(finder, CS_BRIEF_WITNESS, told);
        item.name = text_of(finder, CS_T_DIAGRAM_MIRROR_WITNESS);
        (void)add(finder, told->id, item, nullptr);
    } else if (cs_is_part(told->id, CS_PT_SWITCH)) {
        const struct cs_brief_item item = item_of(finder, CS_BRIEF_SWITCHES, told);
        (void)add(finder, told->id, item, nullptr);
    }
}

/* A share is one box with its computer. */
static void add_witness(struct finder *finder, const struct cs_brief_machine *witness)
{
    const struct cs_story *story = finder->story;
    const char *id = witness->told->id;
    const char *computer = cs_brief_linked(story, id, "stored-on");
    struct cs_brief_item item = item_of(finder, CS_BRIEF_WITNESS, witness->told);
    item.name = witness->name;
    item.what = !cs_is_part(computer, CS_PT_COMPUTER)
                    ? witness->purpose
                    : CS_FILLED(story->arena, story->language, CS_T_DIAGRAM_SHARE_ON,
                                {"name", cs_story_name(computer)});
    (void)add(finder, domain_of(finder, id) == nullptr && computer != nullptr ? computer : id, item,
              nullptr);
}

static bool has_only_a_share(const struct finder *finder, const struct cs_brief_machine *server)
{
    const struct cs_record *link = cs_next_link(finder->story, nullptr, nullptr, "stored-on",
                                                server->told->id);
    return link != nullptr && cs_is_part(link->subject, CS_PT_RESOURCE) && !server->has_clients;
}

static void add_server(struct finder *finder, const struct cs_brief_machine *server)
{
    const struct cs_language *language = finder->story->language;
    bool is_desk = server->has_clients && server->purpose == nullptr;
    bool is_placed = domain_of(finder, server->told->id) != nullptr;
    finder->has_users_inside = finder->has_users_inside || (is_desk && is_placed);
    finder->has_users_outside = finder->has_users_outside || (is_desk && !is_placed);
    if ((is_desk && !is_placed && server->mark == nullptr) ||
        (server->purpose == nullptr && has_only_a_share(finder, server))) {
        return;
    }
    enum cs_brief_sort sort = is_desk               ? CS_BRIEF_WORKSTATIONS
                              : server->is_recorder ? CS_BRIEF_RECORDERS
                              : server->is_standby  ? CS_BRIEF_STANDBYS
                              : server->purpose == language->texts[CS_T_BRIEF_MOBILE]
                                  ? CS_BRIEF_MOBILE_SERVERS
                                  : CS_BRIEF_SERVERS;
    struct cs_brief_item item = item_of(finder, sort, server->told);
    item.mark = server->mark;
    if (item.mark == nullptr && server->is_in_use) {
        struct cs_brief_mark *mark = CS_NEW(finder->story->arena, struct cs_brief_mark);
        mark->text = language->texts[CS_T_DIAGRAM_IN_USE];
        item.mark = mark;
    }
    bool has_backups = server->purpose == nullptr && !is_desk &&
                       cs_next_link(finder->story, nullptr, nullptr, "backed-up-on",
                                    server->told->id) != nullptr;
    struct entry *entry = add(finder, server->told->id, item,
                              has_backups ? language->texts[CS_T_DIAGRAM_BACKUP] : server->purpose);
    entry->has_operators = entry->has_operators || server->has_operators;
}

/* ---- The texts of a box ---- */

static const char *names_in(const struct finder *finder, const struct entry *entry)
{
    enum { FIRST = 2 };
    bool has_all = entry->count <= MOST_NAMES;
    const char *names = nullptr;
    for (size_t i = 0; i < (has_all ? entry->count : FIRST); i++) {
        names = join(finder, names, ", ", entry->names[i]);
    }
    return has_all ? names
                   : CS_FILLED(finder->story->arena, finder->story->language,
                               CS_T_DIAGRAM_FIRST_OF_MANY, {"names", names});
}

/* In half the width of a page, one word says what one or two machines are. */
static void name_box(const struct finder *finder, struct entry *entry)
{
    static const enum cs_fixed_text kinds[CS_BRIEF_SORTS] = {
        [CS_BRIEF_PLACES] = CS_T_DIAGRAM_PLACES,
        [CS_BRIEF_HOSTS] = CS_T_DIAGRAM_HOSTS,
        [CS_BRIEF_NODES] = CS_T_DIAGRAM_NODES,
        [CS_BRIEF_STORAGE] = CS_T_DIAGRAM_STORAGE,
        [CS_BRIEF_RECORDERS] = CS_T_DIAGRAM_RECORDERS,
        [CS_BRIEF_STANDBYS] = CS_T_DIAGRAM_STANDBYS,
        [CS_BRIEF_MOBILE_SERVERS] = CS_T_DIAGRAM_MOBILE_SERVERS,
        [CS_BRIEF_SERVERS] = CS_T_DIAGRAM_SERVERS,
        [CS_BRIEF_WORKSTATIONS] = CS_T_DIAGRAM_WORKSTATIONS,
        [CS_BRIEF_SWITCHES] = CS_T_DIAGRAM_SWITCHES};
    struct cs_brief_item *item = &entry->item;
    if (item->sort <= CS_BRIEF_NODE || item->sort == CS_BRIEF_WITNESS || item->what != nullptr ||
        (item->sort == CS_BRIEF_STORAGE && entry->count == 1)) {
        return;
    }
    item->name = names_in(finder, entry);
    item->what = counted(finder, kinds[item->sort], entry->count);
    if (entry->has_operators) {
        item->what = entry->count > 2 ? item->what : item->name;
        item->name = text_of(finder, CS_T_DIAGRAM_CONTROL_ROOM);
    } else if (item->sort == CS_BRIEF_SWITCHES && entry->count == 1 &&
               strstr(item->name, item->what) != nullptr) {
        item->what = nullptr;
    } else if (entry->purpose != nullptr && entry->count <= 2 && item->sort == CS_BRIEF_SERVERS) {
        item->what = entry->purpose;
    }
}

/* ---- The tree ---- */

/* Breadth first, and in each frame by sort. */
static struct cs_brief_places put_in_order(const struct finder *finder)
{
    struct cs_arena *arena = finder->story->arena;
    struct cs_brief_places places = {CS_NEW_ARRAY(arena, struct cs_brief_item, finder->count), 1,
                                     finder->has_users_outside || !finder->has_users_inside};
    size_t *was = CS_NEW_ARRAY(arena, size_t, finder->count);
    bool is_anything_elsewhere = false;
    for (size_t i = 1; i < finder->count; i++) {
        is_anything_elsewhere |= finder->list[i].item.parent == finder->elsewhere;
    }
    for (size_t parent = 0; parent < places.count; parent++) {
        const struct cs_brief_item *frame = &places.list[parent];
        for (int sort = 0; frame->sort == CS_BRIEF_FRAME && sort < CS_BRIEF_SORTS; sort++) {
            for (size_t i = 1; i < finder->count; i++) {
                struct cs_brief_item item = finder->list[i].item;
                if (item.parent != was[parent] || (int)item.sort != sort ||
                    (i == finder->elsewhere && !is_anything_elsewhere)) {
                    continue;
                }
                item.parent = parent;
                item.is_main = item.sort == CS_BRIEF_NODE || item.sort == CS_BRIEF_NODES;
                item.top = parent == 0 ? places.count : frame->top;
                item.is_in_dark = frame->is_in_dark ||
                                  (frame->mark != nullptr && frame->mark->whole);
                was[places.count] = i;
                places.list[places.count++] = item;
            }
        }
    }
    for (size_t i = places.count; i-- > 1;) {
        places.list[places.list[i].parent].is_main |= places.list[i].is_main ||
                                                      places.list[i].is_host;
    }
    return places;
}

struct cs_brief_places cs_brief_places(const struct cs_brief_marks *marks,
                                       const struct cs_brief_machines *nodes)
{
    enum { OTHERS = 3 }; /* the picture, the frame for the rest, disks without a system */
    const struct cs_story *story = marks->story;
    struct finder finder = {
        .marks = marks,
        .story = story,
        .nodes = nodes,
        .list = CS_NEW_ARRAY(story->arena, struct entry, story->n_told + OTHERS),
        .count = 1};
    add_frames(&finder);
    for (size_t i = 0; i < nodes->count; i++) {
        struct cs_brief_item item = item_of(&finder, CS_BRIEF_NODE, nodes->list[i].told);
        item.id = nodes->list[i].told->id;
        item.node = &nodes->list[i];
        item.what = item.node->purpose;
        (void)add(&finder, item.id, item, nullptr);
    }
    const struct cs_brief_machines servers = cs_brief_all_servers(marks, nodes);
    for (size_t i = 0; i < servers.count; i++) {
        (servers.list[i].told->is_resource ? add_witness : add_server)(&finder, &servers.list[i]);
    }
    for (size_t i = 0; i < story->n_told; i++) {
        add_entity(&finder, &story->told[i]);
    }
    add_disks(&finder);
    for (size_t i = 0; i < finder.count; i++) {
        name_box(&finder, &finder.list[i]);
    }
    return put_in_order(&finder);
}
