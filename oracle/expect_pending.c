/* oracle/expect_pending.c: which of the consequences that the end of a run cut off concern an
 * expectation. */
#include "oracle/expect_private.h"

/* Whether the subject of the note is one that `who` needs in order to work. */
static bool is_needed(const struct cs_expects *expects, struct cs_ow_ref who,
                      const struct cs_record *note)
{
    const struct cs_observed *world = expects->world;
    const struct cs_ow_ref noted = cs_told_find(world, note->subject);
    if (noted.type == who.type && noted.index == who.index) {
        return !cs_expect_is_good(note->to);
    }
    return noted.type == CS_OW_RESOURCE && cs_same_text(note->to, "not working") &&
           expects->needed[noted.index] && expects->meant[noted.index] &&
           world->resources[noted.index].group == cs_expect_role(world, who);
}

static bool breaks(const struct cs_expects *expects, const struct cs_expect *it,
                   const struct cs_record *note)
{
    const char *wanted = it->record->to;
    const bool is_own_state = !it->about_work && cs_same_text(note->subject, it->record->subject);
    if (it->form == NEVER) {
        return !it->record->has_value && !cs_expect_is_good(wanted) &&
               (it->about_work ? is_needed(expects, it->who, note)
                               : is_own_state && cs_same_text(note->to, wanted));
    }
    if (it->form == AT_END || (it->form == ALWAYS && !it->record->has_value) ||
        (it->form == WITHIN && it->before)) {
        return cs_expect_is_good(wanted) &&
               (it->about_work ? is_needed(expects, it->who, note)
                               : is_own_state && !cs_expect_is_good(note->to));
    }
    return it->about_work && it->form != WITHIN && it->form != AT && it->form != ALWAYS &&
           it->form != OUTAGE_AT_LEAST && it->form != LOSS_AT_LEAST &&
           is_needed(expects, it->who, note);
}

const struct cs_record *cs_expect_pending(const struct cs_expects *expects,
                                          const struct cs_expect *it)
{
    const struct cs_trace *trace = expects->world->trace;
    const struct cs_record *first = NULL;
    for (size_t i = trace->count - 1;
         i-- > 0 && cs_same_text(trace->records[i].what, CS_NOTE_PENDING);) {
        first = breaks(expects, it, &trace->records[i]) ? &trace->records[i] : first;
    }
    return first;
}
