/* sim/base/ansi.h: files in "ANSI", as Notepad and Set-Content of Windows PowerShell save them. */
#ifndef CS_ANSI_H
#define CS_ANSI_H

#include "sim/base/arena.h"

/* `bytes` in UTF-8 if they are text in Windows-1252, the code page of western languages; then
 * `length` changes, and the copy is in the arena. Otherwise `bytes` itself: UTF-8, also if it is
 * damaged, and other alphabets, whose code page can't be told. */
const char *cs_ansi_text(struct cs_arena *arena, const char *bytes, size_t *length);

#endif
