/* scenarios/reader/design/server_failures.c: see server_failures.h. */
#include "scenarios/reader/design/server_failures.h"

#include <string.h>

#include "sim/base/json_writer.h"
#include "vocabulary/verbs.h"

struct failure {
    const char *before, *after; /* its name, around that of what it strikes */
    enum cs_verb_id does, undo; /* CS_VERBS: none */
    const char *repair, *every;
    const char *like, *remark; /* the kind of hazards.def whose times these are */
};

#define LIKE         "our estimate: as "
#define HANG_TIMES   "triangular(10m, 30m, 4h)", "exponential(1095d)", "ServiceHang"
#define UPDATE_TIMES "triangular(30m, 2h, 8h)", "exponential(3650d)", "BadUpdate"

/* clang-format off */
static const struct failure
    system_crash = {"SystemCrash of ", "", CS_V_CRASH, CS_VERBS, NULL, "exponential(730d)",
                    "SystemCrash", ""},
    volume = {"Volume of ", "", CS_V_POWER_LOSS, CS_V_POWER_ON, "triangular(2h, 8h, 1d)",
              "exponential(18250d)", "DiskFailure", ""},
    sql_update = {"BadUpdate of ", "", CS_V_KILL_SERVICE, CS_V_REPAIR_SERVICE, UPDATE_TIMES, ""},
    sql_hang = {"", " hangs", CS_V_HANG_SERVICE, CS_V_REPAIR_SERVICE, HANG_TIMES,
                "; a person has to notice it"},
    crash = {"ComponentCrash of ", "", CS_VERBS, CS_VERBS, NULL, "exponential(365d)",
             "ServiceCrash", ""},
    hang = {"ServiceHang of ", "", CS_V_HANG_COMPONENT, CS_V_REPAIR_COMPONENT, HANG_TIMES, ""},
    update = {"BadUpdate of ", "", CS_V_KILL_COMPONENT, CS_V_START_SERVICE, UPDATE_TIMES, ""},
    restart = {"MistakenRestart of ", "", CS_V_RESTART_COMPUTER, CS_VERBS, NULL,
               "exponential(3650d)", "MistakenRestart", ""},
    cable = {"InterfaceFailure of ", "", CS_V_PULL_CABLE, CS_V_PLUG_CABLE,
             "triangular(30m, 2h, 1d)", "exponential(7300d)", "InterfaceFailure", ""},
    sql_crash = {"ServiceCrash of ", "", CS_V_KILL_SERVICE, CS_V_REPAIR_SERVICE,
                 "triangular(1m, 2m, 10m)", "exponential(365d)", "ServiceCrash", ""};
/* clang-format on */

static void put_step(struct cs_text *out, const char *member, enum cs_verb_id verb,
                     const char *part, const char *computer)
{
    if (verb == CS_VERBS) {
        return;
    }
    cs_json_begin(out, member, "[{");
    cs_json_text(out, "do", cs_verbs[verb].name);
    if (cs_verb_takes(verb, CS_M_COMPONENT)) {
        cs_json_text(out, "component", part);
    }
    if (cs_verb_takes(verb, CS_M_NETWORK)) {
        cs_json_text(out, "network", part);
    }
    cs_json_text(out, "computer", computer);
    cs_text_puts(out, "}]");
}

static void put_time(struct cs_text *out, const char *member, const char *value, const char *like,
                     const char *remark)
{
    if (value != NULL) {
        cs_json_begin(out, member, "{");
        cs_json_text(out, "value", value);
        cs_text_printf(out, ",\"provenance\":\"assumed\",\"source\":\"" LIKE "%s%s\"}", like,
                       remark);
    }
}

static void put(struct cs_text *out, const struct failure *it, const char *of, const char *computer)
{
    if (of == NULL) {
        return;
    }
    struct cs_text name = {0};
    cs_text_puts(&name, it->before);
    if (it == &cable) {
        cs_text_printf(&name, "%s - ", computer);
    }
    cs_text_printf(&name, "%s%s", of, it->after);
    cs_json_begin(out, name.bytes, "{");
    put_step(out, "Do", it->does, of, computer);
    put_step(out, "Undo", it->undo, of, computer);
    put_time(out, "Repair", it->repair, it->like, "");
    put_time(out, "Every", it->every, it->like, it->remark);
    cs_text_puts(out, "}");
    cs_text_free(&name);
}

void cs_put_machine_failures(struct cs_text *out, const char *computer)
{
    put(out, &system_crash, computer, computer);
    put(out, &volume, computer, computer);
}

void cs_put_sql_server_failures(struct cs_text *out, const char *computer)
{
    put(out, &sql_update, "SQL Server", computer);
    put(out, &sql_hang, "SQL Server", computer);
}

void cs_put_service_failures(struct cs_text *out, const char *computer,
                             const char *const names[CS_COMPONENT_TYPES])
{
    static const enum cs_component_id types[] = {CS_C_MANAGEMENT_SERVER, CS_C_EVENT_SERVER,
                                                 CS_C_LOG_SERVER, CS_C_DATA_COLLECTOR};
    for (size_t i = 0; i < CS_LEN(types); i++) {
        put(out, &crash, names[types[i]], computer);
    }
    for (size_t i = 0; i < CS_LEN(types); i++) {
        put(out, &hang, names[types[i]], computer);
    }
    put(out, &update, names[CS_C_MANAGEMENT_SERVER], computer);
}

void cs_put_further_failures(struct cs_text *out, const char *computer, const char *network,
                             bool has_sql, const char *const names[CS_COMPONENT_TYPES])
{
    put(out, &restart, computer, computer);
    put(out, &cable, network, computer);
    put(out, &sql_crash, has_sql ? "SQL Server" : NULL, computer);
    put(out, &update, names[CS_C_EVENT_SERVER], computer);
    put(out, &update, names[CS_C_LOG_SERVER], computer);
    put(out, &update, names[CS_C_DATA_COLLECTOR], computer);
}

bool cs_is_time_of_kind(const char *source, const char *kind)
{
    if (source == NULL || strncmp(source, LIKE, strlen(LIKE)) != 0) {
        return false;
    }
    source += strlen(LIKE);
    return strcspn(source, ";") == strlen(kind) && strncmp(source, kind, strlen(kind)) == 0;
}
