/* What a row does to the subjects that matter, in words: a line for each, and one sentence. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/weak_points.h"
#include "language/numbers.h"
#include "reports/weak_points/summary.h"

static const char *say_length(const struct cs_weak_words *words, cs_time span, bool lasts,
                              enum cs_recovery recovery)
{
    static const enum cs_fixed_text ends[CS_RECOVERIES] = {
        CS_T_AT_LEAST, CS_T_WEAK_UNTIL_MANUAL, CS_T_UNTIL_ITS_REPAIR, CS_T_WEAK_UNTIL_NONE};
    const char *text = cs_weak_span(words, span);
    return lasts ? CS_WEAK_SAY(words, ends[recovery], {"span", text}) : text;
}

const char *cs_weak_worst(const struct cs_weak_words *words, const struct cs_weak_outage *outage)
{
    return say_length(words, outage->longest, outage->lasts, outage->recovery);
}

const char *cs_weak_affected(const struct cs_weak_words *words,
                             const struct cs_weak_service *service, size_t servers)
{
    const struct cs_weak_subject *subject = service->subject;
    if (subject->n_services < 2) {
        return service->name;
    }
    const bool is_some = servers < subject->n_services;
    const enum cs_fixed_text of_servers = is_some            ? CS_T_FIRST_SOME_SERVERS
                                          : subject->is_rest ? CS_T_FIRST_OTHER_SERVERS
                                                             : CS_T_FIRST_ALL_SERVERS;
    const enum cs_fixed_text of_workstations = is_some            ? CS_T_FIRST_SOME_OF
                                               : subject->is_rest ? CS_T_FIRST_OTHERS_OF
                                                                  : CS_T_FIRST_ALL_OF;
    return CS_WEAK_SAY(
        words, cs_same_text(service->machine, "workstation") ? of_workstations : of_servers,
        {"name", subject->short_name}, {"count", cs_say_whole(words->arena, servers)},
        {"total", cs_say_whole(words->arena, subject->n_services)});
}

/* The servers are some of `among`, so with unequal ones there is only an upper bound. */
static const char *say_affected(const struct cs_weak_words *words,
                                const struct cs_weak_service *service, size_t servers,
                                const struct cs_camera_counts *among)
{
    const char *text = cs_weak_affected(words, service, servers);
    size_t count = among->count < 2 || servers > among->count ? among->count : servers;
    int cameras = 0;
    for (size_t i = 0; i < count; i++) {
        cameras += among->list[i];
    }
    if (cameras == 0) {
        return text;
    }
    bool is_exact = count == among->count || among->list[0] == among->list[among->count - 1];
    return CS_WEAK_SAY(words,
                       !is_exact                 ? CS_T_WEAK_CAMERAS_UP_TO
                       : cameras == among->total ? CS_T_WEAK_CAMERAS_ALL
                       : among->area != nullptr  ? CS_T_WEAK_CAMERAS_IN
                                                 : CS_T_WEAK_CAMERAS,
                       {"text", text}, {"count", cs_say_whole(words->arena, (uint64_t)cameras)},
                       {"total", cs_say_whole(words->arena, (uint64_t)among->total)},
                       {"area", among->area == nullptr ? "" : among->area});
}

bool cs_weak_has_yearly(const struct cs_weak_finding *finding, double downtime_per_year)
{
    return finding->per_year > 0 && (downtime_per_year > 0 || !finding->outages->lasts);
}

static struct cs_weak_line line_of(const struct cs_weak_words *words,
                                   const struct cs_weak_finding *finding,
                                   const struct cs_weak_outage *outage, double downtime_per_year,
                                   const struct cs_camera_counts *cameras)
{
    struct cs_weak_line line = {
        .service = say_affected(words, outage->service, outage->servers, cameras),
        .outage = cs_weak_worst(words, outage)};
    bool is_span = !outage->lasts || outage->recovery == CS_RECOVERY_AUTOMATIC;
    line.how_long = is_span ? CS_WEAK_SAY(words, CS_T_FOR_SPAN, {"span", line.outage})
                            : line.outage;
    line.brief = CS_WEAK_SAY(words, CS_T_WEAK_OF_SERVICE, {"service", line.service},
                             {"outage", line.outage});
    if (cs_weak_has_yearly(finding, downtime_per_year)) {
        line.downtime = downtime_per_year < (double)CS_SECOND
                            ? words->language->texts[CS_T_WEAK_BELOW_SECOND]
                            : cs_say_roughly(words->arena, downtime_per_year);
    }
    return line;
}

/* What the user asks about; recording and log-in if they stay down; else the first that does. */
static bool matters(const struct cs_weak_outage *outage, bool names_lasting)
{
    enum cs_service_class rank = outage->service->rank;
    return outage->service->subject->is_asked ||
           (outage->lasts &&
            (!names_lasting || rank == CS_SERVICE_RECORDING || rank == CS_SERVICE_LOG_IN));
}

/* Returns the number of subjects that are affected. */
static size_t add_single(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    bool names_lasting = false;
    row->lines = CS_NEW_ARRAY(words->arena, struct cs_weak_line, finding->n_effects);
    for (size_t i = 0; i < finding->n_effects; i++) {
        const struct cs_weak_effect *effect = &finding->effects[i];
        struct cs_weak_line *line = &row->lines[i];
        *line = line_of(words, finding, effect->outage, effect->downtime_per_year,
                        &effect->cameras);
        line->missed = effect->missed;
        line->has_limit = effect->missed || effect->outage->service->subject->has_limit;
        line->is_named = i == 0 || (row->n_named < CS_WEAK_MOST_LINES &&
                                    matters(effect->outage, names_lasting));
        row->n_named += line->is_named;
        names_lasting = names_lasting || (line->is_named && effect->outage->lasts);
    }
    return row->n_lines = finding->n_effects;
}

/* Of two failures only the first service is known to be worse off than after each. */
static size_t add_pair(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    const struct cs_weak_finding *finding = row->finding;
    struct cs_weak_outage first = finding->outages[0];
    size_t subjects = 0;
    for (size_t i = 0; i < finding->n_outages; i++) {
        const struct cs_weak_outage *outage = &finding->outages[i];
        size_t same = 0;
        while (finding->outages[same].service->subject != outage->service->subject) {
            same++;
        }
        subjects += same == i;
        first.servers += same == 0 && outage->lasts >= first.lasts;
    }
    first.longest = first.downtime;
    first.recovery = finding->recovery;
    row->lines = CS_NEW(words->arena, struct cs_weak_line);
    *row->lines = line_of(words, finding, &first, finding->downtime_per_year,
                          &first.service->subject->cameras);
    row->lines->is_named = true;
    row->n_lines = row->n_named = 1;
    return subjects;
}

/* "Log in and Recording until repair", "Log in for 2 min, and Recording until repair". */
static const char *say_named(const struct cs_weak_words *words, const struct cs_weak_row *row)
{
    const char *text = nullptr;
    const struct cs_weak_line *later = nullptr;
    for (size_t i = row->n_lines, said = 0; i-- > 0;) {
        const struct cs_weak_line *line = &row->lines[i];
        if (!line->is_named) {
            continue;
        }
        const char *name = CS_WEAK_SAY(words, CS_T_WEAK_IN_SENTENCE, {"name", line->service});
        const bool shares = later != nullptr && strcmp(later->how_long, line->how_long) == 0;
        const char *part = shares ? name
                                  : cs_arena_printf(words->arena, "%s %s", name, line->how_long);
        said = shares ? said : 0;
        const enum cs_fixed_text joint = said == 0   ? CS_T_AND_ALSO
                                         : said == 1 ? CS_T_AND_SECOND
                                                     : CS_T_WEAK_COMMA;
        text = text == nullptr ? part
                               : CS_WEAK_SAY(words, joint, {"first", part}, {"second", text});
        later = line;
        said++;
    }
    return text;
}

/* The named lines for tables. Neighbours with the same outage share one. */
static void merge_named(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    row->merged = CS_NEW_ARRAY(words->arena, struct cs_weak_line, row->n_named);
    struct cs_weak_line *last = nullptr;
    for (const struct cs_weak_line *it = row->lines; it < row->lines + row->n_lines; it++) {
        if (it->is_named && last != nullptr && (last->missed == it->missed || !it->has_limit) &&
            cs_same_text(last->outage, it->outage) && cs_same_text(last->downtime, it->downtime)) {
            last->service = CS_WEAK_SAY(words, CS_T_WEAK_COMMA, {"first", last->service},
                                        {"second", it->service});
            last->brief = CS_WEAK_SAY(words, CS_T_WEAK_OF_SERVICE, {"service", last->service},
                                      {"outage", last->outage});
        } else if (it->is_named) {
            last = &row->merged[row->n_merged++];
            *last = *it;
        }
    }
}

void cs_weak_add_effects(const struct cs_weak_words *words, struct cs_weak_row *row)
{
    size_t subjects = row->finding->n_steps == 1 ? add_single(words, row) : add_pair(words, row);
    size_t more = subjects - row->n_named;
    struct cs_text brief = {0};
    merge_named(words, row);
    for (size_t i = 0; i < row->n_merged; i++) { /* without a downtime, more lines are alike */
        const bool goes_on = i + 1 < row->n_merged &&
                             cs_same_text(row->merged[i].outage, row->merged[i + 1].outage);
        cs_text_printf(&brief, "%s%s", goes_on ? row->merged[i].service : row->merged[i].brief,
                       goes_on                 ? ", "
                       : i + 1 < row->n_merged ? "; "
                                               : "");
    }
    row->service = row->finding->outages->service->name;
    row->outage = row->lines->outage;
    row->downtime = row->lines->downtime;
    row->brief = cs_text_keep(words->arena, &brief);

    row->impact = CS_WEAK_SAY(words, more == 0 ? CS_T_WEAK_IMPACT : CS_T_WEAK_IMPACT_MORE,
                              {"list", say_named(words, row)},
                              {"count", cs_say_whole(words->arena, more)});
}
