#include "scenarios/reader/load.h"

#include <string.h>

#include "scenarios/check/checking.h"
#include "scenarios/reader/file.h"
#include "scenarios/reader/override.h"
#include "scenarios/reader/peek.h"
#include "scenarios/reader/scenario.h"
#include "sim/base/spelling.h"
#include "sim/trace/trace.h"

/* One load from its beginning to its end. */
struct load {
    struct cs_reader reader;
    const struct cs_load_options *options;
    struct cs_override *sets;
    size_t n_sets;
    const cJSON *design; /* its tree */
};

static void begin(struct load *load, struct cs_arena *arena, const struct cs_load_options *options,
                  struct cs_diags *diags)
{
    static const struct cs_load_options none = {0};
    memset(load, 0, sizeof *load);
    load->options = options != NULL ? options : &none;
    load->reader = (struct cs_reader){.arena = arena,
                                      .json = cs_json_new(arena),
                                      .diags = diags,
                                      .rules = load->options->rules,
                                      .n_rules = load->options->n_rules,
                                      .review = load->options->review};
    load->sets = CS_NEW_ARRAY(arena, struct cs_override, load->options->n_sets + 1);
    for (size_t i = 0; i < load->options->n_sets; i++) {
        const char *place = load->options->set_places != NULL
                                ? load->options->set_places[i]
                                : cs_arena_printf(arena, "--set %zu", i + 1);
        if (cs_override_read(&load->reader, load->options->sets[i], place,
                             &load->sets[load->n_sets])) {
            load->n_sets++;
        }
    }
}

static void end(struct load *load)
{
    cs_json_free(load->reader.json);
}

/* Makes the changes that --set asks for in a scenario's or in a design's tree. */
static void apply_sets(struct load *load, cJSON *root, bool both, bool scenarios)
{
    for (size_t i = 0; i < load->n_sets; i++) {
        bool here = both || cs_override_is_scenarios(&load->sets[i]) == scenarios;
        if (here && cs_override_has_root(&load->reader, &load->sets[i])) {
            cs_override_apply(&load->reader, root, &load->sets[i]);
        }
    }
}

/* Makes the changes that the scenario asks for in the design. */
static void apply_changes(struct load *load, const cJSON *scenario, cJSON *design)
{
    struct cs_reader *reader = &load->reader;
    const cJSON *changes = cs_json_member(scenario, "changes");
    if (changes == NULL || !cs_is_object(reader, changes, "changes (path and value)")) {
        return;
    }
    for (const cJSON *change = changes->child; change != NULL; change = change->next) {
        struct cs_place place = cs_json_key_place(reader->json, change);
        place.column++; /* the path begins after the quote */
        struct cs_override override = {cs_keep(reader, change->string), place, NULL};
        override.value = cs_json_copy(reader->json, change);
        cs_override_apply(reader, design, &override);
    }
}

/* Puts the scenario's targets among those of its design. */
static void apply_targets(struct load *load, const cJSON *scenario, cJSON *design)
{
    struct cs_reader *reader = &load->reader;
    const cJSON *targets = cs_json_member(scenario, "targets");
    if (targets == NULL || !cs_is_object(reader, targets, "targets (service and duration)")) {
        return;
    }
    cJSON *all = cs_json_member(design, "Targets");
    if (all == NULL) {
        all = cs_json_object(reader->json, cs_json_place(reader->json, targets));
        cs_json_put(reader->json, design, "Targets", cs_json_key_place(reader->json, targets), all);
    }
    for (const cJSON *target = targets->child; target != NULL && cJSON_IsObject(all);
         target = target->next) {
        cs_json_put(reader->json, all, cs_keep(reader, target->string),
                    cs_json_key_place(reader->json, target), cs_json_copy(reader->json, target));
    }
}

static const char *read_file(const struct cs_load_options *options, const char *path,
                             struct cs_text *bytes)
{
    bool regular = options != NULL && options->regular;
    return regular ? cs_file_read_regular(path, CS_JSON_BYTES, bytes)
                   : cs_file_read(path, CS_JSON_BYTES, bytes);
}

/* The design's tree that the scenario names or holds; sets the file that messages name. */
static cJSON *design_of(struct load *load, const cJSON *scenario, const char *file,
                        const char **design_file)
{
    struct cs_reader *reader = &load->reader;
    cJSON *design = cs_json_member(scenario, "design");
    *design_file = file;
    if (design == NULL) {
        cs_missing(reader, scenario, "design",
                   "the path of a design file, or a design as an object");
        return NULL;
    }
    if (cJSON_IsObject(design)) {
        return design;
    }
    if (!cJSON_IsString(design) || design->valuestring[0] == '\0') {
        cs_expected(reader, design, "the path of a design file, or a design as an object");
        return NULL;
    }
    if (load->options->closed) {
        cs_error(reader, design,
                 "Other files cannot be opened here. Include the design as an object.");
        return NULL;
    }
    *design_file = cs_file_beside(reader->arena, file, design->valuestring);
    struct cs_text bytes = {0};
    const char *fault = read_file(load->options, *design_file, &bytes);
    if (fault == cs_file_is_missing && !cs_file_is_absolute(design->valuestring)) {
        const char *above = cs_file_above(reader->arena, file, design->valuestring);
        const char *other_fault = read_file(load->options, above, &bytes);
        *design_file = other_fault == cs_file_is_missing ? *design_file : above;
        fault = other_fault;
        if (fault == NULL) {
            cs_warn(
                reader, design,
                "The design is not beside the scenario, so %s was read from the parent folder. "
                "Write %s.",
                cs_quoted(reader, above),
                cs_quoted(reader, cs_arena_printf(reader->arena, "../%s", design->valuestring)));
        }
    }
    cJSON *root = NULL;
    if (fault == cs_file_is_too_large) {
        cs_diags_unread(reader->diags, *design_file, fault);
    } else if (fault != NULL) {
        const char *nearest = fault == cs_file_is_missing
                                  ? cs_file_nearest(reader->arena, *design_file)
                                  : NULL;
        reader->diags->file_failed = true;
        cs_error(reader, design, "The design %s cannot be read: %s.%s",
                 cs_quoted(reader, *design_file), fault, cs_meant(reader, nearest));
    } else {
        root = cs_json_read(reader->json, *design_file, bytes.bytes, bytes.length, 1,
                            reader->diags);
    }
    cs_text_free(&bytes);
    return root;
}

static const struct cs_scenario *load_scenario(struct load *load, cJSON *root, const char *file)
{
    struct cs_reader *reader = &load->reader;
    if (!cs_is_object(reader, root, "a scenario")) {
        return NULL;
    }
    apply_sets(load, root, false, true);
    const char *design_file = NULL;
    cJSON *design_root = design_of(load, root, file, &design_file);
    struct cs_design *design = NULL;
    if (cJSON_IsObject(design_root)) {
        apply_changes(load, root, design_root);
        apply_targets(load, root, design_root);
        apply_sets(load, design_root, false, false);
    }
    if (design_root != NULL) {
        design = cs_design_from_json(reader, design_root, design_file);
    }
    if (design == NULL) {
        cs_scenario_check_top(reader, root);
        return NULL;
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
    if (design == NULL || load->reader.diags->count > 0) {
        return NULL;
    }
    load->design = root;
    return design;
}

static bool is_scenario(const cJSON *root)
{
    static const char *const marks[] = {"design", "actions", "until", "expect"};
    for (size_t i = 0; i < CS_LEN(marks); i++) {
        if (cs_json_member(root, marks[i]) != NULL) {
            return true;
        }
    }
    return false;
}

static bool is_design(const cJSON *root)
{
    bool marked = cs_json_member(root, "Cluster") != NULL || cs_json_member(root, "Nodes") != NULL;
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
    if (value->string != NULL) {
        cs_text_add(out, value->string, strlen(value->string) + 1);
    }
    if (cJSON_IsString(value)) {
        cs_text_add(out, value->valuestring, strlen(value->valuestring) + 1);
    } else if (cJSON_IsNumber(value)) {
        cs_text_printf(out, "%.17g", value->valuedouble);
    }
    for (const cJSON *child = value->child; child != NULL; child = child->next) {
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

/* Reviews the design as of the day on which the run, or else any run, begins. */
static void review(struct load *load, const cJSON *root, const struct cs_design *design)
{
    const cJSON *starts_on = cs_json_member(root, "startsOn");
    cs_review_design(load->options->review, load->reader.json, load->design, design,
                     cJSON_IsString(starts_on) ? starts_on->valuestring : "2026-01-01");
}

enum wanted { WANT_SCENARIO, WANT_DESIGN, WANT_EITHER };

/* What every entry point does once it has the bytes. */
static bool load_bytes(struct cs_arena *arena, enum wanted wanted, const char *file,
                       const char *bytes, size_t length, const struct cs_load_options *options,
                       struct cs_diags *diags, const struct cs_scenario **scenario,
                       const struct cs_design **design)
{
    struct load load;
    begin(&load, arena, options, diags);
    *scenario = NULL;
    *design = NULL;
    bytes = cs_saved_text(arena, bytes, &length);
    cJSON *root = NULL;
    const char *expected = wanted == WANT_SCENARIO ? "a scenario" : "a design";
    const char *misplaced = cs_file_misplaced(arena, bytes, length, NULL, expected);
    if (misplaced == NULL) {
        root = cs_json_read(load.reader.json, file, bytes, length, 1, diags);
    }
    if (root != NULL && !is_scenario(root) && (wanted == WANT_SCENARIO || !is_design(root))) {
        misplaced = cs_file_misplaced(arena, bytes, length, root, expected);
    }
    if (misplaced != NULL) {
        cs_diags_add(diags,
                     &(struct cs_diag){.file = file, .line = 1, .column = 1, .message = misplaced});
    } else if (root == NULL) {
        /* said already */
    } else if (wanted == WANT_DESIGN && is_scenario(root)) {
        cs_error(&load.reader, root, "This is a scenario, not a design.");
    } else if (wanted == WANT_SCENARIO || (wanted == WANT_EITHER && is_scenario(root))) {
        *scenario = load_scenario(&load, root, file);
        *design = *scenario != NULL ? (*scenario)->design : NULL;
    } else {
        *design = load_design(&load, root, file);
    }
    if (load.options->review != NULL && *design != NULL && !cs_diags_any(diags)) {
        review(&load, root, *design);
    }
    if (load.options->fingerprint != NULL && *design != NULL) {
        *load.options->fingerprint = fingerprint_of(load.design);
    }
    end(&load);
    if (cs_diags_any(diags)) {
        *scenario = NULL;
        *design = NULL;
    }
    return *design != NULL;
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
    const char *nearest = fault == cs_file_is_missing ? cs_file_nearest(arena, path) : NULL;
    diags->environment = nearest == NULL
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

static bool load_path(struct cs_arena *arena, enum wanted wanted, const char *path,
                      const struct cs_load_options *options, struct cs_diags *diags,
                      const struct cs_scenario **scenario, const struct cs_design **design)
{
    struct cs_text bytes = {0};
    const char *fault = read_file(options, path, &bytes);
    const char *file = strcmp(path, "-") == 0 ? "stdin" : path;
    bool good = false;
    *scenario = NULL;
    *design = NULL;
    if (fault == cs_file_is_folder && wanted == WANT_SCENARIO) {
        diags->environment = folder_for_scenario(arena, file);
    } else if (fault != NULL) {
        cs_diags_unread(diags, file, fault);
    } else {
        good = load_bytes(arena, wanted, file, bytes.bytes, bytes.length, options, diags, scenario,
                          design);
    }
    cs_text_free(&bytes);
    return good;
}

const struct cs_scenario *cs_scenario_load(struct cs_arena *arena, const char *path,
                                           const struct cs_load_options *options,
                                           struct cs_diags *diags)
{
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    return load_path(arena, WANT_SCENARIO, path, options, diags, &scenario, &design) ? scenario
                                                                                     : NULL;
}

const struct cs_design *cs_design_load(struct cs_arena *arena, const char *path,
                                       const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    return load_path(arena, WANT_DESIGN, path, options, diags, &scenario, &design) ? design : NULL;
}

bool cs_any_load(struct cs_arena *arena, const char *path, const struct cs_load_options *options,
                 struct cs_diags *diags, const struct cs_scenario **scenario,
                 const struct cs_design **design)
{
    return load_path(arena, WANT_EITHER, path, options, diags, scenario, design);
}

const struct cs_scenario *cs_scenario_read(struct cs_arena *arena, const char *file,
                                           const char *bytes, size_t length,
                                           const struct cs_load_options *options,
                                           struct cs_diags *diags)
{
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    return load_bytes(arena, WANT_SCENARIO, file, bytes, length, options, diags, &scenario, &design)
               ? scenario
               : NULL;
}

const struct cs_design *cs_design_read(struct cs_arena *arena, const char *file, const char *bytes,
                                       size_t length, const struct cs_load_options *options,
                                       struct cs_diags *diags)
{
    const struct cs_scenario *scenario = NULL;
    const struct cs_design *design = NULL;
    return load_bytes(arena, WANT_DESIGN, file, bytes, length, options, diags, &scenario, &design)
               ? design
               : NULL;
}
