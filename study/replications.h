/* study/replications.h: traces of one scenario with other random numbers. What is the same in all
 * of them is made once. */
#ifndef CS_STUDY_REPLICATIONS_H
#define CS_STUDY_REPLICATIONS_H

#include "models/run.h"
#include "oracle/oracle.h"

struct cs_replications {
    const struct cs_scenario *scenario;
    struct cs_run_options options;
    const struct cs_trace *head; /* the records of cs_run_declare, of replication 0 */
};

/* Declares the scenario in `arena`. The replication and the sink of `options` are ignored. */
struct cs_replications cs_replications_of(struct cs_arena *arena,
                                          const struct cs_scenario *scenario,
                                          struct cs_run_options options);

/* Runs one of them, on any thread. The trace has no digests. It is `arena`'s, but shares texts with
 * the head, which must outlive it. */
const struct cs_trace *cs_replication_trace(struct cs_arena *arena,
                                            const struct cs_replications *replications,
                                            uint32_t replication);

/* Makes and judges replications on one thread, and reuses its world, trace and oracle for each. The
 * replications must outlive it. Unless all is judged, or an expectation needs them, the traces lack
 * the reconnections of recording servers. */
struct cs_replicator;
struct cs_replicator *cs_replicator_new(const struct cs_replications *replications,
                                        enum cs_judging scope);
void cs_replicator_free(struct cs_replicator *replicator); /* NULL is allowed */

/* Both live until the replicator is used again. */
struct cs_replication {
    const struct cs_trace *trace;         /* without digests; its arena may be used until then */
    const struct cs_judgement *judgement; /* as of cs_oracle_judge_rest */
};

struct cs_replication cs_replicate(struct cs_replicator *replicator, uint64_t seed,
                                   uint32_t replication);

/* About how many records a replication of this run has: it leaves out the blockers. */
size_t cs_replication_records(const struct cs_trace *trace);

#endif
