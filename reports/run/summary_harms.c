/* See summary_harms.h. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/infrastructure.h"
#include "language/english/lead.h"
#include "outcome/databases.h"
#include "outcome/lookup.h"
#include "reports/run/summary_harms.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

#define SHORT_RECOVERY CS_MINUTE /* decides the wording only, never a figure */

bool cs_outlasts_role(const struct cs_served *served, const struct cs_served *role)
{
    return role == nullptr || served->n_outages > role->n_outages ||
           cs_served_is_down(served) != cs_served_is_down(role) ||
           served->total - role->total > (cs_time)role->n_outages * SHORT_RECOVERY;
}

/* Lost video is in the row of its recording, and risks have a list of their own. */
static bool needs_row(const struct cs_report *report, const struct cs_harm *harm)
{
    if (harm->object == CS_HARM_TO_DATABASE) {
        const char *role = cs_database_role(report->story, harm->time->told);
        return cs_outlasts_role(harm->time, cs_served_find(report->outages, role));
    }
    return harm->object == CS_HARM_TO_DATA || harm->kind == CS_HARM_PARTLY;
}

/* "90 of 180 cameras", "up to 2 of 4 servers"; of a harm that lasts, what is missing at the end. */
static const char *extent_of(const struct cs_report *report, const struct cs_partial_loss *loss)
{
    /* Earlier intervals may be those of other servers. */
    bool lasts = loss->ongoing > 0 && loss->time->n_outages == 1;
    const char *text = cs_cameras_text(report->story, report->outages,
                                       lasts ? loss->is_ongoing : loss->is_affected);
    if (text != nullptr && loss->varies && !lasts && loss->most == loss->servers) {
        return report->story->language->texts[CS_T_HARM_UP_TO_ALL];
    }
    if (text == nullptr) {
        text = FILLED(report, CS_T_HARM_SERVERS,
                      {"count", cs_count_text(report->story, lasts ? loss->ongoing : loss->most)},
                      {"total", cs_count_text(report->story, loss->servers)});
    }
    return loss->varies && !lasts ? FILLED(report, CS_T_UP_TO, {"span", text}) : text;
}

static const char *name_of(const struct cs_report *report,
                           const struct cs_summary_services *services,
                           const struct cs_summary_row *row, const struct cs_few_names *names)
{
    const struct cs_harm *harm = row->harm;
    if (harm->extent == nullptr) {
        return cs_few_names_fill(report->story,
                                 harm->lost > 0 ? CS_T_HARM_DATA : CS_T_HARM_DATABASES, names);
    }
    const char *name = FILLED(
        report, harm->object == CS_HARM_TO_CAMERAS ? CS_T_HARM_CAMERAS : CS_T_HARM_RECORDINGS,
        {"extent", extent_of(report, harm->extent)});
    size_t workstations = 0;
    for (size_t i = 0; i < services->count; i++) {
        workstations += services->list[i].rank == CS_SERVICE_VIDEO;
    }
    return row->count >= workstations ? name
                                      : FILLED(report, CS_T_FIRST_AT, {"name", name},
                                               {"machine", cs_few_names_and(report->story, names)});
}

/* The row of the harm at `*place`, and of those like it. Moves `*place` behind them. */
static struct cs_summary_row row_of(const struct cs_report *report,
                                    const struct cs_summary_services *services, size_t *place)
{
    const struct cs_harm *first = &services->harms.list[*place];
    struct cs_summary_row row = {.served = first->time, .harm = first};
    struct cs_few_names names = {0};
    for (; *place < services->harms.count; ++*place) {
        const struct cs_harm *it = &services->harms.list[*place];
        if (it->object != first->object ||
            cs_served_is_down(it->time) != cs_served_is_down(first->time)) {
            break;
        }
        if (needs_row(report, it)) {
            const char *workstation = cs_service_workstation(it->subject);
            cs_few_names_add(&names, workstation != nullptr ? workstation : it->time->told->name);
            row.count++;
            row.longest = it->time->longest > row.longest ? it->time->longest : row.longest;
            row.differs = row.differs || it->time->total != first->time->total ||
                          it->lost != first->lost;
        }
    }
    row.name = name_of(report, services, &row, &names);
    return row;
}

void cs_harm_rows_add(const struct cs_report *report, struct cs_summary_services *services)
{
    const size_t room = services->n_rows + CS_MOST_HARM_ROWS;
    for (size_t i = 0; i < services->harms.count;) {
        if (!needs_row(report, &services->harms.list[i])) {
            i++;
            continue;
        }
        CS_ASSERT(services->n_rows < room);
        const struct cs_summary_row row = row_of(report, services, &i);
        size_t at = row.harm->object == CS_HARM_TO_DATA ? 0 : services->n_main;
        while (at > 0 && cs_target_is_untested(services->rows[at - 1].target)) {
            at--;
        }
        memmove(&services->rows[at + 1], &services->rows[at], (services->n_rows - at) * sizeof row);
        services->rows[at] = row;
        services->n_rows++;
        services->n_main++;
    }
}

const struct cs_summary_row *cs_harm_row(const struct cs_summary_services *services,
                                         enum cs_harm_object object)
{
    for (size_t i = 0; i < services->n_main; i++) {
        if (services->rows[i].harm != nullptr && services->rows[i].harm->object == object) {
            return &services->rows[i];
        }
    }
    return nullptr;
}

const char *cs_loss_figure(const struct cs_report *report, const struct cs_harm *harm)
{
    return harm->lost == CS_TIME_MAX
               ? report->story->language->texts[CS_T_HARM_ALL_LOST]
               : FILLED(report, CS_T_HARM_LOST, {"span", cs_doc_span(report, harm->lost)});
}

static const struct cs_record *largest_loss(const struct cs_summary_row *row)
{
    const struct cs_record *loss = row->served->outages[0].began;
    for (size_t i = 1; i < row->served->n_outages; i++) {
        const struct cs_record *other = row->served->outages[i].began;
        loss = other->value < 0 || other->value == row->harm->lost ? other : loss;
    }
    return loss;
}

static const char *loss_sentence(const struct cs_report *report, const struct cs_summary_row *row)
{
    const struct cs_story *story = report->story;
    const struct cs_record *loss = largest_loss(row);
    const bool has_span = loss->has_value && loss->value >= 0;
    const char *text = FILLED(report,
                              has_span                                ? CS_T_LOSS_RECENT
                              : strcmp(loss->what, "everything") == 0 ? CS_T_LOSS_ALL
                                                                      : CS_T_LOSS_SOME,
                              {"count", cs_count_text(story, row->differs ? 1 : row->count)},
                              {"name", cs_story_name(loss->subject)},
                              {"span", has_span ? cs_doc_span(report, loss->value) : ""});
    return !row->differs ? text
                         : cs_arena_printf(story->arena, "%s %s", text,
                                           FILLED(report, CS_T_LOSS_FURTHER,
                                                  {"count", cs_count_text(story, row->count - 1)}));
}

const char *cs_loss_reason(const struct cs_report *report, const struct cs_summary_row *row)
{
    const struct cs_record *loss = row == nullptr ? nullptr : largest_loss(row);
    if (loss != nullptr && cs_is_part(loss->object, CS_PT_PAIR_NODE)) {
        return FILLED(
            report, strcmp(loss->what, "split brain") == 0 ? CS_T_LOSS_BY_SPLIT : CS_T_LOSS_ON_NODE,
            {"name", cs_story_name(loss->object)});
    }
    const char *const *texts = report->story->language->texts;
    return loss == nullptr                                    ? nullptr
           : strcmp(loss->what, "forced failover") == 0       ? texts[CS_T_LOSS_BY_FORCE]
           : strcmp(loss->what, "since the last backup") == 0 ? texts[CS_T_LOSS_BY_RESTORE]
                                                              : nullptr;
}

/* Whether the database could be read at the end of each outage. */
static bool only_refuses_writes(const struct cs_report *report, const struct cs_served *database)
{
    const struct cs_story *story = report->story;
    for (size_t i = 0; i < database->n_outages; i++) {
        const cs_time at = database->outages[i].to - 1;
        const struct cs_record *set = cs_story_set(story, database->told->id, "Writes", at);
        const struct cs_record *access = cs_story_set(story, database->told->id, "Access", at);
        if (set == nullptr || !cs_same_text(set->to, "refused") ||
            (access != nullptr && cs_same_text(access->to, "refused")) ||
            !cs_is_in_state(story, database->told->id, "ONLINE", at)) {
            return false;
        }
    }
    return true;
}

const char *cs_harm_sentence(const struct cs_report *report, const struct cs_summary_row *row)
{
    static const enum cs_fixed_text texts[2][2] = {{CS_T_HARM_OUT, CS_T_HARM_OUT_ONGOING},
                                                   {CS_T_HARM_WRITES, CS_T_HARM_WRITES_ONGOING}};
    if (row == nullptr || row->harm->object == CS_HARM_TO_DATA) {
        return row == nullptr ? nullptr : loss_sentence(report, row);
    }
    const struct cs_outage *last = &row->served->outages[row->served->n_outages - 1];
    const char *span = cs_doc_span(report,
                                   last->lasts ? last->to - last->from : row->served->total);
    const size_t number = row->harm->object == CS_HARM_TO_DATABASE     ? row->count
                          : row->harm->object == CS_HARM_TO_RECORDINGS ? 2
                                                                       : 1; /* of the verb */
    return FILLED(report, texts[only_refuses_writes(report, row->served)][last->lasts],
                  {"names", row->name}, {"count", cs_count_text(report->story, number)},
                  {"span", row->differs ? FILLED(report, CS_T_UP_TO, {"span", span}) : span});
}
