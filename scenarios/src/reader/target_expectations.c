/* What a single run can meet or miss of the targets, as expectations. */
#include <string.h>

#include "models/design/protection.h"
#include "models/sql/hosting.h"
#include "scenarios/src/reader/design/targets.h"
#include "scenarios/src/reader/scenario.h"

static const struct keeper {
    enum cs_client_id client;
    int components[2]; /* enum cs_component_id; CS_NONE */
    const char *unstored;
} keepers[] = {
#define KEEPER(service, one, other, unstored) {service, {one, other}, unstored},
#include "vocabulary/capacity.h"
#include "vocabulary/keepers.def"
#undef KEEPER
};

static const struct keeper *keeper_of(const char *client)
{
    for (size_t i = 0; i < CS_LEN(keepers); i++) {
        const char *name = cs_client_types[keepers[i].client].name;
        size_t length = strlen(name);
        if (strncmp(client, name, length) == 0 &&
            (client[length] == '\0' || client[length] == ',')) {
            return &keepers[i];
        }
    }
    return nullptr;
}

static void add_database(struct cs_arena *arena, const struct cs_design *design, int database,
                         struct cs_service_target *target)
{
    const char *subject = cs_arena_printf(arena, "database/%s",
                                          design->sql.databases[database].name);
    for (int i = 0; i < target->n_databases; i++) {
        if (strcmp(target->databases[i], subject) == 0) {
            return;
        }
    }
    target->databases[target->n_databases++] = subject;
}

static void add_databases(struct cs_arena *arena, const struct cs_design *design,
                          const struct keeper *keeper, struct cs_service_target *target)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        bool keeps = (int)component->type == keeper->components[0] ||
                     (int)component->type == keeper->components[1];
        if (keeps && component->database != CS_NONE) {
            add_database(arena, design, component->database, target);
        }
    }
}

static const char open_link[] = CS_OPEN_LINK, open_bit_rate[] = CS_OPEN_BIT_RATE;

void cs_target_find_data(struct cs_arena *arena, const struct cs_design *design,
                         struct cs_service_target *target)
{
    const char *name = strchr(target->subject, '/') + 1;
    const struct cs_sql *sql = &design->sql;
    target->databases = CS_NEW_ARRAY(arena, const char *, (size_t)sql->n_databases + 1);
    if (strncmp(target->subject, "client/", strlen("client/")) == 0) {
        const struct keeper *keeper = keeper_of(name);
        const struct cs_component *recorder = cs_recorder_of_service(design, target->subject);
        const char *live = cs_client_types[CS_CLIENT_VIDEO].name;
        for (const struct cs_component *it = design->components;
             it < design->components + design->n_components; it++) {
            if (it == recorder || strncmp(name, live, strlen(live)) == 0) {
                target->open_size = it->recorder.exceeds_link     ? open_link
                                    : it->recorder.lacks_bit_rate ? open_bit_rate
                                                                  : target->open_size;
            }
        }
        if (keeper != nullptr) {
            add_databases(arena, design, keeper, target);
            target->unstored = keeper->unstored;
            target->edge_storage = recorder == nullptr ? 0 : recorder->recorder.edge_storage;
            target->survives_site = cs_count_domains(design, CS_DOMAIN_SITE) > 1 &&
                                    (recorder == nullptr ||
                                     recorder->recorder.camera_site == 0); /* X238 */
        }
        return;
    }
    for (int i = 0; i < sql->n_databases; i++) {
        int group = sql->databases[i].group;
        int role = group == CS_NONE ? cs_sql_role(design)
                                    : design->resources[sql->groups[group].resource].group;
        const char *owner = cs_is_part(target->subject, CS_PT_DATABASE) ? sql->databases[i].name
                            : role == CS_NONE                           ? nullptr
                                                                        : design->groups[role].name;
        if (cs_same_text(owner, name)) {
            add_database(arena, design, i, target);
        }
    }
}

struct adding {
    struct cs_arena *arena;
    struct cs_expectation *list;
    int count;
    const char *subject, *accepted;
    const char *file; /* the scenario's */
    uint32_t line;    /* of the target in that file; 0: it stands elsewhere */
};

static struct cs_expectation *add(struct adding *adding, const char *form, cs_time limit,
                                  const char *detail)
{
    struct cs_expectation *added = &adding->list[adding->count++];
    *added = (struct cs_expectation){.id = cs_arena_printf(adding->arena, "target %s%s%s",
                                                           strchr(adding->subject, '/') + 1,
                                                           detail[0] == '\0' ? "" : ", ", detail),
                                     .accepted = adding->accepted,
                                     .form = form,
                                     .subject = adding->subject,
                                     .value = limit,
                                     .has_value = true,
                                     .line = adding->line};
    return added;
}

static void set_line(struct adding *adding, const struct cs_service_target *target, int type)
{
    const char *file = target->given[type].file;
    adding->line = file != nullptr && strcmp(file, adding->file) == 0 ? target->given[type].line
                                                                      : 0;
}

static void expect_loss(struct adding *adding, const struct cs_service_target *target,
                        const struct cs_loss_limit *limit)
{
    struct cs_arena *arena = adding->arena;
    const bool is_named = target->losses.count > 1 && limit->after != 0;
    const char *after = is_named ? cs_arena_printf(arena, " after a %s",
                                                   cs_failure_types_title(arena, limit->after))
                                 : "";
    const int first = adding->count;
    adding->accepted = limit->accepted;
    if (target->unstored != nullptr) {
        add(adding, "target-data-loss", limit->most,
            cs_arena_printf(arena, "%s%s", target->unstored, after))
            ->to = target->unstored;
    }
    for (int i = 0; i < target->n_databases; i++) {
        const char *name = strchr(target->databases[i], '/') + 1;
        add(adding, "target-data-loss", limit->most,
            cs_arena_printf(arena, "data in %s%s", name, after))
            ->object = target->databases[i];
    }
    for (int i = first; is_named && i < adding->count; i++) {
        adding->list[i].types = cs_failure_types_wire(arena, limit->after);
    }
}

static void expect_target(struct adding *adding, const struct cs_service_target *target)
{
    adding->subject = target->subject;
    set_line(adding, target, CS_AFTER_OTHER);
    if (target->longest_outage > 0) {
        adding->accepted = target->accepted.outage[CS_AFTER_OTHER];
        (void)add(adding, "target-outage", target->longest_outage, "");
    }
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        if (target->after[type] > 0) {
            const struct cs_failure_type_names *names = &cs_failure_types[type];
            set_line(adding, target, type);
            adding->accepted = target->accepted.outage[type];
            add(adding, "target-outage", target->after[type], names->title)->to = names->wire;
        }
    }
    set_line(adding, target, CS_AFTER_OTHER);
    for (int i = 0; i < target->losses.count; i++) {
        expect_loss(adding, target, &target->losses.list[i]);
    }
}

void cs_scenario_expect_targets(struct cs_scenario_reader *s)
{
    const struct cs_design *design = s->design;
    struct cs_scenario *scenario = s->scenario;
    if (design->n_targets == 0) {
        return;
    }
    int room = scenario->n_expectations;
    for (const struct cs_service_target *it = design->targets;
         it < design->targets + design->n_targets; it++) {
        room += CS_AFTER_TYPES + it->losses.count * (it->n_databases + 1);
    }
    struct adding adding = {
        .arena = s->reader->arena, .count = scenario->n_expectations, .file = scenario->file};
    adding.list = CS_NEW_ARRAY(s->reader->arena, struct cs_expectation, (size_t)room);
    for (int i = 0; i < adding.count; i++) {
        adding.list[i] = scenario->expectations[i];
    }
    for (int i = 0; i < design->n_targets; i++) {
        expect_target(&adding, &design->targets[i]);
    }
    scenario->expectations = adding.list;
    scenario->n_expectations = adding.count;
}

void cs_read_missed_target(struct cs_scenario_reader *s, const cJSON *item,
                           struct cs_expectation *expectation)
{
    static const char *const states[] = {"missed"};
    const struct cs_design *design = s->design;
    const cJSON *name = cs_json_member(item, "target"), *is = cs_json_member(item, "is");
    const char **names = CS_NEW_ARRAY(s->reader->arena, const char *, (size_t)design->n_targets);
    size_t choice = 0;
    if (is == nullptr) {
        cs_missing(s->reader, item, "is", "\"missed\"");
    } else if (cs_read_choice(s->reader, is, "the verdict on a target", states, 1, &choice)) {
        expectation->form = "missed";
    }
    static const char *const limits[] = {"LongestOutage", "DataLoss"};
    const cJSON *limit = cs_json_member(item, "limit");
    if (limit != nullptr && cs_read_choice(s->reader, limit, "the limit of a target", limits,
                                           CS_LEN(limits), &choice)) {
        expectation->to = limits[choice];
    }
    for (int i = 0; i < design->n_targets; i++) {
        const char *subject = design->targets[i].subject;
        names[i] = strchr(subject, '/') + 1;
        if (cs_means_service(s->reader, design, cs_text_at(name), names[i])) {
            /* Several are one family: "client/Recording". */
            expectation->subject = expectation->subject == nullptr
                                       ? subject
                                       : cs_arena_text(s->reader->arena, subject,
                                                       strcspn(subject, ","));
        }
    }
    if (expectation->subject == nullptr && design->n_targets == 0) {
        cs_error(s->reader, name, "The design has no targets. Remove this expectation.");
    } else if (expectation->subject == nullptr) {
        cs_error(s->reader, name, "There is no target for %s. Defined: %s.",
                 cs_found_text(s->reader, name),
                 cs_diag_list(s->reader->arena, names, (size_t)design->n_targets));
    }
}
