#include "cli/recorders.h"

#include <string.h>

#include "cli/paths.h"
#include "cli/warnings.h"
#include "import/recorders/recorders.h"
#include "import/spreadsheet/spreadsheet.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/save.h"
#include "sim/base/encoding.h"
#include "sim/base/json_writer.h"

static const char *name_of(const struct cs_recorders_job *job)
{
    return strcmp(job->path, "-") == 0 ? "standard input" : job->path;
}

static int refuse(const struct cs_recorders_job *job, const char *why)
{
    cs_say("%s: %s", name_of(job), why);
    return CS_EXIT_USAGE;
}

int cs_recorders_open(struct cs_arena *arena, struct cs_recorders_job *job, bool *is_table)
{
    struct cs_text bytes = {0};
    struct cs_list_error error = {
        .text = "found more than 256 MB. Remove the columns that aren't needed"};
    const bool fits = cs_file_size(job->path) <= CS_SHEET_FILE_BYTES;
    const int status = fits ? cs_read_input(arena, job->path, &bytes) : CS_EXIT_HELD;
    if (status == CS_EXIT_HELD && fits && bytes.length <= CS_SHEET_FILE_BYTES) {
        job->order.list = cs_recorders_read(arena, bytes.length == 0 ? "" : bytes.bytes,
                                            bytes.length, job->sheet, &error);
    }
    if (job->order.list != nullptr && cs_encoding_is_ambiguous(bytes.bytes, bytes.length)) {
        cs_warnings_add(
            cs_arena_printf(arena,
                            "%s was read as UTF-8, although it is also valid in the encoding that "
                            "--encoding names. If its names look wrong, save it as UTF-8.",
                            name_of(job)));
    }
    cs_text_free(&bytes);
    if (is_table != nullptr) {
        *is_table = error.is_table;
    }
    if (status != CS_EXIT_HELD || job->order.list != nullptr) {
        return status;
    }
    if (error.n_sheets > 1) {
        error.text = cs_arena_printf(arena, "%s. --sheet chooses among the sheets %s", error.text,
                                     cs_diag_list(arena, error.sheets, error.n_sheets));
    }
    return is_table == nullptr || *is_table ? refuse(job, error.text) : CS_EXIT_USAGE;
}

/* ", 2 rooms (North, South)": a slip in a name shows as one place too many. */
static const char *places_of(struct cs_arena *arena, const struct cs_design *design,
                             enum cs_domain_type type, const char *noun)
{
    enum { NAMED_MOST = 6 };
    const char **names = CS_NEW_ARRAY(arena, const char *,
                                      (size_t)design->infrastructure.n_domains + 1);
    size_t count = 0;
    for (int i = 0; i < design->infrastructure.n_domains; i++) {
        names[count] = design->infrastructure.domains[i].name;
        count += design->infrastructure.domains[i].type == type;
    }
    return count == 0 ? ""
           : count > NAMED_MOST
               ? cs_arena_printf(arena, ", %zu %ss", count, noun)
               : cs_arena_printf(arena, ", %zu %s%s (%s)", count, noun, count == 1 ? "" : "s",
                                 cs_diag_list(arena, names, count));
}

static void count(struct cs_arena *arena, struct cs_recorders_job *job,
                  const struct cs_design *design)
{
    for (int i = 0; i < design->n_components; i++) {
        job->recorders += design->components[i].type == CS_C_RECORDING_SERVER;
        job->protected_recorders += design->components[i].type == CS_C_RECORDING_SERVER &&
                                    design->components[i].recorder.n_standbys > 0;
        job->standbys += design->components[i].type == CS_C_FAILOVER_RECORDING_SERVER;
    }
    job->sites = places_of(arena, design, CS_DOMAIN_SITE, "site");
    job->rooms = places_of(arena, design, CS_DOMAIN_ROOM, "room");
    job->cameras = design->xprotect.cameras;
}

static void note_uncounted(struct cs_arena *arena, const struct cs_recorders_job *job,
                           struct cs_text *notes)
{
    const struct cs_recorder_list *list = job->order.list;
    const char **names = CS_NEW_ARRAY(arena, const char *, list->count);
    size_t uncounted = 0;
    bool has_any = false;
    for (const struct cs_listed_server *it = list->servers; it < list->servers + list->count;
         it++) {
        names[uncounted] = it->names[CS_LIST_RECORDER];
        uncounted += !it->is_standby && it->cameras == CS_UNCOUNTED;
        has_any |= it->cameras > 0;
    }
    if (job->cameras == 0 && has_any && uncounted > 0) {
        cs_text_printf(notes, "Results count no cameras until these servers have a number: %s.\n",
                       cs_diag_list(arena, names, uncounted));
    }
}

static void note_unrated(struct cs_arena *arena, const struct cs_design *design,
                         struct cs_text *notes)
{
    const char **names = nullptr;
    size_t count = 0;
    for (const struct cs_component *it = design->components;
         it < design->components + design->n_components; it++) {
        if (it->recorder.cameras > 0 && it->recorder.bit_rate == 0 && it->computer != CS_NONE) {
            CS_APPEND(arena, names, count) = design->computers[it->computer].name;
        }
    }
    if (design->xprotect.has_bit_rates && count > 0) {
        cs_text_printf(notes, "Sizes are undecided until these servers have a bit rate: %s.\n",
                       cs_diag_list(arena, names, count));
    }
}

int cs_recorders_apply(struct cs_arena *arena, struct cs_recorders_job *job,
                       const struct cs_source *source, struct cs_changes changes)
{
    const struct cs_design *design = cs_source_design(arena, source, changes, nullptr);
    if (!design->xprotect.present) {
        return refuse(job, "recording servers require a design with XProtect, such as that of "
                           "clustersim init design --template xprotect");
    }
    struct cs_edit edit;
    struct cs_text notes = {0};
    struct cs_text json = {0};
    cs_text_puts(&notes, job->order.list->notes);
    cs_edit_open(&edit, arena, source, changes, design);
    const char *wrong = cs_edit_recorders(&edit, job->order, &notes);
    cs_tree_save(edit.root, cs_design_schema(arena, source), &json);
    cs_edit_close(&edit);
    job->json = cs_text_keep(arena, &json);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    design = wrong != nullptr
                 ? nullptr
                 : cs_design_read(arena, "", job->json, strlen(job->json), nullptr, &diags);
    if (design != nullptr) {
        count(arena, job, design);
        note_uncounted(arena, job, &notes);
        note_unrated(arena, design, &notes);
    } else if (wrong == nullptr) {
        wrong = cs_arena_printf(arena, "the design can't have these servers. %s: %s",
                                diags.kept[0].path, diags.kept[0].message);
    }
    job->notes = cs_text_keep(arena, &notes);
    return wrong == nullptr ? CS_EXIT_HELD : refuse(job, wrong);
}

/* ---- What was read ---- */

static void add_count(struct cs_text *out, const char *before, int count, const char *noun)
{
    if (count > 0) {
        cs_text_printf(out, "%s%d %s%s", before, count, noun, count == 1 ? "" : "s");
    }
}

static void add_protection(struct cs_text *out, const struct cs_recorders_job *job)
{
    const int others = job->recorders - job->protected_recorders;
    if (job->protected_recorders == 0 || others == 0) {
        cs_text_printf(out, "%s recording server is protected by a standby.\n",
                       job->protected_recorders == 0 ? "No" : "Every");
    } else {
        cs_text_printf(out, "Standbys protect %d of the %d recording servers.\n",
                       job->protected_recorders, job->recorders);
    }
}

static void add_other_sheets(struct cs_arena *arena, struct cs_text *out,
                             const struct cs_recorder_list *list)
{
    const char **others = CS_NEW_ARRAY(arena, const char *, list->n_sheets + 1);
    size_t count = 0;
    for (size_t i = 0; i < list->n_sheets; i++) {
        others[count] = list->sheets[i];
        count += list->sheets[i] != list->sheet;
    }
    if (count > 0) {
        cs_text_printf(out, "The sheet%s %s %s not read. --sheet NAME chooses another.\n",
                       count == 1 ? "" : "s", cs_diag_list(arena, others, count),
                       count == 1 ? "was" : "were");
    }
}

/* Sentences, a line each. */
static char *account_of(struct cs_arena *arena, const struct cs_recorders_job *job)
{
    const struct cs_recorder_list *list = job->order.list;
    struct cs_text out = {0};
    cs_text_printf(&out, "Read %s%s%s. The design has ", cs_path_base(name_of(job)),
                   list->sheet == nullptr ? "" : ", sheet ",
                   list->sheet == nullptr ? "" : list->sheet);
    cs_text_printf(&out, "%d recording server%s", job->recorders, job->recorders == 1 ? "" : "s");
    add_count(&out, " with ", job->cameras, "camera");
    add_count(&out, ", ", job->standbys, "standby");
    cs_text_printf(&out, "%s%s.\n", job->sites, job->rooms);
    add_protection(&out, job);
    add_other_sheets(arena, &out, list);
    if (list->n_ignored > 0) {
        cs_text_printf(&out, "Ignored column%s: %s.\n", list->n_ignored == 1 ? "" : "s",
                       cs_diag_list(arena, list->ignored, list->n_ignored));
    }
    cs_text_puts(&out, job->notes);
    char *text = cs_arena_text(arena, out.bytes, out.length);
    cs_text_free(&out);
    return text;
}

/* Ends the first line, and moves on; NULL after the last. */
static const char *next_line(char **text)
{
    char *line = *text;
    char *end = strchr(line, '\n');
    if (end != nullptr) {
        *end = '\0';
        *text = end + 1;
    }
    return end == nullptr ? nullptr : line;
}

void cs_recorders_tell(struct cs_arena *arena, const struct cs_recorders_job *job,
                       struct cs_paper *paper)
{
    char *text = account_of(arena, job);
    for (const char *line; (line = next_line(&text)) != nullptr;) {
        if (paper == nullptr) {
            cs_say("%s", line);
        } else {
            cs_paper_text(paper, 0, CS_INK_PLAIN, line);
        }
    }
}

void cs_recorders_json(struct cs_arena *arena, const struct cs_recorders_job *job, const char *file,
                       struct cs_text *out)
{
    const struct cs_recorder_list *list = job->order.list;
    char *text = account_of(arena, job);
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "designFile", file);
    cs_json_integer(out, "recorders", job->recorders);
    cs_json_integer(out, "standbys", job->standbys);
    cs_json_integer(out, "cameras", job->cameras);
    cs_json_integer(out, "protectedRecorders", job->protected_recorders);
    cs_json_text(out, "sheet", list->sheet);
    cs_json_texts(out, "sheets", list->sheets, list->n_sheets);
    cs_json_texts(out, "ignoredColumns", list->ignored, list->n_ignored);
    cs_json_begin(out, "notes", "[");
    for (const char *line; (line = next_line(&text)) != nullptr;) {
        cs_json_text(out, nullptr, line);
    }
    cs_text_puts(out, "]}\n");
}
