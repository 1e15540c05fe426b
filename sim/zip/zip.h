/* sim/zip/zip.h: ZIP archives in memory. */
#ifndef CS_ZIP_H
#define CS_ZIP_H

#include "sim/base/text.h"

struct cs_zip_entry {
    const char *name, *bytes;
    size_t length;
};

/* Adds an archive. Its entries are stored and have a fixed date, so that its bytes depend neither
 * on the time nor on the version of zlib. */
void cs_zip_write(const struct cs_zip_entry *entries, size_t count, struct cs_text *out);

/* Whether the bytes begin as those of cs_zip_write do. Word and LibreOffice compress theirs. */
bool cs_zip_is_ours(const char *bytes, size_t length);

struct cs_zip;

enum cs_zip_status {
    CS_ZIP_READ,
    CS_ZIP_MISSING,
    CS_ZIP_DAMAGED,
    CS_ZIP_ENCRYPTED,
    CS_ZIP_TOO_LARGE
};

/* Opens an archive, of which at most `budget` bytes may be unpacked. NULL: it is none, or damaged.
 * `bytes` must last until cs_zip_close. */
struct cs_zip *cs_zip_open(struct cs_arena *arena, const char *bytes, size_t length, size_t budget);

/* Unpacks the entry whose name `entry` has, in any letter case, into the arena. */
enum cs_zip_status cs_zip_read(struct cs_zip *zip, struct cs_zip_entry *entry);

/* Takes the next bytes of an entry; false: it needs no more. */
typedef bool cs_zip_piece(void *context, const char *bytes, size_t length);

/* Hands that entry to `take` piece by piece. Only what is unpacked counts toward the budget. */
enum cs_zip_status cs_zip_stream(struct cs_zip *zip, const char *name, cs_zip_piece *take,
                                 void *context);

/* Its unpacked size in bytes; 0 if it is missing. */
uint64_t cs_zip_size(struct cs_zip *zip, const char *name);

void cs_zip_close(struct cs_zip *zip);

#endif
