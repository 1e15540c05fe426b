/* Reads files through libuv. */
#include <string.h>
#include <uv.h>

#include "scenarios/src/reader/file.h"

enum { CHUNK = 1 << 16 };

/* Reads until the end, or until `take` needs no more. 0, or libuv's error. */
static int read_all(uv_file file, cs_file_piece *take, void *argument)
{
    char chunk[CHUNK]; /* several threads may load at the same time */
    for (;;) {
        uv_fs_t request;
        uv_buf_t buffer = uv_buf_init(chunk, CHUNK);
        int got = uv_fs_read(nullptr, &request, file, &buffer, 1, -1, nullptr);
        uv_fs_req_cleanup(&request);
        if (got == UV_EINTR || got == UV_EAGAIN) {
            uv_sleep(1);
            continue;
        }
        if (got <= 0) {
            return got;
        }
        if (!take(argument, chunk, (size_t)got)) {
            return 0;
        }
    }
}

static const char *reason(int error)
{
#ifdef _WIN32
    if (error == UV_EBUSY) {
        return "it is open in another program";
    }
#endif
    return error == UV_EISDIR   ? cs_file_is_folder
           : error == UV_ENOENT ? cs_file_is_missing
                                : uv_strerror(error);
}

enum { TYPE = 0170000, REGULAR = 0100000, FOLDER = 0040000 };

/* The type of the file at `path`, as in its mode; 0: there is none. */
static unsigned type_of(const char *path)
{
    uv_fs_t request;
    int found = uv_fs_stat(nullptr, &request, path, nullptr);
    unsigned type = found == 0 ? (unsigned)request.statbuf.st_mode & TYPE : 0;
    uv_fs_req_cleanup(&request);
    return type;
}

bool cs_file_is_regular(const char *path)
{
    return type_of(path) == REGULAR;
}

uint64_t cs_file_size(const char *path)
{
    uv_fs_t request;
    bool is_regular = uv_fs_stat(nullptr, &request, path, nullptr) == 0 &&
                      (request.statbuf.st_mode & TYPE) == REGULAR;
    uint64_t size = is_regular ? request.statbuf.st_size : 0;
    uv_fs_req_cleanup(&request);
    return size;
}

void cs_file_each(const char *folder, cs_file_visit *visit, void *argument)
{
    uv_fs_t request;
    uv_dirent_t entry;
    if (uv_fs_scandir(nullptr, &request, folder, 0, nullptr) > 0) {
        while (uv_fs_scandir_next(&request, &entry) == 0) {
            visit(argument, entry.name);
        }
    }
    uv_fs_req_cleanup(&request);
}

static int open_file(const char *path)
{
    uv_fs_t request;
    int file = uv_fs_open(nullptr, &request, path, UV_FS_O_RDONLY, 0, nullptr);
    uv_fs_req_cleanup(&request);
    return file;
}

int cs_file_stream(const char *path, cs_file_piece *take, void *argument, bool *is_open)
{
    uv_fs_t request;
    bool is_stdin = strcmp(path, "-") == 0;
    int file = is_stdin ? 0 : open_file(path);
    *is_open = file >= 0;
    if (file < 0) {
        return file;
    }
    int outcome = read_all(file, take, argument);
    if (!is_stdin) {
        uv_fs_close(nullptr, &request, file, nullptr);
        uv_fs_req_cleanup(&request);
    }
    return outcome;
}

bool cs_file_read_at(const char *path, uint64_t at, char *bytes, size_t length)
{
    uv_fs_t request;
    const int file = open_file(path);
    if (file < 0) {
        return false;
    }
    size_t done = 0;
    for (int got = 1; got > 0 && done < length; done += got > 0 ? (size_t)got : 0) {
        uv_buf_t buffer = uv_buf_init(bytes + done, (unsigned)(length - done));
        got = uv_fs_read(nullptr, &request, file, &buffer, 1, (int64_t)(at + done), nullptr);
        uv_fs_req_cleanup(&request);
    }
    uv_fs_close(nullptr, &request, file, nullptr);
    uv_fs_req_cleanup(&request);
    return done == length;
}

const char *cs_file_read(const char *path, size_t limit, struct cs_text *bytes)
{
    bool is_open = false;
    cs_text_add(bytes, "", 0);
    if (cs_file_size(path) > limit) {
        return cs_file_is_too_large;
    }
    int outcome = cs_file_take(path, limit, bytes, &is_open);
    return outcome < 0 ? reason(outcome) : nullptr;
}

const char *cs_file_read_regular(const char *path, size_t limit, struct cs_text *bytes)
{
    unsigned type = type_of(path);
    if (type != 0 && type != REGULAR && type != FOLDER) {
        return "it is a pipe, a device or a socket, not a regular file";
    }
    return cs_file_read(path, limit, bytes);
}
