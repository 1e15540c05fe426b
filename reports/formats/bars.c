/* A timeline of letters, for tickets: who was out, and when. */
#include <string.h>

#include "language/english/timeline.h"
#include "reports/formats/format.h"
#include "reports/run/clock.h"
#include "reports/run/summary.h"

enum { COLUMNS = 60, WIDEST_NAME = 40 };

struct bars {
    const struct cs_report *run;
    struct cs_summary_row *rows; /* of which `served` and `name` are set */
    size_t count;
    cs_time from, to; /* from the first action or outage to the end of the last outage, or later */
    unsigned names;   /* the columns of the widest name */
};

/* The column that a time falls into. */
static size_t column_of(const struct bars *bars, cs_time at)
{
    cs_time width = (bars->to - bars->from) / COLUMNS + 1;
    cs_time column = (at - bars->from) / width;
    return column < 0 ? 0 : column >= COLUMNS ? COLUMNS - 1 : (size_t)column;
}

static void measure(struct bars *bars)
{
    for (size_t i = 0; i < bars->count; i++) {
        const struct cs_served *served = bars->rows[i].served;
        const struct cs_outage *first = &served->outages[0];
        cs_time from = first->root != nullptr && first->root->t_us < first->from ? first->root->t_us
                                                                                 : first->from;
        cs_time to = served->outages[served->n_outages - 1].to;
        unsigned columns = cs_paper_columns(bars->rows[i].name);
        bars->from = bars->names == 0 || from < bars->from ? from : bars->from;
        bars->to = to > bars->to ? to : bars->to;
        bars->names = columns > bars->names ? columns : bars->names;
    }
    bars->names = bars->names > WIDEST_NAME ? WIDEST_NAME : bars->names;
}

static void put_name(const struct bars *bars, const char *name, struct cs_text *out)
{
    unsigned columns = cs_paper_columns(name);
    cs_paper_clean(out, name);
    cs_text_printf(out, "%*s", columns < bars->names ? (int)(bars->names - columns) + 2 : 2, "");
}

/* "0:00                 2:44": when it begins and ends. */
static void put_head(const struct bars *bars, cs_time zero, struct cs_text *out)
{
    const char *from = cs_summary_clock(bars->run->story, zero, bars->from);
    const char *to = cs_summary_clock(bars->run->story, zero, bars->to);
    put_name(bars, "", out);
    cs_text_printf(out, "%s%*s\n", from, COLUMNS - (int)strlen(from), to);
}

static void put_bar(const struct bars *bars, const struct cs_summary_row *row, struct cs_text *out)
{
    const struct cs_served *served = row->served;
    char bar[COLUMNS + 1];
    memset(bar, '.', COLUMNS);
    bar[COLUMNS] = '\0';
    for (size_t i = 0; i < served->n_outages; i++) {
        size_t first = column_of(bars, served->outages[i].from);
        size_t last = column_of(bars, served->outages[i].to);
        memset(bar + first, '#', last - first + 1);
    }
    put_name(bars, row->name, out);
    cs_text_printf(out, "%s  ", bar);
    cs_story_short_span(bars->run->story, served->total, out);
    cs_text_puts(out, "\n");
}

static struct bars bars_of(const struct cs_report *run)
{
    const struct cs_story *story = run->story;
    const struct cs_services_in_use used = cs_services_in_use(story, run->outages);
    const struct cs_summary_services services = cs_summary_services(run);
    struct bars bars = {.run = run};
    bars.rows = CS_NEW_ARRAY(story->arena, struct cs_summary_row, used.count + services.n_main + 1);
    for (size_t i = 0; i < used.count; i++) {
        const struct cs_served *served = used.list[i].served;
        if (served->n_outages > 0) {
            bars.rows[bars.count++] = (struct cs_summary_row){
                .name = cs_service_name(story->arena, story->language, served->told->id),
                .served = served};
        }
    }
    for (size_t i = 0; i < services.n_main; i++) {
        if (services.rows[i].harm != nullptr && cs_harm_is_outage(services.rows[i].harm)) {
            bars.rows[bars.count++] = services.rows[i];
        }
    }
    measure(&bars);
    return bars;
}

bool cs_text_bars(const struct cs_report *run, const struct cs_report *whole, struct cs_text *out)
{
    struct bars bars = bars_of(run);
    if (bars.names == 0) {
        return false;
    }
    for (size_t i = 0; i <= whole->n_others; i++) { /* what is longer looks longer */
        const struct bars other = bars_of(i == 0 ? whole : whole->others[i - 1]);
        cs_time length = other.to - other.from;
        bars.to = bars.to - bars.from < length ? bars.from + length : bars.to;
    }
    put_head(&bars, cs_clock_of(whole)->zero, out);
    for (size_t i = 0; i < bars.count; i++) {
        put_bar(&bars, &bars.rows[i], out);
    }
    cs_text_printf(out, "%s\n", run->story->language->texts[CS_T_BARS_KEY]);
    return true;
}
