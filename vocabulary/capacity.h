/* The notes that a trace has about the video on standbys, if its design has bit rates. Their
 * subject is the recording of the replaced server, and their object the standby. */
#ifndef CS_VOCABULARY_CAPACITY_H
#define CS_VOCABULARY_CAPACITY_H

/* value = the cameras that it records. If those are not all, from = the standby or the fault domain
 * whose capacity limits them. */
#define CS_NOTE_TAKEN_OVER "cameras taken over"

/* When a takeover begins and ends: value = the bytes that the standby holds of this recording. */
#define CS_NOTE_VIDEO_HELD "video held"

/* value = 0: the standby is cut off from the cameras, and writes nothing; 1: that is over. */
#define CS_NOTE_VIDEO_ARRIVES "video arrives"

/* When a takeover ends: value = the bytes of a disk that would have lost nothing during it. */
#define CS_NOTE_DISK_NEEDED "disk needed"

/* From the first to the second, the standby overwrites the oldest video of this recording. value of
 * the first = microseconds of video that it loses a second; it is repeated when that changes. */
#define CS_NOTE_STANDBY_FULL    "standby full"
#define CS_NOTE_OVERWRITING_END "overwriting ends"

/* The standby's video storage has failed. value = microseconds of video. */
#define CS_NOTE_VIDEO_DESTROYED "video destroyed"

/* The recording server is back. value = microseconds until the end, if the merge moves at once. */
#define CS_NOTE_MERGE_BEGIN "merge begins"
/* value = bits a second from now on; 0: it stands still. */
#define CS_NOTE_MERGE_RATE "merge rate"
/* value = the bytes that move in this instant, because nothing limits the merge. */
#define CS_NOTE_MERGE_END "merge ends"

/* Flags that a trace sets. A recording server has no bit rate, although sizes depend on it; of a
 * database: such a server shares the link of its replica. The live video of a recording server
 * doesn't fit its link. */
#define CS_SET_LACKS_BIT_RATE "LacksBitRate"
#define CS_SET_EXCEEDS_LINK   "ExceedsLink"

/* Why a target can't be met for certain. */
#define CS_OPEN_BIT_RATE "a recording server has no bit rate"
#define CS_OPEN_LINK     "live video does not fit its link"

#endif
