/* cli/init/choices.c: the kinds of answers, and the answers about infrastructure. */
#include "cli/init/choices.h"

#include <string.h>

#include "scenarios/src/reader/reader.h"
#include "sim/base/spelling.h"

/* ---- Kinds of answers ---- */

const char *cs_first_choose(struct cs_arena *arena, const char *const *choices, size_t n,
                            const char *wanted, int *chosen)
{
    const char *all = "";
    for (size_t i = 0; i < n; i++) {
        if (strcmp(choices[i], wanted) == 0) {
            *chosen = (int)i;
            return NULL;
        }
        const char *between = i == 0 ? "" : i + 1 < n ? ", " : " or ";
        all = cs_arena_printf(arena, "%s%s%s", all, between, choices[i]);
    }
    return cs_arena_printf(arena, "found \"%s\", expected %s", wanted, all);
}

const char *cs_first_count(struct cs_arena *arena, int least, int most, const char *wanted,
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
    return NULL;
}

const char *cs_first_yes(struct cs_arena *arena, const char *wanted, bool *yes)
{
    static const char *const words[] = {"yes", "no"};
    int word = 0;
    const char *wrong = wanted[0] == '\0'
                            ? NULL
                            : cs_first_choose(arena, words, CS_LEN(words), wanted, &word);
    *yes = wrong == NULL && word == 0;
    return wrong;
}

/* ---- Places and hosts ---- */

const char *cs_first_take_detailed(struct cs_arena *arena, struct cs_first *first,
                                   const char *answer)
{
    return cs_first_yes(arena, answer, &first->detailed);
}

static const char *take_places(struct cs_arena *arena, struct cs_first *first, const char *answer,
                               enum cs_domain_type type)
{
    int places = 1;
    const char *wrong = cs_first_count(
        arena, 1, type == CS_DOMAIN_SITE ? CS_FIRST_SITES : CS_FIRST_PLACES, answer, &places);
    if (wrong != NULL || places == 1) {
        return wrong;
    }
    if (first->places > 1) {
        return "the nodes are in sites, in rooms or in racks: choose one of --sites, --rooms "
               "and --racks";
    }
    if (type == CS_DOMAIN_SITE && cs_first_is_single(first)) {
        return "a single server has an address in one site: choose two nodes, or --rooms 2";
    }
    first->places = places;
    first->place_type = (int)type;
    first->sites = type == CS_DOMAIN_SITE ? places : 1;
    return NULL;
}

const char *cs_first_take_sites(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    return take_places(arena, first, answer, CS_DOMAIN_SITE);
}

const char *cs_first_take_recovery_site(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    return cs_first_yes(arena, answer, &first->recovery_site);
}

const char *cs_first_take_rooms(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    return take_places(arena, first, answer, CS_DOMAIN_ROOM);
}

const char *cs_first_take_racks(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    return take_places(arena, first, answer, CS_DOMAIN_RACK);
}

const char *cs_first_take_hosts(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_count(arena, 0, CS_FIRST_HOSTS, answer, &first->hosts);
    return wrong == NULL && first->hosts > 0 && first->hosts < first->places
               ? cs_arena_printf(arena, "one host cannot be in two places: choose %d hosts or more",
                                 first->places)
               : wrong;
}

const char *cs_first_take_hypervisor(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    static const char *const products[] = {
        [CS_HYPERVISOR_VSPHERE] = "vsphere", [CS_HYPERVISOR_HYPER_V] = "hyper-v"};
    const char *wrong = cs_first_choose(arena, products, CS_LEN(products), answer,
                                        &first->hypervisor);
    return wrong == NULL && first->hosts == 0 ? "a hypervisor requires hosts: add --hosts 2"
                                              : wrong;
}

const char *cs_first_take_hypervisor_ha(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    const char *wrong = cs_first_yes(arena, answer, &first->hypervisor_ha);
    return first->hypervisor_ha && first->hosts < 2
               ? "virtual machines need another host to restart on: choose --hosts 2 or more"
               : wrong;
}

/* ---- The remedies ---- */

const char *cs_first_storage_hint(const struct cs_first *first)
{
    return first->pair ? "a pair has it only with --hosts 2 --hypervisor-ha"
                       : "choose a disk witness, SQL Server in the cluster, or --hypervisor-ha";
}

const char *cs_first_take_mirror(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_yes(arena, answer, &first->mirror);
    return first->mirror && !cs_first_has_storage(first)
               ? cs_arena_printf(arena, "a mirror requires shared storage: %s",
                                 cs_first_storage_hint(first))
               : wrong;
}

const char *cs_first_take_no_mirror(struct cs_arena *arena, struct cs_first *first,
                                    const char *answer)
{
    (void)arena;
    (void)answer;
    first->mirror = false;
    return NULL;
}

/* "b", or as the design spells it: "Room B". */
static const char *take_place(struct cs_arena *arena, const struct cs_first *first,
                              const char *answer, int *place)
{
    static const char *const letters[] = {"A", "B", "C"};
    const char *type = cs_domain_type_name((enum cs_domain_type)first->place_type);
    for (int i = 0; i < (int)CS_LEN(letters); i++) {
        const char *name = cs_arena_printf(arena, "%s %s", type, letters[i]);
        if (cs_compare_names(answer, letters[i]) == 0 || cs_compare_names(answer, name) == 0) {
            *place = i;
            return NULL;
        }
    }
    return cs_first_choose(arena, letters, CS_LEN(letters), answer, place);
}

static const char one_place[] = "the nodes have one place: add --rooms 2 or --sites 2";

const char *cs_first_take_witness_in(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    if (first->pair && !first->mirror) {
        return "failover-pair has no witness: leave out --witness-in";
    }
    if (first->places == 1) {
        return one_place;
    }
    if (first->witness != CS_FIRST_FILE_SHARE && !first->mirror) {
        return "only a file share and the witness of a mirror have a place: choose --witness "
               "file-share";
    }
    return take_place(arena, first, answer, &first->witness_in);
}

/* "A", "A,B" or "none". */
const char *cs_first_take_control_rooms(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    first->control_rooms = 0;
    if (strcmp(answer, "none") == 0) {
        return NULL;
    }
    if (first->roles != CS_FIRST_XPROTECT) {
        return "only XProtect has operators: choose --template xprotect";
    }
    if (first->places == 1) {
        return one_place;
    }
    struct cs_first tried = *first;
    for (const char *at = answer; at != NULL; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL) {
        char *word = cs_arena_printf(arena, "%.*s", (int)strcspn(at, ","), at);
        int place = 0;
        cs_spelling_fold(word); /* "A, B" */
        const char *wrong = take_place(arena, first, word, &place);
        if (wrong != NULL) {
            return wrong;
        }
        tried.control_rooms |= 1U << place;
    }
    return cs_first_adopt(arena, first, &tried);
}

const char *cs_first_take_switches(struct cs_arena *arena, struct cs_first *first,
                                   const char *answer)
{
    return cs_first_count(arena, 0, CS_SWITCHES_MAX, answer, &first->switches);
}

const char *cs_first_take_routes(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    const char *wrong = cs_first_count(arena, 1, 2, answer, &first->routes);
    return wrong == NULL && first->routes > 1 && !cs_first_has_links(first)
               ? "routes lead from one site or room to another: add --rooms 2 or --sites 2"
               : wrong;
}

const char *cs_first_take_cameras(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer)
{
    const char *wrong = cs_first_yes(arena, answer, &first->cameras);
    return first->cameras && first->recorders == 0
               ? "cameras require a recording server: choose --template xprotect with at least one"
               : wrong;
}

const char *cs_first_take_local_cameras(struct cs_arena *arena, struct cs_first *first,
                                        const char *answer)
{
    const char *wrong = cs_first_yes(arena, answer, &first->local_cameras);
    return first->local_cameras && !first->has_table && (first->recorders == 0 || first->sites == 1)
               ? "cameras are placed in the sites of recording servers: choose --template xprotect "
                 "and --sites 2"
               : wrong;
}

const char *cs_first_take_monitoring(struct cs_arena *arena, struct cs_first *first,
                                     const char *answer)
{
    static const char *const actions[] = {[CS_MONITORING_NONE] = "none",
                                          [CS_MONITORING_ALERT] = "alert",
                                          [CS_MONITORING_RESTART] = "restart"};
    return cs_first_choose(arena, actions, CS_LEN(actions), answer, &first->monitoring);
}
