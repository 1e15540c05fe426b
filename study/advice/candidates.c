/* Goes through advice.def, and lets each finder look at the evidence. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/src/check/peers.h"
#include "scenarios/src/reader/override.h"
#include "study/advice/advice.h"
#include "study/advice/finders.h"

static const struct kind {
    enum cs_remedy_id remedy;
    enum cs_check_id check; /* of the finding that it needs; CS_CHECKS: none */
    cs_record_finder *in_record;
    cs_design_finder *in_design, *in_property;
    cs_cause_finder *in_cause;
    const char *property; /* the setting that removes the finding; NULL: it is none */
    int64_t value;
    bool is_only_named, for_search, is_cure;
} kinds[] = {
#define KIND(name, ...)             {CS_R_##name, __VA_ARGS__},
#define RECORD(name, finder)        KIND(name, CS_CHECKS, .in_record = (finder))
#define REVIEW(name, check, finder) KIND(name, CS_K_##check, .in_design = (finder))
#define PROPERTY(name, finder)      KIND(name, CS_CHECKS, .in_property = (finder))
#define DESIGN(name, finder)        KIND(name, CS_CHECKS, .in_design = (finder))
#define SEARCH(name, finder)        KIND(name, CS_CHECKS, .in_design = (finder), .for_search = true)
#define CURE(name, finder)          KIND(name, CS_CHECKS, .in_design = (finder), .is_cure = true)
#define YEARS(name, finder)         KIND(name, CS_CHECKS, .in_cause = (finder))
#define NAMED(name, check)          KIND(name, CS_K_##check, .is_only_named = true)
#define FINDING(name, check, setting, to)                                                          \
    KIND(name, CS_K_##check, .property = (setting), .value = (to))
#include "study/advice/advice.def"
#undef FINDING
#undef NAMED
#undef YEARS
#undef CURE
#undef SEARCH
#undef DESIGN
#undef PROPERTY
#undef REVIEW
#undef RECORD
#undef KIND
};

/* ---- Changes ---- */

void cs_candidate_set(struct cs_arena *arena, struct cs_candidate *candidate, const char *value,
                      const char *path, ...)
{
    char text[4 * CS_NAME_MAX]; /* a path has at most two names */
    va_list arguments;
    va_start(arguments, path);
    (void)vsnprintf(text, sizeof text, path, arguments);
    va_end(arguments);
    size_t count = candidate->changes.count;
    /* The repetitions of an action are one element of the file. */
    const bool is_of_action = strncmp(text, "actions[", strlen("actions[")) == 0 &&
                              strchr(text, '+') == nullptr;
    for (size_t i = 0; is_of_action && i < count; i++) {
        if (strcmp(candidate->changes.list[i].path, text) == 0) {
            return;
        }
    }
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, count + 1);
    for (size_t i = 0; i < count; i++) {
        list[i] = candidate->changes.list[i];
    }
    list[count] = (struct cs_change){cs_arena_text(arena, text, strlen(text)),
                                     cs_arena_text(arena, value, strlen(value))};
    candidate->changes = (struct cs_changes){list, count + 1};
}

void cs_candidate_do(struct cs_arena *arena, struct cs_candidate *candidate, int place,
                     enum cs_verb_id verb)
{
    cs_candidate_set(arena, candidate, cs_verbs[verb].name, "actions[%d].do", place);
}

bool cs_same_changes(struct cs_changes a, struct cs_changes b)
{
    bool same = a.count == b.count;
    for (size_t i = 0; same && i < a.count; i++) {
        same = strcmp(a.list[i].path, b.list[i].path) == 0 &&
               strcmp(a.list[i].value, b.list[i].value) == 0;
    }
    return same;
}

struct cs_changes cs_design_changes(struct cs_arena *arena, struct cs_changes changes)
{
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, changes.count + 1);
    size_t count = 0;
    for (size_t i = 0; i < changes.count; i++) {
        if (!cs_override_is_scenarios(&(struct cs_override){.path = changes.list[i].path})) {
            list[count++] = changes.list[i];
        }
    }
    return (struct cs_changes){list, count};
}

/* ---- The search ---- */

static size_t longest_list(const struct cs_design *design)
{
    const int lengths[] = {design->n_components, design->n_networks, design->n_resources,
                           design->n_groups,     design->n_nodes,    design->sql.n_databases};
    int longest = CS_POOL_SIZES;
    for (size_t i = 0; i < CS_LEN(lengths); i++) {
        longest = lengths[i] > longest ? lengths[i] : longest;
    }
    return (size_t)longest;
}

/* How many records, places, causes or findings there are for the kind to look at. */
/* The declarations of a trace, which may be most of it, give no reason for a change. */
static size_t first_item(const struct cs_evidence *e, const struct kind *kind)
{
    return kind->in_record != nullptr && e->story != nullptr
               ? (size_t)(e->story->first - e->story->begin->seq)
               : 0;
}

static size_t count_items(const struct cs_evidence *e, const struct kind *kind)
{
    if (kind->is_only_named || (kind->for_search && !e->is_search) ||
        (kind->check != CS_CHECKS && !cs_review_has(e->review, kind->check))) {
        return 0;
    }
    if (kind->in_property != nullptr) {
        return CS_PROPS;
    }
    if (kind->in_record != nullptr) {
        return e->story == nullptr ? 0 : e->story->trace->count;
    }
    if (kind->in_cause != nullptr) {
        return e->campaign_result == nullptr ? 0 : e->campaign_result->n_influences;
    }
    return kind->in_design != nullptr ? longest_list(e->scenario->design) : e->review->n_findings;
}

static bool propose(const struct cs_evidence *e, const struct kind *kind, size_t item,
                    struct cs_candidate *candidate)
{
    *candidate = cs_candidate_of(kind->remedy);
    candidate->finder = kind->in_design;
    candidate->place = (int)item;
    candidate->adds_part = kind->check == CS_CHECKS && kind->in_design != nullptr &&
                           !kind->for_search && !kind->is_cure;
    candidate->is_flaw = kind->check != CS_CHECKS
                             ? cs_checks[kind->check].severity != CS_SEVERITY_ADVICE
                             : kind->remedy == CS_R_WITNESS &&
                                   cs_review_has(e->review, CS_K_QUORUM_WITNESS);
    if (kind->check == CS_K_DOMAIN_NODES_TOGETHER && cs_count_peers(e->scenario->design) > 1) {
        const struct cs_design *design = e->scenario->design;
        candidate->is_flaw = !cs_is_place_assumed(design, cs_peer_domain(design, 1),
                                                  cs_peer_name(design, 1));
    }
    if (kind->in_property != nullptr) {
        return kind->in_property(e, (int)item, candidate);
    }
    if (kind->in_record != nullptr) {
        return kind->in_record(e, &e->story->trace->records[item], candidate);
    }
    if (kind->in_cause != nullptr) {
        return kind->in_cause(e, &e->campaign_result->influences[item], candidate);
    }
    if (kind->in_design != nullptr) {
        const bool is_found = kind->in_design(e, (int)item, candidate);
        if (is_found && (kind->remedy == CS_R_STANDBY || kind->remedy == CS_R_HOT_STANDBY) &&
            cs_propose_edition(e, 0, candidate)) {
            candidate->includes = cs_remedies[CS_R_XP_EDITION].id;
            candidate->buys_included = true;
            candidate->purchases++;
        }
        return is_found;
    }
    const struct cs_finding *finding = e->review->sorted[item];
    return finding->check == kind->check &&
           cs_propose_setting(e, finding->path, kind->property, kind->value, candidate);
}

static bool is_changed(struct cs_candidates found, const char *path)
{
    bool is = false;
    for (const struct cs_candidate *it = found.list; it < found.list + found.count; it++) {
        for (size_t i = 0; i < it->changes.count; i++) {
            is = is || strcmp(it->changes.list[i].path, path) == 0;
        }
    }
    return is;
}

/* A default is not proposed for what other candidates set. Of two equal ones, the first learns
 * whether the other removes a finding. */
static bool is_known(struct cs_candidates found, const struct cs_candidate *candidate)
{
    bool is = candidate->remedy == CS_R_DEFAULT;
    for (size_t i = 0; is && i < candidate->changes.count; i++) {
        is = is_changed(found, candidate->changes.list[i].path);
    }
    for (size_t i = 0; !is && i < found.count; i++) {
        is = cs_same_changes(found.list[i].changes, candidate->changes);
        found.list[i].is_flaw = found.list[i].is_flaw || (is && candidate->is_flaw);
    }
    return is;
}

static bool has_id(struct cs_candidates found, const char *id)
{
    bool has = false;
    for (size_t i = 0; i < found.count; i++) {
        has = has || strcmp(found.list[i].id, id) == 0;
    }
    return has;
}

static void give_id(struct cs_arena *arena, struct cs_candidates found, struct cs_candidate *c)
{
    const char *family = cs_remedies[c->remedy].id;
    const char *detail = c->detail != nullptr           ? c->detail
                         : c->words.resource != nullptr ? c->words.resource
                                                        : c->words.role;
    c->id = detail == nullptr ? family : cs_arena_printf(arena, "%s:%s", family, detail);
    for (int number = 2; has_id(found, c->id); number++) {
        c->id = cs_arena_printf(arena, "%s:%d", family, number);
    }
}

bool cs_is_forbidden(const struct cs_design *design, const char *id)
{
    bool is = false;
    for (int i = 0; i < design->wishes.n_forbidden; i++) {
        is = is || cs_covers_remedy(design->wishes.forbidden[i].text, id);
    }
    return is;
}

bool cs_is_part_of_candidate(const char *name, const struct cs_candidate *candidate)
{
    bool is = candidate->includes != nullptr && cs_covers_remedy(name, candidate->includes);
    for (int i = 0; i < candidate->n_parts; i++) {
        is = is || cs_covers_remedy(name, candidate->parts[i]);
    }
    return is;
}

bool cs_prohibition_covers(const char *name, const struct cs_candidate *candidate)
{
    bool buys_standbys = candidate->remedy == CS_R_HOT_STANDBY && candidate->purchases > 0;
    return cs_covers_remedy(name, candidate->id) || cs_is_part_of_candidate(name, candidate) ||
           (buys_standbys && cs_covers_remedy(name, cs_remedies[CS_R_STANDBY].id));
}

bool cs_is_candidate_forbidden(const struct cs_design *design, const struct cs_candidate *candidate)
{
    bool is = false;
    for (int i = 0; i < design->wishes.n_forbidden; i++) {
        is = is || cs_prohibition_covers(design->wishes.forbidden[i].text, candidate);
    }
    return is;
}

static struct cs_candidates without_forbidden(const struct cs_design *design,
                                              struct cs_candidates found)
{
    struct cs_candidates allowed = {found.list, 0};
    for (size_t i = 0; i < found.count; i++) {
        if (!cs_is_candidate_forbidden(design, &found.list[i])) {
            allowed.list[allowed.count++] = found.list[i];
        }
    }
    return allowed;
}

struct cs_candidates cs_candidates_find(const struct cs_evidence *evidence, size_t room)
{
    /* Of a kind, so that there is room for the others. A run has many records of one event. */
    enum { FOR_RUN = 2, FOR_DESIGN = 8 };
    struct cs_candidates found = {CS_NEW_ARRAY(evidence->arena, struct cs_candidate, room + 1), 0};
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        bool is_few = kind->in_cause != nullptr ||
                      (evidence->story != nullptr && kind->in_property == nullptr);
        size_t most = found.count + (is_few ? FOR_RUN : FOR_DESIGN);
        size_t items = count_items(evidence, kind);
        for (size_t item = first_item(evidence, kind);
             item < items && found.count < most && found.count < room; item++) {
            struct cs_candidate *next = &found.list[found.count];
            if (propose(evidence, kind, item, next) && !is_known(found, next)) {
                give_id(evidence->arena, found, next);
                found.count++;
            }
        }
    }
    return evidence->with_forbidden ? found : without_forbidden(evidence->scenario->design, found);
}

bool cs_is_simulated(enum cs_remedy_id remedy)
{
    bool is = remedy == CS_R_MEASURE || cs_is_for_architecture(remedy);
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        is = is || (kind->remedy == remedy && !kind->is_only_named);
    }
    return is;
}

bool cs_is_assessed(const struct cs_evidence *evidence, enum cs_remedy_id remedy)
{
    const struct cs_evidence search = {.arena = evidence->arena,
                                       .scenario = evidence->scenario,
                                       .source = evidence->source,
                                       .review = evidence->review,
                                       .is_search = true};
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        size_t items = kind->remedy == remedy ? count_items(&search, kind) : 0;
        for (size_t item = 0; item < items; item++) {
            struct cs_candidate candidate;
            if (propose(&search, kind, item, &candidate) &&
                !cs_is_candidate_forbidden(search.scenario->design, &candidate)) {
                return true;
            }
        }
    }
    return false;
}

/* Findings below the impact MATTERS seldom cause an outage. */
bool cs_is_free_to_correct(const struct cs_finding *finding)
{
    enum { MATTERS = 3 };
    const char *point = strrchr(finding->path, '.');
    bool is = false;
    for (int i = 0; point != nullptr && i < CS_PROPS; i++) {
        is = is || strcmp(point + 1, cs_props[i].name) == 0;
    }
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        /* A finding about a property stands at it, unless the design has Windows' default. */
        is = is || (kind->check == finding->check && kind->property == nullptr &&
                    cs_remedies[kind->remedy].type == CS_REMEDY_CORRECTION);
    }
    const struct cs_check *check = &cs_checks[finding->check];
    return is && check->severity != CS_SEVERITY_ADVICE && check->impact >= MATTERS;
}

enum cs_remedy_id cs_remedy_named_by(enum cs_check_id check)
{
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        if (kind->check == check && kind->is_only_named) {
            return kind->remedy;
        }
    }
    return CS_REMEDIES;
}

const struct cs_candidate *cs_candidate_for_finding(const struct cs_evidence *evidence,
                                                    const char *check, const char *path)
{
    for (const struct kind *kind = kinds; kind < kinds + CS_LEN(kinds); kind++) {
        struct cs_candidate candidate = cs_candidate_of(kind->remedy);
        if (kind->property != nullptr && strcmp(cs_checks[kind->check].id, check) == 0 &&
            cs_propose_setting(evidence, path, kind->property, kind->value, &candidate)) {
            struct cs_candidate *kept = CS_NEW(evidence->arena, struct cs_candidate);
            *kept = candidate;
            return kept;
        }
    }
    return nullptr;
}
