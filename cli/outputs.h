/* cli/outputs.h: the one place that decides which files a command may write, and writes them.
 *
 * A result replaces only an earlier result (cli/own_files.h), and never an input of the command. No
 * output replaces a real cluster's log or export. Results are collected in memory and written
 * together, so a command that fails or is interrupted leaves earlier results as they were. Only the
 * main thread writes. */
#ifndef CS_OUTPUTS_H
#define CS_OUTPUTS_H

#include "cli/cli.h"

/* "FILE", as the placeholder of an option that writes a design. Its command decides whether that
 * may replace another. */
extern const char cs_design_output[];

/* The same for a script, which has a checksum by which its command knows it. */
extern const char cs_script_output[];

/* Notes the inputs and outputs that the command line names, before the command runs. */
void cs_outputs_begin(const struct cs_args *args);

/* Returns CS_EXIT_USAGE after a message if one of these outputs must not be written. */
int cs_outputs_check(void);

/* For a command that takes long: returns CS_EXIT_ENVIRONMENT after a message if the folder of an
 * output is missing. */
int cs_outputs_check_folders(void);

/* Notes an input that only another file names. False after a message if it is also an output. */
[[nodiscard]] bool cs_outputs_spare(const char *input);

/* For a file that the option writes without naming it. False after a message if another option
 * names it as its output. */
[[nodiscard]] bool cs_outputs_reserve(const char *option, const char *path);

/* Says that the option's file is also an input. Returns CS_EXIT_USAGE. */
int cs_outputs_refuse(const char *option, const char *file);

/* Collects a result for cs_outputs_write, and takes over `bytes`. `folder` is created for it unless
 * it is NULL. */
void cs_output_add(const char *folder, const char *path, struct cs_text *bytes);
void cs_output_add_script(const char *path, struct cs_text *bytes);

/* Writes the collected results of a command that has reached `status`: none after invalid input,
 * and only those that replace nothing after a failure or an interruption. Returns `status`, or a
 * worse one after messages. */
int cs_outputs_write(int status);

/* Names the earlier results that a command with this exit status has left as they were. */
void cs_outputs_end(int status);

/* What a file is that is written at once. */
enum cs_output_kind {
    CS_OUTPUT_RESULT,
    CS_OUTPUT_WORKING, /* its command has chosen its name, or knows it as its own */
    CS_OUTPUT_PART,    /* of a campaign: also complete after a loss of power */
    CS_OUTPUT_GOLDEN,
    CS_OUTPUT_EXTENDED, /* a result that keeps the file's text, which may quote a log */
    CS_OUTPUT_AUTHORED  /* a design or scenario that is meant to replace another */
};

/* Writes a file at once, whatever becomes of the command. False with a sentence in `why`. */
[[nodiscard]] bool cs_output_now(enum cs_output_kind kind, const char *path, const char *bytes,
                                 size_t length, struct cs_text *why);

/* Whether the command has written the file at `path`. */
bool cs_output_is_written(const char *path);

/* Whether the file is a regular one of at most 64 MiB that begins with `head`. */
bool cs_output_begins_with(const char *path, const char *head);

/* What `import` or `judge` takes the file for by its beginning, such as "a real cluster log"; NULL:
 * nothing from a real cluster. Such a file can't be made again, so not even --force replaces it. */
const char *cs_output_evidence(const char *path);

/* Whether the file is a golden file that clustersim has written. */
bool cs_output_is_golden(const char *path);

/* Removes a test that `init suite` has written and nobody has edited, which only the caller can
 * know. False with a sentence in `why`. */
[[nodiscard]] bool cs_output_remove_test(const char *path, struct cs_text *why);

/* Removes a golden file. False with a sentence in `why`, also if clustersim didn't write it. */
[[nodiscard]] bool cs_output_remove_golden(const char *path, struct cs_text *why);

#endif
