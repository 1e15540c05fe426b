#include "cli/init/changed.h"

#include <string.h>

#include "cli/warnings.h"
#include "scenarios/src/reader/save.h"
#include "sim/base/json_writer.h"

const char *cs_init_joined(const struct cs_args *args, const char *option)
{
    size_t count = 0;
    const char *const *values = cs_args_values(args, option, &count);
    const char *given = count == 0 ? nullptr : values[0] == nullptr ? CS_OUTLINE_ON : values[0];
    for (size_t i = 1; i < count; i++) {
        given = cs_arena_printf(args->arena, "%s;%s", given, values[i]);
    }
    return given;
}

struct cs_answers cs_init_answers(const struct cs_args *args)
{
    struct cs_answers answers = {};
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        const char *option = cs_questions[i].option;
        const bool is_off = cs_questions[i].is_flag &&
                            cs_args_has(args, cs_arena_printf(args->arena, "no-%s", option));
        answers.to[i] = option == nullptr ? nullptr
                        : is_off          ? CS_OUTLINE_OFF
                                          : cs_init_joined(args, option);
    }
    if (cs_args_has(args, "recorders") && !cs_args_has(args, "from")) {
        const char **template = &answers.to[cs_question_of("template")],
                   **title = &answers.to[cs_question_of("title")];
        *template = *template != nullptr ? *template : "xprotect";
        *title = *title != nullptr ? *title : "XProtect installation";
    }
    return answers;
}

static void adopt(struct cs_arena *arena, const char *json, struct cs_changed_design *made)
{
    made->source = cs_source_of_bytes(arena, "", CS_SOURCE_DESIGN, json, strlen(json), nullptr);
    made->design = cs_source_design(arena, made->source, CS_NO_CHANGES, nullptr);
}

/* A real system's design names no product or edition that nobody gave. */
static struct cs_changes unknown_products(struct cs_arena *arena, const struct cs_outline *outline)
{
    const bool has_xprotect = outline->roles == CS_OUTLINE_XPROTECT;
    const bool has_sql = has_xprotect &&
                         outline->database != CS_OUTLINE_REPLICATED; /* a group depends on both */
    const struct {
        bool is_unknown;
        const char *path;
    } members[] = {
        {has_xprotect && outline->product == nullptr, "XProtect.Product"},
        {has_xprotect && outline->xprotect_version == nullptr, "XProtect.Version"},
        {has_xprotect && (outline->product == nullptr || outline->xprotect_version == nullptr),
         "XProtect.Assumed"},
        {has_sql && outline->sql_edition == nullptr, "SqlServer.Edition"},
        {has_sql && outline->sql_version == nullptr, "SqlServer.Version"},
        {has_sql && (outline->sql_edition == nullptr || outline->sql_version == nullptr),
         "SqlServer.Assumed"}};
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, CS_LEN(members));
    size_t count = 0;
    for (size_t i = 0; i < CS_LEN(members); i++) {
        list[count] = (struct cs_change){members[i].path, "null"};
        count += members[i].is_unknown;
    }
    return (struct cs_changes){list, count};
}

static int apply_table(const struct cs_args *args, const struct cs_first *first,
                       struct cs_recorders_job *table, struct cs_changed_design *made)
{
    table->order.has_samples = !cs_args_has(args, "from");
    const int status = cs_recorders_apply(
        args->arena, table, made->source,
        table->order.has_samples ? unknown_products(args->arena, &first->outline) : CS_NO_CHANGES);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    adopt(args->arena, table->json, made);
    return table->order.local_cameras && !made->design->xprotect.places_cameras
               ? cs_usage_error(args,
                                "--local-cameras: the table has no sites: add the column Site")
               : CS_EXIT_HELD;
}

/* "none" removes all. */
static int add_targets(const struct cs_args *args, const char *text, struct cs_changed_design *made)
{
    struct cs_arena *arena = args->arena;
    const char *wrong = nullptr;
    const char *json = cs_first_targets_json(arena, cs_tested_of(arena, made->design)->service,
                                             text, &wrong);
    if (json == nullptr) {
        return cs_usage_error(args, "--target: %s", wrong);
    }
    struct cs_edit edit;
    cs_edit_open(&edit, arena, made->source, CS_NO_CHANGES, made->design);
    cs_edit_remove(edit.root, strcmp(text, "none") == 0 ? "Targets" : "");
    const char *replaced = cs_edit_set_targets(&edit, strcmp(text, "none") == 0 ? nullptr : json);
    if (replaced != nullptr && cs_args_has(args, "from")) {
        const char **notes = CS_NEW_ARRAY(arena, const char *, made->n_notes + 1);
        for (size_t i = 0; i < made->n_notes; i++) {
            notes[i] = made->notes[i];
        }
        notes[made->n_notes++] = replaced;
        made->notes = notes;
    }
    struct cs_text out = {};
    cs_tree_save(edit.root, nullptr, &out);
    cs_edit_close(&edit);
    adopt(arena, cs_text_keep(arena, &out), made);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    return made->design == nullptr &&
                   cs_source_design(arena, made->source, CS_NO_CHANGES, &diags) == nullptr
               ? cs_usage_error(args, "--target: %s", cs_edit_refusal(arena, &diags))
               : CS_EXIT_HELD;
}

static int read_original(const struct cs_args *args, const struct cs_first *first,
                         struct cs_changed_design *made)
{
    const char *path = cs_args_value(args, "from");
    if (path == nullptr) {
        struct cs_text text = {};
        cs_outline_write(&first->outline, nullptr, first->targets, &text);
        adopt(args->arena, cs_text_keep(args->arena, &text), made);
        return CS_EXIT_HELD;
    }
    struct cs_diags diags;
    cs_diags_init(&diags, args->arena);
    made->source = cs_source_open(args->arena, path, CS_SOURCE_EITHER, nullptr);
    made->design = cs_source_design(args->arena, made->source, CS_NO_CHANGES, &diags);
    cs_warnings_note(&diags);
    return made->design == nullptr ? cs_say_diags(&diags) : CS_EXIT_HELD;
}

static int apply_order(const struct cs_args *args, const struct cs_design_order *order,
                       struct cs_changed_design *made)
{
    const struct cs_changed_design earlier = *made;
    *made = cs_design_change(args->arena, made->source, order);
    if (made->refusal == nullptr && !cs_args_has(args, "from")) {
        made->n_notes = earlier.n_notes; /* a new design has no earlier state to speak of */
    }
    return made->refusal == nullptr ? CS_EXIT_HELD : cs_usage_error(args, "%s", made->refusal);
}

/* The sizes that are given beside a table are those of its servers and places. Without any, the
 * result is all zero. */
static struct cs_design_order take_out_sizes(const struct cs_args *args, bool has_table,
                                             struct cs_design_order *order)
{
    const struct cs_answers given = cs_init_answers(args);
    struct cs_design_order sizes = {};
    for (int i = CS_STANDBY_STORAGE; has_table && i <= CS_CAPACITIES; i++) {
        const size_t at = cs_question_of(i < CS_CAPACITIES ? cs_capacity_options[i]
                                                           : "edge-storage");
        sizes.given.to[at] = given.to[at];
        sizes.add_word = given.to[at] != nullptr ? cs_add_word : sizes.add_word;
        order->given.to[at] = nullptr;
    }
    return sizes;
}

int cs_init_design(const struct cs_args *args, const struct cs_first *first,
                   struct cs_recorders_job *table, struct cs_changed_design *made)
{
    const bool is_new = !cs_args_has(args, "from");
    struct cs_design_order order = {.given = is_new ? (struct cs_answers){} : cs_init_answers(args),
                                    .add_word = cs_add_word};
    order.renames = cs_args_values(args, "rename", &order.n_renames);
    order.moves = cs_args_values(args, "place", &order.n_moves);
    const struct cs_design_order sizes = take_out_sizes(args, table->path != nullptr, &order);
    *made = (struct cs_changed_design){};
    int status = read_original(args, first, made);
    if (status == CS_EXIT_HELD && is_new && table->path != nullptr) {
        status = apply_table(args, first, table, made);
    }
    if (status == CS_EXIT_HELD && (!is_new || order.n_renames + order.n_moves > 0)) {
        status = apply_order(args, &order, made);
    }
    if (status == CS_EXIT_HELD && !is_new && table->path != nullptr) {
        status = apply_table(args, first, table, made);
    }
    if (status == CS_EXIT_HELD && sizes.add_word != nullptr) {
        status = apply_order(args, &sizes, made);
    }
    const char *targets = cs_init_joined(args, "target");
    return status == CS_EXIT_HELD && targets != nullptr ? add_targets(args, targets, made) : status;
}

void cs_init_design_json(struct cs_arena *arena, const struct cs_changed_design *made,
                         struct cs_text *out)
{
    const struct cs_design_options options = cs_design_options(arena, made->source);
    struct cs_json *json = cs_json_new(arena);
    cs_json_begin(out, nullptr, "{");
    cs_value_save(cs_json_restore(json, cs_source_tree(arena, made->source, CS_NO_CHANGES), ""),
                  "design", out);
    cs_json_free(json);
    cs_json_begin(out, "options", "{");
    for (size_t i = 0; i < CS_QUESTIONS; i++) {
        if (options.answers.to[i] != nullptr) {
            cs_json_text(out, cs_questions[i].option, options.answers.to[i]);
        }
    }
    cs_text_puts(out, "}");
    const struct cs_design *design = made->design;
    const struct {
        const char *option;
        bool is_stated;
    } products[] = {{"windows", !design->assumes_windows},
                    {"sql-version", design->sql.version != nullptr && !design->sql.assumes_version},
                    {"sql-edition", design->sql.has_edition},
                    {"xprotect-version",
                     design->xprotect.version != nullptr && !design->xprotect.assumes_version},
                    {"xprotect-product",
                     design->xprotect.product != nullptr && !design->xprotect.assumes_product}};
    cs_json_begin(out, "assumed", "[");
    for (size_t i = 0; i < CS_LEN(products); i++) {
        if (!products[i].is_stated) {
            cs_json_text(out, nullptr, products[i].option);
        }
    }
    cs_text_puts(out, "]");
    cs_json_texts(
        out, "places", options.places,
        (size_t)(options.n_places < CS_OUTLINE_PLACES ? options.n_places : CS_OUTLINE_PLACES));
    cs_json_integer(out, "placeCount", options.n_places);
    cs_json_begin(out, "renamed", "[");
    for (size_t i = 0; i < made->renamed.count; i++) {
        cs_json_texts(out, nullptr,
                      (const char *[]){made->renamed.list[i].from, made->renamed.list[i].to}, 2);
    }
    cs_text_puts(out, "]");
    cs_json_texts(out, "notes", made->notes, made->n_notes);
    cs_text_puts(out, "}\n");
}
