/* The timeline's data, small enough for 200,000 records: columns of whole numbers, in which a
 * record is when it was (microseconds after the one before), what led to it (how many places
 * before) and its tale. A tale is who, what, the kind and what it rests on: most records share
 * theirs with others. Sentences that differ in nothing but numbers, such as times until which
 * something waits, are one text with holes, and the numbers stand apart in the order of the
 * records. */
#include "reports/formats/html/data.h"

#include <string.h>

#include "language/english/appendix.h"
#include "language/english/timeline.h"
#include "language/paper.h"
#include "reports/run/clock.h"
#include "reports/story/explain.h"
#include "sim/base/json_writer.h"
#include "sim/trace/names.h"

/* A sentence is kept as it is while not more than so many differ in their numbers alone. */
enum { MOST_ALIKE = 4, KEY = 5, HOLE = '\1' };

/* ---- Things numbered in the order in which they were first asked for ---- */

struct key {
    uint64_t part[KEY];
};

struct numbers {
    struct cs_arena *arena;
    struct key *keys; /* by number */
    size_t count, room;
    size_t *slots; /* numbers from 1, by hash; 0: free; twice as many as there is room for */
};

static size_t slot_of(const struct numbers *numbers, const struct key *key)
{
    uint64_t hash = 14695981039346656037U;
    for (int i = 0; i < KEY; i++) {
        hash = (hash ^ key->part[i]) * 1099511628211U;
        hash ^= hash >> 29;
    }
    size_t mask = 2 * numbers->room - 1;
    size_t slot = (size_t)hash & mask;
    while (numbers->slots[slot] != 0 &&
           memcmp(&numbers->keys[numbers->slots[slot] - 1], key, sizeof *key) != 0) {
        slot = (slot + 1) & mask;
    }
    return slot;
}

static void make_room(struct numbers *numbers)
{
    struct key *before = numbers->keys;
    numbers->room = numbers->room == 0 ? 64 : 2 * numbers->room;
    numbers->keys = CS_NEW_ARRAY(numbers->arena, struct key, numbers->room);
    numbers->slots = CS_NEW_ARRAY(numbers->arena, size_t, 2 * numbers->room);
    for (size_t i = 0; i < numbers->count; i++) {
        numbers->keys[i] = before[i];
        numbers->slots[slot_of(numbers, &before[i])] = i + 1;
    }
}

static size_t number_of(struct numbers *numbers, struct key key)
{
    if (numbers->count == numbers->room) {
        make_room(numbers);
    }
    size_t slot = slot_of(numbers, &key);
    if (numbers->slots[slot] == 0) {
        numbers->keys[numbers->count++] = key;
        numbers->slots[slot] = numbers->count;
    }
    return numbers->slots[slot] - 1;
}

static struct key key_of_text(const char *text)
{
    return (struct key){{(uint64_t)(uintptr_t)text}};
}

/* ---- The data ---- */

struct writer {
    struct cs_text *out;
    const struct cs_story *story;
    const struct cs_trace *trace;
    const struct cs_lanes *lanes;
    const struct cs_language *language;
    const struct cs_clock *clock;
    struct cs_names *names;
    struct numbers texts, tales, looks, shapes, sentences, subjects;
    size_t *alike;         /* by shape: how many sentences have it */
    size_t *place;         /* by seq: place among the told records from 1; 0: not told */
    const char **sentence; /* by place */
    const char **shape;    /* the same with holes for numbers */
    const struct cs_record **told;
    size_t count;
    struct cs_text holes;
};

static void put_number(struct cs_text *out, uint64_t number)
{
    cs_json_count(out, nullptr, number);
}

/* As cs_json_text, but it ends no script. */
static void put_text(struct cs_text *out, const char *name, const char *text)
{
    struct cs_text json = {0};
    cs_json_begin(out, name, "");
    cs_text_json(&json, text);
    for (size_t i = 0; i < json.length; i++) {
        if (json.bytes[i] == '<') {
            cs_text_puts(out, "\\u003c");
        } else {
            cs_text_add(out, &json.bytes[i], 1);
        }
    }
    cs_text_free(&json);
}

/* The number of a text; 0 is the empty one. */
static size_t text_number(struct writer *writer, const char *text)
{
    struct cs_text clean = {0};
    cs_paper_clean_for_file(&clean, text == nullptr ? "" : text);
    const char *kept = cs_names_keep(writer->names, clean.bytes == nullptr ? "" : clean.bytes,
                                     clean.length);
    cs_text_free(&clean);
    return number_of(&writer->texts, key_of_text(kept));
}

/* What a run is made from is told nowhere on a timeline; what it begins in is. */
static bool is_told(const struct writer *writer, const struct cs_record *record)
{
    switch ((int)record->kind) {
    case CS_KIND_BLOCKER:
        return false;
    case CS_KIND_DECLARE:
    case CS_KIND_SET:
    case CS_KIND_LINK:
    case CS_KIND_EXPECT:
        return !cs_story_is_setup(writer->story, record);
    default:
        return !cs_story_is_placeholder(writer->story, record->subject);
    }
}

static const char *keep(struct writer *writer, const struct cs_text *text)
{
    return cs_names_keep(writer->names, text->bytes == nullptr ? "" : text->bytes, text->length);
}

/* A clean sentence with a hole in place of each row of digits. */
static const char *shape_of(struct writer *writer, const char *sentence)
{
    struct cs_text shape = {0};
    for (const char *at = sentence; *at != '\0';) {
        size_t digits = strspn(at, "0123456789");
        const char hole = HOLE;
        cs_text_add(&shape, digits > 0 ? &hole : at, 1);
        at += digits > 0 ? digits : 1;
    }
    const char *kept = keep(writer, &shape);
    cs_text_free(&shape);
    return kept;
}

static void read_sentence(struct writer *writer, const struct cs_record *record)
{
    struct cs_text what = {0};
    struct cs_text clean = {0};
    cs_story_what(writer->story, record, &what);
    cs_story_after(writer->story, record, &what);
    cs_paper_clean_for_file(
        &clean, cs_clock_translate(writer->clock, what.bytes == nullptr ? "" : what.bytes));
    const char *sentence = keep(writer, &clean);
    cs_text_free(&what);
    cs_text_free(&clean);
    writer->sentence[writer->count] = sentence;
    size_t known = writer->sentences.count;
    if (number_of(&writer->sentences, key_of_text(sentence)) == known) {
        const char *shape = shape_of(writer, sentence);
        writer->shape[known] = shape;
        writer->alike[number_of(&writer->shapes, key_of_text(shape))]++;
    }
}

/* Which records are told: those that happen, and what led to them whatever it is. */
static void read_records(struct writer *writer)
{
    struct cs_arena *arena = writer->story->arena;
    const struct cs_trace *trace = writer->trace;
    size_t room = trace->count + 2;
    writer->place = CS_NEW_ARRAY(arena, size_t, room);
    writer->sentence = CS_NEW_ARRAY(arena, const char *, room);
    writer->shape = CS_NEW_ARRAY(arena, const char *, room);
    writer->alike = CS_NEW_ARRAY(arena, size_t, room);
    writer->told = CS_NEW_ARRAY(arena, const struct cs_record *, room);
    for (size_t i = trace->count; i-- > 0;) {
        const struct cs_record *record = &trace->records[i];
        if (writer->place[record->seq] != 0 || is_told(writer, record)) {
            writer->place[record->seq] = 1;
            writer->place[record->cause] = 1;
        }
    }
    writer->place[0] = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (writer->place[record->seq] != 0) {
            read_sentence(writer, record);
            writer->told[writer->count++] = record;
            writer->place[record->seq] = writer->count;
        }
    }
}

/* The number of the record's sentence among the texts; its numbers go to the holes. */
static size_t sentence_number(struct writer *writer, const char *sentence)
{
    const char *shape = writer->shape[number_of(&writer->sentences, key_of_text(sentence))];
    if (writer->alike[number_of(&writer->shapes, key_of_text(shape))] <= MOST_ALIKE) {
        return number_of(&writer->texts, key_of_text(sentence));
    }
    for (const char *at = sentence; *at != '\0';) {
        size_t digits = strspn(at, "0123456789");
        if (digits > 0) {
            cs_text_puts(&writer->holes, writer->holes.length == 0 ? "" : " ");
            cs_text_add(&writer->holes, at, digits);
        }
        at += digits > 0 ? digits : 1;
    }
    return number_of(&writer->texts, key_of_text(shape));
}

static size_t tale_number(struct writer *writer, size_t place)
{
    const struct cs_record *record = writer->told[place];
    struct cs_text who = {0};
    cs_story_teller(writer->story, record, &who);
    struct key key = {{0}};
    key.part[0] = text_number(writer, who.bytes);
    key.part[1] = sentence_number(writer, writer->sentence[place]);
    key.part[2] = (uint64_t)record->kind;
    key.part[3] = text_number(writer, record->kind == CS_KIND_SET ? "" : record->rule);
    key.part[4] = number_of(&writer->subjects, key_of_text(record->subject));
    cs_text_free(&who);
    return number_of(&writer->tales, key);
}

/* "records": "runs": pairs of the number of a record and how many follow it without a gap; "time",
 * "back" (0: nothing led to it) and "tale" of each. */
static void write_records(struct writer *writer)
{
    struct cs_text columns[4] = {{0}};
    uint64_t begin = 0;
    uint64_t next = 0;
    cs_time before = 0;
    for (size_t i = 0; i < writer->count; i++) {
        const struct cs_record *record = writer->told[i];
        if (i == 0 || record->seq != next) {
            if (i > 0) {
                put_number(&columns[0], next - begin);
            }
            put_number(&columns[0], record->seq);
            begin = record->seq;
        }
        next = record->seq + 1;
        put_number(&columns[1], (uint64_t)(record->t_us - before));
        before = record->t_us;
        size_t cause = writer->place[record->cause];
        put_number(&columns[2], cause == 0 ? 0 : i + 1 - cause);
        put_number(&columns[3], tale_number(writer, i));
    }
    put_number(&columns[0], next - begin);
    static const char *const names[] = {"runs", "time", "back", "tale"};
    cs_json_begin(writer->out, "records", "{");
    for (size_t i = 0; i < CS_LEN(names); i++) {
        cs_json_begin(writer->out, names[i], "[");
        cs_text_add(writer->out, columns[i].bytes, columns[i].length);
        cs_text_puts(writer->out, "]");
        cs_text_free(&columns[i]);
    }
    cs_text_puts(writer->out, "},\n");
    cs_json_text(writer->out, "holes", writer->holes.bytes == nullptr ? "" : writer->holes.bytes);
    cs_text_puts(writer->out, ",\n");
}

static void write_column(struct writer *writer, const struct numbers *numbers, int part,
                         const char *name)
{
    cs_json_begin(writer->out, name, "[");
    for (size_t i = 0; i < numbers->count; i++) {
        put_number(writer->out, numbers->keys[i].part[part]);
    }
    cs_text_puts(writer->out, "]");
}

/* "tales": "who", "what" (each the number of a text), "kind" (a number of "kinds"), "basis" (text),
 * "subject" (a number of "subjects"). */
static void write_tales(struct writer *writer)
{
    static const char *const names[KEY] = {"who", "what", "kind", "basis", "subject"};
    cs_json_begin(writer->out, "tales", "{");
    for (int i = 0; i < KEY; i++) {
        write_column(writer, &writer->tales, i, names[i]);
    }
    cs_text_puts(writer->out, "},\n");
    cs_json_begin(writer->out, "kinds", "[");
    for (int i = 0; i < CS_KINDS; i++) {
        cs_json_text(writer->out, nullptr, cs_kind_info((enum cs_kind)i)->wire);
    }
    /* Of each subject its lane from 1; 0: it has none. */
    size_t *lane_of = CS_NEW_ARRAY(writer->story->arena, size_t, writer->subjects.count + 1);
    size_t subjects = writer->subjects.count;
    for (size_t i = 0; i < writer->lanes->count; i++) {
        size_t subject = number_of(&writer->subjects, key_of_text(writer->lanes->list[i].id));
        if (subject < subjects) {
            lane_of[subject] = i + 1;
        }
    }
    cs_text_puts(writer->out, "],\n");
    cs_json_begin(writer->out, "subjects", "[");
    for (size_t i = 0; i < subjects; i++) {
        put_number(writer->out, lane_of[i]);
    }
    cs_text_puts(writer->out, "],\n");
}

static void take_also(void *argument, const struct cs_record *record)
{
    put_number(argument, record->seq);
}

/* `name`: rows of a record, how many explain it besides its cause, and these; by their numbers. */
static void write_also(struct writer *writer, const char *name,
                       void each(const struct cs_story *story, const struct cs_record *record,
                                 cs_explain_take *take, void *argument))
{
    cs_json_begin(writer->out, name, "[");
    struct cs_text row = {0};
    for (size_t i = 0; i < writer->count; i++) {
        row.length = 0;
        each(writer->story, writer->told[i], take_also, &row);
        if (row.length == 0) {
            continue;
        }
        uint64_t count = 1;
        for (size_t j = 0; j < row.length; j++) {
            count += row.bytes[j] == ',';
        }
        put_number(writer->out, writer->told[i]->seq);
        put_number(writer->out, count);
        cs_text_printf(writer->out, ",%s", row.bytes);
    }
    cs_text_free(&row);
    cs_text_puts(writer->out, "],\n");
}

static void write_bars(struct writer *writer, const struct cs_lane *lane)
{
    cs_json_begin(writer->out, nullptr, "[");
    uint64_t before = 0;
    for (size_t i = 0; i < lane->count; i++) {
        const struct cs_bar *bar = &lane->bars[i];
        struct key look = {{(uint64_t)bar->tone, text_number(writer, bar->state),
                            text_number(writer, bar->holder)}};
        put_number(writer->out, writer->place[bar->seq] - 1 - before);
        put_number(writer->out, number_of(&writer->looks, look));
        before = writer->place[bar->seq] - 1;
    }
    cs_text_puts(writer->out, "]");
}

/* "lanes": "kind", "label" (text) and "bars" of each: pairs of the place of the record that a bar
 * began with, after that of the bar before, and its look. "looks": "tone", "state", "holder".
 * "marks": of each the place of its record, after that of the mark before, its lane from 1 and the
 * number of what was done, 0 where there is none. */
static void write_lanes(struct writer *writer)
{
    const struct cs_lanes *lanes = writer->lanes;
    struct cs_text *out = writer->out;
    cs_json_begin(out, "lanes", "{");
    cs_json_begin(out, "kind", "[");
    for (size_t i = 0; i < lanes->count; i++) {
        put_number(out, (uint64_t)lanes->list[i].kind);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "label", "[");
    for (size_t i = 0; i < lanes->count; i++) {
        put_number(out, text_number(writer, lanes->list[i].label));
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "bars", "[");
    for (size_t i = 0; i < lanes->count; i++) {
        write_bars(writer, &lanes->list[i]);
    }
    cs_text_puts(out, "]},\n");
    cs_json_begin(out, "looks", "{");
    write_column(writer, &writer->looks, 0, "tone");
    write_column(writer, &writer->looks, 1, "state");
    write_column(writer, &writer->looks, 2, "holder");
    cs_text_puts(out, "},\n");
    cs_json_begin(out, "marks", "[");
    uint64_t before = 0;
    for (size_t i = 0; i < lanes->n_marks; i++) {
        uint64_t place = writer->place[lanes->marks[i].record->seq] - 1;
        put_number(out, place - before);
        put_number(out, lanes->marks[i].lane == SIZE_MAX ? 0 : lanes->marks[i].lane + 1);
        put_number(out, lanes->marks[i].number);
        before = place;
    }
    cs_text_puts(out, "],\n");
}

static void write_texts(struct writer *writer)
{
    cs_json_begin(writer->out, "texts", "[");
    for (size_t i = 0; i < writer->texts.count; i++) {
        put_text(writer->out, nullptr, (const char *)(uintptr_t)writer->texts.keys[i].part[0]);
    }
    cs_text_puts(writer->out, "],\n");
}

/* "words": the fixed texts that the script shows. */
static void write_words(struct writer *writer)
{
    static const struct {
        const char *name;
        enum cs_fixed_text text;
    } words[] = {
        {"name", CS_T_LIVE_NAME},
        {"tools", CS_T_LIVE_TOOLS},
        {"zoomIn", CS_T_LIVE_ZOOM_IN},
        {"zoomOut", CS_T_LIVE_ZOOM_OUT},
        {"fit", CS_T_LIVE_FIT},
        {"eventBefore", CS_T_LIVE_EVENT_BEFORE},
        {"eventAfter", CS_T_LIVE_EVENT_AFTER},
        {"busyBefore", CS_T_LIVE_BUSY_BEFORE},
        {"busyAfter", CS_T_LIVE_BUSY_AFTER},
        {"fold", CS_T_LIVE_FOLD},
        {"idle", CS_T_LIVE_IDLE},
        {"help", CS_T_LIVE_HELP},
        {"helpText", CS_T_LIVE_HELP_TEXT},
        {"overview", CS_T_LIVE_OVERVIEW},
        {"stretch", CS_T_LIVE_STRETCH},
        {"marks", CS_T_LIVE_MARKS},
        {"held", CS_T_LIVE_HELD},
        {"since", CS_T_LIVE_SINCE},
        {"quiet", CS_T_LIVE_QUIET},
        {"group", CS_T_LIVE_GROUP},
        {"selected", CS_T_LIVE_SELECTED},
        {"story", CS_T_LIVE_STORY},
        {"lasted", CS_T_LIVE_LASTED},
        {"lastedToEnd", CS_T_LIVE_LASTED_TO_END},
        {"causes", CS_T_LIVE_CAUSES},
        {"noCause", CS_T_LIVE_NO_CAUSE},
        {"effects", CS_T_LIVE_EFFECTS},
        {"noEffect", CS_T_LIVE_NO_EFFECT},
        {"more", CS_T_LIVE_MORE},
        {"close", CS_T_LIVE_CLOSE},
        {"unknown", CS_T_LIVE_UNKNOWN},
        {"before", CS_T_CLOCK_BEFORE},
        {"fault", CS_T_MARK_FAULT},
        {"repair", CS_T_MARK_REPAIR},
        {"action", CS_T_MARK_ACTION},
    };
    cs_json_begin(writer->out, "words", "{");
    for (size_t i = 0; i < CS_LEN(words); i++) {
        put_text(writer->out, words[i].name, writer->language->texts[words[i].text]);
    }
    cs_json_begin(writer->out, "lanes", "[");
    for (int kind = 0; kind < CS_LANES; kind++) {
        put_text(writer->out, nullptr,
                 writer->language->texts[cs_lanes_title((enum cs_lane_kind)kind)]);
    }
    cs_text_puts(writer->out, "]");
    cs_json_begin(writer->out, "tones", "[");
    for (int tone = 0; tone < CS_TONES; tone++) {
        put_text(writer->out, nullptr, writer->language->texts[cs_tone_title((enum cs_tone)tone)]);
    }
    cs_text_puts(writer->out, "]},\n");
}

void cs_html_timeline_data(struct cs_text *out, const struct cs_story *story,
                           const struct cs_lanes *lanes, const struct cs_language *language,
                           cs_time fault)
{
    struct writer writer = {.out = out,
                            .story = story,
                            .trace = story->trace,
                            .lanes = lanes,
                            .language = language,
                            .clock = cs_clock_exact(story, fault),
                            .names = cs_names_new(story->arena)};
    struct numbers *const all[] = {&writer.texts,  &writer.tales,     &writer.looks,
                                   &writer.shapes, &writer.sentences, &writer.subjects};
    for (size_t i = 0; i < CS_LEN(all); i++) {
        all[i]->arena = story->arena;
    }
    (void)text_number(&writer, "");
    read_records(&writer);
    cs_text_puts(out, "{");
    write_words(&writer);
    write_records(&writer);
    write_tales(&writer);
    write_also(&writer, "uses", cs_explain_uses);
    write_also(&writer, "refusals", cs_explain_refusals);
    write_lanes(&writer);
    write_texts(&writer); /* after all that uses them */
    /* "first": the place of the first record that is no setting up; "horizon": when the run ended;
     * "fault": from when on times count. */
    size_t first = 0;
    while (first + 1 < writer.count && writer.told[first]->seq < story->first) {
        first++;
    }
    cs_json_count(out, "first", first);
    cs_json_integer(out, "horizon", story->horizon);
    cs_json_integer(out, "fault", fault);
    cs_text_puts(out, "}\n");
    cs_text_free(&writer.holes);
}
