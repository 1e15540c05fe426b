#include "scenarios/src/reader/scenario.h"

#include <stdckdint.h>
#include <string.h>

#include "scenarios/src/reader/dates.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/override.h"

bool cs_seed_read(const char *text, uint64_t *seed)
{
    bool is_hex = text[0] == '0' && (text[1] == 'x' || text[1] == 'X');
    const char *at = is_hex ? text + 2 : text;
    uint64_t base = is_hex ? 16 : 10;
    *seed = 0;
    if (*at == '\0') {
        return false;
    }
    for (; *at != '\0'; at++) {
        static const char digits[] = "0123456789abcdef";
        char lower = *at >= 'A' && *at <= 'F' ? (char)(*at - 'A' + 'a') : *at;
        const char *digit = strchr(digits, lower);
        uint64_t value = digit == nullptr ? base : (uint64_t)(digit - digits);
        if (value >= base || ckd_mul(seed, *seed, base) || ckd_add(seed, *seed, value)) {
            return false;
        }
    }
    return true;
}

bool cs_read_seed(struct cs_reader *reader, const cJSON *item, uint64_t *seed)
{
    const char *text = cs_text_at(item);
    if (text[0] == '0' && (text[1] == 'x' || text[1] == 'X') && strlen(text) <= 18 &&
        cs_seed_read(text, seed)) {
        return true;
    }
    int64_t number = 0;
    if (cJSON_IsNumber(item) &&
        cs_read_integer(reader, item, 0, (int64_t)1 << 53, nullptr, &number)) {
        *seed = (uint64_t)number;
        return true;
    }
    if (!cJSON_IsNumber(item)) {
        cs_expected(reader, item, "a number, or a hexadecimal number in quotes, such as \"0x1f\"");
    }
    return false;
}

/* "scenarios/power-loss.json" is called "power-loss". */
static const char *name_from_file(struct cs_arena *arena, const char *file)
{
    const char *base = file;
    for (const char *c = file; *c != '\0'; c++) {
        base = cs_file_is_slash(*c) ? c + 1 : base;
    }
    size_t length = strlen(base);
    if (length > 5 && strcmp(base + length - 5, ".json") == 0) {
        length -= 5;
    }
    return cs_arena_text(arena, base, length);
}

static void read_cites(struct cs_reader *reader, const cJSON *root, struct cs_scenario *scenario)
{
    const cJSON *list = cs_json_member(root, "cites");
    if (list == nullptr || !cs_is_list(reader, list, "texts")) {
        return;
    }
    const char **cites = CS_NEW_ARRAY(reader->arena, const char *,
                                      (size_t)cJSON_GetArraySize(list) + 1);
    for (const cJSON *item = list->child; item != nullptr; item = item->next) {
        if (cs_read_text(reader, item, "text in quotes", &cites[scenario->n_cites])) {
            scenario->n_cites++;
        }
    }
    scenario->cites = cites;
}

/* Tags choose what `clustersim test` runs (scenarios/src/reader/peek.h); a run has no use for
 * them. */
static void check_tags(struct cs_reader *reader, const cJSON *root)
{
    const cJSON *list = cs_json_member(root, "tags");
    if (list == nullptr || !cs_is_list(reader, list, "tags")) {
        return;
    }
    const char *ignored = nullptr;
    for (const cJSON *item = list->child; item != nullptr; item = item->next) {
        (void)(cs_read_name(reader, item, &ignored) ? 0 : 1); /* what is wrong is said already */
    }
}

uint32_t cs_scenario_line(const struct cs_scenario_reader *s, const cJSON *item)
{
    struct cs_place place = cs_json_place(s->reader->json, item);
    bool here = place.file != nullptr && strcmp(place.file, s->scenario->file) == 0;
    return here ? place.line : 0;
}

static void read_top(struct cs_scenario_reader *s, const cJSON *root)
{
    struct cs_reader *reader = s->reader;
    struct cs_scenario *scenario = s->scenario;
    const char *ignored = nullptr;
    cs_check_members(reader, root, "a scenario", cs_scenario_members, cs_scenario_members_count);
    cs_read_text_member(reader, root, "$schema", &ignored);
    cs_read_text_member(reader, root, "title", &scenario->title);
    cs_read_text_member(reader, root, "description", &scenario->description);
    read_cites(reader, root, scenario);
    check_tags(reader, root);
    const cJSON *until = cs_json_member(root, "until");
    scenario->until = CS_TIME_MAX;
    if (until == nullptr) {
        cs_missing(reader, root, "until", "the length of the run, such as \"2h\"");
    } else if (!cs_read_duration(reader, until, 1, CS_TIME_MAX, &scenario->until)) {
        scenario->until = CS_TIME_MAX;
    }
    const cJSON *starts_at = cs_json_member(root, "startsAt");
    if (starts_at != nullptr && !cs_read_time_of_day(reader, starts_at, &scenario->starts_at)) {
        scenario->starts_at = 0;
    }
    scenario->starts_on = cs_date(2026, 1, 1);
    const cJSON *starts_on = cs_json_member(root, "startsOn");
    if (starts_on != nullptr && !cs_read_date(reader, starts_on, "a date, such as \"2026-11-23\"",
                                              false, &scenario->starts_on)) {
        scenario->starts_on = cs_date(2026, 1, 1);
    }
    scenario->seed = 1;
    const cJSON *seed = cs_json_member(root, "seed");
    if (seed != nullptr && !cs_read_seed(reader, seed, &scenario->seed)) {
        scenario->seed = 1;
    }
    const cJSON *replication = cs_json_member(root, "replication");
    int64_t number = 0;
    if (replication != nullptr &&
        cs_read_integer(reader, replication, 0, UINT32_MAX, nullptr, &number)) {
        scenario->replication = (uint32_t)number;
    }
}

void cs_scenario_check_top(struct cs_reader *reader, const cJSON *root)
{
    struct cs_scenario_reader s = {.reader = reader};
    s.scenario = CS_NEW(reader->arena, struct cs_scenario);
    read_top(&s, root);
    cs_scenario_check_verbs(&s, root);
}

static cs_nodes nodes_of(const struct cs_design *design, const struct cs_component *component)
{
    cs_nodes owners = component->resource == CS_NONE
                          ? 0
                          : design->resources[component->resource].possible_owners;
    return component->nodes | owners;
}

bool cs_has_copy(const struct cs_design *design, int component, int node, int computer)
{
    const struct cs_component *it = &design->components[component];
    if (cs_pair_runs(design, component)) {
        return cs_pair_node_on(design, computer) != CS_NONE;
    }
    return computer != CS_NONE ? it->computer == computer : (nodes_of(design, it) >> node & 1) != 0;
}

const char *cs_copy_machines(struct cs_arena *arena, const struct cs_design *design, int component)
{
    const struct cs_component *it = &design->components[component];
    const char *names[CS_NODES_MAX + 1];
    size_t n = 0;
    for (int i = 0; i < design->n_nodes; i++) {
        if ((nodes_of(design, it) >> i & 1) != 0) {
            names[n++] = design->nodes[i].name;
        }
    }
    for (int i = 0; i < design->n_computers; i++) {
        if (cs_has_copy(design, component, CS_NONE, i)) {
            names[n++] = design->computers[i].name;
        }
    }
    return cs_diag_list(arena, names, n);
}

struct cs_scenario *cs_scenario_from_json(struct cs_reader *reader, const cJSON *root,
                                          const char *file, const struct cs_design *design)
{
    size_t before = reader->diags->count;
    struct cs_scenario_reader s = {.reader = reader, .design = design};
    s.scenario = CS_NEW(reader->arena, struct cs_scenario);
    s.scenario->design = design;
    s.scenario->file = cs_keep(reader, file);
    s.scenario->name = name_from_file(reader->arena, file);
    cs_design_names_init(&s.names, reader->arena, design);
    cs_client_names_init(&s.clients, reader->arena, design);
    read_top(&s, root);
    if (s.scenario->title == nullptr) {
        s.scenario->title = s.scenario->name;
    }
    cs_scenario_read_actions(&s, root);
    cs_scenario_read_expectations(&s, root);
    cs_scenario_expect_targets(&s);
    cs_scenario_warn_of_expiry(reader, root, s.scenario);
    if (reader->is_as_found) {
        cs_scenario_start_as_found(reader->arena, s.scenario);
    }
    return reader->diags->count == before ? s.scenario : nullptr;
}
