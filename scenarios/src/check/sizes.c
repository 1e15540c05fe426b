/* The checks of standbys and links whose size is too small by arithmetic alone. */
#include "models/design/capacity.h"
#include "scenarios/src/check/checking.h"
#include "sim/base/amounts.h"

static const char *server_of(const struct cs_design *design, int component)
{
    const struct cs_component *it = &design->components[component];
    return it->computer == CS_NONE ? it->name : design->computers[it->computer].name;
}

static const cJSON *item_at(const cJSON *object, const char *list, int place)
{
    const cJSON *item = cJSON_GetArrayItem(cs_json_member(object, list), place);
    return item != nullptr ? item : object;
}

/* The recording server that sends most among those that the standby may replace; CS_NONE. */
static int largest_for(const struct cs_design *design, int standby)
{
    int largest = CS_NONE;
    int64_t most = 0;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        for (int k = 0; k < it->n_standbys && cs_intake_of(it) > most; k++) {
            largest = it->standbys[k] == standby ? i : largest;
            most = it->standbys[k] == standby ? cs_intake_of(it) : most;
        }
    }
    return largest;
}

/* The usual repair of a computer's hardware (docs/reference/failures.md). */
constexpr cs_time USUAL_REPAIR = 8 * CS_HOUR;

static void check_disk(struct cs_checking *c, int standby, int recorder, const cJSON *item)
{
    const struct cs_recorder *it = &c->design->components[recorder].recorder;
    const double seconds = (double)c->design->components[standby].size.storage /
                           cs_write_rate(it, it->cameras);
    const bool is_short = seconds * CS_SECOND < USUAL_REPAIR;
    CS_FIND_IF(is_short, c, CS_K_XP_STANDBY_DISK, item,
               "The disk of %s holds only %s of the video of %s", server_of(c->design, standby),
               cs_span_of(c, is_short ? (cs_time)seconds * CS_SECOND : 0),
               server_of(c->design, recorder));
}

static void check_servers(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    for (int i = 0; design->xprotect.has_bit_rates && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        const cJSON *item = item_at(c->xprotect, "Components", i);
        const int largest = (it->size.intake | it->size.storage) == 0 ? CS_NONE
                                                                      : largest_for(design, i);
        if (largest != CS_NONE && it->size.storage > 0) {
            check_disk(c, i, largest, item);
        }
        if (largest != CS_NONE && it->size.intake > 0) {
            const int64_t sent = cs_intake_of(&design->components[largest].recorder);
            CS_FIND_IF(sent > it->size.intake, c, CS_K_XP_STANDBY_INTAKE, item,
                       "%s can take %s, but %s sends %s", server_of(design, i),
                       cs_say_rate(c->arena, (double)it->size.intake), server_of(design, largest),
                       cs_say_rate(c->arena, (double)sent));
        }
        if (it->type == CS_C_RECORDING_SERVER) {
            CS_FIND_IF(it->recorder.lacks_bit_rate, c, CS_K_XP_BIT_RATE, item,
                       "%s has no bit rate, although other recording servers have one",
                       server_of(design, i));
        }
    }
}

/* The most that one takeover adds to the link, and whose video that is. */
static int64_t largest_takeover(const struct cs_design *design, int domain,
                                enum cs_crossing direction, int *recorder)
{
    int64_t most = 0;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_recorder *it = &design->components[i].recorder;
        for (int k = 0; k < it->n_standbys && cs_intake_of(it) > most; k++) {
            if (cs_video_crossing(design, domain, i, it->standbys[k]) == direction &&
                cs_video_crossing(design, domain, i, i) != direction) {
                most = cs_intake_of(it);
                *recorder = i;
            }
        }
    }
    return most;
}

static void check_link(struct cs_checking *c, int domain)
{
    const struct cs_design *design = c->design;
    const struct cs_domain *it = &design->infrastructure.domains[domain];
    const char *need = nullptr;
    int64_t most = it->bandwidth;
    for (enum cs_crossing direction = 0; direction < CS_DIRECTIONS; direction++) {
        const struct cs_link_load load = cs_link_load_of(design, domain, direction);
        int recorder = CS_NONE;
        const int64_t usual = load.video + load.log;
        const int64_t sum = usual > it->bandwidth
                                ? usual
                                : usual + largest_takeover(design, domain, direction, &recorder);
        if (sum > most) {
            most = sum;
            need = recorder != CS_NONE ? cs_arena_printf(c->arena, "a takeover from %s needs",
                                                         server_of(design, recorder))
                   : load.log == 0     ? "live video needs"
                   : load.video == 0   ? "the log of the databases needs"
                                       : "live video and the log of the databases need";
        }
    }
    CS_FIND_IF(need != nullptr, c, CS_K_DOMAIN_BANDWIDTH, item_at(c->root, "FaultDomains", domain),
               "The link of %s can carry %s, but %s %s", it->name,
               cs_say_rate(c->arena, (double)it->bandwidth), need,
               cs_say_rate(c->arena, (double)most));
}

void cs_check_sizes(struct cs_checking *c)
{
    check_servers(c);
    for (int d = 0; d < c->design->infrastructure.n_domains; d++) {
        if (c->design->infrastructure.domains[d].bandwidth > 0) {
            check_link(c, d);
        }
    }
}
