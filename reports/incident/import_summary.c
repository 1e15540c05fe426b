/* Selects what is said about all that `import` read. */
#include "reports/incident/import_summary.h"

#include <stdlib.h>
#include <string.h>

#include "language/english/import.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/english/replay.h"
#include "language/numbers.h"
#include "reports/incident/clock.h"
#include "sim/base/caseless.h"
#include "sim/base/map.h"

static const char *say_readiness(const struct cs_import_summary *summary)
{
    const struct cs_imported_design *design = summary->report->design;
    const struct cs_import_readiness *it = &summary->report->readiness;
    const bool is_in_doubt = design->n_notes > 0 && design->notes->type <= CS_IMPORT_FAILED_STEP;
    const bool has_state = it->state != nullptr;
    enum cs_fixed_text text = has_state ? CS_T_IMPORT_READY_DESPITE : CS_T_IMPORT_READY;
    if (it->role == nullptr && is_in_doubt) {
        text = has_state ? CS_T_IMPORT_READY_UNLESS_DESPITE : CS_T_IMPORT_READY_UNLESS;
    } else if (it->role != nullptr && it->node == nullptr) {
        text = has_state ? CS_T_IMPORT_DOWN_BECAUSE : CS_T_IMPORT_DOWN;
    } else if (it->role != nullptr && it->is_certain) {
        text = has_state ? CS_T_IMPORT_UNREADY_BECAUSE : CS_T_IMPORT_UNREADY;
    } else if (it->role != nullptr) {
        text = has_state ? CS_T_IMPORT_UNSURE_BECAUSE : CS_T_IMPORT_UNSURE;
    }
    return it->is_known ? CS_LOG_SAY(&summary->words, text, {"role", it->role}, {"node", it->node},
                                     {"state", it->state})
                        : nullptr;
}

static void add_design(struct cs_import_summary *summary)
{
    const struct cs_imported_design *design = summary->report->design;
    struct cs_text facts = {0};
    for (size_t i = 0; i < design->n_facts; i++) {
        cs_text_printf(&facts, "%s%s", i == 0 ? "" : ", ", design->facts[i]);
    }
    summary->design = CS_LOG_SAY(&summary->words, CS_T_IMPORT_DESIGN, {"cluster", design->cluster},
                                 {"facts", cs_text_keep(summary->words.arena, &facts)});
    summary->readiness = say_readiness(summary);
}

/* ---- Durations ---- */

static void describe(const struct cs_log_words *words, struct cs_duration_row *row)
{
    static const enum cs_fixed_text texts[CS_MEASURED_STEPS] = {
        [CS_MEASURED_ONLINE] = CS_T_IMPORT_STEP_ONLINE,
        [CS_MEASURED_OFFLINE] = CS_T_IMPORT_STEP_OFFLINE,
        [CS_MEASURED_JOIN] = CS_T_IMPORT_STEP_JOIN,
        [CS_MEASURED_SQL_START] = CS_T_IMPORT_STEP_SQL_START,
        [CS_MEASURED_SQL_RECOVERY] = CS_T_IMPORT_STEP_SQL_RECOVERY,
        [CS_MEASURED_SHUTDOWN] = CS_T_IMPORT_STEP_SHUTDOWN,
        [CS_MEASURED_BOOT] = CS_T_IMPORT_STEP_BOOT,
        [CS_MEASURED_RESTART] = CS_T_IMPORT_STEP_RESTART};
    const struct cs_measured_duration *of = row->of;
    bool is_sql = of->step == CS_MEASURED_SQL_START || of->step == CS_MEASURED_SQL_RECOVERY;
    const char *subject = is_sql                   ? cs_log_sql_name(words, of->subject)
                          : of->subject != nullptr ? of->subject
                                                   : cs_log_fixed(words, CS_T_INCIDENT_SOME_NODE);
    const char *shortest = cs_say_span(words->arena, (double)of->shortest);
    const char *longest = cs_say_span(words->arena, (double)of->longest);
    row->text = CS_LOG_SAY(words, texts[of->step], {"subject", subject});
    row->median = cs_say_span(words->arena, (double)of->median);
    row->range = strcmp(shortest, longest) == 0
                     ? ""
                     : CS_LOG_SAY(words, CS_T_INCIDENT_RANGE, {"least", shortest},
                                  {"most", longest});
}

static size_t count_from(const struct cs_measured_durations *durations, cs_time least)
{
    size_t count = 0;
    for (size_t i = 0; i < durations->count; i++) {
        count += durations->list[i].median >= least;
    }
    return count;
}

static void add_durations(struct cs_import_summary *summary, size_t most)
{
    const struct cs_measured_durations *all = &summary->report->durations;
    most = all->count < most ? all->count : most;
    cs_time least = 0; /* the greatest median that `most` of them reach */
    for (cs_time bit = (cs_time)1 << 61; bit > 0 && most < all->count; bit /= 2) {
        least += count_from(all, least + bit) >= most ? bit : 0;
    }
    size_t ties = most - count_from(all, least + 1);
    summary->durations = CS_NEW_ARRAY(summary->words.arena, struct cs_duration_row, most + 1);
    for (size_t i = 0; i < all->count; i++) {
        bool is_tie = all->list[i].median <= least;
        if (!is_tie || (ties > 0 && all->list[i].median == least)) {
            ties -= is_tie;
            summary->durations[summary->n_durations].of = &all->list[i];
            describe(&summary->words, &summary->durations[summary->n_durations++]);
        }
    }
}

static bool has_boot(const struct cs_measured_durations *all, const char *node)
{
    for (size_t i = 0; i < all->count; i++) {
        if (all->list[i].step >= CS_MEASURED_BOOT && cs_same_name(all->list[i].subject, node)) {
            return true;
        }
    }
    return false;
}

static void add_copy(struct cs_import_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_import_report *report = summary->report;
    struct cs_log_names unused = {0};
    struct cs_log_names unbooted = {0};
    size_t count = 0;
    for (size_t i = 0; i < report->durations.count; i++) {
        const struct cs_measured_duration *it = &report->durations.list[i];
        bool fits_a_design = it->step <= CS_MEASURED_OFFLINE || it->step == CS_MEASURED_BOOT;
        count += report->copy->is_used[i];
        if (!report->copy->is_used[i] && fits_a_design && it->subject != nullptr) {
            cs_log_names_add(&unused, it->subject);
        }
    }
    for (size_t i = 0; i < report->copy->n_nodes; i++) {
        if (!has_boot(&report->durations, report->copy->nodes[i])) {
            cs_log_names_add(&unbooted, report->copy->nodes[i]);
        }
    }
    summary->copy = CS_LOG_SAY(words, count == 1 ? CS_T_MEASURED_COPY_ONE : CS_T_MEASURED_COPY,
                               {"file", report->design_file}, {"original", report->copy->original},
                               {"count", cs_log_number(words, count)});
    const struct cs_log_names *const lists[] = {&unused, &unbooted};
    for (size_t i = 0; i < CS_LEN(lists); i++) {
        if (lists[i]->count > 0) {
            summary->copy = cs_log_joined(
                words, summary->copy,
                CS_LOG_SAY(words, i == 0 ? CS_T_MEASURED_UNUSED : CS_T_MEASURED_NO_BOOT,
                           {"list", cs_log_names_text(words, lists[i])}));
        }
    }
}

/* ---- Incidents ---- */

static int by_harm(const void *one, const void *other)
{
    const struct cs_incident *a = *(const struct cs_incident *const *)one;
    const struct cs_incident *b = *(const struct cs_incident *const *)other;
    return cs_incident_is_worse(b, a) - cs_incident_is_worse(a, b);
}

static int by_number(const void *one, const void *other)
{
    const struct cs_incident *a = *(const struct cs_incident *const *)one;
    const struct cs_incident *b = *(const struct cs_incident *const *)other;
    return (a->number > b->number) - (a->number < b->number);
}

static void add_incidents(struct cs_import_summary *summary, const struct cs_import_extent *extent)
{
    const struct cs_incident_list *all = &summary->report->incidents;
    const struct cs_incident **list = CS_NEW_ARRAY(summary->words.arena, const struct cs_incident *,
                                                   all->count + 1);
    for (size_t i = 0; i < all->count; i++) {
        list[i] = &all->list[i];
    }
    qsort((void *)list, all->count, sizeof *list, by_harm);
    summary->worst = list[0];
    summary->incidents = list;
    summary->n_incidents = all->count < extent->incidents ? all->count : extent->incidents;
    if (!extent->is_by_harm) {
        qsort((void *)list, summary->n_incidents, sizeof *list, by_number);
    }
    for (size_t i = 0; i < summary->n_incidents; i++) {
        (void)cs_incident_at(all, (size_t)(list[i] - all->list));
    }
}

static void add_headline(struct cs_import_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    size_t count = summary->report->incidents.count;
    bool lacks_changes = false;
    for (size_t i = 0; i < words->evidence->n_files; i++) {
        lacks_changes = lacks_changes || words->evidence->files[i].lacks_changes;
    }
    enum cs_fixed_text text = count > 1                       ? CS_T_IMPORT_INCIDENTS
                              : count == 1                    ? CS_T_IMPORT_INCIDENT
                              : summary->total.n_records == 0 ? CS_T_IMPORT_NO_LOGS
                              : words->evidence->n_lines == 0 ? CS_T_IMPORT_NOT_RECOGNISED
                              : lacks_changes                 ? CS_T_IMPORT_CUT_OFF
                                                              : CS_T_IMPORT_NO_INCIDENT;
    summary->headline = CS_LOG_SAY(
        words, text, {"count", cs_log_number(words, count)},
        {"period", cs_log_period_text(words, summary->total.first, summary->total.last)},
        {"zone", cs_zone_name(words->arena, words->zone_minutes)});
    if (text == CS_T_IMPORT_NO_INCIDENT) {
        summary->caveat = cs_log_fixed(words, CS_T_IMPORT_NO_INCIDENT_IS);
    } else if (count > 0 && lacks_changes) {
        summary->caveat = cs_log_fixed(words, CS_T_IMPORT_LACKS_FAILOVERS);
    }
}

/* ---- Files ---- */

static const char *files_text(const struct cs_log_words *words, const struct cs_log_file *first,
                              size_t count)
{
    return count == 1
               ? first->name
               : CS_LOG_SAY(words, CS_T_IMPORT_FILES, {"count", cs_log_number(words, count)});
}

/* Logs with the same offset, which is known in the same way. */
struct offset_group {
    const struct cs_log_file *first;
    size_t count;
};

static void add_offsets(struct cs_import_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    struct offset_group groups[6] = {0};
    size_t count = 0;
    bool has_others = false;
    for (size_t i = 0; i < words->evidence->n_files; i++) {
        const struct cs_log_file *file = &words->evidence->files[i];
        size_t at = 0;
        if (!cs_log_file_is_dated(file)) {
            continue;
        }
        while (at < count && (groups[at].first->offset_minutes != file->offset_minutes ||
                              groups[at].first->offset_change != file->offset_change ||
                              groups[at].first->offset_basis != file->offset_basis)) {
            at++;
        }
        summary->has_assumed_offset |= file->offset_basis == CS_OFFSET_ASSUMED;
        has_others |= at == CS_LEN(groups);
        if (at < CS_LEN(groups) && groups[at].count++ == 0) {
            groups[count++].first = file;
        }
    }
    struct cs_text text = {0};
    for (size_t i = 0; i < count; i++) {
        cs_text_puts(&text, i == 0 ? "" : "; ");
        CS_FILL(&text, words->language, count == 1 ? CS_T_IMPORT_OFFSET : CS_T_IMPORT_OFFSET_OF,
                {"offset", cs_log_offset_text(words, groups[i].first)},
                {"files", files_text(words, groups[i].first, groups[i].count)});
    }
    const char *list = cs_text_keep(words->arena, &text);
    list = has_others ? CS_LOG_SAY(words, CS_T_INCIDENT_AND_OTHERS, {"names", list}) : list;
    summary->offsets = count == 0 ? nullptr
                                  : CS_LOG_SAY(words, CS_T_IMPORT_OFFSETS, {"offsets", list});
}

static void add_counts(struct cs_import_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_log_file *total = &summary->total;
    if (total->n_recognised + total->n_unknown + total->n_damaged == 0) {
        return;
    }
    const char *duplicates = CS_LOG_SAY(
        words, total->n_duplicates == 1 ? CS_T_IMPORT_ONE_DUPLICATE : CS_T_IMPORT_DUPLICATES,
        {"count", cs_log_number(words, total->n_duplicates)});
    summary->counts = cs_log_joined(
        words, CS_LOG_SAY(words, CS_T_IMPORT_COUNTS, {"counts", cs_log_counts_text(words, total)}),
        total->n_duplicates > 0 ? duplicates : nullptr);
}

static void add_problems(struct cs_import_summary *summary)
{
    struct cs_arena *arena = summary->words.arena;
    const struct cs_log_evidence *evidence = summary->words.evidence;
    struct cs_problem_group **group_of = CS_NEW_ARRAY(arena, struct cs_problem_group *,
                                                      evidence->n_files + 1);
    struct cs_map *known = cs_map_new(arena, 16);
    summary->problems = CS_NEW_ARRAY(arena, struct cs_problem_group, evidence->n_files + 1);
    for (size_t i = 0; i < evidence->n_files; i++) {
        const struct cs_log_file *file = &evidence->files[i];
        if (file->problem == nullptr) {
            continue;
        }
        int64_t place = cs_map_get(known, file->problem, strlen(file->problem),
                                   (int64_t)summary->n_problems);
        group_of[i] = &summary->problems[place];
        if (group_of[i]->problem == nullptr) {
            summary->n_problems++;
            *group_of[i] = (struct cs_problem_group){.problem = file->problem, .is_unread = true};
            cs_map_put(known, file->problem, place);
        }
        group_of[i]->is_unread &= file->format != CS_FORMAT_CONFIGURATION &&
                                  file->n_records + file->n_undated == 0;
        group_of[i]->count++;
    }
    for (size_t i = 0; i < evidence->n_files; i++) {
        struct cs_problem_group *group = group_of[i];
        if (group != nullptr && group->files == nullptr) {
            group->files = CS_NEW_ARRAY(arena, const char *, group->count);
            group->count = 0;
        }
        if (group != nullptr) {
            group->files[group->count++] = evidence->files[i].name;
        }
    }
}

static void add_undated(struct cs_import_summary *summary, size_t most)
{
    const struct cs_log_evidence *evidence = summary->words.evidence;
    summary->undated = CS_NEW_ARRAY(summary->words.arena, const struct cs_log_line *, most + 1);
    for (size_t i = 0; i < evidence->n_files; i++) {
        for (size_t j = 0; j < evidence->files[i].n_undated && summary->n_undated < most; j++) {
            summary->undated[summary->n_undated++] = &evidence->files[i].undated[j];
        }
    }
}

const struct cs_import_summary *cs_import_summary_make(struct cs_arena *arena,
                                                       const struct cs_import_report *report,
                                                       const struct cs_import_extent *extent)
{
    struct cs_import_summary *summary = CS_NEW(arena, struct cs_import_summary);
    summary->words = (struct cs_log_words){.arena = arena,
                                           .language = cs_language_find("en"),
                                           .evidence = report->evidence,
                                           .zone_minutes = report->zone_minutes};
    summary->report = report;
    summary->total = cs_log_totals(report->evidence);
    if (report->design != nullptr) {
        add_design(summary);
    }
    add_durations(summary, extent->durations);
    if (report->copy != nullptr) {
        add_copy(summary);
    }
    add_incidents(summary, extent);
    add_headline(summary);
    add_offsets(summary);
    add_counts(summary);
    add_problems(summary);
    add_undated(summary, extent->undated);
    return summary;
}
