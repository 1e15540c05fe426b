/* Selects what is said about an incident. */
#include "reports/incident/summary.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/english/replay.h"
#include "language/english/report.h"
#include "language/numbers.h"
#include "reports/incident/clock.h"
#include "reports/incident/replay.h"
#include "reports/run/report.h"
#include "sim/base/caseless.h"

static size_t at_most(size_t count, size_t most)
{
    return count < most ? count : most;
}

struct cs_log_words cs_incident_words(struct cs_arena *arena,
                                      const struct cs_incident_report *report)
{
    return (struct cs_log_words){
        .arena = arena,
        .language = report->cover != nullptr ? report->cover->language : cs_language_find("en"),
        .evidence = report->incident->evidence,
        .zone_minutes = report->zone_minutes,
        .day = cs_instant_day(arena, report->incident->main->at, report->zone_minutes)};
}

/* Every format prints the text SIMULATED below its pages and pictures. */
static const struct cs_cover *cover_of(const struct cs_log_words *words,
                                       const struct cs_incident_report *report)
{
    const struct cs_cover *given = report->cover;
    struct cs_language *language = CS_NEW(words->arena, struct cs_language);
    struct cs_cover *cover = CS_NEW(words->arena, struct cs_cover);
    *language = *words->language;
    language->texts[CS_T_SIMULATED] =
        language->texts[report->replay != nullptr ? CS_T_REPLAY_NOTE
                        : cs_incident_is_about_services(report->incident)
                            ? CS_T_INCIDENT_NOTE_OF_SERVERS
                            : CS_T_INCIDENT_NOTE];
    if (given != nullptr) {
        *cover = *given;
    }
    cover->language = language;
    return cover;
}

/* ---- Roles ---- */

static const char *bound_text(const struct cs_log_words *words,
                              const struct cs_interruption_bound *bound)
{
    const char *time = cs_log_exact_time(words, bound->line->at);
    return bound->certainty == CS_CERTAINTY_SEEN ? time
           : bound->certainty == CS_CERTAINTY_DERIVED
               ? CS_LOG_SAY(words, CS_T_INCIDENT_IS_DERIVED, {"what", time})
               : cs_log_fixed(words, CS_T_INCIDENT_NOT_LOGGED);
}

static const char *end_text(const struct cs_log_words *words, const struct cs_interruption *of)
{
    return of->back == nullptr ? bound_text(words, &of->end)
                               : CS_LOG_SAY(words, CS_T_INCIDENT_BACK_BY,
                                            {"time", cs_log_time(words, of->back->at)});
}

static const char *owners_text(const struct cs_log_words *words, const struct cs_interruption *of)
{
    const char *unknown = cs_log_fixed(words, CS_T_IS_UNKNOWN);
    const char *from = of->from_node != nullptr ? of->from_node : unknown;
    if (of->to_node == nullptr || cs_same_name(of->from_node, of->to_node)) {
        return from;
    }
    return CS_LOG_SAY(words, CS_T_INCIDENT_OWNERS_ARE, {"from", from}, {"to", of->to_node});
}

const bool *cs_incident_choose_rows(const struct cs_incident_summary *summary, size_t most)
{
    const struct cs_incident *incident = summary->incident;
    bool *is_chosen = CS_NEW_ARRAY(summary->words.arena, bool, incident->n_interruptions + 1);
    size_t count;
    const struct cs_interruption *const longest[] = {cs_incident_longest(incident, &count),
                                                     cs_incident_longest_proven(incident)};
    for (size_t i = 0; i < CS_LEN(longest) && most > 0; i++) {
        if (longest[i] != nullptr && !is_chosen[longest[i] - incident->interruptions]) {
            is_chosen[longest[i] - incident->interruptions] = true;
            most--;
        }
    }
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < incident->n_interruptions && most > 0; i++) {
            const struct cs_interruption *of = &incident->interruptions[i];
            bool is_urgent = of->end.certainty == CS_CERTAINTY_UNKNOWN &&
                             of->purpose == CS_ROLE_FOR_USERS;
            if (!is_chosen[i] && (is_urgent || pass == 1)) {
                is_chosen[i] = true;
                most--;
            }
        }
    }
    return is_chosen;
}

static void add_rows(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_incident *incident = summary->incident;
    summary->n_rows = at_most(incident->n_interruptions, CS_DOC_MOST_LINES);
    summary->rows = CS_NEW_ARRAY(words->arena, struct cs_interruption_row, summary->n_rows + 1);
    const bool *is_chosen = cs_incident_choose_rows(summary, summary->n_rows);
    struct cs_interruption_row *row = summary->rows;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        const struct cs_interruption *of = &incident->interruptions[i];
        if (!is_chosen[i]) {
            continue;
        }
        *row++ = (struct cs_interruption_row){.of = of,
                                              .label = cs_interruption_label(words, incident, of),
                                              .begin = bound_text(words, &of->begin),
                                              .end = end_text(words, of),
                                              .length = cs_interruption_length(words, of),
                                              .owners = owners_text(words, of)};
        summary->has_range = summary->has_range || cs_interruption_is_range(words, of);
    }
    if (cs_incident_may_have_other_roles(incident)) {
        summary->roles = cs_log_fixed(words, summary->n_rows == 0 ? CS_T_INCIDENT_ROLES_NOT_NAMED
                                                                  : CS_T_INCIDENT_ROLES_INCOMPLETE);
    } else if (summary->n_rows == 0) {
        summary->roles = cs_log_fixed(words, CS_T_INCIDENT_ROLES_NONE);
    }
}

static const char *interrupted_text(const struct cs_log_words *words,
                                    const struct cs_incident *incident,
                                    const struct cs_interruption *of)
{
    const char *least = cs_interruption_least(words, of);
    enum cs_fixed_text missing = of->end.certainty != CS_CERTAINTY_UNKNOWN
                                     ? CS_T_INCIDENT_BEGIN_IS_MISSING
                                 : cs_interruption_has_begin(of) ? CS_T_INCIDENT_END_IS_MISSING
                                                                 : CS_T_INCIDENT_BOTH_ARE_MISSING;
    enum cs_fixed_text text = cs_interruption_is_bounded(of)        ? CS_T_INCIDENT_WAS_OUT
                              : cs_interruption_lacks_detection(of) ? CS_T_INCIDENT_WAS_OUT_PLUS
                              : of->least >= CS_TELLING_MINIMUM     ? CS_T_INCIDENT_WAS_OUT_OPEN
                                                                    : CS_T_INCIDENT_WAS_OUT_UNKNOWN;
    const char *sentence = CS_LOG_SAY(words, text,
                                      {"name", cs_interruption_label(words, incident, of)},
                                      {"length", cs_interruption_length(words, of)},
                                      {"least", least}, {"missing", cs_log_fixed(words, missing)});
    if (of->back != nullptr) {
        sentence = cs_log_joined(
            words, sentence,
            CS_LOG_SAY(words, CS_T_INCIDENT_WAS_BACK, {"time", cs_log_time(words, of->back->at)}));
    }
    /* A range has the first sign, and one in the second of the beginning adds nothing. */
    if (of->most >= 0 || of->detection < 0 || of->first_sign == nullptr ||
        of->first_sign->at / CS_SECOND == of->begin.line->at / CS_SECOND) {
        return sentence;
    }
    return cs_log_joined(words, sentence,
                         CS_LOG_SAY(words, CS_T_INCIDENT_FIRST_SIGN,
                                    {"time", cs_log_time(words, of->first_sign->at)}));
}

/* With its own beginning, unless that is unknown or the time of the headline stands for it. */
static const char *timed_text(const struct cs_log_words *words, const struct cs_incident *incident,
                              const struct cs_interruption *of)
{
    const char *text = interrupted_text(words, incident, of);
    cs_time apart = of->begin.line->at - incident->main->at;
    if (of->begin.certainty == CS_CERTAINTY_UNKNOWN ||
        (apart > -CS_MINUTE && apart < CS_MINUTE && incident->n_interruptions == 1)) {
        return text;
    }
    const char *time = cs_log_time(words, of->begin.line->at);
    return strcmp(time, cs_log_time(words, incident->main->at)) == 0
               ? text
               : CS_LOG_SAY(words, CS_T_INCIDENT_OUT_FROM, {"time", time}, {"what", text});
}

/* The roles besides those two; if there are none, that the first one was interrupted again. */
static const char *others_text(const struct cs_log_words *words, const struct cs_incident *incident,
                               const struct cs_interruption *longest,
                               const struct cs_interruption *proven)
{
    const struct cs_story story = {.arena = words->arena, .language = words->language};
    const char *told[] = {
        cs_interruption_label(words, incident, longest),
        cs_interruption_label(words, incident, proven->least > longest->least ? proven : longest)};
    struct cs_few_names names = {0};
    for (size_t i = 0; i < incident->n_interruptions && names.count < CS_FEW_NAMES; i++) {
        const char *label = cs_interruption_label(words, incident, &incident->interruptions[i]);
        if (strcmp(label, told[0]) != 0 && strcmp(label, told[1]) != 0) {
            cs_few_names_add(&names, label);
        }
    }
    return names.count > 0 ? cs_few_names_fill(&story, CS_T_INCIDENT_ALSO_OUT, &names)
           : strcmp(told[0], told[1]) == 0 ? cs_log_fixed(words, CS_T_INCIDENT_ALL_OUT)
                                           : nullptr;
}

/* What the incident did to roles, for the sentence below the headline. */
static const char *effect_text(const struct cs_log_words *words, const struct cs_incident *incident)
{
    size_t count;
    const struct cs_interruption *longest = cs_incident_longest(incident, &count);
    if (longest == nullptr) {
        return cs_log_fixed(words, cs_incident_may_have_other_roles(incident)
                                       ? CS_T_INCIDENT_ROLES_UNKNOWN
                                   : incident->n_interruptions > 0 ? CS_T_INCIDENT_ROLES_ONLY_OWN
                                                                   : CS_T_INCIDENT_ROLES_NONE);
    }
    const struct cs_interruption *proven = cs_incident_longest_proven(incident);
    const char *text = timed_text(words, incident, longest);
    if (proven->least > longest->least) {
        text = cs_log_joined(words, text, timed_text(words, incident, proven));
    }
    return cs_log_joined(words, text,
                         count > 1 ? others_text(words, incident, longest, proven) : nullptr);
}

/* ---- The rest ---- */

static void add_headline(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_incident *incident = summary->incident;
    const char *cluster = words->evidence->inventory.cluster;
    summary->name = summary->cover->title != nullptr ? summary->cover->title
                    : cluster == nullptr
                        ? cs_log_fixed(words, CS_T_INCIDENT_TITLE)
                        : CS_LOG_SAY(words, CS_T_INCIDENT_TITLE_OF, {"cluster", cluster});
    summary->title = cs_incident_title(words, incident);
    summary->headline = cs_arena_printf(words->arena, "%s.", summary->title);
    summary->sentence = cs_log_joined(words,
                                      CS_LOG_SAY(words, CS_T_INCIDENT_AT, {"date", words->day},
                                                 {"time", cs_log_time(words, incident->main->at)},
                                                 {"zone", summary->zone}),
                                      effect_text(words, incident));
    summary->when = cs_log_joined(
        words,
        cs_log_period_text(words, incident->lines[0].at, incident->lines[incident->n_lines - 1].at),
        summary->zone);
}

static void add_causes(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    size_t count = summary->incident->n_causes;
    summary->n_causes = at_most(count, CS_INCIDENT_MOST_CAUSES);
    if (count == 0) {
        summary->cause_note = cs_log_fixed(words, CS_T_INCIDENT_NO_CAUSE);
    } else if (count > summary->n_causes) {
        summary->cause_note = CS_LOG_SAY(
            words,
            count - summary->n_causes == 1 ? CS_T_INCIDENT_ONE_MORE_CAUSE
                                           : CS_T_INCIDENT_MORE_CAUSES,
            {"count", cs_log_number(words, count - summary->n_causes)});
    }
    for (size_t i = 1; i < summary->n_causes; i++) {
        if (summary->incident->causes[i]->at < summary->incident->causes[i - 1]->at) {
            summary->cause_note = cs_log_joined(
                words, cs_log_fixed(words, CS_T_INCIDENT_CAUSES_ORDER), summary->cause_note);
            break;
        }
    }
}

static const char *name_or(const struct cs_log_words *words, const char *name,
                           enum cs_fixed_text otherwise)
{
    return name != nullptr ? name : cs_log_fixed(words, otherwise);
}

static const char *disagreement_text(const struct cs_log_words *words,
                                     const struct cs_disagreement *of)
{
    cs_time apart = of->other->at - of->one->at;
    cs_time unit = apart < CS_SECOND ? CS_SECOND / 1000 : CS_SECOND / 10;
    const char *span = cs_say_units(words->arena, (apart + unit / 2) / unit, unit);
    const struct cs_message *one = of->one->message;
    if (of->type == CS_DISAGREE_OWNER) {
        const char *owner = one->type == CS_MESSAGE_ROLE_MOVED ? one->to : of->one->node;
        bool are_replicas = one->type == CS_MESSAGE_REPLICA_ROLE &&
                            of->other->message->type == CS_MESSAGE_REPLICA_ROLE;
        return CS_LOG_SAY(
            words, are_replicas ? CS_T_INCIDENT_DISAGREE_PRIMARY : CS_T_INCIDENT_DISAGREE_OWNER,
            {"subject", of->subject},
            {"owner", name_or(words, owner, CS_T_INCIDENT_SOME_NODE_INSIDE)},
            {"other", name_or(words, of->other->node, CS_T_INCIDENT_OTHER_NODE)}, {"span", span});
    }
    return cs_log_capitalised(
        words,
        CS_LOG_SAY(
            words, CS_T_INCIDENT_DISAGREE_MEMBERS,
            {"first", name_or(words, of->one->node, CS_T_INCIDENT_SOME_NODE)},
            {"first_lost", name_or(words, one->subject, CS_T_INCIDENT_OTHER_NODE)},
            {"second", name_or(words, of->other->node, CS_T_INCIDENT_SOME_NODE_INSIDE)},
            {"second_lost", name_or(words, of->other->message->subject, CS_T_INCIDENT_OTHER_NODE)},
            {"span", span}));
}

static void add_disagreements(struct cs_incident_summary *summary)
{
    summary->n_disagreements = at_most(summary->incident->n_disagreements,
                                       CS_INCIDENT_MOST_DISAGREEMENTS);
    for (size_t i = 0; i < summary->n_disagreements; i++) {
        summary->disagreements[i] = disagreement_text(&summary->words,
                                                      &summary->incident->disagreements[i]);
    }
}

/* The rules of Milestone's guide are about its own set-up, which logs don't show. A rule that must
 * always hold and did says nothing about the cluster. */
static size_t add_rules_with(struct cs_incident_summary *summary, enum cs_verdict verdict)
{
    const struct cs_judgement *judgement = summary->report->judgement;
    size_t count = 0;
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *rule = &judgement->rules[i];
        if (rule->verdict != verdict || strncmp(rule->rule->id, "GUIDE-", strlen("GUIDE-")) == 0 ||
            (verdict == CS_VERDICT_PASS && cs_doc_holds_always(rule->rule))) {
            continue;
        }
        if (verdict != CS_VERDICT_UNDECIDED) {
            summary->rules[summary->n_rules++] = rule;
        }
        count++;
    }
    return count;
}

static void add_rules(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    summary->rules = CS_NEW_ARRAY(words->arena, const struct cs_rule_verdict *,
                                  summary->report->judgement->rule_count + 1);
    summary->n_failed = add_rules_with(summary, CS_VERDICT_FAIL);
    (void)add_rules_with(summary, CS_VERDICT_PASS);
    summary->n_undecided = add_rules_with(summary, CS_VERDICT_UNDECIDED);
    bool has_applied = summary->n_rules + summary->n_undecided > 0;
    const char *verdict = cs_log_fixed(words, summary->n_failed > 0 ? CS_T_INCIDENT_RULES_VIOLATED
                                              : has_applied         ? CS_T_INCIDENT_RULES_KEPT
                                                                    : CS_T_INCIDENT_RULES_NONE);
    const char *open = CS_LOG_SAY(
        words, summary->n_undecided == 1 ? CS_T_INCIDENT_RULE_OPEN : CS_T_INCIDENT_RULES_OPEN,
        {"count", cs_log_number(words, summary->n_undecided)});
    summary->rules_text = cs_log_joined(words, verdict, summary->n_undecided > 0 ? open : nullptr);
}

/* No rule about a real cluster can pass, so only an expectation makes 0 mean "met". */
int cs_incident_exit_status(const struct cs_judgement *judgement)
{
    enum { UNDECIDED = 4 };
    return judgement->exit_status == 0 && judgement->expectation_count == 0
               ? UNDECIDED
               : judgement->exit_status;
}

const struct cs_incident_summary *cs_incident_summary_make(struct cs_arena *arena,
                                                           const struct cs_incident_report *report)
{
    struct cs_incident_summary *summary = CS_NEW(arena, struct cs_incident_summary);
    summary->words = cs_incident_words(arena, report);
    summary->words.file_names = cs_log_short_names(arena, report->incident->evidence);
    summary->report = report;
    summary->incident = report->incident;
    summary->cover = cover_of(&summary->words, report);
    summary->zone = cs_zone_name(arena, report->zone_minutes);
    add_headline(summary);
    add_rows(summary);
    add_causes(summary);
    add_disagreements(summary);
    cs_incident_state_certainty(summary);
    if (report->judgement != nullptr) {
        add_rules(summary);
    }
    if (report->replay != nullptr) {
        summary->replay = cs_replay_summary_make(&summary->words, report->replay);
    }
    return summary;
}
