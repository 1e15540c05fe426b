/* sim/base/poison.h: tells AddressSanitizer which bytes of an allocated block must not be used.
 * In other builds this costs nothing. */
#ifndef CS_POISON_H
#define CS_POISON_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#if defined(__SANITIZE_ADDRESS__) /* gcc */
#define CS_HAS_ADDRESS_SANITIZER 1
#elif defined(__has_feature) /* clang */
#if __has_feature(address_sanitizer)
#define CS_HAS_ADDRESS_SANITIZER 1
#endif
#endif

#ifdef CS_HAS_ADDRESS_SANITIZER
#include <sanitizer/asan_interface.h>

/* Forbids, or allows again, every access to these bytes. */
#define CS_POISON(start, bytes)   __asan_poison_memory_region((start), (bytes))
#define CS_UNPOISON(start, bytes) __asan_unpoison_memory_region((start), (bytes))

/* Copies memory of which parts may be poisoned, and leaves them poisoned. Both addresses and the
 * number of bytes are multiples of 8. */
__attribute__((no_sanitize_address)) static inline void cs_copy_poisoned(void *to, const void *from,
                                                                         size_t bytes)
{
    /* Without `volatile`, the compiler would call memcpy, which the sanitizer checks. */
    typedef volatile uint64_t __attribute__((may_alias)) word;
    for (size_t i = 0; i < bytes / sizeof(word); i++) {
        ((word *)to)[i] = ((const word *)from)[i];
    }
}
#else
#define CS_HAS_ADDRESS_SANITIZER          0
#define CS_POISON(start, bytes)           ((void)0)
#define CS_UNPOISON(start, bytes)         ((void)0)
#define cs_copy_poisoned(to, from, bytes) memcpy((to), (from), (bytes))
#endif

#endif
