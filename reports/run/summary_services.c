/* Which services were interrupted, in the order of their importance. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/infrastructure.h"
#include "outcome/delays.h"
#include "outcome/importance.h"
#include "outcome/partial.h"
#include "reports/run/summary.h"
#include "reports/run/summary_harms.h"
#include "reports/story/until.h"
#include "vocabulary/software.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

/* Lines of the table: at least so many if there are as many rows, and at most so many. */
enum { FEW_ROWS = 3, MOST_ROWS = 12 };

const char *cs_doc_span(const struct cs_report *report, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(report->story, span, &text);
    return cs_text_keep(report->story->arena, &text);
}

/* Whether these are the intervals of a partial loss, which ends only because all is lost. */
static bool ends_in_whole_outage(const struct cs_report *report, const struct cs_served *served)
{
    const struct cs_served *whole = cs_served_find(report->outages, served->told->id);
    if (whole == nullptr || whole->partial == nullptr || whole->partial->time != served ||
        cs_doc_is_still_out(served)) {
        return false;
    }
    const cs_time end = cs_doc_longest(served)->to;
    return cs_time_available(whole, end, end + 1) == 0;
}

const char *cs_doc_downtime(const struct cs_report *report, const struct cs_served *served)
{
    if (served->n_outages == 0) {
        return report->story->language
            ->texts[served->partial == nullptr ? CS_T_FIRST_NONE : CS_T_FIRST_PARTLY];
    }
    const struct cs_outage *first = served->outages;
    if (first->lasts && cs_outage_is_by_token(report->story, first)) {
        return FILLED(report, CS_T_FIRST_STOPS,
                      {"span", cs_doc_span(report, first->from - cs_doc_fault_time(report))});
    }
    const char *span = cs_doc_span(report, served->total);
    if (ends_in_whole_outage(report, served)) {
        return FILLED(report, CS_T_FIRST_THEN_ALL, {"span", span});
    }
    return cs_doc_is_still_out(served) ? FILLED(report, CS_T_FIRST_ONGOING, {"span", span}) : span;
}

static const char *number(const struct cs_report *report, size_t value)
{
    return cs_arena_printf(report->story->arena, "%zu", value);
}

void cs_name_list_add(struct cs_name_list *names, const char *name)
{
    enum { ENOUGH = 220 }; /* bytes: all services of XProtect have room */
    if (names->text.length < ENOUGH) {
        names->before_last = names->text.length;
        cs_text_printf(&names->text, "%s%s", names->count == 0 ? "" : ", ", name);
    } else {
        names->left_out++;
    }
    names->count++;
}

const char *cs_name_list_text(const struct cs_report *report, struct cs_name_list *names)
{
    const char *text = cs_text_keep(report->story->arena, &names->text);
    return names->left_out == 0 ? text
                                : FILLED(report, CS_T_NAMES_AND_MORE, {"names", text},
                                         {"count", number(report, names->left_out)});
}

const char *cs_name_list_and(const struct cs_report *report, struct cs_name_list *names)
{
    const char *text = cs_name_list_text(report, names);
    return names->count < 2 || names->left_out > 0
               ? text
               : FILLED(report, CS_T_FIRST_AND,
                        {"names", cs_arena_text(report->story->arena, text, names->before_last)},
                        {"name", text + names->before_last + strlen(", ")});
}

/* ---- The order ---- */

static bool lacks_workstation(const struct cs_story *story, const struct cs_served *served)
{
    if (cs_service_workstation(served->told->id) == nullptr || !cs_doc_is_still_out(served)) {
        return false;
    }
    const struct cs_delays *delays = cs_delays_find(story, served,
                                                    &served->outages[served->n_outages - 1]);
    bool lacks = false;
    for (const struct cs_delay *it = delays->list; it < delays->list + delays->count; it++) {
        lacks = lacks || (it->blocker.reason == CS_B_WORKSTATION && it->blocker.stands);
    }
    return lacks;
}

static void list_services(const struct cs_report *report, struct cs_summary_services *services)
{
    struct cs_services_in_use used = cs_services_in_use(report->story, report->outages);
    for (struct cs_importance *it = used.list; it < used.list + used.count; it++) {
        const struct cs_target *target = cs_targets_of(services->targets, it->served->told->id);
        it->has_target = target != nullptr;
        it->misses_target = target != nullptr && target->verdict == CS_VERDICT_FAIL;
    }
    services->kind = used.kind;
    services->harms = cs_harms_find(report->story, report->outages, &used);
    services->list = CS_NEW_ARRAY(report->story->arena, struct cs_summary_service, used.count + 1);
    for (size_t i = 0; i < used.count; i++) {
        const struct cs_served *served = used.list[i].served;
        services->list[services->count++] = (struct cs_summary_service){
            served, cs_service_class_of(served->told->id),
            cs_targets_of(services->targets, served->told->id),
            cs_spread_find(report->spread, served->told->id),
            lacks_workstation(report->story, served)};
        services->interrupted += served->n_outages > 0;
    }
    const struct cs_harm *worst = cs_harm_to(&services->harms, CS_HARM_TO_SERVICE);
    services->lead = worst == nullptr ? nullptr : worst->time;
}

static size_t family_size(const struct cs_summary_services *services, const char *id)
{
    size_t total = 0;
    for (size_t i = 0; i < services->count; i++) {
        total += cs_is_same_service_family(services->list[i].served->told->id, id);
    }
    return total;
}

static const char *family_name(const struct cs_report *report, const char *id)
{
    return cs_story_name(cs_service_family(report->story->arena, id));
}

const char *cs_summary_name(const struct cs_report *report,
                            const struct cs_summary_services *services,
                            const struct cs_served *served, size_t count)
{
    const char *id = served->told->id;
    size_t total = family_size(services, id);
    if (served->kind == CS_SERVED_ROLE &&
        cs_outlasts_role(served, cs_served_find(report->outages, id))) {
        return FILLED(report, CS_T_HARM_WITH_DATABASES, {"name", served->told->name});
    }
    if (total <= 1 || count == 1) {
        return cs_without_vendor(report->story->arena, served->told->name);
    }
    static const enum cs_fixed_text texts[2][2] = {
        {CS_T_FIRST_SOME_OF, CS_T_FIRST_ALL_OF}, {CS_T_FIRST_SOME_SERVERS, CS_T_FIRST_ALL_SERVERS}};
    bool at_client = cs_service_workstation(id) != nullptr;
    size_t interrupted = 0;
    for (size_t i = 0; i < services->interrupted; i++) {
        interrupted += cs_is_same_service_family(services->list[i].served->told->id, id);
    }
    bool is_rest = !at_client && served->n_outages == 0 && interrupted > 0 &&
                   count + interrupted == total;
    return FILLED(report, is_rest ? CS_T_FIRST_OTHER_SERVERS : texts[!at_client][count == total],
                  {"name", family_name(report, id)}, {"count", number(report, count)},
                  {"total", number(report, total)});
}

/* ---- The rows ---- */

static bool is_same_verdict(const struct cs_target *one, const struct cs_target *other)
{
    return one == nullptr || other == nullptr
               ? one == other
               : cs_target_is_alike(one, other) && one->limit == other->limit &&
                     one->verdict == other->verdict && one->met == other->met &&
                     one->misses == other->misses;
}

/* Whether a failover recording server ended its last outage. */
static bool is_replaced(const struct cs_report *report, const struct cs_served *served)
{
    return served->n_outages > 0 && cs_service_class_of(served->told->id) == CS_SERVICE_RECORDING &&
           cs_is_replaced(report->story, served, &served->outages[served->n_outages - 1]);
}

static bool shares_row(const struct cs_report *report, const struct cs_summary_row *row,
                       const struct cs_served *served, const struct cs_target *target)
{
    if (row->served == nullptr || served == nullptr || !is_same_verdict(row->target, target) ||
        !cs_is_same_service_family(row->served->told->id, served->told->id)) {
        return false;
    }
    return cs_target_is_untested(target) ||
           ((row->served->n_outages > 0) == (served->n_outages > 0) &&
            cs_doc_is_still_out(row->served) == cs_doc_is_still_out(served) &&
            lacks_workstation(report->story, row->served) ==
                lacks_workstation(report->story, served) &&
            is_replaced(report, row->served) == is_replaced(report, served));
}

/* Whether the service's downtime is what the target is about: it has no qualifier such as "data
 * loss" or "storage failure", was tested, and no cameras lacked video for longer. */
static bool is_for_all_outages(const struct cs_target *target)
{
    return target->verdict != CS_VERDICT_NOT_EXERCISED && !target->is_partial &&
           strcmp(target->name, cs_story_name(target->subject)) == 0;
}

static void add_row(const struct cs_report *report, struct cs_summary_services *services,
                    const struct cs_served *served, const struct cs_target *target)
{
    for (size_t i = 0; i < services->n_rows; i++) {
        struct cs_summary_row *row = &services->rows[i];
        if (shares_row(report, row, served, target)) {
            row->count++;
            row->longest = served->longest > row->longest ? served->longest : row->longest;
            row->differs = row->differs || served->total != row->served->total;
            return;
        }
    }
    /* The repetitions are known for all outages of a service together. */
    bool has_range = served != nullptr && (target == nullptr || is_for_all_outages(target) ||
                                           (target->kind != CS_TARGET_DATA && served->longest > 0 &&
                                            target->longest == served->longest));
    services->rows[services->n_rows++] = (struct cs_summary_row){
        .served = served,
        .target = target,
        .spread = has_range ? cs_spread_find(report->spread, served->told->id) : nullptr,
        .longest = served == nullptr ? 0 : served->longest,
        .count = 1};
}

/* The missed targets, or the others: a service's tested ones, or with NULL the rest. */
static void add_targets(const struct cs_report *report, struct cs_summary_services *services,
                        const struct cs_summary_service *service, bool missed, bool *done)
{
    for (size_t i = 0; i < services->targets->count; i++) {
        const struct cs_target *target = &services->targets->list[i];
        bool is_due = !done[i] && (target->verdict == CS_VERDICT_FAIL) == missed;
        if (is_due &&
            (service == nullptr ? !cs_target_is_exempt(services->targets, target)
                                : !cs_target_is_untested(target) &&
                                      strcmp(target->subject, service->served->told->id) == 0)) {
            add_row(report, services,
                    cs_served_used(cs_served_find(report->outages, target->subject)), target);
            done[i] = true;
        }
    }
}

/* Whether a service was interrupted, and no row of a target says so. */
static bool needs_row(const struct cs_targets *targets, const struct cs_summary_service *service)
{
    bool is_shown = service->target != nullptr && !cs_target_is_untested(service->target);
    if (is_shown && service->target->after != CS_AFTER_OTHER) { /* it may count only a part */
        is_shown = false;
        for (const struct cs_target *it = targets->list; it < targets->list + targets->count;
             it++) {
            is_shown = is_shown ||
                       (strcmp(it->subject, service->target->subject) == 0 &&
                        (is_for_all_outages(it) || it->longest >= service->served->longest));
        }
    }
    return service->served->n_outages > 0 && !is_shown;
}

/* For a lost workstation, the row of log-in is enough. */
static bool is_essential(const struct cs_summary_services *services,
                         const struct cs_summary_service *service)
{
    return service->rank != CS_SERVICE_OTHER &&
           (!service->lacks_workstation || service->rank == CS_SERVICE_LOG_IN ||
            service->served == services->lead);
}

/* Where recording servers fared differently, the row of those that are back says how. */
static const char *row_name(const struct cs_report *report,
                            const struct cs_summary_services *services,
                            const struct cs_summary_row *row)
{
    const char *id = row->served->told->id;
    bool differs = false;
    bool replaced = is_replaced(report, row->served);
    bool is_back = cs_service_class_of(id) == CS_SERVICE_RECORDING && row->served->n_outages > 0 &&
                   !cs_doc_is_still_out(row->served);
    for (size_t i = 0; is_back && i < services->count; i++) {
        const struct cs_served *other = services->list[i].served;
        if (cs_is_same_service_family(other->told->id, id)) {
            differs = differs || cs_doc_is_still_out(other) ||
                      (other->n_outages > 0 && is_replaced(report, other) != replaced);
        }
    }
    const char *name = cs_summary_name(report, services, row->served, row->count);
    return !differs || cs_target_is_untested(row->target)
               ? name
               : FILLED(report, replaced ? CS_T_POOL_ROW : CS_T_POOL_ROW_BACK, {"name", name});
}

/* Whether a minor service's outage is too long to be listed with the next ones, under one figure.
 */
static bool stands_out(const struct cs_summary_services *services, size_t place)
{
    const struct cs_served *own = services->rows[place].served;
    bool is_longest = own != nullptr && place + 1 < services->n_rows && !cs_doc_is_still_out(own);
    for (size_t i = place + 1; is_longest && i < services->n_rows; i++) {
        is_longest = own->total / 2 > services->rows[i].served->total;
    }
    return is_longest;
}

static void list_rows(const struct cs_report *report, struct cs_summary_services *services)
{
    struct cs_arena *arena = report->story->arena;
    bool *done = CS_NEW_ARRAY(arena, bool, services->targets->count + 1);
    services->rows = CS_NEW_ARRAY(arena, struct cs_summary_row,
                                  services->count + services->targets->count + CS_MOST_HARM_ROWS);
    for (size_t i = 0; i <= services->count; i++) {
        add_targets(report, services, i < services->count ? &services->list[i] : nullptr, true,
                    done);
    }
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_summary_service *service = &services->list[i];
        add_targets(report, services, service, false, done);
        if (needs_row(services->targets, service) && is_essential(services, service)) {
            add_row(report, services, service->served, nullptr);
        }
    }
    add_targets(report, services, nullptr, false, done);
    const size_t essential = services->n_rows;
    for (size_t i = 0; i < services->interrupted; i++) {
        if (needs_row(services->targets, &services->list[i]) &&
            !is_essential(services, &services->list[i])) {
            add_row(report, services, services->list[i].served, nullptr);
        }
    }
    for (size_t i = 0; i < services->n_rows; i++) {
        struct cs_summary_row *row = &services->rows[i];
        const struct cs_target *target = row->target;
        const char *what = target == nullptr ? "" : cs_target_qualifier(target);
        const char *service = row->served == nullptr ? nullptr : row_name(report, services, row);
        row->name = service == nullptr ? (target == nullptr ? "" : target->name)
                                       : cs_arena_printf(arena, "%s%s", service, what);
        row->service = cs_target_is_untested(target) ? nullptr : service;
        services->n_main += i < MOST_ROWS && (i < FEW_ROWS || i < essential ||
                                              (i == essential && stands_out(services, i)));
    }
}

const char *cs_summary_figure(const struct cs_report *report, const struct cs_summary_row *row)
{
    const struct cs_target *target = row->target;
    if (target != nullptr && (row->served == nullptr || !is_for_all_outages(target))) {
        const char *found = cs_target_found(report, target);
        const bool is_ongoing = row->served != nullptr && target->lasts &&
                                !cs_target_is_untested(target) &&
                                (target->is_partial || (target->longest == row->served->longest &&
                                                        cs_doc_longest(row->served)->lasts));
        return is_ongoing ? FILLED(report, CS_T_FIRST_ONGOING, {"span", found}) : found;
    }
    const char *text = cs_row_is_loss(row) ? cs_loss_figure(report, row->harm)
                                           : cs_doc_downtime(report, row->served);
    const bool is_length = text[0] >= '0' && text[0] <= '9'; /* and not "stops after 4 h" */
    return row->differs && is_length ? FILLED(report, CS_T_UP_TO, {"span", text}) : text;
}

bool cs_has_further_outages(const struct cs_served *served)
{
    return served != nullptr && served->n_outages > 1 &&
           (cs_doc_is_still_out(served) ||
            served->total - served->longest >= served->longest / 1000);
}

const char *cs_summary_longest(const struct cs_report *report, const struct cs_summary_row *row)
{
    const struct cs_target *target = row->target;
    const struct cs_served *served = row->served;
    if (cs_row_is_loss(row) ||
        (target != nullptr && (served == nullptr || !is_for_all_outages(target))) ||
        (!cs_has_further_outages(served) && row->longest == served->longest)) {
        return cs_summary_figure(report, row);
    }
    const char *span = cs_doc_span(report, row->longest);
    return cs_doc_is_still_out(served) && cs_doc_longest(served)->lasts
               ? FILLED(report, CS_T_FIRST_ONGOING, {"span", span})
               : span;
}

/* ---- What has no line in the table ---- */

static const char *others_of(const struct cs_report *report,
                             const struct cs_summary_services *services)
{
    struct cs_name_list names = {0};
    struct cs_name_list lasting = {0}; /* their downtime is only the length of the run */
    size_t targets = 0;
    size_t missed = 0;
    cs_time most = 0;
    for (size_t i = services->n_main; i < services->n_rows; i++) {
        const struct cs_summary_row *row = &services->rows[i];
        targets += row->target != nullptr;
        missed += row->target != nullptr && row->target->verdict == CS_VERDICT_FAIL;
        if (row->served == nullptr || cs_target_is_untested(row->target)) {
            continue;
        }
        if (cs_doc_is_still_out(row->served)) {
            cs_name_list_add(&lasting, row->name);
        } else if (row->served->n_outages > 0) {
            cs_name_list_add(&names, row->name);
            most = row->served->total > most ? row->served->total : most;
        }
    }
    const char *text = names.count == 0 ? ""
                                        : FILLED(report, CS_T_FIRST_REST,
                                                 {"names", cs_name_list_text(report, &names)},
                                                 {"span", cs_doc_span(report, most)});
    if (lasting.count > 0) {
        text = cs_arena_printf(report->story->arena, "%s%s%s", text, text[0] == '\0' ? "" : ". ",
                               FILLED(report, CS_T_FIRST_REST_LASTING,
                                      {"names", cs_name_list_text(report, &lasting)}));
    }
    if (targets == 0) {
        return text;
    }
    return cs_arena_printf(report->story->arena, "%s%s%s", text, text[0] == '\0' ? "" : ". ",
                           FILLED(report, CS_T_FIRST_MORE_TARGETS,
                                  {"count", number(report, targets)},
                                  {"missed", number(report, missed)}));
}

/* In how many of the repetitions the service was interrupted. */
static size_t count_hit_runs(const struct cs_report *report,
                             const struct cs_summary_service *service)
{
    size_t count = 0;
    for (size_t i = 0; service->spread != nullptr && i < report->spread->count; i++) {
        count += service->spread->times[i].out > 0;
    }
    return count;
}

/* Whether a row of the table says that this server kept recording. */
static bool is_shown_recording(const struct cs_report *report,
                               const struct cs_summary_services *services,
                               const struct cs_summary_service *service)
{
    bool is = false;
    for (size_t i = 0; service->rank == CS_SERVICE_RECORDING && i < services->n_main; i++) {
        is = is || (service->target != nullptr && !cs_target_is_untested(service->target) &&
                    shares_row(report, &services->rows[i], service->served, service->target));
    }
    return is;
}

/* The services that this run spares: those that other runs interrupt, or the rest. */
static const char *spared_of(const struct cs_report *report,
                             const struct cs_summary_services *services, bool by_luck)
{
    struct cs_name_list names = {0};
    bool *done = CS_NEW_ARRAY(report->story->arena, bool, services->count + 1);
    for (size_t i = services->interrupted; i < services->count; i++) {
        done[i] = by_luck != (count_hit_runs(report, &services->list[i]) > 0) ||
                  (!by_luck &&
                   (cs_is_harmed(report->story, &services->harms, services->list[i].served) ||
                    is_shown_recording(report, services, &services->list[i])));
    }
    for (size_t i = services->interrupted; i < services->count; i++) {
        const struct cs_served *served = services->list[i].served;
        if (done[i]) {
            continue;
        }
        size_t count = 0, runs = 0;
        cs_time most = 0;
        for (size_t j = i; j < services->count; j++) {
            bool same = !done[j] && cs_is_same_service_family(services->list[j].served->told->id,
                                                              served->told->id);
            count += same;
            done[j] = done[j] || same;
            if (same && by_luck) {
                const size_t hit = count_hit_runs(report, &services->list[j]);
                const cs_time out = services->list[j].spread->times[report->spread->count - 1].out;
                runs = hit > runs ? hit : runs;
                most = out > most ? out : most;
            }
        }
        const char *id = served->told->id;
        const char *name = count > 1 && count == family_size(services, id)
                               ? family_name(report, id)
                               : cs_summary_name(report, services, served, count);
        if (by_luck) {
            name = FILLED(report, CS_T_FIRST_IN_RUNS, {"name", name},
                          {"count", number(report, runs)},
                          {"total", number(report, report->spread->count)},
                          {"span", cs_doc_span(report, most)});
        } else if (cs_needs_session(report->story, report->outages, served)) {
            name = FILLED(report, CS_T_FIRST_LOGGED_IN, {"name", name});
        }
        cs_name_list_add(&names, name);
    }
    return cs_name_list_text(report, &names);
}

struct cs_summary_services cs_summary_services(const struct cs_report *report)
{
    struct cs_summary_services services = {.targets = cs_targets_find(report)};
    list_services(report, &services);
    list_rows(report, &services);
    cs_harm_rows_add(report, &services);
    services.others = others_of(report, &services);
    services.unaffected = spared_of(report, &services, false);
    const char *lucky = spared_of(report, &services, true);
    if (lucky[0] != '\0') {
        services.others = cs_arena_printf(
            report->story->arena, "%s%s%s", services.others, services.others[0] == '\0' ? "" : ". ",
            FILLED(report, CS_T_FIRST_IN_OTHER_RUNS, {"names", lucky}));
    }
    return services;
}

const char *cs_summary_still_out(const struct cs_report *report,
                                 const struct cs_summary_services *services)
{
    struct cs_name_list names = {0};
    bool *done = CS_NEW_ARRAY(report->story->arena, bool, services->count + 1);
    for (size_t i = 0; i < services->interrupted; i++) {
        const struct cs_served *served = services->list[i].served;
        size_t count = 0;
        for (size_t j = i; j < services->interrupted && cs_doc_is_still_out(served); j++) {
            const struct cs_served *other = services->list[j].served;
            bool same = !done[j] && cs_doc_is_still_out(other) &&
                        cs_is_same_service_family(other->told->id, served->told->id);
            count += same;
            done[j] = done[j] || same;
        }
        if (count > 0) {
            cs_name_list_add(&names, cs_summary_name(report, services, served, count));
        }
    }
    const bool has_whole = names.count > 0;
    for (size_t i = 0; !has_whole && i < services->n_main; i++) {
        if (services->rows[i].harm != nullptr && cs_served_is_down(services->rows[i].served)) {
            cs_name_list_add(&names, services->rows[i].name);
        }
    }
    return cs_name_list_text(report, &names);
}

const char *cs_doc_service_names(const struct cs_report *report, const char *const *ids,
                                 size_t count)
{
    const struct cs_story *story = report->story;
    struct cs_text names = {0};
    bool has_lists = false; /* of machines, with commas of their own */
    for (size_t i = 1; i < count; i++) {
        has_lists = has_lists || cs_is_same_service_family(ids[i - 1], ids[i]);
    }
    for (size_t i = 0; i < count; i++) {
        const char *server = cs_service_server(ids[i]);
        const char *workstation = cs_service_workstation(ids[i]);
        bool goes_on = i > 0 && server != nullptr && cs_service_server(ids[i - 1]) != nullptr &&
                       cs_is_same_service_family(ids[i - 1], ids[i]);
        bool ends_servers = !goes_on && has_lists;
        cs_text_printf(&names, "%s%s",
                       i == 0         ? ""
                       : ends_servers ? "; "
                                      : ", ",
                       goes_on ? (workstation != nullptr ? workstation : server)
                               : cs_service_name(story->arena, story->language, ids[i]));
    }
    return cs_text_keep(story->arena, &names);
}
