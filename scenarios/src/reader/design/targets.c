/* What the owner of a cluster asks for: "Targets" of a design, "targets" of a scenario. */
#include "scenarios/src/reader/design/targets.h"

#include <string.h>

#include "models/design/protection.h"
#include "scenarios/src/reader/numbers.h"
#include "scenarios/src/reader/scenario.h"
#include "sim/base/map.h"
#include "sim/base/spelling.h"

void cs_client_names_init(struct cs_name_index *names, struct cs_arena *arena,
                          const struct cs_design *design)
{
    size_t most = (size_t)design->n_components * CS_CLIENT_TYPES;
    const char **list = CS_NEW_ARRAY(arena, const char *, most + 1);
    int n = 0;
    for (int type = 0; type < CS_CLIENT_TYPES; type++) {
        const struct cs_client_type *client = &cs_client_types[type];
        int first = n;
        if ((type == CS_CLIENT_EXTERNAL_LOG_IN &&
             design->xprotect.external_entered_on == CS_NONE) ||
            (type == CS_CLIENT_VIDEO && design->unknown[CS_UNKNOWN_RECORDING_SERVERS])) {
            continue;
        }
        for (int i = 0; i < design->n_components; i++) {
            if (design->components[i].type == client->seen_by) {
                list[n++] = cs_arena_printf(arena, "%s, %s", client->name,
                                            design->components[i].name);
            }
        }
        if (n == first + 1) {
            list[first] = client->name;
        }
    }
    cs_name_index_init(names, arena, "client", list, n);
}

const char *cs_folded_name(struct cs_arena *arena, const char *name, size_t length)
{
    char *text = cs_arena_text(arena, name, length);
    size_t n = 0;
    for (size_t i = 0; i < length; i++) {
        char c = text[i];
        bool capital = c >= 'A' && c <= 'Z';
        bool kept = capital || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                    (unsigned char)c >= 0x80;
        if (kept) {
            text[n++] = capital ? (char)(c - 'A' + 'a') : c;
        }
    }
    text[n] = '\0';
    return text;
}

struct reading {
    struct cs_reader *reader;
    const struct cs_design *design;
    struct cs_service_target *list;
    int count;
    struct cs_name_index clients, groups, databases;
};

static bool is_same_folded(struct reading *reading, const char *key, const char *name,
                           size_t length)
{
    struct cs_arena *arena = reading->reader->arena;
    return strcmp(cs_folded_name(arena, key, strlen(key)), cs_folded_name(arena, name, length)) ==
           0;
}

/* "REC1" of "Recording, Recording Server REC1"; NULL: it is no such name. */
static const char *recorder_of(const char *name)
{
    static const char service[] = "Recording, ", type[] = "Recording Server ";
    if (strncmp(name, service, strlen(service)) != 0) {
        return nullptr;
    }
    name += strlen(service);
    return strncmp(name, type, strlen(type)) == 0 ? name + strlen(type) : name;
}

/* As results name a service: "Recording on REC1". */
static const char *shown_name(struct reading *reading, const char *name)
{
    const char *recorder = recorder_of(name);
    return recorder == nullptr
               ? name
               : cs_arena_printf(reading->reader->arena, "Recording on %s", recorder);
}

static bool names_computer(struct reading *reading, const char *key, const char *name)
{
    struct cs_arena *arena = reading->reader->arena;
    if (!cs_caseless_begins(key, "Recording on ")) {
        return false;
    }
    const struct cs_component *it = cs_recorder_of_service(
        reading->design, cs_arena_printf(arena, "client/%s", name));
    return it != nullptr && it->computer != CS_NONE &&
           cs_same_name(key + strlen("Recording on "),
                        reading->design->computers[it->computer].name);
}

/* Also as results name it, by the server or by its computer. */
static bool is_named(struct reading *reading, const char *key, const char *name)
{
    const char *recorder = recorder_of(name);
    const char *shown = shown_name(reading, name);
    return is_same_folded(reading, key, name, strlen(name)) ||
           is_same_folded(reading, key, shown, strlen(shown)) ||
           (recorder != nullptr && names_computer(reading, key, name));
}

/* Whether `key` names it: whole, or as "Recording" names "Recording, Recording Server REC1". */
static bool is_meant(struct reading *reading, const char *key, const char *name)
{
    return is_named(reading, key, name) || is_same_folded(reading, key, name, strcspn(name, ","));
}

bool cs_means_service(struct cs_reader *reader, const struct cs_design *design, const char *key,
                      const char *name)
{
    return is_meant(&(struct reading){.reader = reader, .design = design}, key, name);
}

/* Sets a limit that is given, unless it `yields` to one that is there. Returns whether it did. */
static bool replace(cs_time *own, cs_time limit, bool yields)
{
    const bool replaces = limit > 0 && !(yields && *own > 0);
    *own = replaces ? limit : *own;
    return replaces;
}

/* A miss is accepted for the limit that it was given with: `is_set` says that this one applies. */
static void accept(const char **own, const char *reason, bool is_set, bool yields)
{
    *own = is_set || (reason != nullptr && !yields) ? reason : *own;
}

/* The subject's target, or else the empty one after the last. */
static struct cs_service_target *find_target(const struct reading *reading, const char *subject)
{
    struct cs_service_target *it = reading->list;
    while (it->subject != nullptr && strcmp(it->subject, subject) != 0) {
        it++;
    }
    return it;
}

/* Adds one without limits if the subject has none yet. */
static struct cs_service_target *target_of(struct reading *reading, const char *type,
                                           const char *name)
{
    const char *subject = cs_arena_printf(reading->reader->arena, "%s/%s", type, name);
    struct cs_service_target *own = find_target(reading, subject);
    if (own->subject == nullptr) {
        reading->count++;
        own->subject = subject;
        cs_target_find_data(reading->reader->arena, reading->design, own);
    }
    return own;
}

/* A limit for all recording servers doesn't apply where the server's own target has one, although
 * the general limit may name the type of failure. */
static void drop_general_limits(struct cs_service_target *own)
{
    const struct cs_service_target before = *own;
    for (enum cs_failure_type type = 0; type < CS_AFTER_TYPES; type++) {
        const enum cs_failure_type limiting = cs_limiting_type(own->own_limits, type);
        if ((own->own_limits >> limiting & 1U) != 0 &&
            limiting != cs_outage_limit_type(&before, type)) {
            own->after[type] = 0;
            own->accepted.outage[type] = own->accepted.outage[limiting];
            own->given[type].file = nullptr;
        }
    }
}

/* Adds a limit, and takes its types of failure from the earlier ones. */
static void add_loss(struct cs_loss_limits *losses, struct cs_loss_limit limit)
{
    const struct cs_loss_limits earlier = *losses;
    *losses = (struct cs_loss_limits){};
    for (int i = 0; i < earlier.count; i++) {
        struct cs_loss_limit it = earlier.list[i];
        const bool stays = it.after == 0 ? limit.after != 0 : (it.after & ~limit.after) != 0;
        it.after &= ~limit.after;
        if (stays) {
            losses->list[losses->count++] = it;
        }
    }
    losses->list[losses->count++] = limit;
}

/* Returns whether the target has limits for lost data that apply. */
static bool set_losses(struct cs_service_target *own, const struct cs_service_target *target,
                       bool is_for_one)
{
    constexpr unsigned UNTYPED = 1U << CS_AFTER_OTHER;
    bool applies = false;
    for (int i = 0; i < target->losses.count; i++) {
        struct cs_loss_limit it = target->losses.list[i];
        const unsigned types = it.after == 0 ? UNTYPED : it.after;
        if (is_for_one && it.after == 0) { /* it also covers the types that others name */
            add_loss(&own->losses, (struct cs_loss_limit){.after = ~own->own_losses});
            own->losses.count--;
        } else if (!is_for_one) {
            if ((own->own_losses & UNTYPED) != 0 || (types & ~own->own_losses) == 0) {
                continue;
            }
            it.after &= ~own->own_losses;
        }
        own->own_losses |= is_for_one ? types : 0;
        add_loss(&own->losses, it);
        applies = true;
    }
    return applies;
}

static void set_uptimes(struct cs_service_target *own, const struct cs_service_target *target,
                        bool is_for_one)
{
    for (int period = 0; period < CS_PERIODS; period++) {
        if (target->uptimes[period].ppm > 0 &&
            (is_for_one || (own->own_uptimes >> period & 1) == 0)) {
            own->uptimes[period] = target->uptimes[period];
            own->own_uptimes |= is_for_one ? 1U << period : 0;
        }
    }
}

/* Later targets for the same subject replace earlier ones, each member apart: those of a scenario
 * stand after those of its design. A target for all recording servers yields to that for one. */
static void set_target(struct reading *reading, const cJSON *item, const char *type,
                       const char *name, const struct cs_service_target *target)
{
    struct cs_service_target *own = target_of(reading, type, name);
    if (target->losses.count > 0 && own->n_databases == 0 && own->unstored == nullptr) {
        const cJSON *limit = cs_json_member(item, "DataLoss");
        cs_error_at_key(reading->reader, limit != nullptr ? limit : item,
                        "%s stores no data. Remove \"DataLoss\", or set it for a service that "
                        "stores data, such as \"Recording\" or \"Configuration\".",
                        cs_quoted(reading->reader, name));
    }
    const bool is_for_one = strcmp(type, "client") == 0 && strchr(name, ',') != nullptr &&
                            is_named(reading, item->string, name);
    own->is_singled_out |= is_for_one;
    const bool yields = own->is_singled_out && !is_for_one;
    const bool sets_loss = set_losses(own, target, is_for_one);
    const bool sets_outage = replace(&own->longest_outage, target->longest_outage, yields);
    set_uptimes(own, target, is_for_one);
    own->loss_after_wire = own->losses.count != 1 || own->losses.list->after == 0
                               ? nullptr
                               : cs_failure_types_wire(reading->reader->arena,
                                                       own->losses.list->after);
    bool sets[CS_AFTER_TYPES];
    for (int i = 0; i < CS_AFTER_TYPES; i++) {
        sets[i] = i == CS_AFTER_OTHER ? sets_outage
                                      : replace(&own->after[i], target->after[i], yields);
        own->own_limits |= is_for_one && sets[i] ? 1U << i : 0;
    }
    for (enum cs_failure_type i = 0; i < CS_AFTER_TYPES; i++) {
        accept(&own->accepted.outage[i], target->accepted.outage[i],
               sets[cs_outage_limit_type(own, i)], yields);
        if (sets[i] || (i == CS_AFTER_OTHER && sets_loss)) {
            struct cs_place given = cs_json_place(reading->reader->json, item);
            own->given[i].file = given.file == nullptr ? nullptr
                                                       : cs_keep(reading->reader, given.file);
            own->given[i].line = given.line;
        }
    }
    drop_general_limits(own);
}

static const char *nearest_service(struct reading *reading, const char *key)
{
    size_t count = (size_t)(reading->clients.count + reading->groups.count +
                            reading->databases.count);
    const char **names = CS_NEW_ARRAY(reading->reader->arena, const char *, count + 1);
    size_t n = 0;
    for (int i = 0; i < reading->clients.count; i++) {
        const char *name = reading->clients.names[i], *recorder = recorder_of(name);
        names[n++] = shown_name(reading, name);
        const char *component = strchr(name, ',');
        if (recorder != nullptr && (is_same_folded(reading, key, recorder, strlen(recorder)) ||
                                    is_same_folded(reading, key, component, strlen(component)))) {
            return cs_meant(reading->reader, names[n - 1]);
        }
    }
    for (int i = 0; !reading->groups.is_hidden && i < reading->groups.count; i++) {
        names[n++] = reading->groups.names[i];
    }
    for (int i = 0; i < reading->databases.count; i++) {
        names[n++] = reading->databases.names[i];
    }
    const char **plain = CS_NEW_ARRAY(reading->reader->arena, const char *, count + 1);
    for (size_t i = 0; i < n; i++) {
        plain[i] = cs_folded_name(reading->reader->arena, names[i], strlen(names[i]));
    }
    const char *found = cs_nearest(cs_folded_name(reading->reader->arena, key, strlen(key)), plain,
                                   n);
    const char *nearest = nullptr;
    for (size_t i = 0; i < n; i++) {
        nearest = plain[i] == found ? names[i] : nearest;
    }
    return nearest != nullptr ? cs_meant(reading->reader, nearest)
                              : cs_arena_printf(reading->reader->arena, " Defined: %s.",
                                                cs_diag_list(reading->reader->arena, names, n));
}

/* By its name, or as "database App" where a role has that name, too; CS_NONE. */
static int database_named(struct reading *reading, const char *key)
{
    const struct cs_name_index *all = &reading->databases;
    int found = cs_name_index_find(all, key);
    if (found == CS_NONE && cs_caseless_begins(key, "database ")) {
        found = cs_name_index_find(all, key + strlen("database "));
    }
    for (int i = 0; found == CS_NONE && i < all->count; i++) {
        found = is_named(reading, key, all->names[i]) ? i : CS_NONE;
    }
    return found;
}

static void warn_if_empty(struct reading *reading, const cJSON *item, const struct cs_group *role)
{
    if (role->n_resources == 0) {
        cs_warn(reading->reader, item,
                "The target for %s is not tested: %s. Name a service or a database.",
                cs_quoted(reading->reader, role->name),
                reading->groups.is_hidden ? "the design has no cluster"
                                          : "the role has no resources");
    }
}

/* Gives `own` the limits of `role` for whatever it has no limit for, with their accepted misses. */
static void fill_gaps(struct cs_service_target *own, const struct cs_service_target *role)
{
    const struct cs_service_target given = *own;
    for (enum cs_failure_type type = 0; type < CS_AFTER_TYPES; type++) {
        if (cs_outage_limit(&given, type) == 0) {
            own->after[type] = role->after[type];
            own->accepted.outage[type] = role->accepted.outage[type];
            own->given[type] = role->given[type].file != nullptr ? role->given[type]
                                                                 : own->given[type];
        }
    }
    (void)replace(&own->longest_outage, role->longest_outage, true);
    for (int period = 0; cs_highest_uptime(&given) == 0 && period < CS_PERIODS; period++) {
        own->uptimes[period] = role->uptimes[period];
    }
}

/* The resource of the Management Server also runs without its database. Log-in shows whether the
 * role serves anybody. */
static void imply_log_in(struct reading *reading)
{
    const struct cs_design *design = reading->design;
    const int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    const int resource = manager == CS_NONE ? CS_NONE : design->components[manager].resource;
    if (resource == CS_NONE || design->resources[resource].group == CS_NONE) {
        return;
    }
    const char *subject = cs_arena_printf(reading->reader->arena, "group/%s",
                                          reading->groups.names[design->resources[resource].group]);
    const struct cs_service_target *role = find_target(reading, subject);
    for (int i = 0; role->subject != nullptr && i < reading->clients.count; i++) {
        const char *name = reading->clients.names[i];
        if (is_meant(reading, cs_client_types[CS_CLIENT_LOG_IN].name, name)) {
            fill_gaps(target_of(reading, "client", name), role);
        }
    }
}

static void apply(struct reading *reading, const cJSON *item,
                  const struct cs_service_target *target)
{
    const char *key = item->string;
    bool found = false;
    for (int i = 0; i < reading->clients.count; i++) {
        if (is_meant(reading, key, reading->clients.names[i])) {
            set_target(reading, item, "client", reading->clients.names[i], target);
            found = true;
        }
    }
    for (int i = 0; !found && i < reading->groups.count; i++) {
        if (is_meant(reading, key, reading->groups.names[i])) {
            set_target(reading, item, "group", reading->groups.names[i], target);
            warn_if_empty(reading, item, &reading->design->groups[i]);
            found = true;
        }
    }
    int database = found ? CS_NONE : database_named(reading, key);
    if (database != CS_NONE) {
        set_target(reading, item, "database", reading->databases.names[database], target);
    } else if (!found) {
        cs_error_at_key(reading->reader, item, "There is no service, role or database %s.%s",
                        cs_quoted(reading->reader, key), nearest_service(reading, key));
    }
}

/* What follows the percentage at the start of a text, without blanks; NULL if there is none. */
static const char *after_percentage(const char *text, struct cs_decimal *percent)
{
    const char *end = cs_number_read(text, false, percent);
    end = end == nullptr ? nullptr : end + strspn(end, " ");
    return end == nullptr || *end != '%' ? nullptr : end + 1 + strspn(end + 1, " ");
}

/* "99.95%" in millionths, whatever follows it; -1 when it is no such text. */
static int64_t share_of(struct cs_reader *reader, const cJSON *item)
{
    constexpr int DECIMALS = 4;
    constexpr int PER_PERCENT = 10000;
    struct cs_decimal percent;
    bool good = after_percentage(cs_value_at(reader, item), &percent) != nullptr &&
                percent.whole < 100 && percent.decimals <= DECIMALS;
    return good ? cs_number_times(&percent, PER_PERCENT) : -1;
}

/* The period that these words after a percentage name; CS_PERIODS: none. */
static enum cs_period_kind period_named(struct cs_arena *arena, const char *rest)
{
    const char *words = cs_folded_name(arena, rest, strlen(rest));
    enum cs_period_kind period = *rest == '\0' ? CS_LONG_RUN : CS_PER_YEAR;
    while (period > CS_LONG_RUN && period < CS_PERIODS &&
           strcmp(words, cs_arena_printf(arena, "per%s", cs_period_name(period))) != 0 &&
           strcmp(words, cs_arena_printf(arena, "%sly", cs_period_name(period))) != 0) {
        period++;
    }
    return period;
}

enum cs_period_kind cs_period_in(struct cs_arena *arena, const char *availability)
{
    const char *rest = after_percentage(availability, &(struct cs_decimal){});
    return rest == nullptr ? CS_LONG_RUN : period_named(arena, rest);
}

/* The period after a valid percentage, as in "99.9% per quarter". */
static bool read_period(struct cs_reader *reader, const cJSON *item, struct cs_period_rule *rule)
{
    const char *rest = after_percentage(cs_value_at(reader, item), &(struct cs_decimal){});
    const enum cs_period_kind period = period_named(reader->arena, rest);
    if (period == CS_PERIODS) {
        cs_error(reader, item,
                 "%s is no period. Use \"per month\", \"per quarter\" or \"per year\".",
                 cs_quoted(reader, rest));
        return false;
    }
    *rule = (struct cs_period_rule){period, period == CS_LONG_RUN ? 0 : CS_USUAL_TOLERATED_PPM};
    return true;
}

static bool read_missed_periods(struct cs_reader *reader, const cJSON *item,
                                struct cs_period_rule *rule)
{
    constexpr int LEAST_PPM = 1000;
    constexpr int MOST_PPM = 500000;
    struct cs_decimal percent;
    const int64_t share = cs_percent_read(cs_value_at(reader, item), &percent)
                              ? share_of(reader, item)
                              : -1;
    if (rule->period == CS_LONG_RUN) {
        cs_error_at_key(reader, item,
                        "\"MissedPeriods\" requires an availability with a period, such as "
                        "\"99.9%% per quarter\".");
        return false;
    }
    if (share < LEAST_PPM || share > MOST_PPM) {
        cs_expected_literal(reader, item, "a percentage from 0.1% to 50%, such as \"10%\"");
        return false;
    }
    rule->tolerated_ppm = (int32_t)share;
    return true;
}

/* The percentage that a number stands for: "99.9" for a share such as "0.999", else the same. */
static const char *as_percent(struct cs_reader *reader, const char *text)
{
    struct cs_decimal number;
    if (cs_number_read(text, false, &number) == nullptr || number.whole > 0 ||
        number.fraction == 0) {
        return text;
    }
    return cs_arena_printf(reader->arena, "%.15g", (double)cs_number_times(&number, 1000000) / 1e4);
}

/* 99.9, "99.9%" or "99.9% per quarter". */
static bool read_availability(struct cs_reader *reader, const cJSON *item, struct cs_uptime *uptime)
{
    constexpr int PER_PERCENT = 10000;
    int64_t *share = &uptime->ppm;
    bool is_number = cJSON_IsNumber(item) && item->valuedouble >= CS_TARGET_SHARE_LEAST &&
                     item->valuedouble <= CS_TARGET_SHARE_MOST;
    *share = is_number ? (int64_t)(item->valuedouble * PER_PERCENT + 0.5) : share_of(reader, item);
    if (*share <= 0) {
        cs_expected_literal(
            reader, item, "a percentage between 0 and 100, such as 99.9, with at most 4 decimals");
        return false;
    }
    if (is_number && item->valuedouble < 1) {
        const char *found = cs_found_text(reader, item);
        const char *percent = as_percent(reader, found);
        cs_warn(reader, item,
                "%s is read as %s %%, but can also mean %s %%. Write \"%s%%\" or \"%s%%\".", found,
                found, percent, found, percent);
    }
    return is_number || read_period(reader, item, &uptime->rule);
}

/* Whether a percentage may have been meant: "99.95", or the number. */
static bool lacks_percent(struct cs_reader *reader, const cJSON *item)
{
    struct cs_decimal number;
    const char *text = cJSON_IsNumber(item) ? cs_found_text(reader, item)
                                            : cs_value_at(reader, item);
    const char *end = cs_number_read(text, false, &number);
    return end != nullptr && *end == '\0' && number.whole < 100;
}

/* "0s", no outage at all, is the shortest time that there is: 0 stands for no target. */
static bool read_limit(struct cs_reader *reader, const cJSON *item, cs_time *limit)
{
    if (lacks_percent(reader, item)) {
        const char *found = cJSON_IsString(item) ? item->valuestring : cs_found_text(reader, item);
        cs_error(reader, item,
                 "%s has no unit. Use \"%s%%\" for an availability, or a duration such as \"5m\".",
                 cs_found_text(reader, item), as_percent(reader, found));
        return false;
    }
    bool good = cs_read_duration(reader, item, 0, CS_TIME_MAX, limit);
    *limit += good && *limit == 0;
    return good;
}

const char *const cs_target_members[CS_TARGET_MEMBERS] = {
    "LongestOutage", "Node",          "Host",         "Storage",      "Network",
    "Software",      "Rack",          "Room",         "Site",         "Maintenance",
    "DataLoss",      "DataLossAfter", "Availability", "MissedPeriods"};

/* What one object of a target gives: any limits for outages, and one of each other kind. */
struct given {
    struct cs_service_target *target;
    struct cs_uptime uptime;
    struct cs_loss_limit loss;
};

/* Where the value of a member goes; NULL for one that is no time. */
static cs_time *limit_of(struct given *given, const char *member)
{
    struct cs_service_target *target = given->target;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        if (cs_same_text(member, cs_failure_types[type].member)) {
            return &target->after[type];
        }
    }
    return strcmp(member, "LongestOutage") == 0 ? &target->longest_outage
           : strcmp(member, "DataLoss") == 0    ? &given->loss.most
                                                : nullptr;
}

/* One type of failure, or a list of them. */
static bool read_loss_after(struct cs_reader *reader, const cJSON *item, const cJSON *types,
                            unsigned *given)
{
    constexpr int CHOICES = CS_AFTER_MAINTENANCE - 1;
    const char *names[CHOICES];
    for (int i = 0; i < CHOICES; i++) {
        names[i] = cs_failure_types[i + 1].member;
    }
    if (cs_json_member(item, "DataLoss") == nullptr) {
        cs_error_at_key(reader, types, "\"DataLossAfter\" requires a limit. Add \"DataLoss\".");
        return false;
    }
    bool is_list = cJSON_IsArray(types) && types->child != nullptr;
    for (const cJSON *type = is_list ? types->child : types; type != nullptr;
         type = is_list ? type->next : nullptr) {
        size_t choice = 0;
        if (!cs_read_choice(reader, type, "a type of failure", names, CHOICES, &choice)) {
            return false;
        }
        *given |= 1U << (choice + 1);
    }
    return true;
}

static bool read_member(struct cs_reader *reader, const cJSON *item, const char *key,
                        struct given *given)
{
    const cJSON *member = cs_json_member(item, key);
    cs_time *limit = limit_of(given, key);
    return limit != nullptr                   ? read_limit(reader, member, limit)
           : strcmp(key, "Availability") == 0 ? read_availability(reader, member, &given->uptime)
           : strcmp(key, "MissedPeriods") == 0
               ? read_missed_periods(reader, member, &given->uptime.rule)
               : read_loss_after(reader, item, member, &given->loss.after);
}

/* Where the reason goes for which a miss of the member's limit is accepted. NULL: the target has no
 * such limit. */
static const char **reason_of(struct given *given, const char *member)
{
    struct cs_service_target *target = given->target;
    for (enum cs_failure_type type = 0; type < CS_AFTER_TYPES; type++) {
        const char *own = type == CS_AFTER_OTHER ? "LongestOutage" : cs_failure_types[type].member;
        if (strcmp(member, own) == 0 && cs_outage_limit(target, type) > 0) {
            return &target->accepted.outage[type];
        }
    }
    return strcmp(member, "DataLoss") == 0 && given->loss.most > 0        ? &given->loss.accepted
           : strcmp(member, "Availability") == 0 && given->uptime.ppm > 0 ? &given->uptime.accepted
                                                                          : nullptr;
}

static bool read_accepted(struct cs_reader *reader, const cJSON *object, struct given *given)
{
    bool good = cs_is_object(reader, object, "types of failure with a reason for each") &&
                cs_check_members(reader, object, "\"Accepted\"", cs_target_members,
                                 CS_TARGET_MEMBERS);
    for (const cJSON *item = good ? object->child : nullptr; item != nullptr; item = item->next) {
        const char **reason = reason_of(given, item->string);
        if (reason == nullptr) {
            cs_error_at_key(reader, item, "The target has no limit for %s. Remove this entry.",
                            cs_quoted(reader, item->string));
            good = false;
        } else if (!cs_read_text(reader, item, "the reason, as text in quotes", reason)) {
            good = false;
        } else if ((*reason)[strspn(*reason, " ")] == '\0') {
            cs_error(reader, item, "The reason is empty. Say why this miss is acceptable.");
            good = false;
        }
    }
    return good;
}

/* An accepted type of failure gets the limit that applies to it as one of its own. So do the fault
 * domains that would follow it, whose misses nobody has accepted. */
static void set_accepted_apart(const struct cs_design *design, struct cs_service_target *target)
{
    static const struct {
        enum cs_failure_type type;
        enum cs_domain_type domain;
    } followers[] = {{CS_AFTER_HOST, CS_DOMAIN_HOST},
                     {CS_AFTER_ROOM, CS_DOMAIN_ROOM},
                     {CS_AFTER_RACK, CS_DOMAIN_RACK}};
    const struct cs_service_target given = *target;
    for (enum cs_failure_type type = CS_AFTER_OTHER + 1; type < CS_AFTER_TYPES; type++) {
        if (given.accepted.outage[type] != nullptr) {
            target->after[type] = cs_outage_limit(&given, type);
        }
    }
    for (size_t i = 0; i < CS_LEN(followers); i++) {
        const enum cs_failure_type type = followers[i].type;
        const enum cs_failure_type followed = cs_outage_limit_type(target, type);
        if (followed != CS_AFTER_OTHER && given.accepted.outage[followed] != nullptr &&
            cs_count_domains(design, followers[i].domain) > 0) {
            target->after[type] = cs_outage_limit(&given, type);
        }
    }
}

/* The members of a target, or with `is_further` of an element of its list "Also". */
static bool read_members(struct cs_reader *reader, const cJSON *item, bool is_further,
                         struct given *given)
{
    const char *allowed[CS_TARGET_MEMBERS + 2] = {[CS_TARGET_MEMBERS] = "Accepted", "Also"};
    memcpy(allowed, cs_target_members, sizeof cs_target_members);
    const size_t first = is_further ? CS_AFTER_TYPES : 0, count = CS_LEN(allowed) - is_further;
    bool good = cs_check_members(reader, item, is_further ? "a further limit" : "a target",
                                 allowed + first, count - first);
    bool any = !is_further && cs_json_member(item, "Also") != nullptr;
    for (size_t i = first; i < CS_TARGET_MEMBERS; i++) {
        if (cs_json_member(item, cs_target_members[i]) != nullptr) {
            any = true;
            good = read_member(reader, item, cs_target_members[i], given) && good;
        }
    }
    if (!any && good && is_further) {
        cs_missing(reader, item, "Availability", "a further availability, \"99.5%% per month\"");
    } else if (!any && good) {
        cs_missing(reader, item, "LongestOutage", "the longest outage that is acceptable, \"5m\"");
    }
    const cJSON *accepted = cs_json_member(item, "Accepted");
    return any && good && (accepted == nullptr || read_accepted(reader, accepted, given));
}

/* Moves the availability and the limit for lost data into the target, unless it has them. */
static bool keep_limits(struct cs_reader *reader, const cJSON *item, const struct given *given)
{
    struct cs_service_target *target = given->target;
    struct cs_uptime *uptime = &target->uptimes[given->uptime.rule.period];
    bool is_twice = given->uptime.ppm > 0 && uptime->ppm > 0;
    for (int i = 0; given->loss.most > 0 && i < target->losses.count; i++) {
        const unsigned after = target->losses.list[i].after;
        is_twice |= after == given->loss.after || (after & given->loss.after) != 0;
    }
    if (is_twice) {
        cs_error(reader, item,
                 "The target already has a limit for the same period or type of failure. Remove "
                 "one of them.");
        return false;
    }
    *uptime = given->uptime.ppm > 0 ? given->uptime : *uptime;
    if (given->loss.most > 0) {
        add_loss(&target->losses, given->loss);
    }
    return true;
}

static bool read_target(struct cs_reader *reader, const cJSON *item,
                        struct cs_service_target *target)
{
    struct given given = {.target = target};
    if (share_of(reader, item) > 0) { /* "99.9%" */
        return read_availability(reader, item, &given.uptime) && keep_limits(reader, item, &given);
    }
    if (!cJSON_IsObject(item)) { /* "5m" alone is the usual target */
        return read_limit(reader, item, &target->longest_outage);
    }
    bool good = read_members(reader, item, false, &given) && keep_limits(reader, item, &given);
    const cJSON *also = cs_json_member(item, "Also");
    if (also == nullptr || !cs_is_list(reader, also, "further limits")) {
        return good && also == nullptr;
    }
    for (const cJSON *it = also->child; it != nullptr; it = it->next) {
        given = (struct given){.target = target};
        good = cs_is_object(reader, it, "a further limit") &&
               read_members(reader, it, true, &given) && keep_limits(reader, it, &given) && good;
    }
    return good;
}

const char *cs_target_member_of(const char *text)
{
    struct cs_decimal percent;
    return after_percentage(text, &percent) != nullptr ? "Availability" : "LongestOutage";
}

void cs_design_read_targets(struct cs_reader *reader, const cJSON *root, struct cs_design *design)
{
    const cJSON *targets = cs_json_member(root, "Targets");
    if (targets == nullptr || !cs_is_object(reader, targets, "targets (service and duration)")) {
        return;
    }
    struct cs_design_names names;
    struct reading reading = {.reader = reader, .design = design};
    cs_design_names_init(&names, reader->arena, design);
    cs_client_names_init(&reading.clients, reader->arena, design);
    reading.groups = names.of[CS_PT_GROUP];
    reading.databases = names.of[CS_PT_DATABASE];
    int most = reading.clients.count + reading.groups.count + reading.databases.count;
    reading.list = CS_NEW_ARRAY(reader->arena, struct cs_service_target, (size_t)most + 1);
    for (const cJSON *item = targets->child; item != nullptr; item = item->next) {
        struct cs_service_target target = {0};
        if (read_target(reader, item, &target)) {
            apply(&reading, item, &target);
        }
    }
    imply_log_in(&reading);
    for (int i = 0; i < reading.count; i++) {
        set_accepted_apart(design, &reading.list[i]);
    }
    design->targets = reading.list;
    design->n_targets = reading.count;
}
