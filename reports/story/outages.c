#include <string.h>

#include "reports/language/language.h"
#include "reports/story/partial.h"
#include "reports/story/story.h"
#include "sim/trace/auxiliary.h"

/* Whether something works, and whether it is meant to. */
struct piece {
    const struct cs_told *told;
    const char *on; /* the machine of a copy; NULL */
    size_t whole;   /* the place in `served` of its role or component; SIZE_MAX: none */
    size_t place;   /* of itself, when it is served; SIZE_MAX */
    bool by_state;
    bool works, meant;
    bool offline; /* its state is Offline */
    bool spare;   /* so it was when the cluster called its role Online: another took its place */
};

struct tally {
    const struct cs_story *story;
    struct cs_outages *result;
    struct piece *pieces;
    size_t n_pieces;
    bool *out;     /* by place in `served`: an outage is open */
    bool *touched; /* by place: something of this instant concerns it */
    const struct cs_record *
        *change;                   /* by place: the first record of this instant that stopped it */
    const struct cs_record **mend; /* by place: the last one that brought it nearer */
    bool by_state;                 /* the trace has no `work` */
    const struct cs_serving *serving;
    const char *serving_on; /* the machine that the Management Server is on; NULL: unknown */
    bool *hosted;           /* by place: the copy on that machine is the one that counts */
    size_t database_role; /* the place of the role without which no database is of use; SIZE_MAX */
};

static bool meant(const struct cs_story *story, const char *id, cs_time at)
{
    const struct cs_record *set = cs_story_set(story, id, "PersistentState", at);
    return set == NULL || set->value != 0;
}

static size_t add_served(struct tally *tally, const struct cs_told *told, enum cs_served_kind kind)
{
    struct cs_served *served = &tally->result->served[tally->result->count];
    served->told = told;
    served->kind = kind;
    served->is_auxiliary = told->is_resource && cs_is_auxiliary(told->type);
    served->known = kind == CS_SERVED_ROLE || kind == CS_SERVED_SERVICE;
    return tally->result->count++;
}

static void add_piece(struct tally *tally, const struct cs_told *told, size_t whole, size_t place)
{
    bool is_client = cs_story_is(told->id, "client");
    tally->pieces[tally->n_pieces++] = (struct piece){
        .told = told,
        .on = cs_serving_machine(tally->serving, told->id),
        .whole = whole,
        .place = place,
        .by_state = told->is_resource ? tally->by_state : !is_client,
        .meant = meant(tally->story, told->id, 0)};
}

static bool is_in(const struct cs_told *told, const struct cs_told *whole)
{
    return told->container != NULL && strcmp(told->container, whole->id) == 0;
}

/* By place in the story's entities: those whose state was ever Failed. */
static const bool *find_failed(const struct cs_story *story)
{
    bool *failed = CS_NEW_ARRAY(story->arena, bool, story->n_told + 1);
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_STATE && strcmp(record->to, "Failed") == 0) {
            const struct cs_told *told = cs_story_entity(story, record->subject);
            if (told != NULL) {
                failed[told - story->told] = true;
            }
        }
    }
    return failed;
}

/* Each role with what people use of it; and with what else failed: a disk, an address. */
static void list_roles(struct tally *tally)
{
    const struct cs_story *story = tally->story;
    const bool *failed = find_failed(story);
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *group = &story->told[i];
        if (!cs_story_is(group->id, "group")) {
            continue;
        }
        size_t role = add_served(tally, group, CS_SERVED_ROLE);
        for (size_t j = 0; j < story->n_told; j++) {
            const struct cs_told *told = &story->told[j];
            if (told->is_resource && is_in(told, group)) {
                bool shown = cs_story_is_service(told) || failed[j];
                size_t place = shown ? add_served(tally, told, CS_SERVED_SERVICE) : SIZE_MAX;
                add_piece(tally, told, cs_is_auxiliary(told->type) ? SIZE_MAX : role, place);
            }
        }
    }
}

static void list_alone(struct tally *tally, const char *type, enum cs_served_kind kind)
{
    const struct cs_story *story = tally->story;
    for (size_t i = 0; i < story->n_told; i++) {
        if (cs_story_is(story->told[i].id, type)) {
            add_piece(tally, &story->told[i], SIZE_MAX, add_served(tally, &story->told[i], kind));
        }
    }
}

static void list_components(struct tally *tally)
{
    const struct cs_story *story = tally->story;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *component = &story->told[i];
        if (!cs_story_is(component->id, "component") || strcmp(component->type, "copy") == 0) {
            continue;
        }
        size_t whole = add_served(tally, component, CS_SERVED_COMPONENT);
        tally->hosted[whole] = cs_serving_hosted(tally->serving, component->id);
        for (size_t j = 0; j < story->n_told; j++) {
            const struct cs_told *told = &story->told[j];
            if (strcmp(told->type, "copy") == 0 && is_in(told, component)) {
                add_piece(tally, told, whole, SIZE_MAX);
            }
        }
    }
}

/* Where people use the databases themselves, these are unavailable with the role of their instance,
 * even while their state is ONLINE. XProtect's clients tell by themselves what they miss. */
static size_t find_database_role(const struct tally *tally)
{
    const struct cs_story *story = tally->story;
    const char *role = NULL;
    for (size_t i = 0; i < story->n_told; i++) {
        if (cs_story_is(story->told[i].id, "client")) {
            return SIZE_MAX;
        }
        if (cs_story_is(story->told[i].id, "instance")) {
            role = cs_story_container(story, story->told[i].container);
        }
    }
    const struct cs_served *served = cs_served_find(tally->result, role);
    return served == NULL ? SIZE_MAX : (size_t)(served - tally->result->served);
}

static bool is_there(const struct tally *tally, const struct piece *piece)
{
    return piece->on != NULL && tally->serving_on != NULL &&
           strcmp(piece->on, tally->serving_on) == 0;
}

/* Whether only the copy beside the Management Server counts: there may be none. */
static bool is_bound(const struct tally *tally, size_t place)
{
    for (size_t i = 0; tally->hosted[place] && i < tally->n_pieces; i++) {
        if (tally->pieces[i].whole == place && is_there(tally, &tally->pieces[i])) {
            return true;
        }
    }
    return false;
}

static bool is_named(const char *expression, const struct cs_told *told)
{
    size_t length = strlen(told->name);
    for (const char *at = strchr(expression, '['); at != NULL; at = strchr(at + 1, '[')) {
        if (strncmp(at + 1, told->name, length) == 0 && at[length + 1] == ']') {
            return true;
        }
    }
    return false;
}

/* Whether something that works depends on the lost resource or another one of its type, and that
 * one works. */
static bool is_replaced(const struct tally *tally, const struct piece *lost)
{
    for (size_t i = 0; i < tally->n_pieces; i++) {
        const struct piece *needs = &tally->pieces[i];
        const struct cs_record *set = needs->whole != lost->whole || !needs->works
                                          ? NULL
                                          : cs_story_set(tally->story, needs->told->id,
                                                         "DependencyExpression", 0);
        if (set == NULL || set->to == NULL || strstr(set->to, " or ") == NULL ||
            !is_named(set->to, lost->told)) {
            continue;
        }
        for (size_t k = 0; k < tally->n_pieces; k++) {
            const struct piece *other = &tally->pieces[k];
            if (other != lost && other->works && is_named(set->to, other->told) &&
                strcmp(other->told->type, lost->told->type) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* A role without resources that are meant to be online has nothing to be out of; a component works
 * while one of its copies does. */
static bool serves(const struct tally *tally, size_t place)
{
    const struct cs_served *served = &tally->result->served[place];
    if (!served->known) {
        return true;
    }
    /* Roles come first, so that theirs is settled. */
    if (served->kind == CS_SERVED_DATABASE && tally->database_role != SIZE_MAX &&
        tally->out[tally->database_role]) {
        return false;
    }
    bool any = served->kind == CS_SERVED_COMPONENT;
    bool bound = is_bound(tally, place);
    for (size_t i = 0; i < tally->n_pieces; i++) {
        const struct piece *piece = &tally->pieces[i];
        if (bound && !is_there(tally, piece)) {
            continue;
        }
        bool works = piece->works || !piece->meant ||
                     (piece->whole == place && (piece->spare || is_replaced(tally, piece)));
        if (piece->place == place || (piece->whole == place && works == any)) {
            return works;
        }
    }
    return !any;
}

static void open_outage(struct tally *tally, size_t place, cs_time at)
{
    struct cs_served *served = &tally->result->served[place];
    size_t room = served->n_outages;
    if ((room & (room + 1)) == 0) { /* 0, 1, 3, 7 …: double the room */
        struct cs_outage *more = CS_NEW_ARRAY(tally->story->arena, struct cs_outage, 2 * room + 1);
        if (room > 0) {
            memcpy(more, served->outages, room * sizeof *more);
        }
        served->outages = more;
    }
    struct cs_outage *outage = &served->outages[served->n_outages++];
    *outage = (struct cs_outage){.from = at, .lasts = true, .began = tally->change[place]};
    if (outage->began != NULL) {
        outage->root = cs_story_root(tally->story, outage->began);
    }
    tally->out[place] = true;
}

static void close_outage(struct tally *tally, size_t place, cs_time at)
{
    struct cs_served *served = &tally->result->served[place];
    struct cs_outage *outage = &served->outages[served->n_outages - 1];
    outage->to = at;
    outage->lasts = tally->mend[place] == NULL;
    outage->ended = tally->mend[place];
    cs_time span = outage->to - outage->from;
    served->total += span;
    served->longest = span > served->longest ? span : served->longest;
    tally->out[place] = false;
}

/* Looks at all services once everything of an instant has happened. */
static void settle(struct tally *tally, cs_time at)
{
    for (size_t place = 0; place < tally->result->count; place++) {
        bool out = tally->touched[place] ? !serves(tally, place) : tally->out[place];
        tally->touched[place] = false;
        if (out && !tally->out[place]) {
            open_outage(tally, place, at);
        } else if (!out && tally->out[place]) {
            close_outage(tally, place, at);
        }
        tally->change[place] = NULL;
        tally->mend[place] = NULL;
    }
}

static struct piece *piece_of(struct tally *tally, const char *id)
{
    for (size_t i = 0; i < tally->n_pieces; i++) {
        if (strcmp(tally->pieces[i].told->id, id) == 0) {
            return &tally->pieces[i];
        }
    }
    return NULL;
}

static void note_one(struct tally *tally, size_t place, const struct cs_record *record, bool good)
{
    tally->touched[place] = true;
    tally->result->served[place].known = true;
    if (cs_story_is_setup(tally->story, record)) {
        return;
    }
    if (good) {
        tally->mend[place] = record;
    } else if (tally->change[place] == NULL) {
        tally->change[place] = record;
    }
}

static void note(struct tally *tally, size_t place, const struct cs_record *record, bool good)
{
    if (place == SIZE_MAX) {
        return;
    }
    note_one(tally, place, record, good);
    for (size_t i = 0; place == tally->database_role && i < tally->result->count; i++) {
        if (tally->result->served[i].kind == CS_SERVED_DATABASE && tally->result->served[i].known) {
            note_one(tally, i, record, good);
        }
    }
}

static bool works_in(const char *state)
{
    static const char *const states[] = {"working", "Online", "ONLINE", "Running", "StandingIn"};
    for (size_t i = 0; i < CS_LEN(states); i++) {
        if (strcmp(state, states[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* What the cluster says tells which resources a role does without: of two addresses of which its
 * name depends on either, one is Offline while the role is Online. */
static bool find_spare(struct tally *tally, const struct cs_record *record)
{
    struct piece *piece = record->kind == CS_KIND_STATE ? piece_of(tally, record->subject) : NULL;
    if (piece != NULL) {
        piece->offline = strcmp(record->to, "Offline") == 0;
        bool wanted = piece->spare && !piece->offline;
        if (wanted) {
            piece->spare = false;
            note(tally, piece->whole, record, false);
        }
        return wanted;
    }
    bool found = false;
    for (size_t i = 0; record->kind == CS_KIND_STATE && i < tally->n_pieces; i++) {
        piece = &tally->pieces[i];
        if (piece->offline && !piece->spare && piece->told->container != NULL &&
            strcmp(piece->told->container, record->subject) == 0 &&
            strcmp(record->to, "Online") == 0) {
            piece->spare = true;
            note(tally, piece->whole, record, true);
            found = true;
        }
    }
    return found;
}

/* True when the record may have changed who serves. */
static bool apply(struct tally *tally, const struct cs_record *record)
{
    bool persistent = record->kind == CS_KIND_SET && record->t_us > 0 &&
                      strcmp(record->what, "PersistentState") == 0;
    if (!persistent && record->kind != CS_KIND_STATE && record->kind != CS_KIND_WORK) {
        return false;
    }
    struct piece *piece = piece_of(tally, record->subject);
    if (piece == NULL || (!persistent && piece->by_state != (record->kind == CS_KIND_STATE))) {
        return false;
    }
    bool good = false;
    if (persistent) {
        piece->meant = record->value != 0;
        good = !piece->meant;
    } else {
        piece->works = works_in(record->to);
        good = piece->works;
    }
    note(tally, piece->place, record, good);
    note(tally, piece->whole, record, good);
    return true;
}

/* The Management Server is on another machine: other copies of what IIS hosts count. */
static bool moves(struct tally *tally, const struct cs_record *record)
{
    if (record->kind != CS_KIND_STATE || !cs_serving_changes(tally->serving, record)) {
        return false;
    }
    tally->serving_on = cs_serving_on(tally->serving, record->seq);
    bool setup = cs_story_is_setup(tally->story, record);
    for (size_t place = 0; place < tally->result->count; place++) {
        if (!tally->hosted[place]) {
            continue;
        }
        tally->touched[place] = true;
        if (!setup) {
            tally->change[place] = tally->change[place] == NULL ? record : tally->change[place];
            tally->mend[place] = record;
        }
    }
    return true;
}

static bool has_work(const struct cs_trace *trace)
{
    for (size_t i = 0; i < trace->count; i++) {
        if (trace->records[i].kind == CS_KIND_WORK &&
            cs_story_is(trace->records[i].subject, "resource")) {
            return true;
        }
    }
    return false;
}

struct cs_outages *cs_outages_find(const struct cs_story *story)
{
    struct cs_arena *arena = story->arena;
    const struct cs_trace *trace = story->trace;
    struct tally tally = {.story = story, .result = CS_NEW(arena, struct cs_outages)};
    tally.result->served = CS_NEW_ARRAY(arena, struct cs_served, story->n_told + 1);
    tally.pieces = CS_NEW_ARRAY(arena, struct piece, story->n_told + 1);
    tally.out = CS_NEW_ARRAY(arena, bool, story->n_told + 1);
    tally.touched = CS_NEW_ARRAY(arena, bool, story->n_told + 1);
    tally.change = CS_NEW_ARRAY(arena, const struct cs_record *, story->n_told + 1);
    tally.mend = CS_NEW_ARRAY(arena, const struct cs_record *, story->n_told + 1);
    tally.hosted = CS_NEW_ARRAY(arena, bool, story->n_told + 1);
    tally.serving = cs_serving_find(story);
    tally.by_state = !has_work(trace);
    list_roles(&tally);
    list_alone(&tally, "client", CS_SERVED_CLIENT);
    list_alone(&tally, "database", CS_SERVED_DATABASE);
    list_components(&tally);
    tally.database_role = find_database_role(&tally);
    for (size_t place = 0; place < tally.result->count; place++) {
        tally.touched[place] = true;
    }
    bool dirty = true;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (i > 0 && record->t_us > trace->records[i - 1].t_us && dirty) {
            settle(&tally, trace->records[i - 1].t_us);
            dirty = false;
        }
        dirty = find_spare(&tally, record) || dirty;
        dirty = apply(&tally, record) || dirty;
        dirty = moves(&tally, record) || dirty;
    }
    settle(&tally, story->horizon);
    for (size_t place = 0; place < tally.result->count; place++) {
        if (tally.out[place]) {
            close_outage(&tally, place, story->horizon);
        }
    }
    cs_partial_losses_find(story, tally.result);
    return tally.result;
}

/* Whether the node of `record` is what `root` was done to. */
static bool is_target(const struct cs_record *root, const struct cs_record *record)
{
    const char *target = root == NULL ? NULL : cs_story_target(root);
    return target != NULL && strcmp(cs_story_name(target), cs_story_name(record->subject)) == 0;
}

/* A node that could not take over when the outage began, for another reason than what caused the
 * outage. */
static const struct cs_record *absent_node(const struct cs_story *story,
                                           const struct cs_outage *outage)
{
    const struct cs_record *found = NULL;
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (outage->began == NULL || record->seq >= outage->began->seq) {
            break;
        }
        if (record->kind != CS_KIND_STATE || !cs_story_is(record->subject, "node")) {
            continue;
        }
        bool is_up = strcmp(record->to, "Up") == 0;
        if (!is_up && !cs_story_is_setup(story, record) && !is_target(outage->root, record) &&
            cs_story_root(story, record) != outage->root) {
            found = record;
        } else if (is_up && found != NULL && strcmp(found->subject, record->subject) == 0) {
            found = NULL;
        }
    }
    return found;
}

void cs_outage_cause(const struct cs_story *story, const struct cs_outage *outage,
                     struct cs_text *out)
{
    static const struct {
        const char *state;
        enum cs_fixed_text text;
    } states[] = {{"Paused", CS_T_WHILE_PAUSED},
                  {"Down", CS_T_WHILE_DOWN},
                  {"Isolated", CS_T_WHILE_ISOLATED}};
    const struct cs_record *node = absent_node(story, outage);
    cs_story_deed(story, outage->root, out);
    for (size_t i = 0; node != NULL && i < CS_LEN(states); i++) {
        if (strcmp(states[i].state, node->to) == 0) {
            CS_FILL(out, story->language, states[i].text, {"node", cs_story_name(node->subject)});
        }
    }
}

static bool is_out_in(const struct cs_served *served, cs_time from, cs_time to)
{
    for (size_t i = 0; i < served->n_outages; i++) {
        if (served->outages[i].from < to && served->outages[i].to > from) {
            return true;
        }
    }
    return false;
}

/* Live video goes on for who is logged in, as long as his token lasts (docs/xprotect-facts.md, X23,
 * X42): while nobody can log in, nobody else sees any. */
const char *cs_served_unhurt(const struct cs_story *story, const struct cs_outages *outages,
                             const struct cs_served *served)
{
    const struct cs_record *token = cs_story_set(story, story->cluster, "TokenLifetime",
                                                 story->horizon);
    bool no_log_in = false;
    for (size_t i = 0; i < outages->count; i++) {
        no_log_in = no_log_in || (outages->served[i].n_outages > 0 &&
                                  strcmp(outages->served[i].told->id, "client/Log in") == 0);
    }
    if (!no_log_in || token == NULL || strcmp(served->told->id, "client/Live and playback") != 0) {
        return served->told->name;
    }
    struct cs_text span = {0};
    cs_story_short_span(story, token->value, &span);
    const char *text = CS_FILLED(story->arena, story->language, CS_T_LOGGED_IN,
                                 {"name", served->told->name}, {"span", span.bytes},
                                 {"basis", token->rule == NULL ? "" : token->rule});
    cs_text_free(&span);
    return text;
}

/* How many of the things that a part of XProtect gives people worked all through an outage of it,
 * and how many did not. */
struct given {
    size_t worked, missed;
};

static struct given given_in(const struct cs_outages *outages, const struct cs_served *served,
                             const struct cs_outage *outage)
{
    struct given given = {0, 0};
    for (size_t i = 0; served->kind == CS_SERVED_COMPONENT && i < outages->count; i++) {
        const struct cs_served *client = &outages->served[i];
        if (client->kind == CS_SERVED_CLIENT && client->known &&
            is_in(client->told, served->told)) {
            bool out = is_out_in(client, outage->from, outage->to);
            given.missed += out;
            given.worked += !out;
        }
    }
    return given;
}

bool cs_outage_works_on(const struct cs_outages *outages, const struct cs_served *served,
                        const struct cs_outage *outage)
{
    struct given given = given_in(outages, served, outage);
    return given.worked > 0 && given.missed == 0;
}

bool cs_outage_is_partial(const struct cs_outages *outages, const struct cs_served *served,
                          const struct cs_outage *outage)
{
    struct given given = given_in(outages, served, outage);
    return given.worked > 0 && given.missed > 0;
}

const struct cs_served *cs_served_find(const struct cs_outages *outages, const char *id)
{
    for (size_t i = 0; id != NULL && i < outages->count; i++) {
        if (strcmp(outages->served[i].told->id, id) == 0) {
            return &outages->served[i];
        }
    }
    return NULL;
}

bool cs_served_works_on(const struct cs_outages *outages, const struct cs_served *served)
{
    for (size_t i = 0; i < served->n_outages; i++) {
        if (!cs_outage_works_on(outages, served, &served->outages[i])) {
            return false;
        }
    }
    return served->n_outages > 0;
}
