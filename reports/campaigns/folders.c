/* Results that name files without their folders, for reports that are sent to customers. */
#include "language/folders.h"

#include <string.h>

#include "reports/campaigns/files.h"
#include "reports/campaigns/tell.h"
#include "reports/campaigns/verdicts.h"

/* "a/b.json:12" is "b.json:12"; what a document or an option is the source of stays. */
static const char *source(const char *text)
{
    const char *name = cs_file_name(text);
    const char *json = name == text ? nullptr : strstr(name, ".json");
    return json == nullptr || strncmp(text, "--", 2) == 0 || strstr(text, "://") != nullptr ? text
                                                                                            : name;
}

static const struct cs_campaign_result *
clean_campaign(struct cs_arena *arena, const struct cs_campaign_result *campaign_result)
{
    struct cs_campaign_result *clean = CS_NEW(arena, struct cs_campaign_result);
    const char *name = cs_file_name(campaign_result->file);
    *clean = *campaign_result;
    clean->file = name;
    clean->title = cs_same_text(campaign_result->title, campaign_result->file)
                       ? name
                       : campaign_result->title;
    clean->design = cs_same_text(campaign_result->design, campaign_result->file)
                        ? name
                        : campaign_result->design;
    clean->command = cs_command_without_folders(arena, campaign_result->command);
    clean->review_command = cs_command_without_folders(arena, campaign_result->review_command);
    clean->processes = CS_NEW_ARRAY(arena, struct cs_campaign_process,
                                    campaign_result->n_processes + 1);
    for (size_t i = 0; i < campaign_result->n_processes; i++) {
        clean->processes[i] = campaign_result->processes[i];
        clean->processes[i].source = source(campaign_result->processes[i].source);
        clean->processes[i].repair_source = source(campaign_result->processes[i].repair_source);
    }
    clean->worst = CS_NEW_ARRAY(arena, struct cs_campaign_worst, campaign_result->n_worst + 1);
    for (size_t i = 0; i < campaign_result->n_worst; i++) {
        clean->worst[i] = campaign_result->worst[i];
        clean->worst[i].file = cs_file_name(campaign_result->worst[i].file);
        clean->worst[i].command = cs_command_without_folders(arena,
                                                             campaign_result->worst[i].command);
    }
    return clean;
}

/* Whether the design is called by its file's name: "a/guide" of "a/guide.json". */
static bool has_label_of_file(const struct cs_campaign_comparison *comparison, size_t design)
{
    const char *label = cs_file_name(comparison->labels[design]);
    const char *file = cs_file_name(comparison->designs[design]->file);
    size_t length = strlen(label);
    return file != nullptr && length > 0 && strncmp(label, file, length) == 0 &&
           (file[length] == '\0' || file[length] == '.');
}

/* Whether customers can tell it from the others by its title. */
static bool has_own_title(const struct cs_campaign_comparison *comparison, size_t design)
{
    const struct cs_campaign_result *campaign_result = comparison->designs[design];
    bool own = campaign_result->title != nullptr && campaign_result->title[0] != '\0' &&
               !cs_same_text(campaign_result->title, campaign_result->file);
    for (size_t i = 0; i < comparison->n_designs && own; i++) {
        own = i == design || !has_label_of_file(comparison, i) ||
              !cs_same_text(comparison->designs[i]->title, campaign_result->title);
    }
    return own;
}

/* Its title, if it is called by its file and customers can tell it from the others by that. */
static const char *find_label(const struct cs_campaign_comparison *comparison, size_t design)
{
    return has_label_of_file(comparison, design) && has_own_title(comparison, design)
               ? comparison->designs[design]->title
               : comparison->labels[design];
}

const struct cs_campaign_comparison *
cs_campaign_with_titles(struct cs_arena *arena, const struct cs_campaign_comparison *comparison)
{
    struct cs_campaign_comparison *titled = CS_NEW(arena, struct cs_campaign_comparison);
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
                               const struct cs_campaign_comparison *comparison, size_t design)
{
    const char *label = find_label(comparison, design);
    bool has_folder = label == comparison->labels[design] &&
                      has_label_of_file(comparison, design) && strchr(label, '/') != nullptr;
    return has_folder ? cs_arena_printf(arena, "%s (%zu)", cs_file_name(label), design + 1) : label;
}

static const struct cs_campaign_comparison *
clean_comparison(struct cs_arena *arena, const struct cs_campaign_comparison *comparison)
{
    struct cs_campaign_comparison *clean = CS_NEW(arena, struct cs_campaign_comparison);
    size_t count = comparison->n_designs;
    *clean = *comparison;
    clean->designs = CS_NEW_ARRAY(arena, const struct cs_campaign_result *, count);
    clean->labels = CS_NEW_ARRAY(arena, const char *, count);
    for (size_t i = 0; i < count; i++) {
        clean->designs[i] = clean_campaign(arena, comparison->designs[i]);
        clean->labels[i] = clean_label(arena, comparison, i);
    }
    clean->verdicts = cs_verdicts(arena, cs_languages[0], clean);
    return clean;
}

struct cs_campaign_printable cs_campaign_without_folders(struct cs_arena *arena,
                                                         const struct cs_campaign_printable *result)
{
    struct cs_campaign_printable clean = *result;
    if (result->campaign_result != nullptr) {
        clean.campaign_result = clean_campaign(arena, result->campaign_result);
    }
    if (result->comparison != nullptr) {
        clean.comparison = clean_comparison(arena, result->comparison);
    }
    if (result->sweep != nullptr) {
        struct cs_campaign_sweep *sweep = CS_NEW(arena, struct cs_campaign_sweep);
        *sweep = *result->sweep;
        sweep->steps = CS_NEW_ARRAY(arena, struct cs_campaign_step, sweep->n_steps);
        for (size_t i = 0; i < sweep->n_steps; i++) {
            sweep->steps[i] = result->sweep->steps[i];
            sweep->steps[i].campaign_result = clean_campaign(
                arena, result->sweep->steps[i].campaign_result);
        }
        clean.sweep = sweep;
    }
    return clean;
}
