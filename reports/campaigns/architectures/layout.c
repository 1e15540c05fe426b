/* Lays out a comparison of architectures: the first screen, and the pages of a report. */
#include "reports/campaigns/architectures/layout.h"

#include <string.h>

#include "language/english/architectures.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/weak_points.h"
#include "reports/document/own_words.h"

/* A row for each architecture, and a column for each of the aspects that applies. */
static void tell_table(struct cs_document *document, const struct cs_architectures *all,
                       const enum cs_architecture_aspect *aspects, size_t count)
{
    struct cs_range_row rows[CS_ARCHITECTURES + 1];
    const struct cs_downtime_scale scale = cs_range_scale(
        document->arena, rows, cs_architecture_range_rows(document, all, rows));
    struct cs_column columns[CS_ARCHITECTURE_ASPECTS + 1] = {{"", CS_ALIGN_START, 2}};
    size_t n_columns = 1;
    for (size_t a = 0; a < count; a++) {
        const struct cs_architecture_cell cell = cs_architecture_cell(document, all, all->choice,
                                                                      aspects[a]);
        const bool has_bars = aspects[a] == CS_ASPECT_RANGE && !document->is_screen;
        columns[n_columns] = (struct cs_column){cell.title, CS_ALIGN_START, has_bars ? 5 : 2};
        n_columns += cell.text != nullptr;
    }
    cs_doc_table(document, nullptr, columns, n_columns);
    const struct cs_architecture *architecture = nullptr;
    for (size_t i = 0; (architecture = cs_architecture_shown(all, i)) != nullptr; i++) {
        const enum cs_ink ink = architecture == all->choice ? CS_INK_BOLD : CS_INK_PLAIN;
        cs_doc_add(document, rows[i].title, ink, 0);
        for (size_t a = 0; a < count; a++) {
            if (cs_architecture_cell(document, all, all->choice, aspects[a]).text != nullptr) {
                const char *text =
                    cs_architecture_cell(document, all, architecture, aspects[a]).text;
                cs_doc_add(document, text == nullptr ? "" : text, ink, 0);
            }
            if (aspects[a] == CS_ASPECT_RANGE) {
                const struct cs_gauge gauge = cs_range_gauge(&scale, architecture->service);
                cs_doc_set_gauge(document, &gauge);
                cs_doc_set_ticks(document, scale.ticks, scale.count);
            }
        }
    }
}

static const char *say_targets(const struct cs_document *words, const struct cs_architectures *all)
{
    struct cs_short_list list = {0};
    for (size_t g = 0; g < all->n_target_limits; g++) {
        cs_short_list_add(
            words, &list,
            cs_say_architecture_target_limit(words, all->subjects, &all->target_limits[g]));
    }
    return list.count == 0
               ? nullptr
               : CS_SAID(
                     words, CS_T_ARCHITECTURES_TITLED,
                     {"name", cs_doc_fixed(words, list.count == 1 ? CS_T_TARGET : CS_T_TARGETS)},
                     {"value", cs_short_list_text(words, &list)});
}

void cs_tell_architecture_choice(struct cs_document *document, const struct cs_architectures *all)
{
    cs_doc_headline(document, CS_INK_BOLD, cs_say_architecture_headline(document, all),
                    cs_say_architecture_reason(document, all, document->is_screen));
}

/* Rows of facts: the architecture's purchases, changes and risks. */
static void tell_needs(struct cs_document *document, const struct cs_architectures *all,
                       const struct cs_architecture *architecture)
{
    const char *purchases = cs_say_upgrades(document, architecture->purchases,
                                            architecture->n_purchases, ", ");
    cs_doc_fact(document, CS_T_ARCHITECTURES_ROW_BUY,
                purchases == nullptr ? nullptr : cs_doc_sentence(document, purchases));
    for (size_t i = 0; i < architecture->n_improvements; i++) {
        cs_doc_add(document, i > 0 ? "" : cs_doc_fixed(document, CS_T_ARCHITECTURES_IMPROVEMENTS),
                   CS_INK_FAINT, 0);
        cs_tell_cell(document, cs_say_upgrades(document, &architecture->improvements[i], 1, ""));
    }
    if (architecture == all->choice && all->as_designed != nullptr &&
        strcmp(architecture->edition, all->as_designed->edition) != 0) {
        cs_doc_fact(document, CS_T_SQL_SERVER,
                    CS_SAID(document, CS_T_ARCHITECTURES_OTHER_EDITION,
                            {"after", architecture->edition},
                            {"before", all->as_designed->edition}));
    }
    const bool is_narrow = architecture == all->choice && all->has_deciding_limit &&
                           architecture->chances.all < CS_LIKELY;
    cs_doc_fact(document, is_narrow ? CS_T_ARCHITECTURES_FOR_MARGIN : CS_T_ARCHITECTURES_OPTIONAL,
                cs_say_reserve(document, architecture->reserve));
    cs_doc_fact(document, CS_T_ARCHITECTURES_RISKS,
                cs_say_architecture_risks(document, architecture, all->subjects, all->target_limits,
                                          all->n_target_limits));
}

void cs_tell_architecture_summary(struct cs_document *document,
                                  const struct cs_campaign_comparison *comparison)
{
    static const enum cs_architecture_aspect outages[] = {CS_ASPECT_TARGETS, CS_ASPECT_DOWNTIME,
                                                          CS_ASPECT_RANGE, CS_ASPECT_RESERVE,
                                                          CS_ASPECT_PATCHING};
    static const enum cs_architecture_aspect costs[] = {CS_ASPECT_PRICE, CS_ASPECT_COUNT,
                                                        CS_ASPECT_EDITION, CS_ASPECT_CAUSE};
    const struct cs_architectures *all = comparison->architectures;
    const char *notes[CS_ARCHITECTURE_NOTES];
    cs_say_architecture_notes(document, comparison, notes);
    cs_doc_gap(document);
    cs_doc_facts(document);
    tell_needs(document, all, all->choice);
    cs_doc_fact(document, CS_T_ARCHITECTURES_HOW_SURE,
                cs_say_architecture_certainty(document, all));
    (void)cs_doc_drop_if_empty(document);
    cs_doc_section(document, "architectures", CS_T_ARCHITECTURES_TABLE);
    cs_tell_optional(document, CS_INK_PLAIN, say_targets(document, all));
    tell_table(document, all, outages, CS_LEN(outages));
    cs_tell_range_legend(document, all->choice->service->target.availability > 0);
    cs_doc_gap(document);
    tell_table(document, all, costs, CS_LEN(costs));
    cs_doc_gap(document);
    for (size_t i = 1; i < CS_ARCHITECTURE_NOTES; i++) {
        cs_tell_optional(document, i + 1 < CS_ARCHITECTURE_NOTES ? CS_INK_PLAIN : CS_INK_FAINT,
                         notes[i]);
    }
    cs_tell_missed(document, &comparison->missed, comparison->designs[0]->years,
                   CS_T_SIZE_MISSED_CHANGES);
}

void cs_tell_architectures_briefly(struct cs_document *document,
                                   const struct cs_campaign_comparison *comparison)
{
    const struct cs_architectures *all = comparison->architectures;
    cs_tell_architecture_choice(document, all);
    cs_tell_architecture_summary(document, comparison);
    cs_doc_text(document, CS_INK_PLAIN,
                all->folder == nullptr
                    ? cs_doc_fixed(document, CS_T_ARCHITECTURES_MORE)
                    : CS_SAID(document, CS_T_ARCHITECTURES_SAVED, {"folder", all->folder}));
}

/* ---- Pages ---- */

/* An architecture that meets its targets without a rival's free setting would look worse than it
 * is. */
static void tell_reserves(struct cs_document *document, const struct cs_architectures *all)
{
    const struct cs_architecture *architecture = nullptr;
    bool has_any = false;
    for (size_t i = 0; (architecture = cs_architecture_shown(all, i)) != nullptr; i++) {
        has_any = has_any || architecture->reserve_chance > 0;
    }
    if (!has_any) {
        return;
    }
    cs_tell_cell(document, cs_doc_fixed(document, CS_T_ARCHITECTURES_ROW_RESERVE));
    for (size_t i = 0; (architecture = cs_architecture_shown(all, i)) != nullptr; i++) {
        cs_tell_cell(
            document,
            architecture->reserve_chance == 0
                ? ""
                : CS_SAID(document, CS_T_ARCHITECTURES_MET_IN,
                          {"cases", cs_say_cases(document, architecture->reserve_chance)}));
    }
}

static void tell_targets(struct cs_document *document, const struct cs_architectures *all)
{
    struct cs_column columns[CS_ARCHITECTURES + 2] = {{"", CS_ALIGN_START, 1}};
    size_t count = 0;
    for (const struct cs_architecture *architecture;
         (architecture = cs_architecture_shown(all, count)) != nullptr;) {
        columns[++count] = (struct cs_column){
            cs_say_architecture_title(document, all, architecture), CS_ALIGN_START, 1};
    }
    cs_summary_section(document, "targets", cs_doc_fixed(document, CS_T_TARGETS),
                       cs_doc_fixed(document, CS_T_ARCHITECTURES_TARGETS_ARE));
    cs_doc_table(document, nullptr, columns, count + 1);
    for (size_t g = 0; g < all->n_target_limits; g++) {
        struct cs_judged_limit limit = all->target_limits[g];
        if (limit.kind == CS_LIMIT_AVAILABILITY) {
            limit.text = cs_join(
                document, limit.text, ": ",
                cs_say_span(document->arena,
                            (double)limit.allowed / cs_periods_a_year(limit.rule.period)));
        }
        cs_tell_cell(document, cs_say_architecture_target_limit(document, all->subjects, &limit));
        for (size_t i = 0; i < count; i++) {
            const struct cs_architecture *architecture = cs_architecture_shown(all, i);
            cs_tell_architecture_verdict(document, &all->target_limits[g],
                                         &architecture->limit_verdicts[g],
                                         architecture->chances.each[g]);
        }
    }
    tell_reserves(document, all);
}

void cs_tell_architecture_verdict(struct cs_document *document, const struct cs_judged_limit *limit,
                                  const struct cs_limit_verdict *verdict, double chance)
{
    if (verdict->result == CS_TARGET_NONE) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_IS_UNTESTED), CS_INK_DOUBT, 0);
        return;
    }
    const bool is_met = verdict->result == CS_TARGET_MET, is_sure = chance >= CS_NEARLY_ALL;
    const char *result = is_met && !is_sure
                             ? CS_SAID(document,
                                       verdict->is_unlikely ? CS_T_ARCHITECTURES_UNLIKELY_IN
                                                            : CS_T_ARCHITECTURES_MET_IN,
                                       {"cases", cs_say_cases(document, chance)})
                             : cs_target_words[verdict->result];
    cs_doc_add(document,
               cs_say_with(document, cs_say_architecture_value(document, limit, verdict), result),
               is_met && is_sure                     ? CS_INK_GOOD
               : verdict->result == CS_TARGET_MISSED ? CS_INK_BAD
                                                     : CS_INK_DOUBT,
               0);
}

void cs_tell_architecture_diagram(struct cs_document *document,
                                  const struct cs_architecture *architecture)
{
    struct cs_report *calm = CS_NEW(document->arena, struct cs_report);
    *calm = (struct cs_report){.story = architecture->calm, .cover = document->cover};
    document->report = calm;
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_WEAK_DESIGN_SHOWS));
    document->report = nullptr;
}

static void tell_commands(struct cs_document *document,
                          const struct cs_campaign_comparison *comparison,
                          const struct cs_architecture *architecture)
{
    struct cs_arena *arena = document->arena;
    const char *const commands[] = {
        cs_architecture_campaign(arena, comparison, architecture),
        cs_architecture_run(arena, comparison, architecture, &architecture->server_failure),
        cs_architecture_run(arena, comparison, architecture, &architecture->patching),
        cs_architecture_loss_run(arena, comparison, architecture)};
    cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_ARCHITECTURES_CONFIRM));
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        if (commands[i] != nullptr) {
            cs_doc_command(document, commands[i]);
        }
    }
    for (size_t i = 0; i < architecture->n_single_points; i++) {
        cs_doc_command(document, cs_architecture_run(arena, comparison, architecture,
                                                     &architecture->single_points[i]));
    }
}

/* The worst failure for each limit that it misses; NULL. */
static const char *say_misses(const struct cs_document *words,
                              const struct cs_architecture *architecture, size_t n_limits)
{
    const char *text = nullptr;
    for (const struct cs_limit_verdict *it = architecture->limit_verdicts;
         it < architecture->limit_verdicts + n_limits; it++) {
        if (it->n_missed_by > 0 && (text == nullptr || strstr(text, it->missed_by[0]) == nullptr)) {
            text = cs_join(words, text, "; ", it->missed_by[0]);
        }
    }
    return text;
}

static void tell_architecture(struct cs_document *document, const struct cs_architectures *all,
                              const struct cs_architecture *architecture, bool in_full)
{
    enum { CAUSES = 3 };
    const char *causes = nullptr, *points = nullptr;
    for (size_t i = 0; i < architecture->causes.count && i < CAUSES; i++) {
        causes = cs_join(
            document, causes, "; ",
            cs_say_with(document, cs_doc_sentence(document, architecture->causes.kinds[i].title),
                        cs_say_roughly(document->arena, architecture->causes.kinds[i].us)));
    }
    for (size_t i = 0; i < architecture->n_single_points; i++) {
        points = cs_join(document, points, "; ", architecture->single_points[i].title);
    }
    cs_doc_heading(document, cs_doc_fixed(document, architecture->type->title));
    cs_doc_text(document, CS_INK_PLAIN, cs_say_architecture_description(document, architecture));
    cs_doc_facts(document);
    if (in_full) { /* else the tables have the gist */
        cs_doc_fact(document, CS_T_ARCHITECTURES_CAUSES, causes);
        cs_doc_fact(document, CS_T_ARCHITECTURES_ROW_POINTS, points);
    }
    cs_doc_fact(document, CS_T_ARCHITECTURES_MISSED_AFTER,
                say_misses(document, architecture, all->n_target_limits));
    if (architecture != all->choice) {
        tell_needs(document, all, architecture);
    }
    (void)cs_doc_drop_if_empty(document);
}

void cs_tell_architecture_failures(struct cs_document *document, const struct cs_architectures *all)
{
    static const enum cs_architecture_aspect aspects[] = {CS_ASPECT_SERVER, CS_ASPECT_DATA,
                                                          CS_ASPECT_POINTS, CS_ASPECT_VENDOR};
    cs_doc_section(document, "failures", CS_T_WEAK_SINGLES);
    bool is_judged = false; /* then the table of targets has the outage after a server failure */
    for (const struct cs_judged_limit *it = all->target_limits;
         it < all->target_limits + all->n_target_limits; it++) {
        is_judged |= it->kind == CS_LIMIT_OUTAGE && it->given == CS_AFTER_NODE &&
                     cs_is_same_service_family(all->subjects[it->subject].id,
                                               all->choice->service->subject);
    }
    tell_table(document, all, aspects + is_judged, CS_LEN(aspects) - is_judged);
    if (all->n_target_limits > 0) {
        tell_targets(document, all);
    }
}

void cs_tell_architecture_purchases(struct cs_document *document,
                                    const struct cs_architectures *all)
{
    cs_doc_section_named(document, "purchases", cs_doc_fixed(document, CS_T_ARCHITECTURES_PARTS));
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_ARCHITECTURES_ROW_BUY), CS_ALIGN_START, 3}};
    cs_doc_table(document, nullptr, columns, 2);
    for (const struct cs_architecture *architecture = all->architectures;
         architecture < all->architectures + all->n_architectures; architecture++) {
        cs_doc_add(document, cs_doc_fixed(document, architecture->type->title), CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_say_architecture_parts(document, architecture), CS_INK_PLAIN, 0);
    }
}

void cs_tell_architectures(struct cs_document *document,
                           const struct cs_campaign_comparison *comparison, bool is_terminal)
{
    const struct cs_architectures *all = comparison->architectures;
    cs_tell_architecture_choice(document, all);
    cs_tell_architecture_summary(document, comparison);
    cs_tell_architecture_failures(document, all);
    if (!is_terminal) {
        cs_doc_section(document, "design", CS_T_ARCHITECTURES_CHOSEN);
        cs_tell_architecture_diagram(document, all->choice);
    }
    cs_doc_section(document, "ways", CS_T_ARCHITECTURES_EACH);
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_ARCHITECTURES_FAIRNESS));
    for (size_t i = 0; i < all->n_architectures; i++) {
        tell_architecture(document, all, &all->architectures[i],
                          is_terminal || cs_has_appendix(document->cover) ||
                              &all->architectures[i] == all->choice);
        if (is_terminal) {
            tell_commands(document, comparison, &all->architectures[i]);
        }
    }
}
