/* oracle/expect_awake.c: which expectations the records of an instant can affect. A design may have
 * hundreds of services, and a failure concerns few of them. */
#include "oracle/expect_private.h"

#include "sim/base/map.h"

/* A record about one client, role or database doesn't affect the others of its kind. A client is
 * affected only by its own records, and by faults and actions. */
enum scope { OF_CLIENT, OF_ROLE, OF_DATABASE, OF_ANYTHING, SCOPES };

constexpr size_t WORD_BITS = 64;

/* Each set has a bit for each expectation. */
struct cs_awake {
    size_t words;
    uint64_t *in_scope[SCOPES]; /* those that are judged during the run */
    uint64_t *woken;            /* by a record of this instant about their own subject or role */
    unsigned scopes;            /* 1 << s for each scope that is woken as a whole */
    int roles;
    int *first_of_role, *next_of_role; /* lists of expectations, which end with -1 */
};

constexpr unsigned ALL_SCOPES = (1U << SCOPES) - 1;

static void add(uint64_t *set, size_t place)
{
    set[place / WORD_BITS] |= UINT64_C(1) << place % WORD_BITS;
}

static enum scope scope_of_subject(struct cs_ow_ref who)
{
    return who.index < 0                                           ? OF_ANYTHING
           : who.type == CS_OW_CLIENT                              ? OF_CLIENT
           : who.type == CS_OW_GROUP || who.type == CS_OW_RESOURCE ? OF_ROLE
           : who.type == CS_OW_DATABASE                            ? OF_DATABASE
                                                                   : OF_ANYTHING;
}

/* An expectation with a deadline also depends on the clock. */
static enum scope scope_of(const struct cs_expects *expects, const struct cs_expect *it)
{
    const bool is_of_state = it->form == ALWAYS || it->form == NEVER;
    const bool is_of_subject_alone = it->record->object == nullptr && it->cameras == nullptr &&
                                     (is_of_state
                                          ? !it->record->has_value
                                          : it->about_work && it->form != WITHIN && it->form != AT);
    const enum scope scope = scope_of_subject(it->who);
    return !is_of_subject_alone || (scope == OF_ROLE && cs_told_role(expects->world, it->who) < 0)
               ? OF_ANYTHING
               : scope;
}

struct cs_awake *cs_awake_new(const struct cs_expects *expects)
{
    struct cs_arena *arena = expects->world->arena;
    struct cs_awake *awake = CS_NEW(arena, struct cs_awake);
    awake->words = expects->count / WORD_BITS + 1;
    awake->woken = CS_NEW_ARRAY(arena, uint64_t, awake->words);
    for (size_t scope = 0; scope < SCOPES; scope++) {
        awake->in_scope[scope] = CS_NEW_ARRAY(arena, uint64_t, awake->words);
    }
    awake->scopes = ALL_SCOPES;
    awake->roles = expects->world->counts[CS_OW_GROUP];
    awake->first_of_role = CS_NEW_ARRAY(arena, int, (size_t)awake->roles + 1);
    awake->next_of_role = CS_NEW_ARRAY(arena, int, expects->count + 1);
    for (int role = 0; role < awake->roles; role++) {
        awake->first_of_role[role] = -1;
    }
    for (size_t i = 0; i < expects->count; i++) {
        const struct cs_expect *it = &expects->all[i];
        const enum scope scope = scope_of(expects, it);
        if (cs_expect_is_of_end(it)) {
            continue;
        }
        add(awake->in_scope[scope], i);
        if (scope == OF_ROLE) {
            int *first = &awake->first_of_role[cs_told_role(expects->world, it->who)];
            awake->next_of_role[i] = *first;
            *first = (int)i;
        }
    }
    return awake;
}

void cs_awake_add(struct cs_expects *expects, const struct cs_expect *it)
{
    if (expects->awake != nullptr) {
        add(expects->awake->woken, (size_t)(it - expects->all));
    }
}

void cs_awake_see(struct cs_expects *expects, const struct cs_record *record)
{
    struct cs_awake *awake = expects->awake;
    const struct cs_ow_ref subject = expects->world->subject;
    const enum scope scope = scope_of_subject(subject);
    const int role = scope == OF_ROLE ? cs_told_role(expects->world, subject) : -1;
    if (record->kind == CS_KIND_FAULT || record->kind == CS_KIND_ACTION) {
        awake->scopes = ALL_SCOPES;
    } else if (scope == OF_ANYTHING || (scope == OF_ROLE && (role < 0 || role >= awake->roles))) {
        awake->scopes |= ALL_SCOPES & ~(1U << OF_CLIENT);
    } else if (scope == OF_ROLE) {
        awake->scopes |= 1U << OF_DATABASE;
        for (int at = awake->first_of_role[role]; at >= 0; at = awake->next_of_role[at]) {
            add(awake->woken, (size_t)at);
        }
    } else {
        awake->scopes |= scope == OF_DATABASE ? 1U << OF_ROLE : 0;
        for (int64_t at = cs_map_find(expects->by_subject, record->subject, -1); at >= 0;
             at = expects->all[at].next) {
            add(awake->woken, (size_t)at);
        }
    }
}

void cs_awake_settle(struct cs_expects *expects, cs_time next)
{
    struct cs_awake *awake = expects->awake;
    for (size_t word = 0; word < awake->words; word++) {
        uint64_t bits = awake->woken[word] | awake->in_scope[OF_ANYTHING][word];
        for (size_t scope = 0; scope < OF_ANYTHING; scope++) {
            bits |= (awake->scopes >> scope & 1U) != 0 ? awake->in_scope[scope][word] : 0;
        }
        awake->woken[word] = 0;
        for (; bits != 0; bits &= bits - 1) {
            struct cs_expect *it = &expects->all[word * WORD_BITS + (size_t)__builtin_ctzll(bits)];
            cs_expect_settle(expects, it, next);
            if (it->full != nullptr) { /* its loss grows beside its outages */
                cs_awake_add(expects, it);
            }
        }
    }
    awake->scopes = 0;
}
