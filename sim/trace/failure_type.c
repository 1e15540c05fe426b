/* sim/trace/failure_type.c: see failure_type.h. */
#include "sim/trace/failure_type.h"

#include <string.h>

#include "sim/base/text.h"

const struct cs_failure_type_names cs_failure_types[CS_AFTER_TYPES] = {
    [CS_AFTER_OTHER] = {NULL, NULL, NULL, "Other", CS_AFTER_OTHER},
    [CS_AFTER_NODE] = {"Node", "node", "node failure", "Server", CS_AFTER_OTHER},
    [CS_AFTER_HOST] = {"Host", "host", "host failure", "Host", CS_AFTER_NODE},
    [CS_AFTER_STORAGE] = {"Storage", "storage", "storage failure", "Storage", CS_AFTER_OTHER},
    [CS_AFTER_NETWORK] = {"Network", "network", "network failure", "Network", CS_AFTER_OTHER},
    [CS_AFTER_SOFTWARE] = {"Software", "software", "software failure", "Software", CS_AFTER_OTHER},
    [CS_AFTER_RACK] = {"Rack", "rack", "rack failure", "Rack", CS_AFTER_ROOM},
    [CS_AFTER_ROOM] = {"Room", "room", "room failure", "Room", CS_AFTER_SITE},
    [CS_AFTER_SITE] = {"Site", "site", "site failure", "Site", CS_AFTER_OTHER},
    [CS_AFTER_MAINTENANCE] = {"Maintenance", "maintenance", "planned maintenance", "Maintenance",
                              CS_AFTER_OTHER}};

enum cs_failure_type cs_limiting_type(unsigned given, enum cs_failure_type type)
{
    while (type != CS_AFTER_OTHER && (given >> type & 1) == 0) {
        type = cs_failure_types[type].fallback;
    }
    return type;
}

enum cs_failure_type cs_failure_type_named(const char *wire)
{
    for (int type = 0; wire != NULL && type < CS_AFTER_TYPES; type++) {
        if (cs_failure_types[type].wire != NULL && strcmp(cs_failure_types[type].wire, wire) == 0) {
            return (enum cs_failure_type)type;
        }
    }
    return CS_AFTER_OTHER;
}

/* Failure processes whose steps look like another type: what an administrator does by mistake, and
 * what the design of a single server imitates with another action. */
static const struct {
    const char *action; /* how its subject begins */
    enum cs_failure_type type;
} named_processes[] = {{"action/MistakenRestart", CS_AFTER_OTHER},
                       {"action/ConfigurationError", CS_AFTER_OTHER},
                       {"action/BadUpdate of ", CS_AFTER_SOFTWARE},
                       {"action/Volume of ", CS_AFTER_STORAGE}};

bool cs_is_repair(const char *verb)
{
    static const char *const repairs[] = {"Start-",
                                          "Restore-",
                                          "Backup-",
                                          "PowerOn",
                                          "Repair",
                                          "Plug",
                                          "Unblock",
                                          "Mend",
                                          "Thaw",
                                          "Reset",
                                          "Import-",
                                          "Grant",
                                          "RemoveDuplicate",
                                          "AcceptDnsUpdate",
                                          "RestoreComputerObject",
                                          "FreeLog",
                                          "FreeDisk",
                                          "Switch-Mirror",
                                          "Set-DatabaseOnline"};
    for (size_t i = 0; i < CS_LEN(repairs); i++) {
        if (strncmp(verb, repairs[i], strlen(repairs[i])) == 0) {
            return true;
        }
    }
    return false;
}

bool cs_is_left_out_fault(const struct cs_record *record)
{
    return record->kind == CS_KIND_NOTE && record->what != NULL && record->to != NULL &&
           strcmp(record->what, CS_NOTE_LEFT_OUT) == 0 && !cs_is_repair(record->to) &&
           !cs_same_text(record->from, CS_NOTE_OF_REPAIR);
}

enum cs_failure_type cs_failure_type_of(const char *verb, const char *action)
{
    static const char *const node[] = {
        "PowerLoss",          "PowerOn",           "Crash", "Freeze", "Thaw",
        "KillClusterService", "HangClusterService"};
    static const char *const storage[] = {
        "FailDisk",          "RepairDisk",          "FailPath",      "RepairPath",
        "FailStorage",       "RepairStorage",       "CorruptVolume", "RepairVolume",
        "FailController",    "RepairController",    "FailArray",     "RepairArray",
        "FailMirrorWitness", "RepairMirrorWitness", "FillDisk",      "FreeDisk"};
    static const char *const network[] = {
        "PullCable",   "BlockInterface",   "FailNetwork", "SplitNetwork",     "LoseOneWay",
        "LosePackets", "CutLink",          "CutRoute",    "MendRoute",        "FailSwitch",
        "FailAdapter", "DuplicateAddress", "PlugCable",   "UnblockInterface", "RepairNetwork",
        "MendNetwork", "MendOneWay",       "MendLink",    "RepairSwitch",     "RepairAdapter"};
    static const char *const software[] = {
        "KillService",          "HangService",     "BreakService",
        "StallService",         "StallStop",       "HangMonitor",
        "KillComponent",        "HangComponent",   "SetDiagnostics",
        "DamageDatabase",       "FillLog",         "RemoveCertificate",
        "DistrustCertificate",  "DenyPrivateKey",  "ExpirePassword",
        "DeleteComputerObject", "RefuseDnsUpdate", "Test-ClusterResourceFailure"};
    static const struct {
        enum cs_failure_type type;
        const char *const *verbs;
        size_t count;
    } types[] = {{CS_AFTER_NODE, node, CS_LEN(node)},
                 {CS_AFTER_STORAGE, storage, CS_LEN(storage)},
                 {CS_AFTER_NETWORK, network, CS_LEN(network)},
                 {CS_AFTER_SOFTWARE, software, CS_LEN(software)}};
    for (size_t i = 0; action != NULL && i < CS_LEN(named_processes); i++) {
        if (strncmp(action, named_processes[i].action, strlen(named_processes[i].action)) == 0) {
            return named_processes[i].type;
        }
    }
    for (size_t i = 0; i < CS_LEN(types); i++) {
        if (cs_is_one_of(verb, types[i].verbs, types[i].count)) {
            return types[i].type;
        }
    }
    /* Cmdlets, and what people do at a console, have a hyphen: "Suspend-ClusterNode". */
    bool is_work = strchr(verb, '-') != NULL;
    return is_work && !cs_is_repair(verb) ? CS_AFTER_MAINTENANCE : CS_AFTER_OTHER;
}
