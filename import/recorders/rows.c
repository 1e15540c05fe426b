/* Turns the rows below the titles into servers. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "import/recorders/reading.h"
#include "import/recorders/recorders.h"
#include "sim/base/caseless.h"

enum { CAMERAS_MOST = 100000, NOTED_ROWS = 3 };

#define TOTALS "total totals grandtotal subtotal sum summe gesamt gesamtsumme zwischensumme totaal "

bool cs_list_refuse(struct cs_list_reading *reading, uint32_t row, enum cs_list_column column,
                    const char *format, ...)
{
    enum { LETTERS = 26 };
    const int *positions = reading->titles.positions;
    const int at = positions[column] >= 0 ? positions[column]
                   : column == CS_LIST_PRIMARY && positions[CS_LIST_GROUP] >= 0
                       ? positions[CS_LIST_GROUP]
                       : positions[CS_LIST_RECORDER];
    const char letters[] = {(char)('A' + at / LETTERS - 1), (char)('A' + at % LETTERS), '\0'};
    char what[4 * CS_SHEET_CELL_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(what, sizeof what, format, arguments);
    va_end(arguments);
    if (reading->wrong == NULL) {
        reading->wrong = cs_arena_printf(reading->arena, "row %u, column %s (%s): %s",
                                         (unsigned)row, letters + (at < LETTERS),
                                         reading->titles.row.cells[at], what);
    }
    return false;
}

struct cs_listed_server *cs_listed_named(const struct cs_recorder_list *list, const char *name)
{
    for (size_t i = 0; i < list->count; i++) {
        if (cs_same_name(list->servers[i].names[CS_LIST_RECORDER], name)) {
            return &list->servers[i];
        }
    }
    return NULL;
}

/* ---- Cells ---- */

/* "" if it has no value. */
static const char *cell_of(const struct cs_list_reading *reading, const struct cs_sheet_row *row,
                           enum cs_list_column column)
{
    static const char *const nothing[] = {"none", "n/a", "keine", "–", "—"};
    const int at = reading->titles.positions[column];
    const char *text = at < 0 || (size_t)at >= row->count ? "" : row->cells[at];
    bool is_empty = text[strspn(text, "-:")] == '\0';
    for (size_t i = 0; i < CS_LEN(nothing); i++) {
        is_empty = is_empty || cs_same_name(text, nothing[i]);
    }
    return is_empty ? "" : text;
}

static bool has_word(const char *text, const char *word)
{
    while (*text != '\0' && !cs_caseless_begins(text, word)) {
        text++;
    }
    return *text != '\0';
}

static bool is_no(const char *text)
{
    return cs_word_among(text, "no false 0 nein falsch non faux falso na kein keiner ohne aucun "
                               "nofailover nostandby notrequired notneeded tbd tbc todo planned "
                               "geplant open offen ") >= 0 ||
           strcmp(text, "?") == 0;
}

/* "1200", "1,200", "1.200", "1 200" or "64.0"; CS_UNCOUNTED for anything else. */
static int count_in(const char *text)
{
    static const char digits[] = "0123456789";
    size_t run = strspn(text, digits);
    const bool may_group = run <= 3 && text[0] != '0';
    int64_t count = 0;
    if (run == 0) {
        return CS_UNCOUNTED;
    }
    while (run > 0) {
        for (; run > 0; run--, text++) {
            count = count > CAMERAS_MOST ? count : count * 10 + (*text - '0');
        }
        const bool is_group = may_group && *text != '\0' && strchr(".,' ", *text) != NULL &&
                              strspn(text + 1, digits) == 3;
        run = is_group ? 3 : 0;
        text += is_group;
    }
    text += (*text == '.' || *text == ',') && text[1] == '0' ? 1 + strspn(text + 1, "0") : 0;
    return *text == '\0' && count <= CAMERAS_MOST ? (int)count : CS_UNCOUNTED;
}

/* "Total", "Total: 12 servers" and "Room A total", but not "Total-REC1". */
static bool is_total(const char *text)
{
    char first[CS_SHEET_CELL_BYTES + 1];
    const char *blank = strrchr(text, ' ');
    (void)snprintf(first, sizeof first, "%.*s", (int)strcspn(text, " "), text);
    return cs_word_among(text, TOTALS) >= 0 ||
           (blank != NULL &&
            (cs_word_among(first, TOTALS) >= 0 || cs_word_among(blank, TOTALS) >= 0));
}

/* ---- Rows ---- */

static struct cs_listed_server *add_server(struct cs_list_reading *reading,
                                           const struct cs_sheet_row *row)
{
    struct cs_recorder_list *list = reading->list;
    if (list->count == CS_LISTED_MOST) {
        (void)cs_list_refuse(reading, row->number, CS_LIST_RECORDER,
                             "found more than %d servers, which is all that a design can have",
                             CS_LISTED_MOST);
        return NULL;
    }
    struct cs_listed_server *it = &list->servers[list->count];
    *it = (struct cs_listed_server){.cameras = CS_UNCOUNTED, .row = row->number};
    for (enum cs_list_column column = 0; column <= CS_LIST_STANDBY; column++) {
        const char *text = cell_of(reading, row, column);
        const bool is_name = column < CS_LIST_NAMES || column >= CS_LIST_GROUP;
        const size_t most = column == CS_LIST_AREA ? 2 * CS_LISTED_NAME_BYTES
                                                   : CS_LISTED_NAME_BYTES;
        if (!is_name || text[0] == '\0' || (column >= CS_LIST_HOT_STANDBY && is_no(text))) {
            continue;
        }
        if (strlen(text) > most) {
            (void)cs_list_refuse(reading, row->number, column,
                                 "expected a name of at most %d bytes", (int)most);
            return NULL;
        }
        struct cs_row_extras *extras = &reading->extras[list->count];
        const char **kept = column == CS_LIST_GROUP     ? &extras->group
                            : column == CS_LIST_STANDBY ? &extras->standby
                                                        : &it->names[column];
        *kept = cs_arena_printf(reading->arena, "%s", text);
    }
    list->count++;
    return it;
}

static bool take_camera(struct cs_list_reading *reading, const struct cs_sheet_row *row)
{
    const char *name = cell_of(reading, row, CS_LIST_RECORDER);
    const char *type = cell_of(reading, row, CS_LIST_DEVICE_TYPE);
    if (name[0] == '\0') {
        return cs_list_refuse(reading, row->number, CS_LIST_RECORDER,
                              "found an empty cell, expected the camera's recording server");
    }
    struct cs_listed_server *it = cs_listed_named(reading->list, name);
    if (it == NULL && (it = add_server(reading, row)) != NULL) {
        it->cameras = 0;
        reading->extras[reading->list->count - 1].has_role = true;
    }
    const bool counts = !is_no(cell_of(reading, row, CS_LIST_ENABLED)) &&
                        (type[0] == '\0' || cs_same_name(type, "Camera"));
    reading->uncounted += !counts;
    if (it != NULL) {
        it->cameras += counts;
    }
    return it != NULL;
}

static bool skip(struct cs_list_reading *reading, const struct cs_sheet_row *row)
{
    if (++reading->skipped <= NOTED_ROWS) {
        cs_text_printf(&reading->notes, "Row %u was skipped: it describes no server.\n",
                       (unsigned)row->number);
    }
    return true;
}

/* One without a label must be the sum of the rows above it. */
static bool take_total(struct cs_list_reading *reading, const struct cs_sheet_row *row,
                       bool has_label)
{
    const char *text = cell_of(reading, row, CS_LIST_CAMERAS);
    const int total = count_in(text);
    const bool is_sum = total == reading->cameras || total == reading->since_total;
    const char *name = cell_of(reading, row, CS_LIST_RECORDER);
    const bool is_unusual = name[0] != '\0' && !is_total(name);
    reading->since_total = 0;
    reading->is_below_total = true;
    if (!is_sum && !has_label) {
        return cs_list_refuse(reading, row->number, CS_LIST_RECORDER,
                              "found an empty cell, expected the name of a server");
    }
    if (is_sum && is_unusual) {
        cs_text_printf(&reading->notes, "Row %u was read as a total.\n", (unsigned)row->number);
    }
    if (!is_sum && total != CS_UNCOUNTED) {
        cs_text_printf(&reading->notes,
                       "The total in row %u is %d, but the rows above it have %lld cameras.\n",
                       (unsigned)row->number, total, (long long)reading->cameras);
    }
    return true;
}

static bool has_other_role(const char *role)
{
    static const char *const others[] = {"management", "sql",      "event",  "mobile",
                                         "log ",       "database", "domain", "workstation",
                                         "client",     "witness"};
    bool has = false;
    for (size_t i = 0; i < CS_LEN(others); i++) {
        has = has || has_word(role, others[i]);
    }
    return has && !has_word(role, "record");
}

/* Whether the only cell of a row is a heading or a note. "No failover" must not become a standby.
 */
static bool is_note(const struct cs_list_reading *reading, const char *text)
{
    if (cs_is_named_as_standby(reading->list, text)) {
        return false;
    }
    if (strchr(text, ':') != NULL) {
        return true;
    }
    if (!cs_sounds_like_standby(text)) {
        const bool *has = reading->list->has;
        const bool is_bare = has[CS_LIST_CAMERAS] || has[CS_LIST_ROOM] || has[CS_LIST_SITE] ||
                             has[CS_LIST_ROLE];
        return reading->titles.known > 1 && (strchr(text, ' ') != NULL || reading->is_below_total ||
                                             (is_bare && !cs_is_like_server(text)));
    }
    return !cs_is_like_server(text);
}

static void take_other(struct cs_list_reading *reading, const struct cs_sheet_row *row)
{
    struct cs_recorder_list *list = reading->list;
    struct cs_listed_server it = {0};
    for (enum cs_list_column column = CS_LIST_RECORDER; column <= CS_LIST_SITE; column++) {
        const char *text = cell_of(reading, row, column);
        it.names[column] = text[0] == '\0' || strlen(text) > CS_LISTED_NAME_BYTES
                               ? NULL
                               : cs_arena_printf(reading->arena, "%s", text);
    }
    if (reading->n_others < CS_LISTED_MOST && it.names[CS_LIST_RECORDER] != NULL) {
        reading->others[reading->n_others++] = it.names[CS_LIST_RECORDER];
    }
    const char *role = cell_of(reading, row, CS_LIST_ROLE);
    if (has_word(role, "management") && !has_word(role, "client") &&
        list->n_managers < CS_LEN(list->managers)) {
        list->managers[list->n_managers++] = it;
    }
}

static bool take_server(struct cs_list_reading *reading, const struct cs_sheet_row *row)
{
    const char *name = cell_of(reading, row, CS_LIST_RECORDER);
    const char *role = cell_of(reading, row, CS_LIST_ROLE);
    const char *cameras = cell_of(reading, row, CS_LIST_CAMERAS);
    if (has_other_role(role)) {
        take_other(reading, row);
        return true;
    }
    const struct cs_listed_server *other = cs_listed_named(reading->list, name);
    if (other != NULL) {
        return cs_list_refuse(reading, row->number, CS_LIST_RECORDER,
                              "\"%s\" is also in row %u. Each server needs its own name", name,
                              (unsigned)other->row);
    }
    struct cs_listed_server *it = add_server(reading, row);
    if (it == NULL) {
        return false;
    }
    const char *users = cell_of(reading, row, CS_LIST_USERS);
    const char *users_title = cell_of(reading, &reading->titles.row, CS_LIST_USERS);
    struct cs_row_extras *extras = &reading->extras[reading->list->count - 1];
    it->is_standby = cs_sounds_like_standby(role) || cs_sounds_like_standby(cameras);
    extras->has_role = it->is_standby || cs_caseless_begins(role, "record");
    extras->is_hot = has_word(role, "hot") || has_word(cameras, "hot") ||
                     (users[0] != '\0' && has_word(users_title, "hot"));
    extras->users = users[0] == '\0' ? NULL : cs_arena_printf(reading->arena, "%s", users);
    it->cameras = count_in(cameras);
    if (it->cameras == CS_UNCOUNTED && cameras[0] != '\0' && !cs_sounds_like_standby(cameras)) {
        return cs_list_refuse(reading, row->number, CS_LIST_CAMERAS,
                              "found \"%s\", expected a whole number from 0 to %d", cameras,
                              CAMERAS_MOST);
    }
    reading->is_below_total = false;
    reading->cameras += it->cameras > 0 ? it->cameras : 0;
    reading->since_total += it->cameras > 0 ? it->cameras : 0;
    return true;
}

/* "Branches,,50": a sum that differs from the servers above it by its name and its empty place. */
static bool is_subtotal(const struct cs_list_reading *reading, const struct cs_sheet_row *row)
{
    const struct cs_recorder_list *list = reading->list;
    const char *name = cell_of(reading, row, CS_LIST_RECORDER);
    const int cameras = count_in(cell_of(reading, row, CS_LIST_CAMERAS));
    if (list->count < 2 || cameras <= 0 || cs_is_like_server(name) ||
        (cameras != reading->cameras && cameras != reading->since_total)) {
        return false;
    }
    const char *const *above = list->servers[list->count - 1].names;
    bool differs = cs_is_like_server(above[CS_LIST_RECORDER]);
    for (enum cs_list_column column = CS_LIST_ROOM; column <= CS_LIST_SITE; column++) {
        differs = differs || (above[column] != NULL && cell_of(reading, row, column)[0] == '\0');
    }
    return differs;
}

static bool take_row(void *context, const struct cs_sheet_row *row)
{
    struct cs_list_reading *reading = context;
    const struct cs_titles *titles = &reading->titles;
    const char *name = cell_of(reading, row, CS_LIST_RECORDER);
    if (row->number <= titles->row.number ||
        cs_same_name(name, cell_of(reading, &titles->row, 0))) {
        return true;
    }
    size_t filled = 0, end = 0;
    bool has_total = is_total(name) || is_subtotal(reading, row);
    for (size_t i = 0; i < row->count; i++) {
        filled += row->cells[i][0] != '\0';
        end = row->cells[i][0] != '\0' ? i + 1 : end;
        has_total = has_total || (name[0] == '\0' && is_total(row->cells[i])) ||
                    (i == 0 && cs_word_among(row->cells[i], TOTALS) >= 0);
    }
    if (++reading->rows > CS_LIST_ROWS_MOST) {
        reading->wrong = "found more than 100,000 rows. Use a row for each recording server";
        return false;
    }
    const bool is_remark = name[0] == '\0' ? !titles->lists_cameras || filled == 1
                           : filled == 1   ? is_note(reading, name)
                                           : name[strlen(name) - 1] == ':';
    const bool has_cameras = cell_of(reading, row, CS_LIST_CAMERAS)[0] != '\0';
    if (titles->lists_cameras ? has_total && name[0] == '\0'
                              : has_total || (name[0] == '\0' && has_cameras)) {
        return take_total(reading, row, has_total);
    }
    if (is_remark) {
        return row->cells[end - 1][0] == '-' || skip(reading, row);
    }
    if (end > titles->row.count && reading->list->sheet == NULL) {
        reading->wrong = cs_arena_printf(
            reading->arena,
            "row %u: found %zu cells, expected %zu as in the titles. Put "
            "a cell that contains the separator in quotation marks",
            (unsigned)row->number, end, titles->row.count);
        return false;
    }
    return titles->lists_cameras ? take_camera(reading, row) : take_server(reading, row);
}

/* ---- The table ---- */

static void describe_columns(struct cs_list_reading *reading)
{
    const struct cs_titles *titles = &reading->titles;
    struct cs_recorder_list *list = reading->list;
    const char **ignored = CS_NEW_ARRAY(reading->arena, const char *, titles->row.count);
    for (size_t i = 0; i < titles->row.count; i++) {
        enum cs_list_column column = 0;
        while (column < CS_LIST_COLUMNS && titles->positions[column] != (int)i) {
            column++;
        }
        const char *title = titles->row.cells[i];
        if (column == CS_LIST_COLUMNS) {
            ignored[list->n_ignored] = title;
            list->n_ignored += title[0] != '\0';
            continue;
        }
        list->has[column] = true;
        if (!titles->lists_cameras && column < CS_LIST_ROLE &&
            !cs_caseless_begins(title, cs_list_title(column))) {
            cs_text_printf(&reading->notes, "The column \"%s\" was read as %s.\n", title,
                           cs_list_title(column));
        }
    }
    list->ignored = ignored;
    list->has[CS_LIST_CAMERAS] |= titles->lists_cameras;
    list->names_standbys = list->has[CS_LIST_STANDBY];
    list->has[CS_LIST_HOT_STANDBY] |= list->has[CS_LIST_USERS] || list->names_standbys;
    list->has[CS_LIST_PRIMARY] |= list->has[CS_LIST_GROUP] || list->has[CS_LIST_USERS] ||
                                  list->names_standbys;
    if (titles->other_sheets != NULL) {
        cs_text_printf(&reading->notes, "Only one sheet was read, not %s.\n", titles->other_sheets);
    }
}

static void add_counts(struct cs_list_reading *reading)
{
    if (reading->skipped > NOTED_ROWS) {
        cs_text_printf(&reading->notes, "In all, %zu rows were skipped.\n", reading->skipped);
    }
    for (size_t i = 0; i < reading->n_others; i++) {
        cs_text_printf(&reading->notes, "%s%s%s",
                       i == 0 ? "No recording servers, by their role: " : "", reading->others[i],
                       i + 1 < reading->n_others ? ", " : ".\n");
    }
    if (reading->titles.lists_cameras) {
        cs_text_puts(&reading->notes, "Each row was counted as one camera");
        if (reading->uncounted > 0) {
            cs_text_printf(&reading->notes, ", except %zu of disabled cameras or other devices",
                           reading->uncounted);
        }
        cs_text_puts(&reading->notes, ".\n");
    }
}

static const char *lack_of_titles(struct cs_arena *arena, const struct cs_titles *titles)
{
    if (titles->wrong != NULL) {
        return titles->wrong;
    }
    return titles->nearest != NULL
               ? cs_arena_printf(arena, "found the title \"%s\", expected \"Recorder\"",
                                 titles->nearest)
               : cs_arena_printf(arena,
                                 "found no column \"Recorder\" in the first %d rows. Add a row of "
                                 "titles, such as Recorder, Room, Cameras",
                                 CS_TITLE_ROWS);
}

static void read_rows(struct cs_list_reading *reading, struct cs_spreadsheet *file)
{
    struct cs_arena *arena = reading->arena;
    struct cs_recorder_list *list = reading->list;
    list->servers = CS_NEW_ARRAY(arena, struct cs_listed_server, CS_LISTED_MOST);
    list->sheet = cs_spreadsheet_sheet(file, reading->titles.view);
    reading->extras = CS_NEW_ARRAY(arena, struct cs_row_extras, CS_LISTED_MOST);
    reading->others = CS_NEW_ARRAY(arena, const char *, CS_LISTED_MOST);
    describe_columns(reading);
    const char *wrong = cs_spreadsheet_read(file, reading->titles.view, take_row, reading);
    reading->wrong = reading->wrong != NULL ? reading->wrong : wrong;
    if (list->count == 0) {
        (void)cs_list_refuse(reading, reading->titles.row.number + 1, CS_LIST_RECORDER,
                             "found no server below the titles");
    }
    cs_list_find_standbys(reading);
    add_counts(reading);
    list->notes = cs_text_keep(arena, &reading->notes);
}

const struct cs_recorder_list *cs_recorders_read(struct cs_arena *arena, const char *bytes,
                                                 size_t length, struct cs_list_error *error)
{
    *error = (struct cs_list_error){0};
    struct cs_spreadsheet *file = cs_spreadsheet_open(arena, bytes, length, &error->text);
    if (file == NULL) {
        return NULL;
    }
    struct cs_list_reading reading = {.arena = arena,
                                      .titles = cs_titles_find(arena, file),
                                      .list = CS_NEW(arena, struct cs_recorder_list)};
    error->is_table = reading.titles.known > 0;
    if (error->is_table) {
        read_rows(&reading, file);
    }
    cs_spreadsheet_close(file);
    error->text = !error->is_table ? lack_of_titles(arena, &reading.titles)
                  : reading.wrong != NULL && reading.list->sheet != NULL
                      ? cs_arena_printf(arena, "sheet %s, %s", reading.list->sheet, reading.wrong)
                      : reading.wrong;
    return error->text == NULL ? reading.list : NULL;
}

bool cs_recorders_is_table(const char *bytes, size_t length, bool may_be_faulty)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_list_error error;
    const bool is_table = cs_recorders_read(arena, bytes, length, &error) != NULL ||
                          (may_be_faulty && error.is_table);
    cs_arena_free(arena);
    return is_table;
}
