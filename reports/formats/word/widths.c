/* How wide the columns of a table are. Short texts stay on one line, and no word is broken while
 * there is room; columns of long texts share the rest by how much they hold. */
#include "reports/formats/word/writer.h"

enum {
    SHORT = 2100,       /* texts of this width are broken only where they must be */
    LEAST = 1400,       /* some words on a line */
    LONGEST_WORD = 2600 /* a wider one is broken: no other column pays for it */
};

static int least_of(const struct cs_word_need *need, int whole)
{
    int word = need->word > LONGEST_WORD ? LONGEST_WORD : need->word;
    int least = whole > 0 && word < LEAST ? LEAST : word;
    return need->most <= whole || need->most < least ? need->most : least;
}

/* Gives each column what it needs at least, and returns the sum. */
static int give_least(const struct cs_word_need *needs, size_t count, int whole, int *widths)
{
    int sum = 0;
    for (size_t i = 0; i < count; i++) {
        sum += widths[i] = least_of(&needs[i], whole);
    }
    return sum;
}

static void narrow_widest(int *widths, size_t count, int excess)
{
    for (int step = 20; excess > 0; excess -= step) {
        size_t widest = 0;
        for (size_t i = 1; i < count; i++) {
            widest = widths[i] > widths[widest] ? i : widest;
        }
        step = excess < step ? excess : step;
        widths[widest] -= step;
    }
}

/* Widens the column with the most lines, step by step. Returns what none needs. */
static int widen(const struct cs_word_need *needs, size_t count, int left, int *widths)
{
    for (int step = 20; left >= step; left -= step) {
        size_t fullest = count;
        int64_t most = 0;
        for (size_t i = 0; i < count; i++) {
            int64_t lines = (int64_t)(needs[i].most + 2 * needs[i].mean) * 1000 / (widths[i] + 1);
            if (widths[i] < needs[i].most && lines > most) {
                fullest = i;
                most = lines;
            }
        }
        if (fullest == count) {
            break;
        }
        widths[fullest] += step;
    }
    return left;
}

/* What none needs goes to the columns with a weight, or to all. */
static void spread(const struct cs_word_need *needs, size_t count, int left, int *widths)
{
    int64_t weights = 0;
    int64_t sum = 0;
    for (size_t i = 0; i < count; i++) {
        weights += needs[i].weight;
        sum += widths[i];
    }
    int rest = left;
    for (size_t i = 0; i < count; i++) {
        int more = (int)(weights > 0 ? (int64_t)left * needs[i].weight / weights
                                     : (int64_t)left * widths[i] / sum);
        widths[i] += more;
        rest -= more;
    }
    widths[count - 1] += rest;
}

void cs_word_share_width(const struct cs_word_need *needs, size_t count, int room, int *widths)
{
    CS_ASSERT(count > 0 && needs[0].most > 0);
    int sum = give_least(needs, count, SHORT, widths);
    sum = sum > room * 3 / 4 ? give_least(needs, count, LEAST, widths) : sum;
    sum = sum > room ? give_least(needs, count, 0, widths) : sum;
    if (sum > room) {
        narrow_widest(widths, count, sum - room);
    } else {
        spread(needs, count, widen(needs, count, room - sum, widths), widths);
    }
}
