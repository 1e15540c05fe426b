#include "cli/test/failed.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/outputs.h"
#include "cli/system/os.h"

/* The file has a line for each test case: its name as it is printed, then for each option that
 * decides what fails a tab and its value, 0 if it was not given. */
static const char folder[] = ".clustersim";
static const char file[] = ".clustersim/failed";
static const char ignore[] = ".clustersim/.gitignore"; /* git leaves the folder alone */

enum { SEEDS, REPEAT, GOLDEN, STRICT_MODE, MAX_TIME, MAX_EVENTS, OPTIONS };
static const struct {
    const char *name;
    uint64_t most; /* 1: it takes no value */
} options[OPTIONS] = {{"seeds", 10000}, {"repeat", 1000},          {"require-golden", 1},
                      {"strict", 1},    {"max-time", CS_TIME_MAX}, {"max-events", 1ULL << 40}};

struct names {
    const char **list;
    size_t count;
};

/* Compares lines by their names. */
static int by_text(const void *a, const void *b)
{
    const char *x = *(const char *const *)a;
    const char *y = *(const char *const *)b;
    size_t of_x = strcspn(x, "\t");
    size_t of_y = strcspn(y, "\t");
    int order = memcmp(x, y, of_x < of_y ? of_x : of_y);
    return order != 0 ? order : (of_x > of_y) - (of_x < of_y);
}

static void sort(struct names *names)
{
    if (names->count > 0) {
        qsort(names->list, names->count, sizeof *names->list, by_text);
    }
}

/* The line with this name; NULL: there is none. */
static const char *line_of(const struct names *names, const char *name)
{
    const char *const *found = names->count == 0 ? nullptr
                                                 : bsearch(&name, names->list, names->count,
                                                           sizeof *names->list, by_text);
    return found == nullptr ? nullptr : *found;
}

/* Names differ as they are printed (cs_plan_sort), and then have no end of line. */
static const char *printed(struct cs_arena *arena, const char *name)
{
    struct cs_text clean = {0};
    cs_text_puts(&clean, "");
    cs_paper_clean(&clean, name);
    return cs_text_keep(arena, &clean);
}

static struct names read_names(struct cs_arena *arena)
{
    struct cs_text text = {0};
    struct cs_text why = {0};
    struct names names = {0};
    if (cs_os_type(file) == CS_OS_FILE && cs_os_read(file, &text, &why) && text.length > 0) {
        names.list = CS_NEW_ARRAY(arena, const char *, text.length);
        for (const char *at = text.bytes; *at != '\0';) {
            size_t length = strcspn(at, "\n");
            names.list[names.count++] = cs_arena_text(arena, at, length);
            at += length + (at[length] == '\n');
        }
    }
    cs_text_free(&text);
    cs_text_free(&why);
    sort(&names);
    return names;
}

/* Takes the options of a line where they ask for more than `values` do. */
static void read_options(const char *line, uint64_t values[OPTIONS])
{
    const char *tab = strchr(line, '\t');
    for (int i = 0; i < OPTIONS && tab != nullptr; i++, tab = strchr(tab + 1, '\t')) {
        uint64_t value = strtoull(tab + 1, nullptr, 10);
        bool is_more = i >= MAX_TIME ? value < values[i] : value > values[i];
        if (value > 0 && value <= options[i].most && (values[i] == 0 || is_more)) {
            values[i] = value;
        }
    }
}

static void add_options(struct cs_text *out, const struct cs_case_rules *rules)
{
    const uint64_t values[OPTIONS] = {rules->seeds,
                                      rules->repeat > 1 ? rules->repeat : 0,
                                      rules->require_golden,
                                      rules->strict,
                                      (uint64_t)rules->max_time,
                                      rules->max_events == CS_TEST_EVENTS ? 0 : rules->max_events};
    for (int i = 0; i < OPTIONS; i++) {
        cs_text_printf(out, "\t%" PRIu64, values[i]);
    }
}

/* Adds the options to the rules, unless the command line has them. Returns them as words. */
static const char *take_over(const struct cs_args *args, uint64_t values[OPTIONS],
                             struct cs_case_rules *rules)
{
    struct cs_text words = {0};
    char time[32];
    for (int i = 0; i < OPTIONS; i++) {
        values[i] = cs_args_has(args, options[i].name) ? 0 : values[i];
        if (values[i] > 0) {
            cs_text_printf(&words, " --%s", options[i].name);
        }
        if (values[i] > 0 && i == MAX_TIME) {
            cs_add_word(&words, cs_duration_text((cs_time)values[i], time, sizeof time));
        } else if (values[i] > 0 && options[i].most > 1) {
            cs_text_printf(&words, " %" PRIu64, values[i]);
        }
    }
    rules->seeds = values[SEEDS] > 0 ? values[SEEDS] : rules->seeds;
    rules->repeat = values[REPEAT] > 0 ? values[REPEAT] : rules->repeat;
    rules->require_golden = rules->require_golden || values[GOLDEN] > 0;
    rules->strict = rules->strict || values[STRICT_MODE] > 0;
    rules->max_time = values[MAX_TIME] > 0 ? (cs_time)values[MAX_TIME] : rules->max_time;
    rules->max_events = values[MAX_EVENTS] > 0 ? values[MAX_EVENTS] : rules->max_events;
    return cs_text_keep(args->arena, &words);
}

/* A test case that failed with --seeds, for example, may well pass without. */
static void repeat_options(const struct cs_args *args, struct cs_plan *plan,
                           uint64_t values[OPTIONS], struct cs_case_rules *rules,
                           struct cs_text *note)
{
    if (rules->update && values[SEEDS] > 0) {
        cs_text_printf(note, "%s--update does not repeat the %" PRIu64 " random seeds of last time",
                       note->length > 0 ? "\n" : "", values[SEEDS]);
        values[SEEDS] = 0;
    }
    const char *words = take_over(args, values, rules);
    if (words[0] != '\0') {
        rules->options = cs_arena_printf(args->arena, "%s%s", rules->options, words);
        cs_text_printf(note, "%srunning with%s, as last time", note->length > 0 ? "\n" : "", words);
    }
    if (values[SEEDS] > 0) {
        cs_plan_drop_seeds(plan);
    }
}

void cs_failed_choose(const struct cs_args *args, struct cs_plan *plan, struct cs_case_rules *rules,
                      struct cs_text *note)
{
    uint64_t values[OPTIONS] = {0};
    struct names failed = read_names(plan->arena);
    struct cs_planned *kept = CS_NEW_ARRAY(plan->arena, struct cs_planned, plan->count + 1);
    size_t count = 0;
    for (size_t i = 0; i < plan->count; i++) {
        const char *group = plan->cases[i].group; /* its name with --seeds */
        const char *line = line_of(&failed, printed(plan->arena, plan->cases[i].name));
        line = line != nullptr || group == nullptr ? line
                                                   : line_of(&failed, printed(plan->arena, group));
        if (line != nullptr) {
            read_options(line, values);
            kept[count++] = plan->cases[i];
        }
    }
    if (count > 0) {
        plan->cases = kept;
        plan->count = count;
        repeat_options(args, plan, values, rules, note);
    } else if (plan->count > 0) {
        cs_text_printf(note, "%sno test case failed last time: running all %zu",
                       note->length > 0 ? "\n" : "", plan->count);
    }
}

static void write_names(const struct cs_text *text)
{
    static const char all[] = "*\n";
    struct cs_text why = {0};
    bool good = cs_os_make_folder(folder, &why) &&
                (cs_os_type(ignore) == CS_OS_FILE ||
                 cs_output_now(CS_OUTPUT_WORKING, ignore, all, strlen(all), &why)) &&
                cs_output_now(CS_OUTPUT_WORKING, file, text->bytes, text->length, &why);
    (void)good; /* a folder that is read only remembers nothing */
    cs_text_free(&why);
}

void cs_failed_keep(struct cs_arena *arena, const struct cs_suite *suite,
                    const struct cs_case_rules *rules)
{
    struct names old = read_names(arena);
    struct names ran = {.list = CS_NEW_ARRAY(arena, const char *, suite->count + 1)};
    struct cs_text text = {0};
    cs_text_puts(&text, "");
    for (size_t i = 0; i < suite->count; i++) {
        const struct cs_suite_case *test = &suite->cases[i];
        if (test->outcome != CS_OUTCOME_SKIPPED) {
            ran.list[ran.count++] = printed(arena, test->name);
        }
        if (test->outcome != CS_OUTCOME_SKIPPED && test->outcome != CS_OUTCOME_PASSED) {
            cs_text_puts(&text, ran.list[ran.count - 1]);
            add_options(&text, rules);
            cs_text_puts(&text, "\n");
        }
    }
    sort(&ran);
    for (size_t i = 0; i < old.count; i++) {
        if (line_of(&ran, old.list[i]) == nullptr) {
            cs_text_printf(&text, "%s\n", old.list[i]);
        }
    }
    if (text.length > 0 || old.count > 0) {
        write_names(&text);
    }
    cs_text_free(&text);
}
