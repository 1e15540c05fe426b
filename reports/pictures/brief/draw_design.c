/* The design as a diagram: as it is planned, or at one moment of a run. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/diagram.h"
#include "language/english/infrastructure.h"
#include "language/english/pictures.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"
#include "reports/pictures/brief/boxes.h"
#include "reports/pictures/brief/links.h"
#include "reports/run/summary.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

enum {
    NODE_GAP = 7 * CS_POINT,
    WIDEST_SERVER = 90 * CS_POINT,
    SERVER_GAP = 24,
    EDGE = 6,            /* half of the thickest line, which would be cut off else */
    TOP = 11 * CS_POINT, /* the line that says who the users are */
    NETWORK_HEIGHT = 13 * CS_POINT,
    CABLE = 12 * CS_POINT, /* from a network to a box */
    LABEL_HEIGHT = 10 * CS_POINT
};

static const struct cs_brief_font labels = {76, false};
static const struct cs_brief_font small = {73, false};
static const struct cs_brief_font network_names = {76, true};

/* A vertical line. */
struct cable {
    int x, from, to;
};

struct diagram {
    struct cs_brief brief;
    const struct cs_story *story;
    const struct cs_language *language;
    struct cs_brief_marks marks;
    struct cs_brief_machines nodes, servers;
    struct cs_brief_networks networks;
    size_t n_above;   /* of the networks: they are above the nodes */
    size_t n_below;   /* the others, and the cables to disks without a network */
    size_t columns;   /* of nodes */
    bool has_cameras; /* their network is drawn */
    int width, node_width;
    struct cs_text notes; /* below it: what has no room in it */
    size_t n_notes;       /* that have a number */
    struct cable *cables; /* drawn so far */
    size_t n_cables;
};

static void add_note(struct diagram *diagram, const char *text)
{
    cs_text_printf(&diagram->notes, "%s%s", diagram->notes.length == 0 ? "" : "; ", text);
}

static int x_of(const struct diagram *diagram, size_t node)
{
    return EDGE + (int)node * (diagram->node_width + NODE_GAP);
}

/* ---- Networks ---- */

/* Where the cable to a network leaves the node: below it, the farther down the network is, the
 * farther out, so that as few lines as possible cross. */
static int x_of_cable(const struct diagram *diagram, size_t node, size_t network)
{
    enum { APART = 8 * CS_POINT };
    int middle = x_of(diagram, node) + diagram->node_width / 2;
    if (network < diagram->n_above) {
        return middle + ((int)(2 * network + 1) - (int)diagram->n_above) * APART / 2;
    }
    int steps = diagram->n_below > 1 ? (int)diagram->n_below - 1 : 1;
    int out = (int)(network - diagram->n_above) * diagram->node_width * 3 / 8 / steps;
    return 2 * node + 1 < diagram->columns ? middle - out : middle + out;
}

static void draw_cable(struct diagram *diagram, bool broken, int x, int from, int to)
{
    cs_brief_line(&diagram->brief, broken ? "b-broken" : "b-cable", x, from, x, to);
    diagram->cables[diagram->n_cables++] = (struct cable){x, from, to};
}

/* The part of a line between two cables that has most room. */
static void find_room(const struct diagram *diagram, int y, int *left, int *right)
{
    int end = *right;
    int from = *left;
    int best = 0;
    while (from < end) {
        int next = end;
        for (size_t i = 0; i < diagram->n_cables; i++) {
            const struct cable *cable = &diagram->cables[i];
            if (cable->x > from && cable->x < next && cable->from < y + LABEL_HEIGHT / 2 &&
                cable->to > y - LABEL_HEIGHT / 2) {
                next = cable->x;
            }
        }
        if (next - from > best) {
            best = next - from;
            *left = from;
            *right = next;
        }
        from = next;
    }
}

/* "Public", "Public (2 switches)" */
static const char *name_of(const struct diagram *diagram, const struct cs_told *network)
{
    const struct cs_story *story = diagram->story;
    size_t count = 0;
    for (size_t i = 0; i < story->n_told; i++) {
        count += cs_is_part(story->told[i].id, CS_PT_SWITCH) &&
                 cs_same_text(story->told[i].container, network->id);
    }
    return count < 2 ? network->name
                     : CS_FILLED(story->arena, diagram->language, CS_T_BRIEF_WITH_SWITCHES,
                                 {"name", network->name}, {"count", cs_count_text(story, count)});
}

/* "Public", "✕ Public failed"; a number where that has no room, which a note explains. */
static void draw_label(struct diagram *diagram, const struct cs_brief_network *network, int left,
                       int right, int y)
{
    enum { PADDING = 3 * CS_POINT, CROSS = 8 * CS_POINT };
    const struct cs_brief *brief = &diagram->brief;
    const struct cs_brief_mark *mark = network->mark;
    find_room(diagram, y, &left, &right);
    int cross = mark == nullptr ? 0 : CROSS;
    const char *text = mark == nullptr ? name_of(diagram, network->told) : mark->text;
    if (mark == nullptr && cs_brief_width(&network_names, text) > right - left - 2 * PADDING) {
        text = network->told->name;
    }
    if (cs_brief_width(&network_names, text) + cross > right - left - 2 * PADDING) {
        const char *number = cs_arena_printf(brief->arena, "(%zu)", ++diagram->n_notes);
        add_note(diagram, cs_arena_printf(brief->arena, "%s %s", number, text));
        text = number;
    }
    int width = cs_brief_width(&network_names, text) + cross;
    int x = (left + right - width) / 2;
    const struct cs_brief_box ground = {x - CS_POINT, y - LABEL_HEIGHT / 2, width + 2 * CS_POINT,
                                        LABEL_HEIGHT};
    cs_brief_rect(brief, "b-paper", &ground, 0);
    if (mark != nullptr) {
        cs_brief_cross(brief, x, y - 32);
    }
    cs_brief_text(brief, mark != nullptr ? "b-missed" : "b-ink", &network_names, CS_BRIEF_MIDDLE,
                  x + (width + cross) / 2, y + 28, text, nullptr);
}

/* True where a cable of the node is pulled, or its way to a disk is interrupted. */
static bool is_broken(const struct diagram *diagram, const char *node, const char *interface,
                      bool to_disks)
{
    bool broken = false;
    for (size_t i = 0; i < diagram->marks.states.n_faults && !broken; i++) {
        const struct cs_lasting_fault *fault = &diagram->marks.states.faults[i];
        broken = cs_fault_lasts_at(fault, diagram->marks.at) &&
                 (cs_same_text(fault->source, interface) ||
                  (to_disks && strcmp(fault->id, node) == 0 &&
                   cs_is_part(fault->source, CS_PT_DISK)));
    }
    return broken;
}

/* From the network to the nodes, whose edge is at `edge`. */
static void draw_node_cables(struct diagram *diagram, size_t place, int y, int edge)
{
    const char *network = diagram->networks.list[place].told->id;
    for (size_t i = 0; i < diagram->nodes.count; i++) {
        const char *node = diagram->nodes.list[i].told->id;
        const char *interface = cs_brief_interface(diagram->story, node, network);
        if (cs_is_part(node, CS_PT_COMPUTER) && place == 0) {
            draw_cable(diagram, false, x_of_cable(diagram, i, place), y, edge);
        } else if (interface != nullptr) {
            draw_cable(diagram,
                       is_broken(diagram, node, interface, diagram->networks.list[place].has_disks),
                       x_of_cable(diagram, i, place), y < edge ? y : edge, y < edge ? edge : y);
        }
    }
}

static void draw_line(const struct diagram *diagram, const struct cs_brief_network *network,
                      int left, int right, int y)
{
    bool broken = network->mark != nullptr;
    bool thick = network->has_clients || network->has_disks;
    cs_brief_line(&diagram->brief,
                  broken  ? "b-broken"
                  : thick ? "b-network"
                          : "b-cable",
                  left, y, right, y);
}

/* ---- Above the nodes ---- */

/* Draws machines beside each other, all as high as the highest, and at least `height`. Returns
 * their height. */
static int draw_row(const struct diagram *diagram, const struct cs_brief_machines *machines, int y,
                    int width, int height)
{
    struct cs_text trial = {0};
    int head = 0;
    for (size_t i = 0; i < machines->count; i++) {
        int own = cs_brief_machine_head(&diagram->brief, diagram->story, &machines->list[i], width);
        head = own > head ? own : head;
    }
    for (int pass = 0; pass < 2; pass++) { /* the first finds the height */
        const struct cs_brief brief = {pass == 0 ? &trial : diagram->brief.out,
                                       diagram->brief.arena};
        for (size_t i = 0; i < machines->count; i++) {
            const struct cs_brief_box box = {EDGE + (int)i * (width + NODE_GAP), y, width, height};
            height = cs_brief_machine_draw(&brief, diagram->story, &machines->list[i], &box, head);
        }
    }
    cs_text_free(&trial);
    return height;
}

/* From the first to the last node that is on the network. False, and nothing is set, if all or none
 * of the nodes are. */
static bool find_span(const struct diagram *diagram, size_t place, int *left, int *right)
{
    size_t first = 0;
    size_t last = 0;
    size_t count = 0;
    for (size_t i = 0; i < diagram->nodes.count; i++) {
        if (cs_brief_interface(diagram->story, diagram->nodes.list[i].told->id,
                               diagram->networks.list[place].told->id) != nullptr) {
            first = count++ == 0 ? i : first;
            last = i;
        }
    }
    if (count == 0 || count == diagram->nodes.count) {
        return false;
    }
    *left = x_of(diagram, first);
    *right = x_of(diagram, last) + diagram->node_width;
    return true;
}

/* Whether the clients' networks are subnets with nodes of their own, and routed to each other. */
static bool has_subnets(const struct diagram *diagram)
{
    int left = 0;
    int right = 0;
    for (size_t i = 0; i < diagram->n_above; i++) {
        if (!find_span(diagram, i, &left, &right) ||
            cs_brief_linked(diagram->story, diagram->networks.list[i].told->id, "routed-to") ==
                nullptr) {
            return false;
        }
    }
    return diagram->n_above > 1;
}

/* The networks that clients use. Users and servers are on the line at `line`: the first network, or
 * the routers between subnets. Returns where the nodes begin. */
static int draw_client_networks(struct diagram *diagram, int line)
{
    enum { UPLINK = 3 * CS_POINT };
    bool routed = has_subnets(diagram);
    int first = routed ? line + NETWORK_HEIGHT : line;
    int nodes = first + ((int)diagram->n_above - 1) * NETWORK_HEIGHT + CABLE;
    for (size_t i = 0; i < diagram->n_above; i++) {
        draw_node_cables(diagram, i, first + (int)i * NETWORK_HEIGHT, nodes);
    }
    if (routed) {
        cs_brief_line(&diagram->brief, "b-cable", 0, line, diagram->width, line);
    }
    for (size_t i = 0; i < diagram->n_above; i++) {
        const struct cs_brief_network *network = &diagram->networks.list[i];
        int y = first + (int)i * NETWORK_HEIGHT;
        int left = 0;
        int right = diagram->width;
        if (routed || i > 0) {
            (void)find_span(diagram, i, &left, &right);
        }
        if (routed) {
            draw_cable(diagram, false, left + UPLINK, line, y);
        }
        draw_line(diagram, network, left, right, y);
        draw_label(diagram, network, left, right, y);
    }
    return nodes;
}

/* A network of the cameras alone, above the recording servers of a row that begins at `y` or lower.
 * Returns the height that it takes. */
static int draw_cameras(struct diagram *diagram, int y, int width)
{
    const struct cs_story *story = diagram->story;
    const struct cs_told *told = cs_story_entity(
        story, cs_brief_linked(story, story->cluster, "cameras-on"));
    for (size_t i = 0; i < diagram->networks.count; i++) {
        told = diagram->networks.list[i].told == told ? nullptr : told;
    }
    int line = y + LABEL_HEIGHT / 2;
    int left = 0;
    int right = 0;
    for (size_t i = 0; told != nullptr && i < diagram->servers.count; i++) {
        int x = EDGE + (int)i * (width + NODE_GAP);
        if (diagram->servers.list[i].is_recorder || diagram->servers.list[i].is_standby) {
            left = right == 0 ? x : left;
            right = x + width;
            cs_brief_line(&diagram->brief, "b-cable", x + width / 2, line, x + width / 2,
                          line + CABLE);
        }
    }
    if (right == 0) {
        return 0;
    }
    const struct cs_brief_network network = {.told = told,
                                             .mark = cs_brief_mark_of(&diagram->marks, told->id)};
    draw_line(diagram, &network, left, right, line);
    draw_label(diagram, &network, left, right, line);
    diagram->has_cameras = true;
    return line + CABLE - y;
}

/* Of each server, if they stand in a row. */
static int width_in_row(const struct diagram *diagram)
{
    int width = (diagram->width - 2 * EDGE + NODE_GAP) / (int)diagram->servers.count - NODE_GAP;
    return width < WIDEST_SERVER ? width : WIDEST_SERVER;
}

/* The users, the servers in a row, and the networks that clients use.
 * Returns where the nodes begin. */
static int draw_above(struct diagram *diagram)
{
    enum { USERS_X = 20 * CS_POINT };
    int y = TOP;
    int users = USERS_X;
    cs_brief_text(&diagram->brief, "b-soft", &labels, CS_BRIEF_START, 0, 75,
                  cs_brief_users(diagram->story), nullptr);
    int line = TOP + CS_POINT * 9;
    if (diagram->servers.count > 0) {
        int count = (int)diagram->servers.count;
        int width = width_in_row(diagram);
        y += 2 * CS_POINT;
        users = EDGE + width + NODE_GAP / 2;
        /* The cameras' label keeps clear of the users' cable. */
        diagram->cables[diagram->n_cables++] = (struct cable){users, TOP, y + LABEL_HEIGHT};
        y += draw_cameras(diagram, y, width);
        y += draw_row(diagram, &diagram->servers, y, width, 0);
        line += y - TOP;
        for (int i = 0; i < count && diagram->n_above > 0; i++) {
            draw_cable(diagram, false, EDGE + i * (width + NODE_GAP) + width / 2, y, line);
        }
        y += NODE_GAP;
    }
    if (diagram->n_above == 0) {
        return y;
    }
    draw_cable(diagram, false, users, TOP, line);
    return draw_client_networks(diagram, line);
}

/* ---- Nodes ---- */

/* "+ 61 nodes", "+ 36 recording servers (16 unavailable)" */
static const char *others_of(const struct diagram *diagram,
                             const struct cs_brief_machines *machines, enum cs_fixed_text one,
                             enum cs_fixed_text many)
{
    const char *all = cs_brief_more(diagram->story, one, many, machines->more);
    struct cs_arena *arena = diagram->brief.arena;
    return machines->more_failed == 0
               ? all
               : CS_FILLED(arena, diagram->language, CS_T_BRIEF_MORE_FAILED, {"all", all},
                           {"count", cs_arena_printf(arena, "%zu", machines->more_failed)});
}

/* Returns where they end. Those that have no box are counted in one. */
static int draw_nodes(const struct diagram *diagram, int y)
{
    enum { PADDING = 4 * CS_POINT, LEAST = 34 * CS_POINT, WITH_OTHERS = 46 * CS_POINT };
    int least = diagram->nodes.more > 0 ? WITH_OTHERS : LEAST;
    int height = draw_row(diagram, &diagram->nodes, y, diagram->node_width, least);
    if (diagram->nodes.more > 0) {
        const struct cs_brief_box box = {x_of(diagram, diagram->nodes.count), y,
                                         diagram->node_width, height};
        const struct cs_brief_paragraph others = {.class = "b-ink",
                                                  .font = &small,
                                                  .text = others_of(diagram, &diagram->nodes,
                                                                    CS_T_BRIEF_MORE_NODES,
                                                                    CS_T_BRIEF_MORE_NODES)};
        cs_brief_rect(&diagram->brief, "b-chip", &box, 3 * CS_POINT);
        (void)cs_brief_paragraph(&diagram->brief, &others, box.x + PADDING, y + PADDING,
                                 box.width - PADDING);
    }
    return y + height;
}

/* ---- Below the nodes ---- */

/* The cables to disks that no network reaches. */
static void draw_disk_cables(struct diagram *diagram, int from, int to)
{
    for (size_t i = 0; i < diagram->nodes.count; i++) {
        const char *node = diagram->nodes.list[i].told->id;
        bool sees = false;
        for (size_t j = 0; j < diagram->story->n_told; j++) {
            const struct cs_told *disk = &diagram->story->told[j];
            sees = sees || (cs_brief_is(disk, "disk") &&
                            cs_brief_is_linked(diagram->story, disk->id, "seen-by", node));
        }
        if (sees) {
            draw_cable(diagram, is_broken(diagram, node, nullptr, true),
                       x_of_cable(diagram, i, diagram->networks.count), from, to);
        }
    }
}

/* From each network of the disks to the storage. The last network is at `y`. */
static void draw_storage_cables(struct diagram *diagram, int y, int top)
{
    int x = diagram->width * 3 / 4;
    for (size_t i = diagram->networks.count; i > diagram->n_above; i--) {
        if (diagram->networks.list[i - 1].has_disks) {
            draw_cable(diagram, false, x, y, top);
            x += 8 * CS_POINT;
        }
        y -= NETWORK_HEIGHT;
    }
}

/* The networks of the nodes alone and those of the disks; returns where the picture ends. */
static int draw_below(struct diagram *diagram, int nodes)
{
    int y = nodes;
    bool reached = false;
    for (size_t i = diagram->n_above; i < diagram->networks.count; i++) {
        const struct cs_brief_network *network = &diagram->networks.list[i];
        y += i == diagram->n_above ? CABLE : NETWORK_HEIGHT;
        reached = reached || network->has_disks;
        draw_node_cables(diagram, i, y, nodes);
    }
    int top = y + CABLE;
    const struct cs_brief_box box = {EDGE, top, diagram->width - 2 * EDGE, 0};
    int storage = cs_brief_storage_draw(&diagram->brief, &diagram->marks, &box);
    if (storage > 0 && reached) {
        draw_storage_cables(diagram, y, top);
    } else if (storage > 0) {
        draw_disk_cables(diagram, nodes, top);
    }
    int end = nodes;
    y = nodes;
    for (size_t i = diagram->n_above; i < diagram->networks.count; i++) {
        const struct cs_brief_network *network = &diagram->networks.list[i];
        y += i == diagram->n_above ? CABLE : NETWORK_HEIGHT;
        int left = network->has_disks ? 0 : x_of_cable(diagram, 0, i);
        int right = network->has_disks ? diagram->width
                                       : x_of_cable(diagram, diagram->nodes.count - 1, i);
        draw_line(diagram, network, left, right, y);
        draw_label(diagram, network, left, right, y);
        end = y + LABEL_HEIGHT / 2;
    }
    return storage > 0 ? top + storage : end;
}

/* ---- All of it ---- */

/* What has no room in the diagram; returns where that ends. */
static int draw_notes(struct diagram *diagram, int y)
{
    bool record = diagram->servers.more_record;
    if (diagram->servers.more > 0) {
        add_note(diagram, others_of(diagram, &diagram->servers,
                                    record ? CS_T_BRIEF_MORE_RECORDER : CS_T_BRIEF_MORE_SERVER,
                                    record ? CS_T_BRIEF_MORE_RECORDERS : CS_T_BRIEF_MORE_SERVERS));
    }
    if (diagram->networks.more > 0) {
        add_note(diagram, cs_brief_more(diagram->story, CS_T_BRIEF_MORE_NETWORK,
                                        CS_T_BRIEF_MORE_NETWORKS, diagram->networks.more));
    }
    const struct cs_brief_paragraph notes = {
        .class = "b-soft", .font = &small, .text = diagram->notes.bytes};
    if (notes.text != nullptr) {
        y = cs_brief_paragraph(&diagram->brief, &notes, 0, y + 3 * CS_POINT, diagram->width);
    }
    cs_text_free(&diagram->notes);
    return y;
}

/* What has no box and does not work: a switch, the mirror's witness, the cameras' network. */
static void note_failed_parts(struct diagram *diagram)
{
    const struct cs_story *story = diagram->story;
    const char *cameras = diagram->has_cameras
                              ? nullptr
                              : cs_brief_linked(story, story->cluster, "cameras-on");
    struct cs_few_names names = {0};
    for (size_t i = 0; i < diagram->networks.count; i++) {
        cameras = cs_same_text(diagram->networks.list[i].told->id, cameras) ? nullptr : cameras;
    }
    for (size_t i = 0; i < story->n_told; i++) {
        const char *id = story->told[i].id;
        if ((cs_is_part(id, CS_PT_SWITCH) || cs_is_part(id, CS_PT_MIRROR_WITNESS) ||
             cs_same_text(id, cameras)) &&
            cs_brief_mark_of(&diagram->marks, id) != nullptr) {
            struct cs_text who = {0};
            cs_story_who(story, id, &who);
            cs_few_names_add(&names, cs_text_keep(story->arena, &who));
        }
    }
    if (names.count > 0) {
        add_note(diagram, CS_FILLED(story->arena, diagram->language, CS_T_BRIEF_PART_IS,
                                    {"name", diagram->language->texts[CS_T_BRIEF_FAILED]},
                                    {"state", cs_few_names_text(story, &names, ", ")}));
    }
}

/* Where frames have the cables, these are not those of single nodes. */
static void note_cables(struct diagram *diagram)
{
    const struct cs_story *story = diagram->story;
    for (size_t i = 0; i < diagram->nodes.count; i++) {
        const struct cs_told *node = diagram->nodes.list[i].told;
        const struct cs_brief_mark *mark = diagram->nodes.list[i].mark;
        struct cs_few_names lost = {0};
        for (size_t k = 0; k < diagram->networks.count && mark != nullptr && !mark->whole; k++) {
            const struct cs_told *network = diagram->networks.list[k].told;
            const char *interface = cs_brief_interface(story, node->id, network->id);
            if (interface != nullptr && is_broken(diagram, node->id, interface, false)) {
                cs_few_names_add(&lost, network->name);
            }
        }
        if (lost.count > 0) {
            add_note(diagram, CS_FILLED(story->arena, diagram->language, CS_T_DIAGRAM_CABLE_FAILED,
                                        {"name", node->name},
                                        {"network", cs_few_names_text(story, &lost, ", ")}));
        }
    }
}

static int64_t routes_of(const struct cs_story *story, const char *domain)
{
    const struct cs_record *set = cs_story_set(story, domain, "Routes", 0);
    return set == nullptr ? 1 : set->value;
}

static void note_routes(struct diagram *diagram)
{
    const struct cs_story *story = diagram->story;
    const struct cs_story *earlier = diagram->marks.earlier;
    struct cs_few_names names = {0};
    bool is_new = earlier != nullptr;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_is_part(told->id, CS_PT_DOMAIN) && routes_of(story, told->id) > 1) {
            cs_few_names_add(&names, told->name);
            is_new = is_new && routes_of(earlier, told->id) == 1;
        }
    }
    if (names.count > 0) {
        const char *text = CS_FILLED(story->arena, diagram->language, CS_T_DIAGRAM_TWO_ROUTES,
                                     {"names", cs_few_names_text(story, &names, ", ")});
        add_note(diagram, !is_new ? text
                                  : CS_FILLED(story->arena, diagram->language, CS_T_BRIEF_PART_IS,
                                              {"name", diagram->language->texts[CS_T_NEW]},
                                              {"state", text}));
    }
}

/* What "Waiting" means, if a box says it. Returns where that ends. */
static int draw_legend(const struct diagram *diagram, int y)
{
    const char *const *texts = diagram->language->texts;
    const struct cs_brief_paragraph legend = {
        .class = "b-soft", .font = &small, .text = texts[CS_T_DIAGRAM_WAITING_MEANS]};
    for (size_t i = 0; i < diagram->servers.count; i++) {
        const struct cs_brief_mark *mark = diagram->servers.list[i].mark;
        if (mark != nullptr && mark->text == texts[CS_T_DIAGRAM_WAITING]) {
            return cs_brief_paragraph(&diagram->brief, &legend, 0, y + 2 * CS_POINT,
                                      diagram->width);
        }
    }
    return y;
}

static bool has_direct_cable(const struct cs_story *story)
{
    return story->pair != nullptr && cs_pair_setting(story, "SecondHeartbeatNetwork") != 0;
}

/* What has no box: the parts that the earlier design lacks, and a pair's own cable. */
static void note_new_parts(struct diagram *diagram, bool has_places)
{
    const struct cs_story *story = diagram->story;
    struct cs_text names = {0};
    for (size_t i = 0; i < story->n_told && diagram->marks.earlier != nullptr; i++) {
        const struct cs_told *told = &story->told[i];
        bool is_boxed = cs_is_part(told->id, CS_PT_SWITCH) || cs_is_part(told->id, CS_PT_ARRAY) ||
                        cs_is_part(told->id, CS_PT_MIRROR_WITNESS) || cs_brief_is(told, "target");
        if ((cs_brief_is(told, "network") || cs_brief_is(told, "controller") ||
             cs_brief_is(told, "disk") || (is_boxed && !has_places)) &&
            cs_brief_is_new(&diagram->marks, told->id)) {
            cs_text_puts(&names, names.length == 0 ? "" : ", ");
            cs_story_who(story, told->id, &names);
        }
    }
    if (has_direct_cable(story)) {
        const char *cable = diagram->language->texts[CS_T_DIAGRAM_CABLE];
        if (diagram->marks.earlier == nullptr || has_direct_cable(diagram->marks.earlier)) {
            add_note(diagram, cable);
        } else {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", cable);
        }
    }
    if (names.length > 0) {
        add_note(diagram, CS_FILLED(story->arena, diagram->language, CS_T_BRIEF_PART_IS,
                                    {"name", diagram->language->texts[CS_T_NEW]},
                                    {"state", cs_text_keep(story->arena, &names)}));
    }
}

/* A line for each fact about the infrastructure that is not drawn.
 * Returns where they end. */
static int draw_facts(const struct diagram *diagram, int y)
{
    enum { ABOVE = 6 * CS_POINT };
    const int top = y;
    const struct cs_design_facts facts = cs_infrastructure_facts(diagram->story);
    for (size_t i = 0; i < facts.count; i++) {
        enum cs_fixed_text label = facts.list[i].label;
        if (label == CS_T_FACT_MIRROR || label == CS_T_FACT_SWITCHES || label == CS_T_FACT_POOL ||
            (label == CS_T_FACT_CAMERAS && diagram->has_cameras)) {
            continue; /* the drawing has them */
        }
        const struct cs_brief_paragraph line = {
            .class = "b-soft",
            .font = &labels,
            .text = CS_FILLED(diagram->brief.arena, diagram->language, CS_T_BRIEF_PART_IS,
                              {"name", diagram->language->texts[facts.list[i].label]},
                              {"state", facts.list[i].text})};
        y = cs_brief_paragraph(&diagram->brief, &line, 0, y + (y == top ? ABOVE : 0),
                               diagram->width);
    }
    return y;
}

static void lay_out(struct diagram *diagram)
{
    diagram->columns = diagram->nodes.count + (diagram->nodes.more > 0);
    diagram->node_width = (diagram->width - 2 * EDGE + NODE_GAP) / (int)diagram->columns - NODE_GAP;
    while (diagram->n_above < diagram->networks.count &&
           diagram->networks.list[diagram->n_above].has_clients) {
        diagram->n_above++;
    }
    bool reached = diagram->networks.count > 0 &&
                   diagram->networks.list[diagram->networks.count - 1].has_disks;
    diagram->n_below = diagram->networks.count - diagram->n_above + !reached;
    size_t most = (diagram->networks.count + 1) * (diagram->nodes.count + 2) +
                  diagram->servers.count + 3;
    diagram->cables = CS_NEW_ARRAY(diagram->brief.arena, struct cable, most);
}

/* Whether a word has no room in its box, but would have in a frame. */
static bool is_too_narrow(const struct diagram *diagram)
{
    struct cs_arena *arena = diagram->brief.arena;
    int count = (int)diagram->servers.count;
    int of_server = count == 0 ? WIDEST_SERVER : width_in_row(diagram);
    bool is_it = false;
    for (size_t i = 0; i < diagram->nodes.count + diagram->servers.count; i++) {
        bool is_node = i < diagram->nodes.count;
        int width = cs_brief_machine_width(
            arena,
            is_node ? &diagram->nodes.list[i] : &diagram->servers.list[i - diagram->nodes.count]);
        if (width > diagram->width * 7 / 8) {
            return false;
        }
        is_it = is_it || width > (is_node ? diagram->node_width : of_server);
    }
    return is_it;
}

/* Nodes in a row between their networks. Returns where it ends. */
static int draw_plain(struct diagram *diagram)
{
    int top = draw_above(diagram);
    int end = draw_below(diagram, draw_nodes(diagram, top));
    note_failed_parts(diagram);
    return end;
}

/* Frames around their machines. Returns where they end. */
static int draw_places(struct diagram *diagram)
{
    diagram->servers = cs_brief_all_servers(&diagram->marks, &diagram->nodes);
    diagram->has_cameras = true;
    note_cables(diagram);
    note_routes(diagram);
    return cs_brief_places_draw(&diagram->brief, &diagram->marks, &diagram->nodes,
                                &diagram->networks, diagram->width);
}

static bool draw(struct cs_text *out, const struct cs_brief_marks *marks, int width,
                 const char *shows)
{
    struct cs_text parts = {0};
    struct diagram diagram = {.brief = {&parts, marks->story->arena},
                              .story = marks->story,
                              .language = marks->story->language,
                              .marks = *marks,
                              .width = width * CS_POINT};
    diagram.nodes = cs_brief_nodes(marks);
    if (diagram.nodes.count == 0) {
        return false;
    }
    diagram.servers = cs_brief_servers(marks, &diagram.nodes);
    diagram.networks = cs_brief_networks(marks, &diagram.nodes);
    lay_out(&diagram);
    if (marks->story->pair != nullptr) {
        add_note(&diagram, cs_pair_title(marks->story));
    }
    bool has_places = cs_first_of_type(marks->story, CS_PT_DOMAIN) != nullptr ||
                      is_too_narrow(&diagram);
    int end = has_places ? draw_places(&diagram) : draw_plain(&diagram);
    note_new_parts(&diagram, has_places);
    end = draw_facts(&diagram, draw_legend(&diagram, draw_notes(&diagram, end)));
    cs_brief_close(out, &parts, diagram.width, end + EDGE, shows);
    return true;
}

bool cs_svg_design(struct cs_text *out, const struct cs_report *report, const char *shows)
{
    const struct cs_brief_marks marks = {.story = report->story,
                                         .earlier = report->n_others > 0 ? report->others[0]->story
                                                                         : nullptr};
    return draw(out, &marks, CS_BRIEF_WIDTH, shows);
}

bool cs_svg_design_brief(struct cs_text *out, const struct cs_report *report, const char *shows)
{
    const struct cs_summary *summary = cs_summary_make(report);
    const struct cs_brief_marks marks = {
        .story = report->story,
        .states = cs_states_find(report->story, report->outages),
        .at = summary->moment,
        .began = summary->trigger == nullptr ? 0 : summary->trigger->seq};
    return draw(out, &marks, CS_BRIEF_WIDTH, shows);
}
