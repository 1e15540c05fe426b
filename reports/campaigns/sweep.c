/* One or two parameters varied. */
#include <math.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "reports/campaigns/change_title.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/campaigns/summary/parts.h"

/* "Failures.StorageFailure.Every" in words, if it ends in `tail`; NULL when it does not. */
static const char *say_failure(const struct cs_document *document,
                               const struct cs_campaign_sweep *sweep, const char *path,
                               const char *tail, enum cs_fixed_text words)
{
    static const char failures[] = "Failures.";
    size_t head = strlen(failures);
    size_t length = strlen(path);
    size_t end = strlen(tail);
    if (strncmp(path, failures, head) != 0 || length <= head + end ||
        strcmp(path + length - end, tail) != 0) {
        return nullptr;
    }
    const struct cs_campaign_result *result = sweep->steps[0].campaign_result;
    const char *name = cs_arena_text(document->arena, path + head, length - end - head);
    size_t size = strlen(name);
    for (const struct cs_campaign_process *it = result->processes;
         it < result->processes + result->n_processes; it++) {
        if (strncmp(it->name, name, size) == 0 &&
            (it->name[size] == '\0' || it->name[size] == ' ')) {
            return CS_SAID(document, words, {"name", it->kind_title});
        }
    }
    return CS_SAID(document, words, {"name", cs_say_failure_kind(document->arena, name)});
}

static const char *say_path(const struct cs_document *document,
                            const struct cs_campaign_sweep *sweep, const char *path)
{
    const char *often = say_failure(document, sweep, path, ".Every", CS_T_SIZE_HOW_OFTEN);
    const char *lasts = say_failure(document, sweep, path, ".Repair", CS_T_SIZE_HOW_LONG);
    const char *own = strcmp(path, "OperatorReaction") == 0
                          ? cs_doc_fixed(document, CS_T_SIZE_REACTION)
                          : path;
    return often != nullptr ? often : lasts != nullptr ? lasts : own;
}

const char *cs_sweep_value(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep,
                           const struct cs_campaign_step *step)
{
    return sweep->paths[1] == nullptr ? step->values[0] : cs_sweep_setting(document, sweep, step);
}

const char *cs_sweep_setting(const struct cs_document *document,
                             const struct cs_campaign_sweep *sweep,
                             const struct cs_campaign_step *step)
{
    const char *first = CS_SAID(document, CS_T_SIZE_SETTING,
                                {"path", say_path(document, sweep, sweep->paths[0])},
                                {"value", step->values[0]});
    return sweep->paths[1] == nullptr
               ? first
               : CS_SAID(document, CS_T_AND_SECOND, {"first", first},
                         {"second", CS_SAID(document, CS_T_SIZE_SETTING,
                                            {"path", say_path(document, sweep, sweep->paths[1])},
                                            {"value", step->values[1]})});
}

const char *cs_sweep_paths(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep)
{
    const char *first = say_path(document, sweep, sweep->paths[0]);
    return sweep->paths[1] == nullptr
               ? first
               : CS_SAID(document, CS_T_AND_SECOND, {"first", first},
                         {"second", say_path(document, sweep, sweep->paths[1])});
}

const char *cs_sweep_axis(const struct cs_document *document, const struct cs_campaign_sweep *sweep)
{
    const char *often = say_failure(document, sweep, sweep->paths[0], ".Every",
                                    CS_T_SIZE_ONCE_EVERY);
    const char *lasts = say_failure(document, sweep, sweep->paths[0], ".Repair",
                                    CS_T_SIZE_MENDED_AFTER);
    return often != nullptr ? often : lasts != nullptr ? lasts : cs_sweep_title(document, sweep, 0);
}

/* How far it is from the lowest downtime. */
static const char *say_more(const struct cs_document *document,
                            const struct cs_campaign_sweep *sweep,
                            const struct cs_campaign_step *step)
{
    const struct cs_estimate *more = &step->more_us;
    int64_t unit = cs_change_unit(more);
    if (step == &sweep->steps[sweep->best]) {
        return cs_doc_fixed(document,
                            cs_sweep_has_best(sweep) ? CS_T_SIZE_BEST : CS_T_SIZE_REFERENCE);
    }
    return !more->known ? "?"
                        : CS_SAID(document, CS_T_SIZE_MORE_BETWEEN,
                                  {"value", cs_say_change(document, more->value, unit)},
                                  {"low", cs_say_change(document, more->low, unit)},
                                  {"high", cs_say_change(document, more->high, unit)});
}

static void add_step(struct cs_document *document, const struct cs_campaign_sweep *sweep,
                     const struct cs_campaign_step *step, const char *subject, bool first)
{
    const struct cs_campaign_service *service = cs_campaign_result_find(step->campaign_result,
                                                                        subject);
    if (service == nullptr) {
        return;
    }
    cs_doc_add(document, step->values[0], CS_INK_BOLD, 0);
    if (sweep->paths[1] != nullptr) {
        cs_doc_add(document, step->values[1], CS_INK_BOLD, 0);
    }
    cs_tell_available(document, service);
    cs_tell_cell(document, cs_say_interval(document, service));
    if (first) {
        cs_doc_add(document, say_more(document, sweep, step),
                   cs_sweep_is_as_good(sweep, (size_t)(step - sweep->steps)) ? CS_INK_PLAIN
                                                                             : CS_INK_BAD,
                   0);
    }
}

const char *cs_sweep_title(const struct cs_document *document,
                           const struct cs_campaign_sweep *sweep, size_t parameter)
{
    const char *path = sweep->paths[parameter];
    const char *words = path == nullptr ? nullptr : say_path(document, sweep, path);
    if (words != path) {
        return cs_doc_sentence(document, words);
    }
    const char *tails[2] = {nullptr, nullptr};
    for (size_t i = 0; i < 2 && sweep->paths[i] != nullptr; i++) {
        const char *point = strrchr(sweep->paths[i], '.');
        tails[i] = point == nullptr || point[1] == '\0' ? sweep->paths[i] : point + 1;
    }
    bool same = tails[1] != nullptr && strcmp(tails[0], tails[1]) == 0;
    return same ? path : tails[parameter];
}

const char *cs_sweep_duration(struct cs_arena *arena, const char *value)
{
    const int digits = (int)strspn(value, "0123456789.");
    const char *unit = value + digits;
    const bool is_duration = digits > 0 && strlen(unit) == 1 && strchr("smhd", *unit) != nullptr;
    return is_duration
               ? cs_arena_printf(arena, "%.*s %s", digits, value, *unit == 'm' ? "min" : unit)
               : value;
}

static void tell_curve(struct cs_document *document, const struct cs_campaign_sweep *sweep,
                       const char *subject, bool first)
{
    const struct cs_column columns[] = {
        {cs_sweep_title(document, sweep, 0), CS_ALIGN_START, 1},
        {cs_sweep_title(document, sweep, 1), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_AVAILABILITY), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_CHANGE_BETWEEN), CS_ALIGN_START, 1},
        {first ? cs_doc_fixed(document, CS_T_SIZE_AGAINST_BEST) : nullptr, CS_ALIGN_START, 4}};
    struct cs_column used[CS_LEN(columns)];
    size_t count = 0;
    for (size_t i = 0; i < CS_LEN(columns); i++) {
        if (columns[i].title != nullptr) {
            used[count++] = columns[i];
        }
    }
    cs_doc_table(document, cs_campaign_name(document, subject), used, count);
    for (size_t i = 0; i < sweep->n_steps; i++) {
        add_step(document, sweep, &sweep->steps[i], subject, first);
    }
    if (first) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_AGAINST_BEST_IS));
    }
}

/* A picture can't show a difference of a thousandth. */
static bool is_constant(const struct cs_campaign_sweep *sweep,
                        const struct cs_campaign_service *first)
{
    for (size_t i = 1; i < sweep->n_steps; i++) {
        const struct cs_campaign_service *it = cs_campaign_result_find(
            sweep->steps[i].campaign_result, first->subject);
        if (it == nullptr || fabs(it->downtime_us.value - first->downtime_us.value) >
                                 first->downtime_us.value / 1000) {
            return false;
        }
    }
    return true;
}

/* A picture for each subject that changes. The tables add intervals and omitted steps. */
static void tell_curves(struct cs_document *document, const struct cs_sweep_summary *summary,
                        const struct cs_campaign_wish *wish)
{
    const struct cs_campaign_sweep *sweep = summary->sweep;
    const struct cs_campaign_result *first = sweep->steps[0].campaign_result;
    const struct cs_campaign_service *headline = cs_campaign_result_headline(first);
    const bool has_tables = cs_wants_appendix(wish) || summary->left_out != nullptr;
    cs_doc_section(document, "steps", CS_T_SIZE_CURVE);
    cs_tell_picture(document, wish, CS_DRAWING_CURVE);
    if (has_tables) {
        tell_curve(document, sweep, headline->subject, true);
    }
    for (size_t i = 0; i < first->n_services; i++) {
        const struct cs_campaign_service *service = &first->services[i];
        bool is_subject = cs_is_subject(first, service);
        if (service != headline && is_subject && !is_constant(sweep, service)) {
            struct cs_campaign_wish own = *wish;
            own.pictured = cs_result_led_by(document->arena, wish->pictured, service->subject);
            cs_tell_picture(document, &own, CS_DRAWING_CURVE);
        }
        if (has_tables && service != headline && (is_subject || wish->detail == CS_DETAIL_ALL)) {
            tell_curve(document, sweep, service->subject, false);
        }
    }
}

/* A copy whose values are in words where they are distributions or durations. */
static const struct cs_campaign_sweep *in_words(const struct cs_document *words,
                                                const struct cs_campaign_sweep *sweep)
{
    struct cs_campaign_sweep *copy = CS_COPY_ARRAY(words->arena, sweep, 1);
    struct cs_campaign_step *steps = CS_COPY_ARRAY(words->arena, sweep->steps, sweep->n_steps);
    for (size_t i = 0; i < sweep->n_steps; i++) {
        for (size_t k = 0; k < 2 && sweep->paths[k] != nullptr; k++) {
            const char *value = steps[i].values[k];
            steps[i].values[k] = strchr(value, '(') != nullptr
                                     ? cs_say_parameter(words, value)
                                     : cs_sweep_duration(words->arena, value);
        }
    }
    copy->steps = steps;
    return copy;
}

struct cs_document *cs_tell_sweep(struct cs_arena *arena, const struct cs_campaign_sweep *sweep,
                                  const struct cs_campaign_wish *wish)
{
    CS_ASSERT(sweep->n_steps > 0);
    const struct cs_campaign_result *first = sweep->steps[0].campaign_result;
    const struct cs_document cover = {.arena = arena, .cover = wish->cover};
    sweep = cs_is_for_customer(wish) ? in_words(&cover, sweep) : sweep;
    const char *title = cs_join(&cover, cs_sweep_paths(&cover, sweep), ": ", first->title);
    struct cs_document *document = cs_campaign_document(arena, wish, CS_T_SIZE_SWEEP_TITLE, title);
    const struct cs_sweep_summary *summary = cs_summarize_sweep(document, sweep);
    cs_tell_sweep_verdict(document, summary);
    if (wish->detail == CS_DETAIL_QUIET || summary->name == nullptr) {
        cs_tell_target_rows(document, &summary->targets, nullptr);
        return document;
    }
    cs_tell_sweep_summary(document, summary);
    const struct cs_campaign_result *const *results = summary->campaign_results;
    if (cs_end_first_screen(document)) {
        return document;
    }
    const char **labels = CS_NEW_ARRAY(arena, const char *, sweep->n_steps);
    for (size_t i = 0; i < sweep->n_steps; i++) { /* errors that all steps have are the design's */
        labels[i] = cs_sweep_value(document, sweep, &sweep->steps[i]);
        cs_tell_errors(document, results, i,
                       i == 0 ? nullptr : cs_sweep_setting(document, sweep, &sweep->steps[i]));
    }
    tell_curves(document, summary, wish);
    cs_tell_failure_sections(document, (struct cs_rated_designs){results, sweep->n_steps, labels},
                             wish);
    cs_tell_method(document, results, sweep->n_steps, wish);
    cs_tell_commands(document, results, sweep->n_steps);
    return document;
}
