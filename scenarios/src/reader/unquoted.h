/* unquoted.h: values of --set without inner quotes, "[A,B]" and "{Name:X}". Windows PowerShell 5.1
 * removes such quotes, and cmd has no second kind of them. */
#ifndef CS_UNQUOTED_H
#define CS_UNQUOTED_H

#include "scenarios/src/reader/json.h"

/* Reads the value that `text`, which stands at `place`, gives to `path`: JSON, else a list or
 * object in which quotes are left out, else the text itself. A root of `json`; never NULL.
 *
 * Brackets make a list only for a member that takes one, so "[IP Address]" remains a dependency
 * expression, and "[draft]" a title. */
cJSON *cs_unquoted_read(struct cs_json *json, struct cs_arena *arena, struct cs_place place,
                        const char *path, const char *text);

/* Adds `value` without any quotes around its names and texts. It may not read back as the same. */
void cs_unquoted_write(struct cs_text *out, const cJSON *value);

/* Whether the member of designs and scenarios with this name may have a list as its value. */
bool cs_member_takes_list(const char *member);

#endif
