/* Weak points for a spreadsheet: a row for each finding, then those that are gone. */
#include "reports/formats/csv.h"

#include <math.h>

#include "language/numbers.h"
#include "reports/weak_points/layout.h"

static const char *const names[] = {"number",         "list",          "title",
                                    "service",        "downtime_s",    "ongoing",
                                    "recovery",       "per_year",      "downtime_per_year_s",
                                    "target_missed",  "reason",        "cause",
                                    "services",       "first_failure", "second_failure",
                                    "phase",          "gap_s",         "replay",
                                    "recommendation", "side_effects",  "option",
                                    "change",         "partial"};

static void put_flag(struct cs_text *out, bool flag)
{
    cs_csv_plain(out, flag ? "true" : "false");
}

static void put_rates(struct cs_text *out, const struct cs_weak_finding *finding)
{
    char text[40];
    if (finding->per_year > 0) {
        cs_csv_plain(out, cs_say_exactly(finding->per_year, text, sizeof text));
    } else {
        cs_csv_text(out, nullptr);
    }
    if (cs_weak_has_yearly(finding, finding->downtime_per_year)) {
        cs_csv_seconds(out, (cs_time)round(fmin(finding->downtime_per_year, CS_LONGEST_US)));
    } else {
        cs_csv_text(out, nullptr);
    }
}

static void put_failures(struct cs_text *out, const struct cs_weak_finding *finding)
{
    bool is_pair = finding->n_steps == 2;
    cs_csv_text(out, finding->steps[0].failure->name);
    cs_csv_text(out, is_pair ? finding->steps[1].failure->name : nullptr);
    cs_csv_text(out, is_pair ? cs_failure_phase_names[finding->phase] : nullptr);
    if (is_pair) {
        cs_csv_seconds(out, finding->steps[1].at - finding->steps[0].at);
    } else {
        cs_csv_text(out, nullptr);
    }
}

static void put_row(struct cs_text *out, const struct cs_weak_summary *summary,
                    const struct cs_weak_row *row, const char *change)
{
    const struct cs_weak_finding *finding = row->finding;
    const struct cs_advice *advice = row->advice;
    struct cs_text services = {0};
    for (size_t i = 0; i < finding->n_outages; i++) {
        cs_text_printf(&services, "%s%s", i == 0 ? "" : "; ", finding->outages[i].service->name);
    }
    cs_csv_plain(out, row->number[0] == '\0' ? "\"\"" : row->number);
    cs_csv_text(out, cs_weak_kind_names[finding->kind]);
    cs_csv_text(out, finding->title);
    cs_csv_text(out, row->service);
    cs_csv_seconds(out, finding->outages[0].downtime);
    put_flag(out, finding->outages[0].lasts);
    cs_csv_text(out, cs_recovery_names[finding->recovery]);
    put_rates(out, finding);
    put_flag(out, finding->missed);
    cs_csv_text(out, finding->reason);
    cs_csv_text(out, finding->cause);
    cs_csv_text(out, services.bytes);
    put_failures(out, finding);
    cs_csv_text(out, row->replay);
    cs_csv_text(out, advice == nullptr ? nullptr : advice->title);
    cs_csv_text(out, advice == nullptr ? nullptr : cs_weak_side_effects(advice));
    cs_csv_text(out, advice == nullptr ? nullptr : advice->option);
    cs_csv_text(out, change);
    put_flag(out, summary->partial != nullptr);
    cs_csv_end(out);
    cs_text_free(&services);
}

/* A partial result without findings has no row that could say so. */
static void put_only_partial(struct cs_text *out, const struct cs_weak_summary *summary)
{
    cs_csv_plain(out, "\"\"");
    for (size_t i = 1; i + 1 < CS_LEN(names); i++) {
        cs_csv_text(out, i == 2 ? summary->partial : nullptr);
    }
    put_flag(out, true);
    cs_csv_end(out);
}

static const char *change_of(const struct cs_weak_finding *finding)
{
    if (finding->is_worse || finding->is_better) {
        return finding->is_worse ? "worse" : "better";
    }
    return finding->is_new ? "new" : "unchanged";
}

void cs_weak_csv(const struct cs_weak_summary *summary, struct cs_text *out)
{
    cs_csv_header(out, names, CS_LEN(names));
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        const struct cs_weak_row *row = &summary->rows[i];
        put_row(out, summary, row, summary->against == nullptr ? nullptr : change_of(row->finding));
    }
    for (size_t i = 0; i < summary->gone.count; i++) {
        put_row(out, summary, summary->gone.rows[i], "gone");
    }
    if (summary->partial != nullptr && summary->points->n_findings == 0) {
        put_only_partial(out, summary);
    }
    cs_csv_mark(out);
}
