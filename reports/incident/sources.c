/* What is said about the files that were read. */
#include <string.h>

#include "language/english/incident.h"
#include "reports/incident/clock.h"
#include "reports/incident/summary.h"
#include "sim/base/map.h"

/* The last `parts` names of a path. */
static const char *tail_of(const char *path, int parts)
{
    for (size_t i = strlen(path); i > 0; i--) {
        if ((path[i - 1] == '/' || path[i - 1] == '\\') && --parts == 0) {
            return path + i;
        }
    }
    return path;
}

const char *const *cs_log_short_names(struct cs_arena *arena,
                                      const struct cs_log_evidence *evidence)
{
    enum { SEVERAL = -2, NONE = -1 };
    const char **names = CS_NEW_ARRAY(arena, const char *, evidence->n_files + 1);
    for (int parts = 2; parts > 0; parts--) {
        struct cs_map *owners = cs_map_new(arena, evidence->n_files);
        for (size_t i = 0; i < evidence->n_files; i++) {
            const char *name = evidence->files[i].name;
            const char *tail = tail_of(name, parts);
            int64_t owner = cs_map_get(owners, tail, strlen(tail), NONE);
            bool is_own = owner == NONE ||
                          (owner >= 0 && strcmp(evidence->files[owner].name, name) == 0);
            cs_map_put(owners, tail, is_own ? (int64_t)i : SEVERAL);
        }
        for (size_t i = 0; i < evidence->n_files; i++) {
            const char *tail = tail_of(evidence->files[i].name, parts);
            if (cs_map_get(owners, tail, strlen(tail), NONE) >= 0) {
                names[i] = tail;
            } else if (names[i] == nullptr) {
                names[i] = evidence->files[i].name;
            }
        }
    }
    return names;
}

static bool is_log(const struct cs_log_file *file)
{
    return file->format != CS_FORMAT_CONFIGURATION && file->format != CS_FORMAT_OTHER;
}

bool cs_log_file_is_dated(const struct cs_log_file *file)
{
    return is_log(file) && file->n_records > 0;
}

const char *cs_log_offset_text(const struct cs_log_words *words, const struct cs_log_file *file)
{
    static const enum cs_fixed_text texts[] = {
        [CS_OFFSET_STATED] = CS_T_INCIDENT_OFFSET_STATED,
        [CS_OFFSET_GIVEN] = CS_T_INCIDENT_OFFSET_GIVEN,
        [CS_OFFSET_ASSUMED] = CS_T_INCIDENT_OFFSET_ASSUMED,
        [CS_OFFSET_BORROWED] = CS_T_INCIDENT_OFFSET_BORROWED};
    const char *text = CS_LOG_SAY(words, texts[file->offset_basis],
                                  {"zone", cs_zone_name(words->arena, file->offset_minutes)});
    return file->offset_change == 0
               ? text
               : CS_LOG_SAY(words, CS_T_INCIDENT_OFFSET_CHANGED, {"offset", text},
                            {"zone", cs_zone_name(words->arena,
                                                  file->offset_minutes + file->offset_change)});
}

const char *cs_log_counts_text(const struct cs_log_words *words, const struct cs_log_file *file)
{
    return CS_LOG_SAY(words, CS_T_INCIDENT_COUNTS_ARE,
                      {"recognised", cs_log_number(words, file->n_recognised)},
                      {"unknown", cs_log_number(words, file->n_unknown)},
                      {"damaged", cs_log_number(words, file->n_damaged)});
}

struct cs_log_file cs_log_totals(const struct cs_log_evidence *evidence)
{
    struct cs_log_file total = {0};
    for (size_t i = 0; i < evidence->n_files; i++) {
        const struct cs_log_file *file = &evidence->files[i];
        if (!is_log(file)) {
            continue;
        }
        if (file->n_records > 0) {
            bool is_first = total.n_records == 0;
            total.first = is_first || file->first < total.first ? file->first : total.first;
            total.last = is_first || file->last > total.last ? file->last : total.last;
        }
        total.n_lines += file->n_lines;
        total.n_records += file->n_records;
        total.n_recognised += file->n_recognised;
        total.n_duplicates += file->n_duplicates;
        total.n_unknown += file->n_unknown;
        total.n_damaged += file->n_damaged;
    }
    return total;
}
