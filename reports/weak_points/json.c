/* Weak points as JSON: the summary, and every finding, failure and pair. report.h has the members.
 */
#include <inttypes.h>
#include <math.h>

#include "language/numbers.h"
#include "language/tasks.h"
#include "reports/weak_points/layout.h"
#include "sim/base/json_writer.h"

/* Null unless it `is_known`. */
static void put_real(struct cs_text *out, const char *name, double value, bool is_known)
{
    char text[40];
    cs_json_begin(out, name,
                  is_known && isfinite(value) ? cs_say_exactly(value, text, sizeof text) : "null");
}

static void put_texts(struct cs_text *out, const char *name, const char *const *texts, size_t count)
{
    cs_json_begin(out, name, "[");
    for (size_t i = 0; i < count; i++) {
        cs_json_text(out, nullptr, texts[i]);
    }
    cs_text_puts(out, "]");
}

static void put_numbers(struct cs_text *out, const char *name,
                        const struct cs_weak_row *const *rows, size_t count)
{
    cs_json_begin(out, name, "[");
    for (size_t i = 0; i < count; i++) {
        cs_json_count(out, nullptr, rows[i]->finding->number);
    }
    cs_text_puts(out, "]");
}

static const char *type_name(enum cs_failure_type type)
{
    return type == CS_AFTER_OTHER ? "other" : cs_failure_types[type].wire;
}

static void put_placement(struct cs_text *out, const struct cs_placement *placement)
{
    cs_json_begin(out, "placement", placement == nullptr ? "null" : "{");
    if (placement == nullptr) {
        return;
    }
    cs_json_text(out, "condition", placement->condition);
    cs_json_begin(out, "sets", "[");
    for (size_t i = 0; i < placement->n_changes; i++) {
        cs_json_text(out, nullptr, placement->changes[i]);
    }
    cs_text_puts(out, "]}");
}

static void put_lengths(struct cs_text *out, const struct cs_weak_outage *outage)
{
    cs_json_text(out, "service", outage->service->id);
    cs_json_integer(out, "downtime_us", outage->downtime);
    cs_json_integer(out, "longest_us", outage->longest);
    cs_json_flag(out, "ongoing", outage->lasts);
    if (outage->limit > 0 || outage->missed) {
        cs_json_integer(out, "limit_us", outage->limit);
        cs_json_flag(out, "missed", outage->missed);
    }
}

static void put_outage(struct cs_text *out, const char *name, const struct cs_weak_outage *outage)
{
    cs_json_begin(out, name, "{");
    put_lengths(out, outage);
    cs_text_puts(out, "}");
}

/* One of the failure's outages, which is the worst of all runs; may be NULL. */
static void put_worst(struct cs_text *out, const char *name, const struct cs_weak_failure *failure,
                      const struct cs_weak_outage *outage)
{
    cs_json_begin(out, name, outage == nullptr ? "null" : "{");
    if (outage == nullptr) {
        return;
    }
    put_lengths(out, outage);
    cs_json_text(out, "recovery", cs_recovery_names[outage->recovery]);
    put_real(out, "downtimePerYear_us", round(outage->downtime_per_year),
             failure->per_year > 0 && !failure->planned &&
                 (outage->downtime_per_year > 0 || !outage->lasts));
    cs_json_integer(out, "until_us", outage->until);
    cs_json_count(out, "replication", outage->replication);
    put_placement(out, outage->placement);
    cs_text_puts(out, "}");
}

static void put_outages(struct cs_text *out, const struct cs_weak_outage *outages, size_t count)
{
    cs_json_begin(out, "outages", "[");
    for (size_t i = 0; i < count; i++) {
        put_outage(out, nullptr, &outages[i]);
    }
    cs_text_puts(out, "]");
}

/* ---- Findings ---- */

static void put_words(struct cs_text *out, const struct cs_weak_row *row)
{
    cs_json_begin(out, "text", "{");
    cs_json_text(out, "label", row->label);
    cs_json_text(out, "service", row->service);
    cs_json_text(out, "outage", row->outage);
    cs_json_text(out, "brief", row->brief);
    cs_json_text(out, "impact", row->impact);
    cs_json_text(out, "ending", row->ending);
    cs_json_text(out, "frequency", row->frequency);
    cs_json_text(out, "downtimePerYear", row->downtime);
    put_texts(out, "services", row->services, row->n_services);
    cs_json_text(out, "timing", row->timing);
    cs_json_text(out, "alone", row->alone);
    cs_json_text(out, "target", row->target);
    cs_json_text(out, "includes", row->includes);
    cs_json_text(out, "recommendation", row->advice == nullptr ? nullptr : row->advice->title);
    cs_json_text(out, "sideEffects",
                 row->advice == nullptr ? nullptr : cs_weak_side_effects(row->advice));
    cs_text_puts(out, "}");
}

static void put_replay(struct cs_text *out, const struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    cs_json_begin(out, "steps", "[");
    for (size_t i = 0; i < finding->n_steps; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "failure", finding->steps[i].failure->name);
        cs_json_integer(out, "at_us", finding->steps[i].at);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    put_texts(out, "faults", row->faults, finding->n_steps);
    cs_json_text(out, "until", row->until);
    cs_json_integer(out, "until_us", finding->until);
    cs_json_count(out, "replication", finding->replication);
    put_placement(out, finding->placement);
    put_real(out, "outagesPerYear", finding->outages_per_year, finding->outages_per_year > 0);
    cs_json_text(out, "forbidden", finding->forbidden);
    cs_json_text(out, "replay", row->replay);
    cs_json_text(out, "replayWithOperator", row->rescue);
}

static void put_effects(struct cs_text *out, const struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    cs_json_begin(out, "subjects", "[");
    for (size_t i = 0; i < finding->n_effects; i++) {
        const struct cs_weak_effect *effect = &finding->effects[i];
        const struct cs_weak_subject *subject = effect->outage->service->subject;
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", subject->id);
        cs_json_text(out, "name", subject->name);
        cs_json_text(out, "text", row->lines[i].brief);
        cs_json_flag(out, "named", row->lines[i].is_named);
        cs_json_count(out, "servers", effect->outage->servers);
        cs_json_count(out, "of", subject->n_services);
        cs_json_text(out, "failure", effect->failure->name);
        cs_json_integer(out, "longest_us", effect->outage->longest);
        cs_json_flag(out, "ongoing", effect->outage->lasts);
        cs_json_flag(out, "missed", effect->missed);
        put_real(out, "downtimePerYear_us", round(effect->downtime_per_year),
                 row->lines[i].downtime != nullptr);
        cs_json_text(out, "downtimePerYear", row->lines[i].downtime);
        cs_json_text(out, "replay", row->lines[i].replay);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_finding(struct cs_text *out, const struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    bool is_pair = finding->n_steps == 2;
    cs_json_begin(out, nullptr, "{");
    cs_json_count(out, "number", finding->number);
    cs_json_text(out, "kind", cs_weak_kind_names[finding->kind]);
    cs_json_text(out, "title", finding->title);
    cs_json_text(out, "reason", finding->reason);
    cs_json_text(out, "cause", finding->cause);
    cs_json_text(out, "recovery", cs_recovery_names[finding->recovery]);
    cs_json_text(out, "phase", is_pair ? cs_failure_phase_names[finding->phase] : nullptr);
    put_real(out, "alone_us", (double)finding->alone, is_pair);
    cs_json_flag(out, "missed", finding->missed);
    cs_json_flag(out, "flaw", row->is_flaw);
    cs_json_flag(out, "minor", finding->is_minor);
    cs_json_flag(out, "new", finding->is_new);
    cs_json_flag(out, "worse", finding->is_worse);
    cs_json_flag(out, "better", finding->is_better);
    put_real(out, "perYear", finding->per_year, finding->per_year > 0);
    put_real(out, "downtimePerYear_us", round(finding->downtime_per_year),
             row->downtime != nullptr);
    put_effects(out, row);
    put_outages(out, finding->outages, finding->n_outages);
    cs_json_begin(out, "failures", "[");
    for (size_t i = 0; i < finding->n_failures; i++) {
        cs_json_text(out, nullptr, finding->failures[i]->name);
    }
    cs_text_puts(out, "]");
    cs_json_count(out, "pairs", finding->n_pairs);
    put_words(out, row);
    put_replay(out, row);
    cs_advice_json(out, finding->advice);
    cs_text_puts(out, "}");
}

/* ---- The summary ---- */

static void put_changes(struct cs_text *out, const struct cs_weak_summary *summary)
{
    cs_json_begin(out, "changes", "[");
    for (size_t i = 0; i < summary->n_changes; i++) {
        const struct cs_weak_change *change = &summary->changes[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_count(out, "finding", change->row->finding->number);
        cs_json_text(out, "title", change->title);
        cs_json_flag(out, "flaw", change->row->is_flaw);
        cs_remedy_json(out, change->advice);
        cs_json_text(out, "effect", change->advice->effect);
        cs_json_text(out, "sideEffects", cs_weak_side_effects(change->advice));
        cs_json_text(out, "drawback", change->advice->drawback);
        cs_json_text(out, "option", change->advice->option);
        put_texts(out, "changes", change->advice->changes, change->advice->n_changes);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_text(out, "noChanges", summary->no_changes);
}

static const char *const verdicts[] = {[CS_TARGET_NONE] = "no targets",
                                       [CS_TARGET_MET] = "met",
                                       [CS_TARGET_MISSED] = "missed",
                                       [CS_TARGET_UNDECIDED] = "undecided"};

void cs_weak_json_common(struct cs_text *out, const struct cs_common_excess *common)
{
    cs_json_begin(out, "commonCauses", "{");
    cs_json_count(out, "count", common->count);
    cs_json_text(out, "main", common->title);
    put_real(out, "exceededPerYear", common->per_year, true);
    cs_text_puts(out, "}");
}

static void put_verdict(struct cs_text *out, const struct cs_weak_subject *subject,
                        const struct cs_weak_judgement *it)
{
    const struct cs_failure_verdict *verdict = it->verdict;
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "subject", subject->id);
    cs_json_text(out, "name", subject->name);
    cs_json_text(out, "type", type_name(verdict->type));
    cs_json_text(out, "label", cs_failure_types[verdict->type].label);
    cs_json_text(out, "verdict", verdicts[verdict->result]);
    cs_json_flag(out, "narrow", verdict->is_narrow);
    cs_json_tasks(out, verdict->tasks);
    cs_json_text(out, "text", it->text);
    put_real(out, "limit_us", (double)verdict->limit, verdict->limit > 0);
    cs_json_count(out, "failures", verdict->n_failures);
    cs_json_count(out, "missedBy", verdict->n_missed_by);
    put_real(out, "missedPerYear", verdict->misses, it->frequency != nullptr);
    cs_json_text(out, "frequency", it->frequency);
    cs_weak_json_common(out, &verdict->common);
    cs_json_text(out, "failure", verdict->failure == nullptr ? nullptr : verdict->failure->name);
    put_real(out, "finding", it->row == nullptr ? 0 : (double)it->row->finding->number,
             it->row != nullptr);
    put_worst(out, "outage", verdict->failure, verdict->outage);
    cs_json_text(out, "replay", it->replay);
    cs_text_puts(out, "}");
}

static void put_verdicts(struct cs_text *out, const struct cs_weak_summary *summary)
{
    cs_json_begin(out, "verdicts", "[");
    for (size_t i = 0; i < summary->n_judged; i++) {
        for (size_t t = 0; t < summary->judged[i].n_types; t++) {
            put_verdict(out, summary->judged[i].subject, &summary->judged[i].types[t]);
        }
    }
    cs_text_puts(out, "]");
}

static void put_summary(struct cs_text *out, const struct cs_weak_summary *summary)
{
    cs_json_begin(out, "summary", "{");
    cs_json_text(out, "partial", summary->partial);
    cs_json_text(out, "failsCheck", summary->fails_check);
    cs_json_text(out, "alwaysOut", summary->always_out);
    cs_json_text(out, "against", summary->against);
    cs_json_text(out, "headline", summary->headline);
    cs_json_text(out, "sentence", summary->sentence);
    cs_json_text(out, "verdict", verdicts[summary->points->verdict]);
    cs_json_text(out, "targets", summary->targets);
    cs_json_text(out, "commonCauses", summary->common_causes);
    cs_json_text(out, "dataAtRisk", summary->data_at_risk);
    cs_json_begin(out, "lists", "[");
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        const struct cs_weak_list *list = &summary->lists[kind];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "kind", list->id);
        cs_json_text(out, "title", list->title);
        cs_json_text(out, "meaning", list->meaning);
        cs_json_text(out, "extent", list->extent);
        cs_json_count(out, "count", list->count);
        put_numbers(out, "shown", list->shown, list->n_shown);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    put_changes(out, summary);
    cs_json_text(out, "operators", summary->points->operators);
    cs_json_text(out, "basis", summary->basis);
    cs_json_text(out, "leftOut", summary->left_out);
    cs_text_puts(out, "}");
}

static void put_against(struct cs_text *out, const struct cs_weak_summary *summary)
{
    const struct cs_weak_points *earlier = summary->points->against;
    cs_json_begin(out, "against", earlier == nullptr ? "null" : "{");
    if (earlier == nullptr) {
        return;
    }
    cs_json_text(out, "file", earlier->file);
    cs_json_text(out, "title", earlier->title);
    put_numbers(out, "new", summary->added.rows, summary->added.count);
    cs_json_begin(out, "gone", "[");
    for (size_t i = 0; i < summary->gone.count; i++) {
        put_finding(out, summary->gone.rows[i]);
    }
    cs_text_puts(out, "]");
    put_numbers(out, "worse", summary->worse.rows, summary->worse.count);
    put_numbers(out, "better", summary->better.rows, summary->better.count);
    cs_text_puts(out, "}");
}

/* ---- What was simulated ---- */

static void put_services(struct cs_text *out, const struct cs_weak_points *points)
{
    cs_json_begin(out, "services", "[");
    for (size_t i = 0; i < points->n_services; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", points->services[i].id);
        cs_json_text(out, "name", points->services[i].name);
        cs_json_text(out, "subject", points->services[i].subject->id);
        cs_json_flag(out, "hasTarget", points->services[i].has_target);
        cs_json_flag(out, "alwaysOut", points->services[i].is_always_out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_failures(struct cs_text *out, const struct cs_weak_points *points)
{
    cs_json_begin(out, "failures", "[");
    for (size_t i = 0; i < points->n_failures; i++) {
        const struct cs_weak_failure *failure = &points->failures[i];
        if (failure->stands_for == 0) {
            continue;
        }
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", failure->name);
        cs_json_text(out, "title", failure->title);
        cs_json_text(out, "cause", failure->cause);
        cs_json_text(out, "type", type_name(failure->after));
        cs_json_text(out, "group", failure->group);
        cs_json_flag(out, "planned", failure->planned);
        cs_json_flag(out, "commonCause", failure->is_common_cause);
        cs_json_count(out, "standsFor", failure->stands_for);
        put_real(out, "perYear", failure->per_year, failure->per_year > 0);
        cs_json_text(out, "recovery",
                     failure->n_outages > 0 ? cs_recovery_names[failure->recovery] : nullptr);
        cs_json_flag(out, "missed", failure->missed);
        cs_json_begin(out, "outages", "[");
        for (size_t k = 0; k < failure->n_outages; k++) {
            put_worst(out, nullptr, failure, &failure->outages[k]);
        }
        cs_text_puts(out, "]}");
    }
    cs_text_puts(out, "]");
}

static void put_pairs(struct cs_text *out, const struct cs_weak_points *points)
{
    cs_json_begin(out, "pairs", "[");
    for (size_t i = 0; i < points->n_pairs; i++) {
        const struct cs_weak_pair *pair = &points->pairs[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "first", pair->first->name);
        cs_json_text(out, "second", pair->second->name);
        cs_json_text(out, "phase", cs_failure_phase_names[pair->phase]);
        cs_json_begin(out, "phases", "[");
        for (unsigned phase = 0; phase < CS_FAILURE_PHASES; phase++) {
            if ((pair->phases >> phase & 1U) != 0) {
                cs_json_text(out, nullptr, cs_failure_phase_names[phase]);
            }
        }
        cs_text_puts(out, "]");
        cs_json_integer(out, "gap_us", pair->gap);
        put_outage(out, "outage", &pair->outage);
        cs_json_count(out, "finding", pair->finding);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_losses(struct cs_text *out, const struct cs_weak_points *points)
{
    cs_json_begin(out, "dataLoss", "[");
    for (size_t i = 0; i < points->n_losses; i++) {
        const struct cs_weak_loss *loss = &points->losses[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", loss->name);
        cs_json_text(out, "unstored", loss->unstored);
        cs_json_flag(out, "missed", loss->is_missed);
        cs_json_integer(out, "limit_us", loss->limit);
        put_real(out, "lost_us", (double)loss->most, loss->most != CS_TIME_MAX);
        cs_json_text(out, "failure", loss->failure);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_counts(struct cs_text *out, const struct cs_weak_points *points)
{
    cs_json_begin(out, "simulated", "{");
    cs_json_count(out, "failures", points->simulated.failures);
    cs_json_count(out, "planned", points->simulated.planned);
    cs_json_count(out, "represented", points->simulated.represented);
    cs_json_count(out, "pairs", points->simulated.pairs);
    cs_json_count(out, "allPairs", points->simulated.all_pairs);
    cs_json_count(out, "runs", points->simulated.runs);
    cs_json_integer(out, "watch_us", points->watch);
    cs_text_puts(out, "}");
    cs_json_begin(out, "targets", "{");
    cs_json_count(out, "services", points->n_targets);
    cs_json_count(out, "missedBy", points->n_missed);
    put_texts(out, "notChecked", points->unchecked, points->n_unchecked);
    if (points->n_undecided > 0) {
        put_texts(out, "undecided", points->undecided, points->n_undecided);
    }
    if (points->n_untested > 0) {
        put_texts(out, "notTested", points->untested, points->n_untested);
    }
    if (points->n_losses > 0) {
        put_losses(out, points);
    }
    cs_text_puts(out, "}");
    put_texts(out, "leftOut", points->left_out, points->n_left_out);
}

void cs_weak_json(struct cs_text *out, const struct cs_weak_report *report)
{
    const struct cs_weak_points *points = report->points;
    struct cs_arena *arena = cs_arena_new(CS_WEAK_MEMORY);
    const struct cs_weak_summary *summary = cs_weak_summary_make(arena, report);
    cs_text_puts(out, "{");
    cs_json_text(out, "file", points->file);
    cs_json_text(out, "replay", report->command);
    cs_json_text(out, "title", points->title);
    /* As a text: a double would not hold every seed. */
    cs_json_text(out, "seed", cs_arena_printf(arena, "%" PRIu64, points->seed));
    cs_json_flag(out, "partial", points->is_partial);
    cs_json_flag(out, "singleOnly", points->is_single_only);
    put_summary(out, summary);
    put_verdicts(out, summary);
    put_counts(out, points);
    put_against(out, summary);
    put_services(out, points);
    cs_json_begin(out, "findings", "[");
    for (size_t i = 0; i < points->n_findings; i++) {
        put_finding(out, &summary->rows[i]);
    }
    cs_text_puts(out, "]");
    put_failures(out, points);
    put_pairs(out, points);
    cs_text_puts(out, "}\n");
    cs_arena_free(arena);
}
