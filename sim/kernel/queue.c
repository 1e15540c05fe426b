/* sim/kernel/queue.c: the winner tree, and before it what is due soon. tree[1] is the root,
 * tree[leaves + slot] a slot's leaf.
 *
 * Most of what is armed is due before everything else that is: a message, or the next step of what
 * goes on. It does not go through the tree, which has room for every timer that there is: it stands
 * in the short list `soon`, the earliest last, of keys that are all smaller than those of the tree.
 *
 * A leaf popped from the tree stays a hole until somebody asks for the next event: many timers are
 * armed again while their own event is handled, and then one walk to the root does instead of two.
 * Meanwhile only the nodes above the hole are stale, and its own walk computes each from its
 * children; and `soon` is empty, since the smallest key was the tree's. */
#include "sim/kernel/queue.h"

#include <string.h>

#define ORDER_BITS 40U
#define TURN_BITS    16U /* of the order, when simultaneous events are permuted */
#define MESSAGE_BITS (ORDER_BITS - TURN_BITS)

static const cs_key EMPTY = ~(cs_key)0;

static cs_key *tree_of(struct cs_queue *queue)
{
    return (cs_key *)(void *)((char *)queue + sizeof(struct cs_queue));
}

/* By slot, behind the tree: when it is due, whichever of the two has it. */
static cs_time *due_of(struct cs_queue *queue)
{
    return (cs_time *)(void *)(tree_of(queue) + 2 * (size_t)queue->leaves);
}

static uint32_t leaves_for(uint32_t slots)
{
    uint32_t leaves = 2;
    while (leaves < slots) {
        leaves *= 2;
    }
    return leaves;
}

size_t cs_queue_bytes(uint32_t slots)
{
    static_assert(sizeof(struct cs_queue) % sizeof(cs_key) == 0, "the tree must stay aligned");
    CS_ASSERT(slots <= CS_SLOTS_MAX);
    return sizeof(struct cs_queue) + 2 * (size_t)leaves_for(slots) * sizeof(cs_key) +
           (slots + (size_t)slots % 2) * sizeof(cs_time); /* what follows stays aligned */
}

struct cs_queue *cs_queue_init(void *memory, uint32_t slots)
{
    struct cs_queue *queue = memory;
    CS_ASSERT(slots <= CS_SLOTS_MAX);
    *queue = (struct cs_queue){.posted = 0, .leaves = leaves_for(slots), .slots = slots};
    memset(tree_of(queue), 0xff, 2 * (size_t)queue->leaves * sizeof(cs_key));
    for (uint32_t slot = 0; slot < slots; slot++) {
        due_of(queue)[slot] = CS_NEVER;
    }
    return queue;
}

static uint32_t slot_of(cs_key key)
{
    return (uint32_t)key & (CS_SLOTS_MAX - 1);
}

static cs_time time_of(cs_key key)
{
    return key == EMPTY ? CS_NEVER : (cs_time)(uint64_t)(key >> 64);
}

/* Below an empty node all is empty, also where nodes above the hole are stale. So the nodes that
 * have a key are visited from the root: this is the one after `node`, depth first; 0: none. */
static uint32_t next_node(const struct cs_queue *queue, uint32_t node, bool has_key)
{
    if (has_key && node < queue->leaves) {
        return 2 * node;
    }
    while (node % 2 == 1) { /* a right child, or the root */
        node /= 2;
    }
    return node == 0 ? 0 : node + 1;
}

void cs_queue_clear(struct cs_queue *queue)
{
    cs_key *tree = tree_of(queue);
    for (uint32_t node = 1; node != 0;) {
        bool has_key = tree[node] != EMPTY;
        tree[node] = EMPTY;
        if (has_key && node >= queue->leaves) {
            due_of(queue)[node - queue->leaves] = CS_NEVER;
        }
        node = next_node(queue, node, has_key);
    }
    for (uint32_t i = 0; i < queue->n_soon; i++) {
        due_of(queue)[slot_of(queue->soon[i])] = CS_NEVER;
    }
    *queue = (struct cs_queue){.leaves = queue->leaves, .slots = queue->slots};
}

void cs_queue_copy(struct cs_queue *queue, uint64_t *values, const struct cs_queue *other,
                   const uint64_t *other_values)
{
    CS_ASSERT(queue->slots == other->slots);
    const cs_key *from = (const cs_key *)(const void *)(other + 1);
    cs_key *tree = tree_of(queue);
    cs_queue_clear(queue);
    *queue = *other;
    for (uint32_t node = 1; node != 0; node = next_node(queue, node, from[node] != EMPTY)) {
        tree[node] = from[node];
        if (from[node] != EMPTY && node >= queue->leaves) {
            due_of(queue)[node - queue->leaves] = time_of(from[node]);
            values[node - queue->leaves] = other_values[node - queue->leaves];
        }
    }
    for (uint32_t i = 0; i < queue->n_soon; i++) {
        uint32_t slot = slot_of(queue->soon[i]);
        due_of(queue)[slot] = time_of(queue->soon[i]);
        values[slot] = other_values[slot];
    }
}

/* Carries a leaf's new key up to the root. The winner of two is chosen without a branch. */
static void replay(cs_key *tree, uint32_t node)
{
    cs_key mine = tree[node];
    while (node > 1) {
        cs_key other = tree[node ^ 1U];
        node >>= 1;
        mine = mine < other ? mine : other;
        tree[node] = mine;
    }
}

static void settle(struct cs_queue *queue)
{
    if (queue->hole != 0) {
        replay(tree_of(queue), queue->hole);
        queue->hole = 0;
    }
}

static void put_in_tree(struct cs_queue *queue, cs_key key)
{
    uint32_t leaf = queue->leaves + slot_of(key);
    tree_of(queue)[leaf] = key;
    replay(tree_of(queue), leaf);
    queue->hole = queue->hole == leaf ? 0 : queue->hole;
}

static void put_in_soon(struct cs_queue *queue, cs_key key)
{
    cs_key *soon = queue->soon;
    if (queue->n_soon == CS_SOON) { /* the last to be due goes into the tree */
        put_in_tree(queue, key > soon[0] ? key : soon[0]);
        if (key > soon[0]) {
            return;
        }
        memmove(soon, soon + 1, --queue->n_soon * sizeof *soon);
    }
    uint32_t at = queue->n_soon++;
    for (; at > 0 && soon[at - 1] < key; at--) {
        soon[at] = soon[at - 1];
    }
    soon[at] = key;
}

static void take_from_soon(struct cs_queue *queue, uint32_t slot)
{
    cs_key *soon = queue->soon;
    uint32_t at = queue->n_soon - 1;
    while (slot_of(soon[at]) != slot) {
        CS_ASSERT(at > 0);
        at--;
    }
    queue->n_soon--;
    for (; at < queue->n_soon; at++) {
        soon[at] = soon[at + 1];
    }
}

/* The turn of a timer among those that expire at the same instant. Whoever else is armed, and when,
 * does not matter: so a run that schedules more events than another has the same order among the
 * rest. */
static uint32_t turn_of(const struct cs_queue *queue, cs_time at, uint32_t slot)
{
    uint64_t x = queue->permute ^ (uint64_t)at * UINT64_C(0x9e3779b97f4a7c15) ^
                 slot * UINT64_C(0xd1b54a32d192ed03);
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9); /* the mixing steps of SplitMix64 */
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return (uint32_t)(x >> (64 - TURN_BITS));
}

/* The order of a posting when simultaneous events are permuted: first the turn of the timer that it
 * is, or follows from; then, for messages, how many were sent before at this instant. */
static uint64_t permuted(const struct cs_queue *queue, cs_time at, uint32_t slot)
{
    if (at > queue->instant) {
        return (uint64_t)turn_of(queue, at, slot) << MESSAGE_BITS;
    }
    uint64_t sent = queue->posted - queue->before;
    CS_ASSERT(sent >> MESSAGE_BITS == 0);
    return (uint64_t)queue->turn << MESSAGE_BITS | sent;
}

/* An event of the order `order` is taken out: what it posts for its own instant takes its turn. The
 * actions of one instant have a turn together: each acts on what it sees, so that nothing may come
 * between that and what it does. */
static void take_turn(struct cs_queue *queue, cs_time at, enum cs_band band, uint64_t order)
{
    if (at != queue->instant) {
        queue->instant = at;
        queue->before = queue->posted;
    }
    queue->turn = band == CS_BAND_FAULT ? turn_of(queue, at, CS_NO_SLOT)
                                        : (uint32_t)(order >> MESSAGE_BITS);
}

void cs_queue_arm(struct cs_queue *queue, uint32_t slot, cs_time at, enum cs_band band)
{
    CS_ASSERT(slot < queue->slots);
    CS_ASSERT(at >= 0);
    uint64_t order = queue->posted++;
    if (band == CS_BAND_CLOCKWORK) {
        order = 0; /* the slot's number, the lowest bits of the key, decides */
    }
    CS_ASSERT(order >> ORDER_BITS == 0);
    if (queue->permute != 0 && band != CS_BAND_FAULT) {
        order = permuted(queue, at, slot);
    }
    uint64_t low = (uint64_t)band << (ORDER_BITS + CS_SLOT_BITS) | order << CS_SLOT_BITS | slot;
    cs_key key = (cs_key)(uint64_t)at << 64 | low;
    uint32_t leaf = queue->leaves + slot;
    if (queue->hole != leaf) {
        cs_queue_cancel(queue, slot);
        settle(queue);
    }
    if (queue->hole == leaf || key > tree_of(queue)[1]) {
        put_in_tree(queue, key);
    } else {
        put_in_soon(queue, key);
    }
    due_of(queue)[slot] = at;
}

void cs_queue_cancel(struct cs_queue *queue, uint32_t slot)
{
    CS_ASSERT(slot < queue->slots);
    if (due_of(queue)[slot] == CS_NEVER) {
        return;
    }
    due_of(queue)[slot] = CS_NEVER;
    cs_key *tree = tree_of(queue);
    uint32_t leaf = queue->leaves + slot;
    if (tree[leaf] != EMPTY) {
        tree[leaf] = EMPTY;
        replay(tree, leaf);
    } else {
        take_from_soon(queue, slot);
    }
}

cs_time cs_queue_due(struct cs_queue *queue, uint32_t slot)
{
    CS_ASSERT(slot < queue->slots);
    return due_of(queue)[slot];
}

/* The smallest key; EMPTY when nothing is armed. */
static cs_key first_of(struct cs_queue *queue)
{
    if (queue->n_soon > 0) {
        return queue->soon[queue->n_soon - 1];
    }
    settle(queue);
    return tree_of(queue)[1];
}

cs_time cs_queue_next(struct cs_queue *queue)
{
    return time_of(first_of(queue));
}

uint32_t cs_queue_pop(struct cs_queue *queue, cs_time *at)
{
    cs_key first = first_of(queue);
    if (first == EMPTY) {
        return CS_NO_SLOT;
    }
    uint32_t slot = slot_of(first);
    *at = time_of(first);
    if (queue->permute != 0) {
        uint64_t order = (uint64_t)first >> CS_SLOT_BITS & ((UINT64_C(1) << ORDER_BITS) - 1);
        enum cs_band band = (enum cs_band)((uint64_t)first >> (ORDER_BITS + CS_SLOT_BITS));
        take_turn(queue, *at, band, order);
    }
    due_of(queue)[slot] = CS_NEVER;
    if (queue->n_soon > 0) {
        queue->n_soon--;
    } else {
        queue->hole = queue->leaves + slot;
        tree_of(queue)[queue->hole] = EMPTY;
    }
    return slot;
}

/* A node above the hole is stale until the hole is carried up. */
static bool is_above(uint32_t node, uint32_t leaf)
{
    while (leaf > node) {
        leaf >>= 1;
    }
    return leaf == node;
}

static const char *check_tree(struct cs_queue *queue)
{
    const cs_key *tree = tree_of(queue);
    for (uint32_t node = 1; node < queue->leaves; node++) {
        cs_key winner = tree[2 * node] < tree[2 * node + 1] ? tree[2 * node] : tree[2 * node + 1];
        if (tree[node] != winner && !is_above(node, queue->hole)) {
            return "a node of the tree is the smaller of its two children";
        }
    }
    for (uint32_t slot = 0; slot < queue->leaves; slot++) {
        cs_key key = tree[queue->leaves + slot];
        if (key != EMPTY &&
            (slot >= queue->slots || slot_of(key) != slot || time_of(key) != due_of(queue)[slot])) {
            return "a leaf has the key of its own slot, due when the slot is";
        }
    }
    return NULL;
}

static const char *check_soon(struct cs_queue *queue)
{
    const cs_key *soon = queue->soon;
    if (queue->n_soon > CS_SOON) {
        return "`soon` has at most CS_SOON keys";
    }
    for (uint32_t i = 0; i < queue->n_soon; i++) {
        uint32_t slot = slot_of(soon[i]);
        if (i > 0 && soon[i] >= soon[i - 1]) {
            return "`soon` has the earliest last";
        }
        if (slot >= queue->slots || time_of(soon[i]) != due_of(queue)[slot] ||
            tree_of(queue)[queue->leaves + slot] != EMPTY) {
            return "what is in `soon` is due when its slot is, and not in the tree";
        }
    }
    return queue->n_soon == 0 || soon[0] < tree_of(queue)[1]
               ? NULL
               : "the keys of `soon` are all smaller than those of the tree";
}

const char *cs_queue_check(struct cs_queue *queue)
{
    if (queue->hole != 0 && (queue->n_soon > 0 || tree_of(queue)[queue->hole] != EMPTY)) {
        return "the hole is an empty leaf, and `soon` is empty while there is one";
    }
    uint32_t armed = 0;
    uint32_t kept = queue->n_soon;
    for (uint32_t slot = 0; slot < queue->slots; slot++) {
        armed += due_of(queue)[slot] != CS_NEVER;
        kept += tree_of(queue)[queue->leaves + slot] != EMPTY;
    }
    const char *fault = check_tree(queue);
    fault = fault == NULL ? check_soon(queue) : fault;
    return fault == NULL && armed != kept ? "what is armed is in the tree or in `soon`" : fault;
}
