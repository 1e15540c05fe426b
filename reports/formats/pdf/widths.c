/* How wide the columns of a table are: as wide as their texts where there is room, else such that
 * the table is as low as possible. */
#include <math.h>
#include <string.h>

#include "reports/formats/pdf/page.h"

#define LEAST    70.0  /* what a column has at least, if it needs it: some words on a line */
#define SHORT    96.0  /* texts of this width are broken only where they must be */
#define MOST     0.7   /* of the room, for what is not broken */
#define LONGEST  150.0 /* a word that is wider is broken: no other column pays for it */
#define FIRST    32.0  /* what one column gives another, at first */
#define LAST     4.0   /* and at last */
#define BREAKING 1.04  /* lines are not filled to their end */

void cs_pdf_narrow(double *widths, size_t count, double room)
{
    double low = 0;
    double high = room;
    for (int i = 0; i < 30; i++) {
        double middle = (low + high) / 2;
        double sum = 0;
        for (size_t j = 0; j < count; j++) {
            sum += widths[j] < middle ? widths[j] : middle;
        }
        *(sum > room ? &high : &low) = middle;
    }
    for (size_t i = 0; i < count; i++) {
        widths[i] = widths[i] < low ? widths[i] : low;
    }
}

/* The height of the rows in lines; of two that are alike, the one with shorter lines is lower. */
static double height_of(const struct cs_pdf_widths *wish, const double *widths)
{
    double height = 0;
    for (size_t i = 0; i < wish->n_rows; i++) {
        double most = 0;
        for (size_t j = 0; j < wish->n_columns; j++) {
            double lines = wish->cells[i * wish->n_columns + j] / widths[j];
            most = lines > most ? lines : most;
        }
        height += (most <= 1 ? 1 : ceil(most * BREAKING)) + most / 4;
    }
    return height;
}

/* Moves width from column to column as long as that makes the table lower. */
static void improve(const struct cs_pdf_widths *wish, const double *least, double *widths)
{
    double height = height_of(wish, widths);
    for (double step = FIRST; step >= LAST; step /= 2) {
        bool better = true;
        for (int turn = 0; better && turn < 20; turn++) {
            better = false;
            for (size_t pair = 0; pair < wish->n_columns * wish->n_columns; pair++) {
                size_t from = pair / wish->n_columns;
                size_t to = pair % wish->n_columns;
                if (from == to || widths[from] - step < least[from]) {
                    continue;
                }
                widths[from] -= step;
                widths[to] += step;
                double other = height_of(wish, widths);
                if (other < height - 0.001) {
                    height = other;
                    better = true;
                } else {
                    widths[from] += step;
                    widths[to] -= step;
                }
            }
        }
    }
}

/* What nobody needs goes to the columns with a weight, or to all. */
static void spread(const struct cs_pdf_widths *wish, double left, double *widths)
{
    double weights = 0;
    double sum = 0;
    for (size_t i = 0; i < wish->n_columns; i++) {
        weights += wish->columns[i].weight;
        sum += widths[i];
    }
    for (size_t i = 0; i < wish->n_columns && sum > 0; i++) {
        widths[i] += left * (weights > 0 ? wish->columns[i].weight / weights : widths[i] / sum);
    }
}

/* What each column needs, and all together. Short texts are whole, unless others pay for it. */
static double least_of(const struct cs_pdf_widths *wish, bool whole, double *least)
{
    double sum = 0;
    for (size_t i = 0; i < wish->n_columns; i++) {
        double word = wish->words[i] > LONGEST ? LONGEST : wish->words[i];
        double low = word > LEAST ? word : LEAST;
        bool keeps = wish->natural[i] < low || (whole && wish->natural[i] <= SHORT);
        least[i] = keeps ? wish->natural[i] : low;
        sum += least[i];
    }
    return sum;
}

void cs_pdf_share_width(const struct cs_pdf_widths *wish, double *widths)
{
    double *least = g_new0(double, wish->n_columns);
    double natural = 0;
    for (size_t i = 0; i < wish->n_columns; i++) {
        natural += widths[i] = wish->natural[i];
    }
    double needed = least_of(wish, true, least);
    needed = needed > wish->room * MOST ? least_of(wish, false, least) : needed;
    if (natural <= wish->room) {
        spread(wish, wish->room - natural, widths);
    } else if (needed >= wish->room) {
        cs_pdf_narrow(least, wish->n_columns, wish->room);
        memcpy(widths, least, wish->n_columns * sizeof *least);
    } else {
        for (size_t i = 0; i < wish->n_columns; i++) {
            widths[i] = least[i] +
                        (widths[i] - least[i]) * (wish->room - needed) / (natural - needed);
        }
        improve(wish, least, widths);
    }
    g_free(least);
}
