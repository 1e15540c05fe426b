/* sim/base/arena.c: a list of growing blocks. */
#include "sim/base/arena.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/poison.h"

#define ALIGNMENT     16U
#define FIRST_BLOCK   ((size_t)16 * 1024)
#define LARGEST_BLOCK ((size_t)4 * 1024 * 1024)

/* Poisoned bytes after each piece. They don't count towards the limit of an arena, so that the
 * limit is reached at the same point in every build. */
#define GAP (CS_HAS_ADDRESS_SANITIZER ? 2 * ALIGNMENT : 0U)

struct block {
    struct block *before;
    size_t size;
    size_t used;
    size_t is_zeroed; /* a size_t, to keep what follows aligned to 16 */
};

struct cs_arena {
    struct block *last;
    size_t limit;
    size_t used;
    size_t next_size;
    struct saved *saved; /* NULL: nothing */
};

struct saved {
    struct cs_arena arena;
    size_t last_used;
    char bytes[]; /* what was used of its blocks, from the last to the first */
};

struct cs_arena *cs_arena_new(size_t limit_bytes)
{
    struct cs_arena *arena = calloc(1, sizeof *arena);
    if (arena == NULL) {
        cs_die("not enough memory to start");
    }
    arena->limit = limit_bytes;
    arena->next_size = FIRST_BLOCK;
    return arena;
}

static void free_blocks_after(struct cs_arena *arena, const struct block *kept)
{
    while (arena->last != kept) {
        struct block *before = arena->last->before;
        free(arena->last);
        arena->last = before;
    }
}

void cs_arena_free(struct cs_arena *arena)
{
    if (arena == NULL) {
        return;
    }
    free_blocks_after(arena, NULL);
    free(arena->saved);
    free(arena);
}

static struct block *add_block(struct cs_arena *arena, size_t at_least)
{
    size_t size = arena->next_size > at_least ? arena->next_size : at_least;
    /* The system zeroes a large array for free. Else only what is taken is zeroed. */
    bool is_zeroed = at_least >= LARGEST_BLOCK;
    struct block *block = is_zeroed ? calloc(1, sizeof *block + size)
                                    : malloc(sizeof *block + size);
    if (block == NULL) {
        cs_die("not enough memory: the system refused another %zu bytes", size);
    }
    *block = (struct block){.before = arena->last, .size = size, .is_zeroed = is_zeroed};
    CS_POISON(block + 1, size);
    arena->last = block;
    if (arena->next_size < LARGEST_BLOCK) {
        arena->next_size *= 2;
    }
    return block;
}

/* Memory with any content, from the last block. */
static inline void *reserve(struct cs_arena *arena, size_t bytes)
{
    if (bytes > arena->limit || arena->used > arena->limit - bytes) {
        cs_die("this requires more than the %zu MiB of memory allowed for it", arena->limit >> 20);
    }
    size_t rounded = (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    struct block *block = arena->last;
    if (block == NULL || block->size - block->used < rounded + GAP) {
        block = add_block(arena, rounded + GAP);
    }
    void *memory = (char *)(block + 1) + block->used;
    block->used += rounded + GAP;
    arena->used += rounded;
    CS_UNPOISON(memory, bytes);
    return memory;
}

void *cs_arena_take(struct cs_arena *arena, size_t bytes)
{
    void *memory = reserve(arena, bytes);
    return arena->last->is_zeroed ? memory : memset(memory, 0, bytes);
}

void *cs_arena_grow(struct cs_arena *arena, const void *array, size_t count, size_t room,
                    size_t size)
{
    CS_ASSERT(count <= room);
    void *memory = reserve(arena, cs_array_bytes(room, size));
    return count == 0 ? memory : memcpy(memory, array, count * size);
}

void cs_arena_save(struct cs_arena *arena)
{
    CS_ASSERT(arena->saved == NULL && arena->last != NULL);
    size_t size = 0;
    for (const struct block *block = arena->last; block != NULL; block = block->before) {
        size += block->used;
    }
    arena->saved = malloc(sizeof *arena->saved + size);
    if (arena->saved == NULL) {
        cs_die("not enough memory: the system refused another %zu bytes", size);
    }
    arena->saved->arena = *arena;
    arena->saved->last_used = arena->last->used;
    char *bytes = arena->saved->bytes;
    for (const struct block *block = arena->last; block != NULL; block = block->before) {
        cs_copy_poisoned(bytes, block + 1, block->used);
        bytes += block->used;
    }
}

void cs_arena_restore(struct cs_arena *arena)
{
    const struct saved *saved = arena->saved;
    CS_ASSERT(saved != NULL);
    free_blocks_after(arena, saved->arena.last);
    *arena = saved->arena;
    CS_POISON((char *)(arena->last + 1) + saved->last_used, arena->last->used - saved->last_used);
    arena->last->used = saved->last_used;
    arena->last->is_zeroed = false;
    const char *bytes = saved->bytes;
    for (struct block *block = arena->last; block != NULL; block = block->before) {
        cs_copy_poisoned(block + 1, bytes, block->used);
        bytes += block->used;
    }
}

size_t cs_arena_used(const struct cs_arena *arena)
{
    return arena->used;
}

char *cs_arena_text(struct cs_arena *arena, const char *text, size_t length)
{
    char *copy = reserve(arena, length + 1);
    memcpy(copy, text, length);
    copy[length] = '\0';
    return copy;
}

char *cs_arena_strdup(struct cs_arena *arena, const char *text)
{
    return text == NULL ? NULL : cs_arena_text(arena, text, strlen(text));
}

/* Most formats only join short texts, which the C library does at ten times the cost. Returns the
 * length in `buffer`; SIZE_MAX for another conversion than %s, or when it does not fit. */
static size_t join(char *buffer, size_t room, const char *format, va_list arguments)
{
    size_t used = 0;
    while (*format != '\0') {
        const char *piece = format;
        size_t length = 0;
        if (format[0] != '%') {
            length = strcspn(format, "%");
            format += length;
        } else if (format[1] == 's') {
            piece = va_arg(arguments, const char *);
            length = piece == NULL ? SIZE_MAX : strlen(piece);
            format += 2;
        } else {
            return SIZE_MAX;
        }
        if (length > room - used) {
            return SIZE_MAX;
        }
        memcpy(buffer + used, piece, length);
        used += length;
    }
    return used;
}

char *cs_arena_printf(struct cs_arena *arena, const char *format, ...)
{
    char buffer[256];
    va_list arguments;
    va_start(arguments, format);
    size_t length = join(buffer, sizeof buffer - 1, format, arguments);
    va_end(arguments);
    if (length == SIZE_MAX) {
        va_start(arguments, format);
        int printed = vsnprintf(buffer, sizeof buffer, format, arguments);
        va_end(arguments);
        CS_ASSERT(printed >= 0);
        length = (size_t)printed;
    }
    if (length < sizeof buffer) {
        return cs_arena_text(arena, buffer, length);
    }
    char *text = reserve(arena, length + 1);
    va_start(arguments, format);
    (void)vsnprintf(text, length + 1, format, arguments);
    va_end(arguments);
    return text;
}

size_t cs_array_bytes(size_t count, size_t size)
{
    if (size != 0 && count > SIZE_MAX / size) {
        cs_die("this requires more memory than any machine has");
    }
    return count * size;
}

void *cs_arena_copy(struct cs_arena *arena, const void *array, size_t count, size_t size)
{
    char *copy = cs_arena_take(arena, cs_array_bytes(count + 1, size));
    CS_POISON(copy + count * size, size);
    return count == 0 ? copy : memcpy(copy, array, count * size);
}

/* The array is full whenever its count is a power of two. */
void *cs_arena_one_more(struct cs_arena *arena, void *array, size_t count, size_t size)
{
    return (count & (count - 1)) != 0
               ? array
               : cs_arena_grow(arena, array, count, count == 0 ? 1 : 2 * count, size);
}
