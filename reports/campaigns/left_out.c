/* The failures that the figures don't include: those without a rate, and those without a model. */
#include <string.h>

#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/tell.h"
#include "reports/story/lookup.h"

enum { PARTS_NAMED = 2 };

/* Failures of one kind: "Network partition" of "Public, Heartbeat". */
struct kind {
    const char *title;
    const char *last; /* the part that was added last: its failures stand together */
    struct cs_few_names parts;
};

static size_t add_kinds(struct kind *kinds, size_t count, const struct cs_sizing *sizing)
{
    for (size_t i = 0; i < sizing->n_unrated; i++) {
        const struct cs_sizing_unrated *it = &sizing->unrated[i];
        size_t at = 0;
        while (at < count && strcmp(kinds[at].title, it->kind) != 0) {
            at++;
        }
        count += at == count;
        kinds[at].title = it->kind;
        if (it->part != NULL && !cs_same_text(it->part, kinds[at].last)) {
            cs_few_names_add(&kinds[at].parts, it->part);
            kinds[at].last = it->part;
        }
    }
    return count;
}

static const char *say_kind(const struct cs_document *document, const struct kind *kind)
{
    const char *parts = NULL;
    for (size_t i = 0; i < kind->parts.count && i < PARTS_NAMED; i++) {
        parts = cs_join(document, parts, ", ", kind->parts.shown[i]);
    }
    return parts == NULL ? kind->title
                         : CS_SAID(document,
                                   kind->parts.count > PARTS_NAMED ? CS_T_SIZE_UNRATED_OF_MORE
                                                                   : CS_T_SIZE_UNRATED_OF,
                                   {"kind", kind->title}, {"names", parts});
}

static void tell_unrated(struct cs_document *document, const struct cs_sizing *const *sizings,
                         size_t n_sizings)
{
    size_t most = 1;
    for (size_t i = 0; i < n_sizings; i++) {
        most += sizings[i]->n_unrated;
    }
    struct kind *kinds = CS_NEW_ARRAY(document->arena, struct kind, most);
    size_t count = 0;
    for (size_t i = 0; i < n_sizings; i++) {
        count = add_kinds(kinds, count, sizings[i]);
    }
    const char *list = NULL;
    for (size_t i = 0; i < count; i++) {
        list = cs_join(document, list, "; ", say_kind(document, &kinds[i]));
    }
    if (list != NULL) {
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_SAID(document, n_sizings == 1 ? CS_T_SIZE_UNRATED : CS_T_SIZE_UNRATED_IN_ANY,
                            {"names", list}));
    }
}

static bool is_left_out(const struct cs_sizing *const *sizings, size_t count, const char *text)
{
    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < sizings[i]->n_left_out; k++) {
            if (strcmp(sizings[i]->left_out[k], text) == 0) {
                return true;
            }
        }
    }
    return false;
}

void cs_tell_left_out(struct cs_document *document, const struct cs_sizing *const *sizings,
                      size_t count)
{
    tell_unrated(document, sizings, count);
    const char *list = NULL;
    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < sizings[i]->n_left_out; k++) {
            const char *text = sizings[i]->left_out[k];
            list = cs_join(document, list, "; ", is_left_out(sizings, i, text) ? NULL : text);
        }
    }
    if (list != NULL) {
        cs_doc_text(document, CS_INK_DOUBT, CS_SAID(document, CS_T_SIZE_LEFT_OUT, {"names", list}));
    }
}
