/* Prints the lines of a timeline one instant after the other, and waits between them. */
#include "cli/run/pace.h"

#include "cli/system/os.h"
#include "reports/story/timeline.h"

struct watch {
    const struct cs_timeline *timeline;
    struct cs_paper paper;
    struct cs_text text;
    size_t next;
    uint64_t factor_ppm; /* simulated microseconds in a million of real ones */
    int status;
};

/* Prints the lines of the present instant; says how long to wait for the next ones. */
static cs_time watch_step(void *argument)
{
    struct watch *watch = argument;
    const struct cs_timeline *timeline = watch->timeline;
    if (watch->next >= timeline->count) {
        return -1;
    }
    cs_time now = timeline->lines[watch->next].record->t_us;
    size_t first = watch->next;
    while (watch->next < timeline->count && timeline->lines[watch->next].record->t_us == now) {
        watch->next++;
    }
    watch->text.length = 0;
    cs_timeline_print(&watch->paper, timeline, first, watch->next);
    watch->status = cs_put(&watch->text, watch->status);
    if (watch->status != CS_EXIT_HELD || watch->next >= timeline->count) {
        return -1;
    }
    cs_time wait = timeline->lines[watch->next].record->t_us - now;
    __extension__ typedef unsigned __int128 wide;
    return (cs_time)((wide)(uint64_t)wait * 1000000U / watch->factor_ppm);
}

bool cs_pace_read(const char *text, uint64_t *ppm)
{
    uint64_t scale = 1000000;
    bool fraction = false;
    bool any = false;
    *ppm = 0;
    for (; *text != '\0'; text++) {
        if (*text == '.' && !fraction) {
            fraction = true;
            continue;
        }
        if (*text < '0' || *text > '9' || *ppm > 1000000000000U || (fraction && scale == 1)) {
            return false;
        }
        any = true;
        if (fraction) {
            scale /= 10;
            *ppm += (uint64_t)(*text - '0') * scale;
        } else {
            *ppm = *ppm * 10 + (uint64_t)(*text - '0') * scale;
        }
    }
    return any && *ppm >= 1000 && *ppm <= 1000000000000U;
}

int cs_pace_print(const struct cs_args *args, const struct cs_trace *trace, uint64_t factor_ppm)
{
    struct watch watch = {.factor_ppm = factor_ppm};
    if (!cs_paper_for(args, &watch.text, &watch.paper)) {
        return CS_EXIT_USAGE;
    }
    const struct cs_story *story = cs_story_new(trace->arena, trace);
    watch.timeline = cs_timeline_make(story, cs_detail_of(args) == CS_DETAIL_ALL);
    if (!cs_os_pace(watch_step, &watch)) {
        watch.text.length = 0;
        cs_text_puts(&watch.text, "(interrupted: the timeline is incomplete)\n");
        (void)cs_put(&watch.text, CS_EXIT_HELD);
        watch.status = CS_EXIT_INTERRUPTED;
    }
    cs_text_free(&watch.text);
    return watch.status;
}
