/* study/batch.h: the one runner of independent jobs: repetitions, recommendations, weak points and
 * campaigns. The caller supplies the threads. Results are taken in the order of the jobs, so they
 * are the same with any number of threads. */
#ifndef CS_STUDY_BATCH_H
#define CS_STUDY_BATCH_H

#include "sim/base/arena.h"
#include "study/memo.h"

/* Jobs 0 … count - 1, as threads get them. */
struct cs_jobs {
    size_t count;
    const char *unit;                        /* for a progress display: "runs"; NULL: show none */
    void (*run)(void *context, size_t job);  /* on any thread */
    bool (*done)(void *context, size_t job); /* on the caller's, in order; false: no more */
    void *context;
    /* In place of `unit`: adds the progress line, once a job is done. `elapsed` is real time. */
    void (*describe)(void *context, cs_time elapsed, struct cs_text *line);
    bool is_even; /* they take equally long: a smaller window does */
};

/* Threads, progress and Ctrl-C: what a study needs from the operating system. */
struct cs_workers {
    unsigned threads; /* 0: one for each processor */
    /* The most jobs that have begun and are not yet done, at any time; at least 1. */
    size_t (*window)(const struct cs_workers *workers, size_t count, bool is_even);
    /* False when the user interrupted it. */
    bool (*run)(const struct cs_workers *workers, const struct cs_jobs *jobs);
    /* Tells which stage of a study of many batches begins, from 1. May be NULL. */
    void (*begin_stage)(unsigned stage, unsigned stages);
    struct cs_memo memo;
};

/* One job after the other on the calling thread, without progress. A job may use it for a batch of
 * its own. */
extern const struct cs_workers cs_serial_workers;

struct cs_batch {
    size_t count;
    const char *unit; /* as in cs_jobs */
    /* Does a job on any thread, and changes nothing that another job reads. Its result, which may
     * be NULL, lives in `arena` until `take` returns. */
    const void *(*run)(void *context, size_t job, struct cs_arena *arena);
    /* Takes the results on the caller's thread, in order. False: no further job is wanted. May be
     * NULL. */
    bool (*take)(void *context, size_t job, const void *result);
    void *context;
};

struct cs_batch_end {
    size_t taken;     /* the first so many jobs are complete */
    bool interrupted; /* by the user */
};

/* Memory depends on the number of threads, not of jobs. */
struct cs_batch_end cs_batch_run(const struct cs_workers *workers, const struct cs_batch *batch);

#endif
