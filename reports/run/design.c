#include <inttypes.h>
#include <string.h>

#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/report.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"
#include "reports/run/pages.h"
#include "reports/run/pair.h"
#include "reports/run/settings.h"
#include "reports/story/infrastructure.h"
#include "reports/story/story.h"

static const char *set_text(const struct cs_story *story, const char *subject, const char *property)
{
    const struct cs_record *set = cs_story_set(story, subject, property, 0);
    return set == nullptr ? nullptr : set->to;
}

static const char *kept(const struct cs_document *document, struct cs_text *text)
{
    const char *result = cs_arena_text(document->arena, text->bytes == nullptr ? "" : text->bytes,
                                       text->length);
    text->length = 0;
    return result;
}

const char *cs_doc_quorum(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    static const struct {
        const char *type;
        enum cs_fixed_text text;
    } types[] = {{"NodeMajority", CS_T_QUORUM_NODES},
                 {"NodeAndDiskMajority", CS_T_QUORUM_DISK},
                 {"NodeAndFileShareMajority", CS_T_QUORUM_SHARE},
                 {"NodeAndCloudMajority", CS_T_QUORUM_CLOUD},
                 {"DiskOnly", CS_T_QUORUM_DISK_ONLY}};
    if (!cs_story_has_cluster(story)) {
        return nullptr;
    }
    const char *quorum = set_text(story, story->cluster, "QuorumType");
    for (size_t i = 0; i < CS_LEN(types); i++) {
        quorum = cs_same_text(quorum, types[i].type) ? cs_doc_fixed(document, types[i].text)
                                                     : quorum;
    }
    for (size_t i = 0; quorum != nullptr && i < story->n_told; i++) {
        const struct cs_record *set = cs_story_set(story, story->told[i].id, "IsWitness", 0);
        if (set != nullptr && set->value == 1) {
            return CS_FILLED(document->arena, document->report->cover->language, CS_T_WITNESS,
                             {"quorum", quorum}, {"witness", story->told[i].name});
        }
    }
    return quorum;
}

/* The names of everything of a type; of networks also what the cluster uses them for. */
static const char *names_of(const struct cs_document *document, const char *type)
{
    static const enum cs_fixed_text uses[] = {CS_T_NETWORK_NO_CLUSTER, CS_T_NETWORK_CLUSTER,
                                              CS_T_NETWORK_CLUSTER, CS_T_NETWORK_BOTH};
    const struct cs_story *story = document->report->story;
    struct cs_text text = {0};
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (strcmp(told->type, type) != 0) {
            continue;
        }
        cs_text_printf(&text, "%s%s", text.length == 0 ? "" : ", ", told->name);
        const struct cs_record *use = strcmp(type, "network") == 0 && cs_story_has_cluster(story)
                                          ? cs_story_set(story, told->id, "Role", 0)
                                          : nullptr;
        if (use != nullptr && use->value >= 0 && use->value < (int64_t)CS_LEN(uses)) {
            cs_text_printf(&text, " (%s)", cs_doc_fixed(document, uses[use->value]));
        }
    }
    const char *names = kept(document, &text);
    cs_text_free(&text);
    return names;
}

/* "2016 Enterprise, instance SQLCLUSTER: Surveillance, Surveillance_IDP" */
static const char *instances_of(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    struct cs_text text = {0};
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (!cs_is_part(told->id, CS_PT_INSTANCE)) {
            continue;
        }
        const char *version = cs_sql_server_text(story, told->id);
        cs_text_printf(&text, "%s%s%s", text.length == 0 ? "" : "; ", version,
                       version[0] == '\0' ? "" : ", ");
        const bool is_group = strstr(told->name, "(availability group)") != nullptr;
        cs_text_printf(&text, "%s%s", is_group ? "" : "instance ", told->name);
        const char *before = ": ";
        for (size_t j = 0; j < story->n_told; j++) {
            const struct cs_told *database = &story->told[j];
            if (cs_is_part(database->id, CS_PT_DATABASE) &&
                cs_same_text(database->container, told->id)) {
                cs_text_printf(&text, "%s%s", before, database->name);
                before = ", ";
            }
        }
    }
    const char *instances = kept(document, &text);
    cs_text_free(&text);
    return instances;
}

static void add_setting(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    struct cs_text span = {0};
    const char *server = story->single_server;
    bool seeded = !story->is_real && cs_story_seed(story) != nullptr;
    cs_story_short_span(story, story->horizon, &span);
    cs_doc_facts(document);
    cs_doc_fact(document, CS_T_CLUSTER,
                story->pair != nullptr ? cs_pair_title(story)
                : server == nullptr    ? cs_story_name(story->cluster)
                                       : CS_FILLED(document->arena, story->language,
                                                   CS_T_LEAD_NO_CLUSTER, {"name", server}));
    cs_doc_pair_facts(document);
    cs_doc_fact(document, CS_T_WINDOWS, cs_stated_text(story, story->cluster, "WindowsServer"));
    cs_doc_fact(document, CS_T_QUORUM, cs_doc_quorum(document));
    cs_doc_fact(document, CS_T_NODES,
                cs_story_has_cluster(story) ? names_of(document, "node") : nullptr);
    cs_doc_fact(document, CS_T_COMPUTERS, names_of(document, "computer"));
    cs_doc_fact(document, CS_T_NETWORKS, names_of(document, "network"));
    cs_doc_fact(document, CS_T_DISKS, names_of(document, "disk"));
    cs_doc_fact(document, CS_T_SQL_SERVER, cs_doc_pair_sql(document, instances_of(document)));
    cs_doc_fact(document, CS_T_VMS, cs_stated_text(story, story->cluster, "Product"));
    const struct cs_design_facts facts = cs_infrastructure_facts(story);
    for (size_t i = 0; i < facts.count; i++) {
        cs_doc_fact(document, facts.list[i].label, facts.list[i].text);
    }
    if (document->report->judgement != nullptr && document->cover->is_full) { /* of a run */
        cs_doc_fact(document, CS_T_SEED, seeded ? cs_story_name(story->begin->object) : nullptr);
        cs_doc_fact(document, CS_T_STRETCH, span.bytes);
    }
    cs_text_free(&span);
}

static void add_domains(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FAULT_DOMAIN), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_TYPE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_DOMAIN_CONTENT), CS_ALIGN_START, 6}};
    cs_doc_table(document, cs_doc_fixed(document, CS_T_FAULT_DOMAINS), columns, CS_LEN(columns));
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_is_part(told->id, CS_PT_DOMAIN)) {
            const char *parent = cs_domain_at(story, told->id, 0);
            cs_doc_add(document, told->name, CS_INK_BOLD, 0);
            cs_doc_add(document,
                       parent == nullptr
                           ? told->type
                           : CS_FILLED(document->arena, story->language, CS_T_DOMAIN_PARENT,
                                       {"type", told->type}, {"name", cs_story_name(parent)}),
                       CS_INK_PLAIN, 0);
            cs_doc_add(document, cs_domain_content(story, told->id, 0), CS_INK_PLAIN, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- Roles ---- */

/* "1 in 6 h", and where the number comes from. */
static const struct cs_record *policy_of(const struct cs_story *story, const char *role,
                                         struct cs_text *out)
{
    const struct cs_record *threshold = cs_story_set(story, role, "ComputedFailoverThreshold", 0);
    const struct cs_record *period = cs_story_set(story, role, "FailoverPeriod", 0);
    if (threshold == nullptr) {
        threshold = cs_story_set(story, role, "FailoverThreshold", 0);
    }
    if (threshold != nullptr) {
        cs_text_printf(out, "FailoverThreshold %" PRId64, threshold->value);
    }
    if (threshold != nullptr && period != nullptr) {
        char hours[24];
        (void)snprintf(hours, sizeof hours, "%" PRId64, period->value);
        CS_FILL(out, story->language, CS_T_IN_HOURS, {"count", hours});
    }
    return threshold;
}

static void provenance_of(const struct cs_record *set, struct cs_text *out)
{
    cs_text_puts(out, set->rule == nullptr ? "" : set->rule);
    if (set->from != nullptr) {
        cs_text_printf(out, ": %s", set->from);
    }
}

static void add_roles(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_ROLE), CS_ALIGN_START, 2},
                                        {cs_doc_fixed(document, CS_T_POLICY), CS_ALIGN_START, 2},
                                        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 3}};
    struct cs_text text = {0};
    cs_doc_table(document, cs_doc_fixed(document, CS_T_ROLES), columns, CS_LEN(columns));
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (strcmp(told->type, "group") != 0 || told->is_core_group) {
            continue;
        }
        const struct cs_record *threshold = policy_of(story, told->id, &text);
        cs_doc_add(document, told->name, CS_INK_BOLD, 0);
        cs_doc_add(document, kept(document, &text), CS_INK_PLAIN, 0);
        if (threshold != nullptr) {
            provenance_of(threshold, &text);
        }
        cs_doc_add(document, kept(document, &text), CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
    cs_text_free(&text);
}

static void add_resources(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_RESOURCE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_TYPE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ROLE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_DEPENDS_ON), CS_ALIGN_START, 4}};
    cs_doc_table(document, cs_doc_fixed(document, CS_T_RESOURCES), columns, CS_LEN(columns));
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (!told->is_resource) {
            continue;
        }
        cs_doc_add(document, told->name, CS_INK_BOLD, 0);
        cs_doc_add(document, told->type, CS_INK_PLAIN, 0);
        cs_doc_add(document, told->container == nullptr ? "" : cs_story_name(told->container),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, set_text(story, told->id, "DependencyExpression"), CS_INK_PLAIN, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* Kinds and uses that stand in the tables and in the diagram already. */
static bool is_told_elsewhere(const struct cs_record *set)
{
    static const char *const names[] = {"IsCoreGroup", "IsWitness", "HasGateway", "Role"};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (strcmp(set->what, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* What the customer gave himself, as against what is documented or assumed. */
static void add_given(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_OF), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_NUMBER), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_VALUE_ALONE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 2}};
    struct cs_text text = {0};
    cs_doc_table(document, cs_doc_fixed(document, CS_T_GIVEN_NUMBERS), columns, CS_LEN(columns));
    for (size_t i = 0; i < story->n_sets; i++) {
        const struct cs_record *set = story->sets[i];
        if (set->t_us > 0 || !set->has_value || set->rule == nullptr || is_told_elsewhere(set) ||
            strcmp(set->rule, "given") != 0) {
            continue;
        }
        cs_story_who(story, set->subject, &text);
        cs_doc_add(document, kept(document, &text), CS_INK_PLAIN, 0);
        cs_doc_add(document, set->what, CS_INK_BOLD, 0);
        cs_story_value(set, &text);
        cs_doc_add(document, kept(document, &text), CS_INK_PLAIN, 0);
        cs_doc_add(document, set->from, CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
    cs_text_free(&text);
}

void cs_doc_design_section(struct cs_document *document)
{
    cs_doc_section(document, "design", CS_T_DESIGN);
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_DESIGN_SHOWS));
    add_setting(document);
    add_domains(document);
    add_roles(document);
    add_resources(document);
    add_given(document);
}

/* ---- For the customer ---- */
