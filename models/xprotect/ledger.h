/* models/xprotect/ledger.h: the video that standbys hold for recording servers, until it is merged,
 * overwritten or destroyed (X281, X282). It needs `has_bit_rates` of the design. */
#ifndef CS_XPROTECT_LEDGER_H
#define CS_XPROTECT_LEDGER_H

#include "models/state.h"

/* Emits a note of vocabulary/capacity.h about the standby, a copy, and the recorder, a component.
 */
void cs_ledger_tell(struct cs_world *w, int standby, int recorder, struct cs_record note);

/* The standby begins or ceases to write for the recorder of its load. Follow either with
 * cs_ledger_plan. */
void cs_ledger_open(struct cs_world *w, int standby);
void cs_ledger_close(struct cs_world *w, int standby);

/* Brings all amounts up to date, and sets the rates that hold from now on. */
void cs_ledger_plan(struct cs_world *w);

/* The same, but only if a server, a link or a video storage has come or gone. */
void cs_ledger_look(struct cs_world *w);

/* Its one actor wakes when a disk is full, or a holding is used up. */
enum { CS_LOAD_ON_CHANGE, CS_LOAD_TRIGGERS };
extern struct cs_machine cs_machine_load;
void cs_load_clock(struct cs_world *w, uint32_t actor, uint8_t trigger);

#endif
