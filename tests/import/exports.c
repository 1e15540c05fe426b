/* Made configurations: see exports.h. */
#include "tests/import/exports.h"

#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "models/run.h"
#include "scenarios/src/reader/load.h"

static char *quoted(struct cs_arena *arena, const char *text)
{
    char *json = cs_arena_text(arena, text, strlen(text));
    for (char *c = strchr(json, '\''); c != nullptr; c = strchr(c, '\'')) {
        *c = '"';
    }
    return json;
}

static cJSON *parsed(struct cs_made_export *made, const char *text)
{
    cJSON *json = cJSON_Parse(quoted(made->arena, text));
    if (json == nullptr) {
        cr_assert_fail("%s", text);
    }
    return json;
}

void cs_export_add(struct cs_made_export *made, const char *section, const char *format, ...)
{
    char text[2048];
    va_list values;
    va_start(values, format);
    (void)vsnprintf(text, sizeof text, format, values);
    va_end(values);
    cJSON *list = cJSON_GetObjectItem(made->json, section);
    cJSON_AddItemToArray(list != nullptr ? list : cJSON_AddArrayToObject(made->json, section),
                         parsed(made, text));
}

void cs_export_set(struct cs_made_export *made, const char *section, const char *name,
                   const char *members)
{
    cJSON *object = section == nullptr ? made->json : cJSON_GetObjectItem(made->json, section);
    for (object = name == nullptr ? object : object->child;
         name != nullptr && strcmp(cJSON_GetObjectItem(object, "Name")->valuestring, name) != 0;) {
        object = object->next;
    }
    cJSON *changes = parsed(made, members);
    for (const cJSON *member = changes->child; member != nullptr; member = member->next) {
        cJSON_DeleteItemFromObject(object, member->string);
        cJSON_AddItemToObject(object, member->string, cJSON_Duplicate(member, true));
    }
    cJSON_Delete(changes);
}

void cs_export_parameter(struct cs_made_export *made, const char *resource, const char *name,
                         const char *value)
{
    cs_export_add(made, "Parameters", "{'Resource':'%s','Name':'%s','Value':'%s'}", resource, name,
                  value);
}

void cs_export_node(struct cs_made_export *made, const char *name, int number)
{
    cs_export_add(made, "Nodes",
                  "{'Name':'%s','Id':'%d','NodeWeight':1,'BuildNumber':17763,'State':0}", name,
                  number);
    cs_export_add(made, "Interfaces", "{'Node':'%s','Network':'LAN','Address':'10.1.1.%d'}", name,
                  number);
    cs_export_add(made, "Interfaces", "{'Node':'%s','Network':'Beat','Address':'10.2.0.%d'}", name,
                  number);
}

void cs_export_resource(struct cs_made_export *made, const char *group, const char *name,
                        const char *type, const char *needs)
{
    cs_export_add(made, "Resources",
                  "{'Name':'%s','ResourceType':'%s','OwnerGroup':'%s','State':2,"
                  "'PersistentState':1,'DependencyExpression':'%s','PossibleOwners':['EAST','WEST']"
                  ",'IsAlivePollInterval':4294967295,'RestartThreshold':1,'RestartPeriod':900000}",
                  name, type, group, needs);
}

void cs_export_role(struct cs_made_export *made, const char *name, int host)
{
    const char *address = cs_arena_printf(made->arena, "%s IP", name);
    const char *network_name = cs_arena_printf(made->arena, "%s Name", name);
    cs_export_add(made, "Groups",
                  "{'Name':'%s','GroupType':9999,'State':0,'OwnerNode':'EAST','Priority':2000,"
                  "'PreferredOwners':[],'FailoverPeriod':6}",
                  name);
    cs_export_resource(made, name, address, "IP Address", "");
    cs_export_resource(made, name, network_name, "Network Name",
                       cs_arena_printf(made->arena, "([%s])", address));
    cs_export_parameter(made, address, "Address",
                        cs_arena_printf(made->arena, "10.1.%d.%d", host / 250 * 2, host % 250 + 1));
    cs_export_parameter(made, network_name, "DnsName",
                        cs_arena_printf(made->arena, "HOST%d", host));
}

struct cs_made_export cs_export_begin(void)
{
    struct cs_made_export made = {.arena = cs_arena_new((size_t)1 << 30)};
    made.json = parsed(&made,
                       "{'Format':'clustersim-collector','Version':1,"
                       "'Collected':'2026-05-04T07:08:09.000Z',"
                       "'Cluster':{'Name':'HARBOUR','Domain':'port.test','SameSubnetThreshold':20},"
                       "'Quorum':{'QuorumResource':'Vote','QuorumType':1}}");
    cs_export_add(&made, "Networks",
                  "{'Name':'LAN','Role':3,'Address':'10.1.0.0','AddressMask':'255.255.0.0'}");
    cs_export_add(&made, "Networks",
                  "{'Name':'Beat','Role':1,'Address':'10.2.0.0','AddressMask':'255.255.255.0'}");
    cs_export_node(&made, "EAST", 1);
    cs_export_node(&made, "WEST", 2);
    cs_export_role(&made, "Core", 1);
    cs_export_set(&made, "Groups", "Core", "{'GroupType':1,'IsCoreGroup':true,'Priority':13000}");
    cs_export_resource(&made, "Core", "Vote", "Physical Disk", "");
    cs_export_parameter(&made, "Vote", "DiskArbInterval", "3");
    return made;
}

void cs_export_end(struct cs_made_export *made)
{
    cJSON_Delete(made->json);
    cs_arena_free(made->arena);
}

void cs_export_sql(struct cs_made_export *made)
{
    cs_export_role(made, "DB", 2);
    cs_export_resource(made, "DB", "DB Disk", "Physical Disk", "");
    cs_export_resource(made, "DB", "DB Engine", "SQL Server", "([DB Disk]) and ([DB Name])");
    cs_export_resource(made, "DB", "DB Agent", "SQL Server Agent", "([DB Engine])");
    cs_export_parameter(made, "DB Engine", "InstanceName", "CCTV");
}

void cs_export_xprotect(struct cs_made_export *made)
{
    cs_export_role(made, "VMS", 3);
    cs_export_set(made, "Groups", "VMS", "{'OwnerNode':'WEST'}");
    cs_export_resource(made, "VMS", "Manager", "Generic Service", "([VMS Name])");
    cs_export_resource(made, "VMS", "Events", "Generic Service", "([Manager])");
    cs_export_parameter(made, "Manager", "ServiceName", "Milestone XProtect Management Server");
    cs_export_parameter(made, "Events", "ServiceName", "MilestoneEventServerService");
}

void cs_export_replicas(struct cs_made_export *made, const char *name, int host,
                        const char *database)
{
    static const char *const nodes[] = {"EAST", "WEST"};
    cs_export_role(made, name, host);
    cs_export_resource(made, name, name, "SQL Server Availability Group",
                       cs_arena_printf(made->arena, "([%s Name])", name));
    for (size_t i = 0; i < CS_LEN(nodes); i++) {
        cs_export_add(made, "Replicas",
                      "{'name':'%s','replica_server_name':'%s','db_failover':true,"
                      "'availability_mode_desc':'SYNCHRONOUS_COMMIT','session_timeout':10,"
                      "'failover_mode_desc':'AUTOMATIC','edition':'Standard Edition',"
                      "'required_synchronized_secondaries_to_commit':0,'product_version':'15.0.2'}",
                      name, nodes[i]);
        cs_export_add(made, "Databases",
                      "{'server_name':'%s','name':'%s','group_name':'%s','is_suspended':false,"
                      "'synchronization_state_desc':'SYNCHRONIZED'}",
                      nodes[i], database, name);
    }
}

bool cs_export_try_configuration(struct cs_made_export *made,
                                 const struct cs_configuration *configuration)
{
    struct cs_text said = {0};
    struct cs_diags diags;
    made->imported = cs_design_import(configuration, nullptr, &made->durations, &said);
    for (size_t i = 0; made->imported != nullptr && i < made->imported->n_notes; i++) {
        cs_text_printf(&said, "%s\n", made->imported->notes[i].text);
    }
    made->said = cs_text_keep(made->arena, &said);
    cr_assert_neq(*made->said, '\0');
    if (made->imported == nullptr) {
        return false;
    }
    const char *json = made->imported->json;
    cs_diags_init(&diags, made->arena);
    made->design = cs_design_read(made->arena, "imported.json", json, strlen(json),
                                  &(struct cs_load_options){.is_as_found = true}, &diags);
    cr_assert_not_null(made->design, "%s: %s", diags.kept[0].path, diags.kept[0].message);
    return true;
}

bool cs_export_try(struct cs_made_export *made)
{
    struct cs_configuration *configuration = cs_configuration_new(made->arena);
    struct cs_text why = {0};
    char *text = cJSON_PrintUnformatted(made->json);
    enum cs_configuration_result result = cs_configuration_add(configuration, "configuration.json",
                                                               text, strlen(text), &why);
    cJSON_free(text);
    made->imported = nullptr;
    made->said = cs_text_keep(made->arena, &why);
    cr_assert_eq(*made->said == '\0', result == CS_CONFIGURATION_READ);
    return result == CS_CONFIGURATION_READ && cs_export_try_configuration(made, configuration);
}

static void see_trouble(void *argument, const struct cs_record *record)
{
    bool is_role = record->kind == CS_KIND_STATE && strncmp(record->subject, "group/", 6) == 0;
    bool is_service = record->kind == CS_KIND_WORK && strncmp(record->subject, "client/", 7) == 0;
    if ((is_role || is_service) && strcmp(record->to, is_role ? "Online" : "working") != 0) {
        cs_text_printf(argument, "%s\n", record->subject);
    }
}

const char *cs_export_troubles(struct cs_made_export *made, const char *actions)
{
    struct cs_text troubles = {0};
    struct cs_diags diags;
    const char *json = cs_arena_printf(made->arena,
                                       "{\"design\":%s,\"until\":\"15m\",\"actions\":[%s]}",
                                       made->imported->json, quoted(made->arena, actions));
    cs_diags_init(&diags, made->arena);
    const struct cs_scenario *scenario = cs_scenario_read(made->arena, "run.json", json,
                                                          strlen(json), nullptr, &diags);
    cr_assert_not_null(scenario, "%s", diags.kept[0].message);
    struct cs_run_options options = {.sink = see_trouble, .sink_argument = &troubles};
    cr_assert_eq(cs_run(made->arena, scenario, &options, nullptr), CS_RUN_HORIZON);
    return cs_text_keep(made->arena, &troubles);
}

const struct cs_resource *cs_export_loaded(const struct cs_made_export *made, const char *name)
{
    for (int i = 0; i < made->design->n_resources; i++) {
        if (strcmp(made->design->resources[i].name, name) == 0) {
            return &made->design->resources[i];
        }
    }
    return nullptr;
}
