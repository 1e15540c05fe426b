/* models/tables.h: the state machines: their states and triggers, from the tables (.def). */
#ifndef CS_TABLES_H
#define CS_TABLES_H

#include "sim/kernel/machine.h"

#define MACHINE_DEF        "models/cluster/host.def"
#define MACHINE_ENUM(kind) cs_host_##kind
#define MACHINE_S(id)      CS_HOST_##id
#define MACHINE_T(id)      CS_HOST_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/cluster/service.def"
#define MACHINE_ENUM(kind) cs_service_##kind
#define MACHINE_S(id)      CS_SVC_##id
#define MACHINE_T(id)      CS_SVC_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/cluster/resource.def"
#define MACHINE_ENUM(kind) cs_resource_##kind
#define MACHINE_S(id)      CS_RES_##id
#define MACHINE_T(id)      CS_RES_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/cluster/group.def"
#define MACHINE_ENUM(kind) cs_phase_##kind
#define MACHINE_S(id)      CS_GRP_##id
#define MACHINE_T(id)      CS_GRP_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/cluster/route.def"
#define MACHINE_ENUM(kind) cs_route_##kind
#define MACHINE_S(id)      CS_ROUTE_##id
#define MACHINE_T(id)      CS_ROUTE_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/cluster/view.def"
#define MACHINE_ENUM(kind) cs_view_##kind
#define MACHINE_S(id)      CS_VIEW_##id
#define MACHINE_T(id)      CS_VIEW_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/xprotect/computer.def"
#define MACHINE_ENUM(kind) cs_computer_##kind
#define MACHINE_S(id)      CS_CPU_##id
#define MACHINE_T(id)      CS_CPU_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/sql/database.def"
#define MACHINE_ENUM(kind) cs_database_##kind
#define MACHINE_S(id)      CS_DB_##id
#define MACHINE_T(id)      CS_DB_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/xprotect/component.def"
#define MACHINE_ENUM(kind) cs_component_##kind
#define MACHINE_S(id)      CS_COPY_##id
#define MACHINE_T(id)      CS_COPY_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/infrastructure/array.def"
#define MACHINE_ENUM(kind) cs_array_##kind
#define MACHINE_S(id)      CS_ARRAY_##id
#define MACHINE_T(id)      CS_ARRAY_ON_##id
#include "models/machine_enums.h"

#define MACHINE_DEF        "models/pair/node.def"
#define MACHINE_ENUM(kind) cs_pair_node_##kind
#define MACHINE_S(id)      CS_PAIR_##id
#define MACHINE_T(id)      CS_PAIR_ON_##id
#include "models/machine_enums.h"

enum cs_cast_number {
#define CAST(id, ...) CS_CAST_##id,
#include "models/casts.def"
    CS_CASTS
};

enum { CS_DISK_ON_RENEW, CS_DISK_ON_DEFEND, CS_DISK_ON_PATH, CS_DISK_ON_WAIT, CS_DISK_TRIGGERS };
enum { CS_ACTION_ON_DUE, CS_ACTION_ON_STEP, CS_ACTION_TRIGGERS };
enum {
    CS_HAZARD_ON_STRIKE,
    CS_HAZARD_ON_MENDED,
    CS_HAZARD_ON_NOTICED,
    CS_HAZARD_ON_RELEASED,
    CS_HAZARD_TRIGGERS
};
enum { CS_NAME_ON_REGISTER, CS_NAME_ON_LOOKUP, CS_NAME_TRIGGERS };
enum { CS_SECOND_ON_STARTED, CS_SECOND_TRIGGERS };
enum cs_infrastructure_timer {
    CS_TIMER_SWITCH, /* of an array */
    CS_TIMER_RESYNC,
    CS_TIMER_PAUSE,
    CS_TIMER_BOOT,
    CS_TIMER_RESTART, /* of a virtual machine */
    CS_TIMER_DATASTORE,
    CS_TIMER_STALL,
    CS_TIMER_MOVE_BACK,
    CS_TIMER_DETECTION, /* of a monitored service */
    CS_TIMER_RESPONSE,
    CS_TIMER_START,
    CS_INFRASTRUCTURE_TIMERS
};
enum cs_availability_timer {
    CS_AG_ON_STARTED, /* of a node */
    CS_AG_ON_LEASE,   /* of a group */
    CS_AG_ON_DATABASE_HEALTH,
    CS_AG_ON_SESSION,   /* of a replica: group * CS_REPLICAS_MAX + its place */
    CS_AG_ON_CAUGHT_UP, /* of a copy: database * CS_REPLICAS_MAX + the place of its replica */
    CS_AG_ON_REVERTED,
    CS_AG_ON_LOG_FULL,
    CS_AG_TRIGGERS
};
enum cs_pair_timer {
    CS_PAIR_TIMER_READY,
    CS_PAIR_TIMER_HEARTBEAT,
    CS_PAIR_TIMER_STEP,
    CS_PAIR_TIMER_POLL,
    CS_PAIR_TIMER_COPIED,
    CS_PAIR_TIMER_LICENCE,
    CS_PAIR_TIMERS
};
enum { CS_CALENDAR_ON_DATE, CS_CALENDAR_ON_RECYCLE, CS_CALENDAR_TRIGGERS };

/* A machine whose objects have timers and no table of states. */
#define CS_TIMERS_ONLY(NAME, TITLE, STATES, TRIGGERS, FIRST)                                       \
    {.name = (NAME),                                                                               \
     .title = (TITLE),                                                                             \
     .states = (STATES),                                                                           \
     .triggers = (TRIGGERS),                                                                       \
     .n_states = 1,                                                                                \
     .n_triggers = CS_LEN(TRIGGERS),                                                               \
     .silent = true,                                                                               \
     .first = (FIRST)}

#define CAST(id, machine, ...) extern struct cs_machine cs_machine_##machine;
#include "models/casts.def"
extern struct cs_machine cs_machine_array, cs_machine_pair_node;

#endif
