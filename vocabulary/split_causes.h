/* vocabulary/split_causes.h: what can separate the nodes of a pair. Each has its own remedy. */
#ifndef CS_VOCABULARY_SPLIT_CAUSES_H
#define CS_VOCABULARY_SPLIT_CAUSES_H

enum cs_split_cause { CS_SPLIT_BY_NETWORK = 1, CS_SPLIT_BY_LINK = 2, CS_SPLIT_BY_EITHER = 3 };

#endif
