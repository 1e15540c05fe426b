/* Declares a scenario once, and continues that head for each replication. */
#include "study/replications.h"

#include <string.h>

struct cs_replications cs_replications_of(struct cs_arena *arena,
                                          const struct cs_scenario *scenario,
                                          struct cs_run_options options)
{
    struct cs_trace *head = cs_trace_new(arena);
    head->without_digests = true;
    options.replication = 0;
    options.is_unexplained = true;
    options.eager = false;
    options.sink = cs_trace_add;
    options.sink_argument = head;
    options.declared = cs_run_declare(arena, scenario, &options);
    return (struct cs_replications){scenario, options, head};
}

/* The records that all replications begin with. */
static struct cs_trace *declared_trace(struct cs_arena *arena,
                                       const struct cs_replications *replications)
{
    struct cs_trace declared = *replications->head;
    declared.count = (size_t)replications->options.declared;
    return cs_trace_continue(arena, &declared);
}

static const struct cs_trace *
run_into(struct cs_trace *trace, const struct cs_replications *replications, uint32_t replication)
{
    struct cs_run_options options = replications->options;
    options.replication = replication;
    options.sink_argument = trace;
    (void)cs_run(trace->arena, replications->scenario, &options, nullptr);
    return trace;
}

const struct cs_trace *cs_replication_trace(struct cs_arena *arena,
                                            const struct cs_replications *replications,
                                            uint32_t replication)
{
    return run_into(declared_trace(arena, replications), replications, replication);
}

/* Whether an expectation is about the state of a recording server during the run, or about a rule.
 */
static bool expects_of_recorders(const struct cs_scenario *scenario)
{
    static const char prefix[] = "component/";
    const struct cs_design *design = scenario->design;
    for (int i = 0; i < scenario->n_expectations; i++) {
        const struct cs_expectation *it = &scenario->expectations[i];
        const bool is_of_component = strncmp(it->subject, prefix, strlen(prefix)) == 0 &&
                                     strcmp(it->form, "at-end") != 0;
        for (int c = 0; is_of_component && c < design->n_components; c++) {
            const struct cs_component *component = &design->components[c];
            if (component->type == CS_C_RECORDING_SERVER &&
                strstr(it->subject, component->name) != nullptr) {
                return true;
            }
        }
        if (strcmp(it->form, "verdict") == 0) {
            return true;
        }
    }
    return false;
}

static bool has_video_target(const struct cs_scenario *scenario)
{
    for (int i = 0; i < scenario->n_expectations; i++) {
        const struct cs_expectation *it = &scenario->expectations[i];
        if (strcmp(it->form, "target-outage") == 0 &&
            cs_client_of(it->subject) == CS_CLIENT_VIDEO) {
            return true;
        }
    }
    return false;
}

struct cs_replicator {
    struct cs_arena *arena, *of_run;
    struct cs_replications replications; /* their options have the world */
    struct cs_trace *declared;           /* with room for the records of a run */
    struct cs_oracle *oracle;
};

struct cs_replicator *cs_replicator_new(const struct cs_replications *replications,
                                        enum cs_judging scope)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_replicator *it = CS_NEW(arena, struct cs_replicator);
    *it = (struct cs_replicator){.arena = arena,
                                 .replications = *replications,
                                 .declared = declared_trace(arena, replications),
                                 .oracle = cs_oracle_new(replications->head, scope)};
    it->replications.options.skips_reconnects = scope != CS_JUDGE_ALL &&
                                                !expects_of_recorders(replications->scenario);
    it->replications.options.watches_cameras |= has_video_target(replications->scenario);
    it->replications.options.world = cs_run_world(arena, replications->scenario,
                                                  &replications->options);
    return it;
}

void cs_replicator_free(struct cs_replicator *replicator)
{
    if (replicator != nullptr) {
        cs_oracle_free(replicator->oracle);
        cs_arena_free(replicator->of_run);
        cs_arena_free(replicator->arena);
    }
}

struct cs_replication cs_replicate(struct cs_replicator *replicator, uint64_t seed,
                                   uint32_t replication)
{
    cs_arena_free(replicator->of_run);
    replicator->of_run = cs_arena_new(CS_MEMORY_MOST);
    replicator->replications.options.seed = seed;
    const struct cs_trace *trace = run_into(
        cs_trace_resume(replicator->of_run, replicator->declared), &replicator->replications,
        replication);
    return (struct cs_replication){trace, cs_oracle_judge_rest(replicator->oracle, trace)};
}

size_t cs_replication_records(const struct cs_trace *trace)
{
    size_t count = 0;
    for (size_t i = 0; i < trace->count; i++) {
        count += trace->records[i].kind != CS_KIND_BLOCKER;
    }
    return count;
}
