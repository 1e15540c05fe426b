/* cli/cli.h: what the subcommands share: their table, their arguments, and where results go. */
#ifndef CS_CLI_H
#define CS_CLI_H

#include "oracle/oracle.h"
#include "reports/formats/terminal.h"
#include "scenarios/src/reader/load.h"
#include "sim/base/text.h"

/* An option "--name" of a subcommand, or a heading in its help: then `name` is empty and `help` is
 * the title of the options that follow. */
struct cs_option {
    const char *name;
    const char *value; /* placeholder of its value in the help; NULL: it takes none */
    const char *help;  /* one clause, with the default */
};

enum { CS_ARGUMENTS_MAX = 4096 };

struct cs_args;

struct cs_command {
    const char *name;
    const char *operands;            /* as the usage line has them */
    const char *summary;             /* one clause of at most 66 columns, without a full stop */
    const char *text;                /* details: paragraphs and list items, each with a newline */
    const char *const *examples;     /* pairs: a command line, what it is for; NULL ends */
    const struct cs_option *options; /* a name of NULL ends */
    size_t least, most;              /* operands */
    const char *words; /* the first operand's values, with blanks between; NULL: a file */
    int (*run)(const struct cs_args *args);
    /* Called with the messages after exit status 2 or 3, also of an invalid command line;
     * NULL: nothing is to be done. */
    void (*after_error)(const struct cs_args *args, const char *error, int status);
    bool is_minor; /* the help of the program only names it */
};

#define COMMAND(name) extern const struct cs_command cs_command_##name;
#include "cli/commands.def"
#include "vocabulary/exit_status.h"
#undef COMMAND

/* The commands, in the order of the help. */
extern const struct cs_command *const cs_commands[];
extern const size_t cs_command_count;

/* A command line, split. */
struct cs_args {
    const struct cs_command *command;
    const char **operands;
    const char **typed; /* the same for the command that repeats this one: short, if it can be */
    size_t n_operands;
    struct {
        const struct cs_option *option;
        const char *value; /* NULL when it takes none */
    } *given;
    size_t n_given;
    struct cs_arena *arena; /* lives as long as the command */
};

/* The whole program but for main itself. */
int cs_cli_main(int argc, char **argv);

/* Runs one command; `argv` is what follows its name. Returns its exit status. */
int cs_run_command(const struct cs_command *command, int argc, char **argv);

/* Leaves the rest of the running command to another one, as if `argv` had been typed after its
 * name. The files that may be written stay those of `args`. Returns its exit status. */
int cs_run_instead(const struct cs_args *args, const char *name, int argc, char **argv);

/* The last value of `name`, an option of some command; NULL when it was not given. */
const char *cs_args_value(const struct cs_args *args, const char *name);
bool cs_args_has(const struct cs_args *args, const char *name);

/* Says on stderr what is wrong with the command line; returns CS_EXIT_USAGE. */
int cs_usage_error(const struct cs_args *args, const char *format, ...) CS_PRINTF(2, 3);

/* "clustersim: " and the sentence on stderr. */
void cs_say(const char *format, ...) CS_PRINTF(1, 2);

/* Writes `text` to stdout. Returns `status`; when the write failed, says so and returns
 * CS_EXIT_ENVIRONMENT: a result that nobody got is no success. */
int cs_put(const struct cs_text *text, int status);

/* The same of what has commands to a build server in it: elsewhere nothing must look like one. */
int cs_put_commands(const struct cs_text *text, int status);

/* The worse of two exit statuses: interruption, environment, usage, failure, undecided, success. */
int cs_worse(int a, int b);

/* A paper on `out` for what is printed to stdout: --width, else the terminal's, else 80; colour on
 * a terminal unless NO_COLOR is set. False after a message when --width is no number. */
[[nodiscard]] bool cs_paper_for(const struct cs_args *args, struct cs_text *out,
                                struct cs_paper *paper);

/* The detail that --quiet, --details and --verbose ask for. */
enum cs_detail cs_detail_of(const struct cs_args *args);

/* How the result of a run is printed. */
struct cs_report_options cs_report_options_of(const struct cs_args *args);

/* False after a message when two options say how much is printed, and not the same. */
[[nodiscard]] bool cs_detail_check(const struct cs_args *args);

/* The command that was given, ready to be copied, with `more` (such as "--details") in place of the
 * options that choose how much is printed. The arena's. */
const char *cs_command_with(const struct cs_args *args, struct cs_arena *arena, const char *more);

/* Prints the report, or with --json its JSON, to `out`. */
void cs_report_to(const struct cs_args *args, struct cs_paper *paper, const struct cs_trace *trace,
                  const struct cs_judgement *judgement, const struct cs_report_options *options);

/* Adds a list of texts to the JSON object that `out` ends with. False, and nothing is added, if the
 * list is empty or there is no such object. */
bool cs_result_add_list(struct cs_text *out, const char *member, const char *const *texts,
                        size_t count);

/* Adds a blank and a word of a command line, in quotes where a shell would not take it as one: see
 * cs_shell_word. For the value of an option, use cs_add_option. */
void cs_add_word(struct cs_text *out, const char *word);

/* The values of an option that may be given again and again, and how many. */
const char *const *cs_args_values(const struct cs_args *args, const char *name, size_t *count);

/* Reads the value of an option that is a whole number of least … most; true when it was not given.
 * False after a message. */
[[nodiscard]] bool cs_args_number(const struct cs_args *args, const char *name, uint64_t least,
                                  uint64_t most, uint64_t *number);

/* Reads the value of an option that is a duration of at least `least`, such as the `examples`; true
 * when it was not given. False after a message. */
[[nodiscard]] bool cs_args_duration(const struct cs_args *args, const char *name, cs_time least,
                                    const char *examples, cs_time *duration);

/* Reads --shard K/N; 0 and 0 when it was not given. False after a message. */
[[nodiscard]] bool cs_args_shard(const struct cs_args *args, uint64_t *shard, uint64_t *shards);

/* Adds the file at `path` ("-": standard input) to `bytes`. Returns an exit status, after a message
 * that names a similar file if it is missing. One beyond the limit is refused by its size. */
[[nodiscard]] int cs_read_input(struct cs_arena *arena, const char *path, struct cs_text *bytes);

/* Says why the input at `path` couldn't be read, and names a similar file if it is missing. Returns
 * CS_EXIT_ENVIRONMENT. */
int cs_say_unread(struct cs_arena *arena, const char *path, const char *why);

/* False after a message when a --target has no service or no value. */
[[nodiscard]] bool cs_targets_check(const struct cs_args *args);

/* The options --set and --target, and the rules that an expectation may name. */
struct cs_load_options cs_load_options_of(const struct cs_args *args);

/* The ids of the oracle's rules, and how many. */
const char *const *cs_rule_ids(struct cs_arena *arena, size_t *count);

/* Prints the mistakes of a load on stderr; returns the exit status that they mean. */
int cs_say_diags(const struct cs_diags *diags);

/* Reads a trace; NULL after messages. */
struct cs_trace *cs_load_trace(struct cs_arena *arena, const char *path,
                               const struct cs_text *bytes, int *status);

/* The command `test` with --random. */
int cs_test_random(const struct cs_args *args);

/* Pages of the documentation that are made from tables. */
void cs_document_machines(struct cs_text *out);
void cs_document_properties(struct cs_text *out);
void cs_document_actions(struct cs_text *out);
void cs_document_components(struct cs_text *out);
void cs_document_kinds(struct cs_text *out);
void cs_document_man(struct cs_text *out);
void cs_document_completion(struct cs_text *out);

/* Help. */
void cs_help_program(struct cs_text *out);
void cs_help_command(const struct cs_command *command, struct cs_text *out);

#define CS_ARENA_LIMIT CS_MEMORY_MOST /* of memory, for one run and its report */

#endif
