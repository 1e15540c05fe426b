/* A timeline of letters, for tickets: who was out, and when. */
#include <string.h>

#include "reports/document/clock.h"
#include "reports/document/summary.h"
#include "reports/formats/format.h"

enum { COLUMNS = 60, WIDEST_NAME = 40 };

struct bars {
    const struct cs_report *run;
    enum cs_served_kind kind;
    cs_time from, to; /* from the first deed or outage to the end of the last outage, or later */
    unsigned names;   /* the columns of the widest name */
};

static bool is_shown(const struct bars *bars, const struct cs_served *served)
{
    return served->kind == bars->kind && served->n_outages > 0 && !served->told->is_core_group;
}

static const char *name_of(const struct bars *bars, const struct cs_served *served)
{
    return cs_service_name(bars->run->story->arena, bars->run->story->language, served->told->id);
}

/* The column that a time falls into. */
static size_t column_of(const struct bars *bars, cs_time at)
{
    cs_time width = (bars->to - bars->from) / COLUMNS + 1;
    cs_time column = (at - bars->from) / width;
    return column < 0 ? 0 : column >= COLUMNS ? COLUMNS - 1 : (size_t)column;
}

static void measure(struct bars *bars)
{
    const struct cs_outages *outages = bars->run->outages;
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        if (!is_shown(bars, served)) {
            continue;
        }
        const struct cs_outage *first = &served->outages[0];
        cs_time from = first->root != NULL && first->root->t_us < first->from ? first->root->t_us
                                                                              : first->from;
        cs_time to = served->outages[served->n_outages - 1].to;
        unsigned columns = cs_paper_columns(name_of(bars, served));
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

static void put_bar(const struct bars *bars, const struct cs_served *served, struct cs_text *out)
{
    char bar[COLUMNS + 1];
    memset(bar, '.', COLUMNS);
    bar[COLUMNS] = '\0';
    for (size_t i = 0; i < served->n_outages; i++) {
        size_t first = column_of(bars, served->outages[i].from);
        size_t last = column_of(bars, served->outages[i].to);
        memset(bar + first, '#', last - first + 1);
    }
    put_name(bars, name_of(bars, served), out);
    cs_text_printf(out, "%s  ", bar);
    cs_story_short_span(bars->run->story, served->total, out);
    cs_text_puts(out, "\n");
}

static struct bars bars_of(const struct cs_report *run)
{
    struct bars bars = {.run = run,
                        .kind = cs_doc_has_people(run) ? CS_SERVED_CLIENT : CS_SERVED_ROLE};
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
    for (size_t i = 0; i < run->outages->count; i++) {
        if (is_shown(&bars, &run->outages->served[i])) {
            put_bar(&bars, &run->outages->served[i], out);
        }
    }
    cs_text_printf(out, "%s\n", run->story->language->texts[CS_T_BARS_KEY]);
    return true;
}
