/* sim/base/arena.h: memory that is taken piece by piece and given back as a whole.
 * AddressSanitizer reports an access beyond a piece, or to a piece that was given back. */
#ifndef CS_ARENA_H
#define CS_ARENA_H

#include "sim/base/base.h"

struct cs_arena;

/* The most memory that a run with its report, or a file, may take: 4 GiB, or half of what 32 bits
 * can address. */
#define CS_MEMORY_MOST ((size_t)(SIZE_MAX > UINT32_MAX ? (uint64_t)4 << 30 : SIZE_MAX / 2))

/* A new arena that may grow to `limit_bytes`. Passing the limit, or the machine's memory, ends the
 * program by cs_die: so no allocation has an error path, and no error path goes untested. */
struct cs_arena *cs_arena_new(size_t limit_bytes);

/* Gives back everything that the arena ever handed out. NULL is allowed. */
void cs_arena_free(struct cs_arena *arena);

/* `bytes` zeroed bytes, aligned to 16; they live as long as the arena. Never NULL. */
void *cs_arena_take(struct cs_arena *arena, size_t bytes);

/* The bytes handed out so far. */
size_t cs_arena_used(const struct cs_arena *arena);

/* A copy of the `length` bytes at `text`, ended by a NUL, in the arena. */
char *cs_arena_text(struct cs_arena *arena, const char *text, size_t length);

/* A copy of the whole text; NULL for NULL. */
char *cs_arena_strdup(struct cs_arena *arena, const char *text);

/* A formatted text in the arena. */
char *cs_arena_printf(struct cs_arena *arena, const char *format, ...) CS_PRINTF(2, 3);

#define CS_NEW(arena, type) ((type *)cs_arena_take((arena), sizeof(type)))
#define CS_NEW_ARRAY(arena, type, count)                                                           \
    ((type *)cs_arena_take((arena), cs_array_bytes((count), sizeof(type))))

/* A copy of `count` elements of an array, which may be NULL when `count` is 0. Never NULL. */
void *cs_arena_copy(struct cs_arena *arena, const void *array, size_t count, size_t size);
#define CS_COPY_ARRAY(arena, array, count) cs_arena_copy((arena), (array), (count), sizeof *(array))

/* Room for `room` elements that begins with a copy of `count` elements of an array, which may be
 * NULL when `count` is 0. The others are not zeroed: each must be written before it is read. */
void *cs_arena_grow(struct cs_arena *arena, const void *array, size_t count, size_t room,
                    size_t size);

/* Adds an element to an array that has only grown in this way, from NULL, and is that element. */
#define CS_APPEND(arena, array, count)                                                             \
    (*((array) = cs_arena_one_more((arena), (array), (count), sizeof *(array)),                    \
       &(array)[(count)++]))
void *cs_arena_one_more(struct cs_arena *arena, void *array, size_t count, size_t size);

/* Remembers all that the arena holds now. Only once, and not for an empty arena. */
void cs_arena_save(struct cs_arena *arena);

/* Gives back what was taken since cs_arena_save, and sets all that was taken before to its content
 * of then, at the same addresses: so a structure with pointers can be used again and again. */
void cs_arena_restore(struct cs_arena *arena);

/* count * size; cs_die when that does not fit a size_t. */
size_t cs_array_bytes(size_t count, size_t size);

#endif
