/* cli/init/infrastructure.c: see infrastructure.h. Hosts and switches take turns among the places.
 */
#include "cli/init/infrastructure.h"

#include "sim/base/json_writer.h"

/* ---- Places and hosts ---- */

int cs_first_node_place(const struct cs_first *first, int node)
{
    if (first->places == 1) {
        return CS_FIRST_NOWHERE;
    }
    return node * first->places / first->n_nodes;
}

/* From 0 on. The nodes of a place take turns on its hosts. */
static int host_of(const struct cs_first *first, int node)
{
    if (first->places == 1) {
        return node % first->hosts;
    }
    int place = cs_first_node_place(first, node);
    int hosts_there = (first->hosts - place + first->places - 1) / first->places;
    int rank = 0;
    for (int other = 0; other < node; other++) {
        rank += cs_first_node_place(first, other) == place;
    }
    return first->places * (rank % hosts_there) + place;
}

static void put_host(const char *member, int host, struct cs_text *out)
{
    cs_json_begin(out, member, "");
    cs_text_printf(out, "\"HOST%d\"", host + 1);
}

void cs_first_put_place(const struct cs_first *first, const char *member, int place,
                        struct cs_text *out)
{
    if (first->places > 1 && place != CS_FIRST_NOWHERE) {
        cs_json_begin(out, member, "");
        cs_text_printf(out, "\"%s %c\"",
                       cs_domain_type_name((enum cs_domain_type)first->place_type), 'A' + place);
    }
}

void cs_first_put_node_domain(const struct cs_first *first, int node, struct cs_text *out)
{
    if (first->hosts > 0) {
        put_host("FaultDomain", host_of(first, node), out);
    } else {
        cs_first_put_place(first, "FaultDomain", cs_first_node_place(first, node), out);
    }
}

static int count_places(const struct cs_first *first)
{
    bool has_witness = first->witness == CS_FIRST_FILE_SHARE || first->mirror;
    bool has_third = (has_witness && first->witness_in == CS_FIRST_C) ||
                     cs_first_has_operators(first, CS_FIRST_C);
    return first->places == 1 ? 0 : has_third ? 3 : first->places;
}

void cs_first_put_domains(const struct cs_first *first, struct cs_text *out)
{
    if (first->places == 1 && first->hosts == 0) {
        return;
    }
    cs_json_begin(out, "FaultDomains", "[");
    for (int place = 0; place < count_places(first); place++) {
        cs_json_begin(out, NULL, "{");
        cs_first_put_place(first, "Name", place, out);
        cs_json_text(out, "Type", cs_domain_type_name((enum cs_domain_type)first->place_type));
        if (first->routes > 1) {
            cs_json_integer(out, "Routes", first->routes);
        }
        cs_text_puts(out, "}");
    }
    for (int host = 0; host < first->hosts; host++) {
        cs_json_begin(out, NULL, "{");
        put_host("Name", host, out);
        cs_json_text(out, "Type", cs_domain_type_name(CS_DOMAIN_HOST));
        cs_first_put_place(first, "Parent", host % first->places, out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    if (first->hosts > 0) {
        cs_json_begin(out, "Hypervisor", "{");
        cs_json_text(out, "Product",
                     first->hypervisor == CS_HYPERVISOR_VSPHERE ? "vSphere" : "Hyper-V");
        cs_json_flag(out, "HighAvailability", first->hypervisor_ha);
        cs_json_text(out, "Datastore", first->hypervisor_ha ? "Shared" : "Local");
        cs_text_puts(out, "}");
    }
}

/* ---- The remedies ---- */

/* The switches of subnets C and D are in no fault domain, as what uses them may be. */
void cs_first_put_switches(const struct cs_first *first, const char *network, int site,
                           struct cs_text *out)
{
    if (first->switches == 0) {
        return;
    }
    cs_json_begin(out, "Switches", "[");
    for (int i = 0; i < first->switches; i++) {
        cs_json_begin(out, NULL, "{");
        cs_text_printf(out, "\"Name\":\"%s SW%d\"", network, i + 1);
        cs_first_put_place(first, "FaultDomain",
                           site >= CS_FIRST_C         ? CS_FIRST_NOWHERE
                           : site != CS_FIRST_NOWHERE ? site
                                                      : i % first->places,
                           out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

void cs_first_put_arrays(const struct cs_first *first, struct cs_text *out)
{
    if (!first->mirror) {
        cs_first_put_place(first, "FaultDomain", CS_FIRST_A, out);
        return;
    }
    cs_json_begin(out, "Mirror", "{");
    cs_json_begin(out, "Arrays", "[");
    for (int place = CS_FIRST_A; place <= CS_FIRST_B; place++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Name", place == CS_FIRST_A ? "Array A" : "Array B");
        cs_first_put_place(first, "FaultDomain", place, out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_flag(out, "Witness", true);
    cs_first_put_place(first, "WitnessFaultDomain", first->witness_in, out);
    cs_text_puts(out, "}");
}

void cs_first_put_monitoring(const struct cs_first *first, struct cs_text *out)
{
    if (first->monitoring != CS_MONITORING_NONE) {
        cs_json_begin(out, "Monitoring", "{");
        cs_json_text(out, "Action", first->monitoring == CS_MONITORING_ALERT ? "Alert" : "Restart");
        cs_text_puts(out, "}");
    }
}

/* ---- The description ---- */

/* Only designs with infrastructure have one: links of the page have a checksum of the others. */
void cs_first_put_description(const struct cs_first *first, struct cs_text *out)
{
    bool single = cs_first_is_single(first);
    bool plain = first->places == 1 && first->hosts == 0 && !first->mirror &&
                 first->switches == 0 && first->pool == 0 && first->hot_standbys == 0 &&
                 first->camera_count == 0 && first->edge_storage == NULL && !first->cameras &&
                 first->monitoring == CS_MONITORING_NONE;
    if (plain && cs_first_is_cluster(first)) {
        return;
    }
    struct cs_text text = {0};
    if (single) {
        cs_text_printf(&text, "%s runs SQL Server and XProtect without a cluster. ",
                       first->nodes[0]);
    }
    cs_text_printf(&text, "Created by: clustersim init design%s", first->options);
    cs_json_text(out, "Description", text.bytes);
    cs_text_free(&text);
}
