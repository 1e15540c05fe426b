/* sim/trace/trace.h: a whole trace in memory, its canonical bytes, and its two digests. */
#ifndef CS_TRACE_H
#define CS_TRACE_H

#include <stdio.h>

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/trace/record.h"

/* Two digests, kept while records go by: of all bytes (equal whenever a run is repeated), and of
 * the story (states, owners, quorum, faults … without seq and cause: changes only when the
 * behaviour does). EAGER records count in neither. */
struct cs_digests {
    uint64_t bytes;
    uint64_t story;
};

void cs_digests_init(struct cs_digests *digests);
void cs_digests_add(struct cs_digests *digests, const struct cs_record *record);

/* The digest of bytes that follow what had `digest`; 0 at first. It finds accidents, not malice. */
uint64_t cs_digest_bytes(uint64_t digest, const char *bytes, size_t length);

/* The canonical line of a record, newline included, NUL-terminated, in `buffer` of `size` bytes.
 * Keys in the order seq t_us kind cause subject object from to what rule value; absent fields are
 * absent; no blanks; strings escaped as JSON demands and no more. Returns the length without the
 * NUL, as snprintf does: a result of `size` or more means that it did not fit. */
size_t cs_record_line(const struct cs_record *record, char *buffer, size_t size);

struct cs_eager_record {
    size_t after; /* count of the numbered records before it */
    struct cs_record record;
};

/* The heartbeats, polls and renewals of an eager run. They are kept apart from the numbered records
 * and only written out again, so that they can't change a verdict or a report. */
struct cs_eager_records {
    struct cs_eager_record *list;
    size_t count;
};

/* The numbered records one after the other, all texts owned by the arena they were collected in. */
struct cs_trace {
    struct cs_arena *arena;
    struct cs_record *records;
    size_t count;
    size_t room;
    struct cs_eager_records eager;
    struct cs_digests digests;
    bool without_digests; /* set before the first record: nobody will ask for them */
    struct cs_names *names; /* equal texts are stored once: compare them by pointer */
    /* Of a continued trace: its first `inherited` records are copies of these declarations. */
    const struct cs_record *origin;
    size_t inherited;
};

/* An empty trace whose memory is `arena`'s. */
struct cs_trace *cs_trace_new(struct cs_arena *arena);

/* Makes room for so many records in all, which are at least as many as it has. */
void cs_trace_reserve(struct cs_trace *trace, size_t room);

/* A trace that begins with the records of `head`, which only declare, and shares their texts.
 * `head` must outlive it and must not grow any more; it is only read, so several threads may
 * continue it. */
struct cs_trace *cs_trace_continue(struct cs_arena *arena, const struct cs_trace *head);

/* The same without a copy: the new records and texts go into `base`, which
 * cs_trace_continue has made. So the trace holds only until `base` is resumed again. */
struct cs_trace *cs_trace_resume(struct cs_arena *arena, struct cs_trace *base);

/* A sink (argument: struct cs_trace *) that keeps a copy of each record. */
void cs_trace_add(void *trace, const struct cs_record *record);

/* Adds the canonical bytes of the trace to `out`, with the eager records in their places. */
void cs_trace_text(const struct cs_trace *trace, struct cs_text *out);

/* The record numbered `seq`; NULL when there is none. */
const struct cs_record *cs_trace_find(const struct cs_trace *trace, uint64_t seq);

/* Whether `import` made the trace from the logs of a real cluster: its second record is a `source`.
 * Such a trace has gaps, and nothing in it is simulated. */
bool cs_trace_is_imported(const struct cs_trace *trace);

/* Whether the trace is of a real cluster: imported, or made by hand. A trace made by hand has the
 * seed 0x0 or a measured StartOfDay, and none of the default and assumed values that every run
 * declares. */
bool cs_trace_is_real(const struct cs_trace *trace);

/* What was wrong with a trace that was read. */
struct cs_trace_error {
    size_t line;     /* 1, 2, 3 …; 0: the file as a whole */
    size_t column;   /* in bytes, from 1; 0: the line as a whole */
    char text[200];  /* one sentence without the place */
};

/* Reads JSON Lines of `length` bytes strictly: canonical or not, but every line one object with
 * known keys, none twice, no field missing for its kind, seq without a gap, time never going back,
 * causes before effects, valid UTF-8, first line run.begin with a version that we know, last line
 * run.end, nothing after it. Returns NULL and fills `error` at the first violation. */
[[nodiscard]] struct cs_trace *cs_trace_read(struct cs_arena *arena, const char *bytes,
                                             size_t length, struct cs_trace_error *error);

#endif
