/* reports/incident/report.h: what `import` found, on a terminal and as JSON, and the report of one
 * incident. Only its replay is simulated. */
#ifndef CS_INCIDENT_REPORT_H
#define CS_INCIDENT_REPORT_H

#include "import/design/result.h"
#include "import/durations.h"
#include "import/incident.h"
#include "reports/formats/format.h"
#include "study/replay/result.h"

/* ---- One incident ---- */

struct cs_incident_report {
    const struct cs_incident *incident;
    const struct cs_cover *cover;         /* NULL: English and nothing else; files need one */
    const struct cs_judgement *judgement; /* of its trace; NULL: it wasn't judged */
    int zone_minutes;                     /* times are shown as UTC plus this */
    bool is_for_judge;                    /* its first screen has the verdict on the rules, too */
    bool is_written;                      /* to a file, too: its screen doesn't suggest that */
    const struct cs_incident_replay *replay; /* NULL: it wasn't replayed */
    const char *scenario_file;               /* that has the replay's scenario; NULL: none */
};

/* Its first screen; with `details`, every section. */
void cs_incident_print(struct cs_paper *paper, const struct cs_incident_report *report,
                       bool details);

/* One JSON object, without a newline. */
void cs_incident_json(struct cs_text *out, const struct cs_incident_report *report);

/* That of `judge` for the incident's trace. It is never 0 if nothing was checked. */
int cs_incident_exit_status(const struct cs_judgement *judgement);

/* For cs_format_write, with the formats of CS_OF_INCIDENT. `report` must outlive it. */
struct cs_result cs_incident_result(const struct cs_incident_report *report);

/* ---- All that was read ---- */

/* A design of the user's, with the durations that apply to it. */
struct cs_measured_copy {
    const char *json;
    const char *original; /* its file */
    const bool *is_used;  /* for each measured duration */
    const char *const *nodes;
    size_t n_nodes;
};

/* Whether the exported cluster can fail over. */
struct cs_import_readiness {
    bool is_known;
    const char *role, *node; /* as in study/readiness.h */
    bool is_certain;
    const char *state; /* "NODE1 is down"; NULL: all is in service */
};

struct cs_import_report {
    const struct cs_log_evidence *evidence;
    struct cs_incident_list incidents;
    struct cs_measured_durations durations;
    const struct cs_imported_design *design; /* NULL: none */
    struct cs_import_readiness readiness;    /* of that design */
    const char *no_design; /* why a configuration gave none, in sentences; NULL: it didn't fail */
    const struct cs_measured_copy *copy; /* instead of a design; NULL: none */
    const char *design_file;             /* that has the one or the other; NULL: none */
    const char *command; /* that reads the same files, for hints: "clustersim import logs" */
    const struct cs_incident_report *chosen; /* the incident that was asked for; NULL: none */
    int zone_minutes;
};

/* The first screen: the design with what it assumes and leaves out, the durations, the incidents,
 * the files that weren't read, and what to do next. With `details`, nothing is shortened. If an
 * incident was chosen, its screen is printed instead. */
void cs_import_print(struct cs_paper *paper, const struct cs_import_report *report, bool details);

/* One JSON object, without a newline. */
void cs_import_json(struct cs_text *out, const struct cs_import_report *report);

#endif
