/* cli/campaign/parts.h: campaigns in parts: the files that `campaign` keeps and `merge` puts
 * together. */
#ifndef CS_PARTS_H
#define CS_PARTS_H

#include "cli/campaign/years.h"
#include "cli/parts.h"

/* Reads --shard, --part and --checkpoint. False after messages. */
CS_MUST_USE bool cs_parts_read_options(const struct cs_args *args, struct cs_plan_of_years *plan);

/* Goes on from the plan's checkpoint, if it is there, and keeps the campaign in it from now on.
 * Returns an exit status, after messages. */
CS_MUST_USE int cs_parts_resume(const struct cs_args *args, struct cs_years *years);

/* Keeps it there for the last time. Returns an exit status, after messages. */
CS_MUST_USE int cs_parts_keep(const struct cs_years *years);

/* Writes the plan's part. Returns an exit status, after messages. */
CS_MUST_USE int cs_parts_write(const struct cs_years *years);

#endif
