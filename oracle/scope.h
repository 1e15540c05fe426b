/* oracle/scope.h: how much of a run is judged, for repetitions of which only some verdicts are
 * read. Other rules count as not exercised, and other expectations as met. Unless all is
 * judged, the verdicts on expectations may have empty texts. */
#ifndef CS_ORACLE_SCOPE_H
#define CS_ORACLE_SCOPE_H

enum cs_judging {
    CS_JUDGE_ALL,
    /* The expectations, except those about the final state of a component of XProtect; and the
     * rules that they name. */
    CS_JUDGE_SERVICES,
    CS_JUDGE_TARGETS /* and the expectations that accept their misses */
};

#endif
