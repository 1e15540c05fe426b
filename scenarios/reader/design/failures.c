/* What fails by itself, and who mends it: "Failures" and "RepairCrews" of a design. */
#include <string.h>

#include "models/actions/hazards.h"
#include "models/actions/imitations.h"
#include "models/sql/hosting.h"
#include "scenarios/reader/dates.h"
#include "scenarios/reader/design/server_failures.h"
#include "scenarios/reader/scenario.h"
#include "scenarios/reader/settings.h"
#include "sim/base/json_writer.h"

enum { CREWS_MAX = 64, CREW_SIZE_MAX = 1000, DAYS = 7, DOUBT_MAX = 100 };

static const char *const weekdays[DAYS] = {"Monday", "Tuesday",  "Wednesday", "Thursday",
                                           "Friday", "Saturday", "Sunday"};

/* The failure processes while they are read. */
struct failures {
    struct cs_scenario_reader steps; /* its design is NULL when that has mistakes */
    struct cs_reader *reader;
    const cJSON *root;
    struct cs_name_index crews;
    struct cs_hazard *hazards; /* the default ones, then the design's own */
    int n_defaults, n_hazards;
    int n_supplied;            /* by supplied_failures; they follow the default ones */
    struct cs_hazard *of_kind; /* by kind: what "Failures" says of it */
    bool *named;               /* by default process: "Failures" says something of it */
};

/* ---- Crews ---- */

/* The day of the week that `text` begins with; sets its end. */
static int day_at(const char *text, const char **end)
{
    for (int day = 0; day < DAYS; day++) {
        size_t length = strlen(weekdays[day]);
        size_t same = 0;
        while (same < length && cs_lower(text[same]) == cs_lower(weekdays[day][same])) {
            same++;
        }
        if (same == length) {
            *end = text + length + strspn(text + length, " ");
            return day;
        }
    }
    return CS_NONE;
}

/* "Sunday", or "Monday-Friday", which may pass over the end of the week. */
static void read_days(struct cs_reader *reader, const cJSON *item, struct cs_crew *crew)
{
    const char *end = "";
    int first = day_at(cs_value_at(reader, item), &end);
    int last = *end == '-' ? day_at(end + 1 + strspn(end + 1, " "), &end) : first;
    if (first == CS_NONE || last == CS_NONE || *end != '\0') {
        cs_expected(reader, item, "days, such as \"Monday-Friday\" or \"Sunday\"");
        return;
    }
    crew->days = 0;
    for (int day = first; day != last; day = (day + 1) % DAYS) {
        crew->days |= 1u << day;
    }
    crew->days |= 1u << last;
}

static void read_hours(struct cs_reader *reader, const cJSON *item, struct cs_crew *crew)
{
    cs_time from = 0;
    cs_time to = 0;
    const char *end = cs_time_of_day(cs_value_at(reader, item), &from);
    end = end == NULL ? "" : end + strspn(end, " ");
    end = *end == '-' ? cs_time_of_day(end + 1 + strspn(end + 1, " "), &to) : NULL;
    if (end == NULL || *end != '\0' || to <= from) {
        cs_expected(reader, item, "working hours, such as \"08:00-18:00\" or \"00:00-24:00\"");
        return;
    }
    crew->from = from;
    crew->to = to;
}

static void read_crews(struct failures *f, const cJSON *root, struct cs_design *design)
{
    static const char *const allowed[] = {"Name", "Size", "Hours", "Days"};
    struct cs_reader *reader = f->reader;
    const cJSON **items = NULL;
    int count = cs_read_entities(reader, cs_json_member(root, "RepairCrews"), "repair crew",
                                 CREWS_MAX, &items, &f->crews);
    struct cs_crew *crews = CS_NEW_ARRAY(reader->arena, struct cs_crew, (size_t)count + 1);
    for (int i = 0; i < count; i++) {
        const cJSON *size = cs_json_member(items[i], "Size");
        const cJSON *hours = cs_json_member(items[i], "Hours");
        const cJSON *days = cs_json_member(items[i], "Days");
        int64_t people = 1;
        crews[i] = (struct cs_crew){
            .name = f->crews.names[i], .to = CS_DAY, .days = (1u << DAYS) - 1};
        if (!cJSON_IsObject(items[i])) {
            continue;
        }
        cs_check_members(reader, items[i], "a repair crew", allowed, CS_LEN(allowed));
        if (size != NULL &&
            !cs_read_integer(reader, size, 1, CREW_SIZE_MAX, "simultaneous repairs", &people)) {
            people = 1;
        }
        crews[i].size = (int)people;
        if (hours != NULL) {
            read_hours(reader, hours, &crews[i]);
        }
        if (days != NULL) {
            read_days(reader, days, &crews[i]);
        }
    }
    if (design != NULL) {
        design->crews = crews;
        design->n_crews = count;
    }
}

static void read_reaction(struct cs_reader *reader, const cJSON *item, struct cs_design *design)
{
    struct cs_duration reaction = {0};
    bool never = false;
    if (item != NULL && cs_read_timing(reader, item, &never, NULL, &reaction) && design != NULL) {
        design->reaction = reaction;
        design->no_reaction = never;
    }
}

/* ---- Processes ---- */

/* Time must pass between two failures, and they must fall into a run that there can be. */
static void read_every(struct cs_reader *reader, const cJSON *item, struct cs_hazard *hazard)
{
    if (!cs_read_timing(reader, item, &hazard->never, &hazard->every_between, &hazard->every) ||
        hazard->never) {
        return;
    }
    cs_time mean = cs_dist_mean(&hazard->every.dist);
    if (mean < CS_SECOND || mean >= CS_TIME_MAX) {
        cs_expected(reader, item, "\"never\", or a time with a mean from 1 s to 285 years");
    }
}

/* Reads what the members of `item` say into `hazard`. */
static void read_times(struct failures *f, const cJSON *item, struct cs_hazard *hazard)
{
    const cJSON *every = cs_json_member(item, "Every");
    const cJSON *repair = cs_json_member(item, "Repair");
    const cJSON *crew = cs_json_member(item, "Crew");
    const cJSON *on = cs_json_member(item, "On");
    const cJSON *at = cs_json_member(item, "At");
    const cJSON *doubt = cs_json_member(item, "Doubt");
    size_t day = 0;
    if (doubt != NULL && !cs_read_integer(f->reader, doubt, 1, DOUBT_MAX, "(factor of uncertainty)",
                                          &hazard->doubt)) {
        hazard->doubt = 0;
    }
    if (every != NULL) {
        read_every(f->reader, every, hazard);
    }
    if (repair != NULL) {
        (void)cs_read_timing(f->reader, repair, NULL, &hazard->repair_between, &hazard->repair);
    }
    if (crew != NULL && !cs_read_reference(f->reader, crew, &f->crews, &hazard->crew)) {
        hazard->crew = CS_NONE;
    }
    if (on != NULL && cs_read_choice(f->reader, on, "a day of the week", weekdays, DAYS, &day)) {
        hazard->weekday = (int)day;
    }
    if (at != NULL && !cs_read_time_of_day(f->reader, at, &hazard->time_of_day)) {
        hazard->time_of_day = -1;
    }
}

/* Changes in `hazard` what `item` says and was read into `said`. */
static void change(const cJSON *item, const struct cs_hazard *said, struct cs_hazard *hazard)
{
    if (cs_json_member(item, "Every") != NULL) {
        hazard->every = said->every;
        hazard->every_between = said->every_between;
        hazard->never = said->never;
    }
    if (cs_json_member(item, "Repair") != NULL) {
        hazard->repair = said->repair;
        hazard->repair_between = said->repair_between;
    }
    if (cs_json_member(item, "Crew") != NULL) {
        hazard->crew = said->crew;
    }
    if (cs_json_member(item, "Doubt") != NULL) {
        hazard->doubt = said->doubt;
    }
    if (cs_json_member(item, "On") != NULL) {
        hazard->weekday = said->weekday;
    }
    if (cs_json_member(item, "At") != NULL) {
        hazard->time_of_day = said->time_of_day;
    }
}

int cs_inherited_kind(const cJSON *root, const struct cs_design *design,
                      const struct cs_hazard *hazard)
{
    int kind = hazard->kind == CS_HZ_COMPUTER_HARDWARE  ? CS_HZ_SERVER_HARDWARE
               : hazard->kind == CS_HZ_COMPUTER_UPDATES ? CS_HZ_UPDATES
                                                        : CS_NONE;
    if (kind == CS_NONE || !cs_omits_cluster(root)) {
        return CS_NONE;
    }
    int computer = hazard->steps->computer;
    bool is_node = computer == cs_management_computer(design) ||
                   cs_pair_node_on(design, computer) != CS_NONE;
    return is_node ? kind : CS_NONE;
}

/* A process's own kind takes precedence over the inherited one, member by member. */
static void inherit_kinds(struct failures *f, const cJSON *all)
{
    for (int i = 0; i < f->n_defaults; i++) {
        struct cs_hazard *it = &f->hazards[i];
        int kind = cs_inherited_kind(f->root, f->steps.design, it);
        const cJSON *item = kind == CS_NONE ? NULL
                                            : cs_json_member(all, cs_hazard_kinds[kind].name);
        if (item != NULL) {
            change(item, &f->of_kind[kind], it);
            change(cs_json_member(all, cs_hazard_kinds[it->kind].name), &f->of_kind[it->kind], it);
            f->named[i] = true;
        }
    }
}

/* What the program has a process for already: all of a kind (`one` false), or one by its name. */
static void read_default(struct failures *f, const cJSON *item, int kind, bool one)
{
    static const char *const allowed[] = {"Every", "On", "At", "Doubt", "Repair", "Crew"};
    bool mended = cs_repair_verb(cs_hazard_kinds[kind].strike) != CS_NONE; /* else by itself */
    if (!cs_is_object(f->reader, item, "a failure")) {
        return;
    }
    struct cs_hazard said = {.crew = CS_NONE, .weekday = CS_NONE, .time_of_day = -1};
    cs_check_members(f->reader, item, cs_hazard_kinds[kind].name, allowed, mended ? 6 : 4);
    read_times(f, item, &said);
    if (!one) {
        f->of_kind[kind] = said;
    }
    /* what has a date in the design strikes then */
    bool strikes = kind == CS_HZ_PASSWORD_EXPIRY || kind == CS_HZ_CERTIFICATE_EXPIRY;
    bool any = false;
    for (int i = 0; i < f->n_defaults; i++) {
        struct cs_hazard *hazard = &f->hazards[i];
        if (hazard->kind == kind && (!one || strcmp(hazard->name, item->string) == 0)) {
            change(item, &said, hazard);
            f->named[i] = true;
            strikes = strikes || !hazard->never;
            any = true;
        }
    }
    if (any && !strikes && cs_json_member(item, "Every") == NULL &&
        cs_json_member(item, "Repair") == NULL) {
        cs_missing(f->reader, item, "Every",
                   "the mean time between failures: by default, %s never occurs",
                   cs_hazard_kinds[kind].name);
    }
}

static int steps_in(const cJSON *list)
{
    return cJSON_IsArray(list) ? cJSON_GetArraySize(list) : 0;
}

/* Until version 1.1, `init` wrote the hang of a service on a single server as a crash that a
 * person repairs. Monitoring would never end it. */
static void restore_hang(const struct cs_design *design, const struct cs_hazard *hazard,
                         struct cs_action_spec *steps)
{
    if (design != NULL && hazard->name != NULL && hazard->n_strikes == 1 &&
        hazard->n_repairs == 1 && steps[0].verb == CS_V_KILL_COMPONENT &&
        steps[1].verb == CS_V_START_SERVICE && steps[0].component != CS_NONE &&
        steps[0].component == steps[1].component &&
        cs_component_can_hang(design, steps[0].component) &&
        cs_hazard_kind_title(hazard) == cs_hazard_kinds[CS_HZ_SERVICE_HANG].title) {
        steps[0].verb = CS_V_HANG_COMPONENT;
        steps[1].verb = CS_V_REPAIR_COMPONENT;
    }
}

/* Until version 1.1, `init` wrote a faulty update of SQL Server outside the cluster as a power loss
 * of its computer, and examples its hang. That is a server failure, which other remedies end. */
static void restore_sql_fault(const struct cs_design *design, const struct cs_hazard *hazard,
                              struct cs_action_spec *steps)
{
    static const char *const hangs[] = {"SQL Server hangs", "ServiceHang of SQL Server"};
    if (design == NULL || hazard->name == NULL || hazard->n_strikes != 1 ||
        hazard->n_repairs != 1 || steps[0].verb != CS_V_POWER_LOSS ||
        steps[1].verb != CS_V_POWER_ON || !cs_sql_runs_on(design, steps[0].computer) ||
        steps[1].computer != steps[0].computer) {
        return;
    }
    bool is_hang = cs_is_one_of(hazard->name, hangs, CS_LEN(hangs));
    if (is_hang || strcmp(hazard->name, "BadUpdate of SQL Server") == 0) {
        steps[0].verb = is_hang ? CS_V_HANG_SERVICE : CS_V_KILL_SERVICE;
        steps[1].verb = CS_V_REPAIR_SERVICE;
    }
}

enum { PAIR_UPDATE_STEPS = 3 };

/* A faulty update is written as the end of a process, which a pair would simply restart. There it
 * also keeps the services from starting (M39), until a person rolls it back and starts the nodes.
 */
static void extend_pair_update(const struct cs_design *design, struct cs_hazard *hazard,
                               struct cs_action_spec *steps)
{
    if (design == NULL || hazard->n_strikes != 1 || hazard->n_repairs != 1 ||
        cs_imitation_of(hazard->name, steps) != CS_IMITATES_UPDATE ||
        !(steps->component == CS_NONE ? cs_pair_has_sql(design)
                                      : cs_pair_runs(design, steps->component))) {
        return;
    }
    static const enum cs_verb_id verbs[PAIR_UPDATE_STEPS] = {
        CS_V_BREAK_PAIR_START, CS_V_REPAIR_PAIR_START, CS_V_START_PAIR_NODE};
    steps[1 + PAIR_UPDATE_STEPS] = steps[1];
    for (int i = 0; i < PAIR_UPDATE_STEPS; i++) {
        steps[1 + i] = cs_no_action();
        steps[1 + i].verb = verbs[i];
    }
    hazard->n_strikes = 2;
    hazard->n_repairs = PAIR_UPDATE_STEPS;
}

/* "Do" and "Undo" of a process of the design's own. */
static void read_steps(struct failures *f, const cJSON *item, struct cs_hazard *hazard)
{
    const cJSON *strikes = cs_json_member(item, "Do");
    const cJSON *repairs = cs_json_member(item, "Undo");
    size_t room = (size_t)steps_in(strikes) + (size_t)steps_in(repairs) + PAIR_UPDATE_STEPS;
    struct cs_action_spec *steps = CS_NEW_ARRAY(f->reader->arena, struct cs_action_spec, room);
    hazard->steps = steps;
    if (cs_is_list(f->reader, strikes, "actions")) {
        hazard->n_strikes = cs_scenario_read_steps(&f->steps, strikes, false, steps);
    }
    if (repairs != NULL && cs_is_list(f->reader, repairs, "actions")) {
        hazard->n_repairs = cs_scenario_read_steps(&f->steps, repairs, true,
                                                   steps + hazard->n_strikes);
    }
    if (cJSON_IsArray(strikes) && hazard->n_strikes == 0) {
        cs_error(f->reader, strikes, "\"Do\" is empty. Add at least one action.");
    }
    restore_hang(f->steps.design, hazard, steps);
    restore_sql_fault(f->steps.design, hazard, steps);
    extend_pair_update(f->steps.design, hazard, steps);
}

static void read_own(struct failures *f, const cJSON *item)
{
    static const char *const allowed[] = {"Do", "Undo",   "Every", "On",
                                          "At", "Repair", "Crew",  "Doubt"};
    struct cs_hazard *hazard = &f->hazards[f->n_hazards];
    *hazard = (struct cs_hazard){
        .kind = CS_NONE, .crew = CS_NONE, .weekday = CS_NONE, .time_of_day = -1};
    bool mended = cs_json_member(item, "Undo") != NULL;
    if (cs_read_key(f->reader, item, &hazard->name)) {
        f->n_hazards++;
    }
    cs_check_members(f->reader, item, "a failure", allowed, CS_LEN(allowed));
    read_times(f, item, hazard);
    read_steps(f, item, hazard);
    if (cs_json_member(item, "Every") == NULL) {
        cs_missing(f->reader, item, "Every",
                   "the mean time between failures, such as \"exponential(1000d)\"");
    }
    if (mended && cs_json_member(item, "Repair") == NULL) {
        cs_missing(
            f->reader, item, "Repair",
            "the time to repair (from \"Do\" to \"Undo\"), such as \"triangular(1h, 2h, 8h)\"");
    }
    static const char *const of_repairs[] = {"Repair", "Crew"};
    for (size_t i = 0; i < CS_LEN(of_repairs) && !mended; i++) {
        const cJSON *member = cs_json_member(item, of_repairs[i]);
        if (member != NULL) {
            cs_error_at_key(f->reader, member,
                            "\"%s\" requires \"Undo\". Add the actions that repair the failure.",
                            of_repairs[i]);
        }
    }
}

/* ---- All of them ---- */

static int kind_named(const char *name)
{
    for (int kind = 0; kind < CS_HAZARD_KINDS; kind++) {
        if (strcmp(cs_hazard_kinds[kind].name, name) == 0) {
            return kind;
        }
    }
    return CS_NONE;
}

/* The kind of the default process of this name; CS_NONE. Without a design its kind alone counts,
 * unless it has steps: then it may be the design's own. */
static int kind_of_process(const struct failures *f, const cJSON *item)
{
    const char *name = item->string;
    bool guesses = f->steps.design == NULL && cs_json_member(item, "Do") == NULL;
    for (int i = 0; i < f->n_defaults; i++) {
        if (strcmp(f->hazards[i].name, name) == 0) {
            return f->hazards[i].kind;
        }
    }
    for (int kind = 0; kind < CS_HAZARD_KINDS && guesses; kind++) {
        size_t length = strlen(cs_hazard_kinds[kind].name);
        if (strncmp(cs_hazard_kinds[kind].name, name, length) == 0 &&
            strncmp(name + length, " of ", 4) == 0) {
            return kind;
        }
    }
    return CS_NONE;
}

static void unknown_process(struct failures *f, const cJSON *item)
{
    const char **names = CS_NEW_ARRAY(f->reader->arena, const char *,
                                      (size_t)f->n_defaults + CS_HAZARD_KINDS);
    size_t count = 0;
    for (int kind = 0; kind < CS_HAZARD_KINDS; kind++) {
        names[count++] = cs_hazard_kinds[kind].name;
    }
    for (int i = 0; i < f->n_defaults; i++) {
        if (kind_named(f->hazards[i].name) == CS_NONE) {
            names[count++] = f->hazards[i].name;
        }
    }
    const char *nearest = cs_nearest(item->string, names, count);
    if (nearest != NULL) {
        cs_error_at_key(f->reader, item, "There is no failure %s.%s",
                        cs_quoted(f->reader, item->string), cs_meant(f->reader, nearest));
        return;
    }
    cs_error_at_key(
        f->reader, item,
        "There is no failure %s. Use a type (%s) or a single failure, such as \"%s\". To "
        "define your own, add \"Do\".",
        cs_quoted(f->reader, item->string), cs_diag_list(f->reader->arena, names, CS_HAZARD_KINDS),
        count > CS_HAZARD_KINDS ? names[CS_HAZARD_KINDS] : "ServerHardware of N1");
}

/* Reads `item` as a change of the supplied process of its name. False if there is none. */
static bool read_supplied(struct failures *f, const cJSON *item)
{
    static const char *const allowed[] = {"Every", "On", "At", "Doubt", "Repair", "Crew"};
    for (int i = f->n_defaults; i < f->n_defaults + f->n_supplied; i++) {
        struct cs_hazard *hazard = &f->hazards[i];
        struct cs_hazard said = {.crew = CS_NONE, .weekday = CS_NONE, .time_of_day = -1};
        if (strcmp(hazard->name, item->string) != 0) {
            continue;
        }
        if (cs_is_object(f->reader, item, "a failure")) {
            cs_check_members(f->reader, item, "a failure", allowed, hazard->n_repairs > 0 ? 6 : 4);
            read_times(f, item, &said);
            change(item, &said, hazard);
        }
        return true;
    }
    /* After an error nothing is supplied, and this one is named after no kind. */
    return f->steps.design == NULL &&
           strncmp(item->string, "Volume of ", strlen("Volume of ")) == 0;
}

/* Kinds are read before single processes, whatever their order in the file. */
static void read_processes(struct failures *f, const cJSON *all)
{
    for (const cJSON *item = all->child; item != NULL; item = item->next) {
        int kind = kind_named(item->string);
        if (kind != CS_NONE) {
            read_default(f, item, kind, false);
        }
    }
    inherit_kinds(f, all);
    for (const cJSON *item = all->child; item != NULL; item = item->next) {
        bool known = kind_named(item->string) != CS_NONE || strcmp(item->string, "Defaults") == 0 ||
                     strcmp(item->string, "Description") == 0;
        int kind = known ? CS_NONE : kind_of_process(f, item);
        if (kind != CS_NONE) {
            read_default(f, item, kind, true);
        } else if (!known && cs_json_member(item, "Do") != NULL) {
            read_own(f, item);
        } else if (!known && !read_supplied(f, item)) {
            unknown_process(f, item);
        }
    }
}

/* A time that is "as ServiceHang" changes with that kind; that of a crash with its own, too. */
static void follow_kinds(struct failures *f, const cJSON *all)
{
    for (const cJSON *item = all->child; item != NULL; item = item->next) {
        int kind = kind_named(item->string);
        for (int i = 0; kind != CS_NONE && i < f->n_hazards; i++) {
            struct cs_hazard *it = &f->hazards[i];
            const struct cs_hazard *said = &f->of_kind[kind];
            if (cs_json_member(item, "Every") != NULL &&
                (cs_is_time_of_kind(it->every.source, item->string) ||
                 (it->kind == kind && cs_is_time_of_kind(it->every.source, "ServiceCrash")))) {
                it->every = said->every;
                it->every_between = said->every_between;
                it->never = said->never;
            }
            if (cs_json_member(item, "Repair") != NULL &&
                cs_is_time_of_kind(it->repair.source, item->string)) {
                it->repair = said->repair;
                it->repair_between = said->repair_between;
            }
        }
    }
}

/* "Defaults": false leaves only those that are named. */
static void leave_out_defaults(struct failures *f)
{
    int kept = 0;
    for (int i = 0; i < f->n_hazards; i++) {
        if (i >= f->n_defaults || f->named[i]) {
            f->hazards[kept++] = f->hazards[i];
        }
    }
    f->n_hazards = kept;
}

bool cs_defines_failure(const cJSON *own, const cJSON *failure)
{
    const cJSON *does = cs_json_member(failure, "Do");
    const char *verb = cs_text_at(cs_json_member(cJSON_GetArrayItem(does, 0), "do"));
    bool is_hang = cs_is_verb(verb, CS_V_HANG_SERVICE) || cs_is_verb(verb, CS_V_HANG_COMPONENT);
    size_t kind = is_hang ? 0 : strcspn(failure->string, " ");
    for (const cJSON *item = own == NULL ? NULL : own->child; item != NULL; item = item->next) {
        const cJSON *steps = cs_json_member(item, "Do");
        if (steps != NULL && (strcmp(item->string, failure->string) == 0 ||
                              (strncmp(item->string, failure->string, kind) == 0 &&
                               cJSON_Compare(steps, does, true)))) {
            return true;
        }
    }
    return false;
}

/* The network of the computer; NULL if it has none, or one with several switches. */
static const char *single_link_of(const struct cs_design *design, int computer)
{
    int network = design->computers[computer].network;
    int first = 0;
    return network == CS_NONE || cs_network_switches(design, network, &first) > 1
               ? NULL
               : design->networks[network].name;
}

/* What `init` would write for the servers of a design without a cluster, but for the failures that
 * `own` defines. The caller deletes it. */
static cJSON *supplied_failures(const struct cs_design *design, const cJSON *own)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "{");
    for (int k = 0; k < design->n_computers; k++) {
        const char *computer = design->computers[k].name;
        const char *names[CS_COMPONENT_TYPES] = {0};
        for (int i = 0; i < design->n_components; i++) {
            if (design->components[i].computer == k) {
                names[design->components[i].type] = design->components[i].name;
            }
        }
        bool has_sql = cs_sql_computer(design) == k;
        if (has_sql || names[CS_C_MANAGEMENT_SERVER] != NULL ||
            cs_pair_node_on(design, k) != CS_NONE) {
            cs_put_machine_failures(&text, computer);
            if (design->pair.present) {
                cs_put_further_failures(&text, computer, single_link_of(design, k), has_sql, names);
            }
        }
        if (has_sql) {
            cs_put_sql_server_failures(&text, computer);
        }
        cs_put_service_failures(&text, computer, names);
    }
    cs_text_puts(&text, "}");
    cJSON *all = cJSON_Parse(text.bytes);
    cs_text_free(&text);
    for (cJSON *item = all == NULL ? NULL : all->child, *next; item != NULL; item = next) {
        next = item->next;
        if (cs_defines_failure(own, item)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(all, item));
        }
    }
    return all;
}

void cs_design_read_failures(struct cs_reader *reader, const cJSON *root, struct cs_design *design)
{
    struct failures f = {
        .reader = reader, .root = root, .steps = {.reader = reader, .design = design}};
    const cJSON *all = cs_json_member(root, "Failures");
    read_crews(&f, root, design);
    read_reaction(reader, cs_json_member(root, "OperatorReaction"), design);
    if (all != NULL && !cs_is_object(reader, all, "\"Failures\"")) {
        return;
    }
    bool supplies = design != NULL && cs_omits_cluster(root) &&
                    !cJSON_IsFalse(cs_json_member(all, "Defaults"));
    cJSON *supplied = supplies ? supplied_failures(design, all) : NULL;
    if (all == NULL && supplied == NULL) {
        return;
    }
    int room = cJSON_GetArraySize(all) + cJSON_GetArraySize(supplied);
    if (design != NULL) {
        cs_design_names_init(&f.steps.names, reader->arena, design);
        f.n_defaults = f.n_hazards = design->n_hazards;
    }
    f.of_kind = CS_NEW_ARRAY(reader->arena, struct cs_hazard, CS_HAZARD_KINDS);
    f.named = CS_NEW_ARRAY(reader->arena, bool, (size_t)f.n_defaults + 1);
    f.hazards = CS_NEW_ARRAY(reader->arena, struct cs_hazard, (size_t)(f.n_defaults + room) + 1);
    if (f.n_defaults > 0) {
        memcpy(f.hazards, design->hazards, (size_t)f.n_defaults * sizeof *f.hazards);
    }
    if (supplied != NULL) {
        read_processes(&f, supplied);
        f.n_supplied = f.n_hazards - f.n_defaults;
        cJSON_Delete(supplied);
    }
    if (all != NULL) {
        read_processes(&f, all);
        follow_kinds(&f, all);
    }
    const cJSON *defaults = cs_json_member(all, "Defaults");
    bool wanted = true;
    if (defaults != NULL && cs_read_bool(reader, defaults, &wanted) && !wanted) {
        leave_out_defaults(&f);
    }
    if (design != NULL) {
        design->hazards = f.hazards;
        design->n_hazards = f.n_hazards;
    }
}
