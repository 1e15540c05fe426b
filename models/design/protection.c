/* Puts the failover recording servers of each recording server in order. */
#include "models/design/protection.h"

#include <string.h>

const char *const cs_group_members[CS_GROUP_CHOICES] = {"PrimaryFailoverGroup",
                                                        "SecondaryFailoverGroup"};

static bool names(const struct cs_component *standby, int recorder)
{
    int low = 0;
    int high = standby->n_pool_of;
    while (low < high) {
        int middle = low + (high - low) / 2;
        if (standby->pool_of[middle] < recorder) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < standby->n_pool_of && standby->pool_of[low] == recorder;
}

/* Writes the list of a recording server without settings of its own; returns its length. */
static int list_by_standbys(const struct cs_design *design, int recorder, int16_t *list)
{
    const struct cs_xprotect *xprotect = &design->xprotect;
    int count = 0;
    for (int i = 0; i < xprotect->n_standbys; i++) {
        const struct cs_component *it = &design->components[xprotect->standbys[i]];
        if (names(it, recorder)) {
            int at = count++;
            for (; at > 0 && design->components[list[at - 1]].n_pool_of > it->n_pool_of; at--) {
                list[at] = list[at - 1];
            }
            list[at] = xprotect->standbys[i];
        }
    }
    for (int i = 0; xprotect->n_failover_groups == 0 && i < xprotect->n_standbys; i++) {
        const struct cs_component *it = &design->components[xprotect->standbys[i]];
        if (it->pool_of == nullptr && !it->is_hot) {
            list[count++] = xprotect->standbys[i];
        }
    }
    return count;
}

static int list_by_settings(const struct cs_design *design, const struct cs_recorder *recorder,
                            int16_t *list)
{
    if (recorder->hot_standby != CS_NONE) {
        list[0] = (int16_t)recorder->hot_standby;
        return 1;
    }
    int count = 0;
    for (int k = 0; k < CS_GROUP_CHOICES && recorder->groups[k] != CS_NONE; k++) {
        const struct cs_failover_group *group =
            &design->xprotect.failover_groups[recorder->groups[k]];
        for (int i = 0; i < group->n_servers; i++) {
            list[count++] = group->servers[i];
        }
    }
    CS_ASSERT(count <= design->xprotect.n_standbys);
    return count;
}

void cs_standbys_resolve(struct cs_arena *arena, struct cs_design *design)
{
    struct cs_xprotect *xprotect = &design->xprotect;
    int16_t list[CS_COMPONENTS_MAX];
    xprotect->n_standbys = 0;
    for (int i = 0; i < design->n_components; i++) {
        if (design->components[i].type == CS_C_FAILOVER_RECORDING_SERVER) {
            list[xprotect->n_standbys++] = (int16_t)i;
        }
    }
    if (xprotect->n_standbys == 0) {
        return;
    }
    xprotect->standbys = CS_COPY_ARRAY(arena, list, (size_t)xprotect->n_standbys);
    const int16_t *last = xprotect->standbys;
    int n_last = xprotect->n_standbys;
    for (int i = 0; i < design->n_components; i++) {
        struct cs_component *it = &design->components[i];
        int count = it->type != CS_C_RECORDING_SERVER ? 0
                    : cs_has_failover_settings(it) ? list_by_settings(design, &it->recorder, list)
                                                   : list_by_standbys(design, i, list);
        if (count > 0 &&
            (count != n_last || memcmp(list, last, (size_t)count * sizeof *list) != 0)) {
            last = CS_COPY_ARRAY(arena, list, (size_t)count);
            n_last = count;
        }
        it->recorder.standbys = last;
        it->recorder.n_standbys = count;
    }
}

bool cs_protects(const struct cs_design *design, int standby, int recorder)
{
    const struct cs_recorder *it = &design->components[recorder].recorder;
    for (int i = 0; i < it->n_standbys; i++) {
        if (it->standbys[i] == standby) {
            return true;
        }
    }
    return false;
}

const struct cs_component *cs_recorder_of_service(const struct cs_design *design,
                                                  const char *service)
{
    static const char family[] = "client/Recording";
    const char *rest = strncmp(service, family, strlen(family)) == 0 ? service + strlen(family)
                                                                     : nullptr;
    for (int i = 0; rest != nullptr && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type == CS_C_RECORDING_SERVER &&
            (rest[0] == '\0' || (strncmp(rest, ", ", 2) == 0 && strcmp(rest + 2, it->name) == 0))) {
            return it;
        }
    }
    return nullptr;
}

bool cs_holds_recordings(const struct cs_design *design, int domain,
                         const struct cs_component *recorder)
{
    return recorder->computer != CS_NONE &&
           design->infrastructure.domains[domain].type != CS_DOMAIN_HOST &&
           cs_domain_within(design, cs_machine_domain(design, design->n_nodes + recorder->computer),
                            domain);
}

void cs_make_hot_standby(struct cs_design *design, int standby, int recorder, bool keeps_time)
{
    struct cs_component *it = &design->components[standby];
    design->components[recorder].recorder.hot_standby = standby;
    it->is_hot = true;
    it->stands_in_for = recorder;
    if (!keeps_time) {
        it->timings[CS_T_TAKEOVER_TIME] = (struct cs_duration){
            {.family = CS_DIST_TRIANGULAR,
             .a = 7 * CS_SECOND,
             .b = 12 * CS_SECOND,
             .c = CS_HOT_TAKEOVER_MOST},
            CS_PROV_ASSUMED,
            "detection after 5 s, 1 to 5 s to activate a hot standby, 1 to 10 s to connect the "
            "cameras (X100, X103)"};
    }
}
