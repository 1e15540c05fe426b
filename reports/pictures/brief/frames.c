/* Places as nested frames: see frames.h. */
#include "reports/pictures/brief/frames.h"

#include "language/english/pictures.h"
#include "reports/pictures/brief/boxes.h"

enum {
    PADDING = 30, /* beside the texts of a box, and the boxes of a frame */
    INSIDE = 16,  /* above and below texts */
    GAP = 20,     /* between boxes */
    APART = 50,   /* between the outermost frames */
    BETWEEN = 25, /* two texts in a line */
    LINE = 88,
    BASELINE = 70,
    SIGN = 7 * CS_POINT,
    RADIUS = 25,
    HATCH_STEP = 4 * CS_POINT,
    LONGEST_WISH = 95 * CS_POINT,
    FEW_BOXES = 3, /* in a frame that may be narrow */
    UNLIMITED = 1000 * 1000
};

static const struct cs_brief_font titles = {78, true};
static const struct cs_brief_font strong = {73, true};
static const struct cs_brief_font plain = {73, false};

static int most_of(int a, int b)
{
    return a > b ? a : b;
}

static int least_of(int a, int b)
{
    return a < b ? a : b;
}

/* ---- The texts of an item ---- */

/* Texts that follow each other in a line while they have room. */
struct flow {
    struct cs_brief brief;
    int left, room;
    int x, bottom; /* the end of the last line */
    int right;     /* the end of the longest line */
    int longest;   /* the width of the longest word, with its sign */
};

typedef void sign_draw(const struct cs_brief *brief, int x, int y);

static void add_text(struct flow *flow, const char *class, const struct cs_brief_font *font,
                     const char *text, sign_draw *sign)
{
    if (text == nullptr) {
        return;
    }
    int indent = sign == nullptr ? 0 : SIGN;
    int end = flow->left + flow->room;
    int x = flow->x + BETWEEN;
    if (flow->x == flow->left || x + indent + cs_brief_width(font, text) > end) {
        x = flow->left;
        flow->bottom += LINE;
    }
    if (sign != nullptr) {
        sign(&flow->brief, x - CS_POINT, flow->bottom - LINE + 14);
    }
    x += indent;
    const char *lines[CS_BRIEF_MOST_LINES];
    size_t count = cs_brief_wrap(flow->brief.arena, font, text, end - x, lines);
    for (size_t i = 0; i < count; i++) {
        flow->bottom += i == 0 ? 0 : LINE;
        cs_brief_text(&flow->brief, class, font, CS_BRIEF_START, x, flow->bottom - LINE + BASELINE,
                      lines[i], nullptr);
        flow->x = x + cs_brief_width(font, lines[i]);
        flow->right = most_of(flow->right, flow->x);
    }
    flow->longest = most_of(flow->longest,
                            indent + cs_brief_word_width(flow->brief.arena, font, text));
}

/* In a place without power, a cross says enough of all but the nodes. */
static struct flow add_head(const struct cs_brief *brief, const struct cs_story *story,
                            const struct cs_brief_item *item, const struct cs_brief_box *box)
{
    int left = box->x + PADDING;
    struct flow flow = {*brief, left, box->width - PADDING - CS_POINT, left, box->y + INSIDE,
                        left,   0};
    const struct cs_brief_mark *mark = item->mark;
    bool is_short = mark != nullptr && mark->whole && item->is_in_dark && item->node == nullptr;
    bool is_title = item->sort <= CS_BRIEF_NODE && !item->is_host;
    add_text(&flow, "b-ink", is_title ? &titles : &plain, item->name,
             is_short ? cs_brief_cross : nullptr);
    add_text(&flow, "b-soft", &plain, item->what, nullptr);
    if (mark != nullptr && !is_short) {
        add_text(&flow, mark->failed ? "b-missed" : "b-ink", &strong, mark->text,
                 mark->failed ? cs_brief_cross : nullptr);
    }
    if (item->node != nullptr && item->node->took_over && (mark == nullptr || !mark->whole)) {
        add_text(&flow, "b-soft", &plain, story->language->texts[CS_T_BRIEF_TOOK_OVER],
                 cs_brief_tick);
    }
    add_text(&flow, "b-accent", &strong, item->change, nullptr);
    flow.bottom += INSIDE;
    return flow;
}

/* Its texts, and the roles of a node. Returns their height. */
static int add_contents(const struct cs_brief *brief, const struct cs_story *story,
                        const struct cs_brief_item *item, const struct cs_brief_box *box)
{
    int bottom = add_head(brief, story, item, box).bottom;
    if (item->node != nullptr) {
        const struct cs_brief_box roles = {box->x, bottom, box->width, 0};
        bottom = cs_brief_roles_draw(brief, story, item->node, &roles, true);
    }
    return bottom - box->y;
}

/* ---- Widths ---- */

struct size {
    int least, wish;     /* no word is broken; hardly a line is */
    size_t first, count; /* the items in a frame */
    int lines;           /* about how many it has, with all that is in it */
    bool begins_row;
};

struct layout {
    struct cs_brief unseen; /* what is drawn to be measured */
    const struct cs_story *story;
    const struct cs_brief_item *items;
    struct size *sizes;
    struct cs_brief_box *boxes;
    size_t stacked;  /* the outermost frame that stands below the one before it; 0: none */
    bool by_content; /* the outermost frames share the width by what is in them, not evenly */
    bool is_spread;  /* of them, those with much in them are wide, even if that takes a row more */
};

/* Those of the items in it are known. */
static void measure(const struct layout *layout, size_t place)
{
    const struct cs_brief_item *item = &layout->items[place];
    struct size *size = &layout->sizes[place];
    const struct cs_brief_box endless = {0, 0, UNLIMITED, 0};
    const struct flow head = add_head(&layout->unseen, layout->story, item, &endless);
    size->least = most_of(size->least, head.longest + 2 * PADDING);
    if (item->node != nullptr) {
        size->least = most_of(size->least, cs_brief_roles_width(layout->story->arena, item->node));
    }
    int wish = item->node != nullptr ? LONGEST_WISH * 7 / 8
                                     : least_of(head.right + PADDING, LONGEST_WISH);
    size->wish = most_of(most_of(size->wish, size->least), wish);
    struct size *around = &layout->sizes[item->parent];
    around->least = most_of(around->least, size->least + 2 * PADDING);
    around->wish = most_of(around->wish, size->wish + 2 * PADDING);
    size->lines += item->node == nullptr ? 1 : 1 + (int)item->node->n_roles;
    around->lines += size->lines;
    around->first = place;
    around->count++;
}

/* What an item needs to stand beside others. */
static int need_of(const struct layout *layout, size_t place, int room)
{
    const struct cs_brief_item *item = &layout->items[place];
    const struct size *size = &layout->sizes[place];
    if (item->parent != 0) {
        return least_of(size->wish, room);
    }
    int spread = item->is_main ? LONGEST_WISH : size->count > FEW_BOXES ? 3 * LONGEST_WISH / 2 : 0;
    return least_of(most_of(size->least, layout->is_spread ? spread : 0), room);
}

/* Items with nodes get more of the room, and none less than it needs. */
static int width_at(const struct layout *layout, size_t place, int room, int level)
{
    enum { MAIN = 5, OTHER = 2 };
    const struct cs_brief_item *item = &layout->items[place];
    int weight = layout->by_content && item->parent == 0 ? layout->sizes[place].lines
                 : item->is_main                         ? MAIN
                                                         : OTHER;
    return most_of(need_of(layout, place, room), level * weight);
}

static void share_row(const struct layout *layout, size_t first, size_t end,
                      const struct cs_brief_box *row, int gap)
{
    int level = 0;
    for (int step = 1 << 12; step > 0; step /= 2) {
        int sum = -gap;
        for (size_t i = first; i < end; i++) {
            sum += gap + width_at(layout, i, row->width, level + step);
        }
        level += sum <= row->width ? step : 0;
    }
    int x = row->x;
    for (size_t i = first; i < end; i++) {
        layout->boxes[i].x = x;
        layout->boxes[i].width = i + 1 == end ? row->x + row->width - x
                                              : width_at(layout, i, row->width, level);
        x += layout->boxes[i].width + gap;
    }
    layout->sizes[first].begins_row = true;
}

/* Frames and nodes have rows of their own. */
static void set_widths(const struct layout *layout, size_t frame)
{
    int edge = frame == 0 ? 0 : PADDING;
    int gap = frame == 0 ? APART : GAP;
    const struct cs_brief_box row = {layout->boxes[frame].x + edge, 0,
                                     layout->boxes[frame].width - 2 * edge, 0};
    size_t first = layout->sizes[frame].first;
    size_t end = first + layout->sizes[frame].count - (frame == 0 && layout->stacked != 0);
    while (first < end) {
        bool is_large = layout->items[first].sort <= CS_BRIEF_NODE;
        int used = need_of(layout, first, row.width);
        size_t next = first + 1;
        for (; next < end && (layout->items[next].sort <= CS_BRIEF_NODE) == is_large; next++) {
            used += gap + need_of(layout, next, row.width);
            if (used > row.width) {
                break;
            }
        }
        share_row(layout, first, next, &row, gap);
        first = next;
    }
    if (frame == 0 && layout->stacked != 0) {
        layout->boxes[layout->stacked] = layout->boxes[layout->stacked - 1];
    }
}

/* ---- Heights ---- */

/* The items of a row are equally high; their `y` is from the top of the frame. */
static void set_height(const struct layout *layout, size_t place)
{
    struct cs_brief_box *boxes = layout->boxes;
    int gap = place == 0 ? APART : GAP;
    int y = place == 0 ? 0
                       : add_contents(&layout->unseen, layout->story, &layout->items[place],
                                      &boxes[place]);
    size_t first = layout->sizes[place].first;
    size_t end = first + layout->sizes[place].count - (place == 0 && layout->stacked != 0);
    while (first < end) {
        int height = 0;
        size_t next = first;
        do {
            height = most_of(height, boxes[next++].height);
        } while (next < end && !layout->sizes[next].begins_row);
        for (; first < next; first++) {
            boxes[first].y = y;
            boxes[first].height = height;
        }
        y += height + (first < end ? gap : place == 0 ? 0 : PADDING);
    }
    boxes[place].height = y;
}

static bool has_only_witnesses(const struct cs_brief_places *places, size_t frame)
{
    for (size_t i = 1; i < places->count; i++) {
        if (places->list[i].parent == frame && places->list[i].sort != CS_BRIEF_WITNESS) {
            return false;
        }
    }
    return true;
}

/* The last two of the outermost frames share a column if they have nothing but witnesses. */
static size_t find_stacked(const struct cs_brief_places *places)
{
    size_t last = 0;
    while (last + 1 < places->count && places->list[last + 1].parent == 0) {
        last++;
    }
    return last > 2 && !places->list[last].is_host && has_only_witnesses(places, last) &&
                   has_only_witnesses(places, last - 1)
               ? last
               : 0;
}

static void lay_out(const struct layout *layout, size_t count)
{
    for (size_t i = count; i-- > 1;) {
        measure(layout, i);
    }
    struct cs_brief_box *lower = &layout->boxes[layout->stacked];
    if (layout->stacked != 0) {
        struct size *both = &layout->sizes[layout->stacked - 1];
        both->least = most_of(both->least, layout->sizes[layout->stacked].least);
    }
    for (size_t i = 0; i < count; i++) {
        set_widths(layout, i);
    }
    for (size_t i = count; i-- > 1;) {
        set_height(layout, i);
    }
    if (layout->stacked == 0) {
        set_height(layout, 0);
    } else { /* the two are one in their row */
        struct cs_brief_box *upper = lower - 1;
        int own = upper->height;
        upper->height += APART + lower->height;
        set_height(layout, 0);
        lower->y = upper->y + own + APART;
        lower->height = upper->height - own - APART;
        upper->height = own;
    }
    for (size_t i = 1; i < count; i++) {
        layout->boxes[i].y += layout->boxes[layout->items[i].parent].y;
    }
}

/* Its height, and more for each frame that is too narrow for what is in it. */
static int cost_of(const struct layout *layout)
{
    enum { NARROW = 70 * CS_POINT, PENALTY = 30 * CS_POINT };
    int cost = layout->boxes[0].height;
    for (size_t i = 1; i <= layout->sizes[0].count; i++) {
        cost += layout->sizes[i].lines > FEW_BOXES + 1 && layout->boxes[i].width < NARROW ? PENALTY
                                                                                          : 0;
    }
    return cost;
}

/* Even frames side by side look best. Another way is taken if it costs a tenth less. */
struct cs_brief_box *cs_brief_frames_lay_out(const struct cs_story *story,
                                             const struct cs_brief_places *places, int x, int width)
{
    enum { WAYS = 4 };
    struct cs_brief_box *best = nullptr;
    int lowest = 0;
    for (int way = 0; way < WAYS; way++) {
        struct cs_text trial = {0};
        const struct layout layout = {
            .unseen = {&trial, story->arena},
            .story = story,
            .items = places->list,
            .sizes = CS_NEW_ARRAY(story->arena, struct size, places->count),
            .boxes = CS_NEW_ARRAY(story->arena, struct cs_brief_box, places->count),
            .stacked = find_stacked(places),
            .by_content = way % 2 == 1,
            .is_spread = way >= 2};
        layout.boxes[0] = (struct cs_brief_box){x, 0, width, 0};
        lay_out(&layout, places->count);
        cs_text_free(&trial);
        if (best == nullptr || cost_of(&layout) < lowest * 9 / 10) {
            best = layout.boxes;
            lowest = cost_of(&layout);
        }
    }
    return best;
}

/* ---- Drawing ---- */

/* What failed is hatched around its texts. In a hatched frame, the red edge of a box says it. */
static void draw_failed(const struct cs_brief *brief, const struct cs_story *story,
                        const struct cs_brief_item *item, const struct cs_brief_box *box)
{
    cs_brief_rect(brief, "b-paper", box, RADIUS);
    if (!item->is_in_dark || item->sort == CS_BRIEF_FRAME) {
        struct cs_text trial = {0};
        const struct flow head = add_head(&(struct cs_brief){&trial, brief->arena}, story, item,
                                          box);
        const struct cs_brief_box plate = {box->x, box->y,
                                           least_of(head.right + CS_POINT - box->x, box->width),
                                           head.bottom - box->y};
        cs_text_free(&trial);
        cs_brief_hatch(brief, "b-hatch", box, HATCH_STEP);
        cs_brief_rect(brief, "b-paper", &plate, RADIUS);
    }
    cs_brief_rect(brief, item->is_in_dark ? "b-over-edge" : "b-failed", box, RADIUS);
}

void cs_brief_frames_draw(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_places *places, const struct cs_brief_box *boxes)
{
    for (size_t i = 1; i < places->count; i++) {
        const struct cs_brief_item *item = &places->list[i];
        bool is_frame = item->sort == CS_BRIEF_FRAME;
        bool is_domain = is_frame || item->sort == CS_BRIEF_PLACES || item->sort == CS_BRIEF_HOSTS;
        if ((item->mark != nullptr && item->mark->whole) || (is_domain && item->is_in_dark)) {
            draw_failed(brief, story, item, &boxes[i]);
        } else {
            cs_brief_rect(brief,
                          item->change != nullptr ? "b-changed"
                          : item->is_host         ? "b-host"
                          : is_frame              ? "b-place"
                          : item->node != nullptr ? "b-box"
                                                  : "b-part",
                          &boxes[i], RADIUS);
        }
        (void)add_contents(brief, story, item, &boxes[i]);
    }
}
