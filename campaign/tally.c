/* campaign/tally.c: see tally.h. */
#include "campaign/tally.h"

#include <inttypes.h>
#include <stddef.h>
#include <string.h>

#include "campaign/pools.h"

static void clear_totals(struct cs_tally *tally)
{
    tally->knows_pools = tally->knows_types = tally->knows_periods = true;
    for (int p = 0; p < tally->n_pools; p++) {
        tally->pooled[p] = (struct cs_tally_pool){0};
    }
    tally->replications = tally->events = 0;
    tally->n_worst = 0;
    tally->is_corrected = false;
    memset(tally->strikes, 0, (size_t)tally->n_causes * sizeof *tally->strikes);
    for (int r = 0; r < CS_COUNTED; r++) {
        cs_stats_init(&tally->rates[r]);
    }
}

struct cs_tally *cs_tally_new(struct cs_arena *arena, int services, int causes)
{
    struct cs_tally *tally = CS_NEW(arena, struct cs_tally);
    tally->n_services = services;
    tally->n_causes = causes;
    tally->strikes = CS_NEW_ARRAY(arena, uint64_t, (size_t)causes + 1);
    tally->services = CS_NEW_ARRAY(arena, struct cs_tally_service, (size_t)services + 1);
    /* In one piece: of a large design, most of it is never touched. */
    const size_t each = (size_t)causes + 1;
    struct cs_amount *amounts = CS_NEW_ARRAY(arena, struct cs_amount,
                                             2 * each * (size_t)services + 1);
    for (int s = 0; s < services; s++) {
        tally->services[s].causes = amounts + 2 * each * (size_t)s;
        tally->services[s].corrections = tally->services[s].causes + each;
        cs_histogram_begin(&tally->services[s].lengths);
        cs_histogram_begin(&tally->services[s].lengths2);
    }
    clear_totals(tally);
    return tally;
}

void cs_tally_use_pools(struct cs_arena *arena, struct cs_tally *tally,
                        const struct cs_pools *pools)
{
    CS_ASSERT(tally->replications == 0);
    tally->pools = pools;
    tally->n_pools = pools->count;
    tally->pooled = CS_NEW_ARRAY(arena, struct cs_tally_pool, (size_t)pools->count + 1);
}

/* Most of a large tally stays zero. Pages that are never written take no memory. */
static void clear_amounts(struct cs_amount *amounts, int count)
{
    for (int i = 0; i < count; i++) {
        if ((amounts[i].outages | amounts[i].downtime) != 0) {
            amounts[i] = (struct cs_amount){0};
        }
    }
}

static void clear_service(struct cs_tally_service *service, int causes)
{
    struct cs_amount *own = service->causes, *corrections = service->corrections;
    clear_amounts(own, causes);
    clear_amounts(corrections, causes);
    memset(service, 0, offsetof(struct cs_tally_service, lengths));
    service->causes = own;
    service->corrections = corrections;
    cs_histogram_clear(&service->lengths);
    cs_histogram_clear(&service->lengths2);
}

/* The number of places in `tally->periods`. */
static int count_slots(const struct cs_tally *tally)
{
    return tally->periods == nullptr ? 0 : tally->n_services * CS_PERIODS;
}

void cs_tally_clear(struct cs_tally *tally)
{
    clear_totals(tally);
    for (int slot = 0; slot < count_slots(tally); slot++) {
        if (tally->periods[slot] != nullptr) {
            cs_periods_clear(tally->periods[slot]);
        }
    }
    for (int s = 0; s < tally->n_services; s++) {
        clear_service(&tally->services[s], tally->n_causes);
    }
}

struct cs_sample *cs_sample_new(struct cs_arena *arena, int services, int causes)
{
    struct cs_sample *sample = CS_NEW(arena, struct cs_sample);
    sample->n_services = services;
    sample->n_causes = causes;
    sample->services = CS_NEW_ARRAY(arena, struct cs_amount, (size_t)services + 1);
    sample->corrections = CS_NEW_ARRAY(arena, struct cs_amount, (size_t)services + 1);
    sample->event = CS_NEW_ARRAY(arena, struct cs_amount, (size_t)services + 1);
    return sample;
}

void cs_sample_begin(struct cs_sample *sample, struct cs_tally *tally)
{
    sample->tally = tally;
    memset(sample->services, 0, (size_t)sample->n_services * sizeof *sample->services);
    memset(sample->corrections, 0, (size_t)sample->n_services * sizeof *sample->corrections);
    memset(sample->event, 0, (size_t)sample->n_services * sizeof *sample->event);
    memset(sample->rates, 0, sizeof sample->rates);
}

/* A total order, so that which outages are kept does not depend on who was met first. */
static bool is_worse(const struct cs_worst *a, const struct cs_worst *b)
{
    if (a->length != b->length) {
        return a->length > b->length;
    }
    if (a->replication != b->replication) {
        return a->replication < b->replication;
    }
    return a->at != b->at ? a->at < b->at : a->service < b->service;
}

/* Of the outages of several servers that began at once, only the worst is listed. */
static void add_worst(struct cs_tally *tally, const struct cs_worst *outage)
{
    for (int i = 0; i < tally->n_worst; i++) {
        struct cs_worst *same = &tally->worst[i];
        if (same->replication == outage->replication && same->at == outage->at &&
            tally->listed >= tally->n_services) {
            if (!is_worse(outage, same)) {
                return;
            }
            memmove(same, same + 1, (size_t)(--tally->n_worst - i) * sizeof *same);
            break;
        }
    }
    int at = tally->n_worst;
    while (at > 0 && is_worse(outage, &tally->worst[at - 1])) {
        at--;
    }
    if (at == CS_WORST) {
        return;
    }
    tally->n_worst += tally->n_worst < CS_WORST;
    memmove(&tally->worst[at + 1], &tally->worst[at],
            (size_t)(tally->n_worst - 1 - at) * sizeof *tally->worst);
    tally->worst[at] = *outage;
}

/* 2^bits, exactly. */
static double power(int bits)
{
    return (double)((uint64_t)1 << bits);
}

double cs_weight_value(cs_wide weight)
{
    return (double)weight / power(CS_WEIGHT_BITS);
}

double cs_time_value(cs_wide downtime)
{
    return (double)downtime / power(CS_TIME_BITS);
}

static void add_amount(struct cs_amount *to, const struct cs_amount *amount)
{
    to->outages += amount->outages;
    to->downtime += amount->downtime;
}

static void add_event(struct cs_tally_service *total, double weight, double downtime)
{
    cs_exact_add(&total->weights2, weight * weight);
    cs_exact_add(&total->downtimes2, downtime * downtime);
    total->largest = downtime > total->largest ? downtime : total->largest;
}

void cs_sample_event(struct cs_sample *sample)
{
    for (int s = 0; s < sample->n_services; s++) {
        struct cs_amount *event = &sample->event[s];
        if (event->outages > 0) {
            add_event(&sample->tally->services[s], cs_weight_value(event->outages),
                      cs_time_value(event->downtime));
            *event = (struct cs_amount){0};
        }
    }
}

static bool is_listed(const struct cs_tally *tally, int service)
{
    int pool = tally->listed - tally->n_services;
    if (pool < 0) {
        return service == tally->listed;
    }
    int class = tally->pools->class_of[service];
    return class != CS_NONE && (class == pool || tally->pools->list[class].whole == pool);
}

void cs_sample_outage(struct cs_sample *sample, const struct cs_outage_met *o)
{
    CS_ASSERT(o->service < sample->n_services && o->cause < sample->n_causes);
    CS_ASSERT(o->length > 0 && o->weight >= 0.0);
    struct cs_tally_service *total = &sample->tally->services[o->service];
    double downtime = (double)o->length * o->weight;
    struct cs_amount amount = {(cs_wide)(o->weight * power(CS_WEIGHT_BITS)),
                               (cs_wide)(downtime * power(CS_TIME_BITS))};
    add_amount(&sample->services[o->service], &amount);
    add_amount(&total->all, &amount);
    add_amount(&total->causes[o->cause], &amount);
    total->too_long += o->exceeded != 0 ? amount.outages : 0;
    for (unsigned type = 0; o->exceeded >> type != 0; type++) {
        total->too_long_after[type] += (o->exceeded >> type & 1U) != 0 ? amount.outages : 0;
    }
    total->seen++;
    cs_histogram_add(&total->lengths, o->length, (cs_uwide)amount.outages);
    if (sample->tally->is_weighted) {
        add_amount(&sample->event[o->service], &amount);
        cs_histogram_add(&total->lengths2, o->length,
                         (cs_uwide)(o->weight * o->weight * power(CS_WEIGHT_BITS)));
    } else {
        add_event(total, o->weight, downtime);
    }
    if (o->length > total->longest ||
        (o->length == total->longest && o->replication < total->longest_in)) {
        total->longest = o->length;
        total->longest_in = o->replication;
    }
    if (is_listed(sample->tally, o->service)) {
        add_worst(sample->tally, &(struct cs_worst){.length = o->length,
                                                    .at = o->at,
                                                    .replication = o->replication,
                                                    .service = (uint32_t)o->service});
    }
}

void cs_sample_period(struct cs_sample *sample, int service, cs_time from, cs_time to)
{
    if (sample->clocks == nullptr || sample->tally->periods == nullptr) {
        return;
    }
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        const int slot = cs_period_slot(service, period);
        if (sample->tally->periods[slot] != nullptr) {
            cs_periods_add(&sample->clocks[slot], sample->tally->periods[slot], from, to);
        }
    }
}

void cs_sample_correct(struct cs_sample *sample, int service, int cause, double outages,
                       double downtime)
{
    CS_ASSERT(service < sample->n_services && cause < sample->n_causes);
    struct cs_tally_service *total = &sample->tally->services[service];
    const struct cs_amount amount = {(cs_wide)(outages * power(CS_WEIGHT_BITS)),
                                     (cs_wide)(downtime * power(CS_TIME_BITS))};
    add_amount(&sample->corrections[service], &amount);
    add_amount(&total->correction, &amount);
    add_amount(&total->corrections[cause], &amount);
}

void cs_sample_loss(struct cs_sample *sample, int service, double weight)
{
    CS_ASSERT(service < sample->n_services && weight >= 0.0);
    sample->tally->services[service].losses += (cs_wide)(weight * power(CS_WEIGHT_BITS));
}

struct cs_amount cs_sample_amount(const struct cs_sample *sample, int place, bool corrected)
{
    const struct cs_server_pool *pool =
        place < sample->n_services ? nullptr
                                   : &sample->tally->pools->list[place - sample->n_services];
    int count = pool == nullptr ? 1 : pool->n_members;
    struct cs_amount sum = {0};
    for (int i = 0; i < count; i++) {
        int service = pool == nullptr ? place : pool->members[i];
        add_amount(&sum, &sample->services[service]);
        if (corrected) {
            add_amount(&sum, &sample->corrections[service]);
        }
    }
    return pool == nullptr ? sum : (struct cs_amount){sum.outages / count, sum.downtime / count};
}

static void add_squares(struct cs_exact *outages, struct cs_exact *downtime,
                        struct cs_amount amount)
{
    cs_exact_add(outages, cs_weight_value(amount.outages) * cs_weight_value(amount.outages));
    cs_exact_add(downtime, cs_time_value(amount.downtime) * cs_time_value(amount.downtime));
}

void cs_sample_end(struct cs_sample *sample)
{
    struct cs_tally *tally = sample->tally;
    cs_sample_event(sample);
    tally->replications++;
    for (int slot = 0; sample->clocks != nullptr && slot < count_slots(tally); slot++) {
        if (tally->periods[slot] != nullptr) {
            cs_periods_end(&sample->clocks[slot], tally->periods[slot]);
        }
    }
    for (int s = 0; s < sample->n_services; s++) {
        double outages = cs_weight_value(sample->services[s].outages);
        double downtime = cs_time_value(sample->services[s].downtime);
        if (outages > 0.0) {
            cs_exact_add(&tally->services[s].outages_each2, outages * outages);
            cs_exact_add(&tally->services[s].downtime_each2, downtime * downtime);
        }
        if (tally->is_corrected) {
            outages += cs_weight_value(sample->corrections[s].outages);
            downtime += cs_time_value(sample->corrections[s].downtime);
            cs_exact_add(&tally->services[s].corrected_outages2, outages * outages);
            cs_exact_add(&tally->services[s].corrected_downtime2, downtime * downtime);
        }
    }
    for (int p = 0; p < tally->n_pools; p++) {
        struct cs_tally_pool *pool = &tally->pooled[p];
        add_squares(&pool->outages2, &pool->downtime2,
                    cs_sample_amount(sample, sample->n_services + p, false));
        if (tally->is_corrected) {
            add_squares(&pool->corrected_outages2, &pool->corrected_downtime2,
                        cs_sample_amount(sample, sample->n_services + p, true));
        }
    }
    for (int r = 0; r < CS_COUNTED; r++) {
        cs_stats_add(&tally->rates[r], sample->rates[r]);
    }
}

static void merge_service(struct cs_tally_service *into, const struct cs_tally_service *from,
                          int causes)
{
    if (from->longest > into->longest ||
        (from->longest == into->longest && from->longest_in < into->longest_in)) {
        into->longest = from->longest;
        into->longest_in = from->longest_in;
    }
    into->seen += from->seen;
    into->too_long += from->too_long;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        into->too_long_after[type] += from->too_long_after[type];
    }
    into->losses += from->losses;
    into->largest = from->largest > into->largest ? from->largest : into->largest;
    add_amount(&into->all, &from->all);
    for (int c = 0; c < causes; c++) {
        if ((from->causes[c].outages | from->corrections[c].outages | from->causes[c].downtime |
             from->corrections[c].downtime) != 0) {
            add_amount(&into->causes[c], &from->causes[c]);
            add_amount(&into->corrections[c], &from->corrections[c]);
        }
    }
    add_amount(&into->correction, &from->correction);
    cs_exact_merge(&into->corrected_outages2, &from->corrected_outages2);
    cs_exact_merge(&into->corrected_downtime2, &from->corrected_downtime2);
    cs_exact_merge(&into->weights2, &from->weights2);
    cs_exact_merge(&into->downtimes2, &from->downtimes2);
    cs_exact_merge(&into->outages_each2, &from->outages_each2);
    cs_exact_merge(&into->downtime_each2, &from->downtime_each2);
    cs_histogram_merge(&into->lengths, &from->lengths);
    if (from->lengths2.all > 0) {
        cs_histogram_merge(&into->lengths2, &from->lengths2);
    }
}

void cs_tally_merge(struct cs_tally *tally, const struct cs_tally *other)
{
    CS_ASSERT(tally->n_services == other->n_services && tally->n_causes == other->n_causes);
    tally->replications += other->replications;
    tally->events += other->events;
    tally->is_corrected = tally->is_corrected || other->is_corrected;
    for (int c = 0; c < tally->n_causes; c++) {
        tally->strikes[c] += other->strikes[c];
    }
    for (int s = 0; s < tally->n_services; s++) {
        merge_service(&tally->services[s], &other->services[s], tally->n_causes);
    }
    for (int slot = 0; other->periods != nullptr && slot < count_slots(tally); slot++) {
        if (tally->periods[slot] != nullptr && other->periods[slot] != nullptr) {
            cs_periods_merge(tally->periods[slot], other->periods[slot]);
        }
    }
    tally->knows_periods = tally->knows_periods && other->knows_periods;
    CS_ASSERT(tally->n_pools == other->n_pools);
    tally->knows_pools = tally->knows_pools && other->knows_pools;
    tally->knows_types = tally->knows_types && other->knows_types;
    for (int p = 0; p < tally->n_pools; p++) {
        struct cs_tally_pool *into = &tally->pooled[p];
        const struct cs_tally_pool *from = &other->pooled[p];
        cs_exact_merge(&into->outages2, &from->outages2);
        cs_exact_merge(&into->downtime2, &from->downtime2);
        cs_exact_merge(&into->corrected_outages2, &from->corrected_outages2);
        cs_exact_merge(&into->corrected_downtime2, &from->corrected_downtime2);
    }
    for (int r = 0; r < CS_COUNTED; r++) {
        cs_stats_merge(&tally->rates[r], &other->rates[r]);
    }
    for (int i = 0; i < other->n_worst; i++) {
        add_worst(tally, &other->worst[i]);
    }
}

/* ---- As text: numbers between blanks, in the order of the members ---- */

static void write_number(struct cs_text *out, cs_wide value)
{
    char digits[48];
    size_t at = sizeof digits - 1;
    cs_uwide left = value < 0 ? 0 - (cs_uwide)value : (cs_uwide)value;
    digits[at] = '\0';
    do {
        digits[--at] = (char)('0' + (int)(left % 10));
        left /= 10;
    } while (left > 0);
    cs_text_printf(out, "%s%s ", value < 0 ? "-" : "", digits + at);
}

/* What reads: NULL bytes after a mistake. */
struct source {
    const char *at, *end;
};

static cs_wide read_number(struct source *source)
{
    cs_uwide value = 0;
    const char *at = source->at;
    if (at == nullptr) {
        return 0;
    }
    bool minus = at < source->end && *at == '-';
    at += minus;
    const char *first = at;
    for (; at < source->end && *at >= '0' && *at <= '9' && at - first < 39; at++) {
        value = value * 10 + (unsigned)(*at - '0');
    }
    bool good = at > first && at < source->end && *at == ' ' && value >> 127 == 0;
    source->at = good ? at + 1 : nullptr;
    return !good ? 0 : minus ? -(cs_wide)value : (cs_wide)value;
}

/* Either writes a member or reads it: one list of members serves both. */
struct member_io {
    struct cs_text *out;
    struct source *in;
    bool without_targets; /* of version 1.0.0 */
    const uint8_t *since; /* see cause_since of a tally; NULL: the text has all causes */
    uint8_t generation;   /* the text has the causes up to this one */
};

static bool has_cause(const struct member_io *io, int cause)
{
    return io->since == nullptr || io->since[cause] <= io->generation;
}

#define NUMBER(io, type, member)                                                                   \
    do {                                                                                           \
        if ((io)->out != nullptr) {                                                                \
            write_number((io)->out, (cs_wide)(member));                                            \
        } else {                                                                                   \
            (member) = (type)read_number((io)->in);                                                \
        }                                                                                          \
    } while (0)

static void stats_io(struct member_io *io, struct cs_stats *stats)
{
    NUMBER(io, uint64_t, stats->count);
    NUMBER(io, cs_wide, stats->sum);
    NUMBER(io, cs_uwide, stats->squares);
    NUMBER(io, int64_t, stats->least);
    NUMBER(io, int64_t, stats->most);
}

static void amount_io(struct member_io *io, struct cs_amount *amount)
{
    NUMBER(io, cs_wide, amount->outages);
    NUMBER(io, cs_wide, amount->downtime);
}

static void exact_io(struct member_io *io, struct cs_exact *sum)
{
    char text[CS_EXACT_TEXT];
    if (io->out != nullptr) {
        cs_text_printf(io->out, "%s ", cs_exact_text(sum, text, sizeof text));
        return;
    }
    const char *at = io->in->at;
    size_t length = 0;
    while (at != nullptr && at + length < io->in->end && at[length] != ' ' &&
           length < sizeof text) {
        length++;
    }
    bool good = at != nullptr && at + length < io->in->end && length < sizeof text;
    if (good) {
        memcpy(text, at, length);
        text[length] = '\0';
        good = cs_exact_read(text, sum);
    }
    io->in->at = good ? at + length + 1 : nullptr;
}

/* A double that is no sum: as one. */
static void real_io(struct member_io *io, double *value)
{
    struct cs_exact sum = {0};
    if (io->out != nullptr) {
        cs_exact_add(&sum, *value);
    }
    exact_io(io, &sum);
    *value = cs_exact_value(&sum);
}

/* Most buckets are empty: only the others are written, each after its number. */
static void lengths_io(struct member_io *io, struct cs_histogram *lengths)
{
    uint64_t filled = 0;
    for (size_t i = 0; i < CS_STATS_BUCKETS; i++) {
        filled += lengths->buckets[i] != 0;
    }
    NUMBER(io, int64_t, lengths->least);
    NUMBER(io, int64_t, lengths->most);
    NUMBER(io, cs_uwide, lengths->all);
    NUMBER(io, uint64_t, filled);
    if (io->in != nullptr && lengths->least < 0) {
        io->in->at = nullptr;
        cs_histogram_begin(lengths);
    }
    size_t bucket = 0;
    for (uint64_t i = 0; i < filled && (io->out != nullptr || io->in->at != nullptr); i++) {
        while (io->out != nullptr && lengths->buckets[bucket] == 0) {
            bucket++;
        }
        NUMBER(io, size_t, bucket);
        if (lengths->least > lengths->most || bucket < cs_stats_bucket((uint64_t)lengths->least) ||
            bucket > cs_stats_bucket((uint64_t)lengths->most)) {
            io->in->at = nullptr;
            return;
        }
        NUMBER(io, cs_uwide, lengths->buckets[bucket]);
        bucket++;
    }
}

static void service_io(struct member_io *io, struct cs_tally_service *service, int causes)
{
    NUMBER(io, uint64_t, service->seen);
    NUMBER(io, int64_t, service->longest);
    NUMBER(io, uint32_t, service->longest_in);
    amount_io(io, &service->all);
    for (int c = 0; c < causes; c++) {
        if (has_cause(io, c)) {
            amount_io(io, &service->causes[c]);
        }
    }
    if (io->without_targets) {
        service->too_long = -1;
    } else {
        NUMBER(io, cs_wide, service->too_long);
        NUMBER(io, cs_wide, service->losses);
    }
    exact_io(io, &service->weights2);
    exact_io(io, &service->downtimes2);
    real_io(io, &service->largest);
    exact_io(io, &service->outages_each2);
    exact_io(io, &service->downtime_each2);
    lengths_io(io, &service->lengths);
    lengths_io(io, &service->lengths2);
}

static void worst_io(struct member_io *io, struct cs_tally *tally)
{
    NUMBER(io, int, tally->n_worst);
    if (tally->n_worst < 0 || tally->n_worst > CS_WORST) {
        io->in->at = nullptr;
        tally->n_worst = 0;
    }
    for (int i = 0; i < tally->n_worst; i++) {
        NUMBER(io, int64_t, tally->worst[i].length);
        NUMBER(io, cs_time, tally->worst[i].at);
        NUMBER(io, uint32_t, tally->worst[i].replication);
        NUMBER(io, uint32_t, tally->worst[i].service);
        if (tally->worst[i].service >= (uint32_t)tally->n_services) {
            io->in->at = nullptr;
            tally->worst[i].service = 0;
        }
    }
}

/* Only tallies with control variates have these. */
static void corrections_io(struct member_io *io, struct cs_tally *tally)
{
    if (io->in != nullptr) {
        tally->is_corrected = !io->without_targets && io->in->at != nullptr &&
                              io->in->at != io->in->end && *io->in->at < 'a'; /* a section */
    }
    for (int s = 0; tally->is_corrected && s < tally->n_services; s++) {
        struct cs_tally_service *service = &tally->services[s];
        amount_io(io, &service->correction);
        for (int c = 0; c < tally->n_causes; c++) {
            if (has_cause(io, c)) {
                amount_io(io, &service->corrections[c]);
            }
        }
        exact_io(io, &service->corrected_outages2);
        exact_io(io, &service->corrected_downtime2);
    }
}

/* Sections come last, each behind its name, and only where they apply. Whether the text goes on
 * with this one; `is_wanted` decides that for a text that is written. */
static bool section_io(struct member_io *io, const char *name, bool is_wanted)
{
    size_t length = strlen(name);
    if (io->out != nullptr) {
        cs_text_puts(io->out, is_wanted ? name : "");
        return is_wanted;
    }
    const char *at = io->in->at;
    bool has = at != nullptr && (size_t)(io->in->end - at) > length &&
               memcmp(at, name, length) == 0;
    io->in->at = has ? at + length : at;
    return has;
}

/* Those of a version that pools other servers are skipped. */
static void pools_io(struct member_io *io, struct cs_tally *tally)
{
    uint64_t own = tally->n_pools > 0 ? tally->pools->digest : 0, digest = own;
    int count = tally->n_pools;
    bool has = section_io(io, "pools ", tally->n_pools > 0 && tally->knows_pools);
    if (has) {
        NUMBER(io, uint64_t, digest);
        NUMBER(io, int, count);
    }
    bool fits = digest == own && count == tally->n_pools;
    for (int p = 0; has && p < count && (io->out != nullptr || io->in->at != nullptr); p++) {
        struct cs_tally_pool other;
        struct cs_tally_pool *pool = fits ? &tally->pooled[p] : &other;
        exact_io(io, &pool->outages2);
        exact_io(io, &pool->downtime2);
        exact_io(io, &pool->corrected_outages2);
        exact_io(io, &pool->corrected_downtime2);
    }
    if (io->in != nullptr) {
        tally->knows_pools = has && fits;
    }
}

/* Those of a version with other types of failure are skipped. */
static void types_io(struct member_io *io, struct cs_tally *tally)
{
    int count = CS_AFTER_TYPES;
    bool has = section_io(io, "types ", tally->has_types && tally->knows_types);
    if (has) {
        NUMBER(io, int, count);
    }
    for (int s = 0; has && s < tally->n_services; s++) {
        for (int type = 0; type < count && (io->out != nullptr || io->in->at != nullptr); type++) {
            NUMBER(io, cs_wide, tally->services[s].too_long_after[type % CS_AFTER_TYPES]);
        }
    }
    if (io->in != nullptr) {
        tally->knows_types = has && count == CS_AFTER_TYPES;
    }
}

/* Only the filled buckets are written, each after its number. */
static void period_counts_io(struct member_io *io, struct cs_period_counts *counts)
{
    int filled = 0;
    for (int b = 0; b < counts->end; b++) {
        filled += counts->buckets[b] != 0;
    }
    NUMBER(io, uint64_t, counts->periods);
    NUMBER(io, cs_uwide, counts->lengths);
    NUMBER(io, cs_uwide, counts->squares);
    NUMBER(io, int, filled);
    uint64_t left = counts->periods;
    for (int i = 0, bucket = 0; i < filled && (io->out != nullptr || io->in->at != nullptr); i++) {
        while (io->out != nullptr && counts->buckets[bucket] == 0) {
            bucket++;
        }
        NUMBER(io, int, bucket);
        if (bucket < 0 || bucket >= CS_PERIOD_BUCKETS) {
            io->in->at = nullptr;
            return;
        }
        NUMBER(io, uint64_t, counts->buckets[bucket]);
        if (io->in != nullptr) {
            counts->end = bucket < counts->end ? counts->end : bucket + 1;
            io->in->at = counts->buckets[bucket] > left ? nullptr : io->in->at;
        }
        left -= counts->buckets[bucket++];
    }
}

/* Whether the slot has counts, and an earlier one of its service has some too, or doesn't. */
static bool is_in_section(const struct cs_tally *tally, int slot, bool is_further)
{
    bool has_earlier = false;
    for (int earlier = slot - slot % CS_PERIODS; earlier < slot; earlier++) {
        has_earlier |= tally->periods[earlier] != nullptr;
    }
    return tally->periods[slot] != nullptr && has_earlier == is_further;
}

/* Returns whether the text has all the counts that belong into the section. */
static bool period_section_io(struct member_io *io, struct cs_tally *tally, bool is_further)
{
    bool is_needed = false;
    for (int slot = 0; slot < count_slots(tally); slot++) {
        is_needed |= is_in_section(tally, slot, is_further);
    }
    const bool has = section_io(io, is_further ? "further periods " : "periods ",
                                is_needed && tally->knows_periods);
    for (int slot = 0; has && slot < count_slots(tally); slot++) {
        if (is_in_section(tally, slot, is_further)) {
            period_counts_io(io, tally->periods[slot]);
        }
    }
    return has || (is_further && !is_needed);
}

static void periods_io(struct member_io *io, struct cs_tally *tally)
{
    const bool has = period_section_io(io, tally, false) && period_section_io(io, tally, true);
    if (io->in != nullptr) {
        tally->knows_periods = has;
    }
}

static int count_causes(const struct member_io *io, int causes)
{
    int count = 0;
    for (int c = 0; c < causes; c++) {
        count += has_cause(io, c);
    }
    return count;
}

static void tally_io(struct member_io *io, struct cs_tally *tally)
{
    const int causes = tally->n_causes;
    int services = tally->n_services, written = causes;
    NUMBER(io, int, services);
    NUMBER(io, int, written);
    io->since = written != causes ? tally->cause_since : nullptr;
    while (io->generation + 1 < CS_CAUSE_GENERATIONS && count_causes(io, causes) < written) {
        io->generation++;
    }
    if (services != tally->n_services || written != count_causes(io, causes)) {
        io->in->at = nullptr;
        return;
    }
    NUMBER(io, uint64_t, tally->replications);
    NUMBER(io, uint64_t, tally->events);
    for (int c = 0; c < causes; c++) {
        if (has_cause(io, c)) {
            NUMBER(io, uint64_t, tally->strikes[c]);
        }
    }
    for (int s = 0; s < services; s++) {
        service_io(io, &tally->services[s], causes);
    }
    for (int r = 0; r < CS_COUNTED; r++) {
        stats_io(io, &tally->rates[r]);
    }
    worst_io(io, tally);
    corrections_io(io, tally);
    pools_io(io, tally);
    types_io(io, tally);
    periods_io(io, tally);
}

void cs_tally_write(const struct cs_tally *tally, struct cs_text *out)
{
    struct member_io io = {.out = out};
    tally_io(&io, (struct cs_tally *)tally); /* which only reads its members */
}

static bool read_as(struct cs_tally *tally, const char *bytes, size_t length, bool without_targets)
{
    struct source source = {bytes, bytes + length};
    struct member_io io = {.in = &source, .without_targets = without_targets};
    cs_tally_clear(tally);
    tally_io(&io, tally);
    return source.at != nullptr && source.at == source.end;
}

bool cs_tally_read(struct cs_tally *tally, const char *bytes, size_t length)
{
    return read_as(tally, bytes, length, false) || read_as(tally, bytes, length, true);
}
