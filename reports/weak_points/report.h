/* reports/weak_points/report.h: the weak points of a design on a terminal and in files. */
#ifndef CS_WEAK_REPORT_H
#define CS_WEAK_REPORT_H

#include "reports/formats/format.h"
#include "study/weak_points/result.h"

/* All that the outputs are made from. */
struct cs_weak_report {
    const struct cs_weak_points *points;
    const struct cs_cover *cover; /* NULL: English and nothing else; files need one */
    /* The command that repeats the analysis, quoted for a shell, without the options that choose
     * an output: "clustersim weak-points plan.json --set Cluster.SameSubnetThreshold=5". */
    const char *command;
    /* What a replay needs after "clustersim run FILE", as cs_shell_option writes it: the user's
     * " --set … --target … --seed …". NULL: nothing. */
    const char *options;
    /* The same for the earlier design, whose findings may be gone. */
    const char *against_options;
    bool fails_on_new; /* in JUnit a new or worse finding is a failure, and not skipped */
    /* What `clustersim check` calls errors in the design. A terminal has a warning instead. */
    size_t n_errors;
    const char *first_error;
};

/* The first lines of the summary, for --quiet: the worst failure and the verdict on the targets. */
void cs_weak_print_answer(struct cs_paper *paper, const struct cs_weak_report *report);

/* The first screen. */
void cs_weak_print_summary(struct cs_paper *paper, const struct cs_weak_report *report);

/* Every finding in full, for --details. */
void cs_weak_print_details(struct cs_paper *paper, const struct cs_weak_report *report);

/* One finding in full, for --show. `number` is from 1 to `points->n_findings`. */
void cs_weak_print_finding(struct cs_paper *paper, const struct cs_weak_report *report,
                           size_t number);

/* One JSON object and a newline; the order of the keys never changes. What is unknown is null.
 *   file, replay (the command), title, seed (a text), partial, singleOnly
 *   summary    partial, failsCheck, alwaysOut, against, headline, sentence,
 *              verdict ("met", "missed", "no targets"),
 *              targets, lists [kind, title, meaning, extent, count, shown (numbers of findings)],
 *              changes [finding, title, flaw, the members of cs_remedy_json, effect, sideEffects,
 *              drawback, option, changes], noChanges, operators, basis, leftOut
 *   verdicts   [subject (an id), name, type, label, verdict (as above), text, limit_us, failures
 *              and missedBy (counts), missedPerYear, frequency, failure, finding,
 *              outage (a worst one), replay]
 *   simulated  failures, planned, represented, pairs, allPairs, runs, watch_us
 *   targets    services, missedBy, notChecked [texts], and if there are any, notTested [those of
 *              them that are about single failures]
 *   leftOut    [texts]
 *   against    file, title, new (numbers), gone [findings of the earlier design],
 *              worse, better (numbers)
 *   services   [id, name, subject, hasTarget, alwaysOut]
 *   findings   [number, kind, title, reason, cause, recovery, phase, alone_us, missed, flaw, minor,
 *              new, worse, better, perYear, downtimePerYear_us,
 *              subjects [id, name, text, named, servers, of, failure, longest_us, ongoing, missed,
 *              downtimePerYear_us, downtimePerYear, replay],
 *              outages (of the replay), failures (names), pairs (a count),
 *              text {label, service, outage, brief, impact, ending, frequency, downtimePerYear,
 *              services, timing, alone, target, includes, recommendation, sideEffects},
 *              steps [failure, at_us], faults (values of --fault), until, until_us,
 *              replication (for --replication, unless it is 0),
 *              placement {condition, sets (values of --set)}, replay,
 *              replayWithOperator (if a met limit depends on manual steps),
 *              recommendations (as `run` has them; missing if none was looked for)]
 *   failures   [name, title, cause, type, group, planned, standsFor, perYear, recovery, missed,
 *              outages (the worst)]
 *   pairs      [first, second, phase, phases, gap_us, outage, finding]
 * An outage has service (an id), downtime_us, longest_us, ongoing and, if it was judged, limit_us
 * and missed. A worst one also has recovery, downtimePerYear_us, and of its own run until_us,
 * replication and placement. */
void cs_weak_json(struct cs_text *out, const struct cs_weak_report *report);

/* For cs_format_write, with the formats of CS_OF_WEAK_POINTS: .html, .pdf, .md, .csv, .json, .xml,
 * and the heat map as .svg or .png. `report` must outlive it. */
struct cs_result cs_weak_result(const struct cs_weak_report *report);

#endif
