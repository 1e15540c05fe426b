/* Who was out, and for how long. */
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/run/clock.h"
#include "reports/run/summary.h"

/* In a row. Specialists have the trace for the others. */
enum { MOST_OUTAGES = 3 };

static size_t place_of_longest(const struct cs_served *served)
{
    const struct cs_outage *outages = served->outages;
    size_t longest = 0;
    for (size_t i = 1; i < served->n_outages; i++) {
        bool is_longer = outages[i].to - outages[i].from >
                         outages[longest].to - outages[longest].from;
        longest = is_longer ? i : longest;
    }
    return longest;
}

const struct cs_outage *cs_doc_longest(const struct cs_served *served)
{
    return &served->outages[place_of_longest(served)];
}

/* What all the outages of a table have in common goes without saying in its rows. */
struct shape {
    const struct cs_outages *outages;
    const enum cs_served_kind *kinds;
    size_t n_kinds;
    bool several; /* something was out more than once */
    bool alike;   /* one cause is behind all of it */
    bool single;  /* and it happened once */
    const struct cs_record *root;
    const struct cs_outage *first; /* that it led to */
};

/* Of an outage that lasts, when that is not what was missing first; else NULL. */
static const char *missing_in_the_end(const struct cs_story *story, const struct cs_served *served,
                                      const struct cs_outage *outage)
{
    const struct cs_record *reason = outage->lasts ? cs_outage_reason(story, served, outage->to)
                                                   : nullptr;
    const char *first = outage->began == nullptr ? nullptr : outage->began->what;
    return reason == nullptr || cs_same_text(reason->what, first)
               ? nullptr
               : cs_language_reason(story->language, reason->what);
}

/* " (2)" of what was done, or ": why"; and of an outage that lasts what is missing in the end, when
 * that is not what was missing first. */
static void add_cause(const struct cs_document *document, const struct shape *shape,
                      const struct cs_served *served, const struct cs_outage *outage,
                      struct cs_text *out)
{
    size_t number = outage->root == nullptr ? 0 : cs_doc_action_number(document, outage->root);
    if (outage->root == nullptr) {
        cs_text_printf(out, ": %s", cs_doc_fixed(document, CS_T_FROM_THE_START));
    } else if (!shape->alike && number > 0) {
        cs_text_printf(out, "\xc2\xa0(%zu)", number); /* never alone on a line */
    } else if (!shape->alike) {
        cs_text_puts(out, ": ");
        cs_story_brief(document->report->story, outage->root, out);
    }
    const char *missing = missing_in_the_end(document->report->story, served, outage);
    if (missing != nullptr) {
        cs_text_printf(out, ": %s", missing);
    }
}

static void add_outage(const struct cs_document *document, const struct shape *shape,
                       const struct cs_served *served, const struct cs_outage *outage,
                       struct cs_text *out)
{
    cs_text_puts(out, out->length == 0 ? "" : "; ");
    cs_text_puts(out, cs_doc_outage_times(document, outage));
    add_cause(document, shape, served, outage, out);
}

/* The longest outage and the last one if it lasts, and others of the first while there is room. */
static void list_outages(const struct cs_document *document, const struct shape *shape,
                         const struct cs_served *served, struct cs_text *out)
{
    size_t longest = place_of_longest(served);
    size_t last = served->n_outages - 1;
    bool last_is_due = served->outages[last].lasts && last != longest;
    size_t due = 1 + (size_t)last_is_due;
    size_t others = 0;
    size_t shown = 0;
    for (size_t i = 0; i < served->n_outages; i++) {
        bool is_due = i == longest || (last_is_due && i == last);
        if (is_due || others + due < MOST_OUTAGES) {
            others += !is_due;
            add_outage(document, shape, served, &served->outages[i], out);
            shown++;
        }
    }
    if (shown < served->n_outages) {
        const struct cs_hole hole = {"count", cs_doc_number(document, served->n_outages - shown)};
        cs_text_puts(out, "; ");
        cs_fill(out, document->report->cover->language, CS_T_AND_MORE, &hole, 1);
    }
}

/* Out at the same times, after the same causes: one row tells of both. */
static bool is_out_alike(const struct cs_story *story, const struct cs_served *a,
                         const struct cs_served *b)
{
    bool alike = a->kind == b->kind && a->n_outages == b->n_outages && a->kind != CS_SERVED_ROLE &&
                 a->kind != CS_SERVED_SERVICE;
    for (size_t i = 0; alike && i < a->n_outages; i++) {
        const struct cs_outage *one = &a->outages[i];
        const struct cs_outage *other = &b->outages[i];
        alike = one->from == other->from && one->to == other->to && one->root == other->root &&
                one->lasts == other->lasts;
    }
    size_t last = a->n_outages == 0 ? 0 : a->n_outages - 1;
    return alike && a->n_outages > 0 &&
           cs_same_text(missing_in_the_end(story, a, &a->outages[last]),
                        missing_in_the_end(story, b, &b->outages[last]));
}

static bool is_told_above(const struct cs_report *report, const struct cs_served *served)
{
    for (const struct cs_served *other = report->outages->served; other < served; other++) {
        if (is_out_alike(report->story, other, served)) {
            return true;
        }
    }
    return false;
}

/* Whether nobody could log in at some time of the outage. */
static bool has_no_log_in(const struct cs_outages *outages, const struct cs_outage *outage)
{
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *log_in = &outages->served[i];
        for (size_t j = 0; j < log_in->n_outages; j++) {
            if (strcmp(log_in->told->id, "client/Log in") == 0 &&
                log_in->outages[j].from < outage->to && log_in->outages[j].to > outage->from) {
                return true;
            }
        }
    }
    return false;
}

/* Whether a Smart Client worked on for users who had logged in before. */
static bool is_for_new_log_ins(const struct cs_report *report, const struct cs_served *served)
{
    const struct cs_record *type = cs_story_set(report->story, served->told->id, "ComponentType",
                                                0);
    bool found = type != nullptr && cs_same_text(type->to, "Smart Client");
    for (size_t i = 0; found && i < served->n_outages; i++) {
        found = cs_outage_is_partial(report->outages, served, &served->outages[i]) &&
                has_no_log_in(report->outages, &served->outages[i]);
    }
    return found;
}

static void add_name(const struct cs_report *report, const struct cs_served *served,
                     struct cs_text *out)
{
    if (is_for_new_log_ins(report, served)) {
        CS_FILL(out, report->cover->language, CS_T_NO_LOG_INS, {"name", served->told->name});
    } else {
        cs_text_puts(out, served->told->name);
    }
}

/* "Log in, Configuration" */
static void add_names(const struct cs_report *report, const struct cs_served *served,
                      struct cs_text *out)
{
    const struct cs_served *end = report->outages->served + report->outages->count;
    if (served->kind == CS_SERVED_CLIENT) {
        const char **ids = CS_NEW_ARRAY(report->story->arena, const char *, (size_t)(end - served));
        size_t count = 0;
        for (const struct cs_served *other = served; other < end; other++) {
            ids[count] = other->told->id;
            count += other == served || is_out_alike(report->story, served, other);
        }
        cs_text_puts(out, cs_doc_service_names(report, ids, count));
        return;
    }
    add_name(report, served, out);
    for (const struct cs_served *other = served + 1; other < end; other++) {
        if (is_out_alike(report->story, served, other)) {
            cs_text_puts(out, ", ");
            add_name(report, other, out);
        }
    }
}

static void add_served(struct cs_document *document, const struct shape *shape,
                       const struct cs_served *served, bool below)
{
    struct cs_text text = {0};
    bool lasts = served->outages[served->n_outages - 1].lasts;
    if (served->kind == CS_SERVED_ROLE) { /* a service in it often has the same name */
        cs_story_who(document->report->story, served->told->id, &text);
    } else {
        add_names(document->report, served, &text);
    }
    cs_doc_add(document, text.bytes, below ? CS_INK_PLAIN : CS_INK_BOLD, 0);
    if (below) {
        cs_doc_set_below(document);
    }
    text.length = 0;
    cs_doc_add(document, cs_doc_span(document->report, served->total),
               lasts   ? CS_INK_BAD
               : below ? CS_INK_PLAIN
                       : CS_INK_BOLD,
               0);
    if (shape->several) {
        cs_doc_add(document, cs_doc_number(document, served->n_outages), CS_INK_PLAIN, 0);
        text.length = 0;
        const struct cs_outage *longest = cs_doc_longest(served);
        cs_story_short_span(document->report->story, longest->to - longest->from, &text);
        cs_doc_add(document, text.bytes, CS_INK_PLAIN, 0);
    }
    text.length = 0;
    list_outages(document, shape, served, &text);
    const struct cs_record *began = cs_doc_longest(served)->began;
    cs_doc_add(document, text.bytes, CS_INK_PLAIN, began == nullptr ? 0 : began->seq);
    cs_text_free(&text);
}

/* Of what was away without anybody missing it a sentence tells (cs_doc_worked_on). */
static bool is_of(const struct shape *shape, const struct cs_served *served)
{
    for (size_t i = 0; i < shape->n_kinds; i++) {
        if (served->kind == shape->kinds[i]) {
            return served->n_outages > 0 && !cs_served_works_on(shape->outages, served);
        }
    }
    return false;
}

/* The same, or the same once more: it is said in the same words. */
static bool is_same_cause(const struct cs_story *story, const struct cs_record *a,
                          const struct cs_record *b)
{
    struct cs_text texts[2] = {{0}, {0}};
    if (a == b) {
        return true;
    }
    cs_story_brief(story, a, &texts[0]);
    cs_story_brief(story, b, &texts[1]);
    bool same = strcmp(texts[0].bytes, texts[1].bytes) == 0;
    cs_text_free(&texts[0]);
    cs_text_free(&texts[1]);
    return same;
}

static struct shape shape_of(const struct cs_report *report, const enum cs_served_kind *kinds,
                             size_t n_kinds)
{
    const struct cs_outages *outages = report->outages;
    struct shape shape = {
        .outages = outages, .kinds = kinds, .n_kinds = n_kinds, .alike = true, .single = true};
    for (size_t i = 0; i < outages->count; i++) {
        const struct cs_served *served = &outages->served[i];
        for (size_t j = 0; is_of(&shape, served) && j < served->n_outages; j++) {
            const struct cs_record *root = served->outages[j].root;
            shape.first = shape.root == nullptr ? &served->outages[j] : shape.first;
            shape.root = shape.root == nullptr ? root : shape.root;
            shape.single = shape.single && root == shape.root;
            shape.alike = shape.alike && root != nullptr &&
                          is_same_cause(report->story, root, shape.root);
            shape.several = shape.several || j > 0;
        }
    }
    shape.alike = shape.alike && shape.root != nullptr;
    return shape;
}

static void begin_table(struct cs_document *document, enum cs_fixed_text title,
                        const struct shape *shape)
{
    enum { MOST = 5 };
    struct cs_column columns[MOST];
    size_t count = 0;
    /* A time needs less room than a time and a cause; two outages with causes fit on a line. */
    unsigned names = shape->several ? 5 : 3;
    unsigned times = shape->alike && !shape->several ? 3 : shape->several ? 9 : 5;
    columns[count++] = (struct cs_column){cs_doc_fixed(document, CS_T_COMPONENT), CS_ALIGN_START,
                                          shape->alike && !shape->several ? 5 : names};
    columns[count++] = (struct cs_column){
        cs_doc_fixed(document, shape->several ? CS_T_TOTAL : CS_T_DURATION), CS_ALIGN_END, 0};
    if (shape->several) {
        columns[count++] = (struct cs_column){cs_doc_fixed(document, CS_T_OUTAGES), CS_ALIGN_END,
                                              0};
        columns[count++] = (struct cs_column){cs_doc_fixed(document, CS_T_LONGEST), CS_ALIGN_END,
                                              0};
    }
    columns[count++] = (struct cs_column){
        cs_doc_fixed(document, shape->alike ? CS_T_WHEN : CS_T_WHEN_AND_TRIGGER), CS_ALIGN_START,
        times};
    const char *caption = cs_doc_fixed(document, title);
    if (shape->alike) {
        struct cs_text cause = {0};
        bool action = cs_language_action_text(document->report->cover->language, shape->root->what,
                                              &(struct cs_hole){"what", ""}, 1) != nullptr;
        if (shape->single) {
            cs_outage_cause(document->report->story, shape->first, &cause);
        } else {
            cs_action_words(document->report->story, shape->root, &cause);
        }
        caption = CS_FILLED(document->arena, document->report->cover->language,
                            action ? CS_T_ALL_CAUSED_BY : CS_T_ALL_AFTER, {"what", caption},
                            {"cause", cause.bytes});
        cs_text_free(&cause);
    }
    cs_doc_table(document, caption, columns, count);
}

/* A table of those of the given kinds that were out: services below their role, the cluster's own
 * group last. */
static bool table_of(struct cs_document *document, enum cs_fixed_text title,
                     const enum cs_served_kind *kinds, size_t n_kinds)
{
    const struct cs_outages *outages = document->report->outages;
    struct shape shape = shape_of(document->report, kinds, n_kinds);
    begin_table(document, title, &shape);
    for (int own = 0; own <= 1; own++) {
        const char *role = nullptr;
        bool in_own = false;
        for (size_t i = 0; i < outages->count; i++) {
            const struct cs_served *served = &outages->served[i];
            const char *container = served->told->container;
            in_own = served->kind == CS_SERVED_ROLE ? served->told->is_core_group : in_own;
            if (!is_of(&shape, served) || in_own != (own == 1) ||
                is_told_above(document->report, served)) {
                continue;
            }
            role = served->kind == CS_SERVED_ROLE ? served->told->id : role;
            bool below = served->kind == CS_SERVED_SERVICE && role != nullptr &&
                         container != nullptr && strcmp(role, container) == 0;
            add_served(document, &shape, served, below);
        }
    }
    return !cs_doc_drop_if_empty(document);
}

static const enum cs_served_kind of_people[] = {CS_SERVED_CLIENT};
static const enum cs_served_kind of_cluster[] = {CS_SERVED_ROLE, CS_SERVED_SERVICE};
static const enum cs_served_kind of_databases[] = {CS_SERVED_DATABASE};
static const enum cs_served_kind of_components[] = {CS_SERVED_COMPONENT};

bool cs_doc_has_people(const struct cs_report *report)
{
    const struct cs_outages *outages = report->outages;
    for (size_t i = 0; i < outages->count; i++) {
        if (outages->served[i].kind == CS_SERVED_CLIENT && outages->served[i].known) {
            return true;
        }
    }
    return false;
}

/* Whether a recording server only waited for the Management Server, the one thing that it needs. */
static bool is_recorder(const struct cs_report *report, const struct cs_served *served)
{
    const struct cs_record *type = cs_story_set(report->story, served->told->id, "ComponentType",
                                                0);
    bool waited = type != nullptr && cs_same_text(type->to, "Recording Server");
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_record *began = served->outages[i].began;
        waited = waited && began != nullptr && cs_same_text(began->to, "Waiting");
    }
    return waited;
}

const char *cs_doc_worked_on(const struct cs_report *report)
{
    struct cs_text names = {0};
    const char *result = nullptr;
    bool recorders = true;
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (cs_served_works_on(report->outages, served)) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", served->told->name);
            recorders = recorders && is_recorder(report, served);
        }
    }
    if (names.length > 0) {
        result = CS_FILLED(report->story->arena, report->story->language,
                           recorders ? CS_T_RECORDED_ON : CS_T_WORKED_ON, {"names", names.bytes});
    }
    cs_text_free(&names);
    return result;
}

/* Whether the cluster called a role Online from the start to the end of the run. */
static bool is_online_always(const struct cs_story *story, const char *role)
{
    const char *state = "";
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind != CS_KIND_STATE || strcmp(record->subject, role) != 0) {
            continue;
        }
        if (!cs_story_is_setup(story, record)) {
            return false;
        }
        state = record->to;
    }
    return strcmp(state, "Online") == 0;
}

/* Roles that were out while the cluster called them Online: an expectation may rest on that. */
static void say_what_was_not_seen(struct cs_document *document)
{
    const struct cs_report *report = document->report;
    struct cs_text names = {0};
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (served->kind == CS_SERVED_ROLE && served->n_outages > 0 &&
            is_online_always(report->story, served->told->id)) {
            cs_text_printf(&names, "%s%s", names.length == 0 ? "" : ", ", served->told->name);
        }
    }
    if (names.length > 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_FILLED(document->arena, report->cover->language, CS_T_NOT_SEEN,
                              {"names", names.bytes}));
    }
    cs_text_free(&names);
}

void cs_doc_outages_section(struct cs_document *document)
{
    static const struct {
        enum cs_fixed_text title;
        const enum cs_served_kind *kinds;
        size_t n_kinds;
    } tables[] = {{CS_T_SERVICES_AFFECTED, of_people, CS_LEN(of_people)},
                  {CS_T_IN_THE_CLUSTER, of_cluster, CS_LEN(of_cluster)},
                  {CS_T_DATABASES, of_databases, CS_LEN(of_databases)},
                  {CS_T_COMPONENTS, of_components, CS_LEN(of_components)}};
    size_t before = document->count;
    bool any = false;
    cs_doc_section(document, "outages", CS_T_MORE_OUTAGES);
    for (size_t i = 0; i < CS_LEN(tables); i++) {
        if (table_of(document, tables[i].title, tables[i].kinds, tables[i].n_kinds)) {
            if (any) { /* the first shows what the others are like */
                cs_doc_set_depth(document, CS_DEPTH_MORE);
            }
            any = true;
        }
        if (tables[i].kinds == of_cluster) {
            say_what_was_not_seen(document);
        }
    }
    const char *worked_on = cs_doc_worked_on(document->report);
    if (worked_on != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, worked_on);
    }
    if (!any) {
        document->count = before;
    }
}
