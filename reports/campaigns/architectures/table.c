/* The cells of the table of architectures. */
#include "reports/campaigns/architectures/words.h"

const char *cs_say_with(const struct cs_document *words, const char *text, const char *detail)
{
    return CS_SAID(words, CS_T_WAYS_WITH, {"text", text}, {"detail", detail});
}

const char *cs_say_upgrades(const struct cs_document *words, const struct cs_upgrade *list,
                            size_t count, const char *between)
{
    const char *text = NULL;
    for (size_t i = 0; i < count; i++) {
        text = cs_join(words, text, between, list[i].title);
    }
    return text;
}

size_t cs_count_standings(const struct cs_goal_standing *standings, size_t count,
                          enum cs_target_result result)
{
    size_t found = 0;
    for (size_t g = 0; g < count; g++) {
        found += standings[g].result == result;
    }
    return found;
}

static const char *say_time(const struct cs_document *words, double us)
{
    return us > 0.0 ? cs_say_roughly(words->arena, us) : cs_doc_fixed(words, CS_T_WAYS_NONE);
}

const char *cs_say_way_standing(const struct cs_document *words, const struct cs_goal *goal,
                                const struct cs_goal_standing *standing)
{
    if (standing->result == CS_TARGET_NONE) {
        return cs_doc_fixed(words, CS_T_WAYS_UNTESTED);
    }
    bool is_data = goal->kind == CS_GOAL_DATA_LOSS && goal->unstored == NULL;
    const char *value = standing->all.lasts ? cs_doc_fixed(words, is_data ? CS_T_WAYS_ALL_DATA
                                                                          : CS_T_WAYS_UNTIL_REPAIR)
                        : is_data && !standing->value.known
                            ? cs_doc_fixed(words, CS_T_WAYS_UNKNOWN)
                            : say_time(words, standing->value.value);
    return cs_say_with(words, value, cs_target_words[standing->result]);
}

/* ---- A cell of each row ---- */

struct cell {
    const struct cs_document *words;
    const struct cs_architectures *all;
    const struct cs_way *way;
};

static const char *say_type(const struct cs_document *words, enum cs_failure_type type)
{
    const char *label = cs_failure_types[type].label;
    return cs_arena_printf(words->arena, "%c%s", cs_ascii_lower(label[0]), label + 1);
}

static const char *say_outage(const struct cs_document *words, const struct cs_way_outage *outage)
{
    return outage->fault == NULL ? cs_doc_fixed(words, CS_T_WAYS_UNTESTED)
           : outage->lasts       ? cs_doc_fixed(words, CS_T_WAYS_UNTIL_REPAIR)
                                 : say_time(words, (double)outage->length);
}

static const char *downtime(struct cell it)
{
    return cs_service_downtime(it.words, it.way->service);
}

static const char *server_failure(struct cell it)
{
    return say_outage(it.words, &it.way->server_failure);
}

static const char *patching(struct cell it)
{
    return say_outage(it.words, &it.way->patching);
}

static const char *data_at_risk(struct cell it)
{
    const struct cs_way_loss *loss = &it.way->loss;
    const char *amount = loss->most == CS_TIME_MAX ? cs_doc_fixed(it.words, CS_T_WAYS_ALL_DATA)
                         : loss->is_unknown        ? cs_doc_fixed(it.words, CS_T_WAYS_UNKNOWN)
                                                   : say_time(it.words, (double)loss->most);
    return loss->fault == NULL ? amount
                               : cs_say_with(it.words, amount, say_type(it.words, loss->type));
}

static const char *single_points(struct cell it)
{
    const struct cs_way_outage *list = it.way->single_points;
    const char *text = NULL;
    for (size_t i = 0; i < it.way->n_single_points; i++) {
        if (i == 0 || list[i].type != list[i - 1].type) {
            text = cs_join(it.words, text, ", ", say_type(it.words, list[i].type));
        }
    }
    return text != NULL ? text : cs_doc_fixed(it.words, CS_T_WAYS_NONE);
}

static const char *purchases(struct cell it)
{
    const char *text = cs_say_upgrades(it.words, it.way->purchases, it.way->n_purchases, ", ");
    return text != NULL ? text : cs_doc_fixed(it.words, CS_T_BUY_NOTHING);
}

static const char *price(struct cell it)
{
    const struct cs_price *own = &it.way->price;
    bool any = false;
    for (size_t i = 0; i < it.all->n_ways; i++) {
        any = any || it.all->ways[i].price.text != NULL;
    }
    if (own->text == NULL) {
        return !any
                   ? NULL
                   : cs_doc_fixed(it.words, own->unpriced > 0 ? CS_T_WAYS_UNKNOWN : CS_T_WAYS_NONE);
    }
    return own->unpriced == 0 ? own->text
                              : CS_SAID(it.words, CS_T_WAYS_AT_LEAST, {"price", own->text});
}

static const char *vendor(struct cell it)
{
    return cs_doc_fixed(it.words, it.way->type->vendor);
}

static const char *targets(struct cell it)
{
    size_t all = it.all->n_goals;
    size_t met = cs_count_standings(it.way->standings, all, CS_TARGET_MET);
    size_t open = cs_count_standings(it.way->standings, all, CS_TARGET_UNDECIDED);
    return all == 0 ? NULL
                    : CS_SAID(it.words, open > 0 ? CS_T_WAYS_OF_OPEN : CS_T_WAYS_OF,
                              {"count", cs_doc_number(it.words, met)},
                              {"all", cs_doc_number(it.words, all)},
                              {"open", cs_doc_number(it.words, open)});
}

struct cs_way_table cs_way_table_of(const struct cs_document *words,
                                    const struct cs_architectures *all)
{
    static const struct {
        const char *id;
        enum cs_fixed_text title;
        const char *(*say)(struct cell); /* NULL for all ways: the row is left out */
    } rows[CS_WAY_ROWS_MOST] = {{"targets", CS_T_WAYS_ROW_TARGETS, targets},
                                {"downtime", CS_T_WAYS_ROW_DOWNTIME, downtime},
                                {"serverFailure", CS_T_WAYS_ROW_SERVER, server_failure},
                                {"patching", CS_T_WAYS_ROW_PATCHING, patching},
                                {"dataAtRisk", CS_T_WAYS_ROW_DATA, data_at_risk},
                                {"singlePoints", CS_T_WAYS_ROW_POINTS, single_points},
                                {"purchases", CS_T_WAYS_ROW_BUY, purchases},
                                {"price", CS_T_WAYS_ROW_PRICE, price},
                                {"documented", CS_T_WAYS_ROW_VENDOR, vendor}};
    struct cs_way_table table = {0};
    for (size_t i = 0; i < all->n_ways; i++) {
        const char *title = cs_doc_fixed(words, all->ways[i].type->title);
        table.columns[i] = all->ways[i].is_present
                               ? CS_SAID(words,
                                         all->ways[i].has_moved_sql ? CS_T_WAYS_PRESENT_MOVED
                                                                    : CS_T_WAYS_PRESENT,
                                         {"name", title})
                               : title;
    }
    for (size_t r = 0; r < CS_LEN(rows); r++) {
        struct cs_way_row row = {.id = rows[r].id, .title = cs_doc_fixed(words, rows[r].title)};
        for (size_t i = 0; i < all->n_ways; i++) {
            row.cells[i] = rows[r].say((struct cell){words, all, &all->ways[i]});
        }
        if (row.cells[0] != NULL) {
            table.rows[table.n_rows++] = row;
        }
    }
    return table;
}
