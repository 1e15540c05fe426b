#include <string.h>

#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/run/clock.h"

static const enum cs_ink inks[CS_VERDICTS] = {
    [CS_VERDICT_PASS] = CS_INK_GOOD,
    [CS_VERDICT_FAIL] = CS_INK_BAD,
    [CS_VERDICT_NOT_EXERCISED] = CS_INK_FAINT,
    [CS_VERDICT_UNDECIDED] = CS_INK_DOUBT,
};

static const enum cs_fixed_text words[CS_VERDICTS] = {
    [CS_VERDICT_PASS] = CS_T_PASS,
    [CS_VERDICT_FAIL] = CS_T_FAIL,
    [CS_VERDICT_NOT_EXERCISED] = CS_T_NOT_EXERCISED,
    [CS_VERDICT_UNDECIDED] = CS_T_UNDECIDED,
};

void cs_doc_add_verdict(struct cs_document *document, enum cs_verdict verdict, uint64_t seq)
{
    cs_doc_add(document, cs_doc_fixed(document, words[verdict]), inks[verdict], seq);
}

/* "at 00:10:31.125 Milestone XProtect Management Server OnlinePending -> Online (call-done)" */
static void decided_by(const struct cs_document *document, uint64_t seq, struct cs_text *out)
{
    const struct cs_record *record = seq == 0 ? nullptr
                                              : cs_trace_find(document->report->story->trace, seq);
    if (record == nullptr) {
        return;
    }
    struct cs_text brief = {0};
    char clock[48];
    cs_story_brief(document->report->story, record, &brief);
    const struct cs_hole holes[] = {{"time", cs_clock_text(record->t_us, clock, sizeof clock)},
                                    {"what", brief.bytes == nullptr ? "" : brief.bytes}};
    cs_fill(out, document->report->cover->language, CS_T_AT_TIME, holes, CS_LEN(holes));
    cs_text_free(&brief);
}

/* What happened just before the failure: often the reason in plain sight. */
static void just_before(const struct cs_document *document, const struct cs_expect_verdict *verdict,
                        struct cs_text *out)
{
    struct cs_text what = {0};
    for (size_t i = 0; verdict->of_run == CS_VERDICT_FAIL && i < CS_LEN(verdict->before); i++) {
        if (verdict->before[i] != 0) {
            cs_text_puts(&what, what.length == 0 ? "" : "; ");
            decided_by(document, verdict->before[i], &what);
        }
    }
    if (what.length > 0) {
        cs_text_puts(out, ". ");
        CS_FILL(out, document->report->cover->language, CS_T_JUST_BEFORE, {"what", what.bytes});
    }
    cs_text_free(&what);
}

static void add_result(struct cs_document *document, const struct cs_expect_verdict *verdict)
{
    if (verdict->verdict == CS_VERDICT_NOT_EXERCISED) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_IS_UNTESTED), CS_INK_DOUBT, 0);
    } else {
        cs_doc_add_verdict(document, verdict->verdict, verdict->seq);
    }
}

static void add_expectation(struct cs_document *document, const struct cs_expect_verdict *verdict)
{
    struct cs_text decided = {0};
    if (verdict->sentence != nullptr) {
        cs_text_puts(&decided, cs_doc_without_types(document, verdict->sentence));
        just_before(document, verdict, &decided);
    } else {
        decided_by(document, verdict->seq, &decided);
    }
    add_result(document, verdict);
    cs_doc_add(document, verdict->id, CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_doc_without_types(document, verdict->expected), CS_INK_PLAIN, 0);
    cs_doc_add(document, decided.bytes, CS_INK_PLAIN, verdict->seq);
    cs_text_free(&decided);
}

/* Ends a table of what held, which a page folds: it is as it should be. */
static void end_of_held(struct cs_document *document, enum cs_fixed_text caption)
{
    if (!cs_doc_drop_if_empty(document)) {
        struct cs_block *table = &document->blocks[document->count - 1];
        const char *count = cs_arena_printf(document->arena, "%zu",
                                            table->n_words / table->n_columns);
        table->caption = CS_FILLED(document->arena, document->report->cover->language, caption,
                                   {"count", count});
        cs_doc_set_depth(document, CS_DEPTH_MORE);
    }
}

static void add_no_effects(struct cs_document *document, const struct cs_judgement *judgement)
{
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        const struct cs_no_effect_finding *finding = &judgement->no_effects[i];
        cs_doc_add_verdict(document, CS_VERDICT_FAIL, finding->record->seq);
        cs_doc_add(document, cs_story_name(finding->record->subject), CS_INK_PLAIN, 0);
        cs_doc_add(document, finding->sentence, CS_INK_PLAIN, finding->record->seq);
        cs_doc_add(document, "", CS_INK_PLAIN, 0);
    }
}

static void add_expectations(struct cs_document *document, const struct cs_judgement *judgement)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_VERDICT), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ID), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_EXPECTATION), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_DECIDED_BY), CS_ALIGN_START, 3}};
    for (int held = 0; held <= 1; held++) {
        cs_doc_table(document, cs_doc_fixed(document, CS_T_EXPECTED_BY_SCENARIO), columns,
                     CS_LEN(columns));
        for (size_t i = 0; i < judgement->expectation_count; i++) {
            const struct cs_expect_verdict *verdict = &judgement->expectations[i];
            if ((verdict->verdict == CS_VERDICT_PASS) == (held == 1)) {
                add_expectation(document, verdict);
            }
        }
        if (held == 1) {
            end_of_held(document, CS_T_EXPECTED_AND_HELD);
        } else {
            add_no_effects(document, judgement);
            (void)cs_doc_drop_if_empty(document);
        }
    }
}

/* Whether the sentence itself ends with when it was. */
static bool says_when(const char *sentence, const char *clock)
{
    const char *at = strstr(sentence, clock);
    return at != nullptr && at - sentence > 4 && strncmp(at - 4, " at ", 4) == 0;
}

static void add_rule(struct cs_document *document, const struct cs_rule_verdict *verdict)
{
    struct cs_text text = {0};
    cs_text_puts(&text, verdict->rule->title);
    char clock[48];
    (void)cs_clock_text(verdict->failed_t_us, clock, sizeof clock);
    if (verdict->sentence != nullptr) {
        bool timed = verdict->verdict != CS_VERDICT_FAIL || says_when(verdict->sentence, clock);
        cs_text_printf(&text, ": %s%s%s%s", timed ? "" : "at ", timed ? "" : clock,
                       timed ? "" : " ", cs_doc_without_types(document, verdict->sentence));
    }
    if (verdict->fail_expected) {
        cs_text_printf(&text, " %s", cs_doc_fixed(document, CS_T_FAIL_EXPECTED));
    }
    uint64_t seq = verdict->failed_seq != 0 ? verdict->failed_seq : verdict->first_seq;
    cs_doc_add(document, cs_doc_fixed(document, words[verdict->verdict]),
               inks[verdict->fail_expected ? CS_VERDICT_PASS : verdict->verdict], seq);
    cs_doc_add(document, verdict->rule->id, CS_INK_PLAIN, 0);
    cs_doc_add(document, text.bytes, CS_INK_PLAIN, seq);
    cs_doc_add(document, verdict->rule->source, CS_INK_FAINT, 0);
    cs_text_free(&text);
}

bool cs_doc_holds_always(const struct cs_rule *rule)
{
    return strncmp(rule->id, "SAFE-", 5) == 0;
}

struct cs_score cs_doc_score(const struct cs_judgement *judgement, enum cs_verdict verdict)
{
    struct cs_score tally = {0};
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        tally.expectations += judgement->expectations[i].verdict == verdict;
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        bool counts = rule->verdict == verdict && !rule->fail_expected;
        bool always = counts && cs_doc_holds_always(rule->rule);
        tally.always += always;
        tally.documented += counts && !always;
    }
    return tally;
}

/* Rules for clusters pass on the placeholder of a design without one, which says nothing. */
static bool is_vacuous(const struct cs_document *document, const struct cs_rule_verdict *rule)
{
    return !cs_story_has_cluster(document->report->story) && rule->verdict == CS_VERDICT_PASS &&
           (strncmp(rule->rule->id, "WSFC-", 5) == 0 || cs_doc_holds_always(rule->rule));
}

/* Adds the rules with this verdict: what documents say, or what must hold in any cluster. */
static void add_rules_with(struct cs_document *document, const struct cs_judgement *judgement,
                           enum cs_verdict verdict, bool always)
{
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        if (rule->verdict == verdict && cs_doc_holds_always(rule->rule) == always &&
            !is_vacuous(document, rule)) {
            add_rule(document, rule);
        }
    }
}

/* What must hold in any cluster is no news when it did: on paper its number is enough. */
static void add_what_always_holds(struct cs_document *document,
                                  const struct cs_judgement *judgement,
                                  const struct cs_column *columns, size_t n_columns)
{
    cs_doc_table(document, cs_doc_fixed(document, CS_T_WHAT_DOCUMENTS_SAY), columns, n_columns);
    add_rules_with(document, judgement, CS_VERDICT_PASS, true);
    const struct cs_block *table = &document->blocks[document->count - 1];
    const char *count = cs_arena_printf(document->arena, "%zu", table->n_words / n_columns);
    if (table->n_words > 0) {
        end_of_held(document, CS_T_ALWAYS_AND_HELD);
        cs_doc_set_depth(document, CS_DEPTH_SCREEN);
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_FILLED(document->arena, document->report->cover->language, CS_T_ALWAYS_HELD,
                              {"count", count}));
    } else {
        (void)cs_doc_drop_if_empty(document);
    }
}

static void add_rules(struct cs_document *document, const struct cs_judgement *judgement)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_VERDICT), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_RULE), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_OUTCOME), CS_ALIGN_START, 3},
                                        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 4}};
    const char *caption = cs_doc_fixed(document, CS_T_WHAT_DOCUMENTS_SAY);
    cs_doc_table(document, caption, columns, CS_LEN(columns));
    for (int always = 0; always <= 1; always++) {
        add_rules_with(document, judgement, CS_VERDICT_FAIL, always == 1);
        add_rules_with(document, judgement, CS_VERDICT_UNDECIDED, always == 1);
    }
    (void)cs_doc_drop_if_empty(document);
    cs_doc_table(document, caption, columns, CS_LEN(columns));
    add_rules_with(document, judgement, CS_VERDICT_PASS, false);
    end_of_held(document, CS_T_SAID_AND_HELD);
    add_what_always_holds(document, judgement, columns, CS_LEN(columns));
    if (document->report->has_all) {
        cs_doc_table(document, caption, columns, CS_LEN(columns));
        add_rules_with(document, judgement, CS_VERDICT_NOT_EXERCISED, false);
        add_rules_with(document, judgement, CS_VERDICT_NOT_EXERCISED, true);
        (void)cs_doc_drop_if_empty(document);
        return;
    }
    const char *idle = cs_arena_printf(document->arena, "%u", judgement->rules_not_exercised);
    cs_doc_text(document, CS_INK_FAINT,
                CS_FILLED(document->arena, document->report->cover->language, CS_T_RULES_IDLE,
                          {"count", idle}));
}

void cs_doc_verdicts_section(struct cs_document *document)
{
    const struct cs_judgement *judgement = document->report->judgement;
    size_t first = document->count;
    cs_doc_section(document, "verdicts", CS_T_VERDICTS);
    add_expectations(document, judgement);
    add_rules(document, judgement);
    cs_doc_translate_times(document, first);
}
