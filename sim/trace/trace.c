/* sim/trace/trace.c: a trace in memory. */
#include "sim/trace/trace.h"

#include "sim/base/text.h"
#include "sim/trace/names.h"

enum { FIRST_ROOM = 256 };

struct cs_trace *cs_trace_new(struct cs_arena *arena)
{
    struct cs_trace *trace = CS_NEW(arena, struct cs_trace);
    trace->arena = arena;
    trace->names = cs_names_new(arena);
    cs_digests_init(&trace->digests);
    return trace;
}

void cs_trace_reserve(struct cs_trace *trace, size_t room)
{
    trace->room = room;
    trace->records = cs_arena_grow(trace->arena, trace->records, trace->count, trace->room,
                                   sizeof *trace->records);
}

static void grow(struct cs_trace *trace)
{
    cs_trace_reserve(trace, trace->count < FIRST_ROOM / 2 ? FIRST_ROOM : trace->count * 2);
}

struct cs_trace *cs_trace_resume(struct cs_arena *arena, struct cs_trace *base)
{
    struct cs_trace *trace = CS_COPY_ARRAY(arena, base, 1);
    trace->arena = arena;
    return trace;
}

struct cs_trace *cs_trace_continue(struct cs_arena *arena, const struct cs_trace *head)
{
    struct cs_trace *trace = CS_COPY_ARRAY(arena, head, 1);
    trace->arena = arena;
    trace->names = cs_names_extend(arena, head->names);
    trace->origin = head->records;
    trace->inherited = head->count;
    grow(trace);
    return trace;
}

static const char *keep(struct cs_trace *trace, const char *text)
{
    return text == nullptr ? nullptr : cs_names_keep_text(trace->names, text);
}

static struct cs_record *next_record(struct cs_trace *trace)
{
    if (trace->count == trace->room) {
        grow(trace);
    }
    return &trace->records[trace->count++];
}

static struct cs_record *next_eager_record(struct cs_trace *trace)
{
    struct cs_eager_record *next = &CS_APPEND(trace->arena, trace->eager.list, trace->eager.count);
    next->after = trace->count;
    return &next->record;
}

void cs_trace_add(void *argument, const struct cs_record *record)
{
    struct cs_trace *trace = argument;
    struct cs_record *copy = record->kind == CS_KIND_EAGER ? next_eager_record(trace)
                                                           : next_record(trace);
    *copy = *record;
    copy->subject = keep(trace, record->subject);
    copy->object = keep(trace, record->object);
    copy->from = keep(trace, record->from);
    copy->to = keep(trace, record->to);
    copy->what = keep(trace, record->what);
    copy->rule = keep(trace, record->rule);
    if (!trace->without_digests) {
        cs_digests_add(&trace->digests, copy);
    }
}

const struct cs_record *cs_trace_find(const struct cs_trace *trace, uint64_t seq)
{
    if (seq == 0 || seq > trace->count) {
        return nullptr;
    }
    const struct cs_record *record = &trace->records[seq - 1];
    return record->seq == seq ? record : nullptr;
}

bool cs_trace_is_imported(const struct cs_trace *trace)
{
    return trace->count > 1 && trace->records[1].kind == CS_KIND_SOURCE;
}

bool cs_trace_is_real(const struct cs_trace *trace)
{
    if (cs_trace_is_imported(trace)) {
        return true;
    }
    bool is_marked = trace->count > 0 && cs_same_text(trace->records[0].object, "seed/0x0");
    for (size_t i = 0; i < trace->count && trace->records[i].t_us == 0; i++) {
        const struct cs_record *set = &trace->records[i];
        if (set->kind != CS_KIND_SET) {
            continue;
        }
        if (cs_same_text(set->rule, "default") || cs_same_text(set->rule, "assumed")) {
            return false;
        }
        is_marked |= cs_same_text(set->what, "StartOfDay") && cs_same_text(set->rule, "measured");
    }
    return is_marked;
}
