/* reports/formats/terminal.h: the result of a run as text, for a terminal or a file. */
#ifndef CS_REPORT_TEXT_H
#define CS_REPORT_TEXT_H

#include "language/paper.h"
#include "oracle/verdict.h"
#include "reports/story/story.h"

struct cs_advice_list;
struct cs_control_rooms;
struct cs_spread;

enum cs_detail {
    CS_DETAIL_QUIET,  /* the answer alone */
    CS_DETAIL_NORMAL, /* the first screen */
    CS_DETAIL_FULL,   /* the whole result */
    CS_DETAIL_ALL     /* also every record in the timeline, and every rule */
};

/* Parts of the result that can be printed alone; several are added. */
enum cs_report_part {
    CS_PART_NONE = 0,
    CS_PART_TIMELINE = 1,
    CS_PART_RULES = 2, /* and expectations */
    CS_PART_ASSUMPTIONS = 4
};

struct cs_report_options {
    enum cs_detail detail;
    unsigned parts;     /* of enum cs_report_part; 0: what `detail` says */
    const char *replay; /* the command that repeats the run; NULL: made from the trace */
    const struct cs_spread *spread; /* the same run with other draws; NULL: it was not repeated */
    const struct cs_advice_list *advice; /* reports/run/advice.h; NULL: nothing was tried */
    const struct cs_control_rooms *control_rooms; /* reports/story/control_room.h; may be NULL */
};

/* The result, as a first screen or a document. */
void cs_report_text(struct cs_paper *paper, const struct cs_story *story,
                    const struct cs_judgement *judgement, const struct cs_report_options *options);

/* The same content as one JSON object and a newline; the order of the keys never changes. */
void cs_report_json(struct cs_text *out, const struct cs_story *story,
                    const struct cs_judgement *judgement, const struct cs_report_options *options);

/* The first screen of an explanation: what happened, when and why, and the most important steps.
 * `decided` is the verdict that the record decided, or NULL; `details` is the command that prints
 * the whole chain.
 */
void cs_explain_screen(struct cs_paper *paper, const struct cs_story *story,
                       const struct cs_record *record, const char *decided, const char *details);

/* The command that repeats the run, from the trace; the arena is the story's. */
const char *cs_report_replay(const struct cs_story *story);

/* The same, with options written by `write` in place of cs_shell_option. */
typedef void cs_option_writer(struct cs_text *out, const char *name, const char *value);
const char *cs_report_replay_with(const struct cs_story *story, cs_option_writer *write);

/* One sentence, the same as in every report: whether everything held; and how much of it. */
void cs_report_answer(const struct cs_story *story, const struct cs_outages *outages,
                      const struct cs_judgement *judgement, struct cs_text *out);

#endif
