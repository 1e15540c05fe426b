/* The report of an incident. First what was affected, why and when; then what happened, and how
 * much of that is certain; on request the appendix. */
#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/lead.h"
#include "reports/incident/replay.h"

static void add_timeline(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    cs_doc_section(document, "overview", CS_T_TIMELINE);
    cs_doc_set_more(document, layout->summary->when);
    cs_doc_picture(document, CS_PICTURE_OWN,
                   cs_doc_fixed(document, cs_incident_is_about_services(layout->summary->incident)
                                              ? CS_T_INCIDENT_SHOWS_SERVICES
                                              : CS_T_INCIDENT_SHOWS));
    document->blocks[document->count - 1].draw = cs_incident_timeline_svg;
    document->blocks[document->count - 1].drawn = layout->summary;
}

/* The logs show what happened, and seldom why. */
static void add_next_step(const struct cs_incident_layout *layout)
{
    static const enum cs_fixed_text steps[CS_INCIDENT_TYPES] = {
        [CS_INCIDENT_QUORUM_LOST] = CS_T_NEXT_QUORUM,
        [CS_INCIDENT_FORM_FAILED] = CS_T_NEXT_QUORUM,
        [CS_INCIDENT_NODE_LOST] = CS_T_NEXT_NODE,
        [CS_INCIDENT_SERVICE_FAILED] = CS_T_NEXT_SERVICE,
        [CS_INCIDENT_RESOURCE_FAILED] = CS_T_NEXT_RESOURCE,
        [CS_INCIDENT_ROLE_FAILED] = CS_T_NEXT_RESOURCE,
        [CS_INCIDENT_FAILOVER] = CS_T_NEXT_UNKNOWN,
        [CS_INCIDENT_HOST_FAILED] = CS_T_NEXT_HOST,
        [CS_INCIDENT_SQL_START_FAILED] = CS_T_NEXT_SQL_START,
        [CS_INCIDENT_APPLICATION_FAILED] = CS_T_NEXT_APPLICATION,
        [CS_INCIDENT_APPLICATION_STOPPED] = CS_T_NEXT_STOPPED,
        [CS_INCIDENT_WITNESS_FAILED] = CS_T_NEXT_WITNESS,
        [CS_INCIDENT_JOIN_FAILED] = CS_T_NEXT_JOIN,
        [CS_INCIDENT_NETWORK] = CS_T_NEXT_NETWORK,
        [CS_INCIDENT_ERROR] = CS_T_NEXT_UNKNOWN,
        [CS_INCIDENT_SQL_STOPPED] = CS_T_NEXT_RESOURCE,
        [CS_INCIDENT_NODE_STOPPED] = CS_T_NEXT_PLANNED,
        [CS_INCIDENT_ROLE_STOPPED] = CS_T_NEXT_PLANNED,
        [CS_INCIDENT_MOVE] = CS_T_NEXT_PLANNED};
    const struct cs_incident *incident = layout->summary->incident;
    bool has_waited = false; /* longer than an automatic start takes (assumed) */
    for (size_t i = 0;
         i < incident->n_interruptions && incident->type == CS_INCIDENT_APPLICATION_FAILED; i++) {
        has_waited = has_waited || incident->interruptions[i].least >= 5 * CS_MINUTE;
    }
    cs_doc_section(layout->document, "advice", CS_T_PAGE_TO_DO);
    cs_doc_text(
        layout->document, CS_INK_PLAIN,
        cs_log_joined(layout->words, cs_doc_fixed(layout->document, steps[incident->type]),
                      has_waited ? cs_doc_fixed(layout->document, CS_T_NEXT_ALERT) : nullptr));
}

struct cs_document *cs_incident_document(const struct cs_incident_summary *summary)
{
    const struct cs_incident_layout layout = cs_incident_layout_new(summary, false);
    struct cs_document *document = layout.document;
    cs_doc_headline(
        document, CS_INK_BOLD, summary->headline,
        cs_log_joined(layout.words, summary->sentence,
                      summary->replay != nullptr ? summary->replay->headline : nullptr));
    if (summary->replay != nullptr && cs_replay_shows_users(summary->replay)) {
        cs_doc_text(document, CS_INK_PLAIN,
                    cs_log_joined(layout.words, summary->replay->steps, summary->replay->outages));
    }
    add_next_step(&layout);
    cs_doc_section(document, "answer",
                   cs_incident_is_about_services(summary->incident) ? CS_T_LEAD_INTERRUPTED
                                                                    : CS_T_LEAD_ROLES);
    cs_incident_add_roles(&layout, CS_INCIDENT_MOST_ROLES);
    cs_incident_add_text(document, CS_INK_PLAIN, summary->roles);
    if (summary->has_range) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_INCIDENT_RANGE_IS));
    }
    cs_incident_add_causes(&layout);
    if (summary->replay != nullptr) {
        cs_replay_add_remedies(&layout);
    }
    add_timeline(&layout);
    cs_incident_add_steps(&layout);
    cs_incident_add_disagreements(&layout);
    if (summary->replay != nullptr) {
        cs_replay_add_section(&layout);
    }
    cs_incident_add_certainty(&layout);
    cs_incident_add_limits(&layout);
    if (summary->n_failed > 0 && !cs_has_appendix(summary->cover)) {
        cs_incident_add_rules(&layout);
    }
    if (cs_has_appendix(summary->cover)) {
        cs_doc_part(document, cs_doc_fixed(document, CS_T_APPENDIX));
        cs_incident_add_appendix(&layout);
        cs_incident_add_terms(&layout);
    }
    return document;
}
