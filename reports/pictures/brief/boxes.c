#include "reports/pictures/brief/boxes.h"

#include "language/english/common.h"
#include "language/english/pictures.h"

enum {
    PADDING = 45,
    INSIDE = 25, /* above and below the texts of a box */
    GAP = 4 * CS_POINT,
    MARK_WIDTH = 8 * CS_POINT,
    HATCH_STEP = 5 * CS_POINT,
    RADIUS = 3 * CS_POINT,
    ROLE_EDGE = 22,  /* from the edge of its node */
    ROLE_INDENT = 33 /* "Management" has room in the narrowest node */
};

static const struct cs_brief_font names = {78, true};
static const struct cs_brief_font small = {73, false};
static const struct cs_brief_font small_strong = {73, true};

static int most_of(int a, int b)
{
    return a > b ? a : b;
}

/* ---- Parts of boxes ---- */

/* What is in a box is drawn first, to learn its height, and added after its frame. */
static void add_contents(const struct cs_brief *brief, struct cs_text *contents)
{
    cs_text_puts(brief->out, contents->bytes == nullptr ? "" : contents->bytes);
    cs_text_free(contents);
}

/* `edge` is the class of a box that failed, `class` that of another. */
static void draw_frame(const struct cs_brief *brief, const struct cs_brief_box *box,
                       const char *class, const char *edge, bool failed)
{
    cs_brief_rect(brief, failed ? "b-paper" : class, box, RADIUS);
    if (failed) {
        cs_brief_hatch(brief, "b-hatch", box, HATCH_STEP);
        cs_brief_rect(brief, edge, box, RADIUS);
    }
}

/* Texts below each other in a box. */
struct column {
    struct cs_brief brief;
    int x, y, room;
    bool on_hatching;
};

static void add_text(struct column *column, const char *class, const struct cs_brief_font *font,
                     const char *text, const char *title)
{
    const struct cs_brief_paragraph paragraph = {class, font, text, title, column->on_hatching};
    column->y = cs_brief_paragraph(&column->brief, &paragraph, column->x, column->y, column->room);
}

/* "✕ No power", "✓ Took over" */
static void add_signed(struct column *column, const char *text, bool failed)
{
    struct column beside = *column;
    const struct cs_brief_box ground = {column->x - CS_POINT, column->y, MARK_WIDTH, 87};
    if (column->on_hatching) {
        cs_brief_rect(&column->brief, "b-paper", &ground, 0);
    }
    (failed ? cs_brief_cross : cs_brief_tick)(&column->brief, ground.x, column->y + CS_POINT);
    beside.x += MARK_WIDTH;
    beside.room -= MARK_WIDTH;
    add_text(&beside, failed ? "b-missed" : "b-soft", failed ? &small_strong : &small, text,
             nullptr);
    column->y = beside.y;
}

static void add_mark(struct column *column, const struct cs_brief_mark *mark)
{
    if (mark != nullptr && mark->failed) {
        add_signed(column, mark->text, true);
    } else if (mark != nullptr) {
        add_text(column, "b-ink", &small_strong, mark->text, nullptr);
    }
}

static struct column column_in(struct cs_text *out, struct cs_arena *arena,
                               const struct cs_brief_box *box, bool on_hatching)
{
    return (struct column){{out, arena},
                           box->x + PADDING,
                           box->y + INSIDE,
                           box->width - PADDING - CS_POINT,
                           on_hatching};
}

/* ---- Nodes and servers ---- */

/* A role that has left its node, or has gone down with it, is pale. */
static int draw_role(const struct cs_brief *brief, const struct cs_brief_role *role,
                     struct cs_brief_box box, bool node_failed, int inside)
{
    enum { STRIPE = 20 };
    struct cs_text contents = {0};
    bool is_gone = role->place == CS_BRIEF_LEFT || (node_failed && role->mark != nullptr);
    bool failed = !is_gone && role->mark != nullptr && role->mark->failed;
    bool came = !is_gone && !failed && role->place == CS_BRIEF_CAME;
    struct column column = column_in(&contents, brief->arena, &box, failed);
    column.x = box.x + ROLE_INDENT;
    column.y = box.y + inside;
    column.room = box.width - ROLE_INDENT;
    add_text(&column, is_gone ? "b-soft" : "b-ink", &small, role->name,
             role->name == role->whole ? nullptr : role->whole);
    add_mark(&column, is_gone ? nullptr : role->mark);
    box.height = column.y + inside - box.y;
    draw_frame(brief, &box, is_gone ? "b-lost" : came ? "b-moved" : "b-box", "b-over-edge", failed);
    if (came) {
        const struct cs_brief_box stripe = {box.x, box.y, STRIPE, box.height};
        cs_brief_rect(brief, "b-accent", &stripe, 0);
    }
    add_contents(brief, &contents);
    return box.height;
}

int cs_brief_roles_draw(const struct cs_brief *brief, const struct cs_story *story,
                        const struct cs_brief_machine *node, const struct cs_brief_box *box,
                        bool is_dense)
{
    enum { DENSE_GAP = 18, DENSE_INSIDE = 11 };
    bool failed = node->mark != nullptr && node->mark->whole;
    int gap = is_dense ? DENSE_GAP : GAP;
    struct column column = column_in(brief->out, brief->arena, box, failed);
    column.y = box->y;
    for (size_t i = 0; i < node->n_roles; i++) {
        const struct cs_brief_box role = {box->x + ROLE_EDGE, column.y, box->width - 2 * ROLE_EDGE,
                                          0};
        column.y += gap + draw_role(brief, &node->roles[i], role, failed,
                                    is_dense ? DENSE_INSIDE : INSIDE);
    }
    if (node->more_roles > 0) {
        bool computer = cs_is_part(node->told->id, CS_PT_COMPUTER);
        column.y += CS_POINT - gap;
        add_text(&column, "b-soft", &small,
                 cs_brief_more(story, computer ? CS_T_BRIEF_MORE_COMPONENT : CS_T_BRIEF_MORE_ROLE,
                               computer ? CS_T_BRIEF_MORE_COMPONENTS : CS_T_BRIEF_MORE_ROLES,
                               node->more_roles),
                 nullptr);
        column.y += gap;
    }
    return column.y;
}

int cs_brief_roles_width(struct cs_arena *arena, const struct cs_brief_machine *node)
{
    int width = 0;
    for (size_t i = 0; i < node->n_roles; i++) {
        const struct cs_brief_role *role = &node->roles[i];
        width = most_of(width, cs_brief_word_width(arena, &small, role->name));
        if (role->mark != nullptr) {
            width = most_of(width, cs_brief_word_width(arena, &small_strong, role->mark->text) +
                                       (role->mark->failed ? MARK_WIDTH : 0));
        }
    }
    return width == 0 ? 0 : width + ROLE_INDENT + 2 * ROLE_EDGE;
}

static void add_head(struct column *column, const struct cs_story *story,
                     const struct cs_brief_machine *machine)
{
    add_text(column, "b-ink", &names, machine->name, nullptr);
    add_text(column, "b-soft", &small, machine->purpose, nullptr);
    add_mark(column, machine->mark);
    if (machine->took_over && (machine->mark == nullptr || !machine->mark->whole)) {
        add_signed(column, story->language->texts[CS_T_BRIEF_TOOK_OVER], false);
    }
    add_text(column, "b-accent", &small_strong, machine->change, nullptr);
}

int cs_brief_machine_head(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_machine *machine, int width)
{
    struct cs_text trial = {0};
    const struct cs_brief_box box = {0, 0, width, 0};
    struct column column = column_in(&trial, brief->arena, &box, false);
    add_head(&column, story, machine);
    cs_text_free(&trial);
    return column.y;
}

int cs_brief_machine_width(struct cs_arena *arena, const struct cs_brief_machine *machine)
{
    int width = cs_brief_word_width(arena, &names, machine->name);
    if (machine->purpose != nullptr) {
        width = most_of(width, cs_brief_word_width(arena, &small, machine->purpose));
    }
    if (machine->mark != nullptr) {
        width = most_of(width, cs_brief_word_width(arena, &small_strong, machine->mark->text) +
                                   (machine->mark->failed ? MARK_WIDTH : 0));
    }
    return most_of(width + PADDING + 2 * CS_POINT, cs_brief_roles_width(arena, machine));
}

int cs_brief_machine_draw(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_machine *machine, const struct cs_brief_box *box,
                          int head)
{
    struct cs_text contents = {0};
    bool failed = machine->mark != nullptr && machine->mark->whole;
    struct column column = column_in(&contents, brief->arena, box, failed);
    add_head(&column, story, machine);
    const struct cs_brief_box roles = {box->x, most_of(column.y, box->y + head) + GAP, box->width,
                                       0};
    int bottom = machine->n_roles > 0
                     ? cs_brief_roles_draw(&column.brief, story, machine, &roles, false)
                     : roles.y - GAP + INSIDE;
    struct cs_brief_box frame = *box;
    frame.height = most_of(box->height, bottom - box->y);
    draw_frame(brief, &frame, machine->change != nullptr ? "b-changed" : "b-box", "b-failed",
               failed);
    add_contents(brief, &contents);
    return frame.height;
}

/* ---- Storage ---- */

/* Disks from left to right, in as many rows as they need. */
struct shelf {
    struct cs_brief brief;
    int left, right;
    int x, y, bottom;
};

static void add_disk(struct shelf *shelf, const char *name, const struct cs_brief_mark *mark,
                     const char *class)
{
    struct cs_text contents = {0};
    bool failed = mark != nullptr && mark->failed;
    int width = most_of(cs_brief_width(&small, name),
                        mark == nullptr ? 0
                                        : cs_brief_width(&small_strong, mark->text) + MARK_WIDTH) +
                PADDING + 2 * CS_POINT;
    if (shelf->x > shelf->left && shelf->x + width > shelf->right) {
        shelf->x = shelf->left;
        shelf->y = shelf->bottom + INSIDE;
    }
    width = width < shelf->right - shelf->x ? width : shelf->right - shelf->x;
    struct cs_brief_box box = {shelf->x, shelf->y, width, 0};
    struct column column = column_in(&contents, shelf->brief.arena, &box, failed);
    add_text(&column, "b-ink", &small, name, nullptr);
    add_mark(&column, mark);
    box.height = column.y + INSIDE - box.y;
    draw_frame(&shelf->brief, &box, class, "b-over-edge", failed);
    add_contents(&shelf->brief, &contents);
    shelf->x += width + GAP;
    shelf->bottom = most_of(shelf->bottom, box.y + box.height);
}

/* Those that failed come first. Returns how many there are. */
static size_t add_disks(struct shelf *shelf, const struct cs_brief_marks *marks)
{
    size_t count = 0;
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < marks->story->n_told; i++) {
            const struct cs_told *told = &marks->story->told[i];
            if (!cs_brief_is(told, "disk")) {
                continue;
            }
            const struct cs_brief_mark *mark = cs_brief_mark_of(marks, told->id);
            if ((mark != nullptr) == (pass == 0) && count++ < CS_BRIEF_MANY) {
                add_disk(shelf, told->name, mark, "b-chip");
            }
        }
    }
    if (count > CS_BRIEF_MANY) {
        add_disk(shelf,
                 cs_brief_more(marks->story, CS_T_BRIEF_MORE_DISK, CS_T_BRIEF_MORE_DISKS,
                               count - CS_BRIEF_MANY),
                 nullptr, "b-chip");
    }
    return count;
}

/* The names of the storage systems, each with what failed in it or in one of its controllers. */
static void add_systems(struct column *column, const struct cs_brief_marks *marks)
{
    size_t count = 0;
    for (size_t i = 0; i < marks->story->n_told; i++) {
        const struct cs_told *told = &marks->story->told[i];
        bool is_system = cs_brief_is(told, "target");
        const struct cs_brief_mark *mark = is_system || cs_brief_is(told, "controller")
                                               ? cs_brief_mark_of(marks, told->id)
                                               : nullptr;
        if (is_system && (count++ < CS_BRIEF_MANY || mark != nullptr)) {
            add_text(column, "b-ink", &names, told->name, nullptr);
        }
        add_mark(column, mark);
    }
    if (count == 0) {
        add_text(column, "b-ink", &names, marks->story->language->texts[CS_T_DISKS], nullptr);
    }
}

/* The arrays of a mirror. */
static void add_arrays(struct shelf *shelf, const struct cs_brief_marks *marks)
{
    for (size_t i = 0; i < marks->story->n_told; i++) {
        const struct cs_told *told = &marks->story->told[i];
        if (cs_is_part(told->id, CS_PT_ARRAY)) {
            add_disk(shelf, told->name, cs_brief_mark_of(marks, told->id), "b-box");
        }
    }
    if (shelf->bottom > 0) {
        shelf->x = shelf->left;
        shelf->y = shelf->bottom + INSIDE;
    }
}

/* Whether there is a storage system, and none works. */
static bool has_all_failed(const struct cs_brief_marks *marks)
{
    size_t count = 0;
    size_t failed = 0;
    for (size_t i = 0; i < marks->story->n_told; i++) {
        const struct cs_told *told = &marks->story->told[i];
        count += cs_brief_is(told, "target");
        failed += cs_brief_is(told, "target") && cs_brief_mark_of(marks, told->id) != nullptr;
    }
    return count > 0 && failed == count;
}

int cs_brief_storage_draw(const struct cs_brief *brief, const struct cs_brief_marks *marks,
                          const struct cs_brief_box *box)
{
    enum { NAMES = 76 * CS_POINT };
    struct cs_text contents = {0};
    bool failed = has_all_failed(marks);
    struct column column = column_in(&contents, brief->arena, box, failed);
    column.room = most_of(NAMES, box->width / 3);
    column.y += GAP;
    int left = column.x + column.room + CS_POINT;
    struct shelf shelf = {column.brief, left, box->x + box->width - GAP, left, box->y + GAP, 0};
    add_arrays(&shelf, marks);
    if (add_disks(&shelf, marks) == 0 && shelf.bottom == 0) {
        return 0;
    }
    add_systems(&column, marks);
    struct cs_brief_box frame = *box;
    frame.height = most_of(box->height, most_of(column.y, shelf.bottom) + GAP - box->y);
    draw_frame(brief, &frame, "b-box", "b-failed", failed);
    add_contents(brief, &contents);
    return frame.height;
}
