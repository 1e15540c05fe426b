/* Completes a drafted test: what all tests expect, and time limits from simulating the design. */
#include <stdlib.h>
#include <string.h>

#include "models/actions/hazards.h"
#include "scenarios/src/reader/load.h"
#include "scenarios/src/reader/save.h"
#include "sim/base/json_writer.h"
#include "study/repeat.h"
#include "study/suite/draft.h"

/* The time limit if no run recovers as the documentation promises, so that the test fails. */
#define USUAL_LIMIT (10 * CS_MINUTE)

/* A test that takes a slow run chooses it among so many of the repetitions that judge targets. */
constexpr int CANDIDATES = 50;

/* ---- What every test expects ---- */

static int count_roles(const struct cs_design *design)
{
    int count = 0;
    for (int g = 0; g < design->n_groups; g++) {
        count += cs_is_tested_role(&design->groups[g]);
    }
    return count;
}

static bool has_user_database(const struct cs_design *design)
{
    for (int i = 0; i < design->sql.n_databases; i++) {
        if (!design->sql.databases[i].is_system && !design->sql.databases[i].is_tempdb) {
            return true;
        }
    }
    return false;
}

static cJSON *expect_outage(struct cs_test_draft *draft, const char *kind, const char *name)
{
    return CS_EXPECT(draft, "{$:$,'outage':{'atMost':'0s'}}", kind, name);
}

/* Adds the expectations that all tests share. Returns the outage expectation of the main service;
 * NULL: there is none. */
static const cJSON *expect_services(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const struct cs_tested *tested = draft->tested;
    const bool has_users = tested->has_client[CS_CLIENT_LOG_IN];
    const cJSON *main = tested->service == nullptr
                            ? nullptr
                            : expect_outage(draft, tested->service_kind, tested->service);
    bool has_clients = false;
    for (int client = 0; client < CS_CLIENT_TYPES; client++) {
        const char *name = cs_client_types[client].name;
        has_clients = has_clients || tested->has_client[client];
        if (name != tested->service && tested->has_client[client]) {
            const cJSON *limit = expect_outage(draft, "client", name);
            main = draft->is_of_recorders && client == CS_CLIENT_RECORDING ? limit : main;
        }
    }
    const struct {
        const char *kind;
        bool is_there, has_limit;
    } everything[] = {{"client", has_clients, true},
                      {"component", design->n_components > 0, false},
                      {"group", count_roles(design) > 0, !has_users && count_roles(design) > 1},
                      {"database", !has_users && has_user_database(design), true}};
    for (size_t i = 0; i < CS_LEN(everything); i++) {
        if (everything[i].is_there && everything[i].has_limit) {
            (void)expect_outage(draft, everything[i].kind, "*");
        }
    }
    for (size_t i = 0; i < CS_LEN(everything); i++) {
        if (everything[i].is_there) {
            const bool is_database = strcmp(everything[i].kind, "database") == 0;
            CS_EXPECT(draft, "{$:'*','is':$,'atEnd':true}", everything[i].kind,
                      is_database ? "ONLINE" : "working");
        }
    }
    return main;
}

/* ---- The runs ---- */

/* By run and by element of "expect": the longest time among its subjects; CS_NEVER: a state was not
 * reached, or an outage didn't end. The runs of the seeds come first, and then any candidates. */
struct times {
    cs_time *list;
    size_t expectations;
    size_t runs; /* of the finished batches */
    /* The time of a pending event that leaves the run undecided. */
    cs_time pending[CS_TEST_RUNS + CANDIDATES];
};

static void take_times(void *context, size_t run, const struct cs_trace *trace,
                       const struct cs_judgement *judgement)
{
    enum { UNDECIDED = 4 }; /* the exit status */
    struct times *times = context;
    run += times->runs;
    for (size_t i = trace->count - 1; judgement->exit_status == UNDECIDED && i-- > 0 &&
                                      cs_same_text(trace->records[i].what, CS_NOTE_PENDING);) {
        const cs_time at = trace->records[i].value;
        times->pending[run] = at > times->pending[run] ? at : times->pending[run];
    }
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        const size_t place = it->id[0] == 'e' ? strtoul(it->id + 1, nullptr, 10) : 0; /* "e3-2" */
        const cs_time took = it->took < 0 || it->verdict == CS_VERDICT_UNDECIDED ? CS_NEVER
                                                                                 : it->took;
        if (place >= 1 && place <= times->expectations) {
            cs_time *longest = &times->list[run * times->expectations + place - 1];
            *longest = took > *longest ? took : *longest;
        }
    }
}

/* The JSON object that holds the expectation's time limit under *member; NULL: there is no
 * limit. */
static cJSON *holder_of(cJSON *expectation, const char **member)
{
    cJSON *outage = cJSON_GetObjectItemCaseSensitive(expectation, "outage");
    *member = outage != nullptr ? "atMost" : "within";
    return outage != nullptr                                  ? outage
           : cs_json_member(expectation, "within") != nullptr ? expectation
                                                              : nullptr;
}

static const char *text_of(struct cs_test_draft *draft, const struct cs_test_file *file,
                           bool is_trial)
{
    struct cs_text text = {0};
    cs_json_begin(&text, nullptr, "{");
    if (file->schema != nullptr) {
        cs_json_text(&text, "$schema", file->schema);
    }
    cs_json_text(&text, "title", draft->title);
    cs_json_text(&text, "description", draft->description);
    if (draft->cites != nullptr) {
        cs_json_begin(&text, "cites", "[");
        cs_json_text(&text, nullptr, draft->cites);
        cs_text_puts(&text, "]");
    }
    if (is_trial || file->path == nullptr) {
        cs_json_begin(&text, "design", file->design);
    } else {
        cs_json_text(&text, "design", file->path);
    }
    if (file->targets != nullptr && !is_trial) {
        cs_json_begin(&text, "targets", file->targets);
    } else if (is_trial || draft->is_without_targets) {
        cs_json_text(&text, "targets", "none");
    }
    cs_edit_order(draft->edit.root, "tags changes until replication actions expect");
    for (const cJSON *member = draft->edit.root->child; member != nullptr; member = member->next) {
        cs_value_save(member, member->string, &text);
    }
    cs_text_puts(&text, "}");
    return cs_text_keep(draft->edit.arena, &text);
}

static bool has_common_cause(const struct cs_scenario *scenario)
{
    bool has = false;
    for (const struct cs_action_spec *it = scenario->actions;
         it < scenario->actions + scenario->n_actions; it++) {
        has |= (it->flags & CS_O_ONE_COPY) == 0 && cs_takes_redundant_parts(scenario->design, it);
    }
    return has;
}

/* Runs the draft with the seeds 1, 2, 3 … and limits that can't be exceeded. */
static enum cs_test_end measure(struct cs_test_draft *draft, const struct cs_test_file *file,
                                const struct cs_workers *workers, struct times *times,
                                struct cs_text *why)
{
    struct cs_arena *arena = draft->edit.arena;
    for (cJSON *it = cs_edit_first(draft->edit.root, "expect"); it != nullptr; it = it->next) {
        const char *member = nullptr;
        cJSON *holder = holder_of(it, &member);
        if (holder != nullptr) {
            cs_edit_set(&draft->edit, holder, "$:$", member,
                        cs_draft_time(draft, draft->last + 2 * CS_TEST_AFTERWARDS));
        }
        times->expectations++;
    }
    times->list = CS_NEW_ARRAY(arena, cs_time, CS_LEN(times->pending) * times->expectations);
    const char *text = text_of(draft, file, true);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const struct cs_scenario *scenario = cs_scenario_read(arena, "", text, strlen(text), nullptr,
                                                          &diags);
    if (scenario == nullptr) {
        cs_text_puts(why, diags.kept[0].message);
        return CS_TEST_REFUSED;
    }
    draft->is_without_targets |= has_common_cause(scenario);
    struct cs_repetition runs = {
        .scenario = scenario,
        .options = {.seed = 1, .is_unexplained = true, .event_limit = CS_TEST_EVENTS},
        .count = CS_TEST_RUNS,
        .varies_seed = true,
        .scope = CS_JUDGE_SERVICES,
        .take = take_times,
        .context = times};
    bool is_interrupted = cs_repeat(workers, &runs).interrupted;
    times->runs = runs.count;
    if (draft->takes_slowest && !is_interrupted) {
        runs.count = CANDIDATES;
        runs.varies_seed = false;
        is_interrupted = cs_repeat(workers, &runs).interrupted;
        times->runs += runs.count;
    }
    return is_interrupted ? CS_TEST_INTERRUPTED : CS_TEST_WRITTEN;
}

/* ---- The limits ---- */

/* Adds the margin to the part of the time that isn't a fixed wait, and rounds up. */
static cs_time with_margin(cs_time longest, cs_time wait)
{
    const cs_time margin = (longest - (longest >= wait ? wait : 0)) * CS_TEST_MARGIN_PERCENT / 100;
    const cs_time limit = longest + (margin > CS_SECOND ? margin : CS_SECOND);
    const cs_time unit = limit <= 20 * CS_SECOND   ? CS_SECOND
                         : limit <= 2 * CS_MINUTE  ? 5 * CS_SECOND
                         : limit <= 10 * CS_MINUTE ? 10 * CS_SECOND
                                                   : CS_MINUTE;
    return (limit + unit - 1) / unit * unit;
}

/* The time limit of the expectation with index `place`; CS_NEVER: it gets none. Runs that break the
 * draft's promise are ignored, since a limit taken from them would let that behaviour pass. */
static cs_time limit_of(const struct cs_test_draft *draft, const struct times *times, size_t place,
                        bool is_promised)
{
    const bool may_wait = draft->promise == CS_PROMISE_AFTER_WAIT;
    cs_time longest = -1;
    bool is_broken = false;
    for (size_t run = 0; run < times->runs; run++) {
        const cs_time took = times->list[run * times->expectations + place];
        const bool is_good = took < (may_wait ? CS_NEVER : draft->wait);
        longest = is_good && took > longest ? took : longest;
        is_broken = is_broken || !is_good;
    }
    if (is_promised && draft->promise == CS_PROMISE_NO_OUTAGE) {
        return 0;
    }
    if (is_broken && !is_promised) {
        return CS_NEVER;
    }
    return longest < 0    ? USUAL_LIMIT + (may_wait ? draft->wait : 0)
           : longest == 0 ? 0
                          : with_margin(longest, draft->wait);
}

/* The replication of the slowest candidate; 0 without any. */
static int slowest_candidate(const struct times *times, size_t place)
{
    size_t slowest = CS_TEST_RUNS;
    for (size_t run = slowest + 1; run < times->runs; run++) {
        slowest = times->list[run * times->expectations + place] >
                          times->list[slowest * times->expectations + place]
                      ? run
                      : slowest;
    }
    return (int)slowest - CS_TEST_RUNS;
}

static bool is_of_clients(const cJSON *expectation, bool of_all)
{
    const cJSON *client = cs_json_member(expectation, "client");
    return client != nullptr && (strcmp(cs_text_at(client), "*") == 0) == of_all;
}

/* The limit for the outage of every client; CS_NEVER: there is none. */
static cs_time common_limit(const struct cs_test_draft *draft, const struct times *times)
{
    size_t place = 0;
    for (const cJSON *it = cs_edit_first(draft->edit.root, "expect"); it != nullptr;
         it = it->next) {
        if (is_of_clients(it, true)) {
            return limit_of(draft, times, place, false);
        }
        place++;
    }
    return CS_NEVER;
}

/* A client keeps a limit of its own only if that is much tighter than the common one. */
static bool adds_nothing(const cJSON *expectation, cs_time limit, cs_time common)
{
    if (cs_json_member(expectation, "atEnd") != nullptr) {
        return is_of_clients(expectation, true) && common == 0;
    }
    return is_of_clients(expectation, false) && common != CS_NEVER && limit >= common / 4 * 3;
}

static void set_limits(struct cs_test_draft *draft, const struct times *times, const cJSON *main)
{
    struct cs_edit *edit = &draft->edit;
    cJSON *list = cJSON_GetObjectItemCaseSensitive(edit->root, "expect"), *next = nullptr;
    const cs_time common = common_limit(draft, times);
    bool has_limit = false;
    int replication = 0;
    size_t place = 0;
    for (cJSON *it = list == nullptr ? nullptr : list->child; it != nullptr; it = next, place++) {
        const char *member = nullptr;
        cJSON *holder = holder_of(it, &member);
        const cs_time limit = limit_of(draft, times, place, it == main || holder == it);
        next = it->next;
        replication = it == main ? slowest_candidate(times, place) : replication;
        if ((holder != nullptr && limit == CS_NEVER) ||
            (it != main && adds_nothing(it, limit, common))) {
            cJSON_Delete(cJSON_DetachItemViaPointer(list, it));
        } else if (holder != nullptr && holder != it && limit == 0 &&
                   cs_json_member(it, "database") == nullptr) {
            cs_edit_remove(it, "outage");
            cs_edit_set(edit, it, "'is':'working','always':true");
        } else if (holder != nullptr) {
            cs_edit_set(edit, holder, "$:$", member,
                        cs_draft_time(draft, holder == it && limit == 0 ? CS_SECOND : limit));
            has_limit = has_limit || limit > 0;
        }
    }
    if (has_limit) {
        draft->description = CS_DRAFT_TEXT(
            draft, "%s Time limits are the longest of %zu simulated runs plus %d %%%s.",
            draft->description, times->runs, CS_TEST_MARGIN_PERCENT,
            replication > 0 ? ", and the test repeats a slow one" : "");
    }
    cs_edit_set(edit, edit->root, "'replication':#",
                has_limit && replication > 0 ? replication : CS_NONE);
}

enum cs_test_end cs_test_write(const struct cs_tested *tested, const struct cs_design_test *test,
                               const struct cs_test_file *file, const struct cs_workers *workers,
                               struct cs_text *out)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_test_draft draft = {.tested = tested, .design = tested->design};
    struct times times = {0};
    cs_edit_new(&draft.edit, arena);
    cs_draft_test(&draft, test);
    const cJSON *main = expect_services(&draft);
    if (test->kind <= CS_TEST_UNPAUSED) {
        cs_edit_set(&draft.edit, draft.edit.root, "'tags':['main']");
    }
    cs_edit_set(&draft.edit, draft.edit.root, "'until':$",
                cs_draft_time(&draft, draft.last + CS_TEST_AFTERWARDS));
    enum cs_test_end end = measure(&draft, file, workers, &times, out);
    cs_time latest = 0;
    for (size_t run = 0; run < times.runs; run++) {
        latest = times.pending[run] > latest ? times.pending[run] : latest;
    }
    if (end == CS_TEST_WRITTEN && latest > 0) {
        /* An outage is still to come, such as a failback at night, so the test lasts longer. */
        cs_edit_set(&draft.edit, draft.edit.root, "'until':$",
                    cs_draft_time(&draft, latest / CS_MINUTE * CS_MINUTE + CS_TEST_AFTERWARDS));
        times = (struct times){0};
        end = measure(&draft, file, workers, &times, out);
    }
    if (end == CS_TEST_WRITTEN) {
        set_limits(&draft, &times, main);
        cs_json_lay_out(out, text_of(&draft, file, false));
        cs_text_puts(out, "\n");
    }
    cs_edit_close(&draft.edit);
    cs_arena_free(arena);
    return end;
}
