/* oracle/rules/guide_upgrade.c: the guide about installing again and upgrading, page 24. */
#include "oracle/rules/guide_common.h"

/* An installation that is to use the database again; at most one a node is looked at. */
struct installing {
    int reusing[CS_OW_NODES];   /* 1 + the action, while it goes on */
    int replacing[CS_OW_NODES]; /* likewise of one that makes a new database */
};

struct contents {
    struct installing installing;
    struct cs_cells databases; /* struct content */
    struct cs_cells installed; /* bool: copies that were not installed, and were then */
    bool in_use;               /* a Management Server was there: the databases are its */
};

struct content {
    bool configuration; /* what a database held until now */
    bool lost;          /* all of it, since an installation began */
};

static struct content *content_of(struct cs_case *of, int database)
{
    struct contents *memory = of->memory;
    return cs_case_cell(of, &memory->databases, database, sizeof(struct content));
}

/* Notes when an installation begins, and when it ends: refused, or its node has the service. */
static void note_installing(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct installing *it = &((struct contents *)of->memory)->installing;
    int who = world->subject.index;
    if (record->kind == CS_KIND_ACTION && world->object.type == CS_OW_NODE &&
        cs_same_text(record->what, "Install-ManagementServer")) {
        bool replaces = cs_ow_has(record->to, "newDatabase");
        it->reusing[world->object.index] = replaces ? 0 : who + 1;
        it->replacing[world->object.index] = replaces ? who + 1 : 0;
    }
    for (int i = 0; i < CS_OW_NODES && record->kind == CS_KIND_NO_EFFECT; i++) {
        it->reusing[i] = it->reusing[i] == who + 1 ? 0 : it->reusing[i];
        it->replacing[i] = it->replacing[i] == who + 1 ? 0 : it->replacing[i];
    }
    if (world->subject.type == CS_OW_COPY && world->from == CS_OWS_NOT_INSTALLED &&
        world->copies[who].machine.type == CS_OW_NODE &&
        cs_told_is_a(world, world->copies[who].component, CS_OWT_MANAGEMENT_SERVER)) {
        it->reusing[world->copies[who].machine.index] = 0;
        it->replacing[world->copies[who].machine.index] = 0;
    }
}

/* Whether the only installations that go on are to use the databases again. */
static bool reuses(const struct installing *it)
{
    int reusing = 0, replacing = 0;
    for (int i = 0; i < CS_OW_NODES; i++) {
        reusing += it->reusing[i] != 0;
        replacing += it->replacing[i] != 0;
    }
    return reusing > 0 && replacing == 0;
}

/* What the configuration was in is replaced, or lost, by the present record. */
static bool see_emptied(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct contents *memory = of->memory;
    int who = world->subject.index;
    if (world->subject.type != CS_OW_DATABASE) {
        return false;
    }
    bool held = content_of(of, who)->configuration;
    if (cs_same_text(record->what, "Content")) {
        content_of(of, who)->configuration = cs_same_text(record->to, "configuration");
    }
    bool emptied = record->kind == CS_KIND_LOSS
                       ? cs_same_text(record->what, "everything")
                       : cs_same_text(record->what, "Content") && cs_same_text(record->to, "new");
    if (!held || !emptied || !reuses(&memory->installing)) {
        return false;
    }
    cs_case_broken(of, record->seq, record->t_us,
                   "%s loses its configuration at %s during an installation that should keep it",
                   record->subject, cs_case_clock(of, record->t_us));
    return true;
}

static void see_reuse(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    struct contents *memory = of->memory;
    int who = world->subject.index;
    note_installing(of, record);
    if (see_emptied(of, record)) {
        return;
    }
    if (record->kind == CS_KIND_LOSS) {
        if (world->subject.type == CS_OW_DATABASE && cs_same_text(record->what, "everything")) {
            cs_duty_open(of, (struct cs_duty){.who = who,
                                              .since = record->t_us,
                                              .seq = record->seq,
                                              .due = record->t_us});
        }
        return;
    }
    if (record->kind != CS_KIND_STATE || world->subject.type != CS_OW_COPY ||
        !cs_told_is_a(world, world->copies[who].component, CS_OWT_MANAGEMENT_SERVER)) {
        return;
    }
    bool *installed = cs_case_cell(of, &memory->installed, who, sizeof *installed);
    *installed |= world->from == CS_OWS_NOT_INSTALLED;
    if (world->to != CS_OWS_RUNNING || !*installed) {
        return;
    }
    *installed = false;
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        if (cs_ow_set_has(&world->components[world->copies[who].component].databases, i) &&
            cs_same_text(world->databases[i].content, "configuration")) {
            cs_case_kept(of, record->seq);
        }
    }
}

static void due_reuse(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_ow_database *it = &of->world->databases[duty->who];
    if (cs_same_text(it->content, "configuration") && it->restore_at < 0) {
        cs_case_broken(of, duty->seq, duty->due,
                       "%s loses all data at %s although it was kept for reuse", it->name,
                       cs_case_clock(of, duty->since));
    }
}

/* The Management Server's databases with a configuration, when an installation begins that makes
 * new ones; and whether each was lost, when it ends. */
static void see_new(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    struct contents *memory = of->memory;
    int who = world->subject.index;
    bool is_manager = world->subject.type == CS_OW_COPY &&
                      cs_told_is_a(world, world->copies[who].component, CS_OWT_MANAGEMENT_SERVER);
    bool ends = is_manager && world->copies[who].machine.type == CS_OW_NODE &&
                world->from == CS_OWS_NOT_INSTALLED &&
                memory->installing.replacing[world->copies[who].machine.index] != 0;
    memory->in_use |= is_manager && world->to != CS_OWS_NOT_INSTALLED;
    note_installing(of, record);
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        struct content *content = content_of(of, i);
        if (record->kind == CS_KIND_ACTION &&
            cs_same_text(record->what, "Install-ManagementServer")) {
            content->configuration = memory->in_use &&
                                     cs_same_text(world->databases[i].content, "configuration");
            content->lost = false;
        } else if (record->kind == CS_KIND_LOSS && world->subject.type == CS_OW_DATABASE &&
                   i == who && cs_same_text(record->what, "everything")) {
            content->lost = true;
        } else if (ends && content->configuration &&
                   cs_ow_set_has(&world->components[world->copies[who].component].databases, i)) {
            if (content->lost) {
                cs_case_kept(of, record->seq);
            } else {
                cs_case_broken(of, record->seq, record->t_us,
                               "the Management Server was installed with a new database at %s, but "
                               "%s lost no data",
                               cs_case_clock(of, record->t_us), world->databases[i].name);
            }
        }
    }
}

/* ---- GUIDE-P24-BACKUP ---- */

struct restores {
    struct cs_cells lost; /* cs_time: 1 + when a database last lost work */
};

/* A database is restored: from now on only what its backup lacks is missing. */
static void see_restored(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct restores *memory = of->memory;
    const struct cs_ow_database *it = &world->databases[world->subject.index];
    cs_time backup_at = cs_told_backed_up(world, world->subject.index);
    const cs_time *lost = cs_case_cell(of, &memory->lost, world->subject.index, sizeof *lost);
    if (world->from == CS_OWS_DB_RESTORING && world->to == CS_OWS_DB_ONLINE && backup_at >= 0 &&
        it->restore_at >= backup_at && *lost <= it->restore_at) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s is restored at %s, but the work since its backup at %s is not lost",
                       record->subject, cs_case_clock(of, record->t_us),
                       cs_case_clock(of, backup_at));
    }
}

static void see_backup(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    if (world->subject.type != CS_OW_DATABASE) {
        return;
    }
    if (record->kind == CS_KIND_STATE) {
        see_restored(of, record);
        return;
    }
    struct restores *memory = of->memory;
    cs_time *lost = cs_case_cell(of, &memory->lost, world->subject.index, sizeof *lost);
    *lost = record->t_us + 1;
    const struct cs_ow_database *it = &world->databases[world->subject.index];
    cs_time backup_at = cs_told_backed_up(world, world->subject.index);
    if (it->restore_at < backup_at || backup_at < 0 || cs_same_text(it->content, "new")) {
        return; /* the restore began before that backup was complete, or there was none */
    }
    if (!cs_same_text(record->what, "since the last backup")) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s loses %s at %s although it was backed up at %s and restored",
                       record->subject, record->what, cs_case_clock(of, record->t_us),
                       cs_case_clock(of, backup_at));
    } else if (record->value < 0 || record->value > record->t_us - backup_at) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s loses %s of work at %s, more than the time since its backup at %s",
                       record->subject, cs_case_span(of, record->value),
                       cs_case_clock(of, record->t_us), cs_case_clock(of, backup_at));
    } else {
        cs_case_kept(of, record->seq);
    }
}

/* ---- GUIDE-P24-VERSION: one node with a newer version ---- */

struct versions {
    int installing[CS_OW_NODES]; /* 1 + the action that brings a newer version, until it is there */
    uint64_t upgraded;           /* nodes that have it */
};

static void see_version(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct versions *versions = of->memory;
    int who = world->subject.index;
    if (record->kind == CS_KIND_ACTION) {
        if (world->object.type == CS_OW_NODE &&
            cs_same_text(record->what, "Install-ManagementServer")) {
            bool upgrade = cs_ow_has(record->to, "upgrade");
            versions->installing[world->object.index] = upgrade ? who + 1 : 0;
            versions->upgraded = cs_ow_has(record->to, "newDatabase") ? 0 : versions->upgraded;
        }
        return;
    }
    for (int i = 0; i < CS_OW_NODES && record->kind == CS_KIND_NO_EFFECT; i++) {
        versions->installing[i] = versions->installing[i] == who + 1 ? 0 : versions->installing[i];
    }
    if (world->subject.type != CS_OW_COPY || world->copies[who].machine.type != CS_OW_NODE ||
        !cs_told_is_a(world, world->copies[who].component, CS_OWT_MANAGEMENT_SERVER)) {
        return;
    }
    int node = world->copies[who].machine.index;
    if (world->from == CS_OWS_NOT_INSTALLED && versions->installing[node] != 0) {
        versions->upgraded |= UINT64_C(1) << node;
    }
    bool old = versions->upgraded != 0 && (versions->upgraded >> node & 1) == 0;
    if (old && world->to == CS_OWS_RUNNING) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s has the old version, but runs at %s with a database that was upgraded",
                       record->subject, cs_case_clock(of, record->t_us));
    } else if (old && world->to == CS_OWS_WAITING) {
        cs_case_kept(of, record->seq);
    }
}

const struct cs_rule_code cs_rules_guide_upgrade[] = {
    {{"GUIDE-P24-REUSE", "An upgrade that reuses the database keeps the configuration",
      "GUIDE p.24, Upgrade in a cluster",
      "a Management Server is installed without the option for a new database; or one that was not "
      "installed runs again while its database still contains the configuration",
      "the database loses no data", "it loses all data, or is replaced by a new one"},
     .kinds = CS_SEES(STATE) | CS_SEES(LOSS) | CS_SEES(SET) | CS_SEES(ACTION) | CS_SEES(NO_EFFECT),
     .memory = sizeof(struct contents),
     .wakes = CS_OF(DATABASE) | CS_OF(COPY),
     .see = see_reuse,
     .due = due_reuse},
    {{"GUIDE-P24-NEW", "Installing with a new database loses the existing configuration",
      "GUIDE p.24 (make sure to reuse the existing database); p.17 step 5 contradicts it: "
      "xprotect-facts X150",
      "the Management Server is installed with the option for a new database, and its database "
      "contains the configuration",
      "the database has lost all its data when the installation ends", "it lost none"},
     .kinds = CS_SEES(ACTION) | CS_SEES(NO_EFFECT) | CS_SEES(STATE) | CS_SEES(LOSS),
     .memory = sizeof(struct contents),
     .wakes = CS_OF(COPY),
     .see = see_new},
    {{"GUIDE-P24-BACKUP", "Restoring a backup loses only the work done since",
      "GUIDE p.24 (make sure to have a backup of the database), p.11",
      "a database that was backed up is restored",
      "only work since the last backup is lost, and not more than the time since then",
      "nothing is lost, or more work, or all data"},
     .kinds = CS_SEES(LOSS) | CS_SEES(STATE),
     .memory = sizeof(struct restores),
     .wakes = CS_OF(DATABASE),
     .see = see_backup},
    {{"GUIDE-P24-VERSION", "After the upgrade of one node, the old version cannot run on another",
      "GUIDE p.24 (the system configuration is automatically upgraded), p.8 (identical software); "
      "xprotect-facts X233",
      "a newer version was installed on one node with the existing database, and the Management "
      "Server starts on a node with the old version",
      "it waits", "it is running"},
     .kinds = CS_SEES(ACTION) | CS_SEES(NO_EFFECT) | CS_SEES(STATE),
     .memory = sizeof(struct versions),
     .wakes = CS_OF(COPY),
     .see = see_version},
};
const size_t cs_rules_guide_upgrade_count = CS_LEN(cs_rules_guide_upgrade);
