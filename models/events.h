/* models/events.h: the Windows events that runs log. */
#ifndef CS_EVENTS_H
#define CS_EVENTS_H

#include <stddef.h>

struct cs_windows_event {
    int id;
    const char *channel, *meaning; /* ours, not Microsoft's text */
    const char *about; /* the kind of subject that "about" of an expectation can name; NULL: none */
};

/* By id. */
extern const struct cs_windows_event cs_windows_events[];
extern const size_t cs_windows_event_count;

/* NULL when no run logs such an event. */
const struct cs_windows_event *cs_windows_event(int id);

/* False for the known events that no model logs. */
bool cs_windows_event_is_simulated(int id);

#endif
