/* The failures that the model cannot simulate, and to which designs each can happen. */
#include "study/faults/left_out.h"

#include "study/faults/losses.h"

/* What a design has that decides about the list. */
struct traits {
    bool domain_controller, dns_server, recorders, unclustered;
    bool unplaced_backups; /* of a database with a target for data loss */
};

static struct traits traits_of(const struct cs_design *design)
{
    struct traits has = {0};
    for (int i = 0; i < design->n_computers; i++) {
        has.domain_controller |= design->computers[i].domain_controller;
        has.dns_server |= design->computers[i].dns_server;
    }
    for (int i = 0; i < design->n_components; i++) {
        has.recorders |= design->components[i].type == CS_C_RECORDING_SERVER;
        has.unclustered |= design->components[i].resource == CS_NONE &&
                           !cs_component_can_hang(design, i);
    }
    for (int i = 0; i < design->n_targets; i++) {
        has.unplaced_backups |= cs_has_unplaced_backups(design, &design->targets[i]);
    }
    return has;
}

const char *const *cs_left_out_of(struct cs_arena *arena, const struct cs_design *design,
                                  size_t *count)
{
    const struct traits has = traits_of(design);
    const struct {
        bool applies;
        const char *text;
    } all[] = {
        {design->unknown[CS_UNKNOWN_BACKUPS] && design->sql.n_databases > 0,
         "backups (unknown: results assume none)"},
        {cs_is_degraded(design),
         "what is out of service now (results are for the repaired cluster)"},
        {has.unplaced_backups, "loss of the backups (place not described: assumed to survive)"},
        {!has.domain_controller, "domain controller failures"},
        {!has.dns_server, "DNS server failures"},
        {design->infrastructure.n_domains == 0, "loss of a room or host (the design names none)"},
        {true, "overload and slow disks"},
        {has.recorders, "failures of cameras"},
        {design->n_computers > 0, design->lacks_cluster
                                      ? "freezes of computers"
                                      : "freezes of computers outside the cluster"},
        {design->pair.present,
         "faults of the failover software itself, and conflicts of its address"},
        {has.unclustered, "hangs of IIS, recording servers and mobile servers (only on request)"},
    };
    const char **texts = CS_NEW_ARRAY(arena, const char *, CS_LEN(all));
    *count = 0;
    for (size_t i = 0; i < CS_LEN(all); i++) {
        if (all[i].applies) {
            texts[(*count)++] = all[i].text;
        }
    }
    return texts;
}
