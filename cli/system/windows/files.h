/* cli/system/windows/files.h: what files need on Windows beyond libuv.
 *
 * The program has '/' between folders everywhere. The linker sends each call of libuv that takes a
 * path through files.c (see windows.cmake), which gives Windows the form that it needs for a long
 * path, and recognises NUL. */
#ifndef CS_WINDOWS_FILES_H
#define CS_WINDOWS_FILES_H

/* Gives the file `from` the name `to`. A file that is replaced keeps its access control list and
 * attributes. 0, or libuv's error; both files are then as they were. */
int cs_windows_replace(const char *from, const char *to);

#endif
