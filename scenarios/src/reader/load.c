/* Turns the trees of a scenario and its design, with all changes, into checked values. */
#include "scenarios/src/reader/load.h"

#include <string.h>

#include "scenarios/src/check/checking.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/given_rates.h"
#include "scenarios/src/reader/loading.h"
#include "scenarios/src/reader/override.h"
#include "scenarios/src/reader/scenario.h"
#include "sim/base/encoding.h"
#include "sim/base/spelling.h"
#include "sim/trace/trace.h"

/* One load from its beginning to its end. */
struct load {
    struct cs_reader reader;
    const struct cs_load_request *request;
    const struct cs_load_options *options;
    struct cs_override *sets;
    size_t n_sets;
    const struct cs_input *known_design; /* was read before; may be NULL */
    const cJSON *design;                 /* its tree */
};

static void add_set(struct load *load, const char *set, const char *place)
{
    struct cs_override *override = &load->sets[load->n_sets];
    if (load->request->design_changes_only &&
        cs_override_is_scenarios(&(struct cs_override){.path = set})) {
        return;
    }
    load->n_sets += cs_override_read(&load->reader, set, place, override);
}

static void begin(struct load *load, struct cs_arena *arena, const struct cs_load_request *request,
                  struct cs_diags *diags)
{
    static const struct cs_load_options none = {0};
    const struct cs_load_options *options = request->options != nullptr ? request->options : &none;
    *load = (struct load){.request = request, .options = options, .known_design = request->design};
    load->reader = (struct cs_reader){.arena = arena,
                                      .json = cs_json_new(arena),
                                      .diags = diags,
                                      .rules = options->rules,
                                      .n_rules = options->n_rules,
                                      .review = options->review,
                                      .warns_as_of = options->warns_as_of,
                                      .is_as_found = options->is_as_found};
    size_t count = options->n_sets + request->changes.count;
    load->sets = CS_NEW_ARRAY(arena, struct cs_override, count + 1);
    for (size_t i = 0; i < count; i++) {
        bool is_option = i < options->n_sets;
        add_set(load,
                is_option ? options->sets[i]
                          : cs_change_text(arena, request->changes.list[i - options->n_sets]),
                is_option && options->set_places != nullptr
                    ? cs_keep(&load->reader, options->set_places[i])
                    : cs_arena_printf(arena, "--set %zu", i + 1));
    }
}

static void end(struct load *load)
{
    cs_json_free(load->reader.json);
}

/* Makes the changes that --set asks for in a scenario's or in a design's tree. */
static void apply_sets(struct load *load, cJSON *root, bool both, bool scenarios)
{
    struct cs_given_rates rates = {&load->reader, root, nullptr};
    for (size_t i = 0; i < load->n_sets; i++) {
        bool here = both || cs_override_is_scenarios(&load->sets[i]) == scenarios;
        if (here && cs_override_has_root(&load->reader, &load->sets[i])) {
            cs_given_rates_apply(&rates, &load->sets[i]);
        }
    }
    cs_given_rates_settle(&rates);
}

/* Makes the changes that the scenario asks for in the design. */
static void apply_changes(struct load *load, const cJSON *scenario, cJSON *design)
{
    struct cs_reader *reader = &load->reader;
    const cJSON *changes = cs_json_member(scenario, "changes");
    if (changes == nullptr || !cs_is_object(reader, changes, "changes (path and value)")) {
        return;
    }
    struct cs_given_rates rates = {reader, design, nullptr};
    for (const cJSON *change = changes->child; change != nullptr; change = change->next) {
        struct cs_place place = cs_json_key_place(reader->json, change);
        place.column++; /* the path begins after the quote */
        struct cs_override override = {cs_keep(reader, change->string), place, nullptr};
        override.value = cs_json_copy(reader->json, change);
        cs_given_rates_apply(&rates, &override);
    }
    cs_given_rates_settle(&rates);
}

/* Puts the scenario's targets among those of its design. */
static void apply_targets(struct load *load, const cJSON *scenario, cJSON *design)
{
    struct cs_reader *reader = &load->reader;
    const cJSON *targets = cs_json_member(scenario, "targets");
    if (cJSON_IsString(targets) && cs_same_name(targets->valuestring, "none")) {
        cJSON_Delete(cJSON_DetachItemViaPointer(design, cs_json_member(design, "Targets")));
        return;
    }
    if (targets != nullptr) {
        cs_override_targets(reader, design, targets);
    }
}

struct cs_input cs_input_read(struct cs_arena *arena, const char *path, bool regular)
{
    struct cs_text bytes = {0};
    const char *fault = regular ? cs_file_read_regular(path, CS_JSON_BYTES, &bytes)
                                : cs_file_read(path, CS_JSON_BYTES, &bytes);
    struct cs_input input = {.file = strcmp(path, "-") == 0 ? "stdin" : path, .fault = fault};
    if (fault == nullptr) {
        input.length = bytes.length;
        input.bytes = cs_arena_text(arena, bytes.length == 0 ? "" : bytes.bytes, bytes.length);
    } else if (fault != cs_file_is_missing && fault != cs_file_is_folder &&
               fault != cs_file_is_too_large) { /* these three are told by their address */
        input.fault = cs_arena_text(arena, fault, strlen(fault));
    }
    cs_text_free(&bytes);
    return input;
}

/* A tree of the input that the load may change; NULL after errors. */
static cJSON *tree_of(struct load *load, const struct cs_input *input)
{
    struct cs_reader *reader = &load->reader;
    return input->tree != nullptr ? cs_json_restore(reader->json, input->tree, input->file)
                                  : cs_json_read(reader->json, input->file, input->bytes,
                                                 input->length, 1, reader->diags);
}

static struct cs_input input_at(const struct load *load, const char *path)
{
    const struct cs_input *known = load->known_design;
    struct cs_input input = known != nullptr && cs_same_text(known->file, path)
                                ? *known
                                : cs_input_read(load->reader.arena, path, load->options->regular);
    input.file = path;
    return input;
}

/* The design that the scenario in `file` calls `name`. */
static struct cs_input named_design(const struct load *load, const cJSON *name, const char *file)
{
    return input_at(load, cs_file_beside(load->reader.arena, file, name->valuestring));
}

/* A sentence, after a blank, on what the scenario in `file` may mean by the missing design `name`;
 * "" if there is nothing to suggest. */
static const char *design_meant(struct cs_reader *reader, const char *name, const char *file)
{
    struct cs_arena *arena = reader->arena;
    if (!cs_file_is_absolute(name) && cs_file_is_regular(cs_file_above(arena, file, name))) {
        return cs_arena_printf(arena,
                               " The path is relative to the scenario's folder. Write %s. If the "
                               "design has moved, write its new path.",
                               cs_quoted(reader, cs_arena_printf(arena, "../%s", name)));
    }
    return cs_meant(reader, cs_file_nearest(arena, cs_file_beside(arena, file, name)));
}

static bool names_file(const cJSON *design)
{
    return cJSON_IsString(design) && design->valuestring[0] != '\0';
}

/* The design's tree that the scenario names or holds; sets the file that messages name. */
static cJSON *design_of(struct load *load, const cJSON *scenario, const char *file,
                        const char **design_file)
{
    struct cs_reader *reader = &load->reader;
    cJSON *design = cs_json_member(scenario, "design");
    *design_file = file;
    if (design == nullptr) {
        cs_missing(reader, scenario, "design",
                   "the path of a design file, or a design as an object");
        return nullptr;
    }
    if (cJSON_IsObject(design)) {
        return design;
    }
    if (!names_file(design)) {
        cs_expected(reader, design, "the path of a design file, or a design as an object");
        return nullptr;
    }
    if (load->options->closed) {
        cs_error(reader, design,
                 "Other files cannot be opened here. Include the design as an object.");
        return nullptr;
    }
    const struct cs_input input = named_design(load, design, file);
    *design_file = input.file;
    if (input.fault == nullptr) {
        return tree_of(load, &input);
    }
    if (input.fault == cs_file_is_too_large) {
        cs_diags_unread(reader->diags, input.file, input.fault);
        return nullptr;
    }
    const char *meant = input.fault == cs_file_is_missing
                            ? design_meant(reader, design->valuestring, file)
                            : "";
    reader->diags->file_failed = true;
    cs_error(reader, design, "The design %s cannot be read: %s.%s", cs_quoted(reader, input.file),
             input.fault, meant);
    return nullptr;
}

struct cs_input cs_input_of_design(struct cs_arena *arena, const struct cs_load_request *request)
{
    struct cs_diags unread;
    struct load load;
    struct cs_input input = {0};
    cs_diags_init(&unread, arena);
    begin(&load, arena, request, &unread);
    cJSON *root = tree_of(&load, request->input);
    apply_sets(&load, root, false, true);
    const cJSON *design = cs_json_member(root, "design");
    if (names_file(design) && !load.options->closed) {
        input = named_design(&load, design, request->input->file);
    }
    end(&load);
    return input;
}

static bool sets_design(const struct load *load)
{
    bool sets = false;
    for (size_t i = 0; i < load->n_sets; i++) {
        sets = sets || !cs_override_is_scenarios(&load->sets[i]);
    }
    return sets;
}

static const struct cs_scenario *load_scenario(struct load *load, cJSON *root, const char *file)
{
    struct cs_reader *reader = &load->reader;
    if (!cs_is_object(reader, root, "a scenario")) {
        return nullptr;
    }
    apply_sets(load, root, false, true);
    const char *design_file = nullptr;
    cJSON *design_root = design_of(load, root, file, &design_file);
    struct cs_design *design = nullptr;
    if (cJSON_IsObject(design_root)) {
        if (load->request->base_tree != nullptr && !sets_design(load)) {
            *load->request->base_tree = cs_json_save(reader->json, design_root, reader->arena);
        }
        apply_changes(load, root, design_root);
        apply_targets(load, root, design_root);
        apply_sets(load, design_root, false, false);
    }
    if (design_root != nullptr) {
        design = cs_design_from_json(reader, design_root, design_file);
    }
    if (design == nullptr) {
        cs_scenario_check_top(reader, root);
        return nullptr;
    }
    load->design = design_root;
    return cs_scenario_from_json(reader, root, file, design);
}

static const struct cs_design *load_design(struct load *load, cJSON *root, const char *file)
{
    if (cJSON_IsObject(root)) {
        apply_sets(load, root, true, false);
    }
    struct cs_design *design = cs_design_from_json(&load->reader, root, file);
    if (design == nullptr || load->reader.diags->count > 0) {
        return nullptr;
    }
    load->design = root;
    return design;
}

static bool is_scenario(const cJSON *root)
{
    static const char *const marks[] = {"design", "actions", "until", "expect"};
    for (size_t i = 0; i < CS_LEN(marks); i++) {
        if (cs_json_member(root, marks[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

static bool is_design(const cJSON *root)
{
    bool marked = cs_json_member(root, "Cluster") != nullptr ||
                  cs_json_member(root, "Nodes") != nullptr ||
                  cs_json_member(root, "Computers") != nullptr;
    return marked && !is_scenario(root);
}

bool cs_looks_like_trace(const char *bytes, size_t length)
{
    static const char mark[] = "\"run.begin\"";
    for (size_t i = 0; i + sizeof mark - 1 <= length && bytes[i] != '\n'; i++) {
        if (memcmp(bytes + i, mark, sizeof mark - 1) == 0) {
            return true;
        }
    }
    return false;
}

/* Adds the value: the same in whatever lines and with whatever blanks it is written. */
static void add_value(struct cs_text *out, const cJSON *value)
{
    cs_text_printf(out, "%d", value->type & 0xFF);
    if (value->string != nullptr) {
        cs_text_add(out, value->string, strlen(value->string) + 1);
    }
    if (cJSON_IsString(value)) {
        cs_text_add(out, value->valuestring, strlen(value->valuestring) + 1);
    } else if (cJSON_IsNumber(value)) {
        cs_text_printf(out, "%.17g", value->valuedouble);
    }
    for (const cJSON *child = value->child; child != nullptr; child = child->next) {
        add_value(out, child);
    }
    cs_text_puts(out, ";");
}

static uint64_t fingerprint_of(const cJSON *design)
{
    struct cs_text text = {0};
    add_value(&text, design);
    uint64_t digest = cs_digest_bytes(0, text.bytes, text.length);
    cs_text_free(&text);
    return digest;
}

/* A scenario that names its first day is reviewed as of that day. */
static void review(struct load *load, const cJSON *root, const struct cs_design *design)
{
    const cJSON *starts_on = cs_json_member(root, "startsOn");
    cs_review_design(load->options->review, load->reader.json, load->design, design,
                     cJSON_IsString(starts_on)         ? starts_on->valuestring
                     : load->options->today != nullptr ? load->options->today
                                                       : "2026-01-01");
}

static void put_text(struct load *load, cJSON *object, const char *key, const char *text)
{
    struct cs_json *json = load->reader.json;
    const struct cs_place place = cs_json_place(json, object);
    cs_json_put(json, object, key, place, cs_json_string(json, place, text));
}

/* Loads the scenario of a what-if run, as if it stood in the design's file and named that. */
static const struct cs_scenario *load_what_if(struct load *load, const char *file)
{
    struct cs_reader *reader = &load->reader;
    const struct cs_what_if *what_if = load->request->what_if;
    const struct cs_place place = {file, 1, 1};
    const char *slash = strrchr(file, '/');
    const char *name = slash == nullptr ? file : slash + 1;
    const char *actions = what_if->actions == nullptr ? "[]" : what_if->actions;
    char until[32];
    cJSON *root = cs_json_object(reader->json, place);
    if (what_if->title != nullptr) {
        put_text(load, root, "title", what_if->title);
    }
    put_text(load, root, "design", name);
    put_text(load, root, "until", cs_duration_text(what_if->until, until, sizeof until));
    cJSON *list = cs_json_read(reader->json, file, actions, strlen(actions), 1, nullptr);
    CS_ASSERT(list != nullptr);
    cs_json_put(reader->json, root, "actions", place, list);
    struct cs_input *design = CS_NEW(reader->arena, struct cs_input);
    *design = *load->request->input;
    design->file = cs_file_beside(reader->arena, file, name);
    load->known_design = design;
    return load_scenario(load, root, file);
}

/* The tree of the file itself; NULL after errors, also if the file is of another kind. */
static cJSON *root_of(struct load *load, const char *file)
{
    struct cs_arena *arena = load->reader.arena;
    bool wants_scenario = load->request->type == CS_SOURCE_SCENARIO;
    const char *expected = wants_scenario ? "a scenario" : "a design";
    struct cs_input input = *load->request->input;
    input.bytes = cs_saved_text(arena, input.bytes, &input.length);
    const char *misplaced = cs_file_misplaced(arena, input.bytes, input.length, nullptr, expected);
    cJSON *root = misplaced == nullptr ? tree_of(load, &input) : nullptr;
    if (root != nullptr && !is_scenario(root) && (wants_scenario || !is_design(root))) {
        misplaced = cs_file_misplaced(arena, input.bytes, input.length, root, expected);
    }
    if (misplaced != nullptr) {
        cs_diags_add(load->reader.diags,
                     &(struct cs_diag){.file = file, .line = 1, .column = 1, .message = misplaced});
        return nullptr;
    }
    if (root != nullptr && load->request->type == CS_SOURCE_DESIGN && is_scenario(root)) {
        cs_error(&load->reader, root, "This is a scenario, not a design.");
        return nullptr;
    }
    return root;
}

static struct cs_loaded load_root(struct load *load, cJSON *root, const char *file)
{
    const struct cs_scenario *scenario = nullptr;
    if (load->request->type == CS_SOURCE_SCENARIO || is_scenario(root)) {
        scenario = load_scenario(load, root, file);
    } else if (load->request->what_if != nullptr) {
        scenario = load_what_if(load, file);
    } else {
        return (struct cs_loaded){.design = load_design(load, root, file)};
    }
    return (struct cs_loaded){scenario, scenario == nullptr ? nullptr : scenario->design};
}

static const char *shown_path(struct cs_arena *arena, const char *path)
{
    struct cs_text shown = {0};
    cs_text_shown(&shown, path, strlen(path), 1000);
    const char *name = cs_text_keep(arena, &shown);
    return name[0] != '\0' ? name : "\"\"";
}

void cs_diags_unread(struct cs_diags *diags, const char *path, const char *fault)
{
    struct cs_arena *arena = diags->arena;
    const char *name = shown_path(arena, path);
    if (fault == cs_file_is_too_large) {
        cs_diags_add(diags, &(struct cs_diag){
                                .file = name,
                                .message = "The document is too large: the maximum is 64 MiB."});
        return;
    }
    const char *nearest = fault == cs_file_is_missing ? cs_file_nearest(arena, path) : nullptr;
    diags->environment = nearest == nullptr
                             ? cs_arena_printf(arena, "%s cannot be read: %s", name, fault)
                             : cs_arena_printf(arena, "%s cannot be read: %s. Did you mean %s?",
                                               name, fault, shown_path(arena, nearest));
}

/* A folder of scenarios is what `test` takes. */
static const char *folder_for_scenario(struct cs_arena *arena, const char *path)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/";
    bool is_plain = path[0] != '-' && path[strspn(path, plain)] == '\0';
    return cs_arena_printf(arena, "%s is a folder. Use `clustersim test%s%s` to run its scenarios.",
                           shown_path(arena, path), is_plain ? " " : "", is_plain ? path : "");
}

struct cs_loaded cs_load(struct cs_arena *arena, const struct cs_load_request *request,
                         struct cs_diags *diags)
{
    const struct cs_input *input = request->input;
    const char *file = cs_arena_text(arena, input->file, strlen(input->file));
    struct cs_loaded loaded = {0};
    if (input->fault == cs_file_is_folder && request->type == CS_SOURCE_SCENARIO) {
        diags->environment = folder_for_scenario(arena, file);
        return loaded;
    }
    if (input->fault != nullptr) {
        cs_diags_unread(diags, file, input->fault);
        return loaded;
    }
    struct load load;
    begin(&load, arena, request, diags);
    cJSON *root = root_of(&load, file);
    if (root != nullptr) {
        loaded = load_root(&load, root, file);
    }
    if (load.options->review != nullptr && loaded.design != nullptr && !cs_diags_any(diags)) {
        load.options->review->design = load.options->review->findings == nullptr ? loaded.design
                                                                                 : nullptr;
        review(&load, root, loaded.design);
    }
    if (request->fingerprint != nullptr && loaded.design != nullptr) {
        *request->fingerprint = fingerprint_of(load.design);
    }
    if (request->tree != nullptr && loaded.design != nullptr) {
        *request->tree = cs_json_save(load.reader.json, load.design, arena);
    }
    if (request->own_tree != nullptr && loaded.design != nullptr) {
        *request->own_tree = cs_json_save(load.reader.json, root, arena);
    }
    end(&load);
    return cs_diags_any(diags) ? (struct cs_loaded){0} : loaded;
}

/* ---- Loads without variants ---- */

static struct cs_loaded load_once(struct cs_arena *arena, enum cs_source_type type,
                                  struct cs_input input, const struct cs_load_options *options,
                                  struct cs_diags *diags)
{
    const struct cs_load_request request = {.input = &input, .type = type, .options = options};
    return cs_load(arena, &request, diags);
}

static struct cs_loaded load_path(struct cs_arena *arena, enum cs_source_type type,
                                  const char *path, const struct cs_load_options *options,
                                  struct cs_diags *diags)
{
    struct cs_arena *bytes = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_input input = cs_input_read(bytes, path,
                                                options != nullptr && options->regular);
    const struct cs_loaded loaded = load_once(arena, type, input, options, diags);
    cs_arena_free(bytes);
    return loaded;
}

const struct cs_scenario *cs_scenario_load(struct cs_arena *arena, const char *path,
                                           const struct cs_load_options *options,
                                           struct cs_diags *diags)
{
    return load_path(arena, CS_SOURCE_SCENARIO, path, options, diags).scenario;
}

const struct cs_design *cs_design_load(struct cs_arena *arena, const char *path,
                                       const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    return load_path(arena, CS_SOURCE_DESIGN, path, options, diags).design;
}

bool cs_any_load(struct cs_arena *arena, const char *path, const struct cs_load_options *options,
                 struct cs_diags *diags, const struct cs_scenario **scenario,
                 const struct cs_design **design)
{
    const struct cs_loaded loaded = load_path(arena, CS_SOURCE_EITHER, path, options, diags);
    *scenario = loaded.scenario;
    *design = loaded.design;
    return loaded.design != nullptr;
}

const struct cs_scenario *cs_scenario_read(struct cs_arena *arena, const char *file,
                                           const char *bytes, size_t length,
                                           const struct cs_load_options *options,
                                           struct cs_diags *diags)
{
    const struct cs_input input = {.file = file, .bytes = bytes, .length = length};
    return load_once(arena, CS_SOURCE_SCENARIO, input, options, diags).scenario;
}

const struct cs_design *cs_design_read(struct cs_arena *arena, const char *file, const char *bytes,
                                       size_t length, const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    const struct cs_input input = {.file = file, .bytes = bytes, .length = length};
    return load_once(arena, CS_SOURCE_DESIGN, input, options, diags).design;
}
