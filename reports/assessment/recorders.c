/* The recording servers with their cameras and protection, as designed and with the changes. */
#include <string.h>

#include "language/distributions.h"
#include "language/english/assessment.h"
#include "language/english/infrastructure.h"
#include "language/outcome/pool.h"
#include "outcome/lookup.h"
#include "outcome/standbys.h"
#include "reports/assessment/layout.h"
#include "reports/story/cameras.h"
#include "sim/base/map.h"

/* With more servers, hot standbys are not named, so that like servers share a row. */
enum { MOST_PAIRED = 16 };

struct side {
    const struct cs_story *story;
    const struct cs_assignments *assignments;
};

/* Servers with the same area and protection. */
struct row {
    struct cs_few_names names;
    int64_t cameras;
    const char *area, *protections[CS_BOTH];
};

static bool is_of_type(const struct cs_story *story, const struct cs_told *it, const char *type)
{
    return strcmp(it->type, "component") == 0 && cs_is_component(story, it->id, type);
}

static const char *setting(const struct cs_story *story, const char *id, const char *name)
{
    const struct cs_record *set = cs_story_set(story, id, name, 0);
    return set == nullptr ? nullptr : set->to;
}

static const char *say_standby(const struct cs_document *words, const struct side *side,
                               const struct cs_told *recorder, bool names_hot)
{
    const struct cs_story *story = side->story;
    const char *first = setting(story, recorder->id, "PrimaryFailoverGroup");
    const char *second = setting(story, recorder->id, "SecondaryFailoverGroup");
    if (cs_is_hot(side->assignments, recorder)) {
        const struct cs_record *link = names_hot ? cs_next_link(story, nullptr, nullptr,
                                                                "hot-standby-of", recorder->id)
                                                 : nullptr;
        return link == nullptr ? cs_doc_fixed(words, CS_T_ASSESS_HOT_EACH)
                               : CS_SAID(words, CS_T_ASSESS_HOT,
                                         {"name", cs_machine_name_of(story, link->subject)});
    }
    if (!cs_has_standby(side->assignments, recorder)) {
        return cs_doc_fixed(words, CS_T_ASSESS_NO_STANDBY);
    }
    return first == nullptr ? cs_doc_fixed(words, CS_T_ASSESS_COLD)
           : second == nullptr
               ? CS_SAID(words, CS_T_ASSESS_COLD_FROM, {"first", first})
               : CS_SAID(words, CS_T_ASSESS_COLD_FROM_TWO, {"first", first}, {"second", second});
}

static const char *say_protection(const struct cs_document *words, const struct side *side,
                                  const char *id, bool names_hot)
{
    const struct cs_told *recorder = cs_story_entity(side->story, id);
    if (recorder == nullptr) { /* a change of the user's has removed it */
        return "";
    }
    const char *standby = say_standby(words, side, recorder, names_hot);
    const cs_time card = cs_edge_storage_of(side->story, id);
    return card == 0 ? standby
                     : CS_SAID(words, CS_T_ASSESS_WITH_CARDS, {"text", standby},
                               {"span", cs_say_span(words->arena, (double)card)});
}

/* `rows` has room for each entity. Returns their number. */
static size_t find_rows(const struct cs_document *words, const struct side sides[CS_BOTH],
                        struct row *rows)
{
    const struct cs_story *story = sides[CS_BEFORE].story;
    const struct cs_told *end = story->told + story->n_told;
    struct cs_map *places = cs_map_new(words->arena, 0);
    size_t servers = 0;
    size_t count = 0;
    for (const struct cs_told *it = story->told; it < end; it++) {
        servers += is_of_type(story, it, "Recording Server");
    }
    for (const struct cs_told *it = story->told; it < end; it++) {
        if (!is_of_type(story, it, "Recording Server")) {
            continue;
        }
        const char *area = setting(story, it->id, "Area");
        struct row own = {.area = area == nullptr ? "" : area};
        for (int side = 0; side < CS_BOTH; side++) {
            own.protections[side] = say_protection(words, &sides[side], it->id,
                                                   servers <= MOST_PAIRED);
        }
        const char *key = cs_arena_printf(words->arena, "%s\n%s\n%s", own.area,
                                          own.protections[CS_BEFORE], own.protections[CS_AFTER]);
        size_t place = (size_t)cs_map_find(places, key, (int64_t)count);
        if (place == count) {
            cs_map_put(places, key, (int64_t)count);
            rows[count++] = own;
        }
        cs_few_names_add(&rows[place].names, cs_machine_name_of(story, it->id));
        rows[place].cameras += cs_cameras_of(story, it->id);
    }
    return count;
}

static void add_table(const struct cs_assessment_layout *layout, const struct cs_story *story,
                      const struct row *rows, size_t count)
{
    struct cs_document *document = layout->document;
    bool has_area = false;
    bool has_cameras = false;
    bool differs = false;
    for (const struct row *it = rows; it < rows + count; it++) {
        has_area = has_area || it->area[0] != '\0';
        has_cameras = has_cameras || it->cameras > 0;
        differs = differs || strcmp(it->protections[CS_BEFORE], it->protections[CS_AFTER]) != 0;
    }
    if (count < 2 && !differs) { /* the design at a glance says it all */
        return;
    }
    struct cs_column columns[3 + CS_BOTH] = {
        {cs_doc_fixed(document, CS_T_ASSESS_RECORDER), CS_ALIGN_START, 1}};
    size_t n_columns = 1;
    if (has_area) {
        columns[n_columns++] = (struct cs_column){cs_doc_fixed(document, CS_T_ASSESS_AREA),
                                                  CS_ALIGN_START, 1};
    }
    if (has_cameras) {
        columns[n_columns++] = (struct cs_column){cs_doc_fixed(document, CS_T_FACT_CAMERA_COUNT),
                                                  CS_ALIGN_END, 0};
    }
    for (int side = 0; side <= differs; side++) {
        columns[n_columns++] = (struct cs_column){cs_assessment_side(document, side),
                                                  CS_ALIGN_START, 2};
    }
    cs_doc_section(document, "recorders", CS_T_ASSESS_RECORDERS);
    cs_doc_table(document, nullptr, columns, n_columns);
    for (const struct row *it = rows; it < rows + count; it++) {
        cs_tell_cell(document, cs_few_names_text(story, &it->names, ", "));
        if (has_area) {
            cs_tell_cell(document, it->area);
        }
        if (has_cameras) {
            cs_tell_cell(document, cs_say_whole(document->arena, (uint64_t)it->cameras));
        }
        cs_tell_cell(document, it->protections[CS_BEFORE]);
        if (differs) {
            bool is_same = strcmp(it->protections[CS_BEFORE], it->protections[CS_AFTER]) == 0;
            cs_doc_add(document, it->protections[CS_AFTER], is_same ? CS_INK_PLAIN : CS_INK_BOLD,
                       0);
        }
    }
}

/* False if a design wasn't simulated without failures. */
static bool find_sides(const struct cs_assessment_layout *layout, struct side sides[CS_BOTH])
{
    for (int side = 0; side < CS_BOTH; side++) {
        const struct cs_story *story = layout->summary->designs[side]->points->calm;
        if (story == nullptr) {
            return false;
        }
        sides[side] = (struct side){story, cs_assignments_find(story)};
    }
    return true;
}

void cs_assessment_add_recorders(const struct cs_assessment_layout *layout)
{
    struct side sides[CS_BOTH];
    if (find_sides(layout, sides)) {
        const struct cs_story *story = sides[CS_BEFORE].story;
        struct row *rows = CS_NEW_ARRAY(layout->document->arena, struct row, story->n_told + 1);
        add_table(layout, story, rows, find_rows(layout->document, sides, rows));
    }
}

/* The distribution of a hot or cold standby whose time is assumed; NULL: there is none. */
static const char *assumed_takeover(const struct side sides[CS_BOTH], bool is_hot)
{
    for (const struct side *side = sides; side < sides + CS_BOTH; side++) {
        const struct cs_story *story = side->story;
        for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
            const struct cs_record *set = is_of_type(story, it, "Failover Recording Server")
                                              ? cs_story_set(story, it->id, "TakeoverTime", 0)
                                              : nullptr;
            if (set != nullptr && cs_same_text(set->rule, "assumed") &&
                cs_is_hot(side->assignments, it) == is_hot) {
                return set->to;
            }
        }
    }
    return nullptr;
}

const char *cs_assessment_takeovers(const struct cs_assessment_layout *layout)
{
    const struct cs_document *words = layout->document;
    struct side sides[CS_BOTH];
    const char *text = nullptr;
    const int kinds = find_sides(layout, sides) ? 2 : 0;
    for (int is_hot = 0; is_hot < kinds; is_hot++) {
        const char *time = assumed_takeover(sides, is_hot);
        if (time != nullptr) {
            text = cs_join(
                words, text, " ",
                CS_SAID(words, is_hot ? CS_T_ASSESS_TAKEOVER_HOT : CS_T_ASSESS_TAKEOVER_COLD,
                        {"span", cs_say_distribution(words->arena, words->cover->language, time)}));
        }
    }
    return text;
}
