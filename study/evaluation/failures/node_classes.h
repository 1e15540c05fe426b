/* study/evaluation/failures/node_classes.h: identical nodes form a class. Any of them may get a
 * role, so none stands for another. But what is harmless with two that have no role is so with the
 * rest. */
#ifndef CS_STUDY_EVALUATION_FAILURES_NODE_CLASSES_H
#define CS_STUDY_EVALUATION_FAILURES_NODE_CLASSES_H

#include "study/faults/catalogue.h"

/* So many equal nodes are tried. One alone may be special, as by a vote that was taken from it. */
enum { CS_NODES_TRIED = 2 };

/* Sets, by node, the first that is identical: it has the same votes, durations, connections and
 * software, and the same place or a host of its own in the same place. Of two nodes, each is a
 * class. */
void cs_classify_nodes(const struct cs_design *design, int classes[CS_NODES_MAX]);

/* The one node that the failure strikes, directly or through its host; CS_NONE: there is none. */
int cs_node_struck(const struct cs_design *design, const struct cs_failure *failure);

/* Whether two failures that each strike one node differ in nothing else. */
bool cs_differ_in_node(const struct cs_failure *one, const struct cs_failure *other);

#endif
