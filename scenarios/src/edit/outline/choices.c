/* The kinds of answers, and the answers about infrastructure. */
#include "scenarios/src/edit/outline/choices.h"

#include <string.h>

#include "scenarios/src/reader/reader.h"
#include "sim/base/spelling.h"

const char *const cs_outline_hypervisors[] = {[CS_HYPERVISOR_VSPHERE] = "vsphere",
                                              [CS_HYPERVISOR_HYPER_V] = "hyper-v"};
const char *const cs_outline_monitorings[] = {[CS_MONITORING_NONE] = "none",
                                              [CS_MONITORING_ALERT] = "alert",
                                              [CS_MONITORING_RESTART] = "restart"};

/* ---- Kinds of answers ---- */

const char *cs_outline_choose(struct cs_arena *arena, const char *const *choices, size_t n,
                              const char *wanted, int *chosen)
{
    const char *all = "";
    for (size_t i = 0; i < n; i++) {
        if (strcmp(choices[i], wanted) == 0) {
            *chosen = (int)i;
            return nullptr;
        }
        const char *between = i == 0 ? "" : i + 1 < n ? ", " : " or ";
        all = cs_arena_printf(arena, "%s%s%s", all, between, choices[i]);
    }
    return cs_arena_printf(arena, "found \"%s\", expected %s", wanted, all);
}

const char *cs_outline_count(struct cs_arena *arena, int least, int most, const char *wanted,
                             int *number)
{
    size_t digits = strspn(wanted, "0123456789");
    int value = 0;
    for (size_t i = 0; i < digits && value <= most; i++) {
        value = value * 10 + (wanted[i] - '0');
    }
    if (digits == 0 || wanted[digits] != '\0' || value < least || value > most) {
        return cs_arena_printf(arena, "found \"%s\", expected a number from %d to %d", wanted,
                               least, most);
    }
    *number = value;
    return nullptr;
}

const char *cs_outline_yes(struct cs_arena *arena, const char *wanted, bool *yes)
{
    static const char *const words[] = {"yes", "no"};
    int word = strcmp(wanted, CS_OUTLINE_OFF) == 0;
    const char *wrong = word == 1 || strcmp(wanted, CS_OUTLINE_ON) == 0
                            ? nullptr
                            : cs_outline_choose(arena, words, CS_LEN(words), wanted, &word);
    *yes = wrong == nullptr && word == 0;
    return wrong;
}

/* ---- Places and hosts ---- */

const char *cs_outline_take_detailed(struct cs_arena *arena, struct cs_outline *outline,
                                     const char *answer)
{
    return cs_outline_yes(arena, answer, &outline->detailed);
}

static const char *take_places(struct cs_arena *arena, struct cs_outline *outline,
                               const char *answer, enum cs_domain_type type)
{
    int places = 1;
    const char *wrong = cs_outline_count(
        arena, 1, type == CS_DOMAIN_SITE ? CS_OUTLINE_SITES : CS_OUTLINE_PLACES, answer, &places);
    if (wrong != nullptr || places == 1) {
        return wrong;
    }
    if (outline->places > 1) {
        return "the nodes are in sites, in rooms or in racks: choose one of --sites, --rooms "
               "and --racks";
    }
    if (type == CS_DOMAIN_SITE && cs_outline_is_single(outline) && !outline->own.is_stretched) {
        return "a single server has an address in one site: choose two nodes, or --rooms 2";
    }
    outline->places = places;
    outline->place_type = (int)type;
    outline->sites = type == CS_DOMAIN_SITE && !outline->own.is_stretched ? places : 1;
    return nullptr;
}

const char *cs_outline_take_sites(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    return take_places(arena, outline, answer, CS_DOMAIN_SITE);
}

const char *cs_outline_take_recovery_site(struct cs_arena *arena, struct cs_outline *outline,
                                          const char *answer)
{
    return cs_outline_yes(arena, answer, &outline->recovery_site);
}

const char *cs_outline_take_rooms(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    return take_places(arena, outline, answer, CS_DOMAIN_ROOM);
}

const char *cs_outline_take_racks(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    return take_places(arena, outline, answer, CS_DOMAIN_RACK);
}

const char *cs_outline_take_hosts(struct cs_arena *arena, struct cs_outline *outline,
                                  const char *answer)
{
    const char *wrong = cs_outline_count(arena, 0, CS_OUTLINE_HOSTS, answer, &outline->hosts);
    return wrong == nullptr && outline->hosts > 0 && outline->hosts < outline->places
               ? cs_arena_printf(arena, "one host cannot be in two places: choose %d hosts or more",
                                 outline->places)
               : wrong;
}

const char *cs_outline_take_hypervisor(struct cs_arena *arena, struct cs_outline *outline,
                                       const char *answer)
{
    const char *wrong = cs_outline_choose(arena, cs_outline_hypervisors, CS_HYPERVISORS, answer,
                                          &outline->hypervisor);
    return wrong == nullptr && outline->hosts == 0 ? "a hypervisor requires hosts: add --hosts 2"
                                                   : wrong;
}

const char *cs_outline_take_hypervisor_ha(struct cs_arena *arena, struct cs_outline *outline,
                                          const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->hypervisor_ha);
    return outline->hypervisor_ha && outline->hosts < 2
               ? "virtual machines need another host to restart on: choose --hosts 2 or more"
               : wrong;
}

const char *cs_outline_take_virtual_recorders(struct cs_arena *arena, struct cs_outline *outline,
                                              const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->virtual_recorders);
    return outline->virtual_recorders && (outline->hosts == 0 || outline->recorders == 0)
               ? "this requires hosts and a recording server: choose --template xprotect and "
                 "--hosts 2"
               : wrong;
}

/* ---- The remedies ---- */

const char *cs_outline_storage_hint(const struct cs_outline *outline)
{
    return outline->pair ? "a pair has it only with --hosts 2 --hypervisor-ha"
                         : "choose a disk witness, SQL Server in the cluster, or --hypervisor-ha";
}

const char *cs_outline_take_mirror(struct cs_arena *arena, struct cs_outline *outline,
                                   const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->mirror);
    return outline->mirror && !cs_outline_has_storage(outline)
               ? cs_arena_printf(arena, "a mirror requires shared storage: %s",
                                 cs_outline_storage_hint(outline))
               : wrong;
}

/* "b", or as the design spells it: "Room B". */
static const char *take_place(struct cs_arena *arena, const struct cs_outline *outline,
                              const char *answer, int *place)
{
    static const char *const letters[] = {"A", "B", "C"};
    const char *type = cs_domain_type_name((enum cs_domain_type)outline->place_type);
    for (int i = 0; i < (int)CS_LEN(letters); i++) {
        const char *name = cs_arena_printf(arena, "%s %s", type, letters[i]);
        if (cs_compare_names(answer, letters[i]) == 0 || cs_compare_names(answer, name) == 0) {
            *place = i;
            return nullptr;
        }
    }
    return cs_outline_choose(arena, letters, CS_LEN(letters), answer, place);
}

static const char one_place[] = "the nodes have one place: add --rooms 2 or --sites 2";

const char *cs_outline_take_witness_in(struct cs_arena *arena, struct cs_outline *outline,
                                       const char *answer)
{
    if (outline->pair && !outline->mirror) {
        return "failover-pair has no witness: leave out --witness-in";
    }
    if (outline->places == 1) {
        return one_place;
    }
    if (outline->witness != CS_OUTLINE_FILE_SHARE && !outline->mirror) {
        return "only a file share and the witness of a mirror have a place: choose --witness "
               "file-share";
    }
    return take_place(arena, outline, answer, &outline->witness_in);
}

/* "A", "A,B" or "none". */
const char *cs_outline_take_control_rooms(struct cs_arena *arena, struct cs_outline *outline,
                                          const char *answer)
{
    outline->control_rooms = 0;
    if (strcmp(answer, "none") == 0) {
        return nullptr;
    }
    if (outline->roles != CS_OUTLINE_XPROTECT) {
        return "only XProtect has operators: choose --template xprotect";
    }
    if (outline->places == 1) {
        return one_place;
    }
    struct cs_outline tried = *outline;
    for (const char *at = answer; at != nullptr;
         at = strchr(at, ',') ? strchr(at, ',') + 1 : nullptr) {
        char *word = cs_arena_printf(arena, "%.*s", (int)strcspn(at, ","), at);
        int place = 0;
        cs_spelling_fold(word); /* "A, B" */
        const char *wrong = take_place(arena, outline, word, &place);
        if (wrong != nullptr) {
            return wrong;
        }
        tried.control_rooms |= 1U << place;
    }
    return cs_outline_adopt(arena, outline, &tried);
}

const char *cs_outline_take_switches(struct cs_arena *arena, struct cs_outline *outline,
                                     const char *answer)
{
    return cs_outline_count(arena, 0, CS_SWITCHES_MAX, answer, &outline->switches);
}

const char *cs_outline_take_routes(struct cs_arena *arena, struct cs_outline *outline,
                                   const char *answer)
{
    const char *wrong = cs_outline_count(arena, 1, 2, answer, &outline->routes);
    return wrong == nullptr && outline->routes > 1 && !cs_outline_has_links(outline)
               ? "routes lead from one site or room to another: add --rooms 2 or --sites 2"
               : wrong;
}

const char *cs_outline_take_cameras(struct cs_arena *arena, struct cs_outline *outline,
                                    const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->cameras);
    return outline->cameras && outline->recorders == 0
               ? "cameras require a recording server: choose --template xprotect with at least one"
               : wrong;
}

const char *cs_outline_take_local_cameras(struct cs_arena *arena, struct cs_outline *outline,
                                          const char *answer)
{
    const char *wrong = cs_outline_yes(arena, answer, &outline->local_cameras);
    const bool has_sites = outline->has_table ||
                           (outline->places > 1 && outline->place_type == CS_DOMAIN_SITE);
    return outline->local_cameras && (outline->recorders == 0 || !has_sites)
               ? "cameras are placed in the sites of recording servers: choose --template xprotect "
                 "and --sites 2"
               : wrong;
}

const char *cs_outline_take_monitoring(struct cs_arena *arena, struct cs_outline *outline,
                                       const char *answer)
{
    return cs_outline_choose(arena, cs_outline_monitorings, CS_LEN(cs_outline_monitorings), answer,
                             &outline->monitoring);
}
