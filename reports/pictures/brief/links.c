/* The networks between the places of a design: see links.h. */
#include "reports/pictures/brief/links.h"

#include <string.h>

#include "language/english/diagram.h"
#include "outcome/lookup.h"
#include "reports/pictures/brief/frames.h"
#include "reports/story/infrastructure.h"

enum {
    EDGE = 7,                   /* half of the thickest line, which would be cut off else */
    FIRST_CABLE = 8 * CS_POINT, /* from the left of a frame */
    CABLES_APART = 35,
    CABLE = 6 * CS_POINT, /* from the last line to the frames */
    DOT = 16,
    MOST_LINES = CS_BRIEF_MANY + 1 /* the cameras' network is not among the others */
};

static const struct cs_brief_font labels = {73, false};
static const struct cs_brief_font failed_labels = {73, true};

/* One line for one or more networks. */
struct line {
    struct cs_brief_network network; /* the first */
    const char *label;
    bool reaches_all;
    int y;
};

struct links {
    const struct cs_brief *brief;
    const struct cs_brief_marks *marks;
    const struct cs_story *story;
    struct cs_brief_places places;
    struct cs_brief_box *boxes;
    size_t n_first, n_top; /* outermost frames: in the first row, and all; they begin at 1 */
    struct line lines[MOST_LINES];
    size_t count;
    int width;
};

/* ---- Which lines there are ---- */

static bool is_routed(const struct links *links, const struct cs_brief_network *network)
{
    return cs_brief_linked(links->story, network->told->id, "routed-to") != nullptr;
}

/* Subnets that are routed to each other share a line; in half the width of a page, all networks
 * that work do. */
static void find_lines(struct links *links, const struct cs_brief_network *networks, size_t count)
{
    const struct cs_story *story = links->story;
    struct line *shared = nullptr;
    struct cs_text names = {0};
    size_t n_shared = 0;
    bool all_routed = true;
    for (size_t i = 0; i < count; i++) {
        const struct cs_brief_network *network = &networks[i];
        bool routed = is_routed(links, network);
        bool shares = network->mark == nullptr && routed;
        if (!shares || shared == nullptr) {
            CS_ASSERT(links->count < MOST_LINES);
            links->lines[links->count++] = (struct line){
                .network = *network,
                .label = network->mark != nullptr ? network->mark->text : network->told->name,
                .reaches_all = shares || (network->has_clients && !routed)};
        }
        if (shares) {
            shared = shared == nullptr ? &links->lines[links->count - 1] : shared;
            cs_text_printf(&names, "%s%s", n_shared++ == 0 ? "" : ", ", network->told->name);
            all_routed = all_routed && routed;
        }
    }
    if (shared != nullptr) {
        shared->label = CS_FILLED(story->arena, story->language,
                                  all_routed ? CS_T_DIAGRAM_ROUTED : CS_T_DIAGRAM_NETWORKS,
                                  {"names", cs_text_keep(story->arena, &names)},
                                  {"count", cs_count_text(story, n_shared)});
    }
    if (shared != nullptr && shared->network.has_clients) { /* users are on the first line */
        const struct line first = *shared;
        memmove(links->lines + 1, links->lines, (size_t)(shared - links->lines) * sizeof first);
        links->lines[0] = first;
    }
}

static void find_all_lines(struct links *links, const struct cs_brief_networks *networks)
{
    const struct cs_story *story = links->story;
    struct cs_brief_network all[MOST_LINES];
    const struct cs_told *cameras = cs_story_entity(
        story, cs_brief_linked(story, story->cluster, "cameras-on"));
    size_t count = 0;
    CS_ASSERT(networks->count < MOST_LINES);
    for (; count < networks->count; count++) {
        all[count] = networks->list[count];
        cameras = all[count].told == cameras ? nullptr : cameras;
    }
    if (cameras != nullptr) {
        all[count++] = (struct cs_brief_network){
            .told = cameras, .mark = cs_brief_mark_of(links->marks, cameras->id)};
    }
    find_lines(links, all, count);
}

/* Whether something in the outermost frame `top` is on the line. */
static bool reaches(const struct links *links, const struct line *line, size_t top)
{
    const struct cs_story *story = links->story;
    const char *network = line->network.told->id;
    bool has_cameras = cs_brief_is_linked(story, story->cluster, "cameras-on", network);
    bool found = line->reaches_all;
    for (size_t i = 1; i < links->places.count && !found; i++) {
        const struct cs_brief_item *item = &links->places.list[i];
        bool records = item->sort == CS_BRIEF_RECORDERS || item->sort == CS_BRIEF_STANDBYS;
        found = item->top == top && ((item->node != nullptr &&
                                      cs_brief_interface(story, item->id, network) != nullptr) ||
                                     (item->sort == CS_BRIEF_STORAGE && line->network.has_disks) ||
                                     (records && has_cameras));
    }
    const char *domain = links->places.list[top].id;
    for (size_t i = 0; i < story->n_told && !found && domain != nullptr; i++) {
        const struct cs_told *told = &story->told[i]; /* also of a node without a box */
        found = cs_brief_is(told, "interface") &&
                cs_brief_is_linked(story, told->id, "on", network) &&
                cs_is_in_domain(story, told->container, domain, links->marks->at);
    }
    return found;
}

/* ---- Cut links ---- */

/* The outermost frame that is this domain; 0: none is. */
static size_t top_with(const struct links *links, const char *domain)
{
    for (size_t i = 1; domain != nullptr && i <= links->n_top; i++) {
        if (cs_same_text(links->places.list[i].id, domain)) {
            return i;
        }
    }
    return 0;
}

/* Whether the frame is cut off from the one before it, or with `from_all` from all others. */
static bool is_cut(const struct links *links, size_t top, bool from_all)
{
    for (size_t i = 0; i < links->marks->states.n_faults; i++) {
        const struct cs_record *cut = cs_brief_cut(links->marks, i);
        size_t one = cut == nullptr ? 0 : top_with(links, cut->subject);
        size_t other = one == 0 ? 0 : top_with(links, cut->object);
        if (from_all ? one == top && cut->object == nullptr
                     : other != 0 && (one > other ? one : other) == top &&
                           (one > other ? other : one) + 1 == top) {
            return true;
        }
    }
    return false;
}

static void draw_cut(const struct links *links, int x, int y)
{
    enum { HALF = 14 * CS_POINT };
    const struct cs_brief_box gap = {x - HALF, y - 12, 2 * HALF, 24};
    cs_brief_rect(links->brief, "b-paper", &gap, 0);
    cs_brief_line(links->brief, "b-broken", x - HALF + 30, y, x + HALF - 3 * CS_POINT, y);
}

/* ---- Drawing ---- */

static int x_of_cable(const struct links *links, size_t top, size_t line)
{
    return links->boxes[top].x + FIRST_CABLE + (int)line * CABLES_APART;
}

/* Whether the frame shares a column with the one before it, and is reached through that. */
static bool is_stacked(const struct links *links, size_t top)
{
    return top > 1 && links->boxes[top].x == links->boxes[top - 1].x &&
           links->boxes[top].x > links->boxes[1].x;
}

/* A label ends before the next cable from a line above it. Returns where its own line is. */
static int draw_label(const struct links *links, const struct line *line, int y)
{
    enum { CROSS = 7 * CS_POINT };
    bool failed = line->network.mark != nullptr;
    int x = x_of_cable(links, 1, links->count);
    int end = links->width;
    for (size_t top = links->n_first; top > 1; top--) {
        for (const struct line *above = links->lines; above < line; above++) {
            end = reaches(links, above, top) ? x_of_cable(links, top, 0) - CS_POINT : end;
        }
    }
    if (failed) {
        cs_brief_cross(links->brief, x - CS_POINT, y + CS_POINT);
        x += CROSS;
    }
    const struct cs_brief_paragraph label = {.class = failed ? "b-missed" : "b-ink",
                                             .font = failed ? &failed_labels : &labels,
                                             .text = line->label};
    return cs_brief_paragraph(links->brief, &label, x, y, end - x) + 2 * CS_POINT;
}

/* Frames below the first row are reached along the left edge, and from each other. Returns where
 * that cable leaves the line; `otherwise` without one. */
static int draw_trunk(const struct links *links, size_t place, int otherwise)
{
    const struct line *line = &links->lines[place];
    int x = EDGE + (int)place * CABLES_APART;
    int bottom = line->y;
    for (size_t top = links->n_top; top > links->n_first; top--) {
        const struct cs_brief_box *box = &links->boxes[top];
        const struct cs_brief_box *before = &links->boxes[top - 1];
        int y = box->y + CABLE + (int)place * CABLES_APART / 2;
        const char *class = is_cut(links, top, true) ? "b-broken" : "b-cable";
        if (reaches(links, line, top) && is_stacked(links, top)) {
            int own = x_of_cable(links, top, place);
            cs_brief_line(links->brief, class, own, before->y + before->height, own, box->y);
        } else if (reaches(links, line, top)) {
            cs_brief_line(links->brief, class, before->y == box->y ? before->x + before->width : x,
                          y, box->x, y);
            bottom = y > bottom ? y : bottom;
        }
    }
    if (bottom == line->y) {
        return otherwise;
    }
    cs_brief_line(links->brief, "b-cable", x, line->y, x, bottom);
    return x;
}

static void draw_line(const struct links *links, size_t place)
{
    const struct line *line = &links->lines[place];
    int left = draw_trunk(links, place, x_of_cable(links, 1, place));
    int right = links->boxes[1].x + links->boxes[1].width;
    for (size_t top = 1; top <= links->n_first; top++) {
        if (reaches(links, line, top)) {
            right = links->boxes[top].x + links->boxes[top].width;
        }
    }
    bool is_thick = line->reaches_all || line->network.has_disks;
    cs_brief_line(links->brief,
                  line->network.mark != nullptr ? "b-broken"
                  : is_thick                    ? "b-network"
                                                : "b-cable",
                  place == 0 ? 0 : left, line->y, right, line->y);
    for (size_t top = 1; top <= links->n_first; top++) {
        int x = x_of_cable(links, top, place);
        const struct cs_brief_box dot = {x - DOT, line->y - DOT, 2 * DOT, 2 * DOT};
        if (reaches(links, line, top)) {
            cs_brief_line(links->brief, is_cut(links, top, true) ? "b-broken" : "b-cable", x,
                          line->y, x, links->boxes[top].y);
            cs_brief_rect(links->brief, "b-bar", &dot, DOT);
        }
        if (x < right && is_cut(links, top, false)) {
            draw_cut(links, links->boxes[top].x - 10 * CS_POINT, line->y);
        }
    }
}

static void lay_out(struct links *links)
{
    while (links->n_top + 1 < links->places.count &&
           links->places.list[links->n_top + 1].parent == 0) {
        links->n_top++;
    }
    links->boxes = cs_brief_frames_lay_out(links->story, &links->places, EDGE,
                                           links->width - 2 * EDGE);
    if (links->boxes[links->n_top - is_stacked(links, links->n_top)].y > 0) {
        int left = EDGE + (int)links->count * CABLES_APART;
        links->boxes = cs_brief_frames_lay_out(links->story, &links->places, left,
                                               links->width - left - EDGE);
    }
    while (links->n_first < links->n_top && links->boxes[links->n_first + 1].y == 0) {
        links->n_first++;
    }
}

int cs_brief_places_draw(const struct cs_brief *brief, const struct cs_brief_marks *marks,
                         const struct cs_brief_machines *nodes,
                         const struct cs_brief_networks *networks, int width)
{
    struct links links = {.brief = brief,
                          .marks = marks,
                          .story = marks->story,
                          .places = cs_brief_places(marks, nodes),
                          .width = width};
    find_all_lines(&links, networks);
    lay_out(&links);
    const struct cs_brief_paragraph users = {
        .class = "b-soft",
        .font = &labels,
        .text = links.places.has_users_outside ? cs_brief_users(marks->story) : nullptr};
    const int below_users = cs_brief_paragraph(brief, &users, 0, 0, width);
    int y = below_users;
    for (size_t i = 0; i < links.count; i++) {
        y = links.lines[i].y = draw_label(&links, &links.lines[i], y + (i == 0 ? 5 : 15));
    }
    if (users.text != nullptr && links.count > 0 && links.lines[0].network.has_clients) {
        int x = x_of_cable(&links, 1, 0);
        cs_brief_line(brief, "b-cable", x, below_users, x, links.lines[0].y);
    }
    for (size_t i = 0; i < links.places.count; i++) {
        links.boxes[i].y += y + CABLE;
    }
    for (size_t i = 0; i < links.count; i++) {
        draw_line(&links, i);
    }
    cs_brief_frames_draw(brief, marks->story, &links.places, links.boxes);
    return links.boxes[0].y + links.boxes[0].height;
}
