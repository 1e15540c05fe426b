/* The titles of columns, with the synonyms that spreadsheets and Milestone's tools use. */
#include "import/recorders/titles.h"

#include <string.h>

#include "sim/base/caseless.h"
#include "sim/base/text.h"

#define OF_RECORDERS                                                                               \
    "recorder recordername recorders recordingserver recordingservername recordingservers "        \
    "recserver nvr nvrname rekorder aufzeichnungsserver enregistreur grabador "

/* Each column takes the title that comes first in its list, and that no earlier column took. */
static const struct {
    const char *title, *words;
} columns[CS_LIST_COLUMNS] = {
    [CS_LIST_RECORDER] = {"Recorder",
                          OF_RECORDERS "server servername servers hostname computer "
                                       "computername machine serveur servidor name host "},
    [CS_LIST_ROOM] = {"Room", "room serverroom roomname raum serverraum salle sala datacenter "
                              "datacentre building gebäude bâtiment edificio location "},
    [CS_LIST_SITE] = {"Site", "site sitename standort sitio branch shop store filiale campus "
                              "building gebäude bâtiment edificio location "},
    [CS_LIST_AREA] = {"Area", "area cameraarea zone coverage bereich zona "},
    [CS_LIST_HOT_STANDBY] = {"Hot standby", "hotstandby hotstandbyserver hotspare hotfailover "},
    [CS_LIST_PRIMARY] = {"Primary group", "primarygroup primaryfailovergroup group1 "
                                          "failovergroup1 primäregruppe "},
    [CS_LIST_SECONDARY] = {"Secondary group", "secondarygroup secondaryfailovergroup group2 "
                                              "failovergroup2 sekundäregruppe "},
    [CS_LIST_CAMERAS] = {"Cameras",
                         "cameras cameracount numberofcameras noofcameras nocameras numcameras "
                         "ofcameras totalcameras camerastotal cameraqty cams noofcams numberofcams "
                         "camcount ofcams channels kameras "
                         "anzahlkameras kameraanzahl caméras nombredecaméras cámaras "},
    [CS_LIST_ROLE] = {"Role", "role serverrole servertype type kind function purpose rolle "
                              "funktion typ fonction rôle función rol "},
    [CS_LIST_GROUP] = {"Group", "failovergroup memberof group gruppe "},
    [CS_LIST_STANDBY] = {"Standby",
                         "standby standbyserver failoverserver failover failoverrecorder "
                         "failoverrecordingserver coldstandby ausfallserver "},
    [CS_LIST_USERS] = {"Standby for", "standbyfor failoverfor hotstandbyfor standsinfor sparefor "
                                      "backupfor protects "},
    [CS_LIST_CAMERA] = {"Camera", "channel hardwarename hardwareid cameraname cameraid camera "},
    [CS_LIST_ENABLED] = {"Enabled", "enabled "},
    [CS_LIST_DEVICE_TYPE] = {"DeviceType", "devicetype "},
};

const char *cs_list_title(enum cs_list_column column)
{
    return columns[column].title;
}

int cs_word_among(const char *text, const char *words)
{
    char word[CS_SHEET_CELL_BYTES + 2];
    size_t length = 0;
    for (; *text != '\0' && *text != '(' && length < CS_SHEET_CELL_BYTES; text++) {
        const char c = cs_ascii_lower(*text);
        word[length] = c;
        length += (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (unsigned char)c > 0x7F;
    }
    word[length++] = ' ';
    for (int place = 0; *words != '\0'; place++, words = strchr(words, ' ') + 1) {
        if (strncmp(words, word, length) == 0) {
            return place;
        }
    }
    return -1;
}

static int position_of(const struct cs_sheet_row *row, const char *words, const bool *is_taken)
{
    int found = -1, best = 0;
    for (size_t i = 0; i < row->count; i++) {
        const int rank = is_taken[i] ? -1 : cs_word_among(row->cells[i], words);
        if (rank >= 0 && (found < 0 || rank < best)) {
            found = (int)i;
            best = rank;
        }
    }
    return found;
}

/* In a list of cameras, the other columns are about the cameras. */
static struct cs_titles titles_in(const struct cs_sheet_row *row)
{
    struct cs_titles it = {.row = *row};
    bool is_taken[CS_SHEET_COLUMNS] = {false};
    int *at = it.positions;
    for (int column = 0; column < CS_LIST_COLUMNS; column++) {
        at[column] = position_of(row, columns[column].words, is_taken);
        if (at[column] >= 0) {
            is_taken[at[column]] = true;
            it.known++;
        }
    }
    const char *recorder = at[CS_LIST_RECORDER] < 0 ? NULL : row->cells[at[CS_LIST_RECORDER]];
    it.lists_cameras = recorder != NULL && at[CS_LIST_CAMERAS] < 0 &&
                       (at[CS_LIST_CAMERA] >= 0 || (cs_same_name(recorder, "RecorderName") &&
                                                    position_of(row, "name ", is_taken) >= 0));
    for (int column = CS_LIST_RECORDER + 1; column < CS_LIST_COLUMNS; column++) {
        const bool is_used = it.lists_cameras ? column > CS_LIST_CAMERA : column < CS_LIST_CAMERA;
        at[column] = is_used ? at[column] : -1;
    }
    const bool names_cameras = it.lists_cameras && cs_word_among(recorder, "name host ") >= 0;
    it.known = recorder == NULL || names_cameras ? 0 : it.known;
    return it;
}

struct search {
    struct cs_arena *arena;
    struct cs_titles best;
    size_t rows, best_filled, most_filled;
};

static bool take_row(void *context, const struct cs_sheet_row *row)
{
    struct search *search = context;
    struct cs_titles it = titles_in(row);
    size_t filled = 0;
    for (size_t i = 0; i < row->count; i++) {
        filled += row->cells[i][0] != '\0';
        if (search->best.nearest == NULL && cs_is_slip(row->cells[i], "Recorder")) {
            search->best.nearest = cs_arena_printf(search->arena, "%s", row->cells[i]);
        }
    }
    /* "Server" alone is as likely a value, unless the table begins with it. */
    const bool is_doubtful = it.known == 1 && filled <= search->most_filled &&
                             search->most_filled > 1 &&
                             cs_word_among(row->cells[it.positions[CS_LIST_RECORDER]],
                                           OF_RECORDERS) < 0;
    const bool follows_heading = it.known == 1 && search->best.known == 1 &&
                                 search->best_filled == 1 && search->most_filled == 1;
    if (!is_doubtful && (it.known > search->best.known || follows_heading)) {
        const char **cells = CS_NEW_ARRAY(search->arena, const char *, row->count);
        for (size_t i = 0; i < row->count; i++) {
            cells[i] = cs_arena_printf(search->arena, "%s", row->cells[i]);
        }
        it.row.cells = cells;
        search->best = it;
        search->best_filled = filled;
    }
    search->most_filled = filled > search->most_filled ? filled : search->most_filled;
    return ++search->rows < CS_TITLE_ROWS;
}

struct cs_titles cs_titles_find(struct cs_arena *arena, struct cs_spreadsheet *file)
{
    const size_t views = cs_spreadsheet_views(file);
    bool *has_titles = CS_NEW_ARRAY(arena, bool, views + 1);
    struct cs_titles best = {0};
    for (size_t view = 0; view < views; view++) {
        struct search search = {.arena = arena};
        const char *wrong = cs_spreadsheet_read(file, view, take_row, &search);
        const bool is_text = cs_spreadsheet_sheet(file, view) == NULL;
        const struct cs_titles *it = &search.best;
        has_titles[view] = it->known > 0 && !is_text;
        if (it->known > best.known || (it->known > 0 && it->known == best.known && is_text &&
                                       it->row.count > best.row.count)) {
            best = *it;
            best.view = view;
        }
        best.nearest = best.nearest != NULL ? best.nearest : it->nearest;
        best.wrong = best.wrong != NULL || is_text ? best.wrong : wrong;
    }
    for (size_t view = 0; view < views; view++) {
        if (has_titles[view] && view != best.view) {
            const char *sheet = cs_spreadsheet_sheet(file, view);
            best.other_sheets = best.other_sheets == NULL
                                    ? sheet
                                    : cs_arena_printf(arena, "%s, %s", best.other_sheets, sheet);
        }
    }
    return best;
}
