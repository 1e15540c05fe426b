/* scenarios/src/random/infrastructure.c: fault domains, hosts, switches, mirrors and monitoring
 * that nobody thought of. Nothing here draws a number unless the scenario is `extended`. */
#include "scenarios/src/random/parts.h"

/* ---- Where things are ---- */

/* One of the first `count` fault domains; now and then CS_NONE. */
static int some_domain(struct maker *m, int count)
{
    return count > 0 && chance(m, 88) ? (int)below(m, (uint64_t)count) : CS_NONE;
}

void cs_choose_infrastructure(struct maker *m)
{
    static const int counts[CS_DOMAIN_TYPES][4] = {
        {0, 2, 2, 3}, {0, 0, 2, 3}, {0, 0, 0, 2}, {0, 1, 2, 3}};
    struct places *p = &m->places;
    if (!m->extended) {
        return;
    }
    m->windows = chance(m, 20) ? CS_WIN_2025 : m->windows;
    for (int type = 0; type < CS_DOMAIN_TYPES; type++) {
        int outer = p->domains, count = counts[type][below(m, 4)];
        for (int i = 0; i < count; i++) {
            p->type[p->domains] = (enum cs_domain_type)type;
            p->parent[p->domains++] = some_domain(m, outer);
        }
        p->sites = type == CS_DOMAIN_SITE ? count : p->sites;
        p->hosts = type == CS_DOMAIN_HOST ? count : 0;
    }
    p->mirror = m->disks > 0 && chance(m, 50);
    p->mirror_witness = p->mirror && chance(m, 80);
    p->cameras = m->software && chance(m, 40);
}

void cs_put_place(struct maker *m, const char *member)
{
    int domain = some_domain(m, m->places.domains - m->places.hosts);
    if (domain != CS_NONE) {
        cs_put_one(m, member, "F", domain);
    }
}

void cs_put_machine_place(struct maker *m)
{
    struct places *p = &m->places;
    if (p->hosts == 0 || chance(m, 30)) {
        cs_put_place(m, "FaultDomain");
        return;
    }
    int host = p->domains - 1 - (int)below(m, (uint64_t)p->hosts);
    p->guests[host]++;
    cs_put_one(m, "FaultDomain", "F", host);
}

/* ---- Members of other objects ---- */

void cs_put_preferred_site(struct maker *m)
{
    if (m->places.sites > 0 && m->windows >= CS_WIN_2016 && chance(m, 30)) {
        cs_put_one(m, "PreferredSite", "F", (int)below(m, (uint64_t)m->places.sites));
    }
}

void cs_put_cross_site(struct maker *m)
{
    static const int delays[] = {250, 1000, 1500, 4000};
    static const int thresholds[] = {3, 10, 20, 60};
    if (m->places.sites > 0 && m->windows >= CS_WIN_2016 && chance(m, 60)) {
        int delay = delays[below(m, CS_LEN(delays))];
        int threshold = thresholds[below(m, CS_LEN(thresholds))];
        cs_text_printf(m->out, ", \"CrossSiteDelay\": %d, \"CrossSiteThreshold\": %d", delay,
                       threshold);
    }
}

void cs_put_switches(struct maker *m, int network)
{
    static const int counts[] = {0, 0, 1, 2, 2, 3};
    struct places *p = &m->places;
    int count = m->extended ? counts[below(m, CS_LEN(counts))] : 0;
    for (int i = 0; i < count; i++) {
        cs_text_printf(m->out, "%s{\"Name\": \"W%d\"", i == 0 ? ", \"Switches\": [" : ", ",
                       p->switches + 1);
        p->network_of[p->switches++] = network;
        cs_put_place(m, "FaultDomain");
        put(m, i + 1 == count ? "}]" : "}");
    }
}

void cs_put_camera_network(struct maker *m)
{
    if (m->places.cameras) {
        cs_text_printf(m->out,
                       ",\n {\"Name\": \"Net%d\", \"Role\": 0, \"Address\": \"10.0.99.0\", "
                       "\"AddressMask\": \"255.255.255.0\", \"Interfaces\": []",
                       m->networks + 1);
        cs_put_switches(m, m->networks);
        put(m, "}");
    }
}

/* Mostly short enough to end within the run. */
static void put_time(struct maker *m, const char *member)
{
    static const char *const spelled[] = {"0s",
                                          "1s",
                                          "5s",
                                          "20s",
                                          "90s",
                                          "uniform(1s, 20s)",
                                          "triangular(1s, 2s, 9s)",
                                          "exponential(5s)"};
    if (chance(m, 75)) {
        cs_text_printf(m->out, ", \"%s\": \"%s\"", member, spelled[below(m, CS_LEN(spelled))]);
    }
}

void cs_put_storage_place(struct maker *m)
{
    if (!m->places.mirror) {
        cs_put_place(m, "FaultDomain");
        return;
    }
    put(m, ", \"Mirror\": {\"Arrays\": [{\"Name\": \"Y1\"");
    cs_put_place(m, "FaultDomain");
    put(m, "}, {\"Name\": \"Y2\"");
    cs_put_place(m, "FaultDomain");
    put(m, "}]");
    if (m->places.mirror_witness) {
        cs_put_place(m, "WitnessFaultDomain");
        put(m, m->places.domains % 3 == 0 ? ", \"WitnessLoss\": \"Suspend\"" : "");
    } else {
        put(m, ", \"Witness\": false");
    }
    put_time(m, "SwitchTime");
    put_time(m, "ResyncTime");
    put(m, "}");
}

/* ---- Members of the design ---- */

static void put_domains(struct maker *m)
{
    const struct places *p = &m->places;
    for (int i = 0; i < p->domains; i++) {
        cs_text_printf(m->out, "%s{\"Name\": \"F%d\", \"Type\": \"%s\"",
                       i == 0 ? ",\n\"FaultDomains\": [" : ",\n ", i + 1,
                       cs_domain_type_name(p->type[i]));
        if (p->parent[i] != CS_NONE) {
            cs_put_one(m, "Parent", "F", p->parent[i]);
        }
        if (p->type[i] == CS_DOMAIN_HOST && chance(m, 50)) {
            int capacity = p->guests[i] + (int)below(m, 3);
            cs_text_printf(m->out, ", \"Capacity\": %d", capacity > 0 ? capacity : 1);
        }
        put(m, p->type[i] <= CS_DOMAIN_ROOM && i % 4 != 3 ? ", \"Routes\": 2" : "");
        if (p->type[i] <= CS_DOMAIN_ROOM && m->software) {
            put_size(m, "Bandwidth", 900, " Mbit/s");
        }
        put(m, i + 1 == p->domains ? "}]" : "}");
    }
}

static void put_hypervisor(struct maker *m)
{
    static const char *const moves[] = {"", ", \"MoveBackTime\": \"0s\"",
                                        ", \"MoveBackTime\": \"20s\"",
                                        ", \"MoveBackTime\": \"uniform(1s, 2m)\""};
    bool restarts = m->places.hosts > 1 && chance(m, 75);
    bool shared = m->disks > 0 && chance(m, 60);
    bool is_vsphere = chance(m, 70);
    const char *product = is_vsphere ? "vSphere" : "Hyper-V";
    int variant = m->places.domains + m->nodes + m->resources; /* as good as drawn */
    cs_text_printf(m->out,
                   ",\n\"Hypervisor\": {\"Product\": \"%s\", \"HighAvailability\": %s, "
                   "\"Datastore\": \"%s\"",
                   product, restarts ? "true" : "false", shared ? "Shared" : "Local");
    if (restarts) {
        put_time(m, "RestartTime");
        put(m, moves[variant % (int)CS_LEN(moves)]);
    }
    if (!is_vsphere) {
        cs_text_printf(m->out, ", \"AutomaticCriticalErrorActionTimeout\": %d", variant % 3);
    } else if (restarts && variant % 3 != 0) {
        put(m, ", \"ComponentProtection\": true");
    }
    put(m, "}");
}

void cs_put_infrastructure(struct maker *m)
{
    if (!m->extended) {
        return;
    }
    put_domains(m);
    if (m->places.hosts > 0 && chance(m, 90)) {
        put_hypervisor(m);
    }
    if (chance(m, 40)) {
        bool alerts = chance(m, 40);
        cs_text_printf(m->out, ",\n\"Monitoring\": {\"Action\": \"%s\"",
                       alerts ? "Alert" : "Restart");
        put_time(m, "DetectionTime");
        if (alerts) {
            put_time(m, "ResponseTime");
        }
        put(m, "}");
    }
}

/* ---- Actions ---- */

bool cs_has_infrastructure_for(const struct maker *m, enum cs_verb_id verb)
{
    const struct places *p = &m->places;
    uint64_t members = cs_verbs[verb].needs | cs_verbs[verb].may;
    if (verb == CS_V_FAIL_MIRROR_WITNESS || verb == CS_V_REPAIR_MIRROR_WITNESS) {
        return p->mirror_witness;
    }
    bool fits = cs_verbs[verb].components == 0;
    for (int i = 0; m->software && i < m->components; i++) {
        fits = fits || cs_verb_is_for(verb, m->component[i]);
    }
    if (!fits) {
        return false;
    }
    return (members & CS_A_DOMAIN) != 0                                ? p->domains > 0
           : (members & CS_A_SWITCH) != 0                              ? p->switches > 0
           : (members & CS_A_ARRAY) != 0 || verb == CS_V_SWITCH_MIRROR ? p->mirror
           : (members & CS_A_COMPONENT) != 0
               ? m->software && m->components > 0 && m->component[0] == CS_C_MANAGEMENT_SERVER
           : (members & CS_A_DATABASE) != 0 ? m->software
           : (members & CS_A_DISK) != 0     ? m->software && m->disks > 0
                                            : m->extended;
}

static bool is_inside(const struct places *p, int inner, int outer)
{
    while (inner != CS_NONE && inner != outer) {
        inner = p->parent[inner];
    }
    return inner != CS_NONE;
}

void cs_choose_places(struct maker *m, struct objects *o)
{
    const struct places *p = &m->places;
    o->domain = o->to_domain = o->network_switch = o->array = o->database = CS_NONE;
    if (p->domains > 0) {
        o->domain = (int)below(m, (uint64_t)p->domains);
        int other = (int)below(m, (uint64_t)p->domains);
        bool apart = !is_inside(p, other, o->domain) && !is_inside(p, o->domain, other);
        o->to_domain = apart && chance(m, 60) ? other : CS_NONE;
    }
    if (p->switches > 0) {
        o->network_switch = (int)below(m, (uint64_t)p->switches);
    }
    if (p->mirror) {
        o->array = (int)below(m, 2);
    }
    if (m->extended && m->software) {
        o->database = (int)below(m, (uint64_t)m->databases);
    }
}

void cs_put_places(struct maker *m, enum cs_verb_id verb, const struct objects *o)
{
    const struct {
        uint64_t flag;
        const char *member, *letter;
        int number;
    } members[] = {{CS_A_DOMAIN, "domain", "F", o->domain},
                   {CS_A_TO_DOMAIN, "toDomain", "F", o->to_domain},
                   {CS_A_SWITCH, "switch", "W", o->network_switch},
                   {CS_A_ARRAY, "array", "Y", o->array},
                   {CS_A_DATABASE, "database", "Db", o->database}};
    uint64_t has = verb >= FIRST_EXTENDED ? cs_verbs[verb].needs | cs_verbs[verb].may : 0;
    if (verb == CS_V_SET_DATABASE_ONLINE && o->node % 2 == 0) {
        return; /* all databases */
    }
    for (size_t i = 0; i < CS_LEN(members); i++) {
        if ((has & members[i].flag) != 0 && members[i].number != CS_NONE) {
            cs_put_one(m, members[i].member, members[i].letter, members[i].number);
        }
    }
}
