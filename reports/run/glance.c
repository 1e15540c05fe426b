/* The design in a few lines. */
#include <inttypes.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/replicas.h"
#include "language/english/report.h"
#include "language/outcome/pair.h"
#include "language/outcome/pool.h"
#include "outcome/lookup.h"
#include "reports/run/pages.h"
#include "reports/run/pair.h"
#include "reports/story/infrastructure.h"
#include "reports/story/replicas.h"
#include "reports/story/story.h"
#include "vocabulary/software.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

static void add(struct cs_document *document, const char *label, const char *text)
{
    if (text != nullptr && text[0] != '\0') {
        cs_doc_add(document, label, CS_INK_FAINT, 0);
        cs_doc_add(document, text, CS_INK_PLAIN, 0);
    }
}

static const char *set_text(const struct cs_story *story, const char *subject, const char *property)
{
    const struct cs_record *set = cs_story_set(story, subject, property, 0);
    return set == nullptr || set->to == nullptr ? "" : set->to;
}

static size_t count_of(const struct cs_story *story, const char *type)
{
    size_t count = 0;
    for (size_t i = 0; i < story->n_told; i++) {
        count += !story->told[i].is_resource && strcmp(story->told[i].type, type) == 0;
    }
    return count;
}

static bool is_network(const struct cs_story *story, const struct cs_told *told)
{
    (void)story;
    return strcmp(told->type, "network") == 0;
}

/* The names of what `is_meant` says; of many servers, their number. */
static const char *names_of(const struct cs_document *document,
                            bool is_meant(const struct cs_story *story, const struct cs_told *told))
{
    const struct cs_story *story = document->report->story;
    struct cs_few_names names = {0};
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (is_meant(story, told)) {
            cs_few_names_add(&names,
                             cs_is_part(told->id, CS_PT_COMPONENT) && names.count < CS_FEW_NAMES
                                 ? cs_machine_name_of(story, told->id)
                                 : told->name);
        }
    }
    return names.count > CS_FEW_NAMES && is_meant != is_network
               ? FILLED(document, CS_T_BRIEF_SERVERS,
                        {"count", cs_doc_number(document, names.count)})
               : cs_few_names_text(story, &names, ", ");
}

static bool is_recorder(const struct cs_story *story, const struct cs_told *told)
{
    return strcmp(told->type, "component") == 0 &&
           strcmp(set_text(story, told->id, "ComponentType"), "Recording Server") == 0;
}

static bool is_standby(const struct cs_story *story, const struct cs_told *told)
{
    return strcmp(told->type, "component") == 0 &&
           strcmp(set_text(story, told->id, "ComponentType"), "Failover Recording Server") == 0;
}

static const char *nodes_text(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    size_t nodes = count_of(story, "node");
    if (story->pair != nullptr) {
        return cs_pair_title(story);
    }
    if (story->single_server != nullptr) {
        return FILLED(document, CS_T_LEAD_NO_CLUSTER, {"name", story->single_server});
    }
    if (nodes == 0) {
        return nullptr;
    }
    const char *windows = cs_stated_text(story, story->cluster, "WindowsServer");
    const char *text = FILLED(document, CS_T_LEAD_NODES, {"count", cs_doc_number(document, nodes)});
    return windows == nullptr
               ? text
               : FILLED(document, CS_T_LEAD_NODES_WINDOWS, {"nodes", text}, {"windows", windows});
}

/* Only of a storage whose controllers are described. */
static const char *storage_text(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    size_t controllers = count_of(story, "controller");
    bool mpio = false;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_record *set = cs_story_set(story, story->told[i].id, "MPIO", 0);
        mpio = mpio || (set != nullptr && set->value == 1);
    }
    return controllers == 0
               ? nullptr
               : FILLED(document,
                        controllers > 1 && mpio ? CS_T_LEAD_CONTROLLERS_MPIO : CS_T_N_CONTROLLERS,
                        {"count", cs_doc_number(document, controllers)});
}

static const char *database_text(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    size_t databases = count_of(story, "database");
    for (size_t i = 0; i < story->n_told; i++) {
        const char *id = story->told[i].id;
        if (cs_is_part(id, CS_PT_INSTANCE)) {
            const char *version = cs_sql_server_text(story, id);
            return FILLED(document, CS_T_LEAD_DATABASES, {"version", version},
                          {"count", cs_doc_number(document, databases)});
        }
    }
    return nullptr;
}

/* "SQL Server: 1 in 6 h", for the first roles. */
static void add_limits(struct cs_document *document)
{
    enum { MOST = 3 };
    const struct cs_story *story = document->report->story;
    struct cs_text text = {0};
    size_t count = 0;
    for (size_t i = 0; i < story->n_told && count < MOST; i++) {
        const struct cs_told *told = &story->told[i];
        const struct cs_record *limit = cs_story_set(story, told->id, "ComputedFailoverThreshold",
                                                     0);
        const struct cs_record *hours = cs_story_set(story, told->id, "FailoverPeriod", 0);
        limit = limit == nullptr ? cs_story_set(story, told->id, "FailoverThreshold", 0) : limit;
        if (strcmp(told->type, "group") != 0 || told->is_core_group || limit == nullptr ||
            hours == nullptr) {
            continue;
        }
        cs_text_puts(&text, count++ == 0 ? "" : "; ");
        CS_FILL(&text, document->cover->language, CS_T_LEAD_LIMIT_OF,
                {"name", cs_without_vendor(document->arena, told->name)},
                {"limit", cs_arena_printf(document->arena, "%" PRId64, limit->value)},
                {"hours", cs_arena_printf(document->arena, "%" PRId64, hours->value)});
    }
    add(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT),
        text.length == 0 ? nullptr : cs_text_keep(document->arena, &text));
    cs_text_free(&text);
}

static const char *replicas_text(const struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const char *text = cs_replicas_text(story);
    if (text == nullptr || cs_count_components(story, "Management Server") == 0) {
        return text;
    }
    return CS_FILLED(document->arena, document->cover->language, CS_T_REPLICA_SUPPORT,
                     {"text", text});
}

void cs_doc_glance(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    cs_doc_section(document, "glance", CS_T_LEAD_GLANCE);
    cs_doc_facts(document);
    add(document,
        cs_doc_fixed(document, document->report->story->pair != nullptr ? CS_T_ARCHITECTURE_PAIR
                                                                        : CS_T_LEAD_CLUSTER),
        nodes_text(document));
    add(document, cs_doc_fixed(document, CS_T_QUORUM), cs_doc_quorum(document));
    add(document, cs_doc_fixed(document, CS_T_SQL_SERVER),
        cs_doc_pair_sql(document, database_text(document)));
    add(document, cs_doc_fixed(document, CS_T_REPLICAS), replicas_text(document));
    add(document, cs_doc_fixed(document, CS_T_VMS),
        cs_stated_text(story, story->cluster, "Product"));
    add(document, cs_doc_fixed(document, CS_T_LEAD_RECORDING), names_of(document, is_recorder));
    if (cs_count_components(story, "Failover Recording Server") == 1) { /* more are a pool */
        add(document, cs_doc_fixed(document, CS_T_POOL_GLANCE), names_of(document, is_standby));
    }
    add(document, cs_doc_fixed(document, CS_T_NETWORKS), names_of(document, is_network));
    add(document, cs_doc_fixed(document, CS_T_LEAD_STORAGE), storage_text(document));
    const struct cs_design_facts facts = cs_infrastructure_facts(story);
    for (size_t i = 0; i < facts.count; i++) {
        if (facts.list[i].label != CS_T_FACT_SWITCHES) { /* too many names for a glance */
            add(document, cs_doc_fixed(document, facts.list[i].label), facts.list[i].text);
        }
    }
    add_limits(document);
    cs_doc_pair_facts(document);
    (void)cs_doc_drop_if_empty(document);
}
