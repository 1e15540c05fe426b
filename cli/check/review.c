/* Turns the findings of a design review into what reports show. */
#include "cli/check/review.h"

#include "language/folders.h"
#include "models/run.h"
#include "study/advice/advice.h"

/* The higher, the earlier. Errors must be corrected whatever their impact, and a harmful setting
 * costs nothing to correct; of the rest, a loss of recording comes first among its equals. */
static int urgency(const struct cs_finding *finding)
{
    const struct cs_check *check = &cs_checks[finding->check];
    return (check->severity == CS_SEVERITY_ERROR ? 200
            : cs_is_free_to_correct(finding)     ? 100
                                                 : 0) +
           10 * check->impact + (check->severity == CS_SEVERITY_WARNING ? 2 : 0) +
           (finding->check == CS_K_XP_FAILOVER_RECORDER);
}

/* The most urgent check with findings that are not yet added; CS_CHECKS: none is left. */
static enum cs_check_id next_check(const struct cs_review *review,
                                   struct cs_design_check *const checks[CS_CHECKS])
{
    enum cs_check_id next = CS_CHECKS;
    int most = 0;
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_finding *finding = review->sorted[i];
        const struct cs_design_check *check = checks[finding->check];
        int own = check != nullptr && check->n_findings == 0 ? urgency(finding) : 0;
        if (own > most) {
            next = finding->check;
            most = own;
        }
    }
    return next;
}

static void add_findings(struct cs_design_review *result, const struct cs_review *review,
                         enum cs_check_id id, struct cs_design_check *check)
{
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_finding *finding = review->sorted[i];
        if (finding->check == id) {
            result->findings[result->n_findings] = (struct cs_design_finding){
                .number = result->n_findings + 1,
                .check = check,
                .file = finding->file,
                .line = finding->line,
                .column = finding->column,
                .path = finding->path,
                .found = finding->found,
                .plain = id == CS_K_ASSUMED_UNSAID ? review->unsaid : finding->found,
                .what_to_do = check->what_to_do,
                .is_free = cs_is_free_to_correct(finding)};
            result->n_findings++;
            result->of[check->priority]++;
            check->n_findings++;
        }
    }
}

static void add_gaps(struct cs_arena *arena, struct cs_design_review *result,
                     const struct cs_review *review,
                     struct cs_design_check *const checks[CS_CHECKS])
{
    result->gaps = CS_NEW_ARRAY(arena, struct cs_design_gap, CS_UNKNOWN_SUBJECTS);
    for (size_t k = 0; k < CS_UNKNOWN_SUBJECTS; k++) {
        const struct cs_unknown *it = &cs_unknowns[k];
        for (int i = 0; i < CS_CHECKS; i++) {
            if (checks[i] != nullptr && checks[i]->is_unchecked && review->needs[i] == it) {
                result->gaps[result->n_gaps++] = (struct cs_design_gap){
                    it->word, it->subject, it->what_to_do, it->question};
                break;
            }
        }
    }
}

struct cs_design_review *cs_design_review_of(struct cs_arena *arena, const struct cs_review *review,
                                             const bool *chosen)
{
    struct cs_design_review *result = CS_NEW(arena, struct cs_design_review);
    struct cs_design_check *checks[CS_CHECKS] = {nullptr};
    *result = (struct cs_design_review){.file = review->file,
                                        .title = review->title,
                                        .imported = review->imported,
                                        .date = review->date,
                                        .n_assumed = review->n_assumed};
    result->lacks_xprotect = review->design != nullptr && review->design->n_components == 0;
    result->checks = CS_NEW_ARRAY(arena, struct cs_design_check, CS_CHECKS);
    result->findings = CS_NEW_ARRAY(arena, struct cs_design_finding, review->n_findings + 1);
    result->assumed = CS_NEW_ARRAY(arena, struct cs_design_value, review->n_assumed + 1);
    for (int i = 0; i < CS_CHECKS; i++) {
        const struct cs_check *check = &cs_checks[i];
        if (chosen == nullptr || chosen[i]) {
            checks[i] = &result->checks[result->n_checks++];
            *checks[i] = (struct cs_design_check){check->id,
                                                  (enum cs_priority)check->severity,
                                                  check->impact,
                                                  check->title,
                                                  check->source,
                                                  check->what_to_do,
                                                  review->applied[i],
                                                  0,
                                                  review->needs[i] != nullptr &&
                                                      !review->applied[i],
                                                  review->accepted[i],
                                                  review->n_accepted[i]};
        }
    }
    result->n_left_out = CS_CHECKS - result->n_checks;
    for (enum cs_check_id id = next_check(review, checks); id != CS_CHECKS;
         id = next_check(review, checks)) {
        add_findings(result, review, id, checks[id]);
    }
    for (size_t i = 0; i < result->n_checks; i++) {
        const struct cs_design_check *check = &result->checks[i];
        result->passed += check->applies && check->n_findings + check->n_accepted == 0;
        result->accepted += check->n_accepted > 0;
        result->not_applicable += !check->applies && !check->is_unchecked;
        result->not_checked += check->is_unchecked;
    }
    add_gaps(arena, result, review, checks);
    for (size_t i = 0; i < review->n_assumed; i++) {
        const struct cs_assumed_number *value = &review->assumed[i];
        struct cs_text text = {0};
        if (value->dist != nullptr) {
            cs_text_dist(&text, value->dist);
        }
        result->assumed[i] = (struct cs_design_value){
            value->subject, value->name,
            value->dist != nullptr ? cs_text_keep(arena, &text) : value->value, value->source};
    }
    return result;
}

void cs_review_add_remedies(struct cs_arena *arena, const struct cs_source *source,
                            const struct cs_review *found, struct cs_design_review *review)
{
    const struct cs_design *design = cs_source_design(arena, source, CS_NO_CHANGES, nullptr);
    if (design == nullptr) {
        return;
    }
    const struct cs_advice *const *remedies = cs_advise_findings(arena, source, design, found);
    for (size_t i = 0; i < found->n_findings; i++) {
        for (size_t j = 0; remedies[i] != nullptr && j < review->n_findings; j++) {
            struct cs_design_finding *finding = &review->findings[j];
            if (finding->path == found->sorted[i]->path &&
                finding->check->id == cs_checks[found->sorted[i]->check].id) {
                finding->remedy = remedies[i];
            }
        }
    }
}

void cs_review_add_costs(struct cs_arena *arena, const struct cs_source *source,
                         struct cs_design_review *review)
{
    enum { MOST_REMEDIES = 8 }; /* that are simulated, so that a review stays fast */
    const struct cs_design *design = cs_source_is_regular(source)
                                         ? cs_source_design(arena, source, CS_NO_CHANGES, nullptr)
                                         : nullptr;
    size_t tried = 0;
    for (size_t i = 0; design != nullptr && i < review->n_findings && tried < MOST_REMEDIES; i++) {
        struct cs_design_finding *finding = &review->findings[i];
        tried += cs_remedy_cost_find(arena, source, design, finding->check->id, finding->path,
                                     &finding->cost);
        if (finding->cost != nullptr) {
            finding->what_to_do = cs_arena_printf(arena, "%s. %s", finding->what_to_do,
                                                  finding->cost->text);
        }
    }
}

const struct cs_design_review *cs_review_for_run(struct cs_arena *arena,
                                                 const struct cs_source *source)
{
    const struct cs_review *review = cs_source_is_regular(source)
                                         ? cs_source_review(arena, source, CS_NO_CHANGES, nullptr)
                                         : nullptr;
    if (review == nullptr) {
        return nullptr;
    }
    struct cs_design_review *result = cs_design_review_of(arena, review, nullptr);
    cs_review_add_costs(arena, source, result);
    return result;
}

const struct cs_report *cs_plan_of_design(struct cs_arena *arena, const struct cs_source *source,
                                          const struct cs_cover *cover)
{
    const struct cs_design *design = cs_source_is_regular(source)
                                         ? cs_source_design(arena, source, CS_NO_CHANGES, nullptr)
                                         : nullptr;
    if (design == nullptr) {
        return nullptr;
    }
    const struct cs_scenario nothing = {
        .design = design, .name = "", .file = cs_source_path(source)};
    struct cs_trace *trace = cs_trace_new(arena);
    const struct cs_run_options run = {.until = 1, .sink = cs_trace_add, .sink_argument = trace};
    (void)cs_run(arena, &nothing, &run, nullptr);
    struct cs_report *plan = CS_NEW(arena, struct cs_report);
    struct cs_story *story = cs_story_new(arena, cs_trace_without_folders(arena, trace));
    story->language = cover->language;
    *plan = (struct cs_report){.story = story, .cover = cover};
    return plan;
}
