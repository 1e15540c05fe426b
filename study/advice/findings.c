/* The remedies for the findings of a design review. Each candidate is made, and the changed design
 * is reviewed: so a finding names only a change that removes it. */
#include <string.h>

#include "language/english/remedies.h"
#include "study/advice/advice.h"
#include "study/advice/prices.h"
#include "study/advice/trials.h"

/* As many candidates as can be reviewed without a noticeable wait. */
static size_t room_for(const struct cs_design *design)
{
    enum { MOST = 46, LEAST = 4, PARTS = 20000 }; /* PARTS: of all changed designs together */
    int room = PARTS / (design->n_nodes + design->n_resources + design->n_components);
    return (size_t)(room > MOST ? MOST : room < LEAST ? LEAST : room);
}

static size_t count_findings(const struct cs_review *review, const struct cs_finding *like,
                             bool anywhere)
{
    size_t count = 0;
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_finding *it = review->sorted[i];
        count += it->check == like->check && (anywhere || strcmp(it->path, like->path) == 0);
    }
    return count;
}

/* A finding that has only moved to another place is not removed. */
static bool removes(const struct cs_review *own, const struct cs_review *changed,
                    const struct cs_finding *finding)
{
    return count_findings(changed, finding, false) == 0 &&
           count_findings(changed, finding, true) < count_findings(own, finding, true);
}

/* The candidates for the findings, by their place in the review. */
struct choice {
    const struct cs_evidence *evidence;
    const struct cs_candidate **candidates;
    const struct cs_advice **advice;
};

/* Of several that remove a finding, the first is kept. It gives way to a cheaper one that adds no
 * warning. */
static void try_candidate(const struct choice *choice, const struct cs_source *source,
                          const struct cs_candidate *candidate)
{
    const struct cs_evidence *e = choice->evidence;
    const struct cs_design *design = e->scenario->design;
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_review *changed = cs_source_review(scratch, source, candidate->changes,
                                                       nullptr);
    const struct cs_review_change change = cs_reviews_compare(e->arena, e->review, changed);
    struct cs_advice *advice = nullptr;
    for (size_t i = 0; change.is_accepted && i < e->review->n_findings; i++) {
        const struct cs_candidate *rival = choice->candidates[i];
        if ((rival != nullptr && !cs_is_cheaper(design, candidate, rival)) ||
            e->review->sorted[i]->check == CS_K_ASSUMED_UNSAID ||
            !removes(e->review, changed, e->review->sorted[i])) {
            continue;
        }
        if (advice == nullptr) {
            advice = CS_NEW(e->arena, struct cs_advice);
            *advice = cs_advice_of(e->arena, design, candidate);
        }
        choice->candidates[i] = candidate;
        choice->advice[i] = advice;
    }
    cs_arena_free(scratch);
}

/* The remedy that the finding names although no change removes it; NULL. */
static const struct cs_advice *only_named(const struct cs_evidence *e,
                                          const struct cs_finding *finding)
{
    const struct cs_design *design = e->scenario->design;
    enum cs_remedy_id remedy = cs_remedy_named_by(finding->check);
    if (remedy == CS_REMEDIES || cs_is_forbidden(design, cs_remedies[remedy].id)) {
        return nullptr;
    }
    struct cs_candidate candidate = cs_candidate_of(remedy);
    candidate.title = candidate.drawback = CS_T_ADVICE_AS_CHECKED;
    candidate.words.value = cs_checks[finding->check].what_to_do;
    struct cs_advice *advice = CS_NEW(e->arena, struct cs_advice);
    *advice = cs_advice_of(e->arena, design, &candidate);
    advice->drawback = nullptr;
    return advice;
}

const struct cs_advice *const *cs_advise_findings(struct cs_arena *arena,
                                                  const struct cs_source *source,
                                                  const struct cs_design *design,
                                                  const struct cs_review *review)
{
    const struct cs_scenario scenario = {.design = design};
    const struct cs_evidence evidence = {
        .arena = arena, .scenario = &scenario, .source = source, .review = review};
    const struct choice choice = {
        &evidence, CS_NEW_ARRAY(arena, const struct cs_candidate *, review->n_findings + 1),
        CS_NEW_ARRAY(arena, const struct cs_advice *, review->n_findings + 1)};
    const struct cs_candidates found = cs_candidates_find(&evidence, room_for(design));
    for (size_t i = 0; review->n_findings > 0 && i < found.count; i++) {
        try_candidate(&choice, source, &found.list[i]);
    }
    for (size_t i = 0; i < review->n_findings; i++) {
        if (choice.advice[i] == nullptr) {
            choice.advice[i] = only_named(&evidence, review->sorted[i]);
        }
    }
    return choice.advice;
}
