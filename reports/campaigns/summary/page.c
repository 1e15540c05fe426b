#include "reports/campaigns/summary/page.h"

#include <math.h>

#include "reports/campaigns/pictures.h"

void cs_summary_section(struct cs_document *document, const char *id, const char *title,
                        const char *note)
{
    cs_doc_section_named(document, id, title);
    cs_doc_set_more(document, note);
}

struct cs_downtime_scale cs_downtime_scale_to(struct cs_arena *arena, double most_us)
{
    enum { TICKS = 8 };
    struct cs_gauge_tick *ticks = CS_NEW_ARRAY(arena, struct cs_gauge_tick, TICKS);
    double clean = most_us > 1000 ? fmin(most_us, CS_LONGEST_US) : 1000;
    double step = cs_round_step(clean * 3 / 2); /* four at most: there is little room */
    struct cs_downtime_scale scale = {ceil(clean / step) * step, ticks, 0};
    for (; scale.count < TICKS && (double)scale.count * step <= scale.end * 1.0001; scale.count++) {
        double at = (double)scale.count * step;
        ticks[scale.count] = (struct cs_gauge_tick){at / scale.end,
                                                    at > 0 ? cs_say_span(arena, at) : "0"};
    }
    return scale;
}

double cs_downtime_place(const struct cs_downtime_scale *scale, double us)
{
    return us > 0 ? fmin(us / scale->end, 1) : 0;
}

void cs_tell_bar(struct cs_document *document, const char *text, double part, enum cs_ink ink)
{
    const double most = 0.5; /* of the column: the text stands behind the bar */
    const struct cs_gauge gauge = {
        .kind = CS_GAUGE_BAR, .at = part > 0 ? fmin(part, 1) * most : 0, .target = -1};
    cs_doc_add(document, text, ink, 0);
    cs_doc_set_gauge(document, &gauge);
}
