/* study/evaluation/failures/classes.h: identical recording servers form a class, for which two of
 * them stand. The work of a search then doesn't grow with their number. */
#ifndef CS_STUDY_EVALUATION_FAILURES_CLASSES_H
#define CS_STUDY_EVALUATION_FAILURES_CLASSES_H

#include "study/faults/catalogue.h"

/* The place of a computer among its equals. */
struct cs_class_member {
    int first;         /* the first computer of its class; itself if it has no equal */
    int kin;           /* the same for all computers that differ only in their fault domains */
    int unit;          /* itself; of a failover recording server for one recorder, that computer */
    size_t size;       /* of the class */
    size_t stands_for; /* so many computers, itself included; 0: another stands for it */
};

/* By computer of the design; the arena's. Two computers are identical if each runs nothing but a
 * recording server (or a failover recording server), with the same network, fault domain, address
 * of the Management Server, durations, failure rates, target and kind or pool of standbys. */
const struct cs_class_member *cs_classes_of(struct cs_arena *arena, const struct cs_design *design);

/* The place of the one computer that a failure affects; NULL: it affects something else. */
const struct cs_class_member *cs_class_of(const struct cs_design *design,
                                          const struct cs_class_member *classes,
                                          const struct cs_failure *failure);

/* The computer of a service that is one of several ("client/Recording, …"); CS_NONE. */
int cs_computer_of_service(const struct cs_design *design, const char *service);

/* The service that is simulated for `service` ("client/Recording, Recording Server REC5"): that of
 * the first server of its class if another stands for its server, else itself. The arena's. */
const char *cs_simulated_service(struct cs_arena *arena, const struct cs_design *design,
                                 const struct cs_class_member *classes, const char *service);

#endif
