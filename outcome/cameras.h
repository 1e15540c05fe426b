/* outcome/cameras.h: the cameras of recording servers, and the video that they lose. */
#ifndef CS_OUTCOME_CAMERAS_H
#define CS_OUTCOME_CAMERAS_H

#include "outcome/outages.h"

/* Of a recording server: the number of its cameras, and the video that each holds; 0: not given. */
int64_t cs_cameras_of(const struct cs_story *story, const char *component);
cs_time cs_edge_storage_of(const struct cs_story *story, const char *component);

/* Those of the recordings that `chosen` marks by place in `outages`; NULL: of all. */
int64_t cs_count_cameras(const struct cs_story *story, const struct cs_outages *outages,
                         const bool *chosen);

/* Whether they lose power by this fault, which may be NULL: with the only site. Of several, none
 * has the cameras (X238). */
bool cs_stops_cameras(const struct cs_story *story, const struct cs_record *root);

/* The part of a gap in recording that Edge Storage does not hold. */
cs_time cs_video_lost(const struct cs_story *story, const struct cs_served *recording,
                      const struct cs_outage *gap);

/* Whether the gap began with a failure of the video storage that isn't repaired by the end, and the
 * recordings on it have no second copy. */
bool cs_loses_recordings(const struct cs_story *story, const struct cs_served *recording,
                         const struct cs_outage *gap);

#endif
