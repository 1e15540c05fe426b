/* models/xprotect/component_set.h: sets of a design's components, as arrays of words with a bit for
 * each. A look at the software visits their members, and not all of some hundred recording servers.
 */
#ifndef CS_COMPONENT_SET_H
#define CS_COMPONENT_SET_H

#include "sim/base/base.h"

enum { CS_SET_WORD = 64 }; /* bits */

/* The words of a set that has room for so many components. */
static inline int cs_set_words(int components)
{
    return components / CS_SET_WORD + 1;
}

static inline bool cs_set_has(const uint64_t *set, int component)
{
    return (set[component / CS_SET_WORD] >> component % CS_SET_WORD & 1U) != 0;
}

static inline void cs_set_put(uint64_t *set, int component, bool is_member)
{
    uint64_t bit = (uint64_t)1 << component % CS_SET_WORD;
    uint64_t *word = &set[component / CS_SET_WORD];
    *word = is_member ? *word | bit : *word & ~bit;
}

/* Removes the lowest member from `*members`, which is that word of a set and not 0; returns it. */
static inline int cs_set_take(uint64_t *members, int word)
{
    int lowest = __builtin_ctzll(*members);
    *members &= *members - 1;
    return word * CS_SET_WORD + lowest;
}

#endif
