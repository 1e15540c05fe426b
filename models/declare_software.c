/* models/declare_software.c: the head of a trace, as far as it is about what runs on the cluster
 * and beside it. */
#include "models/declare.h"
#include "models/design/capacity.h"
#include "models/design/protection.h"
#include "models/xprotect/clients.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/recorders.h"

#include <stdio.h>

#include "sim/base/date.h"
#include "vocabulary/capacity.h"

/* ---- What there is ---- */

void cs_declare_software(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    const struct cs_subjects *names = &w->names;
    for (int i = 0; i < design->n_computers; i++) {
        cs_declare_one(w, names->computer[i], names->cluster, "computer");
    }
    for (int i = 0; i < design->n_components; i++) {
        cs_declare_one(w, names->component[i], names->cluster, "component");
    }
    for (int i = 0; i < w->n_copies; i++) {
        cs_declare_one(w, names->copy[i], names->component[w->copies[i].component], "copy");
    }
    for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
        if (design->xprotect.registered[i].text != nullptr) {
            cs_declare_one(w, names->registered[i], names->cluster, "registered");
        }
    }
    for (int i = 0; i < design->n_accounts; i++) {
        cs_declare_one(w, names->account[i], names->cluster, "account");
    }
    for (int n = 0; n < design->n_nodes && design->xprotect.present; n++) {
        cs_declare_one(w, names->certificate[n], names->node[n], "certificate");
    }
    for (int i = 0; i < w->n_clients; i++) {
        cs_declare_one(w, names->client[i], names->component[w->clients[i].component], "client");
    }
}

/* ---- Dates ---- */

const char *cs_moment_text(cs_time moment, char buffer[CS_MOMENT_TEXT])
{
    if (moment == CS_MOMENT_NEVER) {
        (void)snprintf(buffer, CS_MOMENT_TEXT, "never");
        return buffer;
    }
    int64_t days = moment / CS_DAY - (moment % CS_DAY < 0 ? 1 : 0);
    int64_t minutes = (moment - days * CS_DAY) / CS_MINUTE;
    struct cs_day day = cs_day_at(days);
    (void)snprintf(buffer, CS_MOMENT_TEXT, "%04d-%02d-%02d %02d:%02d", (int)(day.year % 10000),
                   day.month % 100, day.date % 100, (int)(minutes / 60 % 100), (int)(minutes % 60));
    return buffer;
}

/* ---- Properties ---- */

static void set_given(struct cs_world *w, const char *subject, const char *name, const char *text)
{
    cs_set_text(w, subject, name, text, CS_PROV_GIVEN, w->design->file);
}

static void set_xprotect(struct cs_world *w)
{
    const struct cs_xprotect *xprotect = &w->design->xprotect;
    const char *cluster = w->names.cluster;
    const char *file = w->design->file;
    if (!xprotect->present) {
        return;
    }
    char date[CS_MOMENT_TEXT];
    cs_set_text(w, cluster, "StartDate", cs_moment_text(w->scenario->starts_on, date),
                CS_PROV_GIVEN, w->scenario->file);
    bool built_in = xprotect->account == CS_NONE;
    cs_set_text(w, cluster, "Product", xprotect->product,
                xprotect->assumes_product ? CS_PROV_ASSUMED : CS_PROV_GIVEN, w->design->file);
    cs_set_props(w, cluster, CS_SCOPE_XPROTECT, xprotect->props);
    set_given(w, cluster, "DataProtection",
              xprotect->protection == CS_PROTECTION_DPAPI ? "DPAPI" : "Certificate");
    set_given(w, cluster, "ServiceAccount",
              built_in ? "NT AUTHORITY\\NETWORK SERVICE"
                       : w->design->accounts[xprotect->account].name);
    cs_set_unusual(w, cluster, "StorageAccess", xprotect->storage_access, true, file);
    cs_set_unusual(w, cluster, "SystemConfigurationPassword", xprotect->system_password, false,
                   file);
    if (xprotect->n_failover_groups > 0) {
        cs_set_value(w, cluster, "FailoverGroups", xprotect->n_failover_groups, CS_PROV_GIVEN,
                     file);
    }
    for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
        set_given(w, w->names.registered[i], "Url", xprotect->registered[i].text);
    }
}

static void needs_text(unsigned needs, char *buffer, size_t size)
{
    static const struct {
        unsigned flag;
        const char *name;
    } all[] = {{CS_NEEDS_DATABASE, "database"},
               {CS_NEEDS_MANAGER, "Management Server"},
               {CS_NEEDS_IIS, "IIS"}};
    size_t used = 0;
    buffer[0] = '\0';
    for (size_t i = 0; i < CS_LEN(all); i++) {
        if ((needs & all[i].flag) != 0) {
            int length = snprintf(buffer + used, size - used, "%s%s", used > 0 ? ", " : "",
                                  all[i].name);
            CS_ASSERT(length > 0 && (size_t)length < size - used);
            used += (size_t)length;
        }
    }
}

static void set_recording(struct cs_world *w, int i)
{
    const struct cs_component *it = &w->design->components[i];
    const struct cs_xprotect *xprotect = &w->design->xprotect;
    const struct cs_failover_group *groups = xprotect->failover_groups;
    const char *name = w->names.component[i];
    const char *file = w->design->file;
    for (int k = 0; k < CS_GROUP_CHOICES && it->recorder.groups[k] != CS_NONE; k++) {
        set_given(w, name, cs_group_members[k], groups[it->recorder.groups[k]].name);
    }
    if (it->failover_group != CS_NONE) {
        int position = 0;
        while (groups[it->failover_group].servers[position] != i) {
            position++;
        }
        set_given(w, name, "FailoverGroup", groups[it->failover_group].name);
        cs_set_value(w, name, "Position", position, CS_PROV_GIVEN, file);
    }
    if (it->type == CS_C_RECORDING_SERVER && xprotect->counts_cameras) {
        cs_set_value(w, name, "Cameras", it->recorder.cameras, CS_PROV_GIVEN, file);
        set_given(w, name, "Area", it->recorder.area);
    }
    if (it->recorder.has_second_copy) {
        cs_set_value(w, name, "SecondCopy", 1, CS_PROV_GIVEN, file);
    }
    const bool has_rate = cs_intake_of(&it->recorder) > 0;
    const struct {
        const char *name;
        int64_t value;
    } sizes[] = {{"EdgeStorage", it->recorder.edge_storage},
                 {"BitRate", has_rate ? it->recorder.bit_rate : 0},
                 {"RecordedShare", has_rate ? it->recorder.recorded_ppm : 0},
                 {"RetrievalRate", it->recorder.retrieval_rate},
                 {"CardTime",
                  it->recorder.card_time > it->recorder.edge_storage ? it->recorder.card_time : 0},
                 {CS_SET_EXCEEDS_LINK, it->recorder.exceeds_link},
                 {CS_SET_LACKS_BIT_RATE, it->recorder.lacks_bit_rate},
                 {"VideoStorage", it->size.storage},
                 {"MaxIntake", it->size.intake},
                 {"MergeRate", it->size.merge_rate}};
    for (size_t k = 0; k < CS_LEN(sizes); k++) {
        if (sizes[k].value > 0) {
            cs_set_value(w, name, sizes[k].name, sizes[k].value, CS_PROV_GIVEN, file);
        }
    }
}

static void set_component(struct cs_world *w, int i)
{
    const struct cs_component *component = &w->design->components[i];
    const struct cs_component_type *type = &cs_component_types[component->type];
    const char *name = w->names.component[i];
    char needs[64];
    needs_text(type->needs, needs, sizeof needs);
    set_given(w, name, "ComponentType", type->name);
    cs_set_text(w, name, "Needs", needs[0] == '\0' ? nullptr : needs, CS_PROV_ASSUMED,
                type->source);
    cs_set_text(w, name, "Notices", type->notices, CS_PROV_ASSUMED, type->source);
    cs_set_timings(w, name, CS_SCOPE_COMPONENT, component->timings);
    set_recording(w, i);
    for (int c = w->first_copy[i]; c < w->first_copy[i + 1]; c++) {
        set_given(w, w->names.copy[c], "ManagementServerAddress", component->manager.text);
    }
}

void cs_set_software(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    set_xprotect(w);
    for (int i = 0; i < design->n_accounts; i++) {
        char date[CS_MOMENT_TEXT];
        set_given(w, w->names.account[i], "PasswordExpires",
                  cs_moment_text(design->accounts[i].expires, date));
    }
    for (int i = 0; i < design->n_computers; i++) {
        const struct cs_computer *computer = &design->computers[i];
        set_given(w, w->names.computer[i], "DomainController",
                  computer->domain_controller ? "true" : nullptr);
        set_given(w, w->names.computer[i], "DnsServer", computer->dns_server ? "true" : nullptr);
        cs_set_timings(w, w->names.computer[i], CS_SCOPE_COMPUTER, computer->timings);
    }
    for (int i = 0; i < design->n_components; i++) {
        set_component(w, i);
    }
    for (int i = 0; i < design->n_targets; i++) {
        set_given(w, design->targets[i].subject, "DataLossAfter",
                  design->targets[i].loss_after_wire);
    }
}

/* ---- What belongs together ---- */

static void link_component(struct cs_world *w, int i)
{
    const struct cs_component *component = &w->design->components[i];
    const char *name = w->names.component[i];
    if (component->resource != CS_NONE) {
        cs_link(w, name, "runs-as", w->names.resource[component->resource]);
    }
    if (component->database != CS_NONE) {
        cs_link(w, name, "uses", w->names.database[component->database]);
    }
    if (component->is_hot) {
        cs_link(w, name, "hot-standby-of", w->names.component[component->stands_in_for]);
    }
    for (int k = 0; !component->is_hot && k < component->n_pool_of; k++) {
        cs_link(w, name, "stands-in-for", w->names.component[component->pool_of[k]]);
    }
    for (int c = w->first_copy[i]; c < w->first_copy[i + 1]; c++) {
        const struct cs_copy *copy = &w->copies[c];
        cs_link(w, w->names.copy[c], "on",
                copy->node != CS_NONE ? w->names.node[copy->node]
                                      : w->names.computer[copy->computer]);
        const bool records = copy->type == CS_C_RECORDING_SERVER ||
                             copy->type == CS_C_FAILOVER_RECORDING_SERVER;
        const int network = cs_camera_network(w->design, copy->machine);
        if (records && !w->design->xprotect.has_camera_network && network != CS_NONE) {
            cs_link(w, w->names.copy[c], "cameras-on", w->names.network[network]);
        }
    }
}

void cs_link_software(struct cs_world *w)
{
    for (int r = 0; r < w->design->n_resources; r++) {
        int account = w->design->resources[r].account;
        if (account != CS_NONE) {
            cs_link(w, w->names.resource[r], "logs-on-as", w->names.account[account]);
        }
    }
    for (int i = 0; i < w->design->n_components; i++) {
        link_component(w, i);
    }
    for (int i = 0; i < w->n_clients; i++) {
        cs_link(w, w->names.client[i], "seen-by", w->names.component[w->clients[i].component]);
    }
    const struct cs_xprotect *xprotect = &w->design->xprotect;
    for (int i = 0; xprotect->places_cameras && i < w->design->n_components; i++) {
        const int site = w->design->components[i].recorder.camera_site - 1;
        if (site != CS_NONE) {
            cs_link(w, w->names.component[i], "cameras-in", w->names.domain[site]);
        }
    }
    if (xprotect->has_camera_network) {
        cs_link(w, w->names.cluster, "cameras-on", w->names.network[xprotect->camera_network]);
    }
}

/* ---- How it stands at time 0 ---- */

void cs_software_states(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    for (int i = 0; i < design->n_computers; i++) {
        cs_starts(w, w->names.computer[i], cs_machine_computer.states[w->computers[i].state].name);
    }
    for (int i = 0; i < w->n_copies; i++) {
        cs_starts(w, w->names.copy[i], cs_machine_component.states[w->copy_runs[i].state].name);
    }
    for (int g = 0; g < design->n_groups && design->xprotect.present; g++) {
        if (!design->groups[g].is_core) {
            cs_starts(w, w->names.monitoring[g], "Active");
        }
    }
    for (int i = 0; i < design->n_accounts; i++) {
        cs_starts(w, w->names.account[i], w->accounts_expired[i] ? "Expired" : "Valid");
    }
    for (int n = 0; n < design->n_nodes && design->xprotect.present; n++) {
        cs_starts(w, w->names.certificate[n], cs_certificate_state(w, n));
        if (design->xprotect.external_entered_on != CS_NONE) {
            cs_starts(w, w->names.external[n],
                      w->certificates[n].readable ? "Readable" : "Unreadable");
        }
    }
    for (int i = 0; i < w->n_clients; i++) {
        const char *where = nullptr;
        (void)cs_client_missing(w, i, &where);
        cs_because(&w->kernel, 0);
        cs_tell(w,
                (struct cs_record){.kind = CS_KIND_WORK,
                                   .subject = w->names.client[i],
                                   .object = where,
                                   .from = "Unknown",
                                   .to = w->client_runs[i].lacks == 0 ? "working" : "not working",
                                   .what = "initially"});
    }
}
