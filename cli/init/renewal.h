/* cli/init/renewal.h: brings the folder of a suite up to date, and destroys no edit.
 *
 * The folder has the checksum of each file as it was written. A file without a matching one is the
 * user's, and is neither replaced nor removed. */
#ifndef CS_CLI_INIT_RENEWAL_H
#define CS_CLI_INIT_RENEWAL_H

#include "cli/cli.h"
#include "scenarios/src/reader/suite.h"
#include "study/suite/changes.h"

enum cs_renewal_step {
    CS_FILE_SAME,
    CS_FILE_ADDED,
    CS_FILE_RENEWED,
    CS_FILE_REMOVED,
    CS_FILE_EDITED,   /* it stays, although a fresh one differs */
    CS_FILE_STRICTER, /* it stays, because a fresh one would loosen a limit */
    CS_FILE_SURPLUS   /* it stays, because it still runs, although a fresh suite has no such test */
};

struct cs_suite_entry {
    const char *name;  /* of the file, without its folder */
    const char *fresh; /* the text that the design needs; NULL: it needs no such file */
    /* The rest is set by cs_renewal_plan. */
    const char *path;
    const char *old;      /* NULL: there is no file */
    const char *checksum; /* to record; NULL: none */
    enum cs_renewal_step step;
    struct cs_limit_changes limits; /* from `old` to `fresh` */
};

struct cs_renewal {
    struct cs_arena *arena; /* of all texts */
    const char *folder;
    const char *design; /* as JSON */
    bool may_loosen;
    struct cs_left_out_tests left_out; /* their files stay as they are */
    struct cs_suite_entry *entries;    /* grown with CS_APPEND */
    size_t count;
};

/* Decides the step of each entry, and adds entries for the tests that are no longer needed. Nothing
 * is written. Returns an exit status, after a message. */
[[nodiscard]] int cs_renewal_plan(struct cs_renewal *renewal);

/* Takes all steps, or after an error none. Returns an exit status, after a message. */
[[nodiscard]] int cs_renewal_write(const struct cs_renewal *renewal);

#endif
