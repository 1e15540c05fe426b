/* cli/system/snapshot.h: a copy of the running program's memory, from which it can go on later with
 * other arguments, any number of times. Only the page takes them; see cli/deferred.h. */
#ifndef CS_SNAPSHOT_H
#define CS_SNAPSHOT_H

/* What a copy does. All memory is as it was when the snapshot was taken, also the callers' local
 * variables; files are not. Returns an exit status. */
typedef int cs_snapshot_sequel(void *argument, int argc, char **argv);

/* Offers a snapshot in place of the output file `name`. False: it isn't wanted. */
bool cs_snapshot_take(const char *name, cs_snapshot_sequel *sequel, void *argument);

#endif
