/* study/memo.h: results of simulations that outlast a command, so that the page repeats none when
 * only a price, the budget or a limit has changed. They are the bytes of this very program. */
#ifndef CS_STUDY_MEMO_H
#define CS_STUDY_MEMO_H

#include "sim/base/text.h"

/* Zeroed, it keeps nothing. Otherwise all jobs must run on one thread. */
struct cs_memo {
    bool (*recall)(uint64_t key, struct cs_text *bytes); /* adds them; false: there are none */
    void (*keep)(uint64_t key, const char *bytes, size_t length);
    uint64_t key; /* of all that a result depends on; 0: unknown, so nothing is kept */
};

/* The memo for results that also depend on the text. */
struct cs_memo cs_memo_for(struct cs_memo memo, const char *format, ...) CS_PRINTF(2, 3);

/* A walker names each part of a result with the functions below, which write it or read it. */
struct cs_memo_walk;
typedef void cs_memo_walker(struct cs_memo_walk *walk, void *result);

/* False if the memo doesn't have the result. Its lists and texts are the arena's. */
bool cs_memo_recall(struct cs_memo memo, struct cs_arena *arena, cs_memo_walker *walker,
                    void *result);
void cs_memo_keep(struct cs_memo memo, cs_memo_walker *walker, void *result);

void cs_memo_bytes(struct cs_memo_walk *walk, void *bytes, size_t size);
#define CS_MEMO_VALUE(walk, value) cs_memo_bytes(walk, &(value), sizeof(value))

/* These return what they are given, or what they have read. Both may be NULL. */
void *cs_memo_list(struct cs_memo_walk *walk, const void *list, size_t size);
const char *cs_memo_text(struct cs_memo_walk *walk, const char *text);

bool cs_memo_is_read(const struct cs_memo_walk *walk);

#endif
