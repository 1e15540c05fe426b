/* The design as a diagram: networks above, nodes with the roles that they own in the beginning,
 * disks below, computers at the foot. */
#include <inttypes.h>
#include <string.h>

#include "reports/language/markup.h"
#include "reports/pictures/svg.h"

enum {
    MOST_NODES = 16, /* the table has those of larger clusters */
    MOST_NETWORKS = 12,
    MARGIN = 12,
    NAMES = 150, /* the column of the networks' names */
    NODE_WIDTH = 200,
    NODE_GAP = 28,
    NETWORK_HEIGHT = 30,
    CHIP_HEIGHT = 24,
    BOX_WIDTH = 150,
    BOX_HEIGHT = 40,
    LETTER = 7 /* how wide a letter is, about */
};

struct diagram {
    struct cs_text *out;
    const struct cs_story *story;
    const struct cs_language *language;
    const struct cs_told *nodes[MOST_NODES];
    const struct cs_told *networks[MOST_NETWORKS];
    size_t n_nodes, n_networks;
    int width, y;
};

static bool is_type(const struct cs_told *told, const char *type)
{
    return strcmp(told->type, type) == 0 && !told->is_resource;
}

/* ---- What belongs together ---- */

static bool is_linked(const struct cs_story *story, const char *subject, const char *what,
                      const char *object)
{
    for (uint64_t seq = 1; seq < story->first; seq++) {
        const struct cs_record *record = cs_trace_find(story->trace, seq);
        if (record != NULL && record->kind == CS_KIND_LINK && strcmp(record->what, what) == 0 &&
            strcmp(record->subject, subject) == 0 && strcmp(record->object, object) == 0) {
            return true;
        }
    }
    return false;
}

/* True when an interface of the node is on the network. */
static bool is_on(const struct cs_story *story, const struct cs_told *node,
                  const struct cs_told *network)
{
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (is_type(told, "interface") && told->container != NULL &&
            strcmp(told->container, node->id) == 0 &&
            is_linked(story, told->id, "on", network->id)) {
            return true;
        }
    }
    return false;
}

/* Who owns the role when the run begins. */
static const char *first_owner(const struct cs_story *story, const char *group)
{
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_OWNER && strcmp(record->subject, group) == 0) {
            return record->to;
        }
        if (record->t_us > 0) {
            break;
        }
    }
    return NULL;
}

/* The resource that stands for the disk; NULL when none does. */
static const struct cs_told *resource_of(const struct cs_story *story, const struct cs_told *disk)
{
    for (size_t i = 0; i < story->n_told; i++) {
        if (story->told[i].is_resource && is_linked(story, story->told[i].id, "holds", disk->id)) {
            return &story->told[i];
        }
    }
    return NULL;
}

static bool is_witness(const struct cs_story *story, const struct cs_told *resource)
{
    const struct cs_record *set = cs_story_set(story, resource->id, "IsWitness", 0);
    return set != NULL && set->value == 1;
}

/* ---- Lines, boxes and texts ---- */

static void line(const struct diagram *diagram, const char *class, int x1, int y1, int x2, int y2)
{
    cs_text_printf(diagram->out, "<line class=\"%s\" x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>",
                   class, x1, y1, x2, y2);
}

static void box(const struct diagram *diagram, const char *class, int x, int y, int width,
                int height)
{
    cs_text_printf(diagram->out,
                   "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"4\"/>",
                   class, x, y, width, height);
}

static void dot(const struct diagram *diagram, int x, int y)
{
    cs_text_printf(diagram->out, "<circle class=\"joint\" cx=\"%d\" cy=\"%d\" r=\"3.5\"/>", x, y);
}

/* Adds as much of the text as `width` has room for; all of it is its title. */
static void text(const struct diagram *diagram, const char *class, int x, int y, int width,
                 const char *string)
{
    struct cs_text clean = {0};
    struct cs_text shown = {0};
    cs_paper_clean_for_file(&clean, string);
    const char *bytes = clean.bytes == NULL ? "" : clean.bytes;
    int room = width / LETTER;
    bool whole = (int)cs_paper_columns(bytes) <= room;
    for (size_t at = 0; at < clean.length;) {
        size_t step = cs_utf8_length(bytes + at, clean.length - at);
        cs_text_add(&shown, bytes + at, step);
        if (!whole && (int)cs_paper_columns(shown.bytes) >= room - 1) {
            cs_text_puts(&shown, "…");
            break;
        }
        at += step;
    }
    cs_text_printf(diagram->out, "<text class=\"%s\" x=\"%d\" y=\"%d\">", class, x, y);
    if (!whole) {
        cs_text_puts(diagram->out, "<title>");
        cs_markup(diagram->out, bytes);
        cs_text_puts(diagram->out, "</title>");
    }
    cs_markup(diagram->out, shown.bytes);
    cs_text_puts(diagram->out, "</text>");
    cs_text_free(&clean);
    cs_text_free(&shown);
}

/* ---- The parts ---- */

static int x_of(size_t node)
{
    return MARGIN + NAMES + (int)node * (NODE_WIDTH + NODE_GAP);
}

/* Where the cable to the network leaves the node. */
static int x_of_cable(const struct diagram *diagram, size_t node, size_t network)
{
    return x_of(node) + (int)(network + 1) * NODE_WIDTH / (int)(diagram->n_networks + 1);
}

static void draw_networks(struct diagram *diagram)
{
    int below = diagram->y + (int)diagram->n_networks * NETWORK_HEIGHT + 14;
    for (size_t i = 0; i < diagram->n_networks; i++) {
        int y = diagram->y + (int)i * NETWORK_HEIGHT + 8;
        text(diagram, "start", MARGIN, y + 4, NAMES - 10, diagram->networks[i]->name);
        line(diagram, "network", MARGIN + NAMES, y, diagram->width - MARGIN, y);
        for (size_t node = 0; node < diagram->n_nodes; node++) {
            if (is_on(diagram->story, diagram->nodes[node], diagram->networks[i])) {
                int x = x_of_cable(diagram, node, i);
                line(diagram, "cable", x, y, x, below);
                dot(diagram, x, y);
            }
        }
    }
    diagram->y = below;
}

static int draw_roles(const struct diagram *diagram, size_t node)
{
    int y = diagram->y + 34;
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *told = &diagram->story->told[i];
        const char *owner = is_type(told, "group") ? first_owner(diagram->story, told->id) : NULL;
        if (owner == NULL || strcmp(owner, diagram->nodes[node]->id) != 0) {
            continue;
        }
        box(diagram, told->is_core_group ? "chip own" : "chip", x_of(node) + 8, y, NODE_WIDTH - 16,
            CHIP_HEIGHT - 4);
        text(diagram, told->is_core_group ? "small" : "small bold", x_of(node) + NODE_WIDTH / 2,
             y + 14, NODE_WIDTH - 20, told->name);
        y += CHIP_HEIGHT;
    }
    return y + 6;
}

static void draw_nodes(struct diagram *diagram)
{
    int bottom = diagram->y + 44;
    struct cs_text above = {0};
    struct cs_text *out = diagram->out;
    diagram->out = &above;
    for (size_t i = 0; i < diagram->n_nodes; i++) {
        int end = draw_roles(diagram, i);
        bottom = end > bottom ? end : bottom;
        text(diagram, "bold", x_of(i) + NODE_WIDTH / 2, diagram->y + 21, NODE_WIDTH - 16,
             diagram->nodes[i]->name);
    }
    diagram->out = out;
    for (size_t i = 0; i < diagram->n_nodes; i++) {
        box(diagram, "machine", x_of(i), diagram->y, NODE_WIDTH, bottom - diagram->y);
    }
    if (above.length > 0) {
        cs_text_add(out, above.bytes, above.length);
    }
    cs_text_free(&above);
    diagram->y = bottom;
}

/* The nodes that see the disk, a bit each. */
static uint32_t seen_by(const struct diagram *diagram, const struct cs_told *disk)
{
    uint32_t nodes = 0;
    for (size_t i = 0; i < diagram->n_nodes; i++) {
        if (is_linked(diagram->story, disk->id, "seen-by", diagram->nodes[i]->id)) {
            nodes |= (uint32_t)1 << i;
        }
    }
    return nodes;
}

/* A box of two lines. Boxes stand in rows. */
static void draw_box(struct diagram *diagram, const char *class, int *x, const char *name,
                     const char *below)
{
    if (*x + BOX_WIDTH > diagram->width - MARGIN) {
        *x = MARGIN + NAMES;
        diagram->y += BOX_HEIGHT + 10;
    }
    bool two = below[0] != '\0';
    box(diagram, class, *x, diagram->y, BOX_WIDTH, BOX_HEIGHT);
    text(diagram, "bold", *x + BOX_WIDTH / 2, diagram->y + (two ? 17 : 24), BOX_WIDTH - 10, name);
    if (two) {
        text(diagram, "small soft", *x + BOX_WIDTH / 2, diagram->y + 32, BOX_WIDTH - 10, below);
    }
    *x += BOX_WIDTH + 14;
}

static void draw_disk(struct diagram *diagram, const struct cs_told *disk, int *x)
{
    const struct cs_told *resource = resource_of(diagram->story, disk);
    const char *below = "";
    if (resource != NULL && is_witness(diagram->story, resource)) {
        below = diagram->language->texts[CS_T_A_WITNESS];
    } else if (resource != NULL && resource->container != NULL) {
        below = cs_story_name(resource->container);
    }
    draw_box(diagram, "disk", x, disk->name, below);
}

/* The disks that these nodes see, on one bus. */
static void draw_bus(struct diagram *diagram, uint32_t nodes, int from)
{
    int bus = diagram->y + 16;
    int first = diagram->width;
    int last = 0;
    int x = MARGIN + NAMES;
    const char *target = NULL;
    for (size_t i = 0; i < diagram->n_nodes; i++) {
        if ((nodes >> i & 1) != 0) {
            int at = x_of(i) + NODE_WIDTH / 2;
            line(diagram, "cable", at, from, at, bus);
            dot(diagram, at, bus);
            first = at < first ? at : first;
            last = at > last ? at : last;
        }
    }
    if (nodes != 0) {
        first = first > x + BOX_WIDTH / 2 ? x + BOX_WIDTH / 2 : first;
        line(diagram, "storage", first, bus, last, bus);
    }
    diagram->y = bus + 14;
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *disk = &diagram->story->told[i];
        if (is_type(disk, "disk") && seen_by(diagram, disk) == nodes) {
            if (nodes != 0 && diagram->y == bus + 14 && x <= last) {
                line(diagram, "cable", x + BOX_WIDTH / 2, bus, x + BOX_WIDTH / 2, diagram->y);
            }
            target = target == NULL ? disk->container : target;
            draw_disk(diagram, disk, &x);
        }
    }
    if (target != NULL) {
        text(diagram, "start", MARGIN, bus + 4, NAMES - 10, cs_story_name(target));
    }
    diagram->y += BOX_HEIGHT;
}

static void draw_disks(struct diagram *diagram)
{
    uint32_t drawn[32];
    size_t count = 0;
    int from = diagram->y;
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *disk = &diagram->story->told[i];
        bool is_new = is_type(disk, "disk");
        uint32_t nodes = is_new ? seen_by(diagram, disk) : 0;
        for (size_t j = 0; j < count; j++) {
            is_new = is_new && drawn[j] != nodes;
        }
        if (is_new && count < CS_LEN(drawn)) {
            drawn[count++] = nodes;
            draw_bus(diagram, nodes, from);
        }
    }
}

/* A witness that is no disk. */
static void draw_witness(struct diagram *diagram)
{
    int x = MARGIN + NAMES;
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *told = &diagram->story->told[i];
        if (told->is_resource && is_witness(diagram->story, told) &&
            strcmp(told->type, "Physical Disk") != 0) {
            diagram->y += 18;
            text(diagram, "start", MARGIN, diagram->y + 24, NAMES - 10,
                 diagram->language->texts[CS_T_A_WITNESS]);
            draw_box(diagram, "disk", &x, told->name, told->type);
            diagram->y += BOX_HEIGHT;
        }
    }
}

static void draw_computers(struct diagram *diagram)
{
    int x = MARGIN + NAMES;
    bool any = false;
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *told = &diagram->story->told[i];
        if (is_type(told, "computer")) {
            if (!any) {
                diagram->y += 22;
                text(diagram, "start", MARGIN, diagram->y + 24, NAMES - 10,
                     diagram->language->texts[CS_T_COMPUTERS]);
            }
            any = true;
            draw_box(diagram, "machine other", &x, told->name, "");
        }
    }
    diagram->y += any ? BOX_HEIGHT : 0;
}

static bool collect(struct diagram *diagram)
{
    for (size_t i = 0; i < diagram->story->n_told; i++) {
        const struct cs_told *told = &diagram->story->told[i];
        bool node = is_type(told, "node");
        bool network = is_type(told, "network");
        if ((node && diagram->n_nodes == MOST_NODES) ||
            (network && diagram->n_networks == MOST_NETWORKS)) {
            return false;
        }
        if (node) {
            diagram->nodes[diagram->n_nodes++] = told;
        } else if (network) {
            diagram->networks[diagram->n_networks++] = told;
        }
    }
    return diagram->n_nodes > 0;
}

bool cs_svg_design(struct cs_text *out, const struct cs_report *report, const char *shows)
{
    struct cs_text parts = {0};
    struct diagram diagram = {
        .out = &parts, .story = report->story, .language = report->cover->language, .y = MARGIN};
    if (!collect(&diagram)) {
        return false;
    }
    size_t columns = diagram.n_nodes < 3 ? 3 : diagram.n_nodes;
    diagram.width = x_of(columns) - NODE_GAP + MARGIN;
    draw_networks(&diagram);
    draw_nodes(&diagram);
    draw_disks(&diagram);
    draw_witness(&diagram);
    draw_computers(&diagram);
    cs_text_printf(out, "<svg class=\"design\" viewBox=\"0 0 %d %d\" width=\"%d\" role=\"img\"",
                   diagram.width, diagram.y + MARGIN, diagram.width);
    cs_markup_attribute(out, "aria-label", shows);
    cs_text_puts(out, ">\n");
    cs_text_add(out, parts.bytes, parts.length);
    cs_text_puts(out, "\n</svg>\n");
    cs_text_free(&parts);
    return true;
}
