/* oracle/rules/domain.c: what a cluster and its users need of Active Directory and DNS. */
#include "oracle/observed/faults.h"
#include "oracle/rules/guide_common.h"

/* ---- faults of a network name ---- */

static bool is_name(const struct cs_observed *world, int resource)
{
    return resource >= 0 && cs_same_text(world->resources[resource].type, "Network Name");
}

/* When such a fault of a name began that is in force; -1: there is none. */
static cs_time broken_since(const struct cs_observed *world, int name, const char *what)
{
    return cs_told_broken_since(world,
                                (struct cs_faults){.thing = {CS_OW_RESOURCE, name}, .what = what});
}

/* ---- WSFC-1.6.b: the computer object ---- */

static void see_object(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_EVENT) {
        if (record->value == 1207 && world->object.type == CS_OW_RESOURCE) {
            cs_duty_kept(of, cs_duty_find(of, world->object.index, 0));
        }
        return;
    }
    int who = world->subject.index;
    if (world->subject.type != CS_OW_RESOURCE || !is_name(world, who) ||
        world->from != CS_OWS_ONLINE_PENDING ||
        (world->to != CS_OWS_ONLINE && world->to != CS_OWS_FAILED)) {
        return;
    }
    cs_time since = broken_since(world, who, "DeleteComputerObject");
    if (since < 0 || since > world->resources[who].call_at) {
        return;
    }
    bool old = world->version > 0 && world->version < 20120;
    if (world->to == CS_OWS_ONLINE && old) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s comes Online at %s although its computer object was deleted at %s",
                       record->subject, cs_case_clock(of, record->t_us), cs_case_clock(of, since));
    } else if (old) {
        cs_duty_open(of, (struct cs_duty){.who = who,
                                          .since = record->t_us,
                                          .seq = record->seq,
                                          .due = record->t_us + CS_SECOND});
    } else if (world->to == CS_OWS_ONLINE) {
        cs_case_kept(of, record->seq);
    }
}

static void due_object(struct cs_case *of, const struct cs_duty *duty)
{
    cs_case_broken(of, duty->seq, duty->due, "%s fails at %s without event 1207",
                   of->world->resources[duty->who].name, cs_case_clock(of, duty->since));
}

/* ---- WSFC-1.6.d: updates that DNS rejects ---- */

/* Whether the name's records have not been accepted since a time. */
static bool is_rejected(const struct cs_observed *world, int name, cs_time at)
{
    cs_time since = broken_since(world, name, "RefuseDnsUpdate"), down = 0;
    return (since >= 0 && since <= at) || (!cs_told_dns_up(world, &down) && down < at);
}

static void see_records(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_EVENT) {
        int name = record->value == 1196 && world->object.type == CS_OW_RESOURCE
                       ? world->object.index
                       : -1;
        if (name >= 0) { /* and so on every 15 min */
            cs_duty_kept(of, cs_duty_find(of, name, 0));
            cs_duty_open(of, (struct cs_duty){.who = name,
                                              .since = record->t_us,
                                              .seq = record->seq,
                                              .due = record->t_us + 15 * CS_MINUTE + CS_SECOND});
        }
        return;
    }
    int who = world->subject.index;
    if (world->subject.type != CS_OW_RESOURCE || !is_name(world, who)) {
        return;
    }
    if (world->to != CS_OWS_ONLINE) {
        cs_duty_drop(of, cs_duty_find(of, who, 0));
    } else if (record->t_us > 0 && is_rejected(world, who, record->t_us)) {
        cs_duty_open(of, (struct cs_duty){.who = who,
                                          .since = record->t_us,
                                          .seq = record->seq,
                                          .due = record->t_us + CS_SECOND});
    }
}

static void due_records(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    if (world->resources[duty->who].state == CS_OWS_ONLINE &&
        is_rejected(world, duty->who, duty->since)) {
        cs_case_broken(of, duty->seq, duty->due,
                       "DNS has accepted no update of %s since %s, but event 1196 is missing at %s",
                       world->resources[duty->who].name, cs_case_clock(of, duty->since),
                       cs_case_clock(of, duty->due));
    }
}

/* ---- WSFC-1.6.e, GUIDE-P12-DOMAIN: no domain controller ---- */

static void see_logon(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    cs_time since = 0;
    if (world->subject.type != CS_OW_RESOURCE || world->from != CS_OWS_ONLINE_PENDING ||
        world->resources[world->subject.index].account < 0 || cs_told_domain_up(world, &since) ||
        since >= world->resources[world->subject.index].call_at) {
        return;
    }
    if (world->to == CS_OWS_ONLINE) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s comes Online at %s although no domain controller has been running since "
                       "%s",
                       record->subject, cs_case_clock(of, record->t_us), cs_case_clock(of, since));
    } else {
        cs_case_kept(of, record->seq);
    }
}

static void settle_users(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    cs_time since = 0;
    if (!world->software_dirty || cs_told_domain_up(world, &since)) {
        return;
    }
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (cs_guide_client(world, i, CS_OWC_EXTERNAL_LOG_IN) ||
            (!cs_guide_client(world, i, CS_OWC_LOG_IN) &&
             !cs_guide_client(world, i, CS_OWC_CONFIGURATION))) {
            continue;
        }
        if (it->state == CS_OWS_WORKING) {
            cs_case_broken(of, it->seq, world->now,
                           "%s works at %s although no domain controller is running", it->name,
                           cs_case_clock(of, world->now));
        } else if (it->since == world->now) {
            cs_case_kept(of, it->seq);
        }
    }
}

/* ---- WSFC-1.6.g: addresses that others remember ---- */

/* The addresses of a name that a machine has looked up, as places in its providers; 0: those that
 * it had from the start. */
struct lookups {
    struct cs_cells known; /* uint64_t */
    struct cs_cells first; /* uint64_t: by name: its addresses at the start */
};

static uint64_t *known_to(struct cs_case *of, int name, struct cs_ow_ref machine)
{
    const struct cs_observed *world = of->world;
    struct lookups *lookups = of->memory;
    int machines = world->counts[CS_OW_NODE] + world->counts[CS_OW_COMPUTER];
    int index = machine.type == CS_OW_NODE ? machine.index
                                           : world->counts[CS_OW_NODE] + machine.index;
    return cs_case_cell(of, &lookups->known, name * machines + index, sizeof(uint64_t));
}

static void see_lookup(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    struct lookups *lookups = of->memory;
    if (record->kind == CS_KIND_NOTE) {
        bool machine = world->object.type == CS_OW_NODE || world->object.type == CS_OW_COMPUTER;
        if (machine && world->subject.type == CS_OW_RESOURCE &&
            is_name(world, world->subject.index)) {
            *known_to(of, world->subject.index,
                      world->object) = world->resources[world->subject.index].addresses;
        }
        return;
    }
    if (world->subject.type == CS_OW_RESOURCE) {
        int who = world->subject.index;
        if (is_name(world, who)) {
            uint64_t *first = cs_case_cell(of, &lookups->first, who, sizeof(uint64_t));
            *first = world->resources[who].addresses_since == 0 ? world->resources[who].addresses
                                                                : *first;
        }
        return;
    }
    if (world->subject.type != CS_OW_COPY || world->to != CS_OWS_RUNNING) {
        return;
    }
    const struct cs_ow_copy *it = &world->copies[world->subject.index];
    int name = it->component >= 0 && world->components[it->component].needs_manager
                   ? cs_told_name_of(world, it->address)
                   : -1;
    if (name < 0 || world->resources[name].provider_count < 2 ||
        world->resources[name].addresses_since == 0 || it->machine.index < 0 ||
        cs_told_prop(world, &world->resources[name].props, CS_OWP_RegisterAllProvidersIP) == 1 ||
        (it->machine.type == CS_OW_NODE && world->resources[name].group >= 0 &&
         world->groups[world->resources[name].group].owner == it->machine.index)) {
        return;
    }
    uint64_t known = *known_to(of, name, it->machine);
    known = known != 0 ? known
                       : *(uint64_t *)cs_case_cell(of, &lookups->first, name, sizeof(uint64_t));
    if (known != 0 && (known & world->resources[name].addresses) == 0) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s is running at %s, but has not looked up %s since its address changed at "
                       "%s",
                       record->subject, cs_case_clock(of, record->t_us),
                       world->resources[name].name,
                       cs_case_clock(of, world->resources[name].addresses_since));
    } else {
        cs_case_kept(of, record->seq);
    }
}

const struct cs_rule_code cs_rules_domain[] = {
    {{"WSFC-1.6.b",
      "Without its computer object, a network name starts only since Windows Server 2012",
      "facts 1.6.b, 1.6.c, SA:recover-deleted-computer-object-failover-cluster",
      "a network name comes online after its computer object was deleted",
      "Windows Server 2008 R2: it fails, with event 1207 within 1 s; later versions: it comes "
      "Online",
      "Windows Server 2008 R2: it comes Online, or event 1207 is missing"},
     .kinds = CS_SEES(STATE) | CS_SEES(EVENT),
     .wakes = CS_OF(RESOURCE),
     .see = see_object,
     .due = due_object},
    {{"WSFC-1.6.d", "A rejected DNS update is reported every 15 min", "facts 1.6.d",
      "a network name comes online while the DNS server rejects its updates, or no DNS server runs",
      "event 1196 within 1 s and every 15 min, for as long as it is Online", "an event is missing"},
     .kinds = CS_SEES(STATE) | CS_SEES(EVENT),
     .wakes = CS_OF(RESOURCE),
     .see = see_records,
     .due = due_records},
    {{"WSFC-1.6.e", "Services with a domain account do not start without a domain controller",
      "facts 1.6.e; xprotect-facts X231",
      "a resource is brought online after the last domain controller went down",
      "it does not come Online", "it comes Online"},
     .kinds = CS_SEES(STATE),
     .wakes = CS_OF(RESOURCE),
     .see = see_logon},
    {{"WSFC-1.6.g", "After a failover to another subnet, clients look up the new address first",
      "facts 1.6.f, 1.6.g, 7.4.c, N53",
      "a network name has moved to another of its addresses, RegisterAllProvidersIP is 0, and a "
      "component on another machine uses the name",
      "the component runs only after its machine has looked the name up again",
      "it runs before that"},
     .kinds = CS_SEES(STATE) | CS_SEES(NOTE),
     .memory = sizeof(struct lookups),
     .wakes = CS_OF(RESOURCE) | CS_OF(COPY),
     .see = see_lookup},
    {{"GUIDE-P12-DOMAIN", "Users of the domain cannot log in without a domain controller",
      "GUIDE p.12, Prerequisites for clustering (Active Directory domain); xprotect-facts X45, "
      "X231",
      "no domain controller is running",
      "neither log-in nor configuration changes are possible, except by an external provider",
      "log-in or configuration works"},
     .settle = settle_users},
};
const size_t cs_rules_domain_count = CS_LEN(cs_rules_domain);
