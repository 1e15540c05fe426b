/* tests/import/group_logs.c: see group_logs.h. */
#include "tests/import/group_logs.h"

#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/date.h"
#include "sim/base/random.h"

enum { EPISODES = 24, MOST_RECORDS = 16 * EPISODES, STATE_CHANGED = 19406, BANNER = 17069 };

#define UTC(month, date, hour)                                                                     \
    (cs_day_number((struct cs_day){2026, month, date}) * CS_DAY + (hour) * CS_HOUR)

/* Minutes ahead of UTC in 2026, by the published dates: Berlin, New York, Sydney and Lagos. */
static int offset_in(int zone, cs_instant at)
{
    const int offsets[] = {at >= UTC(3, 29, 1) && at < UTC(10, 25, 1) ? 120 : 60,
                           at >= UTC(3, 8, 7) && at < UTC(11, 1, 6) ? -240 : -300,
                           at >= UTC(4, 4, 16) && at < UTC(10, 3, 16) ? 600 : 660, 60};
    return offsets[zone];
}

/* ---- The history ---- */

struct group_record {
    cs_instant at;
    int node, id; /* of SQL Server's message; 0: it is the cluster's */
    const char *text, *from, *to;
};

struct living {
    struct cs_arena *arena;
    struct group_history *history;
    cs_instant now;
};

static void tell(struct living *l, int node, int ms, int id, const char *text)
{
    cr_assert_lt(l->history->count, MOST_RECORDS);
    l->now += ms * CS_MS;
    l->history->records[l->history->count++] = (struct group_record){l->now, node, id,
                                                                     text,   "",   ""};
}

static void change(struct living *l, int node, int ms, const char *from, const char *to)
{
    tell(l, node, ms, STATE_CHANGED,
         cs_arena_printf(l->arena,
                         "The state of the local availability replica in availability group 'AG1' "
                         "has changed from '%s' to '%s'.  The state changed because the "
                         "availability group state has changed in WSFC.",
                         from, to));
    l->history->records[l->history->count - 1].from = from;
    l->history->records[l->history->count - 1].to = to;
}

static void start(struct living *l, int node, int ms)
{
    const int offset = offset_in(l->history->zone, l->now + ms * CS_MS);
    tell(l, node, ms, BANNER, "Microsoft SQL Server 2019 (RTM) - 15.0.2000.5 (X64)");
    tell(l, node, 10, -1, cs_arena_printf(l->arena, "UTC adjustment: %d:00", offset / 60));
    tell(l, node, 1000, -1, cs_arena_printf(l->arena, "Server name is 'N%d'.", node + 1));
    tell(l, node, 3000, 17126, "SQL Server is now ready for client connections.");
    change(l, node, 1500, "NOT_AVAILABLE", "RESOLVING_NORMAL");
}

static void take_over(struct living *l, int node, int ms, const char *from)
{
    change(l, node, ms, from, "PRIMARY_PENDING");
    tell(l, node, 10, 0, "[RCM] TransitionToState(AG1) OfflineCallIssued-->OnlineCallIssued.");
    change(l, node, 1400, "PRIMARY_PENDING", "PRIMARY_NORMAL");
    tell(l, node, 0, 0, "[RCM] TransitionToState(AG1) OnlinePending-->Online.");
}

static void restart_secondary(struct living *l, int node, int seconds)
{
    tell(l, node, 0, 17148,
         "SQL Server is terminating in response to a 'stop' request from Service Control Manager.");
    start(l, node, 1000 * seconds);
    change(l, node, 1200, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
}

static void move(struct living *l, int from)
{
    change(l, 1 - from, 0, "SECONDARY_NORMAL", "RESOLVING_PENDING_FAILOVER");
    tell(l, from, 1100, 0, "[RCM] TransitionToState(AG1) Online-->OfflineCallIssued.");
    change(l, from, 10, "PRIMARY_NORMAL", "RESOLVING_NORMAL");
    change(l, 1 - from, 1100, "RESOLVING_PENDING_FAILOVER", "RESOLVING_NORMAL");
    take_over(l, 1 - from, 1100, "RESOLVING_NORMAL");
    change(l, from, 1100, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
}

static void fail(struct living *l, int node, int seconds)
{
    struct group_history *history = l->history;
    const int next = history->has_moved ? 1 - node : node;
    history->primary = node;
    history->down = l->now;
    tell(l, node, 0, -1, "Error: 19407, Severity: 16, State: 1.");
    tell(l, node, 0, 19407,
         "The lease between availability group 'AG1' and the Windows Server Failover Cluster has "
         "expired.");
    change(l, node, 0, "PRIMARY_NORMAL", "RESOLVING_NORMAL");
    tell(l, node, 0, 0, "[RCM] TransitionToState(AG1) Online-->ProcessingFailure.");
    if (history->has_moved) {
        change(l, next, 1100, "SECONDARY_NORMAL", "RESOLVING_NORMAL");
    }
    take_over(l, next, 1000 * seconds, "RESOLVING_NORMAL");
    history->up = l->now;
    if (history->has_moved) {
        change(l, node, 1100, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
    }
}

/* The primary replica's machine stops without a record, and another one takes over only by force.
 */
static void crash(struct living *l, int node, int seconds)
{
    l->history->primary = node;
    l->history->down = l->now;
    change(l, 1 - node, 0, "SECONDARY_NORMAL", "RESOLVING_NORMAL");
    if (l->history->has_moved) {
        change(l, 1 - node, 1000 * seconds, "RESOLVING_NORMAL", "RESOLVING_PENDING_FAILOVER");
        change(l, 1 - node, 1000, "RESOLVING_PENDING_FAILOVER", "RESOLVING_NORMAL");
        take_over(l, 1 - node, 1000, "RESOLVING_NORMAL");
        l->history->up = l->now;
        start(l, node, 600000);
        change(l, node, 1100, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
        return;
    }
    start(l, node, 1000 * seconds);
    take_over(l, node, 1000, "RESOLVING_NORMAL");
    l->history->up = l->now;
    change(l, 1 - node, 1100, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
}

const struct group_history *group_history_of(struct cs_arena *arena, uint32_t seed)
{
    struct cs_stream random = cs_stream_named(1, seed, "test/group logs");
    struct group_history *history = CS_NEW(arena, struct group_history);
    *history = (struct group_history){
        .records = CS_NEW_ARRAY(arena, struct group_record, MOST_RECORDS),
        .zone = (int)(seed % 4),
        .has_moved = seed / 4 % 2 == 0,
        .has_crashed = seed % 32 >= 24};
    struct living l = {arena, history, UTC(1, 13, 12)};
    const int outage = (int)cs_stream_below(&random, EPISODES);
    /* Some clusters run for the whole year without a restart. */
    const bool has_restarts = seed / 8 % 3 != 0;
    int primary = 0;
    start(&l, 0, 0);
    take_over(&l, 0, 1000, "RESOLVING_NORMAL");
    start(&l, 1, 5000);
    change(&l, 1, 1200, "RESOLVING_NORMAL", "SECONDARY_NORMAL");
    for (int i = 0; i < EPISODES; i++) {
        l.now = UTC(1, 14 + 14 * i, 10) + (cs_time)cs_stream_below(&random, 400000) * 10 * CS_MS;
        if (i == outage && history->has_crashed) {
            crash(&l, primary, 40 + (int)cs_stream_below(&random, 3000));
            primary = history->has_moved ? 1 - primary : primary;
        } else if (i == outage) {
            fail(&l, primary, 40 + (int)cs_stream_below(&random, 900));
            primary = history->has_moved ? 1 - primary : primary;
        } else if (has_restarts && cs_stream_below(&random, 3) > 0) {
            restart_secondary(&l, 1 - primary, 10 + (int)cs_stream_below(&random, 900));
        } else {
            move(&l, primary);
            primary = 1 - primary;
        }
    }
    return history;
}

/* ---- Its logs ---- */

struct clock {
    int month, date, hour, minute, second, ms;
};

static struct clock clock_at(cs_instant at)
{
    const struct cs_day day = cs_day_at(at / CS_DAY);
    const int ms = (int)(at % CS_DAY / CS_MS);
    return (struct clock){day.month,       day.date,       ms / 3600000,
                          ms / 60000 % 60, ms / 1000 % 60, ms % 1000};
}

static void put_viewed(struct cs_text *out, struct clock c, const char *text)
{
    cs_text_printf(out, "%02d/%02d/2026 %02d:%02d:%02d,%s,Unknown,", c.month, c.date, c.hour,
                   c.minute, c.second, strncmp(text, "The state", 9) == 0 ? "spid9s" : "Server");
    for (; *text != '\0'; text++) {
        cs_text_add(out, *text == ',' ? "<c/>" : text, *text == ',' ? 4 : 1);
    }
    cs_text_puts(out, "\r\n");
}

static void put_xml(struct cs_text *out, struct clock c, const struct group_record *it)
{
    cs_text_printf(
        out,
        "<Event xmlns='http://schemas.microsoft.com/win/2004/08/events/event'><System>"
        "<Provider Name='MSSQLSERVER'/><EventID Qualifiers='16384'>%d</EventID><TimeCreated "
        "SystemTime='2026-%02d-%02dT%02d:%02d:%02d.%03d4Z'/><Computer>N%d</Computer></System>"
        "<EventData><Data>AG1</Data><Data>%s</Data><Data>%s</Data>"
        "<Data>the availability group state has changed</Data></EventData></Event>\n",
        it->id, c.month, c.date, c.hour, c.minute, c.second, c.ms, it->node + 1, it->from, it->to);
}

static void put_record(struct cs_text *out, const struct group_history *history,
                       const struct group_record *it, enum group_log_form form)
{
    const bool is_utc = form == AS_XML || form == AS_CLUSTER_LOG;
    const struct clock c = clock_at(it->at +
                                    (is_utc ? 0 : offset_in(history->zone, it->at)) * CS_MINUTE);
    if (form == AS_CLUSTER_LOG) {
        cs_text_printf(out, "00000a10.00000f04::2026/%02d/%02d-%02d:%02d:%02d.%03d INFO  %s\n",
                       c.month, c.date, c.hour, c.minute, c.second, c.ms, it->text);
    } else if (form == AS_ERRORLOGS) {
        cs_text_printf(out, "2026-%02d-%02d %02d:%02d:%02d.%02d %s      %s\n", c.month, c.date,
                       c.hour, c.minute, c.second, c.ms / 10,
                       it->id == STATE_CHANGED ? "spid9s" : "Server", it->text);
    } else if (form == AS_VIEWER) {
        put_viewed(out, c, it->text);
    } else if (form == AS_XML && it->id > 0) {
        put_xml(out, c, it);
    } else if (it->id > 0) {
        cs_text_printf(out,
                       "Information,%d/%d/2026 %d:%02d:%02d %s,MSSQLSERVER,%d,Server,N%d,\"%s\"\n",
                       c.month, c.date, (c.hour + 11) % 12 + 1, c.minute, c.second,
                       c.hour < 12 ? "AM" : "PM", it->id, it->node + 1, it->text);
    }
}

static void put_head(struct cs_text *out, const struct group_history *history, int node,
                     enum group_log_form form)
{
    if (form == AS_CLUSTER_LOG) {
        cs_text_printf(
            out,
            "[=== Cluster ===]\nUTC = localtime + time zone offset;the time zone offset of "
            "this machine is %d minutes\nThe logs were generated using Coordinated "
            "Universal Time (UTC).\nCurrent node: name (N%d) id (%d)\n\n[=== Cluster Logs ===]\n",
            -offset_in(history->zone, history->records[history->count - 1].at), node + 1, node + 1);
    }
    cs_text_puts(out, form == AS_VIEWER ? "Date,Source,Severity,Message\r\n"
                      : form == AS_APPLICATION
                          ? "Level,Date and Time,Source,Event ID,Task Category,Computer\n"
                          : "");
}

size_t add_group_logs(struct cs_arena *arena, const struct group_history *history, int node,
                      enum group_log_form form, struct cs_memory_file *files, size_t count)
{
    static const char *const names[] = {".ERRORLOG.", " SQL Server.log", " Application.csv", ".xml",
                                        "_cluster.log"};
    const bool is_newest_first = form == AS_VIEWER || form == AS_APPLICATION;
    const size_t first = count;
    struct cs_text out = {0};
    put_head(&out, history, node, form);
    for (size_t i = 0; i < history->count; i++) {
        const struct group_record *it =
            &history->records[is_newest_first ? history->count - 1 - i : i];
        if (it->node != node || (it->id == 0) != (form == AS_CLUSTER_LOG)) {
            continue;
        }
        if (form == AS_ERRORLOGS && it->id == BANNER && out.length > 0) {
            files[count++] = (struct cs_memory_file){.bytes = cs_text_keep(arena, &out)};
            out = (struct cs_text){0};
        }
        put_record(&out, history, it, form);
    }
    if (form == AS_CLUSTER_LOG) { /* it goes on until the export */
        put_record(&out, history,
                   &(struct group_record){.at = history->records[history->count - 1].at,
                                          .text = "[API] s_ApiGetQuorumResource final status 0."},
                   form);
    }
    files[count++] = (struct cs_memory_file){.bytes = cs_text_keep(arena, &out)};
    cr_assert_leq(count, MOST_GROUP_FILES);
    for (size_t i = first; i < count; i++) {
        files[i].name = form == AS_ERRORLOGS
                            ? cs_arena_printf(arena, "N%d%s%zu", node + 1, names[form],
                                              count - 1 - i)
                            : cs_arena_printf(arena, "N%d%s", node + 1, names[form]);
    }
    return count;
}
