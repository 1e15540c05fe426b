/* The first page: the verdict, who was affected and for how long, and what to do. */
#include "reports/document/brief.h"
#include "reports/document/first_parts.h"

#include <stdlib.h>
#include <string.h>

#include "reports/document/advice.h"
#include "reports/document/targets.h"

/* What the parts of the page share. */
struct brief {
    struct cs_document *document;
    const struct cs_report *report;
    struct cs_arena *arena;
    const struct cs_language *language;
    const struct cs_targets *targets;
    enum cs_served_kind kind;
    bool often;      /* something was interrupted more than once: its longest outage is shown */
    size_t all, hit; /* services, and how many of them were interrupted */
    const struct cs_served *worst; /* the longest outage; NULL: none */
};

static const char *fixed(const struct brief *brief, enum cs_fixed_text text)
{
    return brief->language->texts[text];
}

static const char *span_text(const struct brief *brief, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(brief->report->story, span, &text);
    return cs_text_keep(brief->arena, &text);
}

static bool is_counted(const struct brief *brief, const struct cs_served *served)
{
    return served->kind == brief->kind && served->known && !served->told->is_core_group;
}

static struct brief brief_of(struct cs_document *document)
{
    const struct cs_report *report = document->report;
    struct brief brief = {.document = document,
                          .report = report,
                          .arena = document->arena,
                          .language = document->cover->language,
                          .targets = cs_targets_find(report),
                          .kind = cs_doc_has_people(report) ? CS_SERVED_CLIENT : CS_SERVED_ROLE,
                          .worst = cs_doc_worst(report)};
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (is_counted(&brief, served)) {
            brief.all++;
            brief.hit += served->n_outages > 0;
            brief.often = brief.often || served->n_outages > 1;
        }
    }
    return brief;
}

/* ---- The verdict ---- */

/* What failed besides targets; NULL: nothing. */
static const char *failed_text(const struct brief *brief)
{
    const struct cs_judgement *judgement = brief->report->judgement;
    const struct cs_score failed = cs_doc_score(judgement, CS_VERDICT_FAIL);
    size_t expectations = failed.expectations - brief->targets->failures;
    if (judgement->exit_status != 1) {
        return NULL;
    }
    if (failed.documented + failed.always > 0) {
        return fixed(brief, CS_T_LEAD_FAILED_RULES);
    }
    if (expectations > 1) {
        return FILLED(brief, CS_T_LEAD_FAILED_EXPECTATIONS,
                      {"count", cs_doc_number(brief->document, expectations)});
    }
    return expectations == 1                ? fixed(brief, CS_T_LEAD_FAILED_EXPECTATION)
           : judgement->no_effect_count > 0 ? fixed(brief, CS_T_LEAD_NO_EFFECT)
                                            : NULL;
}

/* What was still unavailable at the end, and for the longest time; NULL: all was back. */
static const struct cs_served *still_out(const struct brief *brief)
{
    const struct cs_served *found = NULL;
    for (size_t i = 0; i < brief->report->outages->count; i++) {
        const struct cs_served *served = &brief->report->outages->served[i];
        if (is_counted(brief, served) && cs_doc_is_still_out(served) &&
            (found == NULL || served->outages[served->n_outages - 1].from <
                                  found->outages[found->n_outages - 1].from)) {
            found = served;
        }
    }
    return found;
}

/* What people still have to do without; else the longest that they went without something. */
static const char *outage_text(const struct brief *brief)
{
    const struct cs_served *worst = brief->worst;
    const struct cs_served *out = still_out(brief);
    if (out != NULL) {
        const struct cs_outage *last = &out->outages[out->n_outages - 1];
        return FILLED(brief, CS_T_LEAD_ONGOING, {"name", out->told->name},
                      {"span", span_text(brief, last->to - last->from)});
    }
    if (worst == NULL) {
        return fixed(brief, brief->kind == CS_SERVED_CLIENT ? CS_T_LEAD_NOBODY : CS_T_LEAD_NO_ROLE);
    }
    const char *name = worst->told->name;
    return FILLED(brief, worst->n_outages > 1 ? CS_T_LEAD_OUT_OFTEN : CS_T_LEAD_OUT, {"name", name},
                  {"span", span_text(brief, worst->total)},
                  {"count", cs_doc_number(brief->document, worst->n_outages)});
}

/* Whether an outage of what is counted comes from that deed. */
static bool has_interrupted(const struct brief *brief, size_t deed)
{
    for (size_t i = 0; i < brief->report->outages->count; i++) {
        const struct cs_served *served = &brief->report->outages->served[i];
        for (size_t j = 0; is_counted(brief, served) && j < served->n_outages; j++) {
            if (served->outages[j].root != NULL &&
                cs_doc_deed_number(brief->document, served->outages[j].root) == deed + 1) {
                return true;
            }
        }
    }
    return false;
}

/* What interrupted the services, each thing in a sentence; the longest outage's cause has what made
 * it worse, too. */
static void add_causes(const struct brief *brief, struct cs_text *out)
{
    const size_t most = brief->report->brevity > 3 ? 1 : 3;
    const struct cs_deeds *deeds = brief->document->deeds;
    const struct cs_outage *longest = brief->worst == NULL ? NULL : cs_doc_longest(brief->worst);
    size_t told = 0;
    for (size_t i = 0; i < deeds->count && told < most; i++) {
        if (!has_interrupted(brief, i)) {
            continue;
        }
        struct cs_text cause = {0};
        bool is_longest = longest != NULL && longest->root != NULL &&
                          cs_doc_deed_number(brief->document, longest->root) == i + 1;
        if (is_longest) {
            cs_outage_cause(brief->report->story, longest, &cause);
            cs_story_enlarge(&cause, 0);
        } else {
            cs_story_deed_alone(brief->report->story, deeds->list[i].times[0], &cause);
        }
        cs_text_puts(out, out->length == 0 ? "" : " ");
        size_t times = deeds->list[i].count;
        CS_FILL(out, brief->language, times > 1 ? CS_T_LEAD_CAUSE_OFTEN : CS_T_LEAD_CAUSE,
                {"what", cause.bytes}, {"count", cs_doc_number(brief->document, times)});
        cs_text_free(&cause);
        told++;
    }
}

/* What happened, how many were affected, and how it ended. */
static const char *sentence_of(const struct brief *brief, bool has_outage)
{
    struct cs_text text = {0};
    add_causes(brief, &text);
    if (brief->hit > 0 && !has_outage) {
        cs_text_printf(&text, "%s%s.", text.length == 0 ? "" : " ", outage_text(brief));
    }
    if (brief->hit > 0) {
        const char *which = FILLED(
            brief, brief->kind == CS_SERVED_CLIENT ? CS_T_SUMMARY_PEOPLE : CS_T_SUMMARY_ROLES,
            {"count", cs_doc_number(brief->document, brief->hit)},
            {"total", cs_doc_number(brief->document, brief->all)});
        cs_text_puts(&text, text.length == 0 ? "" : " ");
        CS_FILL(&text, brief->language, brief->hit == 1 ? CS_T_LEAD_IMPACT_ONE : CS_T_LEAD_IMPACT,
                {"which", which});
    }
    const struct cs_ending ending = cs_doc_ending(brief->document, brief->kind);
    if (ending.text != NULL) {
        cs_text_printf(&text, "%s%s.", text.length == 0 ? "" : " ", ending.text);
    }
    return text.length == 0 ? NULL : cs_text_keep(brief->arena, &text);
}

/* What is more important than an outage; NULL: nothing. */
static const char *trouble_text(const struct brief *brief)
{
    const struct cs_answer answer = cs_doc_answer_of(brief->report);
    const char *failed = failed_text(brief);
    if (failed != NULL) {
        return failed;
    }
    if (brief->report->judgement->exit_status > 1) {
        const char *unknown = cs_targets_unknown(brief->document);
        return unknown != NULL ? FILLED(brief, CS_T_SENTENCE, {"text", unknown})
                               : fixed(brief, CS_T_LEAD_UNDECIDED);
    }
    return answer.text == CS_T_ANSWER_PASS_UNDONE ? fixed(brief, CS_T_LEAD_UNDONE) : NULL;
}

static void add_headline(const struct brief *brief)
{
    const char *trouble = trouble_text(brief);
    bool missed = brief->targets->missed > 0;
    const char *text = missed            ? cs_doc_targets_missed(brief->document, brief->targets)
                       : trouble != NULL ? trouble
                                         : outage_text(brief);
    cs_doc_headline(brief->document, CS_INK_BOLD, text,
                    sentence_of(brief, trouble == NULL || missed));
}

/* Whether there are recording servers, and none was interrupted for their users. */
static bool records_on(const struct brief *brief)
{
    const struct cs_story *story = brief->report->story;
    size_t count = 0;
    for (size_t i = 0; i < brief->report->outages->count; i++) {
        const struct cs_served *served = &brief->report->outages->served[i];
        const char *seen_by = served->kind == CS_SERVED_CLIENT ? served->told->container : NULL;
        const struct cs_record *type = seen_by == NULL
                                           ? NULL
                                           : cs_story_set(story, seen_by, "ComponentType", 0);
        if (type != NULL && cs_same_text(type->to, "Recording Server")) {
            if (served->n_outages > 0) {
                return false;
            }
            count++;
        }
    }
    return count > 0;
}

/* What was done although nothing was interrupted; "": nothing. */
static const char *deeds_text(const struct brief *brief)
{
    enum { MOST = 3 };
    const struct cs_deeds *deeds = brief->document->deeds;
    struct cs_text text = {0};
    for (size_t i = 0; i < deeds->count && i < MOST; i++) {
        struct cs_text deed = {0};
        cs_story_deed_alone(brief->report->story, deeds->list[i].times[0], &deed);
        cs_text_puts(&text, i == 0 ? "" : " ");
        CS_FILL(&text, brief->language, CS_T_LEAD_CAUSE, {"what", deed.bytes});
        cs_text_free(&deed);
    }
    return cs_text_keep(brief->arena, &text);
}

struct cs_lead cs_doc_lead(struct cs_document *document)
{
    const struct brief brief = brief_of(document);
    const char *trouble = trouble_text(&brief);
    const char *idle = fixed(&brief, CS_T_LEAD_NO_EFFECT);
    bool after = brief.hit > 0 && trouble == idle; /* what people lose matters more */
    trouble = after ? NULL : trouble;
    const char *headline = trouble == NULL ? outage_text(&brief) : trouble;
    const char *sentence = sentence_of(&brief, trouble == NULL);
    if (after && sentence != NULL) {
        sentence = cs_arena_printf(brief.arena, "%s %s.", sentence, idle);
    }
    if (brief.hit > 0 && trouble == NULL && records_on(&brief)) {
        headline = FILLED(&brief, CS_T_LEAD_RECORDS, {"text", headline});
    }
    bool bad = brief.targets->missed > 0 || brief.report->judgement->exit_status == 1 ||
               still_out(&brief) != NULL;
    return (struct cs_lead){
        headline, sentence == NULL ? deeds_text(&brief) : sentence,
        brief.targets->count == 0 ? "" : cs_targets_text(document->report, brief.targets),
        bad                                 ? CS_INK_BAD
        : brief.hit == 0 && trouble == NULL ? CS_INK_GOOD
                                            : CS_INK_PLAIN};
}

/* What the reader must know besides: failures in their own words, and what a table cannot tell. */
static void add_warnings(const struct brief *brief)
{
    struct cs_document *document = brief->document;
    const size_t most = 5 - (brief->report->brevity > 3 ? 3 : brief->report->brevity);
    const struct cs_notices *notices = brief->report->notices;
    cs_doc_list(document);
    cs_doc_add_failures(document);
    for (size_t i = 0; i < notices->count; i++) {
        if (notices->list[i].brief != NULL) {
            cs_doc_add(document, notices->list[i].brief, CS_INK_DOUBT, notices->list[i].seq);
        }
    }
    struct cs_block *list = &document->blocks[document->count - 1];
    size_t left = list->n_words > most ? list->n_words - most : 0;
    if (left > 0) {
        list->n_words = most;
        cs_doc_add(document, FILLED(brief, CS_T_AND_MORE, {"count", cs_doc_number(document, left)}),
                   CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- The services ---- */

struct range {
    cs_time from, to;
    bool lasts;
};

static int by_length(const void *left, const void *right)
{
    cs_time a = *(const cs_time *)left;
    cs_time b = *(const cs_time *)right;
    return (a > b) - (a < b);
}

/* The longest outage in most of the repetitions. */
static const char *range_text(const struct brief *brief, const char *id)
{
    const struct cs_spread *spread = brief->report->spread;
    const struct cs_spread_service *service = cs_spread_find(spread, id);
    if (service == NULL) {
        return "";
    }
    size_t tail = cs_spread_tail(spread);
    cs_time *times = CS_NEW_ARRAY(brief->arena, cs_time, spread->count);
    for (size_t i = 0; i < spread->count; i++) {
        times[i] = service->times[i].longest;
    }
    qsort(times, spread->count, sizeof *times, by_length);
    const char *from = cs_doc_minutes(brief->arena, times[tail]);
    const char *to = cs_doc_minutes(brief->arena, times[spread->count - 1 - tail]);
    return strcmp(from, to) == 0 ? from
                                 : cs_arena_printf(brief->arena, "%s\xe2\x80\x93%s", from, to);
}

/* The table's columns: which of them there are depends on what is known. */
struct columns {
    struct cs_column list[7];
    size_t count;
    bool has_range, has_targets, has_share;
};

static void add_column(struct columns *columns, const char *title, enum cs_align align,
                       unsigned weight)
{
    columns->list[columns->count++] = (struct cs_column){title, align, weight};
}

static struct columns columns_of(const struct brief *brief)
{
    const struct cs_spread *spread = brief->report->spread;
    struct columns columns = {.has_range = spread != NULL,
                              .has_targets = brief->targets->count > 0,
                              .has_share = spread != NULL && brief->targets->count > 0};
    add_column(&columns,
               fixed(brief, brief->kind == CS_SERVED_CLIENT ? CS_T_FIRST_SERVICE : CS_T_FIRST_ROLE),
               CS_ALIGN_START, 1);
    if (columns.has_targets) {
        add_column(&columns, fixed(brief, CS_T_TARGET), CS_ALIGN_END, 0);
    }
    add_column(&columns, fixed(brief, CS_T_FIRST_OWN), CS_ALIGN_END, 0);
    if (columns.has_range) {
        add_column(&columns,
                   cs_spread_tail(spread) > 0
                       ? fixed(brief, CS_T_LEAD_RANGE)
                       : FILLED(brief, CS_T_LEAD_RANGE_ALL,
                                {"count", cs_doc_number(brief->document, spread->count)}),
                   CS_ALIGN_END, 0);
    }
    if (brief->often) {
        add_column(&columns, fixed(brief, CS_T_LEAD_TOTAL), CS_ALIGN_END, 0);
    }
    if (columns.has_share) {
        add_column(&columns, fixed(brief, CS_T_LEAD_SHARE), CS_ALIGN_END, 0);
    }
    if (columns.has_targets) {
        add_column(&columns, fixed(brief, CS_T_LEAD_RESULT), CS_ALIGN_START, 0);
    }
    return columns;
}

static const char *result_text(const struct brief *brief, const struct cs_target *target)
{
    static const enum cs_fixed_text texts[CS_VERDICTS] = {
        [CS_VERDICT_PASS] = CS_T_LEAD_MET,
        [CS_VERDICT_FAIL] = CS_T_LEAD_MISSED_ALL,
        [CS_VERDICT_NOT_EXERCISED] = CS_T_LEAD_TARGET_UNTESTED,
        [CS_VERDICT_UNDECIDED] = CS_T_LEAD_TARGET_OPEN};
    return target->verdict == CS_VERDICT_FAIL && target->longest != CS_TIME_MAX
               ? FILLED(brief, CS_T_LEAD_MISSED_BY,
                        {"span", cs_target_excess(brief->report, target,
                                                  cs_doc_minutes(brief->arena,
                                                                 target->longest - target->limit))})
               : fixed(brief, texts[target->verdict]);
}

/* What the run came to: the longest outage, or with a target what that is about. */
static const char *own_text(const struct brief *brief, const struct cs_served *served,
                            const struct cs_target *target)
{
    if (target == NULL) {
        return cs_doc_minutes(brief->arena, served == NULL ? 0 : served->longest);
    }
    bool is_time = target->longest != CS_TIME_MAX && target->verdict != CS_VERDICT_UNDECIDED &&
                   target->verdict != CS_VERDICT_NOT_EXERCISED;
    return is_time ? cs_doc_minutes(brief->arena, target->longest)
                   : cs_target_found(brief->report, target);
}

static const enum cs_ink inks[CS_VERDICTS] = {[CS_VERDICT_PASS] = CS_INK_GOOD,
                                              [CS_VERDICT_FAIL] = CS_INK_BAD,
                                              [CS_VERDICT_NOT_EXERCISED] = CS_INK_FAINT,
                                              [CS_VERDICT_UNDECIDED] = CS_INK_DOUBT};

/* `names` stand for all that was out as `id` was; `served` is NULL when nothing is known of it. */
static void add_row(const struct brief *brief, const struct columns *columns, const char *names,
                    const char *id, const struct cs_served *served, const struct cs_target *target)
{
    struct cs_document *document = brief->document;
    bool missed = target != NULL && target->verdict == CS_VERDICT_FAIL;
    /* The repetitions are known for all outages of a service together. */
    bool has_range = target == NULL ||
                     (target->kind == CS_TARGET_OUTAGE && target->after == CS_AFTER_OTHER);
    cs_doc_add(document, names, missed ? CS_INK_BOLD : CS_INK_PLAIN, 0);
    if (columns->has_targets) {
        cs_doc_add(document, target == NULL ? "" : cs_doc_minutes(brief->arena, target->limit),
                   missed ? CS_INK_BOLD : CS_INK_PLAIN, 0);
    }
    cs_doc_add(document, own_text(brief, served, target), CS_INK_BOLD, 0);
    if (columns->has_range) {
        cs_doc_add(document, has_range ? range_text(brief, id) : "", CS_INK_PLAIN, 0);
    }
    if (brief->often) {
        cs_doc_add(document, cs_doc_minutes(brief->arena, served == NULL ? 0 : served->total),
                   CS_INK_PLAIN, 0);
    }
    if (columns->has_share) {
        const char *percent =
            target == NULL || target->runs == 0 || target->verdict == CS_VERDICT_NOT_EXERCISED
                ? ""
                : FILLED(brief, CS_T_LEAD_SHARE_OF,
                         {"percent", cs_doc_number(document, 100 * target->met / target->runs)});
        cs_doc_add(document, percent, CS_INK_PLAIN, 0);
    }
    if (columns->has_targets) {
        cs_doc_add(document, result_text(brief, target), inks[target->verdict], 0);
    }
}

/* Rows that there is room for. */
static size_t most_rows(const struct brief *brief)
{
    return 8 - brief->report->brevity;
}

static bool is_same_result(const struct brief *brief, const struct cs_target *one,
                           const struct cs_target *other)
{
    return one->kind == other->kind && one->after == other->after && one->limit == other->limit &&
           one->longest == other->longest && one->verdict == other->verdict &&
           one->met == other->met &&
           strcmp(range_text(brief, one->subject), range_text(brief, other->subject)) == 0;
}

/* "Recording, Recording Server REC1" is one of several of the same name. */
static size_t common_length(const char *subject)
{
    return strcspn(subject, ",");
}

/* The names of all with the same result as target `place`, which are done then; of several of the
 * same name, how many: "Recording (2 of 2), Live and playback". */
static const char *names_alike(const struct brief *brief, size_t place, bool *done)
{
    enum { ROOM = 60 };
    const struct cs_target *list = brief->targets->list;
    struct cs_text names = {0};
    for (size_t i = place; i < brief->targets->count && names.length < ROOM; i++) {
        size_t all = 0;
        size_t alike = 0;
        if (done[i] || !is_same_result(brief, &list[place], &list[i])) {
            continue;
        }
        for (size_t j = 0; j < brief->targets->count; j++) {
            bool same = cs_target_is_alike(&list[i], &list[j]);
            bool joins = same && !done[j] && is_same_result(brief, &list[i], &list[j]);
            all += same;
            alike += joins;
            done[j] = done[j] || joins;
        }
        const char *subject = cs_story_name(list[i].subject);
        const char *name = cs_arena_text(brief->arena, subject, common_length(subject));
        cs_text_puts(&names, names.length == 0 ? "" : ", ");
        if (alike == 1) {
            cs_text_puts(&names, list[i].name);
        } else {
            const char *what = list[i].name + strlen(subject); /* ", data loss" */
            CS_FILL(&names, brief->language, CS_T_FIRST_SOME_OF, {"name", name},
                    {"count", cs_doc_number(brief->document, alike)},
                    {"total", cs_doc_number(brief->document, all)});
            cs_text_puts(&names, what);
        }
    }
    return cs_text_keep(brief->arena, &names);
}

/* The targets that are met and have no row: "Met: Recording (2 of 2)." */
static void say_met(const struct brief *brief, bool *done)
{
    struct cs_text names = {0};
    for (size_t i = 0; i < brief->targets->count; i++) {
        if (!done[i] && brief->targets->list[i].verdict == CS_VERDICT_PASS) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ",
                           names_alike(brief, i, done));
        }
    }
    if (names.length > 0) {
        cs_doc_text(brief->document, CS_INK_FAINT,
                    FILLED(brief, CS_T_LEAD_ALSO_MET, {"names", names.bytes}));
    }
    cs_text_free(&names);
}

static void add_targets(const struct brief *brief, const struct columns *columns)
{
    bool *done = CS_NEW_ARRAY(brief->arena, bool, brief->targets->count + 1);
    size_t rows = 0;
    for (size_t i = 0; i < brief->targets->count && rows < most_rows(brief); i++) {
        const struct cs_target *target = &brief->targets->list[i];
        if (!done[i]) {
            add_row(brief, columns, names_alike(brief, i, done), target->subject,
                    cs_served_find(brief->report->outages, target->subject), target);
            rows++;
        }
    }
    say_met(brief, done);
}

/* Without targets: what was interrupted, the longest first. */
static void add_outages(const struct brief *brief, const struct columns *columns)
{
    const struct cs_outages *outages = brief->report->outages;
    bool *done = CS_NEW_ARRAY(brief->arena, bool, outages->count + 1);
    for (size_t row = 0; row < most_rows(brief); row++) {
        size_t next = outages->count;
        for (size_t i = 0; i < outages->count; i++) {
            const struct cs_served *served = &outages->served[i];
            bool is_due = !done[i] && is_counted(brief, served) && served->n_outages > 0;
            if (is_due &&
                (next == outages->count || served->longest > outages->served[next].longest)) {
                next = i;
            }
        }
        if (next == outages->count) {
            break;
        }
        done[next] = true;
        const char *names = cs_doc_out_alike(brief->report, &outages->served[next]);
        if (names == NULL) { /* it stands in the row of another one */
            row--;
            continue;
        }
        add_row(brief, columns, names, outages->served[next].told->id, &outages->served[next],
                NULL);
    }
}

/* "Reports 2:05, API 2:09": what has no target and was interrupted. */
static void say_without_target(const struct brief *brief)
{
    const struct cs_outages *outages = brief->report->outages;
    struct cs_text names = {0};
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (is_counted(brief, served) && served->n_outages > 0 &&
            cs_targets_of(brief->targets, served->told->id) == NULL) {
            cs_text_printf(&names, "%s%s" CS_BOUND_BLANK "%s", names.length == 0 ? "" : ", ",
                           served->told->name, cs_doc_minutes(brief->arena, served->longest));
        }
    }
    if (names.length > 0) {
        cs_doc_text(brief->document, CS_INK_FAINT,
                    FILLED(brief, CS_T_LEAD_NO_TARGET, {"names", names.bytes}));
    }
    cs_text_free(&names);
}

static void say_not_affected(const struct brief *brief)
{
    const struct cs_overview first = cs_overview_of(brief->report);
    bool is_needed = brief->hit > 0 && brief->report->brevity < 2; /* the timeline says it, too */
    const char *names = is_needed ? cs_first_unaffected_names(&first) : "";
    if (names[0] != '\0') {
        cs_doc_text(brief->document, CS_INK_FAINT,
                    FILLED(brief, CS_T_LEAD_NOT_AFFECTED, {"names", names}));
    }
}

static void add_services(const struct brief *brief)
{
    struct cs_document *document = brief->document;
    const cs_time hour = 3600 * CS_SECOND;
    bool hours = brief->worst != NULL && brief->worst->total >= hour;
    for (size_t i = 0; i < brief->targets->count; i++) {
        hours = hours || brief->targets->list[i].limit >= hour;
    }
    const char *title = brief->targets->count > 0
                            ? cs_targets_text(document->report, brief->targets)
                            : fixed(brief, brief->kind == CS_SERVED_CLIENT ? CS_T_LEAD_SERVICES
                                                                           : CS_T_LEAD_ROLES);
    cs_doc_section_named(document, "answer", title);
    if (brief->hit == 0 && brief->targets->count == 0) {
        cs_doc_text(document, CS_INK_GOOD,
                    cs_arena_printf(brief->arena, "%s.", outage_text(brief)));
        return;
    }
    cs_doc_set_more(
        document, fixed(brief, brief->often ? (hours ? CS_T_LEAD_LONGEST_IN_HOURS
                                                     : CS_T_LEAD_LONGEST_IN_MINUTES)
                                            : (hours ? CS_T_LEAD_IN_HOURS : CS_T_LEAD_IN_MINUTES)));
    const struct columns columns = columns_of(brief);
    cs_doc_table(document, NULL, columns.list, columns.count);
    if (brief->targets->count > 0) {
        add_targets(brief, &columns);
        say_without_target(brief);
    } else {
        add_outages(brief, &columns);
    }
    say_not_affected(brief);
}

/* ---- Pictures and recommendations ---- */

const char *cs_doc_advice_effect(const struct cs_document *document, const struct cs_advice *advice,
                                 size_t missed)
{
    bool is_run = document->report != NULL; /* other runs may not */
    enum cs_fixed_text text = advice->fixes >= missed
                                  ? (is_run ? CS_T_LEAD_FIXES_RUN : CS_T_LEAD_FIXES_ALL)
                              : advice->fixes > 0 ? CS_T_LEAD_FIXES
                              : missed == 1       ? CS_T_LEAD_FIXES_NOT
                                                  : CS_T_LEAD_FIXES_NONE;
    if (missed == 0 || advice->kind != CS_ADVICE_CHANGE) {
        return advice->effect;
    }
    return CS_FILLED(document->arena, document->cover->language, text, {"effect", advice->effect},
                     {"count", cs_doc_number(document, advice->fixes)},
                     {"total", cs_doc_number(document, missed)});
}

static void add_advice(const struct brief *brief)
{
    const struct cs_advice_list *advice = brief->report->advice;
    struct cs_document *document = brief->document;
    size_t most = brief->report->brevity > 3 ? 2 : 3;
    if (advice == NULL) { /* nothing was tried: then what was tested */
        if (document->deeds->count == 0) {
            return;
        }
        cs_doc_section(document, "tested", CS_T_LEAD_TESTED);
        cs_doc_steps(document);
        for (size_t i = 0; i < document->deeds->count && i < 6; i++) {
            struct cs_text text = {0};
            const struct cs_record *deed = document->deeds->list[i].times[0];
            cs_story_deed_alone(brief->report->story, deed, &text);
            cs_doc_add(document,
                       cs_doc_minutes(brief->arena, deed->t_us - cs_doc_fault_time(brief->report)),
                       CS_INK_PLAIN, 0);
            cs_doc_add(document, text.bytes, CS_INK_PLAIN, deed->seq);
            cs_text_free(&text);
        }
        (void)cs_doc_drop_if_empty(document);
        return;
    }
    cs_doc_section(document, "advice", CS_T_LEAD_ADVICE);
    if (advice->count == 0) {
        cs_time chosen = cs_doc_chosen(brief->report);
        cs_doc_text(document, chosen > 0 ? CS_INK_PLAIN : CS_INK_FAINT,
                    chosen > 0
                        ? FILLED(brief, CS_T_LEAD_AGREE, {"chosen", span_text(brief, chosen)})
                        : fixed(brief, CS_T_LEAD_NO_ADVICE));
        return;
    }
    cs_doc_set_more(document, fixed(brief, CS_T_LEAD_ADVICE_NOTE));
    cs_doc_recommendations(document);
    for (size_t i = 0; i < advice->count && i < most; i++) {
        cs_doc_add(document, advice->list[i].title, CS_INK_BOLD, 0);
        cs_doc_add(document,
                   cs_doc_advice_effect(document, &advice->list[i], brief->targets->missed),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, advice->list[i].drawback, CS_INK_FAINT, 0);
    }
}

void cs_doc_brief_answer(struct cs_document *document)
{
    const struct brief brief = brief_of(document);
    add_headline(&brief);
    add_services(&brief);
    add_warnings(&brief);
    if (brief.hit > 0) {
        cs_doc_section(document, "overview", CS_T_LEAD_TIMELINE);
        cs_doc_picture(document, CS_PICTURE_PHASES_BRIEF, fixed(&brief, CS_T_LEAD_TIMELINE_SHOWS));
    }
    cs_doc_columns(document, 52);
    cs_doc_section(document, "plan", CS_T_LEAD_DESIGN);
    cs_doc_set_more(document, fixed(&brief, CS_T_LEAD_DESIGN_NOTE));
    cs_doc_picture(document, CS_PICTURE_DESIGN_BRIEF, fixed(&brief, CS_T_LEAD_DESIGN_SHOWS));
    cs_doc_column(document);
    add_advice(&brief);
    cs_doc_columns_end(document);
    cs_doc_brief_simulated(document);
}
