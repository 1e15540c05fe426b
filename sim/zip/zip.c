/* Lets minizip read and write memory in place of files. */
#include "sim/zip/zip.h"

#include <minizip/unzip.h>
#include <minizip/zip.h>
#include <string.h>

#include "sim/base/caseless.h"
#include "sim/base/map.h"

enum {
    MOST_ENTRIES = 65535, /* all that an archive without the extension ZIP64 can have */
    LONGEST_NAME = 255,
    FIRST_DAY = 0x00210000 /* 1 January 1980, as MS-DOS writes it */
};

struct stream {
    const char *bytes;
    size_t length, at;
    struct cs_text *written; /* has the bytes of an archive that is written */
};

struct cs_zip {
    struct cs_arena *arena;
    struct stream stream;
    unzFile file;
    struct cs_map *offsets; /* in the directory, by names in small letters */
    size_t budget;
};

/* ---- Memory as a file ---- */

static voidpf open_stream(voidpf stream, const void *name, int mode)
{
    (void)name;
    (void)mode;
    return stream;
}

static uLong read_stream(voidpf opaque, voidpf file, void *buffer, uLong size)
{
    (void)opaque;
    struct stream *stream = file;
    size_t left = stream->length - stream->at;
    size_t count = size < left ? size : left;
    if (count > 0) {
        memcpy(buffer, stream->bytes + stream->at, count);
    }
    stream->at += count;
    return (uLong)count;
}

static uLong write_stream(voidpf opaque, voidpf file, const void *buffer, uLong size)
{
    (void)opaque;
    struct stream *stream = file;
    size_t left = stream->length - stream->at;
    size_t replaced = size < left ? size : left;
    if (replaced > 0) {
        memcpy(stream->written->bytes + stream->at, buffer, replaced);
    }
    cs_text_add(stream->written, (const char *)buffer + replaced, size - replaced);
    stream->bytes = stream->written->bytes;
    stream->length = stream->written->length;
    stream->at += size;
    return size;
}

static ZPOS64_T tell_stream(voidpf opaque, voidpf file)
{
    (void)opaque;
    return ((const struct stream *)file)->at;
}

static long seek_stream(voidpf opaque, voidpf file, ZPOS64_T offset, int origin)
{
    (void)opaque;
    struct stream *stream = file;
    size_t from = origin == ZLIB_FILEFUNC_SEEK_CUR   ? stream->at
                  : origin == ZLIB_FILEFUNC_SEEK_END ? stream->length
                                                     : 0;
    if (offset > stream->length - from) {
        return -1;
    }
    stream->at = from + (size_t)offset;
    return 0;
}

static int succeed(voidpf opaque, voidpf file)
{
    (void)opaque;
    (void)file;
    return 0;
}

static zlib_filefunc64_def functions_of(struct stream *stream)
{
    return (zlib_filefunc64_def){.zopen64_file = open_stream,
                                 .zread_file = read_stream,
                                 .zwrite_file = write_stream,
                                 .ztell64_file = tell_stream,
                                 .zseek64_file = seek_stream,
                                 .zclose_file = succeed,
                                 .zerror_file = succeed,
                                 .opaque = stream};
}

/* ---- Writing ---- */

void cs_zip_write(const struct cs_zip_entry *entries, size_t count, struct cs_text *out)
{
    struct cs_text archive = {0};
    struct stream stream = {.written = &archive};
    zlib_filefunc64_def functions = functions_of(&stream);
    const zip_fileinfo facts = {.dosDate = FIRST_DAY};
    zipFile file = zipOpen2_64("", APPEND_STATUS_CREATE, NULL, &functions);
    bool good = file != NULL;
    for (size_t i = 0; good && i < count; i++) {
        CS_ASSERT(entries[i].length <= INT32_MAX);
        /* Stored, without a password, and made by MS-DOS whatever the system is. */
        good = zipOpenNewFileInZip4_64(file, entries[i].name, &facts, NULL, 0, NULL, 0, NULL, 0, 0,
                                       0, 0, 0, 0, NULL, 0, 0, 0, 0) == ZIP_OK &&
               zipWriteInFileInZip(file, entries[i].bytes, (unsigned)entries[i].length) == ZIP_OK &&
               zipCloseFileInZip(file) == ZIP_OK;
    }
    good = good && zipClose(file, NULL) == ZIP_OK;
    CS_ASSERT(good); /* memory doesn't fail */
    cs_text_add(out, archive.bytes, archive.length);
    cs_text_free(&archive);
}

bool cs_zip_is_ours(const char *bytes, size_t length)
{
    /* Signature, version, flags, method, time and date of the first entry. */
    static const char head[] = {'P', 'K', 3, 4, 20, 0, 0, 0, 0, 0, 0, 0, 0x21, 0};
    return length >= sizeof head && memcmp(bytes, head, sizeof head) == 0;
}

/* ---- Reading ---- */

/* Some programs for Windows write backslashes. */
static const char *key_of(struct cs_arena *arena, const char *name)
{
    char *key = cs_arena_text(arena, name, strlen(name));
    for (char *at = key; *at != '\0'; at++) {
        *at = *at == '\\' ? '/' : cs_ascii_lower(*at);
    }
    return key;
}

static bool list_entries(struct cs_zip *zip)
{
    int status = unzGoToFirstFile(zip->file);
    for (size_t i = 0; status == UNZ_OK && i < MOST_ENTRIES; i++) {
        char name[LONGEST_NAME + 1] = {0};
        if (unzGetCurrentFileInfo64(zip->file, NULL, name, LONGEST_NAME, NULL, 0, NULL, 0) !=
            UNZ_OK) {
            return false;
        }
        cs_map_put(zip->offsets, key_of(zip->arena, name), (int64_t)unzGetOffset64(zip->file));
        status = unzGoToNextFile(zip->file);
    }
    return status == UNZ_END_OF_LIST_OF_FILE;
}

struct cs_zip *cs_zip_open(struct cs_arena *arena, const char *bytes, size_t length, size_t budget)
{
    CS_ASSERT(budget < INT32_MAX);
    struct cs_zip *zip = CS_NEW(arena, struct cs_zip);
    *zip = (struct cs_zip){.arena = arena,
                           .stream = {.bytes = bytes, .length = length},
                           .offsets = cs_map_new(arena, 64),
                           .budget = budget};
    zlib_filefunc64_def functions = functions_of(&zip->stream);
    zip->file = unzOpen2_64("", &functions);
    if (zip->file != NULL && !list_entries(zip)) {
        cs_zip_close(zip);
    }
    return zip->file == NULL ? NULL : zip;
}

static enum cs_zip_status find(struct cs_zip *zip, const char *name, unz_file_info64 *facts)
{
    const char *key = key_of(zip->arena, name);
    int64_t offset = cs_map_get(zip->offsets, key, strlen(key), -1);
    if (offset < 0) {
        return CS_ZIP_MISSING;
    }
    return unzSetOffset64(zip->file, (ZPOS64_T)offset) == UNZ_OK &&
                   unzGetCurrentFileInfo64(zip->file, facts, NULL, 0, NULL, 0, NULL, 0) == UNZ_OK
               ? CS_ZIP_READ
               : CS_ZIP_DAMAGED;
}

static enum cs_zip_status open_entry(struct cs_zip *zip, const char *name, size_t *length)
{
    unz_file_info64 facts;
    const enum cs_zip_status status = find(zip, name, &facts);
    if (status != CS_ZIP_READ) {
        return status;
    }
    if ((facts.flag & 1) != 0) {
        return CS_ZIP_ENCRYPTED;
    }
    if (facts.uncompressed_size > zip->budget) {
        return CS_ZIP_TOO_LARGE;
    }
    if ((facts.compression_method != 0 && facts.compression_method != Z_DEFLATED) ||
        unzOpenCurrentFile(zip->file) != UNZ_OK) {
        return CS_ZIP_DAMAGED;
    }
    *length = (size_t)facts.uncompressed_size;
    return CS_ZIP_READ;
}

enum cs_zip_status cs_zip_read(struct cs_zip *zip, struct cs_zip_entry *entry)
{
    const enum cs_zip_status status = open_entry(zip, entry->name, &entry->length);
    if (status != CS_ZIP_READ) {
        return status;
    }
    zip->budget -= entry->length;
    char *bytes = CS_NEW_ARRAY(zip->arena, char, entry->length + 1);
    entry->bytes = bytes;
    bool is_whole = unzReadCurrentFile(zip->file, bytes, (unsigned)entry->length) ==
                    (int)entry->length;
    return unzCloseCurrentFile(zip->file) == UNZ_OK && is_whole ? CS_ZIP_READ : CS_ZIP_DAMAGED;
}

enum cs_zip_status cs_zip_stream(struct cs_zip *zip, const char *name, cs_zip_piece *take,
                                 void *context)
{
    char piece[16 << 10];
    size_t left = 0;
    const enum cs_zip_status status = open_entry(zip, name, &left);
    if (status != CS_ZIP_READ) {
        return status;
    }
    bool is_whole = true;
    for (bool more = true; more && left > 0;) {
        const size_t length = left < sizeof piece ? left : sizeof piece;
        is_whole = unzReadCurrentFile(zip->file, piece, (unsigned)length) == (int)length;
        left -= length;
        zip->budget -= length;
        more = is_whole && take(context, piece, length);
    }
    return unzCloseCurrentFile(zip->file) == UNZ_OK && is_whole ? CS_ZIP_READ : CS_ZIP_DAMAGED;
}

uint64_t cs_zip_size(struct cs_zip *zip, const char *name)
{
    unz_file_info64 facts;
    return find(zip, name, &facts) == CS_ZIP_READ ? facts.uncompressed_size : 0;
}

void cs_zip_close(struct cs_zip *zip)
{
    (void)unzClose(zip->file);
    zip->file = NULL;
}
