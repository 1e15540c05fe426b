/* All that `import` read, as JSON. docs/json.md has the members. */
#include "reports/incident/clock.h"
#include "reports/incident/import_summary.h"
#include "reports/incident/layout.h"
#include "sim/base/json_writer.h"

/* Adds valid JSON without the blanks and line breaks between its parts. */
static void put_compact(struct cs_text *out, const char *json)
{
    bool in_text = false;
    for (const char *at = json; *at != '\0'; at++) {
        size_t length = in_text && *at == '\\' && at[1] != '\0' ? 2 : 1;
        if (in_text || (unsigned char)*at > ' ') {
            cs_text_add(out, at, length);
        }
        in_text ^= *at == '"';
        at += length - 1;
    }
}

static void put_design(struct cs_text *out, const struct cs_import_summary *summary)
{
    static const char *const types[] = {[CS_IMPORT_ATTENTION] = "attention",
                                        [CS_IMPORT_FAILED_STEP] = "failed-step",
                                        [CS_IMPORT_LEFT_OUT] = "left-out",
                                        [CS_IMPORT_ASSUMED] = "assumed",
                                        [CS_IMPORT_MEASURED] = "measured"};
    const struct cs_imported_design *design = summary->report->design;
    cs_json_begin(out, "design", design == nullptr ? "null" : "{");
    if (design == nullptr) {
        return;
    }
    cs_json_text(out, "cluster", design->cluster);
    cs_json_text(out, "collected", design->collected);
    cs_json_text(out, "file", summary->report->design_file);
    cs_json_text(out, "text", summary->design);
    const struct cs_import_readiness *readiness = &summary->report->readiness;
    cs_json_flag(out, "canFailOver", readiness->is_known && readiness->role == nullptr);
    cs_json_text(out, "readiness", summary->readiness);
    cs_log_json_texts(out, "facts", design->facts, design->n_facts);
    cs_json_flag(out, "hasXProtect", design->has_xprotect);
    cs_json_begin(out, "notes", "[");
    for (size_t i = 0; i < design->n_notes; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "type", types[design->notes[i].type]);
        cs_json_text(out, "path", design->notes[i].path);
        cs_json_text(out, "text", design->notes[i].text);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "content", "");
    put_compact(out, design->json);
    cs_text_puts(out, "}");
}

static void put_durations(struct cs_text *out, const struct cs_import_summary *summary)
{
    static const char *const steps[CS_MEASURED_STEPS] = {
        "online", "offline", "join", "sql-start", "sql-recovery", "shutdown", "boot", "restart"};
    cs_json_begin(out, "durations", "[");
    for (size_t i = 0; i < summary->n_durations; i++) {
        const struct cs_duration_row *row = &summary->durations[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "step", steps[row->of->step]);
        cs_json_text(out, "subject", row->of->subject);
        cs_json_text(out, "text", row->text);
        cs_json_count(out, "count", row->of->count);
        cs_json_integer(out, "shortest_us", row->of->shortest);
        cs_json_integer(out, "median_us", row->of->median);
        cs_json_integer(out, "longest_us", row->of->longest);
        cs_json_text(out, "medianText", row->median);
        cs_json_text(out, "rangeText", row->range);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_count(out, "durationsOmitted", summary->report->durations.count - summary->n_durations);
}

static void put_incidents(struct cs_text *out, const struct cs_import_summary *summary)
{
    size_t count = summary->report->incidents.count;
    cs_json_count(out, "incidentCount", count);
    cs_json_count(out, "incidentsOmitted", count - summary->n_incidents);
    if (summary->worst != nullptr) {
        cs_json_count(out, "mostSevere", summary->worst->number);
    } else {
        cs_json_begin(out, "mostSevere", "null");
    }
    cs_json_begin(out, "incidents", "[");
    for (size_t i = 0; i < summary->n_incidents; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_incident_json_brief(out, &summary->words, summary->incidents[i]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_reading(struct cs_text *out, const struct cs_import_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const char *const notes[] = {summary->caveat, summary->offsets, summary->counts};
    cs_json_begin(out, "period", summary->total.n_records == 0 ? "null" : "{");
    if (summary->total.n_records > 0) {
        cs_json_text(out, "first", cs_instant_iso(words->arena, summary->total.first));
        cs_json_text(out, "last", cs_instant_iso(words->arena, summary->total.last));
        cs_text_puts(out, "}");
    }
    cs_json_begin(out, "notes", "[");
    for (size_t i = 0; i < CS_LEN(notes); i++) {
        if (notes[i] != nullptr) {
            cs_json_text(out, nullptr, notes[i]);
        }
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "counts", "{");
    cs_log_json_counts(out, &summary->total);
    cs_text_puts(out, "}");
    cs_log_json_files(out, words);
    cs_json_begin(out, "problems", "[");
    for (size_t i = 0; i < summary->n_problems; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_log_json_texts(out, "files", summary->problems[i].files, summary->problems[i].count);
        cs_json_text(out, "text", summary->problems[i].problem);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "undated", "[");
    for (size_t i = 0; i < summary->n_undated; i++) {
        cs_log_json_record(out, words, nullptr, summary->undated[i], false);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

void cs_import_json(struct cs_text *out, const struct cs_import_report *report)
{
    static const struct cs_import_extent extent = {CS_IMPORT_JSON_MOST, CS_IMPORT_JSON_MOST,
                                                   CS_IMPORT_JSON_MOST, false};
    struct cs_arena *arena = cs_arena_new(CS_INCIDENT_MEMORY);
    const struct cs_import_summary *summary = cs_import_summary_make(arena, report, &extent);
    cs_text_puts(out, "{");
    cs_log_json_head(out, &summary->words, "clustersim-import");
    cs_json_text(out, "headline", summary->headline);
    put_design(out, summary);
    cs_json_text(out, "noDesign", report->no_design);
    if (report->copy != nullptr) {
        cs_json_begin(out, "measuredCopy", "{");
        cs_json_text(out, "file", report->design_file);
        cs_json_text(out, "text", summary->copy);
        cs_text_puts(out, "}");
    }
    put_durations(out, summary);
    put_incidents(out, summary);
    put_reading(out, summary);
    cs_json_begin(out, "incident", report->chosen == nullptr ? "null" : "");
    if (report->chosen != nullptr) {
        cs_incident_json(out, report->chosen);
    }
    cs_text_puts(out, "}");
    cs_arena_free(arena);
}
