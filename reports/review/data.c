/* Design reviews for programs: JSON, CSV, JUnit XML. */
#include <string.h>

#include "language/markup.h"
#include "reports/formats/csv.h"
#include "reports/formats/junit.h"
#include "reports/review/review_report.h"
#include "reports/run/advice.h"
#include "sim/base/json_writer.h"

const char *cs_priority_name(enum cs_priority priority)
{
    static const char *const names[CS_PRIORITIES] = {"error", "warning", "advice"};
    return names[priority];
}

/* ---- JSON ---- */

static void put_finding(struct cs_text *out, const struct cs_design_finding *finding)
{
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "check", finding->check->id);
    cs_json_text(out, "severity", cs_priority_name(finding->check->priority));
    cs_json_text(out, "file", finding->file);
    cs_json_count(out, "line", finding->line);
    cs_json_count(out, "column", finding->column);
    cs_json_text(out, "path", finding->path);
    cs_json_text(out, "found", finding->found);
    cs_json_text(out, "what_to_do", finding->what_to_do);
    cs_json_text(out, "source", finding->check->source);
    cs_json_count(out, "number", finding->number);
    cs_json_integer(out, "impact", finding->check->impact);
    if (finding->remedy != nullptr) {
        cs_remedy_json(out, finding->remedy);
        cs_json_text(out, "remedy", finding->remedy->title);
        cs_json_text(out, "drawback", finding->remedy->drawback);
        cs_json_begin(out, "changes", "[");
        for (size_t i = 0; i < finding->remedy->n_changes; i++) {
            cs_json_text(out, nullptr, finding->remedy->changes[i]);
        }
        cs_text_puts(out, "]");
    }
    if (finding->cost != nullptr) {
        cs_json_begin(out, "cost", "{");
        cs_json_text(out, "service", finding->cost->service);
        cs_json_integer(out, "before_us", finding->cost->before);
        cs_json_integer(out, "after_us", finding->cost->after);
        cs_json_text(out, "text", finding->cost->text);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "}");
}

static void put_summary(struct cs_text *out, const struct cs_design_review *review)
{
    static const char *const verdicts[] = {[CS_REVIEW_ERRORS] = "errors",
                                           [CS_REVIEW_WARNINGS] = "warnings",
                                           [CS_REVIEW_SOUND] = "sound"};
    struct cs_arena *arena = cs_arena_new((size_t)1 << 30);
    const struct cs_review_summary *summary = cs_review_summary_make(arena, cs_language_find("en"),
                                                                     review);
    cs_json_begin(out, "summary", "{");
    cs_json_text(out, "verdict", verdicts[summary->verdict]);
    cs_json_text(out, "headline", summary->headline);
    cs_json_begin(out, "risks", "[");
    for (size_t i = 0; i < summary->n_risks; i++) {
        const struct cs_review_item *risk = summary->risks[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_count(out, "number", risk->first->number);
        cs_json_count(out, "count", risk->count);
        cs_json_text(out, "found", risk->found);
        cs_json_text(out, "risk", risk->risk);
        cs_json_text(out, "what_to_do", risk->first_step);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}");
    cs_arena_free(arena);
}

static void put_gaps(struct cs_text *out, const struct cs_design_review *review)
{
    if (review->n_gaps == 0) {
        return;
    }
    cs_json_count(out, "not_checked", review->not_checked);
    cs_json_begin(out, "unknown", "[");
    for (size_t i = 0; i < review->n_gaps; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "subject", review->gaps[i].word);
        cs_json_text(out, "what_to_do", review->gaps[i].what_to_do);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_accepted(struct cs_text *out, const struct cs_design_review *review)
{
    cs_json_begin(out, "accepted", "[");
    for (const struct cs_design_check *it = review->checks; it < review->checks + review->n_checks;
         it++) {
        if (it->accepted != nullptr) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "check", it->id);
            cs_json_text(out, "reason", it->accepted);
            cs_json_count(out, "findings", it->n_accepted);
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}

void cs_review_json(struct cs_text *out, const struct cs_design_review *review)
{
    cs_text_puts(out, "{");
    cs_json_text(out, "file", review->file);
    cs_json_text(out, "date", review->date);
    cs_json_count(out, "errors", review->of[CS_PRIORITY_ERROR]);
    cs_json_count(out, "warnings", review->of[CS_PRIORITY_WARNING]);
    cs_json_count(out, "advice", review->of[CS_PRIORITY_ADVICE]);
    cs_json_count(out, "nothing_to_object", review->passed);
    cs_json_count(out, "did_not_apply", review->not_applicable);
    put_gaps(out, review);
    put_summary(out, review);
    put_accepted(out, review);
    cs_json_begin(out, "findings", "[");
    for (size_t i = 0; i < review->n_findings; i++) {
        put_finding(out, &review->findings[i]);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "assumed", "[");
    for (size_t i = 0; i < review->n_assumed; i++) {
        const struct cs_design_value *value = &review->assumed[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "subject", value->subject);
        cs_json_text(out, "name", value->name);
        cs_json_text(out, "value", value->value);
        cs_json_text(out, "source", value->source);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}\n");
}

void cs_checks_json(struct cs_text *out, const struct cs_design_check *checks, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        cs_text_puts(out, i == 0 ? "[{" : ",\n{");
        cs_json_text(out, "id", checks[i].id);
        cs_json_text(out, "severity", cs_priority_name(checks[i].priority));
        cs_json_text(out, "title", checks[i].title);
        cs_json_text(out, "source", checks[i].source);
        cs_json_text(out, "what_to_do", checks[i].what_to_do);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]\n");
}

/* ---- CSV ---- */

void cs_review_csv(const struct cs_review_report *reports, size_t count, struct cs_text *out)
{
    static const char *const names[] = {"design", "severity", "check",      "title",
                                        "found",  "impact",   "what_to_do", "source",
                                        "file",   "line",     "column",     "path"};
    cs_csv_header(out, names, CS_LEN(names));
    for (size_t i = 0; i < count; i++) {
        const struct cs_design_review *review = reports[i].review;
        for (size_t j = 0; j < review->n_findings; j++) {
            const struct cs_design_finding *finding = &review->findings[j];
            const struct cs_design_check *check = finding->check;
            cs_csv_text(out, review->file);
            cs_csv_text(out, cs_priority_name(check->priority));
            cs_csv_text(out, check->id);
            cs_csv_text(out, check->title);
            cs_csv_text(out, finding->found);
            cs_csv_number(out, check->impact);
            cs_csv_text(out, finding->what_to_do);
            cs_csv_text(out, check->source);
            cs_csv_text(out, finding->file);
            cs_csv_number(out, finding->line);
            cs_csv_number(out, finding->column);
            cs_csv_text(out, finding->path);
            cs_csv_end(out);
        }
    }
    cs_csv_mark(out);
}

/* ---- JUnit XML: a case for each check. As the exit status does, it fails for errors alone ---- */

/* "plan.json:12: warning: Only one network leads to the storage. Plan a second …" */
static void put_findings(struct cs_text *out, const struct cs_design_review *review,
                         const struct cs_design_check *check)
{
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_design_finding *finding = &review->findings[i];
        if (finding->check == check) {
            struct cs_text line = {0};
            cs_text_printf(&line, "%s:%u: %s: %s. %s.", finding->file, (unsigned)finding->line,
                           cs_priority_name(check->priority), finding->found, finding->what_to_do);
            cs_markup(out, line.bytes);
            cs_text_puts(out, "\n");
            cs_text_free(&line);
        }
    }
}

static const char *first_found(const struct cs_design_review *review,
                               const struct cs_design_check *check)
{
    size_t i = 0;
    while (review->findings[i].check != check) {
        i++;
    }
    return review->findings[i].found;
}

static void put_case(struct cs_junit *junit, const struct cs_design_review *review,
                     const struct cs_design_check *check)
{
    struct cs_text name = {0};
    struct cs_text findings = {0};
    cs_text_printf(&name, "%s: %s", check->id, check->title);
    put_findings(&findings, review, check);
    struct cs_junit_case test = {.classname = review->file, .name = name.bytes};
    if (!check->applies) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = check->is_unchecked ? "not checked" : "not applicable";
    } else if (check->n_accepted > 0 && check->n_findings == 0) {
        test.outcome = CS_JUNIT_SKIPPED;
        test.message = check->accepted;
    } else if (check->n_findings > 0 &&
               (check->priority == CS_PRIORITY_ERROR ||
                (review->is_strict && check->priority == CS_PRIORITY_WARNING))) {
        test.outcome = CS_JUNIT_FAILURE;
        test.type = cs_priority_name(check->priority);
        test.message = first_found(review, check);
        test.text = findings.bytes;
    } else {
        test.output = findings.bytes;
    }
    cs_junit_add_case(junit, &test);
    cs_text_free(&name);
    cs_text_free(&findings);
}

void cs_review_junit(const struct cs_review_report *reports, size_t count, struct cs_text *out)
{
    struct cs_junit junit = {.is_compact = true};
    for (size_t i = 0; i < count; i++) {
        const struct cs_design_review *review = reports[i].review;
        for (size_t j = 0; j < review->n_checks; j++) {
            put_case(&junit, review, &review->checks[j]);
        }
        cs_junit_end_suite(&junit, review->file, nullptr);
    }
    cs_junit_end(&junit, nullptr, out);
}
