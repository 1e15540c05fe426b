/* cli/messages.h: what messages.c offers besides its functions in cli.h. */
#ifndef CS_CLI_MESSAGES_H
#define CS_CLI_MESSAGES_H

#include "cli/cli.h"

/* Forgets what was said: a command begins. */
void cs_messages_begin(void);

/* While muted, cs_say and cs_usage_error print and remember nothing. */
void cs_messages_mute(bool muted);

/* What the running command has said, with "; " between the messages, as far as there is room. */
const char *cs_messages_said(void);

/* Writes `text` to stderr as it is. */
void cs_put_error(const struct cs_text *text);

#endif
