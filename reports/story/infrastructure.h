/* reports/story/infrastructure.h: fault domains, virtual machines, the mirror and monitoring in
 * words. Results are the story's arena's. */
#ifndef CS_STORY_INFRASTRUCTURE_H
#define CS_STORY_INFRASTRUCTURE_H

#include "language/language.h"
#include "outcome/infrastructure.h"
#include "reports/story/story.h"

/* A reaction or consequence in words: "the hypervisor restarts N1 on HOST2". NULL: the record is
 * none, or the sentence of its verb is right. `begins_with_name` may be NULL. */
const char *cs_consequence_text(const struct cs_story *story, const struct cs_record *record,
                                bool *begins_with_name);

/* What a fault or repair of a domain or switch takes with it: "N1, Array A, 20 recording servers";
 * "network Public fails". NULL: nothing, or the record is another one. */
const char *cs_consequences_list(const struct cs_story *story, const struct cs_record *record);

/* What is directly in a domain at a time, as cs_consequences_list has it; "": nothing. */
const char *cs_domain_content(const struct cs_story *story, const char *domain, cs_time at);

/* ---- The design in words ---- */

/* A setting that is a text: "2022", "Standard (assumed)". NULL: the trace doesn't have it. */
const char *cs_stated_text(const struct cs_story *story, const char *id, const char *property);

/* The version and edition of an instance: "2019 Enterprise (assumed)"; "" if it has neither. */
const char *cs_sql_server_text(const struct cs_story *story, const char *instance);

struct cs_design_fact {
    enum cs_fixed_text label; /* "Mirror" */
    const char *text;         /* "Array A, Array B, with a witness" */
};

struct cs_design_facts {
    struct cs_design_fact list[11];
    size_t count;
};

/* Assumed places, preferred site, hypervisor, mirror, switches, camera network, cameras, standbys
 * and monitoring. */
struct cs_design_facts cs_infrastructure_facts(const struct cs_story *story);

#endif
