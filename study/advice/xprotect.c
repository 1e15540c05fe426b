/* Candidates about XProtect: addresses, video storage and certificates. */
#include <string.h>

#include "models/declare.h"
#include "scenarios/src/check/peers.h"
#include "scenarios/src/check/recorders.h"
#include "study/advice/finders.h"

/* ---- Addresses ---- */

/* The DNS name of the Management Server's role or pair; NULL: it has none. */
static const char *role_name(const struct cs_design *design)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type != CS_C_MANAGEMENT_SERVER || it->resource == CS_NONE) {
            continue;
        }
        const struct cs_group *role = &design->groups[design->resources[it->resource].group];
        for (int j = 0; j < role->n_resources; j++) {
            if (design->resources[role->resources[j]].type == CS_TYPE_NETWORK_NAME) {
                return design->resources[role->resources[j]].dns_name;
            }
        }
    }
    return design->pair.present ? design->pair.name : nullptr;
}

/* The address with another host. */
static const char *with_host(struct cs_arena *arena, const char *address, const char *host)
{
    const char *slashes = strstr(address, "//");
    const char *old = slashes == nullptr ? address : slashes + 2;
    return cs_arena_printf(arena, "%.*s%s%s", (int)(old - address), address, host,
                           old + strcspn(old, ":/"));
}

static bool names_node(const struct cs_design *design, const struct cs_address *address,
                       enum cs_component_id service)
{
    return address->text != nullptr &&
           (address->node != CS_NONE || cs_names_pair_node(design, address, service));
}

/* All addresses at once: a service needs several of them. */
bool cs_propose_role_name(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_xprotect *xprotect = &design->xprotect;
    const char *host = c->words.name = place == 0 ? role_name(design) : nullptr;
    if (host == nullptr) {
        return false;
    }
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (names_node(design, &it->manager, CS_C_MANAGEMENT_SERVER)) {
            cs_candidate_set(e->arena, c, with_host(e->arena, it->manager.text, host),
                             "XProtect.Components[%s].ManagementServer", it->name);
        }
    }
    for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
        if (names_node(design, &xprotect->registered[i], (enum cs_component_id)i)) {
            cs_candidate_set(e->arena, c, with_host(e->arena, xprotect->registered[i].text, host),
                             "XProtect.RegisteredServices[%s].Url", cs_component_types[i].name);
        }
    }
    if (names_node(design, &xprotect->service_address, CS_C_MANAGEMENT_SERVER)) {
        cs_candidate_set(e->arena, c, with_host(e->arena, xprotect->service_address.text, host),
                         "XProtect.ServiceAddress");
    }
    cs_allow_no_effect(e, CS_V_SET_REGISTERED_SERVICE, c);
    return c->changes.count > 0;
}

/* ---- Video storage ---- */

/* The setting is for all recording servers, and one without a standby would lose its live video. */
static bool set_storage_shutdown(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (!cs_recorders_have_standbys(e->arena, design) ||
        design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0) {
        return false;
    }
    cs_candidate_set(e->arena, c, "true", "XProtect.ShutdownOnStorageFailure");
    return true;
}

bool cs_propose_storage_shutdown(const struct cs_evidence *e, const struct cs_record *record,
                                 struct cs_candidate *c)
{
    return cs_is_told_action(record, CS_KIND_FAULT, CS_V_FAIL_VIDEO_STORAGE) &&
           set_storage_shutdown(e, c);
}

bool cs_offer_storage_shutdown(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    return place == 0 && set_storage_shutdown(e, c);
}

/* ---- Certificates ---- */

static bool is_usable(const struct cs_certificate *certificate)
{
    return certificate->installed && certificate->trusted && certificate->permitted &&
           certificate->configured;
}

/* A usable one on every node. The whole list is replaced, since a node may have no entry. */
static void list_certificates(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    struct cs_text list = {0};
    for (int i = 0; i < design->n_nodes; i++) {
        cs_time expires = design->xprotect.certificates[i].expires;
        cs_text_printf(&list, "%s{\"Node\":%s", i == 0 ? "[" : ",",
                       cs_as_json(e->arena, design->nodes[i].name));
        if (design->xprotect.certificates[i].installed && expires != CS_MOMENT_NEVER) {
            char date[CS_MOMENT_TEXT];
            cs_text_printf(&list, ",\"Expires\":\"%s\"", cs_moment_text(expires, date));
        }
        cs_text_puts(&list, "}");
    }
    cs_text_puts(&list, "]");
    cs_candidate_set(e->arena, c, cs_text_keep(e->arena, &list), "XProtect.Certificates");
    cs_allow_no_effect(e, CS_V_IMPORT_CERTIFICATE, c);
    cs_allow_no_effect(e, CS_V_GRANT_PRIVATE_KEY, c);
}

bool cs_propose_certificates(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (place > 0 || e->scenario->design->xprotect.certificates == nullptr) {
        return false;
    }
    cs_candidate_set(e->arena, c, "Certificate", "XProtect.DataProtection");
    for (int i = 0; i < e->scenario->design->n_nodes; i++) {
        if (!is_usable(&e->scenario->design->xprotect.certificates[i])) {
            c->includes = cs_remedies[CS_R_CERTIFICATE].id;
        }
    }
    list_certificates(e, c);
    return true;
}

/* `place`: of the node. */
bool cs_propose_usable_certificate(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_nodes || design->xprotect.certificates == nullptr ||
        is_usable(&design->xprotect.certificates[place])) {
        return false;
    }
    c->words.name = design->nodes[place].name;
    list_certificates(e, c);
    return true;
}

bool cs_propose_edition(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (place > 0 || !e->scenario->design->xprotect.lacks_standbys) {
        return false;
    }
    cs_candidate_set(e->arena, c, "XProtect Expert", "XProtect.Product");
    return true;
}
