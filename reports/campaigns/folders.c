/* Results that name files without their folders, for reports that are sent to customers. */
#include "reports/language/folders.h"

#include <string.h>

#include "reports/campaigns/files.h"
#include "reports/campaigns/tell.h"
#include "reports/campaigns/verdicts.h"

/* "a/b.json:12" is "b.json:12"; what a document or an option is the source of stays. */
static const char *source(const char *text)
{
    const char *name = cs_file_name(text);
    const char *json = name == text ? NULL : strstr(name, ".json");
    return json == NULL || strncmp(text, "--", 2) == 0 || strstr(text, "://") != NULL ? text : name;
}

static const struct cs_sizing *clean_sizing(struct cs_arena *arena, const struct cs_sizing *sizing)
{
    struct cs_sizing *clean = CS_NEW(arena, struct cs_sizing);
    const char *name = cs_file_name(sizing->file);
    *clean = *sizing;
    clean->file = name;
    clean->title = cs_same_text(sizing->title, sizing->file) ? name : sizing->title;
    clean->design = cs_same_text(sizing->design, sizing->file) ? name : sizing->design;
    clean->command = cs_command_without_folders(arena, sizing->command);
    clean->review_command = cs_command_without_folders(arena, sizing->review_command);
    clean->processes = CS_NEW_ARRAY(arena, struct cs_sizing_process, sizing->n_processes + 1);
    for (size_t i = 0; i < sizing->n_processes; i++) {
        clean->processes[i] = sizing->processes[i];
        clean->processes[i].source = source(sizing->processes[i].source);
        clean->processes[i].repair_source = source(sizing->processes[i].repair_source);
    }
    clean->worst = CS_NEW_ARRAY(arena, struct cs_sizing_worst, sizing->n_worst + 1);
    for (size_t i = 0; i < sizing->n_worst; i++) {
        clean->worst[i] = sizing->worst[i];
        clean->worst[i].file = cs_file_name(sizing->worst[i].file);
        clean->worst[i].command = cs_command_without_folders(arena, sizing->worst[i].command);
    }
    return clean;
}

/* Whether the design is called by its file's name: "a/guide" of "a/guide.json". */
static bool has_label_of_file(const struct cs_sizing_comparison *comparison, size_t design)
{
    const char *label = cs_file_name(comparison->labels[design]);
    const char *file = cs_file_name(comparison->designs[design]->file);
    size_t length = strlen(label);
    return file != NULL && length > 0 && strncmp(label, file, length) == 0 &&
           (file[length] == '\0' || file[length] == '.');
}

/* Whether customers can tell it from the others by its title. */
static bool has_own_title(const struct cs_sizing_comparison *comparison, size_t design)
{
    const struct cs_sizing *sizing = comparison->designs[design];
    bool own = sizing->title != NULL && sizing->title[0] != '\0' &&
               !cs_same_text(sizing->title, sizing->file);
    for (size_t i = 0; i < comparison->n_designs && own; i++) {
        own = i == design || !has_label_of_file(comparison, i) ||
              !cs_same_text(comparison->designs[i]->title, sizing->title);
    }
    return own;
}

/* Its title, if it is called by its file and customers can tell it from the others by that. */
static const char *find_label(const struct cs_sizing_comparison *comparison, size_t design)
{
    return has_label_of_file(comparison, design) && has_own_title(comparison, design)
               ? comparison->designs[design]->title
               : comparison->labels[design];
}

const struct cs_sizing_comparison *
cs_sizing_with_titles(struct cs_arena *arena, const struct cs_sizing_comparison *comparison)
{
    struct cs_sizing_comparison *titled = CS_NEW(arena, struct cs_sizing_comparison);
    *titled = *comparison;
    titled->labels = CS_NEW_ARRAY(arena, const char *, comparison->n_designs);
    for (size_t i = 0; i < comparison->n_designs; i++) {
        titled->labels[i] = find_label(comparison, i);
    }
    titled->verdicts = cs_lettered_verdicts(arena, cs_languages[0], titled);
    return titled;
}

/* Designs without a title whose files have the same name are told apart by their folders: here by a
 * number. */
static const char *clean_label(struct cs_arena *arena,
                               const struct cs_sizing_comparison *comparison, size_t design)
{
    const char *label = find_label(comparison, design);
    bool has_folder = label == comparison->labels[design] &&
                      has_label_of_file(comparison, design) && strchr(label, '/') != NULL;
    return has_folder ? cs_arena_printf(arena, "%s (%zu)", cs_file_name(label), design + 1) : label;
}

static const struct cs_sizing_comparison *
clean_comparison(struct cs_arena *arena, const struct cs_sizing_comparison *comparison)
{
    struct cs_sizing_comparison *clean = CS_NEW(arena, struct cs_sizing_comparison);
    size_t count = comparison->n_designs;
    *clean = *comparison;
    clean->designs = CS_NEW_ARRAY(arena, const struct cs_sizing *, count);
    clean->labels = CS_NEW_ARRAY(arena, const char *, count);
    for (size_t i = 0; i < count; i++) {
        clean->designs[i] = clean_sizing(arena, comparison->designs[i]);
        clean->labels[i] = clean_label(arena, comparison, i);
    }
    clean->verdicts = cs_verdicts(arena, cs_languages[0], clean);
    return clean;
}

struct cs_sizing_result cs_sizing_without_folders(struct cs_arena *arena,
                                                  const struct cs_sizing_result *result)
{
    struct cs_sizing_result clean = *result;
    if (result->sizing != NULL) {
        clean.sizing = clean_sizing(arena, result->sizing);
    }
    if (result->comparison != NULL) {
        clean.comparison = clean_comparison(arena, result->comparison);
    }
    if (result->sweep != NULL) {
        struct cs_sizing_sweep *sweep = CS_NEW(arena, struct cs_sizing_sweep);
        *sweep = *result->sweep;
        sweep->steps = CS_NEW_ARRAY(arena, struct cs_sizing_step, sweep->n_steps);
        for (size_t i = 0; i < sweep->n_steps; i++) {
            sweep->steps[i] = result->sweep->steps[i];
            sweep->steps[i].sizing = clean_sizing(arena, result->sweep->steps[i].sizing);
        }
        clean.sweep = sweep;
    }
    return clean;
}
