/* The state of a WebAssembly program is its memory and its stack pointer. The page copies both, and
 * puts them into a new instance: page/src/program/worker.ts. */
#include "cli/system/snapshot.h"

#include <emscripten.h>
#include <emscripten/heap.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/system/os.h"

enum { MOST_ARGUMENTS = 16 };

/* The page writes the sequel's arguments to this file, each with a newline. */
static const char arguments_file[] = "/arguments";

static struct {
    cs_snapshot_sequel *sequel;
    void *argument;
} next;

/* For the page. `size`: of the snapshot's memory. Returns the sequel's exit status. */
int cs_snapshot_resume(size_t size);

/* For `restore_and_go_on`. */
int cs_snapshot_go_on(void);

// clang-format off
EM_JS(int, offer, (const char *name, double size), {
    return Module.onSnapshot &&
           Module.onSnapshot(UTF8ToString(name), HEAPU8.subarray(0, size), stackSave()) ? 1 : 0;
})

EM_JS(int, restore_and_go_on, (void), {
    HEAPU8.set(Module.snapshot.memory);
    stackRestore(Module.snapshot.stack);
    return Module._cs_snapshot_go_on();
})
// clang-format on

bool cs_snapshot_take(const char *name, cs_snapshot_sequel *sequel, void *argument)
{
    next.sequel = sequel;
    next.argument = argument;
    return offer(name, (double)*emscripten_get_sbrk_ptr()) != 0; /* the heap comes last */
}

EMSCRIPTEN_KEEPALIVE int cs_snapshot_resume(size_t size)
{
    if (size > emscripten_get_heap_size() && !emscripten_resize_heap(size)) {
        cs_say("out of memory");
        return CS_EXIT_ENVIRONMENT;
    }
    return restore_and_go_on();
}

EMSCRIPTEN_KEEPALIVE int cs_snapshot_go_on(void)
{
    struct cs_text lines = {0};
    struct cs_text why = {0};
    char *argv[MOST_ARGUMENTS];
    int argc = 0;
    bool is_read = cs_os_read(arguments_file, &lines, &why);
    CS_ASSERT(is_read);
    for (size_t at = 0; at < lines.length; at++) {
        CS_ASSERT(argc < MOST_ARGUMENTS);
        argv[argc++] = lines.bytes + at;
        at += strcspn(lines.bytes + at, "\n");
        lines.bytes[at] = '\0';
    }
    int status = next.sequel(next.argument, argc, argv);
    cs_text_free(&lines);
    return status;
}
