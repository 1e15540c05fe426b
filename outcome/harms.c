/* See harms.h. */
#include <stdlib.h>
#include <string.h>

#include "outcome/cameras.h"
#include "outcome/capacity.h"
#include "outcome/databases.h"
#include "outcome/harms.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/partial.h"

static const struct {
    enum cs_harm_kind kind;
    const char *name;
} objects[] = {[CS_HARM_TO_DATA] = {CS_HARM_LOST, "data"},
               [CS_HARM_TO_SERVICE] = {CS_HARM_UNAVAILABLE, "service"},
               [CS_HARM_TO_DATABASE] = {CS_HARM_UNAVAILABLE, "database"},
               [CS_HARM_TO_CAMERAS] = {CS_HARM_PARTLY, "cameras"},
               [CS_HARM_TO_RECORDINGS] = {CS_HARM_PARTLY, "earlier-recordings"},
               [CS_HARM_TO_VIDEO] = {CS_HARM_LOST, "video"},
               [CS_HARM_TO_PROTECTION] = {CS_HARM_UNPROTECTED, nullptr}};

const char *cs_harm_kind_name(const struct cs_harm *harm)
{
    static const char *const names[] = {[CS_HARM_UNAVAILABLE] = "unavailable",
                                        [CS_HARM_PARTLY] = "partly-unavailable",
                                        [CS_HARM_LOST] = "lost",
                                        [CS_HARM_UNPROTECTED] = "unprotected"};
    return names[harm->kind];
}

const char *cs_harm_object_name(const struct cs_harm *harm)
{
    static const char *const risks[] = {
#define RISK(id, name, form) name,
#include "outcome/risks.def"
#undef RISK
    };
    return harm->risk != nullptr ? risks[harm->risk->kind] : objects[harm->object].name;
}

/* Whether it is an interrupted role that runs neither XProtect nor SQL Server. */
static bool is_other_application(const struct cs_story *story, const struct cs_served *served)
{
    bool is = served->kind == CS_SERVED_ROLE && served->n_outages > 0;
    const struct cs_record *link = nullptr;
    while (is && (link = cs_next_link(story, link, nullptr, "runs-as", nullptr)) != nullptr) {
        is = !cs_same_text(cs_story_container(story, link->object), served->told->id);
    }
    return is;
}

struct cs_services_in_use cs_services_in_use(const struct cs_story *story,
                                             const struct cs_outages *outages)
{
    struct cs_services_in_use subjects = {
        CS_SERVED_ROLE, CS_NEW_ARRAY(story->arena, struct cs_importance, outages->count + 1), 0};
    for (size_t i = 0; i < outages->count; i++) {
        if (outages->served[i].kind == CS_SERVED_CLIENT && outages->served[i].known) {
            subjects.kind = CS_SERVED_CLIENT;
        }
    }
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (served->known && !served->told->is_core_group &&
            (served->kind == subjects.kind || is_other_application(story, served))) {
            subjects.list[subjects.count++].served = cs_served_used(served);
        }
    }
    return subjects;
}

/* ---- The list ---- */

static int by_importance(const void *a, const void *b)
{
    return cs_importance_compare(*(const struct cs_importance *)a,
                                 *(const struct cs_importance *)b);
}

static bool is_worse(const struct cs_harm *one, const struct cs_harm *other)
{
    if (one->object != other->object || one->object == CS_HARM_TO_SERVICE || one->risk != nullptr) {
        return one->object < other->object; /* services and risks come in their order */
    }
    return one->lost != other->lost
               ? one->lost > other->lost
               : cs_importance_compare((struct cs_importance){.served = one->time},
                                       (struct cs_importance){.served = other->time}) < 0;
}

/* Without an interval, it is no harm. */
static void add(struct cs_harms *harms, struct cs_harm harm)
{
    if (harm.time->n_outages == 0) {
        return;
    }
    harm.kind = objects[harm.object].kind;
    harm.subject = harm.risk != nullptr ? harm.risk->record->subject : harm.time->told->id;
    size_t at = harms->count++;
    for (; at > 0 && is_worse(&harm, &harms->list[at - 1]); at--) {
        harms->list[at] = harms->list[at - 1];
    }
    harms->list[at] = harm;
}

static struct cs_served *no_time(const struct cs_story *story, const struct cs_served *of)
{
    struct cs_served *time = CS_NEW(story->arena, struct cs_served);
    *time = (struct cs_served){.told = of->told, .kind = of->kind, .known = true};
    return time;
}

/* Of several losses the largest counts, as for a target: they may be of the same writes. */
static void add_data(const struct cs_story *story, const struct cs_served *database,
                     struct cs_harms *harms)
{
    const struct cs_records losses = cs_records_about(story, CS_KIND_LOSS, database->told->id);
    struct cs_served *time = no_time(story, database);
    cs_time most = 0;
    for (size_t i = 0; i < losses.count; i++) {
        const struct cs_record *it = losses.list[i];
        const cs_time lost = it->has_value && it->value >= 0 ? it->value : CS_TIME_MAX;
        if (lost > 0) {
            cs_served_add(
                story->arena, time,
                (struct cs_outage){it->t_us, it->t_us, false, it, it, cs_story_root(story, it)});
            most = lost > most ? lost : most;
        }
    }
    add(harms, (struct cs_harm){.object = CS_HARM_TO_DATA, .time = time, .lost = most});
}

static struct cs_outage overwritten_in(const struct cs_story *story, const struct cs_takeover *it)
{
    return (struct cs_outage){
        it->began->t_us, it->began->t_us + it->lost,     it->ended == nullptr, it->began,
        it->ended,       cs_story_root(story, it->began)};
}

/* A full card or standby overwrites its oldest video. */
static void add_video(const struct cs_story *story, const struct cs_served *recording,
                      struct cs_harms *harms)
{
    struct cs_served *time = no_time(story, recording);
    const struct cs_takeovers takeovers = cs_takeovers_of(story, recording);
    for (size_t i = 0, k = 0; i < recording->n_outages || k < takeovers.count;) {
        const bool is_gap = k == takeovers.count ||
                            (i < recording->n_outages &&
                             recording->outages[i].from <= takeovers.list[k].began->t_us);
        struct cs_outage lost = is_gap ? recording->outages[i++]
                                       : overwritten_in(story, &takeovers.list[k++]);
        lost.to = is_gap ? lost.from + cs_video_lost(story, recording, &lost) : lost.to;
        const cs_time counted = time->n_outages == 0 ? 0 : time->outages[time->n_outages - 1].to;
        lost.from = lost.from > counted ? lost.from : counted;
        if (lost.to > lost.from) {
            cs_served_add(story->arena, time, lost);
        }
    }
    add(harms, (struct cs_harm){.object = CS_HARM_TO_VIDEO, .time = time, .lost = time->total});
}

static void add_partial(enum cs_harm_object object, const struct cs_partial_loss *loss,
                        struct cs_harms *harms)
{
    if (loss != nullptr) {
        add(harms, (struct cs_harm){.object = object, .time = loss->time, .extent = loss});
    }
}

static void add_risk(const struct cs_story *story, const struct cs_risk *risk,
                     struct cs_harms *harms)
{
    struct cs_served *time = CS_NEW(story->arena, struct cs_served);
    cs_served_add(story->arena, time,
                  (struct cs_outage){.from = risk->record->t_us,
                                     .to = story->horizon,
                                     .lasts = true,
                                     .began = risk->record});
    add(harms, (struct cs_harm){.object = CS_HARM_TO_PROTECTION, .time = time, .risk = risk});
}

struct cs_harms cs_harms_find(const struct cs_story *story, const struct cs_outages *outages,
                              struct cs_services_in_use *subjects)
{
    enum { MOST_OF_ONE = 3 }; /* live and playback: itself, cameras and recordings */
    struct cs_harms harms = {0};
    if (!story->is_real) {
        harms.risks = cs_risks_find(story, outages);
    }
    harms.list = CS_NEW_ARRAY(story->arena, struct cs_harm,
                              MOST_OF_ONE * outages->count + harms.risks.count + 1);
    qsort(subjects->list, subjects->count, sizeof *subjects->list, by_importance);
    cs_time longest = 0;
    for (size_t i = 0; i < subjects->count; i++) {
        const struct cs_served *served = subjects->list[i].served;
        longest = served->longest > longest ? served->longest : longest;
        add(&harms, (struct cs_harm){.object = CS_HARM_TO_SERVICE, .time = served});
    }
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (served->kind == CS_SERVED_DATABASE) {
            add_data(story, served, &harms);
            if (subjects->kind == CS_SERVED_ROLE ||
                (served->longest > longest &&
                 cs_next_link(story, nullptr, nullptr, "uses", served->told->id) == nullptr)) {
                add(&harms, (struct cs_harm){.object = CS_HARM_TO_DATABASE, .time = served});
            }
        } else if (cs_is_client(served, CS_CLIENT_VIDEO)) {
            add_partial(CS_HARM_TO_CAMERAS, served->partial, &harms);
            add_partial(CS_HARM_TO_RECORDINGS, cs_unplayable_find(story, outages, served), &harms);
        } else if (served->n_outages > 0 && cs_is_client(served, CS_CLIENT_RECORDING)) {
            add_video(story, served, &harms);
        }
    }
    for (size_t i = 0; i < harms.risks.count; i++) {
        add_risk(story, &harms.risks.list[i], &harms);
    }
    return harms;
}

/* ---- Questions ---- */

const struct cs_harm *cs_harm_to(const struct cs_harms *harms, enum cs_harm_object object)
{
    for (size_t i = 0; i < harms->count; i++) {
        if (harms->list[i].object == object) {
            return &harms->list[i];
        }
    }
    return nullptr;
}

/* Whether a component of this type, which may be CS_NONE, uses the database. */
static bool is_used_by(const struct cs_story *story, const char *database, int type)
{
    const struct cs_record *link = nullptr;
    while (type != CS_NONE &&
           (link = cs_next_link(story, link, nullptr, "uses", database)) != nullptr) {
        if (cs_is_component(story, link->subject, cs_component_types[type].name)) {
            return true;
        }
    }
    return false;
}

static bool has_data_in(const struct cs_story *story, const struct cs_served *served,
                        const struct cs_told *database)
{
    static const struct {
        enum cs_client_id service;
        int one, other;
    } keepers[] = {
#define KEEPER(service, one, other, unstored) {service, one, other},
#include "vocabulary/keepers.def"
#undef KEEPER
    };
    for (size_t i = 0; i < CS_LEN(keepers); i++) {
        if (cs_is_client(served, keepers[i].service)) {
            return is_used_by(story, database->id, keepers[i].one) ||
                   is_used_by(story, database->id, keepers[i].other);
        }
    }
    return cs_same_text(cs_database_role(story, database), served->told->id);
}

bool cs_is_harmed(const struct cs_story *story, const struct cs_harms *harms,
                  const struct cs_served *served)
{
    for (const struct cs_harm *it = harms->list; it < harms->list + harms->count; it++) {
        if (it->time->told == served->told ||
            (it->object == CS_HARM_TO_DATA && has_data_in(story, served, it->time->told))) {
            return true;
        }
    }
    return false;
}

bool cs_is_last_to_end(const struct cs_harms *harms, const struct cs_outage *interval)
{
    if (interval->lasts) {
        return false;
    }
    for (size_t i = 0; i < harms->count; i++) {
        const struct cs_served *served = harms->list[i].time;
        size_t low = 0; /* the last outage that has begun by then */
        for (size_t high = served->n_outages; low + 1 < high;) {
            size_t middle = low + (high - low) / 2;
            *(served->outages[middle].from <= interval->to ? &low : &high) = middle;
        }
        const struct cs_outage *other = &served->outages[low];
        if (cs_harm_is_outage(&harms->list[i]) && other->from <= interval->to &&
            (other->lasts || other->to > interval->to ||
             (other->to == interval->to && other->ended->seq > interval->ended->seq))) {
            return false;
        }
    }
    return true;
}
