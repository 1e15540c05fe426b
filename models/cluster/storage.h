/* models/cluster/storage.h: disks, the paths to them, and reservations. */
#ifndef CS_STORAGE_H
#define CS_STORAGE_H

#include "models/state.h"

bool cs_path_up(const struct cs_world *w, int node, int disk); /* reads and writes get through */
/* From when on requests of the node that holds the disk fail: now or before; later, while they wait
 * for its iSCSI session; CS_NEVER. */
cs_time cs_disk_fails_from(const struct cs_world *w, int disk, int node);
/* Whether the node's requests to the disk are held, and neither answered nor failed. */
bool cs_disk_is_awaited(const struct cs_world *w, int disk, int node);
/* Whether they are answered, or have been held too briefly to count as an outage. */
bool cs_disk_answers(const struct cs_world *w, int disk, int node);
void cs_disk_reserve(struct cs_world *w, int disk, int node); /* reserves, or preempts another */
/* Whether a node of another cluster has the disk and keeps it. */
bool cs_disk_is_defended(const struct cs_world *w, int disk, int node);
void cs_disk_release(struct cs_world *w, int disk);
/* A holder that lives and is of the node's view releases the disk, for the node to reserve. */
void cs_disk_hand_on(struct cs_world *w, int disk, int node);
void cs_disk_let_go(struct cs_world *w, int node); /* an orderly stop releases what is still held */
void cs_disk_challenge(struct cs_world *w, int disk, int node);
void cs_disk_clock(struct cs_world *w, uint32_t disk, uint8_t trigger);
void cs_sessions_change(struct cs_world *w); /* notices sessions lost and regained */
/* When the reservation flag of a disk resource is set, given that nothing changes: the renewal that
 * fails; CS_NEVER when all is well. */
cs_time cs_disk_flag_due(const struct cs_world *w, int disk, int node);
void cs_disks_retime(struct cs_world *w);         /* before an interval or a hold time changes … */
void cs_disks_retimed(struct cs_world *w);        /* … and after */
void cs_disk_eager(struct cs_world *w, int disk); /* starts the renewals (--eager) */

#endif
