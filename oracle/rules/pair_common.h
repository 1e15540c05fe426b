/* oracle/rules/pair_common.h: what the rules for Management Server Failover share. They all have
 * `needs_pair`. A node is 0 or 1, and the `who` of its duties. */
#ifndef CS_RULES_PAIR_COMMON_H
#define CS_RULES_PAIR_COMMON_H

#include "oracle/observed/infrastructure.h"
#include "oracle/observed/pair.h"
#include "oracle/observed/software.h"
#include "oracle/rules/rule.h"
#include "vocabulary/verbs.h"

/* The source of an advisory rule. */
#define CS_OF_SAFEKIT(facts) "pair-facts " facts "; assumed for Milestone's product"

/* The node of the present record's subject if that is of this type and the record of this kind, and
 * no initial state; else -1. */
int cs_pair_subject(const struct cs_case *of, const struct cs_record *record, enum cs_kind kind,
                    enum cs_ow_type type);

/* The node that takes the lead by the present record; -1. */
int cs_pair_promoted(const struct cs_case *of, const struct cs_record *record);

/* Whether the node's computer runs, its link is up, and it isn't stopping its services. */
bool cs_pair_is_fit(const struct cs_observed *world, int node);

/* The rule is kept if `holds`, and else broken with the sentence "NODE `complaint` at TIME". */
void cs_pair_check(struct cs_case *of, int node, bool holds, const char *complaint);

/* A situation that must end in time. */
struct cs_pair_limit {
    bool lasts;       /* it is there now */
    bool is_resolved; /* if not: it ended as the rule demands, and not by something else */
    cs_time limit;
};

/* Opens or ends the node's duty; call it whenever an instant ends. */
void cs_pair_limit(struct cs_case *of, int node, struct cs_pair_limit situation);

/* The `due` of such rules: breaks the rule, and says in which states the nodes are. */
void cs_pair_overdue(struct cs_case *of, const struct cs_duty *duty);

#endif
